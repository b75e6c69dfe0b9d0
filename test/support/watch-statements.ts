import Database from 'better-sqlite3';
import pg from 'pg';
import { heartbeatQuery } from '../../src/store/postgresql/listener.ts';

/**
 * Tells of each statement that this process gives to SQLite or PostgreSQL, whoever prepared it and when; of PostgreSQL
 * with the server's port. @returns what ends that.
 */
export function watchStatements(tell: (text: string, port?: unknown) => void): () => void {
  const database = new Database(':memory:');
  const statement: unknown = Object.getPrototypeOf(database.prepare('SELECT 1'));
  database.close();
  if (typeof statement !== 'object' || statement === null)
    throw new TypeError('statements have no prototype');
  const tellText = (text: unknown, port?: unknown) => {
    // By this one a store on PostgreSQL looks all the time whether its connection is still there.
    if (typeof text === 'string' && text !== heartbeatQuery) tell(text, port);
  };
  const ends = ['run', 'all', 'get', 'iterate'].map((method) =>
    precede(statement, method, (self) => tellText(readProperty(self, 'source'))),
  );
  ends.push(
    precede(pg.Client.prototype, 'query', (self, first) =>
      tellText(readProperty(first, 'text') ?? first, readProperty(self, 'port')),
    ),
  );
  return () => {
    for (const end of ends) end();
  };
}

function readProperty(value: unknown, name: string): unknown {
  return typeof value === 'object' && value !== null ? Reflect.get(value, name) : undefined;
}

/** Lets something be done before a method; the answer makes it as it was. */
function precede(
  prototype: object,
  method: string,
  before: (self: unknown, first: unknown) => void,
): () => void {
  const original: unknown = Reflect.get(prototype, method);
  if (typeof original !== 'function') throw new TypeError(`no method ${method}`);
  Reflect.set(prototype, method, function goOn(this: unknown, ...given: unknown[]): unknown {
    before(this, given[0]);
    return Reflect.apply(original, this, given);
  });
  return () => void Reflect.set(prototype, method, original);
}
