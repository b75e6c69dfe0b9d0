import { finalPhases } from '../../jobs/index.ts';
import type { Database } from '../../store/database.ts';

/** What the store knows that keeps an original from being removed, as words for programs. */
export type DependentCode = 'HAS_REPLICAS' | 'USED_BY_CLASS' | 'BEING_COPIED';

/** Why an original stays, whatever Proxmox says. */
export interface DependentBlocker {
  code: DependentCode;
  message: string;
}

/** What is made of an original, or being made, as far as the store knows: replicas and bases go before it. */
export async function findDependentBlocker(
  database: Pick<Database, 'template' | 'class' | 'replicationStep'>,
  { clusterId, vmid }: { clusterId: string; vmid: number },
): Promise<DependentBlocker | undefined> {
  const copies = await database.template.findMany({
    where: { clusterId, sourceVmid: vmid, state: { not: 'MISSING' } },
    select: { vmid: true },
    orderBy: { vmid: 'asc' },
  });
  if (copies.length > 0) return describeDependentCopies(vmid, copies);
  const [user] = await database.class.findMany({
    where: { clusterId, sourceVmid: vmid, state: { not: 'DELETED' } },
    select: { name: true },
    orderBy: { id: 'asc' },
  });
  if (user) return { code: 'USED_BY_CLASS', message: `Original ${vmid} stays: class ${user.name} uses it.` };
  const copying = await database.replicationStep.count({
    where: {
      clusterId,
      kind: { not: 'REMOVE' },
      phase: { notIn: [...finalPhases] },
      OR: [{ sourceVmid: vmid }, { copyVmid: vmid }],
    },
  });
  if (copying === 0) return undefined;
  return { code: 'BEING_COPIED', message: `Original ${vmid} stays for now: it is being copied.` };
}

/** Replicas go first, by the rules that hold for them. */
export function describeDependentCopies(
  vmid: number,
  copies: readonly { readonly vmid: number }[],
): DependentBlocker {
  const list = copies.map((copy) => copy.vmid).join(', ');
  return {
    code: 'HAS_REPLICAS',
    message: `Original ${vmid} stays as long as copies of it are there: ${list}.`,
  };
}
