-- AlterEnum
ALTER TYPE "IntegrityCode" ADD VALUE 'LACKS_GRANT';
