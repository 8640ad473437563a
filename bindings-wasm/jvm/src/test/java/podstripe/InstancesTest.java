package podstripe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import run.endive.runtime.Instance;
import run.endive.wasm.types.MemoryLimits;

class InstancesTest {
  @Test
  void manyThreadsGetTheSameAnswer() {
    PlaceRequest request = Requests.place(10);
    Set<List<PlacementTopic>> answers =
        IntStream.range(0, 40)
            .parallel()
            .mapToObj(at -> Requests.PODSTRIPE.place(request).topics())
            .collect(Collectors.toSet());
    assertEquals(1, answers.size());
  }

  @Test
  void anEngineThatStopsSaysSoAndGoesOn() {
    // Too little memory for the long request, enough for the short one.
    MemoryLimits limits = new MemoryLimits(64, 128);
    Instances instances =
        new Instances(
            () ->
                Instance.builder(Core.load()).withMachineFactory(Core::create).withMemoryLimits(limits).build());
    byte[] small = "[\"copyTime\",{\"moves\":[]}]".getBytes(StandardCharsets.UTF_8);
    String numbers = "[\"copyTime\",{\"moves\":[" + "1,".repeat(500_000) + "1]}]";
    byte[] large = numbers.getBytes(StandardCharsets.UTF_8);

    byte[] answer = instances.answer("call", small);
    PodstripeException stopped = assertThrows(PodstripeException.class, () -> instances.answer("call", large));
    assertEquals(ErrorCode.INTERNAL_ERROR, stopped.code());
    assertNotNull(stopped.getCause());
    assertEquals(new String(answer, StandardCharsets.UTF_8), new String(instances.answer("call", small), StandardCharsets.UTF_8));
  }

  @Test
  void anInterruptedThreadLeavesItsCall() {
    PlaceRequest request = Requests.place(10);
    Thread.currentThread().interrupt();
    assertThrows(CancellationException.class, () -> Requests.PODSTRIPE.place(request));
    assertTrue(Thread.interrupted());
    assertEquals(1, Requests.PODSTRIPE.place(request).topics().size());
  }

  @Test
  void aSeedIsDrawnAndReported() {
    PlaceRequest request = Requests.place(10).withSeed(null);
    assertNotEquals(Requests.PODSTRIPE.place(request).seed(), Requests.PODSTRIPE.place(request).seed());
  }
}
