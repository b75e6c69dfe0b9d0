/** Parses a string such as `host=0000:01:00,pcie=1`. A value without a key is assigned to `defaultKey`. */
export function parseProperties(text: string, defaultKey: string): ReadonlyMap<string, string> {
  return new Map(
    text
      .split(',')
      .filter((part) => part !== '')
      .map((part) => {
        const at = part.indexOf('=');
        return at < 0 ? [defaultKey, part] : [part.slice(0, at), part.slice(at + 1)];
      }),
  );
}

/** Splits a list separated by commas, semicolons, whitespace or NUL. */
export function splitList(value: string): string[] {
  // oxlint-disable-next-line no-control-regex -- NUL is a separator of the API
  return value.split(/[,;\s\0]+/).filter((item) => item !== '');
}

/** Sets each option, or deletes it if it has no value. Returns the modified `options`. */
export function applyChanges(
  options: Map<string, string>,
  changes: Iterable<[string, string | null | undefined]>,
): Map<string, string> {
  for (const [key, value] of changes) {
    if (typeof value === 'string') options.set(key, value);
    else options.delete(key);
  }
  return options;
}
