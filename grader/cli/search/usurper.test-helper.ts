import { raftText } from '../../sandbox/submissions.test-helper.ts';
import { freshState } from '../../trace/events.test-helper.ts';

/** A server that becomes leader without votes. */
export const USURPER = raftText({
  top: `const start = ${JSON.stringify(freshState)};`,
  restart: `return { state: start, effects: [{ type: 'setTimer', timer: 'election', ms: 200 }] };`,
}).replace(
  'electionTimeout: (state) => ({ state, effects: [] })',
  "electionTimeout: (state) => ({ state: { ...state, currentTerm: 1, role: 'leader' }, effects: [] })",
);
