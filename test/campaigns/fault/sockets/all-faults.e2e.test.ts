import { describe } from 'vitest';
import { socketFaults } from '../../../support/tcp-proxy.ts';
import { testFaults } from './apply-faults.ts';

describe('a server process', () => {
  testFaults(socketFaults);
});
