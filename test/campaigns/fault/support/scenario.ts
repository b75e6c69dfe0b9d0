import type { Random } from '../../../../src/lib/clock.ts';
import type { WorldInput } from '../../../../src/simulator/world/schema.ts';
import type { TestServer } from '../../../support/environment/environment.ts';
import type { Audit, Violations } from './audit.ts';

/** The world, workload and expected result of a fault run. */
export interface Scenario {
  name: string;
  world: WorldInput;
  policy?: unknown;
  /** Submits the remaining work and waits for it. Called for each server and in each round. */
  submit(server: TestServer, chance: { random: Random }): Promise<void>;
  /** Checks the simulator's state against the expected result. */
  audit(audit: Audit): Promise<Violations>;
}
