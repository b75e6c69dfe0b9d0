import { z } from 'zod';
import { clusterEntrySchema } from '../src/config/cluster-entry.ts';
import { linkEntrySchema } from '../src/config/links.ts';
import { familySchema } from '../src/features/families/index.ts';
import { linkRulesSchema } from '../src/features/links/index.ts';
import { replicationPolicySchema } from '../src/features/placements/index.ts';

/**
 * Builds the JSON Schema of the clusters file from the schemas that validate it. Credentials are optional,
 * because they can come from the environment.
 *
 * @param descriptions - The description of each key of a cluster entry.
 */
export function buildClustersFileSchema(descriptions: Readonly<Record<string, string>>): object {
  const { id, host, port } = clusterEntrySchema.shape;
  const fields: Record<string, z.ZodType> = {
    ...clusterEntrySchema.shape,
    // JSON Schema has no coercion, so the alternative types are listed.
    id: id.or(z.int()),
    port: port.unwrap().or(z.string().regex(/^\d+$/)).optional(),
    host: host.optional(),
    hosts: host.optional(),
    replication: replicationPolicySchema.nullish(),
  };
  const described = Object.entries(fields).map(
    ([key, field]) => [key, field.meta({ description: descriptions[key] })] as const,
  );
  const cluster = z
    .strictObject(Object.fromEntries(described))
    .meta({ id: 'cluster', oneOf: [{ required: ['host'] }, { required: ['hosts'] }] });
  const link = linkEntrySchema
    .omit({ user: true, password: true })
    .partial({ token: true })
    .extend(linkRulesSchema.shape);
  const family = familySchema.meta({
    oneOf: [{ required: ['source'] }, { required: ['originals', 'version'] }],
  });
  const sections = z.object({
    clusters: z.array(cluster),
    links: z.array(link).nullish(),
    families: z.array(family).nullish(),
  });
  const file = sections.or(z.array(cluster)).meta({ title: 'Template Hub clusters file' });
  return z.toJSONSchema(file, { io: 'input', target: 'draft-7' });
}
