import * as stored from '../../../../prisma/generated/sqlite/enums.ts';
import type { Caller } from '../../../access/caller.ts';
import { getTokenState, parseTokenClusters } from '../../../access/token.ts';
import { all } from '../../../store/sql/sql.ts';
import { readCallerUncached, readTimeUncached } from '../../context.ts';
import { parseRowId } from '../../ids.ts';
import { writeOperators } from '../../sql/filters.ts';
import { pageComplexity, totalCountField, type PageArguments, type PagedList } from '../../sql/pagination.ts';
import { resolvePage } from '../../sql/resolvers.ts';
import { equalColumns } from '../../sql/rows.ts';
import { builder } from '../builder.ts';

export const AccessRole = builder.enumType(stored.AccessRole, {
  name: 'AccessRole',
  description: 'What a caller may do. Each role may do what the ones before it may.',
  values: {
    VIEWER: { description: 'Reads.' },
    OPERATOR: { description: 'Also scans, replicates and deploys.' },
    ADMIN: { description: 'Also policies, removals, tokens and webhooks.' },
  },
});

const ApiTokenState = builder.enumType('ApiTokenState', {
  description: 'Whether a token is good.',
  values: {
    ACTIVE: { description: 'It is good.' },
    EXPIRED: { description: 'Its time is over.' },
    REVOKED: { description: 'It was taken away.' },
  } as const,
});

export const ApiTokenRef = builder.prismaNode('ApiToken', {
  extensions: { model: 'ApiToken' },
  authScopes: { hubAdmin: true },
  nullable: true,
  description: 'A token that lets a caller in. Its secret is shown once, by the mutation that makes it.',
  id: { field: 'id', description: 'Global id, for `node`.' },
  select: {},
  findUnique: (id) => ({ id: parseRowId(id) }),
  fields: (t) => ({
    databaseId: t.exposeInt('id', { description: 'Number of the token; the text of it begins with it.' }),
    name: t.exposeString('name', { description: 'Whose it is, or what it is for.' }),
    role: t.expose('role', { type: AccessRole, description: 'What it is good for.' }),
    clusterIds: t.stringList({
      nullable: true,
      select: { clusters: true },
      description: 'Ids of the only clusters that there are for its owner; null for all.',
      resolve: ({ clusters }) => parseTokenClusters(clusters),
    }),
    state: t.field({
      type: ApiTokenState,
      select: { revokedAt: true, expiresAt: true },
      description: 'Whether it is good now.',
      resolve: (token, _args, context) => getTokenState(token, readTimeUncached(context)),
    }),
    createdAt: t.expose('createdAt', { type: 'DateTime', description: 'When it was made.' }),
    expiresAt: t.expose('expiresAt', {
      type: 'DateTime',
      description: 'It is good until then.',
    }),
    rotatedAt: t.expose('rotatedAt', {
      type: 'DateTime',
      nullable: true,
      description: 'When its secret was last replaced.',
    }),
    lastUsedAt: t.expose('lastUsedAt', {
      type: 'DateTime',
      nullable: true,
      description: 'When it last let somebody in, to the minute; null when it never did.',
    }),
    revokedAt: t.expose('revokedAt', {
      type: 'DateTime',
      nullable: true,
      description: 'When it was taken away.',
    }),
  }),
});

/** The tokens in the order they were made. */
const tokenList: PagedList<PageArguments, null> = {
  model: 'ApiToken',
  orders: () => [{ column: 'id', direction: 'asc' }],
  read: () => null,
  where: () => all([]),
};

builder.queryField('apiTokens', (t) =>
  t.connection(
    {
      type: ApiTokenRef,
      authScopes: { hubAdmin: true },
      complexity: pageComplexity,
      description: 'The tokens in the order they were made, revoked ones among them.',
      resolve: (_parent, args, context, info) =>
        resolvePage(tokenList, { args, context, info }, (rows) => context.prisma.apiToken.findMany(rows)),
    },
    {
      name: 'ApiTokenConnection',
      description: 'A page of tokens.',
      fields: (c) => ({ totalCount: c.int(totalCountField) }),
    },
    { name: 'ApiTokenEdge', description: 'One row of a page of tokens.' },
  ),
);

const ViewerRef = builder.objectRef<Caller>('Viewer').implement({
  description: 'Who asks, and what they may.',
  fields: (t) => ({
    name: t.exposeString('name', { description: 'Name of the token, or who signed in.' }),
    role: t.expose('role', { type: AccessRole, description: 'What they may do.' }),
    clusterIds: t.stringList({
      nullable: true,
      description: 'Ids of the only clusters that there are for them; null for all.',
      resolve: ({ clusters }) => (clusters ? [...clusters] : null),
    }),
  }),
});

builder.queryField('viewer', (t) =>
  t.field({
    type: ViewerRef,
    description: 'Who asks, as this server knows them.',
    resolve: (_parent, _args, context) => readCallerUncached(context),
  }),
);

const AuditOutcome = builder.enumType(stored.AuditOutcome, {
  name: 'AuditOutcome',
  description: 'What came of something that somebody asked for.',
  values: {
    BEGUN: { description: 'It began; where this stays, the process ended before it did.' },
    DONE: { description: 'It was done.' },
    REFUSED: { description: 'It was refused to this caller: no valid token, or not their role.' },
    FAILED: { description: 'It could not be done as it was asked.' },
  },
});

const AuditEventRef = builder.prismaNode('AuditEvent', {
  extensions: { model: 'AuditEvent' },
  authScopes: { hubAdmin: true },
  nullable: true,
  description: 'Something that somebody did, or was refused.',
  id: { field: 'id', description: 'Global id, for `node`.' },
  select: {},
  findUnique: (id) => ({ id: parseRowId(id) }),
  fields: (t) => ({
    databaseId: t.exposeInt('id', { description: 'Number of the row.' }),
    at: t.expose('at', { type: 'DateTime', description: 'When it was asked for.' }),
    who: t.exposeString('who', { description: 'Whoever asked: the name of a token, for example.' }),
    tokenId: t.exposeInt('tokenId', { nullable: true, description: 'Number of the token they had.' }),
    role: t.expose('role', { type: AccessRole, nullable: true, description: 'The role they had.' }),
    origin: t.exposeString('origin', {
      nullable: true,
      description: 'Address that the request came from; null for a command on the store.',
    }),
    what: t.exposeString('what', {
      description:
        'A mutation, a query that was refused, method and path of a request, or `removeOriginal`: what retention does.',
    }),
    input: t.exposeString('input', {
      nullable: true,
      description: 'Input of a mutation as JSON, secrets left out.',
    }),
    outcome: t.expose('outcome', { type: AuditOutcome, description: 'What came of it.' }),
    code: t.exposeString('code', {
      nullable: true,
      description: 'Why it was not done, as a word for programs.',
    }),
    runId: t.exposeInt('runId', { nullable: true, description: 'Number of the run that does it.' }),
    count: t.exposeInt('count', {
      description: 'How often the same was refused to the same address within a minute.',
    }),
  }),
});

interface AuditArguments extends PageArguments {
  readonly who?: string | null;
  readonly what?: string | null;
  readonly outcome?: stored.AuditOutcome | null;
  readonly since?: Date | null;
}

/** Who did what, the newest first. */
const auditList: PagedList<AuditArguments, Omit<AuditArguments, keyof PageArguments>> = {
  model: 'AuditEvent',
  orders: () => [{ column: 'id', direction: 'desc' }],
  read: ({ who, what, outcome, since }) => ({ who, what, outcome, since }),
  where: ({ since, ...equal }, row) =>
    all([...equalColumns(equal, row), ...writeOperators({ gte: since }, row, 'at')]),
};

builder.queryField('auditEvents', (t) =>
  t.connection(
    {
      type: AuditEventRef,
      authScopes: { hubAdmin: true },
      complexity: pageComplexity,
      args: {
        who: t.arg.string({ description: 'Only those of this name.' }),
        what: t.arg.string({ description: 'Only this, such as `replicate`.' }),
        outcome: t.arg({ type: AuditOutcome, description: 'Only those that ended so.' }),
        since: t.arg({ type: 'DateTime', description: 'Only those at this time or later.' }),
      },
      description: 'Who did what, or was refused it, the newest first.',
      resolve: (_parent, args, context, info) =>
        resolvePage(auditList, { args, context, info }, (rows) => context.prisma.auditEvent.findMany(rows)),
    },
    {
      name: 'AuditEventConnection',
      description: 'A page of what was done.',
      fields: (c) => ({ totalCount: c.int(totalCountField) }),
    },
    { name: 'AuditEventEdge', description: 'One row of a page of what was done.' },
  ),
);
