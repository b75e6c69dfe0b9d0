/** Tests that copies follow their original's firewall, password, raw lines and ISO images, with default settings. */
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { cloneGuest } from '../../src/proxmox/endpoints/guest-tasks.ts';
import { roles } from '../../src/proxmox/privileges.ts';
import type { ControlStepInput } from '../../src/simulator/control/schema.ts';
import { buildTemplate, original, token } from '../campaigns/fault/sweep/world.ts';
import { minute, nodes, openFollowedCluster, type FollowedCluster } from './support/followed-cluster.ts';

type Edit = Omit<Extract<ControlStepInput, { do: 'set-guest' }>, 'do' | 'vmid'>;

const { vmid, name } = original;
const hour = 60 * minute;
const link = { from: 'lab', to: 'edge', token };
const ssh = (action: string) => ({ type: 'in', action, proto: 'tcp', dport: '22', enable: 1 });
const ipset = (...addresses: string[]) => ({ name: 'admins', entries: addresses.map((cidr) => ({ cidr })) });
const firewall = {
  options: { enable: 1 },
  rules: [ssh('ACCEPT'), ssh('REJECT')],
  aliases: [{ name: 'office', cidr: '192.0.2.0/24' }],
  ipsets: [ipset('192.0.2.9', '192.0.2.1')],
};
const closed = { ...firewall, rules: [ssh('DROP')] };
const secured = { firewall, config: { cipassword: 'leaked' } };
const cd = (volume: string) => `${volume},media=cdrom`;
const bootsFromCd = { boot: 'order=ide2;scsi0' };

/** The watch sees the configuration of the only original at once. Anything else is read every ten minutes. */
async function edit(cluster: FollowedCluster, change: Edit, edited = vmid) {
  await cluster.change({ do: 'set-guest', cluster: 'lab', vmid: edited, ...change });
  await cluster.wait((edited === vmid && change.config ? 3 : 18) * minute);
}

/** Opens a cluster whose copies have followed `change`, and forgets the requests until then. */
async function open(change: Edit, options?: Parameters<typeof openFollowedCluster>[0]) {
  const cluster = await openFollowedCluster(options);
  await edit(cluster, change);
  cluster.requests.length = 0;
  return cluster;
}

async function upload(
  cluster: FollowedCluster,
  storage: string,
  file: string,
  onNodes: (string | undefined)[],
) {
  const volume = { storage, name: `iso/${file}`, format: 'iso', content: 'iso', size: 2 ** 20 } as const;
  for (const node of onNodes)
    await cluster.change({
      do: 'add-volume',
      cluster: node === 'edge1' ? 'edge' : 'lab',
      volume: { ...volume, node },
    });
}

const listOption = (cluster: FollowedCluster, key: string, template = name) =>
  cluster.listTemplates(template).map(({ config }) => config[key]?.split(',')[0]);
const listActions = (cluster: FollowedCluster, template = name) =>
  cluster.listTemplates(template).map((guest) => guest.firewall?.rules.map(({ action }) => action).join());
const findOn = (cluster: FollowedCluster, wanted: string) =>
  cluster.listTemplates(name).find(({ node }) => node === wanted)?.vmid ?? 0;
const everywhere = <Value>(value: Value, count = nodes.length) => Array.from({ length: count }, () => value);

async function listUnverified(cluster: FollowedCluster) {
  const shape = z.object({ nodes: z.array(z.object({ integrity: z.string(), state: z.string() })) });
  const rows = await cluster.query('{ result: templates { nodes { integrity state } } }', shape);
  return rows.nodes.flatMap(({ integrity, state }) =>
    state === 'MISSING' || integrity === 'VERIFIED' ? [] : integrity,
  );
}

/** Checks that every template is in service, and that `clones` copies were made. */
async function expectSettled(cluster: FollowedCluster, clones: number) {
  const found = [cluster.countClones(), await listUnverified(cluster), await cluster.readWarnings()];
  expect(found).toEqual([clones, [], []]);
}

async function restart({ installation }: FollowedCluster, meanwhile?: () => Promise<unknown>) {
  await installation.stop();
  await meanwhile?.();
  await installation.start();
}

/** Leaves the database as its migration does. */
const forgetRecords = ({ installation }: FollowedCluster) =>
  installation.runCommand(({ context }) =>
    context.store.prisma.template.updateMany({ data: { inheritance: null } }),
  );

describe('every node follows', () => {
  test('each part of a firewall', async () => {
    const cluster = await openFollowedCluster();
    const changes = [
      {},
      { options: { enable: 0 } },
      { rules: firewall.rules.toReversed() },
      { aliases: [{ name: 'office', cidr: '198.51.100.0/24' }] },
      { ipsets: [ipset('192.0.2.1')] },
      { options: {}, rules: [], aliases: [], ipsets: [] },
    ];
    let current = {};
    for (const change of changes) {
      current = { ...firewall, ...current, ...change };
      await edit(cluster, { firewall: current });
      expect(cluster.listTemplates(name).map((guest) => guest.firewall)).toEqual(everywhere(current));
    }
    await expectSettled(cluster, 2 * changes.length);
  });

  test('a password that changes together with the notes, of which only a digest is stored', async () => {
    const cluster = await open(secured);
    await edit(cluster, { config: { cipassword: 'renewed-7', description: 'New password' } });
    expect(listOption(cluster, 'cipassword')).toEqual(everywhere('renewed-7'));
    await expectSettled(cluster, 2);
    await cluster.installation.stop();
    await cluster.installation.backUp();
    const { backup } = await cluster.installation.readFiles();
    expect(['subject', 'leaked', 'renewed-7'].filter((text) => backup.includes(text))).toEqual(['subject']);
  });

  test('a firewall that changes together with a setting, without an update in place', async () => {
    const cluster = await open(secured);
    await edit(cluster, { firewall: closed, config: { cores: '7' } });
    expect([listActions(cluster), listOption(cluster, 'cores')]).toEqual([
      everywhere('DROP'),
      everywhere('7'),
    ]);
    expect(cluster.requests.filter(({ body }) => body.includes('cores'))).toEqual([]);
  });

  test("a container's raw line", async () => {
    const cluster = await openFollowedCluster();
    const container = { vmid: 8000, name: 'alpine' };
    await cluster.change({ do: 'add-guest', guest: buildTemplate(container, { type: 'lxc' }) });
    for (const profile of ['unconfined', 'generated', null]) {
      await edit(cluster, { config: { 'lxc.apparmor.profile': profile } }, container.vmid);
      expect(listOption(cluster, 'lxc.apparmor.profile', container.name)).toEqual(
        everywhere(profile ?? undefined),
      );
    }
    await expectSettled(cluster, 6);
  });

  test.for(['isos', 'local'])(
    'an ISO on storage %s that is exchanged, ejected and inserted',
    async (storage) => {
      const cluster = await openFollowedCluster();
      await cluster.change({ do: 'set-storage', storage: { id: 'isos', type: 'nfs', content: ['iso'] } });
      for (const file of ['old.iso', 'new.iso'])
        await upload(cluster, storage, file, storage === 'local' ? nodes : [undefined]);
      for (const volume of [
        `${storage}:iso/old.iso`,
        `${storage}:iso/new.iso`,
        'none',
        `${storage}:iso/old.iso`,
      ]) {
        await edit(cluster, { config: { ide2: cd(volume), ...bootsFromCd } });
        expect(listOption(cluster, 'ide2')).toEqual(everywhere(volume));
      }
      await expectSettled(cluster, 8);
    },
  );

  test("a family's version", async () => {
    const families = [{ name, originals: { names: [name] }, version: { from: 'CREATED' } }];
    const cluster = await open({ firewall: closed }, { families });
    expect(listActions(cluster)).toEqual(everywhere('DROP'));
    await expectSettled(cluster, 0);
  });

  test('a class base with a standing order', async () => {
    const cluster = await openFollowedCluster();
    const base = { vmid: 8000, name: 'course' };
    await cluster.change({ do: 'add-guest', guest: buildTemplate(base) });
    await cluster.installation.mutate('createClass', {
      name: 'Rust',
      clusterId: 'lab',
      sourceVmid: vmid,
      students: 1,
    });
    await cluster.installation.mutate('registerClassTemplate', {
      clusterId: 'lab',
      vmid: base.vmid,
      classId: 1,
      node: 'pve1',
      sourceVmid: vmid,
      replicate: true,
    });
    await cluster.wait(5 * minute);
    await edit(cluster, { firewall: closed }, base.vmid);
    const templates = cluster.listGuests().filter((guest) => guest.name.includes(base.name));
    expect(templates.map((guest) => guest.firewall?.rules)).toEqual(everywhere(closed.rules));
    await expectSettled(cluster, 4);
  });

  test('a difference that existed before anything was recorded', async () => {
    const cluster = await open(secured);
    await restart(cluster, async () => {
      await forgetRecords(cluster);
      await cluster.change({ do: 'set-guest', vmid: findOn(cluster, 'pve2'), firewall: closed });
    });
    await cluster.wait(5 * minute);
    expect(listActions(cluster)).toEqual(everywhere('ACCEPT,REJECT'));
    await expectSettled(cluster, 1);
  });
});

describe('a link', () => {
  const options = { link, edgeNodes: ['edge2'] };

  test('passes on a firewall, a password and a boot ISO, and sends each once', async () => {
    const cluster = await open(
      { firewall, config: { cipassword: 'leaked', ide2: cd('none'), ...bootsFromCd } },
      options,
    );
    await edit(cluster, { firewall: closed });
    expect(listActions(cluster)).toEqual(everywhere('DROP', 5));
    const [before] = listOption(cluster, 'cipassword');
    await edit(cluster, { config: { cipassword: 'renewed-7', description: 'New password' } });
    const [linked, replica] = listOption(cluster, 'cipassword');
    expect([linked === before, linked === replica]).toEqual([false, true]);
    await upload(cluster, 'local', 'live.iso', [...nodes, 'edge1']);
    await edit(cluster, { config: { ide2: cd('local:iso/live.iso') } });
    await cluster.wait(hour + 15 * minute);
    expect(listOption(cluster, 'ide2').map((volume) => volume === 'none')).toEqual([
      false,
      true,
      false,
      false,
      false,
    ]);
    // edge2 lacks the ISO, so its replica is replaced only for the first two changes, or together with its link copy.
    expect([cluster.countClones(), await cluster.readWarnings()]).toEqual([12, ['ISO_EJECTED']]);
  });

  test('sends nothing again because Proxmox has rewritten a password or an IP set', async () => {
    const cluster = await open(secured, options);
    expect(listOption(cluster, 'cipassword')[0]).toMatch(/^\$5\$/);
    await restart(cluster, () => forgetRecords(cluster));
    await cluster.wait(18 * minute);
    await expectSettled(cluster, 0);
    await edit(cluster, { config: { cipassword: 'renewed-7' } });
    await expectSettled(cluster, 4);
  });
});

describe('no copy and no message follow', () => {
  test('notes, comments, a clone, a backup, a migration, a restart or an upgrade', async () => {
    const cluster = await open(secured);
    const commented = firewall.rules.map((rule) => ({ ...rule, comment: 'SSH' }));
    await edit(cluster, {
      config: { description: 'Ask Alice' },
      firewall: { ...firewall, rules: commented },
    });
    const address = { kind: 'qemu', node: 'pve1', vmid } as const;
    await Promise.all([cloneGuest(cluster.client, address, { newid: 500 }), cluster.wait(minute)]);
    for (const node of nodes) await cluster.change({ do: 'start-backup', node, msPerGuest: 6 * minute });
    await cluster.wait(18 * minute);
    await restart(cluster);
    await cluster.wait(12 * minute);
    await restart(cluster, () => forgetRecords(cluster));
    await cluster.wait(12 * minute);
    await cluster.migrate(vmid, 'pve2');
    await cluster.wait(18 * minute);
    // Only the node that the original has left needs a replica.
    await expectSettled(cluster, 1);
    const changes = z.object({ changes: z.array(z.object({ detail: z.string().nullable() })) });
    const history = await cluster.query(
      `{ result: template(vmid: ${findOn(cluster, 'pve3')}) { changes { detail } } }`,
      changes,
    );
    expect(history.changes.filter(({ detail }) => detail?.includes('firewall'))).toEqual([]);
  });

  test('a setting of a template with a password, which is updated in place', async () => {
    const cluster = await open(secured);
    await edit(cluster, { config: { cores: '7' } });
    expect([listOption(cluster, 'cores'), listOption(cluster, 'cipassword')]).toEqual([
      everywhere('7'),
      everywhere('leaked'),
    ]);
    await expectSettled(cluster, 0);
  });

  test('an ISO that a new copy would not get either', async () => {
    const cluster = await open({ config: { ide2: cd('none'), sata0: cd('none'), boot: 'order=scsi0;ide2' } });
    await upload(cluster, 'local', 'here.iso', ['pve1']);
    await upload(cluster, 'local', 'drivers.iso', nodes);
    await edit(cluster, { config: { ide2: cd('local:iso/here.iso'), sata0: cd('local:iso/drivers.iso') } });
    await cluster.wait(10 * minute);
    await expectSettled(cluster, 0);
  });

  test('an ISO that is deleted before a copy gets it, after one attempt', async () => {
    const cluster = await open({ config: { ide2: cd('none'), boot: 'order=scsi0;ide2' } });
    await upload(cluster, 'local', 'live.iso', nodes);
    cluster.beforeRequest('/clone', [
      { do: 'remove-volume', storage: 'local', node: 'pve2', name: 'iso/live.iso' },
    ]);
    await edit(cluster, { config: { ide2: cd('local:iso/live.iso') } });
    await cluster.wait(20 * minute);
    expect(listOption(cluster, 'ide2')).toEqual(['local:iso/live.iso', 'none', 'local:iso/live.iso']);
    await expectSettled(cluster, 2);
  });

  test.for(['/firewall/', '/cloudinit/dump'])(
    'while %s is unreadable, and an edit follows afterwards',
    async (path) => {
      const cluster = await open(secured);
      const fault = { kind: 'refuse', status: 403, reason: 'Forbidden', path } as const;
      await cluster.change({ do: 'fault-on', id: 'unreadable', fault });
      await edit(
        cluster,
        path === '/firewall/' ? { firewall: closed } : { config: { cipassword: 'renewed-7' } },
      );
      await cluster.change({ do: 'remove-guest', vmid: findOn(cluster, 'pve2'), task: true });
      await cluster.wait(18 * minute);
      await expectSettled(cluster, 1);
      await cluster.change({ do: 'fault-off', id: 'unreadable' });
      await cluster.wait(18 * minute);
      expect([new Set(listActions(cluster)).size, new Set(listOption(cluster, 'cipassword')).size]).toEqual([
        1, 1,
      ]);
    },
  );
});

describe('an edit of a replica', () => {
  test('in its firewall is undone after a requested scan', async () => {
    const cluster = await open(secured);
    await cluster.change({ do: 'set-guest', vmid: findOn(cluster, 'pve2'), firewall: closed });
    await cluster.installation.mutate('scanCluster', { clusterId: 'lab' });
    expect(await listUnverified(cluster)).toEqual(['OUTDATED']);
    await cluster.wait(5 * minute);
    expect(listActions(cluster)).toEqual(everywhere('ACCEPT,REJECT'));
    await expectSettled(cluster, 1);
  });

  test('in its firewall is undone within a day, even if the server is off for most of it', async () => {
    const cluster = await open(secured);
    await cluster.change({ do: 'set-guest', vmid: findOn(cluster, 'pve2'), firewall: closed });
    await restart(cluster, () => cluster.clock.advance(24 * hour));
    await cluster.wait(5 * minute);
    expect(listActions(cluster)).toEqual(everywhere('ACCEPT,REJECT'));
    await expectSettled(cluster, 1);
  });

  test("does not spread through its firewall to another node's copy", async () => {
    const cluster = await openFollowedCluster();
    // The server talks to pve1, so the original whose node goes off is elsewhere.
    const guest = { ...buildTemplate({ vmid: 8000, name: 'other' }), node: 'pve3', firewall };
    await cluster.change({ do: 'add-guest', guest });
    await cluster.wait(4 * minute);
    for (const replica of cluster.listTemplates('other').slice(0, 2))
      await cluster.change({ do: 'set-guest', vmid: replica.vmid, firewall: closed });
    await cluster.change({ do: 'fault-on', id: 'off', fault: { kind: 'node-off', node: 'pve3' } });
    await cluster.wait(6 * minute);
    cluster.join();
    await cluster.wait(18 * minute);
    expect(cluster.listNodes('other')).not.toContain('pve4');
    await cluster.change({ do: 'fault-off', id: 'off' });
    await cluster.wait(18 * minute);
    expect(listActions(cluster, 'other')).toEqual(everywhere('ACCEPT,REJECT', 4));
  });

  test('is undone if it changes the password', async () => {
    const cluster = await open(secured);
    await edit(cluster, { config: { cipassword: 'mine' } }, findOn(cluster, 'pve2'));
    expect(listOption(cluster, 'cipassword')).toEqual(everywhere('leaked'));
    await expectSettled(cluster, 1);
  });

  test("is not lost to the original's new firewall once it was accepted", async () => {
    const cluster = await open(secured);
    const input = { clusterId: 'lab', vmid: findOn(cluster, 'pve2') };
    await edit(cluster, { config: { cores: '7' } }, input.vmid);
    await cluster.installation.mutate('adoptTemplate', input);
    await edit(cluster, { firewall: closed });
    expect([cluster.hasGuest(input.vmid), await listUnverified(cluster)]).toEqual([true, ['MODIFIED']]);
    await cluster.installation.mutate('adoptTemplate', input);
    await cluster.wait(18 * minute);
    await expectSettled(cluster, 1);
  });
});

test('an idle hour reads the firewall of each original six times, and that of a replica at most once', async () => {
  const cluster = await open(secured);
  const countReads = async () => {
    cluster.requests.length = 0;
    await cluster.wait(hour);
    const paths = cluster.requests.map(({ path }) => /\/(\d+)\/(?:firewall|cloudinit)\//.exec(path)?.[1]);
    const reads = Object.entries(Object.groupBy(paths.filter(Boolean), String));
    const repeated = reads.filter(([, list = []]) => list.length > 5);
    return Object.fromEntries(repeated.map(([guest, list = []]) => [guest, list.length]));
  };
  // The IP set costs a fifth request.
  expect(await countReads()).toEqual({ [vmid]: 6 * 5 });
  cluster.join();
  await cluster.change({ do: 'add-guest', guest: buildTemplate({ vmid: 8000, name: 'added' }) });
  await cluster.wait(20 * minute);
  expect([cluster.listNodes().length, cluster.listNodes('added').length]).toEqual([4, 4]);
  expect(await countReads()).toEqual({ [vmid]: 6 * 5, 8000: 6 * 4 });
  await restart(cluster);
  expect(Object.keys(await countReads())).toEqual(['8000', String(vmid)]);
});

test("an idle hour reads no firewall of a deployed class's bases", async () => {
  const cluster = await openFollowedCluster();
  const input = { name: 'Net', clusterId: 'lab', sourceVmid: vmid, students: 3 };
  await cluster.installation.mutate('createClass', input);
  await cluster.installation.mutate('deployClass', { classId: 1 });
  await cluster.wait(10 * minute);
  const templates = cluster.listGuests().filter(({ template }) => template);
  expect(templates.length).toBeGreaterThan(nodes.length);
  cluster.requests.length = 0;
  await cluster.wait(hour);
  const read = cluster.requests.flatMap(({ path }) => /\/(\d+)\/firewall\//.exec(path)?.[1] ?? []);
  expect(new Set(read)).toEqual(new Set([String(vmid)]));
});

test('status reports that a password cannot be read, until the privilege is granted', async () => {
  const cluster = await openFollowedCluster();
  const setRole = (privileges: readonly string[]) =>
    cluster.change({ do: 'set-role', role: { id: 'TemplateHub', privileges: [...privileges] } });
  const acl = { path: '/', type: 'user', id: 'hub@pve' } as const;
  await setRole(roles.TemplateHub.filter((privilege) => privilege !== 'VM.Config.Cloudinit'));
  await cluster.change(
    { do: 'set-acl', acl: { ...acl, role: 'TemplateHub' } },
    { do: 'remove-acl', acl: { ...acl, role: 'Administrator' } },
  );
  await cluster.wait(12 * minute);
  expect(await cluster.readWarnings()).toEqual([]);
  await edit(cluster, { config: { cipassword: 'first' } });
  await cluster.wait(12 * minute);
  expect(await cluster.readWarnings()).toEqual(['PRIVILEGE_MISSING']);
  await edit(cluster, { config: { cipassword: 'second' } });
  await setRole(roles.TemplateHub);
  await cluster.wait(25 * minute);
  expect(await cluster.readWarnings()).toEqual([]);
  expect(listOption(cluster, 'cipassword')).toEqual(everywhere('second'));
});

test('a base whose firewall was edited before its standing order is copied once to each node', async () => {
  const cluster = await openFollowedCluster();
  const { installation } = cluster;
  await installation.mutate('createClass', { name: 'Net', clusterId: 'lab', sourceVmid: vmid, students: 1 });
  await cluster.change(
    { do: 'add-guest', guest: buildTemplate({ vmid: 9100, name: 'base' }) },
    { do: 'broadcast' },
  );
  expect(
    await installation.mutate('registerClassTemplate', {
      classId: 1,
      vmid: 9100,
      sourceVmid: vmid,
      replicate: false,
    }),
  ).toBeUndefined();
  await cluster.wait(3 * minute);
  await edit(cluster, { firewall: closed }, 9100);
  cluster.requests.length = 0;
  expect(
    await installation.mutate('registerClassTemplate', {
      classId: 1,
      vmid: 9100,
      sourceVmid: vmid,
      replicate: true,
    }),
  ).toBeUndefined();
  await cluster.wait(15 * minute);
  await expectSettled(cluster, 2);
});
