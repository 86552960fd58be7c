// An action does not move or resize the machines, so a second click in the same place hits the same machine.
import { describe, expect, test } from 'vitest'
import { library } from '../../registry/catalogue.ts'
import { movesByHand, movesFromSteps } from '../../testing/library/machine-moves.ts'

describe.each(library.map((document) => [document.id, document]))('%s', (_, document) => {
  test('no fault moves a machine of the step', { timeout: 120_000 }, async () => {
    expect(await movesFromSteps(document)).toEqual([])
  })
  if (document.switches.some(({ key }) => key === 'byHand'))
    test('no operation or fault moves a machine of the empty run', async () => {
      expect(await movesByHand(document)).toEqual([])
    })
})
