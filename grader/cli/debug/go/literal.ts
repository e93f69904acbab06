/**
 * Writes recorded JSON values as Go source, for the test that `test-file.ts` generates. For example, `[{ "term": 1 }]`
 * of the type `[]LogEntry` becomes `[]contract.LogEntry{{Term: 1}}`.
 *
 * The types of parameters and fields come from the text of the Go contract. Regular expressions are enough to read it,
 * because the kit generates that text.
 */
import { goLibrary } from '../../../grade/go/library.ts';

/** Matches a parameter such as `index int`, and captures its type. */
const PARAMETER = /\w+ ([^,]+)/g;
/**
 * Matches a line of a struct, such as `From, To ServerID`, and captures its names and its type. An embedded struct has
 * only a name.
 */
const FIELD_LINE = /^\t(\w+(?:, \w+)*)(?: +(\S+))?$/gm;

export class GoLiterals {
  readonly #contract = Object.values(goLibrary()).join('\n');

  /** Returns `TakeSnapshot(3, "7")` for the method `TakeSnapshot`. */
  call(method: string, args: readonly unknown[]): string {
    // Matches the method in its interface, and captures the list of parameters.
    const signature = new RegExp(`^\\t${method}\\((.*)\\)$`, 'm');
    const [, list = ''] = signature.exec(this.#contract) ?? [];
    const parameters = [...list.matchAll(PARAMETER)];
    const literals = parameters.map(([, type = ''], at) => this.of(type, args[at]));
    return `${method}(${literals.join(', ')})`;
  }

  /**
   * Returns a Go expression for a value.
   *
   * @param type - As the contract writes it, such as `[]LogEntry`.
   */
  of(type: string, value: unknown): string {
    if (type === 'JSON') return quoted(JSON.stringify(value));
    if (value === null) return 'nil';
    // Go cannot take the address of a string literal, but it can take that of an element of a slice.
    if (type === '*string') return `&[]string{${this.of('string', value)}}[0]`;
    // `*Snapshot` becomes `&contract.Snapshot`.
    const name = type.replace('*', '&').replace(/\w/, 'contract.$&');
    return `${typeof value === 'object' ? name : ''}${this.#untyped(type, value)}`;
  }

  /** Returns the literal without the name of its type: `{Term: 1}` for `contract.LogEntry{Term: 1}`. */
  #untyped(type: string, value: unknown): string {
    if (typeof value === 'string') return quoted(value);
    if (typeof value !== 'object' || value === null) return `${value}`;
    const parts = Array.isArray(value)
      ? value.map((item) => this.#untyped(type.replace('[]', ''), item))
      : this.#fields(type.replace('*', ''), value);
    return `{${parts.join(', ')}}`;
  }

  /** Returns `Name: value` for each field of a struct. Fields without a value are left out. */
  #fields(struct: string, value: object): readonly string[] {
    // The declaration ends at the first `}` at the start of a line.
    const declaration = new RegExp(`^type ${struct} struct .*?^}`, 'ms');
    const [body = ''] = declaration.exec(this.#contract) ?? [];
    const fields = [...body.matchAll(FIELD_LINE)].flatMap(([, names = '', type]) =>
      names.split(', ').map((name) => ({ name, type })),
    );
    return fields.flatMap(({ name, type }) => {
      // The fields of an embedded struct lie in the same object.
      if (type === undefined) return `${name}: ${this.of(name, value)}`;
      const [, field] =
        Object.entries(value).find(([key]) => key.toLowerCase() === name.toLowerCase()) ?? [];
      const isZero = field === undefined || (field === null && type !== 'JSON');
      return isZero ? [] : `${name}: ${this.of(type, field)}`;
    });
  }
}

/**
 * Returns a Go string literal, in backticks if that saves escapes. Go's source cannot contain half of a surrogate pair
 * or a byte order mark, so the first is replaced and the second is escaped.
 */
function quoted(text: string): string {
  // `\p{C}` matches control and other invisible characters, and `\p{Cs}` half of a surrogate pair.
  const fitsInBackticks = !/[`\p{C}]/u.test(text);
  if (text.includes('"') && fitsInBackticks) return `\`${text}\``;
  return JSON.stringify(text.replace(/\p{Cs}/gu, '\ufffd')).replaceAll('\ufeff', '\\ufeff');
}
