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
INSERT INTO _prisma_migrations VALUES('975dd55d-cd70-4fb1-ba06-d48c4b878c3d','dde50aadb002b1fcd805d5b3fba3ac148f044e4e5877b11fc72be641ec555356','2027-01-08 17:09:06','20270102000000_initial',NULL,NULL,'2027-01-08 17:09:06',1);
INSERT INTO _prisma_migrations VALUES('4005fb95-58d8-4a55-adb1-6ca40aeb314f','b34072bb20c9af1ac3a0a3c78522474b97e163f2899931d3e676854ae1fa9802','2027-01-08 17:09:06','20270102114529_base_copies',NULL,NULL,'2027-01-08 17:09:06',1);
INSERT INTO _prisma_migrations VALUES('a8b5de23-eb55-4d30-9a24-2aa0741fccd1','9cd99682b4192d88b2a6df1d6ab67657c754a55412ff871d2d88da4976c5e857','2027-01-08 17:09:06','20270102114721_class_deleted_at',NULL,NULL,'2027-01-08 17:09:06',1);
INSERT INTO _prisma_migrations VALUES('16ea6e1c-c9cb-436b-ae50-292fb383f665','0983c8c2474f18152b093842104ef9aef25f03fb78861c9e681da2249a64a385','2027-01-08 17:09:06','20270102114736_class_replicate_run',NULL,NULL,'2027-01-08 17:09:06',1);
INSERT INTO _prisma_migrations VALUES('1e4cbab6-a688-45fa-bc52-f2641f698be3','c35f51637a55b732b77c4172778fe2bde79120e9b340e1d0de095b417158ce6b','2027-01-08 17:09:06','20270102121946_disk_record',NULL,NULL,'2027-01-08 17:09:06',1);
INSERT INTO _prisma_migrations VALUES('d458c102-1e77-4739-97b7-93e23bcdc2af','fa56f968230d3a66899c0a63f747fb54bf263248c3e6619503c70b9737e68c3a','2027-01-08 17:09:06','20270103021126_refused_tags',NULL,NULL,'2027-01-08 17:09:06',1);
INSERT INTO _prisma_migrations VALUES('963f3e88-52f6-4d40-b8c8-c9fb24fc685f','c221c8de106878cf6f6fd5c556bcd81a436afcb0e61ce814623d79b85a9e4310','2027-01-08 17:09:06','20270103155445_base_order',NULL,NULL,'2027-01-08 17:09:06',1);
INSERT INTO _prisma_migrations VALUES('ccf75fbc-234a-4ed9-8fec-68d8138319ca','f55e27f0a4c02b45a57dde6c795627e7803c188db6922b98d84bd32fd8b3d3f8','2027-01-08 17:09:06','20270103171000_rejected_reload',NULL,NULL,'2027-01-08 17:09:06',1);
INSERT INTO audit_events VALUES(1,'2027-01-08T17:09:26.301+00:00','command line',NULL,'ADMIN',NULL,'createClass','{"clusterId":"lab","dryRun":false,"name":"plain","nodes":["pve1","pve2"],"sourceVmid":300,"students":2,"teacherMachine":false}','plain, cluster lab',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(2,'2027-01-08T17:09:26.301+00:00','command line',NULL,'ADMIN',NULL,'createClass','{"clusterId":"lab","dryRun":false,"name":"registered","nodes":["pve1","pve2"],"sourceVmid":300,"students":2,"teacherMachine":false}','registered, cluster lab',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(3,'2027-01-08T17:09:26.301+00:00','command line',NULL,'ADMIN',NULL,'createClass','{"clusterId":"lab","dryRun":false,"name":"mixed","nodes":["pve1","pve2"],"sourceVmid":300,"students":2,"teacherMachine":false}','mixed, cluster lab',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(4,'2027-01-08T17:09:26.301+00:00','command line',NULL,'ADMIN',NULL,'createClass','{"clusterId":"lab","dryRun":false,"name":"uncertain","nodes":["pve1","pve2"],"sourceVmid":300,"students":2,"teacherMachine":false}','uncertain, cluster lab',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(5,'2027-01-08T17:09:26.301+00:00','command line',NULL,'ADMIN',NULL,'createClass','{"clusterId":"lab","dryRun":false,"name":"published","nodes":["pve1","pve2"],"sourceVmid":300,"students":2,"teacherMachine":true}','published, cluster lab',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(6,'2027-01-08T17:09:26.301+00:00','command line',NULL,'ADMIN',NULL,'registerClassTemplate','{"classId":2,"dryRun":false,"replicate":true,"sourceVmid":300,"vmid":402,"writeMarker":false}','class 2, VMID 402',0,'DONE',NULL,2,1);
INSERT INTO audit_events VALUES(7,'2027-01-08T17:09:41.301+00:00','command line',NULL,'ADMIN',NULL,'registerClassTemplate','{"classId":3,"dryRun":false,"replicate":false,"sourceVmid":300,"vmid":404,"writeMarker":false}','class 3, VMID 404',0,'DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(8,'2027-01-08T17:09:56.301+00:00','command line',NULL,'ADMIN',NULL,'registerClassTemplate','{"classId":4,"dryRun":false,"replicate":true,"sourceVmid":300,"vmid":405,"writeMarker":false}','class 4, VMID 405',0,'DONE',NULL,3,1);
INSERT INTO audit_events VALUES(9,'2027-01-08T17:10:11.301+00:00','command line',NULL,'ADMIN',NULL,'deployClass','{"classId":1,"dryRun":false,"teacherOnly":false}','class 1',0,'DONE',NULL,4,1);
INSERT INTO audit_events VALUES(10,'2027-01-08T17:10:26.301+00:00','command line',NULL,'ADMIN',NULL,'deployClass','{"classId":2,"dryRun":false,"teacherOnly":false}','class 2',0,'DONE',NULL,5,1);
INSERT INTO audit_events VALUES(11,'2027-01-08T17:10:41.301+00:00','command line',NULL,'ADMIN',NULL,'deployClass','{"classId":3,"dryRun":false,"teacherOnly":false}','class 3',0,'DONE',NULL,6,1);
INSERT INTO audit_events VALUES(12,'2027-01-08T17:10:56.301+00:00','command line',NULL,'ADMIN',NULL,'deployClass','{"classId":4,"dryRun":false,"teacherOnly":false}','class 4',0,'DONE',NULL,7,1);
INSERT INTO audit_events VALUES(13,'2027-01-08T17:11:11.301+00:00','command line',NULL,'ADMIN',NULL,'deployClass','{"classId":5,"dryRun":false,"teacherOnly":true}','class 5',0,'DONE',NULL,8,1);
INSERT INTO audit_events VALUES(14,'2027-01-08T17:11:26.301+00:00','command line',NULL,'ADMIN',NULL,'publishClass','{"classId":5,"confirm":"published","dryRun":false}','class 5',0,'DONE',NULL,9,1);
INSERT INTO audit_events VALUES(15,'2027-01-08T17:11:41.301+00:00','command line',NULL,'ADMIN',NULL,'registerClassTemplate','{"classId":1,"dryRun":false,"replicate":true,"sourceVmid":300,"vmid":401,"writeMarker":false}','class 1, VMID 401',0,'DONE',NULL,10,1);
INSERT INTO audit_events VALUES(16,'2027-01-08T17:11:56.301+00:00','command line',NULL,'ADMIN',NULL,'registerClassTemplate','{"classId":2,"dryRun":false,"replicate":true,"sourceVmid":300,"vmid":403,"writeMarker":false}','class 2, VMID 403',0,'DONE',NULL,11,1);
INSERT INTO audit_events VALUES(17,'2027-01-08T17:13:11.301+00:00','command line',NULL,'ADMIN',NULL,'registerClassTemplate','{"classId":4,"dryRun":false,"replicate":true,"sourceVmid":300,"vmid":405,"writeMarker":false}','class 4, VMID 405',0,'DONE',NULL,12,1);
INSERT INTO audit_events VALUES(18,'2027-01-08T17:16:26.301+00:00','command line',NULL,'ADMIN',NULL,'replicate','{"dryRun":false,"retry":false}',NULL,0,'DONE',NULL,14,1);
INSERT INTO classes VALUES(1,'oh1q98mzhv41mnh3ga72','plain',NULL,NULL,NULL,NULL,NULL,NULL,0,'lab',300,'ubuntu','019240f8218a099c','{"vmid":300,"name":"ubuntu","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1799428146301,"history":"UNKNOWN","generation":"019240f8218a099c"}',NULL,NULL,'pve1,pve2',10000,10099,'<class>-<n>','','{"lostBase":null,"students":2,"teacherMachine":false,"start":false,"allowFullClones":false,"teacherOnly":false}','READY',1,0,'2027-01-08T17:09:09.114+00:00','2027-01-08T17:09:15.112+00:00',NULL);
INSERT INTO classes VALUES(2,'cgrgu3yt4tt1q1lxmlf3','registered',NULL,NULL,NULL,NULL,NULL,NULL,0,'lab',300,'ubuntu','019240f8218a099c','{"vmid":300,"name":"ubuntu","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1799428146301,"history":"UNKNOWN","generation":"019240f8218a099c"}',NULL,NULL,'pve1,pve2',10100,10199,'<class>-<n>','','{"lostBase":null,"students":2,"teacherMachine":false,"start":false,"allowFullClones":false,"teacherOnly":false}','READY',0,0,'2027-01-08T17:09:09.130+00:00','2027-01-08T17:09:16.014+00:00',NULL);
INSERT INTO classes VALUES(3,'elvqli010v7kkc3a2lid','mixed',NULL,NULL,NULL,NULL,NULL,NULL,0,'lab',300,'ubuntu','019240f8218a099c','{"vmid":300,"name":"ubuntu","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1799428146301,"history":"UNKNOWN","generation":"019240f8218a099c"}',NULL,NULL,'pve1,pve2',10200,10299,'<class>-<n>','','{"lostBase":null,"students":2,"teacherMachine":false,"start":false,"allowFullClones":false,"teacherOnly":false}','READY',0,0,'2027-01-08T17:09:09.140+00:00','2027-01-08T17:09:13.169+00:00',NULL);
INSERT INTO classes VALUES(4,'z9z9fmxz5nps60hzr9pm','uncertain',NULL,NULL,NULL,NULL,NULL,NULL,0,'lab',300,'ubuntu','019240f8218a099c','{"vmid":300,"name":"ubuntu","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1799428146301,"history":"UNKNOWN","generation":"019240f8218a099c"}',NULL,NULL,'pve1,pve2',10300,10399,'<class>-<n>','','{"lostBase":null,"students":2,"teacherMachine":false,"start":false,"allowFullClones":false,"teacherOnly":false}','READY',0,0,'2027-01-08T17:09:09.150+00:00','2027-01-08T17:09:17.141+00:00',NULL);
INSERT INTO classes VALUES(5,'rbnp1cvmuml7v6ij0fvg','published',NULL,NULL,NULL,NULL,NULL,NULL,0,'lab',300,'ubuntu','019240f8218a099c','{"vmid":300,"name":"ubuntu","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1799428146301,"history":"UNKNOWN","generation":"019240f8218a099c"}',NULL,NULL,'pve1,pve2',10400,10499,'<class>-<n>','','{"students":2,"teacherMachine":true,"start":false,"allowFullClones":false,"teacherOnly":false,"publication":"published-1-72565990"}','READY',1,0,'2027-01-08T17:09:09.161+00:00','2027-01-08T17:09:14.709+00:00',NULL);
INSERT INTO class_machines VALUES(1,1,'lab','STUDENT','PRESENT',1,10002,'pve1','plain-1',NULL,NULL,10000,1,1,NULL,10002,NULL,NULL,'2027-01-08T17:09:11.444+00:00',NULL,'2027-01-08T17:10:12.169+00:00');
INSERT INTO class_machines VALUES(2,1,'lab','STUDENT','PRESENT',2,10003,'pve2','plain-2',NULL,NULL,10001,1,1,NULL,10003,NULL,NULL,'2027-01-08T17:09:11.446+00:00',NULL,'2027-01-08T17:10:12.158+00:00');
INSERT INTO class_machines VALUES(3,2,'lab','STUDENT','PRESENT',1,10101,'pve1','registered-1',NULL,NULL,402,0,1,NULL,10101,NULL,NULL,'2027-01-08T17:09:12.329+00:00',NULL,'2027-01-08T17:10:26.573+00:00');
INSERT INTO class_machines VALUES(4,2,'lab','STUDENT','PRESENT',2,10102,'pve2','registered-2',NULL,NULL,10100,0,1,NULL,10102,NULL,NULL,'2027-01-08T17:09:12.329+00:00',NULL,'2027-01-08T17:10:26.557+00:00');
INSERT INTO class_machines VALUES(5,3,'lab','STUDENT','PRESENT',1,10201,'pve1','mixed-1',NULL,NULL,404,0,1,NULL,10201,NULL,NULL,'2027-01-08T17:09:12.815+00:00',NULL,'2027-01-08T17:10:41.603+00:00');
INSERT INTO class_machines VALUES(6,3,'lab','STUDENT','PRESENT',2,10202,'pve2','mixed-2',NULL,NULL,10200,0,1,NULL,10202,NULL,NULL,'2027-01-08T17:09:12.815+00:00',NULL,'2027-01-08T17:10:42.156+00:00');
INSERT INTO class_machines VALUES(7,4,'lab','STUDENT','PRESENT',1,10301,'pve1','uncertain-1',NULL,NULL,405,0,1,NULL,10301,NULL,NULL,'2027-01-08T17:09:13.452+00:00',NULL,'2027-01-08T17:10:56.573+00:00');
INSERT INTO class_machines VALUES(8,4,'lab','STUDENT','PRESENT',2,10302,'pve2','uncertain-2',NULL,NULL,10300,0,1,NULL,10302,NULL,NULL,'2027-01-08T17:09:13.458+00:00',NULL,'2027-01-08T17:10:56.562+00:00');
INSERT INTO class_machines VALUES(9,5,'lab','TEACHER','PRESENT',NULL,10400,'pve1','published-teacher',NULL,NULL,NULL,0,1,NULL,NULL,NULL,NULL,'2027-01-08T17:09:13.981+00:00',NULL,'2027-01-08T17:11:11.605+00:00');
INSERT INTO class_machines VALUES(10,5,'lab','STUDENT','PRESENT',1,10403,'pve1','published-1',NULL,NULL,10401,1,1,NULL,10403,NULL,NULL,'2027-01-08T17:09:14.289+00:00',NULL,'2027-01-08T17:11:27.168+00:00');
INSERT INTO class_machines VALUES(11,5,'lab','STUDENT','PRESENT',2,10404,'pve2','published-2',NULL,NULL,10402,1,1,NULL,10404,NULL,NULL,'2027-01-08T17:09:14.289+00:00',NULL,'2027-01-08T17:11:29.735+00:00');
INSERT INTO clusters VALUES('lab','lab','127.0.1.1',8006,1,0,'lab','9.2.11',1,NULL,NULL,NULL,NULL,NULL,NULL,'{}','{"paused":false,"mode":"ALL_NODES","templates":{"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"nodes":{"exclude":[]},"storage":{},"namePattern":"<name>-replica","limits":{"perSource":1,"perTarget":1,"perStorage":2},"quietHours":[],"timezone":"UTC","sharedStorage":"replicate","fullCloneOnly":"skip","copyFrom":"any","reservePercent":10,"sameName":"merge","outdated":"replace","keepPreviousDays":7,"orphans":"keep"}','[]','[]','[]','{"newWork":"IMMINENT","dueWork":[]}','{"10000":10004,"10100":10103,"10200":10200,"10300":10303,"10400":10402,"90000":90003}',0,NULL,NULL,'ONLINE','2027-01-08T17:09:06.301+00:00',300,'2027-01-08T17:09:06.301+00:00','2027-01-08T17:16:36.301+00:00','2027-01-08T17:16:36.301+00:00',NULL,NULL,NULL,'{"pve1":{"seenAt":"2027-01-08T17:16:36.301Z","used":2863311530},"pve2":{"seenAt":"2027-01-08T17:16:36.301Z","used":2863311530},"pve3":{"seenAt":"2027-01-08T17:16:36.301Z","used":2863311530},"pve1/data":{"seenAt":"2027-01-08T17:16:36.301Z","total":536870912000,"available":536870911998},"pve1/local":{"seenAt":"2027-01-08T17:16:36.301Z","total":536870912000,"available":536870912000},"pve2/data":{"seenAt":"2027-01-08T17:16:36.301Z","total":536870912000,"available":536870911999},"pve2/local":{"seenAt":"2027-01-08T17:16:36.301Z","total":536870912000,"available":536870912000},"pve3/data":{"seenAt":"2027-01-08T17:16:36.301Z","total":536870912000,"available":536870912000},"pve3/local":{"seenAt":"2027-01-08T17:16:36.301Z","total":536870912000,"available":536870912000}}','2027-01-08T17:09:06.687+00:00','2027-01-08T17:09:20.895+00:00');
INSERT INTO nodes VALUES(1,'lab','pve1','ONLINE','9.2.11',8,34359738368,14,NULL,NULL,NULL);
INSERT INTO nodes VALUES(2,'lab','pve2','ONLINE','9.2.11',8,34359738368,14,NULL,NULL,NULL);
INSERT INTO nodes VALUES(3,'lab','pve3','ONLINE','9.2.11',8,34359738368,2,NULL,NULL,NULL);
INSERT INTO storages VALUES(1,'lab','pve1','data','lvmthin',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(2,'lab','pve1','local','dir',0,'import,iso',1,1);
INSERT INTO storages VALUES(3,'lab','pve2','data','lvmthin',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(4,'lab','pve2','local','dir',0,'import,iso',1,1);
INSERT INTO storages VALUES(5,'lab','pve3','data','lvmthin',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(6,'lab','pve3','local','dir',0,'import,iso',1,1);
INSERT INTO problem_records VALUES('lab/templates/BASE_COPIES_KEPT/10300','lab','2027-01-08T17:12:21.301+00:00','INFO','pve2','{"kind":"DEGRADED","code":"BASE_COPIES_KEPT","subject":"templates","vmid":10300,"title":"Copies of a base kept","summary":"Earlier content of base first (405) of class 4 remains in 10300. No lookup returns it, and no run removes it.","message":"Earlier content of base first (405) of class 4 remains in first-replica (10300) on pve2. It matches no registered base, so no lookup returns it, and no run removes it.","remedy":{"label":"To use it, make a full clone of 10300, convert the clone to a template, and register it for a class at once","caution":null},"commands":[]}',0,NULL,0,NULL,0);
INSERT INTO recovery_states VALUES('lab','0','[]');
INSERT INTO replication_runs VALUES(1,'REPLICATION','lab','BOOT','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,2,2,0,134217728,134217728,0,NULL,'2027-01-08T17:09:09.843+00:00','2027-01-08T17:09:11.554+00:00',NULL,NULL,NULL,NULL,'2027-01-08T17:09:06.301+00:00','2027-01-08T17:09:06.301+00:00','2027-01-08T17:09:11.554+00:00','2027-01-08T17:09:08.917+00:00');
INSERT INTO replication_runs VALUES(2,'CLASS_REPLICATE','lab','COMMAND','FINISHED','SUCCEEDED','{"vmid":402,"generation":"f1f302e0c24e0013","token":"d4gt4rma93hpkxyosn5o"}',2,NULL,NULL,1,1,0,67108864,67108864,0,NULL,'2027-01-08T17:09:27.227+00:00','2027-01-08T17:09:28.913+00:00',NULL,NULL,NULL,NULL,'2027-01-08T17:09:26.301+00:00','2027-01-08T17:09:26.301+00:00','2027-01-08T17:09:28.913+00:00','2027-01-08T17:09:09.815+00:00');
INSERT INTO replication_runs VALUES(3,'CLASS_REPLICATE','lab','COMMAND','FINISHED','SUCCEEDED','{"vmid":405,"generation":"57949ebf9a9b339b","token":"o7wlrjz29pq9p1o3qbtu"}',4,NULL,NULL,1,1,0,67108864,67108864,0,NULL,'2027-01-08T17:09:57.229+00:00','2027-01-08T17:09:58.865+00:00',NULL,NULL,NULL,NULL,'2027-01-08T17:09:56.301+00:00','2027-01-08T17:09:56.301+00:00','2027-01-08T17:09:58.865+00:00','2027-01-08T17:09:10.890+00:00');
INSERT INTO replication_runs VALUES(4,'CLASS_DEPLOY','lab','COMMAND','FINISHED','SUCCEEDED','{"students":2,"allowFullClones":false,"teacherMachine":false,"teacherOnly":false,"token":"sgpazojuhkrpnhegjsxa"}',1,NULL,NULL,4,4,0,0,0,0,NULL,NULL,'2027-01-08T17:10:12.169+00:00',NULL,NULL,NULL,NULL,'2027-01-08T17:10:11.301+00:00','2027-01-08T17:10:11.301+00:00','2027-01-08T17:10:12.169+00:00','2027-01-08T17:09:11.919+00:00');
INSERT INTO replication_runs VALUES(5,'CLASS_DEPLOY','lab','COMMAND','FINISHED','SUCCEEDED','{"students":2,"allowFullClones":false,"teacherMachine":false,"teacherOnly":false,"token":"sfx0x2n5hhf6ajl166x7"}',2,NULL,NULL,2,2,0,0,0,0,NULL,NULL,'2027-01-08T17:10:26.573+00:00',NULL,NULL,NULL,NULL,'2027-01-08T17:10:26.301+00:00','2027-01-08T17:10:26.301+00:00','2027-01-08T17:10:26.573+00:00','2027-01-08T17:09:12.541+00:00');
INSERT INTO replication_runs VALUES(6,'CLASS_DEPLOY','lab','COMMAND','FINISHED','SUCCEEDED','{"students":2,"allowFullClones":false,"teacherMachine":false,"teacherOnly":false,"token":"b4h3qnr2w5iul77jlmit"}',3,NULL,NULL,3,3,0,0,0,0,NULL,NULL,'2027-01-08T17:10:42.156+00:00',NULL,NULL,NULL,NULL,'2027-01-08T17:10:41.301+00:00','2027-01-08T17:10:41.301+00:00','2027-01-08T17:10:42.156+00:00','2027-01-08T17:09:13.161+00:00');
INSERT INTO replication_runs VALUES(7,'CLASS_DEPLOY','lab','COMMAND','FINISHED','SUCCEEDED','{"students":2,"allowFullClones":false,"teacherMachine":false,"teacherOnly":false,"token":"4e1hs3gq6ukf63vyrhfk"}',4,NULL,NULL,2,2,0,0,0,0,NULL,NULL,'2027-01-08T17:10:56.573+00:00',NULL,NULL,NULL,NULL,'2027-01-08T17:10:56.301+00:00','2027-01-08T17:10:56.301+00:00','2027-01-08T17:10:56.573+00:00','2027-01-08T17:09:13.671+00:00');
INSERT INTO replication_runs VALUES(8,'CLASS_DEPLOY','lab','COMMAND','FINISHED','SUCCEEDED','{"students":2,"allowFullClones":false,"teacherMachine":true,"teacherOnly":true,"token":"ywptu1srxvkidl1wlye6"}',5,NULL,NULL,1,1,0,0,0,0,NULL,NULL,'2027-01-08T17:11:11.605+00:00',NULL,NULL,NULL,NULL,'2027-01-08T17:11:11.301+00:00','2027-01-08T17:11:11.301+00:00','2027-01-08T17:11:11.605+00:00','2027-01-08T17:09:14.066+00:00');
INSERT INTO replication_runs VALUES(9,'CLASS_PUBLISH','lab','COMMAND','FINISHED','SUCCEEDED','{"token":"43n4c6fomydahl70nlt1"}',5,NULL,NULL,4,4,0,134217728,134217728,0,NULL,'2027-01-08T17:11:27.808+00:00','2027-01-08T17:11:29.735+00:00',NULL,NULL,NULL,NULL,'2027-01-08T17:11:26.301+00:00','2027-01-08T17:11:26.301+00:00','2027-01-08T17:11:29.735+00:00','2027-01-08T17:09:14.705+00:00');
INSERT INTO replication_runs VALUES(10,'CLASS_REPLICATE','lab','COMMAND','FINISHED','SUCCEEDED','{"vmid":401,"generation":"9db6fe9be9e3f001","token":"mgwos7wtmz6m5hp6zh49"}',1,NULL,NULL,1,1,0,67108864,67108864,0,NULL,'2027-01-08T17:11:42.228+00:00','2027-01-08T17:11:43.826+00:00',NULL,NULL,NULL,NULL,'2027-01-08T17:11:41.301+00:00','2027-01-08T17:11:41.301+00:00','2027-01-08T17:11:43.826+00:00','2027-01-08T17:09:15.731+00:00');
INSERT INTO replication_runs VALUES(11,'CLASS_REPLICATE','lab','COMMAND','FINISHED','SUCCEEDED','{"vmid":403,"generation":"b839c52fd85f1eaf","token":"n7l4qjsdzi5qb8mtb937"}',2,NULL,NULL,1,1,0,67108864,67108864,0,NULL,'2027-01-08T17:11:57.278+00:00','2027-01-08T17:11:58.925+00:00',NULL,NULL,NULL,NULL,'2027-01-08T17:11:56.301+00:00','2027-01-08T17:11:56.301+00:00','2027-01-08T17:11:58.925+00:00','2027-01-08T17:09:16.508+00:00');
INSERT INTO replication_runs VALUES(12,'CLASS_REPLICATE','lab','COMMAND','FINISHED','SUCCEEDED','{"vmid":405,"generation":"16ccdd7c071848ff","token":"1lq7o4sxe3gm0asjvgms"}',4,NULL,NULL,1,1,0,67108864,67108864,0,NULL,'2027-01-08T17:13:12.211+00:00','2027-01-08T17:13:13.892+00:00',NULL,NULL,NULL,NULL,'2027-01-08T17:13:11.301+00:00','2027-01-08T17:13:11.301+00:00','2027-01-08T17:13:13.892+00:00','2027-01-08T17:09:17.771+00:00');
INSERT INTO replication_runs VALUES(13,'REPLICATION','lab','CHANGE','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,NULL,3,3,0,134217728,134217728,0,NULL,'2027-01-08T17:16:24.881+00:00','2027-01-08T17:16:26.753+00:00',NULL,NULL,NULL,NULL,'2027-01-08T17:16:21.301+00:00','2027-01-08T17:16:21.301+00:00','2027-01-08T17:16:26.753+00:00','2027-01-08T17:09:20.567+00:00');
INSERT INTO replication_runs VALUES(14,'REPLICATION','lab','COMMAND','FINISHED','SUCCEEDED','{"asked":true,"retry":false}',NULL,NULL,NULL,0,0,0,0,0,0,NULL,NULL,'2027-01-08T17:16:26.753+00:00',NULL,NULL,NULL,NULL,'2027-01-08T17:16:26.301+00:00','2027-01-08T17:16:26.753+00:00','2027-01-08T17:16:26.753+00:00','2027-01-08T17:09:20.794+00:00');
INSERT INTO replication_steps VALUES(1,1,'lab','REPLICA','QEMU','DONE',300,'pve1','019240f8218a099c',300,'pve1','pve2',NULL,'LINKED_MIGRATE','ubuntu-replica',90000,NULL,NULL,NULL,NULL,'r3n1bae8imz8rz3r0wmu',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":300},{"node":"pve3"}]}],"content":"5b132b40518828b0"},"prepared":true,"made":"93e0f8d2240e673d incomplete-90000-ubuntu-replica","identity":"e7184f8ab419b02d","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"93e0f8d2240e673d","configDigest":"f4990cd809469d1e9b8db3cb2e503b45388c74d1"},"cloneStorages":["data"]}','{"template":"9c5eb6866e285ec2","policy":"f46dc598bb22b503","storages":"da0ec78ffd2aaf32","rights":"e94666b20afcd7ef","method":"b3bcf0efd6af27cd","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536870912000},{"clusterId":"lab","node":"pve2","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-08T17:09:08.221+00:00','2027-01-08T17:09:06.301+00:00','2027-01-08T17:09:08.937+00:00','2027-01-08T17:09:08.531+00:00');
INSERT INTO replication_steps VALUES(2,1,'lab','REPLICA','QEMU','DONE',300,'pve1','019240f8218a099c',300,'pve1','pve3',NULL,'LINKED_MIGRATE','ubuntu-replica',90001,NULL,NULL,NULL,NULL,'ecm9zfcxh2jx8bjok9cp',NULL,NULL,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data","pve3/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve3/data"],"holders":[{"node":"pve1","vmid":300},{"node":"pve2"}]}],"content":"5b132b40518828b0"},"prepared":true,"made":"0030f64336a32e25 incomplete-90001-ubuntu-replica","identity":"8849e542363e4e97","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve3","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"0030f64336a32e25","configDigest":"654b1b7f13921e7b2718cf554beea91c3ad7473f"},"cloneStorages":["data"]}','{"template":"9c5eb6866e285ec2","policy":"f46dc598bb22b503","storages":"0cff31d6860c7b3f","rights":"e94666b20afcd7ef","method":"c607cdbb7959eb3a","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536870912000},{"clusterId":"lab","node":"pve3","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-08T17:09:08.221+00:00','2027-01-08T17:09:08.937+00:00','2027-01-08T17:09:11.554+00:00','2027-01-08T17:09:08.762+00:00');
INSERT INTO replication_steps VALUES(3,2,'lab','REPLICA','QEMU','DONE',402,'pve1','f1f302e0c24e0013',402,'pve1','pve2',NULL,'LINKED_MIGRATE','course-replica',10100,NULL,NULL,NULL,NULL,'base-copy-cb7uiwu7beai0wlljgea',NULL,2,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"vmids":{"first":10100,"last":10199},"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":402}]}],"content":"5b132b40518828b0"},"prepared":true,"made":"d221c4d1c2a49161 incomplete-10100-course-replica","identity":"2fcf5d1b5ece40cf","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"d221c4d1c2a49161","configDigest":"4198c80192273f8471cd4e816088431987f2b096"},"cloneStorages":["data"]}','{"template":"c09fbfc7177fcc69","policy":"279a52e467b5c789","storages":"da0ec78ffd2aaf32","rights":"e94666b20afcd7ef","method":"adbf49848f74e960","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536870912000},{"clusterId":"lab","node":"pve2","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-08T17:09:09.531+00:00','2027-01-08T17:09:26.301+00:00','2027-01-08T17:09:28.913+00:00','2027-01-08T17:09:09.788+00:00');
INSERT INTO replication_steps VALUES(4,3,'lab','REPLICA','QEMU','DONE',405,'pve1','57949ebf9a9b339b',405,'pve1','pve2',NULL,'LINKED_MIGRATE','first-replica',10300,NULL,NULL,NULL,NULL,'base-copy-p0nvzwpnr89i6jukkjuc',NULL,4,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"vmids":{"first":10300,"last":10399},"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":405}]}],"content":"5b132b40518828b0"},"prepared":true,"made":"e250e8a82fc1d76f incomplete-10300-first-replica","identity":"438d2cbecac7c95b","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"e250e8a82fc1d76f","configDigest":"18374a6ebcdd3a6486a6204884df0da6a622f04c"},"cloneStorages":["data"]}','{"template":"a5308fcba5c758bf","policy":"d5b3d935d7d92194","storages":"da0ec78ffd2aaf32","rights":"e94666b20afcd7ef","method":"29f816e91c107af6","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536870912000},{"clusterId":"lab","node":"pve2","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-08T17:09:10.636+00:00','2027-01-08T17:09:56.301+00:00','2027-01-08T17:09:58.865+00:00','2027-01-08T17:09:10.864+00:00');
INSERT INTO replication_steps VALUES(5,4,'lab','CLASS_BASE','QEMU','DONE',300,'pve1','019240f8218a099c',NULL,'pve1','pve1',NULL,'LINKED_COPY','plain-base-pve1',10000,NULL,NULL,NULL,NULL,'ijy49zf1lvz50gi0g6ft',NULL,1,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["pve1/data"],"after":[]},"prepared":true,"made":"f6ba8993e1b9f8af incomplete-10000-plain-base-pve1","identity":"e87ff011390dde26","write":{"phase":"CLONING","clusterId":"lab","node":"pve1","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":0},"avoid":[],"result":{"generation":"f6ba8993e1b9f8af","configDigest":"7bcd6a8f8347320aab794b13019db184830dd5d1"},"cloneStorages":["data"]}',NULL,NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-08T17:09:11.432+00:00','2027-01-08T17:10:11.301+00:00','2027-01-08T17:10:11.876+00:00','2027-01-08T17:09:11.715+00:00');
INSERT INTO replication_steps VALUES(6,4,'lab','CLASS_BASE','QEMU','DONE',300,'pve1','019240f8218a099c',90000,'pve2','pve2',NULL,'LINKED_COPY','plain-base-pve2',10001,NULL,NULL,NULL,NULL,'1o50f1r8cfzq8rj78d8v',NULL,1,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_COPY","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"pve2","vmid":90000}]},{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":300}]}],"content":"5b132b40518828b0"},"prepared":true,"made":"1263be635fe776b1 incomplete-10001-plain-base-pve2","identity":"561af718ec5741d9","write":{"phase":"CLONING","clusterId":"lab","node":"pve2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":0},"avoid":[],"result":{"generation":"1263be635fe776b1","configDigest":"f506863a89c60dc3e709951241a3d0b22da15ff9"},"cloneStorages":["data"]}',NULL,NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-08T17:09:11.432+00:00','2027-01-08T17:10:11.301+00:00','2027-01-08T17:10:11.898+00:00','2027-01-08T17:09:11.784+00:00');
INSERT INTO replication_steps VALUES(7,4,'lab','CLASS_STUDENT','QEMU','DONE',10000,'pve1','f6ba8993e1b9f8af',NULL,'pve1','pve1',NULL,'LINKED_CLONE','plain-1',10002,NULL,NULL,NULL,NULL,'lo2uehuwphomy1cdbnkz',NULL,1,NULL,'{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"vmid":10002,"student":1,"storages":["pve1/data"],"after":[],"sourceStep":"ijy49zf1lvz50gi0g6ft"},"prepared":true,"made":"d54b370c41ecec49 plain-1","machine":"de8ccfe1dca52a86","avoid":[]}',NULL,NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-08T17:09:11.432+00:00','2027-01-08T17:10:11.876+00:00','2027-01-08T17:10:12.169+00:00','2027-01-08T17:09:11.903+00:00');
INSERT INTO replication_steps VALUES(8,4,'lab','CLASS_STUDENT','QEMU','DONE',10001,'pve2','1263be635fe776b1',NULL,'pve2','pve2',NULL,'LINKED_CLONE','plain-2',10003,NULL,NULL,NULL,NULL,'ufww2ipr3v55ob6s0f1q',NULL,1,NULL,'{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"vmid":10003,"student":2,"storages":["pve2/data"],"after":[],"sourceStep":"1o50f1r8cfzq8rj78d8v"},"prepared":true,"made":"beba5dc400d84232 plain-2","machine":"8525b14c0dc95e72","avoid":[]}',NULL,NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-08T17:09:11.432+00:00','2027-01-08T17:10:11.898+00:00','2027-01-08T17:10:12.158+00:00','2027-01-08T17:09:11.871+00:00');
INSERT INTO replication_steps VALUES(9,5,'lab','CLASS_STUDENT','QEMU','DONE',402,'pve1','f1f302e0c24e0013',NULL,'pve1','pve1',NULL,'LINKED_CLONE','registered-1',10101,NULL,NULL,NULL,NULL,'696lik3j8tcu7ewvudlc',NULL,2,NULL,'{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10100,"last":10199},"vmid":10101,"student":1,"storages":["pve1/data"],"after":[]},"prepared":true,"made":"5627dde798aba31e registered-1","machine":"e1871b7124d83c5b","avoid":[]}',NULL,NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-08T17:09:12.324+00:00','2027-01-08T17:10:26.301+00:00','2027-01-08T17:10:26.573+00:00','2027-01-08T17:09:12.529+00:00');
INSERT INTO replication_steps VALUES(10,5,'lab','CLASS_STUDENT','QEMU','DONE',10100,'pve2','d221c4d1c2a49161',NULL,'pve2','pve2',NULL,'LINKED_CLONE','registered-2',10102,NULL,NULL,NULL,NULL,'m9dsz6kfonksmyeas44d',NULL,2,NULL,'{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10100,"last":10199},"vmid":10102,"student":2,"storages":["pve2/data"],"after":[]},"prepared":true,"made":"67f2e2fb74e8cbed registered-2","machine":"7da18e63c2e8357d","avoid":[]}',NULL,NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-08T17:09:12.324+00:00','2027-01-08T17:10:26.301+00:00','2027-01-08T17:10:26.557+00:00','2027-01-08T17:09:12.489+00:00');
INSERT INTO replication_steps VALUES(11,6,'lab','CLASS_BASE','QEMU','DONE',300,'pve1','019240f8218a099c',90000,'pve2','pve2',NULL,'LINKED_COPY','mixed-base-pve2',10200,NULL,NULL,NULL,NULL,'aiqcyjm9pj327jsp7x8i',NULL,3,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10200,"last":10299},"storages":["pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_COPY","isFallback":false,"sourceStorages":["data"],"storages":[],"holders":[{"node":"pve2","vmid":90000}]},{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":true,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":300}]}],"content":"5b132b40518828b0"},"prepared":true,"made":"a20ce1708879c16d incomplete-10200-mixed-base-pve2","identity":"f03f10740f26be57","write":{"phase":"CLONING","clusterId":"lab","node":"pve2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":0},"avoid":[],"result":{"generation":"a20ce1708879c16d","configDigest":"66c7007a2986d8bbfdd4280f7014fef0ed08f346"},"cloneStorages":["data"]}',NULL,NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-08T17:09:12.807+00:00','2027-01-08T17:10:41.301+00:00','2027-01-08T17:10:41.867+00:00','2027-01-08T17:09:13.041+00:00');
INSERT INTO replication_steps VALUES(12,6,'lab','CLASS_STUDENT','QEMU','DONE',404,'pve1','4e7d256fdb2b8d2f',NULL,'pve1','pve1',NULL,'LINKED_CLONE','mixed-1',10201,NULL,NULL,NULL,NULL,'lr2xzd6yguwjicrc7uhc',NULL,3,NULL,'{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10200,"last":10299},"vmid":10201,"student":1,"storages":["pve1/data"],"after":[]},"prepared":true,"made":"569ac307a0fe6e98 mixed-1","machine":"8c88938f53497418","avoid":[]}',NULL,NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-08T17:09:12.807+00:00','2027-01-08T17:10:41.301+00:00','2027-01-08T17:10:41.603+00:00','2027-01-08T17:09:13.001+00:00');
INSERT INTO replication_steps VALUES(13,6,'lab','CLASS_STUDENT','QEMU','DONE',10200,'pve2','a20ce1708879c16d',NULL,'pve2','pve2',NULL,'LINKED_CLONE','mixed-2',10202,NULL,NULL,NULL,NULL,'rr05e5mkpuecbuorzj1w',NULL,3,NULL,'{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10200,"last":10299},"vmid":10202,"student":2,"storages":["pve2/data"],"after":[],"sourceStep":"aiqcyjm9pj327jsp7x8i"},"prepared":true,"made":"2163a58eaa922b08 mixed-2","machine":"721e87e9dbd168ad","avoid":[]}',NULL,NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-08T17:09:12.807+00:00','2027-01-08T17:10:41.867+00:00','2027-01-08T17:10:42.156+00:00','2027-01-08T17:09:13.144+00:00');
INSERT INTO replication_steps VALUES(14,7,'lab','CLASS_STUDENT','QEMU','DONE',405,'pve1','57949ebf9a9b339b',NULL,'pve1','pve1',NULL,'LINKED_CLONE','uncertain-1',10301,NULL,NULL,NULL,NULL,'c0jk2yjj89ucxtpvtg88',NULL,4,NULL,'{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10300,"last":10399},"vmid":10301,"student":1,"storages":["pve1/data"],"after":[]},"prepared":true,"made":"7b8c9c2d19d90962 uncertain-1","machine":"7ef204ba131c1b9b","avoid":[]}',NULL,NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-08T17:09:13.447+00:00','2027-01-08T17:10:56.301+00:00','2027-01-08T17:10:56.573+00:00','2027-01-08T17:09:13.652+00:00');
INSERT INTO replication_steps VALUES(15,7,'lab','CLASS_STUDENT','QEMU','DONE',10300,'pve2','e250e8a82fc1d76f',NULL,'pve2','pve2',NULL,'LINKED_CLONE','uncertain-2',10302,NULL,NULL,NULL,NULL,'rn1j0tu9obz6x4v1wljz',NULL,4,NULL,'{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10300,"last":10399},"vmid":10302,"student":2,"storages":["pve2/data"],"after":[]},"prepared":true,"made":"d4091beaa11044fa uncertain-2","machine":"ca5d5c2728c61c09","avoid":[]}',NULL,NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-08T17:09:13.447+00:00','2027-01-08T17:10:56.301+00:00','2027-01-08T17:10:56.562+00:00','2027-01-08T17:09:13.619+00:00');
INSERT INTO replication_steps VALUES(16,8,'lab','CLASS_TEACHER','QEMU','DONE',300,'pve1','019240f8218a099c',NULL,'pve1','pve1',NULL,'LINKED_COPY','published-teacher',10400,NULL,NULL,NULL,NULL,'n9qmiybyzsncb5o56uj1',NULL,5,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10400,"last":10499},"storages":["pve1/data"],"after":[]},"prepared":true,"made":"efb79ccaf07b9462 published-teacher","machine":"fc98a24cbe4fd919","write":{"phase":"CLONING","clusterId":"lab","node":"pve1","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":0},"avoid":[]}',NULL,NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-08T17:09:13.977+00:00','2027-01-08T17:11:11.301+00:00','2027-01-08T17:11:11.605+00:00','2027-01-08T17:09:14.057+00:00');
INSERT INTO replication_steps VALUES(17,9,'lab','CLASS_BASE','QEMU','DONE',300,'pve1','published-1-72565990',10400,'pve1','pve1',NULL,'FULL_CLONE','published-base-pve1',10401,NULL,NULL,NULL,NULL,'pvjd7twaq3nnfqrjf1r3',NULL,5,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10400,"last":10499},"storages":["pve1/data"],"after":[],"capture":true},"prepared":true,"made":"ce71a2583b3c4c70 incomplete-10401-published-base-pve1","identity":"e797460c565b63d7","write":{"phase":"CLONING","clusterId":"lab","node":"pve1","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"teacher":{"mustStart":false,"starts":0,"isCaptured":true},"avoid":[],"result":{"generation":"ce71a2583b3c4c70","configDigest":"4bf8a216014f48a9444314846b23633c674fded1"},"cloneStorages":["data"]}',NULL,NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-08T17:09:14.282+00:00','2027-01-08T17:11:26.301+00:00','2027-01-08T17:11:26.868+00:00','2027-01-08T17:09:14.419+00:00');
INSERT INTO replication_steps VALUES(18,9,'lab','CLASS_BASE','QEMU','DONE',300,'pve1','published-1-72565990',10401,'pve1','pve2',NULL,'LINKED_MIGRATE','published-base-pve2',10402,NULL,NULL,NULL,NULL,'xn4ujfk4of6xu59jkp3c',NULL,5,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10400,"last":10499},"storages":["pve1/data","pve2/data"],"after":[],"sourceStep":"pvjd7twaq3nnfqrjf1r3"},"prepared":true,"made":"cc6e76ed74b6006d incomplete-10402-published-base-pve2","identity":"13eef5495bfbfb6c","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"cc6e76ed74b6006d","configDigest":"f2834e4f7d8b91953f3e82cb60e8302eec11dddc"},"cloneStorages":["data"]}',NULL,NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-08T17:09:14.282+00:00','2027-01-08T17:11:26.868+00:00','2027-01-08T17:11:29.470+00:00','2027-01-08T17:09:14.627+00:00');
INSERT INTO replication_steps VALUES(19,9,'lab','CLASS_STUDENT','QEMU','DONE',10401,'pve1','ce71a2583b3c4c70',NULL,'pve1','pve1',NULL,'LINKED_CLONE','published-1',10403,NULL,NULL,NULL,NULL,'lizq1hf3llxx8zv3wosj',NULL,5,NULL,'{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10400,"last":10499},"vmid":10403,"student":1,"storages":["pve1/data"],"after":[],"sourceStep":"pvjd7twaq3nnfqrjf1r3"},"prepared":true,"made":"6f26f4e33bfe63fe published-1","machine":"95b6f29d0216e59f","avoid":[]}',NULL,NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-08T17:09:14.282+00:00','2027-01-08T17:11:26.868+00:00','2027-01-08T17:11:27.168+00:00','2027-01-08T17:09:14.553+00:00');
INSERT INTO replication_steps VALUES(20,9,'lab','CLASS_STUDENT','QEMU','DONE',10402,'pve2','cc6e76ed74b6006d',NULL,'pve2','pve2',NULL,'LINKED_CLONE','published-2',10404,NULL,NULL,NULL,NULL,'ywmgh0du8ta432wp9uc8',NULL,5,NULL,'{"rounds":0,"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10400,"last":10499},"vmid":10404,"student":2,"storages":["pve2/data"],"after":[],"sourceStep":"xn4ujfk4of6xu59jkp3c"},"prepared":true,"made":"8b05caad6f7940fd published-2","machine":"8e513b2741cd51d7","avoid":[]}',NULL,NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-08T17:09:14.282+00:00','2027-01-08T17:11:29.470+00:00','2027-01-08T17:11:29.735+00:00','2027-01-08T17:09:14.698+00:00');
INSERT INTO replication_steps VALUES(21,10,'lab','REPLICA','QEMU','DONE',401,'pve1','9db6fe9be9e3f001',401,'pve1','pve2',NULL,'LINKED_MIGRATE','late-replica',10004,NULL,NULL,NULL,NULL,'base-copy-05f4yjh61yd72ca7aptk',NULL,1,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":401}]}],"content":"5b132b40518828b0"},"prepared":true,"made":"1c40f88dd2a0870e incomplete-10004-late-replica","identity":"280bf4b320941539","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"1c40f88dd2a0870e","configDigest":"1c64d7662a35f461671843d315f2850a94021272"},"cloneStorages":["data"]}','{"template":"fb1f25e5030076fe","policy":"1aa5aa27b4544c71","storages":"da0ec78ffd2aaf32","rights":"e94666b20afcd7ef","method":"978b8fa01297b6c8","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536870911998},{"clusterId":"lab","node":"pve2","storage":"data","bytes":536870911999}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-08T17:09:15.376+00:00','2027-01-08T17:11:41.301+00:00','2027-01-08T17:11:43.826+00:00','2027-01-08T17:09:15.712+00:00');
INSERT INTO replication_steps VALUES(22,11,'lab','REPLICA','QEMU','DONE',403,'pve1','b839c52fd85f1eaf',403,'pve1','pve2',NULL,'LINKED_MIGRATE','exam-replica',10103,NULL,NULL,NULL,NULL,'base-copy-zw7r6pbh5zuu573yzdjx',NULL,2,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"vmids":{"first":10100,"last":10199},"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":403}]}],"content":"5b132b40518828b0"},"prepared":true,"made":"b839693fbb783445 incomplete-10103-exam-replica","identity":"21801fcb6b88067a","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"b839693fbb783445","configDigest":"2aaccf04211dcda46f96f616771b590048fe4ef0"},"cloneStorages":["data"]}','{"template":"2b9bc21534da37c1","policy":"279a52e467b5c789","storages":"da0ec78ffd2aaf32","rights":"e94666b20afcd7ef","method":"9d1df860273601b7","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536870911998},{"clusterId":"lab","node":"pve2","storage":"data","bytes":536870911999}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-08T17:09:16.270+00:00','2027-01-08T17:11:56.301+00:00','2027-01-08T17:11:58.925+00:00','2027-01-08T17:09:16.496+00:00');
INSERT INTO replication_steps VALUES(23,12,'lab','REPLICA','QEMU','DONE',405,'pve1','16ccdd7c071848ff',405,'pve1','pve2',NULL,'LINKED_MIGRATE','second-replica',10303,NULL,NULL,NULL,NULL,'base-copy-9p671xgvp0n8bgou3jve',NULL,4,NULL,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"vmids":{"first":10300,"last":10399},"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":405}]}],"content":"5b132b40518828b0"},"prepared":true,"made":"6975a515d04559bf incomplete-10303-second-replica","identity":"8abaa37f01ab625f","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"6975a515d04559bf","configDigest":"41b7bcafca20fc3e85857c8c74650603447c3a77"},"cloneStorages":["data"]}','{"template":"39276dcab48432eb","policy":"d5b3d935d7d92194","storages":"da0ec78ffd2aaf32","rights":"e94666b20afcd7ef","method":"29f816e91c107af6","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536870911998},{"clusterId":"lab","node":"pve2","storage":"data","bytes":536870911999}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-08T17:09:17.402+00:00','2027-01-08T17:13:11.301+00:00','2027-01-08T17:13:13.892+00:00','2027-01-08T17:09:17.749+00:00');
INSERT INTO replication_steps VALUES(24,13,'lab','REPLICA','QEMU','DONE',300,'pve1','9ec26261c0357cad',300,'pve1','pve2',NULL,'LINKED_MIGRATE','ubuntu-replica',90002,NULL,NULL,NULL,NULL,'5srjud6n27rlmhh64hr9',NULL,NULL,90000,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data","pve2/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve2/data"],"holders":[{"node":"pve1","vmid":300},{"node":"pve3"}]}],"content":"5b132b40518828b0"},"prepared":true,"made":"2b559e263e9da6da incomplete-90002-ubuntu-replica","identity":"cdc67ee449c91214","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve2","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"2b559e263e9da6da","configDigest":"982ef67d348fa12a867a49ce34934346d256c2c6"},"cloneStorages":["data"]}','{"template":"34d687046592c725","policy":"f46dc598bb22b503","storages":"da0ec78ffd2aaf32","rights":"e94666b20afcd7ef","method":"b3bcf0efd6af27cd","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536870911998},{"clusterId":"lab","node":"pve2","storage":"data","bytes":536870911999}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-08T17:09:19.134+00:00','2027-01-08T17:16:21.301+00:00','2027-01-08T17:16:23.942+00:00','2027-01-08T17:09:19.288+00:00');
INSERT INTO replication_steps VALUES(25,13,'lab','REPLICA','QEMU','DONE',300,'pve1','9ec26261c0357cad',300,'pve1','pve3',NULL,'LINKED_MIGRATE','ubuntu-replica',90003,NULL,NULL,NULL,NULL,'b8tnv8cnum3s2xbu9wpi',NULL,NULL,90001,'{"rounds":0,"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{"tags":""},"remove":[],"convert":true,"start":false,"storages":["pve1/data","pve3/data"],"after":[],"sources":[{"cloneTarget":false,"method":"LINKED_MIGRATE","isFallback":false,"sourceStorages":["data"],"storages":["pve3/data"],"holders":[{"node":"pve1","vmid":300},{"node":"pve2"}]}],"content":"5b132b40518828b0"},"prepared":true,"made":"180adb2ec666d5c0 incomplete-90003-ubuntu-replica","identity":"6a1f1e3a7c76f19b","write":{"phase":"MIGRATING","clusterId":"lab","node":"pve3","pools":[{"storage":"data","vgname":"pve","thinpool":"data"}],"bytes":67108864},"avoid":[],"result":{"generation":"180adb2ec666d5c0","configDigest":"81a6c11f4d174ddac9a2c09be576e7cb187012ce"},"cloneStorages":["data"]}','{"template":"34d687046592c725","policy":"f46dc598bb22b503","storages":"0cff31d6860c7b3f","rights":"e94666b20afcd7ef","method":"c607cdbb7959eb3a","rooms":[{"clusterId":"lab","node":"pve1","storage":"data","bytes":536870911998},{"clusterId":"lab","node":"pve3","storage":"data","bytes":536870912000}]}',NULL,0,NULL,NULL,67108864,67108864,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-08T17:09:19.134+00:00','2027-01-08T17:16:23.942+00:00','2027-01-08T17:16:26.495+00:00','2027-01-08T17:09:19.445+00:00');
INSERT INTO replication_steps VALUES(26,13,'lab','REMOVE','QEMU','DONE',300,NULL,NULL,NULL,NULL,'pve2',NULL,'REMOVE','outdated-90000-ubuntu-replica',90000,NULL,NULL,NULL,NULL,'en6f44x2r9q9bt1spfjt',NULL,NULL,NULL,'{"recipe":{"stop":false,"made":"r3n1bae8imz8rz3r0wmu","halfMade":false,"cause":"REPLACED","after":[]}}',NULL,NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-08T17:09:20.310+00:00','2027-01-08T17:16:26.495+00:00','2027-01-08T17:16:26.753+00:00','2027-01-08T17:09:20.416+00:00');
INSERT INTO leases VALUES('replication/lab','vm/18385/43c3z0rcqjspwg2h47bv/c281a88725a9',14,'1970-01-01T00:00:00.000+00:00');
INSERT INTO leases VALUES('tags/lab','vm/18385/43c3z0rcqjspwg2h47bv/c281a88725a9',2,'1970-01-01T00:00:00.000+00:00');
INSERT INTO servers VALUES('vm/18385/43c3z0rcqjspwg2h47bv/c281a88725a9','["lab"]','[]','2027-01-08T17:09:06.301+00:00','2027-01-08T17:16:16.301+00:00',0);
INSERT INTO idempotent_results VALUES('replication/class-2-after-0','submit','316d90c5eed44e83a1e646457c70565e29f8aded1aa07449a8f82ae46d0397de','[2]','2027-01-08T17:09:26.301+00:00');
INSERT INTO idempotent_results VALUES('replication/class-4-after-0','submit','df02462930d5909c3cdc7cfcd135a370fa4c9971d5ce23e31b4db71c8ea5dd56','[3]','2027-01-08T17:09:56.301+00:00');
INSERT INTO idempotent_results VALUES('replication/class-1-after-0','submit','166320ad0b26132aa9474701533c7a24c8e5b9b7bf69424194d89aa2b5434cf0','[4]','2027-01-08T17:10:11.301+00:00');
INSERT INTO idempotent_results VALUES('replication/class-2-after-2','submit','60a844d8cc141f953803b264b51fcf66f07c89e3e3af785d57ab589f5c8968fb','[5]','2027-01-08T17:10:26.301+00:00');
INSERT INTO idempotent_results VALUES('replication/class-3-after-0','submit','9e0109c97520a91db0728a796ede0488cf0fb958ec98b2a720c64793cdd356bd','[6]','2027-01-08T17:10:41.301+00:00');
INSERT INTO idempotent_results VALUES('replication/class-4-after-3','submit','3fca874a38cda77288d361c06768fd5406dc7ed6b28e5eda5f5d92392747a450','[7]','2027-01-08T17:10:56.301+00:00');
INSERT INTO idempotent_results VALUES('replication/class-5-after-0','submit','9ac710f48dcf84b44577a33400bf5f326bb45fc684ca3df6af2b1210c1673c1e','[8]','2027-01-08T17:11:11.301+00:00');
INSERT INTO idempotent_results VALUES('replication/class-5-after-8','submit','4dfb93c5e68fbbd0636b9b9660772d4f465ab6aa37d66279bda9d0f063e7a4e6','[9]','2027-01-08T17:11:26.301+00:00');
INSERT INTO idempotent_results VALUES('replication/class-1-after-4','submit','efbc2867ed6f18c59fa4195f9d9ee6abf0ec842bbc4087c78a4c8daad1741a19','[10]','2027-01-08T17:11:41.301+00:00');
INSERT INTO idempotent_results VALUES('replication/class-2-after-5','submit','4d98e43ba3c4e57837e15d319406b6f4dda0fc2563c9444aa680bdc251aaa6a0','[11]','2027-01-08T17:11:56.301+00:00');
INSERT INTO idempotent_results VALUES('replication/class-4-after-7','submit','95faccd4fcf3490320ea42c43e741f6adfc2ad1283d737e55eea92551b3bd8de','[12]','2027-01-08T17:13:11.301+00:00');
INSERT INTO templates VALUES(1,'ubuntu',300,'127.0.1.1','pve1',0,NULL,NULL,'2027-01-08T17:16:36.301+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-08T17:09:06.301+00:00','2027-01-08T17:09:19.772+00:00','2027-01-08T17:15:21.301+00:00',NULL,NULL,NULL,'9f261b301dfaad77a6c174b6823b29c56d20835c',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'9ec26261c0357cad','45d72c81248aad7a','93fb0b1e190855ec','9ec26261c0357cad','CONVERTED',NULL,'2027-01-08T17:14:26.000+00:00','2027-01-08T17:15:21.301+00:00',NULL,NULL,NULL,'{"vmid":300,"name":"ubuntu","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1799428146301,"history":"UNKNOWN","generation":"019240f8218a099c"}',NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"9ec26261c0357cad","disks":[{"drive":"scsi0","volume":"data:base-300-disk-0","size":67108864}],"readAt":1799428521301,"moves":[]}',0);
INSERT INTO templates VALUES(3,'ubuntu',90001,'127.0.1.1','pve3',1,NULL,'pve1','2027-01-08T17:16:36.301+00:00',0,NULL,'lab','QEMU','PREVIOUS','2027-01-08T17:09:08.765+00:00','2027-01-08T17:09:20.162+00:00','2027-01-08T17:09:11.554+00:00',NULL,'previous-90001-ubuntu',NULL,'ad15cf8d3bf239947a6dc1d2157624db480f63ef',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'0030f64336a32e25','120561ebbb377ffa','8849e542363e4e97','019240f8218a099c',NULL,NULL,'2027-01-08T17:09:09.000+00:00',NULL,NULL,'019240f8218a099c','{"vmid":300,"name":"ubuntu","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1799428146301,"history":"UNKNOWN","generation":"019240f8218a099c"}',NULL,'2027-01-08T17:09:08.937+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'5b132b40518828b0',NULL,NULL,NULL,NULL,NULL,'2027-01-08T17:09:06.301+00:00','2027-01-08T17:15:21.301+00:00','2027-01-15T17:16:26.495+00:00',NULL,0,NULL,NULL,0,'{"generation":"0030f64336a32e25","disks":[{"drive":"scsi0","volume":"data:base-90001-disk-0","size":67108864}],"readAt":1799428586495,"moves":[]}',0);
INSERT INTO templates VALUES(4,'course',402,'127.0.1.1','pve1',1,300,'pve1','2027-01-08T17:16:36.301+00:00',1,2,'lab','QEMU','PRESENT','2027-01-08T17:09:26.301+00:00','2027-01-08T17:09:18.867+00:00','2027-01-08T17:09:26.301+00:00',NULL,NULL,NULL,'90af30be4a1f73954b43f130367e4b0954bb2dc0',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'f1f302e0c24e0013','9d437dbc744222ff','30a43bd63115b096','019240f8218a099c','CONVERTED',NULL,'2027-01-08T17:09:26.000+00:00',NULL,NULL,'019240f8218a099c',NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"f1f302e0c24e0013","disks":[{"drive":"scsi0","volume":"data:base-402-disk-0","size":67108864}],"readAt":1799428166301,"moves":[]}',1);
INSERT INTO templates VALUES(5,'course-replica',10100,'127.0.1.1','pve2',1,402,'pve1','2027-01-08T17:16:36.301+00:00',1,2,'lab','QEMU','PRESENT','2027-01-08T17:09:09.802+00:00','2027-01-08T17:09:09.922+00:00','2027-01-08T17:09:28.913+00:00',NULL,NULL,NULL,'4198c80192273f8471cd4e816088431987f2b096',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'d221c4d1c2a49161','61abe309a2009efc','2fcf5d1b5ece40cf','019240f8218a099c',NULL,NULL,'2027-01-08T17:09:27.000+00:00',NULL,NULL,'f1f302e0c24e0013',NULL,NULL,'2027-01-08T17:09:26.301+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'5b132b40518828b0',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,1,'{"generation":"d221c4d1c2a49161","disks":[{"drive":"scsi0","volume":"data:base-10100-disk-0","size":67108864}],"readAt":1799428176301,"moves":[]}',0);
INSERT INTO templates VALUES(6,'single',404,'127.0.1.1','pve1',1,300,'pve1','2027-01-08T17:16:36.301+00:00',1,3,'lab','QEMU','PRESENT','2027-01-08T17:09:41.301+00:00','2027-01-08T17:09:18.869+00:00','2027-01-08T17:09:41.301+00:00',NULL,NULL,NULL,'23b6deda05f8b5d167ce8da9a1d9c0ba7af9a7cd',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'4e7d256fdb2b8d2f','e84a9b5aab10a174','74a70c64082b3052','019240f8218a099c','CONVERTED',NULL,'2027-01-08T17:09:41.000+00:00',NULL,NULL,'019240f8218a099c',NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"4e7d256fdb2b8d2f","disks":[{"drive":"scsi0","volume":"data:base-404-disk-0","size":67108864}],"readAt":1799428181301,"moves":[]}',0);
INSERT INTO templates VALUES(7,'second',405,'127.0.1.1','pve1',1,300,'pve1','2027-01-08T17:16:36.301+00:00',1,4,'lab','QEMU','PRESENT','2027-01-08T17:09:56.301+00:00','2027-01-08T17:09:18.870+00:00','2027-01-08T17:13:11.301+00:00',NULL,NULL,NULL,'770133299c6d73cf9ffd70d3b3ffec23dc2d93bf',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'16ccdd7c071848ff','3dc37ba4d3b6c1c0','a90d88e457e4c319','019240f8218a099c','CONVERTED',NULL,'2027-01-08T17:13:11.000+00:00','2027-01-08T17:12:21.301+00:00',NULL,'019240f8218a099c',NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"16ccdd7c071848ff","disks":[{"drive":"scsi0","volume":"data:base-405-disk-0","size":67108864}],"readAt":1799428391301,"moves":[]}',1);
INSERT INTO templates VALUES(8,'first-replica',10300,'127.0.1.1','pve2',1,405,'pve1','2027-01-08T17:16:36.301+00:00',1,4,'lab','QEMU','ORPHANED','2027-01-08T17:09:10.871+00:00','2027-01-08T17:09:16.734+00:00','2027-01-08T17:09:58.865+00:00',NULL,NULL,NULL,'18374a6ebcdd3a6486a6204884df0da6a622f04c',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'e250e8a82fc1d76f','eec4a272ebb497ab','438d2cbecac7c95b','019240f8218a099c',NULL,NULL,'2027-01-08T17:09:57.000+00:00',NULL,NULL,'57949ebf9a9b339b','{"vmid":405,"name":"first","tags":[],"kind":"qemu","dataDisks":1,"storages":["data"],"discoveredAt":1799428196301,"history":"CONVERTED","generation":"57949ebf9a9b339b"}',NULL,'2027-01-08T17:09:56.301+00:00','2027-01-08T17:12:21.301+00:00',0,0,'VERIFIED',NULL,NULL,'5b132b40518828b0',NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-08T17:12:21.301+00:00',NULL,NULL,0,NULL,NULL,1,'{"generation":"e250e8a82fc1d76f","disks":[{"drive":"scsi0","volume":"data:base-10300-disk-0","size":67108864}],"readAt":1799428206301,"moves":[]}',0);
INSERT INTO templates VALUES(9,'plain-base-pve1',10000,'127.0.1.1','pve1',1,300,'pve1','2027-01-08T17:16:36.301+00:00',1,1,'lab','QEMU','PRESENT','2027-01-08T17:09:11.727+00:00','2027-01-08T17:09:18.872+00:00','2027-01-08T17:10:11.876+00:00',NULL,NULL,NULL,'7bcd6a8f8347320aab794b13019db184830dd5d1',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'f6ba8993e1b9f8af','3777f1520766246f','e87ff011390dde26','019240f8218a099c',NULL,NULL,'2027-01-08T17:10:11.000+00:00',NULL,NULL,'019240f8218a099c',NULL,NULL,'2027-01-08T17:10:11.301+00:00',NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"f6ba8993e1b9f8af","disks":[{"drive":"scsi0","volume":"data:base-10000-disk-0","size":67108864}],"readAt":1799428221301,"moves":[]}',0);
INSERT INTO templates VALUES(10,'plain-base-pve2',10001,'127.0.1.1','pve2',1,300,'pve1','2027-01-08T17:16:36.301+00:00',1,1,'lab','QEMU','PRESENT','2027-01-08T17:09:11.799+00:00','2027-01-08T17:09:18.873+00:00','2027-01-08T17:10:11.898+00:00',NULL,NULL,NULL,'f506863a89c60dc3e709951241a3d0b22da15ff9',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'1263be635fe776b1','f274337ce127d4df','561af718ec5741d9','019240f8218a099c',NULL,NULL,'2027-01-08T17:10:11.000+00:00',NULL,NULL,'019240f8218a099c',NULL,NULL,'2027-01-08T17:09:06.301+00:00',NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"1263be635fe776b1","disks":[{"drive":"scsi0","volume":"data:base-10001-disk-0","size":67108864}],"readAt":1799428221301,"moves":[]}',0);
INSERT INTO templates VALUES(11,'mixed-base-pve2',10200,'127.0.1.1','pve2',1,300,'pve1','2027-01-08T17:16:36.301+00:00',1,3,'lab','QEMU','PRESENT','2027-01-08T17:09:13.049+00:00','2027-01-08T17:09:18.874+00:00','2027-01-08T17:10:41.867+00:00',NULL,NULL,NULL,'66c7007a2986d8bbfdd4280f7014fef0ed08f346',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'a20ce1708879c16d','c1674ba0877dd570','f03f10740f26be57','019240f8218a099c',NULL,NULL,'2027-01-08T17:10:41.000+00:00',NULL,NULL,'019240f8218a099c',NULL,NULL,'2027-01-08T17:09:06.301+00:00',NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"a20ce1708879c16d","disks":[{"drive":"scsi0","volume":"data:base-10200-disk-0","size":67108864}],"readAt":1799428256301,"moves":[]}',0);
INSERT INTO templates VALUES(12,'published-base-pve1',10401,'127.0.1.1','pve1',1,300,'pve1','2027-01-08T17:16:36.301+00:00',1,5,'lab','QEMU','PRESENT','2027-01-08T17:09:14.428+00:00','2027-01-08T17:09:14.783+00:00','2027-01-08T17:11:26.868+00:00',NULL,NULL,NULL,'4bf8a216014f48a9444314846b23633c674fded1',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'ce71a2583b3c4c70','ed58a0a0674ca6c2','e797460c565b63d7','published-1-72565990',NULL,NULL,'2027-01-08T17:11:26.000+00:00',NULL,NULL,'published-1-72565990',NULL,NULL,'2027-01-08T17:11:26.301+00:00',NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"ce71a2583b3c4c70","disks":[{"drive":"scsi0","volume":"data:base-10401-disk-0","size":67108864}],"readAt":1799428296301,"moves":[]}',0);
INSERT INTO templates VALUES(13,'published-base-pve2',10402,'127.0.1.1','pve2',1,300,'pve1','2027-01-08T17:16:36.301+00:00',1,5,'lab','QEMU','PRESENT','2027-01-08T17:09:14.632+00:00','2027-01-08T17:09:14.784+00:00','2027-01-08T17:11:29.470+00:00',NULL,NULL,NULL,'f2834e4f7d8b91953f3e82cb60e8302eec11dddc',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'cc6e76ed74b6006d','80c43c75f824137d','13eef5495bfbfb6c','published-1-72565990',NULL,NULL,'2027-01-08T17:11:27.000+00:00',NULL,NULL,'published-1-72565990',NULL,NULL,'2027-01-08T17:11:26.301+00:00',NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"cc6e76ed74b6006d","disks":[{"drive":"scsi0","volume":"data:base-10402-disk-0","size":67108864}],"readAt":1799428296301,"moves":[]}',0);
INSERT INTO templates VALUES(14,'late',401,'127.0.1.1','pve1',1,300,'pve1','2027-01-08T17:16:36.301+00:00',1,1,'lab','QEMU','PRESENT','2027-01-08T17:11:41.301+00:00','2027-01-08T17:09:18.865+00:00','2027-01-08T17:11:41.301+00:00',NULL,NULL,NULL,'cbe50674175b5d110b60eb1885c24b491ddd022d',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'9db6fe9be9e3f001','636421932e93f417','5ba457a20332848a','019240f8218a099c','CONVERTED',NULL,'2027-01-08T17:11:41.000+00:00',NULL,NULL,'019240f8218a099c',NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"9db6fe9be9e3f001","disks":[{"drive":"scsi0","volume":"data:base-401-disk-0","size":67108864}],"readAt":1799428301301,"moves":[]}',1);
INSERT INTO templates VALUES(15,'late-replica',10004,'127.0.1.1','pve2',1,401,'pve1','2027-01-08T17:16:36.301+00:00',1,1,'lab','QEMU','PRESENT','2027-01-08T17:09:15.723+00:00','2027-01-08T17:09:15.894+00:00','2027-01-08T17:11:43.826+00:00',NULL,NULL,NULL,'1c64d7662a35f461671843d315f2850a94021272',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'1c40f88dd2a0870e','691b9efb285dfb1f','280bf4b320941539','019240f8218a099c',NULL,NULL,'2027-01-08T17:11:42.000+00:00',NULL,NULL,'9db6fe9be9e3f001',NULL,NULL,'2027-01-08T17:11:41.301+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'5b132b40518828b0',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,1,'{"generation":"1c40f88dd2a0870e","disks":[{"drive":"scsi0","volume":"data:base-10004-disk-0","size":67108864}],"readAt":1799428316301,"moves":[]}',0);
INSERT INTO templates VALUES(16,'exam',403,'127.0.1.1','pve1',1,300,'pve1','2027-01-08T17:16:36.301+00:00',1,2,'lab','QEMU','PRESENT','2027-01-08T17:11:56.301+00:00','2027-01-08T17:09:18.868+00:00','2027-01-08T17:11:56.301+00:00',NULL,NULL,NULL,'0ac5f833e60aedd1241959599583c30eb2852a94',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'b839c52fd85f1eaf','95c96650a86fdcb4','ec223dcaf3dfa7c7','019240f8218a099c','CONVERTED',NULL,'2027-01-08T17:11:56.000+00:00',NULL,NULL,'019240f8218a099c',NULL,NULL,NULL,NULL,0,0,'VERIFIED',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"b839c52fd85f1eaf","disks":[{"drive":"scsi0","volume":"data:base-403-disk-0","size":67108864}],"readAt":1799428316301,"moves":[]}',1);
INSERT INTO templates VALUES(17,'exam-replica',10103,'127.0.1.1','pve2',1,403,'pve1','2027-01-08T17:16:36.301+00:00',1,2,'lab','QEMU','PRESENT','2027-01-08T17:09:16.500+00:00','2027-01-08T17:09:16.730+00:00','2027-01-08T17:11:58.925+00:00',NULL,NULL,NULL,'2aaccf04211dcda46f96f616771b590048fe4ef0',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'b839693fbb783445','0709e7b145030159','21801fcb6b88067a','019240f8218a099c',NULL,NULL,'2027-01-08T17:11:57.000+00:00',NULL,NULL,'b839c52fd85f1eaf',NULL,NULL,'2027-01-08T17:11:56.301+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'5b132b40518828b0',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,1,'{"generation":"b839693fbb783445","disks":[{"drive":"scsi0","volume":"data:base-10103-disk-0","size":67108864}],"readAt":1799428341301,"moves":[]}',0);
INSERT INTO templates VALUES(18,'second-replica',10303,'127.0.1.1','pve2',1,405,'pve1','2027-01-08T17:16:36.301+00:00',1,4,'lab','QEMU','PRESENT','2027-01-08T17:09:17.754+00:00','2027-01-08T17:09:17.926+00:00','2027-01-08T17:13:13.892+00:00',NULL,NULL,NULL,'41b7bcafca20fc3e85857c8c74650603447c3a77',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'6975a515d04559bf','bef659506f5ecb98','8abaa37f01ab625f','019240f8218a099c',NULL,NULL,'2027-01-08T17:13:12.000+00:00',NULL,NULL,'16ccdd7c071848ff',NULL,NULL,'2027-01-08T17:13:11.301+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'5b132b40518828b0',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,1,'{"generation":"6975a515d04559bf","disks":[{"drive":"scsi0","volume":"data:base-10303-disk-0","size":67108864}],"readAt":1799428401301,"moves":[]}',0);
INSERT INTO templates VALUES(19,'ubuntu-replica',90002,'127.0.1.1','pve2',1,300,'pve1','2027-01-08T17:16:36.301+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-08T17:09:19.292+00:00','2027-01-08T17:09:19.511+00:00','2027-01-08T17:16:23.942+00:00',NULL,NULL,NULL,'982ef67d348fa12a867a49ce34934346d256c2c6',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'2b559e263e9da6da','722917110be98bbe','cdc67ee449c91214','9ec26261c0357cad',NULL,NULL,'2027-01-08T17:16:22.000+00:00',NULL,NULL,'9ec26261c0357cad',NULL,NULL,'2027-01-08T17:16:21.301+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'5b132b40518828b0',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"2b559e263e9da6da","disks":[{"drive":"scsi0","volume":"data:base-90002-disk-0","size":67108864}],"readAt":1799428586495,"moves":[]}',0);
INSERT INTO templates VALUES(20,'ubuntu-replica',90003,'127.0.1.1','pve3',1,300,'pve1','2027-01-08T17:16:36.301+00:00',0,NULL,'lab','QEMU','PRESENT','2027-01-08T17:09:19.448+00:00','2027-01-08T17:09:19.512+00:00','2027-01-08T17:16:26.495+00:00',NULL,NULL,NULL,'81a6c11f4d174ddac9a2c09be576e7cb187012ce',NULL,536870912,NULL,NULL,NULL,'',NULL,1,67108864,'data','data',0,1,'180adb2ec666d5c0','8d21bdb3197b635e','6a1f1e3a7c76f19b','9ec26261c0357cad',NULL,NULL,'2027-01-08T17:16:24.000+00:00',NULL,NULL,'9ec26261c0357cad',NULL,NULL,'2027-01-08T17:16:23.942+00:00',NULL,0,0,'VERIFIED',NULL,NULL,'5b132b40518828b0',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,'{"generation":"180adb2ec666d5c0","disks":[{"drive":"scsi0","volume":"data:base-90003-disk-0","size":67108864}],"readAt":1799428586495,"moves":[]}',0);
INSERT INTO template_changes VALUES(1,'2027-01-08T17:09:06.301+00:00','DISCOVERED',1,'lab',300,'ubuntu','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(2,'2027-01-08T17:09:08.937+00:00','REPLICATED',NULL,'lab',90000,'ubuntu-replica','pve2',NULL,1,NULL);
INSERT INTO template_changes VALUES(3,'2027-01-08T17:09:11.554+00:00','REPLICATED',3,'lab',90001,'ubuntu-replica','pve3',NULL,1,NULL);
INSERT INTO template_changes VALUES(4,'2027-01-08T17:09:26.301+00:00','DISCOVERED',4,'lab',402,'course','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(5,'2027-01-08T17:09:26.301+00:00','REGISTERED',4,'lab',402,'course','pve1',NULL,NULL,'base of class 2');
INSERT INTO template_changes VALUES(6,'2027-01-08T17:09:28.913+00:00','REPLICATED',5,'lab',10100,'course-replica','pve2',NULL,2,'class base');
INSERT INTO template_changes VALUES(7,'2027-01-08T17:09:41.301+00:00','DISCOVERED',6,'lab',404,'single','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(8,'2027-01-08T17:09:41.301+00:00','REGISTERED',6,'lab',404,'single','pve1',NULL,NULL,'base of class 3');
INSERT INTO template_changes VALUES(9,'2027-01-08T17:09:56.301+00:00','DISCOVERED',7,'lab',405,'first','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(10,'2027-01-08T17:09:56.301+00:00','REGISTERED',7,'lab',405,'first','pve1',NULL,NULL,'base of class 4');
INSERT INTO template_changes VALUES(11,'2027-01-08T17:09:58.865+00:00','REPLICATED',8,'lab',10300,'first-replica','pve2',NULL,3,'class base');
INSERT INTO template_changes VALUES(12,'2027-01-08T17:10:11.876+00:00','REPLICATED',9,'lab',10000,'plain-base-pve1','pve1',NULL,4,'class base');
INSERT INTO template_changes VALUES(13,'2027-01-08T17:10:11.898+00:00','REPLICATED',10,'lab',10001,'plain-base-pve2','pve2',NULL,4,'class base');
INSERT INTO template_changes VALUES(14,'2027-01-08T17:10:41.867+00:00','REPLICATED',11,'lab',10200,'mixed-base-pve2','pve2',NULL,6,'class base');
INSERT INTO template_changes VALUES(15,'2027-01-08T17:11:26.868+00:00','REPLICATED',12,'lab',10401,'published-base-pve1','pve1',NULL,9,'class base');
INSERT INTO template_changes VALUES(16,'2027-01-08T17:11:29.470+00:00','REPLICATED',13,'lab',10402,'published-base-pve2','pve2',NULL,9,'class base');
INSERT INTO template_changes VALUES(17,'2027-01-08T17:11:41.301+00:00','DISCOVERED',14,'lab',401,'late','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(18,'2027-01-08T17:11:41.301+00:00','REGISTERED',14,'lab',401,'late','pve1',NULL,NULL,'base of class 1');
INSERT INTO template_changes VALUES(19,'2027-01-08T17:11:43.826+00:00','REPLICATED',15,'lab',10004,'late-replica','pve2',NULL,10,'class base');
INSERT INTO template_changes VALUES(20,'2027-01-08T17:11:56.301+00:00','DISCOVERED',16,'lab',403,'exam','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(21,'2027-01-08T17:11:56.301+00:00','REGISTERED',16,'lab',403,'exam','pve1',NULL,NULL,'base of class 2');
INSERT INTO template_changes VALUES(22,'2027-01-08T17:11:58.925+00:00','REPLICATED',17,'lab',10103,'exam-replica','pve2',NULL,11,'class base');
INSERT INTO template_changes VALUES(23,'2027-01-08T17:12:21.301+00:00','MISSING',7,'lab',405,'first','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(24,'2027-01-08T17:13:11.301+00:00','DISCOVERED',7,'lab',405,'second','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(25,'2027-01-08T17:13:11.301+00:00','REGISTERED',7,'lab',405,'second','pve1',NULL,NULL,'base of class 4');
INSERT INTO template_changes VALUES(26,'2027-01-08T17:13:13.892+00:00','REPLICATED',18,'lab',10303,'second-replica','pve2',NULL,12,'class base');
INSERT INTO template_changes VALUES(27,'2027-01-08T17:14:21.301+00:00','ORPHANED',NULL,'lab',90000,'ubuntu-replica','pve2',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(28,'2027-01-08T17:14:21.301+00:00','ORPHANED',3,'lab',90001,'ubuntu-replica','pve3',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(29,'2027-01-08T17:14:21.301+00:00','MISSING',1,'lab',300,'ubuntu','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(30,'2027-01-08T17:15:21.301+00:00','REAPPEARED',1,'lab',300,'ubuntu','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(31,'2027-01-08T17:15:21.301+00:00','REBUILT',1,'lab',300,'ubuntu','pve1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(32,'2027-01-08T17:15:21.301+00:00','OUTDATED',NULL,'lab',90000,'ubuntu-replica','pve2',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(33,'2027-01-08T17:15:21.301+00:00','OUTDATED',3,'lab',90001,'ubuntu-replica','pve3',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(34,'2027-01-08T17:16:23.942+00:00','REPLICATED',19,'lab',90002,'ubuntu-replica','pve2',NULL,13,NULL);
INSERT INTO template_changes VALUES(35,'2027-01-08T17:16:26.495+00:00','REPLICATED',20,'lab',90003,'ubuntu-replica','pve3',NULL,13,NULL);
INSERT INTO template_changes VALUES(36,'2027-01-08T17:16:26.753+00:00','REMOVED',NULL,'lab',90000,'outdated-90000-ubuntu-replica','pve2',NULL,13,NULL);
INSERT INTO hub_events VALUES(1,'2027-01-08T17:09:11.554+00:00','RUN_FINISHED','lab',1,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(2,'2027-01-08T17:09:28.913+00:00','RUN_FINISHED','lab',2,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(3,'2027-01-08T17:09:58.865+00:00','RUN_FINISHED','lab',3,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(4,'2027-01-08T17:10:12.169+00:00','RUN_FINISHED','lab',4,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(5,'2027-01-08T17:10:26.573+00:00','RUN_FINISHED','lab',5,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(6,'2027-01-08T17:10:42.156+00:00','RUN_FINISHED','lab',6,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(7,'2027-01-08T17:10:56.573+00:00','RUN_FINISHED','lab',7,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(8,'2027-01-08T17:11:11.605+00:00','RUN_FINISHED','lab',8,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(9,'2027-01-08T17:11:29.735+00:00','RUN_FINISHED','lab',9,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(10,'2027-01-08T17:11:43.826+00:00','RUN_FINISHED','lab',10,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(11,'2027-01-08T17:11:58.925+00:00','RUN_FINISHED','lab',11,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(12,'2027-01-08T17:13:13.892+00:00','RUN_FINISHED','lab',12,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(13,'2027-01-08T17:16:26.753+00:00','RUN_FINISHED','lab',13,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(14,'2027-01-08T17:16:26.753+00:00','RUN_FINISHED','lab',14,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO write_counts VALUES('api_tokens',0);
INSERT INTO write_counts VALUES('applied_tags',0);
INSERT INTO write_counts VALUES('audit_events',36);
INSERT INTO write_counts VALUES('channel_moves',0);
INSERT INTO write_counts VALUES('class_machines',32);
INSERT INTO write_counts VALUES('classes',52);
INSERT INTO write_counts VALUES('clusters',81);
INSERT INTO write_counts VALUES('families',0);
INSERT INTO write_counts VALUES('family_channels',0);
INSERT INTO write_counts VALUES('family_versions',0);
INSERT INTO write_counts VALUES('hub_events',14);
INSERT INTO write_counts VALUES('idempotent_results',11);
INSERT INTO write_counts VALUES('image_builds',0);
INSERT INTO write_counts VALUES('leases',326);
INSERT INTO write_counts VALUES('leftover_guests',0);
INSERT INTO write_counts VALUES('link_states',0);
INSERT INTO write_counts VALUES('nodes',33);
INSERT INTO write_counts VALUES('pending_original_removals',0);
INSERT INTO write_counts VALUES('pending_removals',6);
INSERT INTO write_counts VALUES('plan_blockers',0);
INSERT INTO write_counts VALUES('problem_records',31);
INSERT INTO write_counts VALUES('recovery_states',1);
INSERT INTO write_counts VALUES('replication_policies',0);
INSERT INTO write_counts VALUES('replication_runs',306);
INSERT INTO write_counts VALUES('replication_steps',264);
INSERT INTO write_counts VALUES('revoked_builds',0);
INSERT INTO write_counts VALUES('revoked_sessions',0);
INSERT INTO write_counts VALUES('servers',47);
INSERT INTO write_counts VALUES('stage_failures',0);
INSERT INTO write_counts VALUES('storages',6);
INSERT INTO write_counts VALUES('template_changes',39);
INSERT INTO write_counts VALUES('templates',527);
INSERT INTO write_counts VALUES('version_clones',0);
INSERT INTO write_counts VALUES('webhook_deliveries',0);
INSERT INTO write_counts VALUES('webhooks',0);
INSERT INTO changed_rows VALUES('Class','1','lab',680);
INSERT INTO changed_rows VALUES('Class','2','lab',371);
INSERT INTO changed_rows VALUES('Class','3','lab',419);
INSERT INTO changed_rows VALUES('Class','4','lab',805);
INSERT INTO changed_rows VALUES('Class','5','lab',599);
INSERT INTO changed_rows VALUES('Cluster','lab','lab',1019);
INSERT INTO changed_rows VALUES('Feed','754ffc8b3958',NULL,0);
INSERT INTO changed_rows VALUES('Placements','lab','lab',985);
INSERT INTO changed_rows VALUES('ReplicationRun','1','lab',118);
INSERT INTO changed_rows VALUES('ReplicationRun','10','lab',733);
INSERT INTO changed_rows VALUES('ReplicationRun','11','lab',792);
INSERT INTO changed_rows VALUES('ReplicationRun','12','lab',858);
INSERT INTO changed_rows VALUES('ReplicationRun','13','lab',1014);
INSERT INTO changed_rows VALUES('ReplicationRun','14','lab',1018);
INSERT INTO changed_rows VALUES('ReplicationRun','2','lab',182);
INSERT INTO changed_rows VALUES('ReplicationRun','3','lab',255);
INSERT INTO changed_rows VALUES('ReplicationRun','4','lab',356);
INSERT INTO changed_rows VALUES('ReplicationRun','5','lab',405);
INSERT INTO changed_rows VALUES('ReplicationRun','6','lab',478);
INSERT INTO changed_rows VALUES('ReplicationRun','7','lab',525);
INSERT INTO changed_rows VALUES('ReplicationRun','8','lab',556);
INSERT INTO changed_rows VALUES('ReplicationRun','9','lab',670);
INSERT INTO changed_rows VALUES('ReplicationStep','1','lab',70);
INSERT INTO changed_rows VALUES('ReplicationStep','10','lab',392);
INSERT INTO changed_rows VALUES('ReplicationStep','11','lab',457);
INSERT INTO changed_rows VALUES('ReplicationStep','12','lab',448);
INSERT INTO changed_rows VALUES('ReplicationStep','13','lab',474);
INSERT INTO changed_rows VALUES('ReplicationStep','14','lab',521);
INSERT INTO changed_rows VALUES('ReplicationStep','15','lab',512);
INSERT INTO changed_rows VALUES('ReplicationStep','16','lab',552);
INSERT INTO changed_rows VALUES('ReplicationStep','17','lab',598);
INSERT INTO changed_rows VALUES('ReplicationStep','18','lab',649);
INSERT INTO changed_rows VALUES('ReplicationStep','19','lab',634);
INSERT INTO changed_rows VALUES('ReplicationStep','2','lab',107);
INSERT INTO changed_rows VALUES('ReplicationStep','20','lab',666);
INSERT INTO changed_rows VALUES('ReplicationStep','21','lab',727);
INSERT INTO changed_rows VALUES('ReplicationStep','22','lab',786);
INSERT INTO changed_rows VALUES('ReplicationStep','23','lab',852);
INSERT INTO changed_rows VALUES('ReplicationStep','24','lab',938);
INSERT INTO changed_rows VALUES('ReplicationStep','25','lab',975);
INSERT INTO changed_rows VALUES('ReplicationStep','26','lab',1005);
INSERT INTO changed_rows VALUES('ReplicationStep','3','lab',176);
INSERT INTO changed_rows VALUES('ReplicationStep','4','lab',249);
INSERT INTO changed_rows VALUES('ReplicationStep','5','lab',311);
INSERT INTO changed_rows VALUES('ReplicationStep','6','lab',324);
INSERT INTO changed_rows VALUES('ReplicationStep','7','lab',352);
INSERT INTO changed_rows VALUES('ReplicationStep','8','lab',343);
INSERT INTO changed_rows VALUES('ReplicationStep','9','lab',401);
INSERT INTO changed_rows VALUES('RunState','1','lab',117);
INSERT INTO changed_rows VALUES('RunState','10','lab',732);
INSERT INTO changed_rows VALUES('RunState','11','lab',791);
INSERT INTO changed_rows VALUES('RunState','12','lab',857);
INSERT INTO changed_rows VALUES('RunState','13','lab',1013);
INSERT INTO changed_rows VALUES('RunState','14','lab',1017);
INSERT INTO changed_rows VALUES('RunState','2','lab',181);
INSERT INTO changed_rows VALUES('RunState','3','lab',254);
INSERT INTO changed_rows VALUES('RunState','4','lab',355);
INSERT INTO changed_rows VALUES('RunState','5','lab',404);
INSERT INTO changed_rows VALUES('RunState','6','lab',477);
INSERT INTO changed_rows VALUES('RunState','7','lab',524);
INSERT INTO changed_rows VALUES('RunState','8','lab',555);
INSERT INTO changed_rows VALUES('RunState','9','lab',669);
INSERT INTO changed_rows VALUES('StepState','1','lab',69);
INSERT INTO changed_rows VALUES('StepState','10','lab',391);
INSERT INTO changed_rows VALUES('StepState','11','lab',456);
INSERT INTO changed_rows VALUES('StepState','12','lab',447);
INSERT INTO changed_rows VALUES('StepState','13','lab',473);
INSERT INTO changed_rows VALUES('StepState','14','lab',520);
INSERT INTO changed_rows VALUES('StepState','15','lab',511);
INSERT INTO changed_rows VALUES('StepState','16','lab',551);
INSERT INTO changed_rows VALUES('StepState','17','lab',597);
INSERT INTO changed_rows VALUES('StepState','18','lab',648);
INSERT INTO changed_rows VALUES('StepState','19','lab',633);
INSERT INTO changed_rows VALUES('StepState','2','lab',106);
INSERT INTO changed_rows VALUES('StepState','20','lab',665);
INSERT INTO changed_rows VALUES('StepState','21','lab',726);
INSERT INTO changed_rows VALUES('StepState','22','lab',785);
INSERT INTO changed_rows VALUES('StepState','23','lab',851);
INSERT INTO changed_rows VALUES('StepState','24','lab',937);
INSERT INTO changed_rows VALUES('StepState','25','lab',974);
INSERT INTO changed_rows VALUES('StepState','26','lab',1004);
INSERT INTO changed_rows VALUES('StepState','3','lab',175);
INSERT INTO changed_rows VALUES('StepState','4','lab',248);
INSERT INTO changed_rows VALUES('StepState','5','lab',310);
INSERT INTO changed_rows VALUES('StepState','6','lab',323);
INSERT INTO changed_rows VALUES('StepState','7','lab',351);
INSERT INTO changed_rows VALUES('StepState','8','lab',342);
INSERT INTO changed_rows VALUES('StepState','9','lab',400);
INSERT INTO changed_rows VALUES('Template','1','lab',880);
INSERT INTO changed_rows VALUES('Template','10','lab',900);
INSERT INTO changed_rows VALUES('Template','11','lab',901);
INSERT INTO changed_rows VALUES('Template','12','lab',674);
INSERT INTO changed_rows VALUES('Template','13','lab',675);
INSERT INTO changed_rows VALUES('Template','14','lab',894);
INSERT INTO changed_rows VALUES('Template','15','lab',737);
INSERT INTO changed_rows VALUES('Template','16','lab',896);
INSERT INTO changed_rows VALUES('Template','17','lab',796);
INSERT INTO changed_rows VALUES('Template','18','lab',861);
INSERT INTO changed_rows VALUES('Template','19','lab',983);
INSERT INTO changed_rows VALUES('Template','2','lab',1007);
INSERT INTO changed_rows VALUES('Template','20','lab',984);
INSERT INTO changed_rows VALUES('Template','3','lab',995);
INSERT INTO changed_rows VALUES('Template','4','lab',895);
INSERT INTO changed_rows VALUES('Template','5','lab',185);
INSERT INTO changed_rows VALUES('Template','6','lab',897);
INSERT INTO changed_rows VALUES('Template','7','lab',898);
INSERT INTO changed_rows VALUES('Template','8','lab',797);
INSERT INTO changed_rows VALUES('Template','9','lab',899);
INSERT INTO changed_rows VALUES('TemplateChange','1','lab',27);
INSERT INTO changed_rows VALUES('TemplateChange','10','lab',204);
INSERT INTO changed_rows VALUES('TemplateChange','11','lab',251);
INSERT INTO changed_rows VALUES('TemplateChange','12','lab',313);
INSERT INTO changed_rows VALUES('TemplateChange','13','lab',326);
INSERT INTO changed_rows VALUES('TemplateChange','14','lab',459);
INSERT INTO changed_rows VALUES('TemplateChange','15','lab',601);
INSERT INTO changed_rows VALUES('TemplateChange','16','lab',651);
INSERT INTO changed_rows VALUES('TemplateChange','17','lab',679);
INSERT INTO changed_rows VALUES('TemplateChange','18','lab',682);
INSERT INTO changed_rows VALUES('TemplateChange','19','lab',729);
INSERT INTO changed_rows VALUES('TemplateChange','2','lab',72);
INSERT INTO changed_rows VALUES('TemplateChange','20','lab',739);
INSERT INTO changed_rows VALUES('TemplateChange','21','lab',741);
INSERT INTO changed_rows VALUES('TemplateChange','22','lab',788);
INSERT INTO changed_rows VALUES('TemplateChange','23','lab',800);
INSERT INTO changed_rows VALUES('TemplateChange','24','lab',804);
INSERT INTO changed_rows VALUES('TemplateChange','25','lab',807);
INSERT INTO changed_rows VALUES('TemplateChange','26','lab',854);
INSERT INTO changed_rows VALUES('TemplateChange','27','lab',875);
INSERT INTO changed_rows VALUES('TemplateChange','28','lab',876);
INSERT INTO changed_rows VALUES('TemplateChange','29','lab',877);
INSERT INTO changed_rows VALUES('TemplateChange','3','lab',109);
INSERT INTO changed_rows VALUES('TemplateChange','30','lab',883);
INSERT INTO changed_rows VALUES('TemplateChange','31','lab',884);
INSERT INTO changed_rows VALUES('TemplateChange','32','lab',885);
INSERT INTO changed_rows VALUES('TemplateChange','33','lab',886);
INSERT INTO changed_rows VALUES('TemplateChange','34','lab',940);
INSERT INTO changed_rows VALUES('TemplateChange','35','lab',977);
INSERT INTO changed_rows VALUES('TemplateChange','36','lab',1008);
INSERT INTO changed_rows VALUES('TemplateChange','4','lab',128);
INSERT INTO changed_rows VALUES('TemplateChange','5','lab',131);
INSERT INTO changed_rows VALUES('TemplateChange','6','lab',178);
INSERT INTO changed_rows VALUES('TemplateChange','7','lab',189);
INSERT INTO changed_rows VALUES('TemplateChange','8','lab',192);
INSERT INTO changed_rows VALUES('TemplateChange','9','lab',201);
DELETE FROM sqlite_sequence;
INSERT INTO sqlite_sequence VALUES('replication_runs',14);
INSERT INTO sqlite_sequence VALUES('nodes',3);
INSERT INTO sqlite_sequence VALUES('storages',6);
INSERT INTO sqlite_sequence VALUES('templates',20);
INSERT INTO sqlite_sequence VALUES('template_changes',36);
INSERT INTO sqlite_sequence VALUES('replication_steps',26);
INSERT INTO sqlite_sequence VALUES('hub_events',14);
INSERT INTO sqlite_sequence VALUES('audit_events',18);
INSERT INTO sqlite_sequence VALUES('classes',5);
INSERT INTO sqlite_sequence VALUES('class_machines',11);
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
