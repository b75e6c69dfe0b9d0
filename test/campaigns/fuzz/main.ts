/**
 * `npm run -s fuzz:api [-- --requests n --seed s]`: sends generated GraphQL and REST requests to a server.
 * Then sends the deepest queries and longest texts. Fails on a server error, a crash, a timeout or memory growth.
 */
import { parseArgs } from 'node:util';
import { parseCount } from '../../support/parse-count.ts';
import { runExtremes } from './run-extremes.ts';
import { runFuzz } from './run-fuzz.ts';

/** Maximum relative memory growth after warm-up. */
const allowedGrowth = 0.05;

/** Number of requests needed to fill the caches and warm up the JIT compiler. */
const minWarmUp = 10_000;

const { values } = parseArgs({
  options: {
    requests: { type: 'string', default: '100000' },
    seed: { type: 'string', default: String(Date.now() % 1_000_000) },
  },
});
const requests = parseCount(values.requests);
const seed = parseCount(values.seed);

process.stdout.write(`seed ${seed}\n`);
const log = (line: string) => void process.stdout.write(`${line}\n`);
const report = await runFuzz({
  requests,
  seed,
  warmUp: Math.max(minWarmUp, Math.ceil(requests / 4)),
  log,
});
process.stdout.write(
  `responses by status: ${JSON.stringify(report.statuses)}; no response: ${report.unanswered}\n`,
);
const extremes = await runExtremes(log);
const { unanswered, rssGrowth } = report;
const errors5xx = report.errors5xx + extremes.errors5xx;
process.stdout.write(
  `FUZZ requests=${requests} errors5xx=${errors5xx} rss_growth=${rssGrowth.toFixed(3)} max_cpu_s=${extremes.maxCpuSeconds.toFixed(2)}\n`,
);
if (errors5xx > 0 || unanswered > 0 || rssGrowth > allowedGrowth) process.exitCode = 1;
