-- AlterTable
ALTER TABLE "hub_events" ADD COLUMN "problem" TEXT;

-- CreateTable
CREATE TABLE "problem_records" (
    "key" TEXT NOT NULL PRIMARY KEY,
    "cluster_id" TEXT,
    "since" DATETIME NOT NULL,
    "severity" TEXT NOT NULL,
    "nodes" TEXT NOT NULL,
    "details" TEXT NOT NULL,
    "announced" BOOLEAN NOT NULL,
    "announce_at" DATETIME,
    "acknowledged" BOOLEAN NOT NULL,
    "acknowledged_until" DATETIME
);
