-- A stored policy includes every default, so `separate` shows a choice only if the clusters file has it too.
UPDATE "replication_policies"
SET "policy" = replace("policy", '"sameName":"separate"', '"sameName":"merge"')
WHERE "cluster_id" NOT IN (SELECT "id" FROM "clusters" WHERE "file_policy" LIKE '%"sameName":"separate"%');
