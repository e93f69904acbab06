/**
 * The form of a handout or a hint for one language. The sentences hold for both languages, and only the names of files
 * and handlers change.
 *
 * A page marks the few passages that only one language gets. The marks stand alone between empty lines:
 *
 *     <!-- TypeScript -->                  ...  <!-- end -->
 *     <!-- Go -->                          ...  <!-- end -->
 *     <details><summary>In Go</summary>    ...  </details>
 *
 * The site and GitHub show all passages, and fold those of the last form.
 */

const PASSAGE =
  /^(?:<!-- (TypeScript|Go) -->|<details><summary>In Go<\/summary>)\n\n(.*?\n\n)(?:<!-- end -->|<\/details>)\n\n/gms;

/** The files that the Go skeleton has under the same name. Lab 3 has its own `service/effects.ts`. */
const FILE =
  /(?<![\w.-]|service\/)(raft|log|term|election|replication|commit|restart|snapshot|configuration|membership|timing|quorum|assert|effects|data|messages)\.ts\b/g;

/** The names that Go exports, and so begins with a capital letter. A quoted report has no backticks, and keeps its names. */
const EXPORTED =
  /(?<=`)(?:(?:election|heartbeat)Timeout|handle(?:RequestVote|AppendEntries|InstallSnapshot|Custom)\w*|clientRequest|takeSnapshot|changeServers)\b|(?<=`(?:env|Environment|Snapshot)\.)(?:random|servers)\b/g;

/** The functions of layers whose work another name does in Go. */
const RENAMED = new Map([
  ['withLearners', 'Joint'],
  ['keepVoters', 'TakeSnapshot'],
  ['checkQuorum', 'Steady.ElectionTimeout'],
]);

/** The exported names of lab 3, at the start of a piece of code or after a dot. */
const EXPORTED_IN_SERVICE =
  /(?<=`(?:\w+\.)*)(?:call|receive|timeout|proposed|apply|restore|statusChanged|replicated|lastApplied|id|servers|random|raft|role|currentTerm|commitIndex|leaderId|limits|logEntries|accepted|term|payload|kind|command)\b(?!-)|(?<=limits\.)sessions\b/g;

/** The code of lab 3 that Go spells in another way. */
const RENAMED_IN_SERVICE = new Map(
  Object.entries({
    start: 'startService',
    receiveReply: 'Client.Receive',
    sendPacket: 'env.Send',
    setTimer: 'SetTimer',
    propose: 'env.Propose',
    saveSnapshot: 'env.Snapshot',
    returnOutput: 'env.Return',
    giveUp: 'env.GiveUp',
    'state.replicated': 's.Replicated',
    null: 'nil',
    "'command'": 'contract.Command',
    "'leader'": 'contract.Leader',
  }),
);

/**
 * Returns a text as a student of this language reads it. Every language but Go gets the form for TypeScript.
 *
 * @param isOfService - True for a text of lab 3. There `apply` is a handler, which Go exports.
 */
export function inLanguage(text: string, language: string, isOfService = false): string {
  const isGo = language === 'go';
  const chosen = text.replace(PASSAGE, (_, owner: string | undefined, passage: string) =>
    (owner === 'TypeScript') === isGo ? '' : passage,
  );
  if (!isGo) return chosen;
  const renamed = (names: ReadonlyMap<string, string>): string =>
    chosen.replace(/(?<=`)[\w.']+(?=`)/g, (code) => names.get(code) ?? code);
  if (!isOfService) return renamed(RENAMED).replace(FILE, '$1.go').replace(EXPORTED, exported);
  return renamed(RENAMED_IN_SERVICE)
    .replace(/\b(service|packets)\.ts\b/g, '$1.go')
    .replace(EXPORTED_IN_SERVICE, exported);
}

function exported(name: string): string {
  return (name.charAt(0).toUpperCase() + name.slice(1)).replace(/Id$/, 'ID');
}
