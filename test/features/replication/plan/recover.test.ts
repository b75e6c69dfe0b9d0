import { describe, expect, test } from 'vitest';
import { validatePolicy } from '../../../../src/features/placements/policy/validation.ts';
import { refuseOccupiedVmid } from '../../../../src/features/replication/plan/recover.ts';
import { isUnchangedCopy } from '../../../../src/inventory/images.ts';
import { readProfile, type TemplateProfile } from '../../../../src/inventory/lineage/profile.ts';
import type { TemplateRow } from '../../../../src/inventory/template-rows.ts';
import { templateRow } from '../../../inventory/support/template-row.ts';

const earlier = new Date('2027-01-01');
const madeAt = new Date('2027-01-02');
const later = new Date('2027-01-03');
const original = templateRow({ vmid: 500, name: 'noble', pool: 'gold', discoveredAt: madeAt });
const copy = templateRow({ vmid: 100, isReplica: true, state: 'PREVIOUS', copiedAt: madeAt });

type Case = [title: string, change: Partial<TemplateRow>];

interface Circumstances {
  readonly profile?: TemplateProfile;
  readonly keptUntil?: Date | null;
  readonly policy?: Parameters<typeof validatePolicy>[0];
  readonly isProtected?: boolean;
  readonly recoveredFrom?: { copy: TemplateRow };
}

describe('if a template has the VMID of the original', () => {
  /** Returns the refusal. Without a change, the template is the original's rebuild. */
  function refuse(
    change: Partial<TemplateRow>,
    { profile = readProfile(original), keptUntil = later, policy = {}, ...occupant }: Circumstances = {},
  ) {
    const row = { ...original, discoveredAt: later, ...change };
    return refuseOccupiedVmid(
      {
        original: profile,
        copy,
        copies: [copy],
        since: madeAt,
        until: later,
        keptUntil,
        isDeletedBuild: false,
      },
      { name: 'noble', vmid: 500, node: 'pve1', pool: 'gold', tags: [] },
      { ...occupant, row, guest: { name: row.name, node: 'pve1' } },
      validatePolicy(policy),
    );
  }

  const deletion = [expect.stringContaining('qm destroy 500')];

  test.each<Case>([
    ['is the rebuild', {}],
    ['is a rebuild that was not added to the pool', { pool: null }],
  ])('its deletion is offered if it %s', (_title, change) => {
    expect(refuse(change)).toHaveProperty('commands', deletion);
  });

  test('the deletion of a recovered one is offered only if it has another image', () => {
    const recovered = { history: 'RECOVERED' } as const;
    const other = { copy: { ...copy, vmid: 101 } };
    expect(refuse(recovered, { recoveredFrom: other })).toHaveProperty('commands', deletion);
    expect(refuse(recovered, { recoveredFrom: { copy } })).not.toHaveProperty('commands.0');
  });

  test('its deletion is not offered if a run could then remove the last copies', () => {
    const policy = { orphans: 'remove', keepPreviousDays: 0 } as const;
    expect(refuse({}, { policy, keptUntil: null })).not.toHaveProperty('commands.0');
    expect(refuse({}, { policy })).toHaveProperty('commands', deletion);
  });

  test('its protection is lifted first', () => {
    const commands = [expect.stringContaining('--protection 0'), ...deletion];
    expect(refuse({}, { isProtected: true })).toHaveProperty('commands', commands);
  });

  test("its age does not count if the original's record was lost", () => {
    const estimate = { ...readProfile(original), isEstimate: true };
    expect(refuse({ discoveredAt: earlier }, { profile: estimate })).toHaveProperty('commands', deletion);
  });

  test.each<Case>([
    ['has another name', { name: 'rocky' }],
    ['is a container instead of a VM', { kind: 'LXC' }],
    ['is in another pool', { pool: 'tenant' }],
    ['is older than the original', { discoveredAt: earlier }],
    ['is a replica', { isReplica: true }],
    ['is a class base', { isClassTemplate: true }],
    ['is a link copy', { sourceClusterId: 'edge' }],
    ['has a detached disk', { integrity: 'DISK_MISSING', dataDisks: 0 }],
    ['has been recovered', { history: 'RECOVERED' }],
  ])('its deletion is not offered if it %s', (_title, change) => {
    const error = refuse(change);
    expect(error.code).toBe('RECOVERY_NOT_POSSIBLE');
    expect(error).not.toHaveProperty('commands.0');
  });
});

describe('a kept copy', () => {
  test.each<Case>([
    ['is unchanged', {}],
    ["only lacks the original's later settings", { integrity: 'OUTDATED' }],
  ])('is recoverable if it %s', (_title, change) => {
    expect(isUnchangedCopy({ ...copy, ...change })).toBe(true);
  });

  test.each<Case>([
    ['was edited', { integrity: 'MODIFIED' }],
    ['has lost its marker', { hasLostMarker: true }],
    ['has a changed password', { integrity: 'MODIFIED', integrityCode: 'NEEDS_NEW_COPY' }],
    ['was reopened', { reopenedAt: later }],
  ])('is not recoverable if it %s', (_title, change) => {
    expect(isUnchangedCopy({ ...copy, ...change })).toBe(false);
  });
});
