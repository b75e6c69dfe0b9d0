-- AlterTable
ALTER TABLE "clusters" ADD COLUMN     "certificate_expires_at" TIMESTAMP(3),
ADD COLUMN     "paused_by" TEXT;
