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

/** Writes `input-types.ts`, with the types that the dashboard needs to print the value of a variable. */
export async function writeInputTypes(folder: string): Promise<void> {
  const { Kind, parse, print, stripIgnoredCharacters, visit } = await import('graphql');
  const kinds: readonly string[] = [
    Kind.INPUT_OBJECT_TYPE_DEFINITION,
    Kind.ENUM_TYPE_DEFINITION,
    Kind.SCALAR_TYPE_DEFINITION,
  ];
  const schema = parse(readFileSync(schemaFile, 'utf8'));
  const inputs = visit(
    { ...schema, definitions: schema.definitions.filter(({ kind }) => kinds.includes(kind)) },
    { StringValue: (_node, key) => (key === 'description' ? null : undefined) },
  );
  const text = stripIgnoredCharacters(print(inputs));
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'input-types.ts'), `export const inputTypes = ${JSON.stringify(text)};\n`);
}
