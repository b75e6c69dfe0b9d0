/**
 * Words of Proxmox that say that something failed, and leave it to other lines to say why: their own, and those of a
 * command that failed because the other end of its pipe did.
 */
const vaguePatterns: readonly RegExp[] = [
  /^(?:(?:clone|copy|migration|rsync|restore) failed\.?)?$/i,
  /^migration (?:aborted|problems)$/,
  /^migration finished with problems/,
  /^can't migrate (?:VM|CT) - check log$/,
  /^disk import failed - see log above$/,
  /^unknown query-disk-import result: error$/,
  /^(?:\d{3} )?parameter verification failed\.?$/i,
  /^command '.*' failed: (?:exit code \d+|got signal 13)$/,
  /^send\/receive failed/,
  /^aborting phase \d/,
  /broken pipe/i,
];

/** What stands before the reason and adds nothing to it. */
const wrapperPrefix =
  /^(?:(?:clone|copy|migration|storage migration|rsync|restore) failed(?::| -) |storage migration for '[^']*' to storage '[^']*' failed - |problem found while scanning volumes - |disk-import: |error - )+/i;

/** Words that a line has when it speaks of a failure. */
const failurePattern =
  /\b(?:errors?|fail(?:ed|ure|s)?|can't|cannot|could not|unable|denied|refused|no such|not (?:found|exist|available|supported|enough|allowed|defined|online|permitted|a valid)|does not|doesn't|already (?:exists|running)|invalid|unsupported|insufficient|timed? ?out|no space|out of space|missing|unreachable|no route|lost|unknown|mismatch|in use|locked|killed|interrupted|referenced by)\b/i;

/** Lines that speak of what did no harm, whatever their words. */
const harmless = /^(?:perl: )?warn(?:ing)?\b|^use of uninitialized value|: warning: /i;

/** How a line of a log weighs: Proxmox's own summary, what it calls an error, what sounds like one, and the rest. */
type Weight = 'SUMMARY' | 'ERROR' | 'HINT' | 'NONE';

interface LogLine {
  text: string;
  weight: Weight;
}

/**
 * The words of a failed task that tell why it failed, on one line, without dates and places in Proxmox's own code: its
 * exit status where that says it, else Proxmox's summary in the log, else the first thing called an error there, else
 * the last line before it that sounds like one. What was said while cleaning up is asked last. Pure.
 */
export function findFailureReason(exitStatus: string, log: readonly string[] = []): string {
  const end = normalizeLine(exitStatus);
  if (!isVague(end)) return end;
  const statements = log.map(parseLogLine);
  const summaries = statements.filter(({ weight }) => weight === 'SUMMARY');
  const others = statements.filter(({ weight }) => weight !== 'SUMMARY');
  const cleaning = others.findIndex(({ text }) => /^aborting phase \d/.test(text));
  const story = cleaning === -1 ? others : others.slice(0, cleaning);
  const told =
    summaries.find(isSpecific) ??
    findError(story) ??
    findHint(story) ??
    findError(others) ??
    findHint(others);
  return told?.text ?? pickLongest([...summaries, ...others.filter(isError)], end);
}

function findError(statements: readonly LogLine[]): LogLine | undefined {
  return statements.find((one) => isError(one) && isSpecific(one));
}

/** A line that merely sounds like a failure, the nearest to what Proxmox itself calls an error. */
function findHint(statements: readonly LogLine[]): LogLine | undefined {
  const error = statements.findIndex(isError);
  const before = error === -1 ? statements : statements.slice(0, error);
  return before.findLast((one) => one.weight === 'HINT' && isSpecific(one));
}

function isError({ weight }: LogLine): boolean {
  return weight === 'ERROR';
}

function isSpecific({ text }: LogLine): boolean {
  return !isVague(text);
}

/** Nothing tells: the longest words. */
function pickLongest(statements: readonly LogLine[], end: string): string {
  return statements.reduce((best, { text }) => (text.length > best.length ? text : best), end);
}

/** Whether words say why something failed, and not merely that it did. */
export function isSpecificReason(words: string): boolean {
  return !isVague(normalizeLine(words));
}

function isVague(text: string): boolean {
  const reason = text.replace(wrapperPrefix, '');
  return vaguePatterns.some((words) => words.test(reason));
}

function parseLogLine(line: string): LogLine {
  const text = normalizeLine(line);
  const summary = /^(?:TASK ERROR: |ERROR: migration aborted \(duration [^)]*\): )(.*)$/.exec(text)?.[1];
  if (summary !== undefined) return { text: summary, weight: 'SUMMARY' };
  const error = /^ERROR: (.*)$/.exec(text)?.[1];
  if (error !== undefined) return { text: error, weight: 'ERROR' };
  const isHint = failurePattern.test(text) && !harmless.test(text);
  return { text, weight: isHint ? 'HINT' : 'NONE' };
}

/** The progress that `dd` and its kin write over and over into one line. */
const progress = /\d+ bytes \([^)]*\) (?:copied|transferred), [\d.]+ s, [\d.]+ [kMGT]?B\/s/g;
const date = /^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d /;
const sourceLocation = / at \/usr\/\S+ line \d+(?:, <\w+> line \d+)?\.?/g;
/** A tunnel's command holds a whole configuration. */
const tunnelled = /tunnel command '\{.*\}' failed - (?:failed to handle '[^']*' command - )?/;
const maxCommandLength = 60;

function normalizeLine(line: string): string {
  return line
    .replaceAll(/\p{Cc}+/gu, ' ')
    .replaceAll(progress, ' ')
    .trim()
    .replace(date, '')
    .replace(tunnelled, '')
    .replaceAll(sourceLocation, '')
    .replaceAll(/\s+/g, ' ')
    .replace(/command '(.*?)' (failed|died)/, (_all, command: string, how: string) => {
      const short = command.length > maxCommandLength ? `${command.slice(0, maxCommandLength)}…` : command;
      return `command '${short}' ${how}`;
    })
    .trim();
}
