import { batch, signal, type ReadonlySignal } from '@preact/signals';
import type { TadaDocumentNode } from 'gql.tada';
import { useEffect, useMemo } from 'preact/hooks';
import type { Activity, ActivityKind } from './activity.ts';
import { collectPages, RequestError, send, type ConnectionPage } from './client.ts';
import { lastResponseAt, isSignedOut } from './connection.ts';

/** The state of a live query. The previous data is retained during a refetch and after an error. */
export interface QueryState<Data> {
  readonly data?: Data;
  /** The error from the most recent fetch, if that fetch failed. */
  readonly error?: RequestError;
  readonly isLoading: boolean;
}

export interface LiveQueryOptions<Data> {
  /** Fetches the data. May call `onPartial` to display partial results during the initial load. */
  fetch(onPartial: (part: Data) => void): Promise<Data>;
  /** Entity types whose changes invalidate the data. */
  readonly kinds: readonly ActivityKind[];
  /** Whether the data changes without an event, so that it must be polled. */
  readonly isPolled?: boolean;
  /** Applies a stream event to the data. Returns undefined if the data must be refetched instead. */
  patch?(data: Data, activity: Activity): Data | undefined;
  /** Reuses unchanged objects from the previous result to avoid re-rendering them. */
  reuse?(cached: Data, result: Data): Data;
  /** Whether the first fetch waits for `refetchAll`, as it must until the user is known to be signed in. */
  readonly isDeferred?: boolean;
}

/** A query that stays up to date until it is closed. */
export interface LiveQuery<Data> {
  readonly state: ReadonlySignal<QueryState<Data>>;
  refetch(): Promise<void>;
  close(): void;
}

/** How long to wait before refetching, so that a burst of changes causes only one request. */
const refetchDelayMs = 1000;

/** Stopped scans and an unwritable database cause no event, so queries about clusters are also polled. */
const clusterPollMs = 5 * 60_000;

const pollMs = 10_000;

interface ActiveQuery {
  onActivity(activity: Activity, kinds: ReadonlySet<ActivityKind>): void;
  refetch(): Promise<void>;
  /** Fetches again after any request in flight, whose response may predate a change. */
  refetchAfterChange(): Promise<void>;
  /** Schedules a refetch after a short delay. Repeated calls during the delay are coalesced. */
  scheduleRefetch(): void;
}

const activeQueries = new Set<ActiveQuery>();

/** Runs a query and keeps its result up to date from the activity stream. */
export function createLiveQuery<Data>(options: LiveQueryOptions<Data>): LiveQuery<Data> {
  const { kinds, patch, reuse } = options;
  const state = signal<QueryState<Data>>({ isLoading: true });
  /** Events received during a fetch. The response may predate these events, so they are applied again. */
  let pendingEvents: Activity[] = [];
  let timer: ReturnType<typeof setTimeout> | undefined;
  let inFlight: Promise<void> | undefined;

  const setData = (data: Data): void => {
    const newest = pendingEvents.reduce<Data>(
      (cached, activity) => patch?.(cached, activity) ?? cached,
      data,
    );
    const { data: before } = state.peek();
    const merged = before !== undefined && reuse ? reuse(before, newest) : newest;
    state.value = { data: merged, isLoading: inFlight !== undefined };
  };
  const load = async (): Promise<void> => {
    pendingEvents = [];
    const isFirst = state.peek().data === undefined;
    state.value = { ...state.peek(), isLoading: true };
    try {
      const data = await options.fetch((part) => isFirst && setData(part));
      inFlight = undefined;
      batch(() => {
        setData(data);
        lastResponseAt.value = Date.now();
        isSignedOut.value = false;
      });
    } catch (error) {
      inFlight = undefined;
      const failure = error instanceof RequestError ? error : new RequestError('CLIENT_ERROR', String(error));
      if (failure.code === 'SIGNED_OUT') isSignedOut.value = true;
      state.value = { ...state.peek(), error: failure, isLoading: false };
    }
  };
  const refetch = (): Promise<void> => (inFlight ??= load());
  const refetchAfterChange = (): Promise<void> => (inFlight ?? Promise.resolve()).then(refetch);
  const scheduleRefetch = (): void => {
    timer ??= setTimeout(() => {
      timer = undefined;
      void refetchAfterChange();
    }, refetchDelayMs);
  };
  const self: ActiveQuery = {
    refetch,
    refetchAfterChange,
    scheduleRefetch,
    onActivity: (activity, changedKinds) => {
      if (inFlight) pendingEvents.push(activity);
      const { data } = state.peek();
      const patched = data === undefined ? undefined : patch?.(data, activity);
      if (patched !== undefined) {
        if (patched !== data) state.value = { ...state.peek(), data: patched };
      } else if (kinds.some((kind) => changedKinds.has(kind))) scheduleRefetch();
    },
  };
  const pollInterval = options.isPolled ? pollMs : kinds.includes('clusters') && clusterPollMs;
  const poll = pollInterval ? setInterval(scheduleRefetch, pollInterval) : undefined;
  activeQueries.add(self);
  if (!options.isDeferred) void refetch();
  return {
    state,
    refetch,
    close: () => {
      activeQueries.delete(self);
      clearTimeout(timer);
      clearInterval(poll);
    },
  };
}

/** Passes a stream event to every active query. */
export function notifyQueries(activity: Activity, kinds: ReadonlySet<ActivityKind>): void {
  batch(() => {
    for (const query of activeQueries) query.onActivity(activity, kinds);
  });
}

/** Refetches every active query immediately. */
export function refetchAll(): void {
  for (const query of activeQueries) void query.refetch();
}

/** Refetches every active query, and resolves when each has a response that is newer than this call, or has failed. */
export async function refetchAllAfterChange(): Promise<void> {
  await Promise.all([...activeQueries].map((query) => query.refetchAfterChange()));
}

/** Refetches every active query after a short delay, so that the initial render finishes first. */
export function scheduleRefetchAll(): void {
  for (const query of activeQueries) query.scheduleRefetch();
}

/** Runs a live query while the component is mounted. `inputs` must list every dependency of `options`. */
export function useLiveQuery<Data>(
  options: LiveQueryOptions<Data>,
  inputs: readonly unknown[] = [],
): LiveQuery<Data> {
  const query = useMemo(() => createLiveQuery(options), inputs);
  useEffect(() => query.close, [query]);
  return query;
}

export type RefreshOptions<Data> = Pick<LiveQueryOptions<Data>, 'kinds' | 'patch' | 'isPolled'>;

/** Runs a GraphQL query and keeps the result up to date while the component is mounted. */
export function useQuery<Data, Variables extends object>(
  document: TadaDocumentNode<Data, Variables>,
  variables: Variables,
  refreshOptions: RefreshOptions<Data>,
): QueryState<Data> & Pick<LiveQuery<Data>, 'refetch'> {
  const options: LiveQueryOptions<Data> = {
    ...refreshOptions,
    fetch: () => send(document, variables),
  };
  const { state, refetch } = useLiveQuery(options, [document, JSON.stringify(variables)]);
  return { ...state.value, refetch };
}

/** Like `useQuery`, but loads every page of a connection that has the alias `page`. */
export function useAllPages<Row>(
  document: TadaDocumentNode<{ page: ConnectionPage<Row> }, { after?: string | null }>,
  kinds: readonly ActivityKind[],
): QueryState<Row[]> & Pick<LiveQuery<Row[]>, 'refetch'> {
  const fetchPage = async (after: string | null) => (await send(document, { after })).page;
  const fetch = async () => (await collectPages(fetchPage, Infinity)).rows;
  const { state, refetch } = useLiveQuery({ kinds, fetch }, [document]);
  return { ...state.value, refetch };
}
