import type { Command } from 'commander';
import { roles, type Role } from '../../access/caller.ts';
import { defaultTokenDays } from '../../domain/defaults.ts';
import { firstTokenCaution } from '../../domain/first-token.ts';
import { mutate, collectPages, type ApiClient } from '../api/client.ts';
import { addApiOptions, withApi, type ApiOptions } from '../api/connection.ts';
import { graphql, mutation, type ResultOf } from '../api/graphql.ts';
import { createEnumParser, parsePositiveInt, parseDurationArgument } from '../arguments.ts';
import type { CliContext } from '../context.ts';
import { pluralize, formatEnum } from '../output/format.ts';
import { createTable, toDateCell } from '../output/table.ts';
import { createNote, styled } from '../output/text.ts';
import { writeBlocks, writeJson, type Block } from '../output/writer.ts';

/** The token fields printed by `template-hub token` commands with `--json`. */
export const tokenFields = graphql(`
  fragment TokenFields on ApiToken {
    databaseId
    name
    role
    clusterIds
    state
    createdAt
    expiresAt
    rotatedAt
    lastUsedAt
    revokedAt
  }
`);

export type TokenView = ResultOf<typeof tokenFields>;

const listDocument = graphql(
  `
    query ($after: String) {
      apiTokens(first: 100, after: $after) {
        nodes {
          ...TokenFields
        }
        pageInfo {
          hasNextPage
          endCursor
        }
      }
    }
  `,
  [tokenFields],
);

/** Lists all tokens, oldest first. */
function listTokens(api: ApiClient): Promise<TokenView[]> {
  return collectPages(async (after) => (await api.request(listDocument, { after })).apiTokens);
}

function describeTokens(tokens: readonly TokenView[]): Block[] {
  return [
    createTable(
      ['token', 'name', 'role', 'clusters', 'state', 'expires', 'last used'],
      tokens.map((entry) => [
        entry.databaseId,
        entry.name,
        formatEnum(entry.role),
        entry.clusterIds?.join(', ') ?? 'all',
        styled(entry.state === 'ACTIVE' ? 'green' : 'yellow', formatEnum(entry.state)),
        toDateCell(entry.expiresAt),
        toDateCell(entry.lastUsedAt),
      ]),
    ),
    pluralize(tokens.length, 'token'),
  ];
}

interface TokenOptions extends ApiOptions {
  /** Token lifetime in milliseconds. */
  readonly expires?: number;
}

interface CreateOptions extends TokenOptions {
  readonly role: Role;
  readonly cluster?: string[];
}

const dayMs = 86_400_000;

const createHelp = `
A viewer can read. An operator can also scan, replicate and deploy. An admin can
also manage policies, removals, tokens and webhooks. A teacher manages only
their own classes. The token is shown only once. Creating the first token turns
on authentication, so make it an admin token.

Examples:
  template-hub token create grafana
  template-hub token create terraform --role viewer --cluster lab
  template-hub token create me --role admin --expires 30d
`;

export function registerToken(group: Command, context: CliContext): void {
  const create = group
    .command('create')
    .description('create a token and print its secret')
    .argument('<name>', 'name that describes who uses the token or what it is for')
    .option(
      '--role <role>',
      'role to grant: viewer, teacher, operator or admin',
      createEnumParser(roles),
      'VIEWER',
    )
    .option('--cluster <id...>', 'restrict the token to these clusters')
    .option(
      '--expires <duration>',
      `lifetime, such as 12h or 30d (default: ${defaultTokenDays}d)`,
      parseDurationArgument,
    )
    .addHelpText('after', createHelp);
  addApiOptions(create).action((name: string, options: CreateOptions) => createToken(name, options, context));
  addApiOptions(group.command('list').description('list tokens')).action((options: ApiOptions) =>
    printTokens(options, context),
  );
  const revoke = group
    .command('revoke')
    .description('permanently revoke a token')
    .argument('<token>', 'token ID', parsePositiveInt);
  addApiOptions(revoke).action((id: number, options: ApiOptions) => revokeToken(id, options, context));
  const rotate = group
    .command('rotate')
    .description("replace a token's secret and print the new one")
    .argument('<token>', 'token ID', parsePositiveInt)
    .option(
      '--expires <duration>',
      'new token lifetime, counted from now (default: unchanged)',
      parseDurationArgument,
    );
  addApiOptions(rotate).action((id: number, options: TokenOptions) => rotateToken(id, options, context));
}

const createDocument = graphql(mutation('createToken', 'token notice apiToken { ...TokenFields }'), [
  tokenFields,
]);
const rotateDocument = graphql(mutation('rotateToken', 'token notice apiToken { ...TokenFields }'), [
  tokenFields,
]);
const revokeDocument = graphql(mutation('revokeToken', 'apiToken { ...TokenFields }'), [tokenFields]);

async function createToken(name: string, options: CreateOptions, context: CliContext): Promise<void> {
  const { role, cluster: clusterIds, expires = defaultTokenDays * dayMs } = options;
  const input = { name, role, clusterIds, expiresAt: toExpiryTime(expires, context) };
  const issued = await withApi(options, context, (api) => mutate(api, createDocument, input));
  printIssuedToken(issued, options, context);
}

async function rotateToken(id: number, options: TokenOptions, context: CliContext): Promise<void> {
  const { expires } = options;
  const expiresAt = expires === undefined ? undefined : toExpiryTime(expires, context);
  const input = { id: String(id), expiresAt };
  const issued = await withApi(options, context, (api) => mutate(api, rotateDocument, input));
  printIssuedToken(issued, options, context);
}

function toExpiryTime(lifetimeMs: number, { clock }: CliContext): string {
  return new Date(clock.now() + lifetimeMs).toISOString();
}

function printIssuedToken(
  { token, notice, apiToken }: ResultOf<typeof createDocument>['payload'],
  options: ApiOptions,
  context: CliContext,
): void {
  if (options.json) {
    writeJson(context.stdout, { ...apiToken, token, ...(notice && { notice }) });
    return;
  }
  writeBlocks(context, [
    ...describeTokens(apiToken ? [apiToken] : []).slice(0, 1),
    'Token (shown only once):',
    token ?? '',
    'Send it as "Authorization: Bearer <token>",',
    'or set API_TOKEN for commands that use --server.',
    ...(notice ? [createNote(styled('yellow', '!'), notice)] : []),
  ]);
}

async function revokeToken(id: number, options: ApiOptions, context: CliContext): Promise<void> {
  const payload = await withApi(options, context, (api) => mutate(api, revokeDocument, { id: String(id) }));
  if (options.json) writeJson(context.stdout, payload.apiToken);
  else writeBlocks(context, [`Revoked token ${id}. Its subscriptions will close within 5 seconds.`]);
}

async function printTokens(options: ApiOptions, context: CliContext): Promise<void> {
  const tokens = await withApi(options, context, listTokens);
  if (options.json) {
    writeJson(context.stdout, tokens);
    return;
  }
  const hint = 'No tokens found. Create one with: template-hub token create <name> --role admin';
  writeBlocks(context, tokens.length > 0 ? describeTokens(tokens) : [hint, firstTokenCaution]);
}
