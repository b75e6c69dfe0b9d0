ALTER TABLE "templates" ADD COLUMN "proxmox_name" TEXT COLLATE "C" NOT NULL
    GENERATED ALWAYS AS (coalesce("assigned_name", "name")) STORED;
CREATE INDEX "templates_proxmox_name_idx" ON "templates"("proxmox_name");
