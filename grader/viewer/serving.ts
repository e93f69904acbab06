/** How to serve the folder of a site. The command `site` and the pages say the same. */

/** It spells RAFT on the keys of a phone. */
export const SITE_PORT = 7238;
export const SITE_ADDRESS = `http://127.0.0.1:${SITE_PORT}/`;
/** It needs no kit, because a reader may have only the folder. */
export const SERVE_COMMAND = `python3 -m http.server --bind 127.0.0.1 ${SITE_PORT}`;
