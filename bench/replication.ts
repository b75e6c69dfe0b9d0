/**
 * `npm run -s bench -- replication`: compares replication time with the lower bound and with the legacy
 * application's sequential method.
 */
import { computeBound, measure, nodeCount, templates } from './replication/scenario.ts';

/** Concurrent copies keep a disk busy while other copies are being started, converted or verified. */
const limits = { perSource: 3, perTarget: 4, perStorage: 6, perCluster: 24 };
const oneAtATime = { perSource: 1, perTarget: 1, perStorage: 1, perCluster: 1 };

/** The legacy application slept 60 s after each clone and 3 s after each conversion. */
const sleptSeconds = 63;

const scenario = { nodes: nodeCount, originals: templates };
const bound = computeBound(scenario);
const parallel = await measure({ ...scenario, policy: { limits } });
const serial = await measure({ ...scenario, policy: { limits: oneAtATime } });
const sequential = serial.seconds + serial.replicas * sleptSeconds;

const format = (seconds: number) => `${Math.round(seconds)} s`;
print(
  `${nodeCount} nodes, ${templates.length} templates, ${parallel.replicas} replicas; limits ${JSON.stringify(limits)}`,
);
print(`lower bound ${format(bound)} (any holder as the source), makespan ${format(parallel.seconds)}`);
print(`sequential ${format(serial.seconds)}, with the legacy application's delays ${format(sequential)}`);
print(
  `REPLICATION makespan_over_bound=${(parallel.seconds / bound).toFixed(3)} ` +
    `sequential_over_makespan=${(sequential / parallel.seconds).toFixed(2)} ` +
    `makespan_seconds=${Math.round(parallel.seconds)}`,
);

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
