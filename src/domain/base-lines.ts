/** The list of a class's base templates, which its page and `class show` both give. */
import { getDisplayState, type DisplayedPlacement } from './display-state.ts';
import { nameState, nameTemplateState } from './state-names.ts';

interface BasePlacement extends DisplayedPlacement {
  readonly node: string;
  readonly vmid: number | null;
  readonly reason: string | null;
}

interface BaseTemplate {
  readonly name: string;
  readonly vmid: number;
  readonly node: string | null;
  readonly state: string;
  readonly integrity: string;
  readonly isBaseCopy: boolean;
  /** The publication that it holds. 0 or absent if it was not published. */
  readonly classRevision?: number | null;
  /** Empty unless it is a base with a standing order. */
  readonly placements: readonly BasePlacement[];
}

export interface BaseLine {
  readonly name: string;
  /** Null if the node has no copy. */
  readonly vmid: number | null;
  readonly node: string | null;
  /** Undefined for an intact template that replication does not look after. */
  readonly state?: { readonly code: string; readonly label: string };
  /** Why a node that needs the base cannot clone it, if that is known and the caller may read it. */
  readonly reason?: string;
}

/** What is shown beside the list, and therefore not repeated in it. */
interface ShownElsewhere {
  /** Those of the class's latest run. */
  readonly failures?: readonly { readonly message: string }[];
  readonly pendingRemovals?: readonly { readonly vmid: number }[];
}

/** Gives a base with a standing order one line for each node, and every other template one line. */
export function listBaseLines(
  templates: readonly BaseTemplate[],
  { failures = [], pendingRemovals = [] }: ShownElsewhere = {},
): BaseLine[] {
  // The bases of two publications have the same name.
  const named = templates.map((base) =>
    base.classRevision ? { ...base, name: `${base.name}, revision ${base.classRevision}` } : base,
  );
  const placed = named.flatMap(({ name, placements }) =>
    placements.map((placement) => describePlacement(name, placement)),
  );
  const others = named.filter(
    ({ vmid, node }) => !placed.some((line) => line.vmid === vmid && line.node === node),
  );
  return [...placed, ...others.map(describeTemplate)]
    .filter((line) => !pendingRemovals.some(({ vmid }) => vmid === line.vmid))
    .map((line) =>
      failures.some(({ message }) => line.reason?.includes(message)) ? { ...line, reason: undefined } : line,
    );
}

function describePlacement(name: string, placement: BasePlacement): BaseLine {
  const { node, vmid, cloneable, required, reason } = placement;
  const code = getDisplayState(placement);
  const label = code === 'ORIGINAL' ? 'Registered' : nameState(code);
  return {
    name,
    vmid,
    node,
    state: { code, label },
    reason: required && !cloneable ? (reason ?? undefined) : undefined,
  };
}

function describeTemplate(template: BaseTemplate): BaseLine {
  const { name, vmid, node, state, integrity, isBaseCopy } = template;
  // The state of a base itself only concerns its original, which the class no longer needs.
  const code = isBaseCopy && state !== 'PRESENT' ? state : integrity;
  if (code === 'VERIFIED') return { name, vmid, node };
  return { name, vmid, node, state: { code, label: nameTemplateState(code, template) } };
}
