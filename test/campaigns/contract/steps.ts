import { describeError } from '../../../src/lib/hub-error.ts';
import type { Identities } from './identities.ts';
import { describeForm } from './line-formats.ts';
import type { Machine } from './machine.ts';
import { findPosition } from './positions.ts';
import type { Series } from './recording.ts';
import { announcedUpid, requestedUpid } from './scope.ts';
import { SetupError, type ExchangeRef, type Step } from './setup.ts';
import type { Translation } from './translation.ts';

export interface StepContext {
  readonly machine: Machine;
  readonly translation: Translation;
  readonly identities: Identities;
  /** Steps refer to a task by the exchange that started it. */
  readonly series: Series;
  /** Called when a step fails. The replay continues. */
  readonly warn: (message: string) => void;
}

/** Runs unrecorded steps sequentially. */
export async function runSteps(steps: readonly Step[], context: StepContext): Promise<void> {
  for (const step of steps) {
    try {
      await runStep(step, context);
    } catch (error) {
      context.warn(`Step ${JSON.stringify(step)} failed: ${describeError(error)}`);
    }
  }
}

async function runStep(step: Step, context: StepContext): Promise<void> {
  if ('pause' in step) await context.machine.pause(step.pause * 1000);
  else if ('wait' in step) await actOnTask('wait-task', step.wait, context);
  else if ('kill' in step) await actOnTask('kill-worker', step.kill, context);
  else if ('request' in step) await runRequest(step.request, context);
  else await context.machine.control(step);
}

/**
 * Waits for or kills a task. Does nothing if the replay did not start it, because that exchange already
 * reports a difference.
 */
async function actOnTask(
  action: 'wait-task' | 'kill-worker',
  ref: ExchangeRef,
  context: StepContext,
): Promise<void> {
  const index = findPosition(context.series, ref) ?? -1;
  const recorded = announcedUpid(context.series.exchanges[index]?.response.body ?? null);
  const upid = recorded === undefined ? undefined : context.translation.getReplayed(recorded);
  if (upid !== undefined) await context.machine.control({ do: action, upid });
}

type RequestStep = Extract<Step, { request: unknown }>['request'];

async function runRequest(step: RequestStep, context: StepContext): Promise<void> {
  const { machine, translation, identities, series } = context;
  const body = step.body ?? null;
  const address = /^\/nodes\/([^/]+)/.exec(step.path)?.[1] ?? machine.anyAddress;
  const query =
    step.queriedBy === undefined ? undefined : series.exchanges[findPosition(series, step.queriedBy) ?? -1];
  const credentials = query
    ? (await identities.complete(query)).headers
    : await identities.login(step.user, address);
  const headers = { ...credentials, ...describeForm(body) };
  const request = { method: step.method, path: `/api2/json${step.path}`, headers, body };
  const response = await machine.send(translation.translate(request), address);
  if (response.status !== 200)
    throw new SetupError('SETUP_REQUEST', `the request returned ${response.status} ${response.reason}`);
  if (query) translation.learn({ data: requestedUpid(query.request.path) ?? null }, response.body);
  const upid = announcedUpid(response.body);
  if (upid === undefined) return;
  if (step.stopAfter !== undefined) {
    await machine.pause(step.stopAfter * 1000);
    const path = `/api2/json/nodes/${address}/tasks/${encodeURIComponent(upid)}`;
    await machine.send({ method: 'DELETE', path, headers: credentials, body: null }, address);
  }
  await machine.control({ do: 'wait-task', upid });
}
