import { expect, test } from 'vitest';
import { computeChange } from '../../../src/guests/phases/configure.ts';
import { cloneOptionsSchema, type CloneOptionsInput } from '../../../src/guests/step-state.ts';
import { buildGuestConfig } from '../../features/replication/support/inspections.ts';

function change(options: Record<string, string>, recipe: CloneOptionsInput) {
  return computeChange(buildGuestConfig(options), cloneOptionsSchema.parse(recipe));
}

test('the configure phase ejects ISOs, applies option changes and always disables protection', () => {
  const options = { ide2: 'local:iso/a.iso,media=cdrom', onboot: '1', protection: '1', cores: '2' };
  expect(
    change(options, { detach: ['ide2', 'ide3'], remove: ['onboot', 'hookscript'], set: { cores: '4' } }),
  ).toEqual({
    set: { ide2: 'none,media=cdrom', cores: '4' },
    remove: ['onboot', 'protection'],
  });
});

test('the configure phase changes nothing if the guest already has the desired configuration', () => {
  const recipe = { detach: ['ide2'], remove: ['onboot'], set: { tags: 'B;a' } };
  expect(change({ ide2: 'none,media=cdrom', tags: 'a;b' }, recipe)).toBeUndefined();
});
