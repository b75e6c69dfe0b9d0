import { createProblem } from '../../domain/problem.ts';
import { createRemedy } from '../../domain/remedy.ts';
import { describeForeignHost, parseReferenceHost } from '../../inventory/host-identity.ts';
import type { ProblemSource } from './problem.ts';

/** Reports the hosts that are skipped because they are not in their entry's cluster. */
export const readForeignHosts: ProblemSource = async ({ prisma }, clusterIds) => {
  const clusters = await prisma.cluster.findMany({
    where: { id: { in: clusterIds } },
    select: { id: true, referenceHost: true },
  });
  return clusters.flatMap(({ id: clusterId, referenceHost }) => {
    const reference = parseReferenceHost(referenceHost);
    if (!reference) return [];
    return reference.foreign.map((endpoint) =>
      createProblem(
        { clusterId },
        {
          kind: 'DEGRADED',
          code: 'OTHER_CLUSTER',
          subject: 'hosts',
          discriminator: endpoint,
          title: 'Host not in the cluster',
          message: describeForeignHost(endpoint, reference),
          summary: `Host ${endpoint} is skipped, because it is not in cluster ${clusterId}`,
          remedies: [
            createRemedy(
              'Under "host" in the clusters file, list only nodes of this cluster, then reload the server',
            ),
          ],
        },
      ),
    );
  });
};
