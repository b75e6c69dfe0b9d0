-- AlterTable
ALTER TABLE "channel_moves" ADD COLUMN "from_builds" TEXT;
