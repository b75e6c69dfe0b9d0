/** Derives the snapshot that the database would hold after a scan, for the plans that are made from that scan. It is pure. */
import type { ClusterObservation } from '../../inventory/observation.ts';
import { toNodeColumns, toStorageColumns } from '../../inventory/record/cluster-state.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import { defaultPolicy } from './policy/policy.ts';
import { describeProfiledRows, type Catalog, type ClusterSnapshot } from './snapshot.ts';

/** What `evaluateCluster` needs. */
export interface ClusterState {
  readonly snapshot: ClusterSnapshot;
  readonly catalog: Catalog;
}

/** Returns the state of a cluster of which no database knows, as during `init`. */
export function createBlankState(id: string): ClusterState {
  const none = new Set<string>();
  return {
    snapshot: {
      id,
      policy: defaultPolicy,
      isAvailable: true,
      quorate: null,
      nodes: [],
      storages: [],
      templates: [],
      steps: [],
      failures: [],
      dueWork: [],
      isReplicating: false,
      isPaused: false,
      blockers: [],
      conflictingGuests: [],
      usedAliases: [],
      recorded: none,
    },
    catalog: {
      families: [],
      links: [],
      revoked: none,
      built: none,
      abandoned: new Map(),
      formerlyPromoted: none,
    },
  };
}

/** @param rows - The cluster's rows after the scan (see `previewRows`), including those of missing templates. */
export function applyScan(
  snapshot: ClusterSnapshot,
  observation: ClusterObservation,
  rows: readonly TemplateRow[],
): ClusterSnapshot {
  const { at, reachable, quorate, nodes, storages } = observation;
  return {
    ...snapshot,
    isAvailable: reachable && quorate !== false,
    quorate: quorate ?? null,
    firstScanAt: snapshot.firstScanAt ?? at,
    nodes: nodes.map((node) => ({ name: node.name, ...toNodeColumns(node, observation) })),
    storages: storages.map((storage) => ({
      node: storage.node,
      name: storage.name,
      ...toStorageColumns(storage),
    })),
    templates: rows.filter(({ state }) => state !== 'MISSING'),
    ...describeProfiledRows(rows, at),
  };
}
