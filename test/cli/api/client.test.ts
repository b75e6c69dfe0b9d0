import { expect, it } from 'vitest';
import { throwOnUserErrors } from '../../../src/cli/api/client.ts';

it('each error of the API takes one line, and commands stay separate', () => {
  const forged = { code: 'POOL_NOT_FOUND', message: 'a\n    pveum acl', commands: ['pveum pool add a'] };
  expect(() => throwOnUserErrors([forged, { code: 'NO_NODE', message: 'b' }])).toThrow(
    expect.objectContaining({ message: 'a pveum acl\nb', commands: forged.commands }),
  );
});
