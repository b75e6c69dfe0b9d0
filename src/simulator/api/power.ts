import type { Guest } from '../engine/guests.ts';
import { isHaManaged } from '../engine/high-availability.ts';
import { startTask } from '../engine/start-task.ts';
import { serverError } from '../errors.ts';
import { requireGuest, requireVm } from '../guests/guest-lock.ts';
import { type HaAction, requestLater } from '../guests/ha-requests.ts';
import { shutDownGuest, startGuest, stopGuest } from '../guests/power.ts';
import { requireRootForOption } from '../guests/privileges.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import { type ApiCall, forkWorker, type Handler, type Handlers } from './call.ts';

type PowerOperation = (call: StorageCall, guest: Guest, api: ApiCall) => Promise<void>;

/** Default shutdown timeout in seconds. */
const defaultTimeout = 60;

/** Creates the start, stop and shutdown handlers for a guest type. */
export function powerHandlers(type: Guest['type']): Handlers {
  const base = `POST /nodes/{node}/${type}/{vmid}/status`;
  const prefix = type === 'qemu' ? 'qm' : 'vz';
  const createHandler = (name: string, work: PowerOperation): Handler => {
    // Before stopping a VM, Proxmox checks whether it is running, which has its own not-found error.
    const isVmStop = type === 'qemu' && name !== 'start';
    return (call: ApiCall) => {
      const { cluster, identity, node, parameters } = call;
      if (parameters.flag('skiplock')) requireRootForOption(identity, 'skiplock');
      const vmid = parameters.requireInteger('vmid');
      const location = { node, vmid };
      if (type === 'lxc') checkContainerState(cluster, vmid, name === 'start');
      if (name === 'start') cluster.requireQuorum(node);
      const guest = cluster.guests.find(vmid, type, node);
      const kind = `${prefix}${name}`;
      const run = (inner: StorageCall): Promise<void> =>
        work(inner, isVmStop ? requireVm(cluster, location) : requireGuest(cluster, type, location), call);
      if (guest && isHaManaged(guest)) return requestHaAction(call, guest, { type: kind, run });
      return forkWorker(call, { type: kind, id: vmid }, run);
    };
  };
  return {
    [`${base}/start`]: createHandler('start', startGuest),
    [`${base}/stop`]: createHandler('stop', stopGuest),
    [`${base}/shutdown`]: createHandler('shutdown', (call, guest, { parameters }) =>
      shutDownGuest(call, guest, {
        timeout: parameters.integer('timeout') ?? defaultTimeout,
        force: (type === 'qemu' && isHaManaged(guest)) || (parameters.flag('forceStop') ?? false),
      }),
    ),
  };
}

/** Shuts a VM down. As in Proxmox, where `qmeventd` does this, a separate task then starts it again. */
export const rebootVm: Handler = (call) => {
  const { cluster, node, parameters } = call;
  const vmid = parameters.requireInteger('vmid');
  const guest = requireVm(cluster, { node, vmid });
  if (!guest.running) throw serverError(`VM ${vmid} not running`);
  const timeout = parameters.integer('timeout') ?? defaultTimeout;
  return forkWorker(call, { type: 'qmreboot', id: vmid }, async (inner) => {
    if (!guest.running) return;
    await shutDownGuest(inner, guest, { timeout, force: false });
    await startTask(cluster, {
      node,
      type: 'qmstart',
      id: String(vmid),
      identity: { user: 'root@pam' },
      run: (worker) => startGuest({ cluster, worker, node }, guest),
    });
  });
};

/** Throws if the container is already in the requested power state. */
function checkContainerState({ guests }: ApiCall['cluster'], vmid: number, starts: boolean): void {
  const isRunning = guests.get(vmid)?.running ?? false;
  if (starts && isRunning) throw serverError(`CT ${vmid} already running`);
  if (!starts && !isRunning) throw serverError(`CT ${vmid} not running`);
}

/** Starts a task that asks the HA manager to start or stop the guest. */
function requestHaAction(call: ApiCall, guest: Guest, action: HaAction): Promise<string> {
  const isStart = action.type.endsWith('start');
  return forkWorker(call, { type: isStart ? 'hastart' : 'hastop', id: guest.vmid }, async ({ worker }) => {
    const kind = guest.type === 'qemu' ? 'VM' : 'CT';
    worker.log(`Requesting HA ${isStart ? 'start' : 'stop'} for ${kind} ${guest.vmid}`);
    call.cluster.guests.change(guest, () => (guest.ha = isStart ? 'started' : 'stopped'));
    requestLater(call.cluster, guest, action);
  });
}
