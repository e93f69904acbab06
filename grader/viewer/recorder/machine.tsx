/** The state machine of a server, in the table of the servers. */
import { shortened } from '../../base/text/shortened.ts';
import type { RingServer } from '../ring/cluster-at.ts';
import { commandText } from '../ring/texts.ts';

const COMMANDS_SHOWN = 2;
const COMMAND_LENGTH_MAX = 9;

/** The last commands that it has applied, and the index that it has reached. */
export function Machine({ of: server }: { readonly of: RingServer | undefined }) {
  if (server === undefined || server.state === null) return null;
  const { applied, state } = server;
  const last = applied.slice(-COMMANDS_SHOWN).map(commandText);
  const shown = last.map((text) => shortened(text, COMMAND_LENGTH_MAX));
  const earlier = applied.length > last.length ? ['…'] : [];
  return (
    <span class="machine-box" title={[...earlier, ...last].join(', ')}>
      {applied.length === 0 ? 'empty' : [...earlier, ...shown].join(', ')}
      {state.lastApplied > 0 && <small> · index {state.lastApplied}</small>}
    </span>
  );
}
