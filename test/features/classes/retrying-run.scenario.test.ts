import { afterEach, describe, expect, it } from 'vitest';
import type { CreateClassInput } from '../../../src/features/classes/input.ts';
import { openClassEnvironment, type ClassEnvironment } from './support/class-environment.ts';
import { clusterId, original } from './support/class-world.ts';

let environment: ClassEnvironment;
afterEach(() => environment.close());

async function deploy(name: string, change: Partial<CreateClassInput> = {}): Promise<number> {
  const { id } = await environment.drive(
    environment.classes.createClass({ name, clusterId, sourceVmid: original, students: 1, ...change }),
  );
  const { run } = await environment.drive(
    environment.classes.deployClass({ classId: id, trigger: 'MUTATION' }),
  );
  return run?.id ?? 0;
}

async function readStatus(runId: number): Promise<string> {
  return (await environment.store.prisma.replicationRun.findUniqueOrThrow({ where: { id: runId } })).status;
}

/** A transient failure when starting a VM. */
const noStart = {
  kind: 'refuse',
  method: 'POST',
  path: 'status/start',
  status: 500,
  reason: "can't lock file '/var/lock/qemu-server/lock-10003.conf' - got timeout",
} as const;

describe('a run that keeps retrying a step', () => {
  it('does not block the deployment of another class', async () => {
    environment = await openClassEnvironment({ nodes: 1 });
    await environment.simulator.control({ do: 'fault-on', fault: noStart });
    const retrying = await deploy('Stubborn', { start: true });
    const other = await deploy('Other');
    expect(await environment.drive(environment.jobs.finished(other))).toMatchObject({
      outcome: 'SUCCEEDED',
    });
    expect(await readStatus(retrying)).not.toBe('FINISHED');
    await environment.simulator.control({ do: 'fault-off' });
    expect(await environment.drive(environment.jobs.finished(retrying))).toMatchObject({
      outcome: 'SUCCEEDED',
    });
  });

  it('does not block other runs while its remaining steps wait for the retry', async () => {
    environment = await openClassEnvironment({ nodes: 1 });
    const locked = { ...noStart, path: `qemu/${original}/clone`, reason: 'VM is locked (backup)' };
    const { fault } = await environment.simulator.control({ do: 'fault-on', fault: locked });
    const retrying = await deploy('Stubborn');
    const removal = { kind: 'REMOVAL', clusterId, trigger: 'MUTATION', steps: [] } as const;
    const other = await environment.drive(environment.jobs.submit(removal));
    expect(await environment.drive(environment.jobs.finished(other.id))).toMatchObject({
      outcome: 'SUCCEEDED',
    });
    expect(await readStatus(retrying)).not.toBe('FINISHED');
    await environment.simulator.control({ do: 'fault-off', id: fault });
    expect(await environment.drive(environment.jobs.finished(retrying))).toMatchObject({
      outcome: 'SUCCEEDED',
    });
  });

  it('does not let a waiting replication start more copies', async () => {
    environment = await openClassEnvironment({ nodes: 6, bytes: 20 * 1024 ** 3 });
    const { jobs, replicator, simulator, store, drive, clock } = environment;
    const [replication] = await drive(replicator.request({ trigger: 'COMMAND' }));
    const runId = replication?.id ?? 0;
    await drive(clock.sleep(10_000));
    const countPlanned = () => store.prisma.replicationStep.count({ where: { runId, phase: 'PLANNED' } });
    const planned = await countPlanned();
    expect(planned).toBeGreaterThan(0);
    await simulator.control({ do: 'fault-on', fault: { ...noStart, times: 1 } });

    const retrying = await deploy('Stubborn', { start: true, teacherMachine: false });

    expect(await drive(jobs.finished(retrying))).toMatchObject({ outcome: 'SUCCEEDED' });
    expect(await store.prisma.replicationStep.count({ where: { runId, phase: 'DONE' } })).toBe(5 - planned);
    expect(await drive(jobs.finished(runId))).toMatchObject({ outcome: 'SUCCEEDED', stepsDone: 5 });
  });

  it('can be cancelled during the retry backoff', async () => {
    environment = await openClassEnvironment({ nodes: 1 });
    await environment.simulator.control({ do: 'fault-on', fault: noStart });
    const retrying = await deploy('Stubborn', { start: true });
    const other = await deploy('Other');
    await environment.drive(environment.jobs.finished(other));
    await environment.drive(environment.jobs.cancel(retrying));
    expect(await environment.drive(environment.jobs.finished(retrying))).toMatchObject({
      outcome: 'CANCELLED',
    });
  });
});

it('a queued class run is reported as the reason why an older replication waits', async () => {
  environment = await openClassEnvironment({ nodes: 1 });
  const { jobs, replicator, drive } = environment;
  await drive(jobs.stop());
  const [replication] = await drive(replicator.request({ trigger: 'COMMAND' }));
  const replicationId = replication?.id ?? 0;
  const deploymentId = await deploy('Linux');

  const waits = await drive(jobs.findRunWaits([replicationId, deploymentId]));

  expect([...waits]).toMatchObject([[replicationId, { reason: 'OTHER_RUN' }]]);
});
