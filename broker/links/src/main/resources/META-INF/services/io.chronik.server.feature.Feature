io.chronik.links.LinksFeature
