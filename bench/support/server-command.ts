import { join } from 'node:path';
import manifest from '../../package.json' with { type: 'json' };

/** The Node options that `template-hub serve` applies by default. */
export const serverFlags = manifest.config.nodeFlags.split(' ');

/** Entry point of the built CLI. `main.ts` keeps the build up to date. */
export const cli = join(import.meta.dirname, '..', '..', 'dist', 'src', 'cli', 'main.js');

/** Script that runs only the HTTP server. Start it with `startPinned`. */
export const hubServer = join(import.meta.dirname, 'hub-server.mjs');
