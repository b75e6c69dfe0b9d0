ALTER TABLE "clusters" ADD COLUMN "last_vmids" TEXT NOT NULL DEFAULT '{}';
