-- AlterTable
ALTER TABLE "clusters" ADD COLUMN "certificate_expires_at" DATETIME;
ALTER TABLE "clusters" ADD COLUMN "paused_by" TEXT;
