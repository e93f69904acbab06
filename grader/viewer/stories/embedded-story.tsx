/** The page of one story, for a frame in a chapter. It holds its story as data, and opens at the decisive scene. */

import { render } from 'preact';
import { keepInAddress } from '../addressed-view.ts';
import type { RecordedStory } from './record.ts';
import { Tour } from './tour.ts';
import { TourView } from './tour-view.tsx';

const story: RecordedStory = JSON.parse(document.getElementById('flight')?.textContent ?? '');
const tour = new Tour(story);
tour.pauseAt(story.scenes.findLastIndex(({ isDecisive }) => isDecisive));
keepInAddress(tour);
// `self !== top` means that the page is in an iframe.
document.body.classList.toggle('framed', self !== top);
render(
  <TourView tour={tour} onTakeOver={null} onEnd={null} />,
  document.getElementById('app') as HTMLElement,
);
