import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createTempFolder } from '../cli/support.ts';
import { createTestDatabase, openTestStore } from '../support/database.ts';

const listTriggers = {
  sqlite: "SELECT name FROM sqlite_master WHERE type = 'trigger' AND tbl_name = 'invoices'",
  postgresql: "SELECT tgname::text FROM pg_trigger WHERE tgrelid = 'invoices'::regclass",
};

test("someone else's table gets no trigger", async () => {
  const temporary = createTempFolder();
  onTestFinished(() => temporary.remove());
  const url = await createTestDatabase(join(temporary.folder, 'hub.db'));
  const first = await openTestStore({ url });
  await first.prisma.$executeRawUnsafe('CREATE TABLE invoices (id INTEGER)');
  await first.close();
  const second = await openTestStore({ url });
  const triggers = await second.prisma.$queryRawUnsafe(listTriggers[second.provider]);
  await second.close();
  expect(triggers).toEqual([]);
});
