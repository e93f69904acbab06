export function lastIndex({ log }: Log): number {
  return log.length;
}

export function lastTerm({ log }: Log): number {
  return log.at(-1)?.term ?? 0;
}
