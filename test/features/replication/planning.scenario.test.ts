/** Regression tests for templates that were cloned again in every run or silently skipped. */
import { afterEach, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { openCliEnvironment, type CliEnvironment } from '../../support/environment/cli-environment.ts';

// These tests execute complete runs over HTTPS.

let scenario: CliEnvironment | undefined;

afterEach(() => scenario?.close());

async function open(...inputs: Parameters<typeof openCliEnvironment>): Promise<CliEnvironment> {
  scenario = await openCliEnvironment(...inputs);
  return scenario;
}

/** Counts clone and migration tasks, regardless of outcome. */
function countCopies({ state }: CliEnvironment): { clones: number; migrations: number } {
  const { tasks } = state();
  const count = (type: string) => tasks.filter((task) => task.type === type).length;
  return { clones: count('qmclone'), migrations: count('qmigrate') };
}

/** Runs replication three times and returns the exit codes. */
async function runThrice({ hub }: CliEnvironment): Promise<(number | null)[]> {
  const codes = [];
  for (let run = 0; run < 3; run += 1) codes.push((await hub('replicate', 'run')).code);
  return codes;
}

function replicas({ state }: CliEnvironment) {
  return state().guests.filter(({ vmid }) => vmid < 9000);
}

const planSchema = z.array(
  z.object({
    lines: z.array(
      z.object({
        sourceVmid: z.int(),
        targetNode: z.string(),
        state: z.string(),
        method: z.string().nullable(),
        reasonCode: z.string().nullable(),
        reason: z.string().nullable(),
        warnings: z.array(z.object({ code: z.string(), message: z.string() })),
      }),
    ),
  }),
);

/** Returns the placements that are not synced. */
async function plan({ hubJson }: CliEnvironment, ...args: string[]) {
  const [only] = planSchema.parse(await hubJson('replicate', 'plan', ...args));
  return (only?.lines ?? []).filter(({ state }) => state !== 'PRESENT');
}

const stepsSchema = z.object({
  steps: z.array(
    z.object({
      vmid: z.int().nullable(),
      phase: z.string(),
      attempts: z.int(),
      errorCode: z.string().nullable(),
      errorMessage: z.string().nullable(),
    }),
  ),
});

async function listSteps({ hubJson }: CliEnvironment, run: number) {
  return stepsSchema.parse(await hubJson('replicate', 'status', String(run))).steps;
}

describe('replication between different storage types', () => {
  it('copies a qcow2 template to LVM-thin storage only once across three runs', async () => {
    const lab = await open('different-storages');
    expect(await runThrice(lab)).toEqual([0, 0, 0]);
    expect(countCopies(lab)).toEqual({ clones: 1, migrations: 1 });
    expect(replicas(lab)).toMatchObject([
      { node: 'pve2', template: true, config: { scsi0: expect.stringMatching(/^data2:base-/) } },
    ]);
  });
});

describe('replication of templates that depend on host resources', () => {
  it.each([
    ['mapped-gpu', 'PRIVILEGE_MISSING', 'Mapping.Use on /mapping/pci/gpu'],
    ['iso-on-removed-storage', 'SOURCE_ISO_LOST', 'sata0'],
  ])(
    'blocks a template that Proxmox would reject (fixture: %s, reason: %s)',
    async (world, code, expected) => {
      const lab = await open(world);
      expect(await plan(lab)).toMatchObject([
        { state: 'BLOCKED', reasonCode: code, reason: expect.stringContaining(expected) },
      ]);
      expect(await runThrice(lab)).toEqual([1, 1, 1]);
      expect(countCopies(lab)).toEqual({ clones: 0, migrations: 0 });
    },
  );

  it('is reported as blocked by the "doctor" command', async () => {
    const lab = await open('host-serial-port');
    const { stdout } = await lab.hub('doctor');
    expect(stdout).toMatch(
      /Template 9000 cannot be copied because it uses a local device on node pve1 \(serial0\)/,
    );
  });

  it('copies a template that uses a mapped device if Mapping.Use is granted', async () => {
    const lab = await open('mapped-gpu', {
      change: (cluster) => ({
        ...cluster,
        mappings: [{ type: 'pci', id: 'gpu', nodes: ['pve1', 'pve2'] }],
        roles: cluster.roles.map((role) => ({ ...role, privileges: [...role.privileges, 'Mapping.Use'] })),
      }),
    });
    expect(await runThrice(lab)).toEqual([0, 0, 0]);
    expect(replicas(lab)).toMatchObject([{ node: 'pve2', template: true }]);
  });

  it('succeeds with a warning if a bridge or snippet is missing on the target node', async () => {
    const lab = await open('bridge-and-snippet');
    const codes = (await plan(lab)).map(({ sourceVmid, warnings }) => [
      sourceVmid,
      ...warnings.map(({ code }) => code),
    ]);
    expect(codes).toEqual([[9000, 'BRIDGE_MISSING'], [9001, 'SNIPPET_MISSING'], [9002]]);
    expect(await runThrice(lab)).toEqual([0, 0, 0]);
    expect(countCopies(lab)).toEqual({ clones: 3, migrations: 3 });
  });
});

describe('the replication planner', () => {
  it('skips a VMID that has a leftover volume and reports the volume once', async () => {
    const lab = await open('leftover-cloud-init-volume', {
      change: (cluster) => ({
        ...cluster,
        guests: cluster.guests.flatMap((guest) => [guest, { ...guest, vmid: 9001, name: 'other' }]),
      }),
    });
    expect(await runThrice(lab)).toEqual([0, 0, 0]);
    expect(countCopies(lab)).toEqual({ clones: 2, migrations: 2 });
    const steps = await listSteps(lab, 1);
    expect(new Set(steps.map(({ vmid }) => vmid))).toEqual(new Set([101, 102]));
    const advice = steps.filter(({ errorMessage }) =>
      errorMessage?.includes('pvesm free local-lvm:vm-100-cloudinit'),
    );
    expect(advice).toMatchObject([{ phase: 'DONE', errorCode: 'UNREFERENCED_VOLUMES' }]);
  });

  it('warns when it overcommits a 100 GiB thin pool with a sparse 200 GiB disk', async () => {
    const lab = await open('oversized-thin-disk');
    expect(await plan(lab)).toMatchObject([
      { state: 'WAITING', warnings: [{ code: 'OVERCOMMITTED' }, { code: 'OVERCOMMITTED' }] },
    ]);
    expect(await runThrice(lab)).toEqual([0, 0, 0]);
    expect(replicas(lab)).toMatchObject([{ node: 'pve2', template: true }]);
  });
});
