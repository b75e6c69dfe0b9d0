import { assert, expect, test } from 'vitest';
import { planUpdate } from '../../../src/guests/index.ts';
import { template } from '../../features/replication/plan/support/observed.ts';

type Config = Record<string, string>;

function observe(vmid: number, config: Config) {
  const { details, ...seen } = template({ vmid, node: 'pve1', config: { memory: '1024', ...config } });
  assert(details);
  return { ...seen, details };
}

/** Plans the update of a copy after `change` was made to its original. */
function plan(change: Config, privilege: string, version?: string) {
  const source = observe(9000, change);
  const permissions = { '/vms': { [`VM.Config.${privilege}`]: true } };
  return planUpdate({
    source,
    copy: observe(100, {}),
    expected: source.details.settings,
    permissions,
    version,
  });
}

test.each<[Config, string, string[] | undefined]>([
  [{ memory: '2048' }, 'Memory', ['memory']],
  [{ ciuser: 'anna' }, 'Cloudinit', ['ciuser']],
  [{ memory: '2048' }, 'Options', undefined],
  [{ memory: '2048', cores: '4' }, 'Memory', undefined],
  [{ memory: '2048', cipassword: '**********' }, 'Memory', undefined],
  [{ serial0: 'socket', vga: 'serial0' }, 'HWType', ['serial0', 'vga']],
  [{ serial0: 'socket' }, 'Options', undefined],
  [{ serial0: '/dev/ttyS0' }, 'HWType', undefined],
  [{ rng0: 'source=/dev/hwrng' }, 'HWType', undefined],
  [{ usb0: 'mapping=key' }, 'HWType', undefined],
  [{ startup: 'order=1' }, 'Options', undefined],
  [{ ide2: 'thin:vm-9000-cloudinit,media=cdrom' }, 'Disk', undefined],
  [{}, 'Memory', undefined],
])('after the change %j, an account with VM.Config.%s updates %j in place', (change, privilege, keys) => {
  expect(plan(change, privilege)?.recipe.keys).toEqual(keys);
});

test.each<[string, string | undefined, boolean]>([
  ['ciuser', '8.4.21', true],
  ['ciuser', '9.2.11', true],
  ['ciuser', '9.2.21', false],
  ['ciuser', undefined, false],
  ['sshkeys', '9.3.1', false],
  ['ipconfig1', '9.3.1', false],
  ['citype', '9.3.1', false],
  ['ciupgrade', '9.3.1', false],
  ['nameserver', '9.3.1', true],
  ['searchdomain', '9.3.1', true],
])('VM.Config.Network updates %s in place on Proxmox VE %s: %s', (key, version, isInPlace) => {
  expect(plan({ [key]: '1' }, 'Network', version)?.recipe.keys).toEqual(isInPlace ? [key] : undefined);
});

test.each<Config>([{}, { serial0: 'socket' }])(
  "a copy's physical serial port is not updated to %j",
  (config) => {
    const source = observe(9000, config);
    const copy = observe(100, { serial0: '/dev/ttyS0' });
    const expected = source.details.settings;
    expect(
      planUpdate({ source, copy, expected, permissions: undefined, version: undefined }),
    ).toBeUndefined();
  },
);

test.each<[string, Config, Config, boolean]>([
  ['1', {}, { features: 'nesting=1' }, true],
  ['1', { features: 'nesting=1' }, {}, true],
  ['1', { features: 'nesting=1' }, { features: 'keyctl=1,nesting=1' }, false],
  ['1', { features: 'keyctl=1' }, {}, false],
  ['0', {}, { features: 'nesting=1' }, false],
])(
  'a container with unprivileged: %s goes from %j to %j in place: %s',
  (unprivileged, from, to, isInPlace) => {
    const source = { ...observe(9000, { unprivileged, ...to }), kind: 'lxc' as const };
    const copy = { ...observe(100, { unprivileged, ...from }), kind: 'lxc' as const };
    const expected = source.details.settings;
    const update = planUpdate({ source, copy, expected, permissions: undefined, version: undefined });
    expect(update?.recipe.keys).toEqual(isInPlace ? ['features'] : undefined);
  },
);
