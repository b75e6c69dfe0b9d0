-- RunOutcome gains BLOCKED. SQLite stores enums as text, so no table changes.
SELECT 1;
