-- AlterTable
ALTER TABLE "replication_runs" ADD COLUMN "advanced_at" DATETIME;
ALTER TABLE "replication_runs" ADD COLUMN "requeued_at" DATETIME;
