import type { DocumentNode, ExecutionArgs, GraphQLSchema } from 'graphql';
import type { Plugin } from 'graphql-yoga';
import type { Clock } from '../../lib/clock.ts';
import { recordDependencies, type Dependencies } from '../../store/dependencies.ts';
import { findLifetime, type Lifetime } from './lifetime.ts';

/** Collects what the cache must know about the documents that are executed for one response. */
export interface Recording {
  readonly dependencies: Dependencies;
  /** Reports that a document with only cacheable fields is executed. A response without one is not cached. */
  accept(): void;
  /** Reports that the response must not be cached, or given to another request. */
  refuse(): void;
}

/** What the response cache passes to the execution of a request that it could not serve. */
export interface CacheMiss {
  /** Set if the response may be stored. */
  readonly recording?: Recording;
  /** How long the request has waited for an equal one, in milliseconds. That counts towards its time limit. */
  readonly waitedMs?: number;
}

/**
 * Fills in the context's recording, if it has one. This plugin must come last, so that it sees the final result. It
 * does not run if another plugin rejects the operation.
 */
export function useRecording(schema: GraphQLSchema): Plugin<CacheMiss & { readonly clock: Clock }> {
  // Yoga caches parsed documents, so most requests find their entry.
  const lifetimes = new WeakMap<DocumentNode, Lifetime>();
  return {
    onExecute({ args, context: { recording, clock }, executeFn, setExecuteFn }) {
      if (!recording) return undefined;
      const lifetime = lifetimes.getOrInsertComputed(args.document, () =>
        findLifetime(schema, args.document),
      );
      if (lifetime === 'NONE') return recording.refuse();
      recording.accept();
      const { dependencies } = recording;
      if (lifetime === 'THIS_SECOND')
        dependencies.expiresAt = Math.min(dependencies.expiresAt, getNextSecond(clock.now()));
      setExecuteFn((input: ExecutionArgs) => recordDependencies(dependencies, () => executeFn(input)));
      return {
        onExecuteDone: ({ result }) => {
          if (Symbol.asyncIterator in result || result.errors) recording.refuse();
        },
      };
    },
    onSubscribe: ({ context }) => context.recording?.refuse(),
  };
}

function getNextSecond(now: number): number {
  return (Math.floor(now / 1000) + 1) * 1000;
}
