import { classesScenario } from './classes-scenario.ts';
import { replicationScenario } from './replication-scenario.ts';
import type { Scenario } from './support/scenario.ts';

/** Scenarios by name, so that child processes can look them up. */
export const scenarios: Readonly<Record<string, () => Scenario>> = {
  replication: replicationScenario,
  classes: () => classesScenario(),
  'classes-shared': () => classesScenario({ shared: true }),
};

export function findScenario(name: string): Scenario {
  const build = scenarios[name];
  if (build !== undefined) return build();
  throw new Error(`Unknown scenario "${name}". Use one of: ${Object.keys(scenarios).join(', ')}`);
}
