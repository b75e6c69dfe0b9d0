import type { Cluster } from '../engine/cluster.ts';
import { readIdentity } from '../engine/guest-identity.ts';
import { digestGuest, isTemplate, type Guest } from '../engine/guests.ts';
import { describeServiceState, isHaManaged } from '../engine/high-availability.ts';
import { parseProperties } from '../engine/property-string.ts';
import { describeGuestName, measureGuest } from '../engine/statistics.ts';
import { serverError, parameterError } from '../errors.ts';
import { readPendingConfig } from '../guests/config-change.ts';
import type { ApiCall } from './call.ts';
import type { Endpoint } from './schema.ts';
import { findRule } from './validation.ts';

/** Lists the node's guests that the caller has permission to view. */
export function listGuests({ cluster, identity, node }: ApiCall, type: Guest['type']): Guest[] {
  return cluster.guests
    .list()
    .filter((guest) => guest.type === type && guest.node === node)
    .filter((guest) => cluster.permissions.has(identity, `/vms/${guest.vmid}`, 'VM.Audit'));
}

/** Builds a guest's entry in the node's guest list, using the guest's current configuration. */
export function describeLiveGuest(cluster: Cluster, guest: Guest): Record<string, unknown> {
  const { maxcpu, diskread, diskwrite, ...metrics } = measureGuest(cluster, guest, cluster.clock.now());
  const lock = guest.config.get('lock');
  const tags = guest.config.get('tags');
  const row = {
    vmid: guest.vmid,
    name: describeGuestName(guest),
    ...metrics,
    cpus: maxcpu,
    ...(guest.running ? { pid: guest.pid } : {}),
    ...(isTemplate(guest) ? { template: 1 } : {}),
    ...(lock ? { lock } : {}),
    ...(tags ? { tags } : {}),
  };
  if (guest.type === 'lxc') return { ...row, diskread, diskwrite, ...describeContainer(cluster, guest) };
  return {
    ...row,
    ...describeExtras(guest),
    ...(cluster.behaviourOn(guest.node).hasMemhost ? describeHostShare(guest, metrics.mem) : {}),
  };
}

/** Returns the memory balloon and serial port status fields, if the VM has those devices. */
function describeExtras({ config }: Guest): object {
  const balloon = Number(config.get('balloon') ?? 0);
  const hasSerial = [...config.keys()].some((key) => /^serial\d+$/.test(key));
  return {
    ...(balloon > 0
      ? { balloon_min: balloon * 1024 ** 2, shares: Number(config.get('shares') ?? 1000) }
      : {}),
    ...(hasSerial ? { serial: 1 } : {}),
  };
}

/** Returns the display and guest agent fields of a VM's `status/current` response. */
function describeConsole({ config }: Guest, { major }: Cluster['behaviour']): object {
  const vga = config.get('vga');
  const { type, clipboard } = Object.fromEntries(parseProperties(vga ?? '', 'type'));
  const agent = parseProperties(config.get('agent') ?? '', 'enabled').get('enabled');
  return {
    ...(/^(?:qxl|virtio)/.test(type ?? '') ? { spice: 1 } : {}),
    ...(vga === undefined || major < 8 ? {} : { clipboard: clipboard ?? null }),
    ...(agent === '1' ? { agent: 1 } : {}),
  };
}

/** Returns the guest's host memory usage and pressure stall metrics, added in Proxmox VE 9.0. */
function describeHostShare(guest: Guest, memhost: number): object {
  const pressures = ['cpu', 'io', 'memory'].flatMap((resource) => [
    `pressure${resource}some`,
    `pressure${resource}full`,
  ]);
  return { memhost, ...Object.fromEntries(guest.running ? pressures.map((name) => [name, 0]) : []) };
}

function describeContainer(cluster: Cluster, guest: Guest): object {
  const swap = Number(guest.config.get('swap') ?? 512) * 1024 ** 2;
  const vmid = cluster.behaviourOn(guest.node).lxcVmidAsText ? String(guest.vmid) : guest.vmid;
  return { vmid, type: 'lxc', swap: 0, maxswap: swap };
}

function describeHa(guest: Guest): object {
  return isHaManaged(guest) ? { managed: 1, state: describeServiceState(guest) } : { managed: 0 };
}

/** Builds the response of `GET …/status/current`. */
export function describeCurrent(cluster: Cluster, guest: Guest): Record<string, unknown> {
  const identity = readIdentity(guest.config.get('meta'));
  const row: Record<string, unknown> = {
    ...describeLiveGuest(cluster, guest),
    ...(identity && { uid: identity.uid }),
  };
  const ha = { ha: describeHa(guest) };
  if (guest.type === 'lxc') return { ...row, ...ha };
  const nics = Object.fromEntries(
    [...guest.config.keys()]
      .filter((key) => guest.running && /^net\d+$/.test(key))
      .map((key) => [`tap${guest.vmid}i${key.slice(3)}`, { netin: row['netin'], netout: row['netout'] }]),
  );
  return {
    ...row,
    ...ha,
    ...describeConsole(guest, cluster.behaviourOn(guest.node)),
    qmpstatus: guest.running ? 'running' : 'stopped',
    ...(Object.keys(nics).length > 0 ? { nics } : {}),
  };
}

/** Serializes a configuration as the API does: integers and booleans as numbers, the rest as strings. */
export function serializeConfig(
  cluster: Cluster,
  config: ReadonlyMap<string, string>,
  options: Endpoint['parameters'],
): Record<string, unknown> {
  const { lxc, plain = [] } = Object.groupBy(config, ([key]) => (key.startsWith('lxc.') ? 'lxc' : 'plain'));
  const entries = plain.map(
    ([key, value]) => [key, serializeValue(cluster, { key, value, options })] as const,
  );
  return { ...Object.fromEntries(entries), ...(lxc && { lxc }) };
}

/** Handles `GET …/config`. */
export function getGuestConfig(
  { cluster, parameters }: ApiCall,
  guest: Guest,
  options: Endpoint['parameters'],
): object {
  const name = parameters.text('snapshot');
  if (name !== undefined && parameters.flag('current')) {
    const text = `cannot use 'snapshot' parameter with 'current'`;
    throw parameterError({ snapshot: text, current: text });
  }
  const notes = guest.config.get('description');
  if (name === undefined)
    return {
      ...serializeConfig(
        cluster,
        parameters.flag('current') ? guest.config : readPendingConfig(guest),
        options,
      ),
      // Proxmox trims the notes of a VM, but ends those of a container with a newline.
      ...(guest.type === 'lxc' && notes ? { description: `${notes.trimEnd()}\n` } : {}),
      digest: digestGuest(guest),
    };
  const snapshot = guest.snapshots.get(name);
  if (!snapshot) throw serverError(`snapshot '${name}' does not exist`);
  const config = new Map(Object.entries(snapshot.config));
  return {
    ...serializeConfig(cluster, config, options),
    snaptime: snapshot.time,
    digest: digestGuest(guest),
  };
}

function serializeValue(
  { behaviour }: Cluster,
  { key, value, options }: { key: string; value: string; options: Endpoint['parameters'] },
): unknown {
  if (key === 'cipassword') return '**********';
  if (key === 'memory' && !behaviour.memoryAsText) return Number(value);
  const type = findRule(options, key)?.type;
  return (type === 'integer' || type === 'boolean') && /^\d+$/.test(value) ? Number(value) : value;
}
