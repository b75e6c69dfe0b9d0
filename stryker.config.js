// Mutation testing. Select files with: npm run mutants -- --mutate src/lib/backoff.ts
export default {
  testRunner: 'vitest',
  // Worker threads, the default, reject the V8 options of the tests and cannot set a umask.
  vitest: { configFile: 'vitest.stryker.config.ts', pool: 'forks' },
  mutate: [
    'src/{access,inventory,proxmox,features/*/plan,graphql/reads}/**/*.ts',
    // The checks before anything in Proxmox is deleted, stopped or overwritten, and their wiring.
    'src/guests/**/*.ts',
    'src/features/{builds,classes,families,links,names,placements,removals,replication}/**/*.ts',
    'src/app/job-services.ts',
    'src/jobs/lease.ts',
    // The guards of the GraphQL operations.
    'src/graphql/services.ts',
  ],
  reporters: ['clear-text', 'progress'],
  dryRunTimeoutMinutes: 20,
  // Stryker would rewrite tsconfig.json with a compiler API that TypeScript 7 no longer has.
  tsconfigFile: '',
  disableTypeChecks: false,
  // Stryker cannot copy symbolic links to directories into its sandbox.
  ignorePatterns: ['/prisma/*/models', '/.node'],
};
