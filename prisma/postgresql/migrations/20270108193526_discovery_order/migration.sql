-- AlterTable
ALTER TABLE "templates" ADD COLUMN     "converted_at" TIMESTAMP(3),
ADD COLUMN     "previous_scan_at" TIMESTAMP(3),
ADD COLUMN     "same_build_since" TIMESTAMP(3);

-- Namesakes that were discovered within twelve hours of each other counted as one template. They still do.
UPDATE "templates"
SET "same_build_since" = COALESCE("discovered_at", "created_at") - INTERVAL '12 hours'
WHERE NOT "is_replica" AND EXISTS (
  SELECT 1 FROM "templates" AS "other"
  WHERE "other"."cluster_id" = "templates"."cluster_id" AND "other"."name" = "templates"."name"
    AND "other"."id" <> "templates"."id" AND NOT "other"."is_replica"
);
