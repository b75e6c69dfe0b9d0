import { defineConfig } from 'vitest/config';
import config from './vitest.config.ts';

// Stryker cannot select a project, so this configuration contains only the default tier and the scenarios.
export default defineConfig({
  ...config,
  test: {
    ...config.test,
    projects: undefined,
    experimental: undefined,
    // `npm run mutants` builds the dashboard beforehand, because Stryker's concurrent runs share one folder.
    globalSetup: undefined,
    include: ['test/**/*.test.ts'],
    exclude: ['**/*.{e2e,external}.test.ts'],
  },
});
