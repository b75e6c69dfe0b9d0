import type { Clock } from '../lib/clock.ts';
import type { Store } from '../store/store.ts';
import { createActivityFeed, type ActivityFeed } from './subscriptions/activity-feed.ts';
import {
  shareLastChange,
  shareRunStates,
  type RunState,
  type SharedRead,
} from './subscriptions/shared-reads.ts';

/** A setting as displayed to administrators, with secrets redacted. */
export interface SettingView {
  readonly name: string;
  readonly value: string;
}

/** State shared by all requests for the lifetime of the server. */
export interface ServerState {
  readonly startedAt: Date;
  readonly settings: readonly SettingView[] | undefined;
  /** Whether GraphiQL is enabled. */
  readonly graphiql: boolean;
  readonly isDemo: boolean;
  readonly readRunState: (runId: number) => SharedRead<RunState>;
  readonly readLastChange: () => SharedRead<number>;
  readonly activity: ActivityFeed;
}

interface StateOptions {
  readonly store: Store;
  readonly clock: Clock;
  readonly settings?: readonly SettingView[];
  readonly graphiql?: boolean;
  readonly isDemo?: boolean;
}

export function createServerState(options: StateOptions): ServerState {
  const { store, clock, settings, graphiql = false, isDemo = false } = options;
  return {
    startedAt: new Date(clock.now()),
    settings,
    graphiql,
    isDemo,
    readRunState: shareRunStates(store),
    readLastChange: shareLastChange(store),
    activity: createActivityFeed({ store, clock }),
  };
}
