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
    "visible_digest" TEXT,
    "password_changed_at" DATETIME,
    "current_since" DATETIME,
    "replaced_at" DATETIME,
    "kept_until" DATETIME,
    "previous_lost_at" DATETIME,
    "imported" BOOLEAN NOT NULL DEFAULT false,
    "original_template_id" INTEGER,
    "created_by" TEXT, "is_base_copy" BOOLEAN NOT NULL DEFAULT false, "disk_record" TEXT, "replicate" BOOLEAN NOT NULL DEFAULT false,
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
INSERT INTO _prisma_migrations VALUES('20b747be-1926-44e8-bafd-61cb53289f27','dde50aadb002b1fcd805d5b3fba3ac148f044e4e5877b11fc72be641ec555356','2027-01-04 13:39:53','20270102000000_initial',NULL,NULL,'2027-01-04 13:39:53',1);
INSERT INTO _prisma_migrations VALUES('aa6a5326-8765-4f90-a115-60ec3c6fe48a','b34072bb20c9af1ac3a0a3c78522474b97e163f2899931d3e676854ae1fa9802','2027-01-04 13:39:53','20270102114529_base_copies',NULL,NULL,'2027-01-04 13:39:53',1);
INSERT INTO _prisma_migrations VALUES('a03ef069-52d9-425d-bae8-eb98aadc31b1','9cd99682b4192d88b2a6df1d6ab67657c754a55412ff871d2d88da4976c5e857','2027-01-04 13:39:53','20270102114721_class_deleted_at',NULL,NULL,'2027-01-04 13:39:53',1);
INSERT INTO _prisma_migrations VALUES('b9beb717-895d-4b38-af89-2ae0cc7a9068','0983c8c2474f18152b093842104ef9aef25f03fb78861c9e681da2249a64a385','2027-01-04 13:39:53','20270102114736_class_replicate_run',NULL,NULL,'2027-01-04 13:39:53',1);
INSERT INTO _prisma_migrations VALUES('10e253ef-a45a-4169-b04c-545bf9c240df','c35f51637a55b732b77c4172778fe2bde79120e9b340e1d0de095b417158ce6b','2027-01-04 13:39:53','20270102121946_disk_record',NULL,NULL,'2027-01-04 13:39:53',1);
INSERT INTO _prisma_migrations VALUES('655b3758-d550-4c69-92f9-11a89adba5fb','fa56f968230d3a66899c0a63f747fb54bf263248c3e6619503c70b9737e68c3a','2027-01-04 13:39:53','20270103021126_refused_tags',NULL,NULL,'2027-01-04 13:39:53',1);
INSERT INTO _prisma_migrations VALUES('b4ba2e3a-d5c4-45df-aafa-3a8f3b2a3492','c221c8de106878cf6f6fd5c556bcd81a436afcb0e61ce814623d79b85a9e4310','2027-01-04 13:39:53','20270103155445_base_order',NULL,NULL,'2027-01-04 13:39:53',1);
INSERT INTO _prisma_migrations VALUES('843f14bf-671f-481d-a2cb-de64973648ff','f55e27f0a4c02b45a57dde6c795627e7803c188db6922b98d84bd32fd8b3d3f8','2027-01-04 13:39:53','20270103171000_rejected_reload',NULL,NULL,'2027-01-04 13:39:53',1);
INSERT INTO clusters VALUES('lab','lab','127.0.1.1',8006,1,0,'lab','9.2.11',1,NULL,NULL,NULL,NULL,NULL,NULL,'{}',NULL,'[]','[]','[]','{"newWork":"IMMINENT","dueWork":[{"vmid":305,"linkTo":"edge","isUnplanned":true}]}','{"90000":90026}',0,NULL,NULL,'ONLINE','2026-01-01T00:00:00.000+00:00',NULL,'2026-01-01T00:00:00.000+00:00','2026-01-15T01:05:51.000+00:00','2026-01-15T01:05:51.000+00:00',NULL,NULL,NULL,'{"pve1":{"seenAt":"2026-01-15T01:05:51.000Z","used":2863311530},"pve2":{"seenAt":"2026-01-15T01:05:51.000Z","used":2863311530},"pve1/data":{"seenAt":"2026-01-15T01:05:51.000Z","total":536870912000,"available":536602476544},"pve1/local":{"seenAt":"2026-01-15T01:05:51.000Z","total":536870912000,"available":536870912000},"pve1/nas":{"seenAt":"2026-01-15T01:05:51.000Z","total":536870912000,"available":536870912000},"pve2/data":{"seenAt":"2026-01-15T01:05:51.000Z","total":536870912000,"available":536602476544},"pve2/local":{"seenAt":"2026-01-15T01:05:51.000Z","total":536870912000,"available":536870912000},"pve2/nas":{"seenAt":"2026-01-15T01:05:51.000Z","total":536870912000,"available":536870912000}}','2027-01-04T13:39:54.304+00:00','2027-01-04T13:40:16.252+00:00');
INSERT INTO clusters VALUES('edge','edge','127.0.2.1',8006,1,0,'edge','9.2.11',1,NULL,NULL,NULL,NULL,NULL,NULL,'{}',NULL,'[]','[]','[]','{"newWork":"IMMINENT","dueWork":[{"vmid":90001,"node":"edge2","startsAt":1768439361000}]}','{"90000":90029}',0,NULL,NULL,'ONLINE','2026-01-01T00:00:00.000+00:00',NULL,'2026-01-01T00:00:00.000+00:00','2026-01-15T01:08:21.000+00:00','2026-01-15T01:08:21.000+00:00',NULL,NULL,NULL,'{"edge1":{"seenAt":"2026-01-15T01:08:21.000Z","used":2863311530},"edge2":{"seenAt":"2026-01-15T01:08:21.000Z","used":2863311530},"edge1/data":{"seenAt":"2026-01-15T01:08:21.000Z","total":536870912000,"available":536602476544},"edge1/local":{"seenAt":"2026-01-15T01:08:21.000Z","total":536870912000,"available":536870912000},"edge1/nas":{"seenAt":"2026-01-15T01:08:21.000Z","total":536870912000,"available":536870912000},"edge2/data":{"seenAt":"2026-01-15T01:08:21.000Z","total":536870912000,"available":536870912000},"edge2/local":{"seenAt":"2026-01-15T01:08:21.000Z","total":536870912000,"available":536870912000},"edge2/nas":{"seenAt":"2026-01-15T01:08:21.000Z","total":536870912000,"available":536870912000}}','2027-01-04T13:39:54.304+00:00','2027-01-04T13:40:16.849+00:00');
INSERT INTO nodes VALUES(1,'lab','pve1','ONLINE','9.2.11',8,34359738368,12,NULL,NULL,NULL);
INSERT INTO nodes VALUES(2,'lab','pve2','ONLINE','9.2.11',8,34359738368,13,NULL,NULL,NULL);
INSERT INTO nodes VALUES(3,'edge','edge1','ONLINE','9.2.11',8,34359738368,15,NULL,NULL,NULL);
INSERT INTO nodes VALUES(4,'edge','edge2','ONLINE','9.2.11',8,34359738368,17,NULL,NULL,NULL);
INSERT INTO storages VALUES(1,'lab','pve1','data','lvmthin',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(2,'lab','pve1','local','dir',0,'import,iso',1,1);
INSERT INTO storages VALUES(3,'lab','pve1','nas','nfs',1,'images,rootdir',1,1);
INSERT INTO storages VALUES(4,'lab','pve2','data','lvmthin',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(5,'lab','pve2','local','dir',0,'import,iso',1,1);
INSERT INTO storages VALUES(6,'lab','pve2','nas','nfs',1,'images,rootdir',1,1);
INSERT INTO storages VALUES(7,'edge','edge1','data','lvmthin',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(8,'edge','edge1','local','dir',0,'import,iso',1,1);
INSERT INTO storages VALUES(9,'edge','edge1','nas','nfs',1,'images,rootdir',1,1);
INSERT INTO storages VALUES(10,'edge','edge2','data','lvmthin',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(11,'edge','edge2','local','dir',0,'import,iso',1,1);
INSERT INTO storages VALUES(12,'edge','edge2','nas','nfs',1,'images,rootdir',1,1);
INSERT INTO link_states VALUES('lab','edge','{"paused":false,"templates":{"include":{"names":["*"],"tags":[],"pools":[],"vmids":[]},"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"storage":{},"bridge":{},"concurrency":2,"quietHours":[],"timezone":"UTC","outdated":"replace"}',NULL,NULL,NULL);
INSERT INTO problem_records VALUES('edge/templates/ORIGINAL_MISSING/20c66225b43f1c7b','edge','2026-01-04T00:36:16.000+00:00','WARNING','edge2','{"kind":"ORPHANED","code":"ORIGINAL_MISSING","subject":"templates","vmid":90003,"title":"Original deleted","summary":"mail (803) was deleted, and 1 replica remains. Lookups of mail fail until it is rebuilt or recovered.","message":"Original mail (803) was deleted, so no more copies can be created. Its image remains in mail-replica (90003) on edge2. To have old builds removed automatically, define a family with a keep rule, or set orphans: remove in the policy. Lookups of mail fail until it is rebuilt or recovered.","remedy":{"label":"Recover","caution":"A full clone of 90003 on edge2 becomes the original mail (803) on edge1. Permissions on the VMID, protection and MAC addresses do not come back. Set them again if you need them."},"commands":["template-hub template recover mail --cluster edge --from 90003"]}',1,NULL,0,NULL,0);
INSERT INTO problem_records VALUES('lab/templates/ORIGINAL_MISSING/19ffcdd143708bf0','lab','2026-01-04T00:36:16.000+00:00','WARNING','pve2','{"kind":"ORPHANED","code":"ORIGINAL_MISSING","subject":"templates","vmid":90017,"title":"Original deleted","summary":"legacy (308) was deleted, and 1 replica remains. Lookups of legacy fail until it is rebuilt or recovered.","message":"Original legacy (308) was deleted, so no more copies can be created. Its image remains in legacy-replica (90017) on pve2. To have old builds removed automatically, define a family with a keep rule, or set orphans: remove in the policy. Lookups of legacy fail until it is rebuilt or recovered.","remedy":{"label":"Recover","caution":"A full clone of 90017 on pve2 becomes the original legacy (308) on pve1. Permissions on the VMID, protection and MAC addresses do not come back. Set them again if you need them."},"commands":["template-hub template recover legacy --cluster lab --from 90017"]}',1,NULL,0,NULL,0);
INSERT INTO problem_records VALUES('edge/templates/SAME_NAME_OLDER/805','edge','2026-01-04T00:37:27.745+00:00','INFO','edge1','{"kind":"CONFLICT","code":"SAME_NAME_OLDER","subject":"templates","vmid":805,"title":"Older original","summary":"web (805) on edge1 has given way to web (90028) on edge1. Lookups by name no longer return it, but a tool that searches Proxmox may.","message":"web (805) on edge1 has given way to web (90028) on edge1. Lookups by name no longer return it, but a tool that searches Proxmox may. While it has the name, the nodes return to it at once if 90028 is deleted. Renaming it prevents that.","remedy":{"label":"Keep 805 under a name of its own","caution":null},"commands":["qm set 805 --name web-805 # as root on edge1"]}',0,NULL,0,NULL,0);
INSERT INTO problem_records VALUES('edge/removals/MAY_BE_NEWER/199ac5836ea77000','edge','2026-01-05T00:51:06.000+00:00','WARNING','edge2','{"kind":"PENDING_APPROVAL","code":"MAY_BE_NEWER","subject":"removals","vmid":90002,"title":"Removal needs approval","summary":"redis (90013) on edge1 may be an older backup or lack a disk, so the previous image of cache is kept.","message":"redis (90013) on edge1 may be an older backup or lack a disk, so the previous image of cache is kept in outdated-90002-cache-replica (90002) on edge2.","remedy":{"label":"Leave it as it is until you know which images are still needed","caution":null},"commands":[]}',1,NULL,0,NULL,0);
INSERT INTO pending_removals VALUES('edge',90002,'outdated-90002-cache-replica','edge2','REPLACED','["REPLACED",7,"11a4991c31934b0b","0",null]',NULL,0,1,'MAY_BE_NEWER','The removal of template 90002 needs approval because the template that replaces it was restored from a backup, has fewer disks, or is not known to be a newer build.');
INSERT INTO pending_removals VALUES('edge',90001,'db-replica','edge2','REPLACED','["REPLACED",6,"dc5d78060929e6b0","0",null]',NULL,1,0,NULL,NULL);
INSERT INTO recovery_states VALUES('lab','0','[]');
INSERT INTO recovery_states VALUES('edge','0','[]');
INSERT INTO replication_runs VALUES(1,'REPLICATION','lab','BOOT','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,'2026-01-01T00:00:00.000+00:00',NULL,NULL,NULL,NULL,'2026-01-01T00:00:00.000+00:00','2026-01-01T00:00:00.000+00:00','2026-01-01T00:00:00.000+00:00','2027-01-04T13:39:55.103+00:00');
INSERT INTO replication_runs VALUES(2,'REPLICATION','edge','BOOT','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,'2026-01-01T00:00:00.000+00:00',NULL,NULL,NULL,NULL,'2026-01-01T00:00:00.000+00:00','2026-01-01T00:00:00.000+00:00','2026-01-01T00:00:00.000+00:00','2027-01-04T13:39:55.027+00:00');
INSERT INTO replication_runs VALUES(3,'REPLICATION','edge','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,4,4,0,268435456,268435456,0,NULL,'2026-01-01T00:01:25.425+00:00','2026-01-01T00:01:27.081+00:00',NULL,NULL,NULL,NULL,'2026-01-01T00:01:15.000+00:00','2026-01-01T00:01:15.000+00:00','2026-01-01T00:01:27.081+00:00','2027-01-04T13:39:56.192+00:00');
INSERT INTO replication_runs VALUES(4,'REPLICATION','lab','INTERVAL','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,'2026-01-02T00:10:06.000+00:00',NULL,NULL,NULL,NULL,'2026-01-02T00:10:06.000+00:00','2026-01-02T00:10:06.000+00:00','2026-01-02T00:10:06.000+00:00','2027-01-04T13:39:56.895+00:00');
INSERT INTO replication_runs VALUES(5,'REPLICATION','edge','INTERVAL','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,'2026-01-02T00:10:06.000+00:00',NULL,NULL,NULL,NULL,'2026-01-02T00:10:06.000+00:00','2026-01-02T00:10:06.000+00:00','2026-01-02T00:10:06.000+00:00','2027-01-04T13:39:56.835+00:00');
INSERT INTO replication_runs VALUES(6,'REPLICATION','lab','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,23,23,0,1543503872,1543503872,0,NULL,'2026-01-02T00:14:37.086+00:00','2026-01-02T00:14:40.360+00:00',NULL,NULL,NULL,NULL,'2026-01-02T00:13:16.000+00:00','2026-01-02T00:13:16.000+00:00','2026-01-02T00:14:40.360+00:00','2027-01-04T13:40:05.872+00:00');
INSERT INTO replication_runs VALUES(7,'REPLICATION','edge','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,1,1,0,67108864,67108864,0,NULL,'2026-01-02T00:13:26.206+00:00','2026-01-02T00:13:27.881+00:00',NULL,NULL,NULL,NULL,'2026-01-02T00:13:25.327+00:00','2026-01-02T00:13:25.327+00:00','2026-01-02T00:13:27.881+00:00','2027-01-04T13:39:58.366+00:00');
INSERT INTO replication_runs VALUES(8,'REPLICATION','edge','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,1,1,0,67108864,67108864,0,NULL,'2026-01-02T00:13:33.824+00:00','2026-01-02T00:13:35.453+00:00',NULL,NULL,NULL,NULL,'2026-01-02T00:13:32.917+00:00','2026-01-02T00:13:32.917+00:00','2026-01-02T00:13:35.453+00:00','2027-01-04T13:39:59.273+00:00');
INSERT INTO replication_runs VALUES(9,'REPLICATION','edge','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,1,1,0,67108864,67108864,0,NULL,'2026-01-02T00:13:38.430+00:00','2026-01-02T00:13:40.119+00:00',NULL,NULL,NULL,NULL,'2026-01-02T00:13:37.456+00:00','2026-01-02T00:13:37.456+00:00','2026-01-02T00:13:40.119+00:00','2027-01-04T13:39:59.913+00:00');
INSERT INTO replication_runs VALUES(10,'REPLICATION','edge','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,1,1,0,67108864,67108864,0,NULL,'2026-01-02T00:13:45.444+00:00','2026-01-02T00:13:48.915+00:00',NULL,NULL,NULL,NULL,'2026-01-02T00:13:44.545+00:00','2026-01-02T00:13:44.545+00:00','2026-01-02T00:13:48.915+00:00','2027-01-04T13:40:00.692+00:00');
INSERT INTO replication_runs VALUES(11,'REPLICATION','edge','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,1,1,0,67108864,67108864,0,NULL,'2026-01-02T00:13:53.865+00:00','2026-01-02T00:13:57.342+00:00',NULL,NULL,NULL,NULL,'2026-01-02T00:13:52.901+00:00','2026-01-02T00:13:52.901+00:00','2026-01-02T00:13:57.342+00:00','2027-01-04T13:40:01.682+00:00');
INSERT INTO replication_runs VALUES(12,'REPLICATION','edge','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,1,1,0,67108864,67108864,0,NULL,'2026-01-02T00:14:01.435+00:00','2026-01-02T00:14:03.121+00:00',NULL,NULL,NULL,NULL,'2026-01-02T00:14:00.482+00:00','2026-01-02T00:14:00.482+00:00','2026-01-02T00:14:03.121+00:00','2027-01-04T13:40:02.491+00:00');
INSERT INTO replication_runs VALUES(13,'REPLICATION','edge','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,1,1,0,67108864,67108864,0,NULL,'2026-01-02T00:14:05.350+00:00','2026-01-02T00:14:07.062+00:00',NULL,NULL,NULL,NULL,'2026-01-02T00:14:04.415+00:00','2026-01-02T00:14:04.415+00:00','2026-01-02T00:14:07.062+00:00','2027-01-04T13:40:03.177+00:00');
INSERT INTO replication_runs VALUES(14,'REPLICATION','edge','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,1,1,0,67108864,67108864,0,NULL,'2026-01-02T00:14:13.343+00:00','2026-01-02T00:14:14.989+00:00',NULL,NULL,NULL,NULL,'2026-01-02T00:14:12.432+00:00','2026-01-02T00:14:12.432+00:00','2026-01-02T00:14:14.989+00:00','2027-01-04T13:40:03.832+00:00');
INSERT INTO replication_runs VALUES(15,'REPLICATION','edge','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,1,1,0,67108864,67108864,0,NULL,'2026-01-02T00:14:16.701+00:00','2026-01-02T00:14:18.369+00:00',NULL,NULL,NULL,NULL,'2026-01-02T00:14:15.775+00:00','2026-01-02T00:14:15.775+00:00','2026-01-02T00:14:18.369+00:00','2027-01-04T13:40:04.556+00:00');
INSERT INTO replication_runs VALUES(16,'REPLICATION','lab','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,'2026-01-02T00:14:20.147+00:00',NULL,NULL,NULL,NULL,'2026-01-02T00:14:16.000+00:00','2026-01-02T00:14:20.147+00:00','2026-01-02T00:14:20.147+00:00','2027-01-04T13:40:04.762+00:00');
INSERT INTO replication_runs VALUES(17,'REPLICATION','edge','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,1,1,0,67108864,67108864,0,NULL,'2026-01-02T00:14:34.024+00:00','2026-01-02T00:14:37.403+00:00',NULL,NULL,NULL,NULL,'2026-01-02T00:14:33.030+00:00','2026-01-02T00:14:33.030+00:00','2026-01-02T00:14:37.403+00:00','2027-01-04T13:40:05.525+00:00');
INSERT INTO replication_runs VALUES(18,'REPLICATION','edge','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,1,1,0,67108864,67108864,0,NULL,'2026-01-02T00:14:41.285+00:00','2026-01-02T00:14:43.070+00:00',NULL,NULL,NULL,NULL,'2026-01-02T00:14:40.360+00:00','2026-01-02T00:14:40.360+00:00','2026-01-02T00:14:43.070+00:00','2027-01-04T13:40:06.167+00:00');
INSERT INTO replication_runs VALUES(19,'REPLICATION','lab','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,'2026-01-02T00:18:16.000+00:00',NULL,NULL,NULL,NULL,'2026-01-02T00:18:16.000+00:00','2026-01-02T00:18:16.000+00:00','2026-01-02T00:18:16.000+00:00','2027-01-04T13:40:06.486+00:00');
INSERT INTO replication_runs VALUES(20,'REPLICATION','edge','INTERVAL','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,'2026-01-03T00:22:06.000+00:00',NULL,NULL,NULL,NULL,'2026-01-03T00:22:06.000+00:00','2026-01-03T00:22:06.000+00:00','2026-01-03T00:22:06.000+00:00','2027-01-04T13:40:06.970+00:00');
INSERT INTO replication_runs VALUES(21,'REPLICATION','lab','INTERVAL','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,'2026-01-03T00:22:06.000+00:00',NULL,NULL,NULL,NULL,'2026-01-03T00:22:06.000+00:00','2026-01-03T00:22:06.000+00:00','2026-01-03T00:22:06.000+00:00','2027-01-04T13:40:07.009+00:00');
INSERT INTO replication_runs VALUES(22,'REPLICATION','edge','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,2,2,0,134217728,134217728,0,NULL,'2026-01-03T00:25:19.521+00:00','2026-01-03T00:25:21.124+00:00',NULL,NULL,NULL,NULL,'2026-01-03T00:25:16.000+00:00','2026-01-03T00:25:16.000+00:00','2026-01-03T00:25:21.124+00:00','2027-01-04T13:40:07.930+00:00');
INSERT INTO replication_runs VALUES(23,'REPLICATION','lab','INTERVAL','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,'2026-01-04T00:34:06.000+00:00',NULL,NULL,NULL,NULL,'2026-01-04T00:34:06.000+00:00','2026-01-04T00:34:06.000+00:00','2026-01-04T00:34:06.000+00:00','2027-01-04T13:40:08.859+00:00');
INSERT INTO replication_runs VALUES(24,'REPLICATION','edge','INTERVAL','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,'2026-01-04T00:34:06.000+00:00',NULL,NULL,NULL,NULL,'2026-01-04T00:34:06.000+00:00','2026-01-04T00:34:06.000+00:00','2026-01-04T00:34:06.000+00:00','2027-01-04T13:40:08.788+00:00');
INSERT INTO replication_runs VALUES(25,'REPLICATION','lab','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,3,3,0,201326592,201326592,0,NULL,'2026-01-04T00:37:24.447+00:00','2026-01-04T00:37:27.745+00:00',NULL,NULL,NULL,NULL,'2026-01-04T00:37:16.000+00:00','2026-01-04T00:37:16.000+00:00','2026-01-04T00:37:27.745+00:00','2027-01-04T13:40:10.533+00:00');
INSERT INTO replication_runs VALUES(26,'REPLICATION','edge','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,3,3,0,67108864,67108864,0,NULL,'2026-01-04T00:37:28.689+00:00','2026-01-04T00:37:30.931+00:00',NULL,NULL,NULL,NULL,'2026-01-04T00:37:27.745+00:00','2026-01-04T00:37:27.745+00:00','2026-01-04T00:37:30.931+00:00','2027-01-04T13:40:11.536+00:00');
INSERT INTO replication_runs VALUES(27,'REPLICATION','lab','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,'2026-01-04T00:38:16.000+00:00',NULL,NULL,NULL,NULL,'2026-01-04T00:38:16.000+00:00','2026-01-04T00:38:16.000+00:00','2026-01-04T00:38:16.000+00:00','2027-01-04T13:40:11.979+00:00');
INSERT INTO replication_runs VALUES(28,'REPLICATION','lab','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,'2026-01-04T00:42:16.000+00:00',NULL,NULL,NULL,NULL,'2026-01-04T00:42:16.000+00:00','2026-01-04T00:42:16.000+00:00','2026-01-04T00:42:16.000+00:00','2027-01-04T13:40:12.364+00:00');
INSERT INTO replication_runs VALUES(29,'REPLICATION','lab','INTERVAL','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,'2026-01-05T00:46:06.000+00:00',NULL,NULL,NULL,NULL,'2026-01-05T00:46:06.000+00:00','2026-01-05T00:46:06.000+00:00','2026-01-05T00:46:06.000+00:00','2027-01-04T13:40:12.999+00:00');
INSERT INTO replication_runs VALUES(30,'REPLICATION','edge','INTERVAL','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,'2026-01-05T00:46:06.000+00:00',NULL,NULL,NULL,NULL,'2026-01-05T00:46:06.000+00:00','2026-01-05T00:46:06.000+00:00','2026-01-05T00:46:06.000+00:00','2027-01-04T13:40:12.943+00:00');
INSERT INTO replication_runs VALUES(31,'REPLICATION','edge','INTERVAL','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,'2026-01-06T00:58:06.000+00:00',NULL,NULL,NULL,NULL,'2026-01-06T00:58:06.000+00:00','2026-01-06T00:58:06.000+00:00','2026-01-06T00:58:06.000+00:00','2027-01-04T13:40:14.825+00:00');
INSERT INTO replication_runs VALUES(32,'REPLICATION','lab','INTERVAL','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,'2026-01-06T00:58:06.000+00:00',NULL,NULL,NULL,NULL,'2026-01-06T00:58:06.000+00:00','2026-01-06T00:58:06.000+00:00','2026-01-06T00:58:06.000+00:00','2027-01-04T13:40:14.864+00:00');
INSERT INTO replication_runs VALUES(33,'REPLICATION','edge','INTERVAL','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,'2026-01-15T01:03:21.000+00:00',NULL,NULL,NULL,NULL,'2026-01-15T01:03:21.000+00:00','2026-01-15T01:03:21.000+00:00','2026-01-15T01:03:21.000+00:00','2027-01-04T13:40:15.523+00:00');
INSERT INTO replication_runs VALUES(34,'REPLICATION','lab','INTERVAL','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,2,2,0,0,0,0,NULL,NULL,'2026-01-15T01:03:21.300+00:00',NULL,NULL,NULL,NULL,'2026-01-15T01:03:21.000+00:00','2026-01-15T01:03:21.000+00:00','2026-01-15T01:03:21.300+00:00','2027-01-04T13:40:15.838+00:00');
INSERT INTO replication_steps VALUES(1,3,'edge','REPLICA','QEMU','DONE',800,'edge1','619c8c33b27dcc21',800,'edge1','edge2',NULL,'LINKED_MIGRATE','tools-replica',90000,NULL,NULL,NULL,NULL,'1gzq19i1floif0uejbw5',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data","edge2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["edge2/data"],"holders":[{"node":"edge1","vmid":800}]}],"content":"efe18f7695e0b2da"},"prepared":true,"made":"d4add374a5eb7d54 incomplete-90000-tools-replica","identity":"7e3cadda93f5fc9a","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"d4add374a5eb7d54","configDigest":"d0ecb0f269aaadb0b6bdb3ee0ab29a9fc6b37dee"},"cloneStorages":["data"]}','{"template":"5eebfdf662168fb6","policy":"f46dc598bb22b503","storages":"60661c85f00ebcf9","rights":"e94666b20afcd7ef","method":"e55b814dcb1c510a","rooms":[{"clusterId":"edge","node":"edge1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge2","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:39:55.552+00:00','2026-01-01T00:01:15.000+00:00','2026-01-01T00:01:17.543+00:00','2027-01-04T13:39:55.767+00:00');
INSERT INTO replication_steps VALUES(2,3,'edge','REPLICA','QEMU','DONE',801,'edge1','55c33bac20c06b21',801,'edge1','edge2',NULL,'LINKED_MIGRATE','db-replica',90001,NULL,NULL,NULL,NULL,'i9zoky87y747eb5k5s7z',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data","edge2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["edge2/data"],"holders":[{"node":"edge1","vmid":801}]}],"content":"efe18f7695e0b2da"},"prepared":true,"made":"dc5d78060929e6b0 incomplete-90001-db-replica","identity":"cf28ea336940bd5b","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"dc5d78060929e6b0","configDigest":"4f32dd497b74cd029714c4dcacf75ec215ce63d6"},"cloneStorages":["data"]}','{"template":"0d0dfba556d7e75e","policy":"f46dc598bb22b503","storages":"60661c85f00ebcf9","rights":"e94666b20afcd7ef","method":"b9120480729ba077","rooms":[{"clusterId":"edge","node":"edge1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge2","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:39:55.552+00:00','2026-01-01T00:01:17.543+00:00','2026-01-01T00:01:20.109+00:00','2027-01-04T13:39:55.862+00:00');
INSERT INTO replication_steps VALUES(3,3,'edge','REPLICA','LXC','DONE',802,'edge1','199ac5836ea77000',802,'edge1','edge2',NULL,'LOCAL_MIGRATE','cache-replica',90002,NULL,NULL,NULL,NULL,'fy8e9fneolxstc34jfk6',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data","edge2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["edge2/data"],"holders":[{"node":"edge1","vmid":802}]}],"content":"13a09da9653922b5"},"prepared":true,"made":"11a4991c31934b0b incomplete-90002-cache-replica","identity":"bcceb0189022d8f9","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"11a4991c31934b0b","configDigest":"aed4b4f800be509244879f492440c073e06095c9"},"cloneStorages":["data"]}','{"template":"d4fc43b745a413cf","policy":"f46dc598bb22b503","storages":"60661c85f00ebcf9","rights":"e94666b20afcd7ef","method":"f7e295131e857a70","rooms":[{"clusterId":"edge","node":"edge1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge2","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:39:55.552+00:00','2026-01-01T00:01:20.109+00:00','2026-01-01T00:01:24.477+00:00','2027-01-04T13:39:55.954+00:00');
INSERT INTO replication_steps VALUES(4,3,'edge','REPLICA','QEMU','DONE',803,'edge1','20c66225b43f1c7b',803,'edge1','edge2',NULL,'LINKED_MIGRATE','mail-replica',90003,NULL,NULL,NULL,NULL,'kfxtlefckyxessh2j985',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data","edge2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["edge2/data"],"holders":[{"node":"edge1","vmid":803}]}],"content":"efe18f7695e0b2da"},"prepared":true,"made":"8197a19753153aa1 incomplete-90003-mail-replica","identity":"34c18cefaaaafa55","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"8197a19753153aa1","configDigest":"43c3dde4143d52198e214fc34f6dcbf254b1c9da"},"cloneStorages":["data"]}','{"template":"acf39508a96bce46","policy":"f46dc598bb22b503","storages":"60661c85f00ebcf9","rights":"e94666b20afcd7ef","method":"888f97bba44718ab","rooms":[{"clusterId":"edge","node":"edge1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge2","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:39:55.552+00:00','2026-01-01T00:01:24.477+00:00','2026-01-01T00:01:27.081+00:00','2027-01-04T13:39:56.069+00:00');
INSERT INTO replication_steps VALUES(5,6,'lab','REPLICA','QEMU','DONE',300,'pve1','595183a0e759f510',300,'pve1','pve2',NULL,'LINKED_MIGRATE','debian-replica',90001,NULL,NULL,NULL,NULL,'8m64wqvphf7xbvvff8ja',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":300}]}],"content":"efe18f7695e0b2da"},"prepared":true,"made":"481f058e3243ce45 incomplete-90001-debian-replica","identity":"968b360e013b6b7d","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"481f058e3243ce45","configDigest":"b6f7c40d48c8bbec048347956f8d07fff8ceaecc"},"cloneStorages":["data"]}','{"template":"b959e2e2a9972165","policy":"f46dc598bb22b503","storages":"9efc88470129f700","rights":"e94666b20afcd7ef","method":"b3bcf0efd6af27cd","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536602476544},{"clusterId":"lab","node":"pve2","storage":"data","bytes":536602476544}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:39:57.465+00:00','2026-01-02T00:13:21.000+00:00','2026-01-02T00:13:23.757+00:00','2027-01-04T13:39:57.667+00:00');
INSERT INTO replication_steps VALUES(6,6,'lab','REPLICA','QEMU','DONE',301,'pve1','e67c67460d7a9606',301,'pve1','pve2',NULL,'LINKED_MIGRATE','ubuntu-replica',90003,NULL,NULL,NULL,NULL,'rl9wrawb29gx5vvowu25',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":301}]}],"content":"efe18f7695e0b2da"},"prepared":true,"made":"fd168b249d74844c incomplete-90003-ubuntu-replica","identity":"ff79e8b6cd2160e7","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"fd168b249d74844c","configDigest":"53da7a86b620c6ccaf0c79dd251800e3835fda53"},"cloneStorages":["data"]}','{"template":"a7cf3a52006f6839","policy":"f46dc598bb22b503","storages":"9efc88470129f700","rights":"e94666b20afcd7ef","method":"98f55d405c470f6c","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536602476544},{"clusterId":"lab","node":"pve2","storage":"data","bytes":536602476544}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:39:57.465+00:00','2026-01-02T00:13:25.327+00:00','2026-01-02T00:13:27.988+00:00','2027-01-04T13:39:58.405+00:00');
INSERT INTO replication_steps VALUES(7,6,'lab','REPLICA','QEMU','DONE',302,'pve1','fe2f059fd6ffbf01',302,'pve1','pve2',NULL,'LINKED_MIGRATE','ubuntu-new-replica',90005,NULL,NULL,NULL,NULL,'o1zif6n8sxpe1w1ea22h',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":302}]}],"content":"efe18f7695e0b2da"},"prepared":true,"made":"8b9ddcb7fb26c457 incomplete-90005-ubuntu-new-replica","identity":"5e2869c9c98fdfd5","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"8b9ddcb7fb26c457","configDigest":"a4a2b1bf3d774881cd73adb8594ae54e02b20f4a"},"cloneStorages":["data"]}','{"template":"b1ec9523d20b02ed","policy":"f46dc598bb22b503","storages":"9efc88470129f700","rights":"e94666b20afcd7ef","method":"ba21d2e4316625d5","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536602476544},{"clusterId":"lab","node":"pve2","storage":"data","bytes":536602476544}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:39:57.465+00:00','2026-01-02T00:13:31.000+00:00','2026-01-02T00:13:33.617+00:00','2027-01-04T13:39:59.062+00:00');
INSERT INTO replication_steps VALUES(8,6,'lab','REPLICA','LXC','DONE',303,'pve1','a1311093387788f6',303,'pve1','pve2',NULL,'LOCAL_MIGRATE','stable-replica',90007,NULL,NULL,NULL,NULL,'l0bibl7loyfx2xqdo6q6',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":303}]}],"content":"13a09da9653922b5"},"prepared":true,"made":"5fd636752dc54214 incomplete-90007-stable-replica","identity":"bcceb0189022d8f9","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"5fd636752dc54214","configDigest":"30972b213802e9f6831470f76314274bbbf891a5"},"cloneStorages":["data"]}','{"template":"25ceff0be155a714","policy":"f46dc598bb22b503","storages":"9efc88470129f700","rights":"e94666b20afcd7ef","method":"091bb420e228889c","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536602476544},{"clusterId":"lab","node":"pve2","storage":"data","bytes":536602476544}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:39:57.465+00:00','2026-01-02T00:13:37.456+00:00','2026-01-02T00:13:41.826+00:00','2027-01-04T13:39:59.970+00:00');
INSERT INTO replication_steps VALUES(9,6,'lab','REPLICA','LXC','DONE',304,'pve1','4520f096a57eace3',304,'pve1','pve2',NULL,'LOCAL_MIGRATE','testing-replica',90010,NULL,NULL,NULL,NULL,'9vhwwv6n6bqiasq2l36p',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":304}]}],"content":"13a09da9653922b5"},"prepared":true,"made":"ec79f1f4192c351a incomplete-90010-testing-replica","identity":"bcceb0189022d8f9","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"ec79f1f4192c351a","configDigest":"7aace671010ca538f4de0980969fdcc937ede85d"},"cloneStorages":["data"]}','{"template":"7b72931471930f9b","policy":"f46dc598bb22b503","storages":"9efc88470129f700","rights":"e94666b20afcd7ef","method":"b95149b511152d15","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536602476544},{"clusterId":"lab","node":"pve2","storage":"data","bytes":536602476544}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:39:57.465+00:00','2026-01-02T00:13:44.545+00:00','2026-01-02T00:13:48.945+00:00','2027-01-04T13:40:00.735+00:00');
INSERT INTO replication_steps VALUES(10,6,'lab','REPLICA','QEMU','DONE',305,'pve1','d930c8522004a3a0',305,'pve1','pve2',NULL,'LINKED_MIGRATE','tools-replica',90011,NULL,NULL,NULL,NULL,'gttn8xsrbohtbumuiejl',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":305}]}],"content":"efe18f7695e0b2da"},"prepared":true,"made":"edd9644e2f420eae incomplete-90011-tools-replica","identity":"a2f1852d1e3bbce3","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"edd9644e2f420eae","configDigest":"c62066c8700ebdc12275751fe1e3dd46b3aaf72e"},"cloneStorages":["data"]}','{"template":"24155379d56c3aa9","policy":"f46dc598bb22b503","storages":"9efc88470129f700","rights":"e94666b20afcd7ef","method":"1cd05ec41a9b7ea7","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536602476544},{"clusterId":"lab","node":"pve2","storage":"data","bytes":536602476544}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:39:57.465+00:00','2026-01-02T00:13:48.945+00:00','2026-01-02T00:13:51.606+00:00','2027-01-04T13:40:00.825+00:00');
INSERT INTO replication_steps VALUES(11,6,'lab','REPLICA','QEMU','DONE',306,'pve1','a90fe82f4fbc2ff3',306,'pve1','pve2',NULL,'LINKED_MIGRATE','shop-replica',90013,NULL,NULL,NULL,NULL,'kwvcog2thrafmv9nvsoo',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":306}]}],"content":"efe18f7695e0b2da"},"prepared":true,"made":"d9a39b0c6dfedbbc incomplete-90013-shop-replica","identity":"0d708f07196d50db","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"d9a39b0c6dfedbbc","configDigest":"1b67eee24ad1bec149255036f7a0006d1c266f7d"},"cloneStorages":["data"]}','{"template":"d84859d13902e527","policy":"f46dc598bb22b503","storages":"9efc88470129f700","rights":"e94666b20afcd7ef","method":"fd99713f7d59ccf9","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536602476544},{"clusterId":"lab","node":"pve2","storage":"data","bytes":536602476544}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:39:57.465+00:00','2026-01-02T00:13:52.901+00:00','2026-01-02T00:13:55.495+00:00','2027-01-04T13:40:01.461+00:00');
INSERT INTO replication_steps VALUES(12,6,'lab','REPLICA','QEMU','DONE',307,'pve1','f8674be23e369b41',307,'pve1','pve2',NULL,'LINKED_MIGRATE','web-replica',90015,NULL,NULL,NULL,NULL,'cvxsbldw97r2raj7bm44',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":307}]}],"content":"efe18f7695e0b2da"},"prepared":true,"made":"6db65f28f84f18ac incomplete-90015-web-replica","identity":"37c45092094d57dd","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"6db65f28f84f18ac","configDigest":"4dbb0bd5990c2776b218bf3d73958050106a64ee"},"cloneStorages":["data"]}','{"template":"06f1d3fc6fd69a74","policy":"f46dc598bb22b503","storages":"9efc88470129f700","rights":"e94666b20afcd7ef","method":"fc6c02460ad941a4","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536602476544},{"clusterId":"lab","node":"pve2","storage":"data","bytes":536602476544}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:39:57.465+00:00','2026-01-02T00:14:00.482+00:00','2026-01-02T00:14:03.116+00:00','2027-01-04T13:40:02.356+00:00');
INSERT INTO replication_steps VALUES(13,6,'lab','REPLICA','QEMU','DONE',308,'pve1','19ffcdd143708bf0',308,'pve1','pve2',NULL,'LINKED_MIGRATE','legacy-replica',90017,NULL,NULL,NULL,NULL,'o13wgcgwrsqlw13d5tm5',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":308}]}],"content":"efe18f7695e0b2da"},"prepared":true,"made":"51b677745f4cdb7b incomplete-90017-legacy-replica","identity":"feabd86721b557be","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"51b677745f4cdb7b","configDigest":"c1de82dfb17a864783dd4a76e5d7a2d1ab764c2f"},"cloneStorages":["data"]}','{"template":"b35112eb38fa4379","policy":"f46dc598bb22b503","storages":"9efc88470129f700","rights":"e94666b20afcd7ef","method":"52b3857ad8116d9c","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536602476544},{"clusterId":"lab","node":"pve2","storage":"data","bytes":536602476544}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:39:57.465+00:00','2026-01-02T00:14:04.415+00:00','2026-01-02T00:14:06.905+00:00','2027-01-04T13:40:03.024+00:00');
INSERT INTO replication_steps VALUES(14,6,'lab','REPLICA','QEMU','DONE',309,'pve1','192b2236b6f026e0',309,'pve1','pve2',NULL,'LINKED_MIGRATE','postgres-replica',90019,NULL,NULL,NULL,NULL,'smm3u4h6o0eklynsqmzz',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":309}]}],"content":"efe18f7695e0b2da"},"prepared":true,"made":"5136d2151821ff6a incomplete-90019-postgres-replica","identity":"d74088a18737d038","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"5136d2151821ff6a","configDigest":"e4c274b3a8c7ddafb10523c30010ae2befbf6b3f"},"cloneStorages":["data"]}','{"template":"90dcc570b6fff21f","policy":"f46dc598bb22b503","storages":"9efc88470129f700","rights":"e94666b20afcd7ef","method":"4e53975b050e22b3","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536602476544},{"clusterId":"lab","node":"pve2","storage":"data","bytes":536602476544}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:39:57.465+00:00','2026-01-02T00:14:11.905+00:00','2026-01-02T00:14:14.563+00:00','2027-01-04T13:40:03.671+00:00');
INSERT INTO replication_steps VALUES(15,6,'lab','REPLICA','LXC','DONE',310,'pve1','e783412572f3c3c6',310,'pve1','pve2',NULL,'LOCAL_MIGRATE','redis-replica',90021,NULL,NULL,NULL,NULL,'9c9kdnxntnz60dlkgtbc',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":310}]}],"content":"13a09da9653922b5"},"prepared":true,"made":"75d6b7a5dedc034c incomplete-90021-redis-replica","identity":"bcceb0189022d8f9","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"75d6b7a5dedc034c","configDigest":"f7679c782a1346e8abce1ecc9169a796a942ac4f"},"cloneStorages":["data"]}','{"template":"9c43a7bf46ff8772","policy":"f46dc598bb22b503","storages":"9efc88470129f700","rights":"e94666b20afcd7ef","method":"dcb697659a79f7b0","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536602476544},{"clusterId":"lab","node":"pve2","storage":"data","bytes":536602476544}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:39:57.465+00:00','2026-01-02T00:14:15.775+00:00','2026-01-02T00:14:20.147+00:00','2027-01-04T13:40:04.602+00:00');
INSERT INTO replication_steps VALUES(16,6,'lab','REPLICA','QEMU','DONE',311,'pve1','81445b6426164913',311,'pve1','pve2',NULL,'LINKED_MIGRATE','postfix-replica',90023,NULL,NULL,NULL,NULL,'lokyibxt92nrvxcxnj15',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":311}]}],"content":"efe18f7695e0b2da"},"prepared":true,"made":"f645c98e59919f06 incomplete-90023-postfix-replica","identity":"754d32eede393749","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"f645c98e59919f06","configDigest":"209f9c2e9cd75ab6d3407a162a8a9395dc959971"},"cloneStorages":["data"]}','{"template":"9714e46f3bd75f80","policy":"f46dc598bb22b503","storages":"9efc88470129f700","rights":"e94666b20afcd7ef","method":"b12f7c4e2b96893f","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536602476544},{"clusterId":"lab","node":"pve2","storage":"data","bytes":536602476544}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:39:57.465+00:00','2026-01-02T00:14:33.030+00:00','2026-01-02T00:14:35.718+00:00','2027-01-04T13:40:05.399+00:00');
INSERT INTO replication_steps VALUES(17,6,'lab','TRANSFER','QEMU','DONE',300,'pve1','595183a0e759f510',300,'pve1','pve1',NULL,'REMOTE_MIGRATE','debian',NULL,'edge','edge1',90004,'UPID:edge1:00000483:008A8B57:69570D9C:qmtunnel:90004:hub@pve!hub:','m16943poh60bi4w1axub',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0","concurrency":2}},"prepared":true,"made":"a0f27d46689fc3bb incomplete-90004-debian","identity":"30bbd65e5968aee2","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[90004],"result":{"generation":"c800512f3eda56b4","configDigest":"819c6e7d3218aef73fbf8d51fa1d4a95d2545fb2"},"cloneStorages":["data"]}','{"template":"187f3f5226970f59","policy":"95cb9b4f84ceff13","rights":"06caba63d583bc86","method":"f6057a3017230ccd","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge2","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:39:57.465+00:00','2026-01-02T00:13:16.000+00:00','2026-01-02T00:13:25.327+00:00','2027-01-04T13:39:57.776+00:00');
INSERT INTO replication_steps VALUES(18,6,'lab','TRANSFER','QEMU','DONE',301,'pve1','e67c67460d7a9606',301,'pve1','pve1',NULL,'REMOTE_MIGRATE','ubuntu',NULL,'edge','edge1',90005,'UPID:edge1:00000488:008A8E5F:69570DA4:qmtunnel:90005:hub@pve!hub:','ib0c6hnbwy57c6xwlb3g',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0","concurrency":2}},"prepared":true,"made":"4a7f605f8a681756 incomplete-90005-ubuntu","identity":"b00a93db3f743eab","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[90005],"result":{"generation":"920ad87eb2ce5d3f","configDigest":"e1cac547f183ba48dab3b31b14de916c3e777154"},"cloneStorages":["data"]}','{"template":"ebee7dc69cc3fb30","policy":"95cb9b4f84ceff13","rights":"06caba63d583bc86","method":"f6057a3017230ccd","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge2","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:39:57.465+00:00','2026-01-02T00:13:23.757+00:00','2026-01-02T00:13:32.917+00:00','2027-01-04T13:39:58.703+00:00');
INSERT INTO replication_steps VALUES(19,6,'lab','TRANSFER','QEMU','DONE',302,'pve1','fe2f059fd6ffbf01',302,'pve1','pve1',NULL,'REMOTE_MIGRATE','ubuntu-new',NULL,'edge','edge1',90006,'UPID:edge1:000004AA:008A9004:69570DA8:qmtunnel:90006:hub@pve!hub:','y6ko85e1dumfdgoue8lb',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0","concurrency":2}},"prepared":true,"made":"ff68ced0eea2cc1c incomplete-90006-ubuntu-new","identity":"7fd612b1c5f2f6ec","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[90006],"result":{"generation":"ad8cfa18e1d50de2","configDigest":"52c210b37d8a60062bb1fa04e3d2d677ccbec582"},"cloneStorages":["data"]}','{"template":"cdbce67abd7e4397","policy":"95cb9b4f84ceff13","rights":"06caba63d583bc86","method":"f6057a3017230ccd","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge2","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:39:57.465+00:00','2026-01-02T00:13:27.988+00:00','2026-01-02T00:13:37.456+00:00','2027-01-04T13:39:59.340+00:00');
INSERT INTO replication_steps VALUES(20,6,'lab','TRANSFER','LXC','DONE',303,'pve1','a1311093387788f6',303,'pve1','pve1',NULL,'REMOTE_MIGRATE','stable',NULL,'edge','edge1',90007,'UPID:edge1:000004D8:008A9237:69570DAD:vzmtunnel:90007:hub@pve!hub:','phmaw89i2ti6ccco3xkm',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0","concurrency":2}},"prepared":true,"made":"9126d123b6d47ce9 incomplete-90007-stable","identity":"bcceb0189022d8f9","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[90007],"result":{"generation":"5fd636752dc54214","configDigest":"d2726468a9a235fb7811dc143b5e463f9e34f451"},"cloneStorages":["data"]}','{"template":"0fee9649febb9b7a","policy":"95cb9b4f84ceff13","rights":"06caba63d583bc86","method":"f6057a3017230ccd","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge2","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:39:57.465+00:00','2026-01-02T00:13:33.617+00:00','2026-01-02T00:13:44.545+00:00','2027-01-04T13:40:00.049+00:00');
INSERT INTO replication_steps VALUES(21,6,'lab','TRANSFER','LXC','DONE',304,'pve1','4520f096a57eace3',304,'pve1','pve1',NULL,'REMOTE_MIGRATE','testing',NULL,'edge','edge1',90008,'UPID:edge1:00000514:008A956B:69570DB6:vzmtunnel:90008:hub@pve!hub:','qnvr0zzcqpp4zh8z6g9a',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0","concurrency":2}},"prepared":true,"made":"139032939425fa4a incomplete-90008-testing","identity":"bcceb0189022d8f9","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[90008],"result":{"generation":"d339316225b39670","configDigest":"1bb84e7380251deb610a63ac0fddd85f074e74c9"},"cloneStorages":["data"]}','{"template":"4ac74d4e664b662f","policy":"95cb9b4f84ceff13","rights":"06caba63d583bc86","method":"f6057a3017230ccd","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge2","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:39:57.465+00:00','2026-01-02T00:13:41.826+00:00','2026-01-02T00:13:52.901+00:00','2027-01-04T13:40:00.898+00:00');
INSERT INTO replication_steps VALUES(22,6,'lab','TRANSFER','QEMU','DONE',306,'pve1','a90fe82f4fbc2ff3',306,'pve1','pve1',NULL,'REMOTE_MIGRATE','shop',NULL,'edge','edge1',90009,'UPID:edge1:00000548:008A9940:69570DC0:qmtunnel:90009:hub@pve!hub:','qfwcweemqjwdfjy3rr91',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0","concurrency":2}},"prepared":true,"made":"95816a02b51ab95a incomplete-90009-shop","identity":"a100484c116e7c89","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[90009],"result":{"generation":"a6fac27ad2685e28","configDigest":"fcc2764ddf91e0370d3dd977da7b614dab8f1823"},"cloneStorages":["data"]}','{"template":"d40ea8fedab16819","policy":"95cb9b4f84ceff13","rights":"06caba63d583bc86","method":"f6057a3017230ccd","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge2","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:39:57.465+00:00','2026-01-02T00:13:51.606+00:00','2026-01-02T00:14:00.482+00:00','2027-01-04T13:40:01.761+00:00');
INSERT INTO replication_steps VALUES(23,6,'lab','TRANSFER','QEMU','DONE',307,'pve1','f8674be23e369b41',307,'pve1','pve1',NULL,'REMOTE_MIGRATE','web',NULL,'edge','edge1',90010,'UPID:edge1:0000056F:008A9AC5:69570DC3:qmtunnel:90010:hub@pve!hub:','c8ehtuvdnxymsz8x610l',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0","concurrency":2}},"prepared":true,"made":"a60d0fab46534d88 incomplete-90010-web","identity":"1da5b2479052e6a5","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[90010],"result":{"generation":"f5799f00fa10bdd2","configDigest":"16cfff1e21ea7f451d2a9ac89dcc8700d37c2895"},"cloneStorages":["data"]}','{"template":"4be31da3d20666ca","policy":"95cb9b4f84ceff13","rights":"06caba63d583bc86","method":"f6057a3017230ccd","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge2","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:39:57.465+00:00','2026-01-02T00:13:55.495+00:00','2026-01-02T00:14:04.415+00:00','2027-01-04T13:40:02.579+00:00');
INSERT INTO replication_steps VALUES(24,6,'lab','TRANSFER','QEMU','DONE',308,'pve1','19ffcdd143708bf0',308,'pve1','pve1',NULL,'REMOTE_MIGRATE','legacy',NULL,'edge','edge1',90011,'UPID:edge1:00000582:008A9DBC:69570DCB:qmtunnel:90011:hub@pve!hub:','52rm276c4rofpqis9tb9',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0","concurrency":2}},"prepared":true,"made":"03d064123a8a6a2d incomplete-90011-legacy","identity":"e81b1eda624ff5a0","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[90011],"result":{"generation":"06e7dcd503b023d9","configDigest":"954b543ed995c46a4cc3d7d06ebe24868b128020"},"cloneStorages":["data"]}','{"template":"983115a6ce71eb47","policy":"95cb9b4f84ceff13","rights":"06caba63d583bc86","method":"f6057a3017230ccd","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge2","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:39:57.465+00:00','2026-01-02T00:14:03.116+00:00','2026-01-02T00:14:12.432+00:00','2027-01-04T13:40:03.304+00:00');
INSERT INTO replication_steps VALUES(25,6,'lab','TRANSFER','QEMU','DONE',309,'pve1','192b2236b6f026e0',309,'pve1','pve1',NULL,'REMOTE_MIGRATE','postgres',NULL,'edge','edge1',90012,'UPID:edge1:00000597:008A9F36:69570DCF:qmtunnel:90012:hub@pve!hub:','tya23276xbyq8uwg0gsj',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0","concurrency":2}},"prepared":true,"made":"3319466563924621 incomplete-90012-postgres","identity":"3e7a44ba7eb33522","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[90012],"result":{"generation":"648202a5120fd313","configDigest":"49cd802f34b8438d7f66c8ab8cb5f31539d3f0e7"},"cloneStorages":["data"]}','{"template":"52d86fe14c87d920","policy":"95cb9b4f84ceff13","rights":"06caba63d583bc86","method":"f6057a3017230ccd","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge2","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:39:57.465+00:00','2026-01-02T00:14:06.905+00:00','2026-01-02T00:14:15.775+00:00','2027-01-04T13:40:03.905+00:00');
INSERT INTO replication_steps VALUES(26,6,'lab','TRANSFER','LXC','DONE',310,'pve1','e783412572f3c3c6',310,'pve1','pve1',NULL,'REMOTE_MIGRATE','redis',NULL,'edge','edge1',90013,'UPID:edge1:000005B9:008AA234:69570DD6:vzmtunnel:90013:hub@pve!hub:','hndbocwfkq4t8nnsknvq',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0","concurrency":2}},"prepared":true,"made":"9680177d2defc5ca incomplete-90013-redis","identity":"bcceb0189022d8f9","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[90013],"result":{"generation":"28ad2a536d8d9c28","configDigest":"92755cce302e18288968e559f7a59dfcafab1702"},"cloneStorages":["data"]}','{"template":"e5dda0228f3038c7","policy":"95cb9b4f84ceff13","rights":"06caba63d583bc86","method":"f6057a3017230ccd","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge2","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:39:57.465+00:00','2026-01-02T00:14:14.563+00:00','2026-01-02T00:14:33.030+00:00','2027-01-04T13:40:04.970+00:00');
INSERT INTO replication_steps VALUES(27,6,'lab','TRANSFER','QEMU','DONE',311,'pve1','81445b6426164913',311,'pve1','pve1',NULL,'REMOTE_MIGRATE','postfix',NULL,'edge','edge1',90014,'UPID:edge1:000005E5:008AA8A2:69570DE7:qmtunnel:90014:hub@pve!hub:','rejubfivmb7bd4ge0v0i',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0","concurrency":2}},"prepared":true,"made":"82e51093d1de6ee7 incomplete-90014-postfix","identity":"d143a80cb20dda2c","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[90014],"result":{"generation":"d3533f6a4ea9c2ef","configDigest":"fcd8e32fa84bff02aaee8da5a650bf8fe029c3be"},"cloneStorages":["data"]}','{"template":"f826fe8d0a294f97","policy":"95cb9b4f84ceff13","rights":"06caba63d583bc86","method":"f6057a3017230ccd","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge2","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:39:57.465+00:00','2026-01-02T00:14:31.000+00:00','2026-01-02T00:14:40.360+00:00','2027-01-04T13:40:05.580+00:00');
INSERT INTO replication_steps VALUES(28,7,'edge','REPLICA','QEMU','DONE',90004,'edge1','c800512f3eda56b4',90004,'edge1','edge2',NULL,'LINKED_MIGRATE','debian-replica',90015,NULL,NULL,NULL,NULL,'m8easxxmau34rdgcsets',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data","edge2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["edge2/data"],"holders":[{"node":"edge1","vmid":90004}]}],"content":"efe18f7695e0b2da"},"prepared":true,"made":"b2728706f8949cf0 incomplete-90015-debian-replica","identity":"1a007b4152fac4b6","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"b2728706f8949cf0","configDigest":"6b3236d1185bfbcd996ba94ce5201e7900fdd552"},"cloneStorages":["data"]}','{"template":"cd3ffa1f2d902288","policy":"f46dc598bb22b503","storages":"60661c85f00ebcf9","rights":"e94666b20afcd7ef","method":"d8117a79f8521767","rooms":[{"clusterId":"edge","node":"edge1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge2","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:39:58.079+00:00','2026-01-02T00:13:25.327+00:00','2026-01-02T00:13:27.881+00:00','2027-01-04T13:39:58.246+00:00');
INSERT INTO replication_steps VALUES(29,8,'edge','REPLICA','QEMU','DONE',90005,'edge1','920ad87eb2ce5d3f',90005,'edge1','edge2',NULL,'LINKED_MIGRATE','ubuntu-replica',90016,NULL,NULL,NULL,NULL,'jtbkzteje12pg6mw0dke',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data","edge2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["edge2/data"],"holders":[{"node":"edge1","vmid":90005}]}],"content":"efe18f7695e0b2da"},"prepared":true,"made":"474952dd008a3b7f incomplete-90016-ubuntu-replica","identity":"17e967f4dff1948e","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"474952dd008a3b7f","configDigest":"ff9fd7f7e7998e0488ac1058cadb92bd4976dbd4"},"cloneStorages":["data"]}','{"template":"b8ec2b2a315acf3e","policy":"f46dc598bb22b503","storages":"60661c85f00ebcf9","rights":"e94666b20afcd7ef","method":"ba83b87f0745b5a6","rooms":[{"clusterId":"edge","node":"edge1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge2","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:39:58.976+00:00','2026-01-02T00:13:32.917+00:00','2026-01-02T00:13:35.453+00:00','2027-01-04T13:39:59.159+00:00');
INSERT INTO replication_steps VALUES(30,9,'edge','REPLICA','QEMU','DONE',90006,'edge1','ad8cfa18e1d50de2',90006,'edge1','edge2',NULL,'LINKED_MIGRATE','ubuntu-new-replica',90017,NULL,NULL,NULL,NULL,'osao8lzkzrxsfd50519e',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data","edge2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["edge2/data"],"holders":[{"node":"edge1","vmid":90006}]}],"content":"efe18f7695e0b2da"},"prepared":true,"made":"3b42fd1681fe9141 incomplete-90017-ubuntu-new-replica","identity":"e712543f29fa64ba","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"3b42fd1681fe9141","configDigest":"f7098a8168a83032ed9a192a7bb99c7a97a7d978"},"cloneStorages":["data"]}','{"template":"7b2db4a42b4ac0c9","policy":"f46dc598bb22b503","storages":"60661c85f00ebcf9","rights":"e94666b20afcd7ef","method":"f391806bb6917521","rooms":[{"clusterId":"edge","node":"edge1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge2","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:39:59.643+00:00','2026-01-02T00:13:37.456+00:00','2026-01-02T00:13:40.119+00:00','2027-01-04T13:39:59.800+00:00');
INSERT INTO replication_steps VALUES(31,10,'edge','REPLICA','LXC','DONE',90007,'edge1','5fd636752dc54214',90007,'edge1','edge2',NULL,'LOCAL_MIGRATE','stable-replica',90018,NULL,NULL,NULL,NULL,'hcqzpkl6aucnvwulbcfw',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data","edge2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["edge2/data"],"holders":[{"node":"edge1","vmid":90007}]}],"content":"13a09da9653922b5"},"prepared":true,"made":"4f2029618f9d906f incomplete-90018-stable-replica","identity":"bcceb0189022d8f9","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"4f2029618f9d906f","configDigest":"304389fb6af927f3643f4c1303e4f24bc3219ac7"},"cloneStorages":["data"]}','{"template":"97cb4ea9d96b4b68","policy":"f46dc598bb22b503","storages":"60661c85f00ebcf9","rights":"e94666b20afcd7ef","method":"06ae0270e32dc598","rooms":[{"clusterId":"edge","node":"edge1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge2","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:40:00.356+00:00','2026-01-02T00:13:44.545+00:00','2026-01-02T00:13:48.915+00:00','2027-01-04T13:40:00.599+00:00');
INSERT INTO replication_steps VALUES(32,11,'edge','REPLICA','LXC','DONE',90008,'edge1','d339316225b39670',90008,'edge1','edge2',NULL,'LOCAL_MIGRATE','testing-replica',90019,NULL,NULL,NULL,NULL,'kh3vzydy57wrmtawbd4y',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data","edge2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["edge2/data"],"holders":[{"node":"edge1","vmid":90008}]}],"content":"13a09da9653922b5"},"prepared":true,"made":"3ffd342b14ebbf72 incomplete-90019-testing-replica","identity":"bcceb0189022d8f9","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"3ffd342b14ebbf72","configDigest":"2a2b11976cfed34f458c5a4cf10acda4ebd044e6"},"cloneStorages":["data"]}','{"template":"0a447be7294c400f","policy":"f46dc598bb22b503","storages":"60661c85f00ebcf9","rights":"e94666b20afcd7ef","method":"224d57d9d63cbc32","rooms":[{"clusterId":"edge","node":"edge1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge2","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:40:01.340+00:00','2026-01-02T00:13:52.901+00:00','2026-01-02T00:13:57.342+00:00','2027-01-04T13:40:01.537+00:00');
INSERT INTO replication_steps VALUES(33,12,'edge','REPLICA','QEMU','DONE',90009,'edge1','a6fac27ad2685e28',90009,'edge1','edge2',NULL,'LINKED_MIGRATE','shop-replica',90020,NULL,NULL,NULL,NULL,'4ps1b0hqnfm3woogo4j8',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data","edge2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["edge2/data"],"holders":[{"node":"edge1","vmid":90009}]}],"content":"efe18f7695e0b2da"},"prepared":true,"made":"40e30bd808099c86 incomplete-90020-shop-replica","identity":"9447eb6441ffebc8","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"40e30bd808099c86","configDigest":"e0abf9c6688325e3b49833f6edca98765b491b28"},"cloneStorages":["data"]}','{"template":"3ef41884e454acfa","policy":"f46dc598bb22b503","storages":"60661c85f00ebcf9","rights":"e94666b20afcd7ef","method":"19ee25653a8f2451","rooms":[{"clusterId":"edge","node":"edge1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge2","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:40:02.094+00:00','2026-01-02T00:14:00.482+00:00','2026-01-02T00:14:03.121+00:00','2027-01-04T13:40:02.401+00:00');
INSERT INTO replication_steps VALUES(34,13,'edge','REPLICA','QEMU','DONE',90010,'edge1','f5799f00fa10bdd2',90010,'edge1','edge2',NULL,'LINKED_MIGRATE','web-replica',90021,NULL,NULL,NULL,NULL,'fj558zbfih9cvprrmcbx',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data","edge2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["edge2/data"],"holders":[{"node":"edge1","vmid":90010}]}],"content":"efe18f7695e0b2da"},"prepared":true,"made":"c71dac54b525f98f incomplete-90021-web-replica","identity":"fda0b46ad29fe67e","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"c71dac54b525f98f","configDigest":"4540656a9654675f41622bd610730bd19bb1b514"},"cloneStorages":["data"]}','{"template":"451f8571ae3a33af","policy":"f46dc598bb22b503","storages":"60661c85f00ebcf9","rights":"e94666b20afcd7ef","method":"e3c91cb1c6e59d8d","rooms":[{"clusterId":"edge","node":"edge1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge2","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:40:02.880+00:00','2026-01-02T00:14:04.415+00:00','2026-01-02T00:14:07.062+00:00','2027-01-04T13:40:03.053+00:00');
INSERT INTO replication_steps VALUES(35,14,'edge','REPLICA','QEMU','DONE',90011,'edge1','06e7dcd503b023d9',90011,'edge1','edge2',NULL,'LINKED_MIGRATE','legacy-replica',90022,NULL,NULL,NULL,NULL,'pji636mrs3mz8y9qqd25',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data","edge2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["edge2/data"],"holders":[{"node":"edge1","vmid":90011}]}],"content":"efe18f7695e0b2da"},"prepared":true,"made":"b8bdafc4e553ade9 incomplete-90022-legacy-replica","identity":"fbf1ee875b00275a","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"b8bdafc4e553ade9","configDigest":"e63860d8f3bcbbc727ac8741bc89c2cec3f5755b"},"cloneStorages":["data"]}','{"template":"044f1fc456c2036b","policy":"f46dc598bb22b503","storages":"60661c85f00ebcf9","rights":"e94666b20afcd7ef","method":"b080a354bb4dc4c3","rooms":[{"clusterId":"edge","node":"edge1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge2","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:40:03.570+00:00','2026-01-02T00:14:12.432+00:00','2026-01-02T00:14:14.989+00:00','2027-01-04T13:40:03.726+00:00');
INSERT INTO replication_steps VALUES(36,15,'edge','REPLICA','QEMU','DONE',90012,'edge1','648202a5120fd313',90012,'edge1','edge2',NULL,'LINKED_MIGRATE','postgres-replica',90023,NULL,NULL,NULL,NULL,'qyfimtx9bum2wjjmn00g',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data","edge2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["edge2/data"],"holders":[{"node":"edge1","vmid":90012}]}],"content":"efe18f7695e0b2da"},"prepared":true,"made":"fdf6912a45f92d6a incomplete-90023-postgres-replica","identity":"036dd22c09e33fdd","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"fdf6912a45f92d6a","configDigest":"b163e477dd47577c90871a974be04f81554adfbf"},"cloneStorages":["data"]}','{"template":"68a305efec15ec15","policy":"f46dc598bb22b503","storages":"60661c85f00ebcf9","rights":"e94666b20afcd7ef","method":"1e1bf61e29c1adc2","rooms":[{"clusterId":"edge","node":"edge1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge2","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:40:04.202+00:00','2026-01-02T00:14:15.775+00:00','2026-01-02T00:14:18.369+00:00','2027-01-04T13:40:04.451+00:00');
INSERT INTO replication_steps VALUES(37,17,'edge','REPLICA','LXC','DONE',90013,'edge1','28ad2a536d8d9c28',90013,'edge1','edge2',NULL,'LOCAL_MIGRATE','redis-replica',90024,NULL,NULL,NULL,NULL,'huqd9x3x27ifg0m2pdep',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data","edge2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["edge2/data"],"holders":[{"node":"edge1","vmid":90013}]}],"content":"13a09da9653922b5"},"prepared":true,"made":"0fbbb9fb0ed87233 incomplete-90024-redis-replica","identity":"bcceb0189022d8f9","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"0fbbb9fb0ed87233","configDigest":"15b07c4fe423c8c352304009eef689c96c4da40f"},"cloneStorages":["data"]}','{"template":"c682be590b1b22fb","policy":"f46dc598bb22b503","storages":"60661c85f00ebcf9","rights":"e94666b20afcd7ef","method":"f94edb19d85532b3","rooms":[{"clusterId":"edge","node":"edge1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge2","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:40:05.259+00:00','2026-01-02T00:14:33.030+00:00','2026-01-02T00:14:37.403+00:00','2027-01-04T13:40:05.414+00:00');
INSERT INTO replication_steps VALUES(38,18,'edge','REPLICA','QEMU','DONE',90014,'edge1','d3533f6a4ea9c2ef',90014,'edge1','edge2',NULL,'LINKED_MIGRATE','postfix-replica',90025,NULL,NULL,NULL,NULL,'abllpcgv5ui6mnnpfnvl',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data","edge2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["edge2/data"],"holders":[{"node":"edge1","vmid":90014}]}],"content":"efe18f7695e0b2da"},"prepared":true,"made":"0ac5eeed25fca098 incomplete-90025-postfix-replica","identity":"df52cd53d0ba8375","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"0ac5eeed25fca098","configDigest":"c6439d727d68c97f9dbcc47b83d7ad1a8b0292e7"},"cloneStorages":["data"]}','{"template":"9d5ab7f21d8d432e","policy":"f46dc598bb22b503","storages":"60661c85f00ebcf9","rights":"e94666b20afcd7ef","method":"e76b28ad452d55e5","rooms":[{"clusterId":"edge","node":"edge1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge2","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:40:05.976+00:00','2026-01-02T00:14:40.360+00:00','2026-01-02T00:14:43.070+00:00','2027-01-04T13:40:06.054+00:00');
INSERT INTO replication_steps VALUES(39,22,'edge','REPLICA','QEMU','DONE',804,'edge1','618fd199e3b1dad2',804,'edge1','edge2',NULL,'LINKED_MIGRATE','shop-replica',90026,NULL,NULL,NULL,NULL,'ahzpyz5tqrnjp21ftxdu',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data","edge2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["edge2/data"],"holders":[{"node":"edge1","vmid":804}]}],"content":"efe18f7695e0b2da"},"prepared":true,"made":"d8108e7714b3e858 incomplete-90026-shop-replica","identity":"0ce9f889c479b364","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"d8108e7714b3e858","configDigest":"f480079ebd844c6506e192afea434a4733b24c4d"},"cloneStorages":["data"]}','{"template":"76e210f7c724c1f3","policy":"f46dc598bb22b503","storages":"60661c85f00ebcf9","rights":"e94666b20afcd7ef","method":"cdab94bbd101bf04","rooms":[{"clusterId":"edge","node":"edge1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge2","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:40:07.623+00:00','2026-01-03T00:25:16.000+00:00','2026-01-03T00:25:18.584+00:00','2027-01-04T13:40:07.719+00:00');
INSERT INTO replication_steps VALUES(40,22,'edge','REPLICA','QEMU','DONE',805,'edge1','f2178a0f1aad7912',805,'edge1','edge2',NULL,'LINKED_MIGRATE','web-replica',90027,NULL,NULL,NULL,NULL,'aemjvxhp5jt5xbu3lecu',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data","edge2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["edge2/data"],"holders":[{"node":"edge1","vmid":805}]}],"content":"efe18f7695e0b2da"},"prepared":true,"made":"3b6fec31cb0165d7 incomplete-90027-web-replica","identity":"1177ca1fd5de2605","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"3b6fec31cb0165d7","configDigest":"d76eee00d5729450471193aa73286550d1952f52"},"cloneStorages":["data"]}','{"template":"90e2ee513d24a974","policy":"f46dc598bb22b503","storages":"60661c85f00ebcf9","rights":"e94666b20afcd7ef","method":"4ee3fa298577d5e5","rooms":[{"clusterId":"edge","node":"edge1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge2","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:40:07.623+00:00','2026-01-03T00:25:18.584+00:00','2026-01-03T00:25:21.124+00:00','2027-01-04T13:40:07.784+00:00');
INSERT INTO replication_steps VALUES(41,25,'lab','REPLICA','QEMU','DONE',305,'pve1','9e560c1277812b6c',305,'pve1','pve2',NULL,'LINKED_MIGRATE','tools-replica',90024,NULL,NULL,NULL,NULL,'q32xuq8tjboufz04reif',NULL,NULL,90011,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":305}]}],"content":"efe18f7695e0b2da"},"prepared":true,"made":"c643e446b17c0cc7 incomplete-90024-tools-replica","identity":"c2935382be3e5617","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"c643e446b17c0cc7","configDigest":"28884e4ccbd0fcfcbf62d40d83f17704e51c207a"},"cloneStorages":["data"]}','{"template":"ae251d3a11c31832","policy":"f46dc598bb22b503","storages":"9efc88470129f700","rights":"e94666b20afcd7ef","method":"1cd05ec41a9b7ea7","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536602476544},{"clusterId":"lab","node":"pve2","storage":"data","bytes":536602476544}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:40:09.772+00:00','2026-01-04T00:37:16.000+00:00','2026-01-04T00:37:18.521+00:00','2027-01-04T13:40:09.880+00:00');
INSERT INTO replication_steps VALUES(42,25,'lab','REPLICA','QEMU','DONE',307,'pve1','6e250a578b9011aa',307,'pve1','pve2',NULL,'LINKED_MIGRATE','web-replica',90026,NULL,NULL,NULL,NULL,'co5c55ayn5q4wfnvabli',NULL,NULL,90015,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":307}]}],"content":"efe18f7695e0b2da"},"prepared":true,"made":"b25b7aae7592fc54 incomplete-90026-web-replica","identity":"18d849f2047bc845","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"b25b7aae7592fc54","configDigest":"8b84ca644a7ce16e12517249aded104684e0a294"},"cloneStorages":["data"]}','{"template":"15df2f18a20fcaff","policy":"f46dc598bb22b503","storages":"9efc88470129f700","rights":"e94666b20afcd7ef","method":"fc6c02460ad941a4","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536602476544},{"clusterId":"lab","node":"pve2","storage":"data","bytes":536602476544}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:40:09.772+00:00','2026-01-04T00:37:23.521+00:00','2026-01-04T00:37:26.207+00:00','2027-01-04T13:40:10.006+00:00');
INSERT INTO replication_steps VALUES(43,25,'lab','TRANSFER','QEMU','DONE',307,'pve1','6e250a578b9011aa',307,'pve1','pve1',NULL,'REMOTE_MIGRATE','web',NULL,'edge','edge1',90028,'UPID:edge1:00000689:01946AD3:6959B63E:qmtunnel:90028:hub@pve!hub:','1el0idha13f0hyfca5b6',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data"],"after":[],"crossing":{"storage":"data:data","bridge":"vmbr0","concurrency":2}},"prepared":true,"made":"a9da8905f2490e6a incomplete-90028-web","identity":"81f4b35e8d96fcac","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge1","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[90028],"result":{"generation":"b901d403012a6c0a","configDigest":"65f905f62763e6b7bad36e7b646057f2e7eff30d"},"cloneStorages":["data"]}','{"template":"9ea7359deb274676","policy":"95cb9b4f84ceff13","rights":"06caba63d583bc86","method":"f6057a3017230ccd","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge2","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:40:09.772+00:00','2026-01-04T00:37:18.521+00:00','2026-01-04T00:37:27.745+00:00','2027-01-04T13:40:10.031+00:00');
INSERT INTO replication_steps VALUES(44,26,'edge','REPLICA','QEMU','DONE',90028,'edge1','b901d403012a6c0a',90028,'edge1','edge2',NULL,'LINKED_MIGRATE','web-replica',90029,NULL,NULL,NULL,NULL,'2fp5n88mc4vm0vbff3o5',NULL,NULL,90021,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["edge1/data","edge2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["edge2/data"],"holders":[{"node":"edge1","vmid":90028}]}],"content":"efe18f7695e0b2da"},"prepared":true,"made":"5aeda98624c3535a incomplete-90029-web-replica","identity":"c671ad0f99140509","write":{"phase":"MIGRATING","clusterId":"edge","node":"edge2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"5aeda98624c3535a","configDigest":"8c81a5f09f985f65b74160cb16f44a8933acaf7f"},"cloneStorages":["data"]}','{"template":"726af068bf359059","policy":"f46dc598bb22b503","storages":"60661c85f00ebcf9","rights":"e94666b20afcd7ef","method":"192a51ca15172595","rooms":[{"clusterId":"edge","node":"edge1","storage":"data","bytes":536602476544},{"clusterId":"edge","node":"edge2","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:40:10.727+00:00','2026-01-04T00:37:27.745+00:00','2026-01-04T00:37:30.356+00:00','2027-01-04T13:40:10.807+00:00');
INSERT INTO replication_steps VALUES(45,26,'edge','REMOVE','QEMU','DONE',90010,NULL,NULL,NULL,NULL,'edge2',NULL,'REMOVE','namesake-90010-web',90021,NULL,NULL,NULL,NULL,'qk9ceakox34mea51npqc',NULL,NULL,NULL,'{"recipe":{"stop":false,"made":"fj558zbfih9cvprrmcbx","halfMade":false,"cause":"REPLACED","after":[]}}',NULL,NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:40:11.152+00:00','2026-01-04T00:37:30.356+00:00','2026-01-04T00:37:30.638+00:00','2027-01-04T13:40:11.218+00:00');
INSERT INTO replication_steps VALUES(46,26,'edge','REMOVE','QEMU','DONE',307,NULL,NULL,NULL,NULL,'edge1',NULL,'REMOVE','outdated-90010-web',90010,NULL,NULL,NULL,NULL,'54uapqd2e35j7yntq7vx',NULL,NULL,NULL,'{"recipe":{"stop":false,"made":"c8ehtuvdnxymsz8x610l","halfMade":false,"cause":"REPLACED","after":[]}}',NULL,NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:40:11.443+00:00','2026-01-04T00:37:30.638+00:00','2026-01-04T00:37:30.931+00:00','2027-01-04T13:40:11.522+00:00');
INSERT INTO replication_steps VALUES(47,34,'lab','REMOVE','QEMU','DONE',305,NULL,NULL,NULL,NULL,'pve2',NULL,'REMOVE','previous-90011-tools',90011,NULL,NULL,NULL,NULL,'kw3b7n4ikws96pcs2vyu',NULL,NULL,NULL,'{"recipe":{"stop":false,"made":"gttn8xsrbohtbumuiejl","halfMade":false,"cause":"EXPIRED","after":[]}}',NULL,NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:40:15.596+00:00','2026-01-15T01:03:21.000+00:00','2026-01-15T01:03:21.300+00:00','2027-01-04T13:40:15.724+00:00');
INSERT INTO replication_steps VALUES(48,34,'lab','REMOVE','QEMU','DONE',307,NULL,NULL,NULL,NULL,'pve2',NULL,'REMOVE','previous-90015-web',90015,NULL,NULL,NULL,NULL,'rgo9z2tusyzi18vqzmcp',NULL,NULL,NULL,'{"recipe":{"stop":false,"made":"cvxsbldw97r2raj7bm44","halfMade":false,"cause":"EXPIRED","after":[]}}',NULL,NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04T13:40:15.596+00:00','2026-01-15T01:03:21.000+00:00','2026-01-15T01:03:21.283+00:00','2027-01-04T13:40:15.717+00:00');
INSERT INTO leases VALUES('replication/lab','vm/1987/s98kwzp9qrfoifrco1kg/f62fb78b40a1',14,'1970-01-01T00:00:00.000+00:00');
INSERT INTO leases VALUES('replication/edge','vm/1987/s98kwzp9qrfoifrco1kg/f62fb78b40a1',21,'1970-01-01T00:00:00.000+00:00');
INSERT INTO leases VALUES('tags/edge','vm/1987/s98kwzp9qrfoifrco1kg/f62fb78b40a1',6,'1970-01-01T00:00:00.000+00:00');
INSERT INTO leases VALUES('tags/lab','vm/1987/s98kwzp9qrfoifrco1kg/f62fb78b40a1',5,'1970-01-01T00:00:00.000+00:00');
INSERT INTO servers VALUES('vm/1987/s98kwzp9qrfoifrco1kg/f62fb78b40a1','["lab","edge"]','[]','2026-01-01T00:00:00.000+00:00','2026-01-15T01:03:41.000+00:00',0);
INSERT INTO templates VALUES(1,'tools',800,'127.0.2.1','edge1',0,NULL,NULL,'2026-01-15T01:08:21.000+00:00',0,NULL,'edge','QEMU','PRESENT','2026-01-01T00:00:15.000+00:00','2027-01-04T13:39:55.201+00:00','2026-01-01T00:00:15.000+00:00',NULL,NULL,NULL,'c061c4f52bad4b79551ebc1a0fca8d635ccf5b70',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'619c8c33b27dcc21','b4280b84ede6e8d0','4f5004df44f2cc80','619c8c33b27dcc21','UNKNOWN','2026-01-01T00:00:01.000+00:00','2026-01-01T00:00:01.000+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"619c8c33b27dcc21","disks":[{"drive":"scsi0","volume":"data:base-800-disk-0","size":67108864}],"readAt":1767225615000,"moves":[]}',0);
INSERT INTO templates VALUES(2,'db',801,'127.0.2.1','edge1',0,NULL,NULL,'2026-01-04T00:34:06.000+00:00',0,NULL,'edge','QEMU','MISSING','2026-01-01T00:00:15.000+00:00','2027-01-04T13:40:09.036+00:00','2026-01-01T00:00:15.000+00:00','2026-01-04T00:36:16.000+00:00',NULL,NULL,'6716b744c7f9e0a1537b8a5b1e17c465d62aaf3e',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'55c33bac20c06b21','cd12a958b8ba7fe8','bf0d2347c449e7bf','55c33bac20c06b21','UNKNOWN','2026-01-01T00:00:01.000+00:00','2026-01-01T00:00:01.000+00:00','2026-01-04T00:36:16.000+00:00',NULL,NULL,NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"55c33bac20c06b21","disks":[{"drive":"scsi0","volume":"data:base-801-disk-0","size":67108864}],"readAt":1767225615000,"moves":[]}',0);
INSERT INTO templates VALUES(3,'cache',802,'127.0.2.1','edge1',0,NULL,NULL,'2026-01-04T00:34:06.000+00:00',0,NULL,'edge','LXC','MISSING','2026-01-01T00:00:15.000+00:00','2027-01-04T13:40:09.037+00:00','2026-01-01T00:00:15.000+00:00','2026-01-04T00:36:16.000+00:00',NULL,NULL,'2b93c091dbbfda7813e7706503d9fbc97a2d07da',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'199ac5836ea77000',NULL,'bcceb0189022d8f9','199ac5836ea77000','UNKNOWN',NULL,'2026-01-01T00:00:01.000+00:00','2026-01-04T00:36:16.000+00:00',NULL,NULL,NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"199ac5836ea77000","disks":[{"drive":"rootfs","volume":"data:base-802-disk-0","size":67108864}],"readAt":1767225615000,"moves":[]}',0);
INSERT INTO templates VALUES(4,'mail',803,'127.0.2.1','edge1',0,NULL,NULL,'2026-01-04T00:34:06.000+00:00',0,NULL,'edge','QEMU','MISSING','2026-01-01T00:00:15.000+00:00','2027-01-04T13:40:09.037+00:00','2026-01-01T00:00:15.000+00:00','2026-01-04T00:36:16.000+00:00',NULL,NULL,'d7afc7490fdee5de013a4bf4012096d00c05a267',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'20c66225b43f1c7b','85cb58789bcf0ea9','52475cc469a2701a','20c66225b43f1c7b','UNKNOWN','2026-01-01T00:00:01.000+00:00','2026-01-01T00:00:01.000+00:00','2026-01-04T00:36:16.000+00:00',NULL,NULL,NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"20c66225b43f1c7b","disks":[{"drive":"scsi0","volume":"data:base-803-disk-0","size":67108864}],"readAt":1767225615000,"moves":[]}',0);
INSERT INTO templates VALUES(5,'tools-replica',90000,'127.0.2.1','edge2',1,800,'edge1','2026-01-15T01:08:21.000+00:00',0,NULL,'edge','QEMU','PRESENT','2027-01-04T13:39:55.776+00:00','2027-01-04T13:39:56.121+00:00','2026-01-01T00:01:17.543+00:00',NULL,NULL,NULL,'d0ecb0f269aaadb0b6bdb3ee0ab29a9fc6b37dee',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'d4add374a5eb7d54','330d3dcf5db30efd','7e3cadda93f5fc9a','619c8c33b27dcc21',NULL,'2026-01-01T00:00:01.000+00:00','2026-01-01T00:01:15.000+00:00',NULL,NULL,'619c8c33b27dcc21',NULL,NULL,'2026-01-01T00:01:15.000+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'efe18f7695e0b2da',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"d4add374a5eb7d54","disks":[{"drive":"scsi0","volume":"data:base-90000-disk-0","size":67108864}],"readAt":1767225687081,"moves":[]}',0);
INSERT INTO templates VALUES(6,'db-replica',90001,'127.0.2.1','edge2',1,90012,'edge1','2026-01-15T01:08:21.000+00:00',0,NULL,'edge','QEMU','OUTDATED','2027-01-04T13:39:55.864+00:00','2027-01-04T13:40:16.900+00:00','2026-01-01T00:01:20.109+00:00',NULL,'outdated-90001-db-replica',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'dc5d78060929e6b0','12507ea08ab09f35','cf28ea336940bd5b','55c33bac20c06b21',NULL,'2026-01-01T00:00:01.000+00:00','2026-01-01T00:01:18.000+00:00',NULL,NULL,'55c33bac20c06b21','{"vmid":801,"name":"db","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1767225615000,"builtAt":1767225601000,"history":"UNKNOWN","generation":"55c33bac20c06b21"}',NULL,'2026-01-01T00:01:17.543+00:00','2026-01-04T00:36:16.000+00:00',0,0,'VERIFIED',NULL,NULL,'efe18f7695e0b2da',NULL,NULL,'{"settings":{"boot":"c71a50b860030e2b","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"description":"template-hub-settings: efe18f7695e0b2da"}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"dc5d78060929e6b0","disks":[{"drive":"scsi0","volume":"data:base-90001-disk-0","size":67108864}],"readAt":1767225687081,"moves":[]}',0);
INSERT INTO templates VALUES(7,'cache-replica',90002,'127.0.2.1','edge2',1,90013,'edge1','2026-01-15T01:08:21.000+00:00',0,NULL,'edge','LXC','OUTDATED','2027-01-04T13:39:55.960+00:00','2027-01-04T13:40:13.930+00:00','2026-01-01T00:01:24.477+00:00',NULL,'outdated-90002-cache-replica',NULL,'45358d553bbd883831d5b9df9e941c3c78c4e89f',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'11a4991c31934b0b',NULL,'bcceb0189022d8f9','199ac5836ea77000',NULL,NULL,'2026-01-01T00:01:21.000+00:00',NULL,NULL,'199ac5836ea77000','{"vmid":802,"name":"cache","tags":[],"kind":"lxc","dataDisks":1,"storages":["data"],"discoveredAt":1767225615000,"history":"UNKNOWN","generation":"199ac5836ea77000"}',NULL,'2026-01-01T00:01:20.109+00:00','2026-01-04T00:36:16.000+00:00',1,0,'VERIFIED',NULL,NULL,'13a09da9653922b5',NULL,NULL,'{"settings":{"rootfs":"e3b0c44298fc1c14","unprivileged":"6b86b273ff34fce1"},"disks":["rootfs"],"description":"template-hub-settings: 13a09da9653922b5"}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"11a4991c31934b0b","disks":[{"drive":"rootfs","volume":"data:base-90002-disk-0","size":67108864}],"readAt":1767574276000,"moves":[]}',0);
INSERT INTO templates VALUES(8,'mail-replica',90003,'127.0.2.1','edge2',1,803,'edge1','2026-01-15T01:08:21.000+00:00',0,NULL,'edge','QEMU','ORPHANED','2027-01-04T13:39:56.071+00:00','2027-01-04T13:40:09.033+00:00','2026-01-01T00:01:27.081+00:00',NULL,NULL,NULL,'43c3dde4143d52198e214fc34f6dcbf254b1c9da',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'8197a19753153aa1','7e9d29408562333f','34c18cefaaaafa55','20c66225b43f1c7b',NULL,'2026-01-01T00:00:01.000+00:00','2026-01-01T00:01:25.000+00:00',NULL,NULL,'20c66225b43f1c7b','{"vmid":803,"name":"mail","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1767225615000,"builtAt":1767225601000,"history":"UNKNOWN","generation":"20c66225b43f1c7b"}',NULL,'2026-01-01T00:01:24.477+00:00','2026-01-04T00:36:16.000+00:00',0,0,'VERIFIED',NULL,NULL,'efe18f7695e0b2da',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"8197a19753153aa1","disks":[{"drive":"scsi0","volume":"data:base-90003-disk-0","size":67108864}],"readAt":1767225687081,"moves":[]}',0);
INSERT INTO templates VALUES(9,'debian',300,'127.0.1.1','pve1',0,NULL,NULL,'2026-01-15T01:05:51.000+00:00',0,NULL,'lab','QEMU','PRESENT','2026-01-02T00:12:16.000+00:00','2027-01-04T13:39:57.054+00:00','2026-01-02T00:12:16.000+00:00',NULL,NULL,NULL,'98596adcb895cfe9cb99cca91d6163a38fdca52d',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'595183a0e759f510','843bb26fdd782c8e','7ad78ac18267a1e7','595183a0e759f510','UNKNOWN','2026-01-02T00:12:01.000+00:00','2026-01-02T00:12:01.000+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,'{"settings":{"boot":"c71a50b860030e2b","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"cards":[]}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"595183a0e759f510","disks":[{"drive":"scsi0","volume":"data:base-300-disk-0","size":67108864}],"readAt":1767312736000,"moves":[]}',0);
INSERT INTO templates VALUES(10,'ubuntu-old',301,'127.0.1.1','pve1',0,NULL,NULL,'2026-01-15T01:05:51.000+00:00',0,NULL,'lab','QEMU','PRESENT','2026-01-02T00:12:16.000+00:00','2027-01-04T13:40:09.099+00:00','2026-01-02T00:12:16.000+00:00',NULL,NULL,NULL,'1878152bfade5b95a9380e0f86393815bb24c299',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'e67c67460d7a9606','f1fbc4e951bad6a2','291844eb068c473a','e67c67460d7a9606','UNKNOWN','2026-01-02T00:12:01.000+00:00','2026-01-02T00:12:01.000+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,'{"settings":{"boot":"c71a50b860030e2b","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"cards":[]}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"e67c67460d7a9606","disks":[{"drive":"scsi0","volume":"data:base-301-disk-0","size":67108864}],"readAt":1767486976000,"moves":[]}',0);
INSERT INTO templates VALUES(11,'ubuntu',302,'127.0.1.1','pve1',0,NULL,NULL,'2026-01-15T01:05:51.000+00:00',0,NULL,'lab','QEMU','PRESENT','2026-01-02T00:12:16.000+00:00','2027-01-04T13:40:09.099+00:00','2026-01-02T00:12:16.000+00:00',NULL,NULL,NULL,'2a84450d091a4bc44573f8bd15a5db2ba91d1fc5',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'fe2f059fd6ffbf01','8a69af7abdb3415f','4b2812f88c3acd26','fe2f059fd6ffbf01','UNKNOWN','2026-01-02T00:12:01.000+00:00','2026-01-02T00:12:01.000+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,'{"settings":{"boot":"c71a50b860030e2b","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"cards":[]}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"fe2f059fd6ffbf01","disks":[{"drive":"scsi0","volume":"data:base-302-disk-0","size":67108864}],"readAt":1767486976000,"moves":[]}',0);
INSERT INTO templates VALUES(12,'testing',303,'127.0.1.1','pve1',0,NULL,NULL,'2026-01-15T01:05:51.000+00:00',0,NULL,'lab','LXC','PRESENT','2026-01-02T00:12:16.000+00:00','2027-01-04T13:40:09.100+00:00','2026-01-02T00:12:16.000+00:00',NULL,NULL,NULL,'f8aac3116c6aedb025110e00a5b0f63dd64511f1',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'a1311093387788f6',NULL,'bcceb0189022d8f9','a1311093387788f6','UNKNOWN',NULL,'2026-01-02T00:12:01.000+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,'{"settings":{"rootfs":"e3b0c44298fc1c14","unprivileged":"6b86b273ff34fce1"},"disks":["rootfs"],"cards":[]}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"a1311093387788f6","disks":[{"drive":"rootfs","volume":"data:base-303-disk-0","size":67108864}],"readAt":1767486976000,"moves":[]}',0);
INSERT INTO templates VALUES(13,'stable',304,'127.0.1.1','pve1',0,NULL,NULL,'2026-01-15T01:05:51.000+00:00',0,NULL,'lab','LXC','PRESENT','2026-01-02T00:12:16.000+00:00','2027-01-04T13:40:09.106+00:00','2026-01-02T00:12:16.000+00:00',NULL,NULL,NULL,'4c97ed5bf63b67544b8eabd9354370690baf8b39',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'4520f096a57eace3',NULL,'bcceb0189022d8f9','4520f096a57eace3','UNKNOWN',NULL,'2026-01-02T00:12:01.000+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,'{"settings":{"rootfs":"e3b0c44298fc1c14","unprivileged":"6b86b273ff34fce1"},"disks":["rootfs"],"cards":[]}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"4520f096a57eace3","disks":[{"drive":"rootfs","volume":"data:base-304-disk-0","size":67108864}],"readAt":1767486976000,"moves":[]}',0);
INSERT INTO templates VALUES(14,'tools',305,'127.0.1.1','pve1',0,NULL,NULL,'2026-01-15T01:05:51.000+00:00',0,NULL,'lab','QEMU','PRESENT','2026-01-02T00:12:16.000+00:00','2027-01-04T13:40:10.474+00:00','2026-01-04T00:36:16.000+00:00',NULL,NULL,NULL,'df60d4e7cfbb0621d5bf1cbb058bf34d7680e2d5',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'9e560c1277812b6c','a94be07594483f60','801e54ae711f4410','9e560c1277812b6c','CONVERTED','2026-01-04T00:36:01.000+00:00','2026-01-04T00:36:01.000+00:00','2026-01-04T00:36:16.000+00:00',NULL,NULL,NULL,'{"vmid":305,"name":"tools","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1767312736000,"builtAt":1767312721000,"history":"UNKNOWN","generation":"d930c8522004a3a0"}',NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,'{"settings":{"boot":"c71a50b860030e2b","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"cards":[]}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"9e560c1277812b6c","disks":[{"drive":"scsi0","volume":"data:base-305-disk-0","size":67108864}],"readAt":1767486976000,"moves":[]}',0);
INSERT INTO templates VALUES(15,'shop',306,'127.0.1.1','pve1',0,NULL,NULL,'2026-01-15T01:05:51.000+00:00',0,NULL,'lab','QEMU','PRESENT','2026-01-02T00:12:16.000+00:00','2027-01-04T13:39:57.054+00:00','2026-01-02T00:12:16.000+00:00',NULL,NULL,NULL,'14725c40018b20d0e13c947bf1f54cc29ebd5b89',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'a90fe82f4fbc2ff3','b5a943f4d8e8eafc','a4ebf9a2c78eda06','a90fe82f4fbc2ff3','UNKNOWN','2026-01-02T00:12:01.000+00:00','2026-01-02T00:12:01.000+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,'{"settings":{"boot":"c71a50b860030e2b","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"cards":[]}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"a90fe82f4fbc2ff3","disks":[{"drive":"scsi0","volume":"data:base-306-disk-0","size":67108864}],"readAt":1767312736000,"moves":[]}',0);
INSERT INTO templates VALUES(16,'web',307,'127.0.1.1','pve1',0,NULL,NULL,'2026-01-15T01:05:51.000+00:00',0,NULL,'lab','QEMU','PRESENT','2026-01-02T00:12:16.000+00:00','2027-01-04T13:40:10.502+00:00','2026-01-04T00:36:16.000+00:00',NULL,NULL,NULL,'b013b99000de3ee55004480793fef88483a02c94',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'6e250a578b9011aa','eda93e7a3063872c','2e556b12c981c85b','6e250a578b9011aa','CONVERTED','2026-01-04T00:36:01.000+00:00','2026-01-04T00:36:01.000+00:00','2026-01-04T00:36:16.000+00:00',NULL,NULL,NULL,'{"vmid":307,"name":"web","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1767312736000,"builtAt":1767312721000,"history":"UNKNOWN","generation":"f8674be23e369b41"}',NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,'{"settings":{"boot":"c71a50b860030e2b","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"cards":[]}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"6e250a578b9011aa","disks":[{"drive":"scsi0","volume":"data:base-307-disk-0","size":67108864}],"readAt":1767486976000,"moves":[]}',0);
INSERT INTO templates VALUES(17,'legacy',308,'127.0.1.1','pve1',0,NULL,NULL,'2026-01-04T00:34:06.000+00:00',0,NULL,'lab','QEMU','MISSING','2026-01-02T00:12:16.000+00:00','2027-01-04T13:40:09.117+00:00','2026-01-02T00:12:16.000+00:00','2026-01-04T00:36:16.000+00:00',NULL,NULL,'8fb90feb9a2d53bd45ff76bb24260c4c6a758ed6',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'19ffcdd143708bf0','ed67a8be4b8ccc84','7513965cdb3ac370','19ffcdd143708bf0','UNKNOWN','2026-01-02T00:12:01.000+00:00','2026-01-02T00:12:01.000+00:00','2026-01-04T00:36:16.000+00:00',NULL,NULL,NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,'{"settings":{"boot":"c71a50b860030e2b","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"cards":[]}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"19ffcdd143708bf0","disks":[{"drive":"scsi0","volume":"data:base-308-disk-0","size":67108864}],"readAt":1767312736000,"moves":[]}',0);
INSERT INTO templates VALUES(18,'db',309,'127.0.1.1','pve1',0,NULL,NULL,'2026-01-15T01:05:51.000+00:00',0,NULL,'lab','QEMU','PRESENT','2026-01-02T00:12:16.000+00:00','2027-01-04T13:40:16.053+00:00','2026-01-02T00:12:16.000+00:00',NULL,NULL,NULL,'be3ceab6c59d1a1df5dcd9451ae7c71cc0fad19c',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'192b2236b6f026e0','338efc50fb6f1c3c','5ba75543c606a3dd','192b2236b6f026e0','UNKNOWN','2026-01-02T00:12:01.000+00:00','2026-01-02T00:12:01.000+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,'{"settings":{"boot":"c71a50b860030e2b","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"cards":[]}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"192b2236b6f026e0","disks":[{"drive":"scsi0","volume":"data:base-309-disk-0","size":67108864}],"readAt":1768439136000,"moves":[]}',0);
INSERT INTO templates VALUES(19,'cache',310,'127.0.1.1','pve1',0,NULL,NULL,'2026-01-15T01:05:51.000+00:00',0,NULL,'lab','LXC','PRESENT','2026-01-02T00:12:16.000+00:00','2027-01-04T13:40:13.361+00:00','2026-01-02T00:12:16.000+00:00',NULL,NULL,NULL,'51fdbf818598f46d8dac83e33f51e2acc9d8b3ef',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'e783412572f3c3c6',NULL,'bcceb0189022d8f9','e783412572f3c3c6','UNKNOWN',NULL,'2026-01-02T00:12:01.000+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,'{"settings":{"rootfs":"e3b0c44298fc1c14","unprivileged":"6b86b273ff34fce1"},"disks":["rootfs"],"cards":[]}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"e783412572f3c3c6","disks":[{"drive":"rootfs","volume":"data:base-310-disk-0","size":67108864}],"readAt":1767574096000,"moves":[]}',0);
INSERT INTO templates VALUES(20,'postfix',311,'127.0.1.1','pve1',0,NULL,NULL,'2026-01-15T01:05:51.000+00:00',0,NULL,'lab','QEMU','PRESENT','2026-01-02T00:12:16.000+00:00','2027-01-04T13:39:57.054+00:00','2026-01-02T00:12:16.000+00:00',NULL,NULL,NULL,'1ea8739ec4ea647ecb5459e70d99f9dcff50c83b',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'81445b6426164913','512d6e2ca1b3a06b','8e23e2f3c1c1c95e','81445b6426164913','UNKNOWN','2026-01-02T00:12:01.000+00:00','2026-01-02T00:12:01.000+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,'{"settings":{"boot":"c71a50b860030e2b","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"cards":[]}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"81445b6426164913","disks":[{"drive":"scsi0","volume":"data:base-311-disk-0","size":67108864}],"readAt":1767312736000,"moves":[]}',0);
INSERT INTO templates VALUES(21,'debian-replica',90001,'127.0.1.1','pve2',1,300,'pve1','2026-01-15T01:05:51.000+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-04T13:39:57.669+00:00','2027-01-04T13:39:58.497+00:00','2026-01-02T00:13:23.757+00:00',NULL,NULL,NULL,'b6f7c40d48c8bbec048347956f8d07fff8ceaecc',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'481f058e3243ce45','277035d4363d487f','968b360e013b6b7d','595183a0e759f510',NULL,'2026-01-02T00:12:01.000+00:00','2026-01-02T00:13:21.000+00:00',NULL,NULL,'595183a0e759f510',NULL,NULL,'2026-01-02T00:13:21.000+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'efe18f7695e0b2da',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"481f058e3243ce45","disks":[{"drive":"scsi0","volume":"data:base-90001-disk-0","size":67108864}],"readAt":1767312811000,"moves":[]}',0);
INSERT INTO templates VALUES(22,'debian',90004,'127.0.2.1','edge1',0,300,'pve1','2026-01-15T01:08:21.000+00:00',0,NULL,'edge','QEMU','PRESENT','2027-01-04T13:39:57.783+00:00','2027-01-04T13:39:57.831+00:00','2026-01-02T00:13:25.327+00:00',NULL,NULL,NULL,'819c6e7d3218aef73fbf8d51fa1d4a95d2545fb2',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'c800512f3eda56b4','a6e648e5d03d7a30','30bbd65e5968aee2','595183a0e759f510',NULL,'2026-01-02T00:12:01.000+00:00','2026-01-02T00:13:16.000+00:00',NULL,'lab','595183a0e759f510','{"clusterId":"lab","vmid":300,"name":"debian","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1767312736000,"builtAt":1767312721000,"history":"UNKNOWN","generation":"595183a0e759f510"}',NULL,'2026-01-02T00:13:16.000+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'efe18f7695e0b2da',NULL,NULL,'{"settings":{"boot":"c71a50b860030e2b","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"description":"template-hub-settings: efe18f7695e0b2da"}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"c800512f3eda56b4","disks":[{"drive":"scsi0","volume":"data:base-90004-disk-0","size":67108864}],"readAt":1767312805327,"moves":[]}',0);
INSERT INTO templates VALUES(23,'debian-replica',90015,'127.0.2.1','edge2',1,90004,'edge1','2026-01-15T01:08:21.000+00:00',0,NULL,'edge','QEMU','PRESENT','2027-01-04T13:39:58.250+00:00','2027-01-04T13:39:58.302+00:00','2026-01-02T00:13:27.881+00:00',NULL,NULL,NULL,'6b3236d1185bfbcd996ba94ce5201e7900fdd552',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'b2728706f8949cf0','e5e2389ea826138b','1a007b4152fac4b6','595183a0e759f510',NULL,'2026-01-02T00:12:01.000+00:00','2026-01-02T00:13:26.000+00:00',NULL,NULL,'c800512f3eda56b4',NULL,NULL,'2026-01-02T00:13:25.327+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'efe18f7695e0b2da',NULL,NULL,'{"settings":{"boot":"c71a50b860030e2b","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"description":"template-hub-settings: efe18f7695e0b2da"}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"b2728706f8949cf0","disks":[{"drive":"scsi0","volume":"data:base-90015-disk-0","size":67108864}],"readAt":1767312807881,"moves":[]}',0);
INSERT INTO templates VALUES(24,'ubuntu-old-replica',90003,'127.0.1.1','pve2',1,301,'pve1','2026-01-15T01:05:51.000+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-04T13:39:58.407+00:00','2027-01-04T13:40:09.410+00:00','2026-01-02T00:13:27.988+00:00',NULL,NULL,NULL,'24696aa685d20fa8698be8e5fff078c691450af9',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'fd168b249d74844c','af1fdd153c4fe612','ff79e8b6cd2160e7','e67c67460d7a9606',NULL,'2026-01-02T00:12:01.000+00:00','2026-01-02T00:13:26.000+00:00',NULL,NULL,'e67c67460d7a9606',NULL,NULL,'2026-01-02T00:13:25.327+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'efe18f7695e0b2da',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"fd168b249d74844c","disks":[{"drive":"scsi0","volume":"data:base-90003-disk-0","size":67108864}],"readAt":1767486991000,"moves":[]}',0);
INSERT INTO templates VALUES(25,'ubuntu',90005,'127.0.2.1','edge1',0,301,'pve1','2026-01-15T01:08:21.000+00:00',0,NULL,'edge','QEMU','PRESENT','2027-01-04T13:39:58.707+00:00','2027-01-04T13:40:09.144+00:00','2026-01-02T00:13:32.917+00:00',NULL,NULL,NULL,'e1cac547f183ba48dab3b31b14de916c3e777154',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'920ad87eb2ce5d3f','c4bffb7579ee493a','b00a93db3f743eab','e67c67460d7a9606',NULL,'2026-01-02T00:12:01.000+00:00','2026-01-02T00:13:24.000+00:00',NULL,'lab','e67c67460d7a9606','{"clusterId":"lab","vmid":301,"name":"ubuntu-old","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1767312736000,"builtAt":1767312721000,"history":"UNKNOWN","generation":"e67c67460d7a9606"}',NULL,'2026-01-02T00:13:23.757+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'efe18f7695e0b2da',NULL,NULL,'{"settings":{"boot":"c71a50b860030e2b","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"description":"template-hub-settings: efe18f7695e0b2da"}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"920ad87eb2ce5d3f","disks":[{"drive":"scsi0","volume":"data:base-90005-disk-0","size":67108864}],"readAt":1767312812917,"moves":[]}',0);
INSERT INTO templates VALUES(26,'ubuntu-replica',90005,'127.0.1.1','pve2',1,302,'pve1','2026-01-15T01:05:51.000+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-04T13:39:59.064+00:00','2027-01-04T13:40:09.411+00:00','2026-01-02T00:13:33.617+00:00',NULL,NULL,NULL,'cb1dc50d9af6899e4abea117b2fa06533a0fdcfa',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'8b9ddcb7fb26c457','0365d0e83c58aa9d','5e2869c9c98fdfd5','fe2f059fd6ffbf01',NULL,'2026-01-02T00:12:01.000+00:00','2026-01-02T00:13:31.000+00:00',NULL,NULL,'fe2f059fd6ffbf01',NULL,NULL,'2026-01-02T00:13:31.000+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'efe18f7695e0b2da',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"8b9ddcb7fb26c457","disks":[{"drive":"scsi0","volume":"data:base-90005-disk-0","size":67108864}],"readAt":1767486991000,"moves":[]}',0);
INSERT INTO templates VALUES(27,'ubuntu-replica',90016,'127.0.2.1','edge2',1,90005,'edge1','2026-01-15T01:08:21.000+00:00',0,NULL,'edge','QEMU','PRESENT','2027-01-04T13:39:59.161+00:00','2027-01-04T13:39:59.199+00:00','2026-01-02T00:13:35.453+00:00',NULL,NULL,NULL,'ff9fd7f7e7998e0488ac1058cadb92bd4976dbd4',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'474952dd008a3b7f','062b43015fa0e5ca','17e967f4dff1948e','e67c67460d7a9606',NULL,'2026-01-02T00:12:01.000+00:00','2026-01-02T00:13:33.000+00:00',NULL,NULL,'920ad87eb2ce5d3f',NULL,NULL,'2026-01-02T00:13:32.917+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'efe18f7695e0b2da',NULL,NULL,'{"settings":{"boot":"c71a50b860030e2b","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"description":"template-hub-settings: efe18f7695e0b2da"}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"474952dd008a3b7f","disks":[{"drive":"scsi0","volume":"data:base-90016-disk-0","size":67108864}],"readAt":1767312815453,"moves":[]}',0);
INSERT INTO templates VALUES(28,'ubuntu-new',90006,'127.0.2.1','edge1',0,302,'pve1','2026-01-15T01:08:21.000+00:00',0,NULL,'edge','QEMU','PRESENT','2027-01-04T13:39:59.343+00:00','2027-01-04T13:40:09.144+00:00','2026-01-02T00:13:37.456+00:00',NULL,NULL,NULL,'52c210b37d8a60062bb1fa04e3d2d677ccbec582',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'ad8cfa18e1d50de2','14338556734f4887','7fd612b1c5f2f6ec','fe2f059fd6ffbf01',NULL,'2026-01-02T00:12:01.000+00:00','2026-01-02T00:13:28.000+00:00',NULL,'lab','fe2f059fd6ffbf01','{"clusterId":"lab","vmid":302,"name":"ubuntu","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1767312736000,"builtAt":1767312721000,"history":"UNKNOWN","generation":"fe2f059fd6ffbf01"}',NULL,'2026-01-02T00:13:27.988+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'efe18f7695e0b2da',NULL,NULL,'{"settings":{"boot":"c71a50b860030e2b","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"description":"template-hub-settings: efe18f7695e0b2da"}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"ad8cfa18e1d50de2","disks":[{"drive":"scsi0","volume":"data:base-90006-disk-0","size":67108864}],"readAt":1767312817456,"moves":[]}',0);
INSERT INTO templates VALUES(29,'ubuntu-new-replica',90017,'127.0.2.1','edge2',1,90006,'edge1','2026-01-15T01:08:21.000+00:00',0,NULL,'edge','QEMU','PRESENT','2027-01-04T13:39:59.802+00:00','2027-01-04T13:39:59.847+00:00','2026-01-02T00:13:40.119+00:00',NULL,NULL,NULL,'f7098a8168a83032ed9a192a7bb99c7a97a7d978',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'3b42fd1681fe9141','bfc37ba17238bff9','e712543f29fa64ba','fe2f059fd6ffbf01',NULL,'2026-01-02T00:12:01.000+00:00','2026-01-02T00:13:38.000+00:00',NULL,NULL,'ad8cfa18e1d50de2',NULL,NULL,'2026-01-02T00:13:37.456+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'efe18f7695e0b2da',NULL,NULL,'{"settings":{"boot":"c71a50b860030e2b","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"description":"template-hub-settings: efe18f7695e0b2da"}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"3b42fd1681fe9141","disks":[{"drive":"scsi0","volume":"data:base-90017-disk-0","size":67108864}],"readAt":1767312820119,"moves":[]}',0);
INSERT INTO templates VALUES(30,'testing-replica',90007,'127.0.1.1','pve2',1,303,'pve1','2026-01-15T01:05:51.000+00:00',0,NULL,'lab','LXC','PRESENT','2027-01-04T13:39:59.972+00:00','2027-01-04T13:40:09.411+00:00','2026-01-02T00:13:41.826+00:00',NULL,NULL,NULL,'c7b7e3e7e80187bae11318f1023ca6f7009de40b',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'5fd636752dc54214',NULL,'bcceb0189022d8f9','a1311093387788f6',NULL,NULL,'2026-01-02T00:13:38.000+00:00',NULL,NULL,'a1311093387788f6',NULL,NULL,'2026-01-02T00:13:37.456+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'13a09da9653922b5',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"5fd636752dc54214","disks":[{"drive":"rootfs","volume":"data:base-90007-disk-0","size":67108864}],"readAt":1767486991000,"moves":[]}',0);
INSERT INTO templates VALUES(31,'stable',90007,'127.0.2.1','edge1',0,303,'pve1','2026-01-15T01:08:21.000+00:00',0,NULL,'edge','LXC','PRESENT','2027-01-04T13:40:00.054+00:00','2027-01-04T13:40:09.144+00:00','2026-01-02T00:13:44.545+00:00',NULL,NULL,NULL,'d2726468a9a235fb7811dc143b5e463f9e34f451',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'5fd636752dc54214',NULL,'bcceb0189022d8f9','a1311093387788f6',NULL,NULL,'2026-01-02T00:13:34.000+00:00',NULL,'lab','a1311093387788f6','{"clusterId":"lab","vmid":303,"name":"testing","tags":[],"kind":"lxc","dataDisks":1,"storages":["data"],"discoveredAt":1767312736000,"history":"UNKNOWN","generation":"a1311093387788f6"}',NULL,'2026-01-02T00:13:33.617+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'13a09da9653922b5',NULL,NULL,'{"settings":{"rootfs":"e3b0c44298fc1c14","unprivileged":"6b86b273ff34fce1"},"disks":["rootfs"],"description":"template-hub-settings: 13a09da9653922b5"}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"5fd636752dc54214","disks":[{"drive":"rootfs","volume":"data:base-90007-disk-0","size":67108864}],"readAt":1767312824545,"moves":[]}',0);
INSERT INTO templates VALUES(32,'stable-replica',90018,'127.0.2.1','edge2',1,90007,'edge1','2026-01-15T01:08:21.000+00:00',0,NULL,'edge','LXC','PRESENT','2027-01-04T13:40:00.603+00:00','2027-01-04T13:40:00.645+00:00','2026-01-02T00:13:48.915+00:00',NULL,NULL,NULL,'304389fb6af927f3643f4c1303e4f24bc3219ac7',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'4f2029618f9d906f',NULL,'bcceb0189022d8f9','a1311093387788f6',NULL,NULL,'2026-01-02T00:13:45.000+00:00',NULL,NULL,'5fd636752dc54214',NULL,NULL,'2026-01-02T00:13:44.545+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'13a09da9653922b5',NULL,NULL,'{"settings":{"rootfs":"e3b0c44298fc1c14","unprivileged":"6b86b273ff34fce1"},"disks":["rootfs"],"description":"template-hub-settings: 13a09da9653922b5"}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"4f2029618f9d906f","disks":[{"drive":"rootfs","volume":"data:base-90018-disk-0","size":67108864}],"readAt":1767312828915,"moves":[]}',0);
INSERT INTO templates VALUES(33,'stable-replica',90010,'127.0.1.1','pve2',1,304,'pve1','2026-01-15T01:05:51.000+00:00',0,NULL,'lab','LXC','PRESENT','2027-01-04T13:40:00.737+00:00','2027-01-04T13:40:09.412+00:00','2026-01-02T00:13:48.945+00:00',NULL,NULL,NULL,'00ab0a72a8f9ff6ecca38474ac3bab93cbc9ffbd',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'ec79f1f4192c351a',NULL,'bcceb0189022d8f9','4520f096a57eace3',NULL,NULL,'2026-01-02T00:13:45.000+00:00',NULL,NULL,'4520f096a57eace3',NULL,NULL,'2026-01-02T00:13:44.545+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'13a09da9653922b5',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"ec79f1f4192c351a","disks":[{"drive":"rootfs","volume":"data:base-90010-disk-0","size":67108864}],"readAt":1767486991000,"moves":[]}',0);
INSERT INTO templates VALUES(35,'testing',90008,'127.0.2.1','edge1',0,304,'pve1','2026-01-15T01:08:21.000+00:00',0,NULL,'edge','LXC','PRESENT','2027-01-04T13:40:00.901+00:00','2027-01-04T13:40:09.145+00:00','2026-01-02T00:13:52.901+00:00',NULL,NULL,NULL,'1bb84e7380251deb610a63ac0fddd85f074e74c9',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'d339316225b39670',NULL,'bcceb0189022d8f9','4520f096a57eace3',NULL,NULL,'2026-01-02T00:13:42.000+00:00',NULL,'lab','4520f096a57eace3','{"clusterId":"lab","vmid":304,"name":"stable","tags":[],"kind":"lxc","dataDisks":1,"storages":["data"],"discoveredAt":1767312736000,"history":"UNKNOWN","generation":"4520f096a57eace3"}',NULL,'2026-01-02T00:13:41.826+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'13a09da9653922b5',NULL,NULL,'{"settings":{"rootfs":"e3b0c44298fc1c14","unprivileged":"6b86b273ff34fce1"},"disks":["rootfs"],"description":"template-hub-settings: 13a09da9653922b5"}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"d339316225b39670","disks":[{"drive":"rootfs","volume":"data:base-90008-disk-0","size":67108864}],"readAt":1767312832901,"moves":[]}',0);
INSERT INTO templates VALUES(36,'shop-replica',90013,'127.0.1.1','pve2',1,306,'pve1','2026-01-15T01:05:51.000+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-04T13:40:01.463+00:00','2027-01-04T13:40:02.246+00:00','2026-01-02T00:13:55.495+00:00',NULL,NULL,NULL,'1b67eee24ad1bec149255036f7a0006d1c266f7d',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'d9a39b0c6dfedbbc','e97eba8282184c2e','0d708f07196d50db','a90fe82f4fbc2ff3',NULL,'2026-01-02T00:12:01.000+00:00','2026-01-02T00:13:53.000+00:00',NULL,NULL,'a90fe82f4fbc2ff3',NULL,NULL,'2026-01-02T00:13:52.901+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'efe18f7695e0b2da',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"d9a39b0c6dfedbbc","disks":[{"drive":"scsi0","volume":"data:base-90013-disk-0","size":67108864}],"readAt":1767312841000,"moves":[]}',0);
INSERT INTO templates VALUES(37,'testing-replica',90019,'127.0.2.1','edge2',1,90008,'edge1','2026-01-15T01:08:21.000+00:00',0,NULL,'edge','LXC','PRESENT','2027-01-04T13:40:01.547+00:00','2027-01-04T13:40:01.612+00:00','2026-01-02T00:13:57.342+00:00',NULL,NULL,NULL,'2a2b11976cfed34f458c5a4cf10acda4ebd044e6',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'3ffd342b14ebbf72',NULL,'bcceb0189022d8f9','4520f096a57eace3',NULL,NULL,'2026-01-02T00:13:53.000+00:00',NULL,NULL,'d339316225b39670',NULL,NULL,'2026-01-02T00:13:52.901+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'13a09da9653922b5',NULL,NULL,'{"settings":{"rootfs":"e3b0c44298fc1c14","unprivileged":"6b86b273ff34fce1"},"disks":["rootfs"],"description":"template-hub-settings: 13a09da9653922b5"}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"3ffd342b14ebbf72","disks":[{"drive":"rootfs","volume":"data:base-90019-disk-0","size":67108864}],"readAt":1767312837342,"moves":[]}',0);
INSERT INTO templates VALUES(38,'shop',90009,'127.0.2.1','edge1',0,306,'pve1','2026-01-15T01:08:21.000+00:00',0,NULL,'edge','QEMU','PRESENT','2027-01-04T13:40:01.765+00:00','2027-01-04T13:40:07.344+00:00','2026-01-02T00:14:00.482+00:00',NULL,'namesake-90009-shop',NULL,'558480390f56a68d6050923e3b4a1c02be8f7e94',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'a6fac27ad2685e28','0017c4a246c1ea01','a100484c116e7c89','a90fe82f4fbc2ff3',NULL,'2026-01-02T00:12:01.000+00:00','2026-01-02T00:13:52.000+00:00',NULL,'lab','a90fe82f4fbc2ff3','{"clusterId":"lab","vmid":306,"name":"shop","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1767312736000,"builtAt":1767312721000,"history":"UNKNOWN","generation":"a90fe82f4fbc2ff3"}',NULL,'2026-01-02T00:13:51.606+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'efe18f7695e0b2da',NULL,NULL,'{"settings":{"boot":"c71a50b860030e2b","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"description":"template-hub-settings: efe18f7695e0b2da"}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"a6fac27ad2685e28","disks":[{"drive":"scsi0","volume":"data:base-90009-disk-0","size":67108864}],"readAt":1767399871000,"moves":[]}',0);
INSERT INTO templates VALUES(40,'namesake-90009-shop',90020,'127.0.2.1','edge2',1,90009,'edge1','2026-01-15T01:08:21.000+00:00',0,NULL,'edge','QEMU','PRESENT','2027-01-04T13:40:02.405+00:00','2027-01-04T13:40:07.990+00:00','2026-01-02T00:14:03.121+00:00',NULL,NULL,NULL,'afbe0e99a4750a5d624dc278c1f9e790fb6e70f0',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'40e30bd808099c86','7c7fa416b39d278d','9447eb6441ffebc8','a90fe82f4fbc2ff3',NULL,'2026-01-02T00:12:01.000+00:00','2026-01-02T00:14:01.000+00:00',NULL,NULL,'a6fac27ad2685e28',NULL,NULL,'2026-01-02T00:14:00.482+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'efe18f7695e0b2da',NULL,NULL,'{"settings":{"boot":"c71a50b860030e2b","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"description":"template-hub-settings: efe18f7695e0b2da"}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"40e30bd808099c86","disks":[{"drive":"scsi0","volume":"data:base-90020-disk-0","size":67108864}],"readAt":1767399931000,"moves":[]}',0);
INSERT INTO templates VALUES(42,'legacy-replica',90017,'127.0.1.1','pve2',1,308,'pve1','2026-01-15T01:05:51.000+00:00',0,NULL,'lab','QEMU','ORPHANED','2027-01-04T13:40:03.026+00:00','2027-01-04T13:40:09.116+00:00','2026-01-02T00:14:06.905+00:00',NULL,NULL,NULL,'c1de82dfb17a864783dd4a76e5d7a2d1ab764c2f',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'51b677745f4cdb7b','bdc059f3ca3fc1ee','feabd86721b557be','19ffcdd143708bf0',NULL,'2026-01-02T00:12:01.000+00:00','2026-01-02T00:14:05.000+00:00',NULL,NULL,'19ffcdd143708bf0','{"vmid":308,"name":"legacy","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1767312736000,"builtAt":1767312721000,"history":"UNKNOWN","generation":"19ffcdd143708bf0"}',NULL,'2026-01-02T00:14:04.415+00:00','2026-01-04T00:36:16.000+00:00',0,0,'VERIFIED',NULL,NULL,'efe18f7695e0b2da',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"51b677745f4cdb7b","disks":[{"drive":"scsi0","volume":"data:base-90017-disk-0","size":67108864}],"readAt":1767312856000,"moves":[]}',0);
INSERT INTO templates VALUES(44,'legacy',90011,'127.0.2.1','edge1',0,308,'pve1','2026-01-15T01:08:21.000+00:00',0,NULL,'edge','QEMU','PRESENT','2027-01-04T13:40:03.308+00:00','2027-01-04T13:40:09.151+00:00','2026-01-02T00:14:12.432+00:00',NULL,NULL,NULL,'954b543ed995c46a4cc3d7d06ebe24868b128020',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'06e7dcd503b023d9','609c4f8cbf326533','e81b1eda624ff5a0','19ffcdd143708bf0',NULL,'2026-01-02T00:12:01.000+00:00','2026-01-02T00:14:03.000+00:00',NULL,'lab','19ffcdd143708bf0','{"clusterId":"lab","vmid":308,"name":"legacy","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1767312736000,"builtAt":1767312721000,"history":"UNKNOWN","generation":"19ffcdd143708bf0"}',NULL,'2026-01-02T00:14:03.116+00:00','2026-01-04T00:36:16.000+00:00',0,0,'VERIFIED',NULL,NULL,'efe18f7695e0b2da',NULL,NULL,'{"settings":{"boot":"c71a50b860030e2b","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"description":"template-hub-settings: efe18f7695e0b2da"}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"06e7dcd503b023d9","disks":[{"drive":"scsi0","volume":"data:base-90011-disk-0","size":67108864}],"readAt":1767312852432,"moves":[]}',0);
INSERT INTO templates VALUES(45,'db-replica',90019,'127.0.1.1','pve2',1,309,'pve1','2026-01-15T01:05:51.000+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-04T13:40:03.673+00:00','2027-01-04T13:40:16.259+00:00','2026-01-02T00:14:14.563+00:00',NULL,NULL,NULL,'57237eb42b9e297ea9889420ada1c9f71572cd95',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'5136d2151821ff6a','c0c6f140bd2391e5','d74088a18737d038','192b2236b6f026e0',NULL,'2026-01-02T00:12:01.000+00:00','2026-01-02T00:14:12.000+00:00',NULL,NULL,'192b2236b6f026e0',NULL,NULL,'2026-01-02T00:14:11.905+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'efe18f7695e0b2da',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"5136d2151821ff6a","disks":[{"drive":"scsi0","volume":"data:base-90019-disk-0","size":67108864}],"readAt":1768439151000,"moves":[]}',0);
INSERT INTO templates VALUES(46,'legacy-replica',90022,'127.0.2.1','edge2',1,90011,'edge1','2026-01-15T01:08:21.000+00:00',0,NULL,'edge','QEMU','PRESENT','2027-01-04T13:40:03.728+00:00','2027-01-04T13:40:03.771+00:00','2026-01-02T00:14:14.989+00:00',NULL,NULL,NULL,'e63860d8f3bcbbc727ac8741bc89c2cec3f5755b',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'b8bdafc4e553ade9','a07bbea7960b0884','fbf1ee875b00275a','19ffcdd143708bf0',NULL,'2026-01-02T00:12:01.000+00:00','2026-01-02T00:14:13.000+00:00',NULL,NULL,'06e7dcd503b023d9',NULL,NULL,'2026-01-02T00:14:12.432+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'efe18f7695e0b2da',NULL,NULL,'{"settings":{"boot":"c71a50b860030e2b","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"description":"template-hub-settings: efe18f7695e0b2da"}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"b8bdafc4e553ade9","disks":[{"drive":"scsi0","volume":"data:base-90022-disk-0","size":67108864}],"readAt":1767312854989,"moves":[]}',0);
INSERT INTO templates VALUES(47,'postgres',90012,'127.0.2.1','edge1',0,309,'pve1','2026-01-15T01:08:21.000+00:00',0,NULL,'edge','QEMU','PRESENT','2027-01-04T13:40:03.908+00:00','2027-01-04T13:40:16.062+00:00','2026-01-02T00:14:15.775+00:00',NULL,NULL,NULL,'49cd802f34b8438d7f66c8ab8cb5f31539d3f0e7',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'648202a5120fd313','820dfab91f292683','3e7a44ba7eb33522','192b2236b6f026e0',NULL,'2026-01-02T00:12:01.000+00:00','2026-01-02T00:14:07.000+00:00',NULL,'lab','192b2236b6f026e0','{"clusterId":"lab","vmid":309,"name":"db","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1767312736000,"builtAt":1767312721000,"history":"UNKNOWN","generation":"192b2236b6f026e0"}',NULL,'2026-01-02T00:14:06.905+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'efe18f7695e0b2da',NULL,NULL,'{"settings":{"boot":"c71a50b860030e2b","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"description":"template-hub-settings: efe18f7695e0b2da"}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"648202a5120fd313","disks":[{"drive":"scsi0","volume":"data:base-90012-disk-0","size":67108864}],"readAt":1767312855775,"moves":[]}',0);
INSERT INTO templates VALUES(48,'postgres-replica',90023,'127.0.2.1','edge2',1,90012,'edge1','2026-01-15T01:08:21.000+00:00',0,NULL,'edge','QEMU','PRESENT','2027-01-04T13:40:04.453+00:00','2027-01-04T13:40:04.490+00:00','2026-01-02T00:14:18.369+00:00',NULL,NULL,NULL,'b163e477dd47577c90871a974be04f81554adfbf',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'fdf6912a45f92d6a','c67b8ace0ae552f4','036dd22c09e33fdd','192b2236b6f026e0',NULL,'2026-01-02T00:12:01.000+00:00','2026-01-02T00:14:16.000+00:00',NULL,NULL,'648202a5120fd313',NULL,NULL,'2026-01-02T00:14:15.775+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'efe18f7695e0b2da',NULL,NULL,'{"settings":{"boot":"c71a50b860030e2b","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"description":"template-hub-settings: efe18f7695e0b2da"}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"fdf6912a45f92d6a","disks":[{"drive":"scsi0","volume":"data:base-90023-disk-0","size":67108864}],"readAt":1767312858369,"moves":[]}',0);
INSERT INTO templates VALUES(49,'cache-replica',90021,'127.0.1.1','pve2',1,310,'pve1','2026-01-15T01:05:51.000+00:00',0,NULL,'lab','LXC','PRESENT','2027-01-04T13:40:04.604+00:00','2027-01-04T13:40:13.508+00:00','2026-01-02T00:14:20.147+00:00',NULL,NULL,NULL,'83b93d02bbcc58f6ad43d8e85da75d188b10fd5f',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'75d6b7a5dedc034c',NULL,'bcceb0189022d8f9','e783412572f3c3c6',NULL,NULL,'2026-01-02T00:14:16.000+00:00',NULL,NULL,'e783412572f3c3c6',NULL,NULL,'2026-01-02T00:14:15.775+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'13a09da9653922b5',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"75d6b7a5dedc034c","disks":[{"drive":"rootfs","volume":"data:base-90021-disk-0","size":67108864}],"readAt":1767574111000,"moves":[]}',0);
INSERT INTO templates VALUES(50,'redis',90013,'127.0.2.1','edge1',0,310,'pve1','2026-01-15T01:08:21.000+00:00',0,NULL,'edge','LXC','PRESENT','2027-01-04T13:40:04.973+00:00','2027-01-04T13:40:13.370+00:00','2026-01-02T00:14:33.030+00:00',NULL,NULL,NULL,'92755cce302e18288968e559f7a59dfcafab1702',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'28ad2a536d8d9c28',NULL,'bcceb0189022d8f9','e783412572f3c3c6',NULL,NULL,'2026-01-02T00:14:15.000+00:00',NULL,'lab','e783412572f3c3c6','{"clusterId":"lab","vmid":310,"name":"cache","tags":[],"kind":"lxc","dataDisks":1,"storages":["data"],"discoveredAt":1767312736000,"history":"UNKNOWN","generation":"e783412572f3c3c6"}',NULL,'2026-01-02T00:14:14.563+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'13a09da9653922b5',NULL,NULL,'{"settings":{"rootfs":"e3b0c44298fc1c14","unprivileged":"6b86b273ff34fce1"},"disks":["rootfs"],"description":"template-hub-settings: 13a09da9653922b5"}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"28ad2a536d8d9c28","disks":[{"drive":"rootfs","volume":"data:base-90013-disk-0","size":67108864}],"readAt":1767312873030,"moves":[]}',0);
INSERT INTO templates VALUES(51,'postfix-replica',90023,'127.0.1.1','pve2',1,311,'pve1','2026-01-15T01:05:51.000+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-04T13:40:05.401+00:00','2027-01-04T13:40:05.675+00:00','2026-01-02T00:14:35.718+00:00',NULL,NULL,NULL,'209f9c2e9cd75ab6d3407a162a8a9395dc959971',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'f645c98e59919f06','2a821179ea1fa8f2','754d32eede393749','81445b6426164913',NULL,'2026-01-02T00:12:01.000+00:00','2026-01-02T00:14:33.000+00:00',NULL,NULL,'81445b6426164913',NULL,NULL,'2026-01-02T00:14:33.030+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'efe18f7695e0b2da',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"f645c98e59919f06","disks":[{"drive":"scsi0","volume":"data:base-90023-disk-0","size":67108864}],"readAt":1767312880360,"moves":[]}',0);
INSERT INTO templates VALUES(52,'redis-replica',90024,'127.0.2.1','edge2',1,90013,'edge1','2026-01-15T01:08:21.000+00:00',0,NULL,'edge','LXC','PRESENT','2027-01-04T13:40:05.416+00:00','2027-01-04T13:40:05.452+00:00','2026-01-02T00:14:37.403+00:00',NULL,NULL,NULL,'15b07c4fe423c8c352304009eef689c96c4da40f',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'0fbbb9fb0ed87233',NULL,'bcceb0189022d8f9','e783412572f3c3c6',NULL,NULL,'2026-01-02T00:14:33.000+00:00',NULL,NULL,'28ad2a536d8d9c28',NULL,NULL,'2026-01-02T00:14:33.030+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'13a09da9653922b5',NULL,NULL,'{"settings":{"rootfs":"e3b0c44298fc1c14","unprivileged":"6b86b273ff34fce1"},"disks":["rootfs"],"description":"template-hub-settings: 13a09da9653922b5"}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"0fbbb9fb0ed87233","disks":[{"drive":"rootfs","volume":"data:base-90024-disk-0","size":67108864}],"readAt":1767312877403,"moves":[]}',0);
INSERT INTO templates VALUES(53,'postfix',90014,'127.0.2.1','edge1',0,311,'pve1','2026-01-15T01:08:21.000+00:00',0,NULL,'edge','QEMU','PRESENT','2027-01-04T13:40:05.583+00:00','2027-01-04T13:40:05.640+00:00','2026-01-02T00:14:40.360+00:00',NULL,NULL,NULL,'fcd8e32fa84bff02aaee8da5a650bf8fe029c3be',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'d3533f6a4ea9c2ef','83a968b08c0a08f9','d143a80cb20dda2c','81445b6426164913',NULL,'2026-01-02T00:12:01.000+00:00','2026-01-02T00:14:31.000+00:00',NULL,'lab','81445b6426164913','{"clusterId":"lab","vmid":311,"name":"postfix","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1767312736000,"builtAt":1767312721000,"history":"UNKNOWN","generation":"81445b6426164913"}',NULL,'2026-01-02T00:14:31.000+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'efe18f7695e0b2da',NULL,NULL,'{"settings":{"boot":"c71a50b860030e2b","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"description":"template-hub-settings: efe18f7695e0b2da"}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"d3533f6a4ea9c2ef","disks":[{"drive":"scsi0","volume":"data:base-90014-disk-0","size":67108864}],"readAt":1767312880360,"moves":[]}',0);
INSERT INTO templates VALUES(54,'postfix-replica',90025,'127.0.2.1','edge2',1,90014,'edge1','2026-01-15T01:08:21.000+00:00',0,NULL,'edge','QEMU','PRESENT','2027-01-04T13:40:06.056+00:00','2027-01-04T13:40:06.093+00:00','2026-01-02T00:14:43.070+00:00',NULL,NULL,NULL,'c6439d727d68c97f9dbcc47b83d7ad1a8b0292e7',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'0ac5eeed25fca098','40a7b0145c9eec7d','df52cd53d0ba8375','81445b6426164913',NULL,'2026-01-02T00:12:01.000+00:00','2026-01-02T00:14:41.000+00:00',NULL,NULL,'d3533f6a4ea9c2ef',NULL,NULL,'2026-01-02T00:14:40.360+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'efe18f7695e0b2da',NULL,NULL,'{"settings":{"boot":"c71a50b860030e2b","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"description":"template-hub-settings: efe18f7695e0b2da"}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"0ac5eeed25fca098","disks":[{"drive":"scsi0","volume":"data:base-90025-disk-0","size":67108864}],"readAt":1767312883070,"moves":[]}',0);
INSERT INTO templates VALUES(55,'shop',804,'127.0.2.1','edge1',0,NULL,NULL,'2026-01-15T01:08:21.000+00:00',0,NULL,'edge','QEMU','PRESENT','2026-01-03T00:24:16.000+00:00','2027-01-04T13:40:07.171+00:00','2026-01-03T00:24:16.000+00:00',NULL,NULL,NULL,'e36073f48fcdcf382f90d2f62fc03b7d56d9f037',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'618fd199e3b1dad2','6980f2fc8a8a5a63','ac85043d626bb28c','618fd199e3b1dad2','CONVERTED','2026-01-03T00:24:01.000+00:00','2026-01-03T00:24:01.000+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"618fd199e3b1dad2","disks":[{"drive":"scsi0","volume":"data:base-804-disk-0","size":67108864}],"readAt":1767399856000,"moves":[]}',0);
INSERT INTO templates VALUES(56,'web',805,'127.0.2.1','edge1',0,NULL,NULL,'2026-01-15T01:08:21.000+00:00',0,NULL,'edge','QEMU','PRESENT','2026-01-03T00:24:16.000+00:00','2027-01-04T13:40:07.171+00:00','2026-01-03T00:24:16.000+00:00',NULL,NULL,NULL,'8f857c8feee332136a7d25b2a844d198cebd5ed2',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'f2178a0f1aad7912','03a960db2353109b','f31599eeeca4bc43','f2178a0f1aad7912','CONVERTED','2026-01-03T00:24:01.000+00:00','2026-01-03T00:24:01.000+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"f2178a0f1aad7912","disks":[{"drive":"scsi0","volume":"data:base-805-disk-0","size":67108864}],"readAt":1767399856000,"moves":[]}',0);
INSERT INTO templates VALUES(57,'shop-replica',90026,'127.0.2.1','edge2',1,804,'edge1','2026-01-15T01:08:21.000+00:00',0,NULL,'edge','QEMU','PRESENT','2027-01-04T13:40:07.721+00:00','2027-01-04T13:40:07.824+00:00','2026-01-03T00:25:18.584+00:00',NULL,NULL,NULL,'f480079ebd844c6506e192afea434a4733b24c4d',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'d8108e7714b3e858','a932d31c2c4750df','0ce9f889c479b364','618fd199e3b1dad2',NULL,'2026-01-03T00:24:01.000+00:00','2026-01-03T00:25:16.000+00:00',NULL,NULL,'618fd199e3b1dad2',NULL,NULL,'2026-01-03T00:25:16.000+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'efe18f7695e0b2da',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"d8108e7714b3e858","disks":[{"drive":"scsi0","volume":"data:base-90026-disk-0","size":67108864}],"readAt":1767399921124,"moves":[]}',0);
INSERT INTO templates VALUES(58,'namesake-805-web',90027,'127.0.2.1','edge2',1,805,'edge1','2026-01-15T01:08:21.000+00:00',0,NULL,'edge','QEMU','PRESENT','2027-01-04T13:40:07.786+00:00','2027-01-04T13:40:11.064+00:00','2026-01-03T00:25:21.124+00:00',NULL,NULL,NULL,'85f7d8a268721e399302b2ad9cfe8772bf39d171',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'3b6fec31cb0165d7','39c1dd7d2000ad2b','1177ca1fd5de2605','f2178a0f1aad7912',NULL,'2026-01-03T00:24:01.000+00:00','2026-01-03T00:25:19.000+00:00',NULL,NULL,'f2178a0f1aad7912',NULL,NULL,'2026-01-03T00:25:18.584+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'efe18f7695e0b2da',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"3b6fec31cb0165d7","disks":[{"drive":"scsi0","volume":"data:base-90027-disk-0","size":67108864}],"readAt":1767487050356,"moves":[]}',0);
INSERT INTO templates VALUES(59,'tools-replica',90024,'127.0.1.1','pve2',1,305,'pve1','2026-01-15T01:05:51.000+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-04T13:40:09.883+00:00','2027-01-04T13:40:10.128+00:00','2026-01-04T00:37:18.521+00:00',NULL,NULL,NULL,'28884e4ccbd0fcfcbf62d40d83f17704e51c207a',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'c643e446b17c0cc7','873fcfceeeac75be','c2935382be3e5617','9e560c1277812b6c',NULL,'2026-01-04T00:36:01.000+00:00','2026-01-04T00:37:16.000+00:00',NULL,NULL,'9e560c1277812b6c',NULL,NULL,'2026-01-04T00:37:16.000+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'efe18f7695e0b2da',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"c643e446b17c0cc7","disks":[{"drive":"scsi0","volume":"data:base-90024-disk-0","size":67108864}],"readAt":1767487047745,"moves":[]}',0);
INSERT INTO templates VALUES(60,'web-replica',90026,'127.0.1.1','pve2',1,307,'pve1','2026-01-15T01:05:51.000+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-04T13:40:10.008+00:00','2027-01-04T13:40:10.129+00:00','2026-01-04T00:37:26.207+00:00',NULL,NULL,NULL,'8b84ca644a7ce16e12517249aded104684e0a294',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'b25b7aae7592fc54','78616c825b90c8c3','18d849f2047bc845','6e250a578b9011aa',NULL,'2026-01-04T00:36:01.000+00:00','2026-01-04T00:37:24.000+00:00',NULL,NULL,'6e250a578b9011aa',NULL,NULL,'2026-01-04T00:37:23.521+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'efe18f7695e0b2da',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"b25b7aae7592fc54","disks":[{"drive":"scsi0","volume":"data:base-90026-disk-0","size":67108864}],"readAt":1767487047745,"moves":[]}',0);
INSERT INTO templates VALUES(61,'web',90028,'127.0.2.1','edge1',0,307,'pve1','2026-01-15T01:08:21.000+00:00',0,NULL,'edge','QEMU','PRESENT','2027-01-04T13:40:10.035+00:00','2027-01-04T13:40:10.089+00:00','2026-01-04T00:37:27.745+00:00',NULL,NULL,NULL,'65f905f62763e6b7bad36e7b646057f2e7eff30d',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'b901d403012a6c0a','ae8fcc0257cc6125','81f4b35e8d96fcac','6e250a578b9011aa',NULL,'2026-01-04T00:36:01.000+00:00','2026-01-04T00:37:19.000+00:00',NULL,'lab','6e250a578b9011aa','{"clusterId":"lab","vmid":307,"name":"web","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1767486976000,"builtAt":1767486961000,"history":"CONVERTED","generation":"6e250a578b9011aa"}',NULL,'2026-01-04T00:37:18.521+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'efe18f7695e0b2da',NULL,NULL,'{"settings":{"boot":"c71a50b860030e2b","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"description":"template-hub-settings: efe18f7695e0b2da"}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"b901d403012a6c0a","disks":[{"drive":"scsi0","volume":"data:base-90028-disk-0","size":67108864}],"readAt":1767487047745,"moves":[]}',0);
INSERT INTO templates VALUES(62,'web-replica',90029,'127.0.2.1','edge2',1,90028,'edge1','2026-01-15T01:08:21.000+00:00',0,NULL,'edge','QEMU','PRESENT','2027-01-04T13:40:10.809+00:00','2027-01-04T13:40:10.872+00:00','2026-01-04T00:37:30.356+00:00',NULL,NULL,NULL,'8c81a5f09f985f65b74160cb16f44a8933acaf7f',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'5aeda98624c3535a','99025de1dc601ced','c671ad0f99140509','6e250a578b9011aa',NULL,'2026-01-04T00:36:01.000+00:00','2026-01-04T00:37:28.000+00:00',NULL,NULL,'b901d403012a6c0a',NULL,NULL,'2026-01-04T00:37:27.745+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'efe18f7695e0b2da',NULL,NULL,'{"settings":{"boot":"c71a50b860030e2b","scsi0":"e3b0c44298fc1c14"},"disks":["scsi0"],"description":"template-hub-settings: efe18f7695e0b2da"}',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"5aeda98624c3535a","disks":[{"drive":"scsi0","volume":"data:base-90029-disk-0","size":67108864}],"readAt":1767487050356,"moves":[]}',0);
INSERT INTO template_changes VALUES(1,'2026-01-01T00:00:15.000+00:00','DISCOVERED',1,'edge',800,'tools','edge1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(2,'2026-01-01T00:00:15.000+00:00','DISCOVERED',2,'edge',801,'db','edge1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(3,'2026-01-01T00:00:15.000+00:00','DISCOVERED',3,'edge',802,'cache','edge1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(4,'2026-01-01T00:00:15.000+00:00','DISCOVERED',4,'edge',803,'mail','edge1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(5,'2026-01-01T00:01:17.543+00:00','REPLICATED',5,'edge',90000,'tools-replica','edge2',NULL,3,NULL);
INSERT INTO template_changes VALUES(6,'2026-01-01T00:01:20.109+00:00','REPLICATED',6,'edge',90001,'db-replica','edge2',NULL,3,NULL);
INSERT INTO template_changes VALUES(7,'2026-01-01T00:01:24.477+00:00','REPLICATED',7,'edge',90002,'cache-replica','edge2',NULL,3,NULL);
INSERT INTO template_changes VALUES(8,'2026-01-01T00:01:27.081+00:00','REPLICATED',8,'edge',90003,'mail-replica','edge2',NULL,3,NULL);
INSERT INTO template_changes VALUES(9,'2026-01-02T00:12:16.000+00:00','DISCOVERED',9,'lab',300,'debian','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(10,'2026-01-02T00:12:16.000+00:00','DISCOVERED',10,'lab',301,'ubuntu','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(11,'2026-01-02T00:12:16.000+00:00','DISCOVERED',11,'lab',302,'ubuntu-new','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(12,'2026-01-02T00:12:16.000+00:00','DISCOVERED',12,'lab',303,'stable','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(13,'2026-01-02T00:12:16.000+00:00','DISCOVERED',13,'lab',304,'testing','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(14,'2026-01-02T00:12:16.000+00:00','DISCOVERED',14,'lab',305,'tools','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(15,'2026-01-02T00:12:16.000+00:00','DISCOVERED',15,'lab',306,'shop','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(16,'2026-01-02T00:12:16.000+00:00','DISCOVERED',16,'lab',307,'web','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(17,'2026-01-02T00:12:16.000+00:00','DISCOVERED',17,'lab',308,'legacy','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(18,'2026-01-02T00:12:16.000+00:00','DISCOVERED',18,'lab',309,'postgres','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(19,'2026-01-02T00:12:16.000+00:00','DISCOVERED',19,'lab',310,'redis','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(20,'2026-01-02T00:12:16.000+00:00','DISCOVERED',20,'lab',311,'postfix','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(21,'2026-01-02T00:13:23.757+00:00','REPLICATED',21,'lab',90001,'debian-replica','pve2',NULL,6,NULL);
INSERT INTO template_changes VALUES(22,'2026-01-02T00:13:25.327+00:00','REPLICATED',22,'edge',90004,'debian','edge1',NULL,6,'transferred from another cluster');
INSERT INTO template_changes VALUES(23,'2026-01-02T00:13:27.881+00:00','REPLICATED',23,'edge',90015,'debian-replica','edge2',NULL,7,NULL);
INSERT INTO template_changes VALUES(24,'2026-01-02T00:13:27.988+00:00','REPLICATED',24,'lab',90003,'ubuntu-replica','pve2',NULL,6,NULL);
INSERT INTO template_changes VALUES(25,'2026-01-02T00:13:32.917+00:00','REPLICATED',25,'edge',90005,'ubuntu','edge1',NULL,6,'transferred from another cluster');
INSERT INTO template_changes VALUES(26,'2026-01-02T00:13:33.617+00:00','REPLICATED',26,'lab',90005,'ubuntu-new-replica','pve2',NULL,6,NULL);
INSERT INTO template_changes VALUES(27,'2026-01-02T00:13:35.453+00:00','REPLICATED',27,'edge',90016,'ubuntu-replica','edge2',NULL,8,NULL);
INSERT INTO template_changes VALUES(28,'2026-01-02T00:13:37.456+00:00','REPLICATED',28,'edge',90006,'ubuntu-new','edge1',NULL,6,'transferred from another cluster');
INSERT INTO template_changes VALUES(29,'2026-01-02T00:13:40.119+00:00','REPLICATED',29,'edge',90017,'ubuntu-new-replica','edge2',NULL,9,NULL);
INSERT INTO template_changes VALUES(30,'2026-01-02T00:13:41.826+00:00','REPLICATED',30,'lab',90007,'stable-replica','pve2',NULL,6,NULL);
INSERT INTO template_changes VALUES(31,'2026-01-02T00:13:44.545+00:00','REPLICATED',31,'edge',90007,'stable','edge1',NULL,6,'transferred from another cluster');
INSERT INTO template_changes VALUES(32,'2026-01-02T00:13:48.915+00:00','REPLICATED',32,'edge',90018,'stable-replica','edge2',NULL,10,NULL);
INSERT INTO template_changes VALUES(33,'2026-01-02T00:13:48.945+00:00','REPLICATED',33,'lab',90010,'testing-replica','pve2',NULL,6,NULL);
INSERT INTO template_changes VALUES(34,'2026-01-02T00:13:51.606+00:00','REPLICATED',NULL,'lab',90011,'tools-replica','pve2',NULL,6,NULL);
INSERT INTO template_changes VALUES(35,'2026-01-02T00:13:52.901+00:00','REPLICATED',35,'edge',90008,'testing','edge1',NULL,6,'transferred from another cluster');
INSERT INTO template_changes VALUES(36,'2026-01-02T00:13:55.495+00:00','REPLICATED',36,'lab',90013,'shop-replica','pve2',NULL,6,NULL);
INSERT INTO template_changes VALUES(37,'2026-01-02T00:13:57.342+00:00','REPLICATED',37,'edge',90019,'testing-replica','edge2',NULL,11,NULL);
INSERT INTO template_changes VALUES(38,'2026-01-02T00:14:00.482+00:00','REPLICATED',38,'edge',90009,'shop','edge1',NULL,6,'transferred from another cluster');
INSERT INTO template_changes VALUES(39,'2026-01-02T00:14:03.116+00:00','REPLICATED',NULL,'lab',90015,'web-replica','pve2',NULL,6,NULL);
INSERT INTO template_changes VALUES(40,'2026-01-02T00:14:03.121+00:00','REPLICATED',40,'edge',90020,'shop-replica','edge2',NULL,12,NULL);
INSERT INTO template_changes VALUES(41,'2026-01-02T00:14:04.415+00:00','REPLICATED',NULL,'edge',90010,'web','edge1',NULL,6,'transferred from another cluster');
INSERT INTO template_changes VALUES(42,'2026-01-02T00:14:06.905+00:00','REPLICATED',42,'lab',90017,'legacy-replica','pve2',NULL,6,NULL);
INSERT INTO template_changes VALUES(43,'2026-01-02T00:14:07.062+00:00','REPLICATED',NULL,'edge',90021,'web-replica','edge2',NULL,13,NULL);
INSERT INTO template_changes VALUES(44,'2026-01-02T00:14:12.432+00:00','REPLICATED',44,'edge',90011,'legacy','edge1',NULL,6,'transferred from another cluster');
INSERT INTO template_changes VALUES(45,'2026-01-02T00:14:14.563+00:00','REPLICATED',45,'lab',90019,'postgres-replica','pve2',NULL,6,NULL);
INSERT INTO template_changes VALUES(46,'2026-01-02T00:14:14.989+00:00','REPLICATED',46,'edge',90022,'legacy-replica','edge2',NULL,14,NULL);
INSERT INTO template_changes VALUES(47,'2026-01-02T00:14:15.775+00:00','REPLICATED',47,'edge',90012,'postgres','edge1',NULL,6,'transferred from another cluster');
INSERT INTO template_changes VALUES(48,'2026-01-02T00:14:18.369+00:00','REPLICATED',48,'edge',90023,'postgres-replica','edge2',NULL,15,NULL);
INSERT INTO template_changes VALUES(49,'2026-01-02T00:14:20.147+00:00','REPLICATED',49,'lab',90021,'redis-replica','pve2',NULL,6,NULL);
INSERT INTO template_changes VALUES(50,'2026-01-02T00:14:33.030+00:00','REPLICATED',50,'edge',90013,'redis','edge1',NULL,6,'transferred from another cluster');
INSERT INTO template_changes VALUES(51,'2026-01-02T00:14:35.718+00:00','REPLICATED',51,'lab',90023,'postfix-replica','pve2',NULL,6,NULL);
INSERT INTO template_changes VALUES(52,'2026-01-02T00:14:37.403+00:00','REPLICATED',52,'edge',90024,'redis-replica','edge2',NULL,17,NULL);
INSERT INTO template_changes VALUES(53,'2026-01-02T00:14:40.360+00:00','REPLICATED',53,'edge',90014,'postfix','edge1',NULL,6,'transferred from another cluster');
INSERT INTO template_changes VALUES(54,'2026-01-02T00:14:43.070+00:00','REPLICATED',54,'edge',90025,'postfix-replica','edge2',NULL,18,NULL);
INSERT INTO template_changes VALUES(55,'2026-01-03T00:24:16.000+00:00','DISCOVERED',55,'edge',804,'shop','edge1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(56,'2026-01-03T00:24:16.000+00:00','DISCOVERED',56,'edge',805,'web','edge1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(57,'2026-01-03T00:25:18.584+00:00','REPLICATED',57,'edge',90026,'shop-replica','edge2',NULL,22,NULL);
INSERT INTO template_changes VALUES(58,'2026-01-03T00:25:21.124+00:00','REPLICATED',58,'edge',90027,'web-replica','edge2',NULL,22,NULL);
INSERT INTO template_changes VALUES(59,'2026-01-04T00:36:16.000+00:00','ORPHANED',6,'edge',90001,'db-replica','edge2',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(60,'2026-01-04T00:36:16.000+00:00','ORPHANED',7,'edge',90002,'cache-replica','edge2',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(61,'2026-01-04T00:36:16.000+00:00','ORPHANED',8,'edge',90003,'mail-replica','edge2',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(62,'2026-01-04T00:36:16.000+00:00','MISSING',2,'edge',801,'db','edge1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(63,'2026-01-04T00:36:16.000+00:00','MISSING',3,'edge',802,'cache','edge1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(64,'2026-01-04T00:36:16.000+00:00','MISSING',4,'edge',803,'mail','edge1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(65,'2026-01-04T00:36:16.000+00:00','RENAMED',10,'lab',301,'ubuntu-old','pve1',NULL,NULL,'was ubuntu');
INSERT INTO template_changes VALUES(66,'2026-01-04T00:36:16.000+00:00','RENAMED',11,'lab',302,'ubuntu','pve1',NULL,NULL,'was ubuntu-new');
INSERT INTO template_changes VALUES(67,'2026-01-04T00:36:16.000+00:00','RENAMED',12,'lab',303,'testing','pve1',NULL,NULL,'was stable');
INSERT INTO template_changes VALUES(68,'2026-01-04T00:36:16.000+00:00','RENAMED',13,'lab',304,'stable','pve1',NULL,NULL,'was testing');
INSERT INTO template_changes VALUES(69,'2026-01-04T00:36:16.000+00:00','REBUILT',14,'lab',305,'tools','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(70,'2026-01-04T00:36:16.000+00:00','REBUILT',16,'lab',307,'web','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(71,'2026-01-04T00:36:16.000+00:00','OUTDATED',NULL,'lab',90011,'tools-replica','pve2',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(72,'2026-01-04T00:36:16.000+00:00','OUTDATED',NULL,'lab',90015,'web-replica','pve2',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(73,'2026-01-04T00:36:16.000+00:00','ORPHANED',42,'lab',90017,'legacy-replica','pve2',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(74,'2026-01-04T00:36:16.000+00:00','MISSING',17,'lab',308,'legacy','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(75,'2026-01-04T00:36:16.000+00:00','OUTDATED',NULL,'edge',90010,'namesake-90010-web','edge1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(76,'2026-01-04T00:37:18.521+00:00','REPLICATED',59,'lab',90024,'tools-replica','pve2',NULL,25,NULL);
INSERT INTO template_changes VALUES(77,'2026-01-04T00:37:26.207+00:00','REPLICATED',60,'lab',90026,'web-replica','pve2',NULL,25,NULL);
INSERT INTO template_changes VALUES(78,'2026-01-04T00:37:27.745+00:00','REPLICATED',61,'edge',90028,'web','edge1',NULL,25,'transferred from another cluster');
INSERT INTO template_changes VALUES(79,'2026-01-04T00:37:27.745+00:00','OUTDATED',NULL,'edge',90021,'namesake-90010-web','edge2',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(80,'2026-01-04T00:37:30.356+00:00','REPLICATED',62,'edge',90029,'web-replica','edge2',NULL,26,NULL);
INSERT INTO template_changes VALUES(81,'2026-01-04T00:37:30.638+00:00','REMOVED',NULL,'edge',90021,'namesake-90010-web','edge2',NULL,26,NULL);
INSERT INTO template_changes VALUES(82,'2026-01-04T00:37:30.931+00:00','REMOVED',NULL,'edge',90010,'outdated-90010-web','edge1',NULL,26,NULL);
INSERT INTO template_changes VALUES(83,'2026-01-05T00:48:16.000+00:00','RENAMED',19,'lab',310,'cache','pve1',NULL,NULL,'was redis');
INSERT INTO template_changes VALUES(84,'2026-01-05T00:51:06.000+00:00','OUTDATED',7,'edge',90002,'cache-replica','edge2',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(85,'2026-01-15T01:03:21.283+00:00','REMOVED',NULL,'lab',90015,'previous-90015-web','pve2',NULL,34,NULL);
INSERT INTO template_changes VALUES(86,'2026-01-15T01:03:21.300+00:00','REMOVED',NULL,'lab',90011,'previous-90011-tools','pve2',NULL,34,NULL);
INSERT INTO template_changes VALUES(87,'2026-01-15T01:05:36.000+00:00','RENAMED',18,'lab',309,'db','pve1',NULL,NULL,'was postgres');
INSERT INTO template_changes VALUES(88,'2026-01-15T01:08:21.000+00:00','OUTDATED',6,'edge',90001,'db-replica','edge2',NULL,NULL,NULL);
INSERT INTO hub_events VALUES(1,'2026-01-01T00:01:27.081+00:00','RUN_FINISHED','edge',3,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(2,'2026-01-02T00:13:27.881+00:00','RUN_FINISHED','edge',7,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(3,'2026-01-02T00:13:35.453+00:00','RUN_FINISHED','edge',8,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(4,'2026-01-02T00:13:40.119+00:00','RUN_FINISHED','edge',9,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(5,'2026-01-02T00:13:48.915+00:00','RUN_FINISHED','edge',10,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(6,'2026-01-02T00:13:57.342+00:00','RUN_FINISHED','edge',11,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(7,'2026-01-02T00:14:03.121+00:00','RUN_FINISHED','edge',12,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(8,'2026-01-02T00:14:07.062+00:00','RUN_FINISHED','edge',13,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(9,'2026-01-02T00:14:14.989+00:00','RUN_FINISHED','edge',14,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(10,'2026-01-02T00:14:18.369+00:00','RUN_FINISHED','edge',15,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(11,'2026-01-02T00:14:37.403+00:00','RUN_FINISHED','edge',17,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(12,'2026-01-02T00:14:40.360+00:00','RUN_FINISHED','lab',6,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(13,'2026-01-02T00:14:43.070+00:00','RUN_FINISHED','edge',18,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(14,'2026-01-03T00:25:21.124+00:00','RUN_FINISHED','edge',22,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(15,'2026-01-04T00:37:27.745+00:00','RUN_FINISHED','lab',25,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(16,'2026-01-04T00:37:30.931+00:00','RUN_FINISHED','edge',26,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(17,'2026-01-05T00:51:01.000+00:00','PROBLEM_OPENED','edge',NULL,NULL,'ORIGINAL_MISSING','Original db (801) was deleted, so no more copies can be created. Its image remains in db-replica (90001) on edge2. To have old builds removed automatically, define a family with a keep rule, or set orphans: remove in the policy. Lookups of db fail until it is rebuilt or recovered.',NULL,NULL,NULL,'{"key":"edge/templates/ORIGINAL_MISSING/55c33bac20c06b21","severity":"WARNING","since":"2026-01-04T00:36:16.000Z","nodes":["edge2"],"kind":"ORPHANED","subject":"templates","vmid":90001,"title":"Original deleted","summary":"db (801) was deleted, and 1 replica remains. Lookups of db fail until it is rebuilt or recovered.","remedy":{"label":"Recover","caution":"A full clone of 90001 on edge2 becomes the original db (801) on edge1. Permissions on the VMID, protection and MAC addresses do not come back. Set them again if you need them."},"commands":["template-hub template recover db --cluster edge --from 90001"]}');
INSERT INTO hub_events VALUES(18,'2026-01-05T00:51:01.000+00:00','PROBLEM_OPENED','edge',NULL,NULL,'ORIGINAL_MISSING','Original cache (802) was deleted, so no more copies can be created. Its image remains in cache-replica (90002) on edge2. To have old builds removed automatically, define a family with a keep rule, or set orphans: remove in the policy. Lookups of cache fail until it is rebuilt or recovered.',NULL,NULL,NULL,'{"key":"edge/templates/ORIGINAL_MISSING/199ac5836ea77000","severity":"WARNING","since":"2026-01-04T00:36:16.000Z","nodes":["edge2"],"kind":"ORPHANED","subject":"templates","vmid":90002,"title":"Original deleted","summary":"cache (802) was deleted, and 1 replica remains. Lookups of cache fail until it is rebuilt or recovered.","remedy":{"label":"Recover","caution":"A full clone of 90002 on edge2 becomes the original cache (802) on edge1. Permissions on the VMID, protection and MAC addresses do not come back. Set them again if you need them."},"commands":["template-hub template recover cache --cluster edge --from 90002"]}');
INSERT INTO hub_events VALUES(19,'2026-01-05T00:51:01.000+00:00','PROBLEM_OPENED','edge',NULL,NULL,'ORIGINAL_MISSING','Original mail (803) was deleted, so no more copies can be created. Its image remains in mail-replica (90003) on edge2. To have old builds removed automatically, define a family with a keep rule, or set orphans: remove in the policy. Lookups of mail fail until it is rebuilt or recovered.',NULL,NULL,NULL,'{"key":"edge/templates/ORIGINAL_MISSING/20c66225b43f1c7b","severity":"WARNING","since":"2026-01-04T00:36:16.000Z","nodes":["edge2"],"kind":"ORPHANED","subject":"templates","vmid":90003,"title":"Original deleted","summary":"mail (803) was deleted, and 1 replica remains. Lookups of mail fail until it is rebuilt or recovered.","remedy":{"label":"Recover","caution":"A full clone of 90003 on edge2 becomes the original mail (803) on edge1. Permissions on the VMID, protection and MAC addresses do not come back. Set them again if you need them."},"commands":["template-hub template recover mail --cluster edge --from 90003"]}');
INSERT INTO hub_events VALUES(20,'2026-01-05T00:51:01.000+00:00','PROBLEM_OPENED','lab',NULL,NULL,'ORIGINAL_MISSING','Original legacy (308) was deleted, so no more copies can be created. Its image remains in legacy-replica (90017) on pve2. To have old builds removed automatically, define a family with a keep rule, or set orphans: remove in the policy. Lookups of legacy fail until it is rebuilt or recovered.',NULL,NULL,NULL,'{"key":"lab/templates/ORIGINAL_MISSING/19ffcdd143708bf0","severity":"WARNING","since":"2026-01-04T00:36:16.000Z","nodes":["pve2"],"kind":"ORPHANED","subject":"templates","vmid":90017,"title":"Original deleted","summary":"legacy (308) was deleted, and 1 replica remains. Lookups of legacy fail until it is rebuilt or recovered.","remedy":{"label":"Recover","caution":"A full clone of 90017 on pve2 becomes the original legacy (308) on pve1. Permissions on the VMID, protection and MAC addresses do not come back. Set them again if you need them."},"commands":["template-hub template recover legacy --cluster lab --from 90017"]}');
INSERT INTO hub_events VALUES(21,'2026-01-05T00:51:06.000+00:00','PROBLEM_RESOLVED','edge',NULL,NULL,'ORIGINAL_MISSING','The replicas have an original again',NULL,NULL,NULL,'{"key":"edge/templates/ORIGINAL_MISSING/199ac5836ea77000","severity":"WARNING","since":"2026-01-04T00:36:16.000Z","nodes":["edge2"],"kind":"ORPHANED","subject":"templates","vmid":90002,"title":"Original deleted","summary":"cache (802) was deleted, and 1 replica remains. Lookups of cache fail until it is rebuilt or recovered.","remedy":{"label":"Recover","caution":"A full clone of 90002 on edge2 becomes the original cache (802) on edge1. Permissions on the VMID, protection and MAC addresses do not come back. Set them again if you need them."},"commands":["template-hub template recover cache --cluster edge --from 90002"],"recovered":true}');
INSERT INTO hub_events VALUES(22,'2026-01-05T00:56:06.000+00:00','PROBLEM_OPENED','edge',NULL,NULL,'MAY_BE_NEWER','redis (90013) on edge1 may be an older backup or lack a disk, so the previous image of cache is kept in outdated-90002-cache-replica (90002) on edge2.',NULL,NULL,NULL,'{"key":"edge/removals/MAY_BE_NEWER/199ac5836ea77000","severity":"WARNING","since":"2026-01-05T00:51:06.000Z","nodes":["edge2"],"kind":"PENDING_APPROVAL","subject":"removals","vmid":90002,"title":"Removal needs approval","summary":"redis (90013) on edge1 may be an older backup or lack a disk, so the previous image of cache is kept.","remedy":{"label":"Leave it as it is until you know which images are still needed","caution":null},"commands":[]}');
INSERT INTO hub_events VALUES(23,'2026-01-15T01:03:21.300+00:00','RUN_FINISHED','lab',34,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(24,'2026-01-15T01:08:21.000+00:00','PROBLEM_RESOLVED','edge',NULL,NULL,'ORIGINAL_MISSING','The replicas have an original again',NULL,NULL,NULL,'{"key":"edge/templates/ORIGINAL_MISSING/55c33bac20c06b21","severity":"WARNING","since":"2026-01-04T00:36:16.000Z","nodes":["edge2"],"kind":"ORPHANED","subject":"templates","vmid":90001,"title":"Original deleted","summary":"db (801) was deleted, and 1 replica remains. Lookups of db fail until it is rebuilt or recovered.","remedy":{"label":"Recover","caution":"A full clone of 90001 on edge2 becomes the original db (801) on edge1. Permissions on the VMID, protection and MAC addresses do not come back. Set them again if you need them."},"commands":["template-hub template recover db --cluster edge --from 90001"],"recovered":true}');
INSERT INTO write_counts VALUES('api_tokens',0);
INSERT INTO write_counts VALUES('applied_tags',0);
INSERT INTO write_counts VALUES('audit_events',0);
INSERT INTO write_counts VALUES('channel_moves',0);
INSERT INTO write_counts VALUES('class_machines',0);
INSERT INTO write_counts VALUES('classes',0);
INSERT INTO write_counts VALUES('clusters',234);
INSERT INTO write_counts VALUES('families',0);
INSERT INTO write_counts VALUES('family_channels',0);
INSERT INTO write_counts VALUES('family_versions',0);
INSERT INTO write_counts VALUES('hub_events',24);
INSERT INTO write_counts VALUES('idempotent_results',0);
INSERT INTO write_counts VALUES('image_builds',0);
INSERT INTO write_counts VALUES('leases',994);
INSERT INTO write_counts VALUES('leftover_guests',0);
INSERT INTO write_counts VALUES('link_states',1);
INSERT INTO write_counts VALUES('nodes',48);
INSERT INTO write_counts VALUES('pending_original_removals',0);
INSERT INTO write_counts VALUES('pending_removals',15);
INSERT INTO write_counts VALUES('plan_blockers',0);
INSERT INTO write_counts VALUES('problem_records',131);
INSERT INTO write_counts VALUES('recovery_states',2);
INSERT INTO write_counts VALUES('replication_policies',0);
INSERT INTO write_counts VALUES('replication_runs',713);
INSERT INTO write_counts VALUES('replication_steps',684);
INSERT INTO write_counts VALUES('revoked_builds',0);
INSERT INTO write_counts VALUES('revoked_sessions',0);
INSERT INTO write_counts VALUES('servers',41);
INSERT INTO write_counts VALUES('stage_failures',0);
INSERT INTO write_counts VALUES('storages',12);
INSERT INTO write_counts VALUES('template_changes',96);
INSERT INTO write_counts VALUES('templates',2849);
INSERT INTO write_counts VALUES('version_clones',0);
INSERT INTO write_counts VALUES('webhook_deliveries',0);
INSERT INTO write_counts VALUES('webhooks',0);
INSERT INTO changed_rows VALUES('Cluster','edge','edge',2446);
INSERT INTO changed_rows VALUES('Cluster','lab','lab',2440);
INSERT INTO changed_rows VALUES('Feed','c0961ff0cc76',NULL,0);
INSERT INTO changed_rows VALUES('Placements','edge','edge',2445);
INSERT INTO changed_rows VALUES('Placements','lab','lab',2334);
INSERT INTO changed_rows VALUES('ReplicationRun','1','lab',49);
INSERT INTO changed_rows VALUES('ReplicationRun','10','edge',932);
INSERT INTO changed_rows VALUES('ReplicationRun','11','edge',1138);
INSERT INTO changed_rows VALUES('ReplicationRun','12','edge',1258);
INSERT INTO changed_rows VALUES('ReplicationRun','13','edge',1391);
INSERT INTO changed_rows VALUES('ReplicationRun','14','edge',1537);
INSERT INTO changed_rows VALUES('ReplicationRun','15','edge',1644);
INSERT INTO changed_rows VALUES('ReplicationRun','16','lab',1669);
INSERT INTO changed_rows VALUES('ReplicationRun','17','edge',1806);
INSERT INTO changed_rows VALUES('ReplicationRun','18','edge',1880);
INSERT INTO changed_rows VALUES('ReplicationRun','19','lab',1888);
INSERT INTO changed_rows VALUES('ReplicationRun','2','edge',47);
INSERT INTO changed_rows VALUES('ReplicationRun','20','edge',1901);
INSERT INTO changed_rows VALUES('ReplicationRun','21','lab',1903);
INSERT INTO changed_rows VALUES('ReplicationRun','22','edge',2007);
INSERT INTO changed_rows VALUES('ReplicationRun','23','lab',2027);
INSERT INTO changed_rows VALUES('ReplicationRun','24','edge',2025);
INSERT INTO changed_rows VALUES('ReplicationRun','25','lab',2239);
INSERT INTO changed_rows VALUES('ReplicationRun','26','edge',2322);
INSERT INTO changed_rows VALUES('ReplicationRun','27','lab',2337);
INSERT INTO changed_rows VALUES('ReplicationRun','28','lab',2344);
INSERT INTO changed_rows VALUES('ReplicationRun','29','lab',2359);
INSERT INTO changed_rows VALUES('ReplicationRun','3','edge',227);
INSERT INTO changed_rows VALUES('ReplicationRun','30','edge',2357);
INSERT INTO changed_rows VALUES('ReplicationRun','31','edge',2386);
INSERT INTO changed_rows VALUES('ReplicationRun','32','lab',2388);
INSERT INTO changed_rows VALUES('ReplicationRun','33','edge',2402);
INSERT INTO changed_rows VALUES('ReplicationRun','34','lab',2434);
INSERT INTO changed_rows VALUES('ReplicationRun','4','lab',245);
INSERT INTO changed_rows VALUES('ReplicationRun','5','edge',243);
INSERT INTO changed_rows VALUES('ReplicationRun','6','lab',1834);
INSERT INTO changed_rows VALUES('ReplicationRun','7','edge',519);
INSERT INTO changed_rows VALUES('ReplicationRun','8','edge',695);
INSERT INTO changed_rows VALUES('ReplicationRun','9','edge',791);
INSERT INTO changed_rows VALUES('ReplicationStep','1','edge',107);
INSERT INTO changed_rows VALUES('ReplicationStep','10','lab',978);
INSERT INTO changed_rows VALUES('ReplicationStep','11','lab',1087);
INSERT INTO changed_rows VALUES('ReplicationStep','12','lab',1231);
INSERT INTO changed_rows VALUES('ReplicationStep','13','lab',1360);
INSERT INTO changed_rows VALUES('ReplicationStep','14','lab',1489);
INSERT INTO changed_rows VALUES('ReplicationStep','15','lab',1653);
INSERT INTO changed_rows VALUES('ReplicationStep','16','lab',1782);
INSERT INTO changed_rows VALUES('ReplicationStep','17','lab',430);
INSERT INTO changed_rows VALUES('ReplicationStep','18','lab',596);
INSERT INTO changed_rows VALUES('ReplicationStep','19','lab',707);
INSERT INTO changed_rows VALUES('ReplicationStep','2','edge',142);
INSERT INTO changed_rows VALUES('ReplicationStep','20','lab',840);
INSERT INTO changed_rows VALUES('ReplicationStep','21','lab',1014);
INSERT INTO changed_rows VALUES('ReplicationStep','22','lab',1150);
INSERT INTO changed_rows VALUES('ReplicationStep','23','lab',1286);
INSERT INTO changed_rows VALUES('ReplicationStep','24','lab',1439);
INSERT INTO changed_rows VALUES('ReplicationStep','25','lab',1552);
INSERT INTO changed_rows VALUES('ReplicationStep','26','lab',1707);
INSERT INTO changed_rows VALUES('ReplicationStep','27','lab',1817);
INSERT INTO changed_rows VALUES('ReplicationStep','28','edge',508);
INSERT INTO changed_rows VALUES('ReplicationStep','29','edge',683);
INSERT INTO changed_rows VALUES('ReplicationStep','3','edge',178);
INSERT INTO changed_rows VALUES('ReplicationStep','30','edge',780);
INSERT INTO changed_rows VALUES('ReplicationStep','31','edge',923);
INSERT INTO changed_rows VALUES('ReplicationStep','32','edge',1126);
INSERT INTO changed_rows VALUES('ReplicationStep','33','edge',1249);
INSERT INTO changed_rows VALUES('ReplicationStep','34','edge',1380);
INSERT INTO changed_rows VALUES('ReplicationStep','35','edge',1525);
INSERT INTO changed_rows VALUES('ReplicationStep','36','edge',1635);
INSERT INTO changed_rows VALUES('ReplicationStep','37','edge',1795);
INSERT INTO changed_rows VALUES('ReplicationStep','38','edge',1869);
INSERT INTO changed_rows VALUES('ReplicationStep','39','edge',1958);
INSERT INTO changed_rows VALUES('ReplicationStep','4','edge',213);
INSERT INTO changed_rows VALUES('ReplicationStep','40','edge',1993);
INSERT INTO changed_rows VALUES('ReplicationStep','41','lab',2125);
INSERT INTO changed_rows VALUES('ReplicationStep','42','lab',2191);
INSERT INTO changed_rows VALUES('ReplicationStep','43','lab',2206);
INSERT INTO changed_rows VALUES('ReplicationStep','44','edge',2277);
INSERT INTO changed_rows VALUES('ReplicationStep','45','edge',2298);
INSERT INTO changed_rows VALUES('ReplicationStep','46','edge',2315);
INSERT INTO changed_rows VALUES('ReplicationStep','47','lab',2425);
INSERT INTO changed_rows VALUES('ReplicationStep','48','lab',2418);
INSERT INTO changed_rows VALUES('ReplicationStep','5','lab',388);
INSERT INTO changed_rows VALUES('ReplicationStep','6','lab',524);
INSERT INTO changed_rows VALUES('ReplicationStep','7','lab',641);
INSERT INTO changed_rows VALUES('ReplicationStep','8','lab',798);
INSERT INTO changed_rows VALUES('ReplicationStep','9','lab',939);
INSERT INTO changed_rows VALUES('RunState','1','lab',48);
INSERT INTO changed_rows VALUES('RunState','10','edge',931);
INSERT INTO changed_rows VALUES('RunState','11','edge',1137);
INSERT INTO changed_rows VALUES('RunState','12','edge',1257);
INSERT INTO changed_rows VALUES('RunState','13','edge',1390);
INSERT INTO changed_rows VALUES('RunState','14','edge',1536);
INSERT INTO changed_rows VALUES('RunState','15','edge',1643);
INSERT INTO changed_rows VALUES('RunState','16','lab',1668);
INSERT INTO changed_rows VALUES('RunState','17','edge',1805);
INSERT INTO changed_rows VALUES('RunState','18','edge',1879);
INSERT INTO changed_rows VALUES('RunState','19','lab',1887);
INSERT INTO changed_rows VALUES('RunState','2','edge',46);
INSERT INTO changed_rows VALUES('RunState','20','edge',1900);
INSERT INTO changed_rows VALUES('RunState','21','lab',1902);
INSERT INTO changed_rows VALUES('RunState','22','edge',2006);
INSERT INTO changed_rows VALUES('RunState','23','lab',2026);
INSERT INTO changed_rows VALUES('RunState','24','edge',2024);
INSERT INTO changed_rows VALUES('RunState','25','lab',2238);
INSERT INTO changed_rows VALUES('RunState','26','edge',2321);
INSERT INTO changed_rows VALUES('RunState','27','lab',2336);
INSERT INTO changed_rows VALUES('RunState','28','lab',2343);
INSERT INTO changed_rows VALUES('RunState','29','lab',2358);
INSERT INTO changed_rows VALUES('RunState','3','edge',226);
INSERT INTO changed_rows VALUES('RunState','30','edge',2356);
INSERT INTO changed_rows VALUES('RunState','31','edge',2385);
INSERT INTO changed_rows VALUES('RunState','32','lab',2387);
INSERT INTO changed_rows VALUES('RunState','33','edge',2401);
INSERT INTO changed_rows VALUES('RunState','34','lab',2433);
INSERT INTO changed_rows VALUES('RunState','4','lab',244);
INSERT INTO changed_rows VALUES('RunState','5','edge',242);
INSERT INTO changed_rows VALUES('RunState','6','lab',1833);
INSERT INTO changed_rows VALUES('RunState','7','edge',518);
INSERT INTO changed_rows VALUES('RunState','8','edge',694);
INSERT INTO changed_rows VALUES('RunState','9','edge',790);
INSERT INTO changed_rows VALUES('StepState','1','edge',106);
INSERT INTO changed_rows VALUES('StepState','10','lab',977);
INSERT INTO changed_rows VALUES('StepState','11','lab',1086);
INSERT INTO changed_rows VALUES('StepState','12','lab',1230);
INSERT INTO changed_rows VALUES('StepState','13','lab',1359);
INSERT INTO changed_rows VALUES('StepState','14','lab',1488);
INSERT INTO changed_rows VALUES('StepState','15','lab',1652);
INSERT INTO changed_rows VALUES('StepState','16','lab',1781);
INSERT INTO changed_rows VALUES('StepState','17','lab',429);
INSERT INTO changed_rows VALUES('StepState','18','lab',595);
INSERT INTO changed_rows VALUES('StepState','19','lab',706);
INSERT INTO changed_rows VALUES('StepState','2','edge',141);
INSERT INTO changed_rows VALUES('StepState','20','lab',839);
INSERT INTO changed_rows VALUES('StepState','21','lab',1013);
INSERT INTO changed_rows VALUES('StepState','22','lab',1149);
INSERT INTO changed_rows VALUES('StepState','23','lab',1285);
INSERT INTO changed_rows VALUES('StepState','24','lab',1438);
INSERT INTO changed_rows VALUES('StepState','25','lab',1551);
INSERT INTO changed_rows VALUES('StepState','26','lab',1706);
INSERT INTO changed_rows VALUES('StepState','27','lab',1816);
INSERT INTO changed_rows VALUES('StepState','28','edge',507);
INSERT INTO changed_rows VALUES('StepState','29','edge',682);
INSERT INTO changed_rows VALUES('StepState','3','edge',177);
INSERT INTO changed_rows VALUES('StepState','30','edge',779);
INSERT INTO changed_rows VALUES('StepState','31','edge',922);
INSERT INTO changed_rows VALUES('StepState','32','edge',1125);
INSERT INTO changed_rows VALUES('StepState','33','edge',1248);
INSERT INTO changed_rows VALUES('StepState','34','edge',1379);
INSERT INTO changed_rows VALUES('StepState','35','edge',1524);
INSERT INTO changed_rows VALUES('StepState','36','edge',1634);
INSERT INTO changed_rows VALUES('StepState','37','edge',1794);
INSERT INTO changed_rows VALUES('StepState','38','edge',1868);
INSERT INTO changed_rows VALUES('StepState','39','edge',1957);
INSERT INTO changed_rows VALUES('StepState','4','edge',212);
INSERT INTO changed_rows VALUES('StepState','40','edge',1992);
INSERT INTO changed_rows VALUES('StepState','41','lab',2124);
INSERT INTO changed_rows VALUES('StepState','42','lab',2190);
INSERT INTO changed_rows VALUES('StepState','43','lab',2205);
INSERT INTO changed_rows VALUES('StepState','44','edge',2276);
INSERT INTO changed_rows VALUES('StepState','45','edge',2297);
INSERT INTO changed_rows VALUES('StepState','46','edge',2314);
INSERT INTO changed_rows VALUES('StepState','47','lab',2424);
INSERT INTO changed_rows VALUES('StepState','48','lab',2417);
INSERT INTO changed_rows VALUES('StepState','5','lab',387);
INSERT INTO changed_rows VALUES('StepState','6','lab',523);
INSERT INTO changed_rows VALUES('StepState','7','lab',640);
INSERT INTO changed_rows VALUES('StepState','8','lab',797);
INSERT INTO changed_rows VALUES('StepState','9','lab',938);
INSERT INTO changed_rows VALUES('Template','1','edge',52);
INSERT INTO changed_rows VALUES('Template','10','lab',2044);
INSERT INTO changed_rows VALUES('Template','11','lab',2045);
INSERT INTO changed_rows VALUES('Template','12','lab',2046);
INSERT INTO changed_rows VALUES('Template','13','lab',2047);
INSERT INTO changed_rows VALUES('Template','14','lab',2048);
INSERT INTO changed_rows VALUES('Template','15','lab',254);
INSERT INTO changed_rows VALUES('Template','16','lab',2049);
INSERT INTO changed_rows VALUES('Template','17','lab',2053);
INSERT INTO changed_rows VALUES('Template','18','lab',2436);
INSERT INTO changed_rows VALUES('Template','19','lab',2361);
INSERT INTO changed_rows VALUES('Template','2','edge',2033);
INSERT INTO changed_rows VALUES('Template','20','lab',259);
INSERT INTO changed_rows VALUES('Template','21','lab',561);
INSERT INTO changed_rows VALUES('Template','22','edge',444);
INSERT INTO changed_rows VALUES('Template','23','edge',515);
INSERT INTO changed_rows VALUES('Template','24','lab',2078);
INSERT INTO changed_rows VALUES('Template','25','edge',2064);
INSERT INTO changed_rows VALUES('Template','26','lab',2079);
INSERT INTO changed_rows VALUES('Template','27','edge',691);
INSERT INTO changed_rows VALUES('Template','28','edge',2065);
INSERT INTO changed_rows VALUES('Template','29','edge',787);
INSERT INTO changed_rows VALUES('Template','3','edge',2034);
INSERT INTO changed_rows VALUES('Template','30','lab',2080);
INSERT INTO changed_rows VALUES('Template','31','edge',2066);
INSERT INTO changed_rows VALUES('Template','32','edge',930);
INSERT INTO changed_rows VALUES('Template','33','lab',2081);
INSERT INTO changed_rows VALUES('Template','34','lab',2427);
INSERT INTO changed_rows VALUES('Template','35','edge',2067);
INSERT INTO changed_rows VALUES('Template','36','lab',1208);
INSERT INTO changed_rows VALUES('Template','37','edge',1134);
INSERT INTO changed_rows VALUES('Template','38','edge',1915);
INSERT INTO changed_rows VALUES('Template','39','lab',2420);
INSERT INTO changed_rows VALUES('Template','4','edge',2035);
INSERT INTO changed_rows VALUES('Template','40','edge',2009);
INSERT INTO changed_rows VALUES('Template','41','edge',2317);
INSERT INTO changed_rows VALUES('Template','42','lab',2052);
INSERT INTO changed_rows VALUES('Template','43','edge',2300);
INSERT INTO changed_rows VALUES('Template','44','edge',2070);
INSERT INTO changed_rows VALUES('Template','45','lab',2441);
INSERT INTO changed_rows VALUES('Template','46','edge',1533);
INSERT INTO changed_rows VALUES('Template','47','edge',2438);
INSERT INTO changed_rows VALUES('Template','48','edge',1642);
INSERT INTO changed_rows VALUES('Template','49','lab',2366);
INSERT INTO changed_rows VALUES('Template','5','edge',220);
INSERT INTO changed_rows VALUES('Template','50','edge',2363);
INSERT INTO changed_rows VALUES('Template','51','lab',1826);
INSERT INTO changed_rows VALUES('Template','52','edge',1802);
INSERT INTO changed_rows VALUES('Template','53','edge',1823);
INSERT INTO changed_rows VALUES('Template','54','edge',1876);
INSERT INTO changed_rows VALUES('Template','55','edge',1906);
INSERT INTO changed_rows VALUES('Template','56','edge',1907);
INSERT INTO changed_rows VALUES('Template','57','edge',2000);
INSERT INTO changed_rows VALUES('Template','58','edge',2288);
INSERT INTO changed_rows VALUES('Template','59','lab',2219);
INSERT INTO changed_rows VALUES('Template','6','edge',2447);
INSERT INTO changed_rows VALUES('Template','60','lab',2220);
INSERT INTO changed_rows VALUES('Template','61','edge',2215);
INSERT INTO changed_rows VALUES('Template','62','edge',2284);
INSERT INTO changed_rows VALUES('Template','7','edge',2372);
INSERT INTO changed_rows VALUES('Template','8','edge',2032);
INSERT INTO changed_rows VALUES('Template','9','lab',248);
INSERT INTO changed_rows VALUES('TemplateChange','1','edge',56);
INSERT INTO changed_rows VALUES('TemplateChange','10','lab',261);
INSERT INTO changed_rows VALUES('TemplateChange','11','lab',262);
INSERT INTO changed_rows VALUES('TemplateChange','12','lab',263);
INSERT INTO changed_rows VALUES('TemplateChange','13','lab',264);
INSERT INTO changed_rows VALUES('TemplateChange','14','lab',265);
INSERT INTO changed_rows VALUES('TemplateChange','15','lab',266);
INSERT INTO changed_rows VALUES('TemplateChange','16','lab',267);
INSERT INTO changed_rows VALUES('TemplateChange','17','lab',268);
INSERT INTO changed_rows VALUES('TemplateChange','18','lab',269);
INSERT INTO changed_rows VALUES('TemplateChange','19','lab',270);
INSERT INTO changed_rows VALUES('TemplateChange','2','edge',57);
INSERT INTO changed_rows VALUES('TemplateChange','20','lab',271);
INSERT INTO changed_rows VALUES('TemplateChange','21','lab',390);
INSERT INTO changed_rows VALUES('TemplateChange','22','edge',432);
INSERT INTO changed_rows VALUES('TemplateChange','23','edge',510);
INSERT INTO changed_rows VALUES('TemplateChange','24','lab',526);
INSERT INTO changed_rows VALUES('TemplateChange','25','edge',598);
INSERT INTO changed_rows VALUES('TemplateChange','26','lab',643);
INSERT INTO changed_rows VALUES('TemplateChange','27','edge',685);
INSERT INTO changed_rows VALUES('TemplateChange','28','edge',709);
INSERT INTO changed_rows VALUES('TemplateChange','29','edge',782);
INSERT INTO changed_rows VALUES('TemplateChange','3','edge',58);
INSERT INTO changed_rows VALUES('TemplateChange','30','lab',800);
INSERT INTO changed_rows VALUES('TemplateChange','31','edge',842);
INSERT INTO changed_rows VALUES('TemplateChange','32','edge',925);
INSERT INTO changed_rows VALUES('TemplateChange','33','lab',941);
INSERT INTO changed_rows VALUES('TemplateChange','34','lab',980);
INSERT INTO changed_rows VALUES('TemplateChange','35','edge',1016);
INSERT INTO changed_rows VALUES('TemplateChange','36','lab',1089);
INSERT INTO changed_rows VALUES('TemplateChange','37','edge',1128);
INSERT INTO changed_rows VALUES('TemplateChange','38','edge',1152);
INSERT INTO changed_rows VALUES('TemplateChange','39','lab',1233);
INSERT INTO changed_rows VALUES('TemplateChange','4','edge',59);
INSERT INTO changed_rows VALUES('TemplateChange','40','edge',1251);
INSERT INTO changed_rows VALUES('TemplateChange','41','edge',1288);
INSERT INTO changed_rows VALUES('TemplateChange','42','lab',1362);
INSERT INTO changed_rows VALUES('TemplateChange','43','edge',1382);
INSERT INTO changed_rows VALUES('TemplateChange','44','edge',1441);
INSERT INTO changed_rows VALUES('TemplateChange','45','lab',1491);
INSERT INTO changed_rows VALUES('TemplateChange','46','edge',1527);
INSERT INTO changed_rows VALUES('TemplateChange','47','edge',1554);
INSERT INTO changed_rows VALUES('TemplateChange','48','edge',1637);
INSERT INTO changed_rows VALUES('TemplateChange','49','lab',1655);
INSERT INTO changed_rows VALUES('TemplateChange','5','edge',109);
INSERT INTO changed_rows VALUES('TemplateChange','50','edge',1709);
INSERT INTO changed_rows VALUES('TemplateChange','51','lab',1784);
INSERT INTO changed_rows VALUES('TemplateChange','52','edge',1797);
INSERT INTO changed_rows VALUES('TemplateChange','53','edge',1819);
INSERT INTO changed_rows VALUES('TemplateChange','54','edge',1871);
INSERT INTO changed_rows VALUES('TemplateChange','55','edge',1908);
INSERT INTO changed_rows VALUES('TemplateChange','56','edge',1909);
INSERT INTO changed_rows VALUES('TemplateChange','57','edge',1960);
INSERT INTO changed_rows VALUES('TemplateChange','58','edge',1995);
INSERT INTO changed_rows VALUES('TemplateChange','59','edge',2036);
INSERT INTO changed_rows VALUES('TemplateChange','6','edge',144);
INSERT INTO changed_rows VALUES('TemplateChange','60','edge',2037);
INSERT INTO changed_rows VALUES('TemplateChange','61','edge',2038);
INSERT INTO changed_rows VALUES('TemplateChange','62','edge',2039);
INSERT INTO changed_rows VALUES('TemplateChange','63','edge',2040);
INSERT INTO changed_rows VALUES('TemplateChange','64','edge',2041);
INSERT INTO changed_rows VALUES('TemplateChange','65','lab',2054);
INSERT INTO changed_rows VALUES('TemplateChange','66','lab',2055);
INSERT INTO changed_rows VALUES('TemplateChange','67','lab',2056);
INSERT INTO changed_rows VALUES('TemplateChange','68','lab',2057);
INSERT INTO changed_rows VALUES('TemplateChange','69','lab',2058);
INSERT INTO changed_rows VALUES('TemplateChange','7','edge',180);
INSERT INTO changed_rows VALUES('TemplateChange','70','lab',2059);
INSERT INTO changed_rows VALUES('TemplateChange','71','lab',2060);
INSERT INTO changed_rows VALUES('TemplateChange','72','lab',2061);
INSERT INTO changed_rows VALUES('TemplateChange','73','lab',2062);
INSERT INTO changed_rows VALUES('TemplateChange','74','lab',2063);
INSERT INTO changed_rows VALUES('TemplateChange','75','edge',2069);
INSERT INTO changed_rows VALUES('TemplateChange','76','lab',2127);
INSERT INTO changed_rows VALUES('TemplateChange','77','lab',2193);
INSERT INTO changed_rows VALUES('TemplateChange','78','edge',2208);
INSERT INTO changed_rows VALUES('TemplateChange','79','edge',2216);
INSERT INTO changed_rows VALUES('TemplateChange','8','edge',215);
INSERT INTO changed_rows VALUES('TemplateChange','80','edge',2279);
INSERT INTO changed_rows VALUES('TemplateChange','81','edge',2301);
INSERT INTO changed_rows VALUES('TemplateChange','82','edge',2318);
INSERT INTO changed_rows VALUES('TemplateChange','83','lab',2362);
INSERT INTO changed_rows VALUES('TemplateChange','84','edge',2369);
INSERT INTO changed_rows VALUES('TemplateChange','85','lab',2421);
INSERT INTO changed_rows VALUES('TemplateChange','86','lab',2428);
INSERT INTO changed_rows VALUES('TemplateChange','87','lab',2437);
INSERT INTO changed_rows VALUES('TemplateChange','88','edge',2444);
INSERT INTO changed_rows VALUES('TemplateChange','9','lab',260);
DELETE FROM sqlite_sequence;
INSERT INTO sqlite_sequence VALUES('replication_runs',34);
INSERT INTO sqlite_sequence VALUES('nodes',4);
INSERT INTO sqlite_sequence VALUES('storages',12);
INSERT INTO sqlite_sequence VALUES('templates',62);
INSERT INTO sqlite_sequence VALUES('template_changes',88);
INSERT INTO sqlite_sequence VALUES('replication_steps',48);
INSERT INTO sqlite_sequence VALUES('hub_events',24);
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
CREATE TRIGGER "noted_templates_template_update" AFTER UPDATE ON "templates" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."proxmox_vmid" IS DISTINCT FROM NEW."proxmox_vmid" OR OLD."cluster_ip" IS DISTINCT FROM NEW."cluster_ip" OR OLD."node" IS DISTINCT FROM NEW."node" OR OLD."is_replica" IS DISTINCT FROM NEW."is_replica" OR OLD."source_vmid" IS DISTINCT FROM NEW."source_vmid" OR OLD."source_node" IS DISTINCT FROM NEW."source_node" OR OLD."is_class_template" IS DISTINCT FROM NEW."is_class_template" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."state" IS DISTINCT FROM NEW."state" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."discovered_at" IS DISTINCT FROM NEW."discovered_at" OR OLD."missing_since" IS DISTINCT FROM NEW."missing_since" OR OLD."assigned_name" IS DISTINCT FROM NEW."assigned_name" OR OLD."version_id" IS DISTINCT FROM NEW."version_id" OR OLD."config_digest" IS DISTINCT FROM NEW."config_digest" OR OLD."cores" IS DISTINCT FROM NEW."cores" OR OLD."memory_bytes" IS DISTINCT FROM NEW."memory_bytes" OR OLD."os_type" IS DISTINCT FROM NEW."os_type" OR OLD."boot_cd_drive" IS DISTINCT FROM NEW."boot_cd_drive" OR OLD."boot_iso" IS DISTINCT FROM NEW."boot_iso" OR OLD."tags" IS DISTINCT FROM NEW."tags" OR OLD."pool" IS DISTINCT FROM NEW."pool" OR OLD."data_disks" IS DISTINCT FROM NEW."data_disks" OR OLD."disk_bytes" IS DISTINCT FROM NEW."disk_bytes" OR OLD."storage_names" IS DISTINCT FROM NEW."storage_names" OR OLD."clone_storage_names" IS DISTINCT FROM NEW."clone_storage_names" OR OLD."on_shared_storage" IS DISTINCT FROM NEW."on_shared_storage" OR OLD."linked_clones" IS DISTINCT FROM NEW."linked_clones" OR OLD."generation" IS DISTINCT FROM NEW."generation" OR OLD."machine_id" IS DISTINCT FROM NEW."machine_id" OR OLD."identity" IS DISTINCT FROM NEW."identity" OR OLD."build_id" IS DISTINCT FROM NEW."build_id" OR OLD."history" IS DISTINCT FROM NEW."history" OR OLD."built_at" IS DISTINCT FROM NEW."built_at" OR OLD."disk_created_at" IS DISTINCT FROM NEW."disk_created_at" OR OLD."reopened_at" IS DISTINCT FROM NEW."reopened_at" OR OLD."source_cluster_id" IS DISTINCT FROM NEW."source_cluster_id" OR OLD."source_generation" IS DISTINCT FROM NEW."source_generation" OR OLD."source_profile" IS DISTINCT FROM NEW."source_profile" OR OLD."previous_profile" IS DISTINCT FROM NEW."previous_profile" OR OLD."copied_at" IS DISTINCT FROM NEW."copied_at" OR OLD."orphaned_at" IS DISTINCT FROM NEW."orphaned_at" OR OLD."may_be_newer" IS DISTINCT FROM NEW."may_be_newer" OR OLD."has_lost_marker" IS DISTINCT FROM NEW."has_lost_marker" OR OLD."integrity" IS DISTINCT FROM NEW."integrity" OR OLD."integrity_code" IS DISTINCT FROM NEW."integrity_code" OR OLD."integrity_detail" IS DISTINCT FROM NEW."integrity_detail" OR OLD."settings_baseline" IS DISTINCT FROM NEW."settings_baseline" OR OLD."edit_decision" IS DISTINCT FROM NEW."edit_decision" OR OLD."original_baseline" IS DISTINCT FROM NEW."original_baseline" OR OLD."compared_settings" IS DISTINCT FROM NEW."compared_settings" OR OLD."visible_digest" IS DISTINCT FROM NEW."visible_digest" OR OLD."password_changed_at" IS DISTINCT FROM NEW."password_changed_at" OR OLD."current_since" IS DISTINCT FROM NEW."current_since" OR OLD."replaced_at" IS DISTINCT FROM NEW."replaced_at" OR OLD."kept_until" IS DISTINCT FROM NEW."kept_until" OR OLD."previous_lost_at" IS DISTINCT FROM NEW."previous_lost_at" OR OLD."imported" IS DISTINCT FROM NEW."imported" OR OLD."original_template_id" IS DISTINCT FROM NEW."original_template_id" OR OLD."created_by" IS DISTINCT FROM NEW."created_by" OR OLD."is_base_copy" IS DISTINCT FROM NEW."is_base_copy" OR OLD."disk_record" IS DISTINCT FROM NEW."disk_record" OR OLD."replicate" IS DISTINCT FROM NEW."replicate" BEGIN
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
CREATE TRIGGER "noted_replication_runs_runstate_insert" AFTER INSERT ON "replication_runs" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('RunState', NEW."id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_replication_runs_runstate_update" AFTER UPDATE ON "replication_runs" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."trigger" IS DISTINCT FROM NEW."trigger" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."outcome" IS DISTINCT FROM NEW."outcome" OR OLD."request" IS DISTINCT FROM NEW."request" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."family" IS DISTINCT FROM NEW."family" OR OLD."idempotency_key" IS DISTINCT FROM NEW."idempotency_key" OR OLD."steps_total" IS DISTINCT FROM NEW."steps_total" OR OLD."steps_done" IS DISTINCT FROM NEW."steps_done" OR OLD."steps_failed" IS DISTINCT FROM NEW."steps_failed" OR OLD."bytes_total" IS DISTINCT FROM NEW."bytes_total" OR OLD."requeued_at" IS DISTINCT FROM NEW."requeued_at" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."cancel_requested_at" IS DISTINCT FROM NEW."cancel_requested_at" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."started_at" IS DISTINCT FROM NEW."started_at" OR OLD."finished_at" IS DISTINCT FROM NEW."finished_at" BEGIN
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
