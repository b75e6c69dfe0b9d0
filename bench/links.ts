/**
 * `npm run -s bench -- links`: measures the time to replicate templates to all nodes of another cluster,
 * relative to the lower bound.
 */
import { computeBound, measure, nodeCount, templates } from './links/scenario.ts';

/** The same limits as in the replication benchmark. */
const limits = { perSource: 3, perTarget: 4, perStorage: 6, perCluster: 24 };

const bound = computeBound();
const { sent, everywhere, bytesOverSize } = await measure({ limits });

const format = (seconds: number) => `${Math.round(seconds)} s`;
print(
  `${templates.length} templates from one cluster to ${nodeCount} nodes of another; limits ${JSON.stringify(limits)}`,
);
print(
  `lower bound ${format(bound)} (busiest disk or network link), transferred after ${format(sent)}, fully replicated after ${format(everywhere)}`,
);
print(
  `LINKBENCH bytes_over_size=${bytesOverSize.toFixed(3)} makespan_over_bound=${(everywhere / bound).toFixed(3)}`,
);

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
