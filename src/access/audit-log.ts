import type { Clock } from '../lib/clock.ts';
import { createLimiter } from '../lib/concurrency.ts';
import type { Log } from '../lib/log.ts';
import type { Store } from '../store/store.ts';
import { addTargetName, findNamedKind } from './audit-names.ts';
import { describeAuditTarget, isDryRun } from './audit-target.ts';
import type { Caller } from './caller.ts';
import { redactInput } from './redaction.ts';

/**
 * The caller and its client address. The address is null for CLI commands that open the database directly.
 */
export interface AuditActor {
  readonly caller: Caller;
  readonly clientAddress: string | null;
}

export interface AuditResult {
  readonly outcome: 'DONE' | 'DENIED' | 'FAILED';
  /** Error code, if the action was denied or failed. */
  readonly code?: string;
  readonly runId?: number;
  /** Database ID of what the action has created, which its input cannot name. */
  readonly createdId?: number;
}

/** An action that was denied before it started. */
export interface AuditDenial {
  /** The denied caller, or undefined for unauthenticated requests. */
  readonly caller?: Caller;
  readonly clientAddress: string | null;
  readonly action: string;
  readonly code: string;
}

export interface AuditLogOptions {
  readonly store: Pick<Store, 'prisma'>;
  readonly clock: Clock;
  readonly logger: Log<'info' | 'warn'>;
}

/** Records audit events in the database and in the server log. */
export interface AuditLog {
  /**
   * Inserts an audit event, runs `work`, and records the outcome. If the insert fails, `work` does not run.
   */
  record<Result>(
    event: AuditActor & { readonly action: string; readonly input: unknown },
    work: () => Promise<Result>,
    toResult: (settled: { readonly result: Result } | { readonly error: unknown }) => AuditResult,
  ): Promise<Result>;
  /** Records a denied request. Identical denials from one address within a minute share an audit log row. */
  recordDenial(denial: AuditDenial): void;
  /** Waits until all pending audit events have been written to the database. */
  flush(): Promise<void>;
}

export function createAuditLog(options: AuditLogOptions): AuditLog {
  const { store, clock, logger } = options;
  const { auditEvent } = store.prisma;
  return {
    record: async ({ caller, clientAddress, action, input }, work, toResult) => {
      const { name: actor, role, tokenId } = caller;
      const event = { actor, role, tokenId, clientAddress, action, input: redactInput(input) };
      const target = describeAuditTarget(action, input);
      const { id } = await auditEvent.create({
        data: {
          ...event,
          target: target && findNamedKind(action) ? await addTargetName(store.prisma, target) : target,
          dryRun: isDryRun(action, input),
          at: new Date(clock.now()),
        },
      });
      const end = async ({ createdId, ...data }: AuditResult) => {
        logger.info({ audit: id, ...event, ...data }, 'Audit');
        const kind = createdId === undefined ? undefined : findNamedKind(action);
        const save = async () => {
          const created = kind && (await addTargetName(store.prisma, `${kind} ${createdId}`));
          await auditEvent.update({ where: { id }, data: { ...data, target: created } });
        };
        await save().catch((error: unknown) => {
          logger.warn({ audit: id, err: error }, 'Failed to record the outcome of an audit event');
        });
      };
      try {
        const result = await work();
        await end(toResult({ result }));
        return result;
      } catch (error) {
        await end(toResult({ error }));
        throw error;
      }
    },
    ...createDenialRecorder(options),
  };
}

/** Period during which identical denied requests are combined into one audit log row. */
const denialWindowMs = 60_000;
/**
 * Maximum number of detailed rows per caller in each window. Further denials are counted in one row per error
 * code. All anonymous clients count as one caller.
 */
const maxDetailedRows = 100;

const flushIntervalMs = 1000;

interface DenialCounter {
  count: number;
  /** The number of denied requests that was last saved in the audit log row. */
  written: number;
  /** Resolves to the row ID, or undefined if the insert failed. */
  readonly row: Promise<number | undefined>;
}

/** Aggregates denials so that a flood of requests cannot fill the database. */
function createDenialRecorder({ store, clock, logger }: AuditLogOptions): Omit<AuditLog, 'record'> {
  let windowStart = Number.NEGATIVE_INFINITY;
  const rowsByCaller = new Map<number | string | undefined, Map<string, DenialCounter>>();
  const writes = createLimiter(1);
  const write = async <Result>(work: () => Promise<Result>): Promise<Result | undefined> => {
    try {
      return await work();
    } catch (error) {
      logger.warn({ err: error }, 'Failed to record a denied request in the audit log');
      return undefined;
    }
  };
  const create = async ({ caller, clientAddress, action, code }: AuditDenial) => {
    const actor = caller?.name ?? 'unknown';
    const data = { actor, role: caller?.role, tokenId: caller?.tokenId, clientAddress, action, code };
    logger.info({ ...data, outcome: 'DENIED' }, 'Audit');
    const at = new Date(clock.now());
    const row = await write(() =>
      store.prisma.auditEvent.create({ data: { ...data, at, outcome: 'DENIED' } }),
    );
    return row?.id;
  };
  const flushCount = async (counter: DenialCounter): Promise<void> => {
    const { count } = counter;
    const id = await counter.row;
    if (id === undefined || count === counter.written) return;
    counter.written = count;
    await write(() => store.prisma.auditEvent.update({ where: { id }, data: { count } }));
  };
  const scheduleFlush = async (counter: DenialCounter): Promise<void> => {
    await clock.sleep(flushIntervalMs);
    await writes.run(() => flushCount(counter));
  };
  return {
    recordDenial: (denial) => {
      if (Math.abs(clock.now() - windowStart) >= denialWindowMs) {
        windowStart = clock.now();
        rowsByCaller.clear();
      }
      const callerKey = denial.caller?.tokenId ?? denial.caller?.name;
      const counters = rowsByCaller.getOrInsertComputed(callerKey, () => new Map());
      const isDetailed = counters.size < maxDetailedRows || counters.has(denialKey(denial));
      const recorded = isDetailed ? denial : { ...denial, clientAddress: null, action: 'requests' };
      const key = denialKey(recorded);
      const existing = counters.get(key);
      if (!existing) {
        counters.set(key, { count: 1, written: 1, row: writes.run(() => create(recorded)) });
        return;
      }
      if (existing.count === existing.written) void scheduleFlush(existing);
      existing.count += 1;
    },
    flush: async () => {
      const rows = [...rowsByCaller.values()].flatMap((counters) => Array.from(counters.values()));
      await Promise.all(rows.map((counter) => writes.run(() => flushCount(counter))));
      await writes.settled();
    },
  };
}

function denialKey({ clientAddress, action, code }: AuditDenial): string {
  return JSON.stringify([clientAddress, action, code]);
}
