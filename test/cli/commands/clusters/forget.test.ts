import { expect, onTestFinished, test } from 'vitest';
import { openDefaultStore } from '../../../support/database.ts';
import { createTempFolder, findSample, runHubInProcess } from '../../support.ts';

test('the command that an import names lists the records, and deletes them once confirmed', async () => {
  const temp = createTempFolder();
  const store = await openDefaultStore(temp.folder);
  onTestFinished(async () => {
    await store.close();
    temp.remove();
  });
  const command = ['cluster', 'forget', '10.220.15.249'];
  const imported = await runHubInProcess(['import', findSample('lab_portal')], temp);
  expect(imported.stdout).toContain(command.join(' '));

  const unconfirmed = await runHubInProcess(command, temp);
  expect(unconfirmed).toMatchObject({ code: 2, stdout: expect.stringContaining('ubuntu-22.04-template') });
  expect(await store.prisma.template.count()).toBe(36);

  expect(await runHubInProcess([...command, '--yes'], temp)).toMatchObject({ code: 0 });
  expect(await store.prisma.template.count()).toBe(8);
  expect(await store.prisma.auditEvent.findFirst({ orderBy: { id: 'desc' } })).toMatchObject({
    action: 'forgetCluster',
    outcome: 'DONE',
    input: expect.stringContaining('10.220.15.249'),
  });
});
