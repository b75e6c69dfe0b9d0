import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readBundledMigrations } from '../../src/store/migrations.ts';
import { migrateSqlite } from '../../src/store/sqlite/migrations.ts';
import { legacyClusters, createTempFolder, runHubInProcess, startHubInProcess } from './support.ts';

let temp: ReturnType<typeof createTempFolder>;

beforeAll(() => {
  temp = createTempFolder();
});

afterAll(() => temp.remove());

function hub(...args: string[]) {
  return runHubInProcess(args, { folder: temp.folder });
}

describe('help', () => {
  it('`template-hub --help` prints the usage text', async () => {
    const { code, stdout } = await hub('--help');
    expect({ code, stdout }).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/^Usage: template-hub/),
    });
  });

  it('`template-hub --help` lists the top-level commands', async () => {
    const { stdout } = await hub('--help');
    const commands =
      'serve demo simulator migrate import scan template stats replicate class cluster webhook config completion';
    for (const command of commands.split(' ')) expect(stdout).toMatch(new RegExp(`^  ${command} `, 'm'));
  });
});

describe('the argument parser', () => {
  it.each([
    ['an unknown command', ['frob'], /unknown command 'frob'/],
    [
      'a subcommand without its parent',
      ['pause'],
      /unknown command 'pause'[^]*Try: template-hub replicate pause, template-hub link pause\n$/,
    ],
    ['an invalid duration', ['replicate', 'run', '--timeout', 'soon'], /Expected a duration such as 90s/],
    ['an unknown option', ['stats', '--frob'], /unknown option '--frob'/],
    ['a missing argument', ['import'], /missing required argument 'file'/],
    ['an invalid VMID', ['template', 'list', '--vmid', 'x'], /Expected a VMID/],
    ['an invalid choice', ['template', 'list', '--role', 'king'], /Expected original, replica or class/],
    ['an invalid option combination', ['demo', '--forget-database'], /requires --exit-when-settled/],
    ['an invalid port', ['demo', '--port', '70000'], /Expected a port from 0 to 65535/],
  ])('reports %s and exits with code 2', async (_name, args, message) => {
    const { code, stdout, stderr } = await hub(...args);
    expect(code).toBe(2);
    expect(stdout).toBe('');
    expect(stderr).toMatch(message);
  });
});

describe('config', () => {
  it('`template-hub config check` reports all validation issues and exits with code 1', async () => {
    const environment = { HOST: '0.0.0.0', PORT: 'http', PVE_HOST: '10.0.0.1' };
    const { code, stderr } = await runHubInProcess(['config', 'check'], { folder: temp.folder, environment });
    expect(code).toBe(1);
    expect(stderr).toBe(
      'The configuration has 2 errors:\n' +
        '  PORT: must be a port from 0 to 65535, not "http"\n' +
        '  PVE_ADMIN_USER: is missing; set "token", or both "user" and "password"\n',
    );
  });

  it('a validation error mentions the command-line option that caused it', async () => {
    const { stderr } = await hub('serve', '--port', 'http', '--log-level', 'loud', '--clusters', 'none.json');
    expect(stderr).toMatch(/^ {2}--port: must be a port/m);
    expect(stderr).toMatch(/^ {2}--log-level: /m);
    expect(stderr).toMatch(/none\.json: does not exist; create it with ".* init" or correct --clusters$/m);
  });

  it('`template-hub serve` listens on a non-loopback address only if a token is configured', async () => {
    const args = ['serve', '--offline', '--host', '0.0.0.0', '--port', '0', '--json'];
    const { code, stderr } = await runHubInProcess(args, { folder: temp.folder });
    expect(code).toBe(1);
    expect(JSON.parse(stderr)).toMatchObject({ error: { code: 'AUTH_NOT_CONFIGURED' } });
    expect(stderr).toMatch(/HOST=0\.0\.0\.0 is reachable .*"template-hub token create <name> --role admin/);
    expect(stderr).toContain('every client needs one');
    await runHubInProcess(['token', 'create', 'me', '--role', 'admin'], { folder: temp.folder });
    const server = startHubInProcess(args, { folder: temp.folder });
    const [, port] = await server.waitFor(/"url":"http:.*:(\d+)"/);
    expect((await fetch(`http://127.0.0.1:${port}/health`)).status).toBe(401);
    expect((await server.stop()).code).toBe(0);
  });

  it('`template-hub config check --json` prints errors as JSON', async () => {
    const environment = { PORT: 'x' };
    const { stdout, stderr } = await runHubInProcess(['config', 'check', '--json'], {
      folder: temp.folder,
      environment,
    });
    expect(stdout).toBe('');
    expect(JSON.parse(stderr)).toEqual({
      error: { code: 'CONFIG_INVALID', message: expect.stringContaining('PORT: must be a port') },
    });
  });

  it('`template-hub config print` shows the effective configuration with secrets redacted', async () => {
    const families = [{ password: 'hunter2' }, '#cloud-config\npassword: hunter2'].map(
      (cloudConfig, index) => ({
        name: `linux${index}`,
        removeOriginals: false,
        source: { cluster: 'cluster2', image: 'debian-13', cloudConfig },
      }),
    );
    writeFileSync(join(temp.folder, 'lab.json'), JSON.stringify({ clusters: legacyClusters, families }));
    const environment = {
      API_TOKEN: 'hunter2-and-as-long-as-it-has-to-be',
      DATABASE_URL: 'postgresql://hub:hunter2@db/hub',
    };
    for (const more of [[], ['--json']]) {
      const args = ['config', 'print', '--clusters', 'lab.json', ...more];
      const { code, stdout } = await runHubInProcess(args, { folder: temp.folder, environment });
      expect(code).toBe(0);
      expect(stdout).not.toContain('hunter2');
      expect(stdout).toContain('postgresql://hub:***@db/hub');
      expect(stdout).toContain('cluster2');
    }
  });
});

it('`template-hub migrate` upgrades an older database, which other commands refuse', async () => {
  migrateSqlite(join(temp.folder, 'old.db'), readBundledMigrations('sqlite').slice(0, -1));
  const run = (...args: string[]) => hub(...args, '--database', 'file:old.db', '--json');
  for (const args of [['stats'], ['token', 'list'], ['scan']])
    expect(JSON.stringify(await run(...args))).toContain('DATABASE_OUTDATED');
  expect((await run('migrate', '--scan-only')).stderr).toContain('old.db.before-');
  expect(await run('stats')).toMatchObject({ code: 0 });
});

describe('shell completion', () => {
  it('completes commands and options in bash', async () => {
    const { stdout } = await hub('completion', 'bash');
    expect(stdout).toContain('complete -o default -F _template_hub template-hub\n');
    expect(stdout).toMatch(/'template'\) words='list show nodes/);
    expect(stdout).toMatch(/'replicate run'\) words='--cluster --vmid/);
  });

  it('uses bashcompinit for zsh', async () => {
    expect((await hub('completion', 'zsh')).stdout).toMatch(/^autoload -U \+X bashcompinit/);
  });
});
