/** A new timeout for each election keeps two servers from splitting the vote again and again. */
export function armElectionTimer(env: Environment): SetTimer {
  const range = electionTimeoutMaxMs - electionTimeoutMinMs;
  return setTimer('election', electionTimeoutMinMs + Math.floor(env.random() * range));
}
