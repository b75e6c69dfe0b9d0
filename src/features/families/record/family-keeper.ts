import type { Store } from '../../../store/store.ts';
import type { Clock } from '../../../lib/clock.ts';
import { createChangeWatch } from './change-watch.ts';
import { recordFamilies } from './record-families.ts';

/** Keeps families true to what is there. */
export interface FamilyKeeper {
  /** Something may have changed: they are looked at as soon as the last look is over. */
  nudge(): void;
  /** Resolves when nobody looks any more. */
  settled(): Promise<void>;
}

interface KeeperOptions {
  readonly store: Store;
  readonly clock: Clock;
  readonly logger: { error(fields: object, message: string): void };
}

/** Makes a keeper; nothing happens until it is nudged. Nudges during a look come to one look more. */
export function createFamilyKeeper({ store, clock, logger }: KeeperOptions): FamilyKeeper {
  let isStale = createChangeWatch({ store, clock });
  let isWanted = false;
  let looking: Promise<void> | undefined;
  const look = async () => {
    while (isWanted) {
      isWanted = false;
      try {
        if (await isStale()) await recordFamilies({ store, clock });
      } catch (error) {
        isStale = createChangeWatch({ store, clock });
        logger.error({ err: error }, 'Families could not be written down; the next scan tries again');
      }
    }
    looking = undefined;
  };
  return {
    nudge: () => {
      isWanted = true;
      looking ??= look();
    },
    settled: async () => looking,
  };
}
