import type { Prisma, PrismaClient } from '../../../../prisma/types.ts';
import type * as stored from '../../../../prisma/types.ts';
import { actorContains, isActorNamed } from '../../../access/actor-search.ts';
import { getCallerId, isLocalCaller, type Caller } from '../../../access/caller.ts';
import { getTokenState, parseTokenClusters } from '../../../access/token.ts';
import { isDefined, translateOperators, validateFilterValues } from '../../reads/filters.ts';
import { newestFirst, pageComplexity, resolvePage } from '../../reads/pagination.ts';
import { builder, defineEnum } from '../builder.ts';
import { nodeOptions } from '../fields.ts';

export const AccessRole = defineEnum<stored.AccessRole>('AccessRole', {
  description:
    'A permission level. ADMIN includes OPERATOR, which includes VIEWER. TEACHER does not include VIEWER.',
  values: {
    TEACHER: 'Can create and manage its own classes, and list the templates and channels that they can use.',
    VIEWER: 'Has read-only access.',
    OPERATOR: 'Can read data, scan clusters, replicate templates and deploy classes.',
    ADMIN:
      'Can do everything that OPERATOR can, and can also remove guests and manage policies, tokens and webhooks.',
  },
});

const ApiTokenState = defineEnum('ApiTokenState', {
  description: 'Whether an API token is valid, expired or revoked.',
  values: {
    ACTIVE: 'The token is valid.',
    EXPIRED: 'The token has expired.',
    REVOKED: 'The token was revoked.',
  },
});

export const ApiTokenRef = builder.prismaNode('ApiToken', {
  ...nodeOptions,
  select: {},
  authScopes: { hubAdmin: true },
  description: 'An API token. Its secret is returned only on creation or rotation.',
  fields: (t) => ({
    databaseId: t.exposeInt('id', {
      description: 'Database ID of the token. This ID also appears in the prefix of the bearer token.',
    }),
    name: t.exposeString('name', { description: 'Name that identifies the owner or purpose of the token.' }),
    role: t.expose('role', { type: AccessRole, description: 'Role that the token grants.' }),
    clusterIds: t.stringList({
      nullable: true,
      select: { clusters: true },
      description: 'Clusters that the token is restricted to. Null if unrestricted.',
      resolve: ({ clusters }) => parseTokenClusters(clusters),
    }),
    state: t.field({
      type: ApiTokenState,
      select: { revokedAt: true, expiresAt: true },
      description: 'Whether the token is currently valid, expired or revoked.',
      resolve: (token, _args, context) => getTokenState(token, context.clock.now()),
    }),
    isOwn: t.boolean({
      select: { id: true },
      description: 'Whether the caller is authenticated with this token.',
      resolve: ({ id }, _args, { caller }) => id === caller.tokenId,
    }),
    createdAt: t.expose('createdAt', { type: 'DateTime', description: 'Creation time.' }),
    expiresAt: t.expose('expiresAt', {
      type: 'DateTime',
      description: 'When the token expires.',
    }),
    rotatedAt: t.expose('rotatedAt', {
      type: 'DateTime',
      nullable: true,
      description: 'When the secret was last rotated.',
    }),
    lastUsedAt: t.expose('lastUsedAt', {
      type: 'DateTime',
      nullable: true,
      description:
        'When the token was last used, accurate to one minute. Null if the token has never been used.',
    }),
    revokedAt: t.expose('revokedAt', {
      type: 'DateTime',
      nullable: true,
      description: 'When the token was revoked.',
    }),
  }),
});

builder.queryField('apiTokens', (t) =>
  t.connection(
    {
      type: ApiTokenRef,
      authScopes: { hubAdmin: true },
      complexity: pageComplexity,
      description: 'Lists API tokens, including revoked tokens, oldest first.',
      resolve: (_parent, args, context, info) => resolvePage({ model: 'ApiToken' }, { args, context, info }),
    },
    { name: 'ApiTokenConnection', description: 'A page of tokens.' },
    { name: 'ApiTokenEdge', description: 'A token and its cursor.' },
  ),
);

const ViewerRef = builder.objectRef<Caller>('Viewer').implement({
  description: 'The identity and permissions of the caller.',
  fields: (t) => ({
    name: t.exposeString('name', { description: 'Name of the token or signed-in user.' }),
    callerId: t.string({
      nullable: true,
      description:
        'Identifies the caller, as `token:<database ID>` or `oidc:<subject>`. Names are not unique. Null for `API_TOKEN`, and if authentication is off.',
      resolve: (caller) => getCallerId(caller),
    }),
    role: t.expose('role', { type: AccessRole, description: "The caller's role." }),
    isAnonymous: t.boolean({
      description: 'Whether the caller has access without credentials because authentication is off.',
      resolve: isLocalCaller,
    }),
    clusterIds: t.exposeStringList('clusters', {
      nullable: true,
      description: 'Clusters that the caller is restricted to. Null if unrestricted.',
    }),
  }),
});

builder.queryField('viewer', (t) =>
  t.field({
    type: ViewerRef,
    description: 'Returns the identity and permissions of the caller.',
    resolve: (_parent, _args, context) => context.caller,
  }),
);

const AuditOutcome = defineEnum<stored.AuditOutcome>('AuditOutcome', {
  description: 'Outcome of an audited action.',
  values: {
    STARTED: 'The action is in progress, or the process exited before it finished.',
    DONE: 'The action succeeded.',
    DENIED: 'Access was denied because of invalid credentials or an insufficient role.',
    FAILED: 'The action failed.',
  },
});

const AuditEventRef = builder.prismaNode('AuditEvent', {
  ...nodeOptions,
  select: {},
  authScopes: { hubAdmin: true },
  description: 'An audit log entry for an action that was performed or denied.',
  fields: (t) => ({
    databaseId: t.exposeInt('id', { description: 'Database ID.' }),
    at: t.expose('at', { type: 'DateTime', description: 'When the action was requested.' }),
    actor: t.exposeString('actor', { description: 'Name of the caller, such as a token name.' }),
    tokenId: t.exposeInt('tokenId', {
      nullable: true,
      description: 'Database ID of the API token that the caller used.',
    }),
    role: t.expose('role', {
      type: AccessRole,
      nullable: true,
      description: "The caller's role when the action was requested.",
    }),
    clientAddress: t.exposeString('clientAddress', {
      nullable: true,
      description:
        'Network address of the client. Null if the action came from a CLI command that accessed the database directly.',
    }),
    action: t.exposeString('action', {
      description:
        'Name of the audited action. This is a mutation name, the name of a denied query field, or an HTTP method and path. If a retention rule removes an original template, the action is `removeOriginal`. `deleteFamily` is recorded as `removeFamily`, and `resetStudents` as `resetStudent`.',
    }),
    input: t.exposeString('input', {
      nullable: true,
      description: 'The mutation input as JSON, without secrets.',
    }),
    target: t.exposeString('target', {
      nullable: true,
      description:
        'The resources that the action applies to, such as `cluster lab, VMID 9000`. Null if none were recorded.',
    }),
    dryRun: t.exposeBoolean('dryRun', {
      description: 'Whether the action was a dry run, which only previewed a change.',
    }),
    outcome: t.expose('outcome', { type: AuditOutcome, description: 'Outcome of the action.' }),
    code: t.exposeString('code', {
      nullable: true,
      description: 'Error code, if the action failed or was denied.',
    }),
    runId: t.exposeInt('runId', {
      nullable: true,
      description: 'Database ID of the run that performs the action.',
    }),
    count: t.exposeInt('count', {
      description:
        'Number of times the action occurred. Identical denied requests from one client address within a minute are combined into one entry.',
    }),
  }),
});

builder.queryField('auditEvents', (t) =>
  t.connection(
    {
      type: AuditEventRef,
      authScopes: { hubAdmin: true },
      complexity: pageComplexity,
      args: {
        actor: t.arg.string({
          description:
            'Return only entries for the caller with this name, ignoring case. For single sign-on, the user name or the subject is enough.',
        }),
        actorContains: t.arg.string({
          description:
            'Return only entries whose `actor` contains this text, ignoring case. `token 3` also finds those of that token.',
        }),
        action: t.arg.string({ description: 'Filter by action, such as `replicate`.' }),
        actionContains: t.arg.string({
          description: 'Return only entries whose `action` contains this text, ignoring case.',
        }),
        outcome: t.arg({ type: AuditOutcome, description: 'Filter by outcome.' }),
        runId: t.arg.int({ description: 'Return only entries for the run with this database ID.' }),
        includeDryRuns: t.arg.boolean({
          defaultValue: false,
          description:
            'Whether to include dry runs, which only previewed a change. Dry runs that were denied are always included.',
        }),
        since: t.arg({
          type: 'DateTime',
          description: 'Return only entries that were recorded at or after this time.',
        }),
      },
      description: 'Lists audit log entries, newest first.',
      resolve: async (_parent, args, context, info) => {
        validateFilterValues({ since: args.since });
        const { store, clock } = context;
        const target = { store, clock, model: 'AuditEvent', texts: new Map(), path: [] } as const;
        const where: Prisma.AuditEventWhereInput = {
          AND: [
            await translateOperators({ contains: args.actionContains }, 'action', target),
            await filterActors(context.prisma, args),
          ],
          action: args.action ?? undefined,
          outcome: args.outcome ?? undefined,
          runId: args.runId ?? undefined,
          at: { gte: args.since ?? undefined },
          OR: args.includeDryRuns ? undefined : [{ dryRun: false }, { outcome: 'DENIED' }],
        };
        return resolvePage({ model: 'AuditEvent', where, orders: newestFirst }, { args, context, info });
      },
    },
    { name: 'AuditEventConnection', description: 'A page of audit log entries.' },
    { name: 'AuditEventEdge', description: 'An audit log entry and its cursor.' },
  ),
);

/** Returns the condition for the entries whose actors match. */
async function filterActors(
  { auditEvent }: PrismaClient,
  { actor: name, actorContains: text }: { actor?: string | null; actorContains?: string | null },
): Promise<Prisma.AuditEventWhereInput> {
  if (!isDefined(name) && !text) return {};
  const tokenId = /^token\s(\d{1,9})$/i.exec(text ?? '')?.[1];
  const actors = (await auditEvent.groupBy({ by: ['actor'] })).map(({ actor }) => actor);
  const matches = (actor: string) =>
    (!isDefined(name) || isActorNamed(actor, name)) && actorContains(actor, text ?? '');
  const named = { actor: { in: actors.filter(matches) } };
  return tokenId === undefined || isDefined(name) ? named : { OR: [named, { tokenId: Number(tokenId) }] };
}
