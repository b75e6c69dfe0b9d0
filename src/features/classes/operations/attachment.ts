import { deleteLeftoverRecord, type GuestKey } from '../../../guests/index.ts';
import { listClusterResources } from '../../../proxmox/endpoints/cluster-resources.ts';
import { getGuestConfig } from '../../../proxmox/endpoints/guest-config.ts';
import type { Database } from '../../../store/database.ts';
import { findClass, getRetryingClient, type ClassContext } from '../context.ts';
import { ClassError } from '../errors.ts';
import { attachMachineSchema, parseClassInput, type AttachMachineInput } from '../input.ts';
import { findLastNumber, readMachines } from '../machines.ts';
import type { MachineRow } from '../model.ts';

/** Attaches an existing guest to a class. Template Hub never removes attached guests. */
export async function attachMachine(context: ClassContext, input: AttachMachineInput): Promise<MachineRow> {
  const { classId, vmid, role, assignedTo } = parseClassInput(attachMachineSchema, input);
  const { prisma } = context.store;
  const { clusterId } = await findClass(prisma, classId);
  const client = getRetryingClient(context, clusterId);
  const { guests } = await listClusterResources(client, { type: 'vm' });
  const guest = guests.find((other) => other.vmid === vmid);
  if (guest === undefined) {
    const message = `Guest ${vmid} does not exist in cluster "${client.clusterId}".`;
    throw new ClassError('GUEST_NOT_FOUND', message, { field: ['vmid'] });
  }
  const { kind, node } = guest;
  const { name, template } = await getGuestConfig(client, { kind, node, vmid });
  if (template) {
    const message = `Cannot attach guest ${vmid} because it is a template. Register it as a base template of the class instead.`;
    throw new ClassError('INVALID_INPUT', message, { field: ['vmid'] });
  }
  return context.store.transaction(async (database) => {
    const assignment = { clusterId: client.clusterId, vmid };
    await assertUnassigned(database, assignment);
    await assertNotBeingRemoved(database, assignment);
    await deleteLeftoverRecord(database, assignment);
    const number = role === 'STUDENT' ? await nextNumber(database, classId) : null;
    return database.classMachine.create({
      data: {
        classId,
        clusterId,
        role,
        number,
        vmid,
        node,
        name,
        assignedTo,
        state: 'PRESENT',
        managed: false,
      },
    });
  });
}

async function assertUnassigned(database: Database, { clusterId, vmid }: GuestKey): Promise<void> {
  const assignment = await database.classMachine.findFirst({ where: { clusterId, vmid } });
  if (assignment === null) return;
  const message = `Guest ${vmid} already belongs to class ${assignment.classId}.`;
  throw new ClassError('BELONGS_TO_ANOTHER_CLASS', message, { field: ['vmid'] });
}

async function assertNotBeingRemoved(database: Database, { clusterId, vmid }: GuestKey): Promise<void> {
  const removal = await database.replicationStep.findFirst({
    where: { clusterId, vmid, kind: 'REMOVE', phase: 'REMOVING' },
  });
  if (removal === null) return;
  const message = `Guest ${vmid} is being removed by run ${removal.runId}.`;
  throw new ClassError('CLASS_BUSY', message, { field: ['vmid'] });
}

async function nextNumber(database: Database, classId: number): Promise<number> {
  return findLastNumber(await findClass(database, classId), await readMachines(database, classId)) + 1;
}
