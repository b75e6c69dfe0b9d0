/** Runs the label commands on real files. Needs Debian's `qemu-utils`; only `pvesm` is a stand-in. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { createNodeShell, DiskLabels } from './disk-labels.ts';

/** Creates a node whose volume `local:<name>` is the file `<name>` in a folder with a space in its name. */
function createNode() {
  const folder = mkdtempSync(join(tmpdir(), 'template-hub labels-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'pvesm'), `#!/bin/sh\necho "${folder}/\${2#local:}"\n`, { mode: 0o755 });
  const labels = new DiskLabels(createNodeShell(`env PATH="${folder}:$PATH" sh -c`, new Map()));
  return {
    folder,
    labels,
    runQemuImg: (...args: string[]) => execFileSync('qemu-img', args, { cwd: folder }),
  };
}

function locate(name: string) {
  return { node: 'pve1', volume: `local:${name}` };
}

describe.each(['raw', 'qcow2'])('a %s disk', (format) => {
  const original = `original.${format}`;

  function createDisk() {
    const node = createNode();
    node.runQemuImg('create', '-f', format, original, '32M');
    return node;
  }

  test('is blank at first, and then has the last label written', async () => {
    const { labels } = createDisk();
    await labels.probe('pve1');
    expect(await labels.read(locate(original))).toBe('');
    for (const label of ['hubtest-10-label-1', "it's 2"]) {
      await labels.write(locate(original), label);
      expect(await labels.read(locate(original))).toBe(label);
    }
  });

  test('passes its label to a full clone in another format and to a linked clone', async () => {
    const { labels, runQemuImg } = createDisk();
    await labels.write(locate(original), 'first');
    const otherFormat = format === 'raw' ? 'qcow2' : 'raw';
    runQemuImg('convert', '-f', format, '-O', otherFormat, original, `full.${otherFormat}`);
    runQemuImg('create', '-f', 'qcow2', '-b', original, '-F', format, 'linked.qcow2');
    expect(await labels.read(locate(`full.${otherFormat}`))).toBe('first');
    expect(await labels.read(locate('linked.qcow2'))).toBe('first');
  });

  test('is not changed by reading, and shows that it was overwritten', async () => {
    const { folder, labels } = createDisk();
    await labels.write(locate(original), 'first');
    const before = readFileSync(join(folder, original));
    await labels.read(locate(original));
    expect(readFileSync(join(folder, original)).equals(before)).toBe(true);
    execFileSync('qemu-io', ['-f', format, '-c', 'write -z 0 1M', original], { cwd: folder });
    expect(await labels.read(locate(original))).toBe('');
  });
});

test('a missing disk is an error, and not a blank one', async () => {
  await expect(createNode().labels.read(locate('missing.raw'))).rejects.toMatchObject({
    code: 'SHELL_FAILED',
  });
});

test("the command gets the node's name and address, and the line as one argument", async () => {
  const shell = createNodeShell(`printf '%s|' {node} root@{address}`, new Map([['pve1', '127.0.0.1']]));
  expect(await shell('pve1', `echo "a  b" $HOME`)).toBe('pve1|root@127.0.0.1|echo "a  b" $HOME|');
});

test('an inactive logical volume is activated first', async () => {
  const lines: string[] = [];
  const labels = new DiskLabels(async (_node, line) => (lines.push(line), '/dev/pve/base-100-disk-0\n'));
  await labels.write({ node: 'pve1', volume: 'local-lvm:base-100-disk-0' }, 'first');
  expect(lines.at(-1)).toMatch(/lvchange -ay -K \/dev\/pve\/base-100-disk-0.*qemu-io .* -f raw \/dev\/pve\//);
});
