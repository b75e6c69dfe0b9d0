/** Checks that the files in examples/deploy and the systemd unit match the application's commands and settings. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { z } from 'zod';
import manifest from '../../package.json' with { type: 'json' };
import { imageConfig } from '../../scripts/package/image.ts';
import { createProcessContext } from '../../src/cli/context.ts';
import { createProgram } from '../../src/cli/program.ts';
import { settingNames } from '../../src/config/environment.ts';
import { loadConfig } from '../../src/config/loader.ts';

const examples = join(import.meta.dirname, '..', '..', 'examples', 'deploy');
const read = (name: string) => readFileSync(join(examples, name), 'utf8');
const folder = mkdtempSync(join(tmpdir(), 'hub-deploy-'));
afterAll(() => rmSync(folder, { recursive: true }));

const clustersFile = join(folder, 'clusters.json');
writeFileSync(clustersFile, '[]', { mode: 0o600 });
const strong = '0123456789abcdef0123456789abcdef';
const commands = (await createProgram(createProcessContext())).commands.map((command) => command.name());

/** Asserts that the settings load without warnings, using an empty clusters file. */
function expectSettings(environment: Record<string, string>): void {
  expect(Object.keys(environment).filter((name) => !settingNames.includes(name))).toEqual([]);
  const config = loadConfig({ environment: { ...environment, CLUSTERS_FILE: clustersFile }, folder });
  expect(config.warnings).toEqual([]);
}

const service = z.looseObject({
  environment: z.record(z.string(), z.string()),
  healthcheck: z.unknown().optional(),
  volumes: z.array(z.string()).default([]),
});
const composeSchema = z.looseObject({
  services: z.object({ hub: service, database: service }),
  secrets: z.record(z.string(), z.object({ file: z.string() })),
  volumes: z.record(z.string(), z.unknown()),
});

describe('compose.yaml', () => {
  const compose = composeSchema.parse(parse(read('compose.yaml')));
  const { hub, database } = compose.services;

  it('uses valid settings and contains no inline secrets', () => {
    const environment = Object.fromEntries(
      Object.entries(hub.environment).map(([name, text]) => [
        name,
        text.replaceAll(/\$\{\w+:\?[^}]*\}/g, strong),
      ]),
    );
    expect(hub.environment['API_TOKEN']).toMatch(/^\$\{API_TOKEN:\?/);
    expect(hub.environment['DATABASE_URL']).toMatch(
      /^postgresql:\/\/hub:\$\{POSTGRES_PASSWORD:\?[^}]*\}@database:/,
    );
    expectSettings(environment);
    expect(compose.secrets['clusters.json']).toEqual({ file: './clusters.json' });
    expect(environment['CLUSTERS_FILE']).toBe('/run/secrets/clusters.json');
  });

  it('runs the server with a read-only file system after PostgreSQL is healthy', () => {
    expect(hub).toMatchObject({
      read_only: true,
      cap_drop: ['ALL'],
      security_opt: ['no-new-privileges:true'],
      depends_on: { database: { condition: 'service_healthy' } },
      build: { context: '../..', dockerfile: 'examples/deploy/Dockerfile' },
    });
    expect(database.healthcheck).toBeDefined();
    expect(database.volumes.map((volume) => volume.split(':')[0])).toEqual(Object.keys(compose.volumes));
  });
});

describe('Dockerfile', () => {
  const lines = read('Dockerfile')
    .replaceAll(/\s*\\\n\s*/g, ' ')
    .split('\n');
  const instructions = lines.filter((line) => /^[A-Z]+ /.test(line));
  const find = (word: string) =>
    instructions.filter((line) => line.startsWith(`${word} `)).map((line) => line.slice(word.length + 1));

  it('copies only the packaged tree from the build stage into an empty image', () => {
    expect(find('FROM').map((args) => args.split(' AS ')[1] ?? args)).toEqual(['build', 'scratch']);
    expect(find('RUN').at(-1)).toContain('npm run package -- --image-root /image');
    const finalStage = instructions.slice(instructions.indexOf('FROM scratch'));
    expect(finalStage).toEqual(expect.arrayContaining(['COPY --from=build /image /', 'USER 1000:1000']));
  });

  it('has the same configuration as the released image', () => {
    const { uid, port, volume, entrypoint, command, environment } = imageConfig;
    const variables = Object.entries(environment).map((pair) => pair.join('='));
    expect(instructions).toEqual(
      expect.arrayContaining([
        `ENV ${variables.join(' ')}`,
        `USER ${uid}:${uid}`,
        `EXPOSE ${port}`,
        `VOLUME ${volume}`,
        `WORKDIR ${volume}`,
        `ENTRYPOINT ["${entrypoint}"]`,
        `CMD ["${command}"]`,
      ]),
    );
  });

  it('runs a valid command with valid settings', () => {
    expect(Object.keys(manifest.bin)).toContain(imageConfig.entrypoint);
    expect(commands).toContain(imageConfig.command);
    const { NODE_ENV: _node, PATH: _path, ...settings } = imageConfig.environment;
    expectSettings({ ...settings, API_TOKEN: strong });
  });

  it('defines a health check that passes only if /livez returns 200', async () => {
    const args = z
      .array(z.string())
      .parse(JSON.parse(/CMD (\[.*\])/.exec(find('HEALTHCHECK')[0] ?? '')?.[1] ?? ''));
    const paths: (string | undefined)[] = [];
    let status = 200;
    const server = createServer(({ url }, response) => {
      paths.push(url);
      response.writeHead(status).end();
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const { port } = z.object({ port: z.int() }).parse(server.address());
    const program = (args[2] ?? '').replace(':8080', `:${port}`);
    const runHealthCheck = async () => {
      const [code] = await once(spawn(process.execPath, ['-e', program]), 'exit');
      return z.int().parse(code);
    };
    expect(await runHealthCheck()).toBe(0);
    status = 503;
    expect(await runHealthCheck()).toBe(1);
    expect(paths).toEqual(['/livez', '/livez']);
    server.close();
    await once(server, 'close');
    expect(await runHealthCheck()).toBe(1);
  });
});

describe.each(['template-hub.service', 'template-hub-backup.service'])('%s', (name) => {
  const text = read(`../../scripts/package/debian/${name}`);

  it('runs as a system user that can write only to its state directory', () => {
    for (const line of [
      'User=template-hub',
      'ProtectSystem=strict',
      'StateDirectory=template-hub',
      'ProtectHome=yes',
    ])
      expect(text.split('\n')).toContain(line);
    // Node's JIT compiler needs writable, executable memory.
    expect(text).not.toContain('MemoryDenyWriteExecute');
  });

  it('passes systemd-analyze verify', () => {
    const lines = text.split('\n').filter((line) => line !== '' && !line.startsWith('#'));
    expect(
      lines.filter((line) => !/^(?:\[(?:Unit|Service|Install)\]|[A-Z][A-Za-z]+=.*)$/.test(line)),
    ).toEqual([]);
    const unit = join(folder, name);
    // The programs are not installed here. `package:check` runs them.
    writeFileSync(unit, text.replaceAll(/^(ExecStart|ExecReload)=\S+/gm, '$1=/bin/true'));
    const { error, status, stdout, stderr } = spawnSync('systemd-analyze', ['verify', '--man=no', unit], {
      encoding: 'utf8',
    });
    if (error) throw new Error('Cannot run systemd-analyze. Install systemd.', { cause: error });
    expect({ status, output: `${stdout}${stderr}` }).toEqual({ status: 0, output: '' });
  });
});

describe('the example proxy configuration', () => {
  const { port } = loadConfig({ environment: { CLUSTERS_FILE: clustersFile }, folder });

  it.each([
    ['Caddyfile', `reverse_proxy 127.0.0.1:${port}`, 'flush_interval -1'],
    ['nginx.conf', `proxy_pass http://127.0.0.1:${port};`, 'proxy_buffering off;'],
  ])('disables response buffering in %s', (name, target, unbuffered) => {
    const text = read(name);
    const lines = text.split('\n').map((line) => line.trim());
    expect(lines.some((line) => line.startsWith(target))).toBe(true);
    expect(lines).toContain(unbuffered);
    expect(text.match(/\{/g)).toHaveLength(text.match(/\}/g)?.length ?? 0);
    const [, proxy = ''] = /TRUST_PROXY=(\S+)/.exec(text) ?? [];
    expectSettings({ TRUST_PROXY: proxy });
  });
});
