CREATE TABLE "plan_blockers" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "cluster_id" TEXT NOT NULL,
    "template_id" INTEGER,
    "subject" TEXT NOT NULL,
    "node" TEXT,
    "link_to" TEXT,
    "kind" TEXT NOT NULL,
    "code" TEXT NOT NULL,
    "message" TEXT NOT NULL,
    "cause" TEXT,
    "basis" TEXT,
    CONSTRAINT "plan_blockers_cluster_id_fkey" FOREIGN KEY ("cluster_id") REFERENCES "clusters" ("id") ON DELETE CASCADE ON UPDATE CASCADE,
    CONSTRAINT "plan_blockers_template_id_fkey" FOREIGN KEY ("template_id") REFERENCES "templates" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE INDEX "plan_blockers_cluster_id_idx" ON "plan_blockers"("cluster_id");
CREATE INDEX "plan_blockers_template_id_idx" ON "plan_blockers"("template_id");

-- The blockers stay valid until the first scan, so that their problems keep their acknowledgements.
INSERT INTO "plan_blockers" ("cluster_id", "template_id", "subject", "node", "kind", "code", "message")
SELECT d."cluster_id", t."id", 'replicas', d."node",
    CAST(CASE d."status" WHEN 'FAILED' THEN 'FAILED' ELSE 'BLOCKED' END AS TEXT), "reason_code", "reason"
FROM "placement_decisions" d
JOIN "templates" t ON t."cluster_id" = d."cluster_id" AND t."proxmox_vmid" = d."source_vmid" AND t."state" <> 'MISSING'
WHERE d."status" NOT IN ('EXCLUDED', 'SHARED') AND "reason_code" NOT IN ('SOURCE_UNTRUSTED', 'EXCLUDED_NODE', 'NOT_REQUIRED_BY_CLASS', 'EXCLUDED_TEMPLATE', 'NOT_SELECTED',
    'VERSION_RETIRED', 'VERSION_REVOKED', 'ON_DEMAND', 'SHARED_STORAGE', 'SAME_NAME', 'COPY_MODIFIED', 'OUTDATED_KEPT');

-- Unreadable findings counted as none, and must not stop the upgrade.
UPDATE "clusters" SET "plan_findings" = '[]' WHERE "plan_findings" NOT LIKE '[%]';

INSERT INTO "plan_blockers" ("cluster_id", "template_id", "subject", "node", "link_to", "kind", "code", "message")
SELECT c."id", t."id", CAST(CASE WHEN f.value ->> 'linkTo' IS NULL THEN 'plan' ELSE 'link' END AS TEXT),
    f.value ->> 'node', f.value ->> 'linkTo', CAST(f.value ->> 'kind' AS TEXT), f.value ->> 'code', f.value ->> 'message'
FROM "clusters" c
CROSS JOIN json_each("plan_findings") AS f
LEFT JOIN "templates" t ON t."cluster_id" = c."id" AND t."proxmox_vmid" = CAST(f.value ->> 'vmid' AS INTEGER)
    AND t."state" <> 'MISSING'
WHERE f.value ->> 'subject' IS NULL AND f.value ->> 'code' NOT IN ('POLICY_WARNING', 'COPY_MODIFIED');

DROP TABLE "placement_decisions";

UPDATE "clusters" SET "plan_findings" = (
    SELECT json_group_array(json(f.value)) FROM json_each("plan_findings") AS f WHERE f.value ->> 'subject' IS NOT NULL
);
ALTER TABLE "clusters" RENAME COLUMN "plan_findings" TO "scan_findings";
ALTER TABLE "clusters" ADD COLUMN "file_policy" TEXT;
ALTER TABLE "clusters" ADD COLUMN "namesakes" TEXT NOT NULL DEFAULT '[]';
ALTER TABLE "clusters" ADD COLUMN "used_aliases" TEXT NOT NULL DEFAULT '[]';
