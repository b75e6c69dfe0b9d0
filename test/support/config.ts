import type { Config } from '../../src/config/config.ts';

/** Creates a configuration for a loopback server with background jobs and logging disabled. */
export function createTestConfig(
  overrides: Partial<Config> & Pick<Config, 'databaseUrl' | 'clusters'>,
): Config {
  return {
    host: '127.0.0.1',
    port: 0,
    offline: false,
    replicateAtStart: false,
    auditRetention: 0,
    historyRetention: 0,
    scanInterval: 0,
    replicationInterval: 0,
    log: { level: 'silent', format: 'json' },
    dashboard: false,
    graphiql: false,
    introspection: false,
    webhookAllowedHosts: [],
    trustProxy: [],
    streams: { each: 1000, all: 2000 },
    connections: 10_000,
    warnings: [],
    ...overrides,
  };
}
