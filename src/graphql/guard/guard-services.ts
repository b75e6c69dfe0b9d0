import { isHubAdmin, seesCluster, type Caller } from '../../access/caller.ts';
import type { ClassService } from '../../features/classes/service/class-service.ts';
import type { LinkService } from '../../features/links/create-links.ts';
import type { Link } from '../../features/links/link.ts';
import type { LinkName } from '../../features/links/set-rules.ts';
import type { Store } from '../../store/store.ts';
import type { ReplicationService, Services } from '../services.ts';
import { createDoor, type Door } from './door.ts';

/**
 * The services for a caller: each request goes through the door first. One that has no such check would not fit the
 * types. Some are others once the configuration was read again: they are looked up when they are used.
 */
export function guardServices(services: Services, given: { caller: Caller; store: Store }): Services {
  if (isHubAdmin(given.caller)) return services;
  const door = createDoor(given);
  const { families, webhooks, tokens } = services;
  return {
    get replicator() {
      const { replicator } = services;
      return replicator && guardReplicator(replicator, door);
    },
    get classes() {
      const { classes } = services;
      return classes && guardClasses(classes, door);
    },
    get links() {
      const { links } = services;
      return links && guardLinks(links, given.caller, door);
    },
    get doctor() {
      const { doctor } = services;
      const sees = (clusterId: string) => seesCluster(given.caller, clusterId);
      return (
        doctor && {
          examine: async (clusterId: string) => doctor.examine(door.toCluster(clusterId), sees),
        }
      );
    },
    families,
    webhooks,
    tokens,
  };
}

function guardReplicator(inner: ReplicationService, door: Door): ReplicationService {
  return {
    // These are asked by what was found in the caller's own store.
    events: inner.events,
    findHolds: (runIds) => inner.findHolds(runIds),
    progress: async (runId) => inner.progress(await door.toRun(runId)),
    readPolicies: (clusterIds) => inner.readPolicies(clusterIds.map(door.toCluster)),
    readSchedule: (clusterIds) => inner.readSchedule(clusterIds.map(door.toCluster)),
    scan: async (clusterId) => inner.scan(door.toClusters(clusterId)),
    request: async (request) => inner.request({ ...request, clusterId: door.toClusters(request.clusterId) }),
    plan: async (request) => inner.plan({ ...request, clusterId: door.toClusters(request.clusterId) }),
    cancel: async (runId) => inner.cancel(await door.toRun(runId)),
    retry: async (runId, trigger) => inner.retry(await door.toRepeatedRun(runId), trigger),
    pause: async (clusterId, by) => inner.pause(door.toCluster(clusterId), by),
    resume: async (clusterId) => inner.resume(door.toCluster(clusterId)),
    setPolicy: async (change) => inner.setPolicy({ ...change, clusterId: door.toCluster(change.clusterId) }),
    resetPolicy: async (clusterId) => inner.resetPolicy(door.toCluster(clusterId)),
    removeReplicas: async (request) =>
      inner.removeReplicas({ ...request, clusterId: door.toCluster(request.clusterId) }),
  };
}

/** A link is for who has both of its clusters. */
function guardLinks(inner: LinkService, { clusters }: Caller, door: Door): LinkService {
  const isThere = ({ from, to }: Pick<Link, 'from' | 'to'>) =>
    clusters === null || (clusters.includes(from) && clusters.includes(to));
  const toEnd = (id: string | undefined) => (id === undefined ? undefined : door.toCluster(id));
  const toName = ({ from, to }: LinkName) => ({ from: door.toCluster(from), to: door.toCluster(to) });
  return {
    list: async () => (await inner.list()).filter(isThere),
    set: async (name, rules) => inner.set(toName(name), rules),
    tryOut: async (name, rules) => inner.tryOut(toName(name), rules),
    reset: async (name) => inner.reset(toName(name)),
    plan: async ({ from, to }) => {
      const plans = await inner.plan({ from: toEnd(from), to: toEnd(to) });
      return plans.filter(({ plan }) => isThere(plan));
    },
  };
}

function guardClasses(inner: ClassService, door: Door): ClassService {
  const toClass = async <Input extends { readonly classId: number }>(input: Input) => ({
    ...input,
    classId: await door.toClass(input.classId),
  });
  return {
    createClass: async (input) => inner.createClass({ ...input, clusterId: door.toCluster(input.clusterId) }),
    previewClass: async (input) =>
      inner.previewClass({ ...input, clusterId: door.toCluster(input.clusterId) }),
    deployClass: async (input) => inner.deployClass(await toClass(input)),
    addStudents: async (input) => inner.addStudents(await toClass(input)),
    resetStudent: async (input) => inner.resetStudent(await toClass(input)),
    deleteClass: async (input) => inner.deleteClass(await toClass(input)),
    registerClassTemplate: async (input) =>
      inner.registerClassTemplate({
        ...(await toClass(input)),
        clusterId: door.toCluster(input.clusterId),
      }),
    attachMachine: async (input) => inner.attachMachine(await toClass(input)),
  };
}
