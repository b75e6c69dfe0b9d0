import { createHash } from 'node:crypto';
import type { Cluster } from '../engine/cluster.ts';
import type { Guest } from '../engine/guests.ts';
import {
  describeNodeState,
  describeService,
  describeServiceState,
  isHaActive,
  isHaManaged,
  listServices,
} from '../engine/high-availability.ts';
import { serverError } from '../errors.ts';
import { haStateSchema } from '../world/schema.ts';
import type { ApiCall, Handlers } from './call.ts';

function listStatus({ cluster, contacted }: ApiCall): object[] {
  const isQuorate = cluster.isQuorate(contacted);
  const status = isQuorate ? 'OK' : `No quorum on node '${contacted}'!`;
  const quorum = { id: 'quorum', type: 'quorum', node: contacted, status, quorate: isQuorate ? 1 : 0 };
  const master = isHaActive(cluster) ? findMaster(cluster) : undefined;
  if (master === undefined) return [quorum, ...describeFencing(cluster, { node: contacted, isArmed: false })];
  const timestamp = cluster.nowSeconds();
  const text = `${master} (active, ${describeTime(timestamp)})`;
  return [
    quorum,
    { id: 'master', type: 'master', node: master, status: text, timestamp },
    ...describeFencing(cluster, { node: master, isArmed: true }),
    ...[...cluster.nodes.keys()].toSorted().map((node) => describeLrmRow(cluster, node)),
    ...listServices(cluster).map((guest) => describeServiceRow(cluster, guest)),
  ];
}

function findMaster(cluster: Cluster): string | undefined {
  return [...cluster.nodes.keys()].find((node) => cluster.isUp(node) && cluster.isQuorate(node));
}

/** Returns the watchdog status row added in Proxmox VE 9.2. */
function describeFencing(
  { behaviour }: Cluster,
  { node, isArmed }: { readonly node: string; readonly isArmed: boolean },
): object[] {
  if (!behaviour.reportsWatchdogs) return [];
  const state = isArmed ? 'armed' : 'standby';
  const status = `${state} (CRM watchdog ${isArmed ? 'active' : 'standby'})`;
  return [{ id: 'fencing', type: 'fencing', node, status, 'armed-state': state }];
}

function describeLrmRow(cluster: Cluster, node: string): object {
  const state = describeNodeState(cluster, node);
  const isBusy = listServices(cluster).some((guest) => guest.node === node && isHaManaged(guest));
  const labels = {
    online: isBusy ? 'active' : 'idle',
    maintenance: 'maintenance mode',
    unknown: 'old timestamp - dead?',
  };
  const watchdog = cluster.behaviour.reportsWatchdogs
    ? `, watchdog ${state === 'maintenance' || isBusy ? 'active' : 'standby'}`
    : '';
  const timestamp = cluster.nowSeconds();
  const status = `${node} (${labels[state]}${watchdog}, ${describeTime(timestamp)})`;
  return { id: `lrm:${node}`, type: 'lrm', node, status, timestamp };
}

function describeServiceRow({ behaviour }: Cluster, guest: Guest): object {
  const sid = describeService(guest);
  const crmState = describeServiceState(guest);
  const state = describeVerbose(guest);
  return {
    id: `service:${sid}`,
    type: 'service',
    sid,
    node: guest.node,
    crm_state: crmState,
    state,
    request_state: guest.ha,
    max_relocate: 1,
    max_restart: 1,
    // Recorded only on the version that also reports watchdogs.
    ...(behaviour.reportsWatchdogs && { failback: 1 }),
    status: `${sid} (${guest.node}, ${state})`,
  };
}

function describeVerbose(guest: Guest): string {
  if (guest.ha === 'ignored' || guest.ha === 'disabled') return guest.ha;
  if (describeServiceState(guest) === 'started') return guest.running ? 'started' : 'starting';
  return guest.running ? 'stopping' : 'stopped';
}

function getManagerStatus({ cluster, contacted }: ApiCall): object {
  const nodes = [...cluster.nodes.keys()];
  const timestamp = cluster.nowSeconds();
  const quorum = { node: contacted, quorate: cluster.isQuorate(contacted) ? 1 : 0 };
  if (!isHaActive(cluster)) return { manager_status: {}, quorum };
  const services = listServices(cluster).map((guest) => [
    describeService(guest),
    { node: guest.node, state: describeServiceState(guest), ...(guest.running ? { running: 1 } : {}) },
  ]);
  return {
    manager_status: {
      master_node: findMaster(cluster) ?? contacted,
      node_status: Object.fromEntries(nodes.map((node) => [node, describeNodeState(cluster, node)])),
      service_status: Object.fromEntries(services),
      timestamp,
    },
    lrm_status: Object.fromEntries(nodes.map((node) => [node, describeLrm(cluster, node)])),
    quorum,
  };
}

function describeLrm(cluster: Cluster, node: string): object {
  const inMaintenance = describeNodeState(cluster, node) === 'maintenance';
  const state = inMaintenance ? 'maintenance' : 'wait_for_agent_lock';
  return {
    mode: inMaintenance ? 'maintenance' : 'active',
    state,
    results: {},
    timestamp: cluster.nowSeconds(),
  };
}

/** Formats a time as Perl does: `Thu Nov 26 21:14:01 2026`. */
function describeTime(seconds: number): string {
  const text = new Date(seconds * 1000).toUTCString();
  const [, day, date, month, year, time] = /^(\w+), (\d+) (\w+) (\d+) (\S+)/.exec(text) ?? [];
  return `${day} ${month} ${String(Number(date)).padStart(2)} ${time} ${year}`;
}

export const haHandlers: Handlers = {
  'GET /cluster/ha/resources': ({ cluster, parameters }) =>
    listServices(cluster)
      .filter((guest) => [undefined, describeService(guest).split(':')[0]].includes(parameters.text('type')))
      .map((guest) => describeResource(cluster, guest)),
  'POST /cluster/ha/resources': addResource,
  'GET /cluster/ha/resources/{sid}': (call) => {
    const { sid, guest } = readService(call);
    if (guest?.ha === undefined) throw serverError(`no such resource '${sid}'`);
    return describeResource(call.cluster, guest);
  },
  'PUT /cluster/ha/resources/{sid}': updateResource,
  'DELETE /cluster/ha/resources/{sid}': removeResource,
  'GET /cluster/ha/status/current': listStatus,
  'GET /cluster/ha/status/manager_status': getManagerStatus,
};

/** Resolves the `sid` parameter, which is an HA resource ID or a VMID. */
function readService({ cluster, parameters }: ApiCall): {
  readonly sid: string;
  readonly guest: Guest | undefined;
} {
  const text = parameters.require('sid');
  const [kind, number = text] = text.includes(':') ? text.split(':') : [undefined];
  const guest = cluster.guests.get(Number(number));
  if (kind === undefined && !guest) {
    throw serverError(`unable to detect SID from VMID - VM/CT ${text} does not exist`);
  }
  const sid = kind === undefined && guest ? describeService(guest) : text;
  return { sid, guest: guest && describeService(guest) === sid ? guest : undefined };
}

function describeResource(cluster: Cluster, guest: Guest): object {
  const [type] = describeService(guest).split(':');
  return { sid: describeService(guest), type, state: guest.ha, digest: digestResources(cluster) };
}

function digestResources(cluster: Cluster): string {
  const text = listServices(cluster).map((guest) => `${describeService(guest)} ${guest.ha}`);
  return createHash('sha1').update(text.join('\n')).digest('hex');
}

function addResource(call: ApiCall): null {
  const { cluster, contacted } = call;
  cluster.requireQuorum(contacted);
  const { sid, guest } = readService(call);
  if (!guest) throw serverError(`resource '${sid}' does not exist in cluster`);
  if (guest.ha !== undefined)
    throw serverError(`create resource failed: resource ID '${sid}' already defined`);
  return setState(call, guest);
}

function updateResource(call: ApiCall): null {
  const { sid, guest } = readService(call);
  if (guest?.ha === undefined) throw serverError(`update resource failed: no such resource '${sid}'`);
  return setState(call, guest);
}

function setState({ cluster, parameters }: ApiCall, guest: Guest): null {
  const state = haStateSchema.parse(parameters.text('state') ?? guest.ha ?? 'started');
  cluster.guests.change(guest, () => (guest.ha = state));
  return null;
}

function removeResource(call: ApiCall): null {
  const { sid, guest } = readService(call);
  if (guest?.ha === undefined) throw serverError(`cannot delete service '${sid}', not HA managed!`);
  call.cluster.guests.change(guest, () => (guest.ha = undefined));
  return null;
}
