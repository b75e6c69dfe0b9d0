import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { createAuditLog } from '../../src/access/audit-log.ts';
import { anonymousCaller, systemCaller } from '../../src/access/caller.ts';
import { systemClock } from '../../src/lib/clock.ts';
import type { Store } from '../../src/store/store.ts';
import { createTestDatabase, openTestStore } from '../support/database.ts';

const minute = 60_000;
let now = Date.UTC(2026, 0, 1);
const clock = { now: () => now, sleep: systemClock.sleep };
const logger = { info: () => undefined, warn: () => undefined };
let folder: string;
let store: Store;
beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'hub-audit-'));
  store = await openTestStore({ url: await createTestDatabase(join(folder, 'hub.db')) });
});
afterEach(async () => {
  await store.close();
  rmSync(folder, { recursive: true });
});

const request = { caller: systemCaller, clientAddress: null, action: 'scanCluster', input: {} };

it('the audit log merges identical denied requests within a minute into one entry', async () => {
  const audit = createAuditLog({ store, clock, logger });
  const denial = { clientAddress: '10.0.0.9', action: 'GET /', code: 'UNAUTHENTICATED' };
  const deny = (times: number) => {
    for (let time = 0; time < times; time += 1) audit.recordDenial(denial);
  };
  deny(3);
  await audit.flush();
  now += minute - 1;
  deny(1);
  await audit.flush();
  now += 1;
  deny(2);
  await audit.flush();
  const rows = await store.prisma.auditEvent.findMany({ orderBy: { id: 'asc' } });
  expect(rows.map((row) => row.count)).toEqual([4, 2]);
});

it('the audit log records FAILED and rethrows the error when a mutation throws', async () => {
  const audit = createAuditLog({ store, clock, logger });
  const work = () => Promise.reject(new Error('a bug'));
  const toOutcome = (result: object) => ({
    outcome: 'error' in result ? ('FAILED' as const) : ('DONE' as const),
  });
  await expect(audit.record(request, work, toOutcome)).rejects.toThrow('a bug');
  expect(await store.prisma.auditEvent.findFirst()).toMatchObject({
    outcome: 'FAILED',
    actor: 'command line',
  });
});

it.each([
  ['unknown', undefined],
  ['nobody', anonymousCaller],
  ['noisy', { ...anonymousCaller, name: 'noisy', tokenId: 1 }],
])(
  'a flood of requests from "%s" does not suppress audit entries for other callers',
  async (actor, caller) => {
    const audit = createAuditLog({ store, clock, logger });
    for (let index = 0; index < 110; index += 1)
      audit.recordDenial({
        caller,
        clientAddress: `10.0.0.${index}`,
        action: `GET /${index}`,
        code: 'FORBIDDEN',
      });
    const denial = { clientAddress: '10.0.1.1', action: 'removeReplicas', code: 'FORBIDDEN' };
    audit.recordDenial({ ...denial, caller: { ...anonymousCaller, name: 'ci', tokenId: 2 } });
    await audit.flush();
    expect(await store.prisma.auditEvent.findMany({ orderBy: { id: 'asc' }, skip: 100 })).toMatchObject([
      { actor, action: 'requests', count: 10 },
      { actor: 'ci', tokenId: 2, ...denial },
    ]);
  },
);
