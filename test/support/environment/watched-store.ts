import type { PrismaClient } from '../../../prisma/types.ts';
import type { Database } from '../../../src/store/database.ts';
import type { Store } from '../../../src/store/store.ts';

/** Intercepts database operations and may delay them indefinitely. */
export interface StoreWatch {
  /** Runs one operation. `inside` is true within a transaction. */
  run<Result>(name: string, operation: () => Promise<Result>, inside: boolean): Promise<Result>;
}

/** Wraps a store so that `watch` intercepts every operation. */
export function watchStore(store: Store, watch: StoreWatch): Store {
  return {
    ...store,
    prisma: watchDatabase(store.prisma, watch, false),
    transaction: (work) =>
      watch.run(
        'transaction',
        () => store.transaction((database) => work(watchDatabase<Database>(database, watch, true))),
        false,
      ),
  };
}

function watchDatabase<Client extends Database | PrismaClient>(
  database: Client,
  watch: StoreWatch,
  inside: boolean,
): Client {
  return new Proxy(database, {
    get: (target, name) => {
      const member: unknown = Reflect.get(target, name);
      if (typeof name !== 'string') return member;
      if (typeof member === 'function' && /^\$(query|execute)Raw/.test(name))
        return watchMethod(member, target, { watch, inside, name });
      const watched = !/^[$_]/.test(name) && typeof member === 'object';
      return watched && member !== null ? watchModel(member, { watch, inside, model: name }) : member;
    },
  });
}

function watchModel(
  model: object,
  { watch, inside, model: modelName }: { watch: StoreWatch; inside: boolean; model: string },
): object {
  return new Proxy(model, {
    get: (target, name) => {
      const method: unknown = Reflect.get(target, name);
      if (typeof method !== 'function' || typeof name !== 'string') return method;
      return watchMethod(method, target, { watch, inside, name: `${modelName}.${name}` });
    },
  });
}

function watchMethod(
  method: Function,
  target: object,
  { watch, inside, name }: { watch: StoreWatch; inside: boolean; name: string },
): (...input: unknown[]) => Promise<unknown> {
  return (...input) =>
    watch.run(
      name,
      async (): Promise<unknown> => {
        const result: unknown = Reflect.apply(method, target, input);
        return result;
      },
      inside,
    );
}
