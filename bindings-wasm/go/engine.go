package podstripe

import (
	"bytes"
	"context"
	_ "embed"
	"errors"
	"fmt"
	"math/rand/v2"
	"runtime"
	"sync"
	"sync/atomic"

	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"
)

// The core, by tools/hosts-build. bindings-wasm/portable/README.md has the contract that this file keeps.
//
//go:embed podstripe.wasm
var module []byte

const (
	pageBytes = 64 << 10
	// An instance keeps the memory of its largest call. One with more than this is not kept.
	keptBytes = 64 << 20
	// What WebAssembly can address.
	maxPages = 1 << 16
)

// ErrClosed is returned by calls made after [Engine.Close].
var ErrClosed = errors.New("podstripe: the engine is closed")

// An Engine runs calls. It is safe for concurrent use.
type Engine struct {
	runtime  wazero.Runtime
	compiled wazero.CompiledModule
	running  sync.WaitGroup
	closed   atomic.Bool

	mutex sync.Mutex
	idle  []api.Module
}

// New creates an engine. This takes about a second of CPU time, so reuse it. With [WithCache], the cost is paid once
// per machine.
func New(ctx context.Context, options ...Option) (*Engine, error) {
	// Otherwise a call would hold up Go's garbage collector, and with it the whole process, and its context could not end it. For
	// that the runtime checks the context in every loop, which takes a call for a million partitions from 1.4 seconds to 1.8.
	config := wazero.NewRuntimeConfig().WithCloseOnContextDone(true)
	for _, option := range options {
		var err error
		if config, err = option(config); err != nil {
			return nil, fmt.Errorf("podstripe: %w", err)
		}
	}
	engine := &Engine{runtime: wazero.NewRuntimeWithConfig(ctx, config)}
	var err error
	if engine.compiled, err = engine.runtime.CompileModule(ctx, module); err != nil {
		return nil, errors.Join(fmt.Errorf("podstripe: %w", err), engine.Close(ctx))
	}
	return engine, nil
}

// An Option configures [New].
type Option func(wazero.RuntimeConfig) (wazero.RuntimeConfig, error)

// WithCache caches compiled code in a directory, creating it if needed. Use it in short-lived programs.
func WithCache(folder string) Option {
	return func(config wazero.RuntimeConfig) (wazero.RuntimeConfig, error) {
		cache, err := wazero.NewCompilationCacheWithDir(folder)
		if err != nil {
			return nil, err
		}
		return config.WithCompilationCache(cache), nil
	}
}

// WithMemoryLimit limits the memory per call, in bytes. A call that exceeds it returns an [*Error].
func WithMemoryLimit(limit uint32) Option {
	return func(config wazero.RuntimeConfig) (wazero.RuntimeConfig, error) {
		return config.WithMemoryLimitPages(min(limit/pageBytes, maxPages)), nil
	}
}

// Close waits for running calls and releases the engine's resources.
func (engine *Engine) Close(ctx context.Context) error {
	engine.closed.Store(true)
	engine.running.Wait()
	return engine.runtime.Close(ctx)
}

// answer has a request answered by an instance that nobody else uses. One that stopped in the middle of a call is not used again.
func (engine *Engine) answer(ctx context.Context, export string, request []byte) ([]byte, error) {
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	if engine.closed.Load() {
		return nil, ErrClosed
	}
	engine.running.Add(1)
	defer engine.running.Done()
	instance, err := engine.take(ctx)
	if err != nil {
		return nil, stopped(err)
	}
	answer, err := ask(ctx, instance, export, request)
	// The runtime closes an instance whose context ends, even if its answer is there.
	if ended := ctx.Err(); ended != nil {
		return nil, errors.Join(ended, instance.Close(ctx))
	}
	if err != nil {
		return nil, stopped(errors.Join(err, instance.Close(ctx)))
	}
	return answer, engine.put(ctx, instance)
}

func (engine *Engine) take(ctx context.Context) (api.Module, error) {
	engine.mutex.Lock()
	defer engine.mutex.Unlock()
	if last := len(engine.idle) - 1; last >= 0 {
		instance := engine.idle[last]
		engine.idle = engine.idle[:last]
		return instance, nil
	}
	// Without a name there may be many.
	return engine.runtime.InstantiateModule(ctx, engine.compiled, wazero.NewModuleConfig().WithName(""))
}

func (engine *Engine) put(ctx context.Context, instance api.Module) error {
	engine.mutex.Lock()
	defer engine.mutex.Unlock()
	if len(engine.idle) < runtime.GOMAXPROCS(0) && instance.Memory().Size() <= keptBytes {
		engine.idle = append(engine.idle, instance)
		return nil
	}
	return instance.Close(ctx)
}

// ask hands a request over, and copies the answer.
func ask(ctx context.Context, instance api.Module, export string, request []byte) ([]byte, error) {
	call := func(name string, arguments ...uint64) (uint64, error) {
		results, err := instance.ExportedFunction(name).Call(ctx, arguments...)
		if err != nil || len(results) == 0 {
			return 0, err
		}
		return results[0], nil
	}
	length := uint64(len(request))
	allocated, err := call("allocate", length)
	if err != nil {
		return nil, err
	}
	if allocated == 0 || !instance.Memory().Write(uint32(allocated), request) {
		return nil, fmt.Errorf("no memory for a request of %d bytes", length)
	}
	answered, err := call(export, allocated, length, rand.Uint64())
	if err != nil {
		return nil, err
	}
	address, size := uint32(answered>>32), uint32(answered)
	view, ok := instance.Memory().Read(address, size)
	if !ok {
		return nil, fmt.Errorf("a result of %d bytes is out of memory bounds", size)
	}
	answer := bytes.Clone(view)
	_, err = call("free", uint64(address), uint64(size))
	return answer, err
}
