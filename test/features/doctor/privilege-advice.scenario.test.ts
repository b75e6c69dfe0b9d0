/** Tests that the status, `template-hub doctor` and `template-hub link check` give the same privilege advice, and that it works. */
import { expect, test } from 'vitest';
import { z } from 'zod';
import { roles } from '../../../src/proxmox/privileges.ts';
import type { WorldCluster } from '../../../src/simulator/world/schema.ts';
import { labToEdge, openScenario } from '../../support/environment/scenario.ts';
import { pasteCommands, type SendAsRoot } from '../../support/pveum.ts';

const commands = z.array(z.string());
const statusSchema = z.array(z.object({ commands }));
const doctorSchema = z.array(z.object({ checks: z.array(z.object({ commands: commands.default([]) })) }));
const linksSchema = z.array(z.object({ endpoints: z.array(z.object({ commands })) }));

type Lab = Awaited<ReturnType<typeof openScenario>>;

async function readAdvice(lab: Lab) {
  const read = async (...args: string[]): Promise<unknown> =>
    JSON.parse((await lab.hub(...args, '--json')).stdout);
  const problems = statusSchema.parse(await read('status'));
  const checks = doctorSchema.parse(await read('doctor', '--cluster=lab')).flatMap((item) => item.checks);
  return {
    read,
    status: problems.flatMap((problem) => problem.commands),
    doctor: [...new Set(checks.flatMap((check) => check.commands))],
  };
}

const grant = (path: string, role: string) =>
  ({ path, role, type: 'user', id: 'hub@pve', propagate: true }) as const;

test('the status leaves the paths of a restricted account to the doctor', async () => {
  const lab = await openScenario('pool', {
    change: (cluster) => ({
      ...cluster,
      acl: [grant('/', 'PVEAuditor'), grant('/vms', 'TemplateHub')],
    }),
  });
  await lab.run();
  const { status, doctor } = await readAdvice(lab);
  expect(status).toContain('template-hub doctor --cluster lab');
  expect(status.filter((command) => command.startsWith('pveum'))).toEqual([]);
  expect(doctor.join('\n')).toContain('acl modify /storage/local-lvm ');
  expect(doctor.join('\n')).not.toContain('acl modify /storage ');
});

test.for<[string, (cluster: WorldCluster) => Partial<WorldCluster>]>([
  [
    'an incomplete role',
    (cluster) => ({
      roles: cluster.roles.map((role) => ({
        ...role,
        privileges: role.privileges.filter((name) => name !== 'Sys.Incoming'),
      })),
    }),
  ],
  [
    'privilege separation',
    ({ tokens }) => ({ tokens: tokens.map((token) => ({ ...token, privsep: token.user === 'link@pve' })) }),
  ],
])('the commands for a link token with %s repair the link', async ([, change]) => {
  const lab = await openScenario('link', {
    links: [labToEdge],
    change: (cluster) => (cluster.id === 'edge' ? { ...cluster, ...change(cluster) } : cluster),
  });
  await lab.apply({ do: 'set-role', role: { id: 'TemplateHub', privileges: roles.TemplateHub } });
  await lab.run('--cluster', 'lab');
  const { read, status, doctor } = await readAdvice(lab);
  const plans = await read('link', 'check');
  expect(
    linksSchema
      .parse(plans)[0]
      ?.endpoints[0]?.commands.map((command) => `${command} # as root on any node of cluster edge`),
  ).toEqual(doctor.filter((command) => command.startsWith('pveum')));
  expect(JSON.stringify(plans, (key, value: unknown) => (key === 'commands' ? [] : value))).not.toContain(
    'pveum',
  );
  expect(doctor.join('\n')).not.toMatch(/TemplateHub\b/);
  expect(status).toContain('template-hub link check --from lab --to edge');

  const send: SendAsRoot = async (...request) => ({
    status: 200,
    reason: '',
    data: await lab.admin(...request, 'edge'),
  });
  const { stdout } = await lab.hub('link', 'check');
  await pasteCommands(stdout, (...request) =>
    send(...request).catch((error: unknown) => ({ status: 500, reason: String(error), data: null })),
  );
  expect(await lab.hub('link', 'check')).toMatchObject({ code: 0 });
  await lab.run('--cluster', 'lab');
  expect(lab.guests('edge')).toContainEqual(expect.objectContaining({ template: true }));
});
