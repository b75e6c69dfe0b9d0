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
    'UNREVOKED',
    'RECOVERED'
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
    'RECOVERY',
    'CLASS_REPLICATE'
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


CREATE FUNCTION public.has_json_items(document text, list_key text) RETURNS boolean
    LANGUAGE plpgsql IMMUTABLE
    AS $$
BEGIN
    -- PostgreSQL rejects escaped NULs and unpaired surrogates, which a quoted error message may contain.
    -- The content of strings does not matter here, so Unicode escapes are replaced with a harmless one.
    RETURN coalesce(json_array_length(replace(document, E'\\u', E'\\t')::json -> list_key), 0) > 0;
EXCEPTION WHEN data_exception THEN
    RETURN false;
END
$$;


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
    in_use_since timestamp(3) without time zone,
    family text COLLATE pg_catalog."C",
    refused_tags text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C"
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
    CREATE OR REPLACE TRIGGER "noted_templates_template_update" AFTER UPDATE ON "templates" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."proxmox_vmid" IS DISTINCT FROM NEW."proxmox_vmid" OR OLD."cluster_ip" IS DISTINCT FROM NEW."cluster_ip" OR OLD."node" IS DISTINCT FROM NEW."node" OR OLD."is_replica" IS DISTINCT FROM NEW."is_replica" OR OLD."source_vmid" IS DISTINCT FROM NEW."source_vmid" OR OLD."source_node" IS DISTINCT FROM NEW."source_node" OR OLD."is_class_template" IS DISTINCT FROM NEW."is_class_template" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."state" IS DISTINCT FROM NEW."state" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."discovered_at" IS DISTINCT FROM NEW."discovered_at" OR OLD."missing_since" IS DISTINCT FROM NEW."missing_since" OR OLD."assigned_name" IS DISTINCT FROM NEW."assigned_name" OR OLD."proxmox_name" IS DISTINCT FROM NEW."proxmox_name" OR OLD."version_id" IS DISTINCT FROM NEW."version_id" OR OLD."config_digest" IS DISTINCT FROM NEW."config_digest" OR OLD."cores" IS DISTINCT FROM NEW."cores" OR OLD."memory_bytes" IS DISTINCT FROM NEW."memory_bytes" OR OLD."os_type" IS DISTINCT FROM NEW."os_type" OR OLD."boot_cd_drive" IS DISTINCT FROM NEW."boot_cd_drive" OR OLD."boot_iso" IS DISTINCT FROM NEW."boot_iso" OR OLD."tags" IS DISTINCT FROM NEW."tags" OR OLD."pool" IS DISTINCT FROM NEW."pool" OR OLD."data_disks" IS DISTINCT FROM NEW."data_disks" OR OLD."disk_bytes" IS DISTINCT FROM NEW."disk_bytes" OR OLD."storage_names" IS DISTINCT FROM NEW."storage_names" OR OLD."clone_storage_names" IS DISTINCT FROM NEW."clone_storage_names" OR OLD."on_shared_storage" IS DISTINCT FROM NEW."on_shared_storage" OR OLD."linked_clones" IS DISTINCT FROM NEW."linked_clones" OR OLD."generation" IS DISTINCT FROM NEW."generation" OR OLD."machine_id" IS DISTINCT FROM NEW."machine_id" OR OLD."identity" IS DISTINCT FROM NEW."identity" OR OLD."build_id" IS DISTINCT FROM NEW."build_id" OR OLD."history" IS DISTINCT FROM NEW."history" OR OLD."built_at" IS DISTINCT FROM NEW."built_at" OR OLD."disk_created_at" IS DISTINCT FROM NEW."disk_created_at" OR OLD."reopened_at" IS DISTINCT FROM NEW."reopened_at" OR OLD."source_cluster_id" IS DISTINCT FROM NEW."source_cluster_id" OR OLD."source_generation" IS DISTINCT FROM NEW."source_generation" OR OLD."source_profile" IS DISTINCT FROM NEW."source_profile" OR OLD."previous_profile" IS DISTINCT FROM NEW."previous_profile" OR OLD."copied_at" IS DISTINCT FROM NEW."copied_at" OR OLD."orphaned_at" IS DISTINCT FROM NEW."orphaned_at" OR OLD."may_be_newer" IS DISTINCT FROM NEW."may_be_newer" OR OLD."has_lost_marker" IS DISTINCT FROM NEW."has_lost_marker" OR OLD."integrity" IS DISTINCT FROM NEW."integrity" OR OLD."integrity_code" IS DISTINCT FROM NEW."integrity_code" OR OLD."integrity_detail" IS DISTINCT FROM NEW."integrity_detail" OR OLD."settings_baseline" IS DISTINCT FROM NEW."settings_baseline" OR OLD."edit_decision" IS DISTINCT FROM NEW."edit_decision" OR OLD."original_baseline" IS DISTINCT FROM NEW."original_baseline" OR OLD."compared_settings" IS DISTINCT FROM NEW."compared_settings" OR OLD."visible_digest" IS DISTINCT FROM NEW."visible_digest" OR OLD."password_changed_at" IS DISTINCT FROM NEW."password_changed_at" OR OLD."current_since" IS DISTINCT FROM NEW."current_since" OR OLD."replaced_at" IS DISTINCT FROM NEW."replaced_at" OR OLD."kept_until" IS DISTINCT FROM NEW."kept_until" OR OLD."previous_lost_at" IS DISTINCT FROM NEW."previous_lost_at" OR OLD."imported" IS DISTINCT FROM NEW."imported" OR OLD."original_template_id" IS DISTINCT FROM NEW."original_template_id" OR OLD."created_by" IS DISTINCT FROM NEW."created_by" OR OLD."is_base_copy" IS DISTINCT FROM NEW."is_base_copy" OR OLD."disk_record" IS DISTINCT FROM NEW."disk_record") EXECUTE FUNCTION "noted_templates_template"();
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
    CREATE OR REPLACE TRIGGER "noted_replication_runs_replicationrun_update" AFTER UPDATE ON "replication_runs" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."trigger" IS DISTINCT FROM NEW."trigger" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."outcome" IS DISTINCT FROM NEW."outcome" OR OLD."request" IS DISTINCT FROM NEW."request" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."family" IS DISTINCT FROM NEW."family" OR OLD."idempotency_key" IS DISTINCT FROM NEW."idempotency_key" OR OLD."steps_total" IS DISTINCT FROM NEW."steps_total" OR OLD."steps_done" IS DISTINCT FROM NEW."steps_done" OR OLD."steps_failed" IS DISTINCT FROM NEW."steps_failed" OR OLD."bytes_total" IS DISTINCT FROM NEW."bytes_total" OR OLD."bytes_done" IS DISTINCT FROM NEW."bytes_done" OR OLD."overlap_bytes" IS DISTINCT FROM NEW."overlap_bytes" OR OLD."bytes_per_second" IS DISTINCT FROM NEW."bytes_per_second" OR OLD."progress_at" IS DISTINCT FROM NEW."progress_at" OR OLD."advanced_at" IS DISTINCT FROM NEW."advanced_at" OR OLD."requeued_at" IS DISTINCT FROM NEW."requeued_at" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."cancel_requested_at" IS DISTINCT FROM NEW."cancel_requested_at" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."started_at" IS DISTINCT FROM NEW."started_at" OR OLD."finished_at" IS DISTINCT FROM NEW."finished_at") EXECUTE FUNCTION "noted_replication_runs_replicationrun"();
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
    CREATE OR REPLACE TRIGGER "noted_replication_steps_replicationstep_update" AFTER UPDATE ON "replication_steps" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."run_id" IS DISTINCT FROM NEW."run_id" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."guest_kind" IS DISTINCT FROM NEW."guest_kind" OR OLD."phase" IS DISTINCT FROM NEW."phase" OR OLD."source_vmid" IS DISTINCT FROM NEW."source_vmid" OR OLD."source_node" IS DISTINCT FROM NEW."source_node" OR OLD."source_generation" IS DISTINCT FROM NEW."source_generation" OR OLD."clone_source_vmid" IS DISTINCT FROM NEW."clone_source_vmid" OR OLD."clone_source_node" IS DISTINCT FROM NEW."clone_source_node" OR OLD."target_node" IS DISTINCT FROM NEW."target_node" OR OLD."target_storage" IS DISTINCT FROM NEW."target_storage" OR OLD."method" IS DISTINCT FROM NEW."method" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."vmid" IS DISTINCT FROM NEW."vmid" OR OLD."remote_cluster_id" IS DISTINCT FROM NEW."remote_cluster_id" OR OLD."remote_node" IS DISTINCT FROM NEW."remote_node" OR OLD."remote_vmid" IS DISTINCT FROM NEW."remote_vmid" OR OLD."remote_upid" IS DISTINCT FROM NEW."remote_upid" OR OLD."token" IS DISTINCT FROM NEW."token" OR OLD."upid" IS DISTINCT FROM NEW."upid" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."replaces_vmid" IS DISTINCT FROM NEW."replaces_vmid" OR OLD."parameters" IS DISTINCT FROM NEW."parameters" OR OLD."has_left_volumes" IS DISTINCT FROM NEW."has_left_volumes" OR OLD."has_skipped_volumes" IS DISTINCT FROM NEW."has_skipped_volumes" OR OLD."basis" IS DISTINCT FROM NEW."basis" OR OLD."rejected_at" IS DISTINCT FROM NEW."rejected_at" OR OLD."attempts" IS DISTINCT FROM NEW."attempts" OR OLD."not_before" IS DISTINCT FROM NEW."not_before" OR OLD."waiting_for" IS DISTINCT FROM NEW."waiting_for" OR OLD."bytes_total" IS DISTINCT FROM NEW."bytes_total" OR OLD."bytes_done" IS DISTINCT FROM NEW."bytes_done" OR OLD."bytes_per_second" IS DISTINCT FROM NEW."bytes_per_second" OR OLD."progress_at" IS DISTINCT FROM NEW."progress_at" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."error_detail" IS DISTINCT FROM NEW."error_detail" OR OLD."error_cause" IS DISTINCT FROM NEW."error_cause" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."started_at" IS DISTINCT FROM NEW."started_at" OR OLD."finished_at" IS DISTINCT FROM NEW."finished_at") EXECUTE FUNCTION "noted_replication_steps_replicationstep"();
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
    CREATE OR REPLACE TRIGGER "noted_clusters_cluster_update" AFTER UPDATE ON "clusters" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."host" IS DISTINCT FROM NEW."host" OR OLD."port" IS DISTINCT FROM NEW."port" OR OLD."configured" IS DISTINCT FROM NEW."configured" OR OLD."removed" IS DISTINCT FROM NEW."removed" OR OLD."pve_name" IS DISTINCT FROM NEW."pve_name" OR OLD."version" IS DISTINCT FROM NEW."version" OR OLD."quorate" IS DISTINCT FROM NEW."quorate" OR OLD."certificate_expires_at" IS DISTINCT FROM NEW."certificate_expires_at" OR OLD."pin_expires_at" IS DISTINCT FROM NEW."pin_expires_at" OR OLD."token_expires_at" IS DISTINCT FROM NEW."token_expires_at" OR OLD."reference_host" IS DISTINCT FROM NEW."reference_host" OR OLD."identity" IS DISTINCT FROM NEW."identity" OR OLD."trust" IS DISTINCT FROM NEW."trust" OR OLD."first_use" IS DISTINCT FROM NEW."first_use" OR OLD."file_policy" IS DISTINCT FROM NEW."file_policy" OR OLD."scan_findings" IS DISTINCT FROM NEW."scan_findings" OR OLD."namesakes" IS DISTINCT FROM NEW."namesakes" OR OLD."used_aliases" IS DISTINCT FROM NEW."used_aliases" OR OLD."due_work" IS DISTINCT FROM NEW."due_work" OR OLD."last_vmids" IS DISTINCT FROM NEW."last_vmids" OR OLD."paused" IS DISTINCT FROM NEW."paused" OR OLD."paused_at" IS DISTINCT FROM NEW."paused_at" OR OLD."paused_by" IS DISTINCT FROM NEW."paused_by" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."status_since" IS DISTINCT FROM NEW."status_since" OR OLD."scan_interval_seconds" IS DISTINCT FROM NEW."scan_interval_seconds" OR OLD."first_scan_at" IS DISTINCT FROM NEW."first_scan_at" OR OLD."last_scan_started_at" IS DISTINCT FROM NEW."last_scan_started_at" OR OLD."last_scan_at" IS DISTINCT FROM NEW."last_scan_at" OR OLD."last_error_at" IS DISTINCT FROM NEW."last_error_at" OR OLD."last_error_code" IS DISTINCT FROM NEW."last_error_code" OR OLD."last_error_message" IS DISTINCT FROM NEW."last_error_message" OR OLD."measures" IS DISTINCT FROM NEW."measures" OR OLD."created_at" IS DISTINCT FROM NEW."created_at") EXECUTE FUNCTION "noted_clusters_cluster"();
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
    CREATE OR REPLACE TRIGGER "noted_nodes_cluster_update" AFTER UPDATE ON "nodes" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."state" IS DISTINCT FROM NEW."state" OR OLD."version" IS DISTINCT FROM NEW."version" OR OLD."cpus" IS DISTINCT FROM NEW."cpus" OR OLD."memory_total" IS DISTINCT FROM NEW."memory_total" OR OLD."guests" IS DISTINCT FROM NEW."guests" OR OLD."unread_since" IS DISTINCT FROM NEW."unread_since" OR OLD."last_error_code" IS DISTINCT FROM NEW."last_error_code" OR OLD."last_error_message" IS DISTINCT FROM NEW."last_error_message") EXECUTE FUNCTION "noted_nodes_cluster"();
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
    CREATE OR REPLACE TRIGGER "noted_clusters_placements_update" AFTER UPDATE ON "clusters" FOR EACH ROW WHEN (OLD."removed" IS DISTINCT FROM NEW."removed" OR OLD."quorate" IS DISTINCT FROM NEW."quorate" OR OLD."file_policy" IS DISTINCT FROM NEW."file_policy" OR OLD."namesakes" IS DISTINCT FROM NEW."namesakes" OR OLD."used_aliases" IS DISTINCT FROM NEW."used_aliases" OR OLD."due_work" IS DISTINCT FROM NEW."due_work" OR OLD."paused" IS DISTINCT FROM NEW."paused" OR OLD."status" IS DISTINCT FROM NEW."status") EXECUTE FUNCTION "noted_clusters_placements"();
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
    CREATE OR REPLACE TRIGGER "noted_applied_tags_placements_update" AFTER UPDATE ON "applied_tags" FOR EACH ROW WHEN (OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."vmid" IS DISTINCT FROM NEW."vmid" OR OLD."generation" IS DISTINCT FROM NEW."generation" OR OLD."wanted" IS DISTINCT FROM NEW."wanted" OR OLD."channels" IS DISTINCT FROM NEW."channels" OR OLD."failures" IS DISTINCT FROM NEW."failures" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."retry_at" IS DISTINCT FROM NEW."retry_at" OR OLD."in_use_since" IS DISTINCT FROM NEW."in_use_since" OR OLD."family" IS DISTINCT FROM NEW."family" OR OLD."refused_tags" IS DISTINCT FROM NEW."refused_tags") EXECUTE FUNCTION "noted_applied_tags_placements"();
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
    marker_key text COLLATE pg_catalog."C",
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
    source_profile text COLLATE pg_catalog."C",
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
    deleted_at timestamp(3) without time zone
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
    removed boolean DEFAULT false NOT NULL,
    pve_name text COLLATE pg_catalog."C",
    version text COLLATE pg_catalog."C",
    quorate boolean,
    certificate_expires_at timestamp(3) without time zone,
    pin_expires_at timestamp(3) without time zone,
    token_expires_at timestamp(3) without time zone,
    reference_host text COLLATE pg_catalog."C",
    identity text COLLATE pg_catalog."C",
    trust text COLLATE pg_catalog."C",
    first_use text COLLATE pg_catalog."C",
    file_policy text COLLATE pg_catalog."C",
    scan_findings text DEFAULT '[]'::text NOT NULL COLLATE pg_catalog."C",
    namesakes text DEFAULT '[]'::text NOT NULL COLLATE pg_catalog."C",
    used_aliases text DEFAULT '[]'::text NOT NULL COLLATE pg_catalog."C",
    due_work text DEFAULT '[]'::text NOT NULL COLLATE pg_catalog."C",
    last_vmids text DEFAULT '{}'::text NOT NULL COLLATE pg_catalog."C",
    paused boolean DEFAULT false NOT NULL,
    paused_at timestamp(3) without time zone,
    paused_by text COLLATE pg_catalog."C",
    status public."ClusterStatus" DEFAULT 'NEVER_SCANNED'::public."ClusterStatus" NOT NULL,
    status_since timestamp(3) without time zone,
    scan_interval_seconds integer,
    first_scan_at timestamp(3) without time zone,
    last_scan_started_at timestamp(3) without time zone,
    last_scan_at timestamp(3) without time zone,
    last_error_at timestamp(3) without time zone,
    last_error_code text COLLATE pg_catalog."C",
    last_error_message text COLLATE pg_catalog."C",
    measures jsonb DEFAULT '{}'::jsonb NOT NULL,
    created_at timestamp(3) without time zone DEFAULT CURRENT_TIMESTAMP NOT NULL,
    updated_at timestamp(3) without time zone NOT NULL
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
    unread_since timestamp(3) without time zone,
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
    advanced_at timestamp(3) without time zone,
    requeued_at timestamp(3) without time zone,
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
    has_left_volumes boolean GENERATED ALWAYS AS (public.has_json_items(parameters, 'leftVolumes'::text)) STORED NOT NULL,
    has_skipped_volumes boolean GENERATED ALWAYS AS (public.has_json_items(parameters, 'skippedVolumes'::text)) STORED NOT NULL,
    basis text COLLATE pg_catalog."C",
    rejected_at timestamp(3) without time zone,
    attempts integer DEFAULT 0 NOT NULL,
    not_before timestamp(3) without time zone,
    waiting_for text COLLATE pg_catalog."C",
    bytes_total bigint DEFAULT 0 NOT NULL,
    bytes_done bigint DEFAULT 0 NOT NULL,
    bytes_per_second double precision,
    progress_at timestamp(3) without time zone,
    error_code text COLLATE pg_catalog."C",
    error_message text COLLATE pg_catalog."C",
    error_detail text COLLATE pg_catalog."C",
    error_cause text COLLATE pg_catalog."C",
    created_at timestamp(3) without time zone DEFAULT CURRENT_TIMESTAMP NOT NULL,
    started_at timestamp(3) without time zone,
    finished_at timestamp(3) without time zone,
    updated_at timestamp(3) without time zone NOT NULL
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
    proxmox_vmid integer NOT NULL,
    cluster_ip text COLLATE pg_catalog."C",
    node text COLLATE pg_catalog."C",
    is_replica boolean DEFAULT false NOT NULL,
    source_vmid integer,
    source_node text COLLATE pg_catalog."C",
    last_verified_at timestamp(3) without time zone,
    is_class_template boolean DEFAULT false NOT NULL,
    class_id integer,
    cluster_id text COLLATE pg_catalog."C",
    kind public."GuestKind" DEFAULT 'QEMU'::public."GuestKind" NOT NULL,
    state public."TemplateState" DEFAULT 'PRESENT'::public."TemplateState" NOT NULL,
    created_at timestamp(3) without time zone DEFAULT CURRENT_TIMESTAMP NOT NULL,
    updated_at timestamp(3) without time zone NOT NULL,
    discovered_at timestamp(3) without time zone,
    missing_since timestamp(3) without time zone,
    assigned_name text COLLATE pg_catalog."C",
    proxmox_name text GENERATED ALWAYS AS (COALESCE(assigned_name, name)) STORED NOT NULL COLLATE pg_catalog."C",
    version_id integer,
    config_digest text COLLATE pg_catalog."C",
    cores integer,
    memory_bytes bigint,
    os_type text COLLATE pg_catalog."C",
    boot_cd_drive text COLLATE pg_catalog."C",
    boot_iso text COLLATE pg_catalog."C",
    tags text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    pool text COLLATE pg_catalog."C",
    data_disks integer DEFAULT 1 NOT NULL,
    disk_bytes bigint,
    storage_names text COLLATE pg_catalog."C",
    clone_storage_names text COLLATE pg_catalog."C",
    on_shared_storage boolean,
    linked_clones boolean,
    generation text COLLATE pg_catalog."C",
    machine_id text COLLATE pg_catalog."C",
    identity text COLLATE pg_catalog."C",
    build_id text COLLATE pg_catalog."C",
    history public."TemplateHistory",
    built_at timestamp(3) without time zone,
    disk_created_at timestamp(3) without time zone,
    reopened_at timestamp(3) without time zone,
    source_cluster_id text COLLATE pg_catalog."C",
    source_generation text COLLATE pg_catalog."C",
    source_profile text COLLATE pg_catalog."C",
    previous_profile text COLLATE pg_catalog."C",
    copied_at timestamp(3) without time zone,
    orphaned_at timestamp(3) without time zone,
    may_be_newer boolean DEFAULT false NOT NULL,
    has_lost_marker boolean DEFAULT false NOT NULL,
    integrity public."Integrity" DEFAULT 'VERIFIED'::public."Integrity" NOT NULL,
    integrity_code public."IntegrityCode",
    integrity_detail text COLLATE pg_catalog."C",
    settings_baseline text COLLATE pg_catalog."C",
    edit_decision public."EditDecision",
    original_baseline text COLLATE pg_catalog."C",
    compared_settings text COLLATE pg_catalog."C",
    visible_digest text COLLATE pg_catalog."C",
    password_changed_at timestamp(3) without time zone,
    current_since timestamp(3) without time zone,
    replaced_at timestamp(3) without time zone,
    kept_until timestamp(3) without time zone,
    previous_lost_at timestamp(3) without time zone,
    imported boolean DEFAULT false NOT NULL,
    original_template_id integer,
    created_by text COLLATE pg_catalog."C",
    is_base_copy boolean DEFAULT false NOT NULL,
    disk_record text COLLATE pg_catalog."C"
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


INSERT INTO public._prisma_migrations VALUES ('00615086-6bd7-4cd3-aeea-2c18e4dc6bd4', '878daec73083d31407b5d1bcf6fda3ec22b6f049b587150e71d7c9363cd40c9e', '2027-01-03 02:12:05.517805', '20270102000000_initial', NULL, NULL, '2027-01-03 02:12:05.517805', 1);
INSERT INTO public._prisma_migrations VALUES ('9e8914df-480c-42e7-85a4-5af36e6aac51', '4963d2ba651ec8662f231278ffb96950471cbd25cfb8369465edaf67801bc770', '2027-01-03 02:12:05.517805', '20270102114529_base_copies', NULL, NULL, '2027-01-03 02:12:05.517805', 1);
INSERT INTO public._prisma_migrations VALUES ('5ae2da89-caeb-4b38-9466-d7a55cda0bb2', 'e6114370fce91dd2e5f4786d2e1e7eb996f3989ae0cb1f0f673e7c0f7947393a', '2027-01-03 02:12:05.517805', '20270102114721_class_deleted_at', NULL, NULL, '2027-01-03 02:12:05.517805', 1);
INSERT INTO public._prisma_migrations VALUES ('57ea10cd-7613-4202-b1ab-ff676ad5f04a', 'c76e5d50730e26b7a8acf5fd04b6889704683982b82e7d869831f73fcfcdc88d', '2027-01-03 02:12:05.517805', '20270102114736_class_replicate_run', NULL, NULL, '2027-01-03 02:12:05.517805', 1);
INSERT INTO public._prisma_migrations VALUES ('9fd6bc09-bc6d-4276-b43b-ba637f8656bd', '27f3cabc544b2852fb452a92a4084ee2b89eae8b3f7802c637a694c819e7e510', '2027-01-03 02:12:05.517805', '20270102121946_disk_record', NULL, NULL, '2027-01-03 02:12:05.517805', 1);
INSERT INTO public._prisma_migrations VALUES ('4a847d65-e4fc-462c-bc67-bc0d49601dde', '1b6aec36762d68237a5d771c17a553c74290eec6c971b8306c7a1628034fb459', '2027-01-03 02:12:05.517805', '20270103021126_refused_tags', NULL, NULL, '2027-01-03 02:12:05.517805', 1);


INSERT INTO public.api_tokens VALUES (1, 'ci', 'OPERATOR', '["lab"]', '6d169dc130abef6438c8a3170142b948e4eb50bd2c43b520755ca1b881ec46e6', '2027-01-03 02:21:13.427', '2027-01-04 02:21:13.427', NULL, NULL, NULL);


INSERT INTO public.applied_tags VALUES ('edge', 90010, 'efdc147a1c78bfc9', NULL, '', 0, NULL, NULL, NULL, NULL, NULL, '');
INSERT INTO public.applied_tags VALUES ('lab', 90013, '351040b9b4bbf110', NULL, '', 0, NULL, NULL, NULL, NULL, NULL, '');
INSERT INTO public.applied_tags VALUES ('lab', 90012, '2ba6a99fa36b6b8e', NULL, '', 0, NULL, NULL, NULL, NULL, NULL, '');
INSERT INTO public.applied_tags VALUES ('edge', 90015, '05c3e3e91fa8c4b0', NULL, 'revoked-b61dcc1e-myf84p8b', 0, NULL, NULL, NULL, NULL, NULL, '');
INSERT INTO public.applied_tags VALUES ('lab', 90014, '6ea5b00edc54b92a', NULL, 'revoked-bfe1799a-myf84p8b', 0, NULL, NULL, NULL, NULL, NULL, '');
INSERT INTO public.applied_tags VALUES ('edge', 90009, '045ecd9c4e6b18d1', NULL, '', 0, NULL, NULL, NULL, NULL, NULL, '');
INSERT INTO public.applied_tags VALUES ('lab', 90008, '960e8b7246fdd11c', NULL, '', 0, NULL, NULL, NULL, NULL, NULL, '');
INSERT INTO public.applied_tags VALUES ('lab', 90018, 'b19d53727e1cf79c', NULL, '', 0, NULL, NULL, NULL, NULL, NULL, '');


INSERT INTO public.audit_events VALUES (1, '2027-01-03 02:12:05.427', 'command line', NULL, 'ADMIN', NULL, 'createWebhook', '{"secret":"***","url":"http://127.0.0.1:39711/***"}', NULL, false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (2, '2027-01-03 02:12:40.427', 'command line', NULL, 'ADMIN', NULL, 'buildFamily', '{"family":"debian"}', 'family debian', false, 'DONE', NULL, 3, 1);
INSERT INTO public.audit_events VALUES (3, '2027-01-03 02:15:01.427', 'command line', NULL, 'ADMIN', NULL, 'replicate', '{"dryRun":false,"retry":false}', NULL, false, 'DONE', NULL, 5, 1);
INSERT INTO public.audit_events VALUES (4, '2027-01-03 02:15:16.427', 'command line', NULL, 'ADMIN', NULL, 'promoteVersion', '{"channel":"stable","dryRun":false,"family":"debian","version":"20270103.1"}', 'family debian, channel stable, version 20270103.1', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (5, '2027-01-03 02:15:31.427', 'command line', NULL, 'ADMIN', NULL, 'buildFamily', '{"family":"debian"}', 'family debian', false, 'DONE', NULL, 9, 1);
INSERT INTO public.audit_events VALUES (6, '2027-01-03 02:17:51.427', 'command line', NULL, 'ADMIN', NULL, 'replicate', '{"dryRun":false,"retry":false}', NULL, false, 'DONE', NULL, 11, 1);
INSERT INTO public.audit_events VALUES (7, '2027-01-03 02:18:06.427', 'command line', NULL, 'ADMIN', NULL, 'promoteVersion', '{"channel":"stable","dryRun":false,"family":"debian","version":"20270103.2"}', 'family debian, channel stable, version 20270103.2', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (8, '2027-01-03 02:18:21.427', 'command line', NULL, 'ADMIN', NULL, 'buildFamily', '{"family":"debian"}', 'family debian', false, 'DONE', NULL, 15, 1);
INSERT INTO public.audit_events VALUES (9, '2027-01-03 02:20:43.427', 'command line', NULL, 'ADMIN', NULL, 'replicate', '{"dryRun":false,"retry":false}', NULL, false, 'DONE', NULL, 17, 1);
INSERT INTO public.audit_events VALUES (10, '2027-01-03 02:20:58.427', 'command line', NULL, 'ADMIN', NULL, 'revokeVersion', '{"dryRun":false,"family":"debian","reason":"Vulnerable","version":"20270103.3"}', 'family debian, version 20270103.3', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (11, '2027-01-03 02:21:13.427', 'command line', NULL, 'ADMIN', NULL, 'createToken', '{"clusterIds":["lab"],"expiresAt":"2027-01-04T02:21:13.427Z","name":"ci","role":"OPERATOR"}', 'ci', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (12, '2027-01-03 02:21:13.427', 'command line', NULL, 'ADMIN', NULL, 'setReplicationPolicy', '{"clusterId":"lab","dryRun":false,"policy":{"reservePercent":5}}', 'cluster lab', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (13, '2027-01-03 02:21:13.427', 'command line', NULL, 'ADMIN', NULL, 'createClass', '{"clusterId":"lab","dryRun":false,"name":"Linux","roster":"Ada\nBen","source":"debian@stable"}', 'Linux, cluster lab', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (14, '2027-01-03 02:21:13.427', 'command line', NULL, 'ADMIN', NULL, 'deployClass', '{"classId":1,"dryRun":false,"idempotencyKey":"deployment"}', 'class 1', false, 'DONE', NULL, 20, 1);
INSERT INTO public.audit_events VALUES (15, '2027-01-03 02:21:33.427', 'command line', NULL, 'ADMIN', NULL, 'acknowledgeProblem', '{"key":"lab/removals/IN_GRACE_PERIOD/90014"}', 'problem lab/removals/IN_GRACE_PERIOD/90014', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (16, '2027-01-03 02:21:33.427', 'command line', NULL, 'ADMIN', NULL, 'buildFamily', '{"family":"debian"}', 'family debian', false, 'DONE', NULL, 21, 1);


INSERT INTO public.changed_rows VALUES ('Feed', 'aef754987663', NULL, '0');
INSERT INTO public.changed_rows VALUES ('Template', '1', 'lab', '750');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '1', 'lab', '750');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '2', 'lab', '750');
INSERT INTO public.changed_rows VALUES ('Template', '2', 'lab', '754');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '2', 'edge', '773');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '1', 'lab', '795');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '3', 'lab', '795');
INSERT INTO public.changed_rows VALUES ('Template', '3', 'lab', '810');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '2', 'lab', '822');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '4', 'lab', '822');
INSERT INTO public.changed_rows VALUES ('Template', '4', 'lab', '823');
INSERT INTO public.changed_rows VALUES ('Family', '1', NULL, '824');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '1', 'lab', '827');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '3', 'lab', '904');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '5', 'lab', '904');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '3', 'lab', '910');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '4', 'lab', '980');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '6', 'lab', '980');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '5', 'lab', '988');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '7', 'edge', '988');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '4', 'lab', '1009');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '6', 'edge', '1038');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '5', 'lab', '1042');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '8', 'lab', '1104');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '6', 'edge', '1123');
INSERT INTO public.changed_rows VALUES ('Template', '20', 'lab', '1780');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '14', 'edge', '1437');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '13', 'lab', '1457');
INSERT INTO public.changed_rows VALUES ('Placements', 'edge', 'edge', '1720');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '24', 'lab', '1742');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '25', 'lab', '1759');
INSERT INTO public.changed_rows VALUES ('Cluster', 'edge', 'edge', '1937');
INSERT INTO public.changed_rows VALUES ('Cluster', 'lab', 'lab', '1939');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '7', 'lab', '1106');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '11', 'lab', '1208');
INSERT INTO public.changed_rows VALUES ('Template', '5', 'lab', '1334');
INSERT INTO public.changed_rows VALUES ('Template', '6', 'lab', '1358');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '13', 'edge', '1426');
INSERT INTO public.changed_rows VALUES ('RevokedBuild', '6ea5b00edc54b92a', NULL, '1702');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '22', 'lab', '1702');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '23', 'edge', '1702');
INSERT INTO public.changed_rows VALUES ('Template', '11', 'lab', '1726');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '28', 'lab', '1920');
INSERT INTO public.changed_rows VALUES ('Template', '23', 'lab', '1923');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '8', 'lab', '1104');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '9', 'lab', '1106');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '7', 'lab', '1118');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '8', 'edge', '1131');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '10', 'lab', '1318');
INSERT INTO public.changed_rows VALUES ('Template', '9', 'lab', '1475');
INSERT INTO public.changed_rows VALUES ('Template', '8', 'lab', '1475');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '15', 'lab', '1541');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '23', 'lab', '1821');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '22', 'lab', '1826');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '26', 'lab', '1836');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '25', 'lab', '1840');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '24', 'lab', '1848');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '20', 'lab', '1849');
INSERT INTO public.changed_rows VALUES ('Placements', 'lab', 'lab', '1924');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '10', 'edge', '1123');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '9', 'lab', '1214');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '12', 'lab', '1282');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '13', 'edge', '1291');
INSERT INTO public.changed_rows VALUES ('Template', '7', 'edge', '1335');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '12', 'lab', '1358');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '14', 'lab', '1358');
INSERT INTO public.changed_rows VALUES ('Template', '10', 'edge', '1474');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '18', 'edge', '1677');
INSERT INTO public.changed_rows VALUES ('Template', '12', 'lab', '1684');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '17', 'lab', '1688');
INSERT INTO public.changed_rows VALUES ('Template', '13', 'edge', '1779');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '26', 'lab', '1821');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '27', 'lab', '1826');
INSERT INTO public.changed_rows VALUES ('Template', '22', 'lab', '1865');
INSERT INTO public.changed_rows VALUES ('Template', '21', 'lab', '1865');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '27', 'lab', '1920');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '28', 'lab', '1936');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '22', 'lab', '1949');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '29', 'lab', '1952');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '9', 'lab', '1208');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '10', 'lab', '1282');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '11', 'lab', '1291');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '16', 'lab', '1535');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '18', 'lab', '1535');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '17', 'lab', '1610');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '18', 'lab', '1618');
INSERT INTO public.changed_rows VALUES ('Family', '2', NULL, '1923');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '16', 'lab', '1644');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '21', 'lab', '1684');
INSERT INTO public.changed_rows VALUES ('Template', '17', 'lab', '1726');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '21', 'lab', '1742');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '20', 'lab', '1759');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '21', 'lab', '1927');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '12', 'edge', '1350');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '11', 'lab', '1362');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '16', 'lab', '1442');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '17', 'lab', '1444');
INSERT INTO public.changed_rows VALUES ('Template', '16', 'lab', '1475');
INSERT INTO public.changed_rows VALUES ('Template', '15', 'lab', '1475');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '19', 'lab', '1684');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '14', 'lab', '1442');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '15', 'lab', '1444');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '19', 'lab', '1610');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '20', 'edge', '1618');
INSERT INTO public.changed_rows VALUES ('Template', '18', 'lab', '1742');
INSERT INTO public.changed_rows VALUES ('Template', '19', 'edge', '1779');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '15', 'edge', '1426');
INSERT INTO public.changed_rows VALUES ('Template', '14', 'edge', '1474');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '19', 'lab', '1768');


INSERT INTO public.channel_moves VALUES (1, 1, 'latest', '2027-01-03 02:12:26.185', NULL, NULL, NULL, '3', NULL, NULL);
INSERT INTO public.channel_moves VALUES (2, 2, 'latest', '2027-01-03 02:14:49.962', NULL, NULL, NULL, '20270103.1', NULL, NULL);
INSERT INTO public.channel_moves VALUES (3, 2, 'stable', '2027-01-03 02:15:16.427', 'command line', NULL, NULL, '20270103.1', NULL, '17012');
INSERT INTO public.channel_moves VALUES (4, 2, 'latest', '2027-01-03 02:17:41.195', NULL, '20270103.1', NULL, '20270103.2', NULL, NULL);
INSERT INTO public.channel_moves VALUES (5, 2, 'stable', '2027-01-03 02:18:06.427', 'command line', '20270103.1', '{"accepted":["a24fbacf6f8e7472"],"excluded":[],"machines":{"a24fbacf6f8e7472":"da4677c2330d2f5d"}}', '20270103.2', NULL, '17012');
INSERT INTO public.channel_moves VALUES (6, 2, 'latest', '2027-01-03 02:20:31.147', NULL, '20270103.2', NULL, '20270103.3', NULL, NULL);
INSERT INTO public.channel_moves VALUES (7, 2, 'latest', '2027-01-03 02:20:58.427', NULL, '20270103.3', NULL, '20270103.2', NULL, NULL);


INSERT INTO public.class_machines VALUES (2, 1, 'lab', 'STUDENT', 'PRESENT', 2, 10004, 'lab2', 'Linux-Ben', 'Ben', NULL, 10001, 1, true, NULL, 10004, NULL, NULL, '2027-01-03 02:12:26.48', NULL, '2027-01-03 02:21:18.096');
INSERT INTO public.class_machines VALUES (1, 1, 'lab', 'STUDENT', 'PRESENT', 1, 10003, 'lab1', 'Linux-Ada', 'Ada', NULL, 10000, 1, true, NULL, 10003, NULL, NULL, '2027-01-03 02:12:26.48', NULL, '2027-01-03 02:21:18.469');
INSERT INTO public.class_machines VALUES (3, 1, 'lab', 'TEACHER', 'PRESENT', NULL, 10002, 'lab1', 'Linux-teacher', NULL, NULL, NULL, 1, true, NULL, NULL, NULL, NULL, '2027-01-03 02:12:26.799', NULL, '2027-01-03 02:21:19.863');


INSERT INTO public.classes VALUES (1, 'mnytwypxijzb65bmuok1', 'Linux', NULL, NULL, NULL, NULL, NULL, NULL, false, 'lab', 90008, 'debian-20270103.2', '960e8b7246fdd11c', '{"vmid":90008,"name":"debian-20270103.2","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1798942605694,"builtAt":1798942538000,"history":"CONVERTED","generation":"960e8b7246fdd11c"}', NULL, NULL, '', 10000, 10099, '<class>-<student>', '', '{"students":2,"teacherMachine":true,"start":false,"allowFullClones":false,"teacherOnly":false}', 'READY', 1, false, '2027-01-03 02:12:26.476', '2027-01-03 02:12:27.351', NULL);


INSERT INTO public.clusters VALUES ('edge', 'edge', '127.0.2.1', 8006, true, false, 'edge', '9.2.11', true, NULL, NULL, NULL, NULL, NULL, NULL, '{}', NULL, '[]', '[]', '["debian-latest","debian-stable"]', '{"newWork":"IMMINENT","dueWork":[]}', '{"90000":90016}', false, NULL, NULL, 'ONLINE', '2027-01-03 02:12:05.427', 300, '2027-01-03 02:12:05.427', '2027-01-03 02:21:05.427', '2027-01-03 02:21:05.427', NULL, NULL, NULL, '{"edge1": {"used": 2863311530, "seenAt": "2027-01-03T02:21:05.427Z"}, "edge1/data": {"total": 1099511627776, "seenAt": "2027-01-03T02:21:05.427Z", "available": 1098169450496}, "edge1/local": {"total": 107374182400, "seenAt": "2027-01-03T02:21:05.427Z", "available": 107374182400}}', '2027-01-03 02:12:05.921', '2027-01-03 02:12:29.304');
INSERT INTO public.clusters VALUES ('lab', 'lab', '127.0.1.1', 8006, true, false, 'lab', '9.2.11', true, NULL, NULL, NULL, NULL, NULL, NULL, '{}', NULL, '[]', '[]', '["debian-latest","debian-stable"]', '{"newWork":"IMMINENT","dueWork":[{"vmid":90019,"node":"lab2","startsAt":1798942964446},{"vmid":90019,"linkTo":"edge","startsAt":1798942964446}]}', '{"10000":10001,"90000":90021}', false, NULL, NULL, 'ONLINE', '2027-01-03 02:12:05.427', 300, '2027-01-03 02:12:05.427', '2027-01-03 02:22:44.446', '2027-01-03 02:22:44.446', NULL, NULL, NULL, '{"lab1": {"used": 2863311530, "seenAt": "2027-01-03T02:22:44.446Z"}, "lab2": {"used": 2863311530, "seenAt": "2027-01-03T02:22:44.446Z"}, "lab1/data": {"total": 1099511627776, "seenAt": "2027-01-03T02:22:44.446Z", "available": 1097154428928}, "lab2/data": {"total": 1099511627776, "seenAt": "2027-01-03T02:22:44.446Z", "available": 1098228170752}, "lab1/local": {"total": 107374182400, "seenAt": "2027-01-03T02:22:44.446Z", "available": 107374182400}, "lab2/local": {"total": 107374182400, "seenAt": "2027-01-03T02:22:44.446Z", "available": 107374182400}}', '2027-01-03 02:12:05.921', '2027-01-03 02:12:29.321');


INSERT INTO public.families VALUES (1, 'alpine', '{"name":"alpine","originals":{"names":["alpine-*"],"tags":[],"pools":[],"vmids":[]},"version":{"from":"NAME","pattern":"alpine-(?<version>.+)","order":"NUMBER"},"latestAfterMinutes":0,"channels":"none","keep":{},"aliases":{},"removeOriginals":false,"graceDays":30}', true, false, 0, '[]', '2027-01-03 02:12:05.991', '2027-01-03 02:12:05.991');
INSERT INTO public.families VALUES (2, 'debian', '{"name":"debian","source":{"cluster":"lab","image":"debian-13","mirror":"http://127.0.0.1:33697","diskGiB":4,"options":{"ciuser":"admin"},"packages":[],"bootTest":true,"timeoutMinutes":20},"latestAfterMinutes":0,"channels":"none","keep":{"versions":5},"aliases":{"latest":"debian-latest","stable":"debian-stable"},"removeOriginals":true,"graceDays":30}', false, false, 1000000, '[]', '2027-01-03 02:12:09.036', '2027-01-03 02:12:09.036');


INSERT INTO public.family_channels VALUES (1, 1, 'latest', 1, '2027-01-03 02:12:26.185');
INSERT INTO public.family_channels VALUES (3, 2, 'stable', 3, '2027-01-03 02:18:06.427');
INSERT INTO public.family_channels VALUES (2, 2, 'latest', 3, '2027-01-03 02:20:58.427');


INSERT INTO public.family_versions VALUES (1, 1, '3', '{"accepted":["878ba5caa05543c8"],"excluded":[]}', '2027-01-03 02:12:05.427', '2027-01-03 02:12:26.185', NULL, NULL, false, NULL, false, NULL, NULL);
INSERT INTO public.family_versions VALUES (2, 2, '20270103.1', '{"accepted":["a24fbacf6f8e7472"],"excluded":[],"machines":{"a24fbacf6f8e7472":"da4677c2330d2f5d"}}', '2027-01-03 02:13:54.242', '2027-01-03 02:14:49.962', NULL, '926df94610f518f6', false, NULL, false, NULL, NULL);
INSERT INTO public.family_versions VALUES (3, 2, '20270103.2', '{"accepted":["960e8b7246fdd11c"],"excluded":[],"machines":{"960e8b7246fdd11c":"3d2579cc650d95e7"}}', '2027-01-03 02:16:45.694', '2027-01-03 02:17:41.195', NULL, '926df94610f518f6', false, NULL, false, NULL, NULL);
INSERT INTO public.family_versions VALUES (4, 2, '20270103.3', '{"accepted":["6ea5b00edc54b92a"],"excluded":[],"machines":{"6ea5b00edc54b92a":"bfe1799a791fb040"}}', '2027-01-03 02:19:36.013', '2027-01-03 02:20:31.147', '2027-01-03 02:20:58.427', '926df94610f518f6', true, '2027-01-03 02:20:58.427', false, 'Vulnerable', 'command line');
INSERT INTO public.family_versions VALUES (5, 2, '20270103.4', '{"accepted":["25ccf7aa7aee6c15"],"excluded":[],"machines":{"25ccf7aa7aee6c15":"f8853dbd8f25e0e3"}}', '2027-01-03 02:22:44.446', NULL, NULL, '926df94610f518f6', false, NULL, false, NULL, NULL);


INSERT INTO public.hub_events VALUES (1, '2027-01-03 02:12:05.427', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 3 of alpine was discovered', 'alpine', '3', NULL, NULL);
INSERT INTO public.hub_events VALUES (2, '2027-01-03 02:12:26.185', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 3 of alpine is ready', 'alpine', '3', NULL, NULL);
INSERT INTO public.hub_events VALUES (3, '2027-01-03 02:12:26.185', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'alpine@latest now points to 3', 'alpine', '3', 'latest', NULL);
INSERT INTO public.hub_events VALUES (4, '2027-01-03 02:12:26.185', 'RUN_FINISHED', 'lab', 1, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (5, '2027-01-03 02:13:54.242', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 20270103.1 of debian was discovered', 'debian', '20270103.1', NULL, NULL);
INSERT INTO public.hub_events VALUES (6, '2027-01-03 02:13:54.242', 'RUN_FINISHED', 'lab', 3, 'SUCCEEDED', NULL, NULL, 'debian', NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (7, '2027-01-03 02:14:49.962', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 20270103.1 of debian is ready', 'debian', '20270103.1', NULL, NULL);
INSERT INTO public.hub_events VALUES (8, '2027-01-03 02:14:49.962', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@latest now points to 20270103.1', 'debian', '20270103.1', 'latest', NULL);
INSERT INTO public.hub_events VALUES (9, '2027-01-03 02:14:49.962', 'RUN_FINISHED', 'lab', 4, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (10, '2027-01-03 02:15:01.427', 'RUN_FINISHED', 'edge', 6, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (11, '2027-01-03 02:15:01.427', 'RUN_FINISHED', 'lab', 5, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (12, '2027-01-03 02:15:16.427', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@stable was moved to 20270103.1 by command line', 'debian', '20270103.1', 'stable', NULL);
INSERT INTO public.hub_events VALUES (13, '2027-01-03 02:15:18.831', 'RUN_FINISHED', 'lab', 7, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (14, '2027-01-03 02:15:18.869', 'RUN_FINISHED', 'edge', 8, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (15, '2027-01-03 02:16:45.694', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 20270103.2 of debian was discovered', 'debian', '20270103.2', NULL, NULL);
INSERT INTO public.hub_events VALUES (16, '2027-01-03 02:16:45.694', 'RUN_FINISHED', 'lab', 9, 'SUCCEEDED', NULL, NULL, 'debian', NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (17, '2027-01-03 02:17:41.195', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 20270103.2 of debian is ready', 'debian', '20270103.2', NULL, NULL);
INSERT INTO public.hub_events VALUES (18, '2027-01-03 02:17:41.195', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@latest now points to 20270103.2', 'debian', '20270103.2', 'latest', NULL);
INSERT INTO public.hub_events VALUES (19, '2027-01-03 02:17:41.195', 'RUN_FINISHED', 'lab', 10, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (20, '2027-01-03 02:17:51.427', 'RUN_FINISHED', 'edge', 12, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (21, '2027-01-03 02:17:51.71', 'RUN_FINISHED', 'lab', 11, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (22, '2027-01-03 02:18:06.427', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@stable was moved to 20270103.2 by command line', 'debian', '20270103.2', 'stable', NULL);
INSERT INTO public.hub_events VALUES (23, '2027-01-03 02:18:08.672', 'RUN_FINISHED', 'edge', 14, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (24, '2027-01-03 02:18:08.859', 'RUN_FINISHED', 'lab', 13, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (25, '2027-01-03 02:19:36.013', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 20270103.3 of debian was discovered', 'debian', '20270103.3', NULL, NULL);
INSERT INTO public.hub_events VALUES (26, '2027-01-03 02:19:36.013', 'RUN_FINISHED', 'lab', 15, 'SUCCEEDED', NULL, NULL, 'debian', NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (27, '2027-01-03 02:20:31.147', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 20270103.3 of debian is ready', 'debian', '20270103.3', NULL, NULL);
INSERT INTO public.hub_events VALUES (28, '2027-01-03 02:20:31.147', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@latest now points to 20270103.3', 'debian', '20270103.3', 'latest', NULL);
INSERT INTO public.hub_events VALUES (29, '2027-01-03 02:20:31.147', 'RUN_FINISHED', 'lab', 16, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (30, '2027-01-03 02:20:43.427', 'RUN_FINISHED', 'edge', 18, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (31, '2027-01-03 02:20:43.694', 'RUN_FINISHED', 'lab', 17, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (32, '2027-01-03 02:20:58.427', 'VERSION_REVOKED', NULL, NULL, NULL, NULL, 'Version 20270103.3 of debian was revoked by command line: Vulnerable', 'debian', '20270103.3', NULL, NULL);
INSERT INTO public.hub_events VALUES (33, '2027-01-03 02:20:58.427', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@latest now points to 20270103.2', 'debian', '20270103.2', 'latest', NULL);
INSERT INTO public.hub_events VALUES (34, '2027-01-03 02:21:00.898', 'RUN_FINISHED', 'lab', 19, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (35, '2027-01-03 02:21:19.863', 'RUN_FINISHED', 'lab', 20, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (36, '2027-01-03 02:22:44.446', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 20270103.4 of debian was discovered', 'debian', '20270103.4', NULL, NULL);
INSERT INTO public.hub_events VALUES (37, '2027-01-03 02:22:44.446', 'RUN_FINISHED', 'lab', 21, 'SUCCEEDED', NULL, NULL, 'debian', NULL, NULL, NULL);


INSERT INTO public.idempotent_results VALUES ('replication/class-1-after-0', 'submit', '92564c987f7a2d3a58eb4b94a2a1f37808d1505569eb561c92beafbba42dd2c5', '[20]', '2027-01-03 02:21:13.427');


INSERT INTO public.image_builds VALUES (1, 'ac3ko3ohy9jsq89ciaz6', 'debian', '20270103.1', 'lab', 3, 'SUCCEEDED', 'debian-13', 'http://127.0.0.1:33697/trixie/20261101-2537/debian-13-genericcloud-amd64-20261101-2537.qcow2', 'sha512:829fa48e22c2c70cc3a23b3768e97962060ab8c96670687825f442f92b6b99dfa11cc892d3984acc7fe6c7ec1444738d77b33e8a28949a4a419fd7322a731585', '20261101-2537', '2026-11-01 00:00:00', 'CHECKSUM', NULL, NULL, '0ffd3748a0e11a67', 'PASSED', 'a24fbacf6f8e7472', '{"imageFile":"template-hub-debian-d7322a731585.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}', '{"vm":{"vmid":90002,"identity":"240f57a2e6d6ac0e","volume":"data:90002/vm-90002-disk-0.qcow2"},"clone":{"vmid":90003,"identity":"dbd3f6e5bdb287a5","startedAt":1798942372400},"hasPassedTest":true}', NULL, NULL, '2027-01-03 02:12:45.427', '2027-01-03 02:13:54.242');
INSERT INTO public.image_builds VALUES (3, 'pmsjhgru1g20bzdd47h3', 'debian', '20270103.3', 'lab', 15, 'SUCCEEDED', 'debian-13', 'http://127.0.0.1:33697/trixie/20261103-2537/debian-13-genericcloud-amd64-20261103-2537.qcow2', 'sha512:dfecb06ad1968aaf957a17894a9993a5c63e2df7f80859bc8597745b65d227d5b04f1d8993d00bb2e7e8dd6a813496b87806de525b5c8e2098794eb9a27489e4', '20261103-2537', '2026-11-03 00:00:00', 'CHECKSUM', NULL, NULL, '0ffd3748a0e11a67', 'PASSED', '6ea5b00edc54b92a', '{"imageFile":"template-hub-debian-4eb9a27489e4.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}', '{"vm":{"vmid":90014,"identity":"27db8f150ada8f3d","volume":"data:90014/vm-90014-disk-0.qcow2"},"clone":{"vmid":90015,"identity":"af13cf558a96e54c","startedAt":1798942714135},"hasPassedTest":true}', NULL, NULL, '2027-01-03 02:18:27.427', '2027-01-03 02:19:36.013');
INSERT INTO public.image_builds VALUES (4, 'es36y23gfowe8tnalbom', 'debian', '20270103.4', 'lab', 21, 'SUCCEEDED', 'debian-13', 'http://127.0.0.1:33697/trixie/20261104-2537/debian-13-genericcloud-amd64-20261104-2537.qcow2', 'sha512:6c07622d66054ea1e9a11e887610a145deff790f7f19146c1bbf33979c585be5dd63aa2bb317566029740ba7254ee9a6bfdb08e5c30fb8a1edca3b7a562f399e', '20261104-2537', '2026-11-04 00:00:00', 'CHECKSUM', NULL, NULL, '0ffd3748a0e11a67', 'PASSED', '25ccf7aa7aee6c15', '{"imageFile":"template-hub-debian-3b7a562f399e.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}', '{"vm":{"vmid":90019,"identity":"86acbb5ca17e877b","volume":"data:90019/vm-90019-disk-0.qcow2"},"clone":{"vmid":90020,"identity":"90e7cd2a3b84c495","startedAt":1798942902513},"hasPassedTest":true}', NULL, NULL, '2027-01-03 02:21:35.427', '2027-01-03 02:22:44.446');
INSERT INTO public.image_builds VALUES (2, 'godpmjd6ha1wy4xwbajc', 'debian', '20270103.2', 'lab', 9, 'SUCCEEDED', 'debian-13', 'http://127.0.0.1:33697/trixie/20261102-2537/debian-13-genericcloud-amd64-20261102-2537.qcow2', 'sha512:94377b774af3c6d4b7a88698004ebf32479e9c53e633418c07726dcdee6cac30e5bb6fbd793f4debf19fa820940693e51a5bace6f085afd85ee5a5c621980e12', '20261102-2537', '2026-11-02 00:00:00', 'CHECKSUM', NULL, NULL, '0ffd3748a0e11a67', 'PASSED', '960e8b7246fdd11c', '{"imageFile":"template-hub-debian-a5c621980e12.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}', '{"vm":{"vmid":90008,"identity":"27e9457014df439f","volume":"data:90008/vm-90008-disk-0.qcow2"},"clone":{"vmid":90009,"identity":"f929b629aeb0d4d5","startedAt":1798942543788},"hasPassedTest":true}', NULL, NULL, '2027-01-03 02:15:35.427', '2027-01-03 02:16:45.694');


INSERT INTO public.leases VALUES ('tags/lab', 'vm/13050/ucxosfprfmm44kk6e22q/860f3dd82b65', 7, '1970-01-01 00:00:00');
INSERT INTO public.leases VALUES ('replication/edge', 'vm/13050/ucxosfprfmm44kk6e22q/860f3dd82b65', 6, '1970-01-01 00:00:00');
INSERT INTO public.leases VALUES ('families', '', 17, '1970-01-01 00:00:00');
INSERT INTO public.leases VALUES ('tags/edge', 'vm/13050/ucxosfprfmm44kk6e22q/860f3dd82b65', 6, '1970-01-01 00:00:00');
INSERT INTO public.leases VALUES ('replication/lab', 'vm/13050/ucxosfprfmm44kk6e22q/860f3dd82b65', 17, '2027-01-03 02:23:09.446');


INSERT INTO public.link_states VALUES ('lab', 'edge', '{"paused":false,"templates":{"include":{"names":["debian*"],"tags":[],"pools":[],"vmids":[]},"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"storage":{},"bridge":{},"concurrency":2,"quietHours":[],"timezone":"UTC","outdated":"replace"}', NULL, NULL, NULL);


INSERT INTO public.nodes VALUES (1, 'edge', 'edge1', 'ONLINE', '9.2.11', 8, 34359738368, 5, NULL, NULL, NULL);
INSERT INTO public.nodes VALUES (3, 'lab', 'lab2', 'ONLINE', '9.2.11', 8, 34359738368, 7, NULL, NULL, NULL);
INSERT INTO public.nodes VALUES (2, 'lab', 'lab1', 'ONLINE', '9.2.11', 8, 34359738368, 11, NULL, NULL, NULL);


INSERT INTO public.pending_original_removals VALUES (17, 'debian-20270103.3', '6ea5b00edc54b92a', '2027-01-03 02:20:58.427');
INSERT INTO public.pending_original_removals VALUES (19, 'debian-20270103.3', '05c3e3e91fa8c4b0', '2027-01-03 02:20:58.427');


INSERT INTO public.pending_removals VALUES ('lab', 90014, 'revoked-90014-debian-20270103.3', 'lab1', 'RETIRED_ORIGINAL', '["RETIRED_ORIGINAL",17,"6ea5b00edc54b92a","17012",[4,"2027-01-03T02:20:58.427Z","926df94610f518f6"]]', NULL, true, false, 'IN_GRACE_PERIOD', 'Original template 90014 will be removed on 2027-02-02 because family debian has retired version 20270103.3. To keep the template, point a channel to 20270103.3, after undoing any revocation.');


INSERT INTO public.problem_records VALUES ('lab/removals/IN_GRACE_PERIOD/90014', 'lab', '2027-01-03 02:20:58.427', 'INFO', 'lab1', '{"kind":"PENDING","code":"IN_GRACE_PERIOD","subject":"removals","vmid":90014,"title":"Removal pending","message":"revoked-90014-debian-20270103.3 (90014) on lab1 has not been removed yet: Original template 90014 will be removed on 2027-02-02 because family debian has retired version 20270103.3. To keep the template, point a channel to 20270103.3, after undoing any revocation.","commands":[]}', false, NULL, true, NULL, false);
INSERT INTO public.problem_records VALUES ('lab/replicas/REPLICA_WAITING/90019', 'lab', '2027-01-03 02:22:44.446', 'INFO', 'lab2', '{"kind":"PENDING","code":"REPLICA_WAITING","subject":"replicas","vmid":90019,"title":"Copy planned","message":"debian-20270103.4 (90019): The copy starts by itself at about 2027-01-03 02:22 UTC, or after the run ahead of it.","commands":[]}', false, NULL, false, NULL, false);


INSERT INTO public.recovery_states VALUES ('edge', '17012', '[]');
INSERT INTO public.recovery_states VALUES ('lab', '17012', '[]');


INSERT INTO public.replication_policies VALUES ('lab', '{"paused":false,"mode":"ALL_NODES","templates":{"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"nodes":{"exclude":[]},"storage":{},"namePattern":"<name>-replica","limits":{"perSource":1,"perTarget":1,"perStorage":2},"quietHours":[],"timezone":"UTC","sharedStorage":"replicate","fullCloneOnly":"skip","copyFrom":"any","reservePercent":5,"sameName":"merge","outdated":"replace","keepPreviousDays":7,"orphans":"keep"}', '2027-01-03 02:21:13.427');


INSERT INTO public.replication_runs VALUES (2, 'REPLICATION', 'edge', 'BOOT', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, '2027-01-03 02:12:05.427', NULL, NULL, NULL, NULL, '2027-01-03 02:12:05.427', '2027-01-03 02:12:05.427', '2027-01-03 02:12:05.427', '2027-01-03 02:12:07.527');
INSERT INTO public.replication_runs VALUES (13, 'REPLICATION', 'lab', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 2, 0, 8589934592, 8589934592, 0, NULL, '2027-01-03 02:18:06.683', '2027-01-03 02:18:08.859', NULL, NULL, NULL, NULL, '2027-01-03 02:18:06.427', '2027-01-03 02:18:06.427', '2027-01-03 02:18:08.859', '2027-01-03 02:12:20.434');
INSERT INTO public.replication_runs VALUES (3, 'BUILD', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"sourceHash":"6f765232a9fd4877","force":false,"retry":false,"isAdmin":true}', NULL, 'debian', NULL, 1, 1, 0, 0, 0, 0, NULL, '2027-01-03 02:12:49.948', '2027-01-03 02:13:54.242', NULL, NULL, NULL, NULL, '2027-01-03 02:12:41.427', '2027-01-03 02:12:43.427', '2027-01-03 02:13:54.242', '2027-01-03 02:12:10.262');
INSERT INTO public.replication_runs VALUES (20, 'CLASS_DEPLOY', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"students":2,"allowFullClones":false,"teacherMachine":true,"teacherOnly":false,"idempotencyKey":"5e7a6e5cfc00744abe677e906caaa7d4f9cc91b756816201d3f1af0e3165db57","token":"rx37by28z26iup1sp40k"}', 1, NULL, NULL, 5, 5, 0, 12884901888, 12884901888, 0, NULL, '2027-01-03 02:21:18.098', '2027-01-03 02:21:19.863', NULL, NULL, NULL, NULL, '2027-01-03 02:21:13.427', '2027-01-03 02:21:15.427', '2027-01-03 02:21:19.863', '2027-01-03 02:12:27.341');
INSERT INTO public.replication_runs VALUES (4, 'REPLICATION', 'lab', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 2, 0, 8589934592, 8589934592, 0, NULL, '2027-01-03 02:14:45.129', '2027-01-03 02:14:49.962', NULL, NULL, NULL, NULL, '2027-01-03 02:13:54.242', '2027-01-03 02:13:54.242', '2027-01-03 02:14:49.962', '2027-01-03 02:12:12.019');
INSERT INTO public.replication_runs VALUES (6, 'REPLICATION', 'edge', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, '2027-01-03 02:15:01.427', NULL, NULL, NULL, NULL, '2027-01-03 02:15:01.427', '2027-01-03 02:15:01.427', '2027-01-03 02:15:01.427', '2027-01-03 02:12:12.514');
INSERT INTO public.replication_runs VALUES (16, 'REPLICATION', 'lab', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 2, 0, 8589934592, 8589934592, 0, NULL, '2027-01-03 02:20:25.646', '2027-01-03 02:20:31.147', NULL, NULL, NULL, NULL, '2027-01-03 02:19:36.013', '2027-01-03 02:19:36.013', '2027-01-03 02:20:31.147', '2027-01-03 02:12:23.54');
INSERT INTO public.replication_runs VALUES (5, 'REPLICATION', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, '2027-01-03 02:15:01.427', NULL, NULL, NULL, NULL, '2027-01-03 02:15:01.427', '2027-01-03 02:15:01.427', '2027-01-03 02:15:01.427', '2027-01-03 02:12:12.547');
INSERT INTO public.replication_runs VALUES (7, 'REPLICATION', 'lab', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 2, 0, 8589934592, 8589934592, 0, NULL, '2027-01-03 02:15:17.702', '2027-01-03 02:15:18.831', NULL, NULL, NULL, NULL, '2027-01-03 02:15:16.427', '2027-01-03 02:15:16.427', '2027-01-03 02:15:18.831', '2027-01-03 02:12:14.152');
INSERT INTO public.replication_runs VALUES (10, 'REPLICATION', 'lab', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 2, 0, 8589934592, 8589934592, 0, NULL, '2027-01-03 02:17:35.94', '2027-01-03 02:17:41.195', NULL, NULL, NULL, NULL, '2027-01-03 02:16:45.694', '2027-01-03 02:16:45.694', '2027-01-03 02:17:41.195', '2027-01-03 02:12:17.476');
INSERT INTO public.replication_runs VALUES (8, 'REPLICATION', 'edge', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 1, 1, 0, 4294967296, 4294967296, 0, NULL, '2027-01-03 02:15:16.726', '2027-01-03 02:15:18.869', NULL, NULL, NULL, NULL, '2027-01-03 02:15:16.427', '2027-01-03 02:15:16.427', '2027-01-03 02:15:18.869', '2027-01-03 02:12:14.576');
INSERT INTO public.replication_runs VALUES (1, 'REPLICATION', 'lab', 'BOOT', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 2, 0, 2147483648, 2147483648, 0, NULL, '2027-01-03 02:12:21.318', '2027-01-03 02:12:26.185', NULL, NULL, NULL, NULL, '2027-01-03 02:12:05.427', '2027-01-03 02:12:05.427', '2027-01-03 02:12:26.185', '2027-01-03 02:12:08.7');
INSERT INTO public.replication_runs VALUES (12, 'REPLICATION', 'edge', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, '2027-01-03 02:17:51.427', NULL, NULL, NULL, NULL, '2027-01-03 02:17:51.427', '2027-01-03 02:17:51.427', '2027-01-03 02:17:51.427', '2027-01-03 02:12:18.32');
INSERT INTO public.replication_runs VALUES (15, 'BUILD', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"sourceHash":"6f765232a9fd4877","force":false,"retry":false,"isAdmin":true}', NULL, 'debian', NULL, 1, 1, 0, 0, 0, 0, NULL, '2027-01-03 02:18:31.795', '2027-01-03 02:19:36.013', NULL, NULL, NULL, NULL, '2027-01-03 02:18:23.427', '2027-01-03 02:18:25.427', '2027-01-03 02:19:36.013', '2027-01-03 02:12:21.864');
INSERT INTO public.replication_runs VALUES (11, 'REPLICATION', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, NULL, 1, 1, 0, 0, 0, 0, NULL, NULL, '2027-01-03 02:17:51.71', NULL, NULL, NULL, NULL, '2027-01-03 02:17:51.427', '2027-01-03 02:17:51.427', '2027-01-03 02:17:51.71', '2027-01-03 02:12:18.758');
INSERT INTO public.replication_runs VALUES (9, 'BUILD', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"sourceHash":"6f765232a9fd4877","force":false,"retry":false,"isAdmin":true}', NULL, 'debian', NULL, 1, 1, 0, 0, 0, 0, NULL, '2027-01-03 02:15:41.368', '2027-01-03 02:16:45.694', NULL, NULL, NULL, NULL, '2027-01-03 02:15:31.427', '2027-01-03 02:15:33.427', '2027-01-03 02:16:45.694', '2027-01-03 02:12:15.844');
INSERT INTO public.replication_runs VALUES (21, 'BUILD', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"sourceHash":"6f765232a9fd4877","force":false,"retry":false,"isAdmin":true}', NULL, 'debian', NULL, 1, 1, 0, 0, 0, 0, NULL, '2027-01-03 02:21:40.049', '2027-01-03 02:22:44.446', NULL, NULL, NULL, NULL, '2027-01-03 02:21:35.427', '2027-01-03 02:21:35.427', '2027-01-03 02:22:44.446', '2027-01-03 02:12:28.75');
INSERT INTO public.replication_runs VALUES (18, 'REPLICATION', 'edge', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, '2027-01-03 02:20:43.427', NULL, NULL, NULL, NULL, '2027-01-03 02:20:43.427', '2027-01-03 02:20:43.427', '2027-01-03 02:20:43.427', '2027-01-03 02:12:24.245');
INSERT INTO public.replication_runs VALUES (19, 'REPLICATION', 'lab', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 2, 0, 4294967296, 4294967296, 0, NULL, '2027-01-03 02:20:58.718', '2027-01-03 02:21:00.898', NULL, NULL, NULL, NULL, '2027-01-03 02:20:58.427', '2027-01-03 02:20:58.427', '2027-01-03 02:21:00.898', '2027-01-03 02:12:25.997');
INSERT INTO public.replication_runs VALUES (14, 'REPLICATION', 'edge', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 1, 1, 0, 4294967296, 4294967296, 0, NULL, '2027-01-03 02:18:06.687', '2027-01-03 02:18:08.672', NULL, NULL, NULL, NULL, '2027-01-03 02:18:06.427', '2027-01-03 02:18:06.427', '2027-01-03 02:18:08.672', '2027-01-03 02:12:20.034');
INSERT INTO public.replication_runs VALUES (17, 'REPLICATION', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, NULL, 1, 1, 0, 0, 0, 0, NULL, NULL, '2027-01-03 02:20:43.694', NULL, NULL, NULL, NULL, '2027-01-03 02:20:43.427', '2027-01-03 02:20:43.427', '2027-01-03 02:20:43.694', '2027-01-03 02:12:24.628');
INSERT INTO public.replication_runs VALUES (22, 'REPLICATION', 'lab', 'CHANGE', 'RUNNING', NULL, '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 0, 0, 8589934592, 2147483648, 0, NULL, '2027-01-03 02:22:44.739', '2027-01-03 02:22:46.5', NULL, NULL, NULL, NULL, '2027-01-03 02:22:44.446', '2027-01-03 02:22:44.446', NULL, '2027-01-03 02:12:29.438');


INSERT INTO public.replication_steps VALUES (1, 1, 'lab', 'REPLICA', 'QEMU', 'DONE', 9000, 'lab1', '89a42549ad822e94', 9000, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'router-replica', 90000, NULL, NULL, NULL, NULL, 'na4vurenlh100vcke029', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":9000}]}],"content":"4375fef20c26e97f"},"prepared":true,"made":"bfc7fc3764d681df incomplete-90000-router-replica","identity":"7df5b86ca161ff76","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":1073741824},"avoid":[],"result":{"generation":"bfc7fc3764d681df","configDigest":"f697cf4a23e343365267d16a5d0e909af0b56f45"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"f28e987a896d3ec6","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"fb1fd0ec7dbd3c8a","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099301912576},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1099511627776}]}', NULL, 0, NULL, NULL, 1073741824, 1073741824, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 02:12:07.762', '2027-01-03 02:12:05.427', '2027-01-03 02:12:14.9', '2027-01-03 02:12:07.991');
INSERT INTO public.replication_steps VALUES (5, 4, 'lab', 'TRANSFER', 'QEMU', 'DONE', 90002, 'lab1', 'a24fbacf6f8e7472', 90002, 'lab1', 'lab1', NULL, 'REMOTE_MIGRATE', 'debian-20270103.1', NULL, 'edge', 'edge1', 90003, 'UPID:edge1:000003EB:0005A9A5:6B39AEE4:qmtunnel:90003:hub@pve!link:', 'c0yfg085eruscn8sphhb', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","concurrency":2}},"prepared":true,"made":"42df44b08eda6ed2 incomplete-90003-debian-20270103.1","identity":"279f7ca0f57b96f2","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[90003],"result":{"generation":"82fc9b15d3245822","configDigest":"409265ebf6cd7c05c15e805796f465ab61d62d3c"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"2f0121eba9f4174d","policy":"95cb9b4f84ceff13","rights":"46ac5eba068257f8","method":"de2cba7f415f6747","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099033477120},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1099511627776}]}', NULL, 0, NULL, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 02:12:10.704', '2027-01-03 02:13:54.242', '2027-01-03 02:14:49.962', '2027-01-03 02:12:11.56');
INSERT INTO public.replication_steps VALUES (26, 20, 'lab', 'CLASS_STUDENT', 'QEMU', 'DONE', 10001, 'lab2', '69a5b8d3a6ac57d3', NULL, 'lab2', 'lab2', NULL, 'LINKED_CLONE', 'Linux-Ben', 10004, NULL, NULL, NULL, NULL, 'akvw9hdvq2qbfi2curnn', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"vmid":10004,"student":2,"storages":["lab2/data"],"after":[],"sourceStep":"ar6hfy6xg0rjw8w9z59d"},"prepared":true,"made":"413e2b795795cbf1 Linux-Ben","machine":"76f7bf218ac043d4","avoid":[]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 02:12:26.787', '2027-01-03 02:21:17.791', '2027-01-03 02:21:18.096', '2027-01-03 02:12:27.224');
INSERT INTO public.replication_steps VALUES (3, 3, 'lab', 'BUILD', 'QEMU', 'DONE', 0, NULL, NULL, NULL, NULL, 'lab1', 'data', 'IMPORT', 'debian-20270103.1', 90002, NULL, NULL, NULL, NULL, 'ac3ko3ohy9jsq89ciaz6', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 02:12:09.337', '2027-01-03 02:12:45.427', '2027-01-03 02:13:54.242', '2027-01-03 02:12:10.001');
INSERT INTO public.replication_steps VALUES (2, 1, 'lab', 'REPLICA', 'LXC', 'DONE', 9100, 'lab1', '878ba5caa05543c8', 9100, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'alpine-3-replica', 90001, NULL, NULL, NULL, NULL, '9hdbe55cq6ok8od7qh5a', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":9100}]}],"content":"b1e81c74b3d20d61"},"prepared":true,"made":"8c74396859a0ae63 incomplete-90001-alpine-3-replica","identity":"bcceb0189022d8f9","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":1073741824},"avoid":[],"result":{"generation":"8c74396859a0ae63","configDigest":"7c565d499981cf66d76a87745cc6f5f3ab4cb90e"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"8c4bc83ae81b7f2b","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"5b229353fdb25478","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099301912576},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1099511627776}]}', NULL, 0, NULL, NULL, 1073741824, 1073741824, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 02:12:07.762', '2027-01-03 02:12:14.9', '2027-01-03 02:12:26.185', '2027-01-03 02:12:08.408');
INSERT INTO public.replication_steps VALUES (4, 4, 'lab', 'REPLICA', 'QEMU', 'DONE', 90002, 'lab1', 'a24fbacf6f8e7472', 90002, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'debian-20270103.1-replica', 90005, NULL, NULL, NULL, NULL, 'niwfmnrvorlkr0dzutub', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90002}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"e683036b35ecb6b0 incomplete-90005-debian-20270103.1-replica","identity":"695f06114dbab577","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"e683036b35ecb6b0","configDigest":"a487cfe3182952f694dd2a3d84f94951b43601b0"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"0060de8feed81f55","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"337a754ff5e7f41e","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099033477120},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1099301912576}]}', NULL, 0, NULL, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 02:12:10.704', '2027-01-03 02:14:00.427', '2027-01-03 02:14:45.209', '2027-01-03 02:12:11.464');
INSERT INTO public.replication_steps VALUES (6, 8, 'edge', 'REPLICA', 'QEMU', 'DONE', 90003, 'edge1', '82fc9b15d3245822', 90003, 'edge1', 'edge1', NULL, 'FULL_CLONE', 'debian-20270103.1-replica', 90004, NULL, NULL, NULL, NULL, '5lgqf8tlqbsshzzimb0k', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"edge1","vmid":90003}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"05aeceee5d64de2c incomplete-90004-debian-20270103.1-replica","identity":"b2872eb54c582ac0","write":{"phase":"CLONING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"05aeceee5d64de2c","configDigest":"255646d465aa39e598acda635f720f956a7a5276"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"02f8d803aeaf71d0","policy":"f46dc598bb22b503","storages":"2f2d273829c4c099","rights":"e94666b20afcd7ef","method":"f9fd04df303d3599","rooms":[{"clusterId":"edge","node":"edge1","storage":"data","bytes":1099243192320},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1099243192320}]}', NULL, 0, NULL, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 02:12:13.365', '2027-01-03 02:15:16.427', '2027-01-03 02:15:18.869', '2027-01-03 02:12:14.267');
INSERT INTO public.replication_steps VALUES (19, 17, 'lab', 'REMOVE', 'QEMU', 'DONE', 90008, NULL, NULL, NULL, NULL, 'lab2', NULL, 'REMOVE', 'debian-20270103.2-replica', 90011, NULL, NULL, NULL, NULL, 'p7ltbp1xf133biqbns6p', NULL, NULL, NULL, '{"recipe":{"stop":false,"made":"1ix3puoalttbhff6ffyr","halfMade":false,"cause":"REPLACED","after":[]}}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 02:12:24.328', '2027-01-03 02:20:43.427', '2027-01-03 02:20:43.694', '2027-01-03 02:12:24.436');
INSERT INTO public.replication_steps VALUES (28, 22, 'lab', 'REPLICA', 'QEMU', 'PLANNED', 90019, 'lab1', '25ccf7aa7aee6c15', 90019, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'debian-20270103.4-replica', NULL, NULL, NULL, NULL, NULL, 'w4ymlq6i78cbkfarxxv9', NULL, NULL, NULL, '{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90019}]}],"content":"b54db90fdb64daa1"}}', DEFAULT, DEFAULT, '{"template":"fde967ea909b6149","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"3fa4bf01276b03d6","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1097154428928},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098228170752}]}', NULL, 0, NULL, NULL, 4294967296, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 02:12:29.288', NULL, NULL, '2027-01-03 02:12:29.288');
INSERT INTO public.replication_steps VALUES (8, 7, 'lab', 'REPLICA', 'QEMU', 'DONE', 90002, 'lab1', 'a24fbacf6f8e7472', 90005, 'lab2', 'lab2', NULL, 'FULL_CLONE', 'debian-20270103.1-replica', 90007, NULL, NULL, NULL, NULL, 'oaf43j2fhm51egq8b1ic', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90005}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90002},{"node":"lab1"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"dfcefa15ccc1571e incomplete-90007-debian-20270103.1-replica","identity":"4c19e4e7c2861bd1","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"dfcefa15ccc1571e","configDigest":"45105e4d12fa5f9a5b4879db4fbc1c4cce4ccfac"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"60b2916f31a233be","policy":"f46dc598bb22b503","storages":"4adba4a6b3d95bd0","rights":"e94666b20afcd7ef","method":"d00bffabf8482af3","rooms":[{"clusterId":"lab","node":"lab2","storage":"data","bytes":1099033477120},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1099033477120}]}', NULL, 0, NULL, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 02:12:13.454', '2027-01-03 02:15:16.427', '2027-01-03 02:15:18.782', '2027-01-03 02:12:13.78');
INSERT INTO public.replication_steps VALUES (7, 7, 'lab', 'REPLICA', 'QEMU', 'DONE', 90002, 'lab1', 'a24fbacf6f8e7472', 90002, 'lab1', 'lab1', NULL, 'FULL_CLONE', 'debian-20270103.1-replica', 90006, NULL, NULL, NULL, NULL, '73nqvxd7aewmmih5tcl3', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab1","vmid":90002}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab1/data"],"holders":[{"node":"lab2","vmid":90005},{"node":"lab2"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"4913011ec1febf9a incomplete-90006-debian-20270103.1-replica","identity":"71116c20706686f9","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"4913011ec1febf9a","configDigest":"6119eba5f77ad04f34b160aa8a7481a42b515f7f"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"0060de8feed81f55","policy":"f46dc598bb22b503","storages":"eb9aadb75325a75e","rights":"e94666b20afcd7ef","method":"9f5ce6885b8e2cd6","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099033477120},{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099033477120}]}', NULL, 0, NULL, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 02:12:13.454', '2027-01-03 02:15:16.427', '2027-01-03 02:15:18.831', '2027-01-03 02:12:13.803');
INSERT INTO public.replication_steps VALUES (9, 9, 'lab', 'BUILD', 'QEMU', 'DONE', 0, NULL, NULL, NULL, NULL, 'lab1', 'data', 'IMPORT', 'debian-20270103.2', 90008, NULL, NULL, NULL, NULL, 'godpmjd6ha1wy4xwbajc', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 02:12:14.948', '2027-01-03 02:15:35.427', '2027-01-03 02:16:45.694', '2027-01-03 02:12:15.616');
INSERT INTO public.replication_steps VALUES (10, 10, 'lab', 'REPLICA', 'QEMU', 'DONE', 90008, 'lab1', '960e8b7246fdd11c', 90008, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'debian-20270103.2-replica', 90011, NULL, NULL, NULL, NULL, '1ix3puoalttbhff6ffyr', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"50583e3361a54ec6 incomplete-90011-debian-20270103.2-replica","identity":"9a843a6d2987c2f3","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"50583e3361a54ec6","configDigest":"20ec894abdeb907fb9a2172b8048a4d13551dc61"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"9cc5cd10db73f387","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"fcb091baf4834b09","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1098496606208},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098765041664}]}', NULL, 0, NULL, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 02:12:16.273', '2027-01-03 02:16:50.427', '2027-01-03 02:17:35.596', '2027-01-03 02:12:16.855');
INSERT INTO public.replication_steps VALUES (16, 15, 'lab', 'BUILD', 'QEMU', 'DONE', 0, NULL, NULL, NULL, NULL, 'lab1', 'data', 'IMPORT', 'debian-20270103.3', 90014, NULL, NULL, NULL, NULL, 'pmsjhgru1g20bzdd47h3', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 02:12:20.925', '2027-01-03 02:18:27.427', '2027-01-03 02:19:36.013', '2027-01-03 02:12:21.621');
INSERT INTO public.replication_steps VALUES (22, 20, 'lab', 'CLASS_BASE', 'QEMU', 'DONE', 90008, 'lab1', '960e8b7246fdd11c', NULL, 'lab1', 'lab1', NULL, 'FULL_CLONE', 'Linux-base-lab1', 10000, NULL, NULL, NULL, NULL, 'qq4b8tfgc7m79ndh00rh', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["lab1/data"],"after":[]},"prepared":true,"made":"083009e4339a937c incomplete-10000-Linux-base-lab1","identity":"a9fb15f5b1c66172","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"083009e4339a937c","configDigest":"a38539407156ea5cf0583f9b7857a8f706f0962c"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 02:12:26.787', '2027-01-03 02:21:15.427', '2027-01-03 02:21:17.829', '2027-01-03 02:12:27.125');
INSERT INTO public.replication_steps VALUES (25, 20, 'lab', 'CLASS_STUDENT', 'QEMU', 'DONE', 10000, 'lab1', '083009e4339a937c', NULL, 'lab1', 'lab1', NULL, 'LINKED_CLONE', 'Linux-Ada', 10003, NULL, NULL, NULL, NULL, 'nxa40xb1bmza9682gawl', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"vmid":10003,"student":1,"storages":["lab1/data"],"after":[],"sourceStep":"qq4b8tfgc7m79ndh00rh"},"prepared":true,"made":"77634441a8fba1d5 Linux-Ada","machine":"1999fa44241700ec","avoid":[]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 02:12:26.787', '2027-01-03 02:21:17.829', '2027-01-03 02:21:18.469', '2027-01-03 02:12:27.268');
INSERT INTO public.replication_steps VALUES (24, 20, 'lab', 'CLASS_TEACHER', 'QEMU', 'DONE', 90008, 'lab1', '960e8b7246fdd11c', NULL, 'lab1', 'lab1', NULL, 'FULL_CLONE', 'Linux-teacher', 10002, NULL, NULL, NULL, NULL, 'ea8nk41hyqd3cic56fkc', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"storages":["lab1/data"],"after":[]},"prepared":true,"made":"a6793ab85e072391 Linux-teacher","machine":"d5238efa595b9097","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 02:12:26.787', '2027-01-03 02:21:17.829', '2027-01-03 02:21:19.863', '2027-01-03 02:12:27.327');
INSERT INTO public.replication_steps VALUES (12, 11, 'lab', 'REMOVE', 'QEMU', 'DONE', 90002, NULL, NULL, NULL, NULL, 'lab2', NULL, 'REMOVE', 'debian-20270103.1-replica', 90005, NULL, NULL, NULL, NULL, 'qe1alwl25a5mh6t95vae', NULL, NULL, NULL, '{"recipe":{"stop":false,"made":"niwfmnrvorlkr0dzutub","halfMade":false,"cause":"REPLACED","after":[]}}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 02:12:18.494', '2027-01-03 02:17:51.427', '2027-01-03 02:17:51.71', '2027-01-03 02:12:18.565');
INSERT INTO public.replication_steps VALUES (11, 10, 'lab', 'TRANSFER', 'QEMU', 'DONE', 90008, 'lab1', '960e8b7246fdd11c', 90008, 'lab1', 'lab1', NULL, 'REMOTE_MIGRATE', 'debian-20270103.2', NULL, 'edge', 'edge1', 90009, 'UPID:edge1:0000041A:0005EC8A:6B39AF8F:qmtunnel:90009:hub@pve!link:', 'lc3y8wqs1jorw94sqlyg', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","concurrency":2}},"prepared":true,"made":"a9f96f86d102f78d incomplete-90009-debian-20270103.2","identity":"944601546d7002b9","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[90009],"result":{"generation":"045ecd9c4e6b18d1","configDigest":"e68353790ca9499e9e37f21371acdd9c928911e9"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"6149dcfc27e37723","policy":"95cb9b4f84ceff13","rights":"46ac5eba068257f8","method":"de2cba7f415f6747","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1098496606208},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1098974756864}]}', NULL, 0, NULL, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 02:12:16.273', '2027-01-03 02:16:45.694', '2027-01-03 02:17:41.195', '2027-01-03 02:12:16.959');
INSERT INTO public.replication_steps VALUES (23, 20, 'lab', 'CLASS_BASE', 'QEMU', 'DONE', 90008, 'lab1', '960e8b7246fdd11c', 90012, 'lab2', 'lab2', NULL, 'FULL_CLONE', 'Linux-base-lab2', 10001, NULL, NULL, NULL, NULL, 'ar6hfy6xg0rjw8w9z59d', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90012}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"69a5b8d3a6ac57d3 incomplete-10001-Linux-base-lab2","identity":"3567971731b13a2c","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"69a5b8d3a6ac57d3","configDigest":"2bbe2cc1d57ead0dfb39740ccf3cff6fa15ca8e2"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 02:12:26.787', '2027-01-03 02:21:15.427', '2027-01-03 02:21:17.791', '2027-01-03 02:12:27.058');
INSERT INTO public.replication_steps VALUES (27, 21, 'lab', 'BUILD', 'QEMU', 'DONE', 0, NULL, NULL, NULL, NULL, 'lab1', 'data', 'IMPORT', 'debian-20270103.4', 90019, NULL, NULL, NULL, NULL, 'es36y23gfowe8tnalbom', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 02:12:27.78', '2027-01-03 02:21:35.427', '2027-01-03 02:22:44.446', '2027-01-03 02:12:28.457');
INSERT INTO public.replication_steps VALUES (14, 13, 'lab', 'REPLICA', 'QEMU', 'DONE', 90008, 'lab1', '960e8b7246fdd11c', 90008, 'lab1', 'lab1', NULL, 'FULL_CLONE', 'debian-20270103.2-replica', 90013, NULL, NULL, NULL, NULL, 'a8a0viszm3b9neeal7r7', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab1","vmid":90008}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab1/data"],"holders":[{"node":"lab2","vmid":90011},{"node":"lab2"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"351040b9b4bbf110 incomplete-90013-debian-20270103.2-replica","identity":"f4a389a8b09f0f07","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"351040b9b4bbf110","configDigest":"d46704e470ea7f15fd9e34723139c50f289492c3"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"9cc5cd10db73f387","policy":"f46dc598bb22b503","storages":"eb9aadb75325a75e","rights":"e94666b20afcd7ef","method":"656a60c03dde4a38","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1098496606208},{"clusterId":"lab","node":"lab1","storage":"data","bytes":1098496606208}]}', NULL, 0, NULL, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 02:12:19.479', '2027-01-03 02:18:06.427', '2027-01-03 02:18:08.783', '2027-01-03 02:12:20.126');
INSERT INTO public.replication_steps VALUES (17, 16, 'lab', 'REPLICA', 'QEMU', 'DONE', 90014, 'lab1', '6ea5b00edc54b92a', 90014, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'debian-20270103.3-replica', 90017, NULL, NULL, NULL, NULL, 'd68ri5ozbutldjdyv35t', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90014}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"db6d6e0d5c5203a4 incomplete-90017-debian-20270103.3-replica","identity":"4ba702c0a5ab3a1c","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"db6d6e0d5c5203a4","configDigest":"ae04b701573daba2d8d2eb20fc57ed2cc7e36ae1"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"67b287c4d556766d","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"79a74fdc9a0a24bc","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1097959735296},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098496606208}]}', NULL, 0, NULL, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 02:12:22.279', '2027-01-03 02:19:40.427', '2027-01-03 02:20:25.957', '2027-01-03 02:12:22.966');
INSERT INTO public.replication_steps VALUES (29, 22, 'lab', 'TRANSFER', 'QEMU', 'MIGRATING', 90019, 'lab1', '25ccf7aa7aee6c15', 90019, 'lab1', 'lab1', NULL, 'REMOTE_MIGRATE', 'debian-20270103.4', 90021, 'edge', 'edge1', 90016, NULL, '67sgnmdexsi5ernqcxuz', 'UPID:lab1:000006EF:000678B0:6B39B0F6:qmigrate:90021:hub@pve!hub:', NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","concurrency":2}},"prepared":true,"made":"447af4aba1c2cc3e incomplete-90016-debian-20270103.4","identity":"765b66df48476209","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[90016]}', DEFAULT, DEFAULT, '{"template":"1a9e73214f9854aa","policy":"95cb9b4f84ceff13","rights":"46ac5eba068257f8","method":"de2cba7f415f6747","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1097154428928},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1098169450496}]}', NULL, 0, NULL, NULL, 4294967296, 2147483648, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 02:12:29.288', '2027-01-03 02:22:44.446', NULL, '2027-01-03 02:12:29.436');
INSERT INTO public.replication_steps VALUES (13, 14, 'edge', 'REPLICA', 'QEMU', 'DONE', 90009, 'edge1', '045ecd9c4e6b18d1', 90009, 'edge1', 'edge1', NULL, 'FULL_CLONE', 'debian-20270103.2-replica', 90010, NULL, NULL, NULL, NULL, 'nkds7x3vut122uy0in8l', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"edge1","vmid":90009}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"efdc147a1c78bfc9 incomplete-90010-debian-20270103.2-replica","identity":"0783e7695f39c338","write":{"phase":"CLONING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"efdc147a1c78bfc9","configDigest":"1f8cbf6c0e496346b1da181e42bfb445539d2c81"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"98996660f6650910","policy":"f46dc598bb22b503","storages":"2f2d273829c4c099","rights":"e94666b20afcd7ef","method":"62a0f0498249f468","rooms":[{"clusterId":"edge","node":"edge1","storage":"data","bytes":1098706321408},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1098706321408}]}', NULL, 0, NULL, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 02:12:19.401', '2027-01-03 02:18:06.427', '2027-01-03 02:18:08.672', '2027-01-03 02:12:19.733');
INSERT INTO public.replication_steps VALUES (15, 13, 'lab', 'REPLICA', 'QEMU', 'DONE', 90008, 'lab1', '960e8b7246fdd11c', 90011, 'lab2', 'lab2', NULL, 'FULL_CLONE', 'debian-20270103.2-replica', 90012, NULL, NULL, NULL, NULL, 'rma84ju3rlqg01s8oiwq', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90011}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008},{"node":"lab1"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"2ba6a99fa36b6b8e incomplete-90012-debian-20270103.2-replica","identity":"5ba0a5492bd984d0","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"2ba6a99fa36b6b8e","configDigest":"e2fd8dfbe2b4df7a34d753663efa794bddf00f5f"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"618803401cd76286","policy":"f46dc598bb22b503","storages":"4adba4a6b3d95bd0","rights":"e94666b20afcd7ef","method":"60db1c5fa5638f6f","rooms":[{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098765041664},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098765041664}]}', NULL, 0, NULL, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 02:12:19.479', '2027-01-03 02:18:06.427', '2027-01-03 02:18:08.859', '2027-01-03 02:12:20.149');
INSERT INTO public.replication_steps VALUES (18, 16, 'lab', 'TRANSFER', 'QEMU', 'DONE', 90014, 'lab1', '6ea5b00edc54b92a', 90014, 'lab1', 'lab1', NULL, 'REMOTE_MIGRATE', 'debian-20270103.3', NULL, 'edge', 'edge1', 90015, 'UPID:edge1:00000438:00062F12:6B39B03A:qmtunnel:90015:hub@pve!link:', 'tiv2qaqzmdjdfppfyekq', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","concurrency":2}},"prepared":true,"made":"075aa136cb364a5c incomplete-90015-debian-20270103.3","identity":"312343449f67d4d5","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[90015],"result":{"generation":"05c3e3e91fa8c4b0","configDigest":"5337e654f335c8bf28126264016f1897f52d71b1"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"d1ba3097e1434775","policy":"95cb9b4f84ceff13","rights":"46ac5eba068257f8","method":"de2cba7f415f6747","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1097959735296},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1098437885952}]}', NULL, 0, NULL, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 02:12:22.279', '2027-01-03 02:19:36.013', '2027-01-03 02:20:31.147', '2027-01-03 02:12:23.051');
INSERT INTO public.replication_steps VALUES (21, 19, 'lab', 'REMOVE', 'QEMU', 'DONE', 90014, NULL, NULL, NULL, NULL, 'lab2', NULL, 'REMOVE', 'revoked-90017-debian-20270103.3-replica', 90017, NULL, NULL, NULL, NULL, '4rfcvcd8v73hmsgevn16', NULL, NULL, NULL, '{"recipe":{"stop":false,"made":"d68ri5ozbutldjdyv35t","halfMade":false,"cause":"RETIRED","after":[]}}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 02:12:25.517', '2027-01-03 02:20:58.427', '2027-01-03 02:20:59.071', '2027-01-03 02:12:25.613');
INSERT INTO public.replication_steps VALUES (20, 19, 'lab', 'REPLICA', 'QEMU', 'DONE', 90008, 'lab1', '960e8b7246fdd11c', 90012, 'lab2', 'lab2', NULL, 'FULL_CLONE', 'debian-20270103.2-replica', 90018, NULL, NULL, NULL, NULL, 'nnpi8kfu6unx2w14oiqy', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90012}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008},{"node":"lab1","vmid":90013}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"b19d53727e1cf79c incomplete-90018-debian-20270103.2-replica","identity":"d815b2bd95dd2ac9","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"b19d53727e1cf79c","configDigest":"6df23caebec1a038b08002d301d51164c1d3ba91"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"d38a0261e0df395c","policy":"f46dc598bb22b503","storages":"4adba4a6b3d95bd0","rights":"e94666b20afcd7ef","method":"639517bc2f01c682","rooms":[{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098496606208},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098496606208}]}', NULL, 0, NULL, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 02:12:25.517', '2027-01-03 02:20:58.427', '2027-01-03 02:21:00.898', '2027-01-03 02:12:25.733');


INSERT INTO public.revoked_builds VALUES ('6ea5b00edc54b92a', 'bfe1799a791fb040', '2027-01-03 02:20:58.427', false, NULL);


INSERT INTO public.servers VALUES ('vm/13050/ucxosfprfmm44kk6e22q/860f3dd82b65', '["lab","edge"]', '["alpine"]', '2027-01-03 02:12:05.427', '2027-01-03 02:23:10.427');


INSERT INTO public.storages VALUES (1, 'edge', 'edge1', 'data', 'dir', false, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (2, 'edge', 'edge1', 'local', 'dir', false, 'import,iso,vztmpl', true, true);
INSERT INTO public.storages VALUES (3, 'lab', 'lab1', 'data', 'dir', false, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (4, 'lab', 'lab1', 'local', 'dir', false, 'import,iso,vztmpl', true, true);
INSERT INTO public.storages VALUES (5, 'lab', 'lab2', 'data', 'dir', false, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (6, 'lab', 'lab2', 'local', 'dir', false, 'import,iso,vztmpl', true, true);


INSERT INTO public.template_changes VALUES (1, '2027-01-03 02:12:05.427', 'DISCOVERED', 1, 'lab', 9000, 'router', 'lab1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (2, '2027-01-03 02:12:05.427', 'DISCOVERED', 2, 'lab', 9100, 'alpine-3', 'lab1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (3, '2027-01-03 02:12:14.9', 'REPLICATED', 3, 'lab', 90000, 'router-replica', 'lab2', NULL, 1, NULL);
INSERT INTO public.template_changes VALUES (4, '2027-01-03 02:12:26.185', 'REPLICATED', 4, 'lab', 90001, 'alpine-3-replica', 'lab2', NULL, 1, NULL);
INSERT INTO public.template_changes VALUES (5, '2027-01-03 02:13:54.242', 'DISCOVERED', 5, 'lab', 90002, 'debian-20270103.1', 'lab1', NULL, 3, 'built from http://127.0.0.1:33697/trixie/20261101-2537/debian-13-genericcloud-amd64-20261101-2537.qcow2');
INSERT INTO public.template_changes VALUES (7, '2027-01-03 02:14:49.962', 'REPLICATED', 7, 'edge', 90003, 'debian-20270103.1', 'edge1', NULL, 4, 'transferred from another cluster');
INSERT INTO public.template_changes VALUES (8, '2027-01-03 02:15:18.782', 'REPLICATED', 8, 'lab', 90007, 'debian-20270103.1-replica', 'lab2', NULL, 7, NULL);
INSERT INTO public.template_changes VALUES (9, '2027-01-03 02:15:18.831', 'REPLICATED', 9, 'lab', 90006, 'debian-20270103.1-replica', 'lab1', NULL, 7, NULL);
INSERT INTO public.template_changes VALUES (10, '2027-01-03 02:15:18.869', 'REPLICATED', 10, 'edge', 90004, 'debian-20270103.1-replica', 'edge1', NULL, 8, NULL);
INSERT INTO public.template_changes VALUES (11, '2027-01-03 02:16:45.694', 'DISCOVERED', 11, 'lab', 90008, 'debian-20270103.2', 'lab1', NULL, 9, 'built from http://127.0.0.1:33697/trixie/20261102-2537/debian-13-genericcloud-amd64-20261102-2537.qcow2');
INSERT INTO public.template_changes VALUES (13, '2027-01-03 02:17:41.195', 'REPLICATED', 13, 'edge', 90009, 'debian-20270103.2', 'edge1', NULL, 10, 'transferred from another cluster');
INSERT INTO public.template_changes VALUES (6, '2027-01-03 02:14:45.209', 'REPLICATED', NULL, 'lab', 90005, 'debian-20270103.1-replica', 'lab2', NULL, 4, NULL);
INSERT INTO public.template_changes VALUES (14, '2027-01-03 02:17:51.71', 'REMOVED', NULL, 'lab', 90005, 'debian-20270103.1-replica', 'lab2', NULL, 11, NULL);
INSERT INTO public.template_changes VALUES (15, '2027-01-03 02:18:08.672', 'REPLICATED', 14, 'edge', 90010, 'debian-20270103.2-replica', 'edge1', NULL, 14, NULL);
INSERT INTO public.template_changes VALUES (16, '2027-01-03 02:18:08.783', 'REPLICATED', 15, 'lab', 90013, 'debian-20270103.2-replica', 'lab1', NULL, 13, NULL);
INSERT INTO public.template_changes VALUES (17, '2027-01-03 02:18:08.859', 'REPLICATED', 16, 'lab', 90012, 'debian-20270103.2-replica', 'lab2', NULL, 13, NULL);
INSERT INTO public.template_changes VALUES (18, '2027-01-03 02:19:36.013', 'DISCOVERED', 17, 'lab', 90014, 'debian-20270103.3', 'lab1', NULL, 15, 'built from http://127.0.0.1:33697/trixie/20261103-2537/debian-13-genericcloud-amd64-20261103-2537.qcow2');
INSERT INTO public.template_changes VALUES (20, '2027-01-03 02:20:31.147', 'REPLICATED', 19, 'edge', 90015, 'debian-20270103.3', 'edge1', NULL, 16, 'transferred from another cluster');
INSERT INTO public.template_changes VALUES (12, '2027-01-03 02:17:35.596', 'REPLICATED', NULL, 'lab', 90011, 'debian-20270103.2-replica', 'lab2', NULL, 10, NULL);
INSERT INTO public.template_changes VALUES (21, '2027-01-03 02:20:43.694', 'REMOVED', NULL, 'lab', 90011, 'debian-20270103.2-replica', 'lab2', NULL, 17, NULL);
INSERT INTO public.template_changes VALUES (22, '2027-01-03 02:20:58.427', 'REVOKED', 17, 'lab', 90014, 'debian-latest', 'lab1', NULL, NULL, 'version 20270103.3, by command line: Vulnerable');
INSERT INTO public.template_changes VALUES (23, '2027-01-03 02:20:58.427', 'REVOKED', 19, 'edge', 90015, 'debian-latest', 'edge1', NULL, NULL, 'version 20270103.3, by command line: Vulnerable');
INSERT INTO public.template_changes VALUES (19, '2027-01-03 02:20:25.957', 'REPLICATED', NULL, 'lab', 90017, 'debian-20270103.3-replica', 'lab2', NULL, 16, NULL);
INSERT INTO public.template_changes VALUES (24, '2027-01-03 02:20:59.071', 'REMOVED', NULL, 'lab', 90017, 'revoked-90017-debian-20270103.3-replica', 'lab2', NULL, 19, NULL);
INSERT INTO public.template_changes VALUES (25, '2027-01-03 02:21:00.898', 'REPLICATED', 20, 'lab', 90018, 'debian-20270103.2-replica', 'lab2', NULL, 19, NULL);
INSERT INTO public.template_changes VALUES (26, '2027-01-03 02:21:17.791', 'REPLICATED', 21, 'lab', 10001, 'Linux-base-lab2', 'lab2', NULL, 20, 'class base');
INSERT INTO public.template_changes VALUES (27, '2027-01-03 02:21:17.829', 'REPLICATED', 22, 'lab', 10000, 'Linux-base-lab1', 'lab1', NULL, 20, 'class base');
INSERT INTO public.template_changes VALUES (28, '2027-01-03 02:22:44.446', 'DISCOVERED', 23, 'lab', 90019, 'debian-20270103.4', 'lab1', NULL, 21, 'built from http://127.0.0.1:33697/trixie/20261104-2537/debian-13-genericcloud-amd64-20261104-2537.qcow2');


INSERT INTO public.templates VALUES (1, 'router', 9000, '127.0.1.1', 'lab1', false, NULL, NULL, '2027-01-03 02:22:44.446', false, NULL, 'lab', 'QEMU', 'PRESENT', '2027-01-03 02:12:05.427', '2027-01-03 02:12:06.566', '2027-01-03 02:12:05.427', NULL, NULL, DEFAULT, NULL, 'a5c85982ef6b097bdfa6db6da31299019ec21da2', NULL, NULL, NULL, NULL, NULL, '', NULL, 1, 1073741824, 'data', 'data', false, true, '89a42549ad822e94', NULL, 'bcceb0189022d8f9', '89a42549ad822e94', 'UNKNOWN', NULL, '1970-01-01 00:00:00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, '{"settings":{"boot":"c71a50b860030e2b","net0":"85c35c0356872a25","net0.bridge":"d6291f083dede93d","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr1"}]}', NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"89a42549ad822e94","disks":[{"drive":"scsi0","volume":"data:9000/base-9000-disk-0.qcow2","size":1073741824}],"readAt":1798942325427,"moves":[]}');
INSERT INTO public.templates VALUES (2, 'alpine-3', 9100, '127.0.1.1', 'lab1', false, NULL, NULL, '2027-01-03 02:22:44.446', false, NULL, 'lab', 'LXC', 'PRESENT', '2027-01-03 02:12:05.427', '2027-01-03 02:12:06.566', '2027-01-03 02:12:05.427', NULL, NULL, DEFAULT, 1, '763424313d9854b5f79e3ed2fa7bd7ceced8e3f8', NULL, NULL, NULL, NULL, NULL, '', NULL, 1, 1073741824, 'data', 'data', false, true, '878ba5caa05543c8', NULL, 'bcceb0189022d8f9', '878ba5caa05543c8', 'UNKNOWN', NULL, '1970-01-01 00:00:00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, '{"settings":{"rootfs":"e3b0c44298fc1c14"},"disks":["rootfs"],"cards":[]}', NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"878ba5caa05543c8","disks":[{"drive":"rootfs","volume":"data:9100/base-9100-disk-0.raw","size":1073741824}],"readAt":1798942325427,"moves":[]}');
INSERT INTO public.templates VALUES (3, 'router-replica', 90000, '127.0.1.1', 'lab2', true, 9000, 'lab1', '2027-01-03 02:22:44.446', false, NULL, 'lab', 'QEMU', 'PRESENT', '2027-01-03 02:12:08.001', '2027-01-03 02:12:08.203', '2027-01-03 02:12:14.9', NULL, NULL, DEFAULT, NULL, 'f697cf4a23e343365267d16a5d0e909af0b56f45', NULL, NULL, NULL, NULL, NULL, '', NULL, 1, 1073741824, 'data', 'data', false, true, 'bfc7fc3764d681df', 'd064141eab5dbb2f', '7df5b86ca161ff76', '89a42549ad822e94', NULL, NULL, '2027-01-03 02:12:07', NULL, NULL, '89a42549ad822e94', NULL, NULL, '2027-01-03 02:12:05.427', NULL, false, false, 'VERIFIED', NULL, NULL, '4375fef20c26e97f', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"bfc7fc3764d681df","disks":[{"drive":"scsi0","volume":"data:90000/base-90000-disk-0.qcow2","size":1073741824}],"readAt":1798942340427,"moves":[]}');
INSERT INTO public.templates VALUES (4, 'alpine-3-replica', 90001, '127.0.1.1', 'lab2', true, 9100, 'lab1', '2027-01-03 02:22:44.446', false, NULL, 'lab', 'LXC', 'PRESENT', '2027-01-03 02:12:08.416', '2027-01-03 02:12:08.48', '2027-01-03 02:12:26.185', NULL, NULL, DEFAULT, NULL, '7c565d499981cf66d76a87745cc6f5f3ab4cb90e', NULL, NULL, NULL, NULL, NULL, '', NULL, 1, 1073741824, 'data', 'data', false, true, '8c74396859a0ae63', NULL, 'bcceb0189022d8f9', '878ba5caa05543c8', NULL, NULL, '2027-01-03 02:12:16', NULL, NULL, '878ba5caa05543c8', NULL, NULL, '2027-01-03 02:12:14.9', NULL, false, false, 'VERIFIED', NULL, NULL, 'b1e81c74b3d20d61', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"8c74396859a0ae63","disks":[{"drive":"rootfs","volume":"data:90001/base-90001-disk-0.raw","size":1073741824}],"readAt":1798942346185,"moves":[]}');
INSERT INTO public.templates VALUES (9, 'debian-20270103.1-replica', 90006, '127.0.1.1', 'lab1', true, 90002, 'lab1', '2027-01-03 02:22:44.446', false, NULL, 'lab', 'QEMU', 'PRESENT', '2027-01-03 02:12:13.811', '2027-01-03 02:12:20.656', '2027-01-03 02:15:18.831', NULL, NULL, DEFAULT, NULL, '9140a01659abd5ba32e654dd8ce779d6d6886f84', 2, 2147483648, 'l26', NULL, NULL, '', NULL, 1, 4294967296, 'data', 'data', false, true, '4913011ec1febf9a', '036ae75cf11a6feb', '71116c20706686f9', 'a24fbacf6f8e7472', NULL, '2027-01-03 02:12:47', '2027-01-03 02:15:16', NULL, NULL, 'a24fbacf6f8e7472', NULL, NULL, '2027-01-03 02:15:16.427', NULL, false, false, 'VERIFIED', NULL, NULL, 'b54db90fdb64daa1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"4913011ec1febf9a","disks":[{"drive":"scsi0","volume":"data:90006/base-90006-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90006/vm-90006-cloudinit.qcow2","readAt":1798942700427,"moves":[]}');
INSERT INTO public.templates VALUES (8, 'debian-20270103.1-replica', 90007, '127.0.1.1', 'lab2', true, 90002, 'lab1', '2027-01-03 02:22:44.446', false, NULL, 'lab', 'QEMU', 'PRESENT', '2027-01-03 02:12:13.787', '2027-01-03 02:12:20.659', '2027-01-03 02:15:18.782', NULL, NULL, DEFAULT, NULL, 'b90e05423ee04e35cec871f38b1abc5ba2233c4b', 2, 2147483648, 'l26', NULL, NULL, '', NULL, 1, 4294967296, 'data', 'data', false, true, 'dfcefa15ccc1571e', 'ca8a80dcdeb9ce47', '4c19e4e7c2861bd1', 'a24fbacf6f8e7472', NULL, '2027-01-03 02:12:47', '2027-01-03 02:15:16', NULL, NULL, 'a24fbacf6f8e7472', NULL, NULL, '2027-01-03 02:14:00.427', NULL, false, false, 'VERIFIED', NULL, NULL, 'b54db90fdb64daa1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"dfcefa15ccc1571e","disks":[{"drive":"scsi0","volume":"data:90007/base-90007-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90007/vm-90007-cloudinit.qcow2","readAt":1798942700427,"moves":[]}');
INSERT INTO public.templates VALUES (5, 'debian-20270103.1', 90002, '127.0.1.1', 'lab1', false, NULL, NULL, '2027-01-03 02:22:44.446', false, NULL, 'lab', 'QEMU', 'PRESENT', '2027-01-03 02:12:10.011', '2027-01-03 02:12:17.771', '2027-01-03 02:13:54.242', NULL, NULL, DEFAULT, 2, 'e13bab24b71a8b95fe07d9554fe601501e55e991', 2, 2147483648, 'l26', NULL, NULL, '', NULL, 1, 4294967296, 'data', 'data', false, true, 'a24fbacf6f8e7472', 'da4677c2330d2f5d', '240f57a2e6d6ac0e', 'a24fbacf6f8e7472', 'CONVERTED', '2027-01-03 02:12:47', '2027-01-03 02:12:47', NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr0"}]}', NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"a24fbacf6f8e7472","disks":[{"drive":"scsi0","volume":"data:90002/base-90002-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90002/vm-90002-cloudinit.qcow2","readAt":1798942670427,"moves":[]}');
INSERT INTO public.templates VALUES (23, 'debian-20270103.4', 90019, '127.0.1.1', 'lab1', false, NULL, NULL, '2027-01-03 02:22:44.446', false, NULL, 'lab', 'QEMU', 'PRESENT', '2027-01-03 02:12:28.462', '2027-01-03 02:12:28.515', '2027-01-03 02:22:44.446', NULL, NULL, DEFAULT, 5, '9f3f6efa208ff1dac7b42247995d2afc65a9437e', 2, 2147483648, 'l26', NULL, NULL, '', NULL, 1, 4294967296, 'data', 'data', false, true, '25ccf7aa7aee6c15', 'f8853dbd8f25e0e3', '86acbb5ca17e877b', '25ccf7aa7aee6c15', 'CONVERTED', '2027-01-03 02:21:37', '2027-01-03 02:21:37', NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr0"}]}', NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"25ccf7aa7aee6c15","disks":[{"drive":"scsi0","volume":"data:90019/base-90019-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90019/vm-90019-cloudinit.qcow2","readAt":1798942964446,"moves":[]}');
INSERT INTO public.templates VALUES (22, 'Linux-base-lab1', 10000, '127.0.1.1', 'lab1', true, 90008, 'lab1', '2027-01-03 02:22:44.446', true, 1, 'lab', 'QEMU', 'PRESENT', '2027-01-03 02:12:27.135', '2027-01-03 02:12:27.635', '2027-01-03 02:21:17.829', NULL, NULL, DEFAULT, NULL, 'a38539407156ea5cf0583f9b7857a8f706f0962c', 2, 2147483648, 'l26', NULL, NULL, '', NULL, 1, 4294967296, 'data', 'data', false, true, '083009e4339a937c', '5142ba2fddce77d1', 'a9fb15f5b1c66172', '960e8b7246fdd11c', NULL, '2027-01-03 02:15:38', '2027-01-03 02:21:15', NULL, NULL, '960e8b7246fdd11c', NULL, NULL, '2027-01-03 02:21:15.427', NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"083009e4339a937c","disks":[{"drive":"scsi0","volume":"data:10000/base-10000-disk-0.qcow2","size":4294967296}],"cloudinit":"data:10000/vm-10000-cloudinit.qcow2","readAt":1798942895427,"moves":[]}');
INSERT INTO public.templates VALUES (21, 'Linux-base-lab2', 10001, '127.0.1.1', 'lab2', true, 90008, 'lab1', '2027-01-03 02:22:44.446', true, 1, 'lab', 'QEMU', 'PRESENT', '2027-01-03 02:12:27.074', '2027-01-03 02:12:27.637', '2027-01-03 02:21:17.791', NULL, NULL, DEFAULT, NULL, '2bbe2cc1d57ead0dfb39740ccf3cff6fa15ca8e2', 2, 2147483648, 'l26', NULL, NULL, '', NULL, 1, 4294967296, 'data', 'data', false, true, '69a5b8d3a6ac57d3', '307a627a24a36b5b', '3567971731b13a2c', '960e8b7246fdd11c', NULL, '2027-01-03 02:15:38', '2027-01-03 02:21:15', NULL, NULL, '960e8b7246fdd11c', NULL, NULL, '2027-01-03 02:16:50.427', NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"69a5b8d3a6ac57d3","disks":[{"drive":"scsi0","volume":"data:10001/base-10001-disk-0.qcow2","size":4294967296}],"cloudinit":"data:10001/vm-10001-cloudinit.qcow2","readAt":1798942895427,"moves":[]}');
INSERT INTO public.templates VALUES (7, 'debian-20270103.1', 90003, '127.0.2.1', 'edge1', false, 90002, 'lab1', '2027-01-03 02:21:05.427', false, NULL, 'edge', 'QEMU', 'PRESENT', '2027-01-03 02:12:11.57', '2027-01-03 02:12:17.781', '2027-01-03 02:14:49.962', NULL, NULL, DEFAULT, 2, '409265ebf6cd7c05c15e805796f465ab61d62d3c', 2, 2147483648, 'l26', NULL, NULL, '', NULL, 1, 4294967296, 'data', 'data', false, true, '82fc9b15d3245822', '22861dfd06ca1ae7', '279f7ca0f57b96f2', 'a24fbacf6f8e7472', NULL, '2027-01-03 02:12:47', '2027-01-03 02:14:00', NULL, 'lab', 'a24fbacf6f8e7472', '{"clusterId":"lab","vmid":90002,"name":"debian-20270103.1","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1798942434242,"builtAt":1798942367000,"history":"CONVERTED","generation":"a24fbacf6f8e7472"}', NULL, '2027-01-03 02:13:54.242', NULL, false, false, 'VERIFIED', NULL, NULL, 'b54db90fdb64daa1', NULL, NULL, '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}', NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"82fc9b15d3245822","disks":[{"drive":"scsi0","volume":"data:90003/base-90003-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90003/vm-90003-cloudinit.qcow2","readAt":1798942670427,"moves":[]}');
INSERT INTO public.templates VALUES (15, 'debian-20270103.2-replica', 90013, '127.0.1.1', 'lab1', true, 90008, 'lab1', '2027-01-03 02:22:44.446', false, NULL, 'lab', 'QEMU', 'PRESENT', '2027-01-03 02:12:20.131', '2027-01-03 02:12:20.664', '2027-01-03 02:18:08.783', NULL, 'debian-stable', DEFAULT, NULL, 'adfa120a6b6efa5e4c307c2d7ad8fefea9486c3d', 2, 2147483648, 'l26', NULL, NULL, '', NULL, 1, 4294967296, 'data', 'data', false, true, '351040b9b4bbf110', '9e706a58e816e6c3', 'f4a389a8b09f0f07', '960e8b7246fdd11c', NULL, '2027-01-03 02:15:38', '2027-01-03 02:18:06', NULL, NULL, '960e8b7246fdd11c', NULL, NULL, '2027-01-03 02:18:06.427', NULL, false, false, 'VERIFIED', NULL, NULL, 'b54db90fdb64daa1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"351040b9b4bbf110","disks":[{"drive":"scsi0","volume":"data:90013/base-90013-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90013/vm-90013-cloudinit.qcow2","readAt":1798942700427,"moves":[]}');
INSERT INTO public.templates VALUES (16, 'debian-20270103.2-replica', 90012, '127.0.1.1', 'lab2', true, 90008, 'lab1', '2027-01-03 02:22:44.446', false, NULL, 'lab', 'QEMU', 'PRESENT', '2027-01-03 02:12:20.154', '2027-01-03 02:12:20.661', '2027-01-03 02:18:08.859', NULL, 'debian-stable', DEFAULT, NULL, '1120c5ffd32bba4f3ee8d2faef34b8f1d7f7dee2', 2, 2147483648, 'l26', NULL, NULL, '', NULL, 1, 4294967296, 'data', 'data', false, true, '2ba6a99fa36b6b8e', 'bcd92326a8b6d1f6', '5ba0a5492bd984d0', '960e8b7246fdd11c', NULL, '2027-01-03 02:15:38', '2027-01-03 02:18:06', NULL, NULL, '960e8b7246fdd11c', NULL, NULL, '2027-01-03 02:16:50.427', NULL, false, false, 'VERIFIED', NULL, NULL, 'b54db90fdb64daa1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"2ba6a99fa36b6b8e","disks":[{"drive":"scsi0","volume":"data:90012/base-90012-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90012/vm-90012-cloudinit.qcow2","readAt":1798942700427,"moves":[]}');
INSERT INTO public.templates VALUES (13, 'debian-20270103.2', 90009, '127.0.2.1', 'edge1', false, 90008, 'lab1', '2027-01-03 02:21:05.427', false, NULL, 'edge', 'QEMU', 'PRESENT', '2027-01-03 02:12:16.965', '2027-01-03 02:12:26.201', '2027-01-03 02:17:41.195', NULL, 'debian-latest', DEFAULT, 3, '8cc53726c4fed6041cec8e935826558f445154ad', 2, 2147483648, 'l26', NULL, NULL, '', NULL, 1, 4294967296, 'data', 'data', false, true, '045ecd9c4e6b18d1', '69ae67a1562d0dce', '944601546d7002b9', '960e8b7246fdd11c', NULL, '2027-01-03 02:15:38', '2027-01-03 02:16:52', NULL, 'lab', '960e8b7246fdd11c', '{"clusterId":"lab","vmid":90008,"name":"debian-20270103.2","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1798942605694,"builtAt":1798942538000,"history":"CONVERTED","generation":"960e8b7246fdd11c"}', NULL, '2027-01-03 02:16:45.694', NULL, false, false, 'VERIFIED', NULL, NULL, 'b54db90fdb64daa1', NULL, NULL, '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}', NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"045ecd9c4e6b18d1","disks":[{"drive":"scsi0","volume":"data:90009/base-90009-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90009/vm-90009-cloudinit.qcow2","readAt":1798942865427,"moves":[]}');
INSERT INTO public.templates VALUES (19, 'debian-20270103.3', 90015, '127.0.2.1', 'edge1', false, 90014, 'lab1', '2027-01-03 02:21:05.427', false, NULL, 'edge', 'QEMU', 'PRESENT', '2027-01-03 02:12:23.058', '2027-01-03 02:12:26.203', '2027-01-03 02:20:31.147', NULL, 'revoked-90015-debian-20270103.3', DEFAULT, 4, '93d53ab444b1a3a61812f72ca2ab60eb466b0ec1', 2, 2147483648, 'l26', NULL, NULL, 'revoked-b61dcc1e-myf84p8b', NULL, 1, 4294967296, 'data', 'data', false, true, '05c3e3e91fa8c4b0', 'b61dcc1efc9455b2', '312343449f67d4d5', '6ea5b00edc54b92a', NULL, '2027-01-03 02:18:29', '2027-01-03 02:19:42', NULL, 'lab', '6ea5b00edc54b92a', '{"clusterId":"lab","vmid":90014,"name":"debian-20270103.3","tags":["revoked-bfe1799a-myf84p8b"],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1798942776013,"builtAt":1798942709000,"history":"CONVERTED","generation":"6ea5b00edc54b92a"}', NULL, '2027-01-03 02:19:36.013', NULL, false, false, 'VERIFIED', NULL, NULL, 'b54db90fdb64daa1', NULL, NULL, '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}', NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"05c3e3e91fa8c4b0","disks":[{"drive":"scsi0","volume":"data:90015/base-90015-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90015/vm-90015-cloudinit.qcow2","readAt":1798942865427,"moves":[]}');
INSERT INTO public.templates VALUES (10, 'debian-20270103.1-replica', 90004, '127.0.2.1', 'edge1', true, 90003, 'edge1', '2027-01-03 02:21:05.427', false, NULL, 'edge', 'QEMU', 'PRESENT', '2027-01-03 02:12:14.275', '2027-01-03 02:12:20.658', '2027-01-03 02:15:18.869', NULL, NULL, DEFAULT, NULL, 'c2885fe3e2ea5c0e9c3d6f9919871d6a310028b9', 2, 2147483648, 'l26', NULL, NULL, '', NULL, 1, 4294967296, 'data', 'data', false, true, '05aeceee5d64de2c', 'ee3f19c2128d598b', 'b2872eb54c582ac0', 'a24fbacf6f8e7472', NULL, '2027-01-03 02:12:47', '2027-01-03 02:15:16', NULL, NULL, '82fc9b15d3245822', NULL, NULL, '2027-01-03 02:15:16.427', NULL, false, false, 'VERIFIED', NULL, NULL, 'b54db90fdb64daa1', NULL, NULL, '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}', NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"05aeceee5d64de2c","disks":[{"drive":"scsi0","volume":"data:90004/base-90004-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90004/vm-90004-cloudinit.qcow2","readAt":1798942700427,"moves":[]}');
INSERT INTO public.templates VALUES (14, 'debian-20270103.2-replica', 90010, '127.0.2.1', 'edge1', true, 90009, 'edge1', '2027-01-03 02:21:05.427', false, NULL, 'edge', 'QEMU', 'PRESENT', '2027-01-03 02:12:19.738', '2027-01-03 02:12:20.661', '2027-01-03 02:18:08.672', NULL, 'debian-stable', DEFAULT, NULL, 'e3c59121b58448e5ffcfd2a05a76eea27e45d8db', 2, 2147483648, 'l26', NULL, NULL, '', NULL, 1, 4294967296, 'data', 'data', false, true, 'efdc147a1c78bfc9', '86e5ade98e72600a', '0783e7695f39c338', '960e8b7246fdd11c', NULL, '2027-01-03 02:15:38', '2027-01-03 02:18:06', NULL, NULL, '045ecd9c4e6b18d1', NULL, NULL, '2027-01-03 02:18:06.427', NULL, false, false, 'VERIFIED', NULL, NULL, 'b54db90fdb64daa1', NULL, NULL, '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}', NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"efdc147a1c78bfc9","disks":[{"drive":"scsi0","volume":"data:90010/base-90010-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90010/vm-90010-cloudinit.qcow2","readAt":1798942700427,"moves":[]}');
INSERT INTO public.templates VALUES (11, 'debian-20270103.2', 90008, '127.0.1.1', 'lab1', false, NULL, NULL, '2027-01-03 02:22:44.446', false, NULL, 'lab', 'QEMU', 'PRESENT', '2027-01-03 02:12:15.622', '2027-01-03 02:12:25.11', '2027-01-03 02:16:45.694', NULL, 'debian-latest', DEFAULT, 3, '5eee2a4aa76582234c0556bd968f1216b6c1b390', 2, 2147483648, 'l26', NULL, NULL, '', NULL, 1, 4294967296, 'data', 'data', false, true, '960e8b7246fdd11c', '3d2579cc650d95e7', '27e9457014df439f', '960e8b7246fdd11c', 'CONVERTED', '2027-01-03 02:15:38', '2027-01-03 02:15:38', NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr0"}]}', NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"960e8b7246fdd11c","disks":[{"drive":"scsi0","volume":"data:90008/base-90008-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90008/vm-90008-cloudinit.qcow2","readAt":1798942858427,"moves":[]}');
INSERT INTO public.templates VALUES (20, 'debian-20270103.2-replica', 90018, '127.0.1.1', 'lab2', true, 90008, 'lab1', '2027-01-03 02:22:44.446', false, NULL, 'lab', 'QEMU', 'PRESENT', '2027-01-03 02:12:25.739', '2027-01-03 02:12:26.218', '2027-01-03 02:21:00.898', NULL, 'debian-latest', DEFAULT, NULL, '609b15626a5739bbf3856fc6c6673ba37256a884', 2, 2147483648, 'l26', NULL, NULL, '', NULL, 1, 4294967296, 'data', 'data', false, true, 'b19d53727e1cf79c', 'a65e38d5ff947735', 'd815b2bd95dd2ac9', '960e8b7246fdd11c', NULL, '2027-01-03 02:15:38', '2027-01-03 02:20:58', NULL, NULL, '960e8b7246fdd11c', NULL, NULL, '2027-01-03 02:16:50.427', NULL, false, false, 'VERIFIED', NULL, NULL, 'b54db90fdb64daa1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"b19d53727e1cf79c","disks":[{"drive":"scsi0","volume":"data:90018/base-90018-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90018/vm-90018-cloudinit.qcow2","readAt":1798942865427,"moves":[]}');
INSERT INTO public.templates VALUES (17, 'debian-20270103.3', 90014, '127.0.1.1', 'lab1', false, NULL, NULL, '2027-01-03 02:22:44.446', false, NULL, 'lab', 'QEMU', 'PRESENT', '2027-01-03 02:12:21.63', '2027-01-03 02:12:25.112', '2027-01-03 02:19:36.013', NULL, 'revoked-90014-debian-20270103.3', DEFAULT, 4, 'ce3602d0c2117afec738a69bfe1e93324cbec0c0', 2, 2147483648, 'l26', NULL, NULL, 'revoked-bfe1799a-myf84p8b', NULL, 1, 4294967296, 'data', 'data', false, true, '6ea5b00edc54b92a', 'bfe1799a791fb040', '27db8f150ada8f3d', '6ea5b00edc54b92a', 'CONVERTED', '2027-01-03 02:18:29', '2027-01-03 02:18:29', NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr0"}]}', NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"6ea5b00edc54b92a","disks":[{"drive":"scsi0","volume":"data:90014/base-90014-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90014/vm-90014-cloudinit.qcow2","readAt":1798942858427,"moves":[]}');


INSERT INTO public.webhook_deliveries VALUES (1, 1, 1, 0, 1, NULL, '2027-01-03 02:12:05.427', NULL, 204, NULL, '2027-01-03 02:12:05.427');
INSERT INTO public.webhook_deliveries VALUES (2, 1, 2, 0, 1, NULL, '2027-01-03 02:12:05.427', NULL, 204, NULL, '2027-01-03 02:12:05.427');
INSERT INTO public.webhook_deliveries VALUES (3, 1, 0, 1, 1, NULL, '2027-01-03 02:12:05.427', NULL, 204, NULL, '2027-01-03 02:12:05.427');
INSERT INTO public.webhook_deliveries VALUES (4, 1, 3, 0, 1, NULL, '2027-01-03 02:12:15.427', NULL, 204, NULL, '2027-01-03 02:12:15.427');
INSERT INTO public.webhook_deliveries VALUES (5, 1, 4, 0, 1, NULL, '2027-01-03 02:12:29.427', NULL, 204, NULL, '2027-01-03 02:12:27.427');
INSERT INTO public.webhook_deliveries VALUES (6, 1, 0, 2, 1, NULL, '2027-01-03 02:12:30.427', NULL, 204, NULL, '2027-01-03 02:12:27.427');
INSERT INTO public.webhook_deliveries VALUES (7, 1, 0, 3, 1, NULL, '2027-01-03 02:12:30.427', NULL, 204, NULL, '2027-01-03 02:12:27.427');
INSERT INTO public.webhook_deliveries VALUES (8, 1, 0, 4, 1, NULL, '2027-01-03 02:12:31.427', NULL, 204, NULL, '2027-01-03 02:12:27.427');
INSERT INTO public.webhook_deliveries VALUES (9, 1, 5, 0, 1, NULL, '2027-01-03 02:13:55.434', NULL, 204, NULL, '2027-01-03 02:13:55.427');
INSERT INTO public.webhook_deliveries VALUES (10, 1, 0, 5, 1, NULL, '2027-01-03 02:13:55.447', NULL, 204, NULL, '2027-01-03 02:13:55.427');
INSERT INTO public.webhook_deliveries VALUES (11, 1, 0, 6, 1, NULL, '2027-01-03 02:13:55.46', NULL, 204, NULL, '2027-01-03 02:13:55.427');
INSERT INTO public.webhook_deliveries VALUES (12, 1, 6, 0, 1, NULL, '2027-01-03 02:14:46.427', NULL, 204, NULL, '2027-01-03 02:14:45.46');
INSERT INTO public.webhook_deliveries VALUES (13, 1, 7, 0, 1, NULL, '2027-01-03 02:14:51.427', NULL, 204, NULL, '2027-01-03 02:14:50.427');
INSERT INTO public.webhook_deliveries VALUES (14, 1, 0, 7, 1, NULL, '2027-01-03 02:14:51.427', NULL, 204, NULL, '2027-01-03 02:14:50.427');
INSERT INTO public.webhook_deliveries VALUES (15, 1, 0, 8, 1, NULL, '2027-01-03 02:14:52.427', NULL, 204, NULL, '2027-01-03 02:14:50.427');
INSERT INTO public.webhook_deliveries VALUES (16, 1, 0, 9, 1, NULL, '2027-01-03 02:14:54.427', NULL, 204, NULL, '2027-01-03 02:14:50.427');
INSERT INTO public.webhook_deliveries VALUES (17, 1, 0, 10, 1, NULL, '2027-01-03 02:15:04.427', NULL, 204, NULL, '2027-01-03 02:15:02.427');
INSERT INTO public.webhook_deliveries VALUES (18, 1, 0, 11, 1, NULL, '2027-01-03 02:15:05.427', NULL, 204, NULL, '2027-01-03 02:15:02.427');
INSERT INTO public.webhook_deliveries VALUES (19, 1, 0, 12, 1, NULL, '2027-01-03 02:15:17.427', NULL, 204, NULL, '2027-01-03 02:15:17.427');
INSERT INTO public.webhook_deliveries VALUES (20, 1, 8, 0, 1, NULL, '2027-01-03 02:15:20.427', NULL, 204, NULL, '2027-01-03 02:15:19.427');
INSERT INTO public.webhook_deliveries VALUES (21, 1, 9, 0, 1, NULL, '2027-01-03 02:15:20.427', NULL, 204, NULL, '2027-01-03 02:15:19.427');
INSERT INTO public.webhook_deliveries VALUES (22, 1, 10, 0, 1, NULL, '2027-01-03 02:15:21.427', NULL, 204, NULL, '2027-01-03 02:15:19.427');
INSERT INTO public.webhook_deliveries VALUES (23, 1, 0, 13, 1, NULL, '2027-01-03 02:15:21.427', NULL, 204, NULL, '2027-01-03 02:15:19.427');
INSERT INTO public.webhook_deliveries VALUES (24, 1, 0, 14, 1, NULL, '2027-01-03 02:15:21.427', NULL, 204, NULL, '2027-01-03 02:15:19.427');
INSERT INTO public.webhook_deliveries VALUES (25, 1, 11, 0, 1, NULL, '2027-01-03 02:16:47.667', NULL, 204, NULL, '2027-01-03 02:16:47.427');
INSERT INTO public.webhook_deliveries VALUES (26, 1, 0, 15, 1, NULL, '2027-01-03 02:16:47.667', NULL, 204, NULL, '2027-01-03 02:16:47.427');
INSERT INTO public.webhook_deliveries VALUES (27, 1, 0, 16, 1, NULL, '2027-01-03 02:16:47.667', NULL, 204, NULL, '2027-01-03 02:16:47.427');
INSERT INTO public.webhook_deliveries VALUES (28, 1, 12, 0, 1, NULL, '2027-01-03 02:17:35.693', NULL, 204, NULL, '2027-01-03 02:17:35.667');
INSERT INTO public.webhook_deliveries VALUES (29, 1, 13, 0, 1, NULL, '2027-01-03 02:17:43.693', NULL, 204, NULL, '2027-01-03 02:17:41.693');
INSERT INTO public.webhook_deliveries VALUES (30, 1, 0, 17, 1, NULL, '2027-01-03 02:17:45.427', NULL, 204, NULL, '2027-01-03 02:17:41.693');
INSERT INTO public.webhook_deliveries VALUES (31, 1, 0, 18, 1, NULL, '2027-01-03 02:17:45.693', NULL, 204, NULL, '2027-01-03 02:17:41.693');
INSERT INTO public.webhook_deliveries VALUES (32, 1, 0, 19, 1, NULL, '2027-01-03 02:17:46.427', NULL, 204, NULL, '2027-01-03 02:17:41.693');
INSERT INTO public.webhook_deliveries VALUES (33, 1, 14, 0, 1, NULL, '2027-01-03 02:17:54.427', NULL, 204, NULL, '2027-01-03 02:17:52.427');
INSERT INTO public.webhook_deliveries VALUES (34, 1, 0, 20, 1, NULL, '2027-01-03 02:17:55.427', NULL, 204, NULL, '2027-01-03 02:17:52.427');
INSERT INTO public.webhook_deliveries VALUES (35, 1, 0, 21, 1, NULL, '2027-01-03 02:17:56.427', NULL, 204, NULL, '2027-01-03 02:17:52.427');
INSERT INTO public.webhook_deliveries VALUES (36, 1, 0, 22, 1, NULL, '2027-01-03 02:18:08.441', NULL, 204, NULL, '2027-01-03 02:18:08.427');
INSERT INTO public.webhook_deliveries VALUES (37, 1, 15, 0, 1, NULL, '2027-01-03 02:18:11.427', NULL, 204, NULL, '2027-01-03 02:18:10.441');
INSERT INTO public.webhook_deliveries VALUES (38, 1, 16, 0, 1, NULL, '2027-01-03 02:18:11.427', NULL, 204, NULL, '2027-01-03 02:18:10.441');
INSERT INTO public.webhook_deliveries VALUES (39, 1, 17, 0, 1, NULL, '2027-01-03 02:18:12.441', NULL, 204, NULL, '2027-01-03 02:18:10.441');
INSERT INTO public.webhook_deliveries VALUES (40, 1, 0, 23, 1, NULL, '2027-01-03 02:18:14.441', NULL, 204, NULL, '2027-01-03 02:18:10.441');
INSERT INTO public.webhook_deliveries VALUES (41, 1, 0, 24, 1, NULL, '2027-01-03 02:18:15.427', NULL, 204, NULL, '2027-01-03 02:18:10.441');
INSERT INTO public.webhook_deliveries VALUES (42, 1, 18, 0, 1, NULL, '2027-01-03 02:19:37.523', NULL, 204, NULL, '2027-01-03 02:19:37.427');
INSERT INTO public.webhook_deliveries VALUES (43, 1, 0, 25, 1, NULL, '2027-01-03 02:19:37.987', NULL, 204, NULL, '2027-01-03 02:19:37.427');
INSERT INTO public.webhook_deliveries VALUES (44, 1, 0, 26, 1, NULL, '2027-01-03 02:19:37.987', NULL, 204, NULL, '2027-01-03 02:19:37.427');
INSERT INTO public.webhook_deliveries VALUES (45, 1, 19, 0, 1, NULL, '2027-01-03 02:20:26.012', NULL, 204, NULL, '2027-01-03 02:20:25.987');
INSERT INTO public.webhook_deliveries VALUES (46, 1, 20, 0, 1, NULL, '2027-01-03 02:20:33.427', NULL, 204, NULL, '2027-01-03 02:20:32.012');
INSERT INTO public.webhook_deliveries VALUES (47, 1, 0, 27, 1, NULL, '2027-01-03 02:20:33.427', NULL, 204, NULL, '2027-01-03 02:20:32.012');
INSERT INTO public.webhook_deliveries VALUES (48, 1, 0, 28, 1, NULL, '2027-01-03 02:20:34.012', NULL, 204, NULL, '2027-01-03 02:20:32.012');
INSERT INTO public.webhook_deliveries VALUES (49, 1, 0, 29, 1, NULL, '2027-01-03 02:20:35.427', NULL, 204, NULL, '2027-01-03 02:20:32.012');
INSERT INTO public.webhook_deliveries VALUES (50, 1, 21, 0, 1, NULL, '2027-01-03 02:20:47.427', NULL, 204, NULL, '2027-01-03 02:20:45.427');
INSERT INTO public.webhook_deliveries VALUES (51, 1, 0, 30, 1, NULL, '2027-01-03 02:20:48.427', NULL, 204, NULL, '2027-01-03 02:20:45.427');
INSERT INTO public.webhook_deliveries VALUES (52, 1, 0, 31, 1, NULL, '2027-01-03 02:20:48.427', NULL, 204, NULL, '2027-01-03 02:20:45.427');
INSERT INTO public.webhook_deliveries VALUES (53, 1, 22, 0, 1, NULL, '2027-01-03 02:21:00.594', NULL, 204, NULL, '2027-01-03 02:21:00.427');
INSERT INTO public.webhook_deliveries VALUES (54, 1, 23, 0, 1, NULL, '2027-01-03 02:21:00.594', NULL, 204, NULL, '2027-01-03 02:21:00.427');
INSERT INTO public.webhook_deliveries VALUES (55, 1, 24, 0, 1, NULL, '2027-01-03 02:21:00.594', NULL, 204, NULL, '2027-01-03 02:21:00.427');
INSERT INTO public.webhook_deliveries VALUES (56, 1, 0, 32, 1, NULL, '2027-01-03 02:21:00.594', NULL, 204, NULL, '2027-01-03 02:21:00.427');
INSERT INTO public.webhook_deliveries VALUES (57, 1, 0, 33, 1, NULL, '2027-01-03 02:21:00.594', NULL, 204, NULL, '2027-01-03 02:21:00.427');
INSERT INTO public.webhook_deliveries VALUES (58, 1, 25, 0, 1, NULL, '2027-01-03 02:21:03.427', NULL, 204, NULL, '2027-01-03 02:21:02.594');
INSERT INTO public.webhook_deliveries VALUES (59, 1, 0, 34, 1, NULL, '2027-01-03 02:21:03.427', NULL, 204, NULL, '2027-01-03 02:21:02.594');
INSERT INTO public.webhook_deliveries VALUES (60, 1, 26, 0, 1, NULL, '2027-01-03 02:21:19.439', NULL, 204, NULL, '2027-01-03 02:21:19.427');
INSERT INTO public.webhook_deliveries VALUES (61, 1, 27, 0, 1, NULL, '2027-01-03 02:21:19.863', NULL, 204, NULL, '2027-01-03 02:21:19.427');
INSERT INTO public.webhook_deliveries VALUES (62, 1, 0, 35, 1, NULL, '2027-01-03 02:21:23.427', NULL, 204, NULL, '2027-01-03 02:21:21.863');
INSERT INTO public.webhook_deliveries VALUES (64, 1, 0, 36, 0, NULL, NULL, NULL, NULL, NULL, '2027-01-03 02:22:45.427');
INSERT INTO public.webhook_deliveries VALUES (65, 1, 0, 37, 0, NULL, NULL, NULL, NULL, NULL, '2027-01-03 02:22:45.427');
INSERT INTO public.webhook_deliveries VALUES (63, 1, 28, 0, 1, '2027-01-03 02:22:48.929', NULL, NULL, 503, 'The receiver returned HTTP 503.', '2027-01-03 02:22:45.427');


INSERT INTO public.webhooks VALUES (1, 'http://127.0.0.1:39711/hook', 'JSON', 'sealed:v1:7d4cf1a13cda:-MnR5PFlqV46lRyjNF-JyvG4SCAfKrzfe4Df_JQXIbPMwwDj9rmoa32AdT6prsWhSpRtfLPLudqfA7YN2Hk', '', '', NULL, true, 28, 37, '2027-01-03 02:12:05.427', '2027-01-03 02:12:06.168');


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


CREATE INDEX replication_steps_has_left_volumes_idx ON public.replication_steps USING btree (has_left_volumes);


CREATE INDEX replication_steps_has_skipped_volumes_idx ON public.replication_steps USING btree (has_skipped_volumes);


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


CREATE TRIGGER noted_applied_tags_placements_update AFTER UPDATE ON public.applied_tags FOR EACH ROW WHEN (((old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.vmid IS DISTINCT FROM new.vmid) OR (old.generation IS DISTINCT FROM new.generation) OR (old.wanted IS DISTINCT FROM new.wanted) OR (old.channels IS DISTINCT FROM new.channels) OR (old.failures IS DISTINCT FROM new.failures) OR (old.error_code IS DISTINCT FROM new.error_code) OR (old.error_message IS DISTINCT FROM new.error_message) OR (old.retry_at IS DISTINCT FROM new.retry_at) OR (old.in_use_since IS DISTINCT FROM new.in_use_since) OR (old.family IS DISTINCT FROM new.family) OR (old.refused_tags IS DISTINCT FROM new.refused_tags))) EXECUTE FUNCTION public.noted_applied_tags_placements();


CREATE TRIGGER noted_clusters_cluster_rows AFTER INSERT OR DELETE ON public.clusters FOR EACH ROW EXECUTE FUNCTION public.noted_clusters_cluster();


CREATE TRIGGER noted_clusters_cluster_update AFTER UPDATE ON public.clusters FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.name IS DISTINCT FROM new.name) OR (old.host IS DISTINCT FROM new.host) OR (old.port IS DISTINCT FROM new.port) OR (old.configured IS DISTINCT FROM new.configured) OR (old.removed IS DISTINCT FROM new.removed) OR (old.pve_name IS DISTINCT FROM new.pve_name) OR (old.version IS DISTINCT FROM new.version) OR (old.quorate IS DISTINCT FROM new.quorate) OR (old.certificate_expires_at IS DISTINCT FROM new.certificate_expires_at) OR (old.pin_expires_at IS DISTINCT FROM new.pin_expires_at) OR (old.token_expires_at IS DISTINCT FROM new.token_expires_at) OR (old.reference_host IS DISTINCT FROM new.reference_host) OR (old.identity IS DISTINCT FROM new.identity) OR (old.trust IS DISTINCT FROM new.trust) OR (old.first_use IS DISTINCT FROM new.first_use) OR (old.file_policy IS DISTINCT FROM new.file_policy) OR (old.scan_findings IS DISTINCT FROM new.scan_findings) OR (old.namesakes IS DISTINCT FROM new.namesakes) OR (old.used_aliases IS DISTINCT FROM new.used_aliases) OR (old.due_work IS DISTINCT FROM new.due_work) OR (old.last_vmids IS DISTINCT FROM new.last_vmids) OR (old.paused IS DISTINCT FROM new.paused) OR (old.paused_at IS DISTINCT FROM new.paused_at) OR (old.paused_by IS DISTINCT FROM new.paused_by) OR (old.status IS DISTINCT FROM new.status) OR (old.status_since IS DISTINCT FROM new.status_since) OR (old.scan_interval_seconds IS DISTINCT FROM new.scan_interval_seconds) OR (old.first_scan_at IS DISTINCT FROM new.first_scan_at) OR (old.last_scan_started_at IS DISTINCT FROM new.last_scan_started_at) OR (old.last_scan_at IS DISTINCT FROM new.last_scan_at) OR (old.last_error_at IS DISTINCT FROM new.last_error_at) OR (old.last_error_code IS DISTINCT FROM new.last_error_code) OR (old.last_error_message IS DISTINCT FROM new.last_error_message) OR (old.measures IS DISTINCT FROM new.measures) OR (old.created_at IS DISTINCT FROM new.created_at))) EXECUTE FUNCTION public.noted_clusters_cluster();


CREATE TRIGGER noted_clusters_placements_rows AFTER INSERT OR DELETE ON public.clusters FOR EACH ROW EXECUTE FUNCTION public.noted_clusters_placements();


CREATE TRIGGER noted_clusters_placements_update AFTER UPDATE ON public.clusters FOR EACH ROW WHEN (((old.removed IS DISTINCT FROM new.removed) OR (old.quorate IS DISTINCT FROM new.quorate) OR (old.file_policy IS DISTINCT FROM new.file_policy) OR (old.namesakes IS DISTINCT FROM new.namesakes) OR (old.used_aliases IS DISTINCT FROM new.used_aliases) OR (old.due_work IS DISTINCT FROM new.due_work) OR (old.paused IS DISTINCT FROM new.paused) OR (old.status IS DISTINCT FROM new.status))) EXECUTE FUNCTION public.noted_clusters_placements();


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


CREATE TRIGGER noted_nodes_cluster_update AFTER UPDATE ON public.nodes FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.name IS DISTINCT FROM new.name) OR (old.state IS DISTINCT FROM new.state) OR (old.version IS DISTINCT FROM new.version) OR (old.cpus IS DISTINCT FROM new.cpus) OR (old.memory_total IS DISTINCT FROM new.memory_total) OR (old.guests IS DISTINCT FROM new.guests) OR (old.unread_since IS DISTINCT FROM new.unread_since) OR (old.last_error_code IS DISTINCT FROM new.last_error_code) OR (old.last_error_message IS DISTINCT FROM new.last_error_message))) EXECUTE FUNCTION public.noted_nodes_cluster();


CREATE TRIGGER noted_nodes_placements_rows AFTER INSERT OR DELETE ON public.nodes FOR EACH ROW EXECUTE FUNCTION public.noted_nodes_placements();


CREATE TRIGGER noted_nodes_placements_update AFTER UPDATE ON public.nodes FOR EACH ROW WHEN (((old.state IS DISTINCT FROM new.state) OR (old.last_error_code IS DISTINCT FROM new.last_error_code))) EXECUTE FUNCTION public.noted_nodes_placements();


CREATE TRIGGER noted_plan_blockers_placements_rows AFTER INSERT OR DELETE ON public.plan_blockers FOR EACH ROW EXECUTE FUNCTION public.noted_plan_blockers_placements();


CREATE TRIGGER noted_plan_blockers_placements_update AFTER UPDATE ON public.plan_blockers FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.template_id IS DISTINCT FROM new.template_id) OR (old.subject IS DISTINCT FROM new.subject) OR (old.node IS DISTINCT FROM new.node) OR (old.link_to IS DISTINCT FROM new.link_to) OR (old.kind IS DISTINCT FROM new.kind) OR (old.code IS DISTINCT FROM new.code) OR (old.message IS DISTINCT FROM new.message) OR (old.cause IS DISTINCT FROM new.cause) OR (old.basis IS DISTINCT FROM new.basis))) EXECUTE FUNCTION public.noted_plan_blockers_placements();


CREATE TRIGGER noted_replication_policies_cluster_rows AFTER INSERT OR DELETE ON public.replication_policies FOR EACH ROW EXECUTE FUNCTION public.noted_replication_policies_cluster();


CREATE TRIGGER noted_replication_policies_cluster_update AFTER UPDATE ON public.replication_policies FOR EACH ROW WHEN (((old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.policy IS DISTINCT FROM new.policy))) EXECUTE FUNCTION public.noted_replication_policies_cluster();


CREATE TRIGGER noted_replication_policies_placements_rows AFTER INSERT OR DELETE ON public.replication_policies FOR EACH ROW EXECUTE FUNCTION public.noted_replication_policies_placements();


CREATE TRIGGER noted_replication_policies_placements_update AFTER UPDATE ON public.replication_policies FOR EACH ROW WHEN (((old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.policy IS DISTINCT FROM new.policy))) EXECUTE FUNCTION public.noted_replication_policies_placements();


CREATE TRIGGER noted_replication_runs_replicationrun_rows AFTER INSERT OR DELETE ON public.replication_runs FOR EACH ROW EXECUTE FUNCTION public.noted_replication_runs_replicationrun();


CREATE TRIGGER noted_replication_runs_replicationrun_update AFTER UPDATE ON public.replication_runs FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.kind IS DISTINCT FROM new.kind) OR (old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.trigger IS DISTINCT FROM new.trigger) OR (old.status IS DISTINCT FROM new.status) OR (old.outcome IS DISTINCT FROM new.outcome) OR (old.request IS DISTINCT FROM new.request) OR (old.class_id IS DISTINCT FROM new.class_id) OR (old.family IS DISTINCT FROM new.family) OR (old.idempotency_key IS DISTINCT FROM new.idempotency_key) OR (old.steps_total IS DISTINCT FROM new.steps_total) OR (old.steps_done IS DISTINCT FROM new.steps_done) OR (old.steps_failed IS DISTINCT FROM new.steps_failed) OR (old.bytes_total IS DISTINCT FROM new.bytes_total) OR (old.bytes_done IS DISTINCT FROM new.bytes_done) OR (old.overlap_bytes IS DISTINCT FROM new.overlap_bytes) OR (old.bytes_per_second IS DISTINCT FROM new.bytes_per_second) OR (old.progress_at IS DISTINCT FROM new.progress_at) OR (old.advanced_at IS DISTINCT FROM new.advanced_at) OR (old.requeued_at IS DISTINCT FROM new.requeued_at) OR (old.error_code IS DISTINCT FROM new.error_code) OR (old.error_message IS DISTINCT FROM new.error_message) OR (old.cancel_requested_at IS DISTINCT FROM new.cancel_requested_at) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.started_at IS DISTINCT FROM new.started_at) OR (old.finished_at IS DISTINCT FROM new.finished_at))) EXECUTE FUNCTION public.noted_replication_runs_replicationrun();


CREATE TRIGGER noted_replication_steps_replicationstep_rows AFTER INSERT OR DELETE ON public.replication_steps FOR EACH ROW EXECUTE FUNCTION public.noted_replication_steps_replicationstep();


CREATE TRIGGER noted_replication_steps_replicationstep_update AFTER UPDATE ON public.replication_steps FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.run_id IS DISTINCT FROM new.run_id) OR (old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.kind IS DISTINCT FROM new.kind) OR (old.guest_kind IS DISTINCT FROM new.guest_kind) OR (old.phase IS DISTINCT FROM new.phase) OR (old.source_vmid IS DISTINCT FROM new.source_vmid) OR (old.source_node IS DISTINCT FROM new.source_node) OR (old.source_generation IS DISTINCT FROM new.source_generation) OR (old.clone_source_vmid IS DISTINCT FROM new.clone_source_vmid) OR (old.clone_source_node IS DISTINCT FROM new.clone_source_node) OR (old.target_node IS DISTINCT FROM new.target_node) OR (old.target_storage IS DISTINCT FROM new.target_storage) OR (old.method IS DISTINCT FROM new.method) OR (old.name IS DISTINCT FROM new.name) OR (old.vmid IS DISTINCT FROM new.vmid) OR (old.remote_cluster_id IS DISTINCT FROM new.remote_cluster_id) OR (old.remote_node IS DISTINCT FROM new.remote_node) OR (old.remote_vmid IS DISTINCT FROM new.remote_vmid) OR (old.remote_upid IS DISTINCT FROM new.remote_upid) OR (old.token IS DISTINCT FROM new.token) OR (old.upid IS DISTINCT FROM new.upid) OR (old.class_id IS DISTINCT FROM new.class_id) OR (old.replaces_vmid IS DISTINCT FROM new.replaces_vmid) OR (old.parameters IS DISTINCT FROM new.parameters) OR (old.has_left_volumes IS DISTINCT FROM new.has_left_volumes) OR (old.has_skipped_volumes IS DISTINCT FROM new.has_skipped_volumes) OR (old.basis IS DISTINCT FROM new.basis) OR (old.rejected_at IS DISTINCT FROM new.rejected_at) OR (old.attempts IS DISTINCT FROM new.attempts) OR (old.not_before IS DISTINCT FROM new.not_before) OR (old.waiting_for IS DISTINCT FROM new.waiting_for) OR (old.bytes_total IS DISTINCT FROM new.bytes_total) OR (old.bytes_done IS DISTINCT FROM new.bytes_done) OR (old.bytes_per_second IS DISTINCT FROM new.bytes_per_second) OR (old.progress_at IS DISTINCT FROM new.progress_at) OR (old.error_code IS DISTINCT FROM new.error_code) OR (old.error_message IS DISTINCT FROM new.error_message) OR (old.error_detail IS DISTINCT FROM new.error_detail) OR (old.error_cause IS DISTINCT FROM new.error_cause) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.started_at IS DISTINCT FROM new.started_at) OR (old.finished_at IS DISTINCT FROM new.finished_at))) EXECUTE FUNCTION public.noted_replication_steps_replicationstep();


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


CREATE TRIGGER noted_templates_template_update AFTER UPDATE ON public.templates FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.name IS DISTINCT FROM new.name) OR (old.proxmox_vmid IS DISTINCT FROM new.proxmox_vmid) OR (old.cluster_ip IS DISTINCT FROM new.cluster_ip) OR (old.node IS DISTINCT FROM new.node) OR (old.is_replica IS DISTINCT FROM new.is_replica) OR (old.source_vmid IS DISTINCT FROM new.source_vmid) OR (old.source_node IS DISTINCT FROM new.source_node) OR (old.is_class_template IS DISTINCT FROM new.is_class_template) OR (old.class_id IS DISTINCT FROM new.class_id) OR (old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.kind IS DISTINCT FROM new.kind) OR (old.state IS DISTINCT FROM new.state) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.discovered_at IS DISTINCT FROM new.discovered_at) OR (old.missing_since IS DISTINCT FROM new.missing_since) OR (old.assigned_name IS DISTINCT FROM new.assigned_name) OR (old.proxmox_name IS DISTINCT FROM new.proxmox_name) OR (old.version_id IS DISTINCT FROM new.version_id) OR (old.config_digest IS DISTINCT FROM new.config_digest) OR (old.cores IS DISTINCT FROM new.cores) OR (old.memory_bytes IS DISTINCT FROM new.memory_bytes) OR (old.os_type IS DISTINCT FROM new.os_type) OR (old.boot_cd_drive IS DISTINCT FROM new.boot_cd_drive) OR (old.boot_iso IS DISTINCT FROM new.boot_iso) OR (old.tags IS DISTINCT FROM new.tags) OR (old.pool IS DISTINCT FROM new.pool) OR (old.data_disks IS DISTINCT FROM new.data_disks) OR (old.disk_bytes IS DISTINCT FROM new.disk_bytes) OR (old.storage_names IS DISTINCT FROM new.storage_names) OR (old.clone_storage_names IS DISTINCT FROM new.clone_storage_names) OR (old.on_shared_storage IS DISTINCT FROM new.on_shared_storage) OR (old.linked_clones IS DISTINCT FROM new.linked_clones) OR (old.generation IS DISTINCT FROM new.generation) OR (old.machine_id IS DISTINCT FROM new.machine_id) OR (old.identity IS DISTINCT FROM new.identity) OR (old.build_id IS DISTINCT FROM new.build_id) OR (old.history IS DISTINCT FROM new.history) OR (old.built_at IS DISTINCT FROM new.built_at) OR (old.disk_created_at IS DISTINCT FROM new.disk_created_at) OR (old.reopened_at IS DISTINCT FROM new.reopened_at) OR (old.source_cluster_id IS DISTINCT FROM new.source_cluster_id) OR (old.source_generation IS DISTINCT FROM new.source_generation) OR (old.source_profile IS DISTINCT FROM new.source_profile) OR (old.previous_profile IS DISTINCT FROM new.previous_profile) OR (old.copied_at IS DISTINCT FROM new.copied_at) OR (old.orphaned_at IS DISTINCT FROM new.orphaned_at) OR (old.may_be_newer IS DISTINCT FROM new.may_be_newer) OR (old.has_lost_marker IS DISTINCT FROM new.has_lost_marker) OR (old.integrity IS DISTINCT FROM new.integrity) OR (old.integrity_code IS DISTINCT FROM new.integrity_code) OR (old.integrity_detail IS DISTINCT FROM new.integrity_detail) OR (old.settings_baseline IS DISTINCT FROM new.settings_baseline) OR (old.edit_decision IS DISTINCT FROM new.edit_decision) OR (old.original_baseline IS DISTINCT FROM new.original_baseline) OR (old.compared_settings IS DISTINCT FROM new.compared_settings) OR (old.visible_digest IS DISTINCT FROM new.visible_digest) OR (old.password_changed_at IS DISTINCT FROM new.password_changed_at) OR (old.current_since IS DISTINCT FROM new.current_since) OR (old.replaced_at IS DISTINCT FROM new.replaced_at) OR (old.kept_until IS DISTINCT FROM new.kept_until) OR (old.previous_lost_at IS DISTINCT FROM new.previous_lost_at) OR (old.imported IS DISTINCT FROM new.imported) OR (old.original_template_id IS DISTINCT FROM new.original_template_id) OR (old.created_by IS DISTINCT FROM new.created_by) OR (old.is_base_copy IS DISTINCT FROM new.is_base_copy) OR (old.disk_record IS DISTINCT FROM new.disk_record))) EXECUTE FUNCTION public.noted_templates_template();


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


