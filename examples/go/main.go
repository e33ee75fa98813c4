// Produces a record with franz-go, then consumes it in a group.
package main

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"log"
	"os"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl/scram"
)

func main() {
	if err := run(); err != nil {
		log.Fatal(err)
	}
}

func run() error {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()

	topic := cmp.Or(os.Getenv("TOPIC"), "greetings")
	options, err := connection()
	if err != nil {
		return err
	}
	client, err := kgo.NewClient(append(options, kgo.ConsumerGroup("example-go"), kgo.ConsumeTopics(topic))...)
	if err != nil {
		return err
	}
	defer client.Close()

	record := &kgo.Record{Topic: topic, Key: []byte("ann"), Value: []byte("hello from Go")}
	if err := client.ProduceSync(ctx, record).FirstErr(); err != nil {
		return err
	}

	fetches := client.PollFetches(ctx)
	if err := fetches.Err(); err != nil {
		return err
	}
	for _, record := range fetches.Records() {
		fmt.Printf("offset %d: %s\n", record.Offset, record.Value)
	}
	return client.CommitUncommittedOffsets(ctx)
}

func connection() ([]kgo.Opt, error) {
	options := []kgo.Opt{kgo.SeedBrokers(cmp.Or(os.Getenv("BOOTSTRAP_SERVERS"), "127.0.0.1:9092"))}
	caFile := os.Getenv("CA_FILE")
	if caFile == "" {
		return options, nil
	}

	// TLS and SCRAM
	ca, err := os.ReadFile(caFile)
	if err != nil {
		return nil, err
	}
	roots := x509.NewCertPool()
	if !roots.AppendCertsFromPEM(ca) {
		return nil, fmt.Errorf("no certificate in %s", caFile)
	}
	user := scram.Auth{User: os.Getenv("SASL_USERNAME"), Pass: os.Getenv("SASL_PASSWORD")}
	return append(options, kgo.DialTLSConfig(&tls.Config{RootCAs: roots}), kgo.SASL(user.AsSha512Mechanism())), nil
}
