-- CreateTable
CREATE TABLE "leaving_originals" (
    "template_id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "name" TEXT NOT NULL,
    "generation" TEXT NOT NULL,
    "since" DATETIME NOT NULL,
    CONSTRAINT "leaving_originals_template_id_fkey" FOREIGN KEY ("template_id") REFERENCES "templates" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);

-- CreateTable
CREATE TABLE "version_clones" (
    "version_id" INTEGER NOT NULL,
    "cluster_id" TEXT NOT NULL,
    "vmid" INTEGER NOT NULL,
    "node" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "linked" BOOLEAN NOT NULL,

    PRIMARY KEY ("version_id", "cluster_id", "vmid"),
    CONSTRAINT "version_clones_version_id_fkey" FOREIGN KEY ("version_id") REFERENCES "family_versions" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
