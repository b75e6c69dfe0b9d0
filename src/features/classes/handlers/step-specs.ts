import {
  digestContent,
  groupSources,
  linkedCopy,
  linkedMigration,
  type CloneOptionsInput,
  type CloneStepSpec,
  type RemoveStepSpec,
  type StepSpec,
} from '../../../guests/index.ts';
import { toRowKind } from '../../../inventory/template-rows.ts';
import { parseClassSettings, splitList, type ClassRow } from '../model.ts';
import type {
  GuestPlan,
  GuestRole,
  PlannedGuest,
  PlannedGuestRemoval,
  PlannedStorage,
} from '../plan/types.ts';

const stepKinds = {
  TEACHER: 'CLASS_TEACHER',
  BASE: 'CLASS_BASE',
  STUDENT: 'CLASS_STUDENT',
} as const satisfies Record<GuestRole, CloneStepSpec['kind']>;

const fullCopyMethods = {
  SAME_NODE: 'FULL_CLONE',
  TARGET: 'SHARED_TARGET',
  MIGRATE: 'LOCAL_MIGRATE',
} as const;

function chooseMethod({ transfer, viaLink }: Pick<PlannedGuest, 'transfer' | 'viaLink'>): string {
  if (!viaLink) return fullCopyMethods[transfer];
  return transfer === 'MIGRATE' ? linkedMigration : linkedCopy;
}

/** Options that are removed from clones, so that a class's VMs do not all start when a node boots. */
const notInherited = ['onboot', 'startup'];

/** Converts a class plan to step specs, giving each step a unique token. */
export function toClassStepSpecs(classRow: ClassRow, plan: GuestPlan, createToken: () => string): StepSpec[] {
  const removals = [...plan.remove, ...plan.attempt];
  const keys = [...plan.create, ...removals].map(({ key }) => key);
  const tokens = new Map(keys.map((key) => [key, createToken()]));
  const tokenOf = (key: string) => tokens.get(key) ?? key;
  const create = (guest: PlannedGuest) => toCreateSpec(classRow, guest, { plan, tokenOf });
  // A step must follow its prerequisites.
  return [
    ...plan.create.filter(({ after }) => after === undefined).map(create),
    ...removals.map((removal) => toRemovalSpec(classRow, removal, { plan, tokenOf })),
    ...plan.create.filter(({ after }) => after !== undefined).map(create),
  ];
}

interface SpecContext {
  plan: GuestPlan;
  tokenOf: (key: string) => string;
}

function toCreateSpec(classRow: ClassRow, guest: PlannedGuest, context: SpecContext): CloneStepSpec {
  const { role, key, source, copy, node, name, full, bytes } = guest;
  const { plan, tokenOf } = context;
  return {
    kind: stepKinds[role],
    token: tokenOf(key),
    guestKind: toRowKind(plan.guestKind),
    sourceVmid: source?.vmid ?? 0,
    sourceNode: source?.node,
    sourceGeneration: source?.generation,
    cloneSourceVmid: copy?.vmid,
    cloneSourceNode: copy?.node,
    targetNode: node,
    targetStorage: full ? parseClassSettings(classRow).storage : undefined,
    method: full ? chooseMethod(guest) : 'LINKED_CLONE',
    name,
    classId: classRow.id,
    bytes: BigInt(bytes),
    recipe: {
      ...toCloneOptions(classRow, guest, context),
      student: guest.number,
      image: role === 'TEACHER' ? undefined : plan.image?.content,
      capture: guest.capture,
      after: [...(guest.after ?? []), ...listEarlierCopies(guest, plan)].map(tokenOf),
    },
  };
}

/** A container is locked while it is copied, so the other clones of a new base wait for the copies of that base. */
function listEarlierCopies(guest: PlannedGuest, { guestKind, create }: GuestPlan): string[] {
  if (guestKind !== 'lxc' || guest.baseKey === undefined) return [];
  const earlier = create.slice(0, create.indexOf(guest));
  return earlier
    .filter(({ role, baseKey }) => role === 'BASE' && baseKey === guest.baseKey)
    .map(({ key }) => key);
}

function toCloneOptions(
  classRow: ClassRow,
  guest: PlannedGuest,
  { plan, tokenOf }: SpecContext,
): CloneOptionsInput {
  const { role, full, transfer, baseKey } = guest;
  const { storage, snapshot, start } = parseClassSettings(classRow);
  const { pool, vmidFirst: first, vmidLast: last } = classRow;
  // Provisioning tools select templates by tag, so a class's owner must not be able to tag a base.
  const tags = role === 'BASE' ? '' : splitList(classRow.tags).join(';');
  // Proxmox clones a base to other nodes only if it has no local ISO image, so its students get theirs one by one.
  const isSharedBase = role === 'BASE' && plan.storages.every(({ shared }) => shared);
  return {
    full,
    cloneTarget: transfer === 'TARGET',
    cloneStorage: full && !guest.viaLink ? storage : undefined,
    pool: pool ?? undefined,
    detach: full ? plan.detach : [],
    insert: isSharedBase ? undefined : plan.insert?.[guest.node],
    set: tags === '' && role !== 'BASE' ? {} : { tags },
    remove: notInherited,
    convert: role === 'BASE',
    snapshot: role === 'STUDENT' ? snapshot : undefined,
    start: role === 'STUDENT' && start,
    vmids: first === null || last === null ? undefined : { first, last },
    storages: listStorages(guest, plan.storages),
    ...toSourceOptions(guest, plan, storage),
    sourceStep: baseKey === undefined ? undefined : tokenOf(baseKey),
  };
}

function toSourceOptions(
  guest: PlannedGuest,
  { content, detach, storages }: GuestPlan,
  cloneStorage: string | undefined,
): Pick<CloneOptionsInput, 'content' | 'sources'> {
  const planned = guest.copy ?? guest.source;
  if (!planned || !content || !guest.alternatives) return {};
  const sources = [
    { ...planned, transfer: guest.transfer, viaLink: guest.viaLink },
    ...guest.alternatives,
  ].map(({ vmid, node, transfer, viaLink }) => ({
    vmid,
    node,
    method: chooseMethod({ transfer, viaLink }),
    cloneTarget: transfer === 'TARGET',
    cloneStorage: viaLink ? undefined : cloneStorage,
    isFallback: transfer !== guest.transfer,
    storages: listStorages({ ...guest, transfer, copy: { ...planned, node } }, storages),
  }));
  return {
    content: digestContent(content, { detach, remove: notInherited }),
    sources: groupSources(sources),
  };
}

function toRemovalSpec(
  classRow: ClassRow,
  removal: PlannedGuestRemoval,
  { plan, tokenOf }: SpecContext,
): RemoveStepSpec {
  const { key, vmid, node, name, halfMade, after, fingerprint } = removal;
  const successor = plan.create.find((guest) => guest.after?.includes(key));
  return {
    kind: 'REMOVE',
    token: tokenOf(key),
    guestKind: toRowKind(plan.guestKind),
    vmid,
    node,
    name,
    sourceVmid: 0,
    classId: classRow.id,
    recipe: {
      stop: true,
      classId: classRow.id,
      halfMade: halfMade || undefined,
      after: after.map(tokenOf),
      fingerprint,
      reset: successor && {
        baseVmid: (successor.copy ?? successor.source)?.vmid,
        pool: classRow.pool ?? undefined,
        vmid: successor.vmid === vmid ? undefined : successor.vmid,
      },
    },
  };
}

/**
 * Returns the keys of the storages that a clone uses, for enforcing concurrency limits. A key is `node/name`
 * for local storage and `name` for shared storage.
 */
function listStorages(
  { node, transfer, source, copy }: PlannedGuest,
  storages: readonly PlannedStorage[],
): string[] {
  const nodes = transfer === 'MIGRATE' ? [copy?.node ?? source?.node ?? node, node] : [node];
  const keys = nodes.flatMap((nodeName) =>
    storages.map(({ name, shared }) => (shared ? name : `${nodeName}/${name}`)),
  );
  return [...new Set(keys)];
}
