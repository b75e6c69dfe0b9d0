import { ClassError } from '../errors.ts';
import type { BaseFacts, ClassFacts, SourceFacts } from './facts.ts';
import { formatBaseName } from './names.ts';
import type { StorageCapabilities } from './storage.ts';
import type { NodeTransfer, PlannedGuest, SourceTemplate } from './types.ts';

/** The base template to clone for a student. It either exists already or is created by the same plan. */
export interface BaseChoice {
  node: string;
  source?: SourceTemplate;
  baseKey?: string;
}

export interface BasePlan {
  create: PlannedGuest[];
  /** The base template to use on each node, keyed by node name. */
  choices: Map<string, BaseChoice>;
}

export interface BaseRequest {
  /** Nodes that host student guests. */
  nodes: readonly string[];
  capabilities: StorageCapabilities;
  /** Whether to ignore base templates that were cloned from an older generation of the original. */
  refresh: boolean;
}

/**
 * Chooses a base template for each node and plans the creation of any that are missing. Each node needs its
 * own base unless the storage is shared. A base with a standing order serves all nodes, and only replication copies it.
 *
 * @throws {ClassError} `COPY_NOT_POSSIBLE` if a node has no current copy of such a base, and the errors of `planCopy`
 */
export function planBases(facts: ClassFacts, { nodes, capabilities, refresh }: BaseRequest): BasePlan {
  const online = new Set(facts.nodes.filter(({ state }) => state === 'ONLINE').map(({ name }) => name));
  const acceptsOlder = !refresh && !facts.source.publication;
  const accepted = facts.bases.filter((base) => acceptsOlder || isCurrentBase(facts, base));
  const eligible = accepted.filter((base) => online.has(base.node) && !base.damaged);
  const chosen = chooseOrderedBase(facts, accepted);
  if (chosen)
    return {
      create: [],
      choices: new Map(nodes.map((node) => [node, chooseHolder(chosen, node, eligible)])),
    };
  const choices = new Map<string, BaseChoice>();
  const planned = new Map<string, PlannedGuest>();
  for (const node of nodes) {
    // Prefer a base of the current generation, then a base on the same node.
    const rank = (base: BaseFacts) => (isCurrentBase(facts, base) ? 2 : 0) + (base.node === node ? 1 : 0);
    const reachable = eligible.filter((base) => base.node === node || capabilities.linkToTarget);
    const [existing] = reachable.toSorted((left, right) => rank(right) - rank(left));
    if (existing !== undefined) {
      choices.set(node, { node: existing.node, source: existing });
      continue;
    }
    const baseNode = capabilities.linkToTarget ? chooseSharedBaseNode(facts, nodes) : node;
    const base = planned.get(baseNode) ?? planBase(facts, capabilities, baseNode);
    planned.set(baseNode, base);
    choices.set(node, { node: baseNode, baseKey: base.key });
  }
  return { create: [...planned.values()], choices };
}

/** Prefers a base of the current generation, then the lowest VMID. As in lookups, its name means the newest namesake. */
function chooseOrderedBase(facts: ClassFacts, bases: readonly BaseFacts[]): BaseFacts | undefined {
  const ordered = bases.filter(({ vmid, order }) => order?.baseVmid === vmid);
  const preferred = ordered.find((base) => isCurrentBase(facts, base)) ?? ordered[0];
  return ordered
    .toSorted((a, b) => (a.order?.discoveredAt ?? 0) - (b.order?.discoveredAt ?? 0))
    .findLast(({ name }) => name === preferred?.name);
}

/** Chooses the base itself or one of its copies for a node. Any other template would give students other content. */
function chooseHolder({ vmid, name }: BaseFacts, node: string, eligible: readonly BaseFacts[]): BaseChoice {
  const holders = eligible.filter(({ order }) => order?.baseVmid === vmid && order.nodes.includes(node));
  const source = holders.find((holder) => holder.node === node) ?? holders[0];
  if (source) return { node: source.node, source };
  const message = `Node ${node} has no current copy of base template ${name} (${vmid}). Try again when replication has made it. If that does not happen, check the base's state in the class's details.`;
  throw new ClassError('COPY_NOT_POSSIBLE', message);
}

/**
 * Returns whether a base matches the original's current generation. An unknown generation counts as a match.
 */
export function isCurrentBase({ source }: Pick<ClassFacts, 'source'>, base: BaseFacts): boolean {
  if (source.publication) return base.sourceGeneration === source.generation;
  return (
    base.sourceGeneration === undefined ||
    source.generation === undefined ||
    base.sourceGeneration === source.generation
  );
}

/** Chooses the node for a shared-storage base template, preferring the original template's node. */
function chooseSharedBaseNode({ source }: ClassFacts, nodes: readonly string[]): string {
  return nodes.includes(source.node) ? source.node : (nodes.toSorted()[0] ?? source.node);
}

function planBase(
  { spec, source, templateNames }: ClassFacts,
  capabilities: StorageCapabilities,
  node: string,
): PlannedGuest {
  return {
    key: `base-${node}`,
    role: 'BASE',
    name: formatBaseName(spec.name, node, templateNames),
    node,
    full: true,
    ...planCopy(source, capabilities, node),
    source: { vmid: source.vmid, node: source.node, generation: source.generation },
    bytes: source.bytes,
  };
}

/** The method used to create a full clone of the original template on a target node. */
export interface CopyRoute {
  transfer: NodeTransfer;
  /** The replica to clone. Undefined if the original itself is cloned. */
  copy?: SourceTemplate;
}

/**
 * Chooses the cheapest route to a node: a local clone, then a direct clone over shared storage, then a
 * migration.
 *
 * @throws {ClassError} `SOURCE_NOT_FOUND` if the original no longer exists, and `COPY_NOT_POSSIBLE` if it cannot be
 * cloned at present.
 */
export function planCopy(source: SourceFacts, capabilities: StorageCapabilities, node: string): CopyRoute {
  if (source.gone) {
    const message = `Cannot clone the class's original template to node ${node} because the template was deleted, was revoked or is not verified. Student VMs can still be cloned from the existing base templates.`;
    throw new ClassError('SOURCE_NOT_FOUND', message);
  }
  const localReplica = source.replicas.find((replica) => replica.node === node);
  if (localReplica !== undefined && source.node !== node)
    return { transfer: 'SAME_NODE', copy: localReplica };
  if (source.blocker)
    throw new ClassError(
      'COPY_NOT_POSSIBLE',
      `Template ${source.vmid} cannot be cloned. ${source.blocker.message}.`,
    );
  if (source.node === node) return { transfer: 'SAME_NODE', copy: source.substitute };
  return { transfer: capabilities.copyToTarget ? 'TARGET' : 'MIGRATE', copy: source.substitute };
}
