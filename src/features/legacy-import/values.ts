/**
 * Lenient readers for legacy column values. Regardless of the declared type, rebuilt legacy tables contain
 * numbers stored as text, dates with or without fractional seconds, and NULL in place of defaults.
 */

export type LegacyRow = Readonly<Record<string, unknown>>;

/** The largest ID or VMID that the database can store. */
export const maxInteger = 2_147_483_647;

/** Reads a string. Returns undefined for NULL. */
export function readText(value: unknown): string | undefined {
  if (typeof value === 'string') return value;
  if (typeof value === 'number' || typeof value === 'bigint') return String(value);
  if (value instanceof Uint8Array) return Buffer.from(value).toString('utf8');
  return undefined;
}

/** Reads an integer, which may be stored as text. Returns undefined for any other value. */
export function readInteger(value: unknown): number | undefined {
  if (typeof value === 'string' && /^\s*[+-]?\d{1,15}(\.0+)?\s*$/.test(value)) return Number(value);
  return typeof value === 'number' && Number.isInteger(value) ? value : undefined;
}

/** Reads a finite number, which may be stored as text. */
export function readNumber(value: unknown): number | undefined {
  const number = typeof value === 'string' && value.trim() ? Number(value) : value;
  return typeof number === 'number' && Number.isFinite(number) ? number : undefined;
}

/** Reads a boolean. Returns undefined for NULL or an invalid value. */
export function readFlag(value: unknown): boolean | undefined {
  if (value === 1 || value === true || /^(1|true)$/i.test(readText(value) ?? '')) return true;
  if (value === 0 || value === false || /^(0|false)$/i.test(readText(value) ?? '')) return false;
  return undefined;
}

/**
 * Reads a timestamp such as `2024-01-15 11:00:00` as UTC, truncated to milliseconds. Returns undefined for an
 * invalid value.
 */
export function readDate(value: unknown): Date | undefined {
  const match = /^(\d{4}-\d\d-\d\d)[ T](\d\d:\d\d:\d\d)(?:\.(\d+))?(?:Z|[+-]00:?00)?$/.exec(
    readText(value)?.trim() ?? '',
  );
  if (!match) return undefined;
  const [, day, time, fraction = ''] = match;
  const date = new Date(`${day}T${time}.${fraction.slice(0, 3).padEnd(3, '0')}Z`);
  const isReal = !Number.isNaN(date.getTime()) && date.toISOString().startsWith(`${day}T`);
  return isReal ? date : undefined;
}

/** Reads a positive ID that is within the database's integer range. */
export function readId(value: unknown): number | undefined {
  const id = readInteger(value);
  return id !== undefined && id > 0 && id <= maxInteger ? id : undefined;
}

/** Adds a note to the import report that an invalid value in the current row was corrected. */
export type ReportRepair = (reason: string) => void;

/** Reads a boolean column, defaulting to false. NULL and invalid values are reported as repairs. */
export function convertFlag(row: LegacyRow, column: string, reportRepair: ReportRepair): boolean {
  const flag = readFlag(row[column]);
  if (flag === undefined && column in row)
    reportRepair(`${column} was ${JSON.stringify(row[column])}; set to false`);
  return flag ?? false;
}

/** Reads a date column. An invalid value becomes null and is reported as a repair. */
export function convertDate(row: LegacyRow, column: string, reportRepair: ReportRepair): Date | null {
  const value = row[column] ?? null;
  const date = readDate(value) ?? null;
  if (value !== null && date === null)
    reportRepair(`${column} ${JSON.stringify(value)} is not a valid date and was ignored`);
  return date;
}
