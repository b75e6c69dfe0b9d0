-- IntegrityCode gains RESTORED. SQLite stores enums as text, so no table changes.
SELECT 1;
