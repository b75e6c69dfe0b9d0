import { expect, onTestFinished, test } from 'vitest';
import { readClassFailures } from '../../../src/features/status/index.ts';
import { openClassEnvironment } from './support/class-environment.ts';
import { clusterId, original, unmanagedVmid } from './support/class-world.ts';

test.each<{ storage: 'data' | 'thin'; name: string; config: Record<string, string> }>([
  { storage: 'data', name: 'Linux-teacher', config: { description: 'Course notes' } },
  { storage: 'data', name: 'Linux-1', config: { description: 'My notes' } },
  { storage: 'thin', name: 'Linux-1', config: { template: '1' } },
])('a deletion that leaves $name ($config) says so until the guest is gone', async (variant) => {
  const lab = await openClassEnvironment({ storage: variant.storage, nodes: 1, bytes: 1024 ** 2 });
  onTestFinished(() => lab.close());
  const { classes, simulator, store } = lab;
  const input = { name: 'Linux', clusterId, sourceVmid: original, students: 2 };
  const { id: classId } = await lab.drive(classes.createClass(input));
  const request = { classId, trigger: 'COMMAND' } as const;
  await lab.finish(classes.deployClass(request));
  const vmid = lab.guests().find(({ name }) => name === variant.name)?.vmid ?? 0;
  await simulator.control({ do: 'set-guest', vmid, config: variant.config });
  const readFailures = async () => (await readClassFailures(store.prisma, [classId])).get(classId) ?? [];

  for (const outcome of ['PARTIAL', 'FAILED']) {
    expect(await lab.finish(classes.deleteClass(request))).toMatchObject({ outcome });
    expect(await readFailures()).toContainEqual(
      expect.objectContaining({ code: 'NOT_MANAGED', guests: [variant.name] }),
    );
    expect(lab.guests().filter(({ name }) => /^Linux-(\d|teacher)$/.test(name ?? ''))).toMatchObject([
      { vmid },
    ]);
  }

  await simulator.control({ do: 'remove-guest', vmid });
  const { run } = await lab.drive(classes.deleteClass(request));
  if (run) await lab.drive(lab.jobs.finished(run.id));
  expect(await store.prisma.class.findFirst()).toMatchObject({ state: 'DELETED' });
  expect(await readFailures()).toEqual([]);
  expect(new Set(lab.guests().map((guest) => guest.vmid))).toEqual(new Set([original, unmanagedVmid]));
});
