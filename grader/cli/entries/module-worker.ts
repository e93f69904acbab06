/** The entry point of the process that judges a student's TLA+ module. */
import { serveExercises } from '../../worker/serve-exercises.ts';

await serveExercises();
