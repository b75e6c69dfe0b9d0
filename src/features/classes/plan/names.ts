import anyAscii from 'any-ascii';

/** Maximum length of a guest name, equal to that of a DNS label. */
export const maxNameLength = 63;

const placeholder = /<([a-z]+)>/g;
const placeholderNames = ['class', 'teacher', 'student', 'n', 'nn', 'nnn'] as const;

type Placeholder = (typeof placeholderNames)[number];

/** Values for the placeholders of a name pattern. */
export interface NameParts {
  class: string;
  teacher?: string | null;
  student?: string | null;
  /** Student number, starting at 1. */
  number: number;
}

/**
 * Validates a name pattern and returns an error message, or undefined if it is valid. The placeholders are
 * `<class>`, `<teacher>`, `<student>`, `<n>`, and the zero-padded `<nn>` and `<nnn>`. The student's name or
 * number is required to keep names unique.
 */
export function validateNamePattern(pattern: string): string | undefined {
  const used = [...pattern.matchAll(placeholder)].map(([, key = '']) => key);
  const unknown = used.find((key) => !isPlaceholder(key));
  if (unknown !== undefined)
    return `<${unknown}> is not a valid placeholder; use ${placeholderNames.map((key) => `<${key}>`).join(', ')}`;
  if (!used.some(isNumber) && !used.includes('student'))
    return 'must contain <n>, <nn>, <nnn> or <student> so that names are unique';
  const rest = pattern.replaceAll(placeholder, '');
  if (/[^A-Za-z0-9. _-]/.test(rest))
    return 'must contain only placeholders, letters, digits, "-", "_", "." and spaces';
  if (rest.length > maxNameLength - 15)
    return `must be at most ${maxNameLength - 15} characters long, not counting placeholders`;
  return undefined;
}

/**
 * Formats the name of a student guest. Proxmox accepts only host names, so invalid characters become `-`.
 * Long names are shortened by truncating the class, teacher and student names, never the number.
 */
export function formatStudentName(pattern: string, parts: NameParts): string {
  for (let maxLength = maxNameLength; maxLength > 0; maxLength -= 1) {
    const name = toHostName(expandPattern(pattern, parts, maxLength));
    if (name.length <= maxNameLength) return name;
  }
  return toHostName(expandPattern(pattern, { ...parts, class: '', teacher: '' }, 0));
}

/** Formats the name of a student guest, appending the student number if the name is taken. */
export function formatUniqueName(pattern: string, parts: NameParts, taken: ReadonlySet<string>): string {
  const name = formatStudentName(pattern, parts);
  return taken.has(name) ? formatUniqueName(`${pattern}-<n>`, parts, taken) : name;
}

export function formatTeacherName(className: string, taken?: ReadonlySet<string>): string {
  return withSuffix(className, 'teacher', taken);
}

export function formatBaseName(className: string, node: string, taken?: ReadonlySet<string>): string {
  return withSuffix(className, `base-${toLabel(node, 24) || 'node'}`, taken);
}

function withSuffix(className: string, suffix: string, taken?: ReadonlySet<string>): string {
  const name = `${toLabel(className, maxNameLength - suffix.length - 1) || 'class'}-${suffix}`;
  return taken?.has(name) ? withSuffix(className, `class-${suffix}`, taken) : name;
}

function expandPattern(
  pattern: string,
  { class: className, teacher, student, number }: NameParts,
  maxLength: number,
): string {
  const values: Record<Placeholder, string> = {
    class: toLabel(className, maxLength) || 'class',
    teacher: toLabel(teacher ?? '', maxLength) || 'teacher',
    student: toLabel(student ?? '', maxLength) || String(number),
    n: String(number),
    nn: String(number).padStart(2, '0'),
    nnn: String(number).padStart(3, '0'),
  };
  return pattern.replaceAll(placeholder, (match, key: string) => (isPlaceholder(key) ? values[key] : match));
}

function toLabel(text: string, maxLength: number): string {
  return trimEnds(anyAscii(text).replaceAll(/-*[^A-Za-z0-9-][^A-Za-z0-9]*/g, '-'))
    .slice(0, maxLength)
    .replace(/-+$/, '');
}

/** Converts a string to a valid host name, dropping empty labels. */
function toHostName(text: string): string {
  const labels = anyAscii(text)
    .split('.')
    .map((label) => trimEnds(label.replaceAll(/[^A-Za-z0-9-]+/g, '-')))
    .filter((label) => label !== '');
  return labels.join('.');
}

function trimEnds(text: string): string {
  return text.replaceAll(/^-+|-+$/g, '');
}

function isPlaceholder(key: string): key is Placeholder {
  return placeholderNames.some((other) => other === key);
}

function isNumber(key: string): boolean {
  return /^n{1,3}$/.test(key);
}
