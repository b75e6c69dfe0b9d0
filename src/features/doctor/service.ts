import type { ClusterConfig } from '../../config/config.ts';
import type { Problem } from '../../domain/problem.ts';
import { presentFirstRemedy } from '../../domain/remedy-commands.ts';
import { describeUnknownCluster } from '../../domain/unknown-cluster.ts';
import type { DuplicateClusterGuard } from '../../inventory/duplicate-clusters.ts';
import { JobError } from '../../jobs/index.ts';
import type { Store } from '../../store/store.ts';
import type { ReplicationPolicy } from '../placements/index.ts';
import { checkHosts } from './checks/hosts.ts';
import { checkLinks, type LinkDiagnosis } from './checks/links.ts';
import { withDiagnosticClient, type DiagnosticClientOptions } from './client.ts';
import { diagnoseCluster } from './diagnosis.ts';
import { applyAcknowledgements, checkProblems, explainCheck, type CheckResult } from './results.ts';

/** Diagnoses problems that prevent replication. */
export interface Doctor {
  /**
   * Checks a cluster, its outgoing links and its recorded problems. An unreachable cluster is reported as a
   * failed check. Concurrent calls share one diagnosis. Pass the caller's scoped store to hide
   * inaccessible clusters.
   *
   * @throws {JobError} `CLUSTER_NOT_FOUND`
   */
  diagnose(clusterId: string, store?: Store): Promise<readonly CheckResult[]>;
}

export interface DoctorOptions extends DiagnosticClientOptions {
  readonly store: Store;
  readonly clusters: readonly ClusterConfig[];
  readonly guard: DuplicateClusterGuard['guard'];
  /** Returns the effective policy, or undefined to use the policy in the cluster's configuration. */
  findPolicy(clusterId: string): Promise<ReplicationPolicy | undefined>;
  /** Lists the problems that status reports for a cluster, within the store's access scope. */
  listProblems(store: Store, clusterId: string): Promise<Problem[]>;
  /** Checks the outgoing links of a cluster. */
  diagnoseLinks(clusterId: string): Promise<readonly LinkDiagnosis[]>;
  /** Checks the preconditions of the cloud image builds in a cluster. */
  diagnoseBuilds(clusterId: string): Promise<readonly CheckResult[]>;
}

/** Creates the diagnostics service for the configured clusters. */
export function createDoctor(options: DoctorOptions): Doctor {
  const inFlight = new Map<string, Promise<DiagnosisResult>>();
  return {
    diagnose: async (clusterId, store = options.store) => {
      const cluster = findCluster(options, clusterId);
      const diagnosis =
        inFlight.get(clusterId) ?? runDiagnosis(cluster, options).finally(() => inFlight.delete(clusterId));
      inFlight.set(clusterId, diagnosis);
      const { checks, links } = await diagnosis;
      const visibleLinks = links.filter(
        ({ toClusterId }) => store.scope?.clusters?.includes(toClusterId) ?? true,
      );
      const listed = await options.listProblems(store, clusterId);
      const problems = listed.map((problem) => ({ ...problem, ...presentFirstRemedy(problem) }));
      return [
        ...applyAcknowledgements(checks, problems),
        ...checkLinks(visibleLinks),
        ...checkProblems(problems).map((finding) => ({ ...finding, message: explainCheck(finding) })),
      ];
    },
  };
}

function findCluster({ clusters }: DoctorOptions, clusterId: string): ClusterConfig {
  const cluster = clusters.find(({ id }) => id === clusterId);
  if (cluster) return cluster;
  const ids = clusters.map(({ id }) => id);
  throw new JobError('CLUSTER_NOT_FOUND', describeUnknownCluster(clusterId, ids));
}

interface DiagnosisResult {
  readonly checks: readonly CheckResult[];
  /** Diagnostic results for all outgoing links, including links that the caller is not allowed to view. */
  readonly links: readonly LinkDiagnosis[];
}

async function runDiagnosis(cluster: ClusterConfig, options: DoctorOptions): Promise<DiagnosisResult> {
  const { id } = cluster;
  const hosts = await checkHosts(cluster, options, (read) => read(options.store));
  // The other checks might describe the wrong cluster.
  if (hosts.some(({ severity }) => severity === 'ERROR')) return { checks: hosts, links: [] };
  const policy = await options.findPolicy(id);
  const checks = await withDiagnosticClient(cluster, options, (client) =>
    diagnoseCluster(cluster, client, policy, (read) => read(options.store)),
  );
  const links = await options.diagnoseLinks(id);
  return { checks: [...checks, ...hosts, ...(await options.diagnoseBuilds(id))], links };
}
