/** Library entry point for querying the database or embedding the server. See docs/reference/library.md. */
import '../bin/check-node.js';

export type { Template, Class, Cluster } from '../prisma/types.ts';
export type { ClusterConfig, Config } from './config/config.ts';
export type { TlsTrust } from './lib/endpoint.ts';
export { ConfigError, type ConfigIssue } from './config/errors.ts';
export { loadConfig, type LoadOptions } from './config/loader.ts';
export { Secret } from './config/secret.ts';
export { HubError } from './lib/hub-error.ts';
export { importLegacy, type ImportOptions } from './features/legacy-import/index.ts';
export type { ImportReport } from './features/legacy-import/index.ts';
export { createLogger, createSilentLogger, type Logger, type LoggerOptions } from './telemetry/logger.ts';
export { createTemplateHub, type TemplateHub, type TemplateHubOptions } from './app/main.ts';
export type { JobService } from './jobs/index.ts';
export type { Replicator } from './features/replication/index.ts';
export { openStore, type Store } from './store/store.ts';
export { systemClock, type Clock, type Random } from './lib/clock.ts';
