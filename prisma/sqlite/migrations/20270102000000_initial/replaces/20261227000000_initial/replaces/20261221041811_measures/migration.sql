-- Written by hand: columns are dropped in place, so that no row is copied, and what was measured is kept.

-- AlterTable
ALTER TABLE "clusters" ADD COLUMN "measures" JSONB NOT NULL DEFAULT '{}';

UPDATE "clusters" SET "measures" = (
  SELECT json_group_object("name", json("measure")) FROM (
    SELECT "name", json_object('seenAt', "last_seen_at", 'used', "memory_used") AS "measure"
    FROM "nodes" WHERE "cluster_id" = "clusters"."id"
    UNION ALL
    SELECT "node" || '/' || "name", json_object('seenAt', "last_seen_at", 'total', "total_bytes", 'available', "available_bytes")
    FROM "storages" WHERE "cluster_id" = "clusters"."id"
  )
);

-- AlterTable
ALTER TABLE "nodes" DROP COLUMN "last_seen_at";
ALTER TABLE "nodes" DROP COLUMN "memory_used";

-- AlterTable
ALTER TABLE "storages" DROP COLUMN "available_bytes";
ALTER TABLE "storages" DROP COLUMN "last_seen_at";
ALTER TABLE "storages" DROP COLUMN "total_bytes";
