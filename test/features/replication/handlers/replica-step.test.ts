/** Tests that every planned field reaches the step row and the Proxmox request. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { toReplicaStepSpec } from '../../../../src/features/replication/handlers/replica-step.ts';
import { planReplication } from '../../../../src/features/replication/plan/planner.ts';
import type { PlannedStep } from '../../../../src/features/replication/plan/types.ts';
import { describeClone } from '../../../../src/guests/phases/clone.ts';
import { computeChange } from '../../../../src/guests/phases/configure.ts';
import { describeMigration } from '../../../../src/guests/phases/migrate.ts';
import { toNewStep } from '../../../../src/guests/step-spec.ts';
import { readCloneState } from '../../../../src/guests/step-state.ts';
import { toRowKind } from '../../../../src/inventory/template-rows.ts';
import type { StepRow } from '../../../../src/jobs/rows.ts';
import { createVault } from '../../../../src/lib/vault.ts';
import { vary } from '../plan/support/plan-case.ts';
import { planInput } from '../plan/support/plan-input.ts';
import { buildStep } from '../support/rows.ts';

const vmid = 4711;

/** Converts a planned step to its database row. */
function toRow(planned: PlannedStep): StepRow {
  const {
    kind,
    token,
    parameters = '',
    ...columns
  } = { ...toNewStep(toReplicaStepSpec(planned, 'token')), runId: 1, clusterId: 'lab' };
  const row = { ...buildStep(), kind: kind ?? 'REMOVE', token, parameters, vmid };
  return Object.assign(row, { ...columns, vmid });
}

async function check(test: (planned: PlannedStep, row: StepRow) => void): Promise<void> {
  const withLimit = fc.tuple(planInput, fc.option(fc.integer({ min: 1, max: 9 }), { nil: undefined }));
  await fc.assert(
    fc.property(withLimit, ([input, bandwidthLimit]) => {
      const policy = { ...input.policy, bandwidthLimit };
      for (const planned of planReplication(vary(input, { policy })).steps) test(planned, toRow(planned));
    }),
    { numRuns: 300 },
  );
}

describe('a replica step', () => {
  it('sends the planned parameters in its clone request', async () => {
    await check((planned, row) => {
      const { cloneSourceNode, cloneSourceVmid, guestKind, clone, name, bandwidthLimit, sourceGeneration } =
        planned;
      const address = { kind: guestKind, node: cloneSourceNode, vmid: cloneSourceVmid };
      const config = { template: true, tags: [], digest: '', protection: false, disks: [], options: {} };
      const { newid, description, ...requested } = describeClone(
        row,
        {
          address,
          config,
          generation: sourceGeneration,
        },
        createVault(undefined),
      );
      expect(newid).toBe(vmid);
      expect(description).toContain(`source=${planned.sourceVmid} generation=${sourceGeneration}`);
      const { target, storage, format } = clone;
      expect(requested).toEqual({ full: true, name, target, storage, format, bwlimit: bandwidthLimit });
    });
  });

  it('sends the planned parameters in its migration request', async () => {
    await check((planned, row) => {
      const { migrate, bandwidthLimit, targetNode } = planned;
      const { target = targetNode, targetStorage } = migrate ?? {};
      expect(describeMigration(row)).toEqual({ target, targetStorage, bwlimit: bandwidthLimit });
      expect(readCloneState(row).recipe.cloneTarget).toBe(migrate === undefined);
    });
  });

  it('ejects CD media and removes guest options as specified in the plan', async () => {
    await check(({ prepare }, row) => {
      const drives = Object.fromEntries(
        prepare.detach.map((drive) => [drive, 'local:iso/x.iso,media=cdrom']),
      );
      const keys = Object.fromEntries(prepare.remove.map((key) => [key, '1']));
      const options = { ...drives, ...keys };
      const change = computeChange({ options, tags: [], protection: false }, readCloneState(row).recipe);
      expect(Object.keys(change?.set ?? {}).sort()).toEqual([...prepare.detach].sort());
      expect([...(change?.remove ?? [])].sort()).toEqual([...prepare.remove].sort());
    });
  });

  it('stores the planned values in its database row', async () => {
    await check((planned, row) => {
      const { sourceVmid, sourceNode, sourceGeneration, cloneSourceVmid, cloneSourceNode, targetNode } =
        planned;
      const { targetStorage, method, name, classId, replacesVmid, storages } = planned;
      const fields = {
        sourceVmid,
        sourceNode,
        sourceGeneration,
        cloneSourceVmid,
        cloneSourceNode,
        targetNode,
      };
      const extraFields = { targetStorage, method, name, classId, replacesVmid };
      expect(row).toMatchObject({ ...fields, ...extraFields, guestKind: toRowKind(planned.guestKind) });
      expect(readCloneState(row).recipe.storages).toEqual(storages);
    });
  });
});
