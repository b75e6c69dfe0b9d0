/** `npm run -s bench -- <name> [arguments]`: updates the builds that a benchmark needs, then runs it. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';

interface Benchmark {
  readonly file: string;
  /** Files in `scripts/` to run first. */
  readonly builds: readonly string[];
  readonly args?: readonly string[];
}

const sources = ['generate.ts'];
const server = [...sources, 'compile.ts'];
const federation = '--clusters 1000 --nodes 3 --templates 10 --servers 4'.split(' ');
const benchmarks = new Map<string, Benchmark>([
  ['reaction', { file: './reaction.ts', builds: server }],
  ['breadth', { file: './breadth.ts', builds: [...server, 'build-dashboard.ts'] }],
  ['lookups', { file: './lookups.ts', builds: server }],
  ['busy', { file: './busy.ts', builds: server }],
  ['dashboard', { file: './dashboard.ts', builds: [...server, 'build-dashboard.ts'] }],
  ['scale', { file: './scale.ts', builds: server }],
  ['federation', { file: './scale.ts', builds: server, args: federation }],
  ['servers', { file: './servers.ts', builds: server }],
  ['soak', { file: './soak.ts', builds: server }],
  ['startup', { file: './startup.ts', builds: [] }],
  ['replication', { file: './replication.ts', builds: sources }],
  ['fanout', { file: './fanout.ts', builds: sources }],
  ['classes', { file: './classes.ts', builds: sources }],
  ['links', { file: './links.ts', builds: sources }],
]);

const benchmark = benchmarks.get(process.argv[2] ?? '');
if (!benchmark) {
  process.stderr.write(`Usage: npm run -s bench -- <${[...benchmarks.keys()].join('|')}> [arguments]\n`);
  process.exit(2);
}
for (const script of benchmark.builds)
  execFileSync(process.execPath, [join(import.meta.dirname, '..', 'scripts', script)], { stdio: 'inherit' });
// Benchmarks parse process.argv themselves.
process.argv.splice(2, 1, ...(benchmark.args ?? []));
await import(benchmark.file);
