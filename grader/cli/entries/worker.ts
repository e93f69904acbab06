/** The entry point of a worker process: the engine with all labs. */

import { allLabs } from '../../../labs/optional.ts';
import * as library from '../../../labs/scenario-api.ts';
import { serve } from '../../worker/serve.ts';

serve(allLabs, library);
