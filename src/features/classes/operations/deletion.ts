import type { ProxmoxClient } from '../../../proxmox/client.ts';
import type { Database } from '../../../store/database.ts';
import { findManagedBaseVmids, readBases, releaseBases } from '../bases.ts';
import { findClass, getRetryingClient, refreshInventory, type ClassContext } from '../context.ts';
import { inspectClassGuest, type ClassGuestInspection } from '../guest-inspection.ts';
import { parseClassInput, deleteClassSchema, type DeleteClassInput } from '../input.ts';
import { inspectPendingRemovals } from '../leftover-guests.ts';
import { syncMachines } from '../machines.ts';
import type { ClassRow, MachineRow } from '../model.ts';
import { planDeletion, type ClassGuest } from '../plan/deletion.ts';
import type { GuestPlan } from '../plan/types.ts';
import { computeDeletionState } from '../state.ts';
import { submitClassRequest, type ClassResult } from './submission.ts';

/** Removes what was made for a class, and nothing else. */
export async function deleteClass(context: ClassContext, input: DeleteClassInput): Promise<ClassResult> {
  const { classId, confirm, ...order } = parseClassInput(deleteClassSchema, input);
  const found = await findClass(context.store.prisma, classId);
  return submitClassRequest(context, {
    ...order,
    found: { ...found, clusterId: found.clusterId ?? '' },
    kind: 'CLASS_DELETE',
    confirmed: { confirm },
    request: {},
    createPlan: () => loadDeletionPlan(context, found),
    onNoChanges: (database) => markDeleted(database, found),
  });
}

/** A class that has never had a cluster has nothing that could be removed. */
async function loadDeletionPlan(context: ClassContext, found: ClassRow): Promise<GuestPlan> {
  if (found.clusterId === null) return planDeletion({ guestKind: 'qemu', guests: [] });
  const client = getRetryingClient(context, found.clusterId);
  await refreshInventory(context, found.clusterId);
  const { machines } = await syncMachines(context.store, client, found.id);
  const seen = await Promise.all(machines.map((machine) => inspectMachine(client, machine)));
  const bases = await inspectBases(context, client, found);
  const booked = [...seen.flat(), ...bases];
  const leaving = await inspectPendingRemovals(context.store, client, found.id);
  const others = leaving.filter(({ vmid }) => !booked.some((guest) => guest.vmid === vmid));
  const guestKind = (await isContainer(context, found)) ? 'lxc' : 'qemu';
  return planDeletion({ guestKind, guests: [...booked, ...others] });
}

async function inspectMachine(client: ProxmoxClient, machine: MachineRow): Promise<ClassGuest[]> {
  const { classId, role, number, vmid, node, name, madeHere, baseVmid, state } = machine;
  if (vmid === null) return [];
  const look: ClassGuestInspection =
    state === 'MISSING' ? { status: 'GONE' } : await inspectClassGuest(client, { vmid, classId });
  return [
    {
      role,
      number: number ?? undefined,
      vmid,
      name: name ?? String(vmid),
      madeHere,
      baseVmid: baseVmid ?? undefined,
      ...look,
      node: look.node ?? node ?? '',
    },
  ];
}

async function inspectBases(
  context: ClassContext,
  client: ProxmoxClient,
  found: ClassRow,
): Promise<ClassGuest[]> {
  const { prisma } = context.store;
  const made = await findManagedBaseVmids(prisma, found.id);
  const rows = await readBases(prisma, found);
  return Promise.all(
    rows.map(async ({ vmid, node, name }): Promise<ClassGuest> => {
      const look = await inspectClassGuest(client, { vmid, classId: found.id });
      return { role: 'BASE', vmid, name, madeHere: made.has(vmid), ...look, node: look.node ?? node };
    }),
  );
}

async function isContainer({ store }: ClassContext, { id }: ClassRow): Promise<boolean> {
  const step = await store.prisma.replicationStep.findFirst({ where: { classId: id, guestKind: 'LXC' } });
  return step !== null;
}

/** Nothing is left to be removed: booked machines that were never made are forgotten. */
async function markDeleted(database: Database, found: ClassRow): Promise<void> {
  await database.classMachine.deleteMany({ where: { classId: found.id, vmid: null } });
  const state = await computeDeletionState(database, found);
  await database.class.update({ where: { id: found.id }, data: { state } });
  if (state === 'DELETED') await releaseBases(database, found.id);
}
