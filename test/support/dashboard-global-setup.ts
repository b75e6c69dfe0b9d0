/** Updates the dashboard's build if a selected test needs it. This precedes the workers, so none sees half a build. */
import { execFileSync } from 'node:child_process';
import { join, relative } from 'node:path';
import type { TestProject } from 'vitest/node';
import { needsDashboard } from '../../scripts/test-selection.ts';

const root = join(import.meta.dirname, '..', '..');

export default function buildDashboardIfNeeded({ vitest }: TestProject): void {
  const files = vitest.state.getPaths().map((path) => relative(root, path));
  if (!needsDashboard(files)) return;
  execFileSync(process.execPath, [join(root, 'scripts', 'build-dashboard.ts')], {
    // Vitest sets NODE_ENV to "test", with which Vite would make a development build.
    env: { ...process.env, NODE_ENV: 'production' },
    stdio: 'inherit',
  });
}
