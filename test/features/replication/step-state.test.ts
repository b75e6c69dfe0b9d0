import { expect, test } from 'vitest';
import { formatMakeState, readFailureCode, readMakeState } from '../../../src/features/replication/step-state.ts';

test('a copy failed for what made it fail, and not because the rest of it could not be removed', () => {
  const state = readMakeState({ parameters: '{"recipe":{}}' });
  const because = { errorCode: 'STORAGE_FULL', errorMessage: 'no space left' };
  const given = { errorCode: 'GUEST_LOCKED' };
  expect(readFailureCode({ ...given, parameters: formatMakeState({ ...state, because }) })).toBe(
    'STORAGE_FULL',
  );
  expect(readFailureCode({ ...given, parameters: formatMakeState(state) })).toBe('GUEST_LOCKED');
});
