import { assert, describe, expect, onTestFinished, test } from 'vitest';
import { reconcileFamilies } from '../../../src/features/families/reconciler.ts';
import { familySchema } from '../../../src/features/families/spec.ts';
import type { ObservedTemplate } from '../../../src/inventory/observation.ts';
import { recordObservation } from '../../../src/inventory/record/recorder.ts';
import { computeRevocationTags } from '../../../src/inventory/revocations.ts';
import { FakeCluster } from '../../inventory/support/fake-cluster.ts';
import { openTemporaryStore } from '../../inventory/support/temporary-store.ts';
import { cluster, template } from '../replication/plan/support/observed.ts';

function uefi(vmid: number) {
  const efidisk0 = `local:${vmid}/base-${vmid}-disk-0.raw,size=4M`;
  return {
    vmid,
    node: 'pve1',
    name: 'debian-1',
    config: { efidisk0, smbios1: `uuid=${vmid}`, meta: 'ctime=1' },
  };
}

const original = template(uefi(9000));
const earlier = original.details?.equivalentGenerations?.find((id) => id !== original.details?.generation);
assert(earlier);
const copy = template({
  ...uefi(100),
  marker: {
    kind: 'link-copy',
    source: 9000,
    generation: earlier,
    build: earlier,
    transfer: { from: 'lab', to: 'edge', via: 101, at: 1 },
  },
});
const revocation = { revokedFrom: new Date(5000), unrevokedAt: null };

/** Records scans that were all proven against the empty database, as concurrent scans are. */
async function recover(order: string, listTags: (guest: ObservedTemplate) => readonly string[]) {
  const { store, remove } = await openTemporaryStore();
  onTestFinished(remove);
  const { clock } = new FakeCluster();
  const spec = familySchema.parse({
    name: 'debian',
    originals: { names: ['debian-*'] },
    version: { pattern: 'debian-(?<version>.+)' },
    channels: 'tags',
  });
  await store.prisma.family.create({ data: { name: 'debian', spec: JSON.stringify(spec) } });
  for (const id of ['lab', 'edge']) await store.prisma.cluster.create({ data: { id, name: id, host: id } });
  for (const step of `${order} reconcile`.split(' ')) {
    const guest = step === 'lab' ? original : copy;
    const scan = { ...cluster({ ...guest, tags: [...listTags(guest)] }), clusterId: step };
    if (step === 'reconcile') await reconcileFamilies({ store, clock });
    else await recordObservation(store, scan, { host: step, name: step, now: 0 });
  }
  const version = await store.prisma.familyVersion.findFirst({
    where: { templates: { some: { vmid: 9000 } } },
  });
  return { version };
}

describe.each(['lab edge', 'lab reconcile edge', 'edge lab', 'edge reconcile lab'])(
  'a UEFI original with a link copy from an earlier release, in the order %s',
  (order) => {
    test('recovers its revocation', async () => {
      const { version } = await recover(order, ({ details }) => {
        const guest = { tags: [], machineId: details?.machineId ?? null, generation: null };
        return computeRevocationTags(guest, revocation).wanted;
      });
      expect(version?.revokedFrom).toEqual(revocation.revokedFrom);
    });
  },
);
