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

/** Returns a text as a student of this language reads it. Every language but Go gets the form for TypeScript. */
export function inLanguage(text: string, language: string): string {
  const isGo = language === 'go';
  const chosen = text.replace(PASSAGE, (_, owner: string | undefined, passage: string) =>
    (owner === 'TypeScript') === isGo ? '' : passage,
  );
  if (!isGo) return chosen;
  return chosen
    .replace(FILE, '$1.go')
    .replace(EXPORTED, (name) => name.charAt(0).toUpperCase() + name.slice(1));
}
