import { describe, expect, it } from 'vitest';
import { listStaticAddresses, switchToDhcp } from '../../../../src/features/classes/plan/addresses.ts';

describe('static addresses', () => {
  it.each([
    ['ipconfig0', 'ip=127.0.5.10/24,gw=127.0.5.1', 'ip=dhcp', ['127.0.5.10/24']],
    ['ipconfig12', 'gw6=::2,ip=dhcp,ip6=::1/64', 'ip=dhcp,ip6=dhcp', ['::1/64']],
    ['ipconfig1', 'ip=127.0.5.10/24,ip6=auto', 'ip=dhcp,ip6=auto', ['127.0.5.10/24']],
    [
      'net0',
      'name=eth0,gw=127.0.5.1,gw6=::2,ip=127.0.5.10/24,ip6=::1/64,tag=5',
      'name=eth0,ip=dhcp,ip6=dhcp,tag=5',
      ['127.0.5.10/24', '::1/64'],
    ],
  ])('are found and replaced in %s: %s', (key, value, replaced, addresses) => {
    expect(switchToDhcp({ [key]: value })).toEqual({ [key]: replaced });
    expect(listStaticAddresses({ [key]: value })).toEqual(addresses.map((address) => `${address} in ${key}`));
  });

  it.each([
    ['ipconfig0', 'ip=dhcp,ip6=auto'],
    ['net0', 'name=eth0,ip=manual,ip6=dhcp'],
    ['net0', 'virtio=BC:24:11:00:00:01,bridge=vmbr0'],
    ['description', 'ip=127.0.5.10/24'],
  ])('are not found in %s: %s', (key, value) => {
    expect(switchToDhcp({ [key]: value })).toEqual({});
    expect(listStaticAddresses({ [key]: value })).toEqual([]);
  });
});
