-- Version 0.3.0 stored "machines" as a list for the whole version, and 0.4.0 did not convert it to a record by build.
-- A build gets the machine ID of its original or its revocation, or else a listed ID, preferably one that no other
-- template has: the list also holds the IDs of link copies.
UPDATE "family_versions" SET "builds" = json_set("builds", '$.machines', json_patch('{}', (
    SELECT json_group_object(accepted.value, coalesce(
        (SELECT min(t."machine_id") FROM "templates" t
         WHERE t."build_id" = accepted.value AND NOT t."is_replica" AND NOT t."is_class_template" AND t."source_cluster_id" IS NULL),
        (SELECT r."machine_id" FROM "revoked_builds" r WHERE r."build_id" = accepted.value),
        (SELECT listed.value FROM json_each("builds", '$.machines') listed
         ORDER BY EXISTS (SELECT 1 FROM "templates" t WHERE t."machine_id" = listed.value), listed.value LIMIT 1)
    ))
    FROM json_each("builds", '$.accepted') accepted
)))
WHERE "builds" LIKE '%"machines":[%';

-- A rollback compares only the accepted builds.
UPDATE "channel_moves" SET "from_builds" = json_remove("from_builds", '$.machines')
WHERE "from_builds" LIKE '%"machines":[%';
