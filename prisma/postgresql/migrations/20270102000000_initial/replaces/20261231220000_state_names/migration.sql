ALTER TYPE "Integrity" RENAME VALUE 'DRIFTED' TO 'OUTDATED';

-- The integrity is also the code of its problem, and so part of the key under which the problem is acknowledged.
UPDATE "problem_records"
SET "key" = replace("key", '/templates/DRIFTED/', '/templates/OUTDATED/'),
    "details" = replace("details", '"code":"DRIFTED"', '"code":"OUTDATED"');
UPDATE "hub_events"
SET "code" = 'OUTDATED', "problem" = replace("problem", '/templates/DRIFTED/', '/templates/OUTDATED/')
WHERE "code" = 'DRIFTED';

-- Two kinds of problem take the names of their states.
UPDATE "problem_records"
SET "details" = replace(replace("details", '"kind":"DRIFTED"', '"kind":"OUTDATED"'), '"kind":"DAMAGED"', '"kind":"DISK_MISSING"');
UPDATE "hub_events"
SET "problem" = replace(replace("problem", '"kind":"DRIFTED"', '"kind":"OUTDATED"'), '"kind":"DAMAGED"', '"kind":"DISK_MISSING"')
WHERE "problem" IS NOT NULL;
