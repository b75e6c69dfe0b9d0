/** `npm run docs`: updates the generated sections of the reference pages. */
import { writeFileSync } from 'node:fs';
import { renderReferencePages } from './reference-docs.ts';

for (const { file, text } of await renderReferencePages()) writeFileSync(file, text);
