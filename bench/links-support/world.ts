import type { WorldInput } from '../../src/simulator/world.ts';
import { readSites } from '../../test/features/links/support/two-sites.ts';
import { buildTemplate } from '../../test/features/replication/support/small-world.ts';

export const gibibyte = 1024 ** 3;

/** Bytes a second: an NVMe disk in each node, a gigabit between the sites, and 25 of them within the target. */
export const diskBandwidth = 2 * gibibyte;
export const lineBandwidth = 125_000_000;
const networkBandwidth = 3_125_000_000;

/** Nodes of the target. */
export const nodeCount = 5;

/** GiB of each of the twenty templates. */
export const templates = [32, 24, 20, 16, 16, 12, 12, 10, 10, 8, 8, 8, 6, 6, 4, 4, 4, 2, 2, 2] as const;

export const entryHosts = Array.from({ length: nodeCount }, (_, index) => `10.50.0.${11 + index}`);

/** All templates on one node in the north, whose network is the line to the south; and five empty nodes there. */
export async function buildLinkWorld(): Promise<WorldInput> {
  const [north, south] = (await readSites()).clusters;
  const [first] = north?.nodes ?? [];
  const [other] = south?.nodes ?? [];
  if (!north || !south || !first || !other) throw new Error('the world of two sites has none');
  const storage = {
    type: 'dir' as const,
    content: ['images'],
    total: 8000 * gibibyte,
    bandwidth: diskBandwidth,
  };
  const guests = templates.map((gib, index) => {
    const bytes = gib * gibibyte;
    return buildTemplate(9000 + index, first.name, { storage: 'files', bytes, size: bytes });
  });
  return {
    clusters: [
      {
        ...north,
        nodes: [{ ...first, bandwidth: lineBandwidth }],
        storages: [{ ...storage, id: 'files' }],
        guests,
      },
      {
        ...south,
        nodes: entryHosts.map((ip, index) => ({
          ...other,
          name: `south${index + 1}`,
          ip,
          bandwidth: networkBandwidth,
        })),
        storages: [{ ...storage, id: 'vault' }],
        guests: [],
      },
    ],
  };
}
