/** The part of the setup that defines a family for each chosen distribution. */
import { z } from 'zod';
import { loadDatabaseUrl } from '../../../config/loader.ts';
import { defineImageFamily } from '../../../features/builds/index.ts';
import {
  readFamilies,
  familySchema,
  imagePresetNames,
  imagePresets,
  storeFamily,
  type FamilySpec,
  type ImagePresetName,
} from '../../../features/families/index.ts';
import { listOnlineNodes, type ClusterObservation } from '../../../inventory/observation.ts';
import { describeError, HubError } from '../../../lib/hub-error.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import { lacksKvm, listBridges, listCpuFlags } from '../../../proxmox/endpoints/nodes.ts';
import { ignoreProxmoxError } from '../../../proxmox/errors.ts';
import { openStore } from '../../../store/store.ts';
import { CommandFailed, UsageError } from '../../errors.ts';
import { pluralize } from '../../output/format.ts';
import { writeBlocks } from '../../output/writer.ts';
import { readSshKeys } from '../../ssh-keys.ts';
import { chooseNaming } from './aliases.ts';
import {
  printWarnings,
  promptChoice,
  promptList,
  promptText,
  type Lookup,
  type SetupContext,
} from './prompts.ts';
import { chooseImageStorage } from './storage.ts';
import { chooseVmDefaults } from './vm-defaults.ts';

interface ImageInput {
  readonly client: ProxmoxClient;
  readonly scan: ClusterObservation;
  readonly lookup: Lookup;
  /** The families that the clusters file or the API already defines. */
  readonly existing: readonly FamilySpec[];
}

/** Returns the new families, omitting images that the cluster already builds. */
export async function chooseFamilies(context: SetupContext, input: ImageInput): Promise<FamilySpec[]> {
  const { client, existing } = input;
  const { options } = context;
  const cluster = client.clusterId;
  const isNew = (image: ImagePresetName) =>
    !existing.some(({ source }) => source?.image === image && source.cluster === cluster);
  const labels = new Map(imagePresetNames.filter(isNew).map((image) => [image, imagePresets[image].title]));
  const initialValues = (['debian-13'] as const).filter(isNew);
  const chosen =
    options.image ??
    (await promptList(context, { message: 'Distributions', labels, required: false, initialValues }));
  const images = [...new Set(chosen)].filter(isNew);
  if (images.length === 0) return [];
  const login = { ...(await chooseLogin(context, input)), bridge: await promptBridge(context, input) };
  const storage = await chooseImageStorage(context, input.scan);
  const cpuFlags = await Promise.all(
    listOnlineNodes(input.scan).map((node) => ignoreProxmoxError(listCpuFlags(input.client, node))),
  );
  const isEmulated = cpuFlags.length > 0 && cpuFlags.every(lacksKvm);
  const applyDefaults = await chooseVmDefaults(context, {
    images,
    nodes: input.scan.nodes,
    isEmulated,
    ...login,
  });
  const families: FamilySpec[] = [];
  for (const image of images) {
    const { name, aliases, tag } = await chooseNaming(context, image, input);
    const { source, ...rest } = defineImageFamily(name, {
      image,
      cluster,
      mirror: options.mirror,
      storage,
      ...login,
    });
    const family = {
      name,
      source: applyDefaults(tag ? { ...source, options: { ...source.options, tags: tag } } : source),
      keep: rest.keep,
      channels: tag ? 'tags' : undefined,
      aliases,
    };
    const issue = familySchema.safeParse(family).error?.issues[0];
    if (issue) throw new UsageError(`Cannot add family ${name}: ${issue.path.join('.')} ${issue.message}`);
    families.push(familySchema.parse(family));
  }
  return families;
}

/** Saves families in the database, where the dashboard and the CLI can change them and a running server finds them. */
export async function saveFamilies(context: SetupContext, families: readonly FamilySpec[]): Promise<void> {
  if (families.length === 0) return;
  const { folder, clock, createPrisma } = context;
  try {
    const store = await openStore({ url: loadDatabaseUrl(context), folder, createPrisma });
    try {
      // The database holds the only copy of a family's settings.
      const stored = await readFamilies(
        store.prisma,
        families.map(({ name }) => name),
      );
      const taken = stored.find(({ fromFile }) => !fromFile);
      if (taken)
        throw new CommandFailed(
          'FAMILY_EXISTS',
          `Family ${taken.name} already exists and was not changed. To add the image under another name, use "template-hub family add".`,
        );
      for (const family of families) {
        await storeFamily({ store, clock }, family);
        writeBlocks(context, [`Saved family ${family.name} in the database.`]);
      }
    } finally {
      await store.close();
    }
  } catch (error) {
    const message = `Cannot save the cloud images: ${describeError(error)}\nThe cluster is saved. After the fix, repeat this command to finish the setup.`;
    throw new CommandFailed(error instanceof HubError ? error.code : 'UNEXPECTED', message, { cause: error });
  }
}

/** Returns the login of the first family that has one, preferring the families of the given cluster. */
function findKnownLogin(families: readonly FamilySpec[], clusterId: string) {
  const logins = families.flatMap(({ name: family, source }) => {
    const { ciuser: user = '', sshkeys = [] } = source?.options ?? {};
    const sshKeys = [sshkeys].flat().join('\n');
    return user || sshKeys ? [{ family, cluster: source?.cluster, user, sshKeys }] : [];
  });
  return logins.find(({ cluster }) => cluster === clusterId) ?? logins[0];
}

/** Offers the login of an existing family, unless an option sets another. Empty values keep the image's defaults. */
async function chooseLogin(
  context: SetupContext,
  { existing, client }: ImageInput,
): Promise<{ user: string; sshKeys: string }> {
  const { options } = context;
  const known = findKnownLogin(existing, client.clusterId);
  if (known && options.user === undefined && options.sshKey === undefined) {
    const { family, user, sshKeys } = known;
    const keys = pluralize(sshKeys.split('\n').filter(Boolean).length, 'SSH key');
    const label = `the login of family ${family} (${user || 'default user'}, ${keys})`;
    if (!context.isInteractive) writeBlocks(context, [`Using ${label}.`]);
    const isAccepted = await promptChoice(context, `Use ${label}?`, [
      [true, 'Yes'],
      [false, 'No, enter another user and key'],
    ]);
    if (isAccepted) return { user, sshKeys };
  }
  const user = await promptText(context, {
    message: "Login user of new VMs (empty: the distribution's, such as debian)",
    option: '--user',
    provided: options.user,
    defaultValue: '',
    schema: z.string().regex(/^([a-z_][\w.-]{0,31})?$/, 'must be a Linux user name, such as alice'),
  });
  return { user, sshKeys: await promptSshKeys(context) };
}

async function promptSshKeys(context: SetupContext): Promise<string> {
  const provided = context.options.sshKey;
  if (provided) return provided.map(readSshKeys).join('\n');
  const text = await promptText(context, {
    message: 'Public SSH key of that user, or its file (empty: set it on each clone)',
    option: '--ssh-key',
    provided,
    defaultValue: '',
    schema: z.string().trim(),
  });
  try {
    return text && readSshKeys(text);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    printWarnings(context, [error.message]);
    return promptSshKeys(context);
  }
}

/** Offers the bridges that every online node has. */
async function promptBridge(context: SetupContext, { client, scan }: ImageInput) {
  if (context.options.bridge) return context.options.bridge;
  const lists = await Promise.all(
    listOnlineNodes(scan).map((node) => ignoreProxmoxError(listBridges(client, node))),
  );
  const [first, ...others] = [...new Set(lists.flatMap((list) => list?.map(({ name }) => name) ?? []))]
    .filter((name) => lists.every((list) => list?.some((bridge) => bridge.name === name) ?? true))
    .sort((a, b) => Number(b === 'vmbr0') - Number(a === 'vmbr0') || a.localeCompare(b));
  if (first === undefined || others.length === 0) return first;
  return promptChoice(context, 'Network bridge of new VMs', [
    [first, first],
    ...others.map((name) => [name, name] as const),
  ]);
}
