import type { Command } from 'commander';
import { throwOnUserErrors, type ApiClient } from '../../api/client.ts';
import { addApiOptions, withApi, type ApiOptions } from '../../api/connection.ts';
import { graphql } from '../../api/graphql.ts';
import type { CliContext } from '../../context.ts';
import { CommandFailed, noClustersError } from '../../errors.ts';
import { writeBlocks, writeJson } from '../../output/writer.ts';
import { clusterFields, describeClusters, listClusters, type ClusterView } from './view.ts';

interface ScanOptions extends ApiOptions {
  readonly cluster?: string;
}

const scanDocument = graphql(
  `
    mutation ($input: ScanClusterInput!) {
      scanCluster(input: $input) {
        cluster {
          ...ClusterFields
        }
        userErrors {
          code
          message
        }
      }
    }
  `,
  [clusterFields],
);

/** What scanning one cluster came to. */
export interface ScanOutcome {
  readonly clusterId: string;
  readonly cluster: ClusterView | null;
  readonly error?: string;
}

/** `hub scan`: looks what is there. */
export function registerScan(program: Command, surroundings: CliContext): void {
  const command = program
    .command('scan')
    .description('look at the clusters and record what is there')
    .option('--cluster <id>', 'only this cluster');
  addApiOptions(command).action(async (options: ScanOptions) => {
    const outcomes = await withApi(options, { ...surroundings, needsClusters: true }, (api) =>
      scanClusters(api, options.cluster),
    );
    printScan(outcomes, options, surroundings);
  });
}

/** Scans one cluster, or every configured one side by side. */
export async function scanClusters(api: ApiClient, clusterId?: string): Promise<ScanOutcome[]> {
  const ids =
    clusterId === undefined ? (await listClusters(api)).map((cluster) => cluster.clusterId) : [clusterId];
  if (ids.length === 0) throw noClustersError();
  return Promise.all(ids.map((id) => scanCluster(api, id)));
}

async function scanCluster(api: ApiClient, clusterId: string): Promise<ScanOutcome> {
  const answer = await api.request(scanDocument, { input: { clusterId } });
  const { cluster, userErrors } = answer.scanCluster;
  const isUnreachable = userErrors[0]?.code === 'CLUSTER_UNREACHABLE';
  if (!isUnreachable) throwOnUserErrors(userErrors);
  return { clusterId, cluster, error: userErrors[0]?.message ?? cluster?.lastErrorMessage ?? undefined };
}

/** Prints what was scanned, and fails when a cluster could not be. */
export function printScan(
  outcomes: readonly ScanOutcome[],
  options: ApiOptions,
  surroundings: CliContext,
): void {
  if (options.json) writeJson(surroundings.stdout, outcomes);
  const clusters = outcomes.flatMap((outcome) => outcome.cluster ?? []);
  if (!options.json) writeBlocks(surroundings, describeClusters(clusters));
  const faults = outcomes.filter((outcome) => outcome.error !== undefined);
  if (faults.length === 0) return;
  throw new CommandFailed(
    'CLUSTER_UNREACHABLE',
    faults.map((one) => `${one.clusterId}: ${one.error ?? ''}`).join('\n'),
  );
}
