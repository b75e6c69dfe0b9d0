import { expect, test } from 'vitest';
import type { Marker } from '../../../src/inventory/lineage/marker.ts';
import { isRestored } from '../../../src/inventory/proof/restores.ts';
import { templateRow } from '../support/template-row.ts';

const marker: Marker = {
  kind: 'replica',
  vmid: 100,
  source: 9000,
  generation: 'source',
  token: 'token',
  guest: 'before',
};
const unmarked = { vmid: 100, name: 'debian', template: true, identity: 'after', generation: 'new' };
const claim = { ...unmarked, marker };
const own = { built: new Set(['built']), machines: new Set(['ours']) };
const details = { machineId: 'ours', description: '' };

test('a copy is recognized by its machine under any VMID, unlike its clone', () => {
  const moved = { ...unmarked, vmid: 101, inherited: marker };
  expect(isRestored(details, { claim }, own)).toBe(true);
  expect(isRestored(details, { claim: moved }, own)).toBe(true);
  expect(isRestored({ ...details, machineId: 'clone' }, { claim: moved }, own)).toBe(false);
});

test('without a record, an assigned name counts only with a signed marker', () => {
  const named = { ...details, machineId: 'forgotten', assignedName: 'debian' };
  expect(isRestored(named, { claim, key: 'current' }, own)).toBe(true);
  expect(isRestored(named, { claim }, own)).toBe(false);
});

test('a build counts as restored only with another generation', () => {
  const build = { ...details, description: 'template-hub-image: v1 record' };
  expect(isRestored(build, { claim: unmarked }, own)).toBe(true);
  expect(isRestored(build, { claim: { ...unmarked, generation: 'built' } }, own)).toBe(false);
});

test('an adopted, reopened or repurposed copy is left alone', () => {
  expect(isRestored(details, { claim, row: templateRow({ vmid: 100, generation: 'new' }) }, own)).toBe(false);
  expect(isRestored(details, { claim: { ...claim, identity: 'before' } }, own)).toBe(false);
  expect(isRestored(details, { claim: unmarked }, own)).toBe(false);
});
