-- CreateTable
CREATE TABLE "link_states" (
    "from_id" TEXT NOT NULL,
    "to_id" TEXT NOT NULL,
    "rules" TEXT,
    "stored_at" DATETIME,
    "last_turn_at" DATETIME,

    PRIMARY KEY ("from_id", "to_id")
);
