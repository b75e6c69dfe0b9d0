// Mutation testing. Select files with: npm run mutants -- --mutate src/lib/back-off.ts
export default {
  testRunner: 'vitest',
  vitest: { configFile: 'vitest.stryker.config.ts' },
  mutate: [
    'src/{access,classes,inventory,proxmox}/**/*.ts',
    'src/{families/rules,graphql/planner,replication/plan,replication/policy}/**/*.ts',
  ],
  reporters: ['clear-text', 'progress'],
  dryRunTimeoutMinutes: 20,
  // Stryker would rewrite tsconfig.json with a compiler API that TypeScript 7 no longer has.
  tsconfigFile: '',
  disableTypeChecks: false,
  // Stryker cannot copy symbolic links to directories into its sandbox.
  ignorePatterns: ['/prisma/*/models', '/.node'],
};
