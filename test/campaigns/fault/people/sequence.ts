import * as fc from 'fast-check';
import { parseMarker } from '../../../../src/inventory/lineage/marker.ts';
import { listOfferedCommands } from '../../../support/remedies.ts';
import type { StockStorage } from '../../../support/stock-storages.ts';
import { cleanupCommandPattern, runCommand } from '../support/administrator.ts';
import { findOrphanedVolumes, isManaged } from '../support/audit.ts';
import { actions, confirmRestoredStable, promote } from './actions.ts';
import { listUnaliasedNodes } from './aliases.ts';
import { generateLinkSteps, isLinkStep } from './link-names/actions.ts';
import { executeLinkSteps } from './link-names/run.ts';
import { createModel, findBuild, isPeoples } from './model.ts';
import type { SequenceReport } from './oracle.ts';
import { repairBlockers } from './placement-actions.ts';
import { confirmPromotions, listRootCommands } from './remedies.ts';
import { Session, type Log, type Snapshot } from './session.ts';
import { listLastingProblems, namesGuest } from './stale-problems.ts';
import { listDefects } from './status.ts';
import { findGuest, type Problem } from './view.ts';
import { buildWorld, describeGuest, locations } from './world.ts';

/**
 * Actions in the form `name` or `name:choice`, and the steps of `link-names/actions.ts`, which have clusters of their
 * own. A leading `zfs` selects ZFS instead of LVM-thin.
 */
export type Sequence = string[];

const actionsByName = new Map(Object.entries(actions));

/** Relative frequencies. All other actions have the weight 1. */
const weights: Readonly<Record<string, number>> = {
  run: 8,
  scan: 2,
  build: 2,
  crash: 2,
  'fill-pool': 2,
  'customize-clone': 2,
  'disrupt-source': 2,
  'edit-original': 2,
  'edit-firewall': 2,
  promote: 2,
  rename: 2,
  'run-remedies': 4,
  'add-namesake': 2,
  'block-node': 2,
  'add-network': 3,
  'map-device': 3,
  'register-late': 2,
  'change-policy': 3,
  'stage-build': 2,
  'leave-alone': 3,
  workflow: 2,
  accident: 5,
  'share-name': 4,
  'move-disks': 4,
  'move-node-disks': 5,
};

const maxRounds = 4;
/** Replicas, their link copy and its original are removed one after another, and each may need an approval first. */
const maxCleanUpRounds = 6;
const maxShrinkMs = 120_000;

export async function generateSequences({ runs, seed }: { runs: number; seed: number }): Promise<Sequence[]> {
  const names = [...actionsByName.keys()].map((name) => ({
    arbitrary: fc.constant(name),
    weight: weights[name] ?? 1,
  }));
  const action = fc.tuple(fc.oneof(...names), fc.nat(59)).map((parts) => parts.join(':'));
  const linkSteps = await generateLinkSteps({ runs, seed });
  const actions = fc.array(action, { minLength: 6, maxLength: 12 });
  const samples = await fc.sample(fc.noBias(actions), { numRuns: runs, seed });
  return samples
    .map((sequence, index) => [...sequence, ...(linkSteps[index] ?? [])])
    .map((sequence, index) => (index % 2 === 0 ? sequence : ['zfs', ...sequence]));
}

/** Removes actions from a failing sequence for as long as `fails` holds. */
export async function shrinkSequence(
  sequence: Sequence,
  fails: (candidate: Sequence) => Promise<boolean>,
): Promise<Sequence> {
  const results = new Map([[sequence.join(), true]]);
  const deadline = AbortSignal.timeout(maxShrinkMs);
  const property = fc.property(fc.subarray(sequence), async (candidate) => {
    fc.pre(!deadline.aborted);
    const key = candidate.join();
    if (!results.has(key)) results.set(key, await fails(candidate));
    return !results.get(key);
  });
  let shortest = sequence;
  const keepCounterexample: fc.Plugin<[string[]]> = () => ({
    onAllRunsComplete: ({ counterexample }) => {
      shortest = counterexample?.[0] ?? sequence;
    },
  });
  await fc.assert<[string[]]>(property, {
    examples: [[sequence]],
    numRuns: 1,
    // The default reporter would throw, because the property is known to fail.
    noDefaultPlugins: true,
    plugins: [keepCounterexample],
  });
  return shortest;
}

const initialStates: Partial<Record<StockStorage, Promise<Snapshot>>> = {};

/** Opens a session in the initial state. The caller starts and closes its `hub`. */
export async function openSession(storage: StockStorage, log?: Log): Promise<Session> {
  return new Session(await (initialStates[storage] ??= createInitialState(storage)), log);
}

/** Executes a sequence up to its first violation. If there is none, checks that the installation converges. */
export async function executeSequence(sequence: Sequence, log?: Log): Promise<SequenceReport> {
  const isZfs = sequence[0] === 'zfs';
  const items = sequence.slice(isZfs ? 1 : 0);
  const linkSteps = items.filter(isLinkStep);
  const others = items.filter((item) => !isLinkStep(item));
  if (linkSteps.length > 0) {
    const report = await executeLinkSteps(linkSteps, isZfs ? 'zfs' : 'lvmthin', log);
    if (!report.converged || others.length === 0) return report;
  }
  return executeActions(others, isZfs ? 'local-zfs' : 'local-lvm', log);
}

async function executeActions(items: Sequence, storage: StockStorage, log?: Log): Promise<SequenceReport> {
  const session = await openSession(storage, log);
  const { violations } = session.oracle;
  try {
    await session.hub.start();
    for (const item of items) {
      const [name = '', choice = '0'] = item.split(':');
      const action = actionsByName.get(name);
      if (!action)
        throw new Error(`Unknown action "${name}". Use one of: ${Object.keys(actions).join(', ')}`);
      log?.(item);
      await action(session, Number(choice));
      if (violations.length > 0) break;
    }
    const converged = violations.length === 0 && (await converge(session));
    if (converged) await checkFinalProblems(session);
    if (log) await logState(session, log);
    return { violations, converged };
  } catch (error) {
    return { violations, converged: false, error: error instanceof Error ? error.stack : String(error) };
  } finally {
    await session.hub.close();
  }
}

/** Replicates a template outside the family and three versions, of which the oldest is `stable`. */
async function createInitialState(storage: StockStorage): Promise<Snapshot> {
  const session = new Session({ world: await buildWorld(storage), storage, model: createModel() });
  const { hub, model, simulator, clock, oracle } = session;
  try {
    await hub.start();
    await actions.build(session, 0);
    await session.run();
    await actions.promote(session, 0);
    for (const choice of [1, 0]) await actions.build(session, choice);
    await session.publish('tools', locations[0]);
    await session.run();
    const defects = [...oracle.violations, ...(await listDefects(session)), ...(await oracle.listProblems())];
    if (defects.length > 0 || model.stable === undefined)
      throw new Error(`Failed to replicate and promote the initial templates: ${JSON.stringify(defects)}`);
    await hub.stop();
    await clock.advance(60_000);
    for (const cluster of ['lab', 'edge']) await simulator.control({ do: 'broadcast', cluster });
    await actions['back-up-database'](session);
    return { world: simulator.snapshot(), storage, model, files: await hub.readFiles(), now: clock.now() };
  } finally {
    await hub.close();
  }
}

/**
 * Makes the repairs that need a person, and then requires that the channels and the alias resolve on every node.
 * The hostile user's guests and all namesakes remain.
 */
async function converge(session: Session): Promise<boolean> {
  const { oracle, model } = session;
  session.log?.('converge');
  await session.run();
  await clearStaleLocks(session);
  await actions['fix-rules'](session);
  await repairBlockers(session);
  const { isSelective, excludedNode, isScheduled } = model.policy;
  if (isSelective || excludedNode || isScheduled)
    await session.setPolicy({ isSelective: false, excludedNode: undefined, isScheduled: false });
  for (const guest of session.guests) if (model.edited.has(guest.id)) await session.remove(guest);
  await confirmRestoredStable(session);
  await confirmPromotions(session);
  if (!oracle.findLatest()) await actions.build(session, 0);
  await session.scanIfChanged();
  let defects = await listDefects(session);
  for (let round = 0; defects.length > 0 && round < maxRounds; round += 1) {
    await session.run();
    defects = await listDefects(session);
  }
  const latest = oracle.findLatest();
  if (latest && defects.length === 0) {
    await promote(session, latest);
    defects = await listDefects(session);
  }
  if (!latest || model.stable !== latest.image) defects.push('the latest build was not promoted');
  await session.scan();
  // The holder next to an original is a copy of its own, which a repair does not start.
  if (listUnaliasedNodes(session, latest).length > 0) await session.run();
  for (const node of listUnaliasedNodes(session, latest))
    defects.push(`the alias on ${node} is not the latest build`);
  defects.push(...(await listLeftovers(session)));
  for (const defect of defects) oracle.report('not_converged', defect);
  return defects.length === 0;
}

/** Cleans up, approves removals and lets grace periods pass. Only problems about guests that people keep may be left. */
async function checkFinalProblems(session: Session): Promise<void> {
  const { oracle, model } = session;
  const listLasting = async () =>
    listLastingProblems({ problems: await oracle.listProblems(), model, guests: session.guests });
  let lasting = await listLasting();
  for (let round = 0; lasting.length > 0 && round < maxCleanUpRounds; round += 1) {
    session.log?.(`clean up after ${lasting.map(({ code }) => code).join(', ')}`);
    // Template Hub first gets the chance to clean up by itself.
    if (round > 0) await cleanUp(session, lasting);
    await actions.approve(session);
    await actions.wait(session);
    await session.run();
    lasting = await listLasting();
  }
  for (const { code, message } of lasting)
    oracle.report('stale_problems', `${code} outlasts all repairs: ${message}`);
}

/**
 * Grants the privileges for classes, runs the printed commands for volumes and for the originals that people revoked,
 * and deletes reported copies that people broke or orphaned.
 */
async function cleanUp(session: Session, problems: readonly Problem[]): Promise<void> {
  const { model, guests, simulator } = session;
  for (const problem of problems) {
    const { clusterId: cluster, subject, remedies } = problem;
    if (cluster === null) continue;
    if (subject === 'privileges for classes')
      await actions['grant-privileges'](session, Number(cluster === 'edge'));
    const commands = listOfferedCommands({ remedies });
    const guest = findGuest(problem, guests);
    const isRevoked = guest && isPeoples(model, guest) && findBuild(model, guest.image)?.revoked;
    if (subject !== 'volumes' && !isRevoked) continue;
    for (const { command, node } of listRootCommands(commands)) {
      session.log?.(`  run "${command}" on ${node}`);
      await runCommand(
        { cluster, state: () => simulator.state(), control: (step) => session.change(cluster, step) },
        command,
        node,
      );
    }
    if (guest && !findGuest(problem, session.guests)) session.recordDeletion(guest);
  }
  for (const guest of guests) {
    const isLeftByPeople = model.damaged.has(guest.id) || model.abandoned.has(guest.image ?? '');
    if (isLeftByPeople && !isPeoples(model, guest) && problems.some((problem) => namesGuest(problem, guest)))
      await session.remove(guest);
  }
}

/** Lists the temporary clones and unused volumes that Template Hub left behind without reporting them. */
async function listLeftovers({ simulator, oracle, guests, detached }: Session): Promise<string[]> {
  const problems = await oracle.listProblems();
  const clones = guests
    .filter((guest) => !guest.template && isManaged(guest))
    .filter(({ config, vmid }) => !parseMarker(config['description'], vmid)?.classId)
    .filter(
      (guest) =>
        !problems.some(({ clusterId, vmid }) => clusterId === guest.clusterId && vmid === guest.vmid),
    )
    .map(describeGuest);
  const volumes = simulator.state().clusters.flatMap((cluster) =>
    findOrphanedVolumes(cluster, {
      volumes: cluster.volumes.filter(
        ({ volid }) => detached.has(volid) || problems.some(({ message }) => message?.includes(volid)),
      ),
    }),
  );
  return [...clones, ...volumes].map((leftover) => `${leftover} was left behind`);
}

/** Runs the commands that the status messages recommend for stale locks, which only root can remove. */
async function clearStaleLocks(session: Session): Promise<void> {
  for (const { code, clusterId: cluster, message } of await session.oracle.listProblems()) {
    if (!['LEFTOVER_GUEST', 'STALE_LOCK'].includes(code) || cluster === null) continue;
    for (const [, command = '', node = ''] of (message ?? '').matchAll(cleanupCommandPattern)) {
      session.log?.(`  run "${command}" on ${node}`);
      await runCommand(
        { cluster, state: () => session.simulator.state(), control: (step) => session.change(cluster, step) },
        command,
        node,
      );
    }
  }
}

async function logState({ guests, oracle }: Session, log: Log): Promise<void> {
  log('final state');
  for (const guest of guests)
    log(`  ${describeGuest(guest)} ${guest.config['ciuser'] ?? ''} ${guest.config['tags'] ?? ''}`);
  for (const { code, message } of await oracle.listProblems()) log(`  ${code}: ${message}`);
}
