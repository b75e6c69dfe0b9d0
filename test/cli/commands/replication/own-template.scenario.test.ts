import { expect, test } from 'vitest';
import { minute, nodes, openFollowedCluster } from '../../../app/support/followed-cluster.ts';
import { confirmCommand, withServer } from '../../../campaigns/fault/support/printed-commands.ts';
import { buildTemplate, original } from '../../../campaigns/fault/sweep/world.ts';

test('template recover waits for its own replicas, and not for those of other templates', async () => {
  const cluster = await openFollowedCluster();
  const orphans = cluster.listTemplates(original.name).slice(1);
  await cluster.change({ do: 'remove-guest', vmid: original.vmid, task: true });
  await cluster.wait(minute);
  let hasOtherRun = false;
  const request: typeof cluster.installation.request = async (operation) => {
    // The other template's run is queued just before the command looks for runs to follow.
    if (!hasOtherRun && operation.query.includes('replicationRuns')) {
      hasOtherRun = true;
      await cluster.startLongRun({ gibibytes: 100 });
    }
    return cluster.installation.request(operation, 5000);
  };

  const outcome = await withServer({ request }, (url) =>
    confirmCommand(`template-hub template recover ${original.name} --yes`, url),
  );

  expect(outcome).toMatchObject({ code: 0, stderr: '' });
  const recovered = cluster
    .listTemplates(original.name)
    .filter(({ vmid }) => orphans.every((orphan) => orphan.vmid !== vmid));
  expect(recovered.map(({ node }) => node)).toEqual(nodes);
  expect(cluster.listNodes()).toEqual(nodes);
  expect(cluster.listNodes('large')).toEqual(['pve1']);
  expect(await cluster.readRuns()).toContainEqual(expect.objectContaining({ status: 'RUNNING' }));
});

test('template recover ends only when the bad image has lost the name', async () => {
  const cluster = await openFollowedCluster();
  const destroy = { do: 'remove-guest', vmid: original.vmid, task: true } as const;
  await cluster.change(destroy, { do: 'add-guest', guest: buildTemplate(original, { image: 'bad' }) });
  await cluster.wait(4 * minute);
  const kept = cluster.listGuests().find(({ name }) => name.startsWith('previous-'));
  await cluster.change(destroy);
  await cluster.wait(minute);
  const request: typeof cluster.installation.request = (operation) =>
    cluster.installation.request(operation, 2000);

  const outcome = await withServer({ request }, (url) =>
    confirmCommand(`template-hub template recover ${original.name} --from ${kept?.vmid} --yes`, url),
  );

  expect(outcome).toMatchObject({ code: 0, stderr: '' });
  expect(cluster.listTemplates(original.name).map(({ image }) => image)).toEqual(
    nodes.map(() => 'subject/scsi0'),
  );
});
