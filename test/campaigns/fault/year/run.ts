/** Takes one site through the quick start and the weeks of a year. */
import { z } from 'zod';
import type { Random } from '../../../../src/lib/clock.ts';
import { createRandom } from '../../../features/replication/support/random.ts';
import { listNoise } from '../../../support/oracle/noise.ts';
import { judge, listDefects, type Intent } from '../../../support/oracle/oracle.ts';
import { findRemedy, listOfferedCommands, listRemedyCommands } from '../../../support/remedies.ts';
import { setUp } from '../shapes/run.ts';
import type { StorageId } from '../shapes/shape.ts';
import { openSite, type Log, type Site } from '../shapes/site.ts';
import { imageName } from '../shapes/world.ts';
import { paste, readAlarms } from './administrator.ts';
import { describeProblem, type Finding, type Problem } from './findings.ts';
import { clusterId, createCluster, Lab, type Recover } from './lab.ts';
import { planWeeks, type Accident, type Outage, type Week, type Weekend } from './plan.ts';
import {
  dayMs,
  environment,
  hourMs,
  startReceiver,
  startServer,
  type Receiver,
  type Server,
} from './server.ts';

export interface YearRun {
  readonly seed: number;
  readonly index: number;
  readonly weeks: number;
  /** Whether to print each event, problem and command. */
  readonly isVerbose: boolean;
}

export interface YearReport {
  readonly findings: readonly Finding[];
  /** Why the run could not be completed. */
  readonly error?: string;
}

interface Year {
  readonly site: Site;
  readonly lab: Lab;
  readonly server: Server;
  readonly receiver: Receiver;
  readonly random: Random;
  readonly log: Log;
  readonly report: (finding: Finding) => void;
  /** The keys of the problems whose remedy did not help. Nobody tries it again. */
  readonly deadEnds: Set<string>;
}

const storages = ['local-lvm', 'local-zfs', 'ceph'] as const;
/** A day in which the server gets three chances to act. */
const oneDay = [hourMs, 22 * hourMs, hourMs];

export function selectStorage({ index }: YearRun): StorageId {
  return storages[index % storages.length] ?? storages[0];
}

export async function executeYear(run: YearRun, print: Log): Promise<YearReport> {
  const seed = run.seed * 10_007 + run.index;
  const [storage, random] = [selectStorage(run), createRandom(seed)];
  const findings: Finding[] = [];
  let number = 0;
  const log: Log = (line) => print(`${storage}, week ${number}: ${line}`);
  const report = (finding: Finding) => {
    log(`${finding.counter}: ${finding.message}`);
    findings.push({ ...finding, message: `week ${number}: ${finding.message}` });
  };
  const cluster = createCluster(storage);
  const site = await openSite([cluster], log, 10_000);
  const receiver = await startReceiver(log);
  const lab = new Lab(site, { storage, random, log });
  let server: Server | undefined;
  try {
    await lab.publish();
    const { family, setup } = await setUp(site, cluster);
    if (family === undefined) throw new Error(`The setup failed:\n${setup}`);
    const { code, stderr } = await site.hub(['webhook', 'create', receiver.url], environment);
    if (code !== 0) throw new Error(`Cannot create the webhook: ${stderr}`);
    // With a generator of its own, a change to the server leaves the events of a seed as they are.
    server = await startServer(site, createRandom(seed), log);
    await server.wait(0, dayMs);
    const year = { site, lab, server, receiver, random, log, report, deadEnds: new Set<string>() };
    for (const week of planWeeks(run.weeks, random)) {
      number += 1;
      log(JSON.stringify(week));
      await lab.useTemplates(number);
      await passWeek(year, week);
    }
    return { findings };
  } catch (error) {
    return { findings, error: `week ${number}: ${error instanceof Error ? error.stack : String(error)}` };
  } finally {
    await server?.stop();
    receiver.close();
    await site.close();
  }
}

async function passWeek(year: Year, { outage, isReceiverDown, accident, weekend }: Week): Promise<void> {
  const { site, lab, server } = year;
  const end = site.clock.now() + 7 * dayMs;
  await lab.publish();
  await (outage ? passOutage(year, outage, isReceiverDown) : server.wait(dayMs));
  // An accident must not excuse a problem that was there before it.
  if (outage || accident || weekend) await checkCalm(year);
  if (accident) await passAccident(year, accident);
  if (weekend) {
    await passWeekend(year, weekend, end);
    return;
  }
  await server.wait(end - site.clock.now());
  await checkNodes(year, { isWeekOver: true });
  await checkCalm(year);
}

/** Returns a day after the recovery. */
async function passOutage(year: Year, outage: Outage, isReceiverDown: boolean): Promise<void> {
  const { site, lab, server, receiver, random } = year;
  if (outage === 'restart') {
    await server.settle();
    site.clock.skip(dayMs);
    await site.drive(site.clock.sleep(10_000 + Math.floor(random() * 120_000)));
    await server.restart();
  } else {
    const begin = {
      'node-off': () => lab.powerOff(),
      'mirror-down': async () => lab.stopMirror(),
      'pool-full': () => lab.fillPool(),
    };
    const since = site.clock.now();
    const recover = await begin[outage]();
    receiver.isDown = isReceiverDown;
    // A server that retries with backoff needs several failures to tell an outage from a hiccup.
    await server.wait(dayMs, ...[1, 1, 2, 20].map((hours) => hours * hourMs));
    await checkNodes(year, { isWeekOver: false });
    await checkNoise(year, since);
    receiver.isDown = false;
    await recover();
  }
  await server.wait(...oneDay);
}

/** The server has a day to repair what it can. The rest is left to the administrator. */
async function passAccident(year: Year, accident: Accident): Promise<void> {
  const { site, lab, server, log } = year;
  const since = site.clock.now();
  if (accident === 'reinstallation') {
    const { node } = lab.findOriginal();
    const recover = await lab.powerOff(node);
    await server.wait(hourMs);
    await lab.erase(node);
    await recover();
  } else await lab.restore(accident);
  await server.wait(...oneDay);
  const alarms = await readAlarms(site, log);
  if (alarms.length === 0) return;
  await checkNoise(year, since);
  await followRemedies(year, alarms, { isAllowed: true });
  await server.wait(dayMs);
  await checkCalm(year);
}

/** The daily check finds a further image two hours before the week ends. Nothing has had a day to recover by then. */
async function passWeekend(year: Year, weekend: Weekend, end: number): Promise<void> {
  const { site, lab, server } = year;
  const since = site.clock.now();
  await lab.publish(weekend === 'bad-image' ? 'hangs' : 'boots');
  const powerOn: Recover | undefined = weekend === 'node-off' ? await lab.powerOff() : undefined;
  const startMirror = weekend === 'mirror-hiccup' ? lab.stopMirror() : undefined;
  await server.wait(Math.max(dayMs, end - 2 * hourMs - site.clock.now()));
  await startMirror?.();
  await server.wait(hourMs, hourMs);
  await checkNodes(year, { isWeekOver: true });
  if (lab.causes.size > 0) await checkNoise(year, since);
  await powerOn?.();
}

/** Call this while a fault that began at `since` still lasts. A false or repeated message is a false alarm. */
async function checkNoise({ site, server, log, report }: Year, since: number): Promise<void> {
  const noise = await listNoise({
    readMessages: () => server.readMessages(since),
    live: (ms) => site.drive(site.clock.sleep(ms)),
    readAlarms: () => readAlarms(site, log),
  });
  for (const message of noise) report({ counter: 'false_alarms', message });
}

async function checkNodes(
  { site, lab, log, report }: Year,
  { isWeekOver }: { isWeekOver: boolean },
): Promise<void> {
  const { state, newestImage } = lab;
  const templates = state.guests.filter(({ template }) => template);
  log(`templates: ${templates.map(({ vmid, node, name }) => `${vmid}@${node} ${name}`).join(', ')}`);
  const intents = [{ clusterId, name: imageName, content: newestImage, proxmoxNames: [imageName] }];
  const view = { simulator: site.simulator, lookUp: (_: Intent, node: string) => lookUp(site, node) };
  const message = (await listDefects(view, intents)).map((defect) => defect.message).join(', ');
  if (isWeekOver && message !== '') report({ counter: 'stale_weeks', message });
  const problems = await readAlarms(site, log);
  for (const finding of await judge({ ...view, problems }, { intents, causes: [...lab.causes] }))
    report({
      counter: finding.kind === 'false_alarm' ? 'false_alarms' : 'false_green',
      message: finding.message,
    });
}

/** Asks for the image's name as a script does. */
async function lookUp(site: Site, node: string): Promise<Record<string, number | undefined>> {
  const { code, stdout } = await site.hub(['template', 'resolve', imageName, `--node=${node}`, '--json']);
  return {
    'template resolve': code === 0 ? z.object({ vmid: z.int() }).parse(JSON.parse(stdout)).vmid : undefined,
  };
}

/** Call this only if everything recovered at least a day ago. */
async function checkCalm(year: Year): Promise<void> {
  const alarms = await readAlarms(year.site, year.log);
  for (const alarm of alarms) year.report({ counter: 'false_alarms', message: describeProblem(alarm) });
  await followRemedies(year, alarms, { isAllowed: false });
}

/** Follows one remedy at a time, because it may end other problems too. */
async function followRemedies(
  year: Year,
  alarms: readonly Problem[],
  { isAllowed }: { isAllowed: boolean },
): Promise<void> {
  const { site, server, log, report, deadEnds } = year;
  let open = alarms;
  for (const { key } of alarms) {
    const problem = open.find((other) => other.key === key);
    if (!problem || deadEnds.has(key)) continue;
    const message = describeProblem(problem);
    // Only the person who restored a backup knows that it holds nothing new, and that it can be deleted.
    const commands =
      problem.code === 'UNVERIFIED'
        ? listRemedyCommands(findRemedy(problem, 'destroy'))
        : listOfferedCommands(problem);
    if (commands.length > 0) {
      report({ counter: 'interventions', message, isAllowed });
      for (const command of commands) await paste(site, command, log);
      await server.wait(hourMs);
      open = await readAlarms(site, log);
    }
    if (!open.some((other) => other.key === key)) continue;
    deadEnds.add(key);
    report({ counter: 'dead_ends', message });
  }
}
