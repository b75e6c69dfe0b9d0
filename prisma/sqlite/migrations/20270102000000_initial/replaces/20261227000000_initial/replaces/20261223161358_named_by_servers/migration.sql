-- Columns are added: making the tables anew would delete all that hangs on families.
ALTER TABLE "families" ADD COLUMN "dormant" BOOLEAN NOT NULL DEFAULT false;
ALTER TABLE "servers" ADD COLUMN "families" TEXT NOT NULL DEFAULT '[]';
