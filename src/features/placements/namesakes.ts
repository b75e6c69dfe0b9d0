/** Records the two facts about aliases that the inventory of templates does not show. */
import { z } from 'zod';
import type { ClusterObservation } from '../../inventory/observation.ts';
import type { Store } from '../../store/store.ts';
import { aliasRulesSchema, expandAlias, listAliases } from './aliases.ts';

export const namesakesSchema = z.array(z.object({ vmid: z.int(), node: z.string(), name: z.string() }));

/** A guest that has the name of an alias without having got it from Template Hub. */
export type Namesake = z.output<typeof namesakesSchema>[number];

/** Stores the guests that are not templates and have the name of any family's alias. Writes only if they changed. */
export async function recordNamesakes({
  store,
  observation: { clusterId: id, nodes, guests, templates },
}: {
  store: Store;
  observation: ClusterObservation;
}): Promise<void> {
  const families = await store.prisma.family.findMany({ where: { dormant: false }, select: { spec: true } });
  if (families.length === 0) return;
  const aliases = families.flatMap(({ spec }) =>
    Object.values(listAliases(aliasRulesSchema.parse(JSON.parse(spec)))),
  );
  const names = new Set(aliases.flatMap((alias) => nodes.map(({ name }) => expandAlias(alias, name))));
  const tracked = new Set(templates.map(({ vmid }) => vmid));
  const namesakes = JSON.stringify(
    guests.flatMap(({ vmid, node, name = '' }) =>
      names.has(name) && !tracked.has(vmid) ? { vmid, node, name } : [],
    ),
  );
  if ((await store.prisma.cluster.count({ where: { id, namesakes } })) === 0)
    await store.transaction(({ cluster }) => cluster.update({ where: { id }, data: { namesakes } }));
}

/** Remembers the aliases that are in use in a cluster, so that a namesake cannot stop them while they have no holder. */
export async function recordUsedAliases(
  store: Pick<Store, 'transaction'>,
  id: string,
  aliases: readonly string[],
): Promise<void> {
  const data = { usedAliases: JSON.stringify(aliases) };
  await store.transaction(({ cluster }) => cluster.update({ where: { id }, data }));
}
