-- AlterTable
ALTER TABLE "clusters" ADD COLUMN     "due_work" TEXT COLLATE "C" NOT NULL DEFAULT '[]';
