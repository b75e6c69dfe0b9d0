import type { GivenTags, Template } from '../../../../prisma/generated/sqlite/client.ts';
import { foldTag } from '../../replication/policy/replica-tags.ts';
import type { Database } from '../../../store/database.ts';
import type { ChannelTags } from '../rules/channel-tags.ts';
import type { TaggedGuest } from '../rules/judge-tags.ts';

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
export interface KnownGuest extends TaggedGuest {
  readonly row: Row & { readonly node: string; readonly generation: string };
  /** What is written down of its tags; undefined: nothing. */
  readonly note: GivenTags | undefined;
  /** The family that it belongs to, where that has tags for its channels. */
  readonly family: string | undefined;
}

/** What is known of a cluster's templates and their tags. */
export interface KnownGuests {
  readonly guests: readonly KnownGuest[];
  /** VMIDs of which something is written down, and no such guest is there any more. */
  readonly gone: readonly number[];
}

/**
 * The templates of a cluster that are there. What was made of an original belongs to its family as well, bases of classes
 * included: Proxmox copies tags with everything else.
 */
export async function readGuests(
  database: Pick<Database, 'template' | 'givenTags'>,
  clusterId: string,
  findFamily: (versionId: number) => FamilyTags | undefined,
): Promise<KnownGuests> {
  const where = { clusterId };
  const rows = await database.template.findMany({ where, select: columns, orderBy: { id: 'asc' } });
  const notes = await database.givenTags.findMany({ where });
  const noteOf = new Map(notes.map((note) => [`${note.vmid} ${note.generation}`, note]));
  const findNote = ({ vmid, generation }: Row) => noteOf.get(`${vmid} ${generation}`);
  // Of two rows with one id that counts which is there.
  const byVmid = new Map(rows.toSorted((a, b) => Number(isThere(a)) - Number(isThere(b))).map(toEntry));
  const guests = rows.flatMap((row): KnownGuest[] => {
    const { node, generation } = row;
    if (!isThere(row) || node === null || generation === null) return [];
    const original = findOriginal(row, byVmid);
    const family = original?.versionId ? findFamily(original.versionId) : undefined;
    const note = findNote(row);
    const isOriginal = row === original;
    const isCopy = !isOriginal && row.sourceVmid === original?.vmid && !row.isClassTemplate;
    const isCurrent = isOriginal || (isCopy && row.state === 'PRESENT' && original && isThere(original));
    return [
      {
        row: { ...row, node, generation },
        note,
        family: family?.family,
        tags: readTags(row.tags),
        last: note && {
          byPolicy: note.wanted === null ? null : readTags(note.wanted),
          channels: readTags(note.channels),
        },
        ofOriginal:
          isCopy && original && isThere(original)
            ? without(readTags(original.tags), [
                ...(family?.own ?? []),
                ...readTags(findNote(original)?.channels),
              ])
            : undefined,
        channels: {
          own: family?.own ?? [],
          wanted: (isCurrent && original?.versionId && family?.of.get(original.versionId)) || [],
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

function isThere({ state }: Row): boolean {
  return state !== 'MISSING';
}

/** More links than that no lineage has: an original, the base of a class, a copy of that. */
const mostLinks = 3;

/** The original that a template was made of, or is. */
function findOriginal(row: Row, byVmid: ReadonlyMap<number, Row>): Row | undefined {
  let found: Row | undefined = row;
  for (let links = 0; found && links <= mostLinks; links += 1) {
    if (!found.isReplica && !found.isClassTemplate) return found;
    const source: Row | undefined = found.sourceVmid === null ? undefined : byVmid.get(found.sourceVmid);
    // An existing template at the source VMID of an orphan only reuses that VMID.
    if (found.state === 'ORPHANED' && source && isThere(source)) return undefined;
    found = source;
  }
  return undefined;
}

/** A list of tags as the store has it. */
function readTags(written: string | undefined): string[] {
  return (written ?? '').split(/[;,\s]+/).filter((tag) => tag !== '');
}

function without(tags: readonly string[], others: readonly string[]): string[] {
  const out = new Set(others.map(foldTag));
  return tags.filter((tag) => !out.has(foldTag(tag)));
}
