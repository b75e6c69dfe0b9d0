/**
 * Changes to the inputs of a scan. Scans run at each `yield` and at the end. A change first prepares a state in which
 * its input matters, and then alters only that input, so that no other difference can cause the full scan.
 */
import { recordConfiguredLinks } from '../../../src/features/links/index.ts';
import { writeNameNote } from '../../../src/inventory/assigned-name.ts';
import { formatMarker } from '../../../src/inventory/lineage/marker.ts';
import { readPins, unreadPin } from '../../../src/inventory/proof/first-use.ts';
import type { Store } from '../../../src/store/store.ts';
import {
  clusterIds,
  defineTemplate,
  link,
  machineVmid,
  originalVmid,
  type Installation,
} from './installation.ts';

export interface ChangeContext extends Installation, Pick<Store, 'prisma'> {
  /** A generated choice among the original and its copies. */
  readonly target: { clusterId: string; vmid: number };
  /** A number that no other change gets, which is also a free VMID. */
  readonly serial: number;
}

export type Change = (context: ChangeContext) => AsyncGenerator<void, void> | Promise<unknown>;

const minute = 60_000;
const day = 1440 * minute;
const north = { id: 'north' };
const original = { clusterId: 'north', vmid: originalVmid };
const replica = { clusterId: 'north', isReplica: true, sourceVmid: originalVmid };
const linkCopy = { clusterId: 'south', sourceClusterId: 'north' };

function edit({ control, target }: ChangeContext, config: Record<string, string | null>, guest = target) {
  return control({ do: 'set-guest', cluster: guest.clusterId, vmid: guest.vmid, config });
}

function addTemplate({ control, serial }: ChangeContext, description = '', name = `template-${serial}`) {
  return control({ do: 'add-guest', guest: { ...defineTemplate(serial, { description }), name } });
}

async function trustOnNextScan({ prisma, serial }: ChangeContext) {
  const pins = { ...(await readPins(prisma, 'north')), [serial]: unreadPin };
  await prisma.cluster.update({ where: north, data: { firstUse: JSON.stringify(pins) } });
}

/** The very next scan must stop early after each of these. */
export const harmlessChanges: Record<string, Change> = {
  async *'a VM starts and stops'({ control }) {
    await control({ do: 'set-guest', vmid: machineVmid, running: true });
    yield;
    await control({ do: 'set-guest', vmid: machineVmid, running: false });
  },
  'storage usage grows': ({ control, serial }) =>
    control({
      do: 'add-volume',
      volume: {
        storage: 'local',
        node: 'north1',
        name: `iso/${serial}.iso`,
        format: 'iso',
        content: 'iso',
        size: '1G',
        data: '1G',
      },
    }),
  'some minutes pass': async ({ clock }) => clock.skip(11 * minute),
};

const proxmoxChanges: Record<string, Change> = {
  'a setting is edited': (context) => edit(context, { ciuser: `user${context.serial}` }),
  'a template joins a pool': ({ control, target }) =>
    control({ do: 'set-pool', cluster: target.clusterId, pool: { id: 'gold', guests: [target.vmid] } }),
  async *'a template loses its disk and is deleted'(context) {
    const { control, serial } = context;
    await addTemplate(context);
    yield;
    await control({
      do: 'remove-volume',
      storage: 'files',
      node: 'north1',
      name: `${serial}/base-${serial}-disk-0.qcow2`,
    });
    yield;
    await control({ do: 'remove-guest', vmid: serial });
  },
  async *'a storage becomes shared'({ control }) {
    const storage = { id: 'files', type: 'dir' as const, content: ['images'], total: '1T' };
    await control({ do: 'set-storage', storage: { ...storage, shared: true } });
    yield;
    await control({ do: 'set-storage', storage });
  },
  async *'a VM that was trusted on first use is deleted'({ control, prisma, serial }) {
    await control({ do: 'add-guest', guest: { vmid: serial, node: 'north1', name: 'old' } });
    await prisma.cluster.update({ where: north, data: { firstUse: JSON.stringify({ [serial]: 'hash' }) } });
    yield;
    await control({ do: 'remove-guest', vmid: serial });
    // The number of guests stays the same.
    await control({ do: 'add-guest', guest: { vmid: serial + 1000, node: 'north1', name: 'new' } });
  },
  'a VM starts while its first reading is outstanding': async (context) => {
    const { control, scan, serial: vmid } = context;
    await control({
      do: 'add-guest',
      guest: { vmid, node: 'north1', name: 'new', config: { lock: 'disk' } },
    });
    await trustOnNextScan(context);
    await scan(['north']);
    await control({ do: 'set-guest', vmid, running: true });
  },
  async *'a node is off'({ control }) {
    await control({ do: 'fault-on', fault: { kind: 'node-off', node: 'north2' } });
    yield;
    await control({ do: 'fault-off' });
  },
  'a storage is full': ({ control }) =>
    control({ do: 'fault-on', fault: { kind: 'storage-full', storage: 'files' } }),
  'a clone leaves a lock': ({ control }) =>
    control({ do: 'fault-on', fault: { kind: 'guest-locked', vmid: machineVmid, lock: 'clone' } }),
};

const databaseChanges: Record<string, Change> = {
  'a row is edited': ({ prisma, target }) =>
    prisma.template.updateMany({ where: target, data: { cores: 99 } }),
  'a row is edited during a scan': async ({ prisma, interruptions, control, scan, serial }) => {
    // The new VM causes a full scan that changes no template.
    await control({ do: 'add-guest', guest: { vmid: serial, node: 'north1', name: 'new' } });
    interruptions.push(() => prisma.template.updateMany({ where: original, data: { cores: 98 } }));
    await scan(['north']);
  },
  'a legacy row is imported': async ({ prisma, clock }) =>
    prisma.template.create({
      data: {
        name: 'legacy',
        vmid: originalVmid,
        clusterIp: (await prisma.cluster.findUniqueOrThrow({ where: north })).host,
        imported: true,
        createdAt: new Date(clock.now()),
      },
    }),
  'another server records a passing edit': async (context) => {
    await edit(context, { cores: '7' });
    await context.scanElsewhere(context.target.clusterId);
    await edit(context, { cores: '1' });
  },
  'the original of a link copy was reopened': ({ prisma, clock }) =>
    prisma.template.updateMany({ where: original, data: { reopenedAt: new Date(clock.now()) } }),
  async *'the trust rule changes'({ prisma }) {
    await prisma.cluster.update({
      where: north,
      data: { trust: '{"vmidRanges":[{"first":100,"last":999}]}' },
    });
    yield;
    await prisma.cluster.update({ where: north, data: { trust: null } });
  },
  'the address changes': ({ prisma }) =>
    prisma.cluster.update({ where: north, data: { host: 'other.test' } }),
  'another server records its policy': ({ prisma }) =>
    prisma.cluster.updateMany({ data: { filePolicy: '{"paused":true}' } }),
  async *'a link is edited'({ prisma }) {
    await recordConfiguredLinks(prisma, clusterIds, [{ ...link, rules: { bridge: { '*': 'dmz' } } }]);
    yield;
    await recordConfiguredLinks(prisma, clusterIds, [link]);
  },
  async *'a copy is trusted, and its source cluster is added'(context) {
    const { prisma, serial: vmid } = context;
    const transfer = { from: 'east', to: 'north', via: 100, at: 1 };
    await addTemplate(
      context,
      formatMarker({
        kind: 'link-copy',
        vmid,
        source: 100,
        generation: 'a'.repeat(16),
        token: 'east',
        transfer,
      }),
    );
    yield;
    await trustOnNextScan(context);
    yield;
    await prisma.cluster.create({ data: { id: 'east', name: 'east', host: 'east.test', configured: false } });
  },
  async *'the rows of copies are lost, and then their steps'({ prisma }) {
    await prisma.template.deleteMany({ where: { OR: [replica, linkCopy] } });
    yield;
    await prisma.replicationStep.deleteMany();
  },
  async *'a build proves the name of a template'(context) {
    const { prisma, clock, serial: vmid } = context;
    await addTemplate(context, writeNameNote('', { vmid, regular: 'built-1', assigned: 'built' }), 'built');
    yield;
    const { buildId } = await prisma.template.findFirstOrThrow({ where: { vmid } });
    const image = { origin: 'url', url: 'http://127.0.0.1/image', digest: 'sha256:0', recipeHash: '0' };
    const build = { token: 'build', family: 'built', version: '1', clusterId: 'north', buildId };
    await prisma.imageBuild.create({
      data: {
        ...image,
        ...build,
        state: 'SUCCEEDED',
        verification: 'CHECKSUM',
        startedAt: new Date(clock.now()),
      },
    });
  },
  async *'a family makes a new template the successor of the original'({ control, prisma }) {
    await control({ do: 'remove-guest', vmid: originalVmid });
    await control({
      do: 'add-guest',
      guest: { ...defineTemplate(9999), vmid: originalVmid, name: 'template-9999' },
    });
    yield;
    const spec = {
      name: 'all',
      originals: { names: ['template-9*'] },
      version: { pattern: 'template-(?<version>\\d+).*' },
    };
    await prisma.family.create({ data: { name: spec.name, spec: JSON.stringify(spec) } });
  },
  'the key is rotated': async ({ keys, serial }) => keys.unshift(`key ${serial}`),
};

const timeChanges: Record<string, Change> = {
  async *'a scheduled revocation takes effect'(context) {
    const { families, clock } = context;
    await addTemplate(context, '', 'tools-1');
    await families.save({
      family: {
        name: 'tools',
        originals: { names: ['tools-*'] },
        version: { pattern: 'tools-(?<version>.+)' },
      },
    });
    yield;
    await families.revoke({
      family: 'tools',
      version: '1',
      reason: 'Old',
      actor: 'test',
      from: new Date(clock.now() + 60 * minute),
    });
    yield;
    clock.skip(61 * minute);
  },
  async *'the clock jumps ahead and is corrected'({ clock }) {
    clock.skip(2 * day);
    yield;
    clock.skip(-2 * day);
  },
  async *'the clock goes back after later scans'({ clock }) {
    clock.skip(30 * minute);
    yield;
    clock.skip(-20 * minute);
  },
  'a server that is far ahead verifies a row': ({ prisma, clock, target }) =>
    prisma.template.updateMany({ where: target, data: { lastVerifiedAt: new Date(clock.now() + day) } }),
  'a server that is slightly ahead hides an edit': async (context) => {
    const { prisma, clock, target, serial } = context;
    await prisma.template.updateMany({
      where: target,
      data: { lastVerifiedAt: new Date(clock.now() + minute / 2) },
    });
    await context.scan(clusterIds);
    await edit(context, { tags: `tag${serial}` });
    await context.scan(clusterIds);
    await context.scan(clusterIds);
    clock.skip(minute);
  },
};

export const changes = { ...harmlessChanges, ...proxmoxChanges, ...databaseChanges, ...timeChanges };
