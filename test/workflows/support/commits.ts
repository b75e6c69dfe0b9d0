/** Lets a test look at each state of a server's SQLite database, however briefly it lasts. */
import { isDeepStrictEqual } from 'node:util';
import { createLimiter } from '../../../src/lib/concurrency.ts';
import type { Store } from '../../../src/store/store.ts';
import { watchStore } from '../../support/environment/watched-store.ts';

const writeOperation = /^transaction$|^\$executeRaw|\.(?:create|update|upsert|delete)/;

/** Reads values that change with everything but heartbeats, the times of scans and the progress of steps. */
function readFingerprint({ prisma }: Store): Promise<unknown> {
  return prisma.$queryRaw`SELECT
    (SELECT max(position) FROM changed_rows
      WHERE kind NOT IN ('Cluster', 'TemplateChange', 'ReplicationRun', 'ReplicationStep', 'RunState', 'StepState')) AS inventory,
    (SELECT group_concat(id || status) FROM replication_runs WHERE finished_at IS NULL) AS runs,
    (SELECT group_concat(id || error_code) FROM replication_steps) AS failures,
    (SELECT group_concat(key) FROM problem_records WHERE severity <> 'INFO') AS warnings`;
}

export class Commits {
  readonly #looks: (() => Promise<void>)[] = [];
  #store: Store | undefined;

  /** Calls `look` after each commit that has changed something. No other write begins until it has returned. */
  watch(look: () => Promise<void>): void {
    this.#looks.push(look);
  }

  /** Lists the codes of the problems that have been announced to webhooks. */
  async listAlerts(): Promise<string[]> {
    const events = await this.#store?.prisma.hubEvent.findMany({ where: { kind: 'PROBLEM_OPENED' } });
    return (events ?? []).map(({ code }) => code ?? 'UNKNOWN');
  }

  /** Returns the store that a starting server must use. */
  wrapStore(store: Store): Store {
    this.#store = store;
    const mutex = createLimiter(1);
    let last: unknown;
    return watchStore(store, {
      run: (name, operation, isInTransaction) => {
        if (this.#looks.length === 0 || isInTransaction || !writeOperation.test(name)) return operation();
        return mutex.run(async () => {
          const result = await operation();
          const fingerprint = await readFingerprint(store);
          if (!isDeepStrictEqual(fingerprint, last)) for (const look of this.#looks) await look();
          last = fingerprint;
          return result;
        });
      },
    });
  }
}
