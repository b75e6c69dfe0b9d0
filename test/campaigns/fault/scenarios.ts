import { classesScenario } from './classes-scenario.ts';
import { replicationScenario } from './replication-scenario.ts';
import type { Scenario } from './support/scenario.ts';

/** Scenarios by name, so that child processes can look them up. */
export const scenarios: Readonly<Record<string, () => Scenario>> = {
  replication: () => replicationScenario('local-lvm'),
  'replication-zfs': () => replicationScenario('local-zfs'),
  'replication-dir': () => replicationScenario('data'),
  classes: () => classesScenario('local-lvm'),
  'classes-zfs': () => classesScenario('local-zfs'),
  'classes-dir': () => classesScenario('data'),
  'classes-shared': () => classesScenario('local-lvm', { shared: true }),
};

/** Lists a scenario and, if it has one, its variant on ZFS. A campaign alternates between them. */
export function listVariants(name: string): string[] {
  return [name, `${name}-zfs`].filter((variant) => variant in scenarios);
}

export function findScenario(name: string): Scenario {
  const build = scenarios[name];
  if (build !== undefined) return build();
  throw new Error(`Unknown scenario "${name}". Use one of: ${Object.keys(scenarios).join(', ')}`);
}
