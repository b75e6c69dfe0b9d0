-- AlterTable
ALTER TABLE "templates" ADD COLUMN     "has_stale_base" BOOLEAN NOT NULL DEFAULT false;
