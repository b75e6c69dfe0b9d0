import { ClassError } from '../errors.ts';
import type { BaseFacts, ClassFacts, SourceFacts, StudentBase } from './facts.ts';
import { formatBaseName } from './names.ts';
import type { StorageCapabilities } from './storage.ts';
import type { NodeTransfer, PlannedBase, PlannedGuest, SourceTemplate } from './types.ts';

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
  used: PlannedBase[];
}

export interface BaseRequest {
  /** Nodes that host student guests. */
  nodes: readonly string[];
  capabilities: StorageCapabilities;
  /** Whether to ignore base templates that were cloned from an older generation of the original. */
  refresh: boolean;
  /** The base with a standing order that the caller chose. */
  baseVmid?: number;
  /** The students whose base is used if the caller chose none. */
  follow?: readonly StudentBase[];
}

/**
 * Chooses a base template for each node and plans the creation of any that are missing. Each node needs its
 * own base unless the storage is shared. A base with a standing order serves all nodes, and only replication copies it.
 *
 * @throws {ClassError} `COPY_NOT_POSSIBLE` if a node has no current copy of such a base, and the errors of
 * `chooseOrderedBase` and `planCopy`
 */
export function planBases(facts: ClassFacts, request: BaseRequest): BasePlan {
  const { nodes, capabilities, refresh } = request;
  const online = new Set(facts.nodes.filter(({ state }) => state === 'ONLINE').map(({ name }) => name));
  const acceptsOlder = !refresh && !facts.source.publication;
  const accepted = facts.bases.filter((base) => acceptsOlder || isCurrentBase(facts, base));
  const eligible = accepted.filter((base) => online.has(base.node) && !base.damaged);
  const chosen = chooseOrderedBase(facts, accepted, request);
  if (chosen)
    return {
      create: [],
      choices: new Map(nodes.map((node) => [node, chooseHolder(chosen, node, eligible)])),
      used: [chosen],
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
  const create = [...planned.values()];
  const reused = eligible.filter((base) => choices.values().some(({ source }) => source === base));
  return { create, choices, used: [...reused, ...create] };
}

/**
 * Chooses among the bases with a standing order. It never guesses between names, because the newest base may be
 * tomorrow's exam. As in lookups, a name means the newest namesake.
 *
 * @throws {ClassError} `INVALID_INPUT` if the caller must choose a base, or chose one that cannot be used.
 */
function chooseOrderedBase(
  facts: ClassFacts,
  bases: readonly BaseFacts[],
  { nodes, refresh, baseVmid, follow = [] }: BaseRequest,
): BaseFacts | undefined {
  const ordered = bases
    .filter(({ vmid, order }) => order?.baseVmid === vmid)
    .toSorted((a, b) => (a.order?.discoveredAt ?? 0) - (b.order?.discoveredAt ?? 0));
  if (baseVmid !== undefined)
    return (
      ordered.find(({ vmid }) => vmid === baseVmid) ??
      refuseChoice(`Template ${baseVmid} is not a base template that these students can get.`, ordered)
    );
  if (nodes.length === 0) return undefined;
  // A refresh and a publication are meant to replace the students' content.
  if (!refresh && !facts.source.publication) assertBasesLeft(facts, follow, ordered);
  if (ordered.every(({ name }) => name === ordered[0]?.name)) return ordered.at(-1);
  const followed = new Set(follow.map(({ baseName }) => baseName));
  return (
    ordered.findLast(({ name }) => followed.size === 1 && followed.has(name)) ??
    refuseChoice('The class has several base templates.', ordered)
  );
}

/** Refuses to let other content take the place of a registered base that students have, or may have. */
function assertBasesLeft(facts: ClassFacts, students: readonly StudentBase[], ordered: readonly BaseFacts[]) {
  const { bases, hasRegisteredBase, lostBase } = facts;
  // A base that came back without its order no longer serves the other nodes.
  const usable = bases.filter(({ vmid }) => !(lostBase?.replicate && lostBase.vmid === vmid));
  const left = new Set((ordered.length > 0 ? ordered : usable).map(({ name }) => name));
  const advice = 'Register a base template with replicate: true.';
  for (const { baseName } of students.filter(({ isBaseManaged }) => !isBaseManaged)) {
    if (baseName !== undefined && !left.has(baseName))
      refuseChoice(`The students' base template ${baseName} is no longer available.`, ordered, advice);
    if (baseName === undefined && (hasRegisteredBase || lostBase))
      refuseChoice("The students' base template is no longer known.", ordered, advice);
  }
}

const chooseNone =
  'Choose none: only a base that is registered with replication can be chosen, and a publication or a refresh takes precedence.';

function refuseChoice(reason: string, bases: readonly BaseFacts[], adviceIfNone = chooseNone): never {
  const advice =
    bases.length > 0
      ? `Choose the one to clone: ${bases.map(({ name, vmid }) => `${name} (${vmid})`).join(', ')}.`
      : adviceIfNone;
  throw new ClassError('INVALID_INPUT', `${reason} ${advice}`, { field: ['baseVmid'] });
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
