import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { redactInput } from '../../src/access/redaction.ts';

it.each([
  [{ clusterId: 'lab', vmids: [1], bytes: 5n }, '{"clusterId":"lab","vmids":[1],"bytes":"5"}'],
  [{ secret: 'x', deep: [{ apiToken: 'y' }] }, '{"secret":"***","deep":[{"apiToken":"***"}]}'],
  [{ note: 'https://me:pass@example.org/a' }, '{"note":"https://***@example.org/a"}'],
  // The password may itself contain "@", so everything up to the last "@" is redacted.
  [{ note: 'https://me:pass@example.org/a@b' }, '{"note":"https://***@b"}'],
  [{ name: 'root@pam', url: 'https://example.org/a' }, '{"name":"root@pam","url":"https://example.org/***"}'],
  [{ expiresAt: new Date(0) }, '{"expiresAt":"1970-01-01T00:00:00.000Z"}'],
  [undefined, 'null'],
])('redactInput serializes the input %o as %s', (input, written) => expect(redactInput(input)).toBe(written));

it('redactInput produces valid JSON of bounded length for input of any size', async () => {
  await fc.assert(
    fc.property(fc.array(fc.dictionary(fc.string(), fc.string({ maxLength: 2000 }))), (input) => {
      const written = redactInput(input);
      JSON.parse(written);
      expect(written.length).toBeLessThan(25_000);
    }),
  );
  expect(redactInput(Array.from({ length: 10_000 }, () => 'abc')).length).toBeLessThan(10_000);
});

it('redactInput truncates the input only if it exceeds 4,000 characters', () => {
  const lines = (count: number) => Array.from({ length: count }, () => 'x'.repeat(497));
  expect(redactInput([...lines(7), 'y'.repeat(496)])).toHaveLength(4000);
  expect(redactInput([...lines(7), 'y'.repeat(497)])).toMatch(/…"$/);
});

it('redactInput redacts the values of secret fields at any nesting depth', async () => {
  const key = fc.constantFrom('secret', 'newSecret', 'password', 'token', 'PASSPHRASE');
  await fc.assert(
    fc.property(key, fc.array(fc.constantFrom('a', 'b'), { maxLength: 4 }), (name, path) => {
      const input = path.reduce<unknown>((inner, segment) => ({ [segment]: [inner] }), { [name]: 'hunter2' });
      expect(redactInput(input)).not.toContain('hunter2');
    }),
  );
});

it('redactInput redacts the password even in a malformed URL', async () => {
  const special = fc.string({
    unit: fc.constantFrom('@', '/', '?', '#', ':', '\\', ' ', 'x'),
    maxLength: 600,
  });
  const scheme = fc.constantFrom('https://', ' https://', 'https:', 'https:/', 'HTTPS://', '<https://', '');
  await fc.assert(
    fc.property(scheme, special, special, (beginning, before, after) => {
      const url = `${beginning}hook:${before}hunter2${after}@portal.example.org/hook`;
      expect(redactInput({ input: { url } })).not.toContain('hunter2');
    }),
  );
});

it.each([
  'https://example.org/services/hunter2',
  'https://example.org?key=hunter2',
  'https://example.org/#hunter2',
  'https://example.org/a@hunter2',
  'https://hunter2/x@example.org',
  'htps://example.org/hunter2',
  'example.org/hunter2',
])('redactInput redacts the credential in the URL %s', (url) => {
  expect(redactInput({ url })).not.toContain('hunter2');
});
