-- AlterTable
ALTER TABLE "classes" ADD COLUMN "source_profile" TEXT;

-- AlterTable
ALTER TABLE "nodes" ADD COLUMN "unread_since" DATETIME;
