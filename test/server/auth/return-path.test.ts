import { expect, it } from 'vitest';
import { sanitizeReturnPath } from '../../../src/server/routes/oidc-login.ts';

it.each(['blob:http://here.invalid/x', ' BLOB:http://user@here.invalid/x', 'blob:http:here.invalid'])(
  'the unsafe post-login redirect target %j is replaced with "/"',
  (target) => expect(sanitizeReturnPath(target)).toBe('/'),
);
