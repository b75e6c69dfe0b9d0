import type { z } from 'zod';
import { isClassDeleted } from '../../../domain/class-deletion.ts';
import { restrictRange, type VmidRule } from '../../../domain/vmid-rule.ts';
import { formatVmidRange, intersectRanges, type VmidRange } from '../../../domain/vmid.ts';
import { readFormerVmids } from '../../../guests/index.ts';
import { formatProfile, readProfile } from '../../../inventory/lineage/profile.ts';
import { inspectRequestedGuests } from '../../../inventory/scan/new-templates.ts';
import { didYouMean } from '../../../lib/suggestions.ts';
import { createToken } from '../../../lib/token.ts';
import { listClusterResources } from '../../../proxmox/endpoints/cluster-resources.ts';
import { getVmidRule } from '../../../proxmox/endpoints/vmids.ts';
import type { Database } from '../../../store/database.ts';
import { hasSameInput, saveIdempotentResult, type IdempotentRequest } from '../../../store/idempotency.ts';
import { lookUpTemplate } from '../../lookups/index.ts';
import { assertTeacherAccess } from '../access.ts';
import { getRetryingClient, type ClassContext } from '../context.ts';
import { ClassError } from '../errors.ts';
import { createClassSchema, parseClassInput, type CreateClassInput } from '../input.ts';
import { assertWithinLimits, choosePlace, getLimits, lockLimits } from '../limits.ts';
import { mergeClassSettings, type ClassRow } from '../model.ts';
import type { ClassPlan } from '../plan/types.ts';
import { chooseRange, computeRangeSize } from '../plan/vmid-range.ts';
import { findUsableOriginal, type OriginalAddress } from '../source.ts';
import { readOtherRanges } from '../vmid-reservations.ts';
import { assertCoversRoster, planMachines, readRoster, saveRoster } from './deployment.ts';

type ParsedInput = Awaited<ReturnType<typeof resolveInput>>;

const defaultStudents = 30;

/**
 * Creates a class and reserves a VMID range for it. Makes no changes in Proxmox. A request that is repeated with its
 * idempotency key returns the same class, even if Proxmox or the source has become unavailable.
 */
export async function createClass(context: ClassContext, input: CreateClassInput): Promise<ClassRow> {
  const request = toKeyedRequest(context, input);
  const earlier = request && (await findCreatedClass(context.store.prisma, request));
  if (earlier) return earlier;
  const parsed = await resolveInput(context, input);
  const draft = await prepareClassRow(context, parsed);
  return context.store.transaction(async (database) => {
    if (parsed.limits) await lockLimits(database, parsed.clusterId);
    const concurrent = request && (await findCreatedClass(database, request));
    if (concurrent) return concurrent;
    const data = { ...(await draft(database)), markerKey: createToken(context.random) };
    const classRow = await database.class.create({ data });
    await saveRoster(database, classRow, parsed.roster);
    if (request) await saveIdempotentResult(database, request, String(classRow.id));
    return classRow;
  });
}

interface KeyedRequest extends IdempotentRequest {
  /** Set for a teacher, who may get only a class that they still own. */
  readonly requiredOwnerId?: string;
}

/** Returns undefined without a key. The owner's ID is part of the input, so a key works for one caller only. */
function toKeyedRequest(
  { clock, isTeacher }: ClassContext,
  input: CreateClassInput,
): KeyedRequest | undefined {
  const { idempotencyKey, owner: _displayName, ...parsed } = parseClassInput(createClassSchema, input);
  if (idempotencyKey === undefined) return undefined;
  return {
    key: `classes/${idempotencyKey}`,
    mutation: 'createClass',
    input: parsed,
    now: clock.now(),
    requiredOwnerId: isTeacher ? parsed.ownerId : undefined,
  };
}

/**
 * Returns the class that was created with a request's key, if any. The key of a deleted class is freed instead, so that
 * a repeated course gets a new class.
 *
 * @throws {ClassError} `IDEMPOTENCY_CONFLICT`
 */
async function findCreatedClass(database: Database, request: KeyedRequest): Promise<ClassRow | undefined> {
  const { key, requiredOwnerId } = request;
  const saved = await database.idempotentResult.findUnique({ where: { key } });
  if (saved === null) return undefined;
  const classRow = await database.class.findUnique({ where: { id: Number(saved.result) } });
  if (classRow === null || isClassDeleted(classRow)) {
    await database.idempotentResult.deleteMany({ where: { key, result: saved.result } });
    return undefined;
  }
  const isAccessible = requiredOwnerId === undefined || requiredOwnerId === classRow.ownerId;
  if (isAccessible && hasSameInput(saved, request)) return classRow;
  const message = 'The idempotency key was already used for a different request. Use a new key.';
  throw new ClassError('IDEMPOTENCY_CONFLICT', message, { field: ['idempotencyKey'] });
}

/** Validates the input, resolves its source and roster, and applies the defaults that depend on the roster. */
async function resolveInput(context: ClassContext, input: CreateClassInput) {
  const parsed = parseClassInput(createClassSchema, input);
  const limits = getLimits(context, parsed.clusterId);
  const place = limits && choosePlace(limits, parsed);
  const roster = await readRoster(getRetryingClient(context, parsed.clusterId), parsed);
  await assertTeacherAccess(getRetryingClient(context, parsed.clusterId), parsed.teacherAccess);
  const students = parsed.students ?? (roster.length || defaultStudents);
  assertCoversRoster(students, roster);
  const namePattern = parsed.namePattern ?? (roster.length > 0 ? '<class>-<student>' : '<class>-<n>');
  return {
    ...parsed,
    ...place,
    limits,
    roster,
    students,
    namePattern,
    sourceVmid: await resolveSource(context, parsed),
  };
}

/** Returns the VMID of the source template, which is given directly or as `family@channel`. */
async function resolveSource(
  { store, clock, familyFacts: { channels } }: ClassContext,
  { clusterId, source, sourceVmid }: z.output<typeof createClassSchema>,
): Promise<number> {
  const field = ['source'];
  if (source === undefined && sourceVmid !== undefined) return sourceVmid;
  if (source === undefined || sourceVmid !== undefined)
    throw new ClassError('INVALID_INPUT', 'Specify either "sourceVmid" or "source" (family@channel).', {
      field,
    });
  const [family = '', channel = ''] = source.split('@');
  // The class keeps this VMID, so an outage must not turn a replica into its source.
  const request = { name: family, channel, clusterId, ignoreOutages: true };
  const { instance, reasonCode } = await lookUpTemplate({ store, channels, now: clock.now() }, request);
  // A base cannot be a source. Saying so would reveal the bases of other teachers, because this lookup is unscoped.
  if (instance && !instance.isClassTemplate) return instance.vmid;
  // The lookup's own message is not used, because it can describe clusters that the caller may not access.
  const message = `${source} has no usable template in cluster "${clusterId}". Check the family's channels.`;
  throw new ClassError(reasonCode === 'REVOKED' ? 'SOURCE_NOT_USABLE' : 'SOURCE_NOT_FOUND', message, {
    field,
  }).suggest('template-hub family list');
}

/** Returns the source's row. A template may be newer than the last scan, so it is refused only after another scan. */
async function findOrScanSource(context: ClassContext, address: OriginalAddress) {
  try {
    return await findUsableOriginal(context.store.prisma, address);
  } catch (error) {
    const client = getRetryingClient(context, address.clusterId);
    if (!(error instanceof ClassError)) throw error;
    const { templates, refusal } = await inspectRequestedGuests(client, [address.vmid]);
    if (refusal) throw new ClassError('SOURCE_NOT_USABLE', refusal, { field: ['sourceVmid'] });
    if (templates.length === 0) throw error;
    await context.replicator.scan(address.clusterId, templates, { vmids: templates });
    return findUsableOriginal(context.store.prisma, address);
  }
}

/** Returns a function that builds the class row. The VMID range is chosen when that function is called. */
async function prepareClassRow(context: ClassContext, parsed: ParsedInput) {
  const { clusterId, sourceVmid } = parsed;
  const client = getRetryingClient(context, clusterId);
  const source = await findOrScanSource(context, { clusterId, vmid: sourceVmid });
  await assertNodesExist(context.store.prisma, parsed);
  const { guests } = await listClusterResources(client, { type: 'vm' });
  const rule = await getVmidRule(client);
  const former = await readFormerVmids(context.store.prisma, clusterId, rule);
  const taken = former.union(new Set(guests.map(({ vmid }) => vmid)));
  const policy = (await context.replicator.readPolicies([clusterId])).get(clusterId)?.policy;
  const replicas = policy?.vmidRange;
  return async (database: Database) => {
    const row = toRow(parsed, await findRange(database, parsed, { taken, replicas, rule }));
    if (parsed.limits) await assertWithinLimits(database, parsed.limits, row);
    const sourceProfile = formatProfile(readProfile(source));
    return { ...row, sourceName: source.name, sourceBuildId: source.buildId, sourceProfile };
  };
}

/** Rejects unknown node names. Skipped if the cluster has never been scanned. */
export async function assertNodesExist(
  database: Pick<Database, 'node'>,
  { clusterId, nodes }: Pick<ParsedInput, 'clusterId' | 'nodes'>,
): Promise<void> {
  const rows = await database.node.findMany({ where: { clusterId }, select: { name: true } });
  const nodeNames = rows.map(({ name }) => name);
  const unknown = nodeNames.length === 0 ? undefined : nodes.find((name) => !nodeNames.includes(name));
  if (unknown === undefined) return;
  const hint = didYouMean(unknown, nodeNames) || `; available nodes: ${nodeNames.toSorted().join(', ')}`;
  throw new ClassError('NO_NODE', `Cluster ${clusterId} has no node "${unknown}"${hint}`, {
    field: ['nodes'],
  });
}

function toRow(input: ParsedInput, { first, last }: VmidRange) {
  const { name, teacher, description, clusterId, sourceVmid, pool, namePattern } = input;
  const { students, teacherMachine, storage, snapshot, start, allowFullClones, teacherAccess, dhcp } = input;
  const settings = {
    students,
    teacherMachine,
    storage,
    snapshot,
    start,
    allowFullClones,
    teacherAccess,
    dhcp,
    isRangeAutomatic: input.vmids === undefined,
  };
  return {
    name,
    teacher,
    description,
    clusterId,
    sourceVmid,
    pool,
    namePattern,
    ownerId: input.ownerId ?? null,
    owner: input.owner ?? null,
    nodes: input.nodes.join(','),
    tags: input.tags.join(','),
    vmidFirst: first,
    vmidLast: last,
    settings: mergeClassSettings({ settings: '{}' }, settings),
  };
}

/** Chooses the VMID range for a new class. Throws `VMID_RANGE_TAKEN` if the range is unavailable. */
async function findRange(
  database: Database,
  { clusterId, vmids, students, nodes }: ParsedInput,
  { taken, replicas, rule }: { taken: ReadonlySet<number>; replicas?: VmidRange; rule?: VmidRule },
): Promise<VmidRange> {
  const refuse = (message: string) => new ClassError('VMID_RANGE_TAKEN', message, { field: ['vmids'] });
  const others = await readOtherRanges(database, { clusterId, replicas, rule });
  const limit = rule && `The datacenter option next-id allows only the VMIDs ${formatVmidRange(rule.range)}.`;
  if (vmids) {
    const other = others.ranges.find((range) => intersectRanges(range, vmids));
    if (other)
      throw refuse(
        `VMID range ${vmids.first}–${vmids.last} overlaps the range of ${other.owner} (${other.first}–${other.last}). Choose another range.`,
      );
    if (!restrictRange(vmids, rule)) throw refuse(`${limit} Choose a range within those, or none.`);
    return vmids;
  }
  const minimum = students + (nodes.length || (await database.node.count({ where: { clusterId } }))) + 1;
  const range = chooseRange({ ...others, size: computeRangeSize(minimum), minimum, taken, rule });
  if (range) return range;
  throw refuse(
    `Cannot find a free VMID range for the class. ${limit ? `${limit} Widen it.` : 'Specify a range explicitly.'}`,
  );
}

/** Placeholder column values for a class that is previewed but not saved. */
const previewDefaults = {
  id: 0,
  state: 'DRAFT',
  generation: 0,
  imported: false,
  markerKey: null,
  joinToken: null,
  joinExpiresAt: null,
  joinNeverExpires: false,
  sourceTemplateId: null,
  deletedAt: null,
} as const;

/** Returns the deployment plan for a class without creating the class. */
export async function previewClass(context: ClassContext, input: CreateClassInput): Promise<ClassPlan> {
  const parsed = await resolveInput(context, input);
  const draft = await prepareClassRow(context, parsed);
  const { teacher = null, description = null, pool = null, ...row } = await draft(context.store.prisma);
  const now = new Date(context.clock.now());
  const classRow = { ...previewDefaults, ...row, teacher, description, pool, createdAt: now, updatedAt: now };
  return { ...(await planMachines(context, classRow, {}, parsed.roster)), rollBack: [] };
}
