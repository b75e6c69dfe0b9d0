-- AlterTable
ALTER TABLE "templates" ADD COLUMN "pool_claim" TEXT;
ALTER TABLE "templates" ADD COLUMN "rebuild_guests" TEXT;
