import { getTemplateRole } from '../../../domain/template-role.ts';
import { graphql, type FragmentOf } from '../../live/graphql.ts';

export const lineageFields = graphql(`
  fragment Lineage on Template {
    id
    vmid
    name
    clusterId
    node
    state
    integrity
    displacedByVmid
    version {
      state
    }
    clusterNode {
      state
    }
    isReplica
    isClassTemplate
    isBaseCopy
    sourceVmid
    sourceClusterId
    buildId
    class {
      databaseId
      name
    }
  }
`);

export type LineageRow = FragmentOf<typeof lineageFields>;

/** An original or a link copy, and everything that was created from it. */
export interface Branch {
  readonly clusterId: string | null;
  readonly vmid: number | null;
  /** The original or link copy. Undefined if only its copies remain. */
  template?: LineageRow;
  readonly replicas: LineageRow[];
  /** Class names by database ID. */
  readonly classes: Map<number, string>;
  readonly linkCopies: Branch[];
}

export type Source = Pick<LineageRow, 'clusterId' | 'vmid'>;

/** Lists the sources that copies among the rows name, and that are neither among the rows nor `requested` already. */
export function listAbsentSources(rows: readonly LineageRow[], requested: readonly Source[]): Source[] {
  const absent: Source[] = [];
  for (const row of rows.filter((copy) => !isSource(copy) && copy.state !== 'PREVIOUS' && !isOrphan(copy))) {
    const { clusterId, sourceVmid: vmid } = row;
    const isNamed = (other: Source) => other.clusterId === clusterId && other.vmid === vmid;
    if (vmid !== null && ![requested, absent, rows].some((list) => list.some(isNamed)))
      absent.push({ clusterId, vmid });
  }
  return absent;
}

/** An orphaned replica has lost its original, so a template that has that VMID now is unrelated. */
function isOrphan(row: LineageRow): boolean {
  return row.state === 'ORPHANED' && getTemplateRole(row) === 'replica';
}

/** Omits the rows that share only a VMID with a template: a deleted original's on one side, its successor's on the other. */
export function selectRelatives(rows: readonly LineageRow[], template: LineageRow): LineageRow[] {
  const isLost = (row: LineageRow) => isOrphan(row) || row.state === 'MISSING';
  return rows.filter((row) => {
    if (!isOrphan(row) && !isOrphan(template)) return true;
    // Imported rows have no build ID.
    if (row.buildId === null || template.buildId === null) return isLost(row) && isLost(template);
    return row.buildId === template.buildId;
  });
}

/** Arranges related templates as trees. A link copy is a root if its source is not among the rows. */
export function buildLineage(rows: readonly LineageRow[]): Branch[] {
  const branches: Branch[] = [];
  const find = (clusterId: string | null, vmid: number | null, isDeleted = false) =>
    branches.find(
      (branch) => branch.clusterId === clusterId && branch.vmid === vmid && !(isDeleted && branch.template),
    );
  const create = (clusterId: string | null, vmid: number | null) => {
    const branch: Branch = { clusterId, vmid, replicas: [], classes: new Map(), linkCopies: [] };
    branches.push(branch);
    return branch;
  };
  for (const row of rows.filter(isSource)) create(row.clusterId, row.vmid).template = row;
  // A previous image follows no original, although it has the build ID of one that was reopened.
  for (const row of rows.filter((candidate) => !isSource(candidate) && candidate.state !== 'PREVIOUS')) {
    const { clusterId } = row;
    // The source of a class replica is the base template, which is itself a copy.
    const base = rows.find(
      (other) => other.clusterId === clusterId && other.vmid === row.sourceVmid && !isSource(other),
    );
    // The `sourceVmid` of a base's copy is the base. If that base was deleted, the copy's original is unknown.
    if (row.isBaseCopy && !base) continue;
    const { sourceVmid } = base ?? row;
    const branch = find(clusterId, sourceVmid, isOrphan(row)) ?? create(clusterId, sourceVmid);
    if (row.class) branch.classes.set(row.class.databaseId, row.class.name);
    else if (getTemplateRole(row) === 'replica') branch.replicas.push(row);
  }
  const roots: Branch[] = [];
  for (const branch of branches) {
    const { template } = branch;
    const parent = template?.sourceClusterId
      ? find(template.sourceClusterId, template.sourceVmid)
      : undefined;
    // Reused VMIDs can make two link copies refer to each other.
    (parent && !contains(branch, parent) ? parent.linkCopies : roots).push(branch);
  }
  return roots;
}

function isSource(row: LineageRow): boolean {
  return row.sourceClusterId !== null || getTemplateRole(row) === 'original';
}

function contains(root: Branch, branch: Branch): boolean {
  return root === branch || root.linkCopies.some((child) => contains(child, branch));
}
