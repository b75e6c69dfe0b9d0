-- AlterTable
ALTER TABLE "replication_steps" ADD COLUMN     "waiting_for" TEXT COLLATE "C";
