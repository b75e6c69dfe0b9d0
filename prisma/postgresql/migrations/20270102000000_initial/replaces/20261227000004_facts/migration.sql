CREATE TYPE "IntegrityCode" AS ENUM ('DISK_REPLACED', 'PUBLICATION_UNVERIFIED');
CREATE TYPE "EditDecision" AS ENUM ('ACCEPTING', 'ACCEPTED', 'RESTORING', 'DISCARDED');

ALTER TABLE "templates" ADD COLUMN "integrity_code" "IntegrityCode";
ALTER TABLE "templates" ADD COLUMN "edit_decision" "EditDecision";
ALTER TABLE "templates" ADD COLUMN "original_baseline" TEXT COLLATE "C";
ALTER TABLE "replication_steps" ADD COLUMN "error_cause" TEXT COLLATE "C";

UPDATE "templates" SET "integrity_code" = 'DISK_REPLACED'
WHERE "integrity_detail" = 'A disk of the copy was replaced or resized';
UPDATE "templates" SET "integrity_code" = 'PUBLICATION_UNVERIFIED'
WHERE "integrity_detail" = 'It claims to be published from a teacher VM, which Template Hub cannot verify';

-- A baseline was a digest, "accepted", "discarded", "restore:<digest>" or "<digest>:<digest of the original>".
UPDATE "templates" SET "edit_decision" = 'ACCEPTING', "settings_baseline" = NULL
WHERE "settings_baseline" = 'accepted';
UPDATE "templates" SET "edit_decision" = 'DISCARDED', "settings_baseline" = NULL
WHERE "settings_baseline" = 'discarded';
UPDATE "templates" SET "edit_decision" = 'RESTORING', "settings_baseline" = substr("settings_baseline", 9)
WHERE "settings_baseline" LIKE 'restore:%';
UPDATE "templates" SET
    "edit_decision" = 'ACCEPTED',
    "original_baseline" = substr("settings_baseline", strpos("settings_baseline", ':') + 1),
    "settings_baseline" = substr("settings_baseline", 1, strpos("settings_baseline", ':') - 1)
WHERE "settings_baseline" LIKE '%:%';

UPDATE "replication_steps" SET "error_cause" = '{"type":"lock","vmid":' || "vmid" || '}'
WHERE "error_code" = 'STALE_LOCK' AND "vmid" IS NOT NULL;

-- Nothing withdraws the commands in old messages any more, and they would delete the disks of a later guest.
UPDATE "replication_steps" SET
    "error_message" = replace("error_message", 'run "pvesm free ', 'see template-hub status for "'),
    "parameters" = replace("parameters", 'run \"pvesm free ', 'see template-hub status for \"')
WHERE "error_message" LIKE '%run "pvesm free %' OR "parameters" LIKE '%pvesm free %';
