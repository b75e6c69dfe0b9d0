/** Tests the logging of temporary database failures and the recovery from them. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Writable } from 'node:stream';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { explainStoreError } from '../../src/store/errors.ts';
import { openStore, type Store } from '../../src/store/store.ts';
import { createLogger } from '../../src/telemetry/logger.ts';

let folder: string;
let store: Store;
const url = 'file:./hub.db';

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'hub-errors-'));
  store = await openStore({ url, folder });
});

afterEach(async () => {
  await store.close();
  rmSync(folder, { recursive: true, force: true });
});

const write = (name: string) =>
  store.prisma.lease.create({ data: { name, owner: 'test', expiresAt: new Date(0) } });

async function fail(work: () => Promise<unknown>): Promise<unknown> {
  try {
    await work();
  } catch (error) {
    return error;
  }
  throw new Error('Expected the operation to fail');
}

/** Returns the line that the server logs for an error. */
function log(error: unknown): string {
  let text = '';
  const output = new Writable({
    write: (chunk: Buffer, _encoding, done) => {
      text += chunk.toString();
      done();
    },
  });
  const explain = (cause: unknown) => explainStoreError({ url, folder }, cause);
  createLogger({ level: 'info', format: 'json', output, explain }).error({ err: error }, 'Request failed');
  return text;
}

it('a disk-full error is logged with a suggested fix', async () => {
  await store.prisma.$queryRawUnsafe('PRAGMA max_page_count = 1');
  const error = await fail(async () => {
    for (let number = 0; number < 100; number += 1) await write(`${number}`.padEnd(4000, 'x'));
  });
  const line = log(error);
  expect(JSON.parse(line)).toMatchObject({
    err: {
      code: 'DATABASE_FULL',
      message: `The database ${join(folder, 'hub.db')} cannot be used: the disk is full. Free some disk space.`,
    },
  });
  expect(line).not.toMatch(/stack|node_modules|\\n/);
  await store.prisma.$queryRawUnsafe('PRAGMA max_page_count = 1000000');
  expect(await write('room')).toMatchObject({ name: 'room' });
});

it('a failed write to a read-only database is logged with an explanation', async () => {
  await store.prisma.$queryRawUnsafe('PRAGMA query_only = 1');
  expect(log(await fail(() => write('x')))).toContain('not writable');
  await store.prisma.$queryRawUnsafe('PRAGMA query_only = 0');
  expect(await write('x')).toMatchObject({ name: 'x' });
});

it('a programming error is logged with its stack trace', async () => {
  await write('twice');
  const error = await fail(() => write('twice'));
  expect(explainStoreError({ url, folder }, error)).toBeUndefined();
  expect(log(error)).toContain('"stack"');
  expect(log(new TypeError('no'))).toContain('"stack"');
});
