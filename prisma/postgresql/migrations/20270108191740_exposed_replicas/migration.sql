-- AlterEnum
ALTER TYPE "IntegrityCode" ADD VALUE 'EXPOSED';
