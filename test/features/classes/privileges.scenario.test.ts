import { expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { roles } from '../../../src/proxmox/privileges.ts';
import { logIn, runShell } from '../../support/pveum.ts';
import { openClassEnvironment } from './support/class-environment.ts';
import { clusterId, original, user } from './support/class-world.ts';

test('a deployment reports all obstacles, and its commands grant everything that a class needs', async () => {
  const room = await openClassEnvironment({ nodes: 1, version: '9.2.11', storage: 'thin' });
  onTestFinished(() => room.close());
  const { classes, simulator, drive, finish } = room;
  await simulator.control({ do: 'set-user', user: { id: 'root@pam', password: 'secret' } });
  await simulator.control({ do: 'set-user', user: { id: 'anna@pve' } });
  await simulator.control({ do: 'set-role', role: { id: 'TemplateHub', privileges: roles.TemplateHub } });
  const asRoot = await drive(logIn(room));
  await drive(asRoot('PUT', '/access/acl', { path: '/', users: user, roles: 'TemplateHub' }));
  await drive(asRoot('PUT', '/access/acl', { path: '/', users: user, roles: 'Administrator', delete: '1' }));
  const settings = { roster: 'Anna,anna@pve', snapshot: 'clean', start: true, teacherMachine: false };
  const { id: classId } = await drive(
    classes.createClass({ name: 'Linux', clusterId, sourceVmid: original, pool: 'lab-pool', ...settings }),
  );
  const request = { classId, trigger: 'MUTATION' } as const;
  await drive(asRoot('DELETE', '/pools/lab-pool', {}));
  await drive(asRoot('POST', '/pools', { poolid: 'other' }));

  const error: unknown = await drive(classes.deployClass(request)).catch((cause: unknown) => cause);
  expect(error).toMatchObject({ code: 'POOL_NOT_FOUND', message: expect.stringContaining('VM.Snapshot') });
  for (const command of z.object({ commands: z.array(z.string()) }).parse(error).commands)
    expect(await drive(runShell(command, asRoot))).toMatchObject({ code: 0 });
  await drive(asRoot('POST', '/pools', { poolid: 'lab-pool' }));

  expect((await finish(classes.deployClass(request))).outcome).toBe('SUCCEEDED');
  expect((await finish(classes.resetStudent({ ...request, numbers: [1] }))).outcome).toBe('SUCCEEDED');
  expect(simulator.state().clusters[0]?.acl).toContainEqual(
    expect.objectContaining({ id: 'anna@pve', role: 'PVEVMUser' }),
  );
  for (const action of ['START', 'SHUTDOWN'] as const) await drive(classes.setPower({ classId, action }));
  expect(room.guests().filter(({ running }) => running)).toEqual([]);
});
