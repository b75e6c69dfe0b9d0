-- A value that is not valid JSON is left alone, so that it cannot keep the database from opening.

-- A step's advice was one string. It is now keyed by topic.
UPDATE "replication_steps"
SET "parameters" = json_set("parameters", '$.advice', json_object('earlier', "parameters" -> '$.advice'))
WHERE json_valid("parameters") AND json_type("parameters", '$.advice') = 'text';

-- The basis of an update was a pair of hashes, which says nothing about the inputs of a retry.
UPDATE "replication_steps" SET "basis" = NULL WHERE "basis" NOT LIKE '{%';

-- Every automatic replication run had the trigger TIMER, which now means only the check of a cloud image.
UPDATE "replication_runs" SET "trigger" = 'INTERVAL' WHERE "trigger" = 'TIMER' AND "kind" <> 'BUILD';

-- A family's warnings were only messages. The next pass over the family names their subjects.
UPDATE "families"
SET "warnings" = (
    SELECT json_group_array(json_object('about', 'family', 'message', "warnings" -> fullkey)) FROM json_each("warnings")
)
WHERE json_valid("warnings") AND "warnings" LIKE '["%';

-- Only its originals and link copies recorded which builds a version had accepted.
UPDATE "family_versions"
SET "builds" = json_set("builds", '$.accepted', json(members.ids))
FROM (
    SELECT "version_id", json_group_array(DISTINCT "build_id" ORDER BY "build_id") AS ids
    FROM "templates"
    WHERE "build_id" IS NOT NULL AND NOT "is_replica" AND NOT "is_class_template"
    GROUP BY "version_id"
) AS members
WHERE members."version_id" = "family_versions"."id"
    AND json_valid("builds") AND coalesce(json_array_length("builds", '$.accepted'), 0) = 0;

-- Until the next scan, a clone depends on the storages of the disks.
UPDATE "templates" SET "clone_storage_names" = "storage_names" WHERE "clone_storage_names" IS NULL AND "storage_names" IS NOT NULL;

-- The due work was only a list, and so was the column's default. SQLite changes a default only with a new column.
ALTER TABLE "clusters" RENAME COLUMN "due_work" TO "old_due_work";
ALTER TABLE "clusters" ADD COLUMN "due_work" TEXT NOT NULL DEFAULT '{"dueWork":[]}';
UPDATE "clusters"
SET "due_work" = CASE WHEN "old_due_work" LIKE '[%' THEN '{"dueWork":' || "old_due_work" || '}' ELSE "old_due_work" END;
ALTER TABLE "clusters" DROP COLUMN "old_due_work";

-- A finding without a title is named after its code: STORAGE_LOW becomes "Storage low".
UPDATE "clusters"
SET "scan_findings" = (
    SELECT json_group_array(json_insert(
        value, '$.title', substr(value ->> 'code', 1, 1) || lower(replace(substr(value ->> 'code', 2), '_', ' '))
    ))
    FROM json_each("scan_findings")
)
WHERE json_valid("scan_findings") AND EXISTS (SELECT 1 FROM json_each("scan_findings") WHERE value ->> 'title' IS NULL);

-- A problem without a kind gets the most general one for its severity. Its title stands in for a missing summary.
UPDATE "problem_records"
SET "details" = json_insert(
    "details",
    '$.kind', CASE "severity" WHEN 'ERROR' THEN 'FAILED' ELSE 'DEGRADED' END,
    '$.vmid', NULL,
    '$.summary', "details" -> '$.title'
)
WHERE json_valid("details")
    AND ("details" -> '$.kind' IS NULL OR "details" -> '$.vmid' IS NULL OR "details" -> '$.summary' IS NULL);
UPDATE "hub_events"
SET "problem" = json_insert("problem", '$.summary', "problem" -> '$.title')
WHERE json_valid("problem") AND "problem" -> '$.summary' IS NULL;
