import type { GivenTags } from '../../../../prisma/generated/sqlite/client.ts';
import type { Database } from '../../../store/database.ts';
import type { WantedTags } from '../rules/judge-tags.ts';
import type { KnownGuest } from './read-guests.ts';

/** What keeps the tags of a guest from being put right. */
export interface TagTrouble {
  readonly code: string;
  readonly message: string;
  /** It is not tried again before; null: as soon as what stands in the way is gone. */
  readonly retryAt: Date | null;
}

/** Where notes are written, and of which cluster. */
interface Notebook {
  readonly database: Pick<Database, 'givenTags'>;
  readonly clusterId: string;
}

const noTrouble = { failures: 0, errorCode: null, errorMessage: null, retryAt: null, family: null };

/** Of guests that are gone nothing is kept. */
export async function forgetGone({ database, clusterId }: Notebook, vmids: readonly number[]): Promise<void> {
  await database.givenTags.deleteMany({ where: { clusterId, vmid: { in: [...vmids] } } });
}

/** Writes down that a guest is about to get tags of channels: whatever happens, they are known as ours. */
export async function noteIntent(notebook: Notebook, guest: KnownGuest): Promise<void> {
  const known = guest.last?.channels ?? [];
  const channels = [...new Set([...known, ...guest.channels.wanted])];
  if (channels.length > known.length) await write(notebook, guest, { channels: channels.join(';') });
}

/** Writes down what is wanted of a guest's tags, now that they are right. Where that is nothing, nothing is kept. */
export async function noteWanted(
  notebook: Notebook,
  guest: KnownGuest,
  { byPolicy, channels }: WantedTags,
): Promise<void> {
  const { database, clusterId } = notebook;
  const { vmid } = guest.row;
  if (byPolicy === null && channels.length === 0)
    await database.givenTags.deleteMany({ where: { clusterId, vmid } });
  else {
    const wanted = byPolicy?.join(';') ?? null;
    await write(notebook, guest, { wanted, channels: channels.join(';'), ...noTrouble });
  }
}

/** Writes down why a guest's tags are not right. */
export async function noteTrouble(
  notebook: Notebook,
  guest: KnownGuest,
  { code, message, retryAt }: TagTrouble,
): Promise<void> {
  const failures = (guest.note?.failures ?? 0) + 1;
  const { family = null } = guest;
  await write(notebook, guest, { failures, errorCode: code, errorMessage: message, retryAt, family });
}

async function write(
  { database, clusterId }: Notebook,
  { row: { vmid, generation }, note }: KnownGuest,
  change: Partial<GivenTags>,
): Promise<void> {
  // What was written of another guest under the id counts no more.
  const fresh = { wanted: null, channels: '', ...noTrouble };
  await database.givenTags.upsert({
    where: { clusterId_vmid: { clusterId, vmid } },
    create: { clusterId, vmid, generation, ...change },
    update: { generation, ...(note ? {} : fresh), ...change },
  });
}
