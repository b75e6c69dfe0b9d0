ALTER TABLE "templates" ADD COLUMN "inheritance" TEXT;

-- A copy whose password was edited must not be recovered. No digest equals this baseline.
UPDATE "templates" SET "inheritance" = '{"baseline":{"cipassword":"edited"}}'
WHERE "password_changed_at" IS NOT NULL AND ("is_replica" OR "source_cluster_id" IS NOT NULL);

ALTER TABLE "templates" DROP COLUMN "password_changed_at";
ALTER TABLE "templates" DROP COLUMN "visible_digest";
