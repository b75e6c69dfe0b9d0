ALTER TABLE "applied_tags" ADD COLUMN "in_use_since" DATETIME;
