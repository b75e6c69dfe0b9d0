import type { Cluster, PrismaClient } from '../../../../prisma/types.ts';
import { explainUnknownCluster, loadClusterPreference, whereListed } from '../../../store/clusters.ts';
import type { GraphqlContext } from '../../context.ts';
import { RequestError } from '../../errors.ts';
import { builder } from '../builder.ts';
import { defineInput } from '../inputs.ts';
import { MutationError } from '../payloads.ts';

/**
 * Returns the ID of the cluster that has a template with this VMID, or undefined if there is none. Missing
 * templates count only if no cluster still has one.
 *
 * @throws {RequestError} `BAD_USER_INPUT` if several of the caller's clusters match.
 */
export async function findClusterOfTemplate(
  { template }: PrismaClient,
  vmid: number,
): Promise<string | undefined> {
  const listed = await template.findMany({
    where: { ...whereListed, vmid },
    select: { clusterId: true, missingSince: true },
  });
  const rows = listed.filter(await loadClusterPreference({ template }, { vmid }));
  const present = rows.filter(({ missingSince }) => missingSince === null);
  const ids = [...new Set((present.length > 0 ? present : rows).flatMap(({ clusterId }) => clusterId ?? []))];
  if (ids.length <= 1) return ids[0];
  const message = `Several clusters have a template ${vmid}. Set "clusterId" to one of: ${ids.toSorted().join(', ')}.`;
  throw new RequestError('BAD_USER_INPUT', message);
}

/** Returns the given cluster ID, or else that of the template. @throws {MutationError} `TEMPLATE_NOT_FOUND` */
export async function locateTemplate(prisma: PrismaClient, vmid: number, clusterId?: string | null) {
  const found = clusterId ?? (await findClusterOfTemplate(prisma, vmid));
  if (found !== undefined) return found;
  throw new MutationError('TEMPLATE_NOT_FOUND', `No cluster has a template ${vmid}.`, ['input', 'vmid']);
}

/** Arguments shared by queries that can filter by cluster. */
export const clusterArguments = builder.args((t) => ({
  clusterIp: t.string({
    description: 'Restricts the results to clusters with this host name or IP address (without a port).',
  }),
  clusterId: t.string({
    description: 'Filter by cluster ID. Takes precedence over `clusterIp`.',
  }),
}));

/** Defines a mutation input that contains only a cluster ID. */
export function defineClusterInput(mutation: string) {
  return defineInput(mutation, (t) => ({
    clusterId: t.string({ required: true, description: 'Cluster ID, as defined in the clusters file.' }),
  }));
}

/** Loads a cluster by ID. @throws {MutationError} `CLUSTER_NOT_FOUND` */
export async function readCluster(clusterId: string, { prisma }: GraphqlContext): Promise<Cluster> {
  const cluster = await prisma.cluster.findUnique({ where: { id: clusterId } });
  if (cluster) return cluster;
  throw new MutationError('CLUSTER_NOT_FOUND', await explainUnknownCluster(prisma, clusterId));
}
