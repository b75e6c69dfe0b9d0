import { afterEach, beforeEach, expect, test } from 'vitest';
import { digestPlan } from '../../../src/features/replication/index.ts';
import { measureStep, measureRun } from '../../../src/jobs/progress.ts';
import type { StepRow } from '../../../src/jobs/rows.ts';
import {
  createTestEnvironment,
  type TestEnvironment,
  type TestServer,
} from '../../support/environment/environment.ts';
import { cloneLinked } from './support/clone-linked.ts';
import { buildWorld, clusterId } from './support/small-world.ts';

let environment: TestEnvironment;
let server: TestServer;

beforeEach(async () => {
  environment = await createTestEnvironment({ world: buildWorld({ nodes: 2, local: 1, shared: 1 }) });
  server = environment.boot({ policy: { mode: 'ON_DEMAND' } });
  await environment.settle(server);
});

afterEach(() => environment.close());

async function replicate(request: { vmids?: number[]; nodes?: string[]; idempotencyKey?: string } = {}) {
  const all = { vmids: [9000, 9500], trigger: 'MUTATION', clusterId } as const;
  const runs = await environment.drive(server.replicator.request({ ...all, ...request }));
  const [run] = runs ?? [];
  if (run === undefined) throw new Error('no run');
  return run;
}

function guests() {
  return environment.simulator.state().clusters[0]?.guests ?? [];
}

test('a dry run returns the plan and clones nothing', async () => {
  const [result] = (await environment.drive(server.replicator.plan({ clusterId, vmids: [9000] }))) ?? [];
  const line = result?.lines.find(
    ({ sourceVmid, targetNode }) => sourceVmid === 9000 && targetNode === 'pve2',
  );
  expect(line).toMatchObject({ state: 'WAITING', method: 'LINKED_MIGRATE', sourceNode: 'pve1' });
  expect(environment.simulator.state().clusters[0]?.counts.clones).toBe(0);
});

test('a confirmed request is refused if its plan has changed, unless it repeats an accepted one', async () => {
  const scope = { clusterId, vmids: [9000] };
  const [expectedDigest] = ((await environment.drive(server.replicator.plan(scope))) ?? []).map(digestPlan);
  const confirm = (idempotencyKey: string) =>
    environment.drive(
      server.replicator.request({ ...scope, trigger: 'MUTATION', expectedDigest, idempotencyKey }),
    );
  const [first] = (await confirm('a')) ?? [];
  await environment.settle(server);
  expect(await confirm('a')).toMatchObject([{ id: first?.id, stepsDone: 1 }]);
  await expect(confirm('b')).rejects.toMatchObject({ code: 'STATE_CHANGED' });
});

test('a repeated replication request reuses the existing run', async () => {
  await environment.drive(server.replicator.pause(clusterId));
  const first = await replicate({ vmids: [9000], idempotencyKey: 'a' });
  const joined = await replicate({ vmids: [9500], idempotencyKey: 'b' });
  const repeated = await replicate({ vmids: [9000], idempotencyKey: 'a' });
  await expect(replicate({ vmids: [9000], idempotencyKey: 'a'.repeat(90_000) })).rejects.toThrow(
    '200 characters',
  );
  expect(joined.id).toBe(first.id);
  expect(repeated.id).toBe(first.id);
  await expect(
    environment.drive(server.replicator.request({ clusterId, trigger: 'MUTATION', idempotencyKey: 'a' })),
  ).rejects.toMatchObject({ code: 'IDEMPOTENCY_CONFLICT' });
  await environment.drive(server.replicator.resume(clusterId));
  const run = await environment.drive(server.jobs.finished(first.id));
  expect(run).toMatchObject({ outcome: 'SUCCEEDED', stepsTotal: 2, stepsDone: 2 });
  expect(run && measureRun(run)).toBe(100);
});

test('cancelling a run stops its Proxmox task and removes the incomplete guest', async () => {
  const copying = new Promise<void>((resolve) => {
    server.jobs.events.on('step', (step) => measureStep(step) > 5 && resolve());
  });
  const run = await replicate({ vmids: [9000] });
  await environment.drive(copying);
  await environment.drive(server.jobs.cancel(run.id));
  const finished = await environment.drive(server.jobs.finished(run.id));
  expect(finished).toMatchObject({ outcome: 'CANCELLED' });
  const [step] = (await environment.drive(server.jobs.steps(run.id))) ?? [];
  expect(step).toMatchObject({ phase: 'CANCELLED', vmid: null, errorCode: 'CANCELLED' });
  expect(
    guests()
      .map(({ vmid }) => vmid)
      .sort((a, b) => a - b),
  ).toEqual([200, 9000, 9500]);

  const again = await environment.drive(server.jobs.retry(run.id, 'COMMAND'));
  expect(await environment.drive(server.jobs.finished(again?.id ?? 0))).toMatchObject({
    outcome: 'SUCCEEDED',
  });
});

test('cancelling a run stops the clone task even if the clone response is delayed', async () => {
  const fault = { kind: 'slow-answers', ms: 2000, method: 'POST', path: '/clone$' } as const;
  await environment.simulator.control({ do: 'fault-on', cluster: clusterId, fault });
  // The template on shared storage needs a full clone, which lasts longer than the delay.
  const run = await replicate({ vmids: [9500] });
  const findCopy = () => guests().find(({ vmid }) => vmid === 100);
  await environment.drive(new Promise(() => undefined), () => findCopy() !== undefined);
  await environment.drive(server.jobs.cancel(run.id));
  const isCopied = () => findCopy()?.config['scsi0'] !== undefined;
  expect(await environment.drive(server.jobs.finished(run.id), isCopied)).toMatchObject({
    outcome: 'CANCELLED',
  });
  expect(findCopy()).toBeUndefined();
});

test('cancelling a run at the end of a migration leaves no locked guest', async () => {
  const run = await replicate({ vmids: [9000] });
  const isHandedOver = () =>
    guests().some(({ node, config }) => node === 'pve2' && config['lock'] === 'migrate');
  await environment.drive(new Promise(() => undefined), isHandedOver);
  expect(isHandedOver()).toBe(true);
  await environment.drive(server.jobs.cancel(run.id));
  expect(await environment.drive(server.jobs.finished(run.id))).toMatchObject({ outcome: 'CANCELLED' });
  expect(guests().map(({ vmid }) => vmid)).not.toContain(100);
  const again = await environment.drive(server.jobs.retry(run.id, 'COMMAND'));
  expect(await environment.drive(server.jobs.finished(again?.id ?? 0))).toMatchObject({
    outcome: 'SUCCEEDED',
  });
});

test('a rollback that cannot check a storage does not claim that its guest remains', async () => {
  const run = await replicate({ vmids: [9000] });
  await environment.drive(new Promise(() => undefined), () =>
    guests().some(({ config }) => config['lock'] === 'migrate'),
  );
  const fault = { kind: 'node-unreachable', node: 'pve2' } as const;
  await environment.simulator.control({ do: 'fault-on', cluster: clusterId, fault });
  await environment.drive(server.jobs.cancel(run.id));
  await environment.drive(server.jobs.finished(run.id));
  const [step] = (await environment.drive(server.jobs.steps(run.id))) ?? [];
  expect(step?.errorMessage).toMatch(
    /could not confirm that guest 100 and its disks are gone: .*pve2.*[^)]$/,
  );
});

test('the replication service rejects invalid requests', async () => {
  const { jobs, replicator } = server;
  await expect(environment.drive(jobs.cancel(4711))).rejects.toMatchObject({ code: 'RUN_NOT_FOUND' });
  await expect(
    environment.drive(replicator.request({ clusterId: 'nowhere', trigger: 'MUTATION' })),
  ).rejects.toMatchObject({ code: 'CLUSTER_NOT_FOUND' });
  const run = await replicate({ vmids: [9500] });
  await environment.drive(jobs.finished(run.id));
  await expect(environment.drive(jobs.cancel(run.id))).rejects.toMatchObject({ code: 'RUN_FINISHED' });
  await expect(environment.drive(jobs.retry(run.id, 'COMMAND'))).rejects.toMatchObject({
    code: 'NOTHING_TO_RETRY',
  });
});

test('a removal request deletes only replicas that have no linked clones', async () => {
  const { jobs, replicator } = server;
  const run = await replicate({ vmids: [9500] });
  await environment.drive(jobs.finished(run.id));
  const [step] = (await environment.drive(jobs.steps(run.id))) ?? [];
  const vmid = step?.vmid ?? 0;
  await expect(
    environment.drive(replicator.removeReplicas({ clusterId, vmids: [9500], trigger: 'MUTATION' })),
  ).rejects.toMatchObject({ code: 'NOT_A_REPLICA' });

  await cloneLinked(environment, server, vmid);
  const removal = { clusterId, vmids: [vmid], trigger: 'MUTATION' } as const;
  const rejected = await environment.drive(replicator.removeReplicas(removal));
  expect(rejected).toMatchObject({ keep: [{ reasonCode: 'HAS_LINKED_CLONES' }], run: { stepsTotal: 0 } });
  await environment.drive(jobs.finished(rejected?.run?.id ?? 0));
  expect(guests().some((guest) => guest.vmid === vmid)).toBe(true);

  await environment.simulator.control({ do: 'remove-guest', cluster: clusterId, vmid: 300 });
  const removed = await environment.drive(replicator.removeReplicas(removal));
  expect(await environment.drive(jobs.finished(removed?.run?.id ?? 0))).toMatchObject({
    outcome: 'SUCCEEDED',
  });
  expect(guests().some((guest) => guest.vmid === vmid)).toBe(false);
  expect(await environment.store.prisma.template.count({ where: { vmid } })).toBe(0);
});

test('a protected replica is not removed', async () => {
  const { jobs, replicator } = server;
  const run = await replicate({ vmids: [9500] });
  await environment.drive(jobs.finished(run.id));
  const [step] = (await environment.drive(jobs.steps(run.id))) ?? [];
  const vmid = step?.vmid ?? 0;
  await environment.simulator.control({ do: 'set-guest', vmid, config: { protection: '1' } });
  const removal = { clusterId, vmids: [vmid], trigger: 'MUTATION' } as const;
  const retained = { remove: [], keep: [{ vmid, cause: 'REQUESTED', reasonCode: 'PROTECTED' }] };
  const dry = await environment.drive(replicator.removeReplicas({ ...removal, dryRun: true }));
  expect(dry).toMatchObject(retained);
  expect(dry?.run).toBeUndefined();
  const removed = await environment.drive(replicator.removeReplicas(removal));
  expect(removed).toMatchObject(retained);
  expect(await environment.drive(jobs.finished(removed?.run?.id ?? 0))).toMatchObject({
    outcome: 'SUCCEEDED',
    stepsTotal: 0,
  });
  expect(guests()).toContainEqual(expect.objectContaining({ vmid, template: true }));
  expect(guests().find((guest) => guest.vmid === vmid)?.config['protection']).toBe('1');
});

test('removing replicas in bulk requires the cluster ID as confirmation', async () => {
  const { replicator } = server;
  const ids = [101, 102, 103, 104, 105, 106];
  await environment.store.prisma.template.createMany({
    data: ids.map((vmid) => ({
      vmid,
      name: `r${vmid}`,
      node: 'pve1',
      clusterId,
      isReplica: true,
      sourceVmid: 9000,
    })),
  });
  const removal = { clusterId, vmids: ids, trigger: 'MUTATION' } as const;
  for (const confirm of [undefined, 'another'])
    await expect(environment.drive(replicator.removeReplicas({ ...removal, confirm }))).rejects.toMatchObject(
      {
        code: 'CONFIRMATION_NEEDED',
      },
    );
  const confirmed = await environment.drive(replicator.removeReplicas({ ...removal, confirm: clusterId }));
  expect(confirmed?.run?.stepsTotal).toBe(6);
});

test('a paused run does not block other runs', async () => {
  const { jobs, replicator } = server;
  const seen = (test: (step: StepRow) => boolean) =>
    new Promise<void>((resolve) => jobs.events.on('step', (step) => test(step) && resolve()));
  const copying = seen((step) => measureStep(step) > 5);
  const done = seen(({ phase }) => phase === 'DONE');
  const run = await replicate();
  await environment.drive(copying);
  await environment.drive(replicator.pause(clusterId));
  await environment.drive(done);
  const [first] = await environment.store.prisma.template.findMany({ where: { isReplica: true } });
  const removal = { clusterId, vmids: [first?.vmid ?? 0], trigger: 'MUTATION' } as const;
  const removed = await environment.drive(replicator.removeReplicas(removal));
  expect(await environment.drive(jobs.finished(removed?.run?.id ?? 0))).toMatchObject({
    outcome: 'SUCCEEDED',
  });
  const steps = (await environment.drive(jobs.steps(run.id))) ?? [];
  expect(steps.map(({ phase }) => phase).sort()).toEqual(['DONE', 'PLANNED']);

  await environment.drive(replicator.resume(clusterId));
  expect(await environment.drive(jobs.finished(run.id))).toMatchObject({
    outcome: 'SUCCEEDED',
    stepsDone: 2,
  });
});
