import { expect, it } from 'vitest';
import { checkedImports } from './rules.ts';

const check = (source: string) => checkedImports('log.go', `package main\n${source}\n`);

it.each([
  ['import "C"', /^log.go:2: the package "C" is not allowed in a server. The build has no cgo/],
  ['import (\n"fmt"\nh `net/http`\n)', /^log.go:4: .* no network/],
  ['import /* ) */ . "github.com/a/b"', /downloads no module/],
  ['import ("fmt"; _ "embed")', /"embed" .* Import only/],
  ['import "math/rand/v2"', /env.Random/],
  ['import "time"', /no clock.* takes milliseconds/],
  ['import "example.org/me/raft/contract"', /own go.mod, with `module raft`/],
  ['import "lab/contract"', /own go.mod/],
  ['//go:build go1.26', /the directive/],
  ['import "encoding/gob"', /order of maps.* use `contract.Encode`/],
  ['import "crypto/sha256"', /use "hash\/fnv"/],
  ['import "crypto/rand"', /env.Random/],
  ['import "sync"', /no locks/],
  ['import "\\x6fs"', /Import only/],
  ['import "raft/../../etc"', /Import only/],
  ['\n//go:embed secret\nvar s string', /^log.go:3: the directive `\/\/go:embed` is not allowed/],
  ['//go:linkname a runtime.b', /the directive/],
  ['//line /etc/passwd:1\r', /the directive `\/\/line`/],
  ['var a = /*line b.go:1:1*/ 1', /the directive/],
  ['func f() { go f() }', /a goroutine is not allowed/],
])('refuses %j', (source, expected) => {
  expect(() => check(source)).toThrow(expected);
  expect(() => check(source)).toThrow(expect.objectContaining({ verdict: 'forbidden' }));
});

it.each([
  'import "fmt"\nvar a = "os"',
  'import ("fmt")\nvar a = f("net")',
  '// go on, import "os"\n/* go */ var gone, gö, go_ = "go //go:embed", `\n//go:embed`, \'"\'',
  '//go:generate stringer -type=Topic',
  '//line up the votes',
])('accepts %j', (source) => {
  expect(check(source)).toEqual([]);
});

it('returns the imported folders, except the contract', () => {
  expect(check('import ("raft/contract"; "raft/log/tail")')).toEqual(['log/tail']);
});
