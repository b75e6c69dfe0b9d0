import type { Cluster, PrismaClient } from '../../../../prisma/generated/sqlite/client.ts';
import { describeUnknownCluster, suggestAlternatives } from '../../../lib/suggestions.ts';
import { explainUnknownCluster } from '../../../store/clusters.ts';
import type { GraphqlContext } from '../../context.ts';
import { RequestError } from '../../errors.ts';
import { builder } from '../builder.ts';
import { MutationError } from '../payloads.ts';

/** Refuses the id of a cluster that the store has never heard of. @throws {RequestError} CLUSTER_NOT_FOUND */
export async function requireCluster(
  { cluster }: PrismaClient,
  { clusterId }: { readonly clusterId?: string | null },
): Promise<void> {
  if (clusterId === undefined || clusterId === null) return;
  const clusters = await cluster.findMany({ select: { id: true }, orderBy: { id: 'asc' } });
  const ids = clusters.map(({ id }) => id);
  if (ids.includes(clusterId)) return;
  throw new RequestError('CLUSTER_NOT_FOUND', describeUnknownCluster(clusterId, ids));
}

/**
 * Refuses the name of a node that a cluster does not have: a mistyped name is no node that is far from all templates. Of
 * a cluster that no scan has reached nothing is known. @throws {RequestError} BAD_USER_INPUT
 */
export async function requireNode(
  { node }: PrismaClient,
  { clusterId, name }: { readonly clusterId: string | null; readonly name: string },
): Promise<void> {
  if (clusterId === null) return;
  const nodes = await node.findMany({
    where: { clusterId },
    select: { name: true },
    orderBy: { name: 'asc' },
  });
  const names = nodes.map((one) => one.name);
  if (names.length === 0 || names.includes(name)) return;
  throw new RequestError(
    'BAD_USER_INPUT',
    `${clusterId} has no node "${name}"${suggestAlternatives(name, names)}`,
  );
}

/** Arguments of every query that can be narrowed to a cluster. */
export const clusterArguments = builder.args((t) => ({
  clusterIp: t.string({ description: 'Only in clusters with this address, a host without a port.' }),
  clusterId: t.string({
    description: 'Only in the cluster with this id of the clusters file; wins over `clusterIp`.',
  }),
}));

/** Makes the input type of a mutation that is about one cluster. */
export function defineClusterInput(name: string, description: string) {
  return builder.inputType(name, {
    description,
    fields: (t) => ({ clusterId: t.string({ required: true, description: 'Id of the clusters file.' }) }),
  });
}

/** A cluster of the store. @throws {MutationError} CLUSTER_NOT_FOUND */
export async function readCluster(clusterId: string, { prisma }: GraphqlContext): Promise<Cluster> {
  const cluster = await prisma.cluster.findUnique({ where: { id: clusterId } });
  if (cluster) return cluster;
  throw new MutationError('CLUSTER_NOT_FOUND', await explainUnknownCluster(prisma, clusterId));
}
