-- AlterTable
ALTER TABLE "templates" ADD COLUMN     "pool_claim" TEXT COLLATE "C",
ADD COLUMN     "rebuild_guests" TEXT COLLATE "C";
