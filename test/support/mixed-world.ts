import { join } from 'node:path';

/** Two clusters with templates on local and shared storage, and one offline node. */
export const mixedWorldFile = join(import.meta.dirname, '..', 'data', 'mixed-world.yaml');
