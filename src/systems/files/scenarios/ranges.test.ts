import { expect, test } from 'vitest'
import { libraryDocument } from '../../../registry/catalogue.ts'
import { trial } from '../../../testing/trial.ts'

test.each([
  ['hundred-workstations', { seconds: 5, workstations: 2 }],
  ['whole-file-or-pages', {}],
  ['andrew-or-nfs', { files: 1 }],
  ['optimistic-pages', {}],
])('%s runs with each number at either end of its range', (id, small) => {
  const document = libraryDocument(id)
  for (const { key, min, max } of document.switches.filter(({ kind }) => kind === 'number'))
    for (const value of [min, max]) {
      const { summary } = trial(document, { parameters: { ...small, [key]: value } }, 'nothing', {
        checks: true,
        derived: false,
      })
      expect(summary, `${key}=${value}`).toMatchObject({
        violations: [],
        endReason: expect.stringMatching(/^(time|quiescent)$/),
      })
    }
})
