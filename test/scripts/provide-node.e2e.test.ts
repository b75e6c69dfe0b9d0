import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { fakeNodeVersion } from '../support/fake-node-version.ts';

const root = join(import.meta.dirname, '..', '..');
/** Shell commands that set `bin` to the folder where each package manager installs Node, and `version` to the requested one. */
const installs = {
  micromamba: 'bin=.node/bin; for arg; do case $arg in nodejs==*) version=${arg#*==};; esac; done',
  npm: 'for arg; do case $arg in node-*) bin=.node/node_modules/${arg%@*}/bin version=${arg#*@};; esac; done',
};
let folder: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'hub-provide-node-'));
  for (const file of ['scripts/provide-node.js', 'bin/check-node.js', 'package.json'])
    cpSync(join(root, file), join(folder, file));
  mkdirSync(join(folder, 'tools'));
  writeFileSync(join(folder, 'calls'), '');
});
afterEach(() => rmSync(folder, { recursive: true }));

function stub(name: keyof typeof installs, exitCode = 0): void {
  const script = `#!/bin/sh
    PATH=/usr/bin:/bin
    echo ${name} >> calls
    ${installs[name]}
    mkdir -p $bin && printf '#!/bin/sh\\necho v%s\\n' $version > $bin/node && chmod +x $bin/node
    exit ${exitCode}`;
  writeFileSync(join(folder, 'tools', name), script, { mode: 0o755 });
}

function provide(version = '20.20.2') {
  const { status } = spawnSync(process.execPath, [fakeNodeVersion(version), 'scripts/provide-node.js'], {
    cwd: folder,
    env: { PATH: join(folder, 'tools') },
  });
  const calls = readFileSync(join(folder, 'calls'), 'utf8').split('\n').filter(Boolean);
  return { status, calls, linked: existsSync(join(folder, 'node_modules/.bin/node')) };
}

test('provide-node.js installs nothing if the current Node version is supported', () => {
  stub('npm');
  expect(provide('26.0.0')).toEqual({ status: 0, calls: [], linked: false });
});

test.each(['micromamba', 'npm'] as const)(
  'provide-node.js installs Node with %s and reuses that installation after `npm ci`',
  (name) => {
    stub('npm');
    stub(name);
    expect(provide()).toEqual({ status: 0, calls: [name], linked: true });
    rmSync(join(folder, 'node_modules'), { recursive: true });
    expect(provide()).toEqual({ status: 0, calls: [name], linked: true });
  },
);

test.each(['micromamba', 'npm'] as const)(
  'provide-node.js replaces an earlier pin with the current one from %s',
  (name) => {
    stub(name);
    mkdirSync(join(folder, '.node/bin'), { recursive: true });
    writeFileSync(join(folder, '.node/bin/node'), '#!/bin/sh\necho v24.16.0', { mode: 0o755 });
    expect(provide()).toEqual({ status: 0, calls: [name], linked: true });
  },
);

test('provide-node.js falls back to npm if micromamba fails', () => {
  stub('micromamba', 1);
  stub('npm');
  expect(provide()).toEqual({ status: 0, calls: ['micromamba', 'npm'], linked: true });
});

test('provide-node.js fails if Node cannot be installed', () => {
  stub('npm', 1);
  expect(provide()).toEqual({ status: 1, calls: ['npm'], linked: false });
});
