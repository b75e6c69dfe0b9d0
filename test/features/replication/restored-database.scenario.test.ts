/** The server is killed during a copy, and the next one has no record of that copy. */
import { expect, onTestFinished, test } from 'vitest';
import { createTestEnvironment } from '../../support/environment/environment.ts';
import { buildWorld } from './support/small-world.ts';

async function killDuringCopy({ losesKey = false } = {}) {
  const world = buildWorld({ nodes: 2, shared: 0, bytes: 20 * 2 ** 30 });
  const options = { world, secretKeys: ['the first key'] };
  const lab = await createTestEnvironment(options);
  onTestFinished(() => lab.close());
  const idle = lab.boot({ policy: { mode: 'ON_DEMAND' } });
  await lab.settle(idle);
  await lab.drive(idle.jobs.stop());
  await lab.drive(lab.clock.sleep(60_000));
  const restore = await lab.snapshotDatabase();
  const { jobs } = lab.boot();
  const cloning = new Promise<void>((resolve) => {
    jobs.events.on('step', ({ phase, upid }) => {
      if (phase === 'CLONING' && upid !== null) resolve();
    });
  });
  void jobs.start();
  await lab.drive(cloning);
  if (losesKey) options.secretKeys = ['another key'];
  await restore();
  const listCopies = () => lab.simulator.state().clusters[0]?.guests.filter(({ vmid }) => vmid < 200);
  const listReports = () => lab.store.prisma.leftoverGuest.findMany();
  return { lab, listCopies, listReports };
}

test('a run removes the clone that was still being copied when the run was planned', async () => {
  const { lab, listCopies, listReports } = await killDuringCopy();
  await lab.settle(lab.boot());
  expect(listCopies()).toMatchObject([{ vmid: 101, node: 'pve2', template: true }]);
  expect(await listReports()).toEqual([]);
});

test('a clone that a run resumes does not stay reported', async () => {
  const { lab, listCopies, listReports } = await killDuringCopy();
  await lab.drive(lab.clock.sleep(3_600_000));
  await lab.settle(lab.boot());
  expect(listCopies()).toMatchObject([{ vmid: 100, node: 'pve2', template: true }]);
  expect(await listReports()).toEqual([]);
});

test('a clone whose marker cannot be verified is kept and reported', async () => {
  const { lab, listCopies, listReports } = await killDuringCopy({ losesKey: true });
  await lab.settle(lab.boot());
  expect(listCopies()).toHaveLength(2);
  expect(await listReports()).toMatchObject([{ vmid: 100, reasonCode: 'UNKNOWN_GUEST' }]);
});
