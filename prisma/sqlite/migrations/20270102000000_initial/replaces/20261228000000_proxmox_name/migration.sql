ALTER TABLE "templates" ADD COLUMN "proxmox_name" TEXT NOT NULL
    GENERATED ALWAYS AS (coalesce("assigned_name", "name")) VIRTUAL;
CREATE INDEX "templates_proxmox_name_idx" ON "templates"("proxmox_name");
