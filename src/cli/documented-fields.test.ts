// @slow
// Scripts rely on the JSON fields that the manual names, so each of them must be printed.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { corpus } from '../testing/release/corpus.ts'
import { command } from '../testing/runs/command.ts'

const folder = mkdtempSync(join(tmpdir(), 'fields-'))
afterAll(() => rmSync(folder, { recursive: true }))

function file(name, text) {
  writeFileSync(join(folder, name), text)
  return join(folder, name)
}

const protocol = (start) =>
  `class A(Node):\n    def start(self):\n        ${start}\n\nrun_for(100)\n`
const FAILING = file('failing.py', protocol('self.x = 1 // 0'))
const IDLE = file('idle.py', protocol('pass'))
const GOAL = '@eventually\ndef done():\n    return True\n'
const SLOW = file(
  'slow.json',
  JSON.stringify({
    protocol: `${protocol('self.x = [n for n in range(20000)]')}${GOAL}`,
    exercise: { goal: 'Be quick.', budget: 10_000 },
  }),
)
const CUT_SHORT = file(
  'cut-short.json',
  JSON.stringify({
    ...JSON.parse(readFileSync('src/testing/fixtures/message-exchange.scenario.json', 'utf8')),
    until: { quiescent: true, atMostMs: 1 },
  }),
)
const { link, list } = corpus('assignments')[0]

/** Together, the examples of a command print all of its fields. */
const EXAMPLES = {
  list: [[]],
  run: [
    ['two-phase-commit', '--challenge=block-everyone', '--at=120ms:crash:C', '--explain'],
    ['lost-reply', '--set=duplicateTable=off'],
    ['lost-reply', '--set=duplicateTable=volatile', '--at=20ms:reboot:S'],
    ['causal-multicast', '--set=byHand=on', '--at=0ns:call:P1:multicast X', '--at=0ns:hold:*=10s'],
    ['whole-system', '--type=1s:W1:ls'],
    ['--file', 'src/testing/release/1d5c2921/project'],
    ['lamport-clocks', '--challenge=raise-a-timestamp', '--at=2ms:delay:P1/message.1=12ms'],
    ['--file', CUT_SHORT],
    ['--file', FAILING],
    ['--file', file('text', 'system lost-reply\ncompare duplicateTable=off\nA add 5\ndrop YES')],
  ],
  check: [
    ['paxos', '--set=byHand=on', '--set=adopt=off', '--workers=1', '--runs=2000'],
    ...[FAILING, IDLE, SLOW].map((path) => ['--file', path, '--runs=2', '--workers=1']),
  ],
  'what-if': [['lost-reply', '--fault=lose']],
  rules: [
    ['lamport-clocks', '--followed', '--json'],
    ['k-of-n-replies', '--set=about=time', '--json'],
  ],
  mark: [[file('class.csv', list), '--challenge', link, '--json', '--workers=1']],
}

/** Every path in a JSON value, such as `.violations.check`. A list has the paths of its items. */
const pathsIn = (value, path = '') =>
  Object.entries(typeof value === 'object' ? (value ?? {}) : {}).flatMap(([key, each]) =>
    Array.isArray(value)
      ? pathsIn(each, path)
      : [`${path}.${key}`, ...pathsIn(each, `${path}.${key}`)],
  )

/** The paths in a section's tables. A row names fields, and may give the parts of its last one as `{ a, b }`. */
const documentedIn = (section) =>
  [...section.matchAll(/^\| Field(?: of `(.*?)`)? \|.*\n.*\n((?:\|.*\n)+)/gm)].flatMap(
    ([, outer, rows]) =>
      rows.match(/.+/g).flatMap((row) => {
        const names = row.split('|')[1].match(/\w+/g)
        const paths = names.map((name) => (outer ? `.${outer}.${name}` : `.${name}`))
        const parts = row.match(/\{ (.*?) \}/)?.[1].split(', ') ?? []
        return [...paths, ...parts.map((part) => `${paths.at(-1)}.${part}`)]
      }),
  )

const sections = readFileSync('docs/command-line.md', 'utf8')
  .split(/^## sim /m)
  .map((section) => [section.split('\n')[0], documentedIn(section)])
  .filter(([, paths]) => paths.length > 0)

test('each command with examples has a table of fields', () => {
  expect(sections.map(([name]) => name)).toEqual(Object.keys(EXAMPLES))
})

test.each(sections)('sim %s prints every field that the manual names', async (name, paths) => {
  const printed = []
  for (const words of EXAMPLES[name]) {
    const { out, err } = await command(name, ...words)
    expect(out, err).not.toBe('')
    printed.push(...pathsIn(JSON.parse(out)))
  }
  expect(paths.filter((path) => !printed.includes(path))).toEqual([])
})
