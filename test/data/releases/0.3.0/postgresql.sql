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
    'ADMIN',
    'TEACHER'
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
    'CHANNEL_MOVED',
    'PROBLEM_OPENED',
    'PROBLEM_RESOLVED'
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


CREATE TYPE public."ProblemSeverity" AS ENUM (
    'ERROR',
    'WARNING',
    'INFO'
);


CREATE TYPE public."RunKind" AS ENUM (
    'REPLICATION',
    'REMOVAL',
    'CLASS_DEPLOY',
    'CLASS_STUDENTS',
    'CLASS_RESET',
    'CLASS_DELETE',
    'BUILD',
    'CLASS_PUBLISH'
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
    'MISSING',
    'ORPHANED',
    'OUTDATED',
    'PRESENT'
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
    BEGIN PERFORM pg_notify('template_hub', 'write/' || TG_TABLE_NAME); RETURN NULL; END $$;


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
    CREATE OR REPLACE TRIGGER "noted_templates_template_update" AFTER UPDATE ON "templates" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."proxmox_vmid" IS DISTINCT FROM NEW."proxmox_vmid" OR OLD."cluster_ip" IS DISTINCT FROM NEW."cluster_ip" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."node" IS DISTINCT FROM NEW."node" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."state" IS DISTINCT FROM NEW."state" OR OLD."is_replica" IS DISTINCT FROM NEW."is_replica" OR OLD."source_vmid" IS DISTINCT FROM NEW."source_vmid" OR OLD."source_node" IS DISTINCT FROM NEW."source_node" OR OLD."is_class_template" IS DISTINCT FROM NEW."is_class_template" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."original_template_id" IS DISTINCT FROM NEW."original_template_id" OR OLD."created_by" IS DISTINCT FROM NEW."created_by" OR OLD."generation" IS DISTINCT FROM NEW."generation" OR OLD."source_generation" IS DISTINCT FROM NEW."source_generation" OR OLD."config_digest" IS DISTINCT FROM NEW."config_digest" OR OLD."disk_bytes" IS DISTINCT FROM NEW."disk_bytes" OR OLD."storage_names" IS DISTINCT FROM NEW."storage_names" OR OLD."on_shared_storage" IS DISTINCT FROM NEW."on_shared_storage" OR OLD."linked_clones" IS DISTINCT FROM NEW."linked_clones" OR OLD."cores" IS DISTINCT FROM NEW."cores" OR OLD."memory_bytes" IS DISTINCT FROM NEW."memory_bytes" OR OLD."os_type" IS DISTINCT FROM NEW."os_type" OR OLD."tags" IS DISTINCT FROM NEW."tags" OR OLD."pool" IS DISTINCT FROM NEW."pool" OR OLD."imported" IS DISTINCT FROM NEW."imported" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."missing_since" IS DISTINCT FROM NEW."missing_since" OR OLD."copied_at" IS DISTINCT FROM NEW."copied_at" OR OLD."reopened_at" IS DISTINCT FROM NEW."reopened_at" OR OLD."built_at" IS DISTINCT FROM NEW."built_at" OR OLD."version_id" IS DISTINCT FROM NEW."version_id" OR OLD."source_cluster_id" IS DISTINCT FROM NEW."source_cluster_id" OR OLD."build_id" IS DISTINCT FROM NEW."build_id" OR OLD."integrity" IS DISTINCT FROM NEW."integrity" OR OLD."integrity_detail" IS DISTINCT FROM NEW."integrity_detail" OR OLD."machine_id" IS DISTINCT FROM NEW."machine_id" OR OLD."settings_baseline" IS DISTINCT FROM NEW."settings_baseline" OR OLD."origin_settings" IS DISTINCT FROM NEW."origin_settings" OR OLD."visible_digest" IS DISTINCT FROM NEW."visible_digest" OR OLD."password_changed_at" IS DISTINCT FROM NEW."password_changed_at" OR OLD."disk_created_at" IS DISTINCT FROM NEW."disk_created_at" OR OLD."assigned_name" IS DISTINCT FROM NEW."assigned_name") EXECUTE FUNCTION "noted_templates_template"();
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
    CREATE OR REPLACE TRIGGER "noted_clusters_cluster_update" AFTER UPDATE ON "clusters" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."host" IS DISTINCT FROM NEW."host" OR OLD."port" IS DISTINCT FROM NEW."port" OR OLD."configured" IS DISTINCT FROM NEW."configured" OR OLD."pve_name" IS DISTINCT FROM NEW."pve_name" OR OLD."version" IS DISTINCT FROM NEW."version" OR OLD."quorate" IS DISTINCT FROM NEW."quorate" OR OLD."paused" IS DISTINCT FROM NEW."paused" OR OLD."last_scan_started_at" IS DISTINCT FROM NEW."last_scan_started_at" OR OLD."last_scan_at" IS DISTINCT FROM NEW."last_scan_at" OR OLD."last_error_at" IS DISTINCT FROM NEW."last_error_at" OR OLD."last_error_code" IS DISTINCT FROM NEW."last_error_code" OR OLD."last_error_message" IS DISTINCT FROM NEW."last_error_message" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."paused_at" IS DISTINCT FROM NEW."paused_at" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."status_since" IS DISTINCT FROM NEW."status_since" OR OLD."measures" IS DISTINCT FROM NEW."measures" OR OLD."certificate_expires_at" IS DISTINCT FROM NEW."certificate_expires_at" OR OLD."paused_by" IS DISTINCT FROM NEW."paused_by" OR OLD."identity" IS DISTINCT FROM NEW."identity" OR OLD."trust" IS DISTINCT FROM NEW."trust" OR OLD."plan_findings" IS DISTINCT FROM NEW."plan_findings" OR OLD."first_use" IS DISTINCT FROM NEW."first_use" OR OLD."last_vmids" IS DISTINCT FROM NEW."last_vmids") EXECUTE FUNCTION "noted_clusters_cluster"();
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
    BEGIN PERFORM pg_notify(''template_hub'', ''write/'' || TG_TABLE_NAME); RETURN NULL; END $$;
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
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "problem_records" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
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
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "webhooks" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();';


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
    first_use text COLLATE pg_catalog."C",
    last_vmids text DEFAULT '{}'::text NOT NULL COLLATE pg_catalog."C"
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
    version text COLLATE pg_catalog."C",
    problem text COLLATE pg_catalog."C"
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


CREATE TABLE public.problem_records (
    key text NOT NULL COLLATE pg_catalog."C",
    cluster_id text COLLATE pg_catalog."C",
    since timestamp(3) without time zone NOT NULL,
    severity public."ProblemSeverity" NOT NULL,
    nodes text NOT NULL COLLATE pg_catalog."C",
    details text NOT NULL COLLATE pg_catalog."C",
    announced boolean NOT NULL,
    announce_at timestamp(3) without time zone,
    acknowledged boolean NOT NULL,
    acknowledged_until timestamp(3) without time zone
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
    disk_created_at timestamp(3) without time zone,
    assigned_name text COLLATE pg_catalog."C"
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


INSERT INTO public._prisma_migrations VALUES ('18d69c54-7c0d-4921-9549-a7738720ab74', '5459478fd516199cdd222750e657545720d2841d4c2b100120af3ffb2ad82192', '2026-12-29 06:23:28.232747', '20261123004328_initial', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('25b35903-2633-4928-b5a9-fdf5e409fb0e', '66afb187cc08fc6dbca78b17f30de91c525604dda9bb3040319b060fad092537', '2026-12-29 06:23:28.232747', '20261123014934_webhooks', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('e3f577cb-9e9d-4223-b38c-f93134ee3186', '56c647847ee88e13574ce8a3199f590b14f0a6b49e9cedeab7bf576aa9ff07a9', '2026-12-29 06:23:28.232747', '20261127224637_refusals', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('886b7235-f5a1-42c9-bb21-0642c48e49e7', '5522942c952cc36d1cb4562632f315ddedd2b35bd133f0725b98877b29e163a4', '2026-12-29 06:23:28.232747', '20261127225128_true_progress', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('2eefc6df-ab8c-4513-b6e4-e9af9927f35f', 'a61fdf9d401cce8e835958350c325b8b59214bde81ac645320558b898d05a097', '2026-12-29 06:23:28.232747', '20261127232815_loose_guests', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('354b1b35-d45c-4c5c-9f2b-7e8f3c3d2371', '161069070db83eac907863d389915ee57e242d0657012aea8f33f25a30a39bdb', '2026-12-29 06:23:28.232747', '20261128010619_indexes_without_statistics', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('67efdcd7-3057-4052-b3cb-e658fcff3314', 'd6e9cf1c5d60b45e2f03fb3100c1128472aeb384deac162f62940559450d9b6a', '2026-12-29 06:23:28.232747', '20261128053136_cluster_status', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('57b58ed6-5b27-477d-a7bf-db3c9e655018', 'c4d60e065ae2350b3a1e4713e58ef606c1a8d3ddb5903c2f64229d952e555ffd', '2026-12-29 06:23:28.232747', '20261128054923_hub_events', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('3059db95-ea40-481b-b3f5-cf153df99ed5', 'ac7949c8eeb8d2ad95398b4c7a82257e83c6d40c5e1fe19134627a1637a5d560', '2026-12-29 06:23:28.232747', '20261128060131_api_tokens', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('e9d8b2e4-4cde-40b1-bb47-e4b833e4cb9f', 'e664ccb44af68c52a8b4eca64de44b632fd76d612772d2d680c50d0223c918f4', '2026-12-29 06:23:28.232747', '20261128060946_audit_events', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('102fda57-bcb5-43d8-975a-df254a795bd0', '316a95908abce0533a894353c3d3347e54d7582655059695a0134b372b311bde', '2026-12-29 06:23:28.232747', '20261218163716_plan_verdicts', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('9463f747-5061-47ab-b043-b7386ace6689', '29f82bd9e83789085e927f97291cfca9073112383c1254488968bea1f72778be', '2026-12-29 06:23:28.232747', '20261218173603_replicas_by_node', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('05769f19-5bcd-46eb-a62f-a1798b654cc7', 'debf86ac67a0cd89a9900d67767ade5b309f046750613e6239ca50ef7f0f68d5', '2026-12-29 06:23:28.232747', '20261218173616_families', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('7ebe459e-d0c9-4244-a141-f7af42632bd7', 'fbd2d3bba402e690a63771a14c8342f9149d74b32bf034fae10cc6395d9e2e35', '2026-12-29 06:23:28.232747', '20261221040054_originals_and_clones', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('0778fd4a-3734-471a-82d7-7bf843115b15', '1c0d527fa79fa363504fcb0c489ec2856269f20bfd750eff7062b80756b866c4', '2026-12-29 06:23:28.232747', '20261221040106_given_tags', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('5903b47a-b984-4a9e-b8c8-be89b1e3931b', '2d3d0686b58a49efca4e19ea49e611eeb9a924777931f1b1481ef10b7adef671', '2026-12-29 06:23:28.232747', '20261221040239_links', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('cc4658e0-6dd9-4bb6-8407-4163536aeaa5', 'be4c43be88cf66e8796bd4fae47f2c7d6f604836c6d09dcb6460915cfca8c936', '2026-12-29 06:23:28.232747', '20261221041811_measures', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('d62f474c-e3b4-479e-85fd-6cd772240f76', 'ca54387ba096fb8814cf803b00cae3eeb8c888a27fd6e2c5082f94da0e72a392', '2026-12-29 06:23:28.232747', '20261221042653_servers', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('64448c80-4169-46e2-bb7a-8ea1392e19bf', '318e9ad22c853e5ae798cc88409f0697fada340ebff01404bfbbdfff45020bed', '2026-12-29 06:23:28.232747', '20261221071602_link_states', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('7b6a7ecb-e4bb-4aa7-a0da-7626e8d9a08e', '9d3b5b50a78951deae1e07cc0e98b0d542bcf5572125c4a2000333ac726f1f93', '2026-12-29 06:23:28.232747', '20261221134817_cluster_facts', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('bf98d1d6-6145-4931-9a3f-c70dd55952d3', 'f5a89ce7286f3838780cef6467c66fdbebb1ad473a6372a25b305f80d9b01839', '2026-12-29 06:23:28.232747', '20261223161121_cluster_identity', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('8eaaeabd-773e-4f29-b6fa-b51cb8876596', '0e73979536dcdbc445cd7d1c7a150c1df0029f274f0b99ebc9d16172567f2976', '2026-12-29 06:23:28.232747', '20261223161358_named_by_servers', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('d19fcf27-1b2a-47fb-b5af-78a76224c6c8', '38f6a3f4e9b45a958b36fe413126549a588d67dadf15508aedbb93da2734e685', '2026-12-29 06:23:28.232747', '20261223162000_texts_by_code_point', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('2fe6dc7d-c55c-464c-b1fa-1e7869daa735', 'c2c24073619cd0358e16d6f251b7e9005f621b45c42cd388fd77b3550f1e27f6', '2026-12-29 06:23:28.232747', '20261223165136_templates_by_cluster', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('640b977c-b86b-4721-a48b-ae8805690630', '55972a376a9b401add8b74b52b9820d4b82de6b5528afe3c88b6a25f6aec7865', '2026-12-29 06:23:28.232747', '20261225023421_revoked_sessions', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('96c3580b-a652-4a95-935b-a0ad027b348d', '6dab1c53808878116c9c0281e46b7b6539e389f0de516280d7fad0bb7845197c', '2026-12-29 06:23:28.232747', '20261225033000_public_names', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('c0ed2718-9929-4879-a342-38041c63dcd2', '19b80c1d8e9ece13f1dc4bae93f6f0e543a16bbced8b44d523f9860a3010d9e4', '2026-12-29 06:23:28.232747', '20261225092000_integrity', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('631a1f3c-6fe1-4ea0-a6ba-d18c8d045033', '0d508a1dbb160994e5a62e654e900aace679e400b8cb184613ee1642f298adef', '2026-12-29 06:23:28.232747', '20261225093011_trust_rule', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('cb187a4a-3281-4ce7-b4f5-1ae36736050b', 'b16178d1286347d6d3727e5ae8fad43d355fef8cc4a641645426d53ecbc75a6a', '2026-12-29 06:23:28.232747', '20261225093033_build_identity', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('60391415-aeb2-4821-bb4b-d783eb468f9d', 'b5e7477366b24b653bdaeeecf79ab38b3cbba6fb85d4d5724b5e710f96712e7a', '2026-12-29 06:23:28.232747', '20261225093117_scheduled_revocations', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('17eb2157-06e4-47b4-a490-38340060f70f', 'de9513b010a4d4e59553422f8911f0b08a9a3d2c62cb3315cea8dc3e5d86e168', '2026-12-29 06:23:28.232747', '20261225093140_releases', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('9e3e5dc1-2fc4-4653-9a68-46f3ccd8d070', 'f49a02cb537773e3cea942068c05b54348c54450ca516710d8bb2d99d27c8907', '2026-12-29 06:23:28.232747', '20261225093224_removal_gate', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('7be0a5e6-7229-4fcb-8845-141eafad55d2', '343f48f1acb891967eb7a9d1d1231e8da9ac33926d4e874dba53e272d2436eca', '2026-12-29 06:23:28.232747', '20261225093430_plan_findings', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('d81357fe-f70f-4e37-b96d-b9d9e236014a', 'db1d9096adb913f0756be516e735368d43b8ea5b7bb671877e58e4581ca30dd3', '2026-12-29 06:23:28.232747', '20261225093500_first_use', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('ab51b92d-0844-4ef3-b64e-c319013e5a13', 'f9d038aa6b5d59388e37e295916b9966aab26fea563faca347f20bcee6bb176f', '2026-12-29 06:23:28.232747', '20261225093500_settings_drift', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('22b3043f-4f6a-41ba-a12b-953de21abb1e', '2d42490a6785ca4dc5760c01b23895e9ccb74775eaa08080ec4dea99749b7c55', '2026-12-29 06:23:28.232747', '20261225094448_disk_creation_time', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('c2e4a4a3-3fa8-4d15-8518-f3ed5aa559b7', '5e116802fd54d0280457c71f351c9f2ebf9c3699e6df340e08cf00581b8eac4d', '2026-12-29 06:23:28.232747', '20261225101132_run_overlap', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('ba762715-2e09-42a2-9673-b7eae5c9a845', '592fd09f2b607e22645da4b3a6ff8460163b3b2ea62b1e0970a725fa056824e2', '2026-12-29 06:23:28.232747', '20261225102040_class_roster', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('cdbd84c3-d9e1-44b8-b81d-fb3f7c0cfd3b', '4a66e1748e41744632fd37755b2d25266daa219a625886730d70495a917e3bae', '2026-12-29 06:23:28.232747', '20261225102126_webhook_format', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('dcad1208-f60c-4331-81dd-ae6ffce94db1', '9c660c157f5069b07a46d2b080e248179748819f04921833eeefc0ef9554c04a', '2026-12-29 06:23:28.232747', '20261225102218_audit_target', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('0678265a-17c6-4b3e-bf82-cce0e25e4e22', 'bcc21f6c5a6bfbb845798eaad5ac01cbfa8df54cc41acafbfc45e1d1cb0a2bc1', '2026-12-29 06:23:28.232747', '20261225102454_student_identity', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('b7c9a1d9-02fd-4f4e-86ea-0fe94b9ee357', '212b114ec95fade7a105a2e8126e5985170a67ed1fa7c7d1b74c4aa199aca71c', '2026-12-29 06:23:28.232747', '20261225124758_channel_move_builds', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('fed4a1ea-e061-440e-8fef-6a10c3e0fa95', '857f01fc26a22993275a5d92520c1c92bc4f1edd3703497f1edc6f94cb953c31', '2026-12-29 06:23:28.232747', '20261225190127_image_builds', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('42c23c39-abe0-4a19-a366-09451a5068e2', '39e069da7b65342c0d44e03cc707f7440d272494cc487b2283b8345afe7a35c3', '2026-12-29 06:23:28.232747', '20261226082814_sort_template_states', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('f3ba322d-9958-432b-abfb-9edf38111b26', '8cc00fdf281e6cca79a13ad04d73b85b41c3679f7774ee60df185be257271d0e', '2026-12-29 06:23:28.232747', '20261226114506_assigned_name', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('001d99f5-7edb-4b42-b5fc-fce36b9e113d', '8913e81e08ae88425e2a20f6002e4a32b021f60c7d90c7c662e91a854420aa94', '2026-12-29 06:23:28.232747', '20261226114723_last_vmids', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('1ddd98b5-405b-4bb8-838f-7804db180d62', '9662574b8988e31f29203f3cfb44151ca7814b439b94f978e0a7d5b2eafa7aad', '2026-12-29 06:23:28.232747', '20261226122450_problem_records', NULL, NULL, '2026-12-29 06:23:28.232747', 1);
INSERT INTO public._prisma_migrations VALUES ('e0213d91-4bf3-4bae-9f21-dbe81a25fd43', '2fec0782516d2e8caaacd2095a978726693701cc8704b8db01715b09f2df1dd5', '2026-12-29 06:23:28.232747', '20261226161936_teachers', NULL, NULL, '2026-12-29 06:23:28.232747', 1);


INSERT INTO public.api_tokens VALUES (1, 'ci', 'OPERATOR', '["lab"]', '4051746f07ae970900558ea171621f21e682f3ad2afe43c8bd30ddb2e5ffd195', '2026-12-29 06:32:36.973', '2026-12-30 06:32:36.973', NULL, NULL, NULL);


INSERT INTO public.audit_events VALUES (1, '2026-12-29 06:23:28.129', 'command line', NULL, 'ADMIN', NULL, 'createWebhook', '{"secret":"***","url":"http://127.0.0.1:41419/***"}', 'DONE', NULL, NULL, 1, false, NULL);
INSERT INTO public.audit_events VALUES (2, '2026-12-29 06:23:58.129', 'command line', NULL, 'ADMIN', NULL, 'buildFamily', '{"family":"debian"}', 'DONE', NULL, 3, 1, false, 'family debian');
INSERT INTO public.audit_events VALUES (3, '2026-12-29 06:26:23.129', 'command line', NULL, 'ADMIN', NULL, 'replicate', '{"dryRun":false,"retry":false}', 'DONE', NULL, 6, 1, false, NULL);
INSERT INTO public.audit_events VALUES (4, '2026-12-29 06:26:38.129', 'command line', NULL, 'ADMIN', NULL, 'promoteVersion', '{"channel":"stable","family":"debian","version":"20261229.1"}', 'DONE', NULL, NULL, 1, false, 'family debian, channel stable, version 20261229.1');
INSERT INTO public.audit_events VALUES (5, '2026-12-29 06:26:53.129', 'command line', NULL, 'ADMIN', NULL, 'buildFamily', '{"family":"debian"}', 'DONE', NULL, 10, 1, false, 'family debian');
INSERT INTO public.audit_events VALUES (6, '2026-12-29 06:29:14.129', 'command line', NULL, 'ADMIN', NULL, 'replicate', '{"dryRun":false,"retry":false}', 'DONE', NULL, 13, 1, false, NULL);
INSERT INTO public.audit_events VALUES (7, '2026-12-29 06:29:29.129', 'command line', NULL, 'ADMIN', NULL, 'promoteVersion', '{"channel":"stable","family":"debian","version":"20261229.2"}', 'DONE', NULL, NULL, 1, false, 'family debian, channel stable, version 20261229.2');
INSERT INTO public.audit_events VALUES (8, '2026-12-29 06:29:45.922', 'command line', NULL, 'ADMIN', NULL, 'buildFamily', '{"family":"debian"}', 'DONE', NULL, 17, 1, false, 'family debian');
INSERT INTO public.audit_events VALUES (9, '2026-12-29 06:32:06.973', 'command line', NULL, 'ADMIN', NULL, 'replicate', '{"dryRun":false,"retry":false}', 'DONE', NULL, 20, 1, false, NULL);
INSERT INTO public.audit_events VALUES (10, '2026-12-29 06:32:21.973', 'command line', NULL, 'ADMIN', NULL, 'revokeVersion', '{"family":"debian","reason":"Vulnerable","version":"20261229.3"}', 'DONE', NULL, NULL, 1, false, 'family debian, version 20261229.3');
INSERT INTO public.audit_events VALUES (11, '2026-12-29 06:32:36.973', 'command line', NULL, 'ADMIN', NULL, 'createToken', '{"clusterIds":["lab"],"expiresAt":"2026-12-30T06:32:36.973Z","name":"ci","role":"OPERATOR"}', 'DONE', NULL, NULL, 1, false, 'ci');
INSERT INTO public.audit_events VALUES (12, '2026-12-29 06:32:36.973', 'command line', NULL, 'ADMIN', NULL, 'setReplicationPolicy', '{"clusterId":"lab","dryRun":false,"policy":{"reservePercent":5}}', 'DONE', NULL, NULL, 1, false, 'cluster lab');
INSERT INTO public.audit_events VALUES (13, '2026-12-29 06:32:36.973', 'command line', NULL, 'ADMIN', NULL, 'createClass', '{"clusterId":"lab","dryRun":false,"name":"Linux","roster":"Ada\nBen","source":"debian@stable"}', 'DONE', NULL, NULL, 1, false, 'Linux, cluster lab');
INSERT INTO public.audit_events VALUES (14, '2026-12-29 06:32:36.973', 'command line', NULL, 'ADMIN', NULL, 'deployClass', '{"dryRun":false,"id":"1","idempotencyKey":"deployment"}', 'DONE', NULL, 24, 1, false, 'class 1');
INSERT INTO public.audit_events VALUES (15, '2026-12-29 06:32:56.973', 'command line', NULL, 'ADMIN', NULL, 'acknowledgeProblem', '{"key":"lab/templates/DUPLICATE_REPLICA/90007"}', 'DONE', NULL, NULL, 1, false, 'problem lab/templates/DUPLICATE_REPLICA/90007');
INSERT INTO public.audit_events VALUES (16, '2026-12-29 06:32:56.973', 'command line', NULL, 'ADMIN', NULL, 'buildFamily', '{"family":"debian"}', 'DONE', NULL, 25, 1, false, 'family debian');


INSERT INTO public.changed_rows VALUES ('Feed', '8d9307fad901', NULL, '0');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '3', 'lab', '888');
INSERT INTO public.changed_rows VALUES ('Placements', 'edge', 'edge', '745');
INSERT INTO public.changed_rows VALUES ('Template', '1', 'lab', '746');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '1', 'lab', '746');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '2', 'lab', '746');
INSERT INTO public.changed_rows VALUES ('Template', '2', 'lab', '754');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '2', 'edge', '768');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '1', 'lab', '788');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '3', 'lab', '788');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '2', 'lab', '807');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '4', 'lab', '807');
INSERT INTO public.changed_rows VALUES ('Template', '3', 'lab', '808');
INSERT INTO public.changed_rows VALUES ('Template', '4', 'lab', '808');
INSERT INTO public.changed_rows VALUES ('Family', '1', NULL, '809');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '1', 'lab', '811');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '3', 'lab', '885');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '5', 'lab', '885');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '4', 'lab', '963');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '6', 'lab', '963');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '5', 'lab', '971');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '7', 'edge', '971');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '4', 'lab', '981');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '7', 'lab', '1093');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '5', 'edge', '985');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '7', 'edge', '1024');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '6', 'lab', '1031');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '8', 'lab', '1091');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '8', 'lab', '1091');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '9', 'lab', '1093');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '20', 'lab', '1703');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '12', 'edge', '1307');
INSERT INTO public.changed_rows VALUES ('Template', '9', 'lab', '1356');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '15', 'lab', '1447');
INSERT INTO public.changed_rows VALUES ('Template', '8', 'lab', '1478');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '18', 'lab', '1599');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '19', 'lab', '1609');
INSERT INTO public.changed_rows VALUES ('Template', '7', 'edge', '1617');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '22', 'edge', '1646');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '21', 'edge', '1687');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '21', 'lab', '1695');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '25', 'lab', '1765');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '24', 'lab', '1765');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '23', 'edge', '1767');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '25', 'edge', '1767');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '24', 'lab', '1787');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '26', 'lab', '1787');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '22', 'edge', '1804');
INSERT INTO public.changed_rows VALUES ('Template', '20', 'lab', '1833');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '25', 'lab', '1961');
INSERT INTO public.changed_rows VALUES ('Cluster', 'lab', 'lab', '1979');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '8', 'lab', '1096');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '6', 'edge', '1106');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '10', 'edge', '1106');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '9', 'edge', '1110');
INSERT INTO public.changed_rows VALUES ('Template', '10', 'edge', '1307');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '14', 'edge', '1347');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '13', 'lab', '1356');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '13', 'lab', '1363');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '17', 'lab', '1440');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '18', 'lab', '1442');
INSERT INTO public.changed_rows VALUES ('Template', '16', 'lab', '1478');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '17', 'lab', '1526');
INSERT INTO public.changed_rows VALUES ('Template', '15', 'lab', '1695');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '29', 'lab', '1874');
INSERT INTO public.changed_rows VALUES ('Template', '23', 'lab', '1910');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '10', 'lab', '1260');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '11', 'lab', '1270');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '22', 'lab', '1793');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '32', 'lab', '1976');
INSERT INTO public.changed_rows VALUES ('Cluster', 'edge', 'edge', '1977');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '33', 'lab', '1988');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '10', 'lab', '1186');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '23', 'lab', '1695');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '30', 'lab', '1958');
INSERT INTO public.changed_rows VALUES ('Template', '24', 'lab', '1967');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '26', 'lab', '1985');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '9', 'lab', '1183');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '16', 'edge', '1433');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '17', 'lab', '1529');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '20', 'lab', '1599');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '21', 'edge', '1609');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '19', 'edge', '1650');
INSERT INTO public.changed_rows VALUES ('Template', '18', 'lab', '1765');
INSERT INTO public.changed_rows VALUES ('Template', '19', 'edge', '1767');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '28', 'lab', '1865');
INSERT INTO public.changed_rows VALUES ('Template', '22', 'lab', '1910');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '31', 'lab', '1958');
INSERT INTO public.changed_rows VALUES ('Family', '2', NULL, '1969');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '11', 'lab', '1183');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '11', 'lab', '1279');
INSERT INTO public.changed_rows VALUES ('Template', '11', 'lab', '1741');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '26', 'lab', '1865');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '27', 'lab', '1874');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '30', 'lab', '1880');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '29', 'lab', '1883');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '28', 'lab', '1892');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '24', 'lab', '1893');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '12', 'lab', '1260');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '13', 'edge', '1270');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '14', 'edge', '1307');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '12', 'edge', '1312');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '20', 'edge', '1646');
INSERT INTO public.changed_rows VALUES ('Template', '13', 'edge', '1682');
INSERT INTO public.changed_rows VALUES ('Template', '12', 'lab', '1741');
INSERT INTO public.changed_rows VALUES ('Template', '6', 'lab', '1343');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '15', 'lab', '1356');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '15', 'lab', '1440');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '16', 'lab', '1442');
INSERT INTO public.changed_rows VALUES ('Template', '5', 'lab', '1478');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '19', 'lab', '1526');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '18', 'lab', '1618');
INSERT INTO public.changed_rows VALUES ('Template', '17', 'lab', '1741');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '14', 'edge', '1427');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '16', 'edge', '1427');
INSERT INTO public.changed_rows VALUES ('Template', '14', 'edge', '1646');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '27', 'edge', '1804');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '23', 'edge', '1808');
INSERT INTO public.changed_rows VALUES ('Template', '21', 'edge', '1810');
INSERT INTO public.changed_rows VALUES ('Placements', 'lab', 'lab', '1976');


INSERT INTO public.channel_moves VALUES (1, 1, 'latest', '2026-12-29 06:23:48.051', NULL, NULL, '3', NULL, NULL);
INSERT INTO public.channel_moves VALUES (2, 2, 'latest', '2026-12-29 06:26:08.23', NULL, NULL, '20261229.1', NULL, NULL);
INSERT INTO public.channel_moves VALUES (3, 2, 'stable', '2026-12-29 06:26:38.129', 'command line', NULL, '20261229.1', NULL, NULL);
INSERT INTO public.channel_moves VALUES (4, 2, 'latest', '2026-12-29 06:29:00.217', NULL, '20261229.1', '20261229.2', NULL, NULL);
INSERT INTO public.channel_moves VALUES (5, 2, 'stable', '2026-12-29 06:29:30.922', 'command line', '20261229.1', '20261229.2', NULL, '{"accepted":["e7d9a065467caebf"],"machines":["284fca1d33dcb7b8","a81392efc315b8a7"],"excluded":[]}');
INSERT INTO public.channel_moves VALUES (6, 2, 'latest', '2026-12-29 06:31:53.774', NULL, '20261229.2', '20261229.3', NULL, NULL);
INSERT INTO public.channel_moves VALUES (7, 2, 'latest', '2026-12-29 06:32:21.973', NULL, '20261229.3', '20261229.2', NULL, NULL);


INSERT INTO public.class_machines VALUES (2, 1, 'lab', 'STUDENT', 'PRESENT', 2, 10004, 'lab2', 'Linux-Ben', 'Ben', 10001, 1, true, NULL, NULL, '2026-12-29 06:23:50.591', NULL, '2026-12-29 06:32:40.755', NULL, 10004, NULL);
INSERT INTO public.class_machines VALUES (1, 1, 'lab', 'STUDENT', 'PRESENT', 1, 10003, 'lab1', 'Linux-Ada', 'Ada', 10000, 1, true, NULL, NULL, '2026-12-29 06:23:50.591', NULL, '2026-12-29 06:32:41.033', NULL, 10003, NULL);
INSERT INTO public.class_machines VALUES (3, 1, 'lab', 'TEACHER', 'PRESENT', NULL, 10002, 'lab1', 'Linux-teacher', NULL, NULL, 1, true, NULL, NULL, '2026-12-29 06:23:50.826', NULL, '2026-12-29 06:32:42.398', NULL, NULL, NULL);


INSERT INTO public.classes VALUES (1, 'Linux', NULL, NULL, NULL, NULL, false, 'lab', 90008, NULL, NULL, '', 10000, 10099, '<class>-<student>', '', '{"students":2,"teacherMachine":true,"start":false,"allowFullClones":false,"teacherOnly":false}', 'READY', 1, false, '2026-12-29 06:23:50.587', '2026-12-29 06:23:51.353', 'eb715861f4bdfd4d', 'debian-20261229.2', NULL, NULL);


INSERT INTO public.clusters VALUES ('edge', 'edge', '127.0.2.1', 8006, true, 'edge', '9.2.11', true, false, '2026-12-29 06:32:24.338', '2026-12-29 06:32:24.338', NULL, NULL, NULL, '2026-12-29 06:23:28.823', '2026-12-29 06:23:53.042', NULL, 'ONLINE', '2026-12-29 06:23:28.129', '{"edge1": {"used": 2863311530, "seenAt": "2026-12-29T06:32:24.338Z"}, "edge1/data": {"total": 1099511627776, "seenAt": "2026-12-29T06:32:24.338Z", "available": 1098706321408}, "edge1/local": {"total": 107374182400, "seenAt": "2026-12-29T06:32:24.338Z", "available": 107374182400}}', NULL, NULL, NULL, NULL, '[]', '{}', '{"90000":90017}');
INSERT INTO public.clusters VALUES ('lab', 'lab', '127.0.1.1', 8006, true, 'lab', '9.2.11', true, false, '2026-12-29 06:34:09.316', '2026-12-29 06:34:09.316', NULL, NULL, NULL, '2026-12-29 06:23:28.823', '2026-12-29 06:23:53.069', NULL, 'ONLINE', '2026-12-29 06:23:28.129', '{"lab1": {"used": 2863311530, "seenAt": "2026-12-29T06:34:09.316Z"}, "lab2": {"used": 2863311530, "seenAt": "2026-12-29T06:34:09.316Z"}, "lab1/data": {"total": 1099511627776, "seenAt": "2026-12-29T06:34:09.316Z", "available": 1097422864384}, "lab2/data": {"total": 1099511627776, "seenAt": "2026-12-29T06:34:09.316Z", "available": 1097959735296}, "lab1/local": {"total": 107374182400, "seenAt": "2026-12-29T06:34:09.316Z", "available": 107374182400}, "lab2/local": {"total": 107374182400, "seenAt": "2026-12-29T06:34:09.316Z", "available": 107374182400}}', NULL, NULL, NULL, NULL, '[]', '{}', '{"10000":10001,"90000":90021}');


INSERT INTO public.families VALUES (1, 'alpine', '{"name":"alpine","originals":{"names":["alpine-*"],"tags":[],"pools":[],"vmids":[]},"version":{"from":"NAME","pattern":"alpine-(?<version>.+)","order":"NUMBER"},"latestAfterMinutes":0,"channels":"none","keep":{},"aliases":{},"removeOriginals":false,"graceDays":30}', true, 0, '[]', '2026-12-29 06:23:28.937', '2026-12-29 06:23:28.937', false);
INSERT INTO public.families VALUES (2, 'debian', '{"name":"debian","source":{"cluster":"lab","image":"debian-13","mirror":"http://127.0.0.1:35311","diskGiB":4,"options":{"ciuser":"admin"},"packages":[],"bootTest":true,"timeoutMinutes":20},"latestAfterMinutes":0,"channels":"none","keep":{"versions":5},"aliases":{"latest":"debian-latest","stable":"debian-stable"},"removeOriginals":true,"graceDays":30}', false, 1000000, '[]', '2026-12-29 06:23:31.764', '2026-12-29 06:23:31.764', false);


INSERT INTO public.family_channels VALUES (1, 1, 'latest', 1, '2026-12-29 06:23:48.051');
INSERT INTO public.family_channels VALUES (3, 2, 'stable', 3, '2026-12-29 06:29:30.922');
INSERT INTO public.family_channels VALUES (2, 2, 'latest', 3, '2026-12-29 06:32:21.973');


INSERT INTO public.family_versions VALUES (1, 1, '3', '2026-12-29 06:23:28.129', '2026-12-29 06:23:48.051', NULL, NULL, NULL, NULL, '{"accepted":["878ba5caa05543c8"],"machines":[],"excluded":[]}', false, NULL, NULL, false);
INSERT INTO public.family_versions VALUES (2, 2, '20261229.1', '2026-12-29 06:25:11.129', '2026-12-29 06:26:08.23', NULL, NULL, NULL, NULL, '{"accepted":["e7d9a065467caebf"],"machines":["284fca1d33dcb7b8","a81392efc315b8a7"],"excluded":[]}', false, NULL, '926df94610f518f6', false);
INSERT INTO public.family_versions VALUES (3, 2, '20261229.2', '2026-12-29 06:28:04.923', '2026-12-29 06:29:00.217', NULL, NULL, NULL, NULL, '{"accepted":["eb715861f4bdfd4d"],"machines":["29859dcc11d0de3a","e60cd74af06d7641"],"excluded":[]}', false, NULL, '926df94610f518f6', false);
INSERT INTO public.family_versions VALUES (4, 2, '20261229.3', '2026-12-29 06:30:58.973', NULL, '2026-12-29 06:32:21.973', '2026-12-29 06:32:21.973', 'Vulnerable', 'command line', '{"accepted":["d49f75afe3f53fdf"],"machines":["1894761b57dcdf8c","23351c001f65aed6"],"excluded":[]}', false, NULL, '926df94610f518f6', true);
INSERT INTO public.family_versions VALUES (5, 2, '20261229.4', '2026-12-29 06:34:09.316', NULL, NULL, NULL, NULL, NULL, '{"accepted":["c4d70aff4a53736a"],"machines":["5e0e35a2de584edf"],"excluded":[]}', false, NULL, '926df94610f518f6', false);


INSERT INTO public.given_tags VALUES ('lab', 90012, 'd8bd61da1c9aa5e4', NULL, '', 0, NULL, NULL, NULL, NULL);
INSERT INTO public.given_tags VALUES ('edge', 90009, '86276f01f4d4d1b5', NULL, '', 0, NULL, NULL, NULL, NULL);
INSERT INTO public.given_tags VALUES ('lab', 90008, 'eb715861f4bdfd4d', NULL, '', 0, NULL, NULL, NULL, NULL);
INSERT INTO public.given_tags VALUES ('lab', 90014, 'd49f75afe3f53fdf', NULL, 'revoked-23351c00-my8bwqfp', 0, NULL, NULL, NULL, NULL);
INSERT INTO public.given_tags VALUES ('lab', 90011, 'd74f4ef20359e06c', NULL, '', 0, NULL, NULL, NULL, NULL);
INSERT INTO public.given_tags VALUES ('lab', 90018, '29a0dc191a241a56', NULL, '', 0, NULL, NULL, NULL, NULL);
INSERT INTO public.given_tags VALUES ('edge', 90016, '0bd0857e601ba9e1', NULL, '', 0, NULL, NULL, NULL, NULL);


INSERT INTO public.hub_events VALUES (1, '2026-12-29 06:23:28.129', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 3 of alpine was discovered', NULL, 'alpine', '3', NULL);
INSERT INTO public.hub_events VALUES (2, '2026-12-29 06:23:48.051', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 3 of alpine is available on all target nodes', NULL, 'alpine', '3', NULL);
INSERT INTO public.hub_events VALUES (3, '2026-12-29 06:23:48.051', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'alpine@latest now points to 3', 'latest', 'alpine', '3', NULL);
INSERT INTO public.hub_events VALUES (4, '2026-12-29 06:23:48.051', 'RUN_FINISHED', 'lab', 1, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (5, '2026-12-29 06:25:10.361', 'RUN_FINISHED', 'lab', 3, 'SUCCEEDED', NULL, NULL, NULL, 'debian', NULL, NULL);
INSERT INTO public.hub_events VALUES (6, '2026-12-29 06:25:11.129', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 20261229.1 of debian was discovered', NULL, 'debian', '20261229.1', NULL);
INSERT INTO public.hub_events VALUES (7, '2026-12-29 06:26:08.23', 'RUN_FINISHED', 'lab', 4, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (8, '2026-12-29 06:26:08.23', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 20261229.1 of debian is available on all target nodes', NULL, 'debian', '20261229.1', NULL);
INSERT INTO public.hub_events VALUES (9, '2026-12-29 06:26:08.23', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@latest now points to 20261229.1', 'latest', 'debian', '20261229.1', NULL);
INSERT INTO public.hub_events VALUES (10, '2026-12-29 06:26:23.937', 'RUN_FINISHED', 'edge', 7, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (11, '2026-12-29 06:26:23.937', 'RUN_FINISHED', 'lab', 6, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (12, '2026-12-29 06:26:38.129', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@stable was moved to 20261229.1 by command line', 'stable', 'debian', '20261229.1', NULL);
INSERT INTO public.hub_events VALUES (13, '2026-12-29 06:26:40.54', 'RUN_FINISHED', 'lab', 8, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (14, '2026-12-29 06:26:40.543', 'RUN_FINISHED', 'edge', 9, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (15, '2026-12-29 06:28:04.923', 'RUN_FINISHED', 'lab', 10, 'SUCCEEDED', NULL, NULL, NULL, 'debian', NULL, NULL);
INSERT INTO public.hub_events VALUES (16, '2026-12-29 06:28:04.923', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 20261229.2 of debian was discovered', NULL, 'debian', '20261229.2', NULL);
INSERT INTO public.hub_events VALUES (17, '2026-12-29 06:29:00.217', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 20261229.2 of debian is available on all target nodes', NULL, 'debian', '20261229.2', NULL);
INSERT INTO public.hub_events VALUES (18, '2026-12-29 06:29:00.217', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@latest now points to 20261229.2', 'latest', 'debian', '20261229.2', NULL);
INSERT INTO public.hub_events VALUES (19, '2026-12-29 06:29:00.217', 'RUN_FINISHED', 'lab', 11, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (20, '2026-12-29 06:29:00.511', 'RUN_FINISHED', 'edge', 12, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (21, '2026-12-29 06:29:14.922', 'RUN_FINISHED', 'edge', 14, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (22, '2026-12-29 06:29:15.184', 'RUN_FINISHED', 'lab', 13, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (23, '2026-12-29 06:29:30.922', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@stable was moved to 20261229.2 by command line', 'stable', 'debian', '20261229.2', NULL);
INSERT INTO public.hub_events VALUES (24, '2026-12-29 06:29:33.26', 'RUN_FINISHED', 'edge', 16, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (25, '2026-12-29 06:29:33.37', 'RUN_FINISHED', 'lab', 15, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (26, '2026-12-29 06:30:58.229', 'RUN_FINISHED', 'lab', 17, 'SUCCEEDED', NULL, NULL, NULL, 'debian', NULL, NULL);
INSERT INTO public.hub_events VALUES (27, '2026-12-29 06:30:58.973', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 20261229.3 of debian was discovered', NULL, 'debian', '20261229.3', NULL);
INSERT INTO public.hub_events VALUES (28, '2026-12-29 06:31:53.774', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 20261229.3 of debian is available on all target nodes', NULL, 'debian', '20261229.3', NULL);
INSERT INTO public.hub_events VALUES (29, '2026-12-29 06:31:53.774', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@latest now points to 20261229.3', 'latest', 'debian', '20261229.3', NULL);
INSERT INTO public.hub_events VALUES (30, '2026-12-29 06:31:53.774', 'RUN_FINISHED', 'lab', 18, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (31, '2026-12-29 06:31:54.049', 'RUN_FINISHED', 'edge', 19, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (32, '2026-12-29 06:32:07.289', 'RUN_FINISHED', 'edge', 21, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (33, '2026-12-29 06:32:07.572', 'RUN_FINISHED', 'lab', 20, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (34, '2026-12-29 06:32:21.973', 'VERSION_REVOKED', NULL, NULL, NULL, NULL, 'Version 20261229.3 of debian was revoked by command line: Vulnerable', NULL, 'debian', '20261229.3', NULL);
INSERT INTO public.hub_events VALUES (35, '2026-12-29 06:32:21.973', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@latest now points to 20261229.2', 'latest', 'debian', '20261229.2', NULL);
INSERT INTO public.hub_events VALUES (36, '2026-12-29 06:32:24.331', 'RUN_FINISHED', 'lab', 22, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (37, '2026-12-29 06:32:24.338', 'RUN_FINISHED', 'edge', 23, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (38, '2026-12-29 06:32:42.398', 'RUN_FINISHED', 'lab', 24, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (39, '2026-12-29 06:34:09.316', 'RUN_FINISHED', 'lab', 25, 'SUCCEEDED', NULL, NULL, NULL, 'debian', NULL, NULL);
INSERT INTO public.hub_events VALUES (40, '2026-12-29 06:34:09.316', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 20261229.4 of debian was discovered', NULL, 'debian', '20261229.4', NULL);


INSERT INTO public.idempotent_results VALUES ('replication/class-1-after-0', 'submit', '7fc5c8d1aae475d87d7dfa8afcc8b16eacd48b893da7684d7791ee2cbc23c932', '[24]', '2026-12-29 06:32:36.973');


INSERT INTO public.image_builds VALUES (1, '14k2l6xvo9z49hcslh8e', 'debian', '20261229.1', 'lab', 3, 'SUCCEEDED', 'debian-13', 'http://127.0.0.1:35311/trixie/20261101-2537/debian-13-genericcloud-amd64-20261101-2537.qcow2', 'sha512:829fa48e22c2c70cc3a23b3768e97962060ab8c96670687825f442f92b6b99dfa11cc892d3984acc7fe6c7ec1444738d77b33e8a28949a4a419fd7322a731585', '20261101-2537', '2026-11-01 00:00:00', 'CHECKSUM', NULL, NULL, '0ffd3748a0e11a67', 'PASSED', 'e7d9a065467caebf', '{"imageFile":"template-hub-debian-d7322a731585.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}', '{"vm":{"vmid":90002,"identity":"92fab515001947c5","volume":"data:90002/vm-90002-disk-0.qcow2"},"clone":{"vmid":90003,"identity":"f666c65ab3a10893","startedAt":1798525448067},"hasPassedTest":true}', NULL, NULL, '2026-12-29 06:24:01.129', '2026-12-29 06:25:10.361');
INSERT INTO public.image_builds VALUES (3, '1p9xtyff87ly6mhh9w8j', 'debian', '20261229.3', 'lab', 17, 'SUCCEEDED', 'debian-13', 'http://127.0.0.1:35311/trixie/20261103-2537/debian-13-genericcloud-amd64-20261103-2537.qcow2', 'sha512:dfecb06ad1968aaf957a17894a9993a5c63e2df7f80859bc8597745b65d227d5b04f1d8993d00bb2e7e8dd6a813496b87806de525b5c8e2098794eb9a27489e4', '20261103-2537', '2026-11-03 00:00:00', 'CHECKSUM', NULL, NULL, '0ffd3748a0e11a67', 'PASSED', 'd49f75afe3f53fdf', '{"imageFile":"template-hub-debian-4eb9a27489e4.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}', '{"vm":{"vmid":90014,"identity":"c5df76db192851bd","volume":"data:90014/vm-90014-disk-0.qcow2"},"clone":{"vmid":90015,"identity":"539d8a3deea510a5","startedAt":1798525795998.9995},"hasPassedTest":true}', NULL, NULL, '2026-12-29 06:29:48.973', '2026-12-29 06:30:58.229');
INSERT INTO public.image_builds VALUES (4, 'ohegorrdueciqgdnak57', 'debian', '20261229.4', 'lab', 25, 'SUCCEEDED', 'debian-13', 'http://127.0.0.1:35311/trixie/20261104-2537/debian-13-genericcloud-amd64-20261104-2537.qcow2', 'sha512:6c07622d66054ea1e9a11e887610a145deff790f7f19146c1bbf33979c585be5dd63aa2bb317566029740ba7254ee9a6bfdb08e5c30fb8a1edca3b7a562f399e', '20261104-2537', '2026-11-04 00:00:00', 'CHECKSUM', NULL, NULL, '0ffd3748a0e11a67', 'PASSED', 'c4d70aff4a53736a', '{"imageFile":"template-hub-debian-3b7a562f399e.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}', '{"vm":{"vmid":90019,"identity":"fa90c9fed44764dc","volume":"data:90019/vm-90019-disk-0.qcow2"},"clone":{"vmid":90020,"identity":"db6844af5c880803","startedAt":1798525987242},"hasPassedTest":true}', NULL, NULL, '2026-12-29 06:33:00.398', '2026-12-29 06:34:09.316');
INSERT INTO public.image_builds VALUES (2, 'uvtmuo88678uggj12hy9', 'debian', '20261229.2', 'lab', 10, 'SUCCEEDED', 'debian-13', 'http://127.0.0.1:35311/trixie/20261102-2537/debian-13-genericcloud-amd64-20261102-2537.qcow2', 'sha512:94377b774af3c6d4b7a88698004ebf32479e9c53e633418c07726dcdee6cac30e5bb6fbd793f4debf19fa820940693e51a5bace6f085afd85ee5a5c621980e12', '20261102-2537', '2026-11-02 00:00:00', 'CHECKSUM', NULL, NULL, '0ffd3748a0e11a67', 'PASSED', 'eb715861f4bdfd4d', '{"imageFile":"template-hub-debian-a5c621980e12.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}', '{"vm":{"vmid":90008,"identity":"cb421134724af7b7","volume":"data:90008/vm-90008-disk-0.qcow2"},"clone":{"vmid":90009,"identity":"01b5cc91098ae367","startedAt":1798525623009},"hasPassedTest":true}', NULL, NULL, '2026-12-29 06:26:56.129', '2026-12-29 06:28:04.923');


INSERT INTO public.leases VALUES ('replication/lab', 'vm/7169/t2iwj434cwb32cywpzm3/4d023de0016d', 17, '2026-12-29 06:34:34.316');
INSERT INTO public.leases VALUES ('tags/lab', 'vm/7169/t2iwj434cwb32cywpzm3/4d023de0016d', 9, '1970-01-01 00:00:00');
INSERT INTO public.leases VALUES ('replication/edge', 'vm/7169/t2iwj434cwb32cywpzm3/4d023de0016d', 10, '1970-01-01 00:00:00');
INSERT INTO public.leases VALUES ('tags/edge', 'vm/7169/t2iwj434cwb32cywpzm3/4d023de0016d', 10, '1970-01-01 00:00:00');
INSERT INTO public.leases VALUES ('families', '', 24, '1970-01-01 00:00:00');


INSERT INTO public.leaving_originals VALUES (17, 'debian-20261229.3', 'd49f75afe3f53fdf', '2026-12-29 06:32:21.973');


INSERT INTO public.link_states VALUES ('lab', 'edge', NULL, NULL, NULL, '{"paused":false,"templates":{"include":{"names":["debian*"],"tags":[],"pools":[],"vmids":[]},"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"storage":{},"bridge":{},"concurrency":2,"quietHours":[],"timezone":"UTC","outdated":"replace"}');


INSERT INTO public.nodes VALUES (1, 'edge', 'edge1', 'ONLINE', '9.2.11', 8, 34359738368, 3, NULL, NULL);
INSERT INTO public.nodes VALUES (3, 'lab', 'lab2', 'ONLINE', '9.2.11', 8, 34359738368, 8, NULL, NULL);
INSERT INTO public.nodes VALUES (2, 'lab', 'lab1', 'ONLINE', '9.2.11', 8, 34359738368, 10, NULL, NULL);


INSERT INTO public.pending_removals VALUES ('lab', 90014, 'debian-20261229.3', 'lab1', 'RETIRED_ORIGINAL', '["RETIRED_ORIGINAL",17,"d49f75afe3f53fdf","17301",[4,"2026-12-29T06:32:21.973Z","926df94610f518f6"]]', NULL, true, false, 'IN_GRACE_PERIOD', 'Original template 90014 will be removed on 2027-01-28 because family debian has retired version 20261229.3. To keep the template, point a channel to 20261229.3, after undoing any revocation.');


INSERT INTO public.plan_verdicts VALUES ('lab', 90014, 'lab2', 'EXCLUDED', 'VERSION_RETIRED', 'Template 90014 belongs to a retired version and is no longer replicated');
INSERT INTO public.plan_verdicts VALUES ('lab', 10000, 'lab2', 'EXCLUDED', 'NOT_REQUIRED_BY_CLASS', 'No class requires base template 10000 on node lab2');
INSERT INTO public.plan_verdicts VALUES ('lab', 10001, 'lab1', 'EXCLUDED', 'NOT_REQUIRED_BY_CLASS', 'No class requires base template 10001 on node lab1');


INSERT INTO public.problem_records VALUES ('lab/removals/IN_GRACE_PERIOD/90014', 'lab', '2026-12-29 06:32:21.973', 'INFO', 'lab1', '{"code":"IN_GRACE_PERIOD","subject":"removals","title":"Removal pending","message":"debian-20261229.3 (90014) on lab1 has not been removed yet: Original template 90014 will be removed on 2027-01-28 because family debian has retired version 20261229.3. To keep the template, point a channel to 20261229.3, after undoing any revocation.","commands":[]}', false, NULL, false, NULL);
INSERT INTO public.problem_records VALUES ('lab/templates/DUPLICATE_REPLICA/90007', 'lab', '2026-12-29 06:29:00.217', 'WARNING', 'lab2', '{"code":"DUPLICATE_REPLICA","subject":"templates","title":"Duplicate replica","message":"Node lab2 has 2 replicas of template 90002, so replica 90007 is not needed","commands":["hub replicate remove 90007 --cluster lab"]}', false, NULL, true, NULL);
INSERT INTO public.problem_records VALUES ('lab/replicas/REPLICA_MISSING/90019', 'lab', '2026-12-29 06:34:09.316', 'INFO', 'lab2', '{"code":"REPLICA_MISSING","subject":"replicas","title":"Copy pending","message":"debian-20261229.4 (90019): The replica has not been created yet","commands":["hub replicate run --cluster lab --vmid 90019"]}', false, NULL, false, NULL);


INSERT INTO public.recovery_states VALUES ('edge', '17301', '[]');
INSERT INTO public.recovery_states VALUES ('lab', '17301', '[]');


INSERT INTO public.replication_policies VALUES ('lab', '{"paused":false,"mode":"ALL_NODES","templates":{"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"nodes":{"exclude":[]},"storage":{},"namePattern":"<name>-replica","limits":{"perSource":1,"perTarget":1,"perStorage":2},"quietHours":[],"timezone":"UTC","sharedStorage":"replicate","fullCloneOnly":"skip","copyFrom":"any","reservePercent":5,"sameName":"separate","outdated":"replace","orphans":"keep"}', '2026-12-29 06:32:36.973');


INSERT INTO public.replication_runs VALUES (15, 'REPLICATION', 'lab', 'TIMER', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, 2, 2, 0, 8589934592, 8589934592, NULL, NULL, NULL, '2026-12-29 06:29:30.922', '2026-12-29 06:29:30.922', '2026-12-29 06:29:33.37', '2026-12-29 06:23:43.763', NULL, '2026-12-29 06:29:33.046', 0, NULL);
INSERT INTO public.replication_runs VALUES (2, 'REPLICATION', 'edge', 'BOOT', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, 0, 0, 0, 0, 0, NULL, NULL, NULL, '2026-12-29 06:23:28.129', '2026-12-29 06:23:28.129', '2026-12-29 06:23:28.129', '2026-12-29 06:23:30.592', NULL, NULL, 0, NULL);
INSERT INTO public.replication_runs VALUES (14, 'REPLICATION', 'edge', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, 0, 0, 0, 0, 0, NULL, NULL, NULL, '2026-12-29 06:29:14.129', '2026-12-29 06:29:14.922', '2026-12-29 06:29:14.922', '2026-12-29 06:23:41.391', NULL, NULL, 0, NULL);
INSERT INTO public.replication_runs VALUES (24, 'CLASS_DEPLOY', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"students":2,"allowFullClones":false,"teacherMachine":true,"teacherOnly":false,"idempotencyKey":"5e7a6e5cfc00744abe677e906caaa7d4f9cc91b756816201d3f1af0e3165db57","token":"ow8e0y5ax98da1bwprn5"}', 1, NULL, 5, 5, 0, 12884901888, 12884901888, NULL, NULL, NULL, '2026-12-29 06:32:36.973', '2026-12-29 06:32:38.129', '2026-12-29 06:32:42.398', '2026-12-29 06:23:51.343', NULL, '2026-12-29 06:32:41.569', 0, NULL);
INSERT INTO public.replication_runs VALUES (13, 'REPLICATION', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, 1, 1, 0, 0, 0, NULL, NULL, NULL, '2026-12-29 06:29:14.129', '2026-12-29 06:29:14.922', '2026-12-29 06:29:15.184', '2026-12-29 06:23:41.808', NULL, NULL, 0, NULL);
INSERT INTO public.replication_runs VALUES (22, 'REPLICATION', 'lab', 'TIMER', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, 2, 2, 0, 4294967296, 4294967296, NULL, NULL, NULL, '2026-12-29 06:32:21.973', '2026-12-29 06:32:21.973', '2026-12-29 06:32:24.331', '2026-12-29 06:23:49.837', NULL, '2026-12-29 06:32:24.033', 0, NULL);
INSERT INTO public.replication_runs VALUES (8, 'REPLICATION', 'lab', 'TIMER', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, 2, 2, 0, 8589934592, 8589934592, NULL, NULL, NULL, '2026-12-29 06:26:38.129', '2026-12-29 06:26:38.129', '2026-12-29 06:26:40.54', '2026-12-29 06:23:36.758', NULL, '2026-12-29 06:26:40.136', 0, NULL);
INSERT INTO public.replication_runs VALUES (17, 'BUILD', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"sourceHash":"62d8ab17b7ad9099","force":false,"retry":false,"isAdmin":true}', NULL, NULL, 1, 1, 0, 0, 0, NULL, NULL, NULL, '2026-12-29 06:29:46.973', '2026-12-29 06:29:48.129', '2026-12-29 06:30:58.229', '2026-12-29 06:23:45.02', NULL, NULL, 0, 'debian');
INSERT INTO public.replication_runs VALUES (9, 'REPLICATION', 'edge', 'TIMER', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, 1, 1, 0, 4294967296, 4294967296, NULL, NULL, NULL, '2026-12-29 06:26:38.129', '2026-12-29 06:26:38.129', '2026-12-29 06:26:40.543', '2026-12-29 06:23:37.13', NULL, '2026-12-29 06:26:40.262', 0, NULL);
INSERT INTO public.replication_runs VALUES (1, 'REPLICATION', 'lab', 'BOOT', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, 2, 2, 0, 2147483648, 2147483648, NULL, NULL, NULL, '2026-12-29 06:23:28.129', '2026-12-29 06:23:28.129', '2026-12-29 06:23:48.051', '2026-12-29 06:23:31.51', NULL, '2026-12-29 06:23:46.021', 0, NULL);
INSERT INTO public.replication_runs VALUES (3, 'BUILD', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"sourceHash":"62d8ab17b7ad9099","force":false,"retry":false,"isAdmin":true}', NULL, NULL, 1, 1, 0, 0, 0, NULL, NULL, NULL, '2026-12-29 06:23:58.129', '2026-12-29 06:23:59.129', '2026-12-29 06:25:10.361', '2026-12-29 06:23:32.808', NULL, NULL, 0, 'debian');
INSERT INTO public.replication_runs VALUES (20, 'REPLICATION', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, 1, 1, 0, 0, 0, NULL, NULL, NULL, '2026-12-29 06:32:06.973', '2026-12-29 06:32:07.289', '2026-12-29 06:32:07.572', '2026-12-29 06:23:48.234', NULL, NULL, 0, NULL);
INSERT INTO public.replication_runs VALUES (4, 'REPLICATION', 'lab', 'TIMER', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, 2, 2, 0, 8589934592, 8589934592, NULL, NULL, NULL, '2026-12-29 06:25:10.361', '2026-12-29 06:25:11.129', '2026-12-29 06:26:08.23', '2026-12-29 06:23:34.329', NULL, '2026-12-29 06:26:04.976', 0, NULL);
INSERT INTO public.replication_runs VALUES (5, 'REPLICATION', 'edge', 'TIMER', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, 0, 0, 0, 0, 0, NULL, NULL, NULL, '2026-12-29 06:26:08.23', '2026-12-29 06:26:08.23', '2026-12-29 06:26:08.23', '2026-12-29 06:23:34.365', NULL, NULL, 0, NULL);
INSERT INTO public.replication_runs VALUES (7, 'REPLICATION', 'edge', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, 0, 0, 0, 0, 0, NULL, NULL, NULL, '2026-12-29 06:26:23.129', '2026-12-29 06:26:23.937', '2026-12-29 06:26:23.937', '2026-12-29 06:23:35.113', NULL, NULL, 0, NULL);
INSERT INTO public.replication_runs VALUES (10, 'BUILD', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"sourceHash":"62d8ab17b7ad9099","force":false,"retry":false,"isAdmin":true}', NULL, NULL, 1, 1, 0, 0, 0, NULL, NULL, NULL, '2026-12-29 06:26:54.129', '2026-12-29 06:26:54.129', '2026-12-29 06:28:04.923', '2026-12-29 06:23:38.053', NULL, NULL, 0, 'debian');
INSERT INTO public.replication_runs VALUES (6, 'REPLICATION', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, 0, 0, 0, 0, 0, NULL, NULL, NULL, '2026-12-29 06:26:23.129', '2026-12-29 06:26:23.937', '2026-12-29 06:26:23.937', '2026-12-29 06:23:35.283', NULL, NULL, 0, NULL);
INSERT INTO public.replication_runs VALUES (23, 'REPLICATION', 'edge', 'TIMER', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, 2, 2, 0, 4294967296, 4294967296, NULL, NULL, NULL, '2026-12-29 06:32:21.973', '2026-12-29 06:32:21.973', '2026-12-29 06:32:24.338', '2026-12-29 06:23:50.175', NULL, '2026-12-29 06:32:24.059', 0, NULL);
INSERT INTO public.replication_runs VALUES (11, 'REPLICATION', 'lab', 'TIMER', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, 2, 2, 0, 8589934592, 8589934592, NULL, NULL, NULL, '2026-12-29 06:28:04.923', '2026-12-29 06:28:04.923', '2026-12-29 06:29:00.217', '2026-12-29 06:23:39.562', NULL, '2026-12-29 06:28:54.99', 0, NULL);
INSERT INTO public.replication_runs VALUES (18, 'REPLICATION', 'lab', 'TIMER', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, 2, 2, 0, 8589934592, 8589934592, NULL, NULL, NULL, '2026-12-29 06:30:58.229', '2026-12-29 06:30:58.973', '2026-12-29 06:31:53.774', '2026-12-29 06:23:46.427', NULL, '2026-12-29 06:31:48.578', 0, NULL);
INSERT INTO public.replication_runs VALUES (12, 'REPLICATION', 'edge', 'TIMER', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, 1, 1, 0, 0, 0, NULL, NULL, NULL, '2026-12-29 06:29:00.217', '2026-12-29 06:29:00.217', '2026-12-29 06:29:00.511', '2026-12-29 06:23:40.725', NULL, NULL, 0, NULL);
INSERT INTO public.replication_runs VALUES (16, 'REPLICATION', 'edge', 'TIMER', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, 1, 1, 0, 4294967296, 4294967296, NULL, NULL, NULL, '2026-12-29 06:29:30.922', '2026-12-29 06:29:30.922', '2026-12-29 06:29:33.26', '2026-12-29 06:23:43.364', NULL, '2026-12-29 06:29:32.973', 0, NULL);
INSERT INTO public.replication_runs VALUES (19, 'REPLICATION', 'edge', 'TIMER', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, 1, 1, 0, 0, 0, NULL, NULL, NULL, '2026-12-29 06:31:53.774', '2026-12-29 06:31:53.774', '2026-12-29 06:31:54.049', '2026-12-29 06:23:47.04', NULL, NULL, 0, NULL);
INSERT INTO public.replication_runs VALUES (25, 'BUILD', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"sourceHash":"62d8ab17b7ad9099","force":false,"retry":false,"isAdmin":true}', NULL, NULL, 1, 1, 0, 0, 0, NULL, NULL, NULL, '2026-12-29 06:32:58.129', '2026-12-29 06:32:58.398', '2026-12-29 06:34:09.316', '2026-12-29 06:23:52.533', NULL, NULL, 0, 'debian');
INSERT INTO public.replication_runs VALUES (21, 'REPLICATION', 'edge', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, 0, 0, 0, 0, 0, NULL, NULL, NULL, '2026-12-29 06:32:06.973', '2026-12-29 06:32:07.289', '2026-12-29 06:32:07.289', '2026-12-29 06:23:47.794', NULL, NULL, 0, NULL);
INSERT INTO public.replication_runs VALUES (26, 'REPLICATION', 'lab', 'TIMER', 'RUNNING', NULL, '{"asked":false,"retry":false}', NULL, NULL, 2, 0, 0, 8589934592, 2147483648, NULL, NULL, NULL, '2026-12-29 06:34:09.316', '2026-12-29 06:34:09.316', NULL, '2026-12-29 06:23:53.217', NULL, '2026-12-29 06:34:12.446', 0, NULL);


INSERT INTO public.replication_steps VALUES (1, 1, 'lab', 'REPLICA', 'QEMU', 'DONE', 9000, 'lab1', '89a42549ad822e94', 9000, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'router-replica', 90000, 'oom7b1e2re8ujbblhfq4', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":9000}]}],"content":"4375fef20c26e97f"},"prepared":true,"made":"966f91582d820e6c router-replica-incomplete-90000","identity":"732e8dd1c6938f0e","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[]},"avoid":[],"result":{"generation":"966f91582d820e6c","configDigest":"4981bff328359ea0f03c7b3ff7f80b1807f6dc27"}}', 0, NULL, 1073741824, 1073741824, NULL, NULL, '2026-12-29 06:23:30.753', '2026-12-29 06:23:28.129', '2026-12-29 06:23:37.098', '2026-12-29 06:23:31.079', '{"template":"ed37085ab8919015","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"fb1fd0ec7dbd3c8a","room":1099301912576}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (16, 15, 'lab', 'REPLICA', 'QEMU', 'DONE', 90008, 'lab1', 'eb715861f4bdfd4d', 90011, 'lab2', 'lab2', NULL, 'FULL_CLONE', 'debian-20261229.2-replica', 90012, 'lvwgfslfkao4xhcpfe8o', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90011}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008},{"node":"lab1"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"d8bd61da1c9aa5e4 debian-20261229.2-replica-incomplete-90012","identity":"c569ac6fdc2d1ed3","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[]},"avoid":[],"result":{"generation":"d8bd61da1c9aa5e4","configDigest":"e55dab00607b4850c6e86d6a3a34fb0a2cd82128"}}', 0, NULL, 4294967296, 4294967296, NULL, NULL, '2026-12-29 06:23:42.768', '2026-12-29 06:29:30.922', '2026-12-29 06:29:33.37', '2026-12-29 06:23:43.523', '{"template":"662383e2dad6bfe4","policy":"f46dc598bb22b503","storages":"4adba4a6b3d95bd0","rights":"e94666b20afcd7ef","method":"60db1c5fa5638f6f","room":1098496606208}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (33, 26, 'lab', 'TRANSFER', 'QEMU', 'MIGRATING', 90019, 'lab1', 'c4d70aff4a53736a', 90019, 'lab1', 'lab1', NULL, 'REMOTE_MIGRATE', 'debian-20261229.4', 90021, '0eiiyahy0bm0oig2lh13', 'UPID:lab1:00000764:000679F4:6B335464:qmigrate:90021:hub@pve!hub:', NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","basis":"9532f0e61355c769","concurrency":2}},"prepared":true,"made":"a59dc76630f32220 debian-20261229.4-incomplete-90017","identity":"fb287d8e9067c179","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[]},"avoid":[90017]}', 0, NULL, 4294967296, 2147483648, NULL, NULL, '2026-12-29 06:23:53.014', '2026-12-29 06:34:10.398', NULL, '2026-12-29 06:23:53.214', NULL, NULL, NULL, NULL, NULL, 'edge', 'edge1', NULL, 90017);
INSERT INTO public.replication_steps VALUES (2, 1, 'lab', 'REPLICA', 'LXC', 'DONE', 9100, 'lab1', '878ba5caa05543c8', 9100, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'alpine-3-replica', 90001, '9snvwk4b83w5dk272k46', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":9100}]}],"content":"b1e81c74b3d20d61"},"prepared":true,"made":"8c74396859a0ae63 alpine-3-replica-incomplete-90001","identity":"bcceb0189022d8f9","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[]},"avoid":[],"result":{"generation":"8c74396859a0ae63","configDigest":"74b6a99d5d0929d8dc04b4f743bc218793541b0a"}}', 0, NULL, 1073741824, 1073741824, NULL, NULL, '2026-12-29 06:23:30.753', '2026-12-29 06:23:37.098', '2026-12-29 06:23:48.051', '2026-12-29 06:23:31.299', '{"template":"57ab1e30682d8a70","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"5b229353fdb25478","room":1099301912576}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (5, 4, 'lab', 'TRANSFER', 'QEMU', 'DONE', 90002, 'lab1', 'e7d9a065467caebf', 90002, 'lab1', 'lab1', NULL, 'REMOTE_MIGRATE', 'debian-20261229.1', NULL, 'redwpejrxfiveu9yjil0', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","basis":"573bb2097fc61b63","concurrency":2}},"prepared":true,"made":"5fba88d7a5b6e8d8 debian-20261229.1-incomplete-90003","identity":"ad2015973ab61440","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[]},"avoid":[90003],"result":{"generation":"6d0da1140373bd29","configDigest":"a3ac885cb3d176f356f263b3b587ba9c634acd1a"}}', 0, NULL, 4294967296, 4294967296, NULL, NULL, '2026-12-29 06:23:33.285', '2026-12-29 06:25:13.129', '2026-12-29 06:26:08.23', '2026-12-29 06:23:34.098', NULL, NULL, NULL, NULL, NULL, 'edge', 'edge1', 'UPID:edge1:000003F0:0005A80D:6B33524B:qmtunnel:90003:hub@pve!link:', 90003);
INSERT INTO public.replication_steps VALUES (3, 3, 'lab', 'BUILD', 'QEMU', 'DONE', 0, NULL, NULL, NULL, NULL, 'lab1', 'data', 'IMPORT', 'debian-20261229.1', 90002, '14k2l6xvo9z49hcslh8e', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[]},"avoid":[]}', 0, NULL, 0, 0, NULL, NULL, '2026-12-29 06:23:32.061', '2026-12-29 06:24:01.129', '2026-12-29 06:25:10.361', '2026-12-29 06:23:32.775', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (11, 11, 'lab', 'TRANSFER', 'QEMU', 'DONE', 90008, 'lab1', 'eb715861f4bdfd4d', 90008, 'lab1', 'lab1', NULL, 'REMOTE_MIGRATE', 'debian-20261229.2', NULL, 'wxyjmoiv5gpgs2gp9xpe', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","basis":"87054a3304868f88","concurrency":2}},"prepared":true,"made":"0c19efc12de4d627 debian-20261229.2-incomplete-90009","identity":"9661890bf9423530","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[]},"avoid":[90009],"result":{"generation":"86276f01f4d4d1b5","configDigest":"43686322a576ef772b33f2197d4ab4af0d5e26a7"}}', 0, NULL, 4294967296, 4294967296, NULL, NULL, '2026-12-29 06:23:38.466', '2026-12-29 06:28:04.923', '2026-12-29 06:29:00.217', '2026-12-29 06:23:39.237', NULL, NULL, NULL, NULL, NULL, 'edge', 'edge1', 'UPID:edge1:00000420:0005EB34:6B3352F7:qmtunnel:90009:hub@pve!link:', 90009);
INSERT INTO public.replication_steps VALUES (15, 15, 'lab', 'REPLICA', 'QEMU', 'DONE', 90008, 'lab1', 'eb715861f4bdfd4d', 90008, 'lab1', 'lab1', NULL, 'FULL_CLONE', 'debian-20261229.2-replica', 90013, 'b977cmq7xwxr5hn8cxyq', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab1","vmid":90008}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab1/data"],"holders":[{"node":"lab2","vmid":90011},{"node":"lab2"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"1b7954949c20ac2e debian-20261229.2-replica-incomplete-90013","identity":"805a588e058d7a79","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[]},"avoid":[],"result":{"generation":"1b7954949c20ac2e","configDigest":"b00003a128d9bb7eaecb12f93bccb421d8f3a200"}}', 0, NULL, 4294967296, 4294967296, NULL, NULL, '2026-12-29 06:23:42.768', '2026-12-29 06:29:30.922', '2026-12-29 06:29:33.337', '2026-12-29 06:23:43.492', '{"template":"4bb23a5e553b3a71","policy":"f46dc598bb22b503","storages":"eb9aadb75325a75e","rights":"e94666b20afcd7ef","method":"656a60c03dde4a38","room":1098765041664}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (26, 24, 'lab', 'CLASS_BASE', 'QEMU', 'DONE', 90008, 'lab1', 'eb715861f4bdfd4d', NULL, 'lab1', 'lab1', NULL, 'FULL_CLONE', 'Linux-base-lab1', 10000, 'udi4pki4mla9qpfjnz6x', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["lab1/data"],"after":[]},"prepared":true,"made":"4e3b162fda50e684 Linux-base-lab1-incomplete-10000","identity":"544194c1a0fd2cc4","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[]},"avoid":[],"result":{"generation":"4e3b162fda50e684","configDigest":"0feeb2c5b2fd79f7cb2962b79c5b601675f9878d"}}', 0, NULL, 4294967296, 4294967296, NULL, NULL, '2026-12-29 06:23:50.812', '2026-12-29 06:32:38.129', '2026-12-29 06:32:40.357', '2026-12-29 06:23:51.077', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (30, 24, 'lab', 'CLASS_STUDENT', 'QEMU', 'DONE', 10001, 'lab2', 'bcfe08ab41a291f0', NULL, 'lab2', 'lab2', NULL, 'LINKED_CLONE', 'Linux-Ben', 10004, 'nvx5eb9jg0r8ft84ch4e', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"vmid":10004,"student":2,"storages":["lab2/data"],"after":[],"sourceStep":"aztxl3az3dfj3u6q6jh6"},"prepared":true,"made":"9bcfc5e3be108dce Linux-Ben","machine":"f0597ad4c2cf3c86","avoid":[]}', 0, NULL, 0, 0, NULL, NULL, '2026-12-29 06:23:50.812', '2026-12-29 06:32:40.453', '2026-12-29 06:32:40.755', '2026-12-29 06:23:51.226', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (29, 24, 'lab', 'CLASS_STUDENT', 'QEMU', 'DONE', 10000, 'lab1', '4e3b162fda50e684', NULL, 'lab1', 'lab1', NULL, 'LINKED_CLONE', 'Linux-Ada', 10003, 'nwzzfczx03qnvlt28kxv', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"vmid":10003,"student":1,"storages":["lab1/data"],"after":[],"sourceStep":"udi4pki4mla9qpfjnz6x"},"prepared":true,"made":"fceb41a0a5235230 Linux-Ada","machine":"2ec0d554f8303d2a","avoid":[]}', 0, NULL, 0, 0, NULL, NULL, '2026-12-29 06:23:50.812', '2026-12-29 06:32:40.357', '2026-12-29 06:32:41.033', '2026-12-29 06:23:51.256', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (28, 24, 'lab', 'CLASS_TEACHER', 'QEMU', 'DONE', 90008, 'lab1', 'eb715861f4bdfd4d', NULL, 'lab1', 'lab1', NULL, 'FULL_CLONE', 'Linux-teacher', 10002, 'pljnqrx38vs0ux39rkd5', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"storages":["lab1/data"],"after":[]},"prepared":true,"made":"d5b79d8c4e50dbb0 Linux-teacher","machine":"c1180aa1a20ee438","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[]},"avoid":[]}', 0, NULL, 4294967296, 4294967296, NULL, NULL, '2026-12-29 06:23:50.812', '2026-12-29 06:32:40.357', '2026-12-29 06:32:42.398', '2026-12-29 06:23:51.332', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (32, 26, 'lab', 'REPLICA', 'QEMU', 'PLANNED', 90019, 'lab1', 'c4d70aff4a53736a', 90019, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'debian-20261229.4-replica', NULL, '11dvlfb3lyxtcy29rzo4', NULL, NULL, NULL, '{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90019}]}],"content":"b54db90fdb64daa1"}}', 0, NULL, 4294967296, 0, NULL, NULL, '2026-12-29 06:23:53.014', NULL, NULL, '2026-12-29 06:23:53.014', '{"template":"49ba4fce18abcb76","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"3fa4bf01276b03d6","room":1097422864384}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (12, 12, 'edge', 'REMOVE', 'QEMU', 'DONE', 90003, NULL, NULL, NULL, NULL, 'edge1', NULL, 'REMOVE', 'debian-20261229.1-replica', 90004, '7w2myvnnqzj8un995jqn', NULL, NULL, NULL, '{"recipe":{"stop":false,"made":"5b7v7vvacjp9yqajhtpl","halfMade":false,"cause":"REPLACED","after":[]}}', 0, NULL, 0, 0, NULL, NULL, '2026-12-29 06:23:40.139', '2026-12-29 06:29:00.217', '2026-12-29 06:29:00.511', '2026-12-29 06:23:40.399', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (19, 18, 'lab', 'TRANSFER', 'QEMU', 'DONE', 90014, 'lab1', 'd49f75afe3f53fdf', 90014, 'lab1', 'lab1', NULL, 'REMOTE_MIGRATE', 'debian-20261229.3', NULL, 'ilunz2u149112uvrxv9x', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","basis":"91fbc356d1df75c3","concurrency":2}},"prepared":true,"made":"94146ecc0a47a5b5 debian-20261229.3-incomplete-90015","identity":"f7e2eda619596bcf","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[]},"avoid":[90015],"result":{"generation":"81915e6d3bbad2e0","configDigest":"b9643424d7e72a2e784ab8e838b14dfb84b77ec4"}}', 0, NULL, 4294967296, 4294967296, NULL, NULL, '2026-12-29 06:23:45.571', '2026-12-29 06:30:58.973', '2026-12-29 06:31:53.774', '2026-12-29 06:23:46.261', NULL, NULL, NULL, NULL, NULL, 'edge', 'edge1', 'UPID:edge1:0000045B:00062F2E:6B3353A5:qmtunnel:90015:hub@pve!link:', 90015);
INSERT INTO public.replication_steps VALUES (18, 18, 'lab', 'REPLICA', 'QEMU', 'DONE', 90014, 'lab1', 'd49f75afe3f53fdf', 90014, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'debian-20261229.3-replica', 90017, '85vi8c8vt8462xa7iwsr', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90014}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"1d590bb27455523a debian-20261229.3-replica-incomplete-90017","identity":"d0707adfcc837d45","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[]},"avoid":[],"result":{"generation":"1d590bb27455523a","configDigest":"2c0e46f02f3a5f5be77c1c3672a567bf7930a752"}}', 0, NULL, 4294967296, 4294967296, NULL, NULL, '2026-12-29 06:23:45.571', '2026-12-29 06:31:03.129', '2026-12-29 06:31:47.306', '2026-12-29 06:23:46.165', '{"template":"7d047c081c1a344f","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"79a74fdc9a0a24bc","room":1098228170752}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (25, 22, 'lab', 'REMOVE', 'QEMU', 'DONE', 90014, NULL, NULL, NULL, NULL, 'lab2', NULL, 'REMOVE', 'debian-20261229.3-replica', 90017, 's0widuo3gb9sdgrdfjk0', NULL, NULL, NULL, '{"recipe":{"stop":false,"made":"85vi8c8vt8462xa7iwsr","halfMade":false,"cause":"RETIRED","after":[]}}', 0, NULL, 0, 0, NULL, NULL, '2026-12-29 06:23:49.407', '2026-12-29 06:32:21.973', '2026-12-29 06:32:22.258', '2026-12-29 06:23:49.52', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (22, 23, 'edge', 'REPLICA', 'QEMU', 'DONE', 90009, 'edge1', '86276f01f4d4d1b5', 90009, 'edge1', 'edge1', NULL, 'FULL_CLONE', 'debian-20261229.2-replica', 90016, 'rysjkq7l9a1328bbwzzt', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"edge1","vmid":90009}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"0bd0857e601ba9e1 debian-20261229.2-replica-incomplete-90016","identity":"d6cc263815ec7a4a","write":{"phase":"CLONING","clusterId":"edge","node":"edge1","pools":[]},"avoid":[],"result":{"generation":"0bd0857e601ba9e1","configDigest":"6e23ddf9aa894dcb04a2e3a9281990abb7f5254f"}}', 0, NULL, 4294967296, 4294967296, NULL, NULL, '2026-12-29 06:23:49.264', '2026-12-29 06:32:21.973', '2026-12-29 06:32:24.338', '2026-12-29 06:23:50.005', '{"template":"23e8df2a8d9a2da1","policy":"f46dc598bb22b503","storages":"2f2d273829c4c099","rights":"e94666b20afcd7ef","method":"62a0f0498249f468","room":1098706321408}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (4, 4, 'lab', 'REPLICA', 'QEMU', 'DONE', 90002, 'lab1', 'e7d9a065467caebf', 90002, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'debian-20261229.1-replica', 90005, '0latbq2nmterc205n31f', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90002}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"97ae3f0e841f3ca7 debian-20261229.1-replica-incomplete-90005","identity":"a960280234d5f78d","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[]},"avoid":[],"result":{"generation":"97ae3f0e841f3ca7","configDigest":"65581be2ad756b9cc3af7472fe8a2c40b14d14e1"}}', 0, NULL, 4294967296, 4294967296, NULL, NULL, '2026-12-29 06:23:33.285', '2026-12-29 06:25:18.129', '2026-12-29 06:26:05.278', '2026-12-29 06:23:34.014', '{"template":"7da402ea3529ba62","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"337a754ff5e7f41e","room":1099033477120}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (8, 8, 'lab', 'REPLICA', 'QEMU', 'DONE', 90002, 'lab1', 'e7d9a065467caebf', 90005, 'lab2', 'lab2', NULL, 'FULL_CLONE', 'debian-20261229.1-replica', 90007, '4u82biahc46q2ivx348j', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90005}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90002},{"node":"lab1"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"7bebba3daaa1f398 debian-20261229.1-replica-incomplete-90007","identity":"526efc3efafdb817","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[]},"avoid":[],"result":{"generation":"7bebba3daaa1f398","configDigest":"0785cdf6e08e615405158117db2dc61ef72b979c"}}', 0, NULL, 4294967296, 4294967296, NULL, NULL, '2026-12-29 06:23:36.247', '2026-12-29 06:26:38.129', '2026-12-29 06:26:40.411', '2026-12-29 06:23:36.577', '{"template":"de1fb19dc7bf1a3d","policy":"f46dc598bb22b503","storages":"4adba4a6b3d95bd0","rights":"e94666b20afcd7ef","method":"d00bffabf8482af3","room":1099033477120}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (10, 11, 'lab', 'REPLICA', 'QEMU', 'DONE', 90008, 'lab1', 'eb715861f4bdfd4d', 90008, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'debian-20261229.2-replica', 90011, 'r9ruzzdhgms8y8101dj7', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"d74f4ef20359e06c debian-20261229.2-replica-incomplete-90011","identity":"69e27a59eac438b6","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[]},"avoid":[],"result":{"generation":"d74f4ef20359e06c","configDigest":"8cb0bfe0add4d8bb2f45beed2244096a78600b42"}}', 0, NULL, 4294967296, 4294967296, NULL, NULL, '2026-12-29 06:23:38.466', '2026-12-29 06:28:08.129', '2026-12-29 06:28:53.218', '2026-12-29 06:23:39.107', '{"template":"4906044dd1b11832","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"fcb091baf4834b09","room":1098496606208}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (13, 13, 'lab', 'REMOVE', 'QEMU', 'DONE', 90002, NULL, NULL, NULL, NULL, 'lab1', NULL, 'REMOVE', 'debian-20261229.1-replica', 90006, '5xotgctx6883ons5rbah', NULL, NULL, NULL, '{"recipe":{"stop":false,"made":"2m388o4roy7m5tmfwdel","halfMade":false,"cause":"REPLACED","after":[]}}', 0, NULL, 0, 0, NULL, NULL, '2026-12-29 06:23:41.544', '2026-12-29 06:29:14.922', '2026-12-29 06:29:15.184', '2026-12-29 06:23:41.609', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (17, 17, 'lab', 'BUILD', 'QEMU', 'DONE', 0, NULL, NULL, NULL, NULL, 'lab1', 'data', 'IMPORT', 'debian-20261229.3', 90014, '1p9xtyff87ly6mhh9w8j', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[]},"avoid":[]}', 0, NULL, 0, 0, NULL, NULL, '2026-12-29 06:23:44.098', '2026-12-29 06:29:48.973', '2026-12-29 06:30:58.229', '2026-12-29 06:23:44.988', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (20, 19, 'edge', 'REMOVE', 'QEMU', 'DONE', 90009, NULL, NULL, NULL, NULL, 'edge1', NULL, 'REMOVE', 'debian-20261229.2-replica', 90010, '4ltj1j7mmup06wn098oy', NULL, NULL, NULL, '{"recipe":{"stop":false,"made":"4ks0xbrqmikhxctvj89f","halfMade":false,"cause":"REPLACED","after":[]}}', 0, NULL, 0, 0, NULL, NULL, '2026-12-29 06:23:46.833', '2026-12-29 06:31:53.774', '2026-12-29 06:31:54.049', '2026-12-29 06:23:46.887', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (7, 8, 'lab', 'REPLICA', 'QEMU', 'DONE', 90002, 'lab1', 'e7d9a065467caebf', 90002, 'lab1', 'lab1', NULL, 'FULL_CLONE', 'debian-20261229.1-replica', 90006, '2m388o4roy7m5tmfwdel', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab1","vmid":90002}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab1/data"],"holders":[{"node":"lab2","vmid":90005},{"node":"lab2"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"97cbc9b0f0fc2ab5 debian-20261229.1-replica-incomplete-90006","identity":"0c07fb3550eace27","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[]},"avoid":[],"result":{"generation":"97cbc9b0f0fc2ab5","configDigest":"9a03c493f336c73b8992fec2492161c4023b9c23"}}', 0, NULL, 4294967296, 4294967296, NULL, NULL, '2026-12-29 06:23:36.247', '2026-12-29 06:26:38.129', '2026-12-29 06:26:40.54', '2026-12-29 06:23:36.604', '{"template":"4300cc4e74023c97","policy":"f46dc598bb22b503","storages":"eb9aadb75325a75e","rights":"e94666b20afcd7ef","method":"9f5ce6885b8e2cd6","room":1099033477120}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (6, 9, 'edge', 'REPLICA', 'QEMU', 'DONE', 90003, 'edge1', '6d0da1140373bd29', 90003, 'edge1', 'edge1', NULL, 'FULL_CLONE', 'debian-20261229.1-replica', 90004, '5b7v7vvacjp9yqajhtpl', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"edge1","vmid":90003}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"4cca5ca54721a9db debian-20261229.1-replica-incomplete-90004","identity":"e1d8ebdc0e8dc2aa","write":{"phase":"CLONING","clusterId":"edge","node":"edge1","pools":[]},"avoid":[],"result":{"generation":"4cca5ca54721a9db","configDigest":"1cf6338142f82f1aff7e8818dc396a43e4213c2a"}}', 0, NULL, 4294967296, 4294967296, NULL, NULL, '2026-12-29 06:23:36.094', '2026-12-29 06:26:38.129', '2026-12-29 06:26:40.543', '2026-12-29 06:23:36.945', '{"template":"5fc52c2e1190b96d","policy":"f46dc598bb22b503","storages":"2f2d273829c4c099","rights":"e94666b20afcd7ef","method":"f9fd04df303d3599","room":1099243192320}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (14, 16, 'edge', 'REPLICA', 'QEMU', 'DONE', 90009, 'edge1', '86276f01f4d4d1b5', 90009, 'edge1', 'edge1', NULL, 'FULL_CLONE', 'debian-20261229.2-replica', 90010, '4ks0xbrqmikhxctvj89f', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"edge1","vmid":90009}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"1c373e1b0bd94607 debian-20261229.2-replica-incomplete-90010","identity":"1df6bc5c96466108","write":{"phase":"CLONING","clusterId":"edge","node":"edge1","pools":[]},"avoid":[],"result":{"generation":"1c373e1b0bd94607","configDigest":"da4084070e6d14f1486c8f7dbb287c761b6d95ab"}}', 0, NULL, 4294967296, 4294967296, NULL, NULL, '2026-12-29 06:23:42.715', '2026-12-29 06:29:30.922', '2026-12-29 06:29:33.26', '2026-12-29 06:23:43.152', '{"template":"34d6f73a97fcb849","policy":"f46dc598bb22b503","storages":"2f2d273829c4c099","rights":"e94666b20afcd7ef","method":"62a0f0498249f468","room":1098974756864}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (23, 23, 'edge', 'REMOVE', 'QEMU', 'DONE', 90014, NULL, NULL, NULL, NULL, 'edge1', NULL, 'REMOVE', 'debian-20261229.3', 90015, '6htvyf1niqnr3ifjcu8k', NULL, NULL, NULL, '{"recipe":{"stop":false,"made":"ilunz2u149112uvrxv9x","halfMade":false,"cause":"RETIRED","after":[]}}', 0, NULL, 0, 0, NULL, NULL, '2026-12-29 06:23:49.264', '2026-12-29 06:32:21.973', '2026-12-29 06:32:22.645', '2026-12-29 06:23:49.543', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (9, 10, 'lab', 'BUILD', 'QEMU', 'DONE', 0, NULL, NULL, NULL, NULL, 'lab1', 'data', 'IMPORT', 'debian-20261229.2', 90008, 'uvtmuo88678uggj12hy9', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[]},"avoid":[]}', 0, NULL, 0, 0, NULL, NULL, '2026-12-29 06:23:37.455', '2026-12-29 06:26:56.129', '2026-12-29 06:28:04.923', '2026-12-29 06:23:38.031', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (21, 20, 'lab', 'REMOVE', 'QEMU', 'DONE', 90008, NULL, NULL, NULL, NULL, 'lab1', NULL, 'REMOVE', 'debian-20261229.2-replica', 90013, '8953xcrk42m4ey1iwp3g', NULL, NULL, NULL, '{"recipe":{"stop":false,"made":"b977cmq7xwxr5hn8cxyq","halfMade":false,"cause":"REPLACED","after":[]}}', 0, NULL, 0, 0, NULL, NULL, '2026-12-29 06:23:47.87', '2026-12-29 06:32:07.289', '2026-12-29 06:32:07.572', '2026-12-29 06:23:48.006', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (24, 22, 'lab', 'REPLICA', 'QEMU', 'DONE', 90008, 'lab1', 'eb715861f4bdfd4d', 90008, 'lab1', 'lab1', NULL, 'FULL_CLONE', 'debian-20261229.2-replica', 90018, 'yt1ofwcpfa5pqe1sxtns', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab1","vmid":90008}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab1/data"],"holders":[{"node":"lab2","vmid":90011},{"node":"lab2","vmid":90012}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"29a0dc191a241a56 debian-20261229.2-replica-incomplete-90018","identity":"d794586005e3f870","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[]},"avoid":[],"result":{"generation":"29a0dc191a241a56","configDigest":"2217eeb133153bf8ce5fcaa2f0bb30b3a02a76bd"}}', 0, NULL, 4294967296, 4294967296, NULL, NULL, '2026-12-29 06:23:49.407', '2026-12-29 06:32:21.973', '2026-12-29 06:32:24.331', '2026-12-29 06:23:49.664', '{"template":"2a5063796e4903a6","policy":"f46dc598bb22b503","storages":"eb9aadb75325a75e","rights":"e94666b20afcd7ef","method":"656a60c03dde4a38","room":1098496606208}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (27, 24, 'lab', 'CLASS_BASE', 'QEMU', 'DONE', 90008, 'lab1', 'eb715861f4bdfd4d', 90011, 'lab2', 'lab2', NULL, 'FULL_CLONE', 'Linux-base-lab2', 10001, 'aztxl3az3dfj3u6q6jh6', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90011}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"bcfe08ab41a291f0 Linux-base-lab2-incomplete-10001","identity":"1a33dffcf8f8dd5f","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[]},"avoid":[],"result":{"generation":"bcfe08ab41a291f0","configDigest":"be611bd232f138dcee72fd72e32fccac4926e3f2"}}', 0, NULL, 4294967296, 4294967296, NULL, NULL, '2026-12-29 06:23:50.812', '2026-12-29 06:32:38.129', '2026-12-29 06:32:40.453', '2026-12-29 06:23:51.161', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.replication_steps VALUES (31, 25, 'lab', 'BUILD', 'QEMU', 'DONE', 0, NULL, NULL, NULL, NULL, 'lab1', 'data', 'IMPORT', 'debian-20261229.4', 90019, 'ohegorrdueciqgdnak57', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[]},"avoid":[]}', 0, NULL, 0, 0, NULL, NULL, '2026-12-29 06:23:51.746', '2026-12-29 06:33:00.398', '2026-12-29 06:34:09.316', '2026-12-29 06:23:52.506', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


INSERT INTO public.servers VALUES ('vm/7169/t2iwj434cwb32cywpzm3/4d023de0016d', '["lab","edge"]', '2026-12-29 06:23:28.129', '2026-12-29 06:34:33.129', '["alpine"]');


INSERT INTO public.storages VALUES (1, 'edge', 'edge1', 'data', 'dir', false, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (2, 'edge', 'edge1', 'local', 'dir', false, 'import,iso,vztmpl', true, true);
INSERT INTO public.storages VALUES (3, 'lab', 'lab1', 'data', 'dir', false, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (4, 'lab', 'lab1', 'local', 'dir', false, 'import,iso,vztmpl', true, true);
INSERT INTO public.storages VALUES (5, 'lab', 'lab2', 'data', 'dir', false, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (6, 'lab', 'lab2', 'local', 'dir', false, 'import,iso,vztmpl', true, true);


INSERT INTO public.template_changes VALUES (1, '2026-12-29 06:23:28.129', 'DISCOVERED', 1, 'lab', 9000, 'router', 'lab1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (2, '2026-12-29 06:23:28.129', 'DISCOVERED', 2, 'lab', 9100, 'alpine-3', 'lab1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (3, '2026-12-29 06:23:37.098', 'REPLICATED', 3, 'lab', 90000, 'router-replica', 'lab2', NULL, 1, NULL);
INSERT INTO public.template_changes VALUES (4, '2026-12-29 06:23:48.051', 'REPLICATED', 4, 'lab', 90001, 'alpine-3-replica', 'lab2', NULL, 1, NULL);
INSERT INTO public.template_changes VALUES (5, '2026-12-29 06:25:10.361', 'DISCOVERED', 5, 'lab', 90002, 'debian-20261229.1', 'lab1', NULL, 3, 'built from http://127.0.0.1:35311/trixie/20261101-2537/debian-13-genericcloud-amd64-20261101-2537.qcow2');
INSERT INTO public.template_changes VALUES (6, '2026-12-29 06:26:05.278', 'REPLICATED', 6, 'lab', 90005, 'debian-20261229.1-replica', 'lab2', NULL, 4, NULL);
INSERT INTO public.template_changes VALUES (7, '2026-12-29 06:26:08.23', 'REPLICATED', 7, 'edge', 90003, 'debian-20261229.1', 'edge1', NULL, 4, 'transferred from another cluster');
INSERT INTO public.template_changes VALUES (8, '2026-12-29 06:26:40.411', 'REPLICATED', 8, 'lab', 90007, 'debian-20261229.1-replica', 'lab2', NULL, 8, NULL);
INSERT INTO public.template_changes VALUES (11, '2026-12-29 06:28:04.923', 'DISCOVERED', 11, 'lab', 90008, 'debian-20261229.2', 'lab1', NULL, 10, 'built from http://127.0.0.1:35311/trixie/20261102-2537/debian-13-genericcloud-amd64-20261102-2537.qcow2');
INSERT INTO public.template_changes VALUES (12, '2026-12-29 06:28:53.218', 'REPLICATED', 12, 'lab', 90011, 'debian-20261229.2-replica', 'lab2', NULL, 11, NULL);
INSERT INTO public.template_changes VALUES (13, '2026-12-29 06:29:00.217', 'REPLICATED', 13, 'edge', 90009, 'debian-20261229.2', 'edge1', NULL, 11, 'transferred from another cluster');
INSERT INTO public.template_changes VALUES (10, '2026-12-29 06:26:40.543', 'REPLICATED', NULL, 'edge', 90004, 'debian-20261229.1-replica', 'edge1', NULL, 9, NULL);
INSERT INTO public.template_changes VALUES (14, '2026-12-29 06:29:00.511', 'REMOVED', NULL, 'edge', 90004, 'debian-20261229.1-replica', 'edge1', NULL, 12, NULL);
INSERT INTO public.template_changes VALUES (9, '2026-12-29 06:26:40.54', 'REPLICATED', NULL, 'lab', 90006, 'debian-20261229.1-replica', 'lab1', NULL, 8, NULL);
INSERT INTO public.template_changes VALUES (15, '2026-12-29 06:29:15.184', 'REMOVED', NULL, 'lab', 90006, 'debian-20261229.1-replica', 'lab1', NULL, 13, NULL);
INSERT INTO public.template_changes VALUES (18, '2026-12-29 06:29:33.37', 'REPLICATED', 16, 'lab', 90012, 'debian-20261229.2-replica', 'lab2', NULL, 15, NULL);
INSERT INTO public.template_changes VALUES (19, '2026-12-29 06:30:58.229', 'DISCOVERED', 17, 'lab', 90014, 'debian-20261229.3', 'lab1', NULL, 17, 'built from http://127.0.0.1:35311/trixie/20261103-2537/debian-13-genericcloud-amd64-20261103-2537.qcow2');
INSERT INTO public.template_changes VALUES (16, '2026-12-29 06:29:33.26', 'REPLICATED', NULL, 'edge', 90010, 'debian-20261229.2-replica', 'edge1', NULL, 16, NULL);
INSERT INTO public.template_changes VALUES (22, '2026-12-29 06:31:54.049', 'REMOVED', NULL, 'edge', 90010, 'debian-20261229.2-replica', 'edge1', NULL, 19, NULL);
INSERT INTO public.template_changes VALUES (17, '2026-12-29 06:29:33.337', 'REPLICATED', NULL, 'lab', 90013, 'debian-20261229.2-replica', 'lab1', NULL, 15, NULL);
INSERT INTO public.template_changes VALUES (23, '2026-12-29 06:32:07.572', 'REMOVED', NULL, 'lab', 90013, 'debian-20261229.2-replica', 'lab1', NULL, 20, NULL);
INSERT INTO public.template_changes VALUES (20, '2026-12-29 06:31:47.306', 'REPLICATED', NULL, 'lab', 90017, 'debian-20261229.3-replica', 'lab2', NULL, 18, NULL);
INSERT INTO public.template_changes VALUES (24, '2026-12-29 06:32:22.258', 'REMOVED', NULL, 'lab', 90017, 'debian-20261229.3-replica', 'lab2', NULL, 22, NULL);
INSERT INTO public.template_changes VALUES (21, '2026-12-29 06:31:53.774', 'REPLICATED', NULL, 'edge', 90015, 'debian-20261229.3', 'edge1', NULL, 18, 'transferred from another cluster');
INSERT INTO public.template_changes VALUES (25, '2026-12-29 06:32:22.645', 'REMOVED', NULL, 'edge', 90015, 'debian-20261229.3', 'edge1', NULL, 23, NULL);
INSERT INTO public.template_changes VALUES (26, '2026-12-29 06:32:24.331', 'REPLICATED', 20, 'lab', 90018, 'debian-20261229.2-replica', 'lab1', NULL, 22, NULL);
INSERT INTO public.template_changes VALUES (27, '2026-12-29 06:32:24.338', 'REPLICATED', 21, 'edge', 90016, 'debian-20261229.2-replica', 'edge1', NULL, 23, NULL);
INSERT INTO public.template_changes VALUES (28, '2026-12-29 06:32:40.357', 'REPLICATED', 22, 'lab', 10000, 'Linux-base-lab1', 'lab1', NULL, 24, 'class base');
INSERT INTO public.template_changes VALUES (29, '2026-12-29 06:32:40.453', 'REPLICATED', 23, 'lab', 10001, 'Linux-base-lab2', 'lab2', NULL, 24, 'class base');
INSERT INTO public.template_changes VALUES (30, '2026-12-29 06:34:09.316', 'DISCOVERED', 24, 'lab', 90019, 'debian-20261229.4', 'lab1', NULL, 25, 'built from http://127.0.0.1:35311/trixie/20261104-2537/debian-13-genericcloud-amd64-20261104-2537.qcow2');


INSERT INTO public.templates VALUES (7, 'debian-20261229.1', 90003, '127.0.2.1', 'edge', 'edge1', 'QEMU', 'PRESENT', false, 90002, 'lab1', false, NULL, NULL, NULL, '6d0da1140373bd29', 'e7d9a065467caebf', 'a3ac885cb3d176f356f263b3b587ba9c634acd1a', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-29 06:23:34.103', '2026-12-29 06:23:46.418', '2026-12-29 06:32:24.338', NULL, '2026-12-29 06:25:13.129', NULL, '2026-12-29 06:24:03', 2, 'lab', 'e7d9a065467caebf', 'VERIFIED', NULL, '284fca1d33dcb7b8', 'b54db90fdb64daa1', '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"]}', NULL, NULL, '2026-12-29 06:25:19', NULL);
INSERT INTO public.templates VALUES (21, 'debian-20261229.2-replica', 90016, '127.0.2.1', 'edge', 'edge1', 'QEMU', 'PRESENT', true, 90009, 'edge1', false, NULL, NULL, NULL, '0bd0857e601ba9e1', '86276f01f4d4d1b5', '6e23ddf9aa894dcb04a2e3a9281990abb7f5254f', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-29 06:23:50.009', '2026-12-29 06:23:50.186', '2026-12-29 06:32:24.338', NULL, '2026-12-29 06:32:21.973', NULL, '2026-12-29 06:26:58', NULL, NULL, 'eb715861f4bdfd4d', 'VERIFIED', NULL, 'a5ee5d0220f726c1', 'b54db90fdb64daa1', NULL, NULL, NULL, '2026-12-29 06:32:22', 'debian-latest');
INSERT INTO public.templates VALUES (23, 'Linux-base-lab2', 10001, '127.0.1.1', 'lab', 'lab2', 'QEMU', 'PRESENT', true, 90008, 'lab1', true, 1, NULL, NULL, 'bcfe08ab41a291f0', 'eb715861f4bdfd4d', 'be611bd232f138dcee72fd72e32fccac4926e3f2', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-29 06:23:51.169', '2026-12-29 06:23:51.697', '2026-12-29 06:34:09.316', NULL, '2026-12-29 06:28:08.129', NULL, '2026-12-29 06:26:58', NULL, NULL, 'eb715861f4bdfd4d', 'VERIFIED', NULL, '73c5dd144bde2795', NULL, NULL, NULL, NULL, '2026-12-29 06:32:38', NULL);
INSERT INTO public.templates VALUES (11, 'debian-20261229.2', 90008, '127.0.1.1', 'lab', 'lab1', 'QEMU', 'PRESENT', false, NULL, NULL, false, NULL, NULL, NULL, 'eb715861f4bdfd4d', NULL, 'ce1ae0caf39e5c5daf4cfa7730317e985c1fd463', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-29 06:23:38.036', '2026-12-29 06:23:49.012', '2026-12-29 06:34:09.316', NULL, NULL, NULL, '2026-12-29 06:26:58', 3, NULL, 'eb715861f4bdfd4d', 'VERIFIED', NULL, '29859dcc11d0de3a', NULL, NULL, NULL, NULL, NULL, 'debian-stable');
INSERT INTO public.templates VALUES (12, 'debian-20261229.2-replica', 90011, '127.0.1.1', 'lab', 'lab2', 'QEMU', 'PRESENT', true, 90008, 'lab1', false, NULL, NULL, NULL, 'd74f4ef20359e06c', 'eb715861f4bdfd4d', 'd81d45c3dfa5d675b9ad2aefc8df55aa83f9dc6b', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-29 06:23:39.111', '2026-12-29 06:23:49.024', '2026-12-29 06:34:09.316', NULL, '2026-12-29 06:28:08.129', NULL, '2026-12-29 06:26:58', NULL, NULL, 'eb715861f4bdfd4d', 'VERIFIED', NULL, '3be28407f2f53b44', 'b54db90fdb64daa1', NULL, NULL, NULL, '2026-12-29 06:28:10', 'debian-latest');
INSERT INTO public.templates VALUES (5, 'debian-20261229.1', 90002, '127.0.1.1', 'lab', 'lab1', 'QEMU', 'PRESENT', false, NULL, NULL, false, NULL, NULL, NULL, 'e7d9a065467caebf', NULL, '4504a714c282014d26ec0351904dd976b934e138', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-29 06:23:32.783', '2026-12-29 06:23:44.047', '2026-12-29 06:34:09.316', NULL, NULL, NULL, '2026-12-29 06:24:03', 2, NULL, 'e7d9a065467caebf', 'VERIFIED', NULL, 'a81392efc315b8a7', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (16, 'debian-20261229.2-replica', 90012, '127.0.1.1', 'lab', 'lab2', 'QEMU', 'PRESENT', true, 90008, 'lab1', false, NULL, NULL, NULL, 'd8bd61da1c9aa5e4', 'eb715861f4bdfd4d', 'dc4ca51efc6bfc27c542d5ad296fa076a4a62e71', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-29 06:23:43.528', '2026-12-29 06:23:44.05', '2026-12-29 06:34:09.316', NULL, '2026-12-29 06:28:08.129', NULL, '2026-12-29 06:26:58', NULL, NULL, 'eb715861f4bdfd4d', 'VERIFIED', NULL, 'fafe1d4df2c393b1', 'b54db90fdb64daa1', NULL, NULL, NULL, '2026-12-29 06:29:31', 'debian-stable');
INSERT INTO public.templates VALUES (1, 'router', 9000, '127.0.1.1', 'lab', 'lab1', 'QEMU', 'PRESENT', false, NULL, NULL, false, NULL, NULL, NULL, '89a42549ad822e94', NULL, 'a5c85982ef6b097bdfa6db6da31299019ec21da2', 1073741824, 'data', false, true, NULL, NULL, NULL, '', NULL, false, '2026-12-29 06:23:28.129', '2026-12-29 06:23:29.618', '2026-12-29 06:34:09.316', NULL, NULL, NULL, NULL, NULL, NULL, '89a42549ad822e94', 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (6, 'debian-20261229.1-replica', 90005, '127.0.1.1', 'lab', 'lab2', 'QEMU', 'PRESENT', true, 90002, 'lab1', false, NULL, NULL, NULL, '97ae3f0e841f3ca7', 'e7d9a065467caebf', '65581be2ad756b9cc3af7472fe8a2c40b14d14e1', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-29 06:23:34.018', '2026-12-29 06:23:41.2', '2026-12-29 06:34:09.316', NULL, '2026-12-29 06:25:18.129', NULL, '2026-12-29 06:24:03', NULL, NULL, 'e7d9a065467caebf', 'VERIFIED', NULL, '32bebbbbdc76c5c9', 'b54db90fdb64daa1', NULL, NULL, NULL, '2026-12-29 06:25:20', NULL);
INSERT INTO public.templates VALUES (22, 'Linux-base-lab1', 10000, '127.0.1.1', 'lab', 'lab1', 'QEMU', 'PRESENT', true, 90008, 'lab1', true, 1, NULL, NULL, '4e3b162fda50e684', 'eb715861f4bdfd4d', '0feeb2c5b2fd79f7cb2962b79c5b601675f9878d', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-29 06:23:51.088', '2026-12-29 06:23:51.696', '2026-12-29 06:34:09.316', NULL, '2026-12-29 06:32:38.129', NULL, '2026-12-29 06:26:58', NULL, NULL, 'eb715861f4bdfd4d', 'VERIFIED', NULL, 'f8397ce5fe0f6950', NULL, NULL, NULL, NULL, '2026-12-29 06:32:38', NULL);
INSERT INTO public.templates VALUES (24, 'debian-20261229.4', 90019, '127.0.1.1', 'lab', 'lab1', 'QEMU', 'PRESENT', false, NULL, NULL, false, NULL, NULL, NULL, 'c4d70aff4a53736a', NULL, '0a9da006e08cb9506713480297bfafa0cfc06142', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-29 06:23:52.51', '2026-12-29 06:23:52.698', '2026-12-29 06:34:09.316', NULL, NULL, NULL, '2026-12-29 06:33:02', 5, NULL, 'c4d70aff4a53736a', 'VERIFIED', NULL, '5e0e35a2de584edf', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (8, 'debian-20261229.1-replica', 90007, '127.0.1.1', 'lab', 'lab2', 'QEMU', 'PRESENT', true, 90002, 'lab1', false, NULL, NULL, NULL, '7bebba3daaa1f398', 'e7d9a065467caebf', 'e567c5d6e1338527743fef8c93c7dd39b0a71f57', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-29 06:23:36.584', '2026-12-29 06:23:44.049', '2026-12-29 06:34:09.316', NULL, '2026-12-29 06:25:18.129', NULL, '2026-12-29 06:24:03', NULL, NULL, 'e7d9a065467caebf', 'VERIFIED', NULL, '942bd72419b867b7', 'b54db90fdb64daa1', NULL, NULL, NULL, '2026-12-29 06:26:38', NULL);
INSERT INTO public.templates VALUES (3, 'router-replica', 90000, '127.0.1.1', 'lab', 'lab2', 'QEMU', 'PRESENT', true, 9000, 'lab1', false, NULL, NULL, NULL, '966f91582d820e6c', '89a42549ad822e94', '4981bff328359ea0f03c7b3ff7f80b1807f6dc27', 1073741824, 'data', false, true, NULL, NULL, NULL, '', NULL, false, '2026-12-29 06:23:31.088', '2026-12-29 06:23:31.38', '2026-12-29 06:34:09.316', NULL, '2026-12-29 06:23:28.129', NULL, NULL, NULL, NULL, '89a42549ad822e94', 'VERIFIED', NULL, '38ebac727fa84e40', '4375fef20c26e97f', NULL, NULL, NULL, '2026-12-29 06:23:29', NULL);
INSERT INTO public.templates VALUES (4, 'alpine-3-replica', 90001, '127.0.1.1', 'lab', 'lab2', 'LXC', 'PRESENT', true, 9100, 'lab1', false, NULL, NULL, NULL, '8c74396859a0ae63', '878ba5caa05543c8', '74b6a99d5d0929d8dc04b4f743bc218793541b0a', 1073741824, 'data', false, true, NULL, NULL, NULL, '', NULL, false, '2026-12-29 06:23:31.307', '2026-12-29 06:23:31.386', '2026-12-29 06:34:09.316', NULL, '2026-12-29 06:23:37.098', NULL, NULL, NULL, NULL, '878ba5caa05543c8', 'VERIFIED', NULL, NULL, 'b1e81c74b3d20d61', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (20, 'debian-20261229.2-replica', 90018, '127.0.1.1', 'lab', 'lab1', 'QEMU', 'PRESENT', true, 90008, 'lab1', false, NULL, NULL, NULL, '29a0dc191a241a56', 'eb715861f4bdfd4d', 'ff0845dd8e1a7f895d7c3fefff798e562b243bcc', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-29 06:23:49.668', '2026-12-29 06:23:50.439', '2026-12-29 06:34:09.316', NULL, '2026-12-29 06:32:21.973', NULL, '2026-12-29 06:26:58', NULL, NULL, 'eb715861f4bdfd4d', 'VERIFIED', NULL, '12b2f486f0596755', 'b54db90fdb64daa1', NULL, NULL, NULL, '2026-12-29 06:32:22', 'debian-latest');
INSERT INTO public.templates VALUES (13, 'debian-20261229.2', 90009, '127.0.2.1', 'edge', 'edge1', 'QEMU', 'PRESENT', false, 90008, 'lab1', false, NULL, NULL, NULL, '86276f01f4d4d1b5', 'eb715861f4bdfd4d', 'aee9121e3382cb12d470229cb60e27b67b7745f7', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-29 06:23:39.241', '2026-12-29 06:23:47.538', '2026-12-29 06:32:24.338', NULL, '2026-12-29 06:28:04.923', NULL, '2026-12-29 06:26:58', 3, 'lab', 'eb715861f4bdfd4d', 'VERIFIED', NULL, 'e60cd74af06d7641', 'b54db90fdb64daa1', '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"]}', NULL, NULL, '2026-12-29 06:28:11', 'debian-stable');
INSERT INTO public.templates VALUES (2, 'alpine-3', 9100, '127.0.1.1', 'lab', 'lab1', 'LXC', 'PRESENT', false, NULL, NULL, false, NULL, NULL, NULL, '878ba5caa05543c8', NULL, '763424313d9854b5f79e3ed2fa7bd7ceced8e3f8', 1073741824, 'data', false, true, NULL, NULL, NULL, '', NULL, false, '2026-12-29 06:23:28.129', '2026-12-29 06:23:29.618', '2026-12-29 06:34:09.316', NULL, NULL, NULL, NULL, 1, NULL, '878ba5caa05543c8', 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, '1970-01-01 00:00:00', NULL);
INSERT INTO public.templates VALUES (17, 'debian-20261229.3', 90014, '127.0.1.1', 'lab', 'lab1', 'QEMU', 'PRESENT', false, NULL, NULL, false, NULL, NULL, NULL, 'd49f75afe3f53fdf', NULL, '4192a400a29f22df27128547751271fe5c8d8af0', 4294967296, 'data', false, true, 2, 2147483648, 'l26', 'revoked-23351c00-my8bwqfp', NULL, false, '2026-12-29 06:23:44.995', '2026-12-29 06:23:49.027', '2026-12-29 06:34:09.316', NULL, NULL, NULL, '2026-12-29 06:29:51', 4, NULL, 'd49f75afe3f53fdf', 'VERIFIED', NULL, '23351c001f65aed6', NULL, NULL, NULL, NULL, NULL, 'debian-20261229.3-revoked-90014');


INSERT INTO public.webhook_deliveries VALUES (1, 1, 1, 1, NULL, '2026-12-29 06:23:28.129', NULL, 204, NULL, '2026-12-29 06:23:28.129', 0);
INSERT INTO public.webhook_deliveries VALUES (2, 1, 2, 1, NULL, '2026-12-29 06:23:28.129', NULL, 204, NULL, '2026-12-29 06:23:28.129', 0);
INSERT INTO public.webhook_deliveries VALUES (3, 1, 0, 1, NULL, '2026-12-29 06:23:28.129', NULL, 204, NULL, '2026-12-29 06:23:28.129', 1);
INSERT INTO public.webhook_deliveries VALUES (4, 1, 3, 1, NULL, '2026-12-29 06:23:38.129', NULL, 204, NULL, '2026-12-29 06:23:38.129', 0);
INSERT INTO public.webhook_deliveries VALUES (5, 1, 4, 1, NULL, '2026-12-29 06:23:48.129', NULL, 204, NULL, '2026-12-29 06:23:48.129', 0);
INSERT INTO public.webhook_deliveries VALUES (6, 1, 0, 1, NULL, '2026-12-29 06:23:50.129', NULL, 204, NULL, '2026-12-29 06:23:48.129', 2);
INSERT INTO public.webhook_deliveries VALUES (7, 1, 0, 1, NULL, '2026-12-29 06:23:52.129', NULL, 204, NULL, '2026-12-29 06:23:48.129', 3);
INSERT INTO public.webhook_deliveries VALUES (8, 1, 0, 1, NULL, '2026-12-29 06:23:53.129', NULL, 204, NULL, '2026-12-29 06:23:48.129', 4);
INSERT INTO public.webhook_deliveries VALUES (9, 1, 5, 1, NULL, '2026-12-29 06:25:11.129', NULL, 204, NULL, '2026-12-29 06:25:11.129', 0);
INSERT INTO public.webhook_deliveries VALUES (10, 1, 0, 1, NULL, '2026-12-29 06:25:11.129', NULL, 204, NULL, '2026-12-29 06:25:11.129', 5);
INSERT INTO public.webhook_deliveries VALUES (11, 1, 0, 1, NULL, '2026-12-29 06:25:11.129', NULL, 204, NULL, '2026-12-29 06:25:11.129', 6);
INSERT INTO public.webhook_deliveries VALUES (12, 1, 6, 1, NULL, '2026-12-29 06:26:07.937', NULL, 204, NULL, '2026-12-29 06:26:07.129', 0);
INSERT INTO public.webhook_deliveries VALUES (13, 1, 7, 1, NULL, '2026-12-29 06:26:11.937', NULL, 204, NULL, '2026-12-29 06:26:09.937', 0);
INSERT INTO public.webhook_deliveries VALUES (14, 1, 0, 1, NULL, '2026-12-29 06:26:13.129', NULL, 204, NULL, '2026-12-29 06:26:09.937', 7);
INSERT INTO public.webhook_deliveries VALUES (15, 1, 0, 1, NULL, '2026-12-29 06:26:13.129', NULL, 204, NULL, '2026-12-29 06:26:09.937', 8);
INSERT INTO public.webhook_deliveries VALUES (16, 1, 0, 1, NULL, '2026-12-29 06:26:13.937', NULL, 204, NULL, '2026-12-29 06:26:09.937', 9);
INSERT INTO public.webhook_deliveries VALUES (17, 1, 0, 1, NULL, '2026-12-29 06:26:27.937', NULL, 204, NULL, '2026-12-29 06:26:25.937', 10);
INSERT INTO public.webhook_deliveries VALUES (18, 1, 0, 1, NULL, '2026-12-29 06:26:27.937', NULL, 204, NULL, '2026-12-29 06:26:25.937', 11);
INSERT INTO public.webhook_deliveries VALUES (19, 1, 0, 1, NULL, '2026-12-29 06:26:40.136', NULL, 204, NULL, '2026-12-29 06:26:39.937', 12);
INSERT INTO public.webhook_deliveries VALUES (20, 1, 8, 1, NULL, '2026-12-29 06:26:43.129', NULL, 204, NULL, '2026-12-29 06:26:42.136', 0);
INSERT INTO public.webhook_deliveries VALUES (21, 1, 9, 1, NULL, '2026-12-29 06:26:43.129', NULL, 204, NULL, '2026-12-29 06:26:42.136', 0);
INSERT INTO public.webhook_deliveries VALUES (22, 1, 10, 1, NULL, '2026-12-29 06:26:44.136', NULL, 204, NULL, '2026-12-29 06:26:42.136', 0);
INSERT INTO public.webhook_deliveries VALUES (23, 1, 0, 1, NULL, '2026-12-29 06:26:46.136', NULL, 204, NULL, '2026-12-29 06:26:42.136', 13);
INSERT INTO public.webhook_deliveries VALUES (24, 1, 0, 1, NULL, '2026-12-29 06:26:48.129', NULL, 204, NULL, '2026-12-29 06:26:42.136', 14);
INSERT INTO public.webhook_deliveries VALUES (25, 1, 11, 1, NULL, '2026-12-29 06:28:06.141', NULL, 204, NULL, '2026-12-29 06:28:06.129', 0);
INSERT INTO public.webhook_deliveries VALUES (26, 1, 0, 1, NULL, '2026-12-29 06:28:06.153', NULL, 204, NULL, '2026-12-29 06:28:06.129', 15);
INSERT INTO public.webhook_deliveries VALUES (27, 1, 0, 1, NULL, '2026-12-29 06:28:06.166', NULL, 204, NULL, '2026-12-29 06:28:06.129', 16);
INSERT INTO public.webhook_deliveries VALUES (28, 1, 12, 1, NULL, '2026-12-29 06:28:54.922', NULL, 204, NULL, '2026-12-29 06:28:54.166', 0);
INSERT INTO public.webhook_deliveries VALUES (29, 1, 13, 1, NULL, '2026-12-29 06:29:02.922', NULL, 204, NULL, '2026-12-29 06:29:00.922', 0);
INSERT INTO public.webhook_deliveries VALUES (30, 1, 14, 1, NULL, '2026-12-29 06:29:03.129', NULL, 204, NULL, '2026-12-29 06:29:00.922', 0);
INSERT INTO public.webhook_deliveries VALUES (31, 1, 0, 1, NULL, '2026-12-29 06:29:04.129', NULL, 204, NULL, '2026-12-29 06:29:00.922', 17);
INSERT INTO public.webhook_deliveries VALUES (32, 1, 0, 1, NULL, '2026-12-29 06:29:04.129', NULL, 204, NULL, '2026-12-29 06:29:00.922', 18);
INSERT INTO public.webhook_deliveries VALUES (33, 1, 0, 1, NULL, '2026-12-29 06:29:04.922', NULL, 204, NULL, '2026-12-29 06:29:00.922', 19);
INSERT INTO public.webhook_deliveries VALUES (34, 1, 0, 1, NULL, '2026-12-29 06:29:06.922', NULL, 204, NULL, '2026-12-29 06:29:00.922', 20);
INSERT INTO public.webhook_deliveries VALUES (35, 1, 15, 1, NULL, '2026-12-29 06:29:18.129', NULL, 204, NULL, '2026-12-29 06:29:16.922', 0);
INSERT INTO public.webhook_deliveries VALUES (36, 1, 0, 1, NULL, '2026-12-29 06:29:18.922', NULL, 204, NULL, '2026-12-29 06:29:16.922', 21);
INSERT INTO public.webhook_deliveries VALUES (37, 1, 0, 1, NULL, '2026-12-29 06:29:18.922', NULL, 204, NULL, '2026-12-29 06:29:16.922', 22);
INSERT INTO public.webhook_deliveries VALUES (38, 1, 0, 1, NULL, '2026-12-29 06:29:32.973', NULL, 204, NULL, '2026-12-29 06:29:32.922', 23);
INSERT INTO public.webhook_deliveries VALUES (39, 1, 16, 1, NULL, '2026-12-29 06:29:35.922', NULL, 204, NULL, '2026-12-29 06:29:34.973', 0);
INSERT INTO public.webhook_deliveries VALUES (40, 1, 17, 1, NULL, '2026-12-29 06:29:35.922', NULL, 204, NULL, '2026-12-29 06:29:34.973', 0);
INSERT INTO public.webhook_deliveries VALUES (41, 1, 18, 1, NULL, '2026-12-29 06:29:36.973', NULL, 204, NULL, '2026-12-29 06:29:34.973', 0);
INSERT INTO public.webhook_deliveries VALUES (42, 1, 0, 1, NULL, '2026-12-29 06:29:38.129', NULL, 204, NULL, '2026-12-29 06:29:34.973', 24);
INSERT INTO public.webhook_deliveries VALUES (43, 1, 0, 1, NULL, '2026-12-29 06:29:38.973', NULL, 204, NULL, '2026-12-29 06:29:34.973', 25);
INSERT INTO public.webhook_deliveries VALUES (44, 1, 19, 1, NULL, '2026-12-29 06:30:58.973', NULL, 204, NULL, '2026-12-29 06:30:58.973', 0);
INSERT INTO public.webhook_deliveries VALUES (45, 1, 0, 1, NULL, '2026-12-29 06:30:58.973', NULL, 204, NULL, '2026-12-29 06:30:58.973', 26);
INSERT INTO public.webhook_deliveries VALUES (46, 1, 0, 1, NULL, '2026-12-29 06:31:00.978', NULL, 204, NULL, '2026-12-29 06:31:00.973', 27);
INSERT INTO public.webhook_deliveries VALUES (47, 1, 20, 1, NULL, '2026-12-29 06:31:49.289', NULL, 204, NULL, '2026-12-29 06:31:48.978', 0);
INSERT INTO public.webhook_deliveries VALUES (48, 1, 21, 1, NULL, '2026-12-29 06:31:56.973', NULL, 204, NULL, '2026-12-29 06:31:55.289', 0);
INSERT INTO public.webhook_deliveries VALUES (49, 1, 22, 1, NULL, '2026-12-29 06:31:56.973', NULL, 204, NULL, '2026-12-29 06:31:55.289', 0);
INSERT INTO public.webhook_deliveries VALUES (50, 1, 0, 1, NULL, '2026-12-29 06:31:57.289', NULL, 204, NULL, '2026-12-29 06:31:55.289', 28);
INSERT INTO public.webhook_deliveries VALUES (51, 1, 0, 1, NULL, '2026-12-29 06:31:57.289', NULL, 204, NULL, '2026-12-29 06:31:55.289', 29);
INSERT INTO public.webhook_deliveries VALUES (52, 1, 0, 1, NULL, '2026-12-29 06:31:58.129', NULL, 204, NULL, '2026-12-29 06:31:55.289', 30);
INSERT INTO public.webhook_deliveries VALUES (53, 1, 0, 1, NULL, '2026-12-29 06:31:59.289', NULL, 204, NULL, '2026-12-29 06:31:55.289', 31);
INSERT INTO public.webhook_deliveries VALUES (54, 1, 23, 1, NULL, '2026-12-29 06:32:11.289', NULL, 204, NULL, '2026-12-29 06:32:09.289', 0);
INSERT INTO public.webhook_deliveries VALUES (55, 1, 0, 1, NULL, '2026-12-29 06:32:11.973', NULL, 204, NULL, '2026-12-29 06:32:09.289', 32);
INSERT INTO public.webhook_deliveries VALUES (56, 1, 0, 1, NULL, '2026-12-29 06:32:11.973', NULL, 204, NULL, '2026-12-29 06:32:09.289', 33);
INSERT INTO public.webhook_deliveries VALUES (57, 1, 24, 1, NULL, '2026-12-29 06:32:24.033', NULL, 204, NULL, '2026-12-29 06:32:23.973', 0);
INSERT INTO public.webhook_deliveries VALUES (58, 1, 25, 1, NULL, '2026-12-29 06:32:24.033', NULL, 204, NULL, '2026-12-29 06:32:23.973', 0);
INSERT INTO public.webhook_deliveries VALUES (59, 1, 0, 1, NULL, '2026-12-29 06:32:24.033', NULL, 204, NULL, '2026-12-29 06:32:23.973', 34);
INSERT INTO public.webhook_deliveries VALUES (60, 1, 0, 1, NULL, '2026-12-29 06:32:24.033', NULL, 204, NULL, '2026-12-29 06:32:23.973', 35);
INSERT INTO public.webhook_deliveries VALUES (61, 1, 26, 1, NULL, '2026-12-29 06:32:26.973', NULL, 204, NULL, '2026-12-29 06:32:26.033', 0);
INSERT INTO public.webhook_deliveries VALUES (62, 1, 27, 1, NULL, '2026-12-29 06:32:26.973', NULL, 204, NULL, '2026-12-29 06:32:26.033', 0);
INSERT INTO public.webhook_deliveries VALUES (63, 1, 0, 1, NULL, '2026-12-29 06:32:28.033', NULL, 204, NULL, '2026-12-29 06:32:26.033', 36);
INSERT INTO public.webhook_deliveries VALUES (64, 1, 0, 1, NULL, '2026-12-29 06:32:28.129', NULL, 204, NULL, '2026-12-29 06:32:26.033', 37);
INSERT INTO public.webhook_deliveries VALUES (65, 1, 28, 1, NULL, '2026-12-29 06:32:42.398', NULL, 204, NULL, '2026-12-29 06:32:42.129', 0);
INSERT INTO public.webhook_deliveries VALUES (66, 1, 29, 1, NULL, '2026-12-29 06:32:42.398', NULL, 204, NULL, '2026-12-29 06:32:42.129', 0);
INSERT INTO public.webhook_deliveries VALUES (67, 1, 0, 1, NULL, '2026-12-29 06:32:46.398', NULL, 204, NULL, '2026-12-29 06:32:44.398', 38);
INSERT INTO public.webhook_deliveries VALUES (69, 1, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-29 06:34:10.398', 39);
INSERT INTO public.webhook_deliveries VALUES (70, 1, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-29 06:34:10.398', 40);
INSERT INTO public.webhook_deliveries VALUES (68, 1, 30, 1, '2026-12-29 06:34:14.581', NULL, NULL, 503, 'The receiver returned HTTP 503.', '2026-12-29 06:34:10.398', 0);


INSERT INTO public.webhooks VALUES (1, 'http://127.0.0.1:41419/hook', 'sealed:v1:7d4cf1a13cda:yXEUsLB0v4BSEFWwX-aORGekcECAq9-9LXms0llw3GOPQpM74rDOavdrVjxF_dS9xY-QzKq4XFEgUWraNv4', '', NULL, true, 30, '2026-12-29 06:23:28.129', '2026-12-29 06:23:29.158', 40, '', 'JSON');


SELECT pg_catalog.setval('public.api_tokens_id_seq', 1, true);


SELECT pg_catalog.setval('public.audit_events_id_seq', 16, true);


SELECT pg_catalog.setval('public.channel_moves_id_seq', 7, true);


SELECT pg_catalog.setval('public.class_machines_id_seq', 3, true);


SELECT pg_catalog.setval('public.classes_id_seq', 1, true);


SELECT pg_catalog.setval('public.families_id_seq', 2, true);


SELECT pg_catalog.setval('public.family_channels_id_seq', 4, true);


SELECT pg_catalog.setval('public.family_versions_id_seq', 5, true);


SELECT pg_catalog.setval('public.hub_events_id_seq', 40, true);


SELECT pg_catalog.setval('public.image_builds_id_seq', 4, true);


SELECT pg_catalog.setval('public.loose_guests_id_seq', 1, false);


SELECT pg_catalog.setval('public.nodes_id_seq', 3, true);


SELECT pg_catalog.setval('public.replication_runs_id_seq', 26, true);


SELECT pg_catalog.setval('public.replication_steps_id_seq', 33, true);


SELECT pg_catalog.setval('public.storages_id_seq', 6, true);


SELECT pg_catalog.setval('public.template_changes_id_seq', 30, true);


SELECT pg_catalog.setval('public.templates_id_seq', 24, true);


SELECT pg_catalog.setval('public.webhook_deliveries_id_seq', 70, true);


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


ALTER TABLE ONLY public.problem_records
    ADD CONSTRAINT problem_records_pkey PRIMARY KEY (key);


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


CREATE TRIGGER noted_clusters_cluster_update AFTER UPDATE ON public.clusters FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.name IS DISTINCT FROM new.name) OR (old.host IS DISTINCT FROM new.host) OR (old.port IS DISTINCT FROM new.port) OR (old.configured IS DISTINCT FROM new.configured) OR (old.pve_name IS DISTINCT FROM new.pve_name) OR (old.version IS DISTINCT FROM new.version) OR (old.quorate IS DISTINCT FROM new.quorate) OR (old.paused IS DISTINCT FROM new.paused) OR (old.last_scan_started_at IS DISTINCT FROM new.last_scan_started_at) OR (old.last_scan_at IS DISTINCT FROM new.last_scan_at) OR (old.last_error_at IS DISTINCT FROM new.last_error_at) OR (old.last_error_code IS DISTINCT FROM new.last_error_code) OR (old.last_error_message IS DISTINCT FROM new.last_error_message) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.paused_at IS DISTINCT FROM new.paused_at) OR (old.status IS DISTINCT FROM new.status) OR (old.status_since IS DISTINCT FROM new.status_since) OR (old.measures IS DISTINCT FROM new.measures) OR (old.certificate_expires_at IS DISTINCT FROM new.certificate_expires_at) OR (old.paused_by IS DISTINCT FROM new.paused_by) OR (old.identity IS DISTINCT FROM new.identity) OR (old.trust IS DISTINCT FROM new.trust) OR (old.plan_findings IS DISTINCT FROM new.plan_findings) OR (old.first_use IS DISTINCT FROM new.first_use) OR (old.last_vmids IS DISTINCT FROM new.last_vmids))) EXECUTE FUNCTION public.noted_clusters_cluster();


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


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.problem_records FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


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


CREATE TRIGGER noted_templates_template_update AFTER UPDATE ON public.templates FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.name IS DISTINCT FROM new.name) OR (old.proxmox_vmid IS DISTINCT FROM new.proxmox_vmid) OR (old.cluster_ip IS DISTINCT FROM new.cluster_ip) OR (old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.node IS DISTINCT FROM new.node) OR (old.kind IS DISTINCT FROM new.kind) OR (old.state IS DISTINCT FROM new.state) OR (old.is_replica IS DISTINCT FROM new.is_replica) OR (old.source_vmid IS DISTINCT FROM new.source_vmid) OR (old.source_node IS DISTINCT FROM new.source_node) OR (old.is_class_template IS DISTINCT FROM new.is_class_template) OR (old.class_id IS DISTINCT FROM new.class_id) OR (old.original_template_id IS DISTINCT FROM new.original_template_id) OR (old.created_by IS DISTINCT FROM new.created_by) OR (old.generation IS DISTINCT FROM new.generation) OR (old.source_generation IS DISTINCT FROM new.source_generation) OR (old.config_digest IS DISTINCT FROM new.config_digest) OR (old.disk_bytes IS DISTINCT FROM new.disk_bytes) OR (old.storage_names IS DISTINCT FROM new.storage_names) OR (old.on_shared_storage IS DISTINCT FROM new.on_shared_storage) OR (old.linked_clones IS DISTINCT FROM new.linked_clones) OR (old.cores IS DISTINCT FROM new.cores) OR (old.memory_bytes IS DISTINCT FROM new.memory_bytes) OR (old.os_type IS DISTINCT FROM new.os_type) OR (old.tags IS DISTINCT FROM new.tags) OR (old.pool IS DISTINCT FROM new.pool) OR (old.imported IS DISTINCT FROM new.imported) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.missing_since IS DISTINCT FROM new.missing_since) OR (old.copied_at IS DISTINCT FROM new.copied_at) OR (old.reopened_at IS DISTINCT FROM new.reopened_at) OR (old.built_at IS DISTINCT FROM new.built_at) OR (old.version_id IS DISTINCT FROM new.version_id) OR (old.source_cluster_id IS DISTINCT FROM new.source_cluster_id) OR (old.build_id IS DISTINCT FROM new.build_id) OR (old.integrity IS DISTINCT FROM new.integrity) OR (old.integrity_detail IS DISTINCT FROM new.integrity_detail) OR (old.machine_id IS DISTINCT FROM new.machine_id) OR (old.settings_baseline IS DISTINCT FROM new.settings_baseline) OR (old.origin_settings IS DISTINCT FROM new.origin_settings) OR (old.visible_digest IS DISTINCT FROM new.visible_digest) OR (old.password_changed_at IS DISTINCT FROM new.password_changed_at) OR (old.disk_created_at IS DISTINCT FROM new.disk_created_at) OR (old.assigned_name IS DISTINCT FROM new.assigned_name))) EXECUTE FUNCTION public.noted_templates_template();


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


