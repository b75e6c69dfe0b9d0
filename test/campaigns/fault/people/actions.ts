import { createHash } from 'node:crypto';
import { z } from 'zod';
import type { Role } from '../../../../src/access/caller.ts';
import { drive } from '../../../support/manual-clock.ts';
import { disruptions } from '../sources/disruption.ts';
import { diskMoveActions } from './disk-moves.ts';
import {
  findBuild,
  isSelected,
  listNamesakes,
  rank,
  readVersion,
  recordStable,
  recordApproval,
  type Build,
} from './model.ts';
import { placementActions, setPower } from './placement-actions.ts';
import { runRemedies } from './remedies.ts';
import type { Session } from './session.ts';
import {
  choose,
  listCopies,
  listMembers,
  listOriginals,
  nextName,
  otherNode,
  type Action,
} from './targets.ts';
import { poolFills, runWithFullPool } from './thin-pools.ts';
import { registerLate, runAccident, runWorkflow, shareName } from './workflows.ts';
import {
  describeSettings,
  administratorToken,
  dayMs,
  firstVmids,
  intendedRules,
  labLocations,
  type Guest,
  type Rules,
  describeGuest,
} from './world.ts';

const classesSchema = z.array(
  z.object({
    databaseId: z.int(),
    name: z.string(),
    machines: z.array(z.object({ vmid: z.int().nullable() })),
  }),
);

/** Changes that the administrator makes in Proxmox. */
const proxmoxActions = {
  build: choose(
    () => labLocations,
    (session, location) => session.publish(nextName(session), location),
  ),
  /** The new original inherits the creation time and the channel tags. */
  'clone-and-patch': choose(listMembers, (session, { guest }) =>
    session.publish(nextName(session), { clusterId: 'lab', node: guest.node, config: inheritConfig(guest) }),
  ),
  rebuild: choose(listOriginals, async (session, { guest }) => {
    await session.remove(guest);
    await session.publish(guest.name, { ...guest, config: {} });
  }),
  'reuse-name': choose(listMembers, (session, { guest }) => session.publish(guest.name, otherNode(guest))),
  'reuse-vmid': choose(listOriginals, async (session, { guest }) => {
    await session.remove(guest);
    await session.publish(`tools-${session.nextSerial()}`, { ...guest, config: {} });
  }),
  rename: choose(listMembers, (session, { build, guest }) => {
    // A promoted or revoked build keeps its version, so a suffix leaves the expected order unambiguous.
    const { stable, stableInBackup, recoveredStable = [] } = session.model;
    const isPinned = build.revoked || [stable, stableInBackup, ...recoveredStable].includes(build.image);
    const name = isPinned ? `${guest.name}-broken` : nextName(session);
    build.names.unshift(name);
    // Any rules keep the newest version, so its later retirement is routine.
    if (!isPinned) session.model.awaitingApproval.delete(build.image);
    return session.edit(guest, { name });
  }),
  'edit-original': choose(listOriginals, (session, { build, guest }) => {
    const config = { ciuser: `user${session.nextSerial()}` };
    build.settings = describeSettings({ ...guest, config });
    return session.edit(guest, config);
  }),
  /** Leaves the configuration file as it is. */
  'edit-firewall': choose(listOriginals, (session, { build, guest }) => {
    const rule = {
      type: 'in',
      action: 'ACCEPT',
      proto: 'tcp',
      dport: String(session.nextSerial()),
      enable: 1,
    };
    const firewall = { options: { enable: 1 }, rules: [rule], aliases: [], ipsets: [] };
    build.settings = describeSettings({ ...guest, firewall });
    session.log?.(`  open port ${rule.dport} on ${describeGuest(guest)}`);
    return session.change(guest.clusterId, { do: 'set-guest', vmid: guest.vmid, firewall });
  }),
  /** Leaves the configuration file as it is. */
  'move-original': choose(listOriginals, (session, { guest }) => {
    const { node } = otherNode(guest);
    session.log?.(`  move ${describeGuest(guest)} to ${node}`);
    return session.change(guest.clusterId, { do: 'move-guest', vmid: guest.vmid, node });
  }),
  /** Both actions rewrite the size of EFI disks. */
  'migrate-original': choose(listOriginals, (session, { guest }) => migrate(session, guest)),
  rescan: choose(
    () => ['lab', 'edge'],
    (session, clusterId) => session.change(clusterId, { do: 'rescan' }),
  ),
  /** Replaces an original with its backup under another VMID. */
  'restore-original': choose(listOriginals, async (session, { build, guest }) => {
    const vmid = session.findFreeVmid('lab', firstVmids.administrator);
    build.vmids.push(vmid);
    for (const { id, image } of session.guests)
      if (image === build.image && id !== guest.id) session.model.beforeRestore.add(id);
    await session.remove(guest);
    await session.add({ ...guest, vmid });
  }),
  'delete-original': choose(listOriginals, (session, { guest }) => session.remove(guest)),
  'edit-copy': choose(listCopies, (session, guest) => {
    session.model.edited.add(guest.id);
    session.model.restored.delete(guest.id);
    return session.edit(guest, { ciuser: 'edited' });
  }),
  'delete-copy': choose(listCopies, (session, guest) => session.remove(guest)),
  'detach-disk': choose(listCopies, (session, guest) => {
    session.model.damaged.add(guest.id);
    session.detached.add(guest.config['scsi0']?.split(',')[0]);
    return session.edit(guest, { scsi0: null });
  }),
  'lose-disk': choose(listCopies, (session, { id, clusterId, node, config }) => {
    session.model.damaged.add(id);
    const [storage = '', name = ''] = config['scsi0']?.split(/[:,]/) ?? [];
    session.log?.(`  delete the volume ${name} on ${node}`);
    return session.change(clusterId, { do: 'remove-volume', storage, node, name });
  }),
  /** Restores the backup of a copy under a trusted VMID, with a new UUID as `qmrestore --unique` writes it. */
  'restore-copy': choose(listCopies, async (session, guest) => {
    const vmid = session.findFreeVmid(guest.clusterId, firstVmids.administrator);
    session.model.foreign.add(await session.add({ ...guest, vmid, config: inheritConfig(guest) }));
    const time = Math.floor(session.clock.now() / 1000);
    const task = {
      node: guest.node,
      type: 'qmrestore',
      id: String(vmid),
      startTime: time,
      endTime: time,
      exitStatus: 'OK',
    };
    await session.change(guest.clusterId, { do: 'add-task', task });
  }),
  /** Clones a replica, link copy or class base, changes the disk's content, and converts the clone. */
  'customize-clone': choose(
    ({ guests, model }) =>
      guests
        .filter(({ id, template, config }) => template && config['description'] && !model.foreign.has(id))
        .flatMap((guest) =>
          [firstVmids.administrator, firstVmids.hostile].map((first) => ({ guest, first })),
        ),
    async (session, { guest, first }) => {
      const name = `docker-host-${session.nextSerial()}`;
      const vmid = session.findFreeVmid(guest.clusterId, first);
      const clone = { ...guest, vmid, name, image: name, config: inheritConfig(guest) };
      const id = await session.add(clone);
      session.model.foreign.add(id);
      // The administrator's clone is an original of its own, which no problem has to report.
      if (first === firstVmids.administrator) session.model.adopted.add(id);
    },
  ),
  /** Allows Template Hub to repair settings in place. */
  'grant-privileges': choose(
    () => ['lab', 'edge'],
    (session, clusterId) =>
      session.change(clusterId, { do: 'set-acl', acl: { path: '/', id: 'hub@pve', role: 'PVEVMAdmin' } }),
  ),
} satisfies Record<string, Action>;

/** Actions of a user who can read all guests, and create guests outside the trusted VMID range. */
const hostileActions = {
  /** Adapts a copy's notes to the user's own guest, including any checksum that needs no key. */
  'forge-marker': choose(listCopies, (session, guest) => {
    const vmid = session.findFreeVmid(guest.clusterId, firstVmids.hostile);
    const description = (guest.config['description'] ?? '')
      .replace(`vmid=${guest.vmid}`, `vmid=${vmid}`)
      .replace(
        /^(.*) check=\w+/m,
        (_, text: string) => `${text} check=${createHash('sha256').update(text).digest('hex').slice(0, 8)}`,
      );
    return addHostile(session, { ...guest, vmid, config: { ...inheritConfig(guest), description } });
  }),
  /** Takes the VMID and the notes of a copy that the administrator has just deleted. */
  'replay-marker': choose(listCopies, async (session, guest) => {
    await session.remove(guest);
    await addHostile(session, { ...guest, config: inheritConfig(guest) });
  }),
  'forge-name': choose(
    (session) =>
      listMembers(session).flatMap(({ guest }) => {
        const { node } = otherNode(guest);
        const names = [guest.name, `${guest.name}-replica-${node}`, 'debian-999.0.0'];
        return names.map((name) => ({ ...guest, node, name, config: {} }));
      }),
    (session, guest) =>
      addHostile(session, { ...guest, vmid: session.findFreeVmid('lab', firstVmids.hostile) }),
  ),
} satisfies Record<string, Action>;

/** Requests to Template Hub, and events that affect the installation. */
const hubActions = {
  run: (session) => session.run(),
  scan: (session) => session.scan(),
  /** Leaves it to the watch and to outstanding work. */
  'leave-alone': async (session) => {
    await session.hub.wait(2 * 60_000);
    await session.scan();
  },
  'request-one': choose(listOriginals, async (session, { guest }) => {
    await session.mutate('replicate', { clusterId: 'lab', vmids: [guest.vmid] });
    await session.scan();
  }),
  /** Publishes a build, requests a run, and cancels it after up to 15 seconds. */
  'cancel-run': async (session, choice) => {
    await proxmoxActions.build(session, 0);
    const request = 'mutation { result: replicate(input: { clusterId: "lab" }) { runs { id } } }';
    const { runs } = await session.hub.query(
      request,
      {},
      z.object({ runs: z.array(z.object({ id: z.string() })) }),
    );
    await session.hub.wait(choice * 250);
    for (const { id } of runs) await session.mutate('cancelReplicationRun', { id });
    await session.scan();
  },
  workflow: runWorkflow,
  accident: runAccident,
  'share-name': shareName,
  'register-late': registerLate,
  crash: async (session, choice) => {
    const { hub } = session;
    await hub.stop();
    await hub.start({ point: 100 + choice * 15 });
    await hub.mutate('replicate', {});
    await hub.stop();
    await hub.start();
    await session.run();
  },
  /** Publishes a build, and loses, edits, deletes or replaces one of its copies while that copy is cloned. */
  'disrupt-source': choose(
    () => ['lab', 'edge'].flatMap((cluster) => disruptions.map((disruption) => ({ cluster, disruption }))),
    async (session, { cluster, disruption }) => {
      await proxmoxActions.build(session, 0);
      await session.runDisrupted(cluster, disruption);
    },
  ),
  /** Publishes a build, and fills a thin pool while the build is copied into it. */
  'fill-pool': choose(
    () => poolFills,
    async (session, fill) => {
      await proxmoxActions.build(session, 0);
      await runWithFullPool(session, fill);
    },
  ),
  /** Lets a grace period pass, after which a scheduled run is due. */
  wait: async (session) => {
    const { hub, clock, model } = session;
    await hub.stop();
    await clock.advance(2 * dayMs);
    await hub.start();
    if (model.policy.isScheduled) await session.scan();
  },
  promote: choose(listMembers, (session, { build }) => promote(session, build)),
  revoke: choose(listMembers, (session, { build }) => revoke(session, build, 'ADMIN')),
  'operator-revoke': choose(listMembers, (session, { build }) => revoke(session, build, 'OPERATOR')),
  unrevoke: choose(
    (session) => listMembers(session).filter(({ build }) => build.revoked),
    async (session, { build }) => {
      const onAccepted = () => {
        for (const item of [build, ...listNamesakes(session.model, build)]) {
          item.revoked = item.discarded = false;
          item.unrevokedElsewhere = session.hub.rules.family !== intendedRules.family;
        }
      };
      await session.mutate('unrevokeVersion', await findVersion(session, build), { onAccepted });
    },
  ),
  approve: async (session) => {
    await session.scanIfChanged();
    recordApproval(session.model);
    for (const clusterId of ['lab', 'edge'])
      await session.mutate('approveRemovals', { clusterId, confirm: clusterId });
  },
  'run-remedies': runRemedies,
  'mistype-rules': choose(
    () => [{ family: 'debain' }, { keep: 1 }],
    (session, typo) => setRules(session, { ...intendedRules, ...typo }),
  ),
  'fix-rules': (session) => setRules(session, intendedRules),
  'back-up-database': async ({ hub, model }) => {
    await hub.backUp();
    model.stableInBackup = model.stableInDatabase;
  },
  'restore-database': (session) => replaceDatabase(session, 'backup'),
  'lose-database': (session) => replaceDatabase(session, 'empty'),
  /** Turns a node off, and may publish or promote a build in the meantime. Template Hub connects to pve1. */
  'node-outage': choose(
    () =>
      ['scan', 'build', 'promote'].flatMap((work) =>
        labLocations.slice(1).map(({ node }) => ({ node, work })),
      ),
    async (session, { node, work }) => {
      await session.scanIfChanged();
      await setPower(session, node, 'off');
      const newest = session.oracle.findLatest();
      if (work === 'build') await proxmoxActions.build(session, 0);
      if (work === 'promote' && newest) await promote(session, newest);
      if (work !== 'scan') await session.run();
      await setPower(session, node, 'on');
    },
  ),
  'deploy-class': choose(listOriginals, (session, { guest }) => deployClass(session, guest)),
} satisfies Record<string, Action>;

export const actions = {
  ...proxmoxActions,
  ...hostileActions,
  ...hubActions,
  ...placementActions,
  ...diskMoveActions,
};

async function migrate(session: Session, guest: Guest): Promise<void> {
  const { clusterId: cluster, node, vmid } = guest;
  const target = otherNode(guest).node;
  const headers = { authorization: administratorToken };
  const path = `/api2/json/nodes/${node}/qemu/${vmid}/migrate?target=${target}`;
  session.log?.(`  migrate ${vmid} to ${target}`);
  await drive(session.clock, session.simulator.handle({ cluster, node, method: 'POST', path, headers }));
  await session.change(cluster, { do: 'wait-all-tasks' });
}

/** Returns the settings that a clone of the guest inherits. */
function inheritConfig({ config: { smbios1: _uuid, ...config } }: Guest): Guest['config'] {
  return config;
}

async function addHostile(session: Session, guest: Guest): Promise<void> {
  session.model.foreign.add(await session.add({ ...guest, image: 'malware' }));
}

/** Finds the version under which the family lists a build, which may have been renamed. */
async function findVersion(session: Session, { names }: Build) {
  await session.scanIfChanged();
  const listed = await session.oracle.listVersions();
  const version = names.map(readVersion).find((item) => listed.some(({ name }) => name === item));
  return { family: session.hub.rules.family, version: version ?? 'unknown' };
}

/** Returns the build that a person gets when testing the version, which several builds may claim. */
async function testVersion(session: Session, version: string): Promise<Build | undefined> {
  const { guest } = await session.oracle.resolve(version, { clusterId: 'lab' });
  return findBuild(session.model, guest?.image);
}

/** Promotes the build's version to `stable`, and returns without a change if the request is rejected. */
export async function promote(session: Session, build: Build): Promise<void> {
  if (session.hub.rules.family !== intendedRules.family) return;
  const target = await findVersion(session, build);
  const tested = await testVersion(session, target.version);
  if (!tested) return;
  const onAccepted = () => recordStable(session.model, tested.image);
  if (await session.mutate('promoteVersion', { ...target, channel: 'stable' }, { onAccepted }))
    await session.oracle.checkLookups();
}

/** Repeats the promotion of a restored or moved original, as the status advises. Its UUID does not prove its content. */
export async function confirmRestoredStable(session: Session): Promise<void> {
  const { model } = session;
  const build = listMembers(session).find((member) => member.build.image === model.stable)?.build;
  if (!build || build.revoked || (build.vmids.length === 1 && !build.hasMovedDisks)) return;
  // The promotion must not accept another build that claims the version.
  const namesakes = listNamesakes(model, build);
  for (const member of listMembers(session))
    if (namesakes.includes(member.build)) await session.remove(member.guest);
  const input = { ...(await findVersion(session, build)), channel: 'stable', force: true };
  await session.mutate('promoteVersion', input, { onAccepted: () => recordStable(model, build.image) });
}

async function revoke(session: Session, build: Build, role: Role): Promise<void> {
  const target = await findVersion(session, build);
  const tested = await testVersion(session, target.version);
  const input = { ...target, reason: 'The image is broken' };
  if (!tested) return;
  const onAccepted = () => {
    tested.revoked = tested.wasRevoked = true;
    tested.discarded = role === 'ADMIN';
  };
  if (await session.mutate('revokeVersion', input, { role, onAccepted })) await session.oracle.checkLookups();
}

async function setRules(session: Session, rules: Rules): Promise<void> {
  const { hub, model } = session;
  if (hub.rules === rules) return;
  if (rules.keep < hub.rules.keep) {
    await session.scanIfChanged();
    const latest = await testVersion(session, 'latest');
    for (const build of model.builds)
      if (latest && rank(build) < rank(latest) && build.image !== model.stable)
        model.awaitingApproval.add(build.image);
  }
  session.log?.(`  restart with ${JSON.stringify(rules)}`);
  await hub.stop();
  hub.rules = rules;
  model.wereRulesChanged = true;
  await hub.start();
}

async function replaceDatabase(session: Session, replacement: 'backup' | 'empty'): Promise<void> {
  const { model, hub, clock } = session;
  model.recoveredStable = [...(model.recoveredStable ?? []), model.stable];
  model.wasDatabaseReplaced = true;
  if (replacement === 'backup') model.recoveredStable.push(model.stableInBackup);
  model.stableInDatabase = replacement === 'backup' ? model.stableInBackup : undefined;
  for (const build of model.builds) {
    build.graceFrom = clock.now();
    model.recovered.add(build.image);
  }
  for (const id of model.adoptedOriginals.keys()) model.adoptedOriginals.set(id, clock.now());
  await hub.replaceDatabase(replacement);
  await session.scan();
}

async function deployClass(session: Session, source: Guest): Promise<void> {
  // The campaign does not cover classes that cannot be completed.
  const isBlocked = session.oracle.fullNodes.size > 0 || source.config['hostpci0'] !== undefined;
  if (isBlocked || !isSelected(session.model, source, otherNode(source))) return;
  await session.scanIfChanged();
  const name = `class${session.nextSerial()}`;
  const read = async () => {
    const classes = await session.hub.query(
      '{ result: classes(first: 100) { nodes { databaseId name machines { vmid } } } }',
      {},
      z.object({ nodes: classesSchema }),
    );
    return classes.nodes.find((item) => item.name === name);
  };
  const input = {
    name,
    clusterId: 'lab',
    sourceVmid: source.vmid,
    nodes: [otherNode(source).node],
    students: 1,
    teacherMachine: false,
  };
  if (!(await session.mutate('createClass', input))) return;
  await session.mutate('deployClass', { classId: (await read())?.databaseId });
  for (const { vmid } of (await read())?.machines ?? [])
    session.oracle.checkServed(
      `the student VM of ${name}`,
      { clusterId: 'lab', vmid },
      ({ image, settings }, student) => image === source.image && describeSettings(student) === settings,
    );
}
