/** Tests cluster changes that are made during a copy and reverted later. */
import { afterEach, expect, test } from 'vitest';
import type { ControlStepInput } from '../../../../src/simulator/control/schema.ts';
import { createTestEnvironment, type TestEnvironment } from '../../../support/environment/environment.ts';
import { buildWorld, user } from '../support/small-world.ts';

const world = buildWorld({ nodes: 2, local: 1, shared: 0 });
const storages = world.clusters.flatMap((item) => item.storages ?? []);

let environment: TestEnvironment | undefined;

afterEach(() => environment?.close());

const whole = { path: '/', type: 'user' as const, id: user, role: 'Administrator' };
const less = { ...whole, role: 'PVEAdmin' };

const changes: readonly (readonly [string, string, ControlStepInput[], ControlStepInput[]])[] = [
  [
    'adding a host device',
    'clone',
    [{ do: 'set-guest', vmid: 9000, config: { usb0: 'host=046d:c52b' } }],
    [{ do: 'set-guest', vmid: 9000, config: { usb0: null } }],
  ],
  [
    'revoking a privilege',
    'migrate',
    [
      {
        do: 'set-role',
        role: { id: 'Auditor', privileges: ['VM.Audit', 'VM.Allocate', 'Sys.Audit', 'Datastore.Audit'] },
      },
      { do: 'set-acl', acl: { ...less, role: 'Auditor' } },
      { do: 'remove-acl', acl: whole },
    ],
    [
      { do: 'set-acl', acl: whole },
      { do: 'remove-acl', acl: { ...less, role: 'Auditor' } },
    ],
  ],
];

const contentOff: (typeof changes)[number] = [
  'disabling images on the storage',
  'migrate',
  storages.map((storage) => ({ do: 'set-storage', storage: { ...storage, content: ['iso'] } })),
  storages.map((storage) => ({ do: 'set-storage', storage })),
];

test.each([...changes, contentOff])(
  'if %s causes a copy to fail, the copy is retried once that change is reverted',
  async (_title, action, begin, end) => {
    let isDue = true;
    let silence = 0;
    const lab = await createTestEnvironment({
      world,
      injectFaults: (next) => async (request) => {
        if (isDue && request.method === 'POST' && request.path.endsWith(`/${action}`)) {
          isDue = false;
          silence = 12;
          for (const step of begin) await lab.simulator.control(step);
        }
        // After the rejection, Proxmox is unreachable for several client retries.
        if (request.method === 'GET' && silence > 0) {
          silence -= 1;
          return { status: 595, reason: 'No route to host', body: '' };
        }
        return next(request);
      },
    });
    environment = lab;
    const server = lab.boot();
    await lab.settle(server);
    const first = await lab.store.prisma.replicationRun.findFirstOrThrow({ orderBy: { id: 'asc' } });
    expect(first).toMatchObject({ outcome: 'FAILED', stepsFailed: 1 });
    for (const step of end) await lab.simulator.control(step);
    // Wait for the periodic reread, because the guest list does not reveal this configuration change.
    await lab.drive(lab.clock.sleep(11 * 60_000));
    const [run] = (await lab.drive(server.replicator.request({ trigger: 'COMMAND' }))) ?? [];
    expect(await lab.drive(server.jobs.finished(run?.id ?? 0))).toMatchObject({
      outcome: 'SUCCEEDED',
      stepsDone: 1,
    });
  },
);
