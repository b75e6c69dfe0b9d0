import type { Reporter } from 'vitest/node';
import type { Clock } from '../src/lib/clock.ts';

/** Lines follow the time and not the count, because Vitest starts with the slowest files. */
const minIntervalMs = 5000;

/**
 * Creates a Vitest reporter that counts the finished files. It prints whole lines, so that progress also shows in a
 * pipe or a CI log, where Vitest's own reporters print either nothing or something for each file or test.
 */
export function createProgressReporter(print: (line: string) => void, clock: Pick<Clock, 'now'>) {
  let files = { total: 0, done: 0, failed: 0 };
  let nextLineAt = 0;
  return {
    onTestRunStart(specifications: readonly unknown[]) {
      files = { total: specifications.length, done: 0, failed: 0 };
    },
    onTestModuleEnd(file: { ok(): boolean }) {
      files.done += 1;
      if (!file.ok()) files.failed += 1;
      const { total, done, failed } = files;
      if (clock.now() < nextLineAt) return;
      nextLineAt = clock.now() + minIntervalMs;
      print(`${done} of ${total} test files done${failed > 0 ? `, ${failed} failed` : ''}`);
    },
  } satisfies Reporter;
}
