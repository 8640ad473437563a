package podstripe;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import run.endive.runtime.ByteArrayMemory;
import run.endive.runtime.Instance;
import run.endive.runtime.Memory;
import run.endive.runtime.WasmInterruptedException;
import run.endive.wasm.WasmEngineException;

/**
 * Instances of the core, which answer one request at a time each. bindings-wasm/portable/README.md has the contract that this
 * class keeps.
 */
final class Instances {
  /** An instance keeps the memory of its largest call. One with more than this is not kept. */
  private static final int KEPT_PAGES = (64 << 20) / Memory.PAGE_SIZE;

  private final ArrayBlockingQueue<Instance> idle = new ArrayBlockingQueue<>(Runtime.getRuntime().availableProcessors());
  private final Supplier<Instance> made;

  Instances() {
    // The default memory is a ByteBuffer, whose accesses are slower.
    this(() -> Instance.builder(Core.load()).withMachineFactory(Core::create).withMemoryFactory(ByteArrayMemory::new).build());
  }

  Instances(Supplier<Instance> made) {
    this.made = made;
  }

  /** Returns an export's response to a request. An instance that stopped in the middle of a call is not used again. */
  byte[] answer(String export, byte[] request) {
    Instance kept = idle.poll();
    try {
      Instance instance = kept == null ? made.get() : kept;
      byte[] answer = answer(instance, export, request);
      if (instance.memory().pages() <= KEPT_PAGES) {
        idle.offer(instance);
      }
      return answer;
    } catch (WasmInterruptedException cause) {
      throw (CancellationException) new CancellationException("the thread was interrupted").initCause(cause);
    } catch (WasmEngineException | StackOverflowError | OutOfMemoryError cause) {
      throw stopped(cause);
    }
  }

  private static byte[] answer(Instance instance, String export, byte[] request) {
    long allocated = instance.export("allocate").apply(request.length)[0];
    if (allocated == 0) {
      throw new OutOfMemoryError("no memory for a request of " + request.length + " bytes");
    }
    instance.memory().write((int) allocated, request);
    long random = ThreadLocalRandom.current().nextLong();
    long answered = instance.export(export).apply(allocated, request.length, random)[0];
    int address = (int) (answered >>> 32);
    int length = (int) answered;
    byte[] answer = instance.memory().readBytes(address, length);
    instance.export("free").apply(address, length);
    return answer;
  }

  private static PodstripeException stopped(Throwable cause) {
    String message = "a bug in podstripe, please report it: the engine stopped (" + cause.getMessage() + ")";
    ErrorDetails details = new ErrorDetails(ErrorCode.INTERNAL_ERROR, message).withKafkaCode(-1L);
    String json = new String(Podstripe.written(details), StandardCharsets.UTF_8);
    return new PodstripeException(details, json, cause);
  }
}
