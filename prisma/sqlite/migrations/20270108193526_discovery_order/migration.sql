-- AlterTable
ALTER TABLE "templates" ADD COLUMN "converted_at" DATETIME;
ALTER TABLE "templates" ADD COLUMN "previous_scan_at" DATETIME;
ALTER TABLE "templates" ADD COLUMN "same_build_since" DATETIME;

-- Namesakes that were discovered within twelve hours of each other counted as one template. They still do.
UPDATE "templates"
SET "same_build_since" = strftime('%Y-%m-%dT%H:%M:%f+00:00', COALESCE("discovered_at", "created_at"), '-12 hours')
WHERE NOT "is_replica" AND EXISTS (
  SELECT 1 FROM "templates" AS "other"
  WHERE "other"."cluster_id" = "templates"."cluster_id" AND "other"."name" = "templates"."name"
    AND "other"."id" <> "templates"."id" AND NOT "other"."is_replica"
);
