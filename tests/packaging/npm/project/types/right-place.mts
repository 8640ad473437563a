// What the placer alone has, in the types of the whole.
import init, {
  PlacementError,
  engine,
  initSync,
  place,
  placeFlat,
  placeJson,
  toReassignmentJson,
  toReplicaAssignment,
  type FlatPlacement,
  type PlaceRequest,
  type Placement,
} from "podstripe/place";
import { init as initSlim } from "podstripe/place/slim";
import { PlacementError as WholeError, audit } from "podstripe";

await init();
await initSlim(new Uint8Array());
initSync(new Uint8Array());
const request: PlaceRequest = { brokers: [{ id: 1 }], topics: [{ name: "t", partitions: 1, replicationFactor: 1 }] };
const placed: Placement = place(request);
const flat: FlatPlacement = placeFlat(request);
toReplicaAssignment(placed, null, { allowErrors: true });
const texts: string[] = [placeJson(request), toReassignmentJson(flat), toReplicaAssignment(placed, "t"), engine().name];
const error: typeof WholeError = PlacementError;
audit({ brokers: [{ id: 1 }], current: flat });
console.log(texts, error);
