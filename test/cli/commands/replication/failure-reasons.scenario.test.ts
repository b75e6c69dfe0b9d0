/** Tests that the CLI reports the cause of a failed Proxmox task. */
import { afterEach, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { openCliEnvironment, type CliEnvironment } from '../../../support/environment/cli-environment.ts';

let scenario: CliEnvironment | undefined;

afterEach(() => scenario?.close());

type Fault = Extract<Parameters<CliEnvironment['control']>[0], { do: 'fault-on' }>['fault'];

const noPool =
  "storage migration for 'local-lvm:vm-100-disk-0' to storage 'local-lvm' failed - no such logical volume pve/data";
const runSchema = z.object({
  databaseId: z.int(),
  errorCode: z.string(),
  errorMessage: z.string(),
  steps: z.array(z.looseObject({ phase: z.string(), errorCode: z.string(), errorMessage: z.string() })),
});

/** Runs `template-hub replicate run` with an injected fault and returns its output and the recorded run. */
async function runWith(fault: Fault) {
  scenario = await openCliEnvironment('class-privileges');
  await scenario.control({ do: 'fault-on', fault });
  const { code, stdout, stderr } = await scenario.hub('replicate', 'run');
  const [{ databaseId }] = z
    .tuple([z.object({ databaseId: z.int() })])
    .parse(await scenario.hubJson('replicate', 'status', '--limit', '1'));
  const run = runSchema.parse(await scenario.hubJson('replicate', 'status', String(databaseId)));
  return { code, output: stdout + stderr, run };
}

describe('error reporting for a failed migration', () => {
  it('reports the cause from the task log instead of "migration aborted"', async () => {
    const { code, output, run } = await runWith({ kind: 'migration-breaks', when: 'early', message: noPool });
    expect(code).toBe(1);
    expect(run.errorMessage).toBe(`The migration on pve1 failed: ${noPool}`);
    expect(run.errorCode).not.toBe('STORAGE_FULL');
    expect(run.steps.map(({ errorMessage }) => errorMessage)).toEqual([run.errorMessage]);
    expect(output).toContain('no such logical volume pve/data');
    expect(output).toContain(`template-hub replicate status ${run.databaseId}`);
    for (const never of ['migration aborted', 'TASK ERROR', '<run>', 'UPID:'])
      expect(output).not.toContain(never);
  });
});

describe('error reporting for failed clone and conversion tasks', () => {
  it('states which operation failed if a guest cannot be converted to a template', async () => {
    const { run } = await runWith({ kind: 'task-fails', type: 'qmtemplate', message: 'unable to rename' });
    expect(run.errorMessage).toBe('The conversion to a template on pve2 failed: unable to rename');
  });
});
