/**
 * The layers of the optional labs 2F and 2G. No other lab needs this folder. Read `layer.ts` first.
 *
 * @module
 */
import type { Raft } from '../contract/index.ts';
import { base, type Layered } from './layer.ts';

/** Wraps your Raft in its layers. The handouts say when to add each one. An input passes the outermost layer first. */
export function extend(core: Raft): Layered {
  return base(core);
}
