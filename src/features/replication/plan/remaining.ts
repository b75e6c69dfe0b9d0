/** Decides which guests a removal leaves behind for its templates or on its nodes, and how to get rid of each. */
import type {
  Class,
  ClassMachine,
  ImageBuild,
  LeftoverGuest,
  Node,
  Template,
} from '../../../../prisma/types.ts';
import { formatDestroyCommand, formatMigrateCommand } from '../../../domain/host-commands.ts';
import { actsAsOriginal, getTemplateRole } from '../../../domain/template-role.ts';
import { matchesSelector } from '../../../domain/template-selector.ts';
import { findOrigin, isSameTemplate, type Origin } from '../../../inventory/lineage/origin.ts';
import { parseProfile, readProfile } from '../../../inventory/lineage/profile.ts';
import { splitNames } from '../../../proxmox/lenient-schemas.ts';
import { findNodeExclusion, type ReplicationPolicy } from '../../placements/index.ts';
import type { RemainingGroup, ReplicaRemoval, ReplicaSelection } from '../types.ts';

export interface RemainingFacts {
  readonly clusterId: string;
  readonly policy: ReplicationPolicy;
  readonly nodes: readonly Pick<Node, 'name' | 'state'>[];
  /** The cluster's templates, including deleted ones. */
  readonly templates: readonly Template[];
  /** The existing link copies that the cluster has sent to others. */
  readonly sent: readonly Template[];
  readonly builds: readonly Pick<ImageBuild, 'buildId' | 'family'>[];
  /** The classes that are not deleted, with the existing VMs that Template Hub created for them. */
  readonly classes: readonly (Class & { machines: readonly ClassMachine[] })[];
  readonly leftovers: readonly Pick<LeftoverGuest, 'vmid' | 'name' | 'node' | 'classId'>[];
}

type Guest = Pick<ClassMachine, 'vmid' | 'name' | 'node'>;
type Advice = Pick<RemainingGroup, 'code' | 'reason' | 'commands'> & { clusterId?: string };

/**
 * Lists the guests that stay, in the order in which to deal with them. The `selected` replicas are omitted, because the
 * preview already lists them as removed or blocked. A user's own original is listed only on an excluded node.
 */
export function listRemaining(
  facts: RemainingFacts,
  selection: ReplicaSelection,
  selected: ReadonlySet<number>,
): RemainingGroup[] {
  const { clusterId, templates, classes, leftovers } = facts;
  const origins = listRetiredOrigins(facts, selection, selected);
  const isRetired = (origin?: Origin) =>
    selection.all || origins.some((other) => origin && isSameTemplate(origin, other));
  const isOnRetiredNode = ({ node }: Guest) =>
    selection.excluded && node !== null && findNodeExclusion(facts.policy, node);
  const rows = templates
    .filter(({ vmid, state }) => state !== 'MISSING' && !selected.has(vmid))
    .map((row) => ({ ...row, name: row.proxmoxName, origin: findOrigin(row, templates) }));
  const hasClass = ({ classId }: { classId: number | null }) => classes.some(({ id }) => id === classId);
  const affected = rows.filter((row) => !hasClass(row) && (isOnRetiredNode(row) || isRetired(row.origin)));
  const replicas = affected.filter((row) => getTemplateRole(row) === 'replica');
  const strays = leftovers.filter((row) => !hasClass(row) && (selection.all || isOnRetiredNode(row)));
  const group = (members: readonly Guest[], advice: Advice | undefined): RemainingGroup[] => {
    const guests = members.flatMap(({ vmid, name, node }) =>
      vmid && node ? { vmid, name: name ?? '', node } : [],
    );
    return advice && guests.length > 0 ? [{ clusterId, guests, ...advice }] : [];
  };
  return [
    ...classes.flatMap((owner) => {
      const others = [...rows, ...leftovers].filter(({ classId }) => classId === owner.id);
      const guests = [...new Map([...others, ...owner.machines].map((row) => [row.vmid, row])).values()];
      // A list of VMIDs may leave a template without replicas, but does not say that its classes are over.
      if (!selection.vmids && isRetired(findClassOrigin(owner, templates)))
        return group(guests, adviseClass(owner, 'The class works without the template.'));
      const bases = rows.filter(
        (row) => row.classId === owner.id && isOnRetiredNode(row) && isReplicated(row),
      );
      const rest = guests.filter(
        (guest) => isOnRetiredNode(guest) && !bases.some(({ vmid }) => vmid === guest.vmid),
      );
      return [
        ...group(rest, adviseClass(owner, describeClassMove(owner))),
        ...bases.flatMap((row) => group([row], adviseBaseMove(row, owner, facts))),
      ];
    }),
    ...[...Map.groupBy(replicas, ({ state }) => state === 'PREVIOUS')].flatMap(([arePrevious, copies]) =>
      group(copies, adviseReplicas(copies, arePrevious, clusterId)),
    ),
    ...affected
      .filter((row) => !replicas.includes(row))
      .flatMap((row) =>
        group(
          [row],
          actsAsOriginal(row) && isOnRetiredNode(row) ? adviseMove(row, facts) : adviseDeletion(row, facts),
        ),
      ),
    ...facts.sent
      .filter((row) => isRetired(readProfile(row)))
      .flatMap((row) => group([row], adviseDeletion(row, facts))),
    ...group(strays, {
      code: 'LEFTOVER',
      reason: 'Left behind by an earlier operation. The status says how to remove them.',
      commands: ['template-hub status'],
    }),
  ];
}

/**
 * Lists the templates that a removal retires: those that are named or excluded, or that lose all their replicas. Naming
 * a displaced or deleted build does not retire a template whose other build is still replicated.
 */
function listRetiredOrigins(
  { templates, policy }: RemainingFacts,
  { sourceVmids = [], deletedSources = [], excluded }: ReplicaSelection,
  selected: ReadonlySet<number>,
): Origin[] {
  const listOrigins = (matches: (row: Template) => boolean) =>
    templates.filter(matches).map((row) => findOrigin(row, templates));
  if (excluded)
    return listOrigins(() => true).filter((origin) => matchesSelector(policy.templates.exclude, origin));
  const isReplica = (row: Template) =>
    getTemplateRole(row) === 'replica' && row.state !== 'MISSING' && row.state !== 'PREVIOUS';
  const kept = listOrigins((row) => isReplica(row) && !selected.has(row.vmid));
  const emptied = listOrigins((row) => isReplica(row) && selected.has(row.vmid)).filter(
    (origin) => !kept.some((other) => isSameTemplate(origin, other)),
  );
  const named = listOrigins((row) => actsAsOriginal(row) && sourceVmids.includes(row.vmid));
  const inUse = listOrigins(
    (row) =>
      actsAsOriginal(row) &&
      row.state !== 'MISSING' &&
      !sourceVmids.includes(row.vmid) &&
      templates.some(
        (copy) =>
          isReplica(copy) &&
          copy.state !== 'ORPHANED' &&
          copy.sourceVmid === row.vmid &&
          !selected.has(copy.vmid),
      ),
  );
  return [...named, ...deletedSources.map((name) => ({ name })), ...emptied].filter(
    (origin) => !inUse.some((other) => isSameTemplate(origin, other)),
  );
}

/** Looks up the original by its build ID, because it may have been renamed since the class was created. */
function findClassOrigin(
  { sourceBuildId, sourceProfile, sourceName }: Class,
  templates: readonly Template[],
): Origin {
  const source = templates.find(
    (row) => actsAsOriginal(row) && sourceBuildId && row.buildId === sourceBuildId,
  );
  return source ? readProfile(source) : (parseProfile(sourceProfile) ?? { name: sourceName ?? '' });
}

function adviseClass({ id, name }: Class, alternative: string): Advice {
  return {
    code: 'CLASS',
    reason: `Part of the class ${name}. ${alternative} Run the following command only if the class is over: it deletes the guests that Template Hub created for the class, with the students' work on every node. Registered bases and the VMs that a portal created stay: delete those in Proxmox.`,
    commands: [`template-hub class delete ${id}`],
  };
}

function describeClassMove({ nodes }: Class): string {
  const edit = nodes === '' ? '' : ", and remove the node from the class's nodes";
  return `To keep the class, migrate these guests in Proxmox${edit}. Linked clones on ZFS or a directory must be detached first: delete their snapshots, and move their disks to another storage with --delete 1.`;
}

/** Returns whether a template is a base with a standing order, or a base's copy that Template Hub made. */
function isReplicated({ replicate, isBaseCopy, sourceGeneration }: Template): boolean {
  return replicate || (isBaseCopy && sourceGeneration !== null);
}

/** Takes a base or a copy off an excluded node. A class that names the node would get another copy there. */
function adviseBaseMove(row: Template, owner: Class, facts: RemainingFacts): Advice {
  const named = splitNames(owner.nodes);
  const included = listIncludedNodes(facts);
  const kept = named.filter((node) => !findNodeExclusion(facts.policy, node));
  const nodes = kept.length > 0 ? kept : included;
  const edit =
    named.includes(row.node ?? '') && nodes.length > 0
      ? [`template-hub class edit ${owner.id} --node ${nodes.join(' ')}`]
      : [];
  const first = edit.length > 0 ? ' First take this node out of the class, or it gets a new copy.' : '';
  if (row.isBaseCopy && row.state === 'PRESENT')
    return {
      code: 'CLASS',
      reason: `A copy of a base of the class ${owner.name}.${first} Remove the copy once no linked clone needs it.`,
      commands: [...edit, formatRemoveCommand([row], facts.clusterId)],
    };
  const subject = row.isBaseCopy ? 'Possibly the last copy of an earlier base' : 'A base';
  const target = included.find((node) => nodes.includes(node));
  return {
    code: 'CLASS',
    reason: `${subject} of the class ${owner.name}.${first} Migrate the template, after any linked clones of it.`,
    commands: [...edit, ...(target ? [formatMigrateCommand(row, target)] : [])],
  };
}

/** Lists the online nodes that the policy does not exclude. */
function listIncludedNodes({ nodes, policy }: RemainingFacts): string[] {
  return nodes.flatMap(({ name, state }) =>
    state === 'ONLINE' && !findNodeExclusion(policy, name) ? name : [],
  );
}

/** Returns the command that removes replicas, even if they are the last copies of their images. */
export function formatRemoveCommand(copies: readonly { vmid: number }[], clusterId: string): string {
  return `template-hub replicate remove ${copies.map(({ vmid }) => vmid).join(' ')} --cluster ${clusterId}`;
}

/** Describes a selected replica that stays because nothing else holds its image (see `findImageHolder`). */
export function describeLastCopy({ vmid, name, node }: ReplicaRemoval, clusterId: string): RemainingGroup {
  return {
    code: 'LAST_COPY',
    clusterId,
    guests: [{ vmid, name, node }],
    reason:
      'The last copy of an image that has no intact original online. To get a lost original back, see "template-hub template recover". To delete the image for good, remove this copy by its VMID.',
    commands: [formatRemoveCommand([{ vmid }], clusterId)],
  };
}

function adviseReplicas(copies: readonly Template[], arePrevious: boolean, clusterId: string): Advice {
  return {
    code: arePrevious ? 'PREVIOUS_IMAGE' : 'OTHER_REPLICA',
    reason: arePrevious
      ? 'Previous images stay until they expire, so that a rebuild can be undone. If you no longer need that, remove them now.'
      : 'Replicas of another build, or of an original that is deleted or not verified. They may be its last copies. If you no longer need them, remove them.',
    commands: [formatRemoveCommand(copies, clusterId)],
  };
}

function adviseMove(original: Template, facts: RemainingFacts): Advice {
  const [target] = listIncludedNodes(facts);
  const link = original.sourceClusterId
    ? " It came over a link: also remove this node from the link's endpoints."
    : '';
  return {
    code: 'ORIGINAL',
    reason: `An original, which Template Hub never moves. Migrate it to another node, after any linked clones of it.${link}`,
    commands: target ? [formatMigrateCommand(original, target)] : [],
  };
}

/** Returns undefined for an original that Template Hub did not make. */
function adviseDeletion(row: Template, facts: RemainingFacts): Advice | undefined {
  const destroy = formatDestroyCommand(row);
  if (row.isClassTemplate && row.imported)
    return {
      code: 'CLASS',
      reason: 'An imported class base that no scan has seen. Its VMID may belong to another guest by now.',
      commands: [],
    };
  if (row.isClassTemplate)
    return {
      code: 'CLASS',
      reason: 'The base of a deleted class. Delete it in Proxmox.',
      commands: [destroy],
    };
  if (row.sourceClusterId !== null) {
    const clusterId = row.clusterId ?? facts.clusterId;
    const retire = `template-hub replicate remove --source ${row.vmid} --exclude-sources --cluster ${clusterId}`;
    // The caller may have no access to the source cluster, so it is not named.
    const reason = `Sent to cluster ${clusterId} over a link. To stop the link from sending it again, delete the original or add its name to the link's templates.exclude. Then remove this copy.`;
    return {
      code: 'LINK_COPY',
      clusterId,
      reason,
      commands: clusterId === facts.clusterId ? [destroy] : [retire, destroy],
    };
  }
  const build = facts.builds.find(({ buildId }) => buildId !== null && buildId === row.buildId);
  if (!build) return undefined;
  const reason = `Built by the family ${build.family}. To stop its builds, first run "template-hub family remove ${build.family}", or remove it from the clusters file. Then delete the template.`;
  return { code: 'BUILT', reason, commands: [destroy] };
}
