/** A term in the life of a lab portal. The assertions are soft, so that one run shows every wrong answer. */
import { ok } from 'node:assert/strict';
import { expect, test } from 'vitest';
import type { Portal } from './support/portal.ts';
import { importAndStart, importedBase, legacyReplica, nodes, original } from './support/site.ts';

/** The time within which every node must have a new template. */
const promisedMs = 2 * 60_000;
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
        contents.set(vmid, await portal.cloneStudent({ vmid, node }).catch(String));
      expect.soft(contents.get(vmid), `${title}, on ${node}`).toBe(content);
    }
  }
}

function expectOriginal(portal: Portal, { vmid, name, content }: Template) {
  const lookups = {
    [`${content}, by VMID`]: portal.byVmid(vmid),
    [`${content}, by name`]: portal.byName(name),
    [`${content}, by the nodes route`]: portal.byNodesRoute(vmid),
    [`${content}, by the by-name route`]: portal.byListRoute(`/api/templates/by-name/${name}`),
  };
  return expectStudents(portal, lookups, { pve1: content, pve2: content, pve3: content });
}

/** Expects a base's content on the nodes that have it, and no other template in its place elsewhere. */
function expectBase(portal: Portal, { vmid, name, content }: Template, holders: readonly string[]) {
  const lookups = {
    [`${content}, by VMID`]: portal.byVmid(vmid),
    [`${content}, by name`]: portal.byName(name),
  };
  const expected = nodes.map((node) => [node, holders.includes(node) ? content : 'no template'] as const);
  return expectStudents(portal, lookups, Object.fromEntries(expected));
}

/** The portal makes this class's bases itself: a client on two nodes, and a router on one of them. */
async function startNetworks(portal: Portal) {
  const { id, databaseId } = await portal.createClass(`name: "Networks", sourceVmid: ${original.vmid}`);
  const lineage = { classId: databaseId, sourceVmid: original.vmid };
  const make = (material: string, node: string) =>
    portal.makeBase(lineage, { name: `networks-${material}`, material, node });
  const router = await make('router', 'pve3');
  const client = await make('client', 'pve1');
  const bases = [router, client, await make('client', 'pve3')];
  const expectBases = async () => {
    await expectBase(portal, { ...client, content: `${original.content} + client` }, ['pve1', 'pve3']);
    await expectBase(portal, { ...router, content: `${original.content} + router` }, ['pve3']);
  };
  return { id, bases, expectBases };
}

/** Template Hub makes this class's bases, from a teacher VM that is published twice. Returns the class's ID. */
async function teachLinux(portal: Portal): Promise<string> {
  const holders = ['pve1', 'pve2'];
  const { id, databaseId } = await portal.createClass(
    `name: "Linux", sourceVmid: ${rebuilt.vmid}, students: 2, nodes: ${JSON.stringify(holders)}`,
  );
  await portal.run('deployClass', `id: "${id}", teacherOnly: true`);
  const publish = async (material: string) => {
    await portal.install((await portal.readClass(id)).teacherMachine, material);
    await portal.run('publishClass', `id: "${id}", confirm: "Linux"`);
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
  await portal.run('resetStudent', `classId: ${databaseId}, numbers: [2], confirm: "Linux"`);
  expect.soft(await portal.readStudents(id)).toEqual([first.content, second.content]);
  return id;
}

test.each(['zfs', 'lvmthin'] as const)(
  'each student gets the right disk all term, on %s',
  async (storage) => {
    const portal = await importAndStart(storage);
    await portal.wait(promisedMs);
    await expectOriginal(portal, original);
    await expectBase(portal, importedBase, ['pve1']);
    // On ZFS, linked clones of the original would prevent its rebuild.
    await portal.deleteStudents();

    const networks = await startNetworks(portal);
    await networks.expectBases();
    expect.soft(await portal.listWarnings(), 'before the rebuild').toEqual([]);

    await portal.rebuild(rebuilt);
    await portal.wait(promisedMs);
    await expectOriginal(portal, rebuilt);
    // Late students get what their classmates have.
    await networks.expectBases();
    await expectBase(portal, importedBase, ['pve1']);
    expect.soft(await portal.listWarnings(), 'after the rebuild').toEqual([]);

    const linuxId = await teachLinux(portal);

    await portal.run('deleteClass', `id: "${linuxId}", confirm: "Linux"`);
    // As the migration guide says, the bases go first: a deleted class would leave them as originals.
    for (const base of networks.bases) await portal.delete(base);
    await portal.run('deleteClass', `id: "${networks.id}", confirm: "Networks"`);
    await portal.wait(promisedMs);
    for (const base of networks.bases) await expectBase(portal, base, []);
    expect.soft(await Promise.all(nodes.map((node) => portal.listNames(node)))).toEqual([
      [importedBase.name, 'ubuntu'],
      ['ubuntu-replica', legacyReplica.name],
      ['previous-90000-ubuntu', 'ubuntu-replica'],
    ]);
    await expectOriginal(portal, rebuilt);
    expect(await portal.listWarnings()).toEqual([]);
  },
);
