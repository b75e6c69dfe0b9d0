/** A followed cluster with a chat, in which something stays broken. */
import { expect } from 'vitest';
import { z } from 'zod';
import type { ControlStepInput } from '../../../src/simulator/control/schema.ts';
import { buildTemplate, original } from '../../campaigns/fault/sweep/world.ts';
import { otherIdentity } from '../../support/environment/request-watch.ts';
import { listNoise, readMessages, type Message } from '../../support/oracle/noise.ts';
import { minute, openFollowedCluster } from './followed-cluster.ts';

const problemsShape = z.array(
  z.object({ key: z.string(), code: z.string(), severity: z.string(), acknowledged: z.boolean() }),
);

export type WatchedCluster = Awaited<ReturnType<typeof openWatchedCluster>>;

export async function openWatchedCluster(options?: Parameters<typeof openFollowedCluster>[0]) {
  const cluster = await openFollowedCluster(options);
  const readAlarms = async () =>
    (await cluster.query('{ result: problems { key code severity acknowledged } }', problemsShape)).filter(
      ({ severity }) => severity !== 'INFO',
    );
  const site = {
    readAlarms,
    live: cluster.wait,
    readMessages: async () => {
      let messages: Message[] = [];
      await cluster.installation.runCommand(async ({ context }) => {
        messages = await readMessages(context.store, 0);
      });
      return messages;
    },
  };
  return {
    ...cluster,
    readAlarms,
    listNoise: () => listNoise(site),
    /** Returns the messages as `OPENED <key>` and `RESOLVED <key>`. */
    readChat: async () =>
      (await site.readMessages()).map(
        ({ isResolution, key }) => `${isResolution ? 'RESOLVED' : 'OPENED'} ${key}`,
      ),
    /** Makes changes, and waits until their problems have been announced. */
    settle: async (...steps: ControlStepInput[]) => {
      await cluster.change(...steps);
      await cluster.wait(12 * minute);
    },
    acknowledgeAll: async () => {
      for (const { key } of await readAlarms())
        expect(await cluster.installation.mutate('acknowledgeProblem', { key })).toBeUndefined();
    },
  };
}

export const deletion: ControlStepInput = { do: 'remove-guest', vmid: original.vmid, task: true };

export function build(config: Record<string, string> = {}): ControlStepInput {
  const guest = buildTemplate(original, { image: 'rebuilt' });
  return { do: 'add-guest', guest: { ...guest, config: { ...guest.config, ...otherIdentity, ...config } } };
}

export function rename(vmid: number, name: string): ControlStepInput {
  return { do: 'set-guest', vmid, config: { name } };
}

export function powerOff(node: string, cluster = 'lab'): ControlStepInput {
  return { do: 'fault-on', cluster, fault: { kind: 'node-off', node } };
}
