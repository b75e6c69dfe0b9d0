import { describe, expect, it } from 'vitest';
import type { ProblemCode } from '../../../../src/domain/problem-codes.ts';
import type { FailedAttempt } from '../../../../src/features/placements/index.ts';
import { planReplication } from '../../../../src/features/replication/plan/planner.ts';
import type { PlanInput } from '../../../../src/features/replication/plan/types.ts';
import { unknownFacts } from '../../../../src/inventory/cluster-facts.ts';
import { failedAttempt } from '../../../support/failed-attempt.ts';
import { cluster, gibibyte, input, template } from './support/observed.ts';

const disk = (size: string) => ({ scsi0: `thin:base-100-disk-0,size=${size}`, smbios1: 'uuid=100' });

function buildInput(
  more: Partial<Parameters<typeof input>[1]> = {},
  observation = cluster(original()),
): PlanInput {
  const facts = { ...unknownFacts, permissions: { '/vms': { 'VM.Allocate': true } } };
  return input(observation, { facts, policy: { nodes: { include: ['pve2'] } }, ...more });
}

function original(more: { digest?: string; config?: Record<string, string> } = {}) {
  const item = template({ vmid: 100, node: 'pve1', config: more.config ?? disk('10G') });
  return item.details ? { ...item, details: { ...item.details, digest: more.digest ?? 'd' } } : item;
}

/** Builds a failure of the first planned step. */
function buildFailure(planned: PlanInput, code: ProblemCode = 'FORBIDDEN'): FailedAttempt {
  const [step] = planReplication(planned).steps;
  if (step === undefined) throw new Error('The plan has no steps');
  const { sourceVmid, targetNode, inputs } = step;
  return failedAttempt({ sourceVmid, node: targetNode, code, inputs, failedAt: planned.observation.at });
}

function retries(now: PlanInput, past = buildFailure(buildInput())): boolean {
  return planReplication({ ...now, failures: [past] }).steps.length > 0;
}

describe('a copy that has just failed', () => {
  it('is not retried if nothing has changed', () => {
    const plan = planReplication({ ...buildInput(), failures: [buildFailure(buildInput())] });
    expect(plan.steps).toEqual([]);
    const [, placement] = plan.placements;
    expect(placement).toMatchObject({ status: 'FAILED', reason: { code: 'PREVIOUSLY_REJECTED' } });
  });

  it('is not retried because the template got a tag or a name, as it does when a channel moves to it', () => {
    const config = { ...disk('10G'), tags: 'channel-latest', name: 'alias', description: 'Renamed' };
    expect(retries(buildInput({}, cluster(original({ digest: 'other', config }))))).toBe(false);
  });

  it('is retried on explicit request', () => {
    expect(retries({ ...buildInput(), request: { retry: true } })).toBe(true);
    expect(retries({ ...buildInput(), request: {} })).toBe(false);
  });

  it('is retried if the template, policy, storages or privileges change', () => {
    for (const config of [
      disk('20G'),
      { ...disk('10G'), memory: '4096' },
      { ...disk('10G'), ide2: 'none,media=cdrom' },
    ])
      expect(retries(buildInput({}, cluster(original({ digest: 'other', config }))))).toBe(true);
    expect(retries(buildInput({ policy: { nodes: { include: ['pve2'] }, bandwidthLimit: 9 } }))).toBe(true);
    const { storages, ...observation } = cluster(original());
    const changed = storages.map((item) => ({ ...item, content: [...item.content, 'snippets'] }));
    expect(retries(buildInput({}, { ...observation, storages: changed }))).toBe(true);
    const facts = {
      ...unknownFacts,
      permissions: { '/vms': { 'VM.Allocate': true }, '/': { 'Mapping.Use': true } },
    };
    expect(retries(buildInput({ facts }))).toBe(true);
  });

  it('is not retried if only irrelevant details change', () => {
    const { storages, ...observation } = cluster(original());
    const fuller = storages.map((item) => ({ ...item, available: 700 * gibibyte }));
    expect(retries(buildInput({}, { ...observation, storages: fuller }))).toBe(false);
    expect(retries(buildInput({ facts: unknownFacts }))).toBe(false);
    const others = { '/vms': { 'VM.Allocate': true }, '/vms/4711': { 'VM.Audit': true } };
    expect(retries(buildInput({ facts: { ...unknownFacts, permissions: others } }))).toBe(false);
    const later = { nodes: { include: ['pve2'] }, schedule: '0 2 * * *', timezone: 'Europe/Vienna' };
    expect(retries(buildInput({ policy: later }))).toBe(false);
  });

  it('is retried after STORAGE_FULL once 1 GiB has been freed', () => {
    const past = buildFailure(buildInput(), 'STORAGE_FULL');
    const { storages, ...observation } = cluster(original());
    const withExtraSpace = (bytes: number) =>
      storages.map((item) => ({ ...item, available: 900 * gibibyte + bytes }));
    const now = (bytes: number) => buildInput({}, { ...observation, storages: withExtraSpace(bytes) });
    expect(retries(now(gibibyte - 1), past)).toBe(false);
    expect(retries(now(gibibyte), past)).toBe(true);
    expect(retries(now(2 * gibibyte), past)).toBe(true);
    expect(retries(now(2 * gibibyte), buildFailure(buildInput(), 'FORBIDDEN'))).toBe(false);
  });

  it('is not retried after STORAGE_FULL if the previous or current free space is unknown', () => {
    const { storages, ...observation } = cluster(original());
    const silent = buildInput(
      {},
      { ...observation, storages: storages.map((item) => ({ ...item, available: undefined })) },
    );
    expect(retries(silent, buildFailure(buildInput(), 'STORAGE_FULL'))).toBe(false);
    expect(retries(buildInput(), buildFailure(silent, 'STORAGE_FULL'))).toBe(false);
  });

  it('does not block copies to other nodes', () => {
    const both = buildInput({ policy: {} });
    const { steps } = planReplication({ ...both, failures: [buildFailure(both)] });
    expect(steps.map(({ targetNode }) => targetNode)).toEqual(['pve3']);
  });
});
