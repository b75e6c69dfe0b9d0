/** Tests the problems that class planning detects before cloning. */
import { afterEach, describe, expect, it } from 'vitest';
import { openCliEnvironment, type CliEnvironment } from '../../support/environment/cli-environment.ts';

let scenario: CliEnvironment;
afterEach(() => scenario.close());

async function openClass(vmid: number, ...args: string[]): Promise<void> {
  await scenario.hub('scan');
  const from = ['--cluster', 'lab', '--source', String(vmid), '--students', '2'];
  expect(await scenario.hub('class', 'create', 'Rust', ...from, ...args)).toMatchObject({ stderr: '' });
}

function students() {
  const found = scenario.state().guests.filter(({ name }) => /^Rust-\d$/.test(name ?? ''));
  return found.map(({ node, running }) => ({ node, running }));
}

describe('deploying a class to nodes that lack a bridge or snippet', () => {
  it.each([
    [9000, /^ {2}warning: Node pve2 lists no bridge or network vmbr1 \(net0\): /m],
    [9001, /^ {2}warning: Node pve2 is missing the file local:snippets\/user\.yaml \(cicustom\): /m],
  ])(
    'skips the affected node with a warning if the class is configured to start its VMs (template %i)',
    async (vmid, warning) => {
      scenario = await openCliEnvironment('bridge-and-snippet');
      await openClass(vmid, '--start');
      const { stdout } = await scenario.hub('class', 'deploy', '1', '--dry-run');
      expect(stdout).toMatch(warning);
      expect(stdout).toMatch(/: no VMs are placed on this node\.$/m);
      expect(await scenario.hub('class', 'deploy', '1')).toMatchObject({ code: 0, stderr: '' });
      expect(students()).toEqual([
        { node: 'pve1', running: true },
        { node: 'pve1', running: true },
      ]);
    },
  );
});

describe('class deployment from an original that Proxmox cannot clone or migrate', () => {
  it.each([
    [
      'a mapped device without Mapping.Use',
      'mapped-gpu',
      /does not have Mapping\.Use on \/mapping\/pci\/gpu/,
    ],
    ['an ISO image on a removed storage', 'iso-on-removed-storage', /template 9000: CD drive \w+ contains/],
  ] as const)('fails before cloning if the original has %s', async (_title, world, reason) => {
    scenario = await openCliEnvironment(world);
    await openClass(9000);
    for (const more of [['--dry-run'], []]) {
      const { code, stderr } = await scenario.hub('class', 'deploy', '1', ...more);
      expect(stderr).toMatch(reason);
      expect(code).toBe(1);
    }
    expect(scenario.state().tasks).toEqual([]);
    expect(await scenario.hubJson('class', 'show', '1')).toMatchObject({ state: 'DRAFT' });
  });

  it('can use only the node that hosts the original if migration is impossible', async () => {
    scenario = await openCliEnvironment('class-privileges', {
      change: (cluster) => ({
        ...cluster,
        guests: cluster.guests.map((guest) => ({
          ...guest,
          config: { ...guest.config, serial0: '/dev/ttyS0' },
        })),
      }),
    });
    await openClass(9000);
    expect((await scenario.hub('class', 'deploy', '1')).code).toBe(0);
    expect(students()).toMatchObject([{ node: 'pve1' }, { node: 'pve1' }]);
    const far = ['--cluster', 'lab', '--source', '9000', '--students', '1', '--node', 'pve2'];
    await scenario.hub('class', 'create', 'Far', ...far);
    const { code, stderr } = await scenario.hub('class', 'deploy', '2');
    expect(stderr).toMatch(
      /cannot use node pve2: Template 9000 cannot be copied because it uses a local device on node pve1 \(serial0\)/,
    );
    expect(code).toBe(1);
  });
});
