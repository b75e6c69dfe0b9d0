/** A cluster of three nodes in which `noble` is built and recovered, with the role that `init` prints. */
import { expect } from 'vitest';
import { z } from 'zod';
import { roles } from '../../../../src/proxmox/privileges.ts';
import { storages, type StorageKind } from '../../../campaigns/fault/sweep/world.ts';
import { openScenario } from '../../../support/environment/scenario.ts';
import { remedySchema } from '../../status/support/remedies.ts';

const hour = 3_600_000;
const nodes = ['pve1', 'pve2', 'pve3'];
const commands = z.array(z.string());
const problemsSchema = z.array(
  z.object({
    code: z.string(),
    severity: z.string(),
    message: z.string(),
    commands,
    remedies: z.array(remedySchema),
  }),
);
const errorSchema = z.object({
  error: z.object({ code: z.string(), message: z.string(), commands: commands.default([]) }),
});

interface LabOptions extends NonNullable<Parameters<typeof openScenario>[1]> {
  readonly world?: string;
  readonly storage?: StorageKind;
  readonly type?: 'qemu' | 'lxc';
}

interface BuildOptions {
  readonly vmid?: number;
  readonly name?: string;
  readonly pool?: string;
  readonly node?: string;
  readonly disks?: number;
  /** The storage. */
  readonly on?: string;
}

export async function openLab({
  world = 'three-nodes',
  storage = 'lvmthin',
  type = 'qemu',
  ...options
}: LabOptions = {}) {
  const lab = await openScenario(world, {
    ...options,
    change: (item) => ({
      ...item,
      version: '9.3.1',
      guests: [],
      nodes:
        item.nodes.length > 1
          ? item.nodes
          : item.nodes.flatMap((first) =>
              nodes.map((name, index) => ({
                ...first,
                name,
                ip: `10.0.0.1${index + 1}`,
                host: `127.0.0.1${index + 1}`,
              })),
            ),
    }),
  });
  const cluster = 'lab';
  await lab.apply({ do: 'set-role', cluster, role: { id: 'TemplateHub', privileges: roles.TemplateHub } });
  await lab.apply({ do: 'set-storage', cluster, storage: { id: 'data', ...storages[storage] } });
  await lab.apply({ do: 'set-pool', cluster, pool: { id: 'gold' } });
  const find = (vmid: number | null) => lab.guests().find((guest) => guest.vmid === vmid);
  const destroy = (vmid = 500) => lab.apply({ do: 'remove-guest', cluster, vmid, task: true });
  const readImage = (vmid: number | null, id = cluster) =>
    lab.simulator
      .state()
      .clusters.find((item) => item.id === id)
      ?.volumes.find((volume) => volume.vmid === vmid)?.image;
  let builds = 0;
  /** What the user's script does, an hour later. */
  const build = async (
    image: string,
    { vmid = 500, name = 'noble', node = 'pve1', disks = 1, on = 'data', pool }: BuildOptions = {},
  ) => {
    lab.clock.skip(hour);
    if (find(vmid)) await destroy(vmid);
    builds += 1;
    const keys = (type === 'lxc' ? ['rootfs'] : ['scsi0', 'scsi1']).slice(0, disks);
    const identity: Record<string, string> =
      type === 'lxc'
        ? { net0: `name=eth0,bridge=vmbr0,hwaddr=BC:24:11:00:00:0${builds}`, unprivileged: '1' }
        : { smbios1: `uuid=00000000-0000-4000-9000-00000000000${builds}` };
    const config = { ...identity, tags: 'web', description: 'Made by Packer' };
    const volumes = keys.map((key) => ({ key, storage: on, size: '1G', data: '64M', image }));
    await lab.apply({ do: 'add-guest', cluster, guest: { vmid, name, node, type, config, disks: volumes } });
    if (pool) await lab.admin('PUT', `/pools/${pool}`, { vms: String(vmid) });
    await lab.admin('POST', `/nodes/${node}/${type}/${vmid}/template`);
    await lab.advance(20_000);
    await lab.run();
  };
  const request = (...args: string[]) =>
    lab.hub('template', 'recover', '--cluster', cluster, '--yes', ...args);
  const listProblems = async () =>
    problemsSchema.parse(JSON.parse((await lab.hub('status', '--json')).stdout));
  const expectServed = async (image: string, { on = nodes, name = 'noble' } = {}) => {
    for (const node of on) expect(readImage(await lab.resolve(name, node)), node).toBe(image);
  };
  return {
    ...lab,
    find,
    destroy,
    build,
    request,
    readImage,
    listProblems,
    expectServed,
    listGold: async () =>
      z.object({ members: z.array(z.unknown()) }).parse(await lab.admin('GET', '/pools/gold')).members,
    findCopy: (image: string) =>
      lab.guests().find(({ vmid }) => vmid !== 500 && readImage(vmid) === image)?.vmid ?? 0,
    recover: async (...args: string[]) =>
      expect(await request('noble', ...args)).toMatchObject({ code: 0, stderr: '' }),
    refuse: async (...args: string[]) =>
      errorSchema.parse(JSON.parse((await request(...args, '--json')).stderr)).error,
    /** Expects the image on every node, and no problem now or after the waiting period. */
    expectSettled: async (image: string, on = nodes) => {
      await expectServed(image, { on });
      expect(await listProblems()).toEqual([]);
      lab.clock.skip(3 * hour);
      await lab.run();
      expect(await listProblems()).toEqual([]);
    },
    paste: async (command = '') =>
      expect(await lab.hub(...command.split(' ').slice(1), '--yes')).toMatchObject({ code: 0, stderr: '' }),
    readRemedy: async () => {
      await lab.hub('scan');
      return (await listProblems()).find(({ code }) => code === 'ORIGINAL_MISSING')?.commands ?? [];
    },
  };
}

export async function openAfterBadBuild(options?: LabOptions, good?: BuildOptions, bad = good) {
  const lab = await openLab(options);
  await lab.build('good', good);
  await lab.build('bad', bad);
  const kept = lab.findCopy('good');
  return { ...lab, kept, from: ['--from', String(kept)] };
}
