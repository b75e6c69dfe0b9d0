-- AlterTable
ALTER TABLE "replication_runs" ADD COLUMN "moved_steps" TEXT;

-- AlterTable
ALTER TABLE "replication_steps" ADD COLUMN "lost_source_name" TEXT;
