/** `npm run -s bench -- links`: how long it takes to bring templates to all nodes of another cluster, against the lower bound. */
import { computeBound, measure, nodeCount, templates } from './links/scenario.ts';

/** As in `bench -- replication`. */
const limits = { perSource: 3, perTarget: 4, perStorage: 6, perCluster: 24 };

const bound = computeBound();
const { sent, everywhere, bytesOverSize } = await measure({ limits });

const format = (seconds: number) => `${Math.round(seconds)} s`;
print(
  `${templates.length} templates from one cluster to ${nodeCount} nodes of another; limits ${JSON.stringify(limits)}`,
);
print(
  `lower bound ${format(bound)} (busiest disk or line), all sent after ${format(sent)}, everywhere after ${format(everywhere)}`,
);
print(
  `LINKBENCH bytes_over_size=${bytesOverSize.toFixed(3)} makespan_over_bound=${(everywhere / bound).toFixed(3)}`,
);

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
