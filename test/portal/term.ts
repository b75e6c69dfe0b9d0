/** Three terms in the life of a lab portal. The assertions are soft, so that one run shows every wrong answer. */
import { ok } from 'node:assert/strict';
import { expect } from 'vitest';
import { replicationIntervalMs, type Portal } from './support/portal.ts';
import { importedBase, legacyReplica, nodes, original, promisedMs } from './support/site.ts';

const rebuilt = { ...original, content: 'ubuntu, second build' };

type Template = typeof original;
type Lookups = Record<string, ReturnType<Portal['byVmid']>>;

/** Clones students with each lookup, and compares their disks with the content that is expected on each node. */
async function expectStudents(portal: Portal, lookups: Lookups, expected: Record<string, string>) {
  for (const [node, content] of Object.entries(expected)) {
    // Lookups that return the same VMID share a student, which saves time.
    const contents = new Map<number | undefined, string>([[undefined, 'no template']]);
    for (const [title, lookUp] of Object.entries(lookups)) {
      const vmid = await lookUp(node);
      if (vmid !== undefined && !contents.has(vmid))
        contents.set(vmid, await portal.cloneStudent(vmid, node).catch(String));
      expect.soft(contents.get(vmid), `${title}, on ${node}`).toBe(content);
    }
  }
}

function listLookups(portal: Portal, { vmid, name, content }: Template): Lookups {
  return {
    [`${content}, by VMID`]: portal.byVmid(vmid),
    [`${content}, by nearestTemplate`]: portal.byNearestTemplate(vmid),
    [`${content}, by name`]: portal.byName(name),
  };
}

function expectOriginal(portal: Portal, template: Template) {
  const { vmid, name, content } = template;
  const lookups = {
    ...listLookups(portal, template),
    [`${content}, by the nodes route`]: portal.byNodesRoute(vmid),
    [`${content}, by the by-name route`]: portal.byListRoute(`/api/templates/by-name/${name}`),
  };
  return expectStudents(portal, lookups, { pve1: content, pve2: content, pve3: content });
}

/** Expects a base's content on the nodes that can clone it, and no other template in its place elsewhere. */
function expectBase(portal: Portal, base: Template, holders: readonly string[]) {
  const served = portal.hasSharedStorage && holders.length > 0 ? nodes : holders;
  const expected = nodes.map((node) => [node, served.includes(node) ? base.content : 'no template'] as const);
  return expectStudents(portal, listLookups(portal, base), Object.fromEntries(expected));
}

function listNames(portal: Portal): Promise<string[][]> {
  return Promise.all(nodes.map((node) => portal.listNames(node)));
}

async function expectNoLeftovers(portal: Portal): Promise<void> {
  expect.soft(await listNames(portal)).toEqual([
    [importedBase.name, 'ubuntu'],
    ['ubuntu-replica', legacyReplica.name],
    ['previous-90000-ubuntu', 'ubuntu-replica'],
  ]);
  for (const node of nodes) expect.soft(await portal.listStrayVolumes(node), node).toEqual([]);
}

interface Course {
  /** The class's ID. */
  readonly id: number;
  readonly base: Template;
}

/** The portal makes this class's only base, away from the original's node. Template Hub copies it. */
async function startNetworks(
  portal: Portal,
  source: Template,
  { vmid, material }: { vmid: number; material: string },
): Promise<Course> {
  const { databaseId: id } = await portal.createClass(`name: "Networks", sourceVmid: ${source.vmid}`);
  const base = { vmid, name: 'networks-base', node: 'pve3', content: `${source.content} + ${material}` };
  await portal.makeBase({ classId: id, sourceVmid: source.vmid }, { ...base, material, replicate: true });
  await expectBase(portal, base, nodes);
  expect.soft(await portal.listWarnings(), `at the start of ${material}`).toEqual([]);
  return { id, base };
}

/** Deletes the class, and leaves its base and its students. */
async function endNetworks(portal: Portal, { id, base }: Course): Promise<void> {
  const listCopies = async () => (await listNames(portal)).flat().filter((name) => name.includes(base.name));
  const students = await portal.readOwnStudents();
  const copies = await listCopies();
  await portal.deleteClass(id, 'Networks');
  await expectBase(portal, base, []);
  await portal.wait(promisedMs);
  await expectBase(portal, base, []);
  const when = `after the class of ${base.content}`;
  expect.soft((await listCopies()).length, when).toBeLessThanOrEqual(copies.length);
  expect.soft(await portal.readOwnStudents(), when).toEqual(students);
  expect.soft(await portal.listWarnings(), when).toEqual([]);
}

/** The portal makes each of this class's bases itself: a client on two nodes, and a router on one of them. */
async function startRouting(portal: Portal) {
  const { databaseId: id } = await portal.createClass(`name: "Routing", sourceVmid: ${original.vmid}`);
  const make = async (vmid: number, material: string, node: string) => {
    const base = { vmid, node, name: `routing-${material}`, content: `${original.content} + ${material}` };
    await portal.makeBase({ classId: id, sourceVmid: original.vmid }, { ...base, material });
    return base;
  };
  const router = await make(420, 'router', 'pve3');
  const client = await make(421, 'client', 'pve1');
  const bases = [router, client, await make(422, 'client', 'pve3')];
  const expectBases = async () => {
    await expectBase(portal, client, ['pve1', 'pve3']);
    await expectBase(portal, router, ['pve3']);
  };
  return { id, bases, expectBases };
}

/** Template Hub makes this class's bases, from a teacher VM that is published twice. Returns the class's ID. */
async function teachLinux(portal: Portal): Promise<number> {
  const holders = ['pve1', 'pve2'];
  const { databaseId: id } = await portal.createClass(
    `name: "Linux", sourceVmid: ${rebuilt.vmid}, students: 2, nodes: ${JSON.stringify(holders)}`,
  );
  await portal.run('deployClass', `classId: ${id}, teacherOnly: true`);
  const publish = async (material: string) => {
    await portal.install((await portal.readClass(id)).teacherMachine, material);
    await portal.run('publishClass', `classId: ${id}, confirm: "Linux"`);
    const [base] = (await portal.readClass(id)).baseTemplates;
    ok(base);
    return base;
  };

  const first = { ...(await publish('week 1')), content: `${rebuilt.content} + week 1` };
  await expectBase(portal, first, holders);
  const second = { ...(await publish('week 2')), content: `${first.content} + week 2` };
  await expectBase(portal, second, holders);
  await expectStudents(
    portal,
    { 'the older revision, by VMID': portal.byVmid(first.vmid) },
    { pve1: first.content, pve2: first.content },
  );

  // The reset removes the older base, which the portal's linked clones would hold on ZFS.
  await portal.deleteStudents();
  await portal.run('resetStudents', `classId: ${id}, numbers: [2], confirm: "Linux"`);
  expect.soft(await portal.readStudents(id)).toEqual([first.content, second.content]);
  return id;
}

/** Three classes run side by side, and the original is rebuilt meanwhile. */
async function playAutumn(portal: Portal): Promise<void> {
  await portal.wait(promisedMs);
  await expectOriginal(portal, original);
  await expectBase(portal, importedBase, ['pve1']);
  // Except on LVM-thin, linked clones of the original would prevent its rebuild.
  await portal.deleteStudents();

  const networks = await startNetworks(portal, original, { vmid: 410, material: 'autumn' });
  const routing = await startRouting(portal);
  await routing.expectBases();
  expect.soft(await portal.listWarnings(), 'before the rebuild').toEqual([]);

  await portal.rebuild(rebuilt);
  await portal.wait(promisedMs);
  await expectOriginal(portal, rebuilt);
  expect.soft(await portal.listWarnings(), 'after the rebuild').toEqual([]);
  const linuxId = await teachLinux(portal);

  // Late students get what their classmates had.
  await expectBase(portal, networks.base, nodes);
  await routing.expectBases();
  await expectBase(portal, importedBase, ['pve1']);

  await portal.run('deleteClass', `classId: ${linuxId}, confirm: "Linux"`);
  await portal.deleteClass(routing.id, 'Routing');
  await endNetworks(portal, networks);
  for (const base of routing.bases) await expectBase(portal, base, []);
  await portal.deleteStudents();
  for (const base of [...routing.bases, networks.base]) await portal.delete(base);
}

export async function playTerms(portal: Portal): Promise<void> {
  await playAutumn(portal);
  // The course is repeated at once, with the same names and VMIDs.
  const spring = await startNetworks(portal, rebuilt, { vmid: 410, material: 'spring' });
  await endNetworks(portal, spring);
  // This time, last term's base and students are still there.
  const summer = await startNetworks(portal, rebuilt, { vmid: 411, material: 'summer' });
  await endNetworks(portal, summer);

  await portal.deleteStudents();
  for (const { base } of [spring, summer]) await portal.delete(base);
  await portal.wait(replicationIntervalMs + promisedMs);
  await expectNoLeftovers(portal);
  await expectOriginal(portal, rebuilt);
}
