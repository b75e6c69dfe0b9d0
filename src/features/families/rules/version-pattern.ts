import { RE2JS, RE2JSSyntaxException } from 're2js';

/** Longer names and tags are treated as having no version. */
const maxTextLength = 255;

/** Returns the reason why a version pattern is invalid, or undefined if it is valid. */
export function findPatternFault(pattern: string): string | undefined {
  return compile(pattern).error;
}

/** Returns a function that extracts the version from a whole name or tag in linear time. An invalid pattern matches nothing. */
export function createVersionReader(pattern: string): (text: string) => string | undefined {
  const { expression } = compile(pattern);
  return (text) => {
    if (expression === undefined || text.length > maxTextLength) return undefined;
    const matcher = expression.matcher(text);
    return matcher.matches() ? matcher.group('version')?.trim() || undefined : undefined;
  };
}

function compile(pattern: string): { expression?: RE2JS; error?: string } {
  try {
    const expression = RE2JS.compile(pattern);
    return 'version' in expression.namedGroups()
      ? { expression }
      : { error: 'must have one group "(?<version>…)"' };
  } catch (error) {
    if (!(error instanceof RE2JSSyntaxException)) throw error;
    return { error: `must be a regular expression in RE2 syntax (${error.message})` };
  }
}
