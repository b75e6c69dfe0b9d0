/** Runs before each test file. */
import * as fc from 'fast-check';
import { afterAll, vi } from 'vitest';
import { parseCount } from './parse-count.ts';

// A fixed seed makes property tests reproducible. Set TEST_SEED to explore other inputs.
fc.configureGlobal({ seed: parseCount(process.env['TEST_SEED'] ?? '1') });

// Test files share a process, so each file's changes to global state must be undone.
const environment = { ...process.env };
afterAll(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  vi.unstubAllEnvs();
  for (const name of Object.keys(process.env)) if (!(name in environment)) delete process.env[name];
  Object.assign(process.env, environment);
});
