/** Runs a compiled server on SQLite, with a probe that reports its CPU time and SQL statements. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { z } from 'zod';
import { reservePort } from '../../test/support/reserve-port.ts';
import type { Cost } from './cost.ts';
import { stop, waitFor } from './processes.ts';
import { serverFlags } from './server-command.ts';

export interface ProbedServerOptions {
  /** The compiled `main.js` of any checkout. */
  readonly cli: string;
  /** The working directory. The database must be its file `hub.db`. */
  readonly folder: string;
  readonly env: NodeJS.ProcessEnv;
  /** Further arguments of `serve`. */
  readonly flags?: readonly string[];
  /** How far the server's clock jumps at the start and the end of each measurement. */
  readonly skipMs?: number;
}

export interface ProbedServer {
  readonly url: string;
  /** Returns what the server spends during `work`. */
  measure(work: () => Promise<unknown>): Promise<Cost>;
  /** Writes to the server's database. This takes SQL, because our Prisma client does not fit an earlier schema. */
  write(sql: string): void;
  stop(): Promise<void>;
}

const costSchema = z.object({ cpuMs: z.number(), statements: z.number() });

/** Starts a server and waits until it is ready. The server also ends when this process does. */
export async function startProbedServer(options: ProbedServerOptions): Promise<ProbedServer> {
  const { cli, folder, env, flags = [], skipMs = 0 } = options;
  const port = await reservePort();
  const url = `http://127.0.0.1:${port}`;
  const child = fork(cli, ['serve', ...flags, '--host=127.0.0.1', `--port=${port}`], {
    cwd: folder,
    env,
    execArgv: [...serverFlags, `--import=${join(import.meta.dirname, 'probe.mjs')}`],
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
  });
  const isReady = await waitFor(async () => {
    if (child.exitCode !== null) return false;
    return (await fetch(`${url}/readyz`)).ok || undefined;
  });
  if (!isReady) throw new Error(`The server exited with code ${child.exitCode}`);
  const database = new Database(join(folder, 'hub.db'));
  const readCost = async () => {
    child.send({ skipMs });
    return costSchema.parse((await once(child, 'message'))[0]);
  };
  return {
    url,
    measure: async (work) => {
      const before = await readCost();
      await work();
      const after = await readCost();
      return { cpuMs: after.cpuMs - before.cpuMs, statements: after.statements - before.statements };
    },
    write: (sql) => void database.exec(`BEGIN IMMEDIATE; ${sql}; COMMIT`),
    stop: async () => {
      database.close();
      await stop(child);
    },
  };
}
