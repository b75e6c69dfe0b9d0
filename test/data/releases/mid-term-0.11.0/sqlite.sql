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
    "marker_key" TEXT,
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
    "source_profile" TEXT,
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
    "updated_at" DATETIME NOT NULL, "deleted_at" DATETIME,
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
CREATE TABLE "clusters" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "name" TEXT NOT NULL,
    "host" TEXT NOT NULL,
    "port" INTEGER NOT NULL DEFAULT 8006,
    "configured" BOOLEAN NOT NULL DEFAULT true,
    "removed" BOOLEAN NOT NULL DEFAULT false,
    "pve_name" TEXT,
    "version" TEXT,
    "quorate" BOOLEAN,
    "certificate_expires_at" DATETIME,
    "pin_expires_at" DATETIME,
    "token_expires_at" DATETIME,
    "reference_host" TEXT,
    "identity" TEXT,
    "trust" TEXT,
    "first_use" TEXT,
    "file_policy" TEXT,
    "scan_findings" TEXT NOT NULL DEFAULT '[]',
    "namesakes" TEXT NOT NULL DEFAULT '[]',
    "used_aliases" TEXT NOT NULL DEFAULT '[]',
    "due_work" TEXT NOT NULL DEFAULT '[]',
    "last_vmids" TEXT NOT NULL DEFAULT '{}',
    "paused" BOOLEAN NOT NULL DEFAULT false,
    "paused_at" DATETIME,
    "paused_by" TEXT,
    "status" TEXT NOT NULL DEFAULT 'NEVER_SCANNED',
    "status_since" DATETIME,
    "scan_interval_seconds" INTEGER,
    "first_scan_at" DATETIME,
    "last_scan_started_at" DATETIME,
    "last_scan_at" DATETIME,
    "last_error_at" DATETIME,
    "last_error_code" TEXT,
    "last_error_message" TEXT,
    "measures" JSONB NOT NULL DEFAULT '{}',
    "created_at" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "updated_at" DATETIME NOT NULL
);
CREATE TABLE "nodes" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "cluster_id" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "state" TEXT NOT NULL DEFAULT 'UNKNOWN',
    "version" TEXT,
    "cpus" INTEGER,
    "memory_total" BIGINT,
    "guests" INTEGER,
    "unread_since" DATETIME,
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
CREATE TABLE "revoked_builds" (
    "build_id" TEXT NOT NULL PRIMARY KEY,
    "machine_id" TEXT,
    "revoked_from" DATETIME,
    "revokes_later" BOOLEAN NOT NULL DEFAULT false,
    "unrevoked_at" DATETIME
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
    "reason" TEXT,
    "database_id" TEXT,
    CONSTRAINT "channel_moves_family_id_fkey" FOREIGN KEY ("family_id") REFERENCES "families" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE "pending_original_removals" (
    "template_id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "name" TEXT NOT NULL,
    "generation" TEXT NOT NULL,
    "since" DATETIME NOT NULL,
    CONSTRAINT "pending_original_removals_template_id_fkey" FOREIGN KEY ("template_id") REFERENCES "templates" ("id") ON DELETE CASCADE ON UPDATE CASCADE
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
    "acknowledged_until" DATETIME,
    "cleared" BOOLEAN NOT NULL DEFAULT false
);
CREATE TABLE "stage_failures" (
    "stage" TEXT NOT NULL PRIMARY KEY,
    "failures" INTEGER NOT NULL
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
    "advanced_at" DATETIME,
    "requeued_at" DATETIME,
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
    "has_left_volumes" BOOLEAN NOT NULL
        GENERATED ALWAYS AS (CASE WHEN json_valid("parameters")
            THEN coalesce(json_array_length("parameters", '$.leftVolumes'), 0) > 0 ELSE false END) VIRTUAL,
    "has_skipped_volumes" BOOLEAN NOT NULL
        GENERATED ALWAYS AS (CASE WHEN json_valid("parameters")
            THEN coalesce(json_array_length("parameters", '$.skippedVolumes'), 0) > 0 ELSE false END) VIRTUAL,
    "basis" TEXT,
    "rejected_at" DATETIME,
    "attempts" INTEGER NOT NULL DEFAULT 0,
    "not_before" DATETIME,
    "waiting_for" TEXT,
    "bytes_total" BIGINT NOT NULL DEFAULT 0,
    "bytes_done" BIGINT NOT NULL DEFAULT 0,
    "bytes_per_second" REAL,
    "progress_at" DATETIME,
    "error_code" TEXT,
    "error_message" TEXT,
    "error_detail" TEXT,
    "error_cause" TEXT,
    "created_at" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "started_at" DATETIME,
    "finished_at" DATETIME,
    "updated_at" DATETIME NOT NULL,
    CONSTRAINT "replication_steps_run_id_fkey" FOREIGN KEY ("run_id") REFERENCES "replication_runs" ("id") ON DELETE CASCADE ON UPDATE CASCADE,
    CONSTRAINT "replication_steps_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE "replication_policies" (
    "cluster_id" TEXT NOT NULL PRIMARY KEY,
    "policy" TEXT NOT NULL,
    "updated_at" DATETIME NOT NULL,
    CONSTRAINT "replication_policies_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters" ("id") ON DELETE CASCADE ON UPDATE CASCADE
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
    "proxmox_vmid" INTEGER NOT NULL,
    "cluster_ip" TEXT,
    "node" TEXT,
    "is_replica" BOOLEAN NOT NULL DEFAULT false,
    "source_vmid" INTEGER,
    "source_node" TEXT,
    "last_verified_at" DATETIME,
    "is_class_template" BOOLEAN NOT NULL DEFAULT false,
    "class_id" INTEGER,
    "cluster_id" TEXT,
    "kind" TEXT NOT NULL DEFAULT 'QEMU',
    "state" TEXT NOT NULL DEFAULT 'PRESENT',
    "created_at" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "updated_at" DATETIME NOT NULL,
    "discovered_at" DATETIME,
    "missing_since" DATETIME,
    "assigned_name" TEXT,
    "proxmox_name" TEXT NOT NULL
        GENERATED ALWAYS AS (coalesce("assigned_name", "name")) VIRTUAL,
    "version_id" INTEGER,
    "config_digest" TEXT,
    "cores" INTEGER,
    "memory_bytes" BIGINT,
    "os_type" TEXT,
    "boot_cd_drive" TEXT,
    "boot_iso" TEXT,
    "tags" TEXT NOT NULL DEFAULT '',
    "pool" TEXT,
    "data_disks" INTEGER NOT NULL DEFAULT 1,
    "disk_bytes" BIGINT,
    "storage_names" TEXT,
    "clone_storage_names" TEXT,
    "on_shared_storage" BOOLEAN,
    "linked_clones" BOOLEAN,
    "generation" TEXT,
    "machine_id" TEXT,
    "identity" TEXT,
    "build_id" TEXT,
    "history" TEXT,
    "built_at" DATETIME,
    "disk_created_at" DATETIME,
    "reopened_at" DATETIME,
    "source_cluster_id" TEXT,
    "source_generation" TEXT,
    "source_profile" TEXT,
    "previous_profile" TEXT,
    "copied_at" DATETIME,
    "orphaned_at" DATETIME,
    "may_be_newer" BOOLEAN NOT NULL DEFAULT false,
    "has_lost_marker" BOOLEAN NOT NULL DEFAULT false,
    "integrity" TEXT NOT NULL DEFAULT 'VERIFIED',
    "integrity_code" TEXT,
    "integrity_detail" TEXT,
    "settings_baseline" TEXT,
    "edit_decision" TEXT,
    "original_baseline" TEXT,
    "compared_settings" TEXT,
    "visible_digest" TEXT,
    "password_changed_at" DATETIME,
    "current_since" DATETIME,
    "replaced_at" DATETIME,
    "kept_until" DATETIME,
    "previous_lost_at" DATETIME,
    "imported" BOOLEAN NOT NULL DEFAULT false,
    "original_template_id" INTEGER,
    "created_by" TEXT, "is_base_copy" BOOLEAN NOT NULL DEFAULT false, "disk_record" TEXT,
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
    "in_use_since" DATETIME,
    "family" TEXT, "refused_tags" TEXT NOT NULL DEFAULT '',

    PRIMARY KEY ("cluster_id", "vmid"),
    CONSTRAINT "applied_tags_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters" ("id") ON DELETE CASCADE ON UPDATE CASCADE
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
CREATE TABLE write_counts (name TEXT PRIMARY KEY, number INTEGER NOT NULL) WITHOUT ROWID;
CREATE TABLE changed_rows (
    kind TEXT NOT NULL, row_key TEXT NOT NULL, cluster_id TEXT, position INTEGER NOT NULL, PRIMARY KEY (kind, row_key)
  ) WITHOUT ROWID;
INSERT INTO _prisma_migrations VALUES('dbe01932-aaf7-448b-937f-70779eedc6fa','dde50aadb002b1fcd805d5b3fba3ac148f044e4e5877b11fc72be641ec555356','2027-01-03 16:06:37','20270102000000_initial',NULL,NULL,'2027-01-03 16:06:37',1);
INSERT INTO _prisma_migrations VALUES('58c88bf2-ef90-4ff1-b5dc-a46b1a061a47','b34072bb20c9af1ac3a0a3c78522474b97e163f2899931d3e676854ae1fa9802','2027-01-03 16:06:37','20270102114529_base_copies',NULL,NULL,'2027-01-03 16:06:37',1);
INSERT INTO _prisma_migrations VALUES('4ed08560-cbd7-4834-992a-0f3388adfd1e','9cd99682b4192d88b2a6df1d6ab67657c754a55412ff871d2d88da4976c5e857','2027-01-03 16:06:37','20270102114721_class_deleted_at',NULL,NULL,'2027-01-03 16:06:37',1);
INSERT INTO _prisma_migrations VALUES('fdee6473-7570-417b-a7db-83ffa7f6bb79','0983c8c2474f18152b093842104ef9aef25f03fb78861c9e681da2249a64a385','2027-01-03 16:06:37','20270102114736_class_replicate_run',NULL,NULL,'2027-01-03 16:06:37',1);
INSERT INTO _prisma_migrations VALUES('3c0bb299-8a48-4ce2-93cb-ecb497e0a2a6','c35f51637a55b732b77c4172778fe2bde79120e9b340e1d0de095b417158ce6b','2027-01-03 16:06:37','20270102121946_disk_record',NULL,NULL,'2027-01-03 16:06:37',1);
INSERT INTO _prisma_migrations VALUES('d6e73557-3298-49c2-a137-4f162ce1b736','fa56f968230d3a66899c0a63f747fb54bf263248c3e6619503c70b9737e68c3a','2027-01-03 16:06:37','20270103021126_refused_tags',NULL,NULL,'2027-01-03 16:06:37',1);
INSERT INTO audit_events VALUES(1,'2027-01-03T16:06:52.064+00:00','command line',NULL,'ADMIN',NULL,'createClass','{"clusterId":"lab","dryRun":false,"name":"Networks","sourceVmid":300}','Networks, cluster lab',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(2,'2027-01-03T16:06:52.064+00:00','command line',NULL,'ADMIN',NULL,'createClass','{"clusterId":"lab","dryRun":false,"name":"Linux","nodes":["pve1","pve2"],"sourceVmid":300}','Linux, cluster lab',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(3,'2027-01-03T16:06:52.064+00:00','command line',NULL,'ADMIN',NULL,'createClass','{"clusterId":"lab","dryRun":false,"name":"Spring","sourceVmid":300}','Spring, cluster lab',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(4,'2027-01-03T16:06:52.064+00:00','command line',NULL,'ADMIN',NULL,'registerClassTemplate','{"classId":1,"dryRun":false,"replicate":true,"sourceVmid":300,"vmid":401,"writeMarker":false}','class 1, VMID 401',0,'DONE',NULL,2,1);
INSERT INTO audit_events VALUES(5,'2027-01-03T16:07:13.064+00:00','command line',NULL,'ADMIN',NULL,'registerClassTemplate','{"classId":2,"dryRun":false,"replicate":true,"sourceVmid":300,"vmid":402,"writeMarker":false}','class 2, VMID 402',0,'DONE',NULL,3,1);
INSERT INTO audit_events VALUES(6,'2027-01-03T16:07:32.064+00:00','command line',NULL,'ADMIN',NULL,'registerClassTemplate','{"classId":2,"dryRun":false,"replicate":true,"sourceVmid":300,"vmid":410,"writeMarker":false}','class 2, VMID 410',0,'DONE',NULL,4,1);
INSERT INTO audit_events VALUES(7,'2027-01-03T16:07:52.064+00:00','command line',NULL,'ADMIN',NULL,'registerClassTemplate','{"classId":2,"dryRun":false,"replicate":true,"sourceVmid":300,"vmid":403,"writeMarker":true}','class 2, VMID 403',0,'DONE',NULL,5,1);
INSERT INTO audit_events VALUES(8,'2027-01-03T16:08:12.064+00:00','command line',NULL,'ADMIN',NULL,'registerClassTemplate','{"classId":2,"dryRun":false,"replicate":true,"sourceVmid":301,"vmid":404,"writeMarker":false}','class 2, VMID 404',0,'DONE',NULL,6,1);
INSERT INTO audit_events VALUES(9,'2027-01-03T16:08:32.064+00:00','command line',NULL,'ADMIN',NULL,'registerClassTemplate','{"classId":2,"dryRun":false,"replicate":false,"sourceVmid":300,"vmid":405,"writeMarker":false}','class 2, VMID 405',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(10,'2027-01-03T16:08:52.064+00:00','command line',NULL,'ADMIN',NULL,'registerClassTemplate','{"classId":3,"dryRun":false,"replicate":true,"sourceVmid":300,"vmid":406,"writeMarker":false}','class 3, VMID 406',0,'DONE',NULL,7,1);
INSERT INTO audit_events VALUES(11,'2027-01-03T16:09:19.064+00:00','command line',NULL,'ADMIN',NULL,'deleteClass','{"classId":3,"confirm":"Spring","dryRun":false}','class 3',0,'DONE',NULL,8,1);
INSERT INTO audit_events VALUES(12,'2027-01-03T16:09:34.064+00:00','command line',NULL,'ADMIN',NULL,'registerClassTemplate','{"classId":2,"dryRun":false,"replicate":true,"sourceVmid":300,"vmid":407,"writeMarker":false}','class 2, VMID 407',0,'DONE',NULL,9,1);
INSERT INTO audit_events VALUES(13,'2027-01-03T16:09:52.064+00:00','command line',NULL,'ADMIN',NULL,'registerClassTemplate','{"classId":2,"dryRun":false,"replicate":true,"sourceVmid":300,"vmid":408,"writeMarker":false}','class 2, VMID 408',0,'DONE',NULL,10,1);
INSERT INTO audit_events VALUES(14,'2027-01-03T16:12:12.064+00:00','command line',NULL,'ADMIN',NULL,'replicate','{"dryRun":false,"retry":false}',NULL,0,'DONE',NULL,11,1);
INSERT INTO audit_events VALUES(15,'2027-01-03T16:12:27.064+00:00','command line',NULL,'ADMIN',NULL,'registerClassTemplate','{"classId":1,"dryRun":false,"replicate":true,"sourceVmid":300,"vmid":409,"writeMarker":false}','class 1, VMID 409',0,'DONE',NULL,12,1);
INSERT INTO classes VALUES(1,'zexo2gx1iy3n4s8h399z','Networks',NULL,NULL,NULL,NULL,NULL,NULL,0,'lab',300,'ubuntu','019240f8218a099c','{"vmid":300,"name":"ubuntu","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1798992397064,"history":"UNKNOWN","generation":"019240f8218a099c"}',NULL,NULL,'',10000,10099,'<class>-<n>','','{"students":30,"teacherMachine":true,"start":false,"allowFullClones":false}','DRAFT',0,0,'2027-01-03T16:06:40.498+00:00','2027-01-03T16:06:50.762+00:00',NULL);
INSERT INTO classes VALUES(2,'75bc3nxag9pk39h6l638','Linux',NULL,NULL,NULL,NULL,NULL,NULL,0,'lab',300,'ubuntu','019240f8218a099c','{"vmid":300,"name":"ubuntu","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1798992397064,"history":"UNKNOWN","generation":"019240f8218a099c"}',NULL,NULL,'pve1,pve2',10100,10199,'<class>-<n>','','{"students":30,"teacherMachine":true,"start":false,"allowFullClones":false}','DRAFT',0,0,'2027-01-03T16:06:40.521+00:00','2027-01-03T16:06:48.617+00:00',NULL);
INSERT INTO classes VALUES(3,'j5vvbu01762c1x6apr93','Spring',NULL,NULL,NULL,NULL,NULL,NULL,0,'lab',300,'ubuntu','019240f8218a099c','{"vmid":300,"name":"ubuntu","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1798992397064,"history":"UNKNOWN","generation":"019240f8218a099c"}',NULL,NULL,'',10200,10299,'<class>-<n>','','{"students":30,"teacherMachine":true,"start":false,"allowFullClones":false}','DELETED',0,0,'2027-01-03T16:06:40.536+00:00','2027-01-03T16:06:49.893+00:00','2027-01-03T16:09:19.064+00:00');
INSERT INTO leftover_guests VALUES(1,'lab',10200,'QEMU','pve2','ended-replica','BASE','PENDING_REMOVAL',3,NULL,NULL,0,'STILL_IN_USE','linked clones still depend on this base template','2027-01-03T16:09:19.064+00:00','2027-01-03T16:12:12.064+00:00');
INSERT INTO clusters VALUES('lab','lab','127.0.1.1',8006,1,0,'lab','9.2.11',1,NULL,NULL,NULL,NULL,NULL,NULL,'{}','{"paused":false,"mode":"ALL_NODES","templates":{"exclude":{"names":["alpine"],"tags":[],"pools":[],"vmids":[]}},"nodes":{"exclude":[]},"storage":{},"namePattern":"<name>-replica","limits":{"perSource":1,"perTarget":1,"perStorage":2},"quietHours":[],"timezone":"UTC","sharedStorage":"replicate","fullCloneOnly":"skip","copyFrom":"any","reservePercent":10,"sameName":"merge","outdated":"replace","keepPreviousDays":7,"orphans":"keep"}','[]','[]','[]','{"newWork":"IMMINENT","dueWork":[]}','{"10000":10002,"10100":10105,"10200":10201,"90000":90001}',0,NULL,NULL,'ONLINE','2027-01-03T16:06:37.064+00:00',300,'2027-01-03T16:06:37.064+00:00','2027-01-03T16:12:37.064+00:00','2027-01-03T16:12:37.064+00:00',NULL,NULL,NULL,'{"pve1":{"seenAt":"2027-01-03T16:12:37.064Z","used":2863311530},"pve2":{"seenAt":"2027-01-03T16:12:37.064Z","used":2863311530},"pve3":{"seenAt":"2027-01-03T16:12:37.064Z","used":2863311530},"pve1/data":{"seenAt":"2027-01-03T16:12:37.064Z","total":536870912000,"available":536870912000},"pve1/local":{"seenAt":"2027-01-03T16:12:37.064Z","total":536870912000,"available":536870912000},"pve2/data":{"seenAt":"2027-01-03T16:12:37.064Z","total":536870912000,"available":536870912000},"pve2/local":{"seenAt":"2027-01-03T16:12:37.064Z","total":536870912000,"available":536870912000},"pve3/data":{"seenAt":"2027-01-03T16:12:37.064Z","total":536870912000,"available":536870912000},"pve3/local":{"seenAt":"2027-01-03T16:12:37.064Z","total":536870912000,"available":536870912000}}','2027-01-03T16:06:37.594+00:00','2027-01-03T16:06:50.800+00:00');
INSERT INTO nodes VALUES(1,'lab','pve1','ONLINE','9.2.11',8,34359738368,12,NULL,NULL,NULL);
INSERT INTO nodes VALUES(2,'lab','pve2','ONLINE','9.2.11',8,34359738368,11,NULL,NULL,NULL);
INSERT INTO nodes VALUES(3,'lab','pve3','ONLINE','9.2.11',8,34359738368,2,NULL,NULL,NULL);
INSERT INTO storages VALUES(1,'lab','pve1','data','zfspool',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(2,'lab','pve1','local','dir',0,'import,iso',1,1);
INSERT INTO storages VALUES(3,'lab','pve2','data','zfspool',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(4,'lab','pve2','local','dir',0,'import,iso',1,1);
INSERT INTO storages VALUES(5,'lab','pve3','data','zfspool',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(6,'lab','pve3','local','dir',0,'import,iso',1,1);
INSERT INTO problem_records VALUES('lab/templates/BASE_OF_DELETED_CLASS/406','lab','2027-01-03T16:09:19.326+00:00','INFO','pve1','{"kind":"DEGRADED","code":"BASE_OF_DELETED_CLASS","subject":"templates","vmid":406,"title":"Base of a deleted class","message":"ended (406) on pve1 is a base of the deleted class \"Spring\", so no lookup returns it and nothing copies it.","commands":[]}',0,NULL,0,NULL,0);
INSERT INTO problem_records VALUES('lab/removals/TEMPLATES_IN_USE','lab','2027-01-03T16:09:19.326+00:00','INFO','pve2','{"kind":"PENDING","code":"TEMPLATES_IN_USE","subject":"removals","vmid":10200,"title":"Old templates in use","message":"ended-replica (10200) on pve2 will be removed once no linked clone, copy or class uses it.","commands":["template-hub class show 3"]}',0,NULL,0,NULL,0);
INSERT INTO recovery_states VALUES('lab','0','[]');
INSERT INTO replication_runs VALUES(1,'REPLICATION','lab','BOOT','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,2,2,0,134217728,134217728,0,NULL,'2027-01-03T16:06:39.876+00:00','2027-01-03T16:06:40.761+00:00',NULL,NULL,NULL,NULL,'2027-01-03T16:06:37.064+00:00','2027-01-03T16:06:37.064+00:00','2027-01-03T16:06:40.761+00:00','2027-01-03T16:06:40.237+00:00');
INSERT INTO replication_runs VALUES(2,'CLASS_REPLICATE','lab','COMMAND','FINISHED','SUCCEEDED','{"vmid":401,"generation":"9db6fe9be9e3f001","token":"1x04xqwgwon5b83wzktd"}',1,NULL,NULL,2,2,0,134217728,134217728,0,NULL,'2027-01-03T16:06:59.780+00:00','2027-01-03T16:07:01.459+00:00',NULL,NULL,NULL,NULL,'2027-01-03T16:06:57.064+00:00','2027-01-03T16:06:57.064+00:00','2027-01-03T16:07:01.459+00:00','2027-01-03T16:06:41.446+00:00');
INSERT INTO replication_runs VALUES(3,'CLASS_REPLICATE','lab','COMMAND','FINISHED','SUCCEEDED','{"vmid":402,"generation":"f1f302e0c24e0013","token":"zx3y1r577i1brt5zcoq5"}',2,NULL,NULL,1,1,0,67108864,67108864,0,NULL,'2027-01-03T16:07:18.024+00:00','2027-01-03T16:07:18.881+00:00',NULL,NULL,NULL,NULL,'2027-01-03T16:07:17.064+00:00','2027-01-03T16:07:17.064+00:00','2027-01-03T16:07:18.881+00:00','2027-01-03T16:06:42.390+00:00');
INSERT INTO replication_runs VALUES(4,'CLASS_REPLICATE','lab','COMMAND','FINISHED','SUCCEEDED','{"vmid":410,"generation":"a963c413b8cd1cff","token":"1sm4i51aao5kim54xt8u"}',2,NULL,NULL,1,1,0,67108864,67108864,0,NULL,'2027-01-03T16:07:38.032+00:00','2027-01-03T16:07:38.911+00:00',NULL,NULL,NULL,NULL,'2027-01-03T16:07:37.064+00:00','2027-01-03T16:07:37.064+00:00','2027-01-03T16:07:38.911+00:00','2027-01-03T16:06:43.585+00:00');
INSERT INTO replication_runs VALUES(5,'CLASS_REPLICATE','lab','COMMAND','FINISHED','SUCCEEDED','{"vmid":403,"generation":"b839c52fd85f1eaf","token":"h6itglxl4z58mhu7s3cn"}',2,NULL,NULL,1,1,0,67108864,67108864,0,NULL,'2027-01-03T16:07:57.979+00:00','2027-01-03T16:07:59.667+00:00',NULL,NULL,NULL,NULL,'2027-01-03T16:07:57.064+00:00','2027-01-03T16:07:57.064+00:00','2027-01-03T16:07:59.667+00:00','2027-01-03T16:06:44.441+00:00');
INSERT INTO replication_runs VALUES(6,'CLASS_REPLICATE','lab','COMMAND','FINISHED','SUCCEEDED','{"vmid":404,"generation":"61628f67ee316f57","token":"885zolzbx134b2aekpbl"}',2,NULL,NULL,1,1,0,67108864,67108864,0,NULL,'2027-01-03T16:08:17.992+00:00','2027-01-03T16:08:21.430+00:00',NULL,NULL,NULL,NULL,'2027-01-03T16:08:17.064+00:00','2027-01-03T16:08:17.064+00:00','2027-01-03T16:08:21.430+00:00','2027-01-03T16:06:45.250+00:00');
INSERT INTO replication_runs VALUES(7,'CLASS_REPLICATE','lab','COMMAND','FINISHED','SUCCEEDED','{"vmid":406,"generation":"5818429fcb5d469d","token":"xoqk6n6vnp68ewuowokm"}',3,NULL,NULL,2,2,0,134217728,134217728,0,NULL,'2027-01-03T16:09:00.620+00:00','2027-01-03T16:09:02.416+00:00',NULL,NULL,NULL,NULL,'2027-01-03T16:08:57.064+00:00','2027-01-03T16:08:57.064+00:00','2027-01-03T16:09:02.416+00:00','2027-01-03T16:06:46.741+00:00');
INSERT INTO replication_runs VALUES(8,'CLASS_DELETE','lab','COMMAND','FINISHED','SUCCEEDED','{"token":"2lnvsbwogallw9r0gubv"}',3,NULL,NULL,1,1,0,0,0,0,NULL,NULL,'2027-01-03T16:09:19.326+00:00',NULL,NULL,NULL,NULL,'2027-01-03T16:09:19.064+00:00','2027-01-03T16:09:19.064+00:00','2027-01-03T16:09:19.326+00:00','2027-01-03T16:06:47.158+00:00');
INSERT INTO replication_runs VALUES(9,'CLASS_REPLICATE','lab','COMMAND','FINISHED','SUCCEEDED','{"vmid":407,"generation":"1cbbbebc56f34b2d","token":"0xsqklv4e1yk9xs0t9xn"}',2,NULL,NULL,1,1,0,67108864,67108864,0,NULL,'2027-01-03T16:09:37.975+00:00','2027-01-03T16:09:39.593+00:00',NULL,NULL,NULL,NULL,'2027-01-03T16:09:37.064+00:00','2027-01-03T16:09:37.064+00:00','2027-01-03T16:09:39.593+00:00','2027-01-03T16:06:47.977+00:00');
INSERT INTO replication_runs VALUES(10,'CLASS_REPLICATE','lab','COMMAND','FINISHED','SUCCEEDED','{"vmid":408,"generation":"664a41c7e23cf650","token":"bqiqacgo7qvwntvgdh1p"}',2,NULL,NULL,1,1,0,67108864,67108864,0,NULL,'2027-01-03T16:09:57.978+00:00','2027-01-03T16:09:59.756+00:00',NULL,NULL,NULL,NULL,'2027-01-03T16:09:57.064+00:00','2027-01-03T16:09:57.064+00:00','2027-01-03T16:09:59.756+00:00','2027-01-03T16:06:49.082+00:00');
INSERT INTO replication_runs VALUES(11,'REPLICATION','lab','COMMAND','FINISHED','SUCCEEDED','{"asked":true,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,'2027-01-03T16:12:12.064+00:00',NULL,NULL,NULL,NULL,'2027-01-03T16:12:12.064+00:00','2027-01-03T16:12:12.064+00:00','2027-01-03T16:12:12.064+00:00','2027-01-03T16:06:49.887+00:00');
INSERT INTO replication_runs VALUES(12,'CLASS_REPLICATE','lab','COMMAND','RUNNING',NULL,'{"vmid":409,"generation":"917dcdec592deb6e","token":"vdgxzc9yvr7cdfejmcaf"}',1,NULL,NULL,2,0,0,134217728,33554432,0,NULL,NULL,'2027-01-03T16:12:37.325+00:00',NULL,NULL,NULL,NULL,'2027-01-03T16:12:37.064+00:00','2027-01-03T16:12:37.064+00:00',NULL,'2027-01-03T16:06:50.886+00:00');
INSERT INTO replication_steps VALUES(1,1,'lab','REPLICA','QEMU','DONE',300,'pve1','019240f8218a099c',300,'pve1','pve2',NULL,'LOCAL_MIGRATE','ubuntu-replica',90000,NULL,NULL,NULL,NULL,'k1dvbhv5z7vgt00pgjdt',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":300},{"node":"pve3"}]}],"content":"a72143454dcffdf6"},"prepared":true,"made":"9ab0ef4693fb938d incomplete-90000-ubuntu-replica","identity":"9894eddf8a9fe44a","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[],"bytes":67108864},"avoid":[],"result":{"generation":"9ab0ef4693fb938d","configDigest":"b758eac9a588865a108eef6553519c2013ed56a5"},"cloneStorages":["data"]}','{"template":"b5357ebab775af13","policy":"f46dc598bb22b503","storages":"93761c6702acec81","rights":"e94666b20afcd7ef","method":"90a98a572b0f2719","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536870912000},{"clusterId":"lab","node":"pve2","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-03T16:06:39.529+00:00','2027-01-03T16:06:37.064+00:00','2027-01-03T16:06:38.944+00:00','2027-01-03T16:06:39.834+00:00');
INSERT INTO replication_steps VALUES(2,1,'lab','REPLICA','QEMU','DONE',300,'pve1','019240f8218a099c',300,'pve1','pve3',NULL,'LOCAL_MIGRATE','ubuntu-replica',90001,NULL,NULL,NULL,NULL,'9vz8eksxfkpvnzpn7335',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data","pve3/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve3/data"],"holders":[{"node":"pve1","vmid":300},{"node":"pve2"}]}],"content":"a72143454dcffdf6"},"prepared":true,"made":"a04e22218d6a2449 incomplete-90001-ubuntu-replica","identity":"48da30ca54f28b4e","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve3","pools":[],"bytes":67108864},"avoid":[],"result":{"generation":"a04e22218d6a2449","configDigest":"fa36cb84438489717b6bbd268b34e7821b077f00"},"cloneStorages":["data"]}','{"template":"b5357ebab775af13","policy":"f46dc598bb22b503","storages":"d4f8dd6a88205cf1","rights":"e94666b20afcd7ef","method":"7c2f14191ddad77f","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536870912000},{"clusterId":"lab","node":"pve3","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-03T16:06:39.529+00:00','2027-01-03T16:06:38.944+00:00','2027-01-03T16:06:40.761+00:00','2027-01-03T16:06:39.987+00:00');
INSERT INTO replication_steps VALUES(3,2,'lab','CLASS_BASE','QEMU','DONE',401,'pve1','9db6fe9be9e3f001',401,'pve1','pve2',NULL,'LOCAL_MIGRATE','autostart-replica',10000,NULL,NULL,NULL,NULL,'base-copy-majkgvvyq863wcbmb1jf',NULL,1,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":401},{"node":"pve3"}]}],"content":"a72143454dcffdf6"},"prepared":true,"made":"758d33308186fee1 incomplete-10000-autostart-replica","identity":"fb55b83ce6980abf","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[],"bytes":67108864},"avoid":[],"result":{"generation":"758d33308186fee1","configDigest":"28be1e9339b126e202c3f23133403aaed2fe7834"},"cloneStorages":["data"]}',NULL,NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-03T16:06:41.057+00:00','2027-01-03T16:06:57.064+00:00','2027-01-03T16:06:58.870+00:00','2027-01-03T16:06:41.291+00:00');
INSERT INTO replication_steps VALUES(4,2,'lab','CLASS_BASE','QEMU','DONE',401,'pve1','9db6fe9be9e3f001',401,'pve1','pve3',NULL,'LOCAL_MIGRATE','autostart-replica',10001,NULL,NULL,NULL,NULL,'base-copy-c6gfc0rgps2syvlw1vae',NULL,1,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["pve1/data","pve3/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve3/data"],"holders":[{"node":"pve1","vmid":401},{"node":"pve2"}]}],"content":"a72143454dcffdf6"},"prepared":true,"made":"04d14155fa24cf5c incomplete-10001-autostart-replica","identity":"9f40e62ff8888eb5","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve3","pools":[],"bytes":67108864},"avoid":[],"result":{"generation":"04d14155fa24cf5c","configDigest":"c5176bda3b8ec6ec46d541e53bd1f0524f94ef20"},"cloneStorages":["data"]}',NULL,NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-03T16:06:41.057+00:00','2027-01-03T16:06:58.870+00:00','2027-01-03T16:07:01.459+00:00','2027-01-03T16:06:41.435+00:00');
INSERT INTO replication_steps VALUES(5,3,'lab','CLASS_BASE','QEMU','DONE',402,'pve1','f1f302e0c24e0013',402,'pve1','pve2',NULL,'LOCAL_MIGRATE','iso-replica',10100,NULL,NULL,NULL,NULL,'base-copy-71braikpr6seanlf61fr',NULL,2,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":["ide2"],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10100,"last":10199},"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":402}]}],"content":"1e5c0c03bf2bf2a6"},"prepared":true,"bootOrder":"order=scsi0","made":"c1dd63d85d8e1576 incomplete-10100-iso-replica","identity":"ed6d6ba079660e89","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[],"bytes":67108864},"avoid":[],"result":{"generation":"c1dd63d85d8e1576","configDigest":"64f6d08c009d0358b43533bc8e958aea0d6e54a8"},"cloneStorages":["data"]}',NULL,NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-03T16:06:42.119+00:00','2027-01-03T16:07:17.064+00:00','2027-01-03T16:07:18.881+00:00','2027-01-03T16:06:42.375+00:00');
INSERT INTO replication_steps VALUES(6,4,'lab','CLASS_BASE','QEMU','DONE',410,'pve1','a963c413b8cd1cff',410,'pve1','pve2',NULL,'LOCAL_MIGRATE','bootdisk-replica',10101,NULL,NULL,NULL,NULL,'base-copy-thedj83oanoikuvl7b4j',NULL,2,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":["ide2"],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10100,"last":10199},"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":410}]}],"content":"d1a7817ae096fb8d"},"prepared":true,"bootOrder":"order=scsi0","made":"e635c8fc2f62842b incomplete-10101-bootdisk-replica","identity":"2c87cd04a4c60724","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[],"bytes":67108864},"avoid":[],"cloneStorages":["data"]}',NULL,NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-03T16:06:43.310+00:00','2027-01-03T16:07:37.064+00:00','2027-01-03T16:07:38.911+00:00','2027-01-03T16:06:43.566+00:00');
INSERT INTO replication_steps VALUES(7,5,'lab','CLASS_BASE','QEMU','DONE',403,'pve1','b839c52fd85f1eaf',403,'pve1','pve2',NULL,'LOCAL_MIGRATE','password-replica',10102,NULL,NULL,NULL,NULL,'base-copy-ysogy3ovua03i7t6krg2',NULL,2,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10100,"last":10199},"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":403}]}],"content":"e477e68229fdff88"},"prepared":true,"made":"6c2e1b60066734f5 incomplete-10102-password-replica","identity":"7526be7d782057df","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[],"bytes":67108864},"avoid":[],"result":{"generation":"6c2e1b60066734f5","configDigest":"12ffd85df5d5a2cb895a44fd8e2ae62b9d37f957"},"cloneStorages":["data"]}',NULL,NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-03T16:06:44.253+00:00','2027-01-03T16:07:57.064+00:00','2027-01-03T16:07:59.667+00:00','2027-01-03T16:06:44.416+00:00');
INSERT INTO replication_steps VALUES(8,6,'lab','CLASS_BASE','LXC','DONE',404,'pve1','61628f67ee316f57',404,'pve1','pve2',NULL,'LOCAL_MIGRATE','container-replica',10103,NULL,NULL,NULL,NULL,'base-copy-wn5ov0d9s1gcnsmxxdga',NULL,2,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10100,"last":10199},"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":404}]}],"content":"e3225535566c692a"},"prepared":true,"made":"e6a62fc19cbe35df incomplete-10103-container-replica","identity":"8d8f6f778488fc26","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[],"bytes":67108864},"avoid":[],"result":{"generation":"e6a62fc19cbe35df","configDigest":"9ddb48f75819c0664bc529a28769dd9bf155d5ce"},"cloneStorages":["data"]}',NULL,NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-03T16:06:45.032+00:00','2027-01-03T16:08:17.064+00:00','2027-01-03T16:08:21.430+00:00','2027-01-03T16:06:45.223+00:00');
INSERT INTO replication_steps VALUES(9,7,'lab','CLASS_BASE','QEMU','DONE',406,'pve1','5818429fcb5d469d',406,'pve1','pve2',NULL,'LOCAL_MIGRATE','ended-replica',10200,NULL,NULL,NULL,NULL,'base-copy-p0f9g9pqetaw1orocgm5',NULL,3,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10200,"last":10299},"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":406},{"node":"pve3"}]}],"content":"a72143454dcffdf6"},"prepared":true,"made":"81836f4f60895390 incomplete-10200-ended-replica","identity":"55cb0e470cbedb15","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[],"bytes":67108864},"avoid":[],"result":{"generation":"81836f4f60895390","configDigest":"60e43eac82c91955571443f5ca98eed69e4dfd85"},"cloneStorages":["data"]}',NULL,NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-03T16:06:46.317+00:00','2027-01-03T16:08:57.064+00:00','2027-01-03T16:08:59.679+00:00','2027-01-03T16:06:46.549+00:00');
INSERT INTO replication_steps VALUES(10,7,'lab','CLASS_BASE','QEMU','DONE',406,'pve1','5818429fcb5d469d',406,'pve1','pve3',NULL,'LOCAL_MIGRATE','ended-replica',10201,NULL,NULL,NULL,NULL,'base-copy-g79ujxjmarik3la6904b',NULL,3,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10200,"last":10299},"storages":["pve1/data","pve3/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve3/data"],"holders":[{"node":"pve1","vmid":406},{"node":"pve2"}]}],"content":"a72143454dcffdf6"},"prepared":true,"made":"63308c4467e213ad incomplete-10201-ended-replica","identity":"bc0de7341e0f1358","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve3","pools":[],"bytes":67108864},"avoid":[],"result":{"generation":"63308c4467e213ad","configDigest":"7cc04a830246edac86ff0cd9442d765e6ca3596a"},"cloneStorages":["data"]}',NULL,NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-03T16:06:46.317+00:00','2027-01-03T16:08:59.679+00:00','2027-01-03T16:09:02.416+00:00','2027-01-03T16:06:46.727+00:00');
INSERT INTO replication_steps VALUES(11,8,'lab','REMOVE','QEMU','DONE',0,NULL,NULL,NULL,NULL,'pve3',NULL,'REMOVE','ended-replica',10201,NULL,NULL,NULL,NULL,'dfen3yesohoffkglxmhm',NULL,3,NULL,'{"recipe":{"stop":true,"classId":3,"halfMade":false,"after":[]}}',NULL,NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-03T16:06:47.033+00:00','2027-01-03T16:09:19.064+00:00','2027-01-03T16:09:19.326+00:00','2027-01-03T16:06:47.141+00:00');
INSERT INTO replication_steps VALUES(12,9,'lab','CLASS_BASE','QEMU','DONE',407,'pve1','1cbbbebc56f34b2d',407,'pve1','pve2',NULL,'LOCAL_MIGRATE','corrected-replica',10104,NULL,NULL,NULL,NULL,'base-copy-dfuuidgnyzgpussxgeal',NULL,2,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10100,"last":10199},"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":407}]}],"content":"a72143454dcffdf6"},"prepared":true,"made":"040789df5c08b505 incomplete-10104-corrected-replica","identity":"16fccc23e7c48e0c","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[],"bytes":67108864},"avoid":[],"result":{"generation":"040789df5c08b505","configDigest":"25e605a4874e4c8646f89650ce08154ce6122f8d"},"cloneStorages":["data"]}',NULL,NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-03T16:06:47.747+00:00','2027-01-03T16:09:37.064+00:00','2027-01-03T16:09:39.593+00:00','2027-01-03T16:06:47.960+00:00');
INSERT INTO replication_steps VALUES(13,10,'lab','CLASS_BASE','QEMU','DONE',408,'pve1','664a41c7e23cf650',408,'pve1','pve2',NULL,'LOCAL_MIGRATE','tampered-replica',10105,NULL,NULL,NULL,NULL,'base-copy-43m5wcosvz580pru0kym',NULL,2,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10100,"last":10199},"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":408}]}],"content":"a72143454dcffdf6"},"prepared":true,"made":"c1edf605f50dfd86 incomplete-10105-tampered-replica","identity":"56e40735f24fe8e4","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[],"bytes":67108864},"avoid":[],"result":{"generation":"c1edf605f50dfd86","configDigest":"7111fdd086848a74df4fdb41d8208e6338fea8f3"},"cloneStorages":["data"]}',NULL,NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-03T16:06:48.615+00:00','2027-01-03T16:09:57.064+00:00','2027-01-03T16:09:59.756+00:00','2027-01-03T16:06:49.067+00:00');
INSERT INTO replication_steps VALUES(14,12,'lab','CLASS_BASE','QEMU','MIGRATING',409,'pve1','917dcdec592deb6e',409,'pve1','pve2',NULL,'LOCAL_MIGRATE','unfinished-replica',10002,NULL,NULL,NULL,NULL,'base-copy-n77uiu6p156ymtue7wvk','UPID:pve1:000005CD:00060AFD:6B3A7375:qmigrate:10002:hub@pve!hub:',1,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":409},{"node":"pve3"}]}],"content":"a72143454dcffdf6"},"prepared":true,"made":"48ae551e6242d56f incomplete-10002-unfinished-replica","identity":"e0b3506968436d29","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[],"bytes":67108864},"avoid":[]}',NULL,NULL,0,NULL,NULL,67108864,33554432,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-03T16:06:50.755+00:00','2027-01-03T16:12:37.064+00:00',NULL,'2027-01-03T16:06:50.885+00:00');
INSERT INTO replication_steps VALUES(15,12,'lab','CLASS_BASE','QEMU','PLANNED',409,'pve1','917dcdec592deb6e',NULL,NULL,'pve3',NULL,'LOCAL_MIGRATE','unfinished-replica',NULL,NULL,NULL,NULL,NULL,'base-copy-xmms6z1ayqsc7ewngz3a',NULL,1,NULL,'{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["pve1/data","pve3/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve3/data"],"holders":[{"node":"pve1","vmid":409},{"node":"pve2"}]}],"content":"a72143454dcffdf6"}}',NULL,NULL,0,NULL,NULL,67108864,0,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-03T16:06:50.755+00:00',NULL,NULL,'2027-01-03T16:06:50.755+00:00');
INSERT INTO leases VALUES('replication/lab','vm/8282/83we0y2evggcr3ziosiu/f5f4690ed2ca',12,'2027-01-03T16:13:02.064+00:00');
INSERT INTO servers VALUES('vm/8282/83we0y2evggcr3ziosiu/f5f4690ed2ca','["lab"]','[]','2027-01-03T16:06:37.064+00:00','2027-01-03T16:13:02.064+00:00');
INSERT INTO idempotent_results VALUES('replication/class-1-after-0','submit','766093f45345bbbb51c7ec56907e1be6ec9413a7b60364df8c83305463ccc185','[2]','2027-01-03T16:06:57.064+00:00');
INSERT INTO idempotent_results VALUES('replication/class-2-after-0','submit','e3b35300e9cb1385b5ab100de618254eec79d830ce7d16daa963401f59890d39','[3]','2027-01-03T16:07:17.064+00:00');
INSERT INTO idempotent_results VALUES('replication/class-2-after-3','submit','d016251cb8f3ff87d2935fd6dc647c572f93c3da6df61b511c91a45e168b47eb','[4]','2027-01-03T16:07:37.064+00:00');
INSERT INTO idempotent_results VALUES('replication/class-2-after-4','submit','8b30b68841425f7a88d3546ba78bc3245d3e310ad482199417387116024be707','[5]','2027-01-03T16:07:57.064+00:00');
INSERT INTO idempotent_results VALUES('replication/class-2-after-5','submit','5c7d2991ccb9bced7dffb3e965eed2239182806691e739a2a037702d97dc9fb0','[6]','2027-01-03T16:08:17.064+00:00');
INSERT INTO idempotent_results VALUES('replication/class-3-after-0','submit','2c6b3ec0191e2172d239ba9c258e0ce895278f4644fd6c33bc1e5de2045c68ea','[7]','2027-01-03T16:08:57.064+00:00');
INSERT INTO idempotent_results VALUES('replication/class-3-after-7','submit','5dbd3838e78b9e7b5a10bf68f228a63498667ce7aa30b439e30f74b4a31b0adf','[8]','2027-01-03T16:09:19.064+00:00');
INSERT INTO idempotent_results VALUES('replication/class-2-after-6','submit','4578f2392335a9e001d3f55611d9d6bd43466d31644e3a8a74f4ac9efadb6b3e','[9]','2027-01-03T16:09:37.064+00:00');
INSERT INTO idempotent_results VALUES('replication/class-2-after-9','submit','53a65bb6d27e1d7b79d1c7e4bc339dcc5f221a140b05a793edd56cc98746211a','[10]','2027-01-03T16:09:57.064+00:00');
INSERT INTO idempotent_results VALUES('replication/class-1-after-2','submit','d04d07dd3abecd0b7cc248a52b5127b73072560917860cb126361b7342efa7a8','[12]','2027-01-03T16:12:37.064+00:00');
INSERT INTO templates VALUES(1,'ubuntu',300,'127.0.1.1','pve1',0,NULL,NULL,'2027-01-03T16:12:37.064+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-03T16:06:37.064+00:00','2027-01-03T16:06:38.854+00:00','2027-01-03T16:06:37.064+00:00',NULL,NULL,NULL,'62c8840d3e2ab175ee19ec54cd6362a7d8aa7419',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'019240f8218a099c','f61842145b986268','e10e36b637cfca20','019240f8218a099c','UNKNOWN',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"019240f8218a099c","disks":[{"drive":"scsi0","volume":"data:base-300-disk-0","size":67108864}],"readAt":1798992397064,"moves":[]}');
INSERT INTO templates VALUES(2,'alpine',301,'127.0.1.1','pve1',0,NULL,NULL,'2027-01-03T16:12:37.064+00:00',0,NULL,'lab','LXC','PRESENT','2027-01-03T16:06:37.064+00:00','2027-01-03T16:06:38.854+00:00','2027-01-03T16:06:37.064+00:00',NULL,NULL,NULL,'b45fc7053c2666cb5e099725fd9cd35c544631e6',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'6c1579354e773e47','a3fab10fd00659a5','7a14c65b9530e672','6c1579354e773e47','UNKNOWN',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"6c1579354e773e47","disks":[{"drive":"rootfs","volume":"data:base-301-disk-0","size":67108864}],"readAt":1798992397064,"moves":[]}');
INSERT INTO templates VALUES(3,'ubuntu-replica',90000,'127.0.1.1','pve2',1,300,'pve1','2027-01-03T16:12:37.064+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-03T16:06:39.847+00:00','2027-01-03T16:06:40.077+00:00','2027-01-03T16:06:38.944+00:00',NULL,NULL,NULL,'b758eac9a588865a108eef6553519c2013ed56a5',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'9ab0ef4693fb938d','5a1988e57a708db7','9894eddf8a9fe44a','019240f8218a099c',NULL,NULL,NULL,NULL,NULL,'019240f8218a099c',NULL,NULL,'2027-01-03T16:06:37.064+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'a72143454dcffdf6',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"9ab0ef4693fb938d","disks":[{"drive":"scsi0","volume":"data:base-90000-disk-0","size":67108864}],"readAt":1798992400761,"moves":[]}');
INSERT INTO templates VALUES(4,'ubuntu-replica',90001,'127.0.1.1','pve3',1,300,'pve1','2027-01-03T16:12:37.064+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-03T16:06:39.989+00:00','2027-01-03T16:06:40.078+00:00','2027-01-03T16:06:40.761+00:00',NULL,NULL,NULL,'fa36cb84438489717b6bbd268b34e7821b077f00',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'a04e22218d6a2449','0b35661f511c9465','48da30ca54f28b4e','019240f8218a099c',NULL,NULL,NULL,NULL,NULL,'019240f8218a099c',NULL,NULL,'2027-01-03T16:06:38.944+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'a72143454dcffdf6',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"a04e22218d6a2449","disks":[{"drive":"scsi0","volume":"data:base-90001-disk-0","size":67108864}],"readAt":1798992400761,"moves":[]}');
INSERT INTO templates VALUES(5,'autostart',401,'127.0.1.1','pve1',1,300,'pve1','2027-01-03T16:12:37.064+00:00',1,1,'lab','QEMU','PRESENT','2027-01-03T16:06:57.064+00:00','2027-01-03T16:06:40.740+00:00','2027-01-03T16:06:57.064+00:00',NULL,NULL,NULL,'cdde73c39dbd8826755852536f6ce4d9656c8fce',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'9db6fe9be9e3f001','636421932e93f417','5ba457a20332848a','019240f8218a099c','CONVERTED',NULL,NULL,NULL,NULL,'019240f8218a099c',NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"9db6fe9be9e3f001","disks":[{"drive":"scsi0","volume":"data:base-401-disk-0","size":67108864}],"readAt":1798992417064,"moves":[]}');
INSERT INTO templates VALUES(6,'autostart-replica',10000,'127.0.1.1','pve2',1,401,'pve1','2027-01-03T16:12:37.064+00:00',1,1,'lab','QEMU','PRESENT','2027-01-03T16:06:41.304+00:00','2027-01-03T16:06:41.559+00:00','2027-01-03T16:06:58.870+00:00',NULL,NULL,NULL,'28be1e9339b126e202c3f23133403aaed2fe7834',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'758d33308186fee1','5c6a5ea277dddf71','fb55b83ce6980abf','019240f8218a099c',NULL,NULL,NULL,NULL,NULL,'9db6fe9be9e3f001',NULL,NULL,'2027-01-03T16:06:57.064+00:00',NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,1,'{"generation":"758d33308186fee1","disks":[{"drive":"scsi0","volume":"data:base-10000-disk-0","size":67108864}],"readAt":1798992427064,"moves":[]}');
INSERT INTO templates VALUES(7,'autostart-replica',10001,'127.0.1.1','pve3',1,401,'pve1','2027-01-03T16:12:37.064+00:00',1,1,'lab','QEMU','PRESENT','2027-01-03T16:06:41.437+00:00','2027-01-03T16:06:41.560+00:00','2027-01-03T16:07:01.459+00:00',NULL,NULL,NULL,'c5176bda3b8ec6ec46d541e53bd1f0524f94ef20',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'04d14155fa24cf5c','0d68c5bd67df2cde','9f40e62ff8888eb5','019240f8218a099c',NULL,NULL,NULL,NULL,NULL,'9db6fe9be9e3f001',NULL,NULL,'2027-01-03T16:06:58.870+00:00',NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,1,'{"generation":"04d14155fa24cf5c","disks":[{"drive":"scsi0","volume":"data:base-10001-disk-0","size":67108864}],"readAt":1798992427064,"moves":[]}');
INSERT INTO templates VALUES(8,'iso',402,'127.0.1.1','pve1',1,300,'pve1','2027-01-03T16:12:37.064+00:00',1,2,'lab','QEMU','PRESENT','2027-01-03T16:07:17.064+00:00','2027-01-03T16:06:41.915+00:00','2027-01-03T16:07:17.064+00:00',NULL,NULL,NULL,'c8b703eef3552536e50d5e854a8a324298bb01cf',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data,local',0,1,'f1f302e0c24e0013','9d437dbc744222ff','30a43bd63115b096','019240f8218a099c','CONVERTED',NULL,NULL,NULL,NULL,'019240f8218a099c',NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"f1f302e0c24e0013","disks":[{"drive":"scsi0","volume":"data:base-402-disk-0","size":67108864}],"readAt":1798992437064,"moves":[]}');
INSERT INTO templates VALUES(9,'iso-replica',10100,'127.0.1.1','pve2',1,402,'pve1','2027-01-03T16:12:37.064+00:00',1,2,'lab','QEMU','PRESENT','2027-01-03T16:06:42.384+00:00','2027-01-03T16:06:42.543+00:00','2027-01-03T16:07:18.881+00:00',NULL,NULL,NULL,'64f6d08c009d0358b43533bc8e958aea0d6e54a8',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'c1dd63d85d8e1576','88ca7466b4e23705','ed6d6ba079660e89','019240f8218a099c',NULL,NULL,NULL,NULL,NULL,'f1f302e0c24e0013',NULL,NULL,'2027-01-03T16:07:17.064+00:00',NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,1,'{"generation":"c1dd63d85d8e1576","disks":[{"drive":"scsi0","volume":"data:base-10100-disk-0","size":67108864}],"readAt":1798992442064,"moves":[]}');
INSERT INTO templates VALUES(10,'bootdisk',410,'127.0.1.1','pve1',1,300,'pve1','2027-01-03T16:12:37.064+00:00',1,2,'lab','QEMU','PRESENT','2027-01-03T16:07:37.064+00:00','2027-01-03T16:06:43.087+00:00','2027-01-03T16:07:37.064+00:00',NULL,NULL,NULL,'e46321b40d277c16d946fb50e6bb27503654cd8d',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data,local',0,1,'a963c413b8cd1cff','a79d006f686b2167','d5baad9b5147dd55','019240f8218a099c','CONVERTED',NULL,NULL,NULL,NULL,'019240f8218a099c',NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"a963c413b8cd1cff","disks":[{"drive":"scsi0","volume":"data:base-410-disk-0","size":67108864}],"readAt":1798992457064,"moves":[]}');
INSERT INTO templates VALUES(11,'bootdisk-replica',10101,'127.0.1.1','pve2',1,410,'pve1','2027-01-03T16:12:37.064+00:00',1,2,'lab','QEMU','PRESENT','2027-01-03T16:06:43.575+00:00','2027-01-03T16:06:43.698+00:00','2027-01-03T16:07:38.911+00:00',NULL,NULL,NULL,'18b51d060ee71fffacbd5031cad065a4c97e52a1',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'e635c8fc2f62842b','14c2c1f7b671314d','2c87cd04a4c60724','019240f8218a099c',NULL,NULL,NULL,NULL,NULL,'a963c413b8cd1cff',NULL,NULL,'2027-01-03T16:07:37.064+00:00',NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,1,'{"generation":"e635c8fc2f62842b","disks":[{"drive":"scsi0","volume":"data:base-10101-disk-0","size":67108864}],"readAt":1798992472064,"moves":[]}');
INSERT INTO templates VALUES(12,'password',403,'127.0.1.1','pve1',1,300,'pve1','2027-01-03T16:12:37.064+00:00',1,2,'lab','QEMU','PRESENT','2027-01-03T16:07:57.064+00:00','2027-01-03T16:06:44.101+00:00','2027-01-03T16:07:57.064+00:00',NULL,NULL,NULL,'094844436d99583b81ddce20e038d8afa696310a',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'b839c52fd85f1eaf','95c96650a86fdcb4','ec223dcaf3dfa7c7','019240f8218a099c','CONVERTED',NULL,NULL,NULL,NULL,'019240f8218a099c',NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,'69e8341392946981',NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"b839c52fd85f1eaf","disks":[{"drive":"scsi0","volume":"data:base-403-disk-0","size":67108864}],"cloudinit":"data:vm-403-cloudinit","readAt":1798992477064,"moves":[]}');
INSERT INTO templates VALUES(13,'password-replica',10102,'127.0.1.1','pve2',1,403,'pve1','2027-01-03T16:12:37.064+00:00',1,2,'lab','QEMU','PRESENT','2027-01-03T16:06:44.419+00:00','2027-01-03T16:06:44.615+00:00','2027-01-03T16:07:59.667+00:00',NULL,NULL,NULL,'12ffd85df5d5a2cb895a44fd8e2ae62b9d37f957',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'6c2e1b60066734f5','d9f25ed097f5d8ef','7526be7d782057df','019240f8218a099c',NULL,NULL,NULL,NULL,NULL,'b839c52fd85f1eaf',NULL,NULL,'2027-01-03T16:07:57.064+00:00',NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,'b82e4693210ad0d2',NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,1,'{"generation":"6c2e1b60066734f5","disks":[{"drive":"scsi0","volume":"data:base-10102-disk-0","size":67108864}],"cloudinit":"data:vm-10102-cloudinit","readAt":1798992497064,"moves":[]}');
INSERT INTO templates VALUES(14,'container',404,'127.0.1.1','pve1',1,301,'pve1','2027-01-03T16:12:37.064+00:00',1,2,'lab','LXC','PRESENT','2027-01-03T16:08:17.064+00:00','2027-01-03T16:06:44.737+00:00','2027-01-03T16:08:17.064+00:00',NULL,NULL,NULL,'3ec0b2dc7e631fac01f7fcdf25fe39d941d3e2c3',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'61628f67ee316f57','a0265d364d094097','f2b427e886f97c87','6c1579354e773e47','CONVERTED',NULL,NULL,NULL,NULL,'6c1579354e773e47',NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"61628f67ee316f57","disks":[{"drive":"rootfs","volume":"data:base-404-disk-0","size":67108864}],"readAt":1798992497064,"moves":[]}');
INSERT INTO templates VALUES(15,'container-replica',10103,'127.0.1.1','pve2',1,404,'pve1','2027-01-03T16:12:37.064+00:00',1,2,'lab','LXC','PRESENT','2027-01-03T16:06:45.237+00:00','2027-01-03T16:06:45.484+00:00','2027-01-03T16:08:21.430+00:00',NULL,NULL,NULL,'9ddb48f75819c0664bc529a28769dd9bf155d5ce',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'e6a62fc19cbe35df','834f96aa21e4906c','8d8f6f778488fc26','6c1579354e773e47',NULL,NULL,NULL,NULL,NULL,'61628f67ee316f57',NULL,NULL,'2027-01-03T16:08:17.064+00:00',NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,1,'{"generation":"e6a62fc19cbe35df","disks":[{"drive":"rootfs","volume":"data:basevol-10103-disk-0","size":67108864}],"readAt":1798992517064,"moves":[]}');
INSERT INTO templates VALUES(16,'single',405,'127.0.1.1','pve1',1,300,'pve1','2027-01-03T16:12:37.064+00:00',1,2,'lab','QEMU','PRESENT','2027-01-03T16:08:37.064+00:00','2027-01-03T16:06:45.669+00:00','2027-01-03T16:08:37.064+00:00',NULL,NULL,NULL,'7108a3a5a57001145b8a9f64f5616b639a1f831c',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'57949ebf9a9b339b','fcad690810daca1a','eaf0261294f6d2f3','019240f8218a099c','CONVERTED',NULL,NULL,NULL,NULL,'019240f8218a099c',NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"57949ebf9a9b339b","disks":[{"drive":"scsi0","volume":"data:base-405-disk-0","size":67108864}],"readAt":1798992517064,"moves":[]}');
INSERT INTO templates VALUES(17,'ended',406,'127.0.1.1','pve1',1,300,'pve1','2027-01-03T16:12:37.064+00:00',1,3,'lab','QEMU','PRESENT','2027-01-03T16:08:57.064+00:00','2027-01-03T16:06:46.060+00:00','2027-01-03T16:08:57.064+00:00',NULL,NULL,NULL,'6ec204c63ac88e5b15f3b9e72fb0552a10521ea3',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'5818429fcb5d469d','dd872f2971273805','aff71c3aa9aea26f','019240f8218a099c','CONVERTED',NULL,NULL,NULL,NULL,'019240f8218a099c',NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"5818429fcb5d469d","disks":[{"drive":"scsi0","volume":"data:base-406-disk-0","size":67108864}],"readAt":1798992537064,"moves":[]}');
INSERT INTO templates VALUES(18,'ended-replica',10200,'127.0.1.1','pve2',1,406,'pve1','2027-01-03T16:12:37.064+00:00',1,3,'lab','QEMU','PRESENT','2027-01-03T16:06:46.552+00:00','2027-01-03T16:06:46.913+00:00','2027-01-03T16:08:59.679+00:00',NULL,NULL,NULL,'60e43eac82c91955571443f5ca98eed69e4dfd85',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'81836f4f60895390','831c31ded4263c12','55cb0e470cbedb15','019240f8218a099c',NULL,NULL,NULL,NULL,NULL,'5818429fcb5d469d',NULL,NULL,'2027-01-03T16:08:57.064+00:00',NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,1,'{"generation":"81836f4f60895390","disks":[{"drive":"scsi0","volume":"data:base-10200-disk-0","size":67108864}],"readAt":1798992559064,"moves":[]}');
INSERT INTO templates VALUES(20,'corrected',407,'127.0.1.1','pve1',1,300,'pve1','2027-01-03T16:12:37.064+00:00',1,2,'lab','QEMU','PRESENT','2027-01-03T16:09:37.064+00:00','2027-01-03T16:06:49.345+00:00','2027-01-03T16:09:37.064+00:00',NULL,NULL,NULL,'e615b19164f9f3897a5db4b3c619a9fafd154362',NULL,2147483648,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'1cbbbebc56f34b2d','e07e4b871834367d','298831eb4c016c41','019240f8218a099c','CONVERTED',NULL,NULL,NULL,NULL,'019240f8218a099c',NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"1cbbbebc56f34b2d","disks":[{"drive":"scsi0","volume":"data:base-407-disk-0","size":67108864}],"readAt":1798992652064,"moves":[]}');
INSERT INTO templates VALUES(21,'corrected-replica',10104,'127.0.1.1','pve2',1,407,'pve1','2027-01-03T16:12:37.064+00:00',1,2,'lab','QEMU','PRESENT','2027-01-03T16:06:47.963+00:00','2027-01-03T16:06:48.098+00:00','2027-01-03T16:09:39.593+00:00',NULL,NULL,NULL,'25e605a4874e4c8646f89650ce08154ce6122f8d',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'040789df5c08b505','a8c7c74826ee9bc9','16fccc23e7c48e0c','019240f8218a099c',NULL,NULL,NULL,NULL,NULL,'1cbbbebc56f34b2d',NULL,NULL,'2027-01-03T16:09:37.064+00:00',NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,1,'{"generation":"040789df5c08b505","disks":[{"drive":"scsi0","volume":"data:base-10104-disk-0","size":67108864}],"readAt":1798992592064,"moves":[]}');
INSERT INTO templates VALUES(22,'tampered',408,'127.0.1.1','pve1',1,300,'pve1','2027-01-03T16:12:37.064+00:00',1,2,'lab','QEMU','PRESENT','2027-01-03T16:09:57.064+00:00','2027-01-03T16:06:48.357+00:00','2027-01-03T16:09:57.064+00:00',NULL,NULL,NULL,'5ee1f2e263a1e000936fd8a4c19bf6205f7dd6eb',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'664a41c7e23cf650','aa1e03c8437d2dab','afe93fd967bb7e40','019240f8218a099c','CONVERTED',NULL,NULL,NULL,NULL,'019240f8218a099c',NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"664a41c7e23cf650","disks":[{"drive":"scsi0","volume":"data:base-408-disk-0","size":67108864}],"readAt":1798992597064,"moves":[]}');
INSERT INTO templates VALUES(23,'tampered-replica',10105,'127.0.1.1','pve2',1,408,'pve1','2027-01-03T16:12:37.064+00:00',1,2,'lab','QEMU','PRESENT','2027-01-03T16:06:49.076+00:00','2027-01-03T16:06:49.357+00:00','2027-01-03T16:09:59.756+00:00',NULL,NULL,NULL,'a9f7f8e0b67e5ca27cd5e5338832cbe4e314c746',NULL,2147483648,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'c1edf605f50dfd86','1d45c4414135e9c4','56e40735f24fe8e4','019240f8218a099c',NULL,NULL,NULL,NULL,NULL,'664a41c7e23cf650',NULL,NULL,'2027-01-03T16:09:57.064+00:00',NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,1,'{"generation":"c1edf605f50dfd86","disks":[{"drive":"scsi0","volume":"data:base-10105-disk-0","size":67108864}],"readAt":1798992652064,"moves":[]}');
INSERT INTO templates VALUES(24,'unfinished',409,'127.0.1.1','pve1',1,300,'pve1','2027-01-03T16:12:37.064+00:00',1,1,'lab','QEMU','PRESENT','2027-01-03T16:12:37.064+00:00','2027-01-03T16:06:50.514+00:00','2027-01-03T16:12:37.064+00:00',NULL,NULL,NULL,'3c5d56dd4f134a5720f86c2ca32f999ece18fc27',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'917dcdec592deb6e','294301d8e0cef026','e73e14446e2b5b8b','019240f8218a099c','CONVERTED',NULL,NULL,NULL,NULL,'019240f8218a099c',NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"917dcdec592deb6e","disks":[{"drive":"scsi0","volume":"data:base-409-disk-0","size":67108864}],"readAt":1798992757064,"moves":[]}');
INSERT INTO template_changes VALUES(1,'2027-01-03T16:06:37.064+00:00','DISCOVERED',1,'lab',300,'ubuntu','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(2,'2027-01-03T16:06:37.064+00:00','DISCOVERED',2,'lab',301,'alpine','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(3,'2027-01-03T16:06:38.944+00:00','REPLICATED',3,'lab',90000,'ubuntu-replica','pve2',NULL,1,NULL);
INSERT INTO template_changes VALUES(4,'2027-01-03T16:06:40.761+00:00','REPLICATED',4,'lab',90001,'ubuntu-replica','pve3',NULL,1,NULL);
INSERT INTO template_changes VALUES(5,'2027-01-03T16:06:57.064+00:00','DISCOVERED',5,'lab',401,'autostart','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(6,'2027-01-03T16:06:57.064+00:00','REGISTERED',5,'lab',401,'autostart','pve1',NULL,NULL,'base of class 1');
INSERT INTO template_changes VALUES(7,'2027-01-03T16:06:58.870+00:00','REPLICATED',6,'lab',10000,'autostart-replica','pve2',NULL,2,'class base');
INSERT INTO template_changes VALUES(8,'2027-01-03T16:07:01.459+00:00','REPLICATED',7,'lab',10001,'autostart-replica','pve3',NULL,2,'class base');
INSERT INTO template_changes VALUES(9,'2027-01-03T16:07:17.064+00:00','DISCOVERED',8,'lab',402,'iso','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(10,'2027-01-03T16:07:17.064+00:00','REGISTERED',8,'lab',402,'iso','pve1',NULL,NULL,'base of class 2');
INSERT INTO template_changes VALUES(11,'2027-01-03T16:07:18.881+00:00','REPLICATED',9,'lab',10100,'iso-replica','pve2',NULL,3,'class base');
INSERT INTO template_changes VALUES(12,'2027-01-03T16:07:37.064+00:00','DISCOVERED',10,'lab',410,'bootdisk','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(13,'2027-01-03T16:07:37.064+00:00','REGISTERED',10,'lab',410,'bootdisk','pve1',NULL,NULL,'base of class 2');
INSERT INTO template_changes VALUES(14,'2027-01-03T16:07:38.911+00:00','REPLICATED',11,'lab',10101,'bootdisk-replica','pve2',NULL,4,'class base');
INSERT INTO template_changes VALUES(15,'2027-01-03T16:07:57.064+00:00','DISCOVERED',12,'lab',403,'password','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(16,'2027-01-03T16:07:57.064+00:00','REGISTERED',12,'lab',403,'password','pve1',NULL,NULL,'base of class 2');
INSERT INTO template_changes VALUES(17,'2027-01-03T16:07:59.667+00:00','REPLICATED',13,'lab',10102,'password-replica','pve2',NULL,5,'class base');
INSERT INTO template_changes VALUES(18,'2027-01-03T16:08:17.064+00:00','DISCOVERED',14,'lab',404,'container','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(19,'2027-01-03T16:08:17.064+00:00','REGISTERED',14,'lab',404,'container','pve1',NULL,NULL,'base of class 2');
INSERT INTO template_changes VALUES(20,'2027-01-03T16:08:21.430+00:00','REPLICATED',15,'lab',10103,'container-replica','pve2',NULL,6,'class base');
INSERT INTO template_changes VALUES(21,'2027-01-03T16:08:37.064+00:00','DISCOVERED',16,'lab',405,'single','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(22,'2027-01-03T16:08:37.064+00:00','REGISTERED',16,'lab',405,'single','pve1',NULL,NULL,'base of class 2');
INSERT INTO template_changes VALUES(23,'2027-01-03T16:08:57.064+00:00','DISCOVERED',17,'lab',406,'ended','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(24,'2027-01-03T16:08:57.064+00:00','REGISTERED',17,'lab',406,'ended','pve1',NULL,NULL,'base of class 3');
INSERT INTO template_changes VALUES(25,'2027-01-03T16:08:59.679+00:00','REPLICATED',18,'lab',10200,'ended-replica','pve2',NULL,7,'class base');
INSERT INTO template_changes VALUES(26,'2027-01-03T16:09:02.416+00:00','REPLICATED',NULL,'lab',10201,'ended-replica','pve3',NULL,7,'class base');
INSERT INTO template_changes VALUES(27,'2027-01-03T16:09:19.326+00:00','REMOVED',NULL,'lab',10201,'ended-replica','pve3',NULL,8,NULL);
INSERT INTO template_changes VALUES(28,'2027-01-03T16:09:37.064+00:00','DISCOVERED',20,'lab',407,'corrected','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(29,'2027-01-03T16:09:37.064+00:00','REGISTERED',20,'lab',407,'corrected','pve1',NULL,NULL,'base of class 2');
INSERT INTO template_changes VALUES(30,'2027-01-03T16:09:39.593+00:00','REPLICATED',21,'lab',10104,'corrected-replica','pve2',NULL,9,'class base');
INSERT INTO template_changes VALUES(31,'2027-01-03T16:09:57.064+00:00','DISCOVERED',22,'lab',408,'tampered','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(32,'2027-01-03T16:09:57.064+00:00','REGISTERED',22,'lab',408,'tampered','pve1',NULL,NULL,'base of class 2');
INSERT INTO template_changes VALUES(33,'2027-01-03T16:09:59.756+00:00','REPLICATED',23,'lab',10105,'tampered-replica','pve2',NULL,10,'class base');
INSERT INTO template_changes VALUES(34,'2027-01-03T16:12:37.064+00:00','DISCOVERED',24,'lab',409,'unfinished','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(35,'2027-01-03T16:12:37.064+00:00','REGISTERED',24,'lab',409,'unfinished','pve1',NULL,NULL,'base of class 1');
INSERT INTO hub_events VALUES(1,'2027-01-03T16:06:40.761+00:00','RUN_FINISHED','lab',1,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(2,'2027-01-03T16:07:01.459+00:00','RUN_FINISHED','lab',2,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(3,'2027-01-03T16:07:18.881+00:00','RUN_FINISHED','lab',3,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(4,'2027-01-03T16:07:38.911+00:00','RUN_FINISHED','lab',4,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(5,'2027-01-03T16:07:59.667+00:00','RUN_FINISHED','lab',5,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(6,'2027-01-03T16:08:21.430+00:00','RUN_FINISHED','lab',6,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(7,'2027-01-03T16:09:02.416+00:00','RUN_FINISHED','lab',7,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(8,'2027-01-03T16:09:19.326+00:00','RUN_FINISHED','lab',8,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(9,'2027-01-03T16:09:39.593+00:00','RUN_FINISHED','lab',9,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(10,'2027-01-03T16:09:59.756+00:00','RUN_FINISHED','lab',10,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(11,'2027-01-03T16:12:12.064+00:00','RUN_FINISHED','lab',11,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO write_counts VALUES('api_tokens',0);
INSERT INTO write_counts VALUES('applied_tags',0);
INSERT INTO write_counts VALUES('audit_events',30);
INSERT INTO write_counts VALUES('channel_moves',0);
INSERT INTO write_counts VALUES('class_machines',0);
INSERT INTO write_counts VALUES('classes',17);
INSERT INTO write_counts VALUES('clusters',76);
INSERT INTO write_counts VALUES('families',0);
INSERT INTO write_counts VALUES('family_channels',0);
INSERT INTO write_counts VALUES('family_versions',0);
INSERT INTO write_counts VALUES('hub_events',11);
INSERT INTO write_counts VALUES('idempotent_results',10);
INSERT INTO write_counts VALUES('image_builds',0);
INSERT INTO write_counts VALUES('leases',224);
INSERT INTO write_counts VALUES('leftover_guests',2);
INSERT INTO write_counts VALUES('link_states',0);
INSERT INTO write_counts VALUES('nodes',27);
INSERT INTO write_counts VALUES('pending_original_removals',0);
INSERT INTO write_counts VALUES('pending_removals',0);
INSERT INTO write_counts VALUES('plan_blockers',0);
INSERT INTO write_counts VALUES('problem_records',10);
INSERT INTO write_counts VALUES('recovery_states',1);
INSERT INTO write_counts VALUES('replication_policies',0);
INSERT INTO write_counts VALUES('replication_runs',201);
INSERT INTO write_counts VALUES('replication_steps',184);
INSERT INTO write_counts VALUES('revoked_builds',0);
INSERT INTO write_counts VALUES('revoked_sessions',0);
INSERT INTO write_counts VALUES('servers',37);
INSERT INTO write_counts VALUES('stage_failures',0);
INSERT INTO write_counts VALUES('storages',6);
INSERT INTO write_counts VALUES('template_changes',36);
INSERT INTO write_counts VALUES('templates',482);
INSERT INTO write_counts VALUES('version_clones',0);
INSERT INTO write_counts VALUES('webhook_deliveries',0);
INSERT INTO write_counts VALUES('webhooks',0);
INSERT INTO changed_rows VALUES('Cluster','lab','lab',519);
INSERT INTO changed_rows VALUES('Feed','2edc1c2fe3a5',NULL,0);
INSERT INTO changed_rows VALUES('Placements','lab','lab',511);
INSERT INTO changed_rows VALUES('ReplicationRun','1','lab',90);
INSERT INTO changed_rows VALUES('ReplicationRun','10','lab',494);
INSERT INTO changed_rows VALUES('ReplicationRun','11','lab',502);
INSERT INTO changed_rows VALUES('ReplicationRun','12','lab',525);
INSERT INTO changed_rows VALUES('ReplicationRun','2','lab',153);
INSERT INTO changed_rows VALUES('ReplicationRun','3','lab',198);
INSERT INTO changed_rows VALUES('ReplicationRun','4','lab',240);
INSERT INTO changed_rows VALUES('ReplicationRun','5','lab',282);
INSERT INTO changed_rows VALUES('ReplicationRun','6','lab',322);
INSERT INTO changed_rows VALUES('ReplicationRun','7','lab',397);
INSERT INTO changed_rows VALUES('ReplicationRun','8','lab',414);
INSERT INTO changed_rows VALUES('ReplicationRun','9','lab',453);
INSERT INTO changed_rows VALUES('ReplicationStep','1','lab',56);
INSERT INTO changed_rows VALUES('ReplicationStep','10','lab',393);
INSERT INTO changed_rows VALUES('ReplicationStep','11','lab',409);
INSERT INTO changed_rows VALUES('ReplicationStep','12','lab',449);
INSERT INTO changed_rows VALUES('ReplicationStep','13','lab',490);
INSERT INTO changed_rows VALUES('ReplicationStep','14','lab',528);
INSERT INTO changed_rows VALUES('ReplicationStep','15','lab',515);
INSERT INTO changed_rows VALUES('ReplicationStep','2','lab',79);
INSERT INTO changed_rows VALUES('ReplicationStep','3','lab',126);
INSERT INTO changed_rows VALUES('ReplicationStep','4','lab',149);
INSERT INTO changed_rows VALUES('ReplicationStep','5','lab',194);
INSERT INTO changed_rows VALUES('ReplicationStep','6','lab',236);
INSERT INTO changed_rows VALUES('ReplicationStep','7','lab',278);
INSERT INTO changed_rows VALUES('ReplicationStep','8','lab',318);
INSERT INTO changed_rows VALUES('ReplicationStep','9','lab',370);
INSERT INTO changed_rows VALUES('Template','1','lab',25);
INSERT INTO changed_rows VALUES('Template','10','lab',208);
INSERT INTO changed_rows VALUES('Template','11','lab',243);
INSERT INTO changed_rows VALUES('Template','12','lab',252);
INSERT INTO changed_rows VALUES('Template','13','lab',286);
INSERT INTO changed_rows VALUES('Template','14','lab',289);
INSERT INTO changed_rows VALUES('Template','15','lab',326);
INSERT INTO changed_rows VALUES('Template','16','lab',329);
INSERT INTO changed_rows VALUES('Template','17','lab',340);
INSERT INTO changed_rows VALUES('Template','18','lab',401);
INSERT INTO changed_rows VALUES('Template','19','lab',411);
INSERT INTO changed_rows VALUES('Template','2','lab',26);
INSERT INTO changed_rows VALUES('Template','20','lab',497);
INSERT INTO changed_rows VALUES('Template','21','lab',456);
INSERT INTO changed_rows VALUES('Template','22','lab',461);
INSERT INTO changed_rows VALUES('Template','23','lab',498);
INSERT INTO changed_rows VALUES('Template','24','lab',509);
INSERT INTO changed_rows VALUES('Template','3','lab',86);
INSERT INTO changed_rows VALUES('Template','4','lab',87);
INSERT INTO changed_rows VALUES('Template','5','lab',96);
INSERT INTO changed_rows VALUES('Template','6','lab',157);
INSERT INTO changed_rows VALUES('Template','7','lab',158);
INSERT INTO changed_rows VALUES('Template','8','lab',164);
INSERT INTO changed_rows VALUES('Template','9','lab',201);
INSERT INTO changed_rows VALUES('TemplateChange','1','lab',27);
INSERT INTO changed_rows VALUES('TemplateChange','10','lab',165);
INSERT INTO changed_rows VALUES('TemplateChange','11','lab',196);
INSERT INTO changed_rows VALUES('TemplateChange','12','lab',205);
INSERT INTO changed_rows VALUES('TemplateChange','13','lab',209);
INSERT INTO changed_rows VALUES('TemplateChange','14','lab',238);
INSERT INTO changed_rows VALUES('TemplateChange','15','lab',247);
INSERT INTO changed_rows VALUES('TemplateChange','16','lab',249);
INSERT INTO changed_rows VALUES('TemplateChange','17','lab',280);
INSERT INTO changed_rows VALUES('TemplateChange','18','lab',288);
INSERT INTO changed_rows VALUES('TemplateChange','19','lab',290);
INSERT INTO changed_rows VALUES('TemplateChange','2','lab',28);
INSERT INTO changed_rows VALUES('TemplateChange','20','lab',320);
INSERT INTO changed_rows VALUES('TemplateChange','21','lab',328);
INSERT INTO changed_rows VALUES('TemplateChange','22','lab',330);
INSERT INTO changed_rows VALUES('TemplateChange','23','lab',339);
INSERT INTO changed_rows VALUES('TemplateChange','24','lab',341);
INSERT INTO changed_rows VALUES('TemplateChange','25','lab',372);
INSERT INTO changed_rows VALUES('TemplateChange','26','lab',395);
INSERT INTO changed_rows VALUES('TemplateChange','27','lab',412);
INSERT INTO changed_rows VALUES('TemplateChange','28','lab',419);
INSERT INTO changed_rows VALUES('TemplateChange','29','lab',421);
INSERT INTO changed_rows VALUES('TemplateChange','3','lab',58);
INSERT INTO changed_rows VALUES('TemplateChange','30','lab',451);
INSERT INTO changed_rows VALUES('TemplateChange','31','lab',460);
INSERT INTO changed_rows VALUES('TemplateChange','32','lab',462);
INSERT INTO changed_rows VALUES('TemplateChange','33','lab',492);
INSERT INTO changed_rows VALUES('TemplateChange','34','lab',506);
INSERT INTO changed_rows VALUES('TemplateChange','35','lab',510);
INSERT INTO changed_rows VALUES('TemplateChange','4','lab',81);
INSERT INTO changed_rows VALUES('TemplateChange','5','lab',95);
INSERT INTO changed_rows VALUES('TemplateChange','6','lab',97);
INSERT INTO changed_rows VALUES('TemplateChange','7','lab',128);
INSERT INTO changed_rows VALUES('TemplateChange','8','lab',151);
INSERT INTO changed_rows VALUES('TemplateChange','9','lab',163);
DELETE FROM sqlite_sequence;
INSERT INTO sqlite_sequence VALUES('replication_runs',12);
INSERT INTO sqlite_sequence VALUES('nodes',3);
INSERT INTO sqlite_sequence VALUES('storages',6);
INSERT INTO sqlite_sequence VALUES('templates',24);
INSERT INTO sqlite_sequence VALUES('template_changes',35);
INSERT INTO sqlite_sequence VALUES('replication_steps',15);
INSERT INTO sqlite_sequence VALUES('hub_events',11);
INSERT INTO sqlite_sequence VALUES('audit_events',15);
INSERT INTO sqlite_sequence VALUES('classes',3);
INSERT INTO sqlite_sequence VALUES('leftover_guests',1);
CREATE INDEX "audit_events_at_idx" ON "audit_events"("at");
CREATE UNIQUE INDEX "image_builds_token_key" ON "image_builds"("token");
CREATE INDEX "image_builds_family_idx" ON "image_builds"("family");
CREATE INDEX "image_builds_run_id_idx" ON "image_builds"("run_id");
CREATE UNIQUE INDEX "classes_join_token_key" ON "classes"("join_token");
CREATE INDEX "classes_name_idx" ON "classes"("name");
CREATE INDEX "class_machines_class_id_idx" ON "class_machines"("class_id");
CREATE INDEX "class_machines_cluster_id_vmid_idx" ON "class_machines"("cluster_id", "vmid");
CREATE INDEX "leftover_guests_class_id_idx" ON "leftover_guests"("class_id");
CREATE UNIQUE INDEX "leftover_guests_cluster_id_vmid_key" ON "leftover_guests"("cluster_id", "vmid");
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
CREATE INDEX "replication_steps_has_left_volumes_idx" ON "replication_steps"("has_left_volumes");
CREATE INDEX "replication_steps_has_skipped_volumes_idx" ON "replication_steps"("has_skipped_volumes");
CREATE INDEX "plan_blockers_cluster_id_idx" ON "plan_blockers"("cluster_id");
CREATE INDEX "plan_blockers_template_id_idx" ON "plan_blockers"("template_id");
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
CREATE INDEX "templates_proxmox_name_idx" ON "templates"("proxmox_name");
CREATE UNIQUE INDEX "uix_cluster_node_vmid" ON "templates"("cluster_ip", "node", "proxmox_vmid") WHERE "cluster_id" IS NULL;
CREATE INDEX "template_changes_template_id_idx" ON "template_changes"("template_id");
CREATE INDEX "template_changes_at_idx" ON "template_changes"("at");
CREATE INDEX "applied_tags_family_idx" ON "applied_tags"("family");
CREATE INDEX "webhook_deliveries_delivered_at_failed_at_not_before_idx" ON "webhook_deliveries"("delivered_at", "failed_at", "not_before");
CREATE UNIQUE INDEX "webhook_deliveries_webhook_id_change_id_event_id_key" ON "webhook_deliveries"("webhook_id", "change_id", "event_id");
CREATE INDEX "hub_events_at_idx" ON "hub_events"("at");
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
CREATE TRIGGER "count_insert_leftover_guests" AFTER INSERT ON "leftover_guests"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'leftover_guests'; END;
CREATE TRIGGER "count_update_leftover_guests" AFTER UPDATE ON "leftover_guests"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'leftover_guests'; END;
CREATE TRIGGER "count_delete_leftover_guests" AFTER DELETE ON "leftover_guests"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'leftover_guests'; END;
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
CREATE TRIGGER "count_insert_revoked_builds" AFTER INSERT ON "revoked_builds"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'revoked_builds'; END;
CREATE TRIGGER "count_update_revoked_builds" AFTER UPDATE ON "revoked_builds"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'revoked_builds'; END;
CREATE TRIGGER "count_delete_revoked_builds" AFTER DELETE ON "revoked_builds"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'revoked_builds'; END;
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
CREATE TRIGGER "count_insert_pending_original_removals" AFTER INSERT ON "pending_original_removals"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'pending_original_removals'; END;
CREATE TRIGGER "count_update_pending_original_removals" AFTER UPDATE ON "pending_original_removals"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'pending_original_removals'; END;
CREATE TRIGGER "count_delete_pending_original_removals" AFTER DELETE ON "pending_original_removals"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'pending_original_removals'; END;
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
CREATE TRIGGER "count_insert_stage_failures" AFTER INSERT ON "stage_failures"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'stage_failures'; END;
CREATE TRIGGER "count_update_stage_failures" AFTER UPDATE ON "stage_failures"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'stage_failures'; END;
CREATE TRIGGER "count_delete_stage_failures" AFTER DELETE ON "stage_failures"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'stage_failures'; END;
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
CREATE TRIGGER "count_insert_plan_blockers" AFTER INSERT ON "plan_blockers"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'plan_blockers'; END;
CREATE TRIGGER "count_update_plan_blockers" AFTER UPDATE ON "plan_blockers"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'plan_blockers'; END;
CREATE TRIGGER "count_delete_plan_blockers" AFTER DELETE ON "plan_blockers"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'plan_blockers'; END;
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
CREATE TRIGGER "count_insert_applied_tags" AFTER INSERT ON "applied_tags"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'applied_tags'; END;
CREATE TRIGGER "count_update_applied_tags" AFTER UPDATE ON "applied_tags"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'applied_tags'; END;
CREATE TRIGGER "count_delete_applied_tags" AFTER DELETE ON "applied_tags"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = 'applied_tags'; END;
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
CREATE INDEX changed_rows_position_idx ON changed_rows (position);
CREATE TRIGGER "noted_templates_template_insert" AFTER INSERT ON "templates" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Template', NEW."id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_templates_template_update" AFTER UPDATE ON "templates" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."proxmox_vmid" IS DISTINCT FROM NEW."proxmox_vmid" OR OLD."cluster_ip" IS DISTINCT FROM NEW."cluster_ip" OR OLD."node" IS DISTINCT FROM NEW."node" OR OLD."is_replica" IS DISTINCT FROM NEW."is_replica" OR OLD."source_vmid" IS DISTINCT FROM NEW."source_vmid" OR OLD."source_node" IS DISTINCT FROM NEW."source_node" OR OLD."is_class_template" IS DISTINCT FROM NEW."is_class_template" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."state" IS DISTINCT FROM NEW."state" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."discovered_at" IS DISTINCT FROM NEW."discovered_at" OR OLD."missing_since" IS DISTINCT FROM NEW."missing_since" OR OLD."assigned_name" IS DISTINCT FROM NEW."assigned_name" OR OLD."version_id" IS DISTINCT FROM NEW."version_id" OR OLD."config_digest" IS DISTINCT FROM NEW."config_digest" OR OLD."cores" IS DISTINCT FROM NEW."cores" OR OLD."memory_bytes" IS DISTINCT FROM NEW."memory_bytes" OR OLD."os_type" IS DISTINCT FROM NEW."os_type" OR OLD."boot_cd_drive" IS DISTINCT FROM NEW."boot_cd_drive" OR OLD."boot_iso" IS DISTINCT FROM NEW."boot_iso" OR OLD."tags" IS DISTINCT FROM NEW."tags" OR OLD."pool" IS DISTINCT FROM NEW."pool" OR OLD."data_disks" IS DISTINCT FROM NEW."data_disks" OR OLD."disk_bytes" IS DISTINCT FROM NEW."disk_bytes" OR OLD."storage_names" IS DISTINCT FROM NEW."storage_names" OR OLD."clone_storage_names" IS DISTINCT FROM NEW."clone_storage_names" OR OLD."on_shared_storage" IS DISTINCT FROM NEW."on_shared_storage" OR OLD."linked_clones" IS DISTINCT FROM NEW."linked_clones" OR OLD."generation" IS DISTINCT FROM NEW."generation" OR OLD."machine_id" IS DISTINCT FROM NEW."machine_id" OR OLD."identity" IS DISTINCT FROM NEW."identity" OR OLD."build_id" IS DISTINCT FROM NEW."build_id" OR OLD."history" IS DISTINCT FROM NEW."history" OR OLD."built_at" IS DISTINCT FROM NEW."built_at" OR OLD."disk_created_at" IS DISTINCT FROM NEW."disk_created_at" OR OLD."reopened_at" IS DISTINCT FROM NEW."reopened_at" OR OLD."source_cluster_id" IS DISTINCT FROM NEW."source_cluster_id" OR OLD."source_generation" IS DISTINCT FROM NEW."source_generation" OR OLD."source_profile" IS DISTINCT FROM NEW."source_profile" OR OLD."previous_profile" IS DISTINCT FROM NEW."previous_profile" OR OLD."copied_at" IS DISTINCT FROM NEW."copied_at" OR OLD."orphaned_at" IS DISTINCT FROM NEW."orphaned_at" OR OLD."may_be_newer" IS DISTINCT FROM NEW."may_be_newer" OR OLD."has_lost_marker" IS DISTINCT FROM NEW."has_lost_marker" OR OLD."integrity" IS DISTINCT FROM NEW."integrity" OR OLD."integrity_code" IS DISTINCT FROM NEW."integrity_code" OR OLD."integrity_detail" IS DISTINCT FROM NEW."integrity_detail" OR OLD."settings_baseline" IS DISTINCT FROM NEW."settings_baseline" OR OLD."edit_decision" IS DISTINCT FROM NEW."edit_decision" OR OLD."original_baseline" IS DISTINCT FROM NEW."original_baseline" OR OLD."compared_settings" IS DISTINCT FROM NEW."compared_settings" OR OLD."visible_digest" IS DISTINCT FROM NEW."visible_digest" OR OLD."password_changed_at" IS DISTINCT FROM NEW."password_changed_at" OR OLD."current_since" IS DISTINCT FROM NEW."current_since" OR OLD."replaced_at" IS DISTINCT FROM NEW."replaced_at" OR OLD."kept_until" IS DISTINCT FROM NEW."kept_until" OR OLD."previous_lost_at" IS DISTINCT FROM NEW."previous_lost_at" OR OLD."imported" IS DISTINCT FROM NEW."imported" OR OLD."original_template_id" IS DISTINCT FROM NEW."original_template_id" OR OLD."created_by" IS DISTINCT FROM NEW."created_by" OR OLD."is_base_copy" IS DISTINCT FROM NEW."is_base_copy" OR OLD."disk_record" IS DISTINCT FROM NEW."disk_record" BEGIN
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
CREATE TRIGGER "noted_replication_runs_replicationrun_update" AFTER UPDATE ON "replication_runs" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."trigger" IS DISTINCT FROM NEW."trigger" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."outcome" IS DISTINCT FROM NEW."outcome" OR OLD."request" IS DISTINCT FROM NEW."request" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."family" IS DISTINCT FROM NEW."family" OR OLD."idempotency_key" IS DISTINCT FROM NEW."idempotency_key" OR OLD."steps_total" IS DISTINCT FROM NEW."steps_total" OR OLD."steps_done" IS DISTINCT FROM NEW."steps_done" OR OLD."steps_failed" IS DISTINCT FROM NEW."steps_failed" OR OLD."bytes_total" IS DISTINCT FROM NEW."bytes_total" OR OLD."bytes_done" IS DISTINCT FROM NEW."bytes_done" OR OLD."overlap_bytes" IS DISTINCT FROM NEW."overlap_bytes" OR OLD."bytes_per_second" IS DISTINCT FROM NEW."bytes_per_second" OR OLD."progress_at" IS DISTINCT FROM NEW."progress_at" OR OLD."advanced_at" IS DISTINCT FROM NEW."advanced_at" OR OLD."requeued_at" IS DISTINCT FROM NEW."requeued_at" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."cancel_requested_at" IS DISTINCT FROM NEW."cancel_requested_at" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."started_at" IS DISTINCT FROM NEW."started_at" OR OLD."finished_at" IS DISTINCT FROM NEW."finished_at" BEGIN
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
CREATE TRIGGER "noted_replication_steps_replicationstep_update" AFTER UPDATE ON "replication_steps" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."run_id" IS DISTINCT FROM NEW."run_id" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."guest_kind" IS DISTINCT FROM NEW."guest_kind" OR OLD."phase" IS DISTINCT FROM NEW."phase" OR OLD."source_vmid" IS DISTINCT FROM NEW."source_vmid" OR OLD."source_node" IS DISTINCT FROM NEW."source_node" OR OLD."source_generation" IS DISTINCT FROM NEW."source_generation" OR OLD."clone_source_vmid" IS DISTINCT FROM NEW."clone_source_vmid" OR OLD."clone_source_node" IS DISTINCT FROM NEW."clone_source_node" OR OLD."target_node" IS DISTINCT FROM NEW."target_node" OR OLD."target_storage" IS DISTINCT FROM NEW."target_storage" OR OLD."method" IS DISTINCT FROM NEW."method" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."vmid" IS DISTINCT FROM NEW."vmid" OR OLD."remote_cluster_id" IS DISTINCT FROM NEW."remote_cluster_id" OR OLD."remote_node" IS DISTINCT FROM NEW."remote_node" OR OLD."remote_vmid" IS DISTINCT FROM NEW."remote_vmid" OR OLD."remote_upid" IS DISTINCT FROM NEW."remote_upid" OR OLD."token" IS DISTINCT FROM NEW."token" OR OLD."upid" IS DISTINCT FROM NEW."upid" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."replaces_vmid" IS DISTINCT FROM NEW."replaces_vmid" OR OLD."parameters" IS DISTINCT FROM NEW."parameters" OR OLD."basis" IS DISTINCT FROM NEW."basis" OR OLD."rejected_at" IS DISTINCT FROM NEW."rejected_at" OR OLD."attempts" IS DISTINCT FROM NEW."attempts" OR OLD."not_before" IS DISTINCT FROM NEW."not_before" OR OLD."waiting_for" IS DISTINCT FROM NEW."waiting_for" OR OLD."bytes_total" IS DISTINCT FROM NEW."bytes_total" OR OLD."bytes_done" IS DISTINCT FROM NEW."bytes_done" OR OLD."bytes_per_second" IS DISTINCT FROM NEW."bytes_per_second" OR OLD."progress_at" IS DISTINCT FROM NEW."progress_at" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."error_detail" IS DISTINCT FROM NEW."error_detail" OR OLD."error_cause" IS DISTINCT FROM NEW."error_cause" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."started_at" IS DISTINCT FROM NEW."started_at" OR OLD."finished_at" IS DISTINCT FROM NEW."finished_at" BEGIN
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
CREATE TRIGGER "noted_clusters_cluster_update" AFTER UPDATE ON "clusters" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."host" IS DISTINCT FROM NEW."host" OR OLD."port" IS DISTINCT FROM NEW."port" OR OLD."configured" IS DISTINCT FROM NEW."configured" OR OLD."removed" IS DISTINCT FROM NEW."removed" OR OLD."pve_name" IS DISTINCT FROM NEW."pve_name" OR OLD."version" IS DISTINCT FROM NEW."version" OR OLD."quorate" IS DISTINCT FROM NEW."quorate" OR OLD."certificate_expires_at" IS DISTINCT FROM NEW."certificate_expires_at" OR OLD."pin_expires_at" IS DISTINCT FROM NEW."pin_expires_at" OR OLD."token_expires_at" IS DISTINCT FROM NEW."token_expires_at" OR OLD."reference_host" IS DISTINCT FROM NEW."reference_host" OR OLD."identity" IS DISTINCT FROM NEW."identity" OR OLD."trust" IS DISTINCT FROM NEW."trust" OR OLD."first_use" IS DISTINCT FROM NEW."first_use" OR OLD."file_policy" IS DISTINCT FROM NEW."file_policy" OR OLD."scan_findings" IS DISTINCT FROM NEW."scan_findings" OR OLD."namesakes" IS DISTINCT FROM NEW."namesakes" OR OLD."used_aliases" IS DISTINCT FROM NEW."used_aliases" OR OLD."due_work" IS DISTINCT FROM NEW."due_work" OR OLD."last_vmids" IS DISTINCT FROM NEW."last_vmids" OR OLD."paused" IS DISTINCT FROM NEW."paused" OR OLD."paused_at" IS DISTINCT FROM NEW."paused_at" OR OLD."paused_by" IS DISTINCT FROM NEW."paused_by" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."status_since" IS DISTINCT FROM NEW."status_since" OR OLD."scan_interval_seconds" IS DISTINCT FROM NEW."scan_interval_seconds" OR OLD."first_scan_at" IS DISTINCT FROM NEW."first_scan_at" OR OLD."last_scan_started_at" IS DISTINCT FROM NEW."last_scan_started_at" OR OLD."last_scan_at" IS DISTINCT FROM NEW."last_scan_at" OR OLD."last_error_at" IS DISTINCT FROM NEW."last_error_at" OR OLD."last_error_code" IS DISTINCT FROM NEW."last_error_code" OR OLD."last_error_message" IS DISTINCT FROM NEW."last_error_message" OR OLD."measures" IS DISTINCT FROM NEW."measures" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" BEGIN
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
CREATE TRIGGER "noted_nodes_cluster_update" AFTER UPDATE ON "nodes" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."state" IS DISTINCT FROM NEW."state" OR OLD."version" IS DISTINCT FROM NEW."version" OR OLD."cpus" IS DISTINCT FROM NEW."cpus" OR OLD."memory_total" IS DISTINCT FROM NEW."memory_total" OR OLD."guests" IS DISTINCT FROM NEW."guests" OR OLD."unread_since" IS DISTINCT FROM NEW."unread_since" OR OLD."last_error_code" IS DISTINCT FROM NEW."last_error_code" OR OLD."last_error_message" IS DISTINCT FROM NEW."last_error_message" BEGIN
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
CREATE TRIGGER "noted_clusters_placements_update" AFTER UPDATE ON "clusters" WHEN OLD."removed" IS DISTINCT FROM NEW."removed" OR OLD."quorate" IS DISTINCT FROM NEW."quorate" OR OLD."file_policy" IS DISTINCT FROM NEW."file_policy" OR OLD."namesakes" IS DISTINCT FROM NEW."namesakes" OR OLD."used_aliases" IS DISTINCT FROM NEW."used_aliases" OR OLD."due_work" IS DISTINCT FROM NEW."due_work" OR OLD."paused" IS DISTINCT FROM NEW."paused" OR OLD."status" IS DISTINCT FROM NEW."status" BEGIN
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
CREATE TRIGGER "noted_applied_tags_placements_update" AFTER UPDATE ON "applied_tags" WHEN OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."vmid" IS DISTINCT FROM NEW."vmid" OR OLD."generation" IS DISTINCT FROM NEW."generation" OR OLD."wanted" IS DISTINCT FROM NEW."wanted" OR OLD."channels" IS DISTINCT FROM NEW."channels" OR OLD."failures" IS DISTINCT FROM NEW."failures" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."retry_at" IS DISTINCT FROM NEW."retry_at" OR OLD."in_use_since" IS DISTINCT FROM NEW."in_use_since" OR OLD."family" IS DISTINCT FROM NEW."family" OR OLD."refused_tags" IS DISTINCT FROM NEW."refused_tags" BEGIN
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
