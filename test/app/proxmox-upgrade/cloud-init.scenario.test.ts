import { expect, test } from 'vitest';
import { labToEdge } from '../../support/environment/scenario.ts';
import { listProblems, listTemplateNodes, olderRole, openCurrent, paste, type Lab } from './support.ts';

/** Replicates the original, edits it, and returns the replica before and after the next run. */
async function editOriginal(lab: Lab, config: Record<string, string>) {
  const findReplica = () => lab.guests().findLast(({ node }) => node === 'pve2');
  await lab.run();
  const before = findReplica();
  await lab.set(9000, config);
  expect(await lab.run()).toMatchObject({ code: 0 });
  expect(await listProblems(lab)).toEqual([]);
  const after = findReplica();
  expect(after?.config).toMatchObject(config);
  return { isInPlace: before?.vmid === after?.vmid };
}

test('the standard role updates a cloud-init user in place', async () => {
  expect(await editOriginal(await openCurrent('one-template'), { ciuser: 'ops' })).toEqual({
    isInPlace: true,
  });
});

test.for<[Record<string, string>, string, boolean]>([
  [{ ciuser: 'ops' }, '9.3.1', false],
  [{ nameserver: '192.0.2.53', searchdomain: 'example.org' }, '9.3.1', true],
  [{ ciuser: 'ops' }, '9.2.11', true],
])(
  'with an older role, one run brings %j to the replica on %s (in place: %s)',
  async ([config, version, isInPlace]) => {
    const lab = await openCurrent('one-template', { privileges: olderRole, change: () => ({ version }) });
    expect(await editOriginal(lab, config)).toEqual({ isInPlace });
  },
);

test('the doctor prints the grant that lets an older role update in place again', async () => {
  const lab = await openCurrent('one-template', { privileges: olderRole });
  const { code, stdout } = await lab.hub('doctor');
  expect(code).toBe(0);
  await paste(lab, stdout);
  expect(await editOriginal(lab, { ciuser: 'ops' })).toEqual({ isInPlace: true });
});

test('the standard role sends a template with a password over a link', async () => {
  const lab = await openCurrent('link', { links: [labToEdge] });
  await lab.set(9000, { cipassword: 'example' });
  await lab.run();
  expect(listTemplateNodes(lab, 'edge')).not.toEqual([]);
});

test.for<[string[], Record<string, string>]>([
  [['link', 'check'], { cipassword: 'example' }],
  [['doctor', '--cluster=lab'], { cicustom: 'user=local:snippets/user.yaml' }],
])(
  'with an older role, %j prints the grant for a transfer with %j, which clones nothing until then',
  async ([command, config]) => {
    const lab = await openCurrent('link', { privileges: olderRole, links: [labToEdge] });
    await lab.set(9000, config);
    await lab.run();
    expect(lab.state().counts.clones).toBe(0);
    expect(await listProblems(lab)).toMatchObject([{ code: 'PRIVILEGE_MISSING' }]);

    const { code, stdout } = await lab.hub(...command);
    expect(code).toBe(1);
    expect(stdout).toContain('any node of cluster lab');
    await paste(lab, stdout);
    expect(await lab.hub('link', 'check')).toMatchObject({ code: 0 });
    await lab.run();
    expect(listTemplateNodes(lab, 'edge')).not.toEqual([]);
  },
);

test('a class that switches to DHCP is refused before it clones if the account may not edit cloud-init', async () => {
  const lab = await openCurrent('one-template', {
    privileges: [...olderRole, 'VM.Snapshot', 'VM.PowerMgmt'],
  });
  await lab.set(9000, { ipconfig0: 'ip=192.0.2.5/24' });
  await lab.hub('scan');
  await lab.hub('class', 'create', 'Net', '--source=9000', '--students=1', '--dhcp');
  const { stderr } = await lab.hub('class', 'deploy', 'Net');
  expect(stderr).toContain('VM.Config.Cloudinit');
  expect(lab.state().counts.clones).toBe(0);
});
