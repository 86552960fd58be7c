/** Questions that are staged by hand, with their screens and the audit's findings. */
import { expect, test } from 'vitest'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { auditedByHand, screenText } from '../experiment-sweep/examine.ts'
import { callProblems } from '../library/random-calls.ts'

/** Calls such as `W:commit T` and faults such as `crash:B`. Each comes `gapMs` after the one before, or as in `+5:crash:B`. */
export function stage(id: string, gapMs: number, steps: string, given: object = {}) {
  let ms = 0
  const interventions = steps.split(', ').map((step) => {
    const [, gap = gapMs, entry = ''] = /^(?:\+([\d.]+):)?(.*)$/.exec(step) ?? []
    ms += Number(gap)
    return parseFault(`${ms}ms:${/^[A-Z]/.test(entry) ? 'call:' : ''}${entry}`)
  })
  const document = libraryDocument(id)
  const parameters = { byHand: 'on', ...given }
  return auditedByHand(document, { ...defaultInputs(document), parameters, interventions })
}

type Row = readonly [steps: string, given: object, ...onScreen: string[]]

/** The screen has each of a row's texts, and shows a violation only if the row expects one. */
export function testStaged(id: string, gapMs: number, rows: readonly Row[]): void {
  test.each(rows)(`${id} answers %s, given %j`, async (steps, given, ...onScreen) => {
    const examined = await stage(id, gapMs, steps, given)
    for (const text of onScreen) expect(screenText(examined)).toContain(text)
    expect(examined.screen.verdict === 'violation').toBe(onScreen.includes('[violation]'))
    expect(examined.findings).toEqual([])
  })
  test(`${id} passes the audit under random operations`, {
    timeout: 120_000,
  }, async () => {
    for (let seed = 101; seed <= 106; seed++)
      expect(await callProblems(libraryDocument(id), seed)).toEqual([])
  })
}
