import { describe, expect, test } from 'vitest'
import { libraryDocument } from '../../registry/catalogue.ts'
import { scenarios } from '../../registry/generated/scenarios.ts'
import { framesOfPlay, isQuoted, narrationProblems } from '../../testing/library/narration-rules.ts'
import { sweepCases } from '../../testing/sweep-size.ts'
import { lessonModelOf } from '../lesson/load-model.ts'

describe('under Play the line quotes the run so far, can be read, and announces each rewind', () => {
  const ids = Object.values(scenarios).flatMap((each) => each.map(({ document }) => document.id))
  test.each(sweepCases(ids))('%s', async (id) => {
    const document = libraryDocument(id)
    const frames = await framesOfPlay(document)
    expect(frames.length).toBeGreaterThan(0)
    expect(narrationProblems(document, frames)).toEqual([])
  })
})

test('Two-phase commit mostly moves, and no line of it would pass the audit before its record', async () => {
  const frames = await framesOfPlay(libraryDocument('two-phase-commit'))
  expect(frames.filter(({ rest }) => rest).length).toBeLessThan(frames.length / 3)
  const told = frames.filter(({ step }) => step === 'yes').map(({ text }) => text)
  expect(told).toContain('C sends **PREPARE** to P1, P2 and P3.')
  for (const { run, line, text } of frames.filter((each) => each.step === 'yes' && each.line))
    expect(isQuoted(lessonModelOf(run), line.at, text), text).toBe(false)
})

test('a step without a range plays the events that build its figure', async () => {
  const frames = await framesOfPlay(libraryDocument('nested-transactions'))
  const deeper = frames.filter(({ step }) => step === 'deeper')
  expect(deeper.filter(({ rest }) => rest).length).toBeLessThan(deeper.length / 3)
})

test('pings are told only where they are the subject', async () => {
  const frames = await framesOfPlay(libraryDocument('primary-backup'))
  const steps = frames.filter(({ text }) => text.includes('PING')).map(({ step }) => step)
  expect(steps).toContain('failover')
  expect(steps).not.toContain('split')
})
