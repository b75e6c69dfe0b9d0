-- Version 0.3.0 stored "machines" as a list for the whole version, and 0.4.0 did not convert it to a record by build.
-- A build gets the machine ID of its original or its revocation, or else a listed ID, preferably one that no other
-- template has: the list also holds the IDs of link copies.
UPDATE "family_versions" SET "builds" = jsonb_set("builds"::jsonb, '{machines}', jsonb_strip_nulls(coalesce((
    SELECT jsonb_object_agg(accepted.value, coalesce(
        (SELECT min(t."machine_id") FROM "templates" t
         WHERE t."build_id" = accepted.value AND NOT t."is_replica" AND NOT t."is_class_template" AND t."source_cluster_id" IS NULL),
        (SELECT r."machine_id" FROM "revoked_builds" r WHERE r."build_id" = accepted.value),
        (SELECT listed.value FROM jsonb_array_elements_text("builds"::jsonb -> 'machines') listed
         ORDER BY EXISTS (SELECT 1 FROM "templates" t WHERE t."machine_id" = listed.value), listed.value LIMIT 1)
    ))
    FROM jsonb_array_elements_text("builds"::jsonb -> 'accepted') accepted
), '{}')))::text
WHERE "builds" LIKE '%"machines":[%';

-- A rollback compares only the accepted builds.
UPDATE "channel_moves" SET "from_builds" = ("from_builds"::jsonb - 'machines')::text
WHERE "from_builds" LIKE '%"machines":[%';
