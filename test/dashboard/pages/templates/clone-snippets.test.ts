import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { z } from 'zod';
import {
  buildSnippets,
  type SnippetOptions,
} from '../../../../src/dashboard/pages/templates/clone-snippets.ts';

const nearest = { vmid: 90002, node: 'pve2', kind: 'QEMU', linkedClones: true } as const;
const origin = 'https://hub.example.org';
const url = `${origin}/api/templates/resolve/noble?cluster_id=lab&node=pve2`;

function build(change: Partial<SnippetOptions>) {
  return buildSnippets({
    clusterId: 'lab',
    node: 'pve2',
    origin,
    curl: 'curl',
    name: 'noble',
    nearest,
    ...change,
  });
}

const playSchema = z.tuple([
  z.unknown(),
  z.object({ when: z.string(), block: z.tuple([z.unknown(), z.unknown()]) }),
]);

/** Returns the two tasks that run only for a new guest. */
function readTasks(playbook: string) {
  const [lookup, clone] = playSchema.parse(parse(playbook))[1].block;
  return { lookup, clone };
}

const omitComments = (text: string) => text.replaceAll(/#.*/g, '');

test.each(['QEMU', 'LXC'] as const)('every tool asks the lookup for a %s template', (kind) => {
  const { terraform, ansible, lookup } = build({ nearest: { ...nearest, kind } });
  for (const text of [terraform, ansible, lookup]) {
    expect(text).toContain(url);
    expect(text).not.toContain('90002');
  }
  expect(terraform).toContain('ignore_changes = [clone]');
  expect(readTasks(ansible).lookup).toMatchObject({ until: 'found.status != 503' });
});

test('a template on another node is cloned to the target node', () => {
  const target = 'pve2';
  const { shell, terraform, ansible } = build({ nearest: { ...nearest, node: 'pve1' } });
  expect(shell).toContain('--target pve2');
  expect(/node_name = "(\w+)"/.exec(terraform)?.[1]).toBe(target);
  expect(readTasks(ansible).clone).toMatchObject({ 'community.proxmox.proxmox_kvm': { target } });
});

test.each([
  [true, false, { clone_type: 'linked', storage: expect.any(String) }],
  [false, true, { clone_type: 'full' }],
  [null, true, { clone_type: 'full' }],
])('with linkedClones: %s, a container gets full: %s', (linkedClones, full, options) => {
  const { shell, ansible } = build({ nearest: { ...nearest, linkedClones, kind: 'LXC' } });
  expect(omitComments(shell).includes('--full')).toBe(full);
  expect(readTasks(ansible).clone).toMatchObject({ 'community.proxmox.proxmox': options });
});

test('the shell command has the name only in a hint to look it up', () => {
  const { shell } = build({});
  expect(shell).toContain('template-hub template resolve noble --cluster lab --node pve2');
  expect(omitComments(shell)).not.toContain('noble');
});

test('a hostile name never becomes code', () => {
  const name = `a'"; echo run\necho run $(echo run) \${run} {{ run }}`;
  const { shell, lookup, terraform, ansible } = build({
    name,
    node: name,
    nearest: { ...nearest, node: `b${name}` },
  });
  const stubs = 'pvesh() { echo 100; }; qm() { printf %s "$5"; }; curl() { printf %s "$2"; }';
  const readLastArgument = (script: string) =>
    execFileSync('sh', ['-c', `${stubs}\n${script}`], { encoding: 'utf8' });
  expect(readLastArgument(shell)).toBe(name);
  const requested = readLastArgument(lookup);
  expect(new URL(requested).searchParams.get('node')).toBe(name);
  expect(readTasks(ansible).lookup).toMatchObject({ 'ansible.builtin.uri': { url: requested } });
  for (const text of [terraform, ansible]) expect(text).not.toMatch(/echo run|\$\{run|\{\{ run/);
});
