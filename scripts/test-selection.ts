/**
 * Divides the slower tiers (scenarios, e2e and postgresql) between the gate and the nightly stage of `.ci/run`. The gate
 * gets the files that are listed here, and takes about 35 minutes on two cores. The nightly stage gets all
 * others, including the campaigns and the loops over crash points.
 */
import { globSync } from 'node:fs';
import { z } from 'zod';

/** The gate's files by purpose. Each entry is a pattern for the start of their path below `test/`. */
export const gateTests = {
  'what people do every day, and the core': [
    'workflows/',
    'portal/term.',
    'timelines/',
    'app/{main,node-off,optional-features,rebuilds,run-start,stages}.',
    'cli/commands/serve/start-and-stop.',
    'docs/{api-examples,query-from-code}.',
    'examples/portal.',
    'features/replication/{happy-path,service}.',
    'features/status/headline.',
    'inventory/stamps/',
    'features/placements/{older-images,stale-base}.',
    'features/classes/operations/registration.',
    'graphql/schema/query-schema.',
    'graphql/schema/templates/{lookups,queries}.',
  ],
  'the checks before anything is removed': [
    'features/removals/',
    '{cli/confirmation,dashboard/confirmations,dashboard/last-copies}.',
    'features/*/{safety-checks,*remov*,retention,protected-replicas}.',
    'features/families/handlers/',
    'features/replication/{excluded-replicas,restored-database,reused-vmid}.',
    'features/classes/untracked-guests.',
    'inventory/exposure.',
    'portal/safety-checks.',
    'features/status/guarded-destroy.',
    'guests/removal/',
    '{guests,features/classes}/vmid-rule.',
    'guests/{hidden-guests,lost-marker,ownership,planned-guest,volumes}.',
  ],
  '`template recover`': ['features/replication/recover'],
  'authentication and authorization': [
    'server/{access,auth}/',
    'access/actor-search.',
    'graphql/{authorization,field-scopes,services}.',
    'graphql/schema/server/server.',
    'store/scoped',
    'features/classes/{access,limits}.',
    'features/families/trust.',
    'inventory/{proof,trust}/',
    'cli/commands/tokens.',
    'dashboard/sign-in.',
    'lib/secret-leaks.',
  ],
  'stored data and the job engine': ['upgrade/', 'jobs/{attempt,exceptions,lease,queue}.'],
  'exhaustive tables and properties that are too slow for `npm test`': [
    'features/placements/evaluate-properties.',
    'features/replication/plan/planner-properties.',
    'features/status/{channels,summary}.',
    'graphql/reads/{filters,statements,template-columns}.',
    'graphql/schema/server/activity-readers.',
    'inventory/early-stop.',
  ],
  'the response cache': ['server/response/{cache-properties,cached-responses}.', 'store/dependencies.'],
  'the simulator against the recordings of real servers': ['campaigns/contract/*.scenario.'],
  'what changes when Proxmox VE is upgraded': ['app/proxmox-upgrade/'],
  'failing sockets, and restarts': [
    'clients/restarts.',
    'cli/commands/serve/socket-faults.',
    'proxmox/socket-faults.',
  ],
  'the main path of each other feature': [
    'features/builds/templates.',
    'features/classes/{lifecycle,unfinished-deletion}.',
    'features/clones/storages.',
    'features/families/{aliases,api,channel-moves}.',
    'features/links/transfers.',
    'dashboard/{finding-the-way,outcomes,overview,roster}.',
    'webhooks/events.',
  ],
} satisfies Record<string, readonly string[]>;

/** The slow files that match `gateTests` but run nightly, each with the file in the gate that covers its main path. */
export const coveredTests: Readonly<Record<string, string>> = {
  'app/run-start.scenario.': 'timelines/',
  'features/removals/previous-images.scenario.': 'workflows/undo-week-rebuilds.',
  'features/replication/recover.scenario.': 'workflows/recovering.',
  'features/replication/recover-sources.scenario.': 'workflows/undo-week-sources.',
  'features/status/headline.scenario.': 'workflows/rebuilding.',
  'inventory/proof/history.scenario.': 'workflows/accidents-older-backups.',
  'upgrade/middle-releases.e2e.': 'upgrade/releases.',
  'workflows/real/main.e2e.': 'workflows/core.',
  'workflows/real/storage-suite.scenario.': 'workflows/storage-maintenance.',
};

/** Both parts run these files, with the variants that `test/workflows/gate.ts` chooses for each. */
export const dividedTests = 'test/workflows/*.scenario.test.ts';

/** The tests that request the dashboard's pages, files or routes, as patterns like those of `gateTests`. */
export const testsServingDashboard = [
  'dashboard/**/*.e2e.',
  'docs/{api-examples,day-two}.',
  'examples/nginx.',
  'lib/secret-leaks.',
  'server/access/{permissions,registered-routes}.',
  'server/auth/login.',
];

const root = new URL('..', import.meta.url);

/** Lists the test files whose path below `test/` starts with a pattern. */
export function findTests(start: string): string[] {
  return globSync(`test/${start}${start.endsWith('/') ? '**/' : ''}*test.ts`, { cwd: root });
}

const partSchema = z.enum(['gate', 'nightly']);

export type TestPart = z.infer<typeof partSchema>;

/** Reads the variable `TEST_PART`, with which `.ci/run` chooses a part. Throws if it names none of them. */
export function readTestPart(environment: NodeJS.ProcessEnv): TestPart | undefined {
  const value = environment['TEST_PART'];
  return value ? partSchema.parse(value) : undefined;
}

/** Lists the files of a tier that belong to one part, or returns the pattern itself if no part is chosen. */
export function selectTests(tierPattern: string, part: TestPart | undefined): string[] {
  if (!part) return [tierPattern];
  const gate = new Set(Object.values(gateTests).flat().flatMap(findTests));
  for (const file of Object.keys(coveredTests).flatMap(findTests)) gate.delete(file);
  const divided = new Set(globSync(dividedTests, { cwd: root }));
  return globSync(tierPattern, { cwd: root }).filter(
    (file) => divided.has(file) || gate.has(file) === (part === 'gate'),
  );
}

/** Returns whether any of the test files needs the built dashboard. Their paths start with `test/`. */
export function needsDashboard(files: readonly string[]): boolean {
  return testsServingDashboard.flatMap(findTests).some((file) => files.includes(file));
}
