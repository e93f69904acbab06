/** A change to the work that is refused. The message tells the user what to do, and the work is as it was. */
export class WorkError extends Error {}
