/**
 * Generates the schema type from which gql.tada infers variable and result types:
 * `node examples/typed-client/write-types.ts`. Run it again whenever the schema changes.
 */
import { join } from 'node:path';
import { writeSchemaType } from '../../scripts/schema-type.ts';

await writeSchemaType(join(import.meta.dirname, 'generated'));
