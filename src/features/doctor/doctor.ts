import type { ClusterConfig } from '../../config/config.ts';
import type { TwinGuard } from '../../inventory/twins/twin-guard.ts';
import { describeUnknownCluster } from '../../lib/unknown-cluster.ts';
import type { ReplicationPolicy } from '../replication/policy/policy.ts';
import { ReplicationError } from '../replication/replication-error.ts';
import type { Store } from '../../store/store.ts';
import type { Clock, Random } from '../../lib/clock.ts';
import type { Check } from './check.ts';
import { examineCluster } from './examine-cluster.ts';
import { judgeLinks, type ExaminedLink } from './judge-links.ts';
import { judgeLooseGuests } from './judge-loose.ts';
import { withClient } from './with-client.ts';

/** Finds what keeps replication from working. */
export interface Doctor {
  /**
   * Looks at a cluster from all sides, and at what the store knows to hang there. A cluster that does not answer is a
   * finding. Whoever asks while a look is under way waits for the same. Links are told of where the caller sees the cluster
   * that they lead to; unless told, they see all.
   *
   * @throws {ReplicationError} CLUSTER_NOT_FOUND
   */
  examine(clusterId: string, sees?: (clusterId: string) => boolean): Promise<readonly Check[]>;
}

/** What a doctor works with. */
export interface DoctorOptions {
  readonly store: Store;
  readonly clusters: readonly ClusterConfig[];
  readonly guard: TwinGuard['guard'];
  /** The policy that holds for a cluster; undefined for the one in its entry. */
  findPolicy(clusterId: string): Promise<ReplicationPolicy | undefined>;
  /** Looks at the links that lead away from a cluster. */
  examineLinks(clusterId: string): Promise<readonly ExaminedLink[]>;
  readonly clock: Clock;
  readonly random: Random;
}

/** Makes a doctor for the configured clusters. */
export function createDoctor(options: DoctorOptions): Doctor {
  const looks = new Map<string, Promise<Look>>();
  return {
    examine: async (clusterId, sees = () => true) => {
      const cluster = findCluster(options, clusterId);
      const look = looks.get(clusterId) ?? lookAt(cluster, options).finally(() => looks.delete(clusterId));
      looks.set(clusterId, look);
      const { checks, links, leftovers } = await look;
      const told = links.filter(({ toClusterId }) => sees(toClusterId));
      return [...checks, ...judgeLinks(told), ...leftovers];
    },
  };
}

function findCluster({ clusters }: DoctorOptions, clusterId: string): ClusterConfig {
  const cluster = clusters.find(({ id }) => id === clusterId);
  if (cluster) return cluster;
  const ids = clusters.map(({ id }) => id);
  throw new ReplicationError('CLUSTER_NOT_FOUND', describeUnknownCluster(clusterId, ids));
}

/** What was found, for whoever asked. */
interface Look {
  readonly checks: readonly Check[];
  /** What leads to other clusters, which are not there for everybody. */
  readonly links: readonly ExaminedLink[];
  readonly leftovers: readonly Check[];
}

async function lookAt(cluster: ClusterConfig, options: DoctorOptions): Promise<Look> {
  const { id } = cluster;
  const policy = await options.findPolicy(id);
  const checks = await withClient(cluster, options, (client) => examineCluster(cluster, client, policy));
  const links = await options.examineLinks(id);
  const guests = await options.store.prisma.looseGuest.findMany({
    where: { clusterId: id },
    orderBy: { vmid: 'asc' },
  });
  return { checks, links, leftovers: judgeLooseGuests(id, guests) };
}
