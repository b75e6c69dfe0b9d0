import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { z } from 'zod';
import {
  createBootTestSeed,
  createCustomizationSeed,
} from '../../../../src/features/builds/seed/cloud-init.ts';
import { createIso } from '../../../../src/features/builds/seed/iso.ts';
import { parseCloudConfig } from '../../../../src/lib/cloud-config.ts';
import { createTempFolder } from '../../../cli/support.ts';
import { findProgram } from '../../../support/find-program.ts';
import { readUserData, type UserData } from './support.ts';

const bootTestSeed = createBootTestSeed({ instanceId: 'id-1' });
const customizedBootTestSeed = createBootTestSeed({ instanceId: 'id-2', customizationId: 'id-1' });

function customizationSeed(cloudConfig: Record<string, unknown> = {}): Uint8Array {
  return createCustomizationSeed({ instanceId: 'id-1', packages: ['qemu-guest-agent'], cloudConfig });
}

function requireProgram(name: string): string {
  const program = findProgram([name], {});
  if (!program) throw new Error(`${name} is not installed. See docs/development/testing.md.`);
  return program;
}

function createFolder(): string {
  const temp = createTempFolder();
  onTestFinished(() => temp.remove());
  return temp.folder;
}

/** Extracts an image with bsdtar and returns the folder. */
function extract(image: Uint8Array, options: string[] = []): string {
  const file = join(createFolder(), 'seed.iso');
  writeFileSync(file, image);
  const folder = createFolder();
  execFileSync(requireProgram('bsdtar'), ['-x', ...options, '-f', file, '-C', folder]);
  return folder;
}

test.for([
  { tree: 'Joliet', options: [], names: ['z-last', 'empty', 'one-sector', 'a'] },
  {
    tree: 'primary',
    options: ['--options', 'iso9660:!joliet'],
    names: ['Z_LAST', 'EMPTY', 'ONE_SECTOR', 'A'],
  },
])('bsdtar reads files of any size through the $tree directory', ({ options, names }) => {
  const files = Object.entries({ 'z-last': 2049, empty: 0, 'one-sector': 2048, a: 70_000 }).map(
    ([name, bytes]) => ({
      name,
      content: Buffer.alloc(bytes, name),
    }),
  );

  const folder = extract(createIso('cidata', files), options);

  expect(readdirSync(folder).toSorted()).toEqual(names.toSorted());
  expect(names.map((name) => readFileSync(join(folder, name), 'utf8'))).toEqual(
    files.map((file) => file.content.toString()),
  );
});

test.for([
  { kind: 'boot test', seed: bootTestSeed },
  {
    kind: 'customization',
    seed: customizationSeed({
      bootcmd: ['echo early'],
      runcmd: ['echo "a: b"', ['touch', '/etc/built']],
      write_files: [{ path: '/etc/motd', permissions: '0644', content: 'no' }],
    }),
  },
])('cloud-init accepts the user data of the $kind seed', ({ seed }) => {
  const folder = extract(seed);

  const result = spawnSync(
    requireProgram('cloud-init'),
    ['schema', '--config-file', join(folder, 'user-data')],
    {
      encoding: 'utf8',
    },
  );

  expect(result).toMatchObject({ status: 0, stdout: expect.stringContaining('Valid') });
  expect(parse(readFileSync(join(folder, 'meta-data'), 'utf8'))).toEqual({ 'instance-id': 'id-1' });
});

const IDENTITY_FILES = [
  'etc/ssh/ssh_host_ed25519_key',
  'var/lib/cloud/instances/id-1/user-data.txt',
  'var/lib/dbus/machine-id',
  'var/lib/systemd/random-seed',
  'var/log/cloud-init.log',
  'var/log/cloud-init-output.log',
  'var/log/journal/0123/system.journal',
];
const OTHER_FILES = ['etc/ssh/sshd_config', 'var/lib/cloud/scripts/per-boot/script'];
const FINISHED_STAGE = { errors: [], start: 1, finished: 2 };

/** Joins commands into a script like `shellify` in cloud-init's util.py. */
function shellify(commands: UserData['runcmd']): string {
  return commands
    .map((command) =>
      typeof command === 'string'
        ? command
        : command.map((word) => `'${word.replaceAll("'", "'\\''")}'`).join(' '),
    )
    .join('\n');
}

/** A folder that stands in for the file system of a guest. */
class Guest {
  readonly #root = createFolder();
  readonly #shell: readonly [string, ...string[]];

  constructor(shell: readonly [string, ...string[]]) {
    // The path is inserted into scripts without quotes.
    if (!/^[\w/.-]+$/.test(this.#root))
      throw new Error('Set TMPDIR to a path without spaces or special characters.');
    this.#shell = shell;
    for (const path of [...IDENTITY_FILES, ...OTHER_FILES, 'etc/machine-id']) this.write(path, 'content');
    for (const program of ['systemctl', 'journalctl', 'fstrim', 'sync']) this.stub(program, 0);
  }

  has = (path: string): boolean => existsSync(join(this.#root, path));
  read = (path: string): string => readFileSync(join(this.#root, path), 'utf8');

  write(path: string, content: string): void {
    mkdirSync(dirname(join(this.#root, path)), { recursive: true });
    writeFileSync(join(this.#root, path), content, { mode: 0o755 });
  }

  stub(program: string, exitCode: number): void {
    this.write(`bin/${program}`, `#!/bin/sh\nexit ${exitCode}\n`);
  }

  /**
   * Runs the scripts of a seed and returns whether the guest would power off. The status files list no error of
   * `bootcmd` or `runcmd`, so the condition must detect those on its own.
   */
  boot(seed: Uint8Array, stages: Record<string, object> = {}): boolean {
    const userData = readUserData(seed);
    rmSync(join(this.#root, 'run'), { recursive: true, force: true });
    this.write('dev/console', '');
    const finished = ['init-local', 'init', 'modules-config', 'modules-final'].map((name) => [
      name,
      { ...FINISHED_STAGE, ...stages[name] },
    ]);
    this.write('run/cloud-init/status.json', JSON.stringify({ v1: Object.fromEntries(finished) }));
    this.write('run/cloud-init/result.json', JSON.stringify({ v1: { errors: [] } }));
    this.#run(shellify(userData.bootcmd));
    this.#run(shellify(userData.runcmd));
    return this.#run(userData.power_state.condition) === 0;
  }

  #run(script: string): number | null {
    // The cleanup deletes files, so every absolute path must be moved into the folder.
    const confined = script.replaceAll(/(?<=[\s"'>=(])\/(?!dev\/null)(?=\w)/g, `${this.#root}/`);
    const [shell, ...options] = this.#shell;
    return spawnSync(requireProgram(shell), [...options, '-c', confined], {
      cwd: this.#root,
      // bash reads ~/.bashrc if its standard input is a socket.
      stdio: 'ignore',
      env: { PATH: `${this.#root}/bin:/usr/bin:/bin` },
    }).status;
  }
}

// /bin/sh is dash on Debian and Ubuntu, and bash on AlmaLinux and Rocky Linux.
describe.for([{ shell: ['dash'] }, { shell: ['bash', '--posix'] }] as const)('with $shell.0', ({ shell }) => {
  test('a successful customization removes the identity of the guest and passes the boot test', () => {
    const guest = new Guest(shell);
    const runcmd = ['cd etc', `word="it's" # comment`, null, 'echo "$word" >first', ['touch', 'second file']];

    expect(guest.boot(customizationSeed({ runcmd }))).toBe(true);

    expect(guest.read('etc/first')).toBe("it's\n");
    expect(guest.has('etc/second file')).toBe(true);
    expect([...IDENTITY_FILES, ...OTHER_FILES].filter(guest.has)).toEqual(OTHER_FILES);
    expect(guest.read('etc/machine-id')).toBe('');
    expect(guest.boot(customizedBootTestSeed)).toBe(true);
  });

  test.for([
    ['runcmd', 'false'],
    ['runcmd', ['false']],
    ['runcmd', 'false && true'],
    ['runcmd', 'false\ntrue'],
    ['runcmd', 'set +e; false'],
    ['runcmd', 'exit 0'],
    ['runcmd', 'if true; then'],
    ['bootcmd', 'false'],
  ] as const)('the %s entry %j fails the customization', ([list, entry]) => {
    const guest = new Guest(shell);

    expect(guest.boot(customizationSeed({ [list]: ['true', entry, 'touch later'] }))).toBe(false);

    expect(guest.read('dev/console')).toContain(`Entry 2 of ${list}`);
    expect(guest.has('later')).toBe(false);
    expect(IDENTITY_FILES.filter(guest.has)).toEqual(IDENTITY_FILES);
  });

  test('a failed cleanup fails the customization and the later boot test', () => {
    const guest = new Guest(shell);
    guest.stub('truncate', 1);

    expect(guest.boot(customizationSeed())).toBe(false);
    expect(guest.boot(customizedBootTestSeed)).toBe(false);
    expect(guest.read('dev/console')).not.toBe('');
  });

  test('the boot test fails if the guest was killed before its customization started', () => {
    expect(new Guest(shell).boot(customizedBootTestSeed)).toBe(false);
  });

  test('the boot test does not accept the customization of an earlier build', () => {
    const guest = new Guest(shell);

    expect(guest.boot(createCustomizationSeed({ instanceId: 'earlier', packages: [] }))).toBe(true);
    expect(guest.boot(customizedBootTestSeed)).toBe(false);
  });
});

describe.for([
  { kind: 'customization', seed: customizationSeed() },
  { kind: 'boot test', seed: bootTestSeed },
])('the $kind', ({ seed }) => {
  test.for([
    ['init-local', { errors: ['failure'] }],
    ['init', { recoverable_errors: { ERROR: ['failure'] } }],
    ['modules-config', { start: null, finished: null }],
    ['modules-final', { errors: ['failure'] }],
  ] as const)('fails if stage %s reports %j', ([name, stage]) => {
    const guest = new Guest(['dash']);

    expect(guest.boot(seed, { [name]: stage })).toBe(false);
    expect(guest.read('dev/console')).toContain(`stage ${name}:`);
  });

  test('succeeds despite warnings and deprecations', () => {
    const init = { recoverable_errors: { DEPRECATED: ['old key'], WARNING: ['no network'] } };
    expect(new Guest(['dash']).boot(seed, { init })).toBe(true);
  });
});

test('cloud-init reads the same values from the seed as from the original cloud-config', () => {
  const text = `#cloud-config
words: [yes, No, OFF, on, y, n, oN, ~, null, "no", !!str 0755, !!int "0755"]
numbers: [0755, 0, 00, 08, 0o17, -0x1F, 0b11, 1_000, 22:22, 80:80, 1e3, 1.5e+0, .5, -1.50, 1.2.3]
write_files:
  - &private { path: /a, permissions: 0600, owner: }
  - { <<: *private, path: /b, content: !!binary H4sIAP8= }
`;
  const seed = customizationSeed(z.record(z.string(), z.unknown()).parse(parseCloudConfig(text)));
  const script = `import json, sys
from cloudinit import safeyaml
config = safeyaml.load(sys.stdin.read())
print(json.dumps([config[key] for key in ("words", "numbers", "write_files")], sort_keys=True, default=repr))`;
  const python = /^#!\s*(\S+)/.exec(readFileSync(requireProgram('cloud-init'), 'utf8'))?.[1] ?? '';
  const read = (input: string) => execFileSync(python, ['-c', script], { input, encoding: 'utf8' });
  expect(read(readFileSync(join(extract(seed), 'user-data'), 'utf8'))).toBe(read(text));
});
