import {
  getOperationAST,
  GraphQLError,
  Kind,
  type ExecutionArgs,
  type ExecutionResult,
  type OperationDefinitionNode,
} from 'graphql';
import type { Plugin } from 'graphql-yoga';
import type { Clock } from '../../lib/clock.ts';
import type { GraphqlContext } from '../context.ts';
import { RequestError } from '../errors.ts';

/** Operation timeouts in milliseconds. Mutations get more time because they may wait for Proxmox. */
export const timeLimits = { query: 10_000, mutation: 60_000 } as const;

/** The queries that read every guest from Proxmox, and so get as much time as a mutation. */
const slowQueries = new Set(['templateClones']);

/** Aborts an operation if it exceeds its time limit or its client disconnects. */
export function useTimeLimits(clock: Clock): Plugin<GraphqlContext> {
  const deadlines = createDeadlines(clock);
  return {
    onExecute({ context: { signal, waitedMs = 0 }, executeFn, setExecuteFn }) {
      setExecuteFn(async (args: ExecutionArgs): Promise<ExecutionResult> => {
        const operation = getOperationAST(args.document, args.operationName);
        const kind = operation?.operation === 'mutation' ? 'mutation' : 'query';
        const isSlow = operation?.selectionSet.selections.some(
          (field) => field.kind === Kind.FIELD && slowQueries.has(field.name.value),
        );
        const limit = timeLimits[isSlow ? 'mutation' : kind];
        const stop = new AbortController();
        const release = deadlines.watch(limit - waitedMs, () =>
          stop.abort(
            timeoutError(isDryRun(operation, args) ? 'query' : kind, limit, isSlow || kind === 'mutation'),
          ),
        );
        const onDisconnect = () => stop.abort(disconnectError());
        // Avoid AbortSignal.any: it retains the signals and their listeners until the next full garbage collection.
        signal?.addEventListener('abort', onDisconnect);
        if (signal?.aborted) onDisconnect();
        try {
          const abortable = { ...args, abortSignal: stop.signal };
          return await executeFn(abortable);
        } catch (error) {
          if (stop.signal.reason instanceof GraphQLError) return { errors: [stop.signal.reason] };
          throw error;
        } finally {
          signal?.removeEventListener('abort', onDisconnect);
          release();
        }
      });
    },
  };
}

/** Returns whether an operation has one field, whose input is a variable with `dryRun` set. */
function isDryRun(
  operation: OperationDefinitionNode | null | undefined,
  { variableValues }: ExecutionArgs,
): boolean {
  const [field, ...others] = operation?.selectionSet.selections ?? [];
  const value = field?.kind === Kind.FIELD && others.length === 0 ? field.arguments?.[0]?.value : undefined;
  return value?.kind === Kind.VARIABLE && Object(variableValues?.[value.name.value]).dryRun === true;
}

function disconnectError(): GraphQLError {
  return new GraphQLError('The client disconnected.', { extensions: { code: 'CLIENT_GONE' } });
}

/** A timeout only ends the wait for a resolver, so a mutation continues in the background. */
function timeoutError(kind: keyof typeof timeLimits, limit: number, isSlow = false): RequestError {
  const timedOut = `The operation timed out after ${limit / 1000} s`;
  const advice = isSlow ? 'Proxmox is still being read, so ask again.' : 'Request less data.';
  if (kind === 'query') return new RequestError('REQUEST_TIMEOUT', `${timedOut}. ${advice}`);
  return new RequestError(
    'OUTCOME_UNKNOWN',
    `${timedOut}, and its outcome is unknown: it may still take effect. Check the result before you try again.`,
  );
}

/** Enforces operation timeouts. */
interface Deadlines {
  /** Calls `stop` after `limit` milliseconds. Returns a function that cancels the timeout. */
  watch(limit: number, stop: () => void): () => void;
}

const deadlineCheckIntervalMs = 500;

interface Deadline {
  readonly until: number;
  readonly stop: () => void;
}

/**
 * Creates a timeout tracker that checks all deadlines in one polling loop, which is cheaper than one timer
 * per request. The loop runs only while a deadline is pending.
 */
function createDeadlines(clock: Clock): Deadlines {
  const watched = new Set<Deadline>();
  let isPolling = false;
  async function poll(): Promise<void> {
    isPolling = true;
    while (watched.size > 0) {
      await clock.sleep(deadlineCheckIntervalMs);
      const now = clock.now();
      for (const deadline of watched) {
        if (deadline.until > now) continue;
        watched.delete(deadline);
        deadline.stop();
      }
    }
    isPolling = false;
  }
  return {
    watch: (limit, stop) => {
      const deadline = { until: clock.now() + limit, stop };
      watched.add(deadline);
      if (!isPolling) void poll();
      return () => watched.delete(deadline);
    },
  };
}
