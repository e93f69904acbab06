/** Keeps one version of the student's code from affecting the next, in a worker that outlives them. */
import { fixBuiltIns } from '../../grade/sandbox/built-ins.ts';

/** Returns a function that undoes changes such as `Array.prototype.last = …`, so that deleted code leaves no trace. */
export function rememberBuiltIns(): () => void {
  fixBuiltIns();
  const classes = [Object, Array, String, Number, Map, Set, Function];
  const objects: object[] = [Math, JSON, ...classes, ...classes.map(({ prototype }) => prototype)];
  const remembered = objects.map((object) => {
    const keys = Reflect.ownKeys(object);
    return { object, members: new Map(keys.map((key) => [key, memberOf(object, key)])) };
  });
  return () => {
    for (const { object, members } of remembered) {
      for (const key of new Set([...Reflect.ownKeys(object), ...members.keys()])) {
        const member = members.get(key);
        if (member === undefined) Reflect.deleteProperty(object, key);
        else if (!Object.is(member.value, memberOf(object, key)?.value)) {
          Reflect.defineProperty(object, key, member);
        }
      }
    }
  };
}

function memberOf(object: object, key: PropertyKey): PropertyDescriptor | undefined {
  return Reflect.getOwnPropertyDescriptor(object, key);
}
