import type { Command } from 'commander';
import { toSingleLine } from '../../../telemetry/printable.ts';
import { throwOnUserErrors, type ApiClient } from '../../api/client.ts';
import { addApiOptions, withApi, type ApiOptions, type ClusterOptions } from '../../api/connection.ts';
import { graphql, mutation } from '../../api/graphql.ts';
import type { CliContext } from '../../context.ts';
import { CommandFailed, noClustersError } from '../../errors.ts';
import { formatExamples } from '../../help.ts';
import { writeBlocks, writeJson } from '../../output/writer.ts';
import { clusterFields, describeClusters, listClusters, type ClusterView } from './view.ts';

const scanDocument = graphql(
  mutation('scanCluster', 'cluster { ...ClusterFields } userErrors { code message }'),
  [clusterFields],
);

export interface ScanOutcome {
  readonly clusterId: string;
  readonly cluster: ClusterView | null;
  readonly error?: string;
}

export function registerScan(command: Command, context: CliContext): void {
  command
    .option('--cluster <id>', 'scan only the cluster with this ID')
    .addHelpText('after', formatExamples('scan --cluster lab'));
  addApiOptions(command).action(async (options: ClusterOptions) => {
    const outcomes = await withApi(options, { ...context, needsClusters: true }, (api) =>
      scanClusters(api, options.cluster),
    );
    printScan(outcomes, options, context);
  });
}

/** Scans one cluster, or all configured clusters concurrently. */
export async function scanClusters(api: ApiClient, clusterId?: string): Promise<ScanOutcome[]> {
  const ids =
    clusterId === undefined ? (await listClusters(api)).map((cluster) => cluster.clusterId) : [clusterId];
  if (ids.length === 0) throw noClustersError();
  return Promise.all(ids.map((id) => scanCluster(api, id)));
}

async function scanCluster(api: ApiClient, clusterId: string): Promise<ScanOutcome> {
  const { cluster, userErrors } = (await api.request(scanDocument, { input: { clusterId } })).payload;
  const isUnreachable = userErrors[0]?.code === 'CLUSTER_UNREACHABLE';
  if (!isUnreachable) throwOnUserErrors(userErrors);
  return { clusterId, cluster, error: userErrors[0]?.message ?? cluster?.lastErrorMessage ?? undefined };
}

/** Prints scan results. @throws {CommandFailed} `CLUSTER_UNREACHABLE` if any scan failed. */
export function printScan(outcomes: readonly ScanOutcome[], options: ApiOptions, context: CliContext): void {
  if (options.json) writeJson(context.stdout, outcomes);
  const clusters = outcomes.flatMap((outcome) => outcome.cluster ?? []);
  if (!options.json) writeBlocks(context, describeClusters(clusters));
  const failures = outcomes.filter((outcome) => outcome.error !== undefined);
  if (failures.length === 0) return;
  throw new CommandFailed(
    'CLUSTER_UNREACHABLE',
    failures.map((failure) => `${failure.clusterId}: ${toSingleLine(failure.error ?? '')}`).join('\n'),
  );
}
