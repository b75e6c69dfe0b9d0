import type { FamilyService } from './family-service.ts';

/** The same service, which says so when something was done. */
export function tellChanges(service: FamilyService, onChange: () => void): FamilyService {
  const telling =
    <Input, Output>(work: (input: Input) => Promise<Output>) =>
    async (input: Input): Promise<Output> => {
      const done = await work(input);
      onChange();
      return done;
    };
  return {
    ...service,
    save: telling(service.save),
    remove: telling(service.remove),
    promote: telling(service.promote),
    rollback: telling(service.rollback),
    revoke: telling(service.revoke),
  };
}
