/**
 * Finds the regular guest that will probably become the rebuild of a deleted original, so that no older original takes
 * the name meanwhile (see `placements/current-original.ts`). Everything here is pure.
 */
import { z } from 'zod';
import type { GuestAddress } from '../../proxmox/guests/address.ts';
import { isIncompleteName } from '../lineage/incomplete-name.ts';
import type { TemplateRow } from '../template-rows.ts';
import { isWaitingSince } from '../waiting-period.ts';

/**
 * How soon after an original's deletion a new guest must appear to count as prompt. A rebuild script creates its guest
 * within this time, whereas someone who deletes the original to roll back does not.
 */
const promptMs = 2 * 60_000;

export const rebuildGuestSchema = z.object({
  vmid: z.int(),
  node: z.string(),
  name: z.string().optional(),
  /** Whether a scan found it together with the deletion, or just after it. */
  isPrompt: z.boolean(),
});

const rebuildGuestsSchema = z.object({
  /** The VMIDs of the guests that had the name while the original existed, or that someone has called unrelated. */
  unrelated: z.array(z.int()),
  awaited: rebuildGuestSchema.optional(),
});

export type RebuildGuest = z.output<typeof rebuildGuestSchema>;

export type RebuildGuests = z.output<typeof rebuildGuestsSchema>;

export function parseRebuildGuests(json: string | null | undefined): RebuildGuests {
  return json ? rebuildGuestsSchema.parse(JSON.parse(json)) : { unrelated: [] };
}

export function formatRebuildGuests(guests: RebuildGuests): string | null {
  return guests.awaited || guests.unrelated.length > 0 ? JSON.stringify(guests) : null;
}

/** A guest with the name `own-<vmid>` is no rebuild. Renaming is the only way to say so that needs no deletion. */
export const unrelatedPrefix = 'own';

export type AwaitableOriginal = Pick<
  TemplateRow,
  'vmid' | 'name' | 'state' | 'missingSince' | 'comparedSettings'
>;

interface Scan {
  readonly at: number;
  readonly gone: readonly number[];
  readonly templates: readonly { readonly vmid: number }[];
}

/** An older original can take the name only from one that has a namesake, here or in the target of a link. */
export function listOriginalsAtRisk<Row extends AwaitableOriginal>(
  rows: readonly Row[],
  { templates }: Scan,
): Row[] {
  const existing = new Set(templates.map(({ vmid }) => vmid));
  const byName = Map.groupBy(rows, ({ name }) => name);
  return rows.filter(
    (row) =>
      row.comparedSettings !== null ||
      byName.get(row.name)?.some((other) => other !== row && existing.has(other.vmid)),
  );
}

/** Lists the originals at risk that were deleted within the waiting period, and whose VMID no template has. */
export function listAwaitedOriginals<Row extends AwaitableOriginal>(rows: readonly Row[], scan: Scan): Row[] {
  const { at, gone, templates } = scan;
  return listOriginalsAtRisk(rows, scan)
    .filter(({ vmid, state }) => state === 'MISSING' || gone.includes(vmid))
    .filter(({ missingSince }) => isWaitingSince(missingSince ?? at, at))
    .filter(({ vmid }) => !templates.some((template) => template.vmid === vmid));
}

interface Guest extends GuestAddress {
  readonly name?: string;
  readonly template?: boolean;
}

type Original = Pick<Guest, 'vmid' | 'kind'> & { readonly name: string; readonly recorded: RebuildGuests };

/** Lists the regular guests that have an original's VMID or name. Proxmox lists no names for a node that is off. */
function listMatches<Item extends Guest>(
  { vmid, kind, name, recorded }: Original,
  guests: readonly Item[],
): Item[] {
  const wasMatch = (guest: Guest) =>
    guest.vmid === recorded.awaited?.vmid || recorded.unrelated.includes(guest.vmid);
  return guests
    .filter(
      (guest) => guest.vmid === vmid || (guest.name === undefined ? wasMatch(guest) : guest.name === name),
    )
    .filter((guest) => guest.kind === kind && guest.template !== true && !isIncompleteName(guest.name));
}

/** Returns the record of an original that exists. */
export function noteBystanders(original: Original, guests: readonly Guest[]): RebuildGuests {
  const vmids = listMatches(original, guests).map(({ vmid }) => vmid);
  return { unrelated: vmids.filter((vmid) => vmid !== original.vmid) };
}

/** Divides the guests that match a deleted original. A candidate is awaited if it would be trusted. */
export function listCandidates<Item extends Guest>(
  original: Original,
  guests: readonly Item[],
): { unrelated: number[]; candidates: Item[] } {
  const { unrelated = [], candidates = [] } = Object.groupBy(
    listMatches(original, guests),
    ({ vmid, name }) =>
      original.recorded.unrelated.includes(vmid) || name === `${unrelatedPrefix}-${vmid}`
        ? 'unrelated'
        : 'candidates',
  );
  return { unrelated: unrelated.map(({ vmid }) => vmid), candidates };
}

/** @param missingMs - The time since a scan first missed the original. */
export function toRebuildGuest(
  { vmid, node, name }: Guest,
  { awaited }: RebuildGuests,
  missingMs: number,
): RebuildGuest {
  return { vmid, node, name, isPrompt: awaited?.isPrompt ?? missingMs <= promptMs };
}
