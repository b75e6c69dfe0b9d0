-- AlterEnum
ALTER TYPE "HubEventKind" ADD VALUE 'VERSION_APPEARED';
ALTER TYPE "HubEventKind" ADD VALUE 'VERSION_READY';
ALTER TYPE "HubEventKind" ADD VALUE 'VERSION_REVOKED';
ALTER TYPE "HubEventKind" ADD VALUE 'CHANNEL_MOVED';

-- AlterTable
ALTER TABLE "templates" ADD COLUMN     "built_at" TIMESTAMP(3),
ADD COLUMN     "version_id" INTEGER;

-- AlterTable
ALTER TABLE "hub_events" ADD COLUMN     "channel" TEXT,
ADD COLUMN     "family" TEXT,
ADD COLUMN     "version" TEXT;

-- CreateTable
CREATE TABLE "families" (
    "id" SERIAL NOT NULL,
    "name" TEXT NOT NULL,
    "spec" TEXT NOT NULL,
    "from_file" BOOLEAN NOT NULL DEFAULT false,
    "place" INTEGER NOT NULL DEFAULT 0,
    "remarks" TEXT NOT NULL DEFAULT '[]',
    "created_at" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "updated_at" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "families_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "family_versions" (
    "id" SERIAL NOT NULL,
    "family_id" INTEGER NOT NULL,
    "name" TEXT NOT NULL,
    "appeared_at" TIMESTAMP(3) NOT NULL,
    "ready_since" TIMESTAMP(3),
    "retired_at" TIMESTAMP(3),
    "revoked_from" TIMESTAMP(3),
    "revoked_reason" TEXT,
    "revoked_by" TEXT,

    CONSTRAINT "family_versions_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "family_channels" (
    "id" SERIAL NOT NULL,
    "family_id" INTEGER NOT NULL,
    "name" TEXT NOT NULL,
    "version_id" INTEGER,
    "moved_at" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "family_channels_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "channel_moves" (
    "id" SERIAL NOT NULL,
    "family_id" INTEGER NOT NULL,
    "channel" TEXT NOT NULL,
    "at" TIMESTAMP(3) NOT NULL,
    "who" TEXT,
    "from_version" TEXT,
    "to_version" TEXT,
    "reason" TEXT,

    CONSTRAINT "channel_moves_pkey" PRIMARY KEY ("id")
);

-- CreateIndex
CREATE UNIQUE INDEX "families_name_key" ON "families"("name");

-- CreateIndex
CREATE UNIQUE INDEX "family_versions_family_id_name_key" ON "family_versions"("family_id", "name");

-- CreateIndex
CREATE INDEX "family_channels_version_id_idx" ON "family_channels"("version_id");

-- CreateIndex
CREATE UNIQUE INDEX "family_channels_family_id_name_key" ON "family_channels"("family_id", "name");

-- CreateIndex
CREATE INDEX "channel_moves_family_id_channel_idx" ON "channel_moves"("family_id", "channel");

-- CreateIndex
CREATE INDEX "templates_version_id_idx" ON "templates"("version_id");

-- AddForeignKey
ALTER TABLE "family_versions" ADD CONSTRAINT "family_versions_family_id_fkey" FOREIGN KEY ("family_id") REFERENCES "families"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "family_channels" ADD CONSTRAINT "family_channels_family_id_fkey" FOREIGN KEY ("family_id") REFERENCES "families"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "family_channels" ADD CONSTRAINT "family_channels_version_id_fkey" FOREIGN KEY ("version_id") REFERENCES "family_versions"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "channel_moves" ADD CONSTRAINT "channel_moves_family_id_fkey" FOREIGN KEY ("family_id") REFERENCES "families"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "templates" ADD CONSTRAINT "templates_version_id_fkey" FOREIGN KEY ("version_id") REFERENCES "family_versions"("id") ON DELETE SET NULL ON UPDATE CASCADE;
