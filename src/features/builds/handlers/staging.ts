/** The files that a build stores in Proxmox temporarily: the downloaded image and the cloud-init seed. */
import { isCode, type ProblemCode } from '../../../domain/problem-codes.ts';
import { isSuccess } from '../../../guests/index.ts';
import { guardClient, isLastAttempt, StepFailure, toFailure, type RunContext } from '../../../jobs/index.ts';
import { quoteShell } from '../../../lib/shell.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import {
  deleteVolume,
  downloadImage,
  listStorageContent,
  uploadIso,
} from '../../../proxmox/endpoints/storages.ts';
import { ignoreProxmoxError, isProxmoxError } from '../../../proxmox/errors.ts';
import { TransportError, withTimeout } from '../../../proxmox/http/transport.ts';
import { requiredTo } from '../../../proxmox/privileges.ts';
import { waitForTask } from '../../../proxmox/tasks/polling.ts';
import { parseUpid } from '../../../proxmox/tasks/upid.ts';
import type { ImageRelease } from '../discovery/release.ts';
import { createBootTestSeed } from '../seed/cloud-init.ts';
import {
  awaitSuccess,
  parseBuildPlan,
  runTask,
  type BuildJob,
  type BuildPlan,
  type StoredBuild,
} from './job.ts';

/** The name includes part of the digest, because Proxmox rejects a download over a file with another digest. */
export function nameImageFile(
  family: string,
  { digest, format }: Pick<ImageRelease, 'digest' | 'format'>,
): string {
  return `template-hub-${family}-${digest.slice(-12)}.${format}`;
}

/** All builds of a family use one name, so that seeds do not accumulate if they cannot be deleted. */
function nameSeedFile(family: string): string {
  return `template-hub-${family}-seed.iso`;
}

const maxDownloadHours = 4;

/**
 * Makes Proxmox download the image and check its digest, or resumes waiting for that download.
 *
 * @throws {StepFailure} `DIGEST_MISMATCH`, `IMAGE_NOT_FOUND`, `STORAGE_FULL`, `DOWNLOAD_TIMEOUT`, or another task error.
 */
export async function stageImage(job: BuildJob): Promise<void> {
  const { client, clock, step, plan, signal, build } = job;
  const { url, digest } = build;
  const location = { node: step.targetNode, storage: plan.importStorage };
  const upid =
    step.upid ?? (await downloadImage(client, location, { url, digest, filename: plan.imageFile, signal }));
  await job.journal.writeStep(step, { upid });
  const remainingMs = parseUpid(upid).startTime * 1000 + maxDownloadHours * 3_600_000 - clock.now();
  try {
    // After a long downtime, the result of a finished task must still be read.
    const limit = { clock, signal, ms: Math.max(remainingMs, 60_000) };
    await withTimeout(limit, (limited) => awaitSuccess({ ...job, signal: limited }, upid));
  } catch (error) {
    if (error instanceof TransportError) {
      const message = `The download of ${url} did not finish within ${maxDownloadHours} hours. Use a faster mirror.`;
      throw new StepFailure('give-up', { code: 'DOWNLOAD_TIMEOUT', message }, error);
    }
    throw error instanceof StepFailure ? explainDownloadFailure(error, job) : error;
  }
}

function explainDownloadFailure(error: StepFailure, { build: { url, digest }, plan }: BuildJob): StepFailure {
  const giveUp = (code: ProblemCode, message: string) =>
    new StepFailure('give-up', { code, message, detail: error.detail }, error);
  if (error.code === 'DIGEST_MISMATCH')
    return giveUp(
      error.code,
      `The image at ${url} does not have the expected digest ${digest}. The file was altered, or was replaced after its checksum was read. Check the mirror, then build again.`,
    );
  if (error.code === 'STORAGE_FULL')
    return giveUp(
      error.code,
      `Storage ${plan.importStorage} has no space for the image. Free some space or set source.importStorage.`,
    );
  // Only the task log shows the HTTP status.
  if (!/ERROR 404/.test(error.detail ?? '')) return error;
  return giveUp(
    'IMAGE_NOT_FOUND',
    `The image at ${url} does not exist (HTTP 404). The mirror may be updating. Check the URL, or build again later.`,
  );
}

/** Uploads a seed and returns its volume ID. */
export async function stageSeed(job: BuildJob, bytes: Uint8Array): Promise<string> {
  const { client, step, plan, signal } = job;
  const { seedStorage: storage = plan.importStorage } = plan;
  const filename = nameSeedFile(job.build.family);
  await runTask(
    job,
    await uploadIso(client, { node: step.targetNode, storage }, { filename, bytes, signal }),
  );
  return getSeedVolume(job);
}

/** Returns the volume ID under which `stageSeed` stores the build's seeds. */
export function getSeedVolume({ plan, build }: StoredBuild): string {
  return `${plan.seedStorage ?? plan.importStorage}:iso/${nameSeedFile(build.family)}`;
}

/** Names the files that the build may have staged. */
export function describeStagingFiles(job: StoredBuild & Pick<BuildJob, 'step'>): string {
  const { plan, step } = job;
  const volumes = [
    `${plan.importStorage}:import/${plan.imageFile}`,
    ...(plan.seedStorage ? [getSeedVolume(job)] : []),
  ];
  return `Staging files may remain on node ${step.targetNode} (${volumes.join(', ')}), and will be deleted later.`;
}

interface StagingLocation extends Pick<BuildPlan, 'importStorage' | 'seedStorage'> {
  readonly family: string;
  readonly node: string;
}

interface StagingFile {
  readonly node: string;
  readonly storage: string;
  readonly volume: string;
}

/** Lists a family's staging files, including those of earlier builds. */
export async function listStagingFiles(
  { client, signal }: { client: ProxmoxClient; signal?: AbortSignal },
  { family, node, importStorage, seedStorage }: StagingLocation,
): Promise<StagingFile[]> {
  const list = async (storage: string, content: string) => {
    const volumes = await listStorageContent(client, { node, storage }, { content, signal });
    return volumes.map(({ volume }) => ({ node, storage, volume }));
  };
  const files = [
    ...(await list(importStorage, 'import')),
    ...(seedStorage ? await list(seedStorage, 'iso') : []),
  ];
  return files.filter(
    ({ volume }) => /\/template-hub-(.+)-(?:seed\.iso|[\da-f]{12}\.\w+)$/.exec(volume)?.[1] === family,
  );
}

/**
 * Deletes the family's staging files. A permanent error does not fail the build.
 *
 * @returns A warning if files may remain.
 */
export async function removeStagingFiles(job: BuildJob): Promise<string | undefined> {
  const { client, step, plan, signal, build } = job;
  const node = step.targetNode;
  if (await isStagingInUse(job)) return undefined;
  const remaining: string[] = [];
  let refusal = '';
  try {
    for (const file of await listStagingFiles(job, { ...plan, family: build.family, node })) {
      try {
        await runTask(job, await deleteVolume(client, file, { signal }));
      } catch (error) {
        if (!isProxmoxError(error, 'FORBIDDEN')) throw error;
        refusal = error.message;
        remaining.push(`pvesm free ${quoteShell(file.volume)}`);
        // The user's cloud-config may contain secrets, and overwriting a file needs no further privilege.
        if (file.volume.endsWith('.iso') && plan.recipe.cloudConfig)
          await stageSeed(job, createBootTestSeed({ instanceId: build.token }));
      }
    }
  } catch (error) {
    const failure = isProxmoxError(error) ? toFailure(error) : error;
    if (!(failure instanceof StepFailure)) throw error;
    if (failure.action === 'retry' && !isLastAttempt(job, step, { failure, attempts: step.attempts + 1 }))
      throw error;

    return `${describeStagingFiles(job)} ${failure.message}`;
  }
  if (remaining.length === 0) return undefined;
  return `Staging files were kept because deleting them needs ${requiredTo.manageVolumes} (${refusal}). To delete them, run on ${node}: ${remaining.join(' && ')}`;
}

/**
 * Tries again to delete the staging files of a family's last build, and withdraws its warning once they are gone.
 * After a Proxmox error, the warning stays for the next check.
 */
export async function retryStagingRemoval(
  { engine, cluster, lease, journal, signal }: RunContext,
  family: string,
): Promise<void> {
  const { imageBuild, replicationStep } = engine.store.prisma;
  const build = await imageBuild.findFirst({
    where: { family, clusterId: cluster.id },
    orderBy: { id: 'desc' },
  });
  if (!build || !isCode(build.errorCode, 'STAGING_FILES_LEFT')) return;
  const step = await replicationStep.findFirst({ where: { token: build.token } });
  if (step === null) return;
  const client = guardClient(cluster.client, lease);
  const removeAll = async () => {
    const location = { ...parseBuildPlan(build.plan), family, node: step.targetNode };
    for (const file of await listStagingFiles({ client, signal }, location)) {
      const upid = await deleteVolume(client, file, { signal });
      if (!isSuccess(await waitForTask(client, { upid, signal }))) return false;
    }
    return true;
  };
  if (!(await ignoreProxmoxError(removeAll()))) return;
  const data = { errorCode: null, errorMessage: null };
  await journal.transaction((database) => database.imageBuild.update({ where: { id: build.id }, data }));
}

/** The delayed rollback of a failed build can overlap with the family's next build, which then deletes the files. */
async function isStagingInUse({ store: { prisma }, step, build }: BuildJob): Promise<boolean> {
  const others = await prisma.imageBuild.findMany({
    where: { family: build.family, clusterId: step.clusterId, state: 'BUILDING', id: { not: build.id } },
    select: { token: true },
  });
  if (others.length === 0) return false;
  const where = { token: { in: others.map(({ token }) => token) }, targetNode: step.targetNode };
  return (await prisma.replicationStep.count({ where })) > 0;
}
