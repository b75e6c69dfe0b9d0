/** Actions that change where copies are required, whether they can be made, and who else has the alias. */
import type { Session } from './session.ts';
import { choose, listOriginals, nextName, type Action } from './targets.ts';
import { blockPool, freePools } from './thin-pools.ts';
import {
  excludedPrefix,
  firstVmids,
  hasTag,
  labLocations,
  locations,
  mappedDevice,
  secondBridge,
  selectedTag,
  type Guest,
  type Location,
  type Policy,
} from './world.ts';

const [firstNode] = locations;

const namesakes = (['vm', 'container', 'template', 'original'] as const).flatMap((kind) =>
  [locations[2], locations[5]].map((location) => ({ kind, location })),
);

/** Long enough for Proxmox to notice that a node has left or joined the cluster. */
const membershipMs = 60_000;

export const placementActions = {
  'change-policy': choose(
    ({ model: { policy } }): Partial<Policy>[] => [
      { isSelective: !policy.isSelective },
      { isScheduled: !policy.isScheduled },
      { excludedNode: policy.excludedNode ? undefined : 'pve4' },
      { isScheduled: !policy.isScheduled },
      { excludedNode: 'pve1' },
      { excludedNode: 'edge2' },
    ],
    (session, changes) => session.setPolicy(changes),
  ),
  'toggle-tag': choose(listOriginals, (session, { guest }) => toggleTag(session, guest)),
  /** Publishes a template that the policy excludes, and runs. The first three choices then release it and scan. */
  'stage-build': choose(
    () => [true, false].flatMap((isReleased) => ['name', 'tag', 'tools'].map((by) => ({ by, isReleased }))),
    async (session, { by, isReleased }) => {
      if (by !== 'name') await session.setPolicy({ isSelective: true });
      const prefix = by === 'name' ? `${excludedPrefix}debian` : 'tools';
      const name = by === 'tag' ? nextName(session) : `${prefix}-${session.nextSerial()}`;
      await session.publish(name, { ...firstNode, isUntagged: by !== 'name' });
      await session.run();
      if (isReleased) await releaseBuilds(session);
    },
  ),
  'release-builds': releaseBuilds,
  /** Publishes a build that a full pool or a device blocks, and runs. Even choices then repair the cause and scan. */
  'block-node': choose(
    () =>
      [locations[2], undefined, locations[0], locations[5], locations[4]].flatMap((full) =>
        [true, false].map((isRepaired) => ({ full, isRepaired })),
      ),
    async (session, { full, isRepaired }) => {
      if (full) await blockPool(session, full);
      await session.publish(nextName(session), {
        ...firstNode,
        config: full ? {} : { hostpci0: '0000:01:00.0' },
      });
      await session.run();
      if (isRepaired) await repairAndScan(session);
    },
  ),
  /** Connects an original to a bridge that only its own node has, or none, and runs. Even choices then repair that. */
  'add-network': choose(
    (session) =>
      listOriginals(session).flatMap(({ guest }) =>
        [[guest.node], []].flatMap((nodes) =>
          [true, false].map((isRepaired) => ({ guest, nodes, isRepaired })),
        ),
      ),
    async (session, { guest, nodes, isRepaired }) => {
      // Template Hub may take an hour to notice that a bridge in use has been removed.
      if (!session.guests.some(({ config }) => config['net1'])) await setSecondBridge(session, nodes);
      await session.edit(guest, { net1: `virtio=BC:24:11:00:00:02,bridge=${secondBridge}` });
      await session.run();
      if (isRepaired) await repairAndScan(session);
    },
  ),
  /** Gives an original a mapped GPU, which blocks the update of its copies, and runs. Even choices then repair that. */
  'map-device': choose(
    (session) =>
      listOriginals(session).flatMap(({ guest }) =>
        [true, false].map((isRepaired) => ({ guest, isRepaired })),
      ),
    async (session, { guest, isRepaired }) => {
      await session.edit(guest, { hostpci0: mappedDevice });
      await session.run();
      if (isRepaired) await repairAndScan(session);
    },
  ),
  repair: repairAndScan,
  'add-namesake': choose(
    () => namesakes,
    async (session, namesake) => {
      await addNamesake(session, session.model.policy.alias, namesake);
      await session.scan();
    },
  ),
  'delete-namesakes': async (session) => {
    const { policy, foreign } = session.model;
    for (const guest of session.guests)
      if (guest.name === policy.alias && foreign.has(guest.id)) await session.remove(guest);
  },
  /** Configures an alias that has never been used, and that a guest may already have. */
  'change-alias': choose(
    () => [...namesakes, undefined],
    async (session, namesake) => {
      const alias = `debian${session.nextSerial()}`;
      if (namesake) await addNamesake(session, alias, namesake);
      await session.scanIfChanged();
      await session.setPolicy({ alias });
      await session.run();
    },
  ),
} satisfies Record<string, Action>;

/** Frees the full pools, creates the missing bridges, and removes the devices from the originals. */
export async function repairBlockers(session: Session): Promise<void> {
  await freePools(session);
  if (session.model.isBridgeMissing)
    await setSecondBridge(
      session,
      labLocations.map(({ node }) => node),
    );
  for (const { guest } of listOriginals(session))
    if (guest.config['hostpci0']) await session.edit(guest, { hostpci0: null });
}

/** Leaves the second bridge only on the given nodes of `lab`. */
async function setSecondBridge(session: Session, nodes: readonly string[]): Promise<void> {
  session.log?.(`  have ${secondBridge} on ${nodes.join(', ') || 'no node'}`);
  session.model.isBridgeMissing = nodes.length < labLocations.length;
  for (const { node } of labLocations) {
    const bridges = nodes.includes(node) ? ['vmbr0', secondBridge] : ['vmbr0'];
    await session.change('lab', { do: 'set-node', node, bridges });
  }
}

/** Turns a node of `lab` off or on, and scans. */
export async function setPower(session: Session, node: string, power: 'off' | 'on'): Promise<void> {
  const kind = 'node-off';
  session.log?.(`  turn ${node} ${power}`);
  await session.change(
    'lab',
    power === 'off' ? { do: 'fault-on', fault: { kind, node } } : { do: 'fault-off', kind },
  );
  await session.hub.wait(membershipMs);
  await session.scan();
}

async function repairAndScan(session: Session): Promise<void> {
  await repairBlockers(session);
  await session.scanIfChanged();
}

/** Renames and tags the excluded originals so that the policy selects them, and scans. */
async function releaseBuilds(session: Session): Promise<void> {
  for (const { build, guest } of listOriginals(session)) {
    if (!hasTag(guest, selectedTag)) await toggleTag(session, guest);
    if (!guest.name.startsWith(excludedPrefix)) continue;
    // The former name had no version, so nothing can refer to the build by it.
    build.names[0] = nextName(session);
    await session.edit(guest, { name: build.names[0] });
  }
  await session.scanIfChanged();
}

function toggleTag(session: Session, guest: Guest): Promise<void> {
  const others = guest.config['tags']?.split(';').filter((tag) => tag !== selectedTag) ?? [];
  const tags = hasTag(guest, selectedTag) ? others : [...others, selectedTag];
  return session.edit(guest, { tags: tags.toSorted().join(';') });
}

/** Adds a student's VM, container or template. An `original` is the administrator's own template, in `lab`. */
async function addNamesake(
  session: Session,
  name: string,
  { kind, location }: { kind: (typeof namesakes)[number]['kind']; location: Location },
): Promise<void> {
  if (kind === 'original') {
    await session.publish(name, locations[1]);
    return;
  }
  const { clusterId, node } = location;
  const vmid = session.findFreeVmid(clusterId, firstVmids.hostile);
  if (kind !== 'container') {
    const spec = { clusterId, node, vmid, name, image: 'homework', template: kind === 'template' };
    session.model.foreign.add(await session.add(spec));
    return;
  }
  session.log?.(`  add the container ${name} (${vmid} on ${node})`);
  session.model.foreign.add(`${clusterId}/${vmid}`);
  const disks = [{ key: 'rootfs', storage: session.storage, size: '4M' }];
  await session.change(clusterId, { do: 'add-guest', guest: { vmid, type: 'lxc', node, name, disks } });
}
