// @slow
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { BEGIN } from '../analysis/cursors.ts'
import { encodeLink } from '../sharing/links/link.ts'
import { USUAL_VIEW } from '../sharing/links/state.ts'
import { command } from '../testing/runs/command.ts'
import { resolvedText } from '../testing/runs/resolved-text.ts'

const folder = mkdtempSync(join(tmpdir(), 'figures-'))
afterAll(() => rmSync(folder, { recursive: true }))

const LOST = 'system lost-reply\nset duplicateTable=off\nA add 5\ndrop REPLY\n'

function draw(text, ...options) {
  writeFileSync(join(folder, 'scenario.txt'), text)
  return command('draw', '--file', join(folder, 'scenario.txt'), ...options)
}

const wordsOf = (svg) => [...svg.matchAll(/>([^<]*)<\/text>/g)].map(([, words]) => words).join(' ')

test('a violation is drawn with exit code 0, and --set overrides the text', async () => {
  const out = join(folder, 'lost.svg')
  expect(await draw(LOST, '--out', out)).toEqual({ status: 0, out: '', err: '' })
  expect(wordsOf(readFileSync(out, 'utf8'))).toContain('REPLY 110')
  const cured = wordsOf((await draw(LOST, '--set', 'duplicateTable=kept')).out)
  expect([cured.includes('REPLY 105'), cured.includes('110')]).toEqual([true, false])
})

test.each(['lost-reply', 'missed-multicast'])(
  'the figure of %s needs no style sheet, and has nothing that belongs to a screen',
  async (name) => {
    const file = `src/scenario/examples/${name}.txt`
    for (const options of [[], ['--machines']]) {
      const { out } = await command('draw', '--file', file, ...options)
      const elements = new Set(out.match(/(?<=<)[a-z]+/gi))
      expect([...elements].sort()).toEqual(['desc', 'g', 'path', 'rect', 'svg', 'text', 'title'])
      expect(out).not.toMatch(/var\(|class=|style=|NaN|zoom|Earlier/)
      expect(out.match(/<text [^>]*>/g).filter((text) => !/fill="#\w{6}"/.test(text))).toEqual([])
      expect(/<desc>[^<]*Machines\./.test(out)).toBe(options.length > 0)
    }
  },
)

test.each([
  ['clock-synchronization', 'C1 synchronize 0 10 10'],
  ['snapshots', 'B1 transfer B2 10'],
  ['consistent-hashing', 'N1 lookup 54'],
])('the figure of %s, which has no Diagram, has the shape of a slide', async (system, line) => {
  const { out } = await draw(`system ${system}\n${line}`)
  const [width, height] = /viewBox="0 0 (\S+) (\S+)"/.exec(out).slice(1)
  expect(width / height).toBeLessThan(2)
})

test.each([
  ['Χαμένη απάντηση: γιατί ο διακομιστής εκτελεί την ίδια πράξη δύο φορές;', 20],
  ['返信が失われた'.repeat(11), 16],
])('the title “%s” is drawn whole, at %i px or more', async (title, least) => {
  const { out } = await draw(`title ${title}\n${LOST}`)
  const heading = /<g .*?<\/g>/.exec(out)[0]
  expect(wordsOf(heading).replaceAll(' ', '')).toBe(title.replaceAll(' ', ''))
  expect(Number(/font-size="(.*?)"/.exec(heading)[1])).toBeGreaterThanOrEqual(least)
  // The outcome's cross is a path.
  expect([wordsOf(out).includes('✕'), out.includes('<desc>✕</desc></path>')]).toEqual([false, true])
})

test('a title stays text, and holds no character that XML forbids', async () => {
  const { out } = await draw(`title <b>A</b> & \uffff"B"\n${LOST}`)
  expect(wordsOf(out)).toContain('&lt;b&gt;A&lt;/b&gt; &amp;  &quot;B&quot;')
})

test.each([
  ['system lost-reply\nA ad 5', /^Line 2: .* the nearest is add\./],
  [`${LOST}drop YES`, /^Line 5: No such message/],
  [`${LOST}compare duplicateTable=kept\ndrop YES`, /^Line 6: No such message/],
  ['A add 5', /is not a scenario’s text/],
])('%j is refused, and an existing figure stays', async (text, sentence) => {
  const out = join(folder, 'kept.svg')
  writeFileSync(out, 'the earlier figure')
  expect(await draw(text, '--out', out)).toEqual({
    status: 2,
    out: '',
    err: expect.stringMatching(sentence),
  })
  expect(readFileSync(out, 'utf8')).toBe('the earlier figure')
})

test.each([
  ['off', 'kept'],
  ['kept', 'off'],
])('a line may occur in only one of the runs with the filters %s and %s', async (own, other) => {
  const text = `system lost-reply\nset duplicateTable=${own}\ncompare duplicateTable=${other}\nA add 5\ndrop REPLY\ndrop REPLY 110`
  const { status, out, err } = await draw(text)
  expect([status, err]).toEqual([
    0,
    expect.stringMatching(`^Line 6 .run ${own === 'off' ? 2 : 1}.: No such`),
  ])
  expect(wordsOf(out).match(/This run lacks “drop REPLY 110”/g)).toHaveLength(1)
})

test.each([
  [
    'lamport-clocks; compare clock=vector; P1 send P2; hold Tm = 1; P1 send P3',
    /^Line 4 \(run 2\): No such message/,
    'This run lacks “hold Tm = 1”.',
  ],
  ['lost-reply; set lossPercent=30; A get', /^Line 2: The run does not use “lossPercent”\.\n$/],
  ['lost-reply; set seed=1 Seed=2; A get', /^Line 2: Only the last value of “Seed” counts\.\n$/],
  ['lost-reply; set seed=2; compare seed=2; A get', /^Line 3: Both runs have the same values/],
  [
    'causal-multicast; hide P2, NOSUCH; P1 multicast q; delay q to P3 by 50 ms',
    /^Line 2: Nothing is hidden for “P2” and “NOSUCH”/,
  ],
  ['consistent-hashing; hide N8; N1 lookup 54', /^Line 2: .* ignores “hide”/],
  [
    'lost-reply; A add 5; setup A add 7; A get',
    /^Line 3: .* counts as setup, including “A add 5”/,
    'Omitted: the setup, with “A add 5”.',
  ],
  ['lost-reply; crash A; A add 5', /^Line 3: This line has no effect\. A has crashed/],
  ['lost-reply; crash A; meanwhile crash A', /^Line 3: This line has no effect\.\n$/],
  ['paxos; isolate A1; heal A7', /^Line 3: There is no machine or network “A7”/],
  [
    'causal-multicast; P1 multicast q; hold q; release q to P2',
    /^Line 4: The message is held as a whole/,
  ],
  [
    'lost-reply; title Exercise \\# 3 # new; A get; caption Call # 1',
    /^Line 2: The title ends at “#”.*\nLine 4: The caption ends at “#”/,
    'Exercise # 3',
  ],
  [`lost-reply${`; caption ${'a '.repeat(1100)}`.repeat(2)}; A get`, /^Line 2: .* first 4000 char/],
])('text %# is drawn, and says what its line does', async (lines, sentence, words = '') => {
  const { status, out, err } = await draw(`system ${lines.replaceAll('; ', '\n')}`)
  expect([status, err]).toEqual([0, expect.stringMatching(sentence)])
  expect(wordsOf(out)).toContain(words)
})

test.each([
  ['hide NAME', 0],
  ['A wrong', 2],
])('10,000 lines such as “%s” give a short answer', async (line, status) => {
  const lines = Array.from({ length: 10_000 }, (_, i) => `${line}${i}`)
  const answer = await draw(LOST + lines.join('\n'))
  expect(answer.status).toBe(status)
  expect(answer.err.match(/Line \d+:/g)).toHaveLength(20)
  expect(answer.err).toMatch(/Only the first 20 of 10000 problems are listed\.\n$/)
})

test.each([
  ['process-migration\nOld migrate New', 'crash Old', '99 ms crash Old', /the only usable copy/],
  ['whole-system', '500 ms W1 ls # old', '500 ms W1 pwd', /pwd/],
])('in %j, a link with “%s” is drawn with its stored run', async (system, line, former, words) => {
  const [text, ran] = [line, former].map((last) => `system ${system}\n${last}`)
  const [{ inputs, lines, endNs }] = (await resolvedText(ran)).runs
  const resolved = { text, main: { inputs, lines, endNs } }
  const ownScenario = { title: '', instructions: '', text, resolved }
  const link = encodeLink({ inputs, ownScenario, cursor: BEGIN, selection: null, view: USUAL_VIEW })
  expect(wordsOf((await command('draw', '--link', link)).out)).toMatch(words)
  expect(wordsOf((await draw(text)).out)).not.toMatch(words)
})

test('another format, a lesson and a link without a text are refused', async () => {
  const out = join(folder, 'figure.png')
  expect([(await draw(LOST, '--out', out)).status, existsSync(out)]).toEqual([2, false])
  expect((await command('draw', 'lost-reply')).err).toMatch(/^Name one text with --file/)
  const link = '#s=1p.two-phase-commit@3!page=instant.a1or0y'
  expect((await command('draw', '--link', link)).err).toMatch(/^This link has no scenario’s text/)
})
