/** Clones by name, as the Terraform and Packer recipes do. */
import { z } from 'zod';
import type { SendAsRoot } from '../../../support/pveum.ts';
import type { CloneResult } from './oracle.ts';
import type { NodeShape } from './shape.ts';
import type { Site } from './site.ts';

const cloneVmid = 5000;

export type Template = ReturnType<typeof listVms>[number];

/** Lists the simulator's VMs with the content of their disks. */
function listVms({ simulator }: Site, clusterId: string) {
  const { guests = [], volumes = [] } = simulator.state().clusters.find(({ id }) => id === clusterId) ?? {};
  return guests
    .filter(({ type }) => type === 'qemu')
    .map(({ vmid, node, name, template, config }) => {
      const image = volumes.find(({ volid }) => volid === config['scsi0']?.split(',')[0])?.image;
      const storage = config['scsi0']?.split(':')[0];
      return {
        clusterId,
        vmid,
        node,
        name,
        template,
        storage,
        image,
        tags: config['tags']?.split(';') ?? [],
      };
    });
}

export function listTemplates(site: Site, clusterId: string): Template[] {
  return listVms(site, clusterId).filter(({ template }) => template);
}

/** Clones to the node's guest storage, from the node's own template with that name, or else that of another node. */
export async function cloneByName(
  site: Site,
  { clusterId, node, name }: { clusterId: string; node: NodeShape; name: string },
): Promise<CloneResult> {
  if (node.guestStorage === undefined) return { error: 'the node has no guest storage' };
  const holders = listTemplates(site, clusterId).filter((template) => template.name === name);
  const source = holders.find((template) => template.node === node.name) ?? holders[0];
  if (!source) return { error: `no template is named ${name}` };
  return cloneTemplate(site, source, { node: node.name, storage: node.guestStorage });
}

/** Makes a full clone, reads its disk and deletes it. By default, root clones to the source's storage. */
export async function cloneTemplate(
  site: Site,
  source: Template,
  { node, storage, user, pool }: { node: string; storage?: string; user?: string; pool?: string },
): Promise<CloneResult> {
  const send = await site.logIn(source.clusterId, user);
  const response = await send('POST', `/nodes/${source.node}/qemu/${source.vmid}/clone`, {
    newid: String(cloneVmid),
    name: 'web-1',
    full: '1',
    ...(pool !== undefined && { pool }),
    ...(storage !== undefined && { storage }),
    ...(source.node !== node && { target: node }),
  });
  const error = await findError(site, send, response);
  if (error !== undefined) return { error: `cloning ${source.vmid} on ${source.node} failed: ${error}` };

  const image = listVms(site, source.clusterId).find(({ vmid }) => vmid === cloneVmid)?.image;
  const left = await findError(site, send, await send('DELETE', `/nodes/${node}/qemu/${cloneVmid}`, {}));
  if (left !== undefined) throw new Error(`Cannot delete the clone on ${node}: ${left}`);
  return { image };
}

/** Waits for the task that a request started, and returns the error of either. */
export async function findError(
  { clock, drive }: Site,
  send: SendAsRoot,
  { status, reason, data }: Awaited<ReturnType<SendAsRoot>>,
): Promise<string | undefined> {
  if (status !== 200) return reason;
  const upid = z.string().parse(data);
  const path = `/nodes/${upid.split(':')[1]}/tasks/${encodeURIComponent(upid)}/status`;
  for (let seconds = 0; seconds < 3600; seconds += 5) {
    await drive(clock.sleep(5000));
    const { exitstatus } = z
      .object({ exitstatus: z.string().optional() })
      .parse((await send('GET', path, {})).data);
    if (exitstatus !== undefined) return exitstatus === 'OK' ? undefined : exitstatus;
  }
  return 'the task did not finish within an hour';
}
