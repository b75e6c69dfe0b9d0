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


INSERT INTO public._prisma_migrations VALUES ('605bc586-dcf0-481b-a176-13b4eb47cc7c', 'e303644530809e914b3e5f5034626209621ce1accceebda4a7ea5adf21374a67', '2026-12-31 22:24:33.628563', '20261227000000_initial', NULL, NULL, '2026-12-31 22:24:33.628563', 1);
INSERT INTO public._prisma_migrations VALUES ('a3e10d5c-ac70-4d82-a7db-41cead5dc15b', 'ed4309ff477d524df290ed3cfbb6e1836b5cdd8286bb05f50a3f0d5bcf4624c4', '2026-12-31 22:24:33.628563', '20261227000001_after_0_3_0', NULL, NULL, '2026-12-31 22:24:33.628563', 1);
INSERT INTO public._prisma_migrations VALUES ('59e33a53-a4d8-44f4-920d-b47ead5ae7fb', '4f993337f766072b295ce3ba5e68414ffe6395e652906e91ea46aab36dac31b8', '2026-12-31 22:24:33.628563', '20261227000002_plan_blockers', NULL, NULL, '2026-12-31 22:24:33.628563', 1);
INSERT INTO public._prisma_migrations VALUES ('1a88d3dc-5f17-4ab1-9328-be03b27b02cd', '04d0b0e409aa70c61e8485badcbe9bf798dc71b181d07c4775f929c58900a7b4', '2026-12-31 22:24:33.628563', '20261227000003_compared_settings', NULL, NULL, '2026-12-31 22:24:33.628563', 1);
INSERT INTO public._prisma_migrations VALUES ('cc8aca4e-39fe-448e-bf54-204ba040a096', '89508f5cbdc4b52cd4e060db7c6fdb25d5bf3b27b15a4446b7e9a9a1bb0d82ba', '2026-12-31 22:24:33.628563', '20261227000004_facts', NULL, NULL, '2026-12-31 22:24:33.628563', 1);
INSERT INTO public._prisma_migrations VALUES ('f67a4ee9-af0b-42af-ab3a-c6a22bf9e656', '4c92c4e9587638f0e460c99bdf5a0f6cdb5ad16e56ff03b111b3a3059acd1c77', '2026-12-31 22:24:33.628563', '20261227000005_revoked_builds', NULL, NULL, '2026-12-31 22:24:33.628563', 1);
INSERT INTO public._prisma_migrations VALUES ('b3a39632-9bc6-4682-b88e-b98208948885', '8a3639f713b0607c6488741a71d435b75c0a7fcb3cbdcfb3dcdc8e1d55b69419', '2026-12-31 22:24:33.628563', '20261227000006_blocked_runs', NULL, NULL, '2026-12-31 22:24:33.628563', 1);
INSERT INTO public._prisma_migrations VALUES ('1dfdcf05-6e9c-4c03-9e19-344673b87529', '3ad0728c6fc75a6fd64ea8162030ff36e056b1ae2d852db583b85b194496e5b6', '2026-12-31 22:24:33.628563', '20261227000006_class_keys', NULL, NULL, '2026-12-31 22:24:33.628563', 1);
INSERT INTO public._prisma_migrations VALUES ('429cdd5e-0365-42da-9c5f-6664b7d5e66f', '9b2e3182d49bda952712fc62f2a6609237bbbe7858c746c3975e5fae0b40277c', '2026-12-31 22:24:33.628563', '20261227000006_cleared_problems', NULL, NULL, '2026-12-31 22:24:33.628563', 1);
INSERT INTO public._prisma_migrations VALUES ('d0749792-0a92-41bb-8919-4c0eca3f1914', '89fc5efd76842b8f8b678144512dc74a1f9f71ad7cbeda4829a43763c82a77cb', '2026-12-31 22:24:33.628563', '20261228000000_proxmox_name', NULL, NULL, '2026-12-31 22:24:33.628563', 1);
INSERT INTO public._prisma_migrations VALUES ('5b24a41c-164b-46f9-a6d2-b82e50fa9f8e', '4acd784ec2be1be5644ac0dc57d25894461755ace442e42b62927c1239186820', '2026-12-31 22:24:33.628563', '20261228000001_change_kinds', NULL, NULL, '2026-12-31 22:24:33.628563', 1);
INSERT INTO public._prisma_migrations VALUES ('d9da48da-64b1-40c9-8cb8-5d28061e565f', '70f0e3883c0e145fd3b64589a5b0f52bf496587eb71ed65e6a85eb4f7d2254e7', '2026-12-31 22:24:33.628563', '20261228000002_gotify', NULL, NULL, '2026-12-31 22:24:33.628563', 1);
INSERT INTO public._prisma_migrations VALUES ('e6313b49-926c-403d-9c06-22aec0dd3261', 'dc13636028330b19d04f8b4459f16ec7f0a6c0fb12e595c21407fc7a10c131f8', '2026-12-31 22:24:33.628563', '20261229000000_version_machines', NULL, NULL, '2026-12-31 22:24:33.628563', 1);
INSERT INTO public._prisma_migrations VALUES ('34e83688-2437-40ea-9504-0a9a90ac42e2', 'ad0220f69b8d5d19ba887574a962155293a5f490ec78ecf96f36325634171157', '2026-12-31 22:24:33.628563', '20261229000005_restored', NULL, NULL, '2026-12-31 22:24:33.628563', 1);
INSERT INTO public._prisma_migrations VALUES ('9f2824b7-1829-4399-a137-b57d1a99a902', '3333aa43fb04ad5bf0e4b8ba3afdf0d85cbd2f4c6c2ee76c0c01d33f706c817f', '2026-12-31 22:24:33.628563', '20261229070201_scan_interval', NULL, NULL, '2026-12-31 22:24:33.628563', 1);
INSERT INTO public._prisma_migrations VALUES ('a242c7a5-7e7a-409e-bac5-8de1941740a5', '4a33596ed8c4a848a72ad84ec21137d4b9f14c98de1eff2bd4e943a8c84b0759', '2026-12-31 22:24:33.628563', '20261229071002_stage_failures', NULL, NULL, '2026-12-31 22:24:33.628563', 1);
INSERT INTO public._prisma_migrations VALUES ('f8424d73-5e50-4adf-973f-2eea4d1e0d54', 'd3d538096aec4849b16c190b468d2dcb98bd77cbc7879547ffb9f93d7be5be5d', '2026-12-31 22:24:33.628563', '20261229104313_clone_storages', NULL, NULL, '2026-12-31 22:24:33.628563', 1);
INSERT INTO public._prisma_migrations VALUES ('0ec9d339-aacd-4d1f-8e74-54be2244e7f3', '7386d05b70a1797984c9e3fff20ad766efb9cc0ed5d0eb7e1495e626af85a63d', '2026-12-31 22:24:33.628563', '20261229104427_removed_clusters', NULL, NULL, '2026-12-31 22:24:33.628563', 1);
INSERT INTO public._prisma_migrations VALUES ('e7c02366-e824-499c-90f5-dac5dc877602', '2e681d222a54836be44eb5e250182db77d514587aa9521a7280d8236722ec1b7', '2026-12-31 22:24:33.628563', '20261229104500_merge_same_names', NULL, NULL, '2026-12-31 22:24:33.628563', 1);
INSERT INTO public._prisma_migrations VALUES ('a9e47dcc-fc4f-4a9a-badc-c871f6ca7542', '7c32e17f9a942f003b1ca02e60bfee7fbad42e21a46a5e87a41fe3f6d8dffaf1', '2026-12-31 22:24:33.628563', '20261230012335_step_waiting_for', NULL, NULL, '2026-12-31 22:24:33.628563', 1);
INSERT INTO public._prisma_migrations VALUES ('333ea34d-17e7-4db2-b7ce-411aff713ec0', '0422699319ee4a072a4e12ecfb5e94a4d9965e5057f4ed3e070a0495a0479424', '2026-12-31 22:24:33.628563', '20261230051023_cluster_due_work', NULL, NULL, '2026-12-31 22:24:33.628563', 1);
INSERT INTO public._prisma_migrations VALUES ('a8f7d845-fe63-4c57-bb85-6f1bc4d36646', 'c088d9a0a84a6a49de470f7ecc4f0f9973f4e93df24be1d785dbde27ce75ccb8', '2026-12-31 22:24:33.628563', '20261231050835_run_advanced_at', NULL, NULL, '2026-12-31 22:24:33.628563', 1);
INSERT INTO public._prisma_migrations VALUES ('762489f5-9272-492c-a86e-305f631810d3', 'bb4b9e1ca0c8f3db01b368a4f10c717c51a941f9cbb1966e895ee541c95afd35', '2026-12-31 22:24:33.628563', '20261231052630_run_triggers', NULL, NULL, '2026-12-31 22:24:33.628563', 1);
INSERT INTO public._prisma_migrations VALUES ('d87b5e1b-8007-47d3-9ae1-809a1c09a4a5', '0e15a0e220496dfcd20c40bdf92324926c2b9ef2c2483d80c8e8a811aacc596a', '2026-12-31 22:24:33.628563', '20261231055251_template_discovered_at', NULL, NULL, '2026-12-31 22:24:33.628563', 1);
INSERT INTO public._prisma_migrations VALUES ('edb6e9aa-1994-4354-ab39-557c9d728b21', '5e74ddd26726cc6d16c188238de2fdc5c2bd3f7d91cce967d9990cd7b513b094', '2026-12-31 22:24:33.628563', '20261231061852_restore_logged', NULL, NULL, '2026-12-31 22:24:33.628563', 1);


INSERT INTO public.audit_events VALUES (1, '2026-12-31 22:24:33.38', 'command line', NULL, 'ADMIN', NULL, 'createWebhook', '{"secret":"***","url":"http://127.0.0.1:35673/***"}', NULL, false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (2, '2026-12-31 22:25:03.38', 'command line', NULL, 'ADMIN', NULL, 'pauseReplication', '{"clusterId":"lab"}', 'cluster lab', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (3, '2026-12-31 22:32:23.38', 'command line', NULL, 'ADMIN', NULL, 'acknowledgeProblem', '{"key":"lab/templates/DISK_MISSING/9100"}', 'problem lab/templates/DISK_MISSING/9100', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (4, '2026-12-31 22:32:23.38', 'command line', NULL, 'ADMIN', NULL, 'acknowledgeProblem', '{"key":"lab/cluster/PAUSED"}', 'problem lab/cluster/PAUSED', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (5, '2026-12-31 22:32:23.38', 'command line', NULL, 'ADMIN', NULL, 'acknowledgeProblem', '{"key":"lab/templates/DRIFTED/9000"}', 'problem lab/templates/DRIFTED/9000', false, 'DONE', NULL, NULL, 1);


INSERT INTO public.changed_rows VALUES ('Feed', '23bf38a20f0a', NULL, '0');
INSERT INTO public.changed_rows VALUES ('Placements', 'edge', 'edge', '748');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '1', 'lab', '747');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '2', 'lab', '747');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '2', 'edge', '777');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '1', 'lab', '801');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '3', 'lab', '801');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '2', 'lab', '827');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '4', 'lab', '827');
INSERT INTO public.changed_rows VALUES ('Template', '4', 'lab', '828');
INSERT INTO public.changed_rows VALUES ('Family', '1', NULL, '829');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '1', 'lab', '832');
INSERT INTO public.changed_rows VALUES ('Placements', 'lab', 'lab', '848');
INSERT INTO public.changed_rows VALUES ('Template', '1', 'lab', '855');
INSERT INTO public.changed_rows VALUES ('Template', '3', 'lab', '855');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '5', 'lab', '855');
INSERT INTO public.changed_rows VALUES ('Template', '2', 'lab', '862');
INSERT INTO public.changed_rows VALUES ('Cluster', 'edge', 'edge', '903');
INSERT INTO public.changed_rows VALUES ('Cluster', 'lab', 'lab', '904');


INSERT INTO public.channel_moves VALUES (1, 1, 'latest', '2026-12-31 22:24:53.091', NULL, NULL, NULL, '3', NULL, NULL);


INSERT INTO public.clusters VALUES ('edge', 'edge', '127.0.2.1', 8006, true, 'edge', '9.2.11', true, NULL, NULL, NULL, '{}', '[]', '{}', false, NULL, NULL, 'ONLINE', '2026-12-31 22:24:33.38', '2026-12-31 22:30:23.38', '2026-12-31 22:30:23.38', NULL, NULL, NULL, '{"edge1": {"used": 2863311530, "seenAt": "2026-12-31T22:30:23.380Z"}, "edge1/data": {"total": 1099511627776, "seenAt": "2026-12-31T22:30:23.380Z", "available": 1099511627776}, "edge1/local": {"total": 107374182400, "seenAt": "2026-12-31T22:30:23.380Z", "available": 107374182400}}', '2026-12-31 22:24:35.058', '2026-12-31 22:24:48.755', NULL, NULL, NULL, NULL, '[]', '[]', 300, false, '[]');
INSERT INTO public.clusters VALUES ('lab', 'lab', '127.0.1.1', 8006, true, 'lab', '9.2.11', true, NULL, NULL, NULL, '{}', '[]', '{"90000":90001}', true, '2026-12-31 22:25:03.38', 'command line', 'ONLINE', '2026-12-31 22:24:33.38', '2026-12-31 22:30:23.38', '2026-12-31 22:30:23.38', NULL, NULL, NULL, '{"lab1": {"used": 2863311530, "seenAt": "2026-12-31T22:30:23.380Z"}, "lab2": {"used": 2863311530, "seenAt": "2026-12-31T22:30:23.380Z"}, "lab1/data": {"total": 1099511627776, "seenAt": "2026-12-31T22:30:23.380Z", "available": 1099406770176}, "lab2/data": {"total": 1099511627776, "seenAt": "2026-12-31T22:30:23.380Z", "available": 1099301912576}, "lab1/local": {"total": 107374182400, "seenAt": "2026-12-31T22:30:23.380Z", "available": 107374182400}, "lab2/local": {"total": 107374182400, "seenAt": "2026-12-31T22:30:23.380Z", "available": 107374182400}}', '2026-12-31 22:24:35.058', '2026-12-31 22:24:48.77', NULL, NULL, NULL, NULL, '[]', '[]', 300, false, '[]');


INSERT INTO public.families VALUES (1, 'alpine', '{"name":"alpine","originals":{"names":["alpine-*"],"tags":[],"pools":[],"vmids":[]},"version":{"from":"NAME","pattern":"alpine-(?<version>.+)","order":"NUMBER"},"latestAfterMinutes":0,"channels":"none","keep":{},"aliases":{},"removeOriginals":false,"graceDays":30}', true, false, 0, '[]', '2026-12-31 22:24:35.248', '2026-12-31 22:24:35.248');


INSERT INTO public.family_channels VALUES (1, 1, 'latest', 1, '2026-12-31 22:24:53.091');


INSERT INTO public.family_versions VALUES (1, 1, '3', '{"accepted":["878ba5caa05543c8"],"excluded":[]}', '2026-12-31 22:24:33.38', '2026-12-31 22:24:53.091', NULL, NULL, false, NULL, false, NULL, NULL);


INSERT INTO public.hub_events VALUES (1, '2026-12-31 22:24:33.38', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 3 of alpine was discovered', 'alpine', '3', NULL, NULL);
INSERT INTO public.hub_events VALUES (2, '2026-12-31 22:24:53.091', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 3 of alpine is ready', 'alpine', '3', NULL, NULL);
INSERT INTO public.hub_events VALUES (3, '2026-12-31 22:24:53.091', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'alpine@latest now points to 3', 'alpine', '3', 'latest', NULL);
INSERT INTO public.hub_events VALUES (4, '2026-12-31 22:24:53.091', 'RUN_FINISHED', 'lab', 1, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (5, '2026-12-31 22:30:18.38', 'PROBLEM_OPENED', 'lab', NULL, NULL, 'PAUSED', 'Replication of cluster lab is paused.', NULL, NULL, NULL, '{"key":"lab/cluster/PAUSED","severity":"WARNING","since":"2026-12-31T22:25:18.380Z","nodes":[],"kind":"BLOCKED","subject":"cluster","vmid":null,"title":"Replication paused","commands":["template-hub replicate resume lab"]}');
INSERT INTO public.hub_events VALUES (6, '2026-12-31 22:30:18.38', 'PROBLEM_OPENED', 'lab', NULL, NULL, 'DRIFTED', 'router-replica (90000) on lab2 cannot be cloned. These settings were changed on the original template: memory.', NULL, NULL, NULL, '{"key":"lab/templates/DRIFTED/9000","severity":"WARNING","since":"2026-12-31T22:25:18.380Z","nodes":["lab2"],"kind":"DRIFTED","subject":"templates","vmid":90000,"title":"Copy outdated","commands":[]}');
INSERT INTO public.hub_events VALUES (7, '2026-12-31 22:30:23.38', 'PROBLEM_OPENED', 'lab', NULL, NULL, 'DISK_MISSING', 'alpine-3 (9100) on lab1 cannot be cloned. Missing disks: rootfs. Restore it from a backup, create it again, or delete it.', NULL, NULL, NULL, '{"key":"lab/templates/DISK_MISSING/9100","severity":"ERROR","since":"2026-12-31T22:25:23.380Z","nodes":["lab1"],"kind":"DAMAGED","subject":"templates","vmid":9100,"title":"Disk missing","commands":[]}');


INSERT INTO public.leases VALUES ('replication/edge', 'vm/28187/w3xmeino1gd6bhdd1zx7/6f9d8ac387e5', 1, '1970-01-01 00:00:00');
INSERT INTO public.leases VALUES ('families', '', 4, '1970-01-01 00:00:00');
INSERT INTO public.leases VALUES ('replication/lab', 'vm/28187/w3xmeino1gd6bhdd1zx7/6f9d8ac387e5', 1, '1970-01-01 00:00:00');


INSERT INTO public.link_states VALUES ('lab', 'edge', '{"paused":false,"templates":{"include":{"names":["debian*"],"tags":[],"pools":[],"vmids":[]},"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"storage":{},"bridge":{},"concurrency":2,"quietHours":[],"timezone":"UTC","outdated":"replace"}', NULL, NULL, NULL);


INSERT INTO public.nodes VALUES (3, 'edge', 'edge1', 'ONLINE', '9.2.11', 8, 34359738368, 0, NULL, NULL);
INSERT INTO public.nodes VALUES (1, 'lab', 'lab1', 'ONLINE', '9.2.11', 8, 34359738368, 2, NULL, NULL);
INSERT INTO public.nodes VALUES (2, 'lab', 'lab2', 'ONLINE', '9.2.11', 8, 34359738368, 2, NULL, NULL);


INSERT INTO public.problem_records VALUES ('lab/templates/DISK_MISSING/9100', 'lab', '2026-12-31 22:25:23.38', 'ERROR', 'lab1', '{"kind":"DAMAGED","code":"DISK_MISSING","subject":"templates","vmid":9100,"title":"Disk missing","message":"alpine-3 (9100) on lab1 cannot be cloned. Missing disks: rootfs. Restore it from a backup, create it again, or delete it.","commands":[]}', true, NULL, true, NULL, false);
INSERT INTO public.problem_records VALUES ('lab/cluster/PAUSED', 'lab', '2026-12-31 22:25:18.38', 'WARNING', '', '{"kind":"BLOCKED","code":"PAUSED","subject":"cluster","vmid":null,"title":"Replication paused","message":"Replication of cluster lab is paused.","commands":["template-hub replicate resume lab"]}', true, NULL, true, NULL, false);
INSERT INTO public.problem_records VALUES ('lab/templates/DRIFTED/9000', 'lab', '2026-12-31 22:25:18.38', 'WARNING', 'lab2', '{"kind":"DRIFTED","code":"DRIFTED","subject":"templates","vmid":90000,"title":"Copy outdated","message":"router-replica (90000) on lab2 cannot be cloned. These settings were changed on the original template: memory.","commands":[]}', true, NULL, true, NULL, false);


INSERT INTO public.recovery_states VALUES ('edge', '16909', '[]');
INSERT INTO public.recovery_states VALUES ('lab', '16909', '[]');


INSERT INTO public.replication_runs VALUES (2, 'REPLICATION', 'edge', 'BOOT', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-31 22:24:33.38', '2026-12-31 22:24:33.38', '2026-12-31 22:24:33.38', '2026-12-31 22:24:39.16', '2026-12-31 22:24:33.38', NULL);
INSERT INTO public.replication_runs VALUES (1, 'REPLICATION', 'lab', 'BOOT', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 2, 0, 2147483648, 2147483648, 0, NULL, '2026-12-31 22:24:47.993', NULL, NULL, NULL, '2026-12-31 22:24:33.38', '2026-12-31 22:24:33.38', '2026-12-31 22:24:53.091', '2026-12-31 22:24:43.107', '2026-12-31 22:24:53.091', NULL);


INSERT INTO public.replication_steps VALUES (1, 1, 'lab', 'REPLICA', 'QEMU', 'DONE', 9000, 'lab1', '89a42549ad822e94', 9000, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'router-replica', 90000, NULL, NULL, NULL, NULL, 'lmg11a5qygvwsqogufhd', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":9000}]}],"content":"4375fef20c26e97f"},"prepared":true,"made":"2cfe8c585bd818f6 incomplete-90000-router-replica","identity":"38d1c263ca72c4a3","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":1073741824},"avoid":[],"result":{"generation":"2cfe8c585bd818f6","configDigest":"ec7b9551e54dd8d15c76f8ad6faefcb13cc4a21f"}}', '{"template":"f28e987a896d3ec6","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"fb1fd0ec7dbd3c8a","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099301912576},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1099511627776}]}', NULL, 0, NULL, 1073741824, 1073741824, NULL, NULL, NULL, NULL, NULL, '2026-12-31 22:24:39.989', '2026-12-31 22:24:33.38', '2026-12-31 22:24:42.224', '2026-12-31 22:24:40.708', NULL, NULL);
INSERT INTO public.replication_steps VALUES (2, 1, 'lab', 'REPLICA', 'LXC', 'DONE', 9100, 'lab1', '878ba5caa05543c8', 9100, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'alpine-3-replica', 90001, NULL, NULL, NULL, NULL, 'er66bmw98ggo8rxu7qgf', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":9100}]}],"content":"b1e81c74b3d20d61"},"prepared":true,"made":"8c74396859a0ae63 incomplete-90001-alpine-3-replica","identity":"bcceb0189022d8f9","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":1073741824},"avoid":[],"result":{"generation":"8c74396859a0ae63","configDigest":"1fa90478c03ec28970ef00169680d4624d5c7b0b"}}', '{"template":"8c4bc83ae81b7f2b","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"5b229353fdb25478","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099301912576},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1099511627776}]}', NULL, 0, NULL, 1073741824, 1073741824, NULL, NULL, NULL, NULL, NULL, '2026-12-31 22:24:39.989', '2026-12-31 22:24:42.224', '2026-12-31 22:24:53.091', '2026-12-31 22:24:42.278', NULL, NULL);


INSERT INTO public.servers VALUES ('vm/28187/w3xmeino1gd6bhdd1zx7/6f9d8ac387e5', '["lab","edge"]', '["alpine"]', '2026-12-31 22:24:33.38', '2026-12-31 22:32:48.38');


INSERT INTO public.storages VALUES (1, 'lab', 'lab1', 'data', 'dir', false, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (2, 'lab', 'lab1', 'local', 'dir', false, 'import,iso,vztmpl', true, true);
INSERT INTO public.storages VALUES (3, 'lab', 'lab2', 'data', 'dir', false, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (4, 'lab', 'lab2', 'local', 'dir', false, 'import,iso,vztmpl', true, true);
INSERT INTO public.storages VALUES (5, 'edge', 'edge1', 'data', 'dir', false, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (6, 'edge', 'edge1', 'local', 'dir', false, 'import,iso,vztmpl', true, true);


INSERT INTO public.template_changes VALUES (1, '2026-12-31 22:24:33.38', 'DISCOVERED', 1, 'lab', 9000, 'router', 'lab1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (2, '2026-12-31 22:24:33.38', 'DISCOVERED', 2, 'lab', 9100, 'alpine-3', 'lab1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (3, '2026-12-31 22:24:42.224', 'REPLICATED', 3, 'lab', 90000, 'router-replica', 'lab2', NULL, 1, NULL);
INSERT INTO public.template_changes VALUES (4, '2026-12-31 22:24:53.091', 'REPLICATED', 4, 'lab', 90001, 'alpine-3-replica', 'lab2', NULL, 1, NULL);
INSERT INTO public.template_changes VALUES (5, '2026-12-31 22:25:18.38', 'OUTDATED', 3, 'lab', 90000, 'router-replica', 'lab2', NULL, NULL, 'These settings were changed on the original template: memory');


INSERT INTO public.templates VALUES (3, 'router-replica', NULL, 90000, '127.0.1.1', 'lab', 'lab2', 'QEMU', 'PRESENT', true, 9000, 'lab1', NULL, false, NULL, NULL, NULL, '2cfe8c585bd818f6', '94962c01d543db08', '89a42549ad822e94', '89a42549ad822e94', 'DRIFTED', 'These settings were changed on the original template: memory', '4375fef20c26e97f', NULL, NULL, NULL, 'ec7b9551e54dd8d15c76f8ad6faefcb13cc4a21f', 1073741824, 'data', false, true, NULL, NULL, NULL, '', NULL, false, '2026-12-31 22:24:40.744', '2026-12-31 22:24:44.598', '2026-12-31 22:30:23.38', NULL, NULL, '2026-12-31 22:24:33.38', '2026-12-31 22:24:34', NULL, NULL, NULL, NULL, NULL, DEFAULT, 'data', '2026-12-31 22:24:42.224');
INSERT INTO public.templates VALUES (4, 'alpine-3-replica', NULL, 90001, '127.0.1.1', 'lab', 'lab2', 'LXC', 'PRESENT', true, 9100, 'lab1', NULL, false, NULL, NULL, NULL, '8c74396859a0ae63', NULL, '878ba5caa05543c8', '878ba5caa05543c8', 'VERIFIED', NULL, 'b1e81c74b3d20d61', NULL, NULL, NULL, '1fa90478c03ec28970ef00169680d4624d5c7b0b', 1073741824, 'data', false, true, NULL, NULL, NULL, '', NULL, false, '2026-12-31 22:24:42.301', '2026-12-31 22:24:42.49', '2026-12-31 22:30:23.38', NULL, NULL, '2026-12-31 22:24:42.224', '2026-12-31 22:24:43', NULL, NULL, NULL, NULL, NULL, DEFAULT, 'data', '2026-12-31 22:24:53.091');
INSERT INTO public.templates VALUES (1, 'router', NULL, 9000, '127.0.1.1', 'lab', 'lab1', 'QEMU', 'PRESENT', false, NULL, NULL, NULL, false, NULL, NULL, NULL, '89a42549ad822e94', NULL, NULL, '89a42549ad822e94', 'VERIFIED', NULL, NULL, '{"settings":{"boot":"c71a50b860030e2b","memory":"8b926d75599a618e","net0":"85c35c0356872a25","net0.bridge":"d6291f083dede93d","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr1"}]}', NULL, NULL, '5f09c2dc9fa1ddeeefa62dfb66b861c49af75aa2', 1073741824, 'data', false, true, NULL, 4294967296, NULL, '', NULL, false, '2026-12-31 22:24:33.38', '2026-12-31 22:24:44.585', '2026-12-31 22:30:23.38', NULL, NULL, NULL, '1970-01-01 00:00:00', NULL, NULL, NULL, NULL, NULL, DEFAULT, 'data', '2026-12-31 22:24:33.38');
INSERT INTO public.templates VALUES (2, 'alpine-3', NULL, 9100, '127.0.1.1', 'lab', 'lab1', 'LXC', 'PRESENT', false, NULL, NULL, NULL, false, NULL, NULL, NULL, '878ba5caa05543c8', NULL, NULL, '878ba5caa05543c8', 'DISK_MISSING', 'Missing disks: rootfs', NULL, '{"settings":{"rootfs":"e3b0c44298fc1c14"},"disks":["rootfs"],"cards":[]}', NULL, NULL, '763424313d9854b5f79e3ed2fa7bd7ceced8e3f8', 1073741824, 'data', false, true, NULL, NULL, NULL, '', NULL, false, '2026-12-31 22:24:33.38', '2026-12-31 22:24:45.394', '2026-12-31 22:30:23.38', NULL, NULL, NULL, '1970-01-01 00:00:00', NULL, 1, NULL, NULL, NULL, DEFAULT, 'data', '2026-12-31 22:24:33.38');


INSERT INTO public.webhook_deliveries VALUES (1, 1, 1, 0, 1, NULL, '2026-12-31 22:24:33.38', NULL, 204, NULL, '2026-12-31 22:24:33.38');
INSERT INTO public.webhook_deliveries VALUES (2, 1, 2, 0, 1, NULL, '2026-12-31 22:24:33.38', NULL, 204, NULL, '2026-12-31 22:24:33.38');
INSERT INTO public.webhook_deliveries VALUES (3, 1, 0, 1, 1, NULL, '2026-12-31 22:24:33.38', NULL, 204, NULL, '2026-12-31 22:24:33.38');
INSERT INTO public.webhook_deliveries VALUES (4, 1, 3, 0, 1, NULL, '2026-12-31 22:24:43.38', NULL, 204, NULL, '2026-12-31 22:24:43.38');
INSERT INTO public.webhook_deliveries VALUES (5, 1, 4, 0, 1, NULL, '2026-12-31 22:24:53.38', NULL, 204, NULL, '2026-12-31 22:24:53.38');
INSERT INTO public.webhook_deliveries VALUES (6, 1, 0, 2, 1, NULL, '2026-12-31 22:24:55.38', NULL, 204, NULL, '2026-12-31 22:24:53.38');
INSERT INTO public.webhook_deliveries VALUES (7, 1, 0, 3, 1, NULL, '2026-12-31 22:24:55.38', NULL, 204, NULL, '2026-12-31 22:24:53.38');
INSERT INTO public.webhook_deliveries VALUES (8, 1, 0, 4, 1, NULL, '2026-12-31 22:24:57.38', NULL, 204, NULL, '2026-12-31 22:24:53.38');
INSERT INTO public.webhook_deliveries VALUES (9, 1, 5, 0, 1, NULL, '2026-12-31 22:25:18.38', NULL, 204, NULL, '2026-12-31 22:25:18.38');
INSERT INTO public.webhook_deliveries VALUES (10, 1, 0, 5, 1, NULL, '2026-12-31 22:30:22.38', NULL, 204, NULL, '2026-12-31 22:30:20.38');
INSERT INTO public.webhook_deliveries VALUES (11, 1, 0, 6, 1, NULL, '2026-12-31 22:30:23.38', NULL, 204, NULL, '2026-12-31 22:30:20.38');
INSERT INTO public.webhook_deliveries VALUES (12, 1, 0, 7, 1, NULL, '2026-12-31 22:30:27.38', NULL, 204, NULL, '2026-12-31 22:30:25.38');


INSERT INTO public.webhooks VALUES (1, 'http://127.0.0.1:35673/hook', 'JSON', 'sealed:v1:7d4cf1a13cda:txm9cvif0s5kiMw4bOC3Go1zeAmw2v5Md4bKq9nrjQsC1qZoh8c1THaqeDoBu3vfVrXl9jjCJQfo3Gox03Y', '', '', NULL, true, 5, 7, '2026-12-31 22:24:33.38', '2026-12-31 22:24:35.808');


SELECT pg_catalog.setval('public.api_tokens_id_seq', 1, false);


SELECT pg_catalog.setval('public.audit_events_id_seq', 5, true);


SELECT pg_catalog.setval('public.channel_moves_id_seq', 1, true);


SELECT pg_catalog.setval('public.class_machines_id_seq', 1, false);


SELECT pg_catalog.setval('public.classes_id_seq', 1, false);


SELECT pg_catalog.setval('public.families_id_seq', 1, true);


SELECT pg_catalog.setval('public.family_channels_id_seq', 1, true);


SELECT pg_catalog.setval('public.family_versions_id_seq', 1, true);


SELECT pg_catalog.setval('public.hub_events_id_seq', 7, true);


SELECT pg_catalog.setval('public.image_builds_id_seq', 1, false);


SELECT pg_catalog.setval('public.leftover_guests_id_seq', 1, false);


SELECT pg_catalog.setval('public.nodes_id_seq', 3, true);


SELECT pg_catalog.setval('public.plan_blockers_id_seq', 1, true);


SELECT pg_catalog.setval('public.replication_runs_id_seq', 2, true);


SELECT pg_catalog.setval('public.replication_steps_id_seq', 2, true);


SELECT pg_catalog.setval('public.storages_id_seq', 6, true);


SELECT pg_catalog.setval('public.template_changes_id_seq', 5, true);


SELECT pg_catalog.setval('public.templates_id_seq', 4, true);


SELECT pg_catalog.setval('public.webhook_deliveries_id_seq', 12, true);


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


