import SchemaBuilder, { BasePlugin, type PothosOutputFieldConfig, type SchemaTypes } from '@pothos/core';
import type { GraphQLFieldResolver } from 'graphql';
import { z } from 'zod';
import type { AuditEnd } from '../../access/audit/audit.ts';
import type { GraphqlContext } from '../context.ts';
import { RequestError } from '../errors.ts';

/** The parts of a mutation payload that the audit log records. */
const payload = z.object({
  result: z.unknown(),
  userErrors: z.array(z.object({ code: z.string() })),
});
const run = z.object({ id: z.int(), trigger: z.string() });
const withRun = z.union([
  run.transform(({ id }) => id),
  z.object({ runs: z.array(run) }).transform(({ runs }) => runs[0]?.id),
  z.object({ run: run.nullish() }).transform(({ run: one }) => one?.id),
]);

type Resolver<Types extends SchemaTypes> = GraphQLFieldResolver<unknown, Types['Context'], object>;

declare global {
  namespace PothosSchemaTypes {
    interface Plugins<Types extends SchemaTypes> {
      audit: AuditPlugin<Types>;
    }
  }
}

/** Records every mutation in the audit log, whether it arrives over HTTP or from the CLI. */
class AuditPlugin<Types extends SchemaTypes> extends BasePlugin<Types> {
  override wrapResolve(resolve: Resolver<Types>, field: PothosOutputFieldConfig<Types>): Resolver<Types> {
    if (field.kind !== 'Mutation') return resolve;
    return (parent, args, context, info) => {
      // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- Plugins are generic, but only our builder uses this one.
      const { audit, caller, origin } = context as GraphqlContext;
      const input = 'input' in args ? args.input : undefined;
      const work = async (): Promise<unknown> => resolve(parent, args, context, info);
      return audit ? audit.follow({ caller, origin, what: field.name, input }, work, toOutcome) : work();
    };
  }
}

export const auditPlugin = 'audit';
SchemaBuilder.registerPlugin(auditPlugin, AuditPlugin);

function toOutcome(ended: { readonly result: unknown } | { readonly error: unknown }): AuditEnd {
  if ('error' in ended) return toErrorOutcome(ended.error);
  const { result, userErrors } = payload.parse(ended.result);
  const [error] = userErrors;
  if (error) return { outcome: 'FAILED', code: error.code };
  return { outcome: 'DONE', runId: withRun.safeParse(result).data };
}

function toErrorOutcome(error: unknown): AuditEnd {
  const code = error instanceof RequestError ? String(error.extensions['code']) : 'INTERNAL_SERVER_ERROR';
  return { outcome: code === 'FORBIDDEN' ? 'REFUSED' : 'FAILED', code };
}
