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
    'EMPTY',
    'EXPOSED',
    'NEEDS_NEW_COPY'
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


CREATE TYPE public."TrustVerdict" AS ENUM (
    'TRUSTED',
    'INHERITED',
    'ACCEPTED',
    'UNTRUSTED',
    'PROVISIONAL',
    'HELD'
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
    CREATE OR REPLACE TRIGGER "noted_templates_template_update" AFTER UPDATE ON "templates" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."proxmox_vmid" IS DISTINCT FROM NEW."proxmox_vmid" OR OLD."cluster_ip" IS DISTINCT FROM NEW."cluster_ip" OR OLD."node" IS DISTINCT FROM NEW."node" OR OLD."is_replica" IS DISTINCT FROM NEW."is_replica" OR OLD."source_vmid" IS DISTINCT FROM NEW."source_vmid" OR OLD."source_node" IS DISTINCT FROM NEW."source_node" OR OLD."is_class_template" IS DISTINCT FROM NEW."is_class_template" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."state" IS DISTINCT FROM NEW."state" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."discovered_at" IS DISTINCT FROM NEW."discovered_at" OR OLD."missing_since" IS DISTINCT FROM NEW."missing_since" OR OLD."assigned_name" IS DISTINCT FROM NEW."assigned_name" OR OLD."proxmox_name" IS DISTINCT FROM NEW."proxmox_name" OR OLD."version_id" IS DISTINCT FROM NEW."version_id" OR OLD."config_digest" IS DISTINCT FROM NEW."config_digest" OR OLD."cores" IS DISTINCT FROM NEW."cores" OR OLD."memory_bytes" IS DISTINCT FROM NEW."memory_bytes" OR OLD."os_type" IS DISTINCT FROM NEW."os_type" OR OLD."boot_cd_drive" IS DISTINCT FROM NEW."boot_cd_drive" OR OLD."boot_iso" IS DISTINCT FROM NEW."boot_iso" OR OLD."tags" IS DISTINCT FROM NEW."tags" OR OLD."pool" IS DISTINCT FROM NEW."pool" OR OLD."data_disks" IS DISTINCT FROM NEW."data_disks" OR OLD."disk_bytes" IS DISTINCT FROM NEW."disk_bytes" OR OLD."storage_names" IS DISTINCT FROM NEW."storage_names" OR OLD."clone_storage_names" IS DISTINCT FROM NEW."clone_storage_names" OR OLD."on_shared_storage" IS DISTINCT FROM NEW."on_shared_storage" OR OLD."linked_clones" IS DISTINCT FROM NEW."linked_clones" OR OLD."generation" IS DISTINCT FROM NEW."generation" OR OLD."machine_id" IS DISTINCT FROM NEW."machine_id" OR OLD."identity" IS DISTINCT FROM NEW."identity" OR OLD."build_id" IS DISTINCT FROM NEW."build_id" OR OLD."history" IS DISTINCT FROM NEW."history" OR OLD."built_at" IS DISTINCT FROM NEW."built_at" OR OLD."disk_created_at" IS DISTINCT FROM NEW."disk_created_at" OR OLD."reopened_at" IS DISTINCT FROM NEW."reopened_at" OR OLD."source_cluster_id" IS DISTINCT FROM NEW."source_cluster_id" OR OLD."source_generation" IS DISTINCT FROM NEW."source_generation" OR OLD."source_profile" IS DISTINCT FROM NEW."source_profile" OR OLD."previous_profile" IS DISTINCT FROM NEW."previous_profile" OR OLD."copied_at" IS DISTINCT FROM NEW."copied_at" OR OLD."orphaned_at" IS DISTINCT FROM NEW."orphaned_at" OR OLD."may_be_newer" IS DISTINCT FROM NEW."may_be_newer" OR OLD."has_lost_marker" IS DISTINCT FROM NEW."has_lost_marker" OR OLD."integrity" IS DISTINCT FROM NEW."integrity" OR OLD."integrity_code" IS DISTINCT FROM NEW."integrity_code" OR OLD."integrity_detail" IS DISTINCT FROM NEW."integrity_detail" OR OLD."settings_baseline" IS DISTINCT FROM NEW."settings_baseline" OR OLD."edit_decision" IS DISTINCT FROM NEW."edit_decision" OR OLD."original_baseline" IS DISTINCT FROM NEW."original_baseline" OR OLD."compared_settings" IS DISTINCT FROM NEW."compared_settings" OR OLD."current_since" IS DISTINCT FROM NEW."current_since" OR OLD."replaced_at" IS DISTINCT FROM NEW."replaced_at" OR OLD."kept_until" IS DISTINCT FROM NEW."kept_until" OR OLD."previous_lost_at" IS DISTINCT FROM NEW."previous_lost_at" OR OLD."imported" IS DISTINCT FROM NEW."imported" OR OLD."original_template_id" IS DISTINCT FROM NEW."original_template_id" OR OLD."created_by" IS DISTINCT FROM NEW."created_by" OR OLD."is_base_copy" IS DISTINCT FROM NEW."is_base_copy" OR OLD."disk_record" IS DISTINCT FROM NEW."disk_record" OR OLD."replicate" IS DISTINCT FROM NEW."replicate" OR OLD."trust_facts" IS DISTINCT FROM NEW."trust_facts" OR OLD."trust_verdict" IS DISTINCT FROM NEW."trust_verdict" OR OLD."has_stale_base" IS DISTINCT FROM NEW."has_stale_base" OR OLD."content_stamp" IS DISTINCT FROM NEW."content_stamp" OR OLD."converted_at" IS DISTINCT FROM NEW."converted_at" OR OLD."previous_scan_at" IS DISTINCT FROM NEW."previous_scan_at" OR OLD."same_build_since" IS DISTINCT FROM NEW."same_build_since" OR OLD."inheritance" IS DISTINCT FROM NEW."inheritance") EXECUTE FUNCTION "noted_templates_template"();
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
    CREATE OR REPLACE TRIGGER "noted_replication_runs_replicationrun_update" AFTER UPDATE ON "replication_runs" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."trigger" IS DISTINCT FROM NEW."trigger" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."outcome" IS DISTINCT FROM NEW."outcome" OR OLD."request" IS DISTINCT FROM NEW."request" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."family" IS DISTINCT FROM NEW."family" OR OLD."idempotency_key" IS DISTINCT FROM NEW."idempotency_key" OR OLD."steps_total" IS DISTINCT FROM NEW."steps_total" OR OLD."steps_done" IS DISTINCT FROM NEW."steps_done" OR OLD."steps_failed" IS DISTINCT FROM NEW."steps_failed" OR OLD."bytes_total" IS DISTINCT FROM NEW."bytes_total" OR OLD."bytes_done" IS DISTINCT FROM NEW."bytes_done" OR OLD."overlap_bytes" IS DISTINCT FROM NEW."overlap_bytes" OR OLD."bytes_per_second" IS DISTINCT FROM NEW."bytes_per_second" OR OLD."progress_at" IS DISTINCT FROM NEW."progress_at" OR OLD."advanced_at" IS DISTINCT FROM NEW."advanced_at" OR OLD."requeued_at" IS DISTINCT FROM NEW."requeued_at" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."cancel_requested_at" IS DISTINCT FROM NEW."cancel_requested_at" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."started_at" IS DISTINCT FROM NEW."started_at" OR OLD."finished_at" IS DISTINCT FROM NEW."finished_at" OR OLD."retry_run_id" IS DISTINCT FROM NEW."retry_run_id") EXECUTE FUNCTION "noted_replication_runs_replicationrun"();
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
    CREATE OR REPLACE TRIGGER "noted_replication_runs_runstate_update" AFTER UPDATE ON "replication_runs" FOR EACH ROW WHEN (OLD."id" IS DISTINCT FROM NEW."id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."trigger" IS DISTINCT FROM NEW."trigger" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."outcome" IS DISTINCT FROM NEW."outcome" OR OLD."request" IS DISTINCT FROM NEW."request" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."family" IS DISTINCT FROM NEW."family" OR OLD."idempotency_key" IS DISTINCT FROM NEW."idempotency_key" OR OLD."steps_total" IS DISTINCT FROM NEW."steps_total" OR OLD."steps_done" IS DISTINCT FROM NEW."steps_done" OR OLD."steps_failed" IS DISTINCT FROM NEW."steps_failed" OR OLD."bytes_total" IS DISTINCT FROM NEW."bytes_total" OR OLD."requeued_at" IS DISTINCT FROM NEW."requeued_at" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."cancel_requested_at" IS DISTINCT FROM NEW."cancel_requested_at" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."started_at" IS DISTINCT FROM NEW."started_at" OR OLD."finished_at" IS DISTINCT FROM NEW."finished_at" OR OLD."retry_run_id" IS DISTINCT FROM NEW."retry_run_id") EXECUTE FUNCTION "noted_replication_runs_runstate"();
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
    CREATE OR REPLACE TRIGGER "noted_clusters_placements_update" AFTER UPDATE ON "clusters" FOR EACH ROW WHEN (OLD."removed" IS DISTINCT FROM NEW."removed" OR OLD."quorate" IS DISTINCT FROM NEW."quorate" OR OLD."trust" IS DISTINCT FROM NEW."trust" OR OLD."file_policy" IS DISTINCT FROM NEW."file_policy" OR OLD."namesakes" IS DISTINCT FROM NEW."namesakes" OR OLD."used_aliases" IS DISTINCT FROM NEW."used_aliases" OR OLD."due_work" IS DISTINCT FROM NEW."due_work" OR OLD."paused" IS DISTINCT FROM NEW."paused" OR OLD."status" IS DISTINCT FROM NEW."status") EXECUTE FUNCTION "noted_clusters_placements"();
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
    CREATE OR REPLACE TRIGGER "noted_nodes_placements_update" AFTER UPDATE ON "nodes" FOR EACH ROW WHEN (OLD."state" IS DISTINCT FROM NEW."state" OR OLD."version" IS DISTINCT FROM NEW."version" OR OLD."last_error_code" IS DISTINCT FROM NEW."last_error_code") EXECUTE FUNCTION "noted_nodes_placements"();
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
    updated_at timestamp(3) without time zone NOT NULL,
    image text COLLATE pg_catalog."C",
    planned_image text COLLATE pg_catalog."C"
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
    due_work text DEFAULT '{"dueWork":[]}'::text NOT NULL COLLATE pg_catalog."C",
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
    updated_at timestamp(3) without time zone NOT NULL,
    retry_run_id integer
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
    current_since timestamp(3) without time zone,
    replaced_at timestamp(3) without time zone,
    kept_until timestamp(3) without time zone,
    previous_lost_at timestamp(3) without time zone,
    imported boolean DEFAULT false NOT NULL,
    original_template_id integer,
    created_by text COLLATE pg_catalog."C",
    is_base_copy boolean DEFAULT false NOT NULL,
    disk_record text COLLATE pg_catalog."C",
    replicate boolean DEFAULT false NOT NULL,
    trust_facts text COLLATE pg_catalog."C",
    trust_verdict public."TrustVerdict",
    has_stale_base boolean DEFAULT false NOT NULL,
    content_stamp text COLLATE pg_catalog."C",
    converted_at timestamp(3) without time zone,
    previous_scan_at timestamp(3) without time zone,
    same_build_since timestamp(3) without time zone,
    inheritance text COLLATE pg_catalog."C"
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
    updated_at timestamp(3) without time zone NOT NULL,
    retry_after timestamp(3) without time zone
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


INSERT INTO public._prisma_migrations VALUES ('0469ce6c-2bf1-4127-bdd2-eb869f27bafb', '878daec73083d31407b5d1bcf6fda3ec22b6f049b587150e71d7c9363cd40c9e', '2027-01-09 13:24:11.582031', '20270102000000_initial', NULL, NULL, '2027-01-09 13:24:11.582031', 1);
INSERT INTO public._prisma_migrations VALUES ('64e181e1-d5b4-4a66-a5c5-9d6e59807a3c', '4963d2ba651ec8662f231278ffb96950471cbd25cfb8369465edaf67801bc770', '2027-01-09 13:24:11.582031', '20270102114529_base_copies', NULL, NULL, '2027-01-09 13:24:11.582031', 1);
INSERT INTO public._prisma_migrations VALUES ('f8c0194f-f65e-4c22-b49d-aea458e34b0a', 'e6114370fce91dd2e5f4786d2e1e7eb996f3989ae0cb1f0f673e7c0f7947393a', '2027-01-09 13:24:11.582031', '20270102114721_class_deleted_at', NULL, NULL, '2027-01-09 13:24:11.582031', 1);
INSERT INTO public._prisma_migrations VALUES ('3775d25c-2646-4fa1-8c67-c9d8c5e1b2b4', 'c76e5d50730e26b7a8acf5fd04b6889704683982b82e7d869831f73fcfcdc88d', '2027-01-09 13:24:11.582031', '20270102114736_class_replicate_run', NULL, NULL, '2027-01-09 13:24:11.582031', 1);
INSERT INTO public._prisma_migrations VALUES ('3f57c48b-9743-428e-a3c3-d9ebca572b4d', '27f3cabc544b2852fb452a92a4084ee2b89eae8b3f7802c637a694c819e7e510', '2027-01-09 13:24:11.582031', '20270102121946_disk_record', NULL, NULL, '2027-01-09 13:24:11.582031', 1);
INSERT INTO public._prisma_migrations VALUES ('99b95853-31b3-4a5f-b5fe-0d7cb3332a87', '1b6aec36762d68237a5d771c17a553c74290eec6c971b8306c7a1628034fb459', '2027-01-09 13:24:11.582031', '20270103021126_refused_tags', NULL, NULL, '2027-01-09 13:24:11.582031', 1);
INSERT INTO public._prisma_migrations VALUES ('975ae81a-229f-4e53-87e0-628fd8f808df', 'b6f8c27ed4035751f9557e627d73c433b1c42a7eaa30d4d32580486a813160f3', '2027-01-09 13:24:11.582031', '20270103155445_base_order', NULL, NULL, '2027-01-09 13:24:11.582031', 1);
INSERT INTO public._prisma_migrations VALUES ('8ca1f64f-4fcb-400b-958c-f6c948ce48d5', 'bae34fb0edc0db75201eb2024d0496555d66ed3085852b4f9695c1efbca24978', '2027-01-09 13:24:11.582031', '20270103171000_rejected_reload', NULL, NULL, '2027-01-09 13:24:11.582031', 1);
INSERT INTO public._prisma_migrations VALUES ('09345d0a-c640-416a-89ad-b3b15f583640', 'f1011bd7e5d2098931d8b0ed4cea66740f540a5c6c154e224b294b532a4760ed', '2027-01-09 13:24:11.582031', '20270108154946_trust_verdict', NULL, NULL, '2027-01-09 13:24:11.582031', 1);
INSERT INTO public._prisma_migrations VALUES ('6d6fc15b-2cbe-484c-a163-a207928310bb', 'e1846c84a33d167a8c4f475958dd132e34611de556a734e8eb0f25881d14e072', '2027-01-09 13:24:11.582031', '20270108161224_stored_forms', NULL, NULL, '2027-01-09 13:24:11.582031', 1);
INSERT INTO public._prisma_migrations VALUES ('bc83bf9b-0ae0-4122-bc33-a468bb100698', 'bd4c0238d0a1433952ea80f82cf8af6f0b003bbc7ebc55012ff2a9126c38c608', '2027-01-09 13:24:11.582031', '20270108161224_stored_link_rules', NULL, NULL, '2027-01-09 13:24:11.582031', 1);
INSERT INTO public._prisma_migrations VALUES ('0380e9e1-1e7a-4e77-ac0f-401f6fe1adbe', 'c70119ae1b84bcdf88daa80255faf5012969432535357c5f108457c958ef1a89', '2027-01-09 13:24:11.582031', '20270108164735_student_images', NULL, NULL, '2027-01-09 13:24:11.582031', 1);
INSERT INTO public._prisma_migrations VALUES ('03138704-9008-4239-abc2-1fdb06bd6e83', '25c58b2e40e3e4fbda0929bf0e02bb0cedfd5cebb5c262631789b8dd10ae4294', '2027-01-09 13:24:11.582031', '20270108191740_exposed_replicas', NULL, NULL, '2027-01-09 13:24:11.582031', 1);
INSERT INTO public._prisma_migrations VALUES ('755a50aa-ddd0-4b39-8530-431335bbd543', '136528116e3c687a2620e8ebd64c7658492e0a2fe6c21f9c88f3aa4d9244fb33', '2027-01-09 13:24:11.582031', '20270108191751_stale_base', NULL, NULL, '2027-01-09 13:24:11.582031', 1);
INSERT INTO public._prisma_migrations VALUES ('a9b29b2a-9764-47dc-be91-c4d60a8c7991', '35d15f08b32418c116841515bfd861185af21f6380f5ccb60435a90babee069c', '2027-01-09 13:24:11.582031', '20270108191755_content_stamps', NULL, NULL, '2027-01-09 13:24:11.582031', 1);
INSERT INTO public._prisma_migrations VALUES ('8ab37dc2-dace-46a7-85e1-6a7a49613277', 'd58b3d1cd9ddf34be95d2746a8589970f0f169662b5322c0c3443ee636846e5d', '2027-01-09 13:24:11.582031', '20270108192546_webhook_retry_after', NULL, NULL, '2027-01-09 13:24:11.582031', 1);
INSERT INTO public._prisma_migrations VALUES ('260b96d0-129f-434d-86d7-f6a0098057c7', 'ee7e6f6d4c9e761878e02831d124eb957d738c06e08147c8af849834feaa0514', '2027-01-09 13:24:11.582031', '20270108192640_run_retries', NULL, NULL, '2027-01-09 13:24:11.582031', 1);
INSERT INTO public._prisma_migrations VALUES ('3dcad606-8553-4ccb-9aea-6a9d7f8ca87b', '6194837975e909b92a1c06e3e4bfb282cffa2298fd83218d9a077c2cbaf2b42e', '2027-01-09 13:24:11.582031', '20270108193526_discovery_order', NULL, NULL, '2027-01-09 13:24:11.582031', 1);
INSERT INTO public._prisma_migrations VALUES ('d32bd4e0-03b7-41b1-bef1-2907bf7c90b3', '8194e73273447852c1aee706c2657ada28854eb93f804b6d7d0278204e0be1a2', '2027-01-09 13:24:11.582031', '20270108194304_inheritance', NULL, NULL, '2027-01-09 13:24:11.582031', 1);


INSERT INTO public.api_tokens VALUES (1, 'ci', 'OPERATOR', '["lab"]', '82c7a0550ec2c9a5bc0c8a2bba928cf361cc826e08d9f6e032321cb7dc80126d', '2027-01-09 13:33:07.193', '2027-01-10 13:33:07.193', NULL, NULL, NULL);


INSERT INTO public.applied_tags VALUES ('edge', 90010, 'ca5fd260db488782', NULL, '', 0, NULL, NULL, NULL, NULL, NULL, '');
INSERT INTO public.applied_tags VALUES ('lab', 90012, '9c4ad26998fdf311', NULL, '', 0, NULL, NULL, NULL, NULL, NULL, '');
INSERT INTO public.applied_tags VALUES ('lab', 90013, '9ed5653c6d260c88', NULL, '', 0, NULL, NULL, NULL, NULL, NULL, '');
INSERT INTO public.applied_tags VALUES ('lab', 90014, 'aa06ce584879d56a', NULL, 'revoked-d2605d42-myogrvj5', 0, NULL, NULL, NULL, NULL, NULL, '');
INSERT INTO public.applied_tags VALUES ('edge', 90015, '0a03f42d1a43182c', NULL, 'revoked-f553b8ab-myogrvj5', 0, NULL, NULL, NULL, NULL, NULL, '');
INSERT INTO public.applied_tags VALUES ('lab', 90008, '97cbd39ffb6e9329', NULL, '', 0, NULL, NULL, NULL, NULL, NULL, '');
INSERT INTO public.applied_tags VALUES ('edge', 90009, 'bf939da65e19c682', NULL, '', 0, NULL, NULL, NULL, NULL, NULL, '');
INSERT INTO public.applied_tags VALUES ('lab', 90018, '282b89a17b2418ae', NULL, '', 0, NULL, NULL, NULL, NULL, NULL, '');


INSERT INTO public.audit_events VALUES (1, '2027-01-09 13:24:11.193', 'command line', NULL, 'ADMIN', NULL, 'createWebhook', '{"secret":"***","url":"http://127.0.0.1:42693/***"}', 'webhook 1 (127.0.0.1:42693)', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (2, '2027-01-09 13:24:41.193', 'command line', NULL, 'ADMIN', NULL, 'buildFamily', '{"family":"debian"}', 'family debian', false, 'DONE', NULL, 3, 1);
INSERT INTO public.audit_events VALUES (3, '2027-01-09 13:26:57.193', 'command line', NULL, 'ADMIN', NULL, 'replicate', '{"dryRun":false,"retry":false}', NULL, false, 'DONE', NULL, 5, 1);
INSERT INTO public.audit_events VALUES (4, '2027-01-09 13:27:12.193', 'command line', NULL, 'ADMIN', NULL, 'promoteVersion', '{"channel":"stable","dryRun":false,"family":"debian","version":"20270109.1"}', 'family debian, channel stable, version 20270109.1', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (5, '2027-01-09 13:27:27.193', 'command line', NULL, 'ADMIN', NULL, 'buildFamily', '{"family":"debian"}', 'family debian', false, 'DONE', NULL, 9, 1);
INSERT INTO public.audit_events VALUES (6, '2027-01-09 13:29:47.193', 'command line', NULL, 'ADMIN', NULL, 'replicate', '{"dryRun":false,"retry":false}', NULL, false, 'DONE', NULL, 11, 1);
INSERT INTO public.audit_events VALUES (7, '2027-01-09 13:30:02.193', 'command line', NULL, 'ADMIN', NULL, 'promoteVersion', '{"channel":"stable","dryRun":false,"family":"debian","version":"20270109.2"}', 'family debian, channel stable, version 20270109.2', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (8, '2027-01-09 13:30:17.193', 'command line', NULL, 'ADMIN', NULL, 'buildFamily', '{"family":"debian"}', 'family debian', false, 'DONE', NULL, 15, 1);
INSERT INTO public.audit_events VALUES (9, '2027-01-09 13:32:37.193', 'command line', NULL, 'ADMIN', NULL, 'replicate', '{"dryRun":false,"retry":false}', NULL, false, 'DONE', NULL, 17, 1);
INSERT INTO public.audit_events VALUES (10, '2027-01-09 13:32:52.193', 'command line', NULL, 'ADMIN', NULL, 'revokeVersion', '{"dryRun":false,"family":"debian","reason":"Vulnerable","version":"20270109.3"}', 'family debian, version 20270109.3', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (11, '2027-01-09 13:33:07.193', 'command line', NULL, 'ADMIN', NULL, 'createToken', '{"clusterIds":["lab"],"expiresAt":"2027-01-10T13:33:07.193Z","name":"ci","role":"OPERATOR"}', 'token 1 (ci)', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (12, '2027-01-09 13:33:07.193', 'command line', NULL, 'ADMIN', NULL, 'setReplicationPolicy', '{"clusterId":"lab","dryRun":false,"policy":{"reservePercent":5}}', 'cluster lab', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (13, '2027-01-09 13:33:07.193', 'command line', NULL, 'ADMIN', NULL, 'createClass', '{"clusterId":"lab","dryRun":false,"name":"Linux","roster":"Ada\nBen","source":"debian@stable"}', 'Linux, cluster lab', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (14, '2027-01-09 13:33:07.193', 'command line', NULL, 'ADMIN', NULL, 'deployClass', '{"classId":1,"dryRun":false,"idempotencyKey":"deployment"}', 'class 1', false, 'DONE', NULL, 20, 1);
INSERT INTO public.audit_events VALUES (15, '2027-01-09 13:33:27.193', 'command line', NULL, 'ADMIN', NULL, 'acknowledgeProblem', '{"key":"lab/bridge-vmbr1/BRIDGE_MISSING"}', 'problem lab/bridge-vmbr1/BRIDGE_MISSING', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (16, '2027-01-09 13:33:27.193', 'command line', NULL, 'ADMIN', NULL, 'acknowledgeProblem', '{"key":"lab/removals/IN_GRACE_PERIOD/90014"}', 'problem lab/removals/IN_GRACE_PERIOD/90014', false, 'DONE', NULL, NULL, 1);
INSERT INTO public.audit_events VALUES (17, '2027-01-09 13:33:27.193', 'command line', NULL, 'ADMIN', NULL, 'buildFamily', '{"family":"debian"}', 'family debian', false, 'DONE', NULL, 21, 1);


INSERT INTO public.changed_rows VALUES ('Feed', '61d0f738d94d', NULL, '0');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '3', 'lab', '914');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '2', 'lab', '828');
INSERT INTO public.changed_rows VALUES ('StepState', '2', 'lab', '828');
INSERT INTO public.changed_rows VALUES ('Template', '1', 'lab', '750');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '1', 'lab', '750');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '2', 'lab', '750');
INSERT INTO public.changed_rows VALUES ('Template', '2', 'lab', '758');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '2', 'edge', '779');
INSERT INTO public.changed_rows VALUES ('RunState', '2', 'edge', '779');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '4', 'lab', '828');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '1', 'lab', '802');
INSERT INTO public.changed_rows VALUES ('StepState', '1', 'lab', '802');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '3', 'lab', '802');
INSERT INTO public.changed_rows VALUES ('RunState', '3', 'lab', '914');
INSERT INTO public.changed_rows VALUES ('Template', '3', 'lab', '817');
INSERT INTO public.changed_rows VALUES ('Template', '4', 'lab', '829');
INSERT INTO public.changed_rows VALUES ('Family', '1', NULL, '830');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '1', 'lab', '833');
INSERT INTO public.changed_rows VALUES ('RunState', '1', 'lab', '833');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '3', 'lab', '908');
INSERT INTO public.changed_rows VALUES ('StepState', '3', 'lab', '908');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '5', 'lab', '908');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '4', 'lab', '983');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '4', 'lab', '1015');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '6', 'edge', '1113');
INSERT INTO public.changed_rows VALUES ('StepState', '6', 'edge', '1113');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '8', 'edge', '1123');
INSERT INTO public.changed_rows VALUES ('RunState', '8', 'edge', '1123');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '13', 'edge', '1309');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '17', 'lab', '1461');
INSERT INTO public.changed_rows VALUES ('Template', '16', 'lab', '1491');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '17', 'lab', '1634');
INSERT INTO public.changed_rows VALUES ('StepState', '17', 'lab', '1634');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '18', 'lab', '1641');
INSERT INTO public.changed_rows VALUES ('StepState', '18', 'lab', '1641');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '20', 'edge', '1641');
INSERT INTO public.changed_rows VALUES ('Template', '13', 'edge', '1798');
INSERT INTO public.changed_rows VALUES ('Template', '19', 'edge', '1798');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '27', 'lab', '1943');
INSERT INTO public.changed_rows VALUES ('StepState', '27', 'lab', '1943');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '21', 'lab', '1950');
INSERT INTO public.changed_rows VALUES ('RunState', '21', 'lab', '1950');
INSERT INTO public.changed_rows VALUES ('StepState', '4', 'lab', '983');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '6', 'lab', '983');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '5', 'lab', '994');
INSERT INTO public.changed_rows VALUES ('RunState', '4', 'lab', '1015');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '7', 'lab', '1111');
INSERT INTO public.changed_rows VALUES ('StepState', '7', 'lab', '1111');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '8', 'lab', '1128');
INSERT INTO public.changed_rows VALUES ('StepState', '8', 'lab', '1128');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '10', 'lab', '1128');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '9', 'lab', '1215');
INSERT INTO public.changed_rows VALUES ('StepState', '9', 'lab', '1215');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '12', 'lab', '1302');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '14', 'lab', '1461');
INSERT INTO public.changed_rows VALUES ('Template', '6', 'lab', '1341');
INSERT INTO public.changed_rows VALUES ('StepState', '14', 'lab', '1461');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '15', 'lab', '1443');
INSERT INTO public.changed_rows VALUES ('StepState', '15', 'lab', '1443');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '13', 'edge', '1445');
INSERT INTO public.changed_rows VALUES ('StepState', '13', 'edge', '1445');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '13', 'lab', '1474');
INSERT INTO public.changed_rows VALUES ('RunState', '13', 'lab', '1474');
INSERT INTO public.changed_rows VALUES ('Template', '10', 'lab', '1491');
INSERT INTO public.changed_rows VALUES ('StepState', '5', 'lab', '994');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '7', 'edge', '994');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '23', 'lab', '1848');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '11', 'lab', '1215');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '10', 'lab', '1345');
INSERT INTO public.changed_rows VALUES ('RunState', '10', 'lab', '1345');
INSERT INTO public.changed_rows VALUES ('Template', '7', 'edge', '1361');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '15', 'lab', '1443');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '16', 'edge', '1445');
INSERT INTO public.changed_rows VALUES ('Template', '14', 'lab', '1491');
INSERT INTO public.changed_rows VALUES ('Template', '15', 'edge', '1492');
INSERT INTO public.changed_rows VALUES ('StepState', '23', 'lab', '1848');
INSERT INTO public.changed_rows VALUES ('Placements', 'edge', 'edge', '1743');
INSERT INTO public.changed_rows VALUES ('Template', '11', 'lab', '1744');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '19', 'lab', '1788');
INSERT INTO public.changed_rows VALUES ('RunState', '19', 'lab', '1788');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '22', 'lab', '1839');
INSERT INTO public.changed_rows VALUES ('StepState', '22', 'lab', '1839');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '26', 'lab', '1855');
INSERT INTO public.changed_rows VALUES ('StepState', '26', 'lab', '1855');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '25', 'lab', '1858');
INSERT INTO public.changed_rows VALUES ('StepState', '25', 'lab', '1858');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '24', 'lab', '1869');
INSERT INTO public.changed_rows VALUES ('StepState', '24', 'lab', '1869');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '20', 'lab', '1870');
INSERT INTO public.changed_rows VALUES ('RunState', '20', 'lab', '1870');
INSERT INTO public.changed_rows VALUES ('Family', '2', NULL, '1946');
INSERT INTO public.changed_rows VALUES ('Cluster', 'edge', 'edge', '1960');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '7', 'lab', '1138');
INSERT INTO public.changed_rows VALUES ('RunState', '7', 'lab', '1138');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '9', 'lab', '1221');
INSERT INTO public.changed_rows VALUES ('RunState', '9', 'lab', '1221');
INSERT INTO public.changed_rows VALUES ('Placements', 'lab', 'lab', '1947');
INSERT INTO public.changed_rows VALUES ('Template', '12', 'lab', '1673');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '21', 'lab', '1673');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '16', 'lab', '1677');
INSERT INTO public.changed_rows VALUES ('RunState', '16', 'lab', '1677');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '6', 'edge', '1045');
INSERT INTO public.changed_rows VALUES ('RunState', '6', 'edge', '1045');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '5', 'lab', '1049');
INSERT INTO public.changed_rows VALUES ('RunState', '5', 'lab', '1049');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '8', 'lab', '1111');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '9', 'edge', '1113');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '10', 'lab', '1302');
INSERT INTO public.changed_rows VALUES ('StepState', '10', 'lab', '1302');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '11', 'lab', '1309');
INSERT INTO public.changed_rows VALUES ('StepState', '11', 'lab', '1309');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '12', 'lab', '1341');
INSERT INTO public.changed_rows VALUES ('StepState', '12', 'lab', '1341');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '14', 'lab', '1341');
INSERT INTO public.changed_rows VALUES ('RunState', '14', 'edge', '1456');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '14', 'edge', '1456');
INSERT INTO public.changed_rows VALUES ('Template', '8', 'lab', '1491');
INSERT INTO public.changed_rows VALUES ('Template', '9', 'edge', '1492');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '19', 'lab', '1634');
INSERT INTO public.changed_rows VALUES ('Template', '18', 'lab', '1762');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '28', 'lab', '1959');
INSERT INTO public.changed_rows VALUES ('StepState', '28', 'lab', '1959');
INSERT INTO public.changed_rows VALUES ('Cluster', 'lab', 'lab', '1962');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '29', 'lab', '1974');
INSERT INTO public.changed_rows VALUES ('StepState', '29', 'lab', '1974');
INSERT INTO public.changed_rows VALUES ('Template', '5', 'lab', '1336');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '12', 'edge', '1377');
INSERT INTO public.changed_rows VALUES ('RunState', '12', 'edge', '1377');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '11', 'lab', '1381');
INSERT INTO public.changed_rows VALUES ('RunState', '11', 'lab', '1381');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '16', 'lab', '1551');
INSERT INTO public.changed_rows VALUES ('StepState', '16', 'lab', '1551');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '18', 'lab', '1551');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '15', 'lab', '1557');
INSERT INTO public.changed_rows VALUES ('RunState', '15', 'lab', '1557');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '18', 'edge', '1707');
INSERT INTO public.changed_rows VALUES ('RunState', '18', 'edge', '1707');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '17', 'lab', '1711');
INSERT INTO public.changed_rows VALUES ('RunState', '17', 'lab', '1711');
INSERT INTO public.changed_rows VALUES ('Template', '17', 'lab', '1744');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '21', 'lab', '1762');
INSERT INTO public.changed_rows VALUES ('StepState', '21', 'lab', '1762');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '20', 'lab', '1779');
INSERT INTO public.changed_rows VALUES ('StepState', '20', 'lab', '1779');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '27', 'lab', '1848');
INSERT INTO public.changed_rows VALUES ('Template', '22', 'lab', '1860');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '28', 'lab', '1943');
INSERT INTO public.changed_rows VALUES ('Template', '23', 'lab', '1946');
INSERT INTO public.changed_rows VALUES ('RunState', '22', 'lab', '1959');
INSERT INTO public.changed_rows VALUES ('ReplicationRun', '22', 'lab', '1971');
INSERT INTO public.changed_rows VALUES ('ReplicationStep', '19', 'lab', '1673');
INSERT INTO public.changed_rows VALUES ('StepState', '19', 'lab', '1673');
INSERT INTO public.changed_rows VALUES ('RevokedBuild', 'aa06ce584879d56a', NULL, '1722');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '22', 'edge', '1722');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '23', 'lab', '1722');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '24', 'lab', '1762');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '25', 'lab', '1779');
INSERT INTO public.changed_rows VALUES ('Template', '20', 'lab', '1812');
INSERT INTO public.changed_rows VALUES ('TemplateChange', '26', 'lab', '1839');
INSERT INTO public.changed_rows VALUES ('Template', '21', 'lab', '1860');
INSERT INTO public.changed_rows VALUES ('Class', '1', 'lab', '1817');


INSERT INTO public.channel_moves VALUES (1, 1, 'latest', '2027-01-09 13:24:31.111', NULL, NULL, NULL, '3', NULL, NULL);
INSERT INTO public.channel_moves VALUES (2, 2, 'latest', '2027-01-09 13:26:46.287', NULL, NULL, NULL, '20270109.1', NULL, NULL);
INSERT INTO public.channel_moves VALUES (3, 2, 'stable', '2027-01-09 13:27:12.193', 'command line', NULL, NULL, '20270109.1', NULL, '17012');
INSERT INTO public.channel_moves VALUES (4, 2, 'latest', '2027-01-09 13:29:35.049', NULL, '20270109.1', NULL, '20270109.2', NULL, NULL);
INSERT INTO public.channel_moves VALUES (5, 2, 'stable', '2027-01-09 13:30:02.193', 'command line', '20270109.1', '{"accepted":["a4199d62ec98b6c7"],"excluded":[],"machines":{"a4199d62ec98b6c7":"d4b1bc0586ed1021"}}', '20270109.2', NULL, '17012');
INSERT INTO public.channel_moves VALUES (6, 2, 'latest', '2027-01-09 13:32:26.163', NULL, '20270109.2', NULL, '20270109.3', NULL, NULL);
INSERT INTO public.channel_moves VALUES (7, 2, 'latest', '2027-01-09 13:32:52.193', NULL, '20270109.3', NULL, '20270109.2', NULL, NULL);


INSERT INTO public.class_machines VALUES (2, 1, 'lab', 'STUDENT', 'PRESENT', 2, 10004, 'lab2', 'Linux-Ben', 'Ben', NULL, 10001, 1, true, NULL, 10004, NULL, NULL, '2027-01-09 13:26:15.423', NULL, '2027-01-09 13:33:10.918', '{"kind":"ORIGINAL","generation":"97cbd39ffb6e9329"}', NULL);
INSERT INTO public.class_machines VALUES (1, 1, 'lab', 'STUDENT', 'PRESENT', 1, 10003, 'lab1', 'Linux-Ada', 'Ada', NULL, 10000, 1, true, NULL, 10003, NULL, NULL, '2027-01-09 13:26:15.423', NULL, '2027-01-09 13:33:11.139', '{"kind":"ORIGINAL","generation":"97cbd39ffb6e9329"}', NULL);
INSERT INTO public.class_machines VALUES (3, 1, 'lab', 'TEACHER', 'PRESENT', NULL, 10002, 'lab1', 'Linux-teacher', NULL, NULL, NULL, 1, true, NULL, NULL, NULL, NULL, '2027-01-09 13:26:17.013', NULL, '2027-01-09 13:33:12.596', NULL, NULL);


INSERT INTO public.classes VALUES (1, '0nc3sdkdcqasfl7otvsz', 'Linux', NULL, NULL, NULL, NULL, NULL, NULL, false, 'lab', 90008, 'debian-20270109.2', '97cbd39ffb6e9329', '{"vmid":90008,"name":"debian-20270109.2","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1799501319899,"convertedAt":1799501319000,"builtAt":1799501253000,"history":"CONVERTED","generation":"97cbd39ffb6e9329"}', NULL, NULL, '', 10000, 10099, '<class>-<student>', '', '{"students":2,"teacherMachine":true,"start":false,"allowFullClones":false,"isRangeAutomatic":true,"teacherOnly":false}', 'READY', 1, false, '2027-01-09 13:26:15.4', '2027-01-09 13:26:21.481', NULL);


INSERT INTO public.clusters VALUES ('edge', 'edge', '127.0.2.1', 8006, true, false, 'edge', '9.2.11', true, NULL, NULL, NULL, NULL, NULL, NULL, '{}', NULL, '[]', '[]', '["debian-latest","debian-stable"]', '{"newWork":"IMMINENT","dueWork":[]}', '{"90000":90016}', false, NULL, NULL, 'ONLINE', '2027-01-09 13:24:11.193', 300, '2027-01-09 13:24:11.193', '2027-01-09 13:33:11.193', '2027-01-09 13:33:11.193', NULL, NULL, NULL, '{"edge1": {"used": 2863311530, "seenAt": "2027-01-09T13:33:11.193Z"}, "edge1/data": {"total": 1099511627776, "seenAt": "2027-01-09T13:33:11.193Z", "available": 1098169450496}, "edge1/local": {"total": 107374182400, "seenAt": "2027-01-09T13:33:11.193Z", "available": 107374182400}}', '2027-01-09 13:24:13.688', '2027-01-09 13:26:30.06');
INSERT INTO public.clusters VALUES ('lab', 'lab', '127.0.1.1', 8006, true, false, 'lab', '9.2.11', true, NULL, NULL, NULL, NULL, NULL, NULL, '{}', NULL, '[{"kind":"DEGRADED","code":"BRIDGE_MISSING","subject":"bridge vmbr1","title":"Bridge missing","summary":"Clones of router (9000) cannot start on lab2, because bridge vmbr1 is missing there","message":"Clones of router (9000) cannot start on lab2, because bridge vmbr1 is missing there","nodes":["lab2"],"vmids":[9000]}]', '[]', '["debian-latest","debian-stable"]', '{"newWork":"IMMINENT","dueWork":[{"vmid":90019,"node":"lab2","startsAt":1799501676822},{"vmid":90019,"linkTo":"edge","startsAt":1799501676822}]}', '{"10000":10001,"90000":90021}', false, NULL, NULL, 'ONLINE', '2027-01-09 13:24:11.193', 300, '2027-01-09 13:24:11.193', '2027-01-09 13:34:36.822', '2027-01-09 13:34:36.822', NULL, NULL, NULL, '{"lab1": {"used": 2863311530, "seenAt": "2027-01-09T13:34:36.822Z"}, "lab2": {"used": 2863311530, "seenAt": "2027-01-09T13:34:36.822Z"}, "lab1/data": {"total": 1099511627776, "seenAt": "2027-01-09T13:34:36.822Z", "available": 1097154428928}, "lab2/data": {"total": 1099511627776, "seenAt": "2027-01-09T13:34:36.822Z", "available": 1098228170752}, "lab1/local": {"total": 107374182400, "seenAt": "2027-01-09T13:34:36.822Z", "available": 107374182400}, "lab2/local": {"total": 107374182400, "seenAt": "2027-01-09T13:34:36.822Z", "available": 107374182400}}', '2027-01-09 13:24:13.688', '2027-01-09 13:26:30.131');


INSERT INTO public.families VALUES (1, 'alpine', '{"name":"alpine","originals":{"names":["alpine-*"],"tags":[],"pools":[],"vmids":[]},"version":{"from":"NAME","pattern":"alpine-(?<version>.+)","order":"NUMBER"},"latestAfterMinutes":0,"channels":"none","keep":{},"aliases":{},"removeOriginals":false,"graceDays":30}', true, false, 0, '[]', '2027-01-09 13:24:14.189', '2027-01-09 13:24:14.189');
INSERT INTO public.families VALUES (2, 'debian', '{"name":"debian","source":{"cluster":"lab","image":"debian-13","mirror":"http://127.0.0.1:36179","diskGiB":4,"options":{"ciuser":"admin"},"packages":[],"bootTest":true,"timeoutMinutes":20},"latestAfterMinutes":0,"channels":"none","keep":{"versions":5},"aliases":{"latest":"debian-latest","stable":"debian-stable"},"removeOriginals":true,"graceDays":30}', false, false, 1000000, '[]', '2027-01-09 13:24:43.007', '2027-01-09 13:24:43.007');


INSERT INTO public.family_channels VALUES (1, 1, 'latest', 1, '2027-01-09 13:24:31.111');
INSERT INTO public.family_channels VALUES (3, 2, 'stable', 3, '2027-01-09 13:30:02.193');
INSERT INTO public.family_channels VALUES (2, 2, 'latest', 3, '2027-01-09 13:32:52.193');


INSERT INTO public.family_versions VALUES (1, 1, '3', '{"accepted":["878ba5caa05543c8"],"excluded":[]}', '2027-01-09 13:24:11.193', '2027-01-09 13:24:31.111', NULL, NULL, false, NULL, false, NULL, NULL);
INSERT INTO public.family_versions VALUES (2, 2, '20270109.1', '{"accepted":["a4199d62ec98b6c7"],"excluded":[],"machines":{"a4199d62ec98b6c7":"d4b1bc0586ed1021"}}', '2027-01-09 13:25:51.139', '2027-01-09 13:26:46.287', NULL, '926df94610f518f6', false, NULL, false, NULL, NULL);
INSERT INTO public.family_versions VALUES (3, 2, '20270109.2', '{"accepted":["97cbd39ffb6e9329"],"excluded":[],"machines":{"97cbd39ffb6e9329":"c8d22f3560a81712"}}', '2027-01-09 13:28:39.899', '2027-01-09 13:29:35.049', NULL, '926df94610f518f6', false, NULL, false, NULL, NULL);
INSERT INTO public.family_versions VALUES (4, 2, '20270109.3', '{"accepted":["aa06ce584879d56a"],"excluded":[],"machines":{"aa06ce584879d56a":"d2605d422fbab5ee"}}', '2027-01-09 13:31:30.089', '2027-01-09 13:32:26.163', '2027-01-09 13:32:52.193', '926df94610f518f6', true, '2027-01-09 13:32:52.193', false, 'Vulnerable', 'command line');
INSERT INTO public.family_versions VALUES (5, 2, '20270109.4', '{"accepted":["2b7465c228355145"],"excluded":[],"machines":{"2b7465c228355145":"7c9ea002d0ea427a"}}', '2027-01-09 13:34:36.822', NULL, NULL, '926df94610f518f6', false, NULL, false, NULL, NULL);


INSERT INTO public.hub_events VALUES (1, '2027-01-09 13:24:11.193', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 3 of alpine was discovered', 'alpine', '3', NULL, NULL);
INSERT INTO public.hub_events VALUES (2, '2027-01-09 13:24:31.111', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 3 of alpine is ready', 'alpine', '3', NULL, NULL);
INSERT INTO public.hub_events VALUES (3, '2027-01-09 13:24:31.111', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'alpine@latest now points to 3', 'alpine', '3', 'latest', NULL);
INSERT INTO public.hub_events VALUES (4, '2027-01-09 13:24:31.111', 'RUN_FINISHED', 'lab', 1, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (5, '2027-01-09 13:25:51.139', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 20270109.1 of debian was discovered', 'debian', '20270109.1', NULL, NULL);
INSERT INTO public.hub_events VALUES (6, '2027-01-09 13:25:51.139', 'RUN_FINISHED', 'lab', 3, 'SUCCEEDED', NULL, NULL, 'debian', NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (7, '2027-01-09 13:26:46.287', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 20270109.1 of debian is ready', 'debian', '20270109.1', NULL, NULL);
INSERT INTO public.hub_events VALUES (8, '2027-01-09 13:26:46.287', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@latest now points to 20270109.1', 'debian', '20270109.1', 'latest', NULL);
INSERT INTO public.hub_events VALUES (9, '2027-01-09 13:26:46.287', 'RUN_FINISHED', 'lab', 4, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (10, '2027-01-09 13:26:57.193', 'RUN_FINISHED', 'edge', 6, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (11, '2027-01-09 13:26:57.193', 'RUN_FINISHED', 'lab', 5, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (12, '2027-01-09 13:27:12.193', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@stable was moved to 20270109.1 by command line', 'debian', '20270109.1', 'stable', NULL);
INSERT INTO public.hub_events VALUES (13, '2027-01-09 13:27:14.544', 'RUN_FINISHED', 'edge', 8, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (14, '2027-01-09 13:27:14.545', 'RUN_FINISHED', 'lab', 7, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (15, '2027-01-09 13:28:39.899', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 20270109.2 of debian was discovered', 'debian', '20270109.2', NULL, NULL);
INSERT INTO public.hub_events VALUES (16, '2027-01-09 13:28:39.899', 'RUN_FINISHED', 'lab', 9, 'SUCCEEDED', NULL, NULL, 'debian', NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (17, '2027-01-09 13:29:26.193', 'PROBLEM_OPENED', 'lab', NULL, NULL, 'BRIDGE_MISSING', 'Clones of router (9000) cannot start on lab2, because bridge vmbr1 is missing there.', NULL, NULL, NULL, '{"key":"lab/bridge-vmbr1/BRIDGE_MISSING","severity":"WARNING","since":"2027-01-09T13:24:26.193Z","nodes":["lab2"],"kind":"DEGRADED","subject":"bridge vmbr1","vmid":null,"title":"Bridge missing","summary":"Clones of router (9000) cannot start on lab2, because bridge vmbr1 is missing there.","remedy":{"label":"Create the bridge or SDN network there and apply the configuration, or connect the template to another one","caution":null},"commands":[]}');
INSERT INTO public.hub_events VALUES (18, '2027-01-09 13:29:35.049', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 20270109.2 of debian is ready', 'debian', '20270109.2', NULL, NULL);
INSERT INTO public.hub_events VALUES (19, '2027-01-09 13:29:35.049', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@latest now points to 20270109.2', 'debian', '20270109.2', 'latest', NULL);
INSERT INTO public.hub_events VALUES (20, '2027-01-09 13:29:35.353', 'RUN_FINISHED', 'lab', 10, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (21, '2027-01-09 13:29:47.193', 'RUN_FINISHED', 'edge', 12, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (22, '2027-01-09 13:29:47.193', 'RUN_FINISHED', 'lab', 11, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (23, '2027-01-09 13:30:02.193', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@stable was moved to 20270109.2 by command line', 'debian', '20270109.2', 'stable', NULL);
INSERT INTO public.hub_events VALUES (24, '2027-01-09 13:30:04.483', 'RUN_FINISHED', 'edge', 14, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (25, '2027-01-09 13:30:04.614', 'RUN_FINISHED', 'lab', 13, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (26, '2027-01-09 13:31:30.089', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 20270109.3 of debian was discovered', 'debian', '20270109.3', NULL, NULL);
INSERT INTO public.hub_events VALUES (27, '2027-01-09 13:31:30.089', 'RUN_FINISHED', 'lab', 15, 'SUCCEEDED', NULL, NULL, 'debian', NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (28, '2027-01-09 13:32:26.163', 'VERSION_READY', NULL, NULL, NULL, NULL, 'Version 20270109.3 of debian is ready', 'debian', '20270109.3', NULL, NULL);
INSERT INTO public.hub_events VALUES (29, '2027-01-09 13:32:26.163', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@latest now points to 20270109.3', 'debian', '20270109.3', 'latest', NULL);
INSERT INTO public.hub_events VALUES (30, '2027-01-09 13:32:26.429', 'RUN_FINISHED', 'lab', 16, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (31, '2027-01-09 13:32:37.193', 'RUN_FINISHED', 'edge', 18, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (32, '2027-01-09 13:32:37.193', 'RUN_FINISHED', 'lab', 17, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (33, '2027-01-09 13:32:52.193', 'VERSION_REVOKED', NULL, NULL, NULL, NULL, 'Version 20270109.3 of debian was revoked by command line: Vulnerable', 'debian', '20270109.3', NULL, NULL);
INSERT INTO public.hub_events VALUES (34, '2027-01-09 13:32:52.193', 'CHANNEL_MOVED', NULL, NULL, NULL, NULL, 'debian@latest now points to 20270109.2', 'debian', '20270109.2', 'latest', NULL);
INSERT INTO public.hub_events VALUES (35, '2027-01-09 13:32:54.617', 'RUN_FINISHED', 'lab', 19, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (36, '2027-01-09 13:33:12.596', 'RUN_FINISHED', 'lab', 20, 'SUCCEEDED', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hub_events VALUES (37, '2027-01-09 13:34:36.822', 'VERSION_DISCOVERED', NULL, NULL, NULL, NULL, 'Version 20270109.4 of debian was discovered', 'debian', '20270109.4', NULL, NULL);
INSERT INTO public.hub_events VALUES (38, '2027-01-09 13:34:36.822', 'RUN_FINISHED', 'lab', 21, 'SUCCEEDED', NULL, NULL, 'debian', NULL, NULL, NULL);


INSERT INTO public.idempotent_results VALUES ('replication/class-1-after-0', 'submit', '4c7de832bff1b33d4e50275091996b7a0aba2d2ea4aef814d9f6bfbaa3622b51', '[20]', '2027-01-09 13:33:07.193');


INSERT INTO public.image_builds VALUES (1, 'nozhmjuc6dxqukx311w7', 'debian', '20270109.1', 'lab', 3, 'SUCCEEDED', 'debian-13', 'http://127.0.0.1:36179/trixie/20261101-2537/debian-13-genericcloud-amd64-20261101-2537.qcow2', 'sha512:829fa48e22c2c70cc3a23b3768e97962060ab8c96670687825f442f92b6b99dfa11cc892d3984acc7fe6c7ec1444738d77b33e8a28949a4a419fd7322a731585', '20261101-2537', '2026-11-01 00:00:00', 'CHECKSUM', NULL, NULL, '0ffd3748a0e11a67', 'PASSED', 'a4199d62ec98b6c7', '{"imageFile":"template-hub-debian-d7322a731585.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}', '{"vm":{"vmid":90002,"identity":"9fc88c5e251dc91c","volume":"data:90002/vm-90002-disk-0.qcow2"},"clone":{"vmid":90003,"identity":"dca5bc77aec162e6","startedAt":1799501089261},"hasPassedTest":true}', NULL, NULL, '2027-01-09 13:24:42.193', '2027-01-09 13:25:51.139');
INSERT INTO public.image_builds VALUES (3, 'u4mhqdlb8mvr804mieun', 'debian', '20270109.3', 'lab', 15, 'SUCCEEDED', 'debian-13', 'http://127.0.0.1:36179/trixie/20261103-2537/debian-13-genericcloud-amd64-20261103-2537.qcow2', 'sha512:dfecb06ad1968aaf957a17894a9993a5c63e2df7f80859bc8597745b65d227d5b04f1d8993d00bb2e7e8dd6a813496b87806de525b5c8e2098794eb9a27489e4', '20261103-2537', '2026-11-03 00:00:00', 'CHECKSUM', NULL, NULL, '0ffd3748a0e11a67', 'PASSED', 'aa06ce584879d56a', '{"imageFile":"template-hub-debian-4eb9a27489e4.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}', '{"vm":{"vmid":90014,"identity":"998a1f943958f49b","volume":"data:90014/vm-90014-disk-0.qcow2"},"clone":{"vmid":90015,"identity":"5e12b7e7602f45d2","startedAt":1799501428168},"hasPassedTest":true}', NULL, NULL, '2027-01-09 13:30:21.193', '2027-01-09 13:31:30.089');
INSERT INTO public.image_builds VALUES (4, '210mzptsserjltakclpn', 'debian', '20270109.4', 'lab', 21, 'SUCCEEDED', 'debian-13', 'http://127.0.0.1:36179/trixie/20261104-2537/debian-13-genericcloud-amd64-20261104-2537.qcow2', 'sha512:6c07622d66054ea1e9a11e887610a145deff790f7f19146c1bbf33979c585be5dd63aa2bb317566029740ba7254ee9a6bfdb08e5c30fb8a1edca3b7a562f399e', '20261104-2537', '2026-11-04 00:00:00', 'CHECKSUM', NULL, NULL, '0ffd3748a0e11a67', 'PASSED', '2b7465c228355145', '{"imageFile":"template-hub-debian-3b7a562f399e.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}', '{"vm":{"vmid":90019,"identity":"9e2c9b379551668e","volume":"data:90019/vm-90019-disk-0.qcow2"},"clone":{"vmid":90020,"identity":"6dbd0984c4db4867","startedAt":1799501614950},"hasPassedTest":true}', NULL, NULL, '2027-01-09 13:33:28.193', '2027-01-09 13:34:36.822');
INSERT INTO public.image_builds VALUES (2, 'kjcnrvttvac5gicxcnhp', 'debian', '20270109.2', 'lab', 9, 'SUCCEEDED', 'debian-13', 'http://127.0.0.1:36179/trixie/20261102-2537/debian-13-genericcloud-amd64-20261102-2537.qcow2', 'sha512:94377b774af3c6d4b7a88698004ebf32479e9c53e633418c07726dcdee6cac30e5bb6fbd793f4debf19fa820940693e51a5bace6f085afd85ee5a5c621980e12', '20261102-2537', '2026-11-02 00:00:00', 'CHECKSUM', NULL, NULL, '0ffd3748a0e11a67', 'PASSED', '97cbd39ffb6e9329', '{"imageFile":"template-hub-debian-a5c621980e12.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}', '{"vm":{"vmid":90008,"identity":"9524fe48b30d962b","volume":"data:90008/vm-90008-disk-0.qcow2"},"clone":{"vmid":90009,"identity":"f8c31824528bc76a","startedAt":1799501257982},"hasPassedTest":true}', NULL, NULL, '2027-01-09 13:27:31.193', '2027-01-09 13:28:39.899');


INSERT INTO public.leases VALUES ('tags/lab', 'vm/11513/0s9sqzdbivk5um9j56e5/f689981c7830', 7, '1970-01-01 00:00:00');
INSERT INTO public.leases VALUES ('replication/edge', 'vm/11513/0s9sqzdbivk5um9j56e5/f689981c7830', 6, '1970-01-01 00:00:00');
INSERT INTO public.leases VALUES ('families', '', 17, '1970-01-01 00:00:00');
INSERT INTO public.leases VALUES ('replication/lab', 'vm/11513/0s9sqzdbivk5um9j56e5/f689981c7830', 17, '2027-01-09 13:35:01.822');
INSERT INTO public.leases VALUES ('tags/edge', 'vm/11513/0s9sqzdbivk5um9j56e5/f689981c7830', 6, '1970-01-01 00:00:00');


INSERT INTO public.link_states VALUES ('lab', 'edge', '{"paused":false,"templates":{"include":{"names":["debian*"],"tags":[],"pools":[],"vmids":[]},"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"storage":{},"bridge":{},"concurrency":2,"quietHours":[],"timezone":"UTC","outdated":"replace"}', NULL, NULL);


INSERT INTO public.nodes VALUES (1, 'edge', 'edge1', 'ONLINE', '9.2.11', 8, 34359738368, 5, NULL, NULL, NULL);
INSERT INTO public.nodes VALUES (3, 'lab', 'lab2', 'ONLINE', '9.2.11', 8, 34359738368, 7, NULL, NULL, NULL);
INSERT INTO public.nodes VALUES (2, 'lab', 'lab1', 'ONLINE', '9.2.11', 8, 34359738368, 11, NULL, NULL, NULL);


INSERT INTO public.pending_original_removals VALUES (17, 'debian-20270109.3', 'aa06ce584879d56a', '2027-01-09 13:32:52.193');
INSERT INTO public.pending_original_removals VALUES (19, 'debian-20270109.3', '0a03f42d1a43182c', '2027-01-09 13:32:52.193');


INSERT INTO public.pending_removals VALUES ('lab', 90014, 'revoked-90014-debian-20270109.3', 'lab1', 'RETIRED_ORIGINAL', '["RETIRED_ORIGINAL",17,"aa06ce584879d56a","17012",[4,"2027-01-09T13:32:52.193Z","926df94610f518f6"]]', NULL, true, false, 'IN_GRACE_PERIOD', 'Original template 90014 will be removed on 2027-02-08 because family debian has retired version 20270109.3. To keep the template, point a channel to 20270109.3, after undoing any revocation.');


INSERT INTO public.problem_records VALUES ('lab/removals/IN_GRACE_PERIOD/90014', 'lab', '2027-01-09 13:32:52.193', 'INFO', 'lab1', '{"kind":"PENDING","code":"IN_GRACE_PERIOD","subject":"removals","vmid":90014,"title":"Removal pending","summary":"revoked-90014-debian-20270109.3 (90014) on lab1 will be deleted on 2027-02-08, when its grace period ends.","message":"revoked-90014-debian-20270109.3 (90014) on lab1 has not been removed yet: Original template 90014 will be removed on 2027-02-08 because family debian has retired version 20270109.3. To keep the template, point a channel to 20270109.3, after undoing any revocation.","commands":[]}', false, NULL, true, NULL, false);
INSERT INTO public.problem_records VALUES ('lab/bridge-vmbr1/BRIDGE_MISSING', 'lab', '2027-01-09 13:24:26.193', 'WARNING', 'lab2', '{"kind":"DEGRADED","code":"BRIDGE_MISSING","subject":"bridge vmbr1","vmid":null,"title":"Bridge missing","summary":"Clones of router (9000) cannot start on lab2, because bridge vmbr1 is missing there.","message":"Clones of router (9000) cannot start on lab2, because bridge vmbr1 is missing there.","remedy":{"label":"Create the bridge or SDN network there and apply the configuration, or connect the template to another one","caution":null},"commands":[]}', true, NULL, true, NULL, false);
INSERT INTO public.problem_records VALUES ('lab/replicas/REPLICA_WAITING/90019', 'lab', '2027-01-09 13:34:36.822', 'INFO', 'lab2', '{"kind":"PENDING","code":"REPLICA_WAITING","subject":"replicas","vmid":90019,"title":"Copy planned","summary":"debian-20270109.4 (90019): The copy is planned.","message":"debian-20270109.4 (90019): The copy starts by itself at about 2027-01-09 13:34 UTC, or after the run ahead of it.","commands":[]}', false, NULL, false, NULL, false);


INSERT INTO public.recovery_states VALUES ('edge', '17012', '[]');
INSERT INTO public.recovery_states VALUES ('lab', '17012', '[]');


INSERT INTO public.replication_policies VALUES ('lab', '{"paused":false,"mode":"ALL_NODES","templates":{"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"nodes":{"exclude":[]},"storage":{},"namePattern":"<name>-replica","limits":{"perSource":1,"perTarget":1,"perStorage":2},"quietHours":[],"timezone":"UTC","sharedStorage":"replicate","fullCloneOnly":"skip","copyFrom":"any","reservePercent":5,"sameName":"merge","outdated":"replace","keepPreviousDays":7,"orphans":"keep"}', '2027-01-09 13:33:07.193');


INSERT INTO public.replication_runs VALUES (2, 'REPLICATION', 'edge', 'BOOT', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, '2027-01-09 13:24:11.193', NULL, NULL, NULL, NULL, '2027-01-09 13:24:11.193', '2027-01-09 13:24:11.193', '2027-01-09 13:24:11.193', '2027-01-09 13:24:27.961', NULL);
INSERT INTO public.replication_runs VALUES (18, 'REPLICATION', 'edge', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, '2027-01-09 13:32:37.193', NULL, NULL, NULL, NULL, '2027-01-09 13:32:37.193', '2027-01-09 13:32:37.193', '2027-01-09 13:32:37.193', '2027-01-09 13:26:09.448', NULL);
INSERT INTO public.replication_runs VALUES (17, 'REPLICATION', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, '2027-01-09 13:32:37.193', NULL, NULL, NULL, NULL, '2027-01-09 13:32:37.193', '2027-01-09 13:32:37.193', '2027-01-09 13:32:37.193', '2027-01-09 13:26:09.62', NULL);
INSERT INTO public.replication_runs VALUES (13, 'REPLICATION', 'lab', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 2, 0, 8589934592, 8589934592, 0, NULL, '2027-01-09 13:30:03.477', '2027-01-09 13:30:04.614', NULL, NULL, NULL, NULL, '2027-01-09 13:30:02.193', '2027-01-09 13:30:02.193', '2027-01-09 13:30:04.614', '2027-01-09 13:25:49.684', NULL);
INSERT INTO public.replication_runs VALUES (3, 'BUILD', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"sourceHash":"fb400aedf72fe11a","force":false,"retry":false,"isAdmin":true}', NULL, 'debian', NULL, 1, 1, 0, 0, 0, 0, NULL, '2027-01-09 13:24:46.767', '2027-01-09 13:25:51.139', NULL, NULL, NULL, NULL, '2027-01-09 13:24:42.193', '2027-01-09 13:24:42.193', '2027-01-09 13:25:51.139', '2027-01-09 13:24:52.442', NULL);
INSERT INTO public.replication_runs VALUES (4, 'REPLICATION', 'lab', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 2, 0, 8589934592, 8589934592, 0, NULL, '2027-01-09 13:26:40.641', '2027-01-09 13:26:46.287', NULL, NULL, NULL, NULL, '2027-01-09 13:25:51.139', '2027-01-09 13:25:51.139', '2027-01-09 13:26:46.287', '2027-01-09 13:25:06.932', NULL);
INSERT INTO public.replication_runs VALUES (6, 'REPLICATION', 'edge', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, '2027-01-09 13:26:57.193', NULL, NULL, NULL, NULL, '2027-01-09 13:26:57.193', '2027-01-09 13:26:57.193', '2027-01-09 13:26:57.193', '2027-01-09 13:25:10.721', NULL);
INSERT INTO public.replication_runs VALUES (22, 'REPLICATION', 'lab', 'CHANGE', 'RUNNING', NULL, '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 0, 0, 8589934592, 2147483648, 0, NULL, '2027-01-09 13:34:37.126', '2027-01-09 13:34:38.894', NULL, NULL, NULL, NULL, '2027-01-09 13:34:36.822', '2027-01-09 13:34:36.822', NULL, '2027-01-09 13:26:30.69', NULL);
INSERT INTO public.replication_runs VALUES (5, 'REPLICATION', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, '2027-01-09 13:26:57.193', NULL, NULL, NULL, NULL, '2027-01-09 13:26:57.193', '2027-01-09 13:26:57.193', '2027-01-09 13:26:57.193', '2027-01-09 13:25:10.99', NULL);
INSERT INTO public.replication_runs VALUES (8, 'REPLICATION', 'edge', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 1, 1, 0, 4294967296, 4294967296, 0, NULL, '2027-01-09 13:27:12.475', '2027-01-09 13:27:14.544', NULL, NULL, NULL, NULL, '2027-01-09 13:27:12.193', '2027-01-09 13:27:12.193', '2027-01-09 13:27:14.544', '2027-01-09 13:25:17.217', NULL);
INSERT INTO public.replication_runs VALUES (7, 'REPLICATION', 'lab', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 2, 0, 8589934592, 8589934592, 0, NULL, '2027-01-09 13:27:13.492', '2027-01-09 13:27:14.545', NULL, NULL, NULL, NULL, '2027-01-09 13:27:12.193', '2027-01-09 13:27:12.193', '2027-01-09 13:27:14.545', '2027-01-09 13:25:18.87', NULL);
INSERT INTO public.replication_runs VALUES (1, 'REPLICATION', 'lab', 'BOOT', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 2, 0, 2147483648, 2147483648, 0, NULL, '2027-01-09 13:24:26.241', '2027-01-09 13:24:31.111', NULL, NULL, NULL, NULL, '2027-01-09 13:24:11.193', '2027-01-09 13:24:11.193', '2027-01-09 13:24:31.111', '2027-01-09 13:24:41.092', NULL);
INSERT INTO public.replication_runs VALUES (20, 'CLASS_DEPLOY', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"students":2,"allowFullClones":false,"teacherMachine":true,"teacherOnly":false,"idempotencyKey":"5e7a6e5cfc00744abe677e906caaa7d4f9cc91b756816201d3f1af0e3165db57","token":"gdh9tq2hlc0p8fqtnt3u"}', 1, NULL, NULL, 5, 5, 0, 12884901888, 12884901888, 0, NULL, '2027-01-09 13:33:10.786', '2027-01-09 13:33:12.596', NULL, NULL, NULL, NULL, '2027-01-09 13:33:07.193', '2027-01-09 13:33:08.193', '2027-01-09 13:33:12.596', '2027-01-09 13:26:21.446', NULL);
INSERT INTO public.replication_runs VALUES (10, 'REPLICATION', 'lab', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 3, 3, 0, 8589934592, 8589934592, 0, NULL, '2027-01-09 13:29:30.092', '2027-01-09 13:29:35.353', NULL, NULL, NULL, NULL, '2027-01-09 13:28:39.899', '2027-01-09 13:28:39.899', '2027-01-09 13:29:35.353', '2027-01-09 13:25:36.731', NULL);
INSERT INTO public.replication_runs VALUES (12, 'REPLICATION', 'edge', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, '2027-01-09 13:29:47.193', NULL, NULL, NULL, NULL, '2027-01-09 13:29:47.193', '2027-01-09 13:29:47.193', '2027-01-09 13:29:47.193', '2027-01-09 13:25:40.282', NULL);
INSERT INTO public.replication_runs VALUES (15, 'BUILD', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"sourceHash":"fb400aedf72fe11a","force":false,"retry":false,"isAdmin":true}', NULL, 'debian', NULL, 1, 1, 0, 0, 0, 0, NULL, '2027-01-09 13:30:25.737', '2027-01-09 13:31:30.089', NULL, NULL, NULL, NULL, '2027-01-09 13:30:17.193', '2027-01-09 13:30:19.193', '2027-01-09 13:31:30.089', '2027-01-09 13:25:57.246', NULL);
INSERT INTO public.replication_runs VALUES (11, 'REPLICATION', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"asked":true,"retry":false}', NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, '2027-01-09 13:29:47.193', NULL, NULL, NULL, NULL, '2027-01-09 13:29:47.193', '2027-01-09 13:29:47.193', '2027-01-09 13:29:47.193', '2027-01-09 13:25:40.524', NULL);
INSERT INTO public.replication_runs VALUES (9, 'BUILD', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"sourceHash":"fb400aedf72fe11a","force":false,"retry":false,"isAdmin":true}', NULL, 'debian', NULL, 1, 1, 0, 0, 0, 0, NULL, '2027-01-09 13:27:35.616', '2027-01-09 13:28:39.899', NULL, NULL, NULL, NULL, '2027-01-09 13:27:27.193', '2027-01-09 13:27:29.193', '2027-01-09 13:28:39.899', '2027-01-09 13:25:24.872', NULL);
INSERT INTO public.replication_runs VALUES (21, 'BUILD', 'lab', 'COMMAND', 'FINISHED', 'SUCCEEDED', '{"sourceHash":"fb400aedf72fe11a","force":false,"retry":false,"isAdmin":true}', NULL, 'debian', NULL, 1, 1, 0, 0, 0, 0, NULL, '2027-01-09 13:33:32.576', '2027-01-09 13:34:36.822', NULL, NULL, NULL, NULL, '2027-01-09 13:33:28.193', '2027-01-09 13:33:28.193', '2027-01-09 13:34:36.822', '2027-01-09 13:26:27.057', NULL);
INSERT INTO public.replication_runs VALUES (16, 'REPLICATION', 'lab', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 3, 3, 0, 8589934592, 8589934592, 0, NULL, '2027-01-09 13:32:20.441', '2027-01-09 13:32:26.429', NULL, NULL, NULL, NULL, '2027-01-09 13:31:30.089', '2027-01-09 13:31:30.089', '2027-01-09 13:32:26.429', '2027-01-09 13:26:07.51', NULL);
INSERT INTO public.replication_runs VALUES (14, 'REPLICATION', 'edge', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 1, 1, 0, 4294967296, 4294967296, 0, NULL, '2027-01-09 13:30:02.478', '2027-01-09 13:30:04.483', NULL, NULL, NULL, NULL, '2027-01-09 13:30:02.193', '2027-01-09 13:30:02.193', '2027-01-09 13:30:04.483', '2027-01-09 13:25:47.231', NULL);
INSERT INTO public.replication_runs VALUES (19, 'REPLICATION', 'lab', 'CHANGE', 'FINISHED', 'SUCCEEDED', '{"asked":false,"retry":false}', NULL, NULL, NULL, 2, 2, 0, 4294967296, 4294967296, 0, NULL, '2027-01-09 13:32:52.478', '2027-01-09 13:32:54.617', NULL, NULL, NULL, NULL, '2027-01-09 13:32:52.193', '2027-01-09 13:32:52.193', '2027-01-09 13:32:54.617', '2027-01-09 13:26:14.237', NULL);


INSERT INTO public.replication_steps VALUES (1, 1, 'lab', 'REPLICA', 'QEMU', 'DONE', 9000, 'lab1', '89a42549ad822e94', 9000, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'router-replica', 90000, NULL, NULL, NULL, NULL, 'mcp9pqf9dhv4lrfrdukv', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":9000}]}],"content":"4375fef20c26e97f"},"prepared":true,"made":"baf12def0f8fa1da incomplete-90000-router-replica","identity":"ea014a2e19b0d5b1","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":1073741824},"avoid":[],"result":{"generation":"baf12def0f8fa1da","configDigest":"becef8a130edbec549ba09531b5e694090c8980b"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"f28e987a896d3ec6","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"fb1fd0ec7dbd3c8a","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099301912576},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1099511627776}]}', NULL, 0, NULL, NULL, 1073741824, 1073741824, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-09 13:24:30.712', '2027-01-09 13:24:11.193', '2027-01-09 13:24:20.441', '2027-01-09 13:24:36.025');
INSERT INTO public.replication_steps VALUES (27, 21, 'lab', 'BUILD', 'QEMU', 'DONE', 0, NULL, NULL, NULL, NULL, 'lab1', 'data', 'IMPORT', 'debian-20270109.4', 90019, NULL, NULL, NULL, NULL, '210mzptsserjltakclpn', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-09 13:26:23.31', '2027-01-09 13:33:28.193', '2027-01-09 13:34:36.822', '2027-01-09 13:26:25.785');
INSERT INTO public.replication_steps VALUES (29, 22, 'lab', 'TRANSFER', 'QEMU', 'MIGRATING', 90019, 'lab1', '2b7465c228355145', 90019, 'lab1', 'lab1', NULL, 'REMOTE_MIGRATE', 'debian-20270109.4', 90021, 'edge', 'edge1', 90016, NULL, 'okle2j6xgvrau7hiwqb5', 'UPID:lab1:000006D9:00067377:6B42376E:qmigrate:90021:hub@pve!hub:', NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","concurrency":2}},"prepared":true,"made":"6182779097cc0c9d incomplete-90016-debian-20270109.4","identity":"69f54cd3ab50f598","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"sent":{"firewall":"c386f52fc45490db"},"avoid":[90016]}', DEFAULT, DEFAULT, '{"template":"bf65017cc6af8914","policy":"95cb9b4f84ceff13","rights":"46ac5eba068257f8","method":"de2cba7f415f6747","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1097154428928},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1098169450496}]}', NULL, 0, NULL, NULL, 4294967296, 2147483648, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-09 13:26:29.982', '2027-01-09 13:34:36.822', NULL, '2027-01-09 13:26:30.685');
INSERT INTO public.replication_steps VALUES (3, 3, 'lab', 'BUILD', 'QEMU', 'DONE', 0, NULL, NULL, NULL, NULL, 'lab1', 'data', 'IMPORT', 'debian-20270109.1', 90002, NULL, NULL, NULL, NULL, 'nozhmjuc6dxqukx311w7', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-09 13:24:45.107', '2027-01-09 13:24:42.193', '2027-01-09 13:25:51.139', '2027-01-09 13:24:50.149');
INSERT INTO public.replication_steps VALUES (2, 1, 'lab', 'REPLICA', 'LXC', 'DONE', 9100, 'lab1', '878ba5caa05543c8', 9100, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'alpine-3-replica', 90001, NULL, NULL, NULL, NULL, 'waidq56gerjg5qqhakye', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":9100}]}],"content":"b1e81c74b3d20d61"},"prepared":true,"made":"8c74396859a0ae63 incomplete-90001-alpine-3-replica","identity":"bcceb0189022d8f9","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":1073741824},"avoid":[],"result":{"generation":"8c74396859a0ae63","configDigest":"11518e690383c306b72cff69cf57741dc1cb9774"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"8c4bc83ae81b7f2b","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"5b229353fdb25478","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099301912576},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1099511627776}]}', NULL, 0, NULL, NULL, 1073741824, 1073741824, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-09 13:24:30.712', '2027-01-09 13:24:20.441', '2027-01-09 13:24:31.111', '2027-01-09 13:24:38.828');
INSERT INTO public.replication_steps VALUES (5, 4, 'lab', 'TRANSFER', 'QEMU', 'DONE', 90002, 'lab1', 'a4199d62ec98b6c7', 90002, 'lab1', 'lab1', NULL, 'REMOTE_MIGRATE', 'debian-20270109.1', NULL, 'edge', 'edge1', 90003, 'UPID:edge1:000003EB:0005A624:6B423561:qmtunnel:90003:hub@pve!link:', '5wnr1vw0waad7j9ls2up', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","concurrency":2}},"prepared":true,"made":"71ce0718f1092133 incomplete-90003-debian-20270109.1","identity":"62a73e9e075a6f3a","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"sent":{"firewall":"c386f52fc45490db"},"avoid":[90003],"result":{"generation":"b5aac2a23ebab64e","configDigest":"1b7421f238608bf2d07737921a651fe6e08aee53"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"f17386286c7d239d","policy":"95cb9b4f84ceff13","rights":"46ac5eba068257f8","method":"de2cba7f415f6747","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099033477120},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1099511627776}]}', NULL, 0, NULL, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-09 13:24:56.32', '2027-01-09 13:25:51.139', '2027-01-09 13:26:46.287', '2027-01-09 13:25:04.422');
INSERT INTO public.replication_steps VALUES (4, 4, 'lab', 'REPLICA', 'QEMU', 'DONE', 90002, 'lab1', 'a4199d62ec98b6c7', 90002, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'debian-20270109.1-replica', 90005, NULL, NULL, NULL, NULL, 'n5k6xc2mty6969n8i3q1', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90002}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"04db1b10ae9141b6 incomplete-90005-debian-20270109.1-replica","identity":"21670b448466e629","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"04db1b10ae9141b6","configDigest":"8454fc1c42efda266ad4863dfc3b2331fca59a4c"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"1a639bc368a066f7","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"337a754ff5e7f41e","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099033477120},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1099301912576}]}', NULL, 0, NULL, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-09 13:24:56.32', '2027-01-09 13:25:56.193', '2027-01-09 13:26:40.907', '2027-01-09 13:25:02.503');
INSERT INTO public.replication_steps VALUES (21, 19, 'lab', 'REMOVE', 'QEMU', 'DONE', 90014, NULL, NULL, NULL, NULL, 'lab2', NULL, 'REMOVE', 'revoked-90017-debian-20270109.3-replica', 90017, NULL, NULL, NULL, NULL, 'jeurumpnu0ul9jvukhzb', NULL, NULL, NULL, '{"recipe":{"stop":false,"made":"nyy49i2dbdclhdjvyjiq","halfMade":false,"cause":"RETIRED","after":[]}}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-09 13:26:12.673', '2027-01-09 13:32:52.193', '2027-01-09 13:32:52.843', '2027-01-09 13:26:13.017');
INSERT INTO public.replication_steps VALUES (7, 7, 'lab', 'REPLICA', 'QEMU', 'DONE', 90002, 'lab1', 'a4199d62ec98b6c7', 90002, 'lab1', 'lab1', NULL, 'FULL_CLONE', 'debian-20270109.1-replica', 90006, NULL, NULL, NULL, NULL, '9brdwtfift0s5wdylupa', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab1","vmid":90002}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab1/data"],"holders":[{"node":"lab2","vmid":90005},{"node":"lab2"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"49bbc932301c8f5a incomplete-90006-debian-20270109.1-replica","identity":"e21d11f96ac6ef94","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"49bbc932301c8f5a","configDigest":"eaac43e80a8d0797c08f5b017b341b36eda7b208"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"1a639bc368a066f7","policy":"f46dc598bb22b503","storages":"eb9aadb75325a75e","rights":"e94666b20afcd7ef","method":"9f5ce6885b8e2cd6","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099033477120},{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099033477120}]}', NULL, 0, NULL, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-09 13:25:14.438', '2027-01-09 13:27:12.193', '2027-01-09 13:27:14.529', '2027-01-09 13:25:15.86');
INSERT INTO public.replication_steps VALUES (9, 9, 'lab', 'BUILD', 'QEMU', 'DONE', 0, NULL, NULL, NULL, NULL, 'lab1', 'data', 'IMPORT', 'debian-20270109.2', 90008, NULL, NULL, NULL, NULL, 'kjcnrvttvac5gicxcnhp', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-09 13:25:20.689', '2027-01-09 13:27:31.193', '2027-01-09 13:28:39.899', '2027-01-09 13:25:23.508');
INSERT INTO public.replication_steps VALUES (10, 10, 'lab', 'REPLICA', 'QEMU', 'DONE', 90008, 'lab1', '97cbd39ffb6e9329', 90008, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'debian-20270109.2-replica', 90011, NULL, NULL, NULL, NULL, 'dm17j512b7ij3cjqgzew', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"d99ea7e44f9af580 incomplete-90011-debian-20270109.2-replica","identity":"f4fbcb1db891ee52","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"d99ea7e44f9af580","configDigest":"4fc13d9a0d8a174f85a56966d2312ddc9d993d8e"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"e128e4e747828626","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"fcb091baf4834b09","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1098496606208},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098765041664}]}', NULL, 0, NULL, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-09 13:25:27.601', '2027-01-09 13:28:46.193', '2027-01-09 13:29:32.286', '2027-01-09 13:25:31.415');
INSERT INTO public.replication_steps VALUES (13, 14, 'edge', 'REPLICA', 'QEMU', 'DONE', 90009, 'edge1', 'bf939da65e19c682', 90009, 'edge1', 'edge1', NULL, 'FULL_CLONE', 'debian-20270109.2-replica', 90010, NULL, NULL, NULL, NULL, 'z4eiz06jqnvib4k1tpch', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"edge1","vmid":90009}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"ca5fd260db488782 incomplete-90010-debian-20270109.2-replica","identity":"1a480784c7ab25d8","write":{"phase":"CLONING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"ca5fd260db488782","configDigest":"c59262a7f5cd7e6793b65889d865eda635528441"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"798012c6113fdcf5","policy":"f46dc598bb22b503","storages":"2f2d273829c4c099","rights":"e94666b20afcd7ef","method":"62a0f0498249f468","rooms":[{"clusterId":"edge","node":"edge1","storage":"data","bytes":1098706321408},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1098706321408}]}', NULL, 0, NULL, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-09 13:25:44.337', '2027-01-09 13:30:02.193', '2027-01-09 13:30:04.483', '2027-01-09 13:25:45.769');
INSERT INTO public.replication_steps VALUES (16, 15, 'lab', 'BUILD', 'QEMU', 'DONE', 0, NULL, NULL, NULL, NULL, 'lab1', 'data', 'IMPORT', 'debian-20270109.3', 90014, NULL, NULL, NULL, NULL, 'u4mhqdlb8mvr804mieun', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-09 13:25:52.499', '2027-01-09 13:30:21.193', '2027-01-09 13:31:30.089', '2027-01-09 13:25:55.59');
INSERT INTO public.replication_steps VALUES (19, 16, 'lab', 'REMOVE', 'QEMU', 'DONE', 90008, NULL, NULL, NULL, NULL, 'lab2', NULL, 'REMOVE', 'debian-20270109.2-replica', 90011, NULL, NULL, NULL, NULL, 'wq7sk5m5kxurwwo974j2', NULL, NULL, NULL, '{"recipe":{"stop":false,"made":"dm17j512b7ij3cjqgzew","halfMade":false,"cause":"REPLACED","after":[]}}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-09 13:26:06.527', '2027-01-09 13:32:26.163', '2027-01-09 13:32:26.429', '2027-01-09 13:26:06.804');
INSERT INTO public.replication_steps VALUES (6, 8, 'edge', 'REPLICA', 'QEMU', 'DONE', 90003, 'edge1', 'b5aac2a23ebab64e', 90003, 'edge1', 'edge1', NULL, 'FULL_CLONE', 'debian-20270109.1-replica', 90004, NULL, NULL, NULL, NULL, '2ttto9l7a5ybmdomo93t', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"edge1","vmid":90003}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"6b06aef25b73565e incomplete-90004-debian-20270109.1-replica","identity":"4e96a95d860fce9e","write":{"phase":"CLONING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"6b06aef25b73565e","configDigest":"407f3288b80313fe4e181cd3a9576b9a96a14633"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"4b7285b150454bac","policy":"f46dc598bb22b503","storages":"2f2d273829c4c099","rights":"e94666b20afcd7ef","method":"f9fd04df303d3599","rooms":[{"clusterId":"edge","node":"edge1","storage":"data","bytes":1099243192320},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1099243192320}]}', NULL, 0, NULL, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-09 13:25:14.339', '2027-01-09 13:27:12.193', '2027-01-09 13:27:14.544', '2027-01-09 13:25:15.959');
INSERT INTO public.replication_steps VALUES (28, 22, 'lab', 'REPLICA', 'QEMU', 'PLANNED', 90019, 'lab1', '2b7465c228355145', 90019, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'debian-20270109.4-replica', NULL, NULL, NULL, NULL, NULL, 'z8tw6bj0q1e821i24pr4', NULL, NULL, NULL, '{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90019}]}],"content":"b54db90fdb64daa1"}}', DEFAULT, DEFAULT, '{"template":"efb659ffe4130d52","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"3fa4bf01276b03d6","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1097154428928},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098228170752}]}', NULL, 0, NULL, NULL, 4294967296, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-09 13:26:29.982', NULL, NULL, '2027-01-09 13:26:29.982');
INSERT INTO public.replication_steps VALUES (8, 7, 'lab', 'REPLICA', 'QEMU', 'DONE', 90002, 'lab1', 'a4199d62ec98b6c7', 90005, 'lab2', 'lab2', NULL, 'FULL_CLONE', 'debian-20270109.1-replica', 90007, NULL, NULL, NULL, NULL, 'sjy79wys4e4q1w6u409f', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90005}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90002},{"node":"lab1"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"e3581fee0d8fe847 incomplete-90007-debian-20270109.1-replica","identity":"75f56c39148a43cc","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"e3581fee0d8fe847","configDigest":"4c8e777d6e38a1ef1c4962535b054756d7118b4c"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"f70e64fe2d1121a4","policy":"f46dc598bb22b503","storages":"4adba4a6b3d95bd0","rights":"e94666b20afcd7ef","method":"d00bffabf8482af3","rooms":[{"clusterId":"lab","node":"lab2","storage":"data","bytes":1099033477120},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1099033477120}]}', NULL, 0, NULL, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-09 13:25:14.438', '2027-01-09 13:27:12.193', '2027-01-09 13:27:14.545', '2027-01-09 13:25:17.629');
INSERT INTO public.replication_steps VALUES (17, 16, 'lab', 'REPLICA', 'QEMU', 'DONE', 90014, 'lab1', 'aa06ce584879d56a', 90014, 'lab1', 'lab2', NULL, 'LOCAL_MIGRATE', 'debian-20270109.3-replica', 90017, NULL, NULL, NULL, NULL, 'nyy49i2dbdclhdjvyjiq', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90014}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"3c1e128f6f486af7 incomplete-90017-debian-20270109.3-replica","identity":"34a7564986536025","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"3c1e128f6f486af7","configDigest":"d28c7374718afc152718e0235a9c0c7811ea3c39"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"3fe7eaea8ee96f67","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"79a74fdc9a0a24bc","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1097959735296},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098496606208}]}', NULL, 0, NULL, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-09 13:26:00.361', '2027-01-09 13:31:36.193', '2027-01-09 13:32:22.544', '2027-01-09 13:26:03.416');
INSERT INTO public.replication_steps VALUES (11, 10, 'lab', 'TRANSFER', 'QEMU', 'DONE', 90008, 'lab1', '97cbd39ffb6e9329', 90008, 'lab1', 'lab1', NULL, 'REMOTE_MIGRATE', 'debian-20270109.2', NULL, 'edge', 'edge1', 90009, 'UPID:edge1:00000416:0005E80C:6B42360A:qmtunnel:90009:hub@pve!link:', 'uw6zwh33tirasn43s0ov', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","concurrency":2}},"prepared":true,"made":"24d88f9252e9b0e5 incomplete-90009-debian-20270109.2","identity":"a513b855b16b3a52","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"sent":{"firewall":"c386f52fc45490db"},"avoid":[90009],"result":{"generation":"bf939da65e19c682","configDigest":"90b4cfda9c17ed446512b47f7ed05126901a78af"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"3c5289df21ab1ab0","policy":"95cb9b4f84ceff13","rights":"46ac5eba068257f8","method":"de2cba7f415f6747","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1098496606208},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1098974756864}]}', NULL, 0, NULL, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-09 13:25:27.601', '2027-01-09 13:28:39.899', '2027-01-09 13:29:35.049', '2027-01-09 13:25:31.749');
INSERT INTO public.replication_steps VALUES (12, 10, 'lab', 'REMOVE', 'QEMU', 'DONE', 90002, NULL, NULL, NULL, NULL, 'lab2', NULL, 'REMOVE', 'debian-20270109.1-replica', 90005, NULL, NULL, NULL, NULL, 'kgysmro1udwyi0rrrvze', NULL, NULL, NULL, '{"recipe":{"stop":false,"made":"n5k6xc2mty6969n8i3q1","halfMade":false,"cause":"REPLACED","after":[]}}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-09 13:25:35.448', '2027-01-09 13:29:35.049', '2027-01-09 13:29:35.353', '2027-01-09 13:25:35.766');
INSERT INTO public.replication_steps VALUES (18, 16, 'lab', 'TRANSFER', 'QEMU', 'DONE', 90014, 'lab1', 'aa06ce584879d56a', 90014, 'lab1', 'lab1', NULL, 'REMOTE_MIGRATE', 'debian-20270109.3', NULL, 'edge', 'edge1', 90015, 'UPID:edge1:00000444:00062A83:6B4236B4:qmtunnel:90015:hub@pve!link:', 'gnhuv23lcxvcvr1082mw', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","concurrency":2}},"prepared":true,"made":"3c2c8d782e7f175c incomplete-90015-debian-20270109.3","identity":"11ebb77648a70dad","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"sent":{"firewall":"c386f52fc45490db"},"avoid":[90015],"result":{"generation":"0a03f42d1a43182c","configDigest":"740f74849d51210b87371eb1ba2a70d6f147a173"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"266876f7c4ad6032","policy":"95cb9b4f84ceff13","rights":"46ac5eba068257f8","method":"de2cba7f415f6747","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1097959735296},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1098437885952}]}', NULL, 0, NULL, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-09 13:26:00.361', '2027-01-09 13:31:30.089', '2027-01-09 13:32:26.163', '2027-01-09 13:26:03.783');
INSERT INTO public.replication_steps VALUES (15, 13, 'lab', 'REPLICA', 'QEMU', 'DONE', 90008, 'lab1', '97cbd39ffb6e9329', 90011, 'lab2', 'lab2', NULL, 'FULL_CLONE', 'debian-20270109.2-replica', 90012, NULL, NULL, NULL, NULL, 'uzgtxuvghel1u2i7fddz', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90011}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008},{"node":"lab1"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"9c4ad26998fdf311 incomplete-90012-debian-20270109.2-replica","identity":"cde7e94c539768e0","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"9c4ad26998fdf311","configDigest":"057073d5371ed5f667817279b0cf28a545b3c3c5"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"e25e1041aab97c30","policy":"f46dc598bb22b503","storages":"4adba4a6b3d95bd0","rights":"e94666b20afcd7ef","method":"60db1c5fa5638f6f","rooms":[{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098765041664},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098765041664}]}', NULL, 0, NULL, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-09 13:25:44.69', '2027-01-09 13:30:02.193', '2027-01-09 13:30:04.482', '2027-01-09 13:25:45.666');
INSERT INTO public.replication_steps VALUES (14, 13, 'lab', 'REPLICA', 'QEMU', 'DONE', 90008, 'lab1', '97cbd39ffb6e9329', 90008, 'lab1', 'lab1', NULL, 'FULL_CLONE', 'debian-20270109.2-replica', 90013, NULL, NULL, NULL, NULL, 'wbre50mr0aq5mnbarpsl', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab1","vmid":90008}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab1/data"],"holders":[{"node":"lab2","vmid":90011},{"node":"lab2"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"9ed5653c6d260c88 incomplete-90013-debian-20270109.2-replica","identity":"56317a031ea8ad1a","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"9ed5653c6d260c88","configDigest":"08cf109017fe634db72a0488b9ed133279c35e4c"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"e128e4e747828626","policy":"f46dc598bb22b503","storages":"eb9aadb75325a75e","rights":"e94666b20afcd7ef","method":"656a60c03dde4a38","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1098496606208},{"clusterId":"lab","node":"lab1","storage":"data","bytes":1098496606208}]}', NULL, 0, NULL, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-09 13:25:44.69', '2027-01-09 13:30:02.193', '2027-01-09 13:30:04.614', '2027-01-09 13:25:47.796');
INSERT INTO public.replication_steps VALUES (20, 19, 'lab', 'REPLICA', 'QEMU', 'DONE', 90008, 'lab1', '97cbd39ffb6e9329', 90012, 'lab2', 'lab2', NULL, 'FULL_CLONE', 'debian-20270109.2-replica', 90018, NULL, NULL, NULL, NULL, 'jxmeh09n9pir04edkcgq', NULL, NULL, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90012}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008},{"node":"lab1","vmid":90013}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"282b89a17b2418ae incomplete-90018-debian-20270109.2-replica","identity":"90831cfb36ded27c","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"282b89a17b2418ae","configDigest":"8cef607a9a1369adbfc2adde94b8e828def11013"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, '{"template":"27ad7bee3f732e8f","policy":"f46dc598bb22b503","storages":"4adba4a6b3d95bd0","rights":"e94666b20afcd7ef","method":"639517bc2f01c682","rooms":[{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098496606208},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098496606208}]}', NULL, 0, NULL, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-09 13:26:12.673', '2027-01-09 13:32:52.193', '2027-01-09 13:32:54.617', '2027-01-09 13:26:13.477');
INSERT INTO public.replication_steps VALUES (22, 20, 'lab', 'CLASS_BASE', 'QEMU', 'DONE', 90008, 'lab1', '97cbd39ffb6e9329', NULL, 'lab1', 'lab1', NULL, 'FULL_CLONE', 'Linux-base-lab1', 10000, NULL, NULL, NULL, NULL, 'k7ncx68evsae6qnzgcmy', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"image":{"kind":"ORIGINAL","generation":"97cbd39ffb6e9329"},"storages":["lab1/data"],"after":[]},"prepared":true,"made":"2ded47a7e232441c incomplete-10000-Linux-base-lab1","identity":"23fc2df0346a11b5","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"2ded47a7e232441c","configDigest":"8a36404dea803d43b0f4d1c1c26c626a98da8c27"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-09 13:26:16.96', '2027-01-09 13:33:08.193', '2027-01-09 13:33:10.522', '2027-01-09 13:26:18.457');
INSERT INTO public.replication_steps VALUES (23, 20, 'lab', 'CLASS_BASE', 'QEMU', 'DONE', 90008, 'lab1', '97cbd39ffb6e9329', 90012, 'lab2', 'lab2', NULL, 'FULL_CLONE', 'Linux-base-lab2', 10001, NULL, NULL, NULL, NULL, 'zycnz194ls1arg0thaf6', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"image":{"kind":"ORIGINAL","generation":"97cbd39ffb6e9329"},"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90012}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"959ab3c43f47d300 incomplete-10001-Linux-base-lab2","identity":"f20cc5118e199bc0","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"959ab3c43f47d300","configDigest":"d86d4fe819b821a99cd33c87491db3fe18a7e505"},"cloneStorages":["data"]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-09 13:26:16.96', '2027-01-09 13:33:08.193', '2027-01-09 13:33:10.622', '2027-01-09 13:26:19.028');
INSERT INTO public.replication_steps VALUES (26, 20, 'lab', 'CLASS_STUDENT', 'QEMU', 'DONE', 10001, 'lab2', '959ab3c43f47d300', NULL, 'lab2', 'lab2', NULL, 'LINKED_CLONE', 'Linux-Ben', 10004, NULL, NULL, NULL, NULL, 'v1xcqynhyzarj0gw6x39', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"vmid":10004,"student":2,"image":{"kind":"ORIGINAL","generation":"97cbd39ffb6e9329"},"storages":["lab2/data"],"after":[],"sourceStep":"zycnz194ls1arg0thaf6"},"prepared":true,"made":"ee8b3ff8e557e9c0 Linux-Ben","machine":"e908a669e7e2739b","avoid":[]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-09 13:26:16.96', '2027-01-09 13:33:10.622', '2027-01-09 13:33:10.918', '2027-01-09 13:26:19.574');
INSERT INTO public.replication_steps VALUES (24, 20, 'lab', 'CLASS_TEACHER', 'QEMU', 'DONE', 90008, 'lab1', '97cbd39ffb6e9329', NULL, 'lab1', 'lab1', NULL, 'FULL_CLONE', 'Linux-teacher', 10002, NULL, NULL, NULL, NULL, 'ngmdvnfphnhrna4s4w2q', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"storages":["lab1/data"],"after":[]},"prepared":true,"made":"afc249b198e0c81f Linux-teacher","machine":"c5513105b572375b","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 4294967296, 4294967296, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-09 13:26:16.96', '2027-01-09 13:33:10.522', '2027-01-09 13:33:12.596', '2027-01-09 13:26:21.403');
INSERT INTO public.replication_steps VALUES (25, 20, 'lab', 'CLASS_STUDENT', 'QEMU', 'DONE', 10000, 'lab1', '2ded47a7e232441c', NULL, 'lab1', 'lab1', NULL, 'LINKED_CLONE', 'Linux-Ada', 10003, NULL, NULL, NULL, NULL, 'iaitrk0cp15nfyz051mo', NULL, 1, NULL, '{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"vmid":10003,"student":1,"image":{"kind":"ORIGINAL","generation":"97cbd39ffb6e9329"},"storages":["lab1/data"],"after":[],"sourceStep":"k7ncx68evsae6qnzgcmy"},"prepared":true,"made":"9ecb7c46c9fead9a Linux-Ada","machine":"cb03af6b2688c9f6","avoid":[]}', DEFAULT, DEFAULT, NULL, NULL, 0, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-09 13:26:16.96', '2027-01-09 13:33:10.522', '2027-01-09 13:33:11.139', '2027-01-09 13:26:19.763');


INSERT INTO public.revoked_builds VALUES ('aa06ce584879d56a', 'd2605d422fbab5ee', '2027-01-09 13:32:52.193', false, NULL);


INSERT INTO public.servers VALUES ('vm/11513/0s9sqzdbivk5um9j56e5/f689981c7830', '["lab","edge"]', '["alpine"]', '2027-01-09 13:24:11.193', '2027-01-09 13:34:56.193', false);


INSERT INTO public.storages VALUES (1, 'edge', 'edge1', 'data', 'dir', false, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (2, 'edge', 'edge1', 'local', 'dir', false, 'import,iso,vztmpl', true, true);
INSERT INTO public.storages VALUES (3, 'lab', 'lab1', 'data', 'dir', false, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (4, 'lab', 'lab1', 'local', 'dir', false, 'import,iso,vztmpl', true, true);
INSERT INTO public.storages VALUES (5, 'lab', 'lab2', 'data', 'dir', false, 'images,rootdir', true, true);
INSERT INTO public.storages VALUES (6, 'lab', 'lab2', 'local', 'dir', false, 'import,iso,vztmpl', true, true);


INSERT INTO public.template_changes VALUES (1, '2027-01-09 13:24:11.193', 'DISCOVERED', 1, 'lab', 9000, 'router', 'lab1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (2, '2027-01-09 13:24:11.193', 'DISCOVERED', 2, 'lab', 9100, 'alpine-3', 'lab1', NULL, NULL, NULL);
INSERT INTO public.template_changes VALUES (3, '2027-01-09 13:24:20.441', 'REPLICATED', 3, 'lab', 90000, 'router-replica', 'lab2', NULL, 1, NULL);
INSERT INTO public.template_changes VALUES (4, '2027-01-09 13:24:31.111', 'REPLICATED', 4, 'lab', 90001, 'alpine-3-replica', 'lab2', NULL, 1, NULL);
INSERT INTO public.template_changes VALUES (5, '2027-01-09 13:25:51.139', 'DISCOVERED', 5, 'lab', 90002, 'debian-20270109.1', 'lab1', NULL, 3, 'built from http://127.0.0.1:36179/trixie/20261101-2537/debian-13-genericcloud-amd64-20261101-2537.qcow2');
INSERT INTO public.template_changes VALUES (7, '2027-01-09 13:26:46.287', 'REPLICATED', 7, 'edge', 90003, 'debian-20270109.1', 'edge1', NULL, 4, 'transferred from another cluster');
INSERT INTO public.template_changes VALUES (8, '2027-01-09 13:27:14.529', 'REPLICATED', 8, 'lab', 90006, 'debian-20270109.1-replica', 'lab1', NULL, 7, NULL);
INSERT INTO public.template_changes VALUES (9, '2027-01-09 13:27:14.544', 'REPLICATED', 9, 'edge', 90004, 'debian-20270109.1-replica', 'edge1', NULL, 8, NULL);
INSERT INTO public.template_changes VALUES (10, '2027-01-09 13:27:14.545', 'REPLICATED', 10, 'lab', 90007, 'debian-20270109.1-replica', 'lab2', NULL, 7, NULL);
INSERT INTO public.template_changes VALUES (11, '2027-01-09 13:28:39.899', 'DISCOVERED', 11, 'lab', 90008, 'debian-20270109.2', 'lab1', NULL, 9, 'built from http://127.0.0.1:36179/trixie/20261102-2537/debian-13-genericcloud-amd64-20261102-2537.qcow2');
INSERT INTO public.template_changes VALUES (13, '2027-01-09 13:29:35.049', 'REPLICATED', 13, 'edge', 90009, 'debian-20270109.2', 'edge1', NULL, 10, 'transferred from another cluster');
INSERT INTO public.template_changes VALUES (6, '2027-01-09 13:26:40.907', 'REPLICATED', NULL, 'lab', 90005, 'debian-20270109.1-replica', 'lab2', NULL, 4, NULL);
INSERT INTO public.template_changes VALUES (14, '2027-01-09 13:29:35.353', 'REMOVED', NULL, 'lab', 90005, 'debian-20270109.1-replica', 'lab2', NULL, 10, NULL);
INSERT INTO public.template_changes VALUES (15, '2027-01-09 13:30:04.482', 'REPLICATED', 14, 'lab', 90012, 'debian-20270109.2-replica', 'lab2', NULL, 13, NULL);
INSERT INTO public.template_changes VALUES (16, '2027-01-09 13:30:04.483', 'REPLICATED', 15, 'edge', 90010, 'debian-20270109.2-replica', 'edge1', NULL, 14, NULL);
INSERT INTO public.template_changes VALUES (17, '2027-01-09 13:30:04.614', 'REPLICATED', 16, 'lab', 90013, 'debian-20270109.2-replica', 'lab1', NULL, 13, NULL);
INSERT INTO public.template_changes VALUES (18, '2027-01-09 13:31:30.089', 'DISCOVERED', 17, 'lab', 90014, 'debian-20270109.3', 'lab1', NULL, 15, 'built from http://127.0.0.1:36179/trixie/20261103-2537/debian-13-genericcloud-amd64-20261103-2537.qcow2');
INSERT INTO public.template_changes VALUES (20, '2027-01-09 13:32:26.163', 'REPLICATED', 19, 'edge', 90015, 'debian-20270109.3', 'edge1', NULL, 16, 'transferred from another cluster');
INSERT INTO public.template_changes VALUES (12, '2027-01-09 13:29:32.286', 'REPLICATED', NULL, 'lab', 90011, 'debian-20270109.2-replica', 'lab2', NULL, 10, NULL);
INSERT INTO public.template_changes VALUES (21, '2027-01-09 13:32:26.429', 'REMOVED', NULL, 'lab', 90011, 'debian-20270109.2-replica', 'lab2', NULL, 16, NULL);
INSERT INTO public.template_changes VALUES (22, '2027-01-09 13:32:52.193', 'REVOKED', 19, 'edge', 90015, 'debian-latest', 'edge1', NULL, NULL, 'version 20270109.3, by command line: Vulnerable');
INSERT INTO public.template_changes VALUES (23, '2027-01-09 13:32:52.193', 'REVOKED', 17, 'lab', 90014, 'debian-latest', 'lab1', NULL, NULL, 'version 20270109.3, by command line: Vulnerable');
INSERT INTO public.template_changes VALUES (19, '2027-01-09 13:32:22.544', 'REPLICATED', NULL, 'lab', 90017, 'debian-20270109.3-replica', 'lab2', NULL, 16, NULL);
INSERT INTO public.template_changes VALUES (24, '2027-01-09 13:32:52.843', 'REMOVED', NULL, 'lab', 90017, 'revoked-90017-debian-20270109.3-replica', 'lab2', NULL, 19, NULL);
INSERT INTO public.template_changes VALUES (25, '2027-01-09 13:32:54.617', 'REPLICATED', 20, 'lab', 90018, 'debian-20270109.2-replica', 'lab2', NULL, 19, NULL);
INSERT INTO public.template_changes VALUES (26, '2027-01-09 13:33:10.522', 'REPLICATED', 21, 'lab', 10000, 'Linux-base-lab1', 'lab1', NULL, 20, 'class base');
INSERT INTO public.template_changes VALUES (27, '2027-01-09 13:33:10.622', 'REPLICATED', 22, 'lab', 10001, 'Linux-base-lab2', 'lab2', NULL, 20, 'class base');
INSERT INTO public.template_changes VALUES (28, '2027-01-09 13:34:36.822', 'DISCOVERED', 23, 'lab', 90019, 'debian-20270109.4', 'lab1', NULL, 21, 'built from http://127.0.0.1:36179/trixie/20261104-2537/debian-13-genericcloud-amd64-20261104-2537.qcow2');


INSERT INTO public.templates VALUES (1, 'router', 9000, '127.0.1.1', 'lab1', false, NULL, NULL, '2027-01-09 13:34:36.822', false, NULL, 'lab', 'QEMU', 'PRESENT', '2027-01-09 13:24:11.193', '2027-01-09 13:24:18.2', '2027-01-09 13:24:11.193', NULL, NULL, DEFAULT, NULL, 'a5c85982ef6b097bdfa6db6da31299019ec21da2', NULL, NULL, NULL, NULL, NULL, '', NULL, 1, 1073741824, 'data', 'data', false, true, '89a42549ad822e94', NULL, 'bcceb0189022d8f9', '89a42549ad822e94', 'UNKNOWN', NULL, '1970-01-01 00:00:00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, '{"settings":{"boot":"c71a50b860030e2b","net0":"85c35c0356872a25","net0.bridge":"d6291f083dede93d","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr1"}]}', NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"89a42549ad822e94","disks":[{"drive":"scsi0","volume":"data:9000/base-9000-disk-0.qcow2","size":1073741824}],"readAt":1799501051193,"moves":[]}', false, '{}', 'TRUSTED', false, '{"tasks":{"since":1799501051},"volumes":[]}', NULL, NULL, NULL, '{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[]}');
INSERT INTO public.templates VALUES (21, 'Linux-base-lab1', 10000, '127.0.1.1', 'lab1', true, 90008, 'lab1', '2027-01-09 13:34:36.822', true, 1, 'lab', 'QEMU', 'PRESENT', '2027-01-09 13:26:18.545', '2027-01-09 13:26:20.277', '2027-01-09 13:33:10.522', NULL, NULL, DEFAULT, NULL, '8a36404dea803d43b0f4d1c1c26c626a98da8c27', 2, 2147483648, 'l26', NULL, NULL, '', NULL, 1, 4294967296, 'data', 'data', false, true, '2ded47a7e232441c', 'a11a61bf822b2046', '23fc2df0346a11b5', '97cbd39ffb6e9329', NULL, '2027-01-09 13:27:33', '2027-01-09 13:33:08', NULL, NULL, '97cbd39ffb6e9329', NULL, NULL, '2027-01-09 13:33:08.193', NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"2ded47a7e232441c","disks":[{"drive":"scsi0","volume":"data:10000/base-10000-disk-0.qcow2","size":4294967296}],"cloudinit":"data:10000/vm-10000-cloudinit.qcow2","readAt":1799501591193,"moves":[]}', false, NULL, NULL, false, NULL, NULL, NULL, NULL, '{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[]}');
INSERT INTO public.templates VALUES (4, 'alpine-3-replica', 90001, '127.0.1.1', 'lab2', true, 9100, 'lab1', '2027-01-09 13:34:36.822', false, NULL, 'lab', 'LXC', 'PRESENT', '2027-01-09 13:24:38.922', '2027-01-09 13:24:39.677', '2027-01-09 13:24:31.111', NULL, NULL, DEFAULT, NULL, '11518e690383c306b72cff69cf57741dc1cb9774', NULL, NULL, NULL, NULL, NULL, '', NULL, 1, 1073741824, 'data', 'data', false, true, '8c74396859a0ae63', NULL, 'bcceb0189022d8f9', '878ba5caa05543c8', NULL, NULL, '2027-01-09 13:24:21', NULL, NULL, '878ba5caa05543c8', NULL, NULL, '2027-01-09 13:24:20.441', NULL, false, false, 'VERIFIED', NULL, NULL, 'b1e81c74b3d20d61', NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"8c74396859a0ae63","disks":[{"drive":"rootfs","volume":"data:90001/base-90001-disk-0.raw","size":1073741824}],"readAt":1799501071111,"moves":[]}', false, NULL, NULL, false, NULL, NULL, NULL, NULL, '{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[],"baseline":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""}}');
INSERT INTO public.templates VALUES (15, 'debian-20270109.2-replica', 90010, '127.0.2.1', 'edge1', true, 90009, 'edge1', '2027-01-09 13:33:11.193', false, NULL, 'edge', 'QEMU', 'PRESENT', '2027-01-09 13:25:45.785', '2027-01-09 13:25:51.03', '2027-01-09 13:30:04.483', NULL, 'debian-stable', DEFAULT, NULL, '87b8e3ec9c8a2acff26352e45c9b86b54076ce8c', 2, 2147483648, 'l26', NULL, NULL, '', NULL, 1, 4294967296, 'data', 'data', false, true, 'ca5fd260db488782', '22a04bbcdb6f934e', '1a480784c7ab25d8', '97cbd39ffb6e9329', NULL, '2027-01-09 13:27:33', '2027-01-09 13:30:02', NULL, NULL, 'bf939da65e19c682', NULL, NULL, '2027-01-09 13:30:02.193', NULL, false, false, 'VERIFIED', NULL, NULL, 'b54db90fdb64daa1', NULL, NULL, '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}', NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"ca5fd260db488782","disks":[{"drive":"scsi0","volume":"data:90010/base-90010-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90010/vm-90010-cloudinit.qcow2","readAt":1799501411193,"moves":[]}', false, NULL, NULL, false, NULL, NULL, NULL, NULL, '{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[],"baseline":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""}}');
INSERT INTO public.templates VALUES (22, 'Linux-base-lab2', 10001, '127.0.1.1', 'lab2', true, 90008, 'lab1', '2027-01-09 13:34:36.822', true, 1, 'lab', 'QEMU', 'PRESENT', '2027-01-09 13:26:19.076', '2027-01-09 13:26:20.284', '2027-01-09 13:33:10.622', NULL, NULL, DEFAULT, NULL, 'd86d4fe819b821a99cd33c87491db3fe18a7e505', 2, 2147483648, 'l26', NULL, NULL, '', NULL, 1, 4294967296, 'data', 'data', false, true, '959ab3c43f47d300', 'ef63bcc82b445bf6', 'f20cc5118e199bc0', '97cbd39ffb6e9329', NULL, '2027-01-09 13:27:33', '2027-01-09 13:33:08', NULL, NULL, '97cbd39ffb6e9329', NULL, NULL, '2027-01-09 13:28:46.193', NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"959ab3c43f47d300","disks":[{"drive":"scsi0","volume":"data:10001/base-10001-disk-0.qcow2","size":4294967296}],"cloudinit":"data:10001/vm-10001-cloudinit.qcow2","readAt":1799501591193,"moves":[]}', false, NULL, NULL, false, NULL, NULL, NULL, NULL, '{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[]}');
INSERT INTO public.templates VALUES (2, 'alpine-3', 9100, '127.0.1.1', 'lab1', false, NULL, NULL, '2027-01-09 13:34:36.822', false, NULL, 'lab', 'LXC', 'PRESENT', '2027-01-09 13:24:11.193', '2027-01-09 13:24:18.2', '2027-01-09 13:24:11.193', NULL, NULL, DEFAULT, 1, '763424313d9854b5f79e3ed2fa7bd7ceced8e3f8', NULL, NULL, NULL, NULL, NULL, '', NULL, 1, 1073741824, 'data', 'data', false, true, '878ba5caa05543c8', NULL, 'bcceb0189022d8f9', '878ba5caa05543c8', 'UNKNOWN', NULL, '1970-01-01 00:00:00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, '{"settings":{"rootfs":"e3b0c44298fc1c14"},"disks":["rootfs"],"cards":[]}', NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"878ba5caa05543c8","disks":[{"drive":"rootfs","volume":"data:9100/base-9100-disk-0.raw","size":1073741824}],"readAt":1799501051193,"moves":[]}', false, '{}', 'TRUSTED', false, '{"tasks":{"since":1799501051},"volumes":[]}', NULL, NULL, NULL, '{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[]}');
INSERT INTO public.templates VALUES (10, 'debian-20270109.1-replica', 90007, '127.0.1.1', 'lab2', true, 90002, 'lab1', '2027-01-09 13:34:36.822', false, NULL, 'lab', 'QEMU', 'PRESENT', '2027-01-09 13:25:17.652', '2027-01-09 13:25:50.867', '2027-01-09 13:27:14.545', NULL, NULL, DEFAULT, NULL, '4c8e777d6e38a1ef1c4962535b054756d7118b4c', 2, 2147483648, 'l26', NULL, NULL, '', NULL, 1, 4294967296, 'data', 'data', false, true, 'e3581fee0d8fe847', 'c7e4e80edfba31a3', '75f56c39148a43cc', 'a4199d62ec98b6c7', NULL, '2027-01-09 13:24:44', '2027-01-09 13:27:12', NULL, NULL, 'a4199d62ec98b6c7', NULL, NULL, '2027-01-09 13:25:56.193', NULL, false, false, 'VERIFIED', NULL, NULL, 'b54db90fdb64daa1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"e3581fee0d8fe847","disks":[{"drive":"scsi0","volume":"data:90007/base-90007-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90007/vm-90007-cloudinit.qcow2","readAt":1799501411193,"moves":[]}', false, NULL, NULL, false, NULL, NULL, NULL, NULL, '{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[],"baseline":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""}}');
INSERT INTO public.templates VALUES (16, 'debian-20270109.2-replica', 90013, '127.0.1.1', 'lab1', true, 90008, 'lab1', '2027-01-09 13:34:36.822', false, NULL, 'lab', 'QEMU', 'PRESENT', '2027-01-09 13:25:47.815', '2027-01-09 13:25:50.877', '2027-01-09 13:30:04.614', NULL, 'debian-stable', DEFAULT, NULL, 'd48fca665172260d79a539fda568fb4f674b8444', 2, 2147483648, 'l26', NULL, NULL, '', NULL, 1, 4294967296, 'data', 'data', false, true, '9ed5653c6d260c88', '5881ff6575f72880', '56317a031ea8ad1a', '97cbd39ffb6e9329', NULL, '2027-01-09 13:27:33', '2027-01-09 13:30:02', NULL, NULL, '97cbd39ffb6e9329', NULL, NULL, '2027-01-09 13:30:02.193', NULL, false, false, 'VERIFIED', NULL, NULL, 'b54db90fdb64daa1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"9ed5653c6d260c88","disks":[{"drive":"scsi0","volume":"data:90013/base-90013-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90013/vm-90013-cloudinit.qcow2","readAt":1799501411193,"moves":[]}', false, NULL, NULL, false, NULL, NULL, NULL, NULL, '{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[],"baseline":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""}}');
INSERT INTO public.templates VALUES (5, 'debian-20270109.1', 90002, '127.0.1.1', 'lab1', false, NULL, NULL, '2027-01-09 13:34:36.822', false, NULL, 'lab', 'QEMU', 'PRESENT', '2027-01-09 13:24:50.197', '2027-01-09 13:25:34.429', '2027-01-09 13:25:51.139', NULL, NULL, DEFAULT, 2, 'cc896df6567ee1494d67d3be9c1dd9e4aae359cf', 2, 2147483648, 'l26', NULL, NULL, '', NULL, 1, 4294967296, 'data', 'data', false, true, 'a4199d62ec98b6c7', 'd4b1bc0586ed1021', '9fc88c5e251dc91c', 'a4199d62ec98b6c7', 'CONVERTED', '2027-01-09 13:24:44', '2027-01-09 13:24:44', NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr0"}]}', NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"a4199d62ec98b6c7","disks":[{"drive":"scsi0","volume":"data:90002/base-90002-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90002/vm-90002-cloudinit.qcow2","readAt":1799501375049,"moves":[]}', false, '{}', 'ACCEPTED', false, '{"tasks":{"origin":"UPID:lab1:0000047B:0005A4F6:6B42355E:qmtemplate:90002:hub@pve!hub:","since":1799501150},"volumes":[]}', '2027-01-09 13:25:50', NULL, NULL, '{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[]}');
INSERT INTO public.templates VALUES (14, 'debian-20270109.2-replica', 90012, '127.0.1.1', 'lab2', true, 90008, 'lab1', '2027-01-09 13:34:36.822', false, NULL, 'lab', 'QEMU', 'PRESENT', '2027-01-09 13:25:45.707', '2027-01-09 13:25:50.87', '2027-01-09 13:30:04.482', NULL, 'debian-stable', DEFAULT, NULL, '16841430c4974f374f4f615379df100111df6bd4', 2, 2147483648, 'l26', NULL, NULL, '', NULL, 1, 4294967296, 'data', 'data', false, true, '9c4ad26998fdf311', '138d709b6558271e', 'cde7e94c539768e0', '97cbd39ffb6e9329', NULL, '2027-01-09 13:27:33', '2027-01-09 13:30:02', NULL, NULL, '97cbd39ffb6e9329', NULL, NULL, '2027-01-09 13:28:46.193', NULL, false, false, 'VERIFIED', NULL, NULL, 'b54db90fdb64daa1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"9c4ad26998fdf311","disks":[{"drive":"scsi0","volume":"data:90012/base-90012-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90012/vm-90012-cloudinit.qcow2","readAt":1799501411193,"moves":[]}', false, NULL, NULL, false, NULL, NULL, NULL, NULL, '{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[],"baseline":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""}}');
INSERT INTO public.templates VALUES (8, 'debian-20270109.1-replica', 90006, '127.0.1.1', 'lab1', true, 90002, 'lab1', '2027-01-09 13:34:36.822', false, NULL, 'lab', 'QEMU', 'PRESENT', '2027-01-09 13:25:15.892', '2027-01-09 13:25:50.861', '2027-01-09 13:27:14.529', NULL, NULL, DEFAULT, NULL, 'eaac43e80a8d0797c08f5b017b341b36eda7b208', 2, 2147483648, 'l26', NULL, NULL, '', NULL, 1, 4294967296, 'data', 'data', false, true, '49bbc932301c8f5a', '3144b7015e006cca', 'e21d11f96ac6ef94', 'a4199d62ec98b6c7', NULL, '2027-01-09 13:24:44', '2027-01-09 13:27:12', NULL, NULL, 'a4199d62ec98b6c7', NULL, NULL, '2027-01-09 13:27:12.193', NULL, false, false, 'VERIFIED', NULL, NULL, 'b54db90fdb64daa1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"49bbc932301c8f5a","disks":[{"drive":"scsi0","volume":"data:90006/base-90006-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90006/vm-90006-cloudinit.qcow2","readAt":1799501411193,"moves":[]}', false, NULL, NULL, false, NULL, NULL, NULL, NULL, '{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[],"baseline":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""}}');
INSERT INTO public.templates VALUES (13, 'debian-20270109.2', 90009, '127.0.2.1', 'edge1', false, 90008, 'lab1', '2027-01-09 13:33:11.193', false, NULL, 'edge', 'QEMU', 'PRESENT', '2027-01-09 13:25:31.8', '2027-01-09 13:26:14.685', '2027-01-09 13:29:35.049', NULL, 'debian-latest', DEFAULT, 3, 'b93f884216fbda75263adddaaaf6c705a8835839', 2, 2147483648, 'l26', NULL, NULL, '', NULL, 1, 4294967296, 'data', 'data', false, true, 'bf939da65e19c682', '5c73c2e65725fc63', 'a513b855b16b3a52', '97cbd39ffb6e9329', NULL, '2027-01-09 13:27:33', '2027-01-09 13:28:46', NULL, 'lab', '97cbd39ffb6e9329', '{"clusterId":"lab","vmid":90008,"name":"debian-20270109.2","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1799501319899,"convertedAt":1799501319000,"builtAt":1799501253000,"history":"CONVERTED","generation":"97cbd39ffb6e9329"}', NULL, '2027-01-09 13:28:39.899', NULL, false, false, 'VERIFIED', NULL, NULL, 'b54db90fdb64daa1', NULL, NULL, '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}', NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"bf939da65e19c682","disks":[{"drive":"scsi0","volume":"data:90009/base-90009-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90009/vm-90009-cloudinit.qcow2","readAt":1799501576193,"moves":[]}', false, NULL, NULL, false, NULL, NULL, NULL, NULL, '{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[],"baseline":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"copiedFrom":{"firewall":"c386f52fc45490db"}}');
INSERT INTO public.templates VALUES (23, 'debian-20270109.4', 90019, '127.0.1.1', 'lab1', false, NULL, NULL, '2027-01-09 13:34:36.822', false, NULL, 'lab', 'QEMU', 'PRESENT', '2027-01-09 13:26:25.809', '2027-01-09 13:26:26.199', '2027-01-09 13:34:36.822', NULL, NULL, DEFAULT, 5, '06a80afb9b55ac86e4e8ca9a9e5f6e3f21a6cf58', 2, 2147483648, 'l26', NULL, NULL, '', NULL, 1, 4294967296, 'data', 'data', false, true, '2b7465c228355145', '7c9ea002d0ea427a', '9e2c9b379551668e', '2b7465c228355145', 'CONVERTED', '2027-01-09 13:33:30', '2027-01-09 13:33:30', NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr0"}]}', NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"2b7465c228355145","disks":[{"drive":"scsi0","volume":"data:90019/base-90019-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90019/vm-90019-cloudinit.qcow2","readAt":1799501676822,"moves":[]}', false, '{}', 'ACCEPTED', false, '{"tasks":{"origin":"UPID:lab1:000006AC:00067254:6B42376C:qmtemplate:90019:hub@pve!hub:","since":1799501676},"volumes":[]}', '2027-01-09 13:34:36', NULL, NULL, '{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[]}');
INSERT INTO public.templates VALUES (11, 'debian-20270109.2', 90008, '127.0.1.1', 'lab1', false, NULL, NULL, '2027-01-09 13:34:36.822', false, NULL, 'lab', 'QEMU', 'PRESENT', '2027-01-09 13:25:23.531', '2027-01-09 13:26:11.197', '2027-01-09 13:28:39.899', NULL, 'debian-latest', DEFAULT, 3, '8f4e5bb13a21d8843443343aaba9cf9585819abb', 2, 2147483648, 'l26', NULL, NULL, '', NULL, 1, 4294967296, 'data', 'data', false, true, '97cbd39ffb6e9329', 'c8d22f3560a81712', '9524fe48b30d962b', '97cbd39ffb6e9329', 'CONVERTED', '2027-01-09 13:27:33', '2027-01-09 13:27:33', NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr0"}]}', NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"97cbd39ffb6e9329","disks":[{"drive":"scsi0","volume":"data:90008/base-90008-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90008/vm-90008-cloudinit.qcow2","readAt":1799501572193.8066,"moves":[]}', false, '{}', 'ACCEPTED', false, '{"tasks":{"origin":"UPID:lab1:00000544:0005E6E5:6B423607:qmtemplate:90008:hub@pve!hub:","since":1799501319},"volumes":[]}', '2027-01-09 13:28:39', NULL, NULL, '{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[]}');
INSERT INTO public.templates VALUES (17, 'debian-20270109.3', 90014, '127.0.1.1', 'lab1', false, NULL, NULL, '2027-01-09 13:34:36.822', false, NULL, 'lab', 'QEMU', 'PRESENT', '2027-01-09 13:25:55.619', '2027-01-09 13:26:11.205', '2027-01-09 13:31:30.089', NULL, 'revoked-90014-debian-20270109.3', DEFAULT, 4, '8ed80eaab33f41ac7aaba0599d00745286597154', 2, 2147483648, 'l26', NULL, NULL, 'revoked-d2605d42-myogrvj5', NULL, 1, 4294967296, 'data', 'data', false, true, 'aa06ce584879d56a', 'd2605d422fbab5ee', '998a1f943958f49b', 'aa06ce584879d56a', 'CONVERTED', '2027-01-09 13:30:23', '2027-01-09 13:30:23', NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, false, 'VERIFIED', NULL, NULL, NULL, NULL, NULL, '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr0"}]}', NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"aa06ce584879d56a","disks":[{"drive":"scsi0","volume":"data:90014/base-90014-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90014/vm-90014-cloudinit.qcow2","readAt":1799501572193.8066,"moves":[]}', false, '{}', 'ACCEPTED', false, '{"tasks":{"origin":"UPID:lab1:000005CC:00062960:6B4236B1:qmtemplate:90014:hub@pve!hub:","since":1799501489},"volumes":[]}', '2027-01-09 13:31:29', NULL, NULL, '{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[]}');
INSERT INTO public.templates VALUES (7, 'debian-20270109.1', 90003, '127.0.2.1', 'edge1', false, 90002, 'lab1', '2027-01-09 13:33:11.193', false, NULL, 'edge', 'QEMU', 'PRESENT', '2027-01-09 13:25:04.5', '2027-01-09 13:25:37.557', '2027-01-09 13:26:46.287', NULL, NULL, DEFAULT, 2, '1b7421f238608bf2d07737921a651fe6e08aee53', 2, 2147483648, 'l26', NULL, NULL, '', NULL, 1, 4294967296, 'data', 'data', false, true, 'b5aac2a23ebab64e', '7e28dd44a909e1d6', '62a73e9e075a6f3a', 'a4199d62ec98b6c7', NULL, '2027-01-09 13:24:44', '2027-01-09 13:25:57', NULL, 'lab', 'a4199d62ec98b6c7', '{"clusterId":"lab","vmid":90002,"name":"debian-20270109.1","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1799501151139,"convertedAt":1799501150000,"builtAt":1799501084000,"history":"CONVERTED","generation":"a4199d62ec98b6c7"}', NULL, '2027-01-09 13:25:51.139', NULL, false, false, 'VERIFIED', NULL, NULL, 'b54db90fdb64daa1', NULL, NULL, '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}', NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"b5aac2a23ebab64e","disks":[{"drive":"scsi0","volume":"data:90003/base-90003-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90003/vm-90003-cloudinit.qcow2","readAt":1799501381193,"moves":[]}', false, NULL, NULL, false, NULL, NULL, NULL, NULL, '{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[],"baseline":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"copiedFrom":{"firewall":"c386f52fc45490db"}}');
INSERT INTO public.templates VALUES (20, 'debian-20270109.2-replica', 90018, '127.0.1.1', 'lab2', true, 90008, 'lab1', '2027-01-09 13:34:36.822', false, NULL, 'lab', 'QEMU', 'PRESENT', '2027-01-09 13:26:13.494', '2027-01-09 13:26:15.525', '2027-01-09 13:32:54.617', NULL, 'debian-latest', DEFAULT, NULL, 'fc1c63fa17000d57b3fc03fe8f070c2d4c851e00', 2, 2147483648, 'l26', NULL, NULL, '', NULL, 1, 4294967296, 'data', 'data', false, true, '282b89a17b2418ae', '5199d79a71d48dcd', '90831cfb36ded27c', '97cbd39ffb6e9329', NULL, '2027-01-09 13:27:33', '2027-01-09 13:32:52', NULL, NULL, '97cbd39ffb6e9329', NULL, NULL, '2027-01-09 13:28:46.193', NULL, false, false, 'VERIFIED', NULL, NULL, 'b54db90fdb64daa1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"282b89a17b2418ae","disks":[{"drive":"scsi0","volume":"data:90018/base-90018-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90018/vm-90018-cloudinit.qcow2","readAt":1799501587193.8066,"moves":[]}', false, NULL, NULL, false, NULL, NULL, NULL, NULL, '{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[],"baseline":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""}}');
INSERT INTO public.templates VALUES (3, 'router-replica', 90000, '127.0.1.1', 'lab2', true, 9000, 'lab1', '2027-01-09 13:34:36.822', false, NULL, 'lab', 'QEMU', 'PRESENT', '2027-01-09 13:24:36.196', '2027-01-09 13:24:37.414', '2027-01-09 13:24:20.441', NULL, NULL, DEFAULT, NULL, 'becef8a130edbec549ba09531b5e694090c8980b', NULL, NULL, NULL, NULL, NULL, '', NULL, 1, 1073741824, 'data', 'data', false, true, 'baf12def0f8fa1da', '7f8ee5cad4c9ec82', 'ea014a2e19b0d5b1', '89a42549ad822e94', NULL, NULL, '2027-01-09 13:24:12', NULL, NULL, '89a42549ad822e94', NULL, NULL, '2027-01-09 13:24:11.193', NULL, false, false, 'VERIFIED', NULL, NULL, '4375fef20c26e97f', NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"baf12def0f8fa1da","disks":[{"drive":"scsi0","volume":"data:90000/base-90000-disk-0.qcow2","size":1073741824}],"readAt":1799501066193,"moves":[]}', false, NULL, NULL, false, NULL, NULL, NULL, NULL, '{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[],"baseline":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""}}');
INSERT INTO public.templates VALUES (19, 'debian-20270109.3', 90015, '127.0.2.1', 'edge1', false, 90014, 'lab1', '2027-01-09 13:33:11.193', false, NULL, 'edge', 'QEMU', 'PRESENT', '2027-01-09 13:26:03.8', '2027-01-09 13:26:14.7', '2027-01-09 13:32:26.163', NULL, 'revoked-90015-debian-20270109.3', DEFAULT, 4, 'f83aa053e0616cd1ab0332495e7fbc322c8a8efe', 2, 2147483648, 'l26', NULL, NULL, 'revoked-f553b8ab-myogrvj5', NULL, 1, 4294967296, 'data', 'data', false, true, '0a03f42d1a43182c', 'f553b8abef145da5', '11ebb77648a70dad', 'aa06ce584879d56a', NULL, '2027-01-09 13:30:23', '2027-01-09 13:31:36', NULL, 'lab', 'aa06ce584879d56a', '{"clusterId":"lab","vmid":90014,"name":"debian-20270109.3","tags":["revoked-d2605d42-myogrvj5"],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1799501490089,"convertedAt":1799501489000,"builtAt":1799501423000,"history":"CONVERTED","generation":"aa06ce584879d56a"}', NULL, '2027-01-09 13:31:30.089', NULL, false, false, 'VERIFIED', NULL, NULL, 'b54db90fdb64daa1', NULL, NULL, '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}', NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"0a03f42d1a43182c","disks":[{"drive":"scsi0","volume":"data:90015/base-90015-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90015/vm-90015-cloudinit.qcow2","readAt":1799501576193,"moves":[]}', false, NULL, NULL, false, NULL, NULL, NULL, NULL, '{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[],"baseline":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"copiedFrom":{"firewall":"c386f52fc45490db"}}');
INSERT INTO public.templates VALUES (9, 'debian-20270109.1-replica', 90004, '127.0.2.1', 'edge1', true, 90003, 'edge1', '2027-01-09 13:33:11.193', false, NULL, 'edge', 'QEMU', 'PRESENT', '2027-01-09 13:25:15.987', '2027-01-09 13:25:51.008', '2027-01-09 13:27:14.544', NULL, NULL, DEFAULT, NULL, '407f3288b80313fe4e181cd3a9576b9a96a14633', 2, 2147483648, 'l26', NULL, NULL, '', NULL, 1, 4294967296, 'data', 'data', false, true, '6b06aef25b73565e', 'f4166d9956ea3c25', '4e96a95d860fce9e', 'a4199d62ec98b6c7', NULL, '2027-01-09 13:24:44', '2027-01-09 13:27:12', NULL, NULL, 'b5aac2a23ebab64e', NULL, NULL, '2027-01-09 13:27:12.193', NULL, false, false, 'VERIFIED', NULL, NULL, 'b54db90fdb64daa1', NULL, NULL, '{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}', NULL, NULL, NULL, NULL, false, NULL, NULL, false, '{"generation":"6b06aef25b73565e","disks":[{"drive":"scsi0","volume":"data:90004/base-90004-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90004/vm-90004-cloudinit.qcow2","readAt":1799501411193,"moves":[]}', false, NULL, NULL, false, NULL, NULL, NULL, NULL, '{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[],"baseline":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""}}');


INSERT INTO public.webhook_deliveries VALUES (1, 1, 1, 0, 1, NULL, '2027-01-09 13:24:11.193', NULL, 204, NULL, '2027-01-09 13:24:11.193');
INSERT INTO public.webhook_deliveries VALUES (2, 1, 2, 0, 1, NULL, '2027-01-09 13:24:11.193', NULL, 204, NULL, '2027-01-09 13:24:11.193');
INSERT INTO public.webhook_deliveries VALUES (3, 1, 0, 1, 1, NULL, '2027-01-09 13:24:11.193', NULL, 204, NULL, '2027-01-09 13:24:11.193');
INSERT INTO public.webhook_deliveries VALUES (4, 1, 3, 0, 1, NULL, '2027-01-09 13:24:21.193', NULL, 204, NULL, '2027-01-09 13:24:21.193');
INSERT INTO public.webhook_deliveries VALUES (5, 1, 4, 0, 1, NULL, '2027-01-09 13:24:31.193', NULL, 204, NULL, '2027-01-09 13:24:31.193');
INSERT INTO public.webhook_deliveries VALUES (6, 1, 0, 2, 1, NULL, '2027-01-09 13:24:33.193', NULL, 204, NULL, '2027-01-09 13:24:31.193');
INSERT INTO public.webhook_deliveries VALUES (7, 1, 0, 3, 1, NULL, '2027-01-09 13:24:35.193', NULL, 204, NULL, '2027-01-09 13:24:31.193');
INSERT INTO public.webhook_deliveries VALUES (8, 1, 0, 4, 1, NULL, '2027-01-09 13:24:36.193', NULL, 204, NULL, '2027-01-09 13:24:31.193');
INSERT INTO public.webhook_deliveries VALUES (9, 1, 5, 0, 1, NULL, '2027-01-09 13:25:52.193', NULL, 204, NULL, '2027-01-09 13:25:52.193');
INSERT INTO public.webhook_deliveries VALUES (10, 1, 0, 5, 1, NULL, '2027-01-09 13:25:52.203', NULL, 204, NULL, '2027-01-09 13:25:52.193');
INSERT INTO public.webhook_deliveries VALUES (11, 1, 0, 6, 1, NULL, '2027-01-09 13:25:52.216', NULL, 204, NULL, '2027-01-09 13:25:52.193');
INSERT INTO public.webhook_deliveries VALUES (12, 1, 6, 0, 1, NULL, '2027-01-09 13:26:42.53', NULL, 204, NULL, '2027-01-09 13:26:42.216');
INSERT INTO public.webhook_deliveries VALUES (13, 1, 7, 0, 1, NULL, '2027-01-09 13:26:47.193', NULL, 204, NULL, '2027-01-09 13:26:46.53');
INSERT INTO public.webhook_deliveries VALUES (14, 1, 0, 7, 1, NULL, '2027-01-09 13:26:47.193', NULL, 204, NULL, '2027-01-09 13:26:46.53');
INSERT INTO public.webhook_deliveries VALUES (15, 1, 0, 8, 1, NULL, '2027-01-09 13:26:48.53', NULL, 204, NULL, '2027-01-09 13:26:46.53');
INSERT INTO public.webhook_deliveries VALUES (16, 1, 0, 9, 1, NULL, '2027-01-09 13:26:50.53', NULL, 204, NULL, '2027-01-09 13:26:46.53');
INSERT INTO public.webhook_deliveries VALUES (17, 1, 0, 10, 1, NULL, '2027-01-09 13:27:00.53', NULL, 204, NULL, '2027-01-09 13:26:58.53');
INSERT INTO public.webhook_deliveries VALUES (18, 1, 0, 11, 1, NULL, '2027-01-09 13:27:01.193', NULL, 204, NULL, '2027-01-09 13:26:58.53');
INSERT INTO public.webhook_deliveries VALUES (19, 1, 0, 12, 1, NULL, '2027-01-09 13:27:13.193', NULL, 204, NULL, '2027-01-09 13:27:13.193');
INSERT INTO public.webhook_deliveries VALUES (20, 1, 8, 0, 1, NULL, '2027-01-09 13:27:16.193', NULL, 204, NULL, '2027-01-09 13:27:15.193');
INSERT INTO public.webhook_deliveries VALUES (21, 1, 9, 0, 1, NULL, '2027-01-09 13:27:17.193', NULL, 204, NULL, '2027-01-09 13:27:15.193');
INSERT INTO public.webhook_deliveries VALUES (22, 1, 10, 0, 1, NULL, '2027-01-09 13:27:17.193', NULL, 204, NULL, '2027-01-09 13:27:15.193');
INSERT INTO public.webhook_deliveries VALUES (23, 1, 0, 13, 1, NULL, '2027-01-09 13:27:17.193', NULL, 204, NULL, '2027-01-09 13:27:15.193');
INSERT INTO public.webhook_deliveries VALUES (24, 1, 0, 14, 1, NULL, '2027-01-09 13:27:17.193', NULL, 204, NULL, '2027-01-09 13:27:15.193');
INSERT INTO public.webhook_deliveries VALUES (25, 1, 11, 0, 1, NULL, '2027-01-09 13:28:41.193', NULL, 204, NULL, '2027-01-09 13:28:41.193');
INSERT INTO public.webhook_deliveries VALUES (26, 1, 0, 15, 1, NULL, '2027-01-09 13:28:41.206', NULL, 204, NULL, '2027-01-09 13:28:41.193');
INSERT INTO public.webhook_deliveries VALUES (27, 1, 0, 16, 1, NULL, '2027-01-09 13:28:41.219', NULL, 204, NULL, '2027-01-09 13:28:41.193');
INSERT INTO public.webhook_deliveries VALUES (28, 1, 0, 17, 1, NULL, '2027-01-09 13:29:27.223', NULL, 204, NULL, '2027-01-09 13:29:27.219');
INSERT INTO public.webhook_deliveries VALUES (29, 1, 12, 0, 1, NULL, '2027-01-09 13:29:34.758', NULL, 204, NULL, '2027-01-09 13:29:33.223');
INSERT INTO public.webhook_deliveries VALUES (30, 1, 13, 0, 1, NULL, '2027-01-09 13:29:37.193', NULL, 204, NULL, '2027-01-09 13:29:36.758');
INSERT INTO public.webhook_deliveries VALUES (31, 1, 14, 0, 1, NULL, '2027-01-09 13:29:37.193', NULL, 204, NULL, '2027-01-09 13:29:36.758');
INSERT INTO public.webhook_deliveries VALUES (32, 1, 0, 18, 1, NULL, '2027-01-09 13:29:38.758', NULL, 204, NULL, '2027-01-09 13:29:36.758');
INSERT INTO public.webhook_deliveries VALUES (33, 1, 0, 19, 1, NULL, '2027-01-09 13:29:40.758', NULL, 204, NULL, '2027-01-09 13:29:36.758');
INSERT INTO public.webhook_deliveries VALUES (34, 1, 0, 20, 1, NULL, '2027-01-09 13:29:40.758', NULL, 204, NULL, '2027-01-09 13:29:36.758');
INSERT INTO public.webhook_deliveries VALUES (35, 1, 0, 21, 1, NULL, '2027-01-09 13:29:50.758', NULL, 204, NULL, '2027-01-09 13:29:48.758');
INSERT INTO public.webhook_deliveries VALUES (36, 1, 0, 22, 1, NULL, '2027-01-09 13:29:51.193', NULL, 204, NULL, '2027-01-09 13:29:48.758');
INSERT INTO public.webhook_deliveries VALUES (37, 1, 0, 23, 1, NULL, '2027-01-09 13:30:03.193', NULL, 204, NULL, '2027-01-09 13:30:03.193');
INSERT INTO public.webhook_deliveries VALUES (38, 1, 15, 0, 1, NULL, '2027-01-09 13:30:06.193', NULL, 204, NULL, '2027-01-09 13:30:05.193');
INSERT INTO public.webhook_deliveries VALUES (39, 1, 16, 0, 1, NULL, '2027-01-09 13:30:07.193', NULL, 204, NULL, '2027-01-09 13:30:05.193');
INSERT INTO public.webhook_deliveries VALUES (40, 1, 17, 0, 1, NULL, '2027-01-09 13:30:07.193', NULL, 204, NULL, '2027-01-09 13:30:05.193');
INSERT INTO public.webhook_deliveries VALUES (41, 1, 0, 24, 1, NULL, '2027-01-09 13:30:07.193', NULL, 204, NULL, '2027-01-09 13:30:05.193');
INSERT INTO public.webhook_deliveries VALUES (42, 1, 0, 25, 1, NULL, '2027-01-09 13:30:09.193', NULL, 204, NULL, '2027-01-09 13:30:05.193');
INSERT INTO public.webhook_deliveries VALUES (43, 1, 18, 0, 1, NULL, '2027-01-09 13:31:31.204', NULL, 204, NULL, '2027-01-09 13:31:31.193');
INSERT INTO public.webhook_deliveries VALUES (44, 1, 0, 26, 1, NULL, '2027-01-09 13:31:31.217', NULL, 204, NULL, '2027-01-09 13:31:31.193');
INSERT INTO public.webhook_deliveries VALUES (45, 1, 0, 27, 1, NULL, '2027-01-09 13:31:31.23', NULL, 204, NULL, '2027-01-09 13:31:31.193');
INSERT INTO public.webhook_deliveries VALUES (46, 1, 19, 0, 1, NULL, '2027-01-09 13:32:25.089', NULL, 204, NULL, '2027-01-09 13:32:23.23');
INSERT INTO public.webhook_deliveries VALUES (47, 1, 20, 0, 1, NULL, '2027-01-09 13:32:27.193', NULL, 204, NULL, '2027-01-09 13:32:27.089');
INSERT INTO public.webhook_deliveries VALUES (48, 1, 21, 0, 1, NULL, '2027-01-09 13:32:27.193', NULL, 204, NULL, '2027-01-09 13:32:27.089');
INSERT INTO public.webhook_deliveries VALUES (49, 1, 0, 28, 1, NULL, '2027-01-09 13:32:29.089', NULL, 204, NULL, '2027-01-09 13:32:27.089');
INSERT INTO public.webhook_deliveries VALUES (50, 1, 0, 29, 1, NULL, '2027-01-09 13:32:31.089', NULL, 204, NULL, '2027-01-09 13:32:27.089');
INSERT INTO public.webhook_deliveries VALUES (51, 1, 0, 30, 1, NULL, '2027-01-09 13:32:31.193', NULL, 204, NULL, '2027-01-09 13:32:27.089');
INSERT INTO public.webhook_deliveries VALUES (52, 1, 0, 31, 1, NULL, '2027-01-09 13:32:41.193', NULL, 204, NULL, '2027-01-09 13:32:39.193');
INSERT INTO public.webhook_deliveries VALUES (53, 1, 0, 32, 1, NULL, '2027-01-09 13:32:41.193', NULL, 204, NULL, '2027-01-09 13:32:39.193');
INSERT INTO public.webhook_deliveries VALUES (54, 1, 22, 0, 1, NULL, '2027-01-09 13:32:53.194', NULL, 204, NULL, '2027-01-09 13:32:53.193');
INSERT INTO public.webhook_deliveries VALUES (55, 1, 23, 0, 1, NULL, '2027-01-09 13:32:53.207', NULL, 204, NULL, '2027-01-09 13:32:53.193');
INSERT INTO public.webhook_deliveries VALUES (56, 1, 24, 0, 1, NULL, '2027-01-09 13:32:53.219', NULL, 204, NULL, '2027-01-09 13:32:53.193');
INSERT INTO public.webhook_deliveries VALUES (57, 1, 0, 33, 1, NULL, '2027-01-09 13:32:53.232', NULL, 204, NULL, '2027-01-09 13:32:53.193');
INSERT INTO public.webhook_deliveries VALUES (58, 1, 0, 34, 1, NULL, '2027-01-09 13:32:53.245', NULL, 204, NULL, '2027-01-09 13:32:53.193');
INSERT INTO public.webhook_deliveries VALUES (59, 1, 25, 0, 1, NULL, '2027-01-09 13:32:56.193', NULL, 204, NULL, '2027-01-09 13:32:55.245');
INSERT INTO public.webhook_deliveries VALUES (60, 1, 0, 35, 1, NULL, '2027-01-09 13:32:56.193', NULL, 204, NULL, '2027-01-09 13:32:55.245');
INSERT INTO public.webhook_deliveries VALUES (61, 1, 26, 0, 1, NULL, '2027-01-09 13:33:12.193', NULL, 204, NULL, '2027-01-09 13:33:12.193');
INSERT INTO public.webhook_deliveries VALUES (62, 1, 27, 0, 1, NULL, '2027-01-09 13:33:12.193', NULL, 204, NULL, '2027-01-09 13:33:12.193');
INSERT INTO public.webhook_deliveries VALUES (63, 1, 0, 36, 1, NULL, '2027-01-09 13:33:16.193', NULL, 204, NULL, '2027-01-09 13:33:14.193');
INSERT INTO public.webhook_deliveries VALUES (65, 1, 0, 37, 0, NULL, NULL, NULL, NULL, NULL, '2027-01-09 13:34:38.193');
INSERT INTO public.webhook_deliveries VALUES (66, 1, 0, 38, 0, NULL, NULL, NULL, NULL, NULL, '2027-01-09 13:34:38.193');
INSERT INTO public.webhook_deliveries VALUES (64, 1, 28, 0, 1, '2027-01-09 13:34:42.485', NULL, NULL, 503, 'The receiver returned HTTP 503.', '2027-01-09 13:34:38.193');


INSERT INTO public.webhooks VALUES (1, 'http://127.0.0.1:42693/hook', 'JSON', 'sealed:v1:7d4cf1a13cda:Z8mbis5pwjrASNpjoKgv6MZlEKkS-Hx-h3GSY1Py5ImLgEAPnAM5P21UtDkBAn1FL4oGr0RVlEqPO7hUeog', '', '', NULL, true, 28, 38, '2027-01-09 13:24:11.193', '2027-01-09 13:24:15.25', NULL);


SELECT pg_catalog.setval('public.api_tokens_id_seq', 1, true);


SELECT pg_catalog.setval('public.audit_events_id_seq', 17, true);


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


SELECT pg_catalog.setval('public.plan_blockers_id_seq', 1, false);


SELECT pg_catalog.setval('public.replication_runs_id_seq', 22, true);


SELECT pg_catalog.setval('public.replication_steps_id_seq', 29, true);


SELECT pg_catalog.setval('public.storages_id_seq', 6, true);


SELECT pg_catalog.setval('public.template_changes_id_seq', 28, true);


SELECT pg_catalog.setval('public.templates_id_seq', 23, true);


SELECT pg_catalog.setval('public.webhook_deliveries_id_seq', 66, true);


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


CREATE TRIGGER noted_classes_class_rows AFTER INSERT OR DELETE ON public.classes FOR EACH ROW EXECUTE FUNCTION public.noted_classes_class();


CREATE TRIGGER noted_classes_class_update AFTER UPDATE ON public.classes FOR EACH ROW WHEN (((old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.pool IS DISTINCT FROM new.pool) OR (old.nodes IS DISTINCT FROM new.nodes) OR (old.settings IS DISTINCT FROM new.settings) OR (old.deleted_at IS DISTINCT FROM new.deleted_at))) EXECUTE FUNCTION public.noted_classes_class();


CREATE TRIGGER noted_clusters_cluster_rows AFTER INSERT OR DELETE ON public.clusters FOR EACH ROW EXECUTE FUNCTION public.noted_clusters_cluster();


CREATE TRIGGER noted_clusters_cluster_update AFTER UPDATE ON public.clusters FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.name IS DISTINCT FROM new.name) OR (old.host IS DISTINCT FROM new.host) OR (old.port IS DISTINCT FROM new.port) OR (old.configured IS DISTINCT FROM new.configured) OR (old.removed IS DISTINCT FROM new.removed) OR (old.pve_name IS DISTINCT FROM new.pve_name) OR (old.version IS DISTINCT FROM new.version) OR (old.quorate IS DISTINCT FROM new.quorate) OR (old.certificate_expires_at IS DISTINCT FROM new.certificate_expires_at) OR (old.pin_expires_at IS DISTINCT FROM new.pin_expires_at) OR (old.token_expires_at IS DISTINCT FROM new.token_expires_at) OR (old.reference_host IS DISTINCT FROM new.reference_host) OR (old.identity IS DISTINCT FROM new.identity) OR (old.trust IS DISTINCT FROM new.trust) OR (old.first_use IS DISTINCT FROM new.first_use) OR (old.file_policy IS DISTINCT FROM new.file_policy) OR (old.scan_findings IS DISTINCT FROM new.scan_findings) OR (old.namesakes IS DISTINCT FROM new.namesakes) OR (old.used_aliases IS DISTINCT FROM new.used_aliases) OR (old.due_work IS DISTINCT FROM new.due_work) OR (old.last_vmids IS DISTINCT FROM new.last_vmids) OR (old.paused IS DISTINCT FROM new.paused) OR (old.paused_at IS DISTINCT FROM new.paused_at) OR (old.paused_by IS DISTINCT FROM new.paused_by) OR (old.status IS DISTINCT FROM new.status) OR (old.status_since IS DISTINCT FROM new.status_since) OR (old.scan_interval_seconds IS DISTINCT FROM new.scan_interval_seconds) OR (old.first_scan_at IS DISTINCT FROM new.first_scan_at) OR (old.last_scan_started_at IS DISTINCT FROM new.last_scan_started_at) OR (old.last_scan_at IS DISTINCT FROM new.last_scan_at) OR (old.last_error_at IS DISTINCT FROM new.last_error_at) OR (old.last_error_code IS DISTINCT FROM new.last_error_code) OR (old.last_error_message IS DISTINCT FROM new.last_error_message) OR (old.measures IS DISTINCT FROM new.measures) OR (old.created_at IS DISTINCT FROM new.created_at))) EXECUTE FUNCTION public.noted_clusters_cluster();


CREATE TRIGGER noted_clusters_placements_rows AFTER INSERT OR DELETE ON public.clusters FOR EACH ROW EXECUTE FUNCTION public.noted_clusters_placements();


CREATE TRIGGER noted_clusters_placements_update AFTER UPDATE ON public.clusters FOR EACH ROW WHEN (((old.removed IS DISTINCT FROM new.removed) OR (old.quorate IS DISTINCT FROM new.quorate) OR (old.trust IS DISTINCT FROM new.trust) OR (old.file_policy IS DISTINCT FROM new.file_policy) OR (old.namesakes IS DISTINCT FROM new.namesakes) OR (old.used_aliases IS DISTINCT FROM new.used_aliases) OR (old.due_work IS DISTINCT FROM new.due_work) OR (old.paused IS DISTINCT FROM new.paused) OR (old.status IS DISTINCT FROM new.status))) EXECUTE FUNCTION public.noted_clusters_placements();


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


CREATE TRIGGER noted_nodes_placements_update AFTER UPDATE ON public.nodes FOR EACH ROW WHEN (((old.state IS DISTINCT FROM new.state) OR (old.version IS DISTINCT FROM new.version) OR (old.last_error_code IS DISTINCT FROM new.last_error_code))) EXECUTE FUNCTION public.noted_nodes_placements();


CREATE TRIGGER noted_plan_blockers_placements_rows AFTER INSERT OR DELETE ON public.plan_blockers FOR EACH ROW EXECUTE FUNCTION public.noted_plan_blockers_placements();


CREATE TRIGGER noted_plan_blockers_placements_update AFTER UPDATE ON public.plan_blockers FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.template_id IS DISTINCT FROM new.template_id) OR (old.subject IS DISTINCT FROM new.subject) OR (old.node IS DISTINCT FROM new.node) OR (old.link_to IS DISTINCT FROM new.link_to) OR (old.kind IS DISTINCT FROM new.kind) OR (old.code IS DISTINCT FROM new.code) OR (old.message IS DISTINCT FROM new.message) OR (old.cause IS DISTINCT FROM new.cause) OR (old.basis IS DISTINCT FROM new.basis))) EXECUTE FUNCTION public.noted_plan_blockers_placements();


CREATE TRIGGER noted_replication_policies_cluster_rows AFTER INSERT OR DELETE ON public.replication_policies FOR EACH ROW EXECUTE FUNCTION public.noted_replication_policies_cluster();


CREATE TRIGGER noted_replication_policies_cluster_update AFTER UPDATE ON public.replication_policies FOR EACH ROW WHEN (((old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.policy IS DISTINCT FROM new.policy))) EXECUTE FUNCTION public.noted_replication_policies_cluster();


CREATE TRIGGER noted_replication_policies_placements_rows AFTER INSERT OR DELETE ON public.replication_policies FOR EACH ROW EXECUTE FUNCTION public.noted_replication_policies_placements();


CREATE TRIGGER noted_replication_policies_placements_update AFTER UPDATE ON public.replication_policies FOR EACH ROW WHEN (((old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.policy IS DISTINCT FROM new.policy))) EXECUTE FUNCTION public.noted_replication_policies_placements();


CREATE TRIGGER noted_replication_runs_replicationrun_rows AFTER INSERT OR DELETE ON public.replication_runs FOR EACH ROW EXECUTE FUNCTION public.noted_replication_runs_replicationrun();


CREATE TRIGGER noted_replication_runs_replicationrun_update AFTER UPDATE ON public.replication_runs FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.kind IS DISTINCT FROM new.kind) OR (old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.trigger IS DISTINCT FROM new.trigger) OR (old.status IS DISTINCT FROM new.status) OR (old.outcome IS DISTINCT FROM new.outcome) OR (old.request IS DISTINCT FROM new.request) OR (old.class_id IS DISTINCT FROM new.class_id) OR (old.family IS DISTINCT FROM new.family) OR (old.idempotency_key IS DISTINCT FROM new.idempotency_key) OR (old.steps_total IS DISTINCT FROM new.steps_total) OR (old.steps_done IS DISTINCT FROM new.steps_done) OR (old.steps_failed IS DISTINCT FROM new.steps_failed) OR (old.bytes_total IS DISTINCT FROM new.bytes_total) OR (old.bytes_done IS DISTINCT FROM new.bytes_done) OR (old.overlap_bytes IS DISTINCT FROM new.overlap_bytes) OR (old.bytes_per_second IS DISTINCT FROM new.bytes_per_second) OR (old.progress_at IS DISTINCT FROM new.progress_at) OR (old.advanced_at IS DISTINCT FROM new.advanced_at) OR (old.requeued_at IS DISTINCT FROM new.requeued_at) OR (old.error_code IS DISTINCT FROM new.error_code) OR (old.error_message IS DISTINCT FROM new.error_message) OR (old.cancel_requested_at IS DISTINCT FROM new.cancel_requested_at) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.started_at IS DISTINCT FROM new.started_at) OR (old.finished_at IS DISTINCT FROM new.finished_at) OR (old.retry_run_id IS DISTINCT FROM new.retry_run_id))) EXECUTE FUNCTION public.noted_replication_runs_replicationrun();


CREATE TRIGGER noted_replication_runs_runstate_rows AFTER INSERT OR DELETE ON public.replication_runs FOR EACH ROW EXECUTE FUNCTION public.noted_replication_runs_runstate();


CREATE TRIGGER noted_replication_runs_runstate_update AFTER UPDATE ON public.replication_runs FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.kind IS DISTINCT FROM new.kind) OR (old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.trigger IS DISTINCT FROM new.trigger) OR (old.status IS DISTINCT FROM new.status) OR (old.outcome IS DISTINCT FROM new.outcome) OR (old.request IS DISTINCT FROM new.request) OR (old.class_id IS DISTINCT FROM new.class_id) OR (old.family IS DISTINCT FROM new.family) OR (old.idempotency_key IS DISTINCT FROM new.idempotency_key) OR (old.steps_total IS DISTINCT FROM new.steps_total) OR (old.steps_done IS DISTINCT FROM new.steps_done) OR (old.steps_failed IS DISTINCT FROM new.steps_failed) OR (old.bytes_total IS DISTINCT FROM new.bytes_total) OR (old.requeued_at IS DISTINCT FROM new.requeued_at) OR (old.error_code IS DISTINCT FROM new.error_code) OR (old.error_message IS DISTINCT FROM new.error_message) OR (old.cancel_requested_at IS DISTINCT FROM new.cancel_requested_at) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.started_at IS DISTINCT FROM new.started_at) OR (old.finished_at IS DISTINCT FROM new.finished_at) OR (old.retry_run_id IS DISTINCT FROM new.retry_run_id))) EXECUTE FUNCTION public.noted_replication_runs_runstate();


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


CREATE TRIGGER noted_templates_template_update AFTER UPDATE ON public.templates FOR EACH ROW WHEN (((old.id IS DISTINCT FROM new.id) OR (old.name IS DISTINCT FROM new.name) OR (old.proxmox_vmid IS DISTINCT FROM new.proxmox_vmid) OR (old.cluster_ip IS DISTINCT FROM new.cluster_ip) OR (old.node IS DISTINCT FROM new.node) OR (old.is_replica IS DISTINCT FROM new.is_replica) OR (old.source_vmid IS DISTINCT FROM new.source_vmid) OR (old.source_node IS DISTINCT FROM new.source_node) OR (old.is_class_template IS DISTINCT FROM new.is_class_template) OR (old.class_id IS DISTINCT FROM new.class_id) OR (old.cluster_id IS DISTINCT FROM new.cluster_id) OR (old.kind IS DISTINCT FROM new.kind) OR (old.state IS DISTINCT FROM new.state) OR (old.created_at IS DISTINCT FROM new.created_at) OR (old.discovered_at IS DISTINCT FROM new.discovered_at) OR (old.missing_since IS DISTINCT FROM new.missing_since) OR (old.assigned_name IS DISTINCT FROM new.assigned_name) OR (old.proxmox_name IS DISTINCT FROM new.proxmox_name) OR (old.version_id IS DISTINCT FROM new.version_id) OR (old.config_digest IS DISTINCT FROM new.config_digest) OR (old.cores IS DISTINCT FROM new.cores) OR (old.memory_bytes IS DISTINCT FROM new.memory_bytes) OR (old.os_type IS DISTINCT FROM new.os_type) OR (old.boot_cd_drive IS DISTINCT FROM new.boot_cd_drive) OR (old.boot_iso IS DISTINCT FROM new.boot_iso) OR (old.tags IS DISTINCT FROM new.tags) OR (old.pool IS DISTINCT FROM new.pool) OR (old.data_disks IS DISTINCT FROM new.data_disks) OR (old.disk_bytes IS DISTINCT FROM new.disk_bytes) OR (old.storage_names IS DISTINCT FROM new.storage_names) OR (old.clone_storage_names IS DISTINCT FROM new.clone_storage_names) OR (old.on_shared_storage IS DISTINCT FROM new.on_shared_storage) OR (old.linked_clones IS DISTINCT FROM new.linked_clones) OR (old.generation IS DISTINCT FROM new.generation) OR (old.machine_id IS DISTINCT FROM new.machine_id) OR (old.identity IS DISTINCT FROM new.identity) OR (old.build_id IS DISTINCT FROM new.build_id) OR (old.history IS DISTINCT FROM new.history) OR (old.built_at IS DISTINCT FROM new.built_at) OR (old.disk_created_at IS DISTINCT FROM new.disk_created_at) OR (old.reopened_at IS DISTINCT FROM new.reopened_at) OR (old.source_cluster_id IS DISTINCT FROM new.source_cluster_id) OR (old.source_generation IS DISTINCT FROM new.source_generation) OR (old.source_profile IS DISTINCT FROM new.source_profile) OR (old.previous_profile IS DISTINCT FROM new.previous_profile) OR (old.copied_at IS DISTINCT FROM new.copied_at) OR (old.orphaned_at IS DISTINCT FROM new.orphaned_at) OR (old.may_be_newer IS DISTINCT FROM new.may_be_newer) OR (old.has_lost_marker IS DISTINCT FROM new.has_lost_marker) OR (old.integrity IS DISTINCT FROM new.integrity) OR (old.integrity_code IS DISTINCT FROM new.integrity_code) OR (old.integrity_detail IS DISTINCT FROM new.integrity_detail) OR (old.settings_baseline IS DISTINCT FROM new.settings_baseline) OR (old.edit_decision IS DISTINCT FROM new.edit_decision) OR (old.original_baseline IS DISTINCT FROM new.original_baseline) OR (old.compared_settings IS DISTINCT FROM new.compared_settings) OR (old.current_since IS DISTINCT FROM new.current_since) OR (old.replaced_at IS DISTINCT FROM new.replaced_at) OR (old.kept_until IS DISTINCT FROM new.kept_until) OR (old.previous_lost_at IS DISTINCT FROM new.previous_lost_at) OR (old.imported IS DISTINCT FROM new.imported) OR (old.original_template_id IS DISTINCT FROM new.original_template_id) OR (old.created_by IS DISTINCT FROM new.created_by) OR (old.is_base_copy IS DISTINCT FROM new.is_base_copy) OR (old.disk_record IS DISTINCT FROM new.disk_record) OR (old.replicate IS DISTINCT FROM new.replicate) OR (old.trust_facts IS DISTINCT FROM new.trust_facts) OR (old.trust_verdict IS DISTINCT FROM new.trust_verdict) OR (old.has_stale_base IS DISTINCT FROM new.has_stale_base) OR (old.content_stamp IS DISTINCT FROM new.content_stamp) OR (old.converted_at IS DISTINCT FROM new.converted_at) OR (old.previous_scan_at IS DISTINCT FROM new.previous_scan_at) OR (old.same_build_since IS DISTINCT FROM new.same_build_since) OR (old.inheritance IS DISTINCT FROM new.inheritance))) EXECUTE FUNCTION public.noted_templates_template();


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


