import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { command } from '../testing/runs/command.ts'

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
  expect(await draw(text)).toMatchObject({ status: 0, err: '' })
})

test('another format, a lesson and a link without a text are refused', async () => {
  const out = join(folder, 'figure.png')
  expect([(await draw(LOST, '--out', out)).status, existsSync(out)]).toEqual([2, false])
  expect((await command('draw', 'lost-reply')).err).toMatch(/^Name one text with --file/)
  const link = '#s=1p.two-phase-commit@3!page=instant.a1or0y'
  expect((await command('draw', '--link', link)).err).toMatch(/^This link has no scenario’s text/)
})
