import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { defineConfig } from 'vitest/config';

// The file name suffix selects the tier, and `scripts/import-rules.ts` checks it against the helpers that a test imports:
//   *.test.ts            sqlite       pure, database, simulator and API tests (`npm test`)
//   *.smoke.test.ts      sqlite       the few whole-system scenarios that `npm test` runs
//   *.scenario.test.ts   scenarios    all other whole-system scenarios
//   *.e2e.test.ts        e2e          starts the application, a process, a browser or its own PostgreSQL
//   *.store.*            postgresql   runs on PostgreSQL as well as in its own tier
// `npm test` runs every project whose name starts with "sqlite".
const allTests = 'test/**/*.test.ts';
const scenarioTests = 'test/**/*.scenario.test.ts';
const e2eTests = 'test/**/*.e2e.test.ts';
const storeTests = 'test/**/*.store.{,smoke.,scenario.,e2e.}test.ts';
const dashboardTests = 'test/dashboard/**/*.test.ts';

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
        test: { name: 'sqlite', include: [allTests], exclude: [scenarioTests, e2eTests, dashboardTests] },
      },
      { extends: true, test: { name: 'scenarios', include: [scenarioTests] } },
      { extends: true, test: { name: 'e2e', include: [e2eTests] } },
      {
        extends: true,
        test: {
          name: 'postgresql',
          include: [storeTests],
          globalSetup: './test/support/postgres-global-setup.ts',
          env: { TEST_STORE: 'postgresql' },
        },
      },
    ],
    // Node loads the sources itself, as it does in a checkout, which is faster than Vite's module runner. This rules
    // out `vi.mock`.
    experimental: { viteModuleRunner: false, nodeLoader: false },
    // Tests often wait for processes and timers, so four workers keep two cores busy.
    maxWorkers: 4,
    // Test files share a process: importing the sources again for each file would dominate the run time.
    isolate: false,
    // The workers already use every core, so fewer garbage collections without helper threads cost less.
    execArgv: ['--min-semi-space-size=64', '--max-semi-space-size=64', '--single-threaded-gc'],
    setupFiles: './test/support/setup.ts',
    // The tests start the CLI several hundred times.
    env: { NODE_COMPILE_CACHE: join(tmpdir(), 'template-hub-compile-cache') },
    // Time limits detect hangs. They are generous so that a loaded machine does not fail a test.
    testTimeout: 120_000,
    expect: { poll: { timeout: 15_000 } },
    hookTimeout: 120_000,
    coverage: { include: ['src/**/*.{ts,tsx}'], reporter: ['text-summary', 'html'] },
  },
});
