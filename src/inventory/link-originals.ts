import { z } from 'zod';
import { mapName } from '../domain/name-map.ts';
import { getTemplateRole } from '../domain/template-role.ts';
import { isSelectedByLink } from '../domain/template-selector.ts';
import type { Database } from '../store/database.ts';
/**
 * Finds the original of a link copy. Both clusters are in one database, so a scan of either cluster compares what it
 * has read with the other cluster's rows.
 */
import { preferRecordedBuild } from './earlier-forms.ts';
import { parseInheritance } from './inheritance/values.ts';
import { isBuildOf } from './lineage/build-ids.ts';
import { mayHaveChangedSinceCopy, type CopyTimes } from './lineage/generation.ts';
import type { RemoteOrigin } from './lineage/marker.ts';
import { parseProfile, readProfile, toCandidateFacts, type TemplateProfile } from './lineage/profile.ts';
import { findRebuild, type FamilyLookup } from './lineage/successors.ts';
import type { LinkedOriginal, LinkedOriginals, ObservedTemplate } from './observation.ts';
import { withBridges } from './settings.ts';
import type { TemplateRow } from './template-rows.ts';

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

const globs = z.array(z.string()).default([]);
const selector = z.object({ names: globs, tags: globs, pools: globs, vmids: z.array(z.int()).default([]) });

/** The part of `LinkState.fileRules` that the inventory reads. */
const rulesSchema = z.object({
  bridge: z.record(z.string(), z.string()).default({}),
  templates: z.object({ include: selector.optional(), exclude: selector.optional() }).optional(),
});

/** Reads the recorded originals of the clusters that have a configured link to a cluster. */
export async function readLinkedOriginals(
  { linkState, template }: Pick<Database, 'linkState' | 'template'>,
  toId: string,
): Promise<LinkedOriginals | undefined> {
  const links = await linkState.findMany({ where: { toId, fileRules: { not: null } } });
  if (links.length === 0) return undefined;
  const rules = new Map(
    links.map(({ fromId, fileRules }) => [fromId, rulesSchema.parse(JSON.parse(fileRules ?? '{}'))]),
  );
  const rows = await template.findMany({
    where: { clusterId: { in: [...rules.keys()] }, isReplica: false, comparedSettings: { not: null } },
    orderBy: { id: 'asc' },
  });
  return indexOriginals(rows, rules);
}

/** Indexes the originals among `rows`. `rules` has the link's rules for each source cluster. */
export function indexOriginals(
  rows: readonly TemplateRow[],
  rules: ReadonlyMap<string, z.output<typeof rulesSchema>>,
): LinkedOriginals {
  const index = new Map<string, LinkedOriginal>();
  for (const row of rows) {
    const { clusterId, vmid, buildId, generation, comparedSettings } = row;
    const isOriginal = getTemplateRole(row) === 'original';
    if (!isOriginal || clusterId === null || comparedSettings === null) continue;
    const { settings, disks, cards, generations } = parseComparedSettings(comparedSettings);
    const { bridge: map = {}, templates = {} } = rules.get(clusterId) ?? {};
    const mapped = cards.map(({ key, bridge }) => ({ key, bridge: mapName(map, bridge) }));
    const original: LinkedOriginal = {
      ...row,
      generations: generation === null ? generations : [generation, ...generations],
      isSelected: isSelectedByLink(templates, readProfile(row)),
      expected: {
        settings: withBridges(settings, mapped),
        disks,
        inheritance: { ...parseInheritance(row.inheritance), isRemote: true },
      },
    };
    index.set(`${clusterId} row ${vmid}`, original);
    if (row.state === 'MISSING') continue;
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
  /** See `Template.sourceProfile`. */
  sourceProfile?: string | null;
}

/** Describes a scanned template as a link copy. Its row may still belong to an earlier guest with the same VMID. */
export function toLinkCopy(
  origin: LinkCopy['origin'],
  { details }: Partial<Pick<ObservedTemplate, 'details'>> = {},
  { generation, buildId, copiedAt = null, createdAt, sourceProfile }: Partial<TemplateRow> = {},
): LinkCopy {
  const isOwnRow = !generation || !details || generation === details.generation;
  return {
    origin,
    buildId: preferRecordedBuild(isOwnRow ? buildId : undefined, details?.marker),
    times: createdAt && { copiedAt, createdAt },
    sourceProfile,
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
  return original?.generations.some((id) => isBuildOf(copy.buildId, id))
    ? (original.buildId ?? undefined)
    : undefined;
}

/**
 * Returns the profile of a link copy's original, as a scan last saw it. If the database has no record of the original,
 * estimates it from `own`, the profile of the copy itself.
 */
export function describeLinkedOriginal(
  { origin, buildId, times, sourceProfile }: LinkCopy,
  own: TemplateProfile,
  originals: LinkedOriginals | undefined,
): TemplateProfile {
  const { clusterId, vmid, generation } = origin;
  const existing = findLinkedOriginal({ origin, buildId }, originals);
  if (existing) return { ...readProfile(existing), clusterId, generation };
  const row = originals?.get(`${clusterId} row ${vmid}`);
  const recorded = [
    parseProfile(sourceProfile),
    row && readProfile(row),
    parseProfile(row?.previousProfile),
  ].find((profile) => profile && profile.generation === generation);
  if (recorded) return { ...recorded, clusterId, rebuildGuest: row && readProfile(row).rebuildGuest };
  // The lost original is at least as old as its copy.
  const discoveredAt = times?.copiedAt?.getTime() ?? own.discoveredAt;
  return { ...own, clusterId, vmid, discoveredAt, isEstimate: true };
}

/** A link copy with the result of `describeLinkedOriginal`. */
type DescribedLinkCopy = LinkCopy & { original: TemplateProfile };

/** Returns a link copy's state, or undefined if its original is gone and has not been rebuilt. */
export function findLinkedState(
  copy: DescribedLinkCopy,
  originals: LinkedOriginals | undefined,
  findFamily?: FamilyLookup,
): 'PRESENT' | 'OUTDATED' | undefined {
  if (findLinkedOriginal(copy, originals)) return 'PRESENT';
  return findLinkedSuccessor(copy, originals, findFamily) && 'OUTDATED';
}

/** Returns the rebuild that has taken the place of a link copy's original, if any (see `lineage/successors.ts`). */
export function findLinkedSuccessor(
  copy: DescribedLinkCopy,
  originals: LinkedOriginals | undefined,
  findFamily?: FamilyLookup,
): LinkedOriginal | undefined {
  if (originals === undefined || findLinkedOriginal(copy, originals)) return undefined;
  const { origin, buildId, original } = copy;
  // An original that got a new disk of the same size is still the same build.
  const changed = findLinkedOriginal({ origin, buildId }, originals);
  if (changed) return changed;
  const candidates = [...new Set(originals.values())]
    .filter((row) => row.clusterId === origin.clusterId && row.state !== 'MISSING')
    .map((row) => ({
      ...readProfile(row),
      ...toCandidateFacts(row.integrity),
      clusterId: origin.clusterId,
      isSelected: row.isSelected,
      row,
    }));
  return findRebuild(original, candidates, findFamily)?.row;
}

/** Returns a link copy's `orphanedAt`: since when the source cluster has had neither its original nor a rebuild. */
export function findLinkedLoss(copy: DescribedLinkCopy, originals: LinkedOriginals | undefined): Date | null {
  const row = originals?.get(`${copy.origin.clusterId} row ${copy.origin.vmid}`);
  if (!row || findLinkedState(copy, originals)) return null;
  // If the row is not missing, an unrelated template has taken the VMID.
  return row.missingSince ?? row.discoveredAt;
}
