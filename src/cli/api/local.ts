import { randomUUID } from 'node:crypto';
import { print } from '@0no-co/graphql.web';
import { Kind, OperationTypeNode, type DocumentNode, type GraphQLSchema } from 'graphql';
import { createAuditLog } from '../../access/audit-log.ts';
import { systemCaller } from '../../access/caller.ts';
import { createContext } from '../../graphql/context.ts';
import { createGraphqlYoga, executeDocument, type Yoga } from '../../graphql/execution/yoga.ts';
import { createQuerySchema } from '../../graphql/schema/query-schema.ts';
import { createServerState } from '../../graphql/server-state.ts';
import type { Services } from '../../graphql/services.ts';
import type { Clock } from '../../lib/clock.ts';
import { isDatabaseUnavailable, readDriverMessage } from '../../store/errors.ts';
import type { Store } from '../../store/store.ts';
import { toSingleLine } from '../../telemetry/printable.ts';
import { CommandFailed } from '../errors.ts';
import { readResult, type ApiClient } from './client.ts';
import { parseResponse } from './graphql.ts';

/** Creates an in-process API client that does not limit page size, query cost or execution time, or mask errors. */
export function createLocalApi(options: {
  store: Store;
  services: Services;
  clock: Clock;
  /** Whether the command runs in offline mode. */
  offline?: boolean;
  /** Whether mutations are likely to follow the first queries, which then use the complete schema too. */
  expectsMutations?: boolean;
  close: () => Promise<void>;
}): ApiClient {
  const { store, services, clock, offline, expectsMutations, close } = options;
  const instances = new Map<GraphQLSchema, Yoga>();
  const server = createServerState({ store, clock });
  const audit = createAuditLog({ store, clock, logger: silentLogger });
  return {
    request: async (document, variables) => {
      const schema = expectsMutations || !isQuery(document) ? await loadSchema() : createQuerySchema();
      const yoga = instances.getOrInsertComputed(schema, () =>
        createGraphqlYoga({ schema, introspection: true }),
      );
      const context = createContext({
        store,
        services,
        clock,
        server,
        caller: systemCaller,
        clientAddress: null,
        audit,
        unlimited: true,
        expectsNoScans: offline,
        trigger: 'COMMAND',
        requestId: randomUUID(),
      });
      const result = await executeDocument(yoga, { source: print(document), variables, context });
      const outage = result.errors?.map(({ originalError }) => originalError).find(isDatabaseUnavailable);
      if (outage) {
        const reason = toSingleLine(readDriverMessage(outage) ?? outage.message);
        throw new CommandFailed('DATABASE_UNAVAILABLE', `The database cannot be used: ${reason}`, {
          cause: outage,
        });
      }
      return readResult(toJson(result), document);
    },
    close,
  };
}

async function loadSchema(): Promise<GraphQLSchema> {
  const { createSchema } = await import('../../graphql/schema/index.ts');
  return createSchema();
}

function isQuery({ definitions }: DocumentNode): boolean {
  return definitions.every(
    (node) => node.kind !== Kind.OPERATION_DEFINITION || node.operation === OperationTypeNode.QUERY,
  );
}

/** A no-op logger that keeps audit events out of the command's output. */
const silentLogger = { info: () => undefined, warn: () => undefined };

/** Round-trips a result through JSON, so that local and remote results have the same types. */
function toJson(result: unknown): unknown {
  return parseResponse(
    JSON.stringify(result, (_key, value: unknown) => (typeof value === 'bigint' ? String(value) : value)),
  );
}
