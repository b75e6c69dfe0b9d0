/** The ways in which several originals come to have one name. See `expectMeaning` for what they all must end in. */
import { deepEqual, notEqual, ok, rejects } from 'node:assert/strict';
import type { Administrator } from './support/administrator.ts';
import {
  expectCopy,
  expectRemoved,
  expectReplaced,
  listHolders,
  listWarnings,
  lookUp,
  publish,
} from './support/aftermath.ts';
import { clusterId, listClusters } from './support/lab.ts';
import {
  applyRemedy,
  expectCalm,
  expectCalmBeside,
  expectMeaning,
  expectName,
  expectOwnImage,
  expectProblem,
  listNamedReplicas,
  passHours,
} from './support/meaning.ts';
import type { Template } from './support/observer.ts';
import { paste } from './support/printed-commands.ts';
import { alsoOverLink, markAsAccident, type Workflow } from './support/workflow.ts';

const minute = 60_000;
const name = 'noble';
const ours = { name, pool: 'templates' };
const theirs = { name, pool: 'tenant' };

/** Each workflow has one name pattern, which halves the number of runs. */
const suffixed = {
  hasContainer: true,
  namePattern: '<name>-replica',
  needsSimulatorFor: 'simulated hours',
} as const;
const unsuffixed = { ...suffixed, namePattern: '<name>' } as const;

/** Makes templates while the server is stopped, so that one scan finds them all. */
async function startWith<Made>(admin: Administrator, make: () => Promise<Made>): Promise<Made> {
  await admin.lab.stopServer();
  const made = await make();
  // `/cluster/resources` shows a conversion late.
  await admin.wait(20_000);
  await admin.lab.startServer();
  return made;
}

const besideLinkedClones: Workflow = {
  ...suffixed,
  title: 'build beside the old template, which linked clones hold',
  hasTwoNodes: true,
  hasZfs: true,
  async run(admin) {
    const { lab } = admin;
    const old = await publish(admin, { name });
    for (const node of lab.nodes)
      await admin.makeLinkedClone(await admin.resolve(name, node), `${name}-clone`);
    await rejects(admin.delete(old), /linked clone/);
    const built = await admin.make({ name });
    await expectName(admin, built);
    await expectCalm(admin, built);
    await expectProblem(admin, 'INFO', name, old.vmid);
    for (const original of [old, built]) await expectOwnImage(lab, original, lab.nodes);
  },
};

/** Expects that an older original serves no node, and runs a command that status prints about it. */
async function retire(
  admin: Administrator,
  built: Template,
  older: Template,
  verb: 'set' | 'destroy',
): Promise<void> {
  await expectName(admin, built);
  await expectCalmBeside(admin, built, 'SAME_NAME_OLDER');
  for (const original of [built, older]) await expectOwnImage(admin.lab, original, [original.node]);
  const severity = admin.sharesNames ? 'WARNING' : 'INFO';
  await applyRemedy(admin, await expectProblem(admin, severity, name, older.vmid), verb);
  await expectName(admin, built);
  await expectCalm(admin, built);
}

const onAnotherNode: Workflow = {
  ...unsuffixed,
  title: 'build on another node a day later, and rename the old template',
  async run(admin) {
    const old = await publish(admin, { name });
    await passHours(admin, 24);
    await retire(admin, await admin.make({ name, node: admin.lab.nodes[1] }), old, 'set');
  },
};

const onOneNode: Workflow = {
  ...suffixed,
  title: 'rebuild on both nodes that have their own, a day later on one, and delete the other',
  async run(admin) {
    const [first, second] = admin.lab.nodes;
    const rebuild = async (old: Template) => {
      await admin.delete(old);
      return admin.make({ name, node: old.node, vmid: old.vmid });
    };
    let rebuilt = await publish(admin, { name, node: first });
    let forgotten = await admin.make({ name, node: second });
    await admin.wait(minute);
    await passHours(admin, 24);
    rebuilt = await rebuild(rebuilt);
    forgotten = await rebuild(forgotten);
    await admin.wait(4 * minute);
    await passHours(admin, 24);
    await retire(admin, await rebuild(rebuilt), forgotten, 'destroy');
    // The next run in a link's target removes its copies.
    await passHours(admin, 24);
    await expectReplaced(admin, forgotten);
  },
};

const afterAdoption: Workflow = {
  ...suffixed,
  title: 'adopt a replica after a failed build, and build again a day later',
  async run(admin) {
    const { lab } = admin;
    const lost = await publish(admin, { name });
    await admin.delete(lost);
    await admin.wait(minute);
    await expectMeaning(admin, lost, 'ORIGINAL_MISSING');
    const [replica] = await listHolders(lab, lost.label);
    await paste(admin, `template-hub template adopt ${replica?.vmid} --cluster ${clusterId} --as-original`);
    await admin.wait(minute);
    const adopted = (await listHolders(lab, lost.label)).find((copy) => copy.name === lost.name);
    ok(adopted, 'The adopted replica must have the name of the original');
    const older = admin.noteAdoption({ ...lost, ...adopted });
    await expectName(admin, lost);
    await passHours(admin, 24);
    await retire(admin, await admin.make({ name }), older, 'destroy');
    await expectReplaced(admin, lost);
  },
};

const inTurn: Workflow = {
  ...unsuffixed,
  title: 'build on each node in turn, and again a day later',
  hasTwoNodes: true,
  async run(admin) {
    const templates = [];
    for (const node of admin.lab.nodes) {
      const built = await admin.make({ name, node });
      templates.push(built);
      await expectName(admin, built);
    }
    await passHours(admin, 24);
    for (const old of templates) {
      await admin.delete(old);
      const built = await admin.make({ name, node: old.node });
      await expectName(admin, built);
      await expectCalmBeside(admin, built, 'SAME_NAME_OLDER');
    }
  },
};

const copiedByHand: Workflow = {
  ...suffixed,
  title: 'copy a template by hand while the server is stopped',
  async run(admin) {
    const original = await startWith(admin, async () => {
      const first = await admin.make({ name });
      await admin.copyByHand(first, admin.lab.nodes[1]);
      return first;
    });
    await expectName(admin, original);
    await expectCalm(admin, original);
  },
};

/** Checks for 15 minutes that neither a lookup nor a replica's name gives an older image. */
async function expectNoReturn(admin: Administrator, older: Template): Promise<void> {
  const { lab } = admin;
  const cluster = { ...lab, id: clusterId };
  for (let minutes = 0; minutes < 15; minutes++) {
    await lab.sleep(minute);
    for (const node of lab.nodes)
      notEqual(await lookUp(lab, cluster, node, name), older.label, `${node} has gone back`);
    for (const { node, label } of await listNamedReplicas(admin, cluster, name))
      notEqual(label, older.label, `The replica on ${node} has gone back`);
  }
}

const slowRebuild: Workflow = {
  ...suffixed,
  title: 'rebuild for 15 minutes, while another node has an older build without replicas',
  async run(admin) {
    const { lab } = admin;
    const [older, first] = await startWith(
      admin,
      async () => [await admin.make({ name, node: lab.nodes[1] }), await admin.make({ name })] as const,
    );
    await expectName(admin, first);
    await passHours(admin, 24);
    await admin.delete(first);
    const second = await admin.make({ name, vmid: first.vmid });
    await expectName(admin, second);
    await admin.wait(minute);
    await admin.delete(second);
    const whileInstalling = () => expectNoReturn(admin, older);
    const third = await admin.make({ name, whileInstalling });
    await expectName(admin, third);
    await expectCalm(admin, third);
  },
};

const besideDisplaced: Workflow = {
  ...suffixed,
  title: 'rebuild for 15 minutes, while an older build still has replicas',
  async run(admin) {
    const older = await publish(admin, { name });
    const current = await admin.make({ name });
    await expectName(admin, current);
    await admin.wait(minute);
    await admin.delete(current);
    const whileInstalling = () => expectNoReturn(admin, older);
    const rebuilt = await admin.make({ name, vmid: current.vmid, whileInstalling });
    await expectName(admin, rebuilt);
    await expectCalm(admin, rebuilt);
  },
};

/** Expects that the good image has its name again, and chooses the remedy in each cluster that removes the bad one. */
async function expectUndone(admin: Administrator, good: Template, bad: Template): Promise<void> {
  const { lab } = admin;
  await expectName(admin, good);
  await expectMeaning(admin, good, 'ORIGINAL_MISSING', 'SAME_NAME_NOT_NEWER');
  for (const { id } of listClusters(lab)) {
    const warning = (await listWarnings(lab)).find((problem) => problem.clusterId === id);
    if (id === clusterId)
      deepEqual(warning?.commands ?? [], [], 'Only a person can choose between the images');
    if (warning) await applyRemedy(admin, warning, 'remove');
    await admin.wait(minute);
  }
  await expectCalm(admin, good);
  await expectRemoved(lab, bad, 'The remedy must remove the bad copies');
}

const deleteBadBuild: Workflow = {
  ...unsuffixed,
  title: 'delete a bad build beside the old template',
  hasTwoNodes: true,
  async run(admin) {
    const good = await publish(admin, { name });
    const bad = await publish(admin, { name });
    await admin.wait(minute);
    await admin.delete(bad);
    await expectUndone(admin, good, bad);
  },
};

const renameBack: Workflow = {
  ...suffixed,
  title: 'delete a bad build, and rename the old template back',
  hasTwoNodes: true,
  async run(admin) {
    const kept = await admin.rename(await publish(admin, { name }), `${name}-old`);
    await admin.wait(minute);
    const bad = await admin.make({ name });
    await expectName(admin, bad);
    await admin.delete(bad);
    await expectUndone(admin, await admin.rename(kept, name), bad);
  },
};

const nameInUse: Workflow = {
  ...unsuffixed,
  title: 'a tenant uses our name',
  async run(admin) {
    const { lab } = admin;
    const lowerVmid = admin.takeVmid();
    const good = await publish(admin, ours);
    const other = await publish(admin, { ...theirs, node: lab.nodes[1], vmid: lowerVmid });
    await expectName(admin, good);
    await expectCalmBeside(admin, good, 'SAME_NAME_OTHER_POOL');
    await expectProblem(admin, admin.sharesNames ? 'WARNING' : 'INFO', name, other.vmid);
    for (const original of [good, other]) await expectOwnImage(lab, original, lab.nodes);
  },
};

const poolChanges = (['modify', 'remove'] as const).map((verb): Workflow => ({
  ...suffixed,
  title: `a rebuild under the same VMID gains a pool, and we ${verb === 'modify' ? 'move it' : 'remove the old replicas'}`,
  hasTwoNodes: true,
  hasContainer: verb === 'remove',
  async run(admin) {
    const { lab } = admin;
    const old = await publish(admin, { name });
    const listNamed = () => listNamedReplicas(admin, { ...lab, id: clusterId }, old.name);
    const before = await listNamed();
    await admin.delete(old);
    const built = await admin.make({ ...ours, vmid: old.vmid });
    await expectProblem(admin, 'WARNING', name, built.vmid, ours.pool);
    await admin.wait(2 * minute);
    await expectCopy(lab, old);
    deepEqual(await listNamed(), before, 'The name must stay where it was');
    if (verb === 'remove') admin.abandon(old.name);
    await applyRemedy(admin, await expectProblem(admin, 'WARNING', name, built.vmid, ours.pool), verb);
    await expectName(admin, built);
    await expectCalm(admin, built);
    if (verb === 'modify') await expectReplaced(admin, old);
    else await expectRemoved(lab, old, 'The remedy must remove the old replicas');
  },
}));

const withoutPool: Workflow = {
  ...suffixed,
  title: "rebuild a pool's template under new VMIDs, twice without the pool and then in it",
  hasTwoNodes: true,
  async run(admin) {
    let old = await publish(admin, ours);
    const beside = await admin.make({ name });
    await expectName(admin, beside);
    await expectCalm(admin, beside);
    await admin.delete(old);
    await passHours(admin, 2);
    await expectReplaced(admin, old);
    old = beside;
    for (const recipe of [{ name }, ours]) {
      await admin.delete(old);
      const built = await admin.make(recipe);
      await expectName(admin, built);
      await expectCalm(admin, built);
      old = built;
    }
  },
};

const foundTogether = (['set', 'modify'] as const).map((verb): Workflow => ({
  ...suffixed,
  title: `one scan finds a name in two pools, and we ${verb === 'set' ? 'rename' : 'move'} one`,
  hasContainer: verb === 'set',
  async run(admin) {
    const { lab } = admin;
    const [other, good] = await startWith(
      admin,
      async () => [await admin.make({ ...theirs, node: lab.nodes[1] }), await admin.make(ours)] as const,
    );
    const warning = await expectProblem(admin, 'WARNING', name, good.vmid, other.vmid);
    await admin.wait(2 * minute);
    await expectMeaning(admin, good, 'SAME_NAME_OTHER_POOL');
    deepEqual(
      await listNamedReplicas(admin, { ...lab, id: clusterId }, name),
      [],
      'No replica may get the name',
    );
    await applyRemedy(admin, warning, verb);
    await admin.wait(2 * minute);
    await passHours(admin, 2);
    // The commands choose which of the two they change, so either image is right, if its original still has the name.
    const label = await lookUp(lab, { ...lab, id: clusterId }, lab.nodes[2] ?? '', name);
    await expectName(admin, label === good.label ? good : other);
    deepEqual(await admin.listWarnings(), []);
  },
}));

export const olderOriginals = [
  ...[besideLinkedClones, onAnotherNode, onOneNode].flatMap(alsoOverLink),
  afterAdoption,
  inTurn,
  copiedByHand,
  slowRebuild,
  besideDisplaced,
].map(markAsAccident);
export const undoing = [deleteBadBuild, renameBack].flatMap(alsoOverLink).map(markAsAccident);
export const competingPools = [nameInUse, ...poolChanges, withoutPool, ...foundTogether].map(markAsAccident);
export const sharedNames = [...olderOriginals, ...undoing, ...competingPools];
