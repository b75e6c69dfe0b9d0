-- AlterEnum
ALTER TYPE "TemplateState" ADD VALUE 'PREVIOUS';

-- AlterTable
ALTER TABLE "templates" ADD COLUMN     "current_since" TIMESTAMP(3),
ADD COLUMN     "kept_until" TIMESTAMP(3),
ADD COLUMN     "previous_lost_at" TIMESTAMP(3),
ADD COLUMN     "replaced_at" TIMESTAMP(3);
