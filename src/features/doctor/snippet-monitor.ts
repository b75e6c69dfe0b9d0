import { readSnippetFiles } from '../../inventory/cluster-facts.ts';
import { listOnlineNodes } from '../../inventory/observation.ts';
import { digest } from '../../lib/digest.ts';
import type { ServedTemplate } from '../placements/index.ts';
import type { RecordedScan } from '../replication/index.ts';
import { findSnippetProblems, listSnippetUses } from './checks/snippets.ts';
import type { ScanFinding } from './scan-findings.ts';

/**
 * Lists the snippets on local storages as often as the bridges, when the files or nodes in use
 * change, and at every scan while one is missing. A node that is not online stays as it was reported.
 */
export async function checkSnippets(
  scan: RecordedScan,
  served: readonly ServedTemplate[],
  earlier: readonly ScanFinding[],
): Promise<ScanFinding[]> {
  const { observation } = scan;
  const { at, templates, storages } = observation;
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
  const files = await scan.reader.snippets.get({
    at,
    inputs: digest([keys, [...new Set(uses.map(({ volume }) => volume))].sort()]),
    isOutdated: () => earlier.some(({ code }) => code === 'SNIPPET_MISSING'),
    read: async (last) => {
      const kept = [...(last ?? [])].filter(([key]) => !keys.includes(key));
      return new Map([...kept, ...(await readSnippetFiles(scan, keys))]);
    },
  });
  return findSnippetProblems(uses, observation, files);
}
