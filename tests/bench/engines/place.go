// The Go worker of tests/bench/placement.py.
package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"log"
	"os"
	"syscall"
	"time"

	"podstripe"
)

func main() {
	ctx := context.Background()
	engine, err := podstripe.New(ctx)
	check(err)
	lines := bufio.NewScanner(os.Stdin)
	lines.Buffer(nil, 1<<20)
	for lines.Scan() {
		mode, text, _ := bytes.Cut(lines.Bytes(), []byte(" "))
		var request podstripe.PlaceRequest
		check(json.Unmarshal(text, &request))
		start := cpuTime()
		placed, err := engine.PlaceFlat(ctx, request)
		elapsed := cpuTime() - start
		check(err)
		if string(mode) == "crc" {
			sum := crc32.NewIEEE()
			check(binary.Write(sum, binary.LittleEndian, placed.Topics[0].Replicas))
			fmt.Println(sum.Sum32())
		} else {
			fmt.Println(elapsed.Seconds() * 1000)
		}
	}
	check(lines.Err())
}

func cpuTime() time.Duration {
	var usage syscall.Rusage
	check(syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
