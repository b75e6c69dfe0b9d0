-- AlterTable
ALTER TABLE "classes" ADD COLUMN     "owner" TEXT COLLATE "C",
ADD COLUMN     "owner_id" TEXT COLLATE "C";

-- AlterTable
ALTER TABLE "class_machines" ADD COLUMN     "proxmox_user" TEXT COLLATE "C";
