io.chronik.search.SearchFeature
