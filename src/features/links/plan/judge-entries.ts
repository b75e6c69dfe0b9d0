import { translate } from '../link.ts';
import { describeMissingRights, findMissingRights, listNeededRights } from './find-missing-rights.ts';
import type { EntryFacts, LinkPlanInput } from './link-plan.ts';

/** A way into the target, and what is wrong with it. */
export interface JudgedEntry {
  address: string;
  node?: string;
  fault?: string;
}

/** Judges each entry of a link by what its templates need altogether. Pure. */
export function judgeEntries({ link, source, target }: LinkPlanInput): JudgedEntry[] {
  const details = source.observation.templates.flatMap((template) => template.details ?? []);
  const disks = details.flatMap((one) => one.disks.filter(({ cdrom }) => !cdrom));
  const storages = disks.flatMap(({ storage }) => (storage ? translate(link.storage, storage) : []));
  const cards = details.flatMap(({ needs }) => needs.cards);
  const guest = {
    storages: [...new Set(storages)],
    bridges: [...new Set(cards.map(({ bridge }) => translate(link.bridge, bridge)))],
    cloudinit: disks.some(({ cloudinit }) => cloudinit),
  };
  const needed = listNeededRights(guest, target.observation.version);
  return target.entries.map((entry) => judgeEntry(entry, needed, link.to));
}

function judgeEntry(
  { entry, node, permissions, fault }: EntryFacts,
  needed: ReturnType<typeof listNeededRights>,
  to: string,
): JudgedEntry {
  const missing = findMissingRights(needed, permissions);
  const rights = missing.length > 0 ? describeMissingRights(missing, to) : undefined;
  return { address: `${entry.host}:${entry.port}`, node, fault: fault ?? rights };
}
