/** Generates the introspection type from which gql.tada infers the variables and results of documents. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const root = join(import.meta.dirname, '..');
export const schemaFile = join(root, 'schema.graphql');

/** Writes `introspection.ts` for the current schema.graphql into a directory. */
export async function writeSchemaType(folder: string): Promise<void> {
  const { buildSchema, introspectionFromSchema } = await import('graphql');
  const schema = buildSchema(readFileSync(schemaFile, 'utf8'));
  const introspection = introspectionFromSchema(schema, { descriptions: false });
  mkdirSync(folder, { recursive: true });
  writeFileSync(
    join(folder, 'introspection.ts'),
    `/** The schema of Template Hub. */\nexport type Introspection = ${JSON.stringify(introspection)};\n`,
  );
}
