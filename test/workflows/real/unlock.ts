/** Removes a guest's lock. No API token may do that, so it takes a shell on the node. */
import { HubError } from '../../../src/lib/hub-error.ts';
import type { GuestAddress } from '../../../src/proxmox/guests/address.ts';
import type { TestCluster } from './cluster.ts';
import { createNodeShell } from './disk-labels.ts';
import { defaultShell, type Settings } from './settings.ts';
import { connectToSimulator } from './simulator-control.ts';

/** @throws {HubError} `STALE_LOCK` or `SHELL_FAILED`. Both name the command and its node. */
export async function unlockGuest(
  { addresses }: TestCluster,
  settings: Settings,
  { kind, node, vmid }: GuestAddress,
): Promise<void> {
  const { shell = defaultShell } = settings;
  const command = `${kind === 'qemu' ? 'qm' : 'pct'} unlock ${vmid}`;
  if (shell === 'none')
    throw new HubError('STALE_LOCK', `Guest ${vmid} has a stale lock. Run "${command}" as root on ${node}.`);
  if (shell === 'simulator')
    await connectToSimulator(settings).control({ do: 'set-guest', vmid, config: { lock: null } });
  else await createNodeShell(shell, addresses)(node, command);
}
