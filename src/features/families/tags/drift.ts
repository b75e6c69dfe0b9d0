import type { GivenTags, Template } from '../../../../prisma/generated/sqlite/client.ts';
import { finalPhases } from '../../../jobs/index.ts';
import { splitNames } from '../../../proxmox/lenient-schemas.ts';
import type { Database } from '../../../store/database.ts';
import { normalizeTag, type ReplicaTags } from '../../replication/index.ts';
import {
  computeDesiredTags,
  isSameTags,
  mergeTags,
  type ChannelTags,
  type DesiredTags,
  type TagFacts,
  type TaggedGuest,
} from '../plan/tags.ts';

/** A cluster whose templates are to have the right tags. */
export interface TaggedCluster {
  readonly clusterId: string;
  /** What its policy says of tags. */
  readonly policy: ReplicaTags | undefined;
  /** The tags of the family that a version is of, where that has some. */
  readonly findFamily: (versionId: number) => FamilyTags | undefined;
}

/** A template with what is wanted of its tags. */
export interface GuestTagPlan {
  readonly guest: GuestTagState;
  readonly facts: Omit<TagFacts, 'current'>;
  readonly wanted: DesiredTags;
  /** By what the last scan saw: how many tags more it would have; undefined where they are right. */
  readonly tagCountChange: number | undefined;
}

/** A template whose tags are wrong. */
export interface DriftedGuest extends GuestTagPlan {
  /** Whether its node is there. */
  readonly isReachable: boolean;
}

/** What there is to be done about the tags of a cluster's templates now. */
export interface TagDrift {
  /** VMIDs of guests that are gone, and of which something is written down. */
  readonly gone: readonly number[];
  /** Templates whose tags are right, which is not written down. */
  readonly unrecorded: readonly GuestTagPlan[];
  /** Those that get a tag first. */
  readonly drifted: readonly DriftedGuest[];
}

type TagTables = Pick<Database, 'template' | 'givenTags' | 'replicationStep' | 'node'>;

/** Finds what there is to be done by what is known now; undefined where that is nothing. `now` in epoch milliseconds. */
export async function findTagDrift(
  database: TagTables,
  { clusterId, policy, findFamily }: TaggedCluster,
  now: number,
): Promise<TagDrift | undefined> {
  const { gone, guests } = await readTagState(database, clusterId, findFamily);
  const judged = guests.map((guest) => planGuestTags(guest, policy));
  const unrecorded = judged.filter((one) => one.tagCountChange === undefined && !isRecorded(one));
  const others = judged.filter(({ tagCountChange }) => tagCountChange !== undefined);
  const drifted = others.length > 0 ? await selectActionable(database, clusterId, { others, now }) : [];
  return gone.length + unrecorded.length + drifted.length > 0 ? { gone, unrecorded, drifted } : undefined;
}

function planGuestTags(guest: GuestTagState, policy: ReplicaTags | undefined): GuestTagPlan {
  const { tags } = guest;
  const { facts, wanted } = computeDesiredTags(guest, policy);
  const next = mergeTags({ ...facts, current: tags });
  return {
    guest,
    facts,
    wanted,
    tagCountChange: isSameTags(next, tags) ? undefined : next.length - tags.length,
  };
}

/** Those of which something can be done or told now. */
async function selectActionable(
  database: TagTables,
  clusterId: string,
  { others, now }: { others: readonly GuestTagPlan[]; now: number },
): Promise<DriftedGuest[]> {
  const busy = await findBusyVmids(database, clusterId);
  const online = await findOnlineNodes(database, clusterId);
  return others
    .map((one) => ({ ...one, isReachable: online.has(one.guest.row.node) }))
    .filter((one) => !busy.has(one.guest.row.vmid) && !isWaiting(one, now))
    .sort((a, b) => (b.tagCountChange ?? 0) - (a.tagCountChange ?? 0));
}

/** It was told why its tags are not right, and that has not changed. */
function isWaiting({ guest: { note }, isReachable }: DriftedGuest, now: number): boolean {
  if (!isReachable) return note?.errorCode === 'NODE_OFFLINE';
  return (note?.retryAt?.getTime() ?? 0) > now;
}

/** Whether what is wanted is written down, and nothing else. */
function isRecorded({ guest: { last, note }, wanted }: GuestTagPlan): boolean {
  const { byPolicy, channels } = last ?? { byPolicy: null, channels: [] };
  return (
    (byPolicy === null) === (wanted.byPolicy === null) &&
    isSameTags(byPolicy ?? [], wanted.byPolicy ?? []) &&
    isSameTags(channels, wanted.channels) &&
    (note?.errorCode ?? null) === null
  );
}

/** Guests that a step makes or removes, or whose bytes it copies: Proxmox would make us wait for those. */
async function findBusyVmids(
  database: Pick<Database, 'replicationStep'>,
  clusterId: string,
): Promise<ReadonlySet<number | null>> {
  const steps = await database.replicationStep.findMany({
    where: { clusterId, phase: { notIn: [...finalPhases, 'PLANNED'] } },
    select: { vmid: true, phase: true, copyVmid: true, sourceVmid: true },
  });
  return new Set(
    steps.flatMap((step) => [
      step.vmid,
      step.phase === 'CLONING' ? (step.copyVmid ?? step.sourceVmid) : null,
    ]),
  );
}

async function findOnlineNodes(
  database: Pick<Database, 'node'>,
  clusterId: string,
): Promise<ReadonlySet<string>> {
  const nodes = await database.node.findMany({ where: { clusterId, state: 'ONLINE' } });
  return new Set(nodes.map(({ name }) => name));
}

/** The tags of a family's channels, with its name. */
export interface FamilyTags extends ChannelTags {
  readonly family: string;
}

const columns = {
  id: true,
  vmid: true,
  name: true,
  node: true,
  kind: true,
  state: true,
  generation: true,
  tags: true,
  isReplica: true,
  isClassTemplate: true,
  sourceVmid: true,
  versionId: true,
} as const;
type Row = Pick<Template, keyof typeof columns>;

/** A template of the store with what its tags follow from. */
export interface GuestTagState extends TaggedGuest {
  readonly row: Row & { readonly node: string; readonly generation: string };
  /** What is written down of its tags; undefined: nothing. */
  readonly note: GivenTags | undefined;
  /** The family that it belongs to, where that has tags for its channels. */
  readonly family: string | undefined;
}

/** What is known of a cluster's templates and their tags. */
export interface ClusterTagState {
  readonly guests: readonly GuestTagState[];
  /** VMIDs of which something is written down, and no such guest is there any more. */
  readonly gone: readonly number[];
}

/**
 * The templates of a cluster that are there. What was made of an original belongs to its family as well, bases of classes
 * included: Proxmox copies tags with everything else.
 */
export async function readTagState(
  database: Pick<Database, 'template' | 'givenTags'>,
  clusterId: string,
  findFamily: (versionId: number) => FamilyTags | undefined,
): Promise<ClusterTagState> {
  const where = { clusterId };
  const rows = await database.template.findMany({ where, select: columns, orderBy: { id: 'asc' } });
  const notes = await database.givenTags.findMany({ where });
  const noteOf = new Map(notes.map((note) => [`${note.vmid} ${note.generation}`, note]));
  const findNote = ({ vmid, generation }: Row) => noteOf.get(`${vmid} ${generation}`);
  // Of two rows with one id that counts which is there.
  const byVmid = new Map(rows.toSorted((a, b) => Number(exists(a)) - Number(exists(b))).map(toEntry));
  const guests = rows.flatMap((row): GuestTagState[] => {
    const { node, generation } = row;
    if (!exists(row) || node === null || generation === null) return [];
    const original = findOriginal(row, byVmid);
    const family = original?.versionId ? findFamily(original.versionId) : undefined;
    const note = findNote(row);
    const isOriginal = row === original;
    const isCopy = !isOriginal && row.sourceVmid === original?.vmid && !row.isClassTemplate;
    const isCurrent = isOriginal || (isCopy && row.state === 'PRESENT' && original && exists(original));
    return [
      {
        row: { ...row, node, generation },
        note,
        family: family?.family,
        tags: splitNames(row.tags),
        last: note && {
          byPolicy: note.wanted === null ? null : splitNames(note.wanted),
          channels: splitNames(note.channels),
        },
        originalTags:
          isCopy && original && exists(original)
            ? without(splitNames(original.tags), [
                ...(family?.own ?? []),
                ...splitNames(findNote(original)?.channels ?? ''),
              ])
            : undefined,
        channels: {
          own: family?.own ?? [],
          wanted: (isCurrent && original?.versionId && family?.byVersion.get(original.versionId)) || [],
        },
      },
    ];
  });
  const noted = new Set(guests.map(({ note }) => note));
  return { guests, gone: notes.filter((note) => !noted.has(note)).map(({ vmid }) => vmid) };
}

function toEntry(row: Row): [number, Row] {
  return [row.vmid, row];
}

function exists({ state }: Row): boolean {
  return state !== 'MISSING';
}

/** More links than that no lineage has: an original, the base of a class, a copy of that. */
const maxLineageDepth = 3;

/** The original that a template was made of, or is. */
function findOriginal(row: Row, byVmid: ReadonlyMap<number, Row>): Row | undefined {
  let found: Row | undefined = row;
  for (let links = 0; found && links <= maxLineageDepth; links += 1) {
    if (!found.isReplica && !found.isClassTemplate) return found;
    const source: Row | undefined = found.sourceVmid === null ? undefined : byVmid.get(found.sourceVmid);
    // An existing template at the source VMID of an orphan only reuses that VMID.
    if (found.state === 'ORPHANED' && source && exists(source)) return undefined;
    found = source;
  }
  return undefined;
}

function without(tags: readonly string[], others: readonly string[]): string[] {
  const out = new Set(others.map(normalizeTag));
  return tags.filter((tag) => !out.has(normalizeTag(tag)));
}
