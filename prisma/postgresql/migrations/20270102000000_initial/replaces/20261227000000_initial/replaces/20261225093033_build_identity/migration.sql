-- AlterTable
ALTER TABLE "classes" ADD COLUMN     "source_build_id" TEXT COLLATE "C",
ADD COLUMN     "source_name" TEXT COLLATE "C";

-- AlterTable
ALTER TABLE "family_versions" ADD COLUMN     "builds" TEXT COLLATE "C" NOT NULL DEFAULT '{}';

-- AlterTable
ALTER TABLE "templates" ADD COLUMN     "machine_id" TEXT COLLATE "C";

-- The next scan fills in the builds of replicas and class bases.
UPDATE "templates"
SET "build_id" = CASE WHEN "source_cluster_id" IS NULL THEN "generation" ELSE "source_generation" END
WHERE NOT "is_replica" AND NOT "is_class_template";
