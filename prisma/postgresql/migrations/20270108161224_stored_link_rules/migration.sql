-- Link rules come only from the clusters file. A link that still has stored rules stays paused, and the audit log keeps them.
INSERT INTO "audit_events" ("at", "actor", "action", "input", "target", "outcome")
SELECT now() AT TIME ZONE 'UTC', 'upgrade', 'pauseLink',
    '{"fromClusterId":"' || "from_id" || '","toClusterId":"' || "to_id" || '","rules":' || "edited_rules" || '}',
    'link ' || "from_id" || ' to ' || "to_id", 'DONE'
FROM "link_states"
WHERE "edited_rules" IS NOT NULL
ORDER BY "from_id", "to_id";

UPDATE "link_states" SET "paused_at" = now() AT TIME ZONE 'UTC'
WHERE "edited_rules" IS NOT NULL AND "paused_at" IS NULL;

ALTER TABLE "link_states" DROP COLUMN "edited_rules";
