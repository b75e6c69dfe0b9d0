import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };

const root = join(import.meta.dirname, '..', '..');
let folder: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'template-hub-bin-'));
  for (const path of ['bin', 'package.json'])
    cpSync(join(root, path), join(folder, path), { recursive: true });
  symlinkSync(join(folder, 'bin/template-hub.js'), join(folder, 'hub'));
  writeCli('dist/bundle/main.cjs');
});
afterEach(() => rmSync(folder, { recursive: true }));

/** Writes a stub CLI that prints how it was started and exits with 7. */
function writeCli(file: string): void {
  mkdirSync(dirname(join(folder, file)), { recursive: true });
  writeFileSync(
    join(folder, file),
    `const { getHeapStatistics } = process.getBuiltinModule('node:v8');
     const heapGiB = Math.floor(getHeapStatistics().heap_size_limit / 2 ** 30);
     const { pid, argv, execArgv } = process;
     console.log(JSON.stringify({ file: '${file}', pid, argv: argv.slice(1), execArgv, heapGiB }));
     process.exitCode = 7;`,
  );
}

function node(args: readonly string[], NODE_OPTIONS = '') {
  return spawnSync(process.execPath, args, { cwd: folder, env: { NODE_OPTIONS }, encoding: 'utf8' });
}

test.each([
  ['serve', manifest.config.nodeFlags.split(' ')],
  ['import', []],
])(
  '`template-hub %s` runs with the Node options %j without spawning a child process',
  (command, execArgv) => {
    const { pid, stdout, stderr, status } = node(['hub', command, '--json']);
    expect(JSON.parse(stdout)).toMatchObject({
      pid,
      execArgv,
      argv: [join(folder, 'hub'), command, '--json'],
    });
    expect({ status, stderr }).toEqual({ status: 7, stderr: '' });
  },
);

test('every default Node option is allowed in NODE_OPTIONS', () => {
  expect(node(['-e', ''], manifest.config.nodeFlags).status).toBe(0);
});

test.each(['--max-old-space-size=7168', '--max_old_space_size=7168'])(
  'the Node option %s raises the heap limit of `template-hub serve`',
  (option) => {
    expect(JSON.parse(node(['hub', 'serve'], option).stdout)).toMatchObject({ heapGiB: 7 });
    expect(JSON.parse(node([option, 'hub', 'serve']).stdout)).toMatchObject({ heapGiB: 7 });
  },
);

test('the CLI in a source checkout runs the source files instead of a stale build', () => {
  writeCli('src/cli/main.ts');
  expect(JSON.parse(node(['hub']).stdout)).toMatchObject({ file: 'src/cli/main.ts' });
});

test('the CLI names the required version of Node if it is started with an older one', () => {
  const olderNode =
    "--import=data:text/javascript,Object.defineProperty(process,'version',{value:'v25.9.0'})";
  const { status, stdout, stderr } = node([olderNode, 'hub', 'serve']);
  expect({ status, stdout }).toEqual({ status: 1, stdout: '' });
  expect(stderr).toContain(`Node.js ${manifest.engines.node.replace('>=', '')}`);
});
