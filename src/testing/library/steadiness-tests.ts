// An action does not move or resize the machines, so a second click in the same place hits the same machine.
import { expect, test } from 'vitest'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { machinePictures, movesFromSteps, movesInSandbox } from './machine-moves.ts'

export function testSteadySteps(document: ScenarioDocument): void {
  if (machinePictures(document).length === 0) return
  test('no fault moves a machine of the step', async () => {
    expect(await movesFromSteps(document)).toEqual([])
  })
}

export function testSteadySandbox(document: ScenarioDocument): void {
  test('no operation or fault moves a machine of the Sandbox', async () => {
    expect(await movesInSandbox(document)).toEqual([])
  })
}
