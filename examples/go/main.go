// A topicctl-style planner. Prints the moves and the plan that make every fourth partition a canary.
//
// usage: go run . BROKERS PODS TOPICS, with files of Kafka tool output.
package main

import (
	"context"
	"fmt"
	"log"
	"os"

	"podstripe"
)

func main() {
	log.SetFlags(0)
	var texts [3]string
	for at := range texts {
		text, err := os.ReadFile(os.Args[at+1])
		check(err)
		texts[at] = string(text)
	}

	ctx := context.Background()
	engine, err := podstripe.New(ctx)
	check(err)
	cluster, err := engine.ReadBrokers(ctx, texts[0], podstripe.BrokerMaps{Pods: texts[1]})
	check(err)
	rule := &podstripe.Canary{Pod: new("canary"), Interval: 4}
	found, err := engine.Isolate(ctx, podstripe.ReassignRequest{Brokers: cluster.Brokers, Current: texts[2], Canary: rule})
	check(err)

	for at, after := range found.Plan.Partitions {
		fmt.Printf("~ %s-%d: %v -> %v\n", after.Topic, after.Partition, found.Rollback.Partitions[at].Replicas, after.Replicas)
	}
	fmt.Printf("%d replicas are copied\n", found.Summary.ReplicasAdded)
	plan, err := engine.ToReassignmentJSON(ctx, found.Plan)
	check(err)
	fmt.Println(plan)
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
