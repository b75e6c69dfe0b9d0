ALTER TABLE "clusters" ADD COLUMN "plan_findings" TEXT NOT NULL DEFAULT '[]';
