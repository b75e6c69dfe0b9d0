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
, "pin_expires_at" DATETIME, "reference_host" TEXT, "token_expires_at" DATETIME, "file_policy" TEXT, "namesakes" TEXT NOT NULL DEFAULT '[]', "used_aliases" TEXT NOT NULL DEFAULT '[]');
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
    "updated_at" DATETIME NOT NULL,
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
    "updated_at" DATETIME NOT NULL, "error_cause" TEXT,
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
    GENERATED ALWAYS AS (coalesce("assigned_name", "name")) VIRTUAL,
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
CREATE TABLE write_counts (name TEXT PRIMARY KEY, number INTEGER NOT NULL) WITHOUT ROWID;
CREATE TABLE changed_rows (
    kind TEXT NOT NULL, row_key TEXT NOT NULL, cluster_id TEXT, position INTEGER NOT NULL, PRIMARY KEY (kind, row_key)
  ) WITHOUT ROWID;
INSERT INTO _prisma_migrations VALUES('44a844f0-f0a2-4349-8562-109947799273','7a4a2b113181614b9ba621057f0cb189588904794a377309928a76be39821eb6','2026-12-29 06:39:16','20261227000000_initial',NULL,NULL,'2026-12-29 06:39:16',1);
INSERT INTO _prisma_migrations VALUES('9016a6bc-f80f-4e21-b746-6d1ae1c850e3','fee1516881a7e8c52f7f7c50dc6af558b23cd66cce2c15cff692d6bfe2531ed0','2026-12-29 06:39:16','20261227000001_after_0_3_0',NULL,NULL,'2026-12-29 06:39:16',1);
INSERT INTO _prisma_migrations VALUES('f9b58d04-0b07-4ab9-af61-f848a9b356d0','25c9a6a1cc28e7e0cec670832ace1f17f7be6b8f57b6c44c6c2b8ae0e90c2848','2026-12-29 06:39:16','20261227000002_plan_blockers',NULL,NULL,'2026-12-29 06:39:16',1);
INSERT INTO _prisma_migrations VALUES('d2a7050c-b2e0-438e-804c-6d5884c70ff1','04d0b0e409aa70c61e8485badcbe9bf798dc71b181d07c4775f929c58900a7b4','2026-12-29 06:39:16','20261227000003_compared_settings',NULL,NULL,'2026-12-29 06:39:16',1);
INSERT INTO _prisma_migrations VALUES('682ebdde-89d8-4149-8a01-03a7fcf14ee5','79109aa10030fab24dd87359ffa552085cf4fc3d273906e6b2ce178a058cce3b','2026-12-29 06:39:16','20261227000004_facts',NULL,NULL,'2026-12-29 06:39:16',1);
INSERT INTO _prisma_migrations VALUES('50554ab6-162f-49a4-97c7-9a6c57fb294d','933a129d70f56863436541b115e312c98f87174c5790af6d0c70464fef14de82','2026-12-29 06:39:16','20261227000005_revoked_builds',NULL,NULL,'2026-12-29 06:39:16',1);
INSERT INTO _prisma_migrations VALUES('0679be53-c9d5-4acd-bb3a-ebffcc3c1c8f','f763e1e225dfdfbd3218d99492f30e087f19f9ec50f9c9ca7e4285cbde76e958','2026-12-29 06:39:16','20261227000006_blocked_runs',NULL,NULL,'2026-12-29 06:39:16',1);
INSERT INTO _prisma_migrations VALUES('e68077a9-8389-41eb-9d25-4b79712fd22d','9242a80c847ca3da6d87821ddbb1f047f6cba4d21063fa0c4f67eed0195a5273','2026-12-29 06:39:16','20261227000006_class_keys',NULL,NULL,'2026-12-29 06:39:16',1);
INSERT INTO _prisma_migrations VALUES('df9c9277-1fd3-4638-97eb-f25e75169a6e','9b2e3182d49bda952712fc62f2a6609237bbbe7858c746c3975e5fae0b40277c','2026-12-29 06:39:16','20261227000006_cleared_problems',NULL,NULL,'2026-12-29 06:39:16',1);
INSERT INTO _prisma_migrations VALUES('44969924-291d-41f5-bf9c-bd8a68c4e882','fc28099dcb5742c5d03a92e7a1403f3f328823689dd983ad856d829b5205f39b','2026-12-29 06:39:16','20261228000000_proxmox_name',NULL,NULL,'2026-12-29 06:39:16',1);
INSERT INTO _prisma_migrations VALUES('ff79f747-06e3-4aa1-a920-8a6bad9709f2','c0b5288db51d0c154a042e0d275e20d1f9567f6a866d3109c604340ca7ef0748','2026-12-29 06:39:16','20261228000001_change_kinds',NULL,NULL,'2026-12-29 06:39:16',1);
INSERT INTO _prisma_migrations VALUES('cc2d8cf4-5af1-484a-9fa1-2f85fa94e033','8c5d117fc6fdd2c4c51fef3f35a204a1910ec58fb915e6470b693927c42f49d0','2026-12-29 06:39:16','20261228000002_gotify',NULL,NULL,'2026-12-29 06:39:16',1);
INSERT INTO api_tokens VALUES(1,'ci','OPERATOR','["lab"]','270371a0c2fe13d9d0c16457e832710889ffbd6239194fe955961d66820bdd22','2026-12-29T06:48:16.361+00:00','2026-12-30T06:48:16.361+00:00',NULL,NULL,NULL);
INSERT INTO audit_events VALUES(1,'2026-12-29T06:39:16.361+00:00','command line',NULL,'ADMIN',NULL,'createWebhook','{"secret":"***","url":"http://127.0.0.1:35845/***"}',NULL,0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(2,'2026-12-29T06:39:51.361+00:00','command line',NULL,'ADMIN',NULL,'buildFamily','{"family":"debian"}','family debian',0,'DONE',NULL,3,1);
INSERT INTO audit_events VALUES(3,'2026-12-29T06:42:11.361+00:00','command line',NULL,'ADMIN',NULL,'replicate','{"dryRun":false,"retry":false}',NULL,0,'DONE',NULL,6,1);
INSERT INTO audit_events VALUES(4,'2026-12-29T06:42:26.361+00:00','command line',NULL,'ADMIN',NULL,'promoteVersion','{"channel":"stable","family":"debian","version":"20261229.1"}','family debian, channel stable, version 20261229.1',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(5,'2026-12-29T06:42:41.361+00:00','command line',NULL,'ADMIN',NULL,'buildFamily','{"family":"debian"}','family debian',0,'DONE',NULL,10,1);
INSERT INTO audit_events VALUES(6,'2026-12-29T06:45:01.361+00:00','command line',NULL,'ADMIN',NULL,'replicate','{"dryRun":false,"retry":false}',NULL,0,'DONE',NULL,13,1);
INSERT INTO audit_events VALUES(7,'2026-12-29T06:45:16.361+00:00','command line',NULL,'ADMIN',NULL,'promoteVersion','{"channel":"stable","family":"debian","version":"20261229.2"}','family debian, channel stable, version 20261229.2',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(8,'2026-12-29T06:45:31.361+00:00','command line',NULL,'ADMIN',NULL,'buildFamily','{"family":"debian"}','family debian',0,'DONE',NULL,17,1);
INSERT INTO audit_events VALUES(9,'2026-12-29T06:47:46.361+00:00','command line',NULL,'ADMIN',NULL,'replicate','{"dryRun":false,"retry":false}',NULL,0,'DONE',NULL,20,1);
INSERT INTO audit_events VALUES(10,'2026-12-29T06:48:01.361+00:00','command line',NULL,'ADMIN',NULL,'revokeVersion','{"family":"debian","reason":"Vulnerable","version":"20261229.3"}','family debian, version 20261229.3',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(11,'2026-12-29T06:48:16.361+00:00','command line',NULL,'ADMIN',NULL,'createToken','{"clusterIds":["lab"],"expiresAt":"2026-12-30T06:48:16.361Z","name":"ci","role":"OPERATOR"}','ci',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(12,'2026-12-29T06:48:16.361+00:00','command line',NULL,'ADMIN',NULL,'setReplicationPolicy','{"clusterId":"lab","dryRun":false,"policy":{"reservePercent":5}}','cluster lab',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(13,'2026-12-29T06:48:16.361+00:00','command line',NULL,'ADMIN',NULL,'createClass','{"clusterId":"lab","dryRun":false,"name":"Linux","roster":"Ada\nBen","source":"debian@stable"}','Linux, cluster lab',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(14,'2026-12-29T06:48:16.361+00:00','command line',NULL,'ADMIN',NULL,'deployClass','{"dryRun":false,"id":"1","idempotencyKey":"deployment"}','class 1',0,'DONE',NULL,24,1);
INSERT INTO audit_events VALUES(15,'2026-12-29T06:48:31.361+00:00','command line',NULL,'ADMIN',NULL,'acknowledgeProblem','{"key":"lab/templates/DUPLICATE_REPLICA/90007"}','problem lab/templates/DUPLICATE_REPLICA/90007',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(16,'2026-12-29T06:48:31.361+00:00','command line',NULL,'ADMIN',NULL,'buildFamily','{"family":"debian"}','family debian',0,'DONE',NULL,25,1);
INSERT INTO image_builds VALUES(1,'ik9zu2le1enw53zwx987','debian','20261229.1','lab',3,'SUCCEEDED','debian-13','http://127.0.0.1:33087/trixie/20261101-2537/debian-13-genericcloud-amd64-20261101-2537.qcow2','sha512:829fa48e22c2c70cc3a23b3768e97962060ab8c96670687825f442f92b6b99dfa11cc892d3984acc7fe6c7ec1444738d77b33e8a28949a4a419fd7322a731585','20261101-2537','2026-11-01T00:00:00.000+00:00','CHECKSUM',NULL,NULL,'0ffd3748a0e11a67','PASSED','74f603f7bf103740','{"imageFile":"template-hub-debian-d7322a731585.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}','{"vm":{"vmid":90002,"identity":"ec8833684501cde5","volume":"data:90002/vm-90002-disk-0.qcow2"},"clone":{"vmid":90003,"identity":"e977e9ce910d5586","startedAt":1798526399367},"hasPassedTest":true}',NULL,NULL,'2026-12-29T06:39:51.361+00:00','2026-12-29T06:41:01.291+00:00');
INSERT INTO image_builds VALUES(2,'j8ecec4nhvhjdlkj5on7','debian','20261229.2','lab',10,'SUCCEEDED','debian-13','http://127.0.0.1:33087/trixie/20261102-2537/debian-13-genericcloud-amd64-20261102-2537.qcow2','sha512:94377b774af3c6d4b7a88698004ebf32479e9c53e633418c07726dcdee6cac30e5bb6fbd793f4debf19fa820940693e51a5bace6f085afd85ee5a5c621980e12','20261102-2537','2026-11-02T00:00:00.000+00:00','CHECKSUM',NULL,NULL,'0ffd3748a0e11a67','PASSED','872eb60c499ad32b','{"imageFile":"template-hub-debian-a5c621980e12.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}','{"vm":{"vmid":90008,"identity":"ee154175a6fc6dee","volume":"data:90008/vm-90008-disk-0.qcow2"},"clone":{"vmid":90009,"identity":"f9cde9e602d99039","startedAt":1798526569502},"hasPassedTest":true}',NULL,NULL,'2026-12-29T06:42:41.361+00:00','2026-12-29T06:43:51.359+00:00');
INSERT INTO image_builds VALUES(3,'o1s800zxotwxsdvd1u9f','debian','20261229.3','lab',17,'SUCCEEDED','debian-13','http://127.0.0.1:33087/trixie/20261103-2537/debian-13-genericcloud-amd64-20261103-2537.qcow2','sha512:dfecb06ad1968aaf957a17894a9993a5c63e2df7f80859bc8597745b65d227d5b04f1d8993d00bb2e7e8dd6a813496b87806de525b5c8e2098794eb9a27489e4','20261103-2537','2026-11-03T00:00:00.000+00:00','CHECKSUM',NULL,NULL,'0ffd3748a0e11a67','PASSED','5a1527289979d62e','{"imageFile":"template-hub-debian-4eb9a27489e4.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}','{"vm":{"vmid":90014,"identity":"f247abe3543c85e4","volume":"data:90014/vm-90014-disk-0.qcow2"},"clone":{"vmid":90015,"identity":"efaa026a5aad6e38","startedAt":1798526738413},"hasPassedTest":true}',NULL,NULL,'2026-12-29T06:45:31.361+00:00','2026-12-29T06:46:40.250+00:00');
INSERT INTO image_builds VALUES(4,'6uiobmg3lf5n59aoxqor','debian','20261229.4','lab',25,'SUCCEEDED','debian-13','http://127.0.0.1:33087/trixie/20261104-2537/debian-13-genericcloud-amd64-20261104-2537.qcow2','sha512:6c07622d66054ea1e9a11e887610a145deff790f7f19146c1bbf33979c585be5dd63aa2bb317566029740ba7254ee9a6bfdb08e5c30fb8a1edca3b7a562f399e','20261104-2537','2026-11-04T00:00:00.000+00:00','CHECKSUM',NULL,NULL,'0ffd3748a0e11a67','PASSED','892ccd27579a13a0','{"imageFile":"template-hub-debian-3b7a562f399e.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}','{"vm":{"vmid":90018,"identity":"5c958a13a9470aa8","volume":"data:90018/vm-90018-disk-0.qcow2"},"clone":{"vmid":90019,"identity":"72ca31dcfa569e91","startedAt":1798526919462},"hasPassedTest":true}',NULL,NULL,'2026-12-29T06:48:31.361+00:00','2026-12-29T06:49:41.306+00:00');
INSERT INTO classes VALUES(1,'Linux',NULL,NULL,NULL,NULL,NULL,NULL,0,'lab',90008,'debian-20261229.2','872eb60c499ad32b',NULL,NULL,'',10000,10099,'<class>-<student>','','{"students":2,"teacherMachine":true,"start":false,"allowFullClones":false,"teacherOnly":false}','READY',1,0,'2026-12-29T06:39:31.540+00:00','2026-12-29T06:39:32.168+00:00','yfhw9kibzrti3zbi3g5l');
INSERT INTO class_machines VALUES(1,1,'lab','STUDENT','PRESENT',1,10003,'lab1','Linux-Ada','Ada',NULL,10000,1,1,NULL,10003,NULL,NULL,'2026-12-29T06:39:31.541+00:00',NULL,'2026-12-29T06:48:19.423+00:00');
INSERT INTO class_machines VALUES(2,1,'lab','STUDENT','PRESENT',2,10004,'lab2','Linux-Ben','Ben',NULL,10001,1,1,NULL,10004,NULL,NULL,'2026-12-29T06:39:31.541+00:00',NULL,'2026-12-29T06:48:18.955+00:00');
INSERT INTO class_machines VALUES(3,1,'lab','TEACHER','PRESENT',NULL,10002,'lab1','Linux-teacher',NULL,NULL,NULL,1,1,NULL,NULL,NULL,NULL,'2026-12-29T06:39:31.679+00:00',NULL,'2026-12-29T06:48:20.804+00:00');
INSERT INTO clusters VALUES('lab','lab','127.0.1.1',8006,1,'lab','9.2.11',1,NULL,NULL,NULL,'{}','[]','{"10000":10001,"90000":90020}',0,NULL,NULL,'ONLINE','2026-12-29T06:39:16.361+00:00','2026-12-29T06:49:41.306+00:00','2026-12-29T06:49:41.306+00:00',NULL,NULL,NULL,'{"lab1":{"seenAt":"2026-12-29T06:49:41.306Z","used":2863311530},"lab2":{"seenAt":"2026-12-29T06:49:41.306Z","used":2863311530},"lab1/data":{"seenAt":"2026-12-29T06:49:41.306Z","total":1099511627776,"available":1097154428928},"lab1/local":{"seenAt":"2026-12-29T06:49:41.306Z","total":107374182400,"available":107374182400},"lab2/data":{"seenAt":"2026-12-29T06:49:41.306Z","total":1099511627776,"available":1097959735296},"lab2/local":{"seenAt":"2026-12-29T06:49:41.306Z","total":107374182400,"available":107374182400}}','2026-12-29T06:39:16.992+00:00','2026-12-29T06:39:33.483+00:00',NULL,NULL,NULL,NULL,'[]','["debian-latest","debian-stable"]');
INSERT INTO clusters VALUES('edge','edge','127.0.2.1',8006,1,'edge','9.2.11',1,NULL,NULL,NULL,'{}','[]','{"90000":90016}',0,NULL,NULL,'ONLINE','2026-12-29T06:39:16.361+00:00','2026-12-29T06:48:01.643+00:00','2026-12-29T06:48:01.643+00:00',NULL,NULL,NULL,'{"edge1":{"seenAt":"2026-12-29T06:48:01.643Z","used":2863311530},"edge1/data":{"seenAt":"2026-12-29T06:48:01.643Z","total":1099511627776,"available":1098437885952},"edge1/local":{"seenAt":"2026-12-29T06:48:01.643Z","total":107374182400,"available":107374182400}}','2026-12-29T06:39:16.992+00:00','2026-12-29T06:39:33.468+00:00',NULL,NULL,NULL,NULL,'[]','["debian-latest","debian-stable"]');
INSERT INTO nodes VALUES(1,'lab','lab1','ONLINE','9.2.11',8,34359738368,11,NULL,NULL);
INSERT INTO nodes VALUES(2,'lab','lab2','ONLINE','9.2.11',8,34359738368,8,NULL,NULL);
INSERT INTO nodes VALUES(3,'edge','edge1','ONLINE','9.2.11',8,34359738368,4,NULL,NULL);
INSERT INTO storages VALUES(1,'lab','lab1','data','dir',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(2,'lab','lab1','local','dir',0,'import,iso,vztmpl',1,1);
INSERT INTO storages VALUES(3,'lab','lab2','data','dir',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(4,'lab','lab2','local','dir',0,'import,iso,vztmpl',1,1);
INSERT INTO storages VALUES(5,'edge','edge1','data','dir',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(6,'edge','edge1','local','dir',0,'import,iso,vztmpl',1,1);
INSERT INTO link_states VALUES('lab','edge','{"paused":false,"templates":{"include":{"names":["debian*"],"tags":[],"pools":[],"vmids":[]},"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"storage":{},"bridge":{},"concurrency":2,"quietHours":[],"timezone":"UTC","outdated":"replace"}',NULL,NULL,NULL);
INSERT INTO families VALUES(1,'alpine','{"name":"alpine","originals":{"names":["alpine-*"],"tags":[],"pools":[],"vmids":[]},"version":{"from":"NAME","pattern":"alpine-(?<version>.+)","order":"NUMBER"},"latestAfterMinutes":0,"channels":"none","keep":{},"aliases":{},"removeOriginals":false,"graceDays":30}',1,0,0,'[]','2026-12-29T06:39:17.113+00:00','2026-12-29T06:39:17.113+00:00');
INSERT INTO families VALUES(2,'debian','{"name":"debian","source":{"cluster":"lab","image":"debian-13","mirror":"http://127.0.0.1:33087","diskGiB":4,"options":{"ciuser":"admin"},"packages":[],"bootTest":true,"timeoutMinutes":20},"latestAfterMinutes":0,"channels":"none","keep":{"versions":5},"aliases":{"latest":"debian-latest","stable":"debian-stable"},"removeOriginals":true,"graceDays":30}',0,0,1000000,'[]','2026-12-29T06:39:19.892+00:00','2026-12-29T06:39:19.892+00:00');
INSERT INTO family_versions VALUES(1,1,'3','{"accepted":["878ba5caa05543c8"],"excluded":[]}','2026-12-29T06:39:16.361+00:00','2026-12-29T06:39:36.483+00:00',NULL,NULL,0,NULL,0,NULL,NULL);
INSERT INTO family_versions VALUES(2,2,'20261229.1','{"accepted":["74f603f7bf103740"],"excluded":[],"machines":{"74f603f7bf103740":"5e202f374f61f5b0"}}','2026-12-29T06:41:01.291+00:00','2026-12-29T06:41:56.837+00:00',NULL,'926df94610f518f6',0,NULL,0,NULL,NULL);
INSERT INTO family_versions VALUES(3,2,'20261229.2','{"accepted":["872eb60c499ad32b"],"excluded":[],"machines":{"872eb60c499ad32b":"9dc0b7b826c1d831"}}','2026-12-29T06:43:51.359+00:00','2026-12-29T06:44:46.512+00:00',NULL,'926df94610f518f6',0,NULL,0,NULL,NULL);
INSERT INTO family_versions VALUES(4,2,'20261229.3','{"accepted":["5a1527289979d62e"],"excluded":[],"machines":{"5a1527289979d62e":"66ea39298fe52c0a"}}','2026-12-29T06:46:40.250+00:00','2026-12-29T06:47:35.516+00:00','2026-12-29T06:48:01.361+00:00','926df94610f518f6',1,'2026-12-29T06:48:01.361+00:00',0,'Vulnerable','command line');
INSERT INTO family_versions VALUES(5,2,'20261229.4','{"accepted":["892ccd27579a13a0"],"excluded":[],"machines":{"892ccd27579a13a0":"851ddcb33ea7335a"}}','2026-12-29T06:49:41.306+00:00',NULL,NULL,'926df94610f518f6',0,NULL,0,NULL,NULL);
INSERT INTO family_channels VALUES(1,1,'latest',1,'2026-12-29T06:39:36.483+00:00');
INSERT INTO family_channels VALUES(2,2,'latest',3,'2026-12-29T06:48:01.361+00:00');
INSERT INTO family_channels VALUES(3,2,'stable',3,'2026-12-29T06:45:16.361+00:00');
INSERT INTO channel_moves VALUES(1,1,'latest','2026-12-29T06:39:36.483+00:00',NULL,NULL,NULL,'3',NULL,NULL);
INSERT INTO channel_moves VALUES(2,2,'latest','2026-12-29T06:41:56.837+00:00',NULL,NULL,NULL,'20261229.1',NULL,NULL);
INSERT INTO channel_moves VALUES(3,2,'stable','2026-12-29T06:42:26.361+00:00','command line',NULL,NULL,'20261229.1',NULL,'0');
INSERT INTO channel_moves VALUES(4,2,'latest','2026-12-29T06:44:46.512+00:00',NULL,'20261229.1',NULL,'20261229.2',NULL,NULL);
INSERT INTO channel_moves VALUES(5,2,'stable','2026-12-29T06:45:16.361+00:00','command line','20261229.1','{"accepted":["74f603f7bf103740"],"excluded":[],"machines":{"74f603f7bf103740":"5e202f374f61f5b0"}}','20261229.2',NULL,'0');
INSERT INTO channel_moves VALUES(6,2,'latest','2026-12-29T06:47:35.516+00:00',NULL,'20261229.2',NULL,'20261229.3',NULL,NULL);
INSERT INTO channel_moves VALUES(7,2,'latest','2026-12-29T06:48:01.361+00:00',NULL,'20261229.3',NULL,'20261229.2',NULL,NULL);
INSERT INTO problem_records VALUES('lab/templates/DUPLICATE_REPLICA/90007','lab','2026-12-29T06:44:46.512+00:00','WARNING','lab2','{"kind":"DUPLICATED","code":"DUPLICATE_REPLICA","subject":"templates","vmid":90007,"title":"Duplicate replica","message":"Node lab2 has 2 replicas of template 90002, so replica 90007 is not needed","commands":["template-hub replicate remove 90007 --cluster lab"]}',0,NULL,1,NULL,0);
INSERT INTO problem_records VALUES('lab/removals/IN_GRACE_PERIOD/90014','lab','2026-12-29T06:48:01.643+00:00','INFO','lab1','{"kind":"PENDING","code":"IN_GRACE_PERIOD","subject":"removals","vmid":90014,"title":"Removal pending","message":"debian-20261229.3-revoked-90014 (90014) on lab1 has not been removed yet: Original template 90014 will be removed on 2027-01-28 because family debian has retired version 20261229.3. To keep the template, point a channel to 20261229.3, after undoing any revocation.","commands":[]}',0,NULL,0,NULL,0);
INSERT INTO problem_records VALUES('lab/replicas/REPLICA_MISSING/90018','lab','2026-12-29T06:49:41.306+00:00','INFO','lab2','{"kind":"PENDING","code":"REPLICA_MISSING","subject":"replicas","vmid":90018,"title":"Copy missing","message":"debian-20261229.4 (90018): The node has no replica","commands":["template-hub replicate run --cluster lab --vmid 90018"]}',0,NULL,0,NULL,0);
INSERT INTO pending_removals VALUES('lab',90014,'debian-20261229.3-revoked-90014','lab1','RETIRED_ORIGINAL','["RETIRED_ORIGINAL",17,"5a1527289979d62e","0",[4,"2026-12-29T06:48:01.361Z","926df94610f518f6"]]',NULL,1,0,'IN_GRACE_PERIOD','Original template 90014 will be removed on 2027-01-28 because family debian has retired version 20261229.3. To keep the template, point a channel to 20261229.3, after undoing any revocation.');
INSERT INTO recovery_states VALUES('edge','0','[]');
INSERT INTO recovery_states VALUES('lab','0','[]');
INSERT INTO replication_runs VALUES(1,'REPLICATION','lab','BOOT','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,2,2,0,2147483648,2147483648,0,NULL,'2026-12-29T06:39:34.453+00:00',NULL,NULL,NULL,'2026-12-29T06:39:16.361+00:00','2026-12-29T06:39:16.361+00:00','2026-12-29T06:39:36.483+00:00','2026-12-29T06:39:19.761+00:00');
INSERT INTO replication_runs VALUES(2,'REPLICATION','edge','BOOT','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:39:16.361+00:00','2026-12-29T06:39:16.361+00:00','2026-12-29T06:39:16.361+00:00','2026-12-29T06:39:18.759+00:00');
INSERT INTO replication_runs VALUES(3,'BUILD','lab','COMMAND','FINISHED','SUCCEEDED','{"sourceHash":"3d1c9c2b560a393b","force":false,"retry":false,"isAdmin":true}',NULL,'debian',NULL,1,1,0,0,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:39:51.361+00:00','2026-12-29T06:39:51.361+00:00','2026-12-29T06:41:01.291+00:00','2026-12-29T06:39:20.606+00:00');
INSERT INTO replication_runs VALUES(4,'REPLICATION','lab','TIMER','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,2,2,0,8589934592,8589934592,0,NULL,'2026-12-29T06:41:51.779+00:00',NULL,NULL,NULL,'2026-12-29T06:41:01.291+00:00','2026-12-29T06:41:01.291+00:00','2026-12-29T06:41:56.837+00:00','2026-12-29T06:39:21.898+00:00');
INSERT INTO replication_runs VALUES(5,'REPLICATION','edge','TIMER','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:41:56.837+00:00','2026-12-29T06:41:56.837+00:00','2026-12-29T06:41:56.837+00:00','2026-12-29T06:39:21.944+00:00');
INSERT INTO replication_runs VALUES(6,'REPLICATION','lab','COMMAND','FINISHED','SUCCEEDED','{"asked":true,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:42:11.361+00:00','2026-12-29T06:42:11.361+00:00','2026-12-29T06:42:11.361+00:00','2026-12-29T06:39:22.290+00:00');
INSERT INTO replication_runs VALUES(7,'REPLICATION','edge','COMMAND','FINISHED','SUCCEEDED','{"asked":true,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:42:11.361+00:00','2026-12-29T06:42:11.361+00:00','2026-12-29T06:42:11.361+00:00','2026-12-29T06:39:22.208+00:00');
INSERT INTO replication_runs VALUES(8,'REPLICATION','edge','TIMER','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,1,1,0,4294967296,4294967296,0,NULL,'2026-12-29T06:42:28.493+00:00',NULL,NULL,NULL,'2026-12-29T06:42:26.361+00:00','2026-12-29T06:42:26.361+00:00','2026-12-29T06:42:28.766+00:00','2026-12-29T06:39:23.347+00:00');
INSERT INTO replication_runs VALUES(9,'REPLICATION','lab','TIMER','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,2,2,0,8589934592,8589934592,0,NULL,'2026-12-29T06:42:28.384+00:00',NULL,NULL,NULL,'2026-12-29T06:42:26.361+00:00','2026-12-29T06:42:26.361+00:00','2026-12-29T06:42:28.817+00:00','2026-12-29T06:39:23.586+00:00');
INSERT INTO replication_runs VALUES(10,'BUILD','lab','COMMAND','FINISHED','SUCCEEDED','{"sourceHash":"3d1c9c2b560a393b","force":false,"retry":false,"isAdmin":true}',NULL,'debian',NULL,1,1,0,0,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:42:41.361+00:00','2026-12-29T06:42:41.361+00:00','2026-12-29T06:43:51.359+00:00','2026-12-29T06:39:24.260+00:00');
INSERT INTO replication_runs VALUES(11,'REPLICATION','lab','TIMER','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,2,2,0,8589934592,8589934592,0,NULL,'2026-12-29T06:44:40.316+00:00',NULL,NULL,NULL,'2026-12-29T06:43:51.359+00:00','2026-12-29T06:43:51.359+00:00','2026-12-29T06:44:46.512+00:00','2026-12-29T06:39:25.477+00:00');
INSERT INTO replication_runs VALUES(12,'REPLICATION','edge','TIMER','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:44:46.512+00:00','2026-12-29T06:44:46.512+00:00','2026-12-29T06:44:46.512+00:00','2026-12-29T06:39:25.530+00:00');
INSERT INTO replication_runs VALUES(13,'REPLICATION','lab','COMMAND','FINISHED','SUCCEEDED','{"asked":true,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:45:01.361+00:00','2026-12-29T06:45:01.361+00:00','2026-12-29T06:45:01.361+00:00','2026-12-29T06:39:25.997+00:00');
INSERT INTO replication_runs VALUES(14,'REPLICATION','edge','COMMAND','FINISHED','SUCCEEDED','{"asked":true,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:45:01.361+00:00','2026-12-29T06:45:01.361+00:00','2026-12-29T06:45:01.361+00:00','2026-12-29T06:39:25.888+00:00');
INSERT INTO replication_runs VALUES(15,'REPLICATION','edge','TIMER','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,1,1,0,4294967296,4294967296,0,NULL,'2026-12-29T06:45:18.429+00:00',NULL,NULL,NULL,'2026-12-29T06:45:16.361+00:00','2026-12-29T06:45:16.361+00:00','2026-12-29T06:45:18.697+00:00','2026-12-29T06:39:27.048+00:00');
INSERT INTO replication_runs VALUES(16,'REPLICATION','lab','TIMER','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,2,2,0,8589934592,8589934592,0,NULL,'2026-12-29T06:45:18.328+00:00',NULL,NULL,NULL,'2026-12-29T06:45:16.361+00:00','2026-12-29T06:45:16.361+00:00','2026-12-29T06:45:18.714+00:00','2026-12-29T06:39:27.258+00:00');
INSERT INTO replication_runs VALUES(17,'BUILD','lab','COMMAND','FINISHED','SUCCEEDED','{"sourceHash":"3d1c9c2b560a393b","force":false,"retry":false,"isAdmin":true}',NULL,'debian',NULL,1,1,0,0,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:45:31.361+00:00','2026-12-29T06:45:31.361+00:00','2026-12-29T06:46:40.250+00:00','2026-12-29T06:39:27.965+00:00');
INSERT INTO replication_runs VALUES(18,'REPLICATION','lab','TIMER','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,2,2,0,8589934592,8589934592,0,NULL,'2026-12-29T06:47:32.121+00:00',NULL,NULL,NULL,'2026-12-29T06:46:40.250+00:00','2026-12-29T06:46:40.250+00:00','2026-12-29T06:47:35.516+00:00','2026-12-29T06:39:29.238+00:00');
INSERT INTO replication_runs VALUES(19,'REPLICATION','edge','TIMER','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:47:35.516+00:00','2026-12-29T06:47:35.516+00:00','2026-12-29T06:47:35.516+00:00','2026-12-29T06:39:29.254+00:00');
INSERT INTO replication_runs VALUES(20,'REPLICATION','lab','COMMAND','FINISHED','SUCCEEDED','{"asked":true,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:47:46.361+00:00','2026-12-29T06:47:46.361+00:00','2026-12-29T06:47:46.361+00:00','2026-12-29T06:39:29.748+00:00');
INSERT INTO replication_runs VALUES(21,'REPLICATION','edge','COMMAND','FINISHED','SUCCEEDED','{"asked":true,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:47:46.361+00:00','2026-12-29T06:47:46.361+00:00','2026-12-29T06:47:46.361+00:00','2026-12-29T06:39:29.639+00:00');
INSERT INTO replication_runs VALUES(22,'REPLICATION','edge','TIMER','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,1,1,0,0,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:48:01.361+00:00','2026-12-29T06:48:01.361+00:00','2026-12-29T06:48:01.643+00:00','2026-12-29T06:39:31.001+00:00');
INSERT INTO replication_runs VALUES(23,'REPLICATION','lab','TIMER','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,1,1,0,0,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:48:01.361+00:00','2026-12-29T06:48:01.361+00:00','2026-12-29T06:48:01.652+00:00','2026-12-29T06:39:31.250+00:00');
INSERT INTO replication_runs VALUES(24,'CLASS_DEPLOY','lab','COMMAND','FINISHED','SUCCEEDED','{"students":2,"allowFullClones":false,"teacherMachine":true,"teacherOnly":false,"idempotencyKey":"5e7a6e5cfc00744abe677e906caaa7d4f9cc91b756816201d3f1af0e3165db57","token":"dqlssjplyck5etywmi3x"}',1,NULL,NULL,5,5,0,12884901888,12884901888,0,NULL,'2026-12-29T06:48:20.804+00:00',NULL,NULL,NULL,'2026-12-29T06:48:16.361+00:00','2026-12-29T06:48:16.361+00:00','2026-12-29T06:48:20.804+00:00','2026-12-29T06:39:32.159+00:00');
INSERT INTO replication_runs VALUES(25,'BUILD','lab','COMMAND','FINISHED','SUCCEEDED','{"sourceHash":"3d1c9c2b560a393b","force":false,"retry":false,"isAdmin":true}',NULL,'debian',NULL,1,1,0,0,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:48:31.361+00:00','2026-12-29T06:48:31.361+00:00','2026-12-29T06:49:41.306+00:00','2026-12-29T06:39:33.063+00:00');
INSERT INTO replication_runs VALUES(26,'REPLICATION','lab','TIMER','RUNNING',NULL,'{"asked":false,"retry":false}',NULL,NULL,NULL,2,0,0,8589934592,2147483648,0,NULL,'2026-12-29T06:49:43.264+00:00',NULL,NULL,NULL,'2026-12-29T06:49:41.306+00:00','2026-12-29T06:49:41.306+00:00',NULL,'2026-12-29T06:39:33.653+00:00');
INSERT INTO replication_steps VALUES(1,1,'lab','REPLICA','QEMU','DONE',9000,'lab1','89a42549ad822e94',9000,'lab1','lab2',NULL,'LOCAL_MIGRATE','router-replica',90000,NULL,NULL,NULL,NULL,'grr587243bcusah7dck2',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":9000}]}],"content":"4375fef20c26e97f"},"prepared":true,"made":"fc01d4570e8f50de router-replica-incomplete-90000","identity":"c80cad1269ce9df9","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":1073741824},"avoid":[],"result":{"generation":"fc01d4570e8f50de","configDigest":"af9d98e03b5df40bd63fd6eb9cee995d63fc374d"}}','{"template":"ed37085ab8919015","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"fb1fd0ec7dbd3c8a","room":1099301912576}',NULL,0,NULL,1073741824,1073741824,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:39:18.917+00:00','2026-12-29T06:39:16.361+00:00','2026-12-29T06:39:25.415+00:00','2026-12-29T06:39:19.409+00:00',NULL);
INSERT INTO replication_steps VALUES(2,1,'lab','REPLICA','LXC','DONE',9100,'lab1','878ba5caa05543c8',9100,'lab1','lab2',NULL,'LOCAL_MIGRATE','alpine-3-replica',90001,NULL,NULL,NULL,NULL,'v1mybbf2o7fvw5elyeon',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":9100}]}],"content":"b1e81c74b3d20d61"},"prepared":true,"made":"8c74396859a0ae63 alpine-3-replica-incomplete-90001","identity":"bcceb0189022d8f9","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":1073741824},"avoid":[],"result":{"generation":"8c74396859a0ae63","configDigest":"259d0f2357ed242c7ad6e289d075761e62274dfb"}}','{"template":"57ab1e30682d8a70","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"5b229353fdb25478","room":1099301912576}',NULL,0,NULL,1073741824,1073741824,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:39:18.917+00:00','2026-12-29T06:39:25.415+00:00','2026-12-29T06:39:36.483+00:00','2026-12-29T06:39:19.608+00:00',NULL);
INSERT INTO replication_steps VALUES(3,3,'lab','BUILD','QEMU','DONE',0,NULL,NULL,NULL,NULL,'lab1','data','IMPORT','debian-20261229.1',90002,NULL,NULL,NULL,NULL,'ik9zu2le1enw53zwx987',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:39:20.126+00:00','2026-12-29T06:39:51.361+00:00','2026-12-29T06:41:01.291+00:00','2026-12-29T06:39:20.587+00:00',NULL);
INSERT INTO replication_steps VALUES(4,4,'lab','REPLICA','QEMU','DONE',90002,'lab1','74f603f7bf103740',90002,'lab1','lab2',NULL,'LOCAL_MIGRATE','debian-20261229.1-replica',90005,NULL,NULL,NULL,NULL,'fgf1isxd04292v87z6tf',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90002}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"eb88fa0672172bb8 debian-20261229.1-replica-incomplete-90005","identity":"bdfae57fce06eefc","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"eb88fa0672172bb8","configDigest":"30d670b24c40fa605da3076d4a35e922bf31c6a9"}}','{"template":"e66038453e77cf14","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"337a754ff5e7f41e","room":1099033477120}',NULL,0,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:39:20.940+00:00','2026-12-29T06:41:06.361+00:00','2026-12-29T06:41:50.192+00:00','2026-12-29T06:39:21.488+00:00',NULL);
INSERT INTO replication_steps VALUES(5,4,'lab','TRANSFER','QEMU','DONE',90002,'lab1','74f603f7bf103740',90002,'lab1','lab1',NULL,'REMOTE_MIGRATE','debian-20261229.1',NULL,'edge','edge1',90003,'UPID:edge1:000003F0:0005A81A:6B3355FF:qmtunnel:90003:hub@pve!link:','vqdiirutqkbyyzyhrebn',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","basis":"bdaec6d356820cf9","concurrency":2}},"prepared":true,"made":"e73e124bd8da3b38 debian-20261229.1-incomplete-90003","identity":"0b2e28ff9fa0c2b9","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[90003],"result":{"generation":"b0fa7f3244367db0","configDigest":"0ee55e472758e26868e77833f59805b90a348f88"}}',NULL,NULL,0,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:39:20.940+00:00','2026-12-29T06:41:01.291+00:00','2026-12-29T06:41:56.837+00:00','2026-12-29T06:39:21.585+00:00',NULL);
INSERT INTO replication_steps VALUES(6,8,'edge','REPLICA','QEMU','DONE',90003,'edge1','b0fa7f3244367db0',90003,'edge1','edge1',NULL,'FULL_CLONE','debian-20261229.1-replica',90004,NULL,NULL,NULL,NULL,'9dppbtckj0spwc9ul1p9',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"edge1","vmid":90003}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"9381d89a6c40647f debian-20261229.1-replica-incomplete-90004","identity":"febc0d3721ac93a4","write":{"phase":"CLONING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"9381d89a6c40647f","configDigest":"959b64377d1a7117bbb3d4a6c97799495717a52a"}}','{"template":"8ceb5db2e1b5ae8f","policy":"f46dc598bb22b503","storages":"2f2d273829c4c099","rights":"e94666b20afcd7ef","method":"f9fd04df303d3599","room":1099243192320}',NULL,0,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:39:22.824+00:00','2026-12-29T06:42:26.361+00:00','2026-12-29T06:42:28.766+00:00','2026-12-29T06:39:23.206+00:00',NULL);
INSERT INTO replication_steps VALUES(7,9,'lab','REPLICA','QEMU','DONE',90002,'lab1','74f603f7bf103740',90002,'lab1','lab1',NULL,'FULL_CLONE','debian-20261229.1-replica',90006,NULL,NULL,NULL,NULL,'jrvog3s5k5k3o5k8z7v6',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab1","vmid":90002}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab1/data"],"holders":[{"node":"lab2","vmid":90005},{"node":"lab2"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"89c7f9dfa887d356 debian-20261229.1-replica-incomplete-90006","identity":"313d46d0844c751d","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"89c7f9dfa887d356","configDigest":"5d279f6376ad86c7e4eafc84389c624dcf19cde2"}}','{"template":"25b69e49dcf4d74d","policy":"f46dc598bb22b503","storages":"eb9aadb75325a75e","rights":"e94666b20afcd7ef","method":"9f5ce6885b8e2cd6","room":1099033477120}',NULL,0,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:39:22.918+00:00','2026-12-29T06:42:26.361+00:00','2026-12-29T06:42:28.653+00:00','2026-12-29T06:39:23.177+00:00',NULL);
INSERT INTO replication_steps VALUES(8,9,'lab','REPLICA','QEMU','DONE',90002,'lab1','74f603f7bf103740',90005,'lab2','lab2',NULL,'FULL_CLONE','debian-20261229.1-replica',90007,NULL,NULL,NULL,NULL,'ipi6ra0j5u10pc38waxy',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90005}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90002},{"node":"lab1"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"ab120ef02018505d debian-20261229.1-replica-incomplete-90007","identity":"4da578b7195521ce","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"ab120ef02018505d","configDigest":"66a746d28f716b3e2b65ec3649a8ae7d5958e858"}}','{"template":"a44be6771e861ab5","policy":"f46dc598bb22b503","storages":"4adba4a6b3d95bd0","rights":"e94666b20afcd7ef","method":"d00bffabf8482af3","room":1099033477120}',NULL,0,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:39:22.918+00:00','2026-12-29T06:42:26.361+00:00','2026-12-29T06:42:28.817+00:00','2026-12-29T06:39:23.432+00:00',NULL);
INSERT INTO replication_steps VALUES(9,10,'lab','BUILD','QEMU','DONE',0,NULL,NULL,NULL,NULL,'lab1','data','IMPORT','debian-20261229.2',90008,NULL,NULL,NULL,NULL,'j8ecec4nhvhjdlkj5on7',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:39:23.828+00:00','2026-12-29T06:42:41.361+00:00','2026-12-29T06:43:51.359+00:00','2026-12-29T06:39:24.249+00:00',NULL);
INSERT INTO replication_steps VALUES(10,11,'lab','REPLICA','QEMU','DONE',90008,'lab1','872eb60c499ad32b',90008,'lab1','lab2',NULL,'LOCAL_MIGRATE','debian-20261229.2-replica',90011,NULL,NULL,NULL,NULL,'yjxmrqrlvyayue343cf9',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"51d3b33c02f55764 debian-20261229.2-replica-incomplete-90011","identity":"8e4f568b5b16a8e4","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"51d3b33c02f55764","configDigest":"6ca4ea6ec428d657378d8dc080ee946c69338724"}}','{"template":"b188ebdf1ec6dd1e","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"fcb091baf4834b09","room":1098496606208}',NULL,0,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:39:24.525+00:00','2026-12-29T06:43:56.361+00:00','2026-12-29T06:44:40.606+00:00','2026-12-29T06:39:24.946+00:00',NULL);
INSERT INTO replication_steps VALUES(11,11,'lab','TRANSFER','QEMU','DONE',90008,'lab1','872eb60c499ad32b',90008,'lab1','lab1',NULL,'REMOTE_MIGRATE','debian-20261229.2',NULL,'edge','edge1',90009,'UPID:edge1:00000427:0005EA87:6B3356A9:qmtunnel:90009:hub@pve!link:','chj0b4cyuzrhwhtge0bn',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","basis":"275af81305e3a969","concurrency":2}},"prepared":true,"made":"707b7586b1429e3b debian-20261229.2-incomplete-90009","identity":"9d9105fa09ab8865","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[90009],"result":{"generation":"35509bfc57b56f18","configDigest":"9c81bca797400d1ceb5a2d11c3f2705334fb3758"}}',NULL,NULL,0,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:39:24.525+00:00','2026-12-29T06:43:51.359+00:00','2026-12-29T06:44:46.512+00:00','2026-12-29T06:39:25.068+00:00',NULL);
INSERT INTO replication_steps VALUES(12,15,'edge','REPLICA','QEMU','DONE',90009,'edge1','35509bfc57b56f18',90009,'edge1','edge1',NULL,'FULL_CLONE','debian-20261229.2-replica',90010,NULL,NULL,NULL,NULL,'pdwkh6hdyrs9v1d73e56',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"edge1","vmid":90009}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"9be2e10ef6efa5d9 debian-20261229.2-replica-incomplete-90010","identity":"1dd7929be005e54b","write":{"phase":"CLONING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"9be2e10ef6efa5d9","configDigest":"57f13a31f9ab6b490e1b2fef3fd4ef881d77e751"}}','{"template":"9856df3d669ed44a","policy":"f46dc598bb22b503","storages":"2f2d273829c4c099","rights":"e94666b20afcd7ef","method":"62a0f0498249f468","room":1098706321408}',NULL,0,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:39:26.447+00:00','2026-12-29T06:45:16.361+00:00','2026-12-29T06:45:18.697+00:00','2026-12-29T06:39:26.901+00:00',NULL);
INSERT INTO replication_steps VALUES(13,16,'lab','REPLICA','QEMU','DONE',90008,'lab1','872eb60c499ad32b',90008,'lab1','lab1',NULL,'FULL_CLONE','debian-20261229.2-replica',90012,NULL,NULL,NULL,NULL,'jlmzkvoeenom49zvpz9o',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab1","vmid":90008}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab1/data"],"holders":[{"node":"lab2","vmid":90011},{"node":"lab2"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"66cc72deeda3f7eb debian-20261229.2-replica-incomplete-90012","identity":"4c6cd632de838bf5","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"66cc72deeda3f7eb","configDigest":"2dd8fdd6267973b4e9805a69b9ae6725a06f0ac8"}}','{"template":"bcfb8d787de5d276","policy":"f46dc598bb22b503","storages":"eb9aadb75325a75e","rights":"e94666b20afcd7ef","method":"656a60c03dde4a38","room":1098496606208}',NULL,0,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:39:26.556+00:00','2026-12-29T06:45:16.361+00:00','2026-12-29T06:45:18.610+00:00','2026-12-29T06:39:26.873+00:00',NULL);
INSERT INTO replication_steps VALUES(14,16,'lab','REPLICA','QEMU','DONE',90008,'lab1','872eb60c499ad32b',90011,'lab2','lab2',NULL,'FULL_CLONE','debian-20261229.2-replica',90013,NULL,NULL,NULL,NULL,'8wefzo9nqqch2y7jud11',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90011}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008},{"node":"lab1"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"c77aa9177810f178 debian-20261229.2-replica-incomplete-90013","identity":"c08eaee6301ed661","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"c77aa9177810f178","configDigest":"6f8d6bb092a3f8c87e6b45594c59373b2477fcfb"}}','{"template":"71869ff53bca8b60","policy":"f46dc598bb22b503","storages":"4adba4a6b3d95bd0","rights":"e94666b20afcd7ef","method":"60db1c5fa5638f6f","room":1098496606208}',NULL,0,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:39:26.556+00:00','2026-12-29T06:45:16.361+00:00','2026-12-29T06:45:18.714+00:00','2026-12-29T06:39:27.091+00:00',NULL);
INSERT INTO replication_steps VALUES(15,17,'lab','BUILD','QEMU','DONE',0,NULL,NULL,NULL,NULL,'lab1','data','IMPORT','debian-20261229.3',90014,NULL,NULL,NULL,NULL,'o1s800zxotwxsdvd1u9f',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:39:27.554+00:00','2026-12-29T06:45:31.361+00:00','2026-12-29T06:46:40.250+00:00','2026-12-29T06:39:27.951+00:00',NULL);
INSERT INTO replication_steps VALUES(16,18,'lab','REPLICA','QEMU','DONE',90014,'lab1','5a1527289979d62e',90014,'lab1','lab2',NULL,'LOCAL_MIGRATE','debian-20261229.3-replica',90017,NULL,NULL,NULL,NULL,'dm7c46yj9naed5q8bfcv',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90014}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"cb10f834c1ba3377 debian-20261229.3-replica-incomplete-90017","identity":"54320f039650b58f","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"cb10f834c1ba3377","configDigest":"c204fd051b878b9d56ae3737f31697a089482560"}}','{"template":"c309a76869cf5210","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"79a74fdc9a0a24bc","room":1097959735296}',NULL,0,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:39:28.237+00:00','2026-12-29T06:46:46.361+00:00','2026-12-29T06:47:32.380+00:00','2026-12-29T06:39:28.807+00:00',NULL);
INSERT INTO replication_steps VALUES(17,18,'lab','TRANSFER','QEMU','DONE',90014,'lab1','5a1527289979d62e',90014,'lab1','lab1',NULL,'REMOTE_MIGRATE','debian-20261229.3',NULL,'edge','edge1',90015,'UPID:edge1:00000453:00062C85:6B335752:qmtunnel:90015:hub@pve!link:','st8jitltmmx2cynnwey5',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","basis":"957ef1d11acdd212","concurrency":2}},"prepared":true,"made":"b91cb547f3ecb1d3 debian-20261229.3-incomplete-90015","identity":"ba0ed92e94c3e611","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[90015],"result":{"generation":"43b6d9be539f4f2b","configDigest":"287b8d370c952772344f5c8bf6dd77722bb864d5"}}',NULL,NULL,0,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:39:28.237+00:00','2026-12-29T06:46:40.250+00:00','2026-12-29T06:47:35.516+00:00','2026-12-29T06:39:28.904+00:00',NULL);
INSERT INTO replication_steps VALUES(18,22,'edge','REMOVE','QEMU','DONE',90014,NULL,NULL,NULL,NULL,'edge1',NULL,'REMOVE','debian-20261229.3-revoked-90015',90015,NULL,NULL,NULL,NULL,'7cs4agjozoy8gmxb4ge4',NULL,NULL,NULL,'{"recipe":{"stop":false,"made":"st8jitltmmx2cynnwey5","halfMade":false,"cause":"RETIRED","after":[]}}',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:39:30.563+00:00','2026-12-29T06:48:01.361+00:00','2026-12-29T06:48:01.643+00:00','2026-12-29T06:39:30.817+00:00',NULL);
INSERT INTO replication_steps VALUES(19,23,'lab','REMOVE','QEMU','DONE',90014,NULL,NULL,NULL,NULL,'lab2',NULL,'REMOVE','debian-20261229.3-replica-revoked-90017',90017,NULL,NULL,NULL,NULL,'612rp8z5its3fultd24e',NULL,NULL,NULL,'{"recipe":{"stop":false,"made":"dm7c46yj9naed5q8bfcv","halfMade":false,"cause":"RETIRED","after":[]}}',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:39:30.726+00:00','2026-12-29T06:48:01.361+00:00','2026-12-29T06:48:01.652+00:00','2026-12-29T06:39:31.061+00:00',NULL);
INSERT INTO replication_steps VALUES(20,24,'lab','CLASS_BASE','QEMU','DONE',90008,'lab1','872eb60c499ad32b',NULL,'lab1','lab1',NULL,'FULL_CLONE','Linux-base-lab1',10000,NULL,NULL,NULL,NULL,'kb979cxfxqtnsryqdv3r',NULL,1,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["lab1/data"],"after":[]},"prepared":true,"made":"ab0ec2106a173323 Linux-base-lab1-incomplete-10000","identity":"f74d6cf6ee290d9b","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"ab0ec2106a173323","configDigest":"92a8a37f9eab61e0ee7f874a0bbd7c6f7b6413ab"}}',NULL,NULL,0,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:39:31.672+00:00','2026-12-29T06:48:16.361+00:00','2026-12-29T06:48:18.756+00:00','2026-12-29T06:39:31.975+00:00',NULL);
INSERT INTO replication_steps VALUES(21,24,'lab','CLASS_BASE','QEMU','DONE',90008,'lab1','872eb60c499ad32b',90011,'lab2','lab2',NULL,'FULL_CLONE','Linux-base-lab2',10001,NULL,NULL,NULL,NULL,'5ehpe32hvfwy8p8nkqdb',NULL,1,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90011}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"d31b0cabc63d7564 Linux-base-lab2-incomplete-10001","identity":"4a3ad7ce285b4f30","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"d31b0cabc63d7564","configDigest":"a59625de53fecd694977a9a3e4928d607bc558ee"}}',NULL,NULL,0,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:39:31.672+00:00','2026-12-29T06:48:16.361+00:00','2026-12-29T06:48:18.673+00:00','2026-12-29T06:39:31.924+00:00',NULL);
INSERT INTO replication_steps VALUES(22,24,'lab','CLASS_TEACHER','QEMU','DONE',90008,'lab1','872eb60c499ad32b',NULL,'lab1','lab1',NULL,'FULL_CLONE','Linux-teacher',10002,NULL,NULL,NULL,NULL,'4x3p9w3g2uqx93xtrig5',NULL,1,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"storages":["lab1/data"],"after":[]},"prepared":true,"made":"cc71fc8e9f730bf3 Linux-teacher","machine":"9a3a40f7980f3de4","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}',NULL,NULL,0,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:39:31.672+00:00','2026-12-29T06:48:18.756+00:00','2026-12-29T06:48:20.804+00:00','2026-12-29T06:39:32.149+00:00',NULL);
INSERT INTO replication_steps VALUES(23,24,'lab','CLASS_STUDENT','QEMU','DONE',10000,'lab1','ab0ec2106a173323',NULL,'lab1','lab1',NULL,'LINKED_CLONE','Linux-Ada',10003,NULL,NULL,NULL,NULL,'o1lufmp65h7lqtbbzd7i',NULL,1,NULL,'{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"vmid":10003,"student":1,"storages":["lab1/data"],"after":[],"sourceStep":"kb979cxfxqtnsryqdv3r"},"prepared":true,"made":"da450e5f42971393 Linux-Ada","machine":"7ad156bc15ca77f1","avoid":[]}',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:39:31.672+00:00','2026-12-29T06:48:18.756+00:00','2026-12-29T06:48:19.423+00:00','2026-12-29T06:39:32.122+00:00',NULL);
INSERT INTO replication_steps VALUES(24,24,'lab','CLASS_STUDENT','QEMU','DONE',10001,'lab2','d31b0cabc63d7564',NULL,'lab2','lab2',NULL,'LINKED_CLONE','Linux-Ben',10004,NULL,NULL,NULL,NULL,'0l5amr7ew5dmov086d7c',NULL,1,NULL,'{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"vmid":10004,"student":2,"storages":["lab2/data"],"after":[],"sourceStep":"5ehpe32hvfwy8p8nkqdb"},"prepared":true,"made":"44054345a3a8988f Linux-Ben","machine":"7f430fe6d9afc389","avoid":[]}',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:39:31.672+00:00','2026-12-29T06:48:18.673+00:00','2026-12-29T06:48:18.955+00:00','2026-12-29T06:39:32.067+00:00',NULL);
INSERT INTO replication_steps VALUES(25,25,'lab','BUILD','QEMU','DONE',0,NULL,NULL,NULL,NULL,'lab1','data','IMPORT','debian-20261229.4',90018,NULL,NULL,NULL,NULL,'6uiobmg3lf5n59aoxqor',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:39:32.430+00:00','2026-12-29T06:48:31.361+00:00','2026-12-29T06:49:41.306+00:00','2026-12-29T06:39:33.043+00:00',NULL);
INSERT INTO replication_steps VALUES(26,26,'lab','REPLICA','QEMU','PLANNED',90018,'lab1','892ccd27579a13a0',90018,'lab1','lab2',NULL,'LOCAL_MIGRATE','debian-20261229.4-replica',NULL,NULL,NULL,NULL,NULL,'1ezzzy50rlkqb8hdd12a',NULL,NULL,NULL,'{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90018}]}],"content":"b54db90fdb64daa1"}}','{"template":"fc5cf378309526d5","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"fe0f38e9b89a59aa","room":1097154428928}',NULL,0,NULL,4294967296,0,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:39:33.454+00:00',NULL,NULL,'2026-12-29T06:39:33.454+00:00',NULL);
INSERT INTO replication_steps VALUES(27,26,'lab','TRANSFER','QEMU','MIGRATING',90018,'lab1','892ccd27579a13a0',90018,'lab1','lab1',NULL,'REMOTE_MIGRATE','debian-20261229.4',90020,'edge','edge1',90016,NULL,'93gaa8xekqrjzf8kh7ws','UPID:lab1:00000747:00067327:6B335807:qmigrate:90020:hub@pve!hub:',NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","basis":"99058a419c7eafe9","concurrency":2}},"prepared":true,"made":"a1cc2df3100aadb5 debian-20261229.4-incomplete-90016","identity":"e3274af30170c0e9","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[90016]}',NULL,NULL,0,NULL,4294967296,2147483648,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:39:33.454+00:00','2026-12-29T06:49:41.306+00:00',NULL,'2026-12-29T06:39:33.649+00:00',NULL);
INSERT INTO replication_policies VALUES('lab','{"paused":false,"mode":"ALL_NODES","templates":{"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"nodes":{"exclude":[]},"storage":{},"namePattern":"<name>-replica","limits":{"perSource":1,"perTarget":1,"perStorage":2},"quietHours":[],"timezone":"UTC","sharedStorage":"replicate","fullCloneOnly":"skip","copyFrom":"any","reservePercent":5,"sameName":"separate","outdated":"replace","orphans":"keep"}','2026-12-29T06:48:16.361+00:00');
INSERT INTO leases VALUES('families','',21,'1970-01-01T00:00:00.000+00:00');
INSERT INTO leases VALUES('replication/edge','vm/1079/l7eh6t1v995ebl9ladx2/4d023de0016d',10,'1970-01-01T00:00:00.000+00:00');
INSERT INTO leases VALUES('replication/lab','vm/1079/l7eh6t1v995ebl9ladx2/4d023de0016d',17,'2026-12-29T06:50:06.306+00:00');
INSERT INTO leases VALUES('tags/edge','vm/1079/l7eh6t1v995ebl9ladx2/4d023de0016d',7,'1970-01-01T00:00:00.000+00:00');
INSERT INTO leases VALUES('tags/lab','vm/1079/l7eh6t1v995ebl9ladx2/4d023de0016d',7,'1970-01-01T00:00:00.000+00:00');
INSERT INTO servers VALUES('vm/1079/l7eh6t1v995ebl9ladx2/4d023de0016d','["lab","edge"]','["alpine"]','2026-12-29T06:39:16.361+00:00','2026-12-29T06:50:01.361+00:00');
INSERT INTO idempotent_results VALUES('replication/class-1-after-0','submit','ee03904aa3f6b6a50974ee29e834a479e9a10ed1399235a39cdd80cc9d7efd01','[24]','2026-12-29T06:48:16.361+00:00');
INSERT INTO templates VALUES(1,'router',NULL,9000,'127.0.1.1','lab','lab1','QEMU','PRESENT',0,NULL,NULL,NULL,0,NULL,NULL,NULL,'89a42549ad822e94',NULL,NULL,'89a42549ad822e94','VERIFIED',NULL,NULL,'{"settings":{"boot":"c71a50b860030e2b","net0":"85c35c0356872a25","net0.bridge":"d6291f083dede93d","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr1"}]}',NULL,NULL,'a5c85982ef6b097bdfa6db6da31299019ec21da2',1073741824,'data',0,1,NULL,NULL,NULL,'',NULL,0,'2026-12-29T06:39:16.361+00:00','2026-12-29T06:39:18.026+00:00','2026-12-29T06:49:41.306+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(2,'alpine-3',NULL,9100,'127.0.1.1','lab','lab1','LXC','PRESENT',0,NULL,NULL,NULL,0,NULL,NULL,NULL,'878ba5caa05543c8',NULL,NULL,'878ba5caa05543c8','VERIFIED',NULL,NULL,'{"settings":{"rootfs":"e3b0c44298fc1c14"},"disks":["rootfs"],"cards":[]}',NULL,NULL,'763424313d9854b5f79e3ed2fa7bd7ceced8e3f8',1073741824,'data',0,1,NULL,NULL,NULL,'',NULL,0,'2026-12-29T06:39:16.361+00:00','2026-12-29T06:39:18.026+00:00','2026-12-29T06:49:41.306+00:00',NULL,NULL,NULL,'1970-01-01T00:00:00.000+00:00',NULL,1,NULL,NULL,NULL);
INSERT INTO templates VALUES(3,'router-replica',NULL,90000,'127.0.1.1','lab','lab2','QEMU','PRESENT',1,9000,'lab1',NULL,0,NULL,NULL,NULL,'fc01d4570e8f50de','546e428b6c1975d8','89a42549ad822e94','89a42549ad822e94','VERIFIED',NULL,'4375fef20c26e97f',NULL,NULL,NULL,'af9d98e03b5df40bd63fd6eb9cee995d63fc374d',1073741824,'data',0,1,NULL,NULL,NULL,'',NULL,0,'2026-12-29T06:39:19.417+00:00','2026-12-29T06:39:19.667+00:00','2026-12-29T06:49:41.306+00:00',NULL,NULL,'2026-12-29T06:39:16.361+00:00','2026-12-29T06:39:17.000+00:00',NULL,NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(4,'alpine-3-replica',NULL,90001,'127.0.1.1','lab','lab2','LXC','PRESENT',1,9100,'lab1',NULL,0,NULL,NULL,NULL,'8c74396859a0ae63',NULL,'878ba5caa05543c8','878ba5caa05543c8','VERIFIED',NULL,'b1e81c74b3d20d61',NULL,NULL,NULL,'259d0f2357ed242c7ad6e289d075761e62274dfb',1073741824,'data',0,1,NULL,NULL,NULL,'',NULL,0,'2026-12-29T06:39:19.612+00:00','2026-12-29T06:39:19.670+00:00','2026-12-29T06:49:41.306+00:00',NULL,NULL,'2026-12-29T06:39:25.415+00:00',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(5,'debian-20261229.1',NULL,90002,'127.0.1.1','lab','lab1','QEMU','PRESENT',0,NULL,NULL,NULL,0,NULL,NULL,NULL,'74f603f7bf103740','5e202f374f61f5b0',NULL,'74f603f7bf103740','VERIFIED',NULL,NULL,'{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr0"}]}',NULL,NULL,'9619f35f17aea792a4b4372ca83727595a6b0aa0',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-29T06:39:20.592+00:00','2026-12-29T06:39:25.783+00:00','2026-12-29T06:49:41.306+00:00',NULL,NULL,NULL,NULL,'2026-12-29T06:39:54.000+00:00',2,NULL,NULL,NULL);
INSERT INTO templates VALUES(6,'debian-20261229.1-replica',NULL,90005,'127.0.1.1','lab','lab2','QEMU','PRESENT',1,90002,'lab1',NULL,0,NULL,NULL,NULL,'eb88fa0672172bb8','684e2bf2c6b293f0','74f603f7bf103740','74f603f7bf103740','VERIFIED',NULL,'b54db90fdb64daa1',NULL,NULL,NULL,'30d670b24c40fa605da3076d4a35e922bf31c6a9',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-29T06:39:21.490+00:00','2026-12-29T06:39:25.784+00:00','2026-12-29T06:49:41.306+00:00',NULL,NULL,'2026-12-29T06:41:06.361+00:00','2026-12-29T06:41:09.000+00:00','2026-12-29T06:39:54.000+00:00',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(7,'debian-20261229.1',NULL,90003,'127.0.2.1','edge','edge1','QEMU','PRESENT',0,90002,'lab1','lab',0,NULL,NULL,NULL,'b0fa7f3244367db0','bceffaa8566ced7f','74f603f7bf103740','74f603f7bf103740','VERIFIED',NULL,'b54db90fdb64daa1','{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}',NULL,NULL,'0ee55e472758e26868e77833f59805b90a348f88',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-29T06:39:21.590+00:00','2026-12-29T06:39:25.759+00:00','2026-12-29T06:48:01.643+00:00',NULL,NULL,'2026-12-29T06:41:01.291+00:00','2026-12-29T06:41:07.000+00:00','2026-12-29T06:39:54.000+00:00',2,NULL,NULL,NULL);
INSERT INTO templates VALUES(8,'debian-20261229.1-replica',NULL,90006,'127.0.1.1','lab','lab1','QEMU','PRESENT',1,90002,'lab1',NULL,0,NULL,NULL,NULL,'89c7f9dfa887d356','7f84e6ae16aff227','74f603f7bf103740','74f603f7bf103740','VERIFIED',NULL,'b54db90fdb64daa1',NULL,NULL,NULL,'4a8f9fe8663c0a295099a09f40030e26fca2d506',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-29T06:39:23.187+00:00','2026-12-29T06:39:27.451+00:00','2026-12-29T06:49:41.306+00:00',NULL,NULL,'2026-12-29T06:42:26.361+00:00','2026-12-29T06:42:26.000+00:00','2026-12-29T06:39:54.000+00:00',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(9,'debian-20261229.1-replica',NULL,90004,'127.0.2.1','edge','edge1','QEMU','PRESENT',1,90003,'edge1',NULL,0,NULL,NULL,NULL,'9381d89a6c40647f','1d904a954ce702cc','b0fa7f3244367db0','74f603f7bf103740','VERIFIED',NULL,'b54db90fdb64daa1','{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}',NULL,NULL,'32e578de89a6098da3f636d2d8774321255de2b3',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-29T06:39:23.212+00:00','2026-12-29T06:39:29.038+00:00','2026-12-29T06:48:01.643+00:00',NULL,NULL,'2026-12-29T06:42:26.361+00:00','2026-12-29T06:42:26.000+00:00','2026-12-29T06:39:54.000+00:00',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(10,'debian-20261229.1-replica',NULL,90007,'127.0.1.1','lab','lab2','QEMU','PRESENT',1,90002,'lab1',NULL,0,NULL,NULL,NULL,'ab120ef02018505d','8a1cb31ed11d1360','74f603f7bf103740','74f603f7bf103740','VERIFIED',NULL,'b54db90fdb64daa1',NULL,NULL,NULL,'c8801f4639b4ebb5557a69e5521661ac1ef9dd1b',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-29T06:39:23.437+00:00','2026-12-29T06:39:27.452+00:00','2026-12-29T06:49:41.306+00:00',NULL,NULL,'2026-12-29T06:41:06.361+00:00','2026-12-29T06:42:26.000+00:00','2026-12-29T06:39:54.000+00:00',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(11,'debian-20261229.2','debian-latest',90008,'127.0.1.1','lab','lab1','QEMU','PRESENT',0,NULL,NULL,NULL,0,NULL,NULL,NULL,'872eb60c499ad32b','9dc0b7b826c1d831',NULL,'872eb60c499ad32b','VERIFIED',NULL,NULL,'{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr0"}]}',NULL,NULL,'747b496194751a736b8117be37b3ccbb0afb843b',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-29T06:39:24.252+00:00','2026-12-29T06:39:30.306+00:00','2026-12-29T06:49:41.306+00:00',NULL,NULL,NULL,NULL,'2026-12-29T06:42:44.000+00:00',3,NULL,NULL,NULL);
INSERT INTO templates VALUES(12,'debian-20261229.2-replica','debian-latest',90011,'127.0.1.1','lab','lab2','QEMU','PRESENT',1,90008,'lab1',NULL,0,NULL,NULL,NULL,'51d3b33c02f55764','08d5dc9d3eb95cf0','872eb60c499ad32b','872eb60c499ad32b','VERIFIED',NULL,'b54db90fdb64daa1',NULL,NULL,NULL,'551ac8f3c7747815ce240f909dc8df722026278d',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-29T06:39:24.949+00:00','2026-12-29T06:39:30.307+00:00','2026-12-29T06:49:41.306+00:00',NULL,NULL,'2026-12-29T06:43:56.361+00:00','2026-12-29T06:43:59.000+00:00','2026-12-29T06:42:44.000+00:00',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(13,'debian-20261229.2','debian-latest',90009,'127.0.2.1','edge','edge1','QEMU','PRESENT',0,90008,'lab1','lab',0,NULL,NULL,NULL,'35509bfc57b56f18','dcb764ee64270b2c','872eb60c499ad32b','872eb60c499ad32b','VERIFIED',NULL,'b54db90fdb64daa1','{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}',NULL,NULL,'ed03a0673a9408ab243aa9ea08097ef919d6e6c3',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-29T06:39:25.071+00:00','2026-12-29T06:39:30.239+00:00','2026-12-29T06:48:01.643+00:00',NULL,NULL,'2026-12-29T06:43:51.359+00:00','2026-12-29T06:43:57.000+00:00','2026-12-29T06:42:44.000+00:00',3,NULL,NULL,NULL);
INSERT INTO templates VALUES(14,'debian-20261229.2-replica','debian-stable',90012,'127.0.1.1','lab','lab1','QEMU','PRESENT',1,90008,'lab1',NULL,0,NULL,NULL,NULL,'66cc72deeda3f7eb','214cbcd7165e2897','872eb60c499ad32b','872eb60c499ad32b','VERIFIED',NULL,'b54db90fdb64daa1',NULL,NULL,NULL,'7e082c0e708ddb5a4afd53c6c4ae139ff046c9e0',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-29T06:39:26.876+00:00','2026-12-29T06:39:27.452+00:00','2026-12-29T06:49:41.306+00:00',NULL,NULL,'2026-12-29T06:45:16.361+00:00','2026-12-29T06:45:16.000+00:00','2026-12-29T06:42:44.000+00:00',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(15,'debian-20261229.2-replica','debian-stable',90010,'127.0.2.1','edge','edge1','QEMU','PRESENT',1,90009,'edge1',NULL,0,NULL,NULL,NULL,'9be2e10ef6efa5d9','e419faf6e2021730','35509bfc57b56f18','872eb60c499ad32b','VERIFIED',NULL,'b54db90fdb64daa1','{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}',NULL,NULL,'9062dd5dbdaa159023b8deda2e025befa225b1c5',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-29T06:39:26.903+00:00','2026-12-29T06:39:29.039+00:00','2026-12-29T06:48:01.643+00:00',NULL,NULL,'2026-12-29T06:45:16.361+00:00','2026-12-29T06:45:16.000+00:00','2026-12-29T06:42:44.000+00:00',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(16,'debian-20261229.2-replica','debian-stable',90013,'127.0.1.1','lab','lab2','QEMU','PRESENT',1,90008,'lab1',NULL,0,NULL,NULL,NULL,'c77aa9177810f178','16e6d7337a521efe','872eb60c499ad32b','872eb60c499ad32b','VERIFIED',NULL,'b54db90fdb64daa1',NULL,NULL,NULL,'c0c80fc320784aea6d99a68d971d76da1d1c6642',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-29T06:39:27.093+00:00','2026-12-29T06:39:27.453+00:00','2026-12-29T06:49:41.306+00:00',NULL,NULL,'2026-12-29T06:43:56.361+00:00','2026-12-29T06:45:16.000+00:00','2026-12-29T06:42:44.000+00:00',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(17,'debian-20261229.3','debian-20261229.3-revoked-90014',90014,'127.0.1.1','lab','lab1','QEMU','PRESENT',0,NULL,NULL,NULL,0,NULL,NULL,NULL,'5a1527289979d62e','66ea39298fe52c0a',NULL,'5a1527289979d62e','VERIFIED',NULL,NULL,'{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr0"}]}',NULL,NULL,'c6283bdd1d486cea8940670f09cf51eed2533d51',4294967296,'data',0,1,2,2147483648,'l26','revoked-66ea3929-my8cgv9t',NULL,0,'2026-12-29T06:39:27.954+00:00','2026-12-29T06:39:30.309+00:00','2026-12-29T06:49:41.306+00:00',NULL,NULL,NULL,NULL,'2026-12-29T06:45:33.000+00:00',4,NULL,NULL,NULL);
INSERT INTO templates VALUES(20,'Linux-base-lab2',NULL,10001,'127.0.1.1','lab','lab2','QEMU','PRESENT',1,90008,'lab1',NULL,1,1,NULL,NULL,'d31b0cabc63d7564','ef205abc0878f0d2','872eb60c499ad32b','872eb60c499ad32b','VERIFIED',NULL,NULL,NULL,NULL,NULL,'a59625de53fecd694977a9a3e4928d607bc558ee',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-29T06:39:31.934+00:00','2026-12-29T06:39:32.370+00:00','2026-12-29T06:49:41.306+00:00',NULL,NULL,'2026-12-29T06:43:56.361+00:00','2026-12-29T06:48:16.000+00:00','2026-12-29T06:42:44.000+00:00',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(21,'Linux-base-lab1',NULL,10000,'127.0.1.1','lab','lab1','QEMU','PRESENT',1,90008,'lab1',NULL,1,1,NULL,NULL,'ab0ec2106a173323','b43c88a4fe8e7aae','872eb60c499ad32b','872eb60c499ad32b','VERIFIED',NULL,NULL,NULL,NULL,NULL,'92a8a37f9eab61e0ee7f874a0bbd7c6f7b6413ab',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-29T06:39:31.981+00:00','2026-12-29T06:39:32.369+00:00','2026-12-29T06:49:41.306+00:00',NULL,NULL,'2026-12-29T06:48:16.361+00:00','2026-12-29T06:48:16.000+00:00','2026-12-29T06:42:44.000+00:00',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(22,'debian-20261229.4',NULL,90018,'127.0.1.1','lab','lab1','QEMU','PRESENT',0,NULL,NULL,NULL,0,NULL,NULL,NULL,'892ccd27579a13a0','851ddcb33ea7335a',NULL,'892ccd27579a13a0','VERIFIED',NULL,NULL,'{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr0"}]}',NULL,NULL,'9ab644d0870c22c70fe02c9ad773157f20773e34',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-29T06:39:33.046+00:00','2026-12-29T06:39:33.260+00:00','2026-12-29T06:49:41.306+00:00',NULL,NULL,NULL,NULL,'2026-12-29T06:48:34.000+00:00',5,NULL,NULL,NULL);
INSERT INTO template_changes VALUES(1,'2026-12-29T06:39:16.361+00:00','DISCOVERED',1,'lab',9000,'router','lab1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(2,'2026-12-29T06:39:16.361+00:00','DISCOVERED',2,'lab',9100,'alpine-3','lab1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(3,'2026-12-29T06:39:25.415+00:00','REPLICATED',3,'lab',90000,'router-replica','lab2',NULL,1,NULL);
INSERT INTO template_changes VALUES(4,'2026-12-29T06:39:36.483+00:00','REPLICATED',4,'lab',90001,'alpine-3-replica','lab2',NULL,1,NULL);
INSERT INTO template_changes VALUES(5,'2026-12-29T06:41:01.291+00:00','DISCOVERED',5,'lab',90002,'debian-20261229.1','lab1',NULL,3,'built from http://127.0.0.1:33087/trixie/20261101-2537/debian-13-genericcloud-amd64-20261101-2537.qcow2');
INSERT INTO template_changes VALUES(6,'2026-12-29T06:41:50.192+00:00','REPLICATED',6,'lab',90005,'debian-20261229.1-replica','lab2',NULL,4,NULL);
INSERT INTO template_changes VALUES(7,'2026-12-29T06:41:56.837+00:00','REPLICATED',7,'edge',90003,'debian-20261229.1','edge1',NULL,4,'transferred from another cluster');
INSERT INTO template_changes VALUES(8,'2026-12-29T06:42:28.653+00:00','REPLICATED',8,'lab',90006,'debian-20261229.1-replica','lab1',NULL,9,NULL);
INSERT INTO template_changes VALUES(9,'2026-12-29T06:42:28.766+00:00','REPLICATED',9,'edge',90004,'debian-20261229.1-replica','edge1',NULL,8,NULL);
INSERT INTO template_changes VALUES(10,'2026-12-29T06:42:28.817+00:00','REPLICATED',10,'lab',90007,'debian-20261229.1-replica','lab2',NULL,9,NULL);
INSERT INTO template_changes VALUES(11,'2026-12-29T06:43:51.359+00:00','DISCOVERED',11,'lab',90008,'debian-20261229.2','lab1',NULL,10,'built from http://127.0.0.1:33087/trixie/20261102-2537/debian-13-genericcloud-amd64-20261102-2537.qcow2');
INSERT INTO template_changes VALUES(12,'2026-12-29T06:44:40.606+00:00','REPLICATED',12,'lab',90011,'debian-20261229.2-replica','lab2',NULL,11,NULL);
INSERT INTO template_changes VALUES(13,'2026-12-29T06:44:46.512+00:00','REPLICATED',13,'edge',90009,'debian-20261229.2','edge1',NULL,11,'transferred from another cluster');
INSERT INTO template_changes VALUES(14,'2026-12-29T06:45:18.610+00:00','REPLICATED',14,'lab',90012,'debian-20261229.2-replica','lab1',NULL,16,NULL);
INSERT INTO template_changes VALUES(15,'2026-12-29T06:45:18.697+00:00','REPLICATED',15,'edge',90010,'debian-20261229.2-replica','edge1',NULL,15,NULL);
INSERT INTO template_changes VALUES(16,'2026-12-29T06:45:18.714+00:00','REPLICATED',16,'lab',90013,'debian-20261229.2-replica','lab2',NULL,16,NULL);
INSERT INTO template_changes VALUES(17,'2026-12-29T06:46:40.250+00:00','DISCOVERED',17,'lab',90014,'debian-20261229.3','lab1',NULL,17,'built from http://127.0.0.1:33087/trixie/20261103-2537/debian-13-genericcloud-amd64-20261103-2537.qcow2');
INSERT INTO template_changes VALUES(18,'2026-12-29T06:47:32.380+00:00','REPLICATED',NULL,'lab',90017,'debian-20261229.3-replica','lab2',NULL,18,NULL);
INSERT INTO template_changes VALUES(19,'2026-12-29T06:47:35.516+00:00','REPLICATED',NULL,'edge',90015,'debian-20261229.3','edge1',NULL,18,'transferred from another cluster');
INSERT INTO template_changes VALUES(20,'2026-12-29T06:48:01.361+00:00','REVOKED',17,'lab',90014,'debian-latest','lab1',NULL,NULL,'version 20261229.3, by command line: Vulnerable');
INSERT INTO template_changes VALUES(21,'2026-12-29T06:48:01.361+00:00','REVOKED',NULL,'edge',90015,'debian-latest','edge1',NULL,NULL,'version 20261229.3, by command line: Vulnerable');
INSERT INTO template_changes VALUES(22,'2026-12-29T06:48:01.643+00:00','REMOVED',NULL,'edge',90015,'debian-20261229.3-revoked-90015','edge1',NULL,22,NULL);
INSERT INTO template_changes VALUES(23,'2026-12-29T06:48:01.652+00:00','REMOVED',NULL,'lab',90017,'debian-20261229.3-replica-revoked-90017','lab2',NULL,23,NULL);
INSERT INTO template_changes VALUES(24,'2026-12-29T06:48:18.673+00:00','REPLICATED',20,'lab',10001,'Linux-base-lab2','lab2',NULL,24,'class base');
INSERT INTO template_changes VALUES(25,'2026-12-29T06:48:18.756+00:00','REPLICATED',21,'lab',10000,'Linux-base-lab1','lab1',NULL,24,'class base');
INSERT INTO template_changes VALUES(26,'2026-12-29T06:49:41.306+00:00','DISCOVERED',22,'lab',90018,'debian-20261229.4','lab1',NULL,25,'built from http://127.0.0.1:33087/trixie/20261104-2537/debian-13-genericcloud-amd64-20261104-2537.qcow2');
INSERT INTO webhooks VALUES(1,'http://127.0.0.1:35845/hook','JSON','sealed:v1:7d4cf1a13cda:v-5QNMYZ-O6bgQ1oL8eV8LaYD9_G4BDhFsHQILnRXVO90IFU55vA-0K2mm54NbPS1ZXUsikN2CasulVnlh8','','',NULL,1,26,38,'2026-12-29T06:39:16.361+00:00','2026-12-29T06:39:17.467+00:00');
INSERT INTO webhook_deliveries VALUES(1,1,1,0,1,NULL,'2026-12-29T06:39:16.361+00:00',NULL,204,NULL,'2026-12-29T06:39:16.361+00:00');
INSERT INTO webhook_deliveries VALUES(2,1,2,0,1,NULL,'2026-12-29T06:39:16.361+00:00',NULL,204,NULL,'2026-12-29T06:39:16.361+00:00');
INSERT INTO webhook_deliveries VALUES(3,1,0,1,1,NULL,'2026-12-29T06:39:16.391+00:00',NULL,204,NULL,'2026-12-29T06:39:16.361+00:00');
INSERT INTO webhook_deliveries VALUES(4,1,3,0,1,NULL,'2026-12-29T06:39:26.391+00:00',NULL,204,NULL,'2026-12-29T06:39:26.391+00:00');
INSERT INTO webhook_deliveries VALUES(5,1,4,0,1,NULL,'2026-12-29T06:39:38.391+00:00',NULL,204,NULL,'2026-12-29T06:39:38.391+00:00');
INSERT INTO webhook_deliveries VALUES(6,1,0,2,1,NULL,'2026-12-29T06:39:40.391+00:00',NULL,204,NULL,'2026-12-29T06:39:38.391+00:00');
INSERT INTO webhook_deliveries VALUES(7,1,0,3,1,NULL,'2026-12-29T06:39:40.391+00:00',NULL,204,NULL,'2026-12-29T06:39:38.391+00:00');
INSERT INTO webhook_deliveries VALUES(8,1,0,4,1,NULL,'2026-12-29T06:39:41.361+00:00',NULL,204,NULL,'2026-12-29T06:39:38.391+00:00');
INSERT INTO webhook_deliveries VALUES(9,1,5,0,1,NULL,'2026-12-29T06:41:01.361+00:00',NULL,204,NULL,'2026-12-29T06:41:01.361+00:00');
INSERT INTO webhook_deliveries VALUES(10,1,0,5,1,NULL,'2026-12-29T06:41:01.361+00:00',NULL,204,NULL,'2026-12-29T06:41:01.361+00:00');
INSERT INTO webhook_deliveries VALUES(11,1,0,6,1,NULL,'2026-12-29T06:41:01.421+00:00',NULL,204,NULL,'2026-12-29T06:41:01.361+00:00');
INSERT INTO webhook_deliveries VALUES(12,1,6,0,1,NULL,'2026-12-29T06:41:51.421+00:00',NULL,204,NULL,'2026-12-29T06:41:51.421+00:00');
INSERT INTO webhook_deliveries VALUES(13,1,7,0,1,NULL,'2026-12-29T06:41:57.421+00:00',NULL,204,NULL,'2026-12-29T06:41:57.421+00:00');
INSERT INTO webhook_deliveries VALUES(14,1,0,7,1,NULL,'2026-12-29T06:41:59.421+00:00',NULL,204,NULL,'2026-12-29T06:41:57.421+00:00');
INSERT INTO webhook_deliveries VALUES(15,1,0,8,1,NULL,'2026-12-29T06:41:59.421+00:00',NULL,204,NULL,'2026-12-29T06:41:57.421+00:00');
INSERT INTO webhook_deliveries VALUES(16,1,0,9,1,NULL,'2026-12-29T06:42:01.361+00:00',NULL,204,NULL,'2026-12-29T06:41:57.421+00:00');
INSERT INTO webhook_deliveries VALUES(17,1,0,10,1,NULL,'2026-12-29T06:42:13.361+00:00',NULL,204,NULL,'2026-12-29T06:42:13.361+00:00');
INSERT INTO webhook_deliveries VALUES(18,1,0,11,1,NULL,'2026-12-29T06:42:15.361+00:00',NULL,204,NULL,'2026-12-29T06:42:13.361+00:00');
INSERT INTO webhook_deliveries VALUES(19,1,0,12,1,NULL,'2026-12-29T06:42:27.361+00:00',NULL,204,NULL,'2026-12-29T06:42:27.361+00:00');
INSERT INTO webhook_deliveries VALUES(20,1,8,0,1,NULL,'2026-12-29T06:42:29.361+00:00',NULL,204,NULL,'2026-12-29T06:42:29.361+00:00');
INSERT INTO webhook_deliveries VALUES(21,1,9,0,1,NULL,'2026-12-29T06:42:31.361+00:00',NULL,204,NULL,'2026-12-29T06:42:29.361+00:00');
INSERT INTO webhook_deliveries VALUES(22,1,10,0,1,NULL,'2026-12-29T06:42:31.361+00:00',NULL,204,NULL,'2026-12-29T06:42:29.361+00:00');
INSERT INTO webhook_deliveries VALUES(23,1,0,13,1,NULL,'2026-12-29T06:42:31.361+00:00',NULL,204,NULL,'2026-12-29T06:42:29.361+00:00');
INSERT INTO webhook_deliveries VALUES(24,1,0,14,1,NULL,'2026-12-29T06:42:31.361+00:00',NULL,204,NULL,'2026-12-29T06:42:29.361+00:00');
INSERT INTO webhook_deliveries VALUES(25,1,11,0,1,NULL,'2026-12-29T06:43:51.361+00:00',NULL,204,NULL,'2026-12-29T06:43:51.361+00:00');
INSERT INTO webhook_deliveries VALUES(26,1,0,15,1,NULL,'2026-12-29T06:43:51.361+00:00',NULL,204,NULL,'2026-12-29T06:43:51.361+00:00');
INSERT INTO webhook_deliveries VALUES(27,1,0,16,1,NULL,'2026-12-29T06:43:51.389+00:00',NULL,204,NULL,'2026-12-29T06:43:51.361+00:00');
INSERT INTO webhook_deliveries VALUES(28,1,12,0,1,NULL,'2026-12-29T06:44:41.389+00:00',NULL,204,NULL,'2026-12-29T06:44:41.389+00:00');
INSERT INTO webhook_deliveries VALUES(29,1,13,0,1,NULL,'2026-12-29T06:44:47.389+00:00',NULL,204,NULL,'2026-12-29T06:44:47.389+00:00');
INSERT INTO webhook_deliveries VALUES(30,1,0,17,1,NULL,'2026-12-29T06:44:49.389+00:00',NULL,204,NULL,'2026-12-29T06:44:47.389+00:00');
INSERT INTO webhook_deliveries VALUES(31,1,0,18,1,NULL,'2026-12-29T06:44:49.389+00:00',NULL,204,NULL,'2026-12-29T06:44:47.389+00:00');
INSERT INTO webhook_deliveries VALUES(32,1,0,19,1,NULL,'2026-12-29T06:44:51.361+00:00',NULL,204,NULL,'2026-12-29T06:44:47.389+00:00');
INSERT INTO webhook_deliveries VALUES(33,1,0,20,1,NULL,'2026-12-29T06:45:03.361+00:00',NULL,204,NULL,'2026-12-29T06:45:03.361+00:00');
INSERT INTO webhook_deliveries VALUES(34,1,0,21,1,NULL,'2026-12-29T06:45:05.361+00:00',NULL,204,NULL,'2026-12-29T06:45:03.361+00:00');
INSERT INTO webhook_deliveries VALUES(35,1,0,22,1,NULL,'2026-12-29T06:45:17.361+00:00',NULL,204,NULL,'2026-12-29T06:45:17.361+00:00');
INSERT INTO webhook_deliveries VALUES(36,1,14,0,1,NULL,'2026-12-29T06:45:19.361+00:00',NULL,204,NULL,'2026-12-29T06:45:19.361+00:00');
INSERT INTO webhook_deliveries VALUES(37,1,15,0,1,NULL,'2026-12-29T06:45:21.361+00:00',NULL,204,NULL,'2026-12-29T06:45:19.361+00:00');
INSERT INTO webhook_deliveries VALUES(38,1,16,0,1,NULL,'2026-12-29T06:45:21.361+00:00',NULL,204,NULL,'2026-12-29T06:45:19.361+00:00');
INSERT INTO webhook_deliveries VALUES(39,1,0,23,1,NULL,'2026-12-29T06:45:21.361+00:00',NULL,204,NULL,'2026-12-29T06:45:19.361+00:00');
INSERT INTO webhook_deliveries VALUES(40,1,0,24,1,NULL,'2026-12-29T06:45:21.361+00:00',NULL,204,NULL,'2026-12-29T06:45:19.361+00:00');
INSERT INTO webhook_deliveries VALUES(41,1,17,0,1,NULL,'2026-12-29T06:46:41.361+00:00',NULL,204,NULL,'2026-12-29T06:46:41.361+00:00');
INSERT INTO webhook_deliveries VALUES(42,1,0,25,1,NULL,'2026-12-29T06:46:41.361+00:00',NULL,204,NULL,'2026-12-29T06:46:41.361+00:00');
INSERT INTO webhook_deliveries VALUES(43,1,0,26,1,NULL,'2026-12-29T06:46:41.365+00:00',NULL,204,NULL,'2026-12-29T06:46:41.361+00:00');
INSERT INTO webhook_deliveries VALUES(44,1,18,0,1,NULL,'2026-12-29T06:47:33.365+00:00',NULL,204,NULL,'2026-12-29T06:47:33.365+00:00');
INSERT INTO webhook_deliveries VALUES(45,1,19,0,1,NULL,'2026-12-29T06:47:37.365+00:00',NULL,204,NULL,'2026-12-29T06:47:37.365+00:00');
INSERT INTO webhook_deliveries VALUES(46,1,0,27,1,NULL,'2026-12-29T06:47:39.365+00:00',NULL,204,NULL,'2026-12-29T06:47:37.365+00:00');
INSERT INTO webhook_deliveries VALUES(47,1,0,28,1,NULL,'2026-12-29T06:47:39.365+00:00',NULL,204,NULL,'2026-12-29T06:47:37.365+00:00');
INSERT INTO webhook_deliveries VALUES(48,1,0,29,1,NULL,'2026-12-29T06:47:41.361+00:00',NULL,204,NULL,'2026-12-29T06:47:37.365+00:00');
INSERT INTO webhook_deliveries VALUES(49,1,0,30,1,NULL,'2026-12-29T06:47:47.361+00:00',NULL,204,NULL,'2026-12-29T06:47:47.361+00:00');
INSERT INTO webhook_deliveries VALUES(50,1,0,31,1,NULL,'2026-12-29T06:47:49.361+00:00',NULL,204,NULL,'2026-12-29T06:47:47.361+00:00');
INSERT INTO webhook_deliveries VALUES(51,1,20,0,1,NULL,'2026-12-29T06:48:03.361+00:00',NULL,204,NULL,'2026-12-29T06:48:03.361+00:00');
INSERT INTO webhook_deliveries VALUES(52,1,21,0,1,NULL,'2026-12-29T06:48:05.361+00:00',NULL,204,NULL,'2026-12-29T06:48:03.361+00:00');
INSERT INTO webhook_deliveries VALUES(53,1,22,0,1,NULL,'2026-12-29T06:48:05.361+00:00',NULL,204,NULL,'2026-12-29T06:48:03.361+00:00');
INSERT INTO webhook_deliveries VALUES(54,1,23,0,1,NULL,'2026-12-29T06:48:06.361+00:00',NULL,204,NULL,'2026-12-29T06:48:03.361+00:00');
INSERT INTO webhook_deliveries VALUES(55,1,0,32,1,NULL,'2026-12-29T06:48:06.361+00:00',NULL,204,NULL,'2026-12-29T06:48:03.361+00:00');
INSERT INTO webhook_deliveries VALUES(56,1,0,33,1,NULL,'2026-12-29T06:48:06.361+00:00',NULL,204,NULL,'2026-12-29T06:48:03.361+00:00');
INSERT INTO webhook_deliveries VALUES(57,1,0,34,1,NULL,'2026-12-29T06:48:06.361+00:00',NULL,204,NULL,'2026-12-29T06:48:03.361+00:00');
INSERT INTO webhook_deliveries VALUES(58,1,0,35,1,NULL,'2026-12-29T06:48:07.361+00:00',NULL,204,NULL,'2026-12-29T06:48:03.361+00:00');
INSERT INTO webhook_deliveries VALUES(59,1,24,0,1,NULL,'2026-12-29T06:48:19.361+00:00',NULL,204,NULL,'2026-12-29T06:48:19.361+00:00');
INSERT INTO webhook_deliveries VALUES(60,1,25,0,1,NULL,'2026-12-29T06:48:19.372+00:00',NULL,204,NULL,'2026-12-29T06:48:19.361+00:00');
INSERT INTO webhook_deliveries VALUES(61,1,0,36,1,NULL,'2026-12-29T06:48:21.372+00:00',NULL,204,NULL,'2026-12-29T06:48:21.372+00:00');
INSERT INTO webhook_deliveries VALUES(62,1,26,0,1,'2026-12-29T06:49:45.419+00:00',NULL,NULL,503,'The receiver returned HTTP 503.','2026-12-29T06:49:41.372+00:00');
INSERT INTO webhook_deliveries VALUES(63,1,0,37,0,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:49:41.372+00:00');
INSERT INTO webhook_deliveries VALUES(64,1,0,38,0,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:49:41.372+00:00');
INSERT INTO hub_events VALUES(1,'2026-12-29T06:39:16.361+00:00','VERSION_DISCOVERED',NULL,NULL,NULL,NULL,'Version 3 of alpine was discovered','alpine','3',NULL,NULL);
INSERT INTO hub_events VALUES(2,'2026-12-29T06:39:36.483+00:00','VERSION_READY',NULL,NULL,NULL,NULL,'Version 3 of alpine is ready','alpine','3',NULL,NULL);
INSERT INTO hub_events VALUES(3,'2026-12-29T06:39:36.483+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'alpine@latest now points to 3','alpine','3','latest',NULL);
INSERT INTO hub_events VALUES(4,'2026-12-29T06:39:36.483+00:00','RUN_FINISHED','lab',1,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(5,'2026-12-29T06:41:01.291+00:00','RUN_FINISHED','lab',3,'SUCCEEDED',NULL,NULL,'debian',NULL,NULL,NULL);
INSERT INTO hub_events VALUES(6,'2026-12-29T06:41:01.291+00:00','VERSION_DISCOVERED',NULL,NULL,NULL,NULL,'Version 20261229.1 of debian was discovered','debian','20261229.1',NULL,NULL);
INSERT INTO hub_events VALUES(7,'2026-12-29T06:41:56.837+00:00','VERSION_READY',NULL,NULL,NULL,NULL,'Version 20261229.1 of debian is ready','debian','20261229.1',NULL,NULL);
INSERT INTO hub_events VALUES(8,'2026-12-29T06:41:56.837+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'debian@latest now points to 20261229.1','debian','20261229.1','latest',NULL);
INSERT INTO hub_events VALUES(9,'2026-12-29T06:41:56.837+00:00','RUN_FINISHED','lab',4,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(10,'2026-12-29T06:42:11.361+00:00','RUN_FINISHED','edge',7,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(11,'2026-12-29T06:42:11.361+00:00','RUN_FINISHED','lab',6,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(12,'2026-12-29T06:42:26.361+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'debian@stable was moved to 20261229.1 by command line','debian','20261229.1','stable',NULL);
INSERT INTO hub_events VALUES(13,'2026-12-29T06:42:28.766+00:00','RUN_FINISHED','edge',8,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(14,'2026-12-29T06:42:28.817+00:00','RUN_FINISHED','lab',9,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(15,'2026-12-29T06:43:51.359+00:00','RUN_FINISHED','lab',10,'SUCCEEDED',NULL,NULL,'debian',NULL,NULL,NULL);
INSERT INTO hub_events VALUES(16,'2026-12-29T06:43:51.359+00:00','VERSION_DISCOVERED',NULL,NULL,NULL,NULL,'Version 20261229.2 of debian was discovered','debian','20261229.2',NULL,NULL);
INSERT INTO hub_events VALUES(17,'2026-12-29T06:44:46.512+00:00','VERSION_READY',NULL,NULL,NULL,NULL,'Version 20261229.2 of debian is ready','debian','20261229.2',NULL,NULL);
INSERT INTO hub_events VALUES(18,'2026-12-29T06:44:46.512+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'debian@latest now points to 20261229.2','debian','20261229.2','latest',NULL);
INSERT INTO hub_events VALUES(19,'2026-12-29T06:44:46.512+00:00','RUN_FINISHED','lab',11,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(20,'2026-12-29T06:45:01.361+00:00','RUN_FINISHED','edge',14,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(21,'2026-12-29T06:45:01.361+00:00','RUN_FINISHED','lab',13,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(22,'2026-12-29T06:45:16.361+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'debian@stable was moved to 20261229.2 by command line','debian','20261229.2','stable',NULL);
INSERT INTO hub_events VALUES(23,'2026-12-29T06:45:18.697+00:00','RUN_FINISHED','edge',15,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(24,'2026-12-29T06:45:18.714+00:00','RUN_FINISHED','lab',16,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(25,'2026-12-29T06:46:40.250+00:00','RUN_FINISHED','lab',17,'SUCCEEDED',NULL,NULL,'debian',NULL,NULL,NULL);
INSERT INTO hub_events VALUES(26,'2026-12-29T06:46:40.250+00:00','VERSION_DISCOVERED',NULL,NULL,NULL,NULL,'Version 20261229.3 of debian was discovered','debian','20261229.3',NULL,NULL);
INSERT INTO hub_events VALUES(27,'2026-12-29T06:47:35.516+00:00','VERSION_READY',NULL,NULL,NULL,NULL,'Version 20261229.3 of debian is ready','debian','20261229.3',NULL,NULL);
INSERT INTO hub_events VALUES(28,'2026-12-29T06:47:35.516+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'debian@latest now points to 20261229.3','debian','20261229.3','latest',NULL);
INSERT INTO hub_events VALUES(29,'2026-12-29T06:47:35.516+00:00','RUN_FINISHED','lab',18,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(30,'2026-12-29T06:47:46.361+00:00','RUN_FINISHED','edge',21,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(31,'2026-12-29T06:47:46.361+00:00','RUN_FINISHED','lab',20,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(32,'2026-12-29T06:48:01.361+00:00','VERSION_REVOKED',NULL,NULL,NULL,NULL,'Version 20261229.3 of debian was revoked by command line: Vulnerable','debian','20261229.3',NULL,NULL);
INSERT INTO hub_events VALUES(33,'2026-12-29T06:48:01.361+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'debian@latest now points to 20261229.2','debian','20261229.2','latest',NULL);
INSERT INTO hub_events VALUES(34,'2026-12-29T06:48:01.643+00:00','RUN_FINISHED','edge',22,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(35,'2026-12-29T06:48:01.652+00:00','RUN_FINISHED','lab',23,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(36,'2026-12-29T06:48:20.804+00:00','RUN_FINISHED','lab',24,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(37,'2026-12-29T06:49:41.306+00:00','RUN_FINISHED','lab',25,'SUCCEEDED',NULL,NULL,'debian',NULL,NULL,NULL);
INSERT INTO hub_events VALUES(38,'2026-12-29T06:49:41.306+00:00','VERSION_DISCOVERED',NULL,NULL,NULL,NULL,'Version 20261229.4 of debian was discovered','debian','20261229.4',NULL,NULL);
INSERT INTO pending_original_removals VALUES(17,'debian-20261229.3','5a1527289979d62e','2026-12-29T06:48:01.361+00:00');
INSERT INTO applied_tags VALUES('edge',90010,'9be2e10ef6efa5d9',NULL,'',0,NULL,NULL,NULL,NULL);
INSERT INTO applied_tags VALUES('lab',90012,'66cc72deeda3f7eb',NULL,'',0,NULL,NULL,NULL,NULL);
INSERT INTO applied_tags VALUES('lab',90013,'c77aa9177810f178',NULL,'',0,NULL,NULL,NULL,NULL);
INSERT INTO applied_tags VALUES('lab',90014,'5a1527289979d62e',NULL,'revoked-66ea3929-my8cgv9t',0,NULL,NULL,NULL,NULL);
INSERT INTO applied_tags VALUES('edge',90009,'35509bfc57b56f18',NULL,'',0,NULL,NULL,NULL,NULL);
INSERT INTO applied_tags VALUES('lab',90008,'872eb60c499ad32b',NULL,'',0,NULL,NULL,NULL,NULL);
INSERT INTO applied_tags VALUES('lab',90011,'51d3b33c02f55764',NULL,'',0,NULL,NULL,NULL,NULL);
INSERT INTO revoked_builds VALUES('5a1527289979d62e','66ea39298fe52c0a','2026-12-29T06:48:01.361+00:00',0,NULL);
INSERT INTO write_counts VALUES('api_tokens',1);
INSERT INTO write_counts VALUES('applied_tags',35);
INSERT INTO write_counts VALUES('audit_events',32);
INSERT INTO write_counts VALUES('channel_moves',7);
INSERT INTO write_counts VALUES('class_machines',10);
INSERT INTO write_counts VALUES('classes',5);
INSERT INTO write_counts VALUES('clusters',85);
INSERT INTO write_counts VALUES('families',2);
INSERT INTO write_counts VALUES('family_channels',9);
INSERT INTO write_counts VALUES('family_versions',19);
INSERT INTO write_counts VALUES('hub_events',38);
INSERT INTO write_counts VALUES('idempotent_results',1);
INSERT INTO write_counts VALUES('image_builds',44);
INSERT INTO write_counts VALUES('leases',784);
INSERT INTO write_counts VALUES('leftover_guests',0);
INSERT INTO write_counts VALUES('link_states',1);
INSERT INTO write_counts VALUES('nodes',24);
INSERT INTO write_counts VALUES('pending_original_removals',3);
INSERT INTO write_counts VALUES('pending_removals',13);
INSERT INTO write_counts VALUES('plan_blockers',2);
INSERT INTO write_counts VALUES('problem_records',50);
INSERT INTO write_counts VALUES('recovery_states',2);
INSERT INTO write_counts VALUES('replication_policies',1);
INSERT INTO write_counts VALUES('replication_runs',280);
INSERT INTO write_counts VALUES('replication_steps',422);
INSERT INTO write_counts VALUES('revoked_builds',1);
INSERT INTO write_counts VALUES('revoked_sessions',0);
INSERT INTO write_counts VALUES('servers',63);
INSERT INTO write_counts VALUES('storages',6);
INSERT INTO write_counts VALUES('template_changes',29);
INSERT INTO write_counts VALUES('templates',406);
INSERT INTO write_counts VALUES('version_clones',0);
INSERT INTO write_counts VALUES('webhook_deliveries',188);
INSERT INTO write_counts VALUES('webhooks',36);
INSERT INTO changed_rows VALUES('Cluster','edge','edge',946);
INSERT INTO changed_rows VALUES('Cluster','lab','lab',949);
INSERT INTO changed_rows VALUES('Family','1',NULL,93);
INSERT INTO changed_rows VALUES('Family','2',NULL,942);
INSERT INTO changed_rows VALUES('Feed','4b1632766b57',NULL,0);
INSERT INTO changed_rows VALUES('Placements','edge','edge',814);
INSERT INTO changed_rows VALUES('Placements','lab','lab',929);
INSERT INTO changed_rows VALUES('ReplicationRun','1','lab',94);
INSERT INTO changed_rows VALUES('ReplicationRun','10','lab',382);
INSERT INTO changed_rows VALUES('ReplicationRun','11','lab',494);
INSERT INTO changed_rows VALUES('ReplicationRun','12','edge',495);
INSERT INTO changed_rows VALUES('ReplicationRun','13','lab',509);
INSERT INTO changed_rows VALUES('ReplicationRun','14','edge',508);
INSERT INTO changed_rows VALUES('ReplicationRun','15','edge',575);
INSERT INTO changed_rows VALUES('ReplicationRun','16','lab',594);
INSERT INTO changed_rows VALUES('ReplicationRun','17','lab',633);
INSERT INTO changed_rows VALUES('ReplicationRun','18','lab',754);
INSERT INTO changed_rows VALUES('ReplicationRun','19','edge',755);
INSERT INTO changed_rows VALUES('ReplicationRun','2','edge',38);
INSERT INTO changed_rows VALUES('ReplicationRun','20','lab',769);
INSERT INTO changed_rows VALUES('ReplicationRun','21','edge',768);
INSERT INTO changed_rows VALUES('ReplicationRun','22','edge',815);
INSERT INTO changed_rows VALUES('ReplicationRun','23','lab',823);
INSERT INTO changed_rows VALUES('ReplicationRun','24','lab',895);
INSERT INTO changed_rows VALUES('ReplicationRun','25','lab',934);
INSERT INTO changed_rows VALUES('ReplicationRun','26','lab',958);
INSERT INTO changed_rows VALUES('ReplicationRun','3','lab',131);
INSERT INTO changed_rows VALUES('ReplicationRun','4','lab',250);
INSERT INTO changed_rows VALUES('ReplicationRun','5','edge',251);
INSERT INTO changed_rows VALUES('ReplicationRun','6','lab',262);
INSERT INTO changed_rows VALUES('ReplicationRun','7','edge',261);
INSERT INTO changed_rows VALUES('ReplicationRun','8','edge',328);
INSERT INTO changed_rows VALUES('ReplicationRun','9','lab',345);
INSERT INTO changed_rows VALUES('ReplicationStep','1','lab',63);
INSERT INTO changed_rows VALUES('ReplicationStep','10','lab',458);
INSERT INTO changed_rows VALUES('ReplicationStep','11','lab',466);
INSERT INTO changed_rows VALUES('ReplicationStep','12','edge',564);
INSERT INTO changed_rows VALUES('ReplicationStep','13','lab',559);
INSERT INTO changed_rows VALUES('ReplicationStep','14','lab',577);
INSERT INTO changed_rows VALUES('ReplicationStep','15','lab',627);
INSERT INTO changed_rows VALUES('ReplicationStep','16','lab',717);
INSERT INTO changed_rows VALUES('ReplicationStep','17','lab',725);
INSERT INTO changed_rows VALUES('ReplicationStep','18','edge',808);
INSERT INTO changed_rows VALUES('ReplicationStep','19','lab',816);
INSERT INTO changed_rows VALUES('ReplicationStep','2','lab',84);
INSERT INTO changed_rows VALUES('ReplicationStep','20','lab',867);
INSERT INTO changed_rows VALUES('ReplicationStep','21','lab',859);
INSERT INTO changed_rows VALUES('ReplicationStep','22','lab',893);
INSERT INTO changed_rows VALUES('ReplicationStep','23','lab',886);
INSERT INTO changed_rows VALUES('ReplicationStep','24','lab',880);
INSERT INTO changed_rows VALUES('ReplicationStep','25','lab',928);
INSERT INTO changed_rows VALUES('ReplicationStep','26','lab',943);
INSERT INTO changed_rows VALUES('ReplicationStep','27','lab',961);
INSERT INTO changed_rows VALUES('ReplicationStep','3','lab',125);
INSERT INTO changed_rows VALUES('ReplicationStep','4','lab',215);
INSERT INTO changed_rows VALUES('ReplicationStep','5','lab',225);
INSERT INTO changed_rows VALUES('ReplicationStep','6','edge',317);
INSERT INTO changed_rows VALUES('ReplicationStep','7','lab',312);
INSERT INTO changed_rows VALUES('ReplicationStep','8','lab',330);
INSERT INTO changed_rows VALUES('ReplicationStep','9','lab',376);
INSERT INTO changed_rows VALUES('RevokedBuild','5a1527289979d62e',NULL,771);
INSERT INTO changed_rows VALUES('Template','1','lab',23);
INSERT INTO changed_rows VALUES('Template','10','lab',599);
INSERT INTO changed_rows VALUES('Template','11','lab',796);
INSERT INTO changed_rows VALUES('Template','12','lab',797);
INSERT INTO changed_rows VALUES('Template','13','edge',793);
INSERT INTO changed_rows VALUES('Template','14','lab',600);
INSERT INTO changed_rows VALUES('Template','15','edge',740);
INSERT INTO changed_rows VALUES('Template','16','lab',601);
INSERT INTO changed_rows VALUES('Template','17','lab',798);
INSERT INTO changed_rows VALUES('Template','18','lab',817);
INSERT INTO changed_rows VALUES('Template','19','edge',809);
INSERT INTO changed_rows VALUES('Template','2','lab',35);
INSERT INTO changed_rows VALUES('Template','20','lab',902);
INSERT INTO changed_rows VALUES('Template','21','lab',901);
INSERT INTO changed_rows VALUES('Template','22','lab',941);
INSERT INTO changed_rows VALUES('Template','3','lab',90);
INSERT INTO changed_rows VALUES('Template','4','lab',91);
INSERT INTO changed_rows VALUES('Template','5','lab',504);
INSERT INTO changed_rows VALUES('Template','6','lab',505);
INSERT INTO changed_rows VALUES('Template','7','edge',501);
INSERT INTO changed_rows VALUES('Template','8','lab',598);
INSERT INTO changed_rows VALUES('Template','9','edge',739);
INSERT INTO changed_rows VALUES('TemplateChange','1','lab',25);
INSERT INTO changed_rows VALUES('TemplateChange','10','lab',332);
INSERT INTO changed_rows VALUES('TemplateChange','11','lab',379);
INSERT INTO changed_rows VALUES('TemplateChange','12','lab',460);
INSERT INTO changed_rows VALUES('TemplateChange','13','edge',468);
INSERT INTO changed_rows VALUES('TemplateChange','14','lab',561);
INSERT INTO changed_rows VALUES('TemplateChange','15','edge',566);
INSERT INTO changed_rows VALUES('TemplateChange','16','lab',579);
INSERT INTO changed_rows VALUES('TemplateChange','17','lab',630);
INSERT INTO changed_rows VALUES('TemplateChange','18','lab',719);
INSERT INTO changed_rows VALUES('TemplateChange','19','edge',727);
INSERT INTO changed_rows VALUES('TemplateChange','2','lab',26);
INSERT INTO changed_rows VALUES('TemplateChange','20','lab',772);
INSERT INTO changed_rows VALUES('TemplateChange','21','edge',773);
INSERT INTO changed_rows VALUES('TemplateChange','22','edge',810);
INSERT INTO changed_rows VALUES('TemplateChange','23','lab',818);
INSERT INTO changed_rows VALUES('TemplateChange','24','lab',861);
INSERT INTO changed_rows VALUES('TemplateChange','25','lab',869);
INSERT INTO changed_rows VALUES('TemplateChange','26','lab',931);
INSERT INTO changed_rows VALUES('TemplateChange','3','lab',65);
INSERT INTO changed_rows VALUES('TemplateChange','4','lab',86);
INSERT INTO changed_rows VALUES('TemplateChange','5','lab',128);
INSERT INTO changed_rows VALUES('TemplateChange','6','lab',217);
INSERT INTO changed_rows VALUES('TemplateChange','7','edge',227);
INSERT INTO changed_rows VALUES('TemplateChange','8','lab',314);
INSERT INTO changed_rows VALUES('TemplateChange','9','edge',319);
DELETE FROM sqlite_sequence;
INSERT INTO sqlite_sequence VALUES('leftover_guests',0);
INSERT INTO sqlite_sequence VALUES('pending_original_removals',19);
INSERT INTO sqlite_sequence VALUES('plan_blockers',1);
INSERT INTO sqlite_sequence VALUES('families',2);
INSERT INTO sqlite_sequence VALUES('family_channels',4);
INSERT INTO sqlite_sequence VALUES('audit_events',16);
INSERT INTO sqlite_sequence VALUES('webhooks',1);
INSERT INTO sqlite_sequence VALUES('replication_runs',26);
INSERT INTO sqlite_sequence VALUES('nodes',3);
INSERT INTO sqlite_sequence VALUES('storages',6);
INSERT INTO sqlite_sequence VALUES('templates',22);
INSERT INTO sqlite_sequence VALUES('template_changes',26);
INSERT INTO sqlite_sequence VALUES('family_versions',5);
INSERT INTO sqlite_sequence VALUES('hub_events',38);
INSERT INTO sqlite_sequence VALUES('webhook_deliveries',64);
INSERT INTO sqlite_sequence VALUES('replication_steps',27);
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
CREATE INDEX changed_rows_position_idx ON changed_rows (position);
CREATE TRIGGER "noted_templates_template_insert" AFTER INSERT ON "templates" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Template', NEW."id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_templates_template_update" AFTER UPDATE ON "templates" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."assigned_name" IS DISTINCT FROM NEW."assigned_name" OR OLD."proxmox_vmid" IS DISTINCT FROM NEW."proxmox_vmid" OR OLD."cluster_ip" IS DISTINCT FROM NEW."cluster_ip" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."node" IS DISTINCT FROM NEW."node" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."state" IS DISTINCT FROM NEW."state" OR OLD."is_replica" IS DISTINCT FROM NEW."is_replica" OR OLD."source_vmid" IS DISTINCT FROM NEW."source_vmid" OR OLD."source_node" IS DISTINCT FROM NEW."source_node" OR OLD."source_cluster_id" IS DISTINCT FROM NEW."source_cluster_id" OR OLD."is_class_template" IS DISTINCT FROM NEW."is_class_template" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."original_template_id" IS DISTINCT FROM NEW."original_template_id" OR OLD."created_by" IS DISTINCT FROM NEW."created_by" OR OLD."generation" IS DISTINCT FROM NEW."generation" OR OLD."machine_id" IS DISTINCT FROM NEW."machine_id" OR OLD."source_generation" IS DISTINCT FROM NEW."source_generation" OR OLD."build_id" IS DISTINCT FROM NEW."build_id" OR OLD."integrity" IS DISTINCT FROM NEW."integrity" OR OLD."integrity_detail" IS DISTINCT FROM NEW."integrity_detail" OR OLD."settings_baseline" IS DISTINCT FROM NEW."settings_baseline" OR OLD."compared_settings" IS DISTINCT FROM NEW."compared_settings" OR OLD."visible_digest" IS DISTINCT FROM NEW."visible_digest" OR OLD."password_changed_at" IS DISTINCT FROM NEW."password_changed_at" OR OLD."config_digest" IS DISTINCT FROM NEW."config_digest" OR OLD."disk_bytes" IS DISTINCT FROM NEW."disk_bytes" OR OLD."storage_names" IS DISTINCT FROM NEW."storage_names" OR OLD."on_shared_storage" IS DISTINCT FROM NEW."on_shared_storage" OR OLD."linked_clones" IS DISTINCT FROM NEW."linked_clones" OR OLD."cores" IS DISTINCT FROM NEW."cores" OR OLD."memory_bytes" IS DISTINCT FROM NEW."memory_bytes" OR OLD."os_type" IS DISTINCT FROM NEW."os_type" OR OLD."tags" IS DISTINCT FROM NEW."tags" OR OLD."pool" IS DISTINCT FROM NEW."pool" OR OLD."imported" IS DISTINCT FROM NEW."imported" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."missing_since" IS DISTINCT FROM NEW."missing_since" OR OLD."reopened_at" IS DISTINCT FROM NEW."reopened_at" OR OLD."copied_at" IS DISTINCT FROM NEW."copied_at" OR OLD."disk_created_at" IS DISTINCT FROM NEW."disk_created_at" OR OLD."built_at" IS DISTINCT FROM NEW."built_at" OR OLD."version_id" IS DISTINCT FROM NEW."version_id" OR OLD."integrity_code" IS DISTINCT FROM NEW."integrity_code" OR OLD."edit_decision" IS DISTINCT FROM NEW."edit_decision" OR OLD."original_baseline" IS DISTINCT FROM NEW."original_baseline" BEGIN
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
CREATE TRIGGER "noted_replication_runs_replicationrun_update" AFTER UPDATE ON "replication_runs" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."trigger" IS DISTINCT FROM NEW."trigger" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."outcome" IS DISTINCT FROM NEW."outcome" OR OLD."request" IS DISTINCT FROM NEW."request" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."family" IS DISTINCT FROM NEW."family" OR OLD."idempotency_key" IS DISTINCT FROM NEW."idempotency_key" OR OLD."steps_total" IS DISTINCT FROM NEW."steps_total" OR OLD."steps_done" IS DISTINCT FROM NEW."steps_done" OR OLD."steps_failed" IS DISTINCT FROM NEW."steps_failed" OR OLD."bytes_total" IS DISTINCT FROM NEW."bytes_total" OR OLD."bytes_done" IS DISTINCT FROM NEW."bytes_done" OR OLD."overlap_bytes" IS DISTINCT FROM NEW."overlap_bytes" OR OLD."bytes_per_second" IS DISTINCT FROM NEW."bytes_per_second" OR OLD."progress_at" IS DISTINCT FROM NEW."progress_at" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."cancel_requested_at" IS DISTINCT FROM NEW."cancel_requested_at" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."started_at" IS DISTINCT FROM NEW."started_at" OR OLD."finished_at" IS DISTINCT FROM NEW."finished_at" BEGIN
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
CREATE TRIGGER "noted_replication_steps_replicationstep_update" AFTER UPDATE ON "replication_steps" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."run_id" IS DISTINCT FROM NEW."run_id" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."guest_kind" IS DISTINCT FROM NEW."guest_kind" OR OLD."phase" IS DISTINCT FROM NEW."phase" OR OLD."source_vmid" IS DISTINCT FROM NEW."source_vmid" OR OLD."source_node" IS DISTINCT FROM NEW."source_node" OR OLD."source_generation" IS DISTINCT FROM NEW."source_generation" OR OLD."clone_source_vmid" IS DISTINCT FROM NEW."clone_source_vmid" OR OLD."clone_source_node" IS DISTINCT FROM NEW."clone_source_node" OR OLD."target_node" IS DISTINCT FROM NEW."target_node" OR OLD."target_storage" IS DISTINCT FROM NEW."target_storage" OR OLD."method" IS DISTINCT FROM NEW."method" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."vmid" IS DISTINCT FROM NEW."vmid" OR OLD."remote_cluster_id" IS DISTINCT FROM NEW."remote_cluster_id" OR OLD."remote_node" IS DISTINCT FROM NEW."remote_node" OR OLD."remote_vmid" IS DISTINCT FROM NEW."remote_vmid" OR OLD."remote_upid" IS DISTINCT FROM NEW."remote_upid" OR OLD."token" IS DISTINCT FROM NEW."token" OR OLD."upid" IS DISTINCT FROM NEW."upid" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."replaces_vmid" IS DISTINCT FROM NEW."replaces_vmid" OR OLD."parameters" IS DISTINCT FROM NEW."parameters" OR OLD."basis" IS DISTINCT FROM NEW."basis" OR OLD."rejected_at" IS DISTINCT FROM NEW."rejected_at" OR OLD."attempts" IS DISTINCT FROM NEW."attempts" OR OLD."not_before" IS DISTINCT FROM NEW."not_before" OR OLD."bytes_total" IS DISTINCT FROM NEW."bytes_total" OR OLD."bytes_done" IS DISTINCT FROM NEW."bytes_done" OR OLD."bytes_per_second" IS DISTINCT FROM NEW."bytes_per_second" OR OLD."progress_at" IS DISTINCT FROM NEW."progress_at" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."error_detail" IS DISTINCT FROM NEW."error_detail" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."started_at" IS DISTINCT FROM NEW."started_at" OR OLD."finished_at" IS DISTINCT FROM NEW."finished_at" OR OLD."error_cause" IS DISTINCT FROM NEW."error_cause" BEGIN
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
CREATE TRIGGER "noted_clusters_cluster_update" AFTER UPDATE ON "clusters" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."host" IS DISTINCT FROM NEW."host" OR OLD."port" IS DISTINCT FROM NEW."port" OR OLD."configured" IS DISTINCT FROM NEW."configured" OR OLD."pve_name" IS DISTINCT FROM NEW."pve_name" OR OLD."version" IS DISTINCT FROM NEW."version" OR OLD."quorate" IS DISTINCT FROM NEW."quorate" OR OLD."certificate_expires_at" IS DISTINCT FROM NEW."certificate_expires_at" OR OLD."identity" IS DISTINCT FROM NEW."identity" OR OLD."trust" IS DISTINCT FROM NEW."trust" OR OLD."first_use" IS DISTINCT FROM NEW."first_use" OR OLD."scan_findings" IS DISTINCT FROM NEW."scan_findings" OR OLD."last_vmids" IS DISTINCT FROM NEW."last_vmids" OR OLD."paused" IS DISTINCT FROM NEW."paused" OR OLD."paused_at" IS DISTINCT FROM NEW."paused_at" OR OLD."paused_by" IS DISTINCT FROM NEW."paused_by" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."status_since" IS DISTINCT FROM NEW."status_since" OR OLD."last_scan_started_at" IS DISTINCT FROM NEW."last_scan_started_at" OR OLD."last_scan_at" IS DISTINCT FROM NEW."last_scan_at" OR OLD."last_error_at" IS DISTINCT FROM NEW."last_error_at" OR OLD."last_error_code" IS DISTINCT FROM NEW."last_error_code" OR OLD."last_error_message" IS DISTINCT FROM NEW."last_error_message" OR OLD."measures" IS DISTINCT FROM NEW."measures" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."pin_expires_at" IS DISTINCT FROM NEW."pin_expires_at" OR OLD."reference_host" IS DISTINCT FROM NEW."reference_host" OR OLD."token_expires_at" IS DISTINCT FROM NEW."token_expires_at" OR OLD."file_policy" IS DISTINCT FROM NEW."file_policy" OR OLD."namesakes" IS DISTINCT FROM NEW."namesakes" OR OLD."used_aliases" IS DISTINCT FROM NEW."used_aliases" BEGIN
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
CREATE TRIGGER "noted_clusters_placements_update" AFTER UPDATE ON "clusters" WHEN OLD."quorate" IS DISTINCT FROM NEW."quorate" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."file_policy" IS DISTINCT FROM NEW."file_policy" OR OLD."namesakes" IS DISTINCT FROM NEW."namesakes" OR OLD."used_aliases" IS DISTINCT FROM NEW."used_aliases" BEGIN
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
