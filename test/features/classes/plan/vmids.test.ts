import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isInRange } from '../../../../src/domain/vmid.ts';
import { planDeployment } from '../../../../src/features/classes/plan/deployment.ts';
import { planReset } from '../../../../src/features/classes/plan/reset.ts';
import { unknownFacts } from '../../../../src/inventory/cluster-facts.ts';
import { applyPlan, createClassFacts } from '../support/facts.ts';

const draft = createClassFacts();
const deployed = applyPlan(draft, planDeployment(draft, { students: 6, teacher: true }));
const resetAll = { numbers: [], all: true, teacher: true, refreshBase: false };

const rules = fc.record({
  range: fc
    .tuple(fc.integer({ min: 9900, max: 10_150 }), fc.integer({ min: 60, max: 400 }))
    .map(([first, size]) => ({ first, last: first + size })),
  isUnique: fc.boolean(),
});
const formerVmids = fc.uniqueArray(fc.integer({ min: 10_010, max: 10_200 }), { maxLength: 30 });

test('a reset gives each guest its own VMID that the rule allows, and keeps every VMID that it may', async () => {
  await fc.assert(
    fc.property(rules, formerVmids, (vmidRule, used) => {
      const former = new Set(vmidRule.isUnique ? used : []);
      const facts = { ...deployed, cluster: { ...unknownFacts, vmidRule }, formerVmids: former };
      const { create, remove } = planReset(facts, resetAll);
      expect(new Set(create.map(({ vmid }) => vmid)).size).toBe(7);
      for (const { vmid = 0, after = [] } of create) {
        const old = remove.find(({ key }) => after.includes(key))?.vmid ?? 0;
        expect(isInRange(vmid, vmidRule.range)).toBe(true);
        if (!vmidRule.isUnique && isInRange(old, vmidRule.range)) expect(vmid).toBe(old);
        else expect(facts.taken.has(vmid) || former.has(vmid)).toBe(false);
      }
    }),
  );
});

test('without a rule, only a range that the user did not choose is left when it runs out', () => {
  const request = { students: 150, teacher: false };
  const automatic = { ...deployed, spec: { ...deployed.spec, isRangeAutomatic: true } };
  expect(planDeployment(automatic, request).newRange).toEqual({ first: 10_100, last: 10_399 });
  expect(() => planDeployment(deployed, request)).toThrow(
    expect.objectContaining({ code: 'VMID_RANGE_TOO_SMALL' }),
  );
});
