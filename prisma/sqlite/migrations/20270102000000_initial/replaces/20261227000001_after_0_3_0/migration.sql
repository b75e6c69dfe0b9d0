-- SQLite cannot rename a constraint, so these tables are rebuilt. No foreign key refers to them.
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
    "looked_at" DATETIME NOT NULL,
    CONSTRAINT "leftover_guests_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters" ("id") ON DELETE CASCADE ON UPDATE CASCADE,
    CONSTRAINT "leftover_guests_class_id_fkey" FOREIGN KEY ("class_id") REFERENCES "classes" ("id") ON DELETE SET NULL ON UPDATE CASCADE
);
UPDATE sqlite_sequence SET name = 'leftover_guests' WHERE name = 'loose_guests';
INSERT INTO "leftover_guests"
SELECT "id", "cluster_id", "vmid", "kind", "node", "name", "role", "state", "class_id", "number", "base_vmid", "half_made", "reason_code", "reason", "since", "looked_at"
FROM "loose_guests";
DROP TABLE "loose_guests";
CREATE INDEX "leftover_guests_class_id_idx" ON "leftover_guests"("class_id");
CREATE UNIQUE INDEX "leftover_guests_cluster_id_vmid_key" ON "leftover_guests"("cluster_id", "vmid");

CREATE TABLE "pending_original_removals" (
    "template_id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "name" TEXT NOT NULL,
    "generation" TEXT NOT NULL,
    "since" DATETIME NOT NULL,
    CONSTRAINT "pending_original_removals_template_id_fkey" FOREIGN KEY ("template_id") REFERENCES "templates" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
UPDATE sqlite_sequence SET name = 'pending_original_removals' WHERE name = 'leaving_originals';
INSERT INTO "pending_original_removals"
SELECT "template_id", "name", "generation", "since"
FROM "leaving_originals";
DROP TABLE "leaving_originals";

CREATE TABLE "placement_decisions" (
    "cluster_id" TEXT NOT NULL,
    "source_vmid" INTEGER NOT NULL,
    "node" TEXT NOT NULL,
    "status" TEXT NOT NULL,
    "reason_code" TEXT NOT NULL,
    "reason" TEXT NOT NULL,

    PRIMARY KEY ("cluster_id", "source_vmid", "node"),
    CONSTRAINT "placement_decisions_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO "placement_decisions"
SELECT "cluster_id", "source_vmid", "node", "status", "reason_code", "reason"
FROM "plan_verdicts";
DROP TABLE "plan_verdicts";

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
    "family" TEXT,

    PRIMARY KEY ("cluster_id", "vmid"),
    CONSTRAINT "applied_tags_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO "applied_tags"
SELECT "cluster_id", "vmid", "generation", "wanted", "channels", "failures", "error_code", "error_message", "retry_at", "family"
FROM "given_tags";
DROP TABLE "given_tags";
CREATE INDEX "applied_tags_family_idx" ON "applied_tags"("family");

ALTER TABLE "audit_events" RENAME COLUMN "who" TO "actor";
ALTER TABLE "audit_events" RENAME COLUMN "origin" TO "client_address";
ALTER TABLE "audit_events" RENAME COLUMN "what" TO "action";
ALTER TABLE "channel_moves" RENAME COLUMN "who" TO "actor";
ALTER TABLE "class_machines" RENAME COLUMN "made_here" TO "managed";
ALTER TABLE "families" RENAME COLUMN "place" TO "priority";
ALTER TABLE "families" RENAME COLUMN "remarks" TO "warnings";
ALTER TABLE "family_versions" RENAME COLUMN "appeared_at" TO "first_seen_at";
ALTER TABLE "leftover_guests" RENAME COLUMN "looked_at" TO "last_checked_at";
ALTER TABLE "link_states" RENAME COLUMN "last_turn_at" TO "last_scheduled_at";
ALTER TABLE "replication_steps" RENAME COLUMN "copy_vmid" TO "clone_source_vmid";
ALTER TABLE "replication_steps" RENAME COLUMN "copy_node" TO "clone_source_node";
ALTER TABLE "replication_steps" RENAME COLUMN "way" TO "method";
ALTER TABLE "replication_steps" RENAME COLUMN "refused_at" TO "rejected_at";

ALTER TABLE "clusters" ADD COLUMN "pin_expires_at" DATETIME;
ALTER TABLE "clusters" ADD COLUMN "reference_host" TEXT;
ALTER TABLE "clusters" ADD COLUMN "token_expires_at" DATETIME;

-- Link rules now come from the clusters file only. A link whose stored rules differ from the file is paused, and keeps
-- them to be reported. Otherwise only a stored pause remains.
ALTER TABLE "link_states" RENAME COLUMN "rules" TO "edited_rules";
ALTER TABLE "link_states" RENAME COLUMN "stored_at" TO "paused_at";
UPDATE "link_states"
SET "edited_rules" = NULL, "paused_at" = CASE WHEN "edited_rules" ->> 'paused' THEN "paused_at" END
-- Compares the rules regardless of key order: every value occurs in both.
WHERE NOT EXISTS (
    SELECT 1 FROM (
        SELECT fullkey, atom FROM json_tree("edited_rules") UNION ALL SELECT fullkey, atom FROM json_tree("file_rules")
    ) WHERE fullkey <> '$.paused' GROUP BY fullkey, atom HAVING count(*) = 1
);
UPDATE "link_states" SET "edited_rules" = json_remove("edited_rules", '$.paused');
