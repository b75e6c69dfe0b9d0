/** Simulates the network interfaces of running guests. The responses are not based on recordings. */
import type { Guest } from '../engine/guests.ts';
import { parseProperties } from '../engine/property-string.ts';
import { serverError } from '../errors.ts';
import { type ApiCall, requireCallGuest } from './call.ts';

/** Handles the guest agent command `network-get-interfaces`. An enabled agent runs while its VM runs. */
export function listAgentInterfaces(call: ApiCall) {
  const guest = requireCallGuest(call, 'qemu');
  if (parseProperties(guest.config.get('agent') ?? '', 'enabled').get('enabled') !== '1')
    throw serverError('No QEMU guest agent configured');
  if (!guest.running) throw serverError(`VM ${guest.vmid} is not running`);
  return {
    result: listInterfaces(guest).map(({ name, address }) => ({
      name,
      'ip-addresses': [{ 'ip-address': address, 'ip-address-type': 'ipv4', prefix: 8 }],
    })),
  };
}

export function listContainerInterfaces(call: ApiCall) {
  const guest = requireCallGuest(call, 'lxc');
  if (!guest.running) return null;
  return listInterfaces(guest).map(({ name, address }) => ({ name, inet: `${address}/8` }));
}

/** Lists the loopback interface and the first network device, whose address derives from the VMID. */
function listInterfaces({ vmid, config }: Guest) {
  const address = [10, (vmid >> 16) & 255, (vmid >> 8) & 255, vmid & 255].join('.');
  return [{ name: 'lo', address: '127.0.0.1' }, ...(config.has('net0') ? [{ name: 'eth0', address }] : [])];
}
