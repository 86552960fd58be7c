// @slow
import { expect, test } from 'vitest'
import { parseFault } from '../../../../many-runs/search/mutants.ts'
import { valuesOf } from '../../../../scenario/document/parameters.ts'
import { readExperiment } from '../../../../testing/experiments/experiment-text.ts'
import { figureOf } from '../../../../testing/pictures/lesson-run.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { document } from './document.ts'

const byHand = (calls, values = {}) =>
  readExperiment(document, calls, { parameters: { byHand: 'on', ...values } })

test.each([
  ['paper', 'N8:lookup 54', 'N56, by N8 → N42 → N51'],
  ['paper', 'N8:lookup 8', 'N8, by N8 → N42 → N1'],
  ['14,1,8', 'N8:lookup 54', 'N1, by N8 → N14'],
  [26, 'N26:lookup 3', 'N26, by N26'],
])('in the ring %s, %s finds %s', async (ring, call, result) => {
  const { operations, causes } = await byHand([`1ms:call:${call}`], { ring })
  expect(operations).toEqual([`${call.replace(':', ' ')}: done, ${result}`])
  expect(causes).toContain(`names its successor ${result.split(',')[0]} as the owner`)
})

test('a newcomer takes keys from its successor, which gets them back when it leaves', async () => {
  const calls = ['N26:join', 'N8:lookup 24', 'N26:leave', 'N8:lookup 24', 'N26:leave']
  expect((await byHand(calls.map((call, i) => `${1 + 50 * i}ms:call:${call}`))).operations).toEqual(
    [
      'N26 join: done, K24',
      'N8 lookup 24: done, N26, by N8 → N21',
      'N26 leave: done, no keys',
      'N8 lookup 24: done, N32, by N8 → N21',
      'N26 leave: failed, refused',
    ],
  )
})

test.each([
  ['1,64', /from 0 to 63.*not 64/],
  ['1,x', /not x/],
  ['8,1,8', /8 twice/],
  ['', /1 to 24 numbers/],
])('refuses the ring “%s”', (ring, message) => {
  expect(() => valuesOf(document, { ring })).toThrow(message)
})

test('a lookup through a crashed finger gets no answer', async () => {
  const { title, causes } = await readExperiment(document, ['1ms:crash:N42'])
  expect(title).toContain('gets no answer')
  expect(causes).toContain('FIND K54 from N8 does not reach N42')
})

test.each([
  [['N10:lookup 25'], 'N10 N20 N40', []],
  [['N26:join', 'N10:lookup 25'], 'N10 N20 N26 N40', []],
  [['N20:leave', 'N10:lookup 25'], 'N10 N20 N40', ['N20 has left']],
])('after %j the figures draw %s', async (calls, servers, notes) => {
  const interventions = calls.map((call, i) => parseFault(`${1 + 50 * i}ms:call:${call}`))
  const run = trial(document, { interventions, parameters: { byHand: 'on', ring: '10,20,40' } })
  for (const name of ['ring', 'lookup', 'fingers']) {
    const figure = (await figureOf(run, name))()
    expect(figure.nodes.map(({ label }) => label).join(' ')).toBe(servers)
    expect(figure.notes.map((note) => note.text ?? note)).toEqual(notes)
  }
})

test('the finger tables of a route are those of the paper, and mark the finger that is used', async () => {
  const interventions = [parseFault('1ms:call:N8:lookup 54')]
  const run = trial(document, { interventions, parameters: { byHand: 'on' } })
  const { rows } = (await figureOf(run, 'tables'))()
  const written = ({ text, tone }) => (tone === 'strong' ? `[${text}]` : text)
  expect(rows.map(({ label, cells }) => `${label}: ${cells.map(written).join(' ')}`)).toEqual([
    'N8: N14 N14 N14 N21 N32 [N42]',
    'N42: N48 N48 N48 [N51] N1 N14',
    'N51: N56 N56 N56 N1 N8 N21',
  ])
})

test.each(['lookup 60', 'leave'])('the spare server must join before “%s”', async (call) => {
  const { title } = await byHand([`1ms:call:N26:${call}`], { ring: '0,16,32,48' })
  expect(title).toContain('N26 is not in the ring, and must join it first')
})

test('a departure names the keys that move, and waits for no confirmation from itself', async () => {
  const { title, causes } = await byHand(['1ms:call:N20:leave'], { ring: '8,20,35,50' })
  expect(title).toBe('N20 leaves the ring, and hands K9, K14 and K19 to N35')
  expect(causes).toContain('N20 checks its own handover')
  expect(causes).not.toContain('resends')
})
