-- AlterTable
ALTER TABLE "replication_runs" ADD COLUMN     "advanced_at" TIMESTAMP(3),
ADD COLUMN     "requeued_at" TIMESTAMP(3);
