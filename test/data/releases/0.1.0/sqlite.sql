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
    "base_vmid" INTEGER,
    "generation" INTEGER NOT NULL DEFAULT 0,
    "made_here" BOOLEAN NOT NULL DEFAULT false,
    "mac_address" TEXT,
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
    "paused" BOOLEAN NOT NULL DEFAULT false,
    "last_scan_started_at" DATETIME,
    "last_scan_at" DATETIME,
    "last_error_at" DATETIME,
    "last_error_code" TEXT,
    "last_error_message" TEXT,
    "created_at" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "updated_at" DATETIME NOT NULL
, "paused_at" DATETIME, "status" TEXT NOT NULL DEFAULT 'NEVER_SCANNED', "status_since" DATETIME, "measures" JSONB NOT NULL DEFAULT '{}', "certificate_expires_at" DATETIME, "paused_by" TEXT, "identity" TEXT);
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
    "updated_at" DATETIME NOT NULL, "bytes_per_second" REAL, "progress_at" DATETIME,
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
    "missing_since" DATETIME, "copied_at" DATETIME, "reopened_at" DATETIME, "built_at" DATETIME, "version_id" INTEGER REFERENCES "family_versions" ("id") ON DELETE SET NULL ON UPDATE CASCADE, "source_cluster_id" TEXT REFERENCES "clusters" ("id") ON DELETE SET NULL ON UPDATE CASCADE,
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
, "events" TEXT NOT NULL DEFAULT '', "event_cursor" INTEGER NOT NULL DEFAULT 0);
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
    "outcome" TEXT NOT NULL DEFAULT 'BEGUN',
    "code" TEXT,
    "run_id" INTEGER,
    "count" INTEGER NOT NULL DEFAULT 1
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
    "who" TEXT,
    "from_version" TEXT,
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
    "last_turn_at" DATETIME,

    PRIMARY KEY ("from_id", "to_id")
);
CREATE TABLE write_counts (name TEXT PRIMARY KEY, number INTEGER NOT NULL) WITHOUT ROWID;
CREATE TABLE changed_rows (
    kind TEXT NOT NULL, row_key TEXT NOT NULL, cluster_id TEXT, position INTEGER NOT NULL, PRIMARY KEY (kind, row_key)
  ) WITHOUT ROWID;
INSERT INTO _prisma_migrations VALUES('67261c90-30ca-447e-9cb6-11959b0cff74','1520e4005afa078a511959e779b6adb78a43f19c4d6ce3d61cec7e22418f4814','2027-01-08 15:50:19','20261123004328_initial',NULL,NULL,'2027-01-08 15:50:19',1);
INSERT INTO _prisma_migrations VALUES('aed26fe8-f4d4-48b2-8166-c062a478d54e','67d77da72b817ebce257d9cca9470147bad20ffada704870bb35d8b09adacab0','2027-01-08 15:50:19','20261123014934_webhooks',NULL,NULL,'2027-01-08 15:50:19',1);
INSERT INTO _prisma_migrations VALUES('7e6d976b-d4b2-4c10-b1ba-d5384766bb12','66150dce7a612353b88a16bd95135c8ce11e0c748bfe7b2cdac4611e618108d4','2027-01-08 15:50:19','20261127224637_refusals',NULL,NULL,'2027-01-08 15:50:19',1);
INSERT INTO _prisma_migrations VALUES('2339808c-b250-426a-883c-dfbfd2628906','0e26605594a6e5088fba9bee18adde488ce24ade35b76a3e6b27b7a835a9e62e','2027-01-08 15:50:19','20261127225128_true_progress',NULL,NULL,'2027-01-08 15:50:19',1);
INSERT INTO _prisma_migrations VALUES('b370b992-7738-4469-b7bb-50071c329b12','4ea9fda003a29d3934b235b05651c4cc402613b9d6f6098cf48c3dbd4bc3b996','2027-01-08 15:50:19','20261127232815_loose_guests',NULL,NULL,'2027-01-08 15:50:19',1);
INSERT INTO _prisma_migrations VALUES('27daed02-2c33-420b-a690-c30dcfd1d9d1','161069070db83eac907863d389915ee57e242d0657012aea8f33f25a30a39bdb','2027-01-08 15:50:19','20261128010619_indexes_without_statistics',NULL,NULL,'2027-01-08 15:50:19',1);
INSERT INTO _prisma_migrations VALUES('ad98721e-007c-4578-8f61-cfe21b2fb61c','ade36a2e9922abefc899709a4c9be12e7611877776aec24ab4db238e47b3f2ab','2027-01-08 15:50:19','20261128053136_cluster_status',NULL,NULL,'2027-01-08 15:50:19',1);
INSERT INTO _prisma_migrations VALUES('86ff68bf-2d53-4364-b005-8a28793fa6d9','1501020f6aea92e7fe8931002d676eed981969286741199ef4b81aa7fc766204','2027-01-08 15:50:19','20261128054923_hub_events',NULL,NULL,'2027-01-08 15:50:19',1);
INSERT INTO _prisma_migrations VALUES('6cfd75fd-a466-4d7e-84ce-1b52361e6a1c','9a888136ecc0015a55562e07c442c510a8e27eac3b3a328a579aa0b41999bd48','2027-01-08 15:50:19','20261128060131_api_tokens',NULL,NULL,'2027-01-08 15:50:19',1);
INSERT INTO _prisma_migrations VALUES('4beff562-f863-49c7-bdaf-ef99fc794f38','65ab44533df8ce130ff9f5b90fe6a48bce9424ad5c02a6c7ed8fa3b84b8f9803','2027-01-08 15:50:19','20261128060946_audit_events',NULL,NULL,'2027-01-08 15:50:19',1);
INSERT INTO _prisma_migrations VALUES('033c87e9-c260-4360-8c1a-f479abebb51f','e6709ee0a6686d13740b2fa7f9f36156d09240744f535288bf278992f56b2715','2027-01-08 15:50:19','20261218163716_plan_verdicts',NULL,NULL,'2027-01-08 15:50:19',1);
INSERT INTO _prisma_migrations VALUES('8aaee18b-4f48-44a9-8c96-677c5ba3d1a8','29f82bd9e83789085e927f97291cfca9073112383c1254488968bea1f72778be','2027-01-08 15:50:19','20261218173603_replicas_by_node',NULL,NULL,'2027-01-08 15:50:19',1);
INSERT INTO _prisma_migrations VALUES('44be526b-afee-42e8-8b2c-b77937ef04f2','439ed6aa12dccd7085844b1f4ac7b7f2b56838c92f773a77afb74bb5112d9e81','2027-01-08 15:50:19','20261218173616_families',NULL,NULL,'2027-01-08 15:50:19',1);
INSERT INTO _prisma_migrations VALUES('eeefe7a5-6cc9-4ff4-a2bb-ae5532f15a92','b5e8489f63a441ced142cb57ff14791d8fe20abd3fb5f6dba46ec7ffddb61a3b','2027-01-08 15:50:19','20261221040054_originals_and_clones',NULL,NULL,'2027-01-08 15:50:19',1);
INSERT INTO _prisma_migrations VALUES('25543dd7-4d38-47f8-b165-1a73ff1b91f8','9174b5424567d874185b5b4a5bce5aa026bd45c1d162e5baf4de5e8119f87f67','2027-01-08 15:50:19','20261221040106_given_tags',NULL,NULL,'2027-01-08 15:50:19',1);
INSERT INTO _prisma_migrations VALUES('af1da80e-0d0f-45dc-9d40-329aea5a31e3','f1057a4af784ce297c5e56b2967d973eab4b78858a4c95be70ef97f5c5b5d742','2027-01-08 15:50:19','20261221040239_links',NULL,NULL,'2027-01-08 15:50:19',1);
INSERT INTO _prisma_migrations VALUES('c8dbd38c-6113-4c65-9ded-fdd72628a625','d9f7568904b8e1f1f66b51b01ed8f0a57c695318e8e22b4926e79d7f8a6e43ee','2027-01-08 15:50:19','20261221041811_measures',NULL,NULL,'2027-01-08 15:50:19',1);
INSERT INTO _prisma_migrations VALUES('bde22eac-e7fd-4b5c-b010-df0e4429d0a5','4108b170c9cf5371e1b590d1cb5501d101ad682a3f40500afd95fe2a8abcab2f','2027-01-08 15:50:19','20261221042653_servers',NULL,NULL,'2027-01-08 15:50:19',1);
INSERT INTO _prisma_migrations VALUES('16f92943-b547-49e8-965f-b032c0e4fbab','a0e3cf0d7985a481c30564b44b5860d6b5e44b1c5f1c750041188ed5221f48bc','2027-01-08 15:50:19','20261221071602_link_states',NULL,NULL,'2027-01-08 15:50:19',1);
INSERT INTO _prisma_migrations VALUES('0a6b1629-5e6b-4a42-8a6a-19ec84daeac1','4908052b263c28e2244b7c92d25aa826142badf43ee315f116fada600b720c11','2027-01-08 15:50:19','20261221134817_cluster_facts',NULL,NULL,'2027-01-08 15:50:19',1);
INSERT INTO _prisma_migrations VALUES('c79706e2-eca8-485c-81c9-4abf1a3389e9','afcf7aa3658ea28ceda908e98ef7f8e2f9acbd56f2646cdf93ba934ceaff6512','2027-01-08 15:50:19','20261223161121_cluster_identity',NULL,NULL,'2027-01-08 15:50:19',1);
INSERT INTO _prisma_migrations VALUES('8a544fb6-8590-4cd8-a839-468e69b8f058','4b03e92f2738b07d717b3cb06e448974c688fbd712dbaa5e1313097e9f3a0fd6','2027-01-08 15:50:19','20261223161358_named_by_servers',NULL,NULL,'2027-01-08 15:50:19',1);
INSERT INTO _prisma_migrations VALUES('3f673394-e97d-40a1-92f2-1ef13a7eff50','261992a7fb9655e98cef1ba38010df5d5403e6f7f69270a75844b77799048eaa','2027-01-08 15:50:19','20261223162000_texts_by_code_point',NULL,NULL,'2027-01-08 15:50:19',1);
INSERT INTO _prisma_migrations VALUES('41a2a2b2-59c6-4b7c-b586-81b8bbbd756b','c2c24073619cd0358e16d6f251b7e9005f621b45c42cd388fd77b3550f1e27f6','2027-01-08 15:50:19','20261223165136_templates_by_cluster',NULL,NULL,'2027-01-08 15:50:19',1);
INSERT INTO classes VALUES(1,'Rust',NULL,NULL,NULL,NULL,0,'alpha',9000,NULL,NULL,'',10000,10099,'<class>-<n>','','{"students":2,"teacherMachine":true,"start":false,"allowFullClones":false}','READY',1,0,'2027-01-08T15:50:41.265+00:00','2027-01-08T15:50:43.461+00:00');
INSERT INTO class_machines VALUES(1,1,'alpha','TEACHER','PRESENT',NULL,10002,'alpha1','Rust-teacher',NULL,NULL,1,1,NULL,NULL,'2027-01-08T15:50:41.739+00:00',NULL,'2027-01-08T15:50:43.328+00:00');
INSERT INTO class_machines VALUES(2,1,'alpha','STUDENT','PRESENT',1,10003,'alpha1','Rust-1',NULL,10000,1,1,NULL,NULL,'2027-01-08T15:50:41.746+00:00',NULL,'2027-01-08T15:50:43.365+00:00');
INSERT INTO class_machines VALUES(3,1,'alpha','STUDENT','PRESENT',2,10004,'alpha2','Rust-2',NULL,10001,1,1,NULL,NULL,'2027-01-08T15:50:41.747+00:00',NULL,'2027-01-08T15:50:43.430+00:00');
INSERT INTO clusters VALUES('alpha','alpha','127.0.0.1',45241,1,'alpha','8.4.21',1,0,'2027-01-08T15:50:47.612+00:00','2027-01-08T15:50:47.768+00:00',NULL,NULL,NULL,'2027-01-08T15:50:20.887+00:00','2027-01-08T15:50:47.770+00:00',NULL,'ONLINE','2027-01-08T15:50:26.498+00:00','{"alpha1":{"seenAt":"2027-01-08T15:50:47.612Z","used":5726623061},"alpha2":{"seenAt":"2027-01-08T15:50:47.612Z","used":5726623061},"alpha3":{"seenAt":"2027-01-08T15:50:47.612Z","used":5726623061},"alpha1/local":{"seenAt":"2027-01-08T15:50:47.612Z","total":107374182400,"available":94489280512},"alpha1/local-lvm":{"seenAt":"2027-01-08T15:50:47.612Z","total":858993459200,"available":855562518528},"alpha1/tank":{"seenAt":"2027-01-08T15:50:47.612Z","total":4398046511104,"available":3270617595904},"alpha2/local":{"seenAt":"2027-01-08T15:50:47.612Z","total":107374182400,"available":94489280512},"alpha2/local-lvm":{"seenAt":"2027-01-08T15:50:47.612Z","total":858993459200,"available":856636260352},"alpha2/tank":{"seenAt":"2027-01-08T15:50:47.612Z","total":4398046511104,"available":3270617595904},"alpha3/local":{"seenAt":"2027-01-08T15:50:47.612Z","total":107374182400,"available":94489280512},"alpha3/local-lvm":{"seenAt":"2027-01-08T15:50:47.612Z","total":858993459200,"available":857710002176},"alpha3/tank":{"seenAt":"2027-01-08T15:50:47.612Z","total":4398046511104,"available":3270617595904}}','2029-01-07T15:50:18.000+00:00',NULL,'E3:CF:58:29:26:79:73:21:C4:11:41:33:94:DA:96:E2:C5:81:DF:3B:EC:2D:28:D1:ED:DB:2B:34:C1:14:AE:D7 10.10.0.11');
INSERT INTO clusters VALUES('beta','beta','127.0.0.2',45515,1,'beta','9.2.11',1,0,'2027-01-08T15:50:47.615+00:00','2027-01-08T15:50:47.706+00:00',NULL,NULL,NULL,'2027-01-08T15:50:20.887+00:00','2027-01-08T15:50:47.708+00:00',NULL,'DEGRADED','2027-01-08T15:50:25.739+00:00','{"beta1":{"seenAt":"2027-01-08T15:50:47.615Z","used":11453246122},"beta2":{"seenAt":"2027-01-08T15:50:47.615Z","used":11453246122},"beta1/ceph":{"seenAt":"2027-01-08T15:50:47.615Z","total":21990232555520,"available":17568144293888},"beta1/local":{"seenAt":"2027-01-08T15:50:47.615Z","total":214748364800,"available":191700664320},"beta2/ceph":{"seenAt":"2027-01-08T15:50:47.615Z","total":21990232555520,"available":17568144293888},"beta2/local":{"seenAt":"2027-01-08T15:50:47.615Z","total":214748364800,"available":191700664320},"beta3/ceph":{"seenAt":"2027-01-08T15:50:47.615Z"},"beta3/local":{"seenAt":"2027-01-08T15:50:47.615Z"}}','2029-01-07T15:50:19.000+00:00',NULL,'EF:07:F6:2C:64:90:32:BC:8A:E4:D2:95:AF:6E:38:65:BC:89:1B:AB:CF:88:FD:1A:4A:CC:EF:C2:9C:79:7D:EA 10.20.0.11');
INSERT INTO nodes VALUES(1,'beta','beta1','ONLINE','9.2.11',32,137438953472,3,NULL,NULL);
INSERT INTO nodes VALUES(2,'beta','beta2','ONLINE','9.2.11',32,137438953472,4,NULL,NULL);
INSERT INTO nodes VALUES(3,'beta','beta3','OFFLINE',NULL,NULL,NULL,0,'NODE_OFFLINE','Node beta3 is offline');
INSERT INTO nodes VALUES(4,'alpha','alpha1','ONLINE','8.4.21',16,68719476736,8,NULL,NULL);
INSERT INTO nodes VALUES(5,'alpha','alpha2','ONLINE','8.4.21',16,68719476736,5,NULL,NULL);
INSERT INTO nodes VALUES(6,'alpha','alpha3','ONLINE','8.4.21',16,68719476736,3,NULL,NULL);
INSERT INTO storages VALUES(1,'beta','beta1','ceph','rbd',1,'images,rootdir',1,1);
INSERT INTO storages VALUES(2,'beta','beta1','local','dir',0,'backup,images,iso,vztmpl',1,1);
INSERT INTO storages VALUES(3,'beta','beta2','ceph','rbd',1,'images,rootdir',1,1);
INSERT INTO storages VALUES(4,'beta','beta2','local','dir',0,'backup,images,iso,vztmpl',1,1);
INSERT INTO storages VALUES(5,'beta','beta3','ceph','rbd',1,'images,rootdir',0,1);
INSERT INTO storages VALUES(6,'beta','beta3','local','dir',0,'backup,images,iso,vztmpl',0,1);
INSERT INTO storages VALUES(7,'alpha','alpha1','local','dir',0,'backup,iso,vztmpl',1,1);
INSERT INTO storages VALUES(8,'alpha','alpha1','local-lvm','lvmthin',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(9,'alpha','alpha1','tank','nfs',1,'images,iso',1,1);
INSERT INTO storages VALUES(10,'alpha','alpha2','local','dir',0,'backup,iso,vztmpl',1,1);
INSERT INTO storages VALUES(11,'alpha','alpha2','local-lvm','lvmthin',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(12,'alpha','alpha2','tank','nfs',1,'images,iso',1,1);
INSERT INTO storages VALUES(13,'alpha','alpha3','local','dir',0,'backup,iso,vztmpl',1,1);
INSERT INTO storages VALUES(14,'alpha','alpha3','local-lvm','lvmthin',0,'images,rootdir',1,1);
INSERT INTO storages VALUES(15,'alpha','alpha3','tank','nfs',1,'images,iso',1,1);
INSERT INTO replication_runs VALUES(1,'REPLICATION','alpha','BOOT','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,7,7,0,49392123904,49392123904,NULL,NULL,NULL,'2027-01-08T15:50:23.984+00:00','2027-01-08T15:50:26.801+00:00','2027-01-08T15:50:37.446+00:00','2027-01-08T15:50:37.466+00:00',NULL,'2027-01-08T15:50:36.032+00:00');
INSERT INTO replication_runs VALUES(2,'REPLICATION','beta','BOOT','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,2,2,0,53687091200,53687091200,NULL,NULL,NULL,'2027-01-08T15:50:24.105+00:00','2027-01-08T15:50:26.277+00:00','2027-01-08T15:50:34.404+00:00','2027-01-08T15:50:34.407+00:00',NULL,'2027-01-08T15:50:32.704+00:00');
INSERT INTO replication_runs VALUES(3,'REPLICATION','beta','TIMER','FINISHED','SUCCEEDED','{"asked":false,"retry":false}',NULL,NULL,1,1,0,2147483648,2147483648,NULL,NULL,NULL,'2027-01-08T15:50:37.245+00:00','2027-01-08T15:50:37.259+00:00','2027-01-08T15:50:38.490+00:00','2027-01-08T15:50:38.492+00:00',NULL,'2027-01-08T15:50:37.855+00:00');
INSERT INTO replication_runs VALUES(4,'CLASS_DEPLOY','alpha','MUTATION','FINISHED','SUCCEEDED','{"students":2,"allowFullClones":false,"idempotencyKey":"deployment","token":"qcup9tb3c2fjznfqf77o"}',1,NULL,5,5,0,25769803776,25769803776,NULL,NULL,NULL,'2027-01-08T15:50:41.660+00:00','2027-01-08T15:50:41.799+00:00','2027-01-08T15:50:43.438+00:00','2027-01-08T15:50:43.439+00:00',NULL,'2027-01-08T15:50:43.039+00:00');
INSERT INTO replication_runs VALUES(5,'REPLICATION','alpha','MUTATION','FINISHED','SUCCEEDED','{"asked":true,"retry":false}',NULL,NULL,0,0,0,0,0,NULL,NULL,NULL,'2027-01-08T15:50:47.591+00:00','2027-01-08T15:50:47.608+00:00','2027-01-08T15:50:47.924+00:00','2027-01-08T15:50:47.924+00:00',NULL,NULL);
INSERT INTO replication_runs VALUES(6,'REPLICATION','beta','MUTATION','FINISHED','SUCCEEDED','{"asked":true,"retry":false}',NULL,NULL,0,0,0,0,0,NULL,NULL,NULL,'2027-01-08T15:50:47.593+00:00','2027-01-08T15:50:47.608+00:00','2027-01-08T15:50:47.731+00:00','2027-01-08T15:50:47.733+00:00',NULL,NULL);
INSERT INTO replication_steps VALUES(1,2,'beta','REPLICA','QEMU','DONE',8001,'beta2','8a7084ee908418d2',8001,'beta2','beta1',NULL,'SHARED_TARGET','windows-2022-replica',100,'24quewldnklrym140ybc',NULL,NULL,NULL,'{"recipe":{"full":true,"cloneTarget":true,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["ceph"],"after":[]},"prepared":true,"rounds":0,"made":"3ed187a4527b7585 windows-2022-replica","avoid":[]}',0,NULL,42949672960,42949672960,NULL,NULL,'2027-01-08T15:50:28.500+00:00','2027-01-08T15:50:29.364+00:00','2027-01-08T15:50:32.776+00:00','2027-01-08T15:50:32.783+00:00','{"template":"98de887cc0c37f7a","policy":"f46dc598bb22b503","storages":"d8ad54d02971ed34","rights":"15a76f7541ce90e2","way":"a0c9a0881a3809e2","room":17575006175232}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(2,2,'beta','REPLICA','QEMU','DONE',8000,'beta1','aeba0e416c7ed05e',8000,'beta1','beta2',NULL,'LOCAL_MIGRATE','rocky-9-replica',101,'ehf71qst05qnxjo3rtpg',NULL,NULL,NULL,'{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["beta1/local","beta2/local"],"after":[]},"prepared":true,"rounds":0,"made":"5d2eb72afc5c7903 rocky-9-replica","avoid":[]}',0,NULL,10737418240,10737418240,NULL,NULL,'2027-01-08T15:50:28.500+00:00','2027-01-08T15:50:30.110+00:00','2027-01-08T15:50:34.067+00:00','2027-01-08T15:50:34.069+00:00','{"template":"e646e7a5dd7ff787","policy":"f46dc598bb22b503","storages":"c70a31e7ffd445ce","rights":"15a76f7541ce90e2","way":"11e957304042408f","room":191700664320}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(3,1,'alpha','REPLICA','QEMU','DONE',9001,'alpha2','ab085e97e6b4caa7',9001,'alpha2','alpha1',NULL,'SHARED_TARGET','ubuntu-24.04-replica',100,'mq4igxg7u4af1zp7sovm',NULL,NULL,NULL,'{"recipe":{"full":true,"cloneTarget":true,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["tank"],"after":[]},"prepared":true,"rounds":0,"made":"9a18cfae9ea70d0b ubuntu-24.04-replica","avoid":[]}',0,NULL,12884901888,12884901888,NULL,NULL,'2027-01-08T15:50:30.298+00:00','2027-01-08T15:50:30.606+00:00','2027-01-08T15:50:32.565+00:00','2027-01-08T15:50:32.583+00:00','{"template":"9cc9e4a49ee4ed13","policy":"f46dc598bb22b503","storages":"5b79c1e8275f3875","rights":"a8677b099b975865","way":"63cf61b76fcf3f52","room":3274912563200}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(4,1,'alpha','REPLICA','QEMU','DONE',9001,'alpha2','ab085e97e6b4caa7',9001,'alpha2','alpha3',NULL,'SHARED_TARGET','ubuntu-24.04-replica',104,'nerrogh3dtp926n9tiv3',NULL,NULL,NULL,'{"recipe":{"full":true,"cloneTarget":true,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["tank"],"after":[]},"prepared":true,"rounds":0,"made":"8c637280b4b5386f ubuntu-24.04-replica","avoid":[]}',0,NULL,12884901888,12884901888,NULL,NULL,'2027-01-08T15:50:30.298+00:00','2027-01-08T15:50:34.767+00:00','2027-01-08T15:50:35.854+00:00','2027-01-08T15:50:35.855+00:00','{"template":"9cc9e4a49ee4ed13","policy":"f46dc598bb22b503","storages":"54a786aa91b5f724","rights":"a8677b099b975865","way":"734cf6d0d28984d4","room":3274912563200}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(5,1,'alpha','REPLICA','QEMU','DONE',9000,'alpha1','c8ed499a4bd21c95',9000,'alpha1','alpha2',NULL,'LOCAL_MIGRATE','debian-12-replica',105,'s967fo9nr5p0y16qq807',NULL,NULL,NULL,'{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["alpha1/local-lvm","alpha2/local-lvm"],"after":[]},"prepared":true,"rounds":0,"made":"1eb7787c81a5cd30 debian-12-replica","avoid":[]}',0,NULL,8589934592,8589934592,NULL,NULL,'2027-01-08T15:50:30.298+00:00','2027-01-08T15:50:34.862+00:00','2027-01-08T15:50:36.786+00:00','2027-01-08T15:50:36.788+00:00','{"template":"02b03f41f0e6917d","policy":"f46dc598bb22b503","storages":"7316fbc10cc00b98","rights":"a8677b099b975865","way":"08ab3747727b4866","room":857919717376}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(6,1,'alpha','REPLICA','QEMU','DONE',9000,'alpha1','c8ed499a4bd21c95',9000,'alpha1','alpha3',NULL,'LOCAL_MIGRATE','debian-12-replica',101,'jrwl5ivfyqs7he4enciv',NULL,NULL,NULL,'{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["alpha1/local-lvm","alpha3/local-lvm"],"after":[]},"prepared":true,"rounds":0,"made":"cf9d7b21235f0348 debian-12-replica","avoid":[]}',0,NULL,8589934592,8589934592,NULL,NULL,'2027-01-08T15:50:30.298+00:00','2027-01-08T15:50:30.843+00:00','2027-01-08T15:50:34.692+00:00','2027-01-08T15:50:34.693+00:00','{"template":"02b03f41f0e6917d","policy":"f46dc598bb22b503","storages":"de1412b928aabc3d","rights":"a8677b099b975865","way":"6e955529b781926a","room":857919717376}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(7,1,'alpha','REPLICA','QEMU','DONE',9002,'alpha3','5015e1234c7c0ff4',9002,'alpha3','alpha1',NULL,'LOCAL_MIGRATE','alpine-3.20-replica',103,'zalf6t825pqj6us5n7v9',NULL,NULL,NULL,'{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["alpha1/local-lvm","alpha3/local-lvm"],"after":[]},"prepared":true,"rounds":0,"made":"9b6d57f18dbdbc97 alpine-3.20-replica","avoid":[]}',0,NULL,2147483648,2147483648,NULL,NULL,'2027-01-08T15:50:30.298+00:00','2027-01-08T15:50:33.428+00:00','2027-01-08T15:50:35.223+00:00','2027-01-08T15:50:35.224+00:00','{"template":"982e682568496236","policy":"f46dc598bb22b503","storages":"753ca81f8f0db8eb","rights":"a8677b099b975865","way":"2aa78bda736bc31f","room":857919717376}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(8,1,'alpha','REPLICA','QEMU','DONE',9002,'alpha3','5015e1234c7c0ff4',9002,'alpha3','alpha2',NULL,'LOCAL_MIGRATE','alpine-3.20-replica',102,'j68w4uln9328uvxe9cnu',NULL,NULL,NULL,'{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["alpha2/local-lvm","alpha3/local-lvm"],"after":[]},"prepared":true,"rounds":0,"made":"5c4eb9851df3384f alpine-3.20-replica","avoid":[]}',0,NULL,2147483648,2147483648,NULL,NULL,'2027-01-08T15:50:30.298+00:00','2027-01-08T15:50:31.007+00:00','2027-01-08T15:50:33.297+00:00','2027-01-08T15:50:33.299+00:00','{"template":"982e682568496236","policy":"f46dc598bb22b503","storages":"bd816ef76a76d906","rights":"a8677b099b975865","way":"0d7c8876450bfeca","room":858783744000}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(9,1,'alpha','TRANSFER','QEMU','DONE',9002,'alpha3','5015e1234c7c0ff4',9002,'alpha3','alpha3',NULL,'REMOTE_MIGRATE','alpine-3.20',NULL,'hpr3ayzb12883rkhb67e',NULL,NULL,NULL,'{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["alpha3/local-lvm"],"after":[],"crossing":{"storage":"local-lvm:ceph","bridge":"vmbr0:vmbr0","basis":"19ccd6a32ee876b1","atOnce":2}},"prepared":true,"rounds":0,"made":"707990b0d1dcfbed alpine-3.20","avoid":[106]}',0,NULL,2147483648,2147483648,NULL,NULL,'2027-01-08T15:50:30.298+00:00','2027-01-08T15:50:36.055+00:00','2027-01-08T15:50:37.225+00:00','2027-01-08T15:50:37.227+00:00',NULL,NULL,NULL,NULL,NULL,'beta','beta1','UPID:beta1:00000411:0006E1BD:6B41094E:qmtunnel:106:link@pve!alpha:',106);
INSERT INTO replication_steps VALUES(10,3,'beta','REPLICA','QEMU','DONE',106,'beta1','5d88475a82d2b2fa',106,'beta1','beta2',NULL,'SHARED_TARGET','alpine-3.20-replica',102,'z0752zvrkg5ovm1hpb86',NULL,NULL,NULL,'{"recipe":{"full":true,"cloneTarget":true,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["ceph"],"after":[]},"prepared":true,"rounds":0,"made":"5e7f0411a41a0cc1 alpine-3.20-replica","avoid":[]}',0,NULL,2147483648,2147483648,NULL,NULL,'2027-01-08T15:50:37.686+00:00','2027-01-08T15:50:37.725+00:00','2027-01-08T15:50:38.369+00:00','2027-01-08T15:50:38.371+00:00','{"template":"df4716be3b017ef6","policy":"f46dc598bb22b503","storages":"c70a31e7ffd445ce","rights":"15a76f7541ce90e2","way":"39f82f354b8ca5c1","room":17568354009088}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(11,4,'alpha','CLASS_BASE','QEMU','DONE',9000,'alpha1','c8ed499a4bd21c95',NULL,'alpha1','alpha1',NULL,'FULL_CLONE','Rust-base-alpha1',10000,'xzdbtqoul40vi6i67hqf',NULL,1,NULL,'{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["alpha1/local-lvm"],"after":[]},"prepared":true,"rounds":0,"made":"f4b65da0c015f541 Rust-base-alpha1","avoid":[]}',0,NULL,8589934592,8589934592,NULL,NULL,'2027-01-08T15:50:41.688+00:00','2027-01-08T15:50:41.868+00:00','2027-01-08T15:50:42.614+00:00','2027-01-08T15:50:42.615+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(12,4,'alpha','CLASS_BASE','QEMU','DONE',9000,'alpha1','c8ed499a4bd21c95',105,'alpha2','alpha2',NULL,'FULL_CLONE','Rust-base-alpha2',10001,'1yzjqqu4wf52y35oughx',NULL,1,NULL,'{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["alpha2/local-lvm"],"after":[]},"prepared":true,"rounds":0,"made":"905792dea7a1df59 Rust-base-alpha2","avoid":[]}',0,NULL,8589934592,8589934592,NULL,NULL,'2027-01-08T15:50:41.688+00:00','2027-01-08T15:50:41.916+00:00','2027-01-08T15:50:42.706+00:00','2027-01-08T15:50:42.711+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(13,4,'alpha','CLASS_TEACHER','QEMU','DONE',9000,'alpha1','c8ed499a4bd21c95',NULL,'alpha1','alpha1',NULL,'FULL_CLONE','Rust-teacher',10002,'18rfybs2lqsq4e5v0zmp',NULL,1,NULL,'{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"storages":["alpha1/local-lvm"],"after":[]},"prepared":true,"rounds":0,"made":"cc52002cbd3c50e1 Rust-teacher","avoid":[]}',0,NULL,8589934592,8589934592,NULL,NULL,'2027-01-08T15:50:41.688+00:00','2027-01-08T15:50:42.757+00:00','2027-01-08T15:50:43.326+00:00','2027-01-08T15:50:43.328+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(14,4,'alpha','CLASS_STUDENT','QEMU','DONE',10000,'alpha1','f4b65da0c015f541',NULL,'alpha1','alpha1',NULL,'LINKED_CLONE','Rust-1',10003,'ky3yz4dw58yjl5v4itf9',NULL,1,NULL,'{"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"storages":["alpha1/local-lvm"],"after":[],"sourceStep":"xzdbtqoul40vi6i67hqf"},"prepared":true,"rounds":0,"made":"5e42878219fd0331 Rust-1","avoid":[]}',0,NULL,0,0,NULL,NULL,'2027-01-08T15:50:41.688+00:00','2027-01-08T15:50:42.822+00:00','2027-01-08T15:50:43.364+00:00','2027-01-08T15:50:43.364+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_steps VALUES(15,4,'alpha','CLASS_STUDENT','QEMU','DONE',10001,'alpha2','905792dea7a1df59',NULL,'alpha2','alpha2',NULL,'LINKED_CLONE','Rust-2',10004,'o3x1fzc4teylogsv6y9o',NULL,1,NULL,'{"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"storages":["alpha2/local-lvm"],"after":[],"sourceStep":"1yzjqqu4wf52y35oughx"},"prepared":true,"rounds":0,"made":"6e776df2f548d409 Rust-2","avoid":[]}',0,NULL,0,0,NULL,NULL,'2027-01-08T15:50:41.688+00:00','2027-01-08T15:50:43.060+00:00','2027-01-08T15:50:43.429+00:00','2027-01-08T15:50:43.429+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO replication_policies VALUES('alpha','{"paused":false,"mode":"ALL_NODES","templates":{"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"nodes":{"exclude":[]},"storage":{},"namePattern":"<name>-replica","bandwidthLimit":512000,"limits":{"perSource":1,"perTarget":1,"perStorage":2,"perCluster":3},"quietHours":[],"timezone":"UTC","sharedStorage":"replicate","fullCloneOnly":"skip","sameName":"one","outdated":"keep","orphans":"keep"}','2027-01-08T15:50:41.141+00:00');
INSERT INTO leases VALUES('families','',9,'1970-01-01T00:00:00.000+00:00');
INSERT INTO leases VALUES('replication/beta','vm/6105/wpzidegomlsqm0pi83qn/c281a88725a9',3,'1970-01-01T00:00:00.000+00:00');
INSERT INTO leases VALUES('replication/alpha','vm/6105/wpzidegomlsqm0pi83qn/c281a88725a9',4,'1970-01-01T00:00:00.000+00:00');
INSERT INTO idempotent_results VALUES('replication/class-1-after-0','submit','f272b4188fb66132c799d4ad525662dd6cd1c6f18941b149302bca8eb4e863bb','[4]','2027-01-08T15:50:41.657+00:00');
INSERT INTO templates VALUES(1,'rocky-9',8000,'127.0.0.2','beta','beta1','QEMU','PRESENT',0,NULL,NULL,0,NULL,NULL,NULL,'aeba0e416c7ed05e',NULL,'f980e3ed4b3a3d32c831531ef115d6e667f5c5e8',10737418240,'local',0,1,2,2147483648,'l26','gold;linux',NULL,0,'2027-01-08T15:50:24.502+00:00','2027-01-08T15:50:26.018+00:00','2027-01-08T15:50:47.615+00:00',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(2,'windows-2022',8001,'127.0.0.2','beta','beta2','QEMU','PRESENT',0,NULL,NULL,0,NULL,NULL,NULL,'8a7084ee908418d2',NULL,'c03d18c45660632317f408cb184c27daa1770266',42949672960,'ceph',1,1,4,8589934592,'win11','windows',NULL,0,'2027-01-08T15:50:24.502+00:00','2027-01-08T15:50:26.018+00:00','2027-01-08T15:50:47.615+00:00',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(3,'debian-12',9000,'127.0.0.1','alpha','alpha1','QEMU','PRESENT',0,NULL,NULL,0,NULL,NULL,NULL,'c8ed499a4bd21c95',NULL,'a7f7e16c28e239ca0ec8b89b6a530df8f7b2cffc',8589934592,'local-lvm',0,1,2,2147483648,'l26','gold;linux',NULL,0,'2027-01-08T15:50:24.480+00:00','2027-01-08T15:50:26.667+00:00','2027-01-08T15:50:47.612+00:00',NULL,NULL,NULL,NULL,1,NULL);
INSERT INTO templates VALUES(4,'ubuntu-24.04',9001,'127.0.0.1','alpha','alpha2','QEMU','PRESENT',0,NULL,NULL,0,NULL,NULL,NULL,'ab085e97e6b4caa7',NULL,'94241fd6e95830f84e0ce06a185c567a6d273326',12884901888,'tank',1,1,2,4294967296,'l26','gold;linux',NULL,0,'2027-01-08T15:50:24.480+00:00','2027-01-08T15:50:26.667+00:00','2027-01-08T15:50:47.612+00:00',NULL,NULL,NULL,NULL,2,NULL);
INSERT INTO templates VALUES(5,'alpine-3.20',9002,'127.0.0.1','alpha','alpha3','QEMU','PRESENT',0,NULL,NULL,0,NULL,NULL,NULL,'5015e1234c7c0ff4',NULL,'00fdb1273c831259e7afc22903ed53ee49cfdbbd',2147483648,'local-lvm',0,1,NULL,536870912,'l26','linux',NULL,0,'2027-01-08T15:50:24.480+00:00','2027-01-08T15:50:26.667+00:00','2027-01-08T15:50:47.612+00:00',NULL,NULL,NULL,NULL,3,NULL);
INSERT INTO templates VALUES(6,'ubuntu-24.04-replica',100,'127.0.0.1','alpha','alpha1','QEMU','PRESENT',1,9001,'alpha2',0,NULL,NULL,NULL,'9a18cfae9ea70d0b','ab085e97e6b4caa7','20bdf550ca1c163fa332380f62dad800a730701e',12884901888,'tank',1,1,2,4294967296,'l26','gold;linux',NULL,0,'2027-01-08T15:50:32.609+00:00','2027-01-08T15:50:37.411+00:00','2027-01-08T15:50:47.612+00:00',NULL,'2027-01-08T15:50:30.606+00:00',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(7,'windows-2022-replica',100,'127.0.0.2','beta','beta1','QEMU','PRESENT',1,8001,'beta2',0,NULL,NULL,NULL,'3ed187a4527b7585','8a7084ee908418d2','e3e077b78fd2abd49b8020ac60200fb54e907f88',42949672960,'ceph',1,1,4,8589934592,'win11','windows',NULL,0,'2027-01-08T15:50:32.786+00:00','2027-01-08T15:50:34.330+00:00','2027-01-08T15:50:47.615+00:00',NULL,'2027-01-08T15:50:29.364+00:00',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(8,'alpine-3.20-replica',102,'127.0.0.1','alpha','alpha2','QEMU','PRESENT',1,9002,'alpha3',0,NULL,NULL,NULL,'5c4eb9851df3384f','5015e1234c7c0ff4','029cb705c2f6bcc06c3974b687a7c0328887ce81',2147483648,'local-lvm',0,1,NULL,536870912,'l26','linux',NULL,0,'2027-01-08T15:50:33.303+00:00','2027-01-08T15:50:37.419+00:00','2027-01-08T15:50:47.612+00:00',NULL,'2027-01-08T15:50:31.007+00:00',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(9,'rocky-9-replica',101,'127.0.0.2','beta','beta2','QEMU','PRESENT',1,8000,'beta1',0,NULL,NULL,NULL,'5d2eb72afc5c7903','aeba0e416c7ed05e','46aac5640e78b2e91b5c304644f3b36e34019573',10737418240,'local',0,1,2,2147483648,'l26','gold;linux',NULL,0,'2027-01-08T15:50:34.114+00:00','2027-01-08T15:50:34.347+00:00','2027-01-08T15:50:47.615+00:00',NULL,'2027-01-08T15:50:30.110+00:00',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(10,'debian-12-replica',101,'127.0.0.1','alpha','alpha3','QEMU','PRESENT',1,9000,'alpha1',0,NULL,NULL,NULL,'cf9d7b21235f0348','c8ed499a4bd21c95','318eb354a9de47d624ddfd9a912c20404ed5b9a4',8589934592,'local-lvm',0,1,2,2147483648,'l26','gold;linux',NULL,0,'2027-01-08T15:50:34.695+00:00','2027-01-08T15:50:37.411+00:00','2027-01-08T15:50:47.612+00:00',NULL,'2027-01-08T15:50:30.843+00:00',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(11,'alpine-3.20-replica',103,'127.0.0.1','alpha','alpha1','QEMU','PRESENT',1,9002,'alpha3',0,NULL,NULL,NULL,'9b6d57f18dbdbc97','5015e1234c7c0ff4','509d54069e9ce84aba6ea3cf43772966c835e898',2147483648,'local-lvm',0,1,NULL,536870912,'l26','linux',NULL,0,'2027-01-08T15:50:35.230+00:00','2027-01-08T15:50:37.420+00:00','2027-01-08T15:50:47.612+00:00',NULL,'2027-01-08T15:50:33.428+00:00',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(12,'ubuntu-24.04-replica',104,'127.0.0.1','alpha','alpha3','QEMU','PRESENT',1,9001,'alpha2',0,NULL,NULL,NULL,'8c637280b4b5386f','ab085e97e6b4caa7','f5b886d80bf843c4ee2b659966896f099e15fe6b',12884901888,'tank',1,1,2,4294967296,'l26','gold;linux',NULL,0,'2027-01-08T15:50:35.856+00:00','2027-01-08T15:50:37.420+00:00','2027-01-08T15:50:47.612+00:00',NULL,'2027-01-08T15:50:34.767+00:00',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(13,'debian-12-replica',105,'127.0.0.1','alpha','alpha2','QEMU','PRESENT',1,9000,'alpha1',0,NULL,NULL,NULL,'1eb7787c81a5cd30','c8ed499a4bd21c95','e66baba3a43706d80c29e23e8090840fbd64fce1',8589934592,'local-lvm',0,1,2,2147483648,'l26','gold;linux',NULL,0,'2027-01-08T15:50:36.794+00:00','2027-01-08T15:50:37.421+00:00','2027-01-08T15:50:47.612+00:00',NULL,'2027-01-08T15:50:34.862+00:00',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(14,'alpine-3.20',106,'127.0.0.2','beta','beta1','QEMU','PRESENT',0,9002,'alpha3',0,NULL,NULL,NULL,'5d88475a82d2b2fa','5015e1234c7c0ff4','4982ba9e0d530bb2df2090ff2bb36507ff0d0563',2147483648,'ceph',1,1,NULL,536870912,'l26','linux',NULL,0,'2027-01-08T15:50:37.232+00:00','2027-01-08T15:50:37.608+00:00','2027-01-08T15:50:47.615+00:00',NULL,'2027-01-08T15:50:36.055+00:00',NULL,NULL,3,'alpha');
INSERT INTO templates VALUES(15,'alpine-3.20-replica',102,'127.0.0.2','beta','beta2','QEMU','PRESENT',1,106,'beta1',0,NULL,NULL,NULL,'5e7f0411a41a0cc1','5d88475a82d2b2fa','a9a41a7c02da3e3d4ad738240e0c866c2c8dd5cf',2147483648,'ceph',1,1,NULL,536870912,'l26','linux',NULL,0,'2027-01-08T15:50:38.372+00:00','2027-01-08T15:50:38.425+00:00','2027-01-08T15:50:47.615+00:00',NULL,'2027-01-08T15:50:37.725+00:00',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(16,'Rust-base-alpha1',10000,'127.0.0.1','alpha','alpha1','QEMU','PRESENT',1,9000,'alpha1',1,1,NULL,NULL,'f4b65da0c015f541','c8ed499a4bd21c95','0fa91f1da193d7a9515f6001b872e3ca395a7d2e',8589934592,'local-lvm',0,1,2,2147483648,'l26','gold;linux',NULL,0,'2027-01-08T15:50:42.637+00:00','2027-01-08T15:50:47.777+00:00','2027-01-08T15:50:47.612+00:00',NULL,'2027-01-08T15:50:41.868+00:00',NULL,NULL,NULL,NULL);
INSERT INTO templates VALUES(17,'Rust-base-alpha2',10001,'127.0.0.1','alpha','alpha2','QEMU','PRESENT',1,9000,'alpha1',1,1,NULL,NULL,'905792dea7a1df59','c8ed499a4bd21c95','2335846f5b8e233deacc5bce083f1fe593af0ad9',8589934592,'local-lvm',0,1,2,2147483648,'l26','gold;linux',NULL,0,'2027-01-08T15:50:42.720+00:00','2027-01-08T15:50:47.777+00:00','2027-01-08T15:50:47.612+00:00',NULL,'2027-01-08T15:50:41.916+00:00',NULL,NULL,NULL,NULL);
INSERT INTO template_changes VALUES(1,'2027-01-08T15:50:24.502+00:00','APPEARED',1,'beta',8000,'rocky-9','beta1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(2,'2027-01-08T15:50:24.502+00:00','APPEARED',2,'beta',8001,'windows-2022','beta2',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(3,'2027-01-08T15:50:24.480+00:00','APPEARED',3,'alpha',9000,'debian-12','alpha1',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(4,'2027-01-08T15:50:24.480+00:00','APPEARED',4,'alpha',9001,'ubuntu-24.04','alpha2',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(5,'2027-01-08T15:50:24.480+00:00','APPEARED',5,'alpha',9002,'alpine-3.20','alpha3',NULL,NULL,NULL);
INSERT INTO template_changes VALUES(6,'2027-01-08T15:50:32.565+00:00','REPLICATED',6,'alpha',100,'ubuntu-24.04-replica','alpha1',NULL,1,NULL);
INSERT INTO template_changes VALUES(7,'2027-01-08T15:50:32.776+00:00','REPLICATED',7,'beta',100,'windows-2022-replica','beta1',NULL,2,NULL);
INSERT INTO template_changes VALUES(8,'2027-01-08T15:50:33.297+00:00','REPLICATED',8,'alpha',102,'alpine-3.20-replica','alpha2',NULL,1,NULL);
INSERT INTO template_changes VALUES(9,'2027-01-08T15:50:34.067+00:00','REPLICATED',9,'beta',101,'rocky-9-replica','beta2',NULL,2,NULL);
INSERT INTO template_changes VALUES(10,'2027-01-08T15:50:34.692+00:00','REPLICATED',10,'alpha',101,'debian-12-replica','alpha3',NULL,1,NULL);
INSERT INTO template_changes VALUES(11,'2027-01-08T15:50:35.223+00:00','REPLICATED',11,'alpha',103,'alpine-3.20-replica','alpha1',NULL,1,NULL);
INSERT INTO template_changes VALUES(12,'2027-01-08T15:50:35.854+00:00','REPLICATED',12,'alpha',104,'ubuntu-24.04-replica','alpha3',NULL,1,NULL);
INSERT INTO template_changes VALUES(13,'2027-01-08T15:50:36.786+00:00','REPLICATED',13,'alpha',105,'debian-12-replica','alpha2',NULL,1,NULL);
INSERT INTO template_changes VALUES(14,'2027-01-08T15:50:37.227+00:00','REPLICATED',14,'beta',106,'alpine-3.20','beta1',NULL,1,'came from cluster alpha');
INSERT INTO template_changes VALUES(15,'2027-01-08T15:50:38.369+00:00','REPLICATED',15,'beta',102,'alpine-3.20-replica','beta2',NULL,3,NULL);
INSERT INTO template_changes VALUES(16,'2027-01-08T15:50:42.615+00:00','REPLICATED',16,'alpha',10000,'Rust-base-alpha1','alpha1',NULL,4,'base of a class');
INSERT INTO template_changes VALUES(17,'2027-01-08T15:50:42.711+00:00','REPLICATED',17,'alpha',10001,'Rust-base-alpha2','alpha2',NULL,4,'base of a class');
INSERT INTO webhooks VALUES(1,'http://127.0.0.1:40553/','sealed:v1:7d4cf1a13cda:IDg8dMl5aZGNdJxyTlcLxUaF9FuCk7S7JVmGil4E8JrrzUjWIvDvinrJMqV1GiDTeU2AhykUBZci-M57344','',NULL,1,17,'2027-01-08T15:50:41.118+00:00','2027-01-08T15:50:41.119+00:00','',13);
INSERT INTO webhook_deliveries VALUES(1,1,16,1,NULL,'2027-01-08T15:50:43.020+00:00',NULL,200,NULL,'2027-01-08T15:50:42.945+00:00',0);
INSERT INTO webhook_deliveries VALUES(2,1,17,1,NULL,'2027-01-08T15:50:43.089+00:00',NULL,200,NULL,'2027-01-08T15:50:42.945+00:00',0);
INSERT INTO webhook_deliveries VALUES(3,1,0,1,NULL,'2027-01-08T15:50:45.104+00:00',NULL,200,NULL,'2027-01-08T15:50:45.096+00:00',10);
INSERT INTO webhook_deliveries VALUES(4,1,0,1,NULL,'2027-01-08T15:50:45.109+00:00',NULL,200,NULL,'2027-01-08T15:50:45.096+00:00',11);
INSERT INTO webhook_deliveries VALUES(5,1,0,1,'2027-01-08T15:50:50.488+00:00',NULL,NULL,503,'The receiver answered 503.','2027-01-08T15:50:47.115+00:00',12);
INSERT INTO webhook_deliveries VALUES(6,1,0,0,NULL,NULL,NULL,NULL,NULL,'2027-01-08T15:50:47.115+00:00',13);
INSERT INTO hub_events VALUES(1,'2027-01-08T15:50:26.714+00:00','VERSION_APPEARED',NULL,NULL,NULL,NULL,'Version 12 of debian appeared',NULL,'debian','12');
INSERT INTO hub_events VALUES(2,'2027-01-08T15:50:26.714+00:00','VERSION_APPEARED',NULL,NULL,NULL,NULL,'Version 24.04 of ubuntu appeared',NULL,'ubuntu','24.04');
INSERT INTO hub_events VALUES(3,'2027-01-08T15:50:34.404+00:00','RUN_FINISHED','beta',2,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(4,'2027-01-08T15:50:37.431+00:00','VERSION_READY',NULL,NULL,NULL,NULL,'Version 12 of debian is on every node where it is wanted',NULL,'debian','12');
INSERT INTO hub_events VALUES(5,'2027-01-08T15:50:37.431+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'debian@latest is 12 now','latest','debian','12');
INSERT INTO hub_events VALUES(6,'2027-01-08T15:50:37.431+00:00','VERSION_READY',NULL,NULL,NULL,NULL,'Version 24.04 of ubuntu is on every node where it is wanted',NULL,'ubuntu','24.04');
INSERT INTO hub_events VALUES(7,'2027-01-08T15:50:37.431+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'ubuntu@latest is 24.04 now','latest','ubuntu','24.04');
INSERT INTO hub_events VALUES(8,'2027-01-08T15:50:37.446+00:00','RUN_FINISHED','alpha',1,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(9,'2027-01-08T15:50:38.490+00:00','RUN_FINISHED','beta',3,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(10,'2027-01-08T15:50:43.438+00:00','RUN_FINISHED','alpha',4,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(11,'2027-01-08T15:50:44.655+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'ubuntu@stable is 24.04 now, by anyone: Tests passed','stable','ubuntu','24.04');
INSERT INTO hub_events VALUES(12,'2027-01-08T15:50:46.152+00:00','VERSION_REVOKED',NULL,NULL,NULL,NULL,'Version 12 of debian was revoked by anyone: Vulnerable',NULL,'debian','12');
INSERT INTO hub_events VALUES(13,'2027-01-08T15:50:46.161+00:00','CHANNEL_MOVED',NULL,NULL,NULL,NULL,'debian@latest is no version now','latest','debian',NULL);
INSERT INTO hub_events VALUES(14,'2027-01-08T15:50:47.731+00:00','RUN_FINISHED','beta',6,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL);
INSERT INTO hub_events VALUES(15,'2027-01-08T15:50:47.924+00:00','RUN_FINISHED','alpha',5,'SUCCEEDED',NULL,NULL,NULL,NULL,NULL);
INSERT INTO api_tokens VALUES(1,'ci','OPERATOR','["alpha"]','8e74e07b202f5702fe2bd6e80ac4290f141b1ddc75ce29c0f77ad12ef687b6e3','2027-01-08T15:50:49.016+00:00','2027-01-09T15:50:49.006+00:00',NULL,NULL,NULL);
INSERT INTO audit_events VALUES(1,'2027-01-08T15:50:41.108+00:00','anyone',NULL,'ADMIN','127.0.0.1','createWebhook','{"secret":"***","url":"http://127.0.0.1:40553/"}','DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(2,'2027-01-08T15:50:41.137+00:00','anyone',NULL,'ADMIN','127.0.0.1','setReplicationPolicy','{"clusterId":"alpha","dryRun":false,"policy":{"bandwidthLimit":512000,"limits":{"perCluster":3},"outdated":"keep","sameName":"one"}}','DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(3,'2027-01-08T15:50:41.226+00:00','anyone',NULL,'ADMIN','127.0.0.1','createClass','{"clusterId":"alpha","dryRun":false,"name":"Rust","sourceVmid":9000,"students":2}','DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(4,'2027-01-08T15:50:41.372+00:00','anyone',NULL,'ADMIN','127.0.0.1','deployClass','{"classId":1,"dryRun":false,"idempotencyKey":"deployment"}','DONE',NULL,4,1);
INSERT INTO audit_events VALUES(5,'2027-01-08T15:50:44.652+00:00','anyone',NULL,'ADMIN','127.0.0.1','promoteVersion','{"channel":"stable","family":"ubuntu","reason":"Tests passed","version":"24.04"}','DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(6,'2027-01-08T15:50:46.104+00:00','anyone',NULL,'ADMIN','127.0.0.1','saveFamily','{"rules":"{\"name\":\"alpine\",\"originals\":{\"names\":[\"alpine-*\"]},\"version\":{\"pattern\":\"alpine-(?<version>.+)\",\"order\":\"NUMBER\"}}"}','DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(7,'2027-01-08T15:50:46.140+00:00','anyone',NULL,'ADMIN','127.0.0.1','setLinkRules','{"dryRun":false,"fromClusterId":"alpha","rules":{"atOnce":2,"bandwidthLimit":51200,"templates":{"include":{"names":["alpine-*"]}}},"toClusterId":"beta"}','DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(8,'2027-01-08T15:50:46.151+00:00','anyone',NULL,'ADMIN','127.0.0.1','revokeVersion','{"family":"debian","reason":"Vulnerable","version":"12"}','DONE',NULL,NULL,1);
INSERT INTO audit_events VALUES(9,'2027-01-08T15:50:47.588+00:00','anyone',NULL,'ADMIN','127.0.0.1','replicate','{"dryRun":false,"retry":false}','DONE',NULL,5,1);
INSERT INTO audit_events VALUES(10,'2027-01-08T15:50:49.012+00:00','anyone',NULL,'ADMIN','127.0.0.1','createToken','{"clusterIds":["alpha"],"expiresAt":"2027-01-09T15:50:49.006Z","name":"ci","role":"OPERATOR"}','DONE',NULL,NULL,1);
INSERT INTO plan_verdicts VALUES('alpha',10000,'alpha2','NOT_WANTED','CLASS_DOES_NOT_ASK','No class asks for its base template 10000 on node alpha2');
INSERT INTO plan_verdicts VALUES('alpha',10000,'alpha3','NOT_WANTED','CLASS_DOES_NOT_ASK','No class asks for its base template 10000 on node alpha3');
INSERT INTO plan_verdicts VALUES('alpha',10001,'alpha1','NOT_WANTED','CLASS_DOES_NOT_ASK','No class asks for its base template 10001 on node alpha1');
INSERT INTO plan_verdicts VALUES('alpha',10001,'alpha3','NOT_WANTED','CLASS_DOES_NOT_ASK','No class asks for its base template 10001 on node alpha3');
INSERT INTO families VALUES(1,'debian','{"name":"debian","originals":{"names":["debian-*"],"tags":[],"pools":[],"vmids":[]},"version":{"from":"NAME","pattern":"debian-(?<version>.+)","order":"NUMBER"},"latestAfterMinutes":0,"channels":"none","keep":{},"removeOriginals":false,"graceDays":30}',1,0,'[]','2027-01-08T15:50:21.155+00:00','2027-01-08T15:50:21.155+00:00',0);
INSERT INTO families VALUES(2,'ubuntu','{"name":"ubuntu","originals":{"names":["ubuntu-*"],"tags":[],"pools":[],"vmids":[]},"version":{"from":"NAME","pattern":"ubuntu-(?<version>.+)","order":"NUMBER"},"latestAfterMinutes":0,"channels":"none","keep":{},"removeOriginals":false,"graceDays":30}',1,1,'[]','2027-01-08T15:50:21.156+00:00','2027-01-08T15:50:21.156+00:00',0);
INSERT INTO families VALUES(3,'alpine','{"name":"alpine","originals":{"names":["alpine-*"],"tags":[],"pools":[],"vmids":[]},"version":{"from":"NAME","pattern":"alpine-(?<version>.+)","order":"NUMBER"},"latestAfterMinutes":0,"channels":"none","keep":{},"removeOriginals":false,"graceDays":30}',0,1000000,'[]','2027-01-08T15:50:46.119+00:00','2027-01-08T15:50:46.119+00:00',0);
INSERT INTO family_versions VALUES(1,1,'12','2027-01-08T15:50:26.714+00:00','2027-01-08T15:50:37.431+00:00',NULL,'2027-01-08T15:50:46.152+00:00','Vulnerable','anyone');
INSERT INTO family_versions VALUES(2,2,'24.04','2027-01-08T15:50:26.714+00:00','2027-01-08T15:50:37.431+00:00',NULL,NULL,NULL,NULL);
INSERT INTO family_versions VALUES(3,3,'3.20','2027-01-08T15:50:46.120+00:00','2027-01-08T15:50:46.120+00:00',NULL,NULL,NULL,NULL);
INSERT INTO family_channels VALUES(1,1,'latest',NULL,'2027-01-08T15:50:46.161+00:00');
INSERT INTO family_channels VALUES(2,2,'latest',2,'2027-01-08T15:50:37.431+00:00');
INSERT INTO family_channels VALUES(3,2,'stable',2,'2027-01-08T15:50:44.655+00:00');
INSERT INTO family_channels VALUES(4,3,'latest',3,'2027-01-08T15:50:46.120+00:00');
INSERT INTO channel_moves VALUES(1,1,'latest','2027-01-08T15:50:37.431+00:00',NULL,NULL,'12',NULL);
INSERT INTO channel_moves VALUES(2,2,'latest','2027-01-08T15:50:37.431+00:00',NULL,NULL,'24.04',NULL);
INSERT INTO channel_moves VALUES(3,2,'stable','2027-01-08T15:50:44.655+00:00','anyone',NULL,'24.04','Tests passed');
INSERT INTO channel_moves VALUES(4,3,'latest','2027-01-08T15:50:46.120+00:00',NULL,NULL,'3.20',NULL);
INSERT INTO channel_moves VALUES(5,1,'latest','2027-01-08T15:50:46.161+00:00',NULL,'12',NULL,NULL);
INSERT INTO servers VALUES('vm/6105/wpzidegomlsqm0pi83qn/c281a88725a9','["alpha","beta"]','2027-01-08T15:50:21.334+00:00','2027-01-08T15:50:24.024+00:00','["debian","ubuntu"]');
INSERT INTO link_states VALUES('alpha','beta','{"paused":false,"templates":{"include":{"names":["alpine-*"],"tags":[],"pools":[],"vmids":[]},"exclude":{"names":[],"tags":[],"pools":[],"vmids":[]}},"storage":{},"bridge":{},"bandwidthLimit":51200,"atOnce":2,"quietHours":[],"timezone":"UTC","outdated":"replace"}','2027-01-08T15:50:46.142+00:00',NULL);
INSERT INTO write_counts VALUES('api_tokens',1);
INSERT INTO write_counts VALUES('audit_events',20);
INSERT INTO write_counts VALUES('channel_moves',5);
INSERT INTO write_counts VALUES('class_machines',6);
INSERT INTO write_counts VALUES('classes',5);
INSERT INTO write_counts VALUES('clusters',20);
INSERT INTO write_counts VALUES('families',3);
INSERT INTO write_counts VALUES('family_channels',7);
INSERT INTO write_counts VALUES('family_versions',6);
INSERT INTO write_counts VALUES('given_tags',0);
INSERT INTO write_counts VALUES('hub_events',15);
INSERT INTO write_counts VALUES('idempotent_results',1);
INSERT INTO write_counts VALUES('leases',209);
INSERT INTO write_counts VALUES('leaving_originals',0);
INSERT INTO write_counts VALUES('link_states',1);
INSERT INTO write_counts VALUES('loose_guests',0);
INSERT INTO write_counts VALUES('nodes',15);
INSERT INTO write_counts VALUES('plan_verdicts',4);
INSERT INTO write_counts VALUES('replication_policies',1);
INSERT INTO write_counts VALUES('replication_runs',104);
INSERT INTO write_counts VALUES('replication_runs/still',37);
INSERT INTO write_counts VALUES('replication_steps',157);
INSERT INTO write_counts VALUES('replication_steps/still',143);
INSERT INTO write_counts VALUES('servers',4);
INSERT INTO write_counts VALUES('storages',15);
INSERT INTO write_counts VALUES('template_changes',17);
INSERT INTO write_counts VALUES('templates',112);
INSERT INTO write_counts VALUES('version_clones',0);
INSERT INTO write_counts VALUES('webhook_deliveries',16);
INSERT INTO write_counts VALUES('webhooks',4);
INSERT INTO changed_rows VALUES('Cluster','alpha','alpha',348);
INSERT INTO changed_rows VALUES('Cluster','beta','beta',344);
INSERT INTO changed_rows VALUES('Family','1',NULL,339);
INSERT INTO changed_rows VALUES('Family','2',NULL,332);
INSERT INTO changed_rows VALUES('Family','3',NULL,335);
INSERT INTO changed_rows VALUES('Feed','dd87a1a12647',NULL,0);
INSERT INTO changed_rows VALUES('Placements','alpha','alpha',354);
INSERT INTO changed_rows VALUES('Placements','beta','beta',27);
INSERT INTO changed_rows VALUES('ReplicationRun','1','alpha',243);
INSERT INTO changed_rows VALUES('ReplicationRun','2','beta',162);
INSERT INTO changed_rows VALUES('ReplicationRun','3','beta',266);
INSERT INTO changed_rows VALUES('ReplicationRun','4','alpha',331);
INSERT INTO changed_rows VALUES('ReplicationRun','5','alpha',355);
INSERT INTO changed_rows VALUES('ReplicationRun','6','beta',345);
INSERT INTO changed_rows VALUES('ReplicationStep','1','beta',124);
INSERT INTO changed_rows VALUES('ReplicationStep','10','beta',259);
INSERT INTO changed_rows VALUES('ReplicationStep','11','alpha',298);
INSERT INTO changed_rows VALUES('ReplicationStep','12','alpha',303);
INSERT INTO changed_rows VALUES('ReplicationStep','13','alpha',321);
INSERT INTO changed_rows VALUES('ReplicationStep','14','alpha',325);
INSERT INTO changed_rows VALUES('ReplicationStep','15','alpha',329);
INSERT INTO changed_rows VALUES('ReplicationStep','2','beta',153);
INSERT INTO changed_rows VALUES('ReplicationStep','3','alpha',114);
INSERT INTO changed_rows VALUES('ReplicationStep','4','alpha',195);
INSERT INTO changed_rows VALUES('ReplicationStep','5','alpha',214);
INSERT INTO changed_rows VALUES('ReplicationStep','6','alpha',168);
INSERT INTO changed_rows VALUES('ReplicationStep','7','alpha',183);
INSERT INTO changed_rows VALUES('ReplicationStep','8','alpha',136);
INSERT INTO changed_rows VALUES('ReplicationStep','9','alpha',223);
INSERT INTO changed_rows VALUES('Template','1','beta',28);
INSERT INTO changed_rows VALUES('Template','10','alpha',234);
INSERT INTO changed_rows VALUES('Template','11','alpha',236);
INSERT INTO changed_rows VALUES('Template','12','alpha',237);
INSERT INTO changed_rows VALUES('Template','13','alpha',238);
INSERT INTO changed_rows VALUES('Template','14','beta',337);
INSERT INTO changed_rows VALUES('Template','15','beta',265);
INSERT INTO changed_rows VALUES('Template','16','alpha',349);
INSERT INTO changed_rows VALUES('Template','17','alpha',350);
INSERT INTO changed_rows VALUES('Template','2','beta',29);
INSERT INTO changed_rows VALUES('Template','3','alpha',59);
INSERT INTO changed_rows VALUES('Template','4','alpha',60);
INSERT INTO changed_rows VALUES('Template','5','alpha',336);
INSERT INTO changed_rows VALUES('Template','6','alpha',233);
INSERT INTO changed_rows VALUES('Template','7','beta',160);
INSERT INTO changed_rows VALUES('Template','8','alpha',235);
INSERT INTO changed_rows VALUES('Template','9','beta',161);
INSERT INTO changed_rows VALUES('TemplateChange','1','beta',30);
INSERT INTO changed_rows VALUES('TemplateChange','10','alpha',170);
INSERT INTO changed_rows VALUES('TemplateChange','11','alpha',185);
INSERT INTO changed_rows VALUES('TemplateChange','12','alpha',197);
INSERT INTO changed_rows VALUES('TemplateChange','13','alpha',216);
INSERT INTO changed_rows VALUES('TemplateChange','14','beta',225);
INSERT INTO changed_rows VALUES('TemplateChange','15','beta',261);
INSERT INTO changed_rows VALUES('TemplateChange','16','alpha',300);
INSERT INTO changed_rows VALUES('TemplateChange','17','alpha',305);
INSERT INTO changed_rows VALUES('TemplateChange','2','beta',31);
INSERT INTO changed_rows VALUES('TemplateChange','3','alpha',54);
INSERT INTO changed_rows VALUES('TemplateChange','4','alpha',55);
INSERT INTO changed_rows VALUES('TemplateChange','5','alpha',56);
INSERT INTO changed_rows VALUES('TemplateChange','6','alpha',116);
INSERT INTO changed_rows VALUES('TemplateChange','7','beta',126);
INSERT INTO changed_rows VALUES('TemplateChange','8','alpha',138);
INSERT INTO changed_rows VALUES('TemplateChange','9','beta',155);
DELETE FROM sqlite_sequence;
INSERT INTO sqlite_sequence VALUES('families',3);
INSERT INTO sqlite_sequence VALUES('family_channels',4);
INSERT INTO sqlite_sequence VALUES('replication_runs',6);
INSERT INTO sqlite_sequence VALUES('nodes',6);
INSERT INTO sqlite_sequence VALUES('storages',15);
INSERT INTO sqlite_sequence VALUES('templates',17);
INSERT INTO sqlite_sequence VALUES('template_changes',17);
INSERT INTO sqlite_sequence VALUES('family_versions',3);
INSERT INTO sqlite_sequence VALUES('hub_events',15);
INSERT INTO sqlite_sequence VALUES('replication_steps',15);
INSERT INTO sqlite_sequence VALUES('channel_moves',5);
INSERT INTO sqlite_sequence VALUES('audit_events',10);
INSERT INTO sqlite_sequence VALUES('webhooks',1);
INSERT INTO sqlite_sequence VALUES('classes',1);
INSERT INTO sqlite_sequence VALUES('class_machines',3);
INSERT INTO sqlite_sequence VALUES('webhook_deliveries',6);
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
CREATE INDEX changed_rows_position_idx ON changed_rows (position);
CREATE TRIGGER "noted_templates_template_insert" AFTER INSERT ON "templates" BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('Template', NEW."id", NEW."cluster_id", (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END;
CREATE TRIGGER "noted_templates_template_update" AFTER UPDATE ON "templates" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."proxmox_vmid" IS DISTINCT FROM NEW."proxmox_vmid" OR OLD."cluster_ip" IS DISTINCT FROM NEW."cluster_ip" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."node" IS DISTINCT FROM NEW."node" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."state" IS DISTINCT FROM NEW."state" OR OLD."is_replica" IS DISTINCT FROM NEW."is_replica" OR OLD."source_vmid" IS DISTINCT FROM NEW."source_vmid" OR OLD."source_node" IS DISTINCT FROM NEW."source_node" OR OLD."is_class_template" IS DISTINCT FROM NEW."is_class_template" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."original_template_id" IS DISTINCT FROM NEW."original_template_id" OR OLD."created_by" IS DISTINCT FROM NEW."created_by" OR OLD."generation" IS DISTINCT FROM NEW."generation" OR OLD."source_generation" IS DISTINCT FROM NEW."source_generation" OR OLD."config_digest" IS DISTINCT FROM NEW."config_digest" OR OLD."disk_bytes" IS DISTINCT FROM NEW."disk_bytes" OR OLD."storage_names" IS DISTINCT FROM NEW."storage_names" OR OLD."on_shared_storage" IS DISTINCT FROM NEW."on_shared_storage" OR OLD."linked_clones" IS DISTINCT FROM NEW."linked_clones" OR OLD."cores" IS DISTINCT FROM NEW."cores" OR OLD."memory_bytes" IS DISTINCT FROM NEW."memory_bytes" OR OLD."os_type" IS DISTINCT FROM NEW."os_type" OR OLD."tags" IS DISTINCT FROM NEW."tags" OR OLD."pool" IS DISTINCT FROM NEW."pool" OR OLD."imported" IS DISTINCT FROM NEW."imported" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."missing_since" IS DISTINCT FROM NEW."missing_since" OR OLD."copied_at" IS DISTINCT FROM NEW."copied_at" OR OLD."reopened_at" IS DISTINCT FROM NEW."reopened_at" OR OLD."built_at" IS DISTINCT FROM NEW."built_at" OR OLD."version_id" IS DISTINCT FROM NEW."version_id" OR OLD."source_cluster_id" IS DISTINCT FROM NEW."source_cluster_id" BEGIN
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
CREATE TRIGGER "noted_replication_runs_replicationrun_update" AFTER UPDATE ON "replication_runs" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."trigger" IS DISTINCT FROM NEW."trigger" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."outcome" IS DISTINCT FROM NEW."outcome" OR OLD."request" IS DISTINCT FROM NEW."request" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."idempotency_key" IS DISTINCT FROM NEW."idempotency_key" OR OLD."steps_total" IS DISTINCT FROM NEW."steps_total" OR OLD."steps_done" IS DISTINCT FROM NEW."steps_done" OR OLD."steps_failed" IS DISTINCT FROM NEW."steps_failed" OR OLD."bytes_total" IS DISTINCT FROM NEW."bytes_total" OR OLD."bytes_done" IS DISTINCT FROM NEW."bytes_done" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."cancel_requested_at" IS DISTINCT FROM NEW."cancel_requested_at" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."started_at" IS DISTINCT FROM NEW."started_at" OR OLD."finished_at" IS DISTINCT FROM NEW."finished_at" OR OLD."bytes_per_second" IS DISTINCT FROM NEW."bytes_per_second" OR OLD."progress_at" IS DISTINCT FROM NEW."progress_at" BEGIN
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
CREATE TRIGGER "noted_clusters_cluster_update" AFTER UPDATE ON "clusters" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."host" IS DISTINCT FROM NEW."host" OR OLD."port" IS DISTINCT FROM NEW."port" OR OLD."configured" IS DISTINCT FROM NEW."configured" OR OLD."pve_name" IS DISTINCT FROM NEW."pve_name" OR OLD."version" IS DISTINCT FROM NEW."version" OR OLD."quorate" IS DISTINCT FROM NEW."quorate" OR OLD."paused" IS DISTINCT FROM NEW."paused" OR OLD."last_scan_started_at" IS DISTINCT FROM NEW."last_scan_started_at" OR OLD."last_scan_at" IS DISTINCT FROM NEW."last_scan_at" OR OLD."last_error_at" IS DISTINCT FROM NEW."last_error_at" OR OLD."last_error_code" IS DISTINCT FROM NEW."last_error_code" OR OLD."last_error_message" IS DISTINCT FROM NEW."last_error_message" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."paused_at" IS DISTINCT FROM NEW."paused_at" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."status_since" IS DISTINCT FROM NEW."status_since" OR OLD."measures" IS DISTINCT FROM NEW."measures" OR OLD."certificate_expires_at" IS DISTINCT FROM NEW."certificate_expires_at" OR OLD."paused_by" IS DISTINCT FROM NEW."paused_by" OR OLD."identity" IS DISTINCT FROM NEW."identity" BEGIN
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
CREATE TRIGGER "noted_family_versions_family_update" AFTER UPDATE ON "family_versions" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."family_id" IS DISTINCT FROM NEW."family_id" OR OLD."name" IS DISTINCT FROM NEW."name" OR OLD."appeared_at" IS DISTINCT FROM NEW."appeared_at" OR OLD."ready_since" IS DISTINCT FROM NEW."ready_since" OR OLD."retired_at" IS DISTINCT FROM NEW."retired_at" OR OLD."revoked_from" IS DISTINCT FROM NEW."revoked_from" OR OLD."revoked_reason" IS DISTINCT FROM NEW."revoked_reason" OR OLD."revoked_by" IS DISTINCT FROM NEW."revoked_by" BEGIN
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
CREATE TRIGGER "noted_replication_runs_still_update" AFTER UPDATE ON "replication_runs" WHEN OLD."id" IS DISTINCT FROM NEW."id" OR OLD."kind" IS DISTINCT FROM NEW."kind" OR OLD."cluster_id" IS DISTINCT FROM NEW."cluster_id" OR OLD."trigger" IS DISTINCT FROM NEW."trigger" OR OLD."status" IS DISTINCT FROM NEW."status" OR OLD."outcome" IS DISTINCT FROM NEW."outcome" OR OLD."request" IS DISTINCT FROM NEW."request" OR OLD."class_id" IS DISTINCT FROM NEW."class_id" OR OLD."idempotency_key" IS DISTINCT FROM NEW."idempotency_key" OR OLD."steps_total" IS DISTINCT FROM NEW."steps_total" OR OLD."steps_done" IS DISTINCT FROM NEW."steps_done" OR OLD."steps_failed" IS DISTINCT FROM NEW."steps_failed" OR OLD."bytes_total" IS DISTINCT FROM NEW."bytes_total" OR OLD."error_code" IS DISTINCT FROM NEW."error_code" OR OLD."error_message" IS DISTINCT FROM NEW."error_message" OR OLD."cancel_requested_at" IS DISTINCT FROM NEW."cancel_requested_at" OR OLD."created_at" IS DISTINCT FROM NEW."created_at" OR OLD."started_at" IS DISTINCT FROM NEW."started_at" OR OLD."finished_at" IS DISTINCT FROM NEW."finished_at" BEGIN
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
