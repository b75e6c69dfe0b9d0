-- AlterTable
ALTER TABLE "templates" ADD COLUMN "current_since" DATETIME;
ALTER TABLE "templates" ADD COLUMN "kept_until" DATETIME;
ALTER TABLE "templates" ADD COLUMN "previous_lost_at" DATETIME;
ALTER TABLE "templates" ADD COLUMN "replaced_at" DATETIME;
