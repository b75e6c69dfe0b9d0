import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { findImportViolations, findTierViolations } from '../../scripts/import-rules.ts';

function check(sources: Record<string, string>): string[] {
  return findImportViolations(new Map(Object.entries(sources))).map(({ code }) => code);
}

test.each([
  ['jobs/a.ts', '../store/store.ts'],
  ['jobs/a.ts', './lease.ts'],
  ['jobs/a.ts', '../inventory/scan/reader.ts'],
  ['inventory/scan/a.ts', './cache.ts'],
  ['features/links/a.ts', '../replication/index.ts'],
  ['cli/commands/demo/a.ts', '../../../simulator/simulator.ts'],
  ['store/a.ts', '../../prisma/types.ts'],
  ['lib/a.ts', 'zod'],
])('the file %s may import %s', (file, target) => {
  expect(check({ [file]: `import { a } from '${target}';` })).toEqual([]);
});

test.each([
  ['jobs/a.ts', '../features/replication/index.ts', 'NOT_ALLOWED'],
  ['features/links/a.ts', '../classes/index.ts', 'NOT_ALLOWED'],
  ['features/lookups/a.ts', '../families/index.ts', 'NOT_ALLOWED'],
  ['features/classes/a.ts', '../families/index.ts', 'NOT_ALLOWED'],
  ['features/classes/a.ts', '../../dashboard/main.tsx', 'NOT_ALLOWED'],
  ['dashboard/a.tsx', '../lib/clock.ts', 'NOT_ALLOWED'],
  ['lib/a.ts', '../domain/problem.ts', 'NOT_ALLOWED'],
  ['dashboard/a.tsx', '../../prisma/types.ts', 'NOT_ALLOWED'],
  ['jobs/a.ts', '../../prisma/generated/sqlite/client.ts', 'NOT_ALLOWED'],
  ['simulator/a.ts', '../proxmox/client.ts', 'NOT_ALLOWED'],
  ['cli/a.ts', '../simulator/simulator.ts', 'NOT_ALLOWED'],
  ['app/a.ts', '../../test/support/config.ts', 'NOT_ALLOWED'],
  ['graphql/a.ts', '../features/links/service.ts', 'PRIVATE_FILE'],
  ['guests/a.ts', '../jobs/lease.ts', 'PRIVATE_FILE'],
  ['app/a.ts', '../guests/clone.ts', 'PRIVATE_FILE'],
  ['features/replication/a.ts', '../../inventory/scan/cache.ts', 'PRIVATE_FILE'],
  ['inventory/proof/a.ts', '../scan/scanner.ts', 'PRIVATE_FILE'],
  ['features/links/plan/a.ts', '../handlers/transfer.ts', 'IMPURE_PLAN'],
  ['features/links/plan/a.ts', '../service.ts', 'IMPURE_PLAN'],
  ['features/unlisted/a.ts', 'zod', 'UNKNOWN_MODULE'],
])('the file %s may not import %s (error code: %s)', (file, target, code) => {
  expect(check({ [file]: `import { a } from '${target}';` })).toEqual([code]);
});

test.each(['placements', 'replication', 'lookups', 'names', 'removals', 'classes'])(
  'the core feature %s cannot reach families, builds or links, even through another feature',
  (core) => {
    const features = readdirSync(new URL('../../src/features', import.meta.url));
    const reachable = new Set([core]);
    for (const from of reachable)
      for (const to of features)
        if (check({ [`features/${from}/a.ts`]: `import '../${to}/index.ts';` }).length === 0)
          reachable.add(to);
    expect(reachable).toContain('placements');
    expect(['families', 'builds', 'links'].filter((feature) => reachable.has(feature))).toEqual([]);
  },
);

test.each([
  "import './b.ts';",
  "import type { B } from './b.ts';",
  "export type { B } from './b.ts';",
  "export * from './b.ts';",
  "/* … */ await import('./b.ts');",
])('the import check detects an import cycle caused by the statement `%s`', (source) => {
  expect(check({ 'lib/a.ts': source, 'lib/b.ts': "import type { A } from './a.ts';" })).toEqual(['CYCLE']);
});

test.each([
  ['a.test.ts', './support/environment/environment.ts', ['WRONG_TIER']],
  ['a.store.test.ts', './helper.ts', ['WRONG_TIER']],
  ['a.test.ts', './support/database.ts', []],
  ['a.smoke.test.ts', './helper.ts', []],
  ['a.store.scenario.test.ts', './helper.ts', []],
  ['a.e2e.test.ts', './helper.ts', []],
])('the tier of %s, which imports %s, has the violations %j', (file, target, codes) => {
  const sources = new Map([
    [file, `import { a } from '${target}';`],
    ['helper.ts', "import { b } from './support/environment/environment.ts';"],
  ]);
  expect(findTierViolations(sources).map(({ code }) => code)).toEqual(codes);
});

test.each([
  ['import', ['CYCLE']],
  ['import type', []],
])('an `%s` that closes a cycle between dashboard folders results in %j', (keyword, codes) => {
  const sources = {
    'dashboard/a/one.ts': "import { b } from '../b/two.ts';",
    'dashboard/a/two.ts': '',
    'dashboard/b/one.ts': `${keyword} { A } from '../a/two.ts';`,
    'dashboard/b/two.ts': '',
  };
  expect(check(sources)).toEqual(codes);
});
