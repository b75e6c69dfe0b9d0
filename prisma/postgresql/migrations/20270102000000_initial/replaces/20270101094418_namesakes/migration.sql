-- AlterTable
ALTER TABLE "classes" ADD COLUMN     "source_profile" TEXT COLLATE "C";

-- AlterTable
ALTER TABLE "nodes" ADD COLUMN     "unread_since" TIMESTAMP(3);
