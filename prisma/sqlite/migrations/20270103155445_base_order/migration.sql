ALTER TABLE "templates" ADD COLUMN "replicate" BOOLEAN NOT NULL DEFAULT false;

-- Release 0.11.0 did not record `replicate: true`. A copy of a base's current disks, or the step that makes one, shows it.
UPDATE "templates" SET "replicate" = true
WHERE "is_class_template" AND NOT "is_base_copy" AND "state" <> 'MISSING'
  AND "class_id" IN (SELECT "id" FROM "classes" WHERE "deleted_at" IS NULL)
  AND (
    EXISTS (
      SELECT 1 FROM "templates" AS "copy"
      WHERE "copy"."is_base_copy" AND "copy"."class_id" = "templates"."class_id"
        AND "copy"."cluster_id" = "templates"."cluster_id" AND "copy"."source_vmid" = "templates"."proxmox_vmid"
        AND "copy"."source_generation" = "templates"."generation"
    )
    OR EXISTS (
      SELECT 1 FROM "replication_steps" AS "step"
      WHERE "step"."token" LIKE 'base-copy-%' AND "step"."class_id" = "templates"."class_id"
        AND "step"."cluster_id" = "templates"."cluster_id" AND "step"."source_vmid" = "templates"."proxmox_vmid"
        AND "step"."source_generation" = "templates"."generation"
    )
  );
