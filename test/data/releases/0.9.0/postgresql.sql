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
    'OUTDATED'
);


CREATE TYPE public."IntegrityCode" AS ENUM (
    'DISK_REPLACED',
    'PUBLICATION_UNVERIFIED',
    'RESTORED',
    'RESTORE_LOGGED',
    'EMPTY'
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
    'CLASS_PUBLISH',
    'RECOVERY'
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
    'BUILD',
    'RECOVER'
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


CREATE TYPE public."TemplateHistory" AS ENUM (
    'CONVERTED',
    'RESTORED',
    'UNKNOWN',
    'RECOVERED'
);


CREATE TYPE public."TemplateState" AS ENUM (
    'MISSING',
    'ORPHANED',
    'OUTDATED',
    'PRESENT',
    'PREVIOUS'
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
    family text COLLATE pg_catalog."C",
    in_use_since timestamp(3) without time zone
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
    CREATE OR REPLACE TRIGGER "noted_templates_template_update" AFTER UPDATE ON "templates" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."assigned_name" IS DISTINCT FROM NEW."assigned_name" OR OLD."proxmox_vmid" IS DISTINCT FROM NEW."proxmox_vmid" OR OLD."cluster_ip" IS DISTINCT FROM NEW."cluster_ip" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."node" IS DISTINCT FROM NEW."node" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."state" IS DISTINCT FROM NEW."state" OR OLD."is_replica" IS DISTINCT FROM NEW."is_replica" OR OLD."source_vmid" IS DISTINCT FROM NEW."source_vmid" OR OLD."source_node" IS DISTINCT FROM NEW."source_node" OR OLD."source_cluster_id" IS DISTINCT FROM NEW."source_cluster_id" OR OLD."is_class_template" IS DISTINCT FROM NEW."is_class_template" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."original_template_id" IS DISTINCT FROM NEW."original_template_id" OR OLD."created_by" IS DISTINCT FROM NEW."created_by" OR OLD."generation" IS DISTINCT FROM NEW."generation" OR OLD."machine_id" IS DISTINCT FROM NEW."machine_id" OR OLD."source_generation" IS DISTINCT FROM NEW."source_generation" OR OLD."build_id" IS DISTINCT FROM NEW."build_id" OR OLD."integrity" IS DISTINCT FROM NEW."integrity" OR OLD."integrity_detail" IS DISTINCT FROM NEW."integrity_detail" OR OLD."settings_baseline" IS DISTINCT FROM NEW."settings_baseline" OR OLD."compared_settings" IS DISTINCT FROM NEW."compared_settings" OR OLD."visible_digest" IS DISTINCT FROM NEW."visible_digest" OR OLD."password_changed_at" IS DISTINCT FROM NEW."password_changed_at" OR OLD."config_digest" IS DISTINCT FROM NEW."config_digest" OR OLD."disk_bytes" IS DISTINCT FROM NEW."disk_bytes" OR OLD."storage_names" IS DISTINCT FROM NEW."storage_names" OR OLD."on_shared_storage" IS DISTINCT FROM NEW."on_shared_storage" OR OLD."linked_clones" IS DISTINCT FROM NEW."linked_clones" OR OLD."cores" IS DISTINCT FROM NEW."cores" OR OLD."memory_bytes" IS DISTINCT FROM NEW."memory_bytes" OR OLD."os_type" IS DISTINCT FROM NEW."os_type" OR OLD."tags" IS DISTINCT FROM NEW."tags" OR OLD."pool" IS DISTINCT FROM NEW."pool" OR OLD."imported" IS DISTINCT FROM NEW."imported" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."missing_since" IS DISTINCT FROM NEW."missing_since" OR OLD."reopened_at" IS DISTINCT FROM NEW."reopened_at" OR OLD."copied_at" IS DISTINCT FROM NEW."copied_at" OR OLD."disk_created_at" IS DISTINCT FROM NEW."disk_created_at" OR OLD."built_at" IS DISTINCT FROM NEW."built_at" OR OLD."version_id" IS DISTINCT FROM NEW."version_id" OR OLD."integrity_code" IS DISTINCT FROM NEW."integrity_code" OR OLD."edit_decision" IS DISTINCT FROM NEW."edit_decision" OR OLD."original_baseline" IS DISTINCT FROM NEW."original_baseline" OR OLD."proxmox_name" IS DISTINCT FROM NEW."proxmox_name" OR OLD."clone_storage_names" IS DISTINCT FROM NEW."clone_storage_names" OR OLD."discovered_at" IS DISTINCT FROM NEW."discovered_at" OR OLD."data_disks" IS DISTINCT FROM NEW."data_disks" OR OLD."history" IS DISTINCT FROM NEW."history" OR OLD."identity" IS DISTINCT FROM NEW."identity" OR OLD."may_be_newer" IS DISTINCT FROM NEW."may_be_newer" OR OLD."previous_profile" IS DISTINCT FROM NEW."previous_profile" OR OLD."source_profile" IS DISTINCT FROM NEW."source_profile" OR OLD."has_lost_marker" IS DISTINCT FROM NEW."has_lost_marker" OR OLD."orphaned_at" IS DISTINCT FROM NEW."orphaned_at" OR OLD."boot_cd_drive" IS DISTINCT FROM NEW."boot_cd_drive" OR OLD."boot_iso" IS DISTINCT FROM NEW."boot_iso" OR OLD."current_since" IS DISTINCT FROM NEW."current_since" OR OLD."kept_until" IS DISTINCT FROM NEW."kept_until" OR OLD."previous_lost_at" IS DISTINCT FROM NEW."previous_lost_at" OR OLD."replaced_at" IS DISTINCT FROM NEW."replaced_at") EXECUTE FUNCTION "noted_templates_template"();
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
    CREATE OR REPLACE TRIGGER "noted_nodes_cluster_update" AFTER UPDATE ON "nodes" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."state" IS DISTINCT FROM NEW."state" OR OLD."version" IS DISTINCT FROM NEW."version" OR OLD."cpus" IS DISTINCT FROM NEW."cpus" OR OLD."memory_total" IS DISTINCT FROM NEW."memory_total" OR OLD."guests" IS DISTINCT FROM NEW."guests" OR OLD."last_error_code" IS DISTINCT FROM NEW."last_error_code" OR OLD."last_error_message" IS DISTINCT FROM NEW."last_error_message" OR OLD."unread_since" IS DISTINCT FROM NEW."unread_since") EXECUTE FUNCTION "noted_nodes_cluster"();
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
    CREATE OR REPLACE TRIGGER "noted_clusters_placements_update" AFTER UPDATE ON "clusters" FOR EACH ROW WHEN (OLD."quorate" IS DISTINCT FROM NEW."quorate" OR OLD."paused" IS DISTINCT FROM NEW."paused" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."file_policy" IS DISTINCT FROM NEW."file_policy" OR OLD."namesakes" IS DISTINCT FROM NEW."namesakes" OR OLD."used_aliases" IS DISTINCT FROM NEW."used_aliases" OR OLD."removed" IS DISTINCT FROM NEW."removed" OR OLD."due_work" IS DISTINCT FROM NEW."due_work") EXECUTE FUNCTION "noted_clusters_placements"();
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
    CREATE OR REPLACE TRIGGER "noted_applied_tags_placements_update" AFTER UPDATE ON "applied_tags" FOR EACH ROW WHEN (OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."vmid" IS DISTINCT FROM NEW."vmid" OR OLD."generation" IS DISTINCT FROM NEW."generation" OR OLD."wanted" IS DISTINCT FROM NEW."wanted" OR OLD."channels" IS DISTINCT FROM NEW."channels" OR OLD."failures" IS DISTINCT FROM NEW."failures" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."retry_at" IS DISTINCT FROM NEW."retry_at" OR OLD."family" IS DISTINCT FROM NEW."family" OR OLD."in_use_since" IS DISTINCT FROM NEW."in_use_since") EXECUTE FUNCTION "noted_applied_tags_placements"();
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
    marker_key text COLLATE pg_catalog."C",
    source_profile text COLLATE pg_catalog."C"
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
    last_error_message text COLLATE pg_catalog."C",
    unread_since timestamp(3) without time zone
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
    discovered_at timestamp(3) without time zone,
    data_disks integer DEFAULT 1 NOT NULL,
    history public."TemplateHistory",
    identity text COLLATE pg_catalog."C",
    may_be_newer boolean DEFAULT false NOT NULL,
    previous_profile text COLLATE pg_catalog."C",
    source_profile text COLLATE pg_catalog."C",
    has_lost_marker boolean DEFAULT false NOT NULL,
    orphaned_at timestamp(3) without time zone,
    boot_cd_drive text COLLATE pg_catalog."C",
    boot_iso text COLLATE pg_catalog."C",
    current_since timestamp(3) without time zone,
    kept_until timestamp(3) without time zone,
    previous_lost_at timestamp(3) without time zone,
    replaced_at timestamp(3) without time zone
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


INSERT INTO public._prisma_migrations VALUES ('893a3943-d982-4511-97e3-56bc0957cffb', 'e303644530809e914b3e5f5034626209621ce1accceebda4a7ea5adf21374a67', '2027-01-01 13:43:15.058387', '20261227000000_initial', NULL, NULL, '2027-01-01 13:43:15.058387', 1);
INSERT INTO public._prisma_migrations VALUES ('e2b6491c-d203-4f5a-b98f-bf577bbbf11e', 'ed4309ff477d524df290ed3cfbb6e1836b5cdd8286bb05f50a3f0d5bcf4624c4', '2027-01-01 13:43:15.058387', '20261227000001_after_0_3_0', NULL, NULL, '2027-01-01 13:43:15.058387', 1);
INSERT INTO public._prisma_migrations VALUES ('d9d6620f-564d-4e55-acb4-fd7babbbf139', '4f993337f766072b295ce3ba5e68414ffe6395e652906e91ea46aab36dac31b8', '2027-01-01 13:43:15.058387', '20261227000002_plan_blockers', NULL, NULL, '2027-01-01 13:43:15.058387', 1);
INSERT INTO public._prisma_migrations VALUES ('be25be49-8094-4b4e-9b46-239f20e270de', '04d0b0e409aa70c61e8485badcbe9bf798dc71b181d07c4775f929c58900a7b4', '2027-01-01 13:43:15.058387', '20261227000003_compared_settings', NULL, NULL, '2027-01-01 13:43:15.058387', 1);
INSERT INTO public._prisma_migrations VALUES ('43eb780a-5804-405a-a3d9-04407f2a504e', '89508f5cbdc4b52cd4e060db7c6fdb25d5bf3b27b15a4446b7e9a9a1bb0d82ba', '2027-01-01 13:43:15.058387', '20261227000004_facts', NULL, NULL, '2027-01-01 13:43:15.058387', 1);
INSERT INTO public._prisma_migrations VALUES ('57ee1dda-7030-4977-98e9-325d3c21e2ee', '4c92c4e9587638f0e460c99bdf5a0f6cdb5ad16e56ff03b111b3a3059acd1c77', '2027-01-01 13:43:15.058387', '20261227000005_revoked_builds', NULL, NULL, '2027-01-01 13:43:15.058387', 1);
INSERT INTO public._prisma_migrations VALUES ('4a617597-3450-4407-864d-769abee0eb04', '8a3639f713b0607c6488741a71d435b75c0a7fcb3cbdcfb3dcdc8e1d55b69419', '2027-01-01 13:43:15.058387', '20261227000006_blocked_runs', NULL, NULL, '2027-01-01 13:43:15.058387', 1);
INSERT INTO public._prisma_migrations VALUES ('1df3a21f-4e21-4290-b543-aacfcbe132e3', '3ad0728c6fc75a6fd64ea8162030ff36e056b1ae2d852db583b85b194496e5b6', '2027-01-01 13:43:15.058387', '20261227000006_class_keys', NULL, NULL, '2027-01-01 13:43:15.058387', 1);
INSERT INTO public._prisma_migrations VALUES ('3277265e-123a-40d8-8a04-5562be4f5206', '9b2e3182d49bda952712fc62f2a6609237bbbe7858c746c3975e5fae0b40277c', '2027-01-01 13:43:15.058387', '20261227000006_cleared_problems', NULL, NULL, '2027-01-01 13:43:15.058387', 1);
INSERT INTO public._prisma_migrations VALUES ('0f420a2b-365a-4f29-bd77-e1ea6535861c', '89fc5efd76842b8f8b678144512dc74a1f9f71ad7cbeda4829a43763c82a77cb', '2027-01-01 13:43:15.058387', '20261228000000_proxmox_name', NULL, NULL, '2027-01-01 13:43:15.058387', 1);
INSERT INTO public._prisma_migrations VALUES ('40b31502-b62e-4678-85ff-5a1d39f5d36c', '4acd784ec2be1be5644ac0dc57d25894461755ace442e42b62927c1239186820', '2027-01-01 13:43:15.058387', '20261228000001_change_kinds', NULL, NULL, '2027-01-01 13:43:15.058387', 1);
INSERT INTO public._prisma_migrations VALUES ('e95d2f75-db9a-40c9-b413-388a1e2633c3', '70f0e3883c0e145fd3b64589a5b0f52bf496587eb71ed65e6a85eb4f7d2254e7', '2027-01-01 13:43:15.058387', '20261228000002_gotify', NULL, NULL, '2027-01-01 13:43:15.058387', 1);
INSERT INTO public._prisma_migrations VALUES ('efd18fcd-6bbc-40a6-b8b5-011faaf0e104', 'dc13636028330b19d04f8b4459f16ec7f0a6c0fb12e595c21407fc7a10c131f8', '2027-01-01 13:43:15.058387', '20261229000000_version_machines', NULL, NULL, '2027-01-01 13:43:15.058387', 1);
INSERT INTO public._prisma_migrations VALUES ('b5d3325b-d95d-40d0-a874-4960bfc4d94b', 'ad0220f69b8d5d19ba887574a962155293a5f490ec78ecf96f36325634171157', '2027-01-01 13:43:15.058387', '20261229000005_restored', NULL, NULL, '2027-01-01 13:43:15.058387', 1);
INSERT INTO public._prisma_migrations VALUES ('68a92f34-62d4-436d-a9b4-73a7d1109f79', '3333aa43fb04ad5bf0e4b8ba3afdf0d85cbd2f4c6c2ee76c0c01d33f706c817f', '2027-01-01 13:43:15.058387', '20261229070201_scan_interval', NULL, NULL, '2027-01-01 13:43:15.058387', 1);
INSERT INTO public._prisma_migrations VALUES ('26366c2e-146e-4b67-be1e-b51868f1d8f0', '4a33596ed8c4a848a72ad84ec21137d4b9f14c98de1eff2bd4e943a8c84b0759', '2027-01-01 13:43:15.058387', '20261229071002_stage_failures', NULL, NULL, '2027-01-01 13:43:15.058387', 1);
INSERT INTO public._prisma_migrations VALUES ('3129e8f5-674a-4df8-a3ab-1a704d79664a', 'd3d538096aec4849b16c190b468d2dcb98bd77cbc7879547ffb9f93d7be5be5d', '2027-01-01 13:43:15.058387', '20261229104313_clone_storages', NULL, NULL, '2027-01-01 13:43:15.058387', 1);
INSERT INTO public._prisma_migrations VALUES ('bf0a920f-3a37-43ce-a944-3891978855ea', '7386d05b70a1797984c9e3fff20ad766efb9cc0ed5d0eb7e1495e626af85a63d', '2027-01-01 13:43:15.058387', '20261229104427_removed_clusters', NULL, NULL, '2027-01-01 13:43:15.058387', 1);
INSERT INTO public._prisma_migrations VALUES ('e1e301e2-67da-4f50-8d5e-ab323566ad95', '2e681d222a54836be44eb5e250182db77d514587aa9521a7280d8236722ec1b7', '2027-01-01 13:43:15.058387', '20261229104500_merge_same_names', NULL, NULL, '2027-01-01 13:43:15.058387', 1);
INSERT INTO public._prisma_migrations VALUES ('e4b35115-2731-4cff-8780-8ec52e945136', '7c32e17f9a942f003b1ca02e60bfee7fbad42e21a46a5e87a41fe3f6d8dffaf1', '2027-01-01 13:43:15.058387', '20261230012335_step_waiting_for', NULL, NULL, '2027-01-01 13:43:15.058387', 1);
INSERT INTO public._prisma_migrations VALUES ('608c1f5e-1fcc-4e97-8571-4e89c9d8c97e', '0422699319ee4a072a4e12ecfb5e94a4d9965e5057f4ed3e070a0495a0479424', '2027-01-01 13:43:15.058387', '20261230051023_cluster_due_work', NULL, NULL, '2027-01-01 13:43:15.058387', 1);
INSERT INTO public._prisma_migrations VALUES ('922e0a56-5862-405e-b881-779275665301', 'c088d9a0a84a6a49de470f7ecc4f0f9973f4e93df24be1d785dbde27ce75ccb8', '2027-01-01 13:43:15.058387', '20261231050835_run_advanced_at', NULL, NULL, '2027-01-01 13:43:15.058387', 1);
INSERT INTO public._prisma_migrations VALUES ('5293ad34-b0eb-4293-9fe9-e1ae797c8230', 'bb4b9e1ca0c8f3db01b368a4f10c717c51a941f9cbb1966e895ee541c95afd35', '2027-01-01 13:43:15.058387', '20261231052630_run_triggers', NULL, NULL, '2027-01-01 13:43:15.058387', 1);
INSERT INTO public._prisma_migrations VALUES ('e849d8d0-4f4b-44b7-82d2-80743ee348d4', '0e15a0e220496dfcd20c40bdf92324926c2b9ef2c2483d80c8e8a811aacc596a', '2027-01-01 13:43:15.058387', '20261231055251_template_discovered_at', NULL, NULL, '2027-01-01 13:43:15.058387', 1);
INSERT INTO public._prisma_migrations VALUES ('50972395-21af-4562-9d47-af29d8e97524', '5e74ddd26726cc6d16c188238de2fdc5c2bd3f7d91cce967d9990cd7b513b094', '2027-01-01 13:43:15.058387', '20261231061852_restore_logged', NULL, NULL, '2027-01-01 13:43:15.058387', 1);
INSERT INTO public._prisma_migrations VALUES ('a42df330-9702-4ae7-9014-9b12ff6256b8', '9e212cfd4ed30bd6682a81a082a3430a5b8c47d8aa059ca1104d2617552a5324', '2027-01-01 13:43:15.058387', '20261231184755_template_profiles', NULL, NULL, '2027-01-01 13:43:15.058387', 1);
INSERT INTO public._prisma_migrations VALUES ('e884888d-900e-4fa8-b9df-c4ef24fee335', '3b8710e0b56a5e6373b040b0f0441afcc3573c8e0019f40ff093dac9be530963', '2027-01-01 13:43:15.058387', '20261231185205_lost_markers', NULL, NULL, '2027-01-01 13:43:15.058387', 1);
INSERT INTO public._prisma_migrations VALUES ('3cd3e6af-908a-4963-8e82-3f825a273085', 'e7e1fba7387eacc1ccc99faa91243e98b8e2cd100c8198c54bbe92d9a8a899d6', '2027-01-01 13:43:15.058387', '20261231191652_empty_templates', NULL, NULL, '2027-01-01 13:43:15.058387', 1);
INSERT INTO public._prisma_migrations VALUES ('94c0ab42-7556-4f28-b3c5-98d561ca2a86', '7d038f66e9add7235bd2ce0797ede24a17369f1d61e5aba514c95dac6d605846', '2027-01-01 13:43:15.058387', '20261231193000_orphaned_at', NULL, NULL, '2027-01-01 13:43:15.058387', 1);
INSERT INTO public._prisma_migrations VALUES ('587de4c7-d196-4d1d-bbf9-0f4005f6c559', 'ede87a5cacd752a27c3f40f38565ab0fceb939efb90681bd9c207f1d744519f6', '2027-01-01 13:43:15.058387', '20261231201000_in_use_since', NULL, NULL, '2027-01-01 13:43:15.058387', 1);
INSERT INTO public._prisma_migrations VALUES ('55c35041-e436-43d3-99c7-54905418bafd', '6b63d2ad4b5a96660aaa5a2a6553930f5a5a8c2f3d4ae233421231e16a4dfce0', '2027-01-01 13:43:15.058387', '20261231220000_state_names', NULL, NULL, '2027-01-01 13:43:15.058387', 1);
INSERT INTO public._prisma_migrations VALUES ('5d287515-a291-402e-be05-664482957ce6', '3331a52a7d0ad35d2866aa7d7708416c53155302288540114724eb7e17bc1fad', '2027-01-01 13:43:15.058387', '20270101083313_boot_iso', NULL, NULL, '2027-01-01 13:43:15.058387', 1);
INSERT INTO public._prisma_migrations VALUES ('47a55904-82b4-43a7-8521-a7bec1e53e17', '370136fb3de3b8265ef180d6fed31982bfb16647f70fcda8c87a8277926060f9', '2027-01-01 13:43:15.058387', '20270101092233_previous_images', NULL, NULL, '2027-01-01 13:43:15.058387', 1);
INSERT INTO public._prisma_migrations VALUES ('17e03e82-9279-4c00-b643-ad24a006b3ed', '977735ad359d4a967f8eed4a6d03cbf7caa63ad7e1d5c3edf49ea657231c025a', '2027-01-01 13:43:15.058387', '20270101094045_recovery', NULL, NULL, '2027-01-01 13:43:15.058387', 1);
INSERT INTO public._prisma_migrations VALUES ('6455f8a3-0a9c-44a7-8299-83013017aff7', '787c7506854c0c13c170a064c791044236501b5715fd0d1720d897506f03d961', '2027-01-01 13:43:15.058387', '20270101094418_namesakes', NULL, NULL, '2027-01-01 13:43:15.058387', 1);


INSERT INTO public.api_tokens VALUES (1, 'ci', 'OPERATOR', '["lab"]', 'c6f5fa2e83f013a34a17ec663b79c0499b6defe3256702fc1579f2ad96181359', '2027-01-01 13:52:12.897', '2027-01-02 13:52:12.897', NULL, NULL, NULL);


INSERT INTO public.applied_tags VALUES ('edge', 90010, '849e78e437ffcced', NULL, '', 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.applied_tags VALUES ('lab', 90013, 'ae6c99a69eeb4fc9', NULL, '', 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.applied_tags VALUES ('lab', 90012, 'a777c5e84a868b9c', NULL, '', 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.applied_tags VALUES ('lab', 90014, '7d502d9b87481bf5', NULL, 'revoked-dce1c0f0-myd1xm89', 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.applied_tags VALUES ('edge', 90015, 'db73670e82d451e0', NULL, 'revoked-5c870128-myd1xm89', 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.applied_tags VALUES ('lab', 90008, '1ff490bf6b44c52b', NULL, '', 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.applied_tags VALUES ('edge', 90009, '78fb75bc2eecbaea', NULL, '', 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.applied_tags VALUES ('lab', 90018, '969261993e71b1ca', NULL, '', 0, NULL, NULL, NULL, NULL, NULL);


INSERT INTO public.audit_events VALUES (1, '2027-01-01 13:43:14.897', 'command line', NULL, 'ADMIN', NULL, 'createWebhook', '{"secret":"***","url":"http://127.0.0.1:34033/***"}', NULL, false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (2, '2027-01-01 13:43:44.897', 'command line', NULL, 'ADMIN', NULL, 'buildFamily', '{"family":"debian"}', 'family debian', false, 'DONE', NULL, 3, 1);
INSERT INTO public.audit_events VALUES (3, '2027-01-01 13:46:05.897', 'command line', NULL, 'ADMIN', NULL, 'replicate', '{"dryRun":false,"retry":false}', NULL, false, 'DONE', NULL, 5, 1);
INSERT INTO public.audit_events VALUES (4, '2027-01-01 13:46:20.897', 'command line', NULL, 'ADMIN', NULL, 'promoteVersion', '{"channel":"stable","family":"debian","version":"20270101.1"}', 'family debian, channel stable, version 20270101.1', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (5, '2027-01-01 13:46:35.897', 'command line', NULL, 'ADMIN', NULL, 'buildFamily', '{"family":"debian"}', 'family debian', false, 'DONE', NULL, 9, 1);
INSERT INTO public.audit_events VALUES (6, '2027-01-01 13:48:50.897', 'command line', NULL, 'ADMIN', NULL, 'replicate', '{"dryRun":false,"retry":false}', NULL, false, 'DONE', NULL, 11, 1);
INSERT INTO public.audit_events VALUES (7, '2027-01-01 13:49:05.897', 'command line', NULL, 'ADMIN', NULL, 'promoteVersion', '{"channel":"stable","family":"debian","version":"20270101.2"}', 'family debian, channel stable, version 20270101.2', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (8, '2027-01-01 13:49:20.897', 'command line', NULL, 'ADMIN', NULL, 'buildFamily', '{"family":"debian"}', 'family debian', false, 'DONE', NULL, 15, 1);
INSERT INTO public.audit_events VALUES (9, '2027-01-01 13:51:42.897', 'command line', NULL, 'ADMIN', NULL, 'replicate', '{"dryRun":false,"retry":false}', NULL, false, 'DONE', NULL, 17, 1);
INSERT INTO public.audit_events VALUES (10, '2027-01-01 13:51:57.897', 'command line', NULL, 'ADMIN', NULL, 'revokeVersion', '{"family":"debian","reason":"Vulnerable","version":"20270101.3"}', 'family debian, version 20270101.3', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (11, '2027-01-01 13:52:12.897', 'command line', NULL, 'ADMIN', NULL, 'createToken', '{"clusterIds":["lab"],"expiresAt":"2027-01-02T13:52:12.897Z","name":"ci","role":"OPERATOR"}', 'ci', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (12, '2027-01-01 13:52:12.897', 'command line', NULL, 'ADMIN', NULL, 'setReplicationPolicy', '{"clusterId":"lab","dryRun":false,"policy":{"reservePercent":5}}', 'cluster lab', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (13, '2027-01-01 13:52:12.897', 'command line', NULL, 'ADMIN', NULL, 'createClass', '{"clusterId":"lab","dryRun":false,"name":"Linux","roster":"Ada\nBen","source":"debian@stable"}', 'Linux, cluster lab', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (14, '2027-01-01 13:52:12.897', 'command line', NULL, 'ADMIN', NULL, 'deployClass', '{"dryRun":false,"id":"1","idempotencyKey":"deployment"}', 'class 1', false, 'DONE', NULL, 20, 1);
INSERT INTO public.audit_events VALUES (15, '2027-01-01 13:52:32.897', 'command line', NULL, 'ADMIN', NULL, 'acknowledgeProblem', '{"key":"lab/removals/IN_GRACE_PERIOD/90014"}', 'problem lab/removals/IN_GRACE_PERIOD/90014', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (16, '2027-01-01 13:52:32.897', 'command line', NULL, 'ADMIN', NULL, 'buildFamily', '{"family":"debian"}', 'family debian', false, 'DONE', NULL, 21, 1);


INSERT INTO public.changed_rows VALUES ('Feed', '31733affc5c0', NULL, '0');
INSERT INTO public.changed_rows VALUES ('Template', '1', 'lab', '750');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '1', 'lab', '750');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '2', 'lab', '750');
INSERT INTO public.changed_rows VALUES ('Template', '2', 'lab', '757');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '2', 'edge', '775');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '1', 'lab', '795');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '3', 'lab', '795');
INSERT INTO public.changed_rows VALUES ('Template', '3', 'lab', '811');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '2', 'lab', '821');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '4', 'lab', '821');
INSERT INTO public.changed_rows VALUES ('Template', '4', 'lab', '822');
INSERT INTO public.changed_rows VALUES ('Family', '1', NULL, '823');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '1', 'lab', '826');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '3', 'lab', '904');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '5', 'lab', '904');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '3', 'lab', '910');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '4', 'lab', '986');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '6', 'lab', '986');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '5', 'lab', '993');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '7', 'edge', '993');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '4', 'lab', '1015');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '6', 'edge', '1046');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '5', 'lab', '1050');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '6', 'edge', '1110');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '9', 'lab', '1125');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '10', 'lab', '1127');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '12', 'edge', '1297');
INSERT INTO public.changed_rows VALUES ('Template', '10', 'lab', '1484');
INSERT INTO public.changed_rows VALUES ('Template', '9', 'lab', '1484');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '19', 'lab', '1700');
INSERT INTO public.changed_rows VALUES ('Placements', 'edge', 'edge', '1738');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '24', 'lab', '1757');
INSERT INTO public.changed_rows VALUES ('Template', '12', 'edge', '1827');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '27', 'lab', '1946');
INSERT INTO public.changed_rows VALUES ('Placements', 'lab', 'lab', '1950');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '8', 'edge', '1110');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '8', 'edge', '1120');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '8', 'lab', '1125');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '7', 'lab', '1127');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '7', 'lab', '1137');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '12', 'lab', '1368');
INSERT INTO public.changed_rows VALUES ('Template', '8', 'edge', '1485');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '18', 'lab', '1545');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '19', 'lab', '1625');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '16', 'lab', '1659');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '21', 'lab', '1700');
INSERT INTO public.changed_rows VALUES ('Template', '17', 'lab', '1741');
INSERT INTO public.changed_rows VALUES ('Template', '18', 'lab', '1757');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '19', 'lab', '1794');
INSERT INTO public.changed_rows VALUES ('Family', '2', NULL, '1949');
INSERT INTO public.changed_rows VALUES ('Cluster', 'edge', 'edge', '1963');
INSERT INTO public.changed_rows VALUES ('Cluster', 'lab', 'lab', '1965');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '9', 'lab', '1221');
INSERT INTO public.changed_rows VALUES ('Template', '5', 'lab', '1343');
INSERT INTO public.changed_rows VALUES ('Template', '6', 'lab', '1368');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '16', 'lab', '1545');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '20', 'edge', '1633');
INSERT INTO public.changed_rows VALUES ('Template', '19', 'edge', '1773');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '25', 'lab', '1787');
INSERT INTO public.changed_rows VALUES ('Template', '20', 'lab', '1816');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '28', 'lab', '1946');
INSERT INTO public.changed_rows VALUES ('Template', '23', 'lab', '1949');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '28', 'lab', '1962');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '22', 'lab', '1975');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '29', 'lab', '1978');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '9', 'lab', '1215');
INSERT INTO public.changed_rows VALUES ('Template', '7', 'edge', '1345');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '15', 'lab', '1436');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '16', 'edge', '1438');
INSERT INTO public.changed_rows VALUES ('Template', '14', 'lab', '1484');
INSERT INTO public.changed_rows VALUES ('Template', '15', 'edge', '1485');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '17', 'lab', '1625');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '18', 'lab', '1633');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '18', 'edge', '1693');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '17', 'lab', '1704');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '21', 'lab', '1953');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '11', 'lab', '1215');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '14', 'lab', '1368');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '14', 'edge', '1449');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '15', 'lab', '1551');
INSERT INTO public.changed_rows VALUES ('Template', '11', 'lab', '1741');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '10', 'lab', '1324');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '13', 'lab', '1467');
INSERT INTO public.changed_rows VALUES ('RevokedBuild', '7d502d9b87481bf5', NULL, '1717');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '22', 'edge', '1717');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '23', 'lab', '1717');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '22', 'lab', '1846');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '26', 'lab', '1846');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '23', 'lab', '1855');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '26', 'lab', '1862');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '25', 'lab', '1865');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '24', 'lab', '1873');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '20', 'lab', '1874');
INSERT INTO public.changed_rows VALUES ('Template', '21', 'lab', '1881');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '11', 'lab', '1297');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '10', 'lab', '1301');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '13', 'lab', '1301');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '12', 'edge', '1362');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '11', 'lab', '1372');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '15', 'lab', '1436');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '14', 'lab', '1454');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '17', 'lab', '1454');
INSERT INTO public.changed_rows VALUES ('Template', '16', 'lab', '1484');
INSERT INTO public.changed_rows VALUES ('Template', '13', 'lab', '1700');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '13', 'edge', '1438');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '21', 'lab', '1757');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '20', 'lab', '1787');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '27', 'lab', '1855');
INSERT INTO public.changed_rows VALUES ('Template', '22', 'lab', '1881');


INSERT INTO public.channel_moves VALUES (1, 1, 'latest', '2027-01-01 13:43:34.697', NULL, NULL, NULL, '3', NULL, NULL);
INSERT INTO public.channel_moves VALUES (2, 2, 'latest', '2027-01-01 13:45:53.96', NULL, NULL, NULL, '20270101.1', NULL, NULL);
INSERT INTO public.channel_moves VALUES (3, 2, 'stable', '2027-01-01 13:46:20.897', 'command line', NULL, NULL, '20270101.1', NULL, '16909');
INSERT INTO public.channel_moves VALUES (4, 2, 'latest', '2027-01-01 13:48:40.395', NULL, '20270101.1', NULL, '20270101.2', NULL, NULL);
INSERT INTO public.channel_moves VALUES (5, 2, 'stable', '2027-01-01 13:49:05.897', 'command line', '20270101.1', '{"accepted":["c42cf07985fff115"],"excluded":[],"machines":{"c42cf07985fff115":"1eaf03aac4df8bf3"}}', '20270101.2', NULL, '16909');
INSERT INTO public.channel_moves VALUES (6, 2, 'latest', '2027-01-01 13:51:31.05', NULL, '20270101.2', NULL, '20270101.3', NULL, NULL);
INSERT INTO public.channel_moves VALUES (7, 2, 'latest', '2027-01-01 13:51:57.897', NULL, '20270101.3', NULL, '20270101.2', NULL, NULL);


INSERT INTO public.class_machines VALUES (2, 1, 'lab', 'STUDENT', 'PRESENT', 2, 10004, 'lab2', 'Linux-Ben', 'Ben', NULL, 10001, 1, true, NULL, 10004, NULL, NULL, '2027-01-01 13:43:48.894', NULL, '2027-01-01 13:52:17.706');
INSERT INTO public.class_machines VALUES (1, 1, 'lab', 'STUDENT', 'PRESENT', 1, 10003, 'lab1', 'Linux-Ada', 'Ada', NULL, 10000, 1, true, NULL, 10003, NULL, NULL, '2027-01-01 13:43:48.894', NULL, '2027-01-01 13:52:18.008');
INSERT INTO public.class_machines VALUES (3, 1, 'lab', 'TEACHER', 'PRESENT', NULL, 10002, 'lab1', 'Linux-teacher', NULL, NULL, NULL, 1, true, NULL, NULL, NULL, NULL, '2027-01-01 13:43:49.513', NULL, '2027-01-01 13:52:19.422');


INSERT INTO public.classes VALUES (1, 'Linux', NULL, NULL, NULL, NULL, NULL, NULL, false, 'lab', 90008, 'debian-20270101.2', '1ff490bf6b44c52b', NULL, NULL, '', 10000, 10099, '<class>-<student>', '', '{"students":2,"teacherMachine":true,"start":false,"allowFullClones":false,"teacherOnly":false}', 'READY', 1, false, '2027-01-01 13:43:48.891', '2027-01-01 13:43:50.914', 'ky3e4uzav07xdh12p8je', '{"vmid":90008,"name":"debian-20270101.2","tags":[],"kind":"qemu","dataDisks":1,"discoveredAt":1798811267885,"builtAt":1798811201000,"history":"CONVERTED","generation":"1ff490bf6b44c52b"}');


INSERT INTO public.clusters VALUES ('edge', 'edge', '127.0.2.1', 8006, true, 'edge', '9.2.11', true, NULL, NULL, NULL, '{}', '[]', '{"90000":90016}', false, NULL, NULL, 'ONLINE', '2027-01-01 13:43:14.897', '2027-01-01 13:52:14.897', '2027-01-01 13:52:14.897', NULL, NULL, NULL, '{"edge1": {"used": 2863311530, "seenAt": "2027-01-01T13:52:14.897Z"}, "edge1/data": {"total": 1099511627776, "seenAt": "2027-01-01T13:52:14.897Z", "available": 1098169450496}, "edge1/local": {"total": 107374182400, "seenAt": "2027-01-01T13:52:14.897Z", "available": 107374182400}}', '2027-01-01 13:43:15.775', '2027-01-01 13:43:55.368', NULL, NULL, NULL, NULL, '[]', '["debian-latest","debian-stable"]', 300, false, '{"newWork":"IMMINENT","dueWork":[]}');
INSERT INTO public.clusters VALUES ('lab', 'lab', '127.0.1.1', 8006, true, 'lab', '9.2.11', true, NULL, NULL, NULL, '{}', '[]', '{"10000":10001,"90000":90021}', false, NULL, NULL, 'ONLINE', '2027-01-01 13:43:14.897', '2027-01-01 13:53:48.682', '2027-01-01 13:53:48.682', NULL, NULL, NULL, '{"lab1": {"used": 2863311530, "seenAt": "2027-01-01T13:53:48.682Z"}, "lab2": {"used": 2863311530, "seenAt": "2027-01-01T13:53:48.682Z"}, "lab1/data": {"total": 1099511627776, "seenAt": "2027-01-01T13:53:48.682Z", "available": 1097154428928}, "lab2/data": {"total": 1099511627776, "seenAt": "2027-01-01T13:53:48.682Z", "available": 1098228170752}, "lab1/local": {"total": 107374182400, "seenAt": "2027-01-01T13:53:48.682Z", "available": 107374182400}, "lab2/local": {"total": 107374182400, "seenAt": "2027-01-01T13:53:48.682Z", "available": 107374182400}}', '2027-01-01 13:43:15.775', '2027-01-01 13:43:55.392', NULL, NULL, NULL, NULL, '[]', '["debian-latest","debian-stable"]', 300, false, '{"newWork":"IMMINENT","dueWork":[{"vmid":90019,"node":"lab2","startsAt":1798811628682},{"vmid":90019,"linkTo":"edge","startsAt":1798811628682}]}');


INSERT INTO public.families VALUES (1, 'alpine', '{"name":"alpine","originals":{"names":["alpine-*"],"tags":[],"pools":[],"vmids":[]},"version":{"from":"NAME","pattern":"alpine-(?<version>.+)","order":"NUMBER"},"latestAfterMinutes":0,"channels":"none","keep":{},"aliases":{},"removeOriginals":false,"graceDays":30}', true, false, 0, '[]', '2027-01-01 13:43:15.888', '2027-01-01 13:43:15.888');
INSERT INTO public.families VALUES (2, 'debian', '{"name":"debian","source":{"cluster":"lab","image":"debian-13","mirror":"http://127.0.0.1:38811","diskGiB":4,"options":{"ciuser":"admin"},"packages":[],"bootTest":true,"timeoutMinutes":20},"latestAfterMinutes":0,"channels":"none","keep":{"versions":5},"aliases":{"latest":"debian-latest","stable":"debian-stable"},"removeOriginals":true,"graceDays":30}', false, false, 1000000, '[]', '2027-01-01 13:43:21.813', '2027-01-01 13:43:21.813');


INSERT INTO public.family_channels VALUES (1, 1, 'latest', 1, '2027-01-01 13:43:34.697');
INSERT INTO public.family_channels VALUES (3, 2, 'stable', 3, '2027-01-01 13:49:05.897');
INSERT INTO public.family_channels VALUES (2, 2, 'latest', 3, '2027-01-01 13:51:57.897');


INSERT INTO public.family_versions VALUES (1, 1, '3', '{"accepted":["878ba5caa05543c8"],"excluded":[]}', '2027-01-01 13:43:14.897', '2027-01-01 13:43:34.697', NULL, NULL, false, NULL, false, NULL, NULL);
INSERT INTO public.family_versions VALUES (2, 2, '20270101.1', '{"accepted":["c42cf07985fff115"],"excluded":[],"machines":{"c42cf07985fff115":"1eaf03aac4df8bf3"}}', '2027-01-01 13:44:58.871', '2027-01-01 13:45:53.96', NULL, '926df94610f518f6', false, NULL, false, NULL, NULL);
INSERT INTO public.family_versions VALUES (3, 2, '20270101.2', '{"accepted":["1ff490bf6b44c52b"],"excluded":[],"machines":{"1ff490bf6b44c52b":"da7b2f21693b1214"}}', '2027-01-01 13:47:47.885', '2027-01-01 13:48:40.395', NULL, '926df94610f518f6', false, NULL, false, NULL, NULL);
INSERT INTO public.family_versions VALUES (4, 2, '20270101.3', '{"accepted":["7d502d9b87481bf5"],"excluded":[],"machines":{"7d502d9b87481bf5":"dce1c0f06e001ec3"}}', '2027-01-01 13:50:36.908', '2027-01-01 13:51:31.05', '2027-01-01 13:51:57.897', '926df94610f518f6', true, '2027-01-01 13:51:57.897', false, 'Vulnerable', 'command line');
INSERT INTO public.family_versions VALUES (5, 2, '20270101.4', '{"accepted":["d189eded59dd5b8d"],"excluded":[],"machines":{"d189eded59dd5b8d":"cf040c9f8edeafed"}}', '2027-01-01 13:53:48.682', NULL, NULL, '926df94610f518f6', false, NULL, false, NULL, NULL);


INSERT INTO public.hub_events VALUES (1, '2027-01-01 13:43:14.897', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 3 of alpine was discovered', 'alpine', '3', NULL, NULL);
INSERT INTO public.hub_events VALUES (2, '2027-01-01 13:43:34.697', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 3 of alpine is ready', 'alpine', '3', NULL, NULL);
INSERT INTO public.hub_events VALUES (3, '2027-01-01 13:43:34.697', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'alpine@latest now points to 3', 'alpine', '3', 'latest', NULL);
INSERT INTO public.hub_events VALUES (4, '2027-01-01 13:43:34.697', 'RUN_FINISHED', 'lab', 1, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (5, '2027-01-01 13:44:58.871', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 20270101.1 of debian was discovered', 'debian', '20270101.1', NULL, NULL);
INSERT INTO public.hub_events VALUES (6, '2027-01-01 13:44:58.871', 'RUN_FINISHED', 'lab', 3, 'SUCCEEDED', NULL, NULL, 'debian', NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (7, '2027-01-01 13:45:53.96', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 20270101.1 of debian is ready', 'debian', '20270101.1', NULL, NULL);
INSERT INTO public.hub_events VALUES (8, '2027-01-01 13:45:53.96', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@latest now points to 20270101.1', 'debian', '20270101.1', 'latest', NULL);
INSERT INTO public.hub_events VALUES (9, '2027-01-01 13:45:53.96', 'RUN_FINISHED', 'lab', 4, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (10, '2027-01-01 13:46:05.897', 'RUN_FINISHED', 'edge', 6, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (11, '2027-01-01 13:46:05.897', 'RUN_FINISHED', 'lab', 5, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (12, '2027-01-01 13:46:20.897', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@stable was moved to 20270101.1 by command line', 'debian', '20270101.1', 'stable', NULL);
INSERT INTO public.hub_events VALUES (13, '2027-01-01 13:46:23.194', 'RUN_FINISHED', 'edge', 8, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (14, '2027-01-01 13:46:23.262', 'RUN_FINISHED', 'lab', 7, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (15, '2027-01-01 13:47:47.885', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 20270101.2 of debian was discovered', 'debian', '20270101.2', NULL, NULL);
INSERT INTO public.hub_events VALUES (16, '2027-01-01 13:47:47.885', 'RUN_FINISHED', 'lab', 9, 'SUCCEEDED', NULL, NULL, 'debian', NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (17, '2027-01-01 13:48:40.395', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 20270101.2 of debian is ready', 'debian', '20270101.2', NULL, NULL);
INSERT INTO public.hub_events VALUES (18, '2027-01-01 13:48:40.395', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@latest now points to 20270101.2', 'debian', '20270101.2', 'latest', NULL);
INSERT INTO public.hub_events VALUES (19, '2027-01-01 13:48:40.395', 'RUN_FINISHED', 'lab', 10, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (20, '2027-01-01 13:48:50.897', 'RUN_FINISHED', 'edge', 12, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (21, '2027-01-01 13:48:51.178', 'RUN_FINISHED', 'lab', 11, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (22, '2027-01-01 13:49:05.897', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@stable was moved to 20270101.2 by command line', 'debian', '20270101.2', 'stable', NULL);
INSERT INTO public.hub_events VALUES (23, '2027-01-01 13:49:08.13', 'RUN_FINISHED', 'edge', 14, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (24, '2027-01-01 13:49:08.156', 'RUN_FINISHED', 'lab', 13, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (25, '2027-01-01 13:50:36.908', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 20270101.3 of debian was discovered', 'debian', '20270101.3', NULL, NULL);
INSERT INTO public.hub_events VALUES (26, '2027-01-01 13:50:36.908', 'RUN_FINISHED', 'lab', 15, 'SUCCEEDED', NULL, NULL, 'debian', NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (27, '2027-01-01 13:51:31.05', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 20270101.3 of debian is ready', 'debian', '20270101.3', NULL, NULL);
INSERT INTO public.hub_events VALUES (28, '2027-01-01 13:51:31.05', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@latest now points to 20270101.3', 'debian', '20270101.3', 'latest', NULL);
INSERT INTO public.hub_events VALUES (29, '2027-01-01 13:51:31.05', 'RUN_FINISHED', 'lab', 16, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (30, '2027-01-01 13:51:44.897', 'RUN_FINISHED', 'edge', 18, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (31, '2027-01-01 13:51:45.173', 'RUN_FINISHED', 'lab', 17, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (32, '2027-01-01 13:51:57.897', 'VERSION_REVOKED', NULL, NULL, NULL, NULL, 'Version 20270101.3 of debian was revoked by command line: Vulnerable', 'debian', '20270101.3', NULL, NULL);
INSERT INTO public.hub_events VALUES (33, '2027-01-01 13:51:57.897', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@latest now points to 20270101.2', 'debian', '20270101.2', 'latest', NULL);
INSERT INTO public.hub_events VALUES (34, '2027-01-01 13:52:00.181', 'RUN_FINISHED', 'lab', 19, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (35, '2027-01-01 13:52:19.422', 'RUN_FINISHED', 'lab', 20, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (36, '2027-01-01 13:53:48.682', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 20270101.4 of debian was discovered', 'debian', '20270101.4', NULL, NULL);
INSERT INTO public.hub_events VALUES (37, '2027-01-01 13:53:48.682', 'RUN_FINISHED', 'lab', 21, 'SUCCEEDED', NULL, NULL, 'debian', NULL, NULL, NULL);


INSERT INTO public.idempotent_results VALUES ('replication/class-1-after-0', 'submit', 'e89949859662f81c1b85f6fdc45a0152697746e6fd487c4dac6e87c1c4c0ac63', '[20]', '2027-01-01 13:52:12.897');


INSERT INTO public.image_builds VALUES (1, 'qibbqhmee7frd5lftw7r', 'debian', '20270101.1', 'lab', 3, 'SUCCEEDED', 'debian-13', 'http://127.0.0.1:38811/trixie/20261101-2537/debian-13-genericcloud-amd64-20261101-2537.qcow2', 'sha512:829fa48e22c2c70cc3a23b3768e97962060ab8c96670687825f442f92b6b99dfa11cc892d3984acc7fe6c7ec1444738d77b33e8a28949a4a419fd7322a731585', '20261101-2537', '2026-11-01 00:00:00', 'CHECKSUM', NULL, NULL, '0ffd3748a0e11a67', 'PASSED', 'c42cf07985fff115', '{"imageFile":"template-hub-debian-d7322a731585.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}', '{"vm":{"vmid":90002,"identity":"cdc3c125a6f6e580","volume":"data:90002/vm-90002-disk-0.qcow2"},"clone":{"vmid":90003,"identity":"bf7dd219a6cbb7e0","startedAt":1798811037008},"hasPassedTest":true}', NULL, NULL, '2027-01-01 13:43:49.897', '2027-01-01 13:44:58.871');
INSERT INTO public.image_builds VALUES (3, 'g2cdjwq2la98cbn8n38u', 'debian', '20270101.3', 'lab', 15, 'SUCCEEDED', 'debian-13', 'http://127.0.0.1:38811/trixie/20261103-2537/debian-13-genericcloud-amd64-20261103-2537.qcow2', 'sha512:dfecb06ad1968aaf957a17894a9993a5c63e2df7f80859bc8597745b65d227d5b04f1d8993d00bb2e7e8dd6a813496b87806de525b5c8e2098794eb9a27489e4', '20261103-2537', '2026-11-03 00:00:00', 'CHECKSUM', NULL, NULL, '0ffd3748a0e11a67', 'PASSED', '7d502d9b87481bf5', '{"imageFile":"template-hub-debian-4eb9a27489e4.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}', '{"vm":{"vmid":90014,"identity":"5c162964ffd6f42e","volume":"data:90014/vm-90014-disk-0.qcow2"},"clone":{"vmid":90015,"identity":"869f5156fd2320b0","startedAt":1798811375073},"hasPassedTest":true}', NULL, NULL, '2027-01-01 13:49:26.897', '2027-01-01 13:50:36.908');
INSERT INTO public.image_builds VALUES (4, 'n181358203tlj4rsiqlz', 'debian', '20270101.4', 'lab', 21, 'SUCCEEDED', 'debian-13', 'http://127.0.0.1:38811/trixie/20261104-2537/debian-13-genericcloud-amd64-20261104-2537.qcow2', 'sha512:6c07622d66054ea1e9a11e887610a145deff790f7f19146c1bbf33979c585be5dd63aa2bb317566029740ba7254ee9a6bfdb08e5c30fb8a1edca3b7a562f399e', '20261104-2537', '2026-11-04 00:00:00', 'CHECKSUM', NULL, NULL, '0ffd3748a0e11a67', 'PASSED', 'd189eded59dd5b8d', '{"imageFile":"template-hub-debian-3b7a562f399e.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}', '{"vm":{"vmid":90019,"identity":"c00df73076b54fde","volume":"data:90019/vm-90019-disk-0.qcow2"},"clone":{"vmid":90020,"identity":"3a803694931742ce","startedAt":1798811566830},"hasPassedTest":true}', NULL, NULL, '2027-01-01 13:52:38.897', '2027-01-01 13:53:48.682');
INSERT INTO public.image_builds VALUES (2, 'qob5jizshnacjthzeo86', 'debian', '20270101.2', 'lab', 9, 'SUCCEEDED', 'debian-13', 'http://127.0.0.1:38811/trixie/20261102-2537/debian-13-genericcloud-amd64-20261102-2537.qcow2', 'sha512:94377b774af3c6d4b7a88698004ebf32479e9c53e633418c07726dcdee6cac30e5bb6fbd793f4debf19fa820940693e51a5bace6f085afd85ee5a5c621980e12', '20261102-2537', '2026-11-02 00:00:00', 'CHECKSUM', NULL, NULL, '0ffd3748a0e11a67', 'PASSED', '1ff490bf6b44c52b', '{"imageFile":"template-hub-debian-a5c621980e12.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}', '{"vm":{"vmid":90008,"identity":"32612f3001fe70f2","volume":"data:90008/vm-90008-disk-0.qcow2"},"clone":{"vmid":90009,"identity":"84420f8ff5816488","startedAt":1798811206012.4033},"hasPassedTest":true}', NULL, NULL, '2027-01-01 13:46:37.897', '2027-01-01 13:47:47.885');


INSERT INTO public.leases VALUES ('tags/edge', 'vm/24545/mn9kf66nm39zdr9gsvz7/b93d47610843', 7, '1970-01-01 00:00:00');
INSERT INTO public.leases VALUES ('tags/lab', 'vm/24545/mn9kf66nm39zdr9gsvz7/b93d47610843', 8, '1970-01-01 00:00:00');
INSERT INTO public.leases VALUES ('replication/edge', 'vm/24545/mn9kf66nm39zdr9gsvz7/b93d47610843', 6, '1970-01-01 00:00:00');
INSERT INTO public.leases VALUES ('families', '', 18, '1970-01-01 00:00:00');
INSERT INTO public.leases VALUES ('replication/lab', 'vm/24545/mn9kf66nm39zdr9gsvz7/b93d47610843', 17, '2027-01-01 13:54:13.682');


INSERT INTO public.link_states VALUES ('lab', 'edge', '{"paused":false,"templates":{"include":{"names":["debian*"],"tags":[],"pools":[],"vmids":[]},"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"storage":{},"bridge":{},"concurrency":2,"quietHours":[],"timezone":"UTC","outdated":"replace"}', NULL, NULL, NULL);


INSERT INTO public.nodes VALUES (1, 'edge', 'edge1', 'ONLINE', '9.2.11', 8, 34359738368, 5, NULL, NULL, NULL);
INSERT INTO public.nodes VALUES (3, 'lab', 'lab2', 'ONLINE', '9.2.11', 8, 34359738368, 7, NULL, NULL, NULL);
INSERT INTO public.nodes VALUES (2, 'lab', 'lab1', 'ONLINE', '9.2.11', 8, 34359738368, 11, NULL, NULL, NULL);


INSERT INTO public.pending_original_removals VALUES (17, 'debian-20270101.3', '7d502d9b87481bf5', '2027-01-01 13:51:57.897');
INSERT INTO public.pending_original_removals VALUES (19, 'debian-20270101.3', 'db73670e82d451e0', '2027-01-01 13:51:57.897');


INSERT INTO public.pending_removals VALUES ('lab', 90014, 'revoked-90014-debian-20270101.3', 'lab1', 'RETIRED_ORIGINAL', '["RETIRED_ORIGINAL",17,"7d502d9b87481bf5","16909",[4,"2027-01-01T13:51:57.897Z","926df94610f518f6"]]', NULL, true, false, 'IN_GRACE_PERIOD', 'Original template 90014 will be removed on 2027-01-31 because family debian has retired version 20270101.3. To keep the template, point a channel to 20270101.3, after undoing any revocation.');


INSERT INTO public.problem_records VALUES ('lab/removals/IN_GRACE_PERIOD/90014', 'lab', '2027-01-01 13:51:57.897', 'INFO', 'lab1', '{"kind":"PENDING","code":"IN_GRACE_PERIOD","subject":"removals","vmid":90014,"title":"Removal pending","message":"revoked-90014-debian-20270101.3 (90014) on lab1 has not been removed yet: Original template 90014 will be removed on 2027-01-31 because family debian has retired version 20270101.3. To keep the template, point a channel to 20270101.3, after undoing any revocation.","commands":[]}', false, NULL, true, NULL, false);
INSERT INTO public.problem_records VALUES ('lab/replicas/REPLICA_WAITING/90019', 'lab', '2027-01-01 13:53:48.682', 'INFO', 'lab2', '{"kind":"PENDING","code":"REPLICA_WAITING","subject":"replicas","vmid":90019,"title":"Copy planned","message":"debian-20270101.4 (90019): The copy starts by itself at about 2027-01-01 13:53 UTC, or after the run ahead of it.","commands":[]}', false, NULL, false, NULL, false);


INSERT INTO public.recovery_states VALUES ('edge', '16909', '[]');
INSERT INTO public.recovery_states VALUES ('lab', '16909', '[]');


INSERT INTO public.replication_policies VALUES ('lab', '{"paused":false,"mode":"ALL_NODES","templates":{"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"nodes":{"exclude":[]},"storage":{},"namePattern":"<name>-replica","limits":{"perSource":1,"perTarget":1,"perStorage":2},"quietHours":[],"timezone":"UTC","sharedStorage":"replicate","fullCloneOnly":"skip","copyFrom":"any","reservePercent":5,"sameName":"merge","outdated":"replace","keepPreviousDays":7,"orphans":"keep"}', '2027-01-01 13:52:12.897');


INSERT INTO public.replication_runs VALUES (17, 'REPLICATION', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, NULL, 1, 1, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:51:42.897', '2027-01-01 13:51:44.897', '2027-01-01 13:51:45.173', '2027-01-01 13:43:45.26', '2027-01-01 13:51:45.173', NULL);
INSERT INTO public.replication_runs VALUES (2, 'REPLICATION', 'edge', 'BOOT', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:43:14.897', '2027-01-01 13:43:14.897', '2027-01-01 13:43:14.897', '2027-01-01 13:43:18.882', '2027-01-01 13:43:14.897', NULL);
INSERT INTO public.replication_runs VALUES (9, 'BUILD', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"sourceHash":"e9d23c02845280c6","force":false,"retry":false,"isAdmin":true}', NULL, 'debian', NULL, 1, 1, 0, 0, 0, 0, NULL, '2027-01-01 13:46:43.544', NULL, NULL, NULL, '2027-01-01 13:46:35.897', '2027-01-01 13:46:35.897', '2027-01-01 13:47:47.885', '2027-01-01 13:43:31.802', '2027-01-01 13:47:47.885', NULL);
INSERT INTO public.replication_runs VALUES (3, 'BUILD', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"sourceHash":"e9d23c02845280c6","force":false,"retry":false,"isAdmin":true}', NULL, 'debian', NULL, 1, 1, 0, 0, 0, 0, NULL, '2027-01-01 13:43:54.519', NULL, NULL, NULL, '2027-01-01 13:43:45.897', '2027-01-01 13:43:47.897', '2027-01-01 13:44:58.871', '2027-01-01 13:43:24.27', '2027-01-01 13:44:58.871', NULL);
INSERT INTO public.replication_runs VALUES (13, 'REPLICATION', 'lab', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 2, 0, 8589934592, 8589934592, 0, NULL, '2027-01-01 13:49:06.164', NULL, NULL, NULL, '2027-01-01 13:49:05.897', '2027-01-01 13:49:05.897', '2027-01-01 13:49:08.156', '2027-01-01 13:43:38.88', '2027-01-01 13:49:08.156', NULL);
INSERT INTO public.replication_runs VALUES (22, 'REPLICATION', 'lab', 'CHANGE', 'RUNNING', NULL, '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 0, 0, 8589934592, 2147483648, 0, NULL, '2027-01-01 13:53:49.969', NULL, NULL, NULL, '2027-01-01 13:53:48.682', '2027-01-01 13:53:48.682', NULL, '2027-01-01 13:43:55.512', '2027-01-01 13:53:50.852', NULL);
INSERT INTO public.replication_runs VALUES (8, 'REPLICATION', 'edge', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 1, 1, 0, 4294967296, 4294967296, 0, NULL, '2027-01-01 13:46:21.168', NULL, NULL, NULL, '2027-01-01 13:46:20.897', '2027-01-01 13:46:20.897', '2027-01-01 13:46:23.194', '2027-01-01 13:43:29.962', '2027-01-01 13:46:23.194', NULL);
INSERT INTO public.replication_runs VALUES (4, 'REPLICATION', 'lab', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 2, 0, 8589934592, 8589934592, 0, NULL, '2027-01-01 13:45:48.948', NULL, NULL, NULL, '2027-01-01 13:44:58.871', '2027-01-01 13:44:58.871', '2027-01-01 13:45:53.96', '2027-01-01 13:43:27.262', '2027-01-01 13:45:53.96', NULL);
INSERT INTO public.replication_runs VALUES (6, 'REPLICATION', 'edge', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:46:05.897', '2027-01-01 13:46:05.897', '2027-01-01 13:46:05.897', '2027-01-01 13:43:28.158', '2027-01-01 13:46:05.897', NULL);
INSERT INTO public.replication_runs VALUES (20, 'CLASS_DEPLOY', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"students":2,"allowFullClones":false,"teacherMachine":true,"teacherOnly":false,"idempotencyKey":"5e7a6e5cfc00744abe677e906caaa7d4f9cc91b756816201d3f1af0e3165db57","token":"w157a4f7s54h6r6yw7p0"}', 1, NULL, NULL, 5, 5, 0, 12884901888, 12884901888, 0, NULL, '2027-01-01 13:52:17.644', NULL, NULL, NULL, '2027-01-01 13:52:12.897', '2027-01-01 13:52:14.897', '2027-01-01 13:52:19.422', '2027-01-01 13:43:50.904', '2027-01-01 13:52:19.422', NULL);
INSERT INTO public.replication_runs VALUES (5, 'REPLICATION', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:46:05.897', '2027-01-01 13:46:05.897', '2027-01-01 13:46:05.897', '2027-01-01 13:43:28.203', '2027-01-01 13:46:05.897', NULL);
INSERT INTO public.replication_runs VALUES (1, 'REPLICATION', 'lab', 'BOOT', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 2, 0, 2147483648, 2147483648, 0, NULL, '2027-01-01 13:43:29.712', NULL, NULL, NULL, '2027-01-01 13:43:14.897', '2027-01-01 13:43:14.897', '2027-01-01 13:43:34.697', '2027-01-01 13:43:21.134', '2027-01-01 13:43:34.697', NULL);
INSERT INTO public.replication_runs VALUES (10, 'REPLICATION', 'lab', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 2, 0, 8589934592, 8589934592, 0, NULL, '2027-01-01 13:48:34.826', NULL, NULL, NULL, '2027-01-01 13:47:47.885', '2027-01-01 13:47:47.885', '2027-01-01 13:48:40.395', '2027-01-01 13:43:34.322', '2027-01-01 13:48:40.395', NULL);
INSERT INTO public.replication_runs VALUES (7, 'REPLICATION', 'lab', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 2, 0, 8589934592, 8589934592, 0, NULL, '2027-01-01 13:46:21.166', NULL, NULL, NULL, '2027-01-01 13:46:20.897', '2027-01-01 13:46:20.897', '2027-01-01 13:46:23.262', '2027-01-01 13:43:30.51', '2027-01-01 13:46:23.262', NULL);
INSERT INTO public.replication_runs VALUES (12, 'REPLICATION', 'edge', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:48:50.897', '2027-01-01 13:48:50.897', '2027-01-01 13:48:50.897', '2027-01-01 13:43:35.505', '2027-01-01 13:48:50.897', NULL);
INSERT INTO public.replication_runs VALUES (16, 'REPLICATION', 'lab', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 2, 0, 8589934592, 8589934592, 0, NULL, '2027-01-01 13:51:26.241', NULL, NULL, NULL, '2027-01-01 13:50:36.908', '2027-01-01 13:50:36.908', '2027-01-01 13:51:31.05', '2027-01-01 13:43:43.633', '2027-01-01 13:51:31.05', NULL);
INSERT INTO public.replication_runs VALUES (15, 'BUILD', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"sourceHash":"e9d23c02845280c6","force":false,"retry":false,"isAdmin":true}', NULL, 'debian', NULL, 1, 1, 0, 0, 0, 0, NULL, '2027-01-01 13:49:32.648', NULL, NULL, NULL, '2027-01-01 13:49:22.897', '2027-01-01 13:49:24.897', '2027-01-01 13:50:36.908', '2027-01-01 13:43:40.874', '2027-01-01 13:50:36.908', NULL);
INSERT INTO public.replication_runs VALUES (11, 'REPLICATION', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, NULL, 1, 1, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:48:50.897', '2027-01-01 13:48:50.897', '2027-01-01 13:48:51.178', '2027-01-01 13:43:36.031', '2027-01-01 13:48:51.178', NULL);
INSERT INTO public.replication_runs VALUES (18, 'REPLICATION', 'edge', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:51:42.897', '2027-01-01 13:51:44.897', '2027-01-01 13:51:44.897', '2027-01-01 13:43:44.641', '2027-01-01 13:51:44.897', NULL);
INSERT INTO public.replication_runs VALUES (21, 'BUILD', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"sourceHash":"e9d23c02845280c6","force":false,"retry":false,"isAdmin":true}', NULL, 'debian', NULL, 1, 1, 0, 0, 0, 0, NULL, '2027-01-01 13:52:44.45', NULL, NULL, NULL, '2027-01-01 13:52:34.897', '2027-01-01 13:52:36.897', '2027-01-01 13:53:48.682', '2027-01-01 13:43:54.473', '2027-01-01 13:53:48.682', NULL);
INSERT INTO public.replication_runs VALUES (14, 'REPLICATION', 'edge', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 1, 1, 0, 4294967296, 4294967296, 0, NULL, '2027-01-01 13:49:06.171', NULL, NULL, NULL, '2027-01-01 13:49:05.897', '2027-01-01 13:49:05.897', '2027-01-01 13:49:08.13', '2027-01-01 13:43:38.407', '2027-01-01 13:49:08.13', NULL);
INSERT INTO public.replication_runs VALUES (19, 'REPLICATION', 'lab', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 2, 0, 4294967296, 4294967296, 0, NULL, '2027-01-01 13:51:58.164', NULL, NULL, NULL, '2027-01-01 13:51:57.897', '2027-01-01 13:51:57.897', '2027-01-01 13:52:00.181', '2027-01-01 13:43:48.375', '2027-01-01 13:52:00.181', NULL);


INSERT INTO public.replication_steps VALUES (1, 1, 'lab', 'REPLICA', 'QEMU', 'DONE', 9000, 'lab1', '89a42549ad822e94', 9000, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'router-replica', 90000, NULL, NULL, NULL, NULL, 'nnipsyu20ip5ys76fsqw', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":9000}]}],"content":"4375fef20c26e97f"},"prepared":true,"made":"db372d9d698c9238 incomplete-90000-router-replica","identity":"a449da4f525d27f2","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":1073741824},"avoid":[],"result":{"generation":"db372d9d698c9238","configDigest":"0fb204a37069359c2625501720683311aebe0a8d"}}', '{"template":"f28e987a896d3ec6","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"fb1fd0ec7dbd3c8a","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099301912576},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1099511627776}]}', NULL, 0, NULL, 1073741824, 1073741824, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:43:19.273', '2027-01-01 13:43:14.897', '2027-01-01 13:43:23.931', '2027-01-01 13:43:19.761', NULL, NULL);
INSERT INTO public.replication_steps VALUES (18, 16, 'lab', 'TRANSFER', 'QEMU', 'DONE', 90014, 'lab1', '7d502d9b87481bf5', 90014, 'lab1', 'lab1', NULL, 'REMOTE_MIGRATE', 'debian-20270101.3', NULL, 'edge', 'edge1', 90015, 'UPID:edge1:00000449:00062BC6:6B37AF2F:qmtunnel:90015:hub@pve!link:', 'ghhces5ge0smlrjv90op', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","concurrency":2}},"prepared":true,"made":"07d61a5d335aa63f incomplete-90015-debian-20270101.3","identity":"f761ee71896c0ebf","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[90015],"result":{"generation":"db73670e82d451e0","configDigest":"9d8dc401f5730908a4f6f9f5233feb7b72b331d5"}}', '{"template":"ceb4fcd6272c2e16","policy":"95cb9b4f84ceff13","rights":"46ac5eba068257f8","method":"de2cba7f415f6747","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1097959735296},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1098437885952}]}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:43:41.481', '2027-01-01 13:50:36.908', '2027-01-01 13:51:31.05', '2027-01-01 13:43:42.894', NULL, NULL);
INSERT INTO public.replication_steps VALUES (3, 3, 'lab', 'BUILD', 'QEMU', 'DONE', 0, NULL, NULL, NULL, NULL, 'lab1', 'data', 'IMPORT', 'debian-20270101.1', 90002, NULL, NULL, NULL, NULL, 'qibbqhmee7frd5lftw7r', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}', NULL, NULL, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:43:22.46', '2027-01-01 13:43:49.897', '2027-01-01 13:44:58.871', '2027-01-01 13:43:23.931', NULL, NULL);
INSERT INTO public.replication_steps VALUES (2, 1, 'lab', 'REPLICA', 'LXC', 'DONE', 9100, 'lab1', '878ba5caa05543c8', 9100, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'alpine-3-replica', 90001, NULL, NULL, NULL, NULL, 'oduwkx9pijuuljiyrmwz', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":9100}]}],"content":"b1e81c74b3d20d61"},"prepared":true,"made":"8c74396859a0ae63 incomplete-90001-alpine-3-replica","identity":"bcceb0189022d8f9","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":1073741824},"avoid":[],"result":{"generation":"8c74396859a0ae63","configDigest":"6601491f7caeeb02857607b7df16e9e0b2b2f816"}}', '{"template":"8c4bc83ae81b7f2b","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"5b229353fdb25478","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099301912576},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1099511627776}]}', NULL, 0, NULL, 1073741824, 1073741824, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:43:19.273', '2027-01-01 13:43:23.931', '2027-01-01 13:43:34.697', '2027-01-01 13:43:20.576', NULL, NULL);
INSERT INTO public.replication_steps VALUES (10, 10, 'lab', 'REPLICA', 'QEMU', 'DONE', 90008, 'lab1', '1ff490bf6b44c52b', 90008, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'debian-20270101.2-replica', 90011, NULL, NULL, NULL, NULL, '85rvudvhx6h8x78vd0im', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"226b33fb978c251b incomplete-90011-debian-20270101.2-replica","identity":"c6860eeded99d7fa","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"226b33fb978c251b","configDigest":"c2aaff43aebc30fcc0b6e7a09bceaf1c35884d0d"}}', '{"template":"c3f161c57c2c4f86","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"fcb091baf4834b09","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1098496606208},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098765041664}]}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:43:32.36', '2027-01-01 13:47:54.897', '2027-01-01 13:48:40.395', '2027-01-01 13:43:33.679', NULL, NULL);
INSERT INTO public.replication_steps VALUES (16, 15, 'lab', 'BUILD', 'QEMU', 'DONE', 0, NULL, NULL, NULL, NULL, 'lab1', 'data', 'IMPORT', 'debian-20270101.3', 90014, NULL, NULL, NULL, NULL, 'g2cdjwq2la98cbn8n38u', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}', NULL, NULL, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:43:39.691', '2027-01-01 13:49:26.897', '2027-01-01 13:50:36.908', '2027-01-01 13:43:40.543', NULL, NULL);
INSERT INTO public.replication_steps VALUES (22, 20, 'lab', 'CLASS_BASE', 'QEMU', 'DONE', 90008, 'lab1', '1ff490bf6b44c52b', NULL, 'lab1', 'lab1', NULL, 'FULL_CLONE', 'Linux-base-lab1', 10000, NULL, NULL, NULL, NULL, 'mgja772pp0t48b3r7obo', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["lab1/data"],"after":[]},"prepared":true,"made":"71c0bba81bf37e2d incomplete-10000-Linux-base-lab1","identity":"d0fe8b1982bec4e2","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"71c0bba81bf37e2d","configDigest":"57add1c717f03d6ee64144a421529107098d8dfb"}}', NULL, NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:43:49.44', '2027-01-01 13:52:14.897', '2027-01-01 13:52:17.36', '2027-01-01 13:43:50.298', NULL, NULL);
INSERT INTO public.replication_steps VALUES (28, 22, 'lab', 'REPLICA', 'QEMU', 'PLANNED', 90019, 'lab1', 'd189eded59dd5b8d', 90019, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'debian-20270101.4-replica', NULL, NULL, NULL, NULL, NULL, '4nkm1kviqps3jl4irfuw', NULL, NULL, NULL, '{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90019}]}],"content":"b54db90fdb64daa1"}}', '{"template":"db7892f594ad5827","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"3fa4bf01276b03d6","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1097154428928},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098228170752}]}', NULL, 0, NULL, 4294967296, 0, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:43:55.354', NULL, NULL, '2027-01-01 13:43:55.354', NULL, NULL);
INSERT INTO public.replication_steps VALUES (25, 20, 'lab', 'CLASS_STUDENT', 'QEMU', 'DONE', 10000, 'lab1', '71c0bba81bf37e2d', NULL, 'lab1', 'lab1', NULL, 'LINKED_CLONE', 'Linux-Ada', 10003, NULL, NULL, NULL, NULL, 'uj5ob2j9o4jcynfyb6ln', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"vmid":10003,"student":1,"storages":["lab1/data"],"after":[],"sourceStep":"mgja772pp0t48b3r7obo"},"prepared":true,"made":"2f2fd1ba7ba517ee Linux-Ada","machine":"77ba3a4ee3bf5107","avoid":[]}', NULL, NULL, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:43:49.44', '2027-01-01 13:52:17.36', '2027-01-01 13:52:18.008', '2027-01-01 13:43:50.764', NULL, NULL);
INSERT INTO public.replication_steps VALUES (24, 20, 'lab', 'CLASS_TEACHER', 'QEMU', 'DONE', 90008, 'lab1', '1ff490bf6b44c52b', NULL, 'lab1', 'lab1', NULL, 'FULL_CLONE', 'Linux-teacher', 10002, NULL, NULL, NULL, NULL, '9c58zg1goki87tm35x43', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"storages":["lab1/data"],"after":[]},"prepared":true,"made":"9ca7ca6f588cd410 Linux-teacher","machine":"898c99a7c1f8ecd7","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}', NULL, NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:43:49.44', '2027-01-01 13:52:17.36', '2027-01-01 13:52:19.422', '2027-01-01 13:43:50.876', NULL, NULL);
INSERT INTO public.replication_steps VALUES (4, 4, 'lab', 'REPLICA', 'QEMU', 'DONE', 90002, 'lab1', 'c42cf07985fff115', 90002, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'debian-20270101.1-replica', 90005, NULL, NULL, NULL, NULL, 'r0xwkmb7oj8zg5q1bh7d', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90002}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"f0e2c5ee4c990bfb incomplete-90005-debian-20270101.1-replica","identity":"0c5071a15646e970","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"f0e2c5ee4c990bfb","configDigest":"ca2691d79d09d4f58e44555286931ca181be0fd3"}}', '{"template":"959cc01e4b30f271","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"337a754ff5e7f41e","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099033477120},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1099301912576}]}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:43:25.071', '2027-01-01 13:45:04.897', '2027-01-01 13:45:50.456', '2027-01-01 13:43:26.492', NULL, NULL);
INSERT INTO public.replication_steps VALUES (5, 4, 'lab', 'TRANSFER', 'QEMU', 'DONE', 90002, 'lab1', 'c42cf07985fff115', 90002, 'lab1', 'lab1', NULL, 'REMOTE_MIGRATE', 'debian-20270101.1', NULL, 'edge', 'edge1', 90003, 'UPID:edge1:000003EF:0005A7AB:6B37ADDC:qmtunnel:90003:hub@pve!link:', '84f72atxymmye11u4vjm', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","concurrency":2}},"prepared":true,"made":"d74d937bf91ab59c incomplete-90003-debian-20270101.1","identity":"9716a3233df98d2d","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[90003],"result":{"generation":"4a72fe2271ead422","configDigest":"9447f5a6783cc3a756187367a14cd0da64886e2f"}}', '{"template":"8a8d11a2a8eb67ab","policy":"95cb9b4f84ceff13","rights":"46ac5eba068257f8","method":"de2cba7f415f6747","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099033477120},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1099511627776}]}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:43:25.071', '2027-01-01 13:44:58.871', '2027-01-01 13:45:53.96', '2027-01-01 13:43:26.612', NULL, NULL);
INSERT INTO public.replication_steps VALUES (15, 13, 'lab', 'REPLICA', 'QEMU', 'DONE', 90008, 'lab1', '1ff490bf6b44c52b', 90011, 'lab2', 'lab2', NULL, 'FULL_CLONE', 'debian-20270101.2-replica', 90013, NULL, NULL, NULL, NULL, '0kjzpczhapgyevsgo9ta', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90011}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008},{"node":"lab1"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"ae6c99a69eeb4fc9 incomplete-90013-debian-20270101.2-replica","identity":"7d2a433e30d640b0","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"ae6c99a69eeb4fc9","configDigest":"b59b1f3438b89145bbaaa443315adcacac984613"}}', '{"template":"5e76df97a9d9b463","policy":"f46dc598bb22b503","storages":"4adba4a6b3d95bd0","rights":"e94666b20afcd7ef","method":"60db1c5fa5638f6f","rooms":[{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098765041664},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098765041664}]}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:43:37.396', '2027-01-01 13:49:05.897', '2027-01-01 13:49:08.111', '2027-01-01 13:43:37.875', NULL, NULL);
INSERT INTO public.replication_steps VALUES (9, 9, 'lab', 'BUILD', 'QEMU', 'DONE', 0, NULL, NULL, NULL, NULL, 'lab1', 'data', 'IMPORT', 'debian-20270101.2', 90008, NULL, NULL, NULL, NULL, 'qob5jizshnacjthzeo86', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}', NULL, NULL, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:43:30.977', '2027-01-01 13:46:37.897', '2027-01-01 13:47:47.885', '2027-01-01 13:43:31.535', NULL, NULL);
INSERT INTO public.replication_steps VALUES (17, 16, 'lab', 'REPLICA', 'QEMU', 'DONE', 90014, 'lab1', '7d502d9b87481bf5', 90014, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'debian-20270101.3-replica', 90017, NULL, NULL, NULL, NULL, '6puorv6n69fbuv9vtlhf', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90014}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"e52d7b304c2ce0ef incomplete-90017-debian-20270101.3-replica","identity":"6eacd54194e484aa","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"e52d7b304c2ce0ef","configDigest":"b6c8c9454f16911a488eeee603a5227f84706690"}}', '{"template":"390dd8646713d15e","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"79a74fdc9a0a24bc","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1097959735296},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098496606208}]}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:43:41.481', '2027-01-01 13:50:39.897', '2027-01-01 13:51:26.364', '2027-01-01 13:43:42.683', NULL, NULL);
INSERT INTO public.replication_steps VALUES (7, 7, 'lab', 'REPLICA', 'QEMU', 'DONE', 90002, 'lab1', 'c42cf07985fff115', 90002, 'lab1', 'lab1', NULL, 'FULL_CLONE', 'debian-20270101.1-replica', 90006, NULL, NULL, NULL, NULL, 'cmbvy5m7wmzm56hlr3f8', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab1","vmid":90002}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab1/data"],"holders":[{"node":"lab2","vmid":90005},{"node":"lab2"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"41d7fb3ea427ec5e incomplete-90006-debian-20270101.1-replica","identity":"eb1fbdaf8122bd49","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"41d7fb3ea427ec5e","configDigest":"5ea413fbca03a1ec9734ebdfba4fff5e3be9aa33"}}', '{"template":"959cc01e4b30f271","policy":"f46dc598bb22b503","storages":"eb9aadb75325a75e","rights":"e94666b20afcd7ef","method":"9f5ce6885b8e2cd6","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099033477120},{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099033477120}]}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:43:29.128', '2027-01-01 13:46:20.897', '2027-01-01 13:46:23.262', '2027-01-01 13:43:30.135', NULL, NULL);
INSERT INTO public.replication_steps VALUES (23, 20, 'lab', 'CLASS_BASE', 'QEMU', 'DONE', 90008, 'lab1', '1ff490bf6b44c52b', 90013, 'lab2', 'lab2', NULL, 'FULL_CLONE', 'Linux-base-lab2', 10001, NULL, NULL, NULL, NULL, 'lc2vfr6f1kd7p7fmqgg3', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90013}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"acc6848de3105fc4 incomplete-10001-Linux-base-lab2","identity":"42a28d1b44d40de3","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"acc6848de3105fc4","configDigest":"f27c1a850d1321d6bc5c359d4e415b2c7ad29f8b"}}', NULL, NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:43:49.44', '2027-01-01 13:52:14.897', '2027-01-01 13:52:17.404', '2027-01-01 13:43:50.445', NULL, NULL);
INSERT INTO public.replication_steps VALUES (26, 20, 'lab', 'CLASS_STUDENT', 'QEMU', 'DONE', 10001, 'lab2', 'acc6848de3105fc4', NULL, 'lab2', 'lab2', NULL, 'LINKED_CLONE', 'Linux-Ben', 10004, NULL, NULL, NULL, NULL, 'smnmme3u58sjbrw5jia8', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"vmid":10004,"student":2,"storages":["lab2/data"],"after":[],"sourceStep":"lc2vfr6f1kd7p7fmqgg3"},"prepared":true,"made":"9346d312c93e9421 Linux-Ben","machine":"190eab6dbfaf07da","avoid":[]}', NULL, NULL, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:43:49.44', '2027-01-01 13:52:17.404', '2027-01-01 13:52:17.706', '2027-01-01 13:43:50.666', NULL, NULL);
INSERT INTO public.replication_steps VALUES (29, 22, 'lab', 'TRANSFER', 'QEMU', 'MIGRATING', 90019, 'lab1', 'd189eded59dd5b8d', 90019, 'lab1', 'lab1', NULL, 'REMOTE_MIGRATE', 'debian-20270101.4', 90021, 'edge', 'edge1', 90016, NULL, 'kg8o04e10nl7ka70mwj6', 'UPID:lab1:00000729:000676B0:6B37AFEE:qmigrate:90021:hub@pve!hub:', NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","concurrency":2}},"prepared":true,"made":"c26d2d3c5614c26a incomplete-90016-debian-20270101.4","identity":"ee4b14eb7eb9165c","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[90016]}', '{"template":"829d415cbf3f4935","policy":"95cb9b4f84ceff13","rights":"46ac5eba068257f8","method":"de2cba7f415f6747","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1097154428928},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1098169450496}]}', NULL, 0, NULL, 4294967296, 2147483648, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:43:55.354', '2027-01-01 13:53:48.682', NULL, '2027-01-01 13:43:55.511', NULL, NULL);
INSERT INTO public.replication_steps VALUES (6, 8, 'edge', 'REPLICA', 'QEMU', 'DONE', 90003, 'edge1', '4a72fe2271ead422', 90003, 'edge1', 'edge1', NULL, 'FULL_CLONE', 'debian-20270101.1-replica', 90004, NULL, NULL, NULL, NULL, 'wb55zgh7dz3trwvhr4uj', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"edge1","vmid":90003}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"aa35fdc30bec7914 incomplete-90004-debian-20270101.1-replica","identity":"3a6b6c43d933c2d8","write":{"phase":"CLONING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"aa35fdc30bec7914","configDigest":"ba7a1543b7d5b65020f7cf8ef25c1da18df50082"}}', '{"template":"a8fefdab8ef03ae2","policy":"f46dc598bb22b503","storages":"2f2d273829c4c099","rights":"e94666b20afcd7ef","method":"f9fd04df303d3599","rooms":[{"clusterId":"edge","node":"edge1","storage":"data","bytes":1099243192320},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1099243192320}]}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:43:29.002', '2027-01-01 13:46:20.897', '2027-01-01 13:46:23.194', '2027-01-01 13:43:29.53', NULL, NULL);
INSERT INTO public.replication_steps VALUES (19, 17, 'lab', 'REMOVE', 'QEMU', 'DONE', 90008, NULL, NULL, NULL, NULL, 'lab2', NULL, 'REMOVE', 'debian-20270101.2-replica', 90011, NULL, NULL, NULL, NULL, '9gqsrdlw94qtzyh3yd5j', NULL, NULL, NULL, '{"recipe":{"stop":false,"made":"85rvudvhx6h8x78vd0im","halfMade":false,"cause":"REPLACED","after":[]}}', NULL, NULL, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:43:44.824', '2027-01-01 13:51:44.897', '2027-01-01 13:51:45.173', '2027-01-01 13:43:45.009', NULL, NULL);
INSERT INTO public.replication_steps VALUES (20, 19, 'lab', 'REPLICA', 'QEMU', 'DONE', 90008, 'lab1', '1ff490bf6b44c52b', 90013, 'lab2', 'lab2', NULL, 'FULL_CLONE', 'debian-20270101.2-replica', 90018, NULL, NULL, NULL, NULL, 'ejugkcvaigqmp7qof42f', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90013}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008},{"node":"lab1","vmid":90012}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"969261993e71b1ca incomplete-90018-debian-20270101.2-replica","identity":"b57409fb13e7ef58","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"969261993e71b1ca","configDigest":"7e3c8b8c6c7aaf334646513116dc0d2313e3686c"}}', '{"template":"46e35d7dc403e5f7","policy":"f46dc598bb22b503","storages":"4adba4a6b3d95bd0","rights":"e94666b20afcd7ef","method":"d5a0c0f55b7d3a0a","rooms":[{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098496606208},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098496606208}]}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:43:46.688', '2027-01-01 13:51:57.897', '2027-01-01 13:52:00.181', '2027-01-01 13:43:47.854', NULL, NULL);
INSERT INTO public.replication_steps VALUES (27, 21, 'lab', 'BUILD', 'QEMU', 'DONE', 0, NULL, NULL, NULL, NULL, 'lab1', 'data', 'IMPORT', 'debian-20270101.4', 90019, NULL, NULL, NULL, NULL, 'n181358203tlj4rsiqlz', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}', NULL, NULL, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:43:52.048', '2027-01-01 13:52:38.897', '2027-01-01 13:53:48.682', '2027-01-01 13:43:53.488', NULL, NULL);
INSERT INTO public.replication_steps VALUES (12, 11, 'lab', 'REMOVE', 'QEMU', 'DONE', 90002, NULL, NULL, NULL, NULL, 'lab2', NULL, 'REMOVE', 'debian-20270101.1-replica', 90005, NULL, NULL, NULL, NULL, 'n5hv44z5n25ms325eih5', NULL, NULL, NULL, '{"recipe":{"stop":false,"made":"r0xwkmb7oj8zg5q1bh7d","halfMade":false,"cause":"REPLACED","after":[]}}', NULL, NULL, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:43:35.59', '2027-01-01 13:48:50.897', '2027-01-01 13:48:51.178', '2027-01-01 13:43:35.727', NULL, NULL);
INSERT INTO public.replication_steps VALUES (8, 7, 'lab', 'REPLICA', 'QEMU', 'DONE', 90002, 'lab1', 'c42cf07985fff115', 90005, 'lab2', 'lab2', NULL, 'FULL_CLONE', 'debian-20270101.1-replica', 90007, NULL, NULL, NULL, NULL, 'ierchhwzf1e4ol2yqpya', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90005}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90002},{"node":"lab1"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"0319184e246eb4b8 incomplete-90007-debian-20270101.1-replica","identity":"0581b904dc5c6102","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"0319184e246eb4b8","configDigest":"be30d160bef28baa999d121bf718d41fed196c69"}}', '{"template":"c09ee2334f6b7d90","policy":"f46dc598bb22b503","storages":"4adba4a6b3d95bd0","rights":"e94666b20afcd7ef","method":"d00bffabf8482af3","rooms":[{"clusterId":"lab","node":"lab2","storage":"data","bytes":1099033477120},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1099033477120}]}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:43:29.128', '2027-01-01 13:46:20.897', '2027-01-01 13:46:23.254', '2027-01-01 13:43:30.091', NULL, NULL);
INSERT INTO public.replication_steps VALUES (11, 10, 'lab', 'TRANSFER', 'QEMU', 'DONE', 90008, 'lab1', '1ff490bf6b44c52b', 90008, 'lab1', 'lab1', NULL, 'REMOTE_MIGRATE', 'debian-20270101.2', NULL, 'edge', 'edge1', 90009, 'UPID:edge1:0000041B:0005E9C4:6B37AE86:qmtunnel:90009:hub@pve!link:', 'hnpusxkg4eyl7309jdnk', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","concurrency":2}},"prepared":true,"made":"c6dce2c0ba451bfd incomplete-90009-debian-20270101.2","identity":"a2f2f51a5e0f43c6","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[90009],"result":{"generation":"78fb75bc2eecbaea","configDigest":"2154bbe91f0421f70371d668b58e73385d454840"}}', '{"template":"41f8bc658a2fb7d9","policy":"95cb9b4f84ceff13","rights":"46ac5eba068257f8","method":"de2cba7f415f6747","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1098496606208},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1098974756864}]}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:43:32.36', '2027-01-01 13:47:47.885', '2027-01-01 13:48:40.173', '2027-01-01 13:43:33.4', NULL, NULL);
INSERT INTO public.replication_steps VALUES (14, 13, 'lab', 'REPLICA', 'QEMU', 'DONE', 90008, 'lab1', '1ff490bf6b44c52b', 90008, 'lab1', 'lab1', NULL, 'FULL_CLONE', 'debian-20270101.2-replica', 90012, NULL, NULL, NULL, NULL, 'etgewmvjbu21lzbbfked', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab1","vmid":90008}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab1/data"],"holders":[{"node":"lab2","vmid":90011},{"node":"lab2"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"a777c5e84a868b9c incomplete-90012-debian-20270101.2-replica","identity":"998b78f2521e71fd","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"a777c5e84a868b9c","configDigest":"0fd75535a1f2bf95cd63ec8ecd6f5c7a6207c757"}}', '{"template":"c3f161c57c2c4f86","policy":"f46dc598bb22b503","storages":"eb9aadb75325a75e","rights":"e94666b20afcd7ef","method":"656a60c03dde4a38","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1098496606208},{"clusterId":"lab","node":"lab1","storage":"data","bytes":1098496606208}]}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:43:37.396', '2027-01-01 13:49:05.897', '2027-01-01 13:49:08.156', '2027-01-01 13:43:38.545', NULL, NULL);
INSERT INTO public.replication_steps VALUES (13, 14, 'edge', 'REPLICA', 'QEMU', 'DONE', 90009, 'edge1', '78fb75bc2eecbaea', 90009, 'edge1', 'edge1', NULL, 'FULL_CLONE', 'debian-20270101.2-replica', 90010, NULL, NULL, NULL, NULL, 'bybbzt9d2vtebe0289uf', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"edge1","vmid":90009}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"849e78e437ffcced incomplete-90010-debian-20270101.2-replica","identity":"380210d0bf9932de","write":{"phase":"CLONING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"849e78e437ffcced","configDigest":"3a306464e8cb5af5721553bc109961889a4a6d2c"}}', '{"template":"1ffa435ce6df6f6a","policy":"f46dc598bb22b503","storages":"2f2d273829c4c099","rights":"e94666b20afcd7ef","method":"62a0f0498249f468","rooms":[{"clusterId":"edge","node":"edge1","storage":"data","bytes":1098706321408},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1098706321408}]}', NULL, 0, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:43:37.233', '2027-01-01 13:49:05.897', '2027-01-01 13:49:08.13', '2027-01-01 13:43:37.905', NULL, NULL);
INSERT INTO public.replication_steps VALUES (21, 19, 'lab', 'REMOVE', 'QEMU', 'DONE', 90014, NULL, NULL, NULL, NULL, 'lab2', NULL, 'REMOVE', 'revoked-90017-debian-20270101.3-replica', 90017, NULL, NULL, NULL, NULL, 'vd2e9vd4aznrebiu0jcw', NULL, NULL, NULL, '{"recipe":{"stop":false,"made":"6puorv6n69fbuv9vtlhf","halfMade":false,"cause":"RETIRED","after":[]}}', NULL, NULL, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:43:46.688', '2027-01-01 13:51:57.897', '2027-01-01 13:51:58.554', '2027-01-01 13:43:46.973', NULL, NULL);


INSERT INTO public.revoked_builds VALUES ('7d502d9b87481bf5', 'dce1c0f06e001ec3', '2027-01-01 13:51:57.897', false, NULL);


INSERT INTO public.servers VALUES ('vm/24545/mn9kf66nm39zdr9gsvz7/b93d47610843', '["lab","edge"]', '["alpine"]', '2027-01-01 13:43:14.897', '2027-01-01 13:54:09.897');


INSERT INTO public.storages VALUES (1, 'edge', 'edge1', 'data', 'dir', false, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (2, 'edge', 'edge1', 'local', 'dir', false, 'import,iso,vztmpl', true, true);
INSERT INTO public.storages VALUES (3, 'lab', 'lab1', 'data', 'dir', false, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (4, 'lab', 'lab1', 'local', 'dir', false, 'import,iso,vztmpl', true, true);
INSERT INTO public.storages VALUES (5, 'lab', 'lab2', 'data', 'dir', false, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (6, 'lab', 'lab2', 'local', 'dir', false, 'import,iso,vztmpl', true, true);


INSERT INTO public.template_changes VALUES (1, '2027-01-01 13:43:14.897', 'DISCOVERED', 1, 'lab', 9000, 'router', 'lab1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (2, '2027-01-01 13:43:14.897', 'DISCOVERED', 2, 'lab', 9100, 'alpine-3', 'lab1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (3, '2027-01-01 13:43:23.931', 'REPLICATED', 3, 'lab', 90000, 'router-replica', 'lab2', NULL, 1, NULL);
INSERT INTO public.template_changes VALUES (4, '2027-01-01 13:43:34.697', 'REPLICATED', 4, 'lab', 90001, 'alpine-3-replica', 'lab2', NULL, 1, NULL);
INSERT INTO public.template_changes VALUES (5, '2027-01-01 13:44:58.871', 'DISCOVERED', 5, 'lab', 90002, 'debian-20270101.1', 'lab1', NULL, 3, 'built from http://127.0.0.1:38811/trixie/20261101-2537/debian-13-genericcloud-amd64-20261101-2537.qcow2');
INSERT INTO public.template_changes VALUES (7, '2027-01-01 13:45:53.96', 'REPLICATED', 7, 'edge', 90003, 'debian-20270101.1', 'edge1', NULL, 4, 'transferred from another cluster');
INSERT INTO public.template_changes VALUES (8, '2027-01-01 13:46:23.194', 'REPLICATED', 8, 'edge', 90004, 'debian-20270101.1-replica', 'edge1', NULL, 8, NULL);
INSERT INTO public.template_changes VALUES (9, '2027-01-01 13:46:23.254', 'REPLICATED', 9, 'lab', 90007, 'debian-20270101.1-replica', 'lab2', NULL, 7, NULL);
INSERT INTO public.template_changes VALUES (10, '2027-01-01 13:46:23.262', 'REPLICATED', 10, 'lab', 90006, 'debian-20270101.1-replica', 'lab1', NULL, 7, NULL);
INSERT INTO public.template_changes VALUES (11, '2027-01-01 13:47:47.885', 'DISCOVERED', 11, 'lab', 90008, 'debian-20270101.2', 'lab1', NULL, 9, 'built from http://127.0.0.1:38811/trixie/20261102-2537/debian-13-genericcloud-amd64-20261102-2537.qcow2');
INSERT INTO public.template_changes VALUES (12, '2027-01-01 13:48:40.173', 'REPLICATED', 12, 'edge', 90009, 'debian-20270101.2', 'edge1', NULL, 10, 'transferred from another cluster');
INSERT INTO public.template_changes VALUES (6, '2027-01-01 13:45:50.456', 'REPLICATED', NULL, 'lab', 90005, 'debian-20270101.1-replica', 'lab2', NULL, 4, NULL);
INSERT INTO public.template_changes VALUES (14, '2027-01-01 13:48:51.178', 'REMOVED', NULL, 'lab', 90005, 'debian-20270101.1-replica', 'lab2', NULL, 11, NULL);
INSERT INTO public.template_changes VALUES (15, '2027-01-01 13:49:08.111', 'REPLICATED', 14, 'lab', 90013, 'debian-20270101.2-replica', 'lab2', NULL, 13, NULL);
INSERT INTO public.template_changes VALUES (16, '2027-01-01 13:49:08.13', 'REPLICATED', 15, 'edge', 90010, 'debian-20270101.2-replica', 'edge1', NULL, 14, NULL);
INSERT INTO public.template_changes VALUES (17, '2027-01-01 13:49:08.156', 'REPLICATED', 16, 'lab', 90012, 'debian-20270101.2-replica', 'lab1', NULL, 13, NULL);
INSERT INTO public.template_changes VALUES (18, '2027-01-01 13:50:36.908', 'DISCOVERED', 17, 'lab', 90014, 'debian-20270101.3', 'lab1', NULL, 15, 'built from http://127.0.0.1:38811/trixie/20261103-2537/debian-13-genericcloud-amd64-20261103-2537.qcow2');
INSERT INTO public.template_changes VALUES (20, '2027-01-01 13:51:31.05', 'REPLICATED', 19, 'edge', 90015, 'debian-20270101.3', 'edge1', NULL, 16, 'transferred from another cluster');
INSERT INTO public.template_changes VALUES (13, '2027-01-01 13:48:40.395', 'REPLICATED', NULL, 'lab', 90011, 'debian-20270101.2-replica', 'lab2', NULL, 10, NULL);
INSERT INTO public.template_changes VALUES (21, '2027-01-01 13:51:45.173', 'REMOVED', NULL, 'lab', 90011, 'debian-20270101.2-replica', 'lab2', NULL, 17, NULL);
INSERT INTO public.template_changes VALUES (22, '2027-01-01 13:51:57.897', 'REVOKED', 19, 'edge', 90015, 'debian-latest', 'edge1', NULL, NULL, 'version 20270101.3, by command line: Vulnerable');
INSERT INTO public.template_changes VALUES (23, '2027-01-01 13:51:57.897', 'REVOKED', 17, 'lab', 90014, 'debian-latest', 'lab1', NULL, NULL, 'version 20270101.3, by command line: Vulnerable');
INSERT INTO public.template_changes VALUES (19, '2027-01-01 13:51:26.364', 'REPLICATED', NULL, 'lab', 90017, 'debian-20270101.3-replica', 'lab2', NULL, 16, NULL);
INSERT INTO public.template_changes VALUES (24, '2027-01-01 13:51:58.554', 'REMOVED', NULL, 'lab', 90017, 'revoked-90017-debian-20270101.3-replica', 'lab2', NULL, 19, NULL);
INSERT INTO public.template_changes VALUES (25, '2027-01-01 13:52:00.181', 'REPLICATED', 20, 'lab', 90018, 'debian-20270101.2-replica', 'lab2', NULL, 19, NULL);
INSERT INTO public.template_changes VALUES (26, '2027-01-01 13:52:17.36', 'REPLICATED', 21, 'lab', 10000, 'Linux-base-lab1', 'lab1', NULL, 20, 'class base');
INSERT INTO public.template_changes VALUES (27, '2027-01-01 13:52:17.404', 'REPLICATED', 22, 'lab', 10001, 'Linux-base-lab2', 'lab2', NULL, 20, 'class base');
INSERT INTO public.template_changes VALUES (28, '2027-01-01 13:53:48.682', 'DISCOVERED', 23, 'lab', 90019, 'debian-20270101.4', 'lab1', NULL, 21, 'built from http://127.0.0.1:38811/trixie/20261104-2537/debian-13-genericcloud-amd64-20261104-2537.qcow2');


INSERT INTO public.templates VALUES (5, 'debian-20270101.1', NULL, 90002, '127.0.1.1', 'lab', 'lab1', 'QEMU', 'PRESENT', false, NULL, NULL, NULL, false, NULL, NULL, NULL, 'c42cf07985fff115', '1eaf03aac4df8bf3', NULL, 'c42cf07985fff115', 'VERIFIED', NULL, NULL, '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr0"}]}', NULL, NULL, 'a63728492d05fb7b6ca23da5468c061fa4bf3514', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2027-01-01 13:43:23.948', '2027-01-01 13:43:34.79', '2027-01-01 13:53:48.682', NULL, NULL, NULL, '2027-01-01 13:43:52', '2027-01-01 13:43:52', 2, NULL, NULL, NULL, DEFAULT, 'data', '2027-01-01 13:44:58.871', 1, 'CONVERTED', 'cdc3c125a6f6e580', false, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (21, 'Linux-base-lab1', NULL, 10000, '127.0.1.1', 'lab', 'lab1', 'QEMU', 'PRESENT', true, 90008, 'lab1', NULL, true, 1, NULL, NULL, '71c0bba81bf37e2d', '7d8d7eff8cfc680a', '1ff490bf6b44c52b', '1ff490bf6b44c52b', 'VERIFIED', NULL, NULL, NULL, NULL, NULL, '57add1c717f03d6ee64144a421529107098d8dfb', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2027-01-01 13:43:50.324', '2027-01-01 13:43:51.379', '2027-01-01 13:53:48.682', NULL, NULL, '2027-01-01 13:52:14.897', '2027-01-01 13:52:15', '2027-01-01 13:46:41', NULL, NULL, NULL, NULL, DEFAULT, 'data', '2027-01-01 13:52:17.36', 1, NULL, 'd0fe8b1982bec4e2', false, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (8, 'debian-20270101.1-replica', NULL, 90004, '127.0.2.1', 'edge', 'edge1', 'QEMU', 'PRESENT', true, 90003, 'edge1', NULL, false, NULL, NULL, NULL, 'aa35fdc30bec7914', 'f23c01dd2afe40d2', '4a72fe2271ead422', 'c42cf07985fff115', 'VERIFIED', NULL, 'b54db90fdb64daa1', '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}', NULL, NULL, '18354e1a7c940f0021cbe11318a1e0a251b56d5f', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2027-01-01 13:43:29.541', '2027-01-01 13:43:39.224', '2027-01-01 13:52:14.897', NULL, NULL, '2027-01-01 13:46:20.897', '2027-01-01 13:46:21', '2027-01-01 13:43:52', NULL, NULL, NULL, NULL, DEFAULT, 'data', '2027-01-01 13:46:23.194', 1, NULL, '3a6b6c43d933c2d8', false, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (1, 'router', NULL, 9000, '127.0.1.1', 'lab', 'lab1', 'QEMU', 'PRESENT', false, NULL, NULL, NULL, false, NULL, NULL, NULL, '89a42549ad822e94', NULL, NULL, '89a42549ad822e94', 'VERIFIED', NULL, NULL, '{"settings":{"boot":"c71a50b860030e2b","net0":"85c35c0356872a25","net0.bridge":"d6291f083dede93d","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr1"}]}', NULL, NULL, 'a5c85982ef6b097bdfa6db6da31299019ec21da2', 1073741824, 'data', false, true, NULL, NULL, NULL, '', NULL, false, '2027-01-01 13:43:14.897', '2027-01-01 13:43:17.185', '2027-01-01 13:53:48.682', NULL, NULL, NULL, '1970-01-01 00:00:00', NULL, NULL, NULL, NULL, NULL, DEFAULT, 'data', '2027-01-01 13:43:14.897', 1, 'UNKNOWN', 'bcceb0189022d8f9', false, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (3, 'router-replica', NULL, 90000, '127.0.1.1', 'lab', 'lab2', 'QEMU', 'PRESENT', true, 9000, 'lab1', NULL, false, NULL, NULL, NULL, 'db372d9d698c9238', '96ac3987e653e0bb', '89a42549ad822e94', '89a42549ad822e94', 'VERIFIED', NULL, '4375fef20c26e97f', NULL, NULL, NULL, '0fb204a37069359c2625501720683311aebe0a8d', 1073741824, 'data', false, true, NULL, NULL, NULL, '', NULL, false, '2027-01-01 13:43:19.778', '2027-01-01 13:43:20.198', '2027-01-01 13:53:48.682', NULL, NULL, '2027-01-01 13:43:14.897', '2027-01-01 13:43:16', NULL, NULL, NULL, NULL, NULL, DEFAULT, 'data', '2027-01-01 13:43:23.931', 1, NULL, 'a449da4f525d27f2', false, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (20, 'debian-20270101.2-replica', 'debian-latest', 90018, '127.0.1.1', 'lab', 'lab2', 'QEMU', 'PRESENT', true, 90008, 'lab1', NULL, false, NULL, NULL, NULL, '969261993e71b1ca', 'b91027864673632b', '1ff490bf6b44c52b', '1ff490bf6b44c52b', 'VERIFIED', NULL, 'b54db90fdb64daa1', NULL, NULL, NULL, '19c97504c6a33a9de8f53dd423b21c862a21b6fd', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2027-01-01 13:43:47.864', '2027-01-01 13:43:48.946', '2027-01-01 13:53:48.682', NULL, NULL, '2027-01-01 13:47:54.897', '2027-01-01 13:51:58', '2027-01-01 13:46:41', NULL, NULL, NULL, NULL, DEFAULT, 'data', '2027-01-01 13:52:00.181', 1, NULL, 'b57409fb13e7ef58', false, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (10, 'debian-20270101.1-replica', NULL, 90006, '127.0.1.1', 'lab', 'lab1', 'QEMU', 'PRESENT', true, 90002, 'lab1', NULL, false, NULL, NULL, NULL, '41d7fb3ea427ec5e', '734bee0eef3c61d6', 'c42cf07985fff115', 'c42cf07985fff115', 'VERIFIED', NULL, 'b54db90fdb64daa1', NULL, NULL, NULL, '05f5f384446e3b8b4ad8bf191ce3482651c679de', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2027-01-01 13:43:30.155', '2027-01-01 13:43:39.208', '2027-01-01 13:53:48.682', NULL, NULL, '2027-01-01 13:46:20.897', '2027-01-01 13:46:21', '2027-01-01 13:43:52', NULL, NULL, NULL, NULL, DEFAULT, 'data', '2027-01-01 13:46:23.262', 1, NULL, 'eb1fbdaf8122bd49', false, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (9, 'debian-20270101.1-replica', NULL, 90007, '127.0.1.1', 'lab', 'lab2', 'QEMU', 'PRESENT', true, 90002, 'lab1', NULL, false, NULL, NULL, NULL, '0319184e246eb4b8', '4cd56e198c8c1a31', 'c42cf07985fff115', 'c42cf07985fff115', 'VERIFIED', NULL, 'b54db90fdb64daa1', NULL, NULL, NULL, 'db61b0ec1f49f991c380609ec2cfa646fda1be49', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2027-01-01 13:43:30.106', '2027-01-01 13:43:39.212', '2027-01-01 13:53:48.682', NULL, NULL, '2027-01-01 13:45:04.897', '2027-01-01 13:46:21', '2027-01-01 13:43:52', NULL, NULL, NULL, NULL, DEFAULT, 'data', '2027-01-01 13:46:23.254', 1, NULL, '0581b904dc5c6102', false, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (7, 'debian-20270101.1', NULL, 90003, '127.0.2.1', 'edge', 'edge1', 'QEMU', 'PRESENT', false, 90002, 'lab1', 'lab', false, NULL, NULL, NULL, '4a72fe2271ead422', 'ccc1987315e3c8ed', 'c42cf07985fff115', 'c42cf07985fff115', 'VERIFIED', NULL, 'b54db90fdb64daa1', '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}', NULL, NULL, '9447f5a6783cc3a756187367a14cd0da64886e2f', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2027-01-01 13:43:26.626', '2027-01-01 13:43:34.799', '2027-01-01 13:52:14.897', NULL, NULL, '2027-01-01 13:44:58.871', '2027-01-01 13:45:05', '2027-01-01 13:43:52', 2, NULL, NULL, NULL, DEFAULT, 'data', '2027-01-01 13:45:53.96', 1, NULL, '9716a3233df98d2d', false, NULL, '{"clusterId":"lab","vmid":90002,"name":"debian-20270101.1","tags":[],"kind":"qemu","dataDisks":1,"discoveredAt":1798811098871,"builtAt":1798811032000,"history":"CONVERTED","generation":"c42cf07985fff115"}', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (16, 'debian-20270101.2-replica', 'debian-stable', 90012, '127.0.1.1', 'lab', 'lab1', 'QEMU', 'PRESENT', true, 90008, 'lab1', NULL, false, NULL, NULL, NULL, 'a777c5e84a868b9c', '035310097c64f3c3', '1ff490bf6b44c52b', '1ff490bf6b44c52b', 'VERIFIED', NULL, 'b54db90fdb64daa1', NULL, NULL, NULL, '144a7399f2d9b8dd8f90d9401ad4f4c050dfcbe3', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2027-01-01 13:43:38.551', '2027-01-01 13:43:39.214', '2027-01-01 13:53:48.682', NULL, NULL, '2027-01-01 13:49:05.897', '2027-01-01 13:49:06', '2027-01-01 13:46:41', NULL, NULL, NULL, NULL, DEFAULT, 'data', '2027-01-01 13:49:08.156', 1, NULL, '998b78f2521e71fd', false, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (15, 'debian-20270101.2-replica', 'debian-stable', 90010, '127.0.2.1', 'edge', 'edge1', 'QEMU', 'PRESENT', true, 90009, 'edge1', NULL, false, NULL, NULL, NULL, '849e78e437ffcced', '52a763ac21f0aa63', '78fb75bc2eecbaea', '1ff490bf6b44c52b', 'VERIFIED', NULL, 'b54db90fdb64daa1', '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}', NULL, NULL, 'd5984931618f6f5cb3d9be64bcda937933023f38', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2027-01-01 13:43:37.911', '2027-01-01 13:43:39.227', '2027-01-01 13:52:14.897', NULL, NULL, '2027-01-01 13:49:05.897', '2027-01-01 13:49:06', '2027-01-01 13:46:41', NULL, NULL, NULL, NULL, DEFAULT, 'data', '2027-01-01 13:49:08.13', 1, NULL, '380210d0bf9932de', false, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (2, 'alpine-3', NULL, 9100, '127.0.1.1', 'lab', 'lab1', 'LXC', 'PRESENT', false, NULL, NULL, NULL, false, NULL, NULL, NULL, '878ba5caa05543c8', NULL, NULL, '878ba5caa05543c8', 'VERIFIED', NULL, NULL, '{"settings":{"rootfs":"e3b0c44298fc1c14"},"disks":["rootfs"],"cards":[]}', NULL, NULL, '763424313d9854b5f79e3ed2fa7bd7ceced8e3f8', 1073741824, 'data', false, true, NULL, NULL, NULL, '', NULL, false, '2027-01-01 13:43:14.897', '2027-01-01 13:43:17.185', '2027-01-01 13:53:48.682', NULL, NULL, NULL, '1970-01-01 00:00:00', NULL, 1, NULL, NULL, NULL, DEFAULT, 'data', '2027-01-01 13:43:14.897', 1, 'UNKNOWN', 'bcceb0189022d8f9', false, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (12, 'debian-20270101.2', 'debian-latest', 90009, '127.0.2.1', 'edge', 'edge1', 'QEMU', 'PRESENT', false, 90008, 'lab1', 'lab', false, NULL, NULL, NULL, '78fb75bc2eecbaea', '0f49489e8afbabca', '1ff490bf6b44c52b', '1ff490bf6b44c52b', 'VERIFIED', NULL, 'b54db90fdb64daa1', '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}', NULL, NULL, '4305e994b0c315d233acb466c4f68eb8d9e756bc', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2027-01-01 13:43:33.407', '2027-01-01 13:43:49.77', '2027-01-01 13:52:14.897', NULL, NULL, '2027-01-01 13:47:47.885', '2027-01-01 13:47:54', '2027-01-01 13:46:41', 3, NULL, NULL, NULL, DEFAULT, 'data', '2027-01-01 13:48:40.173', 1, NULL, 'a2f2f51a5e0f43c6', false, NULL, '{"clusterId":"lab","vmid":90008,"name":"debian-20270101.2","tags":[],"kind":"qemu","dataDisks":1,"discoveredAt":1798811267885,"builtAt":1798811201000,"history":"CONVERTED","generation":"1ff490bf6b44c52b"}', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (22, 'Linux-base-lab2', NULL, 10001, '127.0.1.1', 'lab', 'lab2', 'QEMU', 'PRESENT', true, 90008, 'lab1', NULL, true, 1, NULL, NULL, 'acc6848de3105fc4', '02f742136f362f51', '1ff490bf6b44c52b', '1ff490bf6b44c52b', 'VERIFIED', NULL, NULL, NULL, NULL, NULL, 'f27c1a850d1321d6bc5c359d4e415b2c7ad29f8b', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2027-01-01 13:43:50.458', '2027-01-01 13:43:51.388', '2027-01-01 13:53:48.682', NULL, NULL, '2027-01-01 13:47:54.897', '2027-01-01 13:52:15', '2027-01-01 13:46:41', NULL, NULL, NULL, NULL, DEFAULT, 'data', '2027-01-01 13:52:17.404', 1, NULL, '42a28d1b44d40de3', false, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (14, 'debian-20270101.2-replica', 'debian-stable', 90013, '127.0.1.1', 'lab', 'lab2', 'QEMU', 'PRESENT', true, 90008, 'lab1', NULL, false, NULL, NULL, NULL, 'ae6c99a69eeb4fc9', 'f4057b390d9a2b17', '1ff490bf6b44c52b', '1ff490bf6b44c52b', 'VERIFIED', NULL, 'b54db90fdb64daa1', NULL, NULL, NULL, '142a12ecd0d030d68462fed9c6dbb854a19fdbaf', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2027-01-01 13:43:37.885', '2027-01-01 13:43:39.216', '2027-01-01 13:53:48.682', NULL, NULL, '2027-01-01 13:47:54.897', '2027-01-01 13:49:06', '2027-01-01 13:46:41', NULL, NULL, NULL, NULL, DEFAULT, 'data', '2027-01-01 13:49:08.111', 1, NULL, '7d2a433e30d640b0', false, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (4, 'alpine-3-replica', NULL, 90001, '127.0.1.1', 'lab', 'lab2', 'LXC', 'PRESENT', true, 9100, 'lab1', NULL, false, NULL, NULL, NULL, '8c74396859a0ae63', NULL, '878ba5caa05543c8', '878ba5caa05543c8', 'VERIFIED', NULL, 'b1e81c74b3d20d61', NULL, NULL, NULL, '6601491f7caeeb02857607b7df16e9e0b2b2f816', 1073741824, 'data', false, true, NULL, NULL, NULL, '', NULL, false, '2027-01-01 13:43:20.59', '2027-01-01 13:43:20.71', '2027-01-01 13:53:48.682', NULL, NULL, '2027-01-01 13:43:23.931', '2027-01-01 13:43:25', NULL, NULL, NULL, NULL, NULL, DEFAULT, 'data', '2027-01-01 13:43:34.697', 1, NULL, 'bcceb0189022d8f9', false, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (19, 'debian-20270101.3', 'revoked-90015-debian-20270101.3', 90015, '127.0.2.1', 'edge', 'edge1', 'QEMU', 'PRESENT', false, 90014, 'lab1', 'lab', false, NULL, NULL, NULL, 'db73670e82d451e0', '5c87012813b81a05', '7d502d9b87481bf5', '7d502d9b87481bf5', 'VERIFIED', NULL, 'b54db90fdb64daa1', '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}', NULL, NULL, '3fd2b3e8c5de3d003971e8ede010af878e28f4fa', 4294967296, 'data', false, true, 2, 2147483648, 'l26', 'revoked-5c870128-myd1xm89', NULL, false, '2027-01-01 13:43:42.906', '2027-01-01 13:43:47.307', '2027-01-01 13:52:14.897', NULL, NULL, '2027-01-01 13:50:36.908', '2027-01-01 13:50:43', '2027-01-01 13:49:30', 4, NULL, NULL, NULL, DEFAULT, 'data', '2027-01-01 13:51:31.05', 1, NULL, 'f761ee71896c0ebf', false, NULL, '{"clusterId":"lab","vmid":90014,"name":"debian-20270101.3","tags":["revoked-dce1c0f0-myd1xm89"],"kind":"qemu","dataDisks":1,"discoveredAt":1798811436908,"builtAt":1798811370000,"history":"CONVERTED","generation":"7d502d9b87481bf5"}', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (17, 'debian-20270101.3', 'revoked-90014-debian-20270101.3', 90014, '127.0.1.1', 'lab', 'lab1', 'QEMU', 'PRESENT', false, NULL, NULL, NULL, false, NULL, NULL, NULL, '7d502d9b87481bf5', 'dce1c0f06e001ec3', NULL, '7d502d9b87481bf5', 'VERIFIED', NULL, NULL, '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr0"}]}', NULL, NULL, 'dd8e8cb20871e9757d0b19484153b39a3c85fc93', 4294967296, 'data', false, true, 2, 2147483648, 'l26', 'revoked-dce1c0f0-myd1xm89', NULL, false, '2027-01-01 13:43:40.549', '2027-01-01 13:43:45.998', '2027-01-01 13:53:48.682', NULL, NULL, NULL, '2027-01-01 13:49:30', '2027-01-01 13:49:30', 4, NULL, NULL, NULL, DEFAULT, 'data', '2027-01-01 13:50:36.908', 1, 'CONVERTED', '5c162964ffd6f42e', false, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (11, 'debian-20270101.2', 'debian-latest', 90008, '127.0.1.1', 'lab', 'lab1', 'QEMU', 'PRESENT', false, NULL, NULL, NULL, false, NULL, NULL, NULL, '1ff490bf6b44c52b', 'da7b2f21693b1214', NULL, '1ff490bf6b44c52b', 'VERIFIED', NULL, NULL, '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr0"}]}', NULL, NULL, '76226d36fc26e9140773869cca4948c1ad3ea486', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2027-01-01 13:43:31.54', '2027-01-01 13:43:45.997', '2027-01-01 13:53:48.682', NULL, NULL, NULL, '2027-01-01 13:46:41', '2027-01-01 13:46:41', 3, NULL, NULL, NULL, DEFAULT, 'data', '2027-01-01 13:47:47.885', 1, 'CONVERTED', '32612f3001fe70f2', false, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.templates VALUES (23, 'debian-20270101.4', NULL, 90019, '127.0.1.1', 'lab', 'lab1', 'QEMU', 'PRESENT', false, NULL, NULL, NULL, false, NULL, NULL, NULL, 'd189eded59dd5b8d', 'cf040c9f8edeafed', NULL, 'd189eded59dd5b8d', 'VERIFIED', NULL, NULL, '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr0"}]}', NULL, NULL, '197e9b11297126c3773ff92cd97c1e96565c5453', 4294967296, 'data', false, true, 2, 2147483648, 'l26', '', NULL, false, '2027-01-01 13:43:53.492', '2027-01-01 13:43:54.09', '2027-01-01 13:53:48.682', NULL, NULL, NULL, '2027-01-01 13:52:42', '2027-01-01 13:52:42', 5, NULL, NULL, NULL, DEFAULT, 'data', '2027-01-01 13:53:48.682', 1, 'CONVERTED', 'c00df73076b54fde', false, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


INSERT INTO public.webhook_deliveries VALUES (1, 1, 1, 0, 1, NULL, '2027-01-01 13:43:14.897', NULL, 204, NULL, '2027-01-01 13:43:14.897');
INSERT INTO public.webhook_deliveries VALUES (2, 1, 2, 0, 1, NULL, '2027-01-01 13:43:14.897', NULL, 204, NULL, '2027-01-01 13:43:14.897');
INSERT INTO public.webhook_deliveries VALUES (3, 1, 0, 1, 1, NULL, '2027-01-01 13:43:14.897', NULL, 204, NULL, '2027-01-01 13:43:14.897');
INSERT INTO public.webhook_deliveries VALUES (4, 1, 3, 0, 1, NULL, '2027-01-01 13:43:24.897', NULL, 204, NULL, '2027-01-01 13:43:24.897');
INSERT INTO public.webhook_deliveries VALUES (5, 1, 4, 0, 1, NULL, '2027-01-01 13:43:34.897', NULL, 204, NULL, '2027-01-01 13:43:34.897');
INSERT INTO public.webhook_deliveries VALUES (6, 1, 0, 2, 1, NULL, '2027-01-01 13:43:36.897', NULL, 204, NULL, '2027-01-01 13:43:34.897');
INSERT INTO public.webhook_deliveries VALUES (7, 1, 0, 3, 1, NULL, '2027-01-01 13:43:38.897', NULL, 204, NULL, '2027-01-01 13:43:34.897');
INSERT INTO public.webhook_deliveries VALUES (8, 1, 0, 4, 1, NULL, '2027-01-01 13:43:39.897', NULL, 204, NULL, '2027-01-01 13:43:34.897');
INSERT INTO public.webhook_deliveries VALUES (9, 1, 5, 0, 1, NULL, '2027-01-01 13:44:59.897', NULL, 204, NULL, '2027-01-01 13:44:59.897');
INSERT INTO public.webhook_deliveries VALUES (10, 1, 0, 5, 1, NULL, '2027-01-01 13:44:59.909', NULL, 204, NULL, '2027-01-01 13:44:59.897');
INSERT INTO public.webhook_deliveries VALUES (11, 1, 0, 6, 1, NULL, '2027-01-01 13:44:59.922', NULL, 204, NULL, '2027-01-01 13:44:59.897');
INSERT INTO public.webhook_deliveries VALUES (12, 1, 6, 0, 1, NULL, '2027-01-01 13:45:53.691', NULL, 204, NULL, '2027-01-01 13:45:51.922');
INSERT INTO public.webhook_deliveries VALUES (13, 1, 7, 0, 1, NULL, '2027-01-01 13:45:55.897', NULL, 204, NULL, '2027-01-01 13:45:55.691');
INSERT INTO public.webhook_deliveries VALUES (14, 1, 0, 7, 1, NULL, '2027-01-01 13:45:55.897', NULL, 204, NULL, '2027-01-01 13:45:55.691');
INSERT INTO public.webhook_deliveries VALUES (15, 1, 0, 8, 1, NULL, '2027-01-01 13:45:57.691', NULL, 204, NULL, '2027-01-01 13:45:55.691');
INSERT INTO public.webhook_deliveries VALUES (16, 1, 0, 9, 1, NULL, '2027-01-01 13:45:59.691', NULL, 204, NULL, '2027-01-01 13:45:55.691');
INSERT INTO public.webhook_deliveries VALUES (17, 1, 0, 10, 1, NULL, '2027-01-01 13:46:09.691', NULL, 204, NULL, '2027-01-01 13:46:07.691');
INSERT INTO public.webhook_deliveries VALUES (18, 1, 0, 11, 1, NULL, '2027-01-01 13:46:09.897', NULL, 204, NULL, '2027-01-01 13:46:07.691');
INSERT INTO public.webhook_deliveries VALUES (19, 1, 0, 12, 1, NULL, '2027-01-01 13:46:21.897', NULL, 204, NULL, '2027-01-01 13:46:21.897');
INSERT INTO public.webhook_deliveries VALUES (20, 1, 8, 0, 1, NULL, '2027-01-01 13:46:24.897', NULL, 204, NULL, '2027-01-01 13:46:23.897');
INSERT INTO public.webhook_deliveries VALUES (21, 1, 9, 0, 1, NULL, '2027-01-01 13:46:25.897', NULL, 204, NULL, '2027-01-01 13:46:23.897');
INSERT INTO public.webhook_deliveries VALUES (22, 1, 10, 0, 1, NULL, '2027-01-01 13:46:25.897', NULL, 204, NULL, '2027-01-01 13:46:23.897');
INSERT INTO public.webhook_deliveries VALUES (23, 1, 0, 13, 1, NULL, '2027-01-01 13:46:25.897', NULL, 204, NULL, '2027-01-01 13:46:23.897');
INSERT INTO public.webhook_deliveries VALUES (24, 1, 0, 14, 1, NULL, '2027-01-01 13:46:27.897', NULL, 204, NULL, '2027-01-01 13:46:23.897');
INSERT INTO public.webhook_deliveries VALUES (25, 1, 11, 0, 1, NULL, '2027-01-01 13:47:47.915', NULL, 204, NULL, '2027-01-01 13:47:47.897');
INSERT INTO public.webhook_deliveries VALUES (26, 1, 0, 15, 1, NULL, '2027-01-01 13:47:48.015', NULL, 204, NULL, '2027-01-01 13:47:47.897');
INSERT INTO public.webhook_deliveries VALUES (27, 1, 0, 16, 1, NULL, '2027-01-01 13:47:48.028', NULL, 204, NULL, '2027-01-01 13:47:47.897');
INSERT INTO public.webhook_deliveries VALUES (28, 1, 12, 0, 1, NULL, '2027-01-01 13:48:44.028', NULL, 204, NULL, '2027-01-01 13:48:42.028');
INSERT INTO public.webhook_deliveries VALUES (29, 1, 13, 0, 1, NULL, '2027-01-01 13:48:44.897', NULL, 204, NULL, '2027-01-01 13:48:42.028');
INSERT INTO public.webhook_deliveries VALUES (30, 1, 0, 17, 1, NULL, '2027-01-01 13:48:44.897', NULL, 204, NULL, '2027-01-01 13:48:42.028');
INSERT INTO public.webhook_deliveries VALUES (31, 1, 0, 18, 1, NULL, '2027-01-01 13:48:44.897', NULL, 204, NULL, '2027-01-01 13:48:42.028');
INSERT INTO public.webhook_deliveries VALUES (32, 1, 0, 19, 1, NULL, '2027-01-01 13:48:44.897', NULL, 204, NULL, '2027-01-01 13:48:42.028');
INSERT INTO public.webhook_deliveries VALUES (33, 1, 14, 0, 1, NULL, '2027-01-01 13:48:54.897', NULL, 204, NULL, '2027-01-01 13:48:52.897');
INSERT INTO public.webhook_deliveries VALUES (34, 1, 0, 20, 1, NULL, '2027-01-01 13:48:54.897', NULL, 204, NULL, '2027-01-01 13:48:52.897');
INSERT INTO public.webhook_deliveries VALUES (35, 1, 0, 21, 1, NULL, '2027-01-01 13:48:55.897', NULL, 204, NULL, '2027-01-01 13:48:52.897');
INSERT INTO public.webhook_deliveries VALUES (36, 1, 0, 22, 1, NULL, '2027-01-01 13:49:07.904', NULL, 204, NULL, '2027-01-01 13:49:07.897');
INSERT INTO public.webhook_deliveries VALUES (37, 1, 15, 0, 1, NULL, '2027-01-01 13:49:10.897', NULL, 204, NULL, '2027-01-01 13:49:09.904');
INSERT INTO public.webhook_deliveries VALUES (38, 1, 16, 0, 1, NULL, '2027-01-01 13:49:10.897', NULL, 204, NULL, '2027-01-01 13:49:09.904');
INSERT INTO public.webhook_deliveries VALUES (39, 1, 17, 0, 1, NULL, '2027-01-01 13:49:11.904', NULL, 204, NULL, '2027-01-01 13:49:09.904');
INSERT INTO public.webhook_deliveries VALUES (40, 1, 0, 23, 1, NULL, '2027-01-01 13:49:13.904', NULL, 204, NULL, '2027-01-01 13:49:09.904');
INSERT INTO public.webhook_deliveries VALUES (41, 1, 0, 24, 1, NULL, '2027-01-01 13:49:14.897', NULL, 204, NULL, '2027-01-01 13:49:09.904');
INSERT INTO public.webhook_deliveries VALUES (42, 1, 18, 0, 1, NULL, '2027-01-01 13:50:39.018', NULL, 204, NULL, '2027-01-01 13:50:38.897');
INSERT INTO public.webhook_deliveries VALUES (43, 1, 0, 25, 1, NULL, '2027-01-01 13:50:39.018', NULL, 204, NULL, '2027-01-01 13:50:38.897');
INSERT INTO public.webhook_deliveries VALUES (44, 1, 0, 26, 1, NULL, '2027-01-01 13:50:39.018', NULL, 204, NULL, '2027-01-01 13:50:38.897');
INSERT INTO public.webhook_deliveries VALUES (45, 1, 19, 0, 1, NULL, '2027-01-01 13:51:27.593', NULL, 204, NULL, '2027-01-01 13:51:27.018');
INSERT INTO public.webhook_deliveries VALUES (46, 1, 20, 0, 1, NULL, '2027-01-01 13:51:32.897', NULL, 204, NULL, '2027-01-01 13:51:31.593');
INSERT INTO public.webhook_deliveries VALUES (47, 1, 0, 27, 1, NULL, '2027-01-01 13:51:32.897', NULL, 204, NULL, '2027-01-01 13:51:31.593');
INSERT INTO public.webhook_deliveries VALUES (48, 1, 0, 28, 1, NULL, '2027-01-01 13:51:33.593', NULL, 204, NULL, '2027-01-01 13:51:31.593');
INSERT INTO public.webhook_deliveries VALUES (49, 1, 0, 29, 1, NULL, '2027-01-01 13:51:34.897', NULL, 204, NULL, '2027-01-01 13:51:31.593');
INSERT INTO public.webhook_deliveries VALUES (50, 1, 21, 0, 1, NULL, '2027-01-01 13:51:47.897', NULL, 204, NULL, '2027-01-01 13:51:46.897');
INSERT INTO public.webhook_deliveries VALUES (51, 1, 0, 30, 1, NULL, '2027-01-01 13:51:47.897', NULL, 204, NULL, '2027-01-01 13:51:46.897');
INSERT INTO public.webhook_deliveries VALUES (52, 1, 0, 31, 1, NULL, '2027-01-01 13:51:48.897', NULL, 204, NULL, '2027-01-01 13:51:46.897');
INSERT INTO public.webhook_deliveries VALUES (53, 1, 22, 0, 1, NULL, '2027-01-01 13:51:58.907', NULL, 204, NULL, '2027-01-01 13:51:58.897');
INSERT INTO public.webhook_deliveries VALUES (54, 1, 23, 0, 1, NULL, '2027-01-01 13:51:58.92', NULL, 204, NULL, '2027-01-01 13:51:58.897');
INSERT INTO public.webhook_deliveries VALUES (55, 1, 24, 0, 1, NULL, '2027-01-01 13:51:58.933', NULL, 204, NULL, '2027-01-01 13:51:58.897');
INSERT INTO public.webhook_deliveries VALUES (56, 1, 0, 32, 1, NULL, '2027-01-01 13:51:58.946', NULL, 204, NULL, '2027-01-01 13:51:58.897');
INSERT INTO public.webhook_deliveries VALUES (57, 1, 0, 33, 1, NULL, '2027-01-01 13:51:58.959', NULL, 204, NULL, '2027-01-01 13:51:58.897');
INSERT INTO public.webhook_deliveries VALUES (58, 1, 25, 0, 1, NULL, '2027-01-01 13:52:02.897', NULL, 204, NULL, '2027-01-01 13:52:00.959');
INSERT INTO public.webhook_deliveries VALUES (59, 1, 0, 34, 1, NULL, '2027-01-01 13:52:02.897', NULL, 204, NULL, '2027-01-01 13:52:00.959');
INSERT INTO public.webhook_deliveries VALUES (60, 1, 26, 0, 1, NULL, '2027-01-01 13:52:18.97', NULL, 204, NULL, '2027-01-01 13:52:18.897');
INSERT INTO public.webhook_deliveries VALUES (61, 1, 27, 0, 1, NULL, '2027-01-01 13:52:19.422', NULL, 204, NULL, '2027-01-01 13:52:18.897');
INSERT INTO public.webhook_deliveries VALUES (62, 1, 0, 35, 1, NULL, '2027-01-01 13:52:22.897', NULL, 204, NULL, '2027-01-01 13:52:21.422');
INSERT INTO public.webhook_deliveries VALUES (64, 1, 0, 36, 0, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:53:48.897');
INSERT INTO public.webhook_deliveries VALUES (65, 1, 0, 37, 0, NULL, NULL, NULL, NULL, NULL, '2027-01-01 13:53:48.897');
INSERT INTO public.webhook_deliveries VALUES (63, 1, 28, 0, 1, '2027-01-01 13:53:53.66', NULL, NULL, 503, 'The receiver returned HTTP 503.', '2027-01-01 13:53:48.897');


INSERT INTO public.webhooks VALUES (1, 'http://127.0.0.1:34033/hook', 'JSON', 'sealed:v1:7d4cf1a13cda:1ARA7KERIhix_LFj_pS3iCCqjXlCgJxDM_dFLTyEqEAWmLane0EnKynWETh1s_fkJpOF0uW2MsE9CFERZxA', '', '', NULL, true, 28, 37, '2027-01-01 13:43:14.897', '2027-01-01 13:43:16.388');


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


SELECT pg_catalog.setval('public.replication_runs_id_seq', 22, true);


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


CREATE TRIGGER noted_applied_tags_placements_update AFTER UPDATE ON public.applied_tags FOR EACH ROW WHEN (((old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.vmid IS DISTINCT FROM new.vmid) OR (old.generation IS DISTINCT FROM new.generation) OR (old.wanted IS DISTINCT FROM new.wanted) OR (old.channels IS DISTINCT FROM new.channels) OR (old.failures IS DISTINCT FROM new.failures) OR (old.error_code IS DISTINCT FROM new.error_code) OR (old.error_message IS DISTINCT FROM new.error_message) OR (old.retry_at IS DISTINCT FROM new.retry_at) OR (old.family IS DISTINCT FROM new.family) OR (old.in_use_since IS DISTINCT FROM new.in_use_since))) EXECUTE FUNCTION public.noted_applied_tags_placements();


CREATE TRIGGER noted_clusters_cluster_rows AFTER INSERT OR DELETE ON public.clusters FOR EACH ROW EXECUTE FUNCTION public.noted_clusters_cluster();


CREATE TRIGGER noted_clusters_cluster_update AFTER UPDATE ON public.clusters FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.name IS DISTINCT FROM new.name) OR (old.host IS DISTINCT FROM new.host) OR (old.port IS DISTINCT FROM new.port) OR (old.configured IS DISTINCT FROM new.configured) OR (old.pve_name IS DISTINCT FROM new.pve_name) OR (old.version IS DISTINCT FROM new.version) OR (old.quorate IS DISTINCT FROM new.quorate) OR (old.certificate_expires_at IS DISTINCT FROM new.certificate_expires_at) OR (old.identity IS DISTINCT FROM new.identity) OR (old.trust IS DISTINCT FROM new.trust) OR (old.first_use IS DISTINCT FROM new.first_use) OR (old.scan_findings IS DISTINCT FROM new.scan_findings) OR (old.last_vmids IS DISTINCT FROM new.last_vmids) OR (old.paused IS DISTINCT FROM new.paused) OR (old.paused_at IS DISTINCT FROM new.paused_at) OR (old.paused_by IS DISTINCT FROM new.paused_by) OR (old.status IS DISTINCT FROM new.status) OR (old.status_since IS DISTINCT FROM new.status_since) OR (old.last_scan_started_at IS DISTINCT FROM new.last_scan_started_at) OR (old.last_scan_at IS DISTINCT FROM new.last_scan_at) OR (old.last_error_at IS DISTINCT FROM new.last_error_at) OR (old.last_error_code IS DISTINCT FROM new.last_error_code) OR (old.last_error_message IS DISTINCT FROM new.last_error_message) OR (old.measures IS DISTINCT FROM new.measures) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.pin_expires_at IS DISTINCT FROM new.pin_expires_at) OR (old.reference_host IS DISTINCT FROM new.reference_host) OR (old.token_expires_at IS DISTINCT FROM new.token_expires_at) OR (old.file_policy IS DISTINCT FROM new.file_policy) OR (old.namesakes IS DISTINCT FROM new.namesakes) OR (old.used_aliases IS DISTINCT FROM new.used_aliases) OR (old.scan_interval_seconds IS DISTINCT FROM new.scan_interval_seconds) OR (old.removed IS DISTINCT FROM new.removed) OR (old.due_work IS DISTINCT FROM new.due_work))) EXECUTE FUNCTION public.noted_clusters_cluster();


CREATE TRIGGER noted_clusters_placements_rows AFTER INSERT OR DELETE ON public.clusters FOR EACH ROW EXECUTE FUNCTION public.noted_clusters_placements();


CREATE TRIGGER noted_clusters_placements_update AFTER UPDATE ON public.clusters FOR EACH ROW WHEN (((old.quorate IS DISTINCT FROM new.quorate) OR (old.paused IS DISTINCT FROM new.paused) OR (old.status IS DISTINCT FROM new.status) OR (old.file_policy IS DISTINCT FROM new.file_policy) OR (old.namesakes IS DISTINCT FROM new.namesakes) OR (old.used_aliases IS DISTINCT FROM new.used_aliases) OR (old.removed IS DISTINCT FROM new.removed) OR (old.due_work IS DISTINCT FROM new.due_work))) EXECUTE FUNCTION public.noted_clusters_placements();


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


CREATE TRIGGER noted_nodes_cluster_update AFTER UPDATE ON public.nodes FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.name IS DISTINCT FROM new.name) OR (old.state IS DISTINCT FROM new.state) OR (old.version IS DISTINCT FROM new.version) OR (old.cpus IS DISTINCT FROM new.cpus) OR (old.memory_total IS DISTINCT FROM new.memory_total) OR (old.guests IS DISTINCT FROM new.guests) OR (old.last_error_code IS DISTINCT FROM new.last_error_code) OR (old.last_error_message IS DISTINCT FROM new.last_error_message) OR (old.unread_since IS DISTINCT FROM new.unread_since))) EXECUTE FUNCTION public.noted_nodes_cluster();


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


CREATE TRIGGER noted_templates_template_update AFTER UPDATE ON public.templates FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.name IS DISTINCT FROM new.name) OR (old.assigned_name IS DISTINCT FROM new.assigned_name) OR (old.proxmox_vmid IS DISTINCT FROM new.proxmox_vmid) OR (old.cluster_ip IS DISTINCT FROM new.cluster_ip) OR (old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.node IS DISTINCT FROM new.node) OR (old.kind IS DISTINCT FROM new.kind) OR (old.state IS DISTINCT FROM new.state) OR (old.is_replica IS DISTINCT FROM new.is_replica) OR (old.source_vmid IS DISTINCT FROM new.source_vmid) OR (old.source_node IS DISTINCT FROM new.source_node) OR (old.source_cluster_id IS DISTINCT FROM new.source_cluster_id) OR (old.is_class_template IS DISTINCT FROM new.is_class_template) OR (old.class_id IS DISTINCT FROM new.class_id) OR (old.original_template_id IS DISTINCT FROM new.original_template_id) OR (old.created_by IS DISTINCT FROM new.created_by) OR (old.generation IS DISTINCT FROM new.generation) OR (old.machine_id IS DISTINCT FROM new.machine_id) OR (old.source_generation IS DISTINCT FROM new.source_generation) OR (old.build_id IS DISTINCT FROM new.build_id) OR (old.integrity IS DISTINCT FROM new.integrity) OR (old.integrity_detail IS DISTINCT FROM new.integrity_detail) OR (old.settings_baseline IS DISTINCT FROM new.settings_baseline) OR (old.compared_settings IS DISTINCT FROM new.compared_settings) OR (old.visible_digest IS DISTINCT FROM new.visible_digest) OR (old.password_changed_at IS DISTINCT FROM new.password_changed_at) OR (old.config_digest IS DISTINCT FROM new.config_digest) OR (old.disk_bytes IS DISTINCT FROM new.disk_bytes) OR (old.storage_names IS DISTINCT FROM new.storage_names) OR (old.on_shared_storage IS DISTINCT FROM new.on_shared_storage) OR (old.linked_clones IS DISTINCT FROM new.linked_clones) OR (old.cores IS DISTINCT FROM new.cores) OR (old.memory_bytes IS DISTINCT FROM new.memory_bytes) OR (old.os_type IS DISTINCT FROM new.os_type) OR (old.tags IS DISTINCT FROM new.tags) OR (old.pool IS DISTINCT FROM new.pool) OR (old.imported IS DISTINCT FROM new.imported) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.missing_since IS DISTINCT FROM new.missing_since) OR (old.reopened_at IS DISTINCT FROM new.reopened_at) OR (old.copied_at IS DISTINCT FROM new.copied_at) OR (old.disk_created_at IS DISTINCT FROM new.disk_created_at) OR (old.built_at IS DISTINCT FROM new.built_at) OR (old.version_id IS DISTINCT FROM new.version_id) OR (old.integrity_code IS DISTINCT FROM new.integrity_code) OR (old.edit_decision IS DISTINCT FROM new.edit_decision) OR (old.original_baseline IS DISTINCT FROM new.original_baseline) OR (old.proxmox_name IS DISTINCT FROM new.proxmox_name) OR (old.clone_storage_names IS DISTINCT FROM new.clone_storage_names) OR (old.discovered_at IS DISTINCT FROM new.discovered_at) OR (old.data_disks IS DISTINCT FROM new.data_disks) OR (old.history IS DISTINCT FROM new.history) OR (old.identity IS DISTINCT FROM new.identity) OR (old.may_be_newer IS DISTINCT FROM new.may_be_newer) OR (old.previous_profile IS DISTINCT FROM new.previous_profile) OR (old.source_profile IS DISTINCT FROM new.source_profile) OR (old.has_lost_marker IS DISTINCT FROM new.has_lost_marker) OR (old.orphaned_at IS DISTINCT FROM new.orphaned_at) OR (old.boot_cd_drive IS DISTINCT FROM new.boot_cd_drive) OR (old.boot_iso IS DISTINCT FROM new.boot_iso) OR (old.current_since IS DISTINCT FROM new.current_since) OR (old.kept_until IS DISTINCT FROM new.kept_until) OR (old.previous_lost_at IS DISTINCT FROM new.previous_lost_at) OR (old.replaced_at IS DISTINCT FROM new.replaced_at))) EXECUTE FUNCTION public.noted_templates_template();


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


