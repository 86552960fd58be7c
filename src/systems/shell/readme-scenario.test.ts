// The README's scenario: its text, its command and its claims are compared with the run.
import { expect, onTestFinished, test, vi } from 'vitest'
import { read } from '../../../scripts/lib/pages.mjs'
import { run } from '../../cli/run.ts'
import { sceneInputs } from '../../scenario/document/story/scenes.ts'
import { formatIntervention } from '../../sharing/links/interventions.ts'
import { isOpeningLine } from '../../simulation/trace/run-inputs.ts'
import { scenarioTab } from '../../testing/page/scenario-author.ts'
import { newStorage } from '../../testing/page/storage.ts'
import { resultsHere } from '../../ui/experimenting/sandbox/action-results.ts'
import { SCENES } from './scenarios/whole-system/scenes.ts'
import { applyText } from './view/action-edits.ts'

const README = read('README.md')
const [, TEXT] = /```text\n(.*?)```/s.exec(README)
const [, COMMAND] = /sim -- run (whole-system.*?)```/s.exec(README.replaceAll('\\\n', ''))

test('the text and the command give the prepared session, in which P3 misses the text and W2 commits', async () => {
  vi.stubGlobal('localStorage', newStorage())
  vi.stubGlobal('sessionStorage', newStorage())
  onTestFinished(() => void vi.unstubAllGlobals())
  const { make, act, store, state } = scenarioTab()
  await make('')
  await act(() => expect(applyText(store, TEXT, () => undefined)).toBeUndefined())
  await act((s) => s.toEnd())
  const { document, inputs } = state()
  const actions = inputs.interventions.filter((each) => !isOpeningLine(each))
  const prepared = SCENES.find(({ label }) => label === 'Missed multicast')
  expect(actions.map(formatIntervention)).toEqual(
    sceneInputs(document, prepared).interventions.map(formatIntervention),
  )
  expect(actions.map((each) => resultsHere(state()).get(each).words)).toEqual([
    '3 joined',
    'T1',
    'done',
    '2 replies (P3 missed it)',
    'committed',
    'done',
  ])

  const words = [...COMMAND.matchAll(/'([^']*)'|\S+/g)].map(([word, quoted]) => quoted ?? word)
  const printed = JSON.parse((await run([...words, '--json'])).text)
  expect(printed.interventions.toSorted()).toEqual(actions.map(formatIntervention).toSorted())
  const { simulatedNs, metrics } = state().run.summary
  expect(printed).toMatchObject({
    parameters: inputs.parameters,
    simulatedNs,
    metrics: { framesSent: metrics.framesSent, bytesOnWire: metrics.bytesOnWire },
    violations: [],
    terminals: { W1: expect.stringMatching(/P2 has received “hello”\nStopped waiting/) },
  })
})
