/** Reads the tables of a specification, such as `steps.json`. Users edit them. */
import { existsSync, readFileSync } from 'node:fs';
import * as v from 'valibot';
import { JsonError, readJson } from '../../../base/saved-json.ts';
import { TableError } from '../error.ts';

/**
 * Returns the rows of a table; none if the file is missing.
 *
 * @throws TableError
 */
export function readRows<Row>(file: string, row: v.GenericSchema<unknown, Row>): readonly Row[] {
  if (!existsSync(file)) return [];
  try {
    return v.parse(v.array(row), readJson(readFileSync(file)));
  } catch (error) {
    if (error instanceof JsonError) throw new TableError(`${file}: ${error.message}`);
    if (!v.isValiError(error)) throw error;
    const [issue] = error.issues;
    const [at, ...fields] = issue.path?.map(({ key }) => key) ?? [];
    const place = at === undefined ? [] : [`row ${Number(at) + 1}`, ...fields];
    const fault = issue.input === undefined ? 'this field is missing' : issue.message;
    throw new TableError(
      `${[file, ...place].join(', ')}: ${fault}. Compare it with the kit's file.`,
    );
  }
}
