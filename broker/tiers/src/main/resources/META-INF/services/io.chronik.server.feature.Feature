io.chronik.tiers.TiersFeature
