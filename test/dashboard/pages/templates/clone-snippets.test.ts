import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import {
  buildSnippets,
  type SnippetOptions,
} from '../../../../src/dashboard/pages/templates/clone-snippets.ts';

const nearest = { vmid: 90002, node: 'pve2', kind: 'QEMU', linkedClones: true } as const;
const alias = { name: 'debian-13', clusterId: 'lab', node: 'pve2' };

function build(change: Partial<SnippetOptions>) {
  const options = { clusterId: 'lab', vmid: 90000, node: 'pve2', origin: '', curl: 'curl', aliases: [] };
  return buildSnippets({ ...options, name: 'noble', nearest, ...change });
}

const lastTask = (playbook: string): unknown => [parse(playbook)].flat().at(-1);

test.each([
  ['on its node', {}, [{ ...alias, name: 'debian-pve1', node: 'pve1' }, alias]],
  ['on shared storage', { node: 'pve1' }, [{ ...alias, node: 'pve1' }]],
])('Terraform and Ansible select the alias of a template %s instead of its VMID', (_, change, aliases) => {
  const { terraform, ansible } = build({ nearest: { ...nearest, ...change }, aliases });
  for (const text of [terraform, ansible]) {
    expect(text).toContain('debian-13');
    expect(text).not.toContain('90002');
  }
});

test('Ansible repeats a failed search, because Proxmox briefly lists a new guest without a name', () => {
  const [search]: unknown[] = [parse(build({ aliases: [alias] }).ansible)].flat();
  // Before ansible-core 2.16, `retries` has no effect without `until`.
  expect(search).toMatchObject({ register: 'found', until: 'found is succeeded', retries: 5 });
});

test('an alias that serves the version only elsewhere is not used', () => {
  const { terraform, ansible } = build({
    aliases: [
      { ...alias, node: 'pve1' },
      { ...alias, clusterId: 'other' },
    ],
  });
  expect(terraform).toMatch(/vm_id += 90002/);
  expect(lastTask(ansible)).toMatchObject({ 'community.proxmox.proxmox_kvm': { vmid: 90002 } });
});

test.each([
  ['QEMU', [alias], 'proxmox_kvm', 'newid'],
  ['QEMU', [], 'proxmox_kvm', 'newid'],
  ['LXC', [alias], 'proxmox', 'vmid'],
  ['LXC', [], 'proxmox', 'vmid'],
] as const)('a second run neither replaces nor repeats a %s clone (%j)', (kind, aliases, module, key) => {
  const { terraform, ansible } = build({ nearest: { ...nearest, kind }, aliases });
  expect(terraform).toContain('ignore_changes = [clone]');
  expect(lastTask(ansible)).toMatchObject({ [`community.proxmox.${module}`]: { [key]: expect.any(Number) } });
});

test('a template on another node is cloned to the target node', () => {
  const target = 'pve2';
  const { shell, terraform, ansible } = build({ nearest: { ...nearest, node: 'pve1' } });
  expect(shell).toContain('--target pve2');
  expect(/node_name = "(\w+)"/.exec(terraform)?.[1]).toBe(target);
  expect(lastTask(ansible)).toMatchObject({ 'community.proxmox.proxmox_kvm': { node: 'pve1', target } });
});

const omitComments = (text: string) => text.replaceAll(/#.*/g, '');

test.each([
  [true, false, { clone_type: 'linked', storage: expect.any(String) }],
  [false, true, { clone_type: 'full' }],
  [null, true, { clone_type: 'full' }],
])('with linkedClones: %s, every tool gets full: %s', (linkedClones, full, containerOptions) => {
  const vm = build({ nearest: { ...nearest, linkedClones } });
  const container = build({ nearest: { ...nearest, linkedClones, kind: 'LXC' } });
  for (const { shell, terraform } of [vm, container]) {
    expect(omitComments(shell).includes('--full')).toBe(full);
    expect(/full += (\w+)/.exec(terraform)?.[1]).toBe(String(full));
  }
  expect(lastTask(vm.ansible)).toMatchObject({ 'community.proxmox.proxmox_kvm': { full } });
  expect(lastTask(container.ansible)).toMatchObject({ 'community.proxmox.proxmox': containerOptions });
});

test.each(['shell', 'terraform', 'ansible'] as const)(
  'without an alias, %s has the name only in a hint to look it up',
  (tool) => {
    const text = build({})[tool];
    expect(text).toContain('template-hub template resolve noble --cluster lab --node pve2');
    expect(omitComments(text)).not.toContain('noble');
  },
);

test('a hostile name never becomes code', () => {
  const name = `a'"; echo run\necho run $(echo run) \${run} {{ run }}`;
  const { shell, lookup, terraform, ansible } = build({
    name,
    node: name,
    nearest: { ...nearest, node: `b${name}` },
  });
  const stubs = 'pvesh() { echo 100; }; qm() { printf %s "$5"; }; curl() { printf %s "$5"; }';
  const readLastArgument = (script: string) =>
    execFileSync('sh', ['-c', `${stubs}\n${script}`], { encoding: 'utf8' });
  expect(readLastArgument(shell)).toBe(name);
  expect(JSON.parse(readLastArgument(lookup))).toEqual({
    query: expect.stringContaining(JSON.stringify(name)),
  });
  for (const text of [terraform, ansible]) expect(omitComments(text)).not.toMatch(/echo run|\$\{|\{\{/);
});
