import { expect, test } from 'vitest'
import { sample } from '../../testing/samples/sample.ts'
import type { ScenarioDocument } from './document.ts'
import { loadDocument } from './loading/load.ts'

test.each<[readonly string[], string]>([
  [['C', 'F'], 'it loads'],
  [['C2'], 'it loads'],
  [['F2'], 'view: there is no host "F2"'],
])('the names of machines and of their copies: %j', (lanesFirst, sentence) => {
  const document: ScenarioDocument = { ...sample, view: { lanesFirst } }
  const load = loadDocument(document, { hosts: 64 })
  expect(load.ok ? 'it loads' : load.sentence).toBe(sentence)
})
