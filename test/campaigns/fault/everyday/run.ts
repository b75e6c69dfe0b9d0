/** One run: a few bursts of acts, with an hour after each. */
import { describeError } from '../../../../src/lib/hub-error.ts';
import { createRandom } from '../../../features/replication/support/random.ts';
import { pick } from '../year/plan.ts';
import { acts } from './acts.ts';
import { Oracle, type Finding } from './oracle.ts';
import { Site } from './site.ts';
import { buildWorld } from './world.ts';

export interface EverydayRun {
  readonly seed: number;
  readonly index: number;
}

export interface EverydayReport {
  readonly findings: Finding[];
  /** Each act, finding and problem, and each write of the server. */
  readonly log: string[];
  readonly error?: string;
}

const storages = ['lvmthin', 'zfs', 'directory'] as const;
const bursts = 4;
/** The next act comes before the server has noticed the last, during its quiet minute, or after its work. */
const gapsMs = [0, 30_000, 120_000];

export async function executeRun({ seed, index }: EverydayRun): Promise<EverydayReport> {
  const report: EverydayReport = { findings: [], log: [] };
  const random = createRandom(seed * 100_003 + index);
  const storage = storages[index % storages.length] ?? 'lvmthin';
  const log = (line: string) => {
    report.log.push(`${new Date(site.clock.now()).toISOString().slice(11, 19)} ${line}`);
  };
  const oracle = new Oracle((finding) => {
    report.findings.push(finding);
    log(`FINDING ${finding.counter}: ${finding.message}`);
  });
  // The server has its own random numbers, so that a change to it leaves the acts alone.
  const site = new Site({ world: buildWorld(storage, random), random: createRandom(index), oracle, log });
  try {
    log(`Proxmox VE ${site.cluster.version} on ${storage}`);
    await site.hub.start();
    await site.waitUntilIdle();
    for (let burst = 0; burst < bursts && report.findings.length === 0; burst += 1) {
      for (let count = pick(random, [2, 3, 4]); count > 0; count -= 1) {
        log(await pick(random, acts)(site, random));
        await site.lookUp();
        await site.wait(pick(random, gapsMs));
      }
      await site.settle();
    }
    return report;
  } catch (error) {
    return { ...report, error: describeError(error) };
  } finally {
    await site.hub.close();
  }
}
