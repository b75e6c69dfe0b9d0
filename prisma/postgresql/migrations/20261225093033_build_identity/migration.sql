-- AlterTable
ALTER TABLE "classes" ADD COLUMN     "source_build_id" TEXT COLLATE "C",
ADD COLUMN     "source_name" TEXT COLLATE "C";

-- AlterTable
ALTER TABLE "clusters" ADD COLUMN     "trust" TEXT COLLATE "C";

-- AlterTable
ALTER TABLE "family_versions" ADD COLUMN     "builds" TEXT COLLATE "C" NOT NULL DEFAULT '{}';

-- AlterTable
ALTER TABLE "templates" ADD COLUMN     "machine_id" TEXT COLLATE "C";
