// The worker for everything that needs the full module.
import { init } from "podstripe";
import { serve } from "podstripe/worker/channel";
import { ANSWERS } from "../compute/answers/index.js";

serve(init, ANSWERS);
