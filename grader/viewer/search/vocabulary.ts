/** The words in which readers ask, where they differ from those of the site. */
import { stemmer } from 'stemmer';

/** Words that most questions have, and that say little about the topic. Some are also the names of functions. */
const COMMON_STEMS = new Set(
  `after again all always another back before code come difference doing everything get getting give go goes going got keep
  know let like look make many more much need never new no not nothing now often one only other out over own pick possible
  put raft right see seem set show still take tell than thing through too try up use want way work wrong`
    .split(/\s+/)
    .map(stemmer),
);

/** Returns the weight of a stem in a query. */
export function weightOf(stem: string): number {
  if (stem === 'raft') return 0.1;
  return COMMON_STEMS.has(stem) ? 0.3 : 1;
}

/** Words that a reader may type, each with the site's own terms. */
const RELATED: readonly (readonly [RegExp, string])[] = [
  [/\b(submit\w*|turn(ing)? in|upload\w*)\b/, 'hand pack'],
  [/\bdeadlines?\b/, 'due late days'],
  [/\b(plagiar\w+|cheat\w*|moss|collusion)\b/, 'similar copies'],
  [/\b(score[sd]?|marks|credit|my grade|grade (is )?(calculat|comput)\w+|graded)\b/, 'points'],
  [
    /\b(flaki\w+|intermittent\w*|randomly fail\w*|fail\w* randomly|occasional\w*|every time)\b/,
    'flaky',
  ],
  [/\b(gradescope|my (computer|laptop))\b/, 'autograder'],
  [/\b(freez\w+|hangs?|hanging|deadlock\w*|never (finish|end)\w*)\b/, 'hang progress'],
  [/\b(infinite|forever)\b/, 'endless'],
  [/\b(sav(e|ed|ing)|stable storage)\b/, 'persist'],
  [/\b(truncat\w+|overwrit\w+|mismatch\w*|diverg\w+)\b/, 'conflict'],
  [/\b(backtrack\w*|roll ?back|decrement\w*)\b/, 'nextIndex'],
  [/\b(compact\w*|trim\w*)\b/, 'snapshot'],
  [/\b(delet|discard|remov|drop)\w* (\w+ )?(old|applied)\b/, 'snapshot compaction grows'],
  [/\b(throw away|clean up|shrink|prune) (the )?(old|logs?)\b/, 'snapshot compaction grows'],
  [/\bmany (\w+ )?(can|may) (fail|crash|die|be down|go down)\b/, 'tolerate number failures'],
  [/\bmany (\w+ )?(failures|crashes|faults)\b/, 'tolerate number failures'],
  [/\b(old|earlier|prior) (entries|entry|terms?)\b/, 'older'],
  [/\b(outdated|out-of-date)\b/, 'stale'],
  [/\b(breakpoints?|step through)\b/, 'debugger'],
  [/\b(console|printf|println|logging)\b/, 'print'],
  [/\b(visuali[sz]\w+|animat\w+|diagram)\b/, 'picture'],
  [/\b(python|java|rust|golang|c\+\+)(?!\w)/, 'language'],
  [/\b(lodash|dependenc\w+|third-party)\b/, 'library'],
  [/\b(mutat\w+|immutable|readonly)\b/, 'frozen'],
  [/\bout of bounds\b/, 'range index'],
  [/\b(increas\w+|going up|climb\w*)\b/, 'grows'],
  [/\b(single|just one)\b/, 'only one'],
  [/\b(faster|speed up|takes? (too )?long)\b/, 'slow'],
  [/\b(disappear\w*|gone|vanish\w*|recover\w*)\b/, 'lost'],
  [/\b(peers|neighbou?rs)\b/, 'servers'],
];

/** Returns the site's words for those of a query. */
export function relatedWords(query: string): readonly string[] {
  const typed = query.toLowerCase();
  return RELATED.flatMap(([pattern, words]) => (pattern.test(typed) ? words : []));
}
