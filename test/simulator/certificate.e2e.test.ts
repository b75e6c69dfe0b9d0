import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { startSimulator } from '../../src/simulator/simulator.ts';
import { findWorld, readWorld } from '../../src/simulator/world/schema.ts';
import { createTempFolder } from '../cli/support.ts';

test("the simulator's certificate passes the strict validation that recent Python versions use", async () => {
  const temp = createTempFolder();
  const running = await startSimulator({ world: await readWorld(findWorld('small')) });
  onTestFinished(async () => {
    await running.close();
    temp.remove();
  });
  const [address] = running.addresses;
  if (!address) throw new Error('the simulator has no address');
  const ca = join(temp.folder, 'ca.pem');
  writeFileSync(ca, address.ca);
  const flags = ['-x509_strict', '-CAfile', ca, '-connect', new URL(address.url).host];
  const result = promisify(execFile)('openssl', ['s_client', ...flags]);
  result.child.stdin?.end();
  expect((await result).stdout).toContain('Verification: OK');
});
