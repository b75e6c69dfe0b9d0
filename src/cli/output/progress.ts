import cliTruncate from 'cli-truncate';
import { createLogUpdate } from 'log-update';
import stringWidth from 'string-width';
import type { Clock } from '../../lib/clock.ts';
import { toPrintable } from '../../telemetry/printable.ts';
import type { TextOutput } from '../context.ts';
import {
  formatBytesDone,
  formatEnum,
  formatRate,
  formatTimeRemaining,
  formatTransfer,
  joinParts,
  type TransferProgress,
} from './format.ts';
import { styled, renderLine, type Line } from './text.ts';
import { writeLine } from './writer.ts';

/** Bars on a terminal, plain lines elsewhere. */
export function createProgressView(output: TextOutput, clock: Clock): ProgressView {
  // A pseudo-terminal may report a size of zero, in which log-update draws nothing.
  const hasSize = output.columns !== 0 && output.rows !== 0;
  return output.isTTY && hasSize ? createBarView(output, clock) : createPlainView(output);
}

/** What a progress view shows of a step: rows of the store and answers of the API both fit. */
export interface StepView {
  readonly id: number | string;
  readonly name: string;
  readonly sourceVmid: number | null;
  readonly targetNode: string;
  readonly phase: string;
  readonly percent: number;
  readonly bytesDone: bigint;
  readonly bytesTotal: bigint;
  /** Null when nothing is copied just now. */
  readonly bytesPerSecond: number | null;
  readonly errorMessage?: string | null;
}

/** Where a step makes its copy; what goes to another cluster is told by its place there. */
export function formatStepTarget(step: {
  readonly targetNode: string;
  readonly remoteClusterId: string | null;
  readonly remoteNode: string | null;
}): string {
  const { targetNode, remoteClusterId, remoteNode } = step;
  if (remoteClusterId === null) return targetNode;
  return remoteNode === null ? remoteClusterId : `${remoteNode} (${remoteClusterId})`;
}

/** Shows steps as they go. */
export interface ProgressView {
  show(step: StepView): void;
  /** A line above whatever moves. */
  log(line: string): void;
  /** Shows what has not been shown yet, and stops. */
  end(): void;
}

/** Phases after which a step does not move any more. */
const terminalPhases = new Set(['DONE', 'FAILED', 'CANCELLED']);

function isTerminalPhase(phase: string): boolean {
  return terminalPhases.has(phase);
}

/** Characters of a bar. */
const barLength = 10;
/** Less of a name is not shown. */
const minTitleWidth = 12;
/** So many steps have a bar of their own. */
const maxBars = 10;
/** Between two drawings, milliseconds. */
const drawIntervalMs = 100;

/**
 * A bar for each step under way with bytes, rate and time left, and one for all together; what has ended becomes a line
 * above. No line is wider than the terminal.
 */
function createBarView(output: TextOutput, clock: Clock): ProgressView {
  const update = createLogUpdate(output);
  let bars: readonly Line[] = [];
  const showBars = () => {
    if (bars.length === 0) update.clear();
    else update(bars.map((line) => renderLine(line, output)).join('\n'));
  };
  const log = (line: Line) => {
    update.persist(renderLine(line, output));
    showBars();
  };
  const steps = new Map<StepView['id'], StepView>();
  const over = new AbortController();
  let drawnAt = Number.NEGATIVE_INFINITY;
  let isAwaited = false;
  const draw = () => {
    isAwaited = false;
    drawnAt = clock.now();
    bars = renderBars([...steps.values()], output.columns ?? 80);
    showBars();
  };
  /** Many steps may change in one moment: they are drawn together. */
  const drawSoon = () => {
    if (isAwaited) return;
    isAwaited = true;
    const wait = Math.max(0, drawIntervalMs - (clock.now() - drawnAt));
    clock.sleep(wait, over.signal).then(draw, () => undefined);
  };
  return {
    show: (step) => {
      const before = steps.get(step.id);
      steps.set(step.id, step);
      if (isTerminalPhase(step.phase) && !(before && isTerminalPhase(before.phase)))
        log(describeFinishedStep(step));
      drawSoon();
    },
    log,
    end: () => {
      over.abort();
      bars = [];
      update.clear();
      update.done();
    },
  };
}

function renderBars(steps: readonly StepView[], width: number): Line[] {
  const moving = steps.filter(({ phase }) => phase !== 'PLANNED' && !isTerminalPhase(phase));
  const sums = sumSteps(steps);
  const total = fitBar(
    { percent: totalPercent(sums), title: 'total', details: describeTotalsBriefly(sums) },
    width,
  );
  const shown = moving.slice(0, maxBars).map((step) => renderStepBar(step, width));
  const hidden = moving.length - shown.length;
  return [
    ...shown,
    ...(hidden > 0 ? [`… and ${hidden} more`] : []),
    ...(sums.ended < sums.steps ? [total] : []),
  ];
}

function renderStepBar(step: StepView, width: number): string {
  const { bytesDone: done, bytesTotal: total, bytesPerSecond, errorMessage, percent } = step;
  const transfer = { done, total, bytesPerSecond };
  const [share, pace, left] = [
    formatBytesDone(transfer),
    formatRate(transfer),
    formatTimeRemaining(transfer),
  ];
  const phase = formatEnum(step.phase);
  const title = `${toPrintable(step.name)} → ${toPrintable(step.targetNode)}`;
  const details = errorMessage
    ? [`${phase}: ${toPrintable(errorMessage)}`]
    : [joinParts([share, pace, left]), joinParts([share, left]), left || share, ''].map((words) =>
        `${phase}  ${words}`.trimEnd(),
      );
  return fitBar({ percent, title, details }, width);
}

/** What a line tells. */
interface BarContent {
  readonly percent: number;
  readonly title: string;
  /** The same in fewer and fewer words. */
  readonly details: readonly string[];
}

/** A line of at most `width` columns: with as many words as there is room for, and in need a shorter title. */
function fitBar({ percent, title, details }: BarContent, width: number): string {
  const bar = drawBar(percent);
  const room = width - stringWidth(bar) - 4;
  const fitting = details.find((words) => stringWidth(title) + stringWidth(words) <= room);
  const words = fitting ?? details.at(-1) ?? '';
  const shownTitle = cliTruncate(title, Math.max(minTitleWidth, room - stringWidth(words)), {
    position: 'middle',
  });
  return cliTruncate(`${bar}  ${shownTitle}  ${words}`.trimEnd(), width);
}

function drawBar(percent: number): string {
  const whole = Math.floor(percent);
  const full = Math.min(barLength, Math.floor((whole * barLength) / 100));
  return `${'█'.repeat(full)}${'░'.repeat(barLength - full)} ${String(whole).padStart(3)}%`;
}

/** How a step ended, as one line. */
function describeFinishedStep({ phase, name, targetNode, errorMessage }: StepView): Line {
  if (phase === 'DONE') return [styled('green', '✓'), ` ${name} → ${targetNode}`];
  const reason = errorMessage ? `: ${errorMessage}` : '';
  if (phase === 'CANCELLED') return [styled('yellow', '–'), ` ${name} → ${targetNode}: cancelled`];
  return [styled('red', '✗'), ` ${name} → ${targetNode}${reason}`];
}

/**
 * One line whenever a step reaches another phase or another quarter of its bytes, and one for all together whenever
 * those reach another quarter.
 */
function createPlainView(output: TextOutput): ProgressView {
  const steps = new Map<StepView['id'], StepView>();
  const shown = new Map<StepView['id'], string>();
  let quarter = 0;
  const showStep = (step: StepView) => {
    const stage = `${step.phase} ${Math.floor(step.percent / 25)} ${step.errorMessage ?? ''}`;
    if (step.phase === 'PLANNED' || shown.get(step.id) === stage) return;
    shown.set(step.id, stage);
    writeLine(output, describeStep(step));
  };
  const showSums = () => {
    const sums = sumSteps(steps.values());
    const reached = Math.floor(totalPercent(sums) / 25);
    if (sums.steps < 2 || reached <= quarter) return;
    quarter = reached;
    writeLine(output, `${'total'.padEnd(11)} ${formatPercent(totalPercent(sums))}  ${describeTotals(sums)}`);
  };
  return {
    show: (step) => {
      steps.set(step.id, step);
      showStep(step);
      showSums();
    },
    log: (line) => writeLine(output, line),
    end: () => {
      steps.clear();
      shown.clear();
    },
  };
}

function describeStep(step: StepView): string {
  const { bytesDone: done, bytesTotal: total, errorMessage, phase } = step;
  const transfer = formatTransfer({ done, total, bytesPerSecond: step.bytesPerSecond });
  const detail = errorMessage && phase !== 'DONE' ? errorMessage : transfer;
  const words = `${formatEnum(phase).padEnd(11)} ${formatPercent(step.percent)}`;
  return `${words}  ${step.name} → ${step.targetNode}${detail ? `  (${detail})` : ''}`;
}

function formatPercent(percent: number): string {
  return `${String(Math.floor(percent)).padStart(3)}%`;
}

/** All steps that a view has seen, taken together. */
export interface StepTotals {
  readonly steps: number;
  readonly ended: number;
  readonly bytesDone: bigint;
  readonly bytesTotal: bigint;
  /** Of all copies under way. */
  readonly bytesPerSecond: number;
}

/** Adds steps up. */
function sumSteps(steps: Iterable<StepView>): StepTotals {
  let sums = { steps: 0, ended: 0, bytesDone: 0n, bytesTotal: 0n, bytesPerSecond: 0 };
  for (const step of steps) {
    const hasEnded = isTerminalPhase(step.phase);
    // What failed or was cancelled will not come any more.
    const isLost = hasEnded && step.phase !== 'DONE';
    sums = {
      steps: sums.steps + 1,
      ended: sums.ended + (hasEnded ? 1 : 0),
      bytesDone: sums.bytesDone + step.bytesDone,
      bytesTotal: sums.bytesTotal + (isLost ? step.bytesDone : step.bytesTotal),
      bytesPerSecond: sums.bytesPerSecond + (hasEnded ? 0 : (step.bytesPerSecond ?? 0)),
    };
  }
  return sums;
}

/** Percent of the bytes, or of the steps where nothing is copied. */
function totalPercent({ steps, ended, bytesDone, bytesTotal }: StepTotals): number {
  if (bytesTotal > 0n) return Number((bytesDone * 100n) / bytesTotal);
  return steps > 0 ? Math.floor((ended * 100) / steps) : 0;
}

/** `3 of 8 steps, 56.4 of 94.0 GiB, 410 MiB/s, 1m 32s left`; what is not known is left out. */
function describeTotals(sums: StepTotals): string {
  return joinParts([countSteps(sums), formatTransfer(toTransfer(sums))]);
}

/** The same in fewer and fewer words. */
function describeTotalsBriefly(sums: StepTotals): string[] {
  const transfer = toTransfer(sums);
  return [
    describeTotals(sums),
    joinParts([formatBytesDone(transfer), formatRate(transfer), formatTimeRemaining(transfer)]),
    joinParts([formatBytesDone(transfer), formatTimeRemaining(transfer)]),
    countSteps(sums),
  ];
}

function countSteps({ steps, ended }: StepTotals): string {
  return `${ended} of ${steps} ${steps === 1 ? 'step' : 'steps'}`;
}

function toTransfer({ bytesDone, bytesTotal, bytesPerSecond }: StepTotals): TransferProgress {
  return { done: bytesDone, total: bytesTotal, bytesPerSecond };
}
