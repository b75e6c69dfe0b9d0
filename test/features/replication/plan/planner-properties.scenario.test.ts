import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  findNodeExclusion,
  findTemplateExclusion,
} from '../../../../src/features/placements/policy/selection.ts';
import { planReplication } from '../../../../src/features/replication/plan/planner.ts';
import type { PlannedStep } from '../../../../src/features/replication/plan/types.ts';
import { isThinStorage } from '../../../../src/guests/preconditions/storage.ts';
import { unknownFacts } from '../../../../src/inventory/cluster-facts.ts';
import { failedAttempt } from '../../../support/failed-attempt.ts';
import { nextValue } from '../../../support/next-value.ts';
import { propertyRuns } from '../../../support/property-runs.ts';
import { applyPlan } from './support/apply-plan.ts';
import { vary, type CaseInput } from './support/plan-case.ts';
import { names, planInput } from './support/plan-input.ts';

async function check(test: (planned: CaseInput) => void): Promise<void> {
  await fc.assert(fc.property(planInput, test), { numRuns: propertyRuns(400) });
}

const pairOf = ({ sourceVmid, targetNode }: PlannedStep) => `${sourceVmid}/${targetNode}`;

const toPair = ({ sourceVmid, targetNode }: PlannedStep) => `${sourceVmid} ${targetNode}`;

describe('planReplication', () => {
  it('replicates only originals and class base templates', async () => {
    await check((planned) => {
      const replicas = new Set([
        ...planned.observation.templates
          .filter(({ details }) => details?.marker?.kind === 'replica')
          .map(({ vmid }) => vmid),
        ...(planned.given.rows ?? []).map(({ vmid }) => vmid),
      ]);
      for (const { sourceVmid } of planReplication(planned).steps) expect(replicas).not.toContain(sourceVmid);
    });
  });

  it('plans at most one step per placement', async () => {
    await check((planned) => {
      const plan = planReplication(planned);
      const pairs = plan.steps.map(pairOf);
      expect(new Set(pairs).size).toBe(pairs.length);
      for (const { sourceVmid, targetNode } of planned.running)
        expect(pairs).not.toContain(`${sourceVmid}/${targetNode}`);
      const present = plan.placements.filter(({ status }) => status === 'PRESENT');
      for (const { sourceVmid, node } of present) expect(pairs).not.toContain(`${sourceVmid}/${node}`);
    });
  });

  it('returns exactly one placement for each template on each node', async () => {
    await check((planned) => {
      const plan = planReplication(planned);
      const pairs = plan.placements.map(({ sourceVmid, node }) => `${sourceVmid}/${node}`);
      expect(new Set(pairs).size).toBe(pairs.length);
      const open = plan.placements
        .filter(({ method }) => method)
        .map(({ sourceVmid, node }) => `${sourceVmid}/${node}`);
      expect(open.sort()).toEqual(plan.steps.map(pairOf).sort());
      for (const { status, reason } of plan.placements) {
        if (status === 'BLOCKED' || status === 'EXCLUDED') expect(reason?.message).toBeTruthy();
      }
    });
  });

  it('respects the policy and the request scope', async () => {
    await check((planned) => {
      const { policy, request, observation } = planned;
      for (const step of planReplication(planned).steps) {
        const source = observation.templates.find(({ vmid }) => vmid === step.sourceVmid);
        expect(findNodeExclusion(policy, step.targetNode)).toBeUndefined();
        expect(step.classId).toBeUndefined();
        if (source) {
          expect(findTemplateExclusion(policy, source, request !== undefined)).toBeUndefined();
        }
        expect(request?.vmids ?? [step.sourceVmid]).toContain(step.sourceVmid);
        expect(request?.nodes ?? [step.targetNode]).toContain(step.targetNode);
      }
    });
  });

  it('uses only nodes that are online and templates that the scan found', async () => {
    await check((planned) => {
      const plan = planReplication(planned);
      const { nodes, templates } = planned.observation;
      const online = nodes
        .filter(({ state, listed }) => state === 'ONLINE' && listed)
        .map(({ name }) => name);
      for (const { targetNode, cloneSourceVmid } of plan.steps) {
        expect(online).toContain(targetNode);
        expect(templates.find(({ vmid }) => vmid === cloneSourceVmid)?.isRead).toBe(true);
      }
      for (const { vmid } of plan.removals) {
        const removed = templates.find((item) => item.vmid === vmid);
        expect(removed?.isRead).toBe(true);
        expect(removed?.details?.marker?.kind).toBe('replica');
      }
    });
  });

  it('never removes an original that still has copies', async () => {
    const removalState = fc.record({
      isBlocked: fc.boolean(),
      isRenamed: fc.boolean(),
      isPending: fc.boolean(),
    });
    await fc.assert(
      fc.property(planInput, fc.iterator(removalState, { minLength: Infinity }), (planned, coins) => {
        const { templates } = planned.observation;
        const pendingRemovals = templates.flatMap(({ vmid, name }) => {
          const { isBlocked, isRenamed, isPending } = nextValue(coins);
          const about = { generation: 'a', family: 'x', version: '1', tags: '', removeAfter: new Date(0) };
          const original = { ...about, vmid, name: isRenamed ? 'another' : name };
          return isPending
            ? [
                isBlocked
                  ? { ...original, blocker: { code: 'IN_GRACE_PERIOD' as const, message: '' } }
                  : original,
              ]
            : [];
        });
        const { removals, deferredRemovals } = planReplication({ ...planned, pendingRemovals });
        const without = planReplication(planned);
        expect(removals.filter(({ original }) => !original)).toEqual(without.removals);
        for (const { vmid, name } of removals.filter(({ original }) => original)) {
          const found = pendingRemovals.find((item) => item.vmid === vmid);
          expect(found).toMatchObject({ name });
          expect(found).not.toHaveProperty('blocker');
          const guest = templates.find((item) => item.vmid === vmid);
          expect(guest?.details?.marker).toBeUndefined();
          expect(templates.some(({ details }) => details?.marker?.source === vmid)).toBe(false);
          expect(deferredRemovals.some((retained) => retained.vmid === vmid)).toBe(false);
        }
      }),
      { numRuns: propertyRuns(400) },
    );
  });

  it('plans only copies that fit on the target storage', async () => {
    await check((planned) => {
      const { storages } = planned.observation;
      const { overcommit = Number.POSITIVE_INFINITY } = planned.policy;
      const written = new Map<string, number>();
      for (const step of planReplication(planned).steps) {
        if (step.targetStorage === undefined) continue;
        const target = storages.find(
          ({ node, name }) => node === step.targetNode && name === step.targetStorage,
        );
        const key = target?.shared ? step.targetStorage : `${step.targetNode}/${step.targetStorage}`;
        written.set(key, (written.get(key) ?? 0) + step.bytes);
      }
      for (const [key, bytes] of written) {
        const free = storages.filter(
          (item) => (item.shared ? item.name : `${item.node}/${item.name}`) === key,
        );
        const freeBytes = Math.min(...free.map(({ available = 0 }) => available));
        const thin = free.some(isThinStorage);
        expect(bytes).toBeLessThanOrEqual(thin ? freeBytes * overcommit : freeBytes);
      }
    });
  });

  it('blocks a copy only if the available information shows that Proxmox would reject it', async () => {
    await check((planned) => {
      const { facts = unknownFacts, observation } = planned;
      for (const step of planReplication(planned).steps) {
        const copy = observation.templates.find(({ vmid }) => vmid === step.cloneSourceVmid);
        const { needs, disks = [] } = copy?.details ?? {};
        const keys = needs?.devices.map(({ key }) => key) ?? [];
        expect(facts.maintenance).not.toContain(step.targetNode);
        if (step.migrate) expect(keys).not.toContain('serial0');
        if (step.migrate || !facts.isRoot) expect(keys).not.toContain('usb0');
        const may = (path: string, privilege: string) =>
          facts.isRoot || (facts.privileges.get(path)?.has(privilege) ?? true);
        if (keys.includes('hostpci0')) expect(may('/mapping/pci/gpu', 'Mapping.Use')).toBe(true);
        if (disks.some(({ hostDrive }) => hostDrive)) expect(may('/', 'Sys.Console')).toBe(true);
        const lost = disks.some(({ storage }) => storage === 'oldnfs') && facts.missingStorages.size > 0;
        expect(lost).toBe(false);
        if (step.prepare.remove.includes('hookscript')) expect(facts.isRoot).toBe(true);
      }
      const unknown = planReplication({ ...planned, facts: undefined });
      const codes = unknown.placements.map(({ reason }) => reason?.code);
      for (const code of ['PRIVILEGE_MISSING', 'SOURCE_ISO_LOST', 'NODE_IN_MAINTENANCE'] as const)
        expect(codes).not.toContain(code);
    });
  });

  it('reports placement warnings only if a copy is planned', async () => {
    await check((planned) => {
      for (const { method, warnings, status } of planReplication(planned).placements) {
        if (warnings) expect(method).toBeDefined();
        if (method) expect(['WAITING', 'OUTDATED']).toContain(status);
      }
    });
  });

  it('does not plan a failed copy again at once unless conditions have changed or a retry was requested', async () => {
    await check((planned) => {
      const { steps } = planReplication(planned);
      const failures = steps.map(({ sourceVmid, targetNode: node, inputs }) =>
        failedAttempt({ sourceVmid, node, inputs, failedAt: planned.observation.at }),
      );
      // Skipped copies leave free space, so other steps may appear.
      const pairs = new Set(steps.map(toPair));
      const again = planReplication({ ...planned, failures }).steps;
      expect(again.filter((step) => pairs.has(toPair(step)))).toEqual([]);
      const retry = { ...planned.request, retry: true };
      if (planned.request)
        expect(planReplication({ ...planned, failures, request: retry }).steps).toEqual(
          steps.map((step) => ({ ...step, inputs: { ...step.inputs, failures: 1, forced: 1 } })),
        );
    });
  });

  it('does not depend on the order of its input', async () => {
    const shuffled = planInput.chain((planned) => {
      const { observation, rows = [], running = [] } = planned.given;
      const shuffle = <Value>(values: readonly Value[]) =>
        fc.shuffledSubarray([...values], { minLength: values.length, maxLength: values.length });
      return fc
        .tuple(
          shuffle(observation.nodes),
          shuffle(observation.storages),
          shuffle(observation.templates),
          shuffle(rows),
          shuffle(running),
        )
        .map(([nodes, storages, templates, otherRows, otherRunning]) => [
          planned,
          vary(planned, {
            observation: { ...observation, nodes, storages, templates },
            rows: otherRows,
            running: otherRunning,
          }),
        ]);
    });
    await fc.assert(
      fc.property(shuffled, ([item, other]) => {
        if (item && other) expect(planReplication(other)).toEqual(planReplication(item));
      }),
      { numRuns: propertyRuns(300) },
    );
  });

  it('converges to an empty plan over repeated runs without creating duplicate replicas', async () => {
    await check((planned) => {
      const created: string[] = [];
      let observation = planned.observation;
      // A replica can enable a route that the original lacks, so allow one run per node.
      for (let pass = 0; pass < names.length; pass += 1) {
        const plan = planReplication(vary(planned, { observation }));
        created.push(...plan.steps.map(pairOf));
        observation = applyPlan(observation, plan);
      }
      const last = planReplication(vary(planned, { observation }));
      expect([last.steps, last.removals]).toEqual([[], []]);
      expect(new Set(created).size).toBe(created.length);
    });
  });

  it('creates no duplicates after the database is lost', async () => {
    await check((planned) => {
      const marked = vary(planned, { rows: [], running: [] });
      const before = planReplication(marked).steps.map(pairOf);
      const settled = applyPlan(planned.observation, planReplication(marked));
      const after = planReplication(vary(marked, { observation: settled })).steps.map(pairOf);
      expect(after.filter((pair) => before.includes(pair))).toEqual([]);
    });
  });
});
