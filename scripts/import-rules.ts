/** The import rules of `src/` and `test/`. They apply to static, dynamic and type imports, and to re-exports. */
import { posix } from 'node:path';
import { parseSync } from 'vite';

const base = ['domain', 'telemetry', 'lib'];
const core = ['inventory', 'store', 'proxmox', ...base];
const engine = ['guests', 'jobs', ...core];
const placed = ['features/placements', ...engine];
const services = ['features', 'access', 'webhooks', ...engine];

/**
 * The modules that each module may import. The most specific entry applies. Anything else is forbidden. No core feature
 * may reach families, builds or links: pass their facts in from `app/optional-features.ts` instead.
 */
const allowedImports: Readonly<Record<string, readonly string[]>> = {
  'index.ts': ['app', 'config', ...services],
  'cli/commands/demo': ['simulator', 'cli', 'app', 'server', 'graphql', 'config', ...services],
  cli: ['app', 'server', 'graphql', 'config', ...services],
  app: ['server', 'graphql', 'config', ...services],
  server: ['rest', 'graphql', 'features/status', 'features/placements', 'access', 'config', 'store', ...base],
  rest: ['graphql', ...base],
  graphql: ['../prisma/generated/pothos', ...services],
  'features/builds': ['features/doctor', 'features/families', 'features/replication', ...placed],
  'features/classes': ['features/doctor', 'features/lookups', 'features/replication', ...placed],
  'features/families': [
    'features/lookups',
    'features/names',
    'features/removals',
    'features/replication',
    ...placed,
  ],
  'features/previews': [
    'features/builds',
    'features/families',
    'features/names',
    'features/removals',
    'features/replication',
    ...placed,
  ],
  'features/removals': ['features/replication', ...placed],
  'features/links': ['features/doctor', 'features/replication', ...placed],
  'features/status': [
    'features/removals',
    'features/builds',
    'features/doctor',
    'features/families',
    'features/lookups',
    'features/replication',
    'webhooks',
    ...placed,
  ],
  'features/doctor': ['features/replication', 'config', ...placed],
  'features/legacy-import': ['inventory', 'config', 'store', 'domain', 'lib'],
  'features/names': ['features/replication', ...placed],
  'features/replication': placed,
  'features/clones': placed,
  'features/lookups': ['features/placements', ...core],
  'features/placements': engine,
  guests: ['jobs', ...core],
  jobs: core,
  inventory: ['store', 'proxmox', ...base],
  access: ['store', ...base],
  webhooks: ['store', ...base],
  config: ['domain', 'lib'],
  store: ['../prisma/generated', 'domain', 'lib'],
  proxmox: base,
  telemetry: ['lib'],
  domain: ['lib'],
  lib: [],
  // These files need nothing that a browser lacks.
  dashboard: [
    'domain/base-lines.ts',
    'domain/display-state.ts',
    'domain/channel-history.ts',
    'domain/clone-groups.ts',
    'domain/defaults.ts',
    'domain/effects.ts',
    'domain/exclusion.ts',
    'domain/first-token.ts',
    'domain/host-commands.ts',
    'domain/last-copies.ts',
    'domain/mutation.ts',
    'domain/name-search.ts',
    'domain/natural-order.ts',
    'domain/plan-line.ts',
    'domain/problem-codes.ts',
    'domain/problem.ts',
    'domain/recovery.ts',
    'domain/remedy.ts',
    'domain/replica-name.ts',
    'domain/roster-file/read.ts',
    'domain/sentence.ts',
    'domain/state-names.ts',
    'domain/template-problems.ts',
    'domain/template-role.ts',
    'domain/template-selector.ts',
    'domain/webhook-format.ts',
    'lib/hub-error.ts',
    'lib/csv.ts',
    'lib/shell.ts',
  ],
  simulator: ['domain/account.ts', 'domain/unknown-cluster.ts', 'lib'],
};

/** Paths outside `src/` that every module except the dashboard may import. */
const sharedPaths = ['../prisma/types.ts', '../package.json', '../bin'];

/** The files behind `ClusterReader`. Code outside `inventory/scan/` asks the reader, or reports an event to it. */
const readerInternals = /^inventory\/scan\/(cache|confirmation|scanner|schedule|volume-changes|watch)\.ts$/;

export interface ImportViolation {
  readonly code: 'UNKNOWN_MODULE' | 'NOT_ALLOWED' | 'PRIVATE_FILE' | 'IMPURE_PLAN' | 'CYCLE' | 'WRONG_TIER';
  readonly message: string;
}

/** Returns every violation in `sources`, which maps POSIX paths relative to `src/` to source code. */
export function findImportViolations(sources: ReadonlyMap<string, string>): ImportViolation[] {
  const graph = new Map([...sources].map(([file, source]) => [file, listImports(file, source)]));
  return [
    ...[...graph].flatMap(([file, targets]) => checkFile(file, targets)),
    ...findCycles(graph),
    ...findCycles(buildDashboardGraph(sources)),
  ];
}

/**
 * Returns the imports between the folders of the dashboard, which has no allow list. Type imports do not count,
 * because shared labels are keyed by the types of their pages.
 */
function buildDashboardGraph(sources: ReadonlyMap<string, string>): Map<string, string[]> {
  const graph = new Map<string, string[]>();
  for (const [file, source] of sources) {
    if (!isWithin(file, 'dashboard')) continue;
    const folder = posix.dirname(file);
    const targets = listImports(file, source.replaceAll(/^import type [^;]*;/gm, ''))
      .filter((target) => sources.has(target))
      .map((target) => posix.dirname(target));
    graph.set(
      folder,
      [...new Set([...(graph.get(folder) ?? []), ...targets])].filter((target) => target !== folder),
    );
  }
  return graph;
}

/** The helpers that run the whole job engine, relative to `test/`. */
const scenarioHelpers = ['support/environment/environment.ts', 'support/environment/cli-environment.ts'];

/**
 * Returns the test files that use a scenario helper, directly or not, but whose names put them among the fast tests.
 * `sources` maps POSIX paths relative to `test/` to source code.
 */
export function findTierViolations(sources: ReadonlyMap<string, string>): ImportViolation[] {
  const graph = [...sources].map(([file, source]) => ({ file, targets: listImports(file, source) }));
  const users = new Set(scenarioHelpers);
  // Iterating over a set also visits the entries that are added meanwhile.
  for (const used of users)
    for (const { file, targets } of graph) if (targets.includes(used)) users.add(file);
  return [...users]
    .filter((file) => /(?<!\.(smoke|scenario|e2e|external))\.test\.ts$/.test(file))
    .map((file) => ({
      code: 'WRONG_TIER',
      message: `test/${file} imports the test environment: rename it to *.scenario.test.ts`,
    }));
}

function checkFile(file: string, targets: readonly string[]): ImportViolation[] {
  const [entry] = Object.entries(allowedImports)
    .filter(([name]) => isWithin(file, name))
    .toSorted(([a], [b]) => b.length - a.length);
  if (!entry) return [{ code: 'UNKNOWN_MODULE', message: `${file}: add its module to the allow list` }];
  const [module, dependencies] = entry;
  const allowed = [module, ...dependencies, ...(module === 'dashboard' ? [] : sharedPaths)];

  return targets.flatMap((target): ImportViolation[] => {
    const prefix = `${file} imports ${target}`;
    if (!allowed.some((path) => isWithin(target, path)))
      return [{ code: 'NOT_ALLOWED', message: `${prefix}, which is not on the allow list of ${module}` }];
    const owner = /^(features\/[^/]+|jobs|guests)\//.exec(target)?.[1];
    if (owner && owner !== module && target !== `${owner}/index.ts`)
      return [{ code: 'PRIVATE_FILE', message: `${prefix}: import ${owner}/index.ts instead` }];
    if (readerInternals.test(target) && !isWithin(file, 'inventory/scan'))
      return [{ code: 'PRIVATE_FILE', message: `${prefix}: use inventory/scan/reader.ts instead` }];
    if (isWithin(file, `${module}/plan`) && /\/(handlers|service)[/.]/.test(target))
      return [{ code: 'IMPURE_PLAN', message: `${prefix}: plans must not depend on handlers or services` }];
    return [];
  });
}

function findCycles(graph: ReadonlyMap<string, readonly string[]>): ImportViolation[] {
  const cycles: ImportViolation[] = [];
  const visited = new Set<string>();
  const visit = (file: string, path: readonly string[]): void => {
    if (path.includes(file))
      cycles.push({ code: 'CYCLE', message: [...path.slice(path.indexOf(file)), file].join(' > ') });
    if (visited.has(file)) return;
    visited.add(file);
    for (const target of graph.get(file) ?? []) visit(target, [...path, file]);
  };
  for (const file of graph.keys()) visit(file, []);
  return cycles;
}

/** Resolves the relative imports of a file. Packages are ignored. */
function listImports(file: string, source: string): string[] {
  const { staticImports, staticExports, dynamicImports } = parseSync(file, source).module;
  const targets = [...staticImports, ...staticExports.flatMap(({ entries }) => entries), ...dynamicImports]
    .flatMap(({ moduleRequest: literal }) =>
      literal ? source.slice(literal.start + 1, literal.end - 1) : [],
    )
    .filter((specifier) => specifier.startsWith('.'))
    .map((specifier) => posix.join(posix.dirname(file), specifier));
  return [...new Set(targets)];
}

function isWithin(file: string, path: string): boolean {
  return file === path || file.startsWith(`${path}/`);
}
