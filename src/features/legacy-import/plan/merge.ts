import type { Prisma } from '../../../../prisma/types.ts';
import { countByAddress } from '../../../domain/unmatched-records.ts';
import { isImportedVmidReused } from '../../../inventory/lineage/legacy.ts';
import { isAdoptable, toAcceptedColumns, type VerdictColumns } from '../../../inventory/trust/verdict.ts';
import type { ImportNotes } from '../report.ts';
import type { StoredContent } from '../stored-content.ts';
import { connectTemplates, listReplacedClusters, type ConnectedTemplate } from './connection.ts';
import type { ClassDraft, LegacyContent, MachineDraft, TemplateDraft } from './conversion.ts';

/** The database changes that an import will make. */
export type ImportPlan = ReturnType<typeof mergeLegacy>;

/**
 * Computes the changes needed to merge legacy content into the database. A repeated import yields no changes.
 */
export function mergeLegacy(content: LegacyContent, stored: StoredContent, notes: ImportNotes) {
  const clusters = content.clusters.clusters.filter(
    ({ id }) => !stored.clusters.some((row) => row.id === id),
  );
  const claimed = content.templates.map((template) => template.classId);
  const classes = mergeClasses(content.classes, { stored: stored.classes, claimed, notes });
  const connectedClasses = classes.existing
    .filter(
      ({ row, draft }) =>
        !content.clusters.isMatched(row.clusterId) && content.clusters.isMatched(draft.clusterId),
    )
    .map(({ row, draft }) => ({ id: row.id, clusterId: draft.clusterId }));
  const templates = mergeTemplates(
    content.templates,
    connectTemplates(stored.templates, content.clusters),
    notes,
  );
  const machines = mergeMachines(content.machines, stored.machines, classes.ids);
  const translateClass = createIdTranslator(classes.ids, stored.classes);
  const translateTemplate = createIdTranslator(templates.ids, stored.templates);
  return {
    clusters: clusters.map(({ id, name, host, port }) => ({
      id,
      name,
      host,
      port,
      configured: content.clusters.isMatched(id),
    })),
    unmatched: countByAddress(
      templates.distinct.filter(({ clusterId }) => !content.clusters.isMatched(clusterId)),
    ),
    connectedClasses,
    replacedTemplates: templates.replaced,
    replacedClusterIds: listReplacedClusters(stored.clusters, content.clusters),
    classes: classes.creates.map((row) => ({
      ...row,
      sourceTemplateId: translateTemplate(row.sourceTemplateId),
    })),
    templates: templates.creates.map((row) => ({
      ...row,
      classId: translateClass(row.classId),
      originalTemplateId: translateTemplate(row.originalTemplateId),
    })),
    updates: templates.updates.map(({ id, data }) => ({
      id,
      data: data.classId === undefined ? data : { ...data, classId: translateClass(data.classId) },
    })),
    machines,
    // New rows must get higher IDs than these, so that no dangling reference points to a new row.
    highestIds: { templates: templates.highestId, classes: classes.highestId },
    created: {
      clusters: clusters.length,
      templates: templates.creates.length,
      classes: classes.creates.length,
      machines: machines.length,
    },
    updated: {
      clusters: 0,
      templates: templates.updates.length,
      classes: connectedClasses.length,
      machines: 0,
    },
    unchanged: {
      clusters: content.clusters.clusters.length - clusters.length,
      templates: templates.unchanged,
      classes: classes.existing.length - connectedClasses.length,
      machines: content.machines.length - machines.length,
    },
  };
}

/**
 * Returns a function that maps legacy IDs to final IDs. A dangling ID is kept, unless it would refer to an
 * unrelated stored row.
 */
function createIdTranslator(ids: ReadonlyMap<number, number>, stored: readonly { readonly id: number }[]) {
  const foreign = new Set(stored.map((row) => row.id));
  return (id: number | null | undefined): number | null => {
    if (id === null || id === undefined) return null;
    return ids.get(id) ?? (foreign.has(id) ? null : id);
  };
}

/**
 * Assigns each class its ID from an earlier import, its legacy ID or a new ID, in that order of preference.
 */
function mergeClasses(
  drafts: readonly ClassDraft[],
  context: { stored: StoredContent['classes']; claimed: readonly (number | null)[]; notes: ImportNotes },
) {
  const { stored, notes } = context;
  const oldIds = drafts.map((draft) => draft.legacyId);
  const allocator = new IdAllocator(stored, [...oldIds, ...context.claimed]);
  const tokens = new Set(stored.map((row) => row.joinToken));
  /** Maps each legacy class ID to the ID of the class after the import. */
  const ids = new Map<number, number>();
  const creates: Prisma.ClassCreateManyInput[] = [];
  const existing: { row: StoredContent['classes'][number]; draft: ClassDraft }[] = [];
  for (const draft of drafts) {
    const row = stored.find((candidate) => isSameClass(candidate, draft));
    const id = row?.id ?? (allocator.claim(draft.legacyId) ? draft.legacyId : allocator.next());
    if (draft.legacyId !== undefined) ids.set(draft.legacyId, id);
    if (row) {
      existing.push({ row, draft });
      continue;
    }
    if (id !== draft.legacyId) {
      notes.repaired.push({
        table: 'classes',
        id: draft.legacyId,
        reason: `class ${draft.name} was assigned the new ID ${id}`,
      });
    }
    creates.push(buildClassRow(draft, { id, tokens, notes }));
  }
  return { creates, existing, ids, highestId: allocator.highest };
}

function isSameClass(row: StoredContent['classes'][number], draft: ClassDraft): boolean {
  const isSameTime = row.createdAt.getTime() === draft.createdAt.getTime();
  return row.imported && row.name === draft.name && (row.id === draft.legacyId || isSameTime);
}

function buildClassRow(
  draft: ClassDraft,
  { id, tokens, notes }: { id: number; tokens: Set<string | null>; notes: ImportNotes },
): Prisma.ClassCreateManyInput {
  const { legacyId, ...data } = draft;
  const isTaken = data.joinToken !== null && tokens.has(data.joinToken);
  if (isTaken) {
    const reason =
      'the join token is already used by another class, so this class was imported without a join token';
    notes.repaired.push({ table: 'classes', id: legacyId, reason });
  }
  tokens.add(data.joinToken);
  return { ...data, id, joinToken: isTaken ? null : data.joinToken };
}

/** Selects the guests that are not stored yet. `classIds` maps legacy class IDs to final IDs. */
function mergeMachines(
  drafts: readonly MachineDraft[],
  stored: StoredContent['machines'],
  classIds: ReadonlyMap<number, number>,
): Prisma.ClassMachineCreateManyInput[] {
  const existing = new Set(stored.map((row) => `${row.classId}/${row.vmid}`));
  const allocator = new IdAllocator(
    stored,
    drafts.map((draft) => draft.legacyId),
  );
  return drafts.flatMap(({ legacyId, ...data }) => {
    const classId = classIds.get(data.classId) ?? data.classId;
    if (existing.has(`${classId}/${data.vmid}`)) return [];
    existing.add(`${classId}/${data.vmid}`);
    return [{ ...data, classId, id: allocator.claim(legacyId) ? legacyId : allocator.next() }];
  });
}

/** Fields that an import can add to a row created by a scan. */
export type TemplateUpdate = Partial<
  VerdictColumns &
    Pick<
      TemplateDraft,
      | 'isReplica'
      | 'sourceVmid'
      | 'sourceNode'
      | 'isClassTemplate'
      | 'isBaseCopy'
      | 'classId'
      | 'clusterId'
      | 'clusterIp'
    >
>;

/** Classifies each imported template as new, unchanged or updated. */
function mergeTemplates(
  drafts: readonly TemplateDraft[],
  stored: readonly ConnectedTemplate[],
  notes: ImportNotes,
) {
  const { distinct, duplicates } = dropDuplicates(drafts, notes);
  const match = createTemplateMatcher(stored);
  const builtAt = new Map(stored.map((row) => [`${row.clusterId} ${row.vmid}`, row.builtAt?.getTime()]));
  const references = drafts.flatMap((draft) => [draft.legacyId, draft.originalTemplateId]);
  const allocator = new IdAllocator(stored, references);
  /** Maps each legacy template ID to the ID of the template after the import. */
  const ids = new Map<number, number>();
  const creates: Prisma.TemplateCreateManyInput[] = [];
  const updates: { id: number; data: TemplateUpdate }[] = [];
  let unchanged = 0;
  for (const draft of distinct) {
    const row = match(draft);
    const id = row?.id ?? assignId(draft, allocator, notes);
    if (draft.legacyId !== undefined && !ids.has(draft.legacyId)) ids.set(draft.legacyId, id);
    const isReused =
      row?.imported === false &&
      isImportedVmidReused(
        draft,
        { name: row.name, builtAt: row.builtAt?.getTime() },
        builtAt.get(`${row.clusterId} ${draft.sourceVmid}`),
      );
    if (isReused) {
      const reason = `VMID ${draft.vmid} now belongs to a different guest, "${row.name}", so the data of "${draft.name}" was not imported`;
      notes.skipped.push({ table: 'templates', id: draft.legacyId, reason });
    }
    const data = row && !isReused ? computeUpdate(row, draft) : undefined;
    const { legacyId: _legacyId, ...columns } = draft;
    if (!row) creates.push({ ...columns, id });
    else if (data) updates.push({ id, data });
    else unchanged += 1;
  }
  for (const [duplicate, retained] of duplicates) ids.set(duplicate, ids.get(retained) ?? retained);
  // A record is replaced only if this import brings its data to the record that stays.
  const imported = new Set<number | undefined>(ids.values());
  const replaced = stored.filter(({ replacedBy }) => imported.has(replacedBy));
  return { distinct, creates, updates, replaced, unchanged, ids, highestId: allocator.highest };
}

/**
 * Merges rows with the same (cluster_ip, node, vmid), keeping the lowest ID and the latest verification time.
 */
function dropDuplicates(drafts: readonly TemplateDraft[], notes: ImportNotes) {
  const byKey = new Map<string, TemplateDraft>();
  const duplicates = new Map<number, number>();
  const inOrder = drafts.toSorted((a, b) => (a.legacyId ?? Infinity) - (b.legacyId ?? Infinity) || 0);
  const distinct = inOrder.filter((draft) => {
    const key = getUniqueKey(draft);
    const first = key === undefined ? undefined : byKey.get(key);
    if (key !== undefined && !first) byKey.set(key, draft);
    if (!first) return true;
    if (draft.legacyId !== undefined && first.legacyId !== undefined)
      duplicates.set(draft.legacyId, first.legacyId);
    first.lastVerifiedAt = pickLatest(first.lastVerifiedAt, draft.lastVerifiedAt);
    const reason = `duplicate row for VMID ${draft.vmid} on ${draft.node} (${draft.clusterIp}); kept row ${first.legacyId}`;
    notes.skipped.push({ table: 'templates', id: draft.legacyId, reason });
    return false;
  });
  return { distinct, duplicates };
}

function pickLatest(first: Date | null, second: Date | null): Date | null {
  return first && (!second || first >= second) ? first : second;
}

function assignId(draft: TemplateDraft, allocator: IdAllocator, notes: ImportNotes): number {
  if (allocator.claim(draft.legacyId)) return draft.legacyId;
  const id = allocator.next();
  const cause = draft.legacyId === undefined ? 'it had no valid ID' : 'its legacy ID is already in use';
  notes.repaired.push({
    table: 'templates',
    id: draft.legacyId,
    reason: `"${draft.name}" was assigned the new ID ${id}: ${cause}`,
  });
  return id;
}

/**
 * Returns the lineage, class, cluster and trust fields that the import adds to a stored template, or undefined if
 * there is nothing to add.
 */
function computeUpdate(row: ConnectedTemplate, draft: TemplateDraft): TemplateUpdate | undefined {
  const addsLineage = !row.imported && !row.isReplica && row.sourceVmid === null && draft.isReplica;
  const addsClass = !row.imported && !row.isClassTemplate && draft.isClassTemplate;
  const addsCluster = row.isMoved === true;
  const addsTrust = isAdoptable(row) && row.name === draft.name && !draft.isReplica && !draft.isClassTemplate;
  if (!addsLineage && !addsClass && !addsCluster && !addsTrust) return undefined;
  return {
    ...(addsTrust && toAcceptedColumns(row)),
    ...(addsLineage && { isReplica: true, sourceVmid: draft.sourceVmid, sourceNode: draft.sourceNode }),
    ...(addsClass && { isClassTemplate: true, classId: draft.classId }),
    ...(addsClass && draft.isBaseCopy && { isBaseCopy: true, sourceVmid: draft.sourceVmid }),
    ...(addsCluster && { clusterId: row.clusterId, clusterIp: row.clusterIp }),
  };
}

type TemplateLocation = Pick<TemplateDraft, 'clusterIp' | 'clusterId' | 'node' | 'vmid'>;

/** Returns the unique key of a template, or undefined if part of the key is NULL. */
function getUniqueKey(template: TemplateLocation): string | undefined {
  if (template.clusterIp === null || template.node === null) return undefined;
  return JSON.stringify([template.clusterIp, template.node, template.vmid]);
}

/** Returns a key made of the cluster ID, node and VMID, or undefined if any of them is unknown. */
function getLocationKey({ clusterId, node, vmid }: TemplateLocation): string | undefined {
  return typeof clusterId === 'string' && node !== null ? JSON.stringify([clusterId, node, vmid]) : undefined;
}

/**
 * Returns a function that matches a draft to a stored row, using each row at most once. It matches by unique
 * key, by cluster ID if the address has changed, or by legacy ID if the guest has moved. Rows without a key
 * are matched by VMID, name and location.
 */
function createTemplateMatcher(stored: readonly ConnectedTemplate[]) {
  const byId = new Map(stored.map((row) => [row.id, row]));
  const byKey = new Map(stored.map((row) => [getUniqueKey(row), row]));
  const byLocation = new Map(stored.map((row) => [getLocationKey(row), row]));
  const keyless = stored.filter((row) => getUniqueKey(row) === undefined);
  const found = new Set<number>();

  return function match(draft: TemplateDraft): ConnectedTemplate | undefined {
    const key = getUniqueKey(draft);
    const row = key === undefined ? findKeyless(draft) : (findByLocation(draft, key) ?? findMoved(draft));
    if (!row || found.has(row.id)) return undefined;
    found.add(row.id);
    return row;
  };

  /**
   * Finds a stored template by location. Prefers the cluster ID to the address, because several clusters can
   * share a host.
   */
  function findByLocation(draft: TemplateDraft, key: string): ConnectedTemplate | undefined {
    const [sameKey, location] = [byKey.get(key), getLocationKey(draft)];
    if (location === undefined || sameKey?.clusterId === draft.clusterId) return sameKey;
    return byLocation.get(location) ?? sameKey;
  }

  function findKeyless(draft: TemplateDraft): ConnectedTemplate | undefined {
    const isSame = (row: ConnectedTemplate) => row.vmid === draft.vmid && row.name === draft.name;
    const isSameLocation = (row: ConnectedTemplate) =>
      row.clusterIp === draft.clusterIp && row.node === draft.node;
    const candidates = keyless.filter((row) => !found.has(row.id) && isSame(row) && isSameLocation(row));
    return candidates.find((row) => row.id === draft.legacyId) ?? candidates[0] ?? findMoved(draft);
  }

  function findMoved(draft: TemplateDraft): ConnectedTemplate | undefined {
    const row = byId.get(draft.legacyId ?? 0);
    return row?.imported && row.vmid === draft.vmid && row.clusterIp === draft.clusterIp ? row : undefined;
  }
}

/** Allocates IDs for one table, keeping legacy IDs if they are free. */
class IdAllocator {
  readonly #used: Set<number>;
  #highest: number;

  /** Creates an allocator whose `next` method skips both the stored IDs and the `claimed` IDs. */
  constructor(stored: readonly { id: number }[], claimed: Iterable<number | null | undefined>) {
    this.#used = new Set(stored.map(({ id }) => id));
    this.#highest = 0;
    for (const id of this.#used) this.#highest = Math.max(this.#highest, id);
    for (const id of claimed) this.#highest = Math.max(this.#highest, id ?? 0);
  }

  /** Reserves an ID. Returns false if it is already in use. */
  claim(id: number | undefined): id is number {
    if (id === undefined || this.#used.has(id)) return false;
    this.#used.add(id);
    return true;
  }

  /** Allocates an ID above all known IDs. */
  next(): number {
    this.#highest += 1;
    this.#used.add(this.#highest);
    return this.#highest;
  }

  get highest(): number {
    return this.#highest;
  }
}
