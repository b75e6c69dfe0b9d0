/** Tests that a name gives the same image across a link, or that status says why not. All settings are the defaults. */
import { describe, expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { confirmCommand, withServer } from '../../campaigns/fault/support/printed-commands.ts';
import { adviceFields, adviceSchema, findRemedy, listRemedyCommands } from '../../support/remedies.ts';
import { openNamesakeSite, type SiteOptions } from '../placements/support/namesake-site.ts';

const problemsSchema = z.array(adviceSchema.extend({ severity: z.string(), subject: z.string() }));

async function openSites(options: SiteOptions) {
  const site = await openNamesakeSite({ moreLabNodes: [], hasNetwork: true, ...options });
  onTestFinished(() => site.hub.close());
  const { hub, simulator } = site;
  const edgeNodes = 1 + (options.moreEdgeNodes?.length ?? 0);
  const rename = (vmid: number, name: string, cluster = 'lab') =>
    simulator.control({
      do: 'set-guest',
      cluster,
      vmid,
      config: { [options.type === 'lxc' ? 'hostname' : 'name']: name },
    });
  const readProblems = () =>
    hub.query(`{ result: problems { severity subject ${adviceFields} } }`, {}, problemsSchema);
  const listInEdge = () => site.listGuests().filter(({ clusterId }) => clusterId === 'edge');
  return {
    ...site,
    rename,
    listInEdge,
    makeInEdge: (vmid: number, image: string, name = 'web', storage = 'data') =>
      site.make(vmid, image, { name, storage, node: 'edge1', cluster: 'edge' }),
    deleteInEdge: (vmid: number) =>
      simulator.control({ do: 'remove-guest', cluster: 'edge', vmid, task: true }),
    rebuild: async (image: string) => {
      await site.delete(300);
      await site.make(300, image);
    },
    /** Expects the lookups, and the names in Proxmox, to give an image on every node of the target. */
    expectInEdge: async (name: string, image: string) => {
      const everywhere = Array.from({ length: edgeNodes }, () => image);
      expect(await site.lookUp(name, 'edge')).toEqual(everywhere);
      const named = listInEdge().filter((guest) => guest.name === name || guest.name === `${name}-replica`);
      expect(named.map((guest) => guest.image)).toEqual(everywhere);
    },
    countTransfers: () =>
      simulator.state().clusters.flatMap(({ tasks }) => tasks.filter(({ type }) => type.endsWith('tunnel')))
        .length,
    readHeadline: async () =>
      (await hub.query('{ result: headline { state } }', {}, z.object({ state: z.string() }))).state,
    readLinkProblems: async () => (await readProblems()).filter(({ subject }) => subject === 'link'),
    /** Runs a remedy's commands. */
    paste: async (commands: readonly string[]) => {
      expect(commands).not.toEqual([]);
      for (const command of commands) {
        const [, vmid, name] =
          /^(?:qm|pct) set (\d+) --(?:host)?name (\S+) # as root on edge/.exec(command) ?? [];
        if (name) await rename(Number(vmid), name, 'edge');
        else expect((await withServer(hub, (url) => hub.waitFor(confirmCommand(command, url)))).code).toBe(0);
      }
    },
  };
}

describe.each<[string, SiteOptions]>([
  ['VMs in clusters', { moreEdgeNodes: ['edge2'] }],
  ['containers in clusters', { type: 'lxc', moreEdgeNodes: ['edge2'] }],
  ['VMs on stand-alone hosts', { isStandalone: true, moreEdgeNodes: [] }],
])('%s', (_title, options) => {
  test('copies follow a rename, a swap and a rollback without a second transfer', async () => {
    const site = await openSites(options);
    await site.make(300, 'old');
    await site.settle(3);
    await site.make(301, 'new', { name: 'web-new' });
    await site.settle(3);
    expect(site.countTransfers()).toBe(2);
    for (const [first, second] of [
      ['web-old', 'web'],
      ['web', 'web-old'],
      ['web-old', 'web'],
      ['web', 'web-bad'],
    ] as const) {
      await site.rename(300, first);
      await site.rename(301, second);
      await site.settle();
      await site.expectInEdge(first, 'old');
      await site.expectInEdge(second, 'new');
      expect(await site.readHeadline()).toBe('OK');
    }
    expect(site.countTransfers()).toBe(2);
  });

  test('a template that was copied by hand is a note, and a warning once the source is rebuilt', async () => {
    const site = await openSites(options);
    await site.makeInEdge(800, 'old');
    await site.make(300, 'old');
    await site.settle(24);
    expect(await site.readLinkProblems()).toMatchObject([{ code: 'LINK_NAME_DIFFERS', severity: 'INFO' }]);
    expect(await site.readHeadline()).toBe('OK');

    await site.rebuild('new');
    await site.settle(3);
    await site.expectInEdge('web', 'old');
    const problems = await site.readLinkProblems();
    expect(problems).toMatchObject([{ code: 'LINK_NAME_DIFFERS', severity: 'WARNING' }]);
    expect(site.countTransfers()).toBe(0);
    const plan = await withServer(site.hub, (url) =>
      site.hub.waitFor(confirmCommand('template-hub link plan', url)),
    );
    expect(plan.stdout).toContain('web (300)');

    await site.paste(problems[0]?.commands ?? []);
    await site.settle();
    await site.settle();
    await site.expectInEdge('web', 'new');
    await site.expectInEdge('web-800', 'old');
    expect(await site.readHeadline()).toBe('OK');
  });

  test("a rebuild in the source does not displace the target's own template", async () => {
    const site = await openSites(options);
    await site.make(300, 'linked');
    await site.settle(24);
    await site.makeInEdge(800, 'own');
    await site.settle(24);
    await site.expectInEdge('web', 'own');
    await site.rebuild('rebuilt');
    await site.settle(24);
    await site.expectInEdge('web', 'own');
    expect(site.countTransfers()).toBe(1);
    expect(await site.listWarnings()).toEqual(['LINK_NAME_DIFFERS']);
  });

  test("a rename in the source does not take the name of the target's own template", async () => {
    const site = await openSites(options);
    await site.makeInEdge(800, 'own', 'db');
    await site.settle(24);
    await site.make(300, 'linked');
    await site.settle(1);
    await site.rename(300, 'db');
    await site.settle(3);
    await site.expectInEdge('db', 'own');
    expect(await site.listWarnings()).toEqual(['LINK_NAME_DIFFERS']);
  });
});

describe.each(['qemu', 'lxc'] as const)("the last replica of the target's deleted template (%s)", (type) => {
  async function loseOwnTemplate() {
    const site = await openSites({ type, moreEdgeNodes: ['edge2'] });
    await site.makeInEdge(800, 'own', 'db');
    await site.settle(24);
    await site.make(300, 'linked');
    await site.settle(3);
    await site.deleteInEdge(800);
    await site.settle(24);
    return site;
  }

  test('outlasts a rename in the source, until someone removes it', async () => {
    const site = await loseOwnTemplate();
    await site.rename(300, 'db');
    await site.settle(24);
    await site.settle(9 * 24);
    expect(site.listInEdge().filter(({ image }) => image === 'own')).toMatchObject([{ name: 'db-replica' }]);
    expect((await site.listWarnings()).toSorted()).toEqual(['LINK_NAME_DIFFERS', 'ORIGINAL_MISSING']);

    const [problem] = await site.readLinkProblems();
    await site.paste(listRemedyCommands(problem && findRemedy(problem, 'remove')));
    await site.settle();
    await site.expectInEdge('db', 'linked');
    expect(await site.listWarnings()).toEqual([]);
  });

  test('makes a transfer wait, and can be recovered', async () => {
    const site = await loseOwnTemplate();
    await site.make(301, 'other', { name: 'db' });
    await site.settle(24);
    expect(site.countTransfers()).toBe(1);
    const [problem] = await site.readLinkProblems();
    await site.paste(listRemedyCommands(problem && findRemedy(problem, 'recover')));
    await site.settle(1);
    await site.expectInEdge('db', 'own');
  });
});

describe.each<[string, SiteOptions, string]>([
  ['a VM on a stand-alone host', { isStandalone: true, moreEdgeNodes: [] }, 'data'],
  ['a container on a stand-alone host', { type: 'lxc', isStandalone: true, moreEdgeNodes: [] }, 'data'],
  ['a VM on shared storage', { moreEdgeNodes: ['edge2'], policy: { sharedStorage: 'skip' } }, 'nas'],
])("the target's deleted template without replicas (%s)", (_title, options, storage) => {
  /** Deletes the target's `web`, and lets twenty minutes pass. */
  async function expectToWait(site: Awaited<ReturnType<typeof openSites>>) {
    await site.deleteInEdge(800);
    await site.settle();
    await site.settle(1 / 3);
    expect(await site.lookUp('web', 'edge')).not.toContain('linked');
    expect(site.listInEdge().filter(({ name }) => name === 'web' || name === 'web-replica')).toEqual([]);
    expect(await site.readLinkProblems()).toMatchObject([{ code: 'LINK_NAME_DIFFERS', severity: 'INFO' }]);
    expect(await site.listWarnings()).toEqual([]);
  }

  async function openWithOwnTemplate() {
    const site = await openSites(options);
    await site.makeInEdge(800, 'own', 'web', storage);
    await site.settle(24);
    return site;
  }

  test('makes a transfer wait for its rebuild', async () => {
    const site = await openWithOwnTemplate();
    await site.make(300, 'linked');
    await site.settle(24);
    await expectToWait(site);
    await site.makeInEdge(800, 'rebuilt', 'web', storage);
    await site.settle(3);
    expect(new Set(await site.lookUp('web', 'edge'))).toEqual(new Set(['rebuilt']));
    expect(site.countTransfers()).toBe(0);
  });

  test.each(['web', 'web-new'])('leaves the name to the link after two hours (made as %s)', async (name) => {
    const site = await openWithOwnTemplate();
    await site.make(300, 'linked', { name });
    await site.settle(1);
    await site.rename(300, 'web');
    await site.settle(1);
    await expectToWait(site);
    await site.settle(2);
    await site.settle();
    await site.expectInEdge('web', 'linked');
    expect(await site.readLinkProblems()).toEqual([]);
  });

  test('is not replaced by the link copy that it displaced, whichever pool that has', async () => {
    const site = await openSites(options);
    await site.make(300, 'linked');
    await site.settle(24);
    await site.makeInEdge(800, 'own', 'web', storage);
    await site.settle(24);
    await site.setPool('other', [300]);
    await site.settle(1);
    expect(new Set(await site.lookUp('web', 'edge'))).toEqual(new Set(['own']));
    await expectToWait(site);
    await site.settle(2);
    await site.settle();
    await site.expectInEdge('web', 'linked');
  });
});

test('a run does not take the name of a template whose deletion no scan has recorded', async () => {
  const site = await openSites({ isStandalone: true, moreEdgeNodes: [] });
  await site.makeInEdge(800, 'own');
  await site.make(300, 'linked');
  await site.settle(24);
  await site.deleteInEdge(800);
  await site.paste(['template-hub replicate run --cluster lab']);
  await site.settle();
  expect(site.countTransfers()).toBe(0);
});

test.each(['qemu', 'lxc'] as const)(
  'copies swap their names beside an untrusted namesake in the target (%s)',
  async (type) => {
    const site = await openSites({
      type,
      moreEdgeNodes: ['edge2'],
      trust: { vmidRanges: [{ first: 300, last: 399 }] },
    });
    await site.make(300, 'old');
    await site.settle(3);
    await site.make(500, 'tenant', { node: 'edge2', cluster: 'edge' });
    await site.make(301, 'new', { name: 'web-new' });
    await site.settle(3);
    await site.rename(300, 'web-old');
    await site.rename(301, 'web');
    await site.settle(3);
    expect(await site.lookUp('web', 'edge')).toEqual(['new', 'new']);
    await site.expectInEdge('web-old', 'old');
    expect(await site.readLinkProblems()).toEqual([]);
  },
);

test('a copy keeps its name until the successor that was built after a rename has arrived', async () => {
  const site = await openSites({ moreEdgeNodes: ['edge2'] });
  await site.make(300, 'old');
  await site.settle(3);
  await site.rename(300, 'web-old');
  await site.make(301, 'new');
  for (let step = 0; step < 30; step += 1) {
    await site.hub.wait(10_000);
    expect((await site.lookUp('web', 'edge'))[0]).not.toBeNull();
  }
  await site.expectInEdge('web', 'new');
  await site.expectInEdge('web-old', 'old');
});

test('the copy of a deleted original gives up its name to a successor in another pool', async () => {
  const site = await openSites({ isStandalone: true, moreEdgeNodes: [] });
  await site.make(300, 'old');
  await site.settle(3);
  await site.delete(300);
  await site.make(301, 'new');
  await site.setPool('gold', [301]);
  await site.settle(3);
  expect(await site.lookUp()).toEqual(['new']);
  await site.expectInEdge('web', 'new');
  await site.expectInEdge('web-90000', 'old');
  expect(await site.listWarnings()).toEqual([]);
});

test('copies whose originals are gone get one note, and a deleted copy is sent again', async () => {
  const site = await openSites({ moreEdgeNodes: ['edge2'] });
  for (const night of [1, 2, 3]) await site.make(300 + night, `build-${night}`, { name: `web-${night}` });
  await site.settle(1);
  await site.delete(301);
  await site.delete(302);
  await site.deleteInEdge(site.listInEdge().find(({ name }) => name === 'web-3')?.vmid ?? 0);
  await site.settle(24);
  expect(await site.readLinkProblems()).toMatchObject([{ code: 'ORIGINAL_MISSING', severity: 'INFO' }]);
  // The source can still recover them, so nothing invites their removal.
  expect((await site.readLinkProblems())[0]?.remedies.flatMap(({ steps }) => steps)).toEqual([]);
  await site.expectInEdge('web-1', 'build-1');
  await site.expectInEdge('web-3', 'build-3');
});

test("the name of the target's deleted template does not fall back to the link copy that it displaced", async () => {
  const site = await openSites({ moreEdgeNodes: ['edge2'] });
  await site.make(300, 'linked');
  await site.settle(3);
  await site.makeInEdge(800, 'own');
  await site.settle(3);
  await site.deleteInEdge(800);
  await site.settle(3);
  expect(await site.lookUp('web', 'edge')).not.toContain('linked');
  expect(await site.listWarnings()).toContain('ORIGINAL_MISSING');
});

test("the target's older template gets a warning if it is renamed to a link copy's name", async () => {
  const site = await openSites({ moreEdgeNodes: ['edge2'] });
  await site.makeInEdge(800, 'own', 'db');
  await site.settle(3);
  await site.make(300, 'linked');
  await site.settle(3);
  await site.rename(800, 'web', 'edge');
  await site.settle(1);
  expect(await site.listWarnings()).toEqual(['SAME_NAME_OLDER']);
});

describe("whoever controls the source's templates", () => {
  test.each(['qemu', 'lxc'] as const)('cannot name a copy through the notes (%s)', async (type) => {
    const site = await openSites({ type, moreEdgeNodes: ['edge2'] });
    await site.make(300, 'linked');
    const description = 'template-hub-name: vmid=90000 regular=secret assigned=web';
    await site.simulator.control({ do: 'set-guest', vmid: 300, config: { description } });
    // Without its original, nothing would correct the copy's name.
    while (site.countTransfers() === 0) await site.hub.wait(1000);
    await site.delete(300);
    await site.settle(1);
    expect(site.listInEdge()).toContainEqual(expect.objectContaining({ vmid: 90_000, image: 'linked' }));
    expect(await site.lookUp('secret', 'edge')).toEqual([null, null]);
    await site.expectInEdge('web', 'linked');
  });

  test("cannot contest the name of the target's own template through a pool", async () => {
    const site = await openSites({ isStandalone: true, moreEdgeNodes: [] });
    await site.make(300, 'linked');
    await site.settle(24);
    await site.makeInEdge(800, 'own');
    await site.settle(24);
    await site.setPool('other', [300]);
    await site.settle(1);
    await site.expectInEdge('web', 'own');
  });

  test("cannot replace the last replica of the target's template through an equal build ID", async () => {
    // Containers without a network device have the same build ID if their VMIDs and disk sizes are equal.
    const site = await openSites({ type: 'lxc', hasNetwork: false, moreEdgeNodes: ['edge2'] });
    await site.makeInEdge(800, 'own', 'db');
    await site.settle(24);
    await site.make(800, 'linked');
    await site.settle(3);
    await site.deleteInEdge(800);
    await site.settle(24);
    const disks = [{ key: 'rootfs', storage: 'data', size: '128M', image: 'other' }];
    await site.make(800, 'other', { name: 'other', cluster: 'edge', node: 'edge1', disks });
    await site.settle(24);
    await site.settle(24);
    expect(site.listInEdge().filter(({ image }) => image === 'own')).toMatchObject([{ name: 'db-replica' }]);
    await site.expectInEdge('web', 'linked');
  });
});
