-- SQLite stores an enum as text, so the new value of "IntegrityCode" changes no table.
SELECT 1;
