import type { Prisma } from '../../../../prisma/generated/sqlite/client.ts';
import { isImportedVmidReused } from '../../../inventory/lineage/legacy.ts';
import type { ImportCounts, ImportNotes } from '../report.ts';
import type { StoredContent, StoredTemplate } from '../stored-content.ts';
import type { ClassDraft, ClusterDraft, LegacyContent, MachineDraft, TemplateDraft } from './conversion.ts';

/** Everything that an import writes. */
export interface ImportPlan {
  readonly clusters: readonly ClusterDraft[];
  readonly classes: readonly Prisma.ClassCreateManyInput[];
  readonly templates: readonly Prisma.TemplateCreateManyInput[];
  readonly updates: readonly { id: number; data: TemplateUpdate }[];
  readonly machines: readonly Prisma.ClassMachineCreateManyInput[];
  /** Ids below these are never to be given to new rows, so that a dangling reference stays dangling. */
  readonly highestIds: { readonly templates: number; readonly classes: number };
  readonly taken: ImportCounts;
  readonly completed: ImportCounts;
  readonly unchanged: ImportCounts;
}

/** Compares what the file holds with what the store holds. Pure; the second time nothing is left to write. */
export function mergeLegacy(content: LegacyContent, stored: StoredContent, notes: ImportNotes): ImportPlan {
  const clusters = content.clusters.clusters.filter(
    ({ id }) => !stored.clusters.some((row) => row.id === id),
  );
  const claimed = content.templates.map((template) => template.classId);
  const classes = mergeClasses(content.classes, { stored: stored.classes, claimed, notes });
  const templates = mergeTemplates(content.templates, stored.templates, notes);
  const machines = mergeMachines(content.machines, stored.machines, classes.ids);
  const translateClass = createIdTranslator(classes.ids, stored.classes);
  const translateTemplate = createIdTranslator(templates.ids, stored.templates);
  return {
    clusters,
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
    machines: machines.creates,
    highestIds: { templates: templates.highestId, classes: classes.highestId },
    taken: {
      clusters: clusters.length,
      templates: templates.creates.length,
      classes: classes.creates.length,
      machines: machines.creates.length,
    },
    completed: { clusters: 0, templates: templates.updates.length, classes: 0, machines: 0 },
    unchanged: {
      clusters: content.clusters.clusters.length - clusters.length,
      templates: templates.unchanged,
      classes: classes.unchanged,
      machines: machines.unchanged,
    },
  };
}

/** Translates old ids; one that leads nowhere stays, unless it would lead to a foreign row of the store. */
function createIdTranslator(ids: ReadonlyMap<number, number>, stored: readonly { readonly id: number }[]) {
  const foreign = new Set(stored.map((row) => row.id));
  return (id: number | null | undefined): number | null => {
    if (id === null || id === undefined) return null;
    return ids.get(id) ?? (foreign.has(id) ? null : id);
  };
}

export interface ClassMerge {
  readonly creates: Prisma.ClassCreateManyInput[];
  readonly unchanged: number;
  /** Old id → id in the store. */
  readonly ids: ReadonlyMap<number, number>;
  readonly highestId: number;
}

/** Gives each class its id: that of the same class of an earlier import, its old one, or a new one. */
function mergeClasses(
  drafts: readonly ClassDraft[],
  context: { stored: StoredContent['classes']; claimed: readonly (number | null)[]; notes: ImportNotes },
): ClassMerge {
  const { stored, notes } = context;
  const oldIds = drafts.map((draft) => draft.legacyId);
  const book = new IdAllocator(
    stored.map((row) => row.id),
    [...oldIds, ...context.claimed],
  );
  const tokens = new Set(stored.map((row) => row.joinToken));
  const ids = new Map<number, number>();
  const creates: Prisma.ClassCreateManyInput[] = [];
  for (const draft of drafts) {
    const row = stored.find((candidate) => isSameClass(candidate, draft));
    const id = row?.id ?? (book.claim(draft.legacyId) ? draft.legacyId : book.next());
    if (draft.legacyId !== undefined) ids.set(draft.legacyId, id);
    if (row) continue;
    if (id !== draft.legacyId) {
      notes.mended.push({
        table: 'classes',
        id: draft.legacyId,
        reason: `class ${draft.name} got the new id ${id}`,
      });
    }
    creates.push(buildClassRow(draft, { id, tokens, notes }));
  }
  return { creates, unchanged: drafts.length - creates.length, ids, highestId: book.highest };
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
    const reason = 'another class has its join token: none was taken';
    notes.mended.push({ table: 'classes', id: legacyId, reason });
  }
  tokens.add(data.joinToken);
  return { ...data, id, joinToken: isTaken ? null : data.joinToken };
}

export interface MachineMerge {
  readonly creates: Prisma.ClassMachineCreateManyInput[];
  readonly unchanged: number;
}

/** Machines that their class does not have yet; `classIds` translates old ids of classes. */
function mergeMachines(
  drafts: readonly MachineDraft[],
  stored: StoredContent['machines'],
  classIds: ReadonlyMap<number, number>,
): MachineMerge {
  const known = new Set(stored.map((row) => `${row.classId}/${row.vmid}`));
  const book = new IdAllocator(
    stored.map((row) => row.id),
    drafts.map((draft) => draft.legacyId),
  );
  const creates = drafts.flatMap(({ legacyId, ...data }) => {
    const classId = classIds.get(data.classId) ?? data.classId;
    if (known.has(`${classId}/${data.vmid}`)) return [];
    known.add(`${classId}/${data.vmid}`);
    return [{ ...data, classId, id: book.claim(legacyId) ? legacyId : book.next() }];
  });
  return { creates, unchanged: drafts.length - creates.length };
}

/** Facts that the file can add to a row which a scan has made. */
export type TemplateUpdate = Partial<
  Pick<TemplateDraft, 'isReplica' | 'sourceVmid' | 'sourceNode' | 'isClassTemplate' | 'classId' | 'clusterId'>
>;

export interface TemplateMerge {
  readonly creates: Prisma.TemplateCreateManyInput[];
  readonly updates: { id: number; data: TemplateUpdate }[];
  readonly unchanged: number;
  /** Old id → id in the store. */
  readonly ids: ReadonlyMap<number, number>;
  /** The highest id in use or referred to. */
  readonly highestId: number;
}

/** Decides for each draft whether it is new, known, or adds something; references are not translated yet. */
function mergeTemplates(
  drafts: readonly TemplateDraft[],
  stored: readonly StoredTemplate[],
  notes: ImportNotes,
): TemplateMerge {
  const { distinct, twins } = dropDuplicates(drafts, notes);
  const match = createTemplateMatcher(stored);
  const builtAt = new Map(stored.map((row) => [`${row.clusterId} ${row.vmid}`, row.builtAt?.getTime()]));
  const references = drafts.flatMap((draft) => [draft.legacyId, draft.originalTemplateId]);
  const book = new IdAllocator(
    stored.map((row) => row.id),
    references,
  );
  const ids = new Map<number, number>();
  const creates: Prisma.TemplateCreateManyInput[] = [];
  const updates: TemplateMerge['updates'] = [];
  let unchanged = 0;
  for (const draft of distinct) {
    const row = match(draft);
    const id = row?.id ?? assignId(draft, book, notes);
    if (draft.legacyId !== undefined && !ids.has(draft.legacyId)) ids.set(draft.legacyId, id);
    const isAnother =
      row !== undefined && isVmidReused(row, draft, builtAt.get(`${row.clusterId} ${draft.sourceVmid}`));
    if (isAnother) {
      const reason = `VMID ${draft.vmid} is another guest now, "${row.name}": what the row said of "${draft.name}" was not taken`;
      notes.left.push({ table: 'templates', id: draft.legacyId, reason });
    }
    const data = row && !isAnother ? computeUpdate(row, draft) : undefined;
    if (!row) creates.push(buildTemplateRow(draft, id));
    else if (data) updates.push({ id, data });
    else unchanged += 1;
  }
  for (const [twin, kept] of twins) ids.set(twin, ids.get(kept) ?? kept);
  return { creates, updates, unchanged, ids, highestId: book.highest };
}

/** Of several rows of one (cluster_ip, node, vmid) the one with the lowest id stands, with the latest verification. */
function dropDuplicates(drafts: readonly TemplateDraft[], notes: ImportNotes) {
  const byKey = new Map<string, TemplateDraft>();
  const twins = new Map<number, number>();
  const inOrder = drafts.toSorted((a, b) => (a.legacyId ?? Infinity) - (b.legacyId ?? Infinity) || 0);
  const distinct = inOrder.filter((draft) => {
    const key = getUniqueKey(draft);
    const first = key === undefined ? undefined : byKey.get(key);
    if (key !== undefined && !first) byKey.set(key, draft);
    if (!first) return true;
    if (draft.legacyId !== undefined && first.legacyId !== undefined)
      twins.set(draft.legacyId, first.legacyId);
    first.lastVerifiedAt = pickLatest(first.lastVerifiedAt, draft.lastVerifiedAt);
    const reason = `VMID ${draft.vmid} on ${draft.node} of ${draft.clusterIp} is there twice: row ${first.legacyId} stands`;
    notes.left.push({ table: 'templates', id: draft.legacyId, reason });
    return false;
  });
  return { distinct, twins };
}

function pickLatest(one: Date | null, other: Date | null): Date | null {
  return one && (!other || one >= other) ? one : other;
}

function assignId(draft: TemplateDraft, book: IdAllocator, notes: ImportNotes): number {
  if (book.claim(draft.legacyId)) return draft.legacyId;
  const id = book.next();
  const why = draft.legacyId === undefined ? 'it had none' : 'another row has its own';
  notes.mended.push({
    table: 'templates',
    id: draft.legacyId,
    reason: `"${draft.name}" got the new id ${id}: ${why}`,
  });
  return id;
}

function buildTemplateRow(draft: TemplateDraft, id: number): Prisma.TemplateCreateManyInput {
  const { legacyId: _legacyId, ...data } = draft;
  return { ...data, id };
}

/** Whether a scan has seen another guest under the draft's VMID. */
function isVmidReused(
  { imported, name, builtAt }: StoredTemplate,
  draft: TemplateDraft,
  sourceBuiltAt: number | undefined,
): boolean {
  if (imported) return false;
  return isImportedVmidReused(draft, { name, builtAt: builtAt?.getTime() }, sourceBuiltAt);
}

/** What a row that a scan knows as an original, or of no cluster, learns from the file; undefined for nothing. */
function computeUpdate(row: StoredTemplate, draft: TemplateDraft): TemplateUpdate | undefined {
  const learnsLineage = !row.imported && !row.isReplica && row.sourceVmid === null && draft.isReplica;
  const learnsClass = !row.imported && !row.isClassTemplate && draft.isClassTemplate;
  const learnsCluster = row.clusterId === null && draft.clusterId !== null;
  if (!learnsLineage && !learnsClass && !learnsCluster) return undefined;
  return {
    ...(learnsLineage && { isReplica: true, sourceVmid: draft.sourceVmid, sourceNode: draft.sourceNode }),
    ...(learnsClass && { isClassTemplate: true, classId: draft.classId }),
    ...(learnsCluster && { clusterId: draft.clusterId }),
  };
}

type TemplateLocation = Pick<TemplateDraft, 'clusterIp' | 'clusterId' | 'node' | 'vmid'>;

/** The unique key of a template, or undefined where NULLs keep it from having one. */
function getUniqueKey(template: TemplateLocation): string | undefined {
  if (template.clusterIp === null || template.node === null) return undefined;
  return JSON.stringify([template.clusterIp, template.node, template.vmid]);
}

/** Where a template is in its cluster; undefined where one of both is not known. */
function getLocationKey({ clusterId, node, vmid }: TemplateLocation): string | undefined {
  return typeof clusterId === 'string' && node !== null ? JSON.stringify([clusterId, node, vmid]) : undefined;
}

/**
 * Makes a function that finds the store's row for a draft: by the unique key, or by the place in its cluster where that has
 * another address now; for rows without a key by everything they have; and by the old id where the guest has moved since.
 * Each row is found once.
 */
function createTemplateMatcher(stored: readonly StoredTemplate[]) {
  const byId = new Map(stored.map((row) => [row.id, row]));
  const byKey = new Map(stored.map((row) => [getUniqueKey(row), row]));
  const byPlace = new Map(stored.map((row) => [getLocationKey(row), row]));
  const keyless = stored.filter((row) => getUniqueKey(row) === undefined);
  const found = new Set<number>();

  return function match(draft: TemplateDraft): StoredTemplate | undefined {
    const key = getUniqueKey(draft);
    const row = key === undefined ? findKeyless(draft) : (findPlaced(draft, key) ?? findMoved(draft));
    if (!row || found.has(row.id)) return undefined;
    found.add(row.id);
    return row;
  };

  /** Of several clusters on one host the address says less than the id. */
  function findPlaced(draft: TemplateDraft, key: string): StoredTemplate | undefined {
    const [sameKey, place] = [byKey.get(key), getLocationKey(draft)];
    if (place === undefined || sameKey?.clusterId === draft.clusterId) return sameKey;
    return byPlace.get(place) ?? sameKey;
  }

  function findKeyless(draft: TemplateDraft): StoredTemplate | undefined {
    const isSame = (row: StoredTemplate) => row.vmid === draft.vmid && row.name === draft.name;
    const isThere = (row: StoredTemplate) => row.clusterIp === draft.clusterIp && row.node === draft.node;
    const alike = keyless.filter((row) => !found.has(row.id) && isSame(row) && isThere(row));
    return alike.find((row) => row.id === draft.legacyId) ?? alike[0] ?? findMoved(draft);
  }

  function findMoved(draft: TemplateDraft): StoredTemplate | undefined {
    const row = byId.get(draft.legacyId ?? 0);
    return row?.imported && row.vmid === draft.vmid && row.clusterIp === draft.clusterIp ? row : undefined;
  }
}

/** Hands out ids of one table: the old one where it is free, otherwise one above all that were ever used. */
class IdAllocator {
  readonly #used: Set<number>;
  #highest: number;

  /** `taken` are ids of rows in the store, `claimed` old ids that no new row may get by chance. */
  constructor(taken: Iterable<number>, claimed: Iterable<number | null | undefined>) {
    this.#used = new Set(taken);
    this.#highest = 0;
    for (const id of this.#used) this.#highest = Math.max(this.#highest, id);
    for (const id of claimed) this.#highest = Math.max(this.#highest, id ?? 0);
  }

  /** True when the id was free; it is taken from now on. */
  claim(id: number | undefined): id is number {
    if (id === undefined || this.#used.has(id)) return false;
    this.#used.add(id);
    return true;
  }

  /** An id that nobody has or had. */
  next(): number {
    this.#highest += 1;
    this.#used.add(this.#highest);
    return this.#highest;
  }

  /** The highest id known, given out or claimed. */
  get highest(): number {
    return this.#highest;
  }
}
