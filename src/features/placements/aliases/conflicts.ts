/**
 * Finds conflicting guests: guests that are named like an alias, although Template Hub did not give them that name. Also
 * stores two facts that the template rows do not contain: the conflicting guests that are not templates, and the aliases
 * that have ever been used in a cluster.
 */
import { z } from 'zod';
import { findAliasClash, type AliasedFamily } from '../../../domain/alias-scope.ts';
import type { ClusterObservation } from '../../../inventory/observation.ts';
import type { Store } from '../../../store/store.ts';
import { aliasRulesSchema, expandAlias, listAliases } from './alias.ts';

export const conflictingGuestsSchema = z.array(
  z.object({ vmid: z.int(), node: z.string(), name: z.string() }),
);

/** A guest that has the name of an alias without having got it from Template Hub. */
export type ConflictingGuest = z.output<typeof conflictingGuestsSchema>[number];

/**
 * Returns a function that lists the conflicting guests of an alias, sorted by VMID.
 *
 * @param guests - The guests to search. `isManaged` means that Template Hub has named the guest or may rename it.
 *   Such a guest never counts as a conflicting guest.
 */
export function createConflictingGuestFinder<Guest extends ConflictingGuest>(
  nodes: readonly { name: string }[],
  guests: readonly (Guest & { isManaged?: boolean })[],
): (alias: string) => Guest[] {
  const byName = Map.groupBy(
    guests.filter(({ isManaged }) => !isManaged),
    ({ name }) => name,
  );
  return (alias) =>
    [...new Set(nodes.map(({ name }) => expandAlias(alias, name)))]
      .flatMap((name) => byName.get(name) ?? [])
      .sort((a, b) => a.vmid - b.vmid);
}

interface AliasConflictInput {
  /** The name of the family that wants the alias. The family need not exist in the database yet. */
  readonly name: string;
  readonly scan: Pick<ClusterObservation, 'clusterId' | 'nodes' | 'guests' | 'templates'>;
  readonly families: readonly AliasedFamily[];
}

/**
 * Checks whether an alias is free in a scanned cluster. If another family or a guest already uses the name, returns
 * a message that identifies them, without a final period.
 */
export function findAliasConflict(
  alias: string,
  { name: family, scan, families }: AliasConflictInput,
): { code: 'FAMILY' | 'GUEST'; message: string } | undefined {
  const wanted = { name: family, aliases: { alias }, source: { cluster: scan.clusterId } };
  const clash = findAliasClash(wanted, families);
  if (clash) return { code: 'FAMILY', message: clash };
  const templates = new Map(scan.templates.map((template) => [template.vmid, template]));
  const guests = scan.guests.map((guest) => {
    const { name = guest.name ?? '', details } = templates.get(guest.vmid) ?? {};
    return { ...guest, name, isManaged: (details?.assignedName ?? details?.marker) !== undefined };
  });
  const found = createConflictingGuestFinder(
    scan.nodes,
    guests,
  )(alias).map(
    ({ template, vmid, node, name }) =>
      `${template ? 'template' : 'guest'} ${vmid} on ${node} is named ${name}`,
  );
  return found.length > 0 ? { code: 'GUEST', message: found.join(', and ') } : undefined;
}

/** Returns the first variant of a taken alias that has no conflict, such as `debian-13-cloud`. */
export function suggestAlias(alias: string, findConflict: (alias: string) => unknown): string {
  for (let count = 1; ; count += 1) {
    const other = alias.replace(/(-<node>)?$/, `-cloud${count > 1 ? count : ''}$1`);
    if (!findConflict(other)) return other;
  }
}

/** Stores the guests that are named like an alias of any active family and are not templates, if they have changed. */
export async function recordConflictingGuests({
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
  const conflictingGuests = JSON.stringify(
    guests.flatMap(({ vmid, node, name = '' }) =>
      names.has(name) && !tracked.has(vmid) ? { vmid, node, name } : [],
    ),
  );
  if ((await store.prisma.cluster.count({ where: { id, namesakes: conflictingGuests } })) === 0)
    await store.transaction(({ cluster }) =>
      cluster.update({ where: { id }, data: { namesakes: conflictingGuests } }),
    );
}

/**
 * Stores the aliases that have been used in a cluster. A conflicting guest blocks only the first use of an alias. Without
 * this record, it could also block an established alias at a moment when no template has that alias.
 */
export async function recordUsedAliases(
  store: Pick<Store, 'transaction'>,
  id: string,
  aliases: readonly string[],
): Promise<void> {
  const data = { usedAliases: JSON.stringify(aliases) };
  await store.transaction(({ cluster }) => cluster.update({ where: { id }, data }));
}
