import { expect, test } from 'vitest'
import { records, trial } from '../../../testing/trial.ts'
import { Kind } from '../../../trace/kinds.ts'
import { processMigration } from '../scenarios/process-migration/document.ts'
import { hasMovers, migrationText, movingAt, progressText, roundWords } from './rounds.ts'

const { trace, setup } = trial(processMigration, {
  parameters: { addressSpaceKB: 64, workingSetKB: 32 },
})

test('remaining pages fall each round until the freeze', () => {
  expect(hasMovers(setup)).toBe(true)
  const moving = movingAt(trace, trace.length)
  if (!moving) throw new Error('Nothing has moved.')
  expect(moving.pages).toBe(64)
  expect(moving.rounds.at(-1)?.number).toBe(0)
  const pages = moving.rounds.map((round) => round.pages)
  expect(pages).toEqual([...pages].sort((x, y) => y - x))
  expect(moving.curve[0]?.[1]).toBe(64)
  expect(progressText(moving)).toBe('0 of 64 left')
  expect(Math.max(...moving.curve.map(([, left]) => left))).toBe(64)
  expect(migrationText(moving)).toMatch(/^It has moved\. It was frozen for /)
  for (const round of moving.rounds) expect(roundWords(round, moving)).toHaveLength(4)
})

test('shows nothing after the cursor', () => {
  expect(movingAt(trace, 10)).toBeNull()
  const middle = movingAt(trace, Math.floor(trace.length / 5))
  expect(middle?.end).toBeNull()
  expect(middle?.thawed).toBeNull()
})

test('describes progress at every record', () => {
  const said: string[] = []
  for (let prefix = 0; prefix <= trace.length; prefix += 40) {
    const moving = movingAt(trace, prefix)
    const words = moving ? migrationText(moving).replace(/[\d.]+ (pages?|ms)/g, '…') : ''
    if (words !== said.at(-1)) said.push(words)
  }
  expect(new Set(said)).toEqual(
    new Set([
      '',
      'Still to be copied: …. The program runs on meanwhile.',
      'Still to be copied: …. The program is frozen.',
      'The destination has every page. The program stays frozen until its kernel state is transferred.',
      'The destination has every page. The program runs at the destination.',
      'It has moved. It was frozen for ….',
    ]),
  )
})

test('reports an in-doubt handover', () => {
  const doubted = trial(processMigration, {
    parameters: { addressSpaceKB: 64, workingSetKB: 32, happens: 'call-lost' },
  }).trace
  const asked = records(doubted, Kind.moveInDoubt)[0] as number
  const moving = movingAt(doubted, asked + 1)
  expect(moving && migrationText(moving)).toBe(
    'The destination has every page. The source is in doubt: its copy stays frozen until the destination replies.',
  )
})

test('a destination crash aborts the round', () => {
  const interventions = [{ time: 400_000_000, action: 'crash', target: 'New' }]
  const dies = trial(processMigration, {
    parameters: { addressSpaceKB: 64, workingSetKB: 32 },
    interventions,
  })
  const took = (prefix: number) => {
    const moving = movingAt(dies.trace, prefix)
    return moving?.rounds.map((round) => roundWords(round, moving)[2])
  }
  const begun = records(dies.trace, Kind.roundBegun)[0] as number
  expect([took(begun + 1), took(dies.trace.length)]).toEqual([['now'], ['aborted']])
})

test.each([
  ['call-lost', 400, 'The source crashed, and the program is lost.'],
  ['word-lost', 1300, 'The program runs at the destination. The source has crashed.'],
])('%s: a source crash at %i ms ends the migration', (happens, ms, said) => {
  const { trace } = trial(processMigration, {
    parameters: { addressSpaceKB: 64, workingSetKB: 32, happens },
    interventions: [{ time: ms * 1e6, action: 'crash', target: 'Old' }],
  })
  const moving = movingAt(trace, trace.length)
  expect(moving && [migrationText(moving), progressText(moving)]).toEqual([said, 'aborted'])
})
