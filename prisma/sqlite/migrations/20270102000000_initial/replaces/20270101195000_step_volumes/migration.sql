-- Invalid JSON counts as an empty list, so that a damaged step can still be migrated and marked as failed.
ALTER TABLE "replication_steps" ADD COLUMN "has_left_volumes" BOOLEAN NOT NULL
    GENERATED ALWAYS AS (CASE WHEN json_valid("parameters")
        THEN coalesce(json_array_length("parameters", '$.leftVolumes'), 0) > 0 ELSE false END) VIRTUAL;
ALTER TABLE "replication_steps" ADD COLUMN "has_skipped_volumes" BOOLEAN NOT NULL
    GENERATED ALWAYS AS (CASE WHEN json_valid("parameters")
        THEN coalesce(json_array_length("parameters", '$.skippedVolumes'), 0) > 0 ELSE false END) VIRTUAL;
CREATE INDEX "replication_steps_has_left_volumes_idx" ON "replication_steps"("has_left_volumes");
CREATE INDEX "replication_steps_has_skipped_volumes_idx" ON "replication_steps"("has_skipped_volumes");
