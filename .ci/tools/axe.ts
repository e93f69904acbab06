/** axe, which checks accessibility. Node.js finds the package only from this folder. */
export { default as axe } from 'axe-core';
