ALTER TABLE "templates" ADD COLUMN "discovered_at" DATETIME;

-- A row is older than its template if the VMID was reused. The history says when that last happened.
UPDATE "templates" SET "discovered_at" = (
    SELECT max("at") FROM "template_changes"
    WHERE "template_id" = "templates"."id" AND "kind" = 'REBUILT'
)
WHERE "id" IN (SELECT "template_id" FROM "template_changes" WHERE "kind" = 'REBUILT');
