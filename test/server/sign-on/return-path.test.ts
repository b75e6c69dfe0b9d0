import { expect, it } from 'vitest';
import { chooseReturnPath } from '../../../src/server/sign-on/return-path.ts';

it.each(['blob:http://here.invalid/x', ' BLOB:http://user@here.invalid/x', 'blob:http:here.invalid'])(
  'replaces %j with the start page',
  (target) => expect(chooseReturnPath(target)).toBe('/'),
);
