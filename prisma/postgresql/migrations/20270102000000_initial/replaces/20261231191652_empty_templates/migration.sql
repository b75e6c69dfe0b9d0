-- AlterEnum
ALTER TYPE "IntegrityCode" ADD VALUE 'EMPTY';
