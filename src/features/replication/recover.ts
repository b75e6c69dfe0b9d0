/** Checks a request to recover an original against the cluster, and queues its run. */
import assert from 'node:assert';
import { z } from 'zod';
import { assertUnchanged } from '../../domain/confirmation.ts';
import { listCommands } from '../../domain/remedy-commands.ts';
import { getTemplateRole, whereRole } from '../../domain/template-role.ts';
import { createSpaceLedger, readCopyHistory, toNewStep } from '../../guests/index.ts';
import { formatTemplate } from '../../inventory/assigned-name.ts';
import { readClusterFacts } from '../../inventory/cluster-facts.ts';
import { readKeptImages, type KeptImage } from '../../inventory/kept-images.ts';
import { readProfile } from '../../inventory/lineage/profile.ts';
import { listOnlineNodes, type ClusterObservation } from '../../inventory/observation.ts';
import { getBuildKey } from '../../inventory/revocations.ts';
import { readSizes } from '../../inventory/storage-sizes.ts';
import {
  finalPhases,
  getCluster,
  JobError,
  submitRun,
  type Engine,
  type RunHandler,
} from '../../jobs/index.ts';
import { digest } from '../../lib/digest.ts';
import { createToken } from '../../lib/token.ts';
import { listPools } from '../../proxmox/endpoints/access.ts';
import { isVmidUsable } from '../../proxmox/endpoints/vmids.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';
import type { Database } from '../../store/database.ts';
import { readEvaluation } from '../placements/index.ts';
import { followOwnDelivery } from './deliveries.ts';
import { readPolicy } from './effective-policy.ts';
import { adviseOnOfflineOriginal, lostNodeCondition } from './plan/offline-originals.ts';
import {
  chooseImage,
  chooseTarget,
  draftRecovery,
  refuseBaseRecovery,
  refuseOccupiedVmid,
  refuseRecovery,
  type RecoveryDraft,
  type RecoveryFacts,
} from './plan/recover.ts';
import { explainRecoveryBlocker, findRecoveryBlocker } from './plan/recoverable.ts';
import { listRecoveryWarnings } from './plan/recovery-differences.ts';
import { checkNotRecovered, replaceForbiddenVmid } from './recovery-vmid.ts';
import type { ReplicationRuntime, ScanOptions } from './runtime.ts';
import { isReached, scanOnce } from './scan.ts';
import type { RecoveryChoice, RecoveryRequest, RecoveryResult, RecoveryTarget, Replicator } from './types.ts';

const storedChoiceSchema = z.object({
  name: z.string(),
  from: z.int(),
  /** Omitted if the former VMID was forbidden, so that a retry takes a new one again. */
  vmid: z.int().optional(),
  node: z.string(),
  pool: z.string(),
});

/** Creates the handler of RECOVERY runs. A retry makes the request again through `recover`, with all its checks. */
export function createRecoveryRunHandler(
  engine: ReplicationRuntime,
  recover: Replicator['recoverTemplate'],
): RunHandler {
  return {
    followUp: async (context) => {
      context.cluster.reader.note('request-made');
      await followOwnDelivery(engine, context);
      return 0;
    },
    retry: async ({ clusterId, request }, trigger) => {
      const { run } = await recover({ ...storedChoiceSchema.parse(JSON.parse(request)), clusterId, trigger });
      assert(run);
      return run;
    },
  };
}

/**
 * Plans how an original is made again from a kept copy, and queues that unless it is a dry run.
 *
 * @throws {JobError} `CLUSTER_NOT_FOUND`, `CLUSTER_UNREACHABLE`, `TEMPLATE_NOT_FOUND`, `IMAGE_AMBIGUOUS`,
 * `RECOVERY_NOT_POSSIBLE` or `PROXMOX_FAILURE`
 */
export async function recoverTemplate(
  engine: Engine & ReplicationRuntime,
  { clusterId, trigger, dryRun, expectedDigest, ...choice }: RecoveryRequest,
): Promise<RecoveryResult> {
  const options = { engine, cluster: getCluster(engine, clusterId) };
  const { step, hasNewVmid, ...plan } = await planRecovery(options, choice).catch((error: unknown) => {
    if (!isProxmoxError(error)) throw error;
    throw new JobError('PROXMOX_FAILURE', `Cannot recover ${choice.name}: ${error.message}`, {
      cause: error,
    });
  });
  const { name, vmid, node, pool = '', source, storages } = plan;
  const effects = digest([getBuildKey(source), vmid, node, pool, storages]);
  assertUnchanged({ expectedDigest }, effects, `The plan to recover ${name}`);
  if (dryRun) return { plan, digest: effects };
  const token = createToken(engine.random);
  const run = await submitRun(engine, {
    kind: 'RECOVERY',
    clusterId,
    trigger,
    request: { name, from: source.vmid, vmid: hasNewVmid ? undefined : vmid, node, pool },
    steps: [toNewStep({ ...step, token })],
  });
  return { plan, run, digest: effects };
}

async function planRecovery(options: ScanOptions, choice: RecoveryChoice) {
  const { engine, cluster } = options;
  const { prisma } = engine.store;
  await checkNotRunning(prisma, { clusterId: cluster.id, name: choice.name });
  const scanned = await scanCluster(options);
  const images = await readKeptImages(prisma, cluster.id);
  await checkOriginalOnline(options, choice, images, scanned);
  await checkNotClassBase(options, choice, images);
  const image = chooseImage(images, choice);
  await checkBuild(engine, image);
  const observation = await readSizes(cluster.client, scanned, {
    vmids: image.copies.map(({ vmid }) => vmid),
  });
  const policy = await readPolicy(engine, cluster.id);
  const facts = { observation, policy, pools: await listPools(cluster.client) };
  const requested = chooseTarget(image, choice, facts);
  const isFormerVmid = choice.vmid === undefined || choice.vmid === image.original.vmid;
  const replacement = await replaceForbiddenVmid(prisma, cluster.client, {
    ...requested,
    isFormerVmid,
    trust: observation.trust,
  });
  if (replacement) await checkNotRecovered(prisma, cluster.id, image);
  const target = { ...requested, vmid: replacement?.vmid ?? requested.vmid };
  const { source, step, route, storages, warnings } = await chooseDraft(
    options,
    { image, target, from: choice.from },
    facts,
  );
  // Nobody must be told to delete the rebuild for a recovery that is then refused. Only space depends on that deletion.
  await checkVmid(options, { image, target, images }, facts);
  const space = createSpaceLedger(observation.storages, policy).reserve(route);
  if ('reason' in space) throw refuseRecovery(target.name, space.reason.message);
  const originals = await prisma.template.findMany({
    where: { clusterId: cluster.id, ...whereRole.original, state: 'PRESENT' },
  });
  const deleted = images.filter(({ keptUntil }) => keptUntil === null).map(({ original }) => original);
  const differences = listRecoveryWarnings(image, { ...target, storages }, [
    ...originals.map(readProfile),
    ...deleted,
  ]);
  const allWarnings = [...(replacement ? [replacement.warning] : []), ...warnings, ...differences];
  return {
    ...target,
    image,
    source,
    step,
    storages,
    warnings: allWarnings,
    hasNewVmid: replacement !== undefined,
  };
}

async function checkNotRunning(database: Database, key: { clusterId: string; name: string }): Promise<void> {
  const step = await database.replicationStep.findFirst({
    where: { ...key, kind: 'RECOVER', phase: { notIn: [...finalPhases] } },
  });
  if (step)
    throw refuseRecovery(key.name, `Run ${step.runId} is working on it. Wait for that run or cancel it`);
}

async function scanCluster(options: ScanOptions): Promise<ClusterObservation> {
  options.cluster.reader.note('request-made');
  const observation = await scanOnce(options);
  if (isReached(observation) && observation.quorate !== false) return observation;
  const cause = (observation.failure ?? observation.guestsHidden)?.message ?? 'it has no quorum';
  throw new JobError('CLUSTER_UNREACHABLE', `Cannot use cluster "${options.cluster.id}": ${cause}`);
}

/** Refuses to recover a class base, unless an original had the same name. */
async function checkNotClassBase(
  { engine, cluster }: ScanOptions,
  { name }: RecoveryChoice,
  images: readonly KeptImage[],
): Promise<void> {
  if (images.some(({ original }) => original.name === name)) return;
  const copies = await engine.store.prisma.template.findMany({
    where: { clusterId: cluster.id, isBaseCopy: true },
    orderBy: { vmid: 'asc' },
  });
  const refusal = refuseBaseRecovery(name, copies);
  if (refusal) throw refusal;
}

/** Refuses to recover an original that Proxmox still lists on an offline node. Its replicas are not kept images yet. */
async function checkOriginalOnline(
  { engine, cluster }: ScanOptions,
  { name, from, vmid }: RecoveryChoice,
  images: readonly KeptImage[],
  observation: ClusterObservation,
): Promise<void> {
  const templates = await engine.store.prisma.template.findMany({
    where: { clusterId: cluster.id, state: 'PRESENT' },
    orderBy: { vmid: 'asc' },
  });
  const offline = new Set(observation.nodes.flatMap((node) => (node.state === 'OFFLINE' ? node.name : [])));
  const original = templates.find(
    (row) => row.name === name && getTemplateRole(row) === 'original' && offline.has(row.node ?? ''),
  );
  if (!original) return;
  // Another image can be recovered beside it. A previous image is older than its replicas, so it must be asked for.
  const requested = images.filter(({ copies, keptUntil }) =>
    from === undefined ? keptUntil === null : copies.some((copy) => copy.vmid === from),
  );
  if (
    requested.some((image) => image.original.name === name && (vmid ?? image.original.vmid) !== original.vmid)
  )
    return;
  const { finding, steps } = adviseOnOfflineOriginal(original, {
    templates,
    onlineNodes: listOnlineNodes(observation),
    policy: await readPolicy(engine, cluster.id),
  });
  // A refusal is read at once, so it prints the plain commands.
  const plain = steps.map((step) => ({ ...step, guard: undefined }));
  const commands = listCommands({ remedies: [{ label: lostNodeCondition, steps: plain }] });
  const otherwise =
    commands.length > 0
      ? `${lostNodeCondition}, move the original's configuration file`
      : 'See docs/guides/recover-a-template.md';
  const reason = `Its node ${original.node} is offline. ${finding}. Bring the node back if you can.\n${otherwise}`;
  throw Object.assign(refuseRecovery(name, reason), { commands });
}

/** Changed copies are left to `chooseDraft`, which gives the reason for each. */
async function checkBuild(engine: ReplicationRuntime, image: KeptImage): Promise<void> {
  const {
    original: { name },
    copy,
  } = image;
  const blocker = findRecoveryBlocker(image, await readEvaluation(engine));
  if (blocker === 'REVOKED')
    throw refuseRecovery(name, explainRecoveryBlocker(blocker, image), 'from').suggest(
      'template-hub family unrevoke',
    );
  if (blocker === 'NEEDS_ADOPTION')
    throw refuseRecovery(name, explainRecoveryBlocker(blocker, image)).suggest(
      `template-hub template adopt ${copy.vmid} --cluster ${copy.clusterId} --as-original`,
    );
}

interface Recovery {
  readonly image: KeptImage;
  readonly target: RecoveryTarget;
}

/** Plans with the first usable copy of the image, starting with the one that was named. A migrated copy comes last. */
async function chooseDraft(
  { cluster: { client } }: ScanOptions,
  { image, target, from }: Recovery & { from?: number },
  known: RecoveryFacts,
): Promise<RecoveryDraft> {
  const { templates, storages } = known.observation;
  const copies = image.copies.toSorted((a, b) => Number(b.vmid === from) - Number(a.vmid === from));
  const observed = templates.filter(({ vmid }) => copies.some((copy) => copy.vmid === vmid));
  const facts = await readClusterFacts({
    client,
    guests: observed.flatMap(({ details }) => details ?? []),
    nodes: [target.node],
    sourceNodes: observed.map(({ node }) => node),
    storages,
  });
  const reasons = new Set<string>();
  const nodes = listOnlineNodes(known.observation);
  let migrated: RecoveryDraft | undefined;
  for (const copy of copies) {
    const draft = draftRecovery(copy, target, { ...known, facts, original: image.original });
    if ('reason' in draft) {
      reasons.add(draft.reason.message);
      continue;
    }
    const history = await readCopyHistory(client, copy, nodes);
    if (history === 'UNTOUCHED') return draft;
    if (history === 'MIGRATED') migrated ??= draft;
    else
      reasons.add(
        `Another user has run a task that may have changed ${formatTemplate(copy)}. If you trust that copy, clone it in Proxmox`,
      );
  }
  if (migrated) {
    const warning = `Another user has migrated ${formatTemplate(migrated.source)}. No other change is known, and no untouched copy can be used`;
    return { ...migrated, warnings: [...migrated.warnings, warning] };
  }
  throw refuseRecovery(target.name, [...reasons].join('. '));
}

async function checkVmid(
  { engine, cluster }: ScanOptions,
  { image, target, images }: Recovery & { images: readonly KeptImage[] },
  { observation: { guests, templates }, policy }: RecoveryFacts,
): Promise<void> {
  const { name, vmid } = target;
  if (await isVmidUsable(cluster.client, vmid)) return;
  const { replicationStep, template } = engine.store.prisma;
  const key = { clusterId: cluster.id, vmid };
  const row = (await template.findFirst({ where: { ...key, state: { not: 'MISSING' } } })) ?? undefined;
  const failed = await replicationStep.findFirst({
    where: { ...key, kind: 'RECOVER', phase: { not: 'DONE' } },
  });
  if (failed && !row) {
    const reason = `Run ${failed.runId} has left an incomplete guest with VMID ${vmid}, which the next replication run removes`;
    throw refuseRecovery(name, reason, 'vmid').suggest(`template-hub replicate run --cluster ${cluster.id}`);
  }
  const done = await replicationStep.findFirst({
    where: { ...key, kind: 'RECOVER', phase: 'DONE' },
    orderBy: { id: 'desc' },
  });
  const recoveredFrom = images.find(({ copies }) =>
    copies.some((copy) => copy.vmid === done?.sourceVmid && copy.generation === done.sourceGeneration),
  );
  const isProtected = templates.find((item) => item.vmid === vmid)?.details?.protection;
  throw refuseOccupiedVmid(
    image,
    target,
    { row, isProtected, recoveredFrom, guest: guests.find((guest) => guest.vmid === vmid) },
    policy,
  );
}
