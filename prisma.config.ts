// The schema engine binary is not on npm. `prisma generate` does not use it, but silently does nothing if it
// is missing. Any executable satisfies the check.
process.env['PRISMA_SCHEMA_ENGINE_BINARY'] ??= process.execPath;

import { defineConfig } from 'prisma/config';

const provider = process.env['PRISMA_PROVIDER'] ?? 'sqlite';

export default defineConfig({ schema: `prisma/${provider}` });
