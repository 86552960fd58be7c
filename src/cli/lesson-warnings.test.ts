import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { defaultInputs } from '../document/default-inputs.ts'
import { loadDocument } from '../document/loading/load.ts'
import { command } from '../testing/runs/command.ts'
import { trial } from '../testing/runs/trial.ts'
import { nameWarnings } from '../ui/editor/warnings.ts'

const folder = mkdtempSync(join(tmpdir(), 'warnings-'))
afterAll(() => rmSync(folder, { recursive: true }))

const DEPOSIT = JSON.stringify(
  JSON.parse(readFileSync('src/testing/fixtures/deposit.scenario.json', 'utf8')),
)

async function warningsOf(text: string, name = 'mine.json'): Promise<string[]> {
  writeFileSync(join(folder, name), text)
  const { status, out, err } = await command('run', '--file', join(folder, name))
  expect([status, err]).toEqual([0, ''])
  return JSON.parse(out).warnings
}

/** Each warning of the editor, with the text that it underlines. */
async function markedIn(text: string): Promise<string[]> {
  const { document } = loadDocument(text, { hosts: 8 })
  const simulate = async (inputs) => ({ ...trial(document, inputs), inputs })
  const run = await simulate(defaultInputs(document))
  const problems = await nameWarnings(text, { document, run }, simulate)
  return problems.map(({ from, to }) => text.slice(from, to))
}

test('a scenario whose names all match has no warning', async () => {
  expect(await warningsOf(DEPOSIT)).toEqual([])
})

test.each([
  [
    '"names":["B"]',
    '"names":["Bank"]',
    '"Bank"',
    /machines.1.: There is no machine "Bank"; use A or B/,
  ],
  ['"state":"balance"', '"state":"balanse"', '"balanse"', /"balanse"; the nearest is balance/],
  ['"layout"', '"links":[["A","C"]],"layout"', '"C"', /links: There is no machine "C"/],
  ['"at":{"ms":1}', '"at":{"kind":"crash"}', '"at"', /"B answers" does not occur/],
  ['"at":{"ms":2.3}', '"at":{"ms":0.5}', '"at"', /after the end of the step/],
  ['"highlight":["ACK"]', '"highlight":["DEPOSTI"]', '"DEPOSTI"', /the nearest is DEPOSIT/],
  ['"lose":["ACK"]', '"lose":["AKC"]', '"AKC"', /sends a message "AKC"; use DEPOSIT.* or ACK/],
  ['"machines":["B"]', '"machines":["Z"]', '"Z"', /domains.1.: There is no machine "Z"/],
  ['"label":"DEPOSIT"', '"label":"DEPOSITS"', '"DEPOSITS"', /receives.*nearest is DEPOSIT/],
  ['[{}]', '[{"from":{"ms":9},"to":{"ms":1}}]', '"from"', /ends before it begins/],
  ['[{}]', '[{"to":{"kind":"crash"}}]', '"to"', /rounds.0..to: This event does not occur/],
])('with %s changed to %s, it runs with one warning', async (right, wrong, marked, warning) => {
  const text = DEPOSIT.replace(right, wrong)
  expect(await warningsOf(text)).toEqual([expect.stringMatching(warning)])
  expect(await markedIn(text)).toEqual([marked])
})

test('a protocol’s stage may name a timer that only a fault would set', async () => {
  const protocol = `class Server(Node):
    def init(self):
        self.total = 0
    def on_retry(self):
        self.set_timer("retry", 10)
stage("ring", [{"names": ["S"], "inside": [{"state": "totl"}, {"state": "retry", "as": "timer"}]}])
`
  expect(await warningsOf(protocol, 'mine.py')).toEqual([
    expect.stringMatching(/^protocol: stage.*"totl"; the nearest is total/),
  ])
})
