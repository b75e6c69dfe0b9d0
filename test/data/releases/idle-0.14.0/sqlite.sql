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
INSERT INTO _prisma_migrations VALUES('c0318be0-d872-4d54-b71b-5fca1b1d7ee9','dde50aadb002b1fcd805d5b3fba3ac148f044e4e5877b11fc72be641ec555356','2027-01-09 13:14:01','20270102000000_initial',NULL,NULL,'2027-01-09 13:14:01',1);
INSERT INTO _prisma_migrations VALUES('a3850417-fabd-4b55-b82e-8b6085f5c7c8','b34072bb20c9af1ac3a0a3c78522474b97e163f2899931d3e676854ae1fa9802','2027-01-09 13:14:01','20270102114529_base_copies',NULL,NULL,'2027-01-09 13:14:01',1);
INSERT INTO _prisma_migrations VALUES('c0f06d78-45fe-427b-911c-3d15b8692f64','9cd99682b4192d88b2a6df1d6ab67657c754a55412ff871d2d88da4976c5e857','2027-01-09 13:14:01','20270102114721_class_deleted_at',NULL,NULL,'2027-01-09 13:14:01',1);
INSERT INTO _prisma_migrations VALUES('636e554c-d41c-4c75-8fae-a7b4b854f652','0983c8c2474f18152b093842104ef9aef25f03fb78861c9e681da2249a64a385','2027-01-09 13:14:01','20270102114736_class_replicate_run',NULL,NULL,'2027-01-09 13:14:01',1);
INSERT INTO _prisma_migrations VALUES('a66d6ea5-fb03-4ce2-b8dd-c30b58dc2b1e','c35f51637a55b732b77c4172778fe2bde79120e9b340e1d0de095b417158ce6b','2027-01-09 13:14:01','20270102121946_disk_record',NULL,NULL,'2027-01-09 13:14:01',1);
INSERT INTO _prisma_migrations VALUES('e8a1339c-7717-4ddd-a7f1-566e367c714a','fa56f968230d3a66899c0a63f747fb54bf263248c3e6619503c70b9737e68c3a','2027-01-09 13:14:01','20270103021126_refused_tags',NULL,NULL,'2027-01-09 13:14:01',1);
INSERT INTO _prisma_migrations VALUES('dc848a9c-7763-4254-9005-889dc5779338','c221c8de106878cf6f6fd5c556bcd81a436afcb0e61ce814623d79b85a9e4310','2027-01-09 13:14:01','20270103155445_base_order',NULL,NULL,'2027-01-09 13:14:01',1);
INSERT INTO _prisma_migrations VALUES('d5333e42-b26a-4160-984b-e09b43727640','f55e27f0a4c02b45a57dde6c795627e7803c188db6922b98d84bd32fd8b3d3f8','2027-01-09 13:14:01','20270103171000_rejected_reload',NULL,NULL,'2027-01-09 13:14:01',1);
INSERT INTO audit_events VALUES(1,'2027-01-09T13:14:00.891+00:00','command line',NULL,'ADMIN',NULL,'createWebhook','{"secret":"***","url":"http://127.0.0.1:40463/***"}',NULL,0,'DONE',NULL,NULL,1);
INSERT INTO clusters VALUES('lab','lab','127.0.1.1',8006,1,0,'lab','9.2.11',1,NULL,NULL,NULL,NULL,NULL,NULL,'{}',NULL,'[]','[]','[]','{"newWork":"IMMINENT","dueWork":[]}','{"90000":90020}',0,NULL,NULL,'ONLINE','2027-01-09T13:14:00.891+00:00',300,'2027-01-09T13:14:00.891+00:00','2027-01-09T13:18:00.891+00:00','2027-01-09T13:18:00.891+00:00',NULL,NULL,NULL,'{"pve1":{"seenAt":"2027-01-09T13:18:00.891Z","used":2863311530},"pve2":{"seenAt":"2027-01-09T13:18:00.891Z","used":2863311530},"pve3":{"seenAt":"2027-01-09T13:18:00.891Z","used":2863311530},"pve1/dir":{"seenAt":"2027-01-09T13:18:00.891Z","total":536870912000,"available":536854134784},"pve1/nas":{"seenAt":"2027-01-09T13:18:00.891Z","total":536870912000,"available":536820580352},"pve1/thin":{"seenAt":"2027-01-09T13:18:00.891Z","total":536870912000,"available":536803803136},"pve1/zfs":{"seenAt":"2027-01-09T13:18:00.891Z","total":536870912000,"available":536820580352},"pve2/dir":{"seenAt":"2027-01-09T13:18:00.891Z","total":536870912000,"available":536854134784},"pve2/nas":{"seenAt":"2027-01-09T13:18:00.891Z","total":536870912000,"available":536820580352},"pve2/thin":{"seenAt":"2027-01-09T13:18:00.891Z","total":536870912000,"available":536787025920},"pve2/zfs":{"seenAt":"2027-01-09T13:18:00.891Z","total":536870912000,"available":536803803136},"pve3/dir":{"seenAt":"2027-01-09T13:18:00.891Z","total":536870912000,"available":536854134784},"pve3/nas":{"seenAt":"2027-01-09T13:18:00.891Z","total":536870912000,"available":536820580352},"pve3/thin":{"seenAt":"2027-01-09T13:18:00.891Z","total":536870912000,"available":536787025920},"pve3/zfs":{"seenAt":"2027-01-09T13:18:00.891Z","total":536870912000,"available":536820580352}}','2027-01-09T13:14:02.884+00:00','2027-01-09T13:14:37.378+00:00');
INSERT INTO nodes VALUES(1,'lab','pve1','ONLINE','9.2.11',8,34359738368,9,NULL,NULL,NULL);
INSERT INTO nodes VALUES(2,'lab','pve2','ONLINE','9.2.11',8,34359738368,11,NULL,NULL,NULL);
INSERT INTO nodes VALUES(3,'lab','pve3','ONLINE','9.2.11',8,34359738368,10,NULL,NULL,NULL);
INSERT INTO storages VALUES(1,'lab','pve1','dir','dir',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(2,'lab','pve1','nas','nfs',1,'images,iso',1,1);
INSERT INTO storages VALUES(3,'lab','pve1','thin','lvmthin',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(4,'lab','pve1','zfs','zfspool',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(5,'lab','pve2','dir','dir',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(6,'lab','pve2','nas','nfs',1,'images,iso',1,1);
INSERT INTO storages VALUES(7,'lab','pve2','thin','lvmthin',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(8,'lab','pve2','zfs','zfspool',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(9,'lab','pve3','dir','dir',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(10,'lab','pve3','nas','nfs',1,'images,iso',1,1);
INSERT INTO storages VALUES(11,'lab','pve3','thin','lvmthin',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(12,'lab','pve3','zfs','zfspool',0,'images,rootdir',1,1);
INSERT INTO problem_records VALUES('lab/templates/ORIGINAL_MISSING/e4628e42f1e28e4f','lab','2027-01-09T13:15:30.891+00:00','INFO','pve2,pve3','{"kind":"ORPHANED","code":"ORIGINAL_MISSING","subject":"templates","vmid":90013,"title":"Original deleted","summary":"deleted (318) was deleted, and 2 replicas remain. Lookups of deleted fail until it is rebuilt or recovered. If a rebuild is under way, you need not do anything.","message":"Original deleted (318) was deleted, so no more copies can be created. Its image remains in deleted-replica (90013) on pve2, deleted-replica (90018) on pve3. To have old builds removed automatically, define a family with a keep rule, or set orphans: remove in the policy. Lookups of deleted fail until it is rebuilt or recovered. If a rebuild is under way, you need not do anything.","remedy":{"label":"Recover","caution":"A full clone of 90013 on pve2 becomes the original deleted (318) on pve1. Permissions on the VMID, protection and MAC addresses do not come back. Set them again if you need them."},"commands":["template-hub template recover deleted --cluster lab --from 90013"]}',0,NULL,0,NULL,0);
INSERT INTO recovery_states VALUES('lab','0','[]');
INSERT INTO replication_runs VALUES(1,'REPLICATION','lab','BOOT','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,19,19,0,1275068416,1275068416,0,NULL,'2027-01-09T13:14:26.714+00:00','2027-01-09T13:14:28.336+00:00',NULL,NULL,NULL,NULL,'2027-01-09T13:14:00.891+00:00','2027-01-09T13:14:00.891+00:00','2027-01-09T13:14:28.336+00:00','2027-01-09T13:14:22.495+00:00');
INSERT INTO replication_runs VALUES(2,'REPLICATION','lab','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,3,3,0,134217728,134217728,0,NULL,'2027-01-09T13:17:49.568+00:00','2027-01-09T13:17:51.558+00:00',NULL,NULL,NULL,NULL,'2027-01-09T13:17:45.891+00:00','2027-01-09T13:17:45.891+00:00','2027-01-09T13:17:51.558+00:00','2027-01-09T13:14:36.503+00:00');
INSERT INTO replication_steps VALUES(1,1,'lab','REPLICA','QEMU','DONE',310,'pve1','25a1efd58fe455c6',310,'pve1','pve2',NULL,'LOCAL_MIGRATE','on-zfs-replica',90000,NULL,NULL,NULL,NULL,'jm6969g6yh8o2irjwpav',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/zfs","pve2/zfs"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["zfs"],"storages":["pve2/zfs"],"holders":[{"node":"pve1","vmid":310},{"node":"pve3"}]}],"content":"a25320e8ed5eddb1"},"prepared":true,"made":"dc30c6116c8751b7 incomplete-90000-on-zfs-replica","identity":"8a81ae1a27c8688c","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[],"bytes":67108864},"avoid":[],"result":{"generation":"dc30c6116c8751b7","configDigest":"b5fc152c68d69ebc0ff85ac1d33e9d227aaae921"},"cloneStorages":["zfs"]}','{"template":"baf5117bc6c92686","policy":"f46dc598bb22b503","storages":"537c0f5e627ad6ab","rights":"95d6e63f62f3bd73","method":"9375650323986860","rooms":[{"clusterId":"lab","node":"pve1","storage":"zfs","bytes":536837357568},{"clusterId":"lab","node":"pve2","storage":"zfs","bytes":536854134784}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:14:08.583+00:00','2027-01-09T13:14:00.891+00:00','2027-01-09T13:14:03.497+00:00','2027-01-09T13:14:11.197+00:00');
INSERT INTO replication_steps VALUES(2,1,'lab','REPLICA','QEMU','DONE',310,'pve1','25a1efd58fe455c6',90000,'pve2','pve3',NULL,'LOCAL_MIGRATE','on-zfs-replica',90008,NULL,NULL,NULL,NULL,'mso9p0aali5una8o4d0q',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve2/zfs","pve3/zfs"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["zfs"],"storages":["pve3/zfs"],"holders":[{"node":"pve1","vmid":310},{"node":"pve2"}]}],"content":"a25320e8ed5eddb1"},"prepared":true,"made":"e607160ebb3e9aa3 incomplete-90008-on-zfs-replica","identity":"9ffc82898e7f83fc","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve3","pools":[],"bytes":67108864},"avoid":[],"result":{"generation":"e607160ebb3e9aa3","configDigest":"44d6aa3ed3061de6de720ebab5b1cffd4fdf134d"},"cloneStorages":["zfs"]}','{"template":"baf5117bc6c92686","policy":"f46dc598bb22b503","storages":"1fabd75c2747abbf","rights":"95d6e63f62f3bd73","method":"e21f7a610ff2edd3","rooms":[{"clusterId":"lab","node":"pve1","storage":"zfs","bytes":536837357568},{"clusterId":"lab","node":"pve3","storage":"zfs","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:14:08.583+00:00','2027-01-09T13:14:09.751+00:00','2027-01-09T13:14:12.391+00:00','2027-01-09T13:14:17.992+00:00');
INSERT INTO replication_steps VALUES(3,1,'lab','REPLICA','QEMU','DONE',311,'pve1','d9b09e16bc5ebe2a',311,'pve1','pve2',NULL,'SHARED_TARGET','shared-replica',90002,NULL,NULL,NULL,NULL,'1mmz3dfljrba6ab7ph29',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":true,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["nas"],"after":[],"sources":[{"cloneTarget":true,"method":"SHARED_TARGET","isFallback":false,"sourceStorages":[],"storages":["nas"],"holders":[{"node":"pve1","vmid":311},{"node":"pve3"}]}],"content":"a25320e8ed5eddb1"},"prepared":true,"made":"304e7047da434503 incomplete-90002-shared-replica","identity":"c2febebb772b3149","write":{"phase":"CLONING","clusterId":"lab","node":"pve2","pools":[],"bytes":67108864},"avoid":[],"result":{"generation":"304e7047da434503","configDigest":"c843d6584fa6c8b6390f28d7c5b6ef325a82126d"},"cloneStorages":["nas"]}','{"template":"d1703be8d906260a","policy":"f46dc598bb22b503","storages":"537c0f5e627ad6ab","rights":"95d6e63f62f3bd73","method":"0db47f989af272af","rooms":[{"clusterId":"lab","node":"pve1","storage":"nas","bytes":536854134784},{"clusterId":"lab","node":"pve2","storage":"nas","bytes":536854134784}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:14:08.583+00:00','2027-01-09T13:14:03.497+00:00','2027-01-09T13:14:04.071+00:00','2027-01-09T13:14:11.922+00:00');
INSERT INTO replication_steps VALUES(4,1,'lab','REPLICA','QEMU','DONE',311,'pve1','d9b09e16bc5ebe2a',90002,'pve2','pve3',NULL,'SHARED_TARGET','shared-replica',90011,NULL,NULL,NULL,NULL,'wtrrg27pc4olft6pvan9',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":true,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["nas"],"after":[],"sources":[{"cloneTarget":true,"method":"SHARED_TARGET","isFallback":false,"sourceStorages":[],"storages":["nas"],"holders":[{"node":"pve1","vmid":311},{"node":"pve2"}]}],"content":"a25320e8ed5eddb1"},"prepared":true,"made":"5ba97229b7eb19b7 incomplete-90011-shared-replica","identity":"4fb04864d7788302","write":{"phase":"CLONING","clusterId":"lab","node":"pve3","pools":[],"bytes":67108864},"avoid":[],"result":{"generation":"5ba97229b7eb19b7","configDigest":"7d0328d0e70f48f4496849267f9e98154390ab33"},"cloneStorages":["nas"]}','{"template":"d1703be8d906260a","policy":"f46dc598bb22b503","storages":"1fabd75c2747abbf","rights":"95d6e63f62f3bd73","method":"b53640d3a99fb7ef","rooms":[{"clusterId":"lab","node":"pve1","storage":"nas","bytes":536854134784},{"clusterId":"lab","node":"pve3","storage":"nas","bytes":536854134784}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:14:08.583+00:00','2027-01-09T13:14:12.391+00:00','2027-01-09T13:14:12.985+00:00','2027-01-09T13:14:18.289+00:00');
INSERT INTO replication_steps VALUES(5,1,'lab','REPLICA','QEMU','DONE',312,'pve1','72c62e8082e42a4c',312,'pve1','pve2',NULL,'LINKED_MIGRATE','cloud-replica',90003,NULL,NULL,NULL,NULL,'b4tp8vhrbtugextz1eu2',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/thin","pve2/thin"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["thin"],"storages":["pve2/thin"],"holders":[{"node":"pve1","vmid":312},{"node":"pve3"}]}],"content":"bb0ee55cd3dc686b"},"prepared":true,"made":"2b0603e174149d5a incomplete-90003-cloud-replica","identity":"b4d02a937aabada5","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[{"storage":"thin","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"2b0603e174149d5a","configDigest":"140620b35882f521c88403c435ab0bcac5043c09"},"cloneStorages":["thin"]}','{"template":"e8d73fd7c04179c3","policy":"f46dc598bb22b503","storages":"537c0f5e627ad6ab","rights":"95d6e63f62f3bd73","method":"278e94173b5726bd","rooms":[{"clusterId":"lab","node":"pve1","storage":"thin","bytes":536803803136},{"clusterId":"lab","node":"pve2","storage":"thin","bytes":536837357568}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:14:08.583+00:00','2027-01-09T13:14:04.071+00:00','2027-01-09T13:14:06.698+00:00','2027-01-09T13:14:14.683+00:00');
INSERT INTO replication_steps VALUES(6,1,'lab','REPLICA','QEMU','DONE',312,'pve1','72c62e8082e42a4c',90003,'pve2','pve3',NULL,'LINKED_MIGRATE','cloud-replica',90012,NULL,NULL,NULL,NULL,'eurbuedl1qhx6bi4i6rq',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve2/thin","pve3/thin"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["thin"],"storages":["pve3/thin"],"holders":[{"node":"pve1","vmid":312},{"node":"pve2"}]}],"content":"bb0ee55cd3dc686b"},"prepared":true,"made":"a986844c78aae28b incomplete-90012-cloud-replica","identity":"93f807392d5ca393","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve3","pools":[{"storage":"thin","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"a986844c78aae28b","configDigest":"c89782877bc5f7647de6f9af2b20714c136c5782"},"cloneStorages":["thin"]}','{"template":"e8d73fd7c04179c3","policy":"f46dc598bb22b503","storages":"1fabd75c2747abbf","rights":"95d6e63f62f3bd73","method":"8b1c4eb811666560","rooms":[{"clusterId":"lab","node":"pve1","storage":"thin","bytes":536803803136},{"clusterId":"lab","node":"pve3","storage":"thin","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:14:08.583+00:00','2027-01-09T13:14:12.985+00:00','2027-01-09T13:14:15.509+00:00','2027-01-09T13:14:19.313+00:00');
INSERT INTO replication_steps VALUES(7,1,'lab','REPLICA','QEMU','DONE',313,'pve1','e2635c4d42f3a701',313,'pve1','pve2',NULL,'LOCAL_MIGRATE','installer-replica',90006,NULL,NULL,NULL,NULL,'c56rzjvykadh0ookq5tg',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/dir","pve2/dir"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["dir"],"storages":["pve2/dir"],"holders":[{"node":"pve1","vmid":313},{"node":"pve3"}]}],"content":"43b8d484fc126b60"},"prepared":true,"made":"7463789c796f2010 incomplete-90006-installer-replica","identity":"4c69eaa39ed925cd","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[],"bytes":67108864},"avoid":[],"result":{"generation":"7463789c796f2010","configDigest":"976f0b25f6ea144327f306b3a19b0d13258d22dd"},"cloneStorages":["dir","nas"]}','{"template":"98d7427301f880d8","policy":"f46dc598bb22b503","storages":"537c0f5e627ad6ab","rights":"95d6e63f62f3bd73","method":"e4d878d3c58f7229","rooms":[{"clusterId":"lab","node":"pve1","storage":"dir","bytes":536854134784},{"clusterId":"lab","node":"pve2","storage":"dir","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:14:08.583+00:00','2027-01-09T13:14:06.698+00:00','2027-01-09T13:14:09.400+00:00','2027-01-09T13:14:15.489+00:00');
INSERT INTO replication_steps VALUES(8,1,'lab','REPLICA','QEMU','DONE',313,'pve1','e2635c4d42f3a701',90006,'pve2','pve3',NULL,'LOCAL_MIGRATE','installer-replica',90014,NULL,NULL,NULL,NULL,'shbj6iv28ns7hytpwdxy',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve2/dir","pve3/dir"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["dir"],"storages":["pve3/dir"],"holders":[{"node":"pve1","vmid":313},{"node":"pve2"}]}],"content":"43b8d484fc126b60"},"prepared":true,"made":"f6555a7f71388382 incomplete-90014-installer-replica","identity":"1f04fe43b3d10e9c","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve3","pools":[],"bytes":67108864},"avoid":[],"result":{"generation":"f6555a7f71388382","configDigest":"a9b31a90a9f40d901a57e7792c331c4c11973e3d"},"cloneStorages":["dir","nas"]}','{"template":"98d7427301f880d8","policy":"f46dc598bb22b503","storages":"1fabd75c2747abbf","rights":"95d6e63f62f3bd73","method":"c44bff14e37181e7","rooms":[{"clusterId":"lab","node":"pve1","storage":"dir","bytes":536854134784},{"clusterId":"lab","node":"pve3","storage":"dir","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:14:08.583+00:00','2027-01-09T13:14:15.509+00:00','2027-01-09T13:14:18.022+00:00','2027-01-09T13:14:20.462+00:00');
INSERT INTO replication_steps VALUES(9,1,'lab','REPLICA','QEMU','DONE',314,'pve1','8a082f3b15a001f7',314,'pve1','pve2',NULL,'LINKED_MIGRATE','pooled-replica',90007,NULL,NULL,NULL,NULL,'t36io3mog55eyruysd98',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"pool":"team","detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/thin","pve2/thin"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["thin"],"storages":["pve2/thin"],"holders":[{"node":"pve1","vmid":314},{"node":"pve3"}]}],"content":"a25320e8ed5eddb1"},"prepared":true,"made":"cfdb17c72f127643 incomplete-90007-pooled-replica","identity":"7c3d86787a96b7d0","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[{"storage":"thin","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"cfdb17c72f127643","configDigest":"c60f267d658a6995c57b8c0b4a00bede7ba7a387"},"cloneStorages":["thin"]}','{"template":"108a1fce1cbd41c1","policy":"f46dc598bb22b503","storages":"537c0f5e627ad6ab","rights":"4a9f7456fde801e7","method":"82b0bd6922fc3b9f","rooms":[{"clusterId":"lab","node":"pve1","storage":"thin","bytes":536803803136},{"clusterId":"lab","node":"pve2","storage":"thin","bytes":536837357568}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:14:08.583+00:00','2027-01-09T13:14:09.400+00:00','2027-01-09T13:14:11.953+00:00','2027-01-09T13:14:17.778+00:00');
INSERT INTO replication_steps VALUES(10,1,'lab','REPLICA','QEMU','DONE',314,'pve1','8a082f3b15a001f7',314,'pve1','pve3',NULL,'LINKED_MIGRATE','pooled-replica',90016,NULL,NULL,NULL,NULL,'tfwhwxmdy4f0bgsecfw6',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"pool":"team","detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/thin","pve3/thin"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["thin"],"storages":["pve3/thin"],"holders":[{"node":"pve1","vmid":314},{"node":"pve2"}]}],"content":"a25320e8ed5eddb1"},"prepared":true,"made":"f843a564092e54b9 incomplete-90016-pooled-replica","identity":"e38b17dd04c073c5","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve3","pools":[{"storage":"thin","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"f843a564092e54b9","configDigest":"2336b372f0a61825c9ca8b87ebd98b290fa59257"},"cloneStorages":["thin"]}','{"template":"108a1fce1cbd41c1","policy":"f46dc598bb22b503","storages":"1fabd75c2747abbf","rights":"4a9f7456fde801e7","method":"c4bd379ecd7f7908","rooms":[{"clusterId":"lab","node":"pve1","storage":"thin","bytes":536803803136},{"clusterId":"lab","node":"pve3","storage":"thin","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:14:08.583+00:00','2027-01-09T13:14:20.591+00:00','2027-01-09T13:14:23.179+00:00','2027-01-09T13:14:21.190+00:00');
INSERT INTO replication_steps VALUES(11,1,'lab','REPLICA','QEMU','DONE',315,'pve1','069c948978ddb8fa',315,'pve1','pve3',NULL,'LINKED_MIGRATE','by-hand-replica',90015,NULL,NULL,NULL,NULL,'yv8n3w3ez56gyvgjru2u',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/thin","pve3/thin"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["thin"],"storages":["pve3/thin"],"holders":[{"node":"pve1","vmid":315}]}],"content":"a25320e8ed5eddb1"},"prepared":true,"made":"a9f625efb44d2128 incomplete-90015-by-hand-replica","identity":"d0468eaa690a877f","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve3","pools":[{"storage":"thin","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"a9f625efb44d2128","configDigest":"ededa8184336d6bb70789f9fd7c2a7b38734fa3e"},"cloneStorages":["thin"]}','{"template":"cbfa9c055c1408e7","policy":"f46dc598bb22b503","storages":"1fabd75c2747abbf","rights":"95d6e63f62f3bd73","method":"9c1167ee3d8865d2","rooms":[{"clusterId":"lab","node":"pve1","storage":"thin","bytes":536803803136},{"clusterId":"lab","node":"pve3","storage":"thin","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:14:08.583+00:00','2027-01-09T13:14:18.022+00:00','2027-01-09T13:14:20.591+00:00','2027-01-09T13:14:20.786+00:00');
INSERT INTO replication_steps VALUES(12,1,'lab','REPLICA','QEMU','DONE',317,'pve1','dc451126f7e25551',317,'pve1','pve2',NULL,'LOCAL_MIGRATE','rebuilt-replica',90010,NULL,NULL,NULL,NULL,'4hddbn7w0wm3ue8fzh7w',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/zfs","pve2/zfs"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["zfs"],"storages":["pve2/zfs"],"holders":[{"node":"pve1","vmid":317},{"node":"pve3"}]}],"content":"a25320e8ed5eddb1"},"prepared":true,"made":"a6c900e44bbf403e incomplete-90010-rebuilt-replica","identity":"8ae4fce75830f97c","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[],"bytes":67108864},"avoid":[],"result":{"generation":"a6c900e44bbf403e","configDigest":"4863a3f2e21ea65dbe59a3f2e8f3816806cf19fa"},"cloneStorages":["zfs"]}','{"template":"444b8ca81ba5f0b4","policy":"f46dc598bb22b503","storages":"537c0f5e627ad6ab","rights":"95d6e63f62f3bd73","method":"5cc1bb97a925baa6","rooms":[{"clusterId":"lab","node":"pve1","storage":"zfs","bytes":536837357568},{"clusterId":"lab","node":"pve2","storage":"zfs","bytes":536854134784}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:14:08.583+00:00','2027-01-09T13:14:11.953+00:00','2027-01-09T13:14:14.622+00:00','2027-01-09T13:14:18.976+00:00');
INSERT INTO replication_steps VALUES(13,1,'lab','REPLICA','QEMU','DONE',317,'pve1','dc451126f7e25551',317,'pve1','pve3',NULL,'LOCAL_MIGRATE','rebuilt-replica',90017,NULL,NULL,NULL,NULL,'co3ugm7vb3x283ufymw3',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/zfs","pve3/zfs"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["zfs"],"storages":["pve3/zfs"],"holders":[{"node":"pve1","vmid":317},{"node":"pve2"}]}],"content":"a25320e8ed5eddb1"},"prepared":true,"made":"54bc91dc55cbee83 incomplete-90017-rebuilt-replica","identity":"27f78b19db89e90b","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve3","pools":[],"bytes":67108864},"avoid":[],"result":{"generation":"54bc91dc55cbee83","configDigest":"08c31122826e320762da1efd72726213810ac855"},"cloneStorages":["zfs"]}','{"template":"444b8ca81ba5f0b4","policy":"f46dc598bb22b503","storages":"1fabd75c2747abbf","rights":"95d6e63f62f3bd73","method":"d9e35a85282fb599","rooms":[{"clusterId":"lab","node":"pve1","storage":"zfs","bytes":536837357568},{"clusterId":"lab","node":"pve3","storage":"zfs","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:14:08.583+00:00','2027-01-09T13:14:23.179+00:00','2027-01-09T13:14:25.782+00:00','2027-01-09T13:14:21.536+00:00');
INSERT INTO replication_steps VALUES(14,1,'lab','REPLICA','QEMU','DONE',318,'pve1','e4628e42f1e28e4f',318,'pve1','pve2',NULL,'LINKED_MIGRATE','deleted-replica',90013,NULL,NULL,NULL,NULL,'rbr7nsmu4keiwqw4372l',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/thin","pve2/thin"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["thin"],"storages":["pve2/thin"],"holders":[{"node":"pve1","vmid":318},{"node":"pve3"}]}],"content":"a25320e8ed5eddb1"},"prepared":true,"made":"0345ed2a90e8cb84 incomplete-90013-deleted-replica","identity":"7e736f0d61114d4b","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[{"storage":"thin","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"0345ed2a90e8cb84","configDigest":"d3b1d9bd74afaf50bef23880d7ce00abeabd73bc"},"cloneStorages":["thin"]}','{"template":"fdaeb5d649102bd7","policy":"f46dc598bb22b503","storages":"537c0f5e627ad6ab","rights":"95d6e63f62f3bd73","method":"ee52e10f80e5f4c4","rooms":[{"clusterId":"lab","node":"pve1","storage":"thin","bytes":536803803136},{"clusterId":"lab","node":"pve2","storage":"thin","bytes":536837357568}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:14:08.583+00:00','2027-01-09T13:14:14.622+00:00','2027-01-09T13:14:17.104+00:00','2027-01-09T13:14:20.359+00:00');
INSERT INTO replication_steps VALUES(15,1,'lab','REPLICA','QEMU','DONE',318,'pve1','e4628e42f1e28e4f',318,'pve1','pve3',NULL,'LINKED_MIGRATE','deleted-replica',90018,NULL,NULL,NULL,NULL,'00mj3w2uiq5x65rj9u24',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/thin","pve3/thin"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["thin"],"storages":["pve3/thin"],"holders":[{"node":"pve1","vmid":318},{"node":"pve2"}]}],"content":"a25320e8ed5eddb1"},"prepared":true,"made":"e7a1f3e4e78b399e incomplete-90018-deleted-replica","identity":"fcdade6966aa7ed1","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve3","pools":[{"storage":"thin","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"e7a1f3e4e78b399e","configDigest":"9caee9cd4a0ee4355d8858995b0575478a517116"},"cloneStorages":["thin"]}','{"template":"fdaeb5d649102bd7","policy":"f46dc598bb22b503","storages":"1fabd75c2747abbf","rights":"95d6e63f62f3bd73","method":"b3685f07b5724af3","rooms":[{"clusterId":"lab","node":"pve1","storage":"thin","bytes":536803803136},{"clusterId":"lab","node":"pve3","storage":"thin","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:14:08.583+00:00','2027-01-09T13:14:25.782+00:00','2027-01-09T13:14:28.336+00:00','2027-01-09T13:14:21.976+00:00');
INSERT INTO replication_steps VALUES(16,1,'lab','REPLICA','LXC','DONE',320,'pve2','d2c05878318eb3ef',90001,'pve3','pve1',NULL,'LOCAL_MIGRATE','container-on-zfs-replica',90005,NULL,NULL,NULL,NULL,'12gatqku0y2qltrv32jp',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/zfs","pve3/zfs"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["zfs"],"storages":["pve1/zfs"],"holders":[{"node":"pve2","vmid":320},{"node":"pve3"}]}],"content":"13a09da9653922b5"},"prepared":true,"made":"b800d0fb3a013432 incomplete-90005-container-on-zfs-replica","identity":"bcceb0189022d8f9","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve1","pools":[],"bytes":67108864},"avoid":[],"result":{"generation":"b800d0fb3a013432","configDigest":"c57c1c713ffe29912f476996ce783c480d098ef2"},"cloneStorages":["zfs"]}','{"template":"f09a2e3caaa6b7c9","policy":"f46dc598bb22b503","storages":"a51547fb0f10f1d5","rights":"95d6e63f62f3bd73","method":"2211589095c17b58","rooms":[{"clusterId":"lab","node":"pve2","storage":"zfs","bytes":536854134784},{"clusterId":"lab","node":"pve1","storage":"zfs","bytes":536837357568}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:14:08.583+00:00','2027-01-09T13:14:05.275+00:00','2027-01-09T13:14:09.644+00:00','2027-01-09T13:14:15.912+00:00');
INSERT INTO replication_steps VALUES(17,1,'lab','REPLICA','LXC','DONE',320,'pve2','d2c05878318eb3ef',320,'pve2','pve3',NULL,'LOCAL_MIGRATE','container-on-zfs-replica',90001,NULL,NULL,NULL,NULL,'8ftioli64efj5amysa89',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve2/zfs","pve3/zfs"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["zfs"],"storages":["pve3/zfs"],"holders":[{"node":"pve2","vmid":320},{"node":"pve1"}]}],"content":"13a09da9653922b5"},"prepared":true,"made":"17e3ea54ea5ebc11 incomplete-90001-container-on-zfs-replica","identity":"bcceb0189022d8f9","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve3","pools":[],"bytes":67108864},"avoid":[],"result":{"generation":"17e3ea54ea5ebc11","configDigest":"418ed1d4b0c3440d1088ea5611b78e85fbd4551f"},"cloneStorages":["zfs"]}','{"template":"f09a2e3caaa6b7c9","policy":"f46dc598bb22b503","storages":"0b295855125eb35c","rights":"95d6e63f62f3bd73","method":"6d4c848b1c6c13d3","rooms":[{"clusterId":"lab","node":"pve2","storage":"zfs","bytes":536854134784},{"clusterId":"lab","node":"pve3","storage":"zfs","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:14:08.583+00:00','2027-01-09T13:14:00.891+00:00','2027-01-09T13:14:05.275+00:00','2027-01-09T13:14:12.648+00:00');
INSERT INTO replication_steps VALUES(18,1,'lab','REPLICA','LXC','DONE',321,'pve2','c1dbc1be2fcbb347',90004,'pve3','pve1',NULL,'LOCAL_MIGRATE','container-replica',90009,NULL,NULL,NULL,NULL,'wf1t6mzn4ql5icdw6pz4',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/thin","pve3/thin"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["thin"],"storages":["pve1/thin"],"holders":[{"node":"pve2","vmid":321},{"node":"pve3"}]}],"content":"13a09da9653922b5"},"prepared":true,"made":"139032939425fa4a incomplete-90009-container-replica","identity":"bcceb0189022d8f9","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve1","pools":[{"storage":"thin","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"139032939425fa4a","configDigest":"4c7bd5beaa0ea745b16aa5dca01f95b04edecb18"},"cloneStorages":["thin"]}','{"template":"eebaf542686b7764","policy":"f46dc598bb22b503","storages":"a51547fb0f10f1d5","rights":"95d6e63f62f3bd73","method":"3bdd347a7b42326e","rooms":[{"clusterId":"lab","node":"pve2","storage":"thin","bytes":536837357568},{"clusterId":"lab","node":"pve1","storage":"thin","bytes":536803803136}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:14:08.583+00:00','2027-01-09T13:14:09.751+00:00','2027-01-09T13:14:14.202+00:00','2027-01-09T13:14:18.818+00:00');
INSERT INTO replication_steps VALUES(19,1,'lab','REPLICA','LXC','DONE',321,'pve2','c1dbc1be2fcbb347',321,'pve2','pve3',NULL,'LOCAL_MIGRATE','container-replica',90004,NULL,NULL,NULL,NULL,'9k6u9xjuufua2h3iqf6v',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve2/thin","pve3/thin"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["thin"],"storages":["pve3/thin"],"holders":[{"node":"pve2","vmid":321},{"node":"pve1"}]}],"content":"13a09da9653922b5"},"prepared":true,"made":"876d86efd9b6e23c incomplete-90004-container-replica","identity":"bcceb0189022d8f9","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve3","pools":[{"storage":"thin","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"876d86efd9b6e23c","configDigest":"006a31ce400c6e30d1b89474395daeb76cdb89aa"},"cloneStorages":["thin"]}','{"template":"eebaf542686b7764","policy":"f46dc598bb22b503","storages":"0b295855125eb35c","rights":"95d6e63f62f3bd73","method":"c5c3da0950590e01","rooms":[{"clusterId":"lab","node":"pve2","storage":"thin","bytes":536837357568},{"clusterId":"lab","node":"pve3","storage":"thin","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:14:08.583+00:00','2027-01-09T13:14:05.275+00:00','2027-01-09T13:14:09.751+00:00','2027-01-09T13:14:16.284+00:00');
INSERT INTO replication_steps VALUES(20,2,'lab','REPLICA','QEMU','DONE',317,'pve1','54447ed6e6d93e0c',317,'pve1','pve2',NULL,'LOCAL_MIGRATE','rebuilt-replica',90019,NULL,NULL,NULL,NULL,'b779hnj1c583x4431t7y',NULL,NULL,90010,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/zfs","pve2/zfs"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["zfs"],"storages":["pve2/zfs"],"holders":[{"node":"pve1","vmid":317},{"node":"pve3"}]}],"content":"a25320e8ed5eddb1"},"prepared":true,"made":"04c541fd427b9a28 incomplete-90019-rebuilt-replica","identity":"58ee096c0e8b2649","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[],"bytes":67108864},"avoid":[],"result":{"generation":"04c541fd427b9a28","configDigest":"49c91a2becf43f526e1c72c3456ec225016653c8"},"cloneStorages":["zfs"]}','{"template":"0767f2739e660416","policy":"f46dc598bb22b503","storages":"537c0f5e627ad6ab","rights":"95d6e63f62f3bd73","method":"5cc1bb97a925baa6","rooms":[{"clusterId":"lab","node":"pve1","storage":"zfs","bytes":536820580352},{"clusterId":"lab","node":"pve2","storage":"zfs","bytes":536820580352}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:14:27.773+00:00','2027-01-09T13:17:45.891+00:00','2027-01-09T13:17:48.595+00:00','2027-01-09T13:14:28.765+00:00');
INSERT INTO replication_steps VALUES(21,2,'lab','REPLICA','QEMU','DONE',317,'pve1','54447ed6e6d93e0c',317,'pve1','pve3',NULL,'LOCAL_MIGRATE','rebuilt-replica',90020,NULL,NULL,NULL,NULL,'thmiyvscn2suu7smt66a',NULL,NULL,90017,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/zfs","pve3/zfs"],"after":[],"sources":[{"cloneTarget":false,"method":"LOCAL_MIGRATE","isFallback":false,"sourceStorages":["zfs"],"storages":["pve3/zfs"],"holders":[{"node":"pve1","vmid":317},{"node":"pve2"}]}],"content":"a25320e8ed5eddb1"},"prepared":true,"made":"03b495c7660e3388 incomplete-90020-rebuilt-replica","identity":"9ee4f1b60c88a96c","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve3","pools":[],"bytes":67108864},"avoid":[],"result":{"generation":"03b495c7660e3388","configDigest":"f89d01855b766f9a8d620452aac9115bce2729c0"},"cloneStorages":["zfs"]}','{"template":"0767f2739e660416","policy":"f46dc598bb22b503","storages":"1fabd75c2747abbf","rights":"95d6e63f62f3bd73","method":"d9e35a85282fb599","rooms":[{"clusterId":"lab","node":"pve1","storage":"zfs","bytes":536820580352},{"clusterId":"lab","node":"pve3","storage":"zfs","bytes":536820580352}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:14:27.773+00:00','2027-01-09T13:17:48.595+00:00','2027-01-09T13:17:51.254+00:00','2027-01-09T13:14:29.515+00:00');
INSERT INTO replication_steps VALUES(22,2,'lab','REMOVE','QEMU','DONE',317,NULL,NULL,NULL,NULL,'pve3',NULL,'REMOVE','outdated-90017-rebuilt-replica',90017,NULL,NULL,NULL,NULL,'z9rr2qiaxv4hkuskkuoj',NULL,NULL,NULL,'{"recipe":{"stop":false,"made":"co3ugm7vb3x283ufymw3","halfMade":false,"cause":"REPLACED","after":[]}}',NULL,NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:14:34.605+00:00','2027-01-09T13:17:51.254+00:00','2027-01-09T13:17:51.558+00:00','2027-01-09T13:14:35.441+00:00');
INSERT INTO leases VALUES('replication/lab','vm/1098/j4bu123y5s1utgxvj8e8/f689981c7830',2,'1970-01-01T00:00:00.000+00:00');
INSERT INTO leases VALUES('tags/lab','vm/1098/j4bu123y5s1utgxvj8e8/f689981c7830',2,'1970-01-01T00:00:00.000+00:00');
INSERT INTO servers VALUES('vm/1098/j4bu123y5s1utgxvj8e8/f689981c7830','["lab"]','[]','2027-01-09T13:14:00.891+00:00','2027-01-09T13:19:20.891+00:00',0);
INSERT INTO templates VALUES(1,'on-zfs',310,'127.0.1.1','pve1',0,NULL,NULL,'2027-01-09T13:18:00.891+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-09T13:14:00.891+00:00','2027-01-09T13:14:06.481+00:00','2027-01-09T13:14:00.891+00:00',NULL,NULL,NULL,'5135e76bdc53833461438f455e0bc084b2262fff',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'zfs','zfs',0,1,'25a1efd58fe455c6','9a7645d6ad7a8c8f','5e269138e1f5bd95','25a1efd58fe455c6','UNKNOWN',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"25a1efd58fe455c6","disks":[{"drive":"scsi0","volume":"zfs:base-310-disk-0","size":67108864}],"readAt":1799500440891,"moves":[]}',0);
INSERT INTO templates VALUES(2,'shared',311,'127.0.1.1','pve1',0,NULL,NULL,'2027-01-09T13:18:00.891+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-09T13:14:00.891+00:00','2027-01-09T13:14:06.481+00:00','2027-01-09T13:14:00.891+00:00',NULL,NULL,NULL,'5b97dc2338a3399c54052776d5bd2d894a3339c7',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'nas','nas',1,1,'d9b09e16bc5ebe2a','3a3ddd40bf5b4238','e5aa89a71453c935','d9b09e16bc5ebe2a','UNKNOWN',NULL,'1970-01-01T00:00:00.000+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"d9b09e16bc5ebe2a","disks":[{"drive":"scsi0","volume":"nas:311/base-311-disk-0.qcow2","size":67108864}],"readAt":1799500440891,"moves":[]}',0);
INSERT INTO templates VALUES(3,'cloud',312,'127.0.1.1','pve1',0,NULL,NULL,'2027-01-09T13:18:00.891+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-09T13:14:00.891+00:00','2027-01-09T13:14:06.481+00:00','2027-01-09T13:14:00.891+00:00',NULL,NULL,NULL,'2ded410cc63971d041c07ec8d2d293d6e5124c3c',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'thin','thin',0,1,'72c62e8082e42a4c','480fe632805d3f4a','c910380ef86af8f3','72c62e8082e42a4c','UNKNOWN',NULL,'1970-01-01T00:00:00.000+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,'ced059c0f0abd121',NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"72c62e8082e42a4c","disks":[{"drive":"scsi0","volume":"thin:base-312-disk-0","size":67108864}],"cloudinit":"thin:vm-312-cloudinit","readAt":1799500440891,"moves":[]}',0);
INSERT INTO templates VALUES(4,'installer',313,'127.0.1.1','pve1',0,NULL,NULL,'2027-01-09T13:18:00.891+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-09T13:14:00.891+00:00','2027-01-09T13:14:06.481+00:00','2027-01-09T13:14:00.891+00:00',NULL,NULL,NULL,'2a31ee43859a8c67eb2bf0c54731ff668864f0ab',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'dir','dir,nas',0,1,'e2635c4d42f3a701','ac335521a714b207','36c32ff1d92a35f8','e2635c4d42f3a701','UNKNOWN',NULL,'1970-01-01T00:00:00.000+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"e2635c4d42f3a701","disks":[{"drive":"scsi0","volume":"dir:313/base-313-disk-0.qcow2","size":67108864}],"readAt":1799500440891,"moves":[]}',0);
INSERT INTO templates VALUES(5,'pooled',314,'127.0.1.1','pve1',0,NULL,NULL,'2027-01-09T13:18:00.891+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-09T13:14:00.891+00:00','2027-01-09T13:14:06.481+00:00','2027-01-09T13:14:00.891+00:00',NULL,NULL,NULL,'86b54021e91d75ca6bf9657478b9e2f40c176cd7',NULL,NULL,NULL,NULL,NULL,'gold','team',1,67108864,'thin','thin',0,1,'8a082f3b15a001f7','9c9bd1bf30499366','1790519be273cb73','8a082f3b15a001f7','UNKNOWN',NULL,'1970-01-01T00:00:00.000+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"8a082f3b15a001f7","disks":[{"drive":"scsi0","volume":"thin:base-314-disk-0","size":67108864}],"readAt":1799500440891,"moves":[]}',0);
INSERT INTO templates VALUES(6,'by-hand',315,'127.0.1.1','pve1',0,NULL,NULL,'2027-01-09T13:18:00.891+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-09T13:14:00.891+00:00','2027-01-09T13:14:06.481+00:00','2027-01-09T13:14:00.891+00:00',NULL,NULL,NULL,'223bfad3a9b418bb71a424be68a3a82edb84eb0b',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'thin','thin',0,1,'069c948978ddb8fa','1c70034cf9fc84e9','d6f6a9634ce7040f','069c948978ddb8fa','UNKNOWN',NULL,'1970-01-01T00:00:00.000+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"069c948978ddb8fa","disks":[{"drive":"scsi0","volume":"thin:base-315-disk-0","size":67108864}],"readAt":1799500440891,"moves":[]}',0);
INSERT INTO templates VALUES(7,'by-hand',316,'127.0.1.1','pve2',0,NULL,NULL,'2027-01-09T13:18:00.891+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-09T13:14:00.891+00:00','2027-01-09T13:14:06.481+00:00','2027-01-09T13:14:00.891+00:00',NULL,NULL,NULL,'bf91b5de691936f053228ad9639e0e8605b0f35e',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'thin','thin',0,1,'d31a92ea207664ff','ee7d4229b691e70b','b96af93f5a97ba6f','d31a92ea207664ff','UNKNOWN',NULL,'1970-01-01T00:00:00.000+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"d31a92ea207664ff","disks":[{"drive":"scsi0","volume":"thin:base-316-disk-0","size":67108864}],"readAt":1799500440891,"moves":[]}',0);
INSERT INTO templates VALUES(8,'rebuilt',317,'127.0.1.1','pve1',0,NULL,NULL,'2027-01-09T13:18:00.891+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-09T13:14:00.891+00:00','2027-01-09T13:14:31.596+00:00','2027-01-09T13:16:45.891+00:00',NULL,NULL,NULL,'63c0b1c6dc71dbbeb24411d5d8f232305f36331b',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'zfs','zfs',0,1,'54447ed6e6d93e0c','184af6fe3c6000fd','5c7fbc7923314381','54447ed6e6d93e0c','CONVERTED',NULL,NULL,'2027-01-09T13:15:30.891+00:00',NULL,NULL,NULL,'{"vmid":317,"name":"rebuilt","tags":[],"kind":"qemu","dataDisks":1,"storages":["zfs"],"discoveredAt":1799500440891,"history":"UNKNOWN","generation":"dc451126f7e25551"}',NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"54447ed6e6d93e0c","disks":[{"drive":"scsi0","volume":"zfs:base-317-disk-0","size":67108864}],"readAt":1799500605891,"moves":[]}',0);
INSERT INTO templates VALUES(9,'deleted',318,'127.0.1.1','pve1',0,NULL,NULL,'2027-01-09T13:14:30.891+00:00',0,NULL,'lab','QEMU','MISSING','2027-01-09T13:14:00.891+00:00','2027-01-09T13:14:23.373+00:00','2027-01-09T13:14:00.891+00:00','2027-01-09T13:15:30.891+00:00',NULL,NULL,'f89c4cdf15cef1f2db51ccce8da25ef3b45703f0',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'thin','thin',0,1,'e4628e42f1e28e4f','4b6adf480659a586','10f8642ea6f0eb62','e4628e42f1e28e4f','UNKNOWN',NULL,'1970-01-01T00:00:00.000+00:00','2027-01-09T13:15:30.891+00:00',NULL,NULL,NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"e4628e42f1e28e4f","disks":[{"drive":"scsi0","volume":"thin:base-318-disk-0","size":67108864}],"readAt":1799500440891,"moves":[]}',0);
INSERT INTO templates VALUES(10,'container-on-zfs',320,'127.0.1.1','pve2',0,NULL,NULL,'2027-01-09T13:18:00.891+00:00',0,NULL,'lab','LXC','PRESENT','2027-01-09T13:14:00.891+00:00','2027-01-09T13:14:06.481+00:00','2027-01-09T13:14:00.891+00:00',NULL,NULL,NULL,'412bc9d7e748e9087cbe6d0cc82cdea5f2181cb5',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'zfs','zfs',0,1,'d2c05878318eb3ef',NULL,'bcceb0189022d8f9','d2c05878318eb3ef','UNKNOWN',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"d2c05878318eb3ef","disks":[{"drive":"rootfs","volume":"zfs:base-320-disk-0","size":67108864}],"readAt":1799500440891,"moves":[]}',0);
INSERT INTO templates VALUES(11,'container',321,'127.0.1.1','pve2',0,NULL,NULL,'2027-01-09T13:18:00.891+00:00',0,NULL,'lab','LXC','PRESENT','2027-01-09T13:14:00.891+00:00','2027-01-09T13:14:06.481+00:00','2027-01-09T13:14:00.891+00:00',NULL,NULL,NULL,'96104c268a0ac2e914725bd76d9f9f2b39477190',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'thin','thin',0,1,'c1dbc1be2fcbb347',NULL,'bcceb0189022d8f9','c1dbc1be2fcbb347','UNKNOWN',NULL,'1970-01-01T00:00:00.000+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"c1dbc1be2fcbb347","disks":[{"drive":"rootfs","volume":"thin:base-321-disk-0","size":67108864}],"readAt":1799500440891,"moves":[]}',0);
INSERT INTO templates VALUES(12,'on-zfs-replica',90000,'127.0.1.1','pve2',1,310,'pve1','2027-01-09T13:18:00.891+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-09T13:14:11.260+00:00','2027-01-09T13:14:19.879+00:00','2027-01-09T13:14:03.497+00:00',NULL,NULL,NULL,'b5fc152c68d69ebc0ff85ac1d33e9d227aaae921',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'zfs','zfs',0,1,'dc30c6116c8751b7','d59fe2d4ef93c41a','8a81ae1a27c8688c','25a1efd58fe455c6',NULL,NULL,NULL,NULL,NULL,'25a1efd58fe455c6',NULL,NULL,'2027-01-09T13:14:00.891+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'a25320e8ed5eddb1',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"dc30c6116c8751b7","disks":[{"drive":"scsi0","volume":"zfs:base-90000-disk-0","size":67108864}],"readAt":1799500455891,"moves":[]}',0);
INSERT INTO templates VALUES(13,'shared-replica',90002,'127.0.1.1','pve2',1,311,'pve1','2027-01-09T13:18:00.891+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-09T13:14:11.944+00:00','2027-01-09T13:14:19.902+00:00','2027-01-09T13:14:04.071+00:00',NULL,NULL,NULL,'c843d6584fa6c8b6390f28d7c5b6ef325a82126d',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'nas','nas',1,1,'304e7047da434503','1c7e4f11fc4ffcca','c2febebb772b3149','d9b09e16bc5ebe2a',NULL,NULL,'2027-01-09T13:14:03.000+00:00',NULL,NULL,'d9b09e16bc5ebe2a',NULL,NULL,'2027-01-09T13:14:03.497+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'a25320e8ed5eddb1',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"304e7047da434503","disks":[{"drive":"scsi0","volume":"nas:90002/base-90002-disk-0.qcow2","size":67108864}],"readAt":1799500455891,"moves":[]}',0);
INSERT INTO templates VALUES(14,'container-on-zfs-replica',90001,'127.0.1.1','pve3',1,320,'pve2','2027-01-09T13:18:00.891+00:00',0,NULL,'lab','LXC','PRESENT','2027-01-09T13:14:12.681+00:00','2027-01-09T13:14:19.888+00:00','2027-01-09T13:14:05.275+00:00',NULL,NULL,NULL,'418ed1d4b0c3440d1088ea5611b78e85fbd4551f',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'zfs','zfs',0,1,'17e3ea54ea5ebc11',NULL,'bcceb0189022d8f9','d2c05878318eb3ef',NULL,NULL,NULL,NULL,NULL,'d2c05878318eb3ef',NULL,NULL,'2027-01-09T13:14:00.891+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'13a09da9653922b5',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"17e3ea54ea5ebc11","disks":[{"drive":"rootfs","volume":"zfs:basevol-90001-disk-0","size":67108864}],"readAt":1799500455891,"moves":[]}',0);
INSERT INTO templates VALUES(15,'cloud-replica',90003,'127.0.1.1','pve2',1,312,'pve1','2027-01-09T13:18:00.891+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-09T13:14:14.706+00:00','2027-01-09T13:14:19.913+00:00','2027-01-09T13:14:06.698+00:00',NULL,NULL,NULL,'140620b35882f521c88403c435ab0bcac5043c09',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'thin','thin',0,1,'2b0603e174149d5a','c08a6fdff2cba9d0','b4d02a937aabada5','72c62e8082e42a4c',NULL,NULL,'2027-01-09T13:14:05.000+00:00',NULL,NULL,'72c62e8082e42a4c',NULL,NULL,'2027-01-09T13:14:04.071+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'bb0ee55cd3dc686b',NULL,NULL,NULL,'ff84df3cd28a963f',NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"2b0603e174149d5a","disks":[{"drive":"scsi0","volume":"thin:base-90003-disk-0","size":67108864}],"cloudinit":"thin:vm-90003-cloudinit","readAt":1799500455891,"moves":[]}',0);
INSERT INTO templates VALUES(16,'installer-replica',90006,'127.0.1.1','pve2',1,313,'pve1','2027-01-09T13:18:00.891+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-09T13:14:15.541+00:00','2027-01-09T13:14:19.946+00:00','2027-01-09T13:14:09.400+00:00',NULL,NULL,NULL,'976f0b25f6ea144327f306b3a19b0d13258d22dd',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'dir','dir,nas',0,1,'7463789c796f2010','df1c09e4aaf38b64','4c69eaa39ed925cd','e2635c4d42f3a701',NULL,NULL,'2027-01-09T13:14:07.000+00:00',NULL,NULL,'e2635c4d42f3a701',NULL,NULL,'2027-01-09T13:14:06.698+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'e0a2db300cae3f7b',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"7463789c796f2010","disks":[{"drive":"scsi0","volume":"dir:90006/base-90006-disk-0.qcow2","size":67108864}],"readAt":1799500455891,"moves":[]}',0);
INSERT INTO templates VALUES(17,'container-on-zfs-replica',90005,'127.0.1.1','pve1',1,320,'pve2','2027-01-09T13:18:00.891+00:00',0,NULL,'lab','LXC','PRESENT','2027-01-09T13:14:15.961+00:00','2027-01-09T13:14:19.933+00:00','2027-01-09T13:14:09.644+00:00',NULL,NULL,NULL,'c57c1c713ffe29912f476996ce783c480d098ef2',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'zfs','zfs',0,1,'b800d0fb3a013432',NULL,'bcceb0189022d8f9','d2c05878318eb3ef',NULL,NULL,NULL,NULL,NULL,'d2c05878318eb3ef',NULL,NULL,'2027-01-09T13:14:00.891+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'13a09da9653922b5',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"b800d0fb3a013432","disks":[{"drive":"rootfs","volume":"zfs:basevol-90005-disk-0","size":67108864}],"readAt":1799500455891,"moves":[]}',0);
INSERT INTO templates VALUES(18,'container-replica',90004,'127.0.1.1','pve3',1,321,'pve2','2027-01-09T13:18:00.891+00:00',0,NULL,'lab','LXC','PRESENT','2027-01-09T13:14:16.308+00:00','2027-01-09T13:14:19.925+00:00','2027-01-09T13:14:09.751+00:00',NULL,NULL,NULL,'006a31ce400c6e30d1b89474395daeb76cdb89aa',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'thin','thin',0,1,'876d86efd9b6e23c',NULL,'bcceb0189022d8f9','c1dbc1be2fcbb347',NULL,NULL,'2027-01-09T13:14:06.000+00:00',NULL,NULL,'c1dbc1be2fcbb347',NULL,NULL,'2027-01-09T13:14:05.275+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'13a09da9653922b5',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"876d86efd9b6e23c","disks":[{"drive":"rootfs","volume":"thin:base-90004-disk-0","size":67108864}],"readAt":1799500455891,"moves":[]}',0);
INSERT INTO templates VALUES(19,'pooled-replica',90007,'127.0.1.1','pve2',1,314,'pve1','2027-01-09T13:18:00.891+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-09T13:14:17.782+00:00','2027-01-09T13:14:19.958+00:00','2027-01-09T13:14:11.953+00:00',NULL,NULL,NULL,'c60f267d658a6995c57b8c0b4a00bede7ba7a387',NULL,NULL,NULL,NULL,NULL,'','team',1,67108864,'thin','thin',0,1,'cfdb17c72f127643','2755cc38d5b8cbea','7c3d86787a96b7d0','8a082f3b15a001f7',NULL,NULL,'2027-01-09T13:14:10.000+00:00',NULL,NULL,'8a082f3b15a001f7',NULL,NULL,'2027-01-09T13:14:09.400+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'a25320e8ed5eddb1',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"cfdb17c72f127643","disks":[{"drive":"scsi0","volume":"thin:base-90007-disk-0","size":67108864}],"readAt":1799500455891,"moves":[]}',0);
INSERT INTO templates VALUES(20,'on-zfs-replica',90008,'127.0.1.1','pve3',1,310,'pve1','2027-01-09T13:18:00.891+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-09T13:14:18.001+00:00','2027-01-09T13:14:19.960+00:00','2027-01-09T13:14:12.391+00:00',NULL,NULL,NULL,'44d6aa3ed3061de6de720ebab5b1cffd4fdf134d',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'zfs','zfs',0,1,'e607160ebb3e9aa3','59ca85a07f089616','9ffc82898e7f83fc','25a1efd58fe455c6',NULL,NULL,NULL,NULL,NULL,'25a1efd58fe455c6',NULL,NULL,'2027-01-09T13:14:00.891+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'a25320e8ed5eddb1',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"e607160ebb3e9aa3","disks":[{"drive":"scsi0","volume":"zfs:base-90008-disk-0","size":67108864}],"readAt":1799500455891,"moves":[]}',0);
INSERT INTO templates VALUES(21,'shared-replica',90011,'127.0.1.1','pve3',1,311,'pve1','2027-01-09T13:18:00.891+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-09T13:14:18.294+00:00','2027-01-09T13:14:19.974+00:00','2027-01-09T13:14:12.985+00:00',NULL,NULL,NULL,'7d0328d0e70f48f4496849267f9e98154390ab33',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'nas','nas',1,1,'5ba97229b7eb19b7','e6996cf05a0df96a','4fb04864d7788302','d9b09e16bc5ebe2a',NULL,NULL,'2027-01-09T13:14:12.000+00:00',NULL,NULL,'d9b09e16bc5ebe2a',NULL,NULL,'2027-01-09T13:14:03.497+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'a25320e8ed5eddb1',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"5ba97229b7eb19b7","disks":[{"drive":"scsi0","volume":"nas:90011/base-90011-disk-0.qcow2","size":67108864}],"readAt":1799500455891,"moves":[]}',0);
INSERT INTO templates VALUES(22,'container-replica',90009,'127.0.1.1','pve1',1,321,'pve2','2027-01-09T13:18:00.891+00:00',0,NULL,'lab','LXC','PRESENT','2027-01-09T13:14:18.837+00:00','2027-01-09T13:14:19.962+00:00','2027-01-09T13:14:14.202+00:00',NULL,NULL,NULL,'4c7bd5beaa0ea745b16aa5dca01f95b04edecb18',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'thin','thin',0,1,'139032939425fa4a',NULL,'bcceb0189022d8f9','c1dbc1be2fcbb347',NULL,NULL,'2027-01-09T13:14:10.000+00:00',NULL,NULL,'c1dbc1be2fcbb347',NULL,NULL,'2027-01-09T13:14:05.275+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'13a09da9653922b5',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"139032939425fa4a","disks":[{"drive":"rootfs","volume":"thin:base-90009-disk-0","size":67108864}],"readAt":1799500455891,"moves":[]}',0);
INSERT INTO templates VALUES(23,'rebuilt',90010,'127.0.1.1','pve2',1,NULL,'pve1','2027-01-09T13:18:00.891+00:00',0,NULL,'lab','QEMU','PREVIOUS','2027-01-09T13:14:18.996+00:00','2027-01-09T13:14:33.777+00:00','2027-01-09T13:14:14.622+00:00',NULL,'previous-90010-rebuilt',NULL,'17e9b73118af2064f637c31d701796ffcb744f2f',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'zfs','zfs',0,1,'a6c900e44bbf403e','5304e5f159abffc8','8ae4fce75830f97c','dc451126f7e25551',NULL,NULL,NULL,NULL,NULL,'dc451126f7e25551','{"vmid":317,"name":"rebuilt","tags":[],"kind":"qemu","dataDisks":1,"storages":["zfs"],"discoveredAt":1799500440891,"history":"UNKNOWN","generation":"dc451126f7e25551"}',NULL,'2027-01-09T13:14:11.953+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'a25320e8ed5eddb1',NULL,NULL,NULL,NULL,NULL,'2027-01-09T13:14:00.891+00:00','2027-01-09T13:16:45.891+00:00','2027-01-16T13:17:51.254+00:00',NULL,0,NULL,NULL,0,'{"generation":"a6c900e44bbf403e","disks":[{"drive":"scsi0","volume":"zfs:base-90010-disk-0","size":67108864}],"readAt":1799500671254,"moves":[]}',0);
INSERT INTO templates VALUES(24,'cloud-replica',90012,'127.0.1.1','pve3',1,312,'pve1','2027-01-09T13:18:00.891+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-09T13:14:19.336+00:00','2027-01-09T13:14:19.976+00:00','2027-01-09T13:14:15.509+00:00',NULL,NULL,NULL,'c89782877bc5f7647de6f9af2b20714c136c5782',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'thin','thin',0,1,'a986844c78aae28b','642bad8a75712de1','93f807392d5ca393','72c62e8082e42a4c',NULL,NULL,'2027-01-09T13:14:14.000+00:00',NULL,NULL,'72c62e8082e42a4c',NULL,NULL,'2027-01-09T13:14:04.071+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'bb0ee55cd3dc686b',NULL,NULL,NULL,'c482859ca5f7f4e0',NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"a986844c78aae28b","disks":[{"drive":"scsi0","volume":"thin:base-90012-disk-0","size":67108864}],"cloudinit":"thin:vm-90012-cloudinit","readAt":1799500455891,"moves":[]}',0);
INSERT INTO templates VALUES(25,'deleted-replica',90013,'127.0.1.1','pve2',1,318,'pve1','2027-01-09T13:18:00.891+00:00',0,NULL,'lab','QEMU','ORPHANED','2027-01-09T13:14:20.364+00:00','2027-01-09T13:14:23.339+00:00','2027-01-09T13:14:17.104+00:00',NULL,NULL,NULL,'d3b1d9bd74afaf50bef23880d7ce00abeabd73bc',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'thin','thin',0,1,'0345ed2a90e8cb84','2ffa6876ee057663','7e736f0d61114d4b','e4628e42f1e28e4f',NULL,NULL,'2027-01-09T13:14:15.000+00:00',NULL,NULL,'e4628e42f1e28e4f','{"vmid":318,"name":"deleted","tags":[],"kind":"qemu","dataDisks":1,"storages":["thin"],"discoveredAt":1799500440891,"history":"UNKNOWN","generation":"e4628e42f1e28e4f"}',NULL,'2027-01-09T13:14:14.622+00:00','2027-01-09T13:15:30.891+00:00',0,0,'VERIFIED',NULL,NULL,'a25320e8ed5eddb1',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"0345ed2a90e8cb84","disks":[{"drive":"scsi0","volume":"thin:base-90013-disk-0","size":67108864}],"readAt":1799500468336,"moves":[]}',0);
INSERT INTO templates VALUES(26,'installer-replica',90014,'127.0.1.1','pve3',1,313,'pve1','2027-01-09T13:18:00.891+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-09T13:14:20.468+00:00','2027-01-09T13:14:22.190+00:00','2027-01-09T13:14:18.022+00:00',NULL,NULL,NULL,'a9b31a90a9f40d901a57e7792c331c4c11973e3d',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'dir','dir,nas',0,1,'f6555a7f71388382','381431520a1bed6b','1f04fe43b3d10e9c','e2635c4d42f3a701',NULL,NULL,'2027-01-09T13:14:16.000+00:00',NULL,NULL,'e2635c4d42f3a701',NULL,NULL,'2027-01-09T13:14:06.698+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'e0a2db300cae3f7b',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"f6555a7f71388382","disks":[{"drive":"scsi0","volume":"dir:90014/base-90014-disk-0.qcow2","size":67108864}],"readAt":1799500468336,"moves":[]}',0);
INSERT INTO templates VALUES(27,'by-hand-replica',90015,'127.0.1.1','pve3',1,315,'pve1','2027-01-09T13:18:00.891+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-09T13:14:20.813+00:00','2027-01-09T13:14:22.192+00:00','2027-01-09T13:14:20.591+00:00',NULL,NULL,NULL,'ededa8184336d6bb70789f9fd7c2a7b38734fa3e',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'thin','thin',0,1,'a9f625efb44d2128','b4623d81f9435e0b','d0468eaa690a877f','069c948978ddb8fa',NULL,NULL,'2027-01-09T13:14:18.000+00:00',NULL,NULL,'069c948978ddb8fa',NULL,NULL,'2027-01-09T13:14:18.022+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'a25320e8ed5eddb1',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"a9f625efb44d2128","disks":[{"drive":"scsi0","volume":"thin:base-90015-disk-0","size":67108864}],"readAt":1799500468336,"moves":[]}',0);
INSERT INTO templates VALUES(28,'pooled-replica',90016,'127.0.1.1','pve3',1,314,'pve1','2027-01-09T13:18:00.891+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-09T13:14:21.199+00:00','2027-01-09T13:14:22.193+00:00','2027-01-09T13:14:23.179+00:00',NULL,NULL,NULL,'2336b372f0a61825c9ca8b87ebd98b290fa59257',NULL,NULL,NULL,NULL,NULL,'','team',1,67108864,'thin','thin',0,1,'f843a564092e54b9','e71e0c420152521c','e38b17dd04c073c5','8a082f3b15a001f7',NULL,NULL,'2027-01-09T13:14:21.000+00:00',NULL,NULL,'8a082f3b15a001f7',NULL,NULL,'2027-01-09T13:14:20.591+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'a25320e8ed5eddb1',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"f843a564092e54b9","disks":[{"drive":"scsi0","volume":"thin:base-90016-disk-0","size":67108864}],"readAt":1799500468336,"moves":[]}',0);
INSERT INTO templates VALUES(30,'deleted-replica',90018,'127.0.1.1','pve3',1,318,'pve1','2027-01-09T13:18:00.891+00:00',0,NULL,'lab','QEMU','ORPHANED','2027-01-09T13:14:21.980+00:00','2027-01-09T13:14:23.349+00:00','2027-01-09T13:14:28.336+00:00',NULL,NULL,NULL,'9caee9cd4a0ee4355d8858995b0575478a517116',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'thin','thin',0,1,'e7a1f3e4e78b399e','654083b564ab9bba','fcdade6966aa7ed1','e4628e42f1e28e4f',NULL,NULL,'2027-01-09T13:14:26.000+00:00',NULL,NULL,'e4628e42f1e28e4f','{"vmid":318,"name":"deleted","tags":[],"kind":"qemu","dataDisks":1,"storages":["thin"],"discoveredAt":1799500440891,"history":"UNKNOWN","generation":"e4628e42f1e28e4f"}',NULL,'2027-01-09T13:14:25.782+00:00','2027-01-09T13:15:30.891+00:00',0,0,'VERIFIED',NULL,NULL,'a25320e8ed5eddb1',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"e7a1f3e4e78b399e","disks":[{"drive":"scsi0","volume":"thin:base-90018-disk-0","size":67108864}],"readAt":1799500468336,"moves":[]}',0);
INSERT INTO templates VALUES(31,'rebuilt-replica',90019,'127.0.1.1','pve2',1,317,'pve1','2027-01-09T13:18:00.891+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-09T13:14:28.799+00:00','2027-01-09T13:14:30.120+00:00','2027-01-09T13:17:48.595+00:00',NULL,NULL,NULL,'49c91a2becf43f526e1c72c3456ec225016653c8',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'zfs','zfs',0,1,'04c541fd427b9a28','56a48bb8bb29a9f7','58ee096c0e8b2649','54447ed6e6d93e0c',NULL,NULL,NULL,NULL,NULL,'54447ed6e6d93e0c',NULL,NULL,'2027-01-09T13:17:45.891+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'a25320e8ed5eddb1',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"04c541fd427b9a28","disks":[{"drive":"scsi0","volume":"zfs:base-90019-disk-0","size":67108864}],"readAt":1799500671254,"moves":[]}',0);
INSERT INTO templates VALUES(32,'rebuilt-replica',90020,'127.0.1.1','pve3',1,317,'pve1','2027-01-09T13:18:00.891+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-09T13:14:29.536+00:00','2027-01-09T13:14:30.133+00:00','2027-01-09T13:17:51.254+00:00',NULL,NULL,NULL,'f89d01855b766f9a8d620452aac9115bce2729c0',NULL,NULL,NULL,NULL,NULL,'',NULL,1,67108864,'zfs','zfs',0,1,'03b495c7660e3388','693ff0297af52f24','9ee4f1b60c88a96c','54447ed6e6d93e0c',NULL,NULL,NULL,NULL,NULL,'54447ed6e6d93e0c',NULL,NULL,'2027-01-09T13:17:48.595+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'a25320e8ed5eddb1',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"03b495c7660e3388","disks":[{"drive":"scsi0","volume":"zfs:base-90020-disk-0","size":67108864}],"readAt":1799500671254,"moves":[]}',0);
INSERT INTO template_changes VALUES(1,'2027-01-09T13:14:00.891+00:00','DISCOVERED',1,'lab',310,'on-zfs','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(2,'2027-01-09T13:14:00.891+00:00','DISCOVERED',2,'lab',311,'shared','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(3,'2027-01-09T13:14:00.891+00:00','DISCOVERED',3,'lab',312,'cloud','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(4,'2027-01-09T13:14:00.891+00:00','DISCOVERED',4,'lab',313,'installer','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(5,'2027-01-09T13:14:00.891+00:00','DISCOVERED',5,'lab',314,'pooled','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(6,'2027-01-09T13:14:00.891+00:00','DISCOVERED',6,'lab',315,'by-hand','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(7,'2027-01-09T13:14:00.891+00:00','DISCOVERED',7,'lab',316,'by-hand','pve2',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(8,'2027-01-09T13:14:00.891+00:00','DISCOVERED',8,'lab',317,'rebuilt','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(9,'2027-01-09T13:14:00.891+00:00','DISCOVERED',9,'lab',318,'deleted','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(10,'2027-01-09T13:14:00.891+00:00','DISCOVERED',10,'lab',320,'container-on-zfs','pve2',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(11,'2027-01-09T13:14:00.891+00:00','DISCOVERED',11,'lab',321,'container','pve2',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(12,'2027-01-09T13:14:03.497+00:00','REPLICATED',12,'lab',90000,'on-zfs-replica','pve2',NULL,1,NULL);
INSERT INTO template_changes VALUES(13,'2027-01-09T13:14:04.071+00:00','REPLICATED',13,'lab',90002,'shared-replica','pve2',NULL,1,NULL);
INSERT INTO template_changes VALUES(14,'2027-01-09T13:14:05.275+00:00','REPLICATED',14,'lab',90001,'container-on-zfs-replica','pve3',NULL,1,NULL);
INSERT INTO template_changes VALUES(15,'2027-01-09T13:14:06.698+00:00','REPLICATED',15,'lab',90003,'cloud-replica','pve2',NULL,1,NULL);
INSERT INTO template_changes VALUES(16,'2027-01-09T13:14:09.400+00:00','REPLICATED',16,'lab',90006,'installer-replica','pve2',NULL,1,NULL);
INSERT INTO template_changes VALUES(17,'2027-01-09T13:14:09.644+00:00','REPLICATED',17,'lab',90005,'container-on-zfs-replica','pve1',NULL,1,NULL);
INSERT INTO template_changes VALUES(18,'2027-01-09T13:14:09.751+00:00','REPLICATED',18,'lab',90004,'container-replica','pve3',NULL,1,NULL);
INSERT INTO template_changes VALUES(19,'2027-01-09T13:14:11.953+00:00','REPLICATED',19,'lab',90007,'pooled-replica','pve2',NULL,1,NULL);
INSERT INTO template_changes VALUES(20,'2027-01-09T13:14:12.391+00:00','REPLICATED',20,'lab',90008,'on-zfs-replica','pve3',NULL,1,NULL);
INSERT INTO template_changes VALUES(21,'2027-01-09T13:14:12.985+00:00','REPLICATED',21,'lab',90011,'shared-replica','pve3',NULL,1,NULL);
INSERT INTO template_changes VALUES(22,'2027-01-09T13:14:14.202+00:00','REPLICATED',22,'lab',90009,'container-replica','pve1',NULL,1,NULL);
INSERT INTO template_changes VALUES(23,'2027-01-09T13:14:14.622+00:00','REPLICATED',23,'lab',90010,'rebuilt-replica','pve2',NULL,1,NULL);
INSERT INTO template_changes VALUES(24,'2027-01-09T13:14:15.509+00:00','REPLICATED',24,'lab',90012,'cloud-replica','pve3',NULL,1,NULL);
INSERT INTO template_changes VALUES(25,'2027-01-09T13:14:17.104+00:00','REPLICATED',25,'lab',90013,'deleted-replica','pve2',NULL,1,NULL);
INSERT INTO template_changes VALUES(26,'2027-01-09T13:14:18.022+00:00','REPLICATED',26,'lab',90014,'installer-replica','pve3',NULL,1,NULL);
INSERT INTO template_changes VALUES(27,'2027-01-09T13:14:20.591+00:00','REPLICATED',27,'lab',90015,'by-hand-replica','pve3',NULL,1,NULL);
INSERT INTO template_changes VALUES(28,'2027-01-09T13:14:23.179+00:00','REPLICATED',28,'lab',90016,'pooled-replica','pve3',NULL,1,NULL);
INSERT INTO template_changes VALUES(29,'2027-01-09T13:14:25.782+00:00','REPLICATED',NULL,'lab',90017,'rebuilt-replica','pve3',NULL,1,NULL);
INSERT INTO template_changes VALUES(30,'2027-01-09T13:14:28.336+00:00','REPLICATED',30,'lab',90018,'deleted-replica','pve3',NULL,1,NULL);
INSERT INTO template_changes VALUES(31,'2027-01-09T13:15:30.891+00:00','ORPHANED',23,'lab',90010,'rebuilt-replica','pve2',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(32,'2027-01-09T13:15:30.891+00:00','ORPHANED',25,'lab',90013,'deleted-replica','pve2',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(33,'2027-01-09T13:15:30.891+00:00','ORPHANED',NULL,'lab',90017,'rebuilt-replica','pve3',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(34,'2027-01-09T13:15:30.891+00:00','ORPHANED',30,'lab',90018,'deleted-replica','pve3',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(35,'2027-01-09T13:15:30.891+00:00','MISSING',8,'lab',317,'rebuilt','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(36,'2027-01-09T13:15:30.891+00:00','MISSING',9,'lab',318,'deleted','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(37,'2027-01-09T13:16:45.891+00:00','REAPPEARED',8,'lab',317,'rebuilt','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(38,'2027-01-09T13:16:45.891+00:00','REBUILT',8,'lab',317,'rebuilt','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(39,'2027-01-09T13:16:45.891+00:00','OUTDATED',23,'lab',90010,'rebuilt-replica','pve2',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(40,'2027-01-09T13:16:45.891+00:00','OUTDATED',NULL,'lab',90017,'rebuilt-replica','pve3',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(41,'2027-01-09T13:17:48.595+00:00','REPLICATED',31,'lab',90019,'rebuilt-replica','pve2',NULL,2,NULL);
INSERT INTO template_changes VALUES(42,'2027-01-09T13:17:51.254+00:00','REPLICATED',32,'lab',90020,'rebuilt-replica','pve3',NULL,2,NULL);
INSERT INTO template_changes VALUES(43,'2027-01-09T13:17:51.558+00:00','REMOVED',NULL,'lab',90017,'outdated-90017-rebuilt-replica','pve3',NULL,2,NULL);
INSERT INTO webhooks VALUES(1,'http://127.0.0.1:40463/hook','JSON','sealed:v1:7d4cf1a13cda:QpI6VJVVedTfxoXyL5XOqUv32CmhbJh3XW-LUEVIuJOCLS2G_ftdArY0vbFdm4_U3dlFmq6vGmzCu5t0398','','',NULL,1,43,2,'2027-01-09T13:14:00.891+00:00','2027-01-09T13:14:04.636+00:00');
INSERT INTO webhook_deliveries VALUES(1,1,1,0,1,NULL,'2027-01-09T13:14:00.891+00:00',NULL,204,NULL,'2027-01-09T13:14:00.891+00:00');
INSERT INTO webhook_deliveries VALUES(2,1,2,0,1,NULL,'2027-01-09T13:14:00.891+00:00',NULL,204,NULL,'2027-01-09T13:14:00.891+00:00');
INSERT INTO webhook_deliveries VALUES(3,1,3,0,1,NULL,'2027-01-09T13:14:00.921+00:00',NULL,204,NULL,'2027-01-09T13:14:00.891+00:00');
INSERT INTO webhook_deliveries VALUES(4,1,4,0,1,NULL,'2027-01-09T13:14:00.921+00:00',NULL,204,NULL,'2027-01-09T13:14:00.891+00:00');
INSERT INTO webhook_deliveries VALUES(5,1,5,0,1,NULL,'2027-01-09T13:14:01.021+00:00',NULL,204,NULL,'2027-01-09T13:14:00.891+00:00');
INSERT INTO webhook_deliveries VALUES(6,1,6,0,1,NULL,'2027-01-09T13:14:01.021+00:00',NULL,204,NULL,'2027-01-09T13:14:00.891+00:00');
INSERT INTO webhook_deliveries VALUES(7,1,7,0,1,NULL,'2027-01-09T13:14:01.022+00:00',NULL,204,NULL,'2027-01-09T13:14:00.891+00:00');
INSERT INTO webhook_deliveries VALUES(8,1,8,0,1,NULL,'2027-01-09T13:14:01.022+00:00',NULL,204,NULL,'2027-01-09T13:14:00.891+00:00');
INSERT INTO webhook_deliveries VALUES(9,1,9,0,1,NULL,'2027-01-09T13:14:01.024+00:00',NULL,204,NULL,'2027-01-09T13:14:00.891+00:00');
INSERT INTO webhook_deliveries VALUES(10,1,10,0,1,NULL,'2027-01-09T13:14:01.024+00:00',NULL,204,NULL,'2027-01-09T13:14:00.891+00:00');
INSERT INTO webhook_deliveries VALUES(11,1,11,0,1,NULL,'2027-01-09T13:14:01.025+00:00',NULL,204,NULL,'2027-01-09T13:14:00.891+00:00');
INSERT INTO webhook_deliveries VALUES(12,1,12,0,1,NULL,'2027-01-09T13:14:05.025+00:00',NULL,204,NULL,'2027-01-09T13:14:05.025+00:00');
INSERT INTO webhook_deliveries VALUES(13,1,13,0,1,NULL,'2027-01-09T13:14:05.119+00:00',NULL,204,NULL,'2027-01-09T13:14:05.025+00:00');
INSERT INTO webhook_deliveries VALUES(14,1,14,0,1,NULL,'2027-01-09T13:14:07.119+00:00',NULL,204,NULL,'2027-01-09T13:14:07.119+00:00');
INSERT INTO webhook_deliveries VALUES(15,1,15,0,1,NULL,'2027-01-09T13:14:07.282+00:00',NULL,204,NULL,'2027-01-09T13:14:07.119+00:00');
INSERT INTO webhook_deliveries VALUES(16,1,16,0,1,NULL,'2027-01-09T13:14:11.282+00:00',NULL,204,NULL,'2027-01-09T13:14:11.282+00:00');
INSERT INTO webhook_deliveries VALUES(17,1,17,0,1,NULL,'2027-01-09T13:14:11.337+00:00',NULL,204,NULL,'2027-01-09T13:14:11.282+00:00');
INSERT INTO webhook_deliveries VALUES(18,1,18,0,1,NULL,'2027-01-09T13:14:11.337+00:00',NULL,204,NULL,'2027-01-09T13:14:11.282+00:00');
INSERT INTO webhook_deliveries VALUES(19,1,19,0,1,NULL,'2027-01-09T13:14:13.337+00:00',NULL,204,NULL,'2027-01-09T13:14:13.337+00:00');
INSERT INTO webhook_deliveries VALUES(20,1,20,0,1,NULL,'2027-01-09T13:14:13.398+00:00',NULL,204,NULL,'2027-01-09T13:14:13.337+00:00');
INSERT INTO webhook_deliveries VALUES(21,1,21,0,1,NULL,'2027-01-09T13:14:13.398+00:00',NULL,204,NULL,'2027-01-09T13:14:13.337+00:00');
INSERT INTO webhook_deliveries VALUES(22,1,22,0,1,NULL,'2027-01-09T13:14:15.398+00:00',NULL,204,NULL,'2027-01-09T13:14:15.398+00:00');
INSERT INTO webhook_deliveries VALUES(23,1,23,0,1,NULL,'2027-01-09T13:14:15.448+00:00',NULL,204,NULL,'2027-01-09T13:14:15.398+00:00');
INSERT INTO webhook_deliveries VALUES(24,1,24,0,1,NULL,'2027-01-09T13:14:17.448+00:00',NULL,204,NULL,'2027-01-09T13:14:17.448+00:00');
INSERT INTO webhook_deliveries VALUES(25,1,25,0,1,NULL,'2027-01-09T13:14:17.557+00:00',NULL,204,NULL,'2027-01-09T13:14:17.448+00:00');
INSERT INTO webhook_deliveries VALUES(26,1,26,0,1,NULL,'2027-01-09T13:14:19.557+00:00',NULL,204,NULL,'2027-01-09T13:14:19.557+00:00');
INSERT INTO webhook_deliveries VALUES(27,1,27,0,1,NULL,'2027-01-09T13:14:21.557+00:00',NULL,204,NULL,'2027-01-09T13:14:21.557+00:00');
INSERT INTO webhook_deliveries VALUES(28,1,28,0,1,NULL,'2027-01-09T13:14:23.557+00:00',NULL,204,NULL,'2027-01-09T13:14:23.557+00:00');
INSERT INTO webhook_deliveries VALUES(29,1,29,0,1,NULL,'2027-01-09T13:14:27.557+00:00',NULL,204,NULL,'2027-01-09T13:14:27.557+00:00');
INSERT INTO webhook_deliveries VALUES(30,1,30,0,1,NULL,'2027-01-09T13:14:29.557+00:00',NULL,204,NULL,'2027-01-09T13:14:29.557+00:00');
INSERT INTO webhook_deliveries VALUES(31,1,0,1,1,NULL,'2027-01-09T13:14:30.891+00:00',NULL,204,NULL,'2027-01-09T13:14:29.557+00:00');
INSERT INTO webhook_deliveries VALUES(32,1,31,0,1,NULL,'2027-01-09T13:15:30.891+00:00',NULL,204,NULL,'2027-01-09T13:15:30.891+00:00');
INSERT INTO webhook_deliveries VALUES(33,1,32,0,1,NULL,'2027-01-09T13:15:30.891+00:00',NULL,204,NULL,'2027-01-09T13:15:30.891+00:00');
INSERT INTO webhook_deliveries VALUES(34,1,33,0,1,NULL,'2027-01-09T13:15:32.891+00:00',NULL,204,NULL,'2027-01-09T13:15:30.891+00:00');
INSERT INTO webhook_deliveries VALUES(35,1,34,0,1,NULL,'2027-01-09T13:15:32.891+00:00',NULL,204,NULL,'2027-01-09T13:15:30.891+00:00');
INSERT INTO webhook_deliveries VALUES(36,1,35,0,1,NULL,'2027-01-09T13:15:34.891+00:00',NULL,204,NULL,'2027-01-09T13:15:30.891+00:00');
INSERT INTO webhook_deliveries VALUES(37,1,36,0,1,NULL,'2027-01-09T13:15:34.891+00:00',NULL,204,NULL,'2027-01-09T13:15:30.891+00:00');
INSERT INTO webhook_deliveries VALUES(38,1,37,0,1,NULL,'2027-01-09T13:16:45.891+00:00',NULL,204,NULL,'2027-01-09T13:16:45.891+00:00');
INSERT INTO webhook_deliveries VALUES(39,1,38,0,1,NULL,'2027-01-09T13:16:45.891+00:00',NULL,204,NULL,'2027-01-09T13:16:45.891+00:00');
INSERT INTO webhook_deliveries VALUES(40,1,39,0,1,NULL,'2027-01-09T13:16:47.891+00:00',NULL,204,NULL,'2027-01-09T13:16:45.891+00:00');
INSERT INTO webhook_deliveries VALUES(41,1,40,0,1,NULL,'2027-01-09T13:16:47.891+00:00',NULL,204,NULL,'2027-01-09T13:16:45.891+00:00');
INSERT INTO webhook_deliveries VALUES(42,1,41,0,1,NULL,'2027-01-09T13:17:49.891+00:00',NULL,204,NULL,'2027-01-09T13:17:49.891+00:00');
INSERT INTO webhook_deliveries VALUES(43,1,42,0,1,NULL,'2027-01-09T13:17:51.891+00:00',NULL,204,NULL,'2027-01-09T13:17:51.891+00:00');
INSERT INTO webhook_deliveries VALUES(44,1,43,0,1,NULL,'2027-01-09T13:17:53.891+00:00',NULL,204,NULL,'2027-01-09T13:17:51.891+00:00');
INSERT INTO webhook_deliveries VALUES(45,1,0,2,1,NULL,'2027-01-09T13:17:53.891+00:00',NULL,204,NULL,'2027-01-09T13:17:51.891+00:00');
INSERT INTO hub_events VALUES(1,'2027-01-09T13:14:28.336+00:00','RUN_FINISHED','lab',1,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(2,'2027-01-09T13:17:51.558+00:00','RUN_FINISHED','lab',2,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO write_counts VALUES('api_tokens',0);
INSERT INTO write_counts VALUES('applied_tags',0);
INSERT INTO write_counts VALUES('audit_events',2);
INSERT INTO write_counts VALUES('channel_moves',0);
INSERT INTO write_counts VALUES('class_machines',0);
INSERT INTO write_counts VALUES('classes',0);
INSERT INTO write_counts VALUES('clusters',45);
INSERT INTO write_counts VALUES('families',0);
INSERT INTO write_counts VALUES('family_channels',0);
INSERT INTO write_counts VALUES('family_versions',0);
INSERT INTO write_counts VALUES('hub_events',2);
INSERT INTO write_counts VALUES('idempotent_results',0);
INSERT INTO write_counts VALUES('image_builds',0);
INSERT INTO write_counts VALUES('leases',310);
INSERT INTO write_counts VALUES('leftover_guests',0);
INSERT INTO write_counts VALUES('link_states',0);
INSERT INTO write_counts VALUES('nodes',13);
INSERT INTO write_counts VALUES('pending_original_removals',0);
INSERT INTO write_counts VALUES('pending_removals',6);
INSERT INTO write_counts VALUES('plan_blockers',0);
INSERT INTO write_counts VALUES('problem_records',37);
INSERT INTO write_counts VALUES('recovery_states',1);
INSERT INTO write_counts VALUES('replication_policies',0);
INSERT INTO write_counts VALUES('replication_runs',260);
INSERT INTO write_counts VALUES('replication_steps',289);
INSERT INTO write_counts VALUES('revoked_builds',0);
INSERT INTO write_counts VALUES('revoked_sessions',0);
INSERT INTO write_counts VALUES('servers',36);
INSERT INTO write_counts VALUES('stage_failures',0);
INSERT INTO write_counts VALUES('storages',12);
INSERT INTO write_counts VALUES('template_changes',46);
INSERT INTO write_counts VALUES('templates',437);
INSERT INTO write_counts VALUES('version_clones',0);
INSERT INTO write_counts VALUES('webhook_deliveries',135);
INSERT INTO write_counts VALUES('webhooks',19);
INSERT INTO changed_rows VALUES('Cluster','lab','lab',924);
INSERT INTO changed_rows VALUES('Feed','30e41c6b6d0e',NULL,0);
INSERT INTO changed_rows VALUES('Placements','lab','lab',894);
INSERT INTO changed_rows VALUES('ReplicationRun','1','lab',779);
INSERT INTO changed_rows VALUES('ReplicationRun','2','lab',923);
INSERT INTO changed_rows VALUES('ReplicationStep','1','lab',151);
INSERT INTO changed_rows VALUES('ReplicationStep','10','lab',693);
INSERT INTO changed_rows VALUES('ReplicationStep','11','lab',658);
INSERT INTO changed_rows VALUES('ReplicationStep','12','lab',521);
INSERT INTO changed_rows VALUES('ReplicationStep','13','lab',729);
INSERT INTO changed_rows VALUES('ReplicationStep','14','lab',609);
INSERT INTO changed_rows VALUES('ReplicationStep','15','lab',764);
INSERT INTO changed_rows VALUES('ReplicationStep','16','lab',333);
INSERT INTO changed_rows VALUES('ReplicationStep','17','lab',210);
INSERT INTO changed_rows VALUES('ReplicationStep','18','lab',506);
INSERT INTO changed_rows VALUES('ReplicationStep','19','lab',353);
INSERT INTO changed_rows VALUES('ReplicationStep','2','lab',446);
INSERT INTO changed_rows VALUES('ReplicationStep','20','lab',848);
INSERT INTO changed_rows VALUES('ReplicationStep','21','lab',884);
INSERT INTO changed_rows VALUES('ReplicationStep','22','lab',914);
INSERT INTO changed_rows VALUES('ReplicationStep','3','lab',178);
INSERT INTO changed_rows VALUES('ReplicationStep','4','lab',474);
INSERT INTO changed_rows VALUES('ReplicationStep','5','lab',269);
INSERT INTO changed_rows VALUES('ReplicationStep','6','lab',554);
INSERT INTO changed_rows VALUES('ReplicationStep','7','lab',313);
INSERT INTO changed_rows VALUES('ReplicationStep','8','lab',623);
INSERT INTO changed_rows VALUES('ReplicationStep','9','lab',408);
INSERT INTO changed_rows VALUES('RunState','1','lab',778);
INSERT INTO changed_rows VALUES('RunState','2','lab',922);
INSERT INTO changed_rows VALUES('StepState','1','lab',150);
INSERT INTO changed_rows VALUES('StepState','10','lab',692);
INSERT INTO changed_rows VALUES('StepState','11','lab',657);
INSERT INTO changed_rows VALUES('StepState','12','lab',520);
INSERT INTO changed_rows VALUES('StepState','13','lab',728);
INSERT INTO changed_rows VALUES('StepState','14','lab',608);
INSERT INTO changed_rows VALUES('StepState','15','lab',763);
INSERT INTO changed_rows VALUES('StepState','16','lab',332);
INSERT INTO changed_rows VALUES('StepState','17','lab',209);
INSERT INTO changed_rows VALUES('StepState','18','lab',505);
INSERT INTO changed_rows VALUES('StepState','19','lab',352);
INSERT INTO changed_rows VALUES('StepState','2','lab',445);
INSERT INTO changed_rows VALUES('StepState','20','lab',847);
INSERT INTO changed_rows VALUES('StepState','21','lab',883);
INSERT INTO changed_rows VALUES('StepState','22','lab',913);
INSERT INTO changed_rows VALUES('StepState','3','lab',177);
INSERT INTO changed_rows VALUES('StepState','4','lab',473);
INSERT INTO changed_rows VALUES('StepState','5','lab',268);
INSERT INTO changed_rows VALUES('StepState','6','lab',553);
INSERT INTO changed_rows VALUES('StepState','7','lab',312);
INSERT INTO changed_rows VALUES('StepState','8','lab',622);
INSERT INTO changed_rows VALUES('StepState','9','lab',407);
INSERT INTO changed_rows VALUES('Template','1','lab',30);
INSERT INTO changed_rows VALUES('Template','10','lab',39);
INSERT INTO changed_rows VALUES('Template','11','lab',40);
INSERT INTO changed_rows VALUES('Template','12','lab',584);
INSERT INTO changed_rows VALUES('Template','13','lab',586);
INSERT INTO changed_rows VALUES('Template','14','lab',585);
INSERT INTO changed_rows VALUES('Template','15','lab',587);
INSERT INTO changed_rows VALUES('Template','16','lab',590);
INSERT INTO changed_rows VALUES('Template','17','lab',589);
INSERT INTO changed_rows VALUES('Template','18','lab',588);
INSERT INTO changed_rows VALUES('Template','19','lab',591);
INSERT INTO changed_rows VALUES('Template','2','lab',31);
INSERT INTO changed_rows VALUES('Template','20','lab',592);
INSERT INTO changed_rows VALUES('Template','21','lab',595);
INSERT INTO changed_rows VALUES('Template','22','lab',593);
INSERT INTO changed_rows VALUES('Template','23','lab',904);
INSERT INTO changed_rows VALUES('Template','24','lab',596);
INSERT INTO changed_rows VALUES('Template','25','lab',784);
INSERT INTO changed_rows VALUES('Template','26','lab',773);
INSERT INTO changed_rows VALUES('Template','27','lab',774);
INSERT INTO changed_rows VALUES('Template','28','lab',775);
INSERT INTO changed_rows VALUES('Template','29','lab',916);
INSERT INTO changed_rows VALUES('Template','3','lab',32);
INSERT INTO changed_rows VALUES('Template','30','lab',786);
INSERT INTO changed_rows VALUES('Template','31','lab',892);
INSERT INTO changed_rows VALUES('Template','32','lab',893);
INSERT INTO changed_rows VALUES('Template','4','lab',33);
INSERT INTO changed_rows VALUES('Template','5','lab',34);
INSERT INTO changed_rows VALUES('Template','6','lab',35);
INSERT INTO changed_rows VALUES('Template','7','lab',36);
INSERT INTO changed_rows VALUES('Template','8','lab',797);
INSERT INTO changed_rows VALUES('Template','9','lab',788);
INSERT INTO changed_rows VALUES('TemplateChange','1','lab',41);
INSERT INTO changed_rows VALUES('TemplateChange','10','lab',50);
INSERT INTO changed_rows VALUES('TemplateChange','11','lab',51);
INSERT INTO changed_rows VALUES('TemplateChange','12','lab',153);
INSERT INTO changed_rows VALUES('TemplateChange','13','lab',180);
INSERT INTO changed_rows VALUES('TemplateChange','14','lab',212);
INSERT INTO changed_rows VALUES('TemplateChange','15','lab',271);
INSERT INTO changed_rows VALUES('TemplateChange','16','lab',315);
INSERT INTO changed_rows VALUES('TemplateChange','17','lab',335);
INSERT INTO changed_rows VALUES('TemplateChange','18','lab',355);
INSERT INTO changed_rows VALUES('TemplateChange','19','lab',410);
INSERT INTO changed_rows VALUES('TemplateChange','2','lab',42);
INSERT INTO changed_rows VALUES('TemplateChange','20','lab',448);
INSERT INTO changed_rows VALUES('TemplateChange','21','lab',476);
INSERT INTO changed_rows VALUES('TemplateChange','22','lab',508);
INSERT INTO changed_rows VALUES('TemplateChange','23','lab',523);
INSERT INTO changed_rows VALUES('TemplateChange','24','lab',556);
INSERT INTO changed_rows VALUES('TemplateChange','25','lab',611);
INSERT INTO changed_rows VALUES('TemplateChange','26','lab',625);
INSERT INTO changed_rows VALUES('TemplateChange','27','lab',660);
INSERT INTO changed_rows VALUES('TemplateChange','28','lab',695);
INSERT INTO changed_rows VALUES('TemplateChange','29','lab',731);
INSERT INTO changed_rows VALUES('TemplateChange','3','lab',43);
INSERT INTO changed_rows VALUES('TemplateChange','30','lab',766);
INSERT INTO changed_rows VALUES('TemplateChange','31','lab',789);
INSERT INTO changed_rows VALUES('TemplateChange','32','lab',790);
INSERT INTO changed_rows VALUES('TemplateChange','33','lab',791);
INSERT INTO changed_rows VALUES('TemplateChange','34','lab',792);
INSERT INTO changed_rows VALUES('TemplateChange','35','lab',793);
INSERT INTO changed_rows VALUES('TemplateChange','36','lab',794);
INSERT INTO changed_rows VALUES('TemplateChange','37','lab',800);
INSERT INTO changed_rows VALUES('TemplateChange','38','lab',801);
INSERT INTO changed_rows VALUES('TemplateChange','39','lab',802);
INSERT INTO changed_rows VALUES('TemplateChange','4','lab',44);
INSERT INTO changed_rows VALUES('TemplateChange','40','lab',803);
INSERT INTO changed_rows VALUES('TemplateChange','41','lab',850);
INSERT INTO changed_rows VALUES('TemplateChange','42','lab',886);
INSERT INTO changed_rows VALUES('TemplateChange','43','lab',917);
INSERT INTO changed_rows VALUES('TemplateChange','5','lab',45);
INSERT INTO changed_rows VALUES('TemplateChange','6','lab',46);
INSERT INTO changed_rows VALUES('TemplateChange','7','lab',47);
INSERT INTO changed_rows VALUES('TemplateChange','8','lab',48);
INSERT INTO changed_rows VALUES('TemplateChange','9','lab',49);
DELETE FROM sqlite_sequence;
INSERT INTO sqlite_sequence VALUES('audit_events',1);
INSERT INTO sqlite_sequence VALUES('webhooks',1);
INSERT INTO sqlite_sequence VALUES('replication_runs',2);
INSERT INTO sqlite_sequence VALUES('nodes',3);
INSERT INTO sqlite_sequence VALUES('storages',12);
INSERT INTO sqlite_sequence VALUES('templates',32);
INSERT INTO sqlite_sequence VALUES('template_changes',43);
INSERT INTO sqlite_sequence VALUES('webhook_deliveries',45);
INSERT INTO sqlite_sequence VALUES('replication_steps',22);
INSERT INTO sqlite_sequence VALUES('hub_events',2);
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
