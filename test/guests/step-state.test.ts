import { expect, test } from 'vitest';
import { formatCloneState, readFailureCode, readCloneState } from '../../src/guests/step-state.ts';

test('readFailureCode returns the error code of the initial failure if the rollback also fails', () => {
  const state = readCloneState({ parameters: '{"recipe":{}}' });
  const because = { errorCode: 'STORAGE_FULL', errorMessage: 'no space left' };
  const overrides = { errorCode: 'GUEST_LOCKED' };
  expect(readFailureCode({ ...overrides, parameters: formatCloneState({ ...state, because }) })).toBe(
    'STORAGE_FULL',
  );
  expect(readFailureCode({ ...overrides, parameters: formatCloneState(state) })).toBe('GUEST_LOCKED');
});
