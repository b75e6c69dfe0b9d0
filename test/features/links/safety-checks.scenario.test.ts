/** Tests each check that comes before a transfer deletes, stops or overwrites something in Proxmox. */
import { assert, expect, onTestFinished, test } from 'vitest';
import type { Link } from '../../../src/features/links/link.ts';
import { formatCloneState, readCloneState } from '../../../src/guests/index.ts';
import type { StepRow } from '../../../src/jobs/index.ts';
import { createRequestWatch, otherIdentity } from '../../support/environment/request-watch.ts';
import { northToSouth, openSites, pick, readSites } from './support/two-sites.ts';

const foreign = { ...otherIdentity, description: 'mine', name: 'mine' };

/** Kills the server just before or just after it requests the migration of its clone. */
async function interruptTransfer(when: 'before' | 'after', options: Parameters<typeof openSites>[0] = {}) {
  const watch = createRequestWatch();
  const links: Link[] = [northToSouth({ templates: pick('debian-12') })];
  const lab = await openSites({ ...watch, ...options, links, attempts: 2 });
  onTestFinished(() => lab.close());
  const { control } = lab.simulator;
  // A missing privilege must not be what protects a guest.
  for (const cluster of ['north', 'south'])
    await control({
      do: 'set-acl',
      cluster,
      acl: { path: '/', type: 'user', id: 'hub@pve', role: 'Administrator' },
    });
  const steps = lab.store.prisma.replicationStep;
  const runUntil = async (isOver: (step: StepRow) => boolean, policy?: object) => {
    const server = lab.boot({ policy });
    server.jobs.events.on('step', (step) => isOver(step) && server.lifetime.kill());
    watch.clear();
    await lab.settle(server);
  };
  await runUntil(({ phase, upid }) => phase === 'MIGRATING' && (when === 'before' || upid !== null));
  const step = await steps.findFirstOrThrow();
  const { vmid, remoteVmid } = step;
  assert(vmid && remoteVmid);
  const clone = lab.simulator.state().clusters[0]?.guests.find((guest) => guest.vmid === vmid);
  await lab.drive(lab.clock.sleep(600_000));
  return {
    ...watch,
    environment: lab,
    control,
    steps,
    runUntil,
    links,
    vmid,
    remoteVmid,
    cloneConfig: { ...clone?.config },
    node: step.targetNode,
    resume: (policy?: object) =>
      runUntil(({ phase }) => ['PLANNED', 'DONE', 'FAILED', 'CANCELLED'].includes(phase), policy),
    listSourceWrites: () => watch.listWrites(String.raw`/north\d/qemu/${vmid}\b`),
    listTargetWrites: () => watch.listWrites(String.raw`/south\d/qemu/${remoteVmid}\b|/pools`),
    failWith: (errorCode: string) => {
      const parameters = formatCloneState({
        ...readCloneState(step),
        because: { errorCode, errorMessage: 'Failed' },
      });
      return steps.updateMany({ data: { phase: 'ROLLING_BACK', parameters } });
    },
  };
}

test('a guest that has replaced the clone is not migrated', async () => {
  const lab = await interruptTransfer('before');
  await lab.control({ do: 'set-guest', vmid: lab.vmid, config: foreign });

  await lab.runUntil(({ phase, upid }) => phase === 'PLANNED' || upid !== null);

  expect(lab.listSourceWrites()).toEqual([]);
});

test('a guest at the target VMID is neither overwritten nor taken for the copy', async () => {
  const lab = await interruptTransfer('before');
  await lab.control({
    do: 'add-guest',
    cluster: 'south',
    guest: { vmid: lab.remoteVmid, node: 'south1', name: 'mine' },
  });

  await lab.runUntil(({ upid }) => upid !== null);

  expect(lab.listSourceWrites()).toEqual([
    expect.stringMatching(/^PUT .*digest=/),
    expect.stringContaining('/remote_migrate'),
  ]);
  expect(lab.listWrites(String.raw`target-vmid=${lab.remoteVmid}\b`)).toEqual([]);
});

test('nothing is migrated to the VMID of a guest that cannot be read', async () => {
  const lab = await interruptTransfer('before');
  const vmid = lab.remoteVmid;
  await lab.control({ do: 'add-guest', cluster: 'south', guest: { vmid, node: 'south1', name: 'mine' } });
  await lab.control({
    do: 'set-acl',
    cluster: 'south',
    acl: { path: `/vms/${vmid}`, type: 'user', id: 'hub@pve', role: 'NoAccess' },
  });

  await lab.runUntil(({ attempts, phase }) => attempts > 0 || phase !== 'MIGRATING');

  expect(lab.listWrites()).toEqual([]);
});

test.each(['another guest', 'a locked clone'])(
  'a finished migration does not delete %s at the source VMID',
  async (kind) => {
    const lab = await interruptTransfer('after');
    const config =
      kind === 'another guest'
        ? foreign
        : { description: lab.cloneConfig['description'] ?? '', lock: 'migrate' };
    await lab.control({ do: 'add-guest', guest: { vmid: lab.vmid, node: lab.node, name: 'mine', config } });

    await lab.resume();

    expect(lab.listSourceWrites()).toEqual([]);
    expect(await lab.steps.findFirst()).toMatchObject({ phase: 'DONE' });
  },
);

test.each([
  ['STORAGE_FULL', 'replaced', { config: foreign }],
  ['STORAGE_FULL', 'started', { running: true }],
  ['CANCELLED', 'replaced', { config: foreign }],
])('a rollback after %s does not touch a copy that was %s', async (code, _, change) => {
  const lab = await interruptTransfer('after');
  await lab.control({ do: 'set-guest', cluster: 'south', vmid: lab.remoteVmid, ...change });
  await lab.failWith(code);

  await lab.runUntil(({ phase }) => phase !== 'ROLLING_BACK');

  expect(lab.listTargetWrites()).toEqual([]);
  expect((await lab.steps.findFirstOrThrow()).phase).not.toBe('CONVERTING');
});

test.each([
  ['CANCELLED', 0],
  ['STORAGE_FULL', 1],
])('a rollback after %s deletes %s arrived copies and stops no task', async (code, deletions) => {
  const lab = await interruptTransfer('after');
  await lab.failWith(code);

  await lab.resume();

  expect(lab.listWrites('^DELETE')).toHaveLength(deletions);
});

test('a guest that has replaced the copy is neither converted nor added to the pool', async () => {
  const lab = await interruptTransfer('after');
  await lab.runUntil(({ phase }) => phase === 'CONVERTING');
  await lab.control({ do: 'set-guest', cluster: 'south', vmid: lab.remoteVmid, config: foreign });

  await lab.resume({ mode: 'ON_DEMAND', pool: 'templates' });

  expect(lab.listTargetWrites()).toEqual([]);
});

test.each(['exists', 'was removed'])(
  'no removal is planned for a locked clone whose link %s',
  async (state) => {
    const lab = await interruptTransfer('before');
    await lab.steps.updateMany({ data: { phase: 'FAILED' } });
    await lab.control({ do: 'set-guest', vmid: lab.vmid, config: { lock: 'migrate' } });
    lab.links.length = 0;
    if (state === 'exists') lab.links.push(northToSouth({ templates: pick('nothing') }));
    const countRemovals = async () => {
      await lab.runUntil(() => false);
      return lab.steps.count({ where: { kind: 'REMOVE' } });
    };

    expect(await countRemovals()).toBe(0);
    await lab.control({ do: 'set-guest', vmid: lab.vmid, config: { lock: null } });
    expect(await countRemovals()).toBe(1);
  },
);

test('a finished migration does not stop a clone that a user has started', async () => {
  const lab = await interruptTransfer('after');
  await lab.control({ do: 'add-guest', guest: { vmid: lab.vmid, node: lab.node, name: 'clone' } });
  await lab.control({ do: 'set-guest', vmid: lab.vmid, config: lab.cloneConfig, running: true });

  await lab.resume();

  expect(lab.listSourceWrites()).toEqual([]);
});

test('a rollback does not stop a migration whose copy only waits to be unlocked', async () => {
  const lab = await interruptTransfer('after');
  await lab.control({ do: 'set-guest', cluster: 'south', vmid: lab.remoteVmid, config: { lock: 'migrate' } });
  await lab.failWith('STORAGE_FULL');

  await lab.resume();

  expect(lab.listWrites()).toEqual([]);
});

test('a locked copy and its clone wait for an administrator', async () => {
  const lab = await interruptTransfer('after');
  await lab.control({ do: 'set-guest', cluster: 'south', vmid: lab.remoteVmid, config: { lock: 'migrate' } });
  await lab.control({ do: 'add-guest', guest: { vmid: lab.vmid, node: lab.node, name: 'clone' } });
  await lab.control({ do: 'set-guest', vmid: lab.vmid, config: lab.cloneConfig });
  await lab.control({ do: 'broadcast' });
  await lab.resume();
  const steps = await lab.steps.findMany({ select: { runId: true, errorCode: true } });
  expect(steps).toMatchObject([{ errorCode: 'STALE_LOCK' }]);

  await lab.runUntil(() => false);

  expect(lab.listWrites()).toEqual([]);
  expect(await lab.steps.findMany()).toMatchObject(steps);
});

test.each([
  ['can be resumed', {}, {}],
  ['belongs to a paused link', { paused: true, templates: pick('nothing') }, {}],
  ['is not part of the request', { templates: northToSouth().templates }, { names: ['alpine-3-20'] }],
])('a leftover clone that %s is not removed', async (_, rules, request) => {
  const lab = await interruptTransfer('before');
  await lab.environment.store.prisma.replicationRun.updateMany({ data: { status: 'FINISHED' } });
  await lab.steps.updateMany({ data: { phase: 'FAILED' } });
  lab.links[0] = northToSouth({ templates: pick('debian-12'), ...rules });
  const { prisma } = lab.environment.store;
  const originals =
    'names' in request
      ? await prisma.template.findMany({ where: { name: { in: request.names } } })
      : undefined;
  await lab.environment.boot().replicator.request({
    clusterId: 'north',
    trigger: 'COMMAND',
    vmids: originals?.map(({ vmid }) => vmid),
  });

  await lab.runUntil(({ phase }) => phase === 'CLONING' || phase === 'MIGRATING');

  expect(await lab.steps.count({ where: { kind: 'REMOVE' } })).toBe(0);
});

test('a link does not remove the leftover clone of another link', async () => {
  const { clusters } = await readSites();
  const [, south] = clusters;
  assert(south);
  const lab = await interruptTransfer('before', {
    world: { clusters: [...clusters, { ...south, id: 'west', name: 'west' }] },
  });
  await lab.steps.updateMany({ data: { phase: 'FAILED' } });
  const unused = northToSouth({ templates: pick('nothing') });
  lab.links.splice(0, 1, { ...unused, paused: true }, { ...unused, to: 'west' });

  await lab.runUntil(() => false);

  expect(await lab.steps.count({ where: { kind: 'REMOVE' } })).toBe(0);
});
