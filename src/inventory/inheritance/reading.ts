/** Reads the inherited values that a configuration does not show. A value that cannot be read is left out. */
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { getCloudInitPassword, type GuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import { getGuestFirewall } from '../../proxmox/endpoints/guest-firewall.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import type { GuestAddress } from '../../proxmox/guests/address.ts';
import { parseHostRequirements } from '../../proxmox/guests/host-requirements.ts';
import { describeInheritance, digestFirewall, digestPassword, type InheritedValues } from './values.ts';

interface Reader {
  client: ProxmoxClient;
  signal?: AbortSignal;
}

export async function readFirewall(
  { client, signal }: Reader,
  guest: GuestAddress,
): Promise<InheritedValues> {
  const firewall = await ignoreProxmoxError(getGuestFirewall(client, guest, { signal }));
  signal?.throwIfAborted();
  return firewall ? { firewall: digestFirewall(firewall) } : {};
}

export async function readPassword(
  { client, signal }: Reader,
  guest: GuestAddress,
): Promise<InheritedValues> {
  const password = await ignoreProxmoxError(getCloudInitPassword(client, guest, { signal }));
  signal?.throwIfAborted();
  return password ? { cipassword: digestPassword(password) } : {};
}

/** Returns all inherited values of a guest. */
export async function readInheritedValues(
  reader: Reader,
  { address, config }: { address: GuestAddress; config: GuestConfig },
): Promise<InheritedValues> {
  return {
    ...describeInheritance(config, parseHostRequirements(address.kind, config.options)).values,
    ...(await readFirewall(reader, address)),
    ...('cipassword' in config.options && (await readPassword(reader, address))),
  };
}
