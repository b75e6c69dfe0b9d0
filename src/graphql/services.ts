import type { z } from 'zod';
import { canManage, hasRole, isHubAdmin, type Caller } from '../access/caller.ts';
import type { TokenService } from '../access/token-service.ts';
import { includesTrustedLocation } from '../domain/trust.ts';
import { describeUnknownCluster } from '../domain/unknown-cluster.ts';
import type { BuildService } from '../features/builds/index.ts';
import {
  createClassSchema,
  findClass,
  findOriginal,
  parseClassInput,
  registerClassTemplateSchema,
  type ClassService,
  type CreateClassInput,
} from '../features/classes/index.ts';
import type { CloneService } from '../features/clones/index.ts';
import type { Doctor } from '../features/doctor/index.ts';
import type { FamilyService, ListingService } from '../features/families/index.ts';
import type { Link, LinkKey, LinkService } from '../features/links/index.ts';
import type { ChannelSource } from '../features/lookups/index.ts';
import type { Replicator } from '../features/replication/index.ts';
import { requireProblem, type ProblemService } from '../features/status/index.ts';
import type { ImportedRecordService } from '../inventory/unmatched-records.ts';
import { getRun, JobError, type JobService } from '../jobs/index.ts';
import type { Clock } from '../lib/clock.ts';
import { explainUnknownCluster, readTrustRule } from '../store/clusters.ts';
import type { Store } from '../store/store.ts';
import type { WebhookService } from '../webhooks/service.ts';
import { RequestError } from './errors.ts';

/** The part of the job service that the API uses. */
export type RunService = Pick<JobService, 'cancel' | 'events' | 'findRunWaits' | 'retry'>;

/** The part of the replicator that the API uses. */
export type ReplicationService = Pick<
  Replicator,
  | 'adoptTemplate'
  | 'discardTemplateEdits'
  | 'recoverTemplate'
  | 'approveRemovals'
  | 'pause'
  | 'plan'
  | 'readPolicies'
  | 'readSchedule'
  | 'removeReplicas'
  | 'request'
  | 'resetPolicy'
  | 'resume'
  | 'scan'
  | 'setPolicy'
>;

/** The services available to resolvers. Services that need Proxmox are undefined in offline mode. */
export interface Services {
  readonly channels: ChannelSource;
  readonly jobs?: RunService;
  readonly replicator?: ReplicationService;
  readonly classes?: ClassService;
  readonly clones?: CloneService;
  readonly doctor?: Doctor;
  readonly links?: LinkService;
  readonly families?: FamilyService;
  readonly builds?: BuildService;
  readonly listings?: ListingService;
  readonly problems?: ProblemService;
  readonly webhooks?: WebhookService;
  /** Only for administrators of all clusters, so `guardServices` gives it to nobody else. */
  readonly importedRecords?: ImportedRecordService;
  readonly tokens?: TokenService;
}

/** A caller, and a store that is limited to the data that the caller may read. */
interface Access {
  readonly caller: Caller;
  readonly store: Store;
}

/**
 * Wraps the services in access checks for a caller. Each method is listed explicitly, so adding a method
 * without a check is a compile error. The services are exposed through getters because a configuration reload
 * can replace them.
 *
 * A check must see the value that the service will use. If a service normalizes its input, as the class service
 * does, the check parses the input with the service's schema first.
 */
export function guardServices(services: Services, access: Access & { clock: Clock }): Services {
  if (isHubAdmin(access.caller)) return services;
  const guard = createAccessGuard(access);
  const { families, problems, webhooks, tokens } = services;
  const requireKey = async (key: string) => (await requireProblem(access.store, access.clock, key)).key;
  return {
    get jobs() {
      const { jobs } = services;
      return jobs && guardJobs(jobs, guard);
    },
    get replicator() {
      const { replicator } = services;
      return replicator && guardReplicator(replicator, guard);
    },
    get classes() {
      const { classes } = services;
      return (
        classes &&
        guardClasses(access.caller.role === 'TEACHER' ? classes.forTeachers() : classes, access, guard)
      );
    },
    get links() {
      const { links } = services;
      return links && guardLinks(links, access.caller, guard);
    },
    get clones() {
      const { clones } = services;
      return (
        clones && { list: async (id: string, vmid: number) => clones.list(guard.requireCluster(id), vmid) }
      );
    },
    get doctor() {
      const { doctor } = services;
      return (
        doctor && {
          diagnose: async (clusterId: string) =>
            doctor.diagnose(guard.requireCluster(clusterId), access.store),
        }
      );
    },
    // Like the family mutations, the build mutations and the listing query require access to all clusters.
    get builds() {
      return services.builds;
    },
    get listings() {
      return services.listings;
    },
    problems: problems && {
      acknowledge: async (key, until) => problems.acknowledge(await requireKey(key), until),
      unacknowledge: async (key) => problems.unacknowledge(await requireKey(key)),
    },
    // This needs no guard: each lookup passes it the caller's store.
    channels: services.channels,
    families,
    webhooks,
    tokens,
  };
}

function guardJobs(inner: RunService, guard: AccessGuard): RunService {
  return {
    // These two need no guard: they are used only for rows already read within the caller's access scope.
    events: inner.events,
    findRunWaits: (runIds) => inner.findRunWaits(runIds),
    cancel: async (runId) => inner.cancel(await guard.requireManagedRun(runId)),
    retry: async (runId, trigger) => inner.retry(await guard.requireManagedRun(runId), trigger),
  };
}

function guardReplicator(inner: ReplicationService, guard: AccessGuard): ReplicationService {
  return {
    readPolicies: (clusterIds) => inner.readPolicies(clusterIds.map(guard.requireCluster)),
    readSchedule: (clusterIds) => inner.readSchedule(clusterIds.map(guard.requireCluster)),
    scan: async (clusterId) => inner.scan(guard.resolveCluster(clusterId)),
    request: async (request) =>
      inner.request({ ...request, clusterId: guard.resolveCluster(request.clusterId) }),
    plan: async (request) => inner.plan({ ...request, clusterId: guard.resolveCluster(request.clusterId) }),
    adoptTemplate: async (request) =>
      inner.adoptTemplate({ ...request, clusterId: guard.requireCluster(request.clusterId) }),
    recoverTemplate: async (request) =>
      inner.recoverTemplate({ ...request, clusterId: guard.requireCluster(request.clusterId) }),
    discardTemplateEdits: async (request) =>
      inner.discardTemplateEdits({
        ...request,
        clusterId: guard.requireCluster(request.clusterId),
        authorize: guard.requireSourceCluster,
      }),
    pause: async (clusterId, by) => inner.pause(guard.requireCluster(clusterId), by),
    resume: async (clusterId) => inner.resume(guard.requireCluster(clusterId)),
    setPolicy: async (change) =>
      inner.setPolicy({ ...change, clusterId: guard.requireCluster(change.clusterId) }),
    approveRemovals: async (request) =>
      inner.approveRemovals({ ...request, clusterId: guard.requireCluster(request.clusterId) }),
    resetPolicy: async (clusterId, request) => inner.resetPolicy(guard.requireCluster(clusterId), request),
    removeReplicas: async (request) =>
      inner.removeReplicas({ ...request, clusterId: guard.requireCluster(request.clusterId) }),
  };
}

/** Wraps the link service so that callers must have access to a link's source and target clusters. */
function guardLinks(inner: LinkService, { clusters }: Caller, guard: AccessGuard): LinkService {
  const isVisible = ({ from, to }: Pick<Link, 'from' | 'to'>) =>
    clusters === null || (clusters.includes(from) && clusters.includes(to));
  const requireOptionalCluster = (id: string | undefined) =>
    id === undefined ? undefined : guard.requireCluster(id);
  const requireLink = ({ from, to }: LinkKey) => ({
    from: guard.requireCluster(from),
    to: guard.requireCluster(to),
  });
  return {
    list: async () => (await inner.list()).filter(isVisible),
    setPaused: async (key, paused) => inner.setPaused(requireLink(key), paused),
    plan: async ({ from, to }) => {
      const plans = await inner.plan({ from: requireOptionalCluster(from), to: requireOptionalCluster(to) });
      return plans.filter(({ plan }) => isVisible(plan));
    },
  };
}

function guardClasses(inner: ClassService, access: Access, guard: AccessGuard): ClassService {
  const { caller } = access;
  const requireLocation = async (input: CreateClassInput) => {
    const parsed = parseClassInput(createClassSchema, input);
    guard.requireCluster(parsed.clusterId);
    await assertClassLocation(access, parsed);
    return input;
  };
  const requireClass = async <Input extends { readonly classId: number }>(input: Input) => ({
    ...input,
    classId: await guard.requireClass(input.classId),
  });
  return {
    createClass: async (input) => inner.createClass(await requireLocation(input)),
    forTeachers: () => guardClasses(inner.forTeachers(), access, guard),
    previewClass: async (input) => inner.previewClass(await requireLocation(input)),
    // This needs no guard: it is used only for classes already read within the caller's access scope.
    readStatus: (classId) => inner.readStatus(classId),
    updateClass: async (input) => {
      if (input.ownerId !== undefined && !hasRole(caller, 'ADMIN'))
        throw new RequestError('FORBIDDEN', 'Only an administrator can change the owner of a class.');
      return inner.updateClass(await requireClass(input));
    },
    updateStudent: async (input) => inner.updateStudent(await requireClass(input)),
    removeStudents: async (input) => inner.removeStudents(await requireClass(input)),
    setPower: async (input) => inner.setPower(await requireClass(input)),
    deployClass: async (input) => inner.deployClass(await requireClass(input)),
    publishClass: async (input) => inner.publishClass(await requireClass(input)),
    addStudents: async (input) => inner.addStudents(await requireClass(input)),
    resetStudents: async (input) => inner.resetStudents(await requireClass(input)),
    deleteClass: async (input) => inner.deleteClass(await requireClass(input)),
    registerClassTemplate: async (input) => {
      const { classId, clusterId } = parseClassInput(registerClassTemplateSchema, input);
      await guard.requireClass(classId);
      if (clusterId !== undefined) guard.requireCluster(clusterId);
      return inner.registerClassTemplate(input);
    },
    attachMachine: async (input) => inner.attachMachine(await requireClass(input)),
  };
}

/**
 * Checks that the caller may use the pool, VMIDs and source of a new class. Trusted pools and VMIDs require the
 * ADMIN role, because a class VM that is converted to a template there can become a trusted original. Teachers
 * cannot choose VMIDs or a source that is hidden from them, because errors would reveal other classes.
 */
async function assertClassLocation(
  { caller, store: { prisma } }: Access,
  input: z.output<typeof createClassSchema>,
): Promise<void> {
  const { clusterId, sourceVmid: vmid, vmids } = input;
  if ((await prisma.cluster.count({ where: { id: clusterId } })) === 0)
    throw clusterNotFound(await explainUnknownCluster(prisma, clusterId));
  if (caller.role === 'TEACHER') {
    if (vmids)
      throw new RequestError('FORBIDDEN', 'Teachers cannot choose VMIDs. Omit the range to get a free one.');
    if (vmid !== undefined) await findOriginal(prisma, { clusterId, vmid });
  }
  const rule = await readTrustRule(prisma, clusterId);
  if (hasRole(caller, 'ADMIN') || !rule || !includesTrustedLocation(rule, input)) return;
  throw new RequestError(
    'FORBIDDEN',
    'Only an administrator can create a class in a pool or VMID range that holds trusted templates. Choose another pool or range.',
  );
}

/**
 * Checks a caller's access to resources. Inaccessible resources are reported as not found, to hide their
 * existence.
 */
export interface AccessGuard {
  /** Checks that the caller can access the cluster. @throws {JobError} `CLUSTER_NOT_FOUND` */
  readonly requireCluster: (clusterId: string) => string;
  /** Like `requireCluster`, for the cluster of a copy's original. The caller did not name it, so neither does the error. */
  readonly requireSourceCluster: (clusterId: string) => string;
  /**
   * Checks access to a cluster and returns its ID. If no ID is given, returns the caller's only permitted
   * cluster, or undefined (all clusters) for an unrestricted caller.
   */
  readonly resolveCluster: (clusterId: string | undefined) => string | undefined;
  /**
   * Checks that the caller may cancel or retry the run. A class run requires permission to manage the class,
   * and a removal run requires the ADMIN role.
   */
  readonly requireManagedRun: (runId: number) => Promise<number>;
  /** Checks that the caller may manage the class. Throws `CLASS_NOT_FOUND` or `FORBIDDEN`. */
  readonly requireClass: (classId: number) => Promise<number>;
}

function createAccessGuard({ caller, store }: Access): AccessGuard {
  const { clusters } = caller;
  const requireCluster = (clusterId: string) => {
    if (clusters === null || clusters.includes(clusterId)) return clusterId;
    throw clusterNotFound(describeUnknownCluster(clusterId, clusters));
  };
  const requireClass: AccessGuard['requireClass'] = async (classId) => {
    const row = await findClass(store.prisma, classId);
    if (canManage(caller, row)) return row.id;
    const ownership = row.owner === null ? 'has no owner' : `belongs to ${row.owner}`;
    throw new RequestError(
      'FORBIDDEN',
      `Class "${row.name}" ${ownership}. Operators can change only their own classes; an administrator can assign the class to you.`,
    );
  };
  return {
    requireCluster,
    requireSourceCluster: (clusterId) => {
      if (clusters === null || clusters.includes(clusterId)) return clusterId;
      throw clusterNotFound(
        'The original is in a cluster that you cannot access. Ask an administrator of both clusters.',
      );
    },
    resolveCluster: (clusterId) => {
      if (clusterId !== undefined) return requireCluster(clusterId);
      if (clusters === null) return undefined;
      const [only, ...others] = clusters;
      if (only !== undefined && others.length === 0) return only;
      throw clusterNotFound(`Specify one of these clusters: ${clusters.join(', ')}.`);
    },
    requireManagedRun: async (runId) => {
      const { id, kind, classId } = await getRun({ store }, runId);
      if (classId !== null) await requireClass(classId);
      if (kind !== 'REMOVAL' || hasRole(caller, 'ADMIN')) return id;
      throw new RequestError('FORBIDDEN', 'Only an administrator can cancel or retry a removal run.');
    },
    requireClass,
  };
}

function clusterNotFound(message: string): JobError {
  return new JobError('CLUSTER_NOT_FOUND', message);
}
