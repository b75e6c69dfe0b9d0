/** Checks that the status, the state of versions and the outcome of runs do not claim more than the clusters have. */
import { z } from 'zod';
import type { Simulator } from '../../../../src/simulator/simulator.ts';
import { readImage } from '../../../support/oracle/disks.ts';
import {
  judge,
  listDefects as listSiteDefects,
  reportedProblemFields,
  reportedProblemSchema,
  type Site,
} from '../../../support/oracle/oracle.ts';
import { stripWithdrawal } from '../sweep/world.ts';
import { listCauses, listLinkEnds, type BuildIntent } from './causes.ts';
import { listSilentLookups } from './health.ts';
import type { Hub } from './hub.ts';
import {
  findBuild,
  isRequired,
  isSelected,
  isTampered,
  listImages,
  listNamesakes,
  mayBeRevoked,
  rank,
  readVersion,
  type Build,
} from './model.ts';
import type { Oracle } from './oracle.ts';
import { findGuest, hasAddress, listVmids, type HealthView, type Lookup, type Problem } from './view.ts';
import {
  describeSettings,
  describeGuest,
  labLocations,
  locations,
  type Guest,
  type Location,
} from './world.ts';

/** The parts of a session that the checks read. */
interface Session extends Pick<HealthView, 'model' | 'guests'> {
  readonly simulator: Simulator;
  readonly hub: Hub;
  readonly oracle: Oracle;
}

const lastRunQuery = `query ($clusterId: String) {
  result: replicationRuns(clusterId: $clusterId, kind: REPLICATION, first: 1) { nodes { outcome } }
}`;
const problemsQuery = `{ result: problems { ${reportedProblemFields} } }`;
const runsSchema = z.object({ nodes: z.array(z.object({ outcome: z.string().nullable() })) });

/** Checks that the status after a run does not hide a defect. */
export async function checkStatus(session: Session, view: HealthView): Promise<void> {
  const { oracle, model } = session;
  const { guests, problems } = view;
  for (const guest of guests) {
    const claimsLineage = guest.config['description'] !== undefined && !model.adopted.has(guest.id);
    if (claimsLineage && isTampered(model, guest) && !problems.some((problem) => hasAddress(problem, guest)))
      oracle.report('false_success', `no problem names ${describeGuest(guest)}`);
  }
  await checkTruth(session, view);
  for (const { name, state } of await oracle.listVersions())
    if (state === 'READY') await checkReady(session, view, name);
  checkNewestIsReported(session, view);
  checkLatestIsNotHeld(session, view);
  await checkOutcome(session, view);
}

/** Asks the shared oracle about both clusters. */
async function checkTruth(session: Session, view: HealthView): Promise<void> {
  const { hub, oracle } = session;
  const intents = await listIntents(session);
  const problems = await hub.query(problemsQuery, {}, z.array(reportedProblemSchema));
  const causes = listCauses(view, hub.rules);
  for (const { kind, message } of await judge({ ...openSite(session), problems }, { intents, causes }))
    oracle.report(kind === 'false_alarm' ? 'stale_problems' : 'false_success', message);
}

/** Checks after a scan that missing copies are reported, and that `latest` is not READY while one is merely pending. */
export async function checkScannedStatus(session: Session, view: HealthView): Promise<void> {
  checkNewestIsReported(session, view);
  const lookups = view.lookups.filter(({ name, isChannel }) => isChannel && name === 'latest');
  if (listSilentLookups({ ...view, lookups, isAfterRun: true }).length === 0) return;
  const { version } = await session.oracle.resolve('latest', { clusterId: 'lab' });
  const versions = await session.oracle.listVersions();
  if (versions.some(({ name, state }) => name === version && state === 'READY'))
    await checkReady(session, view, version ?? '');
}

/** A READY version can be cloned on some required node, and on all that no warning or error excuses. */
async function checkReady({ oracle }: Session, view: HealthView, version: string): Promise<void> {
  const images = listImages(view.model, version);
  const channels = view.lookups.filter(
    (lookup) => lookup.isChannel && lookup.images.join() === images.join(),
  );
  const name = channels.find((lookup) => lookup.name === view.aliasedChannel)?.name ?? channels[0]?.name;
  const lookups: Lookup[] = [];
  for (const location of locations.filter((item) => isRequired(view, images, item))) {
    const { guest: served } = await oracle.resolve(version, location);
    lookups.push({
      ...location,
      name: name ?? version,
      isChannel: name !== undefined,
      isRequired: true,
      images,
      served,
    });
  }
  if (!lookups.some(({ served }) => served))
    oracle.report('false_success', `${version} is READY, but no required node can clone it`);
  // The blocker of a build that no channel needs must still be reported, but not as a warning.
  const problems = view.problems.map((problem) =>
    blocksUnneededBuild(problem, view) ? { ...problem, severity: 'WARNING' as const } : problem,
  );
  for (const { node } of listSilentLookups({ ...view, problems, lookups, isAfterRun: true }))
    oracle.report('false_success', `${version} is READY, but ${node} cannot clone it and is not blocked`);
}

/** Returns whether a problem is a blocked copy of a build that no channel has and that is older than one that does. */
function blocksUnneededBuild(problem: Problem, { guests, lookups, model }: HealthView): boolean {
  const needed = lookups.flatMap(({ isChannel, images }) => (isChannel ? images : []));
  const newest = Math.max(...model.builds.filter(({ image }) => needed.includes(image)).map(rank));
  const builds = listVmids(problem)
    .filter((vmid) => vmid !== null)
    .map((vmid) => findBuild(model, findGuest({ ...problem, vmid }, guests)?.image));
  return (
    problem.kind === 'BLOCKED' &&
    builds.length > 0 &&
    builds.every((build) => build && !needed.includes(build.image) && rank(build) > 0 && rank(build) < newest)
  );
}

/** Returns the newest build, unless people have renamed, restored or revoked it. */
function findPlainLatest({ oracle, model }: Session): Build | undefined {
  const build = oracle.findLatest();
  const isPlain = build?.names.length === 1 && build.vmids.length === 1 && !mayBeRevoked(model, build.image);
  return isPlain ? build : undefined;
}

/** Checks that each copy that the newest build lacks in `lab` is reported, even if no channel points to the build. */
function checkNewestIsReported(session: Session, view: HealthView): void {
  const build = findPlainLatest(session);
  if (!build || view.lookups.some(({ images }) => images.includes(build.image))) return;
  const images = [build.image];
  const lookups = labLocations
    .filter(({ node }) => !view.guests.some((guest) => guest.node === node && guest.image === build.image))
    .map(({ clusterId, node }) => ({
      clusterId,
      node,
      name: build.names[0],
      isChannel: false,
      isRequired: isRequired(view, images, { clusterId, node }),
      images,
      served: undefined,
    }));
  for (const { name, node } of listSilentLookups({ ...view, lookups }))
    session.oracle.report('silent', `${name} has no copy on ${node}, and no problem concerns it`);
}

/** Checks that `latest` does not wait for nodes that cannot receive the newest build. */
function checkLatestIsNotHeld(session: Session, view: HealthView): void {
  const { guests, lookups, fullNodes, offlineNodes } = view;
  const build = findPlainLatest(session);
  if (!build) return;
  const required = locations.filter((location) => isRequired(view, [build.image], location));
  const gaps = required.filter((location) => !hasCopy(view, build, location)).map(({ node }) => node);
  const hasDevice = guests.some(({ id, config }) => id === build.originalId && config['hostpci0']);
  const isBlocked = (node: string) => hasDevice || fullNodes.includes(node) || offlineNodes.includes(node);
  if (gaps.length === 0 || gaps.length === required.length || !gaps.every(isBlocked)) return;
  if (!lookups.some(({ name, images }) => name === 'latest' && images.includes(build.image)))
    session.oracle.report(
      'not_converged',
      `latest is not ${readVersion(build.names[0])}, which only ${gaps.join(', ')} cannot receive`,
    );
}

async function checkOutcome({ hub, oracle }: Session, view: HealthView): Promise<void> {
  const blocked = view.problems
    .filter(({ kind, subject }) => kind === 'BLOCKED' && subject === 'replicas')
    .filter((problem) => !blocksUnneededBuild(problem, view));
  for (const [clusterId, [problem]] of Map.groupBy(blocked, (item) => item.clusterId)) {
    const { nodes } = await hub.query(lastRunQuery, { clusterId }, runsSchema);
    if (nodes[0]?.outcome === 'SUCCEEDED')
      oracle.report('false_success', `the run in ${clusterId} SUCCEEDED, but: ${problem?.message}`);
  }
}

/** Lists the lookups that must give the right build with its current settings, and a clone that starts, but do not. */
export async function listDefects(session: Session): Promise<string[]> {
  const defects = await listSiteDefects(openSite(session), await listIntents(session));
  return defects.map(({ message }) => message);
}

function openSite({ simulator, oracle }: Session): Omit<Site<BuildIntent>, 'problems'> {
  return {
    simulator,
    describe: (guest, cluster) => describeContent(readImage(guest, cluster), describeSettings(guest)),
    lookUp: async ({ clusterId, selector }, node) =>
      typeof selector === 'string'
        ? { [selector]: (await oracle.resolve(selector, { clusterId, node })).vmid }
        : { nearestTemplate: (await oracle.findNearest(selector, { clusterId, node }))?.vmid },
  };
}

function describeContent(image: string, settings: string): string {
  return `${image} for ${settings}`;
}

/** Lists what each channel must give in both clusters, and each template outside the family in `lab`. */
async function listIntents(session: Session): Promise<BuildIntent[]> {
  const { oracle, model, guests } = session;
  const intents: BuildIntent[] = [];
  const intend = (
    intent: Pick<BuildIntent, 'clusterId' | 'name' | 'selector' | 'build'> & { settings: string },
    isNeeded: (location: Location) => boolean,
  ) => {
    const { clusterId, build, settings } = intent;
    const listHolders = (id: string) =>
      guests.filter((guest) => guest.clusterId === id && guest.image === build.image).map(({ vmid }) => vmid);
    const origin = { clusterId: 'lab', vmids: listHolders('lab'), nodes: listLinkEnds(build, guests) };
    intents.push({
      ...intent,
      ...(clusterId === 'edge' && { origin }),
      content: describeContent(build.image, settings),
      vmids: listHolders(clusterId),
      exemptNodes: locations.flatMap((location) => (isNeeded(location) ? [] : location.node)),
    });
  };
  const originals = oracle.listOriginals();
  const stable = model.recoveredStable ? undefined : findBuild(model, model.stable);
  for (const [channel, build] of Object.entries({ latest: await findExpectedLatest(session), stable })) {
    if (!build || build.revoked) continue;
    const hasOriginal = originals.some((original) => original.build === build);
    // A copy that people have adopted is an original with settings of its own. The channel may follow it on every node.
    const { guest: served } = await oracle.resolve(channel, { clusterId: 'lab' });
    const adopted =
      served && model.adopted.has(served.id) && !model.foreign.has(served.id) ? served : undefined;
    const settings = adopted ? describeSettings(adopted) : build.settings;
    // Without an original, existing copies must be served, but no copy can be created or updated.
    const isNeeded = (location: Location) =>
      isRequired({ model, guests }, [build.image], location) &&
      (hasOriginal || hasCopy({ model, guests }, build, location));
    for (const clusterId of ['lab', 'edge'])
      intend({ clusterId, name: session.hub.rules.family, selector: channel, build, settings }, isNeeded);
  }
  for (const { build, guest } of originals.filter((original) => rank(original.build) === 0))
    intend(
      { clusterId: 'lab', name: guest.name, selector: guest, build, settings: build.settings },
      (location) => isSelected(model, guest, location),
    );
  return intents;
}

/** If several builds claim the newest version, any of them may be `latest`, but it must be so on every node. */
async function findExpectedLatest({ oracle, model }: Session): Promise<Build | undefined> {
  const newest = model.builds
    .filter((build) => !build.revoked && rank(build) > 0)
    .toSorted((a, b) => rank(b) - rank(a))[0];
  const namesakes = newest ? listNamesakes(model, newest) : [];
  if (!newest || namesakes.length === 0) return oracle.findLatest();
  const claimants = [newest, ...namesakes].filter((build) => rank(build) === rank(newest));
  const served = findBuild(model, (await oracle.resolve('latest', { clusterId: 'lab' })).guest?.image);
  // The revocation of a namesake may cover the whole version, so that `latest` moves back.
  if (served && (claimants.includes(served) || mayBeRevoked(model, newest.image))) return served;
  return oracle.listOriginals().find(({ build }) => claimants.includes(build))?.build;
}

function hasCopy(
  { model, guests }: Pick<HealthView, 'model' | 'guests'>,
  build: Build,
  location: Location,
): boolean {
  return guests.some(
    (guest) =>
      stripWithdrawal(guest.name).startsWith('debian') &&
      !isTampered(model, guest) &&
      isCurrent(guest, build, location),
  );
}

function isCurrent(guest: Guest | undefined, build: Build, { node }: Location): boolean {
  return guest?.node === node && guest.image === build.image && describeSettings(guest) === build.settings;
}
