-- CreateTable
CREATE TABLE "servers" (
    "owner" TEXT NOT NULL PRIMARY KEY,
    "cluster_ids" TEXT NOT NULL,
    "started_at" DATETIME NOT NULL,
    "expires_at" DATETIME NOT NULL
);
