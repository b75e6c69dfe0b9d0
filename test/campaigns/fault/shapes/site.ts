/** A simulated site, at which an administrator has the Template Hub CLI and a root shell. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate, setTimeout as delay } from 'node:timers/promises';
import type { Clock } from '../../../../src/lib/clock.ts';
import { createSimulator } from '../../../../src/simulator/simulator.ts';
import { createTempFolder, runHubInProcess, type Outcome } from '../../../cli/support.ts';
import { startMirror } from '../../../features/builds/support/mirror.ts';
import { createRandom } from '../../../features/replication/support/random.ts';
import { createTestDatabase } from '../../../support/database.ts';
import { connectInProcess } from '../../../support/environment/cli-environment.ts';
import { ManualClock } from '../../../support/manual-clock.ts';
import { logIn, type SendAsRoot } from '../../../support/pveum.ts';
import type { Shape } from './shape.ts';
import { buildWorld } from './world.ts';

export type Log = (line: string) => void;
export type Site = Awaited<ReturnType<typeof openSite>>;

const minSleepMs = 5000;

/**
 * @param log - Receives each command and its output, except for JSON.
 * @param pauseMs - The time before each command. Nobody types faster than Proxmox updates its statistics.
 */
export async function openSite(shape: Shape, log: Log, pauseMs = 60_000) {
  const clock = new ManualClock();
  const mirror = await startMirror();
  const world = buildWorld(shape);
  const simulator = createSimulator({ world, clock, random: createRandom(1), download: mirror.fetch });
  for (const { id: cluster, nodes } of shape)
    for (const { name: node, storages, guestStorage } of nodes)
      for (const storage of guestStorage ? [] : storages)
        await simulator.control({
          do: 'fault-on',
          cluster,
          fault: { kind: 'storage-offline', storage, node },
        });
  const addresses = await simulator.listen({ port: 0 });
  const createClient = connectInProcess(simulator, addresses);
  const { folder, remove } = createTempFolder();
  mkdirSync(join(folder, 'data'), { mode: 0o700 });
  await createTestDatabase(join(folder, 'data', 'template-hub.db'));
  // Drawing the progress twice a second would cost more than the work itself.
  const patient: Clock = {
    now: () => clock.now(),
    sleep: (ms, signal) => clock.sleep(Math.max(ms, minSleepMs), signal),
  };
  const context = { folder, clock: patient, createClient };
  return {
    /** What a command or a server needs to run at this site. */
    context,
    drive: <Result>(promise: Promise<Result>) => drive(clock, promise),
    clock,
    mirror,
    simulator,
    addresses,
    hub: async (args: readonly string[], environment?: Record<string, string>): Promise<Outcome> => {
      await drive(clock, clock.sleep(pauseMs));
      const outcome = await drive(clock, runHubInProcess(args, { ...context, environment }));
      if (!args.includes('--json'))
        log(`$ template-hub ${args.join(' ')}\n${outcome.stdout}${outcome.stderr}`);
      return outcome;
    },
    logIn: (cluster: string, username?: string): Promise<SendAsRoot> =>
      logIn(
        {
          simulator: {
            ...simulator,
            handle: (request) => drive(clock, simulator.handle({ ...request, cluster })),
          },
        },
        username,
      ),
    close: async () => {
      await Promise.all([simulator.close(), mirror.close()]);
      clock.end();
      remove();
    },
  };
}

const realWork = /^(?:TCPSocketWrap|ConnectWrap|FSReq|CloseReq)/;
const maxMs = 6 * 3_600_000;

/**
 * Advances the clock until the promise settles. The certificates, the login page and the mirror are read over real
 * connections, so the clock stands still while one is open, and while a module loads.
 */
async function drive<Result>(clock: ManualClock, promise: Promise<Result>): Promise<Result> {
  const progress = { isSettled: false };
  const finish = () => void (progress.isSettled = true);
  promise.then(finish, finish);
  const latest = clock.now() + maxMs;
  for (let quiet = 0; !progress.isSettled;) {
    if (clock.now() > latest) throw new Error('A command did not finish within six simulated hours');
    const isBusy = process.getActiveResourcesInfo().some((name) => realWork.test(name));
    quiet = isBusy ? 0 : quiet + 1;
    if (isBusy) await delay(1);
    else if (quiet % 4 === 0) await clock.advanceToNext();
    else await setImmediate();
  }
  return promise;
}
