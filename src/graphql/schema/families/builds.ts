import type * as stored from '../../../../prisma/types.ts';
import { hasRole } from '../../../access/caller.ts';
import {
  publishRecipeHash,
  type ImageRelease,
  type SourceCheck,
  type BuildView,
  type SourceStatus,
} from '../../../features/builds/index.ts';
import type { Finding } from '../../../features/doctor/index.ts';
import { imagePresetNames, imagePresets } from '../../../features/families/index.ts';
import type { RunRow } from '../../../jobs/index.ts';
import { builder, defineEnum } from '../builder.ts';
import { StepPhase } from '../enums.ts';
import { defineInput, inputArgument } from '../inputs.ts';
import { defineMutation, definePayload, exposeResult, MutationError, requireService } from '../payloads.ts';
import { FamilyDefinition, toFamilyConfig } from './definition.ts';
import { readSpec } from './types.ts';

const ImageVerification = defineEnum<stored.ImageVerification>('ImageVerification', {
  description:
    'How the digest of a cloud image was obtained. Proxmox checks every download against that digest.',
  values: {
    SIGNATURE: 'The digest comes from a checksum file that was signed with the pinned OpenPGP key.',
    CHECKSUM: 'The digest comes from a checksum file that the publisher does not sign.',
    PINNED_DIGEST: "The digest comes from the family's definition.",
  },
});

const ImageBuildState = defineEnum<stored.ImageBuildState>('ImageBuildState', {
  description: 'State of a build.',
  values: {
    BUILDING: 'The build is in progress.',
    SUCCEEDED: 'The build created a template, which is a version of the family.',
    FAILED: 'The build failed and created no version.',
    CANCELLED: 'The build was cancelled and created no version.',
  },
});

const BootTestResult = defineEnum<stored.BootTestResult>('BootTestResult', {
  description: 'Result of booting a throwaway clone of a new template.',
  values: {
    PASSED: 'The clone booted and cloud-init finished without errors.',
    FAILED: 'The clone did not signal success within the time limit.',
    SKIPPED: "The boot test is turned off in the family's source.",
  },
});

const CloudImageRef = builder.objectRef<Omit<ImageRelease, 'format'>>('CloudImage').implement({
  description: 'A published cloud image, and how it was verified.',
  fields: (t) => ({
    url: t.exposeString('url', { description: 'URL from which Proxmox downloads the image.' }),
    digest: t.exposeString('digest', {
      description: 'Algorithm and digest of the image, such as `sha256:…`.',
    }),
    upstreamVersion: t.exposeString('upstreamVersion', {
      nullable: true,
      description: "The publisher's version. Null if the file name has none.",
    }),
    publishedAt: t.expose('publishedAt', {
      type: 'DateTime',
      nullable: true,
      description: 'When the image was published, if known.',
    }),
    verification: t.expose('verification', {
      type: ImageVerification,
      description: 'How the digest was obtained.',
    }),
    keyFingerprint: t.exposeString('keyFingerprint', {
      nullable: true,
      description: 'Fingerprint of the OpenPGP key that signed the digest, if any.',
    }),
  }),
});

const ImageBuildRef = builder.objectRef<BuildView>('ImageBuild').implement({
  description: 'An attempt to build a version of a family from a cloud image.',
  fields: (t) => ({
    version: t.exposeString('version', { description: 'Name of the version that the build creates.' }),
    state: t.expose('state', { type: ImageBuildState, description: 'State of the build.' }),
    phase: t.field({
      type: StepPhase,
      nullable: true,
      description: 'The current phase of the build. Null unless the state is BUILDING.',
      resolve: async ({ state, token }, _args, { loaders }) =>
        state === 'BUILDING'
          ? (await loaders.stepList.load({ parent: { token }, query: {} }))[0]?.phase
          : null,
    }),
    clusterId: t.exposeString('clusterId', { description: 'ID of the cluster that executes the build.' }),
    runId: t.exposeInt('runId', {
      nullable: true,
      description: 'Database ID of the run. Null if the run is no longer in the history.',
    }),
    image: t.field({
      type: CloudImageRef,
      description: 'The image that the build imports.',
      resolve: (build) => build,
    }),
    recipeHash: t.string({
      description:
        'Keyed hash of the VM options, disk size, packages, cloud-config and boot test setting. It changes with the encryption key, and is `unavailable` without one.',
      resolve: ({ recipeHash }, _args, { store }) => publishRecipeHash(store.vault, recipeHash),
    }),
    bootTest: t.expose('bootTest', {
      type: BootTestResult,
      nullable: true,
      description: 'Result of the boot test. Null if the build is unfinished or failed for another reason.',
    }),
    errorCode: t.exposeString('errorCode', {
      nullable: true,
      description: 'Code of the error or, if the build succeeded, of a warning.',
    }),
    errorMessage: t.exposeString('errorMessage', {
      nullable: true,
      description: 'The reason why the build failed or, if it succeeded, a warning.',
    }),
    startedAt: t.expose('startedAt', { type: 'DateTime', description: 'When the build started.' }),
    finishedAt: t.expose('finishedAt', {
      type: 'DateTime',
      nullable: true,
      description: 'When the build finished.',
    }),
  }),
});

const FamilySourceRef = builder.objectRef<SourceStatus>('FamilySource').implement({
  description: 'The cloud image from which the versions of a family are built.',
  fields: (t) => ({
    image: t.exposeString('image', {
      description: 'Name of the preset, or the URL of the image or of its checksum file.',
    }),
    clusterId: t.exposeString('clusterId', { description: 'ID of the cluster that builds the templates.' }),
    lastRun: t.prismaField({
      type: 'ReplicationRun',
      nullable: true,
      description:
        'The most recent run that checked for a new image. A run that finds no new image succeeds without steps.',
      resolve: async (query, { lastRunId: id }, _args, { loaders }) =>
        id === null ? null : (await loaders.runList.load({ parent: { id }, query }))[0],
    }),
    publishedAt: t.expose('publishedAt', {
      type: 'DateTime',
      nullable: true,
      description:
        'When the image of the `latest` version was published or, if that is unknown, first built. Null if there is no such version.',
    }),
    isStale: t.boolean({
      description: 'Whether the image of the `latest` version is older than `staleAfterDays`.',
      resolve: ({ staleAt }, _args, context) => staleAt !== null && staleAt.getTime() <= context.clock.now(),
    }),
  }),
});

const maxListedBuilds = 20;

builder.prismaObjectFields('Family', (t) => ({
  source: t.field({
    type: FamilySourceRef,
    nullable: true,
    complexity: 4,
    description:
      "The family's cloud image. Null if the family has no source, or if the caller cannot access the cluster that builds it.",
    resolve: (family, _args, context) => context.loaders.familySource.load(readSpec(family, context)),
  }),
  builds: t.field({
    type: [ImageBuildRef],
    complexity: { field: 2, multiplier: maxListedBuilds },
    description: `The last ${maxListedBuilds} builds of the family, newest first.`,
    resolve: async ({ name }, _args, { loaders }) =>
      (await loaders.familyBuilds.load(name)).slice(0, maxListedBuilds),
  }),
}));

builder.prismaObjectField('FamilyVersion', 'provenance', (t) =>
  t.field({
    select: { family: true },
    type: ImageBuildRef,
    nullable: true,
    description:
      'The build that created the version. Null if Template Hub did not build the version, or if the caller cannot access the cluster that built it.',
    resolve: async ({ family, name }, _args, { loaders }) =>
      (await loaders.familyBuilds.load(family.name)).find(
        ({ version, state }) => version === name && state === 'SUCCEEDED',
      ),
  }),
);

const ImagePresetRef = builder.objectRef<{ name: string; title: string }>('ImagePreset').implement({
  description: 'A distribution that a family can name as `source.image`.',
  fields: (t) => ({
    name: t.exposeString('name', { description: 'Value for `source.image`, such as `debian-13`.' }),
    title: t.exposeString('title', { description: 'Display name, such as `Debian 13`.' }),
  }),
});

builder.queryField('imagePresets', (t) =>
  t.field({
    type: [ImagePresetRef],
    description: 'Lists the distributions that a family can name as its source.',
    resolve: () => imagePresetNames.map((name) => ({ name, title: imagePresets[name].title })),
  }),
);

const BuildCheckRef = builder.objectRef<Finding>('BuildPrecondition').implement({
  description: 'A problem in the cluster that affects a build.',
  fields: (t) => ({
    code: t.exposeString('code', { description: 'Machine-readable cause, such as `PRIVILEGE_MISSING`.' }),
    isBlocking: t.boolean({
      description: 'Whether the problem prevents the build.',
      resolve: ({ severity }) => severity === 'ERROR',
    }),
    message: t.exposeString('message', { description: 'Description of the problem.' }),
    commands: t.stringList({
      description: 'Commands that fix the problem. Run them on a Proxmox node.',
      resolve: ({ commands }) => commands,
    }),
  }),
});

const BuildAction = defineEnum('BuildAction', {
  description: 'What `buildFamily` would do now.',
  values: {
    BUILD: 'A new version would be built.',
    UP_TO_DATE: 'The newest version already has this image and these settings.',
    REVOKED:
      'The version with this image and these settings was revoked. Nothing is built until the next image.',
    BLOCKED: 'The run would fail without building anything.',
  },
});

const SourceCheckRef = builder.objectRef<SourceCheck>('FamilySourceCheck').implement({
  description: "The newest image of a family's source, and the plan for building it.",
  fields: (t) => ({
    image: t.expose('release', {
      type: CloudImageRef,
      nullable: true,
      description: 'The newest image. Null if it could not be found or verified.',
    }),
    action: t.field({
      type: BuildAction,
      description: 'What a build request would do.',
      resolve: ({ decision }) => decision.action,
    }),
    version: t.string({
      nullable: true,
      description: 'The version that is up to date or revoked. Null for other actions.',
      resolve: ({ decision }) => ('version' in decision ? decision.version : null),
    }),
    reasonCode: t.string({
      nullable: true,
      description: 'Machine-readable reason why the build is blocked, if it is.',
      resolve: ({ decision }) => ('code' in decision ? decision.code : null),
    }),
    reason: t.string({
      nullable: true,
      description: 'The reason why the build is blocked, if it is.',
      resolve: ({ decision }) => ('message' in decision ? decision.message : null),
    }),
    node: t.string({
      nullable: true,
      description: 'The node that would build the template. Null if a precondition is not met.',
      resolve: ({ placement }) => placement?.node,
    }),
    storage: t.string({
      nullable: true,
      description: "The storage for the template's disks. Null if a precondition is not met.",
      resolve: ({ placement }) => placement?.disks.name,
    }),
    importStorage: t.string({
      nullable: true,
      description: 'The storage for the downloaded image. Null if a precondition is not met.',
      resolve: ({ placement }) => placement?.imports.name,
    }),
    preconditions: t.expose('checks', {
      type: [BuildCheckRef],
      description: 'Problems with the version, storages, space or privileges of the cluster.',
    }),
  }),
});

const BuildFamilyInput = defineInput('buildFamily', (t) => ({
  family: t.string({ required: true, description: 'Name of the family.' }),
  force: t.boolean({
    description:
      'Whether to build even if the image and settings are unchanged or have failed before. An older image is never built, and the image of a revoked version only for an administrator. Default false.',
  }),
}));

const BuildFamilyPayload = definePayload<RunRow>('BuildFamilyPayload', {
  fields: (t) => ({
    run: t.prismaField({
      type: 'ReplicationRun',
      nullable: true,
      description: 'The queued run, or the unfinished run that the family already had. Null on error.',
      resolve: (query, { result }, _args, { prisma }) =>
        result && prisma.replicationRun.findFirst({ ...query, where: { id: result.id } }),
    }),
  }),
});

const CheckSourceInput = builder.inputType('CheckFamilySourceInput', {
  description: 'Input for `checkFamilySource`. Exactly one field is required.',
  fields: (t) => ({
    family: t.string({ description: 'Name of a stored family.' }),
    definition: t.field({
      type: FamilyDefinition.input,
      description: 'A family to check without saving it.',
    }),
  }),
});

const CheckSourcePayload = definePayload<SourceCheck>('CheckFamilySourcePayload', {
  fields: exposeResult('check', SourceCheckRef, 'Result of the check. Null on error.'),
});

defineMutation('buildFamily', {
  authScopes: { hubOperator: true },
  type: BuildFamilyPayload,
  args: inputArgument(BuildFamilyInput, 'The family to build.'),
  description:
    "Queues a run that checks the family's source and builds a new version if the image or the settings have changed.",
  run: ({ input: { family, force } }, context) =>
    requireService(context, 'builds').build({
      family,
      force: force ?? false,
      isAdmin: hasRole(context.caller, 'ADMIN'),
      trigger: context.trigger,
    }),
});

defineMutation('checkFamilySource', {
  authScopes: { hubAdmin: true },
  type: CheckSourcePayload,
  args: inputArgument(CheckSourceInput, 'The source to check.'),
  description:
    'Finds and verifies the newest image of a source, and checks that the cluster can build it. Builds nothing.',
  run: ({ input: { family, definition } }, context) => {
    const builds = requireService(context, 'builds');
    if (family && !definition) return builds.check({ family });
    if (definition && !family) return builds.check({ definition: toFamilyConfig(definition) });
    throw new MutationError('INVALID_INPUT', 'Specify either "family" or "definition".', ['input']);
  },
});
