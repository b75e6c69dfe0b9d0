-- CreateTable
CREATE TABLE "link_states" (
    "from_id" TEXT NOT NULL,
    "to_id" TEXT NOT NULL,
    "rules" TEXT,
    "stored_at" TIMESTAMP(3),
    "last_turn_at" TIMESTAMP(3),

    CONSTRAINT "link_states_pkey" PRIMARY KEY ("from_id","to_id")
);
