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
CREATE TABLE "classes" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "name" TEXT NOT NULL,
    "teacher" TEXT,
    "description" TEXT,
    "join_token" TEXT,
    "join_expires_at" DATETIME,
    "join_never_expires" BOOLEAN NOT NULL DEFAULT false,
    "cluster_id" TEXT,
    "source_vmid" INTEGER,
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
    "updated_at" DATETIME NOT NULL, "source_build_id" TEXT, "source_name" TEXT, "owner" TEXT, "owner_id" TEXT,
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
    "base_vmid" INTEGER,
    "generation" INTEGER NOT NULL DEFAULT 0,
    "made_here" BOOLEAN NOT NULL DEFAULT false,
    "mac_address" TEXT,
    "legacy" TEXT,
    "created_at" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "assigned_at" DATETIME,
    "updated_at" DATETIME NOT NULL, "proxmox_user" TEXT, "reserved_vmid" INTEGER, "saved_identity" TEXT,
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
    "paused" BOOLEAN NOT NULL DEFAULT false,
    "last_scan_started_at" DATETIME,
    "last_scan_at" DATETIME,
    "last_error_at" DATETIME,
    "last_error_code" TEXT,
    "last_error_message" TEXT,
    "created_at" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "updated_at" DATETIME NOT NULL
, "paused_at" DATETIME, "status" TEXT NOT NULL DEFAULT 'NEVER_SCANNED', "status_since" DATETIME, "measures" JSONB NOT NULL DEFAULT '{}', "certificate_expires_at" DATETIME, "paused_by" TEXT, "identity" TEXT, "trust" TEXT, "plan_findings" TEXT NOT NULL DEFAULT '[]', "first_use" TEXT, "last_vmids" TEXT NOT NULL DEFAULT '{}');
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
CREATE TABLE "replication_runs" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "kind" TEXT NOT NULL DEFAULT 'REPLICATION',
    "cluster_id" TEXT NOT NULL,
    "trigger" TEXT NOT NULL,
    "status" TEXT NOT NULL DEFAULT 'QUEUED',
    "outcome" TEXT,
    "request" TEXT NOT NULL DEFAULT '{}',
    "class_id" INTEGER,
    "idempotency_key" TEXT,
    "steps_total" INTEGER NOT NULL DEFAULT 0,
    "steps_done" INTEGER NOT NULL DEFAULT 0,
    "steps_failed" INTEGER NOT NULL DEFAULT 0,
    "bytes_total" BIGINT NOT NULL DEFAULT 0,
    "bytes_done" BIGINT NOT NULL DEFAULT 0,
    "error_code" TEXT,
    "error_message" TEXT,
    "cancel_requested_at" DATETIME,
    "created_at" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "started_at" DATETIME,
    "finished_at" DATETIME,
    "updated_at" DATETIME NOT NULL, "bytes_per_second" REAL, "progress_at" DATETIME, "overlap_bytes" BIGINT NOT NULL DEFAULT 0, "family" TEXT,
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
    "copy_vmid" INTEGER,
    "copy_node" TEXT,
    "target_node" TEXT NOT NULL,
    "target_storage" TEXT,
    "way" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "vmid" INTEGER,
    "token" TEXT NOT NULL,
    "upid" TEXT,
    "class_id" INTEGER,
    "replaces_vmid" INTEGER,
    "parameters" TEXT NOT NULL DEFAULT '{}',
    "attempts" INTEGER NOT NULL DEFAULT 0,
    "not_before" DATETIME,
    "bytes_total" BIGINT NOT NULL DEFAULT 0,
    "bytes_done" BIGINT NOT NULL DEFAULT 0,
    "error_code" TEXT,
    "error_message" TEXT,
    "created_at" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "started_at" DATETIME,
    "finished_at" DATETIME,
    "updated_at" DATETIME NOT NULL, "basis" TEXT, "refused_at" DATETIME, "bytes_per_second" REAL, "progress_at" DATETIME, "error_detail" TEXT, "remote_cluster_id" TEXT, "remote_node" TEXT, "remote_upid" TEXT, "remote_vmid" INTEGER,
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
    "proxmox_vmid" INTEGER NOT NULL,
    "cluster_ip" TEXT,
    "cluster_id" TEXT,
    "node" TEXT,
    "kind" TEXT NOT NULL DEFAULT 'QEMU',
    "state" TEXT NOT NULL DEFAULT 'PRESENT',
    "is_replica" BOOLEAN NOT NULL DEFAULT false,
    "source_vmid" INTEGER,
    "source_node" TEXT,
    "is_class_template" BOOLEAN NOT NULL DEFAULT false,
    "class_id" INTEGER,
    "original_template_id" INTEGER,
    "created_by" TEXT,
    "generation" TEXT,
    "source_generation" TEXT,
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
    "missing_since" DATETIME, "copied_at" DATETIME, "reopened_at" DATETIME, "built_at" DATETIME, "version_id" INTEGER REFERENCES "family_versions" ("id") ON DELETE SET NULL ON UPDATE CASCADE, "source_cluster_id" TEXT REFERENCES "clusters" ("id") ON DELETE SET NULL ON UPDATE CASCADE, "build_id" TEXT, "integrity" TEXT NOT NULL DEFAULT 'VERIFIED', "integrity_detail" TEXT, "machine_id" TEXT, "settings_baseline" TEXT, "origin_settings" TEXT, "visible_digest" TEXT, "password_changed_at" DATETIME, "disk_created_at" DATETIME, "assigned_name" TEXT,
    CONSTRAINT "templates_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters" ("id") ON DELETE SET NULL ON UPDATE CASCADE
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
    "secret" TEXT NOT NULL,
    "kinds" TEXT NOT NULL DEFAULT '',
    "cluster_id" TEXT,
    "active" BOOLEAN NOT NULL DEFAULT true,
    "cursor" INTEGER NOT NULL DEFAULT 0,
    "created_at" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "updated_at" DATETIME NOT NULL
, "events" TEXT NOT NULL DEFAULT '', "event_cursor" INTEGER NOT NULL DEFAULT 0, "format" TEXT NOT NULL DEFAULT 'JSON');
CREATE TABLE "webhook_deliveries" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "webhook_id" INTEGER NOT NULL,
    "change_id" INTEGER NOT NULL,
    "attempts" INTEGER NOT NULL DEFAULT 0,
    "not_before" DATETIME,
    "delivered_at" DATETIME,
    "failed_at" DATETIME,
    "last_status" INTEGER,
    "last_error" TEXT,
    "created_at" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP, "event_id" INTEGER NOT NULL DEFAULT 0,
    CONSTRAINT "webhook_deliveries_webhook_id_fkey" FOREIGN KEY ("webhook_id") REFERENCES "webhooks" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE "loose_guests" (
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
    "looked_at" DATETIME NOT NULL,
    CONSTRAINT "loose_guests_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters" ("id") ON DELETE CASCADE ON UPDATE CASCADE,
    CONSTRAINT "loose_guests_class_id_fkey" FOREIGN KEY ("class_id") REFERENCES "classes" ("id") ON DELETE SET NULL ON UPDATE CASCADE
);
CREATE TABLE "hub_events" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "at" DATETIME NOT NULL,
    "kind" TEXT NOT NULL,
    "cluster_id" TEXT,
    "run_id" INTEGER,
    "outcome" TEXT,
    "code" TEXT,
    "message" TEXT
, "channel" TEXT, "family" TEXT, "version" TEXT, "problem" TEXT);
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
CREATE TABLE "audit_events" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "at" DATETIME NOT NULL,
    "who" TEXT NOT NULL,
    "token_id" INTEGER,
    "role" TEXT,
    "origin" TEXT,
    "what" TEXT NOT NULL,
    "input" TEXT,
    "code" TEXT,
    "run_id" INTEGER,
    "count" INTEGER NOT NULL DEFAULT 1
, "outcome" TEXT NOT NULL DEFAULT 'STARTED', "target" TEXT, "dry_run" BOOLEAN NOT NULL DEFAULT false);
CREATE TABLE "plan_verdicts" (
    "cluster_id" TEXT NOT NULL,
    "source_vmid" INTEGER NOT NULL,
    "node" TEXT NOT NULL,
    "status" TEXT NOT NULL,
    "reason_code" TEXT NOT NULL,
    "reason" TEXT NOT NULL,

    PRIMARY KEY ("cluster_id", "source_vmid", "node"),
    CONSTRAINT "plan_verdicts_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE "families" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "name" TEXT NOT NULL,
    "spec" TEXT NOT NULL,
    "from_file" BOOLEAN NOT NULL DEFAULT false,
    "place" INTEGER NOT NULL DEFAULT 0,
    "remarks" TEXT NOT NULL DEFAULT '[]',
    "created_at" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "updated_at" DATETIME NOT NULL
, "dormant" BOOLEAN NOT NULL DEFAULT false);
CREATE TABLE "family_versions" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "family_id" INTEGER NOT NULL,
    "name" TEXT NOT NULL,
    "appeared_at" DATETIME NOT NULL,
    "ready_since" DATETIME,
    "retired_at" DATETIME,
    "revoked_from" DATETIME,
    "revoked_reason" TEXT,
    "revoked_by" TEXT, "builds" TEXT NOT NULL DEFAULT '{}', "revokes_later" BOOLEAN NOT NULL DEFAULT false, "unrevoked_at" DATETIME, "kept_by_rules" TEXT, "revoked_by_admin" BOOLEAN NOT NULL DEFAULT false,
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
    "who" TEXT,
    "from_version" TEXT,
    "to_version" TEXT,
    "reason" TEXT, "from_builds" TEXT,
    CONSTRAINT "channel_moves_family_id_fkey" FOREIGN KEY ("family_id") REFERENCES "families" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE "leaving_originals" (
    "template_id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "name" TEXT NOT NULL,
    "generation" TEXT NOT NULL,
    "since" DATETIME NOT NULL,
    CONSTRAINT "leaving_originals_template_id_fkey" FOREIGN KEY ("template_id") REFERENCES "templates" ("id") ON DELETE CASCADE ON UPDATE CASCADE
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
CREATE TABLE "given_tags" (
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
    CONSTRAINT "given_tags_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE "servers" (
    "owner" TEXT NOT NULL PRIMARY KEY,
    "cluster_ids" TEXT NOT NULL,
    "started_at" DATETIME NOT NULL,
    "expires_at" DATETIME NOT NULL
, "families" TEXT NOT NULL DEFAULT '[]');
CREATE TABLE "link_states" (
    "from_id" TEXT NOT NULL,
    "to_id" TEXT NOT NULL,
    "rules" TEXT,
    "stored_at" DATETIME,
    "last_turn_at" DATETIME, "file_rules" TEXT,

    PRIMARY KEY ("from_id", "to_id")
);
CREATE TABLE "revoked_sessions" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "expires_at" DATETIME NOT NULL
);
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
);
CREATE TABLE write_counts (name TEXT PRIMARY KEY, number INTEGER NOT NULL) WITHOUT ROWID;
CREATE TABLE changed_rows (
    kind TEXT NOT NULL, row_key TEXT NOT NULL, cluster_id TEXT, position INTEGER NOT NULL, PRIMARY KEY (kind, row_key)
  ) WITHOUT ROWID;
INSERT INTO _prisma_migrations VALUES('a5cc02af-6acf-4c1f-9be6-078d655da00b','1520e4005afa078a511959e779b6adb78a43f19c4d6ce3d61cec7e22418f4814','2026-12-29 06:23:07','20261123004328_initial',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('dcaf18d2-83c4-4b41-b9d6-da901d1c877e','67d77da72b817ebce257d9cca9470147bad20ffada704870bb35d8b09adacab0','2026-12-29 06:23:07','20261123014934_webhooks',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('811768ae-f564-40c4-bdfe-d8ea43e85b1f','66150dce7a612353b88a16bd95135c8ce11e0c748bfe7b2cdac4611e618108d4','2026-12-29 06:23:07','20261127224637_refusals',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('d34b1fad-0ce9-4303-9ca7-13794ffd2084','0e26605594a6e5088fba9bee18adde488ce24ade35b76a3e6b27b7a835a9e62e','2026-12-29 06:23:07','20261127225128_true_progress',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('acc4038f-7918-4930-8b6b-d092e3a79dfa','4ea9fda003a29d3934b235b05651c4cc402613b9d6f6098cf48c3dbd4bc3b996','2026-12-29 06:23:07','20261127232815_loose_guests',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('e1266e0f-b74e-44d2-9291-be14cdd4ca87','161069070db83eac907863d389915ee57e242d0657012aea8f33f25a30a39bdb','2026-12-29 06:23:07','20261128010619_indexes_without_statistics',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('1f4e36f4-873f-4a86-b65d-f7b6274b469c','ade36a2e9922abefc899709a4c9be12e7611877776aec24ab4db238e47b3f2ab','2026-12-29 06:23:07','20261128053136_cluster_status',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('7b4a11f0-103d-47a6-b536-664a46d51819','1501020f6aea92e7fe8931002d676eed981969286741199ef4b81aa7fc766204','2026-12-29 06:23:07','20261128054923_hub_events',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('ce8b0a50-5fd1-4e83-b46a-ff511fc49222','9a888136ecc0015a55562e07c442c510a8e27eac3b3a328a579aa0b41999bd48','2026-12-29 06:23:07','20261128060131_api_tokens',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('151ec87f-eb3f-4f4e-95d1-416859954a59','65ab44533df8ce130ff9f5b90fe6a48bce9424ad5c02a6c7ed8fa3b84b8f9803','2026-12-29 06:23:07','20261128060946_audit_events',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('c0881003-7314-4f5e-ba4a-7268d65f5169','e6709ee0a6686d13740b2fa7f9f36156d09240744f535288bf278992f56b2715','2026-12-29 06:23:07','20261218163716_plan_verdicts',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('6a19991d-5e99-46ae-8e98-9c1a8750fc9f','29f82bd9e83789085e927f97291cfca9073112383c1254488968bea1f72778be','2026-12-29 06:23:07','20261218173603_replicas_by_node',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('4ad817cd-f7f5-4ea1-975b-7687559e0403','439ed6aa12dccd7085844b1f4ac7b7f2b56838c92f773a77afb74bb5112d9e81','2026-12-29 06:23:07','20261218173616_families',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('b4d2fb75-835d-4cbe-861a-2a34a78e44ab','b5e8489f63a441ced142cb57ff14791d8fe20abd3fb5f6dba46ec7ffddb61a3b','2026-12-29 06:23:07','20261221040054_originals_and_clones',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('5787aea4-bd29-48e0-9fe4-32ac22b79664','9174b5424567d874185b5b4a5bce5aa026bd45c1d162e5baf4de5e8119f87f67','2026-12-29 06:23:07','20261221040106_given_tags',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('4aefe7cf-7255-494a-9e99-37be80c0c84f','f1057a4af784ce297c5e56b2967d973eab4b78858a4c95be70ef97f5c5b5d742','2026-12-29 06:23:07','20261221040239_links',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('392c1573-5748-48f8-9a6d-91f79b964be5','d9f7568904b8e1f1f66b51b01ed8f0a57c695318e8e22b4926e79d7f8a6e43ee','2026-12-29 06:23:07','20261221041811_measures',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('c043e224-b9bd-4b42-9170-88f68494c3c2','4108b170c9cf5371e1b590d1cb5501d101ad682a3f40500afd95fe2a8abcab2f','2026-12-29 06:23:07','20261221042653_servers',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('786fa653-cc2a-4864-ad6f-1f64feb7fdd0','a0e3cf0d7985a481c30564b44b5860d6b5e44b1c5f1c750041188ed5221f48bc','2026-12-29 06:23:07','20261221071602_link_states',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('8b34b6cf-2261-4bbd-9a1a-bf7120efc22e','4908052b263c28e2244b7c92d25aa826142badf43ee315f116fada600b720c11','2026-12-29 06:23:07','20261221134817_cluster_facts',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('ef6370f1-1e8f-453c-97c7-2d36e742db34','afcf7aa3658ea28ceda908e98ef7f8e2f9acbd56f2646cdf93ba934ceaff6512','2026-12-29 06:23:07','20261223161121_cluster_identity',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('40c3bd0a-b4fb-487c-85cc-f4d5dc8983dc','4b03e92f2738b07d717b3cb06e448974c688fbd712dbaa5e1313097e9f3a0fd6','2026-12-29 06:23:07','20261223161358_named_by_servers',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('ac5164bc-a327-492b-ade4-39dcedfde910','261992a7fb9655e98cef1ba38010df5d5403e6f7f69270a75844b77799048eaa','2026-12-29 06:23:07','20261223162000_texts_by_code_point',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('4e16ef80-6330-426a-a9c3-16a3da22a605','c2c24073619cd0358e16d6f251b7e9005f621b45c42cd388fd77b3550f1e27f6','2026-12-29 06:23:07','20261223165136_templates_by_cluster',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('a9a7c570-83c4-4ca3-9538-3a3ae2664890','951cb67cea8043f9ec62f6ed39dbdcdc766557c233193b1f8715df921af34761','2026-12-29 06:23:07','20261225023421_revoked_sessions',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('646df838-eec8-4e73-8678-1d369e290a3c','bfb05d9fba1bf76440fde0475456a21190261472ed6dff69ec3952d137f15ba9','2026-12-29 06:23:07','20261225033000_public_names',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('6e4c875f-eb7c-4c7e-84cb-f76c18a1685f','48eea63cd83aa906e880c75bbd70033b2d5bfff4e1486e5af50eb59c74484838','2026-12-29 06:23:07','20261225092000_integrity',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('dbf1e55c-cd0c-4809-afa0-fa417027a9e8','03f8daeddc82276795ba0d6046c2abd9886f16d90145b2036d8eefe85140cbdf','2026-12-29 06:23:07','20261225093011_trust_rule',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('ffd6ff7b-bd86-45c4-a693-a61eb383f318','92714078690e9cea132ef1fc6164de95256e80740bb94d41696aa2ce6b8f3465','2026-12-29 06:23:07','20261225093033_build_identity',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('982ceea9-5adc-4a7b-89ef-38aea91688cf','b5e7477366b24b653bdaeeecf79ab38b3cbba6fb85d4d5724b5e710f96712e7a','2026-12-29 06:23:07','20261225093117_scheduled_revocations',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('f6d64ad6-1cdf-43c8-9789-0c5b4b9a9827','3a7dd11e1de124181f93e190947917531b798182d2551313569772d38bd5ffc5','2026-12-29 06:23:07','20261225093140_releases',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('88854413-3b72-4b42-81ce-fbbdae887ff0','944321ad02639b39e20b026272ed9be3f4f33ff0d65488825b5ca7cb766480d6','2026-12-29 06:23:07','20261225093224_removal_gate',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('a9f00933-6024-42d4-bf86-ac3259ce34c1','15c573478758718482b740c91e24bc69c6dc73f93d35138ce87cedae745ca744','2026-12-29 06:23:07','20261225093430_plan_findings',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('f6b8c03f-6a07-42ee-b41a-a93abac5af69','dead3740db4eb151f00dcd1a92581bee4516ad6be13cdbd4cb2862b741716256','2026-12-29 06:23:07','20261225093500_first_use',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('ecacbccb-ca24-4431-a771-9516ecaa0fd4','cda1668df4a6c0979c7d084f2f2148954a95113ffa3ea1d2dc71b2f611beb42a','2026-12-29 06:23:07','20261225093500_settings_drift',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('07375aa3-b420-489b-aa5f-bb33aa178948','032ffe132da47db0d691cda5e6821b189d1daf41954703abe97db538442dd19b','2026-12-29 06:23:07','20261225094448_disk_creation_time',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('0ea82d0e-0bfb-4f59-af0d-f1c612666c60','65c76bd8f1556a1958618e0eb1301ccbf30aacc425798f44ce0e98f7a8217ab4','2026-12-29 06:23:07','20261225101132_run_overlap',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('2c7f334f-0334-43fc-9c99-4575b4ea3170','daf9d766a110dd29f86280959dd817dabbc841560a38699da098a0c75cba4664','2026-12-29 06:23:07','20261225102040_class_roster',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('a19e83eb-ede3-45a5-888e-2e842829bf31','b6cea910fbf7eb70df0075aecd0eb8cceea5742e3e5ad02f4f7043f157526dc4','2026-12-29 06:23:07','20261225102126_webhook_format',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('22ff4d1a-6f1c-4280-81f4-42b533f3972d','b73365b7dc4de93d3ef4052d9998bba0b17ce43a84b3db7844d0715931fc81bc','2026-12-29 06:23:07','20261225102218_audit_target',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('caa0b737-d8d8-4de2-b629-e6a088848460','aa6ac169ed6b1b10ead7f40abf8e8715f17ed8f381fcc74f78768cbf8b9b5b47','2026-12-29 06:23:07','20261225102454_student_identity',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('5d54ff42-9a30-47cd-9e42-d87ae6d4a042','e11a25ff2f78a931ac98b0fde43efb501de9a1afc651d552cc7251f0dfbc63d4','2026-12-29 06:23:07','20261225124758_channel_move_builds',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('39786854-bba2-4298-a3ef-f5e22df26587','3f32ecfb1d2bb994d998c1f039bf2127956ff47c268b4ec69053b86f631d47cc','2026-12-29 06:23:07','20261225190127_image_builds',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('1e9b12bb-b582-4c42-80d4-d59323d0d68c','cb5ddb621b2e74dc55798fb17b7a55234cd2b9b6afb06719f03d2effad9f3797','2026-12-29 06:23:07','20261226082814_sort_template_states',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('68ed3d39-6090-40c5-b6cf-2b3f0e969182','fed32bf8f3db8fd96c16fca13096b1feaadb8784a3a2ed2f07738210db4e2e72','2026-12-29 06:23:07','20261226114506_assigned_name',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('227415f8-a760-47ab-a92b-3e5846b20275','63f55145b6e665af31e7e15553f078f13dc24d26cf6cc265d68b8d7039615ebd','2026-12-29 06:23:07','20261226114723_last_vmids',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('8adc20af-c50f-4122-a4f8-96692695e2ed','22e42445944ebdb2975cdc89007be97201e6858989141154554d1bd4355871b1','2026-12-29 06:23:07','20261226122450_problem_records',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO _prisma_migrations VALUES('8db7ca03-65d2-4acb-a7d6-5fed232e9bf4','cb5ddb621b2e74dc55798fb17b7a55234cd2b9b6afb06719f03d2effad9f3797','2026-12-29 06:23:07','20261226161936_teachers',NULL,NULL,'2026-12-29 06:23:07',1);
INSERT INTO classes VALUES(1,'Linux',NULL,NULL,NULL,NULL,0,'lab',90008,NULL,NULL,'',10000,10099,'<class>-<student>','','{"students":2,"teacherMachine":true,"start":false,"allowFullClones":false,"teacherOnly":false}','READY',1,0,'2026-12-29T06:23:25.780+00:00','2026-12-29T06:23:26.524+00:00','56c3c6601ce7920b','debian-20261229.2',NULL,NULL);
INSERT INTO class_machines VALUES(1,1,'lab','STUDENT','PRESENT',1,10003,'lab1','Linux-Ada','Ada',10000,1,1,NULL,NULL,'2026-12-29T06:23:25.782+00:00',NULL,'2026-12-29T06:32:04.970+00:00',NULL,10003,NULL);
INSERT INTO class_machines VALUES(2,1,'lab','STUDENT','PRESENT',2,10004,'lab2','Linux-Ben','Ben',10001,1,1,NULL,NULL,'2026-12-29T06:23:25.782+00:00',NULL,'2026-12-29T06:32:04.523+00:00',NULL,10004,NULL);
INSERT INTO class_machines VALUES(3,1,'lab','TEACHER','PRESENT',NULL,10002,'lab1','Linux-teacher',NULL,NULL,1,1,NULL,NULL,'2026-12-29T06:23:25.983+00:00',NULL,'2026-12-29T06:32:06.316+00:00',NULL,NULL,NULL);
INSERT INTO clusters VALUES('lab','lab','127.0.1.1',8006,1,'lab','9.2.11',1,0,'2026-12-29T06:33:27.028+00:00','2026-12-29T06:33:27.028+00:00',NULL,NULL,NULL,'2026-12-29T06:23:07.270+00:00','2026-12-29T06:23:27.835+00:00',NULL,'ONLINE','2026-12-29T06:23:06.901+00:00','{"lab1":{"seenAt":"2026-12-29T06:33:27.028Z","used":2863311530},"lab2":{"seenAt":"2026-12-29T06:33:27.028Z","used":2863311530},"lab1/data":{"seenAt":"2026-12-29T06:33:27.028Z","total":1099511627776,"available":1097422864384},"lab1/local":{"seenAt":"2026-12-29T06:33:27.028Z","total":107374182400,"available":107374182400},"lab2/data":{"seenAt":"2026-12-29T06:33:27.028Z","total":1099511627776,"available":1097959735296},"lab2/local":{"seenAt":"2026-12-29T06:33:27.028Z","total":107374182400,"available":107374182400}}',NULL,NULL,NULL,NULL,'[]','{}','{"10000":10001,"90000":90021}');
INSERT INTO clusters VALUES('edge','edge','127.0.2.1',8006,1,'edge','9.2.11',1,0,'2026-12-29T06:31:49.302+00:00','2026-12-29T06:31:49.302+00:00',NULL,NULL,NULL,'2026-12-29T06:23:07.270+00:00','2026-12-29T06:23:27.821+00:00',NULL,'ONLINE','2026-12-29T06:23:06.901+00:00','{"edge1":{"seenAt":"2026-12-29T06:31:49.302Z","used":2863311530},"edge1/data":{"seenAt":"2026-12-29T06:31:49.302Z","total":1099511627776,"available":1098706321408},"edge1/local":{"seenAt":"2026-12-29T06:31:49.302Z","total":107374182400,"available":107374182400}}',NULL,NULL,NULL,NULL,'[]','{}','{"90000":90017}');
INSERT INTO nodes VALUES(1,'edge','edge1','ONLINE','9.2.11',8,34359738368,3,NULL,NULL);
INSERT INTO nodes VALUES(2,'lab','lab1','ONLINE','9.2.11',8,34359738368,10,NULL,NULL);
INSERT INTO nodes VALUES(3,'lab','lab2','ONLINE','9.2.11',8,34359738368,8,NULL,NULL);
INSERT INTO storages VALUES(1,'edge','edge1','data','dir',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(2,'edge','edge1','local','dir',0,'import,iso,vztmpl',1,1);
INSERT INTO storages VALUES(3,'lab','lab1','data','dir',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(4,'lab','lab1','local','dir',0,'import,iso,vztmpl',1,1);
INSERT INTO storages VALUES(5,'lab','lab2','data','dir',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(6,'lab','lab2','local','dir',0,'import,iso,vztmpl',1,1);
INSERT INTO replication_runs VALUES(1,'REPLICATION','lab','BOOT','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,2,2,0,2147483648,2147483648,NULL,NULL,NULL,'2026-12-29T06:23:06.901+00:00','2026-12-29T06:23:06.901+00:00','2026-12-29T06:23:27.275+00:00','2026-12-29T06:23:10.285+00:00',NULL,'2026-12-29T06:23:25.245+00:00',0,NULL);
INSERT INTO replication_runs VALUES(2,'REPLICATION','edge','BOOT','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,0,0,0,0,0,NULL,NULL,NULL,'2026-12-29T06:23:06.901+00:00','2026-12-29T06:23:06.901+00:00','2026-12-29T06:23:06.901+00:00','2026-12-29T06:23:09.310+00:00',NULL,NULL,0,NULL);
INSERT INTO replication_runs VALUES(3,'BUILD','lab','COMMAND','FINISHED','SUCCEEDED','{"sourceHash":"933559e0287072fe","force":false,"retry":false,"isAdmin":true}',NULL,NULL,1,1,0,0,0,NULL,NULL,NULL,'2026-12-29T06:23:41.901+00:00','2026-12-29T06:23:41.901+00:00','2026-12-29T06:24:50.804+00:00','2026-12-29T06:23:11.582+00:00',NULL,NULL,0,'debian');
INSERT INTO replication_runs VALUES(4,'REPLICATION','lab','TIMER','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,2,2,0,8589934592,8589934592,NULL,NULL,NULL,'2026-12-29T06:24:50.804+00:00','2026-12-29T06:24:50.804+00:00','2026-12-29T06:25:44.994+00:00','2026-12-29T06:23:13.345+00:00',NULL,'2026-12-29T06:25:42.074+00:00',0,NULL);
INSERT INTO replication_runs VALUES(5,'REPLICATION','edge','TIMER','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,0,0,0,0,0,NULL,NULL,NULL,'2026-12-29T06:25:44.994+00:00','2026-12-29T06:25:44.994+00:00','2026-12-29T06:25:44.994+00:00','2026-12-29T06:23:13.560+00:00',NULL,NULL,0,NULL);
INSERT INTO replication_runs VALUES(6,'REPLICATION','lab','COMMAND','FINISHED','SUCCEEDED','{"asked":true,"retry":false}',NULL,NULL,0,0,0,0,0,NULL,NULL,NULL,'2026-12-29T06:25:56.901+00:00','2026-12-29T06:25:56.901+00:00','2026-12-29T06:25:56.901+00:00','2026-12-29T06:23:14.072+00:00',NULL,NULL,0,NULL);
INSERT INTO replication_runs VALUES(7,'REPLICATION','edge','COMMAND','FINISHED','SUCCEEDED','{"asked":true,"retry":false}',NULL,NULL,0,0,0,0,0,NULL,NULL,NULL,'2026-12-29T06:25:56.901+00:00','2026-12-29T06:25:56.901+00:00','2026-12-29T06:25:56.901+00:00','2026-12-29T06:23:13.967+00:00',NULL,NULL,0,NULL);
INSERT INTO replication_runs VALUES(8,'REPLICATION','lab','TIMER','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,2,2,0,8589934592,8589934592,NULL,NULL,NULL,'2026-12-29T06:26:11.901+00:00','2026-12-29T06:26:11.901+00:00','2026-12-29T06:26:14.248+00:00','2026-12-29T06:23:15.387+00:00',NULL,'2026-12-29T06:26:13.901+00:00',0,NULL);
INSERT INTO replication_runs VALUES(9,'REPLICATION','edge','TIMER','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,1,1,0,4294967296,4294967296,NULL,NULL,NULL,'2026-12-29T06:26:11.901+00:00','2026-12-29T06:26:11.901+00:00','2026-12-29T06:26:14.290+00:00','2026-12-29T06:23:15.682+00:00',NULL,'2026-12-29T06:26:14.022+00:00',0,NULL);
INSERT INTO replication_runs VALUES(10,'BUILD','lab','COMMAND','FINISHED','SUCCEEDED','{"sourceHash":"933559e0287072fe","force":false,"retry":false,"isAdmin":true}',NULL,NULL,1,1,0,0,0,NULL,NULL,NULL,'2026-12-29T06:26:26.901+00:00','2026-12-29T06:26:26.901+00:00','2026-12-29T06:27:35.686+00:00','2026-12-29T06:23:16.659+00:00',NULL,NULL,0,'debian');
INSERT INTO replication_runs VALUES(11,'REPLICATION','lab','TIMER','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,3,3,0,8589934592,8589934592,NULL,NULL,NULL,'2026-12-29T06:27:35.686+00:00','2026-12-29T06:27:35.686+00:00','2026-12-29T06:28:30.572+00:00','2026-12-29T06:23:18.564+00:00',NULL,'2026-12-29T06:28:24.953+00:00',0,NULL);
INSERT INTO replication_runs VALUES(12,'REPLICATION','edge','TIMER','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,1,1,0,0,0,NULL,NULL,NULL,'2026-12-29T06:28:30.276+00:00','2026-12-29T06:28:30.276+00:00','2026-12-29T06:28:30.552+00:00','2026-12-29T06:23:18.316+00:00',NULL,NULL,0,NULL);
INSERT INTO replication_runs VALUES(13,'REPLICATION','lab','COMMAND','FINISHED','SUCCEEDED','{"asked":true,"retry":false}',NULL,NULL,0,0,0,0,0,NULL,NULL,NULL,'2026-12-29T06:28:41.901+00:00','2026-12-29T06:28:41.901+00:00','2026-12-29T06:28:41.901+00:00','2026-12-29T06:23:19.105+00:00',NULL,NULL,0,NULL);
INSERT INTO replication_runs VALUES(14,'REPLICATION','edge','COMMAND','FINISHED','SUCCEEDED','{"asked":true,"retry":false}',NULL,NULL,0,0,0,0,0,NULL,NULL,NULL,'2026-12-29T06:28:41.901+00:00','2026-12-29T06:28:41.901+00:00','2026-12-29T06:28:41.901+00:00','2026-12-29T06:23:18.961+00:00',NULL,NULL,0,NULL);
INSERT INTO replication_runs VALUES(15,'REPLICATION','lab','TIMER','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,2,2,0,8589934592,8589934592,NULL,NULL,NULL,'2026-12-29T06:28:56.901+00:00','2026-12-29T06:28:56.901+00:00','2026-12-29T06:28:59.367+00:00','2026-12-29T06:23:20.744+00:00',NULL,'2026-12-29T06:28:58.994+00:00',0,NULL);
INSERT INTO replication_runs VALUES(16,'REPLICATION','edge','TIMER','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,1,1,0,4294967296,4294967296,NULL,NULL,NULL,'2026-12-29T06:28:56.901+00:00','2026-12-29T06:28:56.901+00:00','2026-12-29T06:28:59.289+00:00','2026-12-29T06:23:20.466+00:00',NULL,'2026-12-29T06:28:58.203+00:00',0,NULL);
INSERT INTO replication_runs VALUES(17,'BUILD','lab','COMMAND','FINISHED','SUCCEEDED','{"sourceHash":"933559e0287072fe","force":false,"retry":false,"isAdmin":true}',NULL,NULL,1,1,0,0,0,NULL,NULL,NULL,'2026-12-29T06:29:11.901+00:00','2026-12-29T06:29:11.901+00:00','2026-12-29T06:30:21.740+00:00','2026-12-29T06:23:21.476+00:00',NULL,NULL,0,'debian');
INSERT INTO replication_runs VALUES(18,'REPLICATION','lab','TIMER','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,3,3,0,8589934592,8589934592,NULL,NULL,NULL,'2026-12-29T06:30:21.740+00:00','2026-12-29T06:30:21.740+00:00','2026-12-29T06:31:18.694+00:00','2026-12-29T06:23:23.133+00:00',NULL,'2026-12-29T06:31:12.903+00:00',0,NULL);
INSERT INTO replication_runs VALUES(19,'REPLICATION','edge','TIMER','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,1,1,0,0,0,NULL,NULL,NULL,'2026-12-29T06:31:18.403+00:00','2026-12-29T06:31:18.403+00:00','2026-12-29T06:31:18.700+00:00','2026-12-29T06:23:23.391+00:00',NULL,NULL,0,NULL);
INSERT INTO replication_runs VALUES(20,'REPLICATION','lab','COMMAND','FINISHED','SUCCEEDED','{"asked":true,"retry":false}',NULL,NULL,0,0,0,0,0,NULL,NULL,NULL,'2026-12-29T06:31:31.901+00:00','2026-12-29T06:31:31.901+00:00','2026-12-29T06:31:31.901+00:00','2026-12-29T06:23:23.865+00:00',NULL,NULL,0,NULL);
INSERT INTO replication_runs VALUES(21,'REPLICATION','edge','COMMAND','FINISHED','SUCCEEDED','{"asked":true,"retry":false}',NULL,NULL,0,0,0,0,0,NULL,NULL,NULL,'2026-12-29T06:31:31.901+00:00','2026-12-29T06:31:31.901+00:00','2026-12-29T06:31:31.901+00:00','2026-12-29T06:23:23.757+00:00',NULL,NULL,0,NULL);
INSERT INTO replication_runs VALUES(22,'REPLICATION','lab','TIMER','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,2,2,0,4294967296,4294967296,NULL,NULL,NULL,'2026-12-29T06:31:46.901+00:00','2026-12-29T06:31:46.901+00:00','2026-12-29T06:31:49.313+00:00','2026-12-29T06:23:25.443+00:00',NULL,'2026-12-29T06:31:49.041+00:00',0,NULL);
INSERT INTO replication_runs VALUES(23,'REPLICATION','edge','TIMER','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,2,2,0,4294967296,4294967296,NULL,NULL,NULL,'2026-12-29T06:31:46.901+00:00','2026-12-29T06:31:46.901+00:00','2026-12-29T06:31:49.302+00:00','2026-12-29T06:23:25.168+00:00',NULL,'2026-12-29T06:31:49.007+00:00',0,NULL);
INSERT INTO replication_runs VALUES(24,'CLASS_DEPLOY','lab','COMMAND','FINISHED','SUCCEEDED','{"students":2,"allowFullClones":false,"teacherMachine":true,"teacherOnly":false,"idempotencyKey":"5e7a6e5cfc00744abe677e906caaa7d4f9cc91b756816201d3f1af0e3165db57","token":"un8rttwxffu1k7s7x1wf"}',1,NULL,5,5,0,12884901888,12884901888,NULL,NULL,NULL,'2026-12-29T06:32:01.901+00:00','2026-12-29T06:32:01.901+00:00','2026-12-29T06:32:06.316+00:00','2026-12-29T06:23:26.515+00:00',NULL,'2026-12-29T06:32:05.534+00:00',0,NULL);
INSERT INTO replication_runs VALUES(25,'BUILD','lab','COMMAND','FINISHED','SUCCEEDED','{"sourceHash":"933559e0287072fe","force":false,"retry":false,"isAdmin":true}',NULL,NULL,1,1,0,0,0,NULL,NULL,NULL,'2026-12-29T06:32:16.901+00:00','2026-12-29T06:32:16.901+00:00','2026-12-29T06:33:27.028+00:00','2026-12-29T06:23:27.504+00:00',NULL,NULL,0,'debian');
INSERT INTO replication_runs VALUES(26,'REPLICATION','lab','TIMER','RUNNING',NULL,'{"asked":false,"retry":false}',NULL,NULL,2,0,0,8589934592,2147483648,NULL,NULL,NULL,'2026-12-29T06:33:27.028+00:00','2026-12-29T06:33:27.028+00:00',NULL,'2026-12-29T06:23:28.009+00:00',NULL,'2026-12-29T06:33:29.010+00:00',0,NULL);
INSERT INTO replication_steps VALUES(1,1,'lab','REPLICA','QEMU','DONE',9000,'lab1','89a42549ad822e94',9000,'lab1','lab2',NULL,'LOCAL_MIGRATE','router-replica',90000,'uyay4ryju2p1cvqwwg9v',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":9000}]}],"content":"4375fef20c26e97f"},"prepared":true,"made":"10962cc1a420875b router-replica-incomplete-90000","identity":"5ceef29451091d03","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[]},"avoid":[],"result":{"generation":"10962cc1a420875b","configDigest":"81af43a67ccf684d99d83f76b9ab494af800ec0c"}}',0,NULL,1073741824,1073741824,NULL,NULL,'2026-12-29T06:23:09.524+00:00','2026-12-29T06:23:06.901+00:00','2026-12-29T06:23:16.103+00:00','2026-12-29T06:23:09.897+00:00','{"template":"ed37085ab8919015","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"fb1fd0ec7dbd3c8a","room":1099301912576}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(2,1,'lab','REPLICA','LXC','DONE',9100,'lab1','878ba5caa05543c8',9100,'lab1','lab2',NULL,'LOCAL_MIGRATE','alpine-3-replica',90001,'7tui6sv8c9cl68rtbo5r',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":9100}]}],"content":"b1e81c74b3d20d61"},"prepared":true,"made":"8c74396859a0ae63 alpine-3-replica-incomplete-90001","identity":"bcceb0189022d8f9","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[]},"avoid":[],"result":{"generation":"8c74396859a0ae63","configDigest":"c70d748ec6c800df0001b04f6cb2bfd4e6532262"}}',0,NULL,1073741824,1073741824,NULL,NULL,'2026-12-29T06:23:09.524+00:00','2026-12-29T06:23:16.103+00:00','2026-12-29T06:23:27.275+00:00','2026-12-29T06:23:10.116+00:00','{"template":"57ab1e30682d8a70","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"5b229353fdb25478","room":1099301912576}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(3,3,'lab','BUILD','QEMU','DONE',0,NULL,NULL,NULL,NULL,'lab1','data','IMPORT','debian-20261229.1',90002,'gfbmsr2064vvjbiaivhz',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[]},"avoid":[]}',0,NULL,0,0,NULL,NULL,'2026-12-29T06:23:10.793+00:00','2026-12-29T06:23:41.901+00:00','2026-12-29T06:24:50.804+00:00','2026-12-29T06:23:11.553+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(4,4,'lab','REPLICA','QEMU','DONE',90002,'lab1','1876b838f2d01a74',90002,'lab1','lab2',NULL,'LOCAL_MIGRATE','debian-20261229.1-replica',90005,'06tb7clamoxh7bcevy46',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90002}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"21106279bf0d6c1f debian-20261229.1-replica-incomplete-90005","identity":"bf6d4a7d53ba95c2","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[]},"avoid":[],"result":{"generation":"21106279bf0d6c1f","configDigest":"1e9ef8328766dd39bb9f8d9739629e1d3128fc8b"}}',0,NULL,4294967296,4294967296,NULL,NULL,'2026-12-29T06:23:12.037+00:00','2026-12-29T06:24:56.901+00:00','2026-12-29T06:25:42.360+00:00','2026-12-29T06:23:12.936+00:00','{"template":"748d5189c0032893","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"337a754ff5e7f41e","room":1099033477120}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(5,4,'lab','TRANSFER','QEMU','DONE',90002,'lab1','1876b838f2d01a74',90002,'lab1','lab1',NULL,'REMOTE_MIGRATE','debian-20261229.1',NULL,'ieivp8fjx8ow4hopnqse',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","basis":"13698fc8244c010b","concurrency":2}},"prepared":true,"made":"19a7a1be4aba1d81 debian-20261229.1-incomplete-90003","identity":"b70b739d4a155ea1","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[]},"avoid":[90003],"result":{"generation":"075a3de6e7353f40","configDigest":"72f7cc66cd5d64c5b74c3d77808650a74d978cab"}}',0,NULL,4294967296,4294967296,NULL,NULL,'2026-12-29T06:23:12.037+00:00','2026-12-29T06:24:50.804+00:00','2026-12-29T06:25:44.994+00:00','2026-12-29T06:23:13.019+00:00',NULL,NULL,NULL,NULL,NULL,'edge','edge1','UPID:edge1:000003F6:0005A7A7:6B335234:qmtunnel:90003:hub@pve!link:',90003);
INSERT INTO replication_steps VALUES(6,9,'edge','REPLICA','QEMU','DONE',90003,'edge1','075a3de6e7353f40',90003,'edge1','edge1',NULL,'FULL_CLONE','debian-20261229.1-replica',90004,'v2d1ysjz78z1nf2rl602',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"edge1","vmid":90003}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"b176f2ddd6baa0a1 debian-20261229.1-replica-incomplete-90004","identity":"655ae84dd14842c7","write":{"phase":"CLONING","clusterId":"edge","node":"edge1","pools":[]},"avoid":[],"result":{"generation":"b176f2ddd6baa0a1","configDigest":"e01ce2ee02896ccb0c0a676cda6eb39b8a0f96ea"}}',0,NULL,4294967296,4294967296,NULL,NULL,'2026-12-29T06:23:14.682+00:00','2026-12-29T06:26:11.901+00:00','2026-12-29T06:26:14.290+00:00','2026-12-29T06:23:15.508+00:00','{"template":"2927bc31209a856a","policy":"f46dc598bb22b503","storages":"2f2d273829c4c099","rights":"e94666b20afcd7ef","method":"f9fd04df303d3599","room":1099243192320}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(7,8,'lab','REPLICA','QEMU','DONE',90002,'lab1','1876b838f2d01a74',90002,'lab1','lab1',NULL,'FULL_CLONE','debian-20261229.1-replica',90006,'bhtr76vxmvzronwsv0gk',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab1","vmid":90002}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab1/data"],"holders":[{"node":"lab2","vmid":90005},{"node":"lab2"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"a2d98bd079f734eb debian-20261229.1-replica-incomplete-90006","identity":"02bca2c67856578a","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[]},"avoid":[],"result":{"generation":"a2d98bd079f734eb","configDigest":"d718bbe0cad9c7698edb222f0e0e594209804d17"}}',0,NULL,4294967296,4294967296,NULL,NULL,'2026-12-29T06:23:14.869+00:00','2026-12-29T06:26:11.901+00:00','2026-12-29T06:26:14.248+00:00','2026-12-29T06:23:15.226+00:00','{"template":"814f8298188ab9d2","policy":"f46dc598bb22b503","storages":"eb9aadb75325a75e","rights":"e94666b20afcd7ef","method":"9f5ce6885b8e2cd6","room":1099033477120}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(8,8,'lab','REPLICA','QEMU','DONE',90002,'lab1','1876b838f2d01a74',90005,'lab2','lab2',NULL,'FULL_CLONE','debian-20261229.1-replica',90007,'h7hexqb1bg5t4b2m977m',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90005}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90002},{"node":"lab1"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"17c5700a8a68ebfc debian-20261229.1-replica-incomplete-90007","identity":"2d3eb9c59c868227","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[]},"avoid":[],"result":{"generation":"17c5700a8a68ebfc","configDigest":"b6209d58fce013972b69a1db946de154c003ae0a"}}',0,NULL,4294967296,4294967296,NULL,NULL,'2026-12-29T06:23:14.869+00:00','2026-12-29T06:26:11.901+00:00','2026-12-29T06:26:14.188+00:00','2026-12-29T06:23:15.203+00:00','{"template":"ef7d97e8efad059f","policy":"f46dc598bb22b503","storages":"4adba4a6b3d95bd0","rights":"e94666b20afcd7ef","method":"d00bffabf8482af3","room":1099033477120}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(9,10,'lab','BUILD','QEMU','DONE',0,NULL,NULL,NULL,NULL,'lab1','data','IMPORT','debian-20261229.2',90008,'b8d7g3xiuhnsiy0ofhm6',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[]},"avoid":[]}',0,NULL,0,0,NULL,NULL,'2026-12-29T06:23:16.002+00:00','2026-12-29T06:26:26.901+00:00','2026-12-29T06:27:35.686+00:00','2026-12-29T06:23:16.631+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(10,11,'lab','REPLICA','QEMU','DONE',90008,'lab1','56c3c6601ce7920b',90008,'lab1','lab2',NULL,'LOCAL_MIGRATE','debian-20261229.2-replica',90011,'o16d627kyrls0woanpts',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"36acc68387e58024 debian-20261229.2-replica-incomplete-90011","identity":"44c120453446dbd8","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[]},"avoid":[],"result":{"generation":"36acc68387e58024","configDigest":"14340e24432a338de671287f642e717d287e84a7"}}',0,NULL,4294967296,4294967296,NULL,NULL,'2026-12-29T06:23:16.965+00:00','2026-12-29T06:27:41.901+00:00','2026-12-29T06:28:26.133+00:00','2026-12-29T06:23:17.420+00:00','{"template":"b886c7eb4bb82cdf","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"fcb091baf4834b09","room":1098496606208}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(11,11,'lab','TRANSFER','QEMU','DONE',90008,'lab1','56c3c6601ce7920b',90008,'lab1','lab1',NULL,'REMOTE_MIGRATE','debian-20261229.2',NULL,'7tkurqon7zzvmhpbreto',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","basis":"4e45ae28cbbd94eb","concurrency":2}},"prepared":true,"made":"340754d4da020a2c debian-20261229.2-incomplete-90009","identity":"bdbbd752b4c6130e","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[]},"avoid":[90009],"result":{"generation":"276b8878f75e975f","configDigest":"3b98bbd2584af223e48e7dbb042d912ce1cf96bb"}}',0,NULL,4294967296,4294967296,NULL,NULL,'2026-12-29T06:23:16.965+00:00','2026-12-29T06:27:35.686+00:00','2026-12-29T06:28:30.276+00:00','2026-12-29T06:23:17.469+00:00',NULL,NULL,NULL,NULL,NULL,'edge','edge1','UPID:edge1:00000419:0005E824:6B3352D9:qmtunnel:90009:hub@pve!link:',90009);
INSERT INTO replication_steps VALUES(12,11,'lab','REMOVE','QEMU','DONE',90002,NULL,NULL,NULL,NULL,'lab1',NULL,'REMOVE','debian-20261229.1-replica',90006,'yn7ojys5h6seuf12ss33',NULL,NULL,NULL,'{"recipe":{"stop":false,"made":"bhtr76vxmvzronwsv0gk","halfMade":false,"cause":"REPLACED","after":[]}}',0,NULL,0,0,NULL,NULL,'2026-12-29T06:23:18.036+00:00','2026-12-29T06:28:30.276+00:00','2026-12-29T06:28:30.572+00:00','2026-12-29T06:23:18.418+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(13,12,'edge','REMOVE','QEMU','DONE',90003,NULL,NULL,NULL,NULL,'edge1',NULL,'REMOVE','debian-20261229.1-replica',90004,'lvuhiwu1musdr408d128',NULL,NULL,NULL,'{"recipe":{"stop":false,"made":"v2d1ysjz78z1nf2rl602","halfMade":false,"cause":"REPLACED","after":[]}}',0,NULL,0,0,NULL,NULL,'2026-12-29T06:23:18.057+00:00','2026-12-29T06:28:30.276+00:00','2026-12-29T06:28:30.552+00:00','2026-12-29T06:23:18.158+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(14,16,'edge','REPLICA','QEMU','DONE',90009,'edge1','276b8878f75e975f',90009,'edge1','edge1',NULL,'FULL_CLONE','debian-20261229.2-replica',90010,'ncdjnpofolgez9ouvnke',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"edge1","vmid":90009}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"5394bac035afb758 debian-20261229.2-replica-incomplete-90010","identity":"1a9efd65abb5784e","write":{"phase":"CLONING","clusterId":"edge","node":"edge1","pools":[]},"avoid":[],"result":{"generation":"5394bac035afb758","configDigest":"45c83bc505ead541783b4b9cb9d0a7365fd99b6b"}}',0,NULL,4294967296,4294967296,NULL,NULL,'2026-12-29T06:23:19.574+00:00','2026-12-29T06:28:56.901+00:00','2026-12-29T06:28:59.289+00:00','2026-12-29T06:23:20.223+00:00','{"template":"78cf96428f4908a5","policy":"f46dc598bb22b503","storages":"2f2d273829c4c099","rights":"e94666b20afcd7ef","method":"62a0f0498249f468","room":1098974756864}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(15,15,'lab','REPLICA','QEMU','DONE',90008,'lab1','56c3c6601ce7920b',90008,'lab1','lab1',NULL,'FULL_CLONE','debian-20261229.2-replica',90012,'jy8mz96iuoty55ek1v6s',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab1","vmid":90008}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab1/data"],"holders":[{"node":"lab2","vmid":90011},{"node":"lab2"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"72ecdaed985d2f2d debian-20261229.2-replica-incomplete-90012","identity":"7f35df7c4cd1260b","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[]},"avoid":[],"result":{"generation":"72ecdaed985d2f2d","configDigest":"2b8baaaf477e6fa3162ede7a5a34c1e3e6549576"}}',0,NULL,4294967296,4294967296,NULL,NULL,'2026-12-29T06:23:19.730+00:00','2026-12-29T06:28:56.901+00:00','2026-12-29T06:28:59.278+00:00','2026-12-29T06:23:20.205+00:00','{"template":"176f649ae5eac6bc","policy":"f46dc598bb22b503","storages":"eb9aadb75325a75e","rights":"e94666b20afcd7ef","method":"656a60c03dde4a38","room":1098765041664}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(16,15,'lab','REPLICA','QEMU','DONE',90008,'lab1','56c3c6601ce7920b',90011,'lab2','lab2',NULL,'FULL_CLONE','debian-20261229.2-replica',90013,'a8ydj55gnf43m3pn6ech',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90011}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008},{"node":"lab1"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"df86ac1aca9e6372 debian-20261229.2-replica-incomplete-90013","identity":"9ac1c9fe14f638d5","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[]},"avoid":[],"result":{"generation":"df86ac1aca9e6372","configDigest":"3ca5ab7a6f7a390c91d8f0c2a785211753ae4259"}}',0,NULL,4294967296,4294967296,NULL,NULL,'2026-12-29T06:23:19.730+00:00','2026-12-29T06:28:56.901+00:00','2026-12-29T06:28:59.367+00:00','2026-12-29T06:23:20.571+00:00','{"template":"7cdff468241ff3aa","policy":"f46dc598bb22b503","storages":"4adba4a6b3d95bd0","rights":"e94666b20afcd7ef","method":"60db1c5fa5638f6f","room":1098496606208}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(17,17,'lab','BUILD','QEMU','DONE',0,NULL,NULL,NULL,NULL,'lab1','data','IMPORT','debian-20261229.3',90014,'yofmsmh3aikmxdbtvw7p',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[]},"avoid":[]}',0,NULL,0,0,NULL,NULL,'2026-12-29T06:23:21.004+00:00','2026-12-29T06:29:11.901+00:00','2026-12-29T06:30:21.740+00:00','2026-12-29T06:23:21.456+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(18,18,'lab','REPLICA','QEMU','DONE',90014,'lab1','12ab9cf0e148114c',90014,'lab1','lab2',NULL,'LOCAL_MIGRATE','debian-20261229.3-replica',90017,'73sxndp1hz2cd4zl5slp',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90014}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"5f14c6b04d8d4a11 debian-20261229.3-replica-incomplete-90017","identity":"3d28f93100943d17","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[]},"avoid":[],"result":{"generation":"5f14c6b04d8d4a11","configDigest":"6fb5710c7d04ae750f7a45c2972b3f6fddc5c731"}}',0,NULL,4294967296,4294967296,NULL,NULL,'2026-12-29T06:23:21.732+00:00','2026-12-29T06:30:26.901+00:00','2026-12-29T06:31:11.632+00:00','2026-12-29T06:23:22.184+00:00','{"template":"233b9c5e6c0a5725","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"79a74fdc9a0a24bc","room":1098228170752}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(19,18,'lab','TRANSFER','QEMU','DONE',90014,'lab1','12ab9cf0e148114c',90014,'lab1','lab1',NULL,'REMOTE_MIGRATE','debian-20261229.3',NULL,'38kd4nar5s3p6mpaaw5u',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","basis":"5ba41cdcc0cd3f6e","concurrency":2}},"prepared":true,"made":"bf5e010e25b81b98 debian-20261229.3-incomplete-90015","identity":"9efb7cabcf9b65f2","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[]},"avoid":[90015],"result":{"generation":"e6bf6135c9f7e5d5","configDigest":"3524ae0540bb240fb7e828d52fd285d19c901172"}}',0,NULL,4294967296,4294967296,NULL,NULL,'2026-12-29T06:23:21.732+00:00','2026-12-29T06:30:21.740+00:00','2026-12-29T06:31:18.403+00:00','2026-12-29T06:23:22.257+00:00',NULL,NULL,NULL,NULL,NULL,'edge','edge1','UPID:edge1:0000045F:000628E9:6B33537F:qmtunnel:90015:hub@pve!link:',90015);
INSERT INTO replication_steps VALUES(20,18,'lab','REMOVE','QEMU','DONE',90008,NULL,NULL,NULL,NULL,'lab1',NULL,'REMOVE','debian-20261229.2-replica',90012,'df781ny0ppa8vfzd75tq',NULL,NULL,NULL,'{"recipe":{"stop":false,"made":"jy8mz96iuoty55ek1v6s","halfMade":false,"cause":"REPLACED","after":[]}}',0,NULL,0,0,NULL,NULL,'2026-12-29T06:23:22.806+00:00','2026-12-29T06:31:18.403+00:00','2026-12-29T06:31:18.694+00:00','2026-12-29T06:23:22.936+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(21,19,'edge','REMOVE','QEMU','DONE',90009,NULL,NULL,NULL,NULL,'edge1',NULL,'REMOVE','debian-20261229.2-replica',90010,'mbwckag9kmfscejlgq3l',NULL,NULL,NULL,'{"recipe":{"stop":false,"made":"ncdjnpofolgez9ouvnke","halfMade":false,"cause":"REPLACED","after":[]}}',0,NULL,0,0,NULL,NULL,'2026-12-29T06:23:22.834+00:00','2026-12-29T06:31:18.403+00:00','2026-12-29T06:31:18.700+00:00','2026-12-29T06:23:23.274+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(22,23,'edge','REPLICA','QEMU','DONE',90009,'edge1','276b8878f75e975f',90009,'edge1','edge1',NULL,'FULL_CLONE','debian-20261229.2-replica',90016,'nimgxgvmkp7w5s8gnv7r',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"edge1","vmid":90009}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"eca0a0283d4e54fa debian-20261229.2-replica-incomplete-90016","identity":"c4a34ced32a8f575","write":{"phase":"CLONING","clusterId":"edge","node":"edge1","pools":[]},"avoid":[],"result":{"generation":"eca0a0283d4e54fa","configDigest":"d3f11a710b7a040172f3b0d75bc14147603173f9"}}',0,NULL,4294967296,4294967296,NULL,NULL,'2026-12-29T06:23:24.550+00:00','2026-12-29T06:31:46.901+00:00','2026-12-29T06:31:49.302+00:00','2026-12-29T06:23:24.993+00:00','{"template":"7704910fff43d076","policy":"f46dc598bb22b503","storages":"2f2d273829c4c099","rights":"e94666b20afcd7ef","method":"62a0f0498249f468","room":1098706321408}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(23,23,'edge','REMOVE','QEMU','DONE',90014,NULL,NULL,NULL,NULL,'edge1',NULL,'REMOVE','debian-20261229.3',90015,'3w5ocvht7pjb2uull644',NULL,NULL,NULL,'{"recipe":{"stop":false,"made":"38kd4nar5s3p6mpaaw5u","halfMade":false,"cause":"RETIRED","after":[]}}',0,NULL,0,0,NULL,NULL,'2026-12-29T06:23:24.550+00:00','2026-12-29T06:31:46.901+00:00','2026-12-29T06:31:47.538+00:00','2026-12-29T06:23:24.870+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(24,22,'lab','REPLICA','QEMU','DONE',90008,'lab1','56c3c6601ce7920b',90008,'lab1','lab1',NULL,'FULL_CLONE','debian-20261229.2-replica',90018,'t4c0ragwps1kcefrzpgv',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab1","vmid":90008}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab1/data"],"holders":[{"node":"lab2","vmid":90011},{"node":"lab2","vmid":90013}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"bb99bf443aaf6990 debian-20261229.2-replica-incomplete-90018","identity":"8ded4b98cca084c9","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[]},"avoid":[],"result":{"generation":"bb99bf443aaf6990","configDigest":"7b196c1025f6f1aea57a768d12f39c2eb400f5f9"}}',0,NULL,4294967296,4294967296,NULL,NULL,'2026-12-29T06:23:24.707+00:00','2026-12-29T06:31:46.901+00:00','2026-12-29T06:31:49.313+00:00','2026-12-29T06:23:25.259+00:00','{"template":"f45e2422dc31a5f6","policy":"f46dc598bb22b503","storages":"eb9aadb75325a75e","rights":"e94666b20afcd7ef","method":"656a60c03dde4a38","room":1098496606208}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(25,22,'lab','REMOVE','QEMU','DONE',90014,NULL,NULL,NULL,NULL,'lab2',NULL,'REMOVE','debian-20261229.3-replica',90017,'6jyl6ap2e8rvg985km5w',NULL,NULL,NULL,'{"recipe":{"stop":false,"made":"73sxndp1hz2cd4zl5slp","halfMade":false,"cause":"RETIRED","after":[]}}',0,NULL,0,0,NULL,NULL,'2026-12-29T06:23:24.707+00:00','2026-12-29T06:31:46.901+00:00','2026-12-29T06:31:47.191+00:00','2026-12-29T06:23:24.842+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(26,24,'lab','CLASS_BASE','QEMU','DONE',90008,'lab1','56c3c6601ce7920b',NULL,'lab1','lab1',NULL,'FULL_CLONE','Linux-base-lab1',10000,'tqgcidwlhct4giw12a6l',NULL,1,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["lab1/data"],"after":[]},"prepared":true,"made":"3a2ef00ac0d166b8 Linux-base-lab1-incomplete-10000","identity":"d77167a0ea508bce","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[]},"avoid":[],"result":{"generation":"3a2ef00ac0d166b8","configDigest":"efb705d3002f10b7104d473bd1c7e4368b9e42c0"}}',0,NULL,4294967296,4294967296,NULL,NULL,'2026-12-29T06:23:25.971+00:00','2026-12-29T06:32:01.901+00:00','2026-12-29T06:32:04.320+00:00','2026-12-29T06:23:26.344+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(27,24,'lab','CLASS_BASE','QEMU','DONE',90008,'lab1','56c3c6601ce7920b',90011,'lab2','lab2',NULL,'FULL_CLONE','Linux-base-lab2',10001,'sommliytf06g5ozznbrk',NULL,1,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90011}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"769923e415641c27 Linux-base-lab2-incomplete-10001","identity":"86f71ab9a20938f2","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[]},"avoid":[],"result":{"generation":"769923e415641c27","configDigest":"69069d3b816bdb6dd0aeac2aa7e2657ebdca3c65"}}',0,NULL,4294967296,4294967296,NULL,NULL,'2026-12-29T06:23:25.971+00:00','2026-12-29T06:32:01.901+00:00','2026-12-29T06:32:04.242+00:00','2026-12-29T06:23:26.266+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(28,24,'lab','CLASS_TEACHER','QEMU','DONE',90008,'lab1','56c3c6601ce7920b',NULL,'lab1','lab1',NULL,'FULL_CLONE','Linux-teacher',10002,'3gtv74oasjfrftchjd9a',NULL,1,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"storages":["lab1/data"],"after":[]},"prepared":true,"made":"da84f369d821d3c9 Linux-teacher","machine":"911e0b8148583ae4","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[]},"avoid":[]}',0,NULL,4294967296,4294967296,NULL,NULL,'2026-12-29T06:23:25.971+00:00','2026-12-29T06:32:04.320+00:00','2026-12-29T06:32:06.316+00:00','2026-12-29T06:23:26.506+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(29,24,'lab','CLASS_STUDENT','QEMU','DONE',10000,'lab1','3a2ef00ac0d166b8',NULL,'lab1','lab1',NULL,'LINKED_CLONE','Linux-Ada',10003,'6nhc2781s9e8wnfphyyu',NULL,1,NULL,'{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"vmid":10003,"student":1,"storages":["lab1/data"],"after":[],"sourceStep":"tqgcidwlhct4giw12a6l"},"prepared":true,"made":"4a1b83920c303a2c Linux-Ada","machine":"c0bb056945ce43f2","avoid":[]}',0,NULL,0,0,NULL,NULL,'2026-12-29T06:23:25.971+00:00','2026-12-29T06:32:04.320+00:00','2026-12-29T06:32:04.970+00:00','2026-12-29T06:23:26.457+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(30,24,'lab','CLASS_STUDENT','QEMU','DONE',10001,'lab2','769923e415641c27',NULL,'lab2','lab2',NULL,'LINKED_CLONE','Linux-Ben',10004,'3viv8ur6t9j30747rcg5',NULL,1,NULL,'{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"vmid":10004,"student":2,"storages":["lab2/data"],"after":[],"sourceStep":"sommliytf06g5ozznbrk"},"prepared":true,"made":"70283481d02f0948 Linux-Ben","machine":"6dd945aab04dab0c","avoid":[]}',0,NULL,0,0,NULL,NULL,'2026-12-29T06:23:25.971+00:00','2026-12-29T06:32:04.242+00:00','2026-12-29T06:32:04.523+00:00','2026-12-29T06:23:26.429+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(31,25,'lab','BUILD','QEMU','DONE',0,NULL,NULL,NULL,NULL,'lab1','data','IMPORT','debian-20261229.4',90019,'h6fh3357ch46h98h861m',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[]},"avoid":[]}',0,NULL,0,0,NULL,NULL,'2026-12-29T06:23:26.955+00:00','2026-12-29T06:32:16.901+00:00','2026-12-29T06:33:27.028+00:00','2026-12-29T06:23:27.492+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(32,26,'lab','REPLICA','QEMU','PLANNED',90019,'lab1','27179d45b002a682',90019,'lab1','lab2',NULL,'LOCAL_MIGRATE','debian-20261229.4-replica',NULL,'uar6qlccsss7fv9fo3d7',NULL,NULL,NULL,'{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90019}]}],"content":"b54db90fdb64daa1"}}',0,NULL,4294967296,0,NULL,NULL,'2026-12-29T06:23:27.807+00:00',NULL,NULL,'2026-12-29T06:23:27.807+00:00','{"template":"cbe7273303c668c0","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"3fa4bf01276b03d6","room":1097422864384}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(33,26,'lab','TRANSFER','QEMU','MIGRATING',90019,'lab1','27179d45b002a682',90019,'lab1','lab1',NULL,'REMOTE_MIGRATE','debian-20261229.4',90021,'vhzonyvirsfuo8gq7qk2','UPID:lab1:00000755:00067147:6B335439:qmigrate:90021:hub@pve!hub:',NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","basis":"f0f29be3b150e6f0","concurrency":2}},"prepared":true,"made":"16ce3d528511885f debian-20261229.4-incomplete-90017","identity":"b2a798150c55aa0a","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[]},"avoid":[90017]}',0,NULL,4294967296,2147483648,NULL,NULL,'2026-12-29T06:23:27.807+00:00','2026-12-29T06:33:27.028+00:00',NULL,'2026-12-29T06:23:28.007+00:00',NULL,NULL,NULL,NULL,NULL,'edge','edge1',NULL,90017);
INSERT INTO replication_policies VALUES('lab','{"paused":false,"mode":"ALL_NODES","templates":{"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"nodes":{"exclude":[]},"storage":{},"namePattern":"<name>-replica","limits":{"perSource":1,"perTarget":1,"perStorage":2},"quietHours":[],"timezone":"UTC","sharedStorage":"replicate","fullCloneOnly":"skip","copyFrom":"any","reservePercent":5,"sameName":"separate","outdated":"replace","orphans":"keep"}','2026-12-29T06:32:01.901+00:00');
INSERT INTO leases VALUES('families','',25,'1970-01-01T00:00:00.000+00:00');
INSERT INTO leases VALUES('replication/edge','vm/7169/qz0soe09du6u9y2phrxn/4d023de0016d',10,'1970-01-01T00:00:00.000+00:00');
INSERT INTO leases VALUES('replication/lab','vm/7169/qz0soe09du6u9y2phrxn/4d023de0016d',17,'2026-12-29T06:33:52.028+00:00');
INSERT INTO leases VALUES('tags/lab','vm/7169/qz0soe09du6u9y2phrxn/4d023de0016d',12,'1970-01-01T00:00:00.000+00:00');
INSERT INTO leases VALUES('tags/edge','vm/7169/qz0soe09du6u9y2phrxn/4d023de0016d',9,'1970-01-01T00:00:00.000+00:00');
INSERT INTO idempotent_results VALUES('replication/class-1-after-0','submit','cd8e58439ca00613b4f929b4aab9db75e20a0b306d38a5feda37581b59228e93','[24]','2026-12-29T06:32:01.901+00:00');
INSERT INTO templates VALUES(1,'router',9000,'127.0.1.1','lab','lab1','QEMU','PRESENT',0,NULL,NULL,0,NULL,NULL,NULL,'89a42549ad822e94',NULL,'a5c85982ef6b097bdfa6db6da31299019ec21da2',1073741824,'data',0,1,NULL,NULL,NULL,'',NULL,0,'2026-12-29T06:23:06.901+00:00','2026-12-29T06:23:08.554+00:00','2026-12-29T06:33:27.028+00:00',NULL,NULL,NULL,NULL,NULL,NULL,'89a42549ad822e94','VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(2,'alpine-3',9100,'127.0.1.1','lab','lab1','LXC','PRESENT',0,NULL,NULL,0,NULL,NULL,NULL,'878ba5caa05543c8',NULL,'763424313d9854b5f79e3ed2fa7bd7ceced8e3f8',1073741824,'data',0,1,NULL,NULL,NULL,'',NULL,0,'2026-12-29T06:23:06.901+00:00','2026-12-29T06:23:08.554+00:00','2026-12-29T06:33:27.028+00:00',NULL,NULL,NULL,NULL,1,NULL,'878ba5caa05543c8','VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01T00:00:00.000+00:00',NULL);
INSERT INTO templates VALUES(3,'router-replica',90000,'127.0.1.1','lab','lab2','QEMU','PRESENT',1,9000,'lab1',0,NULL,NULL,NULL,'10962cc1a420875b','89a42549ad822e94','81af43a67ccf684d99d83f76b9ab494af800ec0c',1073741824,'data',0,1,NULL,NULL,NULL,'',NULL,0,'2026-12-29T06:23:09.904+00:00','2026-12-29T06:23:10.182+00:00','2026-12-29T06:33:27.028+00:00',NULL,'2026-12-29T06:23:06.901+00:00',NULL,NULL,NULL,NULL,'89a42549ad822e94','VERIFIED',NULL,'d37cfe3401ab8fe5','4375fef20c26e97f',NULL,NULL,NULL,'2026-12-29T06:23:08.000+00:00',NULL);
INSERT INTO templates VALUES(4,'alpine-3-replica',90001,'127.0.1.1','lab','lab2','LXC','PRESENT',1,9100,'lab1',0,NULL,NULL,NULL,'8c74396859a0ae63','878ba5caa05543c8','c70d748ec6c800df0001b04f6cb2bfd4e6532262',1073741824,'data',0,1,NULL,NULL,NULL,'',NULL,0,'2026-12-29T06:23:10.122+00:00','2026-12-29T06:23:10.185+00:00','2026-12-29T06:33:27.028+00:00',NULL,'2026-12-29T06:23:16.103+00:00',NULL,NULL,NULL,NULL,'878ba5caa05543c8','VERIFIED',NULL,NULL,'b1e81c74b3d20d61',NULL,NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(5,'debian-20261229.1',90002,'127.0.1.1','lab','lab1','QEMU','PRESENT',0,NULL,NULL,0,NULL,NULL,NULL,'1876b838f2d01a74',NULL,'013ac0ec1c3e97b0b724d67505f6c8486e31aaf1',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-29T06:23:11.563+00:00','2026-12-29T06:23:20.925+00:00','2026-12-29T06:33:27.028+00:00',NULL,NULL,NULL,'2026-12-29T06:23:44.000+00:00',2,NULL,'1876b838f2d01a74','VERIFIED',NULL,'5e27847efa01a376',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(6,'debian-20261229.1-replica',90005,'127.0.1.1','lab','lab2','QEMU','PRESENT',1,90002,'lab1',0,NULL,NULL,NULL,'21106279bf0d6c1f','1876b838f2d01a74','1e9ef8328766dd39bb9f8d9739629e1d3128fc8b',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-29T06:23:12.939+00:00','2026-12-29T06:23:18.810+00:00','2026-12-29T06:33:27.028+00:00',NULL,'2026-12-29T06:24:56.901+00:00',NULL,'2026-12-29T06:23:44.000+00:00',NULL,NULL,'1876b838f2d01a74','VERIFIED',NULL,'58fbc41c7372ea0c','b54db90fdb64daa1',NULL,NULL,NULL,'2026-12-29T06:25:00.000+00:00',NULL);
INSERT INTO templates VALUES(7,'debian-20261229.1',90003,'127.0.2.1','edge','edge1','QEMU','PRESENT',0,90002,'lab1',0,NULL,NULL,NULL,'075a3de6e7353f40','1876b838f2d01a74','72f7cc66cd5d64c5b74c3d77808650a74d978cab',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-29T06:23:13.024+00:00','2026-12-29T06:23:22.538+00:00','2026-12-29T06:31:49.302+00:00',NULL,'2026-12-29T06:24:50.804+00:00',NULL,'2026-12-29T06:23:44.000+00:00',2,'lab','1876b838f2d01a74','VERIFIED',NULL,'760530cc914905ac','b54db90fdb64daa1','{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"]}',NULL,NULL,'2026-12-29T06:24:57.000+00:00',NULL);
INSERT INTO templates VALUES(8,'debian-20261229.1-replica',90007,'127.0.1.1','lab','lab2','QEMU','PRESENT',1,90002,'lab1',0,NULL,NULL,NULL,'17c5700a8a68ebfc','1876b838f2d01a74','18ac0db129dd4ccb009a0300a24fbda8942098ac',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-29T06:23:15.209+00:00','2026-12-29T06:23:20.926+00:00','2026-12-29T06:33:27.028+00:00',NULL,'2026-12-29T06:24:56.901+00:00',NULL,'2026-12-29T06:23:44.000+00:00',NULL,NULL,'1876b838f2d01a74','VERIFIED',NULL,'74f6e55955b577fe','b54db90fdb64daa1',NULL,NULL,NULL,'2026-12-29T06:26:12.000+00:00',NULL);
INSERT INTO templates VALUES(11,'debian-20261229.2',90008,'127.0.1.1','lab','lab1','QEMU','PRESENT',0,NULL,NULL,0,NULL,NULL,NULL,'56c3c6601ce7920b',NULL,'caebea64e51048e139af618fb364664d22c8291e',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-29T06:23:16.634+00:00','2026-12-29T06:23:23.614+00:00','2026-12-29T06:33:27.028+00:00',NULL,NULL,NULL,'2026-12-29T06:26:28.000+00:00',3,NULL,'56c3c6601ce7920b','VERIFIED',NULL,'70a22667a0726a97',NULL,NULL,NULL,NULL,NULL,'debian-stable');
INSERT INTO templates VALUES(12,'debian-20261229.2-replica',90011,'127.0.1.1','lab','lab2','QEMU','PRESENT',1,90008,'lab1',0,NULL,NULL,NULL,'36acc68387e58024','56c3c6601ce7920b','ee3aa19ce164267b45c1b2671e6acf80010662b1',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-29T06:23:17.422+00:00','2026-12-29T06:23:24.407+00:00','2026-12-29T06:33:27.028+00:00',NULL,'2026-12-29T06:27:41.901+00:00',NULL,'2026-12-29T06:26:28.000+00:00',NULL,NULL,'56c3c6601ce7920b','VERIFIED',NULL,'ecd437cfeb8173e0','b54db90fdb64daa1',NULL,NULL,NULL,'2026-12-29T06:27:46.000+00:00','debian-latest');
INSERT INTO templates VALUES(13,'debian-20261229.2',90009,'127.0.2.1','edge','edge1','QEMU','PRESENT',0,90008,'lab1',0,NULL,NULL,NULL,'276b8878f75e975f','56c3c6601ce7920b','dcc1c2003dbf178680418567d773aee2b8700560',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-29T06:23:17.471+00:00','2026-12-29T06:23:23.600+00:00','2026-12-29T06:31:49.302+00:00',NULL,'2026-12-29T06:27:35.686+00:00',NULL,'2026-12-29T06:26:28.000+00:00',3,'lab','56c3c6601ce7920b','VERIFIED',NULL,'186732322a6915ba','b54db90fdb64daa1','{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"]}',NULL,NULL,'2026-12-29T06:27:42.000+00:00','debian-stable');
INSERT INTO templates VALUES(16,'debian-20261229.2-replica',90013,'127.0.1.1','lab','lab2','QEMU','PRESENT',1,90008,'lab1',0,NULL,NULL,NULL,'df86ac1aca9e6372','56c3c6601ce7920b','1a6c9ebd5ea5aedbee8e638d44d5e6f3eb046680',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-29T06:23:20.576+00:00','2026-12-29T06:23:20.927+00:00','2026-12-29T06:33:27.028+00:00',NULL,'2026-12-29T06:27:41.901+00:00',NULL,'2026-12-29T06:26:28.000+00:00',NULL,NULL,'56c3c6601ce7920b','VERIFIED',NULL,'e29c0eaef504a130','b54db90fdb64daa1',NULL,NULL,NULL,'2026-12-29T06:28:57.000+00:00','debian-stable');
INSERT INTO templates VALUES(17,'debian-20261229.3',90014,'127.0.1.1','lab','lab1','QEMU','PRESENT',0,NULL,NULL,0,NULL,NULL,NULL,'12ab9cf0e148114c',NULL,'4a63d4a217390ba8a0f3d933a94d5f169a5bf9e4',4294967296,'data',0,1,2,2147483648,'l26','revoked-af27139c-my8bvzdh',NULL,0,'2026-12-29T06:23:21.459+00:00','2026-12-29T06:23:24.408+00:00','2026-12-29T06:33:27.028+00:00',NULL,NULL,NULL,'2026-12-29T06:29:15.000+00:00',4,NULL,'12ab9cf0e148114c','VERIFIED',NULL,'af27139cff528088',NULL,NULL,NULL,NULL,NULL,'debian-20261229.3-revoked-90014');
INSERT INTO templates VALUES(20,'debian-20261229.2-replica',90016,'127.0.2.1','edge','edge1','QEMU','PRESENT',1,90009,'edge1',0,NULL,NULL,NULL,'eca0a0283d4e54fa','276b8878f75e975f','d3f11a710b7a040172f3b0d75bc14147603173f9',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-29T06:23:24.996+00:00','2026-12-29T06:23:25.155+00:00','2026-12-29T06:31:49.302+00:00',NULL,'2026-12-29T06:31:46.901+00:00',NULL,'2026-12-29T06:26:28.000+00:00',NULL,NULL,'56c3c6601ce7920b','VERIFIED',NULL,'d228c9117feeba4a','b54db90fdb64daa1',NULL,NULL,NULL,'2026-12-29T06:31:47.000+00:00','debian-latest');
INSERT INTO templates VALUES(21,'debian-20261229.2-replica',90018,'127.0.1.1','lab','lab1','QEMU','PRESENT',1,90008,'lab1',0,NULL,NULL,NULL,'bb99bf443aaf6990','56c3c6601ce7920b','199272958e8a8ef7f9b9c9df3fb85af4a8bc7969',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-29T06:23:25.261+00:00','2026-12-29T06:23:25.648+00:00','2026-12-29T06:33:27.028+00:00',NULL,'2026-12-29T06:31:46.901+00:00',NULL,'2026-12-29T06:26:28.000+00:00',NULL,NULL,'56c3c6601ce7920b','VERIFIED',NULL,'227adb5db20cb328','b54db90fdb64daa1',NULL,NULL,NULL,'2026-12-29T06:31:47.000+00:00','debian-latest');
INSERT INTO templates VALUES(22,'Linux-base-lab2',10001,'127.0.1.1','lab','lab2','QEMU','PRESENT',1,90008,'lab1',1,1,NULL,NULL,'769923e415641c27','56c3c6601ce7920b','69069d3b816bdb6dd0aeac2aa7e2657ebdca3c65',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-29T06:23:26.277+00:00','2026-12-29T06:23:26.832+00:00','2026-12-29T06:33:27.028+00:00',NULL,'2026-12-29T06:27:41.901+00:00',NULL,'2026-12-29T06:26:28.000+00:00',NULL,NULL,'56c3c6601ce7920b','VERIFIED',NULL,'cc606625e3ebbac4',NULL,NULL,NULL,NULL,'2026-12-29T06:32:02.000+00:00',NULL);
INSERT INTO templates VALUES(23,'Linux-base-lab1',10000,'127.0.1.1','lab','lab1','QEMU','PRESENT',1,90008,'lab1',1,1,NULL,NULL,'3a2ef00ac0d166b8','56c3c6601ce7920b','efb705d3002f10b7104d473bd1c7e4368b9e42c0',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-29T06:23:26.350+00:00','2026-12-29T06:23:26.830+00:00','2026-12-29T06:33:27.028+00:00',NULL,'2026-12-29T06:32:01.901+00:00',NULL,'2026-12-29T06:26:28.000+00:00',NULL,NULL,'56c3c6601ce7920b','VERIFIED',NULL,'5e3f1861abf3438e',NULL,NULL,NULL,NULL,'2026-12-29T06:32:02.000+00:00',NULL);
INSERT INTO templates VALUES(24,'debian-20261229.4',90019,'127.0.1.1','lab','lab1','QEMU','PRESENT',0,NULL,NULL,0,NULL,NULL,NULL,'27179d45b002a682',NULL,'fe931ffb35673d162e1cae769a3594e111a5be61',4294967296,'data',0,1,2,2147483648,'l26','',NULL,0,'2026-12-29T06:23:27.495+00:00','2026-12-29T06:23:27.642+00:00','2026-12-29T06:33:27.028+00:00',NULL,NULL,NULL,'2026-12-29T06:32:20.000+00:00',5,NULL,'27179d45b002a682','VERIFIED',NULL,'8217ec6e3a89d25b',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO template_changes VALUES(1,'2026-12-29T06:23:06.901+00:00','DISCOVERED',1,'lab',9000,'router','lab1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(2,'2026-12-29T06:23:06.901+00:00','DISCOVERED',2,'lab',9100,'alpine-3','lab1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(3,'2026-12-29T06:23:16.103+00:00','REPLICATED',3,'lab',90000,'router-replica','lab2',NULL,1,NULL);
INSERT INTO template_changes VALUES(4,'2026-12-29T06:23:27.275+00:00','REPLICATED',4,'lab',90001,'alpine-3-replica','lab2',NULL,1,NULL);
INSERT INTO template_changes VALUES(5,'2026-12-29T06:24:50.804+00:00','DISCOVERED',5,'lab',90002,'debian-20261229.1','lab1',NULL,3,'built from http://127.0.0.1:36239/trixie/20261101-2537/debian-13-genericcloud-amd64-20261101-2537.qcow2');
INSERT INTO template_changes VALUES(6,'2026-12-29T06:25:42.360+00:00','REPLICATED',6,'lab',90005,'debian-20261229.1-replica','lab2',NULL,4,NULL);
INSERT INTO template_changes VALUES(7,'2026-12-29T06:25:44.994+00:00','REPLICATED',7,'edge',90003,'debian-20261229.1','edge1',NULL,4,'transferred from another cluster');
INSERT INTO template_changes VALUES(8,'2026-12-29T06:26:14.188+00:00','REPLICATED',8,'lab',90007,'debian-20261229.1-replica','lab2',NULL,8,NULL);
INSERT INTO template_changes VALUES(9,'2026-12-29T06:26:14.248+00:00','REPLICATED',NULL,'lab',90006,'debian-20261229.1-replica','lab1',NULL,8,NULL);
INSERT INTO template_changes VALUES(10,'2026-12-29T06:26:14.290+00:00','REPLICATED',NULL,'edge',90004,'debian-20261229.1-replica','edge1',NULL,9,NULL);
INSERT INTO template_changes VALUES(11,'2026-12-29T06:27:35.686+00:00','DISCOVERED',11,'lab',90008,'debian-20261229.2','lab1',NULL,10,'built from http://127.0.0.1:36239/trixie/20261102-2537/debian-13-genericcloud-amd64-20261102-2537.qcow2');
INSERT INTO template_changes VALUES(12,'2026-12-29T06:28:26.133+00:00','REPLICATED',12,'lab',90011,'debian-20261229.2-replica','lab2',NULL,11,NULL);
INSERT INTO template_changes VALUES(13,'2026-12-29T06:28:30.276+00:00','REPLICATED',13,'edge',90009,'debian-20261229.2','edge1',NULL,11,'transferred from another cluster');
INSERT INTO template_changes VALUES(14,'2026-12-29T06:28:30.552+00:00','REMOVED',NULL,'edge',90004,'debian-20261229.1-replica','edge1',NULL,12,NULL);
INSERT INTO template_changes VALUES(15,'2026-12-29T06:28:30.572+00:00','REMOVED',NULL,'lab',90006,'debian-20261229.1-replica','lab1',NULL,11,NULL);
INSERT INTO template_changes VALUES(16,'2026-12-29T06:28:59.278+00:00','REPLICATED',NULL,'lab',90012,'debian-20261229.2-replica','lab1',NULL,15,NULL);
INSERT INTO template_changes VALUES(17,'2026-12-29T06:28:59.289+00:00','REPLICATED',NULL,'edge',90010,'debian-20261229.2-replica','edge1',NULL,16,NULL);
INSERT INTO template_changes VALUES(18,'2026-12-29T06:28:59.367+00:00','REPLICATED',16,'lab',90013,'debian-20261229.2-replica','lab2',NULL,15,NULL);
INSERT INTO template_changes VALUES(19,'2026-12-29T06:30:21.740+00:00','DISCOVERED',17,'lab',90014,'debian-20261229.3','lab1',NULL,17,'built from http://127.0.0.1:36239/trixie/20261103-2537/debian-13-genericcloud-amd64-20261103-2537.qcow2');
INSERT INTO template_changes VALUES(20,'2026-12-29T06:31:11.632+00:00','REPLICATED',NULL,'lab',90017,'debian-20261229.3-replica','lab2',NULL,18,NULL);
INSERT INTO template_changes VALUES(21,'2026-12-29T06:31:18.403+00:00','REPLICATED',NULL,'edge',90015,'debian-20261229.3','edge1',NULL,18,'transferred from another cluster');
INSERT INTO template_changes VALUES(22,'2026-12-29T06:31:18.694+00:00','REMOVED',NULL,'lab',90012,'debian-20261229.2-replica','lab1',NULL,18,NULL);
INSERT INTO template_changes VALUES(23,'2026-12-29T06:31:18.700+00:00','REMOVED',NULL,'edge',90010,'debian-20261229.2-replica','edge1',NULL,19,NULL);
INSERT INTO template_changes VALUES(24,'2026-12-29T06:31:47.191+00:00','REMOVED',NULL,'lab',90017,'debian-20261229.3-replica','lab2',NULL,22,NULL);
INSERT INTO template_changes VALUES(25,'2026-12-29T06:31:47.538+00:00','REMOVED',NULL,'edge',90015,'debian-20261229.3','edge1',NULL,23,NULL);
INSERT INTO template_changes VALUES(26,'2026-12-29T06:31:49.302+00:00','REPLICATED',20,'edge',90016,'debian-20261229.2-replica','edge1',NULL,23,NULL);
INSERT INTO template_changes VALUES(27,'2026-12-29T06:31:49.313+00:00','REPLICATED',21,'lab',90018,'debian-20261229.2-replica','lab1',NULL,22,NULL);
INSERT INTO template_changes VALUES(28,'2026-12-29T06:32:04.242+00:00','REPLICATED',22,'lab',10001,'Linux-base-lab2','lab2',NULL,24,'class base');
INSERT INTO template_changes VALUES(29,'2026-12-29T06:32:04.320+00:00','REPLICATED',23,'lab',10000,'Linux-base-lab1','lab1',NULL,24,'class base');
INSERT INTO template_changes VALUES(30,'2026-12-29T06:33:27.028+00:00','DISCOVERED',24,'lab',90019,'debian-20261229.4','lab1',NULL,25,'built from http://127.0.0.1:36239/trixie/20261104-2537/debian-13-genericcloud-amd64-20261104-2537.qcow2');
INSERT INTO webhooks VALUES(1,'http://127.0.0.1:44865/hook','sealed:v1:7d4cf1a13cda:opHVYsDGuUmPCE06hxHgkNeP0o7MMrMPo6cZ54TCc0e250QAGnm6uuXHgpC4W3Mt0Uco8x7rV4ewqOK-xr8','',NULL,1,30,'2026-12-29T06:23:06.901+00:00','2026-12-29T06:23:07.696+00:00','',40,'JSON');
INSERT INTO webhook_deliveries VALUES(1,1,1,1,NULL,'2026-12-29T06:23:06.901+00:00',NULL,204,NULL,'2026-12-29T06:23:06.901+00:00',0);
INSERT INTO webhook_deliveries VALUES(2,1,2,1,NULL,'2026-12-29T06:23:06.901+00:00',NULL,204,NULL,'2026-12-29T06:23:06.901+00:00',0);
INSERT INTO webhook_deliveries VALUES(3,1,0,1,NULL,'2026-12-29T06:23:06.931+00:00',NULL,204,NULL,'2026-12-29T06:23:06.901+00:00',1);
INSERT INTO webhook_deliveries VALUES(4,1,3,1,NULL,'2026-12-29T06:23:16.931+00:00',NULL,204,NULL,'2026-12-29T06:23:16.931+00:00',0);
INSERT INTO webhook_deliveries VALUES(5,1,4,1,NULL,'2026-12-29T06:23:28.931+00:00',NULL,204,NULL,'2026-12-29T06:23:28.931+00:00',0);
INSERT INTO webhook_deliveries VALUES(6,1,0,1,NULL,'2026-12-29T06:23:30.931+00:00',NULL,204,NULL,'2026-12-29T06:23:28.931+00:00',2);
INSERT INTO webhook_deliveries VALUES(7,1,0,1,NULL,'2026-12-29T06:23:30.931+00:00',NULL,204,NULL,'2026-12-29T06:23:28.931+00:00',3);
INSERT INTO webhook_deliveries VALUES(8,1,0,1,NULL,'2026-12-29T06:23:31.901+00:00',NULL,204,NULL,'2026-12-29T06:23:28.931+00:00',4);
INSERT INTO webhook_deliveries VALUES(9,1,5,1,NULL,'2026-12-29T06:24:51.901+00:00',NULL,204,NULL,'2026-12-29T06:24:51.901+00:00',0);
INSERT INTO webhook_deliveries VALUES(10,1,0,1,NULL,'2026-12-29T06:24:51.901+00:00',NULL,204,NULL,'2026-12-29T06:24:51.901+00:00',5);
INSERT INTO webhook_deliveries VALUES(11,1,0,1,NULL,'2026-12-29T06:24:51.906+00:00',NULL,204,NULL,'2026-12-29T06:24:51.901+00:00',6);
INSERT INTO webhook_deliveries VALUES(12,1,6,1,NULL,'2026-12-29T06:25:43.906+00:00',NULL,204,NULL,'2026-12-29T06:25:43.906+00:00',0);
INSERT INTO webhook_deliveries VALUES(13,1,7,1,NULL,'2026-12-29T06:25:45.906+00:00',NULL,204,NULL,'2026-12-29T06:25:45.906+00:00',0);
INSERT INTO webhook_deliveries VALUES(14,1,0,1,NULL,'2026-12-29T06:25:46.901+00:00',NULL,204,NULL,'2026-12-29T06:25:45.906+00:00',7);
INSERT INTO webhook_deliveries VALUES(15,1,0,1,NULL,'2026-12-29T06:25:46.901+00:00',NULL,204,NULL,'2026-12-29T06:25:45.906+00:00',8);
INSERT INTO webhook_deliveries VALUES(16,1,0,1,NULL,'2026-12-29T06:25:46.901+00:00',NULL,204,NULL,'2026-12-29T06:25:45.906+00:00',9);
INSERT INTO webhook_deliveries VALUES(17,1,0,1,NULL,'2026-12-29T06:25:58.901+00:00',NULL,204,NULL,'2026-12-29T06:25:58.901+00:00',10);
INSERT INTO webhook_deliveries VALUES(18,1,0,1,NULL,'2026-12-29T06:26:00.901+00:00',NULL,204,NULL,'2026-12-29T06:25:58.901+00:00',11);
INSERT INTO webhook_deliveries VALUES(19,1,0,1,NULL,'2026-12-29T06:26:12.901+00:00',NULL,204,NULL,'2026-12-29T06:26:12.901+00:00',12);
INSERT INTO webhook_deliveries VALUES(20,1,8,1,NULL,'2026-12-29T06:26:14.901+00:00',NULL,204,NULL,'2026-12-29T06:26:14.901+00:00',0);
INSERT INTO webhook_deliveries VALUES(21,1,9,1,NULL,'2026-12-29T06:26:16.901+00:00',NULL,204,NULL,'2026-12-29T06:26:14.901+00:00',0);
INSERT INTO webhook_deliveries VALUES(22,1,10,1,NULL,'2026-12-29T06:26:16.901+00:00',NULL,204,NULL,'2026-12-29T06:26:14.901+00:00',0);
INSERT INTO webhook_deliveries VALUES(23,1,0,1,NULL,'2026-12-29T06:26:16.901+00:00',NULL,204,NULL,'2026-12-29T06:26:14.901+00:00',13);
INSERT INTO webhook_deliveries VALUES(24,1,0,1,NULL,'2026-12-29T06:26:16.901+00:00',NULL,204,NULL,'2026-12-29T06:26:14.901+00:00',14);
INSERT INTO webhook_deliveries VALUES(25,1,11,1,NULL,'2026-12-29T06:27:36.901+00:00',NULL,204,NULL,'2026-12-29T06:27:36.901+00:00',0);
INSERT INTO webhook_deliveries VALUES(26,1,0,1,NULL,'2026-12-29T06:27:36.901+00:00',NULL,204,NULL,'2026-12-29T06:27:36.901+00:00',15);
INSERT INTO webhook_deliveries VALUES(27,1,0,1,NULL,'2026-12-29T06:27:36.904+00:00',NULL,204,NULL,'2026-12-29T06:27:36.901+00:00',16);
INSERT INTO webhook_deliveries VALUES(28,1,12,1,NULL,'2026-12-29T06:28:26.904+00:00',NULL,204,NULL,'2026-12-29T06:28:26.904+00:00',0);
INSERT INTO webhook_deliveries VALUES(29,1,13,1,NULL,'2026-12-29T06:28:30.904+00:00',NULL,204,NULL,'2026-12-29T06:28:30.904+00:00',0);
INSERT INTO webhook_deliveries VALUES(30,1,14,1,NULL,'2026-12-29T06:28:31.901+00:00',NULL,204,NULL,'2026-12-29T06:28:30.904+00:00',0);
INSERT INTO webhook_deliveries VALUES(31,1,15,1,NULL,'2026-12-29T06:28:31.901+00:00',NULL,204,NULL,'2026-12-29T06:28:30.904+00:00',0);
INSERT INTO webhook_deliveries VALUES(32,1,0,1,NULL,'2026-12-29T06:28:31.901+00:00',NULL,204,NULL,'2026-12-29T06:28:30.904+00:00',17);
INSERT INTO webhook_deliveries VALUES(33,1,0,1,NULL,'2026-12-29T06:28:31.901+00:00',NULL,204,NULL,'2026-12-29T06:28:30.904+00:00',18);
INSERT INTO webhook_deliveries VALUES(34,1,0,1,NULL,'2026-12-29T06:28:32.904+00:00',NULL,204,NULL,'2026-12-29T06:28:30.904+00:00',19);
INSERT INTO webhook_deliveries VALUES(35,1,0,1,NULL,'2026-12-29T06:28:32.904+00:00',NULL,204,NULL,'2026-12-29T06:28:30.904+00:00',20);
INSERT INTO webhook_deliveries VALUES(36,1,0,1,NULL,'2026-12-29T06:28:42.904+00:00',NULL,204,NULL,'2026-12-29T06:28:42.904+00:00',21);
INSERT INTO webhook_deliveries VALUES(37,1,0,1,NULL,'2026-12-29T06:28:44.904+00:00',NULL,204,NULL,'2026-12-29T06:28:42.904+00:00',22);
INSERT INTO webhook_deliveries VALUES(38,1,0,1,NULL,'2026-12-29T06:28:56.904+00:00',NULL,204,NULL,'2026-12-29T06:28:56.904+00:00',23);
INSERT INTO webhook_deliveries VALUES(39,1,16,1,NULL,'2026-12-29T06:29:00.904+00:00',NULL,204,NULL,'2026-12-29T06:29:00.904+00:00',0);
INSERT INTO webhook_deliveries VALUES(40,1,17,1,NULL,'2026-12-29T06:29:01.901+00:00',NULL,204,NULL,'2026-12-29T06:29:00.904+00:00',0);
INSERT INTO webhook_deliveries VALUES(41,1,18,1,NULL,'2026-12-29T06:29:01.901+00:00',NULL,204,NULL,'2026-12-29T06:29:00.904+00:00',0);
INSERT INTO webhook_deliveries VALUES(42,1,0,1,NULL,'2026-12-29T06:29:01.901+00:00',NULL,204,NULL,'2026-12-29T06:29:00.904+00:00',24);
INSERT INTO webhook_deliveries VALUES(43,1,0,1,NULL,'2026-12-29T06:29:01.901+00:00',NULL,204,NULL,'2026-12-29T06:29:00.904+00:00',25);
INSERT INTO webhook_deliveries VALUES(44,1,19,1,NULL,'2026-12-29T06:30:21.901+00:00',NULL,204,NULL,'2026-12-29T06:30:21.901+00:00',0);
INSERT INTO webhook_deliveries VALUES(45,1,0,1,NULL,'2026-12-29T06:30:21.901+00:00',NULL,204,NULL,'2026-12-29T06:30:21.901+00:00',26);
INSERT INTO webhook_deliveries VALUES(46,1,0,1,NULL,'2026-12-29T06:30:21.908+00:00',NULL,204,NULL,'2026-12-29T06:30:21.901+00:00',27);
INSERT INTO webhook_deliveries VALUES(47,1,20,1,NULL,'2026-12-29T06:31:11.908+00:00',NULL,204,NULL,'2026-12-29T06:31:11.908+00:00',0);
INSERT INTO webhook_deliveries VALUES(48,1,21,1,NULL,'2026-12-29T06:31:19.908+00:00',NULL,204,NULL,'2026-12-29T06:31:19.908+00:00',0);
INSERT INTO webhook_deliveries VALUES(49,1,22,1,NULL,'2026-12-29T06:31:21.901+00:00',NULL,204,NULL,'2026-12-29T06:31:19.908+00:00',0);
INSERT INTO webhook_deliveries VALUES(50,1,23,1,NULL,'2026-12-29T06:31:21.901+00:00',NULL,204,NULL,'2026-12-29T06:31:19.908+00:00',0);
INSERT INTO webhook_deliveries VALUES(51,1,0,1,NULL,'2026-12-29T06:31:21.901+00:00',NULL,204,NULL,'2026-12-29T06:31:19.908+00:00',28);
INSERT INTO webhook_deliveries VALUES(52,1,0,1,NULL,'2026-12-29T06:31:21.901+00:00',NULL,204,NULL,'2026-12-29T06:31:19.908+00:00',29);
INSERT INTO webhook_deliveries VALUES(53,1,0,1,NULL,'2026-12-29T06:31:21.908+00:00',NULL,204,NULL,'2026-12-29T06:31:19.908+00:00',30);
INSERT INTO webhook_deliveries VALUES(54,1,0,1,NULL,'2026-12-29T06:31:21.908+00:00',NULL,204,NULL,'2026-12-29T06:31:19.908+00:00',31);
INSERT INTO webhook_deliveries VALUES(55,1,0,1,NULL,'2026-12-29T06:31:31.908+00:00',NULL,204,NULL,'2026-12-29T06:31:31.908+00:00',32);
INSERT INTO webhook_deliveries VALUES(56,1,0,1,NULL,'2026-12-29T06:31:33.908+00:00',NULL,204,NULL,'2026-12-29T06:31:31.908+00:00',33);
INSERT INTO webhook_deliveries VALUES(57,1,24,1,NULL,'2026-12-29T06:31:47.908+00:00',NULL,204,NULL,'2026-12-29T06:31:47.908+00:00',0);
INSERT INTO webhook_deliveries VALUES(58,1,25,1,NULL,'2026-12-29T06:31:47.914+00:00',NULL,204,NULL,'2026-12-29T06:31:47.908+00:00',0);
INSERT INTO webhook_deliveries VALUES(59,1,0,1,NULL,'2026-12-29T06:31:47.914+00:00',NULL,204,NULL,'2026-12-29T06:31:47.908+00:00',34);
INSERT INTO webhook_deliveries VALUES(60,1,0,1,NULL,'2026-12-29T06:31:47.927+00:00',NULL,204,NULL,'2026-12-29T06:31:47.908+00:00',35);
INSERT INTO webhook_deliveries VALUES(61,1,26,1,NULL,'2026-12-29T06:31:49.927+00:00',NULL,204,NULL,'2026-12-29T06:31:49.927+00:00',0);
INSERT INTO webhook_deliveries VALUES(62,1,27,1,NULL,'2026-12-29T06:31:51.901+00:00',NULL,204,NULL,'2026-12-29T06:31:49.927+00:00',0);
INSERT INTO webhook_deliveries VALUES(63,1,0,1,NULL,'2026-12-29T06:31:51.901+00:00',NULL,204,NULL,'2026-12-29T06:31:49.927+00:00',36);
INSERT INTO webhook_deliveries VALUES(64,1,0,1,NULL,'2026-12-29T06:31:51.901+00:00',NULL,204,NULL,'2026-12-29T06:31:49.927+00:00',37);
INSERT INTO webhook_deliveries VALUES(65,1,28,1,NULL,'2026-12-29T06:32:05.901+00:00',NULL,204,NULL,'2026-12-29T06:32:05.901+00:00',0);
INSERT INTO webhook_deliveries VALUES(66,1,29,1,NULL,'2026-12-29T06:32:06.316+00:00',NULL,204,NULL,'2026-12-29T06:32:05.901+00:00',0);
INSERT INTO webhook_deliveries VALUES(67,1,0,1,NULL,'2026-12-29T06:32:06.316+00:00',NULL,204,NULL,'2026-12-29T06:32:06.316+00:00',38);
INSERT INTO webhook_deliveries VALUES(68,1,30,1,'2026-12-29T06:33:32.776+00:00',NULL,NULL,503,'The receiver returned HTTP 503.','2026-12-29T06:33:28.316+00:00',0);
INSERT INTO webhook_deliveries VALUES(69,1,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:33:28.316+00:00',39);
INSERT INTO webhook_deliveries VALUES(70,1,0,0,NULL,NULL,NULL,NULL,NULL,'2026-12-29T06:33:28.316+00:00',40);
INSERT INTO hub_events VALUES(1,'2026-12-29T06:23:06.901+00:00','VERSION_DISCOVERED',NULL,NULL,NULL,NULL,'Version 3 of alpine was discovered',NULL,'alpine','3',NULL);
INSERT INTO hub_events VALUES(2,'2026-12-29T06:23:27.275+00:00','VERSION_READY',NULL,NULL,NULL,NULL,'Version 3 of alpine is available on all target nodes',NULL,'alpine','3',NULL);
INSERT INTO hub_events VALUES(3,'2026-12-29T06:23:27.275+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'alpine@latest now points to 3','latest','alpine','3',NULL);
INSERT INTO hub_events VALUES(4,'2026-12-29T06:23:27.275+00:00','RUN_FINISHED','lab',1,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(5,'2026-12-29T06:24:50.804+00:00','RUN_FINISHED','lab',3,'SUCCEEDED',NULL,NULL,NULL,'debian',NULL,NULL);
INSERT INTO hub_events VALUES(6,'2026-12-29T06:24:50.804+00:00','VERSION_DISCOVERED',NULL,NULL,NULL,NULL,'Version 20261229.1 of debian was discovered',NULL,'debian','20261229.1',NULL);
INSERT INTO hub_events VALUES(7,'2026-12-29T06:25:44.994+00:00','VERSION_READY',NULL,NULL,NULL,NULL,'Version 20261229.1 of debian is available on all target nodes',NULL,'debian','20261229.1',NULL);
INSERT INTO hub_events VALUES(8,'2026-12-29T06:25:44.994+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'debian@latest now points to 20261229.1','latest','debian','20261229.1',NULL);
INSERT INTO hub_events VALUES(9,'2026-12-29T06:25:44.994+00:00','RUN_FINISHED','lab',4,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(10,'2026-12-29T06:25:56.901+00:00','RUN_FINISHED','edge',7,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(11,'2026-12-29T06:25:56.901+00:00','RUN_FINISHED','lab',6,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(12,'2026-12-29T06:26:11.901+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'debian@stable was moved to 20261229.1 by command line','stable','debian','20261229.1',NULL);
INSERT INTO hub_events VALUES(13,'2026-12-29T06:26:14.248+00:00','RUN_FINISHED','lab',8,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(14,'2026-12-29T06:26:14.290+00:00','RUN_FINISHED','edge',9,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(15,'2026-12-29T06:27:35.686+00:00','RUN_FINISHED','lab',10,'SUCCEEDED',NULL,NULL,NULL,'debian',NULL,NULL);
INSERT INTO hub_events VALUES(16,'2026-12-29T06:27:35.686+00:00','VERSION_DISCOVERED',NULL,NULL,NULL,NULL,'Version 20261229.2 of debian was discovered',NULL,'debian','20261229.2',NULL);
INSERT INTO hub_events VALUES(17,'2026-12-29T06:28:30.276+00:00','VERSION_READY',NULL,NULL,NULL,NULL,'Version 20261229.2 of debian is available on all target nodes',NULL,'debian','20261229.2',NULL);
INSERT INTO hub_events VALUES(18,'2026-12-29T06:28:30.276+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'debian@latest now points to 20261229.2','latest','debian','20261229.2',NULL);
INSERT INTO hub_events VALUES(19,'2026-12-29T06:28:30.552+00:00','RUN_FINISHED','edge',12,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(20,'2026-12-29T06:28:30.572+00:00','RUN_FINISHED','lab',11,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(21,'2026-12-29T06:28:41.901+00:00','RUN_FINISHED','edge',14,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(22,'2026-12-29T06:28:41.901+00:00','RUN_FINISHED','lab',13,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(23,'2026-12-29T06:28:56.901+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'debian@stable was moved to 20261229.2 by command line','stable','debian','20261229.2',NULL);
INSERT INTO hub_events VALUES(24,'2026-12-29T06:28:59.289+00:00','RUN_FINISHED','edge',16,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(25,'2026-12-29T06:28:59.367+00:00','RUN_FINISHED','lab',15,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(26,'2026-12-29T06:30:21.740+00:00','RUN_FINISHED','lab',17,'SUCCEEDED',NULL,NULL,NULL,'debian',NULL,NULL);
INSERT INTO hub_events VALUES(27,'2026-12-29T06:30:21.740+00:00','VERSION_DISCOVERED',NULL,NULL,NULL,NULL,'Version 20261229.3 of debian was discovered',NULL,'debian','20261229.3',NULL);
INSERT INTO hub_events VALUES(28,'2026-12-29T06:31:18.403+00:00','VERSION_READY',NULL,NULL,NULL,NULL,'Version 20261229.3 of debian is available on all target nodes',NULL,'debian','20261229.3',NULL);
INSERT INTO hub_events VALUES(29,'2026-12-29T06:31:18.403+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'debian@latest now points to 20261229.3','latest','debian','20261229.3',NULL);
INSERT INTO hub_events VALUES(30,'2026-12-29T06:31:18.694+00:00','RUN_FINISHED','lab',18,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(31,'2026-12-29T06:31:18.700+00:00','RUN_FINISHED','edge',19,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(32,'2026-12-29T06:31:31.901+00:00','RUN_FINISHED','edge',21,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(33,'2026-12-29T06:31:31.901+00:00','RUN_FINISHED','lab',20,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(34,'2026-12-29T06:31:46.901+00:00','VERSION_REVOKED',NULL,NULL,NULL,NULL,'Version 20261229.3 of debian was revoked by command line: Vulnerable',NULL,'debian','20261229.3',NULL);
INSERT INTO hub_events VALUES(35,'2026-12-29T06:31:46.901+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'debian@latest now points to 20261229.2','latest','debian','20261229.2',NULL);
INSERT INTO hub_events VALUES(36,'2026-12-29T06:31:49.302+00:00','RUN_FINISHED','edge',23,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(37,'2026-12-29T06:31:49.313+00:00','RUN_FINISHED','lab',22,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(38,'2026-12-29T06:32:06.316+00:00','RUN_FINISHED','lab',24,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(39,'2026-12-29T06:33:27.028+00:00','RUN_FINISHED','lab',25,'SUCCEEDED',NULL,NULL,NULL,'debian',NULL,NULL);
INSERT INTO hub_events VALUES(40,'2026-12-29T06:33:27.028+00:00','VERSION_DISCOVERED',NULL,NULL,NULL,NULL,'Version 20261229.4 of debian was discovered',NULL,'debian','20261229.4',NULL);
INSERT INTO api_tokens VALUES(1,'ci','OPERATOR','["lab"]','f61f79773540794a98ab2e5efbc75c88b4389b103303f19d4d5a69984be5bf66','2026-12-29T06:32:01.901+00:00','2026-12-30T06:32:01.901+00:00',NULL,NULL,NULL);
INSERT INTO audit_events VALUES(1,'2026-12-29T06:23:06.901+00:00','command line',NULL,'ADMIN',NULL,'createWebhook','{"secret":"***","url":"http://127.0.0.1:44865/***"}',NULL,NULL,1,'DONE',NULL,0);
INSERT INTO audit_events VALUES(2,'2026-12-29T06:23:41.901+00:00','command line',NULL,'ADMIN',NULL,'buildFamily','{"family":"debian"}',NULL,3,1,'DONE','family debian',0);
INSERT INTO audit_events VALUES(3,'2026-12-29T06:25:56.901+00:00','command line',NULL,'ADMIN',NULL,'replicate','{"dryRun":false,"retry":false}',NULL,6,1,'DONE',NULL,0);
INSERT INTO audit_events VALUES(4,'2026-12-29T06:26:11.901+00:00','command line',NULL,'ADMIN',NULL,'promoteVersion','{"channel":"stable","family":"debian","version":"20261229.1"}',NULL,NULL,1,'DONE','family debian, channel stable, version 20261229.1',0);
INSERT INTO audit_events VALUES(5,'2026-12-29T06:26:26.901+00:00','command line',NULL,'ADMIN',NULL,'buildFamily','{"family":"debian"}',NULL,10,1,'DONE','family debian',0);
INSERT INTO audit_events VALUES(6,'2026-12-29T06:28:41.901+00:00','command line',NULL,'ADMIN',NULL,'replicate','{"dryRun":false,"retry":false}',NULL,13,1,'DONE',NULL,0);
INSERT INTO audit_events VALUES(7,'2026-12-29T06:28:56.901+00:00','command line',NULL,'ADMIN',NULL,'promoteVersion','{"channel":"stable","family":"debian","version":"20261229.2"}',NULL,NULL,1,'DONE','family debian, channel stable, version 20261229.2',0);
INSERT INTO audit_events VALUES(8,'2026-12-29T06:29:11.901+00:00','command line',NULL,'ADMIN',NULL,'buildFamily','{"family":"debian"}',NULL,17,1,'DONE','family debian',0);
INSERT INTO audit_events VALUES(9,'2026-12-29T06:31:31.901+00:00','command line',NULL,'ADMIN',NULL,'replicate','{"dryRun":false,"retry":false}',NULL,20,1,'DONE',NULL,0);
INSERT INTO audit_events VALUES(10,'2026-12-29T06:31:46.901+00:00','command line',NULL,'ADMIN',NULL,'revokeVersion','{"family":"debian","reason":"Vulnerable","version":"20261229.3"}',NULL,NULL,1,'DONE','family debian, version 20261229.3',0);
INSERT INTO audit_events VALUES(11,'2026-12-29T06:32:01.901+00:00','command line',NULL,'ADMIN',NULL,'createToken','{"clusterIds":["lab"],"expiresAt":"2026-12-30T06:32:01.901Z","name":"ci","role":"OPERATOR"}',NULL,NULL,1,'DONE','ci',0);
INSERT INTO audit_events VALUES(12,'2026-12-29T06:32:01.901+00:00','command line',NULL,'ADMIN',NULL,'setReplicationPolicy','{"clusterId":"lab","dryRun":false,"policy":{"reservePercent":5}}',NULL,NULL,1,'DONE','cluster lab',0);
INSERT INTO audit_events VALUES(13,'2026-12-29T06:32:01.901+00:00','command line',NULL,'ADMIN',NULL,'createClass','{"clusterId":"lab","dryRun":false,"name":"Linux","roster":"Ada\nBen","source":"debian@stable"}',NULL,NULL,1,'DONE','Linux, cluster lab',0);
INSERT INTO audit_events VALUES(14,'2026-12-29T06:32:01.901+00:00','command line',NULL,'ADMIN',NULL,'deployClass','{"dryRun":false,"id":"1","idempotencyKey":"deployment"}',NULL,24,1,'DONE','class 1',0);
INSERT INTO audit_events VALUES(15,'2026-12-29T06:32:16.901+00:00','command line',NULL,'ADMIN',NULL,'acknowledgeProblem','{"key":"lab/templates/DUPLICATE_REPLICA/90007"}',NULL,NULL,1,'DONE','problem lab/templates/DUPLICATE_REPLICA/90007',0);
INSERT INTO audit_events VALUES(16,'2026-12-29T06:32:16.901+00:00','command line',NULL,'ADMIN',NULL,'buildFamily','{"family":"debian"}',NULL,25,1,'DONE','family debian',0);
INSERT INTO plan_verdicts VALUES('lab',90014,'lab2','EXCLUDED','VERSION_RETIRED','Template 90014 belongs to a retired version and is no longer replicated');
INSERT INTO plan_verdicts VALUES('lab',10000,'lab2','EXCLUDED','NOT_REQUIRED_BY_CLASS','No class requires base template 10000 on node lab2');
INSERT INTO plan_verdicts VALUES('lab',10001,'lab1','EXCLUDED','NOT_REQUIRED_BY_CLASS','No class requires base template 10001 on node lab1');
INSERT INTO families VALUES(1,'alpine','{"name":"alpine","originals":{"names":["alpine-*"],"tags":[],"pools":[],"vmids":[]},"version":{"from":"NAME","pattern":"alpine-(?<version>.+)","order":"NUMBER"},"latestAfterMinutes":0,"channels":"none","keep":{},"aliases":{},"removeOriginals":false,"graceDays":30}',1,0,'[]','2026-12-29T06:23:07.371+00:00','2026-12-29T06:23:07.371+00:00',0);
INSERT INTO families VALUES(2,'debian','{"name":"debian","source":{"cluster":"lab","image":"debian-13","mirror":"http://127.0.0.1:36239","diskGiB":4,"options":{"ciuser":"admin"},"packages":[],"bootTest":true,"timeoutMinutes":20},"latestAfterMinutes":0,"channels":"none","keep":{"versions":5},"aliases":{"latest":"debian-latest","stable":"debian-stable"},"removeOriginals":true,"graceDays":30}',0,1000000,'[]','2026-12-29T06:23:10.468+00:00','2026-12-29T06:23:10.468+00:00',0);
INSERT INTO family_versions VALUES(1,1,'3','2026-12-29T06:23:06.901+00:00','2026-12-29T06:23:27.275+00:00',NULL,NULL,NULL,NULL,'{"accepted":["878ba5caa05543c8"],"machines":[],"excluded":[]}',0,NULL,NULL,0);
INSERT INTO family_versions VALUES(2,2,'20261229.1','2026-12-29T06:24:50.804+00:00','2026-12-29T06:25:44.994+00:00',NULL,NULL,NULL,NULL,'{"accepted":["1876b838f2d01a74"],"machines":["5e27847efa01a376","760530cc914905ac"],"excluded":[]}',0,NULL,'926df94610f518f6',0);
INSERT INTO family_versions VALUES(3,2,'20261229.2','2026-12-29T06:27:35.686+00:00','2026-12-29T06:28:30.276+00:00',NULL,NULL,NULL,NULL,'{"accepted":["56c3c6601ce7920b"],"machines":["186732322a6915ba","70a22667a0726a97"],"excluded":[]}',0,NULL,'926df94610f518f6',0);
INSERT INTO family_versions VALUES(4,2,'20261229.3','2026-12-29T06:30:21.740+00:00',NULL,'2026-12-29T06:31:46.901+00:00','2026-12-29T06:31:46.901+00:00','Vulnerable','command line','{"accepted":["12ab9cf0e148114c"],"machines":["af27139cff528088","e95a2550fddc1f78"],"excluded":[]}',0,NULL,'926df94610f518f6',1);
INSERT INTO family_versions VALUES(5,2,'20261229.4','2026-12-29T06:33:27.028+00:00',NULL,NULL,NULL,NULL,NULL,'{"accepted":["27179d45b002a682"],"machines":["8217ec6e3a89d25b"],"excluded":[]}',0,NULL,'926df94610f518f6',0);
INSERT INTO family_channels VALUES(1,1,'latest',1,'2026-12-29T06:23:27.275+00:00');
INSERT INTO family_channels VALUES(2,2,'latest',3,'2026-12-29T06:31:46.901+00:00');
INSERT INTO family_channels VALUES(3,2,'stable',3,'2026-12-29T06:28:56.901+00:00');
INSERT INTO channel_moves VALUES(1,1,'latest','2026-12-29T06:23:27.275+00:00',NULL,NULL,'3',NULL,NULL);
INSERT INTO channel_moves VALUES(2,2,'latest','2026-12-29T06:25:44.994+00:00',NULL,NULL,'20261229.1',NULL,NULL);
INSERT INTO channel_moves VALUES(3,2,'stable','2026-12-29T06:26:11.901+00:00','command line',NULL,'20261229.1',NULL,NULL);
INSERT INTO channel_moves VALUES(4,2,'latest','2026-12-29T06:28:30.276+00:00',NULL,'20261229.1','20261229.2',NULL,NULL);
INSERT INTO channel_moves VALUES(5,2,'stable','2026-12-29T06:28:56.901+00:00','command line','20261229.1','20261229.2',NULL,'{"accepted":["1876b838f2d01a74"],"machines":["5e27847efa01a376","760530cc914905ac"],"excluded":[]}');
INSERT INTO channel_moves VALUES(6,2,'latest','2026-12-29T06:31:18.403+00:00',NULL,'20261229.2','20261229.3',NULL,NULL);
INSERT INTO channel_moves VALUES(7,2,'latest','2026-12-29T06:31:46.901+00:00',NULL,'20261229.3','20261229.2',NULL,NULL);
INSERT INTO leaving_originals VALUES(17,'debian-20261229.3','12ab9cf0e148114c','2026-12-29T06:31:46.901+00:00');
INSERT INTO given_tags VALUES('lab',90013,'df86ac1aca9e6372',NULL,'',0,NULL,NULL,NULL,NULL);
INSERT INTO given_tags VALUES('lab',90014,'12ab9cf0e148114c',NULL,'revoked-af27139c-my8bvzdh',0,NULL,NULL,NULL,NULL);
INSERT INTO given_tags VALUES('lab',90008,'56c3c6601ce7920b',NULL,'',0,NULL,NULL,NULL,NULL);
INSERT INTO given_tags VALUES('edge',90009,'276b8878f75e975f',NULL,'',0,NULL,NULL,NULL,NULL);
INSERT INTO given_tags VALUES('lab',90011,'36acc68387e58024',NULL,'',0,NULL,NULL,NULL,NULL);
INSERT INTO given_tags VALUES('edge',90016,'eca0a0283d4e54fa',NULL,'',0,NULL,NULL,NULL,NULL);
INSERT INTO given_tags VALUES('lab',90018,'bb99bf443aaf6990',NULL,'',0,NULL,NULL,NULL,NULL);
INSERT INTO servers VALUES('vm/7169/qz0soe09du6u9y2phrxn/4d023de0016d','["lab","edge"]','2026-12-29T06:23:06.901+00:00','2026-12-29T06:33:51.901+00:00','["alpine"]');
INSERT INTO link_states VALUES('lab','edge',NULL,NULL,NULL,'{"paused":false,"templates":{"include":{"names":["debian*"],"tags":[],"pools":[],"vmids":[]},"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"storage":{},"bridge":{},"concurrency":2,"quietHours":[],"timezone":"UTC","outdated":"replace"}');
INSERT INTO pending_removals VALUES('lab',90014,'debian-20261229.3','lab1','RETIRED_ORIGINAL','["RETIRED_ORIGINAL",17,"12ab9cf0e148114c","0",[4,"2026-12-29T06:31:46.901Z","926df94610f518f6"]]',NULL,1,0,'IN_GRACE_PERIOD','Original template 90014 will be removed on 2027-01-28 because family debian has retired version 20261229.3. To keep the template, point a channel to 20261229.3, after undoing any revocation.');
INSERT INTO recovery_states VALUES('edge','0','[]');
INSERT INTO recovery_states VALUES('lab','0','[]');
INSERT INTO image_builds VALUES(1,'gfbmsr2064vvjbiaivhz','debian','20261229.1','lab',3,'SUCCEEDED','debian-13','http://127.0.0.1:36239/trixie/20261101-2537/debian-13-genericcloud-amd64-20261101-2537.qcow2','sha512:829fa48e22c2c70cc3a23b3768e97962060ab8c96670687825f442f92b6b99dfa11cc892d3984acc7fe6c7ec1444738d77b33e8a28949a4a419fd7322a731585','20261101-2537','2026-11-01T00:00:00.000+00:00','CHECKSUM',NULL,NULL,'0ffd3748a0e11a67','PASSED','1876b838f2d01a74','{"imageFile":"template-hub-debian-d7322a731585.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}','{"vm":{"vmid":90002,"identity":"285366b479cd3569","volume":"data:90002/vm-90002-disk-0.qcow2"},"clone":{"vmid":90003,"identity":"6b70ecb80141830c","startedAt":1798525428910},"hasPassedTest":true}',NULL,NULL,'2026-12-29T06:23:41.901+00:00','2026-12-29T06:24:50.804+00:00');
INSERT INTO image_builds VALUES(2,'b8d7g3xiuhnsiy0ofhm6','debian','20261229.2','lab',10,'SUCCEEDED','debian-13','http://127.0.0.1:36239/trixie/20261102-2537/debian-13-genericcloud-amd64-20261102-2537.qcow2','sha512:94377b774af3c6d4b7a88698004ebf32479e9c53e633418c07726dcdee6cac30e5bb6fbd793f4debf19fa820940693e51a5bace6f085afd85ee5a5c621980e12','20261102-2537','2026-11-02T00:00:00.000+00:00','CHECKSUM',NULL,NULL,'0ffd3748a0e11a67','PASSED','56c3c6601ce7920b','{"imageFile":"template-hub-debian-a5c621980e12.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}','{"vm":{"vmid":90008,"identity":"5fbfaac780d83ceb","volume":"data:90008/vm-90008-disk-0.qcow2"},"clone":{"vmid":90009,"identity":"21d9287d11c0057e","startedAt":1798525593881},"hasPassedTest":true}',NULL,NULL,'2026-12-29T06:26:26.901+00:00','2026-12-29T06:27:35.686+00:00');
INSERT INTO image_builds VALUES(3,'yofmsmh3aikmxdbtvw7p','debian','20261229.3','lab',17,'SUCCEEDED','debian-13','http://127.0.0.1:36239/trixie/20261103-2537/debian-13-genericcloud-amd64-20261103-2537.qcow2','sha512:dfecb06ad1968aaf957a17894a9993a5c63e2df7f80859bc8597745b65d227d5b04f1d8993d00bb2e7e8dd6a813496b87806de525b5c8e2098794eb9a27489e4','20261103-2537','2026-11-03T00:00:00.000+00:00','CHECKSUM',NULL,NULL,'0ffd3748a0e11a67','PASSED','12ab9cf0e148114c','{"imageFile":"template-hub-debian-4eb9a27489e4.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}','{"vm":{"vmid":90014,"identity":"d73ef18a1dc08c67","volume":"data:90014/vm-90014-disk-0.qcow2"},"clone":{"vmid":90015,"identity":"a2477235550acc22","startedAt":1798525759853},"hasPassedTest":true}',NULL,NULL,'2026-12-29T06:29:11.901+00:00','2026-12-29T06:30:21.740+00:00');
INSERT INTO image_builds VALUES(4,'h6fh3357ch46h98h861m','debian','20261229.4','lab',25,'SUCCEEDED','debian-13','http://127.0.0.1:36239/trixie/20261104-2537/debian-13-genericcloud-amd64-20261104-2537.qcow2','sha512:6c07622d66054ea1e9a11e887610a145deff790f7f19146c1bbf33979c585be5dd63aa2bb317566029740ba7254ee9a6bfdb08e5c30fb8a1edca3b7a562f399e','20261104-2537','2026-11-04T00:00:00.000+00:00','CHECKSUM',NULL,NULL,'0ffd3748a0e11a67','PASSED','27179d45b002a682','{"imageFile":"template-hub-debian-3b7a562f399e.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}','{"vm":{"vmid":90019,"identity":"8ddff1bdd18bd498","volume":"data:90019/vm-90019-disk-0.qcow2"},"clone":{"vmid":90020,"identity":"5657817130f57c1d","startedAt":1798525945092},"hasPassedTest":true}',NULL,NULL,'2026-12-29T06:32:16.901+00:00','2026-12-29T06:33:27.028+00:00');
INSERT INTO problem_records VALUES('lab/templates/DUPLICATE_REPLICA/90007','lab','2026-12-29T06:28:30.276+00:00','WARNING','lab2','{"code":"DUPLICATE_REPLICA","subject":"templates","title":"Duplicate replica","message":"Node lab2 has 2 replicas of template 90002, so replica 90007 is not needed","commands":["hub replicate remove 90007 --cluster lab"]}',0,NULL,1,NULL);
INSERT INTO problem_records VALUES('lab/removals/IN_GRACE_PERIOD/90014','lab','2026-12-29T06:31:49.302+00:00','INFO','lab1','{"code":"IN_GRACE_PERIOD","subject":"removals","title":"Removal pending","message":"debian-20261229.3 (90014) on lab1 has not been removed yet: Original template 90014 will be removed on 2027-01-28 because family debian has retired version 20261229.3. To keep the template, point a channel to 20261229.3, after undoing any revocation.","commands":[]}',0,NULL,0,NULL);
INSERT INTO problem_records VALUES('lab/replicas/REPLICA_MISSING/90019','lab','2026-12-29T06:33:27.028+00:00','INFO','lab2','{"code":"REPLICA_MISSING","subject":"replicas","title":"Copy pending","message":"debian-20261229.4 (90019): The replica has not been created yet","commands":["hub replicate run --cluster lab --vmid 90019"]}',0,NULL,0,NULL);
INSERT INTO write_counts VALUES('api_tokens',1);
INSERT INTO write_counts VALUES('audit_events',32);
INSERT INTO write_counts VALUES('channel_moves',7);
INSERT INTO write_counts VALUES('class_machines',10);
INSERT INTO write_counts VALUES('classes',5);
INSERT INTO write_counts VALUES('clusters',88);
INSERT INTO write_counts VALUES('families',2);
INSERT INTO write_counts VALUES('family_channels',9);
INSERT INTO write_counts VALUES('family_versions',23);
INSERT INTO write_counts VALUES('given_tags',43);
INSERT INTO write_counts VALUES('hub_events',40);
INSERT INTO write_counts VALUES('idempotent_results',1);
INSERT INTO write_counts VALUES('image_builds',44);
INSERT INTO write_counts VALUES('leases',876);
INSERT INTO write_counts VALUES('leaving_originals',3);
INSERT INTO write_counts VALUES('link_states',1);
INSERT INTO write_counts VALUES('loose_guests',0);
INSERT INTO write_counts VALUES('nodes',28);
INSERT INTO write_counts VALUES('pending_removals',13);
INSERT INTO write_counts VALUES('plan_verdicts',3);
INSERT INTO write_counts VALUES('problem_records',24);
INSERT INTO write_counts VALUES('recovery_states',2);
INSERT INTO write_counts VALUES('replication_policies',1);
INSERT INTO write_counts VALUES('replication_runs',305);
INSERT INTO write_counts VALUES('replication_steps',459);
INSERT INTO write_counts VALUES('revoked_sessions',0);
INSERT INTO write_counts VALUES('servers',63);
INSERT INTO write_counts VALUES('storages',6);
INSERT INTO write_counts VALUES('template_changes',36);
INSERT INTO write_counts VALUES('templates',455);
INSERT INTO write_counts VALUES('version_clones',0);
INSERT INTO write_counts VALUES('webhook_deliveries',206);
INSERT INTO write_counts VALUES('webhooks',38);
INSERT INTO changed_rows VALUES('Cluster','edge','edge',1001);
INSERT INTO changed_rows VALUES('Cluster','lab','lab',1004);
INSERT INTO changed_rows VALUES('Family','1',NULL,92);
INSERT INTO changed_rows VALUES('Family','2',NULL,995);
INSERT INTO changed_rows VALUES('Feed','22c381bc8f13',NULL,0);
INSERT INTO changed_rows VALUES('Placements','edge','edge',17);
INSERT INTO changed_rows VALUES('Placements','lab','lab',1000);
INSERT INTO changed_rows VALUES('ReplicationRun','1','lab',93);
INSERT INTO changed_rows VALUES('ReplicationRun','10','lab',366);
INSERT INTO changed_rows VALUES('ReplicationRun','11','lab',510);
INSERT INTO changed_rows VALUES('ReplicationRun','12','edge',500);
INSERT INTO changed_rows VALUES('ReplicationRun','13','lab',522);
INSERT INTO changed_rows VALUES('ReplicationRun','14','edge',520);
INSERT INTO changed_rows VALUES('ReplicationRun','15','lab',601);
INSERT INTO changed_rows VALUES('ReplicationRun','16','edge',586);
INSERT INTO changed_rows VALUES('ReplicationRun','17','lab',638);
INSERT INTO changed_rows VALUES('ReplicationRun','18','lab',774);
INSERT INTO changed_rows VALUES('ReplicationRun','19','edge',784);
INSERT INTO changed_rows VALUES('ReplicationRun','2','edge',37);
INSERT INTO changed_rows VALUES('ReplicationRun','20','lab',796);
INSERT INTO changed_rows VALUES('ReplicationRun','21','edge',794);
INSERT INTO changed_rows VALUES('ReplicationRun','22','lab',879);
INSERT INTO changed_rows VALUES('ReplicationRun','23','edge',867);
INSERT INTO changed_rows VALUES('ReplicationRun','24','lab',950);
INSERT INTO changed_rows VALUES('ReplicationRun','25','lab',987);
INSERT INTO changed_rows VALUES('ReplicationRun','26','lab',1013);
INSERT INTO changed_rows VALUES('ReplicationRun','3','lab',128);
INSERT INTO changed_rows VALUES('ReplicationRun','4','lab',240);
INSERT INTO changed_rows VALUES('ReplicationRun','5','edge',243);
INSERT INTO changed_rows VALUES('ReplicationRun','6','lab',255);
INSERT INTO changed_rows VALUES('ReplicationRun','7','edge',253);
INSERT INTO changed_rows VALUES('ReplicationRun','8','lab',321);
INSERT INTO changed_rows VALUES('ReplicationRun','9','edge',331);
INSERT INTO changed_rows VALUES('ReplicationStep','1','lab',62);
INSERT INTO changed_rows VALUES('ReplicationStep','10','lab',447);
INSERT INTO changed_rows VALUES('ReplicationStep','11','lab',455);
INSERT INTO changed_rows VALUES('ReplicationStep','12','lab',501);
INSERT INTO changed_rows VALUES('ReplicationStep','13','edge',491);
INSERT INTO changed_rows VALUES('ReplicationStep','14','edge',577);
INSERT INTO changed_rows VALUES('ReplicationStep','15','lab',572);
INSERT INTO changed_rows VALUES('ReplicationStep','16','lab',588);
INSERT INTO changed_rows VALUES('ReplicationStep','17','lab',633);
INSERT INTO changed_rows VALUES('ReplicationStep','18','lab',718);
INSERT INTO changed_rows VALUES('ReplicationStep','19','lab',728);
INSERT INTO changed_rows VALUES('ReplicationStep','2','lab',83);
INSERT INTO changed_rows VALUES('ReplicationStep','20','lab',765);
INSERT INTO changed_rows VALUES('ReplicationStep','21','edge',775);
INSERT INTO changed_rows VALUES('ReplicationStep','22','edge',859);
INSERT INTO changed_rows VALUES('ReplicationStep','23','edge',842);
INSERT INTO changed_rows VALUES('ReplicationStep','24','lab',869);
INSERT INTO changed_rows VALUES('ReplicationStep','25','lab',834);
INSERT INTO changed_rows VALUES('ReplicationStep','26','lab',924);
INSERT INTO changed_rows VALUES('ReplicationStep','27','lab',916);
INSERT INTO changed_rows VALUES('ReplicationStep','28','lab',948);
INSERT INTO changed_rows VALUES('ReplicationStep','29','lab',941);
INSERT INTO changed_rows VALUES('ReplicationStep','3','lab',123);
INSERT INTO changed_rows VALUES('ReplicationStep','30','lab',937);
INSERT INTO changed_rows VALUES('ReplicationStep','31','lab',982);
INSERT INTO changed_rows VALUES('ReplicationStep','32','lab',996);
INSERT INTO changed_rows VALUES('ReplicationStep','33','lab',1016);
INSERT INTO changed_rows VALUES('ReplicationStep','4','lab',215);
INSERT INTO changed_rows VALUES('ReplicationStep','5','lab',223);
INSERT INTO changed_rows VALUES('ReplicationStep','6','edge',323);
INSERT INTO changed_rows VALUES('ReplicationStep','7','lab',310);
INSERT INTO changed_rows VALUES('ReplicationStep','8','lab',305);
INSERT INTO changed_rows VALUES('ReplicationStep','9','lab',361);
INSERT INTO changed_rows VALUES('Template','1','lab',29);
INSERT INTO changed_rows VALUES('Template','10','edge',492);
INSERT INTO changed_rows VALUES('Template','11','lab',792);
INSERT INTO changed_rows VALUES('Template','12','lab',811);
INSERT INTO changed_rows VALUES('Template','13','edge',790);
INSERT INTO changed_rows VALUES('Template','14','lab',766);
INSERT INTO changed_rows VALUES('Template','15','edge',776);
INSERT INTO changed_rows VALUES('Template','16','lab',608);
INSERT INTO changed_rows VALUES('Template','17','lab',812);
INSERT INTO changed_rows VALUES('Template','18','lab',835);
INSERT INTO changed_rows VALUES('Template','19','edge',843);
INSERT INTO changed_rows VALUES('Template','2','lab',34);
INSERT INTO changed_rows VALUES('Template','20','edge',866);
INSERT INTO changed_rows VALUES('Template','21','lab',883);
INSERT INTO changed_rows VALUES('Template','22','lab',957);
INSERT INTO changed_rows VALUES('Template','23','lab',956);
INSERT INTO changed_rows VALUES('Template','24','lab',994);
INSERT INTO changed_rows VALUES('Template','3','lab',89);
INSERT INTO changed_rows VALUES('Template','4','lab',90);
INSERT INTO changed_rows VALUES('Template','5','lab',605);
INSERT INTO changed_rows VALUES('Template','6','lab',519);
INSERT INTO changed_rows VALUES('Template','7','edge',750);
INSERT INTO changed_rows VALUES('Template','8','lab',606);
INSERT INTO changed_rows VALUES('Template','9','lab',502);
INSERT INTO changed_rows VALUES('TemplateChange','1','lab',31);
INSERT INTO changed_rows VALUES('TemplateChange','10','edge',325);
INSERT INTO changed_rows VALUES('TemplateChange','11','lab',363);
INSERT INTO changed_rows VALUES('TemplateChange','12','lab',449);
INSERT INTO changed_rows VALUES('TemplateChange','13','edge',457);
INSERT INTO changed_rows VALUES('TemplateChange','14','edge',493);
INSERT INTO changed_rows VALUES('TemplateChange','15','lab',503);
INSERT INTO changed_rows VALUES('TemplateChange','16','lab',574);
INSERT INTO changed_rows VALUES('TemplateChange','17','edge',579);
INSERT INTO changed_rows VALUES('TemplateChange','18','lab',590);
INSERT INTO changed_rows VALUES('TemplateChange','19','lab',635);
INSERT INTO changed_rows VALUES('TemplateChange','2','lab',32);
INSERT INTO changed_rows VALUES('TemplateChange','20','lab',720);
INSERT INTO changed_rows VALUES('TemplateChange','21','edge',730);
INSERT INTO changed_rows VALUES('TemplateChange','22','lab',767);
INSERT INTO changed_rows VALUES('TemplateChange','23','edge',777);
INSERT INTO changed_rows VALUES('TemplateChange','24','lab',836);
INSERT INTO changed_rows VALUES('TemplateChange','25','edge',844);
INSERT INTO changed_rows VALUES('TemplateChange','26','edge',861);
INSERT INTO changed_rows VALUES('TemplateChange','27','lab',871);
INSERT INTO changed_rows VALUES('TemplateChange','28','lab',918);
INSERT INTO changed_rows VALUES('TemplateChange','29','lab',926);
INSERT INTO changed_rows VALUES('TemplateChange','3','lab',64);
INSERT INTO changed_rows VALUES('TemplateChange','30','lab',984);
INSERT INTO changed_rows VALUES('TemplateChange','4','lab',85);
INSERT INTO changed_rows VALUES('TemplateChange','5','lab',125);
INSERT INTO changed_rows VALUES('TemplateChange','6','lab',217);
INSERT INTO changed_rows VALUES('TemplateChange','7','edge',225);
INSERT INTO changed_rows VALUES('TemplateChange','8','lab',307);
INSERT INTO changed_rows VALUES('TemplateChange','9','lab',312);
DELETE FROM sqlite_sequence;
INSERT INTO sqlite_sequence VALUES('families',2);
INSERT INTO sqlite_sequence VALUES('family_channels',4);
INSERT INTO sqlite_sequence VALUES('audit_events',16);
INSERT INTO sqlite_sequence VALUES('webhooks',1);
INSERT INTO sqlite_sequence VALUES('replication_runs',26);
INSERT INTO sqlite_sequence VALUES('nodes',3);
INSERT INTO sqlite_sequence VALUES('storages',6);
INSERT INTO sqlite_sequence VALUES('templates',24);
INSERT INTO sqlite_sequence VALUES('template_changes',30);
INSERT INTO sqlite_sequence VALUES('webhook_deliveries',70);
INSERT INTO sqlite_sequence VALUES('family_versions',5);
INSERT INTO sqlite_sequence VALUES('hub_events',40);
INSERT INTO sqlite_sequence VALUES('replication_steps',33);
INSERT INTO sqlite_sequence VALUES('channel_moves',7);
INSERT INTO sqlite_sequence VALUES('image_builds',4);
INSERT INTO sqlite_sequence VALUES('leaving_originals',19);
INSERT INTO sqlite_sequence VALUES('api_tokens',1);
INSERT INTO sqlite_sequence VALUES('classes',1);
INSERT INTO sqlite_sequence VALUES('class_machines',3);
CREATE UNIQUE INDEX "classes_join_token_key" ON "classes"("join_token");
CREATE INDEX "classes_name_idx" ON "classes"("name");
CREATE INDEX "class_machines_class_id_idx" ON "class_machines"("class_id");
CREATE INDEX "class_machines_cluster_id_vmid_idx" ON "class_machines"("cluster_id", "vmid");
CREATE INDEX "clusters_host_idx" ON "clusters"("host");
CREATE UNIQUE INDEX "nodes_cluster_id_name_key" ON "nodes"("cluster_id", "name");
CREATE UNIQUE INDEX "storages_cluster_id_node_name_key" ON "storages"("cluster_id", "node", "name");
CREATE UNIQUE INDEX "replication_runs_idempotency_key_key" ON "replication_runs"("idempotency_key");
CREATE INDEX "replication_runs_cluster_id_status_idx" ON "replication_runs"("cluster_id", "status");
CREATE INDEX "replication_runs_class_id_idx" ON "replication_runs"("class_id");
CREATE UNIQUE INDEX "replication_steps_token_key" ON "replication_steps"("token");
CREATE INDEX "replication_steps_run_id_idx" ON "replication_steps"("run_id");
CREATE INDEX "replication_steps_cluster_id_phase_idx" ON "replication_steps"("cluster_id", "phase");
CREATE INDEX "replication_steps_cluster_id_source_vmid_target_node_idx" ON "replication_steps"("cluster_id", "source_vmid", "target_node");
CREATE INDEX "idempotent_results_created_at_idx" ON "idempotent_results"("created_at");
CREATE INDEX "templates_cluster_id_proxmox_vmid_idx" ON "templates"("cluster_id", "proxmox_vmid");
CREATE INDEX "templates_proxmox_vmid_idx" ON "templates"("proxmox_vmid");
CREATE INDEX "templates_name_idx" ON "templates"("name");
CREATE INDEX "templates_source_vmid_idx" ON "templates"("source_vmid");
CREATE INDEX "templates_class_id_idx" ON "templates"("class_id");
CREATE INDEX "templates_node_idx" ON "templates"("node");
CREATE INDEX "template_changes_template_id_idx" ON "template_changes"("template_id");
CREATE INDEX "template_changes_at_idx" ON "template_changes"("at");
CREATE INDEX "webhook_deliveries_delivered_at_failed_at_not_before_idx" ON "webhook_deliveries"("delivered_at", "failed_at", "not_before");
CREATE INDEX "loose_guests_class_id_idx" ON "loose_guests"("class_id");
CREATE UNIQUE INDEX "loose_guests_cluster_id_vmid_key" ON "loose_guests"("cluster_id", "vmid");
CREATE INDEX "templates_cluster_id_is_replica_idx" ON "templates"("cluster_id", "is_replica");
CREATE INDEX "templates_counted_idx" ON "templates"("cluster_id", "node", "is_replica", "is_class_template", "state", "cluster_ip", "disk_bytes");
CREATE INDEX "hub_events_at_idx" ON "hub_events"("at");
CREATE UNIQUE INDEX "webhook_deliveries_webhook_id_change_id_event_id_key" ON "webhook_deliveries"("webhook_id", "change_id", "event_id");
CREATE INDEX "audit_events_at_idx" ON "audit_events"("at");
CREATE INDEX "templates_cluster_id_source_vmid_node_idx" ON "templates"("cluster_id", "source_vmid", "node");
CREATE INDEX "templates_version_id_idx" ON "templates"("version_id");
CREATE UNIQUE INDEX "families_name_key" ON "families"("name");
CREATE UNIQUE INDEX "family_versions_family_id_name_key" ON "family_versions"("family_id", "name");
CREATE INDEX "family_channels_version_id_idx" ON "family_channels"("version_id");
CREATE UNIQUE INDEX "family_channels_family_id_name_key" ON "family_channels"("family_id", "name");
CREATE INDEX "channel_moves_family_id_channel_idx" ON "channel_moves"("family_id", "channel");
CREATE INDEX "given_tags_family_idx" ON "given_tags"("family");
CREATE INDEX "replication_steps_remote_cluster_id_idx" ON "replication_steps"("remote_cluster_id");
CREATE INDEX "clusters_identity_idx" ON "clusters"("identity");
CREATE INDEX "templates_cluster_ip_node_proxmox_vmid_idx" ON "templates"("cluster_ip", "node", "proxmox_vmid");
CREATE UNIQUE INDEX "templates_cluster_id_cluster_ip_node_proxmox_vmid_key" ON "templates"("cluster_id", "cluster_ip", "node", "proxmox_vmid");
CREATE UNIQUE INDEX "uix_cluster_node_vmid" ON "templates"("cluster_ip", "node", "proxmox_vmid") WHERE "cluster_id" IS NULL;
CREATE INDEX "templates_build_id_version_id_idx" ON "templates"("build_id", "version_id");
CREATE UNIQUE INDEX "image_builds_token_key" ON "image_builds"("token");
CREATE INDEX "image_builds_family_idx" ON "image_builds"("family");
CREATE INDEX "image_builds_run_id_idx" ON "image_builds"("run_id");
CREATE INDEX "replication_runs_family_idx" ON "replication_runs"("family");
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
CREATE TRIGGER "count_insert_loose_guests" AFTER INSERT ON "loose_guests"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'loose_guests'; END;
CREATE TRIGGER "count_update_loose_guests" AFTER UPDATE ON "loose_guests"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'loose_guests'; END;
CREATE TRIGGER "count_delete_loose_guests" AFTER DELETE ON "loose_guests"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'loose_guests'; END;
CREATE TRIGGER "count_insert_hub_events" AFTER INSERT ON "hub_events"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'hub_events'; END;
CREATE TRIGGER "count_update_hub_events" AFTER UPDATE ON "hub_events"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'hub_events'; END;
CREATE TRIGGER "count_delete_hub_events" AFTER DELETE ON "hub_events"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'hub_events'; END;
CREATE TRIGGER "count_insert_api_tokens" AFTER INSERT ON "api_tokens"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'api_tokens'; END;
CREATE TRIGGER "count_update_api_tokens" AFTER UPDATE ON "api_tokens"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'api_tokens'; END;
CREATE TRIGGER "count_delete_api_tokens" AFTER DELETE ON "api_tokens"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'api_tokens'; END;
CREATE TRIGGER "count_insert_audit_events" AFTER INSERT ON "audit_events"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'audit_events'; END;
CREATE TRIGGER "count_update_audit_events" AFTER UPDATE ON "audit_events"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'audit_events'; END;
CREATE TRIGGER "count_delete_audit_events" AFTER DELETE ON "audit_events"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'audit_events'; END;
CREATE TRIGGER "count_insert_plan_verdicts" AFTER INSERT ON "plan_verdicts"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'plan_verdicts'; END;
CREATE TRIGGER "count_update_plan_verdicts" AFTER UPDATE ON "plan_verdicts"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'plan_verdicts'; END;
CREATE TRIGGER "count_delete_plan_verdicts" AFTER DELETE ON "plan_verdicts"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'plan_verdicts'; END;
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
CREATE TRIGGER "count_insert_leaving_originals" AFTER INSERT ON "leaving_originals"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'leaving_originals'; END;
CREATE TRIGGER "count_update_leaving_originals" AFTER UPDATE ON "leaving_originals"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'leaving_originals'; END;
CREATE TRIGGER "count_delete_leaving_originals" AFTER DELETE ON "leaving_originals"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'leaving_originals'; END;
CREATE TRIGGER "count_insert_version_clones" AFTER INSERT ON "version_clones"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'version_clones'; END;
CREATE TRIGGER "count_update_version_clones" AFTER UPDATE ON "version_clones"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'version_clones'; END;
CREATE TRIGGER "count_delete_version_clones" AFTER DELETE ON "version_clones"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'version_clones'; END;
CREATE TRIGGER "count_insert_given_tags" AFTER INSERT ON "given_tags"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'given_tags'; END;
CREATE TRIGGER "count_update_given_tags" AFTER UPDATE ON "given_tags"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'given_tags'; END;
CREATE TRIGGER "count_delete_given_tags" AFTER DELETE ON "given_tags"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'given_tags'; END;
CREATE TRIGGER "count_insert_servers" AFTER INSERT ON "servers"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'servers'; END;
CREATE TRIGGER "count_update_servers" AFTER UPDATE ON "servers"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'servers'; END;
CREATE TRIGGER "count_delete_servers" AFTER DELETE ON "servers"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'servers'; END;
CREATE TRIGGER "count_insert_link_states" AFTER INSERT ON "link_states"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'link_states'; END;
CREATE TRIGGER "count_update_link_states" AFTER UPDATE ON "link_states"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'link_states'; END;
CREATE TRIGGER "count_delete_link_states" AFTER DELETE ON "link_states"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'link_states'; END;
CREATE TRIGGER "count_insert_revoked_sessions" AFTER INSERT ON "revoked_sessions"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'revoked_sessions'; END;
CREATE TRIGGER "count_update_revoked_sessions" AFTER UPDATE ON "revoked_sessions"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'revoked_sessions'; END;
CREATE TRIGGER "count_delete_revoked_sessions" AFTER DELETE ON "revoked_sessions"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'revoked_sessions'; END;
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
CREATE TRIGGER "count_insert_image_builds" AFTER INSERT ON "image_builds"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'image_builds'; END;
CREATE TRIGGER "count_update_image_builds" AFTER UPDATE ON "image_builds"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'image_builds'; END;
CREATE TRIGGER "count_delete_image_builds" AFTER DELETE ON "image_builds"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'image_builds'; END;
CREATE TRIGGER "count_insert_problem_records" AFTER INSERT ON "problem_records"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'problem_records'; END;
CREATE TRIGGER "count_update_problem_records" AFTER UPDATE ON "problem_records"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'problem_records'; END;
CREATE TRIGGER "count_delete_problem_records" AFTER DELETE ON "problem_records"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'problem_records'; END;
CREATE INDEX changed_rows_position_idx ON changed_rows (position);
CREATE TRIGGER "noted_templates_template_insert" AFTER INSERT ON "templates" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Template', NEW."id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_templates_template_update" AFTER UPDATE ON "templates" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."proxmox_vmid" IS DISTINCT FROM NEW."proxmox_vmid" OR OLD."cluster_ip" IS DISTINCT FROM NEW."cluster_ip" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."node" IS DISTINCT FROM NEW."node" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."state" IS DISTINCT FROM NEW."state" OR OLD."is_replica" IS DISTINCT FROM NEW."is_replica" OR OLD."source_vmid" IS DISTINCT FROM NEW."source_vmid" OR OLD."source_node" IS DISTINCT FROM NEW."source_node" OR OLD."is_class_template" IS DISTINCT FROM NEW."is_class_template" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."original_template_id" IS DISTINCT FROM NEW."original_template_id" OR OLD."created_by" IS DISTINCT FROM NEW."created_by" OR OLD."generation" IS DISTINCT FROM NEW."generation" OR OLD."source_generation" IS DISTINCT FROM NEW."source_generation" OR OLD."config_digest" IS DISTINCT FROM NEW."config_digest" OR OLD."disk_bytes" IS DISTINCT FROM NEW."disk_bytes" OR OLD."storage_names" IS DISTINCT FROM NEW."storage_names" OR OLD."on_shared_storage" IS DISTINCT FROM NEW."on_shared_storage" OR OLD."linked_clones" IS DISTINCT FROM NEW."linked_clones" OR OLD."cores" IS DISTINCT FROM NEW."cores" OR OLD."memory_bytes" IS DISTINCT FROM NEW."memory_bytes" OR OLD."os_type" IS DISTINCT FROM NEW."os_type" OR OLD."tags" IS DISTINCT FROM NEW."tags" OR OLD."pool" IS DISTINCT FROM NEW."pool" OR OLD."imported" IS DISTINCT FROM NEW."imported" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."missing_since" IS DISTINCT FROM NEW."missing_since" OR OLD."copied_at" IS DISTINCT FROM NEW."copied_at" OR OLD."reopened_at" IS DISTINCT FROM NEW."reopened_at" OR OLD."built_at" IS DISTINCT FROM NEW."built_at" OR OLD."version_id" IS DISTINCT FROM NEW."version_id" OR OLD."source_cluster_id" IS DISTINCT FROM NEW."source_cluster_id" OR OLD."build_id" IS DISTINCT FROM NEW."build_id" OR OLD."integrity" IS DISTINCT FROM NEW."integrity" OR OLD."integrity_detail" IS DISTINCT FROM NEW."integrity_detail" OR OLD."machine_id" IS DISTINCT FROM NEW."machine_id" OR OLD."settings_baseline" IS DISTINCT FROM NEW."settings_baseline" OR OLD."origin_settings" IS DISTINCT FROM NEW."origin_settings" OR OLD."visible_digest" IS DISTINCT FROM NEW."visible_digest" OR OLD."password_changed_at" IS DISTINCT FROM NEW."password_changed_at" OR OLD."disk_created_at" IS DISTINCT FROM NEW."disk_created_at" OR OLD."assigned_name" IS DISTINCT FROM NEW."assigned_name" BEGIN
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
CREATE TRIGGER "noted_replication_runs_replicationrun_update" AFTER UPDATE ON "replication_runs" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."trigger" IS DISTINCT FROM NEW."trigger" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."outcome" IS DISTINCT FROM NEW."outcome" OR OLD."request" IS DISTINCT FROM NEW."request" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."idempotency_key" IS DISTINCT FROM NEW."idempotency_key" OR OLD."steps_total" IS DISTINCT FROM NEW."steps_total" OR OLD."steps_done" IS DISTINCT FROM NEW."steps_done" OR OLD."steps_failed" IS DISTINCT FROM NEW."steps_failed" OR OLD."bytes_total" IS DISTINCT FROM NEW."bytes_total" OR OLD."bytes_done" IS DISTINCT FROM NEW."bytes_done" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."cancel_requested_at" IS DISTINCT FROM NEW."cancel_requested_at" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."started_at" IS DISTINCT FROM NEW."started_at" OR OLD."finished_at" IS DISTINCT FROM NEW."finished_at" OR OLD."bytes_per_second" IS DISTINCT FROM NEW."bytes_per_second" OR OLD."progress_at" IS DISTINCT FROM NEW."progress_at" OR OLD."overlap_bytes" IS DISTINCT FROM NEW."overlap_bytes" OR OLD."family" IS DISTINCT FROM NEW."family" BEGIN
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
CREATE TRIGGER "noted_replication_steps_replicationstep_update" AFTER UPDATE ON "replication_steps" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."run_id" IS DISTINCT FROM NEW."run_id" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."guest_kind" IS DISTINCT FROM NEW."guest_kind" OR OLD."phase" IS DISTINCT FROM NEW."phase" OR OLD."source_vmid" IS DISTINCT FROM NEW."source_vmid" OR OLD."source_node" IS DISTINCT FROM NEW."source_node" OR OLD."source_generation" IS DISTINCT FROM NEW."source_generation" OR OLD."copy_vmid" IS DISTINCT FROM NEW."copy_vmid" OR OLD."copy_node" IS DISTINCT FROM NEW."copy_node" OR OLD."target_node" IS DISTINCT FROM NEW."target_node" OR OLD."target_storage" IS DISTINCT FROM NEW."target_storage" OR OLD."way" IS DISTINCT FROM NEW."way" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."vmid" IS DISTINCT FROM NEW."vmid" OR OLD."token" IS DISTINCT FROM NEW."token" OR OLD."upid" IS DISTINCT FROM NEW."upid" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."replaces_vmid" IS DISTINCT FROM NEW."replaces_vmid" OR OLD."parameters" IS DISTINCT FROM NEW."parameters" OR OLD."attempts" IS DISTINCT FROM NEW."attempts" OR OLD."not_before" IS DISTINCT FROM NEW."not_before" OR OLD."bytes_total" IS DISTINCT FROM NEW."bytes_total" OR OLD."bytes_done" IS DISTINCT FROM NEW."bytes_done" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."started_at" IS DISTINCT FROM NEW."started_at" OR OLD."finished_at" IS DISTINCT FROM NEW."finished_at" OR OLD."basis" IS DISTINCT FROM NEW."basis" OR OLD."refused_at" IS DISTINCT FROM NEW."refused_at" OR OLD."bytes_per_second" IS DISTINCT FROM NEW."bytes_per_second" OR OLD."progress_at" IS DISTINCT FROM NEW."progress_at" OR OLD."error_detail" IS DISTINCT FROM NEW."error_detail" OR OLD."remote_cluster_id" IS DISTINCT FROM NEW."remote_cluster_id" OR OLD."remote_node" IS DISTINCT FROM NEW."remote_node" OR OLD."remote_upid" IS DISTINCT FROM NEW."remote_upid" OR OLD."remote_vmid" IS DISTINCT FROM NEW."remote_vmid" BEGIN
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
CREATE TRIGGER "noted_clusters_cluster_update" AFTER UPDATE ON "clusters" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."host" IS DISTINCT FROM NEW."host" OR OLD."port" IS DISTINCT FROM NEW."port" OR OLD."configured" IS DISTINCT FROM NEW."configured" OR OLD."pve_name" IS DISTINCT FROM NEW."pve_name" OR OLD."version" IS DISTINCT FROM NEW."version" OR OLD."quorate" IS DISTINCT FROM NEW."quorate" OR OLD."paused" IS DISTINCT FROM NEW."paused" OR OLD."last_scan_started_at" IS DISTINCT FROM NEW."last_scan_started_at" OR OLD."last_scan_at" IS DISTINCT FROM NEW."last_scan_at" OR OLD."last_error_at" IS DISTINCT FROM NEW."last_error_at" OR OLD."last_error_code" IS DISTINCT FROM NEW."last_error_code" OR OLD."last_error_message" IS DISTINCT FROM NEW."last_error_message" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."paused_at" IS DISTINCT FROM NEW."paused_at" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."status_since" IS DISTINCT FROM NEW."status_since" OR OLD."measures" IS DISTINCT FROM NEW."measures" OR OLD."certificate_expires_at" IS DISTINCT FROM NEW."certificate_expires_at" OR OLD."paused_by" IS DISTINCT FROM NEW."paused_by" OR OLD."identity" IS DISTINCT FROM NEW."identity" OR OLD."trust" IS DISTINCT FROM NEW."trust" OR OLD."plan_findings" IS DISTINCT FROM NEW."plan_findings" OR OLD."first_use" IS DISTINCT FROM NEW."first_use" OR OLD."last_vmids" IS DISTINCT FROM NEW."last_vmids" BEGIN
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
CREATE TRIGGER "noted_families_family_update" AFTER UPDATE ON "families" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."spec" IS DISTINCT FROM NEW."spec" OR OLD."from_file" IS DISTINCT FROM NEW."from_file" OR OLD."place" IS DISTINCT FROM NEW."place" OR OLD."remarks" IS DISTINCT FROM NEW."remarks" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."dormant" IS DISTINCT FROM NEW."dormant" BEGIN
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
CREATE TRIGGER "noted_family_versions_family_update" AFTER UPDATE ON "family_versions" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."family_id" IS DISTINCT FROM NEW."family_id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."appeared_at" IS DISTINCT FROM NEW."appeared_at" OR OLD."ready_since" IS DISTINCT FROM NEW."ready_since" OR OLD."retired_at" IS DISTINCT FROM NEW."retired_at" OR OLD."revoked_from" IS DISTINCT FROM NEW."revoked_from" OR OLD."revoked_reason" IS DISTINCT FROM NEW."revoked_reason" OR OLD."revoked_by" IS DISTINCT FROM NEW."revoked_by" OR OLD."builds" IS DISTINCT FROM NEW."builds" OR OLD."revokes_later" IS DISTINCT FROM NEW."revokes_later" OR OLD."unrevoked_at" IS DISTINCT FROM NEW."unrevoked_at" OR OLD."kept_by_rules" IS DISTINCT FROM NEW."kept_by_rules" OR OLD."revoked_by_admin" IS DISTINCT FROM NEW."revoked_by_admin" BEGIN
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
CREATE TRIGGER "noted_clusters_placements_insert" AFTER INSERT ON "clusters" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Placements', NEW."id", NEW."id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_clusters_placements_update" AFTER UPDATE ON "clusters" WHEN OLD."status" IS DISTINCT FROM NEW."status" BEGIN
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
CREATE TRIGGER "noted_nodes_placements_update" AFTER UPDATE ON "nodes" WHEN OLD."state" IS DISTINCT FROM NEW."state" BEGIN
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
CREATE TRIGGER "noted_plan_verdicts_placements_insert" AFTER INSERT ON "plan_verdicts" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Placements', NEW."cluster_id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_plan_verdicts_placements_update" AFTER UPDATE ON "plan_verdicts" WHEN OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."source_vmid" IS DISTINCT FROM NEW."source_vmid" OR OLD."node" IS DISTINCT FROM NEW."node" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."reason_code" IS DISTINCT FROM NEW."reason_code" OR OLD."reason" IS DISTINCT FROM NEW."reason" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Placements', NEW."cluster_id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_plan_verdicts_placements_delete" AFTER DELETE ON "plan_verdicts" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Placements', OLD."cluster_id", OLD."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
COMMIT;
