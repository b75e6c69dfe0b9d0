import { describe, expect, onTestFinished, test } from 'vitest';
import type { Transport } from '../../../src/proxmox/http/transport.ts';
import { northToSouth, openSites, pick } from '../../features/links/support/two-sites.ts';
import { buildTemplate, buildWorld, clusterId } from '../../features/replication/support/small-world.ts';
import {
  createTestEnvironment,
  type EnvironmentOptions,
  type TestEnvironment,
} from '../../support/environment/environment.ts';

const mebibyte = 2 ** 20;

/** Opens a cluster of two nodes whose template 9000 has two disks on `storage`. */
async function openLab(options: Partial<EnvironmentOptions> = {}, storage = 'local-lvm') {
  const template = buildTemplate(9000, 'pve1', { storage: 'local-lvm', bytes: mebibyte });
  const disks = ['scsi0', 'scsi1'].map((key) => ({ key, storage, size: 4 * mebibyte, data: mebibyte }));
  const world = buildWorld({ nodes: 2, local: 0, shared: 0, foreign: [{ ...template, disks }] });
  world.clusters[0]?.storages?.push({ id: 'thick', type: 'lvm', content: ['images'] });
  const lab = await createTestEnvironment({ world, ...options });
  onTestFinished(() => lab.close());
  return lab;
}

/** Stops the first `count` conversions after their first disk. Ends a test that repeats them without a limit. */
function interruptConversions(count: number, { status = 200 } = {}) {
  const faults = { conversions: 0, refusesDeletions: false };
  const injectFaults = (transport: Transport): Transport => {
    return async (request) => {
      if (request.method === 'DELETE' && faults.refusesDeletions)
        return { status: 403, reason: 'Permission check failed', body: '{"data":null}' };
      if (!request.path.endsWith('/template')) return transport(request);
      faults.conversions += 1;
      if (faults.conversions > Math.min(count, 50)) return transport(request);
      return { ...(await transport({ ...request, body: 'disk=scsi0' })), status };
    };
  };
  return { faults, injectFaults };
}

function listCopies({ simulator }: TestEnvironment) {
  return (simulator.state().clusters[0]?.guests ?? []).filter(({ vmid }) => vmid !== 9000);
}

const base = expect.stringContaining(':base-');
const completeReplica = { node: 'pve2', name: 'template-9000-replica', config: { scsi0: base, scsi1: base } };

describe('a conversion that leaves a convertible disk plain', () => {
  test.each([200, 596])('is rolled back, and the copy is made again (HTTP %i)', async (status) => {
    const lab = await openLab(interruptConversions(1, { status }));
    await lab.settle(lab.boot());
    expect(listCopies(lab)).toMatchObject([completeReplica]);
    expect(lab.simulator.state().clusters[0]?.counts.clones).toBe(2);
  });

  test("fails the step with the task's error if the cause lasts", async () => {
    const fault = { kind: 'storage-locked', storage: 'local-lvm', node: 'pve2' } as const;
    let conversions = 0;
    const lab: TestEnvironment = await openLab({
      injectFaults: (transport) => async (request) => {
        if (request.path.endsWith('/template')) {
          conversions += 1;
          await lab.simulator.control(conversions < 50 ? { do: 'fault-on', fault } : { do: 'fault-off' });
        }
        if (request.method === 'DELETE') await lab.simulator.control({ do: 'fault-off' });
        return transport(request);
      },
    });
    await lab.settle(lab.boot());
    expect(await lab.store.prisma.replicationStep.findMany()).toMatchObject([
      { phase: 'FAILED', errorCode: 'INCOMPLETE_COPY', errorMessage: expect.stringContaining('got timeout') },
    ]);
    expect(conversions).toBe(4);
    expect(listCopies(lab)).toEqual([]);
  });

  test.each([
    ['with its step', async () => undefined],
    ['after the database was lost', (lab: TestEnvironment) => lab.forgetDatabase()],
  ])('is never a replica if its rollback fails, and is replaced later %s', async (_name, change) => {
    const { faults, injectFaults } = interruptConversions(1);
    faults.refusesDeletions = true;
    const lab = await openLab({ injectFaults, secretKeys: ['k'.repeat(32)] });
    const first = lab.boot();
    await lab.settle(first);
    await lab.drive(lab.clock.sleep(60_000));
    await lab.drive(first.replicator.scan(clusterId));
    expect(listCopies(lab)).toMatchObject([{ config: { template: '1' } }]);
    expect(await lab.store.prisma.template.count({ where: { isReplica: true } })).toBe(0);

    faults.refusesDeletions = false;
    await lab.drive(first.jobs.stop());
    await change(lab);
    await lab.drive(lab.clock.sleep(10 * 60_000));
    await lab.settle(lab.boot());
    expect(listCopies(lab)).toMatchObject([completeReplica]);
  });

  test('is rolled back in the target cluster of a link', async () => {
    let conversions = 0;
    const lab = await openSites({
      links: [northToSouth({ templates: pick('debian-12') })],
      policy: { mode: 'ON_DEMAND' },
      // The flag without any base volume is what a conversion leaves that fails at its first disk.
      injectFaults: (transport) => (request) => {
        const isFirst = request.path.endsWith('/template') && ++conversions === 1;
        return transport(isFirst ? { ...request, body: 'disk=scsi9' } : request);
      },
    });
    onTestFinished(() => lab.close());
    await lab.settle(lab.boot());
    const { guests = [] } = lab.simulator.state().clusters.find(({ id }) => id === 'south') ?? {};
    expect(guests.filter(({ name }) => name?.startsWith('debian-12'))).toMatchObject([
      { name: 'debian-12', config: { scsi0: expect.stringContaining('base-') } },
    ]);
    expect(conversions).toBe(2);
    expect(await lab.store.prisma.replicationStep.findMany()).toMatchObject([
      { phase: 'DONE', parameters: expect.stringContaining('"rounds":1') },
    ]);
  });
});

test('plain disks on a storage without base volumes are accepted, even if the response is lost', async () => {
  const lab = await openLab(
    { ...interruptConversions(Infinity, { status: 596 }), policy: { fullCloneOnly: 'replicate' } },
    'thick',
  );
  await lab.settle(lab.boot());
  expect(listCopies(lab)).toMatchObject([{ node: 'pve2', name: 'template-9000-replica' }]);
  expect(lab.simulator.state().clusters[0]?.counts.clones).toBe(1);
});
