import { join } from 'node:path';
import manifest from '../../package.json' with { type: 'json' };

/** The Node options that `template-hub serve` applies by default. */
export const serverFlags = manifest.config.nodeFlags.split(' ');

/** The command line as it is built and shipped; `main.ts` keeps the build up to date. */
export const cli = join(import.meta.dirname, '..', '..', 'dist', 'src', 'cli', 'main.js');

/** Template Hub's server alone, on the store of a URL: see {@link startPinned} for how it is asked. */
export const hubServer = join(import.meta.dirname, '..', 'read', 'hub-server.mjs');
