import { expect, test } from 'vitest';
import { isSameMachine } from '../../../src/features/classes/identity.ts';
import { fingerprintMachine } from '../../../src/inventory/lineage/generation.ts';

const vm = { smbios1: 'uuid=a', meta: 'ctime=1', vmgenid: 'a' };
const container = { net0: 'name=eth0,hwaddr=BC:24:11:00:00:01' };
const otherDevice = 'name=eth1,hwaddr=BC:24:11:00:00:02';

interface Case {
  name: string;
  created?: Record<string, string>;
  options?: Record<string, string>;
  token?: string;
  isSame: boolean;
}

test.each<Case>([
  {
    name: 'a VM with a new disk and a rollback',
    created: vm,
    options: { ...vm, vmgenid: 'b', scsi1: 'thin:1' },
    isSame: true,
  },
  {
    name: 'a clone that has the marker',
    created: vm,
    options: { ...vm, smbios1: 'uuid=b' },
    token: 'own',
    isSame: false,
  },
  {
    name: 'a container with an added device',
    created: container,
    options: { ...container, net1: otherDevice },
    isSame: true,
  },
  {
    name: 'another container that has the marker',
    created: container,
    options: { net0: otherDevice },
    token: 'own',
    isSame: false,
  },
  { name: 'a container without a network that has the marker', token: 'own', isSame: true },
  { name: 'a container without a network that has another marker', token: 'other', isSame: false },
])('isSameMachine judges $name', ({ created = {}, options = {}, token, isSame }) => {
  const step = { token: 'own', machine: fingerprintMachine(created) };
  const marker = token === undefined ? undefined : { token };
  expect(isSameMachine(step, { config: { options, template: false }, marker })).toBe(isSame);
  expect(isSameMachine(step, { config: { options, template: true }, marker })).toBe(false);
});
