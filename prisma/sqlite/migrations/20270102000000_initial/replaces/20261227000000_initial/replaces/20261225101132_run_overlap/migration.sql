ALTER TABLE "replication_runs" ADD COLUMN "overlap_bytes" BIGINT NOT NULL DEFAULT 0;
