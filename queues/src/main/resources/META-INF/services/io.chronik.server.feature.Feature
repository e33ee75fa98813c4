io.chronik.queues.QueuesFeature
