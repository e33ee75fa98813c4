io.chronik.groups.GroupsFeature
io.chronik.transactions.TransactionsFeature
