import { callbackify } from 'node:util';
import { PrismaPg } from '@prisma/adapter-pg';
import type { SqlDriverAdapter, SqlDriverAdapterFactory } from '@prisma/driver-adapter-utils';
import { createPoolConfig } from './connection.ts';
import { startStandbyMonitor, type StandbyMonitor, type StandbyMonitorOptions } from './standby-monitor.ts';

/** For a connection, and for each answer: the database itself still has time to answer then. Milliseconds. */
const [connectTimeoutMs, queryTimeoutMs] = [2_000, 4_000];

/** A standby that is watched. */
export interface StandbyConnection {
  readonly monitor: StandbyMonitor;
  /** Reads there while that is right. */
  readonly adapter: SqlDriverAdapterFactory;
}

/** Begins to watch a standby; nobody waits for it. */
export function openStandby(options: StandbyMonitorOptions): StandbyConnection {
  const monitor = startStandbyMonitor(options);
  // Connections of its own: queries that come back take none from those who write.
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

/**
 * An adapter for Prisma that reads from a standby while that is current, and from the database itself else, also what the
 * standby failed to answer. Nothing is written there.
 */
function createRoutingAdapter(
  primary: SqlDriverAdapter,
  standby: StandbyPool,
  findCurrent: StandbyMonitor['getUpToDateInstance'],
): SqlDriverAdapter {
  return {
    provider: primary.provider,
    adapterName: primary.adapterName,
    queryRaw: async (query) => {
      const run = findCurrent();
      if (run === undefined) return primary.queryRaw(query);
      const there = await standby.open(run);
      return there.queryRaw(query).catch(() => primary.queryRaw(query));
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
 * Connections to one run of a server. Those to a former one at the same address are given up: how far that is nobody
 * watches any more.
 */
class StandbyPool {
  readonly #factory: SqlDriverAdapterFactory;
  #instance: string | undefined;
  #adapter: Promise<SqlDriverAdapter> | undefined;

  constructor(factory: SqlDriverAdapterFactory) {
    this.#factory = factory;
  }

  /** Those to the run of this name. */
  open(run: string): Promise<SqlDriverAdapter> {
    if (this.#adapter && run === this.#instance) return this.#adapter;
    void this.close();
    this.#instance = run;
    return (this.#adapter = this.#factory.connect());
  }

  /** Ends once what was asked is answered. */
  async close(): Promise<void> {
    const adapter = this.#adapter;
    this.#adapter = undefined;
    await (await adapter)?.dispose();
  }
}
