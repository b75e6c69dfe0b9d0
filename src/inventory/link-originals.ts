/**
 * Finds the original of a link copy. Both clusters are in one database, so a scan of either cluster compares what it
 * has read with the other cluster's rows.
 */
import { z } from 'zod';
import { mapName } from '../domain/name-map.ts';
import { getTemplateRole } from '../domain/template-role.ts';
import type { GuestKind } from '../proxmox/guests/address.ts';
import type { Database } from '../store/database.ts';
import { mayHaveChangedSinceCopy, type CopyTimes } from './lineage/generation.ts';
import type { RemoteOrigin } from './lineage/marker.ts';
import {
  findRebuild,
  isSuccessor,
  readAge,
  type FamilyLookup,
  type TemplateIdentity,
} from './lineage/successors.ts';
import type { LinkedOriginal, LinkedOriginals, ObservedTemplate } from './observation.ts';
import { withBridges } from './settings.ts';
import { toRowKind, type TemplateRow } from './template-rows.ts';

const comparedSchema = z.object({
  settings: z.record(z.string(), z.string()),
  disks: z.array(z.string()),
  /** Set for a copy: the lines that Template Hub wrote in the copy's notes about its settings. */
  description: z.string().default(''),
  /** Set for an original: its network cards, and in `generations` the result of `listEquivalentGenerations`. */
  cards: z.array(z.object({ key: z.string(), bridge: z.string() })).default([]),
  generations: z.array(z.string()).default([]),
});

export type ComparedSettings = z.input<typeof comparedSchema>;

/** Parses `Template.comparedSettings`. */
export function parseComparedSettings(json: string) {
  return comparedSchema.parse(JSON.parse(json));
}

const rulesSchema = z.object({ bridge: z.record(z.string(), z.string()).default({}) });

/** Reads the recorded originals of the clusters that have a configured link to a cluster. */
export async function readLinkedOriginals(
  { linkState, template }: Pick<Database, 'linkState' | 'template'>,
  toId: string,
): Promise<LinkedOriginals | undefined> {
  const links = await linkState.findMany({ where: { toId, fileRules: { not: null } } });
  if (links.length === 0) return undefined;
  const bridges = new Map(
    links.map(({ fromId, fileRules }) => [fromId, rulesSchema.parse(JSON.parse(fileRules ?? '{}')).bridge]),
  );
  const rows = await template.findMany({
    where: { clusterId: { in: [...bridges.keys()] }, isReplica: false, comparedSettings: { not: null } },
    orderBy: { id: 'asc' },
  });
  return indexOriginals(rows, bridges);
}

/** Indexes the originals among `rows`. `bridges` has the link's bridge mapping for each source cluster. */
export function indexOriginals(
  rows: readonly TemplateRow[],
  bridges: ReadonlyMap<string, Readonly<Record<string, string>>>,
): LinkedOriginals {
  const index = new Map<string, LinkedOriginal>();
  for (const row of rows) {
    const { clusterId, vmid, buildId, generation, comparedSettings } = row;
    const isOriginal = getTemplateRole(row) === 'original';
    if (!isOriginal || row.state === 'MISSING' || clusterId === null || comparedSettings === null) continue;
    const { settings, disks, cards, generations } = parseComparedSettings(comparedSettings);
    const map = bridges.get(clusterId) ?? {};
    const mapped = cards.map(({ key, bridge }) => ({ key, bridge: mapName(map, bridge) }));
    const original: LinkedOriginal = {
      ...row,
      generations: generation === null ? generations : [generation, ...generations],
      expected: { settings: withBridges(settings, mapped), disks },
    };
    index.set(`${clusterId} guest ${vmid}`, original);
    if (buildId !== null) index.set(`${clusterId} build ${buildId}`, original);
  }
  return index;
}

export interface LinkCopy {
  origin: Omit<RemoteOrigin, 'at'>;
  buildId: string | null | undefined;
  /** Undefined until the copy is recorded. */
  times?: CopyTimes;
  /** The creation time (`ctime`) that the copy has inherited from its original, in epoch milliseconds. */
  builtAt?: number;
}

/** Describes a scanned template as a link copy. Its row may still belong to an earlier guest with the same VMID. */
export function toLinkCopy(
  origin: LinkCopy['origin'],
  { details }: Partial<Pick<ObservedTemplate, 'details'>> = {},
  { generation, buildId, copiedAt = null, createdAt, builtAt }: Partial<TemplateRow> = {},
): LinkCopy {
  const isOwnRow = !generation || !details || generation === details.generation;
  return {
    origin,
    buildId: (isOwnRow ? buildId : undefined) ?? details?.marker?.build,
    times: createdAt && { copiedAt, createdAt },
    builtAt: details?.builtAt ?? builtAt?.getTime(),
  };
}

/** Returns the original that has a copy's disk content: the one that was copied, or a replica adopted in its place. */
export function findLinkedOriginal(
  { origin: { clusterId, vmid, generation }, buildId, times }: LinkCopy,
  originals: LinkedOriginals | undefined,
): LinkedOriginal | undefined {
  const copied = originals?.get(`${clusterId} guest ${vmid}`);
  const isSame = generation === undefined || copied?.generations.includes(generation);
  const original = (isSame ? copied : undefined) ?? originals?.get(`${clusterId} build ${buildId}`);
  return mayHaveChangedSinceCopy(original, times) ? undefined : original;
}

/**
 * Returns the build ID that a link copy must take over from its original, or undefined to keep its own. An original can
 * have several equivalent generations (see `listEquivalentGenerations`). After a database loss, the original and the
 * copy may each be recorded with a different one as their build ID, although they are the same build.
 */
export function findLinkedBuildId(
  copy: LinkCopy,
  originals: LinkedOriginals | undefined,
): string | undefined {
  const original = findLinkedOriginal(copy, originals);
  return original?.generations.includes(copy.buildId ?? '') ? (original.buildId ?? undefined) : undefined;
}

type NamedLinkCopy = LinkCopy & Pick<TemplateIdentity, 'name' | 'tags' | 'pool'> & { kind?: GuestKind };

/** Returns a link copy's state, or undefined if its original is gone and has not been rebuilt. */
export function findLinkedState(
  copy: NamedLinkCopy,
  originals: LinkedOriginals | undefined,
  findFamily?: FamilyLookup,
): 'PRESENT' | 'OUTDATED' | undefined {
  if (findLinkedOriginal(copy, originals)) return 'PRESENT';
  return findLinkedSuccessor(copy, originals, findFamily) && 'OUTDATED';
}

/** Returns the rebuild that has taken the place of a link copy's original, if any (see `lineage/successors.ts`). */
export function findLinkedSuccessor(
  copy: NamedLinkCopy,
  originals: LinkedOriginals | undefined,
  findFamily?: FamilyLookup,
): LinkedOriginal | undefined {
  if (originals === undefined || findLinkedOriginal(copy, originals)) return undefined;
  const { origin, name, tags, pool, kind, times, builtAt } = copy;
  const { clusterId, vmid, generation = '' } = origin;
  const lost = { clusterId, vmid, name, tags, pool };
  const next = originals.get(`${clusterId} guest ${vmid}`);
  if (next && (next.generations.includes(generation) || isSuccessor(lost, identify(next), findFamily)))
    return next;
  const usable = [...new Set(originals.values())]
    .filter((row) => row.clusterId === clusterId && row.integrity === 'VERIFIED')
    .filter((row) => kind === undefined || row.kind === toRowKind(kind))
    .sort((a, b) => a.vmid - b.vmid)
    .map((row) => ({ row, ...identify(row), ...readAge(row) }));
  // The lost original is at least as old as its copy.
  const discoveredAt = (times?.copiedAt ?? times?.createdAt)?.getTime() ?? Infinity;
  return findRebuild({ ...lost, discoveredAt, builtAt }, usable, findFamily)?.row;
}

function identify(row: LinkedOriginal): TemplateIdentity {
  const { clusterId, vmid, name, pool } = row;
  return { clusterId: clusterId ?? undefined, vmid, name, tags: splitTags(row), pool: pool ?? undefined };
}

export function splitTags({ tags }: Pick<TemplateRow, 'tags'>): string[] {
  return tags === '' ? [] : tags.split(';');
}
