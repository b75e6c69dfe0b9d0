/** Reports what `inventory/rebuilds/` has found: a guest that the nodes wait for, and a rebuild without its pool. */
import { createProblem, type Problem } from '../../domain/problem.ts';
import { createRemedy, mutationStep, shellStep } from '../../domain/remedy.ts';
import { parsePoolClaim } from '../../inventory/rebuilds/pool-claim.ts';
import { unrelatedPrefix } from '../../inventory/rebuilds/unconverted.ts';
import { toRowKind } from '../../inventory/template-rows.ts';
import { quoteShell } from '../../lib/shell.ts';
import {
  isAvailable,
  readEvaluation,
  type ClusterEvaluation,
  type RecordedNamesake,
  type SharedName,
} from '../placements/index.ts';
import { formatGuest, type ProblemSource, type Topic } from './problem.ts';
import { createRenameStep } from './template-remedies.ts';

/** Lists the older originals that wait for the rebuild of a deleted one. Its manual copies stay in use. */
export function listHeldBack({ current, namesakes }: SharedName): NonNullable<RecordedNamesake['row']>[] {
  const { rebuild } = current ?? {};
  if (!rebuild) return [];
  return namesakes
    .filter((item) => item.standing === 'DISPLACED' && isAvailable(item))
    .filter(({ hasYielded, node }) => hasYielded || rebuild.nodes.includes(node ?? ''))
    .flatMap(({ row }) => row ?? []);
}

function listAwaitedRebuilds({ id: clusterId, sharedNames }: ClusterEvaluation): Problem[] {
  return sharedNames.flatMap((shared) => {
    const { name, current } = shared;
    const [older] = listHeldBack(shared);
    // The guest that a link's target waits for is in the source cluster.
    if (!current?.rebuild || !older || current.clusterId !== undefined) return [];
    const guest = { name: 'Guest', ...current.rebuild, kind: toRowKind(current.kind) };
    const problem = createProblem(
      { clusterId, node: guest.node },
      {
        kind: 'PENDING',
        code: 'REBUILD_AWAITED',
        subject: 'templates',
        discriminator: current.vmid,
        title: 'Waiting for a rebuild',
        summary: `${formatGuest(guest)} looks like the rebuild of the deleted ${name} (${current.vmid}). For up to two hours after that deletion, the nodes do not return to the older ${formatGuest(older)}`,
        remedies: [
          createRemedy(`If ${guest.vmid} is the rebuild, convert it to a template when it is ready`),
          createRemedy(
            `To return to ${older.vmid} now, delete ${guest.vmid}, or give it this name`,
            createRenameStep({ ...guest, name: unrelatedPrefix }),
            mutationStep('scanCluster', { clusterId }),
          ),
        ],
      },
    );
    return { ...problem, templateName: name };
  });
}

/** Warns if someone loses or gains access because the template that has a pool's name is not in that pool. */
const readOmittedPools: ProblemSource = async (store, clusterIds, clock) => {
  const { clusters } = await readEvaluation({ store, clock });
  const ids = clusters
    .filter(({ id }) => clusterIds.includes(id))
    .flatMap(({ originals }) => originals)
    .filter(({ profile, sourceClusterId }) => profile.inheritedPool !== undefined && sourceClusterId === null)
    .filter(({ standing = 'CURRENT', versionId }) => standing === 'CURRENT' && versionId === null)
    .map(({ id }) => id);
  if (ids.length === 0) return [];
  const rows = await store.prisma.template.findMany({ where: { id: { in: ids } }, orderBy: { vmid: 'asc' } });
  return rows.flatMap((row) => {
    const { inherited, affected } = parsePoolClaim(row.poolClaim) ?? {};
    if (!inherited || !affected) return [];
    // A replica that stayed outside the pool would be copied again.
    const replicas = (clusters.find(({ id }) => id === row.clusterId)?.currentReplicas ?? [])
      .filter(({ sourceVmid, pool }) => sourceVmid === row.vmid && pool === null)
      .map(({ vmid }) => vmid);
    const command = `pveum pool modify ${quoteShell(inherited.pool)} --vms ${[row.vmid, ...replicas].join(',')}`;
    const guests = replicas.length > 0 ? `${row.vmid} and its replicas` : row.vmid;
    return createProblem(row, {
      kind: 'DEGRADED',
      code: 'POOL_OMITTED',
      subject: 'templates',
      title: 'Rebuild is not in its pool',
      summary: `${formatGuest(row)} replaces a template of pool ${inherited.pool}, but is in no pool, so ${affected.account} ${affected.effect} access`,
      remedies: [createRemedy(`Put ${guests} into pool ${inherited.pool}`, shellStep(null, command))],
    });
  });
};

export const rebuildTopic: Topic = { rules: [listAwaitedRebuilds], sources: [readOmittedPools] };
