import type { PrismaClient } from '../../prisma/generated/sqlite/client.ts';
import type { AuditLog } from '../access/audit-log.ts';
import type { Caller } from '../access/caller.ts';
import type { ManualTrigger } from '../jobs/index.ts';
import type { Clock } from '../lib/clock.ts';
import { preferStandby } from '../store/backend.ts';
import type { Store } from '../store/store.ts';
import { createLoaders, type Loaders } from './loaders.ts';
import type { ServerState } from './server-state.ts';
import { guardServices, type Services } from './services.ts';

/** What a context is made of. */
export interface ContextOptions {
  /** What there is of the store for the caller. */
  readonly store: Store;
  readonly services: Services;
  readonly clock: Clock;
  readonly server: ServerState;
  /** Who asks. */
  readonly caller: Caller;
  /** Address that they ask from; null for a command on the store. */
  readonly origin: string | null;
  /** Where it is written down who did what; absent where nobody keeps books. */
  readonly audit?: AuditLog;
  /** For documents of this program itself, such as those of the REST routes: no page limit and no cost limit. */
  readonly unlimited: boolean;
  /** What runs are said to be started by: a client of the API, or a command of this process. */
  readonly trigger: ManualTrigger;
  /** Names the request in logs and masked errors. */
  readonly requestId: string;
  /** Aborted when the client goes. */
  readonly signal?: AbortSignal;
}

/** What every resolver gets. One per request. */
export interface GraphqlContext extends ContextOptions {
  readonly prisma: PrismaClient;
  /** Batches what fields of many rows ask for into one statement each. */
  readonly loaders: Loaders;
  /** Whether the answer is for this request alone, and not for all who see the same until something is written. */
  readonly response: { isOwn: boolean };
}

/** The time that an answer is made to depend on, epoch milliseconds: it is not kept for others who ask the same. */
export function readTimeUncached({ clock, response }: GraphqlContext): number {
  response.isOwn = true;
  return clock.now();
}

/** Who asks, for an answer that tells more of them than what they may see: others are not given it. */
export function readCallerUncached({ caller, response }: GraphqlContext): Caller {
  response.isOwn = true;
  return caller;
}

/** Makes the context of one request. */
export function createContext(options: ContextOptions): GraphqlContext {
  const { prisma } = options.store;
  const guarded = { ...options, services: guardServices(options.services, options) };
  return { ...guarded, prisma, loaders: createLoaders(guarded), response: { isOwn: false } };
}

/** The context for a query: what it reads may come from a standby. */
export function toQueryContext(context: GraphqlContext): GraphqlContext {
  const store = preferStandby(context.store);
  if (store === context.store) return context;
  return { ...context, store, prisma: store.prisma, loaders: createLoaders({ ...context, store }) };
}
