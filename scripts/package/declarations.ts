/** Bundles the library's types, with those of Prisma. Any other package that they name must be in `dependencies`. */
import { join } from 'node:path';
import { build } from 'rolldown';
import { dts } from 'rolldown-plugin-dts';
import { failOnWarnings } from './bundle.ts';

/** Writes `index.d.cts` to `folder`. `scripts/compile.ts` must have run. */
export async function writeDeclarations(checkout: string, folder: string): Promise<void> {
  await build({
    cwd: checkout,
    input: join(checkout, 'dist', 'src', 'index.d.ts'),
    platform: 'node',
    plugins: [dts({ dtsOnly: true, generator: 'oxc', tsconfig: false })],
    external: /^(?![./]|@prisma\/)/,
    ...failOnWarnings,
    // TypeScript loads no global types by default.
    output: { file: join(folder, 'index.d.cts'), postBanner: '/// <reference types="node" />' },
  });
}
