import pg from 'pg';
import { z } from 'zod';
import { heartbeatQuery } from '../../../../src/store/postgresql/listener.ts';

/**
 * Triggers that record steps written without the cluster's lease, and scans that overwrite a newer scan.
 * Servers are identified by `application_name`.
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

/** Observes and disrupts PostgreSQL over a separate connection. */
export interface WriteMonitor {
  /** Lists the writes that should have been rejected. */
  readStale(): Promise<string[]>;
  /** Terminates all connections of a server. */
  cutConnections(server: string): Promise<void>;
  /** Terminates the LISTEN connections of all servers. */
  cutListening(): Promise<void>;
  close(): Promise<void>;
}

export async function watchWrites(databaseUrl: string): Promise<WriteMonitor> {
  // A pool reconnects after PostgreSQL restarts.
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
