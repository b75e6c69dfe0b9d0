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
  formatStepRoute,
  formatTimeRemaining,
  formatTransfer,
  getStateLabel,
  joinParts,
  pluralize,
  type TransferProgress,
} from './format.ts';
import { defaultWidth } from './streams.ts';
import { styled, renderLine, wrap, type Line } from './text.ts';
import { writeLine } from './writer.ts';

/** Creates a view that draws progress bars on a terminal and uses `createFallback` otherwise. */
export function createProgressView(
  output: TextOutput,
  clock: Clock,
  createFallback = createPlainView,
): ProgressView {
  // A pseudo-terminal may report a size of zero, in which case log-update draws nothing.
  const hasSize = output.columns !== 0 && output.rows !== 0;
  return output.isTTY && hasSize ? createBarView(output, clock) : createFallback(output);
}

/** The step fields needed to display progress, common to database rows and API results. */
export interface StepView {
  readonly id: number | string;
  readonly kind?: string;
  readonly vmid?: number | null;
  readonly removalCause?: string | null;
  readonly removalDetail?: string | null;
  readonly name: string;
  readonly sourceVmid: number | null;
  readonly targetNode: string;
  readonly phase: string;
  readonly percent: number;
  readonly bytesDone: bigint;
  readonly bytesTotal: bigint;
  /** The transfer rate, or null while no data is being copied. */
  readonly bytesPerSecond: number | null;
  readonly errorMessage?: string | null;
}

/** Displays live step progress. */
export interface ProgressView {
  show(step: StepView): void;
  /** Prints a permanent line above the progress bars. */
  log(line: string): void;
  /** Stops rendering and clears the progress bars. */
  end(): void;
}

const terminalPhases = new Set(['DONE', 'FAILED', 'CANCELLED']);

const barLength = 10;
const minTitleWidth = 12;
const maxBars = 10;
const drawIntervalMs = 100;

/** Draws a bar for each active step and one for the total. Finished steps are logged above the bars. */
function createBarView(output: TextOutput, clock: Clock): ProgressView {
  const update = createLogUpdate(output);
  let bars: readonly Line[] = [];
  const showBars = () => {
    if (bars.length === 0) update.clear();
    else update(bars.map((line) => renderLine(line, output)).join('\n'));
  };
  const log = (line: Line) => {
    update.persist(wrap(renderLine(line, output), output.columns).join('\n'));
    showBars();
  };
  const steps = new Map<StepView['id'], StepView>();
  const stopped = new AbortController();
  let drawnAt = Number.NEGATIVE_INFINITY;
  let isDrawScheduled = false;
  const draw = () => {
    isDrawScheduled = false;
    drawnAt = clock.now();
    bars = renderBars([...steps.values()], output.columns ?? defaultWidth);
    showBars();
  };
  /** Throttles drawing so that simultaneous updates share one redraw. */
  const drawSoon = () => {
    if (isDrawScheduled) return;
    isDrawScheduled = true;
    const wait = Math.max(0, drawIntervalMs - (clock.now() - drawnAt));
    clock.sleep(wait, stopped.signal).then(draw, () => undefined);
  };
  return {
    show: (step) => {
      const before = steps.get(step.id);
      steps.set(step.id, step);
      if (terminalPhases.has(step.phase) && !(before && terminalPhases.has(before.phase)))
        log(describeFinishedStep(step));
      drawSoon();
    },
    log,
    end: () => {
      stopped.abort();
      bars = [];
      update.clear();
      update.done();
    },
  };
}

function renderBars(steps: readonly StepView[], width: number): Line[] {
  const active = steps.filter(({ phase }) => phase !== 'PLANNED' && !terminalPhases.has(phase));
  const totals = sumSteps(steps);
  const total = fitBar(
    { percent: totalPercent(totals), title: 'total', details: describeTotalsBriefly(totals) },
    width,
  );
  const shown = active.slice(0, maxBars).map((step) => renderStepBar(step, width));
  const hidden = active.length - shown.length;
  return [
    ...shown,
    ...(hidden > 0 ? [`… and ${hidden} more`] : []),
    ...(totals.ended < totals.steps && steps.some(isMeasured) ? [total] : []),
  ];
}

function renderStepBar(step: StepView, width: number): string {
  const { errorMessage, percent } = step;
  const transfer = toTransfer(step);
  const copied = formatBytesDone(transfer);
  const rate = formatRate(transfer);
  const left = formatTimeRemaining(transfer);
  const phase = formatEnum(step.phase);
  const title = toPrintable(formatTitle(step));
  const details = errorMessage
    ? [`${phase}: ${toPrintable(errorMessage)}`]
    : [joinParts([copied, rate, left]), joinParts([copied, left]), left || copied, ''].map((detailText) =>
        `${phase}  ${detailText}`.trimEnd(),
      );
  return fitBar({ percent: isMeasured(step) ? percent : undefined, title, details }, width);
}

/** A build reports phases instead of a percentage. */
function isMeasured({ kind, phase, bytesTotal }: StepView): boolean {
  return kind !== 'BUILD' || phase === 'DONE' || bytesTotal > 0n;
}

interface BarContent {
  /** Undefined if the progress is unknown. */
  readonly percent: number | undefined;
  readonly title: string;
  /** Alternative labels for the progress bar, longest first. The first label that fits is displayed. */
  readonly details: readonly string[];
}

/** Fits a bar into `width` columns, shortening the details first and then the title. */
function fitBar({ percent, title, details }: BarContent, width: number): string {
  const bar = percent === undefined ? '·'.repeat(barLength).padEnd(drawBar(0).length) : drawBar(percent);
  const available = width - stringWidth(bar) - 4;
  const fitting = details.find((detailText) => stringWidth(title) + stringWidth(detailText) <= available);
  const detailText = fitting ?? details.at(-1) ?? '';
  const shownTitle = cliTruncate(title, Math.max(minTitleWidth, available - stringWidth(detailText)), {
    position: 'middle',
  });
  return cliTruncate(`${bar}  ${shownTitle}  ${detailText}`.trimEnd(), width);
}

function drawBar(percent: number): string {
  const whole = Math.floor(percent);
  const full = Math.min(barLength, Math.floor((whole * barLength) / 100));
  return `${'█'.repeat(full)}${'░'.repeat(barLength - full)} ${formatPercent(percent)}`;
}

function formatTitle(step: StepView): string {
  const { kind, name, vmid, targetNode, removalCause, removalDetail } = step;
  if (kind === 'BUILD') return `build ${formatStepRoute(step)}`;
  if (kind === 'RECOVER') return `recover ${formatStepRoute(step)}`;
  if (kind !== 'REMOVE') return formatStepRoute(step);
  const reason = removalDetail ?? (removalCause && getStateLabel(removalCause));
  return `${name} (${vmid}) from ${targetNode}${reason ? `: ${reason}` : ''}`;
}

function describeFinishedStep(step: StepView): Line {
  const { kind, phase, errorMessage } = step;
  const verb = phase === 'DONE' ? 'removed' : 'did not remove';
  const title = kind === 'REMOVE' ? `${verb} ${formatTitle(step)}` : formatTitle(step);
  if (phase === 'CANCELLED') return [styled('yellow', '–'), ` ${title}: cancelled`];
  const mark = phase === 'DONE' ? styled('green', '✓') : styled('red', '✗');
  return [mark, ` ${title}${errorMessage ? `: ${errorMessage}` : ''}`];
}

/** Creates a view that prints only one line for each step, when it ends. */
export function createResultView(output: TextOutput): ProgressView {
  const ended = new Set<StepView['id']>();
  return {
    show: (step) => {
      if (!terminalPhases.has(step.phase) || ended.has(step.id)) return;
      ended.add(step.id);
      writeLine(output, describeFinishedStep(step));
    },
    log: (line) => writeLine(output, line),
    end: () => ended.clear(),
  };
}

/**
 * Creates a plain-text progress view. A line is printed for each phase change and after every 25% of step or
 * overall progress.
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
  const showTotals = () => {
    const totals = sumSteps(steps.values());
    const reached = Math.floor(totalPercent(totals) / 25);
    if (totals.steps < 2 || reached <= quarter) return;
    quarter = reached;
    writeLine(
      output,
      `${'total'.padEnd(11)} ${formatPercent(totalPercent(totals))}  ${describeTotals(totals)}`,
    );
  };
  return {
    show: (step) => {
      steps.set(step.id, step);
      showStep(step);
      showTotals();
    },
    log: (line) => writeLine(output, line),
    end: () => {
      steps.clear();
      shown.clear();
    },
  };
}

function describeStep(step: StepView): string {
  const { errorMessage, phase } = step;
  const transfer = formatTransfer(toTransfer(step));
  const detail = errorMessage ?? transfer;
  const state = step.kind === 'REMOVE' && phase === 'DONE' ? 'removed' : formatEnum(phase);
  const detailText = `${state.padEnd(11)} ${isMeasured(step) ? formatPercent(step.percent) : '    '}`;
  return `${detailText}  ${formatTitle(step)}${detail ? `  (${detail})` : ''}`;
}

function formatPercent(percent: number): string {
  return `${String(Math.floor(percent)).padStart(3)}%`;
}

export interface StepTotals {
  readonly steps: number;
  readonly ended: number;
  readonly bytesDone: bigint;
  readonly bytesTotal: bigint;
  /** Combined transfer rate of all active copy operations, in bytes per second. */
  readonly bytesPerSecond: number;
}

function sumSteps(steps: Iterable<StepView>): StepTotals {
  let totals = { steps: 0, ended: 0, bytesDone: 0n, bytesTotal: 0n, bytesPerSecond: 0 };
  for (const step of steps) {
    const hasEnded = terminalPhases.has(step.phase);
    // Exclude the remaining bytes of failed and cancelled steps from the total.
    const isLost = hasEnded && step.phase !== 'DONE';
    totals = {
      steps: totals.steps + 1,
      ended: totals.ended + (hasEnded ? 1 : 0),
      bytesDone: totals.bytesDone + step.bytesDone,
      bytesTotal: totals.bytesTotal + (isLost ? step.bytesDone : step.bytesTotal),
      bytesPerSecond: totals.bytesPerSecond + (hasEnded ? 0 : (step.bytesPerSecond ?? 0)),
    };
  }
  return totals;
}

/** Computes the overall percentage from byte counts, or from step counts if there is no data to copy. */
function totalPercent({ steps, ended, bytesDone, bytesTotal }: StepTotals): number {
  if (bytesTotal > 0n) return Number((bytesDone * 100n) / bytesTotal);
  return steps > 0 ? Math.floor((ended * 100) / steps) : 0;
}

/** Formats totals such as `3 of 8 steps, 56.4 of 94.0 GiB, 410 MiB/s, 1m 32s left`. */
function describeTotals(totals: StepTotals): string {
  return joinParts([countSteps(totals), formatTransfer(toTransfer(totals))]);
}

/** Formats the totals at several lengths, longest first, so the caller can choose one that fits. */
function describeTotalsBriefly(totals: StepTotals): string[] {
  const transfer = toTransfer(totals);
  return [
    describeTotals(totals),
    joinParts([formatBytesDone(transfer), formatRate(transfer), formatTimeRemaining(transfer)]),
    joinParts([formatBytesDone(transfer), formatTimeRemaining(transfer)]),
    countSteps(totals),
  ];
}

function countSteps({ steps, ended }: StepTotals): string {
  return `${ended} of ${pluralize(steps, 'step')}`;
}

function toTransfer({ bytesDone, bytesTotal, bytesPerSecond }: StepTotals | StepView): TransferProgress {
  return { done: bytesDone, total: bytesTotal, bytesPerSecond };
}
