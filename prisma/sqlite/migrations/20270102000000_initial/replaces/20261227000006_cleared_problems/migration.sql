ALTER TABLE "problem_records" ADD COLUMN "cleared" BOOLEAN NOT NULL DEFAULT false;
