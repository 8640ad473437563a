package podstripe

import (
	"encoding/json"
	"errors"
	"reflect"
	"slices"
	"testing"
)

// flattened returns what PlaceFlat must give for a result of Place.
func flattened(placed *Placement) *FlatPlacement {
	flat := &FlatPlacement{
		Seed: placed.Seed, Algorithm: placed.Algorithm, Spread: placed.Spread, Eligible: placed.Eligible,
		Warnings: placed.Warnings, Notes: placed.Notes, Topics: []FlatPlacementTopic{},
	}
	for _, topic := range placed.Topics {
		own := FlatPlacementTopic{
			Name: topic.Name, StartPartition: topic.StartPartition, ReplicationFactor: topic.ReplicationFactor,
			Exposure: topic.Exposure, Error: topic.Error,
		}
		if topic.Error == nil {
			own.Replicas, own.Specs = []int32{}, []int32{}
		}
		for _, id := range slices.Concat(topic.Replicas...) {
			own.Replicas = append(own.Replicas, int32(id))
		}
		for _, spec := range topic.Specs {
			own.Specs = append(own.Specs, int32(spec.Start), int32(spec.Count), int32(spec.Eligible))
		}
		flat.Topics = append(flat.Topics, own)
	}
	return flat
}

// placeBothWays checks that PlaceFlat and Place give the same result or the same error.
func placeBothWays(t *testing.T, name string, request PlaceRequest) (*FlatPlacement, error) {
	t.Helper()
	flat, err := ready(t).PlaceFlat(t.Context(), request)
	placed, expected := ready(t).Place(t.Context(), request)
	if !reflect.DeepEqual(err, expected) {
		t.Fatalf("%s: %#v is not %#v", name, err, expected)
	}
	if err == nil && !reflect.DeepEqual(flat, flattened(placed)) {
		t.Fatalf("%s: %v is not %v", name, plain(t, flat), plain(t, flattened(placed)))
	}
	return flat, err
}

func TestPlaceFlatEqualsPlaceOnTheTable(t *testing.T) {
	compared := 0
	for _, row := range rows(t) {
		// The table writes seeds as text.
		var request struct {
			PlaceRequest
			Seed json.Number `json:"seed"`
		}
		if row.Call != "place" || json.Unmarshal(row.Arguments[0], &request) != nil || request.Current != nil {
			continue
		}
		seed, err := request.Seed.Int64()
		if err != nil {
			t.Fatalf("%s: %v", row.Name, err)
		}
		request.PlaceRequest.Seed = &seed
		placeBothWays(t, row.Name, request.PlaceRequest)
		compared++
	}
	if compared < 3 {
		t.Errorf("only %d rows were compared", compared)
	}
}

func TestPlaceFlatSkipsFailedTopics(t *testing.T) {
	request := small()
	request.Errors = new("report")
	request.Canary = &Canary{Pod: new("canary"), Interval: 10}
	for id := range request.Brokers {
		request.Brokers[id].Pod = new([]string{"canary", "stable"}[min(id/30, 1)])
	}
	request.Brokers[0].ID = 1<<31 - 1
	request.Topics = []Topic{
		{Name: "fails-first", Partitions: new(1), ReplicationFactor: 2000},
		{Name: "shuffled", Partitions: new(5000), ReplicationFactor: 3},
		{Name: "fails-between", Partitions: new(1), ReplicationFactor: 2000},
		{Name: "empty", Partitions: new(0), ReplicationFactor: 3},
		{Name: "grown", Partitions: new(7), StartPartition: new(5), ReplicationFactor: 2},
	}
	flat, err := placeBothWays(t, "reported", request)
	if err != nil {
		t.Fatal(err)
	}
	var lengths []int
	for _, topic := range flat.Topics {
		lengths = append(lengths, len(topic.Replicas))
	}
	if !slices.Equal(lengths, []int{0, 15000, 0, 0, 14}) || flat.Topics[2].Error == nil {
		t.Errorf("the topics have %v replicas", lengths)
	}

	request.Errors = nil
	_, err = placeBothWays(t, "failed", request)
	if refused := new(Error); !errors.As(err, &refused) || refused.Code != ErrorInvalidReplicationFactor {
		t.Errorf("%v is not the first topic's error", err)
	}
}

func TestPlaceFlatRejectsCurrentTopics(t *testing.T) {
	request := small()
	request.Current = "Topic: t"
	_, err := ready(t).PlaceFlat(t.Context(), request)
	if refused := new(Error); !errors.As(err, &refused) || refused.Field != "current" {
		t.Errorf("%v is not an error about current", err)
	}
}

func TestPlaceFlatReportsTheSeedThatItDraws(t *testing.T) {
	request := small()
	request.Seed = nil
	first, err := ready(t).PlaceFlat(t.Context(), request)
	if err != nil {
		t.Fatal(err)
	}
	if second, err := ready(t).PlaceFlat(t.Context(), request); err != nil || second.Seed == first.Seed {
		t.Errorf("no other seed than %s: %v", first.Seed, err)
	}
	if err := json.Unmarshal([]byte(first.Seed), &request.Seed); err != nil {
		t.Fatal(err)
	}
	if again, _ := placeBothWays(t, "seeded", request); !reflect.DeepEqual(again, first) {
		t.Error("the reported seed gives another placement")
	}
}
