package main

import (
	"context"
	"fmt"
	"strings"

	"github.com/twmb/franz-go/pkg/kgo"
)

// work is a share consumer that ends when it has accepted or rejected count records; see ../README.md.
func work(ctx context.Context, bootstrap, topic, group string, count int) error {
	client, err := kgo.NewClient(
		kgo.SeedBrokers(bootstrap), kgo.ClientID(group), kgo.ShareGroup(group), kgo.ConsumeTopics(topic))
	if err != nil {
		return err
	}
	defer client.Close()
	for count > 0 {
		fetches := client.PollFetches(ctx)
		if err := fetches.Err(); err != nil {
			return err
		}
		fetches.EachRecord(func(r *kgo.Record) {
			fmt.Println(string(r.Value), r.DeliveryCount())
			status := outcome(string(r.Value), r.DeliveryCount())
			r.Ack(status)
			if status != kgo.AckRelease {
				count--
			}
		})
		if err := client.FlushAcks(ctx); err != nil {
			return err
		}
	}
	return nil
}

func outcome(value string, delivery int32) kgo.AckStatus {
	switch {
	case strings.HasPrefix(value, "reject"):
		return kgo.AckReject
	case strings.HasPrefix(value, "release") && delivery == 1:
		return kgo.AckRelease
	default:
		return kgo.AckAccept
	}
}
