-- AlterTable
ALTER TABLE "clusters" ADD COLUMN     "first_scan_at" TIMESTAMP(3);

-- The first scan created the cluster's first rows. Imported rows are older than the cluster, and do not count.
UPDATE "clusters" SET "first_scan_at" = coalesce(
    (
        SELECT min("templates"."created_at") FROM "templates"
        WHERE "templates"."cluster_id" = "clusters"."id" AND "templates"."created_at" >= "clusters"."created_at"
    ),
    "last_scan_at"
)
WHERE "last_scan_at" IS NOT NULL;
