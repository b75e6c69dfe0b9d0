-- AlterTable
ALTER TABLE "clusters" ADD COLUMN     "measures" JSONB NOT NULL DEFAULT '{}';

-- Written by hand: what was measured is kept.
UPDATE "clusters" SET "measures" = coalesce((
  SELECT jsonb_object_agg("name", "measure") FROM (
    SELECT "name", jsonb_build_object('seenAt', to_char("last_seen_at", 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'), 'used', "memory_used") AS "measure"
    FROM "nodes" WHERE "cluster_id" = "clusters"."id"
    UNION ALL
    SELECT "node" || '/' || "name", jsonb_build_object('seenAt', to_char("last_seen_at", 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'), 'total', "total_bytes", 'available', "available_bytes")
    FROM "storages" WHERE "cluster_id" = "clusters"."id"
  ) AS "measured"
), '{}');

-- AlterTable
ALTER TABLE "nodes" DROP COLUMN "last_seen_at",
DROP COLUMN "memory_used";

-- AlterTable
ALTER TABLE "storages" DROP COLUMN "available_bytes",
DROP COLUMN "last_seen_at",
DROP COLUMN "total_bytes";
