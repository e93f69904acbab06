/**
 * Recognizes the skeleton's service in TypeScript (lab 3), if the student has not touched it.
 *
 * A student who writes Go can have these files too. The grader must then take their service in Go.
 */
import { checksumOf } from '../sandbox/files/contract.ts';

const SERVICE_FILES = ['client', 'packets', 'reads', 'server', 'sessions', 'state', 'store'];

/** The checksum of each skeleton that was handed out. After a change of the skeleton, add the new one. */
const HANDED_OUT = ['1c7966d5b866ebc347d5575a89d2e86833338f1f562c681174411a2676333ad5'];

/** A longer file is no stub, and is not worth reading. */
export const STUB_MAX = 20_000;

/** True if `kv.ts` is empty, or if the student has changed no code in it and in the folder `service/`. */
export function isServiceStub(textOf: (file: string) => string | undefined): boolean {
  const texts = ['kv.ts', ...SERVICE_FILES.map((name) => `service/${name}.ts`)].map(textOf);
  if (texts[0]?.trim() === '') return true;
  if (texts.some((text) => text === undefined || text.length > STUB_MAX)) return false;
  return HANDED_OUT.includes(checksumOf(texts.join('\n')));
}
