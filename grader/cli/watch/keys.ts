/** The keys that change the view of `lab --watch`. `watch-labs.ts` has those that start something. */

import { optionalHints } from '../../../labs/hints/optional.ts';
import { allLabs } from '../../../labs/optional.ts';
import type { TerminalSize } from '../../base/text/columns.ts';
import { hintsFor } from '../../practice/round/hints.ts';
import { isRaftLab } from '../../run/lab.ts';
import { unpainted } from '../../run/report/terminal.ts';
import { handoutOf, scriptOf } from '../places.ts';
import { bodyOf } from './screen.ts';
import { hasReport, type ScreenState } from './views.ts';

/**
 * Returns the state of the screen after a key press.
 *
 * @param key - A name as `readline` gives it, such as `h` or `pagedown`.
 */
export function afterKey(state: ScreenState, key: string, size: TerminalSize): ScreenState {
  // The key of the current view leads back to the verdict.
  const show = (view: ScreenState['view']): ScreenState => ({
    ...state,
    view: view === state.view ? 'verdict' : view,
    scroll: 0,
  });
  if (key === 'h') return withNextHint(state);
  if (key === 'l') return show('list');
  if (key === 'f' && hasReport(state)) return show('report');
  if (['escape', 'return', 'backspace'].includes(key)) return show('verdict');
  const { scroll, height } = bodyOf(state, size, unpainted);
  const moves = new Map([
    ['up', -1],
    ['k', -1],
    ['down', 1],
    ['j', 1],
    ['pageup', -height],
    ['pagedown', height],
    ['space', height],
    ['home', -Infinity],
    ['end', Infinity],
  ]);
  return { ...state, scroll: scroll + (moves.get(key) ?? 0) };
}

/**
 * Handles the key `h`. A hint has stages, each of which gives more away. The key opens the hint at the stage where the
 * student left it. If the hint is open, it goes on to the next stage, and from the last to the first.
 */
function withNextHint(state: ScreenState): ScreenState {
  const { results, hint, view } = state;
  if (results.next === null) return state;
  const { lab, grade, failure } = results.next;
  const rule = failure?.run.rule?.id ?? '';
  const language = (isRaftLab(lab) ? state.language : state.serviceLanguage)?.id;
  const ofScenario = hintsFor(grade.id, { handoutOf, scriptOf }, allLabs, optionalHints, language);
  const ofRule = hintsFor(rule, undefined, [lab], lab.isOptional ? optionalHints : [], language);
  // The first stage says what happened, and comes from the scenario's hint. The later stages say where to look, and
  // come from the hint of the broken rule if there is one.
  const [first] = ofScenario.length > 0 ? ofScenario : ofRule;
  if (first === undefined) return { ...state, notice: 'There is no hint for this failure.' };
  const stages = [first, ...(ofRule.length > 1 ? ofRule : ofScenario).slice(1)];
  const about = `${grade.id} ${rule}`;
  const advance = view === 'hint' ? 1 : 0;
  const stage = hint?.about === about ? (hint.stage + advance) % stages.length : 0;
  return { ...state, view: 'hint', scroll: 0, hint: { about, stages, stage } };
}
