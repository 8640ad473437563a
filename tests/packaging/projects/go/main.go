package main

import (
	"context"
	"fmt"
	"os"

	"podstripe"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func main() {
	ctx := context.Background()
	engine := must(podstripe.New(ctx))
	cluster := must(engine.ReadBrokers(ctx, string(must(os.ReadFile(os.Args[1]))), podstripe.BrokerMaps{}))
	placed := must(engine.Place(ctx, podstripe.PlaceRequest{
		Brokers: cluster.Brokers,
		Topics:  []podstripe.Topic{{Name: "orders", Partitions: new(4), ReplicationFactor: 3}},
		Seed:    new(int64(42)),
	}))
	fmt.Println(must(engine.ToReplicaAssignment(ctx, placed, "orders")))
}
