-- AlterTable
ALTER TABLE "replication_runs" ADD COLUMN     "moved_steps" TEXT COLLATE "C";

-- AlterTable
ALTER TABLE "replication_steps" ADD COLUMN     "lost_source_name" TEXT COLLATE "C";
