import { expect, it } from 'vitest';
import { readResult, throwOnUserErrors } from '../../../src/cli/api/client.ts';
import { graphql } from '../../../src/cli/api/graphql.ts';

it('each error of the API takes one line, and commands stay separate', () => {
  const forged = { code: 'POOL_NOT_FOUND', message: 'a\n    pveum acl', commands: ['pveum pool add a'] };
  expect(() => throwOnUserErrors([forged, { code: 'NO_NODE', message: 'b' }])).toThrow(
    expect.objectContaining({ message: 'a pveum acl\nb', commands: forged.commands }),
  );
});

it('a result that exceeds the limits of the server names the options that avoid them', () => {
  const errors = [{ message: 'Too complex.', extensions: { code: 'OPERATION_TOO_COMPLEX' } }];
  expect(() => readResult({ errors }, graphql('{ __typename }'))).toThrow(
    expect.objectContaining({ code: 'OPERATION_TOO_COMPLEX', message: expect.stringContaining('--server') }),
  );
});
