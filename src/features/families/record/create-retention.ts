import type { FamilyLookup } from '../../../inventory/lineage/successor.ts';
import type { LeavingOriginal, Retention } from '../../replication/retention.ts';
import type { Database } from '../../../store/database.ts';
import type { Store } from '../../../store/store.ts';
import type { Clock } from '../../../lib/clock.ts';
import { createAssigner } from '../rules/assign-originals.ts';
import { isValidVersion } from '../rules/compare-versions.ts';
import { parseStoredFamily } from '../rules/family-spec.ts';
import { findLastDay } from '../rules/find-leaving.ts';
import { lockFamilies } from './lock-families.ts';
import { recordFamilies } from './record-families.ts';

/** Tells replication which originals their families give up. */
export function createRetention(tools: { store: Store; clock: Clock }): Retention {
  const { prisma } = tools.store;
  return {
    loadFamilyLookup: (clusterId) => loadFamilyLookup(prisma, clusterId),
    list: (clusterId) => readLeaving(prisma, clusterId),
    confirm: async ({ clusterId, vmid }) => {
      // Whoever moves a channel now is waited for; whoever comes later sees that the original is being removed.
      await tools.store.transaction(lockFamilies);
      // Rules and versions may be others than at the last scan.
      await recordFamilies(tools);
      return (await readLeaving(prisma, clusterId)).find((original) => original.vmid === vmid);
    },
  };
}

async function loadFamilyLookup(
  database: Pick<Database, 'family'>,
  clusterId: string,
): Promise<FamilyLookup> {
  const rows = await database.family.findMany({
    where: { dormant: false },
    orderBy: [{ place: 'asc' }, { id: 'asc' }],
    select: { spec: true },
  });
  const specs = rows.map(({ spec }) => parseStoredFamily(spec));
  let assign: ReturnType<typeof createAssigner> | undefined;
  return (template) => {
    // Most scans need no lookup, so the patterns are compiled on first use.
    assign ??= createAssigner(specs);
    // The build time does not affect membership.
    const { family, version } = assign({ clusterId, ...template, builtAt: new Date(0) }) ?? {};
    const spec = specs.find(({ name }) => name === family);
    return spec && version !== undefined && isValidVersion(spec.version.order, version) ? family : undefined;
  };
}

async function readLeaving(
  database: Pick<Database, 'leavingOriginal'>,
  clusterId: string,
): Promise<LeavingOriginal[]> {
  const isOriginal = { clusterId, state: 'PRESENT', isReplica: false, isClassTemplate: false } as const;
  const version = { retiredAt: { not: null }, channels: { none: {} } };
  const rows = await database.leavingOriginal.findMany({
    where: { template: { ...isOriginal, version } },
    include: { template: { include: { version: { include: { family: true } } } } },
    orderBy: { templateId: 'asc' },
  });
  return rows.flatMap(({ name, generation, since, template }) => {
    const { vmid, tags, version: own } = template;
    const isSame = template.name === name && template.generation === generation;
    if (!own || !isSame) return [];
    const spec = parseStoredFamily(own.family.spec);
    if (!spec.removeOriginals) return [];
    const goesAt = findLastDay(spec, { since });
    return [{ vmid, name, generation, tags, family: own.family.name, version: own.name, goesAt }];
  });
}
