import type { TemplateDraft } from './convert-templates.ts';
import type { StoredTemplate } from './stored-content.ts';

type Placed = Pick<TemplateDraft, 'clusterIp' | 'clusterId' | 'node' | 'vmid'>;

/** The unique key of a template, or undefined where NULLs keep it from having one. */
export function findKey(template: Placed): string | undefined {
  if (template.clusterIp === null || template.node === null) return undefined;
  return JSON.stringify([template.clusterIp, template.node, template.vmid]);
}

/** Where a template is in its cluster; undefined where one of both is not known. */
function findPlace({ clusterId, node, vmid }: Placed): string | undefined {
  return typeof clusterId === 'string' && node !== null ? JSON.stringify([clusterId, node, vmid]) : undefined;
}

/**
 * Makes a function that finds the store's row for a draft: by the unique key, or by the place in its cluster where that has
 * another address now; for rows without a key by everything they have; and by the old id where the guest has moved since.
 * Each row is found once.
 */
export function makeTemplateMatcher(stored: readonly StoredTemplate[]) {
  const byId = new Map(stored.map((row) => [row.id, row]));
  const byKey = new Map(stored.map((row) => [findKey(row), row]));
  const byPlace = new Map(stored.map((row) => [findPlace(row), row]));
  const keyless = stored.filter((row) => findKey(row) === undefined);
  const found = new Set<number>();

  return function match(draft: TemplateDraft): StoredTemplate | undefined {
    const key = findKey(draft);
    const row = key === undefined ? findKeyless(draft) : (findPlaced(draft, key) ?? findMoved(draft));
    if (!row || found.has(row.id)) return undefined;
    found.add(row.id);
    return row;
  };

  /** Of several clusters on one host the address says less than the id. */
  function findPlaced(draft: TemplateDraft, key: string): StoredTemplate | undefined {
    const [sameKey, place] = [byKey.get(key), findPlace(draft)];
    if (place === undefined || sameKey?.clusterId === draft.clusterId) return sameKey;
    return byPlace.get(place) ?? sameKey;
  }

  function findKeyless(draft: TemplateDraft): StoredTemplate | undefined {
    const isSame = (row: StoredTemplate) => row.vmid === draft.vmid && row.name === draft.name;
    const isThere = (row: StoredTemplate) => row.clusterIp === draft.clusterIp && row.node === draft.node;
    const alike = keyless.filter((row) => !found.has(row.id) && isSame(row) && isThere(row));
    return alike.find((row) => row.id === draft.legacyId) ?? alike[0] ?? findMoved(draft);
  }

  function findMoved(draft: TemplateDraft): StoredTemplate | undefined {
    const row = byId.get(draft.legacyId ?? 0);
    return row?.imported && row.vmid === draft.vmid && row.clusterIp === draft.clusterIp ? row : undefined;
  }
}
