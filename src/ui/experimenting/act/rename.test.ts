// @slow
import { expect, test } from 'vitest'
import { loadDocument } from '../../../scenario/document/loading/load.ts'
import { withSession } from '../../../scenario/document/with-session.ts'
import { defaultInputs, runScenario } from '../../../scenario/runner/run.ts'
import { pageUser, userOf } from '../../../testing/page/page-user.ts'
import { linkOf } from '../../store/links/link.ts'
import { startAgain } from '../../store/modes/places.ts'
import { offersRename, renameMachine } from './rename.ts'

async function sandbox() {
  const user = await userOf('whole-system', { entersSandbox: true })
  const { store, state, act } = user
  return {
    ...user,
    type: (line, host = 'W1', fault = undefined) => act((s) => s.typeLine(host, line, fault)),
    hosts: () => state().run.setup.hosts.map(({ name }) => name),
    async rename(machine, name) {
      let refusal = null
      await act(() => {
        refusal = renameMachine(store, machine, name)
      })
      return refusal
    },
  }
}

test('a rename rewrites the actions as one Undo, and its link and its file give the same run', async () => {
  const { store, state, act, type, rename, hosts } = await sandbox()
  await type('echo P1 > P1 @ P1')
  await type('crash P1', 'W1', { action: 'crash', target: 'P1', typedOn: 'W1' })
  const before = state()
  store.setState({ selection: { entity: 'P1' } })
  await rename('P1', ' mars ')
  expect(state().selection.entity).toBe('mars')
  await rename('W1', 'alice')
  const { inputs, run, cursor, document } = state()
  expect(inputs.parameters.names).toBe('W1:alice,P1:mars')
  expect(inputs.interventions.slice(1)).toMatchObject([
    { target: 'alice', text: 'echo P1 > P1 @ mars' },
    { action: 'crash', target: 'mars', typedOn: 'alice' },
  ])
  expect(cursor).toEqual(before.cursor)
  expect(run.summary.simulatedNs).toBe(before.run.summary.simulatedNs)

  const recipient = pageUser()
  await recipient.follow(linkOf(state()))
  expect(recipient.state().run.summary.fingerprint).toBe(run.summary.fingerprint)
  const saved = loadDocument(JSON.stringify(withSession(document, inputs)), { hosts: 256 }).document
  const again = (parameters) =>
    runScenario(saved, { ...defaultInputs(saved), parameters }, { level: 'nothing' })
  expect(again({}).fingerprint.slice(4)).toBe(run.summary.fingerprint.slice(4))
  expect(again({ names: 'P1:venus' }).fingerprint.slice(4)).toBe(run.summary.fingerprint.slice(4))

  await act((s) => s.undo())
  expect(hosts()).toEqual(expect.arrayContaining(['W1', 'mars']))
  await rename('mars', '')
  expect(state().inputs).toEqual(before.inputs)
})

test('a refused name changes nothing', async () => {
  const { state, type, rename } = await sandbox()
  await type(`group join workers P1; echo ${'x'.repeat(165)} @ P2`)
  await rename('W1', 'alice')
  const { inputs } = state()
  expect(await rename('W2', 'ALICE')).toContain('W1 is already called')
  expect(await rename('W2', 'Workers')).toContain('process groups')
  expect(await rename('P2', 'neptune')).toContain('more than 200 characters')
  expect(state().inputs).toBe(inputs)
})

test('names stay with the Sandbox’s machines, and out of the Lesson', async () => {
  const { store, state, act, rename, hosts } = await sandbox()
  await rename('P8', 'mars')
  await act((s) => s.setParameter('pool', 4))
  await act((s) => s.setParameter('pool', 8))
  await act(() => startAgain(store))
  expect(hosts()).toContain('mars')
  await act((s) => s.setParameter('pool', 4))
  await rename('P1', 'Mars')
  expect(state().inputs.parameters.names).toBe('P1:Mars')
  await act((s) => s.visit('lesson'))
  expect([hosts().includes('P1'), offersRename(state())]).toEqual([true, false])
  await act((s) => s.visit('sandbox'))
  expect(hosts()).toContain('Mars')
})
