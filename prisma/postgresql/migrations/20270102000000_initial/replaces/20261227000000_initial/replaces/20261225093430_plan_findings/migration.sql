-- AlterTable
ALTER TABLE "clusters" ADD COLUMN     "plan_findings" TEXT COLLATE "C" NOT NULL DEFAULT '[]';
