// The worker that draws the first answer. It needs only the small module of `podstripe/place`.
import { init } from "podstripe/place";
import { serve } from "podstripe/worker/channel";
import { preview } from "../compute/answers/preview.js";

serve(init, { preview });
