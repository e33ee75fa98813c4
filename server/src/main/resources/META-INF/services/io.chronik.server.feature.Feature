io.chronik.groups.GroupsFeature
io.chronik.security.SecurityFeature
io.chronik.transactions.TransactionsFeature
