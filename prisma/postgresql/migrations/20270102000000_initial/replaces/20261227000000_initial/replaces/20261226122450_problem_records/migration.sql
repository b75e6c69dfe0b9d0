-- CreateEnum
CREATE TYPE "ProblemSeverity" AS ENUM ('ERROR', 'WARNING', 'INFO');

-- AlterEnum
ALTER TYPE "HubEventKind" ADD VALUE 'PROBLEM_OPENED';
ALTER TYPE "HubEventKind" ADD VALUE 'PROBLEM_RESOLVED';

-- AlterTable
ALTER TABLE "hub_events" ADD COLUMN     "problem" TEXT COLLATE "C";

-- CreateTable
CREATE TABLE "problem_records" (
    "key" TEXT COLLATE "C" NOT NULL,
    "cluster_id" TEXT COLLATE "C",
    "since" TIMESTAMP(3) NOT NULL,
    "severity" "ProblemSeverity" NOT NULL,
    "nodes" TEXT COLLATE "C" NOT NULL,
    "details" TEXT COLLATE "C" NOT NULL,
    "announced" BOOLEAN NOT NULL,
    "announce_at" TIMESTAMP(3),
    "acknowledged" BOOLEAN NOT NULL,
    "acknowledged_until" TIMESTAMP(3),

    CONSTRAINT "problem_records_pkey" PRIMARY KEY ("key")
);
