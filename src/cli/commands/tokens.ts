import { InvalidArgumentError, type Command } from 'commander';
import { roles, type Role } from '../../access/caller.ts';
import { throwOnUserErrors, type ApiClient } from '../api/client.ts';
import { addApiOptions, withApi, type ApiOptions } from '../api/connection.ts';
import { graphql, type ResultOf } from '../api/graphql.ts';
import { parsePositiveInt, parseDurationArgument } from '../arguments.ts';
import type { CliContext } from '../context.ts';
import { pluralize, formatEnum } from '../output/format.ts';
import { createTable, toDateCell } from '../output/table.ts';
import { styled, type Text } from '../output/text.ts';
import { writeBlocks, writeJson, type Block } from '../output/writer.ts';

/** The fields that commands print with `--json`. */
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

/** All tokens, in the order they were made. */
async function listTokens(api: ApiClient): Promise<TokenView[]> {
  const tokens: TokenView[] = [];
  for (let after: string | null = null; ;) {
    const answer: ResultOf<typeof listDocument> = await api.request(listDocument, { after });
    tokens.push(...answer.apiTokens.nodes);
    const { hasNextPage, endCursor } = answer.apiTokens.pageInfo;
    if (!hasNextPage) return tokens;
    after = endCursor;
  }
}

/** Tokens for people. */
function describeTokens(tokens: readonly TokenView[]): Block[] {
  return [
    createTable(
      ['token', 'name', 'role', 'clusters', 'state', 'expires', 'last used'],
      tokens.map((one) => [
        one.databaseId,
        one.name,
        formatEnum(one.role),
        one.clusterIds?.join(', ') ?? 'all',
        formatTokenState(one.state),
        toDateCell(one.expiresAt),
        toDateCell(one.lastUsedAt),
      ]),
    ),
    pluralize(tokens.length, 'token'),
  ];
}

function formatTokenState(state: string): Text {
  return styled(state === 'ACTIVE' ? 'green' : 'yellow', formatEnum(state));
}

interface TokenOptions extends ApiOptions {
  readonly role: Role;
  readonly cluster?: string[];
  /** Milliseconds from now. */
  readonly expires?: number;
}

const dayMs = 86_400_000;
/** How long a token is good unless told, milliseconds. */
const defaultLifetimeMs = 90 * dayMs;

const createHelp = `
Roles: viewer reads; operator also scans, replicates and deploys; admin also
decides on policies, removals, tokens and webhooks. The token is shown this
once. The first one closes a server that answered everybody on this machine.

Examples:
  hub token create grafana
  hub token create "Terraform of the lab" --role operator --cluster lab
  hub token create me --role admin --expires 30d
`;

/** `hub token …`: who may ask, and what. */
export function registerToken(program: Command, surroundings: CliContext): void {
  const group = program.command('token').description('who may ask, and what');
  const create = group
    .command('create')
    .description('make a token, and show it this once')
    .argument('<name>', 'whose it is, or what it is for')
    .option('--role <role>', 'viewer, operator or admin', parseRole, 'VIEWER')
    .option('--cluster <id...>', 'there are only these clusters for its owner')
    .option(
      '--expires <duration>',
      'good for so long, such as 12h or 30d (default: 90d)',
      parseDurationArgument,
    )
    .addHelpText('after', createHelp);
  addApiOptions(create).action((name: string, options: TokenOptions) =>
    createToken(name, options, surroundings),
  );
  addApiOptions(group.command('list').description('all tokens')).action((options: ApiOptions) =>
    printTokens(options, surroundings),
  );
  const revoke = group
    .command('revoke')
    .description('take a token away for good')
    .argument('<token>', 'number of the token', parsePositiveInt);
  addApiOptions(revoke).action((id: number, options: ApiOptions) => revokeToken(id, options, surroundings));
  const rotate = group
    .command('rotate')
    .description('give a token another secret, and show it this once')
    .argument('<token>', 'number of the token', parsePositiveInt)
    .option(
      '--expires <duration>',
      'good for so long from now on; as before when absent',
      parseDurationArgument,
    );
  addApiOptions(rotate).action((id: number, options: Omit<TokenOptions, 'role'>) =>
    rotateToken(id, options, surroundings),
  );
}

function parseRole(text: string): Role {
  const role = roles.find((one) => one === text.toUpperCase());
  if (role) return role;
  throw new InvalidArgumentError('It must be viewer, operator or admin.');
}

const createDocument = graphql(
  `
    mutation ($input: CreateTokenInput!) {
      payload: createToken(input: $input) {
        token
        apiToken {
          ...TokenFields
        }
        userErrors {
          code
          message
        }
      }
    }
  `,
  [tokenFields],
);
const rotateDocument = graphql(
  `
    mutation ($input: RotateTokenInput!) {
      payload: rotateToken(input: $input) {
        token
        apiToken {
          ...TokenFields
        }
        userErrors {
          code
          message
        }
      }
    }
  `,
  [tokenFields],
);
const revokeDocument = graphql(
  `
    mutation ($input: RevokeTokenInput!) {
      payload: revokeToken(input: $input) {
        apiToken {
          ...TokenFields
        }
        userErrors {
          code
          message
        }
      }
    }
  `,
  [tokenFields],
);

async function createToken(name: string, options: TokenOptions, surroundings: CliContext): Promise<void> {
  const { role, cluster: clusterIds, expires = defaultLifetimeMs } = options;
  const input = { name, role, clusterIds, expiresAt: toExpiryTime(expires, surroundings) };
  await issueToken((api) => api.request(createDocument, { input }), options, surroundings);
}

async function rotateToken(
  id: number,
  options: Omit<TokenOptions, 'role'>,
  surroundings: CliContext,
): Promise<void> {
  const { expires } = options;
  const expiresAt = expires === undefined ? undefined : toExpiryTime(expires, surroundings);
  const input = { id: String(id), expiresAt };
  await issueToken((api) => api.request(rotateDocument, { input }), options, surroundings);
}

function toExpiryTime(life: number, { clock }: CliContext): string {
  return new Date(clock.now() + life).toISOString();
}

async function issueToken(
  send: (api: ApiClient) => Promise<ResultOf<typeof createDocument>>,
  options: ApiOptions,
  surroundings: CliContext,
): Promise<void> {
  const { payload } = await withApi(options, surroundings, send);
  throwOnUserErrors(payload.userErrors);
  const { token, apiToken } = payload;
  if (options.json) return writeJson(surroundings.stdout, { ...apiToken, token });
  writeBlocks(surroundings, [
    ...describeTokens(apiToken ? [apiToken] : []).slice(0, 1),
    'Its text, shown this once:',
    token ?? '',
    'It is sent as "Authorization: Bearer <text>";',
    'commands with --server take it from API_TOKEN.',
  ]);
}

async function revokeToken(id: number, options: ApiOptions, surroundings: CliContext): Promise<void> {
  const { payload } = await withApi(options, surroundings, (api) =>
    api.request(revokeDocument, { input: { id: String(id) } }),
  );
  throwOnUserErrors(payload.userErrors);
  if (options.json) writeJson(surroundings.stdout, payload.apiToken);
  else writeBlocks(surroundings, [`Token ${id} is revoked; what is watched with it ends within 5 s.`]);
}

async function printTokens(options: ApiOptions, surroundings: CliContext): Promise<void> {
  const tokens = await withApi(options, surroundings, listTokens);
  if (options.json) return writeJson(surroundings.stdout, tokens);
  const hint = 'There are no tokens. Make one: hub token create <name> --role admin';
  writeBlocks(surroundings, tokens.length > 0 ? describeTokens(tokens) : [hint]);
}
