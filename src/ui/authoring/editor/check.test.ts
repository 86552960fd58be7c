// @slow
// Positions are tested with the real loader and simulator, so that a change to how they name places shows here.
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { stepCursors } from '../../../analysis/story/story-steps.ts'
import { ownInterventions } from '../../../scenario/document/binding/placed-faults.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import { BadInput } from '../../../simulation/engine/assert.ts'
import type { Chunk } from '../../../simulation/trace/record.ts'
import { TEMPLATES } from '../../../testing/fixtures/templates.ts'
import { trial } from '../../../testing/runs/trial.ts'
import type { RunListener, SimulationClient } from '../../../worker/client.ts'
import { storyOf } from '../../store/story/steps.ts'
import { checkDraft, loadDraft, PREVIEW_RECORDS_MAX, type Verdict } from './check.ts'
import type { Problem } from './problem.ts'
import { warningsOf } from './warnings.ts'

const VALID = `{
  "hosts": [
    { "name": "A", "metre": 10 },
    { "name": "B", "metre": 90, "processor": "sun10" }
  ],
  "processes": [
    { "name": "server", "host": "B", "program": "server" },
    { "name": "client", "host": "A", "program": "script", "args": { "do": [
      { "sleep": { "ms": 1 } },
      { "send": { "to": "server" } }
    ] } }
  ],
  "checks": ["executed-at-most-once"],
  "interventions": [],
  "story": [{ "id": "one", "at": { "kind": "sendOpen" }, "title": "One", "text": "Text" }]
}`

const simulator: Pick<SimulationClient, 'run'> = {
  run({ document, inputs }, listener) {
    try {
      listener.done(trial(document, inputs).summary)
    } catch (error) {
      if (!(error instanceof BadInput)) throw error
      listener.failed(error.message, error.place)
    }
    return () => undefined
  },
}

function errorOf(text: string): Problem | null {
  const verdicts: Verdict[] = []
  checkDraft(text, simulator, (verdict) => verdicts.push(verdict))
  expect(verdicts).toHaveLength(1)
  return verdicts[0].ok ? null : verdicts[0].problem
}

const marked = (text: string, { line, from, to }: Problem): string =>
  `${line}: ${text.slice(from, to)}`

describe('an error is marked at its cause', () => {
  test.each([
    ['a missing comma', '10 },', '10 }', '4: {', /comma/],
    ['a duplicate key', '"metre": 10', '"name": "C"', '3: "name"', /twice/],
    ['an unknown field', '"metre": 90', '"meter": 90', '4: "meter"', /meter is not a known/],
    ['a wrong type', '"metre": 90', '"metre": "far"', '4: "far"', /metre must/],
    ['a missing field', '"name": "B", ', '', '4: "metre"', /name is missing/],
    ['a misspelt required field', '"name": "B"', '"nmae": "B"', '4: "nmae"', /name is missing/],
    ['an unknown host', '"host": "A"', '"host": "Z"', '8: "Z"', /no host/],
    ['an unknown process', '"to": "server"', '"to": "sever"', '10: "sever"', /no process/],
    ['a script’s operand', '"ms": 1', '"ms": -1', '9: -1', /ms must/],
    ['an unknown operation', '"sleep"', '"slepe"', '9: "slepe"', /must be an operation/],
    [
      'a name in an expression',
      '"sleep": { "ms": 1 }',
      '"let": "n = 1 + m"',
      '9: m',
      /no variable/,
    ],
    ['an unknown program', '"program": "server"', '"program": "x"', '7: "x"', /no program/],
    [
      'a missing argument',
      '"program": "server"',
      '"program": "client"',
      '7: "server"',
      /needs the/,
    ],
    ['an unknown processor', '"sun10"', '"z80"', '4: "z80"', /no processor/],
    ['an unknown check', 'executed-at-most-once', 'nice', '13: "nice"', /no check/],
    [
      'a loop that takes no time',
      '{ "sleep": { "ms": 1 } }',
      '{ "set": { "variable": "n", "value": 0 } }, { "while": { "variable": "n", "is": "=", "value": 0 }, "do": [{ "note": "x" }] }',
      '8: "name"',
      /A\.client used up the run’s budget/,
    ],
  ])('%s', (_, before, after, position, message) => {
    const text = VALID.replace(before, after)
    const error = errorOf(text)
    expect(error?.message).toMatch(message)
    expect(marked(text, error as Problem)).toBe(position)
  })

  test('of a program that is named like its process', () => {
    const text = VALID.replaceAll('"server"', '"clerk"')
    expect(errorOf(text)?.from).toBe(text.indexOf('"program": "clerk"') + '"program": '.length)
  })

  test('inside the text, whatever is cut out of it', async () => {
    const offset = fc.nat(VALID.length)
    await fc.assert(
      fc.property(offset, offset, fc.string({ maxLength: 3 }), (a, b, inserted) => {
        const text = VALID.slice(0, Math.min(a, b)) + inserted + VALID.slice(Math.max(a, b))
        const verdict = loadDraft(text)
        fc.pre(!verdict.ok)
        const { from, to } = verdict.problem
        return from >= 0 && from <= to && to <= text.length
      }),
      { seed: 1, numRuns: 500 },
    )
  })
})

test('all missing and wrong fields are marked at once, and a misspelt one only once', () => {
  const text = VALID.replace('"name": "A", ', '')
    .replace('"name": "B"', '"nmae": "B"')
    .replace('"ms": 1', '"ms": -1')
    .replace('"to": "server"', '')
  const verdict = loadDraft(text)
  const problems = verdict.ok ? [] : [verdict.problem, ...(verdict.others ?? [])]
  expect(problems.map(({ line, message }) => `${line}: ${message}`)).toEqual([
    '3: hosts[0]: name is missing',
    '4: hosts[1]: name is missing; nmae is not a known field',
    expect.stringMatching(/^9: ms must/),
    '10: processes[1] "client": args.do[1].send: to is missing',
  ])
})

function warnings(text: string): string[] {
  const verdict = loadDraft(text)
  if (!verdict.ok) throw new Error(verdict.problem.message)
  const { document } = verdict
  const inputs = defaultInputs(document)
  const interventions = ownInterventions(document, {})
  const run = { inputs, ...trial(document, inputs), interventions, given: interventions.length }
  const storySteps = stepCursors(run.trace, storyOf({ document, run, inputs }))
  return warningsOf(text, { document, run, inputs, storySteps }).map((each) => marked(text, each))
}

test('a step that does not occur and a fault without effect are warnings', () => {
  expect(warnings(VALID)).toEqual([])
  const text = VALID.replace('"sendOpen"', '"lost"').replace(
    '[],',
    '[{ "time": 0, "action": "lose", "target": "A.client/send9/SEND.1" }],',
  )
  expect(warnings(text)).toEqual(['15: "at"', '14: "A.client/send9/SEND.1"'])
})

test('an expression that fails in the run is one warning for all copies of its process', () => {
  const text = VALID.replace('"sleep": { "ms": 1 }', '"let": "n = 1 / 0"')
    .replace('"host": "A"', '"host": "A", "count": 3')
    .replace('{ "kind": "sendOpen" }', '{ "ms": 0 }')
  expect(warnings(text)).toEqual(['9: /'])
})

test.each(TEMPLATES)('the template $id has no problems', ({ text }) => {
  expect(errorOf(text)).toBeNull()
  expect(warnings(text)).toEqual([])
})

test('a run that does not end is cancelled with one warning', () => {
  const verdicts: Verdict[] = []
  const listeners: RunListener[] = []
  let cancelled = 0
  const endless: typeof simulator = {
    run(_, listener) {
      listeners.push(listener)
      return () => void cancelled++
    },
  }
  checkDraft(VALID, endless, (verdict) => verdicts.push(verdict))
  const send = (first: number): unknown =>
    listeners[0].chunk?.({ first, count: 1, simulatedNs: 2e9 } as Chunk)
  send(PREVIEW_RECORDS_MAX - 1)
  expect(verdicts).toEqual([])
  send(PREVIEW_RECORDS_MAX)
  send(PREVIEW_RECORDS_MAX + 1)
  expect(cancelled).toBe(1)
  expect(verdicts).toMatchObject([
    { ok: false, problem: { severity: 'warning', message: expect.stringContaining('too long') } },
  ])
})

test('a cancelled check reports nothing', () => {
  const verdicts: Verdict[] = []
  let answer = (): void => undefined
  const slow: typeof simulator = {
    run(_, listener) {
      answer = () => listener.failed('Too late.', null)
      return () => undefined
    },
  }
  checkDraft(VALID, slow, (verdict) => verdicts.push(verdict))()
  answer()
  expect(verdicts).toEqual([])
})
