-- AlterTable
ALTER TABLE "clusters" ADD COLUMN "pin_expires_at" DATETIME;
ALTER TABLE "clusters" ADD COLUMN "reference_host" TEXT;
ALTER TABLE "clusters" ADD COLUMN "token_expires_at" DATETIME;
