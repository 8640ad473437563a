package podstripe

import (
	"bytes"
	"context"
	"errors"
	"os"
	"runtime"
	"sync"
	"testing"
	"time"
)

// shared is one engine for all tests: it takes a while to make.
var shared = sync.OnceValues(func() (*Engine, error) { return New(context.Background()) })

func ready(t testing.TB) *Engine {
	t.Helper()
	engine, err := shared()
	if err != nil {
		t.Fatal(err)
	}
	return engine
}

// large is a request that takes a while and much memory.
func large() PlaceRequest {
	brokers := make([]Broker, 1000)
	for id := range brokers {
		brokers[id] = Broker{ID: id, Rack: InRack(string(rune('a' + id%3)))}
	}
	return PlaceRequest{
		Brokers: brokers,
		Topics:  []Topic{{Name: "t", Partitions: new(1_000_000), ReplicationFactor: 3}},
		Seed:    new(int64(42)),
	}
}

func small() PlaceRequest {
	request := large()
	request.Topics = []Topic{{Name: "t", Partitions: new(10), ReplicationFactor: 3}}
	return request
}

func TestManyGoroutinesGetTheSameAnswer(t *testing.T) {
	engine := ready(t)
	expected, err := engine.Place(t.Context(), small())
	if err != nil {
		t.Fatal(err)
	}
	var group sync.WaitGroup
	for range 8 {
		group.Go(func() {
			for range 5 {
				placed, err := engine.Place(t.Context(), small())
				if err != nil {
					t.Error(err)
				} else if placed.Topics[0].Replicas[9][0] != expected.Topics[0].Replicas[9][0] {
					t.Error("another answer")
				}
			}
		})
	}
	group.Wait()
}

func TestACallEndsWithItsContext(t *testing.T) {
	engine := ready(t)
	ctx, cancel := context.WithTimeout(t.Context(), time.Millisecond)
	defer cancel()
	if _, err := engine.Place(ctx, large()); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("%v is not the context's error", err)
	}
	if _, err := engine.Place(t.Context(), small()); err != nil {
		t.Errorf("the next call: %v", err)
	}
}

// While a call runs that takes many seconds, the collector stops all goroutines for a moment, and the call ends when it is told to.
func TestACallLeavesTheProcessToOthers(t *testing.T) {
	engine := ready(t)
	request := large()
	request.BestOf = new(100)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	done := make(chan error, 1)
	go func() {
		_, err := engine.Place(ctx, request)
		done <- err
	}()
	// Wait until the call has entered the module.
	stacks := make([]byte, 1<<20)
	for len(done) == 0 && !bytes.Contains(stacks[:runtime.Stack(stacks, true)], []byte("podstripe.ask(")) {
		runtime.Gosched()
	}
	for range 20 {
		runtime.GC()
	}
	cancel()
	select {
	case err := <-done:
		if !errors.Is(err, context.Canceled) {
			t.Errorf("the call went on until its end: %v", err)
		}
	case <-time.After(5 * time.Second):
		t.Error("the call goes on after its context")
	}
}

func TestAnEngineThatStopsSaysSoAndGoesOn(t *testing.T) {
	// Too little memory for a million partitions.
	engine, err := New(t.Context(), WithMemoryLimit(8<<20))
	if err != nil {
		t.Fatal(err)
	}
	defer engine.Close(t.Context())
	_, err = engine.Place(t.Context(), large())
	var stopped *Error
	if !errors.As(err, &stopped) || stopped.Code != ErrorInternalError || errors.Unwrap(stopped) == nil {
		t.Errorf("%v is not the error of an engine that stopped", err)
	}
	if _, err := engine.Place(t.Context(), small()); err != nil {
		t.Errorf("the next call: %v", err)
	}
}

func TestACacheIsUsedAgain(t *testing.T) {
	folder := t.TempDir()
	for range 2 {
		engine, err := New(t.Context(), WithCache(folder))
		if err != nil {
			t.Fatal(err)
		}
		if _, err := engine.Place(t.Context(), small()); err != nil {
			t.Error(err)
		}
		if err := engine.Close(t.Context()); err != nil {
			t.Error(err)
		}
	}
	if found, err := os.ReadDir(folder); err != nil || len(found) == 0 {
		t.Errorf("nothing was kept: %v", err)
	}
}

func TestASeedIsDrawnAndReported(t *testing.T) {
	engine := ready(t)
	request := small()
	request.Seed = nil
	first, err := engine.Place(t.Context(), request)
	if err != nil {
		t.Fatal(err)
	}
	second, err := engine.Place(t.Context(), request)
	if err != nil {
		t.Fatal(err)
	}
	if first.Seed == second.Seed {
		t.Errorf("twice the seed %s", first.Seed)
	}
}
