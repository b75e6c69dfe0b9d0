import { formatEndpoint, listPlaceNames, type Places } from '../../lib/endpoint.ts';
import { readInteger, readText, type LegacyRow } from './legacy-values.ts';
import type { ImportNotes } from './report.ts';

/** A cluster as the import knows it: no user, no password. */
export interface ClusterDraft extends Places {
  readonly id: string;
  readonly name: string;
}

/** Clusters by id, and which of them a host names or once named. */
export interface ClusterBook {
  readonly clusters: readonly ClusterDraft[];
  /** The cluster that a row's address leads to; undefined for an unknown one. */
  findByHost(host: string | null | undefined): ClusterDraft | undefined;
  has(id: string): boolean;
}

/** Rows of the predecessor's `clusters` table. */
export function convertClusters(rows: readonly LegacyRow[], notes: ImportNotes): ClusterDraft[] {
  return rows.flatMap((row) => {
    const id = readText(row['cluster_id'])?.trim();
    const host = readText(row['host'])?.trim();
    const rowId = readInteger(row['id']);
    if (!id || !host) {
      notes.left.push({ table: 'clusters', id: rowId, reason: 'has no cluster_id or no host' });
      return [];
    }
    if (readText(row['password'])) {
      const reason = `the password of cluster ${id} is not taken over: put it into the clusters file`;
      notes.left.push({ table: 'clusters', id: rowId, reason });
    }
    return [{ id, name: readText(row['name'])?.trim() || id, host, port: readInteger(row['port']) ?? 8006 }];
  });
}

/**
 * One book of the clusters that are configured here, which may share a host, and those that the old database knew: it tells
 * them apart by their hosts alone. The first with an id or an address stands, and a further host of the same id still leads
 * to it.
 */
export function bindClusters(
  configured: readonly ClusterDraft[],
  legacy: readonly ClusterDraft[],
): ClusterBook {
  const byId = new Map<string, ClusterDraft>();
  const idByPlace = new Map<string, string>();
  const add = (cluster: ClusterDraft, id = cluster.id) => {
    if (!byId.has(id)) byId.set(id, cluster);
    for (const place of listPlaceNames(cluster)) if (!idByPlace.has(place)) idByPlace.set(place, id);
  };
  for (const cluster of configured) add(cluster, idByPlace.get(formatEndpoint(cluster)));
  for (const cluster of legacy) add(cluster, idByPlace.get(cluster.host));
  return {
    clusters: [...byId.values()],
    findByHost: (host) => byId.get(idByPlace.get(host ?? '') ?? ''),
    has: (id) => byId.has(id),
  };
}
