/** Runs the workflows on a cluster, and removes what they have created. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import prettyMilliseconds from 'pretty-ms';
import { sleepUnlessAborted, type Clock } from '../../../src/lib/clock.ts';
import { describeError, HubError } from '../../../src/lib/hub-error.ts';
import { runWorkflow, type TestCase } from '../support/workflow.ts';
import { formatNamePrefix, listContents, removeContents, type CleanupContext } from './cleanup.ts';
import { listTestStorages, type TestCluster } from './cluster.ts';
import { confineClient } from './confinement.ts';
import { Fixtures, listUsedRanges, revokeToken, testName } from './fixtures.ts';
import { chooseLabelMethod } from './labels.ts';
import { openRealLab, type LabPlace, type Site } from './real-lab.ts';
import { selectCases, type Selection } from './selection.ts';
import type { Settings } from './settings.ts';
import { unlockGuest } from './unlock.ts';
import { formatRange, overlaps, splitRange, type VmidRange } from './vmids.ts';

export interface RunOptions {
  readonly settings: Settings;
  readonly cluster: TestCluster;
  readonly clock: Clock;
  /** Interrupts the workflows, but not the cleanup. */
  readonly signal: AbortSignal;
  /** Prints text, which may have several lines. */
  print(text: string): void;
}

const cleanupCommand = 'npm run test:proxmox -- --cleanup';
/** The labs start one after another, so that they do not all ask for the storage's lock at once. */
const startGapMs = 5000;

export class TestRun {
  readonly #options: RunOptions;
  readonly #tasks: CleanupContext;
  readonly #fixtures: Fixtures;
  #passed = 0;
  #failed = 0;

  constructor(options: RunOptions) {
    const { settings, clock } = options;
    const cluster = { ...options.cluster, client: confineClient(options.cluster.client, settings.range) };
    this.#options = { ...options, cluster };
    this.#tasks = {
      client: cluster.client,
      now: () => clock.now(),
      sleep: (ms) => clock.sleep(ms),
      unlock: (guest) => unlockGuest(cluster, settings, guest),
    };
    this.#fixtures = new Fixtures(cluster, settings.range, this.#tasks);
  }

  /**
   * Returns whether every workflow has passed and nothing is left. The result line counts a workflow that was
   * interrupted or never started as `not_run`, and a failed cleanup as `failed`.
   *
   * @throws {HubError} Before anything is created: `RANGE_IN_USE`, `NO_WORKFLOW`, `SHELL_FAILED` or a `ProxmoxError`.
   */
  async run(selection: Selection): Promise<boolean> {
    const { settings, cluster, clock, signal, print } = this.#options;
    const containerArchive = this.#fixtures.archive;
    const { cases, omissions } = selectCases({
      ...selection,
      hasContainers: containerArchive !== undefined,
      hasSecondStorage: cluster.secondStorage !== undefined,
      hasBackups: cluster.backupStorage !== undefined,
    });
    if (cases.length === 0)
      throw new HubError(
        'NO_WORKFLOW',
        [
          `No workflow ${selection.isStorageSuite ? 'of --storage-suite ' : ''}that can run here matches --only.`,
          ...omissions,
        ].join('\n'),
      );
    await this.#requireEmptyRange();
    const labels = await chooseLabelMethod(cluster, settings);
    print(this.#describePlan(cases.length));
    const startedAt = clock.now();
    const hasRun = await this.#attempt('The run', async () => {
      const token = await this.#fixtures.create();
      await this.#runSideBySide({ settings, cluster, labels, token, containerArchive, clock, signal }, cases);
    });
    const isClean = await this.#attempt('The cleanup', () => this.cleanUp());
    if (omissions.length > 0) print(['\nNot run here, but in the scenario tier:', ...omissions].join('\n  '));
    print(`\n${labels.description}\nThe run took ${formatDuration(clock.now() - startedAt)}.`);
    const failed = this.#failed + Number(!isClean);
    const notRun = cases.length - this.#passed - this.#failed;
    const unfinished = notRun > 0 ? ` not_run=${notRun}` : '';
    print(`PROXMOX version=${cluster.version} passed=${this.#passed} failed=${failed}${unfinished}`);
    return hasRun && failed === 0 && notRun === 0;
  }

  /** Removes what this run, or an interrupted one with the same range, has created. Other guests stay. */
  async cleanUp(): Promise<void> {
    const { cluster, settings, print } = this.#options;
    const vmids = formatRange(settings.range);
    const used = await listUsedRanges(cluster.client);
    for (const other of used.filter((range) => range !== vmids))
      print(`Another run uses, or has left something in, PROXMOX_TEST_VMIDS=${other}.`);
    if (!used.includes(vmids)) {
      print(`No run has left anything for the VMIDs ${vmids}.`);
      return;
    }
    try {
      await revokeToken(cluster.client, settings.range);
      await removeContents(cluster, settings.range, this.#tasks);
      await this.#fixtures.remove();
    } catch (cause) {
      const message = `${describeError(cause)}\nFix that, and run: ${cleanupCommand}`;
      throw new HubError('CLEANUP_FAILED', message, { cause });
    }
    print(`\nRemoved everything that the test created for the VMIDs ${vmids}.`);
    for (const kept of await listContents(cluster, settings.range))
      print(`Kept ${kept}, because it lacks the test's name.`);
  }

  async #requireEmptyRange(): Promise<void> {
    const { cluster, settings } = this.#options;
    const vmids = formatRange(settings.range);
    const used = (await listUsedRanges(cluster.client)).find((other) => overlaps(settings.range, other));
    if (used !== undefined)
      throw new HubError(
        'RANGE_IN_USE',
        `Another run uses the VMIDs ${used}. If it was interrupted, run:\n  PROXMOX_TEST_VMIDS=${used} ${cleanupCommand}`,
      );
    const contents = await listContents(cluster, settings.range);
    const advice = `The VMIDs ${vmids} are not unused. Change PROXMOX_TEST_VMIDS. They hold:`;
    if (contents.length > 0) throw new HubError('RANGE_IN_USE', [advice, ...contents].join('\n  '));
  }

  #describePlan(count: number): string {
    const { cluster, settings } = this.#options;
    const { user, role, archive } = this.#fixtures;
    return [
      `Testing ${cluster.nodes.join(', ')} (Proxmox VE ${cluster.version}). Workflows: ${count}, ` +
        `up to ${splitRange(settings.range).length} at a time.`,
      'The test creates, and removes again:',
      `  guests named ${testName}-*, with the VMIDs ${formatRange(settings.range)}, which are never started`,
      `  their disks of 32 MiB on ${listTestStorages(cluster).join(' and ')}`,
      `  pools named ${testName}-*`,
      ...(cluster.backupStorage === undefined
        ? []
        : [`  backups of its containers on ${cluster.backupStorage}`]),
      `  the user ${user}, with a token`,
      `  the role ${role}, which that user gets on /`,
      ...(archive === undefined ? [] : [`  the empty archive ${archive} on ${cluster.nodes[0]}`]),
      '',
    ].join('\n');
  }

  /** Each part of the VMID range takes the next case from the queue when it is free. */
  async #runSideBySide(site: Site, cases: readonly TestCase[]): Promise<void> {
    const { settings, cluster, clock, signal } = this.#options;
    const folder = mkdtempSync(join(tmpdir(), `${testName}-`));
    const queue = [...cases.entries()];
    const work = async (range: VmidRange, position: number) => {
      await sleepUnlessAborted(clock, position * startGapMs, signal);
      for (let next = queue.shift(); next && !signal.aborted; next = queue.shift()) {
        const [index, testCase] = next;
        const name = `${formatNamePrefix(range)}${index + 1}`;
        await this.#runCase(site, testCase, { range, namePrefix: `${name}-`, folder: join(folder, name) });
        await removeContents(cluster, range, this.#tasks);
      }
    };
    // A part that cannot be emptied takes no further case, but the others go on.
    await Promise.all(
      splitRange(settings.range)
        .slice(0, cases.length)
        .map((range, position) =>
          this.#attempt(`Emptying the VMIDs ${formatRange(range)}`, () => work(range, position)),
        ),
    );
    if (this.#passed === cases.length) rmSync(folder, { recursive: true });
  }

  async #runCase(site: Site, { title, workflow, variant }: TestCase, place: LabPlace): Promise<void> {
    const { clock, signal, print } = this.#options;
    const startedAt = clock.now();
    const describe = (result: string) =>
      `${result} ${formatDuration(clock.now() - startedAt).padStart(5)} ${title}`;
    try {
      await runWorkflow(workflow, variant, (settings) => openRealLab(site, place, settings));
      this.#passed += 1;
      print(describe('passed'));
    } catch (error) {
      if (signal.aborted) {
        print(describe('INTERRUPTED'));
        return;
      }
      this.#failed += 1;
      const details = `${describeError(error)}\nThe server's log and database: ${place.folder}`;
      print([describe('FAILED'), ...details.split('\n')].join('\n  '));
    }
  }

  /** Returns whether an action has succeeded, and prints its error otherwise. */
  async #attempt(subject: string, action: () => Promise<void>): Promise<boolean> {
    try {
      await action();
      return true;
    } catch (error) {
      this.#options.print(`${subject} failed: ${describeError(error)}`);
      return false;
    }
  }
}

function formatDuration(ms: number): string {
  return prettyMilliseconds(ms, { colonNotation: true, secondsDecimalDigits: 0 });
}
