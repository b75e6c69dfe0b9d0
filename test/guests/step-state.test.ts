import { expect, test } from 'vitest';
import { formatCloneState, readFailureCode, readCloneState } from '../../src/guests/step-state.ts';

test('a copy failed for what made it fail, and not because the rest of it could not be removed', () => {
  const state = readCloneState({ parameters: '{"recipe":{}}' });
  const because = { errorCode: 'STORAGE_FULL', errorMessage: 'no space left' };
  const given = { errorCode: 'GUEST_LOCKED' };
  expect(readFailureCode({ ...given, parameters: formatCloneState({ ...state, because }) })).toBe(
    'STORAGE_FULL',
  );
  expect(readFailureCode({ ...given, parameters: formatCloneState(state) })).toBe('GUEST_LOCKED');
});
