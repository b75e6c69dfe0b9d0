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
    "updated_at" DATETIME NOT NULL, "image" TEXT, "planned_image" TEXT,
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
, "due_work" TEXT NOT NULL DEFAULT '{"dueWork":[]}');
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
    "updated_at" DATETIME NOT NULL, "retry_run_id" INTEGER,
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
, "is_reload_rejected" BOOLEAN NOT NULL DEFAULT false);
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
    "current_since" DATETIME,
    "replaced_at" DATETIME,
    "kept_until" DATETIME,
    "previous_lost_at" DATETIME,
    "imported" BOOLEAN NOT NULL DEFAULT false,
    "original_template_id" INTEGER,
    "created_by" TEXT, "is_base_copy" BOOLEAN NOT NULL DEFAULT false, "disk_record" TEXT, "replicate" BOOLEAN NOT NULL DEFAULT false, "trust_facts" TEXT, "trust_verdict" TEXT, "has_stale_base" BOOLEAN NOT NULL DEFAULT false, "content_stamp" TEXT, "converted_at" DATETIME, "previous_scan_at" DATETIME, "same_build_since" DATETIME, "inheritance" TEXT,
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
, "retry_after" DATETIME);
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
INSERT INTO _prisma_migrations VALUES('88223143-681a-4b25-825d-8fb4c87dea78','dde50aadb002b1fcd805d5b3fba3ac148f044e4e5877b11fc72be641ec555356','2027-01-09 13:22:29','20270102000000_initial',NULL,NULL,'2027-01-09 13:22:29',1);
INSERT INTO _prisma_migrations VALUES('51d3fa01-82c6-4057-9829-196b0a84cb9b','b34072bb20c9af1ac3a0a3c78522474b97e163f2899931d3e676854ae1fa9802','2027-01-09 13:22:29','20270102114529_base_copies',NULL,NULL,'2027-01-09 13:22:29',1);
INSERT INTO _prisma_migrations VALUES('954f294c-bb9c-4e21-b602-8d74bfb4d5eb','9cd99682b4192d88b2a6df1d6ab67657c754a55412ff871d2d88da4976c5e857','2027-01-09 13:22:29','20270102114721_class_deleted_at',NULL,NULL,'2027-01-09 13:22:29',1);
INSERT INTO _prisma_migrations VALUES('f0de0bf7-b970-4203-91f3-fb157d67cf60','0983c8c2474f18152b093842104ef9aef25f03fb78861c9e681da2249a64a385','2027-01-09 13:22:29','20270102114736_class_replicate_run',NULL,NULL,'2027-01-09 13:22:29',1);
INSERT INTO _prisma_migrations VALUES('8ceadc2f-9c98-49bd-99e3-8a9931cfe722','c35f51637a55b732b77c4172778fe2bde79120e9b340e1d0de095b417158ce6b','2027-01-09 13:22:29','20270102121946_disk_record',NULL,NULL,'2027-01-09 13:22:29',1);
INSERT INTO _prisma_migrations VALUES('dd507648-5990-41ac-8b5c-1b099b315d02','fa56f968230d3a66899c0a63f747fb54bf263248c3e6619503c70b9737e68c3a','2027-01-09 13:22:29','20270103021126_refused_tags',NULL,NULL,'2027-01-09 13:22:29',1);
INSERT INTO _prisma_migrations VALUES('31bfa44b-c550-4c8d-bd32-8ca737255850','c221c8de106878cf6f6fd5c556bcd81a436afcb0e61ce814623d79b85a9e4310','2027-01-09 13:22:29','20270103155445_base_order',NULL,NULL,'2027-01-09 13:22:29',1);
INSERT INTO _prisma_migrations VALUES('28f0885c-5b95-41d5-8254-77af53dbdab3','f55e27f0a4c02b45a57dde6c795627e7803c188db6922b98d84bd32fd8b3d3f8','2027-01-09 13:22:29','20270103171000_rejected_reload',NULL,NULL,'2027-01-09 13:22:29',1);
INSERT INTO _prisma_migrations VALUES('079f9057-cfba-4d67-a135-eda8d7de820f','9d99d2e5e0eba585d78ea0cdede098e3ffe3a6d2819b094f37369f566f3132c6','2027-01-09 13:22:29','20270108154946_trust_verdict',NULL,NULL,'2027-01-09 13:22:29',1);
INSERT INTO _prisma_migrations VALUES('eddc8b7c-2ea9-4c70-a629-80fbed65d795','4d3d1971348d1ff5f7a8f7ab6b804e4e1cbf4aec28cc9bc586b1da051c41ccdd','2027-01-09 13:22:29','20270108161224_stored_forms',NULL,NULL,'2027-01-09 13:22:29',1);
INSERT INTO _prisma_migrations VALUES('27d1fb52-2270-48df-bab3-2171fd8e7007','2116741393c4c46c71bd339a872633155ae228503a9757807f61e66c0b672d16','2027-01-09 13:22:29','20270108161224_stored_link_rules',NULL,NULL,'2027-01-09 13:22:29',1);
INSERT INTO _prisma_migrations VALUES('0bc38703-4f1b-4a23-9d66-175a63a80b53','ba00a31d250ce3ef5a979b7d05046f802964b8ad389df80d2d02e6ba1160e550','2027-01-09 13:22:29','20270108164735_student_images',NULL,NULL,'2027-01-09 13:22:29',1);
INSERT INTO _prisma_migrations VALUES('853c00f5-dd08-44b2-a9ff-1c9310910262','0983c8c2474f18152b093842104ef9aef25f03fb78861c9e681da2249a64a385','2027-01-09 13:22:29','20270108191740_exposed_replicas',NULL,NULL,'2027-01-09 13:22:29',1);
INSERT INTO _prisma_migrations VALUES('ae377ecf-ac94-48e8-a4c5-5fb3f7a6ba13','ee16e144158ca64cdcd0faadb76919b86f289368f4a1bfacc73be60f386bd1b8','2027-01-09 13:22:29','20270108191751_stale_base',NULL,NULL,'2027-01-09 13:22:29',1);
INSERT INTO _prisma_migrations VALUES('6ca203a5-8ed3-4e67-938b-6e849143fc39','d746b2d56b6a05fb99763534f0d3ba1a1908cace3123cc7f59e4e0434f5ee8ee','2027-01-09 13:22:29','20270108191755_content_stamps',NULL,NULL,'2027-01-09 13:22:29',1);
INSERT INTO _prisma_migrations VALUES('3ee1ff23-bb6d-4825-8676-26de68f27a95','8daf756316c4ee65de6d1166de4d46161bc947ad9f5a2724e4bfb6f7f31deb93','2027-01-09 13:22:29','20270108192546_webhook_retry_after',NULL,NULL,'2027-01-09 13:22:29',1);
INSERT INTO _prisma_migrations VALUES('bb2ca8f8-80eb-4df4-869b-d6450fe50aaf','aead928a7872cd096b73a9c38df65a32bc129103be8f4f513e56a156459ec616','2027-01-09 13:22:29','20270108192640_run_retries',NULL,NULL,'2027-01-09 13:22:29',1);
INSERT INTO _prisma_migrations VALUES('0aed413d-921d-4afb-a93d-2fc8eb5d4a12','84a547868ca47260892bc870f2d46bdde3cf31fb26cb66a645d5815950a0e015','2027-01-09 13:22:29','20270108193526_discovery_order',NULL,NULL,'2027-01-09 13:22:29',1);
INSERT INTO _prisma_migrations VALUES('d8128d80-631b-41eb-94fc-51c9f83d5082','bb2073cef89665e77f8771bc85aa1c27811af5237ea935c5560cd8ef63a08c99','2027-01-09 13:22:29','20270108194304_inheritance',NULL,NULL,'2027-01-09 13:22:29',1);
INSERT INTO api_tokens VALUES(1,'ci','OPERATOR','["lab"]','6f6ba171591e74969ea8a1fc866708b6467fe1fa12046a6edcc5f41ce3ff0084','2027-01-09T13:31:13.725+00:00','2027-01-10T13:31:13.725+00:00',NULL,NULL,NULL);
INSERT INTO audit_events VALUES(1,'2027-01-09T13:22:28.725+00:00','command line',NULL,'ADMIN',NULL,'createWebhook','{"secret":"***","url":"http://127.0.0.1:45443/***"}','webhook 1 (127.0.0.1:45443)',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(2,'2027-01-09T13:22:58.725+00:00','command line',NULL,'ADMIN',NULL,'buildFamily','{"family":"debian"}','family debian',0,'DONE',NULL,3,1);
INSERT INTO audit_events VALUES(3,'2027-01-09T13:25:13.725+00:00','command line',NULL,'ADMIN',NULL,'replicate','{"dryRun":false,"retry":false}',NULL,0,'DONE',NULL,5,1);
INSERT INTO audit_events VALUES(4,'2027-01-09T13:25:28.725+00:00','command line',NULL,'ADMIN',NULL,'promoteVersion','{"channel":"stable","dryRun":false,"family":"debian","version":"20270109.1"}','family debian, channel stable, version 20270109.1',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(5,'2027-01-09T13:25:43.725+00:00','command line',NULL,'ADMIN',NULL,'buildFamily','{"family":"debian"}','family debian',0,'DONE',NULL,9,1);
INSERT INTO audit_events VALUES(6,'2027-01-09T13:27:58.725+00:00','command line',NULL,'ADMIN',NULL,'replicate','{"dryRun":false,"retry":false}',NULL,0,'DONE',NULL,11,1);
INSERT INTO audit_events VALUES(7,'2027-01-09T13:28:13.725+00:00','command line',NULL,'ADMIN',NULL,'promoteVersion','{"channel":"stable","dryRun":false,"family":"debian","version":"20270109.2"}','family debian, channel stable, version 20270109.2',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(8,'2027-01-09T13:28:28.725+00:00','command line',NULL,'ADMIN',NULL,'buildFamily','{"family":"debian"}','family debian',0,'DONE',NULL,15,1);
INSERT INTO audit_events VALUES(9,'2027-01-09T13:30:43.725+00:00','command line',NULL,'ADMIN',NULL,'replicate','{"dryRun":false,"retry":false}',NULL,0,'DONE',NULL,17,1);
INSERT INTO audit_events VALUES(10,'2027-01-09T13:30:58.725+00:00','command line',NULL,'ADMIN',NULL,'revokeVersion','{"dryRun":false,"family":"debian","reason":"Vulnerable","version":"20270109.3"}','family debian, version 20270109.3',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(11,'2027-01-09T13:31:13.725+00:00','command line',NULL,'ADMIN',NULL,'createToken','{"clusterIds":["lab"],"expiresAt":"2027-01-10T13:31:13.725Z","name":"ci","role":"OPERATOR"}','token 1 (ci)',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(12,'2027-01-09T13:31:13.725+00:00','command line',NULL,'ADMIN',NULL,'setReplicationPolicy','{"clusterId":"lab","dryRun":false,"policy":{"reservePercent":5}}','cluster lab',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(13,'2027-01-09T13:31:13.725+00:00','command line',NULL,'ADMIN',NULL,'createClass','{"clusterId":"lab","dryRun":false,"name":"Linux","roster":"Ada\nBen","source":"debian@stable"}','Linux, cluster lab',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(14,'2027-01-09T13:31:13.725+00:00','command line',NULL,'ADMIN',NULL,'deployClass','{"classId":1,"dryRun":false,"idempotencyKey":"deployment"}','class 1',0,'DONE',NULL,20,1);
INSERT INTO audit_events VALUES(15,'2027-01-09T13:31:28.725+00:00','command line',NULL,'ADMIN',NULL,'acknowledgeProblem','{"key":"lab/bridge-vmbr1/BRIDGE_MISSING"}','problem lab/bridge-vmbr1/BRIDGE_MISSING',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(16,'2027-01-09T13:31:28.725+00:00','command line',NULL,'ADMIN',NULL,'acknowledgeProblem','{"key":"lab/removals/IN_GRACE_PERIOD/90014"}','problem lab/removals/IN_GRACE_PERIOD/90014',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(17,'2027-01-09T13:31:28.725+00:00','command line',NULL,'ADMIN',NULL,'buildFamily','{"family":"debian"}','family debian',0,'DONE',NULL,21,1);
INSERT INTO image_builds VALUES(1,'jmu9o3s8nx153c7vg5wv','debian','20270109.1','lab',3,'SUCCEEDED','debian-13','http://127.0.0.1:39799/trixie/20261101-2537/debian-13-genericcloud-amd64-20261101-2537.qcow2','sha512:829fa48e22c2c70cc3a23b3768e97962060ab8c96670687825f442f92b6b99dfa11cc892d3984acc7fe6c7ec1444738d77b33e8a28949a4a419fd7322a731585','20261101-2537','2026-11-01T00:00:00.000+00:00','CHECKSUM',NULL,NULL,'0ffd3748a0e11a67','PASSED','85781a1b48d971c2','{"imageFile":"template-hub-debian-d7322a731585.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}','{"vm":{"vmid":90002,"identity":"cdee922c1ee2da56","volume":"data:90002/vm-90002-disk-0.qcow2"},"clone":{"vmid":90003,"identity":"1c642a5644307405","startedAt":1799500985665},"hasPassedTest":true}',NULL,NULL,'2027-01-09T13:22:58.725+00:00','2027-01-09T13:24:07.523+00:00');
INSERT INTO image_builds VALUES(2,'h4zwvkclgi9vvwv0opqz','debian','20270109.2','lab',9,'SUCCEEDED','debian-13','http://127.0.0.1:39799/trixie/20261102-2537/debian-13-genericcloud-amd64-20261102-2537.qcow2','sha512:94377b774af3c6d4b7a88698004ebf32479e9c53e633418c07726dcdee6cac30e5bb6fbd793f4debf19fa820940693e51a5bace6f085afd85ee5a5c621980e12','20261102-2537','2026-11-02T00:00:00.000+00:00','CHECKSUM',NULL,NULL,'0ffd3748a0e11a67','PASSED','01fb526a0419a720','{"imageFile":"template-hub-debian-a5c621980e12.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}','{"vm":{"vmid":90008,"identity":"3ffd45b9f9dde4a3","volume":"data:90008/vm-90008-disk-0.qcow2"},"clone":{"vmid":90009,"identity":"effbb0b959e35a60","startedAt":1799501150801},"hasPassedTest":true}',NULL,NULL,'2027-01-09T13:25:43.725+00:00','2027-01-09T13:26:52.665+00:00');
INSERT INTO image_builds VALUES(3,'ysc80eqpmuvwvnukepf1','debian','20270109.3','lab',15,'SUCCEEDED','debian-13','http://127.0.0.1:39799/trixie/20261103-2537/debian-13-genericcloud-amd64-20261103-2537.qcow2','sha512:dfecb06ad1968aaf957a17894a9993a5c63e2df7f80859bc8597745b65d227d5b04f1d8993d00bb2e7e8dd6a813496b87806de525b5c8e2098794eb9a27489e4','20261103-2537','2026-11-03T00:00:00.000+00:00','CHECKSUM',NULL,NULL,'0ffd3748a0e11a67','PASSED','477c8d907d9a3362','{"imageFile":"template-hub-debian-4eb9a27489e4.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}','{"vm":{"vmid":90014,"identity":"a514d31aae0ed486","volume":"data:90014/vm-90014-disk-0.qcow2"},"clone":{"vmid":90015,"identity":"4f4124267415bb99","startedAt":1799501315471},"hasPassedTest":true}',NULL,NULL,'2027-01-09T13:28:28.725+00:00','2027-01-09T13:29:37.362+00:00');
INSERT INTO image_builds VALUES(4,'cfs45ap80ou9844ds3cu','debian','20270109.4','lab',21,'SUCCEEDED','debian-13','http://127.0.0.1:39799/trixie/20261104-2537/debian-13-genericcloud-amd64-20261104-2537.qcow2','sha512:6c07622d66054ea1e9a11e887610a145deff790f7f19146c1bbf33979c585be5dd63aa2bb317566029740ba7254ee9a6bfdb08e5c30fb8a1edca3b7a562f399e','20261104-2537','2026-11-04T00:00:00.000+00:00','CHECKSUM',NULL,NULL,'0ffd3748a0e11a67','PASSED','69e22e6b82d2e646','{"imageFile":"template-hub-debian-3b7a562f399e.qcow2","importStorage":"local","seedStorage":"local","diskStorage":"data","timeoutMinutes":20,"recipe":{"options":{"ostype":"l26","cpu":"x86-64-v2-AES","cores":2,"memory":2048,"scsihw":"virtio-scsi-single","net0":"virtio,bridge=vmbr0","serial0":"socket","vga":"serial0","agent":false,"ipconfig0":"ip=dhcp","ciupgrade":false,"ciuser":"admin"},"diskGiB":4,"packages":[],"bootTest":true}}','{"vm":{"vmid":90019,"identity":"43cd05e1afa72b4b","volume":"data:90019/vm-90019-disk-0.qcow2"},"clone":{"vmid":90020,"identity":"d3dfb7b0d37d4afb","startedAt":1799501496812},"hasPassedTest":true}',NULL,NULL,'2027-01-09T13:31:28.725+00:00','2027-01-09T13:32:38.706+00:00');
INSERT INTO classes VALUES(1,'a58d22d5v06jqihg9idi','Linux',NULL,NULL,NULL,NULL,NULL,NULL,0,'lab',90008,'debian-20270109.2','01fb526a0419a720','{"vmid":90008,"name":"debian-20270109.2","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1799501212665,"convertedAt":1799501211000,"builtAt":1799501145000,"history":"CONVERTED","generation":"01fb526a0419a720"}',NULL,NULL,'',10000,10099,'<class>-<student>','','{"students":2,"teacherMachine":true,"start":false,"allowFullClones":false,"isRangeAutomatic":true,"teacherOnly":false}','READY',1,0,'2027-01-09T13:24:00.402+00:00','2027-01-09T13:24:03.055+00:00',NULL);
INSERT INTO class_machines VALUES(1,1,'lab','STUDENT','PRESENT',1,10003,'lab1','Linux-Ada','Ada',NULL,10000,1,1,NULL,10003,NULL,NULL,'2027-01-09T13:24:00.414+00:00',NULL,'2027-01-09T13:31:16.713+00:00','{"kind":"ORIGINAL","generation":"01fb526a0419a720"}',NULL);
INSERT INTO class_machines VALUES(2,1,'lab','STUDENT','PRESENT',2,10004,'lab2','Linux-Ben','Ben',NULL,10001,1,1,NULL,10004,NULL,NULL,'2027-01-09T13:24:00.414+00:00',NULL,'2027-01-09T13:31:16.363+00:00','{"kind":"ORIGINAL","generation":"01fb526a0419a720"}',NULL);
INSERT INTO class_machines VALUES(3,1,'lab','TEACHER','PRESENT',NULL,10002,'lab1','Linux-teacher',NULL,NULL,NULL,1,1,NULL,NULL,NULL,NULL,'2027-01-09T13:24:01.282+00:00',NULL,'2027-01-09T13:31:18.117+00:00',NULL,NULL);
INSERT INTO clusters VALUES('lab','lab','127.0.1.1',8006,1,0,'lab','9.2.11',1,NULL,NULL,NULL,NULL,NULL,NULL,'{}',NULL,'[{"kind":"DEGRADED","code":"BRIDGE_MISSING","subject":"bridge vmbr1","title":"Bridge missing","summary":"Clones of router (9000) cannot start on lab2, because bridge vmbr1 is missing there","message":"Clones of router (9000) cannot start on lab2, because bridge vmbr1 is missing there","nodes":["lab2"],"vmids":[9000]}]','[]','["debian-latest","debian-stable"]','{"10000":10001,"90000":90021}',0,NULL,NULL,'ONLINE','2027-01-09T13:22:28.725+00:00',300,'2027-01-09T13:22:28.725+00:00','2027-01-09T13:32:38.706+00:00','2027-01-09T13:32:38.706+00:00',NULL,NULL,NULL,'{"lab1":{"seenAt":"2027-01-09T13:32:38.706Z","used":2863311530},"lab2":{"seenAt":"2027-01-09T13:32:38.706Z","used":2863311530},"lab1/data":{"seenAt":"2027-01-09T13:32:38.706Z","total":1099511627776,"available":1097154428928},"lab1/local":{"seenAt":"2027-01-09T13:32:38.706Z","total":107374182400,"available":107374182400},"lab2/data":{"seenAt":"2027-01-09T13:32:38.706Z","total":1099511627776,"available":1098228170752},"lab2/local":{"seenAt":"2027-01-09T13:32:38.706Z","total":107374182400,"available":107374182400}}','2027-01-09T13:22:30.348+00:00','2027-01-09T13:24:10.094+00:00','{"newWork":"IMMINENT","dueWork":[{"vmid":90019,"node":"lab2","startsAt":1799501558706},{"vmid":90019,"linkTo":"edge","startsAt":1799501558706}]}');
INSERT INTO clusters VALUES('edge','edge','127.0.2.1',8006,1,0,'edge','9.2.11',1,NULL,NULL,NULL,NULL,NULL,NULL,'{}',NULL,'[]','[]','["debian-latest","debian-stable"]','{"90000":90016}',0,NULL,NULL,'ONLINE','2027-01-09T13:22:28.725+00:00',300,'2027-01-09T13:22:28.725+00:00','2027-01-09T13:31:13.725+00:00','2027-01-09T13:31:13.725+00:00',NULL,NULL,NULL,'{"edge1":{"seenAt":"2027-01-09T13:31:13.725Z","used":2863311530},"edge1/data":{"seenAt":"2027-01-09T13:31:13.725Z","total":1099511627776,"available":1098169450496},"edge1/local":{"seenAt":"2027-01-09T13:31:13.725Z","total":107374182400,"available":107374182400}}','2027-01-09T13:22:30.348+00:00','2027-01-09T13:24:10.058+00:00','{"newWork":"IMMINENT","dueWork":[]}');
INSERT INTO nodes VALUES(1,'edge','edge1','ONLINE','9.2.11',8,34359738368,5,NULL,NULL,NULL);
INSERT INTO nodes VALUES(2,'lab','lab1','ONLINE','9.2.11',8,34359738368,11,NULL,NULL,NULL);
INSERT INTO nodes VALUES(3,'lab','lab2','ONLINE','9.2.11',8,34359738368,7,NULL,NULL,NULL);
INSERT INTO storages VALUES(1,'edge','edge1','data','dir',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(2,'edge','edge1','local','dir',0,'import,iso,vztmpl',1,1);
INSERT INTO storages VALUES(3,'lab','lab1','data','dir',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(4,'lab','lab1','local','dir',0,'import,iso,vztmpl',1,1);
INSERT INTO storages VALUES(5,'lab','lab2','data','dir',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(6,'lab','lab2','local','dir',0,'import,iso,vztmpl',1,1);
INSERT INTO link_states VALUES('lab','edge','{"paused":false,"templates":{"include":{"names":["debian*"],"tags":[],"pools":[],"vmids":[]},"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"storage":{},"bridge":{},"concurrency":2,"quietHours":[],"timezone":"UTC","outdated":"replace"}',NULL,NULL);
INSERT INTO families VALUES(1,'alpine','{"name":"alpine","originals":{"names":["alpine-*"],"tags":[],"pools":[],"vmids":[]},"version":{"from":"NAME","pattern":"alpine-(?<version>.+)","order":"NUMBER"},"latestAfterMinutes":0,"channels":"none","keep":{},"aliases":{},"removeOriginals":false,"graceDays":30}',1,0,0,'[]','2027-01-09T13:22:30.852+00:00','2027-01-09T13:22:30.852+00:00');
INSERT INTO families VALUES(2,'debian','{"name":"debian","source":{"cluster":"lab","image":"debian-13","mirror":"http://127.0.0.1:39799","diskGiB":4,"options":{"ciuser":"admin"},"packages":[],"bootTest":true,"timeoutMinutes":20},"latestAfterMinutes":0,"channels":"none","keep":{"versions":5},"aliases":{"latest":"debian-latest","stable":"debian-stable"},"removeOriginals":true,"graceDays":30}',0,0,1000000,'[]','2027-01-09T13:22:48.215+00:00','2027-01-09T13:22:48.215+00:00');
INSERT INTO family_versions VALUES(1,1,'3','{"accepted":["878ba5caa05543c8"],"excluded":[]}','2027-01-09T13:22:28.725+00:00','2027-01-09T13:22:48.578+00:00',NULL,NULL,0,NULL,0,NULL,NULL);
INSERT INTO family_versions VALUES(2,2,'20270109.1','{"accepted":["85781a1b48d971c2"],"excluded":[],"machines":{"85781a1b48d971c2":"3ca91186322703af"}}','2027-01-09T13:24:07.523+00:00','2027-01-09T13:25:01.876+00:00',NULL,'926df94610f518f6',0,NULL,0,NULL,NULL);
INSERT INTO family_versions VALUES(3,2,'20270109.2','{"accepted":["01fb526a0419a720"],"excluded":[],"machines":{"01fb526a0419a720":"ec28a58180792541"}}','2027-01-09T13:26:52.665+00:00','2027-01-09T13:27:47.172+00:00',NULL,'926df94610f518f6',0,NULL,0,NULL,NULL);
INSERT INTO family_versions VALUES(4,2,'20270109.3','{"accepted":["477c8d907d9a3362"],"excluded":[],"machines":{"477c8d907d9a3362":"7d81d6ee9902eddb"}}','2027-01-09T13:29:37.362+00:00','2027-01-09T13:30:32.589+00:00','2027-01-09T13:30:58.725+00:00','926df94610f518f6',1,'2027-01-09T13:30:58.725+00:00',0,'Vulnerable','command line');
INSERT INTO family_versions VALUES(5,2,'20270109.4','{"accepted":["69e22e6b82d2e646"],"excluded":[],"machines":{"69e22e6b82d2e646":"4b5dea3a22e9d017"}}','2027-01-09T13:32:38.706+00:00',NULL,NULL,'926df94610f518f6',0,NULL,0,NULL,NULL);
INSERT INTO revoked_builds VALUES('477c8d907d9a3362','7d81d6ee9902eddb','2027-01-09T13:30:58.725+00:00',0,NULL);
INSERT INTO family_channels VALUES(1,1,'latest',1,'2027-01-09T13:22:48.578+00:00');
INSERT INTO family_channels VALUES(2,2,'latest',3,'2027-01-09T13:30:58.725+00:00');
INSERT INTO family_channels VALUES(3,2,'stable',3,'2027-01-09T13:28:13.725+00:00');
INSERT INTO channel_moves VALUES(1,1,'latest','2027-01-09T13:22:48.578+00:00',NULL,NULL,NULL,'3',NULL,NULL);
INSERT INTO channel_moves VALUES(2,2,'latest','2027-01-09T13:25:01.876+00:00',NULL,NULL,NULL,'20270109.1',NULL,NULL);
INSERT INTO channel_moves VALUES(3,2,'stable','2027-01-09T13:25:28.725+00:00','command line',NULL,NULL,'20270109.1',NULL,'0');
INSERT INTO channel_moves VALUES(4,2,'latest','2027-01-09T13:27:47.172+00:00',NULL,'20270109.1',NULL,'20270109.2',NULL,NULL);
INSERT INTO channel_moves VALUES(5,2,'stable','2027-01-09T13:28:13.725+00:00','command line','20270109.1','{"accepted":["85781a1b48d971c2"],"excluded":[],"machines":{"85781a1b48d971c2":"3ca91186322703af"}}','20270109.2',NULL,'0');
INSERT INTO channel_moves VALUES(6,2,'latest','2027-01-09T13:30:32.589+00:00',NULL,'20270109.2',NULL,'20270109.3',NULL,NULL);
INSERT INTO channel_moves VALUES(7,2,'latest','2027-01-09T13:30:58.725+00:00',NULL,'20270109.3',NULL,'20270109.2',NULL,NULL);
INSERT INTO pending_original_removals VALUES(17,'debian-20270109.3','477c8d907d9a3362','2027-01-09T13:30:58.725+00:00');
INSERT INTO pending_original_removals VALUES(19,'debian-20270109.3','8656d0919f2dedb7','2027-01-09T13:30:58.725+00:00');
INSERT INTO problem_records VALUES('lab/bridge-vmbr1/BRIDGE_MISSING','lab','2027-01-09T13:22:43.725+00:00','WARNING','lab2','{"kind":"DEGRADED","code":"BRIDGE_MISSING","subject":"bridge vmbr1","vmid":null,"title":"Bridge missing","summary":"Clones of router (9000) cannot start on lab2, because bridge vmbr1 is missing there.","message":"Clones of router (9000) cannot start on lab2, because bridge vmbr1 is missing there.","remedy":{"label":"Create the bridge or SDN network there and apply the configuration, or connect the template to another one","caution":null},"commands":[]}',1,NULL,1,NULL,0);
INSERT INTO problem_records VALUES('lab/removals/IN_GRACE_PERIOD/90014','lab','2027-01-09T13:30:58.725+00:00','INFO','lab1','{"kind":"PENDING","code":"IN_GRACE_PERIOD","subject":"removals","vmid":90014,"title":"Removal pending","summary":"revoked-90014-debian-20270109.3 (90014) on lab1 will be deleted on 2027-02-08, when its grace period ends.","message":"revoked-90014-debian-20270109.3 (90014) on lab1 has not been removed yet: Original template 90014 will be removed on 2027-02-08 because family debian has retired version 20270109.3. To keep the template, point a channel to 20270109.3, after undoing any revocation.","commands":[]}',0,NULL,1,NULL,0);
INSERT INTO problem_records VALUES('lab/replicas/REPLICA_WAITING/90019','lab','2027-01-09T13:32:38.706+00:00','INFO','lab2','{"kind":"PENDING","code":"REPLICA_WAITING","subject":"replicas","vmid":90019,"title":"Copy planned","summary":"debian-20270109.4 (90019): The copy is planned.","message":"debian-20270109.4 (90019): The copy starts by itself at about 2027-01-09 13:32 UTC, or after the run ahead of it.","commands":[]}',0,NULL,0,NULL,0);
INSERT INTO pending_removals VALUES('lab',90014,'revoked-90014-debian-20270109.3','lab1','RETIRED_ORIGINAL','["RETIRED_ORIGINAL",17,"477c8d907d9a3362","0",[4,"2027-01-09T13:30:58.725Z","926df94610f518f6"]]',NULL,1,0,'IN_GRACE_PERIOD','Original template 90014 will be removed on 2027-02-08 because family debian has retired version 20270109.3. To keep the template, point a channel to 20270109.3, after undoing any revocation.');
INSERT INTO recovery_states VALUES('edge','0','[]');
INSERT INTO recovery_states VALUES('lab','0','[]');
INSERT INTO replication_runs VALUES(1,'REPLICATION','lab','BOOT','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,2,2,0,2147483648,2147483648,0,NULL,'2027-01-09T13:22:43.479+00:00','2027-01-09T13:22:48.578+00:00',NULL,NULL,NULL,NULL,'2027-01-09T13:22:28.725+00:00','2027-01-09T13:22:28.725+00:00','2027-01-09T13:22:48.578+00:00','2027-01-09T13:22:47.024+00:00',NULL);
INSERT INTO replication_runs VALUES(2,'REPLICATION','edge','BOOT','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,'2027-01-09T13:22:28.725+00:00',NULL,NULL,NULL,NULL,'2027-01-09T13:22:28.725+00:00','2027-01-09T13:22:28.725+00:00','2027-01-09T13:22:28.725+00:00','2027-01-09T13:22:42.717+00:00',NULL);
INSERT INTO replication_runs VALUES(3,'BUILD','lab','COMMAND','FINISHED','SUCCEEDED','{"sourceHash":"f93ed12cfc20018e","force":false,"retry":false,"isAdmin":true}',NULL,'debian',NULL,1,1,0,0,0,0,NULL,'2027-01-09T13:23:03.184+00:00','2027-01-09T13:24:07.523+00:00',NULL,NULL,NULL,NULL,'2027-01-09T13:22:58.725+00:00','2027-01-09T13:22:58.725+00:00','2027-01-09T13:24:07.523+00:00','2027-01-09T13:22:53.664+00:00',NULL);
INSERT INTO replication_runs VALUES(4,'REPLICATION','lab','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,2,2,0,8589934592,8589934592,0,NULL,'2027-01-09T13:24:56.626+00:00','2027-01-09T13:25:01.876+00:00',NULL,NULL,NULL,NULL,'2027-01-09T13:24:07.523+00:00','2027-01-09T13:24:07.523+00:00','2027-01-09T13:25:01.876+00:00','2027-01-09T13:23:00.825+00:00',NULL);
INSERT INTO replication_runs VALUES(5,'REPLICATION','lab','COMMAND','FINISHED','SUCCEEDED','{"asked":true,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,'2027-01-09T13:25:13.725+00:00',NULL,NULL,NULL,NULL,'2027-01-09T13:25:13.725+00:00','2027-01-09T13:25:13.725+00:00','2027-01-09T13:25:13.725+00:00','2027-01-09T13:23:03.216+00:00',NULL);
INSERT INTO replication_runs VALUES(6,'REPLICATION','edge','COMMAND','FINISHED','SUCCEEDED','{"asked":true,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,'2027-01-09T13:25:13.725+00:00',NULL,NULL,NULL,NULL,'2027-01-09T13:25:13.725+00:00','2027-01-09T13:25:13.725+00:00','2027-01-09T13:25:13.725+00:00','2027-01-09T13:23:02.991+00:00',NULL);
INSERT INTO replication_runs VALUES(7,'REPLICATION','lab','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,2,2,0,8589934592,8589934592,0,NULL,'2027-01-09T13:25:29.015+00:00','2027-01-09T13:25:31.050+00:00',NULL,NULL,NULL,NULL,'2027-01-09T13:25:28.725+00:00','2027-01-09T13:25:28.725+00:00','2027-01-09T13:25:31.050+00:00','2027-01-09T13:23:09.925+00:00',NULL);
INSERT INTO replication_runs VALUES(8,'REPLICATION','edge','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,1,1,0,4294967296,4294967296,0,NULL,'2027-01-09T13:25:28.995+00:00','2027-01-09T13:25:30.989+00:00',NULL,NULL,NULL,NULL,'2027-01-09T13:25:28.725+00:00','2027-01-09T13:25:28.725+00:00','2027-01-09T13:25:30.989+00:00','2027-01-09T13:23:08.633+00:00',NULL);
INSERT INTO replication_runs VALUES(9,'BUILD','lab','COMMAND','FINISHED','SUCCEEDED','{"sourceHash":"f93ed12cfc20018e","force":false,"retry":false,"isAdmin":true}',NULL,'debian',NULL,1,1,0,0,0,0,NULL,'2027-01-09T13:25:48.371+00:00','2027-01-09T13:26:52.665+00:00',NULL,NULL,NULL,NULL,'2027-01-09T13:25:43.725+00:00','2027-01-09T13:25:43.725+00:00','2027-01-09T13:26:52.665+00:00','2027-01-09T13:23:13.877+00:00',NULL);
INSERT INTO replication_runs VALUES(10,'REPLICATION','lab','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,3,3,0,8589934592,8589934592,0,NULL,'2027-01-09T13:27:42.378+00:00','2027-01-09T13:27:47.453+00:00',NULL,NULL,NULL,NULL,'2027-01-09T13:26:52.665+00:00','2027-01-09T13:26:52.665+00:00','2027-01-09T13:27:47.453+00:00','2027-01-09T13:23:21.985+00:00',NULL);
INSERT INTO replication_runs VALUES(11,'REPLICATION','lab','COMMAND','FINISHED','SUCCEEDED','{"asked":true,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,'2027-01-09T13:27:58.725+00:00',NULL,NULL,NULL,NULL,'2027-01-09T13:27:58.725+00:00','2027-01-09T13:27:58.725+00:00','2027-01-09T13:27:58.725+00:00','2027-01-09T13:23:24.764+00:00',NULL);
INSERT INTO replication_runs VALUES(12,'REPLICATION','edge','COMMAND','FINISHED','SUCCEEDED','{"asked":true,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,'2027-01-09T13:27:58.725+00:00',NULL,NULL,NULL,NULL,'2027-01-09T13:27:58.725+00:00','2027-01-09T13:27:58.725+00:00','2027-01-09T13:27:58.725+00:00','2027-01-09T13:23:24.460+00:00',NULL);
INSERT INTO replication_runs VALUES(13,'REPLICATION','lab','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,2,2,0,8589934592,8589934592,0,NULL,'2027-01-09T13:28:14.003+00:00','2027-01-09T13:28:16.083+00:00',NULL,NULL,NULL,NULL,'2027-01-09T13:28:13.725+00:00','2027-01-09T13:28:13.725+00:00','2027-01-09T13:28:16.083+00:00','2027-01-09T13:23:30.625+00:00',NULL);
INSERT INTO replication_runs VALUES(14,'REPLICATION','edge','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,1,1,0,4294967296,4294967296,0,NULL,'2027-01-09T13:28:13.994+00:00','2027-01-09T13:28:15.995+00:00',NULL,NULL,NULL,NULL,'2027-01-09T13:28:13.725+00:00','2027-01-09T13:28:13.725+00:00','2027-01-09T13:28:15.995+00:00','2027-01-09T13:23:29.622+00:00',NULL);
INSERT INTO replication_runs VALUES(15,'BUILD','lab','COMMAND','FINISHED','SUCCEEDED','{"sourceHash":"f93ed12cfc20018e","force":false,"retry":false,"isAdmin":true}',NULL,'debian',NULL,1,1,0,0,0,0,NULL,'2027-01-09T13:28:33.086+00:00','2027-01-09T13:29:37.362+00:00',NULL,NULL,NULL,NULL,'2027-01-09T13:28:28.725+00:00','2027-01-09T13:28:28.725+00:00','2027-01-09T13:29:37.362+00:00','2027-01-09T13:23:34.872+00:00',NULL);
INSERT INTO replication_runs VALUES(16,'REPLICATION','lab','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,3,3,0,8589934592,8589934592,0,NULL,'2027-01-09T13:30:26.844+00:00','2027-01-09T13:30:32.879+00:00',NULL,NULL,NULL,NULL,'2027-01-09T13:29:37.362+00:00','2027-01-09T13:29:37.362+00:00','2027-01-09T13:30:32.879+00:00','2027-01-09T13:23:47.249+00:00',NULL);
INSERT INTO replication_runs VALUES(17,'REPLICATION','lab','COMMAND','FINISHED','SUCCEEDED','{"asked":true,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,'2027-01-09T13:30:43.725+00:00',NULL,NULL,NULL,NULL,'2027-01-09T13:30:43.725+00:00','2027-01-09T13:30:43.725+00:00','2027-01-09T13:30:43.725+00:00','2027-01-09T13:23:49.813+00:00',NULL);
INSERT INTO replication_runs VALUES(18,'REPLICATION','edge','COMMAND','FINISHED','SUCCEEDED','{"asked":true,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,'2027-01-09T13:30:43.725+00:00',NULL,NULL,NULL,NULL,'2027-01-09T13:30:43.725+00:00','2027-01-09T13:30:43.725+00:00','2027-01-09T13:30:43.725+00:00','2027-01-09T13:23:49.256+00:00',NULL);
INSERT INTO replication_runs VALUES(19,'REPLICATION','lab','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,2,2,0,4294967296,4294967296,0,NULL,'2027-01-09T13:30:59.027+00:00','2027-01-09T13:31:01.130+00:00',NULL,NULL,NULL,NULL,'2027-01-09T13:30:58.725+00:00','2027-01-09T13:30:58.725+00:00','2027-01-09T13:31:01.130+00:00','2027-01-09T13:23:57.861+00:00',NULL);
INSERT INTO replication_runs VALUES(20,'CLASS_DEPLOY','lab','COMMAND','FINISHED','SUCCEEDED','{"students":2,"allowFullClones":false,"teacherMachine":true,"teacherOnly":false,"idempotencyKey":"5e7a6e5cfc00744abe677e906caaa7d4f9cc91b756816201d3f1af0e3165db57","token":"wy58q2h81vhb7h3fz856"}',1,NULL,NULL,5,5,0,12884901888,12884901888,0,NULL,'2027-01-09T13:31:17.330+00:00','2027-01-09T13:31:18.117+00:00',NULL,NULL,NULL,NULL,'2027-01-09T13:31:13.725+00:00','2027-01-09T13:31:13.725+00:00','2027-01-09T13:31:18.117+00:00','2027-01-09T13:24:03.008+00:00',NULL);
INSERT INTO replication_runs VALUES(21,'BUILD','lab','COMMAND','FINISHED','SUCCEEDED','{"sourceHash":"f93ed12cfc20018e","force":false,"retry":false,"isAdmin":true}',NULL,'debian',NULL,1,1,0,0,0,0,NULL,'2027-01-09T13:31:34.527+00:00','2027-01-09T13:32:38.706+00:00',NULL,NULL,NULL,NULL,'2027-01-09T13:31:28.725+00:00','2027-01-09T13:31:28.725+00:00','2027-01-09T13:32:38.706+00:00','2027-01-09T13:24:08.413+00:00',NULL);
INSERT INTO replication_runs VALUES(22,'REPLICATION','lab','CHANGE','RUNNING',NULL,'{"asked":false,"retry":false}',NULL,NULL,NULL,2,0,0,8589934592,2147483648,0,NULL,'2027-01-09T13:32:38.989+00:00','2027-01-09T13:32:40.711+00:00',NULL,NULL,NULL,NULL,'2027-01-09T13:32:38.706+00:00','2027-01-09T13:32:38.706+00:00',NULL,'2027-01-09T13:24:10.731+00:00',NULL);
INSERT INTO replication_steps VALUES(1,1,'lab','REPLICA','QEMU','DONE',9000,'lab1','89a42549ad822e94',9000,'lab1','lab2',NULL,'LOCAL_MIGRATE','router-replica',90000,NULL,NULL,NULL,NULL,'gq87977xakh2vny14576',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":9000}]}],"content":"4375fef20c26e97f"},"prepared":true,"made":"dee5ad7bee74767e incomplete-90000-router-replica","identity":"d88af974fb950191","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":1073741824},"avoid":[],"result":{"generation":"dee5ad7bee74767e","configDigest":"f1baa59968102e63df0674c87657e063f16aa5bd"},"cloneStorages":["data"]}','{"template":"f28e987a896d3ec6","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"fb1fd0ec7dbd3c8a","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099301912576},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1099511627776}]}',NULL,0,NULL,NULL,1073741824,1073741824,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:22:43.260+00:00','2027-01-09T13:22:28.725+00:00','2027-01-09T13:22:37.565+00:00','2027-01-09T13:22:44.727+00:00');
INSERT INTO replication_steps VALUES(2,1,'lab','REPLICA','LXC','DONE',9100,'lab1','878ba5caa05543c8',9100,'lab1','lab2',NULL,'LOCAL_MIGRATE','alpine-3-replica',90001,NULL,NULL,NULL,NULL,'czxwnghet3bqsj9wrpys',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":9100}]}],"content":"b1e81c74b3d20d61"},"prepared":true,"made":"8c74396859a0ae63 incomplete-90001-alpine-3-replica","identity":"bcceb0189022d8f9","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":1073741824},"avoid":[],"result":{"generation":"8c74396859a0ae63","configDigest":"0a2ff8363fe949f1a05e0aae962784d4db9de57a"},"cloneStorages":["data"]}','{"template":"8c4bc83ae81b7f2b","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"5b229353fdb25478","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099301912576},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1099511627776}]}',NULL,0,NULL,NULL,1073741824,1073741824,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:22:43.260+00:00','2027-01-09T13:22:37.565+00:00','2027-01-09T13:22:48.578+00:00','2027-01-09T13:22:45.971+00:00');
INSERT INTO replication_steps VALUES(3,3,'lab','BUILD','QEMU','DONE',0,NULL,NULL,NULL,NULL,'lab1','data','IMPORT','debian-20270109.1',90002,NULL,NULL,NULL,NULL,'jmu9o3s8nx153c7vg5wv',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}',NULL,NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:22:50.004+00:00','2027-01-09T13:22:58.725+00:00','2027-01-09T13:24:07.523+00:00','2027-01-09T13:22:52.518+00:00');
INSERT INTO replication_steps VALUES(4,4,'lab','REPLICA','QEMU','DONE',90002,'lab1','85781a1b48d971c2',90002,'lab1','lab2',NULL,'LOCAL_MIGRATE','debian-20270109.1-replica',90005,NULL,NULL,NULL,NULL,'0vhh3w4rhkpmpbxx5b9i',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90002}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"0b473f61bcfc9530 incomplete-90005-debian-20270109.1-replica","identity":"e3046ebd289d2268","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"0b473f61bcfc9530","configDigest":"04e5b30ca1f66f675fcf266804057aa9e1685c0a"},"cloneStorages":["data"]}','{"template":"93818f6d9b216377","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"337a754ff5e7f41e","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099033477120},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1099301912576}]}',NULL,0,NULL,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:22:55.436+00:00','2027-01-09T13:24:13.725+00:00','2027-01-09T13:24:59.322+00:00','2027-01-09T13:22:58.888+00:00');
INSERT INTO replication_steps VALUES(5,4,'lab','TRANSFER','QEMU','DONE',90002,'lab1','85781a1b48d971c2',90002,'lab1','lab1',NULL,'REMOTE_MIGRATE','debian-20270109.1',NULL,'edge','edge1',90003,'UPID:edge1:000003FB:0005A5AB:6B4234F9:qmtunnel:90003:hub@pve!link:','4le60yo1v70tksvw7o1n',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","concurrency":2}},"prepared":true,"made":"6ba5124703b09fa3 incomplete-90003-debian-20270109.1","identity":"cb54f77b185d97ae","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"sent":{"firewall":"c386f52fc45490db"},"avoid":[90003],"result":{"generation":"506590dcb5332c04","configDigest":"e3a405983acfd4840e5ba4dda4d307a2e3ffef26"},"cloneStorages":["data"]}','{"template":"06b35456ff39d674","policy":"95cb9b4f84ceff13","rights":"46ac5eba068257f8","method":"de2cba7f415f6747","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099033477120},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1099511627776}]}',NULL,0,NULL,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:22:55.436+00:00','2027-01-09T13:24:07.523+00:00','2027-01-09T13:25:01.876+00:00','2027-01-09T13:22:59.189+00:00');
INSERT INTO replication_steps VALUES(6,7,'lab','REPLICA','QEMU','DONE',90002,'lab1','85781a1b48d971c2',90002,'lab1','lab1',NULL,'FULL_CLONE','debian-20270109.1-replica',90006,NULL,NULL,NULL,NULL,'z3077q0ilu114i5t1bud',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab1","vmid":90002}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab1/data"],"holders":[{"node":"lab2","vmid":90005},{"node":"lab2"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"d459592636d18f2e incomplete-90006-debian-20270109.1-replica","identity":"2cbbc99bf16dce0e","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"d459592636d18f2e","configDigest":"ee23e9bdd942fc2f0cd185d00c52751d9ae09a88"},"cloneStorages":["data"]}','{"template":"93818f6d9b216377","policy":"f46dc598bb22b503","storages":"eb9aadb75325a75e","rights":"e94666b20afcd7ef","method":"9f5ce6885b8e2cd6","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099033477120},{"clusterId":"lab","node":"lab1","storage":"data","bytes":1099033477120}]}',NULL,0,NULL,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:23:05.620+00:00','2027-01-09T13:25:28.725+00:00','2027-01-09T13:25:31.026+00:00','2027-01-09T13:23:08.907+00:00');
INSERT INTO replication_steps VALUES(7,7,'lab','REPLICA','QEMU','DONE',90002,'lab1','85781a1b48d971c2',90005,'lab2','lab2',NULL,'FULL_CLONE','debian-20270109.1-replica',90007,NULL,NULL,NULL,NULL,'hhu4andqk08tx0i98say',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90005}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90002},{"node":"lab1"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"1a83b5f83a134184 incomplete-90007-debian-20270109.1-replica","identity":"d4c30057a5e6a3ca","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"1a83b5f83a134184","configDigest":"ec96f5c84e2e6f01cd7a08c513f12290ac2eb128"},"cloneStorages":["data"]}','{"template":"80001ae121f149fe","policy":"f46dc598bb22b503","storages":"4adba4a6b3d95bd0","rights":"e94666b20afcd7ef","method":"d00bffabf8482af3","rooms":[{"clusterId":"lab","node":"lab2","storage":"data","bytes":1099033477120},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1099033477120}]}',NULL,0,NULL,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:23:05.620+00:00','2027-01-09T13:25:28.725+00:00','2027-01-09T13:25:31.050+00:00','2027-01-09T13:23:08.980+00:00');
INSERT INTO replication_steps VALUES(8,8,'edge','REPLICA','QEMU','DONE',90003,'edge1','506590dcb5332c04',90003,'edge1','edge1',NULL,'FULL_CLONE','debian-20270109.1-replica',90004,NULL,NULL,NULL,NULL,'cjnplbkhgg94we3ypgpg',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"edge1","vmid":90003}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"6adfeb3ae6789215 incomplete-90004-debian-20270109.1-replica","identity":"774707ebec0ff223","write":{"phase":"CLONING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"6adfeb3ae6789215","configDigest":"b71854201292f6b6a5728b7f0509ba565038fe3c"},"cloneStorages":["data"]}','{"template":"044591601d899228","policy":"f46dc598bb22b503","storages":"2f2d273829c4c099","rights":"e94666b20afcd7ef","method":"f9fd04df303d3599","rooms":[{"clusterId":"edge","node":"edge1","storage":"data","bytes":1099243192320},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1099243192320}]}',NULL,0,NULL,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:23:06.137+00:00','2027-01-09T13:25:28.725+00:00','2027-01-09T13:25:30.989+00:00','2027-01-09T13:23:07.227+00:00');
INSERT INTO replication_steps VALUES(9,9,'lab','BUILD','QEMU','DONE',0,NULL,NULL,NULL,NULL,'lab1','data','IMPORT','debian-20270109.2',90008,NULL,NULL,NULL,NULL,'h4zwvkclgi9vvwv0opqz',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}',NULL,NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:23:11.702+00:00','2027-01-09T13:25:43.725+00:00','2027-01-09T13:26:52.665+00:00','2027-01-09T13:23:12.874+00:00');
INSERT INTO replication_steps VALUES(10,10,'lab','REPLICA','QEMU','DONE',90008,'lab1','01fb526a0419a720',90008,'lab1','lab2',NULL,'LOCAL_MIGRATE','debian-20270109.2-replica',90011,NULL,NULL,NULL,NULL,'ckhbwny57b08c5f8h6n9',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"19b0fd7192f67666 incomplete-90011-debian-20270109.2-replica","identity":"4822867bf4d7e7ff","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"19b0fd7192f67666","configDigest":"5b956b50e09db85206ee99526ad314e915e8cfed"},"cloneStorages":["data"]}','{"template":"e00e34372c93c8d6","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"fcb091baf4834b09","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1098496606208},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098765041664}]}',NULL,0,NULL,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:23:15.404+00:00','2027-01-09T13:26:58.725+00:00','2027-01-09T13:27:43.580+00:00','2027-01-09T13:23:17.845+00:00');
INSERT INTO replication_steps VALUES(11,10,'lab','TRANSFER','QEMU','DONE',90008,'lab1','01fb526a0419a720',90008,'lab1','lab1',NULL,'REMOTE_MIGRATE','debian-20270109.2',NULL,'edge','edge1',90009,'UPID:edge1:0000042F:0005E62F:6B42359E:qmtunnel:90009:hub@pve!link:','uc8iiai9plj2nnip5vx0',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","concurrency":2}},"prepared":true,"made":"6bdb39412421e867 incomplete-90009-debian-20270109.2","identity":"a8ac69bb750370fa","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"sent":{"firewall":"c386f52fc45490db"},"avoid":[90009],"result":{"generation":"bdbd0773c1d503ab","configDigest":"4daaefa008043320b73310895f59a5a4e0b79682"},"cloneStorages":["data"]}','{"template":"105059077db73870","policy":"95cb9b4f84ceff13","rights":"46ac5eba068257f8","method":"de2cba7f415f6747","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1098496606208},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1098974756864}]}',NULL,0,NULL,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:23:15.404+00:00','2027-01-09T13:26:52.665+00:00','2027-01-09T13:27:47.172+00:00','2027-01-09T13:23:18.411+00:00');
INSERT INTO replication_steps VALUES(12,10,'lab','REMOVE','QEMU','DONE',90002,NULL,NULL,NULL,NULL,'lab2',NULL,'REMOVE','debian-20270109.1-replica',90005,NULL,NULL,NULL,NULL,'z7bptwk9tl4arofqa3mi',NULL,NULL,NULL,'{"recipe":{"stop":false,"made":"0vhh3w4rhkpmpbxx5b9i","halfMade":false,"cause":"REPLACED","after":[]}}',NULL,NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:23:21.250+00:00','2027-01-09T13:27:47.172+00:00','2027-01-09T13:27:47.453+00:00','2027-01-09T13:23:21.417+00:00');
INSERT INTO replication_steps VALUES(13,13,'lab','REPLICA','QEMU','DONE',90008,'lab1','01fb526a0419a720',90008,'lab1','lab1',NULL,'FULL_CLONE','debian-20270109.2-replica',90012,NULL,NULL,NULL,NULL,'og75casrd0aag5ulrgkd',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab1","vmid":90008}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab1/data"],"holders":[{"node":"lab2","vmid":90011},{"node":"lab2"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"0c3801995ed7c38a incomplete-90012-debian-20270109.2-replica","identity":"b45a3844b550eb91","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"0c3801995ed7c38a","configDigest":"bcac885cf5eb8bf2b08e083cf5c8703dde5327b0"},"cloneStorages":["data"]}','{"template":"e00e34372c93c8d6","policy":"f46dc598bb22b503","storages":"eb9aadb75325a75e","rights":"e94666b20afcd7ef","method":"656a60c03dde4a38","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1098496606208},{"clusterId":"lab","node":"lab1","storage":"data","bytes":1098496606208}]}',NULL,0,NULL,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:23:27.207+00:00','2027-01-09T13:28:13.725+00:00','2027-01-09T13:28:16.083+00:00','2027-01-09T13:23:29.894+00:00');
INSERT INTO replication_steps VALUES(14,13,'lab','REPLICA','QEMU','DONE',90008,'lab1','01fb526a0419a720',90011,'lab2','lab2',NULL,'FULL_CLONE','debian-20270109.2-replica',90013,NULL,NULL,NULL,NULL,'z938pvs13ew08h0cez5m',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90011}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008},{"node":"lab1"}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"b81605289dbe45c6 incomplete-90013-debian-20270109.2-replica","identity":"2308ba40913ff244","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"b81605289dbe45c6","configDigest":"3be6462e2acbbe03adcb8d898fcab9a331b2fc2d"},"cloneStorages":["data"]}','{"template":"83c19d29c0224b36","policy":"f46dc598bb22b503","storages":"4adba4a6b3d95bd0","rights":"e94666b20afcd7ef","method":"60db1c5fa5638f6f","rooms":[{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098765041664},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098765041664}]}',NULL,0,NULL,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:23:27.207+00:00','2027-01-09T13:28:13.725+00:00','2027-01-09T13:28:15.977+00:00','2027-01-09T13:23:28.493+00:00');
INSERT INTO replication_steps VALUES(15,14,'edge','REPLICA','QEMU','DONE',90009,'edge1','bdbd0773c1d503ab',90009,'edge1','edge1',NULL,'FULL_CLONE','debian-20270109.2-replica',90010,NULL,NULL,NULL,NULL,'fy7t4m3xe8iaopzarcpc',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"edge1","vmid":90009}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"28a0e32245ad5ed6 incomplete-90010-debian-20270109.2-replica","identity":"7510c090958ac34e","write":{"phase":"CLONING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"28a0e32245ad5ed6","configDigest":"c4c7008099bf0e5ea6f7951a70079366a742896e"},"cloneStorages":["data"]}','{"template":"bc5017f706693be1","policy":"f46dc598bb22b503","storages":"2f2d273829c4c099","rights":"e94666b20afcd7ef","method":"62a0f0498249f468","rooms":[{"clusterId":"edge","node":"edge1","storage":"data","bytes":1098706321408},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1098706321408}]}',NULL,0,NULL,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:23:27.753+00:00','2027-01-09T13:28:13.725+00:00','2027-01-09T13:28:15.995+00:00','2027-01-09T13:23:28.561+00:00');
INSERT INTO replication_steps VALUES(16,15,'lab','BUILD','QEMU','DONE',0,NULL,NULL,NULL,NULL,'lab1','data','IMPORT','debian-20270109.3',90014,NULL,NULL,NULL,NULL,'ysc80eqpmuvwvnukepf1',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}',NULL,NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:23:32.147+00:00','2027-01-09T13:28:28.725+00:00','2027-01-09T13:29:37.362+00:00','2027-01-09T13:23:33.582+00:00');
INSERT INTO replication_steps VALUES(17,16,'lab','REPLICA','QEMU','DONE',90014,'lab1','477c8d907d9a3362',90014,'lab1','lab2',NULL,'LOCAL_MIGRATE','debian-20270109.3-replica',90017,NULL,NULL,NULL,NULL,'pebniajpwohj5b4eayuf',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90014}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"1762cb4eea65753b incomplete-90017-debian-20270109.3-replica","identity":"57c3f1bfc4368d20","write":{"phase":"MIGRATING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"1762cb4eea65753b","configDigest":"95c3d81f660083424ee5992513ca392018603cea"},"cloneStorages":["data"]}','{"template":"5820a0354a2cb603","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"79a74fdc9a0a24bc","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1097959735296},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098496606208}]}',NULL,0,NULL,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:23:37.538+00:00','2027-01-09T13:29:43.725+00:00','2027-01-09T13:30:29.979+00:00','2027-01-09T13:23:41.456+00:00');
INSERT INTO replication_steps VALUES(18,16,'lab','TRANSFER','QEMU','DONE',90014,'lab1','477c8d907d9a3362',90014,'lab1','lab1',NULL,'REMOTE_MIGRATE','debian-20270109.3',NULL,'edge','edge1',90015,'UPID:edge1:00000459:0006268C:6B423643:qmtunnel:90015:hub@pve!link:','8uu3f9gr1yabn35c7tgn',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","concurrency":2}},"prepared":true,"made":"824db5e4ffa022a3 incomplete-90015-debian-20270109.3","identity":"307a9288c4d4e0c7","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"sent":{"firewall":"c386f52fc45490db"},"avoid":[90015],"result":{"generation":"8656d0919f2dedb7","configDigest":"83bbc2c7fbbd82c210e82cb8b4a0f93cb62a82b5"},"cloneStorages":["data"]}','{"template":"9bf09469a7ac651c","policy":"95cb9b4f84ceff13","rights":"46ac5eba068257f8","method":"de2cba7f415f6747","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1097959735296},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1098437885952}]}',NULL,0,NULL,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:23:37.538+00:00','2027-01-09T13:29:37.362+00:00','2027-01-09T13:30:32.589+00:00','2027-01-09T13:23:41.781+00:00');
INSERT INTO replication_steps VALUES(19,16,'lab','REMOVE','QEMU','DONE',90008,NULL,NULL,NULL,NULL,'lab2',NULL,'REMOVE','debian-20270109.2-replica',90011,NULL,NULL,NULL,NULL,'l5tttca904dzccgmgcr8',NULL,NULL,NULL,'{"recipe":{"stop":false,"made":"ckhbwny57b08c5f8h6n9","halfMade":false,"cause":"REPLACED","after":[]}}',NULL,NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:23:46.165+00:00','2027-01-09T13:30:32.589+00:00','2027-01-09T13:30:32.879+00:00','2027-01-09T13:23:46.620+00:00');
INSERT INTO replication_steps VALUES(20,19,'lab','REPLICA','QEMU','DONE',90008,'lab1','01fb526a0419a720',90013,'lab2','lab2',NULL,'FULL_CLONE','debian-20270109.2-replica',90018,NULL,NULL,NULL,NULL,'h40hfv7dbf0nukbiq62n',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90013}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008},{"node":"lab1","vmid":90012}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"a8635d6383299272 incomplete-90018-debian-20270109.2-replica","identity":"5882efc1829c26f4","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"a8635d6383299272","configDigest":"4da0926e6917c9de030a8db9b9c4d1e154044bcc"},"cloneStorages":["data"]}','{"template":"dbaf2ef7d0da2229","policy":"f46dc598bb22b503","storages":"4adba4a6b3d95bd0","rights":"e94666b20afcd7ef","method":"d5a0c0f55b7d3a0a","rooms":[{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098496606208},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098496606208}]}',NULL,0,NULL,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:23:55.008+00:00','2027-01-09T13:30:58.725+00:00','2027-01-09T13:31:01.130+00:00','2027-01-09T13:23:56.247+00:00');
INSERT INTO replication_steps VALUES(21,19,'lab','REMOVE','QEMU','DONE',90014,NULL,NULL,NULL,NULL,'lab2',NULL,'REMOVE','revoked-90017-debian-20270109.3-replica',90017,NULL,NULL,NULL,NULL,'w203rczz59ylev2xjbdr',NULL,NULL,NULL,'{"recipe":{"stop":false,"made":"pebniajpwohj5b4eayuf","halfMade":false,"cause":"RETIRED","after":[]}}',NULL,NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:23:55.008+00:00','2027-01-09T13:30:58.725+00:00','2027-01-09T13:30:59.406+00:00','2027-01-09T13:23:55.790+00:00');
INSERT INTO replication_steps VALUES(22,20,'lab','CLASS_BASE','QEMU','DONE',90008,'lab1','01fb526a0419a720',NULL,'lab1','lab1',NULL,'FULL_CLONE','Linux-base-lab1',10000,NULL,NULL,NULL,NULL,'il4d9q7uczczaqepxr4s',NULL,1,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"image":{"kind":"ORIGINAL","generation":"01fb526a0419a720"},"storages":["lab1/data"],"after":[]},"prepared":true,"made":"800f42be670d2a84 incomplete-10000-Linux-base-lab1","identity":"f8fa6c36a6c89c45","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"800f42be670d2a84","configDigest":"a6a98b31c5eb5f5427a400110cdc21691e6dc95c"},"cloneStorages":["data"]}',NULL,NULL,0,NULL,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:24:01.251+00:00','2027-01-09T13:31:13.725+00:00','2027-01-09T13:31:16.062+00:00','2027-01-09T13:24:02.147+00:00');
INSERT INTO replication_steps VALUES(23,20,'lab','CLASS_BASE','QEMU','DONE',90008,'lab1','01fb526a0419a720',90013,'lab2','lab2',NULL,'FULL_CLONE','Linux-base-lab2',10001,NULL,NULL,NULL,NULL,'o65a7yhz13biwcwobwbo',NULL,1,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"image":{"kind":"ORIGINAL","generation":"01fb526a0419a720"},"storages":["lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"FULL_CLONE","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"lab2","vmid":90013}]},{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90008}]}],"content":"b54db90fdb64daa1"},"prepared":true,"made":"938f6c33d76116b3 incomplete-10001-Linux-base-lab2","identity":"179b35733da714c5","write":{"phase":"CLONING","clusterId":"lab","node":"lab2","pools":[],"bytes":4294967296},"avoid":[],"result":{"generation":"938f6c33d76116b3","configDigest":"363320b54b6d1fbb35a8c742689044e6f845c1eb"},"cloneStorages":["data"]}',NULL,NULL,0,NULL,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:24:01.251+00:00','2027-01-09T13:31:13.725+00:00','2027-01-09T13:31:16.104+00:00','2027-01-09T13:24:02.477+00:00');
INSERT INTO replication_steps VALUES(24,20,'lab','CLASS_TEACHER','QEMU','DONE',90008,'lab1','01fb526a0419a720',NULL,'lab1','lab1',NULL,'FULL_CLONE','Linux-teacher',10002,NULL,NULL,NULL,NULL,'h1hvvlbky1sccmh0c9nu',NULL,1,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"storages":["lab1/data"],"after":[]},"prepared":true,"made":"c48f645c173c33d7 Linux-teacher","machine":"55400397f015c798","write":{"phase":"CLONING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}',NULL,NULL,0,NULL,NULL,4294967296,4294967296,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:24:01.251+00:00','2027-01-09T13:31:16.062+00:00','2027-01-09T13:31:18.117+00:00','2027-01-09T13:24:02.945+00:00');
INSERT INTO replication_steps VALUES(25,20,'lab','CLASS_STUDENT','QEMU','DONE',10000,'lab1','800f42be670d2a84',NULL,'lab1','lab1',NULL,'LINKED_CLONE','Linux-Ada',10003,NULL,NULL,NULL,NULL,'q6t5xn6zait5k4cahqmh',NULL,1,NULL,'{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"vmid":10003,"student":1,"image":{"kind":"ORIGINAL","generation":"01fb526a0419a720"},"storages":["lab1/data"],"after":[],"sourceStep":"il4d9q7uczczaqepxr4s"},"prepared":true,"made":"cf0ccfd1c49d5de9 Linux-Ada","machine":"bca76dac6e804ce9","avoid":[]}',NULL,NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:24:01.251+00:00','2027-01-09T13:31:16.062+00:00','2027-01-09T13:31:16.713+00:00','2027-01-09T13:24:02.749+00:00');
INSERT INTO replication_steps VALUES(26,20,'lab','CLASS_STUDENT','QEMU','DONE',10001,'lab2','938f6c33d76116b3',NULL,'lab2','lab2',NULL,'LINKED_CLONE','Linux-Ben',10004,NULL,NULL,NULL,NULL,'kr4nxr3j89fulbej93bc',NULL,1,NULL,'{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"vmid":10004,"student":2,"image":{"kind":"ORIGINAL","generation":"01fb526a0419a720"},"storages":["lab2/data"],"after":[],"sourceStep":"o65a7yhz13biwcwobwbo"},"prepared":true,"made":"c29a67f8896b3a32 Linux-Ben","machine":"9f90e05692ad396e","avoid":[]}',NULL,NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:24:01.251+00:00','2027-01-09T13:31:16.104+00:00','2027-01-09T13:31:16.363+00:00','2027-01-09T13:24:02.673+00:00');
INSERT INTO replication_steps VALUES(27,21,'lab','BUILD','QEMU','DONE',0,NULL,NULL,NULL,NULL,'lab1','data','IMPORT','debian-20270109.4',90019,NULL,NULL,NULL,NULL,'cfs45ap80ou9844ds3cu',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[]},"prepared":false,"write":{"phase":"TESTING","clusterId":"lab","node":"lab1","pools":[],"bytes":4294967296},"avoid":[]}',NULL,NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:24:05.561+00:00','2027-01-09T13:31:28.725+00:00','2027-01-09T13:32:38.706+00:00','2027-01-09T13:24:07.385+00:00');
INSERT INTO replication_steps VALUES(28,22,'lab','REPLICA','QEMU','PLANNED',90019,'lab1','69e22e6b82d2e646',90019,'lab1','lab2',NULL,'LOCAL_MIGRATE','debian-20270109.4-replica',NULL,NULL,NULL,NULL,NULL,'n3xaf6toc678xaqtdwcz',NULL,NULL,NULL,'{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data","lab2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["lab2/data"],"holders":[{"node":"lab1","vmid":90019}]}],"content":"b54db90fdb64daa1"}}','{"template":"969f6407692917b5","policy":"f46dc598bb22b503","storages":"a219240cc362c46e","rights":"e94666b20afcd7ef","method":"3fa4bf01276b03d6","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1097154428928},{"clusterId":"lab","node":"lab2","storage":"data","bytes":1098228170752}]}',NULL,0,NULL,NULL,4294967296,0,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:24:10.020+00:00',NULL,NULL,'2027-01-09T13:24:10.020+00:00');
INSERT INTO replication_steps VALUES(29,22,'lab','TRANSFER','QEMU','MIGRATING',90019,'lab1','69e22e6b82d2e646',90019,'lab1','lab1',NULL,'REMOTE_MIGRATE','debian-20270109.4',90021,'edge','edge1',90016,NULL,'o1iyl6unqgy7xp493kh1','UPID:lab1:00000712:00066D53:6B4236F8:qmigrate:90021:hub@pve!hub:',NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["lab1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0:vmbr0","concurrency":2}},"prepared":true,"made":"bac01c154507546d incomplete-90016-debian-20270109.4","identity":"1a8068969452ffb7","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[],"bytes":4294967296},"sent":{"firewall":"c386f52fc45490db"},"avoid":[90016]}','{"template":"cba4878cfb803bd1","policy":"95cb9b4f84ceff13","rights":"46ac5eba068257f8","method":"de2cba7f415f6747","rooms":[{"clusterId":"lab","node":"lab1","storage":"data","bytes":1097154428928},{"clusterId":"edge","node":"edge1","storage":"data","bytes":1098169450496}]}',NULL,0,NULL,NULL,4294967296,2147483648,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:24:10.020+00:00','2027-01-09T13:32:38.706+00:00',NULL,'2027-01-09T13:24:10.725+00:00');
INSERT INTO replication_policies VALUES('lab','{"paused":false,"mode":"ALL_NODES","templates":{"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"nodes":{"exclude":[]},"storage":{},"namePattern":"<name>-replica","limits":{"perSource":1,"perTarget":1,"perStorage":2},"quietHours":[],"timezone":"UTC","sharedStorage":"replicate","fullCloneOnly":"skip","copyFrom":"any","reservePercent":5,"sameName":"merge","outdated":"replace","keepPreviousDays":7,"orphans":"keep"}','2027-01-09T13:31:13.725+00:00');
INSERT INTO leases VALUES('families','',17,'1970-01-01T00:00:00.000+00:00');
INSERT INTO leases VALUES('replication/edge','vm/11513/64bny1ctkftnum1qv3lp/f689981c7830',6,'1970-01-01T00:00:00.000+00:00');
INSERT INTO leases VALUES('replication/lab','vm/11513/64bny1ctkftnum1qv3lp/f689981c7830',17,'2027-01-09T13:33:03.706+00:00');
INSERT INTO leases VALUES('tags/edge','vm/11513/64bny1ctkftnum1qv3lp/f689981c7830',6,'1970-01-01T00:00:00.000+00:00');
INSERT INTO leases VALUES('tags/lab','vm/11513/64bny1ctkftnum1qv3lp/f689981c7830',7,'1970-01-01T00:00:00.000+00:00');
INSERT INTO servers VALUES('vm/11513/64bny1ctkftnum1qv3lp/f689981c7830','["lab","edge"]','["alpine"]','2027-01-09T13:22:28.725+00:00','2027-01-09T13:33:03.725+00:00',0);
INSERT INTO idempotent_results VALUES('replication/class-1-after-0','submit','e839441f6b08b0f69c245f177d12a49139334ecefee4e73a4244b1c146f21201','[20]','2027-01-09T13:31:13.725+00:00');
INSERT INTO templates VALUES(1,'router',9000,'127.0.1.1','lab1',0,NULL,NULL,'2027-01-09T13:32:38.706+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-09T13:22:28.725+00:00','2027-01-09T13:22:37.629+00:00','2027-01-09T13:22:28.725+00:00',NULL,NULL,NULL,'a5c85982ef6b097bdfa6db6da31299019ec21da2',NULL,NULL,NULL,NULL,NULL,'',NULL,1,1073741824,'data','data',0,1,'89a42549ad822e94',NULL,'bcceb0189022d8f9','89a42549ad822e94','UNKNOWN',NULL,'1970-01-01T00:00:00.000+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,'{"settings":{"boot":"c71a50b860030e2b","net0":"85c35c0356872a25","net0.bridge":"d6291f083dede93d","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr1"}]}',NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"89a42549ad822e94","disks":[{"drive":"scsi0","volume":"data:9000/base-9000-disk-0.qcow2","size":1073741824}],"readAt":1799500948725,"moves":[]}',0,'{}','TRUSTED',0,'{"tasks":{"since":1799500948},"volumes":[]}',NULL,NULL,NULL,'{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[]}');
INSERT INTO templates VALUES(2,'alpine-3',9100,'127.0.1.1','lab1',0,NULL,NULL,'2027-01-09T13:32:38.706+00:00',0,NULL,'lab','LXC','PRESENT','2027-01-09T13:22:28.725+00:00','2027-01-09T13:22:37.629+00:00','2027-01-09T13:22:28.725+00:00',NULL,NULL,1,'763424313d9854b5f79e3ed2fa7bd7ceced8e3f8',NULL,NULL,NULL,NULL,NULL,'',NULL,1,1073741824,'data','data',0,1,'878ba5caa05543c8',NULL,'bcceb0189022d8f9','878ba5caa05543c8','UNKNOWN',NULL,'1970-01-01T00:00:00.000+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,'{"settings":{"rootfs":"e3b0c44298fc1c14"},"disks":["rootfs"],"cards":[]}',NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"878ba5caa05543c8","disks":[{"drive":"rootfs","volume":"data:9100/base-9100-disk-0.raw","size":1073741824}],"readAt":1799500948725,"moves":[]}',0,'{}','TRUSTED',0,'{"tasks":{"since":1799500948},"volumes":[]}',NULL,NULL,NULL,'{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[]}');
INSERT INTO templates VALUES(3,'router-replica',90000,'127.0.1.1','lab2',1,9000,'lab1','2027-01-09T13:32:38.706+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-09T13:22:44.761+00:00','2027-01-09T13:22:45.464+00:00','2027-01-09T13:22:37.565+00:00',NULL,NULL,NULL,'f1baa59968102e63df0674c87657e063f16aa5bd',NULL,NULL,NULL,NULL,NULL,'',NULL,1,1073741824,'data','data',0,1,'dee5ad7bee74767e','076254c260748a52','d88af974fb950191','89a42549ad822e94',NULL,NULL,'2027-01-09T13:22:30.000+00:00',NULL,NULL,'89a42549ad822e94',NULL,NULL,'2027-01-09T13:22:28.725+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'4375fef20c26e97f',NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"dee5ad7bee74767e","disks":[{"drive":"scsi0","volume":"data:90000/base-90000-disk-0.qcow2","size":1073741824}],"readAt":1799500963725,"moves":[]}',0,NULL,NULL,0,NULL,NULL,NULL,NULL,'{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[],"baseline":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""}}');
INSERT INTO templates VALUES(4,'alpine-3-replica',90001,'127.0.1.1','lab2',1,9100,'lab1','2027-01-09T13:32:38.706+00:00',0,NULL,'lab','LXC','PRESENT','2027-01-09T13:22:46.000+00:00','2027-01-09T13:22:46.433+00:00','2027-01-09T13:22:48.578+00:00',NULL,NULL,NULL,'0a2ff8363fe949f1a05e0aae962784d4db9de57a',NULL,NULL,NULL,NULL,NULL,'',NULL,1,1073741824,'data','data',0,1,'8c74396859a0ae63',NULL,'bcceb0189022d8f9','878ba5caa05543c8',NULL,NULL,'2027-01-09T13:22:38.000+00:00',NULL,NULL,'878ba5caa05543c8',NULL,NULL,'2027-01-09T13:22:37.565+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'b1e81c74b3d20d61',NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"8c74396859a0ae63","disks":[{"drive":"rootfs","volume":"data:90001/base-90001-disk-0.raw","size":1073741824}],"readAt":1799500968578,"moves":[]}',0,NULL,NULL,0,NULL,NULL,NULL,NULL,'{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[],"baseline":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""}}');
INSERT INTO templates VALUES(5,'debian-20270109.1',90002,'127.0.1.1','lab1',0,NULL,NULL,'2027-01-09T13:32:38.706+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-09T13:22:52.553+00:00','2027-01-09T13:23:20.225+00:00','2027-01-09T13:24:07.523+00:00',NULL,NULL,2,'901de9d266828b586647d8c8da4e03c3248ef5cb',2,2147483648,'l26',NULL,NULL,'',NULL,1,4294967296,'data','data',0,1,'85781a1b48d971c2','3ca91186322703af','cdee922c1ee2da56','85781a1b48d971c2','CONVERTED','2027-01-09T13:23:00.000+00:00','2027-01-09T13:23:01.000+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,'{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr0"}]}',NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"85781a1b48d971c2","disks":[{"drive":"scsi0","volume":"data:90002/base-90002-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90002/vm-90002-cloudinit.qcow2","readAt":1799501267172,"moves":[]}',0,'{}','ACCEPTED',0,'{"tasks":{"origin":"UPID:lab1:0000047E:0005A486:6B4234F6:qmtemplate:90002:hub@pve!hub:","since":1799501046},"volumes":[]}','2027-01-09T13:24:06.000+00:00',NULL,NULL,'{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[]}');
INSERT INTO templates VALUES(7,'debian-20270109.1',90003,'127.0.2.1','edge1',0,90002,'lab1','2027-01-09T13:31:13.725+00:00',0,NULL,'edge','QEMU','PRESENT','2027-01-09T13:22:59.241+00:00','2027-01-09T13:23:22.988+00:00','2027-01-09T13:25:01.876+00:00',NULL,NULL,2,'e3a405983acfd4840e5ba4dda4d307a2e3ffef26',2,2147483648,'l26',NULL,NULL,'',NULL,1,4294967296,'data','data',0,1,'506590dcb5332c04','c7501d9f3b4cc7e5','cb54f77b185d97ae','85781a1b48d971c2',NULL,'2027-01-09T13:23:00.000+00:00','2027-01-09T13:24:13.000+00:00',NULL,'lab','85781a1b48d971c2','{"clusterId":"lab","vmid":90002,"name":"debian-20270109.1","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1799501047523,"convertedAt":1799501046000,"builtAt":1799500980000,"history":"CONVERTED","generation":"85781a1b48d971c2"}',NULL,'2027-01-09T13:24:07.523+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'b54db90fdb64daa1',NULL,NULL,'{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}',NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"506590dcb5332c04","disks":[{"drive":"scsi0","volume":"data:90003/base-90003-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90003/vm-90003-cloudinit.qcow2","readAt":1799501278725,"moves":[]}',0,NULL,NULL,0,NULL,NULL,NULL,NULL,'{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[],"baseline":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"copiedFrom":{"firewall":"c386f52fc45490db"}}');
INSERT INTO templates VALUES(8,'debian-20270109.1-replica',90004,'127.0.2.1','edge1',1,90003,'edge1','2027-01-09T13:31:13.725+00:00',0,NULL,'edge','QEMU','PRESENT','2027-01-09T13:23:07.296+00:00','2027-01-09T13:23:31.581+00:00','2027-01-09T13:25:30.989+00:00',NULL,NULL,NULL,'b71854201292f6b6a5728b7f0509ba565038fe3c',2,2147483648,'l26',NULL,NULL,'',NULL,1,4294967296,'data','data',0,1,'6adfeb3ae6789215','93c1b58acc52f65c','774707ebec0ff223','85781a1b48d971c2',NULL,'2027-01-09T13:23:00.000+00:00','2027-01-09T13:25:28.000+00:00',NULL,NULL,'506590dcb5332c04',NULL,NULL,'2027-01-09T13:25:28.725+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'b54db90fdb64daa1',NULL,NULL,'{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}',NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"6adfeb3ae6789215","disks":[{"drive":"scsi0","volume":"data:90004/base-90004-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90004/vm-90004-cloudinit.qcow2","readAt":1799501308725,"moves":[]}',0,NULL,NULL,0,NULL,NULL,NULL,NULL,'{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[],"baseline":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""}}');
INSERT INTO templates VALUES(9,'debian-20270109.1-replica',90006,'127.0.1.1','lab1',1,90002,'lab1','2027-01-09T13:32:38.706+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-09T13:23:08.922+00:00','2027-01-09T13:23:31.310+00:00','2027-01-09T13:25:31.026+00:00',NULL,NULL,NULL,'ee23e9bdd942fc2f0cd185d00c52751d9ae09a88',2,2147483648,'l26',NULL,NULL,'',NULL,1,4294967296,'data','data',0,1,'d459592636d18f2e','b9d12b7b0d0112e1','2cbbc99bf16dce0e','85781a1b48d971c2',NULL,'2027-01-09T13:23:00.000+00:00','2027-01-09T13:25:28.000+00:00',NULL,NULL,'85781a1b48d971c2',NULL,NULL,'2027-01-09T13:25:28.725+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'b54db90fdb64daa1',NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"d459592636d18f2e","disks":[{"drive":"scsi0","volume":"data:90006/base-90006-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90006/vm-90006-cloudinit.qcow2","readAt":1799501308725,"moves":[]}',0,NULL,NULL,0,NULL,NULL,NULL,NULL,'{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[],"baseline":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""}}');
INSERT INTO templates VALUES(10,'debian-20270109.1-replica',90007,'127.0.1.1','lab2',1,90002,'lab1','2027-01-09T13:32:38.706+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-09T13:23:09.003+00:00','2027-01-09T13:23:31.313+00:00','2027-01-09T13:25:31.050+00:00',NULL,NULL,NULL,'ec96f5c84e2e6f01cd7a08c513f12290ac2eb128',2,2147483648,'l26',NULL,NULL,'',NULL,1,4294967296,'data','data',0,1,'1a83b5f83a134184','436af479401e27bc','d4c30057a5e6a3ca','85781a1b48d971c2',NULL,'2027-01-09T13:23:00.000+00:00','2027-01-09T13:25:28.000+00:00',NULL,NULL,'85781a1b48d971c2',NULL,NULL,'2027-01-09T13:24:13.725+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'b54db90fdb64daa1',NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"1a83b5f83a134184","disks":[{"drive":"scsi0","volume":"data:90007/base-90007-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90007/vm-90007-cloudinit.qcow2","readAt":1799501308725,"moves":[]}',0,NULL,NULL,0,NULL,NULL,NULL,NULL,'{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[],"baseline":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""}}');
INSERT INTO templates VALUES(11,'debian-20270109.2',90008,'127.0.1.1','lab1',0,NULL,NULL,'2027-01-09T13:32:38.706+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-09T13:23:12.884+00:00','2027-01-09T13:23:53.706+00:00','2027-01-09T13:26:52.665+00:00',NULL,'debian-latest',3,'f9c5f4681dd962f49fc726e6612cfd9d07160e93',2,2147483648,'l26',NULL,NULL,'',NULL,1,4294967296,'data','data',0,1,'01fb526a0419a720','ec28a58180792541','3ffd45b9f9dde4a3','01fb526a0419a720','CONVERTED','2027-01-09T13:25:45.000+00:00','2027-01-09T13:25:46.000+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,'{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr0"}]}',NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"01fb526a0419a720","disks":[{"drive":"scsi0","volume":"data:90008/base-90008-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90008/vm-90008-cloudinit.qcow2","readAt":1799501458725,"moves":[]}',0,'{}','ACCEPTED',0,'{"tasks":{"origin":"UPID:lab1:0000053F:0005E509:6B42359B:qmtemplate:90008:hub@pve!hub:","since":1799501211},"volumes":[]}','2027-01-09T13:26:51.000+00:00',NULL,NULL,'{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[]}');
INSERT INTO templates VALUES(13,'debian-20270109.2',90009,'127.0.2.1','edge1',0,90008,'lab1','2027-01-09T13:31:13.725+00:00',0,NULL,'edge','QEMU','PRESENT','2027-01-09T13:23:18.432+00:00','2027-01-09T13:23:59.296+00:00','2027-01-09T13:27:47.172+00:00',NULL,'debian-latest',3,'b3072c43c331d05a6a9d97be7267c4aef8f7ee7c',2,2147483648,'l26',NULL,NULL,'',NULL,1,4294967296,'data','data',0,1,'bdbd0773c1d503ab','76f8f2a53627ad4a','a8ac69bb750370fa','01fb526a0419a720',NULL,'2027-01-09T13:25:45.000+00:00','2027-01-09T13:26:59.000+00:00',NULL,'lab','01fb526a0419a720','{"clusterId":"lab","vmid":90008,"name":"debian-20270109.2","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1799501212665,"convertedAt":1799501211000,"builtAt":1799501145000,"history":"CONVERTED","generation":"01fb526a0419a720"}',NULL,'2027-01-09T13:26:52.665+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'b54db90fdb64daa1',NULL,NULL,'{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}',NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"bdbd0773c1d503ab","disks":[{"drive":"scsi0","volume":"data:90009/base-90009-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90009/vm-90009-cloudinit.qcow2","readAt":1799501473725,"moves":[]}',0,NULL,NULL,0,NULL,NULL,NULL,NULL,'{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[],"baseline":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"copiedFrom":{"firewall":"c386f52fc45490db"}}');
INSERT INTO templates VALUES(14,'debian-20270109.2-replica',90013,'127.0.1.1','lab2',1,90008,'lab1','2027-01-09T13:32:38.706+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-09T13:23:28.508+00:00','2027-01-09T13:23:31.319+00:00','2027-01-09T13:28:15.977+00:00',NULL,'debian-stable',NULL,'86b63fcba46dde001462a8fd21bbad215cca9c66',2,2147483648,'l26',NULL,NULL,'',NULL,1,4294967296,'data','data',0,1,'b81605289dbe45c6','95919fd404fcc8cb','2308ba40913ff244','01fb526a0419a720',NULL,'2027-01-09T13:25:45.000+00:00','2027-01-09T13:28:13.000+00:00',NULL,NULL,'01fb526a0419a720',NULL,NULL,'2027-01-09T13:26:58.725+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'b54db90fdb64daa1',NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"b81605289dbe45c6","disks":[{"drive":"scsi0","volume":"data:90013/base-90013-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90013/vm-90013-cloudinit.qcow2","readAt":1799501308725,"moves":[]}',0,NULL,NULL,0,NULL,NULL,NULL,NULL,'{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[],"baseline":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""}}');
INSERT INTO templates VALUES(15,'debian-20270109.2-replica',90010,'127.0.2.1','edge1',1,90009,'edge1','2027-01-09T13:31:13.725+00:00',0,NULL,'edge','QEMU','PRESENT','2027-01-09T13:23:28.570+00:00','2027-01-09T13:23:31.584+00:00','2027-01-09T13:28:15.995+00:00',NULL,'debian-stable',NULL,'e8d5685f18881b78c8e5234a2570d63bb5a79060',2,2147483648,'l26',NULL,NULL,'',NULL,1,4294967296,'data','data',0,1,'28a0e32245ad5ed6','028c824b46fc6725','7510c090958ac34e','01fb526a0419a720',NULL,'2027-01-09T13:25:45.000+00:00','2027-01-09T13:28:13.000+00:00',NULL,NULL,'bdbd0773c1d503ab',NULL,NULL,'2027-01-09T13:28:13.725+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'b54db90fdb64daa1',NULL,NULL,'{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}',NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"28a0e32245ad5ed6","disks":[{"drive":"scsi0","volume":"data:90010/base-90010-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90010/vm-90010-cloudinit.qcow2","readAt":1799501308725,"moves":[]}',0,NULL,NULL,0,NULL,NULL,NULL,NULL,'{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[],"baseline":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""}}');
INSERT INTO templates VALUES(16,'debian-20270109.2-replica',90012,'127.0.1.1','lab1',1,90008,'lab1','2027-01-09T13:32:38.706+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-09T13:23:29.908+00:00','2027-01-09T13:23:31.314+00:00','2027-01-09T13:28:16.083+00:00',NULL,'debian-stable',NULL,'b58cdd7638aa8f73dc34dd5055f34fb065660354',2,2147483648,'l26',NULL,NULL,'',NULL,1,4294967296,'data','data',0,1,'0c3801995ed7c38a','0e05ee9957017db5','b45a3844b550eb91','01fb526a0419a720',NULL,'2027-01-09T13:25:45.000+00:00','2027-01-09T13:28:13.000+00:00',NULL,NULL,'01fb526a0419a720',NULL,NULL,'2027-01-09T13:28:13.725+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'b54db90fdb64daa1',NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"0c3801995ed7c38a","disks":[{"drive":"scsi0","volume":"data:90012/base-90012-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90012/vm-90012-cloudinit.qcow2","readAt":1799501308725,"moves":[]}',0,NULL,NULL,0,NULL,NULL,NULL,NULL,'{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[],"baseline":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""}}');
INSERT INTO templates VALUES(17,'debian-20270109.3',90014,'127.0.1.1','lab1',0,NULL,NULL,'2027-01-09T13:32:38.706+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-09T13:23:33.596+00:00','2027-01-09T13:23:53.713+00:00','2027-01-09T13:29:37.362+00:00',NULL,'revoked-90014-debian-20270109.3',4,'cc83f02dc9867905864ad7441fe9ac709f4605de',2,2147483648,'l26',NULL,NULL,'revoked-7d81d6ee-myogpfz9',NULL,1,4294967296,'data','data',0,1,'477c8d907d9a3362','7d81d6ee9902eddb','a514d31aae0ed486','477c8d907d9a3362','CONVERTED','2027-01-09T13:28:30.000+00:00','2027-01-09T13:28:30.000+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,'{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr0"}]}',NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"477c8d907d9a3362","disks":[{"drive":"scsi0","volume":"data:90014/base-90014-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90014/vm-90014-cloudinit.qcow2","readAt":1799501458725,"moves":[]}',0,'{}','ACCEPTED',0,'{"tasks":{"origin":"UPID:lab1:00000604:0006255E:6B423640:qmtemplate:90014:hub@pve!hub:","since":1799501376},"volumes":[]}','2027-01-09T13:29:36.000+00:00',NULL,NULL,'{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[]}');
INSERT INTO templates VALUES(19,'debian-20270109.3',90015,'127.0.2.1','edge1',0,90014,'lab1','2027-01-09T13:31:13.725+00:00',0,NULL,'edge','QEMU','PRESENT','2027-01-09T13:23:41.797+00:00','2027-01-09T13:23:59.299+00:00','2027-01-09T13:30:32.589+00:00',NULL,'revoked-90015-debian-20270109.3',4,'09c3b1f8b32ca6d3f16186f8d0aec9f6768ff78d',2,2147483648,'l26',NULL,NULL,'revoked-c491fb33-myogpfz9',NULL,1,4294967296,'data','data',0,1,'8656d0919f2dedb7','c491fb335b95fa1b','307a9288c4d4e0c7','477c8d907d9a3362',NULL,'2027-01-09T13:28:30.000+00:00','2027-01-09T13:29:43.000+00:00',NULL,'lab','477c8d907d9a3362','{"clusterId":"lab","vmid":90014,"name":"debian-20270109.3","tags":["revoked-7d81d6ee-myogpfz9"],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1799501377362,"convertedAt":1799501376000,"builtAt":1799501310000,"history":"CONVERTED","generation":"477c8d907d9a3362"}',NULL,'2027-01-09T13:29:37.362+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'b54db90fdb64daa1',NULL,NULL,'{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"description":"template-hub-settings: b54db90fdb64daa1"}',NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"8656d0919f2dedb7","disks":[{"drive":"scsi0","volume":"data:90015/base-90015-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90015/vm-90015-cloudinit.qcow2","readAt":1799501473725,"moves":[]}',0,NULL,NULL,0,NULL,NULL,NULL,NULL,'{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[],"baseline":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"copiedFrom":{"firewall":"c386f52fc45490db"}}');
INSERT INTO templates VALUES(20,'debian-20270109.2-replica',90018,'127.0.1.1','lab2',1,90008,'lab1','2027-01-09T13:32:38.706+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-09T13:23:56.266+00:00','2027-01-09T13:23:58.933+00:00','2027-01-09T13:31:01.130+00:00',NULL,'debian-latest',NULL,'cdac1c07dcdbf4eaf7fbaea185ae196a539181de',2,2147483648,'l26',NULL,NULL,'',NULL,1,4294967296,'data','data',0,1,'a8635d6383299272','8a620bbde011b7f1','5882efc1829c26f4','01fb526a0419a720',NULL,'2027-01-09T13:25:45.000+00:00','2027-01-09T13:30:58.000+00:00',NULL,NULL,'01fb526a0419a720',NULL,NULL,'2027-01-09T13:26:58.725+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'b54db90fdb64daa1',NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"a8635d6383299272","disks":[{"drive":"scsi0","volume":"data:90018/base-90018-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90018/vm-90018-cloudinit.qcow2","readAt":1799501473725,"moves":[]}',0,NULL,NULL,0,NULL,NULL,NULL,NULL,'{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[],"baseline":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""}}');
INSERT INTO templates VALUES(21,'Linux-base-lab1',10000,'127.0.1.1','lab1',1,90008,'lab1','2027-01-09T13:32:38.706+00:00',1,1,'lab','QEMU','PRESENT','2027-01-09T13:24:02.186+00:00','2027-01-09T13:24:03.851+00:00','2027-01-09T13:31:16.062+00:00',NULL,NULL,NULL,'a6a98b31c5eb5f5427a400110cdc21691e6dc95c',2,2147483648,'l26',NULL,NULL,'',NULL,1,4294967296,'data','data',0,1,'800f42be670d2a84','fb35b6e2b2332d48','f8fa6c36a6c89c45','01fb526a0419a720',NULL,'2027-01-09T13:25:45.000+00:00','2027-01-09T13:31:13.000+00:00',NULL,NULL,'01fb526a0419a720',NULL,NULL,'2027-01-09T13:31:13.725+00:00',NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"800f42be670d2a84","disks":[{"drive":"scsi0","volume":"data:10000/base-10000-disk-0.qcow2","size":4294967296}],"cloudinit":"data:10000/vm-10000-cloudinit.qcow2","readAt":1799501488725,"moves":[]}',0,NULL,NULL,0,NULL,NULL,NULL,NULL,'{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[]}');
INSERT INTO templates VALUES(22,'Linux-base-lab2',10001,'127.0.1.1','lab2',1,90008,'lab1','2027-01-09T13:32:38.706+00:00',1,1,'lab','QEMU','PRESENT','2027-01-09T13:24:02.501+00:00','2027-01-09T13:24:03.856+00:00','2027-01-09T13:31:16.104+00:00',NULL,NULL,NULL,'363320b54b6d1fbb35a8c742689044e6f845c1eb',2,2147483648,'l26',NULL,NULL,'',NULL,1,4294967296,'data','data',0,1,'938f6c33d76116b3','d8ff783e6fdead03','179b35733da714c5','01fb526a0419a720',NULL,'2027-01-09T13:25:45.000+00:00','2027-01-09T13:31:13.000+00:00',NULL,NULL,'01fb526a0419a720',NULL,NULL,'2027-01-09T13:26:58.725+00:00',NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"938f6c33d76116b3","disks":[{"drive":"scsi0","volume":"data:10001/base-10001-disk-0.qcow2","size":4294967296}],"cloudinit":"data:10001/vm-10001-cloudinit.qcow2","readAt":1799501488725,"moves":[]}',0,NULL,NULL,0,NULL,NULL,NULL,NULL,'{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[]}');
INSERT INTO templates VALUES(23,'debian-20270109.4',90019,'127.0.1.1','lab1',0,NULL,NULL,'2027-01-09T13:32:38.706+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-09T13:24:07.399+00:00','2027-01-09T13:24:07.701+00:00','2027-01-09T13:32:38.706+00:00',NULL,NULL,5,'aaf36610ea9aad9a072293d0c36cb5d24f05a503',2,2147483648,'l26',NULL,NULL,'',NULL,1,4294967296,'data','data',0,1,'69e22e6b82d2e646','4b5dea3a22e9d017','43cd05e1afa72b4b','69e22e6b82d2e646','CONVERTED','2027-01-09T13:31:32.000+00:00','2027-01-09T13:31:32.000+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,'{"settings":{"agent":"5feceb66ffc86f38","boot":"c71a50b860030e2b","ciupgrade":"5feceb66ffc86f38","ciuser":"8c6976e5b5410415","cores":"d4735e3a265e16ee","cpu":"434a0de8bf5e2c7f","ipconfig0":"a5ff1e202dc547f5","memory":"bfa0ec8bdf294654","net0":"85c35c0356872a25","net0.bridge":"4447c55f4245e8fe","ostype":"604636e594597f4b","scsi0":"415a1ea165889d3d","scsi1":"45149c9a7fb7addd","scsihw":"39d9e5a6d2f5f1c5","serial0":"47dd56c2c7a7f7aa","vga":"f656e473a47e787d"},"disks":["scsi0"],"cards":[{"key":"net0","bridge":"vmbr0"}]}',NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"69e22e6b82d2e646","disks":[{"drive":"scsi0","volume":"data:90019/base-90019-disk-0.qcow2","size":4294967296}],"cloudinit":"data:90019/vm-90019-cloudinit.qcow2","readAt":1799501558706,"moves":[]}',0,'{}','ACCEPTED',0,'{"tasks":{"origin":"UPID:lab1:000006EB:00066C32:6B4236F5:qmtemplate:90019:hub@pve!hub:","since":1799501557},"volumes":[]}','2027-01-09T13:32:37.000+00:00',NULL,NULL,'{"values":{"cipassword":"","firewall":"c386f52fc45490db","lxc":""},"isos":[]}');
INSERT INTO template_changes VALUES(1,'2027-01-09T13:22:28.725+00:00','DISCOVERED',1,'lab',9000,'router','lab1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(2,'2027-01-09T13:22:28.725+00:00','DISCOVERED',2,'lab',9100,'alpine-3','lab1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(3,'2027-01-09T13:22:37.565+00:00','REPLICATED',3,'lab',90000,'router-replica','lab2',NULL,1,NULL);
INSERT INTO template_changes VALUES(4,'2027-01-09T13:22:48.578+00:00','REPLICATED',4,'lab',90001,'alpine-3-replica','lab2',NULL,1,NULL);
INSERT INTO template_changes VALUES(5,'2027-01-09T13:24:07.523+00:00','DISCOVERED',5,'lab',90002,'debian-20270109.1','lab1',NULL,3,'built from http://127.0.0.1:39799/trixie/20261101-2537/debian-13-genericcloud-amd64-20261101-2537.qcow2');
INSERT INTO template_changes VALUES(6,'2027-01-09T13:24:59.322+00:00','REPLICATED',NULL,'lab',90005,'debian-20270109.1-replica','lab2',NULL,4,NULL);
INSERT INTO template_changes VALUES(7,'2027-01-09T13:25:01.876+00:00','REPLICATED',7,'edge',90003,'debian-20270109.1','edge1',NULL,4,'transferred from another cluster');
INSERT INTO template_changes VALUES(8,'2027-01-09T13:25:30.989+00:00','REPLICATED',8,'edge',90004,'debian-20270109.1-replica','edge1',NULL,8,NULL);
INSERT INTO template_changes VALUES(9,'2027-01-09T13:25:31.026+00:00','REPLICATED',9,'lab',90006,'debian-20270109.1-replica','lab1',NULL,7,NULL);
INSERT INTO template_changes VALUES(10,'2027-01-09T13:25:31.050+00:00','REPLICATED',10,'lab',90007,'debian-20270109.1-replica','lab2',NULL,7,NULL);
INSERT INTO template_changes VALUES(11,'2027-01-09T13:26:52.665+00:00','DISCOVERED',11,'lab',90008,'debian-20270109.2','lab1',NULL,9,'built from http://127.0.0.1:39799/trixie/20261102-2537/debian-13-genericcloud-amd64-20261102-2537.qcow2');
INSERT INTO template_changes VALUES(12,'2027-01-09T13:27:43.580+00:00','REPLICATED',NULL,'lab',90011,'debian-20270109.2-replica','lab2',NULL,10,NULL);
INSERT INTO template_changes VALUES(13,'2027-01-09T13:27:47.172+00:00','REPLICATED',13,'edge',90009,'debian-20270109.2','edge1',NULL,10,'transferred from another cluster');
INSERT INTO template_changes VALUES(14,'2027-01-09T13:27:47.453+00:00','REMOVED',NULL,'lab',90005,'debian-20270109.1-replica','lab2',NULL,10,NULL);
INSERT INTO template_changes VALUES(15,'2027-01-09T13:28:15.977+00:00','REPLICATED',14,'lab',90013,'debian-20270109.2-replica','lab2',NULL,13,NULL);
INSERT INTO template_changes VALUES(16,'2027-01-09T13:28:15.995+00:00','REPLICATED',15,'edge',90010,'debian-20270109.2-replica','edge1',NULL,14,NULL);
INSERT INTO template_changes VALUES(17,'2027-01-09T13:28:16.083+00:00','REPLICATED',16,'lab',90012,'debian-20270109.2-replica','lab1',NULL,13,NULL);
INSERT INTO template_changes VALUES(18,'2027-01-09T13:29:37.362+00:00','DISCOVERED',17,'lab',90014,'debian-20270109.3','lab1',NULL,15,'built from http://127.0.0.1:39799/trixie/20261103-2537/debian-13-genericcloud-amd64-20261103-2537.qcow2');
INSERT INTO template_changes VALUES(19,'2027-01-09T13:30:29.979+00:00','REPLICATED',NULL,'lab',90017,'debian-20270109.3-replica','lab2',NULL,16,NULL);
INSERT INTO template_changes VALUES(20,'2027-01-09T13:30:32.589+00:00','REPLICATED',19,'edge',90015,'debian-20270109.3','edge1',NULL,16,'transferred from another cluster');
INSERT INTO template_changes VALUES(21,'2027-01-09T13:30:32.879+00:00','REMOVED',NULL,'lab',90011,'debian-20270109.2-replica','lab2',NULL,16,NULL);
INSERT INTO template_changes VALUES(22,'2027-01-09T13:30:58.725+00:00','REVOKED',17,'lab',90014,'debian-latest','lab1',NULL,NULL,'version 20270109.3, by command line: Vulnerable');
INSERT INTO template_changes VALUES(23,'2027-01-09T13:30:58.725+00:00','REVOKED',19,'edge',90015,'debian-latest','edge1',NULL,NULL,'version 20270109.3, by command line: Vulnerable');
INSERT INTO template_changes VALUES(24,'2027-01-09T13:30:59.406+00:00','REMOVED',NULL,'lab',90017,'revoked-90017-debian-20270109.3-replica','lab2',NULL,19,NULL);
INSERT INTO template_changes VALUES(25,'2027-01-09T13:31:01.130+00:00','REPLICATED',20,'lab',90018,'debian-20270109.2-replica','lab2',NULL,19,NULL);
INSERT INTO template_changes VALUES(26,'2027-01-09T13:31:16.062+00:00','REPLICATED',21,'lab',10000,'Linux-base-lab1','lab1',NULL,20,'class base');
INSERT INTO template_changes VALUES(27,'2027-01-09T13:31:16.104+00:00','REPLICATED',22,'lab',10001,'Linux-base-lab2','lab2',NULL,20,'class base');
INSERT INTO template_changes VALUES(28,'2027-01-09T13:32:38.706+00:00','DISCOVERED',23,'lab',90019,'debian-20270109.4','lab1',NULL,21,'built from http://127.0.0.1:39799/trixie/20261104-2537/debian-13-genericcloud-amd64-20261104-2537.qcow2');
INSERT INTO applied_tags VALUES('edge',90010,'28a0e32245ad5ed6',NULL,'',0,NULL,NULL,NULL,NULL,NULL,'');
INSERT INTO applied_tags VALUES('lab',90013,'b81605289dbe45c6',NULL,'',0,NULL,NULL,NULL,NULL,NULL,'');
INSERT INTO applied_tags VALUES('lab',90012,'0c3801995ed7c38a',NULL,'',0,NULL,NULL,NULL,NULL,NULL,'');
INSERT INTO applied_tags VALUES('edge',90015,'8656d0919f2dedb7',NULL,'revoked-c491fb33-myogpfz9',0,NULL,NULL,NULL,NULL,NULL,'');
INSERT INTO applied_tags VALUES('lab',90014,'477c8d907d9a3362',NULL,'revoked-7d81d6ee-myogpfz9',0,NULL,NULL,NULL,NULL,NULL,'');
INSERT INTO applied_tags VALUES('edge',90009,'bdbd0773c1d503ab',NULL,'',0,NULL,NULL,NULL,NULL,NULL,'');
INSERT INTO applied_tags VALUES('lab',90008,'01fb526a0419a720',NULL,'',0,NULL,NULL,NULL,NULL,NULL,'');
INSERT INTO applied_tags VALUES('lab',90018,'a8635d6383299272',NULL,'',0,NULL,NULL,NULL,NULL,NULL,'');
INSERT INTO webhooks VALUES(1,'http://127.0.0.1:45443/hook','JSON','sealed:v1:7d4cf1a13cda:9sHV0Mq917dAMIqfbZqqXDnOBUctNWaBnVZH6AQYpLuIO4XOs_GhahH-Hp4ufw21002KxI82pJ5oyYcmuNo','','',NULL,1,28,38,'2027-01-09T13:22:28.725+00:00','2027-01-09T13:22:32.786+00:00',NULL);
INSERT INTO webhook_deliveries VALUES(1,1,1,0,1,NULL,'2027-01-09T13:22:28.725+00:00',NULL,204,NULL,'2027-01-09T13:22:28.725+00:00');
INSERT INTO webhook_deliveries VALUES(2,1,2,0,1,NULL,'2027-01-09T13:22:28.725+00:00',NULL,204,NULL,'2027-01-09T13:22:28.725+00:00');
INSERT INTO webhook_deliveries VALUES(3,1,0,1,1,NULL,'2027-01-09T13:22:28.725+00:00',NULL,204,NULL,'2027-01-09T13:22:28.725+00:00');
INSERT INTO webhook_deliveries VALUES(4,1,3,0,1,NULL,'2027-01-09T13:22:38.725+00:00',NULL,204,NULL,'2027-01-09T13:22:38.725+00:00');
INSERT INTO webhook_deliveries VALUES(5,1,4,0,1,NULL,'2027-01-09T13:22:48.725+00:00',NULL,204,NULL,'2027-01-09T13:22:48.725+00:00');
INSERT INTO webhook_deliveries VALUES(6,1,0,2,1,NULL,'2027-01-09T13:22:48.725+00:00',NULL,204,NULL,'2027-01-09T13:22:48.725+00:00');
INSERT INTO webhook_deliveries VALUES(7,1,0,3,1,NULL,'2027-01-09T13:22:50.725+00:00',NULL,204,NULL,'2027-01-09T13:22:48.725+00:00');
INSERT INTO webhook_deliveries VALUES(8,1,0,4,1,NULL,'2027-01-09T13:22:50.725+00:00',NULL,204,NULL,'2027-01-09T13:22:48.725+00:00');
INSERT INTO webhook_deliveries VALUES(9,1,5,0,1,NULL,'2027-01-09T13:24:08.725+00:00',NULL,204,NULL,'2027-01-09T13:24:08.725+00:00');
INSERT INTO webhook_deliveries VALUES(10,1,0,5,1,NULL,'2027-01-09T13:24:08.725+00:00',NULL,204,NULL,'2027-01-09T13:24:08.725+00:00');
INSERT INTO webhook_deliveries VALUES(11,1,0,6,1,NULL,'2027-01-09T13:24:08.728+00:00',NULL,204,NULL,'2027-01-09T13:24:08.725+00:00');
INSERT INTO webhook_deliveries VALUES(12,1,6,0,1,NULL,'2027-01-09T13:25:00.728+00:00',NULL,204,NULL,'2027-01-09T13:25:00.728+00:00');
INSERT INTO webhook_deliveries VALUES(13,1,7,0,1,NULL,'2027-01-09T13:25:02.728+00:00',NULL,204,NULL,'2027-01-09T13:25:02.728+00:00');
INSERT INTO webhook_deliveries VALUES(14,1,0,7,1,NULL,'2027-01-09T13:25:03.725+00:00',NULL,204,NULL,'2027-01-09T13:25:02.728+00:00');
INSERT INTO webhook_deliveries VALUES(15,1,0,8,1,NULL,'2027-01-09T13:25:03.725+00:00',NULL,204,NULL,'2027-01-09T13:25:02.728+00:00');
INSERT INTO webhook_deliveries VALUES(16,1,0,9,1,NULL,'2027-01-09T13:25:03.725+00:00',NULL,204,NULL,'2027-01-09T13:25:02.728+00:00');
INSERT INTO webhook_deliveries VALUES(17,1,0,10,1,NULL,'2027-01-09T13:25:15.725+00:00',NULL,204,NULL,'2027-01-09T13:25:15.725+00:00');
INSERT INTO webhook_deliveries VALUES(18,1,0,11,1,NULL,'2027-01-09T13:25:17.725+00:00',NULL,204,NULL,'2027-01-09T13:25:15.725+00:00');
INSERT INTO webhook_deliveries VALUES(19,1,0,12,1,NULL,'2027-01-09T13:25:29.725+00:00',NULL,204,NULL,'2027-01-09T13:25:29.725+00:00');
INSERT INTO webhook_deliveries VALUES(20,1,8,0,1,NULL,'2027-01-09T13:25:31.725+00:00',NULL,204,NULL,'2027-01-09T13:25:31.725+00:00');
INSERT INTO webhook_deliveries VALUES(21,1,9,0,1,NULL,'2027-01-09T13:25:33.725+00:00',NULL,204,NULL,'2027-01-09T13:25:31.725+00:00');
INSERT INTO webhook_deliveries VALUES(22,1,10,0,1,NULL,'2027-01-09T13:25:33.725+00:00',NULL,204,NULL,'2027-01-09T13:25:31.725+00:00');
INSERT INTO webhook_deliveries VALUES(23,1,0,13,1,NULL,'2027-01-09T13:25:33.725+00:00',NULL,204,NULL,'2027-01-09T13:25:31.725+00:00');
INSERT INTO webhook_deliveries VALUES(24,1,0,14,1,NULL,'2027-01-09T13:25:33.725+00:00',NULL,204,NULL,'2027-01-09T13:25:31.725+00:00');
INSERT INTO webhook_deliveries VALUES(25,1,11,0,1,NULL,'2027-01-09T13:26:53.725+00:00',NULL,204,NULL,'2027-01-09T13:26:53.725+00:00');
INSERT INTO webhook_deliveries VALUES(26,1,0,15,1,NULL,'2027-01-09T13:26:53.725+00:00',NULL,204,NULL,'2027-01-09T13:26:53.725+00:00');
INSERT INTO webhook_deliveries VALUES(27,1,0,16,1,NULL,'2027-01-09T13:26:53.729+00:00',NULL,204,NULL,'2027-01-09T13:26:53.725+00:00');
INSERT INTO webhook_deliveries VALUES(28,1,12,0,1,NULL,'2027-01-09T13:27:43.729+00:00',NULL,204,NULL,'2027-01-09T13:27:43.729+00:00');
INSERT INTO webhook_deliveries VALUES(29,1,0,17,1,NULL,'2027-01-09T13:27:45.729+00:00',NULL,204,NULL,'2027-01-09T13:27:43.729+00:00');
INSERT INTO webhook_deliveries VALUES(30,1,13,0,1,NULL,'2027-01-09T13:27:47.729+00:00',NULL,204,NULL,'2027-01-09T13:27:47.729+00:00');
INSERT INTO webhook_deliveries VALUES(31,1,14,0,1,NULL,'2027-01-09T13:27:48.725+00:00',NULL,204,NULL,'2027-01-09T13:27:47.729+00:00');
INSERT INTO webhook_deliveries VALUES(32,1,0,18,1,NULL,'2027-01-09T13:27:48.725+00:00',NULL,204,NULL,'2027-01-09T13:27:47.729+00:00');
INSERT INTO webhook_deliveries VALUES(33,1,0,19,1,NULL,'2027-01-09T13:27:48.725+00:00',NULL,204,NULL,'2027-01-09T13:27:47.729+00:00');
INSERT INTO webhook_deliveries VALUES(34,1,0,20,1,NULL,'2027-01-09T13:27:48.725+00:00',NULL,204,NULL,'2027-01-09T13:27:47.729+00:00');
INSERT INTO webhook_deliveries VALUES(35,1,0,21,1,NULL,'2027-01-09T13:28:00.725+00:00',NULL,204,NULL,'2027-01-09T13:28:00.725+00:00');
INSERT INTO webhook_deliveries VALUES(36,1,0,22,1,NULL,'2027-01-09T13:28:02.725+00:00',NULL,204,NULL,'2027-01-09T13:28:00.725+00:00');
INSERT INTO webhook_deliveries VALUES(37,1,0,23,1,NULL,'2027-01-09T13:28:14.725+00:00',NULL,204,NULL,'2027-01-09T13:28:14.725+00:00');
INSERT INTO webhook_deliveries VALUES(38,1,15,0,1,NULL,'2027-01-09T13:28:16.725+00:00',NULL,204,NULL,'2027-01-09T13:28:16.725+00:00');
INSERT INTO webhook_deliveries VALUES(39,1,16,0,1,NULL,'2027-01-09T13:28:18.725+00:00',NULL,204,NULL,'2027-01-09T13:28:16.725+00:00');
INSERT INTO webhook_deliveries VALUES(40,1,17,0,1,NULL,'2027-01-09T13:28:18.725+00:00',NULL,204,NULL,'2027-01-09T13:28:16.725+00:00');
INSERT INTO webhook_deliveries VALUES(41,1,0,24,1,NULL,'2027-01-09T13:28:18.725+00:00',NULL,204,NULL,'2027-01-09T13:28:16.725+00:00');
INSERT INTO webhook_deliveries VALUES(42,1,0,25,1,NULL,'2027-01-09T13:28:18.725+00:00',NULL,204,NULL,'2027-01-09T13:28:16.725+00:00');
INSERT INTO webhook_deliveries VALUES(43,1,18,0,1,NULL,'2027-01-09T13:29:38.725+00:00',NULL,204,NULL,'2027-01-09T13:29:38.725+00:00');
INSERT INTO webhook_deliveries VALUES(44,1,0,26,1,NULL,'2027-01-09T13:29:38.725+00:00',NULL,204,NULL,'2027-01-09T13:29:38.725+00:00');
INSERT INTO webhook_deliveries VALUES(45,1,0,27,1,NULL,'2027-01-09T13:29:38.733+00:00',NULL,204,NULL,'2027-01-09T13:29:38.725+00:00');
INSERT INTO webhook_deliveries VALUES(46,1,19,0,1,NULL,'2027-01-09T13:30:30.733+00:00',NULL,204,NULL,'2027-01-09T13:30:30.733+00:00');
INSERT INTO webhook_deliveries VALUES(47,1,20,0,1,NULL,'2027-01-09T13:30:32.733+00:00',NULL,204,NULL,'2027-01-09T13:30:32.733+00:00');
INSERT INTO webhook_deliveries VALUES(48,1,0,28,1,NULL,'2027-01-09T13:30:32.819+00:00',NULL,204,NULL,'2027-01-09T13:30:32.733+00:00');
INSERT INTO webhook_deliveries VALUES(49,1,0,29,1,NULL,'2027-01-09T13:30:32.819+00:00',NULL,204,NULL,'2027-01-09T13:30:32.733+00:00');
INSERT INTO webhook_deliveries VALUES(50,1,21,0,1,NULL,'2027-01-09T13:30:34.819+00:00',NULL,204,NULL,'2027-01-09T13:30:34.819+00:00');
INSERT INTO webhook_deliveries VALUES(51,1,0,30,1,NULL,'2027-01-09T13:30:36.819+00:00',NULL,204,NULL,'2027-01-09T13:30:34.819+00:00');
INSERT INTO webhook_deliveries VALUES(52,1,0,31,1,NULL,'2027-01-09T13:30:44.819+00:00',NULL,204,NULL,'2027-01-09T13:30:44.819+00:00');
INSERT INTO webhook_deliveries VALUES(53,1,0,32,1,NULL,'2027-01-09T13:30:46.819+00:00',NULL,204,NULL,'2027-01-09T13:30:44.819+00:00');
INSERT INTO webhook_deliveries VALUES(54,1,22,0,1,NULL,'2027-01-09T13:30:58.819+00:00',NULL,204,NULL,'2027-01-09T13:30:58.819+00:00');
INSERT INTO webhook_deliveries VALUES(55,1,23,0,1,NULL,'2027-01-09T13:30:58.855+00:00',NULL,204,NULL,'2027-01-09T13:30:58.819+00:00');
INSERT INTO webhook_deliveries VALUES(56,1,0,33,1,NULL,'2027-01-09T13:30:58.855+00:00',NULL,204,NULL,'2027-01-09T13:30:58.819+00:00');
INSERT INTO webhook_deliveries VALUES(57,1,0,34,1,NULL,'2027-01-09T13:30:58.955+00:00',NULL,204,NULL,'2027-01-09T13:30:58.819+00:00');
INSERT INTO webhook_deliveries VALUES(58,1,24,0,1,NULL,'2027-01-09T13:31:00.955+00:00',NULL,204,NULL,'2027-01-09T13:31:00.955+00:00');
INSERT INTO webhook_deliveries VALUES(59,1,25,0,1,NULL,'2027-01-09T13:31:02.955+00:00',NULL,204,NULL,'2027-01-09T13:31:02.955+00:00');
INSERT INTO webhook_deliveries VALUES(60,1,0,35,1,NULL,'2027-01-09T13:31:03.725+00:00',NULL,204,NULL,'2027-01-09T13:31:02.955+00:00');
INSERT INTO webhook_deliveries VALUES(61,1,26,0,1,NULL,'2027-01-09T13:31:17.725+00:00',NULL,204,NULL,'2027-01-09T13:31:17.725+00:00');
INSERT INTO webhook_deliveries VALUES(62,1,27,0,1,NULL,'2027-01-09T13:31:18.117+00:00',NULL,204,NULL,'2027-01-09T13:31:17.725+00:00');
INSERT INTO webhook_deliveries VALUES(63,1,0,36,1,NULL,'2027-01-09T13:31:18.117+00:00',NULL,204,NULL,'2027-01-09T13:31:18.117+00:00');
INSERT INTO webhook_deliveries VALUES(64,1,28,0,1,'2027-01-09T13:32:43.213+00:00',NULL,NULL,503,'The receiver returned HTTP 503.','2027-01-09T13:32:40.117+00:00');
INSERT INTO webhook_deliveries VALUES(65,1,0,37,0,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:32:40.117+00:00');
INSERT INTO webhook_deliveries VALUES(66,1,0,38,0,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:32:40.117+00:00');
INSERT INTO hub_events VALUES(1,'2027-01-09T13:22:28.725+00:00','VERSION_DISCOVERED',NULL,NULL,NULL,NULL,'Version 3 of alpine was discovered','alpine','3',NULL,NULL);
INSERT INTO hub_events VALUES(2,'2027-01-09T13:22:48.578+00:00','VERSION_READY',NULL,NULL,NULL,NULL,'Version 3 of alpine is ready','alpine','3',NULL,NULL);
INSERT INTO hub_events VALUES(3,'2027-01-09T13:22:48.578+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'alpine@latest now points to 3','alpine','3','latest',NULL);
INSERT INTO hub_events VALUES(4,'2027-01-09T13:22:48.578+00:00','RUN_FINISHED','lab',1,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(5,'2027-01-09T13:24:07.523+00:00','VERSION_DISCOVERED',NULL,NULL,NULL,NULL,'Version 20270109.1 of debian was discovered','debian','20270109.1',NULL,NULL);
INSERT INTO hub_events VALUES(6,'2027-01-09T13:24:07.523+00:00','RUN_FINISHED','lab',3,'SUCCEEDED',NULL,NULL,'debian',NULL,NULL,NULL);
INSERT INTO hub_events VALUES(7,'2027-01-09T13:25:01.876+00:00','VERSION_READY',NULL,NULL,NULL,NULL,'Version 20270109.1 of debian is ready','debian','20270109.1',NULL,NULL);
INSERT INTO hub_events VALUES(8,'2027-01-09T13:25:01.876+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'debian@latest now points to 20270109.1','debian','20270109.1','latest',NULL);
INSERT INTO hub_events VALUES(9,'2027-01-09T13:25:01.876+00:00','RUN_FINISHED','lab',4,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(10,'2027-01-09T13:25:13.725+00:00','RUN_FINISHED','edge',6,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(11,'2027-01-09T13:25:13.725+00:00','RUN_FINISHED','lab',5,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(12,'2027-01-09T13:25:28.725+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'debian@stable was moved to 20270109.1 by command line','debian','20270109.1','stable',NULL);
INSERT INTO hub_events VALUES(13,'2027-01-09T13:25:30.989+00:00','RUN_FINISHED','edge',8,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(14,'2027-01-09T13:25:31.050+00:00','RUN_FINISHED','lab',7,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(15,'2027-01-09T13:26:52.665+00:00','VERSION_DISCOVERED',NULL,NULL,NULL,NULL,'Version 20270109.2 of debian was discovered','debian','20270109.2',NULL,NULL);
INSERT INTO hub_events VALUES(16,'2027-01-09T13:26:52.665+00:00','RUN_FINISHED','lab',9,'SUCCEEDED',NULL,NULL,'debian',NULL,NULL,NULL);
INSERT INTO hub_events VALUES(17,'2027-01-09T13:27:43.725+00:00','PROBLEM_OPENED','lab',NULL,NULL,'BRIDGE_MISSING','Clones of router (9000) cannot start on lab2, because bridge vmbr1 is missing there.',NULL,NULL,NULL,'{"key":"lab/bridge-vmbr1/BRIDGE_MISSING","severity":"WARNING","since":"2027-01-09T13:22:43.725Z","nodes":["lab2"],"kind":"DEGRADED","subject":"bridge vmbr1","vmid":null,"title":"Bridge missing","summary":"Clones of router (9000) cannot start on lab2, because bridge vmbr1 is missing there.","remedy":{"label":"Create the bridge or SDN network there and apply the configuration, or connect the template to another one","caution":null},"commands":[]}');
INSERT INTO hub_events VALUES(18,'2027-01-09T13:27:47.172+00:00','VERSION_READY',NULL,NULL,NULL,NULL,'Version 20270109.2 of debian is ready','debian','20270109.2',NULL,NULL);
INSERT INTO hub_events VALUES(19,'2027-01-09T13:27:47.172+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'debian@latest now points to 20270109.2','debian','20270109.2','latest',NULL);
INSERT INTO hub_events VALUES(20,'2027-01-09T13:27:47.453+00:00','RUN_FINISHED','lab',10,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(21,'2027-01-09T13:27:58.725+00:00','RUN_FINISHED','edge',12,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(22,'2027-01-09T13:27:58.725+00:00','RUN_FINISHED','lab',11,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(23,'2027-01-09T13:28:13.725+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'debian@stable was moved to 20270109.2 by command line','debian','20270109.2','stable',NULL);
INSERT INTO hub_events VALUES(24,'2027-01-09T13:28:15.995+00:00','RUN_FINISHED','edge',14,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(25,'2027-01-09T13:28:16.083+00:00','RUN_FINISHED','lab',13,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(26,'2027-01-09T13:29:37.362+00:00','VERSION_DISCOVERED',NULL,NULL,NULL,NULL,'Version 20270109.3 of debian was discovered','debian','20270109.3',NULL,NULL);
INSERT INTO hub_events VALUES(27,'2027-01-09T13:29:37.362+00:00','RUN_FINISHED','lab',15,'SUCCEEDED',NULL,NULL,'debian',NULL,NULL,NULL);
INSERT INTO hub_events VALUES(28,'2027-01-09T13:30:32.589+00:00','VERSION_READY',NULL,NULL,NULL,NULL,'Version 20270109.3 of debian is ready','debian','20270109.3',NULL,NULL);
INSERT INTO hub_events VALUES(29,'2027-01-09T13:30:32.589+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'debian@latest now points to 20270109.3','debian','20270109.3','latest',NULL);
INSERT INTO hub_events VALUES(30,'2027-01-09T13:30:32.879+00:00','RUN_FINISHED','lab',16,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(31,'2027-01-09T13:30:43.725+00:00','RUN_FINISHED','edge',18,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(32,'2027-01-09T13:30:43.725+00:00','RUN_FINISHED','lab',17,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(33,'2027-01-09T13:30:58.725+00:00','VERSION_REVOKED',NULL,NULL,NULL,NULL,'Version 20270109.3 of debian was revoked by command line: Vulnerable','debian','20270109.3',NULL,NULL);
INSERT INTO hub_events VALUES(34,'2027-01-09T13:30:58.725+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'debian@latest now points to 20270109.2','debian','20270109.2','latest',NULL);
INSERT INTO hub_events VALUES(35,'2027-01-09T13:31:01.130+00:00','RUN_FINISHED','lab',19,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(36,'2027-01-09T13:31:18.117+00:00','RUN_FINISHED','lab',20,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(37,'2027-01-09T13:32:38.706+00:00','VERSION_DISCOVERED',NULL,NULL,NULL,NULL,'Version 20270109.4 of debian was discovered','debian','20270109.4',NULL,NULL);
INSERT INTO hub_events VALUES(38,'2027-01-09T13:32:38.706+00:00','RUN_FINISHED','lab',21,'SUCCEEDED',NULL,NULL,'debian',NULL,NULL,NULL);
INSERT INTO write_counts VALUES('api_tokens',1);
INSERT INTO write_counts VALUES('applied_tags',34);
INSERT INTO write_counts VALUES('audit_events',34);
INSERT INTO write_counts VALUES('channel_moves',7);
INSERT INTO write_counts VALUES('class_machines',12);
INSERT INTO write_counts VALUES('classes',6);
INSERT INTO write_counts VALUES('clusters',141);
INSERT INTO write_counts VALUES('families',2);
INSERT INTO write_counts VALUES('family_channels',9);
INSERT INTO write_counts VALUES('family_versions',15);
INSERT INTO write_counts VALUES('hub_events',38);
INSERT INTO write_counts VALUES('idempotent_results',1);
INSERT INTO write_counts VALUES('image_builds',44);
INSERT INTO write_counts VALUES('leases',778);
INSERT INTO write_counts VALUES('leftover_guests',0);
INSERT INTO write_counts VALUES('link_states',1);
INSERT INTO write_counts VALUES('nodes',33);
INSERT INTO write_counts VALUES('pending_original_removals',2);
INSERT INTO write_counts VALUES('pending_removals',7);
INSERT INTO write_counts VALUES('plan_blockers',0);
INSERT INTO write_counts VALUES('problem_records',40);
INSERT INTO write_counts VALUES('recovery_states',2);
INSERT INTO write_counts VALUES('replication_policies',1);
INSERT INTO write_counts VALUES('replication_runs',420);
INSERT INTO write_counts VALUES('replication_steps',438);
INSERT INTO write_counts VALUES('revoked_builds',1);
INSERT INTO write_counts VALUES('revoked_sessions',0);
INSERT INTO write_counts VALUES('servers',62);
INSERT INTO write_counts VALUES('stage_failures',0);
INSERT INTO write_counts VALUES('storages',6);
INSERT INTO write_counts VALUES('template_changes',31);
INSERT INTO write_counts VALUES('templates',671);
INSERT INTO write_counts VALUES('version_clones',0);
INSERT INTO write_counts VALUES('webhook_deliveries',194);
INSERT INTO write_counts VALUES('webhooks',42);
INSERT INTO changed_rows VALUES('Class','1','lab',1334);
INSERT INTO changed_rows VALUES('Cluster','edge','edge',1540);
INSERT INTO changed_rows VALUES('Cluster','lab','lab',1545);
INSERT INTO changed_rows VALUES('Family','1',NULL,150);
INSERT INTO changed_rows VALUES('Family','2',NULL,1525);
INSERT INTO changed_rows VALUES('Feed','883c7fca8899',NULL,0);
INSERT INTO changed_rows VALUES('Placements','edge','edge',1247);
INSERT INTO changed_rows VALUES('Placements','lab','lab',1526);
INSERT INTO changed_rows VALUES('ReplicationRun','1','lab',152);
INSERT INTO changed_rows VALUES('ReplicationRun','10','lab',798);
INSERT INTO changed_rows VALUES('ReplicationRun','11','lab',814);
INSERT INTO changed_rows VALUES('ReplicationRun','12','edge',812);
INSERT INTO changed_rows VALUES('ReplicationRun','13','lab',949);
INSERT INTO changed_rows VALUES('ReplicationRun','14','edge',925);
INSERT INTO changed_rows VALUES('ReplicationRun','15','lab',1039);
INSERT INTO changed_rows VALUES('ReplicationRun','16','lab',1214);
INSERT INTO changed_rows VALUES('ReplicationRun','17','lab',1230);
INSERT INTO changed_rows VALUES('ReplicationRun','18','edge',1228);
INSERT INTO changed_rows VALUES('ReplicationRun','19','lab',1311);
INSERT INTO changed_rows VALUES('ReplicationRun','2','edge',51);
INSERT INTO changed_rows VALUES('ReplicationRun','20','lab',1444);
INSERT INTO changed_rows VALUES('ReplicationRun','21','lab',1531);
INSERT INTO changed_rows VALUES('ReplicationRun','22','lab',1557);
INSERT INTO changed_rows VALUES('ReplicationRun','3','lab',237);
INSERT INTO changed_rows VALUES('ReplicationRun','4','lab',389);
INSERT INTO changed_rows VALUES('ReplicationRun','5','lab',406);
INSERT INTO changed_rows VALUES('ReplicationRun','6','edge',404);
INSERT INTO changed_rows VALUES('ReplicationRun','7','lab',539);
INSERT INTO changed_rows VALUES('ReplicationRun','8','edge',508);
INSERT INTO changed_rows VALUES('ReplicationRun','9','lab',626);
INSERT INTO changed_rows VALUES('ReplicationStep','1','lab',95);
INSERT INTO changed_rows VALUES('ReplicationStep','10','lab',734);
INSERT INTO changed_rows VALUES('ReplicationStep','11','lab',749);
INSERT INTO changed_rows VALUES('ReplicationStep','12','lab',789);
INSERT INTO changed_rows VALUES('ReplicationStep','13','lab',930);
INSERT INTO changed_rows VALUES('ReplicationStep','14','lab',899);
INSERT INTO changed_rows VALUES('ReplicationStep','15','edge',908);
INSERT INTO changed_rows VALUES('ReplicationStep','16','lab',1021);
INSERT INTO changed_rows VALUES('ReplicationStep','17','lab',1150);
INSERT INTO changed_rows VALUES('ReplicationStep','18','lab',1165);
INSERT INTO changed_rows VALUES('ReplicationStep','19','lab',1205);
INSERT INTO changed_rows VALUES('ReplicationStep','2','lab',140);
INSERT INTO changed_rows VALUES('ReplicationStep','20','lab',1298);
INSERT INTO changed_rows VALUES('ReplicationStep','21','lab',1280);
INSERT INTO changed_rows VALUES('ReplicationStep','22','lab',1377);
INSERT INTO changed_rows VALUES('ReplicationStep','23','lab',1400);
INSERT INTO changed_rows VALUES('ReplicationStep','24','lab',1440);
INSERT INTO changed_rows VALUES('ReplicationStep','25','lab',1428);
INSERT INTO changed_rows VALUES('ReplicationStep','26','lab',1419);
INSERT INTO changed_rows VALUES('ReplicationStep','27','lab',1513);
INSERT INTO changed_rows VALUES('ReplicationStep','28','lab',1535);
INSERT INTO changed_rows VALUES('ReplicationStep','29','lab',1563);
INSERT INTO changed_rows VALUES('ReplicationStep','3','lab',219);
INSERT INTO changed_rows VALUES('ReplicationStep','4','lab',348);
INSERT INTO changed_rows VALUES('ReplicationStep','5','lab',363);
INSERT INTO changed_rows VALUES('ReplicationStep','6','lab',513);
INSERT INTO changed_rows VALUES('ReplicationStep','7','lab',522);
INSERT INTO changed_rows VALUES('ReplicationStep','8','edge',491);
INSERT INTO changed_rows VALUES('ReplicationStep','9','lab',608);
INSERT INTO changed_rows VALUES('RevokedBuild','477c8d907d9a3362',NULL,1232);
INSERT INTO changed_rows VALUES('RunState','1','lab',151);
INSERT INTO changed_rows VALUES('RunState','10','lab',797);
INSERT INTO changed_rows VALUES('RunState','11','lab',813);
INSERT INTO changed_rows VALUES('RunState','12','edge',811);
INSERT INTO changed_rows VALUES('RunState','13','lab',948);
INSERT INTO changed_rows VALUES('RunState','14','edge',924);
INSERT INTO changed_rows VALUES('RunState','15','lab',1038);
INSERT INTO changed_rows VALUES('RunState','16','lab',1213);
INSERT INTO changed_rows VALUES('RunState','17','lab',1229);
INSERT INTO changed_rows VALUES('RunState','18','edge',1227);
INSERT INTO changed_rows VALUES('RunState','19','lab',1310);
INSERT INTO changed_rows VALUES('RunState','2','edge',50);
INSERT INTO changed_rows VALUES('RunState','20','lab',1443);
INSERT INTO changed_rows VALUES('RunState','21','lab',1530);
INSERT INTO changed_rows VALUES('RunState','22','lab',1538);
INSERT INTO changed_rows VALUES('RunState','3','lab',236);
INSERT INTO changed_rows VALUES('RunState','4','lab',388);
INSERT INTO changed_rows VALUES('RunState','5','lab',405);
INSERT INTO changed_rows VALUES('RunState','6','edge',403);
INSERT INTO changed_rows VALUES('RunState','7','lab',538);
INSERT INTO changed_rows VALUES('RunState','8','edge',507);
INSERT INTO changed_rows VALUES('RunState','9','lab',625);
INSERT INTO changed_rows VALUES('StepState','1','lab',94);
INSERT INTO changed_rows VALUES('StepState','10','lab',733);
INSERT INTO changed_rows VALUES('StepState','11','lab',748);
INSERT INTO changed_rows VALUES('StepState','12','lab',788);
INSERT INTO changed_rows VALUES('StepState','13','lab',929);
INSERT INTO changed_rows VALUES('StepState','14','lab',898);
INSERT INTO changed_rows VALUES('StepState','15','edge',907);
INSERT INTO changed_rows VALUES('StepState','16','lab',1020);
INSERT INTO changed_rows VALUES('StepState','17','lab',1149);
INSERT INTO changed_rows VALUES('StepState','18','lab',1164);
INSERT INTO changed_rows VALUES('StepState','19','lab',1204);
INSERT INTO changed_rows VALUES('StepState','2','lab',139);
INSERT INTO changed_rows VALUES('StepState','20','lab',1297);
INSERT INTO changed_rows VALUES('StepState','21','lab',1279);
INSERT INTO changed_rows VALUES('StepState','22','lab',1376);
INSERT INTO changed_rows VALUES('StepState','23','lab',1399);
INSERT INTO changed_rows VALUES('StepState','24','lab',1439);
INSERT INTO changed_rows VALUES('StepState','25','lab',1427);
INSERT INTO changed_rows VALUES('StepState','26','lab',1418);
INSERT INTO changed_rows VALUES('StepState','27','lab',1512);
INSERT INTO changed_rows VALUES('StepState','28','lab',1534);
INSERT INTO changed_rows VALUES('StepState','29','lab',1562);
INSERT INTO changed_rows VALUES('StepState','3','lab',218);
INSERT INTO changed_rows VALUES('StepState','4','lab',347);
INSERT INTO changed_rows VALUES('StepState','5','lab',362);
INSERT INTO changed_rows VALUES('StepState','6','lab',512);
INSERT INTO changed_rows VALUES('StepState','7','lab',521);
INSERT INTO changed_rows VALUES('StepState','8','edge',490);
INSERT INTO changed_rows VALUES('StepState','9','lab',607);
INSERT INTO changed_rows VALUES('Template','1','lab',38);
INSERT INTO changed_rows VALUES('Template','10','lab',952);
INSERT INTO changed_rows VALUES('Template','11','lab',1254);
INSERT INTO changed_rows VALUES('Template','12','lab',1207);
INSERT INTO changed_rows VALUES('Template','13','edge',1315);
INSERT INTO changed_rows VALUES('Template','14','lab',954);
INSERT INTO changed_rows VALUES('Template','15','edge',957);
INSERT INTO changed_rows VALUES('Template','16','lab',953);
INSERT INTO changed_rows VALUES('Template','17','lab',1255);
INSERT INTO changed_rows VALUES('Template','18','lab',1282);
INSERT INTO changed_rows VALUES('Template','19','edge',1316);
INSERT INTO changed_rows VALUES('Template','2','lab',43);
INSERT INTO changed_rows VALUES('Template','20','lab',1313);
INSERT INTO changed_rows VALUES('Template','21','lab',1448);
INSERT INTO changed_rows VALUES('Template','22','lab',1449);
INSERT INTO changed_rows VALUES('Template','23','lab',1524);
INSERT INTO changed_rows VALUES('Template','3','lab',128);
INSERT INTO changed_rows VALUES('Template','4','lab',148);
INSERT INTO changed_rows VALUES('Template','5','lab',776);
INSERT INTO changed_rows VALUES('Template','6','lab',791);
INSERT INTO changed_rows VALUES('Template','7','edge',801);
INSERT INTO changed_rows VALUES('Template','8','edge',956);
INSERT INTO changed_rows VALUES('Template','9','lab',951);
INSERT INTO changed_rows VALUES('TemplateChange','1','lab',40);
INSERT INTO changed_rows VALUES('TemplateChange','10','lab',524);
INSERT INTO changed_rows VALUES('TemplateChange','11','lab',612);
INSERT INTO changed_rows VALUES('TemplateChange','12','lab',736);
INSERT INTO changed_rows VALUES('TemplateChange','13','edge',751);
INSERT INTO changed_rows VALUES('TemplateChange','14','lab',792);
INSERT INTO changed_rows VALUES('TemplateChange','15','lab',901);
INSERT INTO changed_rows VALUES('TemplateChange','16','edge',910);
INSERT INTO changed_rows VALUES('TemplateChange','17','lab',932);
INSERT INTO changed_rows VALUES('TemplateChange','18','lab',1025);
INSERT INTO changed_rows VALUES('TemplateChange','19','lab',1152);
INSERT INTO changed_rows VALUES('TemplateChange','2','lab',41);
INSERT INTO changed_rows VALUES('TemplateChange','20','edge',1167);
INSERT INTO changed_rows VALUES('TemplateChange','21','lab',1208);
INSERT INTO changed_rows VALUES('TemplateChange','22','lab',1233);
INSERT INTO changed_rows VALUES('TemplateChange','23','edge',1234);
INSERT INTO changed_rows VALUES('TemplateChange','24','lab',1283);
INSERT INTO changed_rows VALUES('TemplateChange','25','lab',1300);
INSERT INTO changed_rows VALUES('TemplateChange','26','lab',1379);
INSERT INTO changed_rows VALUES('TemplateChange','27','lab',1402);
INSERT INTO changed_rows VALUES('TemplateChange','28','lab',1517);
INSERT INTO changed_rows VALUES('TemplateChange','3','lab',97);
INSERT INTO changed_rows VALUES('TemplateChange','4','lab',142);
INSERT INTO changed_rows VALUES('TemplateChange','5','lab',223);
INSERT INTO changed_rows VALUES('TemplateChange','6','lab',350);
INSERT INTO changed_rows VALUES('TemplateChange','7','edge',365);
INSERT INTO changed_rows VALUES('TemplateChange','8','edge',493);
INSERT INTO changed_rows VALUES('TemplateChange','9','lab',515);
DELETE FROM sqlite_sequence;
INSERT INTO sqlite_sequence VALUES('audit_events',17);
INSERT INTO sqlite_sequence VALUES('families',2);
INSERT INTO sqlite_sequence VALUES('family_channels',4);
INSERT INTO sqlite_sequence VALUES('webhooks',1);
INSERT INTO sqlite_sequence VALUES('replication_runs',22);
INSERT INTO sqlite_sequence VALUES('nodes',3);
INSERT INTO sqlite_sequence VALUES('storages',6);
INSERT INTO sqlite_sequence VALUES('templates',23);
INSERT INTO sqlite_sequence VALUES('template_changes',28);
INSERT INTO sqlite_sequence VALUES('family_versions',5);
INSERT INTO sqlite_sequence VALUES('hub_events',38);
INSERT INTO sqlite_sequence VALUES('webhook_deliveries',66);
INSERT INTO sqlite_sequence VALUES('replication_steps',29);
INSERT INTO sqlite_sequence VALUES('channel_moves',7);
INSERT INTO sqlite_sequence VALUES('image_builds',4);
INSERT INTO sqlite_sequence VALUES('pending_original_removals',19);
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
CREATE TRIGGER "noted_templates_template_update" AFTER UPDATE ON "templates" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."proxmox_vmid" IS DISTINCT FROM NEW."proxmox_vmid" OR OLD."cluster_ip" IS DISTINCT FROM NEW."cluster_ip" OR OLD."node" IS DISTINCT FROM NEW."node" OR OLD."is_replica" IS DISTINCT FROM NEW."is_replica" OR OLD."source_vmid" IS DISTINCT FROM NEW."source_vmid" OR OLD."source_node" IS DISTINCT FROM NEW."source_node" OR OLD."is_class_template" IS DISTINCT FROM NEW."is_class_template" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."state" IS DISTINCT FROM NEW."state" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."discovered_at" IS DISTINCT FROM NEW."discovered_at" OR OLD."missing_since" IS DISTINCT FROM NEW."missing_since" OR OLD."assigned_name" IS DISTINCT FROM NEW."assigned_name" OR OLD."version_id" IS DISTINCT FROM NEW."version_id" OR OLD."config_digest" IS DISTINCT FROM NEW."config_digest" OR OLD."cores" IS DISTINCT FROM NEW."cores" OR OLD."memory_bytes" IS DISTINCT FROM NEW."memory_bytes" OR OLD."os_type" IS DISTINCT FROM NEW."os_type" OR OLD."boot_cd_drive" IS DISTINCT FROM NEW."boot_cd_drive" OR OLD."boot_iso" IS DISTINCT FROM NEW."boot_iso" OR OLD."tags" IS DISTINCT FROM NEW."tags" OR OLD."pool" IS DISTINCT FROM NEW."pool" OR OLD."data_disks" IS DISTINCT FROM NEW."data_disks" OR OLD."disk_bytes" IS DISTINCT FROM NEW."disk_bytes" OR OLD."storage_names" IS DISTINCT FROM NEW."storage_names" OR OLD."clone_storage_names" IS DISTINCT FROM NEW."clone_storage_names" OR OLD."on_shared_storage" IS DISTINCT FROM NEW."on_shared_storage" OR OLD."linked_clones" IS DISTINCT FROM NEW."linked_clones" OR OLD."generation" IS DISTINCT FROM NEW."generation" OR OLD."machine_id" IS DISTINCT FROM NEW."machine_id" OR OLD."identity" IS DISTINCT FROM NEW."identity" OR OLD."build_id" IS DISTINCT FROM NEW."build_id" OR OLD."history" IS DISTINCT FROM NEW."history" OR OLD."built_at" IS DISTINCT FROM NEW."built_at" OR OLD."disk_created_at" IS DISTINCT FROM NEW."disk_created_at" OR OLD."reopened_at" IS DISTINCT FROM NEW."reopened_at" OR OLD."source_cluster_id" IS DISTINCT FROM NEW."source_cluster_id" OR OLD."source_generation" IS DISTINCT FROM NEW."source_generation" OR OLD."source_profile" IS DISTINCT FROM NEW."source_profile" OR OLD."previous_profile" IS DISTINCT FROM NEW."previous_profile" OR OLD."copied_at" IS DISTINCT FROM NEW."copied_at" OR OLD."orphaned_at" IS DISTINCT FROM NEW."orphaned_at" OR OLD."may_be_newer" IS DISTINCT FROM NEW."may_be_newer" OR OLD."has_lost_marker" IS DISTINCT FROM NEW."has_lost_marker" OR OLD."integrity" IS DISTINCT FROM NEW."integrity" OR OLD."integrity_code" IS DISTINCT FROM NEW."integrity_code" OR OLD."integrity_detail" IS DISTINCT FROM NEW."integrity_detail" OR OLD."settings_baseline" IS DISTINCT FROM NEW."settings_baseline" OR OLD."edit_decision" IS DISTINCT FROM NEW."edit_decision" OR OLD."original_baseline" IS DISTINCT FROM NEW."original_baseline" OR OLD."compared_settings" IS DISTINCT FROM NEW."compared_settings" OR OLD."current_since" IS DISTINCT FROM NEW."current_since" OR OLD."replaced_at" IS DISTINCT FROM NEW."replaced_at" OR OLD."kept_until" IS DISTINCT FROM NEW."kept_until" OR OLD."previous_lost_at" IS DISTINCT FROM NEW."previous_lost_at" OR OLD."imported" IS DISTINCT FROM NEW."imported" OR OLD."original_template_id" IS DISTINCT FROM NEW."original_template_id" OR OLD."created_by" IS DISTINCT FROM NEW."created_by" OR OLD."is_base_copy" IS DISTINCT FROM NEW."is_base_copy" OR OLD."disk_record" IS DISTINCT FROM NEW."disk_record" OR OLD."replicate" IS DISTINCT FROM NEW."replicate" OR OLD."trust_facts" IS DISTINCT FROM NEW."trust_facts" OR OLD."trust_verdict" IS DISTINCT FROM NEW."trust_verdict" OR OLD."has_stale_base" IS DISTINCT FROM NEW."has_stale_base" OR OLD."content_stamp" IS DISTINCT FROM NEW."content_stamp" OR OLD."converted_at" IS DISTINCT FROM NEW."converted_at" OR OLD."previous_scan_at" IS DISTINCT FROM NEW."previous_scan_at" OR OLD."same_build_since" IS DISTINCT FROM NEW."same_build_since" OR OLD."inheritance" IS DISTINCT FROM NEW."inheritance" BEGIN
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
CREATE TRIGGER "noted_replication_runs_replicationrun_update" AFTER UPDATE ON "replication_runs" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."trigger" IS DISTINCT FROM NEW."trigger" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."outcome" IS DISTINCT FROM NEW."outcome" OR OLD."request" IS DISTINCT FROM NEW."request" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."family" IS DISTINCT FROM NEW."family" OR OLD."idempotency_key" IS DISTINCT FROM NEW."idempotency_key" OR OLD."steps_total" IS DISTINCT FROM NEW."steps_total" OR OLD."steps_done" IS DISTINCT FROM NEW."steps_done" OR OLD."steps_failed" IS DISTINCT FROM NEW."steps_failed" OR OLD."bytes_total" IS DISTINCT FROM NEW."bytes_total" OR OLD."bytes_done" IS DISTINCT FROM NEW."bytes_done" OR OLD."overlap_bytes" IS DISTINCT FROM NEW."overlap_bytes" OR OLD."bytes_per_second" IS DISTINCT FROM NEW."bytes_per_second" OR OLD."progress_at" IS DISTINCT FROM NEW."progress_at" OR OLD."advanced_at" IS DISTINCT FROM NEW."advanced_at" OR OLD."requeued_at" IS DISTINCT FROM NEW."requeued_at" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."cancel_requested_at" IS DISTINCT FROM NEW."cancel_requested_at" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."started_at" IS DISTINCT FROM NEW."started_at" OR OLD."finished_at" IS DISTINCT FROM NEW."finished_at" OR OLD."retry_run_id" IS DISTINCT FROM NEW."retry_run_id" BEGIN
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
CREATE TRIGGER "noted_replication_runs_runstate_insert" AFTER INSERT ON "replication_runs" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('RunState', NEW."id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_replication_runs_runstate_update" AFTER UPDATE ON "replication_runs" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."trigger" IS DISTINCT FROM NEW."trigger" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."outcome" IS DISTINCT FROM NEW."outcome" OR OLD."request" IS DISTINCT FROM NEW."request" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."family" IS DISTINCT FROM NEW."family" OR OLD."idempotency_key" IS DISTINCT FROM NEW."idempotency_key" OR OLD."steps_total" IS DISTINCT FROM NEW."steps_total" OR OLD."steps_done" IS DISTINCT FROM NEW."steps_done" OR OLD."steps_failed" IS DISTINCT FROM NEW."steps_failed" OR OLD."bytes_total" IS DISTINCT FROM NEW."bytes_total" OR OLD."requeued_at" IS DISTINCT FROM NEW."requeued_at" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."cancel_requested_at" IS DISTINCT FROM NEW."cancel_requested_at" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."started_at" IS DISTINCT FROM NEW."started_at" OR OLD."finished_at" IS DISTINCT FROM NEW."finished_at" OR OLD."retry_run_id" IS DISTINCT FROM NEW."retry_run_id" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('RunState', NEW."id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_replication_runs_runstate_delete" AFTER DELETE ON "replication_runs" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('RunState', OLD."id", OLD."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_replication_steps_stepstate_insert" AFTER INSERT ON "replication_steps" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('StepState', NEW."id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_replication_steps_stepstate_update" AFTER UPDATE ON "replication_steps" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."run_id" IS DISTINCT FROM NEW."run_id" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."guest_kind" IS DISTINCT FROM NEW."guest_kind" OR OLD."phase" IS DISTINCT FROM NEW."phase" OR OLD."source_vmid" IS DISTINCT FROM NEW."source_vmid" OR OLD."source_node" IS DISTINCT FROM NEW."source_node" OR OLD."source_generation" IS DISTINCT FROM NEW."source_generation" OR OLD."clone_source_vmid" IS DISTINCT FROM NEW."clone_source_vmid" OR OLD."clone_source_node" IS DISTINCT FROM NEW."clone_source_node" OR OLD."target_node" IS DISTINCT FROM NEW."target_node" OR OLD."target_storage" IS DISTINCT FROM NEW."target_storage" OR OLD."method" IS DISTINCT FROM NEW."method" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."vmid" IS DISTINCT FROM NEW."vmid" OR OLD."remote_cluster_id" IS DISTINCT FROM NEW."remote_cluster_id" OR OLD."remote_node" IS DISTINCT FROM NEW."remote_node" OR OLD."remote_vmid" IS DISTINCT FROM NEW."remote_vmid" OR OLD."remote_upid" IS DISTINCT FROM NEW."remote_upid" OR OLD."token" IS DISTINCT FROM NEW."token" OR OLD."upid" IS DISTINCT FROM NEW."upid" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."replaces_vmid" IS DISTINCT FROM NEW."replaces_vmid" OR OLD."parameters" IS DISTINCT FROM NEW."parameters" OR OLD."basis" IS DISTINCT FROM NEW."basis" OR OLD."rejected_at" IS DISTINCT FROM NEW."rejected_at" OR OLD."attempts" IS DISTINCT FROM NEW."attempts" OR OLD."not_before" IS DISTINCT FROM NEW."not_before" OR OLD."waiting_for" IS DISTINCT FROM NEW."waiting_for" OR OLD."bytes_total" IS DISTINCT FROM NEW."bytes_total" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."error_detail" IS DISTINCT FROM NEW."error_detail" OR OLD."error_cause" IS DISTINCT FROM NEW."error_cause" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."started_at" IS DISTINCT FROM NEW."started_at" OR OLD."finished_at" IS DISTINCT FROM NEW."finished_at" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('StepState', NEW."id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_replication_steps_stepstate_delete" AFTER DELETE ON "replication_steps" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('StepState', OLD."id", OLD."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_clusters_cluster_insert" AFTER INSERT ON "clusters" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Cluster', NEW."id", NEW."id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_clusters_cluster_update" AFTER UPDATE ON "clusters" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."host" IS DISTINCT FROM NEW."host" OR OLD."port" IS DISTINCT FROM NEW."port" OR OLD."configured" IS DISTINCT FROM NEW."configured" OR OLD."removed" IS DISTINCT FROM NEW."removed" OR OLD."pve_name" IS DISTINCT FROM NEW."pve_name" OR OLD."version" IS DISTINCT FROM NEW."version" OR OLD."quorate" IS DISTINCT FROM NEW."quorate" OR OLD."certificate_expires_at" IS DISTINCT FROM NEW."certificate_expires_at" OR OLD."pin_expires_at" IS DISTINCT FROM NEW."pin_expires_at" OR OLD."token_expires_at" IS DISTINCT FROM NEW."token_expires_at" OR OLD."reference_host" IS DISTINCT FROM NEW."reference_host" OR OLD."identity" IS DISTINCT FROM NEW."identity" OR OLD."trust" IS DISTINCT FROM NEW."trust" OR OLD."first_use" IS DISTINCT FROM NEW."first_use" OR OLD."file_policy" IS DISTINCT FROM NEW."file_policy" OR OLD."scan_findings" IS DISTINCT FROM NEW."scan_findings" OR OLD."namesakes" IS DISTINCT FROM NEW."namesakes" OR OLD."used_aliases" IS DISTINCT FROM NEW."used_aliases" OR OLD."last_vmids" IS DISTINCT FROM NEW."last_vmids" OR OLD."paused" IS DISTINCT FROM NEW."paused" OR OLD."paused_at" IS DISTINCT FROM NEW."paused_at" OR OLD."paused_by" IS DISTINCT FROM NEW."paused_by" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."status_since" IS DISTINCT FROM NEW."status_since" OR OLD."scan_interval_seconds" IS DISTINCT FROM NEW."scan_interval_seconds" OR OLD."first_scan_at" IS DISTINCT FROM NEW."first_scan_at" OR OLD."last_scan_started_at" IS DISTINCT FROM NEW."last_scan_started_at" OR OLD."last_scan_at" IS DISTINCT FROM NEW."last_scan_at" OR OLD."last_error_at" IS DISTINCT FROM NEW."last_error_at" OR OLD."last_error_code" IS DISTINCT FROM NEW."last_error_code" OR OLD."last_error_message" IS DISTINCT FROM NEW."last_error_message" OR OLD."measures" IS DISTINCT FROM NEW."measures" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."due_work" IS DISTINCT FROM NEW."due_work" BEGIN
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
CREATE TRIGGER "noted_classes_class_insert" AFTER INSERT ON "classes" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Class', NEW."id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_classes_class_update" AFTER UPDATE ON "classes" WHEN OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."pool" IS DISTINCT FROM NEW."pool" OR OLD."nodes" IS DISTINCT FROM NEW."nodes" OR OLD."settings" IS DISTINCT FROM NEW."settings" OR OLD."deleted_at" IS DISTINCT FROM NEW."deleted_at" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Class', NEW."id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_classes_class_delete" AFTER DELETE ON "classes" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Class', OLD."id", OLD."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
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
CREATE TRIGGER "noted_clusters_placements_update" AFTER UPDATE ON "clusters" WHEN OLD."removed" IS DISTINCT FROM NEW."removed" OR OLD."quorate" IS DISTINCT FROM NEW."quorate" OR OLD."trust" IS DISTINCT FROM NEW."trust" OR OLD."file_policy" IS DISTINCT FROM NEW."file_policy" OR OLD."namesakes" IS DISTINCT FROM NEW."namesakes" OR OLD."used_aliases" IS DISTINCT FROM NEW."used_aliases" OR OLD."paused" IS DISTINCT FROM NEW."paused" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."due_work" IS DISTINCT FROM NEW."due_work" BEGIN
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
CREATE TRIGGER "noted_nodes_placements_update" AFTER UPDATE ON "nodes" WHEN OLD."state" IS DISTINCT FROM NEW."state" OR OLD."version" IS DISTINCT FROM NEW."version" OR OLD."last_error_code" IS DISTINCT FROM NEW."last_error_code" BEGIN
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
