import type { PrismaClient } from '../../prisma/types.ts';
import type { AuditLog } from '../access/audit-log.ts';
import type { Caller } from '../access/caller.ts';
import type { ManualTrigger } from '../jobs/index.ts';
import type { Clock } from '../lib/clock.ts';
import type { Store } from '../store/store.ts';
import type { CacheMiss } from './cache/recording.ts';
import { Budget, maxWork } from './execution/budget.ts';
import { createLoaders, type Loaders } from './loaders.ts';
import type { ServerState } from './server-state.ts';
import { guardServices, type Services } from './services.ts';

/** The HTTP connection of a request to /graphql. */
export interface ClientConnection {
  /** Signals that the client has disconnected, or that the server interrupts its subscription. */
  readonly signal?: AbortSignal;
  /** Closes the connection of a subscription without sending `complete`. */
  readonly disconnect?: () => void;
}

export interface ContextOptions extends ClientConnection, CacheMiss {
  /** The database, restricted to the caller's access scope. */
  readonly store: Store;
  readonly services: Services;
  readonly clock: Clock;
  readonly server: ServerState;
  readonly caller: Caller;
  /** Client address, or null for a CLI command that opens the database directly. */
  readonly clientAddress: string | null;
  /** The audit log. If omitted, actions are not audited. */
  readonly audit?: AuditLog;
  /** Whether to skip the page size, cost and work limits. Enable this option only for trusted queries. */
  readonly unlimited: boolean;
  /**
   * Set for a CLI command in offline mode, for which no scan is overdue. An offline server does not need this option,
   * because it records in the database that it does not scan.
   */
  readonly expectsNoScans?: boolean;
  /** Set for REST, in which an unknown cluster matches nothing instead of raising `CLUSTER_NOT_FOUND`. */
  readonly allowsUnknownClusters?: boolean;
  /** The origin (mutation or CLI command) to record on any run that this request starts. */
  readonly trigger: ManualTrigger;
  /** Identifies the request in logs and masked errors. */
  readonly requestId: string;
}

/** The per-request context passed to every resolver. */
export interface GraphqlContext extends ContextOptions {
  readonly prisma: PrismaClient;
  readonly loaders: Loaders;
  readonly budget: Budget;
}

export function createContext(options: ContextOptions): GraphqlContext {
  const { prisma } = options.store;
  const budget = new Budget(options.unlimited ? Infinity : maxWork);
  const guarded = { ...options, budget, services: guardServices(options.services, options) };
  return { ...guarded, prisma, loaders: createLoaders(guarded) };
}
