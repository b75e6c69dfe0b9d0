-- AlterTable
ALTER TABLE "classes" ADD COLUMN "deleted_at" DATETIME;

-- A class whose deletion could not remove every guest is DEGRADED, and only its latest run shows the deletion.
UPDATE "classes" SET "deleted_at" = "updated_at"
WHERE "state" IN ('DELETING', 'DELETED') OR EXISTS (
    SELECT 1 FROM "replication_runs"
    WHERE "kind" = 'CLASS_DELETE' AND "outcome" <> 'CANCELLED'
      AND "id" = (SELECT MAX("id") FROM "replication_runs" WHERE "class_id" = "classes"."id")
);
