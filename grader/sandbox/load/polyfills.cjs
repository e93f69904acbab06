/**
 * Loads the parts of core-js that `built-ins.ts` needs.
 *
 * This file is CommonJS, because only `require` can load a module synchronously and later than at the start. Importing
 * the kit must not change the built-in objects.
 */
/// <reference path="./core-js.d.ts" />

/** Adds the missing functions to the built-in objects of this process. */
exports.loadPolyfills = () => {
  // Node.js has this symbol. Some browsers lack it.
  require('core-js/modules/es.symbol.dispose.js');
  require('core-js/modules/es.error.is-error.js');
  require('core-js/modules/es.iterator.constructor.js');
  require('core-js/modules/es.iterator.concat.js');
  require('core-js/modules/es.iterator.dispose.js');
  require('core-js/modules/es.iterator.drop.js');
  require('core-js/modules/es.iterator.every.js');
  require('core-js/modules/es.iterator.filter.js');
  require('core-js/modules/es.iterator.find.js');
  require('core-js/modules/es.iterator.flat-map.js');
  require('core-js/modules/es.iterator.for-each.js');
  require('core-js/modules/es.iterator.from.js');
  require('core-js/modules/es.iterator.map.js');
  require('core-js/modules/es.iterator.reduce.js');
  require('core-js/modules/es.iterator.some.js');
  require('core-js/modules/es.iterator.take.js');
  require('core-js/modules/es.iterator.to-array.js');
  require('core-js/modules/es.json.is-raw-json.js');
  require('core-js/modules/es.json.parse.js');
  require('core-js/modules/es.json.raw-json.js');
  require('core-js/modules/es.json.stringify.js');
  require('core-js/modules/es.map.get-or-insert.js');
  require('core-js/modules/es.map.get-or-insert-computed.js');
  require('core-js/modules/es.map.group-by.js');
  require('core-js/modules/es.math.f16round.js');
  require('core-js/modules/es.math.sum-precise.js');
  require('core-js/modules/es.object.group-by.js');
  require('core-js/modules/es.regexp.escape.js');
  require('core-js/modules/es.set.difference.v2.js');
  require('core-js/modules/es.set.intersection.v2.js');
  require('core-js/modules/es.set.is-disjoint-from.v2.js');
  require('core-js/modules/es.set.is-subset-of.v2.js');
  require('core-js/modules/es.set.is-superset-of.v2.js');
  require('core-js/modules/es.set.symmetric-difference.v2.js');
  require('core-js/modules/es.set.union.v2.js');
  require('core-js/modules/es.weak-map.get-or-insert.js');
  require('core-js/modules/es.weak-map.get-or-insert-computed.js');
  require('core-js/modules/es.suppressed-error.constructor.js');
  require('core-js/modules/es.disposable-stack.constructor.js');
};
