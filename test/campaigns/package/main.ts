/**
 * `npm run -s package:check [-- <folder>]`: installs the Debian package into a fresh Debian root, runs, reloads, backs up,
 * upgrades and removes it, and starts the OCI image. Without a folder, it first builds both with fast compression.
 * Prints `PACKAGE ok` on success. It needs root and takes minutes, so it is part of `.ci/run` but not of `npm test`.
 */
import assert from 'node:assert/strict';
import {
  appendFileSync,
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { parseEnv } from 'node:util';
import { z } from 'zod';
import manifest from '../../../package.json' with { type: 'json' };
import { checkout } from '../../../scripts/package/application.ts';
import { requirePrograms, run } from '../../../scripts/package/programs.ts';
import { runtimePath } from '../../../scripts/package/runtime.ts';
import { applicationPath } from '../../../scripts/package/tree.ts';
import { type Command, runInRoot, withServer } from './root.ts';
import { findFreePort } from './server.ts';

const maxPackageBytes = 60e6;
const token = '3f9a1c7e5b2d8f4061a9c3e7b5d2f8a4';
const clustersFile = '/etc/template-hub/clusters.yaml';
const environmentFile = '/etc/template-hub/environment';
const databaseFile = '/var/lib/template-hub/template-hub.db';
const backupFolder = '/var/lib/template-hub/daily-backups';
const timerLink = '/etc/systemd/system/timers.target.wants/template-hub-backup.timer';
const serviceLink = '/etc/systemd/system/multi-user.target.wants/template-hub.service';
const enableAdvice = /systemctl enable --now template-hub$/m;
const statsSchema = z.object({ originalTemplates: z.int().positive(), replicaTemplates: z.int().positive() });
const bundleSchema = z.object({
  process: z.object({
    args: z.array(z.string()),
    env: z.array(z.string()),
    cwd: z.string(),
    user: z.object({ uid: z.int().positive(), gid: z.int().positive() }),
  }),
});

requirePrograms({ debootstrap: 'debootstrap', lintian: 'lintian', umoci: 'umoci', unshare: 'util-linux' });
assert.equal(process.getuid?.(), 0, 'The package check installs into a chroot. Run it as root.');

const scratch = mkdtempSync(join(tmpdir(), 'hub-package-'));
const root = join(scratch, 'debian');
const artifacts = resolve(process.argv[2] ?? join(scratch, 'release'));
const debian = join(artifacts, `template-hub_${manifest.version}_amd64.deb`);
const port = await findFreePort();
const asRoot = (...args: string[]) => runInRoot({ root, args });
const read = (path: string) => readFileSync(join(root, path), 'utf8');
const backUp = (environment = {}) => runInRoot({ ...readUnit('template-hub-backup'), environment });
const listBackups = () => readdirSync(join(root, backupFolder)).toSorted();
const isTimerEnabled = () => asRoot('find', '/etc', '-path', timerLink) !== '';

try {
  if (!process.argv[2])
    run('npm', ['run', '-s', 'package', '--', artifacts], {
      cwd: checkout,
      env: { ...process.env, DPKG_DEB_COMPRESSOR_LEVEL: '1' },
    });
  await step('checksums, size and lintian', checkArtifacts);
  await step('debootstrap', createRoot);
  await step('installation', checkInstallation);
  await withServer(
    {
      root,
      args: ['template-hub', 'simulator', '--world=demo', '--speed=50', `--write-clusters=${clustersFile}`],
    },
    () => assert.match(read(clustersFile), /token/),
    async () => {
      await step('service', checkService);
      await step('reload', checkReload);
      await step('compile cache', checkCompileCache);
      await step('backup and restore', checkBackup);
      await step('upgrade', checkUpgrade);
      await step('image', checkImage);
    },
  );
  await step('removal', checkRemoval);
  process.stdout.write('PACKAGE ok\n');
} finally {
  rmSync(scratch, { recursive: true, force: true });
}

async function step(name: string, check: () => unknown): Promise<void> {
  await check();
  process.stderr.write(`package: ${name} ok\n`);
}

function checkArtifacts(): void {
  run('sha256sum', ['--check', 'SHA256SUMS'], { cwd: artifacts });
  assert.ok(statSync(debian).size <= maxPackageBytes, `${debian} is larger than ${maxPackageBytes} bytes`);
  run('lintian', ['--allow-root', '--fail-on=error', debian]);
}

function createRoot(): void {
  const suite = parseEnv(readFileSync('/etc/os-release', 'utf8'))['VERSION_CODENAME'] ?? '';
  const query = [
    'indextargets',
    '--no-release-info',
    '--format',
    '$(REPO_URI)',
    `Release: ${suite}`,
    'Component: main',
  ];
  const [mirror] = /^https?:\S+/m.exec(run('apt-get', query)) ?? [];
  assert.ok(mirror, `apt has no HTTP mirror for "${suite}". Add one to /etc/apt/sources.list.`);
  // dpkg does not fetch dependencies, so add those that the package declares, and no others.
  const dependencies = run('dpkg-deb', ['--field', debian, 'Depends']).replaceAll(/\(.*?\)|\s/g, '');
  const selection = ['--variant=minbase', `--include=${dependencies}`];
  run('unshare', ['--mount', 'debootstrap', ...selection, suite, root, mirror]);
  assert.equal(asRoot('sh', '-c', 'command -v node nodejs || true'), '');
}

function install(file: string): string {
  cpSync(file, join(root, 'tmp', 'package.deb'));
  return asRoot('dpkg', '--install', '/tmp/package.deb');
}

function checkInstallation(): void {
  writeFileSync(join(root, 'usr/bin/hub'), 'GitHub client');
  assert.doesNotMatch(install(debian), enableAdvice);
  assert.equal(asRoot('dpkg', '--verify', 'template-hub'), '');
  assert.ok(asRoot('template-hub', '--version').includes(manifest.version));
  assert.equal(
    asRoot('stat', '--format=%U:%G %a', '/etc/template-hub', '/var/lib/template-hub'),
    'root:template-hub 2750\ntemplate-hub:template-hub 700\n',
  );
  assert.ok(isTimerEnabled());
  // Before the setup, the backup must neither fail nor create a database.
  backUp();
  assert.equal(asRoot('find', '/var/lib/template-hub', '-type', 'f'), '');
  for (const path of ['clusters.schema.json', 'node/licenses/nodejs/LICENSE', 'dist/dashboard/licenses.md'])
    assert.notEqual(read(join(applicationPath, path)), '');
  const notices = read(join(applicationPath, 'dist/bundle/licenses.md'));
  for (const name of ['@prisma/client', 'better-sqlite3', 'graphql-yoga'])
    assert.ok(notices.includes(`\n## ${name} `), `The package has no license of ${name}`);
  assert.notEqual(read(join(applicationPath, 'node_modules/openpgp/LICENSE')), '');
  // Most code is loaded on demand, so running the server does not prove that all of it can be loaded.
  const program = `process.argv = ['node', 'template-hub', '--version'];
    for (const file of fs.globSync('dist/bundle/!(launcher).cjs')) require('./' + file);
    import('openpgp');`;
  runInRoot({ root, cwd: applicationPath, args: [`${runtimePath}/bin/node`, '--eval', program] });
}

/** Root loads the cache, so the service must not be able to change it. Root reads it as the service's user. */
function checkCompileCache(): void {
  const find = (...tests: string[]) =>
    runInRoot({ ...readUnit(), args: ['find', `${applicationPath}/cache`, ...tests] });
  asRoot('sh', '-c', `rm -r ${applicationPath}/cache && umask 0 && template-hub template list`);
  assert.notEqual(find('-type', 'f', '-size', '+100k'), '');
  assert.equal(find('-writable', '-o', '!', '-readable', '-o', '!', '-user', 'root'), '');
}

/** A command of an installed unit, with its user and working directory. */
function readUnit(name = 'template-hub', command = 'ExecStart'): Command {
  const unit = read(`/usr/lib/systemd/system/${name}.service`);
  const get = (key: string) => z.string().parse(new RegExp(`^${key}=(.*)$`, 'm').exec(unit)?.[1]);
  const user = { uid: Number(asRoot('id', '-u', get('User'))), gid: Number(asRoot('id', '-g', get('User'))) };
  return { root, user, args: get(command).split(' '), cwd: get('WorkingDirectory') };
}

async function request(path: string, body?: object): Promise<Response> {
  const response = await fetch(`http://127.0.0.1:${port}${path}`, {
    headers: {
      authorization: `Bearer ${token}`,
      'content-type': 'application/json',
      accept: '*/*',
      // Commands block this process, so it would not notice that the server has closed an idle connection.
      connection: 'close',
    },
    ...(body && { method: 'POST', body: JSON.stringify(body) }),
  });
  assert.equal(response.status, 200, path);
  return response;
}

/** Fails unless the server knows both originals and replicas. */
async function expectReplicas(): Promise<void> {
  const response = await request('/graphql', { query: '{ stats { originalTemplates replicaTemplates } }' });
  z.object({ data: z.object({ stats: statsSchema }) }).parse(await response.json());
}

async function checkPages(): Promise<void> {
  const [script] = /assets\/[^"]+\.js/.exec(await (await request('/')).text()) ?? [];
  for (const path of [`/${script}`, '/graphiql', '/readyz']) await (await request(path)).arrayBuffer();
}

function readStats() {
  return statsSchema.parse(JSON.parse(asRoot('template-hub', 'stats', '--json')));
}

async function checkService(): Promise<void> {
  const settings = `# Settings\nPORT=1\n\nAPI_TOKEN="${token}"\r\nLOG_LEVEL=invalid\nPORT=${port}`;
  writeFileSync(join(root, environmentFile), settings);
  for (const file of [clustersFile, environmentFile]) chmodSync(join(root, file), 0o640);
  // The caller's variable must win over the file's.
  await withServer({ ...readUnit(), environment: { LOG_LEVEL: 'info' } }, expectReplicas, checkPages);
  appendFileSync(join(root, environmentFile), '\nLOG_LEVEL=info\n');
  // Printed commands must work here, where `hub` is another program.
  assert.match(asRoot('template-hub', 'backup', '/tmp/backup.db'), / template-hub restore /);
  const asNobody = { root, user: { uid: 65_534, gid: 65_534 }, args: ['template-hub', 'status'] };
  assert.throws(() => runInRoot(asNobody), /with sudo/);
}

/** Runs the unit's `ExecReload` as systemd would. */
function reload(pid: number | undefined): void {
  const { args, ...unit } = readUnit('template-hub', 'ExecReload');
  runInRoot({ ...unit, args: ['timeout', '90', ...args.map((arg) => arg.replace('$MAINPID', String(pid)))] });
}

async function checkReload(): Promise<void> {
  const file = join(root, clustersFile);
  const valid = read(clustersFile);
  const readStatus = () => asRoot('sh', '-c', 'template-hub status || true');
  const damages = [
    () => writeFileSync(file, '[{'),
    () => writeFileSync(file, '[]'),
    () => chmodSync(file, 0o600),
  ];
  await withServer(readUnit(), expectReplicas, async ({ pid, getOutput }) => {
    for (const damage of damages) {
      damage();
      assert.throws(() => reload(pid));
      await expectReplicas();
      writeFileSync(file, valid);
      chmodSync(file, 0o640);
      assert.match(readStatus(), /^ +systemctl reload template-hub$/m);
      reload(pid);
      assert.doesNotMatch(readStatus(), /systemctl reload/);
    }
    await expectReplicas();
    assert.match(getOutput(), /EACCES.*clusters\.yaml.*the user template-hub/s);
    assert.doesNotMatch(getOutput(), /sudo/);
  });
  chmodSync(file, 0o600);
  assert.throws(() => runInRoot(readUnit()), /^(?!.*sudo).*clusters\.yaml.*the user template-hub/s);
  chmodSync(file, 0o640);
}

async function checkBackup(): Promise<void> {
  const offline = { ...readUnit(), environment: { OFFLINE: 'true' } };
  // All are dated after today, as if the clock had been set back.
  const earlier = [1, 2, 3, 4, 5, 6, 7, 8].map((day) => `daily-2999-01-0${day}.db`);
  const own = ['daily-2999-01-09.db.gz', 'daily-mine.db', 'template-hub.db'];
  for (const name of [...earlier, ...own, 'daily-2999-01-09.db.42.part'])
    writeFileSync(join(root, backupFolder, name), name);

  backUp({ DATABASE_URL: 'postgresql://127.0.0.1/hub' });
  assert.throws(() => backUp({ DATABASE_URL: 'file:missing.db' }), /DATABASE_MISSING/);
  assert.deepEqual(listBackups(), [...earlier, ...own]);

  await withServer(offline, expectReplicas, () => [backUp(), backUp()]);
  const [newest, ...others] = listBackups();
  const backup = `${backupFolder}/${newest}`;
  assert.deepEqual(others, [...earlier.slice(2), ...own]);
  assert.equal(
    asRoot('stat', '--format=%U %a', backupFolder, backup),
    'template-hub 700\ntemplate-hub 600\n',
  );

  const stats = readStats();
  asRoot('sh', '-c', `rm -f ${databaseFile}-* && echo damaged >${databaseFile}`);
  assert.throws(() => backUp(), /DATABASE_/);
  assert.match(asRoot('template-hub', 'restore', backup), enableAdvice);
  assert.deepEqual(readStats(), stats);
  await withServer(offline, expectReplicas, checkPages);
}

/** Lists the owner, mode and checksum of everything that the administrator would lose. */
function describeData(): string {
  const folders = ['/etc/template-hub', '/var/lib/template-hub', '/usr/bin/hub'];
  return asRoot('find', ...folders, '-printf', '%p %u:%g %m\n', '-type', 'f', '-exec', 'md5sum', '{}', ';');
}

async function checkUpgrade(): Promise<void> {
  const unpacked = join(scratch, 'next');
  run('dpkg-deb', ['--raw-extract', debian, unpacked]);
  run('sed', ['--in-place', 's/^Version: .*/&+next/', join(unpacked, 'DEBIAN', 'control')]);
  run('dpkg-deb', ['-Znone', '--build', unpacked, `${unpacked}.deb`]);
  const before = describeData();
  // What `systemctl disable` does.
  asRoot('rm', timerLink);
  assert.match(install(`${unpacked}.deb`), enableAdvice);
  assert.ok(!isTimerEnabled());
  assert.equal(asRoot('find', '/etc', '-path', serviceLink), '');
  // What `systemctl enable` does.
  asRoot('mkdir', '-p', dirname(serviceLink));
  asRoot('ln', '-s', '/usr/lib/systemd/system/template-hub.service', serviceLink);
  // Version 0.4.0 had no timer, so the system has no record of one.
  asRoot('find', '/var/lib/systemd', '-name', 'template-hub-backup.*', '-delete');
  assert.doesNotMatch(install(`${unpacked}.deb`), enableAdvice);
  assert.ok(isTimerEnabled());
  assert.match(asRoot('dpkg-query', '--show', 'template-hub'), /\+next$/m);
  assert.equal(describeData(), before);
  // Offline, the replicas can come only from the kept database.
  await withServer({ ...readUnit(), environment: { OFFLINE: 'true' } }, expectReplicas, checkPages);
}

async function checkImage(): Promise<void> {
  const layout = join(scratch, 'layout');
  const bundle = join(scratch, 'bundle');
  mkdirSync(layout);
  run('tar', ['--extract', '--file', debian.replace(/deb$/, 'oci.tar')], { cwd: layout });
  run('umoci', ['unpack', '--image', `${layout}:template-hub:${manifest.version}`, bundle]);
  const { env, ...command } = bundleSchema.parse(
    JSON.parse(readFileSync(join(bundle, 'config.json'), 'utf8')),
  ).process;
  const imageRoot = join(bundle, 'rootfs');
  // What a container runtime would mount.
  mkdirSync(join(imageRoot, 'proc'));
  cpSync(join(root, clustersFile), join(imageRoot, 'config', 'clusters.json'));
  chmodSync(join(imageRoot, 'config', 'clusters.json'), 0o644);
  const overrides = { HOST: '127.0.0.1', PORT: String(port), API_TOKEN: token };
  const environment = { ...z.record(z.string(), z.string()).parse(parseEnv(env.join('\n'))), ...overrides };
  await withServer({ ...command, root: imageRoot, environment }, expectReplicas, checkPages);
  assert.ok(existsSync(join(imageRoot, 'data', 'template-hub.db')));
}

function checkRemoval(): void {
  const stats = readStats();
  const before = describeData();
  for (const action of ['--remove', '--purge']) {
    asRoot('dpkg', action, 'template-hub');
    for (const path of [applicationPath, '/usr/bin/template-hub'])
      assert.ok(!existsSync(join(root, path)), `${path} remains after dpkg ${action}`);
    assert.equal(describeData(), before);
  }
  assert.ok(!isTimerEnabled());
  assert.match(install(debian), enableAdvice);
  assert.ok(isTimerEnabled());
  assert.deepEqual(readStats(), stats);
  assert.equal(read('/usr/bin/hub'), 'GitHub client');
}
