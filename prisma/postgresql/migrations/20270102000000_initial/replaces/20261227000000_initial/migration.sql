-- The schema of version 0.3.0. A database that 0.3.0 created counts as having this migration (src/store/migrations.ts).
-- "templates"."class_id" has no foreign key, because legacy databases refer to classes that no longer exist.

CREATE TYPE "ImageBuildState" AS ENUM ('BUILDING', 'SUCCEEDED', 'FAILED', 'CANCELLED');
CREATE TYPE "ImageVerification" AS ENUM ('SIGNATURE', 'CHECKSUM', 'PINNED_DIGEST');
CREATE TYPE "BootTestResult" AS ENUM ('PASSED', 'FAILED', 'SKIPPED');
CREATE TYPE "GuestKind" AS ENUM ('QEMU', 'LXC');
CREATE TYPE "TemplateState" AS ENUM ('MISSING', 'ORPHANED', 'OUTDATED', 'PRESENT');
CREATE TYPE "Integrity" AS ENUM ('VERIFIED', 'UNVERIFIED', 'UNTRUSTED', 'DISK_MISSING', 'MODIFIED', 'DRIFTED');
CREATE TYPE "ClusterStatus" AS ENUM ('NEVER_SCANNED', 'ONLINE', 'DEGRADED', 'UNREACHABLE');
CREATE TYPE "NodeState" AS ENUM ('ONLINE', 'OFFLINE', 'UNKNOWN');
CREATE TYPE "RunKind" AS ENUM ('REPLICATION', 'REMOVAL', 'CLASS_DEPLOY', 'CLASS_STUDENTS', 'CLASS_RESET', 'CLASS_DELETE', 'BUILD', 'CLASS_PUBLISH');
CREATE TYPE "RunTrigger" AS ENUM ('BOOT', 'TIMER', 'MUTATION', 'COMMAND');
CREATE TYPE "RunStatus" AS ENUM ('QUEUED', 'RUNNING', 'FINISHED');
CREATE TYPE "RunOutcome" AS ENUM ('SUCCEEDED', 'PARTIAL', 'FAILED', 'CANCELLED');
CREATE TYPE "StepPhase" AS ENUM ('PLANNED', 'CLONING', 'PREPARING', 'MIGRATING', 'CONVERTING', 'REGISTERING', 'STARTING', 'REMOVING', 'ROLLING_BACK', 'DONE', 'FAILED', 'CANCELLED', 'DOWNLOADING', 'IMPORTING', 'CUSTOMIZING', 'TESTING');
CREATE TYPE "StepKind" AS ENUM ('REPLICA', 'CLASS_TEACHER', 'CLASS_BASE', 'CLASS_STUDENT', 'REMOVE', 'TRANSFER', 'UPDATE', 'BUILD');
CREATE TYPE "PlacementDecisionStatus" AS ENUM ('EXCLUDED', 'SHARED', 'BLOCKED', 'FAILED', 'OUTDATED');
CREATE TYPE "ChangeKind" AS ENUM ('DISCOVERED', 'MOVED', 'RENAMED', 'MISSING', 'REAPPEARED', 'REPLICATED', 'REBUILT', 'OUTDATED', 'ORPHANED', 'REGISTERED', 'REMOVED', 'UNTRACKED_FOUND');
CREATE TYPE "HubEventKind" AS ENUM ('CLUSTER_UNREACHABLE', 'CLUSTER_CERTIFICATE_CHANGED', 'CLUSTER_AUTH_FAILED', 'CLUSTER_RECOVERED', 'RUN_FINISHED', 'RUN_FAILED', 'VERSION_DISCOVERED', 'VERSION_READY', 'VERSION_REVOKED', 'CHANNEL_MOVED', 'PROBLEM_OPENED', 'PROBLEM_RESOLVED');
CREATE TYPE "ClassState" AS ENUM ('DRAFT', 'DEPLOYING', 'READY', 'DEGRADED', 'DELETING', 'DELETED');
CREATE TYPE "MachineRole" AS ENUM ('TEACHER', 'STUDENT');
CREATE TYPE "MachineState" AS ENUM ('PLANNED', 'PRESENT', 'MISSING', 'IMPORTED');
CREATE TYPE "LeftoverGuestRole" AS ENUM ('TEACHER', 'BASE', 'STUDENT', 'REPLICA', 'TRANSFER');
CREATE TYPE "LeftoverGuestState" AS ENUM ('PENDING_REMOVAL', 'UNKNOWN');
CREATE TYPE "AccessRole" AS ENUM ('VIEWER', 'OPERATOR', 'ADMIN', 'TEACHER');
CREATE TYPE "AuditOutcome" AS ENUM ('STARTED', 'DONE', 'DENIED', 'FAILED');
CREATE TYPE "ProblemSeverity" AS ENUM ('ERROR', 'WARNING', 'INFO');
CREATE TYPE "WebhookFormat" AS ENUM ('JSON', 'SLACK', 'DISCORD', 'NTFY');

CREATE TABLE "api_tokens" (
    "id" SERIAL NOT NULL,
    "name" TEXT COLLATE "C" NOT NULL,
    "role" "AccessRole" NOT NULL,
    "clusters" TEXT COLLATE "C",
    "hash" TEXT COLLATE "C" NOT NULL,
    "created_at" TIMESTAMP(3) NOT NULL,
    "expires_at" TIMESTAMP(3) NOT NULL,
    "rotated_at" TIMESTAMP(3),
    "last_used_at" TIMESTAMP(3),
    "revoked_at" TIMESTAMP(3),

    CONSTRAINT "api_tokens_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "revoked_sessions" (
    "id" TEXT COLLATE "C" NOT NULL,
    "expires_at" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "revoked_sessions_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "audit_events" (
    "id" SERIAL NOT NULL,
    "at" TIMESTAMP(3) NOT NULL,
    "who" TEXT COLLATE "C" NOT NULL,
    "token_id" INTEGER,
    "role" "AccessRole",
    "origin" TEXT COLLATE "C",
    "what" TEXT COLLATE "C" NOT NULL,
    "input" TEXT COLLATE "C",
    "target" TEXT COLLATE "C",
    "dry_run" BOOLEAN NOT NULL DEFAULT false,
    "outcome" "AuditOutcome" NOT NULL DEFAULT 'STARTED',
    "code" TEXT COLLATE "C",
    "run_id" INTEGER,
    "count" INTEGER NOT NULL DEFAULT 1,

    CONSTRAINT "audit_events_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "image_builds" (
    "id" SERIAL NOT NULL,
    "token" TEXT COLLATE "C" NOT NULL,
    "family" TEXT COLLATE "C" NOT NULL,
    "version" TEXT COLLATE "C" NOT NULL,
    "cluster_id" TEXT COLLATE "C" NOT NULL,
    "run_id" INTEGER,
    "state" "ImageBuildState" NOT NULL DEFAULT 'BUILDING',
    "origin" TEXT COLLATE "C" NOT NULL,
    "url" TEXT COLLATE "C" NOT NULL,
    "digest" TEXT COLLATE "C" NOT NULL,
    "upstream_version" TEXT COLLATE "C",
    "published_at" TIMESTAMP(3),
    "verification" "ImageVerification" NOT NULL,
    "key_fingerprint" TEXT COLLATE "C",
    "signed_at" TIMESTAMP(3),
    "recipe_hash" TEXT COLLATE "C" NOT NULL,
    "boot_test" "BootTestResult",
    "build_id" TEXT COLLATE "C",
    "plan" TEXT COLLATE "C" NOT NULL DEFAULT '{}',
    "progress" TEXT COLLATE "C" NOT NULL DEFAULT '{}',
    "error_code" TEXT COLLATE "C",
    "error_message" TEXT COLLATE "C",
    "started_at" TIMESTAMP(3) NOT NULL,
    "finished_at" TIMESTAMP(3),

    CONSTRAINT "image_builds_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "classes" (
    "id" SERIAL NOT NULL,
    "name" TEXT COLLATE "C" NOT NULL,
    "teacher" TEXT COLLATE "C",
    "description" TEXT COLLATE "C",
    "owner_id" TEXT COLLATE "C",
    "owner" TEXT COLLATE "C",
    "join_token" TEXT COLLATE "C",
    "join_expires_at" TIMESTAMP(3),
    "join_never_expires" BOOLEAN NOT NULL DEFAULT false,
    "cluster_id" TEXT COLLATE "C",
    "source_vmid" INTEGER,
    "source_name" TEXT COLLATE "C",
    "source_build_id" TEXT COLLATE "C",
    "source_template_id" INTEGER,
    "pool" TEXT COLLATE "C",
    "nodes" TEXT COLLATE "C" NOT NULL DEFAULT '',
    "vmid_first" INTEGER,
    "vmid_last" INTEGER,
    "name_pattern" TEXT COLLATE "C" NOT NULL DEFAULT '<class>-<n>',
    "tags" TEXT COLLATE "C" NOT NULL DEFAULT '',
    "settings" TEXT COLLATE "C" NOT NULL DEFAULT '{}',
    "state" "ClassState" NOT NULL DEFAULT 'DRAFT',
    "generation" INTEGER NOT NULL DEFAULT 0,
    "imported" BOOLEAN NOT NULL DEFAULT false,
    "created_at" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "updated_at" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "classes_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "class_machines" (
    "id" SERIAL NOT NULL,
    "class_id" INTEGER NOT NULL,
    "cluster_id" TEXT COLLATE "C",
    "role" "MachineRole" NOT NULL,
    "state" "MachineState" NOT NULL DEFAULT 'PLANNED',
    "number" INTEGER,
    "vmid" INTEGER,
    "node" TEXT COLLATE "C",
    "name" TEXT COLLATE "C",
    "assigned_to" TEXT COLLATE "C",
    "proxmox_user" TEXT COLLATE "C",
    "base_vmid" INTEGER,
    "generation" INTEGER NOT NULL DEFAULT 0,
    "made_here" BOOLEAN NOT NULL DEFAULT false,
    "mac_address" TEXT COLLATE "C",
    "reserved_vmid" INTEGER,
    "saved_identity" TEXT COLLATE "C",
    "legacy" TEXT COLLATE "C",
    "created_at" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "assigned_at" TIMESTAMP(3),
    "updated_at" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "class_machines_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "loose_guests" (
    "id" SERIAL NOT NULL,
    "cluster_id" TEXT COLLATE "C" NOT NULL,
    "vmid" INTEGER NOT NULL,
    "kind" "GuestKind" NOT NULL,
    "node" TEXT COLLATE "C" NOT NULL,
    "name" TEXT COLLATE "C" NOT NULL,
    "role" "LeftoverGuestRole" NOT NULL,
    "state" "LeftoverGuestState" NOT NULL,
    "class_id" INTEGER,
    "number" INTEGER,
    "base_vmid" INTEGER,
    "half_made" BOOLEAN NOT NULL DEFAULT false,
    "reason_code" TEXT COLLATE "C",
    "reason" TEXT COLLATE "C",
    "since" TIMESTAMP(3) NOT NULL,
    "looked_at" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "loose_guests_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "clusters" (
    "id" TEXT COLLATE "C" NOT NULL,
    "name" TEXT COLLATE "C" NOT NULL,
    "host" TEXT COLLATE "C" NOT NULL,
    "port" INTEGER NOT NULL DEFAULT 8006,
    "configured" BOOLEAN NOT NULL DEFAULT true,
    "pve_name" TEXT COLLATE "C",
    "version" TEXT COLLATE "C",
    "quorate" BOOLEAN,
    "certificate_expires_at" TIMESTAMP(3),
    "identity" TEXT COLLATE "C",
    "trust" TEXT COLLATE "C",
    "first_use" TEXT COLLATE "C",
    "plan_findings" TEXT COLLATE "C" NOT NULL DEFAULT '[]',
    "last_vmids" TEXT COLLATE "C" NOT NULL DEFAULT '{}',
    "paused" BOOLEAN NOT NULL DEFAULT false,
    "paused_at" TIMESTAMP(3),
    "paused_by" TEXT COLLATE "C",
    "status" "ClusterStatus" NOT NULL DEFAULT 'NEVER_SCANNED',
    "status_since" TIMESTAMP(3),
    "last_scan_started_at" TIMESTAMP(3),
    "last_scan_at" TIMESTAMP(3),
    "last_error_at" TIMESTAMP(3),
    "last_error_code" TEXT COLLATE "C",
    "last_error_message" TEXT COLLATE "C",
    "measures" JSONB NOT NULL DEFAULT '{}',
    "created_at" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "updated_at" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "clusters_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "nodes" (
    "id" SERIAL NOT NULL,
    "cluster_id" TEXT COLLATE "C" NOT NULL,
    "name" TEXT COLLATE "C" NOT NULL,
    "state" "NodeState" NOT NULL DEFAULT 'UNKNOWN',
    "version" TEXT COLLATE "C",
    "cpus" INTEGER,
    "memory_total" BIGINT,
    "guests" INTEGER,
    "last_error_code" TEXT COLLATE "C",
    "last_error_message" TEXT COLLATE "C",

    CONSTRAINT "nodes_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "storages" (
    "id" SERIAL NOT NULL,
    "cluster_id" TEXT COLLATE "C" NOT NULL,
    "node" TEXT COLLATE "C" NOT NULL,
    "name" TEXT COLLATE "C" NOT NULL,
    "type" TEXT COLLATE "C" NOT NULL,
    "shared" BOOLEAN NOT NULL,
    "content" TEXT COLLATE "C" NOT NULL,
    "active" BOOLEAN NOT NULL,
    "enabled" BOOLEAN NOT NULL,

    CONSTRAINT "storages_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "link_states" (
    "from_id" TEXT COLLATE "C" NOT NULL,
    "to_id" TEXT COLLATE "C" NOT NULL,
    "file_rules" TEXT COLLATE "C",
    "rules" TEXT COLLATE "C",
    "stored_at" TIMESTAMP(3),
    "last_turn_at" TIMESTAMP(3),

    CONSTRAINT "link_states_pkey" PRIMARY KEY ("from_id","to_id")
);

CREATE TABLE "families" (
    "id" SERIAL NOT NULL,
    "name" TEXT COLLATE "C" NOT NULL,
    "spec" TEXT COLLATE "C" NOT NULL,
    "from_file" BOOLEAN NOT NULL DEFAULT false,
    "dormant" BOOLEAN NOT NULL DEFAULT false,
    "place" INTEGER NOT NULL DEFAULT 0,
    "remarks" TEXT COLLATE "C" NOT NULL DEFAULT '[]',
    "created_at" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "updated_at" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "families_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "family_versions" (
    "id" SERIAL NOT NULL,
    "family_id" INTEGER NOT NULL,
    "name" TEXT COLLATE "C" NOT NULL,
    "builds" TEXT COLLATE "C" NOT NULL DEFAULT '{}',
    "appeared_at" TIMESTAMP(3) NOT NULL,
    "ready_since" TIMESTAMP(3),
    "retired_at" TIMESTAMP(3),
    "kept_by_rules" TEXT COLLATE "C",
    "revoked_by_admin" BOOLEAN NOT NULL DEFAULT false,
    "revoked_from" TIMESTAMP(3),
    "revokes_later" BOOLEAN NOT NULL DEFAULT false,
    "revoked_reason" TEXT COLLATE "C",
    "revoked_by" TEXT COLLATE "C",
    "unrevoked_at" TIMESTAMP(3),

    CONSTRAINT "family_versions_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "family_channels" (
    "id" SERIAL NOT NULL,
    "family_id" INTEGER NOT NULL,
    "name" TEXT COLLATE "C" NOT NULL,
    "version_id" INTEGER,
    "moved_at" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "family_channels_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "channel_moves" (
    "id" SERIAL NOT NULL,
    "family_id" INTEGER NOT NULL,
    "channel" TEXT COLLATE "C" NOT NULL,
    "at" TIMESTAMP(3) NOT NULL,
    "who" TEXT COLLATE "C",
    "from_version" TEXT COLLATE "C",
    "from_builds" TEXT COLLATE "C",
    "to_version" TEXT COLLATE "C",
    "reason" TEXT COLLATE "C",

    CONSTRAINT "channel_moves_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "leaving_originals" (
    "template_id" INTEGER NOT NULL,
    "name" TEXT COLLATE "C" NOT NULL,
    "generation" TEXT COLLATE "C" NOT NULL,
    "since" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "leaving_originals_pkey" PRIMARY KEY ("template_id")
);

CREATE TABLE "version_clones" (
    "version_id" INTEGER NOT NULL,
    "cluster_id" TEXT COLLATE "C" NOT NULL,
    "vmid" INTEGER NOT NULL,
    "node" TEXT COLLATE "C" NOT NULL,
    "name" TEXT COLLATE "C" NOT NULL,
    "linked" BOOLEAN NOT NULL,

    CONSTRAINT "version_clones_pkey" PRIMARY KEY ("version_id","cluster_id","vmid")
);

CREATE TABLE "problem_records" (
    "key" TEXT COLLATE "C" NOT NULL,
    "cluster_id" TEXT COLLATE "C",
    "since" TIMESTAMP(3) NOT NULL,
    "severity" "ProblemSeverity" NOT NULL,
    "nodes" TEXT COLLATE "C" NOT NULL,
    "details" TEXT COLLATE "C" NOT NULL,
    "announced" BOOLEAN NOT NULL,
    "announce_at" TIMESTAMP(3),
    "acknowledged" BOOLEAN NOT NULL,
    "acknowledged_until" TIMESTAMP(3),

    CONSTRAINT "problem_records_pkey" PRIMARY KEY ("key")
);

CREATE TABLE "pending_removals" (
    "cluster_id" TEXT COLLATE "C" NOT NULL,
    "vmid" INTEGER NOT NULL,
    "name" TEXT COLLATE "C" NOT NULL,
    "node" TEXT COLLATE "C" NOT NULL,
    "cause" TEXT COLLATE "C" NOT NULL,
    "basis" TEXT COLLATE "C" NOT NULL,
    "approved_basis" TEXT COLLATE "C",
    "passed_gate" BOOLEAN NOT NULL,
    "needs_approval" BOOLEAN NOT NULL,
    "reason_code" TEXT COLLATE "C",
    "reason" TEXT COLLATE "C",

    CONSTRAINT "pending_removals_pkey" PRIMARY KEY ("cluster_id","vmid")
);

CREATE TABLE "recovery_states" (
    "cluster_id" TEXT COLLATE "C" NOT NULL,
    "database_id" TEXT COLLATE "C" NOT NULL,
    "builds" TEXT COLLATE "C" NOT NULL DEFAULT '[]',

    CONSTRAINT "recovery_states_pkey" PRIMARY KEY ("cluster_id")
);

CREATE TABLE "replication_runs" (
    "id" SERIAL NOT NULL,
    "kind" "RunKind" NOT NULL DEFAULT 'REPLICATION',
    "cluster_id" TEXT COLLATE "C" NOT NULL,
    "trigger" "RunTrigger" NOT NULL,
    "status" "RunStatus" NOT NULL DEFAULT 'QUEUED',
    "outcome" "RunOutcome",
    "request" TEXT COLLATE "C" NOT NULL DEFAULT '{}',
    "class_id" INTEGER,
    "family" TEXT COLLATE "C",
    "idempotency_key" TEXT COLLATE "C",
    "steps_total" INTEGER NOT NULL DEFAULT 0,
    "steps_done" INTEGER NOT NULL DEFAULT 0,
    "steps_failed" INTEGER NOT NULL DEFAULT 0,
    "bytes_total" BIGINT NOT NULL DEFAULT 0,
    "bytes_done" BIGINT NOT NULL DEFAULT 0,
    "overlap_bytes" BIGINT NOT NULL DEFAULT 0,
    "bytes_per_second" DOUBLE PRECISION,
    "progress_at" TIMESTAMP(3),
    "error_code" TEXT COLLATE "C",
    "error_message" TEXT COLLATE "C",
    "cancel_requested_at" TIMESTAMP(3),
    "created_at" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "started_at" TIMESTAMP(3),
    "finished_at" TIMESTAMP(3),
    "updated_at" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "replication_runs_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "replication_steps" (
    "id" SERIAL NOT NULL,
    "run_id" INTEGER NOT NULL,
    "cluster_id" TEXT COLLATE "C" NOT NULL,
    "kind" "StepKind" NOT NULL DEFAULT 'REPLICA',
    "guest_kind" "GuestKind" NOT NULL DEFAULT 'QEMU',
    "phase" "StepPhase" NOT NULL DEFAULT 'PLANNED',
    "source_vmid" INTEGER NOT NULL,
    "source_node" TEXT COLLATE "C",
    "source_generation" TEXT COLLATE "C",
    "copy_vmid" INTEGER,
    "copy_node" TEXT COLLATE "C",
    "target_node" TEXT COLLATE "C" NOT NULL,
    "target_storage" TEXT COLLATE "C",
    "way" TEXT COLLATE "C" NOT NULL,
    "name" TEXT COLLATE "C" NOT NULL,
    "vmid" INTEGER,
    "remote_cluster_id" TEXT COLLATE "C",
    "remote_node" TEXT COLLATE "C",
    "remote_vmid" INTEGER,
    "remote_upid" TEXT COLLATE "C",
    "token" TEXT COLLATE "C" NOT NULL,
    "upid" TEXT COLLATE "C",
    "class_id" INTEGER,
    "replaces_vmid" INTEGER,
    "parameters" TEXT COLLATE "C" NOT NULL DEFAULT '{}',
    "basis" TEXT COLLATE "C",
    "refused_at" TIMESTAMP(3),
    "attempts" INTEGER NOT NULL DEFAULT 0,
    "not_before" TIMESTAMP(3),
    "bytes_total" BIGINT NOT NULL DEFAULT 0,
    "bytes_done" BIGINT NOT NULL DEFAULT 0,
    "bytes_per_second" DOUBLE PRECISION,
    "progress_at" TIMESTAMP(3),
    "error_code" TEXT COLLATE "C",
    "error_message" TEXT COLLATE "C",
    "error_detail" TEXT COLLATE "C",
    "created_at" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "started_at" TIMESTAMP(3),
    "finished_at" TIMESTAMP(3),
    "updated_at" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "replication_steps_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "replication_policies" (
    "cluster_id" TEXT COLLATE "C" NOT NULL,
    "policy" TEXT COLLATE "C" NOT NULL,
    "updated_at" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "replication_policies_pkey" PRIMARY KEY ("cluster_id")
);

CREATE TABLE "plan_verdicts" (
    "cluster_id" TEXT COLLATE "C" NOT NULL,
    "source_vmid" INTEGER NOT NULL,
    "node" TEXT COLLATE "C" NOT NULL,
    "status" "PlacementDecisionStatus" NOT NULL,
    "reason_code" TEXT COLLATE "C" NOT NULL,
    "reason" TEXT COLLATE "C" NOT NULL,

    CONSTRAINT "plan_verdicts_pkey" PRIMARY KEY ("cluster_id","source_vmid","node")
);

CREATE TABLE "leases" (
    "name" TEXT COLLATE "C" NOT NULL,
    "owner" TEXT COLLATE "C" NOT NULL,
    "fence" INTEGER NOT NULL DEFAULT 0,
    "expires_at" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "leases_pkey" PRIMARY KEY ("name")
);

CREATE TABLE "servers" (
    "owner" TEXT COLLATE "C" NOT NULL,
    "cluster_ids" TEXT COLLATE "C" NOT NULL,
    "families" TEXT COLLATE "C" NOT NULL DEFAULT '[]',
    "started_at" TIMESTAMP(3) NOT NULL,
    "expires_at" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "servers_pkey" PRIMARY KEY ("owner")
);

CREATE TABLE "idempotent_results" (
    "key" TEXT COLLATE "C" NOT NULL,
    "mutation" TEXT COLLATE "C" NOT NULL,
    "input_hash" TEXT COLLATE "C" NOT NULL,
    "result" TEXT COLLATE "C" NOT NULL,
    "created_at" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,

    CONSTRAINT "idempotent_results_pkey" PRIMARY KEY ("key")
);

CREATE TABLE "templates" (
    "id" SERIAL NOT NULL,
    "name" TEXT COLLATE "C" NOT NULL,
    "assigned_name" TEXT COLLATE "C",
    "proxmox_vmid" INTEGER NOT NULL,
    "cluster_ip" TEXT COLLATE "C",
    "cluster_id" TEXT COLLATE "C",
    "node" TEXT COLLATE "C",
    "kind" "GuestKind" NOT NULL DEFAULT 'QEMU',
    "state" "TemplateState" NOT NULL DEFAULT 'PRESENT',
    "is_replica" BOOLEAN NOT NULL DEFAULT false,
    "source_vmid" INTEGER,
    "source_node" TEXT COLLATE "C",
    "source_cluster_id" TEXT COLLATE "C",
    "is_class_template" BOOLEAN NOT NULL DEFAULT false,
    "class_id" INTEGER,
    "original_template_id" INTEGER,
    "created_by" TEXT COLLATE "C",
    "generation" TEXT COLLATE "C",
    "machine_id" TEXT COLLATE "C",
    "source_generation" TEXT COLLATE "C",
    "build_id" TEXT COLLATE "C",
    "integrity" "Integrity" NOT NULL DEFAULT 'VERIFIED',
    "integrity_detail" TEXT COLLATE "C",
    "settings_baseline" TEXT COLLATE "C",
    "origin_settings" TEXT COLLATE "C",
    "visible_digest" TEXT COLLATE "C",
    "password_changed_at" TIMESTAMP(3),
    "config_digest" TEXT COLLATE "C",
    "disk_bytes" BIGINT,
    "storage_names" TEXT COLLATE "C",
    "on_shared_storage" BOOLEAN,
    "linked_clones" BOOLEAN,
    "cores" INTEGER,
    "memory_bytes" BIGINT,
    "os_type" TEXT COLLATE "C",
    "tags" TEXT COLLATE "C" NOT NULL DEFAULT '',
    "pool" TEXT COLLATE "C",
    "imported" BOOLEAN NOT NULL DEFAULT false,
    "created_at" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "updated_at" TIMESTAMP(3) NOT NULL,
    "last_verified_at" TIMESTAMP(3),
    "missing_since" TIMESTAMP(3),
    "reopened_at" TIMESTAMP(3),
    "copied_at" TIMESTAMP(3),
    "disk_created_at" TIMESTAMP(3),
    "built_at" TIMESTAMP(3),
    "version_id" INTEGER,

    CONSTRAINT "templates_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "template_changes" (
    "id" SERIAL NOT NULL,
    "at" TIMESTAMP(3) NOT NULL,
    "kind" "ChangeKind" NOT NULL,
    "template_id" INTEGER,
    "cluster_id" TEXT COLLATE "C",
    "vmid" INTEGER NOT NULL,
    "name" TEXT COLLATE "C" NOT NULL,
    "node" TEXT COLLATE "C",
    "from_node" TEXT COLLATE "C",
    "run_id" INTEGER,
    "detail" TEXT COLLATE "C",

    CONSTRAINT "template_changes_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "given_tags" (
    "cluster_id" TEXT COLLATE "C" NOT NULL,
    "vmid" INTEGER NOT NULL,
    "generation" TEXT COLLATE "C" NOT NULL,
    "wanted" TEXT COLLATE "C",
    "channels" TEXT COLLATE "C" NOT NULL DEFAULT '',
    "failures" INTEGER NOT NULL DEFAULT 0,
    "error_code" TEXT COLLATE "C",
    "error_message" TEXT COLLATE "C",
    "retry_at" TIMESTAMP(3),
    "family" TEXT COLLATE "C",

    CONSTRAINT "given_tags_pkey" PRIMARY KEY ("cluster_id","vmid")
);

CREATE TABLE "webhooks" (
    "id" SERIAL NOT NULL,
    "url" TEXT COLLATE "C" NOT NULL,
    "format" "WebhookFormat" NOT NULL DEFAULT 'JSON',
    "secret" TEXT COLLATE "C" NOT NULL,
    "kinds" TEXT COLLATE "C" NOT NULL DEFAULT '',
    "events" TEXT COLLATE "C" NOT NULL DEFAULT '',
    "cluster_id" TEXT COLLATE "C",
    "active" BOOLEAN NOT NULL DEFAULT true,
    "cursor" INTEGER NOT NULL DEFAULT 0,
    "event_cursor" INTEGER NOT NULL DEFAULT 0,
    "created_at" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "updated_at" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "webhooks_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "webhook_deliveries" (
    "id" SERIAL NOT NULL,
    "webhook_id" INTEGER NOT NULL,
    "change_id" INTEGER NOT NULL,
    "event_id" INTEGER NOT NULL DEFAULT 0,
    "attempts" INTEGER NOT NULL DEFAULT 0,
    "not_before" TIMESTAMP(3),
    "delivered_at" TIMESTAMP(3),
    "failed_at" TIMESTAMP(3),
    "last_status" INTEGER,
    "last_error" TEXT COLLATE "C",
    "created_at" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,

    CONSTRAINT "webhook_deliveries_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "hub_events" (
    "id" SERIAL NOT NULL,
    "at" TIMESTAMP(3) NOT NULL,
    "kind" "HubEventKind" NOT NULL,
    "cluster_id" TEXT COLLATE "C",
    "run_id" INTEGER,
    "outcome" "RunOutcome",
    "code" TEXT COLLATE "C",
    "message" TEXT COLLATE "C",
    "family" TEXT COLLATE "C",
    "version" TEXT COLLATE "C",
    "channel" TEXT COLLATE "C",
    "problem" TEXT COLLATE "C",

    CONSTRAINT "hub_events_pkey" PRIMARY KEY ("id")
);
CREATE INDEX "audit_events_at_idx" ON "audit_events"("at");
CREATE UNIQUE INDEX "image_builds_token_key" ON "image_builds"("token");
CREATE INDEX "image_builds_family_idx" ON "image_builds"("family");
CREATE INDEX "image_builds_run_id_idx" ON "image_builds"("run_id");
CREATE UNIQUE INDEX "classes_join_token_key" ON "classes"("join_token");
CREATE INDEX "classes_name_idx" ON "classes"("name");
CREATE INDEX "class_machines_class_id_idx" ON "class_machines"("class_id");
CREATE INDEX "class_machines_cluster_id_vmid_idx" ON "class_machines"("cluster_id", "vmid");
CREATE INDEX "loose_guests_class_id_idx" ON "loose_guests"("class_id");
CREATE UNIQUE INDEX "loose_guests_cluster_id_vmid_key" ON "loose_guests"("cluster_id", "vmid");
CREATE INDEX "clusters_host_idx" ON "clusters"("host");
CREATE INDEX "clusters_identity_idx" ON "clusters"("identity");
CREATE UNIQUE INDEX "nodes_cluster_id_name_key" ON "nodes"("cluster_id", "name");
CREATE UNIQUE INDEX "storages_cluster_id_node_name_key" ON "storages"("cluster_id", "node", "name");
CREATE UNIQUE INDEX "families_name_key" ON "families"("name");
CREATE UNIQUE INDEX "family_versions_family_id_name_key" ON "family_versions"("family_id", "name");
CREATE INDEX "family_channels_version_id_idx" ON "family_channels"("version_id");
CREATE UNIQUE INDEX "family_channels_family_id_name_key" ON "family_channels"("family_id", "name");
CREATE INDEX "channel_moves_family_id_channel_idx" ON "channel_moves"("family_id", "channel");
CREATE UNIQUE INDEX "replication_runs_idempotency_key_key" ON "replication_runs"("idempotency_key");
CREATE INDEX "replication_runs_cluster_id_status_idx" ON "replication_runs"("cluster_id", "status");
CREATE INDEX "replication_runs_class_id_idx" ON "replication_runs"("class_id");
CREATE INDEX "replication_runs_family_idx" ON "replication_runs"("family");
CREATE UNIQUE INDEX "replication_steps_token_key" ON "replication_steps"("token");
CREATE INDEX "replication_steps_run_id_idx" ON "replication_steps"("run_id");
CREATE INDEX "replication_steps_cluster_id_phase_idx" ON "replication_steps"("cluster_id", "phase");
CREATE INDEX "replication_steps_cluster_id_source_vmid_target_node_idx" ON "replication_steps"("cluster_id", "source_vmid", "target_node");
CREATE INDEX "replication_steps_remote_cluster_id_idx" ON "replication_steps"("remote_cluster_id");
CREATE INDEX "idempotent_results_created_at_idx" ON "idempotent_results"("created_at");
CREATE INDEX "templates_cluster_ip_node_proxmox_vmid_idx" ON "templates"("cluster_ip", "node", "proxmox_vmid");
CREATE INDEX "templates_cluster_id_proxmox_vmid_idx" ON "templates"("cluster_id", "proxmox_vmid");
CREATE INDEX "templates_proxmox_vmid_idx" ON "templates"("proxmox_vmid");
CREATE INDEX "templates_name_idx" ON "templates"("name");
CREATE INDEX "templates_cluster_id_source_vmid_node_idx" ON "templates"("cluster_id", "source_vmid", "node");
CREATE INDEX "templates_source_vmid_idx" ON "templates"("source_vmid");
CREATE INDEX "templates_class_id_idx" ON "templates"("class_id");
CREATE INDEX "templates_version_id_idx" ON "templates"("version_id");
CREATE INDEX "templates_node_idx" ON "templates"("node");
CREATE INDEX "templates_build_id_version_id_idx" ON "templates"("build_id", "version_id");
CREATE INDEX "templates_cluster_id_is_replica_idx" ON "templates"("cluster_id", "is_replica");
CREATE INDEX "templates_counted_idx" ON "templates"("cluster_id", "node", "is_replica", "is_class_template", "state", "cluster_ip", "disk_bytes");
CREATE UNIQUE INDEX "templates_cluster_id_cluster_ip_node_proxmox_vmid_key" ON "templates"("cluster_id", "cluster_ip", "node", "proxmox_vmid");
CREATE INDEX "template_changes_template_id_idx" ON "template_changes"("template_id");
CREATE INDEX "template_changes_at_idx" ON "template_changes"("at");
CREATE INDEX "given_tags_family_idx" ON "given_tags"("family");
CREATE INDEX "webhook_deliveries_delivered_at_failed_at_not_before_idx" ON "webhook_deliveries"("delivered_at", "failed_at", "not_before");
CREATE UNIQUE INDEX "webhook_deliveries_webhook_id_change_id_event_id_key" ON "webhook_deliveries"("webhook_id", "change_id", "event_id");
CREATE INDEX "hub_events_at_idx" ON "hub_events"("at");
ALTER TABLE "image_builds" ADD CONSTRAINT "image_builds_run_id_fkey" FOREIGN KEY ("run_id") REFERENCES "replication_runs"("id") ON DELETE SET NULL ON UPDATE CASCADE;
ALTER TABLE "classes" ADD CONSTRAINT "classes_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters"("id") ON DELETE SET NULL ON UPDATE CASCADE;
ALTER TABLE "class_machines" ADD CONSTRAINT "class_machines_class_id_fkey" FOREIGN KEY ("class_id") REFERENCES "classes"("id") ON DELETE CASCADE ON UPDATE CASCADE;
ALTER TABLE "loose_guests" ADD CONSTRAINT "loose_guests_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters"("id") ON DELETE CASCADE ON UPDATE CASCADE;
ALTER TABLE "loose_guests" ADD CONSTRAINT "loose_guests_class_id_fkey" FOREIGN KEY ("class_id") REFERENCES "classes"("id") ON DELETE SET NULL ON UPDATE CASCADE;
ALTER TABLE "nodes" ADD CONSTRAINT "nodes_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters"("id") ON DELETE CASCADE ON UPDATE CASCADE;
ALTER TABLE "storages" ADD CONSTRAINT "storages_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters"("id") ON DELETE CASCADE ON UPDATE CASCADE;
ALTER TABLE "family_versions" ADD CONSTRAINT "family_versions_family_id_fkey" FOREIGN KEY ("family_id") REFERENCES "families"("id") ON DELETE CASCADE ON UPDATE CASCADE;
ALTER TABLE "family_channels" ADD CONSTRAINT "family_channels_family_id_fkey" FOREIGN KEY ("family_id") REFERENCES "families"("id") ON DELETE CASCADE ON UPDATE CASCADE;
ALTER TABLE "family_channels" ADD CONSTRAINT "family_channels_version_id_fkey" FOREIGN KEY ("version_id") REFERENCES "family_versions"("id") ON DELETE SET NULL ON UPDATE CASCADE;
ALTER TABLE "channel_moves" ADD CONSTRAINT "channel_moves_family_id_fkey" FOREIGN KEY ("family_id") REFERENCES "families"("id") ON DELETE CASCADE ON UPDATE CASCADE;
ALTER TABLE "leaving_originals" ADD CONSTRAINT "leaving_originals_template_id_fkey" FOREIGN KEY ("template_id") REFERENCES "templates"("id") ON DELETE CASCADE ON UPDATE CASCADE;
ALTER TABLE "version_clones" ADD CONSTRAINT "version_clones_version_id_fkey" FOREIGN KEY ("version_id") REFERENCES "family_versions"("id") ON DELETE CASCADE ON UPDATE CASCADE;
ALTER TABLE "replication_runs" ADD CONSTRAINT "replication_runs_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters"("id") ON DELETE CASCADE ON UPDATE CASCADE;
ALTER TABLE "replication_runs" ADD CONSTRAINT "replication_runs_class_id_fkey" FOREIGN KEY ("class_id") REFERENCES "classes"("id") ON DELETE SET NULL ON UPDATE CASCADE;
ALTER TABLE "replication_steps" ADD CONSTRAINT "replication_steps_run_id_fkey" FOREIGN KEY ("run_id") REFERENCES "replication_runs"("id") ON DELETE CASCADE ON UPDATE CASCADE;
ALTER TABLE "replication_steps" ADD CONSTRAINT "replication_steps_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters"("id") ON DELETE CASCADE ON UPDATE CASCADE;
ALTER TABLE "replication_policies" ADD CONSTRAINT "replication_policies_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters"("id") ON DELETE CASCADE ON UPDATE CASCADE;
ALTER TABLE "plan_verdicts" ADD CONSTRAINT "plan_verdicts_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters"("id") ON DELETE CASCADE ON UPDATE CASCADE;
ALTER TABLE "templates" ADD CONSTRAINT "templates_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters"("id") ON DELETE SET NULL ON UPDATE CASCADE;
ALTER TABLE "templates" ADD CONSTRAINT "templates_source_cluster_id_fkey" FOREIGN KEY ("source_cluster_id") REFERENCES "clusters"("id") ON DELETE SET NULL ON UPDATE CASCADE;
ALTER TABLE "templates" ADD CONSTRAINT "templates_version_id_fkey" FOREIGN KEY ("version_id") REFERENCES "family_versions"("id") ON DELETE SET NULL ON UPDATE CASCADE;
ALTER TABLE "template_changes" ADD CONSTRAINT "template_changes_template_id_fkey" FOREIGN KEY ("template_id") REFERENCES "templates"("id") ON DELETE SET NULL ON UPDATE CASCADE;
ALTER TABLE "given_tags" ADD CONSTRAINT "given_tags_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters"("id") ON DELETE CASCADE ON UPDATE CASCADE;
ALTER TABLE "webhook_deliveries" ADD CONSTRAINT "webhook_deliveries_webhook_id_fkey" FOREIGN KEY ("webhook_id") REFERENCES "webhooks"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- The unique constraint of the legacy application, for rows without a cluster. Prisma cannot express a partial index.
CREATE UNIQUE INDEX "uix_cluster_node_vmid" ON "templates"("cluster_ip", "node", "proxmox_vmid") WHERE "cluster_id" IS NULL;
