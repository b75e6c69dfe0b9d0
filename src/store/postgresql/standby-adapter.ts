import { callbackify } from 'node:util';
import { PrismaPg } from '@prisma/adapter-pg';
import type { SqlDriverAdapter, SqlDriverAdapterFactory } from '@prisma/driver-adapter-utils';
import { createPoolConfig } from './connection.ts';
import { startStandbyMonitor, type StandbyMonitor, type StandbyMonitorOptions } from './standby-monitor.ts';

/** Timeouts for the standby, kept short to leave time for retrying a query on the primary. */
const [connectTimeoutMs, queryTimeoutMs] = [2_000, 4_000];

export interface StandbyConnection {
  readonly monitor: StandbyMonitor;
  /** A Prisma adapter that routes reads to the standby whenever the standby is up to date. */
  readonly adapter: SqlDriverAdapterFactory;
}

/** Creates the routing adapter and starts monitoring the standby in the background. */
export function openStandby(options: StandbyMonitorOptions): StandbyConnection {
  const monitor = startStandbyMonitor(options);
  // A separate pool keeps fallback reads from taking connections away from writers.
  const primary = new PrismaPg(createPoolConfig(options.url));
  const standby = new PrismaPg({
    ...createPoolConfig(options.standbyUrl),
    connectionTimeoutMillis: connectTimeoutMs,
    query_timeout: queryTimeoutMs,
    verify: callbackify(monitor.verifyConnection),
  });
  const connect = async () =>
    createRoutingAdapter(await primary.connect(), new StandbyPool(standby), monitor.getUpToDateInstance);
  return { monitor, adapter: { provider: primary.provider, adapterName: primary.adapterName, connect } };
}

/** Creates an adapter that reads from an up-to-date standby and otherwise uses the primary. */
function createRoutingAdapter(
  primary: SqlDriverAdapter,
  standby: StandbyPool,
  findCurrent: StandbyMonitor['getUpToDateInstance'],
): SqlDriverAdapter {
  return {
    provider: primary.provider,
    adapterName: primary.adapterName,
    queryRaw: async (query) => {
      const instance = findCurrent();
      if (instance === undefined) return primary.queryRaw(query);
      const connection = await standby.open(instance);
      return connection.queryRaw(query).catch(() => primary.queryRaw(query));
    },
    executeRaw: (query) => primary.executeRaw(query),
    executeScript: (script) => primary.executeScript(script),
    startTransaction: (level) => primary.startTransaction(level),
    getConnectionInfo: primary.getConnectionInfo?.bind(primary),
    dispose: async () => {
      await Promise.all([primary.dispose(), standby.close()]);
    },
  };
}

/**
 * A connection pool for the monitored standby. The pool reconnects when the standby restarts or is replaced,
 * so that no query reaches a server whose lag is unknown.
 */
class StandbyPool {
  readonly #factory: SqlDriverAdapterFactory;
  #instance: string | undefined;
  #adapter: Promise<SqlDriverAdapter> | undefined;

  constructor(factory: SqlDriverAdapterFactory) {
    this.#factory = factory;
  }

  open(instance: string): Promise<SqlDriverAdapter> {
    if (this.#adapter && instance === this.#instance) return this.#adapter;
    void this.close();
    this.#instance = instance;
    return (this.#adapter = this.#factory.connect());
  }

  /** Closes the pool after its active queries finish. */
  async close(): Promise<void> {
    const adapter = this.#adapter;
    this.#adapter = undefined;
    await (await adapter)?.dispose();
  }
}
