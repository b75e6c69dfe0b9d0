/** Clones by name, as the Terraform and Packer recipes do. */
import { z } from 'zod';
import type { SendAsRoot } from '../../../support/pveum.ts';
import type { CloneResult } from './oracle.ts';
import type { NodeShape } from './shape.ts';
import type { Site } from './site.ts';

const vmid = 5000;

/**
 * Makes a full clone on the node's guest storage, reads its disk and deletes it. The source is the node's own
 * template with that name, or else that of another node.
 */
export async function cloneByName(
  site: Site,
  { clusterId, node, name }: { clusterId: string; node: NodeShape; name: string },
): Promise<CloneResult> {
  if (node.guestStorage === undefined) return { error: 'the node has no guest storage' };
  const readState = () => site.simulator.state().clusters.find(({ id }) => id === clusterId);
  const holders = readState()?.guests.filter(
    (guest) => guest.type === 'qemu' && guest.template && guest.name === name,
  );
  const source = holders?.find((guest) => guest.node === node.name) ?? holders?.[0];
  if (!source) return { error: `no template is named ${name}` };

  const send = await site.logIn(clusterId);
  const response = await send('POST', `/nodes/${source.node}/qemu/${source.vmid}/clone`, {
    newid: String(vmid),
    name: 'web-1',
    full: '1',
    storage: node.guestStorage,
    ...(source.node !== node.name && { target: node.name }),
  });
  const error = await findError(site, send, response);
  if (error !== undefined) return { error: `cloning ${source.vmid} on ${source.node} failed: ${error}` };

  const state = readState();
  const volid = state?.guests.find((guest) => guest.vmid === vmid)?.config['scsi0']?.split(',')[0];
  const image = state?.volumes.find((volume) => volume.volid === volid)?.image;
  const left = await findError(site, send, await send('DELETE', `/nodes/${node.name}/qemu/${vmid}`, {}));
  if (left !== undefined) throw new Error(`Cannot delete the clone on ${node.name}: ${left}`);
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
