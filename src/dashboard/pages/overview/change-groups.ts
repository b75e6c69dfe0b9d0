/**
 * Summarizes the change history. The server records what happened to each guest, so one rebuild is a dozen changes.
 * A group is what a person would call one event, together with the copies that followed from it.
 */
import { changeFields } from '../../live/fragments.ts';
import { graphql, type FragmentOf } from '../../live/graphql.ts';
import { describeChange, formatNodes } from '../../texts/changes.ts';

export const recentChangeFields = graphql(
  `
    fragment RecentChange on TemplateChange {
      ...ChangeRow
      step {
        kind
        sourceVmid
        removalCause
      }
      changed: template {
        role
        pool
        integrity
        source {
          id
          name
          vmid
        }
      }
    }
  `,
  [changeFields],
);

export type RecentChange = FragmentOf<typeof recentChangeFields>;

/** A change whose name, VMID and template are those of the template that its line is about. */
interface TemplateEvent extends Omit<RecentChange, 'kind'> {
  readonly kind: RecentChange['kind'] | 'EDITED' | 'REPLICA_LOST' | 'USED_FOR_CLASS';
}

/** An event, with the time of its latest consequence. */
interface ChangeGroup extends TemplateEvent {
  /** The event on each of its nodes, and the copies that followed. */
  readonly members: readonly TemplateEvent[];
}

/** Changes that are further apart are separate events. A copy may wait this long for a nightly schedule. */
const maxGapMs = 24 * 3_600_000;

const causesOfCopies: ReadonlySet<TemplateEvent['kind']> = new Set([
  'DISCOVERED',
  'REBUILT',
  'RECOVERED',
  'REAPPEARED',
  'EDITED',
  'REPLICA_LOST',
  'REPLICATED',
]);

/** Groups changes into events. Both `changes` and the result are sorted newest first. */
export function groupChanges(changes: readonly RecentChange[]): ChangeGroup[] {
  const events = changes.flatMap((change) => (isDetail(change, changes) ? [] : toEvent(change, changes)));
  let groups: ChangeGroup[] = [];
  for (const event of events.toReversed()) {
    const recent = groups.filter(
      ({ clusterId, at }) =>
        clusterId === event.clusterId && Date.parse(event.at) - Date.parse(at) <= maxGapMs,
    );
    const { group, replaces } = addEvent(event, recent);
    groups = [{ ...group, at: event.at }, ...groups.filter((other) => other !== replaces)];
  }
  return groups;
}

/** Returns the words that follow the template's name, such as "rebuilt, and copied to pve2, pve3". */
export function describeChangeGroup({ kind, fromNode, members }: ChangeGroup): string {
  const own = members.filter((member) => member.kind === kind);
  const nodes = own.map(({ node }) => node);
  const copies = formatNodes(members.filter((member) => member.kind !== kind).map(({ node }) => node));
  if (kind === 'USED_FOR_CLASS') return `used for a class on ${formatNodes(nodes)}`;
  if (kind === 'REBUILT') return copies ? `rebuilt, and copied to ${copies}` : 'rebuilt';
  if (kind === 'RECOVERED') return copies ? `recovered, and copied to ${copies}` : 'recovered';
  if (kind === 'EDITED') {
    // An update in place records no change, but makes the replica match again.
    const updated = formatNodes(
      own.flatMap(({ node, changed }) => (changed?.integrity === 'VERIFIED' ? node : [])),
    );
    return ['edited', updated && `updated on ${updated}`, copies && `copied to ${copies}`]
      .filter(Boolean)
      .join(', and ');
  }
  const event =
    kind === 'REPLICA_LOST'
      ? `lost its replica on ${formatNodes(nodes)}`
      : describeChange({ kind, fromNode }, nodes);
  return copies ? `${event}, and was copied to ${copies}` : event;
}

/** Returns whether a change only repeats another one, or is its routine consequence. */
function isDetail(change: RecentChange, changes: readonly RecentChange[]): boolean {
  const ofSameGuest = changes.filter((other) => other !== change && hasSameVmid(other, change));
  switch (change.kind) {
    case 'ORPHANED':
      return true;
    case 'OUTDATED':
      // The server lists the differences only after an edit, which leaves no other trace in the history.
      return change.detail === null || findOriginal(change, changes) === undefined;
    case 'RENAMED':
      return findOriginal(change, changes) !== undefined;
    case 'REMOVED':
      return change.step?.removalCause === 'REPLACED' || change.step?.removalCause === 'EXPIRED';
    case 'DISCOVERED':
      // A scan can discover a new copy just before its run records it.
      return ofSameGuest.some(({ kind, name }) => kind === 'REPLICATED' && name === change.name);
    case 'MISSING': {
      // A scan can find that a copy is gone just before its run records the removal.
      const next = changes.slice(0, changes.indexOf(change)).findLast((other) => hasSameVmid(other, change));
      return next?.kind === 'REMOVED' && next.name === change.name;
    }
    case 'REAPPEARED':
    case 'MOVED':
      return ofSameGuest.some(({ kind, at }) => kind === 'REBUILT' && at === change.at);
    default:
      return false;
  }
}

/** What the change of a replica says about its original. */
const eventsOfOriginal: Partial<Record<RecentChange['kind'], TemplateEvent['kind']>> = {
  REPLICATED: 'REPLICATED',
  OUTDATED: 'EDITED',
  MISSING: 'REPLICA_LOST',
};

function toEvent(change: RecentChange, changes: readonly RecentChange[]): TemplateEvent {
  const original = findOriginal(change, changes);
  if (change.kind === 'REPLICATED' && change.step?.kind === 'CLASS_BASE')
    return { ...change, ...original, kind: 'USED_FOR_CLASS' };
  const kind = eventsOfOriginal[change.kind];
  return original && kind ? { ...change, ...original, kind } : change;
}

/** Returns the template of which the changed guest is a copy, if any of the changes names that template. */
function findOriginal(
  change: RecentChange,
  changes: readonly RecentChange[],
): Pick<RecentChange, 'name' | 'vmid' | 'template'> | undefined {
  const index = changes.indexOf(change);
  const vmid = findSourceVmid(change, changes.slice(0, index));
  if (vmid === undefined || vmid === change.vmid) return undefined;
  const inCluster = ({ clusterId }: RecentChange) => clusterId === change.clusterId;
  // An earlier change has the name of that time, even if another template has taken the VMID since.
  const earlier = changes.slice(index).find((other) => inCluster(other) && other.vmid === vmid);
  if (earlier) return { name: earlier.name, vmid, template: earlier.template };
  const source = changes.find((other) => inCluster(other) && other.changed?.source?.vmid === vmid)?.changed
    ?.source;
  if (source) return { name: source.name, vmid, template: { id: source.id } };
  const later = changes.findLast((other) => inCluster(other) && other.vmid === vmid);
  return later && { name: later.name, vmid, template: later.template };
}

function findSourceVmid(change: RecentChange, later: readonly RecentChange[]): number | undefined {
  const { step, changed, name } = change;
  if (step) return step.sourceVmid ?? undefined;
  const next = later.findLast((other) => other.step !== null && hasSameVmid(other, change));
  // A removed copy has no record, but the step that removed it names the original.
  if (changed === null) return next?.step?.sourceVmid ?? undefined;
  const isVmidReused = next !== undefined && next.name !== name;
  return changed.role === 'REPLICA' && !isVmidReused ? changed.source?.vmid : undefined;
}

function hasSameVmid(first: RecentChange, second: RecentChange): boolean {
  return first.clusterId === second.clusterId && first.vmid === second.vmid;
}

/** Returns the group of an event, and which of the `recent` groups, sorted newest first, it replaces. */
function addEvent(
  event: TemplateEvent,
  recent: readonly ChangeGroup[],
): { group: ChangeGroup; replaces?: ChangeGroup } {
  const group = { ...event, members: [event] };
  const sameName = recent.filter(({ name }) => name === event.name);
  const continued =
    event.kind === 'REPLICATED'
      ? findCause(event, recent)
      : sameName.find((other) => isSameEvent(other, event));
  if (continued)
    return { group: { ...continued, members: [...continued.members, event] }, replaces: continued };

  const [previous] = sameName;
  const rebuild = previous && findRebuild(previous, group);
  if (!rebuild) return { group };
  const members = rebuild.members.filter(({ kind }) => kind === 'REPLICATED');
  return { group: { ...rebuild, kind: 'REBUILT', members }, replaces: previous };
}

/**
 * Returns the event that made a copy necessary. An event includes the copies of only one run. Otherwise a later copy,
 * such as one to a new node, would give its time to the event and to copies that may be gone.
 */
function findCause(copy: TemplateEvent, recent: readonly ChangeGroup[]): ChangeGroup | undefined {
  const cause = recent.find(({ vmid, kind }) => vmid === copy.vmid && causesOfCopies.has(kind));
  const isDone = cause?.members.some(({ kind, runId }) => kind === 'REPLICATED' && runId !== copy.runId);
  return isDone || cause?.name !== copy.name ? undefined : cause;
}

/** Returns whether one run or one scan made the same change. All changes that a scan finds have the time of that scan. */
function isSameEvent(first: TemplateEvent, second: TemplateEvent): boolean {
  const isSameOccasion = (first.runId ?? first.at) === (second.runId ?? second.at);
  return isSameOccasion && first.kind === second.kind && first.fromNode === second.fromNode;
}

/**
 * Returns the group of the new template if two consecutive events of one name are a rebuild: the old template
 * disappears, and a new one appears in its pool. With a new VMID, they can come in either order.
 */
function findRebuild(first: ChangeGroup, second: ChangeGroup): ChangeGroup | undefined {
  if (first.changed?.pool !== second.changed?.pool) return undefined;
  // A container that is rebuilt with the same MAC address keeps its generation, so it is recorded as REAPPEARED.
  const hasAppeared =
    second.kind === 'DISCOVERED' || second.kind === 'REBUILT' || second.kind === 'REAPPEARED';
  if (first.kind === 'MISSING' && hasAppeared) return second;
  const isOtherGuest = first.members.every(({ vmid }) => vmid !== second.vmid);
  return first.kind === 'DISCOVERED' && second.kind === 'MISSING' && isOtherGuest ? first : undefined;
}
