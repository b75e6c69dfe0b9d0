import { hash } from 'node:crypto';
import SchemaBuilder, {
  BasePlugin,
  isThenable,
  type PothosOutputFieldConfig,
  type SchemaTypes,
} from '@pothos/core';
import type { GraphQLFieldResolver, GraphQLResolveInfo } from 'graphql';
import { z } from 'zod';
import type { AuditResult } from '../../access/audit-log.ts';
import { createTokenCommand, describeCaller, isLocalCaller } from '../../access/caller.ts';
import { firstTokenCaution } from '../../domain/first-token.ts';
import { isValidIdempotencyKey } from '../../store/idempotency.ts';
import type { GraphqlContext } from '../context.ts';
import { RequestError } from '../errors.ts';
import { measureField, measureValue, type Budget } from '../execution/budget.ts';
import { retryDuringOutage } from '../subscriptions/outages.ts';
import { isTeacherField } from './teacher-fields.ts';

/** The parts of a mutation payload that the audit log records. */
const payload = z.object({
  result: z.unknown(),
  userErrors: z.array(z.object({ code: z.string() })),
  failure: z.string().optional(),
});
const run = z.object({ id: z.int(), trigger: z.string() });
const withRun = z.union([
  run.transform(({ id }) => id),
  z.object({ runs: z.array(run) }).transform(({ runs }) => runs[0]?.id),
  z.object({ run: run.nullish() }).transform(({ run: startedRun }) => startedRun?.id),
]);

const withId = z.object({ id: z.int() }).transform(({ id }) => id);
/** The ID of a new webhook or token. */
const createdRow = z.union([withId, z.object({ row: withId }).transform(({ row }) => row)]);

type Resolver<Types extends SchemaTypes> = GraphQLFieldResolver<unknown, Types['Context'], object>;

declare global {
  namespace PothosSchemaTypes {
    interface Plugins<Types extends SchemaTypes> {
      audit: AuditPlugin<Types>;
      budget: BudgetPlugin<Types>;
      cluster: ClusterPlugin<Types>;
      idempotency: IdempotencyPlugin<Types>;
      teacher: TeacherPlugin<Types>;
    }
  }
}

/** Charges every field and its value to the operation's budget. */
class BudgetPlugin<Types extends SchemaTypes> extends BasePlugin<Types> {
  override wrapResolve(resolve: Resolver<Types>, field: PothosOutputFieldConfig<Types>): Resolver<Types> {
    const { kind } = field.type.kind === 'List' ? field.type.type : field.type;
    const isObjectType = kind !== 'Scalar' && kind !== 'Enum';
    const charge = (value: unknown, budget: Budget) => {
      budget.spend(measureValue(value, isObjectType));
      return value;
    };
    return (parent, args, context, info) => {
      // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- Plugins are generic, but only our builder uses this one.
      const { budget } = context as GraphqlContext;
      budget.spend(measureField(String(info.path.key), isObjectType));
      const value = resolve(parent, args, context, info);
      return isThenable(value) ? value.then((loaded) => charge(loaded, budget)) : charge(value, budget);
    };
  }
}

export const budgetPlugin = 'budget';
SchemaBuilder.registerPlugin(budgetPlugin, BudgetPlugin);

/** The audit actions that differ from their mutation's name, so that one filter finds both old and new entries. */
const storedActions: Readonly<Partial<Record<string, string>>> = {
  deleteFamily: 'removeFamily',
  resetStudents: 'resetStudent',
};

/** Records every mutation in the audit log, whether it arrives over HTTP or from the CLI. */
class AuditPlugin<Types extends SchemaTypes> extends BasePlugin<Types> {
  override wrapResolve(resolve: Resolver<Types>, field: PothosOutputFieldConfig<Types>): Resolver<Types> {
    if (field.kind !== 'Mutation') return resolve;
    const action = storedActions[field.name] ?? field.name;
    return (parent, args, context, info) => {
      // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- Plugins are generic, but only our builder uses this one.
      const { audit, caller, clientAddress } = context as GraphqlContext;
      const input = 'input' in args ? args.input : undefined;
      const work = async (): Promise<unknown> => resolve(parent, args, context, info);
      if (!audit) return work();
      return audit.record({ caller, clientAddress, action, input }, work, (settled) => {
        const isCreation = action.startsWith('create') && 'result' in settled;
        const created = isCreation ? payload.parse(settled.result).result : undefined;
        return { ...toOutcome(settled), createdId: createdRow.safeParse(created).data };
      });
    };
  }
}

export const auditPlugin = 'audit';
SchemaBuilder.registerPlugin(auditPlugin, AuditPlugin);

function toOutcome(settled: { readonly result: unknown } | { readonly error: unknown }): AuditResult {
  if ('error' in settled) return toErrorOutcome(settled.error);
  const { result, userErrors, failure } = payload.parse(settled.result);
  const code = userErrors[0]?.code ?? failure;
  if (code !== undefined) return { outcome: 'FAILED', code };
  return { outcome: 'DONE', runId: withRun.safeParse(result).data };
}

function toErrorOutcome(error: unknown): AuditResult {
  const code = error instanceof RequestError ? String(error.extensions['code']) : 'INTERNAL_SERVER_ERROR';
  return { outcome: code === 'FORBIDDEN' ? 'DENIED' : 'FAILED', code };
}

/** Records that access to a field was denied, and returns the error for the client. */
export function denyField(
  { caller, clientAddress, audit }: GraphqlContext,
  { fieldName, parentType }: GraphQLResolveInfo,
): RequestError {
  // The audit plugin already records denied mutations.
  if (parentType.name !== 'Mutation')
    audit?.recordDenial({ caller, clientAddress, action: fieldName, code: 'FORBIDDEN' });
  const advice = isLocalCaller(caller)
    ? ` Without a token, this system gives read access only. Run "${createTokenCommand}", and use that token. ${firstTokenCaution}`
    : '';
  const message = `Access to ${fieldName} is denied for ${describeCaller(caller)}.${advice}`;
  return new RequestError('FORBIDDEN', message);
}

/** Denies teachers every field that `isTeacherField` does not allow. */
class TeacherPlugin<Types extends SchemaTypes> extends BasePlugin<Types> {
  override wrapResolve(resolve: Resolver<Types>, field: PothosOutputFieldConfig<Types>): Resolver<Types> {
    if (isTeacherField(this.buildCache.getTypeConfig(field.parentType).name, field.name)) return resolve;
    return (parent, args, context, info) => {
      // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- Plugins are generic, but only our builder uses this one.
      const request = context as GraphqlContext;
      if (request.caller.role === 'TEACHER') throw denyField(request, info);
      return resolve(parent, args, context, info);
    };
  }

  override wrapSubscribe(subscribe: Resolver<Types> | undefined, field: PothosOutputFieldConfig<Types>) {
    return subscribe && this.wrapResolve(subscribe, field);
  }
}

export const teacherPlugin = 'teacher';
SchemaBuilder.registerPlugin(teacherPlugin, TeacherPlugin);

/**
 * Raises `CLUSTER_NOT_FOUND` for a `clusterId` argument that names no cluster that the caller can see. The exception is
 * `Query.cluster`, with which a client asks whether a cluster exists.
 */
class ClusterPlugin<Types extends SchemaTypes> extends BasePlugin<Types> {
  override wrapResolve(resolve: Resolver<Types>, field: PothosOutputFieldConfig<Types>): Resolver<Types> {
    // A subscription is checked when it starts, and not for each event.
    return field.kind === 'Subscription' ? resolve : this.#addCheck(resolve, field);
  }

  override wrapSubscribe(subscribe: Resolver<Types> | undefined, field: PothosOutputFieldConfig<Types>) {
    if (!subscribe) return undefined;
    const checked = this.#addCheck(subscribe, field);
    const retried: Resolver<Types> = (parent, args, context, info) =>
      // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- Plugins are generic, but only our builder uses this one.
      retryDuringOutage(context as GraphqlContext, async () => checked(parent, args, context, info));
    return retried;
  }

  #addCheck(resolve: Resolver<Types>, field: PothosOutputFieldConfig<Types>): Resolver<Types> {
    if (!field.args['clusterId'] || (field.kind === 'Query' && field.name === 'cluster')) return resolve;
    return async (parent, args, context, info) => {
      // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- Plugins are generic, but only our builder uses this one.
      const { loaders, allowsUnknownClusters } = context as GraphqlContext;
      if ('clusterId' in args && typeof args.clusterId === 'string' && !allowsUnknownClusters) {
        const message = await loaders.unknownCluster.load(args.clusterId);
        if (message !== null) throw new RequestError('CLUSTER_NOT_FOUND', message);
      }
      return resolve(parent, args, context, info);
    };
  }
}

export const clusterPlugin = 'cluster';
SchemaBuilder.registerPlugin(clusterPlugin, ClusterPlugin);

const keyedArguments = z.object({
  input: z.looseObject({ idempotencyKey: z.string().refine(isValidIdempotencyKey) }),
});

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
