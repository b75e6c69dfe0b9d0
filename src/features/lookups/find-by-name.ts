/** The first step of a lookup by template name. */
import { whereActsAsOriginal } from '../../domain/template-role.ts';
import { hasYieldedName } from '../../inventory/assigned-name.ts';
import { wherePublished } from '../../inventory/lineage/publication.ts';
import { listCopyConditions } from '../../inventory/lineage/relatives.ts';
import { getBuildKey } from '../../inventory/revocations.ts';
import { loadClusterPreference, whereListed } from '../../store/clusters.ts';
import type { Database } from '../../store/database.ts';
import type { ClusterEvaluation } from '../placements/index.ts';
import { readUnscopedCluster } from './context.ts';
import type { ChannelContext } from './find-by-channel.ts';
import type { FoundImage, ResolutionRequest } from './plan/types.ts';
import {
  attachedReplica,
  findServable,
  findServableWithReplicas,
  whereCluster,
  type ClusterFilter,
  type ServableTemplate,
} from './servable.ts';

/**
 * Lists the templates that match a name, sorted by ID. A template matches if `name` is its name in Proxmox or its
 * regular name (see `assigned-name.ts`), or if it is a replica of an original with that regular name and has not
 * yielded it. Class templates do not count as replicas. If an original has the name, bases published from a teacher VM
 * are excluded.
 */
export async function findTemplatesByName(
  prisma: Database,
  { name, ...cluster }: ClusterFilter & { readonly name: string },
): Promise<ServableTemplate[]> {
  const inCluster = whereCluster(cluster);
  const originals = await prisma.template.findMany({
    where: { ...inCluster, name, ...whereActsAsOriginal, state: { not: 'MISSING' } },
    select: { vmid: true, clusterId: true, clusterIp: true },
  });
  const replicas = listCopyConditions(originals).map((copy) => ({ ...attachedReplica, ...copy }));
  const named = [{ name }, { proxmoxName: name }].map((match) =>
    originals.length > 0 ? { ...match, NOT: wherePublished } : match,
  );
  const found = await findServable(prisma, { ...inCluster, OR: [...named, ...replicas] });
  const mayAnswer = await loadClusterPreference(prisma, {
    ...inCluster,
    OR: [{ name }, { proxmoxName: name }],
  });
  return found.filter(mayAnswer).filter((row) => !row.isReplica || !hasYieldedName(row.proxmoxName, name));
}

/** Finds the image that a template name means at the requested location. Undefined if no template has the name. */
export async function findImageByName(
  context: ChannelContext,
  request: ResolutionRequest,
  clusterIds: readonly string[],
): Promise<FoundImage | undefined> {
  const { store, channels } = context;
  const { prisma } = store;
  const { family: name, node } = request;
  const named = await prisma.template.findMany({
    where: { ...whereListed, name, state: { notIn: ['MISSING', 'PREVIOUS'] } },
  });
  if (named.length === 0) return undefined;
  const cluster = await readUnscopedCluster(context, clusterIds);
  const passedOver = cluster ? listPassedOver(cluster, name, node) : [];
  const matches = await findTemplatesByName(prisma, { name, clusterId: clusterIds[0] });
  const usable = matches.filter(({ id }) => !passedOver.includes(id));
  // A revoked build does not hide a usable build of the same name.
  const buildIds = (usable.length > 0 ? usable : named).map(getBuildKey);
  const revocation = await prisma.revokedBuild.findFirst({
    where: { revokedFrom: { not: null }, buildId: { in: buildIds } },
  });
  const revokedFrom = revocation?.revokedFrom ?? null;
  const recordedReason = revokedFrom && (await channels.findRevocationReason(context, buildIds));
  const revokedReason = recordedReason ?? 'no reason is recorded';
  const local = typeof node === 'string' ? usable.filter((template) => template.node === node) : usable;
  const originals = [...new Set(local.map(getOriginalVmid))];
  const ids = usable.map(({ id }) => id);
  // This adds all replicas of the matching originals, including those that have yielded the name.
  const instances = await findServableWithReplicas(store, { id: { in: ids } }, request);
  return {
    pointer: { isChannel: false, version: null, revokedFrom, revokedReason, originals },
    instances: instances.filter((instance) => ids.includes(instance.id)),
  };
}

/** Returns the VMID of a replica's original, if it is known, or else the template's own VMID. */
function getOriginalVmid({ isReplica, sourceVmid, vmid }: ServableTemplate): number {
  return isReplica && sourceVmid ? sourceVmid : vmid;
}

/**
 * Lists the IDs of the originals and replicas that a lookup by name passes over. A node uses the current
 * original, or else its own stand-in, or else the displaced image until the current one has arrived.
 *
 * @param node - Without it, only the current original counts.
 */
function listPassedOver(
  { originals, sharedNames }: ClusterEvaluation,
  name: string,
  node: string | null | undefined,
): number[] {
  return sharedNames
    .filter((shared) => shared.name === name)
    .flatMap(({ namesakes }) => {
      const rows = originals.filter(({ id }) => namesakes.some(({ row }) => row?.id === id));
      const current = rows.flatMap(({ standing, placements }) =>
        standing === 'CURRENT' ? placements.filter((item) => item.node === node) : [],
      );
      const isOwnStandIn = (vmid: number | undefined) =>
        current.some(({ servedBy }) => servedBy && servedBy === vmid);
      const displaced = namesakes.filter(({ standing }) => standing === 'DISPLACED');
      const ownStandIn = displaced.find(({ row }) => isOwnStandIn(row?.vmid));
      const isServed = !node || ownStandIn !== undefined || current.some(({ isUsable }) => isUsable);
      const others = [
        ...namesakes.filter(({ standing }) => standing === 'OTHER_POOL'),
        ...displaced.filter((item) => isServed && item !== ownStandIn),
      ].flatMap(({ row, replicas }) => [row, ...replicas]);
      // Shared storage must not give a contested name to further nodes either.
      const contested = rows.filter((row) => row.standing === 'CONTESTED' && node && row.node !== node);
      return [...others, ...contested].flatMap((template) => template?.id ?? []);
    });
}
