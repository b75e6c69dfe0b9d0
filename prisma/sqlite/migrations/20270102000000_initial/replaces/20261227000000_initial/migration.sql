-- The schema of version 0.3.0. A database that 0.3.0 created counts as having this migration (src/store/migrations.ts).
-- "templates"."class_id" has no foreign key, because legacy databases refer to classes that no longer exist.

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
    "who" TEXT NOT NULL,
    "token_id" INTEGER,
    "role" TEXT,
    "origin" TEXT,
    "what" TEXT NOT NULL,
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
    "updated_at" DATETIME NOT NULL,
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
    "made_here" BOOLEAN NOT NULL DEFAULT false,
    "mac_address" TEXT,
    "reserved_vmid" INTEGER,
    "saved_identity" TEXT,
    "legacy" TEXT,
    "created_at" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "assigned_at" DATETIME,
    "updated_at" DATETIME NOT NULL,
    CONSTRAINT "class_machines_class_id_fkey" FOREIGN KEY ("class_id") REFERENCES "classes" ("id") ON DELETE CASCADE ON UPDATE CASCADE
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
    "plan_findings" TEXT NOT NULL DEFAULT '[]',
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
    "rules" TEXT,
    "stored_at" DATETIME,
    "last_turn_at" DATETIME,

    PRIMARY KEY ("from_id", "to_id")
);

CREATE TABLE "families" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "name" TEXT NOT NULL,
    "spec" TEXT NOT NULL,
    "from_file" BOOLEAN NOT NULL DEFAULT false,
    "dormant" BOOLEAN NOT NULL DEFAULT false,
    "place" INTEGER NOT NULL DEFAULT 0,
    "remarks" TEXT NOT NULL DEFAULT '[]',
    "created_at" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "updated_at" DATETIME NOT NULL
);

CREATE TABLE "family_versions" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "family_id" INTEGER NOT NULL,
    "name" TEXT NOT NULL,
    "builds" TEXT NOT NULL DEFAULT '{}',
    "appeared_at" DATETIME NOT NULL,
    "ready_since" DATETIME,
    "retired_at" DATETIME,
    "kept_by_rules" TEXT,
    "revoked_by_admin" BOOLEAN NOT NULL DEFAULT false,
    "revoked_from" DATETIME,
    "revokes_later" BOOLEAN NOT NULL DEFAULT false,
    "revoked_reason" TEXT,
    "revoked_by" TEXT,
    "unrevoked_at" DATETIME,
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
    "from_builds" TEXT,
    "to_version" TEXT,
    "reason" TEXT,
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
    "copy_vmid" INTEGER,
    "copy_node" TEXT,
    "target_node" TEXT NOT NULL,
    "target_storage" TEXT,
    "way" TEXT NOT NULL,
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
    "refused_at" DATETIME,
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
    "origin_settings" TEXT,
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
    "version_id" INTEGER,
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
CREATE INDEX "audit_events_at_idx" ON "audit_events"("at");
CREATE UNIQUE INDEX "image_builds_token_key" ON "image_builds"("token");
CREATE INDEX "image_builds_family_idx" ON "image_builds"("family");
CREATE INDEX "image_builds_run_id_idx" ON "image_builds"("run_id");
CREATE UNIQUE INDEX "classes_join_token_key" ON "classes"("join_token");
CREATE INDEX "classes_name_idx" ON "classes"("name");
CREATE INDEX "class_machines_class_id_idx" ON "class_machines"("class_id");
CREATE INDEX "class_machines_cluster_id_vmid_idx" ON "class_machines"("cluster_id", "vmid");
CREATE INDEX "loose_guests_class_id_idx" ON "loose_guests"("class_id");
CREATE UNIQUE INDEX "loose_guests_cluster_id_vmid_key" ON "loose_guests"("cluster_id", "vmid");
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
CREATE INDEX "given_tags_family_idx" ON "given_tags"("family");
CREATE INDEX "webhook_deliveries_delivered_at_failed_at_not_before_idx" ON "webhook_deliveries"("delivered_at", "failed_at", "not_before");
CREATE UNIQUE INDEX "webhook_deliveries_webhook_id_change_id_event_id_key" ON "webhook_deliveries"("webhook_id", "change_id", "event_id");
CREATE INDEX "hub_events_at_idx" ON "hub_events"("at");

-- The unique constraint of the legacy application, for rows without a cluster. Prisma cannot express a partial index.
CREATE UNIQUE INDEX "uix_cluster_node_vmid" ON "templates"("cluster_ip", "node", "proxmox_vmid") WHERE "cluster_id" IS NULL;
