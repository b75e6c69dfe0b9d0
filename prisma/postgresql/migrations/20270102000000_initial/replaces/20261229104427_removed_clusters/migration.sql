-- AlterTable
ALTER TABLE "clusters" ADD COLUMN     "removed" BOOLEAN NOT NULL DEFAULT false;
