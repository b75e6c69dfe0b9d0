/** Tests that everyday failures reach the administrator, and that their remedies work. */
import { parse } from '@0no-co/graphql.web';
import { expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { createTemplateHub, type TemplateHub } from '../../../src/app/main.ts';
import { createLocalApi } from '../../../src/cli/api/local.ts';
import { loadConfig } from '../../../src/config/loader.ts';
import { computeOverallState, type Problem } from '../../../src/domain/problem.ts';
import { familySchema } from '../../../src/features/families/index.ts';
import { listProblems } from '../../../src/features/status/index.ts';
import { announceDelayMs } from '../../../src/features/status/transitions.ts';
import { roles } from '../../../src/proxmox/privileges.ts';
import { createLogger } from '../../../src/telemetry/logger.ts';
import { createTestConfig } from '../../support/config.ts';
import { familyOf, labToEdge, openScenario } from '../../support/environment/scenario.ts';
import { logIn, runShell } from '../../support/pveum.ts';
import { reusePrisma } from '../../support/reused-prisma.ts';
import { startReceiver } from '../../webhooks/support/receiver.ts';
import { withFirstRemedy } from './support/remedies.ts';

type Lab = Awaited<ReturnType<typeof openScenario>>;

interface Failure {
  readonly name: string;
  cause(lab: Lab): Promise<unknown>;
  /** A lookup on pve2, and whether it succeeds while the problem lasts. */
  readonly lookup: readonly [name: string, succeeds: boolean];
  readonly state: 'WARNING' | 'ERROR';
  readonly problem: object;
  /** What the problem and its notification must say, including the name of what is affected. */
  readonly says: RegExp;
  /** What the notification of the problem's end must say, if it concerns one template. */
  readonly endSays?: RegExp;
  /** Whether the first run afterwards is announced with blocked copies. */
  /** The error code of the run, if its outcome is BLOCKED. */
  readonly blockedBy?: 'COPIES_BLOCKED' | 'NODE_OFFLINE';
  /** The fix outside Template Hub, if no remedy can apply it. */
  repair?(lab: Lab): Promise<unknown>;
}

const family = (lab: Lab, command: string, ...args: string[]) =>
  lab.hub('family', command, 'debian', ...args);
const endFaults = (lab: Lab) => lab.apply({ do: 'fault-off', cluster: 'lab' });

/** Terms that an administrator should not need to know. */
const internalTerms = /lookup|lineage|marker|generation|\bkey\b/i;

const failures: Failure[] = [
  {
    name: 'a channel on a revoked version',
    cause: async (lab) => {
      await lab.add(9001, 'debian-1.1.0');
      await lab.run();
      await family(lab, 'promote', '1.1.0', 'stable');
      await family(lab, 'revoke', '1.1.0', '--reason', 'Leaked password');
    },
    lookup: ['debian@stable', false],
    state: 'ERROR',
    says: /debian@stable cannot be cloned/,
    problem: { subject: 'family debian', severity: 'ERROR', mutations: [expect.anything()] },
  },
  {
    name: 'an edited replica',
    cause: async (lab) => lab.set(Number(await lab.resolve('debian', 'pve2')), { memory: '4096' }),
    lookup: ['debian@stable', false],
    state: 'ERROR',
    says: /debian\S* \(\d+\) on pve2 is out of service/,
    endSays: /debian/,
    problem: { code: 'MODIFIED', nodes: ['pve2'], mutations: [expect.anything()] },
    blockedBy: 'COPIES_BLOCKED',
  },
  {
    name: 'a full storage',
    cause: async (lab) => {
      const fault = { kind: 'storage-full', storage: 'local-lvm', node: 'pve2' } as const;
      await lab.apply({ do: 'fault-on', cluster: 'lab', fault });
      await lab.add(9001, 'web');
    },
    lookup: ['web', false],
    state: 'ERROR',
    says: /web \(9001\) is not copied/,
    problem: {
      code: 'STORAGE_LOW',
      nodes: ['pve2'],
      commands: ['pvesm list local-lvm # as root on pve2'],
    },
    blockedBy: 'COPIES_BLOCKED',
    repair: endFaults,
  },
  {
    name: 'an offline node',
    cause: async (lab) => {
      await lab.apply({ do: 'fault-on', cluster: 'lab', fault: { kind: 'node-off', node: 'pve2' } });
      await lab.add(9001, 'web');
    },
    lookup: ['debian@stable', false],
    state: 'WARNING',
    says: /pve2/,
    problem: { code: 'NODE_OFFLINE', nodes: ['pve2'], commands: [] },
    blockedBy: 'NODE_OFFLINE',
    repair: endFaults,
  },
  {
    name: 'an unverified template',
    cause: async (lab) => {
      // A restored backup has the notes of a replica, and with them the claim to be a replica.
      const replica = await lab.resolve('debian', 'pve2');
      await lab.admin('POST', `/nodes/pve2/qemu/${replica}/clone`, { newid: '150', name: 'web', full: '1' });
      await lab.admin('POST', '/nodes/pve2/qemu/150/template');
      await lab.logRestore(150, 'pve2');
    },
    lookup: ['web', false],
    state: 'WARNING',
    says: /web \(150\) on pve2 is not copied/,
    endSays: /web \(150\)/,
    problem: { code: 'UNVERIFIED', vmid: 150 },
  },
  {
    name: 'a privilege that was removed',
    cause: async (lab) => {
      const privileges = roles.TemplateHub;
      const role = { id: 'TemplateHub', privileges: privileges.filter((name) => name !== 'VM.Migrate') };
      await lab.apply({ do: 'set-role', cluster: 'lab', role });
      await lab.add(9001, 'web');
    },
    lookup: ['web', false],
    state: 'ERROR',
    says: /web \(9001\) is not copied/,
    problem: { code: 'PRIVILEGE_MISSING', message: expect.stringContaining('VM.Migrate') },
  },
];

test.each(failures)('$name: announced once, resolved by its remedy', async (failure) => {
  const lab = await openScenario('one-template', {
    families: [familyOf('debian')],
    // With a third node, the cluster keeps its quorum when one is offline.
    change: (cluster) => ({
      ...cluster,
      nodes: cluster.nodes.flatMap((node) =>
        node.name === 'pve2' ? [node, { ...node, name: 'pve3', ip: '10.0.0.13' }] : node,
      ),
    }),
  });
  const receiver = await startReceiver();
  onTestFinished(() => receiver.close());
  const received = (event: string) =>
    receiver.requests.flatMap((request) =>
      request.event === event ? deliverySchema.parse(JSON.parse(request.body)).data : [],
    );
  const listKeys = (event: string) =>
    received(event)
      .map(({ problem }) => problem?.key ?? '')
      .sort();
  /** Lets the problems last until they are announced, with a restart in between. */
  const observe = async () => {
    await serve(lab, async () => undefined);
    await lab.advance(announceDelayMs);
    const problems = await serve(lab, ({ store }) => listProblems(store, lab.clock));
    return problems.filter(({ severity }) => severity !== 'INFO').map(withFirstRemedy);
  };
  await lab.run();
  await family(lab, 'promote', '1.0.0', 'stable');
  const events = ['PROBLEM_OPENED', 'PROBLEM_RESOLVED', 'RUN_FINISHED'] as const;
  await serve(lab, async ({ services }) =>
    services.webhooks?.create({
      url: receiver.url,
      secret: 'webhook secret for tests',
      events: [...events],
    }),
  );

  await failure.cause(lab);
  const run = await lab.run();
  if (failure.blockedBy) {
    expect(run.code).toBe(failure.blockedBy === 'NODE_OFFLINE' ? 0 : 1);
    expect(run.stdout).not.toContain('nothing to do');
  }
  const problems = await observe();
  const [name, succeeds] = failure.lookup;
  expect((await lab.resolve(name, 'pve2')) !== null).toBe(succeeds);
  expect(computeOverallState(problems), JSON.stringify(problems)).toBe(failure.state);
  expect(problems, JSON.stringify(problems, null, 1)).toMatchObject([failure.problem]);
  const [problem] = problems;
  expect(problem?.message).toMatch(failure.says);
  const plan = await lab.hub('replicate', 'plan', '--all');
  expect(
    [problem?.title, problem?.summary, problem?.message, run.stdout, plan.stdout].join('\n'),
  ).not.toMatch(internalTerms);
  expect(problems.flatMap(({ commands }) => commands).join()).not.toContain('--retry');
  const blocked = received('RUN_FINISHED').filter(({ outcome }) => outcome === 'BLOCKED');
  expect(blocked.map(({ code }) => code)).toEqual(failure.blockedBy ? [failure.blockedBy] : []);
  const { stdout: lastRun } = await lab.hub('replicate', 'status', '--limit', '1');
  expect(lastRun.includes('blocked')).toBe(failure.blockedBy !== undefined);
  await observe();
  const keys = problems.map(({ key }) => key).sort();
  expect(listKeys('PROBLEM_OPENED')).toEqual(keys);
  expect(listKeys('PROBLEM_RESOLVED')).toEqual([]);

  await (failure.repair ? failure.repair(lab) : applyRemedy(lab, problem));
  expect((await lab.run()).code).toBe(0);
  expect(await observe()).toEqual([]);
  expect(await lab.resolve(name, 'pve2')).not.toBeNull();
  expect(listKeys('PROBLEM_OPENED')).toEqual(keys);
  expect(listKeys('PROBLEM_RESOLVED')).toEqual(keys);
  expect(received('PROBLEM_RESOLVED')).toMatchObject([{ problem: { recovered: true } }]);
  expect(received('PROBLEM_OPENED')[0]?.message).toMatch(failure.says);
  const ending = received('PROBLEM_RESOLVED')[0]?.message;
  expect(ending).not.toMatch(internalTerms);
  if (failure.endSays) expect(ending).toMatch(failure.endSays);
});

test('a transfer into a full storage is no problem of its own', async () => {
  const lab = await openScenario('link', { links: [labToEdge] });
  await lab.run();
  const fault = { kind: 'storage-full', storage: 'local-lvm', node: 'edge1' } as const;
  await lab.apply({ do: 'fault-on', cluster: 'edge', fault });
  await lab.add(9001, 'web');
  await lab.hub('scan');
  const run = await lab.run('--cluster', 'lab');
  expect(run).toMatchObject({ code: 1, stdout: expect.stringContaining('pvesm list local-lvm') });
  expect((run.stdout + run.stderr).match(/replicate (?:retry|run)/g), run.stdout).toEqual([
    'replicate retry',
  ]);
  expect((await lab.hub('link', 'plan', '--json')).stdout).toContain('NO_SPACE');
  expect((await lab.hub('status', '--json')).stdout).toContain('web (9001) is not copied');
  const { stdout } = await lab.hub('status');
  expect(stdout.match(/(?<=problem acknowledge )\S+/g)).toEqual(['edge/storage-local-lvm/STORAGE_LOW']);
});

const deliverySchema = z.object({
  data: z.object({
    code: z.string().nullable(),
    message: z.string().nullish(),
    outcome: z.string().nullish(),
    problem: z.object({ key: z.string(), recovered: z.boolean().optional() }).optional(),
  }),
});

/** Executes the problem's mutation or, if it has none, its commands. */
async function applyRemedy(lab: Lab, problem: Problem | undefined): Promise<void> {
  const { mutations = [], commands = [] } = problem ? withFirstRemedy(problem) : {};
  if (mutations[0]) {
    const { mutation, input } = mutations[0];
    const type = `${mutation.charAt(0).toUpperCase()}${mutation.slice(1)}Input`;
    const document = parse(
      `mutation ($input: ${type}!) { ${mutation}(input: $input) { userErrors { message } } }`,
    );
    const result = await serve(lab, (hub) =>
      createLocalApi({
        store: hub.store,
        services: hub.services,
        clock: lab.clock,
        close: async () => undefined,
      }).request(document, { input }),
    );
    expect(result).toEqual({ [mutation]: { userErrors: [] } });
    return;
  }
  expect(commands).not.toEqual([]);
  const asRoot = await lab.drive(logIn(lab));
  for (const command of commands) {
    const [program, ...args] = command.split(' ');
    const outcome = await (program === 'template-hub'
      ? lab.hub(...args)
      : lab.drive(runShell(command, asRoot)));
    expect(outcome).toMatchObject({ code: 0 });
  }
}

/** Runs a server until it has done the work, updated the problems and delivered its notifications. */
async function serve<Result>(lab: Lab, work: (hub: TemplateHub) => Promise<Result>): Promise<Result> {
  const { folder, clock, createClient } = lab;
  const { databaseUrl, clusters, families } = loadConfig({ environment: {}, folder, family: familySchema });
  const config = createTestConfig({ databaseUrl, clusters, families, webhookAllowedHosts: ['127.0.0.1'] });
  const logger = createLogger(config.log);
  const hub = await createTemplateHub({
    config,
    logger,
    folder,
    clock,
    createClient,
    createPrisma: reusePrisma,
  });
  try {
    await hub.start();
    const result = await lab.drive(work(hub));
    await lab.drive(clock.sleep(5000));
    const where = { deliveredAt: null };
    await expect.poll(() => hub.store.prisma.webhookDelivery.count({ where })).toBe(0);
    return result;
  } finally {
    await lab.drive(hub.stop());
  }
}
