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


INSERT INTO public._prisma_migrations VALUES ('675da7dc-ec14-42fb-b0d6-064fe944fb24', '878daec73083d31407b5d1bcf6fda3ec22b6f049b587150e71d7c9363cd40c9e', '2027-01-03 16:06:51.069579', '20270102000000_initial', NULL, NULL, '2027-01-03 16:06:51.069579', 1);
INSERT INTO public._prisma_migrations VALUES ('9b29f13d-3a76-4e40-80bc-0159e8d48965', '4963d2ba651ec8662f231278ffb96950471cbd25cfb8369465edaf67801bc770', '2027-01-03 16:06:51.069579', '20270102114529_base_copies', NULL, NULL, '2027-01-03 16:06:51.069579', 1);
INSERT INTO public._prisma_migrations VALUES ('ddc94dff-d5ac-4945-95f3-5c1d708994c1', 'e6114370fce91dd2e5f4786d2e1e7eb996f3989ae0cb1f0f673e7c0f7947393a', '2027-01-03 16:06:51.069579', '20270102114721_class_deleted_at', NULL, NULL, '2027-01-03 16:06:51.069579', 1);
INSERT INTO public._prisma_migrations VALUES ('f8a8c54f-4178-4f90-9b56-52741ae5b5cf', 'c76e5d50730e26b7a8acf5fd04b6889704683982b82e7d869831f73fcfcdc88d', '2027-01-03 16:06:51.069579', '20270102114736_class_replicate_run', NULL, NULL, '2027-01-03 16:06:51.069579', 1);
INSERT INTO public._prisma_migrations VALUES ('0d1fd33a-334d-4f7f-9259-b65bd8476890', '27f3cabc544b2852fb452a92a4084ee2b89eae8b3f7802c637a694c819e7e510', '2027-01-03 16:06:51.069579', '20270102121946_disk_record', NULL, NULL, '2027-01-03 16:06:51.069579', 1);
INSERT INTO public._prisma_migrations VALUES ('991ef69f-6b4c-4daa-a0e8-18da4a67307b', '1b6aec36762d68237a5d771c17a553c74290eec6c971b8306c7a1628034fb459', '2027-01-03 16:06:51.069579', '20270103021126_refused_tags', NULL, NULL, '2027-01-03 16:06:51.069579', 1);


INSERT INTO public.audit_events VALUES (1, '2027-01-03 16:07:05.98', 'command line', NULL, 'ADMIN', NULL, 'createClass', '{"clusterId":"lab","dryRun":false,"name":"Networks","sourceVmid":300}', 'Networks, cluster lab', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (2, '2027-01-03 16:07:05.98', 'command line', NULL, 'ADMIN', NULL, 'createClass', '{"clusterId":"lab","dryRun":false,"name":"Linux","nodes":["pve1","pve2"],"sourceVmid":300}', 'Linux, cluster lab', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (3, '2027-01-03 16:07:05.98', 'command line', NULL, 'ADMIN', NULL, 'createClass', '{"clusterId":"lab","dryRun":false,"name":"Spring","sourceVmid":300}', 'Spring, cluster lab', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (4, '2027-01-03 16:07:05.98', 'command line', NULL, 'ADMIN', NULL, 'registerClassTemplate', '{"classId":1,"dryRun":false,"replicate":true,"sourceVmid":300,"vmid":401,"writeMarker":false}', 'class 1, VMID 401', false, 'DONE', NULL, 2, 1);
INSERT INTO public.audit_events VALUES (5, '2027-01-03 16:07:26.98', 'command line', NULL, 'ADMIN', NULL, 'registerClassTemplate', '{"classId":2,"dryRun":false,"replicate":true,"sourceVmid":300,"vmid":402,"writeMarker":false}', 'class 2, VMID 402', false, 'DONE', NULL, 3, 1);
INSERT INTO public.audit_events VALUES (6, '2027-01-03 16:07:45.98', 'command line', NULL, 'ADMIN', NULL, 'registerClassTemplate', '{"classId":2,"dryRun":false,"replicate":true,"sourceVmid":300,"vmid":410,"writeMarker":false}', 'class 2, VMID 410', false, 'DONE', NULL, 4, 1);
INSERT INTO public.audit_events VALUES (7, '2027-01-03 16:08:05.98', 'command line', NULL, 'ADMIN', NULL, 'registerClassTemplate', '{"classId":2,"dryRun":false,"replicate":true,"sourceVmid":300,"vmid":403,"writeMarker":true}', 'class 2, VMID 403', false, 'DONE', NULL, 5, 1);
INSERT INTO public.audit_events VALUES (8, '2027-01-03 16:08:25.98', 'command line', NULL, 'ADMIN', NULL, 'registerClassTemplate', '{"classId":2,"dryRun":false,"replicate":true,"sourceVmid":301,"vmid":404,"writeMarker":false}', 'class 2, VMID 404', false, 'DONE', NULL, 6, 1);
INSERT INTO public.audit_events VALUES (9, '2027-01-03 16:08:45.98', 'command line', NULL, 'ADMIN', NULL, 'registerClassTemplate', '{"classId":2,"dryRun":false,"replicate":false,"sourceVmid":300,"vmid":405,"writeMarker":false}', 'class 2, VMID 405', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (10, '2027-01-03 16:09:05.98', 'command line', NULL, 'ADMIN', NULL, 'registerClassTemplate', '{"classId":3,"dryRun":false,"replicate":true,"sourceVmid":300,"vmid":406,"writeMarker":false}', 'class 3, VMID 406', false, 'DONE', NULL, 7, 1);
INSERT INTO public.audit_events VALUES (11, '2027-01-03 16:09:32.98', 'command line', NULL, 'ADMIN', NULL, 'deleteClass', '{"classId":3,"confirm":"Spring","dryRun":false}', 'class 3', false, 'DONE', NULL, 8, 1);
INSERT INTO public.audit_events VALUES (12, '2027-01-03 16:09:47.98', 'command line', NULL, 'ADMIN', NULL, 'registerClassTemplate', '{"classId":2,"dryRun":false,"replicate":true,"sourceVmid":300,"vmid":407,"writeMarker":false}', 'class 2, VMID 407', false, 'DONE', NULL, 9, 1);
INSERT INTO public.audit_events VALUES (13, '2027-01-03 16:10:05.98', 'command line', NULL, 'ADMIN', NULL, 'registerClassTemplate', '{"classId":2,"dryRun":false,"replicate":true,"sourceVmid":300,"vmid":408,"writeMarker":false}', 'class 2, VMID 408', false, 'DONE', NULL, 10, 1);
INSERT INTO public.audit_events VALUES (14, '2027-01-03 16:12:25.98', 'command line', NULL, 'ADMIN', NULL, 'replicate', '{"dryRun":false,"retry":false}', NULL, false, 'DONE', NULL, 11, 1);
INSERT INTO public.audit_events VALUES (15, '2027-01-03 16:12:40.98', 'command line', NULL, 'ADMIN', NULL, 'registerClassTemplate', '{"classId":1,"dryRun":false,"replicate":true,"sourceVmid":300,"vmid":409,"writeMarker":false}', 'class 1, VMID 409', false, 'DONE', NULL, 12, 1);


INSERT INTO public.changed_rows VALUES ('Feed', '71fef601c74b', NULL, '0');
INSERT INTO public.changed_rows VALUES ('Template', '1', 'lab', '741');
INSERT INTO public.changed_rows VALUES ('Template', '2', 'lab', '741');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '1', 'lab', '741');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '2', 'lab', '741');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '1', 'lab', '765');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '3', 'lab', '765');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '2', 'lab', '778');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '4', 'lab', '778');
INSERT INTO public.changed_rows VALUES ('Template', '3', 'lab', '779');
INSERT INTO public.changed_rows VALUES ('Template', '4', 'lab', '779');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '1', 'lab', '783');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '5', 'lab', '799');
INSERT INTO public.changed_rows VALUES ('Template', '5', 'lab', '800');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '6', 'lab', '800');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '4', 'lab', '834');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '8', 'lab', '834');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '3', 'lab', '821');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '7', 'lab', '821');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '2', 'lab', '835');
INSERT INTO public.changed_rows VALUES ('Template', '6', 'lab', '839');
INSERT INTO public.changed_rows VALUES ('Template', '7', 'lab', '839');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '9', 'lab', '842');
INSERT INTO public.changed_rows VALUES ('Template', '8', 'lab', '843');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '10', 'lab', '843');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '6', 'lab', '897');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '5', 'lab', '865');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '11', 'lab', '865');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '3', 'lab', '866');
INSERT INTO public.changed_rows VALUES ('Template', '9', 'lab', '869');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '14', 'lab', '897');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '12', 'lab', '873');
INSERT INTO public.changed_rows VALUES ('Template', '10', 'lab', '875');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '13', 'lab', '875');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '4', 'lab', '898');
INSERT INTO public.changed_rows VALUES ('Template', '11', 'lab', '902');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '15', 'lab', '905');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '16', 'lab', '906');
INSERT INTO public.changed_rows VALUES ('Template', '12', 'lab', '908');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '7', 'lab', '927');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '17', 'lab', '927');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '5', 'lab', '928');
INSERT INTO public.changed_rows VALUES ('Template', '13', 'lab', '934');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '18', 'lab', '934');
INSERT INTO public.changed_rows VALUES ('Template', '14', 'lab', '936');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '19', 'lab', '936');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '8', 'lab', '956');
INSERT INTO public.changed_rows VALUES ('Template', '17', 'lab', '974');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '20', 'lab', '956');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '6', 'lab', '957');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '23', 'lab', '972');
INSERT INTO public.changed_rows VALUES ('Template', '15', 'lab', '963');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '21', 'lab', '963');
INSERT INTO public.changed_rows VALUES ('Template', '16', 'lab', '964');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '22', 'lab', '964');
INSERT INTO public.changed_rows VALUES ('Placements', 'lab', 'lab', '1124');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '15', 'lab', '1125');
INSERT INTO public.changed_rows VALUES ('Cluster', 'lab', 'lab', '1130');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '12', 'lab', '1134');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '14', 'lab', '1137');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '24', 'lab', '974');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '28', 'lab', '1032');
INSERT INTO public.changed_rows VALUES ('Template', '20', 'lab', '1093');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '11', 'lab', '1112');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '34', 'lab', '1119');
INSERT INTO public.changed_rows VALUES ('Template', '24', 'lab', '1121');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '35', 'lab', '1121');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '9', 'lab', '994');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '10', 'lab', '1007');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '26', 'lab', '1007');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '7', 'lab', '1008');
INSERT INTO public.changed_rows VALUES ('Template', '19', 'lab', '1023');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '27', 'lab', '1023');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '33', 'lab', '1084');
INSERT INTO public.changed_rows VALUES ('Template', '23', 'lab', '1093');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '25', 'lab', '994');
INSERT INTO public.changed_rows VALUES ('Template', '18', 'lab', '1014');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '29', 'lab', '1033');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '11', 'lab', '1023');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '8', 'lab', '1024');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '12', 'lab', '1054');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '9', 'lab', '1055');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '31', 'lab', '1062');
INSERT INTO public.changed_rows VALUES ('Template', '22', 'lab', '1063');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '13', 'lab', '1084');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '10', 'lab', '1085');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '30', 'lab', '1054');
INSERT INTO public.changed_rows VALUES ('Template', '21', 'lab', '1059');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '32', 'lab', '1063');


INSERT INTO public.classes VALUES (2, 'bv4uhcfcr2cxlazejh5h', 'Linux', NULL, NULL, NULL, NULL, NULL, NULL, false, 'lab', 300, 'ubuntu', '019240f8218a099c', '{"vmid":300,"name":"ubuntu","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1798992410980,"history":"UNKNOWN","generation":"019240f8218a099c"}', NULL, NULL, 'pve1,pve2', 10100, 10199, '<class>-<n>', '', '{"students":30,"teacherMachine":true,"start":false,"allowFullClones":false}', 'DRAFT', 0, false, '2027-01-03 16:06:54.38', '2027-01-03 16:07:05.397', NULL);
INSERT INTO public.classes VALUES (3, 'vy4xwkkfwp9bei0pm18z', 'Spring', NULL, NULL, NULL, NULL, NULL, NULL, false, 'lab', 300, 'ubuntu', '019240f8218a099c', '{"vmid":300,"name":"ubuntu","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1798992410980,"history":"UNKNOWN","generation":"019240f8218a099c"}', NULL, NULL, '', 10200, 10299, '<class>-<n>', '', '{"students":30,"teacherMachine":true,"start":false,"allowFullClones":false}', 'DELETED', 0, false, '2027-01-03 16:06:54.393', '2027-01-03 16:07:06.778', '2027-01-03 16:09:32.98');
INSERT INTO public.classes VALUES (1, 'jgu4rxj82cdpce57f5nb', 'Networks', NULL, NULL, NULL, NULL, NULL, NULL, false, 'lab', 300, 'ubuntu', '019240f8218a099c', '{"vmid":300,"name":"ubuntu","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1798992410980,"history":"UNKNOWN","generation":"019240f8218a099c"}', NULL, NULL, '', 10000, 10099, '<class>-<n>', '', '{"students":30,"teacherMachine":true,"start":false,"allowFullClones":false}', 'DRAFT', 0, false, '2027-01-03 16:06:54.359', '2027-01-03 16:07:07.547', NULL);


INSERT INTO public.clusters VALUES ('lab', 'lab', '127.0.1.1', 8006, true, false, 'lab', '9.2.11', true, NULL, NULL, NULL, NULL, NULL, NULL, '{}', '{"paused":false,"mode":"ALL_NODES","templates":{"exclude":{"names":["alpine"],"tags":[],"pools":[],"vmids":[]}},"nodes":{"exclude":[]},"storage":{},"namePattern":"<name>-replica","limits":{"perSource":1,"perTarget":1,"perStorage":2},"quietHours":[],"timezone":"UTC","sharedStorage":"replicate","fullCloneOnly":"skip","copyFrom":"any","reservePercent":10,"sameName":"merge","outdated":"replace","keepPreviousDays":7,"orphans":"keep"}', '[]', '[]', '[]', '{"newWork":"IMMINENT","dueWork":[]}', '{"10000":10002,"10100":10105,"10200":10201,"90000":90001}', false, NULL, NULL, 'ONLINE', '2027-01-03 16:06:50.98', 300, '2027-01-03 16:06:50.98', '2027-01-03 16:12:50.98', '2027-01-03 16:12:50.98', NULL, NULL, NULL, '{"pve1": {"used": 2863311530, "seenAt": "2027-01-03T16:12:50.980Z"}, "pve2": {"used": 2863311530, "seenAt": "2027-01-03T16:12:50.980Z"}, "pve3": {"used": 2863311530, "seenAt": "2027-01-03T16:12:50.980Z"}, "pve1/data": {"total": 536870912000, "seenAt": "2027-01-03T16:12:50.980Z", "available": 536870912000}, "pve2/data": {"total": 536870912000, "seenAt": "2027-01-03T16:12:50.980Z", "available": 536870912000}, "pve3/data": {"total": 536870912000, "seenAt": "2027-01-03T16:12:50.980Z", "available": 536870912000}, "pve1/local": {"total": 536870912000, "seenAt": "2027-01-03T16:12:50.980Z", "available": 536870912000}, "pve2/local": {"total": 536870912000, "seenAt": "2027-01-03T16:12:50.980Z", "available": 536870912000}, "pve3/local": {"total": 536870912000, "seenAt": "2027-01-03T16:12:50.980Z", "available": 536870912000}}', '2027-01-03 16:06:51.547', '2027-01-03 16:07:07.61');


INSERT INTO public.hub_events VALUES (1, '2027-01-03 16:06:55.451', 'RUN_FINISHED', 'lab', 1, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (2, '2027-01-03 16:07:15.439', 'RUN_FINISHED', 'lab', 2, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (3, '2027-01-03 16:07:35.513', 'RUN_FINISHED', 'lab', 3, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (4, '2027-01-03 16:07:54.842', 'RUN_FINISHED', 'lab', 4, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (5, '2027-01-03 16:08:13.615', 'RUN_FINISHED', 'lab', 5, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (6, '2027-01-03 16:08:34.544', 'RUN_FINISHED', 'lab', 6, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (7, '2027-01-03 16:09:17.328', 'RUN_FINISHED', 'lab', 7, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (8, '2027-01-03 16:09:35.267', 'RUN_FINISHED', 'lab', 8, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (9, '2027-01-03 16:09:54.776', 'RUN_FINISHED', 'lab', 9, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (10, '2027-01-03 16:10:14.57', 'RUN_FINISHED', 'lab', 10, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (11, '2027-01-03 16:12:26.98', 'RUN_FINISHED', 'lab', 11, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);


INSERT INTO public.idempotent_results VALUES ('replication/class-1-after-0', 'submit', 'c2070346a06db989e74f33fd794e20e1d6d4524cb50f434811d238b1e5c0a9b3', '[2]', '2027-01-03 16:07:10.98');
INSERT INTO public.idempotent_results VALUES ('replication/class-2-after-0', 'submit', '211ddcd3c366c941a2a121e48d9a77b9b0d3725662ec5da9a4f95775e965b573', '[3]', '2027-01-03 16:07:30.98');
INSERT INTO public.idempotent_results VALUES ('replication/class-2-after-3', 'submit', '72fd1730ff42d9cc15474b59e55323690c1138aac306045d3af35970dda231b2', '[4]', '2027-01-03 16:07:50.98');
INSERT INTO public.idempotent_results VALUES ('replication/class-2-after-4', 'submit', '6051410c64c68c373bc8417f4643378869945b7b30c7ba631e1b3bfdcc7b0ba3', '[5]', '2027-01-03 16:08:10.98');
INSERT INTO public.idempotent_results VALUES ('replication/class-2-after-5', 'submit', '652ed4398f96fe28889e20dafc8c943e3f455444cb89e314547b7b210f6803be', '[6]', '2027-01-03 16:08:30.98');
INSERT INTO public.idempotent_results VALUES ('replication/class-3-after-0', 'submit', '7af5d03070fc72015ad62129f7e9bc73458833cfb100f0da99dc79796792a522', '[7]', '2027-01-03 16:09:10.98');
INSERT INTO public.idempotent_results VALUES ('replication/class-3-after-7', 'submit', '641aa14fd185080e9408dbad5c62a1997ebf19ac2a547d5312388e15a091a7ba', '[8]', '2027-01-03 16:09:32.98');
INSERT INTO public.idempotent_results VALUES ('replication/class-2-after-6', 'submit', '50f782798638798bca55e4f942646deb5545da46f449a1c40ab24d2f5413d536', '[9]', '2027-01-03 16:09:50.98');
INSERT INTO public.idempotent_results VALUES ('replication/class-2-after-9', 'submit', '8e419a6009253d14075fb81c2c604462acb489421554d63e35091a823fe6e000', '[10]', '2027-01-03 16:10:10.98');
INSERT INTO public.idempotent_results VALUES ('replication/class-1-after-2', 'submit', '1379d33f5bbd9aefd9fd3344afd4753457f0bb3d503a6797c96319fdecf75104', '[12]', '2027-01-03 16:12:50.98');


INSERT INTO public.leases VALUES ('replication/lab', 'vm/8282/3fl6t2jm8wlzhtzhg4ai/f5f4690ed2ca', 12, '2027-01-03 16:13:17.98');


INSERT INTO public.leftover_guests VALUES (1, 'lab', 10200, 'QEMU', 'pve2', 'ended-replica', 'BASE', 'PENDING_REMOVAL', 3, NULL, NULL, false, 'STILL_IN_USE', 'linked clones still depend on this base template', '2027-01-03 16:09:32.98', '2027-01-03 16:12:26.98');


INSERT INTO public.nodes VALUES (3, 'lab', 'pve3', 'ONLINE', '9.2.11', 8, 34359738368, 2, NULL, NULL, NULL);
INSERT INTO public.nodes VALUES (2, 'lab', 'pve2', 'ONLINE', '9.2.11', 8, 34359738368, 11, NULL, NULL, NULL);
INSERT INTO public.nodes VALUES (1, 'lab', 'pve1', 'ONLINE', '9.2.11', 8, 34359738368, 12, NULL, NULL, NULL);


INSERT INTO public.problem_records VALUES ('lab/templates/BASE_OF_DELETED_CLASS/406', 'lab', '2027-01-03 16:09:35.267', 'INFO', 'pve1', '{"kind":"DEGRADED","code":"BASE_OF_DELETED_CLASS","subject":"templates","vmid":406,"title":"Base of a deleted class","message":"ended (406) on pve1 is a base of the deleted class \"Spring\", so no lookup returns it and nothing copies it.","commands":[]}', false, NULL, false, NULL, false);
INSERT INTO public.problem_records VALUES ('lab/removals/TEMPLATES_IN_USE', 'lab', '2027-01-03 16:09:35.267', 'INFO', 'pve2', '{"kind":"PENDING","code":"TEMPLATES_IN_USE","subject":"removals","vmid":10200,"title":"Old templates in use","message":"ended-replica (10200) on pve2 will be removed once no linked clone, copy or class uses it.","commands":["template-hub class show 3"]}', false, NULL, false, NULL, false);


INSERT INTO public.recovery_states VALUES ('lab', '17012', '[]');


INSERT INTO public.replication_runs VALUES (9, 'CLASS_REPLICATE', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"vmid":407,"generation":"1cbbbebc56f34b2d","token":"zdopzk45jkhxhywifxp1"}', 2, NULL, NULL, 1, 1, 0, 67108864, 67108864, 0, NULL, '2027-01-03 16:09:53.915', '2027-01-03 16:09:54.776', NULL, NULL, NULL, NULL, '2027-01-03 16:09:50.98', '2027-01-03 16:09:52.98', '2027-01-03 16:09:54.776', '2027-01-03 16:07:04.533');
INSERT INTO public.replication_runs VALUES (12, 'CLASS_REPLICATE', 'lab', 'COMMAND', 'RUNNING', NULL, '{"vmid":409,"generation":"917dcdec592deb6e","token":"uilueen8ht92tdgn4yln"}', 1, NULL, NULL, 2, 0, 0, 134217728, 33554432, 0, NULL, NULL, '2027-01-03 16:12:53.282', NULL, NULL, NULL, NULL, '2027-01-03 16:12:50.98', '2027-01-03 16:12:52.98', NULL, '2027-01-03 16:07:07.68');
INSERT INTO public.replication_runs VALUES (7, 'CLASS_REPLICATE', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"vmid":406,"generation":"5818429fcb5d469d","token":"tki2ufky38k68jvibzoa"}', 3, NULL, NULL, 2, 2, 0, 134217728, 134217728, 0, NULL, '2027-01-03 16:09:15.712', '2027-01-03 16:09:17.328', NULL, NULL, NULL, NULL, '2027-01-03 16:09:10.98', '2027-01-03 16:09:12.98', '2027-01-03 16:09:17.328', '2027-01-03 16:07:02.618');
INSERT INTO public.replication_runs VALUES (4, 'CLASS_REPLICATE', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"vmid":410,"generation":"a963c413b8cd1cff","token":"ixsgdjne59rhojoimwx9"}', 2, NULL, NULL, 1, 1, 0, 67108864, 67108864, 0, NULL, '2027-01-03 16:07:53.946', '2027-01-03 16:07:54.842', NULL, NULL, NULL, NULL, '2027-01-03 16:07:50.98', '2027-01-03 16:07:52.98', '2027-01-03 16:07:54.842', '2027-01-03 16:06:58.25');
INSERT INTO public.replication_runs VALUES (2, 'CLASS_REPLICATE', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"vmid":401,"generation":"9db6fe9be9e3f001","token":"2f7k3djva1uwjjq1pipb"}', 1, NULL, NULL, 2, 2, 0, 134217728, 134217728, 0, NULL, '2027-01-03 16:07:13.739', '2027-01-03 16:07:15.439', NULL, NULL, NULL, NULL, '2027-01-03 16:07:10.98', '2027-01-03 16:07:10.98', '2027-01-03 16:07:15.439', '2027-01-03 16:06:55.596');
INSERT INTO public.replication_runs VALUES (6, 'CLASS_REPLICATE', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"vmid":404,"generation":"61628f67ee316f57","token":"s2htykmwq98cu8cdwrxa"}', 2, NULL, NULL, 1, 1, 0, 67108864, 67108864, 0, NULL, '2027-01-03 16:08:31.938', '2027-01-03 16:08:34.544', NULL, NULL, NULL, NULL, '2027-01-03 16:08:30.98', '2027-01-03 16:08:30.98', '2027-01-03 16:08:34.544', '2027-01-03 16:07:00.51');
INSERT INTO public.replication_runs VALUES (1, 'REPLICATION', 'lab', 'BOOT', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 2, 0, 134217728, 134217728, 0, NULL, '2027-01-03 16:06:53.735', '2027-01-03 16:06:55.451', NULL, NULL, NULL, NULL, '2027-01-03 16:06:50.98', '2027-01-03 16:06:50.98', '2027-01-03 16:06:55.451', '2027-01-03 16:06:54.093');
INSERT INTO public.replication_runs VALUES (8, 'CLASS_DELETE', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"token":"ajodm8zpw13pp8k6f21q"}', 3, NULL, NULL, 1, 1, 0, 0, 0, 0, NULL, NULL, '2027-01-03 16:09:35.267', NULL, NULL, NULL, NULL, '2027-01-03 16:09:32.98', '2027-01-03 16:09:34.98', '2027-01-03 16:09:35.267', '2027-01-03 16:07:03.422');
INSERT INTO public.replication_runs VALUES (3, 'CLASS_REPLICATE', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"vmid":402,"generation":"f1f302e0c24e0013","token":"95rrzoe1c1y7aw386x4x"}', 2, NULL, NULL, 1, 1, 0, 67108864, 67108864, 0, NULL, '2027-01-03 16:07:33.913', '2027-01-03 16:07:35.513', NULL, NULL, NULL, NULL, '2027-01-03 16:07:30.98', '2027-01-03 16:07:32.98', '2027-01-03 16:07:35.513', '2027-01-03 16:06:56.768');
INSERT INTO public.replication_runs VALUES (5, 'CLASS_REPLICATE', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"vmid":403,"generation":"b839c52fd85f1eaf","token":"k18vrdby6lu0rhf5tgtp"}', 2, NULL, NULL, 1, 1, 0, 67108864, 67108864, 0, NULL, '2027-01-03 16:08:11.878', '2027-01-03 16:08:13.615', NULL, NULL, NULL, NULL, '2027-01-03 16:08:10.98', '2027-01-03 16:08:10.98', '2027-01-03 16:08:13.615', '2027-01-03 16:06:59.51');
INSERT INTO public.replication_runs VALUES (10, 'CLASS_REPLICATE', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"vmid":408,"generation":"664a41c7e23cf650","token":"nyavbrndc3o94ry4qwtt"}', 2, NULL, NULL, 1, 1, 0, 67108864, 67108864, 0, NULL, '2027-01-03 16:10:12.947', '2027-01-03 16:10:14.57', NULL, NULL, NULL, NULL, '2027-01-03 16:10:10.98', '2027-01-03 16:10:11.98', '2027-01-03 16:10:14.57', '2027-01-03 16:07:05.714');
INSERT INTO public.replication_runs VALUES (11, 'REPLICATION', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, '2027-01-03 16:12:26.98', NULL, NULL, NULL, NULL, '2027-01-03 16:12:25.98', '2027-01-03 16:12:26.98', '2027-01-03 16:12:26.98', '2027-01-03 16:07:06.758');


INSERT INTO public.replication_steps VALUES (1, 1, 'lab', 'REPLICA', 'QEMU', 'DONE', 300, 'pve1', '019240f8218a099c', 300, 'pve1', 'pve2', NULL, 'LOCAL_MIGRATE', 'ubuntu-replica', 90000, NULL, NULL, NULL, NULL, '1dk6h75mm8tr27gfr4fc', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":300},{"node":"pve3"}]}],"content":"a72143454dcffdf6"},"prepared":true,"made":"6460aca8b55a6c89 incomplete-90000-ubuntu-replica","identity":"0caf677de262cadc","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[],"bytes":67108864},"avoid":[],"result":{"generation":"6460aca8b55a6c89","configDigest":"4cb901783c66094f1044ed057ee8cd21f2701185"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"b5357ebab775af13","policy":"f46dc598bb22b503","storages":"93761c6702acec81","rights":"e94666b20afcd7ef","method":"90a98a572b0f2719","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536870912000},{"clusterId":"lab","node":"pve2","storage":"data","bytes":536870912000}]}', NULL, 0, NULL, NULL, 67108864, 67108864, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 16:06:53.174', '2027-01-03 16:06:50.98', '2027-01-03 16:06:52.771', '2027-01-03 16:06:53.53');
INSERT INTO public.replication_steps VALUES (7, 5, 'lab', 'CLASS_BASE', 'QEMU', 'DONE', 403, 'pve1', 'b839c52fd85f1eaf', 403, 'pve1', 'pve2', NULL, 'LOCAL_MIGRATE', 'password-replica', 10102, NULL, NULL, NULL, NULL, 'base-copy-rz650wat6b2avr60tgg0', NULL, 2, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10100,"last":10199},"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":403}]}],"content":"e477e68229fdff88"},"prepared":true,"made":"ee6672cec78a36b0 incomplete-10102-password-replica","identity":"f4ade3a35873e309","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[],"bytes":67108864},"avoid":[],"result":{"generation":"ee6672cec78a36b0","configDigest":"90c6bcd2c63dddd2fbfd20daf6b01126ead3305d"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 67108864, 67108864, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 16:06:59.272', '2027-01-03 16:08:10.98', '2027-01-03 16:08:13.615', '2027-01-03 16:06:59.483');
INSERT INTO public.replication_steps VALUES (8, 6, 'lab', 'CLASS_BASE', 'LXC', 'DONE', 404, 'pve1', '61628f67ee316f57', 404, 'pve1', 'pve2', NULL, 'LOCAL_MIGRATE', 'container-replica', 10103, NULL, NULL, NULL, NULL, 'base-copy-kwnfczpa1zxdbq1n3x7g', NULL, 2, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10100,"last":10199},"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":404}]}],"content":"e3225535566c692a"},"prepared":true,"made":"5e391e198c02923f incomplete-10103-container-replica","identity":"b2d23ee68ae89a79","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[],"bytes":67108864},"avoid":[],"result":{"generation":"5e391e198c02923f","configDigest":"eaeb2070d46d7744f8f0a9b28826480f84290bc0"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 67108864, 67108864, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 16:07:00.245', '2027-01-03 16:08:30.98', '2027-01-03 16:08:34.544', '2027-01-03 16:07:00.47');
INSERT INTO public.replication_steps VALUES (10, 7, 'lab', 'CLASS_BASE', 'QEMU', 'DONE', 406, 'pve1', '5818429fcb5d469d', 406, 'pve1', 'pve3', NULL, 'LOCAL_MIGRATE', 'ended-replica', 10201, NULL, NULL, NULL, NULL, 'base-copy-vhnl5kjyg1c3j3ub8nju', NULL, 3, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10200,"last":10299},"storages":["pve1/data","pve3/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve3/data"],"holders":[{"node":"pve1","vmid":406},{"node":"pve2"}]}],"content":"a72143454dcffdf6"},"prepared":true,"made":"327f23c0129ccd4d incomplete-10201-ended-replica","identity":"8b7789305a5f157e","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve3","pools":[],"bytes":67108864},"avoid":[],"result":{"generation":"327f23c0129ccd4d","configDigest":"47617c27c5869485913e38c130f3e4fb7f31c1f0"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 67108864, 67108864, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 16:07:01.948', '2027-01-03 16:09:14.781', '2027-01-03 16:09:17.328', '2027-01-03 16:07:02.589');
INSERT INTO public.replication_steps VALUES (11, 8, 'lab', 'REMOVE', 'QEMU', 'DONE', 0, NULL, NULL, NULL, NULL, 'pve3', NULL, 'REMOVE', 'ended-replica', 10201, NULL, NULL, NULL, NULL, '2bbla3a1xntoekmglvu6', NULL, 3, NULL, '{"recipe":{"stop":true,"classId":3,"halfMade":false,"after":[]}}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 16:07:03.242', '2027-01-03 16:09:34.98', '2027-01-03 16:09:35.267', '2027-01-03 16:07:03.392');
INSERT INTO public.replication_steps VALUES (2, 1, 'lab', 'REPLICA', 'QEMU', 'DONE', 300, 'pve1', '019240f8218a099c', 300, 'pve1', 'pve3', NULL, 'LOCAL_MIGRATE', 'ubuntu-replica', 90001, NULL, NULL, NULL, NULL, 'wzc9fns7ipp132dklgtx', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data","pve3/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve3/data"],"holders":[{"node":"pve1","vmid":300},{"node":"pve2"}]}],"content":"a72143454dcffdf6"},"prepared":true,"made":"34c44e7eb8650a50 incomplete-90001-ubuntu-replica","identity":"647331fcce4b5a43","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve3","pools":[],"bytes":67108864},"avoid":[],"result":{"generation":"34c44e7eb8650a50","configDigest":"d52c1e1747cb12f15837e659fc4bf2dcfc1dfe95"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"b5357ebab775af13","policy":"f46dc598bb22b503","storages":"d4f8dd6a88205cf1","rights":"e94666b20afcd7ef","method":"7c2f14191ddad77f","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536870912000},{"clusterId":"lab","node":"pve3","storage":"data","bytes":536870912000}]}', NULL, 0, NULL, NULL, 67108864, 67108864, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 16:06:53.174', '2027-01-03 16:06:52.771', '2027-01-03 16:06:55.451', '2027-01-03 16:06:53.758');
INSERT INTO public.replication_steps VALUES (3, 2, 'lab', 'CLASS_BASE', 'QEMU', 'DONE', 401, 'pve1', '9db6fe9be9e3f001', 401, 'pve1', 'pve2', NULL, 'LOCAL_MIGRATE', 'autostart-replica', 10000, NULL, NULL, NULL, NULL, 'base-copy-jook4x4bmd0bpdy8yshi', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":401},{"node":"pve3"}]}],"content":"a72143454dcffdf6"},"prepared":true,"made":"fa46307aabaff0d8 incomplete-10000-autostart-replica","identity":"c0573aae5a5b4cd4","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[],"bytes":67108864},"avoid":[],"result":{"generation":"fa46307aabaff0d8","configDigest":"ef63cb4e2578236a4b92f53c0744f925f512566e"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 67108864, 67108864, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 16:06:55.057', '2027-01-03 16:07:10.98', '2027-01-03 16:07:12.817', '2027-01-03 16:06:55.342');
INSERT INTO public.replication_steps VALUES (4, 2, 'lab', 'CLASS_BASE', 'QEMU', 'DONE', 401, 'pve1', '9db6fe9be9e3f001', 401, 'pve1', 'pve3', NULL, 'LOCAL_MIGRATE', 'autostart-replica', 10001, NULL, NULL, NULL, NULL, 'base-copy-6h8kl5im73no2l97tue6', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["pve1/data","pve3/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve3/data"],"holders":[{"node":"pve1","vmid":401},{"node":"pve2"}]}],"content":"a72143454dcffdf6"},"prepared":true,"made":"f8a5a80940d6c0a5 incomplete-10001-autostart-replica","identity":"dcc438b59f705e9f","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve3","pools":[],"bytes":67108864},"avoid":[],"result":{"generation":"f8a5a80940d6c0a5","configDigest":"01ca28ff35c5cf8341f19fe5ce4e5ac124432814"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 67108864, 67108864, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 16:06:55.057', '2027-01-03 16:07:12.817', '2027-01-03 16:07:15.439', '2027-01-03 16:06:55.569');
INSERT INTO public.replication_steps VALUES (5, 3, 'lab', 'CLASS_BASE', 'QEMU', 'DONE', 402, 'pve1', 'f1f302e0c24e0013', 402, 'pve1', 'pve2', NULL, 'LOCAL_MIGRATE', 'iso-replica', 10100, NULL, NULL, NULL, NULL, 'base-copy-zx345vvctkbx19iixj36', NULL, 2, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":["ide2"],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10100,"last":10199},"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":402}]}],"content":"1e5c0c03bf2bf2a6"},"prepared":true,"bootOrder":"order=scsi0","made":"2c51a9e8e9ec1387 incomplete-10100-iso-replica","identity":"b8eac45e8bb718e1","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[],"bytes":67108864},"avoid":[],"result":{"generation":"2c51a9e8e9ec1387","configDigest":"c89228173f9c0ec20219cb598f6879a743666039"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 67108864, 67108864, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 16:06:56.518', '2027-01-03 16:07:32.98', '2027-01-03 16:07:35.513', '2027-01-03 16:06:56.75');
INSERT INTO public.replication_steps VALUES (6, 4, 'lab', 'CLASS_BASE', 'QEMU', 'DONE', 410, 'pve1', 'a963c413b8cd1cff', 410, 'pve1', 'pve2', NULL, 'LOCAL_MIGRATE', 'bootdisk-replica', 10101, NULL, NULL, NULL, NULL, 'base-copy-6ttc4ptm0h9y591smyle', NULL, 2, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":["ide2"],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10100,"last":10199},"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":410}]}],"content":"d1a7817ae096fb8d"},"prepared":true,"bootOrder":"order=scsi0","made":"1b71955b1434b124 incomplete-10101-bootdisk-replica","identity":"af36c6ad68cc5806","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[],"bytes":67108864},"avoid":[],"cloneStorages":["data"]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 67108864, 67108864, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 16:06:57.955', '2027-01-03 16:07:52.98', '2027-01-03 16:07:54.842', '2027-01-03 16:06:58.231');
INSERT INTO public.replication_steps VALUES (9, 7, 'lab', 'CLASS_BASE', 'QEMU', 'DONE', 406, 'pve1', '5818429fcb5d469d', 406, 'pve1', 'pve2', NULL, 'LOCAL_MIGRATE', 'ended-replica', 10200, NULL, NULL, NULL, NULL, 'base-copy-d8guhc788afm9bdw5xqw', NULL, 3, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10200,"last":10299},"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":406},{"node":"pve3"}]}],"content":"a72143454dcffdf6"},"prepared":true,"made":"3a821283037afa2a incomplete-10200-ended-replica","identity":"3293fdd40ddbdec1","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[],"bytes":67108864},"avoid":[],"result":{"generation":"3a821283037afa2a","configDigest":"e6e3cbdf2fa98dca0f2b4126ef1177b380b1c822"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 67108864, 67108864, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 16:07:01.948', '2027-01-03 16:09:12.98', '2027-01-03 16:09:14.781', '2027-01-03 16:07:02.284');
INSERT INTO public.replication_steps VALUES (12, 9, 'lab', 'CLASS_BASE', 'QEMU', 'DONE', 407, 'pve1', '1cbbbebc56f34b2d', 407, 'pve1', 'pve2', NULL, 'LOCAL_MIGRATE', 'corrected-replica', 10104, NULL, NULL, NULL, NULL, 'base-copy-li5jzvf30bk7wawuqfkr', NULL, 2, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10100,"last":10199},"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":407}]}],"content":"a72143454dcffdf6"},"prepared":true,"made":"27b058af191409b1 incomplete-10104-corrected-replica","identity":"6c1c7207bfbf81f6","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[],"bytes":67108864},"avoid":[],"result":{"generation":"27b058af191409b1","configDigest":"2a75fd618c8b1d038d990b9ceac9da05617f5bf9"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 67108864, 67108864, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 16:07:04.296', '2027-01-03 16:09:52.98', '2027-01-03 16:09:54.776', '2027-01-03 16:07:04.514');
INSERT INTO public.replication_steps VALUES (14, 12, 'lab', 'CLASS_BASE', 'QEMU', 'MIGRATING', 409, 'pve1', '917dcdec592deb6e', 409, 'pve1', 'pve2', NULL, 'LOCAL_MIGRATE', 'unfinished-replica', 10002, NULL, NULL, NULL, NULL, 'base-copy-hs1tuhcleodfv6qphbln', 'UPID:pve1:000005C2:00060BC9:6B3A7385:qmigrate:10002:hub@pve!hub:', 1, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":409},{"node":"pve3"}]}],"content":"a72143454dcffdf6"},"prepared":true,"made":"14ddab4cc5428e44 incomplete-10002-unfinished-replica","identity":"c6f82ab7d27d89a5","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[],"bytes":67108864},"avoid":[]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 67108864, 33554432, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 16:07:07.537', '2027-01-03 16:12:52.98', NULL, '2027-01-03 16:07:07.679');
INSERT INTO public.replication_steps VALUES (13, 10, 'lab', 'CLASS_BASE', 'QEMU', 'DONE', 408, 'pve1', '664a41c7e23cf650', 408, 'pve1', 'pve2', NULL, 'LOCAL_MIGRATE', 'tampered-replica', 10105, NULL, NULL, NULL, NULL, 'base-copy-0ypc5en5rfeivqjce93m', NULL, 2, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10100,"last":10199},"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":408}]}],"content":"a72143454dcffdf6"},"prepared":true,"made":"bcc29bbde887d54c incomplete-10105-tampered-replica","identity":"04599f3e7e22c044","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[],"bytes":67108864},"avoid":[],"result":{"generation":"bcc29bbde887d54c","configDigest":"3750315ce1501401f259b9825d06255bc8d67d05"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 67108864, 67108864, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 16:07:05.388', '2027-01-03 16:10:11.98', '2027-01-03 16:10:14.57', '2027-01-03 16:07:05.688');
INSERT INTO public.replication_steps VALUES (15, 12, 'lab', 'CLASS_BASE', 'QEMU', 'PLANNED', 409, 'pve1', '917dcdec592deb6e', NULL, NULL, 'pve3', NULL, 'LOCAL_MIGRATE', 'unfinished-replica', NULL, NULL, NULL, NULL, NULL, 'base-copy-sca58e3anlzabxi3215f', NULL, 1, NULL, '{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["pve1/data","pve3/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve3/data"],"holders":[{"node":"pve1","vmid":409},{"node":"pve2"}]}],"content":"a72143454dcffdf6"}}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 67108864, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 16:07:07.537', NULL, NULL, '2027-01-03 16:07:07.537');


INSERT INTO public.servers VALUES ('vm/8282/3fl6t2jm8wlzhtzhg4ai/f5f4690ed2ca', '["lab"]', '[]', '2027-01-03 16:06:50.98', '2027-01-03 16:13:15.98');


INSERT INTO public.storages VALUES (1, 'lab', 'pve1', 'data', 'zfspool', false, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (2, 'lab', 'pve1', 'local', 'dir', false, 'import,iso', true, true);
INSERT INTO public.storages VALUES (3, 'lab', 'pve2', 'data', 'zfspool', false, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (4, 'lab', 'pve2', 'local', 'dir', false, 'import,iso', true, true);
INSERT INTO public.storages VALUES (5, 'lab', 'pve3', 'data', 'zfspool', false, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (6, 'lab', 'pve3', 'local', 'dir', false, 'import,iso', true, true);


INSERT INTO public.template_changes VALUES (1, '2027-01-03 16:06:50.98', 'DISCOVERED', 1, 'lab', 300, 'ubuntu', 'pve1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (2, '2027-01-03 16:06:50.98', 'DISCOVERED', 2, 'lab', 301, 'alpine', 'pve1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (3, '2027-01-03 16:06:52.771', 'REPLICATED', 3, 'lab', 90000, 'ubuntu-replica', 'pve2', NULL, 1, NULL);
INSERT INTO public.template_changes VALUES (4, '2027-01-03 16:06:55.451', 'REPLICATED', 4, 'lab', 90001, 'ubuntu-replica', 'pve3', NULL, 1, NULL);
INSERT INTO public.template_changes VALUES (5, '2027-01-03 16:07:10.98', 'DISCOVERED', 5, 'lab', 401, 'autostart', 'pve1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (6, '2027-01-03 16:07:10.98', 'REGISTERED', 5, 'lab', 401, 'autostart', 'pve1', NULL, NULL, 'base of class 1');
INSERT INTO public.template_changes VALUES (7, '2027-01-03 16:07:12.817', 'REPLICATED', 6, 'lab', 10000, 'autostart-replica', 'pve2', NULL, 2, 'class base');
INSERT INTO public.template_changes VALUES (8, '2027-01-03 16:07:15.439', 'REPLICATED', 7, 'lab', 10001, 'autostart-replica', 'pve3', NULL, 2, 'class base');
INSERT INTO public.template_changes VALUES (9, '2027-01-03 16:07:30.98', 'DISCOVERED', 8, 'lab', 402, 'iso', 'pve1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (10, '2027-01-03 16:07:30.98', 'REGISTERED', 8, 'lab', 402, 'iso', 'pve1', NULL, NULL, 'base of class 2');
INSERT INTO public.template_changes VALUES (11, '2027-01-03 16:07:35.513', 'REPLICATED', 9, 'lab', 10100, 'iso-replica', 'pve2', NULL, 3, 'class base');
INSERT INTO public.template_changes VALUES (12, '2027-01-03 16:07:50.98', 'DISCOVERED', 10, 'lab', 410, 'bootdisk', 'pve1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (13, '2027-01-03 16:07:50.98', 'REGISTERED', 10, 'lab', 410, 'bootdisk', 'pve1', NULL, NULL, 'base of class 2');
INSERT INTO public.template_changes VALUES (14, '2027-01-03 16:07:54.842', 'REPLICATED', 11, 'lab', 10101, 'bootdisk-replica', 'pve2', NULL, 4, 'class base');
INSERT INTO public.template_changes VALUES (15, '2027-01-03 16:08:10.98', 'DISCOVERED', 12, 'lab', 403, 'password', 'pve1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (16, '2027-01-03 16:08:10.98', 'REGISTERED', 12, 'lab', 403, 'password', 'pve1', NULL, NULL, 'base of class 2');
INSERT INTO public.template_changes VALUES (17, '2027-01-03 16:08:13.615', 'REPLICATED', 13, 'lab', 10102, 'password-replica', 'pve2', NULL, 5, 'class base');
INSERT INTO public.template_changes VALUES (18, '2027-01-03 16:08:30.98', 'DISCOVERED', 14, 'lab', 404, 'container', 'pve1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (19, '2027-01-03 16:08:30.98', 'REGISTERED', 14, 'lab', 404, 'container', 'pve1', NULL, NULL, 'base of class 2');
INSERT INTO public.template_changes VALUES (20, '2027-01-03 16:08:34.544', 'REPLICATED', 15, 'lab', 10103, 'container-replica', 'pve2', NULL, 6, 'class base');
INSERT INTO public.template_changes VALUES (21, '2027-01-03 16:08:50.98', 'DISCOVERED', 16, 'lab', 405, 'single', 'pve1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (22, '2027-01-03 16:08:50.98', 'REGISTERED', 16, 'lab', 405, 'single', 'pve1', NULL, NULL, 'base of class 2');
INSERT INTO public.template_changes VALUES (23, '2027-01-03 16:09:10.98', 'DISCOVERED', 17, 'lab', 406, 'ended', 'pve1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (24, '2027-01-03 16:09:10.98', 'REGISTERED', 17, 'lab', 406, 'ended', 'pve1', NULL, NULL, 'base of class 3');
INSERT INTO public.template_changes VALUES (25, '2027-01-03 16:09:14.781', 'REPLICATED', 18, 'lab', 10200, 'ended-replica', 'pve2', NULL, 7, 'class base');
INSERT INTO public.template_changes VALUES (26, '2027-01-03 16:09:17.328', 'REPLICATED', NULL, 'lab', 10201, 'ended-replica', 'pve3', NULL, 7, 'class base');
INSERT INTO public.template_changes VALUES (27, '2027-01-03 16:09:35.267', 'REMOVED', NULL, 'lab', 10201, 'ended-replica', 'pve3', NULL, 8, NULL);
INSERT INTO public.template_changes VALUES (28, '2027-01-03 16:09:50.98', 'DISCOVERED', 20, 'lab', 407, 'corrected', 'pve1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (29, '2027-01-03 16:09:50.98', 'REGISTERED', 20, 'lab', 407, 'corrected', 'pve1', NULL, NULL, 'base of class 2');
INSERT INTO public.template_changes VALUES (30, '2027-01-03 16:09:54.776', 'REPLICATED', 21, 'lab', 10104, 'corrected-replica', 'pve2', NULL, 9, 'class base');
INSERT INTO public.template_changes VALUES (31, '2027-01-03 16:10:10.98', 'DISCOVERED', 22, 'lab', 408, 'tampered', 'pve1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (32, '2027-01-03 16:10:10.98', 'REGISTERED', 22, 'lab', 408, 'tampered', 'pve1', NULL, NULL, 'base of class 2');
INSERT INTO public.template_changes VALUES (33, '2027-01-03 16:10:14.57', 'REPLICATED', 23, 'lab', 10105, 'tampered-replica', 'pve2', NULL, 10, 'class base');
INSERT INTO public.template_changes VALUES (34, '2027-01-03 16:12:50.98', 'DISCOVERED', 24, 'lab', 409, 'unfinished', 'pve1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (35, '2027-01-03 16:12:50.98', 'REGISTERED', 24, 'lab', 409, 'unfinished', 'pve1', NULL, NULL, 'base of class 1');


INSERT INTO public.templates VALUES (1, 'ubuntu', 300, '127.0.1.1', 'pve1', false, NULL, NULL, '2027-01-03 16:12:50.98', false, NULL, 'lab', 'QEMU', 'PRESENT', '2027-01-03 16:06:50.98', '2027-01-03 16:06:52.423', '2027-01-03 16:06:50.98', NULL, NULL, DEFAULT, NULL, '62c8840d3e2ab175ee19ec54cd6362a7d8aa7419', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, '019240f8218a099c', 'f61842145b986268', 'e10e36b637cfca20', '019240f8218a099c', 'UNKNOWN', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"019240f8218a099c","disks":[{"drive":"scsi0","volume":"data:base-300-disk-0","size":67108864}],"readAt":1798992410980,"moves":[]}');
INSERT INTO public.templates VALUES (2, 'alpine', 301, '127.0.1.1', 'pve1', false, NULL, NULL, '2027-01-03 16:12:50.98', false, NULL, 'lab', 'LXC', 'PRESENT', '2027-01-03 16:06:50.98', '2027-01-03 16:06:52.423', '2027-01-03 16:06:50.98', NULL, NULL, DEFAULT, NULL, 'b45fc7053c2666cb5e099725fd9cd35c544631e6', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, '6c1579354e773e47', 'a3fab10fd00659a5', '7a14c65b9530e672', '6c1579354e773e47', 'UNKNOWN', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"6c1579354e773e47","disks":[{"drive":"rootfs","volume":"data:base-301-disk-0","size":67108864}],"readAt":1798992410980,"moves":[]}');
INSERT INTO public.templates VALUES (11, 'bootdisk-replica', 10101, '127.0.1.1', 'pve2', true, 410, 'pve1', '2027-01-03 16:12:50.98', true, 2, 'lab', 'QEMU', 'PRESENT', '2027-01-03 16:06:58.236', '2027-01-03 16:06:58.456', '2027-01-03 16:07:54.842', NULL, NULL, DEFAULT, NULL, 'c9c416c292e2e9ed01b18b9ae8fda89ef0f78a76', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, '1b71955b1434b124', '136f575d7e01fcd6', 'af36c6ad68cc5806', '019240f8218a099c', NULL, NULL, NULL, NULL, NULL, 'a963c413b8cd1cff', NULL, NULL, '2027-01-03 16:07:52.98', NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, true, '{"generation":"1b71955b1434b124","disks":[{"drive":"scsi0","volume":"data:base-10101-disk-0","size":67108864}],"readAt":1798992485980,"moves":[]}');
INSERT INTO public.templates VALUES (3, 'ubuntu-replica', 90000, '127.0.1.1', 'pve2', true, 300, 'pve1', '2027-01-03 16:12:50.98', false, NULL, 'lab', 'QEMU', 'PRESENT', '2027-01-03 16:06:53.544', '2027-01-03 16:06:53.852', '2027-01-03 16:06:52.771', NULL, NULL, DEFAULT, NULL, '4cb901783c66094f1044ed057ee8cd21f2701185', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, '6460aca8b55a6c89', 'd696f45effb0dc62', '0caf677de262cadc', '019240f8218a099c', NULL, NULL, NULL, NULL, NULL, '019240f8218a099c', NULL, NULL, '2027-01-03 16:06:50.98', NULL, false, false, 'VERIFIED', NULL, NULL, 'a72143454dcffdf6', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"6460aca8b55a6c89","disks":[{"drive":"scsi0","volume":"data:base-90000-disk-0","size":67108864}],"readAt":1798992415451,"moves":[]}');
INSERT INTO public.templates VALUES (14, 'container', 404, '127.0.1.1', 'pve1', true, 301, 'pve1', '2027-01-03 16:12:50.98', true, 2, 'lab', 'LXC', 'PRESENT', '2027-01-03 16:08:30.98', '2027-01-03 16:06:59.97', '2027-01-03 16:08:30.98', NULL, NULL, DEFAULT, NULL, '3ec0b2dc7e631fac01f7fcdf25fe39d941d3e2c3', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, '61628f67ee316f57', 'a0265d364d094097', 'f2b427e886f97c87', '6c1579354e773e47', 'CONVERTED', NULL, NULL, NULL, NULL, '6c1579354e773e47', NULL, NULL, NULL, NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"61628f67ee316f57","disks":[{"drive":"rootfs","volume":"data:base-404-disk-0","size":67108864}],"readAt":1798992510980,"moves":[]}');
INSERT INTO public.templates VALUES (9, 'iso-replica', 10100, '127.0.1.1', 'pve2', true, 402, 'pve1', '2027-01-03 16:12:50.98', true, 2, 'lab', 'QEMU', 'PRESENT', '2027-01-03 16:06:56.756', '2027-01-03 16:06:56.94', '2027-01-03 16:07:35.513', NULL, NULL, DEFAULT, NULL, 'c89228173f9c0ec20219cb598f6879a743666039', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, '2c51a9e8e9ec1387', 'da45f8ff1de90bba', 'b8eac45e8bb718e1', '019240f8218a099c', NULL, NULL, NULL, NULL, NULL, 'f1f302e0c24e0013', NULL, NULL, '2027-01-03 16:07:32.98', NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, true, '{"generation":"2c51a9e8e9ec1387","disks":[{"drive":"scsi0","volume":"data:base-10100-disk-0","size":67108864}],"readAt":1798992455980,"moves":[]}');
INSERT INTO public.templates VALUES (6, 'autostart-replica', 10000, '127.0.1.1', 'pve2', true, 401, 'pve1', '2027-01-03 16:12:50.98', true, 1, 'lab', 'QEMU', 'PRESENT', '2027-01-03 16:06:55.362', '2027-01-03 16:06:55.782', '2027-01-03 16:07:12.817', NULL, NULL, DEFAULT, NULL, 'ef63cb4e2578236a4b92f53c0744f925f512566e', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, 'fa46307aabaff0d8', '6d9cd3f8f2491408', 'c0573aae5a5b4cd4', '019240f8218a099c', NULL, NULL, NULL, NULL, NULL, '9db6fe9be9e3f001', NULL, NULL, '2027-01-03 16:07:10.98', NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, true, '{"generation":"fa46307aabaff0d8","disks":[{"drive":"scsi0","volume":"data:base-10000-disk-0","size":67108864}],"readAt":1798992440980,"moves":[]}');
INSERT INTO public.templates VALUES (4, 'ubuntu-replica', 90001, '127.0.1.1', 'pve3', true, 300, 'pve1', '2027-01-03 16:12:50.98', false, NULL, 'lab', 'QEMU', 'PRESENT', '2027-01-03 16:06:53.766', '2027-01-03 16:06:53.855', '2027-01-03 16:06:55.451', NULL, NULL, DEFAULT, NULL, 'd52c1e1747cb12f15837e659fc4bf2dcfc1dfe95', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, '34c44e7eb8650a50', '2c71ce4af87ff1f5', '647331fcce4b5a43', '019240f8218a099c', NULL, NULL, NULL, NULL, NULL, '019240f8218a099c', NULL, NULL, '2027-01-03 16:06:52.771', NULL, false, false, 'VERIFIED', NULL, NULL, 'a72143454dcffdf6', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"34c44e7eb8650a50","disks":[{"drive":"scsi0","volume":"data:base-90001-disk-0","size":67108864}],"readAt":1798992415451,"moves":[]}');
INSERT INTO public.templates VALUES (7, 'autostart-replica', 10001, '127.0.1.1', 'pve3', true, 401, 'pve1', '2027-01-03 16:12:50.98', true, 1, 'lab', 'QEMU', 'PRESENT', '2027-01-03 16:06:55.576', '2027-01-03 16:06:55.784', '2027-01-03 16:07:15.439', NULL, NULL, DEFAULT, NULL, '01ca28ff35c5cf8341f19fe5ce4e5ac124432814', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, 'f8a5a80940d6c0a5', 'd277b7565f23438b', 'dcc438b59f705e9f', '019240f8218a099c', NULL, NULL, NULL, NULL, NULL, '9db6fe9be9e3f001', NULL, NULL, '2027-01-03 16:07:12.817', NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, true, '{"generation":"f8a5a80940d6c0a5","disks":[{"drive":"scsi0","volume":"data:base-10001-disk-0","size":67108864}],"readAt":1798992440980,"moves":[]}');
INSERT INTO public.templates VALUES (10, 'bootdisk', 410, '127.0.1.1', 'pve1', true, 300, 'pve1', '2027-01-03 16:12:50.98', true, 2, 'lab', 'QEMU', 'PRESENT', '2027-01-03 16:07:50.98', '2027-01-03 16:06:57.543', '2027-01-03 16:07:50.98', NULL, NULL, DEFAULT, NULL, 'e46321b40d277c16d946fb50e6bb27503654cd8d', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data,local', false, true, 'a963c413b8cd1cff', 'a79d006f686b2167', 'd5baad9b5147dd55', '019240f8218a099c', 'CONVERTED', NULL, NULL, NULL, NULL, '019240f8218a099c', NULL, NULL, NULL, NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"a963c413b8cd1cff","disks":[{"drive":"scsi0","volume":"data:base-410-disk-0","size":67108864}],"readAt":1798992470980,"moves":[]}');
INSERT INTO public.templates VALUES (5, 'autostart', 401, '127.0.1.1', 'pve1', true, 300, 'pve1', '2027-01-03 16:12:50.98', true, 1, 'lab', 'QEMU', 'PRESENT', '2027-01-03 16:07:10.98', '2027-01-03 16:06:54.658', '2027-01-03 16:07:10.98', NULL, NULL, DEFAULT, NULL, 'cdde73c39dbd8826755852536f6ce4d9656c8fce', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, '9db6fe9be9e3f001', '636421932e93f417', '5ba457a20332848a', '019240f8218a099c', 'CONVERTED', NULL, NULL, NULL, NULL, '019240f8218a099c', NULL, NULL, NULL, NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"9db6fe9be9e3f001","disks":[{"drive":"scsi0","volume":"data:base-401-disk-0","size":67108864}],"readAt":1798992430980,"moves":[]}');
INSERT INTO public.templates VALUES (15, 'container-replica', 10103, '127.0.1.1', 'pve2', true, 404, 'pve1', '2027-01-03 16:12:50.98', true, 2, 'lab', 'LXC', 'PRESENT', '2027-01-03 16:07:00.48', '2027-01-03 16:07:00.784', '2027-01-03 16:08:34.544', NULL, NULL, DEFAULT, NULL, 'eaeb2070d46d7744f8f0a9b28826480f84290bc0', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, '5e391e198c02923f', '33dcbfd0737321b8', 'b2d23ee68ae89a79', '6c1579354e773e47', NULL, NULL, NULL, NULL, NULL, '61628f67ee316f57', NULL, NULL, '2027-01-03 16:08:30.98', NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, true, '{"generation":"5e391e198c02923f","disks":[{"drive":"rootfs","volume":"data:basevol-10103-disk-0","size":67108864}],"readAt":1798992530980,"moves":[]}');
INSERT INTO public.templates VALUES (16, 'single', 405, '127.0.1.1', 'pve1', true, 300, 'pve1', '2027-01-03 16:12:50.98', true, 2, 'lab', 'QEMU', 'PRESENT', '2027-01-03 16:08:50.98', '2027-01-03 16:07:00.935', '2027-01-03 16:08:50.98', NULL, NULL, DEFAULT, NULL, '7108a3a5a57001145b8a9f64f5616b639a1f831c', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, '57949ebf9a9b339b', 'fcad690810daca1a', 'eaf0261294f6d2f3', '019240f8218a099c', 'CONVERTED', NULL, NULL, NULL, NULL, '019240f8218a099c', NULL, NULL, NULL, NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"57949ebf9a9b339b","disks":[{"drive":"scsi0","volume":"data:base-405-disk-0","size":67108864}],"readAt":1798992530980,"moves":[]}');
INSERT INTO public.templates VALUES (18, 'ended-replica', 10200, '127.0.1.1', 'pve2', true, 406, 'pve1', '2027-01-03 16:12:50.98', true, 3, 'lab', 'QEMU', 'PRESENT', '2027-01-03 16:07:02.303', '2027-01-03 16:07:03.083', '2027-01-03 16:09:14.781', NULL, NULL, DEFAULT, NULL, 'e6e3cbdf2fa98dca0f2b4126ef1177b380b1c822', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, '3a821283037afa2a', '2aeeb6485a2967bb', '3293fdd40ddbdec1', '019240f8218a099c', NULL, NULL, NULL, NULL, NULL, '5818429fcb5d469d', NULL, NULL, '2027-01-03 16:09:12.98', NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, true, '{"generation":"3a821283037afa2a","disks":[{"drive":"scsi0","volume":"data:base-10200-disk-0","size":67108864}],"readAt":1798992572980,"moves":[]}');
INSERT INTO public.templates VALUES (17, 'ended', 406, '127.0.1.1', 'pve1', true, 300, 'pve1', '2027-01-03 16:12:50.98', true, 3, 'lab', 'QEMU', 'PRESENT', '2027-01-03 16:09:10.98', '2027-01-03 16:07:01.536', '2027-01-03 16:09:10.98', NULL, NULL, DEFAULT, NULL, '6ec204c63ac88e5b15f3b9e72fb0552a10521ea3', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, '5818429fcb5d469d', 'dd872f2971273805', 'aff71c3aa9aea26f', '019240f8218a099c', 'CONVERTED', NULL, NULL, NULL, NULL, '019240f8218a099c', NULL, NULL, NULL, NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"5818429fcb5d469d","disks":[{"drive":"scsi0","volume":"data:base-406-disk-0","size":67108864}],"readAt":1798992550980,"moves":[]}');
INSERT INTO public.templates VALUES (23, 'tampered-replica', 10105, '127.0.1.1', 'pve2', true, 408, 'pve1', '2027-01-03 16:12:50.98', true, 2, 'lab', 'QEMU', 'PRESENT', '2027-01-03 16:07:05.702', '2027-01-03 16:07:06.124', '2027-01-03 16:10:14.57', NULL, NULL, DEFAULT, NULL, '31f95606b2517092a653043543e830d2d9fed6ec', NULL, 2147483648, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, 'bcc29bbde887d54c', '84158fecd125fe1e', '04599f3e7e22c044', '019240f8218a099c', NULL, NULL, NULL, NULL, NULL, '664a41c7e23cf650', NULL, NULL, '2027-01-03 16:10:11.98', NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, true, '{"generation":"bcc29bbde887d54c","disks":[{"drive":"scsi0","volume":"data:base-10105-disk-0","size":67108864}],"readAt":1798992665980,"moves":[]}');
INSERT INTO public.templates VALUES (20, 'corrected', 407, '127.0.1.1', 'pve1', true, 300, 'pve1', '2027-01-03 16:12:50.98', true, 2, 'lab', 'QEMU', 'PRESENT', '2027-01-03 16:09:50.98', '2027-01-03 16:07:06.122', '2027-01-03 16:09:50.98', NULL, NULL, DEFAULT, NULL, 'e615b19164f9f3897a5db4b3c619a9fafd154362', NULL, 2147483648, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, '1cbbbebc56f34b2d', 'e07e4b871834367d', '298831eb4c016c41', '019240f8218a099c', 'CONVERTED', NULL, NULL, NULL, NULL, '019240f8218a099c', NULL, NULL, NULL, NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"1cbbbebc56f34b2d","disks":[{"drive":"scsi0","volume":"data:base-407-disk-0","size":67108864}],"readAt":1798992665980,"moves":[]}');
INSERT INTO public.templates VALUES (8, 'iso', 402, '127.0.1.1', 'pve1', true, 300, 'pve1', '2027-01-03 16:12:50.98', true, 2, 'lab', 'QEMU', 'PRESENT', '2027-01-03 16:07:30.98', '2027-01-03 16:06:56.262', '2027-01-03 16:07:30.98', NULL, NULL, DEFAULT, NULL, 'c8b703eef3552536e50d5e854a8a324298bb01cf', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data,local', false, true, 'f1f302e0c24e0013', '9d437dbc744222ff', '30a43bd63115b096', '019240f8218a099c', 'CONVERTED', NULL, NULL, NULL, NULL, '019240f8218a099c', NULL, NULL, NULL, NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"f1f302e0c24e0013","disks":[{"drive":"scsi0","volume":"data:base-402-disk-0","size":67108864}],"readAt":1798992450980,"moves":[]}');
INSERT INTO public.templates VALUES (21, 'corrected-replica', 10104, '127.0.1.1', 'pve2', true, 407, 'pve1', '2027-01-03 16:12:50.98', true, 2, 'lab', 'QEMU', 'PRESENT', '2027-01-03 16:07:04.518', '2027-01-03 16:07:04.727', '2027-01-03 16:09:54.776', NULL, NULL, DEFAULT, NULL, '2a75fd618c8b1d038d990b9ceac9da05617f5bf9', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, '27b058af191409b1', '7e7653e4a0a42878', '6c1c7207bfbf81f6', '019240f8218a099c', NULL, NULL, NULL, NULL, NULL, '1cbbbebc56f34b2d', NULL, NULL, '2027-01-03 16:09:52.98', NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, true, '{"generation":"27b058af191409b1","disks":[{"drive":"scsi0","volume":"data:base-10104-disk-0","size":67108864}],"readAt":1798992605980,"moves":[]}');
INSERT INTO public.templates VALUES (22, 'tampered', 408, '127.0.1.1', 'pve1', true, 300, 'pve1', '2027-01-03 16:12:50.98', true, 2, 'lab', 'QEMU', 'PRESENT', '2027-01-03 16:10:10.98', '2027-01-03 16:07:05.085', '2027-01-03 16:10:10.98', NULL, NULL, DEFAULT, NULL, '5ee1f2e263a1e000936fd8a4c19bf6205f7dd6eb', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, '664a41c7e23cf650', 'aa1e03c8437d2dab', 'afe93fd967bb7e40', '019240f8218a099c', 'CONVERTED', NULL, NULL, NULL, NULL, '019240f8218a099c', NULL, NULL, NULL, NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"664a41c7e23cf650","disks":[{"drive":"scsi0","volume":"data:base-408-disk-0","size":67108864}],"readAt":1798992610980,"moves":[]}');
INSERT INTO public.templates VALUES (12, 'password', 403, '127.0.1.1', 'pve1', true, 300, 'pve1', '2027-01-03 16:12:50.98', true, 2, 'lab', 'QEMU', 'PRESENT', '2027-01-03 16:08:10.98', '2027-01-03 16:06:59.035', '2027-01-03 16:08:10.98', NULL, NULL, DEFAULT, NULL, 'be97688074b9c91ecc2def96aace2a8164612000', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, 'b839c52fd85f1eaf', '95c96650a86fdcb4', 'ec223dcaf3dfa7c7', '019240f8218a099c', 'CONVERTED', NULL, NULL, NULL, NULL, '019240f8218a099c', NULL, NULL, NULL, NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, '439c05ca1cdc826f', NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"b839c52fd85f1eaf","disks":[{"drive":"scsi0","volume":"data:base-403-disk-0","size":67108864}],"cloudinit":"data:vm-403-cloudinit","readAt":1798992490980,"moves":[]}');
INSERT INTO public.templates VALUES (13, 'password-replica', 10102, '127.0.1.1', 'pve2', true, 403, 'pve1', '2027-01-03 16:12:50.98', true, 2, 'lab', 'QEMU', 'PRESENT', '2027-01-03 16:06:59.492', '2027-01-03 16:06:59.764', '2027-01-03 16:08:13.615', NULL, NULL, DEFAULT, NULL, '90c6bcd2c63dddd2fbfd20daf6b01126ead3305d', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, 'ee6672cec78a36b0', 'c18f6fedddb54c9c', 'f4ade3a35873e309', '019240f8218a099c', NULL, NULL, NULL, NULL, NULL, 'b839c52fd85f1eaf', NULL, NULL, '2027-01-03 16:08:10.98', NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, 'a1d20c008a25ff84', NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, true, '{"generation":"ee6672cec78a36b0","disks":[{"drive":"scsi0","volume":"data:base-10102-disk-0","size":67108864}],"cloudinit":"data:vm-10102-cloudinit","readAt":1798992510980,"moves":[]}');
INSERT INTO public.templates VALUES (24, 'unfinished', 409, '127.0.1.1', 'pve1', true, 300, 'pve1', '2027-01-03 16:12:50.98', true, 1, 'lab', 'QEMU', 'PRESENT', '2027-01-03 16:12:50.98', '2027-01-03 16:07:07.279', '2027-01-03 16:12:50.98', NULL, NULL, DEFAULT, NULL, '3c5d56dd4f134a5720f86c2ca32f999ece18fc27', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, '917dcdec592deb6e', '294301d8e0cef026', 'e73e14446e2b5b8b', '019240f8218a099c', 'CONVERTED', NULL, NULL, NULL, NULL, '019240f8218a099c', NULL, NULL, NULL, NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"917dcdec592deb6e","disks":[{"drive":"scsi0","volume":"data:base-409-disk-0","size":67108864}],"readAt":1798992770980,"moves":[]}');


SELECT pg_catalog.setval('public.api_tokens_id_seq', 1, false);


SELECT pg_catalog.setval('public.audit_events_id_seq', 15, true);


SELECT pg_catalog.setval('public.channel_moves_id_seq', 1, false);


SELECT pg_catalog.setval('public.class_machines_id_seq', 1, false);


SELECT pg_catalog.setval('public.classes_id_seq', 3, true);


SELECT pg_catalog.setval('public.families_id_seq', 1, false);


SELECT pg_catalog.setval('public.family_channels_id_seq', 1, false);


SELECT pg_catalog.setval('public.family_versions_id_seq', 1, false);


SELECT pg_catalog.setval('public.hub_events_id_seq', 11, true);


SELECT pg_catalog.setval('public.image_builds_id_seq', 1, false);


SELECT pg_catalog.setval('public.leftover_guests_id_seq', 1, true);


SELECT pg_catalog.setval('public.nodes_id_seq', 3, true);


SELECT pg_catalog.setval('public.plan_blockers_id_seq', 1, false);


SELECT pg_catalog.setval('public.replication_runs_id_seq', 12, true);


SELECT pg_catalog.setval('public.replication_steps_id_seq', 15, true);


SELECT pg_catalog.setval('public.storages_id_seq', 6, true);


SELECT pg_catalog.setval('public.template_changes_id_seq', 35, true);


SELECT pg_catalog.setval('public.templates_id_seq', 24, true);


SELECT pg_catalog.setval('public.webhook_deliveries_id_seq', 1, false);


SELECT pg_catalog.setval('public.webhooks_id_seq', 1, false);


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


