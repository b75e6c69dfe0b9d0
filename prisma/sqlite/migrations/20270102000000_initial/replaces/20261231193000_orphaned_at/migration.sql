ALTER TABLE "templates" ADD COLUMN "orphaned_at" DATETIME;

-- Existing orphans get no new waiting period. If their history has been pruned, the loss was long ago.
UPDATE "templates" SET "orphaned_at" = coalesce(
    (SELECT max("at") FROM "template_changes" WHERE "template_id" = "templates"."id" AND "kind" = 'ORPHANED'),
    "created_at"
)
WHERE "state" = 'ORPHANED';
