SELECT 'The link from ' || "from_id" || ' to ' || "to_id" || ' is paused, because it had rules that were set through the API. '
    || 'In its entry in the clusters file, keep from, to, token, endpoints and fingerprint, and replace the other keys with these rules. '
    || 'Then reload the server, and run "template-hub link resume ' || "from_id" || ' ' || "to_id" || '". '
    || '"template-hub audit --actor upgrade --json" shows them again. The rules: ' || "edited_rules" AS "notice"
FROM "link_states"
WHERE "edited_rules" IS NOT NULL
ORDER BY "from_id", "to_id"
