import { assert, onTestFinished } from 'vitest';
import { createClassService } from '../../../../src/features/classes/service.ts';
import { listAcl } from '../../../../src/proxmox/endpoints/access.ts';
import { createTestEnvironment, silentLogger } from '../../../support/environment/environment.ts';
import { createRequestWatch } from '../../../support/environment/request-watch.ts';
import { buildClassWorld, clusterId, createGuestInput, original, user } from './class-world.ts';

export const handMade = 9100;

/** Deploys a class with running guests. Later requests stay queued until `run` is called. */
export async function openClass({ teacherOnly = false } = {}) {
  const watch = createRequestWatch();
  const world = buildClassWorld({ nodes: 1, bytes: 2 ** 20 });
  const [cluster] = world.clusters;
  cluster?.users?.push({ id: 'ada@pve' }, { id: 'bob@pve' });
  cluster?.guests?.push({
    ...createGuestInput(handMade, { storage: 'data', bytes: 2 ** 20 }),
    template: true,
  });
  const environment = await createTestEnvironment({
    ...watch,
    world,
    runAtStart: false,
    isTrusted: false,
    attempts: 2,
  });
  onTestFinished(() => environment.close());
  const { simulator, random, clock } = environment;
  const { control } = simulator;
  const { prisma } = environment.store;
  const drive = <Result>(promise: Promise<Result>) => environment.drive(promise).then(() => promise);
  const server = environment.boot();
  const classes = createClassService({ ...server, random, logger: silentLogger });
  const run = async () => {
    const worker = environment.boot();
    await environment.settle(worker);
    await drive(worker.jobs.stop());
  };
  const set = (vmid: number, config: Record<string, string | null>) =>
    control({ do: 'set-guest', vmid, config });
  await set(original, { net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0' });
  await drive(server.replicator.scan(clusterId));
  const { id: classId } = await drive(
    classes.createClass({
      name: 'Linux',
      clusterId,
      sourceVmid: original,
      students: 1,
      teacherMachine: teacherOnly,
    }),
  );
  const request = { classId, trigger: 'COMMAND', confirm: 'Linux' } as const;
  await drive(classes.deployClass({ classId, trigger: 'COMMAND', teacherOnly }));
  await run();
  const { vmid, baseVmid } = await prisma.classMachine.findFirstOrThrow({
    where: { role: teacherOnly ? 'TEACHER' : 'STUDENT' },
  });
  const client = server.clients.get(clusterId);
  assert(vmid && client);
  await control({ do: 'set-guest', vmid, running: true });
  await control({ do: 'broadcast' });
  watch.clear();
  const grant = (id: string, role: string, path = `/vms/${vmid}`) =>
    control({ do: 'set-acl', acl: { path, type: 'user', id, role } });
  return {
    ...watch,
    ...server,
    client,
    random,
    classes,
    classId,
    request,
    vmid,
    base: baseVmid ?? 0,
    prisma,
    control,
    drive,
    run,
    set,
    grant,
    readConfig: (id: number) =>
      simulator.state().clusters[0]?.guests.find((guest) => guest.vmid === id)?.config,
    listAccess: async () => (await drive(listAcl(client))).map(({ path, id }) => `${path} ${id}`),
    addTask: (type: string) => {
      const now = Math.ceil(clock.now() / 1000);
      return control({
        do: 'add-task',
        task: { node: 'pve1', type, id: String(vmid), startTime: now, endTime: now, exitStatus: 'OK' },
      });
    },
    restrict: async (privileges: string[]) => {
      await control({ do: 'set-role', role: { id: 'Limited', privileges } });
      await grant(user, 'Limited');
    },
  };
}
