SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

CREATE TYPE public."AccessRole" AS ENUM (
    'VIEWER',
    'OPERATOR',
    'ADMIN'
);


CREATE TYPE public."AuditOutcome" AS ENUM (
    'BEGUN',
    'DONE',
    'REFUSED',
    'FAILED'
);


CREATE TYPE public."ChangeKind" AS ENUM (
    'APPEARED',
    'MOVED',
    'RENAMED',
    'VANISHED',
    'RETURNED',
    'REPLICATED',
    'REBUILT',
    'OUTDATED',
    'ORPHANED',
    'REGISTERED',
    'REMOVED',
    'FOUND'
);


CREATE TYPE public."ClassState" AS ENUM (
    'DRAFT',
    'DEPLOYING',
    'READY',
    'DEGRADED',
    'DELETING',
    'DELETED'
);


CREATE TYPE public."ClusterStatus" AS ENUM (
    'NEVER_SCANNED',
    'ONLINE',
    'DEGRADED',
    'UNREACHABLE'
);


CREATE TYPE public."GuestKind" AS ENUM (
    'QEMU',
    'LXC'
);


CREATE TYPE public."HubEventKind" AS ENUM (
    'CLUSTER_UNREACHABLE',
    'CLUSTER_CERTIFICATE_CHANGED',
    'CLUSTER_LOGIN_REFUSED',
    'CLUSTER_RETURNED',
    'RUN_FINISHED',
    'RUN_FAILED',
    'VERSION_APPEARED',
    'VERSION_READY',
    'VERSION_REVOKED',
    'CHANNEL_MOVED'
);


CREATE TYPE public."LooseGuestRole" AS ENUM (
    'TEACHER',
    'BASE',
    'STUDENT',
    'REPLICA',
    'TRANSFER'
);


CREATE TYPE public."LooseGuestState" AS ENUM (
    'LEAVING',
    'UNKNOWN'
);


CREATE TYPE public."MachineRole" AS ENUM (
    'TEACHER',
    'STUDENT'
);


CREATE TYPE public."MachineState" AS ENUM (
    'PLANNED',
    'PRESENT',
    'MISSING',
    'IMPORTED'
);


CREATE TYPE public."NodeState" AS ENUM (
    'ONLINE',
    'OFFLINE',
    'UNKNOWN'
);


CREATE TYPE public."PlanVerdictStatus" AS ENUM (
    'NOT_WANTED',
    'SHARED',
    'NOT_POSSIBLE',
    'FAILED',
    'OUTDATED'
);


CREATE TYPE public."RunKind" AS ENUM (
    'REPLICATION',
    'REMOVAL',
    'CLASS_DEPLOY',
    'CLASS_STUDENTS',
    'CLASS_RESET',
    'CLASS_DELETE'
);


CREATE TYPE public."RunOutcome" AS ENUM (
    'SUCCEEDED',
    'PARTIAL',
    'FAILED',
    'CANCELLED'
);


CREATE TYPE public."RunStatus" AS ENUM (
    'QUEUED',
    'RUNNING',
    'FINISHED'
);


CREATE TYPE public."RunTrigger" AS ENUM (
    'BOOT',
    'TIMER',
    'MUTATION',
    'COMMAND'
);


CREATE TYPE public."StepKind" AS ENUM (
    'REPLICA',
    'CLASS_TEACHER',
    'CLASS_BASE',
    'CLASS_STUDENT',
    'REMOVE',
    'TRANSFER'
);


CREATE TYPE public."StepPhase" AS ENUM (
    'PLANNED',
    'CLONING',
    'PREPARING',
    'MIGRATING',
    'CONVERTING',
    'REGISTERING',
    'STARTING',
    'REMOVING',
    'TAKING_BACK',
    'DONE',
    'FAILED',
    'CANCELLED'
);


CREATE TYPE public."TemplateState" AS ENUM (
    'PRESENT',
    'MISSING',
    'OUTDATED',
    'ORPHANED'
);


CREATE FUNCTION public.noted_clusters_cluster() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = 'DELETE' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES ('Cluster', written."id", written."id", pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;


CREATE FUNCTION public.noted_clusters_placements() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = 'DELETE' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES ('Placements', written."id", written."id", pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;


CREATE FUNCTION public.noted_families_family() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = 'DELETE' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES ('Family', written."id", NULL, pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;


CREATE FUNCTION public.noted_family_channels_family() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = 'DELETE' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES ('Family', written."family_id", NULL, pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;


CREATE FUNCTION public.noted_family_versions_family() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = 'DELETE' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES ('Family', written."family_id", NULL, pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;


CREATE FUNCTION public.noted_nodes_cluster() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = 'DELETE' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES ('Cluster', written."cluster_id", written."cluster_id", pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;


CREATE FUNCTION public.noted_nodes_placements() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = 'DELETE' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES ('Placements', written."cluster_id", written."cluster_id", pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;


CREATE FUNCTION public.noted_plan_verdicts_placements() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = 'DELETE' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES ('Placements', written."cluster_id", written."cluster_id", pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;


CREATE FUNCTION public.noted_replication_policies_cluster() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = 'DELETE' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES ('Cluster', written."cluster_id", written."cluster_id", pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;


CREATE FUNCTION public.noted_replication_policies_placements() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = 'DELETE' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES ('Placements', written."cluster_id", written."cluster_id", pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;


CREATE FUNCTION public.noted_replication_runs_replicationrun() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = 'DELETE' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES ('ReplicationRun', written."id", written."cluster_id", pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;


CREATE FUNCTION public.noted_replication_steps_replicationstep() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = 'DELETE' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES ('ReplicationStep', written."id", written."cluster_id", pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;


CREATE FUNCTION public.noted_storages_placements() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = 'DELETE' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES ('Placements', written."cluster_id", written."cluster_id", pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;


CREATE FUNCTION public.noted_tables() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
    BEGIN PERFORM pg_notify('template_hub', 'write/' || coalesce(TG_ARGV[0], TG_TABLE_NAME)); RETURN NULL; END $$;


CREATE FUNCTION public.noted_template_changes_templatechange() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = 'DELETE' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES ('TemplateChange', written."id", written."cluster_id", pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;


CREATE FUNCTION public.noted_templates_template() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = 'DELETE' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES ('Template', written."id", written."cluster_id", pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;


SET default_tablespace = '';

SET default_table_access_method = heap;

CREATE TABLE public._prisma_migrations (
    id text NOT NULL,
    checksum text NOT NULL,
    finished_at timestamp without time zone,
    migration_name text NOT NULL,
    logs text,
    rolled_back_at timestamp without time zone,
    started_at timestamp without time zone DEFAULT CURRENT_TIMESTAMP NOT NULL,
    applied_steps_count integer DEFAULT 0 NOT NULL
);


CREATE TABLE public.api_tokens (
    id integer NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    role public."AccessRole" NOT NULL,
    clusters text COLLATE pg_catalog."C",
    hash text NOT NULL COLLATE pg_catalog."C",
    created_at timestamp(3) without time zone NOT NULL,
    expires_at timestamp(3) without time zone NOT NULL,
    rotated_at timestamp(3) without time zone,
    last_used_at timestamp(3) without time zone,
    revoked_at timestamp(3) without time zone
);


CREATE SEQUENCE public.api_tokens_id_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


ALTER SEQUENCE public.api_tokens_id_seq OWNED BY public.api_tokens.id;


CREATE TABLE public.audit_events (
    id integer NOT NULL,
    at timestamp(3) without time zone NOT NULL,
    who text NOT NULL COLLATE pg_catalog."C",
    token_id integer,
    role public."AccessRole",
    origin text COLLATE pg_catalog."C",
    what text NOT NULL COLLATE pg_catalog."C",
    input text COLLATE pg_catalog."C",
    outcome public."AuditOutcome" DEFAULT 'BEGUN'::public."AuditOutcome" NOT NULL,
    code text COLLATE pg_catalog."C",
    run_id integer,
    count integer DEFAULT 1 NOT NULL
);


CREATE SEQUENCE public.audit_events_id_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


ALTER SEQUENCE public.audit_events_id_seq OWNED BY public.audit_events.id;


CREATE TABLE public.changed_rows (
    kind text NOT NULL,
    row_key text NOT NULL,
    cluster_id text,
    "position" xid8 NOT NULL
);


COMMENT ON TABLE public.changed_rows IS 'CREATE OR REPLACE FUNCTION "noted_templates_template"() RETURNS trigger LANGUAGE plpgsql AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = ''DELETE'' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES (''Template'', written."id", written."cluster_id", pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;
    CREATE OR REPLACE TRIGGER "noted_templates_template_rows" AFTER INSERT OR DELETE ON "templates" FOR EACH ROW  EXECUTE FUNCTION "noted_templates_template"();
    CREATE OR REPLACE TRIGGER "noted_templates_template_update" AFTER UPDATE ON "templates" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."proxmox_vmid" IS DISTINCT FROM NEW."proxmox_vmid" OR OLD."cluster_ip" IS DISTINCT FROM NEW."cluster_ip" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."node" IS DISTINCT FROM NEW."node" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."state" IS DISTINCT FROM NEW."state" OR OLD."is_replica" IS DISTINCT FROM NEW."is_replica" OR OLD."source_vmid" IS DISTINCT FROM NEW."source_vmid" OR OLD."source_node" IS DISTINCT FROM NEW."source_node" OR OLD."is_class_template" IS DISTINCT FROM NEW."is_class_template" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."original_template_id" IS DISTINCT FROM NEW."original_template_id" OR OLD."created_by" IS DISTINCT FROM NEW."created_by" OR OLD."generation" IS DISTINCT FROM NEW."generation" OR OLD."source_generation" IS DISTINCT FROM NEW."source_generation" OR OLD."config_digest" IS DISTINCT FROM NEW."config_digest" OR OLD."disk_bytes" IS DISTINCT FROM NEW."disk_bytes" OR OLD."storage_names" IS DISTINCT FROM NEW."storage_names" OR OLD."on_shared_storage" IS DISTINCT FROM NEW."on_shared_storage" OR OLD."linked_clones" IS DISTINCT FROM NEW."linked_clones" OR OLD."cores" IS DISTINCT FROM NEW."cores" OR OLD."memory_bytes" IS DISTINCT FROM NEW."memory_bytes" OR OLD."os_type" IS DISTINCT FROM NEW."os_type" OR OLD."tags" IS DISTINCT FROM NEW."tags" OR OLD."pool" IS DISTINCT FROM NEW."pool" OR OLD."imported" IS DISTINCT FROM NEW."imported" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."missing_since" IS DISTINCT FROM NEW."missing_since" OR OLD."copied_at" IS DISTINCT FROM NEW."copied_at" OR OLD."reopened_at" IS DISTINCT FROM NEW."reopened_at" OR OLD."built_at" IS DISTINCT FROM NEW."built_at" OR OLD."version_id" IS DISTINCT FROM NEW."version_id" OR OLD."source_cluster_id" IS DISTINCT FROM NEW."source_cluster_id") EXECUTE FUNCTION "noted_templates_template"();
CREATE OR REPLACE FUNCTION "noted_template_changes_templatechange"() RETURNS trigger LANGUAGE plpgsql AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = ''DELETE'' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES (''TemplateChange'', written."id", written."cluster_id", pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;
    CREATE OR REPLACE TRIGGER "noted_template_changes_templatechange_rows" AFTER INSERT OR DELETE ON "template_changes" FOR EACH ROW  EXECUTE FUNCTION "noted_template_changes_templatechange"();
    
CREATE OR REPLACE FUNCTION "noted_replication_runs_replicationrun"() RETURNS trigger LANGUAGE plpgsql AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = ''DELETE'' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES (''ReplicationRun'', written."id", written."cluster_id", pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;
    CREATE OR REPLACE TRIGGER "noted_replication_runs_replicationrun_rows" AFTER INSERT OR DELETE ON "replication_runs" FOR EACH ROW  EXECUTE FUNCTION "noted_replication_runs_replicationrun"();
    CREATE OR REPLACE TRIGGER "noted_replication_runs_replicationrun_update" AFTER UPDATE ON "replication_runs" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."trigger" IS DISTINCT FROM NEW."trigger" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."outcome" IS DISTINCT FROM NEW."outcome" OR OLD."request" IS DISTINCT FROM NEW."request" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."idempotency_key" IS DISTINCT FROM NEW."idempotency_key" OR OLD."steps_total" IS DISTINCT FROM NEW."steps_total" OR OLD."steps_done" IS DISTINCT FROM NEW."steps_done" OR OLD."steps_failed" IS DISTINCT FROM NEW."steps_failed" OR OLD."bytes_total" IS DISTINCT FROM NEW."bytes_total" OR OLD."bytes_done" IS DISTINCT FROM NEW."bytes_done" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."cancel_requested_at" IS DISTINCT FROM NEW."cancel_requested_at" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."started_at" IS DISTINCT FROM NEW."started_at" OR OLD."finished_at" IS DISTINCT FROM NEW."finished_at" OR OLD."bytes_per_second" IS DISTINCT FROM NEW."bytes_per_second" OR OLD."progress_at" IS DISTINCT FROM NEW."progress_at") EXECUTE FUNCTION "noted_replication_runs_replicationrun"();
CREATE OR REPLACE FUNCTION "noted_replication_steps_replicationstep"() RETURNS trigger LANGUAGE plpgsql AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = ''DELETE'' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES (''ReplicationStep'', written."id", written."cluster_id", pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;
    CREATE OR REPLACE TRIGGER "noted_replication_steps_replicationstep_rows" AFTER INSERT OR DELETE ON "replication_steps" FOR EACH ROW  EXECUTE FUNCTION "noted_replication_steps_replicationstep"();
    CREATE OR REPLACE TRIGGER "noted_replication_steps_replicationstep_update" AFTER UPDATE ON "replication_steps" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."run_id" IS DISTINCT FROM NEW."run_id" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."guest_kind" IS DISTINCT FROM NEW."guest_kind" OR OLD."phase" IS DISTINCT FROM NEW."phase" OR OLD."source_vmid" IS DISTINCT FROM NEW."source_vmid" OR OLD."source_node" IS DISTINCT FROM NEW."source_node" OR OLD."source_generation" IS DISTINCT FROM NEW."source_generation" OR OLD."copy_vmid" IS DISTINCT FROM NEW."copy_vmid" OR OLD."copy_node" IS DISTINCT FROM NEW."copy_node" OR OLD."target_node" IS DISTINCT FROM NEW."target_node" OR OLD."target_storage" IS DISTINCT FROM NEW."target_storage" OR OLD."way" IS DISTINCT FROM NEW."way" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."vmid" IS DISTINCT FROM NEW."vmid" OR OLD."token" IS DISTINCT FROM NEW."token" OR OLD."upid" IS DISTINCT FROM NEW."upid" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."replaces_vmid" IS DISTINCT FROM NEW."replaces_vmid" OR OLD."parameters" IS DISTINCT FROM NEW."parameters" OR OLD."attempts" IS DISTINCT FROM NEW."attempts" OR OLD."not_before" IS DISTINCT FROM NEW."not_before" OR OLD."bytes_total" IS DISTINCT FROM NEW."bytes_total" OR OLD."bytes_done" IS DISTINCT FROM NEW."bytes_done" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."started_at" IS DISTINCT FROM NEW."started_at" OR OLD."finished_at" IS DISTINCT FROM NEW."finished_at" OR OLD."basis" IS DISTINCT FROM NEW."basis" OR OLD."refused_at" IS DISTINCT FROM NEW."refused_at" OR OLD."bytes_per_second" IS DISTINCT FROM NEW."bytes_per_second" OR OLD."progress_at" IS DISTINCT FROM NEW."progress_at" OR OLD."error_detail" IS DISTINCT FROM NEW."error_detail" OR OLD."remote_cluster_id" IS DISTINCT FROM NEW."remote_cluster_id" OR OLD."remote_node" IS DISTINCT FROM NEW."remote_node" OR OLD."remote_upid" IS DISTINCT FROM NEW."remote_upid" OR OLD."remote_vmid" IS DISTINCT FROM NEW."remote_vmid") EXECUTE FUNCTION "noted_replication_steps_replicationstep"();
CREATE OR REPLACE FUNCTION "noted_clusters_cluster"() RETURNS trigger LANGUAGE plpgsql AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = ''DELETE'' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES (''Cluster'', written."id", written."id", pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;
    CREATE OR REPLACE TRIGGER "noted_clusters_cluster_rows" AFTER INSERT OR DELETE ON "clusters" FOR EACH ROW  EXECUTE FUNCTION "noted_clusters_cluster"();
    CREATE OR REPLACE TRIGGER "noted_clusters_cluster_update" AFTER UPDATE ON "clusters" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."host" IS DISTINCT FROM NEW."host" OR OLD."port" IS DISTINCT FROM NEW."port" OR OLD."configured" IS DISTINCT FROM NEW."configured" OR OLD."pve_name" IS DISTINCT FROM NEW."pve_name" OR OLD."version" IS DISTINCT FROM NEW."version" OR OLD."quorate" IS DISTINCT FROM NEW."quorate" OR OLD."paused" IS DISTINCT FROM NEW."paused" OR OLD."last_scan_started_at" IS DISTINCT FROM NEW."last_scan_started_at" OR OLD."last_scan_at" IS DISTINCT FROM NEW."last_scan_at" OR OLD."last_error_at" IS DISTINCT FROM NEW."last_error_at" OR OLD."last_error_code" IS DISTINCT FROM NEW."last_error_code" OR OLD."last_error_message" IS DISTINCT FROM NEW."last_error_message" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."paused_at" IS DISTINCT FROM NEW."paused_at" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."status_since" IS DISTINCT FROM NEW."status_since" OR OLD."measures" IS DISTINCT FROM NEW."measures" OR OLD."certificate_expires_at" IS DISTINCT FROM NEW."certificate_expires_at" OR OLD."paused_by" IS DISTINCT FROM NEW."paused_by" OR OLD."identity" IS DISTINCT FROM NEW."identity") EXECUTE FUNCTION "noted_clusters_cluster"();
CREATE OR REPLACE FUNCTION "noted_nodes_cluster"() RETURNS trigger LANGUAGE plpgsql AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = ''DELETE'' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES (''Cluster'', written."cluster_id", written."cluster_id", pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;
    CREATE OR REPLACE TRIGGER "noted_nodes_cluster_rows" AFTER INSERT OR DELETE ON "nodes" FOR EACH ROW  EXECUTE FUNCTION "noted_nodes_cluster"();
    CREATE OR REPLACE TRIGGER "noted_nodes_cluster_update" AFTER UPDATE ON "nodes" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."state" IS DISTINCT FROM NEW."state" OR OLD."version" IS DISTINCT FROM NEW."version" OR OLD."cpus" IS DISTINCT FROM NEW."cpus" OR OLD."memory_total" IS DISTINCT FROM NEW."memory_total" OR OLD."guests" IS DISTINCT FROM NEW."guests" OR OLD."last_error_code" IS DISTINCT FROM NEW."last_error_code" OR OLD."last_error_message" IS DISTINCT FROM NEW."last_error_message") EXECUTE FUNCTION "noted_nodes_cluster"();
CREATE OR REPLACE FUNCTION "noted_replication_policies_cluster"() RETURNS trigger LANGUAGE plpgsql AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = ''DELETE'' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES (''Cluster'', written."cluster_id", written."cluster_id", pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;
    CREATE OR REPLACE TRIGGER "noted_replication_policies_cluster_rows" AFTER INSERT OR DELETE ON "replication_policies" FOR EACH ROW  EXECUTE FUNCTION "noted_replication_policies_cluster"();
    CREATE OR REPLACE TRIGGER "noted_replication_policies_cluster_update" AFTER UPDATE ON "replication_policies" FOR EACH ROW WHEN (OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."policy" IS DISTINCT FROM NEW."policy") EXECUTE FUNCTION "noted_replication_policies_cluster"();
CREATE OR REPLACE FUNCTION "noted_families_family"() RETURNS trigger LANGUAGE plpgsql AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = ''DELETE'' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES (''Family'', written."id", NULL, pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;
    CREATE OR REPLACE TRIGGER "noted_families_family_rows" AFTER INSERT OR DELETE ON "families" FOR EACH ROW  EXECUTE FUNCTION "noted_families_family"();
    CREATE OR REPLACE TRIGGER "noted_families_family_update" AFTER UPDATE ON "families" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."spec" IS DISTINCT FROM NEW."spec" OR OLD."from_file" IS DISTINCT FROM NEW."from_file" OR OLD."place" IS DISTINCT FROM NEW."place" OR OLD."remarks" IS DISTINCT FROM NEW."remarks" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."dormant" IS DISTINCT FROM NEW."dormant") EXECUTE FUNCTION "noted_families_family"();
CREATE OR REPLACE FUNCTION "noted_family_versions_family"() RETURNS trigger LANGUAGE plpgsql AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = ''DELETE'' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES (''Family'', written."family_id", NULL, pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;
    CREATE OR REPLACE TRIGGER "noted_family_versions_family_rows" AFTER INSERT OR DELETE ON "family_versions" FOR EACH ROW  EXECUTE FUNCTION "noted_family_versions_family"();
    CREATE OR REPLACE TRIGGER "noted_family_versions_family_update" AFTER UPDATE ON "family_versions" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."family_id" IS DISTINCT FROM NEW."family_id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."appeared_at" IS DISTINCT FROM NEW."appeared_at" OR OLD."ready_since" IS DISTINCT FROM NEW."ready_since" OR OLD."retired_at" IS DISTINCT FROM NEW."retired_at" OR OLD."revoked_from" IS DISTINCT FROM NEW."revoked_from" OR OLD."revoked_reason" IS DISTINCT FROM NEW."revoked_reason" OR OLD."revoked_by" IS DISTINCT FROM NEW."revoked_by") EXECUTE FUNCTION "noted_family_versions_family"();
CREATE OR REPLACE FUNCTION "noted_family_channels_family"() RETURNS trigger LANGUAGE plpgsql AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = ''DELETE'' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES (''Family'', written."family_id", NULL, pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;
    CREATE OR REPLACE TRIGGER "noted_family_channels_family_rows" AFTER INSERT OR DELETE ON "family_channels" FOR EACH ROW  EXECUTE FUNCTION "noted_family_channels_family"();
    CREATE OR REPLACE TRIGGER "noted_family_channels_family_update" AFTER UPDATE ON "family_channels" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."family_id" IS DISTINCT FROM NEW."family_id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."version_id" IS DISTINCT FROM NEW."version_id" OR OLD."moved_at" IS DISTINCT FROM NEW."moved_at") EXECUTE FUNCTION "noted_family_channels_family"();
CREATE OR REPLACE FUNCTION "noted_clusters_placements"() RETURNS trigger LANGUAGE plpgsql AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = ''DELETE'' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES (''Placements'', written."id", written."id", pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;
    CREATE OR REPLACE TRIGGER "noted_clusters_placements_rows" AFTER INSERT OR DELETE ON "clusters" FOR EACH ROW  EXECUTE FUNCTION "noted_clusters_placements"();
    CREATE OR REPLACE TRIGGER "noted_clusters_placements_update" AFTER UPDATE ON "clusters" FOR EACH ROW WHEN (OLD."status" IS DISTINCT FROM NEW."status") EXECUTE FUNCTION "noted_clusters_placements"();
CREATE OR REPLACE FUNCTION "noted_nodes_placements"() RETURNS trigger LANGUAGE plpgsql AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = ''DELETE'' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES (''Placements'', written."cluster_id", written."cluster_id", pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;
    CREATE OR REPLACE TRIGGER "noted_nodes_placements_rows" AFTER INSERT OR DELETE ON "nodes" FOR EACH ROW  EXECUTE FUNCTION "noted_nodes_placements"();
    CREATE OR REPLACE TRIGGER "noted_nodes_placements_update" AFTER UPDATE ON "nodes" FOR EACH ROW WHEN (OLD."state" IS DISTINCT FROM NEW."state") EXECUTE FUNCTION "noted_nodes_placements"();
CREATE OR REPLACE FUNCTION "noted_storages_placements"() RETURNS trigger LANGUAGE plpgsql AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = ''DELETE'' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES (''Placements'', written."cluster_id", written."cluster_id", pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;
    CREATE OR REPLACE TRIGGER "noted_storages_placements_rows" AFTER INSERT OR DELETE ON "storages" FOR EACH ROW  EXECUTE FUNCTION "noted_storages_placements"();
    CREATE OR REPLACE TRIGGER "noted_storages_placements_update" AFTER UPDATE ON "storages" FOR EACH ROW WHEN (OLD."shared" IS DISTINCT FROM NEW."shared" OR OLD."content" IS DISTINCT FROM NEW."content" OR OLD."active" IS DISTINCT FROM NEW."active" OR OLD."enabled" IS DISTINCT FROM NEW."enabled") EXECUTE FUNCTION "noted_storages_placements"();
CREATE OR REPLACE FUNCTION "noted_replication_policies_placements"() RETURNS trigger LANGUAGE plpgsql AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = ''DELETE'' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES (''Placements'', written."cluster_id", written."cluster_id", pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;
    CREATE OR REPLACE TRIGGER "noted_replication_policies_placements_rows" AFTER INSERT OR DELETE ON "replication_policies" FOR EACH ROW  EXECUTE FUNCTION "noted_replication_policies_placements"();
    CREATE OR REPLACE TRIGGER "noted_replication_policies_placements_update" AFTER UPDATE ON "replication_policies" FOR EACH ROW WHEN (OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."policy" IS DISTINCT FROM NEW."policy") EXECUTE FUNCTION "noted_replication_policies_placements"();
CREATE OR REPLACE FUNCTION "noted_plan_verdicts_placements"() RETURNS trigger LANGUAGE plpgsql AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = ''DELETE'' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES (''Placements'', written."cluster_id", written."cluster_id", pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;
    CREATE OR REPLACE TRIGGER "noted_plan_verdicts_placements_rows" AFTER INSERT OR DELETE ON "plan_verdicts" FOR EACH ROW  EXECUTE FUNCTION "noted_plan_verdicts_placements"();
    CREATE OR REPLACE TRIGGER "noted_plan_verdicts_placements_update" AFTER UPDATE ON "plan_verdicts" FOR EACH ROW WHEN (OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."source_vmid" IS DISTINCT FROM NEW."source_vmid" OR OLD."node" IS DISTINCT FROM NEW."node" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."reason_code" IS DISTINCT FROM NEW."reason_code" OR OLD."reason" IS DISTINCT FROM NEW."reason") EXECUTE FUNCTION "noted_plan_verdicts_placements"();
CREATE OR REPLACE FUNCTION noted_tables() RETURNS trigger LANGUAGE plpgsql AS $$
    BEGIN PERFORM pg_notify(''template_hub'', ''write/'' || coalesce(TG_ARGV[0], TG_TABLE_NAME)); RETURN NULL; END $$;
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "api_tokens" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "audit_events" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "channel_moves" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "class_machines" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "classes" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "clusters" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "families" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "family_channels" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "family_versions" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "given_tags" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "hub_events" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "idempotent_results" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "leases" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "leaving_originals" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "link_states" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "loose_guests" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "nodes" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "plan_verdicts" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "replication_policies" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "replication_runs" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "replication_steps" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "servers" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "storages" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "template_changes" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "templates" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "version_clones" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "webhook_deliveries" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "webhooks" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER "noted_still_rows" AFTER INSERT OR DELETE ON "replication_runs" FOR EACH ROW  EXECUTE FUNCTION noted_tables(''replication_runs/still'');CREATE OR REPLACE TRIGGER "noted_still_update" AFTER UPDATE ON "replication_runs" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."trigger" IS DISTINCT FROM NEW."trigger" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."outcome" IS DISTINCT FROM NEW."outcome" OR OLD."request" IS DISTINCT FROM NEW."request" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."idempotency_key" IS DISTINCT FROM NEW."idempotency_key" OR OLD."steps_total" IS DISTINCT FROM NEW."steps_total" OR OLD."steps_done" IS DISTINCT FROM NEW."steps_done" OR OLD."steps_failed" IS DISTINCT FROM NEW."steps_failed" OR OLD."bytes_total" IS DISTINCT FROM NEW."bytes_total" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."cancel_requested_at" IS DISTINCT FROM NEW."cancel_requested_at" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."started_at" IS DISTINCT FROM NEW."started_at" OR OLD."finished_at" IS DISTINCT FROM NEW."finished_at") EXECUTE FUNCTION noted_tables(''replication_runs/still'');
CREATE OR REPLACE TRIGGER "noted_still_rows" AFTER INSERT OR DELETE ON "replication_steps" FOR EACH ROW  EXECUTE FUNCTION noted_tables(''replication_steps/still'');CREATE OR REPLACE TRIGGER "noted_still_update" AFTER UPDATE ON "replication_steps" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."run_id" IS DISTINCT FROM NEW."run_id" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."guest_kind" IS DISTINCT FROM NEW."guest_kind" OR OLD."phase" IS DISTINCT FROM NEW."phase" OR OLD."source_vmid" IS DISTINCT FROM NEW."source_vmid" OR OLD."source_node" IS DISTINCT FROM NEW."source_node" OR OLD."source_generation" IS DISTINCT FROM NEW."source_generation" OR OLD."copy_vmid" IS DISTINCT FROM NEW."copy_vmid" OR OLD."copy_node" IS DISTINCT FROM NEW."copy_node" OR OLD."target_node" IS DISTINCT FROM NEW."target_node" OR OLD."target_storage" IS DISTINCT FROM NEW."target_storage" OR OLD."way" IS DISTINCT FROM NEW."way" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."vmid" IS DISTINCT FROM NEW."vmid" OR OLD."token" IS DISTINCT FROM NEW."token" OR OLD."upid" IS DISTINCT FROM NEW."upid" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."replaces_vmid" IS DISTINCT FROM NEW."replaces_vmid" OR OLD."parameters" IS DISTINCT FROM NEW."parameters" OR OLD."attempts" IS DISTINCT FROM NEW."attempts" OR OLD."not_before" IS DISTINCT FROM NEW."not_before" OR OLD."bytes_total" IS DISTINCT FROM NEW."bytes_total" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."started_at" IS DISTINCT FROM NEW."started_at" OR OLD."finished_at" IS DISTINCT FROM NEW."finished_at" OR OLD."basis" IS DISTINCT FROM NEW."basis" OR OLD."refused_at" IS DISTINCT FROM NEW."refused_at" OR OLD."error_detail" IS DISTINCT FROM NEW."error_detail" OR OLD."remote_cluster_id" IS DISTINCT FROM NEW."remote_cluster_id" OR OLD."remote_node" IS DISTINCT FROM NEW."remote_node" OR OLD."remote_upid" IS DISTINCT FROM NEW."remote_upid" OR OLD."remote_vmid" IS DISTINCT FROM NEW."remote_vmid") EXECUTE FUNCTION noted_tables(''replication_steps/still'');';


CREATE TABLE public.channel_moves (
    id integer NOT NULL,
    family_id integer NOT NULL,
    channel text NOT NULL COLLATE pg_catalog."C",
    at timestamp(3) without time zone NOT NULL,
    who text COLLATE pg_catalog."C",
    from_version text COLLATE pg_catalog."C",
    to_version text COLLATE pg_catalog."C",
    reason text COLLATE pg_catalog."C"
);


CREATE SEQUENCE public.channel_moves_id_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


ALTER SEQUENCE public.channel_moves_id_seq OWNED BY public.channel_moves.id;


CREATE TABLE public.class_machines (
    id integer NOT NULL,
    class_id integer NOT NULL,
    cluster_id text COLLATE pg_catalog."C",
    role public."MachineRole" NOT NULL,
    state public."MachineState" DEFAULT 'PLANNED'::public."MachineState" NOT NULL,
    number integer,
    vmid integer,
    node text COLLATE pg_catalog."C",
    name text COLLATE pg_catalog."C",
    assigned_to text COLLATE pg_catalog."C",
    base_vmid integer,
    generation integer DEFAULT 0 NOT NULL,
    made_here boolean DEFAULT false NOT NULL,
    mac_address text COLLATE pg_catalog."C",
    legacy text COLLATE pg_catalog."C",
    created_at timestamp(3) without time zone DEFAULT CURRENT_TIMESTAMP NOT NULL,
    assigned_at timestamp(3) without time zone,
    updated_at timestamp(3) without time zone NOT NULL
);


CREATE SEQUENCE public.class_machines_id_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


ALTER SEQUENCE public.class_machines_id_seq OWNED BY public.class_machines.id;


CREATE TABLE public.classes (
    id integer NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    teacher text COLLATE pg_catalog."C",
    description text COLLATE pg_catalog."C",
    join_token text COLLATE pg_catalog."C",
    join_expires_at timestamp(3) without time zone,
    join_never_expires boolean DEFAULT false NOT NULL,
    cluster_id text COLLATE pg_catalog."C",
    source_vmid integer,
    source_template_id integer,
    pool text COLLATE pg_catalog."C",
    nodes text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    vmid_first integer,
    vmid_last integer,
    name_pattern text DEFAULT '<class>-<n>'::text NOT NULL COLLATE pg_catalog."C",
    tags text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    settings text DEFAULT '{}'::text NOT NULL COLLATE pg_catalog."C",
    state public."ClassState" DEFAULT 'DRAFT'::public."ClassState" NOT NULL,
    generation integer DEFAULT 0 NOT NULL,
    imported boolean DEFAULT false NOT NULL,
    created_at timestamp(3) without time zone DEFAULT CURRENT_TIMESTAMP NOT NULL,
    updated_at timestamp(3) without time zone NOT NULL
);


CREATE SEQUENCE public.classes_id_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


ALTER SEQUENCE public.classes_id_seq OWNED BY public.classes.id;


CREATE TABLE public.clusters (
    id text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    host text NOT NULL COLLATE pg_catalog."C",
    port integer DEFAULT 8006 NOT NULL,
    configured boolean DEFAULT true NOT NULL,
    pve_name text COLLATE pg_catalog."C",
    version text COLLATE pg_catalog."C",
    quorate boolean,
    paused boolean DEFAULT false NOT NULL,
    last_scan_started_at timestamp(3) without time zone,
    last_scan_at timestamp(3) without time zone,
    last_error_at timestamp(3) without time zone,
    last_error_code text COLLATE pg_catalog."C",
    last_error_message text COLLATE pg_catalog."C",
    created_at timestamp(3) without time zone DEFAULT CURRENT_TIMESTAMP NOT NULL,
    updated_at timestamp(3) without time zone NOT NULL,
    paused_at timestamp(3) without time zone,
    status public."ClusterStatus" DEFAULT 'NEVER_SCANNED'::public."ClusterStatus" NOT NULL,
    status_since timestamp(3) without time zone,
    measures jsonb DEFAULT '{}'::jsonb NOT NULL,
    certificate_expires_at timestamp(3) without time zone,
    paused_by text COLLATE pg_catalog."C",
    identity text COLLATE pg_catalog."C"
);


CREATE TABLE public.families (
    id integer NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    spec text NOT NULL COLLATE pg_catalog."C",
    from_file boolean DEFAULT false NOT NULL,
    place integer DEFAULT 0 NOT NULL,
    remarks text DEFAULT '[]'::text NOT NULL COLLATE pg_catalog."C",
    created_at timestamp(3) without time zone DEFAULT CURRENT_TIMESTAMP NOT NULL,
    updated_at timestamp(3) without time zone NOT NULL,
    dormant boolean DEFAULT false NOT NULL
);


CREATE SEQUENCE public.families_id_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


ALTER SEQUENCE public.families_id_seq OWNED BY public.families.id;


CREATE TABLE public.family_channels (
    id integer NOT NULL,
    family_id integer NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    version_id integer,
    moved_at timestamp(3) without time zone NOT NULL
);


CREATE SEQUENCE public.family_channels_id_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


ALTER SEQUENCE public.family_channels_id_seq OWNED BY public.family_channels.id;


CREATE TABLE public.family_versions (
    id integer NOT NULL,
    family_id integer NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    appeared_at timestamp(3) without time zone NOT NULL,
    ready_since timestamp(3) without time zone,
    retired_at timestamp(3) without time zone,
    revoked_from timestamp(3) without time zone,
    revoked_reason text COLLATE pg_catalog."C",
    revoked_by text COLLATE pg_catalog."C"
);


CREATE SEQUENCE public.family_versions_id_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


ALTER SEQUENCE public.family_versions_id_seq OWNED BY public.family_versions.id;


CREATE TABLE public.given_tags (
    cluster_id text NOT NULL COLLATE pg_catalog."C",
    vmid integer NOT NULL,
    generation text NOT NULL COLLATE pg_catalog."C",
    wanted text COLLATE pg_catalog."C",
    channels text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    failures integer DEFAULT 0 NOT NULL,
    error_code text COLLATE pg_catalog."C",
    error_message text COLLATE pg_catalog."C",
    retry_at timestamp(3) without time zone,
    family text COLLATE pg_catalog."C"
);


CREATE TABLE public.hub_events (
    id integer NOT NULL,
    at timestamp(3) without time zone NOT NULL,
    kind public."HubEventKind" NOT NULL,
    cluster_id text COLLATE pg_catalog."C",
    run_id integer,
    outcome public."RunOutcome",
    code text COLLATE pg_catalog."C",
    message text COLLATE pg_catalog."C",
    channel text COLLATE pg_catalog."C",
    family text COLLATE pg_catalog."C",
    version text COLLATE pg_catalog."C"
);


CREATE SEQUENCE public.hub_events_id_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


ALTER SEQUENCE public.hub_events_id_seq OWNED BY public.hub_events.id;


CREATE TABLE public.idempotent_results (
    key text NOT NULL COLLATE pg_catalog."C",
    mutation text NOT NULL COLLATE pg_catalog."C",
    input_hash text NOT NULL COLLATE pg_catalog."C",
    result text NOT NULL COLLATE pg_catalog."C",
    created_at timestamp(3) without time zone DEFAULT CURRENT_TIMESTAMP NOT NULL
);


CREATE TABLE public.leases (
    name text NOT NULL COLLATE pg_catalog."C",
    owner text NOT NULL COLLATE pg_catalog."C",
    fence integer DEFAULT 0 NOT NULL,
    expires_at timestamp(3) without time zone NOT NULL
);


CREATE TABLE public.leaving_originals (
    template_id integer NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    generation text NOT NULL COLLATE pg_catalog."C",
    since timestamp(3) without time zone NOT NULL
);


CREATE TABLE public.link_states (
    from_id text NOT NULL COLLATE pg_catalog."C",
    to_id text NOT NULL COLLATE pg_catalog."C",
    rules text COLLATE pg_catalog."C",
    stored_at timestamp(3) without time zone,
    last_turn_at timestamp(3) without time zone
);


CREATE TABLE public.loose_guests (
    id integer NOT NULL,
    cluster_id text NOT NULL COLLATE pg_catalog."C",
    vmid integer NOT NULL,
    kind public."GuestKind" NOT NULL,
    node text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    role public."LooseGuestRole" NOT NULL,
    state public."LooseGuestState" NOT NULL,
    class_id integer,
    number integer,
    base_vmid integer,
    half_made boolean DEFAULT false NOT NULL,
    reason_code text COLLATE pg_catalog."C",
    reason text COLLATE pg_catalog."C",
    since timestamp(3) without time zone NOT NULL,
    looked_at timestamp(3) without time zone NOT NULL
);


CREATE SEQUENCE public.loose_guests_id_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


ALTER SEQUENCE public.loose_guests_id_seq OWNED BY public.loose_guests.id;


CREATE TABLE public.nodes (
    id integer NOT NULL,
    cluster_id text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    state public."NodeState" DEFAULT 'UNKNOWN'::public."NodeState" NOT NULL,
    version text COLLATE pg_catalog."C",
    cpus integer,
    memory_total bigint,
    guests integer,
    last_error_code text COLLATE pg_catalog."C",
    last_error_message text COLLATE pg_catalog."C"
);


CREATE SEQUENCE public.nodes_id_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


ALTER SEQUENCE public.nodes_id_seq OWNED BY public.nodes.id;


CREATE TABLE public.plan_verdicts (
    cluster_id text NOT NULL COLLATE pg_catalog."C",
    source_vmid integer NOT NULL,
    node text NOT NULL COLLATE pg_catalog."C",
    status public."PlanVerdictStatus" NOT NULL,
    reason_code text NOT NULL COLLATE pg_catalog."C",
    reason text NOT NULL COLLATE pg_catalog."C"
);


CREATE TABLE public.replication_policies (
    cluster_id text NOT NULL COLLATE pg_catalog."C",
    policy text NOT NULL COLLATE pg_catalog."C",
    updated_at timestamp(3) without time zone NOT NULL
);


CREATE TABLE public.replication_runs (
    id integer NOT NULL,
    kind public."RunKind" DEFAULT 'REPLICATION'::public."RunKind" NOT NULL,
    cluster_id text NOT NULL COLLATE pg_catalog."C",
    trigger public."RunTrigger" NOT NULL,
    status public."RunStatus" DEFAULT 'QUEUED'::public."RunStatus" NOT NULL,
    outcome public."RunOutcome",
    request text DEFAULT '{}'::text NOT NULL COLLATE pg_catalog."C",
    class_id integer,
    idempotency_key text COLLATE pg_catalog."C",
    steps_total integer DEFAULT 0 NOT NULL,
    steps_done integer DEFAULT 0 NOT NULL,
    steps_failed integer DEFAULT 0 NOT NULL,
    bytes_total bigint DEFAULT 0 NOT NULL,
    bytes_done bigint DEFAULT 0 NOT NULL,
    error_code text COLLATE pg_catalog."C",
    error_message text COLLATE pg_catalog."C",
    cancel_requested_at timestamp(3) without time zone,
    created_at timestamp(3) without time zone DEFAULT CURRENT_TIMESTAMP NOT NULL,
    started_at timestamp(3) without time zone,
    finished_at timestamp(3) without time zone,
    updated_at timestamp(3) without time zone NOT NULL,
    bytes_per_second double precision,
    progress_at timestamp(3) without time zone
);


CREATE SEQUENCE public.replication_runs_id_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


ALTER SEQUENCE public.replication_runs_id_seq OWNED BY public.replication_runs.id;


CREATE TABLE public.replication_steps (
    id integer NOT NULL,
    run_id integer NOT NULL,
    cluster_id text NOT NULL COLLATE pg_catalog."C",
    kind public."StepKind" DEFAULT 'REPLICA'::public."StepKind" NOT NULL,
    guest_kind public."GuestKind" DEFAULT 'QEMU'::public."GuestKind" NOT NULL,
    phase public."StepPhase" DEFAULT 'PLANNED'::public."StepPhase" NOT NULL,
    source_vmid integer NOT NULL,
    source_node text COLLATE pg_catalog."C",
    source_generation text COLLATE pg_catalog."C",
    copy_vmid integer,
    copy_node text COLLATE pg_catalog."C",
    target_node text NOT NULL COLLATE pg_catalog."C",
    target_storage text COLLATE pg_catalog."C",
    way text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    vmid integer,
    token text NOT NULL COLLATE pg_catalog."C",
    upid text COLLATE pg_catalog."C",
    class_id integer,
    replaces_vmid integer,
    parameters text DEFAULT '{}'::text NOT NULL COLLATE pg_catalog."C",
    attempts integer DEFAULT 0 NOT NULL,
    not_before timestamp(3) without time zone,
    bytes_total bigint DEFAULT 0 NOT NULL,
    bytes_done bigint DEFAULT 0 NOT NULL,
    error_code text COLLATE pg_catalog."C",
    error_message text COLLATE pg_catalog."C",
    created_at timestamp(3) without time zone DEFAULT CURRENT_TIMESTAMP NOT NULL,
    started_at timestamp(3) without time zone,
    finished_at timestamp(3) without time zone,
    updated_at timestamp(3) without time zone NOT NULL,
    basis text COLLATE pg_catalog."C",
    refused_at timestamp(3) without time zone,
    bytes_per_second double precision,
    progress_at timestamp(3) without time zone,
    error_detail text COLLATE pg_catalog."C",
    remote_cluster_id text COLLATE pg_catalog."C",
    remote_node text COLLATE pg_catalog."C",
    remote_upid text COLLATE pg_catalog."C",
    remote_vmid integer
);


CREATE SEQUENCE public.replication_steps_id_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


ALTER SEQUENCE public.replication_steps_id_seq OWNED BY public.replication_steps.id;


CREATE TABLE public.servers (
    owner text NOT NULL COLLATE pg_catalog."C",
    cluster_ids text NOT NULL COLLATE pg_catalog."C",
    started_at timestamp(3) without time zone NOT NULL,
    expires_at timestamp(3) without time zone NOT NULL,
    families text DEFAULT '[]'::text NOT NULL COLLATE pg_catalog."C"
);


CREATE TABLE public.storages (
    id integer NOT NULL,
    cluster_id text NOT NULL COLLATE pg_catalog."C",
    node text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    type text NOT NULL COLLATE pg_catalog."C",
    shared boolean NOT NULL,
    content text NOT NULL COLLATE pg_catalog."C",
    active boolean NOT NULL,
    enabled boolean NOT NULL
);


CREATE SEQUENCE public.storages_id_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


ALTER SEQUENCE public.storages_id_seq OWNED BY public.storages.id;


CREATE TABLE public.template_changes (
    id integer NOT NULL,
    at timestamp(3) without time zone NOT NULL,
    kind public."ChangeKind" NOT NULL,
    template_id integer,
    cluster_id text COLLATE pg_catalog."C",
    vmid integer NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    node text COLLATE pg_catalog."C",
    from_node text COLLATE pg_catalog."C",
    run_id integer,
    detail text COLLATE pg_catalog."C"
);


CREATE SEQUENCE public.template_changes_id_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


ALTER SEQUENCE public.template_changes_id_seq OWNED BY public.template_changes.id;


CREATE TABLE public.templates (
    id integer NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    proxmox_vmid integer NOT NULL,
    cluster_ip text COLLATE pg_catalog."C",
    cluster_id text COLLATE pg_catalog."C",
    node text COLLATE pg_catalog."C",
    kind public."GuestKind" DEFAULT 'QEMU'::public."GuestKind" NOT NULL,
    state public."TemplateState" DEFAULT 'PRESENT'::public."TemplateState" NOT NULL,
    is_replica boolean DEFAULT false NOT NULL,
    source_vmid integer,
    source_node text COLLATE pg_catalog."C",
    is_class_template boolean DEFAULT false NOT NULL,
    class_id integer,
    original_template_id integer,
    created_by text COLLATE pg_catalog."C",
    generation text COLLATE pg_catalog."C",
    source_generation text COLLATE pg_catalog."C",
    config_digest text COLLATE pg_catalog."C",
    disk_bytes bigint,
    storage_names text COLLATE pg_catalog."C",
    on_shared_storage boolean,
    linked_clones boolean,
    cores integer,
    memory_bytes bigint,
    os_type text COLLATE pg_catalog."C",
    tags text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    pool text COLLATE pg_catalog."C",
    imported boolean DEFAULT false NOT NULL,
    created_at timestamp(3) without time zone DEFAULT CURRENT_TIMESTAMP NOT NULL,
    updated_at timestamp(3) without time zone NOT NULL,
    last_verified_at timestamp(3) without time zone,
    missing_since timestamp(3) without time zone,
    copied_at timestamp(3) without time zone,
    reopened_at timestamp(3) without time zone,
    built_at timestamp(3) without time zone,
    version_id integer,
    source_cluster_id text COLLATE pg_catalog."C"
);


CREATE SEQUENCE public.templates_id_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


ALTER SEQUENCE public.templates_id_seq OWNED BY public.templates.id;


CREATE TABLE public.version_clones (
    version_id integer NOT NULL,
    cluster_id text NOT NULL COLLATE pg_catalog."C",
    vmid integer NOT NULL,
    node text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    linked boolean NOT NULL
);


CREATE TABLE public.webhook_deliveries (
    id integer NOT NULL,
    webhook_id integer NOT NULL,
    change_id integer NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    not_before timestamp(3) without time zone,
    delivered_at timestamp(3) without time zone,
    failed_at timestamp(3) without time zone,
    last_status integer,
    last_error text COLLATE pg_catalog."C",
    created_at timestamp(3) without time zone DEFAULT CURRENT_TIMESTAMP NOT NULL,
    event_id integer DEFAULT 0 NOT NULL
);


CREATE SEQUENCE public.webhook_deliveries_id_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


ALTER SEQUENCE public.webhook_deliveries_id_seq OWNED BY public.webhook_deliveries.id;


CREATE TABLE public.webhooks (
    id integer NOT NULL,
    url text NOT NULL COLLATE pg_catalog."C",
    secret text NOT NULL COLLATE pg_catalog."C",
    kinds text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    cluster_id text COLLATE pg_catalog."C",
    active boolean DEFAULT true NOT NULL,
    cursor integer DEFAULT 0 NOT NULL,
    created_at timestamp(3) without time zone DEFAULT CURRENT_TIMESTAMP NOT NULL,
    updated_at timestamp(3) without time zone NOT NULL,
    event_cursor integer DEFAULT 0 NOT NULL,
    events text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C"
);


CREATE SEQUENCE public.webhooks_id_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


ALTER SEQUENCE public.webhooks_id_seq OWNED BY public.webhooks.id;


ALTER TABLE ONLY public.api_tokens ALTER COLUMN id SET DEFAULT nextval('public.api_tokens_id_seq'::regclass);


ALTER TABLE ONLY public.audit_events ALTER COLUMN id SET DEFAULT nextval('public.audit_events_id_seq'::regclass);


ALTER TABLE ONLY public.channel_moves ALTER COLUMN id SET DEFAULT nextval('public.channel_moves_id_seq'::regclass);


ALTER TABLE ONLY public.class_machines ALTER COLUMN id SET DEFAULT nextval('public.class_machines_id_seq'::regclass);


ALTER TABLE ONLY public.classes ALTER COLUMN id SET DEFAULT nextval('public.classes_id_seq'::regclass);


ALTER TABLE ONLY public.families ALTER COLUMN id SET DEFAULT nextval('public.families_id_seq'::regclass);


ALTER TABLE ONLY public.family_channels ALTER COLUMN id SET DEFAULT nextval('public.family_channels_id_seq'::regclass);


ALTER TABLE ONLY public.family_versions ALTER COLUMN id SET DEFAULT nextval('public.family_versions_id_seq'::regclass);


ALTER TABLE ONLY public.hub_events ALTER COLUMN id SET DEFAULT nextval('public.hub_events_id_seq'::regclass);


ALTER TABLE ONLY public.loose_guests ALTER COLUMN id SET DEFAULT nextval('public.loose_guests_id_seq'::regclass);


ALTER TABLE ONLY public.nodes ALTER COLUMN id SET DEFAULT nextval('public.nodes_id_seq'::regclass);


ALTER TABLE ONLY public.replication_runs ALTER COLUMN id SET DEFAULT nextval('public.replication_runs_id_seq'::regclass);


ALTER TABLE ONLY public.replication_steps ALTER COLUMN id SET DEFAULT nextval('public.replication_steps_id_seq'::regclass);


ALTER TABLE ONLY public.storages ALTER COLUMN id SET DEFAULT nextval('public.storages_id_seq'::regclass);


ALTER TABLE ONLY public.template_changes ALTER COLUMN id SET DEFAULT nextval('public.template_changes_id_seq'::regclass);


ALTER TABLE ONLY public.templates ALTER COLUMN id SET DEFAULT nextval('public.templates_id_seq'::regclass);


ALTER TABLE ONLY public.webhook_deliveries ALTER COLUMN id SET DEFAULT nextval('public.webhook_deliveries_id_seq'::regclass);


ALTER TABLE ONLY public.webhooks ALTER COLUMN id SET DEFAULT nextval('public.webhooks_id_seq'::regclass);


INSERT INTO public._prisma_migrations VALUES ('72cdf9e1-015b-42c7-9bce-26ff74b345ca', '5459478fd516199cdd222750e657545720d2841d4c2b100120af3ffb2ad82192', '2027-01-08 15:50:20.557451', '20261123004328_initial', NULL, NULL, '2027-01-08 15:50:20.557451', 1);
INSERT INTO public._prisma_migrations VALUES ('23780b10-d1b1-4787-b83f-4bca7a85ad08', '66afb187cc08fc6dbca78b17f30de91c525604dda9bb3040319b060fad092537', '2027-01-08 15:50:20.557451', '20261123014934_webhooks', NULL, NULL, '2027-01-08 15:50:20.557451', 1);
INSERT INTO public._prisma_migrations VALUES ('e97579c2-55a9-48c3-9d1c-a42c787a3764', '56c647847ee88e13574ce8a3199f590b14f0a6b49e9cedeab7bf576aa9ff07a9', '2027-01-08 15:50:20.557451', '20261127224637_refusals', NULL, NULL, '2027-01-08 15:50:20.557451', 1);
INSERT INTO public._prisma_migrations VALUES ('5e7d8e43-3dd7-4efb-bea2-71f1db2608f2', '5522942c952cc36d1cb4562632f315ddedd2b35bd133f0725b98877b29e163a4', '2027-01-08 15:50:20.557451', '20261127225128_true_progress', NULL, NULL, '2027-01-08 15:50:20.557451', 1);
INSERT INTO public._prisma_migrations VALUES ('6ea08230-4b19-49c6-aa2c-a56cbb68d025', 'a61fdf9d401cce8e835958350c325b8b59214bde81ac645320558b898d05a097', '2027-01-08 15:50:20.557451', '20261127232815_loose_guests', NULL, NULL, '2027-01-08 15:50:20.557451', 1);
INSERT INTO public._prisma_migrations VALUES ('b1f67a4c-4e98-4b73-ba28-1051cba76d25', '161069070db83eac907863d389915ee57e242d0657012aea8f33f25a30a39bdb', '2027-01-08 15:50:20.557451', '20261128010619_indexes_without_statistics', NULL, NULL, '2027-01-08 15:50:20.557451', 1);
INSERT INTO public._prisma_migrations VALUES ('7122d0cb-b9de-43f9-9f31-38f00057143c', 'd6e9cf1c5d60b45e2f03fb3100c1128472aeb384deac162f62940559450d9b6a', '2027-01-08 15:50:20.557451', '20261128053136_cluster_status', NULL, NULL, '2027-01-08 15:50:20.557451', 1);
INSERT INTO public._prisma_migrations VALUES ('3370396b-6dae-44f3-80be-2e3864756377', 'c4d60e065ae2350b3a1e4713e58ef606c1a8d3ddb5903c2f64229d952e555ffd', '2027-01-08 15:50:20.557451', '20261128054923_hub_events', NULL, NULL, '2027-01-08 15:50:20.557451', 1);
INSERT INTO public._prisma_migrations VALUES ('6ab6b47b-a840-46a3-bbcd-c0256338a2fc', 'ac7949c8eeb8d2ad95398b4c7a82257e83c6d40c5e1fe19134627a1637a5d560', '2027-01-08 15:50:20.557451', '20261128060131_api_tokens', NULL, NULL, '2027-01-08 15:50:20.557451', 1);
INSERT INTO public._prisma_migrations VALUES ('9b413eb5-79a2-4330-bcb7-81b1f33a6932', 'e664ccb44af68c52a8b4eca64de44b632fd76d612772d2d680c50d0223c918f4', '2027-01-08 15:50:20.557451', '20261128060946_audit_events', NULL, NULL, '2027-01-08 15:50:20.557451', 1);
INSERT INTO public._prisma_migrations VALUES ('69205fd3-fd98-4359-ad4f-f79b1525a88b', '316a95908abce0533a894353c3d3347e54d7582655059695a0134b372b311bde', '2027-01-08 15:50:20.557451', '20261218163716_plan_verdicts', NULL, NULL, '2027-01-08 15:50:20.557451', 1);
INSERT INTO public._prisma_migrations VALUES ('35e08e3c-0e68-4dd1-9999-405113763270', '29f82bd9e83789085e927f97291cfca9073112383c1254488968bea1f72778be', '2027-01-08 15:50:20.557451', '20261218173603_replicas_by_node', NULL, NULL, '2027-01-08 15:50:20.557451', 1);
INSERT INTO public._prisma_migrations VALUES ('cb197ae1-1ab1-4da9-931e-28b79502ccc9', 'debf86ac67a0cd89a9900d67767ade5b309f046750613e6239ca50ef7f0f68d5', '2027-01-08 15:50:20.557451', '20261218173616_families', NULL, NULL, '2027-01-08 15:50:20.557451', 1);
INSERT INTO public._prisma_migrations VALUES ('ec415d3a-d627-4c96-b824-08766fffab8b', 'fbd2d3bba402e690a63771a14c8342f9149d74b32bf034fae10cc6395d9e2e35', '2027-01-08 15:50:20.557451', '20261221040054_originals_and_clones', NULL, NULL, '2027-01-08 15:50:20.557451', 1);
INSERT INTO public._prisma_migrations VALUES ('fdcb5abf-a131-42bd-b4c8-6a03ab528cb3', '1c0d527fa79fa363504fcb0c489ec2856269f20bfd750eff7062b80756b866c4', '2027-01-08 15:50:20.557451', '20261221040106_given_tags', NULL, NULL, '2027-01-08 15:50:20.557451', 1);
INSERT INTO public._prisma_migrations VALUES ('0c59d6a7-31a5-4cfd-a01c-55abd8a66801', '2d3d0686b58a49efca4e19ea49e611eeb9a924777931f1b1481ef10b7adef671', '2027-01-08 15:50:20.557451', '20261221040239_links', NULL, NULL, '2027-01-08 15:50:20.557451', 1);
INSERT INTO public._prisma_migrations VALUES ('9afe7c85-fd9e-495b-bd04-602e6da28b53', 'be4c43be88cf66e8796bd4fae47f2c7d6f604836c6d09dcb6460915cfca8c936', '2027-01-08 15:50:20.557451', '20261221041811_measures', NULL, NULL, '2027-01-08 15:50:20.557451', 1);
INSERT INTO public._prisma_migrations VALUES ('2b74de1d-0a53-409a-9676-ca8cbcc85f6b', 'ca54387ba096fb8814cf803b00cae3eeb8c888a27fd6e2c5082f94da0e72a392', '2027-01-08 15:50:20.557451', '20261221042653_servers', NULL, NULL, '2027-01-08 15:50:20.557451', 1);
INSERT INTO public._prisma_migrations VALUES ('f2a5d0e1-1f58-475b-b7dd-9e7b4e7c39c0', '318e9ad22c853e5ae798cc88409f0697fada340ebff01404bfbbdfff45020bed', '2027-01-08 15:50:20.557451', '20261221071602_link_states', NULL, NULL, '2027-01-08 15:50:20.557451', 1);
INSERT INTO public._prisma_migrations VALUES ('94f59fcb-4267-4fab-a770-66d1f1d5100b', '9d3b5b50a78951deae1e07cc0e98b0d542bcf5572125c4a2000333ac726f1f93', '2027-01-08 15:50:20.557451', '20261221134817_cluster_facts', NULL, NULL, '2027-01-08 15:50:20.557451', 1);
INSERT INTO public._prisma_migrations VALUES ('5cdb905f-853f-47a0-98aa-2c2910c69330', 'f5a89ce7286f3838780cef6467c66fdbebb1ad473a6372a25b305f80d9b01839', '2027-01-08 15:50:20.557451', '20261223161121_cluster_identity', NULL, NULL, '2027-01-08 15:50:20.557451', 1);
INSERT INTO public._prisma_migrations VALUES ('691f1083-ddb6-4f89-ab1d-4538aff3b504', '0e73979536dcdbc445cd7d1c7a150c1df0029f274f0b99ebc9d16172567f2976', '2027-01-08 15:50:20.557451', '20261223161358_named_by_servers', NULL, NULL, '2027-01-08 15:50:20.557451', 1);
INSERT INTO public._prisma_migrations VALUES ('3711c634-db75-4867-8c70-90f11aab441c', '38f6a3f4e9b45a958b36fe413126549a588d67dadf15508aedbb93da2734e685', '2027-01-08 15:50:20.557451', '20261223162000_texts_by_code_point', NULL, NULL, '2027-01-08 15:50:20.557451', 1);
INSERT INTO public._prisma_migrations VALUES ('3ba1ef45-69d5-4f79-9f50-5630720ca5da', 'c2c24073619cd0358e16d6f251b7e9005f621b45c42cd388fd77b3550f1e27f6', '2027-01-08 15:50:20.557451', '20261223165136_templates_by_cluster', NULL, NULL, '2027-01-08 15:50:20.557451', 1);


INSERT INTO public.api_tokens VALUES (1, 'ci', 'OPERATOR', '["alpha"]', '212654817a12673536bde38b9e5c2bde634f967c467c2a2b39861a19c333c6dd', '2027-01-08 15:50:49.401', '2027-01-09 15:50:49.382', NULL, NULL, NULL);


INSERT INTO public.audit_events VALUES (1, '2027-01-08 15:50:41.191', 'anyone', NULL, 'ADMIN', '127.0.0.1', 'createWebhook', '{"secret":"***","url":"http://127.0.0.1:40553/"}', 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (2, '2027-01-08 15:50:41.244', 'anyone', NULL, 'ADMIN', '127.0.0.1', 'setReplicationPolicy', '{"clusterId":"alpha","dryRun":false,"policy":{"bandwidthLimit":512000,"limits":{"perCluster":3},"outdated":"keep","sameName":"one"}}', 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (3, '2027-01-08 15:50:41.356', 'anyone', NULL, 'ADMIN', '127.0.0.1', 'createClass', '{"clusterId":"alpha","dryRun":false,"name":"Rust","sourceVmid":9000,"students":2}', 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (4, '2027-01-08 15:50:41.528', 'anyone', NULL, 'ADMIN', '127.0.0.1', 'deployClass', '{"classId":1,"dryRun":false,"idempotencyKey":"deployment"}', 'DONE', NULL, 4, 1);
INSERT INTO public.audit_events VALUES (5, '2027-01-08 15:50:44.954', 'anyone', NULL, 'ADMIN', '127.0.0.1', 'promoteVersion', '{"channel":"stable","family":"ubuntu","reason":"Tests passed","version":"24.04"}', 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (6, '2027-01-08 15:50:46.401', 'anyone', NULL, 'ADMIN', '127.0.0.1', 'saveFamily', '{"rules":"{\"name\":\"alpine\",\"originals\":{\"names\":[\"alpine-*\"]},\"version\":{\"pattern\":\"alpine-(?<version>.+)\",\"order\":\"NUMBER\"}}"}', 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (7, '2027-01-08 15:50:46.459', 'anyone', NULL, 'ADMIN', '127.0.0.1', 'setLinkRules', '{"dryRun":false,"fromClusterId":"alpha","rules":{"atOnce":2,"bandwidthLimit":51200,"templates":{"include":{"names":["alpine-*"]}}},"toClusterId":"beta"}', 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (8, '2027-01-08 15:50:46.48', 'anyone', NULL, 'ADMIN', '127.0.0.1', 'revokeVersion', '{"family":"debian","reason":"Vulnerable","version":"12"}', 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (9, '2027-01-08 15:50:47.942', 'anyone', NULL, 'ADMIN', '127.0.0.1', 'replicate', '{"dryRun":false,"retry":false}', 'DONE', NULL, 5, 1);
INSERT INTO public.audit_events VALUES (10, '2027-01-08 15:50:49.392', 'anyone', NULL, 'ADMIN', '127.0.0.1', 'createToken', '{"clusterIds":["alpha"],"expiresAt":"2027-01-09T15:50:49.382Z","name":"ci","role":"OPERATOR"}', 'DONE', NULL, NULL, 1);


INSERT INTO public.changed_rows VALUES ('Feed', '9b5b2989d959', NULL, '0');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '3', 'alpha', '793');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '6', 'alpha', '793');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '1', 'beta', '796');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '7', 'beta', '796');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '6', 'alpha', '801');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '8', 'alpha', '801');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '8', 'alpha', '805');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '9', 'alpha', '805');
INSERT INTO public.changed_rows VALUES ('Placements', 'beta', 'beta', '740');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '1', 'alpha', '741');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '2', 'alpha', '741');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '3', 'alpha', '741');
INSERT INTO public.changed_rows VALUES ('Template', '4', 'beta', '740');
INSERT INTO public.changed_rows VALUES ('Template', '5', 'beta', '740');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '4', 'beta', '740');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '5', 'beta', '740');
INSERT INTO public.changed_rows VALUES ('Template', '1', 'alpha', '742');
INSERT INTO public.changed_rows VALUES ('Template', '2', 'alpha', '742');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '2', 'beta', '819');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '10', 'beta', '819');
INSERT INTO public.changed_rows VALUES ('Template', '10', 'beta', '820');
INSERT INTO public.changed_rows VALUES ('Template', '7', 'beta', '820');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '2', 'beta', '822');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '4', 'alpha', '836');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '11', 'alpha', '836');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '7', 'alpha', '840');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '12', 'alpha', '840');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '5', 'alpha', '855');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '13', 'alpha', '855');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '9', 'alpha', '859');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '14', 'beta', '859');
INSERT INTO public.changed_rows VALUES ('Template', '8', 'alpha', '864');
INSERT INTO public.changed_rows VALUES ('Template', '6', 'alpha', '864');
INSERT INTO public.changed_rows VALUES ('Template', '9', 'alpha', '864');
INSERT INTO public.changed_rows VALUES ('Template', '11', 'alpha', '864');
INSERT INTO public.changed_rows VALUES ('Template', '12', 'alpha', '864');
INSERT INTO public.changed_rows VALUES ('Template', '13', 'alpha', '864');
INSERT INTO public.changed_rows VALUES ('Cluster', 'beta', 'beta', '986');
INSERT INTO public.changed_rows VALUES ('Template', '3', 'alpha', '964');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '1', 'alpha', '868');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '10', 'beta', '881');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '15', 'beta', '881');
INSERT INTO public.changed_rows VALUES ('Template', '15', 'beta', '882');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '3', 'beta', '884');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '12', 'alpha', '922');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '16', 'alpha', '922');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '15', 'alpha', '928');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '11', 'alpha', '933');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '17', 'alpha', '933');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '14', 'alpha', '944');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '13', 'alpha', '947');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '4', 'alpha', '948');
INSERT INTO public.changed_rows VALUES ('Family', '2', NULL, '960');
INSERT INTO public.changed_rows VALUES ('Family', '3', NULL, '964');
INSERT INTO public.changed_rows VALUES ('Template', '14', 'beta', '964');
INSERT INTO public.changed_rows VALUES ('Family', '1', NULL, '971');
INSERT INTO public.changed_rows VALUES ('Cluster', 'alpha', 'alpha', '987');
INSERT INTO public.changed_rows VALUES ('Template', '16', 'alpha', '987');
INSERT INTO public.changed_rows VALUES ('Template', '17', 'alpha', '987');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '6', 'beta', '991');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '5', 'alpha', '997');
INSERT INTO public.changed_rows VALUES ('Placements', 'alpha', 'alpha', '996');


INSERT INTO public.channel_moves VALUES (1, 1, 'latest', '2027-01-08 15:50:38.185', NULL, NULL, '12', NULL);
INSERT INTO public.channel_moves VALUES (2, 2, 'latest', '2027-01-08 15:50:38.185', NULL, NULL, '24.04', NULL);
INSERT INTO public.channel_moves VALUES (3, 2, 'stable', '2027-01-08 15:50:44.956', 'anyone', NULL, '24.04', 'Tests passed');
INSERT INTO public.channel_moves VALUES (4, 3, 'latest', '2027-01-08 15:50:46.416', NULL, NULL, '3.20', NULL);
INSERT INTO public.channel_moves VALUES (5, 1, 'latest', '2027-01-08 15:50:46.496', NULL, '12', NULL, NULL);


INSERT INTO public.class_machines VALUES (3, 1, 'alpha', 'STUDENT', 'PRESENT', 2, 10002, 'alpha2', 'Rust-2', NULL, 10000, 1, true, NULL, NULL, '2027-01-08 15:50:42.038', NULL, '2027-01-08 15:50:42.836');
INSERT INTO public.class_machines VALUES (2, 1, 'alpha', 'STUDENT', 'PRESENT', 1, 10004, 'alpha1', 'Rust-1', NULL, 10001, 1, true, NULL, NULL, '2027-01-08 15:50:42.032', NULL, '2027-01-08 15:50:43.247');
INSERT INTO public.class_machines VALUES (1, 1, 'alpha', 'TEACHER', 'PRESENT', NULL, 10003, 'alpha1', 'Rust-teacher', NULL, NULL, 1, true, NULL, NULL, '2027-01-08 15:50:42.027', NULL, '2027-01-08 15:50:43.548');


INSERT INTO public.classes VALUES (1, 'Rust', NULL, NULL, NULL, NULL, false, 'alpha', 9000, NULL, NULL, '', 10000, 10099, '<class>-<n>', '', '{"students":2,"teacherMachine":true,"start":false,"allowFullClones":false}', 'READY', 1, false, '2027-01-08 15:50:41.494', '2027-01-08 15:50:43.599');


INSERT INTO public.clusters VALUES ('beta', 'beta', '127.0.0.2', 33917, true, 'beta', '9.2.11', true, false, '2027-01-08 15:50:47.993', '2027-01-08 15:50:48.126', NULL, NULL, NULL, '2027-01-08 15:50:23.284', '2027-01-08 15:50:48.137', NULL, 'DEGRADED', '2027-01-08 15:50:27.73', '{"beta1": {"used": 11453246122, "seenAt": "2027-01-08T15:50:47.993Z"}, "beta2": {"used": 11453246122, "seenAt": "2027-01-08T15:50:47.993Z"}, "beta1/ceph": {"total": 21990232555520, "seenAt": "2027-01-08T15:50:47.993Z", "available": 17568144293888}, "beta2/ceph": {"total": 21990232555520, "seenAt": "2027-01-08T15:50:47.993Z", "available": 17568144293888}, "beta3/ceph": {"seenAt": "2027-01-08T15:50:47.993Z"}, "beta1/local": {"total": 214748364800, "seenAt": "2027-01-08T15:50:47.993Z", "available": 191700664320}, "beta2/local": {"total": 214748364800, "seenAt": "2027-01-08T15:50:47.993Z", "available": 191700664320}, "beta3/local": {"seenAt": "2027-01-08T15:50:47.993Z"}}', '2029-01-07 15:50:19', NULL, '12:7C:CB:CD:89:93:90:04:32:39:DA:14:A7:D6:D4:9A:34:F6:CA:6E:2B:F8:0E:71:77:E6:92:92:CD:5D:35:A2 10.20.0.11');
INSERT INTO public.clusters VALUES ('alpha', 'alpha', '127.0.0.1', 46593, true, 'alpha', '8.4.21', true, false, '2027-01-08 15:50:47.999', '2027-01-08 15:50:48.138', NULL, NULL, NULL, '2027-01-08 15:50:23.284', '2027-01-08 15:50:48.145', NULL, 'ONLINE', '2027-01-08 15:50:27.764', '{"alpha1": {"used": 5726623061, "seenAt": "2027-01-08T15:50:47.999Z"}, "alpha2": {"used": 5726623061, "seenAt": "2027-01-08T15:50:47.999Z"}, "alpha3": {"used": 5726623061, "seenAt": "2027-01-08T15:50:47.999Z"}, "alpha1/tank": {"total": 4398046511104, "seenAt": "2027-01-08T15:50:47.999Z", "available": 3270617595904}, "alpha2/tank": {"total": 4398046511104, "seenAt": "2027-01-08T15:50:47.999Z", "available": 3270617595904}, "alpha3/tank": {"total": 4398046511104, "seenAt": "2027-01-08T15:50:47.999Z", "available": 3270617595904}, "alpha1/local": {"total": 107374182400, "seenAt": "2027-01-08T15:50:47.999Z", "available": 94489280512}, "alpha2/local": {"total": 107374182400, "seenAt": "2027-01-08T15:50:47.999Z", "available": 94489280512}, "alpha3/local": {"total": 107374182400, "seenAt": "2027-01-08T15:50:47.999Z", "available": 94489280512}, "alpha1/local-lvm": {"total": 858993459200, "seenAt": "2027-01-08T15:50:47.999Z", "available": 855562518528}, "alpha2/local-lvm": {"total": 858993459200, "seenAt": "2027-01-08T15:50:47.999Z", "available": 856636260352}, "alpha3/local-lvm": {"total": 858993459200, "seenAt": "2027-01-08T15:50:47.999Z", "available": 857710002176}}', '2029-01-07 15:50:19', NULL, '61:ED:3C:87:5D:CD:78:D3:6E:D7:40:66:E8:68:18:01:D5:97:66:A1:74:D0:6F:A4:0C:CC:32:77:7E:3F:F5:43 10.10.0.11');


INSERT INTO public.families VALUES (1, 'debian', '{"name":"debian","originals":{"names":["debian-*"],"tags":[],"pools":[],"vmids":[]},"version":{"from":"NAME","pattern":"debian-(?<version>.+)","order":"NUMBER"},"latestAfterMinutes":0,"channels":"none","keep":{},"removeOriginals":false,"graceDays":30}', true, 0, '[]', '2027-01-08 15:50:23.873', '2027-01-08 15:50:23.873', false);
INSERT INTO public.families VALUES (2, 'ubuntu', '{"name":"ubuntu","originals":{"names":["ubuntu-*"],"tags":[],"pools":[],"vmids":[]},"version":{"from":"NAME","pattern":"ubuntu-(?<version>.+)","order":"NUMBER"},"latestAfterMinutes":0,"channels":"none","keep":{},"removeOriginals":false,"graceDays":30}', true, 1, '[]', '2027-01-08 15:50:23.898', '2027-01-08 15:50:23.898', false);
INSERT INTO public.families VALUES (3, 'alpine', '{"name":"alpine","originals":{"names":["alpine-*"],"tags":[],"pools":[],"vmids":[]},"version":{"from":"NAME","pattern":"alpine-(?<version>.+)","order":"NUMBER"},"latestAfterMinutes":0,"channels":"none","keep":{},"removeOriginals":false,"graceDays":30}', false, 1000000, '[]', '2027-01-08 15:50:46.411', '2027-01-08 15:50:46.411', false);


INSERT INTO public.family_channels VALUES (2, 2, 'latest', 2, '2027-01-08 15:50:38.185');
INSERT INTO public.family_channels VALUES (3, 2, 'stable', 2, '2027-01-08 15:50:44.956');
INSERT INTO public.family_channels VALUES (4, 3, 'latest', 3, '2027-01-08 15:50:46.416');
INSERT INTO public.family_channels VALUES (1, 1, 'latest', NULL, '2027-01-08 15:50:46.496');


INSERT INTO public.family_versions VALUES (2, 2, '24.04', '2027-01-08 15:50:28.217', '2027-01-08 15:50:38.185', NULL, NULL, NULL, NULL);
INSERT INTO public.family_versions VALUES (3, 3, '3.20', '2027-01-08 15:50:46.416', '2027-01-08 15:50:46.416', NULL, NULL, NULL, NULL);
INSERT INTO public.family_versions VALUES (1, 1, '12', '2027-01-08 15:50:28.217', '2027-01-08 15:50:38.185', NULL, '2027-01-08 15:50:46.483', 'Vulnerable', 'anyone');


INSERT INTO public.hub_events VALUES (1, '2027-01-08 15:50:28.217', 'VERSION_APPEARED', NULL, NULL, NULL, NULL, 'Version 12 of debian appeared', NULL, 'debian', '12');
INSERT INTO public.hub_events VALUES (2, '2027-01-08 15:50:28.217', 'VERSION_APPEARED', NULL, NULL, NULL, NULL, 'Version 24.04 of ubuntu appeared', NULL, 'ubuntu', '24.04');
INSERT INTO public.hub_events VALUES (3, '2027-01-08 15:50:35.501', 'RUN_FINISHED', 'beta', 2, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (4, '2027-01-08 15:50:38.185', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 12 of debian is on every node where it is wanted', NULL, 'debian', '12');
INSERT INTO public.hub_events VALUES (5, '2027-01-08 15:50:38.185', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@latest is 12 now', 'latest', 'debian', '12');
INSERT INTO public.hub_events VALUES (6, '2027-01-08 15:50:38.185', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 24.04 of ubuntu is on every node where it is wanted', NULL, 'ubuntu', '24.04');
INSERT INTO public.hub_events VALUES (7, '2027-01-08 15:50:38.185', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'ubuntu@latest is 24.04 now', 'latest', 'ubuntu', '24.04');
INSERT INTO public.hub_events VALUES (8, '2027-01-08 15:50:38.361', 'RUN_FINISHED', 'alpha', 1, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (9, '2027-01-08 15:50:39.319', 'RUN_FINISHED', 'beta', 3, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (10, '2027-01-08 15:50:43.588', 'RUN_FINISHED', 'alpha', 4, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (11, '2027-01-08 15:50:44.956', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'ubuntu@stable is 24.04 now, by anyone: Tests passed', 'stable', 'ubuntu', '24.04');
INSERT INTO public.hub_events VALUES (12, '2027-01-08 15:50:46.483', 'VERSION_REVOKED', NULL, NULL, NULL, NULL, 'Version 12 of debian was revoked by anyone: Vulnerable', NULL, 'debian', '12');
INSERT INTO public.hub_events VALUES (13, '2027-01-08 15:50:46.496', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@latest is no version now', 'latest', 'debian', NULL);
INSERT INTO public.hub_events VALUES (14, '2027-01-08 15:50:48.309', 'RUN_FINISHED', 'beta', 6, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (15, '2027-01-08 15:50:48.472', 'RUN_FINISHED', 'alpha', 5, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL);


INSERT INTO public.idempotent_results VALUES ('replication/class-1-after-0', 'submit', 'd88d6c5b5ed9661ebebf4d2570c6c01577b5c85552374bdbe208bf168c020ef3', '[4]', '2027-01-08 15:50:41.939');


INSERT INTO public.leases VALUES ('families', '', 9, '1970-01-01 00:00:00');
INSERT INTO public.leases VALUES ('replication/beta', 'vm/6111/pfs5mg2228bgshg0sj0l/c281a88725a9', 3, '1970-01-01 00:00:00');
INSERT INTO public.leases VALUES ('replication/alpha', 'vm/6111/pfs5mg2228bgshg0sj0l/c281a88725a9', 4, '1970-01-01 00:00:00');


INSERT INTO public.link_states VALUES ('alpha', 'beta', '{"paused":false,"templates":{"include":{"names":["alpine-*"],"tags":[],"pools":[],"vmids":[]},"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"storage":{},"bridge":{},"bandwidthLimit":51200,"atOnce":2,"quietHours":[],"timezone":"UTC","outdated":"replace"}', '2027-01-08 15:50:46.464', NULL);


INSERT INTO public.nodes VALUES (6, 'beta', 'beta3', 'OFFLINE', NULL, NULL, NULL, 0, 'NODE_OFFLINE', 'Node beta3 is offline');
INSERT INTO public.nodes VALUES (3, 'alpha', 'alpha3', 'ONLINE', '8.4.21', 16, 68719476736, 3, NULL, NULL);
INSERT INTO public.nodes VALUES (4, 'beta', 'beta1', 'ONLINE', '9.2.11', 32, 137438953472, 3, NULL, NULL);
INSERT INTO public.nodes VALUES (5, 'beta', 'beta2', 'ONLINE', '9.2.11', 32, 137438953472, 4, NULL, NULL);
INSERT INTO public.nodes VALUES (1, 'alpha', 'alpha1', 'ONLINE', '8.4.21', 16, 68719476736, 8, NULL, NULL);
INSERT INTO public.nodes VALUES (2, 'alpha', 'alpha2', 'ONLINE', '8.4.21', 16, 68719476736, 5, NULL, NULL);


INSERT INTO public.plan_verdicts VALUES ('alpha', 10000, 'alpha1', 'NOT_WANTED', 'CLASS_DOES_NOT_ASK', 'No class asks for its base template 10000 on node alpha1');
INSERT INTO public.plan_verdicts VALUES ('alpha', 10000, 'alpha3', 'NOT_WANTED', 'CLASS_DOES_NOT_ASK', 'No class asks for its base template 10000 on node alpha3');
INSERT INTO public.plan_verdicts VALUES ('alpha', 10001, 'alpha2', 'NOT_WANTED', 'CLASS_DOES_NOT_ASK', 'No class asks for its base template 10001 on node alpha2');
INSERT INTO public.plan_verdicts VALUES ('alpha', 10001, 'alpha3', 'NOT_WANTED', 'CLASS_DOES_NOT_ASK', 'No class asks for its base template 10001 on node alpha3');


INSERT INTO public.replication_policies VALUES ('alpha', '{"paused":false,"mode":"ALL_NODES","templates":{"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"nodes":{"exclude":[]},"storage":{},"namePattern":"<name>-replica","bandwidthLimit":512000,"limits":{"perSource":1,"perTarget":1,"perStorage":2,"perCluster":3},"quietHours":[],"timezone":"UTC","sharedStorage":"replicate","fullCloneOnly":"skip","sameName":"one","outdated":"keep","orphans":"keep"}', '2027-01-08 15:50:41.254');


INSERT INTO public.replication_runs VALUES (4, 'CLASS_DEPLOY', 'alpha', 'MUTATION', 'FINISHED', 'SUCCEEDED', '{"students":2,"allowFullClones":false,"idempotencyKey":"deployment","token":"u0t0j34ai9si53vi0j7b"}', 1, NULL, 5, 5, 0, 25769803776, 25769803776, NULL, NULL, NULL, '2027-01-08 15:50:41.947', '2027-01-08 15:50:42.074', '2027-01-08 15:50:43.588', '2027-01-08 15:50:43.59', NULL, '2027-01-08 15:50:43.182');
INSERT INTO public.replication_runs VALUES (1, 'REPLICATION', 'alpha', 'BOOT', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, 7, 7, 0, 49392123904, 49392123904, NULL, NULL, NULL, '2027-01-08 15:50:26.375', '2027-01-08 15:50:28.681', '2027-01-08 15:50:38.361', '2027-01-08 15:50:38.408', NULL, '2027-01-08 15:50:36.636');
INSERT INTO public.replication_runs VALUES (6, 'REPLICATION', 'beta', 'MUTATION', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, 0, 0, 0, 0, 0, NULL, NULL, NULL, '2027-01-08 15:50:47.953', '2027-01-08 15:50:47.986', '2027-01-08 15:50:48.309', '2027-01-08 15:50:48.312', NULL, NULL);
INSERT INTO public.replication_runs VALUES (5, 'REPLICATION', 'alpha', 'MUTATION', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, 0, 0, 0, 0, 0, NULL, NULL, NULL, '2027-01-08 15:50:47.948', '2027-01-08 15:50:47.983', '2027-01-08 15:50:48.472', '2027-01-08 15:50:48.473', NULL, NULL);
INSERT INTO public.replication_runs VALUES (3, 'REPLICATION', 'beta', 'TIMER', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, 1, 1, 0, 2147483648, 2147483648, NULL, NULL, NULL, '2027-01-08 15:50:37.698', '2027-01-08 15:50:37.915', '2027-01-08 15:50:39.319', '2027-01-08 15:50:39.321', NULL, '2027-01-08 15:50:38.774');
INSERT INTO public.replication_runs VALUES (2, 'REPLICATION', 'beta', 'BOOT', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, 2, 2, 0, 53687091200, 53687091200, NULL, NULL, NULL, '2027-01-08 15:50:26.492', '2027-01-08 15:50:28.694', '2027-01-08 15:50:35.501', '2027-01-08 15:50:35.504', NULL, '2027-01-08 15:50:35.026');


INSERT INTO public.replication_steps VALUES (3, 1, 'alpha', 'REPLICA', 'QEMU', 'DONE', 9001, 'alpha2', 'ab085e97e6b4caa7', 9001, 'alpha2', 'alpha1', NULL, 'SHARED_TARGET', 'ubuntu-24.04-replica', 101, '2dobftq36xwbofwbo8ku', NULL, NULL, NULL, '{"recipe":{"full":true,"cloneTarget":true,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["tank"],"after":[]},"prepared":true,"rounds":0,"made":"2f529ef62623ea5a ubuntu-24.04-replica","avoid":[]}', 0, NULL, 12884901888, 12884901888, NULL, NULL, '2027-01-08 15:50:31.104', '2027-01-08 15:50:32.149', '2027-01-08 15:50:34.157', '2027-01-08 15:50:34.212', '{"template":"9cc9e4a49ee4ed13","policy":"f46dc598bb22b503","storages":"5b79c1e8275f3875","rights":"a8677b099b975865","way":"63cf61b76fcf3f52","room":3274912563200}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (1, 2, 'beta', 'REPLICA', 'QEMU', 'DONE', 8001, 'beta2', '8a7084ee908418d2', 8001, 'beta2', 'beta1', NULL, 'SHARED_TARGET', 'windows-2022-replica', 101, 'ooebs8wccr9vljx1ceha', NULL, NULL, NULL, '{"recipe":{"full":true,"cloneTarget":true,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["ceph"],"after":[]},"prepared":true,"rounds":0,"made":"bff16bf1b97bf6a8 windows-2022-replica","avoid":[]}', 0, NULL, 42949672960, 42949672960, NULL, NULL, '2027-01-08 15:50:30.487', '2027-01-08 15:50:31.424', '2027-01-08 15:50:34.354', '2027-01-08 15:50:34.42', '{"template":"98de887cc0c37f7a","policy":"f46dc598bb22b503","storages":"d8ad54d02971ed34","rights":"15a76f7541ce90e2","way":"a0c9a0881a3809e2","room":17575006175232}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (6, 1, 'alpha', 'REPLICA', 'QEMU', 'DONE', 9000, 'alpha1', 'c8ed499a4bd21c95', 9000, 'alpha1', 'alpha3', NULL, 'LOCAL_MIGRATE', 'debian-12-replica', 100, 'gt5vrgh4osk6webkumhi', NULL, NULL, NULL, '{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["alpha1/local-lvm","alpha3/local-lvm"],"after":[]},"prepared":true,"rounds":0,"made":"90f4b8d79bf837cb debian-12-replica","avoid":[]}', 0, NULL, 8589934592, 8589934592, NULL, NULL, '2027-01-08 15:50:31.104', '2027-01-08 15:50:31.684', '2027-01-08 15:50:34.775', '2027-01-08 15:50:34.787', '{"template":"02b03f41f0e6917d","policy":"f46dc598bb22b503","storages":"de1412b928aabc3d","rights":"a8677b099b975865","way":"6e955529b781926a","room":857919717376}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (8, 1, 'alpha', 'REPLICA', 'QEMU', 'DONE', 9002, 'alpha3', '5015e1234c7c0ff4', 9002, 'alpha3', 'alpha2', NULL, 'LOCAL_MIGRATE', 'alpine-3.20-replica', 102, 'tyecfrtp2pep8kj2ghs1', NULL, NULL, NULL, '{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["alpha2/local-lvm","alpha3/local-lvm"],"after":[]},"prepared":true,"rounds":0,"made":"815a332f4c3f94ac alpine-3.20-replica","avoid":[]}', 0, NULL, 2147483648, 2147483648, NULL, NULL, '2027-01-08 15:50:31.104', '2027-01-08 15:50:32.521', '2027-01-08 15:50:34.867', '2027-01-08 15:50:34.874', '{"template":"982e682568496236","policy":"f46dc598bb22b503","storages":"bd816ef76a76d906","rights":"a8677b099b975865","way":"0d7c8876450bfeca","room":858783744000}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (2, 2, 'beta', 'REPLICA', 'QEMU', 'DONE', 8000, 'beta1', 'aeba0e416c7ed05e', 8000, 'beta1', 'beta2', NULL, 'LOCAL_MIGRATE', 'rocky-9-replica', 100, 'eaajvdbxk1frnmxkvrrp', NULL, NULL, NULL, '{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["beta1/local","beta2/local"],"after":[]},"prepared":true,"rounds":0,"made":"997cd8d474c5bc78 rocky-9-replica","avoid":[]}', 0, NULL, 10737418240, 10737418240, NULL, NULL, '2027-01-08 15:50:30.487', '2027-01-08 15:50:31.022', '2027-01-08 15:50:35.372', '2027-01-08 15:50:35.374', '{"template":"e646e7a5dd7ff787","policy":"f46dc598bb22b503","storages":"c70a31e7ffd445ce","rights":"15a76f7541ce90e2","way":"11e957304042408f","room":191700664320}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (7, 1, 'alpha', 'REPLICA', 'QEMU', 'DONE', 9002, 'alpha3', '5015e1234c7c0ff4', 9002, 'alpha3', 'alpha1', NULL, 'LOCAL_MIGRATE', 'alpine-3.20-replica', 104, '7uyfk7lwczohf05yeftv', NULL, NULL, NULL, '{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["alpha1/local-lvm","alpha3/local-lvm"],"after":[]},"prepared":true,"rounds":0,"made":"67693353a45a5821 alpine-3.20-replica","avoid":[]}', 0, NULL, 2147483648, 2147483648, NULL, NULL, '2027-01-08 15:50:31.104', '2027-01-08 15:50:35.016', '2027-01-08 15:50:36.215', '2027-01-08 15:50:36.218', '{"template":"982e682568496236","policy":"f46dc598bb22b503","storages":"753ca81f8f0db8eb","rights":"a8677b099b975865","way":"2aa78bda736bc31f","room":857919717376}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (4, 1, 'alpha', 'REPLICA', 'QEMU', 'DONE', 9001, 'alpha2', 'ab085e97e6b4caa7', 9001, 'alpha2', 'alpha3', NULL, 'SHARED_TARGET', 'ubuntu-24.04-replica', 103, 'pt9g4f7n57w89uyw8jtb', NULL, NULL, NULL, '{"recipe":{"full":true,"cloneTarget":true,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["tank"],"after":[]},"prepared":true,"rounds":0,"made":"14bca12c3fbf1be9 ubuntu-24.04-replica","avoid":[]}', 0, NULL, 12884901888, 12884901888, NULL, NULL, '2027-01-08 15:50:31.104', '2027-01-08 15:50:34.873', '2027-01-08 15:50:36.063', '2027-01-08 15:50:36.067', '{"template":"9cc9e4a49ee4ed13","policy":"f46dc598bb22b503","storages":"54a786aa91b5f724","rights":"a8677b099b975865","way":"734cf6d0d28984d4","room":3274912563200}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (9, 1, 'alpha', 'TRANSFER', 'QEMU', 'DONE', 9002, 'alpha3', '5015e1234c7c0ff4', 9002, 'alpha3', 'alpha3', NULL, 'REMOTE_MIGRATE', 'alpine-3.20', NULL, 'e97ybb79j72upycfdcuj', NULL, NULL, NULL, '{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["alpha3/local-lvm"],"after":[],"crossing":{"storage":"local-lvm:ceph","bridge":"vmbr0:vmbr0","basis":"19af4f58ad6b2942","atOnce":2}},"prepared":true,"rounds":0,"made":"56aa689181af6587 alpine-3.20","avoid":[106]}', 0, NULL, 2147483648, 2147483648, NULL, NULL, '2027-01-08 15:50:31.104', '2027-01-08 15:50:36.33', '2027-01-08 15:50:37.629', '2027-01-08 15:50:37.639', NULL, NULL, NULL, NULL, NULL, 'beta', 'beta1', 'UPID:beta1:00000417:0006E41A:6B410953:qmtunnel:106:link@pve!alpha:', 106);
INSERT INTO public.replication_steps VALUES (5, 1, 'alpha', 'REPLICA', 'QEMU', 'DONE', 9000, 'alpha1', 'c8ed499a4bd21c95', 9000, 'alpha1', 'alpha2', NULL, 'LOCAL_MIGRATE', 'debian-12-replica', 105, '3bnbb5aiqqikohutx9w1', NULL, NULL, NULL, '{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["alpha1/local-lvm","alpha2/local-lvm"],"after":[]},"prepared":true,"rounds":0,"made":"abad7e5cc93e8fa1 debian-12-replica","avoid":[]}', 0, NULL, 8589934592, 8589934592, NULL, NULL, '2027-01-08 15:50:31.104', '2027-01-08 15:50:35.21', '2027-01-08 15:50:37.069', '2027-01-08 15:50:37.078', '{"template":"02b03f41f0e6917d","policy":"f46dc598bb22b503","storages":"7316fbc10cc00b98","rights":"a8677b099b975865","way":"08ab3747727b4866","room":857919717376}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (10, 3, 'beta', 'REPLICA', 'QEMU', 'DONE', 106, 'beta1', '9ee60e37c6ceb7af', 106, 'beta1', 'beta2', NULL, 'SHARED_TARGET', 'alpine-3.20-replica', 102, 'j16sy9uxft2usa7xg0yd', NULL, NULL, NULL, '{"recipe":{"full":true,"cloneTarget":true,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["ceph"],"after":[]},"prepared":true,"rounds":0,"made":"14e9559f3ba2ad2f alpine-3.20-replica","avoid":[]}', 0, NULL, 2147483648, 2147483648, NULL, NULL, '2027-01-08 15:50:38.543', '2027-01-08 15:50:38.649', '2027-01-08 15:50:39.17', '2027-01-08 15:50:39.174', '{"template":"6aa983be01f2ab9e","policy":"f46dc598bb22b503","storages":"c70a31e7ffd445ce","rights":"15a76f7541ce90e2","way":"39f82f354b8ca5c1","room":17568354009088}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (11, 4, 'alpha', 'CLASS_BASE', 'QEMU', 'DONE', 9000, 'alpha1', 'c8ed499a4bd21c95', NULL, 'alpha1', 'alpha1', NULL, 'FULL_CLONE', 'Rust-base-alpha1', 10001, 'z0h1ez8xunz6dnwzq0es', NULL, 1, NULL, '{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["alpha1/local-lvm"],"after":[]},"prepared":true,"rounds":0,"made":"1c349c1478f20973 Rust-base-alpha1","avoid":[]}', 0, NULL, 8589934592, 8589934592, NULL, NULL, '2027-01-08 15:50:41.987', '2027-01-08 15:50:42.177', '2027-01-08 15:50:43.058', '2027-01-08 15:50:43.063', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (15, 4, 'alpha', 'CLASS_STUDENT', 'QEMU', 'DONE', 10000, 'alpha2', '5832f6d775f3c2ac', NULL, 'alpha2', 'alpha2', NULL, 'LINKED_CLONE', 'Rust-2', 10002, 'iwjhmn6yksdrq4s54bd8', NULL, 1, NULL, '{"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"storages":["alpha2/local-lvm"],"after":[],"sourceStep":"fynp77xvcgk409emomhj"},"prepared":true,"rounds":0,"made":"5d13f0b406285ce2 Rust-2","avoid":[]}', 0, NULL, 0, 0, NULL, NULL, '2027-01-08 15:50:41.987', '2027-01-08 15:50:42.69', '2027-01-08 15:50:42.828', '2027-01-08 15:50:42.83', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (12, 4, 'alpha', 'CLASS_BASE', 'QEMU', 'DONE', 9000, 'alpha1', 'c8ed499a4bd21c95', 105, 'alpha2', 'alpha2', NULL, 'FULL_CLONE', 'Rust-base-alpha2', 10000, 'fynp77xvcgk409emomhj', NULL, 1, NULL, '{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["alpha2/local-lvm"],"after":[]},"prepared":true,"rounds":0,"made":"5832f6d775f3c2ac Rust-base-alpha2","avoid":[]}', 0, NULL, 8589934592, 8589934592, NULL, NULL, '2027-01-08 15:50:41.987', '2027-01-08 15:50:42.114', '2027-01-08 15:50:42.589', '2027-01-08 15:50:42.592', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (13, 4, 'alpha', 'CLASS_TEACHER', 'QEMU', 'DONE', 9000, 'alpha1', 'c8ed499a4bd21c95', NULL, 'alpha1', 'alpha1', NULL, 'FULL_CLONE', 'Rust-teacher', 10003, '6sgbpwos9fiwdksbmu2f', NULL, 1, NULL, '{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"storages":["alpha1/local-lvm"],"after":[]},"prepared":true,"rounds":0,"made":"54577dfceea72fd3 Rust-teacher","avoid":[]}', 0, NULL, 8589934592, 8589934592, NULL, NULL, '2027-01-08 15:50:41.987', '2027-01-08 15:50:43.135', '2027-01-08 15:50:43.545', '2027-01-08 15:50:43.547', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (14, 4, 'alpha', 'CLASS_STUDENT', 'QEMU', 'DONE', 10001, 'alpha1', '1c349c1478f20973', NULL, 'alpha1', 'alpha1', NULL, 'LINKED_CLONE', 'Rust-1', 10004, 'tm6o9eouzxbhoa7w6rnd', NULL, 1, NULL, '{"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"storages":["alpha1/local-lvm"],"after":[],"sourceStep":"z0h1ez8xunz6dnwzq0es"},"prepared":true,"rounds":0,"made":"78e651947bddd3d4 Rust-1","avoid":[]}', 0, NULL, 0, 0, NULL, NULL, '2027-01-08 15:50:41.987', '2027-01-08 15:50:43.171', '2027-01-08 15:50:43.244', '2027-01-08 15:50:43.246', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


INSERT INTO public.servers VALUES ('vm/6111/pfs5mg2228bgshg0sj0l/c281a88725a9', '["alpha","beta"]', '2027-01-08 15:50:24.445', '2027-01-08 15:50:24.42', '["debian","ubuntu"]');


INSERT INTO public.storages VALUES (1, 'alpha', 'alpha1', 'local', 'dir', false, 'backup,iso,vztmpl', true, true);
INSERT INTO public.storages VALUES (2, 'alpha', 'alpha1', 'local-lvm', 'lvmthin', false, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (3, 'alpha', 'alpha1', 'tank', 'nfs', true, 'images,iso', true, true);
INSERT INTO public.storages VALUES (4, 'alpha', 'alpha2', 'local', 'dir', false, 'backup,iso,vztmpl', true, true);
INSERT INTO public.storages VALUES (5, 'alpha', 'alpha2', 'local-lvm', 'lvmthin', false, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (6, 'alpha', 'alpha2', 'tank', 'nfs', true, 'images,iso', true, true);
INSERT INTO public.storages VALUES (7, 'alpha', 'alpha3', 'local', 'dir', false, 'backup,iso,vztmpl', true, true);
INSERT INTO public.storages VALUES (8, 'alpha', 'alpha3', 'local-lvm', 'lvmthin', false, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (9, 'alpha', 'alpha3', 'tank', 'nfs', true, 'images,iso', true, true);
INSERT INTO public.storages VALUES (10, 'beta', 'beta1', 'ceph', 'rbd', true, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (11, 'beta', 'beta1', 'local', 'dir', false, 'backup,images,iso,vztmpl', true, true);
INSERT INTO public.storages VALUES (12, 'beta', 'beta2', 'ceph', 'rbd', true, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (13, 'beta', 'beta2', 'local', 'dir', false, 'backup,images,iso,vztmpl', true, true);
INSERT INTO public.storages VALUES (14, 'beta', 'beta3', 'ceph', 'rbd', true, 'images,rootdir', false, true);
INSERT INTO public.storages VALUES (15, 'beta', 'beta3', 'local', 'dir', false, 'backup,images,iso,vztmpl', false, true);


INSERT INTO public.template_changes VALUES (1, '2027-01-08 15:50:26.974', 'APPEARED', 1, 'alpha', 9000, 'debian-12', 'alpha1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (2, '2027-01-08 15:50:26.974', 'APPEARED', 2, 'alpha', 9001, 'ubuntu-24.04', 'alpha2', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (3, '2027-01-08 15:50:26.974', 'APPEARED', 3, 'alpha', 9002, 'alpine-3.20', 'alpha3', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (4, '2027-01-08 15:50:26.993', 'APPEARED', 4, 'beta', 8000, 'rocky-9', 'beta1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (5, '2027-01-08 15:50:26.993', 'APPEARED', 5, 'beta', 8001, 'windows-2022', 'beta2', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (6, '2027-01-08 15:50:34.157', 'REPLICATED', 6, 'alpha', 101, 'ubuntu-24.04-replica', 'alpha1', NULL, 1, NULL);
INSERT INTO public.template_changes VALUES (7, '2027-01-08 15:50:34.354', 'REPLICATED', 7, 'beta', 101, 'windows-2022-replica', 'beta1', NULL, 2, NULL);
INSERT INTO public.template_changes VALUES (8, '2027-01-08 15:50:34.775', 'REPLICATED', 8, 'alpha', 100, 'debian-12-replica', 'alpha3', NULL, 1, NULL);
INSERT INTO public.template_changes VALUES (9, '2027-01-08 15:50:34.867', 'REPLICATED', 9, 'alpha', 102, 'alpine-3.20-replica', 'alpha2', NULL, 1, NULL);
INSERT INTO public.template_changes VALUES (10, '2027-01-08 15:50:35.372', 'REPLICATED', 10, 'beta', 100, 'rocky-9-replica', 'beta2', NULL, 2, NULL);
INSERT INTO public.template_changes VALUES (11, '2027-01-08 15:50:36.063', 'REPLICATED', 11, 'alpha', 103, 'ubuntu-24.04-replica', 'alpha3', NULL, 1, NULL);
INSERT INTO public.template_changes VALUES (12, '2027-01-08 15:50:36.215', 'REPLICATED', 12, 'alpha', 104, 'alpine-3.20-replica', 'alpha1', NULL, 1, NULL);
INSERT INTO public.template_changes VALUES (13, '2027-01-08 15:50:37.069', 'REPLICATED', 13, 'alpha', 105, 'debian-12-replica', 'alpha2', NULL, 1, NULL);
INSERT INTO public.template_changes VALUES (14, '2027-01-08 15:50:37.641', 'REPLICATED', 14, 'beta', 106, 'alpine-3.20', 'beta1', NULL, 1, 'came from cluster alpha');
INSERT INTO public.template_changes VALUES (15, '2027-01-08 15:50:39.17', 'REPLICATED', 15, 'beta', 102, 'alpine-3.20-replica', 'beta2', NULL, 3, NULL);
INSERT INTO public.template_changes VALUES (16, '2027-01-08 15:50:42.594', 'REPLICATED', 16, 'alpha', 10000, 'Rust-base-alpha2', 'alpha2', NULL, 4, 'base of a class');
INSERT INTO public.template_changes VALUES (17, '2027-01-08 15:50:43.069', 'REPLICATED', 17, 'alpha', 10001, 'Rust-base-alpha1', 'alpha1', NULL, 4, 'base of a class');


INSERT INTO public.templates VALUES (1, 'debian-12', 9000, '127.0.0.1', 'alpha', 'alpha1', 'QEMU', 'PRESENT', false, NULL, NULL, false, NULL, NULL, NULL, 'c8ed499a4bd21c95', NULL, 'a7f7e16c28e239ca0ec8b89b6a530df8f7b2cffc', 8589934592, 'local-lvm', false, true, 2, 2147483648, 'l26', 'gold;linux', NULL, false, '2027-01-08 15:50:26.974', '2027-01-08 15:50:28.055', '2027-01-08 15:50:47.999', NULL, NULL, NULL, NULL, 1, NULL);
INSERT INTO public.templates VALUES (2, 'ubuntu-24.04', 9001, '127.0.0.1', 'alpha', 'alpha2', 'QEMU', 'PRESENT', false, NULL, NULL, false, NULL, NULL, NULL, 'ab085e97e6b4caa7', NULL, '94241fd6e95830f84e0ce06a185c567a6d273326', 12884901888, 'tank', true, true, 2, 4294967296, 'l26', 'gold;linux', NULL, false, '2027-01-08 15:50:26.974', '2027-01-08 15:50:28.055', '2027-01-08 15:50:47.999', NULL, NULL, NULL, NULL, 2, NULL);
INSERT INTO public.templates VALUES (8, 'debian-12-replica', 100, '127.0.0.1', 'alpha', 'alpha3', 'QEMU', 'PRESENT', true, 9000, 'alpha1', false, NULL, NULL, NULL, '90f4b8d79bf837cb', 'c8ed499a4bd21c95', '29bf807ccaeb81984f28fb998f6ce36bb6c2b780', 8589934592, 'local-lvm', false, true, 2, 2147483648, 'l26', 'gold;linux', NULL, false, '2027-01-08 15:50:34.817', '2027-01-08 15:50:38.112', '2027-01-08 15:50:47.999', NULL, '2027-01-08 15:50:31.684', NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (6, 'ubuntu-24.04-replica', 101, '127.0.0.1', 'alpha', 'alpha1', 'QEMU', 'PRESENT', true, 9001, 'alpha2', false, NULL, NULL, NULL, '2f529ef62623ea5a', 'ab085e97e6b4caa7', 'b0f35b7a64a06df5dfe522a6f5763ff35aa0bfe4', 12884901888, 'tank', true, true, 2, 4294967296, 'l26', 'gold;linux', NULL, false, '2027-01-08 15:50:34.265', '2027-01-08 15:50:38.116', '2027-01-08 15:50:47.999', NULL, '2027-01-08 15:50:32.149', NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (9, 'alpine-3.20-replica', 102, '127.0.0.1', 'alpha', 'alpha2', 'QEMU', 'PRESENT', true, 9002, 'alpha3', false, NULL, NULL, NULL, '815a332f4c3f94ac', '5015e1234c7c0ff4', '78b199f138ec7836c57351bdf88463fa90d162d9', 2147483648, 'local-lvm', false, true, NULL, 536870912, 'l26', 'linux', NULL, false, '2027-01-08 15:50:34.877', '2027-01-08 15:50:38.124', '2027-01-08 15:50:47.999', NULL, '2027-01-08 15:50:32.521', NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (11, 'ubuntu-24.04-replica', 103, '127.0.0.1', 'alpha', 'alpha3', 'QEMU', 'PRESENT', true, 9001, 'alpha2', false, NULL, NULL, NULL, '14bca12c3fbf1be9', 'ab085e97e6b4caa7', 'a88cb54bbe8abe22bb7ce0d7064db3c4ed2eafae', 12884901888, 'tank', true, true, 2, 4294967296, 'l26', 'gold;linux', NULL, false, '2027-01-08 15:50:36.08', '2027-01-08 15:50:38.13', '2027-01-08 15:50:47.999', NULL, '2027-01-08 15:50:34.873', NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (3, 'alpine-3.20', 9002, '127.0.0.1', 'alpha', 'alpha3', 'QEMU', 'PRESENT', false, NULL, NULL, false, NULL, NULL, NULL, '5015e1234c7c0ff4', NULL, '00fdb1273c831259e7afc22903ed53ee49cfdbbd', 2147483648, 'local-lvm', false, true, NULL, 536870912, 'l26', 'linux', NULL, false, '2027-01-08 15:50:26.974', '2027-01-08 15:50:28.055', '2027-01-08 15:50:47.999', NULL, NULL, NULL, NULL, 3, NULL);
INSERT INTO public.templates VALUES (15, 'alpine-3.20-replica', 102, '127.0.0.2', 'beta', 'beta2', 'QEMU', 'PRESENT', true, 106, 'beta1', false, NULL, NULL, NULL, '14e9559f3ba2ad2f', '9ee60e37c6ceb7af', 'edc4d17ad488cb482a917900687a38f816abfb78', 2147483648, 'ceph', true, true, NULL, 536870912, 'l26', 'linux', NULL, false, '2027-01-08 15:50:39.182', '2027-01-08 15:50:39.263', '2027-01-08 15:50:47.993', NULL, '2027-01-08 15:50:38.649', NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (4, 'rocky-9', 8000, '127.0.0.2', 'beta', 'beta1', 'QEMU', 'PRESENT', false, NULL, NULL, false, NULL, NULL, NULL, 'aeba0e416c7ed05e', NULL, 'f980e3ed4b3a3d32c831531ef115d6e667f5c5e8', 10737418240, 'local', false, true, 2, 2147483648, 'l26', 'gold;linux', NULL, false, '2027-01-08 15:50:26.993', '2027-01-08 15:50:28.246', '2027-01-08 15:50:47.993', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (5, 'windows-2022', 8001, '127.0.0.2', 'beta', 'beta2', 'QEMU', 'PRESENT', false, NULL, NULL, false, NULL, NULL, NULL, '8a7084ee908418d2', NULL, 'c03d18c45660632317f408cb184c27daa1770266', 42949672960, 'ceph', true, true, 4, 8589934592, 'win11', 'windows', NULL, false, '2027-01-08 15:50:26.993', '2027-01-08 15:50:28.246', '2027-01-08 15:50:47.993', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (10, 'rocky-9-replica', 100, '127.0.0.2', 'beta', 'beta2', 'QEMU', 'PRESENT', true, 8000, 'beta1', false, NULL, NULL, NULL, '997cd8d474c5bc78', 'aeba0e416c7ed05e', '21e283e2b37cd674d032250a418e25c920f1466b', 10737418240, 'local', false, true, 2, 2147483648, 'l26', 'gold;linux', NULL, false, '2027-01-08 15:50:35.378', '2027-01-08 15:50:35.436', '2027-01-08 15:50:47.993', NULL, '2027-01-08 15:50:31.022', NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (7, 'windows-2022-replica', 101, '127.0.0.2', 'beta', 'beta1', 'QEMU', 'PRESENT', true, 8001, 'beta2', false, NULL, NULL, NULL, 'bff16bf1b97bf6a8', '8a7084ee908418d2', '70c23bdb04a328155a32174ce926d831b0960b5f', 42949672960, 'ceph', true, true, 4, 8589934592, 'win11', 'windows', NULL, false, '2027-01-08 15:50:34.49', '2027-01-08 15:50:35.441', '2027-01-08 15:50:47.993', NULL, '2027-01-08 15:50:31.424', NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (14, 'alpine-3.20', 106, '127.0.0.2', 'beta', 'beta1', 'QEMU', 'PRESENT', false, 9002, 'alpha3', false, NULL, NULL, NULL, '9ee60e37c6ceb7af', '5015e1234c7c0ff4', 'e613d852b60c86e2d1087a311b3b30655ee17917', 2147483648, 'ceph', true, true, NULL, 536870912, 'l26', 'linux', NULL, false, '2027-01-08 15:50:37.654', '2027-01-08 15:50:38.252', '2027-01-08 15:50:47.993', NULL, '2027-01-08 15:50:36.33', NULL, NULL, 3, 'alpha');
INSERT INTO public.templates VALUES (12, 'alpine-3.20-replica', 104, '127.0.0.1', 'alpha', 'alpha1', 'QEMU', 'PRESENT', true, 9002, 'alpha3', false, NULL, NULL, NULL, '67693353a45a5821', '5015e1234c7c0ff4', 'b06690d52948ef2967f6d730739674845a53a618', 2147483648, 'local-lvm', false, true, NULL, 536870912, 'l26', 'linux', NULL, false, '2027-01-08 15:50:36.222', '2027-01-08 15:50:38.137', '2027-01-08 15:50:47.999', NULL, '2027-01-08 15:50:35.016', NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (13, 'debian-12-replica', 105, '127.0.0.1', 'alpha', 'alpha2', 'QEMU', 'PRESENT', true, 9000, 'alpha1', false, NULL, NULL, NULL, 'abad7e5cc93e8fa1', 'c8ed499a4bd21c95', '9b7f2cd4114d04dbbf9b2cc7067a7d904241aa5f', 8589934592, 'local-lvm', false, true, 2, 2147483648, 'l26', 'gold;linux', NULL, false, '2027-01-08 15:50:37.091', '2027-01-08 15:50:38.139', '2027-01-08 15:50:47.999', NULL, '2027-01-08 15:50:35.21', NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (16, 'Rust-base-alpha2', 10000, '127.0.0.1', 'alpha', 'alpha2', 'QEMU', 'PRESENT', true, 9000, 'alpha1', true, 1, NULL, NULL, '5832f6d775f3c2ac', 'c8ed499a4bd21c95', 'e7ae74c57ab7e7f52b5d57ecc7bd1fa9c2bea49e', 8589934592, 'local-lvm', false, true, 2, 2147483648, 'l26', 'gold;linux', NULL, false, '2027-01-08 15:50:42.625', '2027-01-08 15:50:48.166', '2027-01-08 15:50:47.999', NULL, '2027-01-08 15:50:42.114', NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (17, 'Rust-base-alpha1', 10001, '127.0.0.1', 'alpha', 'alpha1', 'QEMU', 'PRESENT', true, 9000, 'alpha1', true, 1, NULL, NULL, '1c349c1478f20973', 'c8ed499a4bd21c95', 'e4c065e2cf330155796a899f8abbb2afcfef5623', 8589934592, 'local-lvm', false, true, 2, 2147483648, 'l26', 'gold;linux', NULL, false, '2027-01-08 15:50:43.076', '2027-01-08 15:50:48.169', '2027-01-08 15:50:47.999', NULL, '2027-01-08 15:50:42.177', NULL, NULL, NULL, NULL);


INSERT INTO public.webhook_deliveries VALUES (1, 1, 16, 1, NULL, '2027-01-08 15:50:44.718', NULL, 200, NULL, '2027-01-08 15:50:44.665', 0);
INSERT INTO public.webhook_deliveries VALUES (2, 1, 17, 1, NULL, '2027-01-08 15:50:44.731', NULL, 200, NULL, '2027-01-08 15:50:44.665', 0);
INSERT INTO public.webhook_deliveries VALUES (3, 1, 0, 1, NULL, '2027-01-08 15:50:44.743', NULL, 200, NULL, '2027-01-08 15:50:44.681', 10);
INSERT INTO public.webhook_deliveries VALUES (5, 1, 0, 0, NULL, NULL, NULL, NULL, NULL, '2027-01-08 15:50:46.759', 12);
INSERT INTO public.webhook_deliveries VALUES (6, 1, 0, 0, NULL, NULL, NULL, NULL, NULL, '2027-01-08 15:50:46.759', 13);
INSERT INTO public.webhook_deliveries VALUES (4, 1, 0, 1, '2027-01-08 15:50:51.239', NULL, NULL, 503, 'The receiver answered 503.', '2027-01-08 15:50:46.759', 11);
INSERT INTO public.webhook_deliveries VALUES (7, 1, 0, 0, NULL, NULL, NULL, NULL, NULL, '2027-01-08 15:50:48.796', 14);
INSERT INTO public.webhook_deliveries VALUES (8, 1, 0, 0, NULL, NULL, NULL, NULL, NULL, '2027-01-08 15:50:48.796', 15);


INSERT INTO public.webhooks VALUES (1, 'http://127.0.0.1:40553/', 'sealed:v1:7d4cf1a13cda:dZE-ovF7lqOF4eLyfl5pdnrDakclARoxqQF7_jPb1FrQxHuy0MgoSd2GsQRzj5s195aoJX2ijpVgMKVlPDw', '', NULL, true, 17, '2027-01-08 15:50:41.207', '2027-01-08 15:50:41.209', 15, '');


SELECT pg_catalog.setval('public.api_tokens_id_seq', 1, true);


SELECT pg_catalog.setval('public.audit_events_id_seq', 10, true);


SELECT pg_catalog.setval('public.channel_moves_id_seq', 5, true);


SELECT pg_catalog.setval('public.class_machines_id_seq', 3, true);


SELECT pg_catalog.setval('public.classes_id_seq', 1, true);


SELECT pg_catalog.setval('public.families_id_seq', 3, true);


SELECT pg_catalog.setval('public.family_channels_id_seq', 4, true);


SELECT pg_catalog.setval('public.family_versions_id_seq', 3, true);


SELECT pg_catalog.setval('public.hub_events_id_seq', 15, true);


SELECT pg_catalog.setval('public.loose_guests_id_seq', 1, false);


SELECT pg_catalog.setval('public.nodes_id_seq', 6, true);


SELECT pg_catalog.setval('public.replication_runs_id_seq', 6, true);


SELECT pg_catalog.setval('public.replication_steps_id_seq', 15, true);


SELECT pg_catalog.setval('public.storages_id_seq', 15, true);


SELECT pg_catalog.setval('public.template_changes_id_seq', 17, true);


SELECT pg_catalog.setval('public.templates_id_seq', 17, true);


SELECT pg_catalog.setval('public.webhook_deliveries_id_seq', 8, true);


SELECT pg_catalog.setval('public.webhooks_id_seq', 1, true);


ALTER TABLE ONLY public._prisma_migrations
    ADD CONSTRAINT _prisma_migrations_pkey PRIMARY KEY (id);


ALTER TABLE ONLY public.api_tokens
    ADD CONSTRAINT api_tokens_pkey PRIMARY KEY (id);


ALTER TABLE ONLY public.audit_events
    ADD CONSTRAINT audit_events_pkey PRIMARY KEY (id);


ALTER TABLE ONLY public.changed_rows
    ADD CONSTRAINT changed_rows_pkey PRIMARY KEY (kind, row_key);


ALTER TABLE ONLY public.channel_moves
    ADD CONSTRAINT channel_moves_pkey PRIMARY KEY (id);


ALTER TABLE ONLY public.class_machines
    ADD CONSTRAINT class_machines_pkey PRIMARY KEY (id);


ALTER TABLE ONLY public.classes
    ADD CONSTRAINT classes_pkey PRIMARY KEY (id);


ALTER TABLE ONLY public.clusters
    ADD CONSTRAINT clusters_pkey PRIMARY KEY (id);


ALTER TABLE ONLY public.families
    ADD CONSTRAINT families_pkey PRIMARY KEY (id);


ALTER TABLE ONLY public.family_channels
    ADD CONSTRAINT family_channels_pkey PRIMARY KEY (id);


ALTER TABLE ONLY public.family_versions
    ADD CONSTRAINT family_versions_pkey PRIMARY KEY (id);


ALTER TABLE ONLY public.given_tags
    ADD CONSTRAINT given_tags_pkey PRIMARY KEY (cluster_id, vmid);


ALTER TABLE ONLY public.hub_events
    ADD CONSTRAINT hub_events_pkey PRIMARY KEY (id);


ALTER TABLE ONLY public.idempotent_results
    ADD CONSTRAINT idempotent_results_pkey PRIMARY KEY (key);


ALTER TABLE ONLY public.leases
    ADD CONSTRAINT leases_pkey PRIMARY KEY (name);


ALTER TABLE ONLY public.leaving_originals
    ADD CONSTRAINT leaving_originals_pkey PRIMARY KEY (template_id);


ALTER TABLE ONLY public.link_states
    ADD CONSTRAINT link_states_pkey PRIMARY KEY (from_id, to_id);


ALTER TABLE ONLY public.loose_guests
    ADD CONSTRAINT loose_guests_pkey PRIMARY KEY (id);


ALTER TABLE ONLY public.nodes
    ADD CONSTRAINT nodes_pkey PRIMARY KEY (id);


ALTER TABLE ONLY public.plan_verdicts
    ADD CONSTRAINT plan_verdicts_pkey PRIMARY KEY (cluster_id, source_vmid, node);


ALTER TABLE ONLY public.replication_policies
    ADD CONSTRAINT replication_policies_pkey PRIMARY KEY (cluster_id);


ALTER TABLE ONLY public.replication_runs
    ADD CONSTRAINT replication_runs_pkey PRIMARY KEY (id);


ALTER TABLE ONLY public.replication_steps
    ADD CONSTRAINT replication_steps_pkey PRIMARY KEY (id);


ALTER TABLE ONLY public.servers
    ADD CONSTRAINT servers_pkey PRIMARY KEY (owner);


ALTER TABLE ONLY public.storages
    ADD CONSTRAINT storages_pkey PRIMARY KEY (id);


ALTER TABLE ONLY public.template_changes
    ADD CONSTRAINT template_changes_pkey PRIMARY KEY (id);


ALTER TABLE ONLY public.templates
    ADD CONSTRAINT templates_pkey PRIMARY KEY (id);


ALTER TABLE ONLY public.version_clones
    ADD CONSTRAINT version_clones_pkey PRIMARY KEY (version_id, cluster_id, vmid);


ALTER TABLE ONLY public.webhook_deliveries
    ADD CONSTRAINT webhook_deliveries_pkey PRIMARY KEY (id);


ALTER TABLE ONLY public.webhooks
    ADD CONSTRAINT webhooks_pkey PRIMARY KEY (id);


CREATE INDEX audit_events_at_idx ON public.audit_events USING btree (at);


CREATE INDEX changed_rows_position_idx ON public.changed_rows USING btree ("position");


CREATE INDEX channel_moves_family_id_channel_idx ON public.channel_moves USING btree (family_id, channel);


CREATE INDEX class_machines_class_id_idx ON public.class_machines USING btree (class_id);


CREATE INDEX class_machines_cluster_id_vmid_idx ON public.class_machines USING btree (cluster_id, vmid);


CREATE UNIQUE INDEX classes_join_token_key ON public.classes USING btree (join_token);


CREATE INDEX classes_name_idx ON public.classes USING btree (name);


CREATE INDEX clusters_host_idx ON public.clusters USING btree (host);


CREATE INDEX clusters_identity_idx ON public.clusters USING btree (identity);


CREATE UNIQUE INDEX families_name_key ON public.families USING btree (name);


CREATE UNIQUE INDEX family_channels_family_id_name_key ON public.family_channels USING btree (family_id, name);


CREATE INDEX family_channels_version_id_idx ON public.family_channels USING btree (version_id);


CREATE UNIQUE INDEX family_versions_family_id_name_key ON public.family_versions USING btree (family_id, name);


CREATE INDEX given_tags_family_idx ON public.given_tags USING btree (family);


CREATE INDEX hub_events_at_idx ON public.hub_events USING btree (at);


CREATE INDEX idempotent_results_created_at_idx ON public.idempotent_results USING btree (created_at);


CREATE INDEX loose_guests_class_id_idx ON public.loose_guests USING btree (class_id);


CREATE UNIQUE INDEX loose_guests_cluster_id_vmid_key ON public.loose_guests USING btree (cluster_id, vmid);


CREATE UNIQUE INDEX nodes_cluster_id_name_key ON public.nodes USING btree (cluster_id, name);


CREATE INDEX replication_runs_class_id_idx ON public.replication_runs USING btree (class_id);


CREATE INDEX replication_runs_cluster_id_status_idx ON public.replication_runs USING btree (cluster_id, status);


CREATE UNIQUE INDEX replication_runs_idempotency_key_key ON public.replication_runs USING btree (idempotency_key);


CREATE INDEX replication_steps_cluster_id_phase_idx ON public.replication_steps USING btree (cluster_id, phase);


CREATE INDEX replication_steps_cluster_id_source_vmid_target_node_idx ON public.replication_steps USING btree (cluster_id, source_vmid, target_node);


CREATE INDEX replication_steps_remote_cluster_id_idx ON public.replication_steps USING btree (remote_cluster_id);


CREATE INDEX replication_steps_run_id_idx ON public.replication_steps USING btree (run_id);


CREATE UNIQUE INDEX replication_steps_token_key ON public.replication_steps USING btree (token);


CREATE UNIQUE INDEX storages_cluster_id_node_name_key ON public.storages USING btree (cluster_id, node, name);


CREATE INDEX template_changes_at_idx ON public.template_changes USING btree (at);


CREATE INDEX template_changes_template_id_idx ON public.template_changes USING btree (template_id);


CREATE INDEX templates_class_id_idx ON public.templates USING btree (class_id);


CREATE UNIQUE INDEX templates_cluster_id_cluster_ip_node_proxmox_vmid_key ON public.templates USING btree (cluster_id, cluster_ip, node, proxmox_vmid);


CREATE INDEX templates_cluster_id_is_replica_idx ON public.templates USING btree (cluster_id, is_replica);


CREATE INDEX templates_cluster_id_proxmox_vmid_idx ON public.templates USING btree (cluster_id, proxmox_vmid);


CREATE INDEX templates_cluster_id_source_vmid_node_idx ON public.templates USING btree (cluster_id, source_vmid, node);


CREATE INDEX templates_cluster_ip_node_proxmox_vmid_idx ON public.templates USING btree (cluster_ip, node, proxmox_vmid);


CREATE INDEX templates_counted_idx ON public.templates USING btree (cluster_id, node, is_replica, is_class_template, state, cluster_ip, disk_bytes);


CREATE INDEX templates_name_idx ON public.templates USING btree (name);


CREATE INDEX templates_node_idx ON public.templates USING btree (node);


CREATE INDEX templates_proxmox_vmid_idx ON public.templates USING btree (proxmox_vmid);


CREATE INDEX templates_source_vmid_idx ON public.templates USING btree (source_vmid);


CREATE INDEX templates_version_id_idx ON public.templates USING btree (version_id);


CREATE UNIQUE INDEX uix_cluster_node_vmid ON public.templates USING btree (cluster_ip, node, proxmox_vmid) WHERE (cluster_id IS NULL);


CREATE INDEX webhook_deliveries_delivered_at_failed_at_not_before_idx ON public.webhook_deliveries USING btree (delivered_at, failed_at, not_before);


CREATE UNIQUE INDEX webhook_deliveries_webhook_id_change_id_event_id_key ON public.webhook_deliveries USING btree (webhook_id, change_id, event_id);


CREATE TRIGGER noted_clusters_cluster_rows AFTER INSERT OR DELETE ON public.clusters FOR EACH ROW EXECUTE FUNCTION public.noted_clusters_cluster();


CREATE TRIGGER noted_clusters_cluster_update AFTER UPDATE ON public.clusters FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.name IS DISTINCT FROM new.name) OR (old.host IS DISTINCT FROM new.host) OR (old.port IS DISTINCT FROM new.port) OR (old.configured IS DISTINCT FROM new.configured) OR (old.pve_name IS DISTINCT FROM new.pve_name) OR (old.version IS DISTINCT FROM new.version) OR (old.quorate IS DISTINCT FROM new.quorate) OR (old.paused IS DISTINCT FROM new.paused) OR (old.last_scan_started_at IS DISTINCT FROM new.last_scan_started_at) OR (old.last_scan_at IS DISTINCT FROM new.last_scan_at) OR (old.last_error_at IS DISTINCT FROM new.last_error_at) OR (old.last_error_code IS DISTINCT FROM new.last_error_code) OR (old.last_error_message IS DISTINCT FROM new.last_error_message) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.paused_at IS DISTINCT FROM new.paused_at) OR (old.status IS DISTINCT FROM new.status) OR (old.status_since IS DISTINCT FROM new.status_since) OR (old.measures IS DISTINCT FROM new.measures) OR (old.certificate_expires_at IS DISTINCT FROM new.certificate_expires_at) OR (old.paused_by IS DISTINCT FROM new.paused_by) OR (old.identity IS DISTINCT FROM new.identity))) EXECUTE FUNCTION public.noted_clusters_cluster();


CREATE TRIGGER noted_clusters_placements_rows AFTER INSERT OR DELETE ON public.clusters FOR EACH ROW EXECUTE FUNCTION public.noted_clusters_placements();


CREATE TRIGGER noted_clusters_placements_update AFTER UPDATE ON public.clusters FOR EACH ROW WHEN ((old.status IS DISTINCT FROM new.status)) EXECUTE FUNCTION public.noted_clusters_placements();


CREATE TRIGGER noted_families_family_rows AFTER INSERT OR DELETE ON public.families FOR EACH ROW EXECUTE FUNCTION public.noted_families_family();


CREATE TRIGGER noted_families_family_update AFTER UPDATE ON public.families FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.name IS DISTINCT FROM new.name) OR (old.spec IS DISTINCT FROM new.spec) OR (old.from_file IS DISTINCT FROM new.from_file) OR (old.place IS DISTINCT FROM new.place) OR (old.remarks IS DISTINCT FROM new.remarks) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.dormant IS DISTINCT FROM new.dormant))) EXECUTE FUNCTION public.noted_families_family();


CREATE TRIGGER noted_family_channels_family_rows AFTER INSERT OR DELETE ON public.family_channels FOR EACH ROW EXECUTE FUNCTION public.noted_family_channels_family();


CREATE TRIGGER noted_family_channels_family_update AFTER UPDATE ON public.family_channels FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.family_id IS DISTINCT FROM new.family_id) OR (old.name IS DISTINCT FROM new.name) OR (old.version_id IS DISTINCT FROM new.version_id) OR (old.moved_at IS DISTINCT FROM new.moved_at))) EXECUTE FUNCTION public.noted_family_channels_family();


CREATE TRIGGER noted_family_versions_family_rows AFTER INSERT OR DELETE ON public.family_versions FOR EACH ROW EXECUTE FUNCTION public.noted_family_versions_family();


CREATE TRIGGER noted_family_versions_family_update AFTER UPDATE ON public.family_versions FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.family_id IS DISTINCT FROM new.family_id) OR (old.name IS DISTINCT FROM new.name) OR (old.appeared_at IS DISTINCT FROM new.appeared_at) OR (old.ready_since IS DISTINCT FROM new.ready_since) OR (old.retired_at IS DISTINCT FROM new.retired_at) OR (old.revoked_from IS DISTINCT FROM new.revoked_from) OR (old.revoked_reason IS DISTINCT FROM new.revoked_reason) OR (old.revoked_by IS DISTINCT FROM new.revoked_by))) EXECUTE FUNCTION public.noted_family_versions_family();


CREATE TRIGGER noted_nodes_cluster_rows AFTER INSERT OR DELETE ON public.nodes FOR EACH ROW EXECUTE FUNCTION public.noted_nodes_cluster();


CREATE TRIGGER noted_nodes_cluster_update AFTER UPDATE ON public.nodes FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.name IS DISTINCT FROM new.name) OR (old.state IS DISTINCT FROM new.state) OR (old.version IS DISTINCT FROM new.version) OR (old.cpus IS DISTINCT FROM new.cpus) OR (old.memory_total IS DISTINCT FROM new.memory_total) OR (old.guests IS DISTINCT FROM new.guests) OR (old.last_error_code IS DISTINCT FROM new.last_error_code) OR (old.last_error_message IS DISTINCT FROM new.last_error_message))) EXECUTE FUNCTION public.noted_nodes_cluster();


CREATE TRIGGER noted_nodes_placements_rows AFTER INSERT OR DELETE ON public.nodes FOR EACH ROW EXECUTE FUNCTION public.noted_nodes_placements();


CREATE TRIGGER noted_nodes_placements_update AFTER UPDATE ON public.nodes FOR EACH ROW WHEN ((old.state IS DISTINCT FROM new.state)) EXECUTE FUNCTION public.noted_nodes_placements();


CREATE TRIGGER noted_plan_verdicts_placements_rows AFTER INSERT OR DELETE ON public.plan_verdicts FOR EACH ROW EXECUTE FUNCTION public.noted_plan_verdicts_placements();


CREATE TRIGGER noted_plan_verdicts_placements_update AFTER UPDATE ON public.plan_verdicts FOR EACH ROW WHEN (((old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.source_vmid IS DISTINCT FROM new.source_vmid) OR (old.node IS DISTINCT FROM new.node) OR (old.status IS DISTINCT FROM new.status) OR (old.reason_code IS DISTINCT FROM new.reason_code) OR (old.reason IS DISTINCT FROM new.reason))) EXECUTE FUNCTION public.noted_plan_verdicts_placements();


CREATE TRIGGER noted_replication_policies_cluster_rows AFTER INSERT OR DELETE ON public.replication_policies FOR EACH ROW EXECUTE FUNCTION public.noted_replication_policies_cluster();


CREATE TRIGGER noted_replication_policies_cluster_update AFTER UPDATE ON public.replication_policies FOR EACH ROW WHEN (((old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.policy IS DISTINCT FROM new.policy))) EXECUTE FUNCTION public.noted_replication_policies_cluster();


CREATE TRIGGER noted_replication_policies_placements_rows AFTER INSERT OR DELETE ON public.replication_policies FOR EACH ROW EXECUTE FUNCTION public.noted_replication_policies_placements();


CREATE TRIGGER noted_replication_policies_placements_update AFTER UPDATE ON public.replication_policies FOR EACH ROW WHEN (((old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.policy IS DISTINCT FROM new.policy))) EXECUTE FUNCTION public.noted_replication_policies_placements();


CREATE TRIGGER noted_replication_runs_replicationrun_rows AFTER INSERT OR DELETE ON public.replication_runs FOR EACH ROW EXECUTE FUNCTION public.noted_replication_runs_replicationrun();


CREATE TRIGGER noted_replication_runs_replicationrun_update AFTER UPDATE ON public.replication_runs FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.kind IS DISTINCT FROM new.kind) OR (old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.trigger IS DISTINCT FROM new.trigger) OR (old.status IS DISTINCT FROM new.status) OR (old.outcome IS DISTINCT FROM new.outcome) OR (old.request IS DISTINCT FROM new.request) OR (old.class_id IS DISTINCT FROM new.class_id) OR (old.idempotency_key IS DISTINCT FROM new.idempotency_key) OR (old.steps_total IS DISTINCT FROM new.steps_total) OR (old.steps_done IS DISTINCT FROM new.steps_done) OR (old.steps_failed IS DISTINCT FROM new.steps_failed) OR (old.bytes_total IS DISTINCT FROM new.bytes_total) OR (old.bytes_done IS DISTINCT FROM new.bytes_done) OR (old.error_code IS DISTINCT FROM new.error_code) OR (old.error_message IS DISTINCT FROM new.error_message) OR (old.cancel_requested_at IS DISTINCT FROM new.cancel_requested_at) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.started_at IS DISTINCT FROM new.started_at) OR (old.finished_at IS DISTINCT FROM new.finished_at) OR (old.bytes_per_second IS DISTINCT FROM new.bytes_per_second) OR (old.progress_at IS DISTINCT FROM new.progress_at))) EXECUTE FUNCTION public.noted_replication_runs_replicationrun();


CREATE TRIGGER noted_replication_steps_replicationstep_rows AFTER INSERT OR DELETE ON public.replication_steps FOR EACH ROW EXECUTE FUNCTION public.noted_replication_steps_replicationstep();


CREATE TRIGGER noted_replication_steps_replicationstep_update AFTER UPDATE ON public.replication_steps FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.run_id IS DISTINCT FROM new.run_id) OR (old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.kind IS DISTINCT FROM new.kind) OR (old.guest_kind IS DISTINCT FROM new.guest_kind) OR (old.phase IS DISTINCT FROM new.phase) OR (old.source_vmid IS DISTINCT FROM new.source_vmid) OR (old.source_node IS DISTINCT FROM new.source_node) OR (old.source_generation IS DISTINCT FROM new.source_generation) OR (old.copy_vmid IS DISTINCT FROM new.copy_vmid) OR (old.copy_node IS DISTINCT FROM new.copy_node) OR (old.target_node IS DISTINCT FROM new.target_node) OR (old.target_storage IS DISTINCT FROM new.target_storage) OR (old.way IS DISTINCT FROM new.way) OR (old.name IS DISTINCT FROM new.name) OR (old.vmid IS DISTINCT FROM new.vmid) OR (old.token IS DISTINCT FROM new.token) OR (old.upid IS DISTINCT FROM new.upid) OR (old.class_id IS DISTINCT FROM new.class_id) OR (old.replaces_vmid IS DISTINCT FROM new.replaces_vmid) OR (old.parameters IS DISTINCT FROM new.parameters) OR (old.attempts IS DISTINCT FROM new.attempts) OR (old.not_before IS DISTINCT FROM new.not_before) OR (old.bytes_total IS DISTINCT FROM new.bytes_total) OR (old.bytes_done IS DISTINCT FROM new.bytes_done) OR (old.error_code IS DISTINCT FROM new.error_code) OR (old.error_message IS DISTINCT FROM new.error_message) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.started_at IS DISTINCT FROM new.started_at) OR (old.finished_at IS DISTINCT FROM new.finished_at) OR (old.basis IS DISTINCT FROM new.basis) OR (old.refused_at IS DISTINCT FROM new.refused_at) OR (old.bytes_per_second IS DISTINCT FROM new.bytes_per_second) OR (old.progress_at IS DISTINCT FROM new.progress_at) OR (old.error_detail IS DISTINCT FROM new.error_detail) OR (old.remote_cluster_id IS DISTINCT FROM new.remote_cluster_id) OR (old.remote_node IS DISTINCT FROM new.remote_node) OR (old.remote_upid IS DISTINCT FROM new.remote_upid) OR (old.remote_vmid IS DISTINCT FROM new.remote_vmid))) EXECUTE FUNCTION public.noted_replication_steps_replicationstep();


CREATE TRIGGER noted_still_rows AFTER INSERT OR DELETE ON public.replication_runs FOR EACH ROW EXECUTE FUNCTION public.noted_tables('replication_runs/still');


CREATE TRIGGER noted_still_rows AFTER INSERT OR DELETE ON public.replication_steps FOR EACH ROW EXECUTE FUNCTION public.noted_tables('replication_steps/still');


CREATE TRIGGER noted_still_update AFTER UPDATE ON public.replication_runs FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.kind IS DISTINCT FROM new.kind) OR (old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.trigger IS DISTINCT FROM new.trigger) OR (old.status IS DISTINCT FROM new.status) OR (old.outcome IS DISTINCT FROM new.outcome) OR (old.request IS DISTINCT FROM new.request) OR (old.class_id IS DISTINCT FROM new.class_id) OR (old.idempotency_key IS DISTINCT FROM new.idempotency_key) OR (old.steps_total IS DISTINCT FROM new.steps_total) OR (old.steps_done IS DISTINCT FROM new.steps_done) OR (old.steps_failed IS DISTINCT FROM new.steps_failed) OR (old.bytes_total IS DISTINCT FROM new.bytes_total) OR (old.error_code IS DISTINCT FROM new.error_code) OR (old.error_message IS DISTINCT FROM new.error_message) OR (old.cancel_requested_at IS DISTINCT FROM new.cancel_requested_at) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.started_at IS DISTINCT FROM new.started_at) OR (old.finished_at IS DISTINCT FROM new.finished_at))) EXECUTE FUNCTION public.noted_tables('replication_runs/still');


CREATE TRIGGER noted_still_update AFTER UPDATE ON public.replication_steps FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.run_id IS DISTINCT FROM new.run_id) OR (old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.kind IS DISTINCT FROM new.kind) OR (old.guest_kind IS DISTINCT FROM new.guest_kind) OR (old.phase IS DISTINCT FROM new.phase) OR (old.source_vmid IS DISTINCT FROM new.source_vmid) OR (old.source_node IS DISTINCT FROM new.source_node) OR (old.source_generation IS DISTINCT FROM new.source_generation) OR (old.copy_vmid IS DISTINCT FROM new.copy_vmid) OR (old.copy_node IS DISTINCT FROM new.copy_node) OR (old.target_node IS DISTINCT FROM new.target_node) OR (old.target_storage IS DISTINCT FROM new.target_storage) OR (old.way IS DISTINCT FROM new.way) OR (old.name IS DISTINCT FROM new.name) OR (old.vmid IS DISTINCT FROM new.vmid) OR (old.token IS DISTINCT FROM new.token) OR (old.upid IS DISTINCT FROM new.upid) OR (old.class_id IS DISTINCT FROM new.class_id) OR (old.replaces_vmid IS DISTINCT FROM new.replaces_vmid) OR (old.parameters IS DISTINCT FROM new.parameters) OR (old.attempts IS DISTINCT FROM new.attempts) OR (old.not_before IS DISTINCT FROM new.not_before) OR (old.bytes_total IS DISTINCT FROM new.bytes_total) OR (old.error_code IS DISTINCT FROM new.error_code) OR (old.error_message IS DISTINCT FROM new.error_message) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.started_at IS DISTINCT FROM new.started_at) OR (old.finished_at IS DISTINCT FROM new.finished_at) OR (old.basis IS DISTINCT FROM new.basis) OR (old.refused_at IS DISTINCT FROM new.refused_at) OR (old.error_detail IS DISTINCT FROM new.error_detail) OR (old.remote_cluster_id IS DISTINCT FROM new.remote_cluster_id) OR (old.remote_node IS DISTINCT FROM new.remote_node) OR (old.remote_upid IS DISTINCT FROM new.remote_upid) OR (old.remote_vmid IS DISTINCT FROM new.remote_vmid))) EXECUTE FUNCTION public.noted_tables('replication_steps/still');


CREATE TRIGGER noted_storages_placements_rows AFTER INSERT OR DELETE ON public.storages FOR EACH ROW EXECUTE FUNCTION public.noted_storages_placements();


CREATE TRIGGER noted_storages_placements_update AFTER UPDATE ON public.storages FOR EACH ROW WHEN (((old.shared IS DISTINCT FROM new.shared) OR (old.content IS DISTINCT FROM new.content) OR (old.active IS DISTINCT FROM new.active) OR (old.enabled IS DISTINCT FROM new.enabled))) EXECUTE FUNCTION public.noted_storages_placements();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.api_tokens FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.audit_events FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.channel_moves FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.class_machines FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.classes FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.clusters FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.families FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.family_channels FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.family_versions FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.given_tags FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.hub_events FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.idempotent_results FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.leases FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.leaving_originals FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.link_states FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.loose_guests FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.nodes FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.plan_verdicts FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.replication_policies FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.replication_runs FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.replication_steps FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.servers FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.storages FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.template_changes FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.templates FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.version_clones FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.webhook_deliveries FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.webhooks FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_template_changes_templatechange_rows AFTER INSERT OR DELETE ON public.template_changes FOR EACH ROW EXECUTE FUNCTION public.noted_template_changes_templatechange();


CREATE TRIGGER noted_templates_template_rows AFTER INSERT OR DELETE ON public.templates FOR EACH ROW EXECUTE FUNCTION public.noted_templates_template();


CREATE TRIGGER noted_templates_template_update AFTER UPDATE ON public.templates FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.name IS DISTINCT FROM new.name) OR (old.proxmox_vmid IS DISTINCT FROM new.proxmox_vmid) OR (old.cluster_ip IS DISTINCT FROM new.cluster_ip) OR (old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.node IS DISTINCT FROM new.node) OR (old.kind IS DISTINCT FROM new.kind) OR (old.state IS DISTINCT FROM new.state) OR (old.is_replica IS DISTINCT FROM new.is_replica) OR (old.source_vmid IS DISTINCT FROM new.source_vmid) OR (old.source_node IS DISTINCT FROM new.source_node) OR (old.is_class_template IS DISTINCT FROM new.is_class_template) OR (old.class_id IS DISTINCT FROM new.class_id) OR (old.original_template_id IS DISTINCT FROM new.original_template_id) OR (old.created_by IS DISTINCT FROM new.created_by) OR (old.generation IS DISTINCT FROM new.generation) OR (old.source_generation IS DISTINCT FROM new.source_generation) OR (old.config_digest IS DISTINCT FROM new.config_digest) OR (old.disk_bytes IS DISTINCT FROM new.disk_bytes) OR (old.storage_names IS DISTINCT FROM new.storage_names) OR (old.on_shared_storage IS DISTINCT FROM new.on_shared_storage) OR (old.linked_clones IS DISTINCT FROM new.linked_clones) OR (old.cores IS DISTINCT FROM new.cores) OR (old.memory_bytes IS DISTINCT FROM new.memory_bytes) OR (old.os_type IS DISTINCT FROM new.os_type) OR (old.tags IS DISTINCT FROM new.tags) OR (old.pool IS DISTINCT FROM new.pool) OR (old.imported IS DISTINCT FROM new.imported) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.missing_since IS DISTINCT FROM new.missing_since) OR (old.copied_at IS DISTINCT FROM new.copied_at) OR (old.reopened_at IS DISTINCT FROM new.reopened_at) OR (old.built_at IS DISTINCT FROM new.built_at) OR (old.version_id IS DISTINCT FROM new.version_id) OR (old.source_cluster_id IS DISTINCT FROM new.source_cluster_id))) EXECUTE FUNCTION public.noted_templates_template();


ALTER TABLE ONLY public.channel_moves
    ADD CONSTRAINT channel_moves_family_id_fkey FOREIGN KEY (family_id) REFERENCES public.families(id) ON UPDATE CASCADE ON DELETE CASCADE;


ALTER TABLE ONLY public.class_machines
    ADD CONSTRAINT class_machines_class_id_fkey FOREIGN KEY (class_id) REFERENCES public.classes(id) ON UPDATE CASCADE ON DELETE CASCADE;


ALTER TABLE ONLY public.classes
    ADD CONSTRAINT classes_cluster_id_fkey FOREIGN KEY (cluster_id) REFERENCES public.clusters(id) ON UPDATE CASCADE ON DELETE SET NULL;


ALTER TABLE ONLY public.family_channels
    ADD CONSTRAINT family_channels_family_id_fkey FOREIGN KEY (family_id) REFERENCES public.families(id) ON UPDATE CASCADE ON DELETE CASCADE;


ALTER TABLE ONLY public.family_channels
    ADD CONSTRAINT family_channels_version_id_fkey FOREIGN KEY (version_id) REFERENCES public.family_versions(id) ON UPDATE CASCADE ON DELETE SET NULL;


ALTER TABLE ONLY public.family_versions
    ADD CONSTRAINT family_versions_family_id_fkey FOREIGN KEY (family_id) REFERENCES public.families(id) ON UPDATE CASCADE ON DELETE CASCADE;


ALTER TABLE ONLY public.given_tags
    ADD CONSTRAINT given_tags_cluster_id_fkey FOREIGN KEY (cluster_id) REFERENCES public.clusters(id) ON UPDATE CASCADE ON DELETE CASCADE;


ALTER TABLE ONLY public.leaving_originals
    ADD CONSTRAINT leaving_originals_template_id_fkey FOREIGN KEY (template_id) REFERENCES public.templates(id) ON UPDATE CASCADE ON DELETE CASCADE;


ALTER TABLE ONLY public.loose_guests
    ADD CONSTRAINT loose_guests_class_id_fkey FOREIGN KEY (class_id) REFERENCES public.classes(id) ON UPDATE CASCADE ON DELETE SET NULL;


ALTER TABLE ONLY public.loose_guests
    ADD CONSTRAINT loose_guests_cluster_id_fkey FOREIGN KEY (cluster_id) REFERENCES public.clusters(id) ON UPDATE CASCADE ON DELETE CASCADE;


ALTER TABLE ONLY public.nodes
    ADD CONSTRAINT nodes_cluster_id_fkey FOREIGN KEY (cluster_id) REFERENCES public.clusters(id) ON UPDATE CASCADE ON DELETE CASCADE;


ALTER TABLE ONLY public.plan_verdicts
    ADD CONSTRAINT plan_verdicts_cluster_id_fkey FOREIGN KEY (cluster_id) REFERENCES public.clusters(id) ON UPDATE CASCADE ON DELETE CASCADE;


ALTER TABLE ONLY public.replication_policies
    ADD CONSTRAINT replication_policies_cluster_id_fkey FOREIGN KEY (cluster_id) REFERENCES public.clusters(id) ON UPDATE CASCADE ON DELETE CASCADE;


ALTER TABLE ONLY public.replication_runs
    ADD CONSTRAINT replication_runs_class_id_fkey FOREIGN KEY (class_id) REFERENCES public.classes(id) ON UPDATE CASCADE ON DELETE SET NULL;


ALTER TABLE ONLY public.replication_runs
    ADD CONSTRAINT replication_runs_cluster_id_fkey FOREIGN KEY (cluster_id) REFERENCES public.clusters(id) ON UPDATE CASCADE ON DELETE CASCADE;


ALTER TABLE ONLY public.replication_steps
    ADD CONSTRAINT replication_steps_cluster_id_fkey FOREIGN KEY (cluster_id) REFERENCES public.clusters(id) ON UPDATE CASCADE ON DELETE CASCADE;


ALTER TABLE ONLY public.replication_steps
    ADD CONSTRAINT replication_steps_run_id_fkey FOREIGN KEY (run_id) REFERENCES public.replication_runs(id) ON UPDATE CASCADE ON DELETE CASCADE;


ALTER TABLE ONLY public.storages
    ADD CONSTRAINT storages_cluster_id_fkey FOREIGN KEY (cluster_id) REFERENCES public.clusters(id) ON UPDATE CASCADE ON DELETE CASCADE;


ALTER TABLE ONLY public.template_changes
    ADD CONSTRAINT template_changes_template_id_fkey FOREIGN KEY (template_id) REFERENCES public.templates(id) ON UPDATE CASCADE ON DELETE SET NULL;


ALTER TABLE ONLY public.templates
    ADD CONSTRAINT templates_cluster_id_fkey FOREIGN KEY (cluster_id) REFERENCES public.clusters(id) ON UPDATE CASCADE ON DELETE SET NULL;


ALTER TABLE ONLY public.templates
    ADD CONSTRAINT templates_source_cluster_id_fkey FOREIGN KEY (source_cluster_id) REFERENCES public.clusters(id) ON UPDATE CASCADE ON DELETE SET NULL;


ALTER TABLE ONLY public.templates
    ADD CONSTRAINT templates_version_id_fkey FOREIGN KEY (version_id) REFERENCES public.family_versions(id) ON UPDATE CASCADE ON DELETE SET NULL;


ALTER TABLE ONLY public.version_clones
    ADD CONSTRAINT version_clones_version_id_fkey FOREIGN KEY (version_id) REFERENCES public.family_versions(id) ON UPDATE CASCADE ON DELETE CASCADE;


ALTER TABLE ONLY public.webhook_deliveries
    ADD CONSTRAINT webhook_deliveries_webhook_id_fkey FOREIGN KEY (webhook_id) REFERENCES public.webhooks(id) ON UPDATE CASCADE ON DELETE CASCADE;


