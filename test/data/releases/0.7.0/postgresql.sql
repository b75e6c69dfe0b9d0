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


CREATE TYPE public."BlockerKind" AS ENUM (
    'BLOCKED',
    'FAILED',
    'DEGRADED',
    'PENDING'
);


CREATE TYPE public."BlockerSubject" AS ENUM (
    'replicas',
    'plan',
    'link'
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
    'UNTRACKED_FOUND',
    'MODIFIED',
    'REVOKED',
    'UNREVOKED'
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


CREATE TYPE public."EditDecision" AS ENUM (
    'ACCEPTING',
    'ACCEPTED',
    'RESTORING',
    'DISCARDED'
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


CREATE TYPE public."IntegrityCode" AS ENUM (
    'DISK_REPLACED',
    'PUBLICATION_UNVERIFIED',
    'RESTORED',
    'RESTORE_LOGGED'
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
    'CANCELLED',
    'BLOCKED'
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
    'COMMAND',
    'CHANGE',
    'RETRY',
    'INTERVAL',
    'SCHEDULE'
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
    'NTFY',
    'GOTIFY'
);


CREATE FUNCTION public.noted_applied_tags_placements() RETURNS trigger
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


CREATE FUNCTION public.noted_image_builds_placements() RETURNS trigger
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


CREATE FUNCTION public.noted_link_states_placements() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = 'DELETE' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES ('Placements', written."from_id", written."from_id", pg_current_xact_id())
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


CREATE FUNCTION public.noted_plan_blockers_placements() RETURNS trigger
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


CREATE FUNCTION public.noted_revoked_builds_revokedbuild() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = 'DELETE' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES ('RevokedBuild', written."build_id", NULL, pg_current_xact_id())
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


CREATE TABLE public.applied_tags (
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


CREATE TABLE public.audit_events (
    id integer NOT NULL,
    at timestamp(3) without time zone NOT NULL,
    actor text NOT NULL COLLATE pg_catalog."C",
    token_id integer,
    role public."AccessRole",
    client_address text COLLATE pg_catalog."C",
    action text NOT NULL COLLATE pg_catalog."C",
    input text COLLATE pg_catalog."C",
    target text COLLATE pg_catalog."C",
    dry_run boolean DEFAULT false NOT NULL,
    outcome public."AuditOutcome" DEFAULT 'STARTED'::public."AuditOutcome" NOT NULL,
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
    CREATE OR REPLACE TRIGGER "noted_templates_template_update" AFTER UPDATE ON "templates" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."assigned_name" IS DISTINCT FROM NEW."assigned_name" OR OLD."proxmox_vmid" IS DISTINCT FROM NEW."proxmox_vmid" OR OLD."cluster_ip" IS DISTINCT FROM NEW."cluster_ip" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."node" IS DISTINCT FROM NEW."node" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."state" IS DISTINCT FROM NEW."state" OR OLD."is_replica" IS DISTINCT FROM NEW."is_replica" OR OLD."source_vmid" IS DISTINCT FROM NEW."source_vmid" OR OLD."source_node" IS DISTINCT FROM NEW."source_node" OR OLD."source_cluster_id" IS DISTINCT FROM NEW."source_cluster_id" OR OLD."is_class_template" IS DISTINCT FROM NEW."is_class_template" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."original_template_id" IS DISTINCT FROM NEW."original_template_id" OR OLD."created_by" IS DISTINCT FROM NEW."created_by" OR OLD."generation" IS DISTINCT FROM NEW."generation" OR OLD."machine_id" IS DISTINCT FROM NEW."machine_id" OR OLD."source_generation" IS DISTINCT FROM NEW."source_generation" OR OLD."build_id" IS DISTINCT FROM NEW."build_id" OR OLD."integrity" IS DISTINCT FROM NEW."integrity" OR OLD."integrity_detail" IS DISTINCT FROM NEW."integrity_detail" OR OLD."settings_baseline" IS DISTINCT FROM NEW."settings_baseline" OR OLD."compared_settings" IS DISTINCT FROM NEW."compared_settings" OR OLD."visible_digest" IS DISTINCT FROM NEW."visible_digest" OR OLD."password_changed_at" IS DISTINCT FROM NEW."password_changed_at" OR OLD."config_digest" IS DISTINCT FROM NEW."config_digest" OR OLD."disk_bytes" IS DISTINCT FROM NEW."disk_bytes" OR OLD."storage_names" IS DISTINCT FROM NEW."storage_names" OR OLD."on_shared_storage" IS DISTINCT FROM NEW."on_shared_storage" OR OLD."linked_clones" IS DISTINCT FROM NEW."linked_clones" OR OLD."cores" IS DISTINCT FROM NEW."cores" OR OLD."memory_bytes" IS DISTINCT FROM NEW."memory_bytes" OR OLD."os_type" IS DISTINCT FROM NEW."os_type" OR OLD."tags" IS DISTINCT FROM NEW."tags" OR OLD."pool" IS DISTINCT FROM NEW."pool" OR OLD."imported" IS DISTINCT FROM NEW."imported" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."missing_since" IS DISTINCT FROM NEW."missing_since" OR OLD."reopened_at" IS DISTINCT FROM NEW."reopened_at" OR OLD."copied_at" IS DISTINCT FROM NEW."copied_at" OR OLD."disk_created_at" IS DISTINCT FROM NEW."disk_created_at" OR OLD."built_at" IS DISTINCT FROM NEW."built_at" OR OLD."version_id" IS DISTINCT FROM NEW."version_id" OR OLD."integrity_code" IS DISTINCT FROM NEW."integrity_code" OR OLD."edit_decision" IS DISTINCT FROM NEW."edit_decision" OR OLD."original_baseline" IS DISTINCT FROM NEW."original_baseline" OR OLD."proxmox_name" IS DISTINCT FROM NEW."proxmox_name" OR OLD."clone_storage_names" IS DISTINCT FROM NEW."clone_storage_names" OR OLD."discovered_at" IS DISTINCT FROM NEW."discovered_at") EXECUTE FUNCTION "noted_templates_template"();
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
    CREATE OR REPLACE TRIGGER "noted_replication_runs_replicationrun_update" AFTER UPDATE ON "replication_runs" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."trigger" IS DISTINCT FROM NEW."trigger" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."outcome" IS DISTINCT FROM NEW."outcome" OR OLD."request" IS DISTINCT FROM NEW."request" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."family" IS DISTINCT FROM NEW."family" OR OLD."idempotency_key" IS DISTINCT FROM NEW."idempotency_key" OR OLD."steps_total" IS DISTINCT FROM NEW."steps_total" OR OLD."steps_done" IS DISTINCT FROM NEW."steps_done" OR OLD."steps_failed" IS DISTINCT FROM NEW."steps_failed" OR OLD."bytes_total" IS DISTINCT FROM NEW."bytes_total" OR OLD."bytes_done" IS DISTINCT FROM NEW."bytes_done" OR OLD."overlap_bytes" IS DISTINCT FROM NEW."overlap_bytes" OR OLD."bytes_per_second" IS DISTINCT FROM NEW."bytes_per_second" OR OLD."progress_at" IS DISTINCT FROM NEW."progress_at" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."cancel_requested_at" IS DISTINCT FROM NEW."cancel_requested_at" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."started_at" IS DISTINCT FROM NEW."started_at" OR OLD."finished_at" IS DISTINCT FROM NEW."finished_at" OR OLD."advanced_at" IS DISTINCT FROM NEW."advanced_at" OR OLD."requeued_at" IS DISTINCT FROM NEW."requeued_at") EXECUTE FUNCTION "noted_replication_runs_replicationrun"();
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
    CREATE OR REPLACE TRIGGER "noted_replication_steps_replicationstep_update" AFTER UPDATE ON "replication_steps" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."run_id" IS DISTINCT FROM NEW."run_id" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."guest_kind" IS DISTINCT FROM NEW."guest_kind" OR OLD."phase" IS DISTINCT FROM NEW."phase" OR OLD."source_vmid" IS DISTINCT FROM NEW."source_vmid" OR OLD."source_node" IS DISTINCT FROM NEW."source_node" OR OLD."source_generation" IS DISTINCT FROM NEW."source_generation" OR OLD."clone_source_vmid" IS DISTINCT FROM NEW."clone_source_vmid" OR OLD."clone_source_node" IS DISTINCT FROM NEW."clone_source_node" OR OLD."target_node" IS DISTINCT FROM NEW."target_node" OR OLD."target_storage" IS DISTINCT FROM NEW."target_storage" OR OLD."method" IS DISTINCT FROM NEW."method" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."vmid" IS DISTINCT FROM NEW."vmid" OR OLD."remote_cluster_id" IS DISTINCT FROM NEW."remote_cluster_id" OR OLD."remote_node" IS DISTINCT FROM NEW."remote_node" OR OLD."remote_vmid" IS DISTINCT FROM NEW."remote_vmid" OR OLD."remote_upid" IS DISTINCT FROM NEW."remote_upid" OR OLD."token" IS DISTINCT FROM NEW."token" OR OLD."upid" IS DISTINCT FROM NEW."upid" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."replaces_vmid" IS DISTINCT FROM NEW."replaces_vmid" OR OLD."parameters" IS DISTINCT FROM NEW."parameters" OR OLD."basis" IS DISTINCT FROM NEW."basis" OR OLD."rejected_at" IS DISTINCT FROM NEW."rejected_at" OR OLD."attempts" IS DISTINCT FROM NEW."attempts" OR OLD."not_before" IS DISTINCT FROM NEW."not_before" OR OLD."bytes_total" IS DISTINCT FROM NEW."bytes_total" OR OLD."bytes_done" IS DISTINCT FROM NEW."bytes_done" OR OLD."bytes_per_second" IS DISTINCT FROM NEW."bytes_per_second" OR OLD."progress_at" IS DISTINCT FROM NEW."progress_at" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."error_detail" IS DISTINCT FROM NEW."error_detail" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."started_at" IS DISTINCT FROM NEW."started_at" OR OLD."finished_at" IS DISTINCT FROM NEW."finished_at" OR OLD."error_cause" IS DISTINCT FROM NEW."error_cause" OR OLD."waiting_for" IS DISTINCT FROM NEW."waiting_for") EXECUTE FUNCTION "noted_replication_steps_replicationstep"();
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
    CREATE OR REPLACE TRIGGER "noted_clusters_cluster_update" AFTER UPDATE ON "clusters" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."host" IS DISTINCT FROM NEW."host" OR OLD."port" IS DISTINCT FROM NEW."port" OR OLD."configured" IS DISTINCT FROM NEW."configured" OR OLD."pve_name" IS DISTINCT FROM NEW."pve_name" OR OLD."version" IS DISTINCT FROM NEW."version" OR OLD."quorate" IS DISTINCT FROM NEW."quorate" OR OLD."certificate_expires_at" IS DISTINCT FROM NEW."certificate_expires_at" OR OLD."identity" IS DISTINCT FROM NEW."identity" OR OLD."trust" IS DISTINCT FROM NEW."trust" OR OLD."first_use" IS DISTINCT FROM NEW."first_use" OR OLD."scan_findings" IS DISTINCT FROM NEW."scan_findings" OR OLD."last_vmids" IS DISTINCT FROM NEW."last_vmids" OR OLD."paused" IS DISTINCT FROM NEW."paused" OR OLD."paused_at" IS DISTINCT FROM NEW."paused_at" OR OLD."paused_by" IS DISTINCT FROM NEW."paused_by" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."status_since" IS DISTINCT FROM NEW."status_since" OR OLD."last_scan_started_at" IS DISTINCT FROM NEW."last_scan_started_at" OR OLD."last_scan_at" IS DISTINCT FROM NEW."last_scan_at" OR OLD."last_error_at" IS DISTINCT FROM NEW."last_error_at" OR OLD."last_error_code" IS DISTINCT FROM NEW."last_error_code" OR OLD."last_error_message" IS DISTINCT FROM NEW."last_error_message" OR OLD."measures" IS DISTINCT FROM NEW."measures" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."pin_expires_at" IS DISTINCT FROM NEW."pin_expires_at" OR OLD."reference_host" IS DISTINCT FROM NEW."reference_host" OR OLD."token_expires_at" IS DISTINCT FROM NEW."token_expires_at" OR OLD."file_policy" IS DISTINCT FROM NEW."file_policy" OR OLD."namesakes" IS DISTINCT FROM NEW."namesakes" OR OLD."used_aliases" IS DISTINCT FROM NEW."used_aliases" OR OLD."scan_interval_seconds" IS DISTINCT FROM NEW."scan_interval_seconds" OR OLD."removed" IS DISTINCT FROM NEW."removed" OR OLD."due_work" IS DISTINCT FROM NEW."due_work") EXECUTE FUNCTION "noted_clusters_cluster"();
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
    CREATE OR REPLACE TRIGGER "noted_families_family_update" AFTER UPDATE ON "families" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."spec" IS DISTINCT FROM NEW."spec" OR OLD."from_file" IS DISTINCT FROM NEW."from_file" OR OLD."dormant" IS DISTINCT FROM NEW."dormant" OR OLD."priority" IS DISTINCT FROM NEW."priority" OR OLD."warnings" IS DISTINCT FROM NEW."warnings" OR OLD."created_at" IS DISTINCT FROM NEW."created_at") EXECUTE FUNCTION "noted_families_family"();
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
    CREATE OR REPLACE TRIGGER "noted_family_versions_family_update" AFTER UPDATE ON "family_versions" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."family_id" IS DISTINCT FROM NEW."family_id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."builds" IS DISTINCT FROM NEW."builds" OR OLD."first_seen_at" IS DISTINCT FROM NEW."first_seen_at" OR OLD."ready_since" IS DISTINCT FROM NEW."ready_since" OR OLD."retired_at" IS DISTINCT FROM NEW."retired_at" OR OLD."kept_by_rules" IS DISTINCT FROM NEW."kept_by_rules" OR OLD."revoked_by_admin" IS DISTINCT FROM NEW."revoked_by_admin" OR OLD."revoked_from" IS DISTINCT FROM NEW."revoked_from" OR OLD."revokes_later" IS DISTINCT FROM NEW."revokes_later" OR OLD."revoked_reason" IS DISTINCT FROM NEW."revoked_reason" OR OLD."revoked_by" IS DISTINCT FROM NEW."revoked_by") EXECUTE FUNCTION "noted_family_versions_family"();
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
CREATE OR REPLACE FUNCTION "noted_revoked_builds_revokedbuild"() RETURNS trigger LANGUAGE plpgsql AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = ''DELETE'' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES (''RevokedBuild'', written."build_id", NULL, pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;
    CREATE OR REPLACE TRIGGER "noted_revoked_builds_revokedbuild_rows" AFTER INSERT OR DELETE ON "revoked_builds" FOR EACH ROW  EXECUTE FUNCTION "noted_revoked_builds_revokedbuild"();
    CREATE OR REPLACE TRIGGER "noted_revoked_builds_revokedbuild_update" AFTER UPDATE ON "revoked_builds" FOR EACH ROW WHEN (OLD."build_id" IS DISTINCT FROM NEW."build_id" OR OLD."machine_id" IS DISTINCT FROM NEW."machine_id" OR OLD."revoked_from" IS DISTINCT FROM NEW."revoked_from" OR OLD."revokes_later" IS DISTINCT FROM NEW."revokes_later" OR OLD."unrevoked_at" IS DISTINCT FROM NEW."unrevoked_at") EXECUTE FUNCTION "noted_revoked_builds_revokedbuild"();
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
    CREATE OR REPLACE TRIGGER "noted_clusters_placements_update" AFTER UPDATE ON "clusters" FOR EACH ROW WHEN (OLD."quorate" IS DISTINCT FROM NEW."quorate" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."file_policy" IS DISTINCT FROM NEW."file_policy" OR OLD."namesakes" IS DISTINCT FROM NEW."namesakes" OR OLD."used_aliases" IS DISTINCT FROM NEW."used_aliases" OR OLD."removed" IS DISTINCT FROM NEW."removed" OR OLD."due_work" IS DISTINCT FROM NEW."due_work") EXECUTE FUNCTION "noted_clusters_placements"();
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
    CREATE OR REPLACE TRIGGER "noted_nodes_placements_update" AFTER UPDATE ON "nodes" FOR EACH ROW WHEN (OLD."state" IS DISTINCT FROM NEW."state" OR OLD."last_error_code" IS DISTINCT FROM NEW."last_error_code") EXECUTE FUNCTION "noted_nodes_placements"();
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
CREATE OR REPLACE FUNCTION "noted_plan_blockers_placements"() RETURNS trigger LANGUAGE plpgsql AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = ''DELETE'' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES (''Placements'', written."cluster_id", written."cluster_id", pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;
    CREATE OR REPLACE TRIGGER "noted_plan_blockers_placements_rows" AFTER INSERT OR DELETE ON "plan_blockers" FOR EACH ROW  EXECUTE FUNCTION "noted_plan_blockers_placements"();
    CREATE OR REPLACE TRIGGER "noted_plan_blockers_placements_update" AFTER UPDATE ON "plan_blockers" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."template_id" IS DISTINCT FROM NEW."template_id" OR OLD."subject" IS DISTINCT FROM NEW."subject" OR OLD."node" IS DISTINCT FROM NEW."node" OR OLD."link_to" IS DISTINCT FROM NEW."link_to" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."code" IS DISTINCT FROM NEW."code" OR OLD."message" IS DISTINCT FROM NEW."message" OR OLD."cause" IS DISTINCT FROM NEW."cause" OR OLD."basis" IS DISTINCT FROM NEW."basis") EXECUTE FUNCTION "noted_plan_blockers_placements"();
CREATE OR REPLACE FUNCTION "noted_applied_tags_placements"() RETURNS trigger LANGUAGE plpgsql AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = ''DELETE'' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES (''Placements'', written."cluster_id", written."cluster_id", pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;
    CREATE OR REPLACE TRIGGER "noted_applied_tags_placements_rows" AFTER INSERT OR DELETE ON "applied_tags" FOR EACH ROW  EXECUTE FUNCTION "noted_applied_tags_placements"();
    CREATE OR REPLACE TRIGGER "noted_applied_tags_placements_update" AFTER UPDATE ON "applied_tags" FOR EACH ROW WHEN (OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."vmid" IS DISTINCT FROM NEW."vmid" OR OLD."generation" IS DISTINCT FROM NEW."generation" OR OLD."wanted" IS DISTINCT FROM NEW."wanted" OR OLD."channels" IS DISTINCT FROM NEW."channels" OR OLD."failures" IS DISTINCT FROM NEW."failures" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."retry_at" IS DISTINCT FROM NEW."retry_at" OR OLD."family" IS DISTINCT FROM NEW."family") EXECUTE FUNCTION "noted_applied_tags_placements"();
CREATE OR REPLACE FUNCTION "noted_image_builds_placements"() RETURNS trigger LANGUAGE plpgsql AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = ''DELETE'' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES (''Placements'', written."cluster_id", written."cluster_id", pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;
    CREATE OR REPLACE TRIGGER "noted_image_builds_placements_rows" AFTER INSERT OR DELETE ON "image_builds" FOR EACH ROW  EXECUTE FUNCTION "noted_image_builds_placements"();
    CREATE OR REPLACE TRIGGER "noted_image_builds_placements_update" AFTER UPDATE ON "image_builds" FOR EACH ROW WHEN (OLD."build_id" IS DISTINCT FROM NEW."build_id") EXECUTE FUNCTION "noted_image_builds_placements"();
CREATE OR REPLACE FUNCTION "noted_link_states_placements"() RETURNS trigger LANGUAGE plpgsql AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = ''DELETE'' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES (''Placements'', written."from_id", written."from_id", pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;
    CREATE OR REPLACE TRIGGER "noted_link_states_placements_rows" AFTER INSERT OR DELETE ON "link_states" FOR EACH ROW  EXECUTE FUNCTION "noted_link_states_placements"();
    CREATE OR REPLACE TRIGGER "noted_link_states_placements_update" AFTER UPDATE ON "link_states" FOR EACH ROW WHEN (OLD."file_rules" IS DISTINCT FROM NEW."file_rules" OR OLD."paused_at" IS DISTINCT FROM NEW."paused_at") EXECUTE FUNCTION "noted_link_states_placements"();
DROP FUNCTION IF EXISTS noted_tables CASCADE;
CREATE OR REPLACE FUNCTION noted_tables() RETURNS trigger LANGUAGE plpgsql AS $$
    BEGIN PERFORM pg_notify(''template_hub'', ''write/'' || TG_TABLE_NAME); RETURN NULL; END $$;
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "api_tokens" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "revoked_sessions" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "audit_events" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "image_builds" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "classes" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "class_machines" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "leftover_guests" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "clusters" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "nodes" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "storages" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "link_states" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "families" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "family_versions" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "revoked_builds" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "family_channels" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "channel_moves" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "pending_original_removals" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "version_clones" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "problem_records" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "stage_failures" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "pending_removals" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "recovery_states" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "replication_runs" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "replication_steps" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "replication_policies" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "plan_blockers" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "leases" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "servers" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "idempotent_results" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "templates" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "template_changes" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "applied_tags" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "webhooks" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "webhook_deliveries" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "hub_events" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();';


CREATE TABLE public.channel_moves (
    id integer NOT NULL,
    family_id integer NOT NULL,
    channel text NOT NULL COLLATE pg_catalog."C",
    at timestamp(3) without time zone NOT NULL,
    actor text COLLATE pg_catalog."C",
    from_version text COLLATE pg_catalog."C",
    from_builds text COLLATE pg_catalog."C",
    to_version text COLLATE pg_catalog."C",
    reason text COLLATE pg_catalog."C",
    database_id text COLLATE pg_catalog."C"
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
    proxmox_user text COLLATE pg_catalog."C",
    base_vmid integer,
    generation integer DEFAULT 0 NOT NULL,
    managed boolean DEFAULT false NOT NULL,
    mac_address text COLLATE pg_catalog."C",
    reserved_vmid integer,
    saved_identity text COLLATE pg_catalog."C",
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
    owner_id text COLLATE pg_catalog."C",
    owner text COLLATE pg_catalog."C",
    join_token text COLLATE pg_catalog."C",
    join_expires_at timestamp(3) without time zone,
    join_never_expires boolean DEFAULT false NOT NULL,
    cluster_id text COLLATE pg_catalog."C",
    source_vmid integer,
    source_name text COLLATE pg_catalog."C",
    source_build_id text COLLATE pg_catalog."C",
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
    marker_key text COLLATE pg_catalog."C"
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
    certificate_expires_at timestamp(3) without time zone,
    identity text COLLATE pg_catalog."C",
    trust text COLLATE pg_catalog."C",
    first_use text COLLATE pg_catalog."C",
    scan_findings text DEFAULT '[]'::text NOT NULL COLLATE pg_catalog."C",
    last_vmids text DEFAULT '{}'::text NOT NULL COLLATE pg_catalog."C",
    paused boolean DEFAULT false NOT NULL,
    paused_at timestamp(3) without time zone,
    paused_by text COLLATE pg_catalog."C",
    status public."ClusterStatus" DEFAULT 'NEVER_SCANNED'::public."ClusterStatus" NOT NULL,
    status_since timestamp(3) without time zone,
    last_scan_started_at timestamp(3) without time zone,
    last_scan_at timestamp(3) without time zone,
    last_error_at timestamp(3) without time zone,
    last_error_code text COLLATE pg_catalog."C",
    last_error_message text COLLATE pg_catalog."C",
    measures jsonb DEFAULT '{}'::jsonb NOT NULL,
    created_at timestamp(3) without time zone DEFAULT CURRENT_TIMESTAMP NOT NULL,
    updated_at timestamp(3) without time zone NOT NULL,
    pin_expires_at timestamp(3) without time zone,
    reference_host text COLLATE pg_catalog."C",
    token_expires_at timestamp(3) without time zone,
    file_policy text COLLATE pg_catalog."C",
    namesakes text DEFAULT '[]'::text NOT NULL COLLATE pg_catalog."C",
    used_aliases text DEFAULT '[]'::text NOT NULL COLLATE pg_catalog."C",
    scan_interval_seconds integer,
    removed boolean DEFAULT false NOT NULL,
    due_work text DEFAULT '[]'::text NOT NULL COLLATE pg_catalog."C"
);


CREATE TABLE public.families (
    id integer NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    spec text NOT NULL COLLATE pg_catalog."C",
    from_file boolean DEFAULT false NOT NULL,
    dormant boolean DEFAULT false NOT NULL,
    priority integer DEFAULT 0 NOT NULL,
    warnings text DEFAULT '[]'::text NOT NULL COLLATE pg_catalog."C",
    created_at timestamp(3) without time zone DEFAULT CURRENT_TIMESTAMP NOT NULL,
    updated_at timestamp(3) without time zone NOT NULL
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
    builds text DEFAULT '{}'::text NOT NULL COLLATE pg_catalog."C",
    first_seen_at timestamp(3) without time zone NOT NULL,
    ready_since timestamp(3) without time zone,
    retired_at timestamp(3) without time zone,
    kept_by_rules text COLLATE pg_catalog."C",
    revoked_by_admin boolean DEFAULT false NOT NULL,
    revoked_from timestamp(3) without time zone,
    revokes_later boolean DEFAULT false NOT NULL,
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


CREATE TABLE public.hub_events (
    id integer NOT NULL,
    at timestamp(3) without time zone NOT NULL,
    kind public."HubEventKind" NOT NULL,
    cluster_id text COLLATE pg_catalog."C",
    run_id integer,
    outcome public."RunOutcome",
    code text COLLATE pg_catalog."C",
    message text COLLATE pg_catalog."C",
    family text COLLATE pg_catalog."C",
    version text COLLATE pg_catalog."C",
    channel text COLLATE pg_catalog."C",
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


CREATE TABLE public.leftover_guests (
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
    last_checked_at timestamp(3) without time zone NOT NULL
);


CREATE SEQUENCE public.leftover_guests_id_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


ALTER SEQUENCE public.leftover_guests_id_seq OWNED BY public.leftover_guests.id;


CREATE TABLE public.link_states (
    from_id text NOT NULL COLLATE pg_catalog."C",
    to_id text NOT NULL COLLATE pg_catalog."C",
    file_rules text COLLATE pg_catalog."C",
    edited_rules text COLLATE pg_catalog."C",
    paused_at timestamp(3) without time zone,
    last_scheduled_at timestamp(3) without time zone
);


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


CREATE TABLE public.pending_original_removals (
    template_id integer NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    generation text NOT NULL COLLATE pg_catalog."C",
    since timestamp(3) without time zone NOT NULL
);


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


CREATE TABLE public.plan_blockers (
    id integer NOT NULL,
    cluster_id text NOT NULL COLLATE pg_catalog."C",
    template_id integer,
    subject public."BlockerSubject" NOT NULL,
    node text COLLATE pg_catalog."C",
    link_to text COLLATE pg_catalog."C",
    kind public."BlockerKind" NOT NULL,
    code text NOT NULL COLLATE pg_catalog."C",
    message text NOT NULL COLLATE pg_catalog."C",
    cause text COLLATE pg_catalog."C",
    basis text COLLATE pg_catalog."C"
);


CREATE SEQUENCE public.plan_blockers_id_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


ALTER SEQUENCE public.plan_blockers_id_seq OWNED BY public.plan_blockers.id;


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
    acknowledged_until timestamp(3) without time zone,
    cleared boolean DEFAULT false NOT NULL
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
    family text COLLATE pg_catalog."C",
    idempotency_key text COLLATE pg_catalog."C",
    steps_total integer DEFAULT 0 NOT NULL,
    steps_done integer DEFAULT 0 NOT NULL,
    steps_failed integer DEFAULT 0 NOT NULL,
    bytes_total bigint DEFAULT 0 NOT NULL,
    bytes_done bigint DEFAULT 0 NOT NULL,
    overlap_bytes bigint DEFAULT 0 NOT NULL,
    bytes_per_second double precision,
    progress_at timestamp(3) without time zone,
    error_code text COLLATE pg_catalog."C",
    error_message text COLLATE pg_catalog."C",
    cancel_requested_at timestamp(3) without time zone,
    created_at timestamp(3) without time zone DEFAULT CURRENT_TIMESTAMP NOT NULL,
    started_at timestamp(3) without time zone,
    finished_at timestamp(3) without time zone,
    updated_at timestamp(3) without time zone NOT NULL,
    advanced_at timestamp(3) without time zone,
    requeued_at timestamp(3) without time zone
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
    clone_source_vmid integer,
    clone_source_node text COLLATE pg_catalog."C",
    target_node text NOT NULL COLLATE pg_catalog."C",
    target_storage text COLLATE pg_catalog."C",
    method text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    vmid integer,
    remote_cluster_id text COLLATE pg_catalog."C",
    remote_node text COLLATE pg_catalog."C",
    remote_vmid integer,
    remote_upid text COLLATE pg_catalog."C",
    token text NOT NULL COLLATE pg_catalog."C",
    upid text COLLATE pg_catalog."C",
    class_id integer,
    replaces_vmid integer,
    parameters text DEFAULT '{}'::text NOT NULL COLLATE pg_catalog."C",
    basis text COLLATE pg_catalog."C",
    rejected_at timestamp(3) without time zone,
    attempts integer DEFAULT 0 NOT NULL,
    not_before timestamp(3) without time zone,
    bytes_total bigint DEFAULT 0 NOT NULL,
    bytes_done bigint DEFAULT 0 NOT NULL,
    bytes_per_second double precision,
    progress_at timestamp(3) without time zone,
    error_code text COLLATE pg_catalog."C",
    error_message text COLLATE pg_catalog."C",
    error_detail text COLLATE pg_catalog."C",
    created_at timestamp(3) without time zone DEFAULT CURRENT_TIMESTAMP NOT NULL,
    started_at timestamp(3) without time zone,
    finished_at timestamp(3) without time zone,
    updated_at timestamp(3) without time zone NOT NULL,
    error_cause text COLLATE pg_catalog."C",
    waiting_for text COLLATE pg_catalog."C"
);


CREATE SEQUENCE public.replication_steps_id_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


ALTER SEQUENCE public.replication_steps_id_seq OWNED BY public.replication_steps.id;


CREATE TABLE public.revoked_builds (
    build_id text NOT NULL COLLATE pg_catalog."C",
    machine_id text COLLATE pg_catalog."C",
    revoked_from timestamp(3) without time zone,
    revokes_later boolean DEFAULT false NOT NULL,
    unrevoked_at timestamp(3) without time zone
);


CREATE TABLE public.revoked_sessions (
    id text NOT NULL COLLATE pg_catalog."C",
    expires_at timestamp(3) without time zone NOT NULL
);


CREATE TABLE public.servers (
    owner text NOT NULL COLLATE pg_catalog."C",
    cluster_ids text NOT NULL COLLATE pg_catalog."C",
    families text DEFAULT '[]'::text NOT NULL COLLATE pg_catalog."C",
    started_at timestamp(3) without time zone NOT NULL,
    expires_at timestamp(3) without time zone NOT NULL
);


CREATE TABLE public.stage_failures (
    stage text NOT NULL COLLATE pg_catalog."C",
    failures integer NOT NULL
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
    assigned_name text COLLATE pg_catalog."C",
    proxmox_vmid integer NOT NULL,
    cluster_ip text COLLATE pg_catalog."C",
    cluster_id text COLLATE pg_catalog."C",
    node text COLLATE pg_catalog."C",
    kind public."GuestKind" DEFAULT 'QEMU'::public."GuestKind" NOT NULL,
    state public."TemplateState" DEFAULT 'PRESENT'::public."TemplateState" NOT NULL,
    is_replica boolean DEFAULT false NOT NULL,
    source_vmid integer,
    source_node text COLLATE pg_catalog."C",
    source_cluster_id text COLLATE pg_catalog."C",
    is_class_template boolean DEFAULT false NOT NULL,
    class_id integer,
    original_template_id integer,
    created_by text COLLATE pg_catalog."C",
    generation text COLLATE pg_catalog."C",
    machine_id text COLLATE pg_catalog."C",
    source_generation text COLLATE pg_catalog."C",
    build_id text COLLATE pg_catalog."C",
    integrity public."Integrity" DEFAULT 'VERIFIED'::public."Integrity" NOT NULL,
    integrity_detail text COLLATE pg_catalog."C",
    settings_baseline text COLLATE pg_catalog."C",
    compared_settings text COLLATE pg_catalog."C",
    visible_digest text COLLATE pg_catalog."C",
    password_changed_at timestamp(3) without time zone,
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
    reopened_at timestamp(3) without time zone,
    copied_at timestamp(3) without time zone,
    disk_created_at timestamp(3) without time zone,
    built_at timestamp(3) without time zone,
    version_id integer,
    integrity_code public."IntegrityCode",
    edit_decision public."EditDecision",
    original_baseline text COLLATE pg_catalog."C",
    proxmox_name text GENERATED ALWAYS AS (COALESCE(assigned_name, name)) STORED NOT NULL COLLATE pg_catalog."C",
    clone_storage_names text COLLATE pg_catalog."C",
    discovered_at timestamp(3) without time zone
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
    event_id integer DEFAULT 0 NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    not_before timestamp(3) without time zone,
    delivered_at timestamp(3) without time zone,
    failed_at timestamp(3) without time zone,
    last_status integer,
    last_error text COLLATE pg_catalog."C",
    created_at timestamp(3) without time zone DEFAULT CURRENT_TIMESTAMP NOT NULL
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
    format public."WebhookFormat" DEFAULT 'JSON'::public."WebhookFormat" NOT NULL,
    secret text NOT NULL COLLATE pg_catalog."C",
    kinds text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    events text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    cluster_id text COLLATE pg_catalog."C",
    active boolean DEFAULT true NOT NULL,
    cursor integer DEFAULT 0 NOT NULL,
    event_cursor integer DEFAULT 0 NOT NULL,
    created_at timestamp(3) without time zone DEFAULT CURRENT_TIMESTAMP NOT NULL,
    updated_at timestamp(3) without time zone NOT NULL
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


ALTER TABLE ONLY public.leftover_guests ALTER COLUMN id SET DEFAULT nextval('public.leftover_guests_id_seq'::regclass);


ALTER TABLE ONLY public.nodes ALTER COLUMN id SET DEFAULT nextval('public.nodes_id_seq'::regclass);


ALTER TABLE ONLY public.plan_blockers ALTER COLUMN id SET DEFAULT nextval('public.plan_blockers_id_seq'::regclass);


ALTER TABLE ONLY public.replication_runs ALTER COLUMN id SET DEFAULT nextval('public.replication_runs_id_seq'::regclass);


ALTER TABLE ONLY public.replication_steps ALTER COLUMN id SET DEFAULT nextval('public.replication_steps_id_seq'::regclass);


ALTER TABLE ONLY public.storages ALTER COLUMN id SET DEFAULT nextval('public.storages_id_seq'::regclass);


ALTER TABLE ONLY public.template_changes ALTER COLUMN id SET DEFAULT nextval('public.template_changes_id_seq'::regclass);


ALTER TABLE ONLY public.templates ALTER COLUMN id SET DEFAULT nextval('public.templates_id_seq'::regclass);


ALTER TABLE ONLY public.webhook_deliveries ALTER COLUMN id SET DEFAULT nextval('public.webhook_deliveries_id_seq'::regclass);


ALTER TABLE ONLY public.webhooks ALTER COLUMN id SET DEFAULT nextval('public.webhooks_id_seq'::regclass);


INSERT INTO public._prisma_migrations VALUES ('e4bbc4a2-9fa0-4e3d-b458-5ad7ffbd6135', 'e303644530809e914b3e5f5034626209621ce1accceebda4a7ea5adf21374a67', '2026-12-31 13:23:11.594919', '20261227000000_initial', NULL, NULL, '2026-12-31 13:23:11.594919', 1);
INSERT INTO public._prisma_migrations VALUES ('5bb9948e-743d-4c19-8d8e-e16c89539741', 'ed4309ff477d524df290ed3cfbb6e1836b5cdd8286bb05f50a3f0d5bcf4624c4', '2026-12-31 13:23:11.594919', '20261227000001_after_0_3_0', NULL, NULL, '2026-12-31 13:23:11.594919', 1);
INSERT INTO public._prisma_migrations VALUES ('db8b1e59-fcc5-45c2-807d-fa2079b8b476', '4f993337f766072b295ce3ba5e68414ffe6395e652906e91ea46aab36dac31b8', '2026-12-31 13:23:11.594919', '20261227000002_plan_blockers', NULL, NULL, '2026-12-31 13:23:11.594919', 1);
INSERT INTO public._prisma_migrations VALUES ('df9b929d-713e-4968-a982-a93f81168663', '04d0b0e409aa70c61e8485badcbe9bf798dc71b181d07c4775f929c58900a7b4', '2026-12-31 13:23:11.594919', '20261227000003_compared_settings', NULL, NULL, '2026-12-31 13:23:11.594919', 1);
INSERT INTO public._prisma_migrations VALUES ('6450210a-4ea0-4640-9796-4631f0e0069c', '89508f5cbdc4b52cd4e060db7c6fdb25d5bf3b27b15a4446b7e9a9a1bb0d82ba', '2026-12-31 13:23:11.594919', '20261227000004_facts', NULL, NULL, '2026-12-31 13:23:11.594919', 1);
INSERT INTO public._prisma_migrations VALUES ('ad3d0bca-bb99-45b2-bbd5-7a593b068f64', '4c92c4e9587638f0e460c99bdf5a0f6cdb5ad16e56ff03b111b3a3059acd1c77', '2026-12-31 13:23:11.594919', '20261227000005_revoked_builds', NULL, NULL, '2026-12-31 13:23:11.594919', 1);
INSERT INTO public._prisma_migrations VALUES ('bbc5f26d-9927-4cc7-829e-6346401420b7', '8a3639f713b0607c6488741a71d435b75c0a7fcb3cbdcfb3dcdc8e1d55b69419', '2026-12-31 13:23:11.594919', '20261227000006_blocked_runs', NULL, NULL, '2026-12-31 13:23:11.594919', 1);
INSERT INTO public._prisma_migrations VALUES ('4293a7a3-20cd-4058-b1fb-78b883a00483', '3ad0728c6fc75a6fd64ea8162030ff36e056b1ae2d852db583b85b194496e5b6', '2026-12-31 13:23:11.594919', '20261227000006_class_keys', NULL, NULL, '2026-12-31 13:23:11.594919', 1);
INSERT INTO public._prisma_migrations VALUES ('fb9f6a52-7049-4a4b-bb54-36c270bba17c', '9b2e3182d49bda952712fc62f2a6609237bbbe7858c746c3975e5fae0b40277c', '2026-12-31 13:23:11.594919', '20261227000006_cleared_problems', NULL, NULL, '2026-12-31 13:23:11.594919', 1);
INSERT INTO public._prisma_migrations VALUES ('da9a3983-0bcf-431a-b46e-e0759d3f3850', '89fc5efd76842b8f8b678144512dc74a1f9f71ad7cbeda4829a43763c82a77cb', '2026-12-31 13:23:11.594919', '20261228000000_proxmox_name', NULL, NULL, '2026-12-31 13:23:11.594919', 1);
INSERT INTO public._prisma_migrations VALUES ('6af207a4-1147-4550-a9f9-9f87c2ba6460', '4acd784ec2be1be5644ac0dc57d25894461755ace442e42b62927c1239186820', '2026-12-31 13:23:11.594919', '20261228000001_change_kinds', NULL, NULL, '2026-12-31 13:23:11.594919', 1);
INSERT INTO public._prisma_migrations VALUES ('3a6374eb-385f-4b38-86fa-3476003a5778', '70f0e3883c0e145fd3b64589a5b0f52bf496587eb71ed65e6a85eb4f7d2254e7', '2026-12-31 13:23:11.594919', '20261228000002_gotify', NULL, NULL, '2026-12-31 13:23:11.594919', 1);
INSERT INTO public._prisma_migrations VALUES ('2419924d-5740-47c7-aa34-dd00d8a4dea5', 'dc13636028330b19d04f8b4459f16ec7f0a6c0fb12e595c21407fc7a10c131f8', '2026-12-31 13:23:11.594919', '20261229000000_version_machines', NULL, NULL, '2026-12-31 13:23:11.594919', 1);
INSERT INTO public._prisma_migrations VALUES ('4dfc05a2-8c13-4258-b0c5-a009a3583c65', 'ad0220f69b8d5d19ba887574a962155293a5f490ec78ecf96f36325634171157', '2026-12-31 13:23:11.594919', '20261229000005_restored', NULL, NULL, '2026-12-31 13:23:11.594919', 1);
INSERT INTO public._prisma_migrations VALUES ('36be86fc-a705-4e85-a5dd-4516388e3efd', '3333aa43fb04ad5bf0e4b8ba3afdf0d85cbd2f4c6c2ee76c0c01d33f706c817f', '2026-12-31 13:23:11.594919', '20261229070201_scan_interval', NULL, NULL, '2026-12-31 13:23:11.594919', 1);
INSERT INTO public._prisma_migrations VALUES ('fa04ca7d-6591-4936-9bbe-4394c94f6491', '4a33596ed8c4a848a72ad84ec21137d4b9f14c98de1eff2bd4e943a8c84b0759', '2026-12-31 13:23:11.594919', '20261229071002_stage_failures', NULL, NULL, '2026-12-31 13:23:11.594919', 1);
INSERT INTO public._prisma_migrations VALUES ('6907c2a2-4b10-46cf-95b9-a51f8ad7f112', 'd3d538096aec4849b16c190b468d2dcb98bd77cbc7879547ffb9f93d7be5be5d', '2026-12-31 13:23:11.594919', '20261229104313_clone_storages', NULL, NULL, '2026-12-31 13:23:11.594919', 1);
INSERT INTO public._prisma_migrations VALUES ('afa0f5cd-d668-4dfd-a7bd-68a186bab6f3', '7386d05b70a1797984c9e3fff20ad766efb9cc0ed5d0eb7e1495e626af85a63d', '2026-12-31 13:23:11.594919', '20261229104427_removed_clusters', NULL, NULL, '2026-12-31 13:23:11.594919', 1);
INSERT INTO public._prisma_migrations VALUES ('7fe1e80d-85c5-44b4-9891-0a8b0d5a054e', '2e681d222a54836be44eb5e250182db77d514587aa9521a7280d8236722ec1b7', '2026-12-31 13:23:11.594919', '20261229104500_merge_same_names', NULL, NULL, '2026-12-31 13:23:11.594919', 1);
INSERT INTO public._prisma_migrations VALUES ('765ad10d-aef9-442b-a807-8d19dc5c4057', '7c32e17f9a942f003b1ca02e60bfee7fbad42e21a46a5e87a41fe3f6d8dffaf1', '2026-12-31 13:23:11.594919', '20261230012335_step_waiting_for', NULL, NULL, '2026-12-31 13:23:11.594919', 1);
INSERT INTO public._prisma_migrations VALUES ('6adbd573-a0d0-4865-8f0c-61ed30b4066e', '0422699319ee4a072a4e12ecfb5e94a4d9965e5057f4ed3e070a0495a0479424', '2026-12-31 13:23:11.594919', '20261230051023_cluster_due_work', NULL, NULL, '2026-12-31 13:23:11.594919', 1);
INSERT INTO public._prisma_migrations VALUES ('c0332200-e0f7-401b-a6e6-11c4f0421498', 'c088d9a0a84a6a49de470f7ecc4f0f9973f4e93df24be1d785dbde27ce75ccb8', '2026-12-31 13:23:11.594919', '20261231050835_run_advanced_at', NULL, NULL, '2026-12-31 13:23:11.594919', 1);
INSERT INTO public._prisma_migrations VALUES ('2b9acad5-9f8d-4270-a283-4f499bb8bc04', 'bb4b9e1ca0c8f3db01b368a4f10c717c51a941f9cbb1966e895ee541c95afd35', '2026-12-31 13:23:11.594919', '20261231052630_run_triggers', NULL, NULL, '2026-12-31 13:23:11.594919', 1);
INSERT INTO public._prisma_migrations VALUES ('ae8fc980-ffb8-44ee-8734-1d35207dff91', '0e15a0e220496dfcd20c40bdf92324926c2b9ef2c2483d80c8e8a811aacc596a', '2026-12-31 13:23:11.594919', '20261231055251_template_discovered_at', NULL, NULL, '2026-12-31 13:23:11.594919', 1);
INSERT INTO public._prisma_migrations VALUES ('ad4bbff3-f82f-4933-a947-7d096e70f6e3', '5e74ddd26726cc6d16c188238de2fdc5c2bd3f7d91cce967d9990cd7b513b094', '2026-12-31 13:23:11.594919', '20261231061852_restore_logged', NULL, NULL, '2026-12-31 13:23:11.594919', 1);


INSERT INTO public.api_tokens VALUES (1, 'ci', 'OPERATOR', '["lab"]', '046e8e507f96544c35f7ea077b7410f6360845759c88099d17864bbeface2d9a', '2026-12-31 13:32:19.459', '2027-01-01 13:32:19.459', NULL, NULL, NULL);


INSERT INTO public.applied_tags VALUES ('lab', 90013, '22b6aa55cb679065', NULL, '', 0, NULL, NULL, NULL, NULL);
INSERT INTO public.applied_tags VALUES ('lab', 90012, '6f8b5906d37e8d86', NULL, '', 0, NULL, NULL, NULL, NULL);
INSERT INTO public.applied_tags VALUES ('edge', 90010, 'e41b50364ae0eea2', NULL, '', 0, NULL, NULL, NULL, NULL);
INSERT INTO public.applied_tags VALUES ('edge', 90015, '1e312733750ca947', NULL, 'revoked-948a08e4-mybls6p7', 0, NULL, NULL, NULL, NULL);
INSERT INTO public.applied_tags VALUES ('edge', 90009, '904ee863c14d662d', NULL, '', 0, NULL, NULL, NULL, NULL);
INSERT INTO public.applied_tags VALUES ('lab', 90014, '117cf9cbc69e4383', NULL, 'revoked-544b54db-mybls6p7', 0, NULL, NULL, NULL, NULL);
INSERT INTO public.applied_tags VALUES ('lab', 90008, 'bc8249d00b2b8138', NULL, '', 0, NULL, NULL, NULL, NULL);
INSERT INTO public.applied_tags VALUES ('lab', 90018, '21b00fb6c081179b', NULL, '', 0, NULL, NULL, NULL, NULL);


INSERT INTO public.audit_events VALUES (1, '2026-12-31 13:23:11.459', 'command line', NULL, 'ADMIN', NULL, 'createWebhook', '{"secret":"***","url":"http://127.0.0.1:35829/***"}', NULL, false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (2, '2026-12-31 13:23:46.459', 'command line', NULL, 'ADMIN', NULL, 'buildFamily', '{"family":"debian"}', 'family debian', false, 'DONE', NULL, 3, 1);
INSERT INTO public.audit_events VALUES (3, '2026-12-31 13:26:07.459', 'command line', NULL, 'ADMIN', NULL, 'replicate', '{"dryRun":false,"retry":false}', NULL, false, 'DONE', NULL, 6, 1);
INSERT INTO public.audit_events VALUES (4, '2026-12-31 13:26:22.459', 'command line', NULL, 'ADMIN', NULL, 'promoteVersion', '{"channel":"stable","family":"debian","version":"20261231.1"}', 'family debian, channel stable, version 20261231.1', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (5, '2026-12-31 13:26:37.459', 'command line', NULL, 'ADMIN', NULL, 'buildFamily', '{"family":"debian"}', 'family debian', false, 'DONE', NULL, 10, 1);
INSERT INTO public.audit_events VALUES (6, '2026-12-31 13:28:57.459', 'command line', NULL, 'ADMIN', NULL, 'replicate', '{"dryRun":false,"retry":false}', NULL, false, 'DONE', NULL, 13, 1);
INSERT INTO public.audit_events VALUES (7, '2026-12-31 13:29:12.459', 'command line', NULL, 'ADMIN', NULL, 'promoteVersion', '{"channel":"stable","family":"debian","version":"20261231.2"}', 'family debian, channel stable, version 20261231.2', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (8, '2026-12-31 13:29:27.459', 'command line', NULL, 'ADMIN', NULL, 'buildFamily', '{"family":"debian"}', 'family debian', false, 'DONE', NULL, 17, 1);
INSERT INTO public.audit_events VALUES (9, '2026-12-31 13:31:49.459', 'command line', NULL, 'ADMIN', NULL, 'replicate', '{"dryRun":false,"retry":false}', NULL, false, 'DONE', NULL, 20, 1);
INSERT INTO public.audit_events VALUES (10, '2026-12-31 13:32:04.459', 'command line', NULL, 'ADMIN', NULL, 'revokeVersion', '{"family":"debian","reason":"Vulnerable","version":"20261231.3"}', 'family debian, version 20261231.3', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (11, '2026-12-31 13:32:19.459', 'command line', NULL, 'ADMIN', NULL, 'createToken', '{"clusterIds":["lab"],"expiresAt":"2027-01-01T13:32:19.459Z","name":"ci","role":"OPERATOR"}', 'ci', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (12, '2026-12-31 13:32:19.459', 'command line', NULL, 'ADMIN', NULL, 'setReplicationPolicy', '{"clusterId":"lab","dryRun":false,"policy":{"reservePercent":5}}', 'cluster lab', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (13, '2026-12-31 13:32:19.459', 'command line', NULL, 'ADMIN', NULL, 'createClass', '{"clusterId":"lab","dryRun":false,"name":"Linux","roster":"Ada\nBen","source":"debian@stable"}', 'Linux, cluster lab', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (14, '2026-12-31 13:32:19.459', 'command line', NULL, 'ADMIN', NULL, 'deployClass', '{"dryRun":false,"id":"1","idempotencyKey":"deployment"}', 'class 1', false, 'DONE', NULL, 23, 1);
INSERT INTO public.audit_events VALUES (15, '2026-12-31 13:32:39.459', 'command line', NULL, 'ADMIN', NULL, 'acknowledgeProblem', '{"key":"lab/removals/IN_GRACE_PERIOD/90014"}', 'problem lab/removals/IN_GRACE_PERIOD/90014', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (16, '2026-12-31 13:32:39.459', 'command line', NULL, 'ADMIN', NULL, 'buildFamily', '{"family":"debian"}', 'family debian', false, 'DONE', NULL, 24, 1);


INSERT INTO public.changed_rows VALUES ('Feed', 'fc36ac7fc360', NULL, '0');
INSERT INTO public.changed_rows VALUES ('Template', '1', 'lab', '748');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '1', 'lab', '748');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '2', 'lab', '748');
INSERT INTO public.changed_rows VALUES ('Template', '2', 'lab', '758');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '2', 'edge', '780');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '1', 'lab', '801');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '3', 'lab', '801');
INSERT INTO public.changed_rows VALUES ('Template', '3', 'lab', '816');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '2', 'lab', '828');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '4', 'lab', '828');
INSERT INTO public.changed_rows VALUES ('Template', '4', 'lab', '829');
INSERT INTO public.changed_rows VALUES ('Family', '1', NULL, '830');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '1', 'lab', '833');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '3', 'lab', '910');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '5', 'lab', '910');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '3', 'lab', '914');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '4', 'lab', '995');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '6', 'lab', '995');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '5', 'lab', '1002');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '7', 'edge', '1002');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '4', 'lab', '1030');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '5', 'edge', '1033');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '7', 'edge', '1061');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '6', 'lab', '1065');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '6', 'edge', '1130');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '14', 'lab', '1394');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '17', 'lab', '1577');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '18', 'lab', '1691');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '21', 'lab', '1733');
INSERT INTO public.changed_rows VALUES ('Placements', 'edge', 'edge', '1768');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '21', 'lab', '1792');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '20', 'lab', '1809');
INSERT INTO public.changed_rows VALUES ('Cluster', 'edge', 'edge', '1990');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '9', 'edge', '1140');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '10', 'lab', '1145');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '10', 'lab', '1312');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '12', 'lab', '1312');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '11', 'lab', '1319');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '13', 'edge', '1319');
INSERT INTO public.changed_rows VALUES ('Template', '7', 'edge', '1370');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '13', 'edge', '1486');
INSERT INTO public.changed_rows VALUES ('Template', '10', 'lab', '1512');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '19', 'edge', '1692');
INSERT INTO public.changed_rows VALUES ('Template', '12', 'lab', '1733');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '22', 'lab', '1818');
INSERT INTO public.changed_rows VALUES ('Template', '13', 'edge', '1829');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '7', 'lab', '1128');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '8', 'lab', '1145');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '8', 'lab', '1155');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '15', 'lab', '1464');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '16', 'lab', '1466');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '24', 'lab', '1975');
INSERT INTO public.changed_rows VALUES ('Template', '15', 'lab', '1512');
INSERT INTO public.changed_rows VALUES ('Template', '14', 'lab', '1512');
INSERT INTO public.changed_rows VALUES ('Family', '2', NULL, '1985');
INSERT INTO public.changed_rows VALUES ('Cluster', 'lab', 'lab', '1992');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '8', 'lab', '1128');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '9', 'edge', '1130');
INSERT INTO public.changed_rows VALUES ('Template', '5', 'lab', '1371');
INSERT INTO public.changed_rows VALUES ('Template', '6', 'lab', '1394');
INSERT INTO public.changed_rows VALUES ('Template', '8', 'lab', '1512');
INSERT INTO public.changed_rows VALUES ('Template', '9', 'edge', '1513');
INSERT INTO public.changed_rows VALUES ('RevokedBuild', '117cf9cbc69e4383', NULL, '1751');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '22', 'lab', '1751');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '23', 'edge', '1751');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '28', 'lab', '1971');
INSERT INTO public.changed_rows VALUES ('Template', '23', 'lab', '1982');
INSERT INTO public.changed_rows VALUES ('Placements', 'lab', 'lab', '1986');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '9', 'lab', '1232');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '10', 'lab', '1236');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '17', 'lab', '1648');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '18', 'lab', '1658');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '11', 'lab', '1232');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '12', 'lab', '1394');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '20', 'edge', '1658');
INSERT INTO public.changed_rows VALUES ('Template', '11', 'lab', '1775');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '25', 'lab', '1809');
INSERT INTO public.changed_rows VALUES ('Template', '19', 'edge', '1829');
INSERT INTO public.changed_rows VALUES ('Template', '20', 'lab', '1830');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '11', 'lab', '1351');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '15', 'lab', '1464');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '14', 'lab', '1466');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '21', 'edge', '1727');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '20', 'lab', '1737');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '26', 'lab', '1871');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '27', 'lab', '1880');
INSERT INTO public.changed_rows VALUES ('Template', '21', 'lab', '1915');
INSERT INTO public.changed_rows VALUES ('Template', '22', 'lab', '1915');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '27', 'lab', '1971');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '12', 'edge', '1352');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '17', 'edge', '1486');
INSERT INTO public.changed_rows VALUES ('Template', '16', 'edge', '1513');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '18', 'lab', '1573');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '19', 'lab', '1733');
INSERT INTO public.changed_rows VALUES ('Template', '17', 'lab', '1775');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '14', 'edge', '1388');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '13', 'lab', '1398');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '22', 'lab', '1871');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '23', 'lab', '1880');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '26', 'lab', '1887');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '25', 'lab', '1890');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '24', 'lab', '1898');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '23', 'lab', '1899');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '25', 'lab', '2002');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '15', 'lab', '1481');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '16', 'edge', '1495');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '16', 'lab', '1573');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '19', 'lab', '1648');
INSERT INTO public.changed_rows VALUES ('Template', '18', 'lab', '1792');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '24', 'lab', '1792');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '28', 'lab', '1989');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '29', 'lab', '2005');


INSERT INTO public.channel_moves VALUES (1, 1, 'latest', '2026-12-31 13:23:32.029', NULL, NULL, NULL, '3', NULL, NULL);
INSERT INTO public.channel_moves VALUES (2, 2, 'latest', '2026-12-31 13:25:55.136', NULL, NULL, NULL, '20261231.1', NULL, NULL);
INSERT INTO public.channel_moves VALUES (3, 2, 'stable', '2026-12-31 13:26:22.459', 'command line', NULL, NULL, '20261231.1', NULL, '16909');
INSERT INTO public.channel_moves VALUES (4, 2, 'latest', '2026-12-31 13:28:46.268', NULL, '20261231.1', NULL, '20261231.2', NULL, NULL);
INSERT INTO public.channel_moves VALUES (5, 2, 'stable', '2026-12-31 13:29:12.459', 'command line', '20261231.1', '{"accepted":["087d04a00a39ed98"],"excluded":[],"machines":{"087d04a00a39ed98":"40ed894724dfde36"}}', '20261231.2', NULL, '16909');
INSERT INTO public.channel_moves VALUES (6, 2, 'latest', '2026-12-31 13:31:36.636', NULL, '20261231.2', NULL, '20261231.3', NULL, NULL);
INSERT INTO public.channel_moves VALUES (7, 2, 'latest', '2026-12-31 13:32:04.459', NULL, '20261231.3', NULL, '20261231.2', NULL, NULL);


INSERT INTO public.class_machines VALUES (2, 1, 'lab', 'STUDENT', 'PRESENT', 2, 10004, 'lab2', 'Linux-Ben', 'Ben', NULL, 10001, 1, true, NULL, 10004, NULL, NULL, '2026-12-31 13:23:55.178', NULL, '2026-12-31 13:32:24.084');
INSERT INTO public.class_machines VALUES (1, 1, 'lab', 'STUDENT', 'PRESENT', 1, 10003, 'lab1', 'Linux-Ada', 'Ada', NULL, 10000, 1, true, NULL, 10003, NULL, NULL, '2026-12-31 13:23:55.178', NULL, '2026-12-31 13:32:24.469');
INSERT INTO public.class_machines VALUES (3, 1, 'lab', 'TEACHER', 'PRESENT', NULL, 10002, 'lab1', 'Linux-teacher', NULL, NULL, NULL, 1, true, NULL, NULL, NULL, NULL, '2026-12-31 13:23:55.951', NULL, '2026-12-31 13:32:25.851');


INSERT INTO public.classes VALUES (1, 'Linux', NULL, NULL, NULL, NULL, NULL, NULL, false, 'lab', 90008, 'debian-20261231.2', 'bc8249d00b2b8138', NULL, NULL, '', 10000, 10099, '<class>-<student>', '', '{"students":2,"teacherMachine":true,"start":false,"allowFullClones":false,"teacherOnly":false}', 'READY', 1, false, '2026-12-31 13:23:55.162', '2026-12-31 13:23:57.433', '5h69814lj0o30jpuvtky');


INSERT INTO public.clusters VALUES ('edge', 'edge', '127.0.2.1', 8006, true, 'edge', '9.2.11', true, NULL, NULL, NULL, '{}', '[]', '{"90000":90016}', false, NULL, NULL, 'ONLINE', '2026-12-31 13:23:11.459', '2026-12-31 13:32:11.459', '2026-12-31 13:32:11.459', NULL, NULL, NULL, '{"edge1": {"used": 2863311530, "seenAt": "2026-12-31T13:32:11.459Z"}, "edge1/data": {"total": 1099511627776, "seenAt": "2026-12-31T13:32:11.459Z", "available": 1098169450496}, "edge1/local": {"total": 107374182400, "seenAt": "2026-12-31T13:32:11.459Z", "available": 107374182400}}', '2026-12-31 13:23:12.317', '2026-12-31 13:24:01.825', NULL, NULL, NULL, NULL, '[]', '["debian-latest","debian-stable"]', 300, false, '[]');
INSERT INTO public.clusters VALUES ('lab', 'lab', '127.0.1.1', 8006, true, 'lab', '9.2.11', true, NULL, NULL, NULL, '{}', '[]', '{"10000":10001,"90000":90021}', false, NULL, NULL, 'ONLINE', '2026-12-31 13:23:11.459', '2026-12-31 13:33:50.333', '2026-12-31 13:33:50.333', NULL, NULL, NULL, '{"lab1": {"used": 2863311530, "seenAt": "2026-12-31T13:33:50.333Z"}, "lab2": {"used": 2863311530, "seenAt": "2026-12-31T13:33:50.333Z"}, "lab1/data": {"total": 1099511627776, "seenAt": "2026-12-31T13:33:50.333Z", "available": 1097154428928}, "lab2/data": {"total": 1099511627776, "seenAt": "2026-12-31T13:33:50.333Z", "available": 1098228170752}, "lab1/local": {"total": 107374182400, "seenAt": "2026-12-31T13:33:50.333Z", "available": 107374182400}, "lab2/local": {"total": 107374182400, "seenAt": "2026-12-31T13:33:50.333Z", "available": 107374182400}}', '2026-12-31 13:23:12.317', '2026-12-31 13:24:01.866', NULL, NULL, NULL, NULL, '[]', '["debian-latest","debian-stable"]', 300, false, '[{"vmid":90019,"node":"lab2","startsAt":1798724030333},{"vmid":90019,"linkTo":"edge","startsAt":1798724030333}]');


INSERT INTO public.families VALUES (1, 'alpine', '{"name":"alpine","originals":{"names":["alpine-*"],"tags":[],"pools":[],"vmids":[]},"version":{"from":"NAME","pattern":"alpine-(?<version>.+)","order":"NUMBER"},"latestAfterMinutes":0,"channels":"none","keep":{},"aliases":{},"removeOriginals":false,"graceDays":30}', true, false, 0, '[]', '2026-12-31 13:23:12.434', '2026-12-31 13:23:12.434');
INSERT INTO public.families VALUES (2, 'debian', '{"name":"debian","source":{"cluster":"lab","image":"debian-13","mirror":"http://127.0.0.1:34075","diskGiB":4,"options":{"ciuser":"admin"},"packages":[],"bootTest":true,"timeoutMinutes":20},"latestAfterMinutes":0,"channels":"none","keep":{"versions":5},"aliases":{"latest":"debian-latest","stable":"debian-stable"},"removeOriginals":true,"graceDays":30}', false, false, 1000000, '[]', '2026-12-31 13:23:17.967', '2026-12-31 13:23:17.967');


INSERT INTO public.family_channels VALUES (1, 1, 'latest', 1, '2026-12-31 13:23:32.029');
INSERT INTO public.family_channels VALUES (3, 2, 'stable', 3, '2026-12-31 13:29:12.459');
INSERT INTO public.family_channels VALUES (2, 2, 'latest', 3, '2026-12-31 13:32:04.459');


INSERT INTO public.family_versions VALUES (1, 1, '3', '{"accepted":["878ba5caa05543c8"],"excluded":[]}', '2026-12-31 13:23:11.459', '2026-12-31 13:23:32.029', NULL, NULL, false, NULL, false, NULL, NULL);
INSERT INTO public.family_versions VALUES (2, 2, '20261231.1', '{"accepted":["087d04a00a39ed98"],"excluded":[],"machines":{"087d04a00a39ed98":"40ed894724dfde36"}}', '2026-12-31 13:25:00.49', '2026-12-31 13:25:55.136', NULL, '926df94610f518f6', false, NULL, false, NULL, NULL);
INSERT INTO public.family_versions VALUES (3, 2, '20261231.2', '{"accepted":["bc8249d00b2b8138"],"excluded":[],"machines":{"bc8249d00b2b8138":"c949ab516e520acc"}}', '2026-12-31 13:27:50.588', '2026-12-31 13:28:46.268', NULL, '926df94610f518f6', false, NULL, false, NULL, NULL);
INSERT INTO public.family_versions VALUES (4, 2, '20261231.3', '{"accepted":["117cf9cbc69e4383"],"excluded":[],"machines":{"117cf9cbc69e4383":"544b54dbfa92db46"}}', '2026-12-31 13:30:42.446', '2026-12-31 13:31:36.636', '2026-12-31 13:32:04.459', '926df94610f518f6', true, '2026-12-31 13:32:04.459', false, 'Vulnerable', 'command line');
INSERT INTO public.family_versions VALUES (5, 2, '20261231.4', '{"accepted":["9985f8c8e0a67bb2"],"excluded":[],"machines":{"9985f8c8e0a67bb2":"a90a94d4c31faf63"}}', '2026-12-31 13:33:50.333', NULL, NULL, '926df94610f518f6', false, NULL, false, NULL, NULL);


INSERT INTO public.hub_events VALUES (1, '2026-12-31 13:23:11.459', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 3 of alpine was discovered', 'alpine', '3', NULL, NULL);
INSERT INTO public.hub_events VALUES (2, '2026-12-31 13:23:32.029', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 3 of alpine is ready', 'alpine', '3', NULL, NULL);
INSERT INTO public.hub_events VALUES (3, '2026-12-31 13:23:32.029', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'alpine@latest now points to 3', 'alpine', '3', 'latest', NULL);
INSERT INTO public.hub_events VALUES (4, '2026-12-31 13:23:32.029', 'RUN_FINISHED', 'lab', 1, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (5, '2026-12-31 13:25:00.49', 'RUN_FINISHED', 'lab', 3, 'SUCCEEDED', NULL, NULL, 'debian', NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (6, '2026-12-31 13:25:00.49', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 20261231.1 of debian was discovered', 'debian', '20261231.1', NULL, NULL);
INSERT INTO public.hub_events VALUES (7, '2026-12-31 13:25:55.136', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 20261231.1 of debian is ready', 'debian', '20261231.1', NULL, NULL);
INSERT INTO public.hub_events VALUES (8, '2026-12-31 13:25:55.136', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@latest now points to 20261231.1', 'debian', '20261231.1', 'latest', NULL);
INSERT INTO public.hub_events VALUES (9, '2026-12-31 13:25:55.136', 'RUN_FINISHED', 'lab', 4, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (10, '2026-12-31 13:26:08.459', 'RUN_FINISHED', 'edge', 7, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (11, '2026-12-31 13:26:08.459', 'RUN_FINISHED', 'lab', 6, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (12, '2026-12-31 13:26:22.459', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@stable was moved to 20261231.1 by command line', 'debian', '20261231.1', 'stable', NULL);
INSERT INTO public.hub_events VALUES (13, '2026-12-31 13:26:24.795', 'RUN_FINISHED', 'edge', 9, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (14, '2026-12-31 13:26:24.816', 'RUN_FINISHED', 'lab', 8, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (15, '2026-12-31 13:27:50.588', 'RUN_FINISHED', 'lab', 10, 'SUCCEEDED', NULL, NULL, 'debian', NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (16, '2026-12-31 13:27:50.588', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 20261231.2 of debian was discovered', 'debian', '20261231.2', NULL, NULL);
INSERT INTO public.hub_events VALUES (17, '2026-12-31 13:28:46.268', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 20261231.2 of debian is ready', 'debian', '20261231.2', NULL, NULL);
INSERT INTO public.hub_events VALUES (18, '2026-12-31 13:28:46.268', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@latest now points to 20261231.2', 'debian', '20261231.2', 'latest', NULL);
INSERT INTO public.hub_events VALUES (19, '2026-12-31 13:28:46.268', 'RUN_FINISHED', 'lab', 11, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (20, '2026-12-31 13:28:57.459', 'RUN_FINISHED', 'edge', 14, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (21, '2026-12-31 13:28:57.74', 'RUN_FINISHED', 'lab', 13, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (22, '2026-12-31 13:29:12.459', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@stable was moved to 20261231.2 by command line', 'debian', '20261231.2', 'stable', NULL);
INSERT INTO public.hub_events VALUES (23, '2026-12-31 13:29:14.798', 'RUN_FINISHED', 'lab', 15, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (24, '2026-12-31 13:29:14.887', 'RUN_FINISHED', 'edge', 16, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (25, '2026-12-31 13:30:42.446', 'RUN_FINISHED', 'lab', 17, 'SUCCEEDED', NULL, NULL, 'debian', NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (26, '2026-12-31 13:30:42.446', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 20261231.3 of debian was discovered', 'debian', '20261231.3', NULL, NULL);
INSERT INTO public.hub_events VALUES (27, '2026-12-31 13:31:36.636', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 20261231.3 of debian is ready', 'debian', '20261231.3', NULL, NULL);
INSERT INTO public.hub_events VALUES (28, '2026-12-31 13:31:36.636', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@latest now points to 20261231.3', 'debian', '20261231.3', 'latest', NULL);
INSERT INTO public.hub_events VALUES (29, '2026-12-31 13:31:36.636', 'RUN_FINISHED', 'lab', 18, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (30, '2026-12-31 13:31:49.459', 'RUN_FINISHED', 'edge', 21, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (31, '2026-12-31 13:31:49.737', 'RUN_FINISHED', 'lab', 20, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (32, '2026-12-31 13:32:04.459', 'VERSION_REVOKED', NULL, NULL, NULL, NULL, 'Version 20261231.3 of debian was revoked by command line: Vulnerable', 'debian', '20261231.3', NULL, NULL);
INSERT INTO public.hub_events VALUES (33, '2026-12-31 13:32:04.459', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@latest now points to 20261231.2', 'debian', '20261231.2', 'latest', NULL);
INSERT INTO public.hub_events VALUES (34, '2026-12-31 13:32:06.837', 'RUN_FINISHED', 'lab', 22, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (35, '2026-12-31 13:32:25.851', 'RUN_FINISHED', 'lab', 23, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (36, '2026-12-31 13:33:50.333', 'RUN_FINISHED', 'lab', 24, 'SUCCEEDED', NULL, NULL, 'debian', NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (37, '2026-12-31 13:33:50.333', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 20261231.4 of debian was discovered', 'debian', '20261231.4', NULL, NULL);


INSERT INTO public.idempotent_results VALUES ('replication/class-1-after-0', 'submit', '5f0ca85d7a368e7634dcbea52f6c9a3a2ef5002513d042d1743bf7b8755949e2', '[23]', '2026-12-31 13:32:19.459');


INSERT INTO public.image_builds VALUES (1, 'pvona1p4tvf9l5t529lt', 'debian', '20261231.1', 'lab', 3, 'SUCCEEDED', 'debian-13', 'http://127.0.0.1:34075/trixie/20261101-2537/debian-13-genericcloud-amd64-20261101-2537.qcow2', 'sha512:829fa48e22c2c70cc3a23b3768e97962060ab8c96670687825f442f92b6b99dfa11cc892d3984acc7fe6c7ec1444738d77b33e8a28949a4a419fd7322a731585', '20261101-2537', '2026-11-01 00:00:00', 'CHECKSUM', NULL, NULL, '0ffd3748a0e11a67', 'PASSED', '087d04a00a39ed98', '{"imageFile":"template-hub-debian-d7322a731585.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}', '{"vm":{"vmid":90002,"identity":"6ecd15f9650adb8a","volume":"data:90002/vm-90002-disk-0.qcow2"},"clone":{"vmid":90003,"identity":"e820ced0b59da4b7","startedAt":1798723438616},"hasPassedTest":true}', NULL, NULL, '2026-12-31 13:23:51.459', '2026-12-31 13:25:00.49');
INSERT INTO public.image_builds VALUES (3, 'vswcj50rjaon2cjfwer5', 'debian', '20261231.3', 'lab', 17, 'SUCCEEDED', 'debian-13', 'http://127.0.0.1:34075/trixie/20261103-2537/debian-13-genericcloud-amd64-20261103-2537.qcow2', 'sha512:dfecb06ad1968aaf957a17894a9993a5c63e2df7f80859bc8597745b65d227d5b04f1d8993d00bb2e7e8dd6a813496b87806de525b5c8e2098794eb9a27489e4', '20261103-2537', '2026-11-03 00:00:00', 'CHECKSUM', NULL, NULL, '0ffd3748a0e11a67', 'PASSED', '117cf9cbc69e4383', '{"imageFile":"template-hub-debian-4eb9a27489e4.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}', '{"vm":{"vmid":90014,"identity":"1033913ead17b925","volume":"data:90014/vm-90014-disk-0.qcow2"},"clone":{"vmid":90015,"identity":"6f5f05f2fc84a479","startedAt":1798723780527},"hasPassedTest":true}', NULL, NULL, '2026-12-31 13:29:33.459', '2026-12-31 13:30:42.446');
INSERT INTO public.image_builds VALUES (2, 'ni1y3tp0ztaphtch751q', 'debian', '20261231.2', 'lab', 10, 'SUCCEEDED', 'debian-13', 'http://127.0.0.1:34075/trixie/20261102-2537/debian-13-genericcloud-amd64-20261102-2537.qcow2', 'sha512:94377b774af3c6d4b7a88698004ebf32479e9c53e633418c07726dcdee6cac30e5bb6fbd793f4debf19fa820940693e51a5bace6f085afd85ee5a5c621980e12', '20261102-2537', '2026-11-02 00:00:00', 'CHECKSUM', NULL, NULL, '0ffd3748a0e11a67', 'PASSED', 'bc8249d00b2b8138', '{"imageFile":"template-hub-debian-a5c621980e12.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}', '{"vm":{"vmid":90008,"identity":"e1ad6a755977ae43","volume":"data:90008/vm-90008-disk-0.qcow2"},"clone":{"vmid":90009,"identity":"78a90794724f9a56","startedAt":1798723608646},"hasPassedTest":true}', NULL, NULL, '2026-12-31 13:26:41.459', '2026-12-31 13:27:50.588');
INSERT INTO public.image_builds VALUES (4, '70xx7mztsjx786n82qv9', 'debian', '20261231.4', 'lab', 24, 'SUCCEEDED', 'debian-13', 'http://127.0.0.1:34075/trixie/20261104-2537/debian-13-genericcloud-amd64-20261104-2537.qcow2', 'sha512:6c07622d66054ea1e9a11e887610a145deff790f7f19146c1bbf33979c585be5dd63aa2bb317566029740ba7254ee9a6bfdb08e5c30fb8a1edca3b7a562f399e', '20261104-2537', '2026-11-04 00:00:00', 'CHECKSUM', NULL, NULL, '0ffd3748a0e11a67', 'PASSED', '9985f8c8e0a67bb2', '{"imageFile":"template-hub-debian-3b7a562f399e.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}', '{"vm":{"vmid":90019,"identity":"a171435bc617a868","volume":"data:90019/vm-90019-disk-0.qcow2"},"clone":{"vmid":90020,"identity":"ea4176690f921084","startedAt":1798723968444},"hasPassedTest":true}', NULL, NULL, '2026-12-31 13:32:41.459', '2026-12-31 13:33:50.333');


INSERT INTO public.leases VALUES ('tags/edge', 'vm/30106/fv7485zn1yhlq6vmkisi/e414f232d39d', 6, '1970-01-01 00:00:00');
INSERT INTO public.leases VALUES ('replication/lab', 'vm/30106/fv7485zn1yhlq6vmkisi/e414f232d39d', 17, '2026-12-31 13:34:15.333');
INSERT INTO public.leases VALUES ('tags/lab', 'vm/30106/fv7485zn1yhlq6vmkisi/e414f232d39d', 7, '1970-01-01 00:00:00');
INSERT INTO public.leases VALUES ('replication/edge', 'vm/30106/fv7485zn1yhlq6vmkisi/e414f232d39d', 9, '1970-01-01 00:00:00');
INSERT INTO public.leases VALUES ('families', '', 21, '1970-01-01 00:00:00');


INSERT INTO public.link_states VALUES ('lab', 'edge', '{"paused":false,"templates":{"include":{"names":["debian*"],"tags":[],"pools":[],"vmids":[]},"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"storage":{},"bridge":{},"concurrency":2,"quietHours":[],"timezone":"UTC","outdated":"replace"}', NULL, NULL, NULL);


INSERT INTO public.nodes VALUES (1, 'edge', 'edge1', 'ONLINE', '9.2.11', 8, 34359738368, 5, NULL, NULL);
INSERT INTO public.nodes VALUES (3, 'lab', 'lab2', 'ONLINE', '9.2.11', 8, 34359738368, 7, NULL, NULL);
INSERT INTO public.nodes VALUES (2, 'lab', 'lab1', 'ONLINE', '9.2.11', 8, 34359738368, 11, NULL, NULL);


INSERT INTO public.pending_original_removals VALUES (17, 'debian-20261231.3', '117cf9cbc69e4383', '2026-12-31 13:32:04.459');
INSERT INTO public.pending_original_removals VALUES (19, 'debian-20261231.3', '1e312733750ca947', '2026-12-31 13:32:04.459');


INSERT INTO public.pending_removals VALUES ('lab', 90014, 'debian-20261231.3-revoked-90014', 'lab1', 'RETIRED_ORIGINAL', '["RETIRED_ORIGINAL",17,"117cf9cbc69e4383","16909",[4,"2026-12-31T13:32:04.459Z","926df94610f518f6"]]', NULL, true, false, 'IN_GRACE_PERIOD', 'Original template 90014 will be removed on 2027-01-30 because family debian has retired version 20261231.3. To keep the template, point a channel to 20261231.3, after undoing any revocation.');


INSERT INTO public.problem_records VALUES ('lab/removals/IN_GRACE_PERIOD/90014', 'lab', '2026-12-31 13:32:04.459', 'INFO', 'lab1', '{"kind":"PENDING","code":"IN_GRACE_PERIOD","subject":"removals","vmid":90014,"title":"Removal pending","message":"debian-20261231.3-revoked-90014 (90014) on lab1 has not been removed yet: Original template 90014 will be removed on 2027-01-30 because family debian has retired version 20261231.3. To keep the template, point a channel to 20261231.3, after undoing any revocation.","commands":[]}', false, NULL, true, NULL, false);
INSERT INTO public.problem_records VALUES ('lab/replicas/REPLICA_WAITING/90019', 'lab', '2026-12-31 13:33:50.333', 'INFO', 'lab2', '{"kind":"PENDING","code":"REPLICA_WAITING","subject":"replicas","vmid":90019,"title":"Copy planned","message":"debian-20261231.4 (90019): The copy starts by itself at about 2026-12-31 13:34 UTC, or after the run ahead of it.","commands":[]}', false, NULL, false, NULL, false);


INSERT INTO public.recovery_states VALUES ('edge', '16909', '[]');
INSERT INTO public.recovery_states VALUES ('lab', '16909', '[]');


INSERT INTO public.replication_policies VALUES ('lab', '{"paused":false,"mode":"ALL_NODES","templates":{"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"nodes":{"exclude":[]},"storage":{},"namePattern":"<name>-replica","limits":{"perSource":1,"perTarget":1,"perStorage":2},"quietHours":[],"timezone":"UTC","sharedStorage":"replicate","fullCloneOnly":"skip","copyFrom":"any","reservePercent":5,"sameName":"merge","outdated":"replace","orphans":"keep"}', '2026-12-31 13:32:19.459');


INSERT INTO public.replication_runs VALUES (2, 'REPLICATION', 'edge', 'BOOT', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:23:11.459', '2026-12-31 13:23:11.459', '2026-12-31 13:23:11.459', '2026-12-31 13:23:14.939', '2026-12-31 13:23:11.459', NULL);
INSERT INTO public.replication_runs VALUES (18, 'REPLICATION', 'lab', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 2, 0, 8589934592, 8589934592, 0, NULL, '2026-12-31 13:31:31.307', NULL, NULL, NULL, '2026-12-31 13:30:42.446', '2026-12-31 13:30:42.446', '2026-12-31 13:31:36.636', '2026-12-31 13:23:48.314', '2026-12-31 13:31:36.636', NULL);
INSERT INTO public.replication_runs VALUES (19, 'REPLICATION', 'edge', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:31:36.636', '2026-12-31 13:31:36.636', '2026-12-31 13:31:36.636', '2026-12-31 13:23:48.326', '2026-12-31 13:31:36.636', NULL);
INSERT INTO public.replication_runs VALUES (13, 'REPLICATION', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, NULL, 1, 1, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:28:57.459', '2026-12-31 13:28:57.459', '2026-12-31 13:28:57.74', '2026-12-31 13:23:39.903', '2026-12-31 13:28:57.74', NULL);
INSERT INTO public.replication_runs VALUES (3, 'BUILD', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"sourceHash":"ffe81aac8c161eba","force":false,"retry":false,"isAdmin":true}', NULL, 'debian', NULL, 1, 1, 0, 0, 0, 0, NULL, '2026-12-31 13:23:56.125', NULL, NULL, NULL, '2026-12-31 13:23:47.459', '2026-12-31 13:23:49.459', '2026-12-31 13:25:00.49', '2026-12-31 13:23:20.547', '2026-12-31 13:25:00.49', NULL);
INSERT INTO public.replication_runs VALUES (10, 'BUILD', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"sourceHash":"ffe81aac8c161eba","force":false,"retry":false,"isAdmin":true}', NULL, 'debian', NULL, 1, 1, 0, 0, 0, 0, NULL, '2026-12-31 13:26:46.127', NULL, NULL, NULL, '2026-12-31 13:26:37.459', '2026-12-31 13:26:39.459', '2026-12-31 13:27:50.588', '2026-12-31 13:23:33.226', '2026-12-31 13:27:50.588', NULL);
INSERT INTO public.replication_runs VALUES (17, 'BUILD', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"sourceHash":"ffe81aac8c161eba","force":false,"retry":false,"isAdmin":true}', NULL, 'debian', NULL, 1, 1, 0, 0, 0, 0, NULL, '2026-12-31 13:29:38.02', NULL, NULL, NULL, '2026-12-31 13:29:29.459', '2026-12-31 13:29:31.459', '2026-12-31 13:30:42.446', '2026-12-31 13:23:44.919', '2026-12-31 13:30:42.446', NULL);
INSERT INTO public.replication_runs VALUES (15, 'REPLICATION', 'lab', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 2, 0, 8589934592, 8589934592, 0, NULL, '2026-12-31 13:29:12.721', NULL, NULL, NULL, '2026-12-31 13:29:12.459', '2026-12-31 13:29:12.459', '2026-12-31 13:29:14.798', '2026-12-31 13:23:42.665', '2026-12-31 13:29:14.798', NULL);
INSERT INTO public.replication_runs VALUES (4, 'REPLICATION', 'lab', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 2, 0, 8589934592, 8589934592, 0, NULL, '2026-12-31 13:25:50.3', NULL, NULL, NULL, '2026-12-31 13:25:00.49', '2026-12-31 13:25:00.49', '2026-12-31 13:25:55.136', '2026-12-31 13:23:25.257', '2026-12-31 13:25:55.136', NULL);
INSERT INTO public.replication_runs VALUES (5, 'REPLICATION', 'edge', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:25:55.136', '2026-12-31 13:25:55.136', '2026-12-31 13:25:55.136', '2026-12-31 13:23:25.349', '2026-12-31 13:25:55.136', NULL);
INSERT INTO public.replication_runs VALUES (7, 'REPLICATION', 'edge', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:26:07.459', '2026-12-31 13:26:08.459', '2026-12-31 13:26:08.459', '2026-12-31 13:23:26.722', '2026-12-31 13:26:08.459', NULL);
INSERT INTO public.replication_runs VALUES (6, 'REPLICATION', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:26:07.459', '2026-12-31 13:26:08.459', '2026-12-31 13:26:08.459', '2026-12-31 13:23:26.809', '2026-12-31 13:26:08.459', NULL);
INSERT INTO public.replication_runs VALUES (1, 'REPLICATION', 'lab', 'BOOT', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 2, 0, 2147483648, 2147483648, 0, NULL, '2026-12-31 13:23:26.913', NULL, NULL, NULL, '2026-12-31 13:23:11.459', '2026-12-31 13:23:11.459', '2026-12-31 13:23:32.029', '2026-12-31 13:23:17.114', '2026-12-31 13:23:32.029', NULL);
INSERT INTO public.replication_runs VALUES (9, 'REPLICATION', 'edge', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 1, 1, 0, 4294967296, 4294967296, 0, NULL, '2026-12-31 13:26:22.715', NULL, NULL, NULL, '2026-12-31 13:26:22.459', '2026-12-31 13:26:22.459', '2026-12-31 13:26:24.795', '2026-12-31 13:23:30.132', '2026-12-31 13:26:24.795', NULL);
INSERT INTO public.replication_runs VALUES (16, 'REPLICATION', 'edge', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 1, 1, 0, 4294967296, 4294967296, 0, NULL, '2026-12-31 13:29:12.721', NULL, NULL, NULL, '2026-12-31 13:29:12.459', '2026-12-31 13:29:12.459', '2026-12-31 13:29:14.887', '2026-12-31 13:23:43.152', '2026-12-31 13:29:14.887', NULL);
INSERT INTO public.replication_runs VALUES (8, 'REPLICATION', 'lab', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 2, 0, 8589934592, 8589934592, 0, NULL, '2026-12-31 13:26:22.727', NULL, NULL, NULL, '2026-12-31 13:26:22.459', '2026-12-31 13:26:22.459', '2026-12-31 13:26:24.816', '2026-12-31 13:23:30.931', '2026-12-31 13:26:24.816', NULL);
INSERT INTO public.replication_runs VALUES (11, 'REPLICATION', 'lab', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 2, 0, 8589934592, 8589934592, 0, NULL, '2026-12-31 13:28:41.069', NULL, NULL, NULL, '2026-12-31 13:27:50.588', '2026-12-31 13:27:50.588', '2026-12-31 13:28:46.268', '2026-12-31 13:23:37.378', '2026-12-31 13:28:46.268', NULL);
INSERT INTO public.replication_runs VALUES (12, 'REPLICATION', 'edge', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:28:46.268', '2026-12-31 13:28:46.268', '2026-12-31 13:28:46.268', '2026-12-31 13:23:37.392', '2026-12-31 13:28:46.268', NULL);
INSERT INTO public.replication_runs VALUES (21, 'REPLICATION', 'edge', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:31:49.459', '2026-12-31 13:31:49.459', '2026-12-31 13:31:49.459', '2026-12-31 13:23:49.929', '2026-12-31 13:31:49.459', NULL);
INSERT INTO public.replication_runs VALUES (14, 'REPLICATION', 'edge', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:28:57.459', '2026-12-31 13:28:57.459', '2026-12-31 13:28:57.459', '2026-12-31 13:23:39.121', '2026-12-31 13:28:57.459', NULL);
INSERT INTO public.replication_runs VALUES (24, 'BUILD', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"sourceHash":"ffe81aac8c161eba","force":false,"retry":false,"isAdmin":true}', NULL, 'debian', NULL, 1, 1, 0, 0, 0, 0, NULL, '2026-12-31 13:32:46.034', NULL, NULL, NULL, '2026-12-31 13:32:41.459', '2026-12-31 13:32:41.459', '2026-12-31 13:33:50.333', '2026-12-31 13:24:00.343', '2026-12-31 13:33:50.333', NULL);
INSERT INTO public.replication_runs VALUES (20, 'REPLICATION', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, NULL, 1, 1, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:31:49.459', '2026-12-31 13:31:49.459', '2026-12-31 13:31:49.737', '2026-12-31 13:23:50.749', '2026-12-31 13:31:49.737', NULL);
INSERT INTO public.replication_runs VALUES (22, 'REPLICATION', 'lab', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 2, 0, 4294967296, 4294967296, 0, NULL, '2026-12-31 13:32:04.763', NULL, NULL, NULL, '2026-12-31 13:32:04.459', '2026-12-31 13:32:04.459', '2026-12-31 13:32:06.837', '2026-12-31 13:23:54.273', '2026-12-31 13:32:06.837', NULL);
INSERT INTO public.replication_runs VALUES (23, 'CLASS_DEPLOY', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"students":2,"allowFullClones":false,"teacherMachine":true,"teacherOnly":false,"idempotencyKey":"5e7a6e5cfc00744abe677e906caaa7d4f9cc91b756816201d3f1af0e3165db57","token":"b6yovpprk99lcbstjhcs"}', 1, NULL, NULL, 5, 5, 0, 12884901888, 12884901888, 0, NULL, '2026-12-31 13:32:24.048', NULL, NULL, NULL, '2026-12-31 13:32:19.459', '2026-12-31 13:32:21.459', '2026-12-31 13:32:25.851', '2026-12-31 13:23:57.403', '2026-12-31 13:32:25.851', NULL);
INSERT INTO public.replication_runs VALUES (25, 'REPLICATION', 'lab', 'CHANGE', 'RUNNING', NULL, '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 0, 0, 8589934592, 2147483648, 0, NULL, '2026-12-31 13:33:50.593', NULL, NULL, NULL, '2026-12-31 13:33:50.333', '2026-12-31 13:33:50.333', NULL, '2026-12-31 13:24:02.179', '2026-12-31 13:33:52.378', NULL);


INSERT INTO public.replication_steps VALUES (1, 1, 'lab', 'REPLICA', 'QEMU', 'DONE', 9000, 'lab1', '89a42549ad822e94', 9000, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'router-replica', 90000, NULL, NULL, NULL, NULL, 'pp5aft8ohg78bwq4449t', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":9000}]}],"content":"4375fef20c26e97f"},"prepared":true,"made":"d1515d1ab56712a3 incomplete-90000-router-replica","identity":"9e746b5b50bea319","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":1073741824},"avoid":[],"result":{"generation":"d1515d1ab56712a3","configDigest":"fb4802343b0b1522862d6d8a6c89a0e106f7c3b6"}}', '{"template":"f28e987a896d3ec6","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"fb1fd0ec7dbd3c8a","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099301912576},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1099511627776}]}', NULL, 0, NULL, 1073741824, 1073741824, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:23:15.383', '2026-12-31 13:23:11.459', '2026-12-31 13:23:21.113', '2026-12-31 13:23:15.881', NULL, NULL);
INSERT INTO public.replication_steps VALUES (5, 4, 'lab', 'TRANSFER', 'QEMU', 'DONE', 90002, 'lab1', '087d04a00a39ed98', 90002, 'lab1', 'lab1', NULL, 'REMOTE_MIGRATE', 'debian-20261231.1', NULL, 'edge', 'edge1', 90003, 'UPID:edge1:000003FB:0005A9AF:6B3657AE:qmtunnel:90003:hub@pve!link:', '651i2cjrc8ymn033t4py', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","concurrency":2}},"prepared":true,"made":"291687e48cdf91d1 incomplete-90003-debian-20261231.1","identity":"3f7cf88c02a34d75","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[90003],"result":{"generation":"02c1c2e1a02fd90a","configDigest":"074f309f94fa88a94bb7f5b7dddc3eeef1e0f1b6"}}', '{"template":"198497c457ce5a4d","policy":"95cb9b4f84ceff13","rights":"46ac5eba068257f8","method":"de2cba7f415f6747","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099033477120},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1099511627776}]}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:23:21.821', '2026-12-31 13:25:00.49', '2026-12-31 13:25:55.136', '2026-12-31 13:23:23.928', NULL, NULL);
INSERT INTO public.replication_steps VALUES (9, 10, 'lab', 'BUILD', 'QEMU', 'DONE', 0, NULL, NULL, NULL, NULL, 'lab1', 'data', 'IMPORT', 'debian-20261231.2', 90008, NULL, NULL, NULL, NULL, 'ni1y3tp0ztaphtch751q', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}', NULL, NULL, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:23:31.846', '2026-12-31 13:26:41.459', '2026-12-31 13:27:50.588', '2026-12-31 13:23:33.102', NULL, NULL);
INSERT INTO public.replication_steps VALUES (3, 3, 'lab', 'BUILD', 'QEMU', 'DONE', 0, NULL, NULL, NULL, NULL, 'lab1', 'data', 'IMPORT', 'debian-20261231.1', 90002, NULL, NULL, NULL, NULL, 'pvona1p4tvf9l5t529lt', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}', NULL, NULL, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:23:18.794', '2026-12-31 13:23:51.459', '2026-12-31 13:25:00.49', '2026-12-31 13:23:20.438', NULL, NULL);
INSERT INTO public.replication_steps VALUES (2, 1, 'lab', 'REPLICA', 'LXC', 'DONE', 9100, 'lab1', '878ba5caa05543c8', 9100, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'alpine-3-replica', 90001, NULL, NULL, NULL, NULL, 'vc81cixpy3emxbqgtcom', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":9100}]}],"content":"b1e81c74b3d20d61"},"prepared":true,"made":"8c74396859a0ae63 incomplete-90001-alpine-3-replica","identity":"bcceb0189022d8f9","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":1073741824},"avoid":[],"result":{"generation":"8c74396859a0ae63","configDigest":"2ec0b0c09c295722b367aed239fe94213304acf7"}}', '{"template":"8c4bc83ae81b7f2b","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"5b229353fdb25478","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099301912576},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1099511627776}]}', NULL, 0, NULL, 1073741824, 1073741824, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:23:15.383', '2026-12-31 13:23:21.113', '2026-12-31 13:23:32.029', '2026-12-31 13:23:16.638', NULL, NULL);
INSERT INTO public.replication_steps VALUES (17, 18, 'lab', 'REPLICA', 'QEMU', 'DONE', 90014, 'lab1', '117cf9cbc69e4383', 90014, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'debian-20261231.3-replica', 90017, NULL, NULL, NULL, NULL, 'x5d30tqwjawy99zev5hn', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90014}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"23e6df9daa98c94d incomplete-90017-debian-20261231.3-replica","identity":"a3e329db074a5536","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"23e6df9daa98c94d","configDigest":"c85054aa1d0ae1abbd11fb0aeb66544b7e9c6161"}}', '{"template":"7984d9efad9e5008","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"79a74fdc9a0a24bc","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1097959735296},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098496606208}]}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:23:45.783', '2026-12-31 13:30:46.459', '2026-12-31 13:31:30.741', '2026-12-31 13:23:47.306', NULL, NULL);
INSERT INTO public.replication_steps VALUES (16, 17, 'lab', 'BUILD', 'QEMU', 'DONE', 0, NULL, NULL, NULL, NULL, 'lab1', 'data', 'IMPORT', 'debian-20261231.3', 90014, NULL, NULL, NULL, NULL, 'vswcj50rjaon2cjfwer5', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}', NULL, NULL, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:23:44.103', '2026-12-31 13:29:33.459', '2026-12-31 13:30:42.446', '2026-12-31 13:23:44.865', NULL, NULL);
INSERT INTO public.replication_steps VALUES (21, 22, 'lab', 'REMOVE', 'QEMU', 'DONE', 90014, NULL, NULL, NULL, NULL, 'lab2', NULL, 'REMOVE', 'debian-20261231.3-replica-revoked-90017', 90017, NULL, NULL, NULL, NULL, 'i51mgcrqqsmq6u30w4vy', NULL, NULL, NULL, '{"recipe":{"stop":false,"made":"x5d30tqwjawy99zev5hn","halfMade":false,"cause":"RETIRED","after":[]}}', NULL, NULL, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:23:53.077', '2026-12-31 13:32:04.459', '2026-12-31 13:32:05.13', '2026-12-31 13:23:53.314', NULL, NULL);
INSERT INTO public.replication_steps VALUES (28, 25, 'lab', 'REPLICA', 'QEMU', 'PLANNED', 90019, 'lab1', '9985f8c8e0a67bb2', 90019, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'debian-20261231.4-replica', NULL, NULL, NULL, NULL, NULL, 'q4ikh3k0jmpwfc4atph6', NULL, NULL, NULL, '{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90019}]}],"content":"b54db90fdb64daa1"}}', '{"template":"c999225bc3ec8848","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"3fa4bf01276b03d6","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1097154428928},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098228170752}]}', NULL, 0, NULL, 4294967296, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:24:01.79', NULL, NULL, '2026-12-31 13:24:01.79', NULL, NULL);
INSERT INTO public.replication_steps VALUES (29, 25, 'lab', 'TRANSFER', 'QEMU', 'MIGRATING', 90019, 'lab1', '9985f8c8e0a67bb2', 90019, 'lab1', 'lab1', NULL, 'REMOTE_MIGRATE', 'debian-20261231.4', 90021, 'edge', 'edge1', 90016, NULL, 'avpyf02byvxh1lgep0ou', 'UPID:lab1:00000749:000678A0:6B3659C0:qmigrate:90021:hub@pve!hub:', NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","concurrency":2}},"prepared":true,"made":"9dc412df7c56f13d incomplete-90016-debian-20261231.4","identity":"3afb444e4cc18649","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[90016]}', '{"template":"cc12a7faa5791832","policy":"95cb9b4f84ceff13","rights":"46ac5eba068257f8","method":"de2cba7f415f6747","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1097154428928},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1098169450496}]}', NULL, 0, NULL, 4294967296, 2147483648, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:24:01.79', '2026-12-31 13:33:50.333', NULL, '2026-12-31 13:24:02.175', NULL, NULL);
INSERT INTO public.replication_steps VALUES (22, 23, 'lab', 'CLASS_BASE', 'QEMU', 'DONE', 90008, 'lab1', 'bc8249d00b2b8138', NULL, 'lab1', 'lab1', NULL, 'FULL_CLONE', 'Linux-base-lab1', 10000, NULL, NULL, NULL, NULL, 'biil5zenopibzd8edrqt', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["lab1/data"],"after":[]},"prepared":true,"made":"ab8137df35ba7be1 incomplete-10000-Linux-base-lab1","identity":"d53fb6d53f6a70c1","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"ab8137df35ba7be1","configDigest":"64707cc7666319b5bae4e99e5ddf9c500a37bb5a"}}', NULL, NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:23:55.921', '2026-12-31 13:32:21.459', '2026-12-31 13:32:23.767', '2026-12-31 13:23:56.585', NULL, NULL);
INSERT INTO public.replication_steps VALUES (25, 23, 'lab', 'CLASS_STUDENT', 'QEMU', 'DONE', 10000, 'lab1', 'ab8137df35ba7be1', NULL, 'lab1', 'lab1', NULL, 'LINKED_CLONE', 'Linux-Ada', 10003, NULL, NULL, NULL, NULL, 'q6k5mq9elsq2oremjczv', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"vmid":10003,"student":1,"storages":["lab1/data"],"after":[],"sourceStep":"biil5zenopibzd8edrqt"},"prepared":true,"made":"d382c281c9c9d988 Linux-Ada","machine":"32f7f7a94d8932df","avoid":[]}', NULL, NULL, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:23:55.921', '2026-12-31 13:32:23.767', '2026-12-31 13:32:24.469', '2026-12-31 13:23:57.217', NULL, NULL);
INSERT INTO public.replication_steps VALUES (26, 23, 'lab', 'CLASS_STUDENT', 'QEMU', 'DONE', 10001, 'lab2', '42d2fe450618a3bf', NULL, 'lab2', 'lab2', NULL, 'LINKED_CLONE', 'Linux-Ben', 10004, NULL, NULL, NULL, NULL, '8yqxq5guaatnciibqn8z', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"vmid":10004,"student":2,"storages":["lab2/data"],"after":[],"sourceStep":"8ofk4qrdes2dum778jb8"},"prepared":true,"made":"67a1e69701b72191 Linux-Ben","machine":"d534a507f3a3001c","avoid":[]}', NULL, NULL, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:23:55.921', '2026-12-31 13:32:23.797', '2026-12-31 13:32:24.084', '2026-12-31 13:23:57.114', NULL, NULL);
INSERT INTO public.replication_steps VALUES (24, 23, 'lab', 'CLASS_TEACHER', 'QEMU', 'DONE', 90008, 'lab1', 'bc8249d00b2b8138', NULL, 'lab1', 'lab1', NULL, 'FULL_CLONE', 'Linux-teacher', 10002, NULL, NULL, NULL, NULL, 'glro4lor349kgwsvedwr', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"storages":["lab1/data"],"after":[]},"prepared":true,"made":"5708a5986ea01586 Linux-teacher","machine":"52a22cc219299627","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}', NULL, NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:23:55.921', '2026-12-31 13:32:23.767', '2026-12-31 13:32:25.851', '2026-12-31 13:23:57.361', NULL, NULL);
INSERT INTO public.replication_steps VALUES (19, 20, 'lab', 'REMOVE', 'QEMU', 'DONE', 90008, NULL, NULL, NULL, NULL, 'lab2', NULL, 'REMOVE', 'debian-20261231.2-replica', 90011, NULL, NULL, NULL, NULL, 'vayu6hwgujshwffov7b5', NULL, NULL, NULL, '{"recipe":{"stop":false,"made":"fnydj1a7w34zfm9qlzx1","halfMade":false,"cause":"REPLACED","after":[]}}', NULL, NULL, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:23:50.023', '2026-12-31 13:31:49.459', '2026-12-31 13:31:49.737', '2026-12-31 13:23:50.317', NULL, NULL);
INSERT INTO public.replication_steps VALUES (4, 4, 'lab', 'REPLICA', 'QEMU', 'DONE', 90002, 'lab1', '087d04a00a39ed98', 90002, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'debian-20261231.1-replica', 90005, NULL, NULL, NULL, NULL, 'b8pwj2ouqtmep0wjw0xd', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90002}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"4c3d6cece73a1d14 incomplete-90005-debian-20261231.1-replica","identity":"57deceedd7c4e6ad","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"4c3d6cece73a1d14","configDigest":"87fa8ad319bf4ecb5dbb305d69d6b52c301576bf"}}', '{"template":"be822797902e8411","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"337a754ff5e7f41e","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099033477120},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1099301912576}]}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:23:21.821', '2026-12-31 13:25:06.459', '2026-12-31 13:25:51.474', '2026-12-31 13:23:23.701', NULL, NULL);
INSERT INTO public.replication_steps VALUES (12, 13, 'lab', 'REMOVE', 'QEMU', 'DONE', 90002, NULL, NULL, NULL, NULL, 'lab2', NULL, 'REMOVE', 'debian-20261231.1-replica', 90005, NULL, NULL, NULL, NULL, '9y8mfjiciazjw2wuivei', NULL, NULL, NULL, '{"recipe":{"stop":false,"made":"b8pwj2ouqtmep0wjw0xd","halfMade":false,"cause":"REPLACED","after":[]}}', NULL, NULL, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:23:39.295', '2026-12-31 13:28:57.459', '2026-12-31 13:28:57.74', '2026-12-31 13:23:39.56', NULL, NULL);
INSERT INTO public.replication_steps VALUES (13, 16, 'edge', 'REPLICA', 'QEMU', 'DONE', 90009, 'edge1', '904ee863c14d662d', 90009, 'edge1', 'edge1', NULL, 'FULL_CLONE', 'debian-20261231.2-replica', 90010, NULL, NULL, NULL, NULL, '9o09yr2jcs6nepw1dqhm', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"edge1","vmid":90009}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"e41b50364ae0eea2 incomplete-90010-debian-20261231.2-replica","identity":"8936ef53c783a72d","write":{"phase":"CLONING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"e41b50364ae0eea2","configDigest":"389ee1a1ca4652dc180b0cb47d0cf3f915a5a711"}}', '{"template":"64531a426f9caf47","policy":"f46dc598bb22b503","storages":"2f2d273829c4c099","rights":"e94666b20afcd7ef","method":"62a0f0498249f468","rooms":[{"clusterId":"edge","node":"edge1","storage":"data","bytes":1098706321408},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1098706321408}]}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:23:41.243', '2026-12-31 13:29:12.459', '2026-12-31 13:29:14.887', '2026-12-31 13:23:42.816', NULL, NULL);
INSERT INTO public.replication_steps VALUES (11, 11, 'lab', 'TRANSFER', 'QEMU', 'DONE', 90008, 'lab1', 'bc8249d00b2b8138', 90008, 'lab1', 'lab1', NULL, 'REMOTE_MIGRATE', 'debian-20261231.2', NULL, 'edge', 'edge1', 90009, 'UPID:edge1:00000432:0005EC1A:6B365858:qmtunnel:90009:hub@pve!link:', '95ze5ftit2g0c4b0r7ir', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","concurrency":2}},"prepared":true,"made":"e8d1f1c2b5d8d331 incomplete-90009-debian-20261231.2","identity":"bfac1ea32e859e94","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[90009],"result":{"generation":"904ee863c14d662d","configDigest":"3aa1428c5baa9c057b0b021ca089b4cb72baf929"}}', '{"template":"58afc01894db605b","policy":"95cb9b4f84ceff13","rights":"46ac5eba068257f8","method":"de2cba7f415f6747","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1098496606208},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1098974756864}]}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:23:34.452', '2026-12-31 13:27:50.588', '2026-12-31 13:28:46.268', '2026-12-31 13:23:36.118', NULL, NULL);
INSERT INTO public.replication_steps VALUES (6, 9, 'edge', 'REPLICA', 'QEMU', 'DONE', 90003, 'edge1', '02c1c2e1a02fd90a', 90003, 'edge1', 'edge1', NULL, 'FULL_CLONE', 'debian-20261231.1-replica', 90004, NULL, NULL, NULL, NULL, 'tpcbkmpzud5il6ixxe6g', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"edge1","vmid":90003}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"762a610f0a18b5bf incomplete-90004-debian-20261231.1-replica","identity":"00349c3db4213732","write":{"phase":"CLONING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"762a610f0a18b5bf","configDigest":"f5387c38ab3544eb86eef5aae0e2b2b7253f92fa"}}', '{"template":"da625c31f23edc91","policy":"f46dc598bb22b503","storages":"2f2d273829c4c099","rights":"e94666b20afcd7ef","method":"f9fd04df303d3599","rooms":[{"clusterId":"edge","node":"edge1","storage":"data","bytes":1099243192320},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1099243192320}]}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:23:28.447', '2026-12-31 13:26:22.459', '2026-12-31 13:26:24.795', '2026-12-31 13:23:29.333', NULL, NULL);
INSERT INTO public.replication_steps VALUES (18, 18, 'lab', 'TRANSFER', 'QEMU', 'DONE', 90014, 'lab1', '117cf9cbc69e4383', 90014, 'lab1', 'lab1', NULL, 'REMOTE_MIGRATE', 'debian-20261231.3', NULL, 'edge', 'edge1', 90015, 'UPID:edge1:00000458:00062F3C:6B365904:qmtunnel:90015:hub@pve!link:', 'pm7syr8hwk579uiq97la', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","concurrency":2}},"prepared":true,"made":"4210458d048eb72d incomplete-90015-debian-20261231.3","identity":"ac417d111c3a6ffa","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[90015],"result":{"generation":"1e312733750ca947","configDigest":"70fe9909f30276b548052a2eae4b1702b189a041"}}', '{"template":"66976836220f93e9","policy":"95cb9b4f84ceff13","rights":"46ac5eba068257f8","method":"de2cba7f415f6747","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1097959735296},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1098437885952}]}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:23:45.783', '2026-12-31 13:30:42.446', '2026-12-31 13:31:36.636', '2026-12-31 13:23:47.459', NULL, NULL);
INSERT INTO public.replication_steps VALUES (7, 8, 'lab', 'REPLICA', 'QEMU', 'DONE', 90002, 'lab1', '087d04a00a39ed98', 90002, 'lab1', 'lab1', NULL, 'FULL_CLONE', 'debian-20261231.1-replica', 90006, NULL, NULL, NULL, NULL, 'dt5ys7iecep13icmmau6', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab1","vmid":90002}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab1/data"],"holders":[{"node":"lab2","vmid":90005},{"node":"lab2"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"349c6ab0fe8bf1d5 incomplete-90006-debian-20261231.1-replica","identity":"02c1ddd2082f8ab4","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"349c6ab0fe8bf1d5","configDigest":"8fe25e3e8e3819f911f46d97a1ffe0b3d52150d0"}}', '{"template":"be822797902e8411","policy":"f46dc598bb22b503","storages":"eb9aadb75325a75e","rights":"e94666b20afcd7ef","method":"9f5ce6885b8e2cd6","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099033477120},{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099033477120}]}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:23:28.67', '2026-12-31 13:26:22.459', '2026-12-31 13:26:24.794', '2026-12-31 13:23:29.249', NULL, NULL);
INSERT INTO public.replication_steps VALUES (8, 8, 'lab', 'REPLICA', 'QEMU', 'DONE', 90002, 'lab1', '087d04a00a39ed98', 90005, 'lab2', 'lab2', NULL, 'FULL_CLONE', 'debian-20261231.1-replica', 90007, NULL, NULL, NULL, NULL, '5g013fjl7k0fq3xq1tvo', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90005}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90002},{"node":"lab1"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"226418dc2671eb97 incomplete-90007-debian-20261231.1-replica","identity":"a463d032d33a5f39","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"226418dc2671eb97","configDigest":"c04b812a0e9781630d9792dc0bc5b272b09344b7"}}', '{"template":"619232ba51d6abf3","policy":"f46dc598bb22b503","storages":"4adba4a6b3d95bd0","rights":"e94666b20afcd7ef","method":"d00bffabf8482af3","rooms":[{"clusterId":"lab","node":"lab2","storage":"data","bytes":1099033477120},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1099033477120}]}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:23:28.67', '2026-12-31 13:26:22.459', '2026-12-31 13:26:24.816', '2026-12-31 13:23:30.313', NULL, NULL);
INSERT INTO public.replication_steps VALUES (20, 22, 'lab', 'REPLICA', 'QEMU', 'DONE', 90008, 'lab1', 'bc8249d00b2b8138', 90013, 'lab2', 'lab2', NULL, 'FULL_CLONE', 'debian-20261231.2-replica', 90018, NULL, NULL, NULL, NULL, 'hl77v6ayy8awkznmzyjz', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90013}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008},{"node":"lab1","vmid":90012}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"21b00fb6c081179b incomplete-90018-debian-20261231.2-replica","identity":"d5ec3093a21ea139","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"21b00fb6c081179b","configDigest":"e59d4fb563370c2ceef3ca8e579bf12110d9759d"}}', '{"template":"bc97c45e8dfa403b","policy":"f46dc598bb22b503","storages":"4adba4a6b3d95bd0","rights":"e94666b20afcd7ef","method":"d5a0c0f55b7d3a0a","rooms":[{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098496606208},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098496606208}]}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:23:53.077', '2026-12-31 13:32:04.459', '2026-12-31 13:32:06.837', '2026-12-31 13:23:53.625', NULL, NULL);
INSERT INTO public.replication_steps VALUES (10, 11, 'lab', 'REPLICA', 'QEMU', 'DONE', 90008, 'lab1', 'bc8249d00b2b8138', 90008, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'debian-20261231.2-replica', 90011, NULL, NULL, NULL, NULL, 'fnydj1a7w34zfm9qlzx1', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"6a87aac499134c08 incomplete-90011-debian-20261231.2-replica","identity":"1bf6de09372d9def","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"6a87aac499134c08","configDigest":"ac1c9163adc1f1c3ea4daa2994d0d6ac8801dd22"}}', '{"template":"ffdeb72132513a13","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"fcb091baf4834b09","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1098496606208},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098765041664}]}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:23:34.452', '2026-12-31 13:27:56.459', '2026-12-31 13:28:41.508', '2026-12-31 13:23:35.93', NULL, NULL);
INSERT INTO public.replication_steps VALUES (14, 15, 'lab', 'REPLICA', 'QEMU', 'DONE', 90008, 'lab1', 'bc8249d00b2b8138', 90008, 'lab1', 'lab1', NULL, 'FULL_CLONE', 'debian-20261231.2-replica', 90012, NULL, NULL, NULL, NULL, '7hjkmohem9hmsg6cuq0x', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab1","vmid":90008}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab1/data"],"holders":[{"node":"lab2","vmid":90011},{"node":"lab2"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"6f8b5906d37e8d86 incomplete-90012-debian-20261231.2-replica","identity":"9112b4067a277555","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"6f8b5906d37e8d86","configDigest":"7755ca8a447490fd0562e12d7f9d752322ec0545"}}', '{"template":"ffdeb72132513a13","policy":"f46dc598bb22b503","storages":"eb9aadb75325a75e","rights":"e94666b20afcd7ef","method":"656a60c03dde4a38","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1098496606208},{"clusterId":"lab","node":"lab1","storage":"data","bytes":1098496606208}]}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:23:41.426', '2026-12-31 13:29:12.459', '2026-12-31 13:29:14.798', '2026-12-31 13:23:42.094', NULL, NULL);
INSERT INTO public.replication_steps VALUES (23, 23, 'lab', 'CLASS_BASE', 'QEMU', 'DONE', 90008, 'lab1', 'bc8249d00b2b8138', 90013, 'lab2', 'lab2', NULL, 'FULL_CLONE', 'Linux-base-lab2', 10001, NULL, NULL, NULL, NULL, '8ofk4qrdes2dum778jb8', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90013}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"42d2fe450618a3bf incomplete-10001-Linux-base-lab2","identity":"02aa7e967f7b22e0","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"42d2fe450618a3bf","configDigest":"ded38b451f13139c745a6ae9e1c8f8d43300dd15"}}', NULL, NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:23:55.921', '2026-12-31 13:32:21.459', '2026-12-31 13:32:23.797', '2026-12-31 13:23:56.828', NULL, NULL);
INSERT INTO public.replication_steps VALUES (27, 24, 'lab', 'BUILD', 'QEMU', 'DONE', 0, NULL, NULL, NULL, NULL, 'lab1', 'data', 'IMPORT', 'debian-20261231.4', 90019, NULL, NULL, NULL, NULL, '70xx7mztsjx786n82qv9', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}', NULL, NULL, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:23:58.599', '2026-12-31 13:32:41.459', '2026-12-31 13:33:50.333', '2026-12-31 13:24:00.241', NULL, NULL);
INSERT INTO public.replication_steps VALUES (15, 15, 'lab', 'REPLICA', 'QEMU', 'DONE', 90008, 'lab1', 'bc8249d00b2b8138', 90011, 'lab2', 'lab2', NULL, 'FULL_CLONE', 'debian-20261231.2-replica', 90013, NULL, NULL, NULL, NULL, 'kxkc9fht5uvz9lxbdw3t', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90011}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008},{"node":"lab1"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"22b6aa55cb679065 incomplete-90013-debian-20261231.2-replica","identity":"fd5e03fd748524f5","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"22b6aa55cb679065","configDigest":"ee4f9cba2f543746c21e84580067cf596f40326a"}}', '{"template":"ccfde7a59f04ab2b","policy":"f46dc598bb22b503","storages":"4adba4a6b3d95bd0","rights":"e94666b20afcd7ef","method":"60db1c5fa5638f6f","rooms":[{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098765041664},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098765041664}]}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:23:41.426', '2026-12-31 13:29:12.459', '2026-12-31 13:29:14.737', '2026-12-31 13:23:42.048', NULL, NULL);


INSERT INTO public.revoked_builds VALUES ('117cf9cbc69e4383', '544b54dbfa92db46', '2026-12-31 13:32:04.459', false, NULL);


INSERT INTO public.servers VALUES ('vm/30106/fv7485zn1yhlq6vmkisi/e414f232d39d', '["lab","edge"]', '["alpine"]', '2026-12-31 13:23:11.459', '2026-12-31 13:34:16.459');


INSERT INTO public.storages VALUES (1, 'edge', 'edge1', 'data', 'dir', false, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (2, 'edge', 'edge1', 'local', 'dir', false, 'import,iso,vztmpl', true, true);
INSERT INTO public.storages VALUES (3, 'lab', 'lab1', 'data', 'dir', false, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (4, 'lab', 'lab1', 'local', 'dir', false, 'import,iso,vztmpl', true, true);
INSERT INTO public.storages VALUES (5, 'lab', 'lab2', 'data', 'dir', false, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (6, 'lab', 'lab2', 'local', 'dir', false, 'import,iso,vztmpl', true, true);


INSERT INTO public.template_changes VALUES (1, '2026-12-31 13:23:11.459', 'DISCOVERED', 1, 'lab', 9000, 'router', 'lab1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (2, '2026-12-31 13:23:11.459', 'DISCOVERED', 2, 'lab', 9100, 'alpine-3', 'lab1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (3, '2026-12-31 13:23:21.113', 'REPLICATED', 3, 'lab', 90000, 'router-replica', 'lab2', NULL, 1, NULL);
INSERT INTO public.template_changes VALUES (4, '2026-12-31 13:23:32.029', 'REPLICATED', 4, 'lab', 90001, 'alpine-3-replica', 'lab2', NULL, 1, NULL);
INSERT INTO public.template_changes VALUES (5, '2026-12-31 13:25:00.49', 'DISCOVERED', 5, 'lab', 90002, 'debian-20261231.1', 'lab1', NULL, 3, 'built from http://127.0.0.1:34075/trixie/20261101-2537/debian-13-genericcloud-amd64-20261101-2537.qcow2');
INSERT INTO public.template_changes VALUES (7, '2026-12-31 13:25:55.136', 'REPLICATED', 7, 'edge', 90003, 'debian-20261231.1', 'edge1', NULL, 4, 'transferred from another cluster');
INSERT INTO public.template_changes VALUES (8, '2026-12-31 13:26:24.794', 'REPLICATED', 8, 'lab', 90006, 'debian-20261231.1-replica', 'lab1', NULL, 8, NULL);
INSERT INTO public.template_changes VALUES (9, '2026-12-31 13:26:24.795', 'REPLICATED', 9, 'edge', 90004, 'debian-20261231.1-replica', 'edge1', NULL, 9, NULL);
INSERT INTO public.template_changes VALUES (10, '2026-12-31 13:26:24.816', 'REPLICATED', 10, 'lab', 90007, 'debian-20261231.1-replica', 'lab2', NULL, 8, NULL);
INSERT INTO public.template_changes VALUES (11, '2026-12-31 13:27:50.588', 'DISCOVERED', 11, 'lab', 90008, 'debian-20261231.2', 'lab1', NULL, 10, 'built from http://127.0.0.1:34075/trixie/20261102-2537/debian-13-genericcloud-amd64-20261102-2537.qcow2');
INSERT INTO public.template_changes VALUES (13, '2026-12-31 13:28:46.268', 'REPLICATED', 13, 'edge', 90009, 'debian-20261231.2', 'edge1', NULL, 11, 'transferred from another cluster');
INSERT INTO public.template_changes VALUES (6, '2026-12-31 13:25:51.474', 'REPLICATED', NULL, 'lab', 90005, 'debian-20261231.1-replica', 'lab2', NULL, 4, NULL);
INSERT INTO public.template_changes VALUES (14, '2026-12-31 13:28:57.74', 'REMOVED', NULL, 'lab', 90005, 'debian-20261231.1-replica', 'lab2', NULL, 13, NULL);
INSERT INTO public.template_changes VALUES (15, '2026-12-31 13:29:14.737', 'REPLICATED', 14, 'lab', 90013, 'debian-20261231.2-replica', 'lab2', NULL, 15, NULL);
INSERT INTO public.template_changes VALUES (16, '2026-12-31 13:29:14.798', 'REPLICATED', 15, 'lab', 90012, 'debian-20261231.2-replica', 'lab1', NULL, 15, NULL);
INSERT INTO public.template_changes VALUES (17, '2026-12-31 13:29:14.887', 'REPLICATED', 16, 'edge', 90010, 'debian-20261231.2-replica', 'edge1', NULL, 16, NULL);
INSERT INTO public.template_changes VALUES (18, '2026-12-31 13:30:42.446', 'DISCOVERED', 17, 'lab', 90014, 'debian-20261231.3', 'lab1', NULL, 17, 'built from http://127.0.0.1:34075/trixie/20261103-2537/debian-13-genericcloud-amd64-20261103-2537.qcow2');
INSERT INTO public.template_changes VALUES (20, '2026-12-31 13:31:36.636', 'REPLICATED', 19, 'edge', 90015, 'debian-20261231.3', 'edge1', NULL, 18, 'transferred from another cluster');
INSERT INTO public.template_changes VALUES (12, '2026-12-31 13:28:41.508', 'REPLICATED', NULL, 'lab', 90011, 'debian-20261231.2-replica', 'lab2', NULL, 11, NULL);
INSERT INTO public.template_changes VALUES (21, '2026-12-31 13:31:49.737', 'REMOVED', NULL, 'lab', 90011, 'debian-20261231.2-replica', 'lab2', NULL, 20, NULL);
INSERT INTO public.template_changes VALUES (22, '2026-12-31 13:32:04.459', 'REVOKED', 17, 'lab', 90014, 'debian-latest', 'lab1', NULL, NULL, 'version 20261231.3, by command line: Vulnerable');
INSERT INTO public.template_changes VALUES (23, '2026-12-31 13:32:04.459', 'REVOKED', 19, 'edge', 90015, 'debian-latest', 'edge1', NULL, NULL, 'version 20261231.3, by command line: Vulnerable');
INSERT INTO public.template_changes VALUES (19, '2026-12-31 13:31:30.741', 'REPLICATED', NULL, 'lab', 90017, 'debian-20261231.3-replica', 'lab2', NULL, 18, NULL);
INSERT INTO public.template_changes VALUES (24, '2026-12-31 13:32:05.13', 'REMOVED', NULL, 'lab', 90017, 'debian-20261231.3-replica-revoked-90017', 'lab2', NULL, 22, NULL);
INSERT INTO public.template_changes VALUES (25, '2026-12-31 13:32:06.837', 'REPLICATED', 20, 'lab', 90018, 'debian-20261231.2-replica', 'lab2', NULL, 22, NULL);
INSERT INTO public.template_changes VALUES (26, '2026-12-31 13:32:23.767', 'REPLICATED', 21, 'lab', 10000, 'Linux-base-lab1', 'lab1', NULL, 23, 'class base');
INSERT INTO public.template_changes VALUES (27, '2026-12-31 13:32:23.797', 'REPLICATED', 22, 'lab', 10001, 'Linux-base-lab2', 'lab2', NULL, 23, 'class base');
INSERT INTO public.template_changes VALUES (28, '2026-12-31 13:33:50.333', 'DISCOVERED', 23, 'lab', 90019, 'debian-20261231.4', 'lab1', NULL, 24, 'built from http://127.0.0.1:34075/trixie/20261104-2537/debian-13-genericcloud-amd64-20261104-2537.qcow2');


INSERT INTO public.templates VALUES (13, 'debian-20261231.2', 'debian-latest', 90009, '127.0.2.1', 'edge', 'edge1', 'QEMU', 'PRESENT', false, 90008, 'lab1', 'lab', false, NULL, NULL, NULL, '904ee863c14d662d', 'a5930b91fcd6a01c', 'bc8249d00b2b8138', 'bc8249d00b2b8138', 'VERIFIED', NULL, 'b54db90fdb64daa1', '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}', NULL, NULL, 'c33152948c45d0fe06ba4a01ba5415464f4326e4', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-31 13:23:36.128', '2026-12-31 13:23:54.565', '2026-12-31 13:32:11.459', NULL, NULL, '2026-12-31 13:27:50.588', '2026-12-31 13:27:56', '2026-12-31 13:26:43', 3, NULL, NULL, NULL, DEFAULT, 'data', '2026-12-31 13:28:46.268');
INSERT INTO public.templates VALUES (1, 'router', NULL, 9000, '127.0.1.1', 'lab', 'lab1', 'QEMU', 'PRESENT', false, NULL, NULL, NULL, false, NULL, NULL, NULL, '89a42549ad822e94', NULL, NULL, '89a42549ad822e94', 'VERIFIED', NULL, NULL, '{"settings":{"boot":"c71a50b860030e2b","net0":"85c35c0356872a25","net0.bridge":"d6291f083dede93d","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr1"}]}', NULL, NULL, 'a5c85982ef6b097bdfa6db6da31299019ec21da2', 1073741824, 'data', false, true, NULL, NULL, NULL, '', NULL, false, '2026-12-31 13:23:11.459', '2026-12-31 13:23:13.692', '2026-12-31 13:33:50.333', NULL, NULL, NULL, '1970-01-01 00:00:00', NULL, NULL, NULL, NULL, NULL, DEFAULT, 'data', '2026-12-31 13:23:11.459');
INSERT INTO public.templates VALUES (2, 'alpine-3', NULL, 9100, '127.0.1.1', 'lab', 'lab1', 'LXC', 'PRESENT', false, NULL, NULL, NULL, false, NULL, NULL, NULL, '878ba5caa05543c8', NULL, NULL, '878ba5caa05543c8', 'VERIFIED', NULL, NULL, '{"settings":{"rootfs":"e3b0c44298fc1c14"},"disks":["rootfs"],"cards":[]}', NULL, NULL, '763424313d9854b5f79e3ed2fa7bd7ceced8e3f8', 1073741824, 'data', false, true, NULL, NULL, NULL, '', NULL, false, '2026-12-31 13:23:11.459', '2026-12-31 13:23:13.692', '2026-12-31 13:33:50.333', NULL, NULL, NULL, '1970-01-01 00:00:00', NULL, 1, NULL, NULL, NULL, DEFAULT, 'data', '2026-12-31 13:23:11.459');
INSERT INTO public.templates VALUES (16, 'debian-20261231.2-replica', 'debian-stable', 90010, '127.0.2.1', 'edge', 'edge1', 'QEMU', 'PRESENT', true, 90009, 'edge1', NULL, false, NULL, NULL, NULL, 'e41b50364ae0eea2', 'df1a5569d5b8077f', '904ee863c14d662d', 'bc8249d00b2b8138', 'VERIFIED', NULL, 'b54db90fdb64daa1', '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}', NULL, NULL, 'e8048c33cdfb3e1d6a3148b4f8ba2db5714a6cca', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-31 13:23:42.823', '2026-12-31 13:23:43.606', '2026-12-31 13:32:11.459', NULL, NULL, '2026-12-31 13:29:12.459', '2026-12-31 13:29:12', '2026-12-31 13:26:43', NULL, NULL, NULL, NULL, DEFAULT, 'data', '2026-12-31 13:29:14.887');
INSERT INTO public.templates VALUES (10, 'debian-20261231.1-replica', NULL, 90007, '127.0.1.1', 'lab', 'lab2', 'QEMU', 'PRESENT', true, 90002, 'lab1', NULL, false, NULL, NULL, NULL, '226418dc2671eb97', '8e47813c24e1e441', '087d04a00a39ed98', '087d04a00a39ed98', 'VERIFIED', NULL, 'b54db90fdb64daa1', NULL, NULL, NULL, '5e9e144ddb0bf22b18dec6d0cad0d04e130974bc', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-31 13:23:30.328', '2026-12-31 13:23:43.576', '2026-12-31 13:33:50.333', NULL, NULL, '2026-12-31 13:25:06.459', '2026-12-31 13:26:22', '2026-12-31 13:23:53', NULL, NULL, NULL, NULL, DEFAULT, 'data', '2026-12-31 13:26:24.816');
INSERT INTO public.templates VALUES (15, 'debian-20261231.2-replica', 'debian-stable', 90012, '127.0.1.1', 'lab', 'lab1', 'QEMU', 'PRESENT', true, 90008, 'lab1', NULL, false, NULL, NULL, NULL, '6f8b5906d37e8d86', '7f3014d045b85af8', 'bc8249d00b2b8138', 'bc8249d00b2b8138', 'VERIFIED', NULL, 'b54db90fdb64daa1', NULL, NULL, NULL, '1c10600f776b6720bc30b22004a9d96f32d9ba13', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-31 13:23:42.103', '2026-12-31 13:23:43.58', '2026-12-31 13:33:50.333', NULL, NULL, '2026-12-31 13:29:12.459', '2026-12-31 13:29:12', '2026-12-31 13:26:43', NULL, NULL, NULL, NULL, DEFAULT, 'data', '2026-12-31 13:29:14.798');
INSERT INTO public.templates VALUES (8, 'debian-20261231.1-replica', NULL, 90006, '127.0.1.1', 'lab', 'lab1', 'QEMU', 'PRESENT', true, 90002, 'lab1', NULL, false, NULL, NULL, NULL, '349c6ab0fe8bf1d5', '04080c08af63730c', '087d04a00a39ed98', '087d04a00a39ed98', 'VERIFIED', NULL, 'b54db90fdb64daa1', NULL, NULL, NULL, '0317f439b3197f570c8d309e3ba5a28a4fd88774', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-31 13:23:29.266', '2026-12-31 13:23:43.569', '2026-12-31 13:33:50.333', NULL, NULL, '2026-12-31 13:26:22.459', '2026-12-31 13:26:22', '2026-12-31 13:23:53', NULL, NULL, NULL, NULL, DEFAULT, 'data', '2026-12-31 13:26:24.794');
INSERT INTO public.templates VALUES (19, 'debian-20261231.3', 'debian-20261231.3-revoked-90015', 90015, '127.0.2.1', 'edge', 'edge1', 'QEMU', 'PRESENT', false, 90014, 'lab1', 'lab', false, NULL, NULL, NULL, '1e312733750ca947', '948a08e4640117c0', '117cf9cbc69e4383', '117cf9cbc69e4383', 'VERIFIED', NULL, 'b54db90fdb64daa1', '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}', NULL, NULL, '32b7b2a7693945b04982b9620ed1ee52e30e95d2', 4294967296, 'data', false, true, 2, 2147483648, 'l26', 'revoked-948a08e4-mybls6p7', NULL, false, '2026-12-31 13:23:47.464', '2026-12-31 13:23:54.596', '2026-12-31 13:32:11.459', NULL, NULL, '2026-12-31 13:30:42.446', '2026-12-31 13:30:48', '2026-12-31 13:29:35', 4, NULL, NULL, NULL, DEFAULT, 'data', '2026-12-31 13:31:36.636');
INSERT INTO public.templates VALUES (4, 'alpine-3-replica', NULL, 90001, '127.0.1.1', 'lab', 'lab2', 'LXC', 'PRESENT', true, 9100, 'lab1', NULL, false, NULL, NULL, NULL, '8c74396859a0ae63', NULL, '878ba5caa05543c8', '878ba5caa05543c8', 'VERIFIED', NULL, 'b1e81c74b3d20d61', NULL, NULL, NULL, '2ec0b0c09c295722b367aed239fe94213304acf7', 1073741824, 'data', false, true, NULL, NULL, NULL, '', NULL, false, '2026-12-31 13:23:16.661', '2026-12-31 13:23:16.814', '2026-12-31 13:33:50.333', NULL, NULL, '2026-12-31 13:23:21.113', '2026-12-31 13:23:22', NULL, NULL, NULL, NULL, NULL, DEFAULT, 'data', '2026-12-31 13:23:32.029');
INSERT INTO public.templates VALUES (20, 'debian-20261231.2-replica', 'debian-latest', 90018, '127.0.1.1', 'lab', 'lab2', 'QEMU', 'PRESENT', true, 90008, 'lab1', NULL, false, NULL, NULL, NULL, '21b00fb6c081179b', '70ee8d1ce56c2d35', 'bc8249d00b2b8138', 'bc8249d00b2b8138', 'VERIFIED', NULL, 'b54db90fdb64daa1', NULL, NULL, NULL, '4c8f1e087765865834336e2978df759849d60acb', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-31 13:23:53.639', '2026-12-31 13:23:54.647', '2026-12-31 13:33:50.333', NULL, NULL, '2026-12-31 13:27:56.459', '2026-12-31 13:32:04', '2026-12-31 13:26:43', NULL, NULL, NULL, NULL, DEFAULT, 'data', '2026-12-31 13:32:06.837');
INSERT INTO public.templates VALUES (17, 'debian-20261231.3', 'debian-20261231.3-revoked-90014', 90014, '127.0.1.1', 'lab', 'lab1', 'QEMU', 'PRESENT', false, NULL, NULL, NULL, false, NULL, NULL, NULL, '117cf9cbc69e4383', '544b54dbfa92db46', NULL, '117cf9cbc69e4383', 'VERIFIED', NULL, NULL, '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr0"}]}', NULL, NULL, '702022f4a527b55c394e0dc6c09ab9a21a45ad29', 4294967296, 'data', false, true, 2, 2147483648, 'l26', 'revoked-544b54db-mybls6p7', NULL, false, '2026-12-31 13:23:44.872', '2026-12-31 13:23:52.027', '2026-12-31 13:33:50.333', NULL, NULL, NULL, '2026-12-31 13:29:35', '2026-12-31 13:29:35', 4, NULL, NULL, NULL, DEFAULT, 'data', '2026-12-31 13:30:42.446');
INSERT INTO public.templates VALUES (23, 'debian-20261231.4', NULL, 90019, '127.0.1.1', 'lab', 'lab1', 'QEMU', 'PRESENT', false, NULL, NULL, NULL, false, NULL, NULL, NULL, '9985f8c8e0a67bb2', 'a90a94d4c31faf63', NULL, '9985f8c8e0a67bb2', 'VERIFIED', NULL, NULL, '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr0"}]}', NULL, NULL, 'e0024141e37ee7fcc68f913dc4e8234f7a46acfa', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-31 13:24:00.252', '2026-12-31 13:24:00.782', '2026-12-31 13:33:50.333', NULL, NULL, NULL, '2026-12-31 13:32:43', '2026-12-31 13:32:43', 5, NULL, NULL, NULL, DEFAULT, 'data', '2026-12-31 13:33:50.333');
INSERT INTO public.templates VALUES (3, 'router-replica', NULL, 90000, '127.0.1.1', 'lab', 'lab2', 'QEMU', 'PRESENT', true, 9000, 'lab1', NULL, false, NULL, NULL, NULL, 'd1515d1ab56712a3', 'b5c283d9b960c877', '89a42549ad822e94', '89a42549ad822e94', 'VERIFIED', NULL, '4375fef20c26e97f', NULL, NULL, NULL, 'fb4802343b0b1522862d6d8a6c89a0e106f7c3b6', 1073741824, 'data', false, true, NULL, NULL, NULL, '', NULL, false, '2026-12-31 13:23:15.912', '2026-12-31 13:23:16.268', '2026-12-31 13:33:50.333', NULL, NULL, '2026-12-31 13:23:11.459', '2026-12-31 13:23:13', NULL, NULL, NULL, NULL, NULL, DEFAULT, 'data', '2026-12-31 13:23:21.113');
INSERT INTO public.templates VALUES (22, 'Linux-base-lab2', NULL, 10001, '127.0.1.1', 'lab', 'lab2', 'QEMU', 'PRESENT', true, 90008, 'lab1', NULL, true, 1, NULL, NULL, '42d2fe450618a3bf', 'c411c3b3afe051ca', 'bc8249d00b2b8138', 'bc8249d00b2b8138', 'VERIFIED', NULL, NULL, NULL, NULL, NULL, 'ded38b451f13139c745a6ae9e1c8f8d43300dd15', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-31 13:23:56.86', '2026-12-31 13:23:58.062', '2026-12-31 13:33:50.333', NULL, NULL, '2026-12-31 13:27:56.459', '2026-12-31 13:32:21', '2026-12-31 13:26:43', NULL, NULL, NULL, NULL, DEFAULT, 'data', '2026-12-31 13:32:23.797');
INSERT INTO public.templates VALUES (14, 'debian-20261231.2-replica', 'debian-stable', 90013, '127.0.1.1', 'lab', 'lab2', 'QEMU', 'PRESENT', true, 90008, 'lab1', NULL, false, NULL, NULL, NULL, '22b6aa55cb679065', '7256387faaba23ec', 'bc8249d00b2b8138', 'bc8249d00b2b8138', 'VERIFIED', NULL, 'b54db90fdb64daa1', NULL, NULL, NULL, '59e0ca4445bf7fd4541694333c635d4afd8074f4', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-31 13:23:42.059', '2026-12-31 13:23:43.585', '2026-12-31 13:33:50.333', NULL, NULL, '2026-12-31 13:27:56.459', '2026-12-31 13:29:12', '2026-12-31 13:26:43', NULL, NULL, NULL, NULL, DEFAULT, 'data', '2026-12-31 13:29:14.737');
INSERT INTO public.templates VALUES (21, 'Linux-base-lab1', NULL, 10000, '127.0.1.1', 'lab', 'lab1', 'QEMU', 'PRESENT', true, 90008, 'lab1', NULL, true, 1, NULL, NULL, 'ab8137df35ba7be1', 'da13bd0c8bafcab0', 'bc8249d00b2b8138', 'bc8249d00b2b8138', 'VERIFIED', NULL, NULL, NULL, NULL, NULL, '64707cc7666319b5bae4e99e5ddf9c500a37bb5a', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-31 13:23:56.624', '2026-12-31 13:23:58.057', '2026-12-31 13:33:50.333', NULL, NULL, '2026-12-31 13:32:21.459', '2026-12-31 13:32:21', '2026-12-31 13:26:43', NULL, NULL, NULL, NULL, DEFAULT, 'data', '2026-12-31 13:32:23.767');
INSERT INTO public.templates VALUES (5, 'debian-20261231.1', NULL, 90002, '127.0.1.1', 'lab', 'lab1', 'QEMU', 'PRESENT', false, NULL, NULL, NULL, false, NULL, NULL, NULL, '087d04a00a39ed98', '40ed894724dfde36', NULL, '087d04a00a39ed98', 'VERIFIED', NULL, NULL, '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr0"}]}', NULL, NULL, '460afb552d929a9306090cdf9b939ac6b9e809ea', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-31 13:23:20.466', '2026-12-31 13:23:37.971', '2026-12-31 13:33:50.333', NULL, NULL, NULL, '2026-12-31 13:23:53', '2026-12-31 13:23:53', 2, NULL, NULL, NULL, DEFAULT, 'data', '2026-12-31 13:25:00.49');
INSERT INTO public.templates VALUES (7, 'debian-20261231.1', NULL, 90003, '127.0.2.1', 'edge', 'edge1', 'QEMU', 'PRESENT', false, 90002, 'lab1', 'lab', false, NULL, NULL, NULL, '02c1c2e1a02fd90a', '60269977ceeb5596', '087d04a00a39ed98', '087d04a00a39ed98', 'VERIFIED', NULL, 'b54db90fdb64daa1', '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}', NULL, NULL, '074f309f94fa88a94bb7f5b7dddc3eeef1e0f1b6', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-31 13:23:23.943', '2026-12-31 13:23:37.954', '2026-12-31 13:32:11.459', NULL, NULL, '2026-12-31 13:25:00.49', '2026-12-31 13:25:06', '2026-12-31 13:23:53', 2, NULL, NULL, NULL, DEFAULT, 'data', '2026-12-31 13:25:55.136');
INSERT INTO public.templates VALUES (9, 'debian-20261231.1-replica', NULL, 90004, '127.0.2.1', 'edge', 'edge1', 'QEMU', 'PRESENT', true, 90003, 'edge1', NULL, false, NULL, NULL, NULL, '762a610f0a18b5bf', '81faac389c1e3753', '02c1c2e1a02fd90a', '087d04a00a39ed98', 'VERIFIED', NULL, 'b54db90fdb64daa1', '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}', NULL, NULL, '75d696e84770572798c9aa1eb22ad77b22a572a8', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-31 13:23:29.349', '2026-12-31 13:23:43.603', '2026-12-31 13:32:11.459', NULL, NULL, '2026-12-31 13:26:22.459', '2026-12-31 13:26:22', '2026-12-31 13:23:53', NULL, NULL, NULL, NULL, DEFAULT, 'data', '2026-12-31 13:26:24.795');
INSERT INTO public.templates VALUES (11, 'debian-20261231.2', 'debian-latest', 90008, '127.0.1.1', 'lab', 'lab1', 'QEMU', 'PRESENT', false, NULL, NULL, NULL, false, NULL, NULL, NULL, 'bc8249d00b2b8138', 'c949ab516e520acc', NULL, 'bc8249d00b2b8138', 'VERIFIED', NULL, NULL, '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr0"}]}', NULL, NULL, '727d9d8ffd4fdb470dead9ba6a53c370865b75f9', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-31 13:23:33.114', '2026-12-31 13:23:52.021', '2026-12-31 13:33:50.333', NULL, NULL, NULL, '2026-12-31 13:26:43', '2026-12-31 13:26:43', 3, NULL, NULL, NULL, DEFAULT, 'data', '2026-12-31 13:27:50.588');


INSERT INTO public.webhook_deliveries VALUES (1, 1, 1, 0, 1, NULL, '2026-12-31 13:23:11.459', NULL, 204, NULL, '2026-12-31 13:23:11.459');
INSERT INTO public.webhook_deliveries VALUES (2, 1, 2, 0, 1, NULL, '2026-12-31 13:23:11.459', NULL, 204, NULL, '2026-12-31 13:23:11.459');
INSERT INTO public.webhook_deliveries VALUES (3, 1, 0, 1, 1, NULL, '2026-12-31 13:23:11.459', NULL, 204, NULL, '2026-12-31 13:23:11.459');
INSERT INTO public.webhook_deliveries VALUES (4, 1, 3, 0, 1, NULL, '2026-12-31 13:23:21.459', NULL, 204, NULL, '2026-12-31 13:23:21.459');
INSERT INTO public.webhook_deliveries VALUES (5, 1, 4, 0, 1, NULL, '2026-12-31 13:23:35.459', NULL, 204, NULL, '2026-12-31 13:23:33.459');
INSERT INTO public.webhook_deliveries VALUES (6, 1, 0, 2, 1, NULL, '2026-12-31 13:23:36.459', NULL, 204, NULL, '2026-12-31 13:23:33.459');
INSERT INTO public.webhook_deliveries VALUES (7, 1, 0, 3, 1, NULL, '2026-12-31 13:23:36.459', NULL, 204, NULL, '2026-12-31 13:23:33.459');
INSERT INTO public.webhook_deliveries VALUES (8, 1, 0, 4, 1, NULL, '2026-12-31 13:23:37.459', NULL, 204, NULL, '2026-12-31 13:23:33.459');
INSERT INTO public.webhook_deliveries VALUES (9, 1, 5, 0, 1, NULL, '2026-12-31 13:25:01.464', NULL, 204, NULL, '2026-12-31 13:25:01.459');
INSERT INTO public.webhook_deliveries VALUES (10, 1, 0, 5, 1, NULL, '2026-12-31 13:25:01.477', NULL, 204, NULL, '2026-12-31 13:25:01.459');
INSERT INTO public.webhook_deliveries VALUES (11, 1, 0, 6, 1, NULL, '2026-12-31 13:25:01.49', NULL, 204, NULL, '2026-12-31 13:25:01.459');
INSERT INTO public.webhook_deliveries VALUES (12, 1, 6, 0, 1, NULL, '2026-12-31 13:25:52.459', NULL, 204, NULL, '2026-12-31 13:25:51.49');
INSERT INTO public.webhook_deliveries VALUES (13, 1, 7, 0, 1, NULL, '2026-12-31 13:25:57.459', NULL, 204, NULL, '2026-12-31 13:25:56.459');
INSERT INTO public.webhook_deliveries VALUES (14, 1, 0, 7, 1, NULL, '2026-12-31 13:25:57.459', NULL, 204, NULL, '2026-12-31 13:25:56.459');
INSERT INTO public.webhook_deliveries VALUES (15, 1, 0, 8, 1, NULL, '2026-12-31 13:25:58.459', NULL, 204, NULL, '2026-12-31 13:25:56.459');
INSERT INTO public.webhook_deliveries VALUES (16, 1, 0, 9, 1, NULL, '2026-12-31 13:26:00.459', NULL, 204, NULL, '2026-12-31 13:25:56.459');
INSERT INTO public.webhook_deliveries VALUES (17, 1, 0, 10, 1, NULL, '2026-12-31 13:26:11.459', NULL, 204, NULL, '2026-12-31 13:26:10.459');
INSERT INTO public.webhook_deliveries VALUES (18, 1, 0, 11, 1, NULL, '2026-12-31 13:26:11.459', NULL, 204, NULL, '2026-12-31 13:26:10.459');
INSERT INTO public.webhook_deliveries VALUES (19, 1, 0, 12, 1, NULL, '2026-12-31 13:26:23.459', NULL, 204, NULL, '2026-12-31 13:26:23.459');
INSERT INTO public.webhook_deliveries VALUES (20, 1, 8, 0, 1, NULL, '2026-12-31 13:26:26.459', NULL, 204, NULL, '2026-12-31 13:26:25.459');
INSERT INTO public.webhook_deliveries VALUES (21, 1, 9, 0, 1, NULL, '2026-12-31 13:26:27.459', NULL, 204, NULL, '2026-12-31 13:26:25.459');
INSERT INTO public.webhook_deliveries VALUES (22, 1, 10, 0, 1, NULL, '2026-12-31 13:26:27.459', NULL, 204, NULL, '2026-12-31 13:26:25.459');
INSERT INTO public.webhook_deliveries VALUES (23, 1, 0, 13, 1, NULL, '2026-12-31 13:26:27.459', NULL, 204, NULL, '2026-12-31 13:26:25.459');
INSERT INTO public.webhook_deliveries VALUES (24, 1, 0, 14, 1, NULL, '2026-12-31 13:26:27.459', NULL, 204, NULL, '2026-12-31 13:26:25.459');
INSERT INTO public.webhook_deliveries VALUES (25, 1, 11, 0, 1, NULL, '2026-12-31 13:27:51.46', NULL, 204, NULL, '2026-12-31 13:27:51.459');
INSERT INTO public.webhook_deliveries VALUES (26, 1, 0, 15, 1, NULL, '2026-12-31 13:27:51.473', NULL, 204, NULL, '2026-12-31 13:27:51.459');
INSERT INTO public.webhook_deliveries VALUES (27, 1, 0, 16, 1, NULL, '2026-12-31 13:27:51.486', NULL, 204, NULL, '2026-12-31 13:27:51.459');
INSERT INTO public.webhook_deliveries VALUES (28, 1, 12, 0, 1, NULL, '2026-12-31 13:28:45.486', NULL, 204, NULL, '2026-12-31 13:28:43.486');
INSERT INTO public.webhook_deliveries VALUES (29, 1, 13, 0, 1, NULL, '2026-12-31 13:28:49.486', NULL, 204, NULL, '2026-12-31 13:28:47.486');
INSERT INTO public.webhook_deliveries VALUES (30, 1, 0, 17, 1, NULL, '2026-12-31 13:28:51.459', NULL, 204, NULL, '2026-12-31 13:28:47.486');
INSERT INTO public.webhook_deliveries VALUES (31, 1, 0, 18, 1, NULL, '2026-12-31 13:28:51.486', NULL, 204, NULL, '2026-12-31 13:28:47.486');
INSERT INTO public.webhook_deliveries VALUES (32, 1, 0, 19, 1, NULL, '2026-12-31 13:28:52.459', NULL, 204, NULL, '2026-12-31 13:28:47.486');
INSERT INTO public.webhook_deliveries VALUES (33, 1, 14, 0, 1, NULL, '2026-12-31 13:29:00.459', NULL, 204, NULL, '2026-12-31 13:28:58.459');
INSERT INTO public.webhook_deliveries VALUES (34, 1, 0, 20, 1, NULL, '2026-12-31 13:29:01.459', NULL, 204, NULL, '2026-12-31 13:28:58.459');
INSERT INTO public.webhook_deliveries VALUES (35, 1, 0, 21, 1, NULL, '2026-12-31 13:29:02.459', NULL, 204, NULL, '2026-12-31 13:28:58.459');
INSERT INTO public.webhook_deliveries VALUES (36, 1, 0, 22, 1, NULL, '2026-12-31 13:29:14.478', NULL, 204, NULL, '2026-12-31 13:29:14.459');
INSERT INTO public.webhook_deliveries VALUES (37, 1, 15, 0, 1, NULL, '2026-12-31 13:29:17.459', NULL, 204, NULL, '2026-12-31 13:29:16.478');
INSERT INTO public.webhook_deliveries VALUES (38, 1, 16, 0, 1, NULL, '2026-12-31 13:29:17.459', NULL, 204, NULL, '2026-12-31 13:29:16.478');
INSERT INTO public.webhook_deliveries VALUES (39, 1, 17, 0, 1, NULL, '2026-12-31 13:29:18.478', NULL, 204, NULL, '2026-12-31 13:29:16.478');
INSERT INTO public.webhook_deliveries VALUES (40, 1, 0, 23, 1, NULL, '2026-12-31 13:29:20.478', NULL, 204, NULL, '2026-12-31 13:29:16.478');
INSERT INTO public.webhook_deliveries VALUES (41, 1, 0, 24, 1, NULL, '2026-12-31 13:29:21.459', NULL, 204, NULL, '2026-12-31 13:29:16.478');
INSERT INTO public.webhook_deliveries VALUES (42, 1, 18, 0, 1, NULL, '2026-12-31 13:30:43.459', NULL, 204, NULL, '2026-12-31 13:30:43.459');
INSERT INTO public.webhook_deliveries VALUES (43, 1, 0, 25, 1, NULL, '2026-12-31 13:30:43.472', NULL, 204, NULL, '2026-12-31 13:30:43.459');
INSERT INTO public.webhook_deliveries VALUES (44, 1, 0, 26, 1, NULL, '2026-12-31 13:30:43.484', NULL, 204, NULL, '2026-12-31 13:30:43.459');
INSERT INTO public.webhook_deliveries VALUES (45, 1, 19, 0, 1, NULL, '2026-12-31 13:31:31.756', NULL, 204, NULL, '2026-12-31 13:31:31.484');
INSERT INTO public.webhook_deliveries VALUES (46, 1, 20, 0, 1, NULL, '2026-12-31 13:31:39.459', NULL, 204, NULL, '2026-12-31 13:31:37.756');
INSERT INTO public.webhook_deliveries VALUES (47, 1, 0, 27, 1, NULL, '2026-12-31 13:31:39.459', NULL, 204, NULL, '2026-12-31 13:31:37.756');
INSERT INTO public.webhook_deliveries VALUES (48, 1, 0, 28, 1, NULL, '2026-12-31 13:31:39.756', NULL, 204, NULL, '2026-12-31 13:31:37.756');
INSERT INTO public.webhook_deliveries VALUES (49, 1, 0, 29, 1, NULL, '2026-12-31 13:31:41.459', NULL, 204, NULL, '2026-12-31 13:31:37.756');
INSERT INTO public.webhook_deliveries VALUES (50, 1, 21, 0, 1, NULL, '2026-12-31 13:31:53.459', NULL, 204, NULL, '2026-12-31 13:31:51.459');
INSERT INTO public.webhook_deliveries VALUES (51, 1, 0, 30, 1, NULL, '2026-12-31 13:31:53.459', NULL, 204, NULL, '2026-12-31 13:31:51.459');
INSERT INTO public.webhook_deliveries VALUES (52, 1, 0, 31, 1, NULL, '2026-12-31 13:31:54.459', NULL, 204, NULL, '2026-12-31 13:31:51.459');
INSERT INTO public.webhook_deliveries VALUES (53, 1, 22, 0, 1, NULL, '2026-12-31 13:32:06.542', NULL, 204, NULL, '2026-12-31 13:32:06.459');
INSERT INTO public.webhook_deliveries VALUES (54, 1, 23, 0, 1, NULL, '2026-12-31 13:32:06.542', NULL, 204, NULL, '2026-12-31 13:32:06.459');
INSERT INTO public.webhook_deliveries VALUES (55, 1, 24, 0, 1, NULL, '2026-12-31 13:32:06.542', NULL, 204, NULL, '2026-12-31 13:32:06.459');
INSERT INTO public.webhook_deliveries VALUES (56, 1, 0, 32, 1, NULL, '2026-12-31 13:32:06.542', NULL, 204, NULL, '2026-12-31 13:32:06.459');
INSERT INTO public.webhook_deliveries VALUES (57, 1, 0, 33, 1, NULL, '2026-12-31 13:32:06.542', NULL, 204, NULL, '2026-12-31 13:32:06.459');
INSERT INTO public.webhook_deliveries VALUES (58, 1, 25, 0, 1, NULL, '2026-12-31 13:32:09.459', NULL, 204, NULL, '2026-12-31 13:32:08.542');
INSERT INTO public.webhook_deliveries VALUES (59, 1, 0, 34, 1, NULL, '2026-12-31 13:32:09.459', NULL, 204, NULL, '2026-12-31 13:32:08.542');
INSERT INTO public.webhook_deliveries VALUES (60, 1, 26, 0, 1, NULL, '2026-12-31 13:32:25.851', NULL, 204, NULL, '2026-12-31 13:32:25.459');
INSERT INTO public.webhook_deliveries VALUES (61, 1, 27, 0, 1, NULL, '2026-12-31 13:32:25.851', NULL, 204, NULL, '2026-12-31 13:32:25.459');
INSERT INTO public.webhook_deliveries VALUES (62, 1, 0, 35, 1, NULL, '2026-12-31 13:32:29.459', NULL, 204, NULL, '2026-12-31 13:32:27.851');
INSERT INTO public.webhook_deliveries VALUES (64, 1, 0, 36, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:33:51.459');
INSERT INTO public.webhook_deliveries VALUES (65, 1, 0, 37, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:33:51.459');
INSERT INTO public.webhook_deliveries VALUES (63, 1, 28, 0, 1, '2026-12-31 13:33:55.598', NULL, NULL, 503, 'The receiver returned HTTP 503.', '2026-12-31 13:33:51.459');


INSERT INTO public.webhooks VALUES (1, 'http://127.0.0.1:35829/hook', 'JSON', 'sealed:v1:7d4cf1a13cda:TqF6TLY2bJc1GF7tqMO2shaC9DPFjft54H5neT_Dm-K7Y8t9b7GbZTNuwfjq718g6zT1irX75pjlojY8u70', '', '', NULL, true, 28, 37, '2026-12-31 13:23:11.459', '2026-12-31 13:23:12.826');


SELECT pg_catalog.setval('public.api_tokens_id_seq', 1, true);


SELECT pg_catalog.setval('public.audit_events_id_seq', 16, true);


SELECT pg_catalog.setval('public.channel_moves_id_seq', 7, true);


SELECT pg_catalog.setval('public.class_machines_id_seq', 3, true);


SELECT pg_catalog.setval('public.classes_id_seq', 1, true);


SELECT pg_catalog.setval('public.families_id_seq', 2, true);


SELECT pg_catalog.setval('public.family_channels_id_seq', 4, true);


SELECT pg_catalog.setval('public.family_versions_id_seq', 5, true);


SELECT pg_catalog.setval('public.hub_events_id_seq', 37, true);


SELECT pg_catalog.setval('public.image_builds_id_seq', 4, true);


SELECT pg_catalog.setval('public.leftover_guests_id_seq', 1, false);


SELECT pg_catalog.setval('public.nodes_id_seq', 3, true);


SELECT pg_catalog.setval('public.plan_blockers_id_seq', 1, true);


SELECT pg_catalog.setval('public.replication_runs_id_seq', 25, true);


SELECT pg_catalog.setval('public.replication_steps_id_seq', 29, true);


SELECT pg_catalog.setval('public.storages_id_seq', 6, true);


SELECT pg_catalog.setval('public.template_changes_id_seq', 28, true);


SELECT pg_catalog.setval('public.templates_id_seq', 23, true);


SELECT pg_catalog.setval('public.webhook_deliveries_id_seq', 65, true);


SELECT pg_catalog.setval('public.webhooks_id_seq', 1, true);


ALTER TABLE ONLY public._prisma_migrations
    ADD CONSTRAINT _prisma_migrations_pkey PRIMARY KEY (id);


ALTER TABLE ONLY public.api_tokens
    ADD CONSTRAINT api_tokens_pkey PRIMARY KEY (id);


ALTER TABLE ONLY public.applied_tags
    ADD CONSTRAINT applied_tags_pkey PRIMARY KEY (cluster_id, vmid);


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


ALTER TABLE ONLY public.hub_events
    ADD CONSTRAINT hub_events_pkey PRIMARY KEY (id);


ALTER TABLE ONLY public.idempotent_results
    ADD CONSTRAINT idempotent_results_pkey PRIMARY KEY (key);


ALTER TABLE ONLY public.image_builds
    ADD CONSTRAINT image_builds_pkey PRIMARY KEY (id);


ALTER TABLE ONLY public.leases
    ADD CONSTRAINT leases_pkey PRIMARY KEY (name);


ALTER TABLE ONLY public.leftover_guests
    ADD CONSTRAINT leftover_guests_pkey PRIMARY KEY (id);


ALTER TABLE ONLY public.link_states
    ADD CONSTRAINT link_states_pkey PRIMARY KEY (from_id, to_id);


ALTER TABLE ONLY public.nodes
    ADD CONSTRAINT nodes_pkey PRIMARY KEY (id);


ALTER TABLE ONLY public.pending_original_removals
    ADD CONSTRAINT pending_original_removals_pkey PRIMARY KEY (template_id);


ALTER TABLE ONLY public.pending_removals
    ADD CONSTRAINT pending_removals_pkey PRIMARY KEY (cluster_id, vmid);


ALTER TABLE ONLY public.plan_blockers
    ADD CONSTRAINT plan_blockers_pkey PRIMARY KEY (id);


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


ALTER TABLE ONLY public.revoked_builds
    ADD CONSTRAINT revoked_builds_pkey PRIMARY KEY (build_id);


ALTER TABLE ONLY public.revoked_sessions
    ADD CONSTRAINT revoked_sessions_pkey PRIMARY KEY (id);


ALTER TABLE ONLY public.servers
    ADD CONSTRAINT servers_pkey PRIMARY KEY (owner);


ALTER TABLE ONLY public.stage_failures
    ADD CONSTRAINT stage_failures_pkey PRIMARY KEY (stage);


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


CREATE INDEX applied_tags_family_idx ON public.applied_tags USING btree (family);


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


CREATE INDEX hub_events_at_idx ON public.hub_events USING btree (at);


CREATE INDEX idempotent_results_created_at_idx ON public.idempotent_results USING btree (created_at);


CREATE INDEX image_builds_family_idx ON public.image_builds USING btree (family);


CREATE INDEX image_builds_run_id_idx ON public.image_builds USING btree (run_id);


CREATE UNIQUE INDEX image_builds_token_key ON public.image_builds USING btree (token);


CREATE INDEX leftover_guests_class_id_idx ON public.leftover_guests USING btree (class_id);


CREATE UNIQUE INDEX leftover_guests_cluster_id_vmid_key ON public.leftover_guests USING btree (cluster_id, vmid);


CREATE UNIQUE INDEX nodes_cluster_id_name_key ON public.nodes USING btree (cluster_id, name);


CREATE INDEX plan_blockers_cluster_id_idx ON public.plan_blockers USING btree (cluster_id);


CREATE INDEX plan_blockers_template_id_idx ON public.plan_blockers USING btree (template_id);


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


CREATE INDEX templates_proxmox_name_idx ON public.templates USING btree (proxmox_name);


CREATE INDEX templates_proxmox_vmid_idx ON public.templates USING btree (proxmox_vmid);


CREATE INDEX templates_source_vmid_idx ON public.templates USING btree (source_vmid);


CREATE INDEX templates_version_id_idx ON public.templates USING btree (version_id);


CREATE UNIQUE INDEX uix_cluster_node_vmid ON public.templates USING btree (cluster_ip, node, proxmox_vmid) WHERE (cluster_id IS NULL);


CREATE INDEX webhook_deliveries_delivered_at_failed_at_not_before_idx ON public.webhook_deliveries USING btree (delivered_at, failed_at, not_before);


CREATE UNIQUE INDEX webhook_deliveries_webhook_id_change_id_event_id_key ON public.webhook_deliveries USING btree (webhook_id, change_id, event_id);


CREATE TRIGGER noted_applied_tags_placements_rows AFTER INSERT OR DELETE ON public.applied_tags FOR EACH ROW EXECUTE FUNCTION public.noted_applied_tags_placements();


CREATE TRIGGER noted_applied_tags_placements_update AFTER UPDATE ON public.applied_tags FOR EACH ROW WHEN (((old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.vmid IS DISTINCT FROM new.vmid) OR (old.generation IS DISTINCT FROM new.generation) OR (old.wanted IS DISTINCT FROM new.wanted) OR (old.channels IS DISTINCT FROM new.channels) OR (old.failures IS DISTINCT FROM new.failures) OR (old.error_code IS DISTINCT FROM new.error_code) OR (old.error_message IS DISTINCT FROM new.error_message) OR (old.retry_at IS DISTINCT FROM new.retry_at) OR (old.family IS DISTINCT FROM new.family))) EXECUTE FUNCTION public.noted_applied_tags_placements();


CREATE TRIGGER noted_clusters_cluster_rows AFTER INSERT OR DELETE ON public.clusters FOR EACH ROW EXECUTE FUNCTION public.noted_clusters_cluster();


CREATE TRIGGER noted_clusters_cluster_update AFTER UPDATE ON public.clusters FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.name IS DISTINCT FROM new.name) OR (old.host IS DISTINCT FROM new.host) OR (old.port IS DISTINCT FROM new.port) OR (old.configured IS DISTINCT FROM new.configured) OR (old.pve_name IS DISTINCT FROM new.pve_name) OR (old.version IS DISTINCT FROM new.version) OR (old.quorate IS DISTINCT FROM new.quorate) OR (old.certificate_expires_at IS DISTINCT FROM new.certificate_expires_at) OR (old.identity IS DISTINCT FROM new.identity) OR (old.trust IS DISTINCT FROM new.trust) OR (old.first_use IS DISTINCT FROM new.first_use) OR (old.scan_findings IS DISTINCT FROM new.scan_findings) OR (old.last_vmids IS DISTINCT FROM new.last_vmids) OR (old.paused IS DISTINCT FROM new.paused) OR (old.paused_at IS DISTINCT FROM new.paused_at) OR (old.paused_by IS DISTINCT FROM new.paused_by) OR (old.status IS DISTINCT FROM new.status) OR (old.status_since IS DISTINCT FROM new.status_since) OR (old.last_scan_started_at IS DISTINCT FROM new.last_scan_started_at) OR (old.last_scan_at IS DISTINCT FROM new.last_scan_at) OR (old.last_error_at IS DISTINCT FROM new.last_error_at) OR (old.last_error_code IS DISTINCT FROM new.last_error_code) OR (old.last_error_message IS DISTINCT FROM new.last_error_message) OR (old.measures IS DISTINCT FROM new.measures) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.pin_expires_at IS DISTINCT FROM new.pin_expires_at) OR (old.reference_host IS DISTINCT FROM new.reference_host) OR (old.token_expires_at IS DISTINCT FROM new.token_expires_at) OR (old.file_policy IS DISTINCT FROM new.file_policy) OR (old.namesakes IS DISTINCT FROM new.namesakes) OR (old.used_aliases IS DISTINCT FROM new.used_aliases) OR (old.scan_interval_seconds IS DISTINCT FROM new.scan_interval_seconds) OR (old.removed IS DISTINCT FROM new.removed) OR (old.due_work IS DISTINCT FROM new.due_work))) EXECUTE FUNCTION public.noted_clusters_cluster();


CREATE TRIGGER noted_clusters_placements_rows AFTER INSERT OR DELETE ON public.clusters FOR EACH ROW EXECUTE FUNCTION public.noted_clusters_placements();


CREATE TRIGGER noted_clusters_placements_update AFTER UPDATE ON public.clusters FOR EACH ROW WHEN (((old.quorate IS DISTINCT FROM new.quorate) OR (old.status IS DISTINCT FROM new.status) OR (old.file_policy IS DISTINCT FROM new.file_policy) OR (old.namesakes IS DISTINCT FROM new.namesakes) OR (old.used_aliases IS DISTINCT FROM new.used_aliases) OR (old.removed IS DISTINCT FROM new.removed) OR (old.due_work IS DISTINCT FROM new.due_work))) EXECUTE FUNCTION public.noted_clusters_placements();


CREATE TRIGGER noted_families_family_rows AFTER INSERT OR DELETE ON public.families FOR EACH ROW EXECUTE FUNCTION public.noted_families_family();


CREATE TRIGGER noted_families_family_update AFTER UPDATE ON public.families FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.name IS DISTINCT FROM new.name) OR (old.spec IS DISTINCT FROM new.spec) OR (old.from_file IS DISTINCT FROM new.from_file) OR (old.dormant IS DISTINCT FROM new.dormant) OR (old.priority IS DISTINCT FROM new.priority) OR (old.warnings IS DISTINCT FROM new.warnings) OR (old.created_at IS DISTINCT FROM new.created_at))) EXECUTE FUNCTION public.noted_families_family();


CREATE TRIGGER noted_family_channels_family_rows AFTER INSERT OR DELETE ON public.family_channels FOR EACH ROW EXECUTE FUNCTION public.noted_family_channels_family();


CREATE TRIGGER noted_family_channels_family_update AFTER UPDATE ON public.family_channels FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.family_id IS DISTINCT FROM new.family_id) OR (old.name IS DISTINCT FROM new.name) OR (old.version_id IS DISTINCT FROM new.version_id) OR (old.moved_at IS DISTINCT FROM new.moved_at))) EXECUTE FUNCTION public.noted_family_channels_family();


CREATE TRIGGER noted_family_versions_family_rows AFTER INSERT OR DELETE ON public.family_versions FOR EACH ROW EXECUTE FUNCTION public.noted_family_versions_family();


CREATE TRIGGER noted_family_versions_family_update AFTER UPDATE ON public.family_versions FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.family_id IS DISTINCT FROM new.family_id) OR (old.name IS DISTINCT FROM new.name) OR (old.builds IS DISTINCT FROM new.builds) OR (old.first_seen_at IS DISTINCT FROM new.first_seen_at) OR (old.ready_since IS DISTINCT FROM new.ready_since) OR (old.retired_at IS DISTINCT FROM new.retired_at) OR (old.kept_by_rules IS DISTINCT FROM new.kept_by_rules) OR (old.revoked_by_admin IS DISTINCT FROM new.revoked_by_admin) OR (old.revoked_from IS DISTINCT FROM new.revoked_from) OR (old.revokes_later IS DISTINCT FROM new.revokes_later) OR (old.revoked_reason IS DISTINCT FROM new.revoked_reason) OR (old.revoked_by IS DISTINCT FROM new.revoked_by))) EXECUTE FUNCTION public.noted_family_versions_family();


CREATE TRIGGER noted_image_builds_placements_rows AFTER INSERT OR DELETE ON public.image_builds FOR EACH ROW EXECUTE FUNCTION public.noted_image_builds_placements();


CREATE TRIGGER noted_image_builds_placements_update AFTER UPDATE ON public.image_builds FOR EACH ROW WHEN ((old.build_id IS DISTINCT FROM new.build_id)) EXECUTE FUNCTION public.noted_image_builds_placements();


CREATE TRIGGER noted_link_states_placements_rows AFTER INSERT OR DELETE ON public.link_states FOR EACH ROW EXECUTE FUNCTION public.noted_link_states_placements();


CREATE TRIGGER noted_link_states_placements_update AFTER UPDATE ON public.link_states FOR EACH ROW WHEN (((old.file_rules IS DISTINCT FROM new.file_rules) OR (old.paused_at IS DISTINCT FROM new.paused_at))) EXECUTE FUNCTION public.noted_link_states_placements();


CREATE TRIGGER noted_nodes_cluster_rows AFTER INSERT OR DELETE ON public.nodes FOR EACH ROW EXECUTE FUNCTION public.noted_nodes_cluster();


CREATE TRIGGER noted_nodes_cluster_update AFTER UPDATE ON public.nodes FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.name IS DISTINCT FROM new.name) OR (old.state IS DISTINCT FROM new.state) OR (old.version IS DISTINCT FROM new.version) OR (old.cpus IS DISTINCT FROM new.cpus) OR (old.memory_total IS DISTINCT FROM new.memory_total) OR (old.guests IS DISTINCT FROM new.guests) OR (old.last_error_code IS DISTINCT FROM new.last_error_code) OR (old.last_error_message IS DISTINCT FROM new.last_error_message))) EXECUTE FUNCTION public.noted_nodes_cluster();


CREATE TRIGGER noted_nodes_placements_rows AFTER INSERT OR DELETE ON public.nodes FOR EACH ROW EXECUTE FUNCTION public.noted_nodes_placements();


CREATE TRIGGER noted_nodes_placements_update AFTER UPDATE ON public.nodes FOR EACH ROW WHEN (((old.state IS DISTINCT FROM new.state) OR (old.last_error_code IS DISTINCT FROM new.last_error_code))) EXECUTE FUNCTION public.noted_nodes_placements();


CREATE TRIGGER noted_plan_blockers_placements_rows AFTER INSERT OR DELETE ON public.plan_blockers FOR EACH ROW EXECUTE FUNCTION public.noted_plan_blockers_placements();


CREATE TRIGGER noted_plan_blockers_placements_update AFTER UPDATE ON public.plan_blockers FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.template_id IS DISTINCT FROM new.template_id) OR (old.subject IS DISTINCT FROM new.subject) OR (old.node IS DISTINCT FROM new.node) OR (old.link_to IS DISTINCT FROM new.link_to) OR (old.kind IS DISTINCT FROM new.kind) OR (old.code IS DISTINCT FROM new.code) OR (old.message IS DISTINCT FROM new.message) OR (old.cause IS DISTINCT FROM new.cause) OR (old.basis IS DISTINCT FROM new.basis))) EXECUTE FUNCTION public.noted_plan_blockers_placements();


CREATE TRIGGER noted_replication_policies_cluster_rows AFTER INSERT OR DELETE ON public.replication_policies FOR EACH ROW EXECUTE FUNCTION public.noted_replication_policies_cluster();


CREATE TRIGGER noted_replication_policies_cluster_update AFTER UPDATE ON public.replication_policies FOR EACH ROW WHEN (((old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.policy IS DISTINCT FROM new.policy))) EXECUTE FUNCTION public.noted_replication_policies_cluster();


CREATE TRIGGER noted_replication_policies_placements_rows AFTER INSERT OR DELETE ON public.replication_policies FOR EACH ROW EXECUTE FUNCTION public.noted_replication_policies_placements();


CREATE TRIGGER noted_replication_policies_placements_update AFTER UPDATE ON public.replication_policies FOR EACH ROW WHEN (((old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.policy IS DISTINCT FROM new.policy))) EXECUTE FUNCTION public.noted_replication_policies_placements();


CREATE TRIGGER noted_replication_runs_replicationrun_rows AFTER INSERT OR DELETE ON public.replication_runs FOR EACH ROW EXECUTE FUNCTION public.noted_replication_runs_replicationrun();


CREATE TRIGGER noted_replication_runs_replicationrun_update AFTER UPDATE ON public.replication_runs FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.kind IS DISTINCT FROM new.kind) OR (old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.trigger IS DISTINCT FROM new.trigger) OR (old.status IS DISTINCT FROM new.status) OR (old.outcome IS DISTINCT FROM new.outcome) OR (old.request IS DISTINCT FROM new.request) OR (old.class_id IS DISTINCT FROM new.class_id) OR (old.family IS DISTINCT FROM new.family) OR (old.idempotency_key IS DISTINCT FROM new.idempotency_key) OR (old.steps_total IS DISTINCT FROM new.steps_total) OR (old.steps_done IS DISTINCT FROM new.steps_done) OR (old.steps_failed IS DISTINCT FROM new.steps_failed) OR (old.bytes_total IS DISTINCT FROM new.bytes_total) OR (old.bytes_done IS DISTINCT FROM new.bytes_done) OR (old.overlap_bytes IS DISTINCT FROM new.overlap_bytes) OR (old.bytes_per_second IS DISTINCT FROM new.bytes_per_second) OR (old.progress_at IS DISTINCT FROM new.progress_at) OR (old.error_code IS DISTINCT FROM new.error_code) OR (old.error_message IS DISTINCT FROM new.error_message) OR (old.cancel_requested_at IS DISTINCT FROM new.cancel_requested_at) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.started_at IS DISTINCT FROM new.started_at) OR (old.finished_at IS DISTINCT FROM new.finished_at) OR (old.advanced_at IS DISTINCT FROM new.advanced_at) OR (old.requeued_at IS DISTINCT FROM new.requeued_at))) EXECUTE FUNCTION public.noted_replication_runs_replicationrun();


CREATE TRIGGER noted_replication_steps_replicationstep_rows AFTER INSERT OR DELETE ON public.replication_steps FOR EACH ROW EXECUTE FUNCTION public.noted_replication_steps_replicationstep();


CREATE TRIGGER noted_replication_steps_replicationstep_update AFTER UPDATE ON public.replication_steps FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.run_id IS DISTINCT FROM new.run_id) OR (old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.kind IS DISTINCT FROM new.kind) OR (old.guest_kind IS DISTINCT FROM new.guest_kind) OR (old.phase IS DISTINCT FROM new.phase) OR (old.source_vmid IS DISTINCT FROM new.source_vmid) OR (old.source_node IS DISTINCT FROM new.source_node) OR (old.source_generation IS DISTINCT FROM new.source_generation) OR (old.clone_source_vmid IS DISTINCT FROM new.clone_source_vmid) OR (old.clone_source_node IS DISTINCT FROM new.clone_source_node) OR (old.target_node IS DISTINCT FROM new.target_node) OR (old.target_storage IS DISTINCT FROM new.target_storage) OR (old.method IS DISTINCT FROM new.method) OR (old.name IS DISTINCT FROM new.name) OR (old.vmid IS DISTINCT FROM new.vmid) OR (old.remote_cluster_id IS DISTINCT FROM new.remote_cluster_id) OR (old.remote_node IS DISTINCT FROM new.remote_node) OR (old.remote_vmid IS DISTINCT FROM new.remote_vmid) OR (old.remote_upid IS DISTINCT FROM new.remote_upid) OR (old.token IS DISTINCT FROM new.token) OR (old.upid IS DISTINCT FROM new.upid) OR (old.class_id IS DISTINCT FROM new.class_id) OR (old.replaces_vmid IS DISTINCT FROM new.replaces_vmid) OR (old.parameters IS DISTINCT FROM new.parameters) OR (old.basis IS DISTINCT FROM new.basis) OR (old.rejected_at IS DISTINCT FROM new.rejected_at) OR (old.attempts IS DISTINCT FROM new.attempts) OR (old.not_before IS DISTINCT FROM new.not_before) OR (old.bytes_total IS DISTINCT FROM new.bytes_total) OR (old.bytes_done IS DISTINCT FROM new.bytes_done) OR (old.bytes_per_second IS DISTINCT FROM new.bytes_per_second) OR (old.progress_at IS DISTINCT FROM new.progress_at) OR (old.error_code IS DISTINCT FROM new.error_code) OR (old.error_message IS DISTINCT FROM new.error_message) OR (old.error_detail IS DISTINCT FROM new.error_detail) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.started_at IS DISTINCT FROM new.started_at) OR (old.finished_at IS DISTINCT FROM new.finished_at) OR (old.error_cause IS DISTINCT FROM new.error_cause) OR (old.waiting_for IS DISTINCT FROM new.waiting_for))) EXECUTE FUNCTION public.noted_replication_steps_replicationstep();


CREATE TRIGGER noted_revoked_builds_revokedbuild_rows AFTER INSERT OR DELETE ON public.revoked_builds FOR EACH ROW EXECUTE FUNCTION public.noted_revoked_builds_revokedbuild();


CREATE TRIGGER noted_revoked_builds_revokedbuild_update AFTER UPDATE ON public.revoked_builds FOR EACH ROW WHEN (((old.build_id IS DISTINCT FROM new.build_id) OR (old.machine_id IS DISTINCT FROM new.machine_id) OR (old.revoked_from IS DISTINCT FROM new.revoked_from) OR (old.revokes_later IS DISTINCT FROM new.revokes_later) OR (old.unrevoked_at IS DISTINCT FROM new.unrevoked_at))) EXECUTE FUNCTION public.noted_revoked_builds_revokedbuild();


CREATE TRIGGER noted_storages_placements_rows AFTER INSERT OR DELETE ON public.storages FOR EACH ROW EXECUTE FUNCTION public.noted_storages_placements();


CREATE TRIGGER noted_storages_placements_update AFTER UPDATE ON public.storages FOR EACH ROW WHEN (((old.shared IS DISTINCT FROM new.shared) OR (old.content IS DISTINCT FROM new.content) OR (old.active IS DISTINCT FROM new.active) OR (old.enabled IS DISTINCT FROM new.enabled))) EXECUTE FUNCTION public.noted_storages_placements();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.api_tokens FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.applied_tags FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.audit_events FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.channel_moves FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.class_machines FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.classes FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.clusters FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.families FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.family_channels FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.family_versions FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.hub_events FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.idempotent_results FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.image_builds FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.leases FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.leftover_guests FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.link_states FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.nodes FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.pending_original_removals FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.pending_removals FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.plan_blockers FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.problem_records FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.recovery_states FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.replication_policies FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.replication_runs FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.replication_steps FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.revoked_builds FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.revoked_sessions FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.servers FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.stage_failures FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.storages FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.template_changes FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.templates FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.version_clones FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.webhook_deliveries FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_tables AFTER INSERT OR DELETE OR UPDATE ON public.webhooks FOR EACH STATEMENT EXECUTE FUNCTION public.noted_tables();


CREATE TRIGGER noted_template_changes_templatechange_rows AFTER INSERT OR DELETE ON public.template_changes FOR EACH ROW EXECUTE FUNCTION public.noted_template_changes_templatechange();


CREATE TRIGGER noted_templates_template_rows AFTER INSERT OR DELETE ON public.templates FOR EACH ROW EXECUTE FUNCTION public.noted_templates_template();


CREATE TRIGGER noted_templates_template_update AFTER UPDATE ON public.templates FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.name IS DISTINCT FROM new.name) OR (old.assigned_name IS DISTINCT FROM new.assigned_name) OR (old.proxmox_vmid IS DISTINCT FROM new.proxmox_vmid) OR (old.cluster_ip IS DISTINCT FROM new.cluster_ip) OR (old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.node IS DISTINCT FROM new.node) OR (old.kind IS DISTINCT FROM new.kind) OR (old.state IS DISTINCT FROM new.state) OR (old.is_replica IS DISTINCT FROM new.is_replica) OR (old.source_vmid IS DISTINCT FROM new.source_vmid) OR (old.source_node IS DISTINCT FROM new.source_node) OR (old.source_cluster_id IS DISTINCT FROM new.source_cluster_id) OR (old.is_class_template IS DISTINCT FROM new.is_class_template) OR (old.class_id IS DISTINCT FROM new.class_id) OR (old.original_template_id IS DISTINCT FROM new.original_template_id) OR (old.created_by IS DISTINCT FROM new.created_by) OR (old.generation IS DISTINCT FROM new.generation) OR (old.machine_id IS DISTINCT FROM new.machine_id) OR (old.source_generation IS DISTINCT FROM new.source_generation) OR (old.build_id IS DISTINCT FROM new.build_id) OR (old.integrity IS DISTINCT FROM new.integrity) OR (old.integrity_detail IS DISTINCT FROM new.integrity_detail) OR (old.settings_baseline IS DISTINCT FROM new.settings_baseline) OR (old.compared_settings IS DISTINCT FROM new.compared_settings) OR (old.visible_digest IS DISTINCT FROM new.visible_digest) OR (old.password_changed_at IS DISTINCT FROM new.password_changed_at) OR (old.config_digest IS DISTINCT FROM new.config_digest) OR (old.disk_bytes IS DISTINCT FROM new.disk_bytes) OR (old.storage_names IS DISTINCT FROM new.storage_names) OR (old.on_shared_storage IS DISTINCT FROM new.on_shared_storage) OR (old.linked_clones IS DISTINCT FROM new.linked_clones) OR (old.cores IS DISTINCT FROM new.cores) OR (old.memory_bytes IS DISTINCT FROM new.memory_bytes) OR (old.os_type IS DISTINCT FROM new.os_type) OR (old.tags IS DISTINCT FROM new.tags) OR (old.pool IS DISTINCT FROM new.pool) OR (old.imported IS DISTINCT FROM new.imported) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.missing_since IS DISTINCT FROM new.missing_since) OR (old.reopened_at IS DISTINCT FROM new.reopened_at) OR (old.copied_at IS DISTINCT FROM new.copied_at) OR (old.disk_created_at IS DISTINCT FROM new.disk_created_at) OR (old.built_at IS DISTINCT FROM new.built_at) OR (old.version_id IS DISTINCT FROM new.version_id) OR (old.integrity_code IS DISTINCT FROM new.integrity_code) OR (old.edit_decision IS DISTINCT FROM new.edit_decision) OR (old.original_baseline IS DISTINCT FROM new.original_baseline) OR (old.proxmox_name IS DISTINCT FROM new.proxmox_name) OR (old.clone_storage_names IS DISTINCT FROM new.clone_storage_names) OR (old.discovered_at IS DISTINCT FROM new.discovered_at))) EXECUTE FUNCTION public.noted_templates_template();


ALTER TABLE ONLY public.applied_tags
    ADD CONSTRAINT applied_tags_cluster_id_fkey FOREIGN KEY (cluster_id) REFERENCES public.clusters(id) ON UPDATE CASCADE ON DELETE CASCADE;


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


ALTER TABLE ONLY public.image_builds
    ADD CONSTRAINT image_builds_run_id_fkey FOREIGN KEY (run_id) REFERENCES public.replication_runs(id) ON UPDATE CASCADE ON DELETE SET NULL;


ALTER TABLE ONLY public.leftover_guests
    ADD CONSTRAINT leftover_guests_class_id_fkey FOREIGN KEY (class_id) REFERENCES public.classes(id) ON UPDATE CASCADE ON DELETE SET NULL;


ALTER TABLE ONLY public.leftover_guests
    ADD CONSTRAINT leftover_guests_cluster_id_fkey FOREIGN KEY (cluster_id) REFERENCES public.clusters(id) ON UPDATE CASCADE ON DELETE CASCADE;


ALTER TABLE ONLY public.nodes
    ADD CONSTRAINT nodes_cluster_id_fkey FOREIGN KEY (cluster_id) REFERENCES public.clusters(id) ON UPDATE CASCADE ON DELETE CASCADE;


ALTER TABLE ONLY public.pending_original_removals
    ADD CONSTRAINT pending_original_removals_template_id_fkey FOREIGN KEY (template_id) REFERENCES public.templates(id) ON UPDATE CASCADE ON DELETE CASCADE;


ALTER TABLE ONLY public.plan_blockers
    ADD CONSTRAINT plan_blockers_cluster_id_fkey FOREIGN KEY (cluster_id) REFERENCES public.clusters(id) ON UPDATE CASCADE ON DELETE CASCADE;


ALTER TABLE ONLY public.plan_blockers
    ADD CONSTRAINT plan_blockers_template_id_fkey FOREIGN KEY (template_id) REFERENCES public.templates(id) ON UPDATE CASCADE ON DELETE CASCADE;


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


