import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { defineConfig } from 'vitest/config';
import { createDurationReporter } from './scripts/duration-reporter.ts';
import { createProgressReporter } from './scripts/progress-reporter.ts';
import { readTestPart, selectTests } from './scripts/test-selection.ts';

// The file name suffix selects the tier, and `scripts/import-rules.ts` checks it against the helpers that a test imports:
//   *.test.ts            sqlite       pure, database, simulator and API tests (`npm test`)
//   *.smoke.test.ts      sqlite       the few whole-system scenarios that `npm test` runs
//   *.scenario.test.ts   scenarios    all other whole-system scenarios, exhaustive tables and slow property tests
//   *.e2e.test.ts        e2e          starts the application, a process, a browser or its own PostgreSQL,
//                                     waits for a real timeout, or needs an address other than 127.0.0.1
//   *.external.test.ts   external     needs Ansible, cloud-init, nginx, PgBouncer, Prometheus or the npm registry
//   *.store.*            postgresql   runs on PostgreSQL as well as in its own tier
// `npm test` runs every project whose name starts with "sqlite".
const allTests = 'test/**/*.test.ts';
const scenarioTests = 'test/**/*.scenario.test.ts';
const e2eTests = 'test/**/*.e2e.test.ts';
const externalTests = 'test/**/*.external.test.ts';
const storeTests = 'test/**/*.store.{,smoke.,scenario.,e2e.}test.ts';
const dashboardTests = 'test/dashboard/**/*.test.ts';

// `.ci/run` sets this to `gate` or `nightly`, to run only that part of the slower tiers.
const part = readTestPart(process.env);
// `.ci/run` sets this to the file in which it collects the duration of each test file.
const durationsFile = process.env['TEST_DURATIONS'];

// Every tier has these limits, and no test has its own. They only detect hangs: split a test that comes near them.
const testLimitMs = 120_000;
/** A wait for a condition ends first, so that the failure names the condition. */
const waitLimitMs = 50_000;

export default defineConfig({
  // graphql 17 selects its build by export condition. Using the same conditions for bundled and external modules loads
  // a single copy. Do not add 'import': CommonJS packages would then require ES modules.
  ssr: {
    resolve: {
      conditions: ['node', 'module-sync', 'default'],
      externalConditions: ['node', 'module-sync', 'default'],
    },
  },
  test: {
    projects: [
      // Node cannot load JSX or CSS, so Vite transforms the dashboard's modules. This project must come first,
      // because the coverage report uses the first project to transform untested files.
      {
        extends: true,
        test: {
          name: 'sqlite-dashboard',
          include: [dashboardTests],
          exclude: [e2eTests],
          experimental: { viteModuleRunner: true },
        },
      },
      {
        extends: true,
        test: {
          name: 'sqlite',
          include: [allTests],
          exclude: [scenarioTests, e2eTests, externalTests, dashboardTests],
        },
      },
      { extends: true, test: { name: 'scenarios', include: selectTests(scenarioTests, part) } },
      { extends: true, test: { name: 'e2e', include: selectTests(e2eTests, part) } },
      { extends: true, test: { name: 'external', include: [externalTests] } },
      {
        extends: true,
        test: {
          name: 'postgresql',
          include: selectTests(storeTests, part),
          globalSetup: './test/support/postgres-global-setup.ts',
          env: { TEST_STORE: 'postgresql' },
        },
      },
    ],
    // Node loads the sources itself, as it does in a checkout, which is faster than Vite's module runner. This rules
    // out `vi.mock`.
    experimental: { viteModuleRunner: false, nodeLoader: false },
    // A test may start a server and a browser, so more workers than cores would starve each other.
    maxWorkers: availableParallelism(),
    // Test files share a process: importing the sources again for each file would dominate the run time.
    isolate: false,
    // The workers already use every core, so fewer garbage collections without helper threads cost less.
    execArgv: ['--min-semi-space-size=64', '--max-semi-space-size=64', '--single-threaded-gc'],
    // A file whose workflows have a single variant leaves no test for the nightly stage.
    passWithNoTests: part === 'nightly',
    // Prints only the progress, the failures and a summary.
    reporters: [
      'minimal',
      createProgressReporter((line) => process.stdout.write(`${line}\n`), Date),
      ...(durationsFile ? [createDurationReporter(durationsFile)] : []),
    ],
    globalSetup: './test/support/dashboard-global-setup.ts',
    setupFiles: './test/support/setup.ts',
    // Speeds up the processes that tests start.
    env: { NODE_COMPILE_CACHE: join(tmpdir(), 'template-hub-compile-cache') },
    testTimeout: testLimitMs,
    hookTimeout: testLimitMs,
    expect: { poll: { timeout: waitLimitMs } },
    provide: { waitLimitMs },
    coverage: { include: ['src/**/*.{ts,tsx}'], reporter: ['text-summary', 'html'] },
  },
});
