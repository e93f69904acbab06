#!/usr/bin/env node
/** Builds nothing. The kit loads the TLA+ grammar as WebAssembly, so it needs no native module. */
