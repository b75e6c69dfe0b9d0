/** The part of the setup that checks whether the cluster can build the chosen images. */
import type { ClusterConfig } from '../../../config/config.ts';
import { checkPreconditions } from '../../../features/builds/index.ts';
import { scanForDoctor } from '../../../features/doctor/index.ts';
import type { FamilySpec } from '../../../features/families/index.ts';
import { builtTemplates, type ReplicationPolicy } from '../../../features/placements/index.ts';
import { stagingStorage } from '../../../guests/index.ts';
import type { ClusterObservation } from '../../../inventory/observation.ts';
import { abortable } from '../../../lib/concurrency.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import { writeBlocks } from '../../output/writer.ts';
import { printDiagnosis } from '../doctor.ts';
import { chooseNextAction } from './connection.ts';
import { listImageStorages, type PlannedImage } from './plan-size.ts';
import { printWarnings, type SetupContext } from './prompts.ts';
import { chooseExclusions, describePlacement } from './storage.ts';

interface BuildCheckInput extends Pick<ClusterConfig, 'trust'> {
  readonly families: readonly FamilySpec[];
  readonly policy: ReplicationPolicy;
  /** Whether the user may exclude the nodes that cannot get the templates. */
  readonly canExclude: boolean;
}

interface BuildCheckResult {
  /** What the builds will create. */
  readonly images: PlannedImage[];
  /** The nodes that the user wants to exclude. */
  readonly exclude: string[];
}

/** Nodes report a new storage as active only with their next status update, which comes every ten seconds. */
const stagingWait = { retries: 3, delayMs: 5000 };

/**
 * Makes the checks that precede a build, so that the first build does not fail on something that can be fixed now.
 * Repeats them for as long as the user asks.
 *
 * @throws {CommandFailed} `CHECKS_FAILED` in an unattended setup.
 */
export async function checkFamilies(
  context: SetupContext,
  client: ProxmoxClient,
  input: BuildCheckInput,
): Promise<BuildCheckResult> {
  const { families, policy } = input;
  if (families.length === 0) return { images: [], exclude: [] };
  if (policy.mode !== 'ALL_NODES' && !policy.templates.include?.names.includes(builtTemplates))
    printWarnings(context, [
      `The cluster's policy may not copy the new templates. Set its mode to SELECTED, and add "${builtTemplates}" to templates.include.names.`,
    ]);
  writeBlocks(context, ['', 'Checking that the cluster can build the templates...']);
  for (;;) {
    const result = await checkOnce(context, client, input);
    if (result !== 'retry') return result;
  }
}

/** Prints the checks, and asks how to continue. Returns `retry` if the user wants to check again. */
async function checkOnce(
  context: SetupContext,
  client: ProxmoxClient,
  { families, policy, trust, canExclude }: BuildCheckInput,
): Promise<BuildCheckResult | 'retry'> {
  const { signal } = context;
  const observation = { ...(await scanWithStagingStorage(context, client)), trust };
  const builds = families.flatMap(({ name: family, source }) => (source ? { family, source } : []));
  const results = await Promise.all(
    builds.map(async (build) => ({
      ...build,
      ...(await checkPreconditions({ ...build, client, policy, observation, signal })),
    })),
  );
  const found = results.flatMap((result) => result.checks);
  const checks = [...new Map(found.map((check) => [check.message, check])).values()];
  const placements = results.flatMap(({ placement }) => placement ?? []);
  const hasNodeNames = families.some(({ aliases }) => aliases['latest']?.includes('<node>'));
  const skipsReplicas = policy.sharedStorage === 'skip' && !hasNodeNames;
  if (placements[0]) writeBlocks(context, describePlacement(placements[0], skipsReplicas));
  if (checks.length > 0) printDiagnosis({ clusterId: client.clusterId, checks }, context);
  if ((await chooseNextAction(context, checks)) === 'retry') return 'retry';

  const hasFix = checks.some(
    ({ code, commands }) => code === 'FORMAT_NOT_CONVERTIBLE' && commands.length > 0,
  );
  const exclude = await chooseExclusions(context, placements, { canExclude, hasFix });
  if (exclude === 'retry') return 'retry';
  const images = results.map(({ family, source, placement }) => ({
    name: family,
    bytes: source.diskGiB * 1024 ** 3,
    storages: placement ? listImageStorages(placement, { ...observation, skipsReplicas }) : [],
  }));
  return { images, exclude };
}

/** Scans the cluster, and gives a staging storage that was just added time to become active. */
async function scanWithStagingStorage(
  { clock, signal }: SetupContext,
  client: ProxmoxClient,
): Promise<ClusterObservation> {
  for (let retries = 0; ; retries += 1) {
    const observation = await abortable(scanForDoctor(client), signal);
    const staging = observation.storages.filter(({ name }) => name === stagingStorage);
    const isStarting = staging.length > 0 && !staging.some(({ active }) => active);
    if (!isStarting || retries === stagingWait.retries) return observation;
    await clock.sleep(stagingWait.delayMs, signal);
  }
}
