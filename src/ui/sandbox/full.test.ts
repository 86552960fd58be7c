// Every sandbox of operations holds as many actions as a link does.
import { expect, test } from 'vitest'
import { scenarios } from '../../registry/generated/scenarios.ts'
import { fullSandbox } from '../../testing/full-sandbox.ts'

/** Simulating and drawing 200 operations in Python takes up to half a minute. */
const TIMEOUT_MS = 240_000

const documents = Object.values(scenarios)
  .flat()
  .map(({ document }) => document)
  .filter(({ switches }) => switches.some(({ key }) => key === 'byHand'))

test.each(documents.map((document) => [document.id, document]))(
  '%s takes every action, and loses no result or figure',
  async (_id, document) => {
    const { summary, brokenFigures } = await fullSandbox(document)
    expect(summary.error?.message).toBeUndefined()
    expect(summary.endReason).toMatch(/^(time|quiescent)$/)
    expect(summary.didNotApply).toEqual([])
    expect(summary.warnings ?? []).toEqual([])
    expect(brokenFigures).toEqual([])
  },
  TIMEOUT_MS,
)
