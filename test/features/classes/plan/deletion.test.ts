import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  planClassDeletion,
  planDeletion,
  type ClassGuest,
} from '../../../../src/features/classes/plan/deletion.ts';

function createGuest(change: Partial<ClassGuest> & { vmid: number }): ClassGuest {
  return {
    role: 'STUDENT',
    node: 'pve1',
    name: `g${change.vmid}`,
    managed: true,
    status: 'OURS',
    ...change,
  };
}

const base = createGuest({ vmid: 200, role: 'BASE', children: [301, 302] });
const students = [301, 302].map((vmid) => createGuest({ vmid, baseVmid: 200 }));

/** Most VMs are removable, so that many plans remove a base that has clones. */
const guests: fc.Arbitrary<ClassGuest[]> = fc
  .tuple(
    fc.integer({ min: 1, max: 3 }),
    fc.array(
      fc.record({
        managed: fc.oneof({ arbitrary: fc.constant(true), weight: 4 }, fc.constant(false)),
        status: fc.oneof(
          { arbitrary: fc.constant('OURS'), weight: 4 },
          fc.constantFrom('OTHER', 'GONE', 'UNSEEN'),
        ),
        base: fc.nat(3),
        known: fc.boolean(),
      }),
      { maxLength: 12 },
    ),
    fc.subarray([901, 902, 903], { maxLength: 1 }),
    fc.boolean(),
  )
  .map(([count, machines, foreign, detected]) => {
    const created = machines.map(({ base: index, known, ...rest }, place) =>
      createGuest({ vmid: 300 + place, baseVmid: known ? 200 + (index % count) : undefined, ...rest }),
    );
    const bases = Array.from({ length: count }, (_, index) => {
      const own = created.filter(({ baseVmid, status }) => baseVmid === 200 + index && status !== 'GONE');
      const others = foreign.filter((vmid) => vmid % count === index);
      const children = [...(detected ? own.map(({ vmid }) => vmid) : []), ...others];
      return createGuest({ vmid: 200 + index, role: 'BASE', children });
    });
    return [...created, ...bases];
  });

describe('planDeletion', () => {
  it('removes VMs before the base template that they were cloned from', () => {
    const plan = planDeletion({
      guestKind: 'qemu',
      guests: [base, createGuest({ vmid: 300, role: 'TEACHER' }), ...students],
    });
    expect(plan.remove.map(({ vmid }) => vmid)).toEqual([300, 301, 302, 200]);
    expect(plan.remove.at(-1)?.after).toEqual(expect.arrayContaining(['remove-301', 'remove-302']));
    expect(plan.keep).toEqual([]);
  });

  it('delays removing a base template only for VMs that may depend on it', () => {
    const others = [
      createGuest({ vmid: 303 }),
      createGuest({ vmid: 304, baseVmid: 201 }),
      createGuest({ vmid: 305, role: 'TEACHER' }),
    ];
    const alone = { ...base, children: [] };
    const plan = planDeletion({ guestKind: 'qemu', guests: [alone, ...students, ...others] });
    expect(plan.remove.at(-1)).toMatchObject({
      vmid: 200,
      after: ['remove-301', 'remove-302', 'remove-303'],
    });
  });

  it('keeps a manually attached guest and its base template', () => {
    const attached = createGuest({ vmid: 301, managed: false, baseVmid: 200 });
    const plan = planDeletion({ guestKind: 'qemu', guests: [base, attached, students[1] ?? base] });
    expect(plan.remove.map(({ vmid }) => vmid)).toEqual([302]);
    expect(plan.keep).toMatchObject([
      { vmid: 301, reason: 'NOT_MANAGED' },
      { vmid: 200, reason: 'STILL_IN_USE' },
    ]);
  });

  it('keeps and reports an unrelated guest that reuses the VMID of a managed guest', () => {
    const plan = planDeletion({ guestKind: 'qemu', guests: [createGuest({ vmid: 301, status: 'OTHER' })] });
    expect(plan).toMatchObject({ remove: [], keep: [{ vmid: 301, reason: 'NO_LONGER_MANAGED' }] });
  });

  it('warns that the class forgets the kept VM of a removed student, which a class deletion does not', () => {
    const facts = { guestKind: 'qemu', guests: [createGuest({ vmid: 301, status: 'OTHER' })] } as const;
    expect(planDeletion(facts).warnings).toEqual([expect.stringContaining('301')]);
    expect(planClassDeletion(facts)).toMatchObject({ attempt: [{ vmid: 301 }], warnings: [] });
  });

  it('attempts to remove a guest that could not be inspected', () => {
    const guests = [
      createGuest({ vmid: 301, status: 'UNSEEN' }),
      createGuest({ vmid: 302, status: 'OTHER' }),
      createGuest({ vmid: 303, status: 'GONE' }),
      createGuest({ vmid: 304, managed: false }),
    ];
    const { remove, attempt } = planDeletion({ guestKind: 'qemu', guests });
    expect([remove, attempt.map(({ vmid }) => vmid)]).toEqual([[], [301]]);
  });

  it('lists every guest exactly once, as removed or kept', async () => {
    await fc.assert(
      fc.property(guests, (inputs) => {
        const { remove, keep } = planDeletion({ guestKind: 'qemu', guests: inputs });
        const seen = [...remove, ...keep].map(({ vmid }) => vmid).toSorted((a, b) => a - b);
        expect(seen).toEqual(inputs.map(({ vmid }) => vmid).toSorted((a, b) => a - b));
      }),
    );
  });

  it('removes only guests that Template Hub created and still manages', async () => {
    await fc.assert(
      fc.property(guests, (inputs) => {
        for (const { vmid } of planDeletion({ guestKind: 'qemu', guests: inputs }).remove) {
          expect(inputs.find((guest) => guest.vmid === vmid)).toMatchObject({
            managed: true,
            status: 'OURS',
          });
        }
      }),
    );
  });

  it('removes a base template only after removing all its linked clones', async () => {
    let removedWithClones = 0;
    await fc.assert(
      fc.property(guests, (inputs) => {
        const { remove } = planDeletion({ guestKind: 'qemu', guests: inputs });
        const removed = new Set(remove.map(({ vmid }) => vmid));
        for (const { vmid, after } of remove.filter(({ role }) => role === 'BASE')) {
          const dependents = inputs.filter(({ baseVmid, status }) => baseVmid === vmid && status !== 'GONE');
          expect(
            dependents.every((guest) => removed.has(guest.vmid) && after.includes(`remove-${guest.vmid}`)),
          ).toBe(true);
          const children = inputs.find((guest) => guest.vmid === vmid)?.children ?? [];
          expect(children.every((child) => removed.has(child))).toBe(true);
          if (dependents.length > 0) removedWithClones += 1;
        }
      }),
      { numRuns: 500 },
    );
    expect(removedWithClones).toBeGreaterThan(50);
  });
});
