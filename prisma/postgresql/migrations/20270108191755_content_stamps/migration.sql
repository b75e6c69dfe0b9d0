-- AlterTable
ALTER TABLE "templates" ADD COLUMN     "content_stamp" TEXT COLLATE "C",
ADD COLUMN     "has_stale_snapshot" BOOLEAN NOT NULL DEFAULT false;
