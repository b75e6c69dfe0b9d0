import { readSnippetFiles, type ClusterFacts } from '../../inventory/cluster-facts.ts';
import { listOnlineNodes } from '../../inventory/observation.ts';
import { facts, isFresh } from '../../inventory/scan/freshness.ts';
import { digest } from '../../lib/digest.ts';
import type { ServedTemplate } from '../placements/index.ts';
import type { RecordedScan } from '../replication/index.ts';
import { findSnippetProblems, listSnippetUses } from './checks/snippets.ts';
import type { ScanFinding } from './scan-findings.ts';

/**
 * Creates a check that lists the snippets on local storages as often as the bridges, when the files or nodes in use
 * change, and at every scan while one is missing. A node that is not online stays as it was reported.
 */
export function createSnippetCheck() {
  const checks = new Map<string, { at: number; inputs: string; files: ClusterFacts['files'] }>();
  return async (scan: RecordedScan, served: readonly ServedTemplate[], earlier: readonly ScanFinding[]) => {
    const { observation } = scan;
    const { clusterId, at, templates, storages } = observation;
    const online = listOnlineNodes(observation);
    const isReported = (node: string, volume: string) =>
      earlier.some(({ subject, nodes }) => subject === `snippet ${volume}` && nodes?.includes(node));
    const uses = listSnippetUses(served, templates).filter(
      ({ node, volume, isHome }) => isHome || online.includes(node) || isReported(node, volume),
    );
    const local = storages.filter(
      ({ node, name, shared, active }) =>
        active && !shared && uses.some((use) => use.node === node && use.storage === name),
    );
    const keys = local.map(({ node, name }) => `${node}/${name}`);
    const inputs = digest([keys, [...new Set(uses.map(({ volume }) => volume))].sort()]);
    let check = checks.get(clusterId);
    const isMissing = earlier.some(({ code }) => code === 'SNIPPET_MISSING');
    if (check?.inputs !== inputs || !isFresh(facts.bridges, check.at, at) || isMissing) {
      const kept = [...(check?.files ?? [])].filter(([key]) => !keys.includes(key));
      check = { at, inputs, files: new Map([...kept, ...(await readSnippetFiles(scan, keys))]) };
      checks.set(clusterId, check);
    }
    return findSnippetProblems(uses, observation, check.files);
  };
}
