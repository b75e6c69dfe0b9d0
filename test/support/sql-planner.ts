/** Whether test servers use the SQL planner. With `TEST_SQL_PLANNER=false`, resolvers execute every query. */
export const sqlPlanner = process.env['TEST_SQL_PLANNER'] !== 'false';
