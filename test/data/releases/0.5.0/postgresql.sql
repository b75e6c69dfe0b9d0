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
    'RESTORED'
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
    CREATE OR REPLACE TRIGGER "noted_templates_template_update" AFTER UPDATE ON "templates" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."assigned_name" IS DISTINCT FROM NEW."assigned_name" OR OLD."proxmox_vmid" IS DISTINCT FROM NEW."proxmox_vmid" OR OLD."cluster_ip" IS DISTINCT FROM NEW."cluster_ip" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."node" IS DISTINCT FROM NEW."node" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."state" IS DISTINCT FROM NEW."state" OR OLD."is_replica" IS DISTINCT FROM NEW."is_replica" OR OLD."source_vmid" IS DISTINCT FROM NEW."source_vmid" OR OLD."source_node" IS DISTINCT FROM NEW."source_node" OR OLD."source_cluster_id" IS DISTINCT FROM NEW."source_cluster_id" OR OLD."is_class_template" IS DISTINCT FROM NEW."is_class_template" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."original_template_id" IS DISTINCT FROM NEW."original_template_id" OR OLD."created_by" IS DISTINCT FROM NEW."created_by" OR OLD."generation" IS DISTINCT FROM NEW."generation" OR OLD."machine_id" IS DISTINCT FROM NEW."machine_id" OR OLD."source_generation" IS DISTINCT FROM NEW."source_generation" OR OLD."build_id" IS DISTINCT FROM NEW."build_id" OR OLD."integrity" IS DISTINCT FROM NEW."integrity" OR OLD."integrity_detail" IS DISTINCT FROM NEW."integrity_detail" OR OLD."settings_baseline" IS DISTINCT FROM NEW."settings_baseline" OR OLD."compared_settings" IS DISTINCT FROM NEW."compared_settings" OR OLD."visible_digest" IS DISTINCT FROM NEW."visible_digest" OR OLD."password_changed_at" IS DISTINCT FROM NEW."password_changed_at" OR OLD."config_digest" IS DISTINCT FROM NEW."config_digest" OR OLD."disk_bytes" IS DISTINCT FROM NEW."disk_bytes" OR OLD."storage_names" IS DISTINCT FROM NEW."storage_names" OR OLD."on_shared_storage" IS DISTINCT FROM NEW."on_shared_storage" OR OLD."linked_clones" IS DISTINCT FROM NEW."linked_clones" OR OLD."cores" IS DISTINCT FROM NEW."cores" OR OLD."memory_bytes" IS DISTINCT FROM NEW."memory_bytes" OR OLD."os_type" IS DISTINCT FROM NEW."os_type" OR OLD."tags" IS DISTINCT FROM NEW."tags" OR OLD."pool" IS DISTINCT FROM NEW."pool" OR OLD."imported" IS DISTINCT FROM NEW."imported" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."missing_since" IS DISTINCT FROM NEW."missing_since" OR OLD."reopened_at" IS DISTINCT FROM NEW."reopened_at" OR OLD."copied_at" IS DISTINCT FROM NEW."copied_at" OR OLD."disk_created_at" IS DISTINCT FROM NEW."disk_created_at" OR OLD."built_at" IS DISTINCT FROM NEW."built_at" OR OLD."version_id" IS DISTINCT FROM NEW."version_id" OR OLD."integrity_code" IS DISTINCT FROM NEW."integrity_code" OR OLD."edit_decision" IS DISTINCT FROM NEW."edit_decision" OR OLD."original_baseline" IS DISTINCT FROM NEW."original_baseline" OR OLD."proxmox_name" IS DISTINCT FROM NEW."proxmox_name" OR OLD."clone_storage_names" IS DISTINCT FROM NEW."clone_storage_names") EXECUTE FUNCTION "noted_templates_template"();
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
    CREATE OR REPLACE TRIGGER "noted_replication_runs_replicationrun_update" AFTER UPDATE ON "replication_runs" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."trigger" IS DISTINCT FROM NEW."trigger" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."outcome" IS DISTINCT FROM NEW."outcome" OR OLD."request" IS DISTINCT FROM NEW."request" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."family" IS DISTINCT FROM NEW."family" OR OLD."idempotency_key" IS DISTINCT FROM NEW."idempotency_key" OR OLD."steps_total" IS DISTINCT FROM NEW."steps_total" OR OLD."steps_done" IS DISTINCT FROM NEW."steps_done" OR OLD."steps_failed" IS DISTINCT FROM NEW."steps_failed" OR OLD."bytes_total" IS DISTINCT FROM NEW."bytes_total" OR OLD."bytes_done" IS DISTINCT FROM NEW."bytes_done" OR OLD."overlap_bytes" IS DISTINCT FROM NEW."overlap_bytes" OR OLD."bytes_per_second" IS DISTINCT FROM NEW."bytes_per_second" OR OLD."progress_at" IS DISTINCT FROM NEW."progress_at" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."cancel_requested_at" IS DISTINCT FROM NEW."cancel_requested_at" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."started_at" IS DISTINCT FROM NEW."started_at" OR OLD."finished_at" IS DISTINCT FROM NEW."finished_at") EXECUTE FUNCTION "noted_replication_runs_replicationrun"();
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
    CREATE OR REPLACE TRIGGER "noted_replication_steps_replicationstep_update" AFTER UPDATE ON "replication_steps" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."run_id" IS DISTINCT FROM NEW."run_id" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."guest_kind" IS DISTINCT FROM NEW."guest_kind" OR OLD."phase" IS DISTINCT FROM NEW."phase" OR OLD."source_vmid" IS DISTINCT FROM NEW."source_vmid" OR OLD."source_node" IS DISTINCT FROM NEW."source_node" OR OLD."source_generation" IS DISTINCT FROM NEW."source_generation" OR OLD."clone_source_vmid" IS DISTINCT FROM NEW."clone_source_vmid" OR OLD."clone_source_node" IS DISTINCT FROM NEW."clone_source_node" OR OLD."target_node" IS DISTINCT FROM NEW."target_node" OR OLD."target_storage" IS DISTINCT FROM NEW."target_storage" OR OLD."method" IS DISTINCT FROM NEW."method" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."vmid" IS DISTINCT FROM NEW."vmid" OR OLD."remote_cluster_id" IS DISTINCT FROM NEW."remote_cluster_id" OR OLD."remote_node" IS DISTINCT FROM NEW."remote_node" OR OLD."remote_vmid" IS DISTINCT FROM NEW."remote_vmid" OR OLD."remote_upid" IS DISTINCT FROM NEW."remote_upid" OR OLD."token" IS DISTINCT FROM NEW."token" OR OLD."upid" IS DISTINCT FROM NEW."upid" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."replaces_vmid" IS DISTINCT FROM NEW."replaces_vmid" OR OLD."parameters" IS DISTINCT FROM NEW."parameters" OR OLD."basis" IS DISTINCT FROM NEW."basis" OR OLD."rejected_at" IS DISTINCT FROM NEW."rejected_at" OR OLD."attempts" IS DISTINCT FROM NEW."attempts" OR OLD."not_before" IS DISTINCT FROM NEW."not_before" OR OLD."bytes_total" IS DISTINCT FROM NEW."bytes_total" OR OLD."bytes_done" IS DISTINCT FROM NEW."bytes_done" OR OLD."bytes_per_second" IS DISTINCT FROM NEW."bytes_per_second" OR OLD."progress_at" IS DISTINCT FROM NEW."progress_at" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."error_detail" IS DISTINCT FROM NEW."error_detail" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."started_at" IS DISTINCT FROM NEW."started_at" OR OLD."finished_at" IS DISTINCT FROM NEW."finished_at" OR OLD."error_cause" IS DISTINCT FROM NEW."error_cause") EXECUTE FUNCTION "noted_replication_steps_replicationstep"();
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
    CREATE OR REPLACE TRIGGER "noted_clusters_cluster_update" AFTER UPDATE ON "clusters" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."host" IS DISTINCT FROM NEW."host" OR OLD."port" IS DISTINCT FROM NEW."port" OR OLD."configured" IS DISTINCT FROM NEW."configured" OR OLD."pve_name" IS DISTINCT FROM NEW."pve_name" OR OLD."version" IS DISTINCT FROM NEW."version" OR OLD."quorate" IS DISTINCT FROM NEW."quorate" OR OLD."certificate_expires_at" IS DISTINCT FROM NEW."certificate_expires_at" OR OLD."identity" IS DISTINCT FROM NEW."identity" OR OLD."trust" IS DISTINCT FROM NEW."trust" OR OLD."first_use" IS DISTINCT FROM NEW."first_use" OR OLD."scan_findings" IS DISTINCT FROM NEW."scan_findings" OR OLD."last_vmids" IS DISTINCT FROM NEW."last_vmids" OR OLD."paused" IS DISTINCT FROM NEW."paused" OR OLD."paused_at" IS DISTINCT FROM NEW."paused_at" OR OLD."paused_by" IS DISTINCT FROM NEW."paused_by" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."status_since" IS DISTINCT FROM NEW."status_since" OR OLD."last_scan_started_at" IS DISTINCT FROM NEW."last_scan_started_at" OR OLD."last_scan_at" IS DISTINCT FROM NEW."last_scan_at" OR OLD."last_error_at" IS DISTINCT FROM NEW."last_error_at" OR OLD."last_error_code" IS DISTINCT FROM NEW."last_error_code" OR OLD."last_error_message" IS DISTINCT FROM NEW."last_error_message" OR OLD."measures" IS DISTINCT FROM NEW."measures" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."pin_expires_at" IS DISTINCT FROM NEW."pin_expires_at" OR OLD."reference_host" IS DISTINCT FROM NEW."reference_host" OR OLD."token_expires_at" IS DISTINCT FROM NEW."token_expires_at" OR OLD."file_policy" IS DISTINCT FROM NEW."file_policy" OR OLD."namesakes" IS DISTINCT FROM NEW."namesakes" OR OLD."used_aliases" IS DISTINCT FROM NEW."used_aliases" OR OLD."scan_interval_seconds" IS DISTINCT FROM NEW."scan_interval_seconds" OR OLD."removed" IS DISTINCT FROM NEW."removed") EXECUTE FUNCTION "noted_clusters_cluster"();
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
    CREATE OR REPLACE TRIGGER "noted_clusters_placements_update" AFTER UPDATE ON "clusters" FOR EACH ROW WHEN (OLD."quorate" IS DISTINCT FROM NEW."quorate" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."file_policy" IS DISTINCT FROM NEW."file_policy" OR OLD."namesakes" IS DISTINCT FROM NEW."namesakes" OR OLD."used_aliases" IS DISTINCT FROM NEW."used_aliases" OR OLD."removed" IS DISTINCT FROM NEW."removed") EXECUTE FUNCTION "noted_clusters_placements"();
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
CREATE OR REPLACE FUNCTION noted_tables() RETURNS trigger LANGUAGE plpgsql AS $$
    BEGIN PERFORM pg_notify(''template_hub'', ''write/'' || TG_TABLE_NAME); RETURN NULL; END $$;
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "api_tokens" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "applied_tags" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "audit_events" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "channel_moves" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "class_machines" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "classes" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "clusters" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "families" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "family_channels" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "family_versions" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "hub_events" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "idempotent_results" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "image_builds" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "leases" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "leftover_guests" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "link_states" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "nodes" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "pending_original_removals" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "pending_removals" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "plan_blockers" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "problem_records" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "recovery_states" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "replication_policies" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "replication_runs" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "replication_steps" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "revoked_builds" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "revoked_sessions" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "servers" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "stage_failures" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();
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
    removed boolean DEFAULT false NOT NULL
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
    updated_at timestamp(3) without time zone NOT NULL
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
    error_cause text COLLATE pg_catalog."C"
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
    clone_storage_names text COLLATE pg_catalog."C"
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


INSERT INTO public._prisma_migrations VALUES ('b4667f8f-dabb-479b-a0b4-725b4b84e17e', 'e303644530809e914b3e5f5034626209621ce1accceebda4a7ea5adf21374a67', '2026-12-29 17:18:19.387093', '20261227000000_initial', NULL, NULL, '2026-12-29 17:18:19.387093', 1);
INSERT INTO public._prisma_migrations VALUES ('6ae5c121-aa7f-43bb-ac93-c59f478a681f', 'ed4309ff477d524df290ed3cfbb6e1836b5cdd8286bb05f50a3f0d5bcf4624c4', '2026-12-29 17:18:19.387093', '20261227000001_after_0_3_0', NULL, NULL, '2026-12-29 17:18:19.387093', 1);
INSERT INTO public._prisma_migrations VALUES ('514f7688-530b-4649-8d74-3d9d33968f65', '4f993337f766072b295ce3ba5e68414ffe6395e652906e91ea46aab36dac31b8', '2026-12-29 17:18:19.387093', '20261227000002_plan_blockers', NULL, NULL, '2026-12-29 17:18:19.387093', 1);
INSERT INTO public._prisma_migrations VALUES ('b2287129-9300-4b2b-b280-307807abc065', '04d0b0e409aa70c61e8485badcbe9bf798dc71b181d07c4775f929c58900a7b4', '2026-12-29 17:18:19.387093', '20261227000003_compared_settings', NULL, NULL, '2026-12-29 17:18:19.387093', 1);
INSERT INTO public._prisma_migrations VALUES ('755c0949-1d60-446f-8633-2e018dbea4bd', '89508f5cbdc4b52cd4e060db7c6fdb25d5bf3b27b15a4446b7e9a9a1bb0d82ba', '2026-12-29 17:18:19.387093', '20261227000004_facts', NULL, NULL, '2026-12-29 17:18:19.387093', 1);
INSERT INTO public._prisma_migrations VALUES ('c11a79e9-008d-4c6c-be58-ea55705c2c35', '4c92c4e9587638f0e460c99bdf5a0f6cdb5ad16e56ff03b111b3a3059acd1c77', '2026-12-29 17:18:19.387093', '20261227000005_revoked_builds', NULL, NULL, '2026-12-29 17:18:19.387093', 1);
INSERT INTO public._prisma_migrations VALUES ('fae785fb-7441-45be-91cb-26ca72b9a9c8', '8a3639f713b0607c6488741a71d435b75c0a7fcb3cbdcfb3dcdc8e1d55b69419', '2026-12-29 17:18:19.387093', '20261227000006_blocked_runs', NULL, NULL, '2026-12-29 17:18:19.387093', 1);
INSERT INTO public._prisma_migrations VALUES ('5efd3b91-1eb3-40dc-8785-5d62a8f842a7', '3ad0728c6fc75a6fd64ea8162030ff36e056b1ae2d852db583b85b194496e5b6', '2026-12-29 17:18:19.387093', '20261227000006_class_keys', NULL, NULL, '2026-12-29 17:18:19.387093', 1);
INSERT INTO public._prisma_migrations VALUES ('94b06c31-1901-4f70-937d-8f0dafca72a8', '9b2e3182d49bda952712fc62f2a6609237bbbe7858c746c3975e5fae0b40277c', '2026-12-29 17:18:19.387093', '20261227000006_cleared_problems', NULL, NULL, '2026-12-29 17:18:19.387093', 1);
INSERT INTO public._prisma_migrations VALUES ('395a1486-3b4a-491d-921f-d73a30ae48af', '89fc5efd76842b8f8b678144512dc74a1f9f71ad7cbeda4829a43763c82a77cb', '2026-12-29 17:18:19.387093', '20261228000000_proxmox_name', NULL, NULL, '2026-12-29 17:18:19.387093', 1);
INSERT INTO public._prisma_migrations VALUES ('aa3c9d6b-0399-4c50-a56a-2e83f557fe37', '4acd784ec2be1be5644ac0dc57d25894461755ace442e42b62927c1239186820', '2026-12-29 17:18:19.387093', '20261228000001_change_kinds', NULL, NULL, '2026-12-29 17:18:19.387093', 1);
INSERT INTO public._prisma_migrations VALUES ('abb00e70-4eb6-4a71-803c-c372efc4f8dd', '70f0e3883c0e145fd3b64589a5b0f52bf496587eb71ed65e6a85eb4f7d2254e7', '2026-12-29 17:18:19.387093', '20261228000002_gotify', NULL, NULL, '2026-12-29 17:18:19.387093', 1);
INSERT INTO public._prisma_migrations VALUES ('1352ec77-e2c9-42c7-b1df-5f5dea7e7b84', 'dc13636028330b19d04f8b4459f16ec7f0a6c0fb12e595c21407fc7a10c131f8', '2026-12-29 17:18:19.387093', '20261229000000_version_machines', NULL, NULL, '2026-12-29 17:18:19.387093', 1);
INSERT INTO public._prisma_migrations VALUES ('e160f2df-c884-46ce-9f43-6e5cc0752130', 'ad0220f69b8d5d19ba887574a962155293a5f490ec78ecf96f36325634171157', '2026-12-29 17:18:19.387093', '20261229000005_restored', NULL, NULL, '2026-12-29 17:18:19.387093', 1);
INSERT INTO public._prisma_migrations VALUES ('49d776e3-e610-465f-89df-82e4d8d6727e', '3333aa43fb04ad5bf0e4b8ba3afdf0d85cbd2f4c6c2ee76c0c01d33f706c817f', '2026-12-29 17:18:19.387093', '20261229070201_scan_interval', NULL, NULL, '2026-12-29 17:18:19.387093', 1);
INSERT INTO public._prisma_migrations VALUES ('1e99a165-6763-42ff-ae6a-3fbe514fb506', '4a33596ed8c4a848a72ad84ec21137d4b9f14c98de1eff2bd4e943a8c84b0759', '2026-12-29 17:18:19.387093', '20261229071002_stage_failures', NULL, NULL, '2026-12-29 17:18:19.387093', 1);
INSERT INTO public._prisma_migrations VALUES ('1f52759d-6580-4ed9-be1a-4799fced61d9', 'd3d538096aec4849b16c190b468d2dcb98bd77cbc7879547ffb9f93d7be5be5d', '2026-12-29 17:18:19.387093', '20261229104313_clone_storages', NULL, NULL, '2026-12-29 17:18:19.387093', 1);
INSERT INTO public._prisma_migrations VALUES ('f9dd6bf2-2709-4297-814c-3329eb6108fe', '7386d05b70a1797984c9e3fff20ad766efb9cc0ed5d0eb7e1495e626af85a63d', '2026-12-29 17:18:19.387093', '20261229104427_removed_clusters', NULL, NULL, '2026-12-29 17:18:19.387093', 1);
INSERT INTO public._prisma_migrations VALUES ('afbf9ca6-1a6b-4f9b-ab93-ebf0bded1af8', '2e681d222a54836be44eb5e250182db77d514587aa9521a7280d8236722ec1b7', '2026-12-29 17:18:19.387093', '20261229104500_merge_same_names', NULL, NULL, '2026-12-29 17:18:19.387093', 1);


INSERT INTO public.api_tokens VALUES (1, 'ci', 'OPERATOR', '["lab"]', 'fc3841c344441ddf61ccaa0741d368a48cbbf40febdbe0998b53258088a0f2c1', '2026-12-29 17:28:03.097', '2026-12-30 17:28:03.097', NULL, NULL, NULL);


INSERT INTO public.applied_tags VALUES ('edge', 90010, '45d066d1bb3f0a8e', NULL, '', 0, NULL, NULL, NULL, NULL);
INSERT INTO public.applied_tags VALUES ('lab', 90012, 'd415375bc41bac71', NULL, '', 0, NULL, NULL, NULL, NULL);
INSERT INTO public.applied_tags VALUES ('lab', 90013, '40fd028b4d8e0932', NULL, '', 0, NULL, NULL, NULL, NULL);
INSERT INTO public.applied_tags VALUES ('lab', 90014, 'b4b120812b298e7c', NULL, 'revoked-5a85fb29-my8zbey9', 0, NULL, NULL, NULL, NULL);
INSERT INTO public.applied_tags VALUES ('edge', 90009, 'd6b7bff0bc8352a2', NULL, '', 0, NULL, NULL, NULL, NULL);
INSERT INTO public.applied_tags VALUES ('lab', 90008, '0d3fbce6aaac9ee8', NULL, '', 0, NULL, NULL, NULL, NULL);
INSERT INTO public.applied_tags VALUES ('lab', 90018, '6f1eab9b5cdea0f6', NULL, '', 0, NULL, NULL, NULL, NULL);


INSERT INTO public.audit_events VALUES (1, '2026-12-29 17:18:19.284', 'command line', NULL, 'ADMIN', NULL, 'createWebhook', '{"secret":"***","url":"http://127.0.0.1:45121/***"}', NULL, false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (2, '2026-12-29 17:18:49.284', 'command line', NULL, 'ADMIN', NULL, 'buildFamily', '{"family":"debian"}', 'family debian', false, 'DONE', NULL, 3, 1);
INSERT INTO public.audit_events VALUES (3, '2026-12-29 17:21:12.284', 'command line', NULL, 'ADMIN', NULL, 'replicate', '{"dryRun":false,"retry":false}', NULL, false, 'DONE', NULL, 6, 1);
INSERT INTO public.audit_events VALUES (4, '2026-12-29 17:21:32.284', 'command line', NULL, 'ADMIN', NULL, 'promoteVersion', '{"channel":"stable","family":"debian","version":"20261229.1"}', 'family debian, channel stable, version 20261229.1', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (5, '2026-12-29 17:21:53.284', 'command line', NULL, 'ADMIN', NULL, 'buildFamily', '{"family":"debian"}', 'family debian', false, 'DONE', NULL, 10, 1);
INSERT INTO public.audit_events VALUES (6, '2026-12-29 17:24:19.284', 'command line', NULL, 'ADMIN', NULL, 'replicate', '{"dryRun":false,"retry":false}', NULL, false, 'DONE', NULL, 13, 1);
INSERT INTO public.audit_events VALUES (7, '2026-12-29 17:24:34.284', 'command line', NULL, 'ADMIN', NULL, 'promoteVersion', '{"channel":"stable","family":"debian","version":"20261229.2"}', 'family debian, channel stable, version 20261229.2', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (8, '2026-12-29 17:24:56.097', 'command line', NULL, 'ADMIN', NULL, 'buildFamily', '{"family":"debian"}', 'family debian', false, 'DONE', NULL, 17, 1);
INSERT INTO public.audit_events VALUES (9, '2026-12-29 17:27:23.097', 'command line', NULL, 'ADMIN', NULL, 'replicate', '{"dryRun":false,"retry":false}', NULL, false, 'DONE', NULL, 20, 1);
INSERT INTO public.audit_events VALUES (10, '2026-12-29 17:27:38.097', 'command line', NULL, 'ADMIN', NULL, 'revokeVersion', '{"family":"debian","reason":"Vulnerable","version":"20261229.3"}', 'family debian, version 20261229.3', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (11, '2026-12-29 17:28:03.097', 'command line', NULL, 'ADMIN', NULL, 'createToken', '{"clusterIds":["lab"],"expiresAt":"2026-12-30T17:28:03.097Z","name":"ci","role":"OPERATOR"}', 'ci', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (12, '2026-12-29 17:28:03.097', 'command line', NULL, 'ADMIN', NULL, 'setReplicationPolicy', '{"clusterId":"lab","dryRun":false,"policy":{"reservePercent":5}}', 'cluster lab', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (13, '2026-12-29 17:28:03.097', 'command line', NULL, 'ADMIN', NULL, 'createClass', '{"clusterId":"lab","dryRun":false,"name":"Linux","roster":"Ada\nBen","source":"debian@stable"}', 'Linux, cluster lab', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (14, '2026-12-29 17:28:03.097', 'command line', NULL, 'ADMIN', NULL, 'deployClass', '{"dryRun":false,"id":"1","idempotencyKey":"deployment"}', 'class 1', false, 'DONE', NULL, 24, 1);
INSERT INTO public.audit_events VALUES (15, '2026-12-29 17:28:18.097', 'command line', NULL, 'ADMIN', NULL, 'acknowledgeProblem', '{"key":"lab/removals/IN_GRACE_PERIOD/90014"}', 'problem lab/removals/IN_GRACE_PERIOD/90014', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (16, '2026-12-29 17:28:18.097', 'command line', NULL, 'ADMIN', NULL, 'buildFamily', '{"family":"debian"}', 'family debian', false, 'DONE', NULL, 25, 1);


INSERT INTO public.changed_rows VALUES ('Feed', '865da6746a9b', NULL, '0');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '3', 'lab', '890');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '5', 'lab', '890');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '3', 'lab', '893');
INSERT INTO public.changed_rows VALUES ('Template', '1', 'lab', '747');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '1', 'lab', '747');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '2', 'lab', '747');
INSERT INTO public.changed_rows VALUES ('Template', '2', 'lab', '751');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '2', 'edge', '772');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '1', 'lab', '792');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '3', 'lab', '792');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '2', 'lab', '811');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '4', 'lab', '811');
INSERT INTO public.changed_rows VALUES ('Template', '3', 'lab', '812');
INSERT INTO public.changed_rows VALUES ('Template', '4', 'lab', '812');
INSERT INTO public.changed_rows VALUES ('Family', '1', NULL, '817');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '1', 'lab', '820');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '4', 'lab', '962');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '6', 'lab', '962');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '5', 'lab', '970');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '7', 'edge', '970');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '8', 'lab', '1097');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '4', 'lab', '997');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '5', 'edge', '1001');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '7', 'edge', '1030');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '6', 'lab', '1034');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '8', 'lab', '1097');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '7', 'lab', '1099');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '9', 'lab', '1099');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '9', 'lab', '1120');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '12', 'lab', '1324');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '17', 'lab', '1424');
INSERT INTO public.changed_rows VALUES ('Template', '9', 'lab', '1473');
INSERT INTO public.changed_rows VALUES ('Template', '16', 'lab', '1473');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '21', 'lab', '1651');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '26', 'lab', '1781');
INSERT INTO public.changed_rows VALUES ('Template', '20', 'lab', '1810');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '24', 'lab', '1840');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '23', 'lab', '1845');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '27', 'lab', '1855');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '26', 'lab', '1858');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '25', 'lab', '1867');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '24', 'lab', '1868');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '6', 'edge', '1101');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '10', 'edge', '1101');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '8', 'edge', '1121');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '10', 'lab', '1267');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '11', 'lab', '1274');
INSERT INTO public.changed_rows VALUES ('Template', '8', 'lab', '1473');
INSERT INTO public.changed_rows VALUES ('Template', '10', 'edge', '1613');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '23', 'lab', '1792');
INSERT INTO public.changed_rows VALUES ('Placements', 'lab', 'lab', '1937');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '29', 'lab', '1937');
INSERT INTO public.changed_rows VALUES ('Template', '23', 'lab', '1946');
INSERT INTO public.changed_rows VALUES ('Cluster', 'lab', 'lab', '1958');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '26', 'lab', '1964');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '9', 'lab', '1195');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '10', 'lab', '1198');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '12', 'lab', '1267');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '13', 'edge', '1274');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '24', 'edge', '1755');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '12', 'edge', '1316');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '14', 'lab', '1324');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '15', 'lab', '1419');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '13', 'edge', '1421');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '16', 'edge', '1421');
INSERT INTO public.changed_rows VALUES ('Template', '14', 'lab', '1473');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '16', 'lab', '1521');
INSERT INTO public.changed_rows VALUES ('Template', '15', 'edge', '1613');
INSERT INTO public.changed_rows VALUES ('Template', '12', 'lab', '1651');
INSERT INTO public.changed_rows VALUES ('Template', '13', 'edge', '1723');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '25', 'lab', '1757');
INSERT INTO public.changed_rows VALUES ('Placements', 'edge', 'edge', '1761');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '22', 'edge', '1765');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '28', 'lab', '1937');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '25', 'lab', '1940');
INSERT INTO public.changed_rows VALUES ('Cluster', 'edge', 'edge', '1956');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '11', 'lab', '1195');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '11', 'lab', '1327');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '16', 'lab', '1455');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '21', 'edge', '1682');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '20', 'lab', '1686');
INSERT INTO public.changed_rows VALUES ('Template', '11', 'lab', '1721');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '22', 'lab', '1757');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '21', 'lab', '1781');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '27', 'lab', '1840');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '28', 'lab', '1845');
INSERT INTO public.changed_rows VALUES ('Template', '21', 'lab', '1888');
INSERT INTO public.changed_rows VALUES ('Template', '22', 'lab', '1888');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '29', 'lab', '1954');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '30', 'lab', '1967');
INSERT INTO public.changed_rows VALUES ('Template', '5', 'lab', '1314');
INSERT INTO public.changed_rows VALUES ('Template', '6', 'lab', '1324');
INSERT INTO public.changed_rows VALUES ('Template', '7', 'edge', '1347');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '14', 'edge', '1352');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '13', 'lab', '1356');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '14', 'lab', '1419');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '15', 'lab', '1424');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '17', 'lab', '1524');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '17', 'lab', '1598');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '19', 'lab', '1598');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '18', 'lab', '1607');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '20', 'edge', '1607');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '19', 'edge', '1643');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '19', 'lab', '1651');
INSERT INTO public.changed_rows VALUES ('RevokedBuild', 'b4b120812b298e7c', NULL, '1696');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '22', 'edge', '1696');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '23', 'lab', '1696');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '20', 'edge', '1755');
INSERT INTO public.changed_rows VALUES ('Template', '19', 'edge', '1755');
INSERT INTO public.changed_rows VALUES ('Template', '18', 'lab', '1757');
INSERT INTO public.changed_rows VALUES ('Family', '2', NULL, '1948');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '15', 'edge', '1451');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '18', 'lab', '1521');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '18', 'lab', '1654');
INSERT INTO public.changed_rows VALUES ('Template', '17', 'lab', '1721');


INSERT INTO public.channel_moves VALUES (1, 1, 'latest', '2026-12-29 17:18:39.284', NULL, NULL, NULL, '3', NULL, NULL);
INSERT INTO public.channel_moves VALUES (2, 2, 'latest', '2026-12-29 17:21:00.265', NULL, NULL, NULL, '20261229.1', NULL, NULL);
INSERT INTO public.channel_moves VALUES (3, 2, 'stable', '2026-12-29 17:21:33.284', 'command line', NULL, NULL, '20261229.1', NULL, '16909');
INSERT INTO public.channel_moves VALUES (4, 2, 'latest', '2026-12-29 17:24:04.097', NULL, '20261229.1', NULL, '20261229.2', NULL, NULL);
INSERT INTO public.channel_moves VALUES (5, 2, 'stable', '2026-12-29 17:24:36.097', 'command line', '20261229.1', '{"accepted":["8b7d8379e498d2d4"],"excluded":[],"machines":{"8b7d8379e498d2d4":"7747555f37330447"}}', '20261229.2', NULL, '16909');
INSERT INTO public.channel_moves VALUES (6, 2, 'latest', '2026-12-29 17:27:09.611', NULL, '20261229.2', NULL, '20261229.3', NULL, NULL);
INSERT INTO public.channel_moves VALUES (7, 2, 'latest', '2026-12-29 17:27:38.097', NULL, '20261229.3', NULL, '20261229.2', NULL, NULL);


INSERT INTO public.class_machines VALUES (2, 1, 'lab', 'STUDENT', 'PRESENT', 2, 10004, 'lab2', 'Linux-Ben', 'Ben', NULL, 10000, 1, true, NULL, 10004, NULL, NULL, '2026-12-29 17:18:42.528', NULL, '2026-12-29 17:28:05.652');
INSERT INTO public.class_machines VALUES (1, 1, 'lab', 'STUDENT', 'PRESENT', 1, 10003, 'lab1', 'Linux-Ada', 'Ada', NULL, 10001, 1, true, NULL, 10003, NULL, NULL, '2026-12-29 17:18:42.528', NULL, '2026-12-29 17:28:06.055');
INSERT INTO public.class_machines VALUES (3, 1, 'lab', 'TEACHER', 'PRESENT', NULL, 10002, 'lab1', 'Linux-teacher', NULL, NULL, NULL, 1, true, NULL, NULL, NULL, NULL, '2026-12-29 17:18:42.875', NULL, '2026-12-29 17:28:07.517');


INSERT INTO public.classes VALUES (1, 'Linux', NULL, NULL, NULL, NULL, NULL, NULL, false, 'lab', 90008, 'debian-20261229.2', '0d3fbce6aaac9ee8', NULL, NULL, '', 10000, 10099, '<class>-<student>', '', '{"students":2,"teacherMachine":true,"start":false,"allowFullClones":false,"teacherOnly":false}', 'READY', 1, false, '2026-12-29 17:18:42.525', '2026-12-29 17:18:43.437', 'uuw1qtysas73trd0qq6o');


INSERT INTO public.clusters VALUES ('edge', 'edge', '127.0.2.1', 8006, true, 'edge', '9.2.11', true, NULL, NULL, NULL, '{}', '[]', '{"90000":90016}', false, NULL, NULL, 'ONLINE', '2026-12-29 17:18:19.284', '2026-12-29 17:27:42.368', '2026-12-29 17:27:42.373', NULL, NULL, NULL, '{"edge1": {"used": 2863311530, "seenAt": "2026-12-29T17:27:42.368Z"}, "edge1/data": {"total": 1099511627776, "seenAt": "2026-12-29T17:27:42.368Z", "available": 1098437885952}, "edge1/local": {"total": 107374182400, "seenAt": "2026-12-29T17:27:42.368Z", "available": 107374182400}}', '2026-12-29 17:18:19.864', '2026-12-29 17:18:44.893', NULL, NULL, NULL, NULL, '[]', '["debian-latest","debian-stable"]', 300, false);
INSERT INTO public.clusters VALUES ('lab', 'lab', '127.0.1.1', 8006, true, 'lab', '9.2.11', true, NULL, NULL, NULL, '{}', '[]', '{"10000":10001,"90000":90021}', false, NULL, NULL, 'ONLINE', '2026-12-29 17:18:19.284', '2026-12-29 17:29:32.515', '2026-12-29 17:29:32.515', NULL, NULL, NULL, '{"lab1": {"used": 2863311530, "seenAt": "2026-12-29T17:29:32.515Z"}, "lab2": {"used": 2863311530, "seenAt": "2026-12-29T17:29:32.515Z"}, "lab1/data": {"total": 1099511627776, "seenAt": "2026-12-29T17:29:32.515Z", "available": 1097154428928}, "lab2/data": {"total": 1099511627776, "seenAt": "2026-12-29T17:29:32.515Z", "available": 1098228170752}, "lab1/local": {"total": 107374182400, "seenAt": "2026-12-29T17:29:32.515Z", "available": 107374182400}, "lab2/local": {"total": 107374182400, "seenAt": "2026-12-29T17:29:32.515Z", "available": 107374182400}}', '2026-12-29 17:18:19.864', '2026-12-29 17:18:44.912', NULL, NULL, NULL, NULL, '[]', '["debian-latest","debian-stable"]', 300, false);


INSERT INTO public.families VALUES (1, 'alpine', '{"name":"alpine","originals":{"names":["alpine-*"],"tags":[],"pools":[],"vmids":[]},"version":{"from":"NAME","pattern":"alpine-(?<version>.+)","order":"NUMBER"},"latestAfterMinutes":0,"channels":"none","keep":{},"aliases":{},"removeOriginals":false,"graceDays":30}', true, false, 0, '[]', '2026-12-29 17:18:19.938', '2026-12-29 17:18:19.938');
INSERT INTO public.families VALUES (2, 'debian', '{"name":"debian","source":{"cluster":"lab","image":"debian-13","mirror":"http://127.0.0.1:45975","diskGiB":4,"options":{"ciuser":"admin"},"packages":[],"bootTest":true,"timeoutMinutes":20},"latestAfterMinutes":0,"channels":"none","keep":{"versions":5},"aliases":{"latest":"debian-latest","stable":"debian-stable"},"removeOriginals":true,"graceDays":30}', false, false, 1000000, '[]', '2026-12-29 17:18:23.623', '2026-12-29 17:18:23.623');


INSERT INTO public.family_channels VALUES (1, 1, 'latest', 1, '2026-12-29 17:18:39.284');
INSERT INTO public.family_channels VALUES (3, 2, 'stable', 3, '2026-12-29 17:24:36.097');
INSERT INTO public.family_channels VALUES (2, 2, 'latest', 3, '2026-12-29 17:27:38.097');


INSERT INTO public.family_versions VALUES (1, 1, '3', '{"accepted":["878ba5caa05543c8"],"excluded":[]}', '2026-12-29 17:18:19.284', '2026-12-29 17:18:39.284', NULL, NULL, false, NULL, false, NULL, NULL);
INSERT INTO public.family_versions VALUES (2, 2, '20261229.1', '{"accepted":["8b7d8379e498d2d4"],"excluded":[],"machines":{"8b7d8379e498d2d4":"7747555f37330447"}}', '2026-12-29 17:20:05.502', '2026-12-29 17:21:00.265', NULL, '926df94610f518f6', false, NULL, false, NULL, NULL);
INSERT INTO public.family_versions VALUES (3, 2, '20261229.2', '{"accepted":["0d3fbce6aaac9ee8"],"excluded":[],"machines":{"0d3fbce6aaac9ee8":"df957ebee2824f4f"}}', '2026-12-29 17:23:07.097', '2026-12-29 17:24:04.097', NULL, '926df94610f518f6', false, NULL, false, NULL, NULL);
INSERT INTO public.family_versions VALUES (4, 2, '20261229.3', '{"accepted":["b4b120812b298e7c"],"excluded":[],"machines":{"b4b120812b298e7c":"5a85fb29c2499c46"}}', '2026-12-29 17:26:11.278', '2026-12-29 17:27:09.611', '2026-12-29 17:27:38.097', '926df94610f518f6', true, '2026-12-29 17:27:38.097', false, 'Vulnerable', 'command line');
INSERT INTO public.family_versions VALUES (5, 2, '20261229.4', '{"accepted":["acb42304d7765f3b"],"excluded":[],"machines":{"acb42304d7765f3b":"c636e2330eebc4d3"}}', '2026-12-29 17:29:32.515', NULL, NULL, '926df94610f518f6', false, NULL, false, NULL, NULL);


INSERT INTO public.hub_events VALUES (1, '2026-12-29 17:18:19.284', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 3 of alpine was discovered', 'alpine', '3', NULL, NULL);
INSERT INTO public.hub_events VALUES (2, '2026-12-29 17:18:39.284', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 3 of alpine is ready', 'alpine', '3', NULL, NULL);
INSERT INTO public.hub_events VALUES (3, '2026-12-29 17:18:39.284', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'alpine@latest now points to 3', 'alpine', '3', 'latest', NULL);
INSERT INTO public.hub_events VALUES (4, '2026-12-29 17:18:39.284', 'RUN_FINISHED', 'lab', 1, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (5, '2026-12-29 17:20:05.502', 'RUN_FINISHED', 'lab', 3, 'SUCCEEDED', NULL, NULL, 'debian', NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (6, '2026-12-29 17:20:05.502', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 20261229.1 of debian was discovered', 'debian', '20261229.1', NULL, NULL);
INSERT INTO public.hub_events VALUES (7, '2026-12-29 17:21:00.265', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 20261229.1 of debian is ready', 'debian', '20261229.1', NULL, NULL);
INSERT INTO public.hub_events VALUES (8, '2026-12-29 17:21:00.265', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@latest now points to 20261229.1', 'debian', '20261229.1', 'latest', NULL);
INSERT INTO public.hub_events VALUES (9, '2026-12-29 17:21:00.265', 'RUN_FINISHED', 'lab', 4, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (10, '2026-12-29 17:21:17.284', 'RUN_FINISHED', 'edge', 7, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (11, '2026-12-29 17:21:17.284', 'RUN_FINISHED', 'lab', 6, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (12, '2026-12-29 17:21:33.284', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@stable was moved to 20261229.1 by command line', 'debian', '20261229.1', 'stable', NULL);
INSERT INTO public.hub_events VALUES (13, '2026-12-29 17:21:38.284', 'RUN_FINISHED', 'lab', 9, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (14, '2026-12-29 17:21:38.284', 'RUN_FINISHED', 'edge', 8, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (15, '2026-12-29 17:23:07.097', 'RUN_FINISHED', 'lab', 10, 'SUCCEEDED', NULL, NULL, 'debian', NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (16, '2026-12-29 17:23:07.097', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 20261229.2 of debian was discovered', 'debian', '20261229.2', NULL, NULL);
INSERT INTO public.hub_events VALUES (17, '2026-12-29 17:24:04.097', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 20261229.2 of debian is ready', 'debian', '20261229.2', NULL, NULL);
INSERT INTO public.hub_events VALUES (18, '2026-12-29 17:24:04.097', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@latest now points to 20261229.2', 'debian', '20261229.2', 'latest', NULL);
INSERT INTO public.hub_events VALUES (19, '2026-12-29 17:24:07.097', 'RUN_FINISHED', 'lab', 11, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (20, '2026-12-29 17:24:20.097', 'RUN_FINISHED', 'edge', 14, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (21, '2026-12-29 17:24:20.097', 'RUN_FINISHED', 'lab', 13, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (22, '2026-12-29 17:24:36.097', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@stable was moved to 20261229.2 by command line', 'debian', '20261229.2', 'stable', NULL);
INSERT INTO public.hub_events VALUES (23, '2026-12-29 17:24:44.097', 'RUN_FINISHED', 'edge', 15, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (24, '2026-12-29 17:24:44.097', 'RUN_FINISHED', 'lab', 16, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (25, '2026-12-29 17:26:11.278', 'RUN_FINISHED', 'lab', 17, 'SUCCEEDED', NULL, NULL, 'debian', NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (26, '2026-12-29 17:26:11.278', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 20261229.3 of debian was discovered', 'debian', '20261229.3', NULL, NULL);
INSERT INTO public.hub_events VALUES (27, '2026-12-29 17:27:09.611', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 20261229.3 of debian is ready', 'debian', '20261229.3', NULL, NULL);
INSERT INTO public.hub_events VALUES (28, '2026-12-29 17:27:09.611', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@latest now points to 20261229.3', 'debian', '20261229.3', 'latest', NULL);
INSERT INTO public.hub_events VALUES (29, '2026-12-29 17:27:11.579', 'RUN_FINISHED', 'lab', 18, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (30, '2026-12-29 17:27:24.284', 'RUN_FINISHED', 'edge', 21, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (31, '2026-12-29 17:27:24.284', 'RUN_FINISHED', 'lab', 20, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (32, '2026-12-29 17:27:38.097', 'VERSION_REVOKED', NULL, NULL, NULL, NULL, 'Version 20261229.3 of debian was revoked by command line: Vulnerable', 'debian', '20261229.3', NULL, NULL);
INSERT INTO public.hub_events VALUES (33, '2026-12-29 17:27:38.097', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@latest now points to 20261229.2', 'debian', '20261229.2', 'latest', NULL);
INSERT INTO public.hub_events VALUES (34, '2026-12-29 17:27:42.89', 'RUN_FINISHED', 'edge', 22, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (35, '2026-12-29 17:27:48.297', 'RUN_FINISHED', 'lab', 23, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (36, '2026-12-29 17:28:07.517', 'RUN_FINISHED', 'lab', 24, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (37, '2026-12-29 17:29:32.515', 'RUN_FINISHED', 'lab', 25, 'SUCCEEDED', NULL, NULL, 'debian', NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (38, '2026-12-29 17:29:32.515', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 20261229.4 of debian was discovered', 'debian', '20261229.4', NULL, NULL);


INSERT INTO public.idempotent_results VALUES ('replication/class-1-after-0', 'submit', '3db1bb60101e37d8b44cc621dce2985296bef294db0feb309ced2ca100a9969e', '[24]', '2026-12-29 17:28:03.097');


INSERT INTO public.image_builds VALUES (1, 'o5xnpwb8nw2h27gg44c5', 'debian', '20261229.1', 'lab', 3, 'SUCCEEDED', 'debian-13', 'http://127.0.0.1:45975/trixie/20261101-2537/debian-13-genericcloud-amd64-20261101-2537.qcow2', 'sha512:829fa48e22c2c70cc3a23b3768e97962060ab8c96670687825f442f92b6b99dfa11cc892d3984acc7fe6c7ec1444738d77b33e8a28949a4a419fd7322a731585', '20261101-2537', '2026-11-01 00:00:00', 'CHECKSUM', NULL, NULL, '0ffd3748a0e11a67', 'PASSED', '8b7d8379e498d2d4', '{"imageFile":"template-hub-debian-d7322a731585.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}', '{"vm":{"vmid":90002,"identity":"12056823d96d0ece","volume":"data:90002/vm-90002-disk-0.qcow2"},"clone":{"vmid":90003,"identity":"baa90055e30f01ce","startedAt":1798564743207},"hasPassedTest":true}', NULL, NULL, '2026-12-29 17:18:56.284', '2026-12-29 17:20:05.502');
INSERT INTO public.image_builds VALUES (3, 'xhvqqs7hq7uzvr4sdggt', 'debian', '20261229.3', 'lab', 17, 'SUCCEEDED', 'debian-13', 'http://127.0.0.1:45975/trixie/20261103-2537/debian-13-genericcloud-amd64-20261103-2537.qcow2', 'sha512:dfecb06ad1968aaf957a17894a9993a5c63e2df7f80859bc8597745b65d227d5b04f1d8993d00bb2e7e8dd6a813496b87806de525b5c8e2098794eb9a27489e4', '20261103-2537', '2026-11-03 00:00:00', 'CHECKSUM', NULL, NULL, '0ffd3748a0e11a67', 'PASSED', 'b4b120812b298e7c', '{"imageFile":"template-hub-debian-4eb9a27489e4.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}', '{"vm":{"vmid":90014,"identity":"95e4555a445aca71","volume":"data:90014/vm-90014-disk-0.qcow2"},"clone":{"vmid":90015,"identity":"2416829341ba656e","startedAt":1798565108997},"hasPassedTest":true}', NULL, NULL, '2026-12-29 17:25:02.097', '2026-12-29 17:26:11.278');
INSERT INTO public.image_builds VALUES (4, '59mhq0jd8x4140p440w6', 'debian', '20261229.4', 'lab', 25, 'SUCCEEDED', 'debian-13', 'http://127.0.0.1:45975/trixie/20261104-2537/debian-13-genericcloud-amd64-20261104-2537.qcow2', 'sha512:6c07622d66054ea1e9a11e887610a145deff790f7f19146c1bbf33979c585be5dd63aa2bb317566029740ba7254ee9a6bfdb08e5c30fb8a1edca3b7a562f399e', '20261104-2537', '2026-11-04 00:00:00', 'CHECKSUM', NULL, NULL, '0ffd3748a0e11a67', 'PASSED', 'acb42304d7765f3b', '{"imageFile":"template-hub-debian-3b7a562f399e.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}', '{"vm":{"vmid":90019,"identity":"b9be656c00b6b279","volume":"data:90019/vm-90019-disk-0.qcow2"},"clone":{"vmid":90020,"identity":"f160a3c130bfc068","startedAt":1798565310287},"hasPassedTest":true}', NULL, NULL, '2026-12-29 17:28:23.284', '2026-12-29 17:29:32.515');
INSERT INTO public.image_builds VALUES (2, 'iq6ist9zae2ul55e4z6s', 'debian', '20261229.2', 'lab', 10, 'SUCCEEDED', 'debian-13', 'http://127.0.0.1:45975/trixie/20261102-2537/debian-13-genericcloud-amd64-20261102-2537.qcow2', 'sha512:94377b774af3c6d4b7a88698004ebf32479e9c53e633418c07726dcdee6cac30e5bb6fbd793f4debf19fa820940693e51a5bace6f085afd85ee5a5c621980e12', '20261102-2537', '2026-11-02 00:00:00', 'CHECKSUM', NULL, NULL, '0ffd3748a0e11a67', 'PASSED', '0d3fbce6aaac9ee8', '{"imageFile":"template-hub-debian-a5c621980e12.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}', '{"vm":{"vmid":90008,"identity":"ca251301f793d152","volume":"data:90008/vm-90008-disk-0.qcow2"},"clone":{"vmid":90009,"identity":"9c13b827c5e7f502","startedAt":1798564925213},"hasPassedTest":true}', NULL, NULL, '2026-12-29 17:21:57.284', '2026-12-29 17:23:07.097');


INSERT INTO public.leases VALUES ('families', '', 21, '1970-01-01 00:00:00');
INSERT INTO public.leases VALUES ('replication/lab', 'vm/20310/9wvqy2j4fq9jj840eovh/4d023de0016d', 17, '2026-12-29 17:29:57.515');
INSERT INTO public.leases VALUES ('tags/edge', 'vm/20310/9wvqy2j4fq9jj840eovh/4d023de0016d', 7, '1970-01-01 00:00:00');
INSERT INTO public.leases VALUES ('replication/edge', 'vm/20310/9wvqy2j4fq9jj840eovh/4d023de0016d', 10, '1970-01-01 00:00:00');
INSERT INTO public.leases VALUES ('tags/lab', 'vm/20310/9wvqy2j4fq9jj840eovh/4d023de0016d', 8, '1970-01-01 00:00:00');


INSERT INTO public.link_states VALUES ('lab', 'edge', '{"paused":false,"templates":{"include":{"names":["debian*"],"tags":[],"pools":[],"vmids":[]},"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"storage":{},"bridge":{},"concurrency":2,"quietHours":[],"timezone":"UTC","outdated":"replace"}', NULL, NULL, NULL);


INSERT INTO public.nodes VALUES (3, 'edge', 'edge1', 'ONLINE', '9.2.11', 8, 34359738368, 4, NULL, NULL);
INSERT INTO public.nodes VALUES (2, 'lab', 'lab2', 'ONLINE', '9.2.11', 8, 34359738368, 7, NULL, NULL);
INSERT INTO public.nodes VALUES (1, 'lab', 'lab1', 'ONLINE', '9.2.11', 8, 34359738368, 11, NULL, NULL);


INSERT INTO public.pending_original_removals VALUES (17, 'debian-20261229.3', 'b4b120812b298e7c', '2026-12-29 17:27:38.097');


INSERT INTO public.pending_removals VALUES ('lab', 90014, 'debian-20261229.3-revoked-90014', 'lab1', 'RETIRED_ORIGINAL', '["RETIRED_ORIGINAL",17,"b4b120812b298e7c","16909",[4,"2026-12-29T17:27:38.097Z","926df94610f518f6"]]', NULL, true, false, 'IN_GRACE_PERIOD', 'Original template 90014 will be removed on 2027-01-28 because family debian has retired version 20261229.3. To keep the template, point a channel to 20261229.3, after undoing any revocation.');


INSERT INTO public.problem_records VALUES ('lab/removals/IN_GRACE_PERIOD/90014', 'lab', '2026-12-29 17:27:42.097', 'INFO', 'lab1', '{"kind":"PENDING","code":"IN_GRACE_PERIOD","subject":"removals","vmid":90014,"title":"Removal pending","message":"debian-20261229.3-revoked-90014 (90014) on lab1 has not been removed yet: Original template 90014 will be removed on 2027-01-28 because family debian has retired version 20261229.3. To keep the template, point a channel to 20261229.3, after undoing any revocation.","commands":[]}', false, NULL, true, NULL, false);
INSERT INTO public.problem_records VALUES ('lab/replicas/REPLICA_MISSING/90019', 'lab', '2026-12-29 17:29:32.515', 'INFO', 'lab2', '{"kind":"PENDING","code":"REPLICA_MISSING","subject":"replicas","vmid":90019,"title":"Copy missing","message":"debian-20261229.4 (90019): The node has no replica.","commands":["template-hub replicate run --cluster lab --vmid 90019"]}', false, NULL, false, NULL, false);


INSERT INTO public.recovery_states VALUES ('lab', '16909', '[]');
INSERT INTO public.recovery_states VALUES ('edge', '16909', '[]');


INSERT INTO public.replication_policies VALUES ('lab', '{"paused":false,"mode":"ALL_NODES","templates":{"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"nodes":{"exclude":[]},"storage":{},"namePattern":"<name>-replica","limits":{"perSource":1,"perTarget":1,"perStorage":2},"quietHours":[],"timezone":"UTC","sharedStorage":"replicate","fullCloneOnly":"skip","copyFrom":"any","reservePercent":5,"sameName":"merge","outdated":"replace","orphans":"keep"}', '2026-12-29 17:28:03.097');


INSERT INTO public.replication_runs VALUES (2, 'REPLICATION', 'edge', 'BOOT', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:18:19.284', '2026-12-29 17:18:19.284', '2026-12-29 17:18:19.284', '2026-12-29 17:18:22.264');
INSERT INTO public.replication_runs VALUES (22, 'REPLICATION', 'edge', 'TIMER', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 1, 1, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:27:38.097', '2026-12-29 17:27:38.097', '2026-12-29 17:27:42.89', '2026-12-29 17:18:41.751');
INSERT INTO public.replication_runs VALUES (19, 'REPLICATION', 'edge', 'TIMER', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:27:09.611', '2026-12-29 17:27:09.611', '2026-12-29 17:27:11.278', '2026-12-29 17:18:39.306');
INSERT INTO public.replication_runs VALUES (26, 'REPLICATION', 'lab', 'TIMER', 'RUNNING', NULL, '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 0, 0, 8589934592, 2147483648, 0, NULL, '2026-12-29 17:29:35.282', NULL, NULL, NULL, '2026-12-29 17:29:32.515', '2026-12-29 17:29:32.515', NULL, '2026-12-29 17:18:45.016');
INSERT INTO public.replication_runs VALUES (24, 'CLASS_DEPLOY', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"students":2,"allowFullClones":false,"teacherMachine":true,"teacherOnly":false,"idempotencyKey":"5e7a6e5cfc00744abe677e906caaa7d4f9cc91b756816201d3f1af0e3165db57","token":"pqkqtfmmgjnga2w1pkgk"}', 1, NULL, NULL, 5, 5, 0, 12884901888, 12884901888, 0, NULL, '2026-12-29 17:28:06.665', NULL, NULL, NULL, '2026-12-29 17:28:03.097', '2026-12-29 17:28:03.097', '2026-12-29 17:28:07.517', '2026-12-29 17:18:43.423');
INSERT INTO public.replication_runs VALUES (9, 'REPLICATION', 'lab', 'TIMER', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 2, 0, 8589934592, 8589934592, 0, NULL, '2026-12-29 17:21:37.306', NULL, NULL, NULL, '2026-12-29 17:21:33.284', '2026-12-29 17:21:33.284', '2026-12-29 17:21:38.284', '2026-12-29 17:18:29.557');
INSERT INTO public.replication_runs VALUES (8, 'REPLICATION', 'edge', 'TIMER', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 1, 1, 0, 4294967296, 4294967296, 0, NULL, '2026-12-29 17:21:37.383', NULL, NULL, NULL, '2026-12-29 17:21:33.284', '2026-12-29 17:21:33.284', '2026-12-29 17:21:38.284', '2026-12-29 17:18:29.558');
INSERT INTO public.replication_runs VALUES (4, 'REPLICATION', 'lab', 'TIMER', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 2, 0, 8589934592, 8589934592, 0, NULL, '2026-12-29 17:20:55.416', NULL, NULL, NULL, '2026-12-29 17:20:05.502', '2026-12-29 17:20:05.502', '2026-12-29 17:21:00.265', '2026-12-29 17:18:26.82');
INSERT INTO public.replication_runs VALUES (5, 'REPLICATION', 'edge', 'TIMER', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:21:00.265', '2026-12-29 17:21:00.265', '2026-12-29 17:21:00.265', '2026-12-29 17:18:26.872');
INSERT INTO public.replication_runs VALUES (1, 'REPLICATION', 'lab', 'BOOT', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 2, 0, 2147483648, 2147483648, 0, NULL, '2026-12-29 17:18:37.06', NULL, NULL, NULL, '2026-12-29 17:18:19.284', '2026-12-29 17:18:19.284', '2026-12-29 17:18:39.284', '2026-12-29 17:18:23.447');
INSERT INTO public.replication_runs VALUES (3, 'BUILD', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"sourceHash":"7ab422cc173527b9","force":false,"retry":false,"isAdmin":true}', NULL, 'debian', NULL, 1, 1, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:18:52.284', '2026-12-29 17:18:54.284', '2026-12-29 17:20:05.502', '2026-12-29 17:18:24.94');
INSERT INTO public.replication_runs VALUES (10, 'BUILD', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"sourceHash":"7ab422cc173527b9","force":false,"retry":false,"isAdmin":true}', NULL, 'debian', NULL, 1, 1, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:21:54.284', '2026-12-29 17:21:55.284', '2026-12-29 17:23:07.097', '2026-12-29 17:18:30.398');
INSERT INTO public.replication_runs VALUES (7, 'REPLICATION', 'edge', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:21:12.284', '2026-12-29 17:21:14.284', '2026-12-29 17:21:17.284', '2026-12-29 17:18:27.56');
INSERT INTO public.replication_runs VALUES (6, 'REPLICATION', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:21:12.284', '2026-12-29 17:21:14.284', '2026-12-29 17:21:17.284', '2026-12-29 17:18:27.628');
INSERT INTO public.replication_runs VALUES (12, 'REPLICATION', 'edge', 'TIMER', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:24:04.097', '2026-12-29 17:24:04.097', '2026-12-29 17:24:06.097', '2026-12-29 17:18:32.658');
INSERT INTO public.replication_runs VALUES (18, 'REPLICATION', 'lab', 'TIMER', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 3, 3, 0, 8589934592, 8589934592, 0, NULL, '2026-12-29 17:27:03.954', NULL, NULL, NULL, '2026-12-29 17:26:11.278', '2026-12-29 17:26:11.278', '2026-12-29 17:27:11.579', '2026-12-29 17:18:39.788');
INSERT INTO public.replication_runs VALUES (11, 'REPLICATION', 'lab', 'TIMER', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 3, 3, 0, 8589934592, 8589934592, 0, NULL, '2026-12-29 17:24:00.147', NULL, NULL, NULL, '2026-12-29 17:23:07.097', '2026-12-29 17:23:07.097', '2026-12-29 17:24:07.097', '2026-12-29 17:18:33.384');
INSERT INTO public.replication_runs VALUES (15, 'REPLICATION', 'edge', 'TIMER', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 1, 1, 0, 4294967296, 4294967296, 0, NULL, '2026-12-29 17:24:43.2', NULL, NULL, NULL, '2026-12-29 17:24:38.097', '2026-12-29 17:24:38.097', '2026-12-29 17:24:44.097', '2026-12-29 17:18:35.976');
INSERT INTO public.replication_runs VALUES (14, 'REPLICATION', 'edge', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:24:19.284', '2026-12-29 17:24:19.284', '2026-12-29 17:24:20.097', '2026-12-29 17:18:33.862');
INSERT INTO public.replication_runs VALUES (13, 'REPLICATION', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:24:19.284', '2026-12-29 17:24:19.284', '2026-12-29 17:24:20.097', '2026-12-29 17:18:33.95');
INSERT INTO public.replication_runs VALUES (16, 'REPLICATION', 'lab', 'TIMER', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 2, 0, 8589934592, 8589934592, 0, NULL, '2026-12-29 17:24:42.374', NULL, NULL, NULL, '2026-12-29 17:24:38.097', '2026-12-29 17:24:38.097', '2026-12-29 17:24:44.097', '2026-12-29 17:18:36.016');
INSERT INTO public.replication_runs VALUES (17, 'BUILD', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"sourceHash":"7ab422cc173527b9","force":false,"retry":false,"isAdmin":true}', NULL, 'debian', NULL, 1, 1, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:24:58.097', '2026-12-29 17:25:00.097', '2026-12-29 17:26:11.278', '2026-12-29 17:18:37.037');
INSERT INTO public.replication_runs VALUES (21, 'REPLICATION', 'edge', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:27:23.097', '2026-12-29 17:27:23.097', '2026-12-29 17:27:24.284', '2026-12-29 17:18:40.28');
INSERT INTO public.replication_runs VALUES (20, 'REPLICATION', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:27:23.097', '2026-12-29 17:27:23.097', '2026-12-29 17:27:24.284', '2026-12-29 17:18:40.352');
INSERT INTO public.replication_runs VALUES (23, 'REPLICATION', 'lab', 'TIMER', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 2, 0, 4294967296, 4294967296, 0, NULL, '2026-12-29 17:27:43.385', NULL, NULL, NULL, '2026-12-29 17:27:38.097', '2026-12-29 17:27:38.097', '2026-12-29 17:27:48.297', '2026-12-29 17:18:42.268');
INSERT INTO public.replication_runs VALUES (25, 'BUILD', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"sourceHash":"7ab422cc173527b9","force":false,"retry":false,"isAdmin":true}', NULL, 'debian', NULL, 1, 1, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:28:19.284', '2026-12-29 17:28:21.284', '2026-12-29 17:29:32.515', '2026-12-29 17:18:44.345');


INSERT INTO public.replication_steps VALUES (1, 1, 'lab', 'REPLICA', 'QEMU', 'DONE', 9000, 'lab1', '89a42549ad822e94', 9000, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'router-replica', 90000, NULL, NULL, NULL, NULL, '74anuswtlmtax5tre025', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":9000}]}],"content":"4375fef20c26e97f"},"prepared":true,"made":"61274878b7e01c46 router-replica-incomplete-90000","identity":"1ba537daf843ad3c","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":1073741824},"avoid":[],"result":{"generation":"61274878b7e01c46","configDigest":"d11a7b260f1e359a55c713eef83652263f5b2471"}}', '{"template":"ed37085ab8919015","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"fb1fd0ec7dbd3c8a","room":1099301912576}', NULL, 0, NULL, 1073741824, 1073741824, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:18:22.497', '2026-12-29 17:18:19.284', '2026-12-29 17:18:28.134', '2026-12-29 17:18:22.837', NULL);
INSERT INTO public.replication_steps VALUES (3, 3, 'lab', 'BUILD', 'QEMU', 'DONE', 0, NULL, NULL, NULL, NULL, 'lab1', 'data', 'IMPORT', 'debian-20261229.1', 90002, NULL, NULL, NULL, NULL, 'o5xnpwb8nw2h27gg44c5', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}', NULL, NULL, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:18:23.983', '2026-12-29 17:18:56.284', '2026-12-29 17:20:05.502', '2026-12-29 17:18:24.896', NULL);
INSERT INTO public.replication_steps VALUES (10, 11, 'lab', 'REPLICA', 'QEMU', 'DONE', 90008, 'lab1', '0d3fbce6aaac9ee8', 90008, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'debian-20261229.2-replica', 90011, NULL, NULL, NULL, NULL, 'f5129l6upz0tii37qsvm', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"e75e61882c6756ce debian-20261229.2-replica-incomplete-90011","identity":"43b60dff79f6c52e","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"e75e61882c6756ce","configDigest":"b7d90ba18a992d37de3bac8eaaa96e0b854a9b4d"}}', '{"template":"1750d3307b2b8b77","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"fcb091baf4834b09","room":1098496606208}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:18:31.069', '2026-12-29 17:23:14.284', '2026-12-29 17:24:00.42', '2026-12-29 17:18:31.826', NULL);
INSERT INTO public.replication_steps VALUES (11, 11, 'lab', 'TRANSFER', 'QEMU', 'DONE', 90008, 'lab1', '0d3fbce6aaac9ee8', 90008, 'lab1', 'lab1', NULL, 'REMOTE_MIGRATE', 'debian-20261229.2', NULL, 'edge', 'edge1', 90009, 'UPID:edge1:00000418:0005F063:6B33EC7F:qmtunnel:90009:hub@pve!link:', 'l9nycfjnvdzeh1xgxnz3', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","basis":"86f673511e47ab0f","concurrency":2}},"prepared":true,"made":"7d52a0c8c9248e37 debian-20261229.2-incomplete-90009","identity":"95315ee857bfc9f3","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[90009],"result":{"generation":"d6b7bff0bc8352a2","configDigest":"e5f81077af4fa4822ac33d562043903d687dbf84"}}', NULL, NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:18:31.069', '2026-12-29 17:23:09.284', '2026-12-29 17:24:04.097', '2026-12-29 17:18:31.952', NULL);
INSERT INTO public.replication_steps VALUES (16, 17, 'lab', 'BUILD', 'QEMU', 'DONE', 0, NULL, NULL, NULL, NULL, 'lab1', 'data', 'IMPORT', 'debian-20261229.3', 90014, NULL, NULL, NULL, NULL, 'xhvqqs7hq7uzvr4sdggt', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}', NULL, NULL, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:18:36.369', '2026-12-29 17:25:02.097', '2026-12-29 17:26:11.278', '2026-12-29 17:18:37.012', NULL);
INSERT INTO public.replication_steps VALUES (26, 24, 'lab', 'CLASS_STUDENT', 'QEMU', 'DONE', 10001, 'lab1', 'b03797619d3874a9', NULL, 'lab1', 'lab1', NULL, 'LINKED_CLONE', 'Linux-Ada', 10003, NULL, NULL, NULL, NULL, '0ywhb8j4rxsy42ak21ja', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"vmid":10003,"student":1,"storages":["lab1/data"],"after":[],"sourceStep":"z2mtt205xb1xjzs7dwnr"},"prepared":true,"made":"8744e6d07bc6d1d3 Linux-Ada","machine":"5ba318a633f42449","avoid":[]}', NULL, NULL, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:18:42.865', '2026-12-29 17:28:05.416', '2026-12-29 17:28:06.055', '2026-12-29 17:18:43.339', NULL);
INSERT INTO public.replication_steps VALUES (25, 24, 'lab', 'CLASS_TEACHER', 'QEMU', 'DONE', 90008, 'lab1', '0d3fbce6aaac9ee8', NULL, 'lab1', 'lab1', NULL, 'FULL_CLONE', 'Linux-teacher', 10002, NULL, NULL, NULL, NULL, '4yocxmkyrlu9vapkwumk', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"storages":["lab1/data"],"after":[]},"prepared":true,"made":"17d52cb7d5db2ad4 Linux-teacher","machine":"cb17955788b76314","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}', NULL, NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:18:42.865', '2026-12-29 17:28:05.416', '2026-12-29 17:28:07.517', '2026-12-29 17:18:43.409', NULL);
INSERT INTO public.replication_steps VALUES (27, 24, 'lab', 'CLASS_STUDENT', 'QEMU', 'DONE', 10000, 'lab2', '4b5132c0c81b4a40', NULL, 'lab2', 'lab2', NULL, 'LINKED_CLONE', 'Linux-Ben', 10004, NULL, NULL, NULL, NULL, 'esu457kowq2x2gu3lop7', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"vmid":10004,"student":2,"storages":["lab2/data"],"after":[],"sourceStep":"cuan93ob3l2yx8v4xc6r"},"prepared":true,"made":"1a5a2a8e962ccd66 Linux-Ben","machine":"a96f832fd31dd65a","avoid":[]}', NULL, NULL, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:18:42.865', '2026-12-29 17:28:05.373', '2026-12-29 17:28:05.652', '2026-12-29 17:18:43.299', NULL);
INSERT INTO public.replication_steps VALUES (2, 1, 'lab', 'REPLICA', 'LXC', 'DONE', 9100, 'lab1', '878ba5caa05543c8', 9100, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'alpine-3-replica', 90001, NULL, NULL, NULL, NULL, 'cmeefe0m6y03yjmmbyg1', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":9100}]}],"content":"b1e81c74b3d20d61"},"prepared":true,"made":"8c74396859a0ae63 alpine-3-replica-incomplete-90001","identity":"bcceb0189022d8f9","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":1073741824},"avoid":[],"result":{"generation":"8c74396859a0ae63","configDigest":"a847ca6951c41d14e82571b4e1576fed063fd891"}}', '{"template":"57ab1e30682d8a70","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"5b229353fdb25478","room":1099301912576}', NULL, 0, NULL, 1073741824, 1073741824, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:18:22.497', '2026-12-29 17:18:28.134', '2026-12-29 17:18:39.09', '2026-12-29 17:18:23.116', NULL);
INSERT INTO public.replication_steps VALUES (4, 4, 'lab', 'REPLICA', 'QEMU', 'DONE', 90002, 'lab1', '8b7d8379e498d2d4', 90002, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'debian-20261229.1-replica', 90005, NULL, NULL, NULL, NULL, 'z76jcj3nj9s4rth38ttv', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90002}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"3c6785ab6e53d066 debian-20261229.1-replica-incomplete-90005","identity":"715c724d0e6cfd56","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"3c6785ab6e53d066","configDigest":"212d2d5a6c49225a84673b592c5cf9819c8417ec"}}', '{"template":"b9aff15fdaf44c3c","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"337a754ff5e7f41e","room":1099033477120}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:18:25.638', '2026-12-29 17:20:09.284', '2026-12-29 17:20:55.905', '2026-12-29 17:18:26.154', NULL);
INSERT INTO public.replication_steps VALUES (5, 4, 'lab', 'TRANSFER', 'QEMU', 'DONE', 90002, 'lab1', '8b7d8379e498d2d4', 90002, 'lab1', 'lab1', NULL, 'REMOTE_MIGRATE', 'debian-20261229.1', NULL, 'edge', 'edge1', 90003, 'UPID:edge1:000003EB:0005A8E3:6B33EBC8:qmtunnel:90003:hub@pve!link:', 'dsodzdy8hht5qp597iuu', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","basis":"5d63bf92a34da787","concurrency":2}},"prepared":true,"made":"93892ae169108cbc debian-20261229.1-incomplete-90003","identity":"683221494b4835cb","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[90003],"result":{"generation":"680d3234969dac79","configDigest":"46651ec28581b6b303202b85d3368334b468bf53"}}', NULL, NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:18:25.638', '2026-12-29 17:20:06.284', '2026-12-29 17:21:00.265', '2026-12-29 17:18:26.261', NULL);
INSERT INTO public.replication_steps VALUES (8, 9, 'lab', 'REPLICA', 'QEMU', 'DONE', 90002, 'lab1', '8b7d8379e498d2d4', 90005, 'lab2', 'lab2', NULL, 'FULL_CLONE', 'debian-20261229.1-replica', 90007, NULL, NULL, NULL, NULL, 'ug59ie1w2f8ldynv1xud', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90005}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90002},{"node":"lab1"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"e2e615d079045530 debian-20261229.1-replica-incomplete-90007","identity":"2e06a0c7499f391c","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"e2e615d079045530","configDigest":"e03e69d5c911b98d7daf45ebf5a25403874a0e8f"}}', '{"template":"0e9d59b5b8fd5cb3","policy":"f46dc598bb22b503","storages":"4adba4a6b3d95bd0","rights":"e94666b20afcd7ef","method":"d00bffabf8482af3","room":1099033477120}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:18:28.834', '2026-12-29 17:21:35.284', '2026-12-29 17:21:37.595', '2026-12-29 17:18:29.106', NULL);
INSERT INTO public.replication_steps VALUES (7, 9, 'lab', 'REPLICA', 'QEMU', 'DONE', 90002, 'lab1', '8b7d8379e498d2d4', 90002, 'lab1', 'lab1', NULL, 'FULL_CLONE', 'debian-20261229.1-replica', 90006, NULL, NULL, NULL, NULL, 'hitjkka093n5puqla1tb', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab1","vmid":90002}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab1/data"],"holders":[{"node":"lab2","vmid":90005},{"node":"lab2"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"412e49197971908c debian-20261229.1-replica-incomplete-90006","identity":"6315653006854922","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"412e49197971908c","configDigest":"7349eacb14ca6ae39a5131d3178b06052c12ca47"}}', '{"template":"ec85ed66451cd96d","policy":"f46dc598bb22b503","storages":"eb9aadb75325a75e","rights":"e94666b20afcd7ef","method":"9f5ce6885b8e2cd6","room":1099033477120}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:18:28.834', '2026-12-29 17:21:35.284', '2026-12-29 17:21:37.608', '2026-12-29 17:18:29.126', NULL);
INSERT INTO public.replication_steps VALUES (6, 8, 'edge', 'REPLICA', 'QEMU', 'DONE', 90003, 'edge1', '680d3234969dac79', 90003, 'edge1', 'edge1', NULL, 'FULL_CLONE', 'debian-20261229.1-replica', 90004, NULL, NULL, NULL, NULL, 'q7mau6cxkck4uk9z0h6t', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"edge1","vmid":90003}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"98acdc6a123c8915 debian-20261229.1-replica-incomplete-90004","identity":"e8fe223abd8c9180","write":{"phase":"CLONING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"98acdc6a123c8915","configDigest":"c36e1c99ebcd1c94e639f88ece0693ff21e0a8c7"}}', '{"template":"2d823b5c369913fd","policy":"f46dc598bb22b503","storages":"2f2d273829c4c099","rights":"e94666b20afcd7ef","method":"f9fd04df303d3599","room":1099243192320}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:18:28.819', '2026-12-29 17:21:35.284', '2026-12-29 17:21:37.657', '2026-12-29 17:18:29.169', NULL);
INSERT INTO public.replication_steps VALUES (9, 10, 'lab', 'BUILD', 'QEMU', 'DONE', 0, NULL, NULL, NULL, NULL, 'lab1', 'data', 'IMPORT', 'debian-20261229.2', 90008, NULL, NULL, NULL, NULL, 'iq6ist9zae2ul55e4z6s', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}', NULL, NULL, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:18:29.824', '2026-12-29 17:21:57.284', '2026-12-29 17:23:07.097', '2026-12-29 17:18:30.373', NULL);
INSERT INTO public.replication_steps VALUES (12, 11, 'lab', 'REMOVE', 'QEMU', 'DONE', 90002, NULL, NULL, NULL, NULL, 'lab2', NULL, 'REMOVE', 'debian-20261229.1-replica', 90005, NULL, NULL, NULL, NULL, 'r7wx6b8uwri1f10pobon', NULL, NULL, NULL, '{"recipe":{"stop":false,"made":"z76jcj3nj9s4rth38ttv","halfMade":false,"cause":"REPLACED","after":[]}}', NULL, NULL, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:18:33.05', '2026-12-29 17:24:06.097', '2026-12-29 17:24:06.397', '2026-12-29 17:18:33.139', NULL);
INSERT INTO public.replication_steps VALUES (14, 16, 'lab', 'REPLICA', 'QEMU', 'DONE', 90008, 'lab1', '0d3fbce6aaac9ee8', 90008, 'lab1', 'lab1', NULL, 'FULL_CLONE', 'debian-20261229.2-replica', 90012, NULL, NULL, NULL, NULL, 'v8ntwp5zoxalu6xnpftl', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab1","vmid":90008}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab1/data"],"holders":[{"node":"lab2","vmid":90011},{"node":"lab2"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"d415375bc41bac71 debian-20261229.2-replica-incomplete-90012","identity":"2915e82fe9589d90","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"d415375bc41bac71","configDigest":"43426432f6258e68d3e2f56f262dc3a939bdf852"}}', '{"template":"5846fcf610345d1d","policy":"f46dc598bb22b503","storages":"eb9aadb75325a75e","rights":"e94666b20afcd7ef","method":"656a60c03dde4a38","room":1098496606208}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:18:34.967', '2026-12-29 17:24:41.097', '2026-12-29 17:24:43.473', '2026-12-29 17:18:35.347', NULL);
INSERT INTO public.replication_steps VALUES (15, 16, 'lab', 'REPLICA', 'QEMU', 'DONE', 90008, 'lab1', '0d3fbce6aaac9ee8', 90011, 'lab2', 'lab2', NULL, 'FULL_CLONE', 'debian-20261229.2-replica', 90013, NULL, NULL, NULL, NULL, 'los7wcx3u9hjriffj78c', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90011}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008},{"node":"lab1"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"40fd028b4d8e0932 debian-20261229.2-replica-incomplete-90013","identity":"9d959731befd621a","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"40fd028b4d8e0932","configDigest":"80526837f54ffea4ae71d878b032f823229ac2d5"}}', '{"template":"fe00c582de347376","policy":"f46dc598bb22b503","storages":"4adba4a6b3d95bd0","rights":"e94666b20afcd7ef","method":"60db1c5fa5638f6f","room":1098765041664}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:18:34.967', '2026-12-29 17:24:41.097', '2026-12-29 17:24:43.499', '2026-12-29 17:18:35.502', NULL);
INSERT INTO public.replication_steps VALUES (19, 18, 'lab', 'REMOVE', 'QEMU', 'DONE', 90008, NULL, NULL, NULL, NULL, 'lab2', NULL, 'REMOVE', 'debian-20261229.2-replica', 90011, NULL, NULL, NULL, NULL, '5ioba8ln5ttzpbmwgxdq', NULL, NULL, NULL, '{"recipe":{"stop":false,"made":"f5129l6upz0tii37qsvm","halfMade":false,"cause":"REPLACED","after":[]}}', NULL, NULL, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:18:39.573', '2026-12-29 17:27:11.278', '2026-12-29 17:27:11.579', '2026-12-29 17:18:39.63', NULL);
INSERT INTO public.replication_steps VALUES (24, 24, 'lab', 'CLASS_BASE', 'QEMU', 'DONE', 90008, 'lab1', '0d3fbce6aaac9ee8', 90013, 'lab2', 'lab2', NULL, 'FULL_CLONE', 'Linux-base-lab2', 10000, NULL, NULL, NULL, NULL, 'cuan93ob3l2yx8v4xc6r', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90013}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"4b5132c0c81b4a40 Linux-base-lab2-incomplete-10000","identity":"9e7a327db8d95d4a","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"4b5132c0c81b4a40","configDigest":"bedfa4d17bcf3c4cdeb7787bededf8406b99fe9a"}}', NULL, NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:18:42.865', '2026-12-29 17:28:03.097', '2026-12-29 17:28:05.373', '2026-12-29 17:18:43.138', NULL);
INSERT INTO public.replication_steps VALUES (13, 15, 'edge', 'REPLICA', 'QEMU', 'DONE', 90009, 'edge1', 'd6b7bff0bc8352a2', 90009, 'edge1', 'edge1', NULL, 'FULL_CLONE', 'debian-20261229.2-replica', 90010, NULL, NULL, NULL, NULL, '7z14iaz830l1ny9qmdji', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"edge1","vmid":90009}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"45d066d1bb3f0a8e debian-20261229.2-replica-incomplete-90010","identity":"731a5812c2ae09f8","write":{"phase":"CLONING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"45d066d1bb3f0a8e","configDigest":"934c573d45dffc2ebba3fd09c0c811bc90a2cf77"}}', '{"template":"85d085a16dafe54c","policy":"f46dc598bb22b503","storages":"2f2d273829c4c099","rights":"e94666b20afcd7ef","method":"62a0f0498249f468","room":1098706321408}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:18:34.869', '2026-12-29 17:24:41.097', '2026-12-29 17:24:43.477', '2026-12-29 17:18:35.364', NULL);
INSERT INTO public.replication_steps VALUES (18, 18, 'lab', 'TRANSFER', 'QEMU', 'DONE', 90014, 'lab1', 'b4b120812b298e7c', 90014, 'lab1', 'lab1', NULL, 'REMOTE_MIGRATE', 'debian-20261229.3', NULL, 'edge', 'edge1', 90015, 'UPID:edge1:00000455:0006389F:6B33ED38:qmtunnel:90015:hub@pve!link:', 'wdhk82ry5q4algk3cmbn', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","basis":"4ed63eadb9d69f56","concurrency":2}},"prepared":true,"made":"e5249b43a593d0c8 debian-20261229.3-incomplete-90015","identity":"9f1bfcce43c9f2a3","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[90015],"result":{"generation":"167945d76c8f2050","configDigest":"bce283a641313caa9a87e3ef20022ff7178231ab"}}', NULL, NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:18:37.635', '2026-12-29 17:26:14.284', '2026-12-29 17:27:09.611', '2026-12-29 17:18:38.617', NULL);
INSERT INTO public.replication_steps VALUES (17, 18, 'lab', 'REPLICA', 'QEMU', 'DONE', 90014, 'lab1', 'b4b120812b298e7c', 90014, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'debian-20261229.3-replica', 90017, NULL, NULL, NULL, NULL, 'rl9e0duqb6lqu4lldrsy', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90014}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"1be0a9c76ef2038d debian-20261229.3-replica-incomplete-90017","identity":"bef44f051f9ceeb2","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"1be0a9c76ef2038d","configDigest":"037c9c6628580d2820a24c34eeb81d1560f0b593"}}', '{"template":"9a68fe0b6305a5bd","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"79a74fdc9a0a24bc","room":1097959735296}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:18:37.635', '2026-12-29 17:26:19.284', '2026-12-29 17:27:04.218', '2026-12-29 17:18:38.485', NULL);
INSERT INTO public.replication_steps VALUES (20, 22, 'edge', 'REMOVE', 'QEMU', 'DONE', 90014, NULL, NULL, NULL, NULL, 'edge1', NULL, 'REMOVE', 'debian-20261229.3-revoked-90015', 90015, NULL, NULL, NULL, NULL, 'ootdewo017jsa6o1j87l', NULL, NULL, NULL, '{"recipe":{"stop":false,"made":"wdhk82ry5q4algk3cmbn","halfMade":false,"cause":"RETIRED","after":[]}}', NULL, NULL, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:18:41.375', '2026-12-29 17:27:42.097', '2026-12-29 17:27:42.368', '2026-12-29 17:18:41.531', NULL);
INSERT INTO public.replication_steps VALUES (23, 24, 'lab', 'CLASS_BASE', 'QEMU', 'DONE', 90008, 'lab1', '0d3fbce6aaac9ee8', NULL, 'lab1', 'lab1', NULL, 'FULL_CLONE', 'Linux-base-lab1', 10001, NULL, NULL, NULL, NULL, 'z2mtt205xb1xjzs7dwnr', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["lab1/data"],"after":[]},"prepared":true,"made":"b03797619d3874a9 Linux-base-lab1-incomplete-10001","identity":"883c4f6b61ef7d41","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"b03797619d3874a9","configDigest":"11af097a0e0948ce8e61603b956e2c8e0c13e8e8"}}', NULL, NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:18:42.865', '2026-12-29 17:28:03.097', '2026-12-29 17:28:05.416', '2026-12-29 17:18:43.194', NULL);
INSERT INTO public.replication_steps VALUES (29, 26, 'lab', 'REPLICA', 'QEMU', 'PLANNED', 90019, 'lab1', 'acb42304d7765f3b', 90019, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'debian-20261229.4-replica', NULL, NULL, NULL, NULL, NULL, 'eue55jnzmvz7ikwhgx3e', NULL, NULL, NULL, '{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90019}]}],"content":"b54db90fdb64daa1"}}', '{"template":"c6b38877752ef60d","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"3fa4bf01276b03d6","room":1097154428928}', NULL, 0, NULL, 4294967296, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:18:44.873', NULL, NULL, '2026-12-29 17:18:44.873', NULL);
INSERT INTO public.replication_steps VALUES (30, 26, 'lab', 'TRANSFER', 'QEMU', 'MIGRATING', 90019, 'lab1', 'acb42304d7765f3b', 90019, 'lab1', 'lab1', NULL, 'REMOTE_MIGRATE', 'debian-20261229.4', 90021, 'edge', 'edge1', 90016, NULL, '0xj00ug4ypzleul3ty9s', 'UPID:lab1:00000756:00068654:6B33EDFF:qmigrate:90021:hub@pve!hub:', NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","basis":"8aeabd44a97f44d5","concurrency":2}},"prepared":true,"made":"500639454bd3141b debian-20261229.4-incomplete-90016","identity":"72f8812bb21f0355","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[90016]}', NULL, NULL, 0, NULL, 4294967296, 2147483648, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:18:44.873', '2026-12-29 17:29:33.284', NULL, '2026-12-29 17:18:45.014', NULL);
INSERT INTO public.replication_steps VALUES (22, 23, 'lab', 'REMOVE', 'QEMU', 'DONE', 90014, NULL, NULL, NULL, NULL, 'lab2', NULL, 'REMOVE', 'debian-20261229.3-replica-revoked-90017', 90017, NULL, NULL, NULL, NULL, 'nlne11d0y3j8dksx7cdc', NULL, NULL, NULL, '{"recipe":{"stop":false,"made":"rl9e0duqb6lqu4lldrsy","halfMade":false,"cause":"RETIRED","after":[]}}', NULL, NULL, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:18:41.387', '2026-12-29 17:27:42.097', '2026-12-29 17:27:42.755', '2026-12-29 17:18:41.614', NULL);
INSERT INTO public.replication_steps VALUES (21, 23, 'lab', 'REPLICA', 'QEMU', 'DONE', 90008, 'lab1', '0d3fbce6aaac9ee8', 90013, 'lab2', 'lab2', NULL, 'FULL_CLONE', 'debian-20261229.2-replica', 90018, NULL, NULL, NULL, NULL, 't89yl5x6jp89nsf10vmo', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90013}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008},{"node":"lab1","vmid":90012}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"6f1eab9b5cdea0f6 debian-20261229.2-replica-incomplete-90018","identity":"ec99f495db9559ff","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"6f1eab9b5cdea0f6","configDigest":"4680c1c242ef4c0dc8138f42f0467e1eb30f2c9b"}}', '{"template":"714969f425d1d3dd","policy":"f46dc598bb22b503","storages":"4adba4a6b3d95bd0","rights":"e94666b20afcd7ef","method":"d5a0c0f55b7d3a0a","room":1098496606208}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:18:41.387', '2026-12-29 17:27:42.097', '2026-12-29 17:27:44.58', '2026-12-29 17:18:41.944', NULL);
INSERT INTO public.replication_steps VALUES (28, 25, 'lab', 'BUILD', 'QEMU', 'DONE', 0, NULL, NULL, NULL, NULL, 'lab1', 'data', 'IMPORT', 'debian-20261229.4', 90019, NULL, NULL, NULL, NULL, '59mhq0jd8x4140p440w6', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}', NULL, NULL, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:18:43.774', '2026-12-29 17:28:23.284', '2026-12-29 17:29:32.515', '2026-12-29 17:18:44.312', NULL);


INSERT INTO public.revoked_builds VALUES ('b4b120812b298e7c', '5a85fb29c2499c46', '2026-12-29 17:27:38.097', false, NULL);


INSERT INTO public.servers VALUES ('vm/20310/9wvqy2j4fq9jj840eovh/4d023de0016d', '["lab","edge"]', '["alpine"]', '2026-12-29 17:18:19.284', '2026-12-29 17:29:54.284');


INSERT INTO public.storages VALUES (1, 'lab', 'lab1', 'data', 'dir', false, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (2, 'lab', 'lab1', 'local', 'dir', false, 'import,iso,vztmpl', true, true);
INSERT INTO public.storages VALUES (3, 'lab', 'lab2', 'data', 'dir', false, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (4, 'lab', 'lab2', 'local', 'dir', false, 'import,iso,vztmpl', true, true);
INSERT INTO public.storages VALUES (5, 'edge', 'edge1', 'data', 'dir', false, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (6, 'edge', 'edge1', 'local', 'dir', false, 'import,iso,vztmpl', true, true);


INSERT INTO public.template_changes VALUES (1, '2026-12-29 17:18:19.284', 'DISCOVERED', 1, 'lab', 9000, 'router', 'lab1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (2, '2026-12-29 17:18:19.284', 'DISCOVERED', 2, 'lab', 9100, 'alpine-3', 'lab1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (3, '2026-12-29 17:18:28.134', 'REPLICATED', 3, 'lab', 90000, 'router-replica', 'lab2', NULL, 1, NULL);
INSERT INTO public.template_changes VALUES (4, '2026-12-29 17:18:39.09', 'REPLICATED', 4, 'lab', 90001, 'alpine-3-replica', 'lab2', NULL, 1, NULL);
INSERT INTO public.template_changes VALUES (5, '2026-12-29 17:20:05.502', 'DISCOVERED', 5, 'lab', 90002, 'debian-20261229.1', 'lab1', NULL, 3, 'built from http://127.0.0.1:45975/trixie/20261101-2537/debian-13-genericcloud-amd64-20261101-2537.qcow2');
INSERT INTO public.template_changes VALUES (7, '2026-12-29 17:21:00.265', 'REPLICATED', 7, 'edge', 90003, 'debian-20261229.1', 'edge1', NULL, 4, 'transferred from another cluster');
INSERT INTO public.template_changes VALUES (8, '2026-12-29 17:21:37.595', 'REPLICATED', 8, 'lab', 90007, 'debian-20261229.1-replica', 'lab2', NULL, 9, NULL);
INSERT INTO public.template_changes VALUES (9, '2026-12-29 17:21:37.608', 'REPLICATED', 9, 'lab', 90006, 'debian-20261229.1-replica', 'lab1', NULL, 9, NULL);
INSERT INTO public.template_changes VALUES (10, '2026-12-29 17:21:37.657', 'REPLICATED', 10, 'edge', 90004, 'debian-20261229.1-replica', 'edge1', NULL, 8, NULL);
INSERT INTO public.template_changes VALUES (11, '2026-12-29 17:23:07.097', 'DISCOVERED', 11, 'lab', 90008, 'debian-20261229.2', 'lab1', NULL, 10, 'built from http://127.0.0.1:45975/trixie/20261102-2537/debian-13-genericcloud-amd64-20261102-2537.qcow2');
INSERT INTO public.template_changes VALUES (13, '2026-12-29 17:24:04.097', 'REPLICATED', 13, 'edge', 90009, 'debian-20261229.2', 'edge1', NULL, 11, 'transferred from another cluster');
INSERT INTO public.template_changes VALUES (6, '2026-12-29 17:20:55.905', 'REPLICATED', NULL, 'lab', 90005, 'debian-20261229.1-replica', 'lab2', NULL, 4, NULL);
INSERT INTO public.template_changes VALUES (14, '2026-12-29 17:24:06.397', 'REMOVED', NULL, 'lab', 90005, 'debian-20261229.1-replica', 'lab2', NULL, 11, NULL);
INSERT INTO public.template_changes VALUES (15, '2026-12-29 17:24:43.473', 'REPLICATED', 14, 'lab', 90012, 'debian-20261229.2-replica', 'lab1', NULL, 16, NULL);
INSERT INTO public.template_changes VALUES (16, '2026-12-29 17:24:43.477', 'REPLICATED', 15, 'edge', 90010, 'debian-20261229.2-replica', 'edge1', NULL, 15, NULL);
INSERT INTO public.template_changes VALUES (17, '2026-12-29 17:24:43.499', 'REPLICATED', 16, 'lab', 90013, 'debian-20261229.2-replica', 'lab2', NULL, 16, NULL);
INSERT INTO public.template_changes VALUES (18, '2026-12-29 17:26:11.278', 'DISCOVERED', 17, 'lab', 90014, 'debian-20261229.3', 'lab1', NULL, 17, 'built from http://127.0.0.1:45975/trixie/20261103-2537/debian-13-genericcloud-amd64-20261103-2537.qcow2');
INSERT INTO public.template_changes VALUES (12, '2026-12-29 17:24:00.42', 'REPLICATED', NULL, 'lab', 90011, 'debian-20261229.2-replica', 'lab2', NULL, 11, NULL);
INSERT INTO public.template_changes VALUES (21, '2026-12-29 17:27:11.579', 'REMOVED', NULL, 'lab', 90011, 'debian-20261229.2-replica', 'lab2', NULL, 18, NULL);
INSERT INTO public.template_changes VALUES (23, '2026-12-29 17:27:38.097', 'REVOKED', 17, 'lab', 90014, 'debian-latest', 'lab1', NULL, NULL, 'version 20261229.3, by command line: Vulnerable');
INSERT INTO public.template_changes VALUES (20, '2026-12-29 17:27:09.611', 'REPLICATED', NULL, 'edge', 90015, 'debian-20261229.3', 'edge1', NULL, 18, 'transferred from another cluster');
INSERT INTO public.template_changes VALUES (22, '2026-12-29 17:27:38.097', 'REVOKED', NULL, 'edge', 90015, 'debian-latest', 'edge1', NULL, NULL, 'version 20261229.3, by command line: Vulnerable');
INSERT INTO public.template_changes VALUES (24, '2026-12-29 17:27:42.368', 'REMOVED', NULL, 'edge', 90015, 'debian-20261229.3-revoked-90015', 'edge1', NULL, 22, NULL);
INSERT INTO public.template_changes VALUES (19, '2026-12-29 17:27:04.218', 'REPLICATED', NULL, 'lab', 90017, 'debian-20261229.3-replica', 'lab2', NULL, 18, NULL);
INSERT INTO public.template_changes VALUES (25, '2026-12-29 17:27:42.755', 'REMOVED', NULL, 'lab', 90017, 'debian-20261229.3-replica-revoked-90017', 'lab2', NULL, 23, NULL);
INSERT INTO public.template_changes VALUES (26, '2026-12-29 17:27:44.58', 'REPLICATED', 20, 'lab', 90018, 'debian-20261229.2-replica', 'lab2', NULL, 23, NULL);
INSERT INTO public.template_changes VALUES (27, '2026-12-29 17:28:05.373', 'REPLICATED', 21, 'lab', 10000, 'Linux-base-lab2', 'lab2', NULL, 24, 'class base');
INSERT INTO public.template_changes VALUES (28, '2026-12-29 17:28:05.416', 'REPLICATED', 22, 'lab', 10001, 'Linux-base-lab1', 'lab1', NULL, 24, 'class base');
INSERT INTO public.template_changes VALUES (29, '2026-12-29 17:29:32.515', 'DISCOVERED', 23, 'lab', 90019, 'debian-20261229.4', 'lab1', NULL, 25, 'built from http://127.0.0.1:45975/trixie/20261104-2537/debian-13-genericcloud-amd64-20261104-2537.qcow2');


INSERT INTO public.templates VALUES (7, 'debian-20261229.1', NULL, 90003, '127.0.2.1', 'edge', 'edge1', 'QEMU', 'PRESENT', false, 90002, 'lab1', 'lab', false, NULL, NULL, NULL, '680d3234969dac79', '04026fce76b3b96c', '8b7d8379e498d2d4', '8b7d8379e498d2d4', 'VERIFIED', NULL, 'b54db90fdb64daa1', '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}', NULL, NULL, '46651ec28581b6b303202b85d3368334b468bf53', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-29 17:18:26.27', '2026-12-29 17:18:33.701', '2026-12-29 17:27:42.368', NULL, NULL, '2026-12-29 17:20:06.284', '2026-12-29 17:20:12', '2026-12-29 17:18:58', 2, NULL, NULL, NULL, DEFAULT, 'data');
INSERT INTO public.templates VALUES (3, 'router-replica', NULL, 90000, '127.0.1.1', 'lab', 'lab2', 'QEMU', 'PRESENT', true, 9000, 'lab1', NULL, false, NULL, NULL, NULL, '61274878b7e01c46', 'e1bc87cd90718e99', '89a42549ad822e94', '89a42549ad822e94', 'VERIFIED', NULL, '4375fef20c26e97f', NULL, NULL, NULL, 'd11a7b260f1e359a55c713eef83652263f5b2471', 1073741824, 'data', false, true, NULL, NULL, NULL, '', NULL, false, '2026-12-29 17:18:22.847', '2026-12-29 17:18:23.21', '2026-12-29 17:29:32.515', NULL, NULL, '2026-12-29 17:18:19.284', '2026-12-29 17:18:20', NULL, NULL, NULL, NULL, NULL, DEFAULT, 'data');
INSERT INTO public.templates VALUES (21, 'Linux-base-lab2', NULL, 10000, '127.0.1.1', 'lab', 'lab2', 'QEMU', 'PRESENT', true, 90008, 'lab1', NULL, true, 1, NULL, NULL, '4b5132c0c81b4a40', 'd81d36d1c84e98f9', '0d3fbce6aaac9ee8', '0d3fbce6aaac9ee8', 'VERIFIED', NULL, NULL, NULL, NULL, NULL, 'bedfa4d17bcf3c4cdeb7787bededf8406b99fe9a', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-29 17:18:43.149', '2026-12-29 17:18:43.715', '2026-12-29 17:29:32.515', NULL, NULL, '2026-12-29 17:23:14.284', '2026-12-29 17:28:03', '2026-12-29 17:22:00', NULL, NULL, NULL, NULL, DEFAULT, 'data');
INSERT INTO public.templates VALUES (22, 'Linux-base-lab1', NULL, 10001, '127.0.1.1', 'lab', 'lab1', 'QEMU', 'PRESENT', true, 90008, 'lab1', NULL, true, 1, NULL, NULL, 'b03797619d3874a9', '288576a9d304b7b7', '0d3fbce6aaac9ee8', '0d3fbce6aaac9ee8', 'VERIFIED', NULL, NULL, NULL, NULL, NULL, '11af097a0e0948ce8e61603b956e2c8e0c13e8e8', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-29 17:18:43.203', '2026-12-29 17:18:43.718', '2026-12-29 17:29:32.515', NULL, NULL, '2026-12-29 17:28:03.097', '2026-12-29 17:28:03', '2026-12-29 17:22:00', NULL, NULL, NULL, NULL, DEFAULT, 'data');
INSERT INTO public.templates VALUES (13, 'debian-20261229.2', 'debian-latest', 90009, '127.0.2.1', 'edge', 'edge1', 'QEMU', 'PRESENT', false, 90008, 'lab1', 'lab', false, NULL, NULL, NULL, 'd6b7bff0bc8352a2', '415844cb7ebd795e', '0d3fbce6aaac9ee8', '0d3fbce6aaac9ee8', 'VERIFIED', NULL, 'b54db90fdb64daa1', '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}', NULL, NULL, '3a8f6518fc23bb6302c4b360fa4e60123939b3a0', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-29 17:18:31.961', '2026-12-29 17:18:40.871', '2026-12-29 17:27:42.368', NULL, NULL, '2026-12-29 17:23:09.284', '2026-12-29 17:23:15', '2026-12-29 17:22:00', 3, NULL, NULL, NULL, DEFAULT, 'data');
INSERT INTO public.templates VALUES (20, 'debian-20261229.2-replica', 'debian-latest', 90018, '127.0.1.1', 'lab', 'lab2', 'QEMU', 'PRESENT', true, 90008, 'lab1', NULL, false, NULL, NULL, NULL, '6f1eab9b5cdea0f6', '29bd6efd0845c8cc', '0d3fbce6aaac9ee8', '0d3fbce6aaac9ee8', 'VERIFIED', NULL, 'b54db90fdb64daa1', NULL, NULL, NULL, '5ea9917ccaa91079b907be44003a24de9849754e', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-29 17:18:41.949', '2026-12-29 17:18:42.534', '2026-12-29 17:29:32.515', NULL, NULL, '2026-12-29 17:23:14.284', '2026-12-29 17:27:42', '2026-12-29 17:22:00', NULL, NULL, NULL, NULL, DEFAULT, 'data');
INSERT INTO public.templates VALUES (17, 'debian-20261229.3', 'debian-20261229.3-revoked-90014', 90014, '127.0.1.1', 'lab', 'lab1', 'QEMU', 'PRESENT', false, NULL, NULL, NULL, false, NULL, NULL, NULL, 'b4b120812b298e7c', '5a85fb29c2499c46', NULL, 'b4b120812b298e7c', 'VERIFIED', NULL, NULL, '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr0"}]}', NULL, NULL, '5885b72502869f99498ebfceada9a6f40ff04e3e', 4294967296, 'data', false, true, 2, 2147483648, 'l26', 'revoked-5a85fb29-my8zbey9', NULL, false, '2026-12-29 17:18:37.017', '2026-12-29 17:18:40.849', '2026-12-29 17:29:32.515', NULL, NULL, NULL, NULL, '2026-12-29 17:25:04', 4, NULL, NULL, NULL, DEFAULT, 'data');
INSERT INTO public.templates VALUES (10, 'debian-20261229.1-replica', NULL, 90004, '127.0.2.1', 'edge', 'edge1', 'QEMU', 'PRESENT', true, 90003, 'edge1', NULL, false, NULL, NULL, NULL, '98acdc6a123c8915', 'fd6cb9d81b7625f1', '680d3234969dac79', '8b7d8379e498d2d4', 'VERIFIED', NULL, 'b54db90fdb64daa1', '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}', NULL, NULL, '55b1e9711e73a089251b467420cc2f574ae954a4', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-29 17:18:29.177', '2026-12-29 17:18:38.82', '2026-12-29 17:27:42.368', NULL, NULL, '2026-12-29 17:21:35.284', '2026-12-29 17:21:35', '2026-12-29 17:18:58', NULL, NULL, NULL, NULL, DEFAULT, 'data');
INSERT INTO public.templates VALUES (23, 'debian-20261229.4', NULL, 90019, '127.0.1.1', 'lab', 'lab1', 'QEMU', 'PRESENT', false, NULL, NULL, NULL, false, NULL, NULL, NULL, 'acb42304d7765f3b', 'c636e2330eebc4d3', NULL, 'acb42304d7765f3b', 'VERIFIED', NULL, NULL, '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr0"}]}', NULL, NULL, '5954052283a813ab03188193328efdbef48411de', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-29 17:18:44.315', '2026-12-29 17:18:44.498', '2026-12-29 17:29:32.515', NULL, NULL, NULL, NULL, '2026-12-29 17:28:25', 5, NULL, NULL, NULL, DEFAULT, 'data');
INSERT INTO public.templates VALUES (2, 'alpine-3', NULL, 9100, '127.0.1.1', 'lab', 'lab1', 'LXC', 'PRESENT', false, NULL, NULL, NULL, false, NULL, NULL, NULL, '878ba5caa05543c8', NULL, NULL, '878ba5caa05543c8', 'VERIFIED', NULL, NULL, '{"settings":{"rootfs":"e3b0c44298fc1c14"},"disks":["rootfs"],"cards":[]}', NULL, NULL, '763424313d9854b5f79e3ed2fa7bd7ceced8e3f8', 1073741824, 'data', false, true, NULL, NULL, NULL, '', NULL, false, '2026-12-29 17:18:19.284', '2026-12-29 17:18:20.713', '2026-12-29 17:29:32.515', NULL, NULL, NULL, '1970-01-01 00:00:00', NULL, 1, NULL, NULL, NULL, DEFAULT, 'data');
INSERT INTO public.templates VALUES (9, 'debian-20261229.1-replica', NULL, 90006, '127.0.1.1', 'lab', 'lab1', 'QEMU', 'PRESENT', true, 90002, 'lab1', NULL, false, NULL, NULL, NULL, '412e49197971908c', 'b9a4314d05c99e9c', '8b7d8379e498d2d4', '8b7d8379e498d2d4', 'VERIFIED', NULL, 'b54db90fdb64daa1', NULL, NULL, NULL, '96ce5fd996b32f3c6b2a68bf46dc9cb1ede9eb0a', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-29 17:18:29.132', '2026-12-29 17:18:36.308', '2026-12-29 17:29:32.515', NULL, NULL, '2026-12-29 17:21:35.284', '2026-12-29 17:21:35', '2026-12-29 17:18:58', NULL, NULL, NULL, NULL, DEFAULT, 'data');
INSERT INTO public.templates VALUES (11, 'debian-20261229.2', 'debian-latest', 90008, '127.0.1.1', 'lab', 'lab1', 'QEMU', 'PRESENT', false, NULL, NULL, NULL, false, NULL, NULL, NULL, '0d3fbce6aaac9ee8', 'df957ebee2824f4f', NULL, '0d3fbce6aaac9ee8', 'VERIFIED', NULL, NULL, '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr0"}]}', NULL, NULL, '9cd9665a0c6b1dfc2befd054395927e4a108ef9e', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-29 17:18:30.377', '2026-12-29 17:18:40.847', '2026-12-29 17:29:32.515', NULL, NULL, NULL, NULL, '2026-12-29 17:22:00', 3, NULL, NULL, NULL, DEFAULT, 'data');
INSERT INTO public.templates VALUES (15, 'debian-20261229.2-replica', 'debian-stable', 90010, '127.0.2.1', 'edge', 'edge1', 'QEMU', 'PRESENT', true, 90009, 'edge1', NULL, false, NULL, NULL, NULL, '45d066d1bb3f0a8e', '86df887d39c77616', 'd6b7bff0bc8352a2', '0d3fbce6aaac9ee8', 'VERIFIED', NULL, 'b54db90fdb64daa1', '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}', NULL, NULL, '56a915f8283177c21a43097141b0a7bb9211bef9', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-29 17:18:35.367', '2026-12-29 17:18:38.822', '2026-12-29 17:27:42.368', NULL, NULL, '2026-12-29 17:24:41.097', '2026-12-29 17:24:41', '2026-12-29 17:22:00', NULL, NULL, NULL, NULL, DEFAULT, 'data');
INSERT INTO public.templates VALUES (16, 'debian-20261229.2-replica', 'debian-stable', 90013, '127.0.1.1', 'lab', 'lab2', 'QEMU', 'PRESENT', true, 90008, 'lab1', NULL, false, NULL, NULL, NULL, '40fd028b4d8e0932', 'bf72449f1e2e87dd', '0d3fbce6aaac9ee8', '0d3fbce6aaac9ee8', 'VERIFIED', NULL, 'b54db90fdb64daa1', NULL, NULL, NULL, '0e12e6e8e7a212028d0f6070de9f7f5ace493ca2', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-29 17:18:35.514', '2026-12-29 17:18:36.314', '2026-12-29 17:29:32.515', NULL, NULL, '2026-12-29 17:23:14.284', '2026-12-29 17:24:41', '2026-12-29 17:22:00', NULL, NULL, NULL, NULL, DEFAULT, 'data');
INSERT INTO public.templates VALUES (14, 'debian-20261229.2-replica', 'debian-stable', 90012, '127.0.1.1', 'lab', 'lab1', 'QEMU', 'PRESENT', true, 90008, 'lab1', NULL, false, NULL, NULL, NULL, 'd415375bc41bac71', '609732aee6d0027b', '0d3fbce6aaac9ee8', '0d3fbce6aaac9ee8', 'VERIFIED', NULL, 'b54db90fdb64daa1', NULL, NULL, NULL, '9a7d371f29eb1b95fcb36c91d6c08aac6ea9f534', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-29 17:18:35.35', '2026-12-29 17:18:36.312', '2026-12-29 17:29:32.515', NULL, NULL, '2026-12-29 17:24:41.097', '2026-12-29 17:24:41', '2026-12-29 17:22:00', NULL, NULL, NULL, NULL, DEFAULT, 'data');
INSERT INTO public.templates VALUES (5, 'debian-20261229.1', NULL, 90002, '127.0.1.1', 'lab', 'lab1', 'QEMU', 'PRESENT', false, NULL, NULL, NULL, false, NULL, NULL, NULL, '8b7d8379e498d2d4', '7747555f37330447', NULL, '8b7d8379e498d2d4', 'VERIFIED', NULL, NULL, '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr0"}]}', NULL, NULL, '51b2b21a8428351527582dd97d92e77a89a5d24b', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-29 17:18:24.91', '2026-12-29 17:18:32.645', '2026-12-29 17:29:32.515', NULL, NULL, NULL, NULL, '2026-12-29 17:18:58', 2, NULL, NULL, NULL, DEFAULT, 'data');
INSERT INTO public.templates VALUES (1, 'router', NULL, 9000, '127.0.1.1', 'lab', 'lab1', 'QEMU', 'PRESENT', false, NULL, NULL, NULL, false, NULL, NULL, NULL, '89a42549ad822e94', NULL, NULL, '89a42549ad822e94', 'VERIFIED', NULL, NULL, '{"settings":{"boot":"c71a50b860030e2b","net0":"85c35c0356872a25","net0.bridge":"d6291f083dede93d","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr1"}]}', NULL, NULL, 'a5c85982ef6b097bdfa6db6da31299019ec21da2', 1073741824, 'data', false, true, NULL, NULL, NULL, '', NULL, false, '2026-12-29 17:18:19.284', '2026-12-29 17:18:20.713', '2026-12-29 17:29:32.515', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, DEFAULT, 'data');
INSERT INTO public.templates VALUES (4, 'alpine-3-replica', NULL, 90001, '127.0.1.1', 'lab', 'lab2', 'LXC', 'PRESENT', true, 9100, 'lab1', NULL, false, NULL, NULL, NULL, '8c74396859a0ae63', NULL, '878ba5caa05543c8', '878ba5caa05543c8', 'VERIFIED', NULL, 'b1e81c74b3d20d61', NULL, NULL, NULL, 'a847ca6951c41d14e82571b4e1576fed063fd891', 1073741824, 'data', false, true, NULL, NULL, NULL, '', NULL, false, '2026-12-29 17:18:23.126', '2026-12-29 17:18:23.215', '2026-12-29 17:29:32.515', NULL, NULL, '2026-12-29 17:18:28.134', '2026-12-29 17:18:29', NULL, NULL, NULL, NULL, NULL, DEFAULT, 'data');
INSERT INTO public.templates VALUES (8, 'debian-20261229.1-replica', NULL, 90007, '127.0.1.1', 'lab', 'lab2', 'QEMU', 'PRESENT', true, 90002, 'lab1', NULL, false, NULL, NULL, NULL, 'e2e615d079045530', '2f7636fe6d7f2073', '8b7d8379e498d2d4', '8b7d8379e498d2d4', 'VERIFIED', NULL, 'b54db90fdb64daa1', NULL, NULL, NULL, '62abe0582e9d92747e69a4547776693b162c4d13', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2026-12-29 17:18:29.112', '2026-12-29 17:18:36.31', '2026-12-29 17:29:32.515', NULL, NULL, '2026-12-29 17:20:09.284', '2026-12-29 17:21:35', '2026-12-29 17:18:58', NULL, NULL, NULL, NULL, DEFAULT, 'data');


INSERT INTO public.webhook_deliveries VALUES (1, 1, 1, 0, 1, NULL, '2026-12-29 17:18:19.284', NULL, 204, NULL, '2026-12-29 17:18:19.284');
INSERT INTO public.webhook_deliveries VALUES (2, 1, 2, 0, 1, NULL, '2026-12-29 17:18:19.284', NULL, 204, NULL, '2026-12-29 17:18:19.284');
INSERT INTO public.webhook_deliveries VALUES (3, 1, 0, 1, 1, NULL, '2026-12-29 17:18:19.284', NULL, 204, NULL, '2026-12-29 17:18:19.284');
INSERT INTO public.webhook_deliveries VALUES (4, 1, 3, 0, 1, NULL, '2026-12-29 17:18:29.284', NULL, 204, NULL, '2026-12-29 17:18:29.284');
INSERT INTO public.webhook_deliveries VALUES (5, 1, 4, 0, 1, NULL, '2026-12-29 17:18:39.284', NULL, 204, NULL, '2026-12-29 17:18:39.284');
INSERT INTO public.webhook_deliveries VALUES (6, 1, 0, 2, 1, NULL, '2026-12-29 17:18:43.284', NULL, 204, NULL, '2026-12-29 17:18:41.284');
INSERT INTO public.webhook_deliveries VALUES (7, 1, 0, 3, 1, NULL, '2026-12-29 17:18:44.284', NULL, 204, NULL, '2026-12-29 17:18:41.284');
INSERT INTO public.webhook_deliveries VALUES (8, 1, 0, 4, 1, NULL, '2026-12-29 17:18:44.284', NULL, 204, NULL, '2026-12-29 17:18:41.284');
INSERT INTO public.webhook_deliveries VALUES (9, 1, 5, 0, 1, NULL, '2026-12-29 17:20:06.284', NULL, 204, NULL, '2026-12-29 17:20:06.284');
INSERT INTO public.webhook_deliveries VALUES (10, 1, 0, 5, 1, NULL, '2026-12-29 17:20:06.284', NULL, 204, NULL, '2026-12-29 17:20:06.284');
INSERT INTO public.webhook_deliveries VALUES (11, 1, 0, 6, 1, NULL, '2026-12-29 17:20:06.284', NULL, 204, NULL, '2026-12-29 17:20:06.284');
INSERT INTO public.webhook_deliveries VALUES (12, 1, 6, 0, 1, NULL, '2026-12-29 17:20:56.918', NULL, 204, NULL, '2026-12-29 17:20:56.284');
INSERT INTO public.webhook_deliveries VALUES (13, 1, 7, 0, 1, NULL, '2026-12-29 17:21:02.284', NULL, 204, NULL, '2026-12-29 17:21:00.918');
INSERT INTO public.webhook_deliveries VALUES (14, 1, 0, 7, 1, NULL, '2026-12-29 17:21:02.284', NULL, 204, NULL, '2026-12-29 17:21:00.918');
INSERT INTO public.webhook_deliveries VALUES (15, 1, 0, 8, 1, NULL, '2026-12-29 17:21:02.918', NULL, 204, NULL, '2026-12-29 17:21:00.918');
INSERT INTO public.webhook_deliveries VALUES (16, 1, 0, 9, 1, NULL, '2026-12-29 17:21:04.284', NULL, 204, NULL, '2026-12-29 17:21:00.918');
INSERT INTO public.webhook_deliveries VALUES (17, 1, 0, 10, 1, NULL, '2026-12-29 17:21:18.284', NULL, 204, NULL, '2026-12-29 17:21:18.284');
INSERT INTO public.webhook_deliveries VALUES (18, 1, 0, 11, 1, NULL, '2026-12-29 17:21:19.284', NULL, 204, NULL, '2026-12-29 17:21:18.284');
INSERT INTO public.webhook_deliveries VALUES (19, 1, 0, 12, 1, NULL, '2026-12-29 17:21:35.284', NULL, 204, NULL, '2026-12-29 17:21:35.284');
INSERT INTO public.webhook_deliveries VALUES (20, 1, 8, 0, 1, NULL, '2026-12-29 17:21:41.284', NULL, 204, NULL, '2026-12-29 17:21:39.284');
INSERT INTO public.webhook_deliveries VALUES (21, 1, 9, 0, 1, NULL, '2026-12-29 17:21:43.284', NULL, 204, NULL, '2026-12-29 17:21:39.284');
INSERT INTO public.webhook_deliveries VALUES (22, 1, 10, 0, 1, NULL, '2026-12-29 17:21:43.284', NULL, 204, NULL, '2026-12-29 17:21:39.284');
INSERT INTO public.webhook_deliveries VALUES (23, 1, 0, 13, 1, NULL, '2026-12-29 17:21:44.284', NULL, 204, NULL, '2026-12-29 17:21:39.284');
INSERT INTO public.webhook_deliveries VALUES (24, 1, 0, 14, 1, NULL, '2026-12-29 17:21:45.284', NULL, 204, NULL, '2026-12-29 17:21:39.284');
INSERT INTO public.webhook_deliveries VALUES (25, 1, 11, 0, 1, NULL, '2026-12-29 17:23:07.284', NULL, 204, NULL, '2026-12-29 17:23:07.284');
INSERT INTO public.webhook_deliveries VALUES (26, 1, 0, 15, 1, NULL, '2026-12-29 17:23:07.284', NULL, 204, NULL, '2026-12-29 17:23:07.284');
INSERT INTO public.webhook_deliveries VALUES (27, 1, 0, 16, 1, NULL, '2026-12-29 17:23:07.284', NULL, 204, NULL, '2026-12-29 17:23:07.284');
INSERT INTO public.webhook_deliveries VALUES (28, 1, 12, 0, 1, NULL, '2026-12-29 17:24:02.097', NULL, 204, NULL, '2026-12-29 17:24:01.284');
INSERT INTO public.webhook_deliveries VALUES (29, 1, 13, 0, 1, NULL, '2026-12-29 17:24:06.097', NULL, 204, NULL, '2026-12-29 17:24:06.097');
INSERT INTO public.webhook_deliveries VALUES (30, 1, 0, 17, 1, NULL, '2026-12-29 17:24:06.097', NULL, 204, NULL, '2026-12-29 17:24:06.097');
INSERT INTO public.webhook_deliveries VALUES (31, 1, 0, 18, 1, NULL, '2026-12-29 17:24:06.097', NULL, 204, NULL, '2026-12-29 17:24:06.097');
INSERT INTO public.webhook_deliveries VALUES (32, 1, 14, 0, 1, NULL, '2026-12-29 17:24:08.097', NULL, 204, NULL, '2026-12-29 17:24:08.097');
INSERT INTO public.webhook_deliveries VALUES (33, 1, 0, 19, 1, NULL, '2026-12-29 17:24:08.097', NULL, 204, NULL, '2026-12-29 17:24:08.097');
INSERT INTO public.webhook_deliveries VALUES (34, 1, 0, 20, 1, NULL, '2026-12-29 17:24:22.097', NULL, 204, NULL, '2026-12-29 17:24:22.097');
INSERT INTO public.webhook_deliveries VALUES (35, 1, 0, 21, 1, NULL, '2026-12-29 17:24:24.097', NULL, 204, NULL, '2026-12-29 17:24:22.097');
INSERT INTO public.webhook_deliveries VALUES (36, 1, 0, 22, 1, NULL, '2026-12-29 17:24:38.097', NULL, 204, NULL, '2026-12-29 17:24:38.097');
INSERT INTO public.webhook_deliveries VALUES (37, 1, 15, 0, 1, NULL, '2026-12-29 17:24:44.097', NULL, 204, NULL, '2026-12-29 17:24:44.097');
INSERT INTO public.webhook_deliveries VALUES (38, 1, 16, 0, 1, NULL, '2026-12-29 17:24:44.097', NULL, 204, NULL, '2026-12-29 17:24:44.097');
INSERT INTO public.webhook_deliveries VALUES (39, 1, 17, 0, 1, NULL, '2026-12-29 17:24:44.097', NULL, 204, NULL, '2026-12-29 17:24:44.097');
INSERT INTO public.webhook_deliveries VALUES (40, 1, 0, 23, 1, NULL, '2026-12-29 17:24:46.097', NULL, 204, NULL, '2026-12-29 17:24:46.097');
INSERT INTO public.webhook_deliveries VALUES (41, 1, 0, 24, 1, NULL, '2026-12-29 17:24:48.097', NULL, 204, NULL, '2026-12-29 17:24:46.097');
INSERT INTO public.webhook_deliveries VALUES (42, 1, 18, 0, 1, NULL, '2026-12-29 17:26:12.097', NULL, 204, NULL, '2026-12-29 17:26:12.097');
INSERT INTO public.webhook_deliveries VALUES (43, 1, 0, 25, 1, NULL, '2026-12-29 17:26:12.097', NULL, 204, NULL, '2026-12-29 17:26:12.097');
INSERT INTO public.webhook_deliveries VALUES (44, 1, 0, 26, 1, NULL, '2026-12-29 17:26:12.097', NULL, 204, NULL, '2026-12-29 17:26:12.097');
INSERT INTO public.webhook_deliveries VALUES (45, 1, 19, 0, 1, NULL, '2026-12-29 17:27:06.278', NULL, 204, NULL, '2026-12-29 17:27:06.097');
INSERT INTO public.webhook_deliveries VALUES (46, 1, 20, 0, 1, NULL, '2026-12-29 17:27:10.278', NULL, 204, NULL, '2026-12-29 17:27:10.278');
INSERT INTO public.webhook_deliveries VALUES (47, 1, 21, 0, 1, NULL, '2026-12-29 17:27:13.097', NULL, 204, NULL, '2026-12-29 17:27:12.278');
INSERT INTO public.webhook_deliveries VALUES (48, 1, 0, 27, 1, NULL, '2026-12-29 17:27:13.097', NULL, 204, NULL, '2026-12-29 17:27:12.278');
INSERT INTO public.webhook_deliveries VALUES (49, 1, 0, 28, 1, NULL, '2026-12-29 17:27:14.278', NULL, 204, NULL, '2026-12-29 17:27:12.278');
INSERT INTO public.webhook_deliveries VALUES (50, 1, 0, 29, 1, NULL, '2026-12-29 17:27:14.284', NULL, 204, NULL, '2026-12-29 17:27:12.278');
INSERT INTO public.webhook_deliveries VALUES (51, 1, 0, 30, 1, NULL, '2026-12-29 17:27:28.097', NULL, 204, NULL, '2026-12-29 17:27:26.284');
INSERT INTO public.webhook_deliveries VALUES (52, 1, 0, 31, 1, NULL, '2026-12-29 17:27:28.097', NULL, 204, NULL, '2026-12-29 17:27:26.284');
INSERT INTO public.webhook_deliveries VALUES (53, 1, 22, 0, 1, NULL, '2026-12-29 17:27:40.097', NULL, 204, NULL, '2026-12-29 17:27:40.097');
INSERT INTO public.webhook_deliveries VALUES (54, 1, 23, 0, 1, NULL, '2026-12-29 17:27:40.097', NULL, 204, NULL, '2026-12-29 17:27:40.097');
INSERT INTO public.webhook_deliveries VALUES (55, 1, 0, 32, 1, NULL, '2026-12-29 17:27:40.097', NULL, 204, NULL, '2026-12-29 17:27:40.097');
INSERT INTO public.webhook_deliveries VALUES (56, 1, 0, 33, 1, NULL, '2026-12-29 17:27:40.097', NULL, 204, NULL, '2026-12-29 17:27:40.097');
INSERT INTO public.webhook_deliveries VALUES (57, 1, 24, 0, 1, NULL, '2026-12-29 17:27:44.284', NULL, 204, NULL, '2026-12-29 17:27:44.097');
INSERT INTO public.webhook_deliveries VALUES (58, 1, 25, 0, 1, NULL, '2026-12-29 17:27:44.297', NULL, 204, NULL, '2026-12-29 17:27:44.097');
INSERT INTO public.webhook_deliveries VALUES (59, 1, 0, 34, 1, NULL, '2026-12-29 17:27:44.297', NULL, 204, NULL, '2026-12-29 17:27:44.097');
INSERT INTO public.webhook_deliveries VALUES (60, 1, 26, 0, 1, NULL, '2026-12-29 17:27:46.297', NULL, 204, NULL, '2026-12-29 17:27:46.297');
INSERT INTO public.webhook_deliveries VALUES (61, 1, 0, 35, 1, NULL, '2026-12-29 17:27:52.297', NULL, 204, NULL, '2026-12-29 17:27:50.297');
INSERT INTO public.webhook_deliveries VALUES (62, 1, 27, 0, 1, NULL, '2026-12-29 17:28:06.298', NULL, 204, NULL, '2026-12-29 17:28:06.297');
INSERT INTO public.webhook_deliveries VALUES (63, 1, 28, 0, 1, NULL, '2026-12-29 17:28:06.311', NULL, 204, NULL, '2026-12-29 17:28:06.297');
INSERT INTO public.webhook_deliveries VALUES (64, 1, 0, 36, 1, NULL, '2026-12-29 17:28:09.284', NULL, 204, NULL, '2026-12-29 17:28:08.311');
INSERT INTO public.webhook_deliveries VALUES (66, 1, 0, 37, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:29:33.284');
INSERT INTO public.webhook_deliveries VALUES (67, 1, 0, 38, 0, NULL, NULL, NULL, NULL, NULL, '2026-12-29 17:29:33.284');
INSERT INTO public.webhook_deliveries VALUES (65, 1, 29, 0, 1, '2026-12-29 17:29:36.244', NULL, NULL, 503, 'The receiver returned HTTP 503.', '2026-12-29 17:29:33.284');


INSERT INTO public.webhooks VALUES (1, 'http://127.0.0.1:45121/hook', 'JSON', 'sealed:v1:7d4cf1a13cda:UzFGmWdrKTXzFvDn4ewB799kNJ5IYThmJoN-0pN90g_lV0k5OyJzw8n3jF_wyaZyXwiovgk09UeRRUjP0n4', '', '', NULL, true, 29, 38, '2026-12-29 17:18:19.284', '2026-12-29 17:18:20.228');


SELECT pg_catalog.setval('public.api_tokens_id_seq', 1, true);


SELECT pg_catalog.setval('public.audit_events_id_seq', 16, true);


SELECT pg_catalog.setval('public.channel_moves_id_seq', 7, true);


SELECT pg_catalog.setval('public.class_machines_id_seq', 3, true);


SELECT pg_catalog.setval('public.classes_id_seq', 1, true);


SELECT pg_catalog.setval('public.families_id_seq', 2, true);


SELECT pg_catalog.setval('public.family_channels_id_seq', 4, true);


SELECT pg_catalog.setval('public.family_versions_id_seq', 5, true);


SELECT pg_catalog.setval('public.hub_events_id_seq', 38, true);


SELECT pg_catalog.setval('public.image_builds_id_seq', 4, true);


SELECT pg_catalog.setval('public.leftover_guests_id_seq', 1, false);


SELECT pg_catalog.setval('public.nodes_id_seq', 3, true);


SELECT pg_catalog.setval('public.plan_blockers_id_seq', 1, true);


SELECT pg_catalog.setval('public.replication_runs_id_seq', 26, true);


SELECT pg_catalog.setval('public.replication_steps_id_seq', 30, true);


SELECT pg_catalog.setval('public.storages_id_seq', 6, true);


SELECT pg_catalog.setval('public.template_changes_id_seq', 29, true);


SELECT pg_catalog.setval('public.templates_id_seq', 23, true);


SELECT pg_catalog.setval('public.webhook_deliveries_id_seq', 67, true);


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


CREATE TRIGGER noted_clusters_cluster_update AFTER UPDATE ON public.clusters FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.name IS DISTINCT FROM new.name) OR (old.host IS DISTINCT FROM new.host) OR (old.port IS DISTINCT FROM new.port) OR (old.configured IS DISTINCT FROM new.configured) OR (old.pve_name IS DISTINCT FROM new.pve_name) OR (old.version IS DISTINCT FROM new.version) OR (old.quorate IS DISTINCT FROM new.quorate) OR (old.certificate_expires_at IS DISTINCT FROM new.certificate_expires_at) OR (old.identity IS DISTINCT FROM new.identity) OR (old.trust IS DISTINCT FROM new.trust) OR (old.first_use IS DISTINCT FROM new.first_use) OR (old.scan_findings IS DISTINCT FROM new.scan_findings) OR (old.last_vmids IS DISTINCT FROM new.last_vmids) OR (old.paused IS DISTINCT FROM new.paused) OR (old.paused_at IS DISTINCT FROM new.paused_at) OR (old.paused_by IS DISTINCT FROM new.paused_by) OR (old.status IS DISTINCT FROM new.status) OR (old.status_since IS DISTINCT FROM new.status_since) OR (old.last_scan_started_at IS DISTINCT FROM new.last_scan_started_at) OR (old.last_scan_at IS DISTINCT FROM new.last_scan_at) OR (old.last_error_at IS DISTINCT FROM new.last_error_at) OR (old.last_error_code IS DISTINCT FROM new.last_error_code) OR (old.last_error_message IS DISTINCT FROM new.last_error_message) OR (old.measures IS DISTINCT FROM new.measures) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.pin_expires_at IS DISTINCT FROM new.pin_expires_at) OR (old.reference_host IS DISTINCT FROM new.reference_host) OR (old.token_expires_at IS DISTINCT FROM new.token_expires_at) OR (old.file_policy IS DISTINCT FROM new.file_policy) OR (old.namesakes IS DISTINCT FROM new.namesakes) OR (old.used_aliases IS DISTINCT FROM new.used_aliases) OR (old.scan_interval_seconds IS DISTINCT FROM new.scan_interval_seconds) OR (old.removed IS DISTINCT FROM new.removed))) EXECUTE FUNCTION public.noted_clusters_cluster();


CREATE TRIGGER noted_clusters_placements_rows AFTER INSERT OR DELETE ON public.clusters FOR EACH ROW EXECUTE FUNCTION public.noted_clusters_placements();


CREATE TRIGGER noted_clusters_placements_update AFTER UPDATE ON public.clusters FOR EACH ROW WHEN (((old.quorate IS DISTINCT FROM new.quorate) OR (old.status IS DISTINCT FROM new.status) OR (old.file_policy IS DISTINCT FROM new.file_policy) OR (old.namesakes IS DISTINCT FROM new.namesakes) OR (old.used_aliases IS DISTINCT FROM new.used_aliases) OR (old.removed IS DISTINCT FROM new.removed))) EXECUTE FUNCTION public.noted_clusters_placements();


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


CREATE TRIGGER noted_replication_runs_replicationrun_update AFTER UPDATE ON public.replication_runs FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.kind IS DISTINCT FROM new.kind) OR (old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.trigger IS DISTINCT FROM new.trigger) OR (old.status IS DISTINCT FROM new.status) OR (old.outcome IS DISTINCT FROM new.outcome) OR (old.request IS DISTINCT FROM new.request) OR (old.class_id IS DISTINCT FROM new.class_id) OR (old.family IS DISTINCT FROM new.family) OR (old.idempotency_key IS DISTINCT FROM new.idempotency_key) OR (old.steps_total IS DISTINCT FROM new.steps_total) OR (old.steps_done IS DISTINCT FROM new.steps_done) OR (old.steps_failed IS DISTINCT FROM new.steps_failed) OR (old.bytes_total IS DISTINCT FROM new.bytes_total) OR (old.bytes_done IS DISTINCT FROM new.bytes_done) OR (old.overlap_bytes IS DISTINCT FROM new.overlap_bytes) OR (old.bytes_per_second IS DISTINCT FROM new.bytes_per_second) OR (old.progress_at IS DISTINCT FROM new.progress_at) OR (old.error_code IS DISTINCT FROM new.error_code) OR (old.error_message IS DISTINCT FROM new.error_message) OR (old.cancel_requested_at IS DISTINCT FROM new.cancel_requested_at) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.started_at IS DISTINCT FROM new.started_at) OR (old.finished_at IS DISTINCT FROM new.finished_at))) EXECUTE FUNCTION public.noted_replication_runs_replicationrun();


CREATE TRIGGER noted_replication_steps_replicationstep_rows AFTER INSERT OR DELETE ON public.replication_steps FOR EACH ROW EXECUTE FUNCTION public.noted_replication_steps_replicationstep();


CREATE TRIGGER noted_replication_steps_replicationstep_update AFTER UPDATE ON public.replication_steps FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.run_id IS DISTINCT FROM new.run_id) OR (old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.kind IS DISTINCT FROM new.kind) OR (old.guest_kind IS DISTINCT FROM new.guest_kind) OR (old.phase IS DISTINCT FROM new.phase) OR (old.source_vmid IS DISTINCT FROM new.source_vmid) OR (old.source_node IS DISTINCT FROM new.source_node) OR (old.source_generation IS DISTINCT FROM new.source_generation) OR (old.clone_source_vmid IS DISTINCT FROM new.clone_source_vmid) OR (old.clone_source_node IS DISTINCT FROM new.clone_source_node) OR (old.target_node IS DISTINCT FROM new.target_node) OR (old.target_storage IS DISTINCT FROM new.target_storage) OR (old.method IS DISTINCT FROM new.method) OR (old.name IS DISTINCT FROM new.name) OR (old.vmid IS DISTINCT FROM new.vmid) OR (old.remote_cluster_id IS DISTINCT FROM new.remote_cluster_id) OR (old.remote_node IS DISTINCT FROM new.remote_node) OR (old.remote_vmid IS DISTINCT FROM new.remote_vmid) OR (old.remote_upid IS DISTINCT FROM new.remote_upid) OR (old.token IS DISTINCT FROM new.token) OR (old.upid IS DISTINCT FROM new.upid) OR (old.class_id IS DISTINCT FROM new.class_id) OR (old.replaces_vmid IS DISTINCT FROM new.replaces_vmid) OR (old.parameters IS DISTINCT FROM new.parameters) OR (old.basis IS DISTINCT FROM new.basis) OR (old.rejected_at IS DISTINCT FROM new.rejected_at) OR (old.attempts IS DISTINCT FROM new.attempts) OR (old.not_before IS DISTINCT FROM new.not_before) OR (old.bytes_total IS DISTINCT FROM new.bytes_total) OR (old.bytes_done IS DISTINCT FROM new.bytes_done) OR (old.bytes_per_second IS DISTINCT FROM new.bytes_per_second) OR (old.progress_at IS DISTINCT FROM new.progress_at) OR (old.error_code IS DISTINCT FROM new.error_code) OR (old.error_message IS DISTINCT FROM new.error_message) OR (old.error_detail IS DISTINCT FROM new.error_detail) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.started_at IS DISTINCT FROM new.started_at) OR (old.finished_at IS DISTINCT FROM new.finished_at) OR (old.error_cause IS DISTINCT FROM new.error_cause))) EXECUTE FUNCTION public.noted_replication_steps_replicationstep();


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


CREATE TRIGGER noted_templates_template_update AFTER UPDATE ON public.templates FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.name IS DISTINCT FROM new.name) OR (old.assigned_name IS DISTINCT FROM new.assigned_name) OR (old.proxmox_vmid IS DISTINCT FROM new.proxmox_vmid) OR (old.cluster_ip IS DISTINCT FROM new.cluster_ip) OR (old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.node IS DISTINCT FROM new.node) OR (old.kind IS DISTINCT FROM new.kind) OR (old.state IS DISTINCT FROM new.state) OR (old.is_replica IS DISTINCT FROM new.is_replica) OR (old.source_vmid IS DISTINCT FROM new.source_vmid) OR (old.source_node IS DISTINCT FROM new.source_node) OR (old.source_cluster_id IS DISTINCT FROM new.source_cluster_id) OR (old.is_class_template IS DISTINCT FROM new.is_class_template) OR (old.class_id IS DISTINCT FROM new.class_id) OR (old.original_template_id IS DISTINCT FROM new.original_template_id) OR (old.created_by IS DISTINCT FROM new.created_by) OR (old.generation IS DISTINCT FROM new.generation) OR (old.machine_id IS DISTINCT FROM new.machine_id) OR (old.source_generation IS DISTINCT FROM new.source_generation) OR (old.build_id IS DISTINCT FROM new.build_id) OR (old.integrity IS DISTINCT FROM new.integrity) OR (old.integrity_detail IS DISTINCT FROM new.integrity_detail) OR (old.settings_baseline IS DISTINCT FROM new.settings_baseline) OR (old.compared_settings IS DISTINCT FROM new.compared_settings) OR (old.visible_digest IS DISTINCT FROM new.visible_digest) OR (old.password_changed_at IS DISTINCT FROM new.password_changed_at) OR (old.config_digest IS DISTINCT FROM new.config_digest) OR (old.disk_bytes IS DISTINCT FROM new.disk_bytes) OR (old.storage_names IS DISTINCT FROM new.storage_names) OR (old.on_shared_storage IS DISTINCT FROM new.on_shared_storage) OR (old.linked_clones IS DISTINCT FROM new.linked_clones) OR (old.cores IS DISTINCT FROM new.cores) OR (old.memory_bytes IS DISTINCT FROM new.memory_bytes) OR (old.os_type IS DISTINCT FROM new.os_type) OR (old.tags IS DISTINCT FROM new.tags) OR (old.pool IS DISTINCT FROM new.pool) OR (old.imported IS DISTINCT FROM new.imported) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.missing_since IS DISTINCT FROM new.missing_since) OR (old.reopened_at IS DISTINCT FROM new.reopened_at) OR (old.copied_at IS DISTINCT FROM new.copied_at) OR (old.disk_created_at IS DISTINCT FROM new.disk_created_at) OR (old.built_at IS DISTINCT FROM new.built_at) OR (old.version_id IS DISTINCT FROM new.version_id) OR (old.integrity_code IS DISTINCT FROM new.integrity_code) OR (old.edit_decision IS DISTINCT FROM new.edit_decision) OR (old.original_baseline IS DISTINCT FROM new.original_baseline) OR (old.proxmox_name IS DISTINCT FROM new.proxmox_name) OR (old.clone_storage_names IS DISTINCT FROM new.clone_storage_names))) EXECUTE FUNCTION public.noted_templates_template();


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


