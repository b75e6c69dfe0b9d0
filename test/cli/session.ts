import { expect } from 'vitest';
import { startIdleClock } from '../support/idle-clock.ts';
import { createTempFolder, serveInProcess, startHubInProcess, type InProcessHub } from './support.ts';

/**
 * Opens a folder in which simulators, servers and commands run in this process, on one idle clock. Pass the session
 * as the options of `runHubInProcess`.
 */
export function openCliSession() {
  const temp = createTempFolder();
  const { folder } = temp;
  const { clock, stop } = startIdleClock();
  const started: InProcessHub[] = [];
  return {
    folder,
    clock,
    /** Starts a command that runs until it is stopped. */
    start(args: readonly string[], environment?: Record<string, string>) {
      const hub = startHubInProcess(args, { folder, clock, environment });
      started.push(hub);
      return hub;
    },
    async serve(args: readonly string[] = [], environment?: Record<string, string>) {
      const server = await serveInProcess(args, { folder, clock, environment });
      started.push(server);
      return server;
    },
    /** Stops the commands, newest first, and expects each to exit with 0. */
    async close() {
      const outcomes = [];
      for (const hub of started.toReversed()) outcomes.push(await hub.stop());
      await stop();
      temp.remove();
      expect(outcomes.filter(({ code }) => code !== 0)).toEqual([]);
    },
  };
}

export type CliSession = ReturnType<typeof openCliSession>;
