-- JSON that can hold any text is edited as text, because PostgreSQL's JSON functions reject \u0000 and lone surrogates.

-- A step's advice was one string. It is now keyed by topic.
UPDATE "replication_steps"
SET "parameters" = regexp_replace("parameters", '"advice": ?("(?:[^"\\]|\\.)*")', '"advice":{"earlier":\1}')
WHERE "parameters" ~ '"advice": ?"';

-- The basis of an update was a pair of hashes, which says nothing about the inputs of a retry.
UPDATE "replication_steps" SET "basis" = NULL WHERE "basis" NOT LIKE '{%';

-- Every automatic replication run had the trigger TIMER, which now means only the check of a cloud image. The type is
-- replaced, because the transaction that adds INTERVAL to it in a long upgrade cannot use that value.
ALTER TYPE "RunTrigger" RENAME TO "OldRunTrigger";
CREATE TYPE "RunTrigger" AS ENUM ('BOOT', 'TIMER', 'MUTATION', 'COMMAND', 'CHANGE', 'RETRY', 'INTERVAL', 'SCHEDULE');
ALTER TABLE "replication_runs" ALTER COLUMN "trigger" TYPE "RunTrigger"
USING (CASE WHEN "trigger"::text = 'TIMER' AND "kind"::text <> 'BUILD' THEN 'INTERVAL' ELSE "trigger"::text END)::"RunTrigger";
DROP TYPE "OldRunTrigger";

-- A family's warnings were only messages. The next pass over the family names their subjects.
UPDATE "families"
SET "warnings" = regexp_replace("warnings", '"(?:[^"\\]|\\.)*"', '{"about":"family","message":\&}', 'g')
WHERE "warnings" LIKE '["%';

-- Only its originals and link copies recorded which builds a version had accepted.
UPDATE "family_versions"
SET "builds" = jsonb_set("builds"::jsonb, '{accepted}', members.ids)::text
FROM (
    SELECT "version_id", jsonb_agg(DISTINCT "build_id" ORDER BY "build_id") AS ids
    FROM "templates"
    WHERE "build_id" IS NOT NULL AND NOT "is_replica" AND NOT "is_class_template"
    GROUP BY "version_id"
) AS members
WHERE members."version_id" = "family_versions"."id" AND coalesce(jsonb_array_length("builds"::jsonb -> 'accepted'), 0) = 0;

-- Until the next scan, a clone depends on the storages of the disks.
UPDATE "templates" SET "clone_storage_names" = "storage_names" WHERE "clone_storage_names" IS NULL AND "storage_names" IS NOT NULL;

-- The due work was only a list, and so was the column's default.
ALTER TABLE "clusters" ALTER COLUMN "due_work" SET DEFAULT '{"dueWork":[]}';
UPDATE "clusters" SET "due_work" = '{"dueWork":' || "due_work" || '}' WHERE "due_work" LIKE '[%';

-- A finding without a title is named after its code: STORAGE_LOW becomes "Storage low".
UPDATE "clusters"
SET "scan_findings" = (
    SELECT jsonb_agg(
        jsonb_build_object('title', substr(finding ->> 'code', 1, 1) || lower(replace(substr(finding ->> 'code', 2), '_', ' ')))
            || finding
        ORDER BY place
    )::text
    FROM jsonb_array_elements("scan_findings"::jsonb) WITH ORDINALITY AS findings (finding, place)
)
WHERE EXISTS (SELECT 1 FROM jsonb_array_elements("scan_findings"::jsonb) AS finding WHERE finding ->> 'title' IS NULL);

-- A problem without a kind gets the most general one for its severity. Its title stands in for a missing summary.
UPDATE "problem_records"
SET "details" = '{"kind":"' || CASE "severity"::text WHEN 'ERROR' THEN 'FAILED' ELSE 'DEGRADED' END || '",' || substr("details", 2)
WHERE "details" LIKE '{"%' AND "details" NOT LIKE '%"kind":%';
UPDATE "problem_records" SET "details" = '{"vmid":null,' || substr("details", 2)
WHERE "details" LIKE '{"%' AND "details" NOT LIKE '%"vmid":%';
UPDATE "problem_records"
SET "details" = regexp_replace("details", '"title": ?("(?:[^"\\]|\\.)*")', '\&,"summary":\1')
WHERE "details" NOT LIKE '%"summary":%';
UPDATE "hub_events"
SET "problem" = regexp_replace("problem", '"title": ?("(?:[^"\\]|\\.)*")', '\&,"summary":\1')
WHERE "problem" NOT LIKE '%"summary":%';
