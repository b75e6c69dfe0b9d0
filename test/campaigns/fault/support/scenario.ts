import type { Random } from '../../../../src/lib/clock.ts';
import type { WorldInput } from '../../../../src/simulator/world/schema.ts';
import type { LabServer } from '../../../features/replication/support/laboratory.ts';
import type { Audit, Violations } from './audit.ts';

/** What a server is to bring about in a fault run, and in which world. */
export interface Scenario {
  name: string;
  world: WorldInput;
  policy?: unknown;
  /** Asks a server for what is still missing, and waits for it; called for each server and again in each pass. */
  submit(server: LabServer, chance: { random: Random }): Promise<void>;
  /** Holds the simulator's books against what was to be. */
  audit(audit: Audit): Promise<Violations>;
}
