package podstripe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static podstripe.Requests.PODSTRIPE;

import org.junit.jupiter.api.Test;

class ExportTest {
  @Test
  void aResultWithAnErrorIsExportedOnlyOnRequest() {
    Placement placed = PODSTRIPE.place(Requests.place(10).withCanary(new Canary(10).withPod("missing")));
    assertEquals(
        ErrorCode.EXPORT_REFUSED,
        assertThrows(PodstripeException.class, () -> PODSTRIPE.toReassignmentJson(placed)).code());
    assertEquals(
        ErrorCode.EXPORT_REFUSED,
        assertThrows(PodstripeException.class, () -> PODSTRIPE.toReplicaAssignment(placed, null)).code());
    assertTrue(PODSTRIPE.toReassignmentJson(placed, ExportOptions.ALLOW_ERRORS).contains("\"partition\":9"));
    assertEquals(10, PODSTRIPE.toReplicaAssignment(placed, null, ExportOptions.ALLOW_ERRORS).split(",").length);
  }
}
