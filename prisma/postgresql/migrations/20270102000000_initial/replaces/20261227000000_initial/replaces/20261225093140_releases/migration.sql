-- AlterTable
ALTER TABLE "family_versions" ADD COLUMN "unrevoked_at" TIMESTAMP(3);

-- AlterTable
ALTER TABLE "link_states" ADD COLUMN "file_rules" TEXT COLLATE "C";
