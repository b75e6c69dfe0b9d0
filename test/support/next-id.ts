/** A cluster on Proxmox VE 9.3 with default settings, whose datacenter option `next-id` a test can change. */
import { z } from 'zod';
import type { WorldCluster } from '../../src/simulator/world/schema.ts';
import type { CliEnvironmentOptions } from './environment/cli-environment.ts';
import { openScenario } from './environment/scenario.ts';

const problemsSchema = z.array(
  z.looseObject({ code: z.string(), severity: z.string(), summary: z.string() }),
);

interface NextIdOptions extends Pick<CliEnvironmentOptions, 'policy' | 'links'> {
  world?: string;
  nextId?: string;
  /** VMIDs of guests that were deleted before the test. */
  usedVmids?: number[];
}

export async function openNextIdLab({
  world = 'next-id',
  nextId,
  usedVmids = [],
  ...rest
}: NextIdOptions = {}) {
  const change = (cluster: WorldCluster): WorldCluster => ({
    ...cluster,
    version: '9.3.1',
    options: nextId === undefined ? {} : { 'next-id': nextId },
    usedVmids,
  });
  const lab = await openScenario(world, { policy: null, ...rest, change });
  return {
    ...lab,
    setNextId: (value: string) => lab.control({ do: 'set-options', options: { 'next-id': value } }),
    /** Returns the VMIDs of the guests whose names match, in ascending order. */
    findVmids: (name: RegExp, cluster?: string) =>
      lab
        .guests(cluster)
        .flatMap((guest) => (name.test(guest.name) ? guest.vmid : []))
        .toSorted((a, b) => a - b),
    readWarnings: async () =>
      problemsSchema.parse(await lab.hubJson('status')).filter(({ severity }) => severity !== 'INFO'),
    /** Counts the requests about a VMID that an action causes. */
    countProbes: async (action: () => Promise<unknown>) => {
      const { simulator } = lab;
      const handle = simulator.handle.bind(simulator);
      let count = 0;
      simulator.handle = (request) => {
        if (request.path.includes('/cluster/nextid')) count += 1;
        return handle(request);
      };
      await action();
      simulator.handle = handle;
      return count;
    },
  };
}

export function listRange(first: number, count: number): number[] {
  return Array.from({ length: count }, (_, index) => first + index);
}
