/** The entry point of a real server. */
import { serve } from '../../real-cluster/server.ts';
import { loadChoice } from '../cluster/load-choice.ts';

await serve(loadChoice);
