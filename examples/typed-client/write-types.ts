/**
 * Generates the schema type from which gql.tada infers variable and result types: `node write-types.ts [server URL]`.
 * Set API_TOKEN if the server requires authentication. Run it again after you upgrade the server.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { getIntrospectionQuery, parse } from 'graphql';
import { createHubClient } from './hub-client.ts';

const [url = 'http://127.0.0.1:8080'] = process.argv.slice(2);
const client = createHubClient({ url, token: process.env['API_TOKEN'] });
const introspection = await client.request(parse(getIntrospectionQuery({ descriptions: false })), {});

const folder = join(import.meta.dirname, 'generated');
mkdirSync(folder, { recursive: true });
writeFileSync(
  join(folder, 'introspection.ts'),
  `export type Introspection = ${JSON.stringify(introspection)};\n`,
);
