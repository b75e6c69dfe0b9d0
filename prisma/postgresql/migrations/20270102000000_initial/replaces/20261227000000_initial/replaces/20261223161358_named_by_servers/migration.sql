-- AlterTable
ALTER TABLE "families" ADD COLUMN     "dormant" BOOLEAN NOT NULL DEFAULT false;

-- AlterTable
ALTER TABLE "servers" ADD COLUMN     "families" TEXT COLLATE "C" NOT NULL DEFAULT '[]';
