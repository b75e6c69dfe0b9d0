import { inspectVmid } from '../../../guests/index.ts';
import { formatPublishedGeneration, parsePublishedRevision } from '../../../inventory/lineage/publication.ts';
import { createToken } from '../../../lib/token.ts';
import { getGuestStatus } from '../../../proxmox/endpoints/guests.ts';
import { requiredTo } from '../../../proxmox/privileges.ts';
import {
  findDeployableClass,
  getRetryingClient,
  type ClassContext,
  type DeployableClass,
} from '../context.ts';
import { ClassError } from '../errors.ts';
import { loadClassFacts } from '../fact-loader.ts';
import { inspectClassGuest } from '../guest-inspection.ts';
import { isOwnTeacher } from '../identity.ts';
import { parseClassInput, publishClassSchema, type PublishClassInput } from '../input.ts';
import { parseClassSettings } from '../model.ts';
import { addPendingRemovals } from '../plan/deletion.ts';
import type { SourceFacts } from '../plan/facts.ts';
import { haRefusal, planPublication, publicationWarning } from '../plan/publication.ts';
import type { GuestPlan } from '../plan/types.ts';
import { assertStudentPrivileges } from '../privileges.ts';
import { describeGuest } from '../source.ts';
import { planWithUsableVmids } from '../vmid-reservations.ts';
import { submitClassRequest, type ClassResult } from './submission.ts';

const refuse = (reason: string) => new ClassError('PUBLISH_BLOCKED', `Cannot publish the class. ${reason}`);

/** Queues a run that makes new bases from the teacher VM and creates the missing student guests from them. */
export async function publishClass(context: ClassContext, input: PublishClassInput): Promise<ClassResult> {
  const { classId, confirm, ...options } = parseClassInput(publishClassSchema, input);
  const classRow = await findDeployableClass(context.store.prisma, classId);
  const createPlan = async () => {
    const plan = await loadPublicationPlan(context, classRow);
    if (options.dryRun || confirm === classRow.name) return plan;
    const message = `${publicationWarning} To continue, repeat the request with confirm: "${classRow.name}".`;
    throw new ClassError('CONFIRMATION_NEEDED', message, { field: ['confirm'] });
  };
  return submitClassRequest(context, {
    ...options,
    classRow,
    kind: 'CLASS_PUBLISH',
    request: {},
    createPlan,
  });
}

/** Plans a publication. All checks come before the run, so that the teacher VM is not shut down in vain. */
async function loadPublicationPlan(context: ClassContext, classRow: DeployableClass): Promise<GuestPlan> {
  const client = getRetryingClient(context, classRow.clusterId);
  const facts = await loadClassFacts(context, classRow, () => readTeacherSource(context, classRow));
  const inspect = async ({ vmid }: { vmid: number }) =>
    [vmid, await inspectClassGuest(client, { vmid, owner: classRow })] as const;
  const inspections = new Map(await Promise.all(facts.bases.map(inspect)));
  const { students, removedStudents: removed } = parseClassSettings(classRow);
  const request = { students, removed, inspections };
  const plan = await planWithUsableVmids(client, facts, (known) => planPublication(known, request));
  const { kind, node, vmid } = { ...facts.source, ...facts.source.substitute };
  const { status, haManaged } = await getGuestStatus(client, { kind, node, vmid });
  if (status === 'running' && haManaged) throw refuse(haRefusal);
  const power = { vmid, privileges: [requiredTo.startGuests], roles: [] };
  const needs = status === 'running' ? [power] : [];
  await assertStudentPrivileges(context, classRow, { ...plan, roster: facts.roster }, needs);
  return addPendingRemovals(plan, facts.pendingRemovals);
}

/** Describes the teacher VM as the next revision. @throws {ClassError} `PUBLISH_BLOCKED` or `NOT_MANAGED` */
async function readTeacherSource(context: ClassContext, classRow: DeployableClass): Promise<SourceFacts> {
  const { prisma } = context.store;
  const { id: classId, clusterId, sourceVmid } = classRow;
  const client = getRetryingClient(context, clusterId);
  const row = await prisma.classMachine.findFirst({
    where: { classId, role: 'TEACHER', vmid: { not: null } },
    orderBy: { managed: 'desc' },
  });
  const guest = row?.vmid ? await inspectVmid(client, row.vmid) : undefined;
  if (guest?.state !== 'present') throw refuse('It has no teacher VM. Deploy the teacher VM first.');
  const { address, config } = guest;
  if (!(await isOwnTeacher(prisma, classId, guest))) {
    const message = `Cannot publish guest ${address.vmid} because it is not the teacher VM that was created for the class, or is now a template.`;
    throw new ClassError('NOT_MANAGED', message);
  }
  if (config.lock === 'suspended') throw refuse('The teacher VM is hibernated. Resume it first.');
  if (config.lock !== undefined)
    throw refuse(`The teacher VM is locked (${config.lock}). Try again when it is unlocked.`);
  const revision = (parsePublishedRevision(parseClassSettings(classRow).publication) ?? 0) + 1;
  // The shutdown before the copy applies the pending changes of a VM. Those of a container wait for its next start.
  const withPending = address.kind === 'qemu' && (await getGuestStatus(client, address)).status === 'running';
  return {
    ...(await describeGuest(client, address, { name: config.name ?? '', generation: null, withPending })),
    vmid: sourceVmid,
    generation: formatPublishedGeneration(revision, createToken(context.random)),
    substitute: address,
    publication: 'NEW',
  };
}
