import { inspect } from 'node:util';
import { expect, test } from 'vitest';
import {
  createBootTestSeed,
  createCustomizationSeed,
} from '../../../../src/features/builds/seed/cloud-init.ts';
import { readUserData, type UserData } from './support.ts';

function customize(cloudConfig: Record<string, unknown>, packages: string[] = []): UserData {
  return readUserData(createCustomizationSeed({ instanceId: 'build-1', packages, cloudConfig }));
}

test('merges both package lists without duplicates', () => {
  const userData = customize({ packages: ['curl', ['nginx', '1.22']] }, ['qemu-guest-agent', 'curl']);
  expect(userData['packages']).toEqual(['qemu-guest-agent', 'curl', ['nginx', '1.22']]);
});

test('omits an empty package list', () => {
  expect(customize({ packages: [] })).not.toHaveProperty('packages');
});

test('keeps other settings, including strings that YAML 1.1 could read as another type', () => {
  const settings = {
    write_files: [{ path: '/etc/motd', permissions: '0644', content: ' a "b"\n\n\tü\n' }],
    values: { on: 'no', time: '12:30', date: '2026-01-01', flag: true, count: 3, nothing: null },
  };
  expect(customize(settings)).toMatchObject(settings);
});

test('the cloud-config cannot change the power state or request a reboot', () => {
  const userData = customize({
    power_state: { mode: 'reboot', condition: true, delay: 5 },
    package_reboot_if_required: true,
    apt_reboot_if_required: true,
  });
  expect(userData).toEqual(customize({}));
  expect(userData).toMatchObject({ power_state: { mode: 'poweroff' }, package_reboot_if_required: false });
});

test.for([{ runcmd: 'hunter2' }, { bootcmd: [{ 'echo hunter2': 'x' }] }, { packages: 'hunter2' }])(
  'rejects %j without revealing the value',
  (cloudConfig) => {
    let error: unknown;
    try {
      customize(cloudConfig);
    } catch (thrown) {
      error = thrown;
    }
    expect(error).toMatchObject({ name: 'ZodError' });
    expect(inspect(error, { depth: null })).not.toContain('hunter2');
  },
);

test('the boot test does not use a package mirror', () => {
  const userData = readUserData(createBootTestSeed({ instanceId: 'test-1' }));
  expect(userData).toMatchObject({ package_update: false, package_upgrade: false });
  expect(userData).not.toHaveProperty('packages');
});
