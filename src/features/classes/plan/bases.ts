import { ClassError } from '../errors.ts';
import type { BaseFacts, ClassFacts, SourceFacts } from './facts.ts';
import { formatBaseName } from './names.ts';
import type { StorageCapabilities } from './storage.ts';
import type { NodeTransfer, PlannedGuest, SourceTemplate } from './types.ts';

/** What a student's machine is cloned from: a base that is there, or one of the same plan. */
export interface BaseChoice {
  node: string;
  source?: SourceTemplate;
  baseKey?: string;
}

export interface BasePlan {
  make: PlannedGuest[];
  /** By node of the student. */
  choices: Map<string, BaseChoice>;
}

export interface BaseRequest {
  /** Nodes that hold students. */
  nodes: readonly string[];
  fit: StorageCapabilities;
  /** Only bases of the original's present generation will do. */
  refresh: boolean;
}

/**
 * Finds a base for each node that holds students, and plans those that are missing: one on each node, or a single one
 * where the storage is shared.
 */
export function planBases(facts: ClassFacts, { nodes, fit, refresh }: BaseRequest): BasePlan {
  const fitting = facts.bases.filter(
    (base) => isBaseNodeOnline(facts, base) && (!refresh || isCurrentBase(facts, base)),
  );
  const choices = new Map<string, BaseChoice>();
  const made = new Map<string, PlannedGuest>();
  for (const node of nodes) {
    const there = chooseBase(facts, fit, { node, bases: fitting });
    if (there !== undefined) {
      choices.set(node, { node: there.node, source: there });
      continue;
    }
    const home = fit.linkToTarget ? chooseSharedBaseNode(facts, nodes) : node;
    const base = made.get(home) ?? planBase(facts, fit, home);
    made.set(home, base);
    choices.set(node, { node: home, baseKey: base.key });
  }
  return { make: [...made.values()], choices };
}

/** Whether a base was made from the original as it is now, as far as that is known. */
export function isCurrentBase({ source }: Pick<ClassFacts, 'source'>, base: BaseFacts): boolean {
  return (
    base.sourceGeneration === undefined ||
    source.generation === undefined ||
    base.sourceGeneration === source.generation
  );
}

function chooseBase(
  facts: ClassFacts,
  fit: StorageCapabilities,
  { node, bases }: { node: string; bases: readonly BaseFacts[] },
): BaseFacts | undefined {
  const reachable = bases.filter((base) => base.node === node || fit.linkToTarget);
  return reachable.toSorted((left, right) => rank(facts, right, node) - rank(facts, left, node))[0];
}

/** The present generation before older ones, the same node before others. */
function rank(facts: ClassFacts, base: BaseFacts, node: string): number {
  return (isCurrentBase(facts, base) ? 2 : 0) + (base.node === node ? 1 : 0);
}

function isBaseNodeOnline({ nodes }: ClassFacts, base: BaseFacts): boolean {
  return nodes.some(({ name, online }) => name === base.node && online);
}

/** The node of a single base: the original's, so that nothing has to be handed over, where it holds students. */
function chooseSharedBaseNode({ source }: ClassFacts, nodes: readonly string[]): string {
  return nodes.includes(source.node) ? source.node : (nodes.toSorted()[0] ?? source.node);
}

function planBase({ order, source }: ClassFacts, fit: StorageCapabilities, node: string): PlannedGuest {
  return {
    key: `base-${node}`,
    role: 'BASE',
    name: formatBaseName(order.name, node),
    node,
    full: true,
    ...planCopy(source, fit, node),
    source: { vmid: source.vmid, node: source.node, generation: source.generation },
    bytes: source.bytes,
  };
}

/** How a full copy of the original comes to a node. */
export interface CopyRoute {
  transfer: NodeTransfer;
  /** The replica that the bytes come from; undefined: the original itself. */
  copy?: SourceTemplate;
}

/**
 * The nearest way: from what is on the node already, else handed over where storage is shared, else moved.
 *
 * @throws ClassError SOURCE_NOT_FOUND when the original is gone.
 */
export function planCopy(source: SourceFacts, fit: StorageCapabilities, node: string): CopyRoute {
  if (source.gone) {
    const message = `The original of the class is gone, so nothing can be copied to node ${node}. Students' machines can still be made from the bases that are there.`;
    throw new ClassError('SOURCE_NOT_FOUND', message);
  }
  if (source.node === node) return { transfer: 'SAME_NODE' };
  const near = source.replicas.find((replica) => replica.node === node);
  if (near !== undefined) return { transfer: 'SAME_NODE', copy: near };
  return { transfer: fit.copyToTarget ? 'TARGET' : 'MIGRATE' };
}
