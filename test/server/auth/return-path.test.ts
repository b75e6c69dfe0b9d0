import { expect, it } from 'vitest';
import { sanitizeReturnPath } from '../../../src/server/routes/oidc-login.ts';

it.each(['blob:http://here.invalid/x', ' BLOB:http://user@here.invalid/x', 'blob:http:here.invalid'])(
  'replaces the return path %j with the start page',
  (target) => expect(sanitizeReturnPath(target)).toBe('/'),
);
