import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { createAuditLog } from '../../src/access/audit-log.ts';
import { anonymousCaller, systemCaller } from '../../src/access/caller.ts';
import { systemClock } from '../../src/lib/clock.ts';
import { openStore, type Store } from '../../src/store/store.ts';
import { createTestDatabase } from '../support/database.ts';

const minute = 60_000;
let now = Date.UTC(2026, 0, 1);
const clock = { now: () => now, sleep: systemClock.sleep };
const logger = { info: () => undefined, warn: () => undefined };
let folder: string;
let store: Store;
beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'hub-audit-'));
  store = await openStore({ url: await createTestDatabase(join(folder, 'hub.db')) });
});
afterEach(async () => {
  await store.close();
  rmSync(folder, { recursive: true });
});

const asked = { caller: systemCaller, origin: null, what: 'scanCluster', input: {} };

it('refusals are counted anew after a minute, and what is not counted yet is written at the end', async () => {
  const book = createAuditLog({ store, clock, logger });
  const refusal = { origin: '10.0.0.9', what: 'GET /', code: 'UNAUTHENTICATED' };
  const refuse = (times: number) => {
    for (let time = 0; time < times; time += 1) book.recordDenial(refusal);
  };
  refuse(3);
  await book.flush();
  now += minute - 1;
  refuse(1);
  await book.flush();
  now += 1;
  refuse(2);
  await book.flush();
  const rows = await store.prisma.auditEvent.findMany({ orderBy: { id: 'asc' } });
  expect(rows.map((row) => row.count)).toEqual([4, 2]);
});

it('a mutation that throws is FAILED, and throws', async () => {
  const book = createAuditLog({ store, clock, logger });
  const work = () => Promise.reject(new Error('a bug'));
  const judge = (ended: object) => ({ outcome: 'error' in ended ? ('FAILED' as const) : ('DONE' as const) });
  await expect(book.record(asked, work, judge)).rejects.toThrow('a bug');
  expect(await store.prisma.auditEvent.findFirst()).toMatchObject({ outcome: 'FAILED', who: 'command line' });
});

it.each([
  ['unknown', undefined],
  ['nobody', anonymousCaller],
  ['noisy', { ...anonymousCaller, name: 'noisy', tokenId: 1 }],
])('records other callers in full during a flood of denials for %s', async (who, caller) => {
  const audit = createAuditLog({ store, clock, logger });
  for (let index = 0; index < 110; index += 1)
    audit.recordDenial({ caller, origin: `10.0.0.${index}`, what: `GET /${index}`, code: 'FORBIDDEN' });
  const denial = { origin: '10.0.1.1', what: 'removeReplicas', code: 'FORBIDDEN' };
  audit.recordDenial({ ...denial, caller: { ...anonymousCaller, name: 'ci', tokenId: 2 } });
  await audit.flush();
  expect(await store.prisma.auditEvent.findMany({ orderBy: { id: 'asc' }, skip: 100 })).toMatchObject([
    { who, what: 'requests', count: 10 },
    { who: 'ci', tokenId: 2, ...denial },
  ]);
});
