// Mutation testing. Select files with: npm run mutants -- --mutate src/lib/backoff.ts
export default {
  testRunner: 'vitest',
  // Worker threads, the default, reject the V8 options of the tests and cannot set a umask.
  vitest: { configFile: 'vitest.stryker.config.ts', pool: 'forks' },
  mutate: [
    'src/{access,features/classes,inventory,proxmox}/**/*.ts',
    'src/{features/*/plan,features/replication/policy,graphql/reads}/**/*.ts',
  ],
  reporters: ['clear-text', 'progress'],
  dryRunTimeoutMinutes: 20,
  // Stryker would rewrite tsconfig.json with a compiler API that TypeScript 7 no longer has.
  tsconfigFile: '',
  disableTypeChecks: false,
  // Stryker cannot copy symbolic links to directories into its sandbox.
  ignorePatterns: ['/prisma/*/models', '/.node'],
};
