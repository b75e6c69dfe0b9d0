import { describeGuestName } from '../engine/statistics.ts';
import { ApiError } from '../errors.ts';
import { type ApiCall, requireCallGuest } from './call.ts';

/** Handles `GET …/cloudinit/dump` for the user data, without SSH keys (`cloudinit_userdata` in qemu-server). */
export function dumpCloudinit(call: ApiCall): string {
  const { cluster, identity, node, parameters } = call;
  const guest = requireCallGuest(call, 'qemu');
  if (parameters.require('type') !== 'user') throw new ApiError(501, 'Only the user data is simulated.');
  const isMasked =
    cluster.behaviourOn(node).masksDumpedPassword &&
    !cluster.permissions.has(identity, `/vms/${guest.vmid}`, 'VM.Config.Cloudinit');
  const name = describeGuestName(guest);
  const [user, password] = [guest.config.get('ciuser'), guest.config.get('cipassword')];
  return [
    '#cloud-config',
    `hostname: ${name}`,
    'manage_etc_hosts: true',
    `fqdn: ${name}`,
    ...(user === undefined ? [] : [`user: ${user}`]),
    ...(password === undefined ? [] : [`password: ${isMasked ? '**********' : password}`]),
    'chpasswd:\n  expire: False\n',
  ].join('\n');
}
