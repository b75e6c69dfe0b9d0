import { print } from '@0no-co/graphql.web';
import { batch, signal, type ReadonlySignal } from '@preact/signals';
import type { TadaDocumentNode } from 'gql.tada';
import { useEffect, useMemo } from 'preact/hooks';
import type { Activity, ActivityKind } from './activity.ts';
import { RequestError, send } from './client.ts';
import { lastResponseAt, isSignedOut } from './connection.ts';

/** What is known of a question. What was answered stays while it is asked again, and when that fails. */
export interface QueryState<Data> {
  readonly data?: Data;
  /** Why the last try had no answer. */
  readonly error?: RequestError;
  readonly isLoading: boolean;
}

/** A question of a page. */
export interface LiveQueryOptions<Data> {
  /** Asks the server; `tell` shows a part of the answer, where nothing is shown yet. */
  fetch(tell: (part: Data) => void): Promise<Data>;
  /** What makes the answer old. */
  readonly kinds: readonly ActivityKind[];
  /** Takes over what the stream tells, where it tells all that the answer has; `undefined` where it does not. */
  patch?(data: Data, activity: Activity): Data | undefined;
  /** Keeps of the known answer what is equal in the new one: only what is another object is drawn again. */
  reuse?(known: Data, answered: Data): Data;
  /** The question as a document that can be asked by itself. */
  write?(): string;
}

/** Something that was asked and is kept up to date until it is closed. */
export interface LiveQuery<Data> {
  readonly state: ReadonlySignal<QueryState<Data>>;
  refetch(): Promise<void>;
  close(): void;
}

/** Between two questions of the same page, milliseconds: much may happen at once. */
const refetchDelayMs = 1000;

interface ActiveQuery {
  onActivity(activity: Activity, kinds: ReadonlySet<ActivityKind>): void;
  refetch(): Promise<void>;
  /** The same, a moment later: once for all that happens until then. */
  scheduleRefetch(): void;
  write?(): string;
}

const activeQueries = new Set<ActiveQuery>();

/** Asks, and keeps the answer up to date by what the stream tells. */
export function createLiveQuery<Data>(options: LiveQueryOptions<Data>): LiveQuery<Data> {
  const { kinds, patch, reuse } = options;
  const state = signal<QueryState<Data>>({ isLoading: true });
  /** What was told since the question was sent: the answer may be older. */
  let heard: Activity[] = [];
  let timer: ReturnType<typeof setTimeout> | undefined;
  let asking: Promise<void> | undefined;

  const take = (data: Data): void => {
    const newest = heard.reduce<Data>((known, activity) => patch?.(known, activity) ?? known, data);
    const { data: before } = state.peek();
    const shown = before !== undefined && reuse ? reuse(before, newest) : newest;
    state.value = { data: shown, isLoading: asking !== undefined };
  };
  const ask = async (): Promise<void> => {
    heard = [];
    const isFirst = state.peek().data === undefined;
    state.value = { ...state.peek(), isLoading: true };
    try {
      const data = await options.fetch((part) => isFirst && take(part));
      asking = undefined;
      batch(() => {
        take(data);
        lastResponseAt.value = Date.now();
        isSignedOut.value = false;
      });
    } catch (error) {
      asking = undefined;
      const fault = error instanceof RequestError ? error : new RequestError('PAGE_FAULT', String(error));
      if (fault.code === 'SIGNED_OUT') isSignedOut.value = true;
      state.value = { ...state.peek(), error: fault, isLoading: false };
    }
  };
  const refetch = (): Promise<void> => (asking ??= ask());
  const scheduleRefetch = (): void => {
    timer ??= setTimeout(() => {
      timer = undefined;
      // An answer that is under way may be older than what made it old.
      void (asking ?? Promise.resolve()).then(refetch);
    }, refetchDelayMs);
  };
  const self: ActiveQuery = {
    refetch,
    write: options.write,
    scheduleRefetch,
    onActivity: (activity, told) => {
      if (asking) heard.push(activity);
      const { data } = state.peek();
      const patched = data === undefined ? undefined : patch?.(data, activity);
      if (patched !== undefined) {
        if (patched !== data) state.value = { ...state.peek(), data: patched };
      } else if (kinds.some((kind) => told.has(kind))) scheduleRefetch();
    },
  };
  activeQueries.add(self);
  void refetch();
  return {
    state,
    refetch,
    close: () => {
      activeQueries.delete(self);
      clearTimeout(timer);
    },
  };
}

/** Has every question on the page hear what happened. */
export function notifyQueries(activity: Activity, kinds: ReadonlySet<ActivityKind>): void {
  batch(() => {
    for (const question of activeQueries) question.onActivity(activity, kinds);
  });
}

/** Asks everything on the page again. */
export function refetchAll(): void {
  for (const question of activeQueries) void question.refetch();
}

/** The same in a moment, when what is shown first is there. */
export function scheduleRefetchAll(): void {
  for (const question of activeQueries) question.scheduleRefetch();
}

/** What the page asks most by: the longest of its documents, empty where it has none. */
export function printMainQuery(): string {
  const documents = [...activeQueries].map((question) => question.write?.() ?? '');
  return documents.reduce((longest, other) => (other.length > longest.length ? other : longest), '');
}

/** A question that is asked while a component is on the page. Its options may depend on what is in `inputs` only. */
export function useLiveQuery<Data>(
  options: LiveQueryOptions<Data>,
  inputs: readonly unknown[] = [],
): LiveQuery<Data> {
  const question = useMemo(() => createLiveQuery(options), inputs);
  useEffect(() => question.close, [question]);
  return question;
}

/** How an answer is kept up to date. */
export interface RefreshOptions<Data> {
  /** What makes it old. */
  readonly kinds: readonly ActivityKind[];
  patch?(data: Data, activity: Activity): Data | undefined;
}

/** What a document is answered, kept up to date while the component is on the page. */
export function useQuery<Data, Variables extends object>(
  document: TadaDocumentNode<Data, Variables>,
  variables: Variables,
  upkeep: RefreshOptions<Data>,
): QueryState<Data> & Pick<LiveQuery<Data>, 'refetch'> {
  const options: LiveQueryOptions<Data> = {
    ...upkeep,
    fetch: () => send(document, variables),
    write: () => printQuery(document, variables),
  };
  const { state, refetch } = useLiveQuery(options, [document, JSON.stringify(variables)]);
  return { ...state.value, refetch };
}

/** A document with its variables in it, laid out to be read: somebody can ask it as it is. */
export function printQuery<Data, Variables extends object>(
  document: TadaDocumentNode<Data, Variables>,
  variables: Variables,
): string {
  return inlineVariables(print(document), variables);
}

/** Writes values as the defaults of their variables. */
function inlineVariables(text: string, variables: object): string {
  return Object.entries(variables).reduce((filled, [name, value]) => {
    if (value === null || value === undefined) return filled;
    const declared = new RegExp(`\\$${name}: ?([\\w![\\]]+)`);
    return filled.replace(declared, (all, type: string) => `${all} = ${printValue(value, type)}`);
  }, text);
}

/** A value as GraphQL has it: names of fields and of enums stand without quotes. */
function printValue(value: unknown, type: string): string {
  if (Array.isArray(value)) return `[${value.map((one) => printValue(one, type)).join(', ')}]`;
  if (typeof value === 'object' && value !== null) {
    const fields = Object.entries(value).map(([name, one]) => `${name}: ${printValue(one, type)}`);
    return `{${fields.join(', ')}}`;
  }
  const isEnum = typeof value === 'string' && !/String|ID|DateTime|Where/.test(type);
  return isEnum ? value : JSON.stringify(value);
}
