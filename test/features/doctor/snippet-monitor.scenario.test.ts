/** Proxmox's API cannot copy snippets, and the standard role cannot list them. */
import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { openCluster } from '../../cli/commands/init/open-cluster.ts';
import { labToEdge, openScenario, snippetAccess } from '../../support/environment/scenario.ts';
import { adviceSchema } from '../../support/remedies.ts';
import { listAdviceDefects } from '../../workflows/support/advice.ts';

const volume = 'local:snippets/vendor.yaml';
const config = { cicustom: `vendor=${volume}` };
const file = { storage: 'local', name: 'snippets/vendor.yaml', format: 'raw', content: 'snippets' } as const;
const naming = expect.stringContaining(volume);

type Scenario = Awaited<ReturnType<typeof openScenario>>;

async function scanSnippets(lab: Scenario) {
  await lab.hub('scan');
  const problemSchema = z.looseObject({ code: z.string(), commands: z.array(z.string()) });
  const problems = problemSchema.array().parse(await lab.hubJson('status'));
  return problems.filter(({ code }) => code.startsWith('SNIPPET_'));
}

/** Runs a command with stand-ins for the programs of a node, and returns the arguments that `rsync` gets. */
function readCopyArguments(command = ''): string[] {
  const programs = 'pvesm() { printf %s "/var/lib/vz/${2#*:}"; }; rsync() { printf "%s\\n" "$@"; }';
  return execFileSync('sh', ['-c', `${programs}\n${command}`], { encoding: 'utf8' })
    .trim()
    .split('\n');
}

test('status and the doctor name a file that cannot be listed, the nodes and the command', async () => {
  const lab = await openScenario('one-template');
  await lab.set(9000, config);
  await lab.run();
  const problems = await scanSnippets(lab);
  expect(problems).toMatchObject([
    { code: 'SNIPPET_NOT_CHECKED', severity: 'INFO', nodes: ['pve2'], summary: naming },
  ]);
  expect(listAdviceDefects(adviceSchema.parse(problems[0]))).toEqual([]);
  const path = '/var/lib/vz/snippets/vendor.yaml';
  expect(readCopyArguments(problems[0]?.commands[0])).toEqual([
    '-a',
    '--ignore-existing',
    path,
    `pve2:${path}`,
  ]);
  for (const command of ['status', 'doctor'])
    expect((await lab.hub(command)).stdout).toMatch(/vendor\.yaml[^]*root on Proxmox node pve1[^]*rsync/);
  expect((await lab.hub('doctor')).stdout).toMatch(/– +snippets/);
  const [, key = ''] = /problem acknowledge '?([^'\s]+)/.exec((await lab.hub('status')).stdout) ?? [];
  expect(await lab.hub('problem', 'acknowledge', key)).toMatchObject({ code: 0 });
  expect(await scanSnippets(lab)).toMatchObject([{ acknowledged: true }]);

  await lab.set(9000, { cicustom: null });
  await lab.run();
  expect(await scanSnippets(lab)).toEqual([]);
});

test('a file that can be listed is a warning until the node has it', async () => {
  const lab = await openScenario('one-template');
  await lab.apply({ do: 'set-acl', acl: snippetAccess });
  await lab.apply({ do: 'add-volume', volume: { ...file, size: 64, node: 'pve1' } });
  await lab.set(9000, config);
  await lab.run();
  expect(await scanSnippets(lab)).toMatchObject([
    { code: 'SNIPPET_MISSING', severity: 'WARNING', nodes: ['pve2'], commands: [naming] },
  ]);
  await lab.apply({ do: 'add-volume', volume: { ...file, size: 64, node: 'pve2' } });
  expect(await scanSnippets(lab)).toEqual([]);
});

test("no node of a link's target is assumed to have the file", async () => {
  const lab = await openScenario('link', { links: [labToEdge] });
  await lab.set(9000, config);
  await lab.run();
  expect(await scanSnippets(lab)).toContainEqual(
    expect.objectContaining({ clusterId: 'edge', code: 'SNIPPET_NOT_CHECKED', nodes: ['edge1', 'edge2'] }),
  );
});

test('the setup has the note once, before anything is copied', async () => {
  const { scenario, init } = await openCluster();
  await scenario.control({ do: 'set-guest', vmid: 9000, config: { hookscript: volume } });
  const { stdout } = await init(['--yes']);
  expect(stdout).toMatch(/Plan:[^]*pve2[^]*vendor\.yaml[^]*root on Proxmox node pve1[^]*rsync/);
  expect(stdout.match(/rsync/g)).toHaveLength(1);
});
