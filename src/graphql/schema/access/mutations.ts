import type { ApiToken } from '../../../../prisma/types.ts';
import type { IssuedToken, TokenService } from '../../../access/token-service.ts';
import { firstTokenCaution } from '../../../domain/first-token.ts';
import type { GraphqlContext } from '../../context.ts';
import { RequestError } from '../../errors.ts';
import { parseId } from '../../ids.ts';
import { defineInput, inputArgument } from '../inputs.ts';
import { defineMutation, definePayload, exposeResult } from '../payloads.ts';
import { AccessRole, ApiTokenRef } from './types.ts';

const idDescription = 'Global ID or database ID of the token.';

const CreateTokenInput = defineInput('createToken', (t) => ({
  name: t.string({
    required: true,
    description: 'Name that identifies the owner or purpose of the token. At most 100 characters.',
  }),
  role: t.field({ type: AccessRole, required: true, description: 'Role that the token grants.' }),
  clusterIds: t.stringList({
    description: 'IDs of the clusters that the token can access. Defaults to all clusters.',
  }),
  expiresAt: t.field({
    type: 'DateTime',
    required: true,
    description: 'When the token expires.',
  }),
}));

const RevokeTokenInput = defineInput('revokeToken', (t) => ({
  id: t.id({ required: true, description: idDescription }),
}));

const RotateTokenInput = defineInput('rotateToken', (t) => ({
  id: t.id({ required: true, description: idDescription }),
  expiresAt: t.field({
    type: 'DateTime',
    description: 'New expiration time. Unchanged if omitted.',
  }),
}));

function defineSecretPayload(name: string, description: string) {
  return definePayload<IssuedToken>(name, {
    description,
    fields: (t) => ({
      token: t.string({
        nullable: true,
        description: 'The bearer token, which is returned only once. Null on error.',
        resolve: ({ result }) => result?.text,
      }),
      apiToken: t.field({
        type: ApiTokenRef,
        nullable: true,
        description: "The token's metadata. Null on error.",
        resolve: ({ result }) => result?.row,
      }),
      notice: t.string({
        nullable: true,
        description: 'Set when the first token is created. It says that every client now needs a token.',
        resolve: ({ result }) => (result?.isFirst ? `Authentication is on. ${firstTokenCaution}` : null),
      }),
    }),
  });
}

const CreatePayload = defineSecretPayload('CreateTokenPayload', 'The new token.');
const RotatePayload = defineSecretPayload('RotateTokenPayload', 'The token with its new secret.');
const RevokePayload = definePayload<ApiToken>('RevokeTokenPayload', {
  description: 'The revoked token.',
  fields: exposeResult('apiToken', ApiTokenRef, "The token's metadata. Null on error."),
});

defineMutation('createToken', {
  authScopes: { hubAdmin: true },
  type: CreatePayload,
  args: inputArgument(CreateTokenInput, 'The token to create.'),
  description:
    'Creates an API token. Its secret cannot be retrieved later. Once a token exists, every client needs one.',
  run: ({ input }, context) => requireTokens(context).create(input),
});

defineMutation('revokeToken', {
  authScopes: { hubAdmin: true },
  type: RevokePayload,
  args: inputArgument(RevokeTokenInput, 'The token to revoke.'),
  description: 'Permanently revokes a token. Subscriptions that use the token are closed within 5 seconds.',
  run: ({ input }, context) => requireTokens(context).revoke(parseId('ApiToken', input.id)),
});

defineMutation('rotateToken', {
  authScopes: { hubAdmin: true },
  type: RotatePayload,
  args: inputArgument(RotateTokenInput, 'The token to rotate.'),
  description:
    "Replaces a token's secret and invalidates the previous secret. The new secret cannot be retrieved later.",
  run: ({ input: { id, expiresAt } }, context) =>
    requireTokens(context).rotate(parseId('ApiToken', id), { expiresAt: expiresAt ?? undefined }),
});

function requireTokens({ services }: GraphqlContext): TokenService {
  if (services.tokens) return services.tokens;
  throw new RequestError('NOT_AVAILABLE', 'Token management is not available on this server.');
}
