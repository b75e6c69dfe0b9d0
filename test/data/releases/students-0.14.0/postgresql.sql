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


CREATE FUNCTION public.noted_classes_class() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = 'DELETE' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES ('Class', written."id", written."cluster_id", pg_current_xact_id())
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


CREATE FUNCTION public.noted_replication_runs_runstate() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = 'DELETE' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES ('RunState', written."id", written."cluster_id", pg_current_xact_id())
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


CREATE FUNCTION public.noted_replication_steps_stepstate() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = 'DELETE' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES ('StepState', written."id", written."cluster_id", pg_current_xact_id())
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
    CREATE OR REPLACE TRIGGER "noted_templates_template_update" AFTER UPDATE ON "templates" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."proxmox_vmid" IS DISTINCT FROM NEW."proxmox_vmid" OR OLD."cluster_ip" IS DISTINCT FROM NEW."cluster_ip" OR OLD."node" IS DISTINCT FROM NEW."node" OR OLD."is_replica" IS DISTINCT FROM NEW."is_replica" OR OLD."source_vmid" IS DISTINCT FROM NEW."source_vmid" OR OLD."source_node" IS DISTINCT FROM NEW."source_node" OR OLD."is_class_template" IS DISTINCT FROM NEW."is_class_template" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."state" IS DISTINCT FROM NEW."state" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."discovered_at" IS DISTINCT FROM NEW."discovered_at" OR OLD."missing_since" IS DISTINCT FROM NEW."missing_since" OR OLD."assigned_name" IS DISTINCT FROM NEW."assigned_name" OR OLD."proxmox_name" IS DISTINCT FROM NEW."proxmox_name" OR OLD."version_id" IS DISTINCT FROM NEW."version_id" OR OLD."config_digest" IS DISTINCT FROM NEW."config_digest" OR OLD."cores" IS DISTINCT FROM NEW."cores" OR OLD."memory_bytes" IS DISTINCT FROM NEW."memory_bytes" OR OLD."os_type" IS DISTINCT FROM NEW."os_type" OR OLD."boot_cd_drive" IS DISTINCT FROM NEW."boot_cd_drive" OR OLD."boot_iso" IS DISTINCT FROM NEW."boot_iso" OR OLD."tags" IS DISTINCT FROM NEW."tags" OR OLD."pool" IS DISTINCT FROM NEW."pool" OR OLD."data_disks" IS DISTINCT FROM NEW."data_disks" OR OLD."disk_bytes" IS DISTINCT FROM NEW."disk_bytes" OR OLD."storage_names" IS DISTINCT FROM NEW."storage_names" OR OLD."clone_storage_names" IS DISTINCT FROM NEW."clone_storage_names" OR OLD."on_shared_storage" IS DISTINCT FROM NEW."on_shared_storage" OR OLD."linked_clones" IS DISTINCT FROM NEW."linked_clones" OR OLD."generation" IS DISTINCT FROM NEW."generation" OR OLD."machine_id" IS DISTINCT FROM NEW."machine_id" OR OLD."identity" IS DISTINCT FROM NEW."identity" OR OLD."build_id" IS DISTINCT FROM NEW."build_id" OR OLD."history" IS DISTINCT FROM NEW."history" OR OLD."built_at" IS DISTINCT FROM NEW."built_at" OR OLD."disk_created_at" IS DISTINCT FROM NEW."disk_created_at" OR OLD."reopened_at" IS DISTINCT FROM NEW."reopened_at" OR OLD."source_cluster_id" IS DISTINCT FROM NEW."source_cluster_id" OR OLD."source_generation" IS DISTINCT FROM NEW."source_generation" OR OLD."source_profile" IS DISTINCT FROM NEW."source_profile" OR OLD."previous_profile" IS DISTINCT FROM NEW."previous_profile" OR OLD."copied_at" IS DISTINCT FROM NEW."copied_at" OR OLD."orphaned_at" IS DISTINCT FROM NEW."orphaned_at" OR OLD."may_be_newer" IS DISTINCT FROM NEW."may_be_newer" OR OLD."has_lost_marker" IS DISTINCT FROM NEW."has_lost_marker" OR OLD."integrity" IS DISTINCT FROM NEW."integrity" OR OLD."integrity_code" IS DISTINCT FROM NEW."integrity_code" OR OLD."integrity_detail" IS DISTINCT FROM NEW."integrity_detail" OR OLD."settings_baseline" IS DISTINCT FROM NEW."settings_baseline" OR OLD."edit_decision" IS DISTINCT FROM NEW."edit_decision" OR OLD."original_baseline" IS DISTINCT FROM NEW."original_baseline" OR OLD."compared_settings" IS DISTINCT FROM NEW."compared_settings" OR OLD."visible_digest" IS DISTINCT FROM NEW."visible_digest" OR OLD."password_changed_at" IS DISTINCT FROM NEW."password_changed_at" OR OLD."current_since" IS DISTINCT FROM NEW."current_since" OR OLD."replaced_at" IS DISTINCT FROM NEW."replaced_at" OR OLD."kept_until" IS DISTINCT FROM NEW."kept_until" OR OLD."previous_lost_at" IS DISTINCT FROM NEW."previous_lost_at" OR OLD."imported" IS DISTINCT FROM NEW."imported" OR OLD."original_template_id" IS DISTINCT FROM NEW."original_template_id" OR OLD."created_by" IS DISTINCT FROM NEW."created_by" OR OLD."is_base_copy" IS DISTINCT FROM NEW."is_base_copy" OR OLD."disk_record" IS DISTINCT FROM NEW."disk_record" OR OLD."replicate" IS DISTINCT FROM NEW."replicate") EXECUTE FUNCTION "noted_templates_template"();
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
CREATE OR REPLACE FUNCTION "noted_replication_runs_runstate"() RETURNS trigger LANGUAGE plpgsql AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = ''DELETE'' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES (''RunState'', written."id", written."cluster_id", pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;
    CREATE OR REPLACE TRIGGER "noted_replication_runs_runstate_rows" AFTER INSERT OR DELETE ON "replication_runs" FOR EACH ROW  EXECUTE FUNCTION "noted_replication_runs_runstate"();
    CREATE OR REPLACE TRIGGER "noted_replication_runs_runstate_update" AFTER UPDATE ON "replication_runs" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."trigger" IS DISTINCT FROM NEW."trigger" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."outcome" IS DISTINCT FROM NEW."outcome" OR OLD."request" IS DISTINCT FROM NEW."request" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."family" IS DISTINCT FROM NEW."family" OR OLD."idempotency_key" IS DISTINCT FROM NEW."idempotency_key" OR OLD."steps_total" IS DISTINCT FROM NEW."steps_total" OR OLD."steps_done" IS DISTINCT FROM NEW."steps_done" OR OLD."steps_failed" IS DISTINCT FROM NEW."steps_failed" OR OLD."bytes_total" IS DISTINCT FROM NEW."bytes_total" OR OLD."requeued_at" IS DISTINCT FROM NEW."requeued_at" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."cancel_requested_at" IS DISTINCT FROM NEW."cancel_requested_at" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."started_at" IS DISTINCT FROM NEW."started_at" OR OLD."finished_at" IS DISTINCT FROM NEW."finished_at") EXECUTE FUNCTION "noted_replication_runs_runstate"();
CREATE OR REPLACE FUNCTION "noted_replication_steps_stepstate"() RETURNS trigger LANGUAGE plpgsql AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = ''DELETE'' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES (''StepState'', written."id", written."cluster_id", pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;
    CREATE OR REPLACE TRIGGER "noted_replication_steps_stepstate_rows" AFTER INSERT OR DELETE ON "replication_steps" FOR EACH ROW  EXECUTE FUNCTION "noted_replication_steps_stepstate"();
    CREATE OR REPLACE TRIGGER "noted_replication_steps_stepstate_update" AFTER UPDATE ON "replication_steps" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."run_id" IS DISTINCT FROM NEW."run_id" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."guest_kind" IS DISTINCT FROM NEW."guest_kind" OR OLD."phase" IS DISTINCT FROM NEW."phase" OR OLD."source_vmid" IS DISTINCT FROM NEW."source_vmid" OR OLD."source_node" IS DISTINCT FROM NEW."source_node" OR OLD."source_generation" IS DISTINCT FROM NEW."source_generation" OR OLD."clone_source_vmid" IS DISTINCT FROM NEW."clone_source_vmid" OR OLD."clone_source_node" IS DISTINCT FROM NEW."clone_source_node" OR OLD."target_node" IS DISTINCT FROM NEW."target_node" OR OLD."target_storage" IS DISTINCT FROM NEW."target_storage" OR OLD."method" IS DISTINCT FROM NEW."method" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."vmid" IS DISTINCT FROM NEW."vmid" OR OLD."remote_cluster_id" IS DISTINCT FROM NEW."remote_cluster_id" OR OLD."remote_node" IS DISTINCT FROM NEW."remote_node" OR OLD."remote_vmid" IS DISTINCT FROM NEW."remote_vmid" OR OLD."remote_upid" IS DISTINCT FROM NEW."remote_upid" OR OLD."token" IS DISTINCT FROM NEW."token" OR OLD."upid" IS DISTINCT FROM NEW."upid" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."replaces_vmid" IS DISTINCT FROM NEW."replaces_vmid" OR OLD."parameters" IS DISTINCT FROM NEW."parameters" OR OLD."has_left_volumes" IS DISTINCT FROM NEW."has_left_volumes" OR OLD."has_skipped_volumes" IS DISTINCT FROM NEW."has_skipped_volumes" OR OLD."basis" IS DISTINCT FROM NEW."basis" OR OLD."rejected_at" IS DISTINCT FROM NEW."rejected_at" OR OLD."attempts" IS DISTINCT FROM NEW."attempts" OR OLD."not_before" IS DISTINCT FROM NEW."not_before" OR OLD."waiting_for" IS DISTINCT FROM NEW."waiting_for" OR OLD."bytes_total" IS DISTINCT FROM NEW."bytes_total" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."error_detail" IS DISTINCT FROM NEW."error_detail" OR OLD."error_cause" IS DISTINCT FROM NEW."error_cause" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."started_at" IS DISTINCT FROM NEW."started_at" OR OLD."finished_at" IS DISTINCT FROM NEW."finished_at") EXECUTE FUNCTION "noted_replication_steps_stepstate"();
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
CREATE OR REPLACE FUNCTION "noted_classes_class"() RETURNS trigger LANGUAGE plpgsql AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = ''DELETE'' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES (''Class'', written."id", written."cluster_id", pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;
    CREATE OR REPLACE TRIGGER "noted_classes_class_rows" AFTER INSERT OR DELETE ON "classes" FOR EACH ROW  EXECUTE FUNCTION "noted_classes_class"();
    CREATE OR REPLACE TRIGGER "noted_classes_class_update" AFTER UPDATE ON "classes" FOR EACH ROW WHEN (OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."pool" IS DISTINCT FROM NEW."pool" OR OLD."nodes" IS DISTINCT FROM NEW."nodes" OR OLD."settings" IS DISTINCT FROM NEW."settings" OR OLD."deleted_at" IS DISTINCT FROM NEW."deleted_at") EXECUTE FUNCTION "noted_classes_class"();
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
    expires_at timestamp(3) without time zone NOT NULL,
    is_reload_rejected boolean DEFAULT false NOT NULL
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
    disk_record text COLLATE pg_catalog."C",
    replicate boolean DEFAULT false NOT NULL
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


INSERT INTO public._prisma_migrations VALUES ('e79f5ace-893c-45ef-a824-66d21dbee5b3', '878daec73083d31407b5d1bcf6fda3ec22b6f049b587150e71d7c9363cd40c9e', '2027-01-08 17:09:21.186782', '20270102000000_initial', NULL, NULL, '2027-01-08 17:09:21.186782', 1);
INSERT INTO public._prisma_migrations VALUES ('d03b41fa-a1fe-4dd9-b450-33df623e1c61', '4963d2ba651ec8662f231278ffb96950471cbd25cfb8369465edaf67801bc770', '2027-01-08 17:09:21.186782', '20270102114529_base_copies', NULL, NULL, '2027-01-08 17:09:21.186782', 1);
INSERT INTO public._prisma_migrations VALUES ('a32ae5ec-f93c-4670-b49d-97320cf45655', 'e6114370fce91dd2e5f4786d2e1e7eb996f3989ae0cb1f0f673e7c0f7947393a', '2027-01-08 17:09:21.186782', '20270102114721_class_deleted_at', NULL, NULL, '2027-01-08 17:09:21.186782', 1);
INSERT INTO public._prisma_migrations VALUES ('c5dc7209-fe1f-4bc3-b201-ad8ac8fe20d6', 'c76e5d50730e26b7a8acf5fd04b6889704683982b82e7d869831f73fcfcdc88d', '2027-01-08 17:09:21.186782', '20270102114736_class_replicate_run', NULL, NULL, '2027-01-08 17:09:21.186782', 1);
INSERT INTO public._prisma_migrations VALUES ('7507d2e0-af20-4ec4-9f73-1d7180ed92cd', '27f3cabc544b2852fb452a92a4084ee2b89eae8b3f7802c637a694c819e7e510', '2027-01-08 17:09:21.186782', '20270102121946_disk_record', NULL, NULL, '2027-01-08 17:09:21.186782', 1);
INSERT INTO public._prisma_migrations VALUES ('99672e47-32a0-4387-84c1-7d51ad3dfc25', '1b6aec36762d68237a5d771c17a553c74290eec6c971b8306c7a1628034fb459', '2027-01-08 17:09:21.186782', '20270103021126_refused_tags', NULL, NULL, '2027-01-08 17:09:21.186782', 1);
INSERT INTO public._prisma_migrations VALUES ('eef3a676-f6b5-497c-88bd-1e8a54fc9ce9', 'b6f8c27ed4035751f9557e627d73c433b1c42a7eaa30d4d32580486a813160f3', '2027-01-08 17:09:21.186782', '20270103155445_base_order', NULL, NULL, '2027-01-08 17:09:21.186782', 1);
INSERT INTO public._prisma_migrations VALUES ('1708d531-12a8-45e3-82c9-c9118205fcc3', 'bae34fb0edc0db75201eb2024d0496555d66ed3085852b4f9695c1efbca24978', '2027-01-08 17:09:21.186782', '20270103171000_rejected_reload', NULL, NULL, '2027-01-08 17:09:21.186782', 1);


INSERT INTO public.audit_events VALUES (1, '2027-01-08 17:09:41.06', 'command line', NULL, 'ADMIN', NULL, 'createClass', '{"clusterId":"lab","dryRun":false,"name":"plain","nodes":["pve1","pve2"],"sourceVmid":300,"students":2,"teacherMachine":false}', 'plain, cluster lab', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (2, '2027-01-08 17:09:41.06', 'command line', NULL, 'ADMIN', NULL, 'createClass', '{"clusterId":"lab","dryRun":false,"name":"registered","nodes":["pve1","pve2"],"sourceVmid":300,"students":2,"teacherMachine":false}', 'registered, cluster lab', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (3, '2027-01-08 17:09:41.06', 'command line', NULL, 'ADMIN', NULL, 'createClass', '{"clusterId":"lab","dryRun":false,"name":"mixed","nodes":["pve1","pve2"],"sourceVmid":300,"students":2,"teacherMachine":false}', 'mixed, cluster lab', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (4, '2027-01-08 17:09:41.06', 'command line', NULL, 'ADMIN', NULL, 'createClass', '{"clusterId":"lab","dryRun":false,"name":"uncertain","nodes":["pve1","pve2"],"sourceVmid":300,"students":2,"teacherMachine":false}', 'uncertain, cluster lab', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (5, '2027-01-08 17:09:41.06', 'command line', NULL, 'ADMIN', NULL, 'createClass', '{"clusterId":"lab","dryRun":false,"name":"published","nodes":["pve1","pve2"],"sourceVmid":300,"students":2,"teacherMachine":true}', 'published, cluster lab', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (6, '2027-01-08 17:09:41.06', 'command line', NULL, 'ADMIN', NULL, 'registerClassTemplate', '{"classId":2,"dryRun":false,"replicate":true,"sourceVmid":300,"vmid":402,"writeMarker":false}', 'class 2, VMID 402', false, 'DONE', NULL, 2, 1);
INSERT INTO public.audit_events VALUES (7, '2027-01-08 17:09:56.06', 'command line', NULL, 'ADMIN', NULL, 'registerClassTemplate', '{"classId":3,"dryRun":false,"replicate":false,"sourceVmid":300,"vmid":404,"writeMarker":false}', 'class 3, VMID 404', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (8, '2027-01-08 17:10:11.06', 'command line', NULL, 'ADMIN', NULL, 'registerClassTemplate', '{"classId":4,"dryRun":false,"replicate":true,"sourceVmid":300,"vmid":405,"writeMarker":false}', 'class 4, VMID 405', false, 'DONE', NULL, 3, 1);
INSERT INTO public.audit_events VALUES (9, '2027-01-08 17:10:26.06', 'command line', NULL, 'ADMIN', NULL, 'deployClass', '{"classId":1,"dryRun":false,"teacherOnly":false}', 'class 1', false, 'DONE', NULL, 4, 1);
INSERT INTO public.audit_events VALUES (10, '2027-01-08 17:10:41.06', 'command line', NULL, 'ADMIN', NULL, 'deployClass', '{"classId":2,"dryRun":false,"teacherOnly":false}', 'class 2', false, 'DONE', NULL, 5, 1);
INSERT INTO public.audit_events VALUES (11, '2027-01-08 17:10:56.06', 'command line', NULL, 'ADMIN', NULL, 'deployClass', '{"classId":3,"dryRun":false,"teacherOnly":false}', 'class 3', false, 'DONE', NULL, 6, 1);
INSERT INTO public.audit_events VALUES (12, '2027-01-08 17:11:11.06', 'command line', NULL, 'ADMIN', NULL, 'deployClass', '{"classId":4,"dryRun":false,"teacherOnly":false}', 'class 4', false, 'DONE', NULL, 7, 1);
INSERT INTO public.audit_events VALUES (13, '2027-01-08 17:11:26.06', 'command line', NULL, 'ADMIN', NULL, 'deployClass', '{"classId":5,"dryRun":false,"teacherOnly":true}', 'class 5', false, 'DONE', NULL, 8, 1);
INSERT INTO public.audit_events VALUES (14, '2027-01-08 17:11:41.06', 'command line', NULL, 'ADMIN', NULL, 'publishClass', '{"classId":5,"confirm":"published","dryRun":false}', 'class 5', false, 'DONE', NULL, 9, 1);
INSERT INTO public.audit_events VALUES (15, '2027-01-08 17:12:01.06', 'command line', NULL, 'ADMIN', NULL, 'registerClassTemplate', '{"classId":1,"dryRun":false,"replicate":true,"sourceVmid":300,"vmid":401,"writeMarker":false}', 'class 1, VMID 401', false, 'DONE', NULL, 10, 1);
INSERT INTO public.audit_events VALUES (16, '2027-01-08 17:12:16.06', 'command line', NULL, 'ADMIN', NULL, 'registerClassTemplate', '{"classId":2,"dryRun":false,"replicate":true,"sourceVmid":300,"vmid":403,"writeMarker":false}', 'class 2, VMID 403', false, 'DONE', NULL, 11, 1);
INSERT INTO public.audit_events VALUES (17, '2027-01-08 17:13:31.06', 'command line', NULL, 'ADMIN', NULL, 'registerClassTemplate', '{"classId":4,"dryRun":false,"replicate":true,"sourceVmid":300,"vmid":405,"writeMarker":false}', 'class 4, VMID 405', false, 'DONE', NULL, 12, 1);
INSERT INTO public.audit_events VALUES (18, '2027-01-08 17:16:46.06', 'command line', NULL, 'ADMIN', NULL, 'replicate', '{"dryRun":false,"retry":false}', NULL, false, 'DONE', NULL, 14, 1);


INSERT INTO public.changed_rows VALUES ('Feed', 'c6a413ea3c18', NULL, '0');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '5', 'lab', '806');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '1', 'lab', '740');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '1', 'lab', '763');
INSERT INTO public.changed_rows VALUES ('StepState', '1', 'lab', '763');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '2', 'lab', '763');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '2', 'lab', '779');
INSERT INTO public.changed_rows VALUES ('StepState', '2', 'lab', '779');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '3', 'lab', '779');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '1', 'lab', '783');
INSERT INTO public.changed_rows VALUES ('RunState', '1', 'lab', '783');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '4', 'lab', '805');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '3', 'lab', '829');
INSERT INTO public.changed_rows VALUES ('StepState', '3', 'lab', '829');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '6', 'lab', '829');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '2', 'lab', '830');
INSERT INTO public.changed_rows VALUES ('RunState', '2', 'lab', '830');
INSERT INTO public.changed_rows VALUES ('Template', '5', 'lab', '835');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '7', 'lab', '837');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '8', 'lab', '838');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '9', 'lab', '846');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '10', 'lab', '847');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '4', 'lab', '870');
INSERT INTO public.changed_rows VALUES ('StepState', '4', 'lab', '870');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '11', 'lab', '870');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '3', 'lab', '871');
INSERT INTO public.changed_rows VALUES ('RunState', '3', 'lab', '871');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '5', 'lab', '900');
INSERT INTO public.changed_rows VALUES ('StepState', '5', 'lab', '900');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '12', 'lab', '900');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '6', 'lab', '904');
INSERT INTO public.changed_rows VALUES ('StepState', '6', 'lab', '904');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '13', 'lab', '904');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '7', 'lab', '911');
INSERT INTO public.changed_rows VALUES ('StepState', '7', 'lab', '911');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '8', 'lab', '914');
INSERT INTO public.changed_rows VALUES ('StepState', '8', 'lab', '914');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '4', 'lab', '915');
INSERT INTO public.changed_rows VALUES ('RunState', '4', 'lab', '915');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '14', 'lab', '965');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '17', 'lab', '1036');
INSERT INTO public.changed_rows VALUES ('StepState', '17', 'lab', '1036');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '19', 'lab', '1046');
INSERT INTO public.changed_rows VALUES ('StepState', '19', 'lab', '1046');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '18', 'lab', '1055');
INSERT INTO public.changed_rows VALUES ('StepState', '18', 'lab', '1055');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '20', 'lab', '1061');
INSERT INTO public.changed_rows VALUES ('StepState', '20', 'lab', '1061');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '9', 'lab', '1062');
INSERT INTO public.changed_rows VALUES ('RunState', '9', 'lab', '1062');
INSERT INTO public.changed_rows VALUES ('Template', '10', 'lab', '1199');
INSERT INTO public.changed_rows VALUES ('Template', '11', 'lab', '1199');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '21', 'lab', '1101');
INSERT INTO public.changed_rows VALUES ('Template', '9', 'lab', '1199');
INSERT INTO public.changed_rows VALUES ('Cluster', 'lab', 'lab', '1270');
INSERT INTO public.changed_rows VALUES ('Class', '2', 'lab', '923');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '9', 'lab', '936');
INSERT INTO public.changed_rows VALUES ('StepState', '9', 'lab', '936');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '10', 'lab', '939');
INSERT INTO public.changed_rows VALUES ('StepState', '10', 'lab', '939');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '5', 'lab', '940');
INSERT INTO public.changed_rows VALUES ('RunState', '5', 'lab', '940');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '20', 'lab', '1100');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '30', 'lab', '1184');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '31', 'lab', '1184');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '32', 'lab', '1184');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '33', 'lab', '1184');
INSERT INTO public.changed_rows VALUES ('Template', '16', 'lab', '1199');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '36', 'lab', '1251');
INSERT INTO public.changed_rows VALUES ('Class', '3', 'lab', '946');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '12', 'lab', '962');
INSERT INTO public.changed_rows VALUES ('StepState', '12', 'lab', '962');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '11', 'lab', '965');
INSERT INTO public.changed_rows VALUES ('StepState', '11', 'lab', '965');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '13', 'lab', '971');
INSERT INTO public.changed_rows VALUES ('StepState', '13', 'lab', '971');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '6', 'lab', '972');
INSERT INTO public.changed_rows VALUES ('RunState', '6', 'lab', '972');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '19', 'lab', '1093');
INSERT INTO public.changed_rows VALUES ('Template', '15', 'lab', '1100');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '22', 'lab', '1124');
INSERT INTO public.changed_rows VALUES ('StepState', '22', 'lab', '1124');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '11', 'lab', '1125');
INSERT INTO public.changed_rows VALUES ('RunState', '11', 'lab', '1125');
INSERT INTO public.changed_rows VALUES ('Template', '8', 'lab', '1131');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '23', 'lab', '1131');
INSERT INTO public.changed_rows VALUES ('Template', '7', 'lab', '1199');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '14', 'lab', '992');
INSERT INTO public.changed_rows VALUES ('StepState', '14', 'lab', '992');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '15', 'lab', '995');
INSERT INTO public.changed_rows VALUES ('StepState', '15', 'lab', '995');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '7', 'lab', '996');
INSERT INTO public.changed_rows VALUES ('RunState', '7', 'lab', '996');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '17', 'lab', '1069');
INSERT INTO public.changed_rows VALUES ('Class', '1', 'lab', '1071');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '18', 'lab', '1071');
INSERT INTO public.changed_rows VALUES ('Class', '4', 'lab', '1141');
INSERT INTO public.changed_rows VALUES ('Template', '14', 'lab', '1199');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '34', 'lab', '1215');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '35', 'lab', '1229');
INSERT INTO public.changed_rows VALUES ('Template', '19', 'lab', '1230');
INSERT INTO public.changed_rows VALUES ('Template', '20', 'lab', '1230');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '16', 'lab', '1013');
INSERT INTO public.changed_rows VALUES ('StepState', '16', 'lab', '1013');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '8', 'lab', '1014');
INSERT INTO public.changed_rows VALUES ('RunState', '8', 'lab', '1014');
INSERT INTO public.changed_rows VALUES ('Class', '5', 'lab', '1036');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '15', 'lab', '1036');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '16', 'lab', '1055');
INSERT INTO public.changed_rows VALUES ('Template', '12', 'lab', '1066');
INSERT INTO public.changed_rows VALUES ('Template', '13', 'lab', '1066');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '21', 'lab', '1093');
INSERT INTO public.changed_rows VALUES ('StepState', '21', 'lab', '1093');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '10', 'lab', '1094');
INSERT INTO public.changed_rows VALUES ('RunState', '10', 'lab', '1094');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '22', 'lab', '1124');
INSERT INTO public.changed_rows VALUES ('Template', '17', 'lab', '1131');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '24', 'lab', '1140');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '27', 'lab', '1176');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '28', 'lab', '1176');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '29', 'lab', '1176');
INSERT INTO public.changed_rows VALUES ('Template', '1', 'lab', '1184');
INSERT INTO public.changed_rows VALUES ('Template', '4', 'lab', '1199');
INSERT INTO public.changed_rows VALUES ('Template', '6', 'lab', '1199');
INSERT INTO public.changed_rows VALUES ('Placements', 'lab', 'lab', '1231');
INSERT INTO public.changed_rows VALUES ('Template', '3', 'lab', '1247');
INSERT INTO public.changed_rows VALUES ('Template', '2', 'lab', '1251');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '25', 'lab', '1141');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '26', 'lab', '1164');
INSERT INTO public.changed_rows VALUES ('Template', '18', 'lab', '1169');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '24', 'lab', '1215');
INSERT INTO public.changed_rows VALUES ('StepState', '24', 'lab', '1215');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '25', 'lab', '1229');
INSERT INTO public.changed_rows VALUES ('StepState', '25', 'lab', '1229');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '14', 'lab', '1266');
INSERT INTO public.changed_rows VALUES ('RunState', '14', 'lab', '1266');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '23', 'lab', '1164');
INSERT INTO public.changed_rows VALUES ('StepState', '23', 'lab', '1164');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '12', 'lab', '1165');
INSERT INTO public.changed_rows VALUES ('RunState', '12', 'lab', '1165');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '26', 'lab', '1251');
INSERT INTO public.changed_rows VALUES ('StepState', '26', 'lab', '1251');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '13', 'lab', '1254');
INSERT INTO public.changed_rows VALUES ('RunState', '13', 'lab', '1254');


INSERT INTO public.class_machines VALUES (1, 1, 'lab', 'STUDENT', 'PRESENT', 1, 10002, 'pve1', 'plain-1', NULL, NULL, 10000, 1, true, NULL, 10002, NULL, NULL, '2027-01-08 17:09:27.895', NULL, '2027-01-08 17:10:27.877');
INSERT INTO public.class_machines VALUES (2, 1, 'lab', 'STUDENT', 'PRESENT', 2, 10003, 'pve2', 'plain-2', NULL, NULL, 10001, 1, true, NULL, 10003, NULL, NULL, '2027-01-08 17:09:27.898', NULL, '2027-01-08 17:10:27.903');
INSERT INTO public.class_machines VALUES (3, 2, 'lab', 'STUDENT', 'PRESENT', 1, 10101, 'pve1', 'registered-1', NULL, NULL, 402, 0, true, NULL, 10101, NULL, NULL, '2027-01-08 17:09:29.069', NULL, '2027-01-08 17:10:41.361');
INSERT INTO public.class_machines VALUES (4, 2, 'lab', 'STUDENT', 'PRESENT', 2, 10102, 'pve2', 'registered-2', NULL, NULL, 10100, 0, true, NULL, 10102, NULL, NULL, '2027-01-08 17:09:29.071', NULL, '2027-01-08 17:10:41.362');
INSERT INTO public.class_machines VALUES (5, 3, 'lab', 'STUDENT', 'PRESENT', 1, 10201, 'pve1', 'mixed-1', NULL, NULL, 404, 0, true, NULL, 10201, NULL, NULL, '2027-01-08 17:09:29.647', NULL, '2027-01-08 17:10:57.346');
INSERT INTO public.class_machines VALUES (6, 3, 'lab', 'STUDENT', 'PRESENT', 2, 10202, 'pve2', 'mixed-2', NULL, NULL, 10200, 0, true, NULL, 10202, NULL, NULL, '2027-01-08 17:09:29.649', NULL, '2027-01-08 17:10:57.88');
INSERT INTO public.class_machines VALUES (7, 4, 'lab', 'STUDENT', 'PRESENT', 1, 10301, 'pve1', 'uncertain-1', NULL, NULL, 405, 0, true, NULL, 10301, NULL, NULL, '2027-01-08 17:09:30.591', NULL, '2027-01-08 17:11:13.322');
INSERT INTO public.class_machines VALUES (8, 4, 'lab', 'STUDENT', 'PRESENT', 2, 10302, 'pve2', 'uncertain-2', NULL, NULL, 10300, 0, true, NULL, 10302, NULL, NULL, '2027-01-08 17:09:30.593', NULL, '2027-01-08 17:11:13.365');
INSERT INTO public.class_machines VALUES (9, 5, 'lab', 'TEACHER', 'PRESENT', NULL, 10400, 'pve1', 'published-teacher', NULL, NULL, NULL, 0, true, NULL, NULL, NULL, NULL, '2027-01-08 17:09:31.349', NULL, '2027-01-08 17:11:27.318');
INSERT INTO public.class_machines VALUES (10, 5, 'lab', 'STUDENT', 'PRESENT', 1, 10403, 'pve1', 'published-1', NULL, NULL, 10401, 1, true, NULL, 10403, NULL, NULL, '2027-01-08 17:09:31.966', NULL, '2027-01-08 17:11:43.905');
INSERT INTO public.class_machines VALUES (11, 5, 'lab', 'STUDENT', 'PRESENT', 2, 10404, 'pve2', 'published-2', NULL, NULL, 10402, 1, true, NULL, 10404, NULL, NULL, '2027-01-08 17:09:31.967', NULL, '2027-01-08 17:11:46.406');


INSERT INTO public.classes VALUES (1, 'mgeygvydcyiiyluhduru', 'plain', NULL, NULL, NULL, NULL, NULL, NULL, false, 'lab', 300, 'ubuntu', '019240f8218a099c', '{"vmid":300,"name":"ubuntu","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1799428161060,"history":"UNKNOWN","generation":"019240f8218a099c"}', NULL, NULL, 'pve1,pve2', 10000, 10099, '<class>-<n>', '', '{"lostBase":null,"students":2,"teacherMachine":false,"start":false,"allowFullClones":false,"teacherOnly":false}', 'READY', 1, false, '2027-01-08 17:09:24.646', '2027-01-08 17:09:33.313', NULL);
INSERT INTO public.classes VALUES (2, 'q6krhiee08qktjitz4xh', 'registered', NULL, NULL, NULL, NULL, NULL, NULL, false, 'lab', 300, 'ubuntu', '019240f8218a099c', '{"vmid":300,"name":"ubuntu","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1799428161060,"history":"UNKNOWN","generation":"019240f8218a099c"}', NULL, NULL, 'pve1,pve2', 10100, 10199, '<class>-<n>', '', '{"lostBase":null,"students":2,"teacherMachine":false,"start":false,"allowFullClones":false,"teacherOnly":false}', 'READY', 0, false, '2027-01-08 17:09:24.682', '2027-01-08 17:09:34.451', NULL);
INSERT INTO public.classes VALUES (3, 'h1dpc0idcoz30zzrqcru', 'mixed', NULL, NULL, NULL, NULL, NULL, NULL, false, 'lab', 300, 'ubuntu', '019240f8218a099c', '{"vmid":300,"name":"ubuntu","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1799428161060,"history":"UNKNOWN","generation":"019240f8218a099c"}', NULL, NULL, 'pve1,pve2', 10200, 10299, '<class>-<n>', '', '{"lostBase":null,"students":2,"teacherMachine":false,"start":false,"allowFullClones":false,"teacherOnly":false}', 'READY', 0, false, '2027-01-08 17:09:24.719', '2027-01-08 17:09:30.111', NULL);
INSERT INTO public.classes VALUES (5, 'tjojrgtr60nojfgerv0m', 'published', NULL, NULL, NULL, NULL, NULL, NULL, false, 'lab', 300, 'ubuntu', '019240f8218a099c', '{"vmid":300,"name":"ubuntu","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1799428161060,"history":"UNKNOWN","generation":"019240f8218a099c"}', NULL, NULL, 'pve1,pve2', 10400, 10499, '<class>-<n>', '', '{"students":2,"teacherMachine":true,"start":false,"allowFullClones":false,"teacherOnly":false,"publication":"published-1-928a4be7"}', 'READY', 1, false, '2027-01-08 17:09:24.765', '2027-01-08 17:09:32.658', NULL);
INSERT INTO public.classes VALUES (4, '8a0nqdi52ov8zdnaje1d', 'uncertain', NULL, NULL, NULL, NULL, NULL, NULL, false, 'lab', 300, 'ubuntu', '019240f8218a099c', '{"vmid":300,"name":"ubuntu","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1799428161060,"history":"UNKNOWN","generation":"019240f8218a099c"}', NULL, NULL, 'pve1,pve2', 10300, 10399, '<class>-<n>', '', '{"lostBase":null,"students":2,"teacherMachine":false,"start":false,"allowFullClones":false,"teacherOnly":false}', 'READY', 0, false, '2027-01-08 17:09:24.742', '2027-01-08 17:09:36.108', NULL);


INSERT INTO public.clusters VALUES ('lab', 'lab', '127.0.1.1', 8006, true, false, 'lab', '9.2.11', true, NULL, NULL, NULL, NULL, NULL, NULL, '{}', '{"paused":false,"mode":"ALL_NODES","templates":{"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"nodes":{"exclude":[]},"storage":{},"namePattern":"<name>-replica","limits":{"perSource":1,"perTarget":1,"perStorage":2},"quietHours":[],"timezone":"UTC","sharedStorage":"replicate","fullCloneOnly":"skip","copyFrom":"any","reservePercent":10,"sameName":"merge","outdated":"replace","keepPreviousDays":7,"orphans":"keep"}', '[]', '[]', '[]', '{"newWork":"IMMINENT","dueWork":[]}', '{"10000":10004,"10100":10103,"10200":10200,"10300":10303,"10400":10402,"90000":90003}', false, NULL, NULL, 'ONLINE', '2027-01-08 17:09:21.06', 300, '2027-01-08 17:09:21.06', '2027-01-08 17:16:51.06', '2027-01-08 17:16:51.06', NULL, NULL, NULL, '{"pve1": {"used": 2863311530, "seenAt": "2027-01-08T17:16:51.060Z"}, "pve2": {"used": 2863311530, "seenAt": "2027-01-08T17:16:51.060Z"}, "pve3": {"used": 2863311530, "seenAt": "2027-01-08T17:16:51.060Z"}, "pve1/data": {"total": 536870912000, "seenAt": "2027-01-08T17:16:51.060Z", "available": 536870911998}, "pve2/data": {"total": 536870912000, "seenAt": "2027-01-08T17:16:51.060Z", "available": 536870911999}, "pve3/data": {"total": 536870912000, "seenAt": "2027-01-08T17:16:51.060Z", "available": 536870912000}, "pve1/local": {"total": 536870912000, "seenAt": "2027-01-08T17:16:51.060Z", "available": 536870912000}, "pve2/local": {"total": 536870912000, "seenAt": "2027-01-08T17:16:51.060Z", "available": 536870912000}, "pve3/local": {"total": 536870912000, "seenAt": "2027-01-08T17:16:51.060Z", "available": 536870912000}}', '2027-01-08 17:09:21.709', '2027-01-08 17:09:42.046');


INSERT INTO public.hub_events VALUES (1, '2027-01-08 17:09:26.317', 'RUN_FINISHED', 'lab', 1, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (2, '2027-01-08 17:09:43.686', 'RUN_FINISHED', 'lab', 2, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (3, '2027-01-08 17:10:13.699', 'RUN_FINISHED', 'lab', 3, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (4, '2027-01-08 17:10:27.903', 'RUN_FINISHED', 'lab', 4, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (5, '2027-01-08 17:10:41.362', 'RUN_FINISHED', 'lab', 5, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (6, '2027-01-08 17:10:57.88', 'RUN_FINISHED', 'lab', 6, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (7, '2027-01-08 17:11:13.365', 'RUN_FINISHED', 'lab', 7, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (8, '2027-01-08 17:11:27.318', 'RUN_FINISHED', 'lab', 8, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (9, '2027-01-08 17:11:46.406', 'RUN_FINISHED', 'lab', 9, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (10, '2027-01-08 17:12:03.684', 'RUN_FINISHED', 'lab', 10, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (11, '2027-01-08 17:12:19.639', 'RUN_FINISHED', 'lab', 11, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (12, '2027-01-08 17:13:34.652', 'RUN_FINISHED', 'lab', 12, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (13, '2027-01-08 17:16:43.412', 'RUN_FINISHED', 'lab', 13, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (14, '2027-01-08 17:16:48.06', 'RUN_FINISHED', 'lab', 14, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);


INSERT INTO public.idempotent_results VALUES ('replication/class-2-after-0', 'submit', '69947e939d1225f78c88e1901a3a8aa5541587f64dc3d34376305c6bb6084834', '[2]', '2027-01-08 17:09:41.06');
INSERT INTO public.idempotent_results VALUES ('replication/class-4-after-0', 'submit', '86ce57c831376bb9c1b180c5f59e5dee81cc84e5d6c46915d45b8f5f0a88403b', '[3]', '2027-01-08 17:10:11.06');
INSERT INTO public.idempotent_results VALUES ('replication/class-1-after-0', 'submit', 'd389882c43b7dff81ce6b86e1241bcfd2aea45af0cc465ad7ae0c9ee810988b7', '[4]', '2027-01-08 17:10:26.06');
INSERT INTO public.idempotent_results VALUES ('replication/class-2-after-2', 'submit', '62c445952dd13ea0373317a0e1a9a5e87673ad96c4f20f2a5064a1c06a616333', '[5]', '2027-01-08 17:10:41.06');
INSERT INTO public.idempotent_results VALUES ('replication/class-3-after-0', 'submit', '9ed85558337edddbcca4a691a8a01b36c09aa0703933473538e8f523c3d73f45', '[6]', '2027-01-08 17:10:56.06');
INSERT INTO public.idempotent_results VALUES ('replication/class-4-after-3', 'submit', '4a11e3b5cc5d2ef12e207156318b9236ca8a64df1ca1be970be4841a8c6f3045', '[7]', '2027-01-08 17:11:11.06');
INSERT INTO public.idempotent_results VALUES ('replication/class-5-after-0', 'submit', '3683d4a9e74155cea3b129fcb45229de983c20246d59f15eefe8ef034526e301', '[8]', '2027-01-08 17:11:26.06');
INSERT INTO public.idempotent_results VALUES ('replication/class-5-after-8', 'submit', 'd8893a88f760969679b11f2a1761813a9784e06103a9ebf78b29d837d6f154cd', '[9]', '2027-01-08 17:11:41.06');
INSERT INTO public.idempotent_results VALUES ('replication/class-1-after-4', 'submit', 'da9225e5374bc0cb9cfe8af761e1d477e3a2eeee9d3c5acb9af9a3da5a707fba', '[10]', '2027-01-08 17:12:01.06');
INSERT INTO public.idempotent_results VALUES ('replication/class-2-after-5', 'submit', 'acd874ded28ffeff04297f05b618348591617af09e3146cca8aad4a68cf49d8f', '[11]', '2027-01-08 17:12:16.06');
INSERT INTO public.idempotent_results VALUES ('replication/class-4-after-7', 'submit', '2e84df8d3babe1bdf94490ed9bd4e779493ecccc8b78711567d1645e8da061e4', '[12]', '2027-01-08 17:13:31.06');


INSERT INTO public.leases VALUES ('tags/lab', 'vm/18385/earup5ypkacrrij08zg0/c281a88725a9', 2, '1970-01-01 00:00:00');
INSERT INTO public.leases VALUES ('replication/lab', 'vm/18385/earup5ypkacrrij08zg0/c281a88725a9', 14, '1970-01-01 00:00:00');


INSERT INTO public.nodes VALUES (1, 'lab', 'pve1', 'ONLINE', '9.2.11', 8, 34359738368, 14, NULL, NULL, NULL);
INSERT INTO public.nodes VALUES (3, 'lab', 'pve3', 'ONLINE', '9.2.11', 8, 34359738368, 2, NULL, NULL, NULL);
INSERT INTO public.nodes VALUES (2, 'lab', 'pve2', 'ONLINE', '9.2.11', 8, 34359738368, 14, NULL, NULL, NULL);


INSERT INTO public.problem_records VALUES ('lab/templates/BASE_COPIES_KEPT/10300', 'lab', '2027-01-08 17:12:36.06', 'INFO', 'pve2', '{"kind":"DEGRADED","code":"BASE_COPIES_KEPT","subject":"templates","vmid":10300,"title":"Copies of a base kept","summary":"Earlier content of base first (405) of class 4 remains in 10300. No lookup returns it, and no run removes it.","message":"Earlier content of base first (405) of class 4 remains in first-replica (10300) on pve2. It matches no registered base, so no lookup returns it, and no run removes it.","remedy":{"label":"To use it, make a full clone of 10300, convert the clone to a template, and register it for a class at once","caution":null},"commands":[]}', false, NULL, false, NULL, false);


INSERT INTO public.recovery_states VALUES ('lab', '17012', '[]');


INSERT INTO public.replication_runs VALUES (2, 'CLASS_REPLICATE', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"vmid":402,"generation":"f1f302e0c24e0013","token":"poigd8ltrmqzk3madsxm"}', 2, NULL, NULL, 1, 1, 0, 67108864, 67108864, 0, NULL, '2027-01-08 17:09:42.04', '2027-01-08 17:09:43.686', NULL, NULL, NULL, NULL, '2027-01-08 17:09:41.06', '2027-01-08 17:09:41.06', '2027-01-08 17:09:43.686', '2027-01-08 17:09:25.542');
INSERT INTO public.replication_runs VALUES (10, 'CLASS_REPLICATE', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"vmid":401,"generation":"9db6fe9be9e3f001","token":"dy6ia2w6dv2tr92a7bay"}', 1, NULL, NULL, 1, 1, 0, 67108864, 67108864, 0, NULL, '2027-01-08 17:12:02.011', '2027-01-08 17:12:03.684', NULL, NULL, NULL, NULL, '2027-01-08 17:12:01.06', '2027-01-08 17:12:01.06', '2027-01-08 17:12:03.684', '2027-01-08 17:09:33.998');
INSERT INTO public.replication_runs VALUES (8, 'CLASS_DEPLOY', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"students":2,"allowFullClones":false,"teacherMachine":true,"teacherOnly":true,"token":"doq2m9qz0ta5otn92wb4"}', 5, NULL, NULL, 1, 1, 0, 0, 0, 0, NULL, NULL, '2027-01-08 17:11:27.318', NULL, NULL, NULL, NULL, '2027-01-08 17:11:26.06', '2027-01-08 17:11:27.06', '2027-01-08 17:11:27.318', '2027-01-08 17:09:31.555');
INSERT INTO public.replication_runs VALUES (3, 'CLASS_REPLICATE', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"vmid":405,"generation":"57949ebf9a9b339b","token":"kk8ibbrw8ljsxhgslhpp"}', 4, NULL, NULL, 1, 1, 0, 67108864, 67108864, 0, NULL, '2027-01-08 17:10:12.002', '2027-01-08 17:10:13.699', NULL, NULL, NULL, NULL, '2027-01-08 17:10:11.06', '2027-01-08 17:10:11.06', '2027-01-08 17:10:13.699', '2027-01-08 17:09:27.275');
INSERT INTO public.replication_runs VALUES (5, 'CLASS_DEPLOY', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"students":2,"allowFullClones":false,"teacherMachine":false,"teacherOnly":false,"token":"avwxyrkokfl6rnt2mwdo"}', 2, NULL, NULL, 2, 2, 0, 0, 0, 0, NULL, NULL, '2027-01-08 17:10:41.362', NULL, NULL, NULL, NULL, '2027-01-08 17:10:41.06', '2027-01-08 17:10:41.06', '2027-01-08 17:10:41.362', '2027-01-08 17:09:29.287');
INSERT INTO public.replication_runs VALUES (7, 'CLASS_DEPLOY', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"students":2,"allowFullClones":false,"teacherMachine":false,"teacherOnly":false,"token":"s9y06m1gvrxg7e0dcyts"}', 4, NULL, NULL, 2, 2, 0, 0, 0, 0, NULL, NULL, '2027-01-08 17:11:13.365', NULL, NULL, NULL, NULL, '2027-01-08 17:11:11.06', '2027-01-08 17:11:13.06', '2027-01-08 17:11:13.365', '2027-01-08 17:09:30.875');
INSERT INTO public.replication_runs VALUES (1, 'REPLICATION', 'lab', 'BOOT', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 2, 0, 134217728, 134217728, 0, NULL, '2027-01-08 17:09:24.623', '2027-01-08 17:09:26.317', NULL, NULL, NULL, NULL, '2027-01-08 17:09:21.06', '2027-01-08 17:09:21.06', '2027-01-08 17:09:26.317', '2027-01-08 17:09:24.352');
INSERT INTO public.replication_runs VALUES (12, 'CLASS_REPLICATE', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"vmid":405,"generation":"16ccdd7c071848ff","token":"pv0ch5xb4cf99qlnkw5o"}', 4, NULL, NULL, 1, 1, 0, 67108864, 67108864, 0, NULL, '2027-01-08 17:13:32.95', '2027-01-08 17:13:34.652', NULL, NULL, NULL, NULL, '2027-01-08 17:13:31.06', '2027-01-08 17:13:32.06', '2027-01-08 17:13:34.652', '2027-01-08 17:09:36.863');
INSERT INTO public.replication_runs VALUES (9, 'CLASS_PUBLISH', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"token":"mclc0ihujk6hg510sh07"}', 5, NULL, NULL, 4, 4, 0, 134217728, 134217728, 0, NULL, '2027-01-08 17:11:44.533', '2027-01-08 17:11:46.406', NULL, NULL, NULL, NULL, '2027-01-08 17:11:41.06', '2027-01-08 17:11:43.06', '2027-01-08 17:11:46.406', '2027-01-08 17:09:32.649');
INSERT INTO public.replication_runs VALUES (4, 'CLASS_DEPLOY', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"students":2,"allowFullClones":false,"teacherMachine":false,"teacherOnly":false,"token":"cognmd52rlycrp9r3qfl"}', 1, NULL, NULL, 4, 4, 0, 0, 0, 0, NULL, NULL, '2027-01-08 17:10:27.903', NULL, NULL, NULL, NULL, '2027-01-08 17:10:26.06', '2027-01-08 17:10:27.06', '2027-01-08 17:10:27.903', '2027-01-08 17:09:28.457');
INSERT INTO public.replication_runs VALUES (6, 'CLASS_DEPLOY', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"students":2,"allowFullClones":false,"teacherMachine":false,"teacherOnly":false,"token":"zzk5o4r2pk06psaep9ti"}', 3, NULL, NULL, 3, 3, 0, 0, 0, 0, NULL, NULL, '2027-01-08 17:10:57.88', NULL, NULL, NULL, NULL, '2027-01-08 17:10:56.06', '2027-01-08 17:10:57.06', '2027-01-08 17:10:57.88', '2027-01-08 17:09:30.103');
INSERT INTO public.replication_runs VALUES (11, 'CLASS_REPLICATE', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"vmid":403,"generation":"b839c52fd85f1eaf","token":"ncpztcowip2rwn76qwic"}', 2, NULL, NULL, 1, 1, 0, 67108864, 67108864, 0, NULL, '2027-01-08 17:12:18.006', '2027-01-08 17:12:19.639', NULL, NULL, NULL, NULL, '2027-01-08 17:12:16.06', '2027-01-08 17:12:17.06', '2027-01-08 17:12:19.639', '2027-01-08 17:09:35.129');
INSERT INTO public.replication_runs VALUES (13, 'REPLICATION', 'lab', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 3, 3, 0, 134217728, 134217728, 0, NULL, '2027-01-08 17:16:41.529', '2027-01-08 17:16:43.412', NULL, NULL, NULL, NULL, '2027-01-08 17:16:36.06', '2027-01-08 17:16:38.06', '2027-01-08 17:16:43.412', '2027-01-08 17:09:41.381');
INSERT INTO public.replication_runs VALUES (14, 'REPLICATION', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, '2027-01-08 17:16:48.06', NULL, NULL, NULL, NULL, '2027-01-08 17:16:46.06', '2027-01-08 17:16:48.06', '2027-01-08 17:16:48.06', '2027-01-08 17:09:41.878');


INSERT INTO public.replication_steps VALUES (1, 1, 'lab', 'REPLICA', 'QEMU', 'DONE', 300, 'pve1', '019240f8218a099c', 300, 'pve1', 'pve2', NULL, 'LINKED_MIGRATE', 'ubuntu-replica', 90000, NULL, NULL, NULL, NULL, 'orkr5n45tnjik3kqacqv', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":300},{"node":"pve3"}]}],"content":"5b132b40518828b0"},"prepared":true,"made":"a336edf02b53b531 incomplete-90000-ubuntu-replica","identity":"6ada4ff5a4b033f0","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"a336edf02b53b531","configDigest":"bb5a97d260bb0a000f55864b2a2cd41bd457657b"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"9c5eb6866e285ec2","policy":"f46dc598bb22b503","storages":"da0ec78ffd2aaf32","rights":"e94666b20afcd7ef","method":"b3bcf0efd6af27cd","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536870912000},{"clusterId":"lab","node":"pve2","storage":"data","bytes":536870912000}]}', NULL, 0, NULL, NULL, 67108864, 67108864, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-08 17:09:23.274', '2027-01-08 17:09:21.06', '2027-01-08 17:09:23.673', '2027-01-08 17:09:23.645');
INSERT INTO public.replication_steps VALUES (4, 3, 'lab', 'REPLICA', 'QEMU', 'DONE', 405, 'pve1', '57949ebf9a9b339b', 405, 'pve1', 'pve2', NULL, 'LINKED_MIGRATE', 'first-replica', 10300, NULL, NULL, NULL, NULL, 'base-copy-38rw1xbb5uic7j9sv5bw', NULL, 4, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"vmids":{"first":10300,"last":10399},"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":405}]}],"content":"5b132b40518828b0"},"prepared":true,"made":"05b207df74106a87 incomplete-10300-first-replica","identity":"22efa5f7ab699c01","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"05b207df74106a87","configDigest":"f386a826a4e241d6da3b5154c955ab8ebc71e99e"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"a5308fcba5c758bf","policy":"d5b3d935d7d92194","storages":"da0ec78ffd2aaf32","rights":"e94666b20afcd7ef","method":"29f816e91c107af6","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536870912000},{"clusterId":"lab","node":"pve2","storage":"data","bytes":536870912000}]}', NULL, 0, NULL, NULL, 67108864, 67108864, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-08 17:09:27.062', '2027-01-08 17:10:11.06', '2027-01-08 17:10:13.699', '2027-01-08 17:09:27.248');
INSERT INTO public.replication_steps VALUES (2, 1, 'lab', 'REPLICA', 'QEMU', 'DONE', 300, 'pve1', '019240f8218a099c', 300, 'pve1', 'pve3', NULL, 'LINKED_MIGRATE', 'ubuntu-replica', 90001, NULL, NULL, NULL, NULL, 'ee481ned9x4rwk0y9psx', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data","pve3/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve3/data"],"holders":[{"node":"pve1","vmid":300},{"node":"pve2"}]}],"content":"5b132b40518828b0"},"prepared":true,"made":"4b188283ef471514 incomplete-90001-ubuntu-replica","identity":"db965fc8e1c272b7","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve3","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"4b188283ef471514","configDigest":"a668b026cc5b547200fd9a221906554e870aebe0"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"9c5eb6866e285ec2","policy":"f46dc598bb22b503","storages":"0cff31d6860c7b3f","rights":"e94666b20afcd7ef","method":"c607cdbb7959eb3a","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536870912000},{"clusterId":"lab","node":"pve3","storage":"data","bytes":536870912000}]}', NULL, 0, NULL, NULL, 67108864, 67108864, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-08 17:09:23.274', '2027-01-08 17:09:23.673', '2027-01-08 17:09:26.317', '2027-01-08 17:09:24.072');
INSERT INTO public.replication_steps VALUES (15, 7, 'lab', 'CLASS_STUDENT', 'QEMU', 'DONE', 10300, 'pve2', '05b207df74106a87', NULL, 'pve2', 'pve2', NULL, 'LINKED_CLONE', 'uncertain-2', 10302, NULL, NULL, NULL, NULL, 'be6no8qdezhlrq88ow5f', NULL, 4, NULL, '{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10300,"last":10399},"vmid":10302,"student":2,"storages":["pve2/data"],"after":[]},"prepared":true,"made":"d963c527245653e6 uncertain-2","machine":"439167549d01212c","avoid":[]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-08 17:09:30.586', '2027-01-08 17:11:13.06', '2027-01-08 17:11:13.365', '2027-01-08 17:09:30.855');
INSERT INTO public.replication_steps VALUES (14, 7, 'lab', 'CLASS_STUDENT', 'QEMU', 'DONE', 405, 'pve1', '57949ebf9a9b339b', NULL, 'pve1', 'pve1', NULL, 'LINKED_CLONE', 'uncertain-1', 10301, NULL, NULL, NULL, NULL, 's19gxl0cs0i3w63alfu7', NULL, 4, NULL, '{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10300,"last":10399},"vmid":10301,"student":1,"storages":["pve1/data"],"after":[]},"prepared":true,"made":"3512e893e3f47741 uncertain-1","machine":"69751385ba5feb6a","avoid":[]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-08 17:09:30.586', '2027-01-08 17:11:13.06', '2027-01-08 17:11:13.322', '2027-01-08 17:09:30.803');
INSERT INTO public.replication_steps VALUES (16, 8, 'lab', 'CLASS_TEACHER', 'QEMU', 'DONE', 300, 'pve1', '019240f8218a099c', NULL, 'pve1', 'pve1', NULL, 'LINKED_COPY', 'published-teacher', 10400, NULL, NULL, NULL, NULL, 'lgb25ntszzvqfv2xj882', NULL, 5, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10400,"last":10499},"storages":["pve1/data"],"after":[]},"prepared":true,"made":"edeebec94e7c251d published-teacher","machine":"d20a25ff4b1bcd08","write":{"phase":"CLONING","clusterId":"lab","node":"pve1","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":0},"avoid":[]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-08 17:09:31.335', '2027-01-08 17:11:27.06', '2027-01-08 17:11:27.318', '2027-01-08 17:09:31.523');
INSERT INTO public.replication_steps VALUES (24, 13, 'lab', 'REPLICA', 'QEMU', 'DONE', 300, 'pve1', '9ec26261c0357cad', 300, 'pve1', 'pve2', NULL, 'LINKED_MIGRATE', 'ubuntu-replica', 90002, NULL, NULL, NULL, NULL, 'i0dj5vyrnkt906ktz9vj', NULL, NULL, 90000, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":300},{"node":"pve3"}]}],"content":"5b132b40518828b0"},"prepared":true,"made":"a135d721c58c1ede incomplete-90002-ubuntu-replica","identity":"c77af4a3e13e68e7","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"a135d721c58c1ede","configDigest":"b5a6898855381befb764d8a1211fcd5f34be268d"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"34d687046592c725","policy":"f46dc598bb22b503","storages":"da0ec78ffd2aaf32","rights":"e94666b20afcd7ef","method":"b3bcf0efd6af27cd","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536870911998},{"clusterId":"lab","node":"pve2","storage":"data","bytes":536870911999}]}', NULL, 0, NULL, NULL, 67108864, 67108864, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-08 17:09:39.399', '2027-01-08 17:16:38.06', '2027-01-08 17:16:40.611', '2027-01-08 17:09:39.622');
INSERT INTO public.replication_steps VALUES (3, 2, 'lab', 'REPLICA', 'QEMU', 'DONE', 402, 'pve1', 'f1f302e0c24e0013', 402, 'pve1', 'pve2', NULL, 'LINKED_MIGRATE', 'course-replica', 10100, NULL, NULL, NULL, NULL, 'base-copy-0wrf6uuujvnnf44zq1a1', NULL, 2, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"vmids":{"first":10100,"last":10199},"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":402}]}],"content":"5b132b40518828b0"},"prepared":true,"made":"39a915f9c01da54f incomplete-10100-course-replica","identity":"22ed86730081034d","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"39a915f9c01da54f","configDigest":"64d2a0aab13a3bbdb1241645399f3df39ba5eff4"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"c09fbfc7177fcc69","policy":"279a52e467b5c789","storages":"da0ec78ffd2aaf32","rights":"e94666b20afcd7ef","method":"adbf49848f74e960","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536870912000},{"clusterId":"lab","node":"pve2","storage":"data","bytes":536870912000}]}', NULL, 0, NULL, NULL, 67108864, 67108864, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-08 17:09:25.168', '2027-01-08 17:09:41.06', '2027-01-08 17:09:43.686', '2027-01-08 17:09:25.499');
INSERT INTO public.replication_steps VALUES (5, 4, 'lab', 'CLASS_BASE', 'QEMU', 'DONE', 300, 'pve1', '019240f8218a099c', NULL, 'pve1', 'pve1', NULL, 'LINKED_COPY', 'plain-base-pve1', 10000, NULL, NULL, NULL, NULL, 'y8q031y7xvraeba9wfcg', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["pve1/data"],"after":[]},"prepared":true,"made":"09a2f3f7d694ed77 incomplete-10000-plain-base-pve1","identity":"ee96e76780846055","write":{"phase":"CLONING","clusterId":"lab","node":"pve1","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":0},"avoid":[],"result":{"generation":"09a2f3f7d694ed77","configDigest":"f6edb66d208531157c24210d547fb954c1e5491c"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-08 17:09:27.871', '2027-01-08 17:10:27.06', '2027-01-08 17:10:27.615', '2027-01-08 17:09:28.225');
INSERT INTO public.replication_steps VALUES (6, 4, 'lab', 'CLASS_BASE', 'QEMU', 'DONE', 300, 'pve1', '019240f8218a099c', 90000, 'pve2', 'pve2', NULL, 'LINKED_COPY', 'plain-base-pve2', 10001, NULL, NULL, NULL, NULL, '3x9on4obricko2mr1ink', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_COPY","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"pve2","vmid":90000}]},{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":300}]}],"content":"5b132b40518828b0"},"prepared":true,"made":"98b5ac5c4ca2cce7 incomplete-10001-plain-base-pve2","identity":"86a9a7ae8ddc720d","write":{"phase":"CLONING","clusterId":"lab","node":"pve2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":0},"avoid":[],"result":{"generation":"98b5ac5c4ca2cce7","configDigest":"e6764af4c2aa79d193ffdbaff43fcece4535f228"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-08 17:09:27.871', '2027-01-08 17:10:27.06', '2027-01-08 17:10:27.641', '2027-01-08 17:09:28.308');
INSERT INTO public.replication_steps VALUES (7, 4, 'lab', 'CLASS_STUDENT', 'QEMU', 'DONE', 10000, 'pve1', '09a2f3f7d694ed77', NULL, 'pve1', 'pve1', NULL, 'LINKED_CLONE', 'plain-1', 10002, NULL, NULL, NULL, NULL, 'qm896gp9y9prai7p7w18', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"vmid":10002,"student":1,"storages":["pve1/data"],"after":[],"sourceStep":"y8q031y7xvraeba9wfcg"},"prepared":true,"made":"e7000a8c2bc8fc49 plain-1","machine":"ba653221cc8bd6e5","avoid":[]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-08 17:09:27.871', '2027-01-08 17:10:27.615', '2027-01-08 17:10:27.877', '2027-01-08 17:09:28.395');
INSERT INTO public.replication_steps VALUES (8, 4, 'lab', 'CLASS_STUDENT', 'QEMU', 'DONE', 10001, 'pve2', '98b5ac5c4ca2cce7', NULL, 'pve2', 'pve2', NULL, 'LINKED_CLONE', 'plain-2', 10003, NULL, NULL, NULL, NULL, 'drwmo7pfljzjkf3j5524', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"vmid":10003,"student":2,"storages":["pve2/data"],"after":[],"sourceStep":"3x9on4obricko2mr1ink"},"prepared":true,"made":"60fd79cfebdbb93f plain-2","machine":"36f795e7d2991798","avoid":[]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-08 17:09:27.871', '2027-01-08 17:10:27.641', '2027-01-08 17:10:27.903', '2027-01-08 17:09:28.439');
INSERT INTO public.replication_steps VALUES (9, 5, 'lab', 'CLASS_STUDENT', 'QEMU', 'DONE', 402, 'pve1', 'f1f302e0c24e0013', NULL, 'pve1', 'pve1', NULL, 'LINKED_CLONE', 'registered-1', 10101, NULL, NULL, NULL, NULL, 'wu9im55qxw6q3q5nijp2', NULL, 2, NULL, '{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10100,"last":10199},"vmid":10101,"student":1,"storages":["pve1/data"],"after":[]},"prepared":true,"made":"3decf53465c65924 registered-1","machine":"75e149521f532d77","avoid":[]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-08 17:09:29.038', '2027-01-08 17:10:41.06', '2027-01-08 17:10:41.361', '2027-01-08 17:09:29.225');
INSERT INTO public.replication_steps VALUES (10, 5, 'lab', 'CLASS_STUDENT', 'QEMU', 'DONE', 10100, 'pve2', '39a915f9c01da54f', NULL, 'pve2', 'pve2', NULL, 'LINKED_CLONE', 'registered-2', 10102, NULL, NULL, NULL, NULL, 'ov2wu3qelzlsjjdf6wfz', NULL, 2, NULL, '{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10100,"last":10199},"vmid":10102,"student":2,"storages":["pve2/data"],"after":[]},"prepared":true,"made":"e6e0dc101af686b2 registered-2","machine":"5e4b138b9f8feaf5","avoid":[]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-08 17:09:29.038', '2027-01-08 17:10:41.06', '2027-01-08 17:10:41.362', '2027-01-08 17:09:29.271');
INSERT INTO public.replication_steps VALUES (12, 6, 'lab', 'CLASS_STUDENT', 'QEMU', 'DONE', 404, 'pve1', '4e7d256fdb2b8d2f', NULL, 'pve1', 'pve1', NULL, 'LINKED_CLONE', 'mixed-1', 10201, NULL, NULL, NULL, NULL, '6y20kg2tlpfnt0vz7flp', NULL, 3, NULL, '{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10200,"last":10299},"vmid":10201,"student":1,"storages":["pve1/data"],"after":[]},"prepared":true,"made":"9ac93b7491d419ba mixed-1","machine":"3efa201564d044dc","avoid":[]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-08 17:09:29.635', '2027-01-08 17:10:57.06', '2027-01-08 17:10:57.346', '2027-01-08 17:09:29.9');
INSERT INTO public.replication_steps VALUES (13, 6, 'lab', 'CLASS_STUDENT', 'QEMU', 'DONE', 10200, 'pve2', 'da0ffc221c85d3b6', NULL, 'pve2', 'pve2', NULL, 'LINKED_CLONE', 'mixed-2', 10202, NULL, NULL, NULL, NULL, 'u02v0cpttg1cit3jvyso', NULL, 3, NULL, '{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10200,"last":10299},"vmid":10202,"student":2,"storages":["pve2/data"],"after":[],"sourceStep":"m5ibgs48n82xgt9ig1c1"},"prepared":true,"made":"95abe8def8f878ea mixed-2","machine":"1faa6091d36d9402","avoid":[]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-08 17:09:29.635', '2027-01-08 17:10:57.595', '2027-01-08 17:10:57.88', '2027-01-08 17:09:30.086');
INSERT INTO public.replication_steps VALUES (26, 13, 'lab', 'REMOVE', 'QEMU', 'DONE', 300, NULL, NULL, NULL, NULL, 'pve2', NULL, 'REMOVE', 'outdated-90000-ubuntu-replica', 90000, NULL, NULL, NULL, NULL, '90op9hwe9c3mh8cmuouc', NULL, NULL, NULL, '{"recipe":{"stop":false,"made":"orkr5n45tnjik3kqacqv","halfMade":false,"cause":"REPLACED","after":[]}}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-08 17:09:41.045', '2027-01-08 17:16:43.127', '2027-01-08 17:16:43.412', '2027-01-08 17:09:41.136');
INSERT INTO public.replication_steps VALUES (11, 6, 'lab', 'CLASS_BASE', 'QEMU', 'DONE', 300, 'pve1', '019240f8218a099c', 90000, 'pve2', 'pve2', NULL, 'LINKED_COPY', 'mixed-base-pve2', 10200, NULL, NULL, NULL, NULL, 'm5ibgs48n82xgt9ig1c1', NULL, 3, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10200,"last":10299},"storages":["pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_COPY","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"pve2","vmid":90000}]},{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":300}]}],"content":"5b132b40518828b0"},"prepared":true,"made":"da0ffc221c85d3b6 incomplete-10200-mixed-base-pve2","identity":"8ec9fde056c25464","write":{"phase":"CLONING","clusterId":"lab","node":"pve2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":0},"avoid":[],"result":{"generation":"da0ffc221c85d3b6","configDigest":"e044a6855cb0625c4810ef1f3a5e7639e0638c1c"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-08 17:09:29.635', '2027-01-08 17:10:57.06', '2027-01-08 17:10:57.595', '2027-01-08 17:09:29.974');
INSERT INTO public.replication_steps VALUES (17, 9, 'lab', 'CLASS_BASE', 'QEMU', 'DONE', 300, 'pve1', 'published-1-928a4be7', 10400, 'pve1', 'pve1', NULL, 'FULL_CLONE', 'published-base-pve1', 10401, NULL, NULL, NULL, NULL, '2be85fmpi4v9pa158jj0', NULL, 5, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10400,"last":10499},"storages":["pve1/data"],"after":[],"capture":true},"prepared":true,"made":"1e6571a34912c347 incomplete-10401-published-base-pve1","identity":"29558aefed9b4293","write":{"phase":"CLONING","clusterId":"lab","node":"pve1","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"teacher":{"mustStart":false,"starts":0,"isCaptured":true},"avoid":[],"result":{"generation":"1e6571a34912c347","configDigest":"60bd981f0dabe0bb4689a343b69c15ddd4f48d3a"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 67108864, 67108864, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-08 17:09:31.952', '2027-01-08 17:11:43.06', '2027-01-08 17:11:43.642', '2027-01-08 17:09:32.191');
INSERT INTO public.replication_steps VALUES (19, 9, 'lab', 'CLASS_STUDENT', 'QEMU', 'DONE', 10401, 'pve1', '1e6571a34912c347', NULL, 'pve1', 'pve1', NULL, 'LINKED_CLONE', 'published-1', 10403, NULL, NULL, NULL, NULL, '21e7bejwi686fzlx1bkt', NULL, 5, NULL, '{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10400,"last":10499},"vmid":10403,"student":1,"storages":["pve1/data"],"after":[],"sourceStep":"2be85fmpi4v9pa158jj0"},"prepared":true,"made":"18e0232f8ea17670 published-1","machine":"f2993067510e9731","avoid":[]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-08 17:09:31.952', '2027-01-08 17:11:43.642', '2027-01-08 17:11:43.905', '2027-01-08 17:09:32.395');
INSERT INTO public.replication_steps VALUES (18, 9, 'lab', 'CLASS_BASE', 'QEMU', 'DONE', 300, 'pve1', 'published-1-928a4be7', 10401, 'pve1', 'pve2', NULL, 'LINKED_MIGRATE', 'published-base-pve2', 10402, NULL, NULL, NULL, NULL, '476u1zbmu50ku22fv41c', NULL, 5, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10400,"last":10499},"storages":["pve1/data","pve2/data"],"after":[],"sourceStep":"2be85fmpi4v9pa158jj0"},"prepared":true,"made":"8be8b56a95d39c4c incomplete-10402-published-base-pve2","identity":"170856736fc255b8","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"8be8b56a95d39c4c","configDigest":"ac2c642fb9e12755394dd215b2b4cb6ccff34107"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 67108864, 67108864, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-08 17:09:31.952', '2027-01-08 17:11:43.642', '2027-01-08 17:11:46.122', '2027-01-08 17:09:32.552');
INSERT INTO public.replication_steps VALUES (20, 9, 'lab', 'CLASS_STUDENT', 'QEMU', 'DONE', 10402, 'pve2', '8be8b56a95d39c4c', NULL, 'pve2', 'pve2', NULL, 'LINKED_CLONE', 'published-2', 10404, NULL, NULL, NULL, NULL, 'zz8dnd0axoy0bhgejbxa', NULL, 5, NULL, '{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10400,"last":10499},"vmid":10404,"student":2,"storages":["pve2/data"],"after":[],"sourceStep":"476u1zbmu50ku22fv41c"},"prepared":true,"made":"cb427ac19a731b26 published-2","machine":"1089f7bb8a0fda5b","avoid":[]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-08 17:09:31.952', '2027-01-08 17:11:46.122', '2027-01-08 17:11:46.406', '2027-01-08 17:09:32.632');
INSERT INTO public.replication_steps VALUES (21, 10, 'lab', 'REPLICA', 'QEMU', 'DONE', 401, 'pve1', '9db6fe9be9e3f001', 401, 'pve1', 'pve2', NULL, 'LINKED_MIGRATE', 'late-replica', 10004, NULL, NULL, NULL, NULL, 'base-copy-yxgdzhap0pr9jma8n7q1', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":401}]}],"content":"5b132b40518828b0"},"prepared":true,"made":"425e7a1337885bb2 incomplete-10004-late-replica","identity":"e53a9c2d41a013df","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"425e7a1337885bb2","configDigest":"1ce5e577f0f43ede8b8cf256831eb01501913a33"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"fb1f25e5030076fe","policy":"1aa5aa27b4544c71","storages":"da0ec78ffd2aaf32","rights":"e94666b20afcd7ef","method":"978b8fa01297b6c8","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536870911998},{"clusterId":"lab","node":"pve2","storage":"data","bytes":536870911999}]}', NULL, 0, NULL, NULL, 67108864, 67108864, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-08 17:09:33.603', '2027-01-08 17:12:01.06', '2027-01-08 17:12:03.684', '2027-01-08 17:09:33.969');
INSERT INTO public.replication_steps VALUES (22, 11, 'lab', 'REPLICA', 'QEMU', 'DONE', 403, 'pve1', 'b839c52fd85f1eaf', 403, 'pve1', 'pve2', NULL, 'LINKED_MIGRATE', 'exam-replica', 10103, NULL, NULL, NULL, NULL, 'base-copy-5lgs44kbqa0f58avxda1', NULL, 2, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"vmids":{"first":10100,"last":10199},"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":403}]}],"content":"5b132b40518828b0"},"prepared":true,"made":"bc15bc25dbe481eb incomplete-10103-exam-replica","identity":"1d39f1a065673432","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"bc15bc25dbe481eb","configDigest":"2b88332ee6d816e9f30e3b452ca6b941e0937256"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"2b9bc21534da37c1","policy":"279a52e467b5c789","storages":"da0ec78ffd2aaf32","rights":"e94666b20afcd7ef","method":"9d1df860273601b7","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536870911998},{"clusterId":"lab","node":"pve2","storage":"data","bytes":536870911999}]}', NULL, 0, NULL, NULL, 67108864, 67108864, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-08 17:09:34.704', '2027-01-08 17:12:17.06', '2027-01-08 17:12:19.639', '2027-01-08 17:09:35.108');
INSERT INTO public.replication_steps VALUES (23, 12, 'lab', 'REPLICA', 'QEMU', 'DONE', 405, 'pve1', '16ccdd7c071848ff', 405, 'pve1', 'pve2', NULL, 'LINKED_MIGRATE', 'second-replica', 10303, NULL, NULL, NULL, NULL, 'base-copy-ha4o71doqa0iwzs0thpo', NULL, 4, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"vmids":{"first":10300,"last":10399},"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":405}]}],"content":"5b132b40518828b0"},"prepared":true,"made":"0e088772a0e47f50 incomplete-10303-second-replica","identity":"398d6c6a77cce463","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"0e088772a0e47f50","configDigest":"a1c7d05a2d01903b7db88b1e494329dfcca6730d"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"39276dcab48432eb","policy":"d5b3d935d7d92194","storages":"da0ec78ffd2aaf32","rights":"e94666b20afcd7ef","method":"29f816e91c107af6","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536870911998},{"clusterId":"lab","node":"pve2","storage":"data","bytes":536870911999}]}', NULL, 0, NULL, NULL, 67108864, 67108864, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-08 17:09:36.463', '2027-01-08 17:13:32.06', '2027-01-08 17:13:34.652', '2027-01-08 17:09:36.845');
INSERT INTO public.replication_steps VALUES (25, 13, 'lab', 'REPLICA', 'QEMU', 'DONE', 300, 'pve1', '9ec26261c0357cad', 300, 'pve1', 'pve3', NULL, 'LINKED_MIGRATE', 'ubuntu-replica', 90003, NULL, NULL, NULL, NULL, 'zdb1w9fy2a4xel65epw4', NULL, NULL, 90001, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data","pve3/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve3/data"],"holders":[{"node":"pve1","vmid":300},{"node":"pve2"}]}],"content":"5b132b40518828b0"},"prepared":true,"made":"d4146d4a26f8ded7 incomplete-90003-ubuntu-replica","identity":"63fa2cc99c21e181","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve3","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"d4146d4a26f8ded7","configDigest":"37dbac604a6891416e8482b71dc5c2693f0eb3ad"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"34d687046592c725","policy":"f46dc598bb22b503","storages":"0cff31d6860c7b3f","rights":"e94666b20afcd7ef","method":"c607cdbb7959eb3a","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536870911998},{"clusterId":"lab","node":"pve3","storage":"data","bytes":536870912000}]}', NULL, 0, NULL, NULL, 67108864, 67108864, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-08 17:09:39.399', '2027-01-08 17:16:40.611', '2027-01-08 17:16:43.127', '2027-01-08 17:09:39.758');


INSERT INTO public.servers VALUES ('vm/18385/earup5ypkacrrij08zg0/c281a88725a9', '["lab"]', '[]', '2027-01-08 17:09:21.06', '2027-01-08 17:16:36.06', false);


INSERT INTO public.storages VALUES (1, 'lab', 'pve1', 'data', 'lvmthin', false, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (2, 'lab', 'pve1', 'local', 'dir', false, 'import,iso', true, true);
INSERT INTO public.storages VALUES (3, 'lab', 'pve2', 'data', 'lvmthin', false, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (4, 'lab', 'pve2', 'local', 'dir', false, 'import,iso', true, true);
INSERT INTO public.storages VALUES (5, 'lab', 'pve3', 'data', 'lvmthin', false, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (6, 'lab', 'pve3', 'local', 'dir', false, 'import,iso', true, true);


INSERT INTO public.template_changes VALUES (1, '2027-01-08 17:09:21.06', 'DISCOVERED', 1, 'lab', 300, 'ubuntu', 'pve1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (3, '2027-01-08 17:09:26.317', 'REPLICATED', 3, 'lab', 90001, 'ubuntu-replica', 'pve3', NULL, 1, NULL);
INSERT INTO public.template_changes VALUES (4, '2027-01-08 17:09:41.06', 'DISCOVERED', 4, 'lab', 402, 'course', 'pve1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (5, '2027-01-08 17:09:41.06', 'REGISTERED', 4, 'lab', 402, 'course', 'pve1', NULL, NULL, 'base of class 2');
INSERT INTO public.template_changes VALUES (6, '2027-01-08 17:09:43.686', 'REPLICATED', 5, 'lab', 10100, 'course-replica', 'pve2', NULL, 2, 'class base');
INSERT INTO public.template_changes VALUES (7, '2027-01-08 17:09:56.06', 'DISCOVERED', 6, 'lab', 404, 'single', 'pve1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (8, '2027-01-08 17:09:56.06', 'REGISTERED', 6, 'lab', 404, 'single', 'pve1', NULL, NULL, 'base of class 3');
INSERT INTO public.template_changes VALUES (9, '2027-01-08 17:10:11.06', 'DISCOVERED', 7, 'lab', 405, 'first', 'pve1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (10, '2027-01-08 17:10:11.06', 'REGISTERED', 7, 'lab', 405, 'first', 'pve1', NULL, NULL, 'base of class 4');
INSERT INTO public.template_changes VALUES (11, '2027-01-08 17:10:13.699', 'REPLICATED', 8, 'lab', 10300, 'first-replica', 'pve2', NULL, 3, 'class base');
INSERT INTO public.template_changes VALUES (12, '2027-01-08 17:10:27.615', 'REPLICATED', 9, 'lab', 10000, 'plain-base-pve1', 'pve1', NULL, 4, 'class base');
INSERT INTO public.template_changes VALUES (13, '2027-01-08 17:10:27.641', 'REPLICATED', 10, 'lab', 10001, 'plain-base-pve2', 'pve2', NULL, 4, 'class base');
INSERT INTO public.template_changes VALUES (14, '2027-01-08 17:10:57.595', 'REPLICATED', 11, 'lab', 10200, 'mixed-base-pve2', 'pve2', NULL, 6, 'class base');
INSERT INTO public.template_changes VALUES (15, '2027-01-08 17:11:43.642', 'REPLICATED', 12, 'lab', 10401, 'published-base-pve1', 'pve1', NULL, 9, 'class base');
INSERT INTO public.template_changes VALUES (16, '2027-01-08 17:11:46.122', 'REPLICATED', 13, 'lab', 10402, 'published-base-pve2', 'pve2', NULL, 9, 'class base');
INSERT INTO public.template_changes VALUES (17, '2027-01-08 17:12:01.06', 'DISCOVERED', 14, 'lab', 401, 'late', 'pve1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (18, '2027-01-08 17:12:01.06', 'REGISTERED', 14, 'lab', 401, 'late', 'pve1', NULL, NULL, 'base of class 1');
INSERT INTO public.template_changes VALUES (19, '2027-01-08 17:12:03.684', 'REPLICATED', 15, 'lab', 10004, 'late-replica', 'pve2', NULL, 10, 'class base');
INSERT INTO public.template_changes VALUES (20, '2027-01-08 17:12:16.06', 'DISCOVERED', 16, 'lab', 403, 'exam', 'pve1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (21, '2027-01-08 17:12:16.06', 'REGISTERED', 16, 'lab', 403, 'exam', 'pve1', NULL, NULL, 'base of class 2');
INSERT INTO public.template_changes VALUES (22, '2027-01-08 17:12:19.639', 'REPLICATED', 17, 'lab', 10103, 'exam-replica', 'pve2', NULL, 11, 'class base');
INSERT INTO public.template_changes VALUES (23, '2027-01-08 17:12:36.06', 'MISSING', 7, 'lab', 405, 'first', 'pve1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (24, '2027-01-08 17:13:31.06', 'DISCOVERED', 7, 'lab', 405, 'second', 'pve1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (25, '2027-01-08 17:13:31.06', 'REGISTERED', 7, 'lab', 405, 'second', 'pve1', NULL, NULL, 'base of class 4');
INSERT INTO public.template_changes VALUES (26, '2027-01-08 17:13:34.652', 'REPLICATED', 18, 'lab', 10303, 'second-replica', 'pve2', NULL, 12, 'class base');
INSERT INTO public.template_changes VALUES (28, '2027-01-08 17:14:36.06', 'ORPHANED', 3, 'lab', 90001, 'ubuntu-replica', 'pve3', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (29, '2027-01-08 17:14:36.06', 'MISSING', 1, 'lab', 300, 'ubuntu', 'pve1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (30, '2027-01-08 17:15:36.06', 'REAPPEARED', 1, 'lab', 300, 'ubuntu', 'pve1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (31, '2027-01-08 17:15:36.06', 'REBUILT', 1, 'lab', 300, 'ubuntu', 'pve1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (33, '2027-01-08 17:15:36.06', 'OUTDATED', 3, 'lab', 90001, 'ubuntu-replica', 'pve3', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (34, '2027-01-08 17:16:40.611', 'REPLICATED', 19, 'lab', 90002, 'ubuntu-replica', 'pve2', NULL, 13, NULL);
INSERT INTO public.template_changes VALUES (35, '2027-01-08 17:16:43.127', 'REPLICATED', 20, 'lab', 90003, 'ubuntu-replica', 'pve3', NULL, 13, NULL);
INSERT INTO public.template_changes VALUES (2, '2027-01-08 17:09:23.673', 'REPLICATED', NULL, 'lab', 90000, 'ubuntu-replica', 'pve2', NULL, 1, NULL);
INSERT INTO public.template_changes VALUES (27, '2027-01-08 17:14:36.06', 'ORPHANED', NULL, 'lab', 90000, 'ubuntu-replica', 'pve2', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (32, '2027-01-08 17:15:36.06', 'OUTDATED', NULL, 'lab', 90000, 'ubuntu-replica', 'pve2', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (36, '2027-01-08 17:16:43.412', 'REMOVED', NULL, 'lab', 90000, 'outdated-90000-ubuntu-replica', 'pve2', NULL, 13, NULL);


INSERT INTO public.templates VALUES (10, 'plain-base-pve2', 10001, '127.0.1.1', 'pve2', true, 300, 'pve1', '2027-01-08 17:16:51.06', true, 1, 'lab', 'QEMU', 'PRESENT', '2027-01-08 17:09:28.321', '2027-01-08 17:09:38.817', '2027-01-08 17:10:27.641', NULL, NULL, DEFAULT, NULL, 'e6764af4c2aa79d193ffdbaff43fcece4535f228', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, '98b5ac5c4ca2cce7', 'd8ec717755a43588', '86a9a7ae8ddc720d', '019240f8218a099c', NULL, NULL, '2027-01-08 17:10:27', NULL, NULL, '019240f8218a099c', NULL, NULL, '2027-01-08 17:09:21.06', NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"98b5ac5c4ca2cce7","disks":[{"drive":"scsi0","volume":"data:base-10001-disk-0","size":67108864}],"readAt":1799428236060,"moves":[]}', false);
INSERT INTO public.templates VALUES (1, 'ubuntu', 300, '127.0.1.1', 'pve1', false, NULL, NULL, '2027-01-08 17:16:51.06', false, NULL, 'lab', 'QEMU', 'PRESENT', '2027-01-08 17:09:21.06', '2027-01-08 17:09:40.24', '2027-01-08 17:15:36.06', NULL, NULL, DEFAULT, NULL, '9f261b301dfaad77a6c174b6823b29c56d20835c', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, '9ec26261c0357cad', '45d72c81248aad7a', '93fb0b1e190855ec', '9ec26261c0357cad', 'CONVERTED', NULL, '2027-01-08 17:14:46', '2027-01-08 17:15:36.06', NULL, NULL, NULL, '{"vmid":300,"name":"ubuntu","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1799428161060,"history":"UNKNOWN","generation":"019240f8218a099c"}', NULL, NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"9ec26261c0357cad","disks":[{"drive":"scsi0","volume":"data:base-300-disk-0","size":67108864}],"readAt":1799428536060,"moves":[]}', false);
INSERT INTO public.templates VALUES (13, 'published-base-pve2', 10402, '127.0.1.1', 'pve2', true, 300, 'pve1', '2027-01-08 17:16:51.06', true, 5, 'lab', 'QEMU', 'PRESENT', '2027-01-08 17:09:32.558', '2027-01-08 17:09:32.804', '2027-01-08 17:11:46.122', NULL, NULL, DEFAULT, NULL, 'ac2c642fb9e12755394dd215b2b4cb6ccff34107', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, '8be8b56a95d39c4c', '7e00df1d9f97b23e', '170856736fc255b8', 'published-1-928a4be7', NULL, NULL, '2027-01-08 17:11:44', NULL, NULL, 'published-1-928a4be7', NULL, NULL, '2027-01-08 17:11:43.06', NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"8be8b56a95d39c4c","disks":[{"drive":"scsi0","volume":"data:base-10402-disk-0","size":67108864}],"readAt":1799428311060,"moves":[]}', false);
INSERT INTO public.templates VALUES (17, 'exam-replica', 10103, '127.0.1.1', 'pve2', true, 403, 'pve1', '2027-01-08 17:16:51.06', true, 2, 'lab', 'QEMU', 'PRESENT', '2027-01-08 17:09:35.12', '2027-01-08 17:09:35.439', '2027-01-08 17:12:19.639', NULL, NULL, DEFAULT, NULL, '2b88332ee6d816e9f30e3b452ca6b941e0937256', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, 'bc15bc25dbe481eb', '3f99ea75effbfdfb', '1d39f1a065673432', '019240f8218a099c', NULL, NULL, '2027-01-08 17:12:17', NULL, NULL, 'b839c52fd85f1eaf', NULL, NULL, '2027-01-08 17:12:17.06', NULL, false, false, 'VERIFIED', NULL, NULL, '5b132b40518828b0', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, true, '{"generation":"bc15bc25dbe481eb","disks":[{"drive":"scsi0","volume":"data:base-10103-disk-0","size":67108864}],"readAt":1799428356060,"moves":[]}', false);
INSERT INTO public.templates VALUES (15, 'late-replica', 10004, '127.0.1.1', 'pve2', true, 401, 'pve1', '2027-01-08 17:16:51.06', true, 1, 'lab', 'QEMU', 'PRESENT', '2027-01-08 17:09:33.979', '2027-01-08 17:09:34.271', '2027-01-08 17:12:03.684', NULL, NULL, DEFAULT, NULL, '1ce5e577f0f43ede8b8cf256831eb01501913a33', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, '425e7a1337885bb2', 'e026e68da5dcaa88', 'e53a9c2d41a013df', '019240f8218a099c', NULL, NULL, '2027-01-08 17:12:01', NULL, NULL, '9db6fe9be9e3f001', NULL, NULL, '2027-01-08 17:12:01.06', NULL, false, false, 'VERIFIED', NULL, NULL, '5b132b40518828b0', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, true, '{"generation":"425e7a1337885bb2","disks":[{"drive":"scsi0","volume":"data:base-10004-disk-0","size":67108864}],"readAt":1799428336060,"moves":[]}', false);
INSERT INTO public.templates VALUES (5, 'course-replica', 10100, '127.0.1.1', 'pve2', true, 402, 'pve1', '2027-01-08 17:16:51.06', true, 2, 'lab', 'QEMU', 'PRESENT', '2027-01-08 17:09:25.512', '2027-01-08 17:09:25.726', '2027-01-08 17:09:43.686', NULL, NULL, DEFAULT, NULL, '64d2a0aab13a3bbdb1241645399f3df39ba5eff4', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, '39a915f9c01da54f', '8a7eeb1fde39dc3e', '22ed86730081034d', '019240f8218a099c', NULL, NULL, '2027-01-08 17:09:41', NULL, NULL, 'f1f302e0c24e0013', NULL, NULL, '2027-01-08 17:09:41.06', NULL, false, false, 'VERIFIED', NULL, NULL, '5b132b40518828b0', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, true, '{"generation":"39a915f9c01da54f","disks":[{"drive":"scsi0","volume":"data:base-10100-disk-0","size":67108864}],"readAt":1799428191060,"moves":[]}', false);
INSERT INTO public.templates VALUES (11, 'mixed-base-pve2', 10200, '127.0.1.1', 'pve2', true, 300, 'pve1', '2027-01-08 17:16:51.06', true, 3, 'lab', 'QEMU', 'PRESENT', '2027-01-08 17:09:29.991', '2027-01-08 17:09:38.819', '2027-01-08 17:10:57.595', NULL, NULL, DEFAULT, NULL, 'e044a6855cb0625c4810ef1f3a5e7639e0638c1c', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, 'da0ffc221c85d3b6', '14e2a6589215488f', '8ec9fde056c25464', '019240f8218a099c', NULL, NULL, '2027-01-08 17:10:57', NULL, NULL, '019240f8218a099c', NULL, NULL, '2027-01-08 17:09:21.06', NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"da0ffc221c85d3b6","disks":[{"drive":"scsi0","volume":"data:base-10200-disk-0","size":67108864}],"readAt":1799428271060,"moves":[]}', false);
INSERT INTO public.templates VALUES (12, 'published-base-pve1', 10401, '127.0.1.1', 'pve1', true, 300, 'pve1', '2027-01-08 17:16:51.06', true, 5, 'lab', 'QEMU', 'PRESENT', '2027-01-08 17:09:32.21', '2027-01-08 17:09:32.803', '2027-01-08 17:11:43.642', NULL, NULL, DEFAULT, NULL, '60bd981f0dabe0bb4689a343b69c15ddd4f48d3a', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, '1e6571a34912c347', '2ddbc31a46c2ce9a', '29558aefed9b4293', 'published-1-928a4be7', NULL, NULL, '2027-01-08 17:11:43', NULL, NULL, 'published-1-928a4be7', NULL, NULL, '2027-01-08 17:11:43.06', NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"1e6571a34912c347","disks":[{"drive":"scsi0","volume":"data:base-10401-disk-0","size":67108864}],"readAt":1799428311060,"moves":[]}', false);
INSERT INTO public.templates VALUES (3, 'ubuntu', 90001, '127.0.1.1', 'pve3', true, NULL, 'pve1', '2027-01-08 17:16:51.06', false, NULL, 'lab', 'QEMU', 'PREVIOUS', '2027-01-08 17:09:24.077', '2027-01-08 17:09:40.799', '2027-01-08 17:09:26.317', NULL, 'previous-90001-ubuntu', DEFAULT, NULL, 'afe3a278229400994f96996f552a3cca7dab1f1e', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, '4b188283ef471514', 'f12fa4b83da79140', 'db965fc8e1c272b7', '019240f8218a099c', NULL, NULL, '2027-01-08 17:09:24', NULL, NULL, '019240f8218a099c', '{"vmid":300,"name":"ubuntu","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1799428161060,"history":"UNKNOWN","generation":"019240f8218a099c"}', NULL, '2027-01-08 17:09:23.673', NULL, false, false, 'VERIFIED', NULL, NULL, '5b132b40518828b0', NULL, NULL, NULL, NULL, NULL, '2027-01-08 17:09:21.06', '2027-01-08 17:15:36.06', '2027-01-15 17:16:43.127', NULL, false, NULL, NULL, false, '{"generation":"4b188283ef471514","disks":[{"drive":"scsi0","volume":"data:base-90001-disk-0","size":67108864}],"readAt":1799428603127,"moves":[]}', false);
INSERT INTO public.templates VALUES (7, 'second', 405, '127.0.1.1', 'pve1', true, 300, 'pve1', '2027-01-08 17:16:51.06', true, 4, 'lab', 'QEMU', 'PRESENT', '2027-01-08 17:10:11.06', '2027-01-08 17:09:38.814', '2027-01-08 17:13:31.06', NULL, NULL, DEFAULT, NULL, '770133299c6d73cf9ffd70d3b3ffec23dc2d93bf', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, '16ccdd7c071848ff', '3dc37ba4d3b6c1c0', 'a90d88e457e4c319', '019240f8218a099c', 'CONVERTED', NULL, '2027-01-08 17:13:31', '2027-01-08 17:12:36.06', NULL, '019240f8218a099c', NULL, NULL, NULL, NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"16ccdd7c071848ff","disks":[{"drive":"scsi0","volume":"data:base-405-disk-0","size":67108864}],"readAt":1799428411060,"moves":[]}', true);
INSERT INTO public.templates VALUES (14, 'late', 401, '127.0.1.1', 'pve1', true, 300, 'pve1', '2027-01-08 17:16:51.06', true, 1, 'lab', 'QEMU', 'PRESENT', '2027-01-08 17:12:01.06', '2027-01-08 17:09:38.8', '2027-01-08 17:12:01.06', NULL, NULL, DEFAULT, NULL, 'cbe50674175b5d110b60eb1885c24b491ddd022d', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, '9db6fe9be9e3f001', '636421932e93f417', '5ba457a20332848a', '019240f8218a099c', 'CONVERTED', NULL, '2027-01-08 17:12:01', NULL, NULL, '019240f8218a099c', NULL, NULL, NULL, NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"9db6fe9be9e3f001","disks":[{"drive":"scsi0","volume":"data:base-401-disk-0","size":67108864}],"readAt":1799428321060,"moves":[]}', true);
INSERT INTO public.templates VALUES (6, 'single', 404, '127.0.1.1', 'pve1', true, 300, 'pve1', '2027-01-08 17:16:51.06', true, 3, 'lab', 'QEMU', 'PRESENT', '2027-01-08 17:09:56.06', '2027-01-08 17:09:38.812', '2027-01-08 17:09:56.06', NULL, NULL, DEFAULT, NULL, '23b6deda05f8b5d167ce8da9a1d9c0ba7af9a7cd', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, '4e7d256fdb2b8d2f', 'e84a9b5aab10a174', '74a70c64082b3052', '019240f8218a099c', 'CONVERTED', NULL, '2027-01-08 17:09:56', NULL, NULL, '019240f8218a099c', NULL, NULL, NULL, NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"4e7d256fdb2b8d2f","disks":[{"drive":"scsi0","volume":"data:base-404-disk-0","size":67108864}],"readAt":1799428196060,"moves":[]}', false);
INSERT INTO public.templates VALUES (19, 'ubuntu-replica', 90002, '127.0.1.1', 'pve2', true, 300, 'pve1', '2027-01-08 17:16:51.06', false, NULL, 'lab', 'QEMU', 'PRESENT', '2027-01-08 17:09:39.629', '2027-01-08 17:09:39.852', '2027-01-08 17:16:40.611', NULL, NULL, DEFAULT, NULL, 'b5a6898855381befb764d8a1211fcd5f34be268d', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, 'a135d721c58c1ede', 'd117d9fd8d355005', 'c77af4a3e13e68e7', '9ec26261c0357cad', NULL, NULL, '2027-01-08 17:16:38', NULL, NULL, '9ec26261c0357cad', NULL, NULL, '2027-01-08 17:16:38.06', NULL, false, false, 'VERIFIED', NULL, NULL, '5b132b40518828b0', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"a135d721c58c1ede","disks":[{"drive":"scsi0","volume":"data:base-90002-disk-0","size":67108864}],"readAt":1799428603127,"moves":[]}', false);
INSERT INTO public.templates VALUES (16, 'exam', 403, '127.0.1.1', 'pve1', true, 300, 'pve1', '2027-01-08 17:16:51.06', true, 2, 'lab', 'QEMU', 'PRESENT', '2027-01-08 17:12:16.06', '2027-01-08 17:09:38.809', '2027-01-08 17:12:16.06', NULL, NULL, DEFAULT, NULL, '0ac5f833e60aedd1241959599583c30eb2852a94', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, 'b839c52fd85f1eaf', '95c96650a86fdcb4', 'ec223dcaf3dfa7c7', '019240f8218a099c', 'CONVERTED', NULL, '2027-01-08 17:12:16', NULL, NULL, '019240f8218a099c', NULL, NULL, NULL, NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"b839c52fd85f1eaf","disks":[{"drive":"scsi0","volume":"data:base-403-disk-0","size":67108864}],"readAt":1799428336060,"moves":[]}', true);
INSERT INTO public.templates VALUES (9, 'plain-base-pve1', 10000, '127.0.1.1', 'pve1', true, 300, 'pve1', '2027-01-08 17:16:51.06', true, 1, 'lab', 'QEMU', 'PRESENT', '2027-01-08 17:09:28.255', '2027-01-08 17:09:38.815', '2027-01-08 17:10:27.615', NULL, NULL, DEFAULT, NULL, 'f6edb66d208531157c24210d547fb954c1e5491c', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, '09a2f3f7d694ed77', '62f199a2754f6282', 'ee96e76780846055', '019240f8218a099c', NULL, NULL, '2027-01-08 17:10:27', NULL, NULL, '019240f8218a099c', NULL, NULL, '2027-01-08 17:10:27.06', NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"09a2f3f7d694ed77","disks":[{"drive":"scsi0","volume":"data:base-10000-disk-0","size":67108864}],"readAt":1799428236060,"moves":[]}', false);
INSERT INTO public.templates VALUES (8, 'first-replica', 10300, '127.0.1.1', 'pve2', true, 405, 'pve1', '2027-01-08 17:16:51.06', true, 4, 'lab', 'QEMU', 'ORPHANED', '2027-01-08 17:09:27.261', '2027-01-08 17:09:35.452', '2027-01-08 17:10:13.699', NULL, NULL, DEFAULT, NULL, 'f386a826a4e241d6da3b5154c955ab8ebc71e99e', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, '05b207df74106a87', '3ebab80d87261131', '22efa5f7ab699c01', '019240f8218a099c', NULL, NULL, '2027-01-08 17:10:11', NULL, NULL, '57949ebf9a9b339b', '{"vmid":405,"name":"first","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1799428211060,"history":"CONVERTED","generation":"57949ebf9a9b339b"}', NULL, '2027-01-08 17:10:11.06', '2027-01-08 17:12:36.06', false, false, 'VERIFIED', NULL, NULL, '5b132b40518828b0', NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-08 17:12:36.06', NULL, NULL, false, NULL, NULL, true, '{"generation":"05b207df74106a87","disks":[{"drive":"scsi0","volume":"data:base-10300-disk-0","size":67108864}],"readAt":1799428221060,"moves":[]}', false);
INSERT INTO public.templates VALUES (18, 'second-replica', 10303, '127.0.1.1', 'pve2', true, 405, 'pve1', '2027-01-08 17:16:51.06', true, 4, 'lab', 'QEMU', 'PRESENT', '2027-01-08 17:09:36.852', '2027-01-08 17:09:37.106', '2027-01-08 17:13:34.652', NULL, NULL, DEFAULT, NULL, 'a1c7d05a2d01903b7db88b1e494329dfcca6730d', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, '0e088772a0e47f50', 'c6f6485a46d32b82', '398d6c6a77cce463', '019240f8218a099c', NULL, NULL, '2027-01-08 17:13:32', NULL, NULL, '16ccdd7c071848ff', NULL, NULL, '2027-01-08 17:13:32.06', NULL, false, false, 'VERIFIED', NULL, NULL, '5b132b40518828b0', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, true, '{"generation":"0e088772a0e47f50","disks":[{"drive":"scsi0","volume":"data:base-10303-disk-0","size":67108864}],"readAt":1799428416060,"moves":[]}', false);
INSERT INTO public.templates VALUES (4, 'course', 402, '127.0.1.1', 'pve1', true, 300, 'pve1', '2027-01-08 17:16:51.06', true, 2, 'lab', 'QEMU', 'PRESENT', '2027-01-08 17:09:41.06', '2027-01-08 17:09:38.803', '2027-01-08 17:09:41.06', NULL, NULL, DEFAULT, NULL, '90af30be4a1f73954b43f130367e4b0954bb2dc0', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, 'f1f302e0c24e0013', '9d437dbc744222ff', '30a43bd63115b096', '019240f8218a099c', 'CONVERTED', NULL, '2027-01-08 17:09:41', NULL, NULL, '019240f8218a099c', NULL, NULL, NULL, NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"f1f302e0c24e0013","disks":[{"drive":"scsi0","volume":"data:base-402-disk-0","size":67108864}],"readAt":1799428181060,"moves":[]}', true);
INSERT INTO public.templates VALUES (20, 'ubuntu-replica', 90003, '127.0.1.1', 'pve3', true, 300, 'pve1', '2027-01-08 17:16:51.06', false, NULL, 'lab', 'QEMU', 'PRESENT', '2027-01-08 17:09:39.762', '2027-01-08 17:09:39.854', '2027-01-08 17:16:43.127', NULL, NULL, DEFAULT, NULL, '37dbac604a6891416e8482b71dc5c2693f0eb3ad', NULL, 536870912, NULL, NULL, NULL, '', NULL, 1, 67108864, 'data', 'data', false, true, 'd4146d4a26f8ded7', 'd079e6596861c3be', '63fa2cc99c21e181', '9ec26261c0357cad', NULL, NULL, '2027-01-08 17:16:41', NULL, NULL, '9ec26261c0357cad', NULL, NULL, '2027-01-08 17:16:40.611', NULL, false, false, 'VERIFIED', NULL, NULL, '5b132b40518828b0', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"d4146d4a26f8ded7","disks":[{"drive":"scsi0","volume":"data:base-90003-disk-0","size":67108864}],"readAt":1799428603127,"moves":[]}', false);


SELECT pg_catalog.setval('public.api_tokens_id_seq', 1, false);


SELECT pg_catalog.setval('public.audit_events_id_seq', 18, true);


SELECT pg_catalog.setval('public.channel_moves_id_seq', 1, false);


SELECT pg_catalog.setval('public.class_machines_id_seq', 11, true);


SELECT pg_catalog.setval('public.classes_id_seq', 5, true);


SELECT pg_catalog.setval('public.families_id_seq', 1, false);


SELECT pg_catalog.setval('public.family_channels_id_seq', 1, false);


SELECT pg_catalog.setval('public.family_versions_id_seq', 1, false);


SELECT pg_catalog.setval('public.hub_events_id_seq', 14, true);


SELECT pg_catalog.setval('public.image_builds_id_seq', 1, false);


SELECT pg_catalog.setval('public.leftover_guests_id_seq', 1, false);


SELECT pg_catalog.setval('public.nodes_id_seq', 3, true);


SELECT pg_catalog.setval('public.plan_blockers_id_seq', 1, false);


SELECT pg_catalog.setval('public.replication_runs_id_seq', 14, true);


SELECT pg_catalog.setval('public.replication_steps_id_seq', 26, true);


SELECT pg_catalog.setval('public.storages_id_seq', 6, true);


SELECT pg_catalog.setval('public.template_changes_id_seq', 36, true);


SELECT pg_catalog.setval('public.templates_id_seq', 20, true);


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


CREATE TRIGGER noted_classes_class_rows AFTER INSERT OR DELETE ON public.classes FOR EACH ROW EXECUTE FUNCTION public.noted_classes_class();


CREATE TRIGGER noted_classes_class_update AFTER UPDATE ON public.classes FOR EACH ROW WHEN (((old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.pool IS DISTINCT FROM new.pool) OR (old.nodes IS DISTINCT FROM new.nodes) OR (old.settings IS DISTINCT FROM new.settings) OR (old.deleted_at IS DISTINCT FROM new.deleted_at))) EXECUTE FUNCTION public.noted_classes_class();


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


CREATE TRIGGER noted_replication_runs_runstate_rows AFTER INSERT OR DELETE ON public.replication_runs FOR EACH ROW EXECUTE FUNCTION public.noted_replication_runs_runstate();


CREATE TRIGGER noted_replication_runs_runstate_update AFTER UPDATE ON public.replication_runs FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.kind IS DISTINCT FROM new.kind) OR (old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.trigger IS DISTINCT FROM new.trigger) OR (old.status IS DISTINCT FROM new.status) OR (old.outcome IS DISTINCT FROM new.outcome) OR (old.request IS DISTINCT FROM new.request) OR (old.class_id IS DISTINCT FROM new.class_id) OR (old.family IS DISTINCT FROM new.family) OR (old.idempotency_key IS DISTINCT FROM new.idempotency_key) OR (old.steps_total IS DISTINCT FROM new.steps_total) OR (old.steps_done IS DISTINCT FROM new.steps_done) OR (old.steps_failed IS DISTINCT FROM new.steps_failed) OR (old.bytes_total IS DISTINCT FROM new.bytes_total) OR (old.requeued_at IS DISTINCT FROM new.requeued_at) OR (old.error_code IS DISTINCT FROM new.error_code) OR (old.error_message IS DISTINCT FROM new.error_message) OR (old.cancel_requested_at IS DISTINCT FROM new.cancel_requested_at) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.started_at IS DISTINCT FROM new.started_at) OR (old.finished_at IS DISTINCT FROM new.finished_at))) EXECUTE FUNCTION public.noted_replication_runs_runstate();


CREATE TRIGGER noted_replication_steps_replicationstep_rows AFTER INSERT OR DELETE ON public.replication_steps FOR EACH ROW EXECUTE FUNCTION public.noted_replication_steps_replicationstep();


CREATE TRIGGER noted_replication_steps_replicationstep_update AFTER UPDATE ON public.replication_steps FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.run_id IS DISTINCT FROM new.run_id) OR (old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.kind IS DISTINCT FROM new.kind) OR (old.guest_kind IS DISTINCT FROM new.guest_kind) OR (old.phase IS DISTINCT FROM new.phase) OR (old.source_vmid IS DISTINCT FROM new.source_vmid) OR (old.source_node IS DISTINCT FROM new.source_node) OR (old.source_generation IS DISTINCT FROM new.source_generation) OR (old.clone_source_vmid IS DISTINCT FROM new.clone_source_vmid) OR (old.clone_source_node IS DISTINCT FROM new.clone_source_node) OR (old.target_node IS DISTINCT FROM new.target_node) OR (old.target_storage IS DISTINCT FROM new.target_storage) OR (old.method IS DISTINCT FROM new.method) OR (old.name IS DISTINCT FROM new.name) OR (old.vmid IS DISTINCT FROM new.vmid) OR (old.remote_cluster_id IS DISTINCT FROM new.remote_cluster_id) OR (old.remote_node IS DISTINCT FROM new.remote_node) OR (old.remote_vmid IS DISTINCT FROM new.remote_vmid) OR (old.remote_upid IS DISTINCT FROM new.remote_upid) OR (old.token IS DISTINCT FROM new.token) OR (old.upid IS DISTINCT FROM new.upid) OR (old.class_id IS DISTINCT FROM new.class_id) OR (old.replaces_vmid IS DISTINCT FROM new.replaces_vmid) OR (old.parameters IS DISTINCT FROM new.parameters) OR (old.has_left_volumes IS DISTINCT FROM new.has_left_volumes) OR (old.has_skipped_volumes IS DISTINCT FROM new.has_skipped_volumes) OR (old.basis IS DISTINCT FROM new.basis) OR (old.rejected_at IS DISTINCT FROM new.rejected_at) OR (old.attempts IS DISTINCT FROM new.attempts) OR (old.not_before IS DISTINCT FROM new.not_before) OR (old.waiting_for IS DISTINCT FROM new.waiting_for) OR (old.bytes_total IS DISTINCT FROM new.bytes_total) OR (old.bytes_done IS DISTINCT FROM new.bytes_done) OR (old.bytes_per_second IS DISTINCT FROM new.bytes_per_second) OR (old.progress_at IS DISTINCT FROM new.progress_at) OR (old.error_code IS DISTINCT FROM new.error_code) OR (old.error_message IS DISTINCT FROM new.error_message) OR (old.error_detail IS DISTINCT FROM new.error_detail) OR (old.error_cause IS DISTINCT FROM new.error_cause) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.started_at IS DISTINCT FROM new.started_at) OR (old.finished_at IS DISTINCT FROM new.finished_at))) EXECUTE FUNCTION public.noted_replication_steps_replicationstep();


CREATE TRIGGER noted_replication_steps_stepstate_rows AFTER INSERT OR DELETE ON public.replication_steps FOR EACH ROW EXECUTE FUNCTION public.noted_replication_steps_stepstate();


CREATE TRIGGER noted_replication_steps_stepstate_update AFTER UPDATE ON public.replication_steps FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.run_id IS DISTINCT FROM new.run_id) OR (old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.kind IS DISTINCT FROM new.kind) OR (old.guest_kind IS DISTINCT FROM new.guest_kind) OR (old.phase IS DISTINCT FROM new.phase) OR (old.source_vmid IS DISTINCT FROM new.source_vmid) OR (old.source_node IS DISTINCT FROM new.source_node) OR (old.source_generation IS DISTINCT FROM new.source_generation) OR (old.clone_source_vmid IS DISTINCT FROM new.clone_source_vmid) OR (old.clone_source_node IS DISTINCT FROM new.clone_source_node) OR (old.target_node IS DISTINCT FROM new.target_node) OR (old.target_storage IS DISTINCT FROM new.target_storage) OR (old.method IS DISTINCT FROM new.method) OR (old.name IS DISTINCT FROM new.name) OR (old.vmid IS DISTINCT FROM new.vmid) OR (old.remote_cluster_id IS DISTINCT FROM new.remote_cluster_id) OR (old.remote_node IS DISTINCT FROM new.remote_node) OR (old.remote_vmid IS DISTINCT FROM new.remote_vmid) OR (old.remote_upid IS DISTINCT FROM new.remote_upid) OR (old.token IS DISTINCT FROM new.token) OR (old.upid IS DISTINCT FROM new.upid) OR (old.class_id IS DISTINCT FROM new.class_id) OR (old.replaces_vmid IS DISTINCT FROM new.replaces_vmid) OR (old.parameters IS DISTINCT FROM new.parameters) OR (old.has_left_volumes IS DISTINCT FROM new.has_left_volumes) OR (old.has_skipped_volumes IS DISTINCT FROM new.has_skipped_volumes) OR (old.basis IS DISTINCT FROM new.basis) OR (old.rejected_at IS DISTINCT FROM new.rejected_at) OR (old.attempts IS DISTINCT FROM new.attempts) OR (old.not_before IS DISTINCT FROM new.not_before) OR (old.waiting_for IS DISTINCT FROM new.waiting_for) OR (old.bytes_total IS DISTINCT FROM new.bytes_total) OR (old.error_code IS DISTINCT FROM new.error_code) OR (old.error_message IS DISTINCT FROM new.error_message) OR (old.error_detail IS DISTINCT FROM new.error_detail) OR (old.error_cause IS DISTINCT FROM new.error_cause) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.started_at IS DISTINCT FROM new.started_at) OR (old.finished_at IS DISTINCT FROM new.finished_at))) EXECUTE FUNCTION public.noted_replication_steps_stepstate();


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


CREATE TRIGGER noted_templates_template_update AFTER UPDATE ON public.templates FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.name IS DISTINCT FROM new.name) OR (old.proxmox_vmid IS DISTINCT FROM new.proxmox_vmid) OR (old.cluster_ip IS DISTINCT FROM new.cluster_ip) OR (old.node IS DISTINCT FROM new.node) OR (old.is_replica IS DISTINCT FROM new.is_replica) OR (old.source_vmid IS DISTINCT FROM new.source_vmid) OR (old.source_node IS DISTINCT FROM new.source_node) OR (old.is_class_template IS DISTINCT FROM new.is_class_template) OR (old.class_id IS DISTINCT FROM new.class_id) OR (old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.kind IS DISTINCT FROM new.kind) OR (old.state IS DISTINCT FROM new.state) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.discovered_at IS DISTINCT FROM new.discovered_at) OR (old.missing_since IS DISTINCT FROM new.missing_since) OR (old.assigned_name IS DISTINCT FROM new.assigned_name) OR (old.proxmox_name IS DISTINCT FROM new.proxmox_name) OR (old.version_id IS DISTINCT FROM new.version_id) OR (old.config_digest IS DISTINCT FROM new.config_digest) OR (old.cores IS DISTINCT FROM new.cores) OR (old.memory_bytes IS DISTINCT FROM new.memory_bytes) OR (old.os_type IS DISTINCT FROM new.os_type) OR (old.boot_cd_drive IS DISTINCT FROM new.boot_cd_drive) OR (old.boot_iso IS DISTINCT FROM new.boot_iso) OR (old.tags IS DISTINCT FROM new.tags) OR (old.pool IS DISTINCT FROM new.pool) OR (old.data_disks IS DISTINCT FROM new.data_disks) OR (old.disk_bytes IS DISTINCT FROM new.disk_bytes) OR (old.storage_names IS DISTINCT FROM new.storage_names) OR (old.clone_storage_names IS DISTINCT FROM new.clone_storage_names) OR (old.on_shared_storage IS DISTINCT FROM new.on_shared_storage) OR (old.linked_clones IS DISTINCT FROM new.linked_clones) OR (old.generation IS DISTINCT FROM new.generation) OR (old.machine_id IS DISTINCT FROM new.machine_id) OR (old.identity IS DISTINCT FROM new.identity) OR (old.build_id IS DISTINCT FROM new.build_id) OR (old.history IS DISTINCT FROM new.history) OR (old.built_at IS DISTINCT FROM new.built_at) OR (old.disk_created_at IS DISTINCT FROM new.disk_created_at) OR (old.reopened_at IS DISTINCT FROM new.reopened_at) OR (old.source_cluster_id IS DISTINCT FROM new.source_cluster_id) OR (old.source_generation IS DISTINCT FROM new.source_generation) OR (old.source_profile IS DISTINCT FROM new.source_profile) OR (old.previous_profile IS DISTINCT FROM new.previous_profile) OR (old.copied_at IS DISTINCT FROM new.copied_at) OR (old.orphaned_at IS DISTINCT FROM new.orphaned_at) OR (old.may_be_newer IS DISTINCT FROM new.may_be_newer) OR (old.has_lost_marker IS DISTINCT FROM new.has_lost_marker) OR (old.integrity IS DISTINCT FROM new.integrity) OR (old.integrity_code IS DISTINCT FROM new.integrity_code) OR (old.integrity_detail IS DISTINCT FROM new.integrity_detail) OR (old.settings_baseline IS DISTINCT FROM new.settings_baseline) OR (old.edit_decision IS DISTINCT FROM new.edit_decision) OR (old.original_baseline IS DISTINCT FROM new.original_baseline) OR (old.compared_settings IS DISTINCT FROM new.compared_settings) OR (old.visible_digest IS DISTINCT FROM new.visible_digest) OR (old.password_changed_at IS DISTINCT FROM new.password_changed_at) OR (old.current_since IS DISTINCT FROM new.current_since) OR (old.replaced_at IS DISTINCT FROM new.replaced_at) OR (old.kept_until IS DISTINCT FROM new.kept_until) OR (old.previous_lost_at IS DISTINCT FROM new.previous_lost_at) OR (old.imported IS DISTINCT FROM new.imported) OR (old.original_template_id IS DISTINCT FROM new.original_template_id) OR (old.created_by IS DISTINCT FROM new.created_by) OR (old.is_base_copy IS DISTINCT FROM new.is_base_copy) OR (old.disk_record IS DISTINCT FROM new.disk_record) OR (old.replicate IS DISTINCT FROM new.replicate))) EXECUTE FUNCTION public.noted_templates_template();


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


