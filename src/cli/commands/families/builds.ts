/** The `template-hub family` commands that build versions from a cloud image. */
import type { Command } from 'commander';
import { defaultKeptVersions } from '../../../domain/defaults.ts';
import { isCode } from '../../../domain/problem-codes.ts';
import { defineImageFamily, extendSource } from '../../../features/builds/index.ts';
import { imagePresetNames, latestChannel, parseFamilyOffline } from '../../../features/families/index.ts';
import { toSingleLine } from '../../../telemetry/printable.ts';
import { mutate, type ApiClient } from '../../api/client.ts';
import { addApiOptions, withApi, type ApiOptions } from '../../api/connection.ts';
import { graphql, mutation, type InputOf } from '../../api/graphql.ts';
import { parsePositiveInt } from '../../arguments.ts';
import type { CliContext } from '../../context.ts';
import { CommandFailed, UsageError } from '../../errors.ts';
import { formatExamples } from '../../help.ts';
import { writeBlocks, writeJson } from '../../output/writer.ts';
import { readSshKeys } from '../../ssh-keys.ts';
import { selectCluster } from '../clusters/view.ts';
import { describeRuns, runFields, type RunView } from '../replication/run-view.ts';
import {
  addWatchOptions,
  assertRunsSucceeded,
  followReplication,
  isIdle,
  printRuns,
  type WatchOptions,
} from '../replication/run-watcher.ts';
import { waitForListing } from './aliases.ts';
import { checkFields, describeCheck } from './build-view.ts';
import { fetchDefinition, requestSave, toDefinitionInput } from './definitions.ts';

interface SourceOptions {
  readonly cluster?: string;
  readonly image?: string;
  readonly mirror?: string;
  readonly url?: string;
  readonly digest?: string;
  readonly node?: string;
  readonly storage?: string;
}

interface BuildOptions extends ApiOptions, WatchOptions {
  readonly wait: boolean;
  readonly force?: boolean;
}

interface AddOptions extends BuildOptions, SourceOptions {
  readonly user?: string;
  readonly sshKey?: string[];
  readonly bridge?: string;
  readonly keep?: number;
  readonly package?: string[];
  readonly bootTest: boolean;
}

const addExamples = `
For an existing family, keys and packages are added, other options replace their
setting, and everything else is kept. To remove or change anything else, edit
the output of "family show --definition" and pass it to "family save".

Examples:
  template-hub family add debian-13 --image debian-13 \\
    --ssh-key ~/.ssh/id_ed25519.pub
  template-hub family add debian-13 --ssh-key colleague.pub
  template-hub family add ubuntu --image ubuntu-24.04 --package qemu-guest-agent
`;

const checkExamples = `
Exits with status 1 if a build would be blocked.

Examples:
  template-hub family check debian-13        check a saved family
  template-hub family check --image rocky-9  try a preset without saving it
  template-hub family check                  check all families with a source
`;

export function registerBuildCommands(group: Command, context: CliContext): void {
  const add = group
    .command('add')
    .description('create a family from a cloud image, or add keys, a user or packages to one, and build it')
    .argument('<family>', 'family name');
  addSourceOptions(add)
    .option('--user <name>', "login user of clones (default: the image's user)")
    .option('--ssh-key <key>', "the user's public SSH key, or its file (repeatable)", collect)
    .option('--bridge <name>', 'network bridge of the build and of clones (default: vmbr0)')
    .option('--package <name>', 'install a package in the template (repeatable)', collect)
    .option('--no-boot-test', 'publish new versions without booting a clone first')
    .option(
      '--keep <number>',
      `number of versions to keep (default: ${defaultKeptVersions})`,
      parsePositiveInt,
    )
    .addHelpText('after', addExamples);
  addBuildOptions(add).action((name: string, options: AddOptions) => addFamily(name, options, context));
  const build = group
    .command('build')
    .description("build a new version if a family's image or settings have changed")
    .argument('<family>', 'family name')
    .option('--force', 'build even if the image and settings are unchanged or have failed before')
    .addHelpText('after', formatExamples('family build debian-13', 'family build debian-13 --force'));
  addBuildOptions(build).action(async (name: string, options: BuildOptions) => {
    const runs = await withApi(options, { ...context, runsJobs: options.wait, needsClusters: true }, (api) =>
      buildFamily(api, name, { options, context }),
    );
    if (options.wait) assertRunsSucceeded(runs);
  });
  const check = group
    .command('check')
    .description('verify the newest cloud image and check that it can be built, without building it')
    .argument('[family]', 'family name')
    .addHelpText('after', checkExamples);
  addApiOptions(addSourceOptions(check)).action(
    (name: string | undefined, options: ApiOptions & SourceOptions) => checkSources(name, options, context),
  );
}

function collect(value: string, before: readonly string[] = []): string[] {
  return [...before, value];
}

function addSourceOptions(command: Command): Command {
  return command
    .option('--image <preset>', `distribution: ${imagePresetNames.join(', ')}`)
    .option('--mirror <url>', "replace the publisher's root URL of the preset")
    .option('--url <url>', 'use this image file instead of a preset')
    .option('--digest <digest>', 'digest of the file at --url, such as sha256:<hex>')
    .option('--cluster <id>', 'cluster that builds the templates (required if there are multiple clusters)')
    .option('--node <name>', 'node that builds the templates')
    .option('--storage <id>', "storage for the template's disks");
}

function addBuildOptions(command: Command): Command {
  command.option('--no-wait', 'queue the run and exit, leaving a server to execute it');
  return addApiOptions(addWatchOptions(command));
}

function pickSource({ cluster, image, mirror, url, digest, node, storage }: SourceOptions): SourceOptions {
  return { cluster, image, mirror, url, digest, node, storage };
}

function assertOneImage({ image, url }: SourceOptions, preface = ''): void {
  if ((image === undefined) !== (url === undefined)) return;
  throw new UsageError(
    `${preface}Specify either --image, or --url with --digest.\nPresets: ${imagePresetNames.join(', ')}`,
  );
}

/** Converts options to the `source` of a family definition. The result is not validated. */
async function createSource(api: ApiClient, options: SourceOptions): Promise<SourceOptions> {
  return { ...pickSource(options), cluster: (await selectCluster(api, options.cluster)).clusterId };
}

const buildsDocument = graphql(`
  query ($name: String!) {
    family(name: $name) {
      versions {
        name
        state
      }
      builds {
        version
        state
      }
    }
  }
`);

/** Applies the options to the family of that name, or to a new one. */
async function defineFamily(api: ApiClient, name: string, options: AddOptions, sshKeys: string) {
  const { user, bridge, keep, package: packages } = options;
  const settings = { user, sshKeys, bridge, packages, ...(!options.bootTest && { bootTest: false }) };
  const definition = await fetchDefinition(api, name);
  if (!definition) {
    assertOneImage(options, `Family ${name} does not exist yet.\n`);
    return defineImageFamily(name, { ...(await createSource(api, options)), ...settings }, keep);
  }
  const { source, keep: retention } = parseFamilyOffline(definition);
  const { image = source?.image, cluster = source?.cluster, url } = options;
  if (source && cluster !== source.cluster) {
    const { clusterId } = await selectCluster(api, cluster);
    // The setup gives this name to the family of a further cluster.
    const other = `${name}-${clusterId}`;
    const advice = (await fetchDefinition(api, other))
      ? `Repeat the command with the name ${other}.`
      : `Use a new name, such as ${other}, with ${image ? `--image ${image}` : '--url'}.`;
    throw new CommandFailed(
      'FAMILY_EXISTS',
      `Family ${name} is built in cluster ${source.cluster}.\n${advice}`,
    );
  }
  // The name to clone must not turn into another distribution by accident.
  if (!source || image !== source.image || (url && !source.url))
    throw new CommandFailed(
      'FAMILY_EXISTS',
      `Family ${name} already exists with another origin.\nChoose another name, or see: template-hub family show ${name} --definition`,
    );
  return {
    ...definition,
    source: extendSource(source, { ...pickSource(options), ...settings }),
    keep: { ...retention, versions: keep ?? retention.versions },
  };
}

async function addFamily(name: string, options: AddOptions, context: CliContext): Promise<void> {
  const { sshKey = [], wait } = options;
  const sshKeys = sshKey.map(readSshKeys).join('\n');
  const runs = await withApi(options, { ...context, runsJobs: wait, needsClusters: true }, async (api) => {
    await requestSave(api, await defineFamily(api, name, options, sshKeys));
    if (!options.json) writeBlocks(context, [`Saved family ${name}.`]);
    return buildFamily(api, name, { options, context });
  });
  const [build] = runs;
  if (build && isCode(build.errorCode, 'IMAGE_REVOKED')) {
    if (!options.json) writeBlocks(context, [toSingleLine(build.errorMessage ?? '')]);
    return;
  }
  if (build?.outcome === 'FAILED' && build.stepsTotal === 0)
    throw new CommandFailed(
      'RUN_NOT_SUCCEEDED',
      `${toSingleLine(build.errorMessage ?? '')}\nFamily ${name} was saved, but nothing was built.\nTo try again, run: template-hub family build ${name}`,
    );
  if (wait) assertRunsSucceeded(runs);
}

const buildDocument = graphql(mutation('buildFamily', 'run { ...RunFields }'), [runFields]);

/**
 * Queues a build, follows it, prints the result and waits until tools can find it. Returns the build run, then the
 * runs that replicated it.
 */
async function buildFamily(
  api: ApiClient,
  name: string,
  invocation: { options: BuildOptions; context: CliContext },
): Promise<readonly RunView[]> {
  const { options, context } = invocation;
  const deadline = context.clock.now() + (options.timeout ?? Infinity);
  const { run } = await mutate(api, buildDocument, { family: name, force: options.force });
  const queued = run ? [run] : [];
  const runs = options.wait ? await followReplication(api, queued, invocation) : queued;
  const [build] = runs;
  if (options.json || !options.wait) printRuns(runs, invocation);
  else if (build?.outcome === 'SUCCEEDED') {
    const { family } = await api.request(buildsDocument, { name });
    const version = family?.builds.find(({ state }) => state === 'SUCCEEDED')?.version;
    const isRevoked = family?.versions.some((item) => item.name === version && item.state === 'REVOKED');
    const unchanged = isRevoked
      ? [`The newest version, ${version}, was revoked. Waiting for the next image.`]
      : [
          `Family ${name} is up to date${version ? ` (version ${version})` : ''}. Nothing was built.`,
          `To build anyway, run: template-hub family build ${name} --force`,
        ];
    writeBlocks(
      context,
      isIdle(build)
        ? unchanged
        : [...describeRuns(runs), `Built version ${version}. See: template-hub family show ${name}`],
    );
  }
  if (build?.outcome === 'FAILED' && build.stepsTotal === 0) {
    // A run stores only the causes of its failure.
    const { check } = await mutate(api, checkDocument, { family: name });
    const commands = check?.preconditions.flatMap((item) => (item.isBlocking ? item.commands : [])) ?? [];
    const message = `${toSingleLine(build.errorMessage ?? '')}\nFamily ${name} is saved but not built.\nAfter the fix, run: template-hub family build ${name}`;
    if (commands.length > 0)
      throw Object.assign(new CommandFailed('RUN_NOT_SUCCEEDED', message), { commands });
  }
  if (options.wait && build?.outcome === 'SUCCEEDED') {
    const clusterIds = runs.map(({ clusterId }) => clusterId);
    await waitForListing(api, { family: name, channel: latestChannel, clusterIds }, { ...context, deadline });
  }
  return runs;
}

const checkDocument = graphql(mutation('checkFamilySource', 'check { ...CheckFields }'), [checkFields]);

const sourcesDocument = graphql(`
  {
    families {
      name
      source {
        clusterId
      }
    }
  }
`);

/** Lists the clusters and names of the families that have a source. */
export async function listSources(api: ApiClient): Promise<{ name: string; clusterId: string }[]> {
  const { families } = await api.request(sourcesDocument, {});
  return families.flatMap(({ name, source }) => (source ? { name, clusterId: source.clusterId } : []));
}

/** A name that keeps the builds of a saved family out of the check of an unsaved source. */
const unsavedFamily = 'unsaved-source';

async function listCheckInputs(
  api: ApiClient,
  name: string | undefined,
  options: SourceOptions,
): Promise<InputOf<typeof checkDocument>[]> {
  if (Object.values(pickSource(options)).some((value) => value !== undefined)) {
    if (name !== undefined)
      throw new UsageError('Specify either a family or the options of a source, such as --image.');
    assertOneImage(options);
    const source = await createSource(api, options);
    return [{ definition: toDefinitionInput({ name: unsavedFamily, source }) }];
  }
  if (name !== undefined) return [{ family: name }];
  const sources = await listSources(api);
  if (sources.length > 0) return sources.map(({ name: family }) => ({ family }));
  throw new UsageError(
    'No family has a source.\nTo try a preset, run: template-hub family check --image <preset>',
  );
}

async function checkSources(
  name: string | undefined,
  options: ApiOptions & SourceOptions,
  context: CliContext,
): Promise<void> {
  const checks = await withApi(options, { ...context, needsClusters: true }, async (api) => {
    const results = [];
    for (const input of await listCheckInputs(api, name, options)) {
      const { check } = await mutate(api, checkDocument, input);
      if (check) results.push({ family: input.family ?? null, ...check });
    }
    return results;
  });
  if (options.json) writeJson(context.stdout, checks);
  else
    for (const [index, check] of checks.entries())
      writeBlocks(context, [
        ...(index > 0 ? [''] : []),
        ...describeCheck(check.family ?? options.image ?? 'Custom image', check),
      ]);
  const blocked = checks.filter(({ action }) => action === 'BLOCKED');
  const [first] = blocked;
  if (first === undefined) return;
  const names = blocked.map(({ family }) => family ?? 'this image').join(', ');
  throw new CommandFailed(first.reasonCode ?? 'BLOCKED', `Cannot build ${names}.`);
}
