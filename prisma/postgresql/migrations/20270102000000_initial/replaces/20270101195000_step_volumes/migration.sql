-- Invalid JSON counts as an empty list, so that a damaged step can still be migrated and marked as failed.
CREATE OR REPLACE FUNCTION has_json_items(document TEXT, list_key TEXT) RETURNS BOOLEAN LANGUAGE plpgsql IMMUTABLE AS $$
BEGIN
    -- PostgreSQL rejects escaped NULs and unpaired surrogates, which a quoted error message may contain.
    -- The content of strings does not matter here, so Unicode escapes are replaced with a harmless one.
    RETURN coalesce(json_array_length(replace(document, E'\\u', E'\\t')::json -> list_key), 0) > 0;
EXCEPTION WHEN data_exception THEN
    RETURN false;
END
$$;
ALTER TABLE "replication_steps" ADD COLUMN "has_left_volumes" BOOLEAN NOT NULL
    GENERATED ALWAYS AS (has_json_items("parameters", 'leftVolumes')) STORED;
ALTER TABLE "replication_steps" ADD COLUMN "has_skipped_volumes" BOOLEAN NOT NULL
    GENERATED ALWAYS AS (has_json_items("parameters", 'skippedVolumes')) STORED;
CREATE INDEX "replication_steps_has_left_volumes_idx" ON "replication_steps"("has_left_volumes");
CREATE INDEX "replication_steps_has_skipped_volumes_idx" ON "replication_steps"("has_skipped_volumes");
