-- AlterTable
ALTER TABLE "clusters" ADD COLUMN     "scan_interval_seconds" INTEGER;
