/** The CLI on a machine that has neither a database nor a clusters file. */
import { readdirSync } from 'node:fs';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { withServer } from '../campaigns/fault/support/printed-commands.ts';
import { openDefaultStore } from '../support/database.ts';
import { createTempFolder, runHubInProcess } from './support.ts';
import { confirmInProcess } from './terminal.ts';

let temp: ReturnType<typeof createTempFolder>;
beforeEach(() => void (temp = createTempFolder()));
afterEach(() => temp.remove());

const unreachable = { TEMPLATE_HUB_URL: 'http://127.0.0.1:1' };

function hub(command: string, environment: Record<string, string> = {}) {
  return runHubInProcess(command.split(' '), { ...temp, environment: { COLUMNS: '80', ...environment } });
}

function withResponse(data: unknown, use: (url: string) => Promise<void>) {
  return withServer({ request: () => Promise.resolve(JSON.stringify({ data })) }, use);
}

function createRemedy(label: string, caution: string | null, steps: object[]) {
  const defaults = {
    kind: 'CLI',
    node: null,
    clusterId: null,
    isDestructive: false,
    mutation: null,
    input: null,
  };
  return {
    label,
    caution,
    isDestructive: false,
    deletesLastCopies: false,
    steps: steps.map((step) => ({ ...defaults, ...step })),
  };
}

const problem = {
  key: 'paused:lab',
  kind: 'DEGRADED',
  severity: 'WARNING',
  clusterId: 'lab',
  nodes: [],
  code: 'PAUSED',
  subject: 'lab',
  vmid: null,
  vmids: [],
  templateName: null,
  proxmoxError: null,
  failedNode: null,
  since: null,
  warnsAt: null,
  acknowledged: false,
  title: 'Paused',
  summary: 'Replication is paused.',
  message: 'Ada paused it.',
  commands: [],
  remedies: [
    createRemedy('Resume', null, [
      { command: 'template-hub replicate resume lab', host: 'CLIENT' },
      { command: 'template-hub migrate', host: 'SERVER' },
      { command: 'qm unlock 100', host: 'PROXMOX', node: 'pve1' },
    ]),
    createRemedy('Scan', 'It takes long.', [{ command: 'template-hub scan', host: 'CLIENT' }]),
  ],
};
const status = {
  headline: { text: 'Paused', percent: null, estimatedEndAt: null, startsAt: null },
  problems: [problem],
};

it.each(['flag', 'variable'])('prints remedies for the server of the %s', (source) =>
  withResponse(status, async (url) => {
    const flags = `--server ${url} --plain-http`;
    const { stdout } = await (source === 'flag'
      ? hub(`status ${flags}`, unreachable)
      : hub('status --plain-http', { TEMPLATE_HUB_URL: url }));
    expect(stdout.split('\n').slice(5, -1)).toEqual([
      '  → Resume',
      '    Run here:',
      `      template-hub replicate resume lab ${flags}`,
      '    Run on the Template Hub host:',
      '      template-hub migrate',
      '    Run as root on Proxmox node pve1:',
      '      qm unlock 100',
      '  → Or: Scan',
      '    Caution: It takes long.',
      '    Run here:',
      `      template-hub scan ${flags}`,
      '  To leave it as it is:',
      `  template-hub problem acknowledge paused:lab --server ${url} \\`,
      '    --plain-http',
      'For details:',
      `template-hub status --verbose ${flags}`,
    ]);
  }),
);

it('prints the details only on request', () =>
  withResponse(status, async (url) => {
    const print = async (command: string) => (await hub(command, { TEMPLATE_HUB_URL: url })).stdout;
    expect(await print('status')).not.toContain(problem.message);
    expect(await print('status --verbose')).toContain(problem.message);
    expect(JSON.parse(await print('status --json'))).toEqual([problem]);
  }));

it('prints remedies for the database of the flag, although the variable names a server', async () => {
  const store = await openDefaultStore(temp.folder);
  await store.prisma.cluster.create({ data: { id: 'lab', name: 'lab', host: 'lab', status: 'UNREACHABLE' } });
  await store.close();
  const flag = '--database file:./data/template-hub.db';
  const { stdout } = await hub(`status ${flag}`, unreachable);
  expect(stdout).toContain(`template-hub scan ${flag}\n`);
  const [acknowledge = ''] = /problem acknowledge .*/.exec(stdout.replaceAll(/\\\n */g, '')) ?? [];
  expect(acknowledge).toContain(flag);
  expect(await hub(acknowledge, unreachable)).toMatchObject({ code: 0 });
});

it('names the server in a confirmation', () =>
  withResponse({ payload: { records: [], digest: 'd', userErrors: [] } }, async (url) => {
    const { code, stderr } = await hub('cluster forget old --json', { TEMPLATE_HUB_URL: url });
    expect(stderr).toContain(url);
    expect(code).toBe(2);
  }));

it('treats Ctrl-C at a confirmation as an interruption', () =>
  withResponse({ payload: { records: [], digest: 'd', userErrors: [] } }, async (url) => {
    expect(await confirmInProcess(['cluster', 'forget', 'old', '--server', url], '\u0003', temp)).toBe(130);
  }));

it.each([
  ['stats', unreachable, 'SERVER_UNREACHABLE'],
  ['stats', { ...unreachable, DATABASE_URL: 'file:other.db' }, 'SERVER_UNREACHABLE'],
  ['stats', { TEMPLATE_HUB_URL: '' }, 'DATABASE_MISSING'],
  ['stats --database file:other.db', unreachable, 'DATABASE_MISSING'],
  ['scan --clusters missing.yaml', unreachable, 'CONFIG_INVALID'],
  ['doctor', unreachable, 'NO_CLUSTERS'],
  ['stats', { TEMPLATE_HUB_URL: 'http://me:hunter2@127.0.0.1:1' }, 'SERVER_URL'],
  ['stats', { TEMPLATE_HUB_URL: 'http://me:hunter2@127.0.0.1:port' }, 'SERVER_URL'],
])('answers `%s` in the environment %j with %s', async (command, environment, code) => {
  const { stderr } = await hub(`${command} --json`, environment);
  expect(JSON.parse(stderr)).toMatchObject({ error: { code } });
  expect(stderr).not.toContain('hunter2');
});

it.each(['doctor', 'backup copy.db'])('says that `%s` ignores the variable', async (command) => {
  expect((await hub(command, unreachable)).stderr).toContain('TEMPLATE_HUB_URL');
  expect((await hub(command)).stderr).not.toContain('TEMPLATE_HUB_URL');
});

it('reports a misspelling of the variable, but not the variable', async () => {
  const { stdout } = await hub('config check', { ...unreachable, TEMPLATEHUB_URL: 'hub' });
  expect(stdout.match(/\w+(?= is not recognized)/g)).toEqual(['TEMPLATEHUB_URL']);
});

it.each(['status', 'scan', 'replicate resume lab', 'replicate run', 'link list'])(
  'creates no database for `%s`',
  async (command) => {
    const { code, stderr } = await hub(command);
    expect(readdirSync(temp.folder)).toEqual([]);
    expect(code).toBe(1);
    expect(stderr).toContain('TEMPLATE_HUB_URL');
  },
);

it('creates a configured database, and uses an existing one without configuration', async () => {
  expect(await hub('link list --database file:./data/template-hub.db')).toMatchObject({ code: 0 });
  expect(await hub('link list')).toMatchObject({ code: 0 });
});
