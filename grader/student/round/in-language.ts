/**
 * The form of a handout or a hint for one language. The texts are written once, for TypeScript.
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

/** The verb of "return a `persist`". A handler in Go returns nothing: it emits an effect with a call. */
const RETURN_OF_EFFECT =
  /\b([Rr])eturn(s|ed)?(?=\s+(?:(?:an?|one|the)\s+)?`(?:persist|apply|accepted|rejected|note)`)/g;

/** The lines about tools that serve only TypeScript: commands, rows of tables, and exercises in the playground. */
const TYPESCRIPT_TOOL =
  /^(?: {4}|\|.*)(?:npx raft-lab debug 2|--coverage|in a debugger|a cluster by hand|npx tsc).*\n|^- \*\*Try it in .*\n(?: {2}.*\n)*/gm;

/** In Go, the playground has only its stories. The second part is the remark in a list of commands. */
const PLAY = /(npx raft-lab play)(?:(?=`)| {10}( +)your Raft in the browser, and )/g;

/** Phrases that are wrong for Go, and their replacements. */
export const GO_PHRASES: readonly (readonly [typescript: string, go: string])[] = [
  ['know some TypeScript', 'know some Go'],
  ['throws `notWrittenYet`', 'panics with `contract.NotWrittenYet`'],
  ['threw an error, changed its arguments, or returned', 'panicked, or produced'],
  ['threw an error, changed read-only data, or returned', 'panicked, or produced'],
  [
    'threw an error. Check the rules of the contract: arguments are frozen, and all data is plain JSON.',
    'panicked. Look for an index outside the log, and for a nil map or snapshot.',
  ],
  ['`Math.random` or `Date`', 'the package `os`'],
  ['The imports in `raft.ts` show where each handler is.', '`raft.ts` lists the files.'],
  ['`prevLogIndex + entries.length`', '`PrevLogIndex + len(Entries)`'],
  ['`log.length` and `log[`', '`len(s.Log)` and `s.Log[`'],
  [' "Try it" uses the same page with your own Raft, after you have written the step.', ''],
  ['`restart` in `raft.ts`', '`Serve` in `contract.go`'],
  ['`ServerId` in skeleton/contract/data.ts', '`ServerID` in skeleton/contract/contract.go'],
  ['`console.log`', '`fmt.Println`'],
  [
    'All values must be JSON. You can add your own fields to the state, but not to messages or effects.',
    'Look for a nil map, an empty `Role`, and a message without `From` or `To`.',
  ],
  ['`log[0]`', '`Log[0]`'],
  ['`snapshot` is always `null`', '`Snapshot` is always `nil`'],
  ['A handler returns a list of effects', 'The effects of a handler form a list'],
  ['effects that you return', 'effects that you emit'],
  ['Do not return it if', 'Do not emit it if'],
  ['in a field of your own', 'in the field `Own` of the persistent state'],
  [
    'do not use bit operators such as `| 0` on an index, because they keep only 32 bits',
    'do not convert an index to a type with 32 bits',
  ],
  [', or the effect is built but not returned', ''],
  [' A misspelled field of the reply is undefined, and then none counts.', ''],
  [' Check the spelling of the field, too.', ''],
  [' Or it returns the old state.', ''],
  ['the returned state', 'the state'],
  ['that apply the entries are not returned', 'that apply the entries are missing'],
  [
    'returns neither an acceptance nor a rejection, or returns both',
    'neither accepts nor rejects, or does both',
  ],
  [
    'The handler builds its result from the state that it got, and so drops a change that it made earlier.',
    'A method has a value receiver, so it changes only a copy of the server.',
  ],
  [
    'The effect persists the state that the handler got, not the new one.',
    'The handler calls `persist` first, and changes the state afterwards.',
  ],
  [
    'Terms are compared as text, for example after they were used as keys of an object.',
    'Terms are compared as text.',
  ],
  [
    'A bitwise operator rounds or copies a term. These operators keep only 32 bits.',
    'A term is converted to a type with 32 bits.',
  ],
  [
    'A bitwise operator is used on an index. These operators keep only 32 bits.',
    'An index is converted to a type with 32 bits.',
  ],
  [
    'An array of numbers is sorted without a comparison function. JavaScript then sorts it as text.',
    'The indexes are sorted in ascending order, but the position of the majority is counted for descending order.',
  ],
  [
    'Indexes or terms were used as keys of an object, and came back as strings.',
    'The slice of indexes is made with a length and then appended to, so it begins with zeros.',
  ],
  [' A negative position in a slice counts from the end of the array.', ''],
  ['so the leader computes with undefined', 'so the leader reads 0 from the map'],
  [', and check that names stay strings and terms stay numbers', ''],
  ['Another server may leave them out,', 'Another server may leave them at 0,'],
  ['which can be missing', 'which is 0 if it is missing'],
];

/** Returns a text as a student of this language reads it. Every language but Go gets the form for TypeScript. */
export function inLanguage(text: string, language: string): string {
  const isGo = language === 'go';
  const chosen = text.replace(PASSAGE, (_, owner: string | undefined, passage: string) =>
    (owner === 'TypeScript') === isGo ? '' : passage,
  );
  if (!isGo) return chosen;
  return GO_PHRASES.reduce((all, [from, to]) => all.replace(phrasePattern(from), to), chosen)
    .replace(TYPESCRIPT_TOOL, '')
    .replace(PLAY, '$1 --stories$2')
    .replace(FILE, '$1.go')
    .replace(EXPORTED, (name) => name.charAt(0).toUpperCase() + name.slice(1))
    .replace(RETURN_OF_EFFECT, (_, first: string, ending = '') => {
      return `${first === 'R' ? 'E' : 'e'}mit${ending === 'ed' ? 'ted' : ending}`;
    });
}

/** Finds a phrase, wherever its lines break. */
export function phrasePattern(phrase: string): RegExp {
  return new RegExp(phrase.replace(/[.*+?^$()[\]{}|\\]/g, '\\$&').replaceAll(' ', '\\s+'), 'g');
}
