/** The links between the nodes of a run: a partition, and single links that are cut or held. */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import type { Link } from '../../trace/event.ts';
import type { LinkAction, LinkState } from '../schedule.ts';

/** The side of a server that is in no group. */
const ALONE = -1;

export class NodeLinks {
  readonly #servers: readonly ServerId[];
  /** The number of each node's group. Empty without a partition. */
  readonly #sides = new Map<string, number>();
  readonly #states = new Map<string, Map<string, LinkState>>();

  constructor(servers: readonly ServerId[]) {
    this.#servers = servers;
  }

  stateOf(from: string, to: string): LinkState {
    if (from === to) return 'open';
    if (this.#sides.size > 0 && this.#areApart(from, to)) return 'cut';
    return this.#states.size === 0 ? 'open' : (this.#states.get(from)?.get(to) ?? 'open');
  }

  /** Returns the cut links between these nodes. It skips most pairs, because a run can have hundreds of clients. */
  cutAmong(nodes: readonly string[]): readonly Link[] {
    const mayBeCut = (from: string): boolean => this.#sides.has(from) || this.#states.has(from);
    return nodes
      .filter(mayBeCut)
      .flatMap((from) =>
        nodes.filter((to) => this.stateOf(from, to) === 'cut').map((to): Link => [from, to]),
      );
  }

  change(action: LinkAction): void {
    if (action.does === 'link') {
      const { from, to, state } = action;
      this.#states.set(from, (this.#states.get(from) ?? new Map()).set(to, state));
      return;
    }
    this.#sides.clear();
    if (action.does === 'mend') {
      this.#states.clear();
      return;
    }
    for (const server of this.#servers) this.#sides.set(server, ALONE);
    action.groups.forEach((group, side) => {
      for (const node of group) this.#sides.set(node, side);
    });
  }

  #areApart(from: string, to: string): boolean {
    const [one, other] = [this.#sides.get(from), this.#sides.get(to)];
    return one !== undefined && other !== undefined && (one !== other || one === ALONE);
  }
}
