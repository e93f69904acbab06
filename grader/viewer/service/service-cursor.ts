/** The step of a run of lab 3 that the user looks at. */
import { computed, type ReadonlySignal, signal } from '@preact/signals';
import { wordsOf } from '../../service/report/moment-words.ts';
import type { ServiceMoment } from '../../service/report/moments.ts';
import type { RunCursor } from '../drawing/keys.ts';
import type { ServiceSelection } from './service-film.ts';

export class ServiceCursor implements RunCursor {
  /** The steps that are shown. */
  readonly selection: ReadonlySignal<ServiceSelection>;
  /** At first, the step that the report names, or else the one at which the run fails. */
  readonly current: ReadonlySignal<ServiceMoment | undefined>;
  readonly #chosen = signal<ServiceMoment | undefined>(undefined);

  /** Starts at event number `faulty`, which the failure report blames, if that event is shown. */
  constructor(selection: ReadonlySignal<ServiceSelection>, faulty?: number) {
    this.selection = selection;
    this.show(selection.peek().moments.find(({ event }) => event.n === faulty));
    this.current = computed(() => {
      const { moments, film } = selection.value;
      return moments.find((moment) => moment === this.#chosen.value) ?? film.fault ?? moments[0];
    });
  }

  /** The index of the current step among those shown. */
  get place(): number {
    const { value } = this.current;
    return value === undefined ? -1 : this.selection.value.moments.indexOf(value);
  }

  show(moment: ServiceMoment | undefined): void {
    if (moment !== undefined) this.#chosen.value = moment;
  }

  move(by: number): void {
    const { moments } = this.selection.value;
    this.show(moments[Math.min(Math.max(this.place + by, 0), moments.length - 1)]);
  }

  /** Moves to the next or the previous step of the same client or server. */
  moveOnServer(by: 1 | -1): void {
    const [{ moments }, { place }] = [this.selection.value, this];
    const isSame = ({ node }: ServiceMoment): boolean => node === this.current.value?.node;
    this.show(
      by > 0 ? moments.slice(place + 1).find(isSame) : moments.slice(0, place).findLast(isSame),
    );
  }

  /** Moves to the step that sent the packet or proposed the entry, or else to the previous one in the lane. */
  moveToCause(): void {
    const origin = this.current.value?.origin;
    const cause = this.selection.value.moments.find(({ event }) => event.n === origin);
    if (cause === undefined) this.moveOnServer(-1);
    else this.show(cause);
  }

  /** Moves to the next step whose description contains `text`. The search wraps around at the end. */
  find(text: string): boolean {
    const [{ moments }, { place }] = [this.selection.value, this];
    const found = [...moments.slice(place + 1), ...moments.slice(0, place + 1)].find((moment) => {
      const { head, changes, effects } = wordsOf(moment);
      const words = [`#${moment.event.n}`, head, ...changes, ...effects].join(' ');
      return words.toLowerCase().includes(text.toLowerCase());
    });
    this.show(found);
    return found !== undefined;
  }
}
