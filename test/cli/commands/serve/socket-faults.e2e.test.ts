import { describe } from 'vitest';
import { testFaults } from '../../../campaigns/fault/sockets/apply-faults.ts';

describe('a server process', () => {
  testFaults(['refuse', 'reset-handshake']);
});
