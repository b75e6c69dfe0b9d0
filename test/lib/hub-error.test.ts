import { expect, test } from 'vitest';
import { HubError, isAccessDenied } from '../../src/lib/hub-error.ts';

test('a denial is recognized by the code of any cause, and never by a message', () => {
  const denial = Object.assign(new Error('Denied'), { code: 'EACCES' });
  const cause = new HubError('FILE_UNREADABLE', 'Cannot read the file', { cause: denial });
  expect(isAccessDenied(new HubError('UNEXPECTED', 'Cannot save', { cause }))).toBe(true);
  expect(isAccessDenied(new HubError('NO_FILE', 'EACCES.txt is a directory'))).toBe(false);
});
