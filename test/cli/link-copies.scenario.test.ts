/** Commands that take the name of a template which a link has sent to another cluster. */
import { expect, test } from 'vitest';
import { z } from 'zod';
import { labToEdge, openScenario } from '../support/environment/scenario.ts';

const name = 'debian-1.0.0';
const failure = z.object({ error: z.object({ code: z.string() }) });

async function openLink({ hasReplicas = true } = {}) {
  const lab = await openScenario('link', {
    links: [labToEdge],
    change: (cluster) => {
      const [first] = cluster.nodes;
      if (cluster.id !== 'lab' || !first || !hasReplicas) return cluster;
      return { ...cluster, nodes: [first, { ...first, name: 'pve2', ip: '10.0.0.12' }] };
    },
  });
  await lab.run();
  return {
    ...lab,
    copy: lab.guests('edge').find((guest) => guest.name === name)?.vmid ?? 0,
    json: (line: string) => lab.hubJson(...line.split(' ')),
    fail: async (line: string) =>
      failure.parse(JSON.parse((await lab.hub(...line.split(' '), '--json')).stderr)).error,
  };
}

test('a name means the original and not its link copy, except where the cluster is a real choice', async () => {
  const lab = await openLink();
  const copy = { clusterId: 'edge', vmid: lab.copy };
  expect(await lab.json(`template show ${name}`)).toMatchObject([{ clusterId: 'lab', linkCopies: [copy] }]);
  expect((await lab.hub('template', 'show', name)).stdout).toMatch(new RegExp(`${lab.copy} +${name} +edge`));
  expect(await lab.json(`template show ${name} --cluster edge`)).toMatchObject([{ ...copy, linkCopies: [] }]);
  expect(await lab.json(`template nodes ${name}`)).toMatchObject({ clusterId: 'lab' });
  expect(await lab.json(`replicate plan --vmid ${name}`)).toMatchObject([{ clusterId: 'lab' }]);
  for (const command of ['history', 'clones'])
    expect(await lab.hub('template', command, name), command).toMatchObject({ code: 0 });
  for (const line of ['replicate remove --yes --source', 'class create Rust --source', 'template resolve'])
    expect(await lab.fail(`${line} ${name}`), line).toMatchObject({ code: 'NAME_AMBIGUOUS' });
});

test("a namesake that the target made stays ambiguous, also as a deleted original's replicas", async () => {
  const lab = await openLink();
  await lab.add(8000, 'noble', { node: 'edge1' }, 'edge');
  await lab.run();
  await lab.add(9100, 'noble');
  await lab.hub('scan');
  for (const command of ['show', 'recover'])
    expect(await lab.fail(`template ${command} noble`), command).toMatchObject({ code: 'NAME_AMBIGUOUS' });
  await lab.delete(8000, 'edge');
  expect(await lab.fail('template recover noble --dry-run')).toMatchObject({ code: 'NAME_AMBIGUOUS' });
});

test('a deleted or rebuilt original is recovered in the source cluster', async () => {
  const lab = await openLink();
  const recovery = `template recover ${name} --vmid 9200 --dry-run`;
  await lab.delete(9000);
  expect(await lab.json(recovery)).toMatchObject({ node: 'pve1' });
  expect(await lab.json(`template show ${name} --cluster lab`)).toMatchObject([
    { state: 'MISSING', linkCopies: [{ vmid: lab.copy }] },
  ]);

  await lab.add(9001, name);
  await lab.hub('scan');
  expect(await lab.json(`template show ${name}`)).toMatchObject([
    { vmid: 9001, linkCopies: [{ vmid: lab.copy, state: 'OUTDATED' }] },
  ]);
  expect(await lab.json(recovery)).toMatchObject({ node: 'pve1' });
  await lab.run();
  expect(await lab.json(recovery)).toMatchObject({ node: 'pve1' });
});

test('a link copy that has outlived its original is shown, but is no source for a recovery', async () => {
  const lab = await openLink({ hasReplicas: false });
  await lab.delete(9000);
  const { stderr } = await lab.hub('template', 'recover', name, '--yes');
  expect(stderr).toContain(`No image of ${name} is kept`);
  expect(await lab.json(`template show ${name}`)).toMatchObject([{ vmid: lab.copy }]);
});

test('the refusal to remove a link copy leads to the command that deletes it', async () => {
  const lab = await openLink();
  const { stderr, code } = await lab.hub('replicate', 'remove', String(lab.copy), '--cluster', 'edge');
  expect(code).toBe(1);
  const args = /template-hub (replicate remove .*)/.exec(stderr)?.[1]?.split(' ') ?? [];
  expect((await lab.hub(...args, '--yes')).stdout).toContain(`qm destroy ${lab.copy}`);
  expect(lab.guests('edge')).toMatchObject([{ vmid: lab.copy }]);
});
