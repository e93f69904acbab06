/** The processes that check models. V8 ends one if its heap is full, and a new one then takes over. */

import { InstallationError } from '../../run/installation-error.ts';
import { TaskEnd, TaskProcess } from '../../sandbox/process/task-process.ts';
import { taskWorkerArgs } from '../places.ts';

/** Returns a child process that answers orders to check a model. */
export function checkerProcess<Order extends object, Answer>(
  kind: 'models' | 'mistakes',
): TaskProcess<Order, Answer> {
  // The checker never frees a value, so a process is replaced once its heap has grown past `heapBytesKept`.
  return new TaskProcess({
    args: taskWorkerArgs(kind),
    stderr: 'pipe',
    heapBytesKept: 500 * 2 ** 20,
  });
}

/** A handler for `catch`: returns `null` if a checker has run out of memory, and throws otherwise. */
export function nullIfOutOfMemory(error: Error): null {
  if (error instanceof InstallationError) throw error;
  if (error instanceof TaskEnd && error.limit === 'memory') return null;
  const how = error instanceof TaskEnd ? error.how : error.stack;
  throw new InstallationError(`a checker ended with ${how}`);
}
