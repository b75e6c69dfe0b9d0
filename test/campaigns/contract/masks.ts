import { z } from 'zod';

/** A pattern for values that vary between runs, and its placeholder. */
interface Mask {
  readonly pattern: RegExp;
  readonly placeholder: string;
}

/** Roots of file system paths. ACL paths such as /vms/100 are significant and are not masked. */
const ROOTS = 'var|mnt|etc|usr|run|dev|tmp|root|home|opt|rpool|srv';

/** Applied in order, most specific first. */
const MASKS: readonly Mask[] = [
  // The dots, padding and units in a progress line of wget depend on the transfer rate.
  { pattern: /^ *\d+K [ .]*\d+% .*$/g, placeholder: '<progress>' },
  // So do the padding and the unit in a progress line of `zfs send`.
  { pattern: /(?<=:\d\d) +[\d.]+[BKMGT] {3}(?=\S+@)/g, placeholder: ' <progress> ' },
  { pattern: /UPID:[^:\s]+:[0-9A-Fa-f]{8}:[0-9A-Fa-f]{8,9}:[0-9A-Fa-f]{8}:/g, placeholder: 'UPID:<id>:' },
  { pattern: /\b[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}\b/gi, placeholder: '<uuid>' },
  { pattern: /(?<=\buid '?)[a-z2-7]{20}\b/g, placeholder: '<uid>' },
  { pattern: /\b[0-9a-f]{2}(?::[0-9a-f]{2}){5,}\b/gi, placeholder: '<mac>' },
  { pattern: /\b[0-9a-f]{32,128}\b/gi, placeholder: '<digest>' },
  { pattern: /\b\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d\b/g, placeholder: '<time>' },
  { pattern: /\b\d\d:\d\d:\d\d\b/g, placeholder: '<time>' },
  { pattern: new RegExp(`(?<![\\w/])/(?:${ROOTS})(?:/[\\w.+@%-]+)+`, 'g'), placeholder: '<path>' },
  { pattern: /\b\d+(?:\.\d+)? (?:[kKMGT]i?B|B)\b/g, placeholder: '<size>' },
  { pattern: /\b\d+[wdhms](?: \d+[dhms])*\b/g, placeholder: '<duration>' },
  { pattern: /\d+(?:\.\d+)?/g, placeholder: '<n>' },
];

/** A quoted JSON object within a message. Its key order is arbitrary. */
const QUOTED_OBJECT = /'\{".*?"[^']*\}'/gs;

/** Replaces numbers, paths and times with placeholders, so that only the wording is compared. */
export function maskText(text: string): string {
  const ordered = text.replaceAll(QUOTED_OBJECT, sortKeys);
  return MASKS.reduce(
    (masked, { pattern, placeholder }) => masked.replaceAll(pattern, placeholder),
    ordered,
  ).trimEnd();
}

function sortKeys(quoted: string): string {
  try {
    const value = z.record(z.string(), z.json()).parse(JSON.parse(quoted.slice(1, -1)));
    const entries = Object.entries(value).toSorted(([left], [right]) => (left < right ? -1 : 1));
    return `'${JSON.stringify(Object.fromEntries(entries))}'`;
  } catch {
    return quoted;
  }
}

/** A warning caused by the LVM configuration of the recorded lab. A stock node does not print it. */
const LAB_WARNING = 'WARNING: This metadata update is NOT backed up.';
/** The lines of the stand-in for `vma` in the lab that had no QEMU. */
const STAND_IN_LINE = /^(?:CFG|CTIME): /;

/**
 * Masks a task log and collapses repeated lines, such as progress and lock waits. Carriage returns count as
 * line breaks.
 */
export function maskLog(lines: readonly string[]): string[] {
  const masked = lines
    .flatMap((line) => line.split('\r'))
    .filter((line) => !line.endsWith(LAB_WARNING) && !STAND_IN_LINE.test(line))
    .map(maskText);
  return masked.filter((line, index) => line !== masked[index - 1]);
}
