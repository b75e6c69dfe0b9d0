import { expect, test } from 'vitest';
import {
  checkFirewall,
  listOutsideObjects,
  type DatacenterFirewall,
} from '../../../../src/features/links/plan/firewall.ts';
import type { FirewallFields } from '../../../../src/proxmox/endpoints/guest-firewall.ts';

const guest = {
  options: { enable: 1 },
  aliases: [{ name: 'Own' }],
  ipsets: [
    { name: 'mine', entries: [{ cidr: '10.0.0.0/8' }, { cidr: 'guest/own' }] },
    { name: 'indirect', entries: [{ cidr: 'dc/gone' }] },
  ],
};

const datacenter: DatacenterFirewall = {
  objects: [
    { type: 'group', name: 'web' },
    { type: 'ipset', scope: 'dc', name: 'admins' },
    { type: 'ipset', scope: 'sdn', name: 'vnet0-all' },
    { type: 'alias', scope: 'dc', name: 'Office' },
  ],
  unreadTypes: [],
  showsSdn: true,
};

function check(rule: FirewallFields, change: Partial<DatacenterFirewall> = {}) {
  const needed = listOutsideObjects({
    ...guest,
    rules: [{ enable: 1, type: 'in', action: 'DROP', ...rule }],
  });
  return checkFirewall(needed, { ...datacenter, ...change }, 'edge');
}

test.each([
  '10.0.0.1',
  '10.0.0.1-10.0.0.9,10.1.0.0/16',
  'fd00::/8',
  'dead:beef::1',
  'own',
  'guest/OWN',
  '+mine',
  '+guest/mine',
  'office',
  'dc/Office',
  '+admins',
  '+dc/admins',
  '+sdn/vnet0-all',
  '+vnet0-all',
])('a rule for %s works in the target', (source) => {
  expect(check({ source })).toBeUndefined();
});

test.each([
  [{ type: 'group', action: 'db' }, 'security group db'],
  [{ source: '+gone' }, 'IP set gone'],
  [{ dest: 'gone' }, 'alias gone'],
  [{ dest: 'admins' }, 'alias admins'],
  [{ dest: 'dc/own' }, 'alias dc/own'],
  [{ dest: '+dc/mine' }, 'IP set dc/mine'],
  [{ dest: '+guest/admins' }, 'IP set guest/admins'],
  [{ dest: '+sdn/vnet1-all' }, 'IP set sdn/vnet1-all'],
  [{ dest: '+indirect' }, 'alias dc/gone'],
])('the rule %j lacks %s', (rule, object) => {
  expect(check(rule)).toMatchObject({ code: 'FIREWALL_OBJECT_MISSING', cause: { object } });
});

test.each([0, '0', undefined])('a rule or a firewall with enable=%j needs nothing', (enable) => {
  const rule = { type: 'group', action: 'db' };
  expect(check({ ...rule, enable })).toBeUndefined();
  expect(listOutsideObjects({ ...guest, options: { enable }, rules: [{ ...rule, enable: 1 }] })).toEqual([]);
});

test.each<[FirewallFields, Partial<DatacenterFirewall>, string]>([
  [{ dest: 'gone' }, { unreadTypes: ['ipset', 'alias'] }, 'FIREWALL_NOT_CHECKED'],
  [{ type: 'group', action: 'db' }, { unreadTypes: ['ipset', 'alias'] }, 'FIREWALL_OBJECT_MISSING'],
  [{ dest: '+sdn/vnet1-all' }, { showsSdn: false }, 'FIREWALL_NOT_CHECKED'],
  [{ dest: '+vnet1-no-gateway' }, { showsSdn: false }, 'FIREWALL_NOT_CHECKED'],
  [{ dest: '+gone' }, { showsSdn: false }, 'FIREWALL_OBJECT_MISSING'],
])('the rule %j with %j gives %s', (rule, change, code) => {
  expect(check(rule, change)?.code).toBe(code);
});
