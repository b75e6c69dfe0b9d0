-- AlterTable
ALTER TABLE "family_versions" ADD COLUMN "unrevoked_at" DATETIME;

-- AlterTable
ALTER TABLE "link_states" ADD COLUMN "file_rules" TEXT;
