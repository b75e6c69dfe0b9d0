import type { Clock } from '../lib/clock.ts';
import type { Store } from '../store/store.ts';
import type { Caller } from './caller.ts';
import { redactInput } from './redaction.ts';

/** Who asks, from which address; null for a command on the store. */
export interface AuditActor {
  readonly caller: Caller;
  readonly origin: string | null;
}

/** How something ended. */
export interface AuditResult {
  readonly outcome: 'DONE' | 'REFUSED' | 'FAILED';
  /** Why it was not done, as a word for programs. */
  readonly code?: string;
  readonly runId?: number;
}

/** Something that is refused before it begins. */
export interface AuditDenial {
  /** Undefined where nobody knows who asks. */
  readonly caller?: Caller;
  readonly origin: string | null;
  readonly what: string;
  readonly code: string;
}

/** What the book tells; a pino logger fits. */
export interface AuditLogger {
  info(fields: object, message: string): void;
  warn(fields: object, message: string): void;
}

/** What a book is made of. */
export interface AuditLogOptions {
  readonly store: Pick<Store, 'prisma'>;
  readonly clock: Clock;
  readonly logger: AuditLogger;
}

/** Keeps the books of who did what. Each row is a line of the log, too. */
export interface AuditLog {
  /**
   * Does the work with a row before it and its outcome written after. Where no row can be written nothing is done.
   */
  record<Result>(
    asked: AuditActor & { readonly what: string; readonly input: unknown },
    work: () => Promise<Result>,
    judge: (ended: { readonly result: Result } | { readonly error: unknown }) => AuditResult,
  ): Promise<Result>;
  /** Notes a refusal: the same of one address within a minute are one row with their number. */
  recordDenial(refusal: AuditDenial): void;
  /** Resolves when what was noted is written. */
  flush(): Promise<void>;
}

/** Makes the book. */
export function createAuditLog(options: AuditLogOptions): AuditLog {
  const { store, clock, logger } = options;
  const { auditEvent } = store.prisma;
  const refusals = createDenialRecorder(options);
  return {
    record: async ({ caller, origin, what, input }, work, judge) => {
      const { name: who, role, tokenId } = caller;
      const asked = { who, role, tokenId, origin, what, input: redactInput(input) };
      const { id } = await auditEvent.create({ data: { ...asked, at: new Date(clock.now()) } });
      const end = async (data: AuditResult) => {
        logger.info({ audit: id, ...asked, ...data }, 'Audit');
        await auditEvent.update({ where: { id }, data: { ...data } }).catch((error: unknown) => {
          logger.warn({ audit: id, err: error }, 'The outcome of an audit event cannot be written');
        });
      };
      try {
        const result = await work();
        await end(judge({ result }));
        return result;
      } catch (error) {
        await end(judge({ error }));
        throw error;
      }
    },
    recordDenial: refusals.note,
    flush: refusals.settle,
  };
}

/** The same refusals of one address within so long are one row, milliseconds. */
const denialWindowMs = 60_000;
/** Detailed rows per caller and window. Further denials share one row per code. Anonymous clients count as one caller. */
const maxDetailedRows = 100;

/** How often the number of a row is written, milliseconds. */
const flushIntervalMs = 1000;

/** A row that is counted up. */
interface DenialCounter {
  count: number;
  /** As the row says. */
  written: number;
  /** The row's number, once it is written. */
  readonly row: Promise<number | undefined>;
}

/** Makes the part of the book that notes refusals: whoever sends many of them must not fill the store. */
function createDenialRecorder({ store, clock, logger }: AuditLogOptions): {
  note: (refusal: AuditDenial) => void;
  settle: () => Promise<void>;
} {
  let began = Number.NEGATIVE_INFINITY;
  const rowsByCaller = new Map<number | string | undefined, Map<string, DenialCounter>>();
  let writing: Promise<unknown> = Promise.resolve();
  const write = async <Result>(work: () => Promise<Result>): Promise<Result | undefined> => {
    try {
      return await work();
    } catch (error) {
      logger.warn({ err: error }, 'A refusal cannot be written into the audit');
      return undefined;
    }
  };
  const create = async ({ caller, origin, what, code }: AuditDenial): Promise<number | undefined> => {
    const who = caller?.name ?? 'unknown';
    const data = { who, role: caller?.role, tokenId: caller?.tokenId, origin, what, code } as const;
    logger.info({ ...data, outcome: 'REFUSED' }, 'Audit');
    const at = new Date(clock.now());
    const row = await write(() =>
      store.prisma.auditEvent.create({ data: { ...data, at, outcome: 'REFUSED' } }),
    );
    return row?.id;
  };
  const countUp = async (one: DenialCounter): Promise<void> => {
    const { count } = one;
    const id = await one.row;
    if (id === undefined || count === one.written) return;
    one.written = count;
    await write(() => store.prisma.auditEvent.update({ where: { id }, data: { count } }));
  };
  const countUpLater = async (one: DenialCounter): Promise<void> => {
    await clock.sleep(flushIntervalMs);
    await enqueue(() => countUp(one));
  };
  const enqueue = <Result>(work: () => Promise<Result>): Promise<Result> => {
    const done = writing.then(work);
    writing = done;
    return done;
  };
  return {
    note: (refusal) => {
      if (Math.abs(clock.now() - began) >= denialWindowMs) {
        began = clock.now();
        rowsByCaller.clear();
      }
      const callerKey = refusal.caller?.tokenId ?? refusal.caller?.name;
      const counted = rowsByCaller.get(callerKey) ?? new Map<string, DenialCounter>();
      rowsByCaller.set(callerKey, counted);
      const isDetailed = counted.size < maxDetailedRows || counted.has(denialKey(refusal));
      const named = isDetailed ? refusal : { ...refusal, origin: null, what: 'requests' };
      const key = denialKey(named);
      const known = counted.get(key);
      if (!known) {
        counted.set(key, { count: 1, written: 1, row: enqueue(() => create(named)) });
        return;
      }
      if (known.count === known.written) void countUpLater(known);
      known.count += 1;
    },
    settle: async () => {
      const rows = [...rowsByCaller.values()].flatMap((counted) => Array.from(counted.values()));
      await Promise.all(rows.map((one) => enqueue(() => countUp(one))));
      await writing;
    },
  };
}

function denialKey({ origin, what, code }: AuditDenial): string {
  return JSON.stringify([origin, what, code]);
}
