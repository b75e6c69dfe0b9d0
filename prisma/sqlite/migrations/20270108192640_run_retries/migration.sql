-- AlterTable
ALTER TABLE "replication_runs" ADD COLUMN "retry_run_id" INTEGER;
