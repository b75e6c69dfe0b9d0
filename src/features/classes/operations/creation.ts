import type { z } from 'zod';
import { didYouMean } from '../../../lib/suggestions.ts';
import { listClusterResources } from '../../../proxmox/endpoints/cluster-resources.ts';
import type { Database } from '../../../store/database.ts';
import { getRetryingClient, type ClassContext } from '../context.ts';
import { ClassError } from '../errors.ts';
import { createClassSchema, parseClassInput, type CreateClassInput } from '../input.ts';
import { mergeClassSettings, type ClassRow } from '../model.ts';
import type { ClassPlan } from '../plan/types.ts';
import { chooseRange, overlaps, computeRangeSize, type VmidRange } from '../plan/vmid-range.ts';
import { findOriginal } from '../source.ts';
import { planMachines } from './deployment.ts';

type ParsedInput = z.output<typeof createClassSchema>;

/** Books a class and gives it a range of ids. Proxmox is only asked which ids are taken. */
export async function createClass(context: ClassContext, input: CreateClassInput): Promise<ClassRow> {
  const draft = await prepareClassRow(context, input);
  return context.store.transaction(async (database) =>
    database.class.create({ data: await draft(database) }),
  );
}

/** Checks what is asked for. Returns what makes the row of the class, with the range of ids that is free then. */
async function prepareClassRow(context: ClassContext, input: CreateClassInput) {
  const checked = parseClassInput(createClassSchema, input);
  const { clusterId, sourceVmid } = checked;
  const client = getRetryingClient(context, clusterId);
  await findOriginal(context.store.prisma, { clusterId, vmid: sourceVmid });
  await assertNodesExist(context.store.prisma, checked);
  const { guests } = await listClusterResources(client, { type: 'vm' });
  const taken = new Set(guests.map(({ vmid }) => vmid));
  return async (database: Pick<Database, 'class' | 'node'>) =>
    toRow(checked, await findRange(database, checked, taken));
}

/** Of a cluster that no scan has reached nothing is known. @throws ClassError NO_NODE */
async function assertNodesExist(
  database: Pick<Database, 'node'>,
  { clusterId, nodes }: ParsedInput,
): Promise<void> {
  const rows = await database.node.findMany({ where: { clusterId }, select: { name: true } });
  const known = rows.map(({ name }) => name);
  const unknown = known.length === 0 ? undefined : nodes.find((name) => !known.includes(name));
  if (unknown === undefined) return;
  const instead = didYouMean(unknown, known) || `; there are ${known.toSorted().join(', ')}`;
  throw new ClassError('NO_NODE', `Cluster ${clusterId} has no node "${unknown}"${instead}`, {
    field: ['nodes'],
  });
}

function toRow(input: ParsedInput, { first, last }: VmidRange) {
  const { name, teacher, description, clusterId, sourceVmid, pool, namePattern } = input;
  const { students, teacherMachine, storage, snapshot, start, allowFullClones } = input;
  const settings = { students, teacherMachine, storage, snapshot, start, allowFullClones };
  return {
    name,
    teacher,
    description,
    clusterId,
    sourceVmid,
    pool,
    namePattern,
    nodes: input.nodes.join(','),
    tags: input.tags.join(','),
    vmidFirst: first,
    vmidLast: last,
    settings: mergeClassSettings({ settings: '{}' }, settings),
  };
}

/** @throws ClassError VMID_RANGE_TAKEN */
async function findRange(
  database: Pick<Database, 'class' | 'node'>,
  { clusterId, vmids, students, nodes }: ParsedInput,
  taken: ReadonlySet<number>,
): Promise<VmidRange> {
  const others = await readRanges(database, clusterId);
  const other = vmids && others.find((range) => overlaps(range, vmids));
  if (vmids && other) {
    const message = `The ids ${vmids.first}–${vmids.last} overlap those of class "${other.name}", ${other.first}–${other.last}.`;
    throw new ClassError('VMID_RANGE_TAKEN', message, { field: ['vmids'] });
  }
  const nodeCount = nodes.length || (await database.node.count({ where: { clusterId } }));
  const range = vmids ?? chooseRange({ size: computeRangeSize(students, nodeCount), taken, ranges: others });
  if (range !== undefined) return range;
  throw new ClassError('VMID_RANGE_TAKEN', 'No range of ids is free; name one.', { field: ['vmids'] });
}

async function readRanges(
  database: Pick<Database, 'class'>,
  clusterId: string,
): Promise<(VmidRange & { name: string })[]> {
  const classes = await database.class.findMany({ where: { clusterId, state: { not: 'DELETED' } } });
  return classes.flatMap(({ name, vmidFirst, vmidLast }) =>
    vmidFirst === null || vmidLast === null ? [] : [{ name, first: vmidFirst, last: vmidLast }],
  );
}

/** What a row has before anybody has used the class; no class has the number 0. */
const previewDefaults = {
  id: 0,
  state: 'DRAFT',
  generation: 0,
  imported: false,
  joinToken: null,
  joinExpiresAt: null,
  joinNeverExpires: false,
  sourceTemplateId: null,
} as const;

/** What would be made for a class that is not booked yet. Nothing is written. */
export async function previewClass(context: ClassContext, input: CreateClassInput): Promise<ClassPlan> {
  const draft = await prepareClassRow(context, input);
  const { teacher = null, description = null, pool = null, ...row } = await draft(context.store.prisma);
  const now = new Date(context.clock.now());
  const found = { ...previewDefaults, ...row, teacher, description, pool, createdAt: now, updatedAt: now };
  return { ...(await planMachines(context, found, {})), takeBack: [] };
}
