/** Warns about what a new policy names, but the cluster lacks or cannot use. */
import { whereActsAsOriginal } from '../../domain/template-role.ts';
import type { EngineCluster } from '../../jobs/index.ts';
import { didYouMean } from '../../lib/suggestions.ts';
import { listPools, readPrivileges } from '../../proxmox/endpoints/access.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import { requiredTo } from '../../proxmox/privileges.ts';
import { findUnknownPolicyNames, type ReplicationPolicy } from '../placements/index.ts';
import { listIdleExclusions, listUnusableStorages, type PolicyEdit } from './plan/policy-warnings.ts';
import type { ReplicationRuntime } from './runtime.ts';

/** Compares the policy with the last scan. Scans list no pools, so Proxmox is asked for a new pool, and in a dry run. */
export async function checkPolicy(
  { store: { prisma } }: ReplicationRuntime,
  cluster: EngineCluster,
  edit: PolicyEdit & { readonly dryRun: boolean },
): Promise<string[]> {
  const { policy, replaced, dryRun } = edit;
  const checksPool = dryRun || policy.pool !== replaced.pool;
  const where = { clusterId: cluster.id };
  const nodes = (await prisma.node.findMany({ where, select: { name: true } })).map(({ name }) => name);
  const storages = await prisma.storage.findMany({ where: { ...where, enabled: true } });
  const templates = await prisma.template.findMany({
    where: { ...where, ...whereActsAsOriginal, state: { not: 'MISSING' } },
    select: { vmid: true, name: true, tags: true, pool: true },
  });
  const storageNames = [...new Set(storages.map(({ name }) => name))];
  return [
    ...findUnknownPolicyNames(policy, { nodes, storages: storageNames, templates }),
    ...listUnusableStorages(policy, { nodes, storages }),
    ...listIdleExclusions(edit, templates),
    ...(checksPool ? ((await ignoreProxmoxError(checkPool(cluster, policy))) ?? []) : []),
  ];
}

async function checkPool({ client }: EngineCluster, { pool }: ReplicationPolicy): Promise<string[]> {
  if (pool === undefined) return [];
  const path = `/pool/${pool}`;
  const held = await readPrivileges(client, [path]);
  const pools = await listPools(client);
  const subject = `The policy's pool refers to pool "${pool}", which`;
  if (!pools.includes(pool)) {
    // Without this privilege, the list omits existing pools.
    const doubt = held.has(requiredTo.readPools)
      ? ''
      : `, or on which the account lacks ${requiredTo.readPools}`;
    return [`${subject} does not exist in the cluster${doubt}${didYouMean(pool, pools)}`];
  }
  const mayCreate = [held, await readPrivileges(client, ['/vms'])].some((set) =>
    set.has(requiredTo.createGuests),
  );
  return mayCreate
    ? []
    : [`${subject} cannot be used: the account lacks ${requiredTo.createGuests} on ${path}`];
}
