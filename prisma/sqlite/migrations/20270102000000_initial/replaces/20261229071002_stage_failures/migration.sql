-- CreateTable
CREATE TABLE "stage_failures" (
    "stage" TEXT NOT NULL PRIMARY KEY,
    "failures" INTEGER NOT NULL
);
