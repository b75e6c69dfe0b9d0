/** After a failed import to a file storage, Proxmox tries to delete the image, and only then logs the cause. */
const imageCleanup = /disk image '[^']*' does not exist$/;

/** Patterns for messages that report a failure but not its cause, such as a broken pipe. */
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
  /^start failed: QEMU exited with code \d+$/,
  // After any failed `zfs recv`, Proxmox tries to destroy the dataset that was never created.
  /^cannot open '[^']*': dataset does not exist$/,
  imageCleanup,
];

/** Matches generic prefixes that precede the actual cause in a task's error message. */
const wrapperPrefix =
  /^(?:(?:clone|copy|migration|storage migration|rsync|restore) failed(?::| -) |storage migration for '[^']*' to storage '[^']*' failed - |problem found while scanning volumes - |failed to run insecure migration: |disk-import: |error - )+/i;

/** Matches keywords that suggest that a task log line describes a failure. */
const failurePattern =
  /^kvm: |\b(?:errors?|fail(?:ed|ure|s)?|can't|cannot|could not|unable|denied|refused|no such|not (?:found|exist|available|supported|enough|allowed|defined|online|permitted|a valid)|does not|doesn't|already (?:exists|running)|invalid|unsupported|insufficient|timed? ?out|no space|out of space|read-only file system|missing|unreachable|no route|lost|unknown|mismatch|in use|locked|killed|interrupted|referenced by)\b/i;

/** Matches warning lines in a task log, which are ignored even if they contain a failure keyword. */
const harmless = /^(?:perl: )?warn(?:ing)?\b|^use of uninitialized value|: warning: /i;

/** Relevance of a log line, highest first: task summary, explicit error, failure keyword, anything else. */
type Weight = 'SUMMARY' | 'ERROR' | 'HINT' | 'NONE';

interface LogLine {
  text: string;
  weight: Weight;
}

/**
 * Extracts a one-line reason for a task failure, without timestamps or Perl source locations. Uses the first
 * of these that states a cause: the exit status, the log's summary line, an error line, or a line with a
 * failure keyword. Lines logged during cleanup are considered last.
 */
export function findFailureReason(exitStatus: string, log: readonly string[] = []): string {
  const end = normalizeLine(exitStatus);
  if (!isVague(end)) return end;
  const lines = log.map(parseLogLine);
  const summaries = lines.filter(({ weight }) => weight === 'SUMMARY');
  const others = lines.filter(({ weight }) => weight !== 'SUMMARY');
  const cleanupIndex = others.findIndex(({ text }) => /^aborting phase \d/.test(text));
  const beforeCleanup = cleanupIndex === -1 ? others : others.slice(0, cleanupIndex);
  const reason =
    summaries.find(isSpecific) ??
    findError(beforeCleanup) ??
    findHint(beforeCleanup) ??
    findError(others) ??
    findHint(others);
  return reason?.text ?? pickLongest([...summaries, ...others.filter(isError)], end);
}

function findError(lines: readonly LogLine[]): LogLine | undefined {
  return lines.find((line) => isError(line) && isSpecific(line));
}

/**
 * Finds the first line with a failure keyword, or else the line after an image's cleanup, before any explicit error.
 * Later lines are its consequences.
 */
function findHint(lines: readonly LogLine[]): LogLine | undefined {
  const error = lines.findIndex(isError);
  const before = error === -1 ? lines : lines.slice(0, error);
  const cleanup = before.findIndex(({ text }) => imageCleanup.test(text));
  const afterCleanup = cleanup === -1 ? [] : before.slice(cleanup);
  return before.find((line) => line.weight === 'HINT' && isSpecific(line)) ?? afterCleanup.find(isSpecific);
}

function isError({ weight }: LogLine): boolean {
  return weight === 'ERROR';
}

function isSpecific({ text }: LogLine): boolean {
  return !isVague(text);
}

function pickLongest(lines: readonly LogLine[], end: string): string {
  return lines.reduce((best, { text }) => (text.length > best.length ? text : best), end);
}

/** Checks whether a message gives the cause of a failure. */
export function isSpecificReason(message: string): boolean {
  return !isVague(normalizeLine(message));
}

function isVague(text: string): boolean {
  const reason = text.replace(wrapperPrefix, '');
  return vaguePatterns.some((pattern) => pattern.test(reason));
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

/** Progress output that `dd` and similar tools repeat on one line. */
const progress = /\d+ bytes \([^)]*\) (?:copied|transferred), [\d.]+ s, [\d.]+ [kMGT]?B\/s/g;
const date = /^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d /;
const sourceLocation = / at \/usr\/\S+ line \d+(?:, <\w+> line \d+)?\.?/g;
/** Matches migration tunnel commands, which contain a whole guest configuration and must be stripped. */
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
