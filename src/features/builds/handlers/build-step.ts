/** The phases of a BUILD step. The guest becomes a template only after its boot test, so nothing untested is served. */
import {
  abortTask,
  addLeftoverVolumes,
  allocatePhase,
  awaitUnlock,
  cloneStepTraits,
  completeStep,
  findUnreferencedVolumes,
  finishRollback,
  formatCloneState,
  hasCloneStarted,
  inspectVmid,
  isClonePlaceholder,
  takeVmid,
  markProven,
  readCloneState,
  readFailureCode,
  recordCreatedOriginal,
  requireConverted,
  requireVmid,
  type PresentGuest,
} from '../../../guests/index.ts';
import { fingerprintGeneration } from '../../../inventory/lineage/generation.ts';
import { toIncompleteName } from '../../../inventory/lineage/incomplete-name.ts';
import {
  formatProvenance,
  hasProvenance,
  isSupersededBuild,
  readProvenance,
} from '../../../inventory/proof/provenance.ts';
import { StepFailure, type PhaseHandler, type StepHandler, type StepRow } from '../../../jobs/index.ts';
import { updateGuestConfig } from '../../../proxmox/endpoints/guest-config.ts';
import {
  cloneGuest,
  convertToTemplate,
  createVm,
  importDisk,
  resizeDisk,
} from '../../../proxmox/endpoints/guest-tasks.ts';
import { isVmidRefusal, isVmidUsable } from '../../../proxmox/endpoints/vmids.ts';
import { isProxmoxError } from '../../../proxmox/errors.ts';
import { parseUpid } from '../../../proxmox/tasks/upid.ts';
import type { Database } from '../../../store/database.ts';
import { needsCustomization } from '../../families/index.ts';
import { cloudInitDrive, efiDrive, efiOptions, systemDrive } from '../plan/changes.ts';
import { createBootTestSeed, createCustomizationSeed } from '../seed/cloud-init.ts';
import {
  assertUnchanged,
  attachPartialVolumes,
  bootWithSeed,
  describeUnfinished,
  findBuildGuest,
  formatOwnerLine,
  nameTestClone,
  removeBuildGuest,
  setBootOrder,
  wasStartedManually,
} from './guests.ts';
import {
  advanceTo,
  awaitOwnTasks,
  beginWrite,
  loadJob,
  readStoredBuild,
  runTask,
  saveState,
  type BuildJob,
} from './job.ts';
import { describeStagingFiles, removeStagingFiles, stageImage } from './staging.ts';

export const buildStepHandler: StepHandler = {
  phases: {
    PLANNED: async (context, step) => {
      // A step returns to this phase only if it has no guests.
      await saveState(await loadJob(context, step), {});
      return allocatePhase(context, step, 'DOWNLOADING');
    },
    DOWNLOADING: async (context, step) => download(await loadJob(context, step)),
    IMPORTING: whenIdle(createAndImport),
    PREPARING: whenIdle(configure),
    CUSTOMIZING: whenIdle(customize),
    TESTING: whenIdle(testBoot),
    CONVERTING: whenIdle(convert),
    REGISTERING: whenIdle(register),
    ROLLING_BACK: async (context, step) => rollBack(await loadJob(context, step)),
  },
  uninterruptible: ['CONVERTING', 'REGISTERING'],
  createsGuest: true,
  concurrencyGroup:
    () =>
    ({ ready }) =>
      ready,
  describeLeftovers,
  restart: cloneStepTraits.restart,
  // The step keeps the UPID of a start task for as long as it waits for the guest to power off.
  isDetached: ({ upid }) => upid !== null && ['download', 'qmstart'].includes(parseUpid(upid).type),
};

/** Runs a phase once the tasks of an earlier attempt have ended. */
function whenIdle(phase: (job: BuildJob) => Promise<StepRow>): PhaseHandler {
  return async (context, step) => {
    const job = await loadJob(context, step);
    await awaitOwnTasks(job);
    return phase(job);
  };
}

async function download(job: BuildJob): Promise<StepRow> {
  await stageImage(job);
  return advanceTo(job, 'IMPORTING');
}

async function createAndImport(job: BuildJob): Promise<StepRow> {
  const { client, plan, signal } = job;
  const guest = (await findBuildGuest(job, 'vm')) ?? (await createEmptyVm(job));
  const { address, config } = guest;
  if (!(systemDrive in config.options)) {
    const volume = `${plan.importStorage}:import/${plan.imageFile}`;
    const request = {
      drive: systemDrive,
      storage: plan.diskStorage,
      format: plan.diskFormat,
      volume,
      signal,
    };
    await beginWrite(job);
    // An interrupted import can leave a partial volume, so the build starts over with another VMID.
    await runTask(job, await importDisk(client, address, request), 'roll-back');
  }
  const { disks } = (await requireVm(job)).config;
  const volume = disks.find(({ drive }) => drive === systemDrive)?.volume;
  await saveState(job, { ...job.state, vm: { ...job.state.vm, vmid: address.vmid, volume } });
  await job.watch.confirm(job.step, guest);
  return advanceTo(job, 'PREPARING');
}

async function createEmptyVm(job: BuildJob): Promise<PresentGuest> {
  const { client, step, signal } = job;
  const vmid = requireVmid(step);
  if (!(await isVmidUsable(client, vmid, signal)))
    throw new StepFailure('new-vmid', {
      code: 'VMID_TAKEN',
      message: `VMID ${vmid} was taken or forbidden before the build could use it.`,
    });
  await saveState(job, { vm: { vmid } });
  const set = {
    name: toIncompleteName(step.name, vmid),
    description: describeUnfinished(job, vmid),
    pool: readCloneState(step).recipe.pool,
  };
  await retryIfTaken(async () =>
    runTask(job, await createVm(client, { node: step.targetNode, vmid }, { set, signal })),
  );
  return requireVm(job);
}

/** A VMID that has just been taken may belong to another user or to an earlier request, so the phase must inspect it. */
async function retryIfTaken(create: () => Promise<void>): Promise<void> {
  try {
    await create();
  } catch (error) {
    if (!(error instanceof StepFailure || isProxmoxError(error)) || !isVmidRefusal(error.code)) throw error;
    throw new StepFailure('retry', { code: error.code, message: error.message }, error);
  }
}

/** Returns the VM that is being built, or starts over if a user has deleted, replaced, started or changed it. */
async function requireVm(job: BuildJob): Promise<PresentGuest> {
  const vmid = requireVmid(job.step);
  const guest = await findBuildGuest(job, 'vm');
  if (guest === undefined)
    throw new StepFailure('roll-back', {
      code: 'GUEST_VANISHED',
      message: `VM ${vmid} was deleted outside Template Hub during the build.`,
    });
  const isConversionExpected = job.step.phase === 'CONVERTING' || job.step.phase === 'REGISTERING';
  if ((guest.config.template && !isConversionExpected) || (await wasStartedManually(job, 'vm', guest)))
    throw new StepFailure('roll-back', {
      code: 'NOT_MANAGED',
      message: `VM ${vmid} was started or converted outside Template Hub during the build.`,
    });
  await assertUnchanged(job, 'vm', guest);
  return guest;
}

async function configure(job: BuildJob): Promise<StepRow> {
  const { client, signal } = job;
  const { recipe } = job.plan;
  const guest = await requireVm(job);
  const { address, config } = guest;
  await updateGuestConfig(client, address, { set: recipe.options, digest: config.digest, signal });
  const { size = 0, volume } = config.disks.find(({ drive }) => drive === systemDrive) ?? {};
  if (recipe.options['bios'] === 'ovmf' && !(efiDrive in config.options)) {
    // A raw disk, the default on file storages, would prevent snapshots of full clones.
    const format = volume?.endsWith('.qcow2') ? ',format=qcow2' : '';
    const set = { [efiDrive]: `${job.plan.diskStorage}:1,${efiOptions}${format}` };
    await updateGuestConfig(client, address, { set, signal });
  }
  await setBootOrder(job, guest);
  if (size < recipe.diskGiB * 1024 ** 3)
    await runTask(
      job,
      await resizeDisk(client, address, { drive: systemDrive, gib: recipe.diskGiB, signal }),
    );
  const afterCustomization = recipe.bootTest ? 'TESTING' : 'CONVERTING';
  return advanceTo(job, needsCustomization(recipe) ? 'CUSTOMIZING' : afterCustomization);
}

function getCustomizationId({ build }: BuildJob): string {
  return `${build.token}-build`;
}

async function customize(job: BuildJob): Promise<StepRow> {
  const { client, signal } = job;
  const { recipe, timeoutMinutes } = job.plan;
  const guest = await requireVm(job);
  const seed = createCustomizationSeed({
    ...recipe,
    options: guest.config.options,
    instanceId: getCustomizationId(job),
  });
  const message = `Customization did not succeed within ${timeoutMinutes} minutes: the VM did not boot, or cloud-init reported an error. Check source.packages, source.cloudConfig and the VM's network access (DHCP, or source.buildAddress), or increase source.timeoutMinutes. The VM's console shows the cause during a build.`;
  await bootWithSeed(job, { role: 'vm', guest, seed, timeout: { code: 'CUSTOMIZATION_FAILED', message } });
  await job.watch.confirm(job.step, guest);
  const { address, config } = await requireVm(job);
  await updateGuestConfig(client, address, { remove: [cloudInitDrive], digest: config.digest, signal });
  return advanceTo(job, recipe.bootTest ? 'TESTING' : 'CONVERTING');
}

async function testBoot(job: BuildJob): Promise<StepRow> {
  if (!job.state.hasPassedTest) {
    const guest = (await findBuildGuest(job, 'clone')) ?? (await createTestClone(job));
    // If the VM was replaced just before the clone request, the clone is a copy of another user's guest.
    await requireVm(job);
    const seed = createBootTestSeed({
      instanceId: `${job.build.token}-test`,
      options: guest.config.options,
      buildAddress: job.plan.recipe.buildAddress,
      customizationId: needsCustomization(job.plan.recipe) ? getCustomizationId(job) : undefined,
    });
    const message = `The boot test did not succeed within ${job.plan.timeoutMinutes} minutes: the clone did not boot, or cloud-init reported an error. Check the image and source.options, or increase source.timeoutMinutes. The clone's console shows the cause during a build.`;
    await bootWithSeed(job, { role: 'clone', guest, seed, timeout: { code: 'BOOT_TEST_FAILED', message } });
    await saveState(job, { ...job.state, hasPassedTest: true });
  }
  await removeBuildGuest(job, 'clone');
  return advanceTo(job, 'CONVERTING');
}

/** Creates a full clone, because only a template has linked clones. */
async function createTestClone(job: BuildJob): Promise<PresentGuest> {
  const { client, store, step, signal, state } = job;
  await assertNoStaleClone(job);
  const { address } = await requireVm(job);
  const { vmids: range, pool } = readCloneState(step).recipe;
  // Reusing the VMID ensures that a delayed earlier request and this request cannot both create a clone.
  const newid =
    state.clone && (await isVmidUsable(client, state.clone.vmid, signal))
      ? state.clone.vmid
      : await takeVmid(store.prisma, client, { range, signal });
  await saveState(job, { ...job.state, clone: { vmid: newid } });
  const request = {
    newid,
    name: nameTestClone(job),
    description: describeUnfinished(job, newid),
    full: true,
    pool,
    signal,
  };
  await beginWrite(job);
  await retryIfTaken(async () => runTask(job, await cloneGuest(client, address, request)));
  const clone = await findBuildGuest(job, 'clone');
  if (clone) return clone;
  throw new StepFailure('retry', {
    code: 'GUEST_VANISHED',
    message: `The test clone ${newid} does not exist, although its clone task succeeded.`,
  });
}

/** @throws {StepFailure} `STALE_LOCK` if a killed clone task has left a locked placeholder, which only root can remove. */
async function assertNoStaleClone(job: BuildJob): Promise<void> {
  const { client, step, signal, state } = job;
  if (state.clone === undefined || state.clone.identity !== undefined) return;
  const { vmid } = state.clone;
  const guest = await inspectVmid(client, { kind: 'qemu', node: step.targetNode, vmid }, signal);
  const cloneStep = { ...step, vmid, cloneSourceVmid: step.vmid, cloneSourceNode: step.targetNode };
  if (guest.state !== 'present' || !isClonePlaceholder(guest) || !(await hasCloneStarted(job, cloneStep)))
    return;
  await awaitUnlock(job, cloneStep, {
    types: ['qmclone'],
    nodes: [step.targetNode],
    vmid: requireVmid(step),
  });
}

async function convert(job: BuildJob): Promise<StepRow> {
  const { client, plan, signal, store } = job;
  const guest = await requireVm(job);
  const { address, config } = guest;
  if (!config.template) {
    if (!config.disks.some(({ cloudinit }) => cloudinit))
      await updateGuestConfig(client, address, {
        set: { [cloudInitDrive]: `${plan.diskStorage}:cloudinit` },
        signal,
      });
    await setBootOrder(job, guest);
    const upid = await convertToTemplate(client, address, { signal });
    if (upid !== null) await runTask(job, upid);
  }
  const template = await requireVm(job);
  if (!template.config.template)
    throw new StepFailure('retry', {
      code: 'NO_EFFECT',
      message: `VM ${address.vmid} is not a template after its conversion.`,
    });
  await requireConverted(job, job.step, template);
  const provenance = formatProvenance(store.vault, { ...job.build, ...describeResult(job, template) });
  const description = `${provenance}\n${formatOwnerLine(job, address.vmid)}`;
  // The digest ensures that the signed configuration is the one that was checked.
  await updateGuestConfig(client, address, {
    set: { description, name: job.step.name },
    digest: template.config.digest,
    signal,
  });
  return advanceTo(job, 'REGISTERING');
}

function describeResult({ plan, store }: BuildJob, { address, config }: PresentGuest) {
  const recorded = readProvenance(store.vault, config.description)?.buildId;
  const bootTest = plan.recipe.bootTest ? 'PASSED' : 'SKIPPED';
  return { buildId: fingerprintGeneration(address.kind, config, recorded), bootTest } as const;
}

async function register(job: BuildJob): Promise<StepRow> {
  const { step, build } = job;
  const leftovers = await removeStagingFiles(job);
  const template = await findBuildGuest(job, 'vm');
  // After a database restore, a signed template may have been in use for a long time, so it is not checked again.
  const result = describeResult(job, template && isFinished(job, template) ? template : await requireVm(job));
  // An import that was interrupted while no server was watching has been repeated, and its volume remains.
  const volumes = await findUnreferencedVolumes(job, step);
  const state = addLeftoverVolumes(readCloneState(step), volumes);
  if (volumes.length > 0) await job.journal.writeStep(step, { parameters: formatCloneState(state) });
  return completeStep(job, step, {
    advice: state.advice,
    warnings: leftovers === undefined ? [] : [{ code: 'STAGING_FILES_LEFT', message: leftovers }],
    write: async (database, done, now) => {
      const { errorCode, errorMessage } = done;
      const data = { ...result, state: 'SUCCEEDED', finishedAt: now, errorCode, errorMessage } as const;
      await database.imageBuild.update({ where: { id: build.id }, data });
      await recordCreatedOriginal(database, done, {
        now,
        buildId: result.buildId,
        detail: `built from ${build.url}`,
      });
    },
  });
}

/** Removes the build's guests and staging files. A VM that a user has started is kept, and so is a finished template. */
async function rollBack(job: BuildJob): Promise<StepRow> {
  await stopLongTask(job);
  await awaitOwnTasks(job);
  await removeBuildGuest(job, 'clone');
  const guest = await findBuildGuest(job, 'vm');
  // A restored database can resume a step that had finished, and its template may be in use.
  const hasFinished = guest !== undefined && isFinished(job, guest);
  if (hasFinished && !(await isSupersededBuild(job.store.prisma, job.build)))
    return advanceTo(job, 'REGISTERING');
  const isKept =
    guest !== undefined &&
    ((!hasFinished && hasProvenance(guest.config.description)) ||
      (await wasStartedManually(job, 'vm', guest)));
  const proven = guest !== undefined && !isKept ? await attachPartialVolumes(job, guest) : [];
  if (!isKept) await removeBuildGuest(job, 'vm');
  const kept =
    isKept &&
    `VM ${guest.address.vmid} may be in use or contain user data, so it was kept. Delete it if it is not needed.`;
  const staging = await removeStagingFiles(job);
  await assertNoStaleClone(job);
  const left = markProven(await findUnreferencedVolumes(job, job.step), proven);
  const state = addLeftoverVolumes(readCloneState(job.step), left);
  const advice = {
    ...state.advice,
    ...(kept && { [`kept ${job.step.vmid}`]: kept }),
    ...(staging && { staging }),
  };
  return finishRollback(job, job.step, { ...state, advice });
}

async function describeLeftovers(database: Database, step: StepRow): Promise<string> {
  const stored = await readStoredBuild(database, step);
  const clone = stored.state.clone ? `Test clone ${stored.state.clone.vmid} may remain. ` : '';
  return clone + describeStagingFiles({ ...stored, step });
}

/** Returns whether a signed record proves that this build has finished this template. */
function isFinished(job: BuildJob, guest: PresentGuest): boolean {
  const record = readProvenance(job.store.vault, guest.config.description);
  return record?.token === job.build.token && record.buildId === describeResult(job, guest).buildId;
}

/** Stops a download, or a copy that is filling its storage. The other tasks of a build are allowed to finish. */
async function stopLongTask(job: BuildJob): Promise<void> {
  const { step } = job;
  const types = readFailureCode(step) === 'STORAGE_FULL' ? ['download', 'qmconfig', 'qmclone'] : ['download'];
  if (step.upid !== null && types.includes(parseUpid(step.upid).type)) await abortTask(job, step.upid);
}
