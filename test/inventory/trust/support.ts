import { z } from 'zod';
import { poolSchema } from '../../../src/simulator/world/schema.ts';
import type { CliEnvironmentOptions } from '../../support/environment/cli-environment.ts';
import { openScenario } from '../../support/environment/scenario.ts';

export const hourMs = 3_600_000;

const problemSchema = z.object({ code: z.string(), severity: z.string(), vmid: z.int().nullable() });
const templateSchema = z.object({ integrity: z.string(), isReplica: z.boolean() });

interface Place {
  readonly pool?: string;
  readonly node?: string;
}

/** Opens two nodes without guests and without a trust rule. `tenant@pve` manages the pool `tenant`. */
export async function openSite(options: CliEnvironmentOptions = {}) {
  const scenario = await openScenario('one-template', {
    ...options,
    change: (cluster) => ({
      ...cluster,
      guests: [],
      pools: ['templates', 'tenant', 'other'].map((id) => poolSchema.parse({ id })),
    }),
  });
  const grant = (path: string, role = 'PVEVMAdmin', id = 'tenant@pve') =>
    scenario.apply({ do: 'set-acl', acl: { path, id, role } });
  await scenario.apply({ do: 'set-user', user: { id: 'tenant@pve' } });
  await grant('/pool/tenant');
  const join = (vmid: number, pool: string) => scenario.admin('PUT', `/pools/${pool}`, { vms: String(vmid) });
  const show = async (vmid: number) =>
    z.tuple([templateSchema]).parse(await scenario.hubJson('template', 'show', String(vmid)))[0];
  const readImage = (vmid: number | null) => {
    const { guests, volumes } = scenario.state();
    const guest = guests.find((item) => item.vmid === vmid);
    return volumes.find((volume) => volume.vmid === vmid && volume.node === guest?.node)?.image ?? null;
  };
  return {
    ...scenario,
    grant,
    join,
    show,
    leave: (vmid: number, pool: string) =>
      scenario.admin('PUT', `/pools/${pool}`, { vms: String(vmid), delete: '1' }),
    make: async (vmid: number, name: string, image: string, { pool, node = 'pve1' }: Place = {}) => {
      const disks = [{ key: 'scsi0', storage: 'local-lvm', size: '2G', image }];
      await scenario.add(vmid, name, { node, disks });
      if (pool) await join(vmid, pool);
    },
    /** Returns the image that a lookup gives each node. */
    gives: async (name: string) => [
      readImage(await scenario.resolve(name, 'pve1')),
      readImage(await scenario.resolve(name, 'pve2')),
    ],
    integrity: async (vmid: number) => (await show(vmid)).integrity,
    listProblems: async () => z.array(problemSchema).parse(await scenario.hubJson('status')),
    /** Runs the `template adopt` command that status prints for a template. */
    pasteAdoption: async (vmid: number) => {
      const { stdout } = await scenario.hub('status');
      const [, command = ''] = new RegExp(`template-hub (template adopt ${vmid}.*)`).exec(stdout) ?? [];
      return (await scenario.hub(...command.split(' '))).code;
    },
    failAclRequests: () =>
      scenario.apply({
        do: 'fault-on',
        fault: { kind: 'refuse', status: 500, reason: 'failed', method: 'GET', path: '/access/acl' },
      }),
  };
}
