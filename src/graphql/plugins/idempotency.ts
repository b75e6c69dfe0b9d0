import { hash } from 'node:crypto';
import SchemaBuilder, { BasePlugin, type PothosOutputFieldConfig, type SchemaTypes } from '@pothos/core';
import type { GraphQLFieldResolver } from 'graphql';
import { z } from 'zod';
import { isValidKey } from '../../store/idempotency.ts';
import type { GraphqlContext } from '../context.ts';

const keyedArguments = z.object({ input: z.looseObject({ idempotencyKey: z.string().refine(isValidKey) }) });

type Resolver<Types extends SchemaTypes> = GraphQLFieldResolver<unknown, Types['Context'], object>;

declare global {
  namespace PothosSchemaTypes {
    interface Plugins<Types extends SchemaTypes> {
      idempotency: IdempotencyPlugin<Types>;
    }
  }
}

/**
 * Replaces the `idempotencyKey` of every mutation with a hash of the caller and the key, so that a caller cannot replay or
 * block another caller's request. An invalid key is passed on unchanged for the service to reject.
 */
class IdempotencyPlugin<Types extends SchemaTypes> extends BasePlugin<Types> {
  override wrapResolve(resolve: Resolver<Types>, field: PothosOutputFieldConfig<Types>): Resolver<Types> {
    if (field.kind !== 'Mutation') return resolve;
    return (parent, args, context, info) => {
      const input = keyedArguments.safeParse(args).data?.input;
      if (!input) return resolve(parent, args, context, info);
      // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- Plugins are generic, but only our builder uses this one.
      const { tokenId, name } = (context as GraphqlContext).caller;
      const idempotencyKey = hash('sha256', JSON.stringify([tokenId ?? name, input.idempotencyKey]));
      return resolve(parent, { ...args, input: { ...input, idempotencyKey } }, context, info);
    };
  }
}

export const idempotencyPlugin = 'idempotency';
SchemaBuilder.registerPlugin(idempotencyPlugin, IdempotencyPlugin);
