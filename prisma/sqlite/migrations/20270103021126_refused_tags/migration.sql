ALTER TABLE "applied_tags" ADD COLUMN "refused_tags" TEXT NOT NULL DEFAULT '';
