-- AlterTable
ALTER TABLE "applied_tags" ADD COLUMN     "refused_tags" TEXT COLLATE "C" NOT NULL DEFAULT '';
