import { digestGuest, type Guest } from '../engine/guests.ts';
import { serverError } from '../errors.ts';
import { takeSnapshot } from '../guests/snapshot.ts';
import { type ApiCall, forkWorker, type Handlers, requireCallGuest } from './call.ts';

export function snapshotHandlers(type: Guest['type']): Handlers {
  const path = `/nodes/{node}/${type}/{vmid}/snapshot`;
  return {
    [`GET ${path}`]: (call) => listSnapshots(requireCallGuest(call, type)),
    [`POST ${path}`]: (call) => createSnapshot(call, requireCallGuest(call, type)),
  };
}

function listSnapshots(guest: Guest): object[] {
  const parentOf = (config: Readonly<Record<string, string>>): object =>
    config['parent'] === undefined ? {} : { parent: config['parent'] };
  const created = [...guest.snapshots.values()].map(({ name, time, config }) => ({
    name,
    snaptime: time,
    description: config['description'] ?? '',
    ...(guest.type === 'qemu' ? { vmstate: 0 } : {}),
    ...parentOf(config),
  }));
  const current = {
    name: 'current',
    description: 'You are here!',
    digest: digestGuest(guest),
    ...(guest.type === 'qemu' ? { running: guest.running ? 1 : 0 } : {}),
    ...parentOf(Object.fromEntries(guest.config)),
  };
  return [...created, current];
}

function createSnapshot(call: ApiCall, guest: Guest): Promise<string> {
  const name = call.parameters.require('snapname');
  if (name === 'current' || name === 'pending')
    throw serverError(`unable to use snapshot name '${name}' (reserved name)`);
  const request = { name, description: call.parameters.text('description') };
  const type = guest.type === 'qemu' ? 'qmsnapshot' : 'vzsnapshot';
  return forkWorker(call, { type, id: guest.vmid }, (work) => takeSnapshot(work, guest, request));
}
