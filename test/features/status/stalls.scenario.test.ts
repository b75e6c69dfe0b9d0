/** Tests with the default settings that a stalled run is announced, and that its command frees the cluster. */
import { assert, expect, onTestFinished, test } from 'vitest';
import { createTemplateHub } from '../../../src/app/main.ts';
import { loadConfig } from '../../../src/config/loader.ts';
import { familySchema } from '../../../src/features/families/index.ts';
import { listProblems } from '../../../src/features/status/index.ts';
import { createSilentLogger } from '../../../src/telemetry/logger.ts';
import { openScenario } from '../../support/environment/scenario.ts';
import { ManualClock } from '../../support/manual-clock.ts';
import { withFirstRemedy } from './support/remedies.ts';

const minute = 60_000;

/** Starts a server, which finds the template 9001 and begins to copy it under the given fault. */
async function serve(prepare: (lab: Awaited<ReturnType<typeof openScenario>>) => Promise<unknown>) {
  const lab = await openScenario('one-template');
  await lab.run();
  await prepare(lab);
  await lab.add(9001, 'web');
  const { folder, clock, createClient } = lab;
  assert(clock instanceof ManualClock);
  const config = loadConfig({ environment: {}, folder, family: familySchema });
  const hub = await createTemplateHub({
    config,
    logger: createSilentLogger(),
    folder,
    clock,
    createClient,
    leaseMs: 4 * minute,
  });
  await hub.start();
  await lab.drive(clock.sleep(4 * minute));
  onTestFinished(() => lab.drive(hub.stop()));
  const { prisma } = hub.store;
  return {
    lab,
    prisma,
    /** Passes time in jumps that are shorter than the server's lease, to save polls. */
    pass: async (minutes: number) => {
      const end = clock.now() + minutes * minute;
      while (clock.now() < end) {
        clock.skip(2 * minute);
        await lab.drive(clock.sleep(10_000));
      }
    },
    listWarnings: async () =>
      (await listProblems(hub.store, clock)).filter(({ severity }) => severity !== 'INFO'),
  };
}

test('a hung task is announced after an hour, and the command ends its run', async () => {
  const fault = { kind: 'slow-volumes', ms: 1e9, node: 'pve2' } as const;
  const { lab, prisma, pass, listWarnings } = await serve(({ apply }) =>
    apply({ do: 'fault-on', cluster: 'lab', fault }),
  );
  await pass(50);
  expect(await prisma.replicationStep.count({ where: { phase: 'MIGRATING' } })).toBe(1);
  expect(await listWarnings()).toEqual([]);
  await pass(30);
  const warnings = await listWarnings();
  expect(warnings).toMatchObject([{ code: 'RUN_STALLED', message: expect.stringContaining('qmigrate') }]);
  expect(await prisma.hubEvent.findMany({ where: { kind: 'PROBLEM_OPENED' } })).toMatchObject([
    { code: 'RUN_STALLED' },
  ]);
  expect(await lab.hub('status')).toMatchObject({ stdout: expect.stringContaining('RUN_STALLED') });

  const { id } = await prisma.replicationRun.findFirstOrThrow({ where: { status: 'RUNNING' } });
  await lab.hub(...(warnings.map(withFirstRemedy)[0]?.commands[0] ?? '').split(' ').slice(1));
  expect(await prisma.replicationRun.findUnique({ where: { id } })).toMatchObject({ outcome: 'CANCELLED' });
  expect(await listWarnings()).not.toContainEqual(expect.objectContaining({ code: 'RUN_STALLED' }));
});
