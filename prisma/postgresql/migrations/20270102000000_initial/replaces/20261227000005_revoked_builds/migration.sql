CREATE TABLE "revoked_builds" (
    "build_id" TEXT COLLATE "C" NOT NULL,
    "machine_id" TEXT COLLATE "C",
    "revoked_from" TIMESTAMP(3),
    "revokes_later" BOOLEAN NOT NULL DEFAULT false,
    "unrevoked_at" TIMESTAMP(3),

    CONSTRAINT "revoked_builds_pkey" PRIMARY KEY ("build_id")
);

-- A version's builds are those that it has accepted and those of its current members.
INSERT INTO "revoked_builds" ("build_id", "machine_id", "revoked_from", "revokes_later", "unrevoked_at")
SELECT b."build_id",
    coalesce(
        (SELECT min(t."machine_id") FROM "templates" t
         WHERE t."build_id" = b."build_id" AND NOT t."is_replica" AND NOT t."is_class_template" AND t."source_cluster_id" IS NULL),
        min((CASE WHEN v."builds" LIKE '{%' THEN v."builds" END)::jsonb -> 'machines' ->> 0)
    ),
    min(v."revoked_from"),
    coalesce(bool_and(v."revokes_later") FILTER (WHERE v."revoked_from" IS NOT NULL), false),
    max(v."unrevoked_at")
FROM (
    SELECT v."id" AS "version_id", accepted.value AS "build_id"
    FROM "family_versions" v, jsonb_array_elements_text((CASE WHEN v."builds" LIKE '{%' THEN v."builds" END)::jsonb -> 'accepted') accepted
    UNION
    SELECT "version_id", coalesce("build_id", 'template ' || "id") FROM "templates" WHERE "version_id" IS NOT NULL
) b
JOIN "family_versions" v ON v."id" = b."version_id"
WHERE v."revoked_from" IS NOT NULL OR v."unrevoked_at" IS NOT NULL
GROUP BY b."build_id";

ALTER TABLE "family_versions" DROP COLUMN "unrevoked_at";

ALTER TABLE "channel_moves" ADD COLUMN "database_id" TEXT COLLATE "C";
UPDATE "channel_moves" SET "database_id" = (SELECT max("database_id") FROM "recovery_states");
