-- AlterTable
ALTER TABLE "class_machines" ADD COLUMN "image" TEXT;
ALTER TABLE "class_machines" ADD COLUMN "planned_image" TEXT;

-- Fill in the images that the records prove. A template's row describes the guest that a step cloned only if that guest
-- was discovered before the step ended, because VMIDs and rows are reused. Every other student's image stays unknown.
WITH "bases" AS (
    SELECT *, CAST(round(unixepoch(coalesce("discovered_at", "created_at"), 'subsec') * 1000) AS INTEGER) AS "since"
    FROM "templates" WHERE "is_class_template" AND "class_id" IS NOT NULL
),
"steps" AS (
    SELECT "id", "class_id", "kind", "vmid", "token", "source_vmid", "source_generation", "parameters",
        CAST(round(unixepoch("finished_at", 'subsec') * 1000) AS INTEGER) AS "at"
    FROM "replication_steps" WHERE "phase" = 'DONE' AND "class_id" IS NOT NULL
),
"students" AS (
    SELECT m."id", s."class_id", s."source_vmid", s."source_generation", s."parameters", s."at"
    FROM "class_machines" m
    JOIN "steps" s ON s."id" = (
        SELECT l."id" FROM "steps" l
        WHERE l."kind" = 'CLASS_STUDENT' AND l."class_id" = m."class_id" AND l."vmid" = m."vmid"
        ORDER BY l."at" DESC, l."id" DESC LIMIT 1
    )
    WHERE m."role" = 'STUDENT' AND m."managed" AND s."source_vmid" = m."base_vmid"
),
-- The template that each student was cloned from: by its row or, if that is gone, by the step that made it.
"sources" AS (
    SELECT s."id", s."class_id", CASE WHEN b."is_base_copy" AND b."copied_at" IS NOT NULL THEN b."since" ELSE s."at" END AS "at",
        CASE WHEN b."is_base_copy" THEN 'COPY'
            WHEN b."replicate" OR b."copied_at" IS NULL THEN 'REGISTERED' ELSE 'MADE' END AS "kind",
        CASE WHEN b."is_base_copy" THEN b."source_vmid" ELSE b."proxmox_vmid" END AS "base_vmid",
        CASE WHEN NOT b."is_base_copy" AND (b."replicate" OR b."copied_at" IS NULL)
            THEN s."source_generation" ELSE b."source_generation" END AS "generation"
    FROM "students" s
    JOIN "bases" b ON b."class_id" = s."class_id" AND b."proxmox_vmid" = s."source_vmid" AND b."since" <= s."at"
    UNION ALL
    SELECT s."id", s."class_id", c."at",
        CASE WHEN c."token" LIKE 'base-copy-%' THEN 'COPY' ELSE 'MADE' END, c."source_vmid", c."source_generation"
    FROM "students" s
    JOIN "steps" c ON c."id" = (
        SELECT l."id" FROM "steps" l
        WHERE l."kind" IN ('CLASS_BASE', 'REPLICA') AND l."class_id" = s."class_id" AND l."vmid" = s."source_vmid"
            AND l."at" <= s."at"
        ORDER BY l."at" DESC, l."id" DESC LIMIT 1
    )
    WHERE NOT EXISTS (
        SELECT 1 FROM "bases" b WHERE b."class_id" = s."class_id" AND b."proxmox_vmid" = s."source_vmid" AND b."since" <= s."at"
    ) AND (
        s."parameters" LIKE '%"sourceStep":"' || c."token" || '"%'
        OR c."parameters" LIKE '%"generation":"' || s."source_generation" || '"%'
        OR c."parameters" LIKE '%"made":"' || s."source_generation" || ' %'
    )
),
"images" AS (
    SELECT "id", json_object(
        'kind', CASE WHEN "generation" LIKE 'published-%' THEN 'PUBLICATION' ELSE 'ORIGINAL' END,
        'generation', "generation", 'isInferred', json('true')
    ) AS "image"
    FROM "sources" WHERE "kind" = 'MADE' AND "generation" IS NOT NULL
    UNION ALL
    SELECT s."id", json_object(
        'kind', 'BASE', 'vmid', b."proxmox_vmid", 'since', b."since", 'name', b."name",
        'generation', s."generation", 'isInferred', json('true')
    )
    FROM "sources" s
    JOIN "bases" b ON b."class_id" = s."class_id" AND b."proxmox_vmid" = s."base_vmid" AND b."since" <= s."at"
    WHERE s."kind" <> 'MADE' AND NOT b."is_base_copy"
)
UPDATE "class_machines" SET "image" = "images"."image" FROM "images" WHERE "images"."id" = "class_machines"."id";
