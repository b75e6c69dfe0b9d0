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

/** Deletes a class, removing only the guests that Template Hub created for it. */
export async function deleteClass(context: ClassContext, input: DeleteClassInput): Promise<ClassResult> {
  const { classId, confirm, ...options } = parseClassInput(deleteClassSchema, input);
  const classRow = await findClass(context.store.prisma, classId);
  return submitClassRequest(context, {
    ...options,
    classRow: { ...classRow, clusterId: classRow.clusterId ?? '' },
    kind: 'CLASS_DELETE',
    confirmed: { confirm },
    request: {},
    createPlan: () => loadDeletionPlan(context, classRow),
    onNoChanges: (database) => markDeleted(database, classRow),
  });
}

async function loadDeletionPlan(context: ClassContext, classRow: ClassRow): Promise<GuestPlan> {
  if (classRow.clusterId === null) return planDeletion({ guestKind: 'qemu', guests: [] });
  const client = getRetryingClient(context, classRow.clusterId);
  await refreshInventory(context, classRow.clusterId);
  const { machines } = await syncMachines(context.store, client, classRow.id);
  const inspected = await Promise.all(machines.map((machine) => inspectMachine(client, machine)));
  const bases = await inspectBases(context, client, classRow);
  const members = [...inspected.flat(), ...bases];
  const pendingRemovals = await inspectPendingRemovals(context.store, client, classRow.id);
  const others = pendingRemovals.filter(({ vmid }) => !members.some((guest) => guest.vmid === vmid));
  const guestKind = (await isContainer(context, classRow)) ? 'lxc' : 'qemu';
  return planDeletion({ guestKind, guests: [...members, ...others] });
}

async function inspectMachine(client: ProxmoxClient, machine: MachineRow): Promise<ClassGuest[]> {
  const { classId, role, number, vmid, node, name, managed, baseVmid, state } = machine;
  if (vmid === null) return [];
  const inspection: ClassGuestInspection =
    state === 'MISSING' ? { status: 'GONE' } : await inspectClassGuest(client, { vmid, classId });
  return [
    {
      role,
      number: number ?? undefined,
      vmid,
      name: name ?? String(vmid),
      managed,
      baseVmid: baseVmid ?? undefined,
      ...inspection,
      node: inspection.node ?? node ?? '',
    },
  ];
}

async function inspectBases(
  context: ClassContext,
  client: ProxmoxClient,
  classRow: ClassRow,
): Promise<ClassGuest[]> {
  const { prisma } = context.store;
  const managedVmids = await findManagedBaseVmids(prisma, classRow.id);
  const rows = await readBases(prisma, classRow);
  return Promise.all(
    rows.map(async ({ vmid, node, name }): Promise<ClassGuest> => {
      const inspection = await inspectClassGuest(client, { vmid, classId: classRow.id });
      return {
        role: 'BASE',
        vmid,
        name,
        managed: managedVmids.has(vmid),
        ...inspection,
        node: inspection.node ?? node,
      };
    }),
  );
}

async function isContainer({ store }: ClassContext, { id }: ClassRow): Promise<boolean> {
  const step = await store.prisma.replicationStep.findFirst({ where: { classId: id, guestKind: 'LXC' } });
  return step !== null;
}

/** Finishes deleting a class that has no guests to remove from Proxmox. */
async function markDeleted(database: Database, classRow: ClassRow): Promise<void> {
  await database.classMachine.deleteMany({ where: { classId: classRow.id, vmid: null } });
  const state = await computeDeletionState(database, classRow);
  await database.class.update({ where: { id: classRow.id }, data: { state } });
  if (state === 'DELETED') await releaseBases(database, classRow.id);
}
