import { dirname, resolve } from 'node:path';
import { z } from 'zod';
import { aliasClashAdvice, findAliasClash, type AliasedFamily } from '../domain/alias-scope.ts';
import { findMissingTrust } from '../domain/trust.ts';
import { isAccessDenied } from '../lib/hub-error.ts';
import { maxYamlBytes } from '../lib/input-limits.ts';
import { didYouMean } from '../lib/suggestions.ts';
import { readSection, type ClustersFile } from './clusters-file.ts';
import type { ClusterConfig } from './config.ts';
import type { ConfigIssue } from './errors.ts';
import { locateWithin } from './locations.ts';
import { describeFileError, readTextFile } from './text-file.ts';
import { validate } from './validation.ts';

const withName = z.object({ name: z.string() });
const withAliases = withName.extend({
  aliases: z.record(z.string(), z.string()),
  source: z.object({ cluster: z.string() }).optional(),
  originals: z.object({ clusters: z.array(z.string()).optional() }),
});
const withRemovalScope = z.object({
  removeOriginals: z.boolean(),
  originals: z.object({ clusters: z.array(z.string()).optional() }),
});
const withClusters = z.object({ originals: z.object({ clusters: z.array(z.string().trim()) }) });
const withSource = z.object({ source: z.object({ cluster: z.string().trim() }) });
const withCloudConfigFile = z.looseObject({
  source: z.looseObject({ cloudConfig: z.strictObject({ file: z.string() }) }),
});

/**
 * Replaces `source.cloudConfig: { file }` in an unvalidated family with the text of that file. Never call this for an API
 * request: the text reaches the built image, so the caller could read any file on the server.
 *
 * @param folder - The base directory for a relative path.
 * @throws {Error} An error of `readTextFile`.
 */
export function inlineCloudConfig(definition: unknown, folder: string): unknown {
  const family = withCloudConfigFile.safeParse(definition).data;
  if (family === undefined) return definition;
  const cloudConfig = readTextFile(resolve(folder, family.source.cloudConfig.file), maxYamlBytes);
  return { ...family, source: { ...family.source, cloudConfig } };
}

interface FamiliesContext {
  readonly file: ClustersFile;
  readonly schema: z.ZodType | undefined;
  readonly clusters: readonly ClusterConfig[];
  readonly issues: ConfigIssue[];
}

/** Reads and validates the `families` section of the clusters file. */
export function readFamilies({ file, schema, clusters, issues }: FamiliesContext): readonly unknown[] {
  // An invalid cluster entry is missing from `clusters` and must not also be reported as unknown.
  const clusterIds = issues.length > 0 ? undefined : clusters.map(({ id }) => id);
  const families = readSection(file, 'families', issues).map((family, index) => {
    try {
      return inlineCloudConfig(family, dirname(file.path));
    } catch (error) {
      const where = file.where('families', index, 'source', 'cloudConfig', 'file');
      issues.push({ where, message: describeFileError(error), isDenied: isAccessDenied(error) });
      return undefined;
    }
  });
  const names = new Set<string>();
  const earlier: AliasedFamily[] = [];
  for (const [index, family] of families.entries()) {
    if (family === undefined) continue;
    const locate = locateWithin(file.where, 'families', index);
    const checked = schema && validate(schema, family, { where: locate, issues });
    const scope = withRemovalScope.safeParse(family).data;
    const missingTrust = scope && findMissingTrust(scope, clusters);
    if (missingTrust) issues.push({ where: locate('removeOriginals'), message: missingTrust });
    for (const [path, id] of listClusterReferences(family)) {
      if (clusterIds === undefined || clusterIds.includes(id)) continue;
      const message = `is not a configured cluster${didYouMean(id, clusterIds)}`;
      issues.push({ where: locate(...path), message });
    }
    const { name } = withName.safeParse(family).data ?? {};
    if (name === undefined) continue;
    if (names.has(name))
      issues.push({ where: locate('name'), message: 'must differ from the names of the other families' });
    const aliased = withAliases.safeParse(checked?.data).data;
    const clash = aliased && findAliasClash(aliased, earlier);
    if (clash)
      issues.push({
        where: locate('aliases'),
        message: `an earlier family has one of these aliases in the same cluster. ${aliasClashAdvice}`,
      });
    if (aliased) earlier.push(aliased);
    names.add(name);
  }
  return families;
}

/** Lists the cluster IDs that a family definition names, each with its path. */
function listClusterReferences(family: unknown): (readonly [path: readonly string[], id: string])[] {
  const ids = withClusters.safeParse(family).data?.originals.clusters ?? [];
  const source = withSource.safeParse(family).data?.source;
  return [
    ...ids.map((id) => [['originals', 'clusters'], id] as const),
    ...(source ? [[['source', 'cluster'], source.cluster] as const] : []),
  ];
}
