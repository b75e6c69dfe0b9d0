ALTER TABLE "clusters" ADD COLUMN "trust" TEXT;
