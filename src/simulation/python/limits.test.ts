// @slow
import { spawnSync } from 'node:child_process'
import { pathToFileURL } from 'node:url'
import { expect, test } from 'vitest'
import { bundle } from '../../../scripts/lib/project.mjs'
import { runPython } from '../../testing/python/run.ts'

const shared = 'a = b = (1,)\nfor i in range(60):\n  a = (a, a)\n  b = (b, b)\n'
const STEPS = /more than 200,000 steps/
const ITEMS = /at most 100,000 items/
const MEMORY = /too many containers/
const TEXT = /at most 100,000 characters/
const CASES: [string, RegExp][] = [
  ['while True: pass', STEPS],
  ['sum(range(10**9))', STEPS],
  ['[0 for i in range(10**9) if False]', STEPS],
  ['x = [1]\nfor i in x: x.append(i)', STEPS],
  ['x = []\nwhile True: x.append([0] * 90000)', STEPS],
  ['x = []\nwhile True: x.append(("é" * 90000).upper())', STEPS],
  ['x = []\nwhile True: x.append([{}, {}, {}, set(), set(), set(), {}, {}, {}, {}])', MEMORY],
  [`x = []\nwhile True: x.append([${'[{},{},{}],'.repeat(40)}])`, MEMORY],
  [`x = []\nwhile True: x.append(${'['.repeat(45)}${']'.repeat(45)})`, MEMORY],
  ['while True:\n  try: 1 / 0\n  except BaseException: pass', STEPS],
  ['def f():\n  try: f()\n  finally: f()\nf()', /more than 100 deep/],
  ['try: [0] * 10**9\nexcept Exception: pass', ITEMS],
  [
    'from dataclasses import dataclass\n@dataclass\nclass A: a: 0\nx = A(0)\nx.a = x\nrepr(x)',
    /100 deep/,
  ],
  ['from collections import Counter\nlist(Counter(a=10**9).elements())', ITEMS],
  ['"a" * 25000 + "b" + "a" * 25000 in "a" * 99999', STEPS],
  ['("a" * 99999).count("a" * 25000 + "b" + "a" * 25000)', STEPS],
  ['"x" * 10**9', TEXT],
  ['s = "x"\nwhile True: s += s', TEXT],
  ['("x" * 9000).replace("x", "y" * 9000)', TEXT],
  ['("x" * 9000).join("y" * 9000)', TEXT],
  ['f"{1:999999999}"', TEXT],
  ['[0] * 10**9', ITEMS],
  ['list(range(10**9))', ITEMS],
  ['2 ** 10**9', /too large/],
  ['1 << 10**9', /too large/],
  [`${shared}repr(a)`, TEXT],
  [`${shared}{a}`, STEPS],
  [`${shared}a == (b[0], b[1])`.replace('a = b = (1,)', 'a = (1,); b = (1,)'), STEPS],
  ['a = []\na.append(a)\nrepr(a)', /contains itself/],
  ['def f(): f()\nf()', /more than 100 deep/],
  ['g = [1]\nfor i in range(9000): g = zip(g)\nlist(g)', /more than 100 deep/],
  [`x = ${'('.repeat(5000)}`, /nested more than 100/],
  [`x = 1${' + 1'.repeat(200)}`, /nested more than 100/],
  [`x = ${'not '.repeat(200)}1`, /nested more than 100/],
  ['#'.repeat(100_001), TEXT],
]

test.each(CASES.map(([source, message]) => [source.slice(-50), source, message] as const))(
  'stops %j',
  (_, source, message) => expect(runPython(source).error?.message).toMatch(message),
)

test('stops all of them within a heap of 256 MB', async () => {
  const module = pathToFileURL(await bundle('src/testing/python/run.ts', ['src'])).href
  const script = `import { readFileSync } from 'node:fs'
    import { runPython } from ${JSON.stringify(module)}
    console.log(JSON.parse(readFileSync(0, 'utf8')).filter((each) => runPython(each).error).length)`
  const child = spawnSync(
    process.execPath,
    ['--max-old-space-size=256', '--input-type=module', '-e', script],
    {
      input: JSON.stringify(CASES.map(([source]) => source)),
      encoding: 'utf8',
    },
  )
  expect(child.stdout.trim()).toBe(String(CASES.length))
}, 60_000)
