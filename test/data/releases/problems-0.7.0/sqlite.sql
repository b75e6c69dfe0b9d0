PRAGMA foreign_keys=OFF;
BEGIN;
CREATE TABLE "_prisma_migrations" (
  "id" TEXT PRIMARY KEY NOT NULL,
  "checksum" TEXT NOT NULL,
  "finished_at" TIMESTAMP,
  "migration_name" TEXT NOT NULL,
  "logs" TEXT,
  "rolled_back_at" TIMESTAMP,
  "started_at" TIMESTAMP NOT NULL DEFAULT CURRENT_TIMESTAMP,
  "applied_steps_count" INTEGER NOT NULL DEFAULT 0
);
CREATE TABLE "api_tokens" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "name" TEXT NOT NULL,
    "role" TEXT NOT NULL,
    "clusters" TEXT,
    "hash" TEXT NOT NULL,
    "created_at" DATETIME NOT NULL,
    "expires_at" DATETIME NOT NULL,
    "rotated_at" DATETIME,
    "last_used_at" DATETIME,
    "revoked_at" DATETIME
);
CREATE TABLE "revoked_sessions" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "expires_at" DATETIME NOT NULL
);
CREATE TABLE "audit_events" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "at" DATETIME NOT NULL,
    "actor" TEXT NOT NULL,
    "token_id" INTEGER,
    "role" TEXT,
    "client_address" TEXT,
    "action" TEXT NOT NULL,
    "input" TEXT,
    "target" TEXT,
    "dry_run" BOOLEAN NOT NULL DEFAULT false,
    "outcome" TEXT NOT NULL DEFAULT 'STARTED',
    "code" TEXT,
    "run_id" INTEGER,
    "count" INTEGER NOT NULL DEFAULT 1
);
CREATE TABLE "image_builds" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "token" TEXT NOT NULL,
    "family" TEXT NOT NULL,
    "version" TEXT NOT NULL,
    "cluster_id" TEXT NOT NULL,
    "run_id" INTEGER,
    "state" TEXT NOT NULL DEFAULT 'BUILDING',
    "origin" TEXT NOT NULL,
    "url" TEXT NOT NULL,
    "digest" TEXT NOT NULL,
    "upstream_version" TEXT,
    "published_at" DATETIME,
    "verification" TEXT NOT NULL,
    "key_fingerprint" TEXT,
    "signed_at" DATETIME,
    "recipe_hash" TEXT NOT NULL,
    "boot_test" TEXT,
    "build_id" TEXT,
    "plan" TEXT NOT NULL DEFAULT '{}',
    "progress" TEXT NOT NULL DEFAULT '{}',
    "error_code" TEXT,
    "error_message" TEXT,
    "started_at" DATETIME NOT NULL,
    "finished_at" DATETIME,
    CONSTRAINT "image_builds_run_id_fkey" FOREIGN KEY ("run_id") REFERENCES "replication_runs" ("id") ON DELETE SET NULL ON UPDATE CASCADE
);
CREATE TABLE "classes" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "name" TEXT NOT NULL,
    "teacher" TEXT,
    "description" TEXT,
    "owner_id" TEXT,
    "owner" TEXT,
    "join_token" TEXT,
    "join_expires_at" DATETIME,
    "join_never_expires" BOOLEAN NOT NULL DEFAULT false,
    "cluster_id" TEXT,
    "source_vmid" INTEGER,
    "source_name" TEXT,
    "source_build_id" TEXT,
    "source_template_id" INTEGER,
    "pool" TEXT,
    "nodes" TEXT NOT NULL DEFAULT '',
    "vmid_first" INTEGER,
    "vmid_last" INTEGER,
    "name_pattern" TEXT NOT NULL DEFAULT '<class>-<n>',
    "tags" TEXT NOT NULL DEFAULT '',
    "settings" TEXT NOT NULL DEFAULT '{}',
    "state" TEXT NOT NULL DEFAULT 'DRAFT',
    "generation" INTEGER NOT NULL DEFAULT 0,
    "imported" BOOLEAN NOT NULL DEFAULT false,
    "created_at" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "updated_at" DATETIME NOT NULL, "marker_key" TEXT,
    CONSTRAINT "classes_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters" ("id") ON DELETE SET NULL ON UPDATE CASCADE
);
CREATE TABLE "class_machines" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "class_id" INTEGER NOT NULL,
    "cluster_id" TEXT,
    "role" TEXT NOT NULL,
    "state" TEXT NOT NULL DEFAULT 'PLANNED',
    "number" INTEGER,
    "vmid" INTEGER,
    "node" TEXT,
    "name" TEXT,
    "assigned_to" TEXT,
    "proxmox_user" TEXT,
    "base_vmid" INTEGER,
    "generation" INTEGER NOT NULL DEFAULT 0,
    "managed" BOOLEAN NOT NULL DEFAULT false,
    "mac_address" TEXT,
    "reserved_vmid" INTEGER,
    "saved_identity" TEXT,
    "legacy" TEXT,
    "created_at" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "assigned_at" DATETIME,
    "updated_at" DATETIME NOT NULL,
    CONSTRAINT "class_machines_class_id_fkey" FOREIGN KEY ("class_id") REFERENCES "classes" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE "clusters" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "name" TEXT NOT NULL,
    "host" TEXT NOT NULL,
    "port" INTEGER NOT NULL DEFAULT 8006,
    "configured" BOOLEAN NOT NULL DEFAULT true,
    "pve_name" TEXT,
    "version" TEXT,
    "quorate" BOOLEAN,
    "certificate_expires_at" DATETIME,
    "identity" TEXT,
    "trust" TEXT,
    "first_use" TEXT,
    "scan_findings" TEXT NOT NULL DEFAULT '[]',
    "last_vmids" TEXT NOT NULL DEFAULT '{}',
    "paused" BOOLEAN NOT NULL DEFAULT false,
    "paused_at" DATETIME,
    "paused_by" TEXT,
    "status" TEXT NOT NULL DEFAULT 'NEVER_SCANNED',
    "status_since" DATETIME,
    "last_scan_started_at" DATETIME,
    "last_scan_at" DATETIME,
    "last_error_at" DATETIME,
    "last_error_code" TEXT,
    "last_error_message" TEXT,
    "measures" JSONB NOT NULL DEFAULT '{}',
    "created_at" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "updated_at" DATETIME NOT NULL
, "pin_expires_at" DATETIME, "reference_host" TEXT, "token_expires_at" DATETIME, "file_policy" TEXT, "namesakes" TEXT NOT NULL DEFAULT '[]', "used_aliases" TEXT NOT NULL DEFAULT '[]', "scan_interval_seconds" INTEGER, "removed" BOOLEAN NOT NULL DEFAULT false, "due_work" TEXT NOT NULL DEFAULT '[]');
CREATE TABLE "nodes" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "cluster_id" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "state" TEXT NOT NULL DEFAULT 'UNKNOWN',
    "version" TEXT,
    "cpus" INTEGER,
    "memory_total" BIGINT,
    "guests" INTEGER,
    "last_error_code" TEXT,
    "last_error_message" TEXT,
    CONSTRAINT "nodes_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE "storages" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "cluster_id" TEXT NOT NULL,
    "node" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "type" TEXT NOT NULL,
    "shared" BOOLEAN NOT NULL,
    "content" TEXT NOT NULL,
    "active" BOOLEAN NOT NULL,
    "enabled" BOOLEAN NOT NULL,
    CONSTRAINT "storages_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE "link_states" (
    "from_id" TEXT NOT NULL,
    "to_id" TEXT NOT NULL,
    "file_rules" TEXT,
    "edited_rules" TEXT,
    "paused_at" DATETIME,
    "last_scheduled_at" DATETIME,

    PRIMARY KEY ("from_id", "to_id")
);
CREATE TABLE "families" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "name" TEXT NOT NULL,
    "spec" TEXT NOT NULL,
    "from_file" BOOLEAN NOT NULL DEFAULT false,
    "dormant" BOOLEAN NOT NULL DEFAULT false,
    "priority" INTEGER NOT NULL DEFAULT 0,
    "warnings" TEXT NOT NULL DEFAULT '[]',
    "created_at" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "updated_at" DATETIME NOT NULL
);
CREATE TABLE "family_versions" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "family_id" INTEGER NOT NULL,
    "name" TEXT NOT NULL,
    "builds" TEXT NOT NULL DEFAULT '{}',
    "first_seen_at" DATETIME NOT NULL,
    "ready_since" DATETIME,
    "retired_at" DATETIME,
    "kept_by_rules" TEXT,
    "revoked_by_admin" BOOLEAN NOT NULL DEFAULT false,
    "revoked_from" DATETIME,
    "revokes_later" BOOLEAN NOT NULL DEFAULT false,
    "revoked_reason" TEXT,
    "revoked_by" TEXT,
    CONSTRAINT "family_versions_family_id_fkey" FOREIGN KEY ("family_id") REFERENCES "families" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE "family_channels" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "family_id" INTEGER NOT NULL,
    "name" TEXT NOT NULL,
    "version_id" INTEGER,
    "moved_at" DATETIME NOT NULL,
    CONSTRAINT "family_channels_family_id_fkey" FOREIGN KEY ("family_id") REFERENCES "families" ("id") ON DELETE CASCADE ON UPDATE CASCADE,
    CONSTRAINT "family_channels_version_id_fkey" FOREIGN KEY ("version_id") REFERENCES "family_versions" ("id") ON DELETE SET NULL ON UPDATE CASCADE
);
CREATE TABLE "channel_moves" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "family_id" INTEGER NOT NULL,
    "channel" TEXT NOT NULL,
    "at" DATETIME NOT NULL,
    "actor" TEXT,
    "from_version" TEXT,
    "from_builds" TEXT,
    "to_version" TEXT,
    "reason" TEXT, "database_id" TEXT,
    CONSTRAINT "channel_moves_family_id_fkey" FOREIGN KEY ("family_id") REFERENCES "families" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE "version_clones" (
    "version_id" INTEGER NOT NULL,
    "cluster_id" TEXT NOT NULL,
    "vmid" INTEGER NOT NULL,
    "node" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "linked" BOOLEAN NOT NULL,

    PRIMARY KEY ("version_id", "cluster_id", "vmid"),
    CONSTRAINT "version_clones_version_id_fkey" FOREIGN KEY ("version_id") REFERENCES "family_versions" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE "problem_records" (
    "key" TEXT NOT NULL PRIMARY KEY,
    "cluster_id" TEXT,
    "since" DATETIME NOT NULL,
    "severity" TEXT NOT NULL,
    "nodes" TEXT NOT NULL,
    "details" TEXT NOT NULL,
    "announced" BOOLEAN NOT NULL,
    "announce_at" DATETIME,
    "acknowledged" BOOLEAN NOT NULL,
    "acknowledged_until" DATETIME
, "cleared" BOOLEAN NOT NULL DEFAULT false);
CREATE TABLE "pending_removals" (
    "cluster_id" TEXT NOT NULL,
    "vmid" INTEGER NOT NULL,
    "name" TEXT NOT NULL,
    "node" TEXT NOT NULL,
    "cause" TEXT NOT NULL,
    "basis" TEXT NOT NULL,
    "approved_basis" TEXT,
    "passed_gate" BOOLEAN NOT NULL,
    "needs_approval" BOOLEAN NOT NULL,
    "reason_code" TEXT,
    "reason" TEXT,

    PRIMARY KEY ("cluster_id", "vmid")
);
CREATE TABLE "recovery_states" (
    "cluster_id" TEXT NOT NULL PRIMARY KEY,
    "database_id" TEXT NOT NULL,
    "builds" TEXT NOT NULL DEFAULT '[]'
);
CREATE TABLE "replication_runs" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "kind" TEXT NOT NULL DEFAULT 'REPLICATION',
    "cluster_id" TEXT NOT NULL,
    "trigger" TEXT NOT NULL,
    "status" TEXT NOT NULL DEFAULT 'QUEUED',
    "outcome" TEXT,
    "request" TEXT NOT NULL DEFAULT '{}',
    "class_id" INTEGER,
    "family" TEXT,
    "idempotency_key" TEXT,
    "steps_total" INTEGER NOT NULL DEFAULT 0,
    "steps_done" INTEGER NOT NULL DEFAULT 0,
    "steps_failed" INTEGER NOT NULL DEFAULT 0,
    "bytes_total" BIGINT NOT NULL DEFAULT 0,
    "bytes_done" BIGINT NOT NULL DEFAULT 0,
    "overlap_bytes" BIGINT NOT NULL DEFAULT 0,
    "bytes_per_second" REAL,
    "progress_at" DATETIME,
    "error_code" TEXT,
    "error_message" TEXT,
    "cancel_requested_at" DATETIME,
    "created_at" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "started_at" DATETIME,
    "finished_at" DATETIME,
    "updated_at" DATETIME NOT NULL, "advanced_at" DATETIME, "requeued_at" DATETIME,
    CONSTRAINT "replication_runs_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters" ("id") ON DELETE CASCADE ON UPDATE CASCADE,
    CONSTRAINT "replication_runs_class_id_fkey" FOREIGN KEY ("class_id") REFERENCES "classes" ("id") ON DELETE SET NULL ON UPDATE CASCADE
);
CREATE TABLE "replication_steps" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "run_id" INTEGER NOT NULL,
    "cluster_id" TEXT NOT NULL,
    "kind" TEXT NOT NULL DEFAULT 'REPLICA',
    "guest_kind" TEXT NOT NULL DEFAULT 'QEMU',
    "phase" TEXT NOT NULL DEFAULT 'PLANNED',
    "source_vmid" INTEGER NOT NULL,
    "source_node" TEXT,
    "source_generation" TEXT,
    "clone_source_vmid" INTEGER,
    "clone_source_node" TEXT,
    "target_node" TEXT NOT NULL,
    "target_storage" TEXT,
    "method" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "vmid" INTEGER,
    "remote_cluster_id" TEXT,
    "remote_node" TEXT,
    "remote_vmid" INTEGER,
    "remote_upid" TEXT,
    "token" TEXT NOT NULL,
    "upid" TEXT,
    "class_id" INTEGER,
    "replaces_vmid" INTEGER,
    "parameters" TEXT NOT NULL DEFAULT '{}',
    "basis" TEXT,
    "rejected_at" DATETIME,
    "attempts" INTEGER NOT NULL DEFAULT 0,
    "not_before" DATETIME,
    "bytes_total" BIGINT NOT NULL DEFAULT 0,
    "bytes_done" BIGINT NOT NULL DEFAULT 0,
    "bytes_per_second" REAL,
    "progress_at" DATETIME,
    "error_code" TEXT,
    "error_message" TEXT,
    "error_detail" TEXT,
    "created_at" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "started_at" DATETIME,
    "finished_at" DATETIME,
    "updated_at" DATETIME NOT NULL, "error_cause" TEXT, "waiting_for" TEXT,
    CONSTRAINT "replication_steps_run_id_fkey" FOREIGN KEY ("run_id") REFERENCES "replication_runs" ("id") ON DELETE CASCADE ON UPDATE CASCADE,
    CONSTRAINT "replication_steps_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE "replication_policies" (
    "cluster_id" TEXT NOT NULL PRIMARY KEY,
    "policy" TEXT NOT NULL,
    "updated_at" DATETIME NOT NULL,
    CONSTRAINT "replication_policies_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE "leases" (
    "name" TEXT NOT NULL PRIMARY KEY,
    "owner" TEXT NOT NULL,
    "fence" INTEGER NOT NULL DEFAULT 0,
    "expires_at" DATETIME NOT NULL
);
CREATE TABLE "servers" (
    "owner" TEXT NOT NULL PRIMARY KEY,
    "cluster_ids" TEXT NOT NULL,
    "families" TEXT NOT NULL DEFAULT '[]',
    "started_at" DATETIME NOT NULL,
    "expires_at" DATETIME NOT NULL
);
CREATE TABLE "idempotent_results" (
    "key" TEXT NOT NULL PRIMARY KEY,
    "mutation" TEXT NOT NULL,
    "input_hash" TEXT NOT NULL,
    "result" TEXT NOT NULL,
    "created_at" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP
);
CREATE TABLE "templates" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "name" TEXT NOT NULL,
    "assigned_name" TEXT,
    "proxmox_vmid" INTEGER NOT NULL,
    "cluster_ip" TEXT,
    "cluster_id" TEXT,
    "node" TEXT,
    "kind" TEXT NOT NULL DEFAULT 'QEMU',
    "state" TEXT NOT NULL DEFAULT 'PRESENT',
    "is_replica" BOOLEAN NOT NULL DEFAULT false,
    "source_vmid" INTEGER,
    "source_node" TEXT,
    "source_cluster_id" TEXT,
    "is_class_template" BOOLEAN NOT NULL DEFAULT false,
    "class_id" INTEGER,
    "original_template_id" INTEGER,
    "created_by" TEXT,
    "generation" TEXT,
    "machine_id" TEXT,
    "source_generation" TEXT,
    "build_id" TEXT,
    "integrity" TEXT NOT NULL DEFAULT 'VERIFIED',
    "integrity_detail" TEXT,
    "settings_baseline" TEXT,
    "compared_settings" TEXT,
    "visible_digest" TEXT,
    "password_changed_at" DATETIME,
    "config_digest" TEXT,
    "disk_bytes" BIGINT,
    "storage_names" TEXT,
    "on_shared_storage" BOOLEAN,
    "linked_clones" BOOLEAN,
    "cores" INTEGER,
    "memory_bytes" BIGINT,
    "os_type" TEXT,
    "tags" TEXT NOT NULL DEFAULT '',
    "pool" TEXT,
    "imported" BOOLEAN NOT NULL DEFAULT false,
    "created_at" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "updated_at" DATETIME NOT NULL,
    "last_verified_at" DATETIME,
    "missing_since" DATETIME,
    "reopened_at" DATETIME,
    "copied_at" DATETIME,
    "disk_created_at" DATETIME,
    "built_at" DATETIME,
    "version_id" INTEGER, "integrity_code" TEXT, "edit_decision" TEXT, "original_baseline" TEXT, "proxmox_name" TEXT NOT NULL
    GENERATED ALWAYS AS (coalesce("assigned_name", "name")) VIRTUAL, "clone_storage_names" TEXT, "discovered_at" DATETIME,
    CONSTRAINT "templates_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters" ("id") ON DELETE SET NULL ON UPDATE CASCADE,
    CONSTRAINT "templates_source_cluster_id_fkey" FOREIGN KEY ("source_cluster_id") REFERENCES "clusters" ("id") ON DELETE SET NULL ON UPDATE CASCADE,
    CONSTRAINT "templates_version_id_fkey" FOREIGN KEY ("version_id") REFERENCES "family_versions" ("id") ON DELETE SET NULL ON UPDATE CASCADE
);
CREATE TABLE "template_changes" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "at" DATETIME NOT NULL,
    "kind" TEXT NOT NULL,
    "template_id" INTEGER,
    "cluster_id" TEXT,
    "vmid" INTEGER NOT NULL,
    "name" TEXT NOT NULL,
    "node" TEXT,
    "from_node" TEXT,
    "run_id" INTEGER,
    "detail" TEXT,
    CONSTRAINT "template_changes_template_id_fkey" FOREIGN KEY ("template_id") REFERENCES "templates" ("id") ON DELETE SET NULL ON UPDATE CASCADE
);
CREATE TABLE "webhooks" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "url" TEXT NOT NULL,
    "format" TEXT NOT NULL DEFAULT 'JSON',
    "secret" TEXT NOT NULL,
    "kinds" TEXT NOT NULL DEFAULT '',
    "events" TEXT NOT NULL DEFAULT '',
    "cluster_id" TEXT,
    "active" BOOLEAN NOT NULL DEFAULT true,
    "cursor" INTEGER NOT NULL DEFAULT 0,
    "event_cursor" INTEGER NOT NULL DEFAULT 0,
    "created_at" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "updated_at" DATETIME NOT NULL
);
CREATE TABLE "webhook_deliveries" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "webhook_id" INTEGER NOT NULL,
    "change_id" INTEGER NOT NULL,
    "event_id" INTEGER NOT NULL DEFAULT 0,
    "attempts" INTEGER NOT NULL DEFAULT 0,
    "not_before" DATETIME,
    "delivered_at" DATETIME,
    "failed_at" DATETIME,
    "last_status" INTEGER,
    "last_error" TEXT,
    "created_at" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    CONSTRAINT "webhook_deliveries_webhook_id_fkey" FOREIGN KEY ("webhook_id") REFERENCES "webhooks" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE "hub_events" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "at" DATETIME NOT NULL,
    "kind" TEXT NOT NULL,
    "cluster_id" TEXT,
    "run_id" INTEGER,
    "outcome" TEXT,
    "code" TEXT,
    "message" TEXT,
    "family" TEXT,
    "version" TEXT,
    "channel" TEXT,
    "problem" TEXT
);
CREATE TABLE "leftover_guests" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "cluster_id" TEXT NOT NULL,
    "vmid" INTEGER NOT NULL,
    "kind" TEXT NOT NULL,
    "node" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "role" TEXT NOT NULL,
    "state" TEXT NOT NULL,
    "class_id" INTEGER,
    "number" INTEGER,
    "base_vmid" INTEGER,
    "half_made" BOOLEAN NOT NULL DEFAULT false,
    "reason_code" TEXT,
    "reason" TEXT,
    "since" DATETIME NOT NULL,
    "last_checked_at" DATETIME NOT NULL,
    CONSTRAINT "leftover_guests_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters" ("id") ON DELETE CASCADE ON UPDATE CASCADE,
    CONSTRAINT "leftover_guests_class_id_fkey" FOREIGN KEY ("class_id") REFERENCES "classes" ("id") ON DELETE SET NULL ON UPDATE CASCADE
);
CREATE TABLE "pending_original_removals" (
    "template_id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "name" TEXT NOT NULL,
    "generation" TEXT NOT NULL,
    "since" DATETIME NOT NULL,
    CONSTRAINT "pending_original_removals_template_id_fkey" FOREIGN KEY ("template_id") REFERENCES "templates" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE "applied_tags" (
    "cluster_id" TEXT NOT NULL,
    "vmid" INTEGER NOT NULL,
    "generation" TEXT NOT NULL,
    "wanted" TEXT,
    "channels" TEXT NOT NULL DEFAULT '',
    "failures" INTEGER NOT NULL DEFAULT 0,
    "error_code" TEXT,
    "error_message" TEXT,
    "retry_at" DATETIME,
    "family" TEXT,

    PRIMARY KEY ("cluster_id", "vmid"),
    CONSTRAINT "applied_tags_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE "plan_blockers" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "cluster_id" TEXT NOT NULL,
    "template_id" INTEGER,
    "subject" TEXT NOT NULL,
    "node" TEXT,
    "link_to" TEXT,
    "kind" TEXT NOT NULL,
    "code" TEXT NOT NULL,
    "message" TEXT NOT NULL,
    "cause" TEXT,
    "basis" TEXT,
    CONSTRAINT "plan_blockers_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters" ("id") ON DELETE CASCADE ON UPDATE CASCADE,
    CONSTRAINT "plan_blockers_template_id_fkey" FOREIGN KEY ("template_id") REFERENCES "templates" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE "revoked_builds" (
    "build_id" TEXT NOT NULL PRIMARY KEY,
    "machine_id" TEXT,
    "revoked_from" DATETIME,
    "revokes_later" BOOLEAN NOT NULL DEFAULT false,
    "unrevoked_at" DATETIME
);
CREATE TABLE "stage_failures" (
    "stage" TEXT NOT NULL PRIMARY KEY,
    "failures" INTEGER NOT NULL
);
CREATE TABLE write_counts (name TEXT PRIMARY KEY, number INTEGER NOT NULL) WITHOUT ROWID;
CREATE TABLE changed_rows (
    kind TEXT NOT NULL, row_key TEXT NOT NULL, cluster_id TEXT, position INTEGER NOT NULL, PRIMARY KEY (kind, row_key)
  ) WITHOUT ROWID;
INSERT INTO _prisma_migrations VALUES('c09743ac-febb-4498-87d0-bcf4f4836dbc','7a4a2b113181614b9ba621057f0cb189588904794a377309928a76be39821eb6','2026-12-31 22:24:19','20261227000000_initial',NULL,NULL,'2026-12-31 22:24:19',1);
INSERT INTO _prisma_migrations VALUES('d6e097d3-d0b0-4114-b87a-28c8662bc60c','fee1516881a7e8c52f7f7c50dc6af558b23cd66cce2c15cff692d6bfe2531ed0','2026-12-31 22:24:19','20261227000001_after_0_3_0',NULL,NULL,'2026-12-31 22:24:19',1);
INSERT INTO _prisma_migrations VALUES('a46fe68e-aee8-4870-8987-025f4f2b0cdd','25c9a6a1cc28e7e0cec670832ace1f17f7be6b8f57b6c44c6c2b8ae0e90c2848','2026-12-31 22:24:19','20261227000002_plan_blockers',NULL,NULL,'2026-12-31 22:24:19',1);
INSERT INTO _prisma_migrations VALUES('31593a89-62af-4889-b42e-ff7fd97e6fc5','04d0b0e409aa70c61e8485badcbe9bf798dc71b181d07c4775f929c58900a7b4','2026-12-31 22:24:19','20261227000003_compared_settings',NULL,NULL,'2026-12-31 22:24:19',1);
INSERT INTO _prisma_migrations VALUES('6af3803f-52dd-4db2-8f9b-2f7e66659344','79109aa10030fab24dd87359ffa552085cf4fc3d273906e6b2ce178a058cce3b','2026-12-31 22:24:19','20261227000004_facts',NULL,NULL,'2026-12-31 22:24:19',1);
INSERT INTO _prisma_migrations VALUES('85e94bdf-f288-46a1-9867-f3079fa36c29','933a129d70f56863436541b115e312c98f87174c5790af6d0c70464fef14de82','2026-12-31 22:24:19','20261227000005_revoked_builds',NULL,NULL,'2026-12-31 22:24:19',1);
INSERT INTO _prisma_migrations VALUES('7ef46009-9c4c-44a9-b22a-ac9bb9fb4659','f763e1e225dfdfbd3218d99492f30e087f19f9ec50f9c9ca7e4285cbde76e958','2026-12-31 22:24:19','20261227000006_blocked_runs',NULL,NULL,'2026-12-31 22:24:19',1);
INSERT INTO _prisma_migrations VALUES('b7bf4398-3abf-4da0-a9bf-6e8aee8ed0c2','9242a80c847ca3da6d87821ddbb1f047f6cba4d21063fa0c4f67eed0195a5273','2026-12-31 22:24:19','20261227000006_class_keys',NULL,NULL,'2026-12-31 22:24:19',1);
INSERT INTO _prisma_migrations VALUES('43b5af71-b4e4-4e03-9a81-4d655f6f3ac2','9b2e3182d49bda952712fc62f2a6609237bbbe7858c746c3975e5fae0b40277c','2026-12-31 22:24:19','20261227000006_cleared_problems',NULL,NULL,'2026-12-31 22:24:19',1);
INSERT INTO _prisma_migrations VALUES('8442e751-17e9-46f2-b507-fa99e796027b','fc28099dcb5742c5d03a92e7a1403f3f328823689dd983ad856d829b5205f39b','2026-12-31 22:24:19','20261228000000_proxmox_name',NULL,NULL,'2026-12-31 22:24:19',1);
INSERT INTO _prisma_migrations VALUES('e4dd2ab8-7df5-437e-809e-4373da693928','c0b5288db51d0c154a042e0d275e20d1f9567f6a866d3109c604340ca7ef0748','2026-12-31 22:24:19','20261228000001_change_kinds',NULL,NULL,'2026-12-31 22:24:19',1);
INSERT INTO _prisma_migrations VALUES('a235f501-e976-4ba7-b405-976fd197866e','8c5d117fc6fdd2c4c51fef3f35a204a1910ec58fb915e6470b693927c42f49d0','2026-12-31 22:24:19','20261228000002_gotify',NULL,NULL,'2026-12-31 22:24:19',1);
INSERT INTO _prisma_migrations VALUES('019dce9f-cd39-4fc2-8993-53a284a3cbc3','3b2170b2641817abb6079b5a7f039a5dff7525eaf2015ac0066d2cfe64433642','2026-12-31 22:24:19','20261229000000_version_machines',NULL,NULL,'2026-12-31 22:24:19',1);
INSERT INTO _prisma_migrations VALUES('686098d0-7fb4-4bee-9cab-224075d20e1b','4279e921e0777b9d0354e1e70626af6b45c9898b63ba3a60e30f3b9e75ace5b5','2026-12-31 22:24:19','20261229000005_restored',NULL,NULL,'2026-12-31 22:24:19',1);
INSERT INTO _prisma_migrations VALUES('bea34f20-35e3-424e-84d3-e1ad28e5c2be','196b430fd7ebeaf6236696414c924e532c125e97ceda9a6d5a10215c401280f7','2026-12-31 22:24:19','20261229070201_scan_interval',NULL,NULL,'2026-12-31 22:24:19',1);
INSERT INTO _prisma_migrations VALUES('259096fa-cb8e-45b8-b48e-397e02b6a406','1fe6c1178bf5923f8335a9574bcae0e5c1ab49d670cf96ee72c6576f3117486a','2026-12-31 22:24:19','20261229071002_stage_failures',NULL,NULL,'2026-12-31 22:24:19',1);
INSERT INTO _prisma_migrations VALUES('50bf80a0-71f8-4946-af70-93bc63a9bc67','23258edeaf7b5110ba877479b7ea1525f2bbe8ab87db9f8a831167db59067162','2026-12-31 22:24:19','20261229104313_clone_storages',NULL,NULL,'2026-12-31 22:24:19',1);
INSERT INTO _prisma_migrations VALUES('3859c4f9-91e7-45f0-9b1f-791be70fc0c4','d9852d0c19a370603f1a07f9ccebcd1032f3ca60525d481074de968dd5ca0551','2026-12-31 22:24:19','20261229104427_removed_clusters',NULL,NULL,'2026-12-31 22:24:19',1);
INSERT INTO _prisma_migrations VALUES('eb83b6e8-0302-45c7-9905-1355e546671c','2e681d222a54836be44eb5e250182db77d514587aa9521a7280d8236722ec1b7','2026-12-31 22:24:19','20261229104500_merge_same_names',NULL,NULL,'2026-12-31 22:24:19',1);
INSERT INTO _prisma_migrations VALUES('98305a98-1651-4b00-ad7a-38237ed71318','0f26795a99a81d7554620621dfe951cd08a5ffa90dcc5f3d0ba3140a790583d2','2026-12-31 22:24:19','20261230012335_step_waiting_for',NULL,NULL,'2026-12-31 22:24:19',1);
INSERT INTO _prisma_migrations VALUES('68637f30-8858-43b4-85f8-419aa3196a1b','7fadf445e02d92a3c8730f61e42ea0dda123bfbf874d5269ed5b6be6c388adde','2026-12-31 22:24:19','20261230051023_cluster_due_work',NULL,NULL,'2026-12-31 22:24:19',1);
INSERT INTO _prisma_migrations VALUES('1d8749f8-a0c8-4df4-80cd-a6cf68ce2473','4b623f82d4bcf20cb914ad424e6b984a7287e21a911bab0ba3b40c00fa0277b8','2026-12-31 22:24:19','20261231050835_run_advanced_at',NULL,NULL,'2026-12-31 22:24:19',1);
INSERT INTO _prisma_migrations VALUES('83389b70-51ee-45a2-9d78-0ac4c417a005','9d0726325bdb9f236c93824b579f1fefa7766ea4c7f6fb236f11b8e680c68d59','2026-12-31 22:24:19','20261231052630_run_triggers',NULL,NULL,'2026-12-31 22:24:19',1);
INSERT INTO _prisma_migrations VALUES('8526f00c-30fd-4f1a-a0df-6b258931d8cd','fb66efa49c2ef70dd0e596961cef8e5756aeaa8e02e328b6c43b7a9fd04977eb','2026-12-31 22:24:19','20261231055251_template_discovered_at',NULL,NULL,'2026-12-31 22:24:19',1);
INSERT INTO _prisma_migrations VALUES('5342641a-e1ff-46f9-9d86-b2b1e30bc668','b6bdb73ecef71c8ca492172109956526473d892c1e0f8c9a4eafb7dcb90eae50','2026-12-31 22:24:19','20261231061852_restore_logged',NULL,NULL,'2026-12-31 22:24:19',1);
INSERT INTO audit_events VALUES(1,'2026-12-31T22:24:19.273+00:00','command line',NULL,'ADMIN',NULL,'createWebhook','{"secret":"***","url":"http://127.0.0.1:42303/***"}',NULL,0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(2,'2026-12-31T22:24:54.273+00:00','command line',NULL,'ADMIN',NULL,'pauseReplication','{"clusterId":"lab"}','cluster lab',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(3,'2026-12-31T22:32:14.273+00:00','command line',NULL,'ADMIN',NULL,'acknowledgeProblem','{"key":"lab/templates/DISK_MISSING/9100"}','problem lab/templates/DISK_MISSING/9100',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(4,'2026-12-31T22:32:14.273+00:00','command line',NULL,'ADMIN',NULL,'acknowledgeProblem','{"key":"lab/cluster/PAUSED"}','problem lab/cluster/PAUSED',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(5,'2026-12-31T22:32:14.273+00:00','command line',NULL,'ADMIN',NULL,'acknowledgeProblem','{"key":"lab/templates/DRIFTED/9000"}','problem lab/templates/DRIFTED/9000',0,'DONE',NULL,NULL,1);
INSERT INTO clusters VALUES('lab','lab','127.0.1.1',8006,1,'lab','9.2.11',1,NULL,NULL,NULL,'{}','[]','{"90000":90001}',1,'2026-12-31T22:24:54.273+00:00','command line','ONLINE','2026-12-31T22:24:19.273+00:00','2026-12-31T22:30:14.273+00:00','2026-12-31T22:30:14.273+00:00',NULL,NULL,NULL,'{"lab1":{"seenAt":"2026-12-31T22:30:14.273Z","used":2863311530},"lab2":{"seenAt":"2026-12-31T22:30:14.273Z","used":2863311530},"lab1/data":{"seenAt":"2026-12-31T22:30:14.273Z","total":1099511627776,"available":1099406770176},"lab1/local":{"seenAt":"2026-12-31T22:30:14.273Z","total":107374182400,"available":107374182400},"lab2/data":{"seenAt":"2026-12-31T22:30:14.273Z","total":1099511627776,"available":1099301912576},"lab2/local":{"seenAt":"2026-12-31T22:30:14.273Z","total":107374182400,"available":107374182400}}','2026-12-31T22:24:20.486+00:00','2026-12-31T22:24:32.247+00:00',NULL,NULL,NULL,NULL,'[]','[]',300,0,'[]');
INSERT INTO clusters VALUES('edge','edge','127.0.2.1',8006,1,'edge','9.2.11',1,NULL,NULL,NULL,'{}','[]','{}',0,NULL,NULL,'ONLINE','2026-12-31T22:24:19.273+00:00','2026-12-31T22:30:14.273+00:00','2026-12-31T22:30:14.273+00:00',NULL,NULL,NULL,'{"edge1":{"seenAt":"2026-12-31T22:30:14.273Z","used":2863311530},"edge1/data":{"seenAt":"2026-12-31T22:30:14.273Z","total":1099511627776,"available":1099511627776},"edge1/local":{"seenAt":"2026-12-31T22:30:14.273Z","total":107374182400,"available":107374182400}}','2026-12-31T22:24:20.486+00:00','2026-12-31T22:24:32.063+00:00',NULL,NULL,NULL,NULL,'[]','[]',300,0,'[]');
INSERT INTO nodes VALUES(1,'edge','edge1','ONLINE','9.2.11',8,34359738368,0,NULL,NULL);
INSERT INTO nodes VALUES(2,'lab','lab1','ONLINE','9.2.11',8,34359738368,2,NULL,NULL);
INSERT INTO nodes VALUES(3,'lab','lab2','ONLINE','9.2.11',8,34359738368,2,NULL,NULL);
INSERT INTO storages VALUES(1,'edge','edge1','data','dir',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(2,'edge','edge1','local','dir',0,'import,iso,vztmpl',1,1);
INSERT INTO storages VALUES(3,'lab','lab1','data','dir',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(4,'lab','lab1','local','dir',0,'import,iso,vztmpl',1,1);
INSERT INTO storages VALUES(5,'lab','lab2','data','dir',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(6,'lab','lab2','local','dir',0,'import,iso,vztmpl',1,1);
INSERT INTO link_states VALUES('lab','edge','{"paused":false,"templates":{"include":{"names":["debian*"],"tags":[],"pools":[],"vmids":[]},"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"storage":{},"bridge":{},"concurrency":2,"quietHours":[],"timezone":"UTC","outdated":"replace"}',NULL,NULL,NULL);
INSERT INTO families VALUES(1,'alpine','{"name":"alpine","originals":{"names":["alpine-*"],"tags":[],"pools":[],"vmids":[]},"version":{"from":"NAME","pattern":"alpine-(?<version>.+)","order":"NUMBER"},"latestAfterMinutes":0,"channels":"none","keep":{},"aliases":{},"removeOriginals":false,"graceDays":30}',1,0,0,'[]','2026-12-31T22:24:20.765+00:00','2026-12-31T22:24:20.765+00:00');
INSERT INTO family_versions VALUES(1,1,'3','{"accepted":["878ba5caa05543c8"],"excluded":[]}','2026-12-31T22:24:19.273+00:00','2026-12-31T22:24:39.610+00:00',NULL,NULL,0,NULL,0,NULL,NULL);
INSERT INTO family_channels VALUES(1,1,'latest',1,'2026-12-31T22:24:39.610+00:00');
INSERT INTO channel_moves VALUES(1,1,'latest','2026-12-31T22:24:39.610+00:00',NULL,NULL,NULL,'3',NULL,NULL);
INSERT INTO problem_records VALUES('lab/cluster/PAUSED','lab','2026-12-31T22:25:04.273+00:00','WARNING','','{"kind":"BLOCKED","code":"PAUSED","subject":"cluster","vmid":null,"title":"Replication paused","message":"Replication of cluster lab is paused.","commands":["template-hub replicate resume lab"]}',1,NULL,1,NULL,0);
INSERT INTO problem_records VALUES('lab/templates/DRIFTED/9000','lab','2026-12-31T22:25:04.273+00:00','WARNING','lab2','{"kind":"DRIFTED","code":"DRIFTED","subject":"templates","vmid":90000,"title":"Copy outdated","message":"router-replica (90000) on lab2 cannot be cloned. These settings were changed on the original template: memory.","commands":[]}',1,NULL,1,NULL,0);
INSERT INTO problem_records VALUES('lab/templates/DISK_MISSING/9100','lab','2026-12-31T22:25:14.273+00:00','ERROR','lab1','{"kind":"DAMAGED","code":"DISK_MISSING","subject":"templates","vmid":9100,"title":"Disk missing","message":"alpine-3 (9100) on lab1 cannot be cloned. Missing disks: rootfs. Restore it from a backup, create it again, or delete it.","commands":[]}',1,NULL,1,NULL,0);
INSERT INTO recovery_states VALUES('edge','0','[]');
INSERT INTO recovery_states VALUES('lab','0','[]');
INSERT INTO replication_runs VALUES(1,'REPLICATION','lab','BOOT','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,2,2,0,2147483648,2147483648,0,NULL,'2026-12-31T22:24:34.953+00:00',NULL,NULL,NULL,'2026-12-31T22:24:19.273+00:00','2026-12-31T22:24:19.273+00:00','2026-12-31T22:24:39.610+00:00','2026-12-31T22:24:28.946+00:00','2026-12-31T22:24:39.610+00:00',NULL);
INSERT INTO replication_runs VALUES(2,'REPLICATION','edge','BOOT','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:24:19.273+00:00','2026-12-31T22:24:19.273+00:00','2026-12-31T22:24:19.273+00:00','2026-12-31T22:24:26.010+00:00','2026-12-31T22:24:19.273+00:00',NULL);
INSERT INTO replication_steps VALUES(1,1,'lab','REPLICA','QEMU','DONE',9000,'lab1','89a42549ad822e94',9000,'lab1','lab2',NULL,'LOCAL_MIGRATE','router-replica',90000,NULL,NULL,NULL,NULL,'g2lr3p4j7pplyf8kpsfs',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":9000}]}],"content":"4375fef20c26e97f"},"prepared":true,"made":"032774fa7951dc99 incomplete-90000-router-replica","identity":"165e170851ff2dab","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":1073741824},"avoid":[],"result":{"generation":"032774fa7951dc99","configDigest":"902e888acef2e9974ae7fd603596c707ed275e91"}}','{"template":"f28e987a896d3ec6","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"fb1fd0ec7dbd3c8a","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099301912576},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1099511627776}]}',NULL,0,NULL,1073741824,1073741824,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:24:26.399+00:00','2026-12-31T22:24:19.273+00:00','2026-12-31T22:24:28.974+00:00','2026-12-31T22:24:27.391+00:00',NULL,NULL);
INSERT INTO replication_steps VALUES(2,1,'lab','REPLICA','LXC','DONE',9100,'lab1','878ba5caa05543c8',9100,'lab1','lab2',NULL,'LOCAL_MIGRATE','alpine-3-replica',90001,NULL,NULL,NULL,NULL,'a16jiaskabtifs2uvn3p',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":9100}]}],"content":"b1e81c74b3d20d61"},"prepared":true,"made":"8c74396859a0ae63 incomplete-90001-alpine-3-replica","identity":"bcceb0189022d8f9","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":1073741824},"avoid":[],"result":{"generation":"8c74396859a0ae63","configDigest":"9a81993447f1d8e85ce531cfd12c7f3ea10b146f"}}','{"template":"8c4bc83ae81b7f2b","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"5b229353fdb25478","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099301912576},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1099511627776}]}',NULL,0,NULL,1073741824,1073741824,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:24:26.399+00:00','2026-12-31T22:24:28.974+00:00','2026-12-31T22:24:39.610+00:00','2026-12-31T22:24:28.435+00:00',NULL,NULL);
INSERT INTO leases VALUES('families','',4,'1970-01-01T00:00:00.000+00:00');
INSERT INTO leases VALUES('replication/edge','vm/28187/3eqzsk7z7x8lznlj0gmr/6f9d8ac387e5',1,'1970-01-01T00:00:00.000+00:00');
INSERT INTO leases VALUES('replication/lab','vm/28187/3eqzsk7z7x8lznlj0gmr/6f9d8ac387e5',1,'1970-01-01T00:00:00.000+00:00');
INSERT INTO servers VALUES('vm/28187/3eqzsk7z7x8lznlj0gmr/6f9d8ac387e5','["lab","edge"]','["alpine"]','2026-12-31T22:24:19.273+00:00','2026-12-31T22:32:34.273+00:00');
INSERT INTO templates VALUES(1,'router',NULL,9000,'127.0.1.1','lab','lab1','QEMU','PRESENT',0,NULL,NULL,NULL,0,NULL,NULL,NULL,'89a42549ad822e94',NULL,NULL,'89a42549ad822e94','VERIFIED',NULL,NULL,'{"settings":{"boot":"c71a50b860030e2b","memory":"8b926d75599a618e","net0":"85c35c0356872a25","net0.bridge":"d6291f083dede93d","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr1"}]}',NULL,NULL,'5f09c2dc9fa1ddeeefa62dfb66b861c49af75aa2',1073741824,'data',0,1,NULL,4294967296,NULL,'',NULL,0,'2026-12-31T22:24:19.273+00:00','2026-12-31T22:24:29.704+00:00','2026-12-31T22:30:14.273+00:00',NULL,NULL,NULL,'1970-01-01T00:00:00.000+00:00',NULL,NULL,NULL,NULL,NULL,'data','2026-12-31T22:24:19.273+00:00');
INSERT INTO templates VALUES(2,'alpine-3',NULL,9100,'127.0.1.1','lab','lab1','LXC','PRESENT',0,NULL,NULL,NULL,0,NULL,NULL,NULL,'878ba5caa05543c8',NULL,NULL,'878ba5caa05543c8','DISK_MISSING','Missing disks: rootfs',NULL,'{"settings":{"rootfs":"e3b0c44298fc1c14"},"disks":["rootfs"],"cards":[]}',NULL,NULL,'763424313d9854b5f79e3ed2fa7bd7ceced8e3f8',1073741824,'data',0,1,NULL,NULL,NULL,'',NULL,0,'2026-12-31T22:24:19.273+00:00','2026-12-31T22:24:30.216+00:00','2026-12-31T22:30:14.273+00:00',NULL,NULL,NULL,'1970-01-01T00:00:00.000+00:00',NULL,1,NULL,NULL,NULL,'data','2026-12-31T22:24:19.273+00:00');
INSERT INTO templates VALUES(3,'router-replica',NULL,90000,'127.0.1.1','lab','lab2','QEMU','PRESENT',1,9000,'lab1',NULL,0,NULL,NULL,NULL,'032774fa7951dc99','9c3237ff7bb62176','89a42549ad822e94','89a42549ad822e94','DRIFTED','These settings were changed on the original template: memory','4375fef20c26e97f',NULL,NULL,NULL,'902e888acef2e9974ae7fd603596c707ed275e91',1073741824,'data',0,1,NULL,NULL,NULL,'',NULL,0,'2026-12-31T22:24:27.412+00:00','2026-12-31T22:24:29.712+00:00','2026-12-31T22:30:14.273+00:00',NULL,NULL,'2026-12-31T22:24:19.273+00:00','2026-12-31T22:24:21.000+00:00',NULL,NULL,NULL,NULL,NULL,'data','2026-12-31T22:24:28.974+00:00');
INSERT INTO templates VALUES(4,'alpine-3-replica',NULL,90001,'127.0.1.1','lab','lab2','LXC','PRESENT',1,9100,'lab1',NULL,0,NULL,NULL,NULL,'8c74396859a0ae63',NULL,'878ba5caa05543c8','878ba5caa05543c8','VERIFIED',NULL,'b1e81c74b3d20d61',NULL,NULL,NULL,'9a81993447f1d8e85ce531cfd12c7f3ea10b146f',1073741824,'data',0,1,NULL,NULL,NULL,'',NULL,0,'2026-12-31T22:24:28.451+00:00','2026-12-31T22:24:28.607+00:00','2026-12-31T22:30:14.273+00:00',NULL,NULL,'2026-12-31T22:24:28.974+00:00','2026-12-31T22:24:30.000+00:00',NULL,NULL,NULL,NULL,NULL,'data','2026-12-31T22:24:39.610+00:00');
INSERT INTO template_changes VALUES(1,'2026-12-31T22:24:19.273+00:00','DISCOVERED',1,'lab',9000,'router','lab1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(2,'2026-12-31T22:24:19.273+00:00','DISCOVERED',2,'lab',9100,'alpine-3','lab1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(3,'2026-12-31T22:24:28.974+00:00','REPLICATED',3,'lab',90000,'router-replica','lab2',NULL,1,NULL);
INSERT INTO template_changes VALUES(4,'2026-12-31T22:24:39.610+00:00','REPLICATED',4,'lab',90001,'alpine-3-replica','lab2',NULL,1,NULL);
INSERT INTO template_changes VALUES(5,'2026-12-31T22:25:04.273+00:00','OUTDATED',3,'lab',90000,'router-replica','lab2',NULL,NULL,'These settings were changed on the original template: memory');
INSERT INTO webhooks VALUES(1,'http://127.0.0.1:42303/hook','JSON','sealed:v1:7d4cf1a13cda:h9TRYa5J-tL2n4gwvYpGJ0taxbTynfJcfdcedGJosc-m-4U_Ik53kwOwo8rYSrHy6b9n81DiyxL_uFcZ-cU','','',NULL,1,5,7,'2026-12-31T22:24:19.273+00:00','2026-12-31T22:24:22.097+00:00');
INSERT INTO webhook_deliveries VALUES(1,1,1,0,1,NULL,'2026-12-31T22:24:19.273+00:00',NULL,204,NULL,'2026-12-31T22:24:19.273+00:00');
INSERT INTO webhook_deliveries VALUES(2,1,2,0,1,NULL,'2026-12-31T22:24:19.273+00:00',NULL,204,NULL,'2026-12-31T22:24:19.273+00:00');
INSERT INTO webhook_deliveries VALUES(3,1,0,1,1,NULL,'2026-12-31T22:24:19.303+00:00',NULL,204,NULL,'2026-12-31T22:24:19.273+00:00');
INSERT INTO webhook_deliveries VALUES(4,1,3,0,1,NULL,'2026-12-31T22:24:29.303+00:00',NULL,204,NULL,'2026-12-31T22:24:29.303+00:00');
INSERT INTO webhook_deliveries VALUES(5,1,4,0,1,NULL,'2026-12-31T22:24:41.303+00:00',NULL,204,NULL,'2026-12-31T22:24:41.303+00:00');
INSERT INTO webhook_deliveries VALUES(6,1,0,2,1,NULL,'2026-12-31T22:24:43.303+00:00',NULL,204,NULL,'2026-12-31T22:24:41.303+00:00');
INSERT INTO webhook_deliveries VALUES(7,1,0,3,1,NULL,'2026-12-31T22:24:43.303+00:00',NULL,204,NULL,'2026-12-31T22:24:41.303+00:00');
INSERT INTO webhook_deliveries VALUES(8,1,0,4,1,NULL,'2026-12-31T22:24:44.273+00:00',NULL,204,NULL,'2026-12-31T22:24:41.303+00:00');
INSERT INTO webhook_deliveries VALUES(9,1,5,0,1,NULL,'2026-12-31T22:25:04.273+00:00',NULL,204,NULL,'2026-12-31T22:25:04.273+00:00');
INSERT INTO webhook_deliveries VALUES(10,1,0,5,1,NULL,'2026-12-31T22:30:04.273+00:00',NULL,204,NULL,'2026-12-31T22:30:04.273+00:00');
INSERT INTO webhook_deliveries VALUES(11,1,0,6,1,NULL,'2026-12-31T22:30:06.273+00:00',NULL,204,NULL,'2026-12-31T22:30:04.273+00:00');
INSERT INTO webhook_deliveries VALUES(12,1,0,7,1,NULL,'2026-12-31T22:30:14.273+00:00',NULL,204,NULL,'2026-12-31T22:30:14.273+00:00');
INSERT INTO hub_events VALUES(1,'2026-12-31T22:24:19.273+00:00','VERSION_DISCOVERED',NULL,NULL,NULL,NULL,'Version 3 of alpine was discovered','alpine','3',NULL,NULL);
INSERT INTO hub_events VALUES(2,'2026-12-31T22:24:39.610+00:00','VERSION_READY',NULL,NULL,NULL,NULL,'Version 3 of alpine is ready','alpine','3',NULL,NULL);
INSERT INTO hub_events VALUES(3,'2026-12-31T22:24:39.610+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'alpine@latest now points to 3','alpine','3','latest',NULL);
INSERT INTO hub_events VALUES(4,'2026-12-31T22:24:39.610+00:00','RUN_FINISHED','lab',1,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(5,'2026-12-31T22:30:04.273+00:00','PROBLEM_OPENED','lab',NULL,NULL,'PAUSED','Replication of cluster lab is paused.',NULL,NULL,NULL,'{"key":"lab/cluster/PAUSED","severity":"WARNING","since":"2026-12-31T22:25:04.273Z","nodes":[],"kind":"BLOCKED","subject":"cluster","vmid":null,"title":"Replication paused","commands":["template-hub replicate resume lab"]}');
INSERT INTO hub_events VALUES(6,'2026-12-31T22:30:04.273+00:00','PROBLEM_OPENED','lab',NULL,NULL,'DRIFTED','router-replica (90000) on lab2 cannot be cloned. These settings were changed on the original template: memory.',NULL,NULL,NULL,'{"key":"lab/templates/DRIFTED/9000","severity":"WARNING","since":"2026-12-31T22:25:04.273Z","nodes":["lab2"],"kind":"DRIFTED","subject":"templates","vmid":90000,"title":"Copy outdated","commands":[]}');
INSERT INTO hub_events VALUES(7,'2026-12-31T22:30:14.273+00:00','PROBLEM_OPENED','lab',NULL,NULL,'DISK_MISSING','alpine-3 (9100) on lab1 cannot be cloned. Missing disks: rootfs. Restore it from a backup, create it again, or delete it.',NULL,NULL,NULL,'{"key":"lab/templates/DISK_MISSING/9100","severity":"ERROR","since":"2026-12-31T22:25:14.273Z","nodes":["lab1"],"kind":"DAMAGED","subject":"templates","vmid":9100,"title":"Disk missing","commands":[]}');
INSERT INTO write_counts VALUES('api_tokens',0);
INSERT INTO write_counts VALUES('applied_tags',0);
INSERT INTO write_counts VALUES('audit_events',10);
INSERT INTO write_counts VALUES('channel_moves',1);
INSERT INTO write_counts VALUES('class_machines',0);
INSERT INTO write_counts VALUES('classes',0);
INSERT INTO write_counts VALUES('clusters',27);
INSERT INTO write_counts VALUES('families',1);
INSERT INTO write_counts VALUES('family_channels',2);
INSERT INTO write_counts VALUES('family_versions',2);
INSERT INTO write_counts VALUES('hub_events',7);
INSERT INTO write_counts VALUES('idempotent_results',0);
INSERT INTO write_counts VALUES('image_builds',0);
INSERT INTO write_counts VALUES('leases',52);
INSERT INTO write_counts VALUES('leftover_guests',0);
INSERT INTO write_counts VALUES('link_states',1);
INSERT INTO write_counts VALUES('nodes',7);
INSERT INTO write_counts VALUES('pending_original_removals',0);
INSERT INTO write_counts VALUES('pending_removals',0);
INSERT INTO write_counts VALUES('plan_blockers',2);
INSERT INTO write_counts VALUES('problem_records',21);
INSERT INTO write_counts VALUES('recovery_states',2);
INSERT INTO write_counts VALUES('replication_policies',0);
INSERT INTO write_counts VALUES('replication_runs',37);
INSERT INTO write_counts VALUES('replication_steps',32);
INSERT INTO write_counts VALUES('revoked_builds',0);
INSERT INTO write_counts VALUES('revoked_sessions',0);
INSERT INTO write_counts VALUES('servers',48);
INSERT INTO write_counts VALUES('stage_failures',0);
INSERT INTO write_counts VALUES('storages',6);
INSERT INTO write_counts VALUES('template_changes',5);
INSERT INTO write_counts VALUES('templates',35);
INSERT INTO write_counts VALUES('version_clones',0);
INSERT INTO write_counts VALUES('webhook_deliveries',36);
INSERT INTO write_counts VALUES('webhooks',9);
INSERT INTO changed_rows VALUES('Cluster','edge','edge',124);
INSERT INTO changed_rows VALUES('Cluster','lab','lab',125);
INSERT INTO changed_rows VALUES('Family','1',NULL,112);
INSERT INTO changed_rows VALUES('Feed','a1887cf41ed5',NULL,0);
INSERT INTO changed_rows VALUES('Placements','edge','edge',20);
INSERT INTO changed_rows VALUES('Placements','lab','lab',115);
INSERT INTO changed_rows VALUES('ReplicationRun','1','lab',113);
INSERT INTO changed_rows VALUES('ReplicationRun','2','edge',42);
INSERT INTO changed_rows VALUES('ReplicationStep','1','lab',70);
INSERT INTO changed_rows VALUES('ReplicationStep','2','lab',103);
INSERT INTO changed_rows VALUES('Template','1','lab',118);
INSERT INTO changed_rows VALUES('Template','2','lab',122);
INSERT INTO changed_rows VALUES('Template','3','lab',119);
INSERT INTO changed_rows VALUES('Template','4','lab',110);
INSERT INTO changed_rows VALUES('TemplateChange','1','lab',34);
INSERT INTO changed_rows VALUES('TemplateChange','2','lab',35);
INSERT INTO changed_rows VALUES('TemplateChange','3','lab',72);
INSERT INTO changed_rows VALUES('TemplateChange','4','lab',105);
INSERT INTO changed_rows VALUES('TemplateChange','5','lab',120);
DELETE FROM sqlite_sequence;
INSERT INTO sqlite_sequence VALUES('leftover_guests',0);
INSERT INTO sqlite_sequence VALUES('pending_original_removals',0);
INSERT INTO sqlite_sequence VALUES('plan_blockers',1);
INSERT INTO sqlite_sequence VALUES('families',1);
INSERT INTO sqlite_sequence VALUES('family_channels',1);
INSERT INTO sqlite_sequence VALUES('audit_events',5);
INSERT INTO sqlite_sequence VALUES('webhooks',1);
INSERT INTO sqlite_sequence VALUES('replication_runs',2);
INSERT INTO sqlite_sequence VALUES('nodes',3);
INSERT INTO sqlite_sequence VALUES('storages',6);
INSERT INTO sqlite_sequence VALUES('templates',4);
INSERT INTO sqlite_sequence VALUES('template_changes',5);
INSERT INTO sqlite_sequence VALUES('family_versions',1);
INSERT INTO sqlite_sequence VALUES('hub_events',7);
INSERT INTO sqlite_sequence VALUES('webhook_deliveries',12);
INSERT INTO sqlite_sequence VALUES('replication_steps',2);
INSERT INTO sqlite_sequence VALUES('channel_moves',1);
CREATE INDEX "audit_events_at_idx" ON "audit_events"("at");
CREATE UNIQUE INDEX "image_builds_token_key" ON "image_builds"("token");
CREATE INDEX "image_builds_family_idx" ON "image_builds"("family");
CREATE INDEX "image_builds_run_id_idx" ON "image_builds"("run_id");
CREATE UNIQUE INDEX "classes_join_token_key" ON "classes"("join_token");
CREATE INDEX "classes_name_idx" ON "classes"("name");
CREATE INDEX "class_machines_class_id_idx" ON "class_machines"("class_id");
CREATE INDEX "class_machines_cluster_id_vmid_idx" ON "class_machines"("cluster_id", "vmid");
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
CREATE INDEX "webhook_deliveries_delivered_at_failed_at_not_before_idx" ON "webhook_deliveries"("delivered_at", "failed_at", "not_before");
CREATE UNIQUE INDEX "webhook_deliveries_webhook_id_change_id_event_id_key" ON "webhook_deliveries"("webhook_id", "change_id", "event_id");
CREATE INDEX "hub_events_at_idx" ON "hub_events"("at");
CREATE UNIQUE INDEX "uix_cluster_node_vmid" ON "templates"("cluster_ip", "node", "proxmox_vmid") WHERE "cluster_id" IS NULL;
CREATE INDEX "leftover_guests_class_id_idx" ON "leftover_guests"("class_id");
CREATE UNIQUE INDEX "leftover_guests_cluster_id_vmid_key" ON "leftover_guests"("cluster_id", "vmid");
CREATE INDEX "applied_tags_family_idx" ON "applied_tags"("family");
CREATE INDEX "plan_blockers_cluster_id_idx" ON "plan_blockers"("cluster_id");
CREATE INDEX "plan_blockers_template_id_idx" ON "plan_blockers"("template_id");
CREATE INDEX "templates_proxmox_name_idx" ON "templates"("proxmox_name");
CREATE TRIGGER "count_insert_api_tokens" AFTER INSERT ON "api_tokens"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'api_tokens'; END;
CREATE TRIGGER "count_update_api_tokens" AFTER UPDATE ON "api_tokens"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'api_tokens'; END;
CREATE TRIGGER "count_delete_api_tokens" AFTER DELETE ON "api_tokens"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'api_tokens'; END;
CREATE TRIGGER "count_insert_revoked_sessions" AFTER INSERT ON "revoked_sessions"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'revoked_sessions'; END;
CREATE TRIGGER "count_update_revoked_sessions" AFTER UPDATE ON "revoked_sessions"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'revoked_sessions'; END;
CREATE TRIGGER "count_delete_revoked_sessions" AFTER DELETE ON "revoked_sessions"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'revoked_sessions'; END;
CREATE TRIGGER "count_insert_audit_events" AFTER INSERT ON "audit_events"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'audit_events'; END;
CREATE TRIGGER "count_update_audit_events" AFTER UPDATE ON "audit_events"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'audit_events'; END;
CREATE TRIGGER "count_delete_audit_events" AFTER DELETE ON "audit_events"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'audit_events'; END;
CREATE TRIGGER "count_insert_image_builds" AFTER INSERT ON "image_builds"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'image_builds'; END;
CREATE TRIGGER "count_update_image_builds" AFTER UPDATE ON "image_builds"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'image_builds'; END;
CREATE TRIGGER "count_delete_image_builds" AFTER DELETE ON "image_builds"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'image_builds'; END;
CREATE TRIGGER "count_insert_classes" AFTER INSERT ON "classes"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'classes'; END;
CREATE TRIGGER "count_update_classes" AFTER UPDATE ON "classes"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'classes'; END;
CREATE TRIGGER "count_delete_classes" AFTER DELETE ON "classes"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'classes'; END;
CREATE TRIGGER "count_insert_class_machines" AFTER INSERT ON "class_machines"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'class_machines'; END;
CREATE TRIGGER "count_update_class_machines" AFTER UPDATE ON "class_machines"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'class_machines'; END;
CREATE TRIGGER "count_delete_class_machines" AFTER DELETE ON "class_machines"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'class_machines'; END;
CREATE TRIGGER "count_insert_clusters" AFTER INSERT ON "clusters"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'clusters'; END;
CREATE TRIGGER "count_update_clusters" AFTER UPDATE ON "clusters"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'clusters'; END;
CREATE TRIGGER "count_delete_clusters" AFTER DELETE ON "clusters"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'clusters'; END;
CREATE TRIGGER "count_insert_nodes" AFTER INSERT ON "nodes"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'nodes'; END;
CREATE TRIGGER "count_update_nodes" AFTER UPDATE ON "nodes"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'nodes'; END;
CREATE TRIGGER "count_delete_nodes" AFTER DELETE ON "nodes"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'nodes'; END;
CREATE TRIGGER "count_insert_storages" AFTER INSERT ON "storages"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'storages'; END;
CREATE TRIGGER "count_update_storages" AFTER UPDATE ON "storages"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'storages'; END;
CREATE TRIGGER "count_delete_storages" AFTER DELETE ON "storages"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'storages'; END;
CREATE TRIGGER "count_insert_link_states" AFTER INSERT ON "link_states"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'link_states'; END;
CREATE TRIGGER "count_update_link_states" AFTER UPDATE ON "link_states"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'link_states'; END;
CREATE TRIGGER "count_delete_link_states" AFTER DELETE ON "link_states"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'link_states'; END;
CREATE TRIGGER "count_insert_families" AFTER INSERT ON "families"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'families'; END;
CREATE TRIGGER "count_update_families" AFTER UPDATE ON "families"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'families'; END;
CREATE TRIGGER "count_delete_families" AFTER DELETE ON "families"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'families'; END;
CREATE TRIGGER "count_insert_family_versions" AFTER INSERT ON "family_versions"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'family_versions'; END;
CREATE TRIGGER "count_update_family_versions" AFTER UPDATE ON "family_versions"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'family_versions'; END;
CREATE TRIGGER "count_delete_family_versions" AFTER DELETE ON "family_versions"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'family_versions'; END;
CREATE TRIGGER "count_insert_family_channels" AFTER INSERT ON "family_channels"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'family_channels'; END;
CREATE TRIGGER "count_update_family_channels" AFTER UPDATE ON "family_channels"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'family_channels'; END;
CREATE TRIGGER "count_delete_family_channels" AFTER DELETE ON "family_channels"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'family_channels'; END;
CREATE TRIGGER "count_insert_channel_moves" AFTER INSERT ON "channel_moves"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'channel_moves'; END;
CREATE TRIGGER "count_update_channel_moves" AFTER UPDATE ON "channel_moves"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'channel_moves'; END;
CREATE TRIGGER "count_delete_channel_moves" AFTER DELETE ON "channel_moves"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'channel_moves'; END;
CREATE TRIGGER "count_insert_version_clones" AFTER INSERT ON "version_clones"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'version_clones'; END;
CREATE TRIGGER "count_update_version_clones" AFTER UPDATE ON "version_clones"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'version_clones'; END;
CREATE TRIGGER "count_delete_version_clones" AFTER DELETE ON "version_clones"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'version_clones'; END;
CREATE TRIGGER "count_insert_problem_records" AFTER INSERT ON "problem_records"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'problem_records'; END;
CREATE TRIGGER "count_update_problem_records" AFTER UPDATE ON "problem_records"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'problem_records'; END;
CREATE TRIGGER "count_delete_problem_records" AFTER DELETE ON "problem_records"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'problem_records'; END;
CREATE TRIGGER "count_insert_pending_removals" AFTER INSERT ON "pending_removals"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'pending_removals'; END;
CREATE TRIGGER "count_update_pending_removals" AFTER UPDATE ON "pending_removals"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'pending_removals'; END;
CREATE TRIGGER "count_delete_pending_removals" AFTER DELETE ON "pending_removals"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'pending_removals'; END;
CREATE TRIGGER "count_insert_recovery_states" AFTER INSERT ON "recovery_states"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'recovery_states'; END;
CREATE TRIGGER "count_update_recovery_states" AFTER UPDATE ON "recovery_states"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'recovery_states'; END;
CREATE TRIGGER "count_delete_recovery_states" AFTER DELETE ON "recovery_states"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'recovery_states'; END;
CREATE TRIGGER "count_insert_replication_runs" AFTER INSERT ON "replication_runs"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'replication_runs'; END;
CREATE TRIGGER "count_update_replication_runs" AFTER UPDATE ON "replication_runs"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'replication_runs'; END;
CREATE TRIGGER "count_delete_replication_runs" AFTER DELETE ON "replication_runs"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'replication_runs'; END;
CREATE TRIGGER "count_insert_replication_steps" AFTER INSERT ON "replication_steps"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'replication_steps'; END;
CREATE TRIGGER "count_update_replication_steps" AFTER UPDATE ON "replication_steps"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'replication_steps'; END;
CREATE TRIGGER "count_delete_replication_steps" AFTER DELETE ON "replication_steps"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'replication_steps'; END;
CREATE TRIGGER "count_insert_replication_policies" AFTER INSERT ON "replication_policies"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'replication_policies'; END;
CREATE TRIGGER "count_update_replication_policies" AFTER UPDATE ON "replication_policies"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'replication_policies'; END;
CREATE TRIGGER "count_delete_replication_policies" AFTER DELETE ON "replication_policies"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'replication_policies'; END;
CREATE TRIGGER "count_insert_leases" AFTER INSERT ON "leases"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'leases'; END;
CREATE TRIGGER "count_update_leases" AFTER UPDATE ON "leases"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'leases'; END;
CREATE TRIGGER "count_delete_leases" AFTER DELETE ON "leases"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'leases'; END;
CREATE TRIGGER "count_insert_servers" AFTER INSERT ON "servers"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'servers'; END;
CREATE TRIGGER "count_update_servers" AFTER UPDATE ON "servers"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'servers'; END;
CREATE TRIGGER "count_delete_servers" AFTER DELETE ON "servers"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'servers'; END;
CREATE TRIGGER "count_insert_idempotent_results" AFTER INSERT ON "idempotent_results"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'idempotent_results'; END;
CREATE TRIGGER "count_update_idempotent_results" AFTER UPDATE ON "idempotent_results"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'idempotent_results'; END;
CREATE TRIGGER "count_delete_idempotent_results" AFTER DELETE ON "idempotent_results"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'idempotent_results'; END;
CREATE TRIGGER "count_insert_templates" AFTER INSERT ON "templates"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'templates'; END;
CREATE TRIGGER "count_update_templates" AFTER UPDATE ON "templates"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'templates'; END;
CREATE TRIGGER "count_delete_templates" AFTER DELETE ON "templates"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'templates'; END;
CREATE TRIGGER "count_insert_template_changes" AFTER INSERT ON "template_changes"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'template_changes'; END;
CREATE TRIGGER "count_update_template_changes" AFTER UPDATE ON "template_changes"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'template_changes'; END;
CREATE TRIGGER "count_delete_template_changes" AFTER DELETE ON "template_changes"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'template_changes'; END;
CREATE TRIGGER "count_insert_webhooks" AFTER INSERT ON "webhooks"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'webhooks'; END;
CREATE TRIGGER "count_update_webhooks" AFTER UPDATE ON "webhooks"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'webhooks'; END;
CREATE TRIGGER "count_delete_webhooks" AFTER DELETE ON "webhooks"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'webhooks'; END;
CREATE TRIGGER "count_insert_webhook_deliveries" AFTER INSERT ON "webhook_deliveries"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'webhook_deliveries'; END;
CREATE TRIGGER "count_update_webhook_deliveries" AFTER UPDATE ON "webhook_deliveries"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'webhook_deliveries'; END;
CREATE TRIGGER "count_delete_webhook_deliveries" AFTER DELETE ON "webhook_deliveries"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'webhook_deliveries'; END;
CREATE TRIGGER "count_insert_hub_events" AFTER INSERT ON "hub_events"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'hub_events'; END;
CREATE TRIGGER "count_update_hub_events" AFTER UPDATE ON "hub_events"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'hub_events'; END;
CREATE TRIGGER "count_delete_hub_events" AFTER DELETE ON "hub_events"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'hub_events'; END;
CREATE TRIGGER "count_insert_leftover_guests" AFTER INSERT ON "leftover_guests"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'leftover_guests'; END;
CREATE TRIGGER "count_update_leftover_guests" AFTER UPDATE ON "leftover_guests"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'leftover_guests'; END;
CREATE TRIGGER "count_delete_leftover_guests" AFTER DELETE ON "leftover_guests"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'leftover_guests'; END;
CREATE TRIGGER "count_insert_pending_original_removals" AFTER INSERT ON "pending_original_removals"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'pending_original_removals'; END;
CREATE TRIGGER "count_update_pending_original_removals" AFTER UPDATE ON "pending_original_removals"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'pending_original_removals'; END;
CREATE TRIGGER "count_delete_pending_original_removals" AFTER DELETE ON "pending_original_removals"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'pending_original_removals'; END;
CREATE TRIGGER "count_insert_applied_tags" AFTER INSERT ON "applied_tags"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'applied_tags'; END;
CREATE TRIGGER "count_update_applied_tags" AFTER UPDATE ON "applied_tags"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'applied_tags'; END;
CREATE TRIGGER "count_delete_applied_tags" AFTER DELETE ON "applied_tags"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'applied_tags'; END;
CREATE TRIGGER "count_insert_plan_blockers" AFTER INSERT ON "plan_blockers"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'plan_blockers'; END;
CREATE TRIGGER "count_update_plan_blockers" AFTER UPDATE ON "plan_blockers"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'plan_blockers'; END;
CREATE TRIGGER "count_delete_plan_blockers" AFTER DELETE ON "plan_blockers"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'plan_blockers'; END;
CREATE TRIGGER "count_insert_revoked_builds" AFTER INSERT ON "revoked_builds"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'revoked_builds'; END;
CREATE TRIGGER "count_update_revoked_builds" AFTER UPDATE ON "revoked_builds"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'revoked_builds'; END;
CREATE TRIGGER "count_delete_revoked_builds" AFTER DELETE ON "revoked_builds"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'revoked_builds'; END;
CREATE TRIGGER "count_insert_stage_failures" AFTER INSERT ON "stage_failures"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'stage_failures'; END;
CREATE TRIGGER "count_update_stage_failures" AFTER UPDATE ON "stage_failures"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'stage_failures'; END;
CREATE TRIGGER "count_delete_stage_failures" AFTER DELETE ON "stage_failures"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'stage_failures'; END;
CREATE INDEX changed_rows_position_idx ON changed_rows (position);
CREATE TRIGGER "noted_templates_template_insert" AFTER INSERT ON "templates" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Template', NEW."id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_templates_template_update" AFTER UPDATE ON "templates" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."assigned_name" IS DISTINCT FROM NEW."assigned_name" OR OLD."proxmox_vmid" IS DISTINCT FROM NEW."proxmox_vmid" OR OLD."cluster_ip" IS DISTINCT FROM NEW."cluster_ip" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."node" IS DISTINCT FROM NEW."node" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."state" IS DISTINCT FROM NEW."state" OR OLD."is_replica" IS DISTINCT FROM NEW."is_replica" OR OLD."source_vmid" IS DISTINCT FROM NEW."source_vmid" OR OLD."source_node" IS DISTINCT FROM NEW."source_node" OR OLD."source_cluster_id" IS DISTINCT FROM NEW."source_cluster_id" OR OLD."is_class_template" IS DISTINCT FROM NEW."is_class_template" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."original_template_id" IS DISTINCT FROM NEW."original_template_id" OR OLD."created_by" IS DISTINCT FROM NEW."created_by" OR OLD."generation" IS DISTINCT FROM NEW."generation" OR OLD."machine_id" IS DISTINCT FROM NEW."machine_id" OR OLD."source_generation" IS DISTINCT FROM NEW."source_generation" OR OLD."build_id" IS DISTINCT FROM NEW."build_id" OR OLD."integrity" IS DISTINCT FROM NEW."integrity" OR OLD."integrity_detail" IS DISTINCT FROM NEW."integrity_detail" OR OLD."settings_baseline" IS DISTINCT FROM NEW."settings_baseline" OR OLD."compared_settings" IS DISTINCT FROM NEW."compared_settings" OR OLD."visible_digest" IS DISTINCT FROM NEW."visible_digest" OR OLD."password_changed_at" IS DISTINCT FROM NEW."password_changed_at" OR OLD."config_digest" IS DISTINCT FROM NEW."config_digest" OR OLD."disk_bytes" IS DISTINCT FROM NEW."disk_bytes" OR OLD."storage_names" IS DISTINCT FROM NEW."storage_names" OR OLD."on_shared_storage" IS DISTINCT FROM NEW."on_shared_storage" OR OLD."linked_clones" IS DISTINCT FROM NEW."linked_clones" OR OLD."cores" IS DISTINCT FROM NEW."cores" OR OLD."memory_bytes" IS DISTINCT FROM NEW."memory_bytes" OR OLD."os_type" IS DISTINCT FROM NEW."os_type" OR OLD."tags" IS DISTINCT FROM NEW."tags" OR OLD."pool" IS DISTINCT FROM NEW."pool" OR OLD."imported" IS DISTINCT FROM NEW."imported" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."missing_since" IS DISTINCT FROM NEW."missing_since" OR OLD."reopened_at" IS DISTINCT FROM NEW."reopened_at" OR OLD."copied_at" IS DISTINCT FROM NEW."copied_at" OR OLD."disk_created_at" IS DISTINCT FROM NEW."disk_created_at" OR OLD."built_at" IS DISTINCT FROM NEW."built_at" OR OLD."version_id" IS DISTINCT FROM NEW."version_id" OR OLD."integrity_code" IS DISTINCT FROM NEW."integrity_code" OR OLD."edit_decision" IS DISTINCT FROM NEW."edit_decision" OR OLD."original_baseline" IS DISTINCT FROM NEW."original_baseline" OR OLD."clone_storage_names" IS DISTINCT FROM NEW."clone_storage_names" OR OLD."discovered_at" IS DISTINCT FROM NEW."discovered_at" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Template', NEW."id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_templates_template_delete" AFTER DELETE ON "templates" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Template', OLD."id", OLD."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_template_changes_templatechange_insert" AFTER INSERT ON "template_changes" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('TemplateChange', NEW."id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_template_changes_templatechange_delete" AFTER DELETE ON "template_changes" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('TemplateChange', OLD."id", OLD."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_replication_runs_replicationrun_insert" AFTER INSERT ON "replication_runs" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('ReplicationRun', NEW."id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_replication_runs_replicationrun_update" AFTER UPDATE ON "replication_runs" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."trigger" IS DISTINCT FROM NEW."trigger" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."outcome" IS DISTINCT FROM NEW."outcome" OR OLD."request" IS DISTINCT FROM NEW."request" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."family" IS DISTINCT FROM NEW."family" OR OLD."idempotency_key" IS DISTINCT FROM NEW."idempotency_key" OR OLD."steps_total" IS DISTINCT FROM NEW."steps_total" OR OLD."steps_done" IS DISTINCT FROM NEW."steps_done" OR OLD."steps_failed" IS DISTINCT FROM NEW."steps_failed" OR OLD."bytes_total" IS DISTINCT FROM NEW."bytes_total" OR OLD."bytes_done" IS DISTINCT FROM NEW."bytes_done" OR OLD."overlap_bytes" IS DISTINCT FROM NEW."overlap_bytes" OR OLD."bytes_per_second" IS DISTINCT FROM NEW."bytes_per_second" OR OLD."progress_at" IS DISTINCT FROM NEW."progress_at" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."cancel_requested_at" IS DISTINCT FROM NEW."cancel_requested_at" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."started_at" IS DISTINCT FROM NEW."started_at" OR OLD."finished_at" IS DISTINCT FROM NEW."finished_at" OR OLD."advanced_at" IS DISTINCT FROM NEW."advanced_at" OR OLD."requeued_at" IS DISTINCT FROM NEW."requeued_at" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('ReplicationRun', NEW."id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_replication_runs_replicationrun_delete" AFTER DELETE ON "replication_runs" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('ReplicationRun', OLD."id", OLD."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_replication_steps_replicationstep_insert" AFTER INSERT ON "replication_steps" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('ReplicationStep', NEW."id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_replication_steps_replicationstep_update" AFTER UPDATE ON "replication_steps" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."run_id" IS DISTINCT FROM NEW."run_id" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."guest_kind" IS DISTINCT FROM NEW."guest_kind" OR OLD."phase" IS DISTINCT FROM NEW."phase" OR OLD."source_vmid" IS DISTINCT FROM NEW."source_vmid" OR OLD."source_node" IS DISTINCT FROM NEW."source_node" OR OLD."source_generation" IS DISTINCT FROM NEW."source_generation" OR OLD."clone_source_vmid" IS DISTINCT FROM NEW."clone_source_vmid" OR OLD."clone_source_node" IS DISTINCT FROM NEW."clone_source_node" OR OLD."target_node" IS DISTINCT FROM NEW."target_node" OR OLD."target_storage" IS DISTINCT FROM NEW."target_storage" OR OLD."method" IS DISTINCT FROM NEW."method" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."vmid" IS DISTINCT FROM NEW."vmid" OR OLD."remote_cluster_id" IS DISTINCT FROM NEW."remote_cluster_id" OR OLD."remote_node" IS DISTINCT FROM NEW."remote_node" OR OLD."remote_vmid" IS DISTINCT FROM NEW."remote_vmid" OR OLD."remote_upid" IS DISTINCT FROM NEW."remote_upid" OR OLD."token" IS DISTINCT FROM NEW."token" OR OLD."upid" IS DISTINCT FROM NEW."upid" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."replaces_vmid" IS DISTINCT FROM NEW."replaces_vmid" OR OLD."parameters" IS DISTINCT FROM NEW."parameters" OR OLD."basis" IS DISTINCT FROM NEW."basis" OR OLD."rejected_at" IS DISTINCT FROM NEW."rejected_at" OR OLD."attempts" IS DISTINCT FROM NEW."attempts" OR OLD."not_before" IS DISTINCT FROM NEW."not_before" OR OLD."bytes_total" IS DISTINCT FROM NEW."bytes_total" OR OLD."bytes_done" IS DISTINCT FROM NEW."bytes_done" OR OLD."bytes_per_second" IS DISTINCT FROM NEW."bytes_per_second" OR OLD."progress_at" IS DISTINCT FROM NEW."progress_at" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."error_detail" IS DISTINCT FROM NEW."error_detail" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."started_at" IS DISTINCT FROM NEW."started_at" OR OLD."finished_at" IS DISTINCT FROM NEW."finished_at" OR OLD."error_cause" IS DISTINCT FROM NEW."error_cause" OR OLD."waiting_for" IS DISTINCT FROM NEW."waiting_for" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('ReplicationStep', NEW."id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_replication_steps_replicationstep_delete" AFTER DELETE ON "replication_steps" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('ReplicationStep', OLD."id", OLD."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_clusters_cluster_insert" AFTER INSERT ON "clusters" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Cluster', NEW."id", NEW."id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_clusters_cluster_update" AFTER UPDATE ON "clusters" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."host" IS DISTINCT FROM NEW."host" OR OLD."port" IS DISTINCT FROM NEW."port" OR OLD."configured" IS DISTINCT FROM NEW."configured" OR OLD."pve_name" IS DISTINCT FROM NEW."pve_name" OR OLD."version" IS DISTINCT FROM NEW."version" OR OLD."quorate" IS DISTINCT FROM NEW."quorate" OR OLD."certificate_expires_at" IS DISTINCT FROM NEW."certificate_expires_at" OR OLD."identity" IS DISTINCT FROM NEW."identity" OR OLD."trust" IS DISTINCT FROM NEW."trust" OR OLD."first_use" IS DISTINCT FROM NEW."first_use" OR OLD."scan_findings" IS DISTINCT FROM NEW."scan_findings" OR OLD."last_vmids" IS DISTINCT FROM NEW."last_vmids" OR OLD."paused" IS DISTINCT FROM NEW."paused" OR OLD."paused_at" IS DISTINCT FROM NEW."paused_at" OR OLD."paused_by" IS DISTINCT FROM NEW."paused_by" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."status_since" IS DISTINCT FROM NEW."status_since" OR OLD."last_scan_started_at" IS DISTINCT FROM NEW."last_scan_started_at" OR OLD."last_scan_at" IS DISTINCT FROM NEW."last_scan_at" OR OLD."last_error_at" IS DISTINCT FROM NEW."last_error_at" OR OLD."last_error_code" IS DISTINCT FROM NEW."last_error_code" OR OLD."last_error_message" IS DISTINCT FROM NEW."last_error_message" OR OLD."measures" IS DISTINCT FROM NEW."measures" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."pin_expires_at" IS DISTINCT FROM NEW."pin_expires_at" OR OLD."reference_host" IS DISTINCT FROM NEW."reference_host" OR OLD."token_expires_at" IS DISTINCT FROM NEW."token_expires_at" OR OLD."file_policy" IS DISTINCT FROM NEW."file_policy" OR OLD."namesakes" IS DISTINCT FROM NEW."namesakes" OR OLD."used_aliases" IS DISTINCT FROM NEW."used_aliases" OR OLD."scan_interval_seconds" IS DISTINCT FROM NEW."scan_interval_seconds" OR OLD."removed" IS DISTINCT FROM NEW."removed" OR OLD."due_work" IS DISTINCT FROM NEW."due_work" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Cluster', NEW."id", NEW."id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_clusters_cluster_delete" AFTER DELETE ON "clusters" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Cluster', OLD."id", OLD."id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_nodes_cluster_insert" AFTER INSERT ON "nodes" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Cluster', NEW."cluster_id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_nodes_cluster_update" AFTER UPDATE ON "nodes" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."state" IS DISTINCT FROM NEW."state" OR OLD."version" IS DISTINCT FROM NEW."version" OR OLD."cpus" IS DISTINCT FROM NEW."cpus" OR OLD."memory_total" IS DISTINCT FROM NEW."memory_total" OR OLD."guests" IS DISTINCT FROM NEW."guests" OR OLD."last_error_code" IS DISTINCT FROM NEW."last_error_code" OR OLD."last_error_message" IS DISTINCT FROM NEW."last_error_message" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Cluster', NEW."cluster_id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_nodes_cluster_delete" AFTER DELETE ON "nodes" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Cluster', OLD."cluster_id", OLD."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_replication_policies_cluster_insert" AFTER INSERT ON "replication_policies" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Cluster', NEW."cluster_id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_replication_policies_cluster_update" AFTER UPDATE ON "replication_policies" WHEN OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."policy" IS DISTINCT FROM NEW."policy" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Cluster', NEW."cluster_id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_replication_policies_cluster_delete" AFTER DELETE ON "replication_policies" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Cluster', OLD."cluster_id", OLD."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_families_family_insert" AFTER INSERT ON "families" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Family', NEW."id", NULL, (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_families_family_update" AFTER UPDATE ON "families" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."spec" IS DISTINCT FROM NEW."spec" OR OLD."from_file" IS DISTINCT FROM NEW."from_file" OR OLD."dormant" IS DISTINCT FROM NEW."dormant" OR OLD."priority" IS DISTINCT FROM NEW."priority" OR OLD."warnings" IS DISTINCT FROM NEW."warnings" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Family', NEW."id", NULL, (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_families_family_delete" AFTER DELETE ON "families" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Family', OLD."id", NULL, (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_family_versions_family_insert" AFTER INSERT ON "family_versions" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Family', NEW."family_id", NULL, (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_family_versions_family_update" AFTER UPDATE ON "family_versions" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."family_id" IS DISTINCT FROM NEW."family_id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."builds" IS DISTINCT FROM NEW."builds" OR OLD."first_seen_at" IS DISTINCT FROM NEW."first_seen_at" OR OLD."ready_since" IS DISTINCT FROM NEW."ready_since" OR OLD."retired_at" IS DISTINCT FROM NEW."retired_at" OR OLD."kept_by_rules" IS DISTINCT FROM NEW."kept_by_rules" OR OLD."revoked_by_admin" IS DISTINCT FROM NEW."revoked_by_admin" OR OLD."revoked_from" IS DISTINCT FROM NEW."revoked_from" OR OLD."revokes_later" IS DISTINCT FROM NEW."revokes_later" OR OLD."revoked_reason" IS DISTINCT FROM NEW."revoked_reason" OR OLD."revoked_by" IS DISTINCT FROM NEW."revoked_by" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Family', NEW."family_id", NULL, (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_family_versions_family_delete" AFTER DELETE ON "family_versions" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Family', OLD."family_id", NULL, (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_family_channels_family_insert" AFTER INSERT ON "family_channels" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Family', NEW."family_id", NULL, (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_family_channels_family_update" AFTER UPDATE ON "family_channels" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."family_id" IS DISTINCT FROM NEW."family_id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."version_id" IS DISTINCT FROM NEW."version_id" OR OLD."moved_at" IS DISTINCT FROM NEW."moved_at" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Family', NEW."family_id", NULL, (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_family_channels_family_delete" AFTER DELETE ON "family_channels" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Family', OLD."family_id", NULL, (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_revoked_builds_revokedbuild_insert" AFTER INSERT ON "revoked_builds" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('RevokedBuild', NEW."build_id", NULL, (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_revoked_builds_revokedbuild_update" AFTER UPDATE ON "revoked_builds" WHEN OLD."build_id" IS DISTINCT FROM NEW."build_id" OR OLD."machine_id" IS DISTINCT FROM NEW."machine_id" OR OLD."revoked_from" IS DISTINCT FROM NEW."revoked_from" OR OLD."revokes_later" IS DISTINCT FROM NEW."revokes_later" OR OLD."unrevoked_at" IS DISTINCT FROM NEW."unrevoked_at" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('RevokedBuild', NEW."build_id", NULL, (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_revoked_builds_revokedbuild_delete" AFTER DELETE ON "revoked_builds" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('RevokedBuild', OLD."build_id", NULL, (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_clusters_placements_insert" AFTER INSERT ON "clusters" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Placements', NEW."id", NEW."id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_clusters_placements_update" AFTER UPDATE ON "clusters" WHEN OLD."quorate" IS DISTINCT FROM NEW."quorate" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."file_policy" IS DISTINCT FROM NEW."file_policy" OR OLD."namesakes" IS DISTINCT FROM NEW."namesakes" OR OLD."used_aliases" IS DISTINCT FROM NEW."used_aliases" OR OLD."removed" IS DISTINCT FROM NEW."removed" OR OLD."due_work" IS DISTINCT FROM NEW."due_work" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Placements', NEW."id", NEW."id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_clusters_placements_delete" AFTER DELETE ON "clusters" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Placements', OLD."id", OLD."id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_nodes_placements_insert" AFTER INSERT ON "nodes" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Placements', NEW."cluster_id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_nodes_placements_update" AFTER UPDATE ON "nodes" WHEN OLD."state" IS DISTINCT FROM NEW."state" OR OLD."last_error_code" IS DISTINCT FROM NEW."last_error_code" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Placements', NEW."cluster_id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_nodes_placements_delete" AFTER DELETE ON "nodes" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Placements', OLD."cluster_id", OLD."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_storages_placements_insert" AFTER INSERT ON "storages" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Placements', NEW."cluster_id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_storages_placements_update" AFTER UPDATE ON "storages" WHEN OLD."shared" IS DISTINCT FROM NEW."shared" OR OLD."content" IS DISTINCT FROM NEW."content" OR OLD."active" IS DISTINCT FROM NEW."active" OR OLD."enabled" IS DISTINCT FROM NEW."enabled" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Placements', NEW."cluster_id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_storages_placements_delete" AFTER DELETE ON "storages" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Placements', OLD."cluster_id", OLD."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_replication_policies_placements_insert" AFTER INSERT ON "replication_policies" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Placements', NEW."cluster_id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_replication_policies_placements_update" AFTER UPDATE ON "replication_policies" WHEN OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."policy" IS DISTINCT FROM NEW."policy" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Placements', NEW."cluster_id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_replication_policies_placements_delete" AFTER DELETE ON "replication_policies" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Placements', OLD."cluster_id", OLD."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_plan_blockers_placements_insert" AFTER INSERT ON "plan_blockers" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Placements', NEW."cluster_id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_plan_blockers_placements_update" AFTER UPDATE ON "plan_blockers" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."template_id" IS DISTINCT FROM NEW."template_id" OR OLD."subject" IS DISTINCT FROM NEW."subject" OR OLD."node" IS DISTINCT FROM NEW."node" OR OLD."link_to" IS DISTINCT FROM NEW."link_to" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."code" IS DISTINCT FROM NEW."code" OR OLD."message" IS DISTINCT FROM NEW."message" OR OLD."cause" IS DISTINCT FROM NEW."cause" OR OLD."basis" IS DISTINCT FROM NEW."basis" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Placements', NEW."cluster_id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_plan_blockers_placements_delete" AFTER DELETE ON "plan_blockers" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Placements', OLD."cluster_id", OLD."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_applied_tags_placements_insert" AFTER INSERT ON "applied_tags" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Placements', NEW."cluster_id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_applied_tags_placements_update" AFTER UPDATE ON "applied_tags" WHEN OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."vmid" IS DISTINCT FROM NEW."vmid" OR OLD."generation" IS DISTINCT FROM NEW."generation" OR OLD."wanted" IS DISTINCT FROM NEW."wanted" OR OLD."channels" IS DISTINCT FROM NEW."channels" OR OLD."failures" IS DISTINCT FROM NEW."failures" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."retry_at" IS DISTINCT FROM NEW."retry_at" OR OLD."family" IS DISTINCT FROM NEW."family" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Placements', NEW."cluster_id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_applied_tags_placements_delete" AFTER DELETE ON "applied_tags" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Placements', OLD."cluster_id", OLD."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_image_builds_placements_insert" AFTER INSERT ON "image_builds" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Placements', NEW."cluster_id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_image_builds_placements_update" AFTER UPDATE ON "image_builds" WHEN OLD."build_id" IS DISTINCT FROM NEW."build_id" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Placements', NEW."cluster_id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_image_builds_placements_delete" AFTER DELETE ON "image_builds" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Placements', OLD."cluster_id", OLD."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_link_states_placements_insert" AFTER INSERT ON "link_states" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Placements', NEW."from_id", NEW."from_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_link_states_placements_update" AFTER UPDATE ON "link_states" WHEN OLD."file_rules" IS DISTINCT FROM NEW."file_rules" OR OLD."paused_at" IS DISTINCT FROM NEW."paused_at" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Placements', NEW."from_id", NEW."from_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_link_states_placements_delete" AFTER DELETE ON "link_states" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Placements', OLD."from_id", OLD."from_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
COMMIT;
