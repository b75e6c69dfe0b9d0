/** Whether a column can hold a value, in both databases: PostgreSQL refuses statements with any other. */
export function isStorable(value: string | bigint | Date): boolean {
  if (typeof value === 'string') return !value.includes('\0');
  if (typeof value === 'bigint') return BigInt.asIntN(64, value) === value;
  const year = value.getUTCFullYear();
  return year >= 1 && year <= 9999;
}

/** What is told of a text that is not storable. */
export const unstorableText = 'NUL characters are not taken';
