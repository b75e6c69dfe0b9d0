import pg from 'pg';
import { z } from 'zod';
import { heartbeatQuery } from '../../../../src/store/postgresql/listener.ts';

/**
 * Lets PostgreSQL itself note each write of a step that comes from a server without the lease of the cluster, and each scan
 * that takes back a later one. Servers are known by the names of their connections.
 */
const watch = `
  CREATE TABLE stale_writes (what TEXT);
  CREATE FUNCTION note_stale_step() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    INSERT INTO stale_writes SELECT 'step ' || NEW.id || ' by ' || current_setting('application_name')
    WHERE NOT EXISTS (SELECT 1 FROM leases WHERE name = 'replication/' || NEW.cluster_id
      AND owner = current_setting('application_name'));
    RETURN NULL;
  END $$;
  CREATE TRIGGER stale_steps AFTER INSERT OR UPDATE ON replication_steps FOR EACH ROW EXECUTE FUNCTION note_stale_step();
  CREATE FUNCTION note_stale_scan() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    INSERT INTO stale_writes VALUES ('scan of ' || NEW.id || ' by ' || current_setting('application_name'));
    RETURN NULL;
  END $$;
  CREATE TRIGGER stale_scans AFTER UPDATE ON clusters FOR EACH ROW
    WHEN (NEW.last_scan_started_at < OLD.last_scan_started_at) EXECUTE FUNCTION note_stale_scan();`;

const names = z.array(z.object({ what: z.string() }));

/** What PostgreSQL is asked beside the servers. */
export interface WriteMonitor {
  /** The writes that should have been refused. */
  readStale(): Promise<string[]>;
  /** Breaks all connections of a server. */
  cutConnections(server: string): Promise<void>;
  /** Breaks the connections on which servers hear what is told. */
  cutListening(): Promise<void>;
  close(): Promise<void>;
}

export async function watchWrites(databaseUrl: string): Promise<WriteMonitor> {
  // It goes on when PostgreSQL was restarted.
  const client = new pg.Pool({ connectionString: databaseUrl, max: 1 });
  client.on('error', () => undefined);
  await client.query(watch);
  return {
    readStale: async () =>
      names.parse((await client.query('SELECT what FROM stale_writes')).rows).map(({ what }) => what),
    cutConnections: async (server) => {
      await client.query(
        'SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = $1',
        [server],
      );
    },
    cutListening: async () => {
      await client.query(
        'SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE query = $1 AND datname = current_database()',
        [heartbeatQuery],
      );
    },
    close: () => client.end(),
  };
}
