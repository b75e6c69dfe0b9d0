import type { ClusterObservation } from '../../../src/inventory/observation.ts';
import { recordObservation, type RecordSummary } from '../../../src/inventory/record/recorder.ts';
import type { TemplateCache } from '../../../src/inventory/scan/cache.ts';
import { observeCluster } from '../../../src/inventory/scan/scanner.ts';
import { readTrackedTemplates } from '../../../src/inventory/template-rows.ts';
import type { Clock } from '../../../src/lib/clock.ts';
import type { ProxmoxClient } from '../../../src/proxmox/client.ts';
import type { Store } from '../../../src/store/store.ts';

export interface ScannedCluster {
  id: string;
  name: string;
  host: string;
  port?: number;
  client: ProxmoxClient;
  /** Reused between scans. */
  cache: TemplateCache;
}

export interface ScanOptions {
  store: Store;
  clock: Clock;
  maxAgeMs?: number;
  signal?: AbortSignal;
}

/** Scans a cluster and records the result, as the replicator does. */
export async function scanCluster(
  { id, name, host, port, client, cache }: ScannedCluster,
  { store, clock, maxAgeMs, signal }: ScanOptions,
): Promise<{ observation: ClusterObservation; summary: RecordSummary }> {
  const known = await readTrackedTemplates(store.prisma, { id, host });
  const observation = await observeCluster({ client, clusterId: id, known, cache, clock, maxAgeMs, signal });
  const summary = await recordObservation(store, observation, { name, host, port, now: clock.now() });
  return { observation, summary };
}
