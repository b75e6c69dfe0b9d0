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
    GENERATED ALWAYS AS (coalesce("assigned_name", "name")) VIRTUAL, "clone_storage_names" TEXT, "discovered_at" DATETIME, "identity" TEXT, "history" TEXT, "data_disks" INTEGER NOT NULL DEFAULT 1, "source_profile" TEXT, "previous_profile" TEXT, "may_be_newer" BOOLEAN NOT NULL DEFAULT false, "has_lost_marker" BOOLEAN NOT NULL DEFAULT false, "orphaned_at" DATETIME,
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
    "family" TEXT, "in_use_since" DATETIME,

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
INSERT INTO _prisma_migrations VALUES('31a168df-495c-4122-b5b9-bccf521ac0bf','7a4a2b113181614b9ba621057f0cb189588904794a377309928a76be39821eb6','2026-12-31 22:31:42','20261227000000_initial',NULL,NULL,'2026-12-31 22:31:42',1);
INSERT INTO _prisma_migrations VALUES('776d6ceb-e463-4225-9489-d1e9324d50f7','fee1516881a7e8c52f7f7c50dc6af558b23cd66cce2c15cff692d6bfe2531ed0','2026-12-31 22:31:43','20261227000001_after_0_3_0',NULL,NULL,'2026-12-31 22:31:43',1);
INSERT INTO _prisma_migrations VALUES('35afb892-20d6-4531-acc3-1e982743c3e6','25c9a6a1cc28e7e0cec670832ace1f17f7be6b8f57b6c44c6c2b8ae0e90c2848','2026-12-31 22:31:43','20261227000002_plan_blockers',NULL,NULL,'2026-12-31 22:31:43',1);
INSERT INTO _prisma_migrations VALUES('5d33e82f-b629-4953-9e69-434d5b81c73b','04d0b0e409aa70c61e8485badcbe9bf798dc71b181d07c4775f929c58900a7b4','2026-12-31 22:31:43','20261227000003_compared_settings',NULL,NULL,'2026-12-31 22:31:43',1);
INSERT INTO _prisma_migrations VALUES('b749a260-bc60-41f4-a0de-e680993eb5f4','79109aa10030fab24dd87359ffa552085cf4fc3d273906e6b2ce178a058cce3b','2026-12-31 22:31:43','20261227000004_facts',NULL,NULL,'2026-12-31 22:31:43',1);
INSERT INTO _prisma_migrations VALUES('5b85e826-408a-4477-9352-5850f09f5f21','933a129d70f56863436541b115e312c98f87174c5790af6d0c70464fef14de82','2026-12-31 22:31:43','20261227000005_revoked_builds',NULL,NULL,'2026-12-31 22:31:43',1);
INSERT INTO _prisma_migrations VALUES('0fd5defb-bacd-454a-a026-92fa610f3150','f763e1e225dfdfbd3218d99492f30e087f19f9ec50f9c9ca7e4285cbde76e958','2026-12-31 22:31:43','20261227000006_blocked_runs',NULL,NULL,'2026-12-31 22:31:43',1);
INSERT INTO _prisma_migrations VALUES('183dbef0-84c8-4825-ab5f-e0cbac2b3dc0','9242a80c847ca3da6d87821ddbb1f047f6cba4d21063fa0c4f67eed0195a5273','2026-12-31 22:31:43','20261227000006_class_keys',NULL,NULL,'2026-12-31 22:31:43',1);
INSERT INTO _prisma_migrations VALUES('c13738f0-096c-4e25-b54b-880c9284cc96','9b2e3182d49bda952712fc62f2a6609237bbbe7858c746c3975e5fae0b40277c','2026-12-31 22:31:43','20261227000006_cleared_problems',NULL,NULL,'2026-12-31 22:31:43',1);
INSERT INTO _prisma_migrations VALUES('3ea35b5b-6336-4bc6-a6d0-851595699e33','fc28099dcb5742c5d03a92e7a1403f3f328823689dd983ad856d829b5205f39b','2026-12-31 22:31:43','20261228000000_proxmox_name',NULL,NULL,'2026-12-31 22:31:43',1);
INSERT INTO _prisma_migrations VALUES('b0d88dd7-e33c-462b-9e5e-edf5a56072b8','c0b5288db51d0c154a042e0d275e20d1f9567f6a866d3109c604340ca7ef0748','2026-12-31 22:31:43','20261228000001_change_kinds',NULL,NULL,'2026-12-31 22:31:43',1);
INSERT INTO _prisma_migrations VALUES('a1091f1c-3e9c-4fbc-b3a2-795616fc4b3c','8c5d117fc6fdd2c4c51fef3f35a204a1910ec58fb915e6470b693927c42f49d0','2026-12-31 22:31:43','20261228000002_gotify',NULL,NULL,'2026-12-31 22:31:43',1);
INSERT INTO _prisma_migrations VALUES('e20495c4-0c27-476a-ac7d-d6b0aafd300f','3b2170b2641817abb6079b5a7f039a5dff7525eaf2015ac0066d2cfe64433642','2026-12-31 22:31:43','20261229000000_version_machines',NULL,NULL,'2026-12-31 22:31:43',1);
INSERT INTO _prisma_migrations VALUES('1246b0ca-f2b6-40ce-91d3-731193d09f6b','4279e921e0777b9d0354e1e70626af6b45c9898b63ba3a60e30f3b9e75ace5b5','2026-12-31 22:31:43','20261229000005_restored',NULL,NULL,'2026-12-31 22:31:43',1);
INSERT INTO _prisma_migrations VALUES('3d47fe23-4ae8-40fb-a3d7-1e86e657960e','196b430fd7ebeaf6236696414c924e532c125e97ceda9a6d5a10215c401280f7','2026-12-31 22:31:43','20261229070201_scan_interval',NULL,NULL,'2026-12-31 22:31:43',1);
INSERT INTO _prisma_migrations VALUES('d09191a6-5487-4aa9-a578-b7bebfac7a82','1fe6c1178bf5923f8335a9574bcae0e5c1ab49d670cf96ee72c6576f3117486a','2026-12-31 22:31:43','20261229071002_stage_failures',NULL,NULL,'2026-12-31 22:31:43',1);
INSERT INTO _prisma_migrations VALUES('c0d038ec-8e70-493f-9965-cb5cb9047f2b','23258edeaf7b5110ba877479b7ea1525f2bbe8ab87db9f8a831167db59067162','2026-12-31 22:31:43','20261229104313_clone_storages',NULL,NULL,'2026-12-31 22:31:43',1);
INSERT INTO _prisma_migrations VALUES('749df425-8dba-44e4-b9dc-30b84e6bd206','d9852d0c19a370603f1a07f9ccebcd1032f3ca60525d481074de968dd5ca0551','2026-12-31 22:31:43','20261229104427_removed_clusters',NULL,NULL,'2026-12-31 22:31:43',1);
INSERT INTO _prisma_migrations VALUES('30ba9d86-e93e-4a19-b07c-40918a0feaa5','2e681d222a54836be44eb5e250182db77d514587aa9521a7280d8236722ec1b7','2026-12-31 22:31:43','20261229104500_merge_same_names',NULL,NULL,'2026-12-31 22:31:43',1);
INSERT INTO _prisma_migrations VALUES('de47c4f3-8fd7-4578-b736-689475583e67','0f26795a99a81d7554620621dfe951cd08a5ffa90dcc5f3d0ba3140a790583d2','2026-12-31 22:31:43','20261230012335_step_waiting_for',NULL,NULL,'2026-12-31 22:31:43',1);
INSERT INTO _prisma_migrations VALUES('35c71a26-6500-4dae-8f11-3536c97553cf','7fadf445e02d92a3c8730f61e42ea0dda123bfbf874d5269ed5b6be6c388adde','2026-12-31 22:31:43','20261230051023_cluster_due_work',NULL,NULL,'2026-12-31 22:31:43',1);
INSERT INTO _prisma_migrations VALUES('364117db-b617-488d-b63a-71a2a7398ce7','4b623f82d4bcf20cb914ad424e6b984a7287e21a911bab0ba3b40c00fa0277b8','2026-12-31 22:31:43','20261231050835_run_advanced_at',NULL,NULL,'2026-12-31 22:31:43',1);
INSERT INTO _prisma_migrations VALUES('5ad6d110-2ec5-47c1-bf2f-54e4f44d2afc','9d0726325bdb9f236c93824b579f1fefa7766ea4c7f6fb236f11b8e680c68d59','2026-12-31 22:31:43','20261231052630_run_triggers',NULL,NULL,'2026-12-31 22:31:43',1);
INSERT INTO _prisma_migrations VALUES('c03f508c-b00b-4b2c-b0e5-17a0a49083fa','fb66efa49c2ef70dd0e596961cef8e5756aeaa8e02e328b6c43b7a9fd04977eb','2026-12-31 22:31:43','20261231055251_template_discovered_at',NULL,NULL,'2026-12-31 22:31:43',1);
INSERT INTO _prisma_migrations VALUES('f1517e73-5041-4219-8ee2-fddb17720fcf','b6bdb73ecef71c8ca492172109956526473d892c1e0f8c9a4eafb7dcb90eae50','2026-12-31 22:31:43','20261231061852_restore_logged',NULL,NULL,'2026-12-31 22:31:43',1);
INSERT INTO _prisma_migrations VALUES('6b880293-4c9a-45f5-bdf0-da011a445b45','c3a547dd5b92843ab05ba01ecae3ac3a01395bf012e493e93d1b2de4a75779fd','2026-12-31 22:31:43','20261231184755_template_profiles',NULL,NULL,'2026-12-31 22:31:43',1);
INSERT INTO _prisma_migrations VALUES('13c8d4ee-8e7e-4a0c-96f9-359d03e2dbf5','f353dd58bf61433d272587a16b288930fb113ac4fa7ed72a406f5c0143c52b07','2026-12-31 22:31:43','20261231185205_lost_markers',NULL,NULL,'2026-12-31 22:31:43',1);
INSERT INTO _prisma_migrations VALUES('c1457d9b-6c29-44ac-9946-328f9c9cd7f4','0983c8c2474f18152b093842104ef9aef25f03fb78861c9e681da2249a64a385','2026-12-31 22:31:43','20261231191652_empty_templates',NULL,NULL,'2026-12-31 22:31:43',1);
INSERT INTO _prisma_migrations VALUES('01328ac0-4a12-41d4-a7f4-eda311121a10','d3f38578c98821f8eece42a4c40c69969ebab7533dfbf968d6a6ec5095f138dd','2026-12-31 22:31:43','20261231193000_orphaned_at',NULL,NULL,'2026-12-31 22:31:43',1);
INSERT INTO _prisma_migrations VALUES('75481169-f1e9-4026-a1e0-d3f43c4f2025','3574d09f9fee0be938dcae8b1ade06e2b712aa005421b54aa4371f19e549b29e','2026-12-31 22:31:43','20261231201000_in_use_since',NULL,NULL,'2026-12-31 22:31:43',1);
INSERT INTO _prisma_migrations VALUES('d0fa68c3-da5d-4a63-a64e-3c844294cbc0','f454654f70685b2774e98063873fd9739160a728751d630d301c1e295d1dd507','2026-12-31 22:31:43','20261231220000_state_names',NULL,NULL,'2026-12-31 22:31:43',1);
INSERT INTO api_tokens VALUES(1,'ci','OPERATOR','["lab"]','45bc7492d5a816b2b1f2447c3e0b828e76972a99dbed6c45fba0273f573ec800','2026-12-31T22:40:27.531+00:00','2027-01-01T22:40:27.531+00:00',NULL,NULL,NULL);
INSERT INTO audit_events VALUES(1,'2026-12-31T22:31:42.531+00:00','command line',NULL,'ADMIN',NULL,'createWebhook','{"secret":"***","url":"http://127.0.0.1:37373/***"}',NULL,0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(2,'2026-12-31T22:32:12.531+00:00','command line',NULL,'ADMIN',NULL,'buildFamily','{"family":"debian"}','family debian',0,'DONE',NULL,3,1);
INSERT INTO audit_events VALUES(3,'2026-12-31T22:34:27.531+00:00','command line',NULL,'ADMIN',NULL,'replicate','{"dryRun":false,"retry":false}',NULL,0,'DONE',NULL,5,1);
INSERT INTO audit_events VALUES(4,'2026-12-31T22:34:42.531+00:00','command line',NULL,'ADMIN',NULL,'promoteVersion','{"channel":"stable","family":"debian","version":"20261231.1"}','family debian, channel stable, version 20261231.1',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(5,'2026-12-31T22:34:57.531+00:00','command line',NULL,'ADMIN',NULL,'buildFamily','{"family":"debian"}','family debian',0,'DONE',NULL,9,1);
INSERT INTO audit_events VALUES(6,'2026-12-31T22:37:12.531+00:00','command line',NULL,'ADMIN',NULL,'replicate','{"dryRun":false,"retry":false}',NULL,0,'DONE',NULL,11,1);
INSERT INTO audit_events VALUES(7,'2026-12-31T22:37:27.531+00:00','command line',NULL,'ADMIN',NULL,'promoteVersion','{"channel":"stable","family":"debian","version":"20261231.2"}','family debian, channel stable, version 20261231.2',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(8,'2026-12-31T22:37:42.531+00:00','command line',NULL,'ADMIN',NULL,'buildFamily','{"family":"debian"}','family debian',0,'DONE',NULL,15,1);
INSERT INTO audit_events VALUES(9,'2026-12-31T22:39:57.531+00:00','command line',NULL,'ADMIN',NULL,'replicate','{"dryRun":false,"retry":false}',NULL,0,'DONE',NULL,17,1);
INSERT INTO audit_events VALUES(10,'2026-12-31T22:40:12.531+00:00','command line',NULL,'ADMIN',NULL,'revokeVersion','{"family":"debian","reason":"Vulnerable","version":"20261231.3"}','family debian, version 20261231.3',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(11,'2026-12-31T22:40:27.531+00:00','command line',NULL,'ADMIN',NULL,'createToken','{"clusterIds":["lab"],"expiresAt":"2027-01-01T22:40:27.531Z","name":"ci","role":"OPERATOR"}','ci',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(12,'2026-12-31T22:40:27.531+00:00','command line',NULL,'ADMIN',NULL,'setReplicationPolicy','{"clusterId":"lab","dryRun":false,"policy":{"reservePercent":5}}','cluster lab',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(13,'2026-12-31T22:40:27.531+00:00','command line',NULL,'ADMIN',NULL,'createClass','{"clusterId":"lab","dryRun":false,"name":"Linux","roster":"Ada\nBen","source":"debian@stable"}','Linux, cluster lab',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(14,'2026-12-31T22:40:27.531+00:00','command line',NULL,'ADMIN',NULL,'deployClass','{"dryRun":false,"id":"1","idempotencyKey":"deployment"}','class 1',0,'DONE',NULL,20,1);
INSERT INTO audit_events VALUES(15,'2026-12-31T22:40:42.531+00:00','command line',NULL,'ADMIN',NULL,'acknowledgeProblem','{"key":"lab/removals/IN_GRACE_PERIOD/90014"}','problem lab/removals/IN_GRACE_PERIOD/90014',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(16,'2026-12-31T22:40:42.531+00:00','command line',NULL,'ADMIN',NULL,'buildFamily','{"family":"debian"}','family debian',0,'DONE',NULL,21,1);
INSERT INTO image_builds VALUES(1,'98sdq0jd6lph8tcdpsf7','debian','20261231.1','lab',3,'SUCCEEDED','debian-13','http://127.0.0.1:41491/trixie/20261101-2537/debian-13-genericcloud-amd64-20261101-2537.qcow2','sha512:829fa48e22c2c70cc3a23b3768e97962060ab8c96670687825f442f92b6b99dfa11cc892d3984acc7fe6c7ec1444738d77b33e8a28949a4a419fd7322a731585','20261101-2537','2026-11-01T00:00:00.000+00:00','CHECKSUM',NULL,NULL,'0ffd3748a0e11a67','PASSED','c37527274f7535db','{"imageFile":"template-hub-debian-d7322a731585.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}','{"vm":{"vmid":90002,"identity":"8be06e0ec2e236fc","volume":"data:90002/vm-90002-disk-0.qcow2"},"clone":{"vmid":90003,"identity":"b5154c26cf40f2bd","startedAt":1798756339372},"hasPassedTest":true}',NULL,NULL,'2026-12-31T22:32:12.531+00:00','2026-12-31T22:33:21.307+00:00');
INSERT INTO image_builds VALUES(2,'c1eneojmyq8zjbtmshzy','debian','20261231.2','lab',9,'SUCCEEDED','debian-13','http://127.0.0.1:41491/trixie/20261102-2537/debian-13-genericcloud-amd64-20261102-2537.qcow2','sha512:94377b774af3c6d4b7a88698004ebf32479e9c53e633418c07726dcdee6cac30e5bb6fbd793f4debf19fa820940693e51a5bace6f085afd85ee5a5c621980e12','20261102-2537','2026-11-02T00:00:00.000+00:00','CHECKSUM',NULL,NULL,'0ffd3748a0e11a67','PASSED','8dc999681a71de7b','{"imageFile":"template-hub-debian-a5c621980e12.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}','{"vm":{"vmid":90008,"identity":"b742a012d9682564","volume":"data:90008/vm-90008-disk-0.qcow2"},"clone":{"vmid":90009,"identity":"07bcb14ec2dfb334","startedAt":1798756505631},"hasPassedTest":true}',NULL,NULL,'2026-12-31T22:34:57.531+00:00','2026-12-31T22:36:07.507+00:00');
INSERT INTO image_builds VALUES(3,'qm60a32qaazo3ao2ob8x','debian','20261231.3','lab',15,'SUCCEEDED','debian-13','http://127.0.0.1:41491/trixie/20261103-2537/debian-13-genericcloud-amd64-20261103-2537.qcow2','sha512:dfecb06ad1968aaf957a17894a9993a5c63e2df7f80859bc8597745b65d227d5b04f1d8993d00bb2e7e8dd6a813496b87806de525b5c8e2098794eb9a27489e4','20261103-2537','2026-11-03T00:00:00.000+00:00','CHECKSUM',NULL,NULL,'0ffd3748a0e11a67','PASSED','8afa8f125ede7bfc','{"imageFile":"template-hub-debian-4eb9a27489e4.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}','{"vm":{"vmid":90014,"identity":"e5f209cb6222cb9e","volume":"data:90014/vm-90014-disk-0.qcow2"},"clone":{"vmid":90015,"identity":"66680ae2c8d7a6fb","startedAt":1798756670641},"hasPassedTest":true}',NULL,NULL,'2026-12-31T22:37:42.531+00:00','2026-12-31T22:38:52.545+00:00');
INSERT INTO image_builds VALUES(4,'394aliso0adjmiolree5','debian','20261231.4','lab',21,'SUCCEEDED','debian-13','http://127.0.0.1:41491/trixie/20261104-2537/debian-13-genericcloud-amd64-20261104-2537.qcow2','sha512:6c07622d66054ea1e9a11e887610a145deff790f7f19146c1bbf33979c585be5dd63aa2bb317566029740ba7254ee9a6bfdb08e5c30fb8a1edca3b7a562f399e','20261104-2537','2026-11-04T00:00:00.000+00:00','CHECKSUM',NULL,NULL,'0ffd3748a0e11a67','PASSED','9e824864a6943bc2','{"imageFile":"template-hub-debian-3b7a562f399e.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}','{"vm":{"vmid":90019,"identity":"35b3a66cec2f6eaf","volume":"data:90019/vm-90019-disk-0.qcow2"},"clone":{"vmid":90020,"identity":"2240f56eb49929ba","startedAt":1798756850870},"hasPassedTest":true}',NULL,NULL,'2026-12-31T22:40:42.531+00:00','2026-12-31T22:41:52.700+00:00');
INSERT INTO classes VALUES(1,'Linux',NULL,NULL,NULL,NULL,NULL,NULL,0,'lab',90008,'debian-20261231.2','8dc999681a71de7b',NULL,NULL,'',10000,10099,'<class>-<student>','','{"students":2,"teacherMachine":true,"start":false,"allowFullClones":false,"teacherOnly":false}','READY',1,0,'2026-12-31T22:32:51.183+00:00','2026-12-31T22:32:53.815+00:00','9yvo0mg93rj0r54awi9n');
INSERT INTO class_machines VALUES(1,1,'lab','STUDENT','PRESENT',1,10003,'lab1','Linux-Ada','Ada',NULL,10000,1,1,NULL,10003,NULL,NULL,'2026-12-31T22:32:51.189+00:00',NULL,'2026-12-31T22:40:30.530+00:00');
INSERT INTO class_machines VALUES(2,1,'lab','STUDENT','PRESENT',2,10004,'lab2','Linux-Ben','Ben',NULL,10001,1,1,NULL,10004,NULL,NULL,'2026-12-31T22:32:51.189+00:00',NULL,'2026-12-31T22:40:30.080+00:00');
INSERT INTO class_machines VALUES(3,1,'lab','TEACHER','PRESENT',NULL,10002,'lab1','Linux-teacher',NULL,NULL,NULL,1,1,NULL,NULL,NULL,NULL,'2026-12-31T22:32:51.858+00:00',NULL,'2026-12-31T22:40:31.973+00:00');
INSERT INTO clusters VALUES('lab','lab','127.0.1.1',8006,1,'lab','9.2.11',1,NULL,NULL,NULL,'{}','[]','{"10000":10001,"90000":90021}',0,NULL,NULL,'ONLINE','2026-12-31T22:31:42.531+00:00','2026-12-31T22:41:52.700+00:00','2026-12-31T22:41:52.700+00:00',NULL,NULL,NULL,'{"lab1":{"seenAt":"2026-12-31T22:41:52.700Z","used":2863311530},"lab2":{"seenAt":"2026-12-31T22:41:52.700Z","used":2863311530},"lab1/data":{"seenAt":"2026-12-31T22:41:52.700Z","total":1099511627776,"available":1097154428928},"lab1/local":{"seenAt":"2026-12-31T22:41:52.700Z","total":107374182400,"available":107374182400},"lab2/data":{"seenAt":"2026-12-31T22:41:52.700Z","total":1099511627776,"available":1098228170752},"lab2/local":{"seenAt":"2026-12-31T22:41:52.700Z","total":107374182400,"available":107374182400}}','2026-12-31T22:31:44.357+00:00','2026-12-31T22:32:59.745+00:00',NULL,NULL,NULL,NULL,'[]','["debian-latest","debian-stable"]',300,0,'{"newWork":"IMMINENT","dueWork":[{"vmid":90019,"node":"lab2","startsAt":1798756912700},{"vmid":90019,"linkTo":"edge","startsAt":1798756912700}]}');
INSERT INTO clusters VALUES('edge','edge','127.0.2.1',8006,1,'edge','9.2.11',1,NULL,NULL,NULL,'{}','[]','{"90000":90016}',0,NULL,NULL,'ONLINE','2026-12-31T22:31:42.531+00:00','2026-12-31T22:40:27.531+00:00','2026-12-31T22:40:27.531+00:00',NULL,NULL,NULL,'{"edge1":{"seenAt":"2026-12-31T22:40:27.531Z","used":2863311530},"edge1/data":{"seenAt":"2026-12-31T22:40:27.531Z","total":1099511627776,"available":1098169450496},"edge1/local":{"seenAt":"2026-12-31T22:40:27.531Z","total":107374182400,"available":107374182400}}','2026-12-31T22:31:44.357+00:00','2026-12-31T22:32:59.732+00:00',NULL,NULL,NULL,NULL,'[]','["debian-latest","debian-stable"]',300,0,'{"newWork":"IMMINENT","dueWork":[]}');
INSERT INTO nodes VALUES(1,'edge','edge1','ONLINE','9.2.11',8,34359738368,5,NULL,NULL);
INSERT INTO nodes VALUES(2,'lab','lab1','ONLINE','9.2.11',8,34359738368,11,NULL,NULL);
INSERT INTO nodes VALUES(3,'lab','lab2','ONLINE','9.2.11',8,34359738368,7,NULL,NULL);
INSERT INTO storages VALUES(1,'edge','edge1','data','dir',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(2,'edge','edge1','local','dir',0,'import,iso,vztmpl',1,1);
INSERT INTO storages VALUES(3,'lab','lab1','data','dir',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(4,'lab','lab1','local','dir',0,'import,iso,vztmpl',1,1);
INSERT INTO storages VALUES(5,'lab','lab2','data','dir',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(6,'lab','lab2','local','dir',0,'import,iso,vztmpl',1,1);
INSERT INTO link_states VALUES('lab','edge','{"paused":false,"templates":{"include":{"names":["debian*"],"tags":[],"pools":[],"vmids":[]},"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"storage":{},"bridge":{},"concurrency":2,"quietHours":[],"timezone":"UTC","outdated":"replace"}',NULL,NULL,NULL);
INSERT INTO families VALUES(1,'alpine','{"name":"alpine","originals":{"names":["alpine-*"],"tags":[],"pools":[],"vmids":[]},"version":{"from":"NAME","pattern":"alpine-(?<version>.+)","order":"NUMBER"},"latestAfterMinutes":0,"channels":"none","keep":{},"aliases":{},"removeOriginals":false,"graceDays":30}',1,0,0,'[]','2026-12-31T22:31:44.757+00:00','2026-12-31T22:31:44.757+00:00');
INSERT INTO families VALUES(2,'debian','{"name":"debian","source":{"cluster":"lab","image":"debian-13","mirror":"http://127.0.0.1:41491","diskGiB":4,"options":{"ciuser":"admin"},"packages":[],"bootTest":true,"timeoutMinutes":20},"latestAfterMinutes":0,"channels":"none","keep":{"versions":5},"aliases":{"latest":"debian-latest","stable":"debian-stable"},"removeOriginals":true,"graceDays":30}',0,0,1000000,'[]','2026-12-31T22:32:00.266+00:00','2026-12-31T22:32:00.266+00:00');
INSERT INTO family_versions VALUES(1,1,'3','{"accepted":["878ba5caa05543c8"],"excluded":[]}','2026-12-31T22:31:42.531+00:00','2026-12-31T22:32:02.385+00:00',NULL,NULL,0,NULL,0,NULL,NULL);
INSERT INTO family_versions VALUES(2,2,'20261231.1','{"accepted":["c37527274f7535db"],"excluded":[],"machines":{"c37527274f7535db":"4f8f60b8745d8c4a"}}','2026-12-31T22:33:21.307+00:00','2026-12-31T22:34:12.959+00:00',NULL,'926df94610f518f6',0,NULL,0,NULL,NULL);
INSERT INTO family_versions VALUES(3,2,'20261231.2','{"accepted":["8dc999681a71de7b"],"excluded":[],"machines":{"8dc999681a71de7b":"d7a45182a974ed43"}}','2026-12-31T22:36:07.507+00:00','2026-12-31T22:36:59.285+00:00',NULL,'926df94610f518f6',0,NULL,0,NULL,NULL);
INSERT INTO family_versions VALUES(4,2,'20261231.3','{"accepted":["8afa8f125ede7bfc"],"excluded":[],"machines":{"8afa8f125ede7bfc":"b60e45a51cce043c"}}','2026-12-31T22:38:52.545+00:00','2026-12-31T22:39:46.887+00:00','2026-12-31T22:40:12.531+00:00','926df94610f518f6',1,'2026-12-31T22:40:12.531+00:00',0,'Vulnerable','command line');
INSERT INTO family_versions VALUES(5,2,'20261231.4','{"accepted":["9e824864a6943bc2"],"excluded":[],"machines":{"9e824864a6943bc2":"0603a929abd09047"}}','2026-12-31T22:41:52.700+00:00',NULL,NULL,'926df94610f518f6',0,NULL,0,NULL,NULL);
INSERT INTO family_channels VALUES(1,1,'latest',1,'2026-12-31T22:32:02.385+00:00');
INSERT INTO family_channels VALUES(2,2,'latest',3,'2026-12-31T22:40:12.531+00:00');
INSERT INTO family_channels VALUES(3,2,'stable',3,'2026-12-31T22:37:27.531+00:00');
INSERT INTO channel_moves VALUES(1,1,'latest','2026-12-31T22:32:02.385+00:00',NULL,NULL,NULL,'3',NULL,NULL);
INSERT INTO channel_moves VALUES(2,2,'latest','2026-12-31T22:34:12.959+00:00',NULL,NULL,NULL,'20261231.1',NULL,NULL);
INSERT INTO channel_moves VALUES(3,2,'stable','2026-12-31T22:34:42.531+00:00','command line',NULL,NULL,'20261231.1',NULL,'0');
INSERT INTO channel_moves VALUES(4,2,'latest','2026-12-31T22:36:59.285+00:00',NULL,'20261231.1',NULL,'20261231.2',NULL,NULL);
INSERT INTO channel_moves VALUES(5,2,'stable','2026-12-31T22:37:27.531+00:00','command line','20261231.1','{"accepted":["c37527274f7535db"],"excluded":[],"machines":{"c37527274f7535db":"4f8f60b8745d8c4a"}}','20261231.2',NULL,'0');
INSERT INTO channel_moves VALUES(6,2,'latest','2026-12-31T22:39:46.887+00:00',NULL,'20261231.2',NULL,'20261231.3',NULL,NULL);
INSERT INTO channel_moves VALUES(7,2,'latest','2026-12-31T22:40:12.531+00:00',NULL,'20261231.3',NULL,'20261231.2',NULL,NULL);
INSERT INTO problem_records VALUES('lab/removals/IN_GRACE_PERIOD/90014','lab','2026-12-31T22:40:12.531+00:00','INFO','lab1','{"kind":"PENDING","code":"IN_GRACE_PERIOD","subject":"removals","vmid":90014,"title":"Removal pending","message":"revoked-90014-debian-20261231.3 (90014) on lab1 has not been removed yet: Original template 90014 will be removed on 2027-01-30 because family debian has retired version 20261231.3. To keep the template, point a channel to 20261231.3, after undoing any revocation.","commands":[]}',0,NULL,1,NULL,0);
INSERT INTO problem_records VALUES('lab/replicas/REPLICA_WAITING/90019','lab','2026-12-31T22:41:52.700+00:00','INFO','lab2','{"kind":"PENDING","code":"REPLICA_WAITING","subject":"replicas","vmid":90019,"title":"Copy planned","message":"debian-20261231.4 (90019): The copy starts by itself at about 2026-12-31 22:41 UTC, or after the run ahead of it.","commands":[]}',0,NULL,0,NULL,0);
INSERT INTO pending_removals VALUES('lab',90014,'revoked-90014-debian-20261231.3','lab1','RETIRED_ORIGINAL','["RETIRED_ORIGINAL",17,"8afa8f125ede7bfc","0",[4,"2026-12-31T22:40:12.531Z","926df94610f518f6"]]',NULL,1,0,'IN_GRACE_PERIOD','Original template 90014 will be removed on 2027-01-30 because family debian has retired version 20261231.3. To keep the template, point a channel to 20261231.3, after undoing any revocation.');
INSERT INTO recovery_states VALUES('edge','0','[]');
INSERT INTO recovery_states VALUES('lab','0','[]');
INSERT INTO replication_runs VALUES(1,'REPLICATION','lab','BOOT','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,2,2,0,2147483648,2147483648,0,NULL,'2026-12-31T22:31:57.502+00:00',NULL,NULL,NULL,'2026-12-31T22:31:42.531+00:00','2026-12-31T22:31:42.531+00:00','2026-12-31T22:32:02.385+00:00','2026-12-31T22:31:59.021+00:00','2026-12-31T22:32:02.385+00:00',NULL);
INSERT INTO replication_runs VALUES(2,'REPLICATION','edge','BOOT','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:31:42.531+00:00','2026-12-31T22:31:42.531+00:00','2026-12-31T22:31:42.531+00:00','2026-12-31T22:31:53.504+00:00','2026-12-31T22:31:42.531+00:00',NULL);
INSERT INTO replication_runs VALUES(3,'BUILD','lab','COMMAND','FINISHED','SUCCEEDED','{"sourceHash":"6e724a66d3b170b6","force":false,"retry":false,"isAdmin":true}',NULL,'debian',NULL,1,1,0,0,0,0,NULL,'2026-12-31T22:32:16.990+00:00',NULL,NULL,NULL,'2026-12-31T22:32:12.531+00:00','2026-12-31T22:32:12.531+00:00','2026-12-31T22:33:21.307+00:00','2026-12-31T22:32:04.278+00:00','2026-12-31T22:33:21.307+00:00',NULL);
INSERT INTO replication_runs VALUES(4,'REPLICATION','lab','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,2,2,0,8589934592,8589934592,0,NULL,'2026-12-31T22:34:07.502+00:00',NULL,NULL,NULL,'2026-12-31T22:33:21.307+00:00','2026-12-31T22:33:21.307+00:00','2026-12-31T22:34:12.959+00:00','2026-12-31T22:32:10.184+00:00','2026-12-31T22:34:12.959+00:00',NULL);
INSERT INTO replication_runs VALUES(5,'REPLICATION','lab','COMMAND','FINISHED','SUCCEEDED','{"asked":true,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:34:27.531+00:00','2026-12-31T22:34:27.531+00:00','2026-12-31T22:34:27.531+00:00','2026-12-31T22:32:12.502+00:00','2026-12-31T22:34:27.531+00:00',NULL);
INSERT INTO replication_runs VALUES(6,'REPLICATION','edge','COMMAND','FINISHED','SUCCEEDED','{"asked":true,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:34:27.531+00:00','2026-12-31T22:34:27.531+00:00','2026-12-31T22:34:27.531+00:00','2026-12-31T22:32:11.958+00:00','2026-12-31T22:34:27.531+00:00',NULL);
INSERT INTO replication_runs VALUES(7,'REPLICATION','lab','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,2,2,0,8589934592,8589934592,0,NULL,'2026-12-31T22:34:42.807+00:00',NULL,NULL,NULL,'2026-12-31T22:34:42.531+00:00','2026-12-31T22:34:42.531+00:00','2026-12-31T22:34:44.987+00:00','2026-12-31T22:32:18.712+00:00','2026-12-31T22:34:44.987+00:00',NULL);
INSERT INTO replication_runs VALUES(8,'REPLICATION','edge','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,1,1,0,4294967296,4294967296,0,NULL,'2026-12-31T22:34:42.820+00:00',NULL,NULL,NULL,'2026-12-31T22:34:42.531+00:00','2026-12-31T22:34:42.531+00:00','2026-12-31T22:34:44.971+00:00','2026-12-31T22:32:17.590+00:00','2026-12-31T22:34:44.971+00:00',NULL);
INSERT INTO replication_runs VALUES(9,'BUILD','lab','COMMAND','FINISHED','SUCCEEDED','{"sourceHash":"6e724a66d3b170b6","force":false,"retry":false,"isAdmin":true}',NULL,'debian',NULL,1,1,0,0,0,0,NULL,'2026-12-31T22:35:03.246+00:00',NULL,NULL,NULL,'2026-12-31T22:34:57.531+00:00','2026-12-31T22:34:57.531+00:00','2026-12-31T22:36:07.507+00:00','2026-12-31T22:32:23.286+00:00','2026-12-31T22:36:07.507+00:00',NULL);
INSERT INTO replication_runs VALUES(10,'REPLICATION','lab','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,2,2,0,8589934592,8589934592,0,NULL,'2026-12-31T22:36:53.959+00:00',NULL,NULL,NULL,'2026-12-31T22:36:07.507+00:00','2026-12-31T22:36:07.507+00:00','2026-12-31T22:36:59.285+00:00','2026-12-31T22:32:29.259+00:00','2026-12-31T22:36:59.285+00:00',NULL);
INSERT INTO replication_runs VALUES(11,'REPLICATION','lab','COMMAND','FINISHED','SUCCEEDED','{"asked":true,"retry":false}',NULL,NULL,NULL,1,1,0,0,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:37:12.531+00:00','2026-12-31T22:37:12.531+00:00','2026-12-31T22:37:12.800+00:00','2026-12-31T22:32:33.824+00:00','2026-12-31T22:37:12.800+00:00',NULL);
INSERT INTO replication_runs VALUES(12,'REPLICATION','edge','COMMAND','FINISHED','SUCCEEDED','{"asked":true,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:37:12.531+00:00','2026-12-31T22:37:12.531+00:00','2026-12-31T22:37:12.531+00:00','2026-12-31T22:32:32.826+00:00','2026-12-31T22:37:12.531+00:00',NULL);
INSERT INTO replication_runs VALUES(13,'REPLICATION','lab','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,2,2,0,8589934592,8589934592,0,NULL,'2026-12-31T22:37:27.789+00:00',NULL,NULL,NULL,'2026-12-31T22:37:27.531+00:00','2026-12-31T22:37:27.531+00:00','2026-12-31T22:37:29.824+00:00','2026-12-31T22:32:37.157+00:00','2026-12-31T22:37:29.824+00:00',NULL);
INSERT INTO replication_runs VALUES(14,'REPLICATION','edge','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,1,1,0,4294967296,4294967296,0,NULL,'2026-12-31T22:37:28.798+00:00',NULL,NULL,NULL,'2026-12-31T22:37:27.531+00:00','2026-12-31T22:37:27.531+00:00','2026-12-31T22:37:29.950+00:00','2026-12-31T22:32:37.651+00:00','2026-12-31T22:37:29.950+00:00',NULL);
INSERT INTO replication_runs VALUES(15,'BUILD','lab','COMMAND','FINISHED','SUCCEEDED','{"sourceHash":"6e724a66d3b170b6","force":false,"retry":false,"isAdmin":true}',NULL,'debian',NULL,1,1,0,0,0,0,NULL,'2026-12-31T22:37:48.139+00:00',NULL,NULL,NULL,'2026-12-31T22:37:42.531+00:00','2026-12-31T22:37:42.531+00:00','2026-12-31T22:38:52.545+00:00','2026-12-31T22:32:40.451+00:00','2026-12-31T22:38:52.545+00:00',NULL);
INSERT INTO replication_runs VALUES(16,'REPLICATION','lab','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,2,2,0,8589934592,8589934592,0,NULL,'2026-12-31T22:39:42.063+00:00',NULL,NULL,NULL,'2026-12-31T22:38:52.545+00:00','2026-12-31T22:38:52.545+00:00','2026-12-31T22:39:46.887+00:00','2026-12-31T22:32:43.678+00:00','2026-12-31T22:39:46.887+00:00',NULL);
INSERT INTO replication_runs VALUES(17,'REPLICATION','lab','COMMAND','FINISHED','SUCCEEDED','{"asked":true,"retry":false}',NULL,NULL,NULL,1,1,0,0,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:39:57.531+00:00','2026-12-31T22:39:57.531+00:00','2026-12-31T22:39:57.799+00:00','2026-12-31T22:32:46.462+00:00','2026-12-31T22:39:57.799+00:00',NULL);
INSERT INTO replication_runs VALUES(18,'REPLICATION','edge','COMMAND','FINISHED','SUCCEEDED','{"asked":true,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:39:57.531+00:00','2026-12-31T22:39:57.531+00:00','2026-12-31T22:39:57.531+00:00','2026-12-31T22:32:45.480+00:00','2026-12-31T22:39:57.531+00:00',NULL);
INSERT INTO replication_runs VALUES(19,'REPLICATION','lab','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,2,2,0,4294967296,4294967296,0,NULL,'2026-12-31T22:40:13.851+00:00',NULL,NULL,NULL,'2026-12-31T22:40:12.531+00:00','2026-12-31T22:40:12.531+00:00','2026-12-31T22:40:15.068+00:00','2026-12-31T22:32:49.751+00:00','2026-12-31T22:40:15.068+00:00',NULL);
INSERT INTO replication_runs VALUES(20,'CLASS_DEPLOY','lab','COMMAND','FINISHED','SUCCEEDED','{"students":2,"allowFullClones":false,"teacherMachine":true,"teacherOnly":false,"idempotencyKey":"5e7a6e5cfc00744abe677e906caaa7d4f9cc91b756816201d3f1af0e3165db57","token":"g4svijb4n5111lm8dhpc"}',1,NULL,NULL,5,5,0,12884901888,12884901888,0,NULL,'2026-12-31T22:40:30.189+00:00',NULL,NULL,NULL,'2026-12-31T22:40:27.531+00:00','2026-12-31T22:40:27.531+00:00','2026-12-31T22:40:31.973+00:00','2026-12-31T22:32:53.777+00:00','2026-12-31T22:40:31.973+00:00',NULL);
INSERT INTO replication_runs VALUES(21,'BUILD','lab','COMMAND','FINISHED','SUCCEEDED','{"sourceHash":"6e724a66d3b170b6","force":false,"retry":false,"isAdmin":true}',NULL,'debian',NULL,1,1,0,0,0,0,NULL,'2026-12-31T22:40:48.379+00:00',NULL,NULL,NULL,'2026-12-31T22:40:42.531+00:00','2026-12-31T22:40:42.531+00:00','2026-12-31T22:41:52.700+00:00','2026-12-31T22:32:58.439+00:00','2026-12-31T22:41:52.700+00:00',NULL);
INSERT INTO replication_runs VALUES(22,'REPLICATION','lab','CHANGE','RUNNING',NULL,'{"asked":false,"retry":false}',NULL,NULL,NULL,2,0,0,8589934592,2147483648,0,NULL,'2026-12-31T22:41:52.980+00:00',NULL,NULL,NULL,'2026-12-31T22:41:52.700+00:00','2026-12-31T22:41:52.700+00:00',NULL,'2026-12-31T22:33:00.126+00:00','2026-12-31T22:41:54.757+00:00',NULL);
INSERT INTO replication_steps VALUES(1,1,'lab','REPLICA','QEMU','DONE',9000,'lab1','89a42549ad822e94',9000,'lab1','lab2',NULL,'LOCAL_MIGRATE','router-replica',90000,NULL,NULL,NULL,NULL,'idm444gxpwwljburgp5h',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":9000}]}],"content":"4375fef20c26e97f"},"prepared":true,"made":"d71f915bfe7e631c incomplete-90000-router-replica","identity":"9a46a360a6f16ee2","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":1073741824},"avoid":[],"result":{"generation":"d71f915bfe7e631c","configDigest":"c224477c89fcd7a8867a02b505045ff1865b5cda"}}','{"template":"f28e987a896d3ec6","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"fb1fd0ec7dbd3c8a","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099301912576},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1099511627776}]}',NULL,0,NULL,1073741824,1073741824,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:31:54.413+00:00','2026-12-31T22:31:42.531+00:00','2026-12-31T22:31:51.616+00:00','2026-12-31T22:31:56.101+00:00',NULL,NULL);
INSERT INTO replication_steps VALUES(2,1,'lab','REPLICA','LXC','DONE',9100,'lab1','878ba5caa05543c8',9100,'lab1','lab2',NULL,'LOCAL_MIGRATE','alpine-3-replica',90001,NULL,NULL,NULL,NULL,'sl8o9454gqvoyxs7pptn',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":9100}]}],"content":"b1e81c74b3d20d61"},"prepared":true,"made":"8c74396859a0ae63 incomplete-90001-alpine-3-replica","identity":"bcceb0189022d8f9","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":1073741824},"avoid":[],"result":{"generation":"8c74396859a0ae63","configDigest":"32bc97bad76eeed5241442b72a9e4a21d1308a65"}}','{"template":"8c4bc83ae81b7f2b","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"5b229353fdb25478","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099301912576},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1099511627776}]}',NULL,0,NULL,1073741824,1073741824,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:31:54.413+00:00','2026-12-31T22:31:51.616+00:00','2026-12-31T22:32:02.385+00:00','2026-12-31T22:31:58.121+00:00',NULL,NULL);
INSERT INTO replication_steps VALUES(3,3,'lab','BUILD','QEMU','DONE',0,NULL,NULL,NULL,NULL,'lab1','data','IMPORT','debian-20261231.1',90002,NULL,NULL,NULL,NULL,'98sdq0jd6lph8tcdpsf7',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:32:01.208+00:00','2026-12-31T22:32:12.531+00:00','2026-12-31T22:33:21.307+00:00','2026-12-31T22:32:03.411+00:00',NULL,NULL);
INSERT INTO replication_steps VALUES(4,4,'lab','REPLICA','QEMU','DONE',90002,'lab1','c37527274f7535db',90002,'lab1','lab2',NULL,'LOCAL_MIGRATE','debian-20261231.1-replica',90005,NULL,NULL,NULL,NULL,'1778qa8k9vrmup0g4x7f',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90002}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"14da08d5d6c48c5e incomplete-90005-debian-20261231.1-replica","identity":"7d6da911cdbcd7fa","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"14da08d5d6c48c5e","configDigest":"2b5afa91f8b7aa442f7060cdf48fb2e1481fa038"}}','{"template":"017351c036e2d824","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"337a754ff5e7f41e","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099033477120},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1099301912576}]}',NULL,0,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:32:05.679+00:00','2026-12-31T22:33:27.531+00:00','2026-12-31T22:34:12.878+00:00','2026-12-31T22:32:08.706+00:00',NULL,NULL);
INSERT INTO replication_steps VALUES(5,4,'lab','TRANSFER','QEMU','DONE',90002,'lab1','c37527274f7535db',90002,'lab1','lab1',NULL,'REMOTE_MIGRATE','debian-20261231.1',NULL,'edge','edge1',90003,'UPID:edge1:000003ED:0005A5AF:6B36D833:qmtunnel:90003:hub@pve!link:','b7t71phzav2q7awvm5kv',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","concurrency":2}},"prepared":true,"made":"700996b485a247b5 incomplete-90003-debian-20261231.1","identity":"2e9b79548d68d615","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[90003],"result":{"generation":"c36605628803d251","configDigest":"3a2d285ce6ad1bf28578e65cc8988d6126f80adc"}}','{"template":"0016b9287bd0b233","policy":"95cb9b4f84ceff13","rights":"46ac5eba068257f8","method":"de2cba7f415f6747","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099033477120},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1099511627776}]}',NULL,0,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:32:05.679+00:00','2026-12-31T22:33:21.307+00:00','2026-12-31T22:34:12.959+00:00','2026-12-31T22:32:08.855+00:00',NULL,NULL);
INSERT INTO replication_steps VALUES(6,8,'edge','REPLICA','QEMU','DONE',90003,'edge1','c36605628803d251',90003,'edge1','edge1',NULL,'FULL_CLONE','debian-20261231.1-replica',90004,NULL,NULL,NULL,NULL,'lzbis2u1b2qg2g54gw0c',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"edge1","vmid":90003}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"dbd413a2bfa26aa3 incomplete-90004-debian-20261231.1-replica","identity":"b5a92956042b6981","write":{"phase":"CLONING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"dbd413a2bfa26aa3","configDigest":"9134d2919c4d2bfde7624457abf4924967653bd0"}}','{"template":"ae057475cfdca4c6","policy":"f46dc598bb22b503","storages":"2f2d273829c4c099","rights":"e94666b20afcd7ef","method":"f9fd04df303d3599","rooms":[{"clusterId":"edge","node":"edge1","storage":"data","bytes":1099243192320},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1099243192320}]}',NULL,0,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:32:14.750+00:00','2026-12-31T22:34:42.531+00:00','2026-12-31T22:34:44.971+00:00','2026-12-31T22:32:16.421+00:00',NULL,NULL);
INSERT INTO replication_steps VALUES(7,7,'lab','REPLICA','QEMU','DONE',90002,'lab1','c37527274f7535db',90002,'lab1','lab1',NULL,'FULL_CLONE','debian-20261231.1-replica',90006,NULL,NULL,NULL,NULL,'hne2q4vnadr46oo2xanb',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab1","vmid":90002}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab1/data"],"holders":[{"node":"lab2","vmid":90005},{"node":"lab2"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"3b8132cc179672fa incomplete-90006-debian-20261231.1-replica","identity":"fc3d5695b982b310","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"3b8132cc179672fa","configDigest":"1c906994de1aece6a69762dc84be2702d17e5120"}}','{"template":"017351c036e2d824","policy":"f46dc598bb22b503","storages":"eb9aadb75325a75e","rights":"e94666b20afcd7ef","method":"9f5ce6885b8e2cd6","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099033477120},{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099033477120}]}',NULL,0,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:32:15.227+00:00','2026-12-31T22:34:42.531+00:00','2026-12-31T22:34:44.917+00:00','2026-12-31T22:32:16.323+00:00',NULL,NULL);
INSERT INTO replication_steps VALUES(8,7,'lab','REPLICA','QEMU','DONE',90002,'lab1','c37527274f7535db',90005,'lab2','lab2',NULL,'FULL_CLONE','debian-20261231.1-replica',90007,NULL,NULL,NULL,NULL,'rr59uyca8nlm6ikrx3ju',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90005}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90002},{"node":"lab1"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"96962f69be162b24 incomplete-90007-debian-20261231.1-replica","identity":"7f3bc39237feb5a6","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"96962f69be162b24","configDigest":"0cd530b61ba2d7c98bf4fd4d85ae2c92d41091cf"}}','{"template":"297ff5a4135b5994","policy":"f46dc598bb22b503","storages":"4adba4a6b3d95bd0","rights":"e94666b20afcd7ef","method":"d00bffabf8482af3","rooms":[{"clusterId":"lab","node":"lab2","storage":"data","bytes":1099033477120},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1099033477120}]}',NULL,0,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:32:15.227+00:00','2026-12-31T22:34:42.531+00:00','2026-12-31T22:34:44.987+00:00','2026-12-31T22:32:17.876+00:00',NULL,NULL);
INSERT INTO replication_steps VALUES(9,9,'lab','BUILD','QEMU','DONE',0,NULL,NULL,NULL,NULL,'lab1','data','IMPORT','debian-20261231.2',90008,NULL,NULL,NULL,NULL,'c1eneojmyq8zjbtmshzy',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:32:20.875+00:00','2026-12-31T22:34:57.531+00:00','2026-12-31T22:36:07.507+00:00','2026-12-31T22:32:22.506+00:00',NULL,NULL);
INSERT INTO replication_steps VALUES(10,10,'lab','REPLICA','QEMU','DONE',90008,'lab1','8dc999681a71de7b',90008,'lab1','lab2',NULL,'LOCAL_MIGRATE','debian-20261231.2-replica',90011,NULL,NULL,NULL,NULL,'dh7ukdhib3mbsida80rn',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"47fbb2f3557cdf26 incomplete-90011-debian-20261231.2-replica","identity":"be13ff87e6fc4d3c","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"47fbb2f3557cdf26","configDigest":"5852727ffa556b7b148a73c2d2c83a8a7be8e5a5"}}','{"template":"b666a8e8ef625a87","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"fcb091baf4834b09","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1098496606208},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098765041664}]}',NULL,0,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:32:24.453+00:00','2026-12-31T22:36:12.531+00:00','2026-12-31T22:36:56.349+00:00','2026-12-31T22:32:26.820+00:00',NULL,NULL);
INSERT INTO replication_steps VALUES(11,10,'lab','TRANSFER','QEMU','DONE',90008,'lab1','8dc999681a71de7b',90008,'lab1','lab1',NULL,'REMOTE_MIGRATE','debian-20261231.2',NULL,'edge','edge1',90009,'UPID:edge1:00000406:0005E696:6B36D8D9:qmtunnel:90009:hub@pve!link:','hhrippm2jlq1v1c5k7ro',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","concurrency":2}},"prepared":true,"made":"95b648d14eb6dacb incomplete-90009-debian-20261231.2","identity":"3ba71ab9c074678d","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[90009],"result":{"generation":"270b6da8cba472c2","configDigest":"53d58806393d2442fd1b1ab1d0468d27c1356d51"}}','{"template":"c31d235db7ca616c","policy":"95cb9b4f84ceff13","rights":"46ac5eba068257f8","method":"de2cba7f415f6747","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1098496606208},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1098974756864}]}',NULL,0,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:32:24.453+00:00','2026-12-31T22:36:07.507+00:00','2026-12-31T22:36:59.285+00:00','2026-12-31T22:32:27.348+00:00',NULL,NULL);
INSERT INTO replication_steps VALUES(12,11,'lab','REMOVE','QEMU','DONE',90002,NULL,NULL,NULL,NULL,'lab2',NULL,'REMOVE','debian-20261231.1-replica',90005,NULL,NULL,NULL,NULL,'gslzpj01gek0kkz3zv95',NULL,NULL,NULL,'{"recipe":{"stop":false,"made":"1778qa8k9vrmup0g4x7f","halfMade":false,"cause":"REPLACED","after":[]}}',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:32:33.226+00:00','2026-12-31T22:37:12.531+00:00','2026-12-31T22:37:12.800+00:00','2026-12-31T22:32:33.457+00:00',NULL,NULL);
INSERT INTO replication_steps VALUES(13,14,'edge','REPLICA','QEMU','DONE',90009,'edge1','270b6da8cba472c2',90009,'edge1','edge1',NULL,'FULL_CLONE','debian-20261231.2-replica',90010,NULL,NULL,NULL,NULL,'koy1c7wbw05tqahe2f8u',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"edge1","vmid":90009}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"bcb80b78c44363dd incomplete-90010-debian-20261231.2-replica","identity":"7a274b262e8997a5","write":{"phase":"CLONING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"bcb80b78c44363dd","configDigest":"1284cc4e28cf96c9251a38dcee71719f9ac0bb18"}}','{"template":"0a36c939851fa9d8","policy":"f46dc598bb22b503","storages":"2f2d273829c4c099","rights":"e94666b20afcd7ef","method":"62a0f0498249f468","rooms":[{"clusterId":"edge","node":"edge1","storage":"data","bytes":1098706321408},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1098706321408}]}',NULL,0,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:32:35.003+00:00','2026-12-31T22:37:27.531+00:00','2026-12-31T22:37:29.950+00:00','2026-12-31T22:32:37.347+00:00',NULL,NULL);
INSERT INTO replication_steps VALUES(14,13,'lab','REPLICA','QEMU','DONE',90008,'lab1','8dc999681a71de7b',90008,'lab1','lab1',NULL,'FULL_CLONE','debian-20261231.2-replica',90012,NULL,NULL,NULL,NULL,'mk7xjhgfh0y2rsgbi82m',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab1","vmid":90008}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab1/data"],"holders":[{"node":"lab2","vmid":90011},{"node":"lab2"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"7147d6c4a1bd06f0 incomplete-90012-debian-20261231.2-replica","identity":"a19f3f0555f00422","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"7147d6c4a1bd06f0","configDigest":"015a421c83a9e1bebc62241b82bbdcbc226941eb"}}','{"template":"b666a8e8ef625a87","policy":"f46dc598bb22b503","storages":"eb9aadb75325a75e","rights":"e94666b20afcd7ef","method":"656a60c03dde4a38","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1098496606208},{"clusterId":"lab","node":"lab1","storage":"data","bytes":1098496606208}]}',NULL,0,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:32:35.270+00:00','2026-12-31T22:37:27.531+00:00','2026-12-31T22:37:29.738+00:00','2026-12-31T22:32:36.647+00:00',NULL,NULL);
INSERT INTO replication_steps VALUES(15,13,'lab','REPLICA','QEMU','DONE',90008,'lab1','8dc999681a71de7b',90011,'lab2','lab2',NULL,'FULL_CLONE','debian-20261231.2-replica',90013,NULL,NULL,NULL,NULL,'3kg144y73b1yf3z63dyu',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90011}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008},{"node":"lab1"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"19ab15fab784f14a incomplete-90013-debian-20261231.2-replica","identity":"77e8767a38e85f1b","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"19ab15fab784f14a","configDigest":"bde7235957323603c6f1ca685e1212dfea7da234"}}','{"template":"0cf09dec58483a80","policy":"f46dc598bb22b503","storages":"4adba4a6b3d95bd0","rights":"e94666b20afcd7ef","method":"60db1c5fa5638f6f","rooms":[{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098765041664},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098765041664}]}',NULL,0,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:32:35.270+00:00','2026-12-31T22:37:27.531+00:00','2026-12-31T22:37:29.824+00:00','2026-12-31T22:32:36.673+00:00',NULL,NULL);
INSERT INTO replication_steps VALUES(16,15,'lab','BUILD','QEMU','DONE',0,NULL,NULL,NULL,NULL,'lab1','data','IMPORT','debian-20261231.3',90014,NULL,NULL,NULL,NULL,'qm60a32qaazo3ao2ob8x',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:32:38.634+00:00','2026-12-31T22:37:42.531+00:00','2026-12-31T22:38:52.545+00:00','2026-12-31T22:32:39.940+00:00',NULL,NULL);
INSERT INTO replication_steps VALUES(17,16,'lab','REPLICA','QEMU','DONE',90014,'lab1','8afa8f125ede7bfc',90014,'lab1','lab2',NULL,'LOCAL_MIGRATE','debian-20261231.3-replica',90017,NULL,NULL,NULL,NULL,'qok6cce9khl5qjy2qc6s',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90014}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"793e01a29a915b0a incomplete-90017-debian-20261231.3-replica","identity":"d0ad8b8360a73f5c","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"793e01a29a915b0a","configDigest":"1524032192477292d1d7ba527fb3150e32d4a266"}}','{"template":"4efee89a6180a397","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"79a74fdc9a0a24bc","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1097959735296},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098496606208}]}',NULL,0,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:32:41.291+00:00','2026-12-31T22:38:57.531+00:00','2026-12-31T22:39:41.741+00:00','2026-12-31T22:32:42.267+00:00',NULL,NULL);
INSERT INTO replication_steps VALUES(18,16,'lab','TRANSFER','QEMU','DONE',90014,'lab1','8afa8f125ede7bfc',90014,'lab1','lab1',NULL,'REMOTE_MIGRATE','debian-20261231.3',NULL,'edge','edge1',90015,'UPID:edge1:00000423:0006270C:6B36D97E:qmtunnel:90015:hub@pve!link:','erkhp4p2484e8pj52isu',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","concurrency":2}},"prepared":true,"made":"c3c7cd12af74f1cc incomplete-90015-debian-20261231.3","identity":"0c09fe393abcab0d","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[90015],"result":{"generation":"ce92293cc0828cee","configDigest":"337dcd3f9f9189094e029167ed24c39305d4ed33"}}','{"template":"bc00b960569c405b","policy":"95cb9b4f84ceff13","rights":"46ac5eba068257f8","method":"de2cba7f415f6747","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1097959735296},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1098437885952}]}',NULL,0,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:32:41.291+00:00','2026-12-31T22:38:52.545+00:00','2026-12-31T22:39:46.887+00:00','2026-12-31T22:32:42.842+00:00',NULL,NULL);
INSERT INTO replication_steps VALUES(19,17,'lab','REMOVE','QEMU','DONE',90008,NULL,NULL,NULL,NULL,'lab2',NULL,'REMOVE','debian-20261231.2-replica',90011,NULL,NULL,NULL,NULL,'fgis4z1r7745cjo325rr',NULL,NULL,NULL,'{"recipe":{"stop":false,"made":"dh7ukdhib3mbsida80rn","halfMade":false,"cause":"REPLACED","after":[]}}',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:32:45.808+00:00','2026-12-31T22:39:57.531+00:00','2026-12-31T22:39:57.799+00:00','2026-12-31T22:32:46.019+00:00',NULL,NULL);
INSERT INTO replication_steps VALUES(20,19,'lab','REPLICA','QEMU','DONE',90008,'lab1','8dc999681a71de7b',90013,'lab2','lab2',NULL,'FULL_CLONE','debian-20261231.2-replica',90018,NULL,NULL,NULL,NULL,'9r5b1usbm5tehgqkxmwl',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90013}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008},{"node":"lab1","vmid":90012}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"6ce4b656b7352ba6 incomplete-90018-debian-20261231.2-replica","identity":"6392d0682921f9ae","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"6ce4b656b7352ba6","configDigest":"31c713d9934fd3b8e1e64418b2d4852fb2d18409"}}','{"template":"01b2ec62407a7cbe","policy":"f46dc598bb22b503","storages":"4adba4a6b3d95bd0","rights":"e94666b20afcd7ef","method":"d5a0c0f55b7d3a0a","rooms":[{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098496606208},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098496606208}]}',NULL,0,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:32:48.453+00:00','2026-12-31T22:40:12.531+00:00','2026-12-31T22:40:15.068+00:00','2026-12-31T22:32:49.068+00:00',NULL,NULL);
INSERT INTO replication_steps VALUES(21,19,'lab','REMOVE','QEMU','DONE',90014,NULL,NULL,NULL,NULL,'lab2',NULL,'REMOVE','revoked-90017-debian-20261231.3-replica',90017,NULL,NULL,NULL,NULL,'x0sptwr4dpc2bniynqyp',NULL,NULL,NULL,'{"recipe":{"stop":false,"made":"qok6cce9khl5qjy2qc6s","halfMade":false,"cause":"RETIRED","after":[]}}',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:32:48.453+00:00','2026-12-31T22:40:12.531+00:00','2026-12-31T22:40:13.232+00:00','2026-12-31T22:32:48.782+00:00',NULL,NULL);
INSERT INTO replication_steps VALUES(22,20,'lab','CLASS_BASE','QEMU','DONE',90008,'lab1','8dc999681a71de7b',NULL,'lab1','lab1',NULL,'FULL_CLONE','Linux-base-lab1',10000,NULL,NULL,NULL,NULL,'t43z4x23i7wi5bb5i8k9',NULL,1,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["lab1/data"],"after":[]},"prepared":true,"made":"a121a2e09e90040e incomplete-10000-Linux-base-lab1","identity":"ad37e5003d5bb296","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"a121a2e09e90040e","configDigest":"ef8d68954fdea5244cb623270548f5928cdf4985"}}',NULL,NULL,0,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:32:51.803+00:00','2026-12-31T22:40:27.531+00:00','2026-12-31T22:40:29.928+00:00','2026-12-31T22:32:53.056+00:00',NULL,NULL);
INSERT INTO replication_steps VALUES(23,20,'lab','CLASS_BASE','QEMU','DONE',90008,'lab1','8dc999681a71de7b',90013,'lab2','lab2',NULL,'FULL_CLONE','Linux-base-lab2',10001,NULL,NULL,NULL,NULL,'z1jazf6mcszux1z5krp5',NULL,1,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90013}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"f5a6c2dcb218cf90 incomplete-10001-Linux-base-lab2","identity":"3406ff520cce47d1","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"f5a6c2dcb218cf90","configDigest":"d0b4ac587bfcf1553c250ad1926378ee146354b7"}}',NULL,NULL,0,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:32:51.803+00:00','2026-12-31T22:40:27.531+00:00','2026-12-31T22:40:29.822+00:00','2026-12-31T22:32:52.824+00:00',NULL,NULL);
INSERT INTO replication_steps VALUES(24,20,'lab','CLASS_TEACHER','QEMU','DONE',90008,'lab1','8dc999681a71de7b',NULL,'lab1','lab1',NULL,'FULL_CLONE','Linux-teacher',10002,NULL,NULL,NULL,NULL,'06awv9zu9dic7qkxcrin',NULL,1,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"storages":["lab1/data"],"after":[]},"prepared":true,"made":"7e5f89af42931ff8 Linux-teacher","machine":"bef9c780c2fd6476","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}',NULL,NULL,0,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:32:51.803+00:00','2026-12-31T22:40:29.928+00:00','2026-12-31T22:40:31.973+00:00','2026-12-31T22:32:53.736+00:00',NULL,NULL);
INSERT INTO replication_steps VALUES(25,20,'lab','CLASS_STUDENT','QEMU','DONE',10000,'lab1','a121a2e09e90040e',NULL,'lab1','lab1',NULL,'LINKED_CLONE','Linux-Ada',10003,NULL,NULL,NULL,NULL,'gn5qa8cot8r3tg203oo8',NULL,1,NULL,'{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"vmid":10003,"student":1,"storages":["lab1/data"],"after":[],"sourceStep":"t43z4x23i7wi5bb5i8k9"},"prepared":true,"made":"0d46bd77a9045032 Linux-Ada","machine":"ddd9ba538c04d51a","avoid":[]}',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:32:51.803+00:00','2026-12-31T22:40:29.928+00:00','2026-12-31T22:40:30.530+00:00','2026-12-31T22:32:53.497+00:00',NULL,NULL);
INSERT INTO replication_steps VALUES(26,20,'lab','CLASS_STUDENT','QEMU','DONE',10001,'lab2','f5a6c2dcb218cf90',NULL,'lab2','lab2',NULL,'LINKED_CLONE','Linux-Ben',10004,NULL,NULL,NULL,NULL,'0rspin2a6qle7pm0xx2a',NULL,1,NULL,'{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"vmid":10004,"student":2,"storages":["lab2/data"],"after":[],"sourceStep":"z1jazf6mcszux1z5krp5"},"prepared":true,"made":"c781a10dad2af555 Linux-Ben","machine":"fd74744b979ab3ae","avoid":[]}',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:32:51.803+00:00','2026-12-31T22:40:29.822+00:00','2026-12-31T22:40:30.080+00:00','2026-12-31T22:32:53.311+00:00',NULL,NULL);
INSERT INTO replication_steps VALUES(27,21,'lab','BUILD','QEMU','DONE',0,NULL,NULL,NULL,NULL,'lab1','data','IMPORT','debian-20261231.4',90019,NULL,NULL,NULL,NULL,'394aliso0adjmiolree5',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:32:56.215+00:00','2026-12-31T22:40:42.531+00:00','2026-12-31T22:41:52.700+00:00','2026-12-31T22:32:57.863+00:00',NULL,NULL);
INSERT INTO replication_steps VALUES(28,22,'lab','REPLICA','QEMU','PLANNED',90019,'lab1','9e824864a6943bc2',90019,'lab1','lab2',NULL,'LOCAL_MIGRATE','debian-20261231.4-replica',NULL,NULL,NULL,NULL,NULL,'bv709qvldchkug5ky381',NULL,NULL,NULL,'{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90019}]}],"content":"b54db90fdb64daa1"}}','{"template":"95ba883a9e63fc5d","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"3fa4bf01276b03d6","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1097154428928},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098228170752}]}',NULL,0,NULL,4294967296,0,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:32:59.719+00:00',NULL,NULL,'2026-12-31T22:32:59.719+00:00',NULL,NULL);
INSERT INTO replication_steps VALUES(29,22,'lab','TRANSFER','QEMU','MIGRATING',90019,'lab1','9e824864a6943bc2',90019,'lab1','lab1',NULL,'REMOTE_MIGRATE','debian-20261231.4',90021,'edge','edge1',90016,NULL,'jgz7box7srd8ah92wes8','UPID:lab1:0000073D:00066D6B:6B36DA32:qmigrate:90021:hub@pve!hub:',NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","concurrency":2}},"prepared":true,"made":"899e3b85278f532e incomplete-90016-debian-20261231.4","identity":"afa2cd0872ad68f9","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[90016]}','{"template":"711713d8dbe86499","policy":"95cb9b4f84ceff13","rights":"46ac5eba068257f8","method":"de2cba7f415f6747","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1097154428928},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1098169450496}]}',NULL,0,NULL,4294967296,2147483648,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:32:59.719+00:00','2026-12-31T22:41:52.700+00:00',NULL,'2026-12-31T22:33:00.114+00:00',NULL,NULL);
INSERT INTO replication_policies VALUES('lab','{"paused":false,"mode":"ALL_NODES","templates":{"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"nodes":{"exclude":[]},"storage":{},"namePattern":"<name>-replica","limits":{"perSource":1,"perTarget":1,"perStorage":2},"quietHours":[],"timezone":"UTC","sharedStorage":"replicate","fullCloneOnly":"skip","copyFrom":"any","reservePercent":5,"sameName":"merge","outdated":"replace","orphans":"keep"}','2026-12-31T22:40:27.531+00:00');
INSERT INTO leases VALUES('families','',17,'1970-01-01T00:00:00.000+00:00');
INSERT INTO leases VALUES('replication/edge','vm/31343/qtdn87t1clm4g40k5alb/6f9d8ac387e5',6,'1970-01-01T00:00:00.000+00:00');
INSERT INTO leases VALUES('replication/lab','vm/31343/qtdn87t1clm4g40k5alb/6f9d8ac387e5',17,'2026-12-31T22:42:17.700+00:00');
INSERT INTO leases VALUES('tags/edge','vm/31343/qtdn87t1clm4g40k5alb/6f9d8ac387e5',6,'1970-01-01T00:00:00.000+00:00');
INSERT INTO leases VALUES('tags/lab','vm/31343/qtdn87t1clm4g40k5alb/6f9d8ac387e5',7,'1970-01-01T00:00:00.000+00:00');
INSERT INTO servers VALUES('vm/31343/qtdn87t1clm4g40k5alb/6f9d8ac387e5','["lab","edge"]','["alpine"]','2026-12-31T22:31:42.531+00:00','2026-12-31T22:42:17.531+00:00');
INSERT INTO idempotent_results VALUES('replication/class-1-after-0','submit','39c832c89908043cf27b22009c8698a39736dcb908ffc11a460f04566ca6d817','[20]','2026-12-31T22:40:27.531+00:00');
INSERT INTO templates VALUES(1,'router',NULL,9000,'127.0.1.1','lab','lab1','QEMU','PRESENT',0,NULL,NULL,NULL,0,NULL,NULL,NULL,'89a42549ad822e94',NULL,NULL,'89a42549ad822e94','VERIFIED',NULL,NULL,'{"settings":{"boot":"c71a50b860030e2b","net0":"85c35c0356872a25","net0.bridge":"d6291f083dede93d","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr1"}]}',NULL,NULL,'a5c85982ef6b097bdfa6db6da31299019ec21da2',1073741824,'data',0,1,NULL,NULL,NULL,'',NULL,0,'2026-12-31T22:31:42.531+00:00','2026-12-31T22:31:50.379+00:00','2026-12-31T22:41:52.700+00:00',NULL,NULL,NULL,'1970-01-01T00:00:00.000+00:00',NULL,NULL,NULL,NULL,NULL,'data','2026-12-31T22:31:42.531+00:00','bcceb0189022d8f9','UNKNOWN',1,NULL,NULL,0,0,NULL);
INSERT INTO templates VALUES(2,'alpine-3',NULL,9100,'127.0.1.1','lab','lab1','LXC','PRESENT',0,NULL,NULL,NULL,0,NULL,NULL,NULL,'878ba5caa05543c8',NULL,NULL,'878ba5caa05543c8','VERIFIED',NULL,NULL,'{"settings":{"rootfs":"e3b0c44298fc1c14"},"disks":["rootfs"],"cards":[]}',NULL,NULL,'763424313d9854b5f79e3ed2fa7bd7ceced8e3f8',1073741824,'data',0,1,NULL,NULL,NULL,'',NULL,0,'2026-12-31T22:31:42.531+00:00','2026-12-31T22:31:50.379+00:00','2026-12-31T22:41:52.700+00:00',NULL,NULL,NULL,'1970-01-01T00:00:00.000+00:00',NULL,1,NULL,NULL,NULL,'data','2026-12-31T22:31:42.531+00:00','bcceb0189022d8f9','UNKNOWN',1,NULL,NULL,0,0,NULL);
INSERT INTO templates VALUES(3,'router-replica',NULL,90000,'127.0.1.1','lab','lab2','QEMU','PRESENT',1,9000,'lab1',NULL,0,NULL,NULL,NULL,'d71f915bfe7e631c','9817089f5715b6de','89a42549ad822e94','89a42549ad822e94','VERIFIED',NULL,'4375fef20c26e97f',NULL,NULL,NULL,'c224477c89fcd7a8867a02b505045ff1865b5cda',1073741824,'data',0,1,NULL,NULL,NULL,'',NULL,0,'2026-12-31T22:31:56.172+00:00','2026-12-31T22:31:57.356+00:00','2026-12-31T22:41:52.700+00:00',NULL,NULL,'2026-12-31T22:31:42.531+00:00','2026-12-31T22:31:43.000+00:00',NULL,NULL,NULL,NULL,NULL,'data','2026-12-31T22:31:51.616+00:00','9a46a360a6f16ee2',NULL,1,NULL,NULL,0,0,NULL);
INSERT INTO templates VALUES(4,'alpine-3-replica',NULL,90001,'127.0.1.1','lab','lab2','LXC','PRESENT',1,9100,'lab1',NULL,0,NULL,NULL,NULL,'8c74396859a0ae63',NULL,'878ba5caa05543c8','878ba5caa05543c8','VERIFIED',NULL,'b1e81c74b3d20d61',NULL,NULL,NULL,'32bc97bad76eeed5241442b72a9e4a21d1308a65',1073741824,'data',0,1,NULL,NULL,NULL,'',NULL,0,'2026-12-31T22:31:58.149+00:00','2026-12-31T22:31:58.425+00:00','2026-12-31T22:41:52.700+00:00',NULL,NULL,'2026-12-31T22:31:51.616+00:00','2026-12-31T22:31:52.000+00:00',NULL,NULL,NULL,NULL,NULL,'data','2026-12-31T22:32:02.385+00:00','bcceb0189022d8f9',NULL,1,NULL,NULL,0,0,NULL);
INSERT INTO templates VALUES(5,'debian-20261231.1',NULL,90002,'127.0.1.1','lab','lab1','QEMU','PRESENT',0,NULL,NULL,NULL,0,NULL,NULL,NULL,'c37527274f7535db','4f8f60b8745d8c4a',NULL,'c37527274f7535db','VERIFIED',NULL,NULL,'{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr0"}]}',NULL,NULL,'33ef3bb7d31f657eaa926076e03ccbbe0947157c',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-31T22:32:03.437+00:00','2026-12-31T22:32:30.508+00:00','2026-12-31T22:41:52.700+00:00',NULL,NULL,NULL,'2026-12-31T22:32:14.000+00:00','2026-12-31T22:32:14.000+00:00',2,NULL,NULL,NULL,'data','2026-12-31T22:33:21.307+00:00','8be06e0ec2e236fc','CONVERTED',1,NULL,NULL,0,0,NULL);
INSERT INTO templates VALUES(7,'debian-20261231.1',NULL,90003,'127.0.2.1','edge','edge1','QEMU','PRESENT',0,90002,'lab1','lab',0,NULL,NULL,NULL,'c36605628803d251','ee394841965c3b10','c37527274f7535db','c37527274f7535db','VERIFIED',NULL,'b54db90fdb64daa1','{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}',NULL,NULL,'3a2d285ce6ad1bf28578e65cc8988d6126f80adc',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-31T22:32:08.875+00:00','2026-12-31T22:32:31.163+00:00','2026-12-31T22:40:27.531+00:00',NULL,NULL,'2026-12-31T22:33:21.307+00:00','2026-12-31T22:33:27.000+00:00','2026-12-31T22:32:14.000+00:00',2,NULL,NULL,NULL,'data','2026-12-31T22:34:12.959+00:00','2e9b79548d68d615',NULL,1,'{"clusterId":"lab","vmid":90002,"name":"debian-20261231.1","tags":[],"kind":"qemu","dataDisks":1,"discoveredAt":1798756401307,"builtAt":1798756334000,"history":"CONVERTED","generation":"c37527274f7535db"}',NULL,0,0,NULL);
INSERT INTO templates VALUES(8,'debian-20261231.1-replica',NULL,90006,'127.0.1.1','lab','lab1','QEMU','PRESENT',1,90002,'lab1',NULL,0,NULL,NULL,NULL,'3b8132cc179672fa','902d04ef145944b4','c37527274f7535db','c37527274f7535db','VERIFIED',NULL,'b54db90fdb64daa1',NULL,NULL,NULL,'f71710ea316d846f1d199b140959ea154d3f29d4',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-31T22:32:16.347+00:00','2026-12-31T22:32:37.999+00:00','2026-12-31T22:41:52.700+00:00',NULL,NULL,'2026-12-31T22:34:42.531+00:00','2026-12-31T22:34:42.000+00:00','2026-12-31T22:32:14.000+00:00',NULL,NULL,NULL,NULL,'data','2026-12-31T22:34:44.917+00:00','fc3d5695b982b310',NULL,1,NULL,NULL,0,0,NULL);
INSERT INTO templates VALUES(9,'debian-20261231.1-replica',NULL,90004,'127.0.2.1','edge','edge1','QEMU','PRESENT',1,90003,'edge1',NULL,0,NULL,NULL,NULL,'dbd413a2bfa26aa3','52876ed96a705396','c36605628803d251','c37527274f7535db','VERIFIED',NULL,'b54db90fdb64daa1','{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}',NULL,NULL,'e8eb3a9ee20eb75447045fa31c5cf849300516d5',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-31T22:32:16.455+00:00','2026-12-31T22:32:38.197+00:00','2026-12-31T22:40:27.531+00:00',NULL,NULL,'2026-12-31T22:34:42.531+00:00','2026-12-31T22:34:42.000+00:00','2026-12-31T22:32:14.000+00:00',NULL,NULL,NULL,NULL,'data','2026-12-31T22:34:44.971+00:00','b5a92956042b6981',NULL,1,NULL,NULL,0,0,NULL);
INSERT INTO templates VALUES(10,'debian-20261231.1-replica',NULL,90007,'127.0.1.1','lab','lab2','QEMU','PRESENT',1,90002,'lab1',NULL,0,NULL,NULL,NULL,'96962f69be162b24','ef3c23cbf6f7d78b','c37527274f7535db','c37527274f7535db','VERIFIED',NULL,'b54db90fdb64daa1',NULL,NULL,NULL,'f1e618862c962a149ecaf590bc0e9cd4db66877d',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-31T22:32:17.910+00:00','2026-12-31T22:32:38.005+00:00','2026-12-31T22:41:52.700+00:00',NULL,NULL,'2026-12-31T22:33:27.531+00:00','2026-12-31T22:34:42.000+00:00','2026-12-31T22:32:14.000+00:00',NULL,NULL,NULL,NULL,'data','2026-12-31T22:34:44.987+00:00','7f3bc39237feb5a6',NULL,1,NULL,NULL,0,0,NULL);
INSERT INTO templates VALUES(11,'debian-20261231.2','debian-latest',90008,'127.0.1.1','lab','lab1','QEMU','PRESENT',0,NULL,NULL,NULL,0,NULL,NULL,NULL,'8dc999681a71de7b','d7a45182a974ed43',NULL,'8dc999681a71de7b','VERIFIED',NULL,NULL,'{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr0"}]}',NULL,NULL,'c367ea1f2a97e99113e17dc164170c4bf7ba7b6c',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-31T22:32:22.526+00:00','2026-12-31T22:32:47.808+00:00','2026-12-31T22:41:52.700+00:00',NULL,NULL,NULL,'2026-12-31T22:35:01.000+00:00','2026-12-31T22:35:00.000+00:00',3,NULL,NULL,NULL,'data','2026-12-31T22:36:07.507+00:00','b742a012d9682564','CONVERTED',1,NULL,NULL,0,0,NULL);
INSERT INTO templates VALUES(13,'debian-20261231.2','debian-latest',90009,'127.0.2.1','edge','edge1','QEMU','PRESENT',0,90008,'lab1','lab',0,NULL,NULL,NULL,'270b6da8cba472c2','84fb0a212de86888','8dc999681a71de7b','8dc999681a71de7b','VERIFIED',NULL,'b54db90fdb64daa1','{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}',NULL,NULL,'9aecc4a77f042941b1c91ce3f89bd570ea97ec14',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-31T22:32:27.366+00:00','2026-12-31T22:32:50.397+00:00','2026-12-31T22:40:27.531+00:00',NULL,NULL,'2026-12-31T22:36:07.507+00:00','2026-12-31T22:36:13.000+00:00','2026-12-31T22:35:00.000+00:00',3,NULL,NULL,NULL,'data','2026-12-31T22:36:59.285+00:00','3ba71ab9c074678d',NULL,1,'{"clusterId":"lab","vmid":90008,"name":"debian-20261231.2","tags":[],"kind":"qemu","dataDisks":1,"discoveredAt":1798756567507,"builtAt":1798756500000,"history":"CONVERTED","generation":"8dc999681a71de7b"}',NULL,0,0,NULL);
INSERT INTO templates VALUES(14,'debian-20261231.2-replica','debian-stable',90012,'127.0.1.1','lab','lab1','QEMU','PRESENT',1,90008,'lab1',NULL,0,NULL,NULL,NULL,'7147d6c4a1bd06f0','59c254d2023558be','8dc999681a71de7b','8dc999681a71de7b','VERIFIED',NULL,'b54db90fdb64daa1',NULL,NULL,NULL,'2c6172d76f6ec30ddd6ec9bba10d3f9388dffae6',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-31T22:32:36.653+00:00','2026-12-31T22:32:38.007+00:00','2026-12-31T22:41:52.700+00:00',NULL,NULL,'2026-12-31T22:37:27.531+00:00','2026-12-31T22:37:27.000+00:00','2026-12-31T22:35:00.000+00:00',NULL,NULL,NULL,NULL,'data','2026-12-31T22:37:29.738+00:00','a19f3f0555f00422',NULL,1,NULL,NULL,0,0,NULL);
INSERT INTO templates VALUES(15,'debian-20261231.2-replica','debian-stable',90013,'127.0.1.1','lab','lab2','QEMU','PRESENT',1,90008,'lab1',NULL,0,NULL,NULL,NULL,'19ab15fab784f14a','a105699b547c97e5','8dc999681a71de7b','8dc999681a71de7b','VERIFIED',NULL,'b54db90fdb64daa1',NULL,NULL,NULL,'b2bddb8325a56ceeda3729210ba56644d2e53aeb',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-31T22:32:36.678+00:00','2026-12-31T22:32:38.009+00:00','2026-12-31T22:41:52.700+00:00',NULL,NULL,'2026-12-31T22:36:12.531+00:00','2026-12-31T22:37:27.000+00:00','2026-12-31T22:35:00.000+00:00',NULL,NULL,NULL,NULL,'data','2026-12-31T22:37:29.824+00:00','77e8767a38e85f1b',NULL,1,NULL,NULL,0,0,NULL);
INSERT INTO templates VALUES(16,'debian-20261231.2-replica','debian-stable',90010,'127.0.2.1','edge','edge1','QEMU','PRESENT',1,90009,'edge1',NULL,0,NULL,NULL,NULL,'bcb80b78c44363dd','11aa1e9933b6d1e4','270b6da8cba472c2','8dc999681a71de7b','VERIFIED',NULL,'b54db90fdb64daa1','{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}',NULL,NULL,'a0feaf2e19e4a6196be2a76889a5f5f8dab4af34',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-31T22:32:37.350+00:00','2026-12-31T22:32:38.199+00:00','2026-12-31T22:40:27.531+00:00',NULL,NULL,'2026-12-31T22:37:27.531+00:00','2026-12-31T22:37:27.000+00:00','2026-12-31T22:35:00.000+00:00',NULL,NULL,NULL,NULL,'data','2026-12-31T22:37:29.950+00:00','7a274b262e8997a5',NULL,1,NULL,NULL,0,0,NULL);
INSERT INTO templates VALUES(17,'debian-20261231.3','revoked-90014-debian-20261231.3',90014,'127.0.1.1','lab','lab1','QEMU','PRESENT',0,NULL,NULL,NULL,0,NULL,NULL,NULL,'8afa8f125ede7bfc','b60e45a51cce043c',NULL,'8afa8f125ede7bfc','VERIFIED',NULL,NULL,'{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr0"}]}',NULL,NULL,'428e7541b50069092e68ebf68beb28b2e4d855f5',4294967296,'data',0,1,2,2147483648,'l26','revoked-b60e45a5-myc5d3ar',NULL,0,'2026-12-31T22:32:39.948+00:00','2026-12-31T22:32:47.817+00:00','2026-12-31T22:41:52.700+00:00',NULL,NULL,NULL,'2026-12-31T22:37:45.000+00:00','2026-12-31T22:37:45.000+00:00',4,NULL,NULL,NULL,'data','2026-12-31T22:38:52.545+00:00','e5f209cb6222cb9e','CONVERTED',1,NULL,NULL,0,0,NULL);
INSERT INTO templates VALUES(19,'debian-20261231.3','revoked-90015-debian-20261231.3',90015,'127.0.2.1','edge','edge1','QEMU','PRESENT',0,90014,'lab1','lab',0,NULL,NULL,NULL,'ce92293cc0828cee','856407d12afbc2f9','8afa8f125ede7bfc','8afa8f125ede7bfc','VERIFIED',NULL,'b54db90fdb64daa1','{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}',NULL,NULL,'d63a1409c763210dc6a267d98e39d9c5213abb9f',4294967296,'data',0,1,2,2147483648,'l26','revoked-856407d1-myc5d3ar',NULL,0,'2026-12-31T22:32:42.854+00:00','2026-12-31T22:32:50.402+00:00','2026-12-31T22:40:27.531+00:00',NULL,NULL,'2026-12-31T22:38:52.545+00:00','2026-12-31T22:38:58.000+00:00','2026-12-31T22:37:45.000+00:00',4,NULL,NULL,NULL,'data','2026-12-31T22:39:46.887+00:00','0c09fe393abcab0d',NULL,1,'{"clusterId":"lab","vmid":90014,"name":"debian-20261231.3","tags":["revoked-b60e45a5-myc5d3ar"],"kind":"qemu","dataDisks":1,"discoveredAt":1798756732545,"builtAt":1798756665000,"history":"CONVERTED","generation":"8afa8f125ede7bfc"}',NULL,0,0,NULL);
INSERT INTO templates VALUES(20,'debian-20261231.2-replica','debian-latest',90018,'127.0.1.1','lab','lab2','QEMU','PRESENT',1,90008,'lab1',NULL,0,NULL,NULL,NULL,'6ce4b656b7352ba6','065d5c77cd68b469','8dc999681a71de7b','8dc999681a71de7b','VERIFIED',NULL,'b54db90fdb64daa1',NULL,NULL,NULL,'8ae041b7f8261f6069f0564e00c3d2d83e58bc3c',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-31T22:32:49.088+00:00','2026-12-31T22:32:50.051+00:00','2026-12-31T22:41:52.700+00:00',NULL,NULL,'2026-12-31T22:36:12.531+00:00','2026-12-31T22:40:12.000+00:00','2026-12-31T22:35:00.000+00:00',NULL,NULL,NULL,NULL,'data','2026-12-31T22:40:15.068+00:00','6392d0682921f9ae',NULL,1,NULL,NULL,0,0,NULL);
INSERT INTO templates VALUES(21,'Linux-base-lab2',NULL,10001,'127.0.1.1','lab','lab2','QEMU','PRESENT',1,90008,'lab1',NULL,1,1,NULL,NULL,'f5a6c2dcb218cf90','ac35f7557880d163','8dc999681a71de7b','8dc999681a71de7b','VERIFIED',NULL,NULL,NULL,NULL,NULL,'d0b4ac587bfcf1553c250ad1926378ee146354b7',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-31T22:32:52.878+00:00','2026-12-31T22:32:55.522+00:00','2026-12-31T22:41:52.700+00:00',NULL,NULL,'2026-12-31T22:36:12.531+00:00','2026-12-31T22:40:27.000+00:00','2026-12-31T22:35:00.000+00:00',NULL,NULL,NULL,NULL,'data','2026-12-31T22:40:29.822+00:00','3406ff520cce47d1',NULL,1,NULL,NULL,0,0,NULL);
INSERT INTO templates VALUES(22,'Linux-base-lab1',NULL,10000,'127.0.1.1','lab','lab1','QEMU','PRESENT',1,90008,'lab1',NULL,1,1,NULL,NULL,'a121a2e09e90040e','97171314bad02ef4','8dc999681a71de7b','8dc999681a71de7b','VERIFIED',NULL,NULL,NULL,NULL,NULL,'ef8d68954fdea5244cb623270548f5928cdf4985',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-31T22:32:53.088+00:00','2026-12-31T22:32:55.513+00:00','2026-12-31T22:41:52.700+00:00',NULL,NULL,'2026-12-31T22:40:27.531+00:00','2026-12-31T22:40:27.000+00:00','2026-12-31T22:35:00.000+00:00',NULL,NULL,NULL,NULL,'data','2026-12-31T22:40:29.928+00:00','ad37e5003d5bb296',NULL,1,NULL,NULL,0,0,NULL);
INSERT INTO templates VALUES(23,'debian-20261231.4',NULL,90019,'127.0.1.1','lab','lab1','QEMU','PRESENT',0,NULL,NULL,NULL,0,NULL,NULL,NULL,'9e824864a6943bc2','0603a929abd09047',NULL,'9e824864a6943bc2','VERIFIED',NULL,NULL,'{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr0"}]}',NULL,NULL,'95ae1f03d5444e987c8df9d10477fcb41f626bda',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-31T22:32:57.875+00:00','2026-12-31T22:32:58.013+00:00','2026-12-31T22:41:52.700+00:00',NULL,NULL,NULL,'2026-12-31T22:40:46.000+00:00','2026-12-31T22:40:45.000+00:00',5,NULL,NULL,NULL,'data','2026-12-31T22:41:52.700+00:00','35b3a66cec2f6eaf','CONVERTED',1,NULL,NULL,0,0,NULL);
INSERT INTO template_changes VALUES(1,'2026-12-31T22:31:42.531+00:00','DISCOVERED',1,'lab',9000,'router','lab1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(2,'2026-12-31T22:31:42.531+00:00','DISCOVERED',2,'lab',9100,'alpine-3','lab1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(3,'2026-12-31T22:31:51.616+00:00','REPLICATED',3,'lab',90000,'router-replica','lab2',NULL,1,NULL);
INSERT INTO template_changes VALUES(4,'2026-12-31T22:32:02.385+00:00','REPLICATED',4,'lab',90001,'alpine-3-replica','lab2',NULL,1,NULL);
INSERT INTO template_changes VALUES(5,'2026-12-31T22:33:21.307+00:00','DISCOVERED',5,'lab',90002,'debian-20261231.1','lab1',NULL,3,'built from http://127.0.0.1:41491/trixie/20261101-2537/debian-13-genericcloud-amd64-20261101-2537.qcow2');
INSERT INTO template_changes VALUES(6,'2026-12-31T22:34:12.878+00:00','REPLICATED',NULL,'lab',90005,'debian-20261231.1-replica','lab2',NULL,4,NULL);
INSERT INTO template_changes VALUES(7,'2026-12-31T22:34:12.959+00:00','REPLICATED',7,'edge',90003,'debian-20261231.1','edge1',NULL,4,'transferred from another cluster');
INSERT INTO template_changes VALUES(8,'2026-12-31T22:34:44.917+00:00','REPLICATED',8,'lab',90006,'debian-20261231.1-replica','lab1',NULL,7,NULL);
INSERT INTO template_changes VALUES(9,'2026-12-31T22:34:44.971+00:00','REPLICATED',9,'edge',90004,'debian-20261231.1-replica','edge1',NULL,8,NULL);
INSERT INTO template_changes VALUES(10,'2026-12-31T22:34:44.987+00:00','REPLICATED',10,'lab',90007,'debian-20261231.1-replica','lab2',NULL,7,NULL);
INSERT INTO template_changes VALUES(11,'2026-12-31T22:36:07.507+00:00','DISCOVERED',11,'lab',90008,'debian-20261231.2','lab1',NULL,9,'built from http://127.0.0.1:41491/trixie/20261102-2537/debian-13-genericcloud-amd64-20261102-2537.qcow2');
INSERT INTO template_changes VALUES(12,'2026-12-31T22:36:56.349+00:00','REPLICATED',NULL,'lab',90011,'debian-20261231.2-replica','lab2',NULL,10,NULL);
INSERT INTO template_changes VALUES(13,'2026-12-31T22:36:59.285+00:00','REPLICATED',13,'edge',90009,'debian-20261231.2','edge1',NULL,10,'transferred from another cluster');
INSERT INTO template_changes VALUES(14,'2026-12-31T22:37:12.800+00:00','REMOVED',NULL,'lab',90005,'debian-20261231.1-replica','lab2',NULL,11,NULL);
INSERT INTO template_changes VALUES(15,'2026-12-31T22:37:29.738+00:00','REPLICATED',14,'lab',90012,'debian-20261231.2-replica','lab1',NULL,13,NULL);
INSERT INTO template_changes VALUES(16,'2026-12-31T22:37:29.824+00:00','REPLICATED',15,'lab',90013,'debian-20261231.2-replica','lab2',NULL,13,NULL);
INSERT INTO template_changes VALUES(17,'2026-12-31T22:37:29.950+00:00','REPLICATED',16,'edge',90010,'debian-20261231.2-replica','edge1',NULL,14,NULL);
INSERT INTO template_changes VALUES(18,'2026-12-31T22:38:52.545+00:00','DISCOVERED',17,'lab',90014,'debian-20261231.3','lab1',NULL,15,'built from http://127.0.0.1:41491/trixie/20261103-2537/debian-13-genericcloud-amd64-20261103-2537.qcow2');
INSERT INTO template_changes VALUES(19,'2026-12-31T22:39:41.741+00:00','REPLICATED',NULL,'lab',90017,'debian-20261231.3-replica','lab2',NULL,16,NULL);
INSERT INTO template_changes VALUES(20,'2026-12-31T22:39:46.887+00:00','REPLICATED',19,'edge',90015,'debian-20261231.3','edge1',NULL,16,'transferred from another cluster');
INSERT INTO template_changes VALUES(21,'2026-12-31T22:39:57.799+00:00','REMOVED',NULL,'lab',90011,'debian-20261231.2-replica','lab2',NULL,17,NULL);
INSERT INTO template_changes VALUES(22,'2026-12-31T22:40:12.531+00:00','REVOKED',17,'lab',90014,'debian-latest','lab1',NULL,NULL,'version 20261231.3, by command line: Vulnerable');
INSERT INTO template_changes VALUES(23,'2026-12-31T22:40:12.531+00:00','REVOKED',19,'edge',90015,'debian-latest','edge1',NULL,NULL,'version 20261231.3, by command line: Vulnerable');
INSERT INTO template_changes VALUES(24,'2026-12-31T22:40:13.232+00:00','REMOVED',NULL,'lab',90017,'revoked-90017-debian-20261231.3-replica','lab2',NULL,19,NULL);
INSERT INTO template_changes VALUES(25,'2026-12-31T22:40:15.068+00:00','REPLICATED',20,'lab',90018,'debian-20261231.2-replica','lab2',NULL,19,NULL);
INSERT INTO template_changes VALUES(26,'2026-12-31T22:40:29.822+00:00','REPLICATED',21,'lab',10001,'Linux-base-lab2','lab2',NULL,20,'class base');
INSERT INTO template_changes VALUES(27,'2026-12-31T22:40:29.928+00:00','REPLICATED',22,'lab',10000,'Linux-base-lab1','lab1',NULL,20,'class base');
INSERT INTO template_changes VALUES(28,'2026-12-31T22:41:52.700+00:00','DISCOVERED',23,'lab',90019,'debian-20261231.4','lab1',NULL,21,'built from http://127.0.0.1:41491/trixie/20261104-2537/debian-13-genericcloud-amd64-20261104-2537.qcow2');
INSERT INTO webhooks VALUES(1,'http://127.0.0.1:37373/hook','JSON','sealed:v1:7d4cf1a13cda:CO9hz4rXhVa0873PVCMYFucSIIQVUM6CgG9TvGwsA1ACRHbOBSBlKfOvEile2RWghwbRFoFp4Gj-SN2Hkng','','',NULL,1,28,37,'2026-12-31T22:31:42.531+00:00','2026-12-31T22:31:46.591+00:00');
INSERT INTO webhook_deliveries VALUES(1,1,1,0,1,NULL,'2026-12-31T22:31:42.531+00:00',NULL,204,NULL,'2026-12-31T22:31:42.531+00:00');
INSERT INTO webhook_deliveries VALUES(2,1,2,0,1,NULL,'2026-12-31T22:31:42.531+00:00',NULL,204,NULL,'2026-12-31T22:31:42.531+00:00');
INSERT INTO webhook_deliveries VALUES(3,1,0,1,1,NULL,'2026-12-31T22:31:42.561+00:00',NULL,204,NULL,'2026-12-31T22:31:42.531+00:00');
INSERT INTO webhook_deliveries VALUES(4,1,3,0,1,NULL,'2026-12-31T22:31:52.561+00:00',NULL,204,NULL,'2026-12-31T22:31:52.561+00:00');
INSERT INTO webhook_deliveries VALUES(5,1,4,0,1,NULL,'2026-12-31T22:32:02.561+00:00',NULL,204,NULL,'2026-12-31T22:32:02.561+00:00');
INSERT INTO webhook_deliveries VALUES(6,1,0,2,1,NULL,'2026-12-31T22:32:04.561+00:00',NULL,204,NULL,'2026-12-31T22:32:02.561+00:00');
INSERT INTO webhook_deliveries VALUES(7,1,0,3,1,NULL,'2026-12-31T22:32:04.561+00:00',NULL,204,NULL,'2026-12-31T22:32:02.561+00:00');
INSERT INTO webhook_deliveries VALUES(8,1,0,4,1,NULL,'2026-12-31T22:32:06.561+00:00',NULL,204,NULL,'2026-12-31T22:32:02.561+00:00');
INSERT INTO webhook_deliveries VALUES(9,1,5,0,1,NULL,'2026-12-31T22:33:22.561+00:00',NULL,204,NULL,'2026-12-31T22:33:22.561+00:00');
INSERT INTO webhook_deliveries VALUES(10,1,0,5,1,NULL,'2026-12-31T22:33:22.563+00:00',NULL,204,NULL,'2026-12-31T22:33:22.561+00:00');
INSERT INTO webhook_deliveries VALUES(11,1,0,6,1,NULL,'2026-12-31T22:33:22.563+00:00',NULL,204,NULL,'2026-12-31T22:33:22.561+00:00');
INSERT INTO webhook_deliveries VALUES(12,1,6,0,1,NULL,'2026-12-31T22:34:14.563+00:00',NULL,204,NULL,'2026-12-31T22:34:14.563+00:00');
INSERT INTO webhook_deliveries VALUES(13,1,7,0,1,NULL,'2026-12-31T22:34:16.563+00:00',NULL,204,NULL,'2026-12-31T22:34:14.563+00:00');
INSERT INTO webhook_deliveries VALUES(14,1,0,7,1,NULL,'2026-12-31T22:34:16.563+00:00',NULL,204,NULL,'2026-12-31T22:34:14.563+00:00');
INSERT INTO webhook_deliveries VALUES(15,1,0,8,1,NULL,'2026-12-31T22:34:17.531+00:00',NULL,204,NULL,'2026-12-31T22:34:14.563+00:00');
INSERT INTO webhook_deliveries VALUES(16,1,0,9,1,NULL,'2026-12-31T22:34:17.531+00:00',NULL,204,NULL,'2026-12-31T22:34:14.563+00:00');
INSERT INTO webhook_deliveries VALUES(17,1,0,10,1,NULL,'2026-12-31T22:34:29.531+00:00',NULL,204,NULL,'2026-12-31T22:34:29.531+00:00');
INSERT INTO webhook_deliveries VALUES(18,1,0,11,1,NULL,'2026-12-31T22:34:31.531+00:00',NULL,204,NULL,'2026-12-31T22:34:29.531+00:00');
INSERT INTO webhook_deliveries VALUES(19,1,0,12,1,NULL,'2026-12-31T22:34:43.531+00:00',NULL,204,NULL,'2026-12-31T22:34:43.531+00:00');
INSERT INTO webhook_deliveries VALUES(20,1,8,0,1,NULL,'2026-12-31T22:34:45.531+00:00',NULL,204,NULL,'2026-12-31T22:34:45.531+00:00');
INSERT INTO webhook_deliveries VALUES(21,1,9,0,1,NULL,'2026-12-31T22:34:47.531+00:00',NULL,204,NULL,'2026-12-31T22:34:45.531+00:00');
INSERT INTO webhook_deliveries VALUES(22,1,10,0,1,NULL,'2026-12-31T22:34:47.531+00:00',NULL,204,NULL,'2026-12-31T22:34:45.531+00:00');
INSERT INTO webhook_deliveries VALUES(23,1,0,13,1,NULL,'2026-12-31T22:34:47.531+00:00',NULL,204,NULL,'2026-12-31T22:34:45.531+00:00');
INSERT INTO webhook_deliveries VALUES(24,1,0,14,1,NULL,'2026-12-31T22:34:47.531+00:00',NULL,204,NULL,'2026-12-31T22:34:45.531+00:00');
INSERT INTO webhook_deliveries VALUES(25,1,11,0,1,NULL,'2026-12-31T22:36:07.531+00:00',NULL,204,NULL,'2026-12-31T22:36:07.531+00:00');
INSERT INTO webhook_deliveries VALUES(26,1,0,15,1,NULL,'2026-12-31T22:36:07.531+00:00',NULL,204,NULL,'2026-12-31T22:36:07.531+00:00');
INSERT INTO webhook_deliveries VALUES(27,1,0,16,1,NULL,'2026-12-31T22:36:07.537+00:00',NULL,204,NULL,'2026-12-31T22:36:07.531+00:00');
INSERT INTO webhook_deliveries VALUES(28,1,12,0,1,NULL,'2026-12-31T22:36:57.537+00:00',NULL,204,NULL,'2026-12-31T22:36:57.537+00:00');
INSERT INTO webhook_deliveries VALUES(29,1,13,0,1,NULL,'2026-12-31T22:36:59.537+00:00',NULL,204,NULL,'2026-12-31T22:36:59.537+00:00');
INSERT INTO webhook_deliveries VALUES(30,1,0,17,1,NULL,'2026-12-31T22:37:01.537+00:00',NULL,204,NULL,'2026-12-31T22:36:59.537+00:00');
INSERT INTO webhook_deliveries VALUES(31,1,0,18,1,NULL,'2026-12-31T22:37:01.537+00:00',NULL,204,NULL,'2026-12-31T22:36:59.537+00:00');
INSERT INTO webhook_deliveries VALUES(32,1,0,19,1,NULL,'2026-12-31T22:37:02.531+00:00',NULL,204,NULL,'2026-12-31T22:36:59.537+00:00');
INSERT INTO webhook_deliveries VALUES(33,1,14,0,1,NULL,'2026-12-31T22:37:14.531+00:00',NULL,204,NULL,'2026-12-31T22:37:14.531+00:00');
INSERT INTO webhook_deliveries VALUES(34,1,0,20,1,NULL,'2026-12-31T22:37:16.531+00:00',NULL,204,NULL,'2026-12-31T22:37:14.531+00:00');
INSERT INTO webhook_deliveries VALUES(35,1,0,21,1,NULL,'2026-12-31T22:37:16.531+00:00',NULL,204,NULL,'2026-12-31T22:37:14.531+00:00');
INSERT INTO webhook_deliveries VALUES(36,1,0,22,1,NULL,'2026-12-31T22:37:28.531+00:00',NULL,204,NULL,'2026-12-31T22:37:28.531+00:00');
INSERT INTO webhook_deliveries VALUES(37,1,15,0,1,NULL,'2026-12-31T22:37:30.531+00:00',NULL,204,NULL,'2026-12-31T22:37:30.531+00:00');
INSERT INTO webhook_deliveries VALUES(38,1,16,0,1,NULL,'2026-12-31T22:37:32.531+00:00',NULL,204,NULL,'2026-12-31T22:37:30.531+00:00');
INSERT INTO webhook_deliveries VALUES(39,1,17,0,1,NULL,'2026-12-31T22:37:32.531+00:00',NULL,204,NULL,'2026-12-31T22:37:30.531+00:00');
INSERT INTO webhook_deliveries VALUES(40,1,0,23,1,NULL,'2026-12-31T22:37:32.531+00:00',NULL,204,NULL,'2026-12-31T22:37:30.531+00:00');
INSERT INTO webhook_deliveries VALUES(41,1,0,24,1,NULL,'2026-12-31T22:37:32.531+00:00',NULL,204,NULL,'2026-12-31T22:37:30.531+00:00');
INSERT INTO webhook_deliveries VALUES(42,1,18,0,1,NULL,'2026-12-31T22:38:54.531+00:00',NULL,204,NULL,'2026-12-31T22:38:54.531+00:00');
INSERT INTO webhook_deliveries VALUES(43,1,0,25,1,NULL,'2026-12-31T22:38:54.554+00:00',NULL,204,NULL,'2026-12-31T22:38:54.531+00:00');
INSERT INTO webhook_deliveries VALUES(44,1,0,26,1,NULL,'2026-12-31T22:38:54.554+00:00',NULL,204,NULL,'2026-12-31T22:38:54.531+00:00');
INSERT INTO webhook_deliveries VALUES(45,1,19,0,1,NULL,'2026-12-31T22:39:42.554+00:00',NULL,204,NULL,'2026-12-31T22:39:42.554+00:00');
INSERT INTO webhook_deliveries VALUES(46,1,20,0,1,NULL,'2026-12-31T22:39:48.554+00:00',NULL,204,NULL,'2026-12-31T22:39:48.554+00:00');
INSERT INTO webhook_deliveries VALUES(47,1,0,27,1,NULL,'2026-12-31T22:39:50.554+00:00',NULL,204,NULL,'2026-12-31T22:39:48.554+00:00');
INSERT INTO webhook_deliveries VALUES(48,1,0,28,1,NULL,'2026-12-31T22:39:50.554+00:00',NULL,204,NULL,'2026-12-31T22:39:48.554+00:00');
INSERT INTO webhook_deliveries VALUES(49,1,0,29,1,NULL,'2026-12-31T22:39:52.531+00:00',NULL,204,NULL,'2026-12-31T22:39:48.554+00:00');
INSERT INTO webhook_deliveries VALUES(50,1,21,0,1,NULL,'2026-12-31T22:39:58.531+00:00',NULL,204,NULL,'2026-12-31T22:39:58.531+00:00');
INSERT INTO webhook_deliveries VALUES(51,1,0,30,1,NULL,'2026-12-31T22:40:00.531+00:00',NULL,204,NULL,'2026-12-31T22:39:58.531+00:00');
INSERT INTO webhook_deliveries VALUES(52,1,0,31,1,NULL,'2026-12-31T22:40:00.531+00:00',NULL,204,NULL,'2026-12-31T22:39:58.531+00:00');
INSERT INTO webhook_deliveries VALUES(53,1,22,0,1,NULL,'2026-12-31T22:40:14.531+00:00',NULL,204,NULL,'2026-12-31T22:40:14.531+00:00');
INSERT INTO webhook_deliveries VALUES(54,1,23,0,1,NULL,'2026-12-31T22:40:14.771+00:00',NULL,204,NULL,'2026-12-31T22:40:14.531+00:00');
INSERT INTO webhook_deliveries VALUES(55,1,24,0,1,NULL,'2026-12-31T22:40:14.771+00:00',NULL,204,NULL,'2026-12-31T22:40:14.531+00:00');
INSERT INTO webhook_deliveries VALUES(56,1,0,32,1,NULL,'2026-12-31T22:40:14.801+00:00',NULL,204,NULL,'2026-12-31T22:40:14.531+00:00');
INSERT INTO webhook_deliveries VALUES(57,1,0,33,1,NULL,'2026-12-31T22:40:14.801+00:00',NULL,204,NULL,'2026-12-31T22:40:14.531+00:00');
INSERT INTO webhook_deliveries VALUES(58,1,25,0,1,NULL,'2026-12-31T22:40:16.801+00:00',NULL,204,NULL,'2026-12-31T22:40:16.801+00:00');
INSERT INTO webhook_deliveries VALUES(59,1,0,34,1,NULL,'2026-12-31T22:40:17.531+00:00',NULL,204,NULL,'2026-12-31T22:40:16.801+00:00');
INSERT INTO webhook_deliveries VALUES(60,1,26,0,1,NULL,'2026-12-31T22:40:31.531+00:00',NULL,204,NULL,'2026-12-31T22:40:31.531+00:00');
INSERT INTO webhook_deliveries VALUES(61,1,27,0,1,NULL,'2026-12-31T22:40:31.973+00:00',NULL,204,NULL,'2026-12-31T22:40:31.531+00:00');
INSERT INTO webhook_deliveries VALUES(62,1,0,35,1,NULL,'2026-12-31T22:40:31.973+00:00',NULL,204,NULL,'2026-12-31T22:40:31.973+00:00');
INSERT INTO webhook_deliveries VALUES(63,1,28,0,1,'2026-12-31T22:41:56.951+00:00',NULL,NULL,503,'The receiver returned HTTP 503.','2026-12-31T22:41:53.973+00:00');
INSERT INTO webhook_deliveries VALUES(64,1,0,36,0,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:41:53.973+00:00');
INSERT INTO webhook_deliveries VALUES(65,1,0,37,0,NULL,NULL,NULL,NULL,NULL,'2026-12-31T22:41:53.973+00:00');
INSERT INTO hub_events VALUES(1,'2026-12-31T22:31:42.531+00:00','VERSION_DISCOVERED',NULL,NULL,NULL,NULL,'Version 3 of alpine was discovered','alpine','3',NULL,NULL);
INSERT INTO hub_events VALUES(2,'2026-12-31T22:32:02.385+00:00','VERSION_READY',NULL,NULL,NULL,NULL,'Version 3 of alpine is ready','alpine','3',NULL,NULL);
INSERT INTO hub_events VALUES(3,'2026-12-31T22:32:02.385+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'alpine@latest now points to 3','alpine','3','latest',NULL);
INSERT INTO hub_events VALUES(4,'2026-12-31T22:32:02.385+00:00','RUN_FINISHED','lab',1,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(5,'2026-12-31T22:33:21.307+00:00','VERSION_DISCOVERED',NULL,NULL,NULL,NULL,'Version 20261231.1 of debian was discovered','debian','20261231.1',NULL,NULL);
INSERT INTO hub_events VALUES(6,'2026-12-31T22:33:21.307+00:00','RUN_FINISHED','lab',3,'SUCCEEDED',NULL,NULL,'debian',NULL,NULL,NULL);
INSERT INTO hub_events VALUES(7,'2026-12-31T22:34:12.959+00:00','VERSION_READY',NULL,NULL,NULL,NULL,'Version 20261231.1 of debian is ready','debian','20261231.1',NULL,NULL);
INSERT INTO hub_events VALUES(8,'2026-12-31T22:34:12.959+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'debian@latest now points to 20261231.1','debian','20261231.1','latest',NULL);
INSERT INTO hub_events VALUES(9,'2026-12-31T22:34:12.959+00:00','RUN_FINISHED','lab',4,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(10,'2026-12-31T22:34:27.531+00:00','RUN_FINISHED','edge',6,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(11,'2026-12-31T22:34:27.531+00:00','RUN_FINISHED','lab',5,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(12,'2026-12-31T22:34:42.531+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'debian@stable was moved to 20261231.1 by command line','debian','20261231.1','stable',NULL);
INSERT INTO hub_events VALUES(13,'2026-12-31T22:34:44.971+00:00','RUN_FINISHED','edge',8,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(14,'2026-12-31T22:34:44.987+00:00','RUN_FINISHED','lab',7,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(15,'2026-12-31T22:36:07.507+00:00','VERSION_DISCOVERED',NULL,NULL,NULL,NULL,'Version 20261231.2 of debian was discovered','debian','20261231.2',NULL,NULL);
INSERT INTO hub_events VALUES(16,'2026-12-31T22:36:07.507+00:00','RUN_FINISHED','lab',9,'SUCCEEDED',NULL,NULL,'debian',NULL,NULL,NULL);
INSERT INTO hub_events VALUES(17,'2026-12-31T22:36:59.285+00:00','VERSION_READY',NULL,NULL,NULL,NULL,'Version 20261231.2 of debian is ready','debian','20261231.2',NULL,NULL);
INSERT INTO hub_events VALUES(18,'2026-12-31T22:36:59.285+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'debian@latest now points to 20261231.2','debian','20261231.2','latest',NULL);
INSERT INTO hub_events VALUES(19,'2026-12-31T22:36:59.285+00:00','RUN_FINISHED','lab',10,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(20,'2026-12-31T22:37:12.531+00:00','RUN_FINISHED','edge',12,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(21,'2026-12-31T22:37:12.800+00:00','RUN_FINISHED','lab',11,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(22,'2026-12-31T22:37:27.531+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'debian@stable was moved to 20261231.2 by command line','debian','20261231.2','stable',NULL);
INSERT INTO hub_events VALUES(23,'2026-12-31T22:37:29.824+00:00','RUN_FINISHED','lab',13,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(24,'2026-12-31T22:37:29.950+00:00','RUN_FINISHED','edge',14,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(25,'2026-12-31T22:38:52.545+00:00','VERSION_DISCOVERED',NULL,NULL,NULL,NULL,'Version 20261231.3 of debian was discovered','debian','20261231.3',NULL,NULL);
INSERT INTO hub_events VALUES(26,'2026-12-31T22:38:52.545+00:00','RUN_FINISHED','lab',15,'SUCCEEDED',NULL,NULL,'debian',NULL,NULL,NULL);
INSERT INTO hub_events VALUES(27,'2026-12-31T22:39:46.887+00:00','VERSION_READY',NULL,NULL,NULL,NULL,'Version 20261231.3 of debian is ready','debian','20261231.3',NULL,NULL);
INSERT INTO hub_events VALUES(28,'2026-12-31T22:39:46.887+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'debian@latest now points to 20261231.3','debian','20261231.3','latest',NULL);
INSERT INTO hub_events VALUES(29,'2026-12-31T22:39:46.887+00:00','RUN_FINISHED','lab',16,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(30,'2026-12-31T22:39:57.531+00:00','RUN_FINISHED','edge',18,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(31,'2026-12-31T22:39:57.799+00:00','RUN_FINISHED','lab',17,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(32,'2026-12-31T22:40:12.531+00:00','VERSION_REVOKED',NULL,NULL,NULL,NULL,'Version 20261231.3 of debian was revoked by command line: Vulnerable','debian','20261231.3',NULL,NULL);
INSERT INTO hub_events VALUES(33,'2026-12-31T22:40:12.531+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'debian@latest now points to 20261231.2','debian','20261231.2','latest',NULL);
INSERT INTO hub_events VALUES(34,'2026-12-31T22:40:15.068+00:00','RUN_FINISHED','lab',19,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(35,'2026-12-31T22:40:31.973+00:00','RUN_FINISHED','lab',20,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(36,'2026-12-31T22:41:52.700+00:00','VERSION_DISCOVERED',NULL,NULL,NULL,NULL,'Version 20261231.4 of debian was discovered','debian','20261231.4',NULL,NULL);
INSERT INTO hub_events VALUES(37,'2026-12-31T22:41:52.700+00:00','RUN_FINISHED','lab',21,'SUCCEEDED',NULL,NULL,'debian',NULL,NULL,NULL);
INSERT INTO pending_original_removals VALUES(17,'debian-20261231.3','8afa8f125ede7bfc','2026-12-31T22:40:12.531+00:00');
INSERT INTO pending_original_removals VALUES(19,'debian-20261231.3','ce92293cc0828cee','2026-12-31T22:40:12.531+00:00');
INSERT INTO applied_tags VALUES('lab',90012,'7147d6c4a1bd06f0',NULL,'',0,NULL,NULL,NULL,NULL,NULL);
INSERT INTO applied_tags VALUES('lab',90013,'19ab15fab784f14a',NULL,'',0,NULL,NULL,NULL,NULL,NULL);
INSERT INTO applied_tags VALUES('edge',90010,'bcb80b78c44363dd',NULL,'',0,NULL,NULL,NULL,NULL,NULL);
INSERT INTO applied_tags VALUES('edge',90015,'ce92293cc0828cee',NULL,'revoked-856407d1-myc5d3ar',0,NULL,NULL,NULL,NULL,NULL);
INSERT INTO applied_tags VALUES('lab',90014,'8afa8f125ede7bfc',NULL,'revoked-b60e45a5-myc5d3ar',0,NULL,NULL,NULL,NULL,NULL);
INSERT INTO applied_tags VALUES('edge',90009,'270b6da8cba472c2',NULL,'',0,NULL,NULL,NULL,NULL,NULL);
INSERT INTO applied_tags VALUES('lab',90008,'8dc999681a71de7b',NULL,'',0,NULL,NULL,NULL,NULL,NULL);
INSERT INTO applied_tags VALUES('lab',90018,'6ce4b656b7352ba6',NULL,'',0,NULL,NULL,NULL,NULL,NULL);
INSERT INTO revoked_builds VALUES('8afa8f125ede7bfc','b60e45a51cce043c','2026-12-31T22:40:12.531+00:00',0,NULL);
INSERT INTO write_counts VALUES('api_tokens',1);
INSERT INTO write_counts VALUES('applied_tags',34);
INSERT INTO write_counts VALUES('audit_events',32);
INSERT INTO write_counts VALUES('channel_moves',7);
INSERT INTO write_counts VALUES('class_machines',10);
INSERT INTO write_counts VALUES('classes',5);
INSERT INTO write_counts VALUES('clusters',140);
INSERT INTO write_counts VALUES('families',2);
INSERT INTO write_counts VALUES('family_channels',9);
INSERT INTO write_counts VALUES('family_versions',15);
INSERT INTO write_counts VALUES('hub_events',37);
INSERT INTO write_counts VALUES('idempotent_results',1);
INSERT INTO write_counts VALUES('image_builds',44);
INSERT INTO write_counts VALUES('leases',768);
INSERT INTO write_counts VALUES('leftover_guests',0);
INSERT INTO write_counts VALUES('link_states',1);
INSERT INTO write_counts VALUES('nodes',33);
INSERT INTO write_counts VALUES('pending_original_removals',2);
INSERT INTO write_counts VALUES('pending_removals',7);
INSERT INTO write_counts VALUES('plan_blockers',2);
INSERT INTO write_counts VALUES('problem_records',49);
INSERT INTO write_counts VALUES('recovery_states',2);
INSERT INTO write_counts VALUES('replication_policies',1);
INSERT INTO write_counts VALUES('replication_runs',414);
INSERT INTO write_counts VALUES('replication_steps',439);
INSERT INTO write_counts VALUES('revoked_builds',1);
INSERT INTO write_counts VALUES('revoked_sessions',0);
INSERT INTO write_counts VALUES('servers',62);
INSERT INTO write_counts VALUES('stage_failures',0);
INSERT INTO write_counts VALUES('storages',6);
INSERT INTO write_counts VALUES('template_changes',31);
INSERT INTO write_counts VALUES('templates',630);
INSERT INTO write_counts VALUES('version_clones',0);
INSERT INTO write_counts VALUES('webhook_deliveries',191);
INSERT INTO write_counts VALUES('webhooks',39);
INSERT INTO changed_rows VALUES('Cluster','edge','edge',1105);
INSERT INTO changed_rows VALUES('Cluster','lab','lab',1108);
INSERT INTO changed_rows VALUES('Family','1',NULL,116);
INSERT INTO changed_rows VALUES('Family','2',NULL,1096);
INSERT INTO changed_rows VALUES('Feed','324de358df5f',NULL,0);
INSERT INTO changed_rows VALUES('Placements','edge','edge',915);
INSERT INTO changed_rows VALUES('Placements','lab','lab',1097);
INSERT INTO changed_rows VALUES('ReplicationRun','1','lab',117);
INSERT INTO changed_rows VALUES('ReplicationRun','10','lab',566);
INSERT INTO changed_rows VALUES('ReplicationRun','11','lab',595);
INSERT INTO changed_rows VALUES('ReplicationRun','12','edge',583);
INSERT INTO changed_rows VALUES('ReplicationRun','13','lab',677);
INSERT INTO changed_rows VALUES('ReplicationRun','14','edge',691);
INSERT INTO changed_rows VALUES('ReplicationRun','15','lab',752);
INSERT INTO changed_rows VALUES('ReplicationRun','16','lab',870);
INSERT INTO changed_rows VALUES('ReplicationRun','17','lab',899);
INSERT INTO changed_rows VALUES('ReplicationRun','18','edge',887);
INSERT INTO changed_rows VALUES('ReplicationRun','19','lab',962);
INSERT INTO changed_rows VALUES('ReplicationRun','2','edge',46);
INSERT INTO changed_rows VALUES('ReplicationRun','20','lab',1040);
INSERT INTO changed_rows VALUES('ReplicationRun','21','lab',1100);
INSERT INTO changed_rows VALUES('ReplicationRun','22','lab',1116);
INSERT INTO changed_rows VALUES('ReplicationRun','3','lab',174);
INSERT INTO changed_rows VALUES('ReplicationRun','4','lab',286);
INSERT INTO changed_rows VALUES('ReplicationRun','5','lab',297);
INSERT INTO changed_rows VALUES('ReplicationRun','6','edge',296);
INSERT INTO changed_rows VALUES('ReplicationRun','7','lab',389);
INSERT INTO changed_rows VALUES('ReplicationRun','8','edge',371);
INSERT INTO changed_rows VALUES('ReplicationRun','9','lab',447);
INSERT INTO changed_rows VALUES('ReplicationStep','1','lab',74);
INSERT INTO changed_rows VALUES('ReplicationStep','10','lab',530);
INSERT INTO changed_rows VALUES('ReplicationStep','11','lab',540);
INSERT INTO changed_rows VALUES('ReplicationStep','12','lab',588);
INSERT INTO changed_rows VALUES('ReplicationStep','13','edge',680);
INSERT INTO changed_rows VALUES('ReplicationStep','14','lab',650);
INSERT INTO changed_rows VALUES('ReplicationStep','15','lab',656);
INSERT INTO changed_rows VALUES('ReplicationStep','16','lab',737);
INSERT INTO changed_rows VALUES('ReplicationStep','17','lab',828);
INSERT INTO changed_rows VALUES('ReplicationStep','18','lab',846);
INSERT INTO changed_rows VALUES('ReplicationStep','19','lab',892);
INSERT INTO changed_rows VALUES('ReplicationStep','2','lab',107);
INSERT INTO changed_rows VALUES('ReplicationStep','20','lab',951);
INSERT INTO changed_rows VALUES('ReplicationStep','21','lab',937);
INSERT INTO changed_rows VALUES('ReplicationStep','22','lab',1011);
INSERT INTO changed_rows VALUES('ReplicationStep','23','lab',1002);
INSERT INTO changed_rows VALUES('ReplicationStep','24','lab',1038);
INSERT INTO changed_rows VALUES('ReplicationStep','25','lab',1032);
INSERT INTO changed_rows VALUES('ReplicationStep','26','lab',1025);
INSERT INTO changed_rows VALUES('ReplicationStep','27','lab',1085);
INSERT INTO changed_rows VALUES('ReplicationStep','28','lab',1102);
INSERT INTO changed_rows VALUES('ReplicationStep','29','lab',1119);
INSERT INTO changed_rows VALUES('ReplicationStep','3','lab',159);
INSERT INTO changed_rows VALUES('ReplicationStep','4','lab',256);
INSERT INTO changed_rows VALUES('ReplicationStep','5','lab',262);
INSERT INTO changed_rows VALUES('ReplicationStep','6','edge',356);
INSERT INTO changed_rows VALUES('ReplicationStep','7','lab',350);
INSERT INTO changed_rows VALUES('ReplicationStep','8','lab',374);
INSERT INTO changed_rows VALUES('ReplicationStep','9','lab',432);
INSERT INTO changed_rows VALUES('RevokedBuild','8afa8f125ede7bfc',NULL,901);
INSERT INTO changed_rows VALUES('Template','1','lab',36);
INSERT INTO changed_rows VALUES('Template','10','lab',694);
INSERT INTO changed_rows VALUES('Template','11','lab',921);
INSERT INTO changed_rows VALUES('Template','12','lab',894);
INSERT INTO changed_rows VALUES('Template','13','edge',966);
INSERT INTO changed_rows VALUES('Template','14','lab',695);
INSERT INTO changed_rows VALUES('Template','15','lab',696);
INSERT INTO changed_rows VALUES('Template','16','edge',699);
INSERT INTO changed_rows VALUES('Template','17','lab',922);
INSERT INTO changed_rows VALUES('Template','18','lab',939);
INSERT INTO changed_rows VALUES('Template','19','edge',967);
INSERT INTO changed_rows VALUES('Template','2','lab',41);
INSERT INTO changed_rows VALUES('Template','20','lab',964);
INSERT INTO changed_rows VALUES('Template','21','lab',1045);
INSERT INTO changed_rows VALUES('Template','22','lab',1044);
INSERT INTO changed_rows VALUES('Template','23','lab',1095);
INSERT INTO changed_rows VALUES('Template','3','lab',98);
INSERT INTO changed_rows VALUES('Template','4','lab',114);
INSERT INTO changed_rows VALUES('Template','5','lab',570);
INSERT INTO changed_rows VALUES('Template','6','lab',590);
INSERT INTO changed_rows VALUES('Template','7','edge',575);
INSERT INTO changed_rows VALUES('Template','8','lab',693);
INSERT INTO changed_rows VALUES('Template','9','edge',698);
INSERT INTO changed_rows VALUES('TemplateChange','1','lab',38);
INSERT INTO changed_rows VALUES('TemplateChange','10','lab',376);
INSERT INTO changed_rows VALUES('TemplateChange','11','lab',436);
INSERT INTO changed_rows VALUES('TemplateChange','12','lab',532);
INSERT INTO changed_rows VALUES('TemplateChange','13','edge',542);
INSERT INTO changed_rows VALUES('TemplateChange','14','lab',591);
INSERT INTO changed_rows VALUES('TemplateChange','15','lab',652);
INSERT INTO changed_rows VALUES('TemplateChange','16','lab',658);
INSERT INTO changed_rows VALUES('TemplateChange','17','edge',682);
INSERT INTO changed_rows VALUES('TemplateChange','18','lab',741);
INSERT INTO changed_rows VALUES('TemplateChange','19','lab',830);
INSERT INTO changed_rows VALUES('TemplateChange','2','lab',39);
INSERT INTO changed_rows VALUES('TemplateChange','20','edge',848);
INSERT INTO changed_rows VALUES('TemplateChange','21','lab',895);
INSERT INTO changed_rows VALUES('TemplateChange','22','lab',902);
INSERT INTO changed_rows VALUES('TemplateChange','23','edge',903);
INSERT INTO changed_rows VALUES('TemplateChange','24','lab',940);
INSERT INTO changed_rows VALUES('TemplateChange','25','lab',953);
INSERT INTO changed_rows VALUES('TemplateChange','26','lab',1004);
INSERT INTO changed_rows VALUES('TemplateChange','27','lab',1013);
INSERT INTO changed_rows VALUES('TemplateChange','28','lab',1089);
INSERT INTO changed_rows VALUES('TemplateChange','3','lab',76);
INSERT INTO changed_rows VALUES('TemplateChange','4','lab',109);
INSERT INTO changed_rows VALUES('TemplateChange','5','lab',163);
INSERT INTO changed_rows VALUES('TemplateChange','6','lab',258);
INSERT INTO changed_rows VALUES('TemplateChange','7','edge',264);
INSERT INTO changed_rows VALUES('TemplateChange','8','lab',352);
INSERT INTO changed_rows VALUES('TemplateChange','9','edge',358);
DELETE FROM sqlite_sequence;
INSERT INTO sqlite_sequence VALUES('leftover_guests',0);
INSERT INTO sqlite_sequence VALUES('pending_original_removals',19);
INSERT INTO sqlite_sequence VALUES('plan_blockers',1);
INSERT INTO sqlite_sequence VALUES('families',2);
INSERT INTO sqlite_sequence VALUES('family_channels',4);
INSERT INTO sqlite_sequence VALUES('audit_events',16);
INSERT INTO sqlite_sequence VALUES('webhooks',1);
INSERT INTO sqlite_sequence VALUES('replication_runs',22);
INSERT INTO sqlite_sequence VALUES('nodes',3);
INSERT INTO sqlite_sequence VALUES('storages',6);
INSERT INTO sqlite_sequence VALUES('templates',23);
INSERT INTO sqlite_sequence VALUES('template_changes',28);
INSERT INTO sqlite_sequence VALUES('family_versions',5);
INSERT INTO sqlite_sequence VALUES('hub_events',37);
INSERT INTO sqlite_sequence VALUES('webhook_deliveries',65);
INSERT INTO sqlite_sequence VALUES('replication_steps',29);
INSERT INTO sqlite_sequence VALUES('channel_moves',7);
INSERT INTO sqlite_sequence VALUES('image_builds',4);
INSERT INTO sqlite_sequence VALUES('api_tokens',1);
INSERT INTO sqlite_sequence VALUES('classes',1);
INSERT INTO sqlite_sequence VALUES('class_machines',3);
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
CREATE TRIGGER "noted_templates_template_update" AFTER UPDATE ON "templates" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."assigned_name" IS DISTINCT FROM NEW."assigned_name" OR OLD."proxmox_vmid" IS DISTINCT FROM NEW."proxmox_vmid" OR OLD."cluster_ip" IS DISTINCT FROM NEW."cluster_ip" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."node" IS DISTINCT FROM NEW."node" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."state" IS DISTINCT FROM NEW."state" OR OLD."is_replica" IS DISTINCT FROM NEW."is_replica" OR OLD."source_vmid" IS DISTINCT FROM NEW."source_vmid" OR OLD."source_node" IS DISTINCT FROM NEW."source_node" OR OLD."source_cluster_id" IS DISTINCT FROM NEW."source_cluster_id" OR OLD."is_class_template" IS DISTINCT FROM NEW."is_class_template" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."original_template_id" IS DISTINCT FROM NEW."original_template_id" OR OLD."created_by" IS DISTINCT FROM NEW."created_by" OR OLD."generation" IS DISTINCT FROM NEW."generation" OR OLD."machine_id" IS DISTINCT FROM NEW."machine_id" OR OLD."source_generation" IS DISTINCT FROM NEW."source_generation" OR OLD."build_id" IS DISTINCT FROM NEW."build_id" OR OLD."integrity" IS DISTINCT FROM NEW."integrity" OR OLD."integrity_detail" IS DISTINCT FROM NEW."integrity_detail" OR OLD."settings_baseline" IS DISTINCT FROM NEW."settings_baseline" OR OLD."compared_settings" IS DISTINCT FROM NEW."compared_settings" OR OLD."visible_digest" IS DISTINCT FROM NEW."visible_digest" OR OLD."password_changed_at" IS DISTINCT FROM NEW."password_changed_at" OR OLD."config_digest" IS DISTINCT FROM NEW."config_digest" OR OLD."disk_bytes" IS DISTINCT FROM NEW."disk_bytes" OR OLD."storage_names" IS DISTINCT FROM NEW."storage_names" OR OLD."on_shared_storage" IS DISTINCT FROM NEW."on_shared_storage" OR OLD."linked_clones" IS DISTINCT FROM NEW."linked_clones" OR OLD."cores" IS DISTINCT FROM NEW."cores" OR OLD."memory_bytes" IS DISTINCT FROM NEW."memory_bytes" OR OLD."os_type" IS DISTINCT FROM NEW."os_type" OR OLD."tags" IS DISTINCT FROM NEW."tags" OR OLD."pool" IS DISTINCT FROM NEW."pool" OR OLD."imported" IS DISTINCT FROM NEW."imported" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."missing_since" IS DISTINCT FROM NEW."missing_since" OR OLD."reopened_at" IS DISTINCT FROM NEW."reopened_at" OR OLD."copied_at" IS DISTINCT FROM NEW."copied_at" OR OLD."disk_created_at" IS DISTINCT FROM NEW."disk_created_at" OR OLD."built_at" IS DISTINCT FROM NEW."built_at" OR OLD."version_id" IS DISTINCT FROM NEW."version_id" OR OLD."integrity_code" IS DISTINCT FROM NEW."integrity_code" OR OLD."edit_decision" IS DISTINCT FROM NEW."edit_decision" OR OLD."original_baseline" IS DISTINCT FROM NEW."original_baseline" OR OLD."clone_storage_names" IS DISTINCT FROM NEW."clone_storage_names" OR OLD."discovered_at" IS DISTINCT FROM NEW."discovered_at" OR OLD."identity" IS DISTINCT FROM NEW."identity" OR OLD."history" IS DISTINCT FROM NEW."history" OR OLD."data_disks" IS DISTINCT FROM NEW."data_disks" OR OLD."source_profile" IS DISTINCT FROM NEW."source_profile" OR OLD."previous_profile" IS DISTINCT FROM NEW."previous_profile" OR OLD."may_be_newer" IS DISTINCT FROM NEW."may_be_newer" OR OLD."has_lost_marker" IS DISTINCT FROM NEW."has_lost_marker" OR OLD."orphaned_at" IS DISTINCT FROM NEW."orphaned_at" BEGIN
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
CREATE TRIGGER "noted_clusters_placements_update" AFTER UPDATE ON "clusters" WHEN OLD."quorate" IS DISTINCT FROM NEW."quorate" OR OLD."paused" IS DISTINCT FROM NEW."paused" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."file_policy" IS DISTINCT FROM NEW."file_policy" OR OLD."namesakes" IS DISTINCT FROM NEW."namesakes" OR OLD."used_aliases" IS DISTINCT FROM NEW."used_aliases" OR OLD."removed" IS DISTINCT FROM NEW."removed" OR OLD."due_work" IS DISTINCT FROM NEW."due_work" BEGIN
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
CREATE TRIGGER "noted_applied_tags_placements_update" AFTER UPDATE ON "applied_tags" WHEN OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."vmid" IS DISTINCT FROM NEW."vmid" OR OLD."generation" IS DISTINCT FROM NEW."generation" OR OLD."wanted" IS DISTINCT FROM NEW."wanted" OR OLD."channels" IS DISTINCT FROM NEW."channels" OR OLD."failures" IS DISTINCT FROM NEW."failures" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."retry_at" IS DISTINCT FROM NEW."retry_at" OR OLD."family" IS DISTINCT FROM NEW."family" OR OLD."in_use_since" IS DISTINCT FROM NEW."in_use_since" BEGIN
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
