io.chronik.console.ConsoleFeature
