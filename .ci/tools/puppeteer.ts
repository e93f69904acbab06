/** Puppeteer, which drives Firefox. Node.js finds the package only from this folder. */
export { launch } from 'puppeteer-core';
