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
    'STARTED',
    'DONE',
    'DENIED',
    'FAILED'
);


CREATE TYPE public."BootTestResult" AS ENUM (
    'PASSED',
    'FAILED',
    'SKIPPED'
);


CREATE TYPE public."ChangeKind" AS ENUM (
    'DISCOVERED',
    'MOVED',
    'RENAMED',
    'MISSING',
    'REAPPEARED',
    'REPLICATED',
    'REBUILT',
    'OUTDATED',
    'ORPHANED',
    'REGISTERED',
    'REMOVED',
    'UNTRACKED_FOUND'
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
    'CLUSTER_AUTH_FAILED',
    'CLUSTER_RECOVERED',
    'RUN_FINISHED',
    'RUN_FAILED',
    'VERSION_DISCOVERED',
    'VERSION_READY',
    'VERSION_REVOKED',
    'CHANNEL_MOVED'
);


CREATE TYPE public."ImageBuildState" AS ENUM (
    'BUILDING',
    'SUCCEEDED',
    'FAILED',
    'CANCELLED'
);


CREATE TYPE public."ImageVerification" AS ENUM (
    'SIGNATURE',
    'CHECKSUM',
    'PINNED_DIGEST'
);


CREATE TYPE public."Integrity" AS ENUM (
    'VERIFIED',
    'UNVERIFIED',
    'UNTRUSTED',
    'DISK_MISSING',
    'MODIFIED',
    'DRIFTED'
);


CREATE TYPE public."LeftoverGuestRole" AS ENUM (
    'TEACHER',
    'BASE',
    'STUDENT',
    'REPLICA',
    'TRANSFER'
);


CREATE TYPE public."LeftoverGuestState" AS ENUM (
    'PENDING_REMOVAL',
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


CREATE TYPE public."PlacementDecisionStatus" AS ENUM (
    'EXCLUDED',
    'SHARED',
    'BLOCKED',
    'FAILED',
    'OUTDATED'
);


CREATE TYPE public."RunKind" AS ENUM (
    'REPLICATION',
    'REMOVAL',
    'CLASS_DEPLOY',
    'CLASS_STUDENTS',
    'CLASS_RESET',
    'CLASS_DELETE',
    'BUILD'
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
    'TRANSFER',
    'UPDATE',
    'BUILD'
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
    'ROLLING_BACK',
    'DONE',
    'FAILED',
    'CANCELLED',
    'DOWNLOADING',
    'IMPORTING',
    'CUSTOMIZING',
    'TESTING'
);


CREATE TYPE public."TemplateState" AS ENUM (
    'PRESENT',
    'MISSING',
    'OUTDATED',
    'ORPHANED'
);


CREATE TYPE public."WebhookFormat" AS ENUM (
    'JSON',
    'SLACK',
    'DISCORD',
    'NTFY'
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
    outcome public."AuditOutcome" DEFAULT 'STARTED'::public."AuditOutcome" NOT NULL,
    code text COLLATE pg_catalog."C",
    run_id integer,
    count integer DEFAULT 1 NOT NULL,
    dry_run boolean DEFAULT false NOT NULL,
    target text COLLATE pg_catalog."C"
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
    CREATE OR REPLACE TRIGGER "noted_templates_template_update" AFTER UPDATE ON "templates" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."proxmox_vmid" IS DISTINCT FROM NEW."proxmox_vmid" OR OLD."cluster_ip" IS DISTINCT FROM NEW."cluster_ip" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."node" IS DISTINCT FROM NEW."node" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."state" IS DISTINCT FROM NEW."state" OR OLD."is_replica" IS DISTINCT FROM NEW."is_replica" OR OLD."source_vmid" IS DISTINCT FROM NEW."source_vmid" OR OLD."source_node" IS DISTINCT FROM NEW."source_node" OR OLD."is_class_template" IS DISTINCT FROM NEW."is_class_template" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."original_template_id" IS DISTINCT FROM NEW."original_template_id" OR OLD."created_by" IS DISTINCT FROM NEW."created_by" OR OLD."generation" IS DISTINCT FROM NEW."generation" OR OLD."source_generation" IS DISTINCT FROM NEW."source_generation" OR OLD."config_digest" IS DISTINCT FROM NEW."config_digest" OR OLD."disk_bytes" IS DISTINCT FROM NEW."disk_bytes" OR OLD."storage_names" IS DISTINCT FROM NEW."storage_names" OR OLD."on_shared_storage" IS DISTINCT FROM NEW."on_shared_storage" OR OLD."linked_clones" IS DISTINCT FROM NEW."linked_clones" OR OLD."cores" IS DISTINCT FROM NEW."cores" OR OLD."memory_bytes" IS DISTINCT FROM NEW."memory_bytes" OR OLD."os_type" IS DISTINCT FROM NEW."os_type" OR OLD."tags" IS DISTINCT FROM NEW."tags" OR OLD."pool" IS DISTINCT FROM NEW."pool" OR OLD."imported" IS DISTINCT FROM NEW."imported" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."missing_since" IS DISTINCT FROM NEW."missing_since" OR OLD."copied_at" IS DISTINCT FROM NEW."copied_at" OR OLD."reopened_at" IS DISTINCT FROM NEW."reopened_at" OR OLD."built_at" IS DISTINCT FROM NEW."built_at" OR OLD."version_id" IS DISTINCT FROM NEW."version_id" OR OLD."source_cluster_id" IS DISTINCT FROM NEW."source_cluster_id" OR OLD."build_id" IS DISTINCT FROM NEW."build_id" OR OLD."integrity" IS DISTINCT FROM NEW."integrity" OR OLD."integrity_detail" IS DISTINCT FROM NEW."integrity_detail" OR OLD."machine_id" IS DISTINCT FROM NEW."machine_id" OR OLD."settings_baseline" IS DISTINCT FROM NEW."settings_baseline" OR OLD."origin_settings" IS DISTINCT FROM NEW."origin_settings" OR OLD."visible_digest" IS DISTINCT FROM NEW."visible_digest" OR OLD."password_changed_at" IS DISTINCT FROM NEW."password_changed_at" OR OLD."disk_created_at" IS DISTINCT FROM NEW."disk_created_at") EXECUTE FUNCTION "noted_templates_template"();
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
    CREATE OR REPLACE TRIGGER "noted_replication_runs_replicationrun_update" AFTER UPDATE ON "replication_runs" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."trigger" IS DISTINCT FROM NEW."trigger" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."outcome" IS DISTINCT FROM NEW."outcome" OR OLD."request" IS DISTINCT FROM NEW."request" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."idempotency_key" IS DISTINCT FROM NEW."idempotency_key" OR OLD."steps_total" IS DISTINCT FROM NEW."steps_total" OR OLD."steps_done" IS DISTINCT FROM NEW."steps_done" OR OLD."steps_failed" IS DISTINCT FROM NEW."steps_failed" OR OLD."bytes_total" IS DISTINCT FROM NEW."bytes_total" OR OLD."bytes_done" IS DISTINCT FROM NEW."bytes_done" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."cancel_requested_at" IS DISTINCT FROM NEW."cancel_requested_at" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."started_at" IS DISTINCT FROM NEW."started_at" OR OLD."finished_at" IS DISTINCT FROM NEW."finished_at" OR OLD."bytes_per_second" IS DISTINCT FROM NEW."bytes_per_second" OR OLD."progress_at" IS DISTINCT FROM NEW."progress_at" OR OLD."overlap_bytes" IS DISTINCT FROM NEW."overlap_bytes" OR OLD."family" IS DISTINCT FROM NEW."family") EXECUTE FUNCTION "noted_replication_runs_replicationrun"();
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
    CREATE OR REPLACE TRIGGER "noted_clusters_cluster_update" AFTER UPDATE ON "clusters" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."host" IS DISTINCT FROM NEW."host" OR OLD."port" IS DISTINCT FROM NEW."port" OR OLD."configured" IS DISTINCT FROM NEW."configured" OR OLD."pve_name" IS DISTINCT FROM NEW."pve_name" OR OLD."version" IS DISTINCT FROM NEW."version" OR OLD."quorate" IS DISTINCT FROM NEW."quorate" OR OLD."paused" IS DISTINCT FROM NEW."paused" OR OLD."last_scan_started_at" IS DISTINCT FROM NEW."last_scan_started_at" OR OLD."last_scan_at" IS DISTINCT FROM NEW."last_scan_at" OR OLD."last_error_at" IS DISTINCT FROM NEW."last_error_at" OR OLD."last_error_code" IS DISTINCT FROM NEW."last_error_code" OR OLD."last_error_message" IS DISTINCT FROM NEW."last_error_message" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."paused_at" IS DISTINCT FROM NEW."paused_at" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."status_since" IS DISTINCT FROM NEW."status_since" OR OLD."measures" IS DISTINCT FROM NEW."measures" OR OLD."certificate_expires_at" IS DISTINCT FROM NEW."certificate_expires_at" OR OLD."paused_by" IS DISTINCT FROM NEW."paused_by" OR OLD."identity" IS DISTINCT FROM NEW."identity" OR OLD."trust" IS DISTINCT FROM NEW."trust" OR OLD."plan_findings" IS DISTINCT FROM NEW."plan_findings" OR OLD."first_use" IS DISTINCT FROM NEW."first_use") EXECUTE FUNCTION "noted_clusters_cluster"();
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
    CREATE OR REPLACE TRIGGER "noted_family_versions_family_update" AFTER UPDATE ON "family_versions" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."family_id" IS DISTINCT FROM NEW."family_id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."appeared_at" IS DISTINCT FROM NEW."appeared_at" OR OLD."ready_since" IS DISTINCT FROM NEW."ready_since" OR OLD."retired_at" IS DISTINCT FROM NEW."retired_at" OR OLD."revoked_from" IS DISTINCT FROM NEW."revoked_from" OR OLD."revoked_reason" IS DISTINCT FROM NEW."revoked_reason" OR OLD."revoked_by" IS DISTINCT FROM NEW."revoked_by" OR OLD."builds" IS DISTINCT FROM NEW."builds" OR OLD."revokes_later" IS DISTINCT FROM NEW."revokes_later" OR OLD."unrevoked_at" IS DISTINCT FROM NEW."unrevoked_at" OR OLD."kept_by_rules" IS DISTINCT FROM NEW."kept_by_rules" OR OLD."revoked_by_admin" IS DISTINCT FROM NEW."revoked_by_admin") EXECUTE FUNCTION "noted_family_versions_family"();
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
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "image_builds" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "leases" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "leaving_originals" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "link_states" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "loose_guests" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "nodes" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "pending_removals" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "plan_verdicts" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "recovery_states" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "replication_policies" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "replication_runs" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "replication_steps" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "revoked_sessions" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "servers" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "storages" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "template_changes" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "templates" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "version_clones" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "webhook_deliveries" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "webhooks" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER "noted_still_rows" AFTER INSERT OR DELETE ON "replication_runs" FOR EACH ROW  EXECUTE FUNCTION noted_tables(''replication_runs/still'');CREATE OR REPLACE TRIGGER "noted_still_update" AFTER UPDATE ON "replication_runs" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."trigger" IS DISTINCT FROM NEW."trigger" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."outcome" IS DISTINCT FROM NEW."outcome" OR OLD."request" IS DISTINCT FROM NEW."request" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."idempotency_key" IS DISTINCT FROM NEW."idempotency_key" OR OLD."steps_total" IS DISTINCT FROM NEW."steps_total" OR OLD."steps_done" IS DISTINCT FROM NEW."steps_done" OR OLD."steps_failed" IS DISTINCT FROM NEW."steps_failed" OR OLD."bytes_total" IS DISTINCT FROM NEW."bytes_total" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."cancel_requested_at" IS DISTINCT FROM NEW."cancel_requested_at" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."started_at" IS DISTINCT FROM NEW."started_at" OR OLD."finished_at" IS DISTINCT FROM NEW."finished_at" OR OLD."overlap_bytes" IS DISTINCT FROM NEW."overlap_bytes" OR OLD."family" IS DISTINCT FROM NEW."family") EXECUTE FUNCTION noted_tables(''replication_runs/still'');
CREATE OR REPLACE TRIGGER "noted_still_rows" AFTER INSERT OR DELETE ON "replication_steps" FOR EACH ROW  EXECUTE FUNCTION noted_tables(''replication_steps/still'');CREATE OR REPLACE TRIGGER "noted_still_update" AFTER UPDATE ON "replication_steps" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."run_id" IS DISTINCT FROM NEW."run_id" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."guest_kind" IS DISTINCT FROM NEW."guest_kind" OR OLD."phase" IS DISTINCT FROM NEW."phase" OR OLD."source_vmid" IS DISTINCT FROM NEW."source_vmid" OR OLD."source_node" IS DISTINCT FROM NEW."source_node" OR OLD."source_generation" IS DISTINCT FROM NEW."source_generation" OR OLD."copy_vmid" IS DISTINCT FROM NEW."copy_vmid" OR OLD."copy_node" IS DISTINCT FROM NEW."copy_node" OR OLD."target_node" IS DISTINCT FROM NEW."target_node" OR OLD."target_storage" IS DISTINCT FROM NEW."target_storage" OR OLD."way" IS DISTINCT FROM NEW."way" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."vmid" IS DISTINCT FROM NEW."vmid" OR OLD."token" IS DISTINCT FROM NEW."token" OR OLD."upid" IS DISTINCT FROM NEW."upid" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."replaces_vmid" IS DISTINCT FROM NEW."replaces_vmid" OR OLD."parameters" IS DISTINCT FROM NEW."parameters" OR OLD."attempts" IS DISTINCT FROM NEW."attempts" OR OLD."not_before" IS DISTINCT FROM NEW."not_before" OR OLD."bytes_total" IS DISTINCT FROM NEW."bytes_total" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."started_at" IS DISTINCT FROM NEW."started_at" OR OLD."finished_at" IS DISTINCT FROM NEW."finished_at" OR OLD."basis" IS DISTINCT FROM NEW."basis" OR OLD."refused_at" IS DISTINCT FROM NEW."refused_at" OR OLD."error_detail" IS DISTINCT FROM NEW."error_detail" OR OLD."remote_cluster_id" IS DISTINCT FROM NEW."remote_cluster_id" OR OLD."remote_node" IS DISTINCT FROM NEW."remote_node" OR OLD."remote_upid" IS DISTINCT FROM NEW."remote_upid" OR OLD."remote_vmid" IS DISTINCT FROM NEW."remote_vmid") EXECUTE FUNCTION noted_tables(''replication_steps/still'');';


CREATE TABLE public.channel_moves (
    id integer NOT NULL,
    family_id integer NOT NULL,
    channel text NOT NULL COLLATE pg_catalog."C",
    at timestamp(3) without time zone NOT NULL,
    who text COLLATE pg_catalog."C",
    from_version text COLLATE pg_catalog."C",
    to_version text COLLATE pg_catalog."C",
    reason text COLLATE pg_catalog."C",
    from_builds text COLLATE pg_catalog."C"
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
    updated_at timestamp(3) without time zone NOT NULL,
    proxmox_user text COLLATE pg_catalog."C",
    reserved_vmid integer,
    saved_identity text COLLATE pg_catalog."C"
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
    updated_at timestamp(3) without time zone NOT NULL,
    source_build_id text COLLATE pg_catalog."C",
    source_name text COLLATE pg_catalog."C",
    owner text COLLATE pg_catalog."C",
    owner_id text COLLATE pg_catalog."C"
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
    identity text COLLATE pg_catalog."C",
    trust text COLLATE pg_catalog."C",
    plan_findings text DEFAULT '[]'::text NOT NULL COLLATE pg_catalog."C",
    first_use text COLLATE pg_catalog."C"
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
    revoked_by text COLLATE pg_catalog."C",
    builds text DEFAULT '{}'::text NOT NULL COLLATE pg_catalog."C",
    revokes_later boolean DEFAULT false NOT NULL,
    unrevoked_at timestamp(3) without time zone,
    kept_by_rules text COLLATE pg_catalog."C",
    revoked_by_admin boolean DEFAULT false NOT NULL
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


CREATE TABLE public.image_builds (
    id integer NOT NULL,
    token text NOT NULL COLLATE pg_catalog."C",
    family text NOT NULL COLLATE pg_catalog."C",
    version text NOT NULL COLLATE pg_catalog."C",
    cluster_id text NOT NULL COLLATE pg_catalog."C",
    run_id integer,
    state public."ImageBuildState" DEFAULT 'BUILDING'::public."ImageBuildState" NOT NULL,
    origin text NOT NULL COLLATE pg_catalog."C",
    url text NOT NULL COLLATE pg_catalog."C",
    digest text NOT NULL COLLATE pg_catalog."C",
    upstream_version text COLLATE pg_catalog."C",
    published_at timestamp(3) without time zone,
    verification public."ImageVerification" NOT NULL,
    key_fingerprint text COLLATE pg_catalog."C",
    signed_at timestamp(3) without time zone,
    recipe_hash text NOT NULL COLLATE pg_catalog."C",
    boot_test public."BootTestResult",
    build_id text COLLATE pg_catalog."C",
    plan text DEFAULT '{}'::text NOT NULL COLLATE pg_catalog."C",
    progress text DEFAULT '{}'::text NOT NULL COLLATE pg_catalog."C",
    error_code text COLLATE pg_catalog."C",
    error_message text COLLATE pg_catalog."C",
    started_at timestamp(3) without time zone NOT NULL,
    finished_at timestamp(3) without time zone
);


CREATE SEQUENCE public.image_builds_id_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


ALTER SEQUENCE public.image_builds_id_seq OWNED BY public.image_builds.id;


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
    last_turn_at timestamp(3) without time zone,
    file_rules text COLLATE pg_catalog."C"
);


CREATE TABLE public.loose_guests (
    id integer NOT NULL,
    cluster_id text NOT NULL COLLATE pg_catalog."C",
    vmid integer NOT NULL,
    kind public."GuestKind" NOT NULL,
    node text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    role public."LeftoverGuestRole" NOT NULL,
    state public."LeftoverGuestState" NOT NULL,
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


CREATE TABLE public.pending_removals (
    cluster_id text NOT NULL COLLATE pg_catalog."C",
    vmid integer NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    node text NOT NULL COLLATE pg_catalog."C",
    cause text NOT NULL COLLATE pg_catalog."C",
    basis text NOT NULL COLLATE pg_catalog."C",
    approved_basis text COLLATE pg_catalog."C",
    passed_gate boolean NOT NULL,
    needs_approval boolean NOT NULL,
    reason_code text COLLATE pg_catalog."C",
    reason text COLLATE pg_catalog."C"
);


CREATE TABLE public.plan_verdicts (
    cluster_id text NOT NULL COLLATE pg_catalog."C",
    source_vmid integer NOT NULL,
    node text NOT NULL COLLATE pg_catalog."C",
    status public."PlacementDecisionStatus" NOT NULL,
    reason_code text NOT NULL COLLATE pg_catalog."C",
    reason text NOT NULL COLLATE pg_catalog."C"
);


CREATE TABLE public.recovery_states (
    cluster_id text NOT NULL COLLATE pg_catalog."C",
    database_id text NOT NULL COLLATE pg_catalog."C",
    builds text DEFAULT '[]'::text NOT NULL COLLATE pg_catalog."C"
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
    progress_at timestamp(3) without time zone,
    overlap_bytes bigint DEFAULT 0 NOT NULL,
    family text COLLATE pg_catalog."C"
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


CREATE TABLE public.revoked_sessions (
    id text NOT NULL COLLATE pg_catalog."C",
    expires_at timestamp(3) without time zone NOT NULL
);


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
    source_cluster_id text COLLATE pg_catalog."C",
    build_id text COLLATE pg_catalog."C",
    integrity public."Integrity" DEFAULT 'VERIFIED'::public."Integrity" NOT NULL,
    integrity_detail text COLLATE pg_catalog."C",
    machine_id text COLLATE pg_catalog."C",
    settings_baseline text COLLATE pg_catalog."C",
    origin_settings text COLLATE pg_catalog."C",
    visible_digest text COLLATE pg_catalog."C",
    password_changed_at timestamp(3) without time zone,
    disk_created_at timestamp(3) without time zone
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
    events text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    format public."WebhookFormat" DEFAULT 'JSON'::public."WebhookFormat" NOT NULL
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


ALTER TABLE ONLY public.image_builds ALTER COLUMN id SET DEFAULT nextval('public.image_builds_id_seq'::regclass);


ALTER TABLE ONLY public.loose_guests ALTER COLUMN id SET DEFAULT nextval('public.loose_guests_id_seq'::regclass);


ALTER TABLE ONLY public.nodes ALTER COLUMN id SET DEFAULT nextval('public.nodes_id_seq'::regclass);


ALTER TABLE ONLY public.replication_runs ALTER COLUMN id SET DEFAULT nextval('public.replication_runs_id_seq'::regclass);


ALTER TABLE ONLY public.replication_steps ALTER COLUMN id SET DEFAULT nextval('public.replication_steps_id_seq'::regclass);


ALTER TABLE ONLY public.storages ALTER COLUMN id SET DEFAULT nextval('public.storages_id_seq'::regclass);


ALTER TABLE ONLY public.template_changes ALTER COLUMN id SET DEFAULT nextval('public.template_changes_id_seq'::regclass);


ALTER TABLE ONLY public.templates ALTER COLUMN id SET DEFAULT nextval('public.templates_id_seq'::regclass);


ALTER TABLE ONLY public.webhook_deliveries ALTER COLUMN id SET DEFAULT nextval('public.webhook_deliveries_id_seq'::regclass);


ALTER TABLE ONLY public.webhooks ALTER COLUMN id SET DEFAULT nextval('public.webhooks_id_seq'::regclass);


INSERT INTO public._prisma_migrations VALUES ('5c43fb41-f0ba-4405-bee7-9822570da311', '5459478fd516199cdd222750e657545720d2841d4c2b100120af3ffb2ad82192', '2027-01-08 15:51:02.334375', '20261123004328_initial', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('556fd764-e544-443f-bd33-aa4001600025', '66afb187cc08fc6dbca78b17f30de91c525604dda9bb3040319b060fad092537', '2027-01-08 15:51:02.334375', '20261123014934_webhooks', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('41498284-da2c-4802-82eb-43112c13f77a', '56c647847ee88e13574ce8a3199f590b14f0a6b49e9cedeab7bf576aa9ff07a9', '2027-01-08 15:51:02.334375', '20261127224637_refusals', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('74c11bc2-d0e9-4d96-89b9-bb058f86451f', '5522942c952cc36d1cb4562632f315ddedd2b35bd133f0725b98877b29e163a4', '2027-01-08 15:51:02.334375', '20261127225128_true_progress', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('d700b5a8-9f15-4336-84ad-ac369b332587', 'a61fdf9d401cce8e835958350c325b8b59214bde81ac645320558b898d05a097', '2027-01-08 15:51:02.334375', '20261127232815_loose_guests', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('0ee18394-906f-4377-a786-541dde5a669f', '161069070db83eac907863d389915ee57e242d0657012aea8f33f25a30a39bdb', '2027-01-08 15:51:02.334375', '20261128010619_indexes_without_statistics', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('d0ce453b-f05a-4c5f-884a-387395568814', 'd6e9cf1c5d60b45e2f03fb3100c1128472aeb384deac162f62940559450d9b6a', '2027-01-08 15:51:02.334375', '20261128053136_cluster_status', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('c18abdc2-706f-48d8-ac6f-b5cca89745f6', 'c4d60e065ae2350b3a1e4713e58ef606c1a8d3ddb5903c2f64229d952e555ffd', '2027-01-08 15:51:02.334375', '20261128054923_hub_events', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('124eb34a-ec5d-46e6-a8f5-d139ad82a86f', 'ac7949c8eeb8d2ad95398b4c7a82257e83c6d40c5e1fe19134627a1637a5d560', '2027-01-08 15:51:02.334375', '20261128060131_api_tokens', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('3bee2160-7bb2-44e4-926d-d476c091d65e', 'e664ccb44af68c52a8b4eca64de44b632fd76d612772d2d680c50d0223c918f4', '2027-01-08 15:51:02.334375', '20261128060946_audit_events', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('0224f277-d5dd-491e-aa43-19a05a22f0f3', '316a95908abce0533a894353c3d3347e54d7582655059695a0134b372b311bde', '2027-01-08 15:51:02.334375', '20261218163716_plan_verdicts', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('5e1398ad-9998-48e9-a016-75fb0d06603b', '29f82bd9e83789085e927f97291cfca9073112383c1254488968bea1f72778be', '2027-01-08 15:51:02.334375', '20261218173603_replicas_by_node', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('a491e846-a34c-4ac8-a7e0-e48da7db2752', 'debf86ac67a0cd89a9900d67767ade5b309f046750613e6239ca50ef7f0f68d5', '2027-01-08 15:51:02.334375', '20261218173616_families', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('2486622c-2f32-4f10-9b27-ea7296de8ae3', 'fbd2d3bba402e690a63771a14c8342f9149d74b32bf034fae10cc6395d9e2e35', '2027-01-08 15:51:02.334375', '20261221040054_originals_and_clones', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('e2943b4d-6200-451f-a5f8-34fbeeb5f49b', '1c0d527fa79fa363504fcb0c489ec2856269f20bfd750eff7062b80756b866c4', '2027-01-08 15:51:02.334375', '20261221040106_given_tags', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('0b05cd7c-4072-4ef6-9ae0-7123c57e5f9c', '2d3d0686b58a49efca4e19ea49e611eeb9a924777931f1b1481ef10b7adef671', '2027-01-08 15:51:02.334375', '20261221040239_links', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('15b20b4a-b719-482d-8d7f-112a6d8afaa0', 'be4c43be88cf66e8796bd4fae47f2c7d6f604836c6d09dcb6460915cfca8c936', '2027-01-08 15:51:02.334375', '20261221041811_measures', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('7e699936-1b44-482e-8970-7b5fcfc799de', 'ca54387ba096fb8814cf803b00cae3eeb8c888a27fd6e2c5082f94da0e72a392', '2027-01-08 15:51:02.334375', '20261221042653_servers', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('35093e07-d0d4-427d-b63c-03efd7658194', '318e9ad22c853e5ae798cc88409f0697fada340ebff01404bfbbdfff45020bed', '2027-01-08 15:51:02.334375', '20261221071602_link_states', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('44771b66-dcdc-45ef-82b0-5fbaa316f042', '9d3b5b50a78951deae1e07cc0e98b0d542bcf5572125c4a2000333ac726f1f93', '2027-01-08 15:51:02.334375', '20261221134817_cluster_facts', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('7a81320c-fd24-45ab-b87b-aa295bb4012c', 'f5a89ce7286f3838780cef6467c66fdbebb1ad473a6372a25b305f80d9b01839', '2027-01-08 15:51:02.334375', '20261223161121_cluster_identity', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('fb3ee0ad-e9ba-4127-ac01-417e24941c56', '0e73979536dcdbc445cd7d1c7a150c1df0029f274f0b99ebc9d16172567f2976', '2027-01-08 15:51:02.334375', '20261223161358_named_by_servers', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('82fa2beb-d802-4be4-a703-f8df9e206291', '38f6a3f4e9b45a958b36fe413126549a588d67dadf15508aedbb93da2734e685', '2027-01-08 15:51:02.334375', '20261223162000_texts_by_code_point', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('2f260516-c910-4989-9ecb-85e10c3fcc1d', 'c2c24073619cd0358e16d6f251b7e9005f621b45c42cd388fd77b3550f1e27f6', '2027-01-08 15:51:02.334375', '20261223165136_templates_by_cluster', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('f1b7ac82-fa5f-4f13-acb1-968bfce550fb', '55972a376a9b401add8b74b52b9820d4b82de6b5528afe3c88b6a25f6aec7865', '2027-01-08 15:51:02.334375', '20261225023421_revoked_sessions', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('3eb75760-2457-4e1d-9209-d41d2b36f590', '6dab1c53808878116c9c0281e46b7b6539e389f0de516280d7fad0bb7845197c', '2027-01-08 15:51:02.334375', '20261225033000_public_names', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('f9bc7767-710c-4c57-b842-69c15bba63d8', '19b80c1d8e9ece13f1dc4bae93f6f0e543a16bbced8b44d523f9860a3010d9e4', '2027-01-08 15:51:02.334375', '20261225092000_integrity', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('e89ccd81-0aeb-4ba1-936a-fb202086f493', '0d508a1dbb160994e5a62e654e900aace679e400b8cb184613ee1642f298adef', '2027-01-08 15:51:02.334375', '20261225093011_trust_rule', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('b032449c-3d8c-4b10-be01-6c73610e9d9a', 'b16178d1286347d6d3727e5ae8fad43d355fef8cc4a641645426d53ecbc75a6a', '2027-01-08 15:51:02.334375', '20261225093033_build_identity', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('ea772554-7c17-44fe-a7cb-343751159e4f', 'b5e7477366b24b653bdaeeecf79ab38b3cbba6fb85d4d5724b5e710f96712e7a', '2027-01-08 15:51:02.334375', '20261225093117_scheduled_revocations', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('0359cd9b-93cc-480f-8473-ebea2be71011', 'de9513b010a4d4e59553422f8911f0b08a9a3d2c62cb3315cea8dc3e5d86e168', '2027-01-08 15:51:02.334375', '20261225093140_releases', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('100566e1-17ac-46c2-a130-480a11ffe331', 'f49a02cb537773e3cea942068c05b54348c54450ca516710d8bb2d99d27c8907', '2027-01-08 15:51:02.334375', '20261225093224_removal_gate', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('7ef5f859-c50a-43fd-93f6-e6a1d1b2d861', '343f48f1acb891967eb7a9d1d1231e8da9ac33926d4e874dba53e272d2436eca', '2027-01-08 15:51:02.334375', '20261225093430_plan_findings', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('d891a406-0d5d-4acf-b500-38c1bc33b8aa', 'db1d9096adb913f0756be516e735368d43b8ea5b7bb671877e58e4581ca30dd3', '2027-01-08 15:51:02.334375', '20261225093500_first_use', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('416174a6-8783-44bc-9708-74f801b507fb', 'f9d038aa6b5d59388e37e295916b9966aab26fea563faca347f20bcee6bb176f', '2027-01-08 15:51:02.334375', '20261225093500_settings_drift', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('4e2c4d77-3323-478b-93fe-353a3c9db2c3', '2d42490a6785ca4dc5760c01b23895e9ccb74775eaa08080ec4dea99749b7c55', '2027-01-08 15:51:02.334375', '20261225094448_disk_creation_time', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('5978ccde-20f3-4b3b-bc3f-afcc229c7d81', '5e116802fd54d0280457c71f351c9f2ebf9c3699e6df340e08cf00581b8eac4d', '2027-01-08 15:51:02.334375', '20261225101132_run_overlap', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('3efa61ea-e4fb-457a-b61a-42466b3c9ce0', '592fd09f2b607e22645da4b3a6ff8460163b3b2ea62b1e0970a725fa056824e2', '2027-01-08 15:51:02.334375', '20261225102040_class_roster', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('b1ec602f-09f5-4421-9e7a-345d6bc076c1', '4a66e1748e41744632fd37755b2d25266daa219a625886730d70495a917e3bae', '2027-01-08 15:51:02.334375', '20261225102126_webhook_format', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('6cc7ee63-f6f8-4415-8132-44da52306393', '9c660c157f5069b07a46d2b080e248179748819f04921833eeefc0ef9554c04a', '2027-01-08 15:51:02.334375', '20261225102218_audit_target', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('357825ef-2957-41bd-9a25-5ec75b9045f1', 'bcc21f6c5a6bfbb845798eaad5ac01cbfa8df54cc41acafbfc45e1d1cb0a2bc1', '2027-01-08 15:51:02.334375', '20261225102454_student_identity', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('37b63d92-6f80-4f49-97a1-870409701338', '212b114ec95fade7a105a2e8126e5985170a67ed1fa7c7d1b74c4aa199aca71c', '2027-01-08 15:51:02.334375', '20261225124758_channel_move_builds', NULL, NULL, '2027-01-08 15:51:02.334375', 1);
INSERT INTO public._prisma_migrations VALUES ('8336df43-2c7e-4a35-9b43-90838d012d1f', '857f01fc26a22993275a5d92520c1c92bc4f1edd3703497f1edc6f94cb953c31', '2027-01-08 15:51:02.334375', '20261225190127_image_builds', NULL, NULL, '2027-01-08 15:51:02.334375', 1);


INSERT INTO public.api_tokens VALUES (1, 'ci', 'OPERATOR', '["alpha"]', '5d4969359e3bf722f49c63f1bef469e5a07acecbc53248caf801410d5e5148e5', '2027-01-08 15:52:18.446', '2027-01-09 15:52:18.423', NULL, NULL, NULL);


INSERT INTO public.audit_events VALUES (1, '2027-01-08 15:52:07.506', 'anonymous', NULL, 'ADMIN', '127.0.0.1', 'createWebhook', '{"secret":"***","url":"http://127.0.0.1:40553/***"}', 'DONE', NULL, NULL, 1, false, NULL);
INSERT INTO public.audit_events VALUES (2, '2027-01-08 15:52:07.744', 'anonymous', NULL, 'ADMIN', '127.0.0.1', 'setReplicationPolicy', '{"clusterId":"alpha","dryRun":false,"policy":{"bandwidthLimit":512000,"limits":{"perCluster":3},"outdated":"keep","sameName":"merge"}}', 'DONE', NULL, NULL, 1, false, 'cluster alpha');
INSERT INTO public.audit_events VALUES (3, '2027-01-08 15:52:08.071', 'anonymous', NULL, 'ADMIN', '127.0.0.1', 'createClass', '{"clusterId":"alpha","dryRun":false,"name":"Rust","roster":"Ada\nBen","sourceVmid":9000}', 'DONE', NULL, NULL, 1, false, 'Rust, cluster alpha');
INSERT INTO public.audit_events VALUES (4, '2027-01-08 15:52:08.422', 'anonymous', NULL, 'ADMIN', '127.0.0.1', 'deployClass', '{"classId":2,"dryRun":false,"idempotencyKey":"deployment"}', 'DONE', NULL, 8, 1, false, 'class 2');
INSERT INTO public.audit_events VALUES (5, '2027-01-08 15:52:12.812', 'anonymous', NULL, 'ADMIN', '127.0.0.1', 'promoteVersion', '{"channel":"stable","family":"ubuntu","reason":"Tests passed","version":"24.04"}', 'DONE', NULL, NULL, 1, false, 'family ubuntu, channel stable, version 24.04');
INSERT INTO public.audit_events VALUES (6, '2027-01-08 15:52:14.643', 'anonymous', NULL, 'ADMIN', '127.0.0.1', 'saveFamily', '{"rules":"{\"name\":\"alpine\",\"originals\":{\"names\":[\"alpine-*\"]},\"version\":{\"pattern\":\"alpine-(?<version>.+)\",\"order\":\"NUMBER\"}}"}', 'DONE', NULL, NULL, 1, false, 'family alpine');
INSERT INTO public.audit_events VALUES (7, '2027-01-08 15:52:14.727', 'anonymous', NULL, 'ADMIN', '127.0.0.1', 'setLinkRules', '{"dryRun":false,"fromClusterId":"alpha","rules":{"bandwidthLimit":51200,"concurrency":2,"templates":{"include":{"names":["alpine-*"]}}},"toClusterId":"beta"}', 'DONE', NULL, NULL, 1, false, 'from alpha, to beta');
INSERT INTO public.audit_events VALUES (8, '2027-01-08 15:52:14.744', 'anonymous', NULL, 'ADMIN', '127.0.0.1', 'revokeVersion', '{"family":"debian","reason":"Vulnerable","version":"12"}', 'DONE', NULL, NULL, 1, false, 'family debian, version 12');
INSERT INTO public.audit_events VALUES (9, '2027-01-08 15:52:16.233', 'anonymous', NULL, 'ADMIN', '127.0.0.1', 'replicate', '{"dryRun":false,"retry":false}', 'DONE', NULL, 9, 1, false, NULL);
INSERT INTO public.audit_events VALUES (10, '2027-01-08 15:52:18.428', 'anonymous', NULL, 'ADMIN', '127.0.0.1', 'createToken', '{"clusterIds":["alpha"],"expiresAt":"2027-01-09T15:52:18.423Z","name":"ci","role":"OPERATOR"}', 'DONE', NULL, NULL, 1, false, 'ci');


INSERT INTO public.changed_rows VALUES ('Feed', '6ed81ca78c6c', NULL, '0');
INSERT INTO public.changed_rows VALUES ('Placements', 'beta', 'beta', '1025');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '1', 'beta', '1074');
INSERT INTO public.changed_rows VALUES ('Template', '1', 'beta', '1025');
INSERT INTO public.changed_rows VALUES ('Template', '2', 'beta', '1025');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '1', 'beta', '1025');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '2', 'beta', '1025');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '8', 'beta', '1074');
INSERT INTO public.changed_rows VALUES ('Template', '27', 'alpha', '1456');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '3', 'alpha', '1026');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '4', 'alpha', '1026');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '5', 'alpha', '1026');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '6', 'alpha', '1026');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '7', 'alpha', '1026');
INSERT INTO public.changed_rows VALUES ('Template', '4', 'alpha', '1029');
INSERT INTO public.changed_rows VALUES ('Template', '6', 'alpha', '1029');
INSERT INTO public.changed_rows VALUES ('Template', '7', 'alpha', '1029');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '3', 'alpha', '1089');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '9', 'alpha', '1089');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '5', 'alpha', '1110');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '10', 'alpha', '1110');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '2', 'beta', '1114');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '13', 'alpha', '1115');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '11', 'beta', '1114');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '12', 'beta', '1115');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '8', 'alpha', '1164');
INSERT INTO public.changed_rows VALUES ('Template', '8', 'beta', '1127');
INSERT INTO public.changed_rows VALUES ('Template', '11', 'beta', '1127');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '2', 'beta', '1134');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '9', 'alpha', '1151');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '13', 'alpha', '1151');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '4', 'alpha', '1155');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '14', 'alpha', '1155');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '15', 'alpha', '1164');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '14', 'beta', '1193');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '16', 'beta', '1193');
INSERT INTO public.changed_rows VALUES ('Template', '16', 'beta', '1199');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '7', 'alpha', '1203');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '17', 'alpha', '1203');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '12', 'alpha', '1206');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '6', 'alpha', '1216');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '19', 'alpha', '1216');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '11', 'alpha', '1234');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '20', 'alpha', '1234');
INSERT INTO public.changed_rows VALUES ('Template', '9', 'alpha', '1237');
INSERT INTO public.changed_rows VALUES ('Template', '14', 'alpha', '1237');
INSERT INTO public.changed_rows VALUES ('Template', '13', 'alpha', '1237');
INSERT INTO public.changed_rows VALUES ('Template', '15', 'alpha', '1237');
INSERT INTO public.changed_rows VALUES ('Template', '17', 'alpha', '1237');
INSERT INTO public.changed_rows VALUES ('Template', '20', 'alpha', '1237');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '1', 'alpha', '1240');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '24', 'alpha', '1324');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '19', 'beta', '1333');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '25', 'beta', '1333');
INSERT INTO public.changed_rows VALUES ('Template', '25', 'beta', '1335');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '30', 'alpha', '1480');
INSERT INTO public.changed_rows VALUES ('Template', '24', 'alpha', '1345');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '5', 'alpha', '1348');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '29', 'alpha', '1482');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '33', 'alpha', '1497');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '32', 'alpha', '1498');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '31', 'alpha', '1506');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '8', 'alpha', '1507');
INSERT INTO public.changed_rows VALUES ('Family', '4', NULL, '1520');
INSERT INTO public.changed_rows VALUES ('Template', '5', 'alpha', '1520');
INSERT INTO public.changed_rows VALUES ('Family', '1', NULL, '1526');
INSERT INTO public.changed_rows VALUES ('Cluster', 'alpha', 'alpha', '1547');
INSERT INTO public.changed_rows VALUES ('Template', '10', 'alpha', '1547');
INSERT INTO public.changed_rows VALUES ('Template', '19', 'alpha', '1547');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '22', 'alpha', '1272');
INSERT INTO public.changed_rows VALUES ('Template', '22', 'alpha', '1282');
INSERT INTO public.changed_rows VALUES ('Family', '2', NULL, '1513');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '18', 'alpha', '1206');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '4', 'beta', '1209');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '10', 'alpha', '1236');
INSERT INTO public.changed_rows VALUES ('Template', '18', 'alpha', '1237');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '18', 'alpha', '1302');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '16', 'alpha', '1324');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '17', 'alpha', '1344');
INSERT INTO public.changed_rows VALUES ('Family', '3', NULL, '1346');
INSERT INTO public.changed_rows VALUES ('Template', '12', 'beta', '1520');
INSERT INTO public.changed_rows VALUES ('Placements', 'alpha', 'alpha', '1557');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '21', 'alpha', '1236');
INSERT INTO public.changed_rows VALUES ('Template', '21', 'alpha', '1237');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '15', 'alpha', '1272');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '3', 'alpha', '1275');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '23', 'beta', '1302');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '6', 'beta', '1337');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '26', 'alpha', '1344');
INSERT INTO public.changed_rows VALUES ('Template', '26', 'alpha', '1345');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '21', 'alpha', '1381');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '20', 'alpha', '1383');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '26', 'alpha', '1424');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '27', 'alpha', '1430');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '28', 'alpha', '1431');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '25', 'alpha', '1432');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '23', 'alpha', '1434');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '24', 'alpha', '1435');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '22', 'alpha', '1439');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '7', 'alpha', '1440');
INSERT INTO public.changed_rows VALUES ('Cluster', 'beta', 'beta', '1546');
INSERT INTO public.changed_rows VALUES ('Template', '23', 'beta', '1556');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '27', 'alpha', '1381');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '28', 'alpha', '1383');
INSERT INTO public.changed_rows VALUES ('Template', '28', 'alpha', '1456');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '29', 'alpha', '1480');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '30', 'alpha', '1482');
INSERT INTO public.changed_rows VALUES ('Template', '29', 'alpha', '1511');
INSERT INTO public.changed_rows VALUES ('Template', '30', 'alpha', '1511');
INSERT INTO public.changed_rows VALUES ('Template', '3', 'alpha', '1547');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '10', 'beta', '1551');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '9', 'alpha', '1558');


INSERT INTO public.channel_moves VALUES (1, 1, 'latest', '2027-01-08 15:51:09.229', NULL, NULL, '13', NULL, NULL);
INSERT INTO public.channel_moves VALUES (2, 2, 'latest', '2027-01-08 15:51:09.229', NULL, NULL, '24.04', NULL, NULL);
INSERT INTO public.channel_moves VALUES (3, 3, 'latest', '2027-01-08 15:51:55.975', NULL, NULL, '20270108.1', NULL, NULL);
INSERT INTO public.channel_moves VALUES (4, 1, 'stable', '2027-01-08 15:51:57.595', 'demo', NULL, '11', 'Tests passed', NULL);
INSERT INTO public.channel_moves VALUES (5, 1, 'stable', '2027-01-08 15:51:58.072', 'demo', '11', '12', 'Tests passed', '{"accepted":["92516e4f9bbf3434"],"machines":[],"excluded":[]}');
INSERT INTO public.channel_moves VALUES (6, 2, 'stable', '2027-01-08 15:52:13.196', 'anonymous', NULL, '24.04', 'Tests passed', NULL);
INSERT INTO public.channel_moves VALUES (7, 4, 'latest', '2027-01-08 15:52:14.682', NULL, NULL, '3.20', NULL, NULL);


INSERT INTO public.class_machines VALUES (4, 1, 'alpha', 'STUDENT', 'PRESENT', 4, 10006, 'alpha2', 'Linux-Basics-Daniela-Ruiz', 'Daniela Ruiz', 10000, 1, true, NULL, NULL, '2027-01-08 15:51:58.224', NULL, '2027-01-08 15:52:03.81', NULL, 10006, NULL);
INSERT INTO public.class_machines VALUES (5, 1, 'alpha', 'STUDENT', 'PRESENT', 5, 10007, 'alpha1', 'Linux-Basics-Emil-Novak', 'Emil Novak', 10001, 1, true, NULL, NULL, '2027-01-08 15:51:58.224', NULL, '2027-01-08 15:52:03.92', NULL, 10007, NULL);
INSERT INTO public.class_machines VALUES (6, 1, 'alpha', 'STUDENT', 'PRESENT', 6, 10008, 'alpha2', 'Linux-Basics-Farah-Haddad', 'Farah Haddad', 10000, 1, true, NULL, NULL, '2027-01-08 15:51:58.224', NULL, '2027-01-08 15:52:03.962', NULL, 10008, NULL);
INSERT INTO public.class_machines VALUES (3, 1, 'alpha', 'STUDENT', 'PRESENT', 3, 10005, 'alpha1', 'Linux-Basics-Chen-Wei', 'Chen Wei', 10001, 1, true, NULL, NULL, '2027-01-08 15:51:58.224', NULL, '2027-01-08 15:52:03.984', NULL, 10005, NULL);
INSERT INTO public.class_machines VALUES (1, 1, 'alpha', 'STUDENT', 'PRESENT', 1, 10003, 'alpha1', 'Linux-Basics-Amara-Okafor', 'Amara Okafor', 10001, 1, true, NULL, NULL, '2027-01-08 15:51:58.224', NULL, '2027-01-08 15:52:04.04', NULL, 10003, NULL);
INSERT INTO public.class_machines VALUES (2, 1, 'alpha', 'STUDENT', 'PRESENT', 2, 10004, 'alpha2', 'Linux-Basics-Ben-Fischer', 'Ben Fischer', 10000, 1, true, NULL, NULL, '2027-01-08 15:51:58.224', NULL, '2027-01-08 15:52:04.12', NULL, 10004, NULL);
INSERT INTO public.class_machines VALUES (7, 1, 'alpha', 'TEACHER', 'PRESENT', NULL, 10002, 'alpha1', 'Linux-Basics-teacher', NULL, NULL, 1, true, NULL, NULL, '2027-01-08 15:51:59.236', NULL, '2027-01-08 15:52:04.715', NULL, NULL, NULL);
INSERT INTO public.class_machines VALUES (9, 2, 'alpha', 'STUDENT', 'PRESENT', 2, 10104, 'alpha2', 'Rust-Ben', 'Ben', 10100, 1, true, NULL, NULL, '2027-01-08 15:52:08.336', NULL, '2027-01-08 15:52:11.629', NULL, 10104, NULL);
INSERT INTO public.class_machines VALUES (8, 2, 'alpha', 'STUDENT', 'PRESENT', 1, 10103, 'alpha1', 'Rust-Ada', 'Ada', 10101, 1, true, NULL, NULL, '2027-01-08 15:52:08.336', NULL, '2027-01-08 15:52:11.643', NULL, 10103, NULL);
INSERT INTO public.class_machines VALUES (10, 2, 'alpha', 'TEACHER', 'PRESENT', NULL, 10102, 'alpha1', 'Rust-teacher', NULL, NULL, 1, true, NULL, NULL, '2027-01-08 15:52:09.794', NULL, '2027-01-08 15:52:11.889', NULL, NULL, NULL);


INSERT INTO public.classes VALUES (1, 'Linux Basics', 'Grace Miller', NULL, NULL, NULL, false, 'alpha', 9000, NULL, NULL, 'alpha1,alpha2', 10000, 10099, '<class>-<student>', '', '{"students":6,"teacherMachine":true,"start":true,"allowFullClones":false}', 'READY', 1, false, '2027-01-08 15:51:58.215', '2027-01-08 15:52:04.767', 'c8ed499a4bd21c95', 'debian-12', NULL, NULL);
INSERT INTO public.classes VALUES (2, 'Rust', NULL, NULL, NULL, NULL, false, 'alpha', 9000, NULL, NULL, '', 10100, 10199, '<class>-<student>', '', '{"students":2,"teacherMachine":true,"start":false,"allowFullClones":false}', 'READY', 1, false, '2027-01-08 15:52:08.317', '2027-01-08 15:52:11.923', 'c8ed499a4bd21c95', 'debian-12', NULL, NULL);


INSERT INTO public.clusters VALUES ('beta', 'beta', '127.0.0.2', 43665, true, 'beta', '9.2.11', true, false, '2027-01-08 15:52:16.31', '2027-01-08 15:52:16.562', NULL, NULL, NULL, '2027-01-08 15:51:04.116', '2027-01-08 15:52:16.573', NULL, 'DEGRADED', '2027-01-08 15:51:08.822', '{"beta1": {"used": 11453246122, "seenAt": "2027-01-08T15:52:16.310Z"}, "beta2": {"used": 11453246122, "seenAt": "2027-01-08T15:52:16.310Z"}, "beta1/ceph": {"total": 21990232555520, "seenAt": "2027-01-08T15:52:16.310Z", "available": 17567607422976}, "beta2/ceph": {"total": 21990232555520, "seenAt": "2027-01-08T15:52:16.310Z", "available": 17567607422976}, "beta3/ceph": {"seenAt": "2027-01-08T15:52:16.310Z"}, "beta1/local": {"total": 214748364800, "seenAt": "2027-01-08T15:52:16.310Z", "available": 191700664320}, "beta2/local": {"total": 214748364800, "seenAt": "2027-01-08T15:52:16.310Z", "available": 191700664320}, "beta3/local": {"seenAt": "2027-01-08T15:52:16.310Z"}}', '2029-01-07 15:51:02', NULL, '72:4F:D7:01:49:91:35:CB:FB:C1:0E:A8:E8:97:3A:A0:8E:4D:96:0C:EE:A1:6E:76:48:A9:23:E2:43:61:D1:0A 10.20.0.11', NULL, '[]', '{}');
INSERT INTO public.clusters VALUES ('alpha', 'alpha', '127.0.0.1', 45697, true, 'alpha', '8.4.21', true, false, '2027-01-08 15:52:16.311', '2027-01-08 15:52:16.613', NULL, NULL, NULL, '2027-01-08 15:51:04.116', '2027-01-08 15:52:16.632', NULL, 'ONLINE', '2027-01-08 15:51:08.97', '{"alpha1": {"used": 5726623061, "seenAt": "2027-01-08T15:52:16.311Z"}, "alpha2": {"used": 5726623061, "seenAt": "2027-01-08T15:52:16.311Z"}, "alpha3": {"used": 5726623061, "seenAt": "2027-01-08T15:52:16.311Z"}, "alpha1/tank": {"total": 4398046511104, "seenAt": "2027-01-08T15:52:16.311Z", "available": 3269812289536}, "alpha2/tank": {"total": 4398046511104, "seenAt": "2027-01-08T15:52:16.311Z", "available": 3269812289536}, "alpha3/tank": {"total": 4398046511104, "seenAt": "2027-01-08T15:52:16.311Z", "available": 3269812289536}, "alpha1/local": {"total": 107374182400, "seenAt": "2027-01-08T15:52:16.311Z", "available": 94489280512}, "alpha2/local": {"total": 107374182400, "seenAt": "2027-01-08T15:52:16.311Z", "available": 94489280512}, "alpha3/local": {"total": 107374182400, "seenAt": "2027-01-08T15:52:16.311Z", "available": 94489280512}, "alpha1/staging": {"total": 107374182400, "seenAt": "2027-01-08T15:52:16.311Z", "available": 107374182400}, "alpha2/staging": {"total": 107374182400, "seenAt": "2027-01-08T15:52:16.311Z", "available": 107374182400}, "alpha3/staging": {"total": 107374182400, "seenAt": "2027-01-08T15:52:16.311Z", "available": 107374182400}, "alpha1/local-lvm": {"total": 858993459200, "seenAt": "2027-01-08T15:52:16.311Z", "available": 852995604480}, "alpha2/local-lvm": {"total": 858993459200, "seenAt": "2027-01-08T15:52:16.311Z", "available": 855143088128}, "alpha3/local-lvm": {"total": 858993459200, "seenAt": "2027-01-08T15:52:16.311Z", "available": 857290571776}}', '2029-01-07 15:51:01', NULL, '76:94:83:1F:9F:93:3D:16:34:B5:65:4F:99:37:DD:69:52:49:E4:81:95:D4:E5:5C:22:C1:76:41:B5:89:11:CF 10.10.0.11', NULL, '[]', '{}');


INSERT INTO public.families VALUES (1, 'debian', '{"name":"debian","originals":{"names":["debian-*"],"tags":[],"pools":[],"vmids":[]},"version":{"from":"NAME","pattern":"debian-(?<version>.+)","order":"NUMBER"},"latestAfterMinutes":0,"channels":"none","keep":{},"removeOriginals":false,"graceDays":30}', true, 0, '[]', '2027-01-08 15:51:04.709', '2027-01-08 15:51:04.709', false);
INSERT INTO public.families VALUES (2, 'ubuntu', '{"name":"ubuntu","originals":{"names":["ubuntu-*"],"tags":[],"pools":[],"vmids":[]},"version":{"from":"NAME","pattern":"ubuntu-(?<version>.+)","order":"NUMBER"},"latestAfterMinutes":0,"channels":"none","keep":{},"removeOriginals":false,"graceDays":30}', true, 1, '[]', '2027-01-08 15:51:04.722', '2027-01-08 15:51:04.722', false);
INSERT INTO public.families VALUES (3, 'cloud-debian', '{"name":"cloud-debian","source":{"cluster":"alpha","image":"debian-13","mirror":"http://127.0.0.1:43341","diskGiB":2,"options":{},"packages":[],"bootTest":true,"timeoutMinutes":20},"latestAfterMinutes":0,"channels":"none","keep":{"versions":3},"removeOriginals":true,"graceDays":30}', true, 2, '[]', '2027-01-08 15:51:04.724', '2027-01-08 15:51:04.724', false);
INSERT INTO public.families VALUES (4, 'alpine', '{"name":"alpine","originals":{"names":["alpine-*"],"tags":[],"pools":[],"vmids":[]},"version":{"from":"NAME","pattern":"alpine-(?<version>.+)","order":"NUMBER"},"latestAfterMinutes":0,"channels":"none","keep":{},"removeOriginals":false,"graceDays":30}', false, 1000000, '[]', '2027-01-08 15:52:14.669', '2027-01-08 15:52:14.669', false);


INSERT INTO public.family_channels VALUES (1, 1, 'latest', 3, '2027-01-08 15:51:09.229');
INSERT INTO public.family_channels VALUES (2, 2, 'latest', 4, '2027-01-08 15:51:09.229');
INSERT INTO public.family_channels VALUES (3, 3, 'latest', 5, '2027-01-08 15:51:55.975');
INSERT INTO public.family_channels VALUES (4, 1, 'stable', 2, '2027-01-08 15:51:58.072');
INSERT INTO public.family_channels VALUES (6, 2, 'stable', 4, '2027-01-08 15:52:13.196');
INSERT INTO public.family_channels VALUES (7, 4, 'latest', 6, '2027-01-08 15:52:14.682');


INSERT INTO public.family_versions VALUES (4, 2, '24.04', '2027-01-08 15:51:09.229', '2027-01-08 15:51:35.497', NULL, NULL, NULL, NULL, '{"accepted":["ab085e97e6b4caa7"],"machines":[],"excluded":[]}', false, NULL, NULL, false);
INSERT INTO public.family_versions VALUES (1, 1, '11', '2027-01-08 15:51:09.229', '2027-01-08 15:51:37.688', NULL, NULL, NULL, NULL, '{"accepted":["92516e4f9bbf3434"],"machines":[],"excluded":[]}', false, NULL, NULL, false);
INSERT INTO public.family_versions VALUES (3, 1, '13', '2027-01-08 15:51:09.229', '2027-01-08 15:51:37.688', NULL, NULL, NULL, NULL, '{"accepted":["db3354db08d7a55b"],"machines":[],"excluded":[]}', false, NULL, NULL, false);
INSERT INTO public.family_versions VALUES (5, 3, '20270108.1', '2027-01-08 15:51:46.268', '2027-01-08 15:51:55.975', NULL, NULL, NULL, NULL, '{"accepted":["59a02668f91580ac"],"machines":["0aaa76187ccab98e","e34f6fe21b8f3bd7"],"excluded":[]}', false, NULL, 'b6c692715153cacc', false);
INSERT INTO public.family_versions VALUES (6, 4, '3.20', '2027-01-08 15:52:14.682', '2027-01-08 15:52:14.682', NULL, NULL, NULL, NULL, '{"accepted":["5015e1234c7c0ff4"],"machines":["1fe14da180e434de"],"excluded":[]}', false, NULL, NULL, false);
INSERT INTO public.family_versions VALUES (2, 1, '12', '2027-01-08 15:51:09.229', '2027-01-08 15:51:37.688', NULL, '2027-01-08 15:52:14.751', 'Vulnerable', 'anonymous', '{"accepted":["c8ed499a4bd21c95"],"machines":[],"excluded":[]}', false, NULL, NULL, true);


INSERT INTO public.given_tags VALUES ('alpha', 9000, 'c8ed499a4bd21c95', NULL, 'revoked-c8ed499a-myn6b9gf', 0, NULL, NULL, NULL, NULL);
INSERT INTO public.given_tags VALUES ('alpha', 101, 'c30ef649df2fef81', NULL, 'revoked-5210307b-myn6b9gf', 0, NULL, NULL, NULL, NULL);
INSERT INTO public.given_tags VALUES ('alpha', 105, '7f0adc98aacc0e7f', NULL, 'revoked-1434350c-myn6b9gf', 0, NULL, NULL, NULL, NULL);


INSERT INTO public.hub_events VALUES (1, '2027-01-08 15:51:09.229', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 11 of debian was discovered', NULL, 'debian', '11');
INSERT INTO public.hub_events VALUES (2, '2027-01-08 15:51:09.229', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 11 of debian is available on all target nodes', NULL, 'debian', '11');
INSERT INTO public.hub_events VALUES (3, '2027-01-08 15:51:09.229', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 12 of debian was discovered', NULL, 'debian', '12');
INSERT INTO public.hub_events VALUES (4, '2027-01-08 15:51:09.229', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 12 of debian is available on all target nodes', NULL, 'debian', '12');
INSERT INTO public.hub_events VALUES (5, '2027-01-08 15:51:09.229', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 13 of debian was discovered', NULL, 'debian', '13');
INSERT INTO public.hub_events VALUES (6, '2027-01-08 15:51:09.229', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 13 of debian is available on all target nodes', NULL, 'debian', '13');
INSERT INTO public.hub_events VALUES (7, '2027-01-08 15:51:09.229', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@latest now points to 13', 'latest', 'debian', '13');
INSERT INTO public.hub_events VALUES (8, '2027-01-08 15:51:09.229', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 24.04 of ubuntu was discovered', NULL, 'ubuntu', '24.04');
INSERT INTO public.hub_events VALUES (9, '2027-01-08 15:51:09.229', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 24.04 of ubuntu is available on all target nodes', NULL, 'ubuntu', '24.04');
INSERT INTO public.hub_events VALUES (10, '2027-01-08 15:51:09.229', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'ubuntu@latest now points to 24.04', 'latest', 'ubuntu', '24.04');
INSERT INTO public.hub_events VALUES (11, '2027-01-08 15:51:26.41', 'RUN_FINISHED', 'beta', 2, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (12, '2027-01-08 15:51:35.497', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 24.04 of ubuntu is available on all target nodes', NULL, 'ubuntu', '24.04');
INSERT INTO public.hub_events VALUES (13, '2027-01-08 15:51:35.92', 'RUN_FINISHED', 'beta', 4, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (14, '2027-01-08 15:51:37.688', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 11 of debian is available on all target nodes', NULL, 'debian', '11');
INSERT INTO public.hub_events VALUES (15, '2027-01-08 15:51:37.688', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 12 of debian is available on all target nodes', NULL, 'debian', '12');
INSERT INTO public.hub_events VALUES (16, '2027-01-08 15:51:37.688', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 13 of debian is available on all target nodes', NULL, 'debian', '13');
INSERT INTO public.hub_events VALUES (17, '2027-01-08 15:51:37.765', 'RUN_FINISHED', 'alpha', 1, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (18, '2027-01-08 15:51:46.014', 'RUN_FINISHED', 'alpha', 3, 'SUCCEEDED', NULL, NULL, NULL, 'cloud-debian', NULL);
INSERT INTO public.hub_events VALUES (19, '2027-01-08 15:51:46.268', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 20270108.1 of cloud-debian was discovered', NULL, 'cloud-debian', '20270108.1');
INSERT INTO public.hub_events VALUES (20, '2027-01-08 15:51:55.039', 'RUN_FINISHED', 'beta', 6, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (21, '2027-01-08 15:51:55.975', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 20270108.1 of cloud-debian is available on all target nodes', NULL, 'cloud-debian', '20270108.1');
INSERT INTO public.hub_events VALUES (22, '2027-01-08 15:51:55.975', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'cloud-debian@latest now points to 20270108.1', 'latest', 'cloud-debian', '20270108.1');
INSERT INTO public.hub_events VALUES (23, '2027-01-08 15:51:56.226', 'RUN_FINISHED', 'alpha', 5, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (24, '2027-01-08 15:51:57.595', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@stable was moved to 11 by demo: Tests passed', 'stable', 'debian', '11');
INSERT INTO public.hub_events VALUES (25, '2027-01-08 15:51:58.072', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@stable was moved to 12 by demo: Tests passed', 'stable', 'debian', '12');
INSERT INTO public.hub_events VALUES (26, '2027-01-08 15:52:04.743', 'RUN_FINISHED', 'alpha', 7, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (27, '2027-01-08 15:52:11.91', 'RUN_FINISHED', 'alpha', 8, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (28, '2027-01-08 15:52:13.196', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'ubuntu@stable was moved to 24.04 by anonymous: Tests passed', 'stable', 'ubuntu', '24.04');
INSERT INTO public.hub_events VALUES (29, '2027-01-08 15:52:14.751', 'VERSION_REVOKED', NULL, NULL, NULL, NULL, 'Version 12 of debian was revoked by anonymous: Vulnerable', NULL, 'debian', '12');
INSERT INTO public.hub_events VALUES (30, '2027-01-08 15:52:16.94', 'RUN_FINISHED', 'beta', 10, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (31, '2027-01-08 15:52:17.291', 'RUN_FINISHED', 'alpha', 9, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL);


INSERT INTO public.idempotent_results VALUES ('replication/class-1-after-0', 'submit', 'cd9708b94194fa3bdc62b47bb47c55f0970ea1827a9a0af797747c3dc21a1829', '[7]', '2027-01-08 15:51:59.147');
INSERT INTO public.idempotent_results VALUES ('replication/class-2-after-0', 'submit', '84e1d39d12f99fa4a98cb5706a90507359cc66c6dfd2362150fcf6821a773bb8', '[8]', '2027-01-08 15:52:09.715');


INSERT INTO public.image_builds VALUES (1, 'ta37lwturcp0s40b38vt', 'cloud-debian', '20270108.1', 'alpha', 3, 'SUCCEEDED', 'debian-13', 'http://127.0.0.1:43341/trixie/20270108-1/debian-13-genericcloud-amd64-20270108-1.qcow2', 'sha512:eae6acb7f6dfc3dafb506c4cbde42350c9711efedad22fa3af8c0a93c9e7d8e21a7909cb469a4dd9c49f9001d06ce2a47ca9f2f89b099319613d7c9d4c2ff995', '20270108-1', '2027-01-08 00:00:00', 'CHECKSUM', NULL, NULL, 'cbbdccf09378a594', 'PASSED', '59a02668f91580ac', '{"imageFile":"template-hub-cloud-debian-7c9d4c2ff995.qcow2","importStorage":"staging","seedStorage":"staging","diskStorage":"tank","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false},"diskGiB":2,"packages":[],"bootTest":true}}', '{"vm":{"vmid":110,"identity":"98f85086c95ae59b"},"clone":{"vmid":111,"identity":"09f0395653518935","startedAt":1799423499180},"hasPassedTest":true}', NULL, NULL, '2027-01-08 15:51:37.991', '2027-01-08 15:51:45.693');


INSERT INTO public.leases VALUES ('tags/alpha', 'vm/6784/l98b47pzkc8q9c1knfz4/c281a88725a9', 1, '1970-01-01 00:00:00');
INSERT INTO public.leases VALUES ('replication/beta', 'vm/6784/l98b47pzkc8q9c1knfz4/c281a88725a9', 4, '1970-01-01 00:00:00');
INSERT INTO public.leases VALUES ('replication/alpha', 'vm/6784/l98b47pzkc8q9c1knfz4/c281a88725a9', 7, '1970-01-01 00:00:00');
INSERT INTO public.leases VALUES ('families', '', 16, '1970-01-01 00:00:00');


INSERT INTO public.link_states VALUES ('alpha', 'beta', '{"paused":false,"templates":{"include":{"names":["alpine-*"],"tags":[],"pools":[],"vmids":[]},"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"storage":{},"bridge":{},"bandwidthLimit":51200,"concurrency":2,"quietHours":[],"timezone":"UTC","outdated":"replace"}', '2027-01-08 15:52:14.731', NULL, '{"paused":false,"templates":{"include":{"names":["alpine-*","cloud-debian-*"],"tags":[],"pools":[],"vmids":[]},"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"storage":{"*":"ceph"},"bridge":{},"concurrency":2,"quietHours":[],"timezone":"UTC","outdated":"replace"}');


INSERT INTO public.nodes VALUES (3, 'beta', 'beta3', 'OFFLINE', NULL, NULL, NULL, 0, 'NODE_OFFLINE', 'Node beta3 is offline');
INSERT INTO public.nodes VALUES (1, 'beta', 'beta1', 'ONLINE', '9.2.11', 32, 137438953472, 4, NULL, NULL);
INSERT INTO public.nodes VALUES (2, 'beta', 'beta2', 'ONLINE', '9.2.11', 32, 137438953472, 5, NULL, NULL);
INSERT INTO public.nodes VALUES (6, 'alpha', 'alpha3', 'ONLINE', '8.4.21', 16, 68719476736, 6, NULL, NULL);
INSERT INTO public.nodes VALUES (4, 'alpha', 'alpha1', 'ONLINE', '8.4.21', 16, 68719476736, 16, NULL, NULL);
INSERT INTO public.nodes VALUES (5, 'alpha', 'alpha2', 'ONLINE', '8.4.21', 16, 68719476736, 12, NULL, NULL);


INSERT INTO public.plan_verdicts VALUES ('alpha', 10000, 'alpha1', 'EXCLUDED', 'NOT_REQUIRED_BY_CLASS', 'No class requires base template 10000 on node alpha1');
INSERT INTO public.plan_verdicts VALUES ('alpha', 10000, 'alpha3', 'EXCLUDED', 'NOT_REQUIRED_BY_CLASS', 'No class requires base template 10000 on node alpha3');
INSERT INTO public.plan_verdicts VALUES ('alpha', 10001, 'alpha2', 'EXCLUDED', 'NOT_REQUIRED_BY_CLASS', 'No class requires base template 10001 on node alpha2');
INSERT INTO public.plan_verdicts VALUES ('alpha', 10001, 'alpha3', 'EXCLUDED', 'NOT_REQUIRED_BY_CLASS', 'No class requires base template 10001 on node alpha3');
INSERT INTO public.plan_verdicts VALUES ('alpha', 10100, 'alpha1', 'EXCLUDED', 'NOT_REQUIRED_BY_CLASS', 'No class requires base template 10100 on node alpha1');
INSERT INTO public.plan_verdicts VALUES ('alpha', 10100, 'alpha3', 'EXCLUDED', 'NOT_REQUIRED_BY_CLASS', 'No class requires base template 10100 on node alpha3');
INSERT INTO public.plan_verdicts VALUES ('alpha', 10101, 'alpha2', 'EXCLUDED', 'NOT_REQUIRED_BY_CLASS', 'No class requires base template 10101 on node alpha2');
INSERT INTO public.plan_verdicts VALUES ('alpha', 10101, 'alpha3', 'EXCLUDED', 'NOT_REQUIRED_BY_CLASS', 'No class requires base template 10101 on node alpha3');


INSERT INTO public.recovery_states VALUES ('beta', '18265', '[]');
INSERT INTO public.recovery_states VALUES ('alpha', '18265', '[]');


INSERT INTO public.replication_policies VALUES ('alpha', '{"paused":false,"mode":"ALL_NODES","templates":{"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"nodes":{"exclude":[]},"storage":{},"namePattern":"<name>-replica","bandwidthLimit":512000,"limits":{"perSource":1,"perTarget":1,"perStorage":2,"perCluster":3},"quietHours":[],"timezone":"UTC","sharedStorage":"replicate","fullCloneOnly":"skip","reservePercent":10,"sameName":"merge","outdated":"keep","orphans":"keep"}', '2027-01-08 15:52:07.78');


INSERT INTO public.replication_runs VALUES (7, 'CLASS_DEPLOY', 'alpha', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"students":6,"allowFullClones":false,"token":"u5p7yn7qk6lhjsotfrfx"}', 1, NULL, 9, 9, 0, 25769803776, 25769803776, NULL, NULL, NULL, '2027-01-08 15:51:59.157', '2027-01-08 15:51:59.454', '2027-01-08 15:52:04.743', '2027-01-08 15:52:04.745', NULL, '2027-01-08 15:52:04.578', 0, NULL);
INSERT INTO public.replication_runs VALUES (4, 'REPLICATION', 'beta', 'TIMER', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, 1, 1, 0, 2147483648, 2147483648, NULL, NULL, NULL, '2027-01-08 15:51:23.694', '2027-01-08 15:51:26.956', '2027-01-08 15:51:35.92', '2027-01-08 15:51:35.934', NULL, '2027-01-08 15:51:32.943', 0, NULL);
INSERT INTO public.replication_runs VALUES (2, 'REPLICATION', 'beta', 'BOOT', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, 2, 2, 0, 53687091200, 53687091200, NULL, NULL, NULL, '2027-01-08 15:51:06.558', '2027-01-08 15:51:09.629', '2027-01-08 15:51:26.41', '2027-01-08 15:51:26.425', NULL, '2027-01-08 15:51:20.123', 0, NULL);
INSERT INTO public.replication_runs VALUES (8, 'CLASS_DEPLOY', 'alpha', 'MUTATION', 'FINISHED', 'SUCCEEDED', '{"students":2,"allowFullClones":false,"idempotencyKey":"a97d22cd922cc5eef6943a8bb1b273a7e6cd206ca201357a59557c01e3b2518d","token":"tq7ck7xkp8tv8ut2ty46"}', 2, NULL, 5, 5, 0, 25769803776, 25769803776, NULL, NULL, NULL, '2027-01-08 15:52:09.735', '2027-01-08 15:52:09.984', '2027-01-08 15:52:11.91', '2027-01-08 15:52:11.912', NULL, '2027-01-08 15:52:11.583', 0, NULL);
INSERT INTO public.replication_runs VALUES (10, 'REPLICATION', 'beta', 'MUTATION', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, 0, 0, 0, 0, 0, NULL, NULL, NULL, '2027-01-08 15:52:16.245', '2027-01-08 15:52:16.291', '2027-01-08 15:52:16.94', '2027-01-08 15:52:16.947', NULL, NULL, 0, NULL);
INSERT INTO public.replication_runs VALUES (6, 'REPLICATION', 'beta', 'TIMER', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, 1, 1, 0, 2147483648, 2147483648, NULL, NULL, NULL, '2027-01-08 15:51:50.762', '2027-01-08 15:51:51.05', '2027-01-08 15:51:55.039', '2027-01-08 15:51:55.048', NULL, '2027-01-08 15:51:53.032', 0, NULL);
INSERT INTO public.replication_runs VALUES (9, 'REPLICATION', 'alpha', 'MUTATION', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, 0, 0, 0, 0, 0, NULL, NULL, NULL, '2027-01-08 15:52:16.239', '2027-01-08 15:52:16.291', '2027-01-08 15:52:17.291', '2027-01-08 15:52:17.293', NULL, NULL, 0, NULL);
INSERT INTO public.replication_runs VALUES (5, 'REPLICATION', 'alpha', 'TIMER', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, 3, 3, 0, 6442450944, 6442450944, NULL, NULL, NULL, '2027-01-08 15:51:45.962', '2027-01-08 15:51:46.363', '2027-01-08 15:51:56.226', '2027-01-08 15:51:56.231', NULL, '2027-01-08 15:51:54.354', 0, NULL);
INSERT INTO public.replication_runs VALUES (1, 'REPLICATION', 'alpha', 'BOOT', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, 11, 11, 0, 57982058496, 57982058496, NULL, NULL, NULL, '2027-01-08 15:51:06.508', '2027-01-08 15:51:09.731', '2027-01-08 15:51:37.765', '2027-01-08 15:51:37.767', NULL, '2027-01-08 15:51:36.426', 0, NULL);
INSERT INTO public.replication_runs VALUES (3, 'BUILD', 'alpha', 'TIMER', 'FINISHED', 'SUCCEEDED', '{"sourceHash":"7de1082d1f5c3fdc","force":false,"retry":false}', NULL, NULL, 1, 1, 0, 0, 0, NULL, NULL, NULL, '2027-01-08 15:51:09.619', '2027-01-08 15:51:37.82', '2027-01-08 15:51:46.014', '2027-01-08 15:51:46.066', NULL, NULL, 0, 'cloud-debian');


INSERT INTO public.replication_steps VALUES (5, 1, 'alpha', 'REPLICA', 'QEMU', 'DONE', 9000, 'alpha1', 'c8ed499a4bd21c95', 9000, 'alpha1', 'alpha2', NULL, 'LOCAL_MIGRATE', 'debian-12-replica', 101, 'bzkjo60828x7mdhdbjjo', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["alpha1/local-lvm","alpha2/local-lvm"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["local-lvm"],"storages":["alpha2/local-lvm"],"holders":[{"node":"alpha1","vmid":9000},{"node":"alpha3"}]}],"content":"7660a305fc6348ae"},"prepared":true,"made":"c30ef649df2fef81 debian-12-replica","identity":"5d052d21a295a6a4","avoid":[],"result":{"generation":"c30ef649df2fef81","configDigest":"5d4e495c6eeaccbebc0cc40a522a706034e9ffa0"}}', 0, NULL, 8589934592, 8589934592, NULL, NULL, '2027-01-08 15:51:12.074', '2027-01-08 15:51:14.08', '2027-01-08 15:51:22.457', '2027-01-08 15:51:22.526', '{"template":"89026ef13620b24d","policy":"f46dc598bb22b503","storages":"d2f7176235b3bfa7","rights":"a326e8ad68846ec9","method":"08ab3747727b4866","room":857919717376}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (3, 1, 'alpha', 'REPLICA', 'QEMU', 'DONE', 9001, 'alpha2', 'ab085e97e6b4caa7', 9001, 'alpha2', 'alpha1', NULL, 'SHARED_TARGET', 'ubuntu-24.04-replica', 100, 'qlwb7kyhtpqqpdw4zxwg', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":true,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["tank"],"after":[],"sources":[{"cloneTarget":true,"method":"SHARED_TARGET","isFallback":false,"sourceStorages":[],"storages":["tank"],"holders":[{"node":"alpha2","vmid":9001},{"node":"alpha3"}]}],"content":"da9900affd8c5d5a"},"prepared":true,"made":"ab4eab1aad28b308 ubuntu-24.04-replica","identity":"65c6617215218ea9","avoid":[],"result":{"generation":"ab4eab1aad28b308","configDigest":"ded9755677ad3843e34cfa046c51eb6b9039fdaf"}}', 0, NULL, 12884901888, 12884901888, NULL, NULL, '2027-01-08 15:51:12.074', '2027-01-08 15:51:13.124', '2027-01-08 15:51:18.638', '2027-01-08 15:51:18.67', '{"template":"9cc9e4a49ee4ed13","policy":"f46dc598bb22b503","storages":"a7a37f6880863426","rights":"a326e8ad68846ec9","method":"63cf61b76fcf3f52","room":3274912563200}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (2, 2, 'beta', 'REPLICA', 'QEMU', 'DONE', 8000, 'beta1', 'aeba0e416c7ed05e', 8000, 'beta1', 'beta2', NULL, 'LOCAL_MIGRATE', 'rocky-9-replica', 101, 'hf0vnqkevh92am2obu2g', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["beta1/local","beta2/local"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["local"],"storages":["beta2/local"],"holders":[{"node":"beta1","vmid":8000}]}],"content":"0d6891e02b9e5971"},"prepared":true,"made":"8b88e6e79eea8a2f rocky-9-replica","identity":"59f78c86a268057e","avoid":[],"result":{"generation":"8b88e6e79eea8a2f","configDigest":"240088fd212a8fb76a66e40883b42da33695be3c"}}', 0, NULL, 10737418240, 10737418240, NULL, NULL, '2027-01-08 15:51:11.205', '2027-01-08 15:51:12.807', '2027-01-08 15:51:23.093', '2027-01-08 15:51:23.159', '{"template":"e646e7a5dd7ff787","policy":"f46dc598bb22b503","storages":"3e6742ac75a82df8","rights":"321026684b1d02e5","method":"11e957304042408f","room":191700664320}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (6, 1, 'alpha', 'REPLICA', 'QEMU', 'DONE', 9000, 'alpha1', 'c8ed499a4bd21c95', 9000, 'alpha1', 'alpha3', NULL, 'LOCAL_MIGRATE', 'debian-12-replica', 105, 'l6n0h4l1ncfpdwnuyoz6', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["alpha1/local-lvm","alpha3/local-lvm"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["local-lvm"],"storages":["alpha3/local-lvm"],"holders":[{"node":"alpha1","vmid":9000},{"node":"alpha2"}]}],"content":"7660a305fc6348ae"},"prepared":true,"made":"7f0adc98aacc0e7f debian-12-replica","identity":"e0619c0732564638","avoid":[],"result":{"generation":"7f0adc98aacc0e7f","configDigest":"c4cad97faac1cae82893808da686b732992fd4c9"}}', 0, NULL, 8589934592, 8589934592, NULL, NULL, '2027-01-08 15:51:12.074', '2027-01-08 15:51:30.336', '2027-01-08 15:51:36.341', '2027-01-08 15:51:36.349', '{"template":"89026ef13620b24d","policy":"f46dc598bb22b503","storages":"34d537d9f35dbd05","rights":"a326e8ad68846ec9","method":"6e955529b781926a","room":857919717376}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (21, 7, 'alpha', 'CLASS_BASE', 'QEMU', 'DONE', 9000, 'alpha1', 'c8ed499a4bd21c95', 101, 'alpha2', 'alpha2', NULL, 'FULL_CLONE', 'Linux-Basics-base-alpha2', 10000, 'sc5ozoxjyxqfqbyp7q6j', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["alpha2/local-lvm"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["local-lvm"],"storages":[],"holders":[{"node":"alpha2","vmid":101}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["local-lvm"],"storages":["alpha2/local-lvm"],"holders":[{"node":"alpha1","vmid":9000}]}],"content":"7660a305fc6348ae"},"prepared":true,"made":"7178a4cc735226f0 Linux-Basics-base-alpha2","identity":"f7e17cf80c2129d3","avoid":[],"result":{"generation":"7178a4cc735226f0","configDigest":"64c8d79317443db9cc8e0a959aa5618d714a6627"}}', 0, NULL, 8589934592, 8589934592, NULL, NULL, '2027-01-08 15:51:59.184', '2027-01-08 15:51:59.794', '2027-01-08 15:52:01.489', '2027-01-08 15:52:01.502', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (23, 7, 'alpha', 'CLASS_STUDENT', 'QEMU', 'DONE', 10001, 'alpha1', '5b3bbff048612a6e', NULL, 'alpha1', 'alpha1', NULL, 'LINKED_CLONE', 'Linux-Basics-Amara-Okafor', 10003, 'tnrxl0nloq332tajj6ih', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":true,"vmids":{"first":10000,"last":10099},"vmid":10003,"student":1,"storages":["alpha1/local-lvm"],"after":[],"sourceStep":"9xih1px57wqt1x6ihf1r"},"prepared":true,"made":"cb0b442904fe6c69 Linux-Basics-Amara-Okafor","machine":"00df7bbc790bb536","avoid":[]}', 0, NULL, 0, 0, NULL, NULL, '2027-01-08 15:51:59.184', '2027-01-08 15:52:02.543', '2027-01-08 15:52:04.04', '2027-01-08 15:52:04.118', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (24, 7, 'alpha', 'CLASS_STUDENT', 'QEMU', 'DONE', 10000, 'alpha2', '7178a4cc735226f0', NULL, 'alpha2', 'alpha2', NULL, 'LINKED_CLONE', 'Linux-Basics-Ben-Fischer', 10004, 'gxfzbmdxcvcmhpf4f9vd', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":true,"vmids":{"first":10000,"last":10099},"vmid":10004,"student":2,"storages":["alpha2/local-lvm"],"after":[],"sourceStep":"sc5ozoxjyxqfqbyp7q6j"},"prepared":true,"made":"853dbe700e844a1c Linux-Basics-Ben-Fischer","machine":"4fa66599077306fc","avoid":[]}', 0, NULL, 0, 0, NULL, NULL, '2027-01-08 15:51:59.184', '2027-01-08 15:52:02.203', '2027-01-08 15:52:04.12', '2027-01-08 15:52:04.147', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (1, 2, 'beta', 'REPLICA', 'QEMU', 'DONE', 8001, 'beta2', '8a7084ee908418d2', 8001, 'beta2', 'beta1', NULL, 'SHARED_TARGET', 'windows-2022-replica', 100, 'rp4ge2st4akc238nb8vi', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":true,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["ceph"],"after":[],"sources":[{"cloneTarget":true,"method":"SHARED_TARGET","isFallback":false,"sourceStorages":[],"storages":["ceph"],"holders":[{"node":"beta2","vmid":8001}]}],"content":"a839511600d1981e"},"prepared":true,"made":"cf40031cccf6581d windows-2022-replica","identity":"9e96f4dd011bae49","avoid":[],"result":{"generation":"cf40031cccf6581d","configDigest":"025afbee2f377a5754c643f344837bd1e5167678"}}', 0, NULL, 42949672960, 42949672960, NULL, NULL, '2027-01-08 15:51:11.205', '2027-01-08 15:51:11.971', '2027-01-08 15:51:16.991', '2027-01-08 15:51:17.078', '{"template":"98de887cc0c37f7a","policy":"f46dc598bb22b503","storages":"5d9019af3516c42c","rights":"321026684b1d02e5","method":"a0c9a0881a3809e2","room":17575006175232}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (13, 1, 'alpha', 'TRANSFER', 'QEMU', 'DONE', 9002, 'alpha3', '5015e1234c7c0ff4', 9002, 'alpha3', 'alpha3', NULL, 'REMOTE_MIGRATE', 'alpine-3.20', NULL, '6oxbh298tfbcbh7aw6dq', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["alpha3/local-lvm"],"after":[],"crossing":{"storage":"local-lvm:ceph","bridge":"vmbr0:vmbr0","basis":"d4f957ff98b8fc06","concurrency":2}},"prepared":true,"made":"b496fe2c939894f7 alpine-3.20","identity":"81b8aa1628f6315a","avoid":[101],"result":{"generation":"c00d9351075458b0","configDigest":"05ece5e10755956f4650c2044f471fd6690cf3d3"}}', 0, NULL, 2147483648, 2147483648, NULL, NULL, '2027-01-08 15:51:12.074', '2027-01-08 15:51:14.138', '2027-01-08 15:51:23.141', '2027-01-08 15:51:23.208', NULL, NULL, NULL, NULL, NULL, 'beta', 'beta1', 'UPID:beta1:00000405:0006F06D:6B41099A:qmtunnel:103:link@pve!alpha:', 103);
INSERT INTO public.replication_steps VALUES (9, 1, 'alpha', 'REPLICA', 'QEMU', 'DONE', 9011, 'alpha2', '92516e4f9bbf3434', 9011, 'alpha2', 'alpha1', NULL, 'LOCAL_MIGRATE', 'debian-11-replica', 103, 'kn9d1n97tr2g7jwyb7nx', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["alpha1/local-lvm","alpha2/local-lvm"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["local-lvm"],"storages":["alpha1/local-lvm"],"holders":[{"node":"alpha2","vmid":9011},{"node":"alpha3"}]}],"content":"5e78a3bb32c22e4e"},"prepared":true,"made":"7c1935fa5be6d3b4 debian-11-replica","identity":"d2145935de7fb1b5","avoid":[],"result":{"generation":"7c1935fa5be6d3b4","configDigest":"f01dda86f6d8a7b5a78702988d369820a9d4ee9e"}}', 0, NULL, 2147483648, 2147483648, NULL, NULL, '2027-01-08 15:51:12.074', '2027-01-08 15:51:19.47', '2027-01-08 15:51:28.138', '2027-01-08 15:51:28.25', '{"template":"62456e64223191c4","policy":"f46dc598bb22b503","storages":"a7a37f6880863426","rights":"a326e8ad68846ec9","method":"ce0301593ec7dd3a","room":857919717376}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (4, 1, 'alpha', 'REPLICA', 'QEMU', 'DONE', 9001, 'alpha2', 'ab085e97e6b4caa7', 100, 'alpha1', 'alpha3', NULL, 'SHARED_TARGET', 'ubuntu-24.04-replica', 102, 'esel97y12kz0lefnxewt', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":true,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["tank"],"after":[],"sources":[{"cloneTarget":true,"method":"SHARED_TARGET","isFallback":false,"sourceStorages":[],"storages":["tank"],"holders":[{"node":"alpha2","vmid":9001},{"node":"alpha1"}]}],"content":"da9900affd8c5d5a"},"prepared":true,"made":"db0189e01cf1a311 ubuntu-24.04-replica","identity":"998912943ab1efb6","avoid":[],"result":{"generation":"db0189e01cf1a311","configDigest":"cfdc7c8b457ec38c0af7473de0555ddaabd63dde"}}', 0, NULL, 12884901888, 12884901888, NULL, NULL, '2027-01-08 15:51:12.074', '2027-01-08 15:51:23.817', '2027-01-08 15:51:29.386', '2027-01-08 15:51:29.426', '{"template":"9cc9e4a49ee4ed13","policy":"f46dc598bb22b503","storages":"cd3035f816b1a7e9","rights":"a326e8ad68846ec9","method":"734cf6d0d28984d4","room":3274912563200}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (10, 1, 'alpha', 'REPLICA', 'QEMU', 'DONE', 9011, 'alpha2', '92516e4f9bbf3434', 103, 'alpha1', 'alpha3', NULL, 'LOCAL_MIGRATE', 'debian-11-replica', 109, '9ns76tg7t4po6zdemqfi', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["alpha1/local-lvm","alpha3/local-lvm"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["local-lvm"],"storages":["alpha3/local-lvm"],"holders":[{"node":"alpha2","vmid":9011},{"node":"alpha1"}]}],"content":"5e78a3bb32c22e4e"},"prepared":true,"made":"1ef6378c37217f48 debian-11-replica","identity":"fa82fff2b52e98fb","avoid":[],"result":{"generation":"1ef6378c37217f48","configDigest":"8739575038c718b64a6b8a19468d36507506e462"}}', 0, NULL, 2147483648, 2147483648, NULL, NULL, '2027-01-08 15:51:12.074', '2027-01-08 15:51:36.461', '2027-01-08 15:51:37.484', '2027-01-08 15:51:37.488', '{"template":"62456e64223191c4","policy":"f46dc598bb22b503","storages":"cd3035f816b1a7e9","rights":"a326e8ad68846ec9","method":"26926a07c5c6716c","room":858574028800}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (26, 7, 'alpha', 'CLASS_STUDENT', 'QEMU', 'DONE', 10000, 'alpha2', '7178a4cc735226f0', NULL, 'alpha2', 'alpha2', NULL, 'LINKED_CLONE', 'Linux-Basics-Daniela-Ruiz', 10006, 'bjnwe54pjuhy99217j45', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":true,"vmids":{"first":10000,"last":10099},"vmid":10006,"student":4,"storages":["alpha2/local-lvm"],"after":[],"sourceStep":"sc5ozoxjyxqfqbyp7q6j"},"prepared":true,"made":"0a7b95b9a36cf927 Linux-Basics-Daniela-Ruiz","machine":"735486329d51a9ac","avoid":[]}', 0, NULL, 0, 0, NULL, NULL, '2027-01-08 15:51:59.184', '2027-01-08 15:52:02.015', '2027-01-08 15:52:03.81', '2027-01-08 15:52:03.842', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (25, 7, 'alpha', 'CLASS_STUDENT', 'QEMU', 'DONE', 10001, 'alpha1', '5b3bbff048612a6e', NULL, 'alpha1', 'alpha1', NULL, 'LINKED_CLONE', 'Linux-Basics-Chen-Wei', 10005, '1mjuh9mehstndshgw33v', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":true,"vmids":{"first":10000,"last":10099},"vmid":10005,"student":3,"storages":["alpha1/local-lvm"],"after":[],"sourceStep":"9xih1px57wqt1x6ihf1r"},"prepared":true,"made":"0a03decf2057514c Linux-Basics-Chen-Wei","machine":"b9e6943c2bb1e143","avoid":[]}', 0, NULL, 0, 0, NULL, NULL, '2027-01-08 15:51:59.184', '2027-01-08 15:52:02.61', '2027-01-08 15:52:03.984', '2027-01-08 15:52:04.061', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (8, 1, 'alpha', 'REPLICA', 'QEMU', 'DONE', 9002, 'alpha3', '5015e1234c7c0ff4', 9002, 'alpha3', 'alpha2', NULL, 'LOCAL_MIGRATE', 'alpine-3.20-replica', 104, '84vcut7hq20o7sulpeil', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["alpha2/local-lvm","alpha3/local-lvm"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["local-lvm"],"storages":["alpha2/local-lvm"],"holders":[{"node":"alpha3","vmid":9002},{"node":"alpha1"}]}],"content":"694a142c52f677d2"},"prepared":true,"made":"c0df718b0b2ae02b alpine-3.20-replica","identity":"e7fda6b3a7742db0","avoid":[],"result":{"generation":"c0df718b0b2ae02b","configDigest":"d2b269e019308b9ee866ead802542d86ecdd2320"}}', 0, NULL, 2147483648, 2147483648, NULL, NULL, '2027-01-08 15:51:12.074', '2027-01-08 15:51:24.981', '2027-01-08 15:51:30.481', '2027-01-08 15:51:30.54', '{"template":"982e682568496236","policy":"f46dc598bb22b503","storages":"d1e8ebdb538d3b8c","rights":"a326e8ad68846ec9","method":"0d7c8876450bfeca","room":858574028800}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (14, 4, 'beta', 'REPLICA', 'QEMU', 'DONE', 103, 'beta1', 'c00d9351075458b0', 103, 'beta1', 'beta2', NULL, 'SHARED_TARGET', 'alpine-3.20-replica', 102, 'jeskz30lkco71280lnjz', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":true,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["ceph"],"after":[],"sources":[{"cloneTarget":true,"method":"SHARED_TARGET","isFallback":false,"sourceStorages":[],"storages":["ceph"],"holders":[{"node":"beta1","vmid":103}]}],"content":"694a142c52f677d2"},"prepared":true,"made":"5414380fa84dae20 alpine-3.20-replica","identity":"e6d900c7ac5a6d7d","avoid":[],"result":{"generation":"5414380fa84dae20","configDigest":"c16dd6d3ef4c5d1d90471f705299edc248f31719"}}', 0, NULL, 2147483648, 2147483648, NULL, NULL, '2027-01-08 15:51:29.662', '2027-01-08 15:51:30.497', '2027-01-08 15:51:34.289', '2027-01-08 15:51:34.292', '{"template":"0f429a4a9ca68e03","policy":"f46dc598bb22b503","storages":"3e6742ac75a82df8","rights":"321026684b1d02e5","method":"c06a710259001c40","room":17568354009088}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (12, 1, 'alpha', 'REPLICA', 'QEMU', 'DONE', 9013, 'alpha3', 'db3354db08d7a55b', 9013, 'alpha3', 'alpha2', NULL, 'LOCAL_MIGRATE', 'debian-13-replica', 106, '8yoftss1qgjj2f5nzm0p', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["alpha2/local-lvm","alpha3/local-lvm"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["local-lvm"],"storages":["alpha2/local-lvm"],"holders":[{"node":"alpha3","vmid":9013},{"node":"alpha1"}]}],"content":"5e78a3bb32c22e4e"},"prepared":true,"made":"5f4dd50784de079b debian-13-replica","identity":"8125636c52865d4f","avoid":[],"result":{"generation":"5f4dd50784de079b","configDigest":"83b54cf8d54854fccf49ea3a83b8c4328a5c7cfe"}}', 0, NULL, 2147483648, 2147483648, NULL, NULL, '2027-01-08 15:51:12.074', '2027-01-08 15:51:31.721', '2027-01-08 15:51:35.832', '2027-01-08 15:51:35.852', '{"template":"ae4ccc62ceae5542","policy":"f46dc598bb22b503","storages":"d1e8ebdb538d3b8c","rights":"a326e8ad68846ec9","method":"8a95bc53c1c3f396","room":858574028800}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (7, 1, 'alpha', 'REPLICA', 'QEMU', 'DONE', 9002, 'alpha3', '5015e1234c7c0ff4', 104, 'alpha2', 'alpha1', NULL, 'LOCAL_MIGRATE', 'alpine-3.20-replica', 107, '2ed7a69idhcx05fczcuh', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["alpha1/local-lvm","alpha2/local-lvm"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["local-lvm"],"storages":["alpha1/local-lvm"],"holders":[{"node":"alpha3","vmid":9002},{"node":"alpha2"}]}],"content":"694a142c52f677d2"},"prepared":true,"made":"f321db7bce46430c alpine-3.20-replica","identity":"6097b7129ccc2d7b","avoid":[],"result":{"generation":"f321db7bce46430c","configDigest":"cc7925265d5648b0400b47ffc094cf05758b7256"}}', 0, NULL, 2147483648, 2147483648, NULL, NULL, '2027-01-08 15:51:12.074', '2027-01-08 15:51:31.953', '2027-01-08 15:51:35.511', '2027-01-08 15:51:35.549', '{"template":"982e682568496236","policy":"f46dc598bb22b503","storages":"b1e8a02055b5c03c","rights":"a326e8ad68846ec9","method":"2aa78bda736bc31f","room":857919717376}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (11, 1, 'alpha', 'REPLICA', 'QEMU', 'DONE', 9013, 'alpha3', 'db3354db08d7a55b', 106, 'alpha2', 'alpha1', NULL, 'LOCAL_MIGRATE', 'debian-13-replica', 108, 'j1zdi07tbo9z3p91vyba', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["alpha1/local-lvm","alpha2/local-lvm"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["local-lvm"],"storages":["alpha1/local-lvm"],"holders":[{"node":"alpha3","vmid":9013},{"node":"alpha2"}]}],"content":"5e78a3bb32c22e4e"},"prepared":true,"made":"ca755b1340a279e7 debian-13-replica","identity":"10b822eca66eb6b5","avoid":[],"result":{"generation":"ca755b1340a279e7","configDigest":"3207e8f7b8340d5a63bbe452338ff3b27a3bc30b"}}', 0, NULL, 2147483648, 2147483648, NULL, NULL, '2027-01-08 15:51:12.074', '2027-01-08 15:51:36.216', '2027-01-08 15:51:37.447', '2027-01-08 15:51:37.451', '{"template":"ae4ccc62ceae5542","policy":"f46dc598bb22b503","storages":"b1e8a02055b5c03c","rights":"a326e8ad68846ec9","method":"9143ee1934fd1bd1","room":857919717376}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (15, 3, 'alpha', 'BUILD', 'QEMU', 'DONE', 0, NULL, NULL, NULL, NULL, 'alpha1', 'tank', 'IMPORT', 'cloud-debian-20270108.1', 110, 'ta37lwturcp0s40b38vt', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["tank"],"after":[]},"prepared":false,"avoid":[]}', 0, NULL, 0, 0, NULL, NULL, '2027-01-08 15:51:37.998', '2027-01-08 15:51:38.04', '2027-01-08 15:51:45.693', '2027-01-08 15:51:45.746', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (19, 6, 'beta', 'REPLICA', 'QEMU', 'DONE', 111, 'beta1', '5ff663bd40ea5c02', 111, 'beta1', 'beta2', NULL, 'SHARED_TARGET', 'cloud-debian-20270108.1-replica', 104, 'ykxdk8gwsag2lmhueicu', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":true,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["ceph"],"after":[],"sources":[{"cloneTarget":true,"method":"SHARED_TARGET","isFallback":false,"sourceStorages":[],"storages":["ceph"],"holders":[{"node":"beta1","vmid":111}]}],"content":"2930b6643c082a89"},"prepared":true,"made":"9d9ba7e62bea5d9a cloud-debian-20270108.1-replica","identity":"70ee0a12d540587c","avoid":[],"result":{"generation":"9d9ba7e62bea5d9a","configDigest":"91efba99233cb1d6018de90c80cbd373d209ba87"}}', 0, NULL, 2147483648, 2147483648, NULL, NULL, '2027-01-08 15:51:52.647', '2027-01-08 15:51:52.826', '2027-01-08 15:51:54.58', '2027-01-08 15:51:54.601', '{"template":"22a4074a760d5c74","policy":"f46dc598bb22b503","storages":"3e6742ac75a82df8","rights":"321026684b1d02e5","method":"06bcb70be34d0a05","room":17567875858432}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (18, 5, 'alpha', 'TRANSFER', 'QEMU', 'DONE', 110, 'alpha1', '59a02668f91580ac', 110, 'alpha1', 'alpha1', NULL, 'REMOTE_MIGRATE', 'cloud-debian-20270108.1', NULL, '6t7yh5nb33gwji9ut24o', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"cloneStorage":"tank","cloneFormat":"raw","detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["tank"],"after":[],"crossing":{"storage":"ceph","bridge":"vmbr0:vmbr0","basis":"4c0ef97a60cbc77b","concurrency":2}},"prepared":true,"made":"d77c83aa572de878 cloud-debian-20270108.1","identity":"0f9467bfb23700ba","avoid":[111],"result":{"generation":"5ff663bd40ea5c02","configDigest":"0b963f3646c84e953a1c63573a9324929ecdf57d"}}', 0, NULL, 2147483648, 2147483648, NULL, NULL, '2027-01-08 15:51:48.268', '2027-01-08 15:51:48.406', '2027-01-08 15:51:50.655', '2027-01-08 15:51:50.672', NULL, NULL, NULL, NULL, NULL, 'beta', 'beta1', 'UPID:beta1:00000431:00092B62:6B410F50:qmtunnel:111:link@pve!alpha:', 111);
INSERT INTO public.replication_steps VALUES (16, 5, 'alpha', 'REPLICA', 'QEMU', 'DONE', 110, 'alpha1', '59a02668f91580ac', 110, 'alpha1', 'alpha2', NULL, 'SHARED_TARGET', 'cloud-debian-20270108.1-replica', 111, 'cro6fu7qsepftayesica', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":true,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["tank"],"after":[],"sources":[{"cloneTarget":true,"method":"SHARED_TARGET","isFallback":false,"sourceStorages":[],"storages":["tank"],"holders":[{"node":"alpha1","vmid":110},{"node":"alpha3"}]}],"content":"2930b6643c082a89"},"prepared":true,"made":"0d32babb1b1aade3 cloud-debian-20270108.1-replica","identity":"83473ec4ca35f887","avoid":[],"result":{"generation":"0d32babb1b1aade3","configDigest":"ac3009047b327ddbaa6cc79a971dbe93bd62de1d"}}', 0, NULL, 2147483648, 2147483648, NULL, NULL, '2027-01-08 15:51:48.268', '2027-01-08 15:51:51.076', '2027-01-08 15:51:53.649', '2027-01-08 15:51:53.658', '{"template":"541c9a538986ccf8","policy":"f46dc598bb22b503","storages":"d2f7176235b3bfa7","rights":"a326e8ad68846ec9","method":"f48ca4e0c1d21ca1","room":3270349160448}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (17, 5, 'alpha', 'REPLICA', 'QEMU', 'DONE', 110, 'alpha1', '59a02668f91580ac', 110, 'alpha1', 'alpha3', NULL, 'SHARED_TARGET', 'cloud-debian-20270108.1-replica', 112, 'tv9xa1tedn2l5mvxgh1p', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":true,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["tank"],"after":[],"sources":[{"cloneTarget":true,"method":"SHARED_TARGET","isFallback":false,"sourceStorages":[],"storages":["tank"],"holders":[{"node":"alpha1","vmid":110},{"node":"alpha2"}]}],"content":"2930b6643c082a89"},"prepared":true,"made":"be277570ac4e09ed cloud-debian-20270108.1-replica","identity":"037ed0888458ab61","avoid":[],"result":{"generation":"be277570ac4e09ed","configDigest":"5be8c2d4f4cbd224b2f4c24fbd27aa1ac726e330"}}', 0, NULL, 2147483648, 2147483648, NULL, NULL, '2027-01-08 15:51:48.268', '2027-01-08 15:51:53.901', '2027-01-08 15:51:55.61', '2027-01-08 15:51:55.625', '{"template":"541c9a538986ccf8","policy":"f46dc598bb22b503","storages":"34d537d9f35dbd05","rights":"a326e8ad68846ec9","method":"2a554789329d8aec","room":3270349160448}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (20, 7, 'alpha', 'CLASS_BASE', 'QEMU', 'DONE', 9000, 'alpha1', 'c8ed499a4bd21c95', NULL, 'alpha1', 'alpha1', NULL, 'FULL_CLONE', 'Linux-Basics-base-alpha1', 10001, '9xih1px57wqt1x6ihf1r', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["alpha1/local-lvm"],"after":[]},"prepared":true,"made":"5b3bbff048612a6e Linux-Basics-base-alpha1","identity":"baa7a3936c14b506","avoid":[],"result":{"generation":"5b3bbff048612a6e","configDigest":"c609cf13f1dce976e572da6bab6aaba0e6cc3dc9"}}', 0, NULL, 8589934592, 8589934592, NULL, NULL, '2027-01-08 15:51:59.184', '2027-01-08 15:52:00.036', '2027-01-08 15:52:01.705', '2027-01-08 15:52:01.739', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (22, 7, 'alpha', 'CLASS_TEACHER', 'QEMU', 'DONE', 9000, 'alpha1', 'c8ed499a4bd21c95', NULL, 'alpha1', 'alpha1', NULL, 'FULL_CLONE', 'Linux-Basics-teacher', 10002, 'tqkzhh5zbkvup28jhu9e', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"storages":["alpha1/local-lvm"],"after":[]},"prepared":true,"made":"63d395feb6469a63 Linux-Basics-teacher","machine":"efaf7135489904c4","avoid":[]}', 0, NULL, 8589934592, 8589934592, NULL, NULL, '2027-01-08 15:51:59.184', '2027-01-08 15:52:02.647', '2027-01-08 15:52:04.715', '2027-01-08 15:52:04.718', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (29, 8, 'alpha', 'CLASS_BASE', 'QEMU', 'DONE', 9000, 'alpha1', 'c8ed499a4bd21c95', NULL, 'alpha1', 'alpha1', NULL, 'FULL_CLONE', 'Rust-base-alpha1', 10101, 'jctly297ncrbwips8c33', NULL, 2, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10100,"last":10199},"storages":["alpha1/local-lvm"],"after":[]},"prepared":true,"made":"6a06957d5d21ccf1 Rust-base-alpha1","identity":"9c4661939637da64","avoid":[],"result":{"generation":"6a06957d5d21ccf1","configDigest":"1689bd9a8836be4b12852a8481777d90f108d185"}}', 0, NULL, 8589934592, 8589934592, NULL, NULL, '2027-01-08 15:52:09.761', '2027-01-08 15:52:10.45', '2027-01-08 15:52:11.217', '2027-01-08 15:52:11.222', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (27, 7, 'alpha', 'CLASS_STUDENT', 'QEMU', 'DONE', 10001, 'alpha1', '5b3bbff048612a6e', NULL, 'alpha1', 'alpha1', NULL, 'LINKED_CLONE', 'Linux-Basics-Emil-Novak', 10007, 'c2jf2e0dlb4doylrffer', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":true,"vmids":{"first":10000,"last":10099},"vmid":10007,"student":5,"storages":["alpha1/local-lvm"],"after":[],"sourceStep":"9xih1px57wqt1x6ihf1r"},"prepared":true,"made":"d368e96846108ded Linux-Basics-Emil-Novak","machine":"3bd197e62a878518","avoid":[]}', 0, NULL, 0, 0, NULL, NULL, '2027-01-08 15:51:59.184', '2027-01-08 15:52:02.587', '2027-01-08 15:52:03.92', '2027-01-08 15:52:03.972', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (28, 7, 'alpha', 'CLASS_STUDENT', 'QEMU', 'DONE', 10000, 'alpha2', '7178a4cc735226f0', NULL, 'alpha2', 'alpha2', NULL, 'LINKED_CLONE', 'Linux-Basics-Farah-Haddad', 10008, 'wfy6p0ned2vlyxyyvbeq', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":true,"vmids":{"first":10000,"last":10099},"vmid":10008,"student":6,"storages":["alpha2/local-lvm"],"after":[],"sourceStep":"sc5ozoxjyxqfqbyp7q6j"},"prepared":true,"made":"2cdb0afdd80a2272 Linux-Basics-Farah-Haddad","machine":"59674b4355c49f14","avoid":[]}', 0, NULL, 0, 0, NULL, NULL, '2027-01-08 15:51:59.184', '2027-01-08 15:52:02.155', '2027-01-08 15:52:03.962', '2027-01-08 15:52:04.037', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (33, 8, 'alpha', 'CLASS_STUDENT', 'QEMU', 'DONE', 10100, 'alpha2', '3fc7966a650d1f75', NULL, 'alpha2', 'alpha2', NULL, 'LINKED_CLONE', 'Rust-Ben', 10104, 'hdbke7tonhpa9l9dc6pf', NULL, 2, NULL, '{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10100,"last":10199},"vmid":10104,"student":2,"storages":["alpha2/local-lvm"],"after":[],"sourceStep":"uhvtxl3f6e112pz09h30"},"prepared":true,"made":"975b15d84c667cfc Rust-Ben","machine":"4e15898892d55cbe","avoid":[]}', 0, NULL, 0, 0, NULL, NULL, '2027-01-08 15:52:09.761', '2027-01-08 15:52:11.263', '2027-01-08 15:52:11.629', '2027-01-08 15:52:11.64', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (32, 8, 'alpha', 'CLASS_STUDENT', 'QEMU', 'DONE', 10101, 'alpha1', '6a06957d5d21ccf1', NULL, 'alpha1', 'alpha1', NULL, 'LINKED_CLONE', 'Rust-Ada', 10103, '568bpfne1x1iyupwd1h0', NULL, 2, NULL, '{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10100,"last":10199},"vmid":10103,"student":1,"storages":["alpha1/local-lvm"],"after":[],"sourceStep":"jctly297ncrbwips8c33"},"prepared":true,"made":"73662b8e2cf59041 Rust-Ada","machine":"65b1175ffad299fd","avoid":[]}', 0, NULL, 0, 0, NULL, NULL, '2027-01-08 15:52:09.761', '2027-01-08 15:52:11.308', '2027-01-08 15:52:11.643', '2027-01-08 15:52:11.654', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (31, 8, 'alpha', 'CLASS_TEACHER', 'QEMU', 'DONE', 9000, 'alpha1', 'c8ed499a4bd21c95', NULL, 'alpha1', 'alpha1', NULL, 'FULL_CLONE', 'Rust-teacher', 10102, 'x9fkpbv99f3lkttb0rzs', NULL, 2, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10100,"last":10199},"storages":["alpha1/local-lvm"],"after":[]},"prepared":true,"made":"80303a3cf59bba7d Rust-teacher","machine":"610b6c305ec1a251","avoid":[]}', 0, NULL, 8589934592, 8589934592, NULL, NULL, '2027-01-08 15:52:09.761', '2027-01-08 15:52:11.412', '2027-01-08 15:52:11.889', '2027-01-08 15:52:11.891', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (30, 8, 'alpha', 'CLASS_BASE', 'QEMU', 'DONE', 9000, 'alpha1', 'c8ed499a4bd21c95', 101, 'alpha2', 'alpha2', NULL, 'FULL_CLONE', 'Rust-base-alpha2', 10100, 'uhvtxl3f6e112pz09h30', NULL, 2, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10100,"last":10199},"storages":["alpha2/local-lvm"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["local-lvm"],"storages":[],"holders":[{"node":"alpha2","vmid":101}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["local-lvm"],"storages":["alpha2/local-lvm"],"holders":[{"node":"alpha1","vmid":9000}]}],"content":"7660a305fc6348ae"},"prepared":true,"made":"3fc7966a650d1f75 Rust-base-alpha2","identity":"79dd09f617f1a9f7","avoid":[],"result":{"generation":"3fc7966a650d1f75","configDigest":"732a57bd85f3c03c045c1d3684760f1417a8e0ca"}}', 0, NULL, 8589934592, 8589934592, NULL, NULL, '2027-01-08 15:52:09.761', '2027-01-08 15:52:10.261', '2027-01-08 15:52:11.178', '2027-01-08 15:52:11.185', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


INSERT INTO public.servers VALUES ('vm/6784/l98b47pzkc8q9c1knfz4/c281a88725a9', '["alpha","beta"]', '2027-01-08 15:51:05.134', '2027-01-08 15:51:53.458', '["debian","ubuntu","cloud-debian"]');


INSERT INTO public.storages VALUES (1, 'beta', 'beta1', 'ceph', 'rbd', true, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (2, 'beta', 'beta1', 'local', 'dir', false, 'backup,images,iso,vztmpl', true, true);
INSERT INTO public.storages VALUES (3, 'beta', 'beta2', 'ceph', 'rbd', true, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (4, 'beta', 'beta2', 'local', 'dir', false, 'backup,images,iso,vztmpl', true, true);
INSERT INTO public.storages VALUES (5, 'beta', 'beta3', 'ceph', 'rbd', true, 'images,rootdir', false, true);
INSERT INTO public.storages VALUES (6, 'beta', 'beta3', 'local', 'dir', false, 'backup,images,iso,vztmpl', false, true);
INSERT INTO public.storages VALUES (7, 'alpha', 'alpha1', 'local', 'dir', false, 'backup,iso,vztmpl', true, true);
INSERT INTO public.storages VALUES (8, 'alpha', 'alpha1', 'local-lvm', 'lvmthin', false, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (9, 'alpha', 'alpha1', 'staging', 'dir', false, 'import,iso', true, true);
INSERT INTO public.storages VALUES (10, 'alpha', 'alpha1', 'tank', 'nfs', true, 'images,iso', true, true);
INSERT INTO public.storages VALUES (11, 'alpha', 'alpha2', 'local', 'dir', false, 'backup,iso,vztmpl', true, true);
INSERT INTO public.storages VALUES (12, 'alpha', 'alpha2', 'local-lvm', 'lvmthin', false, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (13, 'alpha', 'alpha2', 'staging', 'dir', false, 'import,iso', true, true);
INSERT INTO public.storages VALUES (14, 'alpha', 'alpha2', 'tank', 'nfs', true, 'images,iso', true, true);
INSERT INTO public.storages VALUES (15, 'alpha', 'alpha3', 'local', 'dir', false, 'backup,iso,vztmpl', true, true);
INSERT INTO public.storages VALUES (16, 'alpha', 'alpha3', 'local-lvm', 'lvmthin', false, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (17, 'alpha', 'alpha3', 'staging', 'dir', false, 'import,iso', true, true);
INSERT INTO public.storages VALUES (18, 'alpha', 'alpha3', 'tank', 'nfs', true, 'images,iso', true, true);


INSERT INTO public.template_changes VALUES (1, '2027-01-08 15:51:07.171', 'DISCOVERED', 1, 'beta', 8000, 'rocky-9', 'beta1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (2, '2027-01-08 15:51:07.171', 'DISCOVERED', 2, 'beta', 8001, 'windows-2022', 'beta2', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (3, '2027-01-08 15:51:07.012', 'DISCOVERED', 3, 'alpha', 9000, 'debian-12', 'alpha1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (4, '2027-01-08 15:51:07.012', 'DISCOVERED', 4, 'alpha', 9001, 'ubuntu-24.04', 'alpha2', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (5, '2027-01-08 15:51:07.012', 'DISCOVERED', 5, 'alpha', 9002, 'alpine-3.20', 'alpha3', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (6, '2027-01-08 15:51:07.012', 'DISCOVERED', 6, 'alpha', 9011, 'debian-11', 'alpha2', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (7, '2027-01-08 15:51:07.012', 'DISCOVERED', 7, 'alpha', 9013, 'debian-13', 'alpha3', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (8, '2027-01-08 15:51:16.991', 'REPLICATED', 8, 'beta', 100, 'windows-2022-replica', 'beta1', NULL, 2, NULL);
INSERT INTO public.template_changes VALUES (9, '2027-01-08 15:51:18.638', 'REPLICATED', 9, 'alpha', 100, 'ubuntu-24.04-replica', 'alpha1', NULL, 1, NULL);
INSERT INTO public.template_changes VALUES (10, '2027-01-08 15:51:22.457', 'REPLICATED', 10, 'alpha', 101, 'debian-12-replica', 'alpha2', NULL, 1, NULL);
INSERT INTO public.template_changes VALUES (11, '2027-01-08 15:51:23.093', 'REPLICATED', 11, 'beta', 101, 'rocky-9-replica', 'beta2', NULL, 2, NULL);
INSERT INTO public.template_changes VALUES (12, '2027-01-08 15:51:23.141', 'REPLICATED', 12, 'beta', 103, 'alpine-3.20', 'beta1', NULL, 1, 'transferred from another cluster');
INSERT INTO public.template_changes VALUES (13, '2027-01-08 15:51:28.138', 'REPLICATED', 13, 'alpha', 103, 'debian-11-replica', 'alpha1', NULL, 1, NULL);
INSERT INTO public.template_changes VALUES (14, '2027-01-08 15:51:29.386', 'REPLICATED', 14, 'alpha', 102, 'ubuntu-24.04-replica', 'alpha3', NULL, 1, NULL);
INSERT INTO public.template_changes VALUES (15, '2027-01-08 15:51:30.481', 'REPLICATED', 15, 'alpha', 104, 'alpine-3.20-replica', 'alpha2', NULL, 1, NULL);
INSERT INTO public.template_changes VALUES (16, '2027-01-08 15:51:34.289', 'REPLICATED', 16, 'beta', 102, 'alpine-3.20-replica', 'beta2', NULL, 4, NULL);
INSERT INTO public.template_changes VALUES (17, '2027-01-08 15:51:35.511', 'REPLICATED', 17, 'alpha', 107, 'alpine-3.20-replica', 'alpha1', NULL, 1, NULL);
INSERT INTO public.template_changes VALUES (18, '2027-01-08 15:51:35.832', 'REPLICATED', 18, 'alpha', 106, 'debian-13-replica', 'alpha2', NULL, 1, NULL);
INSERT INTO public.template_changes VALUES (19, '2027-01-08 15:51:36.341', 'REPLICATED', 19, 'alpha', 105, 'debian-12-replica', 'alpha3', NULL, 1, NULL);
INSERT INTO public.template_changes VALUES (20, '2027-01-08 15:51:37.447', 'REPLICATED', 20, 'alpha', 108, 'debian-13-replica', 'alpha1', NULL, 1, NULL);
INSERT INTO public.template_changes VALUES (21, '2027-01-08 15:51:37.484', 'REPLICATED', 21, 'alpha', 109, 'debian-11-replica', 'alpha3', NULL, 1, NULL);
INSERT INTO public.template_changes VALUES (22, '2027-01-08 15:51:45.693', 'DISCOVERED', 22, 'alpha', 110, 'cloud-debian-20270108.1', 'alpha1', NULL, 3, 'built from http://127.0.0.1:43341/trixie/20270108-1/debian-13-genericcloud-amd64-20270108-1.qcow2');
INSERT INTO public.template_changes VALUES (23, '2027-01-08 15:51:50.655', 'REPLICATED', 23, 'beta', 111, 'cloud-debian-20270108.1', 'beta1', NULL, 5, 'transferred from another cluster');
INSERT INTO public.template_changes VALUES (24, '2027-01-08 15:51:53.649', 'REPLICATED', 24, 'alpha', 111, 'cloud-debian-20270108.1-replica', 'alpha2', NULL, 5, NULL);
INSERT INTO public.template_changes VALUES (25, '2027-01-08 15:51:54.58', 'REPLICATED', 25, 'beta', 104, 'cloud-debian-20270108.1-replica', 'beta2', NULL, 6, NULL);
INSERT INTO public.template_changes VALUES (26, '2027-01-08 15:51:55.61', 'REPLICATED', 26, 'alpha', 112, 'cloud-debian-20270108.1-replica', 'alpha3', NULL, 5, NULL);
INSERT INTO public.template_changes VALUES (27, '2027-01-08 15:52:01.489', 'REPLICATED', 27, 'alpha', 10000, 'Linux-Basics-base-alpha2', 'alpha2', NULL, 7, 'class base');
INSERT INTO public.template_changes VALUES (28, '2027-01-08 15:52:01.705', 'REPLICATED', 28, 'alpha', 10001, 'Linux-Basics-base-alpha1', 'alpha1', NULL, 7, 'class base');
INSERT INTO public.template_changes VALUES (29, '2027-01-08 15:52:11.178', 'REPLICATED', 29, 'alpha', 10100, 'Rust-base-alpha2', 'alpha2', NULL, 8, 'class base');
INSERT INTO public.template_changes VALUES (30, '2027-01-08 15:52:11.217', 'REPLICATED', 30, 'alpha', 10101, 'Rust-base-alpha1', 'alpha1', NULL, 8, 'class base');


INSERT INTO public.templates VALUES (12, 'alpine-3.20', 103, '127.0.0.2', 'beta', 'beta1', 'QEMU', 'PRESENT', false, 9002, 'alpha3', false, NULL, NULL, NULL, 'c00d9351075458b0', '5015e1234c7c0ff4', '05ece5e10755956f4650c2044f471fd6690cf3d3', 2147483648, 'ceph', true, true, NULL, 536870912, 'l26', 'linux', NULL, false, '2027-01-08 15:51:23.354', '2027-01-08 15:51:48.172', '2027-01-08 15:52:16.31', NULL, '2027-01-08 15:51:14.138', NULL, NULL, 6, 'alpha', '5015e1234c7c0ff4', 'VERIFIED', NULL, '1fe14da180e434de', '694a142c52f677d2', '{"settings":{"boot":"c71a50b860030e2b","memory":"94f8607915dff25f","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"]}', NULL, NULL, NULL);
INSERT INTO public.templates VALUES (1, 'rocky-9', 8000, '127.0.0.2', 'beta', 'beta1', 'QEMU', 'PRESENT', false, NULL, NULL, false, NULL, NULL, NULL, 'aeba0e416c7ed05e', NULL, 'f980e3ed4b3a3d32c831531ef115d6e667f5c5e8', 10737418240, 'local', false, true, 2, 2147483648, 'l26', 'gold;linux', NULL, false, '2027-01-08 15:51:07.171', '2027-01-08 15:51:09.181', '2027-01-08 15:52:16.31', NULL, NULL, NULL, NULL, NULL, NULL, 'aeba0e416c7ed05e', 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (2, 'windows-2022', 8001, '127.0.0.2', 'beta', 'beta2', 'QEMU', 'PRESENT', false, NULL, NULL, false, NULL, NULL, NULL, '8a7084ee908418d2', NULL, 'c03d18c45660632317f408cb184c27daa1770266', 42949672960, 'ceph', true, true, 4, 8589934592, 'win11', 'windows', NULL, false, '2027-01-08 15:51:07.171', '2027-01-08 15:51:09.181', '2027-01-08 15:52:16.31', NULL, NULL, NULL, NULL, NULL, NULL, '8a7084ee908418d2', 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (8, 'windows-2022-replica', 100, '127.0.0.2', 'beta', 'beta1', 'QEMU', 'PRESENT', true, 8001, 'beta2', false, NULL, NULL, NULL, 'cf40031cccf6581d', '8a7084ee908418d2', '025afbee2f377a5754c643f344837bd1e5167678', 42949672960, 'ceph', true, true, 4, 8589934592, 'win11', 'windows', NULL, false, '2027-01-08 15:51:17.282', '2027-01-08 15:51:25.683', '2027-01-08 15:52:16.31', NULL, '2027-01-08 15:51:11.971', NULL, NULL, NULL, NULL, '8a7084ee908418d2', 'VERIFIED', NULL, '2115e182f82f7c0b', 'a839511600d1981e', NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (11, 'rocky-9-replica', 101, '127.0.0.2', 'beta', 'beta2', 'QEMU', 'PRESENT', true, 8000, 'beta1', false, NULL, NULL, NULL, '8b88e6e79eea8a2f', 'aeba0e416c7ed05e', '240088fd212a8fb76a66e40883b42da33695be3c', 10737418240, 'local', false, true, 2, 2147483648, 'l26', 'gold;linux', NULL, false, '2027-01-08 15:51:23.254', '2027-01-08 15:51:25.69', '2027-01-08 15:52:16.31', NULL, '2027-01-08 15:51:12.807', NULL, NULL, NULL, NULL, 'aeba0e416c7ed05e', 'VERIFIED', NULL, '6c8f06896fe79f18', '0d6891e02b9e5971', NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (16, 'alpine-3.20-replica', 102, '127.0.0.2', 'beta', 'beta2', 'QEMU', 'PRESENT', true, 103, 'beta1', false, NULL, NULL, NULL, '5414380fa84dae20', 'c00d9351075458b0', 'c16dd6d3ef4c5d1d90471f705299edc248f31719', 2147483648, 'ceph', true, true, NULL, 536870912, 'l26', 'linux', NULL, false, '2027-01-08 15:51:34.313', '2027-01-08 15:51:35.411', '2027-01-08 15:52:16.31', NULL, '2027-01-08 15:51:30.497', NULL, NULL, NULL, NULL, '5015e1234c7c0ff4', 'VERIFIED', NULL, '25aae9737582d400', '694a142c52f677d2', NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (29, 'Rust-base-alpha2', 10100, '127.0.0.1', 'alpha', 'alpha2', 'QEMU', 'PRESENT', true, 9000, 'alpha1', true, 2, NULL, NULL, '3fc7966a650d1f75', 'c8ed499a4bd21c95', '732a57bd85f3c03c045c1d3684760f1417a8e0ca', 8589934592, 'local-lvm', false, true, 2, 2147483648, 'l26', 'gold;linux', NULL, false, '2027-01-08 15:52:11.201', '2027-01-08 15:52:13.124', '2027-01-08 15:52:16.311', NULL, '2027-01-08 15:51:14.08', NULL, NULL, NULL, NULL, 'c8ed499a4bd21c95', 'VERIFIED', NULL, 'f06fc2a64fdfe36a', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (18, 'debian-13-replica', 106, '127.0.0.1', 'alpha', 'alpha2', 'QEMU', 'PRESENT', true, 9013, 'alpha3', false, NULL, NULL, NULL, '5f4dd50784de079b', 'db3354db08d7a55b', '83b54cf8d54854fccf49ea3a83b8c4328a5c7cfe', 2147483648, 'local-lvm', false, true, 2, 2147483648, 'l26', 'linux', NULL, false, '2027-01-08 15:51:35.903', '2027-01-08 15:51:37.671', '2027-01-08 15:52:16.311', NULL, '2027-01-08 15:51:31.721', NULL, NULL, NULL, NULL, 'db3354db08d7a55b', 'VERIFIED', NULL, '51b02db962bb69c0', '5e78a3bb32c22e4e', NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (19, 'debian-12-replica', 105, '127.0.0.1', 'alpha', 'alpha3', 'QEMU', 'PRESENT', true, 9000, 'alpha1', false, NULL, NULL, NULL, '7f0adc98aacc0e7f', 'c8ed499a4bd21c95', 'b5fe42ae0f9fdbcfddab746d1292462b685f6fa5', 8589934592, 'local-lvm', false, true, 2, 2147483648, 'l26', 'gold;linux;revoked-1434350c-myn6b9gf', NULL, false, '2027-01-08 15:51:36.36', '2027-01-08 15:52:16.704', '2027-01-08 15:52:16.311', NULL, '2027-01-08 15:51:30.336', NULL, NULL, NULL, NULL, 'c8ed499a4bd21c95', 'VERIFIED', NULL, '1434350ceb5cd1e4', '7660a305fc6348ae', NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (4, 'ubuntu-24.04', 9001, '127.0.0.1', 'alpha', 'alpha2', 'QEMU', 'PRESENT', false, NULL, NULL, false, NULL, NULL, NULL, 'ab085e97e6b4caa7', NULL, '94241fd6e95830f84e0ce06a185c567a6d273326', 12884901888, 'tank', true, true, 2, 4294967296, 'l26', 'gold;linux', NULL, false, '2027-01-08 15:51:07.012', '2027-01-08 15:51:09.29', '2027-01-08 15:52:16.311', NULL, NULL, NULL, NULL, 4, NULL, 'ab085e97e6b4caa7', 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (6, 'debian-11', 9011, '127.0.0.1', 'alpha', 'alpha2', 'QEMU', 'PRESENT', false, NULL, NULL, false, NULL, NULL, NULL, '92516e4f9bbf3434', NULL, '4585c4cde66b04f0e5c9900ba6dcf4a6bac5f52e', 2147483648, 'local-lvm', false, true, 2, 2147483648, 'l26', 'linux', NULL, false, '2027-01-08 15:51:07.012', '2027-01-08 15:51:09.29', '2027-01-08 15:52:16.311', NULL, NULL, NULL, NULL, 1, NULL, '92516e4f9bbf3434', 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (7, 'debian-13', 9013, '127.0.0.1', 'alpha', 'alpha3', 'QEMU', 'PRESENT', false, NULL, NULL, false, NULL, NULL, NULL, 'db3354db08d7a55b', NULL, 'e8e7faacbf93bfe9f69fc30a16d692e9a4c37b8c', 2147483648, 'local-lvm', false, true, 2, 2147483648, 'l26', 'linux', NULL, false, '2027-01-08 15:51:07.012', '2027-01-08 15:51:09.29', '2027-01-08 15:52:16.311', NULL, NULL, NULL, NULL, 3, NULL, 'db3354db08d7a55b', 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (5, 'alpine-3.20', 9002, '127.0.0.1', 'alpha', 'alpha3', 'QEMU', 'PRESENT', false, NULL, NULL, false, NULL, NULL, NULL, '5015e1234c7c0ff4', NULL, '00fdb1273c831259e7afc22903ed53ee49cfdbbd', 2147483648, 'local-lvm', false, true, NULL, 536870912, 'l26', 'linux', NULL, false, '2027-01-08 15:51:07.012', '2027-01-08 15:51:09.29', '2027-01-08 15:52:16.311', NULL, NULL, NULL, NULL, 6, NULL, '5015e1234c7c0ff4', 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (3, 'debian-12', 9000, '127.0.0.1', 'alpha', 'alpha1', 'QEMU', 'PRESENT', false, NULL, NULL, false, NULL, NULL, NULL, 'c8ed499a4bd21c95', NULL, '04494f282511c14c863b4ca0fbbf4b6784ee03dc', 8589934592, 'local-lvm', false, true, 2, 2147483648, 'l26', 'gold;linux;revoked-c8ed499a-myn6b9gf', NULL, false, '2027-01-08 15:51:07.012', '2027-01-08 15:52:16.715', '2027-01-08 15:52:16.311', NULL, NULL, NULL, NULL, 2, NULL, 'c8ed499a4bd21c95', 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (23, 'cloud-debian-20270108.1', 111, '127.0.0.2', 'beta', 'beta1', 'QEMU', 'PRESENT', false, 110, 'alpha1', false, NULL, NULL, NULL, '5ff663bd40ea5c02', '59a02668f91580ac', '0b963f3646c84e953a1c63573a9324929ecdf57d', 2147483648, 'ceph', true, true, 2, 2147483648, 'l26', '', NULL, false, '2027-01-08 15:51:50.699', '2027-01-08 15:52:17.275', '2027-01-08 15:52:16.31', NULL, '2027-01-08 15:51:48.406', NULL, '2027-01-08 16:22:08', 5, 'alpha', '59a02668f91580ac', 'VERIFIED', NULL, 'e34f6fe21b8f3bd7', '2930b6643c082a89', '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"]}', NULL, NULL, NULL);
INSERT INTO public.templates VALUES (14, 'ubuntu-24.04-replica', 102, '127.0.0.1', 'alpha', 'alpha3', 'QEMU', 'PRESENT', true, 9001, 'alpha2', false, NULL, NULL, NULL, 'db0189e01cf1a311', 'ab085e97e6b4caa7', 'cfdc7c8b457ec38c0af7473de0555ddaabd63dde', 12884901888, 'tank', true, true, 2, 4294967296, 'l26', 'gold;linux', NULL, false, '2027-01-08 15:51:29.544', '2027-01-08 15:51:37.655', '2027-01-08 15:52:16.311', NULL, '2027-01-08 15:51:13.124', NULL, NULL, NULL, NULL, 'ab085e97e6b4caa7', 'VERIFIED', NULL, 'fc44297f4954d57c', 'da9900affd8c5d5a', NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (13, 'debian-11-replica', 103, '127.0.0.1', 'alpha', 'alpha1', 'QEMU', 'PRESENT', true, 9011, 'alpha2', false, NULL, NULL, NULL, '7c1935fa5be6d3b4', '92516e4f9bbf3434', 'f01dda86f6d8a7b5a78702988d369820a9d4ee9e', 2147483648, 'local-lvm', false, true, 2, 2147483648, 'l26', 'linux', NULL, false, '2027-01-08 15:51:28.397', '2027-01-08 15:51:37.66', '2027-01-08 15:52:16.311', NULL, '2027-01-08 15:51:19.47', NULL, NULL, NULL, NULL, '92516e4f9bbf3434', 'VERIFIED', NULL, '5a45a1544a16308c', '5e78a3bb32c22e4e', NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (15, 'alpine-3.20-replica', 104, '127.0.0.1', 'alpha', 'alpha2', 'QEMU', 'PRESENT', true, 9002, 'alpha3', false, NULL, NULL, NULL, 'c0df718b0b2ae02b', '5015e1234c7c0ff4', 'd2b269e019308b9ee866ead802542d86ecdd2320', 2147483648, 'local-lvm', false, true, NULL, 536870912, 'l26', 'linux', NULL, false, '2027-01-08 15:51:30.765', '2027-01-08 15:51:37.665', '2027-01-08 15:52:16.311', NULL, '2027-01-08 15:51:24.981', NULL, NULL, NULL, NULL, '5015e1234c7c0ff4', 'VERIFIED', NULL, '483292c1312e97e5', '694a142c52f677d2', NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (25, 'cloud-debian-20270108.1-replica', 104, '127.0.0.2', 'beta', 'beta2', 'QEMU', 'PRESENT', true, 111, 'beta1', false, NULL, NULL, NULL, '9d9ba7e62bea5d9a', '5ff663bd40ea5c02', '91efba99233cb1d6018de90c80cbd373d209ba87', 2147483648, 'ceph', true, true, 2, 2147483648, 'l26', '', NULL, false, '2027-01-08 15:51:54.614', '2027-01-08 15:51:54.811', '2027-01-08 15:52:16.31', NULL, '2027-01-08 15:51:52.826', NULL, '2027-01-08 16:22:08', NULL, NULL, '59a02668f91580ac', 'VERIFIED', NULL, '832686bf27cf1b3e', '2930b6643c082a89', NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (9, 'ubuntu-24.04-replica', 100, '127.0.0.1', 'alpha', 'alpha1', 'QEMU', 'PRESENT', true, 9001, 'alpha2', false, NULL, NULL, NULL, 'ab4eab1aad28b308', 'ab085e97e6b4caa7', 'ded9755677ad3843e34cfa046c51eb6b9039fdaf', 12884901888, 'tank', true, true, 2, 4294967296, 'l26', 'gold;linux', NULL, false, '2027-01-08 15:51:18.704', '2027-01-08 15:51:37.65', '2027-01-08 15:52:16.311', NULL, '2027-01-08 15:51:13.124', NULL, NULL, NULL, NULL, 'ab085e97e6b4caa7', 'VERIFIED', NULL, 'ffb1454a48009de6', 'da9900affd8c5d5a', NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (17, 'alpine-3.20-replica', 107, '127.0.0.1', 'alpha', 'alpha1', 'QEMU', 'PRESENT', true, 9002, 'alpha3', false, NULL, NULL, NULL, 'f321db7bce46430c', '5015e1234c7c0ff4', 'cc7925265d5648b0400b47ffc094cf05758b7256', 2147483648, 'local-lvm', false, true, NULL, 536870912, 'l26', 'linux', NULL, false, '2027-01-08 15:51:35.68', '2027-01-08 15:51:37.674', '2027-01-08 15:52:16.311', NULL, '2027-01-08 15:51:24.981', NULL, NULL, NULL, NULL, '5015e1234c7c0ff4', 'VERIFIED', NULL, '1fd91cb5683c2ce6', '694a142c52f677d2', NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (22, 'cloud-debian-20270108.1', 110, '127.0.0.1', 'alpha', 'alpha1', 'QEMU', 'PRESENT', false, NULL, NULL, false, NULL, NULL, NULL, '59a02668f91580ac', NULL, '408221de3da247d349cce51f5637404614103e45', 2147483648, 'tank', true, true, 2, 2147483648, 'l26', '', NULL, false, '2027-01-08 15:51:45.808', '2027-01-08 15:51:47.113', '2027-01-08 15:52:16.311', NULL, NULL, NULL, '2027-01-08 16:22:08', 5, NULL, '59a02668f91580ac', 'VERIFIED', NULL, '0aaa76187ccab98e', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (24, 'cloud-debian-20270108.1-replica', 111, '127.0.0.1', 'alpha', 'alpha2', 'QEMU', 'PRESENT', true, 110, 'alpha1', false, NULL, NULL, NULL, '0d32babb1b1aade3', '59a02668f91580ac', 'ac3009047b327ddbaa6cc79a971dbe93bd62de1d', 2147483648, 'tank', true, true, 2, 2147483648, 'l26', '', NULL, false, '2027-01-08 15:51:53.679', '2027-01-08 15:51:55.948', '2027-01-08 15:52:16.311', NULL, '2027-01-08 15:51:51.076', NULL, '2027-01-08 16:22:08', NULL, NULL, '59a02668f91580ac', 'VERIFIED', NULL, '017dacba9117a285', '2930b6643c082a89', NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (10, 'debian-12-replica', 101, '127.0.0.1', 'alpha', 'alpha2', 'QEMU', 'PRESENT', true, 9000, 'alpha1', false, NULL, NULL, NULL, 'c30ef649df2fef81', 'c8ed499a4bd21c95', '7c0843ad2a266d61a636ae42ee87a960caf0768c', 8589934592, 'local-lvm', false, true, 2, 2147483648, 'l26', 'gold;linux;revoked-5210307b-myn6b9gf', NULL, false, '2027-01-08 15:51:22.813', '2027-01-08 15:52:16.7', '2027-01-08 15:52:16.311', NULL, '2027-01-08 15:51:14.08', NULL, NULL, NULL, NULL, 'c8ed499a4bd21c95', 'VERIFIED', NULL, '5210307bc42503f0', '7660a305fc6348ae', NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (30, 'Rust-base-alpha1', 10101, '127.0.0.1', 'alpha', 'alpha1', 'QEMU', 'PRESENT', true, 9000, 'alpha1', true, 2, NULL, NULL, '6a06957d5d21ccf1', 'c8ed499a4bd21c95', '1689bd9a8836be4b12852a8481777d90f108d185', 8589934592, 'local-lvm', false, true, 2, 2147483648, 'l26', 'gold;linux', NULL, false, '2027-01-08 15:52:11.243', '2027-01-08 15:52:13.127', '2027-01-08 15:52:16.311', NULL, '2027-01-08 15:52:10.45', NULL, NULL, NULL, NULL, 'c8ed499a4bd21c95', 'VERIFIED', NULL, 'c1ba7aee35bb1e61', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (27, 'Linux-Basics-base-alpha2', 10000, '127.0.0.1', 'alpha', 'alpha2', 'QEMU', 'PRESENT', true, 9000, 'alpha1', true, 1, NULL, NULL, '7178a4cc735226f0', 'c8ed499a4bd21c95', '64c8d79317443db9cc8e0a959aa5618d714a6627', 8589934592, 'local-lvm', false, true, 2, 2147483648, 'l26', 'gold;linux', NULL, false, '2027-01-08 15:52:01.588', '2027-01-08 15:52:09.21', '2027-01-08 15:52:16.311', NULL, '2027-01-08 15:51:14.08', NULL, NULL, NULL, NULL, 'c8ed499a4bd21c95', 'VERIFIED', NULL, 'a274589b80214c71', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (20, 'debian-13-replica', 108, '127.0.0.1', 'alpha', 'alpha1', 'QEMU', 'PRESENT', true, 9013, 'alpha3', false, NULL, NULL, NULL, 'ca755b1340a279e7', 'db3354db08d7a55b', '3207e8f7b8340d5a63bbe452338ff3b27a3bc30b', 2147483648, 'local-lvm', false, true, 2, 2147483648, 'l26', 'linux', NULL, false, '2027-01-08 15:51:37.467', '2027-01-08 15:51:37.676', '2027-01-08 15:52:16.311', NULL, '2027-01-08 15:51:31.721', NULL, NULL, NULL, NULL, 'db3354db08d7a55b', 'VERIFIED', NULL, 'd414424878558e38', '5e78a3bb32c22e4e', NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (21, 'debian-11-replica', 109, '127.0.0.1', 'alpha', 'alpha3', 'QEMU', 'PRESENT', true, 9011, 'alpha2', false, NULL, NULL, NULL, '1ef6378c37217f48', '92516e4f9bbf3434', '8739575038c718b64a6b8a19468d36507506e462', 2147483648, 'local-lvm', false, true, 2, 2147483648, 'l26', 'linux', NULL, false, '2027-01-08 15:51:37.494', '2027-01-08 15:51:37.678', '2027-01-08 15:52:16.311', NULL, '2027-01-08 15:51:19.47', NULL, NULL, NULL, NULL, '92516e4f9bbf3434', 'VERIFIED', NULL, 'e3042c733ef55313', '5e78a3bb32c22e4e', NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (26, 'cloud-debian-20270108.1-replica', 112, '127.0.0.1', 'alpha', 'alpha3', 'QEMU', 'PRESENT', true, 110, 'alpha1', false, NULL, NULL, NULL, 'be277570ac4e09ed', '59a02668f91580ac', '5be8c2d4f4cbd224b2f4c24fbd27aa1ac726e330', 2147483648, 'tank', true, true, 2, 2147483648, 'l26', '', NULL, false, '2027-01-08 15:51:55.649', '2027-01-08 15:51:55.952', '2027-01-08 15:52:16.311', NULL, '2027-01-08 15:51:53.901', NULL, '2027-01-08 16:22:08', NULL, NULL, '59a02668f91580ac', 'VERIFIED', NULL, '83adac820df5978b', '2930b6643c082a89', NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (28, 'Linux-Basics-base-alpha1', 10001, '127.0.0.1', 'alpha', 'alpha1', 'QEMU', 'PRESENT', true, 9000, 'alpha1', true, 1, NULL, NULL, '5b3bbff048612a6e', 'c8ed499a4bd21c95', 'c609cf13f1dce976e572da6bab6aaba0e6cc3dc9', 8589934592, 'local-lvm', false, true, 2, 2147483648, 'l26', 'gold;linux', NULL, false, '2027-01-08 15:52:01.844', '2027-01-08 15:52:09.259', '2027-01-08 15:52:16.311', NULL, '2027-01-08 15:52:00.036', NULL, NULL, NULL, NULL, 'c8ed499a4bd21c95', 'VERIFIED', NULL, 'adb03f15feb0aeeb', NULL, NULL, NULL, NULL, NULL);


INSERT INTO public.webhook_deliveries VALUES (1, 1, 29, 1, NULL, '2027-01-08 15:52:11.749', NULL, 200, NULL, '2027-01-08 15:52:11.71', 0);
INSERT INTO public.webhook_deliveries VALUES (2, 1, 30, 1, NULL, '2027-01-08 15:52:11.772', NULL, 200, NULL, '2027-01-08 15:52:11.71', 0);
INSERT INTO public.webhook_deliveries VALUES (4, 1, 0, 0, NULL, NULL, NULL, NULL, NULL, '2027-01-08 15:52:13.795', 28);
INSERT INTO public.webhook_deliveries VALUES (5, 1, 0, 0, NULL, NULL, NULL, NULL, NULL, '2027-01-08 15:52:15.844', 29);
INSERT INTO public.webhook_deliveries VALUES (6, 1, 0, 0, NULL, NULL, NULL, NULL, NULL, '2027-01-08 15:52:17.864', 30);
INSERT INTO public.webhook_deliveries VALUES (7, 1, 0, 0, NULL, NULL, NULL, NULL, NULL, '2027-01-08 15:52:17.864', 31);
INSERT INTO public.webhook_deliveries VALUES (3, 1, 0, 2, '2027-01-08 15:52:26.683', NULL, NULL, 503, 'The receiver returned HTTP 503.', '2027-01-08 15:52:13.795', 27);


INSERT INTO public.webhooks VALUES (1, 'http://127.0.0.1:40553/', 'sealed:v1:7d4cf1a13cda:LFR7AjcAYVt7LEjvNWTWunDHTpgB1rtW2c7g5zXwKBTzQVeAGYYRIT2aPzFH5d3OnMLvXmVkJul36VBJmHk', '', NULL, true, 30, '2027-01-08 15:52:07.636', '2027-01-08 15:52:07.643', 31, '', 'JSON');


SELECT pg_catalog.setval('public.api_tokens_id_seq', 1, true);


SELECT pg_catalog.setval('public.audit_events_id_seq', 10, true);


SELECT pg_catalog.setval('public.channel_moves_id_seq', 7, true);


SELECT pg_catalog.setval('public.class_machines_id_seq', 10, true);


SELECT pg_catalog.setval('public.classes_id_seq', 2, true);


SELECT pg_catalog.setval('public.families_id_seq', 4, true);


SELECT pg_catalog.setval('public.family_channels_id_seq', 7, true);


SELECT pg_catalog.setval('public.family_versions_id_seq', 6, true);


SELECT pg_catalog.setval('public.hub_events_id_seq', 31, true);


SELECT pg_catalog.setval('public.image_builds_id_seq', 1, true);


SELECT pg_catalog.setval('public.loose_guests_id_seq', 1, false);


SELECT pg_catalog.setval('public.nodes_id_seq', 6, true);


SELECT pg_catalog.setval('public.replication_runs_id_seq', 10, true);


SELECT pg_catalog.setval('public.replication_steps_id_seq', 33, true);


SELECT pg_catalog.setval('public.storages_id_seq', 18, true);


SELECT pg_catalog.setval('public.template_changes_id_seq', 30, true);


SELECT pg_catalog.setval('public.templates_id_seq', 30, true);


SELECT pg_catalog.setval('public.webhook_deliveries_id_seq', 7, true);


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


ALTER TABLE ONLY public.image_builds
    ADD CONSTRAINT image_builds_pkey PRIMARY KEY (id);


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


ALTER TABLE ONLY public.pending_removals
    ADD CONSTRAINT pending_removals_pkey PRIMARY KEY (cluster_id, vmid);


ALTER TABLE ONLY public.plan_verdicts
    ADD CONSTRAINT plan_verdicts_pkey PRIMARY KEY (cluster_id, source_vmid, node);


ALTER TABLE ONLY public.recovery_states
    ADD CONSTRAINT recovery_states_pkey PRIMARY KEY (cluster_id);


ALTER TABLE ONLY public.replication_policies
    ADD CONSTRAINT replication_policies_pkey PRIMARY KEY (cluster_id);


ALTER TABLE ONLY public.replication_runs
    ADD CONSTRAINT replication_runs_pkey PRIMARY KEY (id);


ALTER TABLE ONLY public.replication_steps
    ADD CONSTRAINT replication_steps_pkey PRIMARY KEY (id);


ALTER TABLE ONLY public.revoked_sessions
    ADD CONSTRAINT revoked_sessions_pkey PRIMARY KEY (id);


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


CREATE INDEX image_builds_family_idx ON public.image_builds USING btree (family);


CREATE INDEX image_builds_run_id_idx ON public.image_builds USING btree (run_id);


CREATE UNIQUE INDEX image_builds_token_key ON public.image_builds USING btree (token);


CREATE INDEX loose_guests_class_id_idx ON public.loose_guests USING btree (class_id);


CREATE UNIQUE INDEX loose_guests_cluster_id_vmid_key ON public.loose_guests USING btree (cluster_id, vmid);


CREATE UNIQUE INDEX nodes_cluster_id_name_key ON public.nodes USING btree (cluster_id, name);


CREATE INDEX replication_runs_class_id_idx ON public.replication_runs USING btree (class_id);


CREATE INDEX replication_runs_cluster_id_status_idx ON public.replication_runs USING btree (cluster_id, status);


CREATE INDEX replication_runs_family_idx ON public.replication_runs USING btree (family);


CREATE UNIQUE INDEX replication_runs_idempotency_key_key ON public.replication_runs USING btree (idempotency_key);


CREATE INDEX replication_steps_cluster_id_phase_idx ON public.replication_steps USING btree (cluster_id, phase);


CREATE INDEX replication_steps_cluster_id_source_vmid_target_node_idx ON public.replication_steps USING btree (cluster_id, source_vmid, target_node);


CREATE INDEX replication_steps_remote_cluster_id_idx ON public.replication_steps USING btree (remote_cluster_id);


CREATE INDEX replication_steps_run_id_idx ON public.replication_steps USING btree (run_id);


CREATE UNIQUE INDEX replication_steps_token_key ON public.replication_steps USING btree (token);


CREATE UNIQUE INDEX storages_cluster_id_node_name_key ON public.storages USING btree (cluster_id, node, name);


CREATE INDEX template_changes_at_idx ON public.template_changes USING btree (at);


CREATE INDEX template_changes_template_id_idx ON public.template_changes USING btree (template_id);


CREATE INDEX templates_build_id_version_id_idx ON public.templates USING btree (build_id, version_id);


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


CREATE TRIGGER noted_clusters_cluster_update AFTER UPDATE ON public.clusters FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.name IS DISTINCT FROM new.name) OR (old.host IS DISTINCT FROM new.host) OR (old.port IS DISTINCT FROM new.port) OR (old.configured IS DISTINCT FROM new.configured) OR (old.pve_name IS DISTINCT FROM new.pve_name) OR (old.version IS DISTINCT FROM new.version) OR (old.quorate IS DISTINCT FROM new.quorate) OR (old.paused IS DISTINCT FROM new.paused) OR (old.last_scan_started_at IS DISTINCT FROM new.last_scan_started_at) OR (old.last_scan_at IS DISTINCT FROM new.last_scan_at) OR (old.last_error_at IS DISTINCT FROM new.last_error_at) OR (old.last_error_code IS DISTINCT FROM new.last_error_code) OR (old.last_error_message IS DISTINCT FROM new.last_error_message) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.paused_at IS DISTINCT FROM new.paused_at) OR (old.status IS DISTINCT FROM new.status) OR (old.status_since IS DISTINCT FROM new.status_since) OR (old.measures IS DISTINCT FROM new.measures) OR (old.certificate_expires_at IS DISTINCT FROM new.certificate_expires_at) OR (old.paused_by IS DISTINCT FROM new.paused_by) OR (old.identity IS DISTINCT FROM new.identity) OR (old.trust IS DISTINCT FROM new.trust) OR (old.plan_findings IS DISTINCT FROM new.plan_findings) OR (old.first_use IS DISTINCT FROM new.first_use))) EXECUTE FUNCTION public.noted_clusters_cluster();


CREATE TRIGGER noted_clusters_placements_rows AFTER INSERT OR DELETE ON public.clusters FOR EACH ROW EXECUTE FUNCTION public.noted_clusters_placements();


CREATE TRIGGER noted_clusters_placements_update AFTER UPDATE ON public.clusters FOR EACH ROW WHEN ((old.status IS DISTINCT FROM new.status)) EXECUTE FUNCTION public.noted_clusters_placements();


CREATE TRIGGER noted_families_family_rows AFTER INSERT OR DELETE ON public.families FOR EACH ROW EXECUTE FUNCTION public.noted_families_family();


CREATE TRIGGER noted_families_family_update AFTER UPDATE ON public.families FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.name IS DISTINCT FROM new.name) OR (old.spec IS DISTINCT FROM new.spec) OR (old.from_file IS DISTINCT FROM new.from_file) OR (old.place IS DISTINCT FROM new.place) OR (old.remarks IS DISTINCT FROM new.remarks) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.dormant IS DISTINCT FROM new.dormant))) EXECUTE FUNCTION public.noted_families_family();


CREATE TRIGGER noted_family_channels_family_rows AFTER INSERT OR DELETE ON public.family_channels FOR EACH ROW EXECUTE FUNCTION public.noted_family_channels_family();


CREATE TRIGGER noted_family_channels_family_update AFTER UPDATE ON public.family_channels FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.family_id IS DISTINCT FROM new.family_id) OR (old.name IS DISTINCT FROM new.name) OR (old.version_id IS DISTINCT FROM new.version_id) OR (old.moved_at IS DISTINCT FROM new.moved_at))) EXECUTE FUNCTION public.noted_family_channels_family();


CREATE TRIGGER noted_family_versions_family_rows AFTER INSERT OR DELETE ON public.family_versions FOR EACH ROW EXECUTE FUNCTION public.noted_family_versions_family();


CREATE TRIGGER noted_family_versions_family_update AFTER UPDATE ON public.family_versions FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.family_id IS DISTINCT FROM new.family_id) OR (old.name IS DISTINCT FROM new.name) OR (old.appeared_at IS DISTINCT FROM new.appeared_at) OR (old.ready_since IS DISTINCT FROM new.ready_since) OR (old.retired_at IS DISTINCT FROM new.retired_at) OR (old.revoked_from IS DISTINCT FROM new.revoked_from) OR (old.revoked_reason IS DISTINCT FROM new.revoked_reason) OR (old.revoked_by IS DISTINCT FROM new.revoked_by) OR (old.builds IS DISTINCT FROM new.builds) OR (old.revokes_later IS DISTINCT FROM new.revokes_later) OR (old.unrevoked_at IS DISTINCT FROM new.unrevoked_at) OR (old.kept_by_rules IS DISTINCT FROM new.kept_by_rules) OR (old.revoked_by_admin IS DISTINCT FROM new.revoked_by_admin))) EXECUTE FUNCTION public.noted_family_versions_family();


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


CREATE TRIGGER noted_replication_runs_replicationrun_update AFTER UPDATE ON public.replication_runs FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.kind IS DISTINCT FROM new.kind) OR (old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.trigger IS DISTINCT FROM new.trigger) OR (old.status IS DISTINCT FROM new.status) OR (old.outcome IS DISTINCT FROM new.outcome) OR (old.request IS DISTINCT FROM new.request) OR (old.class_id IS DISTINCT FROM new.class_id) OR (old.idempotency_key IS DISTINCT FROM new.idempotency_key) OR (old.steps_total IS DISTINCT FROM new.steps_total) OR (old.steps_done IS DISTINCT FROM new.steps_done) OR (old.steps_failed IS DISTINCT FROM new.steps_failed) OR (old.bytes_total IS DISTINCT FROM new.bytes_total) OR (old.bytes_done IS DISTINCT FROM new.bytes_done) OR (old.error_code IS DISTINCT FROM new.error_code) OR (old.error_message IS DISTINCT FROM new.error_message) OR (old.cancel_requested_at IS DISTINCT FROM new.cancel_requested_at) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.started_at IS DISTINCT FROM new.started_at) OR (old.finished_at IS DISTINCT FROM new.finished_at) OR (old.bytes_per_second IS DISTINCT FROM new.bytes_per_second) OR (old.progress_at IS DISTINCT FROM new.progress_at) OR (old.overlap_bytes IS DISTINCT FROM new.overlap_bytes) OR (old.family IS DISTINCT FROM new.family))) EXECUTE FUNCTION public.noted_replication_runs_replicationrun();


CREATE TRIGGER noted_replication_steps_replicationstep_rows AFTER INSERT OR DELETE ON public.replication_steps FOR EACH ROW EXECUTE FUNCTION public.noted_replication_steps_replicationstep();


CREATE TRIGGER noted_replication_steps_replicationstep_update AFTER UPDATE ON public.replication_steps FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.run_id IS DISTINCT FROM new.run_id) OR (old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.kind IS DISTINCT FROM new.kind) OR (old.guest_kind IS DISTINCT FROM new.guest_kind) OR (old.phase IS DISTINCT FROM new.phase) OR (old.source_vmid IS DISTINCT FROM new.source_vmid) OR (old.source_node IS DISTINCT FROM new.source_node) OR (old.source_generation IS DISTINCT FROM new.source_generation) OR (old.copy_vmid IS DISTINCT FROM new.copy_vmid) OR (old.copy_node IS DISTINCT FROM new.copy_node) OR (old.target_node IS DISTINCT FROM new.target_node) OR (old.target_storage IS DISTINCT FROM new.target_storage) OR (old.way IS DISTINCT FROM new.way) OR (old.name IS DISTINCT FROM new.name) OR (old.vmid IS DISTINCT FROM new.vmid) OR (old.token IS DISTINCT FROM new.token) OR (old.upid IS DISTINCT FROM new.upid) OR (old.class_id IS DISTINCT FROM new.class_id) OR (old.replaces_vmid IS DISTINCT FROM new.replaces_vmid) OR (old.parameters IS DISTINCT FROM new.parameters) OR (old.attempts IS DISTINCT FROM new.attempts) OR (old.not_before IS DISTINCT FROM new.not_before) OR (old.bytes_total IS DISTINCT FROM new.bytes_total) OR (old.bytes_done IS DISTINCT FROM new.bytes_done) OR (old.error_code IS DISTINCT FROM new.error_code) OR (old.error_message IS DISTINCT FROM new.error_message) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.started_at IS DISTINCT FROM new.started_at) OR (old.finished_at IS DISTINCT FROM new.finished_at) OR (old.basis IS DISTINCT FROM new.basis) OR (old.refused_at IS DISTINCT FROM new.refused_at) OR (old.bytes_per_second IS DISTINCT FROM new.bytes_per_second) OR (old.progress_at IS DISTINCT FROM new.progress_at) OR (old.error_detail IS DISTINCT FROM new.error_detail) OR (old.remote_cluster_id IS DISTINCT FROM new.remote_cluster_id) OR (old.remote_node IS DISTINCT FROM new.remote_node) OR (old.remote_upid IS DISTINCT FROM new.remote_upid) OR (old.remote_vmid IS DISTINCT FROM new.remote_vmid))) EXECUTE FUNCTION public.noted_replication_steps_replicationstep();


CREATE TRIGGER noted_still_rows AFTER INSERT OR DELETE ON public.replication_runs FOR EACH ROW EXECUTE FUNCTION public.noted_tables('replication_runs/still');


CREATE TRIGGER noted_still_rows AFTER INSERT OR DELETE ON public.replication_steps FOR EACH ROW EXECUTE FUNCTION public.noted_tables('replication_steps/still');


CREATE TRIGGER noted_still_update AFTER UPDATE ON public.replication_runs FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.kind IS DISTINCT FROM new.kind) OR (old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.trigger IS DISTINCT FROM new.trigger) OR (old.status IS DISTINCT FROM new.status) OR (old.outcome IS DISTINCT FROM new.outcome) OR (old.request IS DISTINCT FROM new.request) OR (old.class_id IS DISTINCT FROM new.class_id) OR (old.idempotency_key IS DISTINCT FROM new.idempotency_key) OR (old.steps_total IS DISTINCT FROM new.steps_total) OR (old.steps_done IS DISTINCT FROM new.steps_done) OR (old.steps_failed IS DISTINCT FROM new.steps_failed) OR (old.bytes_total IS DISTINCT FROM new.bytes_total) OR (old.error_code IS DISTINCT FROM new.error_code) OR (old.error_message IS DISTINCT FROM new.error_message) OR (old.cancel_requested_at IS DISTINCT FROM new.cancel_requested_at) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.started_at IS DISTINCT FROM new.started_at) OR (old.finished_at IS DISTINCT FROM new.finished_at) OR (old.overlap_bytes IS DISTINCT FROM new.overlap_bytes) OR (old.family IS DISTINCT FROM new.family))) EXECUTE FUNCTION public.noted_tables('replication_runs/still');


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


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.image_builds FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.leases FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.leaving_originals FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.link_states FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.loose_guests FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.nodes FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.pending_removals FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.plan_verdicts FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.recovery_states FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.replication_policies FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.replication_runs FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.replication_steps FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.revoked_sessions FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.servers FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.storages FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.template_changes FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.templates FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.version_clones FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.webhook_deliveries FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.webhooks FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_template_changes_templatechange_rows AFTER INSERT OR DELETE ON public.template_changes FOR EACH ROW EXECUTE FUNCTION public.noted_template_changes_templatechange();


CREATE TRIGGER noted_templates_template_rows AFTER INSERT OR DELETE ON public.templates FOR EACH ROW EXECUTE FUNCTION public.noted_templates_template();


CREATE TRIGGER noted_templates_template_update AFTER UPDATE ON public.templates FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.name IS DISTINCT FROM new.name) OR (old.proxmox_vmid IS DISTINCT FROM new.proxmox_vmid) OR (old.cluster_ip IS DISTINCT FROM new.cluster_ip) OR (old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.node IS DISTINCT FROM new.node) OR (old.kind IS DISTINCT FROM new.kind) OR (old.state IS DISTINCT FROM new.state) OR (old.is_replica IS DISTINCT FROM new.is_replica) OR (old.source_vmid IS DISTINCT FROM new.source_vmid) OR (old.source_node IS DISTINCT FROM new.source_node) OR (old.is_class_template IS DISTINCT FROM new.is_class_template) OR (old.class_id IS DISTINCT FROM new.class_id) OR (old.original_template_id IS DISTINCT FROM new.original_template_id) OR (old.created_by IS DISTINCT FROM new.created_by) OR (old.generation IS DISTINCT FROM new.generation) OR (old.source_generation IS DISTINCT FROM new.source_generation) OR (old.config_digest IS DISTINCT FROM new.config_digest) OR (old.disk_bytes IS DISTINCT FROM new.disk_bytes) OR (old.storage_names IS DISTINCT FROM new.storage_names) OR (old.on_shared_storage IS DISTINCT FROM new.on_shared_storage) OR (old.linked_clones IS DISTINCT FROM new.linked_clones) OR (old.cores IS DISTINCT FROM new.cores) OR (old.memory_bytes IS DISTINCT FROM new.memory_bytes) OR (old.os_type IS DISTINCT FROM new.os_type) OR (old.tags IS DISTINCT FROM new.tags) OR (old.pool IS DISTINCT FROM new.pool) OR (old.imported IS DISTINCT FROM new.imported) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.missing_since IS DISTINCT FROM new.missing_since) OR (old.copied_at IS DISTINCT FROM new.copied_at) OR (old.reopened_at IS DISTINCT FROM new.reopened_at) OR (old.built_at IS DISTINCT FROM new.built_at) OR (old.version_id IS DISTINCT FROM new.version_id) OR (old.source_cluster_id IS DISTINCT FROM new.source_cluster_id) OR (old.build_id IS DISTINCT FROM new.build_id) OR (old.integrity IS DISTINCT FROM new.integrity) OR (old.integrity_detail IS DISTINCT FROM new.integrity_detail) OR (old.machine_id IS DISTINCT FROM new.machine_id) OR (old.settings_baseline IS DISTINCT FROM new.settings_baseline) OR (old.origin_settings IS DISTINCT FROM new.origin_settings) OR (old.visible_digest IS DISTINCT FROM new.visible_digest) OR (old.password_changed_at IS DISTINCT FROM new.password_changed_at) OR (old.disk_created_at IS DISTINCT FROM new.disk_created_at))) EXECUTE FUNCTION public.noted_templates_template();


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


ALTER TABLE ONLY public.image_builds
    ADD CONSTRAINT image_builds_run_id_fkey FOREIGN KEY (run_id) REFERENCES public.replication_runs(id) ON UPDATE CASCADE ON DELETE SET NULL;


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


