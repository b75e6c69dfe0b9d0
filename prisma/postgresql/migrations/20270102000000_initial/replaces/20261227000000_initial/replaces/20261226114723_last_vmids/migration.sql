-- AlterTable
ALTER TABLE "clusters" ADD COLUMN     "last_vmids" TEXT COLLATE "C" NOT NULL DEFAULT '{}';
