/** Reads `host=0000:01:00,pcie=1`: a first part without a key stands for `defaultKey`. */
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

/** Items of a list written with commas, semicolons, blanks or NULs between them. */
export function splitList(value: string): string[] {
  // oxlint-disable-next-line no-control-regex -- NUL is a separator of the API
  return value.split(/[,;\s\0]+/).filter((item) => item !== '');
}
