/** The ways in which a template gets the name of a good image without being its successor. None may cost that image. */
import { deepEqual, equal, ok } from 'node:assert/strict';
import type { Administrator } from './support/administrator.ts';
import {
  expectCopy,
  expectLookups,
  expectNoSubstitute,
  expectReplaced,
  expectSurvival,
  followWarnings,
  listHolders,
  publish,
  settle,
  withSlack,
  type Decision,
} from './support/aftermath.ts';
import type { Lab, Simulation } from './support/lab.ts';
import { applyRemedy, expectProblem } from './support/meaning.ts';
import type { Template } from './support/observer.ts';
import { alsoOverLink, markAsAccident, nameVariant, type Workflow } from './support/workflow.ts';

const name = 'noble';
const ours = { name, pool: 'templates' };
const theirs = { name, pool: 'tenant' };

/** Returns the VMID of the template that comes after another. */
type ChooseVmid = (previous: Template) => number;

interface Accident extends Omit<Workflow, 'run'> {
  run(admin: Administrator, chooseVmid: ChooseVmid): Promise<void>;
}

/** Each VMID is combined with one name pattern, which halves the number of runs. */
function withBothVmids(accident: Accident): Workflow[] {
  return [true, false].map((isSame) => ({
    ...accident,
    ...nameVariant(accident, `with ${isSame ? 'the same' : 'a new'} VMID`),
    hasTwoNodes: true,
    namePattern: isSame ? '<name>' : '<name>-replica',
    run: (admin) => accident.run(admin, ({ vmid }) => (isSame ? vmid : admin.takeVmid())),
  }));
}

function simulate({ simulation }: Lab): Simulation {
  ok(simulation, 'This workflow must declare needsSimulatorFor');
  return simulation;
}

/** Returns a check that the templates that hold an image now still exist, under the same names. */
async function watchHolders(lab: Lab, { label }: Template): Promise<() => Promise<void>> {
  const before = await listHolders(lab, label);
  return async () => deepEqual(await listHolders(lab, label), before, `The copies of ${label} have changed`);
}

/** Publishes a template, backs it up, and replaces it with a good one. */
async function backUpAndRebuild(admin: Administrator, chooseVmid: ChooseVmid) {
  const old = await publish(admin, { name });
  const backup = await admin.backUp(old);
  await admin.delete(old);
  const good = await publish(admin, { name, vmid: chooseVmid(old) });
  await expectReplaced(admin, old);
  return { old, backup, good };
}

function tenantAndRebuild(moment: 'before' | 'while'): Accident {
  return {
    title: `another pool gets our name ${moment} ours is rebuilt`,
    hasContainer: true,
    needsSimulatorFor: moment === 'before' ? 'a simulated hour' : undefined,
    async run(admin, chooseVmid) {
      const { lab } = admin;
      const makeTheirs = () => admin.make({ ...theirs, node: lab.nodes[1] });
      const good = await publish(admin, ours);
      let other: Template | undefined;
      if (moment === 'before') {
        other = await makeTheirs();
        await settle(lab);
        await expectLookups(lab, good);
      }
      await admin.delete(good);
      const whileInstalling = async () => {
        other ??= await makeTheirs();
        await settle(lab);
        await expectCopy(lab, good);
        await expectNoSubstitute(lab, good);
      };
      const rebuilt = await admin.make({ ...ours, vmid: chooseVmid(good), whileInstalling });
      await settle(lab);
      await expectLookups(lab, rebuilt);
      ok(other);
      await expectLookups(lab, other);
      await expectReplaced(admin, good);
    },
  };
}

const tenantBeforeDeletion: Workflow = {
  title: 'another pool gets our name before ours is deleted',
  hasContainer: true,
  hasTwoNodes: true,
  namePattern: '<name>-replica',
  needsSimulatorFor: 'two simulated hours',
  async run(admin) {
    const { lab } = admin;
    const good = await publish(admin, ours);
    const other = await admin.make({ ...theirs, node: lab.nodes[1] });
    await settle(lab);
    await admin.delete(good);
    await expectSurvival(lab, good, ['ORIGINAL_MISSING', 'SAME_NAME_OTHER_POOL']);
    await expectNoSubstitute(lab, good);
    await followWarnings(admin, 'remove');
    await expectLookups(lab, other, other.name);
  },
};

const tenantAfterDeletion: Accident = {
  title: 'another pool gets our name while ours is deleted',
  hasContainer: true,
  needsSimulatorFor: 'a policy that selects an adopted replica',
  async run(admin, chooseVmid) {
    const { lab } = admin;
    const good = await publish(admin, ours);
    await admin.delete(good);
    const other = await admin.make({ ...theirs, vmid: chooseVmid(good) });
    await expectSurvival(lab, good, ['ORIGINAL_MISSING', 'SAME_NAME_OTHER_POOL']);
    if (other.vmid !== good.vmid) await expectNoSubstitute(lab, good);
    await followWarnings(admin, 'adopt');
    await expectLookups(lab, good);
    await expectLookups(lab, other);
  },
};

/** Makes a template without a disk, which must change nothing. Proxmox has no container without a disk. */
async function failToBuild(
  admin: Administrator,
  good: Template,
  ...request: Parameters<Administrator['makeEmpty']>
) {
  const { lab } = admin;
  const expectUnchanged = await watchHolders(lab, good);
  const empty = await admin.makeEmpty(...request);
  await expectSurvival(lab, good, ['DISK_MISSING', 'ORIGINAL_MISSING', 'CHANNEL_GONE'], empty.vmid);
  await expectUnchanged();
  equal((await listHolders(lab, undefined)).length, 1, 'A template without a disk must not be copied');
}

const emptyRebuild: Accident = {
  title: 'a rebuild has no disk',
  needsSimulatorFor: 'a policy that selects an adopted replica',
  async run(admin, chooseVmid) {
    const good = await publish(admin, { name });
    await admin.delete(good);
    await failToBuild(admin, good, { name, vmid: chooseVmid(good) });
    await followWarnings(admin);
    await expectLookups(admin.lab, good, good.name);
  },
};

const emptyVersion: Accident = {
  title: 'a nightly version has no disk',
  needsSimulatorFor: 'a simulated hour',
  families: [
    {
      name,
      originals: { names: [`${name}-*`] },
      version: { pattern: `${name}-(?<version>\\d+)`, order: 'DATE' },
      keep: { versions: 1 },
    },
  ],
  async run(admin, chooseVmid) {
    const good = await publish(admin, { name: `${name}-20270101` });
    await admin.delete(good);
    await failToBuild(admin, good, { name: `${name}-20270102`, vmid: chooseVmid(good) });
    await followWarnings(admin);
    await expectLookups(admin.lab, good, name);
  },
};

const emptyNamesake: Workflow = {
  title: 'a namesake on another node has no disk',
  hasTwoNodes: true,
  namePattern: '<name>-replica',
  async run(admin) {
    const good = await publish(admin, { name });
    await failToBuild(admin, good, { name, node: admin.lab.nodes[1] });
    await expectLookups(admin.lab, good, good.name);
    await followWarnings(admin);
    await admin.expectServed();
  },
};

function backupOfLostOriginal(decision: Decision): Accident {
  return {
    title: `an older backup replaces a lost original, and we ${decision} the newer image`,
    hasContainer: true,
    hasBackup: true,
    needsSimulatorFor: decision === 'adopt' ? 'a policy that selects an adopted replica' : undefined,
    async run(admin, chooseVmid) {
      const { lab } = admin;
      const { old, backup, good } = await backUpAndRebuild(admin, ({ vmid }) => vmid);
      await admin.delete(good);
      const regularNames = new Set((await listHolders(lab, good.label)).map((copy) => copy.name));
      await backup.restore({ node: good.node, vmid: chooseVmid(good) });
      await expectSurvival(lab, good, ['MAY_BE_NEWER', 'ORIGINAL_MISSING']);
      await expectLookups(lab, old, old.name);
      await withSlack(lab, async () => {
        await expectCopy(lab, good);
        for (const copy of await listHolders(lab, good.label))
          ok(!regularNames.has(copy.name), `${copy.vmid} on ${copy.node} is still named ${copy.name}`);
      });
      await followWarnings(admin, decision);
      if (decision === 'adopt') await expectCopy(lab, good);
      else await expectReplaced(admin, good);
      await expectLookups(lab, decision === 'adopt' ? good : old, good.name);
    },
  };
}

const backupBesideReplica: Accident = {
  title: 'an older backup is restored beside the replica of a rebuild',
  hasContainer: true,
  needsSimulatorFor: 'a backup that another node can read',
  async run(admin, chooseVmid) {
    const { lab } = admin;
    const { backup, good } = await backUpAndRebuild(admin, chooseVmid);
    const expectUnchanged = await watchHolders(lab, good);
    const vmid = admin.takeVmid();
    await backup.restore({ node: lab.nodes[1], vmid });
    await expectSurvival(lab, good, ['SAME_NAME_NOT_NEWER'], vmid);
    await expectUnchanged();
    await expectLookups(lab, good, good.name);
    await applyRemedy(admin, await expectProblem(admin, 'WARNING', vmid), 'destroy');
    await admin.expectServed();
  },
};

const movedConfiguration: Workflow = {
  title: "a dead node's configuration file is moved to a node without its storage",
  hasContainer: true,
  namePattern: '<name>-replica',
  needsSimulatorFor: 'a dead node',
  async run(admin) {
    const { lab } = admin;
    const simulation = simulate(lab);
    const [first, second, dead = first] = lab.nodes;
    const good = await publish(admin, { name, node: dead, storage: await simulation.addLocalStorage(dead) });
    await simulation.loseNode(dead);
    try {
      await lab.sleep(120_000);
      const expectUnchanged = await watchHolders(lab, good);
      await simulation.moveConfiguration(good, second);
      await expectSurvival(lab, good, ['DISK_MISSING'], good.vmid);
      await expectUnchanged();
      await expectLookups(lab, good, good.name);
    } finally {
      await simulation.repairNode();
    }
    await lab.sleep(120_000);
    await followWarnings(admin);
    await expectLookups(lab, good, good.name);
  },
};

const overwrittenNotes: Accident = {
  title: "a replica's notes are overwritten, and the original is rebuilt twice",
  hasContainer: true,
  async run(admin, chooseVmid) {
    const { lab } = admin;
    let good = await publish(admin, { name });
    const replica = await admin.resolve(name, lab.nodes[1]);
    const names = [];
    for (const _ of [1, 2]) {
      await admin.edit(replica, { description: `Host: ${name}` });
      await admin.delete(good);
      good = await publish(admin, { name, vmid: chooseVmid(good) });
      await expectSurvival(lab, good, ['MARKER_LOST'], replica.vmid);
      names.push((await admin.listGuests(replica.node)).find(({ vmid }) => vmid === replica.vmid)?.name);
    }
    equal(names[1], names[0], "The old replica's name must not grow");
    // That replica is the last copy of the first image, so the administrator has to choose its deletion.
    await followWarnings(admin, 'remove');
    await admin.expectServed();
  },
};

export const otherPools = [
  ...[tenantAndRebuild('before'), tenantAfterDeletion].flatMap(withBothVmids).flatMap(alsoOverLink),
  ...withBothVmids(tenantAndRebuild('while')),
  tenantBeforeDeletion,
].map(markAsAccident);
export const missingDisks = [
  ...[...withBothVmids(emptyRebuild), emptyNamesake].flatMap(alsoOverLink),
  ...withBothVmids(emptyVersion),
  movedConfiguration,
].map(markAsAccident);
export const olderBackups = [
  ...[backupOfLostOriginal('remove'), backupOfLostOriginal('adopt')]
    .flatMap(withBothVmids)
    .flatMap(alsoOverLink),
  ...withBothVmids(backupBesideReplica),
].map(markAsAccident);
export const lostNotes = withBothVmids(overwrittenNotes).map(markAsAccident);
export const accidents = [...lostNotes, ...otherPools, ...missingDisks, ...olderBackups];
