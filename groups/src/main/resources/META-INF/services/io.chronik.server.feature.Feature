io.chronik.groups.GroupsFeature
