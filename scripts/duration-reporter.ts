import { appendFileSync } from 'node:fs';
import type { Reporter } from 'vitest/node';

interface FinishedFile {
  readonly relativeModuleId: string;
  readonly project: { readonly name: string };
  /** Times in milliseconds: running the tests and hooks, and importing the file. */
  diagnostic(): { readonly duration: number; readonly collectDuration: number };
}

/**
 * Creates a Vitest reporter that appends a line to `path` for each test file, such as `12.5 s test/a.test.ts (sqlite)`.
 * `.ci/run` collects the lines of all its stages, and prints the slowest files.
 */
export function createDurationReporter(path: string) {
  return {
    onTestModuleEnd(file: FinishedFile) {
      const { duration, collectDuration } = file.diagnostic();
      const seconds = ((duration + collectDuration) / 1000).toFixed(1);
      appendFileSync(path, `${seconds.padStart(6)} s ${file.relativeModuleId} (${file.project.name})\n`);
    },
  } satisfies Reporter;
}
