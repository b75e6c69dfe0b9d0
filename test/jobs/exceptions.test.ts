import { expect, test } from 'vitest';
import { describeException, isInterruption } from '../../src/jobs/exceptions.ts';
import { LeaseLostError } from '../../src/jobs/lease.ts';

const driverError = (kind: string, originalCode?: string) =>
  Object.assign(new Error('query'), { meta: { driverAdapterError: { cause: { kind, originalCode } } } });

test.each([
  ['a lost lease', new LeaseLostError('lease'), true],
  ['a full disk', driverError('sqlite', 'SQLITE_FULL'), true],
  ['a locked database', driverError('SocketTimeout', 'SQLITE_BUSY'), true],
  ['a refused connection', driverError('DatabaseNotReachable'), true],
  ['a PostgreSQL server that shuts down', driverError('postgres', '57P01'), true],
  ['a read-only standby', driverError('postgres', '25006'), true],
  ['a dropped connection', new Error('Connection terminated unexpectedly'), true],
  ['a trigger in SQLite', driverError('ForeignKeyConstraintViolation', 'SQLITE_CONSTRAINT_TRIGGER'), false],
  ['a trigger in PostgreSQL', driverError('postgres', 'P0001'), false],
  ['a duplicate key', driverError('UniqueConstraintViolation', '23505'), false],
  ['a bug', new TypeError('bug'), false],
])('whether %s is an interruption', (_name, error, expected) => {
  expect(isInterruption(error, new AbortController().signal)).toBe(expected);
});

test.each([
  new Error('Cannot fetch https://user:hunter2@example.test/image'),
  new SyntaxError('Unexpected token, "hunter2" is not valid JSON'),
  new Error('Invalid invocation:\n{ secret: "hunter2" }\nArgument `id` is missing.'),
  'hunter2',
])('the description of %s has no secret', (error) => {
  expect(describeException(error)).toEqual({
    code: 'INTERNAL',
    message: expect.not.stringContaining('hunter2'),
  });
});
