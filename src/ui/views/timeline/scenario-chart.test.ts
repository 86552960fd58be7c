// @slow
// What the figure of a scenario in the whole system has, and what it leaves out.
import { expect, test } from 'vitest'
import { EXAMPLES } from '../../../scenario/examples/examples.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { resolvedText } from '../../../testing/runs/resolved-text.ts'
import { scenarioFigure } from '../../teaching/share/figure/scenario-figure.ts'

async function saved(text) {
  const { runs, problems } = await resolvedText(text)
  expect(problems).toEqual([])
  expect(runs.flatMap(({ lines }) => lines).filter(({ missing }) => missing)).toEqual([])
  const { panels, width } = await scenarioFigure({
    document: libraryDocument('whole-system'),
    title: '',
    text,
    runs: runs.map(({ run, results: _, ...resolved }) => ({
      run,
      resolved,
      cursor: { time: resolved.endNs, ordinal: -1 },
    })),
    hasMachines: false,
    isForSlide: true,
  })
  const { sketch } = panels.find((panel) => panel.sketch.rows.length > 0)
  return {
    width,
    results: runs[0].results.map(({ words }) => words),
    machines: sketch.rows.map(({ machine }) => machine),
    arrows: sketch.targets.flatMap(({ path, label }) => (path ? label : [])),
    lane: (name) => sketch.targets.flatMap(({ bar, label }) => (bar?.owner === name ? label : [])),
    texts: panels.flatMap((panel) => panel.sketch.shapes.flatMap((shape) => shape.text ?? [])),
  }
}

const scenario = (...lines) => ['system whole-system', 'set pool=2', ...lines].join('\n')

test('the lost update is a textbook’s figure', async () => {
  const { arrows, lane, machines, texts, results, width } = await saved(
    EXAMPLES['lost-update-on-a-file'],
  )
  expect(machines).toEqual(['alice', 'bank', 'bob'])
  expect(arrows).toEqual(['READ', '100', 'READ', '100', 'WRITE 90', 'WRITE 150', 'READ', '150'])
  expect(lane('bank')).toEqual(['savings = 100', 'savings = 90', 'savings = 150'])
  expect(lane('alice')).toEqual(['reads 100', 'reads 150'])
  expect(texts).toEqual(expect.arrayContaining([...arrows, ...lane('bank')]))
  expect(texts.join(' ')).toMatch(/Omitted: the setup; PREPARE, YES and COMMIT; .*acknowledgements/)
  expect(texts.join(' ')).not.toMatch(/zoom|Others|Ethernet/)
  expect(results[1]).toMatch(/^100 \([\d.]+\sms\)$/)
  expect(texts).toContain('reads 150')
  expect(texts.join(' ')).not.toContain('“cat savings”')
  expect(width).toBeLessThanOrEqual(1200)
})

test('the value of a WRITE that aborts never stands on the server’s lane', async () => {
  const { arrows, lane, results } = await saved(EXAMPLES['updates-in-transactions'])
  expect(arrows.slice(-2)).toEqual(['WRITE 150', 'CONFLICT'])
  expect(lane('bank')).toEqual(['savings = 100', 'savings = 90'])
  expect(results[3]).toBe('committed')
})

test('two members show their two orders, and a late reply is discarded', async () => {
  const { lane, texts } = await saved(
    scenario(
      'setup W1 group join workers P1 P2',
      'W1 group send workers add 100',
      'delay SEND to P2 by 300 ms',
      'meanwhile W2 group send workers interest',
    ),
  )
  expect([lane('P1'), lane('P2')]).toEqual([
    ['add 100', 'interest'],
    ['interest', 'add 100'],
  ])
  expect(texts).toEqual(expect.arrayContaining(['discarded', 'delayed: add 100']))
})

test.each(['WRITE 90', 'WRITE x', 'WRITE x = 90'])(
  '“drop %s” strikes the WRITE, which keeps its label although it is hidden',
  async (name) => {
    const { arrows, texts } = await saved(scenario('hide WRITE', 'W1 echo 90 > x', `drop ${name}`))
    expect(arrows.filter((label) => label.startsWith('WRITE'))).toEqual(['WRITE 90'])
    expect(texts).toEqual(expect.arrayContaining(['WRITE 90', 'lost']))
  },
)

test('a long scenario keeps its beginning, and every label', async () => {
  const values = Array.from({ length: 6 }, (_, i) => `${i + 1}0`)
  const { texts, lane } = await saved(scenario(...values.map((value) => `W1 echo ${value} > x`)))
  expect(lane('F3').filter((label) => label !== 'in doubt')).toEqual(values.map((v) => `x = ${v}`))
  expect(texts.filter((text) => text.startsWith('WRITE'))).toEqual(values.map((v) => `WRITE ${v}`))
  expect(texts.filter((text) => text === 'YES')).toHaveLength(values.length)
})

test('compared runs each have their heading, their servers and their outcome', async () => {
  const { texts } = await saved(
    'system whole-system\nset fileServers=1\ncompare fileServers=3\nsetup W1 echo 9 > x\nW1 echo 90 > x\ncrash F1\nW2 cat x',
  )
  expect(texts.join(' | ')).toMatch(
    /Run 1: File servers: 1.*“cat x” fails \(its server is silent\).*Run 2: File servers: 3.*F3.*“cat x”: 90\./,
  )
  expect(texts.filter((text) => text === 'commit T1')).toHaveLength(2)
})

test('a word stands between the cross and a number', async () => {
  const { texts } = await saved(EXAMPLES['missed-multicast'])
  expect(texts).toContain('✕ wrong: 2 replies (P3 missed it)')
})
