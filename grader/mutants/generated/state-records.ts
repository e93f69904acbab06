/**
 * Asks the TypeScript checker which object types make up the state of a Raft or a service. These are called records
 * here. `field-mutations.ts` needs them to tell a field of the state from any other property.
 */
import ts from 'typescript';

export class StateRecords {
  readonly #checker: ts.TypeChecker;
  readonly #records: ts.Type[] = [];
  readonly #seen = new Set<ts.Type>();

  /** Collects the types whose names end in `State` or `Server`, and all object types inside them. */
  constructor(program: ts.Program) {
    this.#checker = program.getTypeChecker();
    for (const node of program.getSourceFiles().flatMap((file) => file.statements)) {
      const isType = ts.isInterfaceDeclaration(node) || ts.isTypeAliasDeclaration(node);
      if (isType && /(State|Server)$/.test(node.name.text)) this.#add(this.typeAt(node.name));
    }
  }

  /**
   * Adds a type if it is an object, and then its parts. A type with a field `type` or `kind` is a message, and is left
   * out.
   */
  #add(type: ts.Type): void {
    const isMessage = type.getProperty('type') ?? type.getProperty('kind');
    if (isMessage || this.#seen.has(type)) return;
    this.#seen.add(type);
    // The parts of `Record<ServerId, Peer>` are its type arguments, and those of `Peer | null` are its members.
    const parts = [...(type.aliasTypeArguments ?? []), ...(type.isUnion() ? type.types : [])];
    if (this.#checker.isArrayLikeType(type)) parts.push(type.getNumberIndexType() ?? type);
    else if (type.flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection)) {
      this.#records.push(type);
      parts.push(...type.getProperties().map((field) => this.typeOf(field)));
    }
    for (const part of parts) this.#add(part);
  }

  typeAt(node: ts.Node): ts.Type {
    return this.#checker.getTypeAtLocation(node);
  }

  typeOf(symbol: ts.Symbol): ts.Type {
    return this.#checker.getTypeOfSymbol(symbol);
  }

  /** The record that has this field. */
  ownerOf({ name, declarations }: ts.Symbol): ts.Type | undefined {
    const declaration = declarations?.[0];
    if (declaration === undefined) return undefined;
    // Several records can have a field of this name, so compare the declarations.
    return this.#records.find(
      (record) => record.getProperty(name)?.declarations?.[0] === declaration,
    );
  }

  /** The names of the other fields with the same type in the same declaration. */
  siblingsOf(field: ts.Symbol): readonly string[] {
    const isSibling = (other: ts.Symbol): boolean =>
      other.name !== field.name &&
      other.declarations?.[0]?.parent === field.declarations?.[0]?.parent &&
      this.typeOf(other).getNonNullableType() === this.typeOf(field).getNonNullableType();
    const all = this.ownerOf(field)?.getProperties() ?? [];
    return all.filter(isSibling).map(({ name }) => name);
  }

  /**
   * Returns the record, or the map of numbers, of which an object literal writes some fields; `undefined` for any other
   * literal.
   */
  writtenBy(literal: ts.ObjectLiteralExpression): ts.Type | undefined {
    const type = this.typeAt(literal);
    if (type.getStringIndexType() === this.#checker.getNumberType()) return type;
    const names = type.getProperties().map(({ name }) => name);
    // The literal's first field, in the type that the surrounding code expects.
    const expected = this.#checker.getContextualType(literal)?.getNonNullableType();
    const first = expected?.getProperty(names[0] ?? '');
    const isDeclared = first?.valueDeclaration && ts.isPropertySignature(first.valueDeclaration);
    // The literal is declared as another type, and only shares the names of its fields with a record.
    if (isDeclared && !this.ownerOf(first)) return undefined;
    return this.#records.find((record) => names.every((name) => record.getProperty(name)));
  }

  /**
   * Returns code for the old value of the record that a literal writes. It tries, in this order:
   *
   * - the spread: `s` in `{ ...s, role }`;
   * - the target of a call: `s` in `Object.assign(s, { role })`, and `draft.state` in `draft.set({ role })`;
   * - a local variable or parameter of the record's type, or a field of one.
   */
  replacedBy(literal: ts.ObjectLiteralExpression, record: ts.Type): string | undefined {
    const spread = literal.properties.find(ts.isSpreadAssignment)?.expression.getText();
    if (spread !== undefined && isPath(spread)) return spread;
    const call = ts.isCallExpression(literal.parent) ? literal.parent : undefined;
    const callee = call?.expression.getText() ?? '';
    if (callee === 'Object.assign') return call?.arguments[0]?.getText();
    // The variant `unlayered` changes its state with `Draft.set`.
    if (callee.endsWith('.set')) return callee.replace(/set$/, 'state');
    return this.#findLocalRecord(literal, record);
  }

  /** Returns code for a local variable or parameter with the record's type, or for such a field of one. */
  #findLocalRecord(literal: ts.Node, record: ts.Type): string | undefined {
    for (const variable of this.#checker.getSymbolsInScope(literal, ts.SymbolFlags.Variable)) {
      const declaration = variable.valueDeclaration;
      // The variable must be declared before the literal, and inside a function.
      if (!declaration || declaration.end > literal.pos) continue;
      if (!ts.findAncestor(declaration, ts.isFunctionLike)) continue;
      const type = this.typeOf(variable).getNonNullableType();
      if (type === record) return variable.name;
      const hasRecordType = (field: ts.Symbol): boolean =>
        this.typeOf(field).getNonNullableType() === record;
      const field = type.getProperties().find(hasRecordType);
      if (field && this.#records.includes(type)) return `${variable.name}?.${field.name}`;
    }
    return undefined;
  }
}

/** True for code such as `s.peers[id]`, which can be evaluated again without a side effect. */
export function isPath(code: string): boolean {
  return /^[\w.?#[\]]+$/.test(code);
}
