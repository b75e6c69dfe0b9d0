import { expect, it, onTestFinished } from 'vitest';
import { openStore } from '../../../src/store/store.ts';
import { createTempFolder, runHub } from '../support.ts';

it("prints a user's text unaltered, even if it looks like a command", async () => {
  const temp = createTempFolder();
  onTestFinished(() => temp.remove());
  const store = await openStore({ url: 'file:./data/template-hub.db', folder: temp.folder });
  await store.close();
  const { stdout } = await runHub(['token', 'create', 'hub status', '--role', 'admin'], temp);
  expect(stdout).toMatch(/ 1 +hub status +admin /);
});
