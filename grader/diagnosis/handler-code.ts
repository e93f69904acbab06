/**
 * Finds the student's handler among the sites that a step has run. A helper may be correct and misused, so a report also
 * names the handler's call of it.
 */
import { isOneLiner, mentions } from './decision.ts';
import { isOwn } from './origin.ts';
import type { ProbedCode } from './probed-code.ts';
import type { ProbeSite } from './probes.ts';
import type { FileLine } from './program.ts';
import { isInside } from './quotes/line-values.ts';

export interface HandlerCode {
  isInHandler(site: ProbeSite): boolean;
  /** If the handler only dispatches, the code that has asked for the function of a line, from the inside out. */
  usersOf(line: FileLine): readonly (ProbeSite | undefined)[];
}

/** @param handler - Its name in the contract. */
export function handlerCodeOf(
  { parsed }: ProbedCode,
  ran: readonly ProbeSite[],
  handler: string,
): HandlerCode {
  const hasHandlerName = ({ within }: ProbeSite): boolean =>
    within !== null && parsed.nameOf(within.id) === handler;
  // In `{ electionTimeout: startElection }`, the handler has another name. It is then the function that ran first.
  const entry = ran.some(hasHandlerName) ? undefined : ran.find(isOwn);
  if (entry === undefined) return { isInHandler: hasHandlerName, usersOf: () => [] };
  if (!isOneLiner(entry))
    return { isInHandler: ({ within }) => within?.node === entry.within?.node, usersOf: () => [] };

  // A function of one line only dispatches, as in a Raft that is built from combinators. In `when(hasWon,
  // becomeLeader)`, a general helper makes the call. So the user of a function is the last site that ran and names it.
  const userOf = (site: ProbeSite | undefined): ProbeSite | undefined => {
    const name = site && parsed.declaredNameAround(site.node);
    if (name === undefined) return undefined;
    const uses = ran.filter(
      ({ node, use }) =>
        use.kind !== 'statement' &&
        mentions(node, [name]) &&
        parsed.declaredNameAround(node) !== name,
    );
    // The innermost expression of the last use has the most exact line.
    const outer = uses.at(-1);
    return outer && uses.find(({ node }) => isInside(node, outer.node));
  };
  return {
    isInHandler: () => false,
    usersOf({ file, line }) {
      const user = userOf(ran.findLast(({ place }) => place.file === file && place.line === line));
      return [user, userOf(user)];
    },
  };
}
