/**
 * Chapter 9: the cluster changes, one server at a time (§6, dissertation §4.1-§4.2; lab 2E).
 *
 * The goal: any majority of the old configuration and any majority of the new one have at least one server in common.
 *
 * @module
 */
import {
  type Environment,
  notWrittenYet,
  type ServerId,
  type ServerState,
  type Step,
} from './contract/index.ts';

/**
 * An administrator asks for a new configuration that adds or removes one server.
 *
 * Paper   dissertation §4.1 "When the leader receives a request to add or remove a server from its current configuration
 *         (Cold), it appends the new configuration (Cnew) as an entry in its log and replicates that entry using the
 *         normal Raft mechanism"; Ongaro, raft-dev, July 2015: "a leader may not append a new configuration entry until it
 *         has committed an entry from its current term"
 * Spec    ChangeServers(i, servers)
 *
 * Write this in lab 2E. You get the whole new configuration. Return exactly one `accepted` or `rejected`, as for a
 * command. If the leader cannot accept a change yet, return `rejected`, and the administrator asks again.
 *
 * The other rules of the dissertation's chapter 4 belong to other handlers. §4.2.2: the leader removes itself. §4.2.3:
 * a removed server does not know of its removal, and disrupts the others.
 */
export function changeServers(
  _state: ServerState,
  _servers: readonly ServerId[],
  _env: Environment,
): Step {
  return notWrittenYet('changeServers', '2E');
}
