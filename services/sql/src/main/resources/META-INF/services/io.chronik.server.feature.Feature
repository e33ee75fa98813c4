io.chronik.sql.SqlFeature
