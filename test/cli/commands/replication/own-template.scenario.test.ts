import { expect, test } from 'vitest';
import { minute, nodes, openFollowedCluster } from '../../../app/support/followed-cluster.ts';
import { confirmCommand, withServer } from '../../../campaigns/fault/support/printed-commands.ts';
import { buildTemplate, original } from '../../../campaigns/fault/sweep/world.ts';

test('template recover waits for its own replicas, and not for those of other templates', async () => {
  const cluster = await openFollowedCluster();
  const orphans = cluster.listTemplates(original.name).slice(1);
  await cluster.change({ do: 'remove-guest', vmid: original.vmid, task: true });
  await cluster.wait(minute);
  const disks = [{ key: 'scsi0', storage: 'data', size: '500G', data: '500G' }];
  const guest = { ...buildTemplate({ vmid: 9500, name: 'large' }), disks };
  cluster.beforeRequest('/clone', [{ do: 'add-guest', guest }, { do: 'broadcast' }]);

  const outcome = await withServer(
    { request: (operation) => cluster.installation.request(operation, 5000) },
    (url) => confirmCommand(`template-hub template recover ${original.name} --yes`, url),
  );

  expect(outcome).toMatchObject({ code: 0, stderr: '' });
  const recovered = cluster
    .listTemplates(original.name)
    .filter(({ vmid }) => orphans.every((orphan) => orphan.vmid !== vmid));
  expect(recovered.map(({ node }) => node)).toEqual(nodes);
  expect(cluster.listNodes('large')).toEqual(['pve1']);
  expect(await cluster.readRuns()).toContainEqual(expect.objectContaining({ status: 'RUNNING' }));
});
