-- AlterTable
ALTER TABLE "templates" ADD COLUMN     "is_base_copy" BOOLEAN NOT NULL DEFAULT false;

-- Imported rows whose source is a base of their class. An offline registration has no source generation either.
UPDATE "templates" SET "is_base_copy" = true
WHERE "is_class_template" AND "source_generation" IS NULL
  AND "class_id" IN (SELECT "id" FROM "classes" WHERE "imported")
  AND NOT EXISTS (
    SELECT 1 FROM "template_changes" WHERE "template_id" = "templates"."id" AND "kind" = 'REGISTERED'
  )
  AND EXISTS (
    SELECT 1 FROM "templates" AS "base"
    WHERE "base"."is_class_template" AND "base"."class_id" = "templates"."class_id"
      AND "base"."proxmox_vmid" = "templates"."source_vmid" AND "base"."proxmox_vmid" <> "templates"."proxmox_vmid"
      AND COALESCE("base"."cluster_id", "base"."cluster_ip", '')
        = COALESCE("templates"."cluster_id", "templates"."cluster_ip", '')
  );
