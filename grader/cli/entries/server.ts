/** The entry point of a real server. */
import { serve } from '../../student/cluster/server.ts';
import { loadChoice } from '../cluster/load-choice.ts';

await serve(loadChoice);
