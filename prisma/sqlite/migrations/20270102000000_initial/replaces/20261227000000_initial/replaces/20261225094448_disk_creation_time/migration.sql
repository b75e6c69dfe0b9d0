-- AlterTable
ALTER TABLE "templates" ADD COLUMN "disk_created_at" DATETIME;
