-- Written by commit a03b730. Do not edit: see test/app/upgrade.e2e.test.ts.
PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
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
INSERT INTO "_prisma_migrations" VALUES('f38e5e70-d282-4d6f-bbdd-308678254718','1520e4005afa078a511959e779b6adb78a43f19c4d6ce3d61cec7e22418f4814','2026-12-25 03:05:16','20261123004328_initial',NULL,NULL,'2026-12-25 03:05:16',1);
INSERT INTO "_prisma_migrations" VALUES('850dfde6-5f29-4cbb-872e-cead4c6a70e1','67d77da72b817ebce257d9cca9470147bad20ffada704870bb35d8b09adacab0','2026-12-25 03:05:16','20261123014934_webhooks',NULL,NULL,'2026-12-25 03:05:16',1);
INSERT INTO "_prisma_migrations" VALUES('51024ddf-fffc-4a93-bf6b-4c1eeb465f49','66150dce7a612353b88a16bd95135c8ce11e0c748bfe7b2cdac4611e618108d4','2026-12-25 03:05:16','20261127224637_refusals',NULL,NULL,'2026-12-25 03:05:16',1);
INSERT INTO "_prisma_migrations" VALUES('966587fe-1269-4316-a408-3003473b3fba','0e26605594a6e5088fba9bee18adde488ce24ade35b76a3e6b27b7a835a9e62e','2026-12-25 03:05:16','20261127225128_true_progress',NULL,NULL,'2026-12-25 03:05:16',1);
INSERT INTO "_prisma_migrations" VALUES('7787b8a6-9fed-451d-bd31-d4e0b99eb16a','4ea9fda003a29d3934b235b05651c4cc402613b9d6f6098cf48c3dbd4bc3b996','2026-12-25 03:05:16','20261127232815_loose_guests',NULL,NULL,'2026-12-25 03:05:16',1);
INSERT INTO "_prisma_migrations" VALUES('a596b57e-4c7d-4520-8f66-d9c664fdd9f0','161069070db83eac907863d389915ee57e242d0657012aea8f33f25a30a39bdb','2026-12-25 03:05:16','20261128010619_indexes_without_statistics',NULL,NULL,'2026-12-25 03:05:16',1);
INSERT INTO "_prisma_migrations" VALUES('09bab721-5a6d-4d0d-9f6b-40d07af972ac','ade36a2e9922abefc899709a4c9be12e7611877776aec24ab4db238e47b3f2ab','2026-12-25 03:05:16','20261128053136_cluster_status',NULL,NULL,'2026-12-25 03:05:16',1);
INSERT INTO "_prisma_migrations" VALUES('2f41f4c8-fd6b-4223-911c-9270a79f201f','1501020f6aea92e7fe8931002d676eed981969286741199ef4b81aa7fc766204','2026-12-25 03:05:16','20261128054923_hub_events',NULL,NULL,'2026-12-25 03:05:16',1);
INSERT INTO "_prisma_migrations" VALUES('1146b321-52fc-4aec-83ee-34c64dbbf07b','9a888136ecc0015a55562e07c442c510a8e27eac3b3a328a579aa0b41999bd48','2026-12-25 03:05:16','20261128060131_api_tokens',NULL,NULL,'2026-12-25 03:05:16',1);
INSERT INTO "_prisma_migrations" VALUES('2fd42fd6-f6f6-4727-acc0-a4c799f7c611','65ab44533df8ce130ff9f5b90fe6a48bce9424ad5c02a6c7ed8fa3b84b8f9803','2026-12-25 03:05:16','20261128060946_audit_events',NULL,NULL,'2026-12-25 03:05:16',1);
INSERT INTO "_prisma_migrations" VALUES('73d9ac87-fed0-4066-bd27-3cbca999fd6b','e6709ee0a6686d13740b2fa7f9f36156d09240744f535288bf278992f56b2715','2026-12-25 03:05:16','20261218163716_plan_verdicts',NULL,NULL,'2026-12-25 03:05:16',1);
INSERT INTO "_prisma_migrations" VALUES('5c20b81c-cfd9-4b52-8ec5-fd73330c4946','29f82bd9e83789085e927f97291cfca9073112383c1254488968bea1f72778be','2026-12-25 03:05:16','20261218173603_replicas_by_node',NULL,NULL,'2026-12-25 03:05:16',1);
INSERT INTO "_prisma_migrations" VALUES('1a8477d8-d564-42f6-950b-27c21d111c7e','439ed6aa12dccd7085844b1f4ac7b7f2b56838c92f773a77afb74bb5112d9e81','2026-12-25 03:05:16','20261218173616_families',NULL,NULL,'2026-12-25 03:05:16',1);
INSERT INTO "_prisma_migrations" VALUES('bc7992bd-5309-49d3-8a1e-0bc51aa55d82','b5e8489f63a441ced142cb57ff14791d8fe20abd3fb5f6dba46ec7ffddb61a3b','2026-12-25 03:05:16','20261221040054_originals_and_clones',NULL,NULL,'2026-12-25 03:05:16',1);
INSERT INTO "_prisma_migrations" VALUES('adbb3c45-132d-4ffb-a69d-80d21957298c','9174b5424567d874185b5b4a5bce5aa026bd45c1d162e5baf4de5e8119f87f67','2026-12-25 03:05:16','20261221040106_given_tags',NULL,NULL,'2026-12-25 03:05:16',1);
INSERT INTO "_prisma_migrations" VALUES('7dbe1a38-87ec-4288-96a7-3e1acb797507','f1057a4af784ce297c5e56b2967d973eab4b78858a4c95be70ef97f5c5b5d742','2026-12-25 03:05:16','20261221040239_links',NULL,NULL,'2026-12-25 03:05:16',1);
INSERT INTO "_prisma_migrations" VALUES('3cbef68b-b51b-4d32-9560-9ee047823669','d9f7568904b8e1f1f66b51b01ed8f0a57c695318e8e22b4926e79d7f8a6e43ee','2026-12-25 03:05:16','20261221041811_measures',NULL,NULL,'2026-12-25 03:05:16',1);
INSERT INTO "_prisma_migrations" VALUES('eaa8c981-a5bc-4a88-a624-8850d7a04c9d','4108b170c9cf5371e1b590d1cb5501d101ad682a3f40500afd95fe2a8abcab2f','2026-12-25 03:05:16','20261221042653_servers',NULL,NULL,'2026-12-25 03:05:16',1);
INSERT INTO "_prisma_migrations" VALUES('4c2f2d98-0385-4937-b148-7c7ccca128ce','a0e3cf0d7985a481c30564b44b5860d6b5e44b1c5f1c750041188ed5221f48bc','2026-12-25 03:05:16','20261221071602_link_states',NULL,NULL,'2026-12-25 03:05:16',1);
INSERT INTO "_prisma_migrations" VALUES('305422b7-7505-4f20-8b74-2aca6ae17ac1','4908052b263c28e2244b7c92d25aa826142badf43ee315f116fada600b720c11','2026-12-25 03:05:16','20261221134817_cluster_facts',NULL,NULL,'2026-12-25 03:05:16',1);
INSERT INTO "_prisma_migrations" VALUES('945949d4-a5fc-47a4-81e1-11c6ef9775eb','afcf7aa3658ea28ceda908e98ef7f8e2f9acbd56f2646cdf93ba934ceaff6512','2026-12-25 03:05:16','20261223161121_cluster_identity',NULL,NULL,'2026-12-25 03:05:16',1);
INSERT INTO "_prisma_migrations" VALUES('91107d2a-8863-4fea-ae71-547cb19c96ca','4b03e92f2738b07d717b3cb06e448974c688fbd712dbaa5e1313097e9f3a0fd6','2026-12-25 03:05:16','20261223161358_named_by_servers',NULL,NULL,'2026-12-25 03:05:16',1);
INSERT INTO "_prisma_migrations" VALUES('448bc363-1e8f-4b95-9c63-4c49062e3ac2','261992a7fb9655e98cef1ba38010df5d5403e6f7f69270a75844b77799048eaa','2026-12-25 03:05:16','20261223162000_texts_by_code_point',NULL,NULL,'2026-12-25 03:05:16',1);
INSERT INTO "_prisma_migrations" VALUES('baaa8489-03cc-432f-987b-0ba3a6100ff4','c2c24073619cd0358e16d6f251b7e9005f621b45c42cd388fd77b3550f1e27f6','2026-12-25 03:05:16','20261223165136_templates_by_cluster',NULL,NULL,'2026-12-25 03:05:16',1);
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
INSERT INTO "audit_events" VALUES(1,'2026-12-25T03:05:15.300+00:00','anyone',NULL,'ADMIN','127.0.0.1','scanCluster','{"clusterId":"class"}','DONE',NULL,NULL,1);
INSERT INTO "audit_events" VALUES(2,'2026-12-25T03:05:15.300+00:00','anyone',NULL,'ADMIN','127.0.0.1','scanCluster','{"clusterId":"target"}','DONE',NULL,NULL,1);
INSERT INTO "audit_events" VALUES(3,'2026-12-25T03:05:15.300+00:00','anyone',NULL,'ADMIN','127.0.0.1','createClass','{"clusterId":"class","dryRun":false,"name":"Linux","sourceVmid":9000,"students":2,"teacher":"ada"}','DONE',NULL,NULL,1);
INSERT INTO "audit_events" VALUES(4,'2026-12-25T03:05:15.300+00:00','anyone',NULL,'ADMIN','127.0.0.1','deployClass','{"classId":1,"dryRun":false}','DONE',NULL,1,1);
INSERT INTO "audit_events" VALUES(5,'2026-12-25T03:05:15.300+00:00','anyone',NULL,'ADMIN','127.0.0.1','replicate','{"clusterId":"cloning","dryRun":false,"retry":false}','DONE',NULL,2,1);
INSERT INTO "audit_events" VALUES(6,'2026-12-25T03:05:15.300+00:00','anyone',NULL,'ADMIN','127.0.0.1','replicate','{"clusterId":"migrating","dryRun":false,"retry":false}','DONE',NULL,3,1);
INSERT INTO "audit_events" VALUES(7,'2026-12-25T03:05:15.300+00:00','anyone',NULL,'ADMIN','127.0.0.1','replicate','{"clusterId":"converting","dryRun":false,"retry":false}','DONE',NULL,4,1);
INSERT INTO "audit_events" VALUES(8,'2026-12-25T03:05:15.300+00:00','anyone',NULL,'ADMIN','127.0.0.1','replicate','{"clusterId":"source","dryRun":false,"retry":false}','DONE',NULL,5,1);
INSERT INTO "audit_events" VALUES(9,'2026-12-25T03:05:26.300+00:00','anyone',NULL,'ADMIN','127.0.0.1','replicate','{"clusterId":"unacknowledged","dryRun":false,"retry":false}','DONE',NULL,6,1);
CREATE TABLE changed_rows (
    kind TEXT NOT NULL, row_key TEXT NOT NULL, cluster_id TEXT, position INTEGER NOT NULL, PRIMARY KEY (kind, row_key)
  ) WITHOUT ROWID;
INSERT INTO "changed_rows" VALUES('Cluster','class','class',24);
INSERT INTO "changed_rows" VALUES('Cluster','cloning','cloning',59);
INSERT INTO "changed_rows" VALUES('Cluster','converting','converting',93);
INSERT INTO "changed_rows" VALUES('Cluster','migrating','migrating',80);
INSERT INTO "changed_rows" VALUES('Cluster','source','source',68);
INSERT INTO "changed_rows" VALUES('Cluster','target','target',34);
INSERT INTO "changed_rows" VALUES('Cluster','unacknowledged','unacknowledged',172);
INSERT INTO "changed_rows" VALUES('Feed','e4504b5fe682',NULL,0);
INSERT INTO "changed_rows" VALUES('Placements','class','class',25);
INSERT INTO "changed_rows" VALUES('Placements','cloning','cloning',61);
INSERT INTO "changed_rows" VALUES('Placements','converting','converting',95);
INSERT INTO "changed_rows" VALUES('Placements','migrating','migrating',82);
INSERT INTO "changed_rows" VALUES('Placements','source','source',69);
INSERT INTO "changed_rows" VALUES('Placements','target','target',35);
INSERT INTO "changed_rows" VALUES('Placements','unacknowledged','unacknowledged',174);
INSERT INTO "changed_rows" VALUES('ReplicationRun','1','class',133);
INSERT INTO "changed_rows" VALUES('ReplicationRun','2','cloning',129);
INSERT INTO "changed_rows" VALUES('ReplicationRun','3','migrating',158);
INSERT INTO "changed_rows" VALUES('ReplicationRun','4','converting',162);
INSERT INTO "changed_rows" VALUES('ReplicationRun','5','source',156);
INSERT INTO "changed_rows" VALUES('ReplicationRun','6','unacknowledged',178);
INSERT INTO "changed_rows" VALUES('ReplicationStep','1','class',132);
INSERT INTO "changed_rows" VALUES('ReplicationStep','2','class',38);
INSERT INTO "changed_rows" VALUES('ReplicationStep','3','class',39);
INSERT INTO "changed_rows" VALUES('ReplicationStep','4','class',40);
INSERT INTO "changed_rows" VALUES('ReplicationStep','5','cloning',128);
INSERT INTO "changed_rows" VALUES('ReplicationStep','6','migrating',157);
INSERT INTO "changed_rows" VALUES('ReplicationStep','7','converting',163);
INSERT INTO "changed_rows" VALUES('ReplicationStep','8','source',155);
INSERT INTO "changed_rows" VALUES('ReplicationStep','9','unacknowledged',180);
INSERT INTO "changed_rows" VALUES('Template','1','class',26);
INSERT INTO "changed_rows" VALUES('Template','2','cloning',62);
INSERT INTO "changed_rows" VALUES('Template','3','source',70);
INSERT INTO "changed_rows" VALUES('Template','4','migrating',83);
INSERT INTO "changed_rows" VALUES('Template','5','converting',96);
INSERT INTO "changed_rows" VALUES('Template','6','unacknowledged',175);
INSERT INTO "changed_rows" VALUES('TemplateChange','1','class',27);
INSERT INTO "changed_rows" VALUES('TemplateChange','2','cloning',63);
INSERT INTO "changed_rows" VALUES('TemplateChange','3','source',71);
INSERT INTO "changed_rows" VALUES('TemplateChange','4','migrating',84);
INSERT INTO "changed_rows" VALUES('TemplateChange','5','converting',97);
INSERT INTO "changed_rows" VALUES('TemplateChange','6','unacknowledged',176);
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
INSERT INTO "class_machines" VALUES(1,1,'class','TEACHER','PLANNED',NULL,NULL,'pve1','Linux-teacher',NULL,NULL,0,0,NULL,NULL,'2026-12-25T03:05:20.667+00:00',NULL,'2026-12-25T03:05:20.667+00:00');
INSERT INTO "class_machines" VALUES(2,1,'class','STUDENT','PLANNED',1,NULL,'pve1','Linux-1',NULL,NULL,0,0,NULL,NULL,'2026-12-25T03:05:20.672+00:00',NULL,'2026-12-25T03:05:20.672+00:00');
INSERT INTO "class_machines" VALUES(3,1,'class','STUDENT','PLANNED',2,NULL,'pve1','Linux-2',NULL,NULL,0,0,NULL,NULL,'2026-12-25T03:05:20.674+00:00',NULL,'2026-12-25T03:05:20.674+00:00');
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
INSERT INTO "classes" VALUES(1,'Linux','ada',NULL,NULL,NULL,0,'class',9000,NULL,NULL,'',10000,10099,'<class>-<n>','','{"students":2,"teacherMachine":true,"start":false,"allowFullClones":false}','DEPLOYING',0,0,'2026-12-25T03:05:20.307+00:00','2026-12-25T03:05:20.687+00:00');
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
INSERT INTO "clusters" VALUES('cloning','cloning','127.0.0.1',37901,1,'cloning','8.4.21',1,0,'2026-12-25T03:05:15.300+00:00','2026-12-25T03:05:15.300+00:00',NULL,NULL,NULL,'2026-12-25T03:05:17.479+00:00','2026-12-25T03:05:21.320+00:00',NULL,'ONLINE','2026-12-25T03:05:15.300+00:00','{"pve1":{"seenAt":"2026-12-25T03:05:15.300Z","used":2863311530},"pve2":{"seenAt":"2026-12-25T03:05:15.300Z","used":2863311530},"pve1/local":{"seenAt":"2026-12-25T03:05:15.300Z","total":536870912000,"available":536602476544},"pve2/local":{"seenAt":"2026-12-25T03:05:15.300Z","total":536870912000,"available":536870912000}}','2028-12-24T03:05:15.000+00:00',NULL,'AA:20:D0:75:0B:05:CD:57:99:E9:92:66:90:FB:85:C4:AB:9A:DC:57:69:79:05:AD:6B:EF:A1:71:05:4E:DD:FB 127.1.0.1');
INSERT INTO "clusters" VALUES('unacknowledged','unacknowledged','127.0.0.1',44489,1,'unacknowledged','8.4.21',1,0,'2026-12-25T03:05:26.300+00:00','2026-12-25T03:05:26.300+00:00',NULL,NULL,NULL,'2026-12-25T03:05:17.479+00:00','2026-12-25T03:05:25.149+00:00',NULL,'ONLINE','2026-12-25T03:05:26.300+00:00','{"pve1":{"seenAt":"2026-12-25T03:05:26.300Z","used":2863311530},"pve2":{"seenAt":"2026-12-25T03:05:26.300Z","used":2863311530},"pve1/local":{"seenAt":"2026-12-25T03:05:26.300Z","total":536870912000,"available":536602476544},"pve2/local":{"seenAt":"2026-12-25T03:05:26.300Z","total":536870912000,"available":536870912000}}','2028-12-24T03:05:15.000+00:00',NULL,'B0:C2:A4:D7:77:DC:75:1C:54:8D:68:5B:2B:B8:61:22:DE:53:E3:A2:67:CD:FE:B8:2A:9A:61:E4:F5:27:B0:BD 127.1.1.1');
INSERT INTO "clusters" VALUES('migrating','migrating','127.0.0.1',43921,1,'migrating','8.4.21',1,0,'2026-12-25T03:05:15.300+00:00','2026-12-25T03:05:15.300+00:00',NULL,NULL,NULL,'2026-12-25T03:05:17.479+00:00','2026-12-25T03:05:21.678+00:00',NULL,'ONLINE','2026-12-25T03:05:15.300+00:00','{"pve1":{"seenAt":"2026-12-25T03:05:15.300Z","used":2863311530},"pve2":{"seenAt":"2026-12-25T03:05:15.300Z","used":2863311530},"pve1/local":{"seenAt":"2026-12-25T03:05:15.300Z","total":536870912000,"available":536602476544},"pve2/local":{"seenAt":"2026-12-25T03:05:15.300Z","total":536870912000,"available":536870912000}}','2028-12-24T03:05:16.000+00:00',NULL,'19:E7:76:DB:25:B1:3F:FF:37:48:EC:DC:92:BF:07:79:F2:52:38:FC:47:0D:CA:16:64:72:FA:63:E9:85:0B:FF 127.1.2.1');
INSERT INTO "clusters" VALUES('converting','converting','127.0.0.1',33275,1,'converting','8.4.21',1,0,'2026-12-25T03:05:15.300+00:00','2026-12-25T03:05:15.300+00:00',NULL,NULL,NULL,'2026-12-25T03:05:17.479+00:00','2026-12-25T03:05:21.901+00:00',NULL,'ONLINE','2026-12-25T03:05:15.300+00:00','{"pve1":{"seenAt":"2026-12-25T03:05:15.300Z","used":2863311530},"pve2":{"seenAt":"2026-12-25T03:05:15.300Z","used":2863311530},"pve1/local":{"seenAt":"2026-12-25T03:05:15.300Z","total":536870912000,"available":536602476544},"pve2/local":{"seenAt":"2026-12-25T03:05:15.300Z","total":536870912000,"available":536870912000}}','2028-12-24T03:05:16.000+00:00',NULL,'53:99:24:BC:4A:57:FA:2B:30:39:48:2B:6B:4C:95:57:F8:B3:9A:B1:59:D3:5C:2E:84:AB:DD:5C:82:A2:1C:B3 127.1.3.1');
INSERT INTO "clusters" VALUES('class','class','127.0.0.1',46527,1,'class','8.4.21',1,0,'2026-12-25T03:05:15.300+00:00','2026-12-25T03:05:15.300+00:00',NULL,NULL,NULL,'2026-12-25T03:05:17.479+00:00','2026-12-25T03:05:20.442+00:00',NULL,'ONLINE','2026-12-25T03:05:15.300+00:00','{"pve1":{"seenAt":"2026-12-25T03:05:15.300Z","used":2863311530},"pve1/local":{"seenAt":"2026-12-25T03:05:15.300Z","total":536870912000,"available":536602476544}}','2028-12-24T03:05:16.000+00:00',NULL,'86:B7:5D:14:41:E5:A2:11:E2:C1:6F:88:B1:EF:02:28:8D:E5:51:32:78:EC:9E:D3:5A:E4:7B:63:1A:82:67:52 127.1.4.1');
INSERT INTO "clusters" VALUES('source','source','127.0.0.1',45089,1,'source','8.4.21',1,0,'2026-12-25T03:05:15.300+00:00','2026-12-25T03:05:15.300+00:00',NULL,NULL,NULL,'2026-12-25T03:05:17.479+00:00','2026-12-25T03:05:21.441+00:00',NULL,'ONLINE','2026-12-25T03:05:15.300+00:00','{"pve1":{"seenAt":"2026-12-25T03:05:15.300Z","used":2863311530},"pve1/local":{"seenAt":"2026-12-25T03:05:15.300Z","total":536870912000,"available":536602476544}}','2028-12-24T03:05:16.000+00:00',NULL,'92:5D:3D:38:41:3B:F5:80:BE:AC:25:DE:12:BA:4E:31:5B:99:40:1B:3B:6F:2B:50:57:45:6E:F1:AB:5A:D1:B9 127.1.5.1');
INSERT INTO "clusters" VALUES('target','target','127.0.0.1',41121,1,'target','8.4.21',1,0,'2026-12-25T03:05:15.300+00:00','2026-12-25T03:05:15.300+00:00',NULL,NULL,NULL,'2026-12-25T03:05:17.479+00:00','2026-12-25T03:05:20.133+00:00',NULL,'ONLINE','2026-12-25T03:05:15.300+00:00','{"pve1":{"seenAt":"2026-12-25T03:05:15.300Z","used":2863311530},"pve1/local":{"seenAt":"2026-12-25T03:05:15.300Z","total":536870912000,"available":536870912000}}','2028-12-24T03:05:16.000+00:00',NULL,'1F:27:5B:57:DA:F4:9B:04:4B:73:4F:96:EE:90:04:96:15:E2:33:A2:A4:3D:A0:F2:8F:9A:8A:A4:70:0C:54:A1 127.1.6.1');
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
CREATE TABLE "family_channels" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "family_id" INTEGER NOT NULL,
    "name" TEXT NOT NULL,
    "version_id" INTEGER,
    "moved_at" DATETIME NOT NULL,
    CONSTRAINT "family_channels_family_id_fkey" FOREIGN KEY ("family_id") REFERENCES "families" ("id") ON DELETE CASCADE ON UPDATE CASCADE,
    CONSTRAINT "family_channels_version_id_fkey" FOREIGN KEY ("version_id") REFERENCES "family_versions" ("id") ON DELETE SET NULL ON UPDATE CASCADE
);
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
CREATE TABLE "idempotent_results" (
    "key" TEXT NOT NULL PRIMARY KEY,
    "mutation" TEXT NOT NULL,
    "input_hash" TEXT NOT NULL,
    "result" TEXT NOT NULL,
    "created_at" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP
);
INSERT INTO "idempotent_results" VALUES('replication/class-1-after-0','submit','4d1e1430fa4c6c2165c908cdba9a318ad37cbffa48589d9d12706c64f1a2aa87','[1]','2026-12-25T03:05:15.300+00:00');
CREATE TABLE "leases" (
    "name" TEXT NOT NULL PRIMARY KEY,
    "owner" TEXT NOT NULL,
    "fence" INTEGER NOT NULL DEFAULT 0,
    "expires_at" DATETIME NOT NULL
);
INSERT INTO "leases" VALUES('replication/class','vm/4432/xie64erbf5f7south0xz/c5a86673784a',1,'2026-12-25T03:05:48.633+00:00');
INSERT INTO "leases" VALUES('replication/cloning','vm/4432/xie64erbf5f7south0xz/c5a86673784a',1,'2026-12-25T03:05:48.633+00:00');
INSERT INTO "leases" VALUES('replication/migrating','vm/4432/xie64erbf5f7south0xz/c5a86673784a',1,'2026-12-25T03:05:48.633+00:00');
INSERT INTO "leases" VALUES('replication/converting','vm/4432/xie64erbf5f7south0xz/c5a86673784a',1,'2026-12-25T03:05:48.633+00:00');
INSERT INTO "leases" VALUES('replication/source','vm/4432/xie64erbf5f7south0xz/c5a86673784a',1,'2026-12-25T03:05:48.633+00:00');
INSERT INTO "leases" VALUES('replication/unacknowledged','vm/4432/xie64erbf5f7south0xz/c5a86673784a',1,'2026-12-25T03:05:51.300+00:00');
CREATE TABLE "leaving_originals" (
    "template_id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "name" TEXT NOT NULL,
    "generation" TEXT NOT NULL,
    "since" DATETIME NOT NULL,
    CONSTRAINT "leaving_originals_template_id_fkey" FOREIGN KEY ("template_id") REFERENCES "templates" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE "link_states" (
    "from_id" TEXT NOT NULL,
    "to_id" TEXT NOT NULL,
    "rules" TEXT,
    "stored_at" DATETIME,
    "last_turn_at" DATETIME,

    PRIMARY KEY ("from_id", "to_id")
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
INSERT INTO "nodes" VALUES(1,'class','pve1','ONLINE','8.4.21',8,34359738368,1,NULL,NULL);
INSERT INTO "nodes" VALUES(2,'target','pve1','ONLINE','8.4.21',8,34359738368,0,NULL,NULL);
INSERT INTO "nodes" VALUES(3,'cloning','pve1','ONLINE','8.4.21',8,34359738368,1,NULL,NULL);
INSERT INTO "nodes" VALUES(4,'cloning','pve2','ONLINE','8.4.21',8,34359738368,0,NULL,NULL);
INSERT INTO "nodes" VALUES(5,'source','pve1','ONLINE','8.4.21',8,34359738368,1,NULL,NULL);
INSERT INTO "nodes" VALUES(6,'migrating','pve1','ONLINE','8.4.21',8,34359738368,1,NULL,NULL);
INSERT INTO "nodes" VALUES(7,'migrating','pve2','ONLINE','8.4.21',8,34359738368,0,NULL,NULL);
INSERT INTO "nodes" VALUES(8,'converting','pve1','ONLINE','8.4.21',8,34359738368,1,NULL,NULL);
INSERT INTO "nodes" VALUES(9,'converting','pve2','ONLINE','8.4.21',8,34359738368,0,NULL,NULL);
INSERT INTO "nodes" VALUES(10,'unacknowledged','pve1','ONLINE','8.4.21',8,34359738368,1,NULL,NULL);
INSERT INTO "nodes" VALUES(11,'unacknowledged','pve2','ONLINE','8.4.21',8,34359738368,0,NULL,NULL);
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
CREATE TABLE "replication_policies" (
    "cluster_id" TEXT NOT NULL PRIMARY KEY,
    "policy" TEXT NOT NULL,
    "updated_at" DATETIME NOT NULL,
    CONSTRAINT "replication_policies_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters" ("id") ON DELETE CASCADE ON UPDATE CASCADE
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
INSERT INTO "replication_runs" VALUES(1,'CLASS_DEPLOY','class','MUTATION','RUNNING',NULL,'{"students":2,"allowFullClones":false,"token":"32qm67i6hxhv727khnha"}',1,NULL,4,0,0,2147483648,1073741824,NULL,NULL,NULL,'2026-12-25T03:05:15.300+00:00','2026-12-25T03:05:15.300+00:00',NULL,'2026-12-25T03:05:23.353+00:00',5.17951145917932391157e+08,'2026-12-25T03:05:17.400+00:00');
INSERT INTO "replication_runs" VALUES(2,'REPLICATION','cloning','MUTATION','RUNNING',NULL,'{"asked":true,"retry":false}',NULL,NULL,1,0,0,1073741824,531523174,NULL,NULL,NULL,'2026-12-25T03:05:15.300+00:00','2026-12-25T03:05:15.300+00:00',NULL,'2026-12-25T03:05:23.298+00:00',4.1828702479475218059e+08,'2026-12-25T03:05:16.700+00:00');
INSERT INTO "replication_runs" VALUES(3,'REPLICATION','migrating','MUTATION','RUNNING',NULL,'{"asked":true,"retry":false}',NULL,NULL,1,0,0,1073741824,1073741824,NULL,NULL,NULL,'2026-12-25T03:05:15.300+00:00','2026-12-25T03:05:15.300+00:00',NULL,'2026-12-25T03:05:24.637+00:00',4.93995804444444477562e+07,'2026-12-25T03:05:25.900+00:00');
INSERT INTO "replication_runs" VALUES(4,'REPLICATION','converting','MUTATION','RUNNING',NULL,'{"asked":true,"retry":false}',NULL,NULL,1,0,0,1073741824,1073741824,NULL,NULL,NULL,'2026-12-25T03:05:15.300+00:00','2026-12-25T03:05:15.300+00:00',NULL,'2026-12-25T03:05:24.799+00:00',NULL,'2026-12-25T03:05:26.100+00:00');
INSERT INTO "replication_runs" VALUES(5,'REPLICATION','source','MUTATION','RUNNING',NULL,'{"asked":true,"retry":false}',NULL,NULL,1,0,0,1073741824,1073741824,NULL,NULL,NULL,'2026-12-25T03:05:15.300+00:00','2026-12-25T03:05:15.300+00:00',NULL,'2026-12-25T03:05:24.493+00:00',9.39159373913043439389e+07,'2026-12-25T03:05:23.600+00:00');
INSERT INTO "replication_runs" VALUES(6,'REPLICATION','unacknowledged','MUTATION','RUNNING',NULL,'{"asked":true,"retry":false}',NULL,NULL,1,0,0,1073741824,0,NULL,NULL,NULL,'2026-12-25T03:05:26.300+00:00','2026-12-25T03:05:26.300+00:00',NULL,'2026-12-25T03:05:25.201+00:00',NULL,NULL);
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
INSERT INTO "replication_steps" VALUES(1,1,'class','CLASS_BASE','QEMU','CLONING',9000,'pve1','89a42549ad822e94',NULL,'pve1','pve1',NULL,'FULL_CLONE','Linux-base-pve1',10000,'2nnwt8qqp7skuid18589','UPID:pve1:000003EC:00057E61:6B2DDD6B:qmclone:9000:root@pam!hub:',1,NULL,'{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":true,"start":false,"vmids":{"first":10000,"last":10099},"storages":["pve1/local"],"after":[]},"prepared":false,"rounds":0,"avoid":[]}',0,NULL,1073741824,1073741824,NULL,NULL,'2026-12-25T03:05:20.632+00:00','2026-12-25T03:05:15.300+00:00',NULL,'2026-12-25T03:05:23.347+00:00',NULL,NULL,5.17951145917932391157e+08,'2026-12-25T03:05:17.400+00:00',NULL,NULL,NULL,NULL,NULL);
INSERT INTO "replication_steps" VALUES(2,1,'class','CLASS_TEACHER','QEMU','PLANNED',9000,'pve1','89a42549ad822e94',NULL,NULL,'pve1',NULL,'FULL_CLONE','Linux-teacher',NULL,'llvj2umshan28w31ix0i',NULL,1,NULL,'{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"storages":["pve1/local"],"after":[]}}',0,NULL,1073741824,0,NULL,NULL,'2026-12-25T03:05:20.632+00:00',NULL,NULL,'2026-12-25T03:05:20.632+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "replication_steps" VALUES(3,1,'class','CLASS_STUDENT','QEMU','PLANNED',0,NULL,NULL,NULL,NULL,'pve1',NULL,'LINKED_CLONE','Linux-1',NULL,'0dp8wk4m0kqt9mlr5inx',NULL,1,NULL,'{"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"storages":["pve1/local"],"after":[],"sourceStep":"2nnwt8qqp7skuid18589"}}',0,NULL,0,0,NULL,NULL,'2026-12-25T03:05:20.632+00:00',NULL,NULL,'2026-12-25T03:05:20.632+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "replication_steps" VALUES(4,1,'class','CLASS_STUDENT','QEMU','PLANNED',0,NULL,NULL,NULL,NULL,'pve1',NULL,'LINKED_CLONE','Linux-2',NULL,'w9mcetw75qel48djebz5',NULL,1,NULL,'{"recipe":{"full":false,"cloneTarget":false,"detach":[],"set":{},"remove":["onboot","startup"],"convert":false,"start":false,"vmids":{"first":10000,"last":10099},"storages":["pve1/local"],"after":[],"sourceStep":"2nnwt8qqp7skuid18589"}}',0,NULL,0,0,NULL,NULL,'2026-12-25T03:05:20.632+00:00',NULL,NULL,'2026-12-25T03:05:20.632+00:00',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "replication_steps" VALUES(5,2,'cloning','REPLICA','QEMU','CLONING',9000,'pve1','89a42549ad822e94',9000,'pve1','pve2',NULL,'LOCAL_MIGRATE','debian-cloning-replica',100,'w7eo0x6svag06tpdqnrh','UPID:pve1:000003E9:00057E61:6B2DDD6B:qmclone:9000:root@pam!hub:',NULL,NULL,'{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["pve1/local","pve2/local"],"after":[]},"prepared":false,"rounds":0,"avoid":[]}',0,NULL,1073741824,531523174,NULL,NULL,'2026-12-25T03:05:21.588+00:00','2026-12-25T03:05:15.300+00:00',NULL,'2026-12-25T03:05:23.297+00:00','{"template":"cd90d6f19ffe3654","policy":"f46dc598bb22b503","storages":"181f2c28cbcebad2","rights":"367801d1d3d415f5","way":"4809096c3690b982","room":536602476544}',NULL,4.1828702479475218059e+08,'2026-12-25T03:05:16.700+00:00',NULL,NULL,NULL,NULL,NULL);
INSERT INTO "replication_steps" VALUES(6,3,'migrating','REPLICA','QEMU','MIGRATING',9000,'pve1','89a42549ad822e94',9000,'pve1','pve2',NULL,'LOCAL_MIGRATE','debian-migrating-replica',100,'zzgan3ozqqlhvrat796p','UPID:pve1:000003F6:00057F47:6B2DDD6D:qmigrate:100:root@pam!hub:',NULL,NULL,'{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["pve1/local","pve2/local"],"after":[]},"prepared":true,"rounds":0,"made":"f72c197241d31afd debian-migrating-replica","avoid":[]}',0,NULL,1073741824,1073741824,NULL,NULL,'2026-12-25T03:05:21.876+00:00','2026-12-25T03:05:15.300+00:00',NULL,'2026-12-25T03:05:24.635+00:00','{"template":"78d53c2e359d96c1","policy":"f46dc598bb22b503","storages":"181f2c28cbcebad2","rights":"367801d1d3d415f5","way":"4809096c3690b982","room":536602476544}',NULL,4.93995804444444477562e+07,'2026-12-25T03:05:25.900+00:00',NULL,NULL,NULL,NULL,NULL);
INSERT INTO "replication_steps" VALUES(7,4,'converting','REPLICA','QEMU','CONVERTING',9000,'pve1','89a42549ad822e94',9000,'pve1','pve2',NULL,'LOCAL_MIGRATE','debian-converting-replica',100,'b6rpvk64vsex08r2nc91','UPID:pve2:000003FB:00058299:6B2DDD76:qmtemplate:100:root@pam!hub:',NULL,NULL,'{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["pve1/local","pve2/local"],"after":[]},"prepared":true,"rounds":0,"made":"71eb6014d5b376a7 debian-converting-replica","avoid":[]}',0,NULL,1073741824,1073741824,NULL,NULL,'2026-12-25T03:05:22.058+00:00','2026-12-25T03:05:15.300+00:00',NULL,'2026-12-25T03:05:24.868+00:00','{"template":"c8874adedc6bcd64","policy":"f46dc598bb22b503","storages":"181f2c28cbcebad2","rights":"367801d1d3d415f5","way":"4809096c3690b982","room":536602476544}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "replication_steps" VALUES(8,5,'source','TRANSFER','QEMU','MIGRATING',9000,'pve1','89a42549ad822e94',9000,'pve1','pve1',NULL,'REMOTE_MIGRATE','debian-source',101,'sulmp813wbsb44asy7e2','UPID:pve1:000003F6:00057F49:6B2DDD6D:qmigrate:101:root@pam!hub:',NULL,NULL,'{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["pve1/local"],"after":[],"crossing":{"storage":"local:local","bridge":"vmbr0:vmbr0","basis":"81d8d2867dbe2699","atOnce":2}},"prepared":true,"rounds":0,"made":"8a4b47726c4ff40a debian-source","avoid":[100]}',0,NULL,1073741824,1073741824,NULL,NULL,'2026-12-25T03:05:22.489+00:00','2026-12-25T03:05:15.300+00:00',NULL,'2026-12-25T03:05:24.491+00:00',NULL,NULL,9.39159373913043439389e+07,'2026-12-25T03:05:23.600+00:00',NULL,'target','pve1','UPID:pve1:000003F7:00057F4E:6B2DDD6D:qmtunnel:100:root@pam!hub:',100);
INSERT INTO "replication_steps" VALUES(9,6,'unacknowledged','REPLICA','QEMU','CLONING',9000,'pve1','89a42549ad822e94',9000,'pve1','pve2',NULL,'LOCAL_MIGRATE','debian-unacknowledged-replica',100,'rtx3xkjx595b6jb34sjx',NULL,NULL,NULL,'{"recipe":{"full":true,"cloneTarget":false,"detach":[],"set":{},"remove":[],"convert":true,"start":false,"storages":["pve1/local","pve2/local"],"after":[]},"prepared":false,"rounds":0,"avoid":[]}',0,NULL,1073741824,0,NULL,NULL,'2026-12-25T03:05:25.200+00:00','2026-12-25T03:05:26.300+00:00',NULL,'2026-12-25T03:05:25.243+00:00','{"template":"46c946fc88e040c1","policy":"f46dc598bb22b503","storages":"181f2c28cbcebad2","rights":"367801d1d3d415f5","way":"4809096c3690b982","room":536602476544}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE "servers" (
    "owner" TEXT NOT NULL PRIMARY KEY,
    "cluster_ids" TEXT NOT NULL,
    "started_at" DATETIME NOT NULL,
    "expires_at" DATETIME NOT NULL
, "families" TEXT NOT NULL DEFAULT '[]');
INSERT INTO "servers" VALUES('vm/4432/xie64erbf5f7south0xz/c5a86673784a','["cloning","unacknowledged","migrating","converting","class","source","target"]','2026-12-25T03:05:15.300+00:00','2026-12-25T03:05:50.300+00:00','[]');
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
INSERT INTO "storages" VALUES(1,'class','pve1','local','dir',0,'images,rootdir',1,1);
INSERT INTO "storages" VALUES(2,'target','pve1','local','dir',0,'images,rootdir',1,1);
INSERT INTO "storages" VALUES(3,'cloning','pve1','local','dir',0,'images,rootdir',1,1);
INSERT INTO "storages" VALUES(4,'cloning','pve2','local','dir',0,'images,rootdir',1,1);
INSERT INTO "storages" VALUES(5,'source','pve1','local','dir',0,'images,rootdir',1,1);
INSERT INTO "storages" VALUES(6,'migrating','pve1','local','dir',0,'images,rootdir',1,1);
INSERT INTO "storages" VALUES(7,'migrating','pve2','local','dir',0,'images,rootdir',1,1);
INSERT INTO "storages" VALUES(8,'converting','pve1','local','dir',0,'images,rootdir',1,1);
INSERT INTO "storages" VALUES(9,'converting','pve2','local','dir',0,'images,rootdir',1,1);
INSERT INTO "storages" VALUES(10,'unacknowledged','pve1','local','dir',0,'images,rootdir',1,1);
INSERT INTO "storages" VALUES(11,'unacknowledged','pve2','local','dir',0,'images,rootdir',1,1);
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
INSERT INTO "template_changes" VALUES(1,'2026-12-25T03:05:15.300+00:00','APPEARED',1,'class',9000,'debian-class','pve1',NULL,NULL,NULL);
INSERT INTO "template_changes" VALUES(2,'2026-12-25T03:05:15.300+00:00','APPEARED',2,'cloning',9000,'debian-cloning','pve1',NULL,NULL,NULL);
INSERT INTO "template_changes" VALUES(3,'2026-12-25T03:05:15.300+00:00','APPEARED',3,'source',9000,'debian-source','pve1',NULL,NULL,NULL);
INSERT INTO "template_changes" VALUES(4,'2026-12-25T03:05:15.300+00:00','APPEARED',4,'migrating',9000,'debian-migrating','pve1',NULL,NULL,NULL);
INSERT INTO "template_changes" VALUES(5,'2026-12-25T03:05:15.300+00:00','APPEARED',5,'converting',9000,'debian-converting','pve1',NULL,NULL,NULL);
INSERT INTO "template_changes" VALUES(6,'2026-12-25T03:05:26.300+00:00','APPEARED',6,'unacknowledged',9000,'debian-unacknowledged','pve1',NULL,NULL,NULL);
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
INSERT INTO "templates" VALUES(1,'debian-class',9000,'127.0.0.1','class','pve1','QEMU','PRESENT',0,NULL,NULL,0,NULL,NULL,NULL,'89a42549ad822e94',NULL,'92fee0fceacd00cea4dd4061a5441f52d9286eb3',1073741824,'local',0,1,NULL,NULL,NULL,'',NULL,0,'2026-12-25T03:05:15.300+00:00','2026-12-25T03:05:19.813+00:00','2026-12-25T03:05:15.300+00:00',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "templates" VALUES(2,'debian-cloning',9000,'127.0.0.1','cloning','pve1','QEMU','PRESENT',0,NULL,NULL,0,NULL,NULL,NULL,'89a42549ad822e94',NULL,'021cf8dd3fe5afd76d7f7ecf4b824e00a33cff1f',1073741824,'local',0,1,NULL,NULL,NULL,'',NULL,0,'2026-12-25T03:05:15.300+00:00','2026-12-25T03:05:21.350+00:00','2026-12-25T03:05:15.300+00:00',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "templates" VALUES(3,'debian-source',9000,'127.0.0.1','source','pve1','QEMU','PRESENT',0,NULL,NULL,0,NULL,NULL,NULL,'89a42549ad822e94',NULL,'ec0e4f7e82e52562f7e672afedaa2abac18a97c8',1073741824,'local',0,1,NULL,NULL,NULL,'',NULL,0,'2026-12-25T03:05:15.300+00:00','2026-12-25T03:05:21.453+00:00','2026-12-25T03:05:15.300+00:00',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "templates" VALUES(4,'debian-migrating',9000,'127.0.0.1','migrating','pve1','QEMU','PRESENT',0,NULL,NULL,0,NULL,NULL,NULL,'89a42549ad822e94',NULL,'180b1da79a1183707c4e20b5a68e597ea2835b67',1073741824,'local',0,1,NULL,NULL,NULL,'',NULL,0,'2026-12-25T03:05:15.300+00:00','2026-12-25T03:05:21.728+00:00','2026-12-25T03:05:15.300+00:00',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "templates" VALUES(5,'debian-converting',9000,'127.0.0.1','converting','pve1','QEMU','PRESENT',0,NULL,NULL,0,NULL,NULL,NULL,'89a42549ad822e94',NULL,'bc4081b16aa5ef122849bcffb6790d88a0e73394',1073741824,'local',0,1,NULL,NULL,NULL,'',NULL,0,'2026-12-25T03:05:15.300+00:00','2026-12-25T03:05:21.919+00:00','2026-12-25T03:05:15.300+00:00',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "templates" VALUES(6,'debian-unacknowledged',9000,'127.0.0.1','unacknowledged','pve1','QEMU','PRESENT',0,NULL,NULL,0,NULL,NULL,NULL,'89a42549ad822e94',NULL,'6c836631983d58d784c4e9ccdd65884ffd74a455',1073741824,'local',0,1,NULL,NULL,NULL,'',NULL,0,'2026-12-25T03:05:26.300+00:00','2026-12-25T03:05:25.157+00:00','2026-12-25T03:05:26.300+00:00',NULL,NULL,NULL,NULL,NULL,NULL);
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
CREATE TABLE write_counts (name TEXT PRIMARY KEY, number INTEGER NOT NULL) WITHOUT ROWID;
INSERT INTO "write_counts" VALUES('api_tokens',0);
INSERT INTO "write_counts" VALUES('audit_events',18);
INSERT INTO "write_counts" VALUES('channel_moves',0);
INSERT INTO "write_counts" VALUES('class_machines',3);
INSERT INTO "write_counts" VALUES('classes',3);
INSERT INTO "write_counts" VALUES('clusters',29);
INSERT INTO "write_counts" VALUES('families',0);
INSERT INTO "write_counts" VALUES('family_channels',0);
INSERT INTO "write_counts" VALUES('family_versions',0);
INSERT INTO "write_counts" VALUES('given_tags',0);
INSERT INTO "write_counts" VALUES('hub_events',0);
INSERT INTO "write_counts" VALUES('idempotent_results',1);
INSERT INTO "write_counts" VALUES('leases',78);
INSERT INTO "write_counts" VALUES('leaving_originals',0);
INSERT INTO "write_counts" VALUES('link_states',0);
INSERT INTO "write_counts" VALUES('loose_guests',0);
INSERT INTO "write_counts" VALUES('nodes',11);
INSERT INTO "write_counts" VALUES('plan_verdicts',0);
INSERT INTO "write_counts" VALUES('replication_policies',0);
INSERT INTO "write_counts" VALUES('replication_runs',46);
INSERT INTO "write_counts" VALUES('replication_runs/still',18);
INSERT INTO "write_counts" VALUES('replication_steps',55);
INSERT INTO "write_counts" VALUES('replication_steps/still',39);
INSERT INTO "write_counts" VALUES('servers',2);
INSERT INTO "write_counts" VALUES('storages',11);
INSERT INTO "write_counts" VALUES('template_changes',6);
INSERT INTO "write_counts" VALUES('templates',7);
INSERT INTO "write_counts" VALUES('version_clones',0);
INSERT INTO "write_counts" VALUES('webhook_deliveries',0);
INSERT INTO "write_counts" VALUES('webhooks',0);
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
DELETE FROM "sqlite_sequence";
INSERT INTO "sqlite_sequence" VALUES('audit_events',9);
INSERT INTO "sqlite_sequence" VALUES('nodes',11);
INSERT INTO "sqlite_sequence" VALUES('storages',11);
INSERT INTO "sqlite_sequence" VALUES('templates',6);
INSERT INTO "sqlite_sequence" VALUES('template_changes',6);
INSERT INTO "sqlite_sequence" VALUES('classes',1);
INSERT INTO "sqlite_sequence" VALUES('replication_runs',6);
INSERT INTO "sqlite_sequence" VALUES('replication_steps',9);
INSERT INTO "sqlite_sequence" VALUES('class_machines',3);
COMMIT;
