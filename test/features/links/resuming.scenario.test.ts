/** Tests that the renames that waited for a pause follow its end. The intervals are the defaults. */
import { describe, expect, onTestFinished, test } from 'vitest';
import { runHubInProcess } from '../../cli/support.ts';
import { openNamesakeSite, type NamesakeSite } from '../placements/support/namesake-site.ts';

const pauses = [
  {
    title: 'a link',
    command: 'link ACTION lab edge',
    mutation: 'ACTIONLink(input: { fromClusterId: "lab", toClusterId: "edge" })',
  },
  {
    title: "the target's replication",
    command: 'replicate ACTION edge',
    mutation: 'ACTIONReplication(input: { clusterId: "edge" })',
  },
];

type Action = 'pause' | 'resume';
type Client = (site: NamesakeSite, pause: (typeof pauses)[number], action: Action) => Promise<void>;

const useApi: Client = async ({ hub }, { mutation }, action) => {
  const query = `mutation { result: ${mutation.replace('ACTION', action)} { userErrors { code } } }`;
  const response = await hub.request({ query, variables: {} }, 0);
  expect(JSON.parse(response ?? '{}')).toMatchObject({ data: { result: { userErrors: [] } } });
};

const useCommand: Client = async ({ hub }, { command }, action) => {
  const args = command.replace('ACTION', action).split(' ');
  expect(await hub.waitFor(runHubInProcess(args, hub.cliOptions))).toMatchObject({ code: 0 });
};

describe.each(pauses)('resuming $title', (pause) => {
  test.each([
    ['through the API', 'qemu', useApi],
    ['with a command beside the server', 'lxc', useCommand],
  ] as const)('%s applies a swap of names within a minute (%s)', async (_title, type, client) => {
    const site = await openNamesakeSite({
      type,
      hasNetwork: true,
      hasDefaultPolls: true,
      moreLabNodes: [],
      moreEdgeNodes: ['edge2'],
    });
    const { hub, simulator } = site;
    onTestFinished(() => hub.close());
    const rename = (vmid: number, name: string) =>
      simulator.control({ do: 'set-guest', vmid, config: { [type === 'lxc' ? 'hostname' : 'name']: name } });
    await site.make(300, 'old');
    await site.make(301, 'new', { name: 'web-new' });
    // This ends two minutes after a periodic scan, so the next one comes too late to apply the renames.
    await site.settle(1);

    await client(site, pause, 'pause');
    await rename(300, 'web-old');
    await rename(301, 'web');
    await hub.wait(60_000);
    expect(await site.lookUp('web')).toEqual(['new', 'new']);
    expect(await site.lookUp('web', 'edge')).toEqual(['old', 'old']);

    await client(site, pause, 'resume');
    await hub.wait(60_000);
    expect(await site.lookUp('web', 'edge')).toEqual(['new', 'new']);
    expect(await site.lookUp('web-old', 'edge')).toEqual(['old', 'old']);
  });
});
