/** Finds the image that `images.ts` has chosen on each node, or plans a base with exactly that image. */
import { getImageKey, type ClassImage } from '../../../domain/class-image.ts';
import { ClassError } from '../errors.ts';
import type { ClassFacts, ImageFacts, SourceFacts } from './facts.ts';
import { chooseImage, describeImage, type ImageOffer, type ImageRequest } from './images.ts';
import { formatBaseName } from './names.ts';
import type { StorageCapabilities } from './storage.ts';
import type { GuestPlan, NodeTransfer, PlannedBase, PlannedGuest, SourceTemplate } from './types.ts';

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

/** Facts in which every base, and the source of any new one, has the chosen image. */
export interface ChosenFacts extends ClassFacts {
  chosen?: NonNullable<GuestPlan['image']>;
}

export function toImageFacts({ source, bases, students, history }: ClassFacts): ImageFacts {
  const { vmid, generation, reopenedAt, gone, publication } = source;
  return {
    originalName: source.name,
    ...history,
    original: gone || publication || !generation ? undefined : { vmid, generation, reopenedAt },
    publication: publication ? generation : history?.publication,
    isPublishing: publication === 'NEW',
    bases,
    students,
  };
}

/** Chooses the image of a request, and leaves only the templates that have it. Throws the errors of `chooseImage`. */
export function applyImage(facts: ClassFacts, request: ImageRequest): ChosenFacts {
  const imageFacts = toImageFacts(facts);
  const offer = chooseImage(imageFacts, request);
  const { image, holders: bases } = offer;
  const narrowed = { ...facts, bases, chosen: { content: image, name: describeImage(imageFacts, image) } };
  if (image.kind === 'BASE' || facts.source.publication || offer.vmid === imageFacts.original?.vmid)
    return narrowed;
  const source = facts.earlierSources?.get(getImageKey(image));
  return source ? { ...narrowed, source } : { ...narrowed, imageNodes: listReachedNodes(offer) };
}

function listReachedNodes({ holders }: ImageOffer): string[] {
  return [...new Set(holders.flatMap(({ reach }) => reach))].toSorted();
}

/**
 * Chooses a base template for each node and plans the creation of any that are missing. Each node needs its own base
 * unless the storage is shared. Only replication copies a registered base.
 *
 * @param nodes - The nodes that host student guests.
 * @throws {ClassError} `COPY_NOT_POSSIBLE` if a node has no current copy of a registered base, and the errors of `planCopy`
 */
export function planBases(
  facts: ChosenFacts,
  nodes: readonly string[],
  capabilities: StorageCapabilities,
): BasePlan {
  const online = new Set(facts.nodes.filter(({ state }) => state === 'ONLINE').map(({ name }) => name));
  const eligible = facts.bases.filter((base) => online.has(base.node) && !base.damaged);
  const image = facts.chosen?.content;
  const canCreate = image?.kind !== 'BASE' && facts.imageNodes === undefined;
  const choices = new Map<string, BaseChoice>();
  const planned = new Map<string, PlannedGuest>();
  for (const node of nodes) {
    const reachable = eligible.filter((base) =>
      canCreate ? base.node === node || capabilities.linkToTarget : base.reach.includes(node),
    );
    const existing = reachable.find((base) => base.node === node) ?? reachable[0];
    if (existing !== undefined) {
      choices.set(node, { node: existing.node, source: existing });
      continue;
    }
    if (!canCreate) throw describeGap(facts, node);
    const baseNode = capabilities.linkToTarget ? chooseSharedBaseNode(facts, nodes) : node;
    const base = planned.get(baseNode) ?? planBase(facts, capabilities, baseNode);
    planned.set(baseNode, base);
    choices.set(node, { node: baseNode, baseKey: base.key });
  }
  const create = [...planned.values()];
  const reused = eligible.filter((base) => choices.values().some(({ source }) => source === base));
  return { create, choices, used: image?.kind === 'BASE' ? [toPlannedBase(image)] : [...reused, ...create] };
}

function toPlannedBase({ name, vmid }: ClassImage & { kind: 'BASE' }): PlannedBase {
  return { name, vmid };
}

/** Explains why a node cannot get the chosen image. Any other template would give its students other content. */
function describeGap({ spec, bases, chosen }: ChosenFacts, node: string): ClassError {
  const finding = `Node ${node} has no current copy of ${chosen?.name}.`;
  if (chosen?.content.kind !== 'BASE' || bases.some(({ hasOrder }) => hasOrder)) {
    const advice = `Try again when replication has made it. If that does not happen, check the base's state in the class's details.`;
    return new ClassError('COPY_NOT_POSSIBLE', `${finding} ${advice}`);
  }
  const advice = "To copy it to the class's nodes, an administrator must register it again with replication.";
  return new ClassError('COPY_NOT_POSSIBLE', `${finding} ${advice}`).suggest(
    `template-hub class register-template ${spec.classId} ${chosen.content.vmid} --replicate`,
  );
}

/** Says so if an image that cannot be copied keeps the students off some nodes. */
export function listImageWarnings({ chosen, imageNodes, nodes }: ChosenFacts): string[] {
  if (chosen?.content.kind !== 'KEPT' || !imageNodes || imageNodes.length === nodes.length) return [];
  return [
    `A kept copy is not copied to other nodes, so the VMs can only be placed on ${imageNodes.join(', ')}.`,
  ];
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
