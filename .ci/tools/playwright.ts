/** Playwright, which drives Chromium. Node.js finds the package only from this folder. */
export type {
  Browser,
  BrowserContextOptions,
  FrameLocator,
  Locator,
  Page,
  Route,
} from 'playwright-core';
export { chromium } from 'playwright-core';
