import Database from 'better-sqlite3';
import pg from 'pg';
import { echoQuery, heartbeatQuery } from '../../src/store/postgresql/listener.ts';

/**
 * Reports every SQL statement that this process executes, including previously prepared ones. For PostgreSQL,
 * also reports the server port.
 *
 * @returns A function that stops watching.
 */
export function watchStatements(listener: (text: string, port?: unknown) => void): () => void {
  const database = new Database(':memory:');
  const statement: unknown = Object.getPrototypeOf(database.prepare('SELECT 1'));
  database.close();
  if (typeof statement !== 'object' || statement === null)
    throw new TypeError('statements have no prototype');
  const report = (text: unknown, port?: unknown) => {
    // Ignore the PostgreSQL listener's connection checks, which run in the background.
    if (typeof text === 'string' && text !== heartbeatQuery && text !== echoQuery) listener(text, port);
  };
  const ends = ['run', 'all', 'get', 'iterate'].map((method) =>
    intercept(statement, method, (self) => report(readProperty(self, 'source'))),
  );
  ends.push(
    intercept(pg.Client.prototype, 'query', (self, first) =>
      report(readProperty(first, 'text') ?? first, readProperty(self, 'port')),
    ),
  );
  return () => {
    for (const end of ends) end();
  };
}

function readProperty(value: unknown, name: string): unknown {
  return typeof value === 'object' && value !== null ? Reflect.get(value, name) : undefined;
}

/** Installs a hook before a method and returns a function that removes it. */
function intercept(
  prototype: object,
  method: string,
  before: (self: unknown, first: unknown) => void,
): () => void {
  const original: unknown = Reflect.get(prototype, method);
  if (typeof original !== 'function') throw new TypeError(`no method ${method}`);
  Reflect.set(prototype, method, function intercepted(this: unknown, ...args: unknown[]): unknown {
    before(this, args[0]);
    return Reflect.apply(original, this, args);
  });
  return () => void Reflect.set(prototype, method, original);
}
