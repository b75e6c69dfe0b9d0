CREATE TYPE "BlockerSubject" AS ENUM ('replicas', 'plan', 'link');
CREATE TYPE "BlockerKind" AS ENUM ('BLOCKED', 'FAILED', 'DEGRADED', 'PENDING');

CREATE TABLE "plan_blockers" (
    "id" SERIAL NOT NULL,
    "cluster_id" TEXT COLLATE "C" NOT NULL,
    "template_id" INTEGER,
    "subject" "BlockerSubject" NOT NULL,
    "node" TEXT COLLATE "C",
    "link_to" TEXT COLLATE "C",
    "kind" "BlockerKind" NOT NULL,
    "code" TEXT COLLATE "C" NOT NULL,
    "message" TEXT COLLATE "C" NOT NULL,
    "cause" TEXT COLLATE "C",
    "basis" TEXT COLLATE "C",
    CONSTRAINT "plan_blockers_pkey" PRIMARY KEY ("id"),
    CONSTRAINT "plan_blockers_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters" ("id") ON DELETE CASCADE ON UPDATE CASCADE,
    CONSTRAINT "plan_blockers_template_id_fkey" FOREIGN KEY ("template_id") REFERENCES "templates" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE INDEX "plan_blockers_cluster_id_idx" ON "plan_blockers"("cluster_id");
CREATE INDEX "plan_blockers_template_id_idx" ON "plan_blockers"("template_id");

-- The blockers stay valid until the first scan, so that their problems keep their acknowledgements.
INSERT INTO "plan_blockers" ("cluster_id", "template_id", "subject", "node", "kind", "code", "message")
SELECT d."cluster_id", t."id", 'replicas', d."node",
    CAST(CASE d."status" WHEN 'FAILED' THEN 'FAILED' ELSE 'BLOCKED' END AS "BlockerKind"), "reason_code", "reason"
FROM "placement_decisions" d
JOIN "templates" t ON t."cluster_id" = d."cluster_id" AND t."proxmox_vmid" = d."source_vmid" AND t."state" <> 'MISSING'
WHERE d."status" NOT IN ('EXCLUDED', 'SHARED') AND "reason_code" NOT IN ('SOURCE_UNTRUSTED', 'EXCLUDED_NODE', 'NOT_REQUIRED_BY_CLASS', 'EXCLUDED_TEMPLATE', 'NOT_SELECTED',
    'VERSION_RETIRED', 'VERSION_REVOKED', 'ON_DEMAND', 'SHARED_STORAGE', 'SAME_NAME', 'COPY_MODIFIED', 'OUTDATED_KEPT');

-- Unreadable findings counted as none, and must not stop the upgrade.
UPDATE "clusters" SET "plan_findings" = '[]' WHERE "plan_findings" NOT LIKE '[%]';

INSERT INTO "plan_blockers" ("cluster_id", "template_id", "subject", "node", "link_to", "kind", "code", "message")
SELECT c."id", t."id", CAST(CASE WHEN f.value ->> 'linkTo' IS NULL THEN 'plan' ELSE 'link' END AS "BlockerSubject"),
    f.value ->> 'node', f.value ->> 'linkTo', CAST(f.value ->> 'kind' AS "BlockerKind"), f.value ->> 'code', f.value ->> 'message'
FROM "clusters" c
CROSS JOIN jsonb_array_elements("plan_findings"::jsonb) AS f(value)
LEFT JOIN "templates" t ON t."cluster_id" = c."id" AND t."proxmox_vmid" = CAST(f.value ->> 'vmid' AS INTEGER)
    AND t."state" <> 'MISSING'
WHERE f.value ->> 'subject' IS NULL AND f.value ->> 'code' NOT IN ('POLICY_WARNING', 'COPY_MODIFIED');

DROP TABLE "placement_decisions";
DROP TYPE "PlacementDecisionStatus";

UPDATE "clusters" SET "plan_findings" = (
    SELECT coalesce(jsonb_agg(f.value), '[]')::text FROM jsonb_array_elements("plan_findings"::jsonb) AS f(value) WHERE f.value ->> 'subject' IS NOT NULL
);
ALTER TABLE "clusters" RENAME COLUMN "plan_findings" TO "scan_findings";
ALTER TABLE "clusters" ADD COLUMN "file_policy" TEXT COLLATE "C";
ALTER TABLE "clusters" ADD COLUMN "namesakes" TEXT COLLATE "C" NOT NULL DEFAULT '[]';
ALTER TABLE "clusters" ADD COLUMN "used_aliases" TEXT COLLATE "C" NOT NULL DEFAULT '[]';
