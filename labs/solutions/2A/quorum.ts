/** Half is not enough: the other half could elect a leader, too. */
export function isQuorum(supporters: readonly ServerId[], servers: readonly ServerId[]): boolean {
  return servers.filter((server) => supporters.includes(server)).length > servers.length / 2;
}
