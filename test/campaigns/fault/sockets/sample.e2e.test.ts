import { describe } from 'vitest';
import { testFaults } from './apply-faults.ts';

describe('a server process', () => {
  testFaults(['refuse', 'reset-handshake']);
});
