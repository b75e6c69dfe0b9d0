/** The CLI on a machine that has neither a database nor a clusters file. */
import { readdirSync } from 'node:fs';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { withServer } from '../campaigns/fault/support/printed-commands.ts';
import { createTempFolder, runHubInProcess } from './support.ts';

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

const problem = {
  key: 'paused:lab',
  kind: 'DEGRADED',
  severity: 'WARNING',
  clusterId: 'lab',
  nodes: [],
  code: 'PAUSED',
  subject: 'lab',
  vmid: null,
  templateName: null,
  since: null,
  warnsAt: null,
  acknowledged: false,
  title: 'Paused',
  message: 'Replication is paused.',
  commands: ['template-hub replicate resume lab', 'template-hub doctor', 'qm unlock 100 # as root on pve1'],
  alternative: { condition: null, commands: ['template-hub scan'] },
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
      '  Run here:',
      `    template-hub replicate resume lab ${flags}`,
      '  Run on the Template Hub host:',
      '    template-hub doctor',
      '  Run as root on Proxmox node pve1:',
      '    qm unlock 100',
      '  Or run instead:',
      `    template-hub scan ${flags}`,
      '  To leave it as it is:',
      `  template-hub problem acknowledge paused:lab ${flags}`,
    ]);
  }),
);

it('names the server in a confirmation', () =>
  withResponse({ payload: { records: [], userErrors: [] } }, async (url) => {
    const { code, stderr } = await hub('cluster forget old --json', { TEMPLATE_HUB_URL: url });
    expect(stderr).toContain(url);
    expect(code).toBe(2);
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
