-- CreateTable
CREATE TABLE "leaving_originals" (
    "template_id" INTEGER NOT NULL,
    "name" TEXT NOT NULL,
    "generation" TEXT NOT NULL,
    "since" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "leaving_originals_pkey" PRIMARY KEY ("template_id")
);

-- CreateTable
CREATE TABLE "version_clones" (
    "version_id" INTEGER NOT NULL,
    "cluster_id" TEXT NOT NULL,
    "vmid" INTEGER NOT NULL,
    "node" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "linked" BOOLEAN NOT NULL,

    CONSTRAINT "version_clones_pkey" PRIMARY KEY ("version_id","cluster_id","vmid")
);

-- AddForeignKey
ALTER TABLE "leaving_originals" ADD CONSTRAINT "leaving_originals_template_id_fkey" FOREIGN KEY ("template_id") REFERENCES "templates"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "version_clones" ADD CONSTRAINT "version_clones_version_id_fkey" FOREIGN KEY ("version_id") REFERENCES "family_versions"("id") ON DELETE CASCADE ON UPDATE CASCADE;
