import { expect, onTestFinished, test } from 'vitest';
import { createClassService } from '../../../../src/features/classes/service.ts';
import { silentLogger } from '../../../support/environment/environment.ts';
import { openSites } from '../../links/support/two-sites.ts';

/** Fills cluster south with link copies and their replicas, and creates a class there. */
async function open(isReplica: boolean) {
  const lab = await openSites({ policy: {} });
  onTestFinished(() => lab.close());
  const server = lab.boot();
  await lab.settle(server);
  const clusterId = 'south';
  const { template } = lab.store.prisma;
  const classes = createClassService({ ...server, random: lab.random, logger: silentLogger });
  const drive = async <Result>(promise: Promise<Result>) => {
    await lab.drive(promise);
    return promise;
  };
  const where = { clusterId, kind: 'QEMU' } as const;
  const { id, vmid } = await template.findFirstOrThrow({
    where: { ...where, isReplica, sourceVmid: { not: null } },
  });
  const { vmid: sourceVmid } = await template.findFirstOrThrow({
    where: { ...where, isReplica: false, id: { not: id } },
  });
  const { id: classId } = await drive(classes.createClass({ name: 'Linux', clusterId, sourceVmid }));
  return {
    registered: { isClassTemplate: true, classId, sourceVmid, sourceClusterId: null },
    register: (writeMarker: boolean) =>
      drive(classes.registerClassTemplate({ classId, vmid, sourceVmid, writeMarker })),
    read: () => template.findUniqueOrThrow({ where: { id } }),
    scan: () => drive(server.replicator.scan(clusterId)),
  };
}

test.each([
  ['a link copy', false],
  ['a replica', true],
])('%s becomes a class base only if its marker is replaced', async (_title, isReplica) => {
  const { register, registered, read, scan } = await open(isReplica);
  const { buildId, sourceVmid } = await read();
  await expect.soft(register(false)).rejects.toMatchObject({ code: 'INVALID_INPUT', field: ['writeMarker'] });
  await scan();
  expect.soft(await read()).toMatchObject({ buildId, sourceVmid, classId: null });

  expect((await register(true)).template).toMatchObject(registered);
  await register(false);
  await scan();
  expect(await read()).toMatchObject(registered);
});
