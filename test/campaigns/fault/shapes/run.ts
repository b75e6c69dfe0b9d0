/** Takes one shape through the quick start, a second version and a revocation. */
import { z } from 'zod';
import { createSimulatedImage } from '../../../../src/simulator/images.ts';
import { pasteCommands } from '../../../support/pveum.ts';
import { judgeClone, listHarms, problemSchema, type Stage, type Violation } from './oracle.ts';
import { checkExisting, tryHabits } from './past.ts';
import { cloneByName } from './recipe.ts';
import type { ClusterShape, Shape } from './shape.ts';
import { openSite, type Log, type Site } from './site.ts';
import { imageName, listFillers } from './world.ts';

export interface ShapeReport {
  readonly violations: readonly Violation[];
  /** Why the run could not be completed. */
  readonly error?: string;
}

/** What the administrator knows about a cluster after its setup. */
interface Installation {
  readonly cluster: ClusterShape;
  readonly setup: string;
  /** The name to clone. */
  readonly name: string;
  /** Undefined if the setup refused the cluster. */
  readonly family?: string;
}

const first: Stage = { name: 'first version', image: 'first', full: ['at-setup'] };
const second: Stage = {
  name: 'second version',
  image: 'second',
  previous: 'first',
  full: ['at-setup', 'later'],
};
const revoked: Stage = { name: 'revocation', image: 'first', full: second.full };

export async function executeShape(shape: Shape, log: Log = () => undefined): Promise<ShapeReport> {
  const site = await openSite(shape, log);
  const violations: Violation[] = [];
  try {
    const findHarms = await watchHabits(site, shape, log);
    await publish(site, first, 2);
    const installations: Installation[] = [];
    for (const cluster of shape) installations.push(await setUp(site, cluster));
    const families = installations.flatMap(({ family }) => family ?? []);
    const check = async (stage: Stage) =>
      violations.push(...(await checkNodes(site, installations, stage, log)));

    for (const family of families) await site.hub(['family', 'build', family]);
    await check(first);
    violations.push(...(await findHarms(first)));

    for (const cluster of shape)
      for (const guest of listFillers(cluster, 'later'))
        await site.simulator.control({ do: 'add-guest', cluster: cluster.id, guest });
    const { url } = await publish(site, second, 1);
    for (const family of families) await site.hub(['family', 'build', family]);
    await check(second);

    for (const family of families) await revoke(site, family, url);
    await check(revoked);
    violations.push(...(await findHarms(revoked)));
    return { violations };
  } catch (error) {
    return { violations, error: error instanceof Error ? error.stack : String(error) };
  } finally {
    await site.close();
  }
}

/** Records what works now, and returns a function that tries it again. */
async function watchHabits(site: Site, shape: Shape, log: Log) {
  const tryAll = async () => {
    const entries = [];
    for (const cluster of shape)
      for (const [action, outcome] of Object.entries(await tryHabits(site, cluster)))
        entries.push([`${cluster.id}: ${action}`, outcome] as const);
    return Object.fromEntries(entries);
  };
  const before = await tryAll();
  for (const [action, { works, result }] of Object.entries(before))
    if (works) log(`before the setup, ${action} gives ${result}`);
  return async ({ name }: Stage): Promise<Violation[]> =>
    listHarms(before, await tryAll()).map((harm) => ({ kind: 'harmed', message: `${name}, ${harm}` }));
}

function publish({ mirror, clock }: Site, { image }: Stage, daysAgo: number) {
  const date = new Date(clock.now() - daysAgo * 86_400_000);
  return mirror.publish(imageName, { image: createSimulatedImage({ name: image }), date });
}

/** Runs a command with `--json`. Its exit code does not matter, because `status` fails when it lists an error. */
export async function readJson<Result>(
  site: Site,
  args: readonly string[],
  schema: z.ZodType<Result>,
): Promise<Result> {
  const { stdout, stderr } = await site.hub([...args, '--json']);
  const result = schema.safeParse(JSON.parse(stdout || 'null'));
  if (!result.success) throw new Error(`Unexpected output of "${args.join(' ')}": ${stdout}${stderr}`);
  return result.data;
}

const familiesSchema = z.array(z.object({ name: z.string(), source: z.object({ clusterId: z.string() }) }));

/** Runs the unattended setup and pastes every command that it prints. Repeats a failed setup once, after its fixes. */
export async function setUp(site: Site, original: ClusterShape): Promise<Installation> {
  const { id, namesake, past } = original;
  const address = site.addresses.find((candidate) => candidate.cluster === id);
  const args = [
    'init',
    `--id=${id}`,
    `--address=${address?.url}`,
    `--fingerprint=${address?.fingerprint}`,
    `--image=${imageName}`,
    `--mirror=${site.mirror.url}`,
    ...(past ? [`--select-by=${past.selectBy}`] : []),
  ];
  const init = async (flag: string, environment?: Record<string, string>) => {
    const { code, stdout, stderr } = await site.hub([...args, flag], environment);
    const pasted = await pasteCommands(stdout + stderr, await site.logIn(id));
    const rejected = pasted.find((outcome) => outcome.code !== 0);
    if (rejected) throw new Error(`A command that the setup printed failed: ${rejected.output}`);
    return { isSaved: code === 0, setup: stdout + stderr, pasted };
  };
  const token = (await init('--print-commands')).pasted.at(-1)?.output ?? '{}';
  const environment = { PVE_TOKEN: z.object({ value: z.string() }).parse(JSON.parse(token)).value };
  const attempt = await init('--yes', environment);
  const { isSaved, setup } =
    attempt.isSaved || attempt.pasted.length === 0 ? attempt : await init('--yes', environment);
  const cluster = adoptLocalStorage(site, original);
  // A setup that refuses the cluster has already said which name it would use instead of a taken one.
  const replacement = namesake && /are named (\S+) instead/.exec(setup)?.[1];
  if (!isSaved) return { cluster, setup, name: replacement ?? imageName };

  const printed = /clone this name.*:\n +(\S+)/i.exec(setup)?.[1];
  if (printed === undefined) throw new Error(`The setup does not say which name to clone:\n${setup}`);
  const families = await readJson(site, ['family', 'list'], familiesSchema);
  const family = families.find(({ source }) => source.clusterId === id)?.name;
  if (family === undefined) throw new Error(`The setup saved no family for ${id}`);
  return { cluster, setup, family, name: namesake ? printed : imageName };
}

/** A pasted fix can allow disks on `local`. A node that had no guest storage then has one, and must be served. */
function adoptLocalStorage({ simulator }: Site, cluster: ClusterShape): ClusterShape {
  const { storages = [] } = simulator.snapshot().clusters.find(({ id }) => id === cluster.id) ?? {};
  if (!storages.some(({ id, content }) => id === 'local' && content.includes('images'))) return cluster;
  return {
    ...cluster,
    nodes: cluster.nodes.map((node) => ({ ...node, guestStorage: node.guestStorage ?? 'local' })),
  };
}

const buildsSchema = z.object({
  builds: z.array(z.object({ version: z.string(), state: z.string(), image: z.object({ url: z.string() }) })),
});

/** Revokes the version that was built from `url`. If there is none, the clones before have shown that. */
async function revoke(site: Site, family: string, url: string): Promise<void> {
  const { builds } = await readJson(site, ['family', 'show', family], buildsSchema);
  const build = builds.find(({ state, image }) => state === 'SUCCEEDED' && image.url === url);
  if (!build) return;
  const { code, stderr } = await site.hub(['family', 'revoke', family, build.version, '--reason=bad']);
  if (code !== 0) throw new Error(`Cannot revoke ${build.version}: ${stderr}`);
}

/** Clones on every node, after the replication run that a server would make on its own. */
async function checkNodes(site: Site, installations: readonly Installation[], stage: Stage, log: Log) {
  const isInstalled = installations.some(({ family }) => family !== undefined);
  if (isInstalled) await site.hub(['replicate', 'run']);
  const status = isInstalled ? await readJson(site, ['status'], z.array(problemSchema.loose())) : [];
  for (const problem of status)
    log(
      `status: ${problem.severity} ${problem.code} (${problem.nodes.join(', ')}) ${String(problem['message'])}`,
    );
  const violations: Violation[] = [];
  for (const { cluster, setup, name, family } of installations) {
    // A cluster that the setup has refused has no lookup.
    if (stage === first && family !== undefined)
      violations.push(...(await checkExisting(site, { cluster, status, log })));
    const clusterId = cluster.id;
    const problems = status.filter(
      (problem) => problem.subject === `family ${family}` && (problem.clusterId ?? clusterId) === clusterId,
    );
    for (const node of cluster.nodes) {
      const clone = await cloneByName(site, { clusterId, node, name });
      const result = 'error' in clone ? clone.error : `the clone has the image "${clone.image}"`;
      const message = `${stage.name}, ${clusterId}/${node.name}: ${result}`;
      log(message);
      violations.push(
        ...judgeClone({ node, stage, clone, setup, problems }).map((kind) => ({ kind, message })),
      );
    }
  }
  return violations;
}
