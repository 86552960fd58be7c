// A heal of one machine is several actions, which an edit must keep or remove together.
import { expect, test } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { resolveText } from '../resolve.ts'
import { rewriteText } from '../rewrite.ts'
import { writeText } from '../write.ts'

const TEXT = 'system paxos\nisolate A1\nisolate A2\nheal A1\ncrash P2'
const document = libraryDocument('paxos')

const actionsOf = ({ resolved }) =>
  resolved.main.inputs.interventions.map(({ action, target }) => `${action} ${target}`).join(', ')

async function edited(edit) {
  const { resolved } = await resolveText(document, TEXT)
  const { inputs } = resolved.main
  const interventions = edit(inputs.interventions)
  return rewriteText(document, TEXT, resolved, { ...inputs, interventions })
}

test('an earlier action leaves the heal as it is', async () => {
  const crash = (time) => ({ time, action: 'crash', target: 'A3' })
  const written = await edited((all) => all.toSpliced(1, 0, crash(all[0].time + 1)))
  expect(actionsOf(written)).toBe('isolate A1, crash A3, isolate A2, heal A1, isolate A2, crash P2')
})

test('a heal is removed with the isolation that it begins again', async () => {
  const written = await edited((all) => all.toSpliced(2, 2))
  expect(actionsOf(written)).toBe('isolate A1, isolate A2, crash P2')
})

test('a session whose heal names one machine, and ends every partition, keeps its run', async () => {
  const { inputs } = (await resolveText(document, TEXT)).resolved.main
  const written = await writeText(document, {
    ...inputs,
    interventions: inputs.interventions.toSpliced(3, 1),
  })
  expect(actionsOf(written)).toBe('isolate A1, isolate A2, heal A1, crash P2')
})
