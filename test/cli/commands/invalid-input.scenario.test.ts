/** Tests that mistyped names produce errors instead of empty or unrelated results. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeEach, describe, expect, it } from 'vitest';
import { nodeSchema } from '../../../src/simulator/world/schema.ts';
import { openCliEnvironment, type CliEnvironment } from '../../support/environment/cli-environment.ts';
import { createTempFolder, runHubInProcess } from '../support.ts';

let scenario: CliEnvironment;

beforeEach(async () => {
  scenario = await openCliEnvironment('class-privileges');
  await scenario.hub('scan');
});
afterEach(() => scenario.close());

describe('the "replicate plan" and "replicate run" commands', () => {
  it.each([
    [
      'an unknown VMID',
      ['--vmid', '9001'],
      /Template 9001 does not exist in lab.*template-hub template list/,
    ],
    ['a misspelled node', ['--node', 'pve22'], /Node "pve22" does not exist in lab; did you mean "pve2"\?/],
    [
      'an unknown node without a similar name',
      ['--node', 'storage7'],
      /Node "storage7" does not exist in lab; available nodes: pve1, pve2/,
    ],
    [
      'an unknown VMID alongside a valid one',
      ['--vmid', '9000', '--vmid', '90000'],
      /Template 90000 does not exist in lab/,
    ],
    ['an unknown cluster', ['--cluster', 'lap'], /Unknown cluster "lap"/],
  ])('reject %s', async (_title, args, message) => {
    for (const command of ['plan', 'run']) {
      const { code, stderr } = await scenario.hub('replicate', command, ...args);
      expect(stderr).toMatch(message);
      expect(code).toBe(1);
    }
    expect(await scenario.hubJson('replicate', 'status')).toEqual([]);
  });

  it('explain why a requested VMID cannot be replicated', async () => {
    expect((await scenario.hub('replicate', 'run', '--vmid', '9000')).code).toBe(0);
    const replica = await scenario.hub('replicate', 'plan', '--vmid', '100');
    expect(replica.stderr).toMatch(/Template 100 in lab is a replica of 9000; request the original/);
    await scenario.control({
      do: 'add-guest',
      cluster: 'lab',
      guest: { vmid: 700, type: 'qemu', node: 'pve1', name: 'vm', template: false, running: false },
    });
    expect((await scenario.hub('replicate', 'plan', '--vmid', '700')).stderr).toMatch(
      /Guest 700 in lab is not a template/,
    );
  });

  it('accept a template created after the last scan', async () => {
    await scenario.control({
      do: 'add-guest',
      cluster: 'lab',
      guest: { vmid: 9100, type: 'qemu', node: 'pve1', name: 'new', template: true, running: false },
    });
    const { code, stdout } = await scenario.hub('replicate', 'plan', '--vmid', '9100');
    expect(stdout).toMatch(/new/);
    expect(code).toBe(0);
  });
});

describe('the "replicate plan" command', () => {
  it('accepts the VMID of a template on a node that has never been online', async () => {
    const off = nodeSchema.parse({ name: 'pve3', ip: '10.0.0.13', online: false });
    const lab = await openCliEnvironment('class-privileges', {
      change: (cluster) => ({ ...cluster, nodes: [...cluster.nodes, off] }),
    });
    await lab.control({
      do: 'add-guest',
      guest: { vmid: 9200, type: 'qemu', node: 'pve3', name: 'far', template: true, running: false },
    });
    const known = await lab.hub('replicate', 'plan', '--vmid', '9200');
    const unknown = await lab.hub('replicate', 'plan', '--vmid', '9201');
    await lab.close();
    expect(known).toMatchObject({ code: 0, stderr: '' });
    expect(unknown.stderr).toMatch(/Template 9201 does not exist in lab/);
  });
});

describe('the "class create" command', () => {
  it('rejects unknown nodes', async () => {
    const args = ['create', 'Rust', '--cluster', 'lab', '--source', '9000', '--node', 'pve1', 'pve22'];
    const { code, stderr } = await scenario.hub('class', ...args);
    expect(stderr).toMatch(/^Cluster lab has no node "pve22"; did you mean "pve2"\?/);
    expect(code).toBe(1);
    expect(await scenario.hubJson('class', 'list')).toEqual([]);
  });
});

describe('the "stats" command', () => {
  it('rejects an unknown cluster', async () => {
    const { code, stderr } = await scenario.hub('stats', '--cluster', 'lap');
    expect(stderr).toMatch(/Unknown cluster "lap"; did you mean "lab"\?/);
    expect(code).toBe(1);
  });
});

describe('the "replicate policy set" command', () => {
  it('warns when it saves a policy that refers to unknown resources', async () => {
    const include = 'templates.include={vmids: [9000, 9009], names: [debain-12, "deb*"]}';
    const args = [include, 'nodes.exclude=[pve3]', 'storage={pve22: local-lvm, "*": local-zfs}'];
    const set = await scenario.hub('replicate', 'policy', 'set', 'lab', ...args);
    expect(set.code).toBe(0);
    for (const pattern of [
      /^! The policy's nodes\.exclude refers to node "pve3", which does not exist in the cluster;\s+correct/m,
      /^! The policy's storage refers to node "pve22", which does not exist in the cluster; did you/m,
      /^! The policy's storage refers to storage "local-zfs", which does not exist in the cluster/m,
      /^! The policy's templates\.include refers to template "debain-12", .*; did you mean "debian-12"\?/m,
      /^! The policy's templates\.include refers to template 9009, which does not exist in the cluster$/m,
    ])
      expect(set.stdout).toMatch(pattern);
    expect(set.stdout).not.toMatch(/refers to template (?:9000|"deb\*")/);
    const plan = await scenario.hub('replicate', 'plan');
    expect(plan.stdout).toMatch(/^! The policy's nodes\.exclude refers to node "pve3"/m);
    await scenario.hub('replicate', 'policy', 'reset', 'lab');
    expect((await scenario.hub('replicate', 'plan')).stdout).not.toContain("policy's");
  });

  it('warns in a dry run if the policy refers to resources that do not exist', async () => {
    const args = ['nodes.include=[pve-2]', '--dry-run'];
    const { stdout } = await scenario.hub('replicate', 'policy', 'set', 'lab', ...args);
    expect(stdout).toMatch(
      /refers to node "pve-2", which does not exist in the cluster; did you mean "pve2"\?/,
    );
  });
});

describe('without configured clusters', () => {
  const place = createTempFolder();
  afterAll(() => place.remove());

  it.each([
    [['serve', '--port', '0'], /template-hub serve --offline/],
    [['replicate', 'plan'], /No clusters are configured\.\nRun "template-hub init"/],
    [['replicate', 'run'], /No clusters are configured/],
    [['scan'], /No clusters are configured/],
    [['doctor'], /No clusters are configured/],
  ])('the command %j reports that no cluster is configured', async (args, message) => {
    const { code, stderr } = await runHubInProcess(args, place);
    expect(stderr).toMatch(message);
    expect(code).toBe(1);
  });
});

describe('a read-only command with a typo in DATABASE_URL', () => {
  const place = createTempFolder();
  afterAll(() => place.remove());

  it.each([
    ['template', 'list'],
    ['template', 'nodes', '9000'],
    ['replicate', 'status'],
    ['class', 'list'],
    ['cluster', 'list'],
    ['webhook', 'list'],
    ['stats'],
  ])('does not create a database (%s %s %s)', async (...args) => {
    const environment = { DATABASE_URL: 'file:hbu.db' };
    const { code, stderr } = await runHubInProcess(args, { folder: place.folder, environment });
    expect(stderr).toMatch(/hbu\.db/);
    expect(code).toBe(1);
    expect(existsSync(join(place.folder, 'hbu.db'))).toBe(false);
  });
});
