import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { renderReferencePages } from '../../scripts/reference-docs.ts';

test('the generated reference pages are up to date and formatted', async () => {
  for (const { file, text } of await renderReferencePages())
    expect(readFileSync(file, 'utf8'), `Run "npm run docs" to update ${file}`).toBe(text);
});
