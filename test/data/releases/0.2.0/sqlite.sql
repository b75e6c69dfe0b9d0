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
, "paused_at" DATETIME, "status" TEXT NOT NULL DEFAULT 'NEVER_SCANNED', "status_since" DATETIME, "measures" JSONB NOT NULL DEFAULT '{}', "certificate_expires_at" DATETIME, "paused_by" TEXT, "identity" TEXT, "trust" TEXT, "plan_findings" TEXT NOT NULL DEFAULT '[]', "first_use" TEXT);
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
    "missing_since" DATETIME, "copied_at" DATETIME, "reopened_at" DATETIME, "built_at" DATETIME, "version_id" INTEGER REFERENCES "family_versions" ("id") ON DELETE SET NULL ON UPDATE CASCADE, "source_cluster_id" TEXT REFERENCES "clusters" ("id") ON DELETE SET NULL ON UPDATE CASCADE, "build_id" TEXT, "integrity" TEXT NOT NULL DEFAULT 'VERIFIED', "integrity_detail" TEXT, "machine_id" TEXT, "settings_baseline" TEXT, "origin_settings" TEXT, "visible_digest" TEXT, "password_changed_at" DATETIME, "disk_created_at" DATETIME,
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
, "channel" TEXT, "family" TEXT, "version" TEXT);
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
CREATE TABLE write_counts (name TEXT PRIMARY KEY, number INTEGER NOT NULL) WITHOUT ROWID;
CREATE TABLE changed_rows (
    kind TEXT NOT NULL, row_key TEXT NOT NULL, cluster_id TEXT, position INTEGER NOT NULL, PRIMARY KEY (kind, row_key)
  ) WITHOUT ROWID;
INSERT INTO _prisma_migrations VALUES('50a5b149-65e4-4e14-b9cd-2afc5fda7fab','1520e4005afa078a511959e779b6adb78a43f19c4d6ce3d61cec7e22418f4814','2027-01-08 15:51:02','20261123004328_initial',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('ebcf9319-57a4-4f01-9066-db3cba90fca7','67d77da72b817ebce257d9cca9470147bad20ffada704870bb35d8b09adacab0','2027-01-08 15:51:02','20261123014934_webhooks',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('3576e5c9-c340-43b6-be3b-2cec09008733','66150dce7a612353b88a16bd95135c8ce11e0c748bfe7b2cdac4611e618108d4','2027-01-08 15:51:02','20261127224637_refusals',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('7457ad33-1314-485a-a92a-92b9d34c369a','0e26605594a6e5088fba9bee18adde488ce24ade35b76a3e6b27b7a835a9e62e','2027-01-08 15:51:02','20261127225128_true_progress',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('412235ed-8d93-4a86-a47a-78e081d553ce','4ea9fda003a29d3934b235b05651c4cc402613b9d6f6098cf48c3dbd4bc3b996','2027-01-08 15:51:02','20261127232815_loose_guests',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('4bb64570-8545-4c81-9a46-f95245689da1','161069070db83eac907863d389915ee57e242d0657012aea8f33f25a30a39bdb','2027-01-08 15:51:02','20261128010619_indexes_without_statistics',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('2b9ea7cd-a166-46a4-98dd-b3b79c674c15','ade36a2e9922abefc899709a4c9be12e7611877776aec24ab4db238e47b3f2ab','2027-01-08 15:51:02','20261128053136_cluster_status',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('43a63321-c190-4488-973c-bae976bfd694','1501020f6aea92e7fe8931002d676eed981969286741199ef4b81aa7fc766204','2027-01-08 15:51:02','20261128054923_hub_events',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('e286a4cf-9075-40a9-b7dd-892a8e2ca3e6','9a888136ecc0015a55562e07c442c510a8e27eac3b3a328a579aa0b41999bd48','2027-01-08 15:51:02','20261128060131_api_tokens',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('449f0874-c30c-4d3b-9171-a63583eef28e','65ab44533df8ce130ff9f5b90fe6a48bce9424ad5c02a6c7ed8fa3b84b8f9803','2027-01-08 15:51:02','20261128060946_audit_events',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('6372c10e-c51e-46ca-a1e2-9b141de4a543','e6709ee0a6686d13740b2fa7f9f36156d09240744f535288bf278992f56b2715','2027-01-08 15:51:02','20261218163716_plan_verdicts',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('09b835c4-0c64-4cc5-982c-15ec7f1ec1c6','29f82bd9e83789085e927f97291cfca9073112383c1254488968bea1f72778be','2027-01-08 15:51:02','20261218173603_replicas_by_node',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('0c3fb99a-42d9-4e7e-9103-7345ac8537bd','439ed6aa12dccd7085844b1f4ac7b7f2b56838c92f773a77afb74bb5112d9e81','2027-01-08 15:51:02','20261218173616_families',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('fc379648-a3f0-4873-a282-37f37ac3c6d0','b5e8489f63a441ced142cb57ff14791d8fe20abd3fb5f6dba46ec7ffddb61a3b','2027-01-08 15:51:02','20261221040054_originals_and_clones',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('90631523-07c8-4f0e-aaa2-a85199fd5113','9174b5424567d874185b5b4a5bce5aa026bd45c1d162e5baf4de5e8119f87f67','2027-01-08 15:51:02','20261221040106_given_tags',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('4bd63b3b-1ffc-4bd5-8463-d8b961d21543','f1057a4af784ce297c5e56b2967d973eab4b78858a4c95be70ef97f5c5b5d742','2027-01-08 15:51:02','20261221040239_links',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('f93fcecc-f480-4293-bfae-63afbe82f0e5','d9f7568904b8e1f1f66b51b01ed8f0a57c695318e8e22b4926e79d7f8a6e43ee','2027-01-08 15:51:02','20261221041811_measures',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('b88fb242-8545-4a6f-945d-f6a925061d5d','4108b170c9cf5371e1b590d1cb5501d101ad682a3f40500afd95fe2a8abcab2f','2027-01-08 15:51:02','20261221042653_servers',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('09bfe8d3-38d0-4cc4-9db8-a76498ef4bb2','a0e3cf0d7985a481c30564b44b5860d6b5e44b1c5f1c750041188ed5221f48bc','2027-01-08 15:51:02','20261221071602_link_states',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('acc46b82-cfc1-4a1a-81de-9a6b707c2bd4','4908052b263c28e2244b7c92d25aa826142badf43ee315f116fada600b720c11','2027-01-08 15:51:02','20261221134817_cluster_facts',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('8e8f31be-be6e-4f80-ac53-3a3c69e653b4','afcf7aa3658ea28ceda908e98ef7f8e2f9acbd56f2646cdf93ba934ceaff6512','2027-01-08 15:51:02','20261223161121_cluster_identity',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('f0d3ef5f-f635-465c-8a47-5e8d0bb2263f','4b03e92f2738b07d717b3cb06e448974c688fbd712dbaa5e1313097e9f3a0fd6','2027-01-08 15:51:02','20261223161358_named_by_servers',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('c830ffac-88d8-4438-b931-c192ba21caa0','261992a7fb9655e98cef1ba38010df5d5403e6f7f69270a75844b77799048eaa','2027-01-08 15:51:02','20261223162000_texts_by_code_point',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('0e2d30ba-4ef5-490f-b21f-a1f966b60ebe','c2c24073619cd0358e16d6f251b7e9005f621b45c42cd388fd77b3550f1e27f6','2027-01-08 15:51:02','20261223165136_templates_by_cluster',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('13dce26c-6a37-4dd5-92fb-d3427369e0a9','951cb67cea8043f9ec62f6ed39dbdcdc766557c233193b1f8715df921af34761','2027-01-08 15:51:02','20261225023421_revoked_sessions',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('e813c7bb-9770-4159-961c-0c515af12db2','bfb05d9fba1bf76440fde0475456a21190261472ed6dff69ec3952d137f15ba9','2027-01-08 15:51:02','20261225033000_public_names',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('bfe8823e-e137-4cea-9e78-641c71ddad55','48eea63cd83aa906e880c75bbd70033b2d5bfff4e1486e5af50eb59c74484838','2027-01-08 15:51:02','20261225092000_integrity',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('074b449d-2c8a-411a-91ab-1cb978e5064a','03f8daeddc82276795ba0d6046c2abd9886f16d90145b2036d8eefe85140cbdf','2027-01-08 15:51:02','20261225093011_trust_rule',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('330a0905-88c8-46e0-951b-cad4720100b9','92714078690e9cea132ef1fc6164de95256e80740bb94d41696aa2ce6b8f3465','2027-01-08 15:51:02','20261225093033_build_identity',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('e76f2c60-44d6-460c-9d19-75eb59b9e1ed','b5e7477366b24b653bdaeeecf79ab38b3cbba6fb85d4d5724b5e710f96712e7a','2027-01-08 15:51:02','20261225093117_scheduled_revocations',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('90370f89-701b-4dc8-a697-8afdd724daa3','3a7dd11e1de124181f93e190947917531b798182d2551313569772d38bd5ffc5','2027-01-08 15:51:02','20261225093140_releases',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('8a6b749b-c802-4371-9031-93b23dec642e','944321ad02639b39e20b026272ed9be3f4f33ff0d65488825b5ca7cb766480d6','2027-01-08 15:51:02','20261225093224_removal_gate',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('42a239b9-04c5-40ae-bac8-a4781be1bb28','15c573478758718482b740c91e24bc69c6dc73f93d35138ce87cedae745ca744','2027-01-08 15:51:02','20261225093430_plan_findings',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('63e39602-b0bf-4d34-8131-7b5bc3c42c07','dead3740db4eb151f00dcd1a92581bee4516ad6be13cdbd4cb2862b741716256','2027-01-08 15:51:02','20261225093500_first_use',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('aff5845a-13d4-480e-a767-b69c0aa1eb0b','cda1668df4a6c0979c7d084f2f2148954a95113ffa3ea1d2dc71b2f611beb42a','2027-01-08 15:51:02','20261225093500_settings_drift',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('21463fea-6b77-428a-b788-4f8fdfcfea13','032ffe132da47db0d691cda5e6821b189d1daf41954703abe97db538442dd19b','2027-01-08 15:51:02','20261225094448_disk_creation_time',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('99f8d3e7-0b64-4d27-afb0-5472d87e8385','65c76bd8f1556a1958618e0eb1301ccbf30aacc425798f44ce0e98f7a8217ab4','2027-01-08 15:51:02','20261225101132_run_overlap',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('1b2de090-ae8d-44e3-b38f-f4e654680556','daf9d766a110dd29f86280959dd817dabbc841560a38699da098a0c75cba4664','2027-01-08 15:51:02','20261225102040_class_roster',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('499d5b45-e0bc-4755-89e6-09c7d8d23fe7','b6cea910fbf7eb70df0075aecd0eb8cceea5742e3e5ad02f4f7043f157526dc4','2027-01-08 15:51:02','20261225102126_webhook_format',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('b4204bec-003c-48c8-8239-0ae26af2a2af','b73365b7dc4de93d3ef4052d9998bba0b17ce43a84b3db7844d0715931fc81bc','2027-01-08 15:51:02','20261225102218_audit_target',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('9c80a33c-340c-445c-b1f2-56e0f3e2211e','aa6ac169ed6b1b10ead7f40abf8e8715f17ed8f381fcc74f78768cbf8b9b5b47','2027-01-08 15:51:02','20261225102454_student_identity',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('50ce6255-3721-43cf-a443-44f2eeb91d75','e11a25ff2f78a931ac98b0fde43efb501de9a1afc651d552cc7251f0dfbc63d4','2027-01-08 15:51:02','20261225124758_channel_move_builds',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO _prisma_migrations VALUES('bf389749-e743-400c-a2d5-06fff7d5c857','3f32ecfb1d2bb994d998c1f039bf2127956ff47c268b4ec69053b86f631d47cc','2027-01-08 15:51:02','20261225190127_image_builds',NULL,NULL,'2027-01-08 15:51:02',1);
INSERT INTO classes VALUES(1,'Linux Basics','Grace Miller',NULL,NULL,NULL,0,'alpha',9000,NULL,NULL,'alpha1,alpha2',10000,10099,'<class>-<student>','','{"students":6,"teacherMachine":true,"start":true,"allowFullClones":false}','READY',1,0,'2027-01-08T15:51:56.613+00:00','2027-01-08T15:52:03.854+00:00','c8ed499a4bd21c95','debian-12',NULL,NULL);
INSERT INTO classes VALUES(2,'Rust',NULL,NULL,NULL,NULL,0,'alpha',9000,NULL,NULL,'',10100,10199,'<class>-<student>','','{"students":2,"teacherMachine":true,"start":false,"allowFullClones":false}','READY',1,0,'2027-01-08T15:52:06.407+00:00','2027-01-08T15:52:10.949+00:00','c8ed499a4bd21c95','debian-12',NULL,NULL);
INSERT INTO class_machines VALUES(1,1,'alpha','STUDENT','PRESENT',1,10003,'alpha1','Linux-Basics-Amara-Okafor','Amara Okafor',10000,1,1,NULL,NULL,'2027-01-08T15:51:56.636+00:00',NULL,'2027-01-08T15:52:01.653+00:00',NULL,10003,NULL);
INSERT INTO class_machines VALUES(2,1,'alpha','STUDENT','PRESENT',2,10004,'alpha2','Linux-Basics-Ben-Fischer','Ben Fischer',10001,1,1,NULL,NULL,'2027-01-08T15:51:56.636+00:00',NULL,'2027-01-08T15:52:02.878+00:00',NULL,10004,NULL);
INSERT INTO class_machines VALUES(3,1,'alpha','STUDENT','PRESENT',3,10005,'alpha1','Linux-Basics-Chen-Wei','Chen Wei',10000,1,1,NULL,NULL,'2027-01-08T15:51:56.636+00:00',NULL,'2027-01-08T15:52:01.590+00:00',NULL,10005,NULL);
INSERT INTO class_machines VALUES(4,1,'alpha','STUDENT','PRESENT',4,10006,'alpha2','Linux-Basics-Daniela-Ruiz','Daniela Ruiz',10001,1,1,NULL,NULL,'2027-01-08T15:51:56.636+00:00',NULL,'2027-01-08T15:52:02.840+00:00',NULL,10006,NULL);
INSERT INTO class_machines VALUES(5,1,'alpha','STUDENT','PRESENT',5,10007,'alpha1','Linux-Basics-Emil-Novak','Emil Novak',10000,1,1,NULL,NULL,'2027-01-08T15:51:56.636+00:00',NULL,'2027-01-08T15:52:02.391+00:00',NULL,10007,NULL);
INSERT INTO class_machines VALUES(6,1,'alpha','STUDENT','PRESENT',6,10008,'alpha2','Linux-Basics-Farah-Haddad','Farah Haddad',10001,1,1,NULL,NULL,'2027-01-08T15:51:56.636+00:00',NULL,'2027-01-08T15:52:02.908+00:00',NULL,10008,NULL);
INSERT INTO class_machines VALUES(7,1,'alpha','TEACHER','PRESENT',NULL,10002,'alpha1','Linux-Basics-teacher',NULL,NULL,1,1,NULL,NULL,'2027-01-08T15:51:57.427+00:00',NULL,'2027-01-08T15:52:03.652+00:00',NULL,NULL,NULL);
INSERT INTO class_machines VALUES(8,2,'alpha','STUDENT','PRESENT',1,10103,'alpha1','Rust-Ada','Ada',10100,1,1,NULL,NULL,'2027-01-08T15:52:06.410+00:00',NULL,'2027-01-08T15:52:10.894+00:00',NULL,10103,NULL);
INSERT INTO class_machines VALUES(9,2,'alpha','STUDENT','PRESENT',2,10104,'alpha2','Rust-Ben','Ben',10101,1,1,NULL,NULL,'2027-01-08T15:52:06.410+00:00',NULL,'2027-01-08T15:52:10.930+00:00',NULL,10104,NULL);
INSERT INTO class_machines VALUES(10,2,'alpha','TEACHER','PRESENT',NULL,10102,'alpha1','Rust-teacher',NULL,NULL,1,1,NULL,NULL,'2027-01-08T15:52:07.284+00:00',NULL,'2027-01-08T15:52:10.857+00:00',NULL,NULL,NULL);
INSERT INTO clusters VALUES('alpha','alpha','127.0.0.1',34909,1,'alpha','8.4.21',1,0,'2027-01-08T15:52:15.225+00:00','2027-01-08T15:52:15.523+00:00',NULL,NULL,NULL,'2027-01-08T15:51:03.680+00:00','2027-01-08T15:52:15.526+00:00',NULL,'ONLINE','2027-01-08T15:51:09.147+00:00','{"alpha1":{"seenAt":"2027-01-08T15:52:15.225Z","used":5726623061},"alpha2":{"seenAt":"2027-01-08T15:52:15.225Z","used":5726623061},"alpha3":{"seenAt":"2027-01-08T15:52:15.225Z","used":5726623061},"alpha1/local":{"seenAt":"2027-01-08T15:52:15.225Z","total":107374182400,"available":94489280512},"alpha1/local-lvm":{"seenAt":"2027-01-08T15:52:15.225Z","total":858993459200,"available":852995604480},"alpha1/staging":{"seenAt":"2027-01-08T15:52:15.225Z","total":107374182400,"available":107374182400},"alpha1/tank":{"seenAt":"2027-01-08T15:52:15.225Z","total":4398046511104,"available":3269812289536},"alpha2/local":{"seenAt":"2027-01-08T15:52:15.225Z","total":107374182400,"available":94489280512},"alpha2/local-lvm":{"seenAt":"2027-01-08T15:52:15.225Z","total":858993459200,"available":855143088128},"alpha2/staging":{"seenAt":"2027-01-08T15:52:15.225Z","total":107374182400,"available":107374182400},"alpha2/tank":{"seenAt":"2027-01-08T15:52:15.225Z","total":4398046511104,"available":3269812289536},"alpha3/local":{"seenAt":"2027-01-08T15:52:15.225Z","total":107374182400,"available":94489280512},"alpha3/local-lvm":{"seenAt":"2027-01-08T15:52:15.225Z","total":858993459200,"available":857290571776},"alpha3/staging":{"seenAt":"2027-01-08T15:52:15.225Z","total":107374182400,"available":107374182400},"alpha3/tank":{"seenAt":"2027-01-08T15:52:15.225Z","total":4398046511104,"available":3269812289536}}','2029-01-07T15:51:02.000+00:00',NULL,'C8:78:84:8C:6B:5E:68:46:20:A2:02:7E:FD:AA:2F:38:B4:0D:52:03:C7:1E:94:99:92:00:03:D8:64:FE:B0:6B 10.10.0.11',NULL,'[]','{}');
INSERT INTO clusters VALUES('beta','beta','127.0.0.2',40069,1,'beta','9.2.11',1,0,'2027-01-08T15:52:15.223+00:00','2027-01-08T15:52:15.339+00:00',NULL,NULL,NULL,'2027-01-08T15:51:03.680+00:00','2027-01-08T15:52:15.341+00:00',NULL,'DEGRADED','2027-01-08T15:51:07.916+00:00','{"beta1":{"seenAt":"2027-01-08T15:52:15.223Z","used":11453246122},"beta2":{"seenAt":"2027-01-08T15:52:15.223Z","used":11453246122},"beta1/ceph":{"seenAt":"2027-01-08T15:52:15.223Z","total":21990232555520,"available":17567607422976},"beta1/local":{"seenAt":"2027-01-08T15:52:15.223Z","total":214748364800,"available":191700664320},"beta2/ceph":{"seenAt":"2027-01-08T15:52:15.223Z","total":21990232555520,"available":17567607422976},"beta2/local":{"seenAt":"2027-01-08T15:52:15.223Z","total":214748364800,"available":191700664320},"beta3/ceph":{"seenAt":"2027-01-08T15:52:15.223Z"},"beta3/local":{"seenAt":"2027-01-08T15:52:15.223Z"}}','2029-01-07T15:51:02.000+00:00',NULL,'E7:39:8A:D3:BA:0A:37:D2:AD:E9:E4:1C:AF:FD:D5:98:56:AC:07:E0:31:0F:52:E3:C8:40:00:4E:3D:25:F0:01 10.20.0.11',NULL,'[]','{}');
INSERT INTO nodes VALUES(1,'beta','beta1','ONLINE','9.2.11',32,137438953472,4,NULL,NULL);
INSERT INTO nodes VALUES(2,'beta','beta2','ONLINE','9.2.11',32,137438953472,5,NULL,NULL);
INSERT INTO nodes VALUES(3,'beta','beta3','OFFLINE',NULL,NULL,NULL,0,'NODE_OFFLINE','Node beta3 is offline');
INSERT INTO nodes VALUES(4,'alpha','alpha1','ONLINE','8.4.21',16,68719476736,16,NULL,NULL);
INSERT INTO nodes VALUES(5,'alpha','alpha2','ONLINE','8.4.21',16,68719476736,12,NULL,NULL);
INSERT INTO nodes VALUES(6,'alpha','alpha3','ONLINE','8.4.21',16,68719476736,6,NULL,NULL);
INSERT INTO storages VALUES(1,'beta','beta1','ceph','rbd',1,'images,rootdir',1,1);
INSERT INTO storages VALUES(2,'beta','beta1','local','dir',0,'backup,images,iso,vztmpl',1,1);
INSERT INTO storages VALUES(3,'beta','beta2','ceph','rbd',1,'images,rootdir',1,1);
INSERT INTO storages VALUES(4,'beta','beta2','local','dir',0,'backup,images,iso,vztmpl',1,1);
INSERT INTO storages VALUES(5,'beta','beta3','ceph','rbd',1,'images,rootdir',0,1);
INSERT INTO storages VALUES(6,'beta','beta3','local','dir',0,'backup,images,iso,vztmpl',0,1);
INSERT INTO storages VALUES(7,'alpha','alpha1','local','dir',0,'backup,iso,vztmpl',1,1);
INSERT INTO storages VALUES(8,'alpha','alpha1','local-lvm','lvmthin',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(9,'alpha','alpha1','staging','dir',0,'import,iso',1,1);
INSERT INTO storages VALUES(10,'alpha','alpha1','tank','nfs',1,'images,iso',1,1);
INSERT INTO storages VALUES(11,'alpha','alpha2','local','dir',0,'backup,iso,vztmpl',1,1);
INSERT INTO storages VALUES(12,'alpha','alpha2','local-lvm','lvmthin',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(13,'alpha','alpha2','staging','dir',0,'import,iso',1,1);
INSERT INTO storages VALUES(14,'alpha','alpha2','tank','nfs',1,'images,iso',1,1);
INSERT INTO storages VALUES(15,'alpha','alpha3','local','dir',0,'backup,iso,vztmpl',1,1);
INSERT INTO storages VALUES(16,'alpha','alpha3','local-lvm','lvmthin',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(17,'alpha','alpha3','staging','dir',0,'import,iso',1,1);
INSERT INTO storages VALUES(18,'alpha','alpha3','tank','nfs',1,'images,iso',1,1);
INSERT INTO replication_runs VALUES(1,'REPLICATION','alpha','BOOT','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,11,11,0,57982058496,57982058496,NULL,NULL,NULL,'2027-01-08T15:51:06.392+00:00','2027-01-08T15:51:09.459+00:00','2027-01-08T15:51:34.830+00:00','2027-01-08T15:51:34.831+00:00',NULL,'2027-01-08T15:51:33.276+00:00',0,NULL);
INSERT INTO replication_runs VALUES(2,'REPLICATION','beta','BOOT','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,2,2,0,53687091200,53687091200,NULL,NULL,NULL,'2027-01-08T15:51:06.444+00:00','2027-01-08T15:51:08.447+00:00','2027-01-08T15:51:21.548+00:00','2027-01-08T15:51:21.571+00:00',NULL,'2027-01-08T15:51:20.223+00:00',0,NULL);
INSERT INTO replication_runs VALUES(3,'BUILD','alpha','TIMER','FINISHED','SUCCEEDED','{"sourceHash":"3dcd6e235a5137de","force":false,"retry":false}',NULL,NULL,1,1,0,0,0,NULL,NULL,NULL,'2027-01-08T15:51:09.432+00:00','2027-01-08T15:51:34.983+00:00','2027-01-08T15:51:43.479+00:00','2027-01-08T15:51:43.480+00:00',NULL,NULL,0,'cloud-debian');
INSERT INTO replication_runs VALUES(4,'REPLICATION','beta','TIMER','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,1,1,0,2147483648,2147483648,NULL,NULL,NULL,'2027-01-08T15:51:19.680+00:00','2027-01-08T15:51:21.772+00:00','2027-01-08T15:51:26.008+00:00','2027-01-08T15:51:26.048+00:00',NULL,'2027-01-08T15:51:23.877+00:00',0,NULL);
INSERT INTO replication_runs VALUES(5,'REPLICATION','alpha','TIMER','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,3,3,0,6442450944,6442450944,NULL,NULL,NULL,'2027-01-08T15:51:43.456+00:00','2027-01-08T15:51:43.779+00:00','2027-01-08T15:51:54.046+00:00','2027-01-08T15:51:54.047+00:00',NULL,'2027-01-08T15:51:53.449+00:00',0,NULL);
INSERT INTO replication_runs VALUES(6,'REPLICATION','beta','TIMER','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,1,1,0,2147483648,2147483648,NULL,NULL,NULL,'2027-01-08T15:51:48.964+00:00','2027-01-08T15:51:49.035+00:00','2027-01-08T15:51:52.760+00:00','2027-01-08T15:51:52.765+00:00',NULL,'2027-01-08T15:51:50.210+00:00',0,NULL);
INSERT INTO replication_runs VALUES(7,'CLASS_DEPLOY','alpha','COMMAND','FINISHED','SUCCEEDED','{"students":6,"allowFullClones":false,"token":"g8ou5tvdzug2nvg3ckfl"}',1,NULL,9,9,0,25769803776,25769803776,NULL,NULL,NULL,'2027-01-08T15:51:57.386+00:00','2027-01-08T15:51:57.482+00:00','2027-01-08T15:52:03.766+00:00','2027-01-08T15:52:03.768+00:00',NULL,'2027-01-08T15:52:02.484+00:00',0,NULL);
INSERT INTO replication_runs VALUES(8,'CLASS_DEPLOY','alpha','MUTATION','FINISHED','SUCCEEDED','{"students":2,"allowFullClones":false,"idempotencyKey":"a97d22cd922cc5eef6943a8bb1b273a7e6cd206ca201357a59557c01e3b2518d","token":"po4k9fhthfix0wlj8vjt"}',2,NULL,5,5,0,25769803776,25769803776,NULL,NULL,NULL,'2027-01-08T15:52:07.245+00:00','2027-01-08T15:52:07.434+00:00','2027-01-08T15:52:10.941+00:00','2027-01-08T15:52:10.942+00:00',NULL,'2027-01-08T15:52:10.378+00:00',0,NULL);
INSERT INTO replication_runs VALUES(9,'REPLICATION','alpha','MUTATION','FINISHED','SUCCEEDED','{"asked":true,"retry":false}',NULL,NULL,0,0,0,0,0,NULL,NULL,NULL,'2027-01-08T15:52:15.184+00:00','2027-01-08T15:52:15.215+00:00','2027-01-08T15:52:15.850+00:00','2027-01-08T15:52:15.851+00:00',NULL,NULL,0,NULL);
INSERT INTO replication_runs VALUES(10,'REPLICATION','beta','MUTATION','FINISHED','SUCCEEDED','{"asked":true,"retry":false}',NULL,NULL,0,0,0,0,0,NULL,NULL,NULL,'2027-01-08T15:52:15.187+00:00','2027-01-08T15:52:15.210+00:00','2027-01-08T15:52:15.402+00:00','2027-01-08T15:52:15.404+00:00',NULL,NULL,0,NULL);
INSERT INTO replication_steps VALUES(1,2,'beta','REPLICA','QEMU','DONE',8001,'beta2','8a7084ee908418d2',8001,'beta2','beta1',NULL,'SHARED_TARGET','windows-2022-replica',100,'iia3uezhb8dxi1tx1m1i',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":true,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["ceph"],"after":[],"sources":[{"cloneTarget":true,"method":"SHARED_TARGET","isFallback":false,"sourceStorages":[],"storages":["ceph"],"holders":[{"node":"beta2","vmid":8001}]}],"content":"a839511600d1981e"},"prepared":true,"made":"64c3b7c1116a0541 windows-2022-replica","identity":"a58e685c909bba45","avoid":[],"result":{"generation":"64c3b7c1116a0541","configDigest":"eb8995d875f928911a3958f887667d6940456a61"}}',0,NULL,42949672960,42949672960,NULL,NULL,'2027-01-08T15:51:10.279+00:00','2027-01-08T15:51:10.759+00:00','2027-01-08T15:51:17.300+00:00','2027-01-08T15:51:17.328+00:00','{"template":"98de887cc0c37f7a","policy":"f46dc598bb22b503","storages":"5d9019af3516c42c","rights":"321026684b1d02e5","method":"a0c9a0881a3809e2","room":17575006175232}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(2,2,'beta','REPLICA','QEMU','DONE',8000,'beta1','aeba0e416c7ed05e',8000,'beta1','beta2',NULL,'LOCAL_MIGRATE','rocky-9-replica',101,'oaza36sz6znztjkkkjh7',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["beta1/local","beta2/local"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["local"],"storages":["beta2/local"],"holders":[{"node":"beta1","vmid":8000}]}],"content":"0d6891e02b9e5971"},"prepared":true,"made":"9c79218173ff3363 rocky-9-replica","identity":"8bf750414079d516","avoid":[],"result":{"generation":"9c79218173ff3363","configDigest":"11c5a42eac4ecd50609b9a685d21f1797dc05464"}}',0,NULL,10737418240,10737418240,NULL,NULL,'2027-01-08T15:51:10.279+00:00','2027-01-08T15:51:11.461+00:00','2027-01-08T15:51:20.902+00:00','2027-01-08T15:51:20.905+00:00','{"template":"e646e7a5dd7ff787","policy":"f46dc598bb22b503","storages":"3e6742ac75a82df8","rights":"321026684b1d02e5","method":"11e957304042408f","room":191700664320}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(3,1,'alpha','REPLICA','QEMU','DONE',9001,'alpha2','ab085e97e6b4caa7',9001,'alpha2','alpha1',NULL,'SHARED_TARGET','ubuntu-24.04-replica',100,'xoke29rpx32z9j11mppc',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":true,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["tank"],"after":[],"sources":[{"cloneTarget":true,"method":"SHARED_TARGET","isFallback":false,"sourceStorages":[],"storages":["tank"],"holders":[{"node":"alpha2","vmid":9001},{"node":"alpha3"}]}],"content":"da9900affd8c5d5a"},"prepared":true,"made":"6016af387b1794ba ubuntu-24.04-replica","identity":"46dc6daac496e864","avoid":[],"result":{"generation":"6016af387b1794ba","configDigest":"41974477be7e1424a6defe389151dc2217da94fa"}}',0,NULL,12884901888,12884901888,NULL,NULL,'2027-01-08T15:51:11.905+00:00','2027-01-08T15:51:12.304+00:00','2027-01-08T15:51:16.195+00:00','2027-01-08T15:51:16.219+00:00','{"template":"9cc9e4a49ee4ed13","policy":"f46dc598bb22b503","storages":"a7a37f6880863426","rights":"a326e8ad68846ec9","method":"63cf61b76fcf3f52","room":3274912563200}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(4,1,'alpha','REPLICA','QEMU','DONE',9001,'alpha2','ab085e97e6b4caa7',100,'alpha1','alpha3',NULL,'SHARED_TARGET','ubuntu-24.04-replica',104,'cjtyv9qf5r912og9c1un',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":true,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["tank"],"after":[],"sources":[{"cloneTarget":true,"method":"SHARED_TARGET","isFallback":false,"sourceStorages":[],"storages":["tank"],"holders":[{"node":"alpha2","vmid":9001},{"node":"alpha1"}]}],"content":"da9900affd8c5d5a"},"prepared":true,"made":"6c8f60e68320e8df ubuntu-24.04-replica","identity":"1023be6a9db6afdc","avoid":[],"result":{"generation":"6c8f60e68320e8df","configDigest":"e01b051790bff8c4c72fcd5fa1f543d7e84edaf0"}}',0,NULL,12884901888,12884901888,NULL,NULL,'2027-01-08T15:51:11.905+00:00','2027-01-08T15:51:20.663+00:00','2027-01-08T15:51:26.416+00:00','2027-01-08T15:51:26.430+00:00','{"template":"9cc9e4a49ee4ed13","policy":"f46dc598bb22b503","storages":"cd3035f816b1a7e9","rights":"a326e8ad68846ec9","method":"734cf6d0d28984d4","room":3274912563200}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(5,1,'alpha','REPLICA','QEMU','DONE',9000,'alpha1','c8ed499a4bd21c95',9000,'alpha1','alpha2',NULL,'LOCAL_MIGRATE','debian-12-replica',101,'kq109bkerv3j1o2zj2e7',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["alpha1/local-lvm","alpha2/local-lvm"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["local-lvm"],"storages":["alpha2/local-lvm"],"holders":[{"node":"alpha1","vmid":9000},{"node":"alpha3"}]}],"content":"7660a305fc6348ae"},"prepared":true,"made":"41c09767764b1d11 debian-12-replica","identity":"ca445639ed83f84d","avoid":[],"result":{"generation":"41c09767764b1d11","configDigest":"fd4ce417ba7982405ce1c6e5d44424c3efda5131"}}',0,NULL,8589934592,8589934592,NULL,NULL,'2027-01-08T15:51:11.905+00:00','2027-01-08T15:51:12.531+00:00','2027-01-08T15:51:20.264+00:00','2027-01-08T15:51:20.267+00:00','{"template":"89026ef13620b24d","policy":"f46dc598bb22b503","storages":"d2f7176235b3bfa7","rights":"a326e8ad68846ec9","method":"08ab3747727b4866","room":857919717376}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(6,1,'alpha','REPLICA','QEMU','DONE',9000,'alpha1','c8ed499a4bd21c95',9000,'alpha1','alpha3',NULL,'LOCAL_MIGRATE','debian-12-replica',105,'uaj8cl6tr8u00uylr4ov',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["alpha1/local-lvm","alpha3/local-lvm"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["local-lvm"],"storages":["alpha3/local-lvm"],"holders":[{"node":"alpha1","vmid":9000},{"node":"alpha2"}]}],"content":"7660a305fc6348ae"},"prepared":true,"made":"d71542311ed8bbcf debian-12-replica","identity":"917cf934bdc42c50","avoid":[],"result":{"generation":"d71542311ed8bbcf","configDigest":"d16e681a7d4299a17ba08536329005f792f1cc21"}}',0,NULL,8589934592,8589934592,NULL,NULL,'2027-01-08T15:51:11.905+00:00','2027-01-08T15:51:26.634+00:00','2027-01-08T15:51:31.550+00:00','2027-01-08T15:51:31.552+00:00','{"template":"89026ef13620b24d","policy":"f46dc598bb22b503","storages":"34d537d9f35dbd05","rights":"a326e8ad68846ec9","method":"6e955529b781926a","room":857919717376}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(7,1,'alpha','REPLICA','QEMU','DONE',9002,'alpha3','5015e1234c7c0ff4',103,'alpha2','alpha1',NULL,'LOCAL_MIGRATE','alpine-3.20-replica',107,'emd16efuqs9zwxi5kbrl',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["alpha1/local-lvm","alpha2/local-lvm"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["local-lvm"],"storages":["alpha1/local-lvm"],"holders":[{"node":"alpha3","vmid":9002},{"node":"alpha2"}]}],"content":"694a142c52f677d2"},"prepared":true,"made":"2718acf91d205da3 alpine-3.20-replica","identity":"442840634dd42bdd","avoid":[],"result":{"generation":"2718acf91d205da3","configDigest":"eeacc4ee2b4546d2d1e60d838024fbb28557f56f"}}',0,NULL,2147483648,2147483648,NULL,NULL,'2027-01-08T15:51:11.905+00:00','2027-01-08T15:51:27.971+00:00','2027-01-08T15:51:31.138+00:00','2027-01-08T15:51:31.140+00:00','{"template":"982e682568496236","policy":"f46dc598bb22b503","storages":"b1e8a02055b5c03c","rights":"a326e8ad68846ec9","method":"2aa78bda736bc31f","room":857919717376}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(8,1,'alpha','REPLICA','QEMU','DONE',9002,'alpha3','5015e1234c7c0ff4',9002,'alpha3','alpha2',NULL,'LOCAL_MIGRATE','alpine-3.20-replica',103,'duwdob2z1rv4g4op64e9',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["alpha2/local-lvm","alpha3/local-lvm"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["local-lvm"],"storages":["alpha2/local-lvm"],"holders":[{"node":"alpha3","vmid":9002},{"node":"alpha1"}]}],"content":"694a142c52f677d2"},"prepared":true,"made":"9c5c0602c3c2432b alpine-3.20-replica","identity":"f8f5cbba84bb1f77","avoid":[],"result":{"generation":"9c5c0602c3c2432b","configDigest":"adbec60e270ba6dc4752c52d513e94c9386f6ab0"}}',0,NULL,2147483648,2147483648,NULL,NULL,'2027-01-08T15:51:11.905+00:00','2027-01-08T15:51:20.432+00:00','2027-01-08T15:51:27.444+00:00','2027-01-08T15:51:27.468+00:00','{"template":"982e682568496236","policy":"f46dc598bb22b503","storages":"d1e8ebdb538d3b8c","rights":"a326e8ad68846ec9","method":"0d7c8876450bfeca","room":858574028800}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(9,1,'alpha','REPLICA','QEMU','DONE',9011,'alpha2','92516e4f9bbf3434',9011,'alpha2','alpha1',NULL,'LOCAL_MIGRATE','debian-11-replica',102,'ka0sc0wm7uxk5s3kgila',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["alpha1/local-lvm","alpha2/local-lvm"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["local-lvm"],"storages":["alpha1/local-lvm"],"holders":[{"node":"alpha2","vmid":9011},{"node":"alpha3"}]}],"content":"5e78a3bb32c22e4e"},"prepared":true,"made":"c6670bfceb1b65c2 debian-11-replica","identity":"affd387f32eb1db8","avoid":[],"result":{"generation":"c6670bfceb1b65c2","configDigest":"9c1a639b591c9a74d3894776635c73150c4b15e5"}}',0,NULL,2147483648,2147483648,NULL,NULL,'2027-01-08T15:51:11.905+00:00','2027-01-08T15:51:17.556+00:00','2027-01-08T15:51:21.070+00:00','2027-01-08T15:51:21.072+00:00','{"template":"62456e64223191c4","policy":"f46dc598bb22b503","storages":"a7a37f6880863426","rights":"a326e8ad68846ec9","method":"ce0301593ec7dd3a","room":857919717376}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(10,1,'alpha','REPLICA','QEMU','DONE',9011,'alpha2','92516e4f9bbf3434',102,'alpha1','alpha3',NULL,'LOCAL_MIGRATE','debian-11-replica',108,'6r2h8flq0oz8423qkxuc',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["alpha1/local-lvm","alpha3/local-lvm"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["local-lvm"],"storages":["alpha3/local-lvm"],"holders":[{"node":"alpha2","vmid":9011},{"node":"alpha1"}]}],"content":"5e78a3bb32c22e4e"},"prepared":true,"made":"3d34db9501364586 debian-11-replica","identity":"edf3e438d2dde264","avoid":[],"result":{"generation":"3d34db9501364586","configDigest":"2d5fa576603fe008bbe5bd64beadc4ac8996d219"}}',0,NULL,2147483648,2147483648,NULL,NULL,'2027-01-08T15:51:11.905+00:00','2027-01-08T15:51:31.659+00:00','2027-01-08T15:51:34.073+00:00','2027-01-08T15:51:34.079+00:00','{"template":"62456e64223191c4","policy":"f46dc598bb22b503","storages":"cd3035f816b1a7e9","rights":"a326e8ad68846ec9","method":"26926a07c5c6716c","room":858574028800}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(11,1,'alpha','REPLICA','QEMU','DONE',9013,'alpha3','db3354db08d7a55b',106,'alpha2','alpha1',NULL,'LOCAL_MIGRATE','debian-13-replica',109,'cpmu78h9ymhv45sg56ma',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["alpha1/local-lvm","alpha2/local-lvm"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["local-lvm"],"storages":["alpha1/local-lvm"],"holders":[{"node":"alpha3","vmid":9013},{"node":"alpha2"}]}],"content":"5e78a3bb32c22e4e"},"prepared":true,"made":"414e4c3aedda435a debian-13-replica","identity":"930d3266063a0ea3","avoid":[],"result":{"generation":"414e4c3aedda435a","configDigest":"b24e71f80389f2a88c7ce7240237aa15d9257db6"}}',0,NULL,2147483648,2147483648,NULL,NULL,'2027-01-08T15:51:11.905+00:00','2027-01-08T15:51:32.010+00:00','2027-01-08T15:51:33.599+00:00','2027-01-08T15:51:33.601+00:00','{"template":"ae4ccc62ceae5542","policy":"f46dc598bb22b503","storages":"b1e8a02055b5c03c","rights":"a326e8ad68846ec9","method":"9143ee1934fd1bd1","room":857919717376}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(12,1,'alpha','REPLICA','QEMU','DONE',9013,'alpha3','db3354db08d7a55b',9013,'alpha3','alpha2',NULL,'LOCAL_MIGRATE','debian-13-replica',106,'xbc3n2r9hc44yoia4gfm',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["alpha2/local-lvm","alpha3/local-lvm"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["local-lvm"],"storages":["alpha2/local-lvm"],"holders":[{"node":"alpha3","vmid":9013},{"node":"alpha1"}]}],"content":"5e78a3bb32c22e4e"},"prepared":true,"made":"1da715cfc09a897d debian-13-replica","identity":"84aafc814735259b","avoid":[],"result":{"generation":"1da715cfc09a897d","configDigest":"456a22ce9d485f15d44a728af26f12b3995e104c"}}',0,NULL,2147483648,2147483648,NULL,NULL,'2027-01-08T15:51:11.905+00:00','2027-01-08T15:51:27.743+00:00','2027-01-08T15:51:31.615+00:00','2027-01-08T15:51:31.622+00:00','{"template":"ae4ccc62ceae5542","policy":"f46dc598bb22b503","storages":"d1e8ebdb538d3b8c","rights":"a326e8ad68846ec9","method":"8a95bc53c1c3f396","room":858574028800}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(13,1,'alpha','TRANSFER','QEMU','DONE',9002,'alpha3','5015e1234c7c0ff4',9002,'alpha3','alpha3',NULL,'REMOTE_MIGRATE','alpine-3.20',NULL,'6yj3iujnug30hbblyav6',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["alpha3/local-lvm"],"after":[],"crossing":{"storage":"local-lvm:ceph","bridge":"vmbr0:vmbr0","basis":"8488bb20bb4505bc","concurrency":2}},"prepared":true,"made":"8ef0eac9846a6eb1 alpine-3.20","identity":"4db7136914f188e3","avoid":[102],"result":{"generation":"c629c96efcaf0fcb","configDigest":"538bfcc2621e6158e502e9766d8dc63a7fd28217"}}',0,NULL,2147483648,2147483648,NULL,NULL,'2027-01-08T15:51:11.905+00:00','2027-01-08T15:51:12.827+00:00','2027-01-08T15:51:19.581+00:00','2027-01-08T15:51:19.583+00:00',NULL,NULL,NULL,NULL,NULL,'beta','beta1','UPID:beta1:000003FD:0006C084:6B410922:qmtunnel:102:link@pve!alpha:',102);
INSERT INTO replication_steps VALUES(14,4,'beta','REPLICA','QEMU','DONE',102,'beta1','c629c96efcaf0fcb',102,'beta1','beta2',NULL,'SHARED_TARGET','alpine-3.20-replica',103,'rq7cu2eep5ealm3pf2pf',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":true,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["ceph"],"after":[],"sources":[{"cloneTarget":true,"method":"SHARED_TARGET","isFallback":false,"sourceStorages":[],"storages":["ceph"],"holders":[{"node":"beta1","vmid":102}]}],"content":"694a142c52f677d2"},"prepared":true,"made":"c0a3a97a179a176e alpine-3.20-replica","identity":"6f42186c6350d4d0","avoid":[],"result":{"generation":"c0a3a97a179a176e","configDigest":"a960e5d08fc6227efa1feb553a01e3a1668eb5f4"}}',0,NULL,2147483648,2147483648,NULL,NULL,'2027-01-08T15:51:23.122+00:00','2027-01-08T15:51:23.547+00:00','2027-01-08T15:51:25.067+00:00','2027-01-08T15:51:25.074+00:00','{"template":"36990978e112966d","policy":"f46dc598bb22b503","storages":"3e6742ac75a82df8","rights":"321026684b1d02e5","method":"e34762ce1f4b2e4e","room":17568354009088}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(15,3,'alpha','BUILD','QEMU','DONE',0,NULL,NULL,NULL,NULL,'alpha1','tank','IMPORT','cloud-debian-20270108.1',110,'zjc82hmfps3u00qzg9ov',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["tank"],"after":[]},"prepared":false,"avoid":[]}',0,NULL,0,0,NULL,NULL,'2027-01-08T15:51:35.576+00:00','2027-01-08T15:51:35.714+00:00','2027-01-08T15:51:43.273+00:00','2027-01-08T15:51:43.309+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(16,5,'alpha','REPLICA','QEMU','DONE',110,'alpha1','b85bdfe33c6866fa',110,'alpha1','alpha2',NULL,'SHARED_TARGET','cloud-debian-20270108.1-replica',111,'afhnu6br5la7h6uvexrs',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":true,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["tank"],"after":[],"sources":[{"cloneTarget":true,"method":"SHARED_TARGET","isFallback":false,"sourceStorages":[],"storages":["tank"],"holders":[{"node":"alpha1","vmid":110},{"node":"alpha3"}]}],"content":"2930b6643c082a89"},"prepared":true,"made":"c6c6b496a007eba4 cloud-debian-20270108.1-replica","identity":"2fe09e7066657712","avoid":[],"result":{"generation":"c6c6b496a007eba4","configDigest":"2e98e8516715fdad85e85921177c5ac747b8e982"}}',0,NULL,2147483648,2147483648,NULL,NULL,'2027-01-08T15:51:46.134+00:00','2027-01-08T15:51:49.222+00:00','2027-01-08T15:51:51.514+00:00','2027-01-08T15:51:51.529+00:00','{"template":"a08a36bc5f77788c","policy":"f46dc598bb22b503","storages":"d2f7176235b3bfa7","rights":"a326e8ad68846ec9","method":"f48ca4e0c1d21ca1","room":3270349160448}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(17,5,'alpha','REPLICA','QEMU','DONE',110,'alpha1','b85bdfe33c6866fa',110,'alpha1','alpha3',NULL,'SHARED_TARGET','cloud-debian-20270108.1-replica',112,'up21qs2rthrc8qlcilo5',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":true,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["tank"],"after":[],"sources":[{"cloneTarget":true,"method":"SHARED_TARGET","isFallback":false,"sourceStorages":[],"storages":["tank"],"holders":[{"node":"alpha1","vmid":110},{"node":"alpha2"}]}],"content":"2930b6643c082a89"},"prepared":true,"made":"46fdae1091a20a67 cloud-debian-20270108.1-replica","identity":"5d8ebe371ea3e0a1","avoid":[],"result":{"generation":"46fdae1091a20a67","configDigest":"669b53329da5c16fcf0e2c2513f79dcfab01923f"}}',0,NULL,2147483648,2147483648,NULL,NULL,'2027-01-08T15:51:46.134+00:00','2027-01-08T15:51:51.789+00:00','2027-01-08T15:51:53.732+00:00','2027-01-08T15:51:53.737+00:00','{"template":"a08a36bc5f77788c","policy":"f46dc598bb22b503","storages":"34d537d9f35dbd05","rights":"a326e8ad68846ec9","method":"2a554789329d8aec","room":3270349160448}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(18,5,'alpha','TRANSFER','QEMU','DONE',110,'alpha1','b85bdfe33c6866fa',110,'alpha1','alpha1',NULL,'REMOTE_MIGRATE','cloud-debian-20270108.1',NULL,'s0m0w8cwamzogor72pdg',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"cloneStorage":"tank","cloneFormat":"raw","detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["tank"],"after":[],"crossing":{"storage":"ceph","bridge":"vmbr0:vmbr0","basis":"652416f609542583","concurrency":2}},"prepared":true,"made":"bc96ede44f32f646 cloud-debian-20270108.1","identity":"25b64c8c08be6cfc","avoid":[111],"result":{"generation":"4523e79052d539a6","configDigest":"09b4f5982db7f8129f14a2276899d720ff9be4f2"}}',0,NULL,2147483648,2147483648,NULL,NULL,'2027-01-08T15:51:46.134+00:00','2027-01-08T15:51:46.469+00:00','2027-01-08T15:51:48.913+00:00','2027-01-08T15:51:48.915+00:00',NULL,NULL,NULL,NULL,NULL,'beta','beta1','UPID:beta1:0000042B:0009029F:6B410EEA:qmtunnel:111:link@pve!alpha:',111);
INSERT INTO replication_steps VALUES(19,6,'beta','REPLICA','QEMU','DONE',111,'beta1','4523e79052d539a6',111,'beta1','beta2',NULL,'SHARED_TARGET','cloud-debian-20270108.1-replica',104,'u295k8yei831xw6mxuif',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":true,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["ceph"],"after":[],"sources":[{"cloneTarget":true,"method":"SHARED_TARGET","isFallback":false,"sourceStorages":[],"storages":["ceph"],"holders":[{"node":"beta1","vmid":111}]}],"content":"2930b6643c082a89"},"prepared":true,"made":"84d9ed6e2ecf97ab cloud-debian-20270108.1-replica","identity":"57b9e9269dda3a3f","avoid":[],"result":{"generation":"84d9ed6e2ecf97ab","configDigest":"1a70aaca4fb27d5423f15ac7b90127b55d7404cd"}}',0,NULL,2147483648,2147483648,NULL,NULL,'2027-01-08T15:51:49.889+00:00','2027-01-08T15:51:50.045+00:00','2027-01-08T15:51:52.020+00:00','2027-01-08T15:51:52.043+00:00','{"template":"ff228ac25f41f5ed","policy":"f46dc598bb22b503","storages":"3e6742ac75a82df8","rights":"321026684b1d02e5","method":"06bcb70be34d0a05","room":17567875858432}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(20,7,'alpha','CLASS_BASE','QEMU','DONE',9000,'alpha1','c8ed499a4bd21c95',NULL,'alpha1','alpha1',NULL,'FULL_CLONE','Linux-Basics-base-alpha1',10000,'q6n5qkfq65cmqwzqn5e1',NULL,1,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["alpha1/local-lvm"],"after":[]},"prepared":true,"made":"9c5d963797ecdb0c Linux-Basics-base-alpha1","identity":"a8f557c43ff88b1e","avoid":[],"result":{"generation":"9c5d963797ecdb0c","configDigest":"90fec368278c73cd594177614a43add56fca3272"}}',0,NULL,8589934592,8589934592,NULL,NULL,'2027-01-08T15:51:57.402+00:00','2027-01-08T15:51:57.584+00:00','2027-01-08T15:51:58.683+00:00','2027-01-08T15:51:58.684+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(21,7,'alpha','CLASS_BASE','QEMU','DONE',9000,'alpha1','c8ed499a4bd21c95',101,'alpha2','alpha2',NULL,'FULL_CLONE','Linux-Basics-base-alpha2',10001,'wg7rlosk9mr65xn5zfsd',NULL,1,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["alpha2/local-lvm"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["local-lvm"],"storages":[],"holders":[{"node":"alpha2","vmid":101}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["local-lvm"],"storages":["alpha2/local-lvm"],"holders":[{"node":"alpha1","vmid":9000}]}],"content":"7660a305fc6348ae"},"prepared":true,"made":"9136ba1648832978 Linux-Basics-base-alpha2","identity":"87b4d52c018143d6","avoid":[],"result":{"generation":"9136ba1648832978","configDigest":"89e8743b1f290eef93fe784d4d1eefab409eeffc"}}',0,NULL,8589934592,8589934592,NULL,NULL,'2027-01-08T15:51:57.402+00:00','2027-01-08T15:51:57.668+00:00','2027-01-08T15:51:59.316+00:00','2027-01-08T15:51:59.324+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(22,7,'alpha','CLASS_TEACHER','QEMU','DONE',9000,'alpha1','c8ed499a4bd21c95',NULL,'alpha1','alpha1',NULL,'FULL_CLONE','Linux-Basics-teacher',10002,'v28r0pr6covff8x2qva4',NULL,1,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"storages":["alpha1/local-lvm"],"after":[]},"prepared":true,"made":"a6e213288be189f4 Linux-Basics-teacher","machine":"bb10823111b66f42","avoid":[]}',0,NULL,8589934592,8589934592,NULL,NULL,'2027-01-08T15:51:57.402+00:00','2027-01-08T15:51:59.044+00:00','2027-01-08T15:52:03.652+00:00','2027-01-08T15:52:03.663+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(23,7,'alpha','CLASS_STUDENT','QEMU','DONE',10000,'alpha1','9c5d963797ecdb0c',NULL,'alpha1','alpha1',NULL,'LINKED_CLONE','Linux-Basics-Amara-Okafor',10003,'67y178zlj0oaftn0fief',NULL,1,NULL,'{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":true,"vmids":{"first":10000,"last":10099},"vmid":10003,"student":1,"storages":["alpha1/local-lvm"],"after":[],"sourceStep":"q6n5qkfq65cmqwzqn5e1"},"prepared":true,"made":"7ec1d958435544fe Linux-Basics-Amara-Okafor","machine":"db7c0e2b9480f721","avoid":[]}',0,NULL,0,0,NULL,NULL,'2027-01-08T15:51:57.402+00:00','2027-01-08T15:51:58.832+00:00','2027-01-08T15:52:01.653+00:00','2027-01-08T15:52:01.680+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(24,7,'alpha','CLASS_STUDENT','QEMU','DONE',10001,'alpha2','9136ba1648832978',NULL,'alpha2','alpha2',NULL,'LINKED_CLONE','Linux-Basics-Ben-Fischer',10004,'ic9ms89r1rlf9a6e8fjt',NULL,1,NULL,'{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":true,"vmids":{"first":10000,"last":10099},"vmid":10004,"student":2,"storages":["alpha2/local-lvm"],"after":[],"sourceStep":"wg7rlosk9mr65xn5zfsd"},"prepared":true,"made":"0e2519943dcf3320 Linux-Basics-Ben-Fischer","machine":"587bccc29926c450","avoid":[]}',0,NULL,0,0,NULL,NULL,'2027-01-08T15:51:57.402+00:00','2027-01-08T15:51:59.537+00:00','2027-01-08T15:52:02.878+00:00','2027-01-08T15:52:02.881+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(25,7,'alpha','CLASS_STUDENT','QEMU','DONE',10000,'alpha1','9c5d963797ecdb0c',NULL,'alpha1','alpha1',NULL,'LINKED_CLONE','Linux-Basics-Chen-Wei',10005,'fhui0op0pfpyps29991k',NULL,1,NULL,'{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":true,"vmids":{"first":10000,"last":10099},"vmid":10005,"student":3,"storages":["alpha1/local-lvm"],"after":[],"sourceStep":"q6n5qkfq65cmqwzqn5e1"},"prepared":true,"made":"139fced9ac903985 Linux-Basics-Chen-Wei","machine":"9d01fb2bfc970031","avoid":[]}',0,NULL,0,0,NULL,NULL,'2027-01-08T15:51:57.402+00:00','2027-01-08T15:51:58.909+00:00','2027-01-08T15:52:01.590+00:00','2027-01-08T15:52:01.591+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(26,7,'alpha','CLASS_STUDENT','QEMU','DONE',10001,'alpha2','9136ba1648832978',NULL,'alpha2','alpha2',NULL,'LINKED_CLONE','Linux-Basics-Daniela-Ruiz',10006,'pd0nv7qs0i9wzdo3g3e8',NULL,1,NULL,'{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":true,"vmids":{"first":10000,"last":10099},"vmid":10006,"student":4,"storages":["alpha2/local-lvm"],"after":[],"sourceStep":"wg7rlosk9mr65xn5zfsd"},"prepared":true,"made":"41f71063cb11ecf2 Linux-Basics-Daniela-Ruiz","machine":"760f57fd4fcd5ece","avoid":[]}',0,NULL,0,0,NULL,NULL,'2027-01-08T15:51:57.402+00:00','2027-01-08T15:51:59.558+00:00','2027-01-08T15:52:02.840+00:00','2027-01-08T15:52:02.842+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(27,7,'alpha','CLASS_STUDENT','QEMU','DONE',10000,'alpha1','9c5d963797ecdb0c',NULL,'alpha1','alpha1',NULL,'LINKED_CLONE','Linux-Basics-Emil-Novak',10007,'hczi9b81qh9wbbed2nbr',NULL,1,NULL,'{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":true,"vmids":{"first":10000,"last":10099},"vmid":10007,"student":5,"storages":["alpha1/local-lvm"],"after":[],"sourceStep":"q6n5qkfq65cmqwzqn5e1"},"prepared":true,"made":"eafe3b3720a0a224 Linux-Basics-Emil-Novak","machine":"cb205a069ca340ce","avoid":[]}',0,NULL,0,0,NULL,NULL,'2027-01-08T15:51:57.402+00:00','2027-01-08T15:51:59.032+00:00','2027-01-08T15:52:02.391+00:00','2027-01-08T15:52:02.392+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(28,7,'alpha','CLASS_STUDENT','QEMU','DONE',10001,'alpha2','9136ba1648832978',NULL,'alpha2','alpha2',NULL,'LINKED_CLONE','Linux-Basics-Farah-Haddad',10008,'f1z9mvtvdf61pl0os4rr',NULL,1,NULL,'{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":true,"vmids":{"first":10000,"last":10099},"vmid":10008,"student":6,"storages":["alpha2/local-lvm"],"after":[],"sourceStep":"wg7rlosk9mr65xn5zfsd"},"prepared":true,"made":"f39070fac07ab01f Linux-Basics-Farah-Haddad","machine":"bd7b254ca1ae3e03","avoid":[]}',0,NULL,0,0,NULL,NULL,'2027-01-08T15:51:57.402+00:00','2027-01-08T15:51:59.578+00:00','2027-01-08T15:52:02.908+00:00','2027-01-08T15:52:02.913+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(29,8,'alpha','CLASS_BASE','QEMU','DONE',9000,'alpha1','c8ed499a4bd21c95',NULL,'alpha1','alpha1',NULL,'FULL_CLONE','Rust-base-alpha1',10100,'ue4opggmlnlgs4jlax76',NULL,2,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10100,"last":10199},"storages":["alpha1/local-lvm"],"after":[]},"prepared":true,"made":"a6ca8d0f599919a0 Rust-base-alpha1","identity":"f4e03bb6b29f0677","avoid":[],"result":{"generation":"a6ca8d0f599919a0","configDigest":"4a39820e3775265ecbd789102f247ac43cc77c02"}}',0,NULL,8589934592,8589934592,NULL,NULL,'2027-01-08T15:52:07.264+00:00','2027-01-08T15:52:07.731+00:00','2027-01-08T15:52:09.680+00:00','2027-01-08T15:52:09.682+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(30,8,'alpha','CLASS_BASE','QEMU','DONE',9000,'alpha1','c8ed499a4bd21c95',101,'alpha2','alpha2',NULL,'FULL_CLONE','Rust-base-alpha2',10101,'4p4485qqdhjmebpxalzj',NULL,2,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10100,"last":10199},"storages":["alpha2/local-lvm"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["local-lvm"],"storages":[],"holders":[{"node":"alpha2","vmid":101}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["local-lvm"],"storages":["alpha2/local-lvm"],"holders":[{"node":"alpha1","vmid":9000}]}],"content":"7660a305fc6348ae"},"prepared":true,"made":"584a21b8acdaac74 Rust-base-alpha2","identity":"6aa58b537451564b","avoid":[],"result":{"generation":"584a21b8acdaac74","configDigest":"2af90accfc82454b7a058f2985ef7caf2a13f116"}}',0,NULL,8589934592,8589934592,NULL,NULL,'2027-01-08T15:52:07.264+00:00','2027-01-08T15:52:07.956+00:00','2027-01-08T15:52:09.566+00:00','2027-01-08T15:52:09.568+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(31,8,'alpha','CLASS_TEACHER','QEMU','DONE',9000,'alpha1','c8ed499a4bd21c95',NULL,'alpha1','alpha1',NULL,'FULL_CLONE','Rust-teacher',10102,'udjvc0y6eadyjgt4y7kl',NULL,2,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10100,"last":10199},"storages":["alpha1/local-lvm"],"after":[]},"prepared":true,"made":"ccfd700b912b2c45 Rust-teacher","machine":"dc7bfb0adaa90cd5","avoid":[]}',0,NULL,8589934592,8589934592,NULL,NULL,'2027-01-08T15:52:07.264+00:00','2027-01-08T15:52:09.927+00:00','2027-01-08T15:52:10.857+00:00','2027-01-08T15:52:10.863+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(32,8,'alpha','CLASS_STUDENT','QEMU','DONE',10100,'alpha1','a6ca8d0f599919a0',NULL,'alpha1','alpha1',NULL,'LINKED_CLONE','Rust-Ada',10103,'d6mg6puxxia6sgcbsavx',NULL,2,NULL,'{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10100,"last":10199},"vmid":10103,"student":1,"storages":["alpha1/local-lvm"],"after":[],"sourceStep":"ue4opggmlnlgs4jlax76"},"prepared":true,"made":"be4a71bf9065d7f0 Rust-Ada","machine":"3255480ce9428505","avoid":[]}',0,NULL,0,0,NULL,NULL,'2027-01-08T15:52:07.264+00:00','2027-01-08T15:52:09.831+00:00','2027-01-08T15:52:10.894+00:00','2027-01-08T15:52:10.895+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(33,8,'alpha','CLASS_STUDENT','QEMU','DONE',10101,'alpha2','584a21b8acdaac74',NULL,'alpha2','alpha2',NULL,'LINKED_CLONE','Rust-Ben',10104,'v81sgkdtx4zacdvms94u',NULL,2,NULL,'{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10100,"last":10199},"vmid":10104,"student":2,"storages":["alpha2/local-lvm"],"after":[],"sourceStep":"4p4485qqdhjmebpxalzj"},"prepared":true,"made":"c20de6424f01fc7b Rust-Ben","machine":"e411f190e8eaa226","avoid":[]}',0,NULL,0,0,NULL,NULL,'2027-01-08T15:52:07.264+00:00','2027-01-08T15:52:09.805+00:00','2027-01-08T15:52:10.930+00:00','2027-01-08T15:52:10.931+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_policies VALUES('alpha','{"paused":false,"mode":"ALL_NODES","templates":{"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"nodes":{"exclude":[]},"storage":{},"namePattern":"<name>-replica","bandwidthLimit":512000,"limits":{"perSource":1,"perTarget":1,"perStorage":2,"perCluster":3},"quietHours":[],"timezone":"UTC","sharedStorage":"replicate","fullCloneOnly":"skip","reservePercent":10,"sameName":"merge","outdated":"keep","orphans":"keep"}','2027-01-08T15:52:06.287+00:00');
INSERT INTO leases VALUES('families','',14,'1970-01-01T00:00:00.000+00:00');
INSERT INTO leases VALUES('replication/beta','vm/6770/q3b37dxjgsark09ooagi/c281a88725a9',4,'1970-01-01T00:00:00.000+00:00');
INSERT INTO leases VALUES('replication/alpha','vm/6770/q3b37dxjgsark09ooagi/c281a88725a9',7,'1970-01-01T00:00:00.000+00:00');
INSERT INTO leases VALUES('tags/alpha','vm/6770/q3b37dxjgsark09ooagi/c281a88725a9',1,'1970-01-01T00:00:00.000+00:00');
INSERT INTO idempotent_results VALUES('replication/class-1-after-0','submit','26a61705d0ce6b49534cdc6a9fe5d0cec58af196c199754b0bc42ca2117fe5db','[7]','2027-01-08T15:51:57.383+00:00');
INSERT INTO idempotent_results VALUES('replication/class-2-after-0','submit','0c66350ab1ecc93432c2c6e4a5c3215c17f501fb4293fe3ffd77df47043933ad','[8]','2027-01-08T15:52:07.243+00:00');
INSERT INTO templates VALUES(1,'rocky-9',8000,'127.0.0.2','beta','beta1','QEMU','PRESENT',0,NULL,NULL,0,NULL,NULL,NULL,'aeba0e416c7ed05e',NULL,'f980e3ed4b3a3d32c831531ef115d6e667f5c5e8',10737418240,'local',0,1,2,2147483648,'l26','gold;linux',NULL,0,'2027-01-08T15:51:06.933+00:00','2027-01-08T15:51:08.092+00:00','2027-01-08T15:52:15.223+00:00',NULL,NULL,NULL,NULL,NULL,NULL,'aeba0e416c7ed05e','VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(2,'windows-2022',8001,'127.0.0.2','beta','beta2','QEMU','PRESENT',0,NULL,NULL,0,NULL,NULL,NULL,'8a7084ee908418d2',NULL,'c03d18c45660632317f408cb184c27daa1770266',42949672960,'ceph',1,1,4,8589934592,'win11','windows',NULL,0,'2027-01-08T15:51:06.933+00:00','2027-01-08T15:51:08.092+00:00','2027-01-08T15:52:15.223+00:00',NULL,NULL,NULL,NULL,NULL,NULL,'8a7084ee908418d2','VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(3,'debian-12',9000,'127.0.0.1','alpha','alpha1','QEMU','PRESENT',0,NULL,NULL,0,NULL,NULL,NULL,'c8ed499a4bd21c95',NULL,'045973dce832879902865e22d95adfeb05deb461',8589934592,'local-lvm',0,1,2,2147483648,'l26','gold;linux;revoked-c8ed499a-myn6b8o7',NULL,0,'2027-01-08T15:51:06.924+00:00','2027-01-08T15:52:15.535+00:00','2027-01-08T15:52:15.225+00:00',NULL,NULL,NULL,NULL,2,NULL,'c8ed499a4bd21c95','VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(4,'ubuntu-24.04',9001,'127.0.0.1','alpha','alpha2','QEMU','PRESENT',0,NULL,NULL,0,NULL,NULL,NULL,'ab085e97e6b4caa7',NULL,'94241fd6e95830f84e0ce06a185c567a6d273326',12884901888,'tank',1,1,2,4294967296,'l26','gold;linux',NULL,0,'2027-01-08T15:51:06.924+00:00','2027-01-08T15:51:09.263+00:00','2027-01-08T15:52:15.225+00:00',NULL,NULL,NULL,NULL,4,NULL,'ab085e97e6b4caa7','VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(5,'alpine-3.20',9002,'127.0.0.1','alpha','alpha3','QEMU','PRESENT',0,NULL,NULL,0,NULL,NULL,NULL,'5015e1234c7c0ff4',NULL,'00fdb1273c831259e7afc22903ed53ee49cfdbbd',2147483648,'local-lvm',0,1,NULL,536870912,'l26','linux',NULL,0,'2027-01-08T15:51:06.924+00:00','2027-01-08T15:51:09.263+00:00','2027-01-08T15:52:15.225+00:00',NULL,NULL,NULL,NULL,6,NULL,'5015e1234c7c0ff4','VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(6,'debian-11',9011,'127.0.0.1','alpha','alpha2','QEMU','PRESENT',0,NULL,NULL,0,NULL,NULL,NULL,'92516e4f9bbf3434',NULL,'4585c4cde66b04f0e5c9900ba6dcf4a6bac5f52e',2147483648,'local-lvm',0,1,2,2147483648,'l26','linux',NULL,0,'2027-01-08T15:51:06.924+00:00','2027-01-08T15:51:09.263+00:00','2027-01-08T15:52:15.225+00:00',NULL,NULL,NULL,NULL,1,NULL,'92516e4f9bbf3434','VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(7,'debian-13',9013,'127.0.0.1','alpha','alpha3','QEMU','PRESENT',0,NULL,NULL,0,NULL,NULL,NULL,'db3354db08d7a55b',NULL,'e8e7faacbf93bfe9f69fc30a16d692e9a4c37b8c',2147483648,'local-lvm',0,1,2,2147483648,'l26','linux',NULL,0,'2027-01-08T15:51:06.924+00:00','2027-01-08T15:51:09.263+00:00','2027-01-08T15:52:15.225+00:00',NULL,NULL,NULL,NULL,3,NULL,'db3354db08d7a55b','VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(8,'ubuntu-24.04-replica',100,'127.0.0.1','alpha','alpha1','QEMU','PRESENT',1,9001,'alpha2',0,NULL,NULL,NULL,'6016af387b1794ba','ab085e97e6b4caa7','41974477be7e1424a6defe389151dc2217da94fa',12884901888,'tank',1,1,2,4294967296,'l26','gold;linux',NULL,0,'2027-01-08T15:51:16.292+00:00','2027-01-08T15:51:34.563+00:00','2027-01-08T15:52:15.225+00:00',NULL,'2027-01-08T15:51:12.304+00:00',NULL,NULL,NULL,NULL,'ab085e97e6b4caa7','VERIFIED',NULL,'1c0361faf3b1ef80','da9900affd8c5d5a',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(9,'windows-2022-replica',100,'127.0.0.2','beta','beta1','QEMU','PRESENT',1,8001,'beta2',0,NULL,NULL,NULL,'64c3b7c1116a0541','8a7084ee908418d2','eb8995d875f928911a3958f887667d6940456a61',42949672960,'ceph',1,1,4,8589934592,'win11','windows',NULL,0,'2027-01-08T15:51:17.352+00:00','2027-01-08T15:51:21.264+00:00','2027-01-08T15:52:15.223+00:00',NULL,'2027-01-08T15:51:10.759+00:00',NULL,NULL,NULL,NULL,'8a7084ee908418d2','VERIFIED',NULL,'2fe89e8257eb67f7','a839511600d1981e',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(10,'alpine-3.20',102,'127.0.0.2','beta','beta1','QEMU','PRESENT',0,9002,'alpha3',0,NULL,NULL,NULL,'c629c96efcaf0fcb','5015e1234c7c0ff4','538bfcc2621e6158e502e9766d8dc63a7fd28217',2147483648,'ceph',1,1,NULL,536870912,'l26','linux',NULL,0,'2027-01-08T15:51:19.622+00:00','2027-01-08T15:51:46.024+00:00','2027-01-08T15:52:15.223+00:00',NULL,'2027-01-08T15:51:12.827+00:00',NULL,NULL,6,'alpha','5015e1234c7c0ff4','VERIFIED',NULL,'f4057bfefc1edfd8','694a142c52f677d2','{"settings":{"boot":"c71a50b860030e2b","memory":"94f8607915dff25f","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"]}',NULL,NULL,NULL);
INSERT INTO templates VALUES(11,'debian-12-replica',101,'127.0.0.1','alpha','alpha2','QEMU','PRESENT',1,9000,'alpha1',0,NULL,NULL,NULL,'41c09767764b1d11','c8ed499a4bd21c95','073a25a7d1a091efedcd6961ac67564b02cef05b',8589934592,'local-lvm',0,1,2,2147483648,'l26','gold;linux;revoked-c6232e39-myn6b8o7',NULL,0,'2027-01-08T15:51:20.271+00:00','2027-01-08T15:52:15.533+00:00','2027-01-08T15:52:15.225+00:00',NULL,'2027-01-08T15:51:12.531+00:00',NULL,NULL,NULL,NULL,'c8ed499a4bd21c95','VERIFIED',NULL,'c6232e394cf4cc98','7660a305fc6348ae',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(12,'rocky-9-replica',101,'127.0.0.2','beta','beta2','QEMU','PRESENT',1,8000,'beta1',0,NULL,NULL,NULL,'9c79218173ff3363','aeba0e416c7ed05e','11c5a42eac4ecd50609b9a685d21f1797dc05464',10737418240,'local',0,1,2,2147483648,'l26','gold;linux',NULL,0,'2027-01-08T15:51:20.917+00:00','2027-01-08T15:51:21.275+00:00','2027-01-08T15:52:15.223+00:00',NULL,'2027-01-08T15:51:11.461+00:00',NULL,NULL,NULL,NULL,'aeba0e416c7ed05e','VERIFIED',NULL,'47ec1770b1252e41','0d6891e02b9e5971',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(13,'debian-11-replica',102,'127.0.0.1','alpha','alpha1','QEMU','PRESENT',1,9011,'alpha2',0,NULL,NULL,NULL,'c6670bfceb1b65c2','92516e4f9bbf3434','9c1a639b591c9a74d3894776635c73150c4b15e5',2147483648,'local-lvm',0,1,2,2147483648,'l26','linux',NULL,0,'2027-01-08T15:51:21.078+00:00','2027-01-08T15:51:34.587+00:00','2027-01-08T15:52:15.225+00:00',NULL,'2027-01-08T15:51:17.556+00:00',NULL,NULL,NULL,NULL,'92516e4f9bbf3434','VERIFIED',NULL,'33958f2306d4126c','5e78a3bb32c22e4e',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(14,'alpine-3.20-replica',103,'127.0.0.2','beta','beta2','QEMU','PRESENT',1,102,'beta1',0,NULL,NULL,NULL,'c0a3a97a179a176e','c629c96efcaf0fcb','a960e5d08fc6227efa1feb553a01e3a1668eb5f4',2147483648,'ceph',1,1,NULL,536870912,'l26','linux',NULL,0,'2027-01-08T15:51:25.107+00:00','2027-01-08T15:51:25.795+00:00','2027-01-08T15:52:15.223+00:00',NULL,'2027-01-08T15:51:23.547+00:00',NULL,NULL,NULL,NULL,'5015e1234c7c0ff4','VERIFIED',NULL,'ae6166b066237d7a','694a142c52f677d2',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(15,'ubuntu-24.04-replica',104,'127.0.0.1','alpha','alpha3','QEMU','PRESENT',1,9001,'alpha2',0,NULL,NULL,NULL,'6c8f60e68320e8df','ab085e97e6b4caa7','e01b051790bff8c4c72fcd5fa1f543d7e84edaf0',12884901888,'tank',1,1,2,4294967296,'l26','gold;linux',NULL,0,'2027-01-08T15:51:26.459+00:00','2027-01-08T15:51:34.612+00:00','2027-01-08T15:52:15.225+00:00',NULL,'2027-01-08T15:51:12.304+00:00',NULL,NULL,NULL,NULL,'ab085e97e6b4caa7','VERIFIED',NULL,'75c18d5804e0d038','da9900affd8c5d5a',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(16,'alpine-3.20-replica',103,'127.0.0.1','alpha','alpha2','QEMU','PRESENT',1,9002,'alpha3',0,NULL,NULL,NULL,'9c5c0602c3c2432b','5015e1234c7c0ff4','adbec60e270ba6dc4752c52d513e94c9386f6ab0',2147483648,'local-lvm',0,1,NULL,536870912,'l26','linux',NULL,0,'2027-01-08T15:51:27.472+00:00','2027-01-08T15:51:34.610+00:00','2027-01-08T15:52:15.225+00:00',NULL,'2027-01-08T15:51:20.432+00:00',NULL,NULL,NULL,NULL,'5015e1234c7c0ff4','VERIFIED',NULL,'a70549b037b08cd9','694a142c52f677d2',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(17,'alpine-3.20-replica',107,'127.0.0.1','alpha','alpha1','QEMU','PRESENT',1,9002,'alpha3',0,NULL,NULL,NULL,'2718acf91d205da3','5015e1234c7c0ff4','eeacc4ee2b4546d2d1e60d838024fbb28557f56f',2147483648,'local-lvm',0,1,NULL,536870912,'l26','linux',NULL,0,'2027-01-08T15:51:31.204+00:00','2027-01-08T15:51:34.625+00:00','2027-01-08T15:52:15.225+00:00',NULL,'2027-01-08T15:51:20.432+00:00',NULL,NULL,NULL,NULL,'5015e1234c7c0ff4','VERIFIED',NULL,'04eaeb1ff65ae3a8','694a142c52f677d2',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(18,'debian-12-replica',105,'127.0.0.1','alpha','alpha3','QEMU','PRESENT',1,9000,'alpha1',0,NULL,NULL,NULL,'d71542311ed8bbcf','c8ed499a4bd21c95','77612bfc359f70636477b1eed43a5670ec55565e',8589934592,'local-lvm',0,1,2,2147483648,'l26','gold;linux;revoked-d62d1459-myn6b8o7',NULL,0,'2027-01-08T15:51:31.568+00:00','2027-01-08T15:52:15.534+00:00','2027-01-08T15:52:15.225+00:00',NULL,'2027-01-08T15:51:26.634+00:00',NULL,NULL,NULL,NULL,'c8ed499a4bd21c95','VERIFIED',NULL,'d62d145913df116e','7660a305fc6348ae',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(19,'debian-13-replica',106,'127.0.0.1','alpha','alpha2','QEMU','PRESENT',1,9013,'alpha3',0,NULL,NULL,NULL,'1da715cfc09a897d','db3354db08d7a55b','456a22ce9d485f15d44a728af26f12b3995e104c',2147483648,'local-lvm',0,1,2,2147483648,'l26','linux',NULL,0,'2027-01-08T15:51:31.625+00:00','2027-01-08T15:51:34.623+00:00','2027-01-08T15:52:15.225+00:00',NULL,'2027-01-08T15:51:27.743+00:00',NULL,NULL,NULL,NULL,'db3354db08d7a55b','VERIFIED',NULL,'bd9a3ace6b31c800','5e78a3bb32c22e4e',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(20,'debian-13-replica',109,'127.0.0.1','alpha','alpha1','QEMU','PRESENT',1,9013,'alpha3',0,NULL,NULL,NULL,'414e4c3aedda435a','db3354db08d7a55b','b24e71f80389f2a88c7ce7240237aa15d9257db6',2147483648,'local-lvm',0,1,2,2147483648,'l26','linux',NULL,0,'2027-01-08T15:51:33.621+00:00','2027-01-08T15:51:34.640+00:00','2027-01-08T15:52:15.225+00:00',NULL,'2027-01-08T15:51:27.743+00:00',NULL,NULL,NULL,NULL,'db3354db08d7a55b','VERIFIED',NULL,'a549f748d9db8234','5e78a3bb32c22e4e',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(21,'debian-11-replica',108,'127.0.0.1','alpha','alpha3','QEMU','PRESENT',1,9011,'alpha2',0,NULL,NULL,NULL,'3d34db9501364586','92516e4f9bbf3434','2d5fa576603fe008bbe5bd64beadc4ac8996d219',2147483648,'local-lvm',0,1,2,2147483648,'l26','linux',NULL,0,'2027-01-08T15:51:34.109+00:00','2027-01-08T15:51:34.638+00:00','2027-01-08T15:52:15.225+00:00',NULL,'2027-01-08T15:51:17.556+00:00',NULL,NULL,NULL,NULL,'92516e4f9bbf3434','VERIFIED',NULL,'ab2ec8555c4b2272','5e78a3bb32c22e4e',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(22,'cloud-debian-20270108.1',110,'127.0.0.1','alpha','alpha1','QEMU','PRESENT',0,NULL,NULL,0,NULL,NULL,NULL,'b85bdfe33c6866fa',NULL,'ed2e43ce9e1d72b9612b1f42fc9da532fa8bf3bc',2147483648,'tank',1,1,2,2147483648,'l26','',NULL,0,'2027-01-08T15:51:43.342+00:00','2027-01-08T15:51:44.419+00:00','2027-01-08T15:52:15.225+00:00',NULL,NULL,NULL,'2027-01-08T16:19:44.000+00:00',5,NULL,'b85bdfe33c6866fa','VERIFIED',NULL,'9e2f4e46623e2a27',NULL,NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(23,'cloud-debian-20270108.1',111,'127.0.0.2','beta','beta1','QEMU','PRESENT',0,110,'alpha1',0,NULL,NULL,NULL,'4523e79052d539a6','b85bdfe33c6866fa','09b4f5982db7f8129f14a2276899d720ff9be4f2',2147483648,'ceph',1,1,2,2147483648,'l26','',NULL,0,'2027-01-08T15:51:48.927+00:00','2027-01-08T15:52:15.829+00:00','2027-01-08T15:52:15.223+00:00',NULL,'2027-01-08T15:51:46.469+00:00',NULL,'2027-01-08T16:19:44.000+00:00',5,'alpha','b85bdfe33c6866fa','VERIFIED',NULL,'3ced88c9af298d76','2930b6643c082a89','{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"]}',NULL,NULL,NULL);
INSERT INTO templates VALUES(24,'cloud-debian-20270108.1-replica',111,'127.0.0.1','alpha','alpha2','QEMU','PRESENT',1,110,'alpha1',0,NULL,NULL,NULL,'c6c6b496a007eba4','b85bdfe33c6866fa','2e98e8516715fdad85e85921177c5ac747b8e982',2147483648,'tank',1,1,2,2147483648,'l26','',NULL,0,'2027-01-08T15:51:51.544+00:00','2027-01-08T15:51:53.973+00:00','2027-01-08T15:52:15.225+00:00',NULL,'2027-01-08T15:51:49.222+00:00',NULL,'2027-01-08T16:19:44.000+00:00',NULL,NULL,'b85bdfe33c6866fa','VERIFIED',NULL,'c2507fce18fce4ea','2930b6643c082a89',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(25,'cloud-debian-20270108.1-replica',104,'127.0.0.2','beta','beta2','QEMU','PRESENT',1,111,'beta1',0,NULL,NULL,NULL,'84d9ed6e2ecf97ab','4523e79052d539a6','1a70aaca4fb27d5423f15ac7b90127b55d7404cd',2147483648,'ceph',1,1,2,2147483648,'l26','',NULL,0,'2027-01-08T15:51:52.082+00:00','2027-01-08T15:51:52.588+00:00','2027-01-08T15:52:15.223+00:00',NULL,'2027-01-08T15:51:50.045+00:00',NULL,'2027-01-08T16:19:44.000+00:00',NULL,NULL,'b85bdfe33c6866fa','VERIFIED',NULL,'4d57e03bf2171208','2930b6643c082a89',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(26,'cloud-debian-20270108.1-replica',112,'127.0.0.1','alpha','alpha3','QEMU','PRESENT',1,110,'alpha1',0,NULL,NULL,NULL,'46fdae1091a20a67','b85bdfe33c6866fa','669b53329da5c16fcf0e2c2513f79dcfab01923f',2147483648,'tank',1,1,2,2147483648,'l26','',NULL,0,'2027-01-08T15:51:53.742+00:00','2027-01-08T15:51:53.974+00:00','2027-01-08T15:52:15.225+00:00',NULL,'2027-01-08T15:51:51.789+00:00',NULL,'2027-01-08T16:19:44.000+00:00',NULL,NULL,'b85bdfe33c6866fa','VERIFIED',NULL,'c8d87feab3bb4123','2930b6643c082a89',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(27,'Linux-Basics-base-alpha1',10000,'127.0.0.1','alpha','alpha1','QEMU','PRESENT',1,9000,'alpha1',1,1,NULL,NULL,'9c5d963797ecdb0c','c8ed499a4bd21c95','90fec368278c73cd594177614a43add56fca3272',8589934592,'local-lvm',0,1,2,2147483648,'l26','gold;linux',NULL,0,'2027-01-08T15:51:58.695+00:00','2027-01-08T15:52:06.870+00:00','2027-01-08T15:52:15.225+00:00',NULL,'2027-01-08T15:51:57.584+00:00',NULL,NULL,NULL,NULL,'c8ed499a4bd21c95','VERIFIED',NULL,'86631b0a6cfe572e',NULL,NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(28,'Linux-Basics-base-alpha2',10001,'127.0.0.1','alpha','alpha2','QEMU','PRESENT',1,9000,'alpha1',1,1,NULL,NULL,'9136ba1648832978','c8ed499a4bd21c95','89e8743b1f290eef93fe784d4d1eefab409eeffc',8589934592,'local-lvm',0,1,2,2147483648,'l26','gold;linux',NULL,0,'2027-01-08T15:51:59.340+00:00','2027-01-08T15:52:06.875+00:00','2027-01-08T15:52:15.225+00:00',NULL,'2027-01-08T15:51:12.531+00:00',NULL,NULL,NULL,NULL,'c8ed499a4bd21c95','VERIFIED',NULL,'f884991daa5319d7',NULL,NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(29,'Rust-base-alpha2',10101,'127.0.0.1','alpha','alpha2','QEMU','PRESENT',1,9000,'alpha1',1,2,NULL,NULL,'584a21b8acdaac74','c8ed499a4bd21c95','2af90accfc82454b7a058f2985ef7caf2a13f116',8589934592,'local-lvm',0,1,2,2147483648,'l26','gold;linux',NULL,0,'2027-01-08T15:52:09.612+00:00','2027-01-08T15:52:12.116+00:00','2027-01-08T15:52:15.225+00:00',NULL,'2027-01-08T15:51:12.531+00:00',NULL,NULL,NULL,NULL,'c8ed499a4bd21c95','VERIFIED',NULL,'b6ca707418186c60',NULL,NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(30,'Rust-base-alpha1',10100,'127.0.0.1','alpha','alpha1','QEMU','PRESENT',1,9000,'alpha1',1,2,NULL,NULL,'a6ca8d0f599919a0','c8ed499a4bd21c95','4a39820e3775265ecbd789102f247ac43cc77c02',8589934592,'local-lvm',0,1,2,2147483648,'l26','gold;linux',NULL,0,'2027-01-08T15:52:09.703+00:00','2027-01-08T15:52:12.115+00:00','2027-01-08T15:52:15.225+00:00',NULL,'2027-01-08T15:52:07.731+00:00',NULL,NULL,NULL,NULL,'c8ed499a4bd21c95','VERIFIED',NULL,'9d34ce9a270085d6',NULL,NULL,NULL,NULL,NULL);
INSERT INTO template_changes VALUES(1,'2027-01-08T15:51:06.933+00:00','DISCOVERED',1,'beta',8000,'rocky-9','beta1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(2,'2027-01-08T15:51:06.933+00:00','DISCOVERED',2,'beta',8001,'windows-2022','beta2',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(3,'2027-01-08T15:51:06.924+00:00','DISCOVERED',3,'alpha',9000,'debian-12','alpha1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(4,'2027-01-08T15:51:06.924+00:00','DISCOVERED',4,'alpha',9001,'ubuntu-24.04','alpha2',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(5,'2027-01-08T15:51:06.924+00:00','DISCOVERED',5,'alpha',9002,'alpine-3.20','alpha3',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(6,'2027-01-08T15:51:06.924+00:00','DISCOVERED',6,'alpha',9011,'debian-11','alpha2',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(7,'2027-01-08T15:51:06.924+00:00','DISCOVERED',7,'alpha',9013,'debian-13','alpha3',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(8,'2027-01-08T15:51:16.195+00:00','REPLICATED',8,'alpha',100,'ubuntu-24.04-replica','alpha1',NULL,1,NULL);
INSERT INTO template_changes VALUES(9,'2027-01-08T15:51:17.300+00:00','REPLICATED',9,'beta',100,'windows-2022-replica','beta1',NULL,2,NULL);
INSERT INTO template_changes VALUES(10,'2027-01-08T15:51:19.581+00:00','REPLICATED',10,'beta',102,'alpine-3.20','beta1',NULL,1,'transferred from another cluster');
INSERT INTO template_changes VALUES(11,'2027-01-08T15:51:20.264+00:00','REPLICATED',11,'alpha',101,'debian-12-replica','alpha2',NULL,1,NULL);
INSERT INTO template_changes VALUES(12,'2027-01-08T15:51:20.902+00:00','REPLICATED',12,'beta',101,'rocky-9-replica','beta2',NULL,2,NULL);
INSERT INTO template_changes VALUES(13,'2027-01-08T15:51:21.070+00:00','REPLICATED',13,'alpha',102,'debian-11-replica','alpha1',NULL,1,NULL);
INSERT INTO template_changes VALUES(14,'2027-01-08T15:51:25.067+00:00','REPLICATED',14,'beta',103,'alpine-3.20-replica','beta2',NULL,4,NULL);
INSERT INTO template_changes VALUES(15,'2027-01-08T15:51:26.416+00:00','REPLICATED',15,'alpha',104,'ubuntu-24.04-replica','alpha3',NULL,1,NULL);
INSERT INTO template_changes VALUES(16,'2027-01-08T15:51:27.444+00:00','REPLICATED',16,'alpha',103,'alpine-3.20-replica','alpha2',NULL,1,NULL);
INSERT INTO template_changes VALUES(17,'2027-01-08T15:51:31.138+00:00','REPLICATED',17,'alpha',107,'alpine-3.20-replica','alpha1',NULL,1,NULL);
INSERT INTO template_changes VALUES(18,'2027-01-08T15:51:31.550+00:00','REPLICATED',18,'alpha',105,'debian-12-replica','alpha3',NULL,1,NULL);
INSERT INTO template_changes VALUES(19,'2027-01-08T15:51:31.615+00:00','REPLICATED',19,'alpha',106,'debian-13-replica','alpha2',NULL,1,NULL);
INSERT INTO template_changes VALUES(20,'2027-01-08T15:51:33.599+00:00','REPLICATED',20,'alpha',109,'debian-13-replica','alpha1',NULL,1,NULL);
INSERT INTO template_changes VALUES(21,'2027-01-08T15:51:34.073+00:00','REPLICATED',21,'alpha',108,'debian-11-replica','alpha3',NULL,1,NULL);
INSERT INTO template_changes VALUES(22,'2027-01-08T15:51:43.273+00:00','DISCOVERED',22,'alpha',110,'cloud-debian-20270108.1','alpha1',NULL,3,'built from http://127.0.0.1:40711/trixie/20270108-1/debian-13-genericcloud-amd64-20270108-1.qcow2');
INSERT INTO template_changes VALUES(23,'2027-01-08T15:51:48.913+00:00','REPLICATED',23,'beta',111,'cloud-debian-20270108.1','beta1',NULL,5,'transferred from another cluster');
INSERT INTO template_changes VALUES(24,'2027-01-08T15:51:51.514+00:00','REPLICATED',24,'alpha',111,'cloud-debian-20270108.1-replica','alpha2',NULL,5,NULL);
INSERT INTO template_changes VALUES(25,'2027-01-08T15:51:52.020+00:00','REPLICATED',25,'beta',104,'cloud-debian-20270108.1-replica','beta2',NULL,6,NULL);
INSERT INTO template_changes VALUES(26,'2027-01-08T15:51:53.732+00:00','REPLICATED',26,'alpha',112,'cloud-debian-20270108.1-replica','alpha3',NULL,5,NULL);
INSERT INTO template_changes VALUES(27,'2027-01-08T15:51:58.683+00:00','REPLICATED',27,'alpha',10000,'Linux-Basics-base-alpha1','alpha1',NULL,7,'class base');
INSERT INTO template_changes VALUES(28,'2027-01-08T15:51:59.316+00:00','REPLICATED',28,'alpha',10001,'Linux-Basics-base-alpha2','alpha2',NULL,7,'class base');
INSERT INTO template_changes VALUES(29,'2027-01-08T15:52:09.566+00:00','REPLICATED',29,'alpha',10101,'Rust-base-alpha2','alpha2',NULL,8,'class base');
INSERT INTO template_changes VALUES(30,'2027-01-08T15:52:09.680+00:00','REPLICATED',30,'alpha',10100,'Rust-base-alpha1','alpha1',NULL,8,'class base');
INSERT INTO webhooks VALUES(1,'http://127.0.0.1:40553/','sealed:v1:7d4cf1a13cda:A1Jf6ZOCs7Uak5NtYu7e5S74cMbsU7fgXxe-PVRsFWrw-V9lIHieBmruRDj33wa00CZZsNcCUhR4irF38Yo','',NULL,1,30,'2027-01-08T15:52:06.250+00:00','2027-01-08T15:52:06.251+00:00','',25,'JSON');
INSERT INTO webhook_deliveries VALUES(1,1,29,1,NULL,'2027-01-08T15:52:10.650+00:00',NULL,200,NULL,'2027-01-08T15:52:10.601+00:00',0);
INSERT INTO webhook_deliveries VALUES(2,1,30,1,NULL,'2027-01-08T15:52:10.695+00:00',NULL,200,NULL,'2027-01-08T15:52:10.601+00:00',0);
INSERT INTO webhook_deliveries VALUES(3,1,0,1,NULL,'2027-01-08T15:52:12.733+00:00',NULL,200,NULL,'2027-01-08T15:52:12.716+00:00',23);
INSERT INTO webhook_deliveries VALUES(4,1,0,1,NULL,'2027-01-08T15:52:12.743+00:00',NULL,200,NULL,'2027-01-08T15:52:12.716+00:00',24);
INSERT INTO webhook_deliveries VALUES(5,1,0,1,'2027-01-08T15:52:18.950+00:00',NULL,NULL,503,'The receiver returned HTTP 503.','2027-01-08T15:52:14.757+00:00',25);
INSERT INTO hub_events VALUES(1,'2027-01-08T15:51:09.295+00:00','VERSION_DISCOVERED',NULL,NULL,NULL,NULL,'Version 11 of debian was discovered',NULL,'debian','11');
INSERT INTO hub_events VALUES(2,'2027-01-08T15:51:09.295+00:00','VERSION_DISCOVERED',NULL,NULL,NULL,NULL,'Version 12 of debian was discovered',NULL,'debian','12');
INSERT INTO hub_events VALUES(3,'2027-01-08T15:51:09.295+00:00','VERSION_DISCOVERED',NULL,NULL,NULL,NULL,'Version 13 of debian was discovered',NULL,'debian','13');
INSERT INTO hub_events VALUES(4,'2027-01-08T15:51:09.295+00:00','VERSION_DISCOVERED',NULL,NULL,NULL,NULL,'Version 24.04 of ubuntu was discovered',NULL,'ubuntu','24.04');
INSERT INTO hub_events VALUES(5,'2027-01-08T15:51:21.548+00:00','RUN_FINISHED','beta',2,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(6,'2027-01-08T15:51:26.008+00:00','RUN_FINISHED','beta',4,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(7,'2027-01-08T15:51:34.664+00:00','VERSION_READY',NULL,NULL,NULL,NULL,'Version 11 of debian is available on all target nodes',NULL,'debian','11');
INSERT INTO hub_events VALUES(8,'2027-01-08T15:51:34.664+00:00','VERSION_READY',NULL,NULL,NULL,NULL,'Version 12 of debian is available on all target nodes',NULL,'debian','12');
INSERT INTO hub_events VALUES(9,'2027-01-08T15:51:34.664+00:00','VERSION_READY',NULL,NULL,NULL,NULL,'Version 13 of debian is available on all target nodes',NULL,'debian','13');
INSERT INTO hub_events VALUES(10,'2027-01-08T15:51:34.664+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'debian@latest now points to 13','latest','debian','13');
INSERT INTO hub_events VALUES(11,'2027-01-08T15:51:34.664+00:00','VERSION_READY',NULL,NULL,NULL,NULL,'Version 24.04 of ubuntu is available on all target nodes',NULL,'ubuntu','24.04');
INSERT INTO hub_events VALUES(12,'2027-01-08T15:51:34.664+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'ubuntu@latest now points to 24.04','latest','ubuntu','24.04');
INSERT INTO hub_events VALUES(13,'2027-01-08T15:51:34.830+00:00','RUN_FINISHED','alpha',1,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(14,'2027-01-08T15:51:43.479+00:00','RUN_FINISHED','alpha',3,'SUCCEEDED',NULL,NULL,NULL,'cloud-debian',NULL);
INSERT INTO hub_events VALUES(15,'2027-01-08T15:51:43.588+00:00','VERSION_DISCOVERED',NULL,NULL,NULL,NULL,'Version 20270108.1 of cloud-debian was discovered',NULL,'cloud-debian','20270108.1');
INSERT INTO hub_events VALUES(16,'2027-01-08T15:51:52.760+00:00','RUN_FINISHED','beta',6,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(17,'2027-01-08T15:51:53.978+00:00','VERSION_READY',NULL,NULL,NULL,NULL,'Version 20270108.1 of cloud-debian is available on all target nodes',NULL,'cloud-debian','20270108.1');
INSERT INTO hub_events VALUES(18,'2027-01-08T15:51:53.978+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'cloud-debian@latest now points to 20270108.1','latest','cloud-debian','20270108.1');
INSERT INTO hub_events VALUES(19,'2027-01-08T15:51:54.046+00:00','RUN_FINISHED','alpha',5,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(20,'2027-01-08T15:51:55.620+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'debian@stable was moved to 11 by demo: Tests passed','stable','debian','11');
INSERT INTO hub_events VALUES(21,'2027-01-08T15:51:56.411+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'debian@stable was moved to 12 by demo: Tests passed','stable','debian','12');
INSERT INTO hub_events VALUES(22,'2027-01-08T15:52:03.766+00:00','RUN_FINISHED','alpha',7,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(23,'2027-01-08T15:52:10.941+00:00','RUN_FINISHED','alpha',8,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(24,'2027-01-08T15:52:12.217+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'ubuntu@stable was moved to 24.04 by anonymous: Tests passed','stable','ubuntu','24.04');
INSERT INTO hub_events VALUES(25,'2027-01-08T15:52:13.735+00:00','VERSION_REVOKED',NULL,NULL,NULL,NULL,'Version 12 of debian was revoked by anonymous: Vulnerable',NULL,'debian','12');
INSERT INTO hub_events VALUES(26,'2027-01-08T15:52:15.402+00:00','RUN_FINISHED','beta',10,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(27,'2027-01-08T15:52:15.850+00:00','RUN_FINISHED','alpha',9,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL);
INSERT INTO api_tokens VALUES(1,'ci','OPERATOR','["alpha"]','aff06c87541ac911c0be276b1ee0e22a5778ef4fe8eb8ca7cccaaa7455a6d75f','2027-01-08T15:52:16.636+00:00','2027-01-09T15:52:16.611+00:00',NULL,NULL,NULL);
INSERT INTO audit_events VALUES(1,'2027-01-08T15:52:06.208+00:00','anonymous',NULL,'ADMIN','127.0.0.1','createWebhook','{"secret":"***","url":"http://127.0.0.1:40553/***"}',NULL,NULL,1,'DONE',NULL,0);
INSERT INTO audit_events VALUES(2,'2027-01-08T15:52:06.277+00:00','anonymous',NULL,'ADMIN','127.0.0.1','setReplicationPolicy','{"clusterId":"alpha","dryRun":false,"policy":{"bandwidthLimit":512000,"limits":{"perCluster":3},"outdated":"keep","sameName":"merge"}}',NULL,NULL,1,'DONE','cluster alpha',0);
INSERT INTO audit_events VALUES(3,'2027-01-08T15:52:06.365+00:00','anonymous',NULL,'ADMIN','127.0.0.1','createClass','{"clusterId":"alpha","dryRun":false,"name":"Rust","roster":"Ada\nBen","sourceVmid":9000}',NULL,NULL,1,'DONE','Rust, cluster alpha',0);
INSERT INTO audit_events VALUES(4,'2027-01-08T15:52:06.448+00:00','anonymous',NULL,'ADMIN','127.0.0.1','deployClass','{"classId":2,"dryRun":false,"idempotencyKey":"deployment"}',NULL,8,1,'DONE','class 2',0);
INSERT INTO audit_events VALUES(5,'2027-01-08T15:52:11.854+00:00','anonymous',NULL,'ADMIN','127.0.0.1','promoteVersion','{"channel":"stable","family":"ubuntu","reason":"Tests passed","version":"24.04"}',NULL,NULL,1,'DONE','family ubuntu, channel stable, version 24.04',0);
INSERT INTO audit_events VALUES(6,'2027-01-08T15:52:13.651+00:00','anonymous',NULL,'ADMIN','127.0.0.1','saveFamily','{"rules":"{\"name\":\"alpine\",\"originals\":{\"names\":[\"alpine-*\"]},\"version\":{\"pattern\":\"alpine-(?<version>.+)\",\"order\":\"NUMBER\"}}"}',NULL,NULL,1,'DONE','family alpine',0);
INSERT INTO audit_events VALUES(7,'2027-01-08T15:52:13.720+00:00','anonymous',NULL,'ADMIN','127.0.0.1','setLinkRules','{"dryRun":false,"fromClusterId":"alpha","rules":{"bandwidthLimit":51200,"concurrency":2,"templates":{"include":{"names":["alpine-*"]}}},"toClusterId":"beta"}',NULL,NULL,1,'DONE','from alpha, to beta',0);
INSERT INTO audit_events VALUES(8,'2027-01-08T15:52:13.733+00:00','anonymous',NULL,'ADMIN','127.0.0.1','revokeVersion','{"family":"debian","reason":"Vulnerable","version":"12"}',NULL,NULL,1,'DONE','family debian, version 12',0);
INSERT INTO audit_events VALUES(9,'2027-01-08T15:52:15.180+00:00','anonymous',NULL,'ADMIN','127.0.0.1','replicate','{"dryRun":false,"retry":false}',NULL,9,1,'DONE',NULL,0);
INSERT INTO audit_events VALUES(10,'2027-01-08T15:52:16.627+00:00','anonymous',NULL,'ADMIN','127.0.0.1','createToken','{"clusterIds":["alpha"],"expiresAt":"2027-01-09T15:52:16.611Z","name":"ci","role":"OPERATOR"}',NULL,NULL,1,'DONE','ci',0);
INSERT INTO plan_verdicts VALUES('alpha',10000,'alpha2','EXCLUDED','NOT_REQUIRED_BY_CLASS','No class requires base template 10000 on node alpha2');
INSERT INTO plan_verdicts VALUES('alpha',10000,'alpha3','EXCLUDED','NOT_REQUIRED_BY_CLASS','No class requires base template 10000 on node alpha3');
INSERT INTO plan_verdicts VALUES('alpha',10001,'alpha1','EXCLUDED','NOT_REQUIRED_BY_CLASS','No class requires base template 10001 on node alpha1');
INSERT INTO plan_verdicts VALUES('alpha',10001,'alpha3','EXCLUDED','NOT_REQUIRED_BY_CLASS','No class requires base template 10001 on node alpha3');
INSERT INTO plan_verdicts VALUES('alpha',10100,'alpha2','EXCLUDED','NOT_REQUIRED_BY_CLASS','No class requires base template 10100 on node alpha2');
INSERT INTO plan_verdicts VALUES('alpha',10100,'alpha3','EXCLUDED','NOT_REQUIRED_BY_CLASS','No class requires base template 10100 on node alpha3');
INSERT INTO plan_verdicts VALUES('alpha',10101,'alpha1','EXCLUDED','NOT_REQUIRED_BY_CLASS','No class requires base template 10101 on node alpha1');
INSERT INTO plan_verdicts VALUES('alpha',10101,'alpha3','EXCLUDED','NOT_REQUIRED_BY_CLASS','No class requires base template 10101 on node alpha3');
INSERT INTO families VALUES(1,'debian','{"name":"debian","originals":{"names":["debian-*"],"tags":[],"pools":[],"vmids":[]},"version":{"from":"NAME","pattern":"debian-(?<version>.+)","order":"NUMBER"},"latestAfterMinutes":0,"channels":"none","keep":{},"removeOriginals":false,"graceDays":30}',1,0,'[]','2027-01-08T15:51:04.199+00:00','2027-01-08T15:51:04.199+00:00',0);
INSERT INTO families VALUES(2,'ubuntu','{"name":"ubuntu","originals":{"names":["ubuntu-*"],"tags":[],"pools":[],"vmids":[]},"version":{"from":"NAME","pattern":"ubuntu-(?<version>.+)","order":"NUMBER"},"latestAfterMinutes":0,"channels":"none","keep":{},"removeOriginals":false,"graceDays":30}',1,1,'[]','2027-01-08T15:51:04.207+00:00','2027-01-08T15:51:04.207+00:00',0);
INSERT INTO families VALUES(3,'cloud-debian','{"name":"cloud-debian","source":{"cluster":"alpha","image":"debian-13","mirror":"http://127.0.0.1:40711","diskGiB":2,"options":{},"packages":[],"bootTest":true,"timeoutMinutes":20},"latestAfterMinutes":0,"channels":"none","keep":{"versions":3},"removeOriginals":true,"graceDays":30}',1,2,'[]','2027-01-08T15:51:04.208+00:00','2027-01-08T15:51:04.208+00:00',0);
INSERT INTO families VALUES(4,'alpine','{"name":"alpine","originals":{"names":["alpine-*"],"tags":[],"pools":[],"vmids":[]},"version":{"from":"NAME","pattern":"alpine-(?<version>.+)","order":"NUMBER"},"latestAfterMinutes":0,"channels":"none","keep":{},"removeOriginals":false,"graceDays":30}',0,1000000,'[]','2027-01-08T15:52:13.668+00:00','2027-01-08T15:52:13.668+00:00',0);
INSERT INTO family_versions VALUES(1,1,'11','2027-01-08T15:51:09.295+00:00','2027-01-08T15:51:34.664+00:00',NULL,NULL,NULL,NULL,'{"accepted":["92516e4f9bbf3434"],"machines":[],"excluded":[]}',0,NULL,NULL,0);
INSERT INTO family_versions VALUES(2,1,'12','2027-01-08T15:51:09.295+00:00','2027-01-08T15:51:34.664+00:00',NULL,'2027-01-08T15:52:13.735+00:00','Vulnerable','anonymous','{"accepted":["c8ed499a4bd21c95"],"machines":[],"excluded":[]}',0,NULL,NULL,1);
INSERT INTO family_versions VALUES(3,1,'13','2027-01-08T15:51:09.295+00:00','2027-01-08T15:51:34.664+00:00',NULL,NULL,NULL,NULL,'{"accepted":["db3354db08d7a55b"],"machines":[],"excluded":[]}',0,NULL,NULL,0);
INSERT INTO family_versions VALUES(4,2,'24.04','2027-01-08T15:51:09.295+00:00','2027-01-08T15:51:34.664+00:00',NULL,NULL,NULL,NULL,'{"accepted":["ab085e97e6b4caa7"],"machines":[],"excluded":[]}',0,NULL,NULL,0);
INSERT INTO family_versions VALUES(5,3,'20270108.1','2027-01-08T15:51:43.588+00:00','2027-01-08T15:51:53.978+00:00',NULL,NULL,NULL,NULL,'{"accepted":["b85bdfe33c6866fa"],"machines":["3ced88c9af298d76","9e2f4e46623e2a27"],"excluded":[]}',0,NULL,'b6c692715153cacc',0);
INSERT INTO family_versions VALUES(6,4,'3.20','2027-01-08T15:52:13.669+00:00','2027-01-08T15:52:13.669+00:00',NULL,NULL,NULL,NULL,'{"accepted":["5015e1234c7c0ff4"],"machines":["f4057bfefc1edfd8"],"excluded":[]}',0,NULL,NULL,0);
INSERT INTO family_channels VALUES(1,1,'latest',3,'2027-01-08T15:51:34.664+00:00');
INSERT INTO family_channels VALUES(2,2,'latest',4,'2027-01-08T15:51:34.664+00:00');
INSERT INTO family_channels VALUES(3,3,'latest',5,'2027-01-08T15:51:53.978+00:00');
INSERT INTO family_channels VALUES(4,1,'stable',2,'2027-01-08T15:51:56.411+00:00');
INSERT INTO family_channels VALUES(6,2,'stable',4,'2027-01-08T15:52:12.217+00:00');
INSERT INTO family_channels VALUES(7,4,'latest',6,'2027-01-08T15:52:13.669+00:00');
INSERT INTO channel_moves VALUES(1,1,'latest','2027-01-08T15:51:34.664+00:00',NULL,NULL,'13',NULL,NULL);
INSERT INTO channel_moves VALUES(2,2,'latest','2027-01-08T15:51:34.664+00:00',NULL,NULL,'24.04',NULL,NULL);
INSERT INTO channel_moves VALUES(3,3,'latest','2027-01-08T15:51:53.978+00:00',NULL,NULL,'20270108.1',NULL,NULL);
INSERT INTO channel_moves VALUES(4,1,'stable','2027-01-08T15:51:55.620+00:00','demo',NULL,'11','Tests passed',NULL);
INSERT INTO channel_moves VALUES(5,1,'stable','2027-01-08T15:51:56.411+00:00','demo','11','12','Tests passed','{"accepted":["92516e4f9bbf3434"],"machines":[],"excluded":[]}');
INSERT INTO channel_moves VALUES(6,2,'stable','2027-01-08T15:52:12.217+00:00','anonymous',NULL,'24.04','Tests passed',NULL);
INSERT INTO channel_moves VALUES(7,4,'latest','2027-01-08T15:52:13.669+00:00',NULL,NULL,'3.20',NULL,NULL);
INSERT INTO given_tags VALUES('alpha',9000,'c8ed499a4bd21c95',NULL,'revoked-c8ed499a-myn6b8o7',0,NULL,NULL,NULL,NULL);
INSERT INTO given_tags VALUES('alpha',101,'41c09767764b1d11',NULL,'revoked-c6232e39-myn6b8o7',0,NULL,NULL,NULL,NULL);
INSERT INTO given_tags VALUES('alpha',105,'d71542311ed8bbcf',NULL,'revoked-d62d1459-myn6b8o7',0,NULL,NULL,NULL,NULL);
INSERT INTO servers VALUES('vm/6770/q3b37dxjgsark09ooagi/c281a88725a9','["alpha","beta"]','2027-01-08T15:51:04.738+00:00','2027-01-08T15:51:51.648+00:00','["debian","ubuntu","cloud-debian"]');
INSERT INTO link_states VALUES('alpha','beta','{"paused":false,"templates":{"include":{"names":["alpine-*"],"tags":[],"pools":[],"vmids":[]},"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"storage":{},"bridge":{},"bandwidthLimit":51200,"concurrency":2,"quietHours":[],"timezone":"UTC","outdated":"replace"}','2027-01-08T15:52:13.723+00:00',NULL,'{"paused":false,"templates":{"include":{"names":["alpine-*","cloud-debian-*"],"tags":[],"pools":[],"vmids":[]},"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"storage":{"*":"ceph"},"bridge":{},"concurrency":2,"quietHours":[],"timezone":"UTC","outdated":"replace"}');
INSERT INTO recovery_states VALUES('beta','0','[]');
INSERT INTO recovery_states VALUES('alpha','0','[]');
INSERT INTO image_builds VALUES(1,'zjc82hmfps3u00qzg9ov','cloud-debian','20270108.1','alpha',3,'SUCCEEDED','debian-13','http://127.0.0.1:40711/trixie/20270108-1/debian-13-genericcloud-amd64-20270108-1.qcow2','sha512:eae6acb7f6dfc3dafb506c4cbde42350c9711efedad22fa3af8c0a93c9e7d8e21a7909cb469a4dd9c49f9001d06ce2a47ca9f2f89b099319613d7c9d4c2ff995','20270108-1','2027-01-08T00:00:00.000+00:00','CHECKSUM',NULL,NULL,'cbbdccf09378a594','PASSED','b85bdfe33c6866fa','{"imageFile":"template-hub-cloud-debian-7c9d4c2ff995.qcow2","importStorage":"staging","seedStorage":"staging","diskStorage":"tank","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false},"diskGiB":2,"packages":[],"bootTest":true}}','{"vm":{"vmid":110,"identity":"7b24440b9dd41fb3"},"clone":{"vmid":111,"identity":"b06b91ca3e179650","startedAt":1799423497153},"hasPassedTest":true}',NULL,NULL,'2027-01-08T15:51:35.544+00:00','2027-01-08T15:51:43.273+00:00');
INSERT INTO write_counts VALUES('api_tokens',1);
INSERT INTO write_counts VALUES('audit_events',20);
INSERT INTO write_counts VALUES('channel_moves',7);
INSERT INTO write_counts VALUES('class_machines',36);
INSERT INTO write_counts VALUES('classes',10);
INSERT INTO write_counts VALUES('clusters',34);
INSERT INTO write_counts VALUES('families',4);
INSERT INTO write_counts VALUES('family_channels',10);
INSERT INTO write_counts VALUES('family_versions',15);
INSERT INTO write_counts VALUES('given_tags',6);
INSERT INTO write_counts VALUES('hub_events',27);
INSERT INTO write_counts VALUES('idempotent_results',2);
INSERT INTO write_counts VALUES('image_builds',10);
INSERT INTO write_counts VALUES('leases',454);
INSERT INTO write_counts VALUES('leaving_originals',0);
INSERT INTO write_counts VALUES('link_states',2);
INSERT INTO write_counts VALUES('loose_guests',0);
INSERT INTO write_counts VALUES('nodes',21);
INSERT INTO write_counts VALUES('pending_removals',0);
INSERT INTO write_counts VALUES('plan_verdicts',8);
INSERT INTO write_counts VALUES('recovery_states',2);
INSERT INTO write_counts VALUES('replication_policies',1);
INSERT INTO write_counts VALUES('replication_runs',223);
INSERT INTO write_counts VALUES('replication_runs/still',74);
INSERT INTO write_counts VALUES('replication_steps',371);
INSERT INTO write_counts VALUES('replication_steps/still',325);
INSERT INTO write_counts VALUES('revoked_sessions',0);
INSERT INTO write_counts VALUES('servers',8);
INSERT INTO write_counts VALUES('storages',18);
INSERT INTO write_counts VALUES('template_changes',30);
INSERT INTO write_counts VALUES('templates',367);
INSERT INTO write_counts VALUES('version_clones',0);
INSERT INTO write_counts VALUES('webhook_deliveries',15);
INSERT INTO write_counts VALUES('webhooks',4);
INSERT INTO changed_rows VALUES('Cluster','alpha','alpha',724);
INSERT INTO changed_rows VALUES('Cluster','beta','beta',722);
INSERT INTO changed_rows VALUES('Family','1',NULL,714);
INSERT INTO changed_rows VALUES('Family','2',NULL,708);
INSERT INTO changed_rows VALUES('Family','3',NULL,515);
INSERT INTO changed_rows VALUES('Family','4',NULL,711);
INSERT INTO changed_rows VALUES('Feed','2d54add88108',NULL,0);
INSERT INTO changed_rows VALUES('Placements','alpha','alpha',732);
INSERT INTO changed_rows VALUES('Placements','beta','beta',30);
INSERT INTO changed_rows VALUES('ReplicationRun','1','alpha',391);
INSERT INTO changed_rows VALUES('ReplicationRun','10','beta',723);
INSERT INTO changed_rows VALUES('ReplicationRun','2','beta',231);
INSERT INTO changed_rows VALUES('ReplicationRun','3','alpha',418);
INSERT INTO changed_rows VALUES('ReplicationRun','4','beta',268);
INSERT INTO changed_rows VALUES('ReplicationRun','5','alpha',516);
INSERT INTO changed_rows VALUES('ReplicationRun','6','beta',497);
INSERT INTO changed_rows VALUES('ReplicationRun','7','alpha',630);
INSERT INTO changed_rows VALUES('ReplicationRun','8','alpha',701);
INSERT INTO changed_rows VALUES('ReplicationRun','9','alpha',733);
INSERT INTO changed_rows VALUES('ReplicationStep','1','beta',157);
INSERT INTO changed_rows VALUES('ReplicationStep','10','alpha',367);
INSERT INTO changed_rows VALUES('ReplicationStep','11','alpha',359);
INSERT INTO changed_rows VALUES('ReplicationStep','12','alpha',334);
INSERT INTO changed_rows VALUES('ReplicationStep','13','alpha',178);
INSERT INTO changed_rows VALUES('ReplicationStep','14','beta',261);
INSERT INTO changed_rows VALUES('ReplicationStep','15','alpha',413);
INSERT INTO changed_rows VALUES('ReplicationStep','16','alpha',479);
INSERT INTO changed_rows VALUES('ReplicationStep','17','alpha',505);
INSERT INTO changed_rows VALUES('ReplicationStep','18','alpha',448);
INSERT INTO changed_rows VALUES('ReplicationStep','19','beta',487);
INSERT INTO changed_rows VALUES('ReplicationStep','2','beta',215);
INSERT INTO changed_rows VALUES('ReplicationStep','20','alpha',554);
INSERT INTO changed_rows VALUES('ReplicationStep','21','alpha',570);
INSERT INTO changed_rows VALUES('ReplicationStep','22','alpha',628);
INSERT INTO changed_rows VALUES('ReplicationStep','23','alpha',603);
INSERT INTO changed_rows VALUES('ReplicationStep','24','alpha',620);
INSERT INTO changed_rows VALUES('ReplicationStep','25','alpha',600);
INSERT INTO changed_rows VALUES('ReplicationStep','26','alpha',617);
INSERT INTO changed_rows VALUES('ReplicationStep','27','alpha',609);
INSERT INTO changed_rows VALUES('ReplicationStep','28','alpha',623);
INSERT INTO changed_rows VALUES('ReplicationStep','29','alpha',673);
INSERT INTO changed_rows VALUES('ReplicationStep','3','alpha',144);
INSERT INTO changed_rows VALUES('ReplicationStep','30','alpha',668);
INSERT INTO changed_rows VALUES('ReplicationStep','31','alpha',693);
INSERT INTO changed_rows VALUES('ReplicationStep','32','alpha',696);
INSERT INTO changed_rows VALUES('ReplicationStep','33','alpha',699);
INSERT INTO changed_rows VALUES('ReplicationStep','4','alpha',273);
INSERT INTO changed_rows VALUES('ReplicationStep','5','alpha',196);
INSERT INTO changed_rows VALUES('ReplicationStep','6','alpha',329);
INSERT INTO changed_rows VALUES('ReplicationStep','7','alpha',322);
INSERT INTO changed_rows VALUES('ReplicationStep','8','alpha',286);
INSERT INTO changed_rows VALUES('ReplicationStep','9','alpha',221);
INSERT INTO changed_rows VALUES('Template','1','beta',31);
INSERT INTO changed_rows VALUES('Template','10','beta',713);
INSERT INTO changed_rows VALUES('Template','11','alpha',725);
INSERT INTO changed_rows VALUES('Template','12','beta',229);
INSERT INTO changed_rows VALUES('Template','13','alpha',377);
INSERT INTO changed_rows VALUES('Template','14','beta',267);
INSERT INTO changed_rows VALUES('Template','15','alpha',379);
INSERT INTO changed_rows VALUES('Template','16','alpha',378);
INSERT INTO changed_rows VALUES('Template','17','alpha',382);
INSERT INTO changed_rows VALUES('Template','18','alpha',726);
INSERT INTO changed_rows VALUES('Template','19','alpha',381);
INSERT INTO changed_rows VALUES('Template','2','beta',32);
INSERT INTO changed_rows VALUES('Template','20','alpha',384);
INSERT INTO changed_rows VALUES('Template','21','alpha',383);
INSERT INTO changed_rows VALUES('Template','22','alpha',425);
INSERT INTO changed_rows VALUES('Template','23','beta',728);
INSERT INTO changed_rows VALUES('Template','24','alpha',512);
INSERT INTO changed_rows VALUES('Template','25','beta',496);
INSERT INTO changed_rows VALUES('Template','26','alpha',513);
INSERT INTO changed_rows VALUES('Template','27','alpha',636);
INSERT INTO changed_rows VALUES('Template','28','alpha',637);
INSERT INTO changed_rows VALUES('Template','29','alpha',706);
INSERT INTO changed_rows VALUES('Template','3','alpha',727);
INSERT INTO changed_rows VALUES('Template','30','alpha',705);
INSERT INTO changed_rows VALUES('Template','4','alpha',73);
INSERT INTO changed_rows VALUES('Template','5','alpha',712);
INSERT INTO changed_rows VALUES('Template','6','alpha',74);
INSERT INTO changed_rows VALUES('Template','7','alpha',75);
INSERT INTO changed_rows VALUES('Template','8','alpha',375);
INSERT INTO changed_rows VALUES('Template','9','beta',228);
INSERT INTO changed_rows VALUES('TemplateChange','1','beta',33);
INSERT INTO changed_rows VALUES('TemplateChange','10','beta',180);
INSERT INTO changed_rows VALUES('TemplateChange','11','alpha',198);
INSERT INTO changed_rows VALUES('TemplateChange','12','beta',217);
INSERT INTO changed_rows VALUES('TemplateChange','13','alpha',223);
INSERT INTO changed_rows VALUES('TemplateChange','14','beta',263);
INSERT INTO changed_rows VALUES('TemplateChange','15','alpha',275);
INSERT INTO changed_rows VALUES('TemplateChange','16','alpha',288);
INSERT INTO changed_rows VALUES('TemplateChange','17','alpha',324);
INSERT INTO changed_rows VALUES('TemplateChange','18','alpha',331);
INSERT INTO changed_rows VALUES('TemplateChange','19','alpha',336);
INSERT INTO changed_rows VALUES('TemplateChange','2','beta',34);
INSERT INTO changed_rows VALUES('TemplateChange','20','alpha',361);
INSERT INTO changed_rows VALUES('TemplateChange','21','alpha',369);
INSERT INTO changed_rows VALUES('TemplateChange','22','alpha',415);
INSERT INTO changed_rows VALUES('TemplateChange','23','beta',450);
INSERT INTO changed_rows VALUES('TemplateChange','24','alpha',481);
INSERT INTO changed_rows VALUES('TemplateChange','25','beta',489);
INSERT INTO changed_rows VALUES('TemplateChange','26','alpha',507);
INSERT INTO changed_rows VALUES('TemplateChange','27','alpha',556);
INSERT INTO changed_rows VALUES('TemplateChange','28','alpha',572);
INSERT INTO changed_rows VALUES('TemplateChange','29','alpha',670);
INSERT INTO changed_rows VALUES('TemplateChange','3','alpha',63);
INSERT INTO changed_rows VALUES('TemplateChange','30','alpha',675);
INSERT INTO changed_rows VALUES('TemplateChange','4','alpha',64);
INSERT INTO changed_rows VALUES('TemplateChange','5','alpha',65);
INSERT INTO changed_rows VALUES('TemplateChange','6','alpha',66);
INSERT INTO changed_rows VALUES('TemplateChange','7','alpha',67);
INSERT INTO changed_rows VALUES('TemplateChange','8','alpha',146);
INSERT INTO changed_rows VALUES('TemplateChange','9','beta',159);
DELETE FROM sqlite_sequence;
INSERT INTO sqlite_sequence VALUES('families',4);
INSERT INTO sqlite_sequence VALUES('family_channels',7);
INSERT INTO sqlite_sequence VALUES('replication_runs',10);
INSERT INTO sqlite_sequence VALUES('nodes',6);
INSERT INTO sqlite_sequence VALUES('storages',18);
INSERT INTO sqlite_sequence VALUES('templates',30);
INSERT INTO sqlite_sequence VALUES('template_changes',30);
INSERT INTO sqlite_sequence VALUES('family_versions',6);
INSERT INTO sqlite_sequence VALUES('hub_events',27);
INSERT INTO sqlite_sequence VALUES('replication_steps',33);
INSERT INTO sqlite_sequence VALUES('channel_moves',7);
INSERT INTO sqlite_sequence VALUES('image_builds',1);
INSERT INTO sqlite_sequence VALUES('classes',2);
INSERT INTO sqlite_sequence VALUES('class_machines',10);
INSERT INTO sqlite_sequence VALUES('audit_events',10);
INSERT INTO sqlite_sequence VALUES('webhooks',1);
INSERT INTO sqlite_sequence VALUES('webhook_deliveries',5);
INSERT INTO sqlite_sequence VALUES('api_tokens',1);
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
CREATE INDEX changed_rows_position_idx ON changed_rows (position);
CREATE TRIGGER "noted_templates_template_insert" AFTER INSERT ON "templates" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Template', NEW."id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_templates_template_update" AFTER UPDATE ON "templates" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."proxmox_vmid" IS DISTINCT FROM NEW."proxmox_vmid" OR OLD."cluster_ip" IS DISTINCT FROM NEW."cluster_ip" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."node" IS DISTINCT FROM NEW."node" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."state" IS DISTINCT FROM NEW."state" OR OLD."is_replica" IS DISTINCT FROM NEW."is_replica" OR OLD."source_vmid" IS DISTINCT FROM NEW."source_vmid" OR OLD."source_node" IS DISTINCT FROM NEW."source_node" OR OLD."is_class_template" IS DISTINCT FROM NEW."is_class_template" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."original_template_id" IS DISTINCT FROM NEW."original_template_id" OR OLD."created_by" IS DISTINCT FROM NEW."created_by" OR OLD."generation" IS DISTINCT FROM NEW."generation" OR OLD."source_generation" IS DISTINCT FROM NEW."source_generation" OR OLD."config_digest" IS DISTINCT FROM NEW."config_digest" OR OLD."disk_bytes" IS DISTINCT FROM NEW."disk_bytes" OR OLD."storage_names" IS DISTINCT FROM NEW."storage_names" OR OLD."on_shared_storage" IS DISTINCT FROM NEW."on_shared_storage" OR OLD."linked_clones" IS DISTINCT FROM NEW."linked_clones" OR OLD."cores" IS DISTINCT FROM NEW."cores" OR OLD."memory_bytes" IS DISTINCT FROM NEW."memory_bytes" OR OLD."os_type" IS DISTINCT FROM NEW."os_type" OR OLD."tags" IS DISTINCT FROM NEW."tags" OR OLD."pool" IS DISTINCT FROM NEW."pool" OR OLD."imported" IS DISTINCT FROM NEW."imported" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."missing_since" IS DISTINCT FROM NEW."missing_since" OR OLD."copied_at" IS DISTINCT FROM NEW."copied_at" OR OLD."reopened_at" IS DISTINCT FROM NEW."reopened_at" OR OLD."built_at" IS DISTINCT FROM NEW."built_at" OR OLD."version_id" IS DISTINCT FROM NEW."version_id" OR OLD."source_cluster_id" IS DISTINCT FROM NEW."source_cluster_id" OR OLD."build_id" IS DISTINCT FROM NEW."build_id" OR OLD."integrity" IS DISTINCT FROM NEW."integrity" OR OLD."integrity_detail" IS DISTINCT FROM NEW."integrity_detail" OR OLD."machine_id" IS DISTINCT FROM NEW."machine_id" OR OLD."settings_baseline" IS DISTINCT FROM NEW."settings_baseline" OR OLD."origin_settings" IS DISTINCT FROM NEW."origin_settings" OR OLD."visible_digest" IS DISTINCT FROM NEW."visible_digest" OR OLD."password_changed_at" IS DISTINCT FROM NEW."password_changed_at" OR OLD."disk_created_at" IS DISTINCT FROM NEW."disk_created_at" BEGIN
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
CREATE TRIGGER "noted_clusters_cluster_update" AFTER UPDATE ON "clusters" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."host" IS DISTINCT FROM NEW."host" OR OLD."port" IS DISTINCT FROM NEW."port" OR OLD."configured" IS DISTINCT FROM NEW."configured" OR OLD."pve_name" IS DISTINCT FROM NEW."pve_name" OR OLD."version" IS DISTINCT FROM NEW."version" OR OLD."quorate" IS DISTINCT FROM NEW."quorate" OR OLD."paused" IS DISTINCT FROM NEW."paused" OR OLD."last_scan_started_at" IS DISTINCT FROM NEW."last_scan_started_at" OR OLD."last_scan_at" IS DISTINCT FROM NEW."last_scan_at" OR OLD."last_error_at" IS DISTINCT FROM NEW."last_error_at" OR OLD."last_error_code" IS DISTINCT FROM NEW."last_error_code" OR OLD."last_error_message" IS DISTINCT FROM NEW."last_error_message" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."paused_at" IS DISTINCT FROM NEW."paused_at" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."status_since" IS DISTINCT FROM NEW."status_since" OR OLD."measures" IS DISTINCT FROM NEW."measures" OR OLD."certificate_expires_at" IS DISTINCT FROM NEW."certificate_expires_at" OR OLD."paused_by" IS DISTINCT FROM NEW."paused_by" OR OLD."identity" IS DISTINCT FROM NEW."identity" OR OLD."trust" IS DISTINCT FROM NEW."trust" OR OLD."plan_findings" IS DISTINCT FROM NEW."plan_findings" OR OLD."first_use" IS DISTINCT FROM NEW."first_use" BEGIN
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
CREATE TRIGGER "noted_replication_runs_still_insert" AFTER INSERT ON "replication_runs" BEGIN
    INSERT INTO write_counts VALUES ('replication_runs/still', 1) ON CONFLICT (name) DO UPDATE SET number = number + 1;
  END;
CREATE TRIGGER "noted_replication_runs_still_update" AFTER UPDATE ON "replication_runs" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."trigger" IS DISTINCT FROM NEW."trigger" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."outcome" IS DISTINCT FROM NEW."outcome" OR OLD."request" IS DISTINCT FROM NEW."request" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."idempotency_key" IS DISTINCT FROM NEW."idempotency_key" OR OLD."steps_total" IS DISTINCT FROM NEW."steps_total" OR OLD."steps_done" IS DISTINCT FROM NEW."steps_done" OR OLD."steps_failed" IS DISTINCT FROM NEW."steps_failed" OR OLD."bytes_total" IS DISTINCT FROM NEW."bytes_total" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."cancel_requested_at" IS DISTINCT FROM NEW."cancel_requested_at" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."started_at" IS DISTINCT FROM NEW."started_at" OR OLD."finished_at" IS DISTINCT FROM NEW."finished_at" OR OLD."overlap_bytes" IS DISTINCT FROM NEW."overlap_bytes" OR OLD."family" IS DISTINCT FROM NEW."family" BEGIN
    INSERT INTO write_counts VALUES ('replication_runs/still', 1) ON CONFLICT (name) DO UPDATE SET number = number + 1;
  END;
CREATE TRIGGER "noted_replication_runs_still_delete" AFTER DELETE ON "replication_runs" BEGIN
    INSERT INTO write_counts VALUES ('replication_runs/still', 1) ON CONFLICT (name) DO UPDATE SET number = number + 1;
  END;
CREATE TRIGGER "noted_replication_steps_still_insert" AFTER INSERT ON "replication_steps" BEGIN
    INSERT INTO write_counts VALUES ('replication_steps/still', 1) ON CONFLICT (name) DO UPDATE SET number = number + 1;
  END;
CREATE TRIGGER "noted_replication_steps_still_update" AFTER UPDATE ON "replication_steps" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."run_id" IS DISTINCT FROM NEW."run_id" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."guest_kind" IS DISTINCT FROM NEW."guest_kind" OR OLD."phase" IS DISTINCT FROM NEW."phase" OR OLD."source_vmid" IS DISTINCT FROM NEW."source_vmid" OR OLD."source_node" IS DISTINCT FROM NEW."source_node" OR OLD."source_generation" IS DISTINCT FROM NEW."source_generation" OR OLD."copy_vmid" IS DISTINCT FROM NEW."copy_vmid" OR OLD."copy_node" IS DISTINCT FROM NEW."copy_node" OR OLD."target_node" IS DISTINCT FROM NEW."target_node" OR OLD."target_storage" IS DISTINCT FROM NEW."target_storage" OR OLD."way" IS DISTINCT FROM NEW."way" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."vmid" IS DISTINCT FROM NEW."vmid" OR OLD."token" IS DISTINCT FROM NEW."token" OR OLD."upid" IS DISTINCT FROM NEW."upid" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."replaces_vmid" IS DISTINCT FROM NEW."replaces_vmid" OR OLD."parameters" IS DISTINCT FROM NEW."parameters" OR OLD."attempts" IS DISTINCT FROM NEW."attempts" OR OLD."not_before" IS DISTINCT FROM NEW."not_before" OR OLD."bytes_total" IS DISTINCT FROM NEW."bytes_total" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."started_at" IS DISTINCT FROM NEW."started_at" OR OLD."finished_at" IS DISTINCT FROM NEW."finished_at" OR OLD."basis" IS DISTINCT FROM NEW."basis" OR OLD."refused_at" IS DISTINCT FROM NEW."refused_at" OR OLD."error_detail" IS DISTINCT FROM NEW."error_detail" OR OLD."remote_cluster_id" IS DISTINCT FROM NEW."remote_cluster_id" OR OLD."remote_node" IS DISTINCT FROM NEW."remote_node" OR OLD."remote_upid" IS DISTINCT FROM NEW."remote_upid" OR OLD."remote_vmid" IS DISTINCT FROM NEW."remote_vmid" BEGIN
    INSERT INTO write_counts VALUES ('replication_steps/still', 1) ON CONFLICT (name) DO UPDATE SET number = number + 1;
  END;
CREATE TRIGGER "noted_replication_steps_still_delete" AFTER DELETE ON "replication_steps" BEGIN
    INSERT INTO write_counts VALUES ('replication_steps/still', 1) ON CONFLICT (name) DO UPDATE SET number = number + 1;
  END;
COMMIT;
