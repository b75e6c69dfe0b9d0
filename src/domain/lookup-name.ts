/** Splits what a lookup asks for: `name`, or `name@channel`. The channel can also be a version. */
export function parseLookupName(text: string): { name: string; channel: string } {
  const [name = '', ...rest] = text.split('@');
  return { name, channel: rest.join('@') || 'latest' };
}
