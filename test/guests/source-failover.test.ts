import { expect, test } from 'vitest';
import { finishRollback } from '../../src/guests/phases/rollback.ts';
import { withSourceFailover } from '../../src/guests/source-failover.ts';
import { readCloneState } from '../../src/guests/step-state.ts';
import { PoolWatch } from '../../src/guests/thin-pools.ts';
import { StepFailure, type StepContext, type StepRow } from '../../src/jobs/index.ts';
import { classifyExitStatus } from '../../src/proxmox/error-classification.ts';

const rounds = 3;
const gib = 1024 ** 3;

/** Returns a class base that was planned as a linked clone and has used all its rounds, in a nearly full pool. */
function arrange() {
  const parameters = JSON.stringify({ recipe: {}, rounds });
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- Only these members are read.
  const step = { phase: 'CLONING', method: 'LINKED_COPY', bytesTotal: 0n, parameters } as StepRow;
  const pool = { vgname: 'pve', thinpool: 'data' };
  const call = async ({ path }: { path: string }) =>
    path.endsWith('lvmthin')
      ? [{ vg: pool.vgname, lv: pool.thinpool, lv_size: 10 * gib, used: 9 * gib }]
      : [{ storage: 'thin', type: 'lvmthin', ...pool }];
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- Only these members are read.
  const context = {
    client: { clusterId: 'lab', call },
    store: { prisma: { replicationStep: { findUniqueOrThrow: async () => step } } },
    journal: { writeStep: async (row: StepRow, change: Partial<StepRow>) => ({ ...row, ...change }) },
    settings: { rounds, backOff: { firstMs: 1, maxMs: 1 } },
    logger: { warn: () => undefined },
    clock: { now: () => 0 },
    random: () => 0,
    readReservePercent: async () => 0,
  } as unknown as StepContext;
  return { context, step };
}

test('a refused linked clone is replaced by a full clone even in the last round', async () => {
  const { context, step } = arrange();
  const refusal = new StepFailure('give-up', { code: 'LINKED_CLONE_UNSUPPORTED', message: 'Refused' });
  const rollingBack = await withSourceFailover(() => Promise.reject(refusal))(context, step);
  const next = await finishRollback(context, rollingBack, readCloneState(rollingBack));
  expect(next).toMatchObject({ phase: 'PLANNED', method: 'FULL_CLONE' });
});

test('a refused device does not lead to a full clone, which has the same device', async () => {
  const { context, step } = arrange();
  const { code } = classifyExitStatus("can't migrate to 'pve2': missing mapped devices hostpci0");
  const refusal = new StepFailure('give-up', { code, message: 'Refused' });
  await expect(withSourceFailover(() => Promise.reject(refusal))(context, step)).rejects.toBe(refusal);
});

test('a full clone that replaces a linked clone must be watched, although its step has no size', async () => {
  const { context, step } = arrange();
  const watched = await new PoolWatch(context, step).begin(step, { node: 'pve1', storages: ['thin'] });
  expect(readCloneState(watched).write?.checkBy).toBeDefined();
});
