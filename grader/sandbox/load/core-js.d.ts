/** core-js has no types. Its modules are loaded only for their effects. */
declare module 'core-js/modules/*';
