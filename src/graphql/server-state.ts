import type { Clock } from '../lib/clock.ts';
import type { Store } from '../store/store.ts';
import { createActivityFeed, type ActivityFeed } from './subscriptions/activity-feed.ts';
import {
  createCommittedChanges,
  createRunStates,
  type CommittedChanges,
  type RunStates,
} from './subscriptions/shared-reads.ts';

/** A setting as administrators are shown it: its value holds no secret. */
export interface SettingView {
  readonly name: string;
  readonly value: string;
}

/** What is the same for all requests of a server as long as it runs. */
export interface ServerState {
  readonly startedAt: Date;
  /** Absent where nobody told the configuration. */
  readonly settings: readonly SettingView[] | undefined;
  /** Whether GraphiQL is served beside the API. */
  readonly graphiql: boolean;
  readonly runStates: RunStates;
  readonly committedChanges: CommittedChanges;
  readonly activity: ActivityFeed;
}

/** What a server's state is made of. */
interface StateOptions {
  readonly store: Store;
  readonly clock: Clock;
  readonly settings?: readonly SettingView[];
  /** Default: no. */
  readonly graphiql?: boolean;
}

/** Makes the state of a server that begins now. */
export function createServerState({ store, clock, settings, graphiql = false }: StateOptions): ServerState {
  return {
    startedAt: new Date(clock.now()),
    settings,
    graphiql,
    runStates: createRunStates(store),
    committedChanges: createCommittedChanges(store),
    activity: createActivityFeed({ store, clock }),
  };
}
