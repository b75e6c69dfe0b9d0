/** Reads the stored images of classes, their bases and their students. The rules are in `plan/images.ts`. */
import { parseClassImage, type ClassImage } from '../../domain/class-image.ts';
import { readCloneState } from '../../guests/index.ts';
import {
  findCloneBlocker,
  findUnusableReason,
  readRevocations,
  type Availability,
} from '../../inventory/cloneable.ts';
import { isIntactCopy } from '../../inventory/images.ts';
import { readLostName } from '../../inventory/lineage/adoption.ts';
import { findMatchingBase } from '../../inventory/lineage/base-copies.ts';
import { wasCopyReopened } from '../../inventory/lineage/generation.ts';
import { isPublished } from '../../inventory/lineage/publication.ts';
import { findLostBase, isRegisteredBase, toBaseImage } from '../../inventory/lost-bases.ts';
import type { StepRow } from '../../jobs/index.ts';
import type { Database } from '../../store/database.ts';
import { isCreatedBy } from './bases.ts';
import { listAbsentStudents, listStudents } from './machines.ts';
import { parseClassSettings, type ClassRow, type MachineRow, type TemplateRow } from './model.ts';
import type { BaseFacts, ImageFacts, ImageHistory } from './plan/facts.ts';
import { summarizeImages, type ImageSummary } from './plan/image-summary.ts';
import { isSameSource } from './source.ts';

interface BaseRecords {
  /** The bases and copies of one class, including the missing ones. */
  templates: readonly TemplateRow[];
  /** The finished steps that made its bases, oldest first. */
  steps: readonly StepRow[];
}

export async function readBaseRecords(database: Database, ids: readonly number[]): Promise<BaseRecords> {
  const classId = { in: [...ids] };
  return {
    templates: await database.template.findMany({
      where: { classId, isClassTemplate: true },
      orderBy: { vmid: 'asc' },
    }),
    steps: await database.replicationStep.findMany({
      where: { classId, kind: 'CLASS_BASE', phase: 'DONE' },
      orderBy: { finishedAt: 'asc' },
    }),
  };
}

/** Lists the bases and copies that students may get, each with its image. */
export function describeBases(
  { clusterId }: Pick<ClassRow, 'clusterId'>,
  { templates, steps }: BaseRecords,
  availability: Availability,
): BaseFacts[] {
  const rows = templates.filter((row) => row.clusterId === clusterId && row.state !== 'MISSING');
  const nodes = availability.nodes.map(({ name }) => name);
  const reaches = (row: TemplateRow, node: string) => {
    const blocker = findCloneBlocker(row, node, availability);
    // A plan reads the nodes' versions itself, and skips those that are too old (`plan/old-nodes.ts`).
    return blocker === undefined || blocker.code === 'NODE_TOO_OLD';
  };
  return rows.flatMap((row) => {
    const base = findMatchingBase(row, rows);
    const isUsable = base ? !row.isBaseCopy || row.integrity === 'VERIFIED' : isKeptCopy(row);
    if (row.node === null || !isUsable) return [];
    const step = base && steps.findLast((other) => isCreatedBy(base, other));
    const image = base ? findImage(base, step) : toKeptImage(row);
    return {
      vmid: row.vmid,
      node: row.node,
      name: row.name,
      generation: row.generation ?? undefined,
      image,
      // The standing order gives the node of a stale base a copy, so that all students get the same disk.
      reach: row.replicate && row.hasStaleBase ? [] : nodes.filter((node) => reaches(row, node)),
      copiedAt: row.copiedAt?.getTime(),
      // A copy stays for the clients that clone it.
      removable: step !== undefined && !row.isBaseCopy && image.kind !== 'BASE',
      damaged: row.integrity === 'DISK_MISSING',
      hasOrder: base?.replicate,
    };
  });
}

function isKeptCopy(row: TemplateRow): boolean {
  return row.state === 'ORPHANED' && isIntactCopy(row) && !wasCopyReopened(row);
}

function findImage(base: TemplateRow, step: StepRow | undefined): ClassImage {
  const generation = base.sourceGeneration ?? '';
  if (isPublished(base)) return { kind: 'PUBLICATION', generation };
  if (isRegisteredBase(base)) return toBaseImage(base);
  return (step && readCloneState(step).recipe.image) ?? { kind: 'ORIGINAL', generation };
}

function toKeptImage(copy: TemplateRow): ClassImage {
  return {
    kind: 'KEPT',
    vmid: copy.sourceVmid ?? copy.vmid,
    since: (copy.copiedAt ?? copy.createdAt).getTime(),
    name: readLostName(copy),
    generation: copy.sourceGeneration,
    replacedAt: copy.replacedAt?.getTime(),
  };
}

export function describeHistory(
  classRow: ClassRow,
  { templates }: BaseRecords,
  machines: readonly MachineRow[],
): ImageHistory {
  const lost = findLostBase(classRow, templates);
  return {
    originalName: classRow.sourceName ?? `template ${classRow.sourceVmid}`,
    publication: parseClassSettings(classRow).publication,
    lostBase: lost && {
      kind: 'BASE',
      vmid: lost.vmid,
      name: lost.name,
      since: lost.since ?? 0,
      generation: null,
    },
    absent: listAbsentStudents(machines).map(({ number, image, plannedImage }) => ({
      number,
      image: parseClassImage(image),
      plannedImage: parseClassImage(plannedImage),
    })),
  };
}

/** Summarizes the images of each live class as of the last scan, by class ID. */
export async function readImageSummaries(
  database: Database,
  ids: readonly number[],
): Promise<Map<number, ImageSummary>> {
  const classes = await database.class.findMany({ where: { id: { in: [...ids] }, deletedAt: null } });
  const { templates, steps } = await readBaseRecords(database, ids);
  const machines = await database.classMachine.findMany({
    where: { classId: { in: [...ids] } },
    orderBy: { number: 'asc' },
  });
  const sources = await database.template.findMany({
    where: { vmid: { in: classes.flatMap(({ sourceVmid }) => sourceVmid ?? []) }, isClassTemplate: false },
  });
  const isRevoked = await readRevocations(database, sources);
  const usable = sources.filter((row) => !findUnusableReason({ ...row, isRevoked: isRevoked(row) }));
  return new Map(
    classes.map((classRow) => {
      const isOwn = ({ classId }: { classId: number | null }) => classId === classRow.id;
      const records = { templates: templates.filter(isOwn), steps: steps.filter(isOwn) };
      const students = machines.filter(isOwn);
      const facts = {
        ...describeHistory(classRow, records, students),
        original: findOriginal(classRow, usable, records),
        bases: describeBases(classRow, records, { quorate: null, nodes: [], storages: [] }),
        students: listStudents(students),
      };
      return [classRow.id, summarizeImages(facts)];
    }),
  );
}

function findOriginal(
  classRow: ClassRow,
  usable: readonly TemplateRow[],
  { templates }: BaseRecords,
): ImageFacts['original'] {
  const row = usable.find(
    ({ clusterId, vmid }) => clusterId === classRow.clusterId && vmid === classRow.sourceVmid,
  );
  if (!row?.generation || !isSameSource(classRow, row, templates)) return undefined;
  return { vmid: row.vmid, generation: row.generation, reopenedAt: row.reopenedAt?.getTime() };
}
