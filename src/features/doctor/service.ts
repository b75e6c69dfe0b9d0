import type { ClusterConfig } from '../../config/config.ts';
import type { DuplicateClusterGuard } from '../../inventory/duplicate-clusters.ts';
import { JobError } from '../../jobs/index.ts';
import type { Clock, Random } from '../../lib/clock.ts';
import { describeUnknownCluster } from '../../lib/suggestions.ts';
import type { Store } from '../../store/store.ts';
import type { ReplicationPolicy } from '../replication/index.ts';
import { checkLeftoverGuests } from './checks/leftover-guests.ts';
import { checkLinks, type LinkDiagnosis } from './checks/links.ts';
import { withDiagnosticClient } from './client.ts';
import { diagnoseCluster } from './diagnosis.ts';
import type { DoctorCheck } from './types.ts';

/** Finds what keeps replication from working. */
export interface Doctor {
  /**
   * Looks at a cluster from all sides, and at what the store knows to hang there. A cluster that does not answer is a
   * finding. Whoever asks while a look is under way waits for the same. Links are told of where the caller sees the cluster
   * that they lead to; unless told, they see all.
   *
   * @throws {ReplicationError} CLUSTER_NOT_FOUND
   */
  diagnose(clusterId: string, sees?: (clusterId: string) => boolean): Promise<readonly DoctorCheck[]>;
}

/** What a doctor works with. */
export interface DoctorOptions {
  readonly store: Store;
  readonly clusters: readonly ClusterConfig[];
  readonly guard: DuplicateClusterGuard['guard'];
  /** The policy that holds for a cluster; undefined for the one in its entry. */
  findPolicy(clusterId: string): Promise<ReplicationPolicy | undefined>;
  /** Looks at the links that lead away from a cluster. */
  diagnoseLinks(clusterId: string): Promise<readonly LinkDiagnosis[]>;
  readonly clock: Clock;
  readonly random: Random;
}

/** Makes a doctor for the configured clusters. */
export function createDoctor(options: DoctorOptions): Doctor {
  const looks = new Map<string, Promise<DiagnosisResult>>();
  return {
    diagnose: async (clusterId, sees = () => true) => {
      const cluster = findCluster(options, clusterId);
      const look =
        looks.get(clusterId) ?? runDiagnosis(cluster, options).finally(() => looks.delete(clusterId));
      looks.set(clusterId, look);
      const { checks, links, leftovers } = await look;
      const told = links.filter(({ toClusterId }) => sees(toClusterId));
      return [...checks, ...checkLinks(told), ...leftovers];
    },
  };
}

function findCluster({ clusters }: DoctorOptions, clusterId: string): ClusterConfig {
  const cluster = clusters.find(({ id }) => id === clusterId);
  if (cluster) return cluster;
  const ids = clusters.map(({ id }) => id);
  throw new JobError('CLUSTER_NOT_FOUND', describeUnknownCluster(clusterId, ids));
}

/** What was found, for whoever asked. */
interface DiagnosisResult {
  readonly checks: readonly DoctorCheck[];
  /** What leads to other clusters, which are not there for everybody. */
  readonly links: readonly LinkDiagnosis[];
  readonly leftovers: readonly DoctorCheck[];
}

async function runDiagnosis(cluster: ClusterConfig, options: DoctorOptions): Promise<DiagnosisResult> {
  const { id } = cluster;
  const policy = await options.findPolicy(id);
  const checks = await withDiagnosticClient(cluster, options, (client) =>
    diagnoseCluster(cluster, client, policy),
  );
  const links = await options.diagnoseLinks(id);
  const guests = await options.store.prisma.looseGuest.findMany({
    where: { clusterId: id },
    orderBy: { vmid: 'asc' },
  });
  return { checks, links, leftovers: checkLeftoverGuests(id, guests) };
}
