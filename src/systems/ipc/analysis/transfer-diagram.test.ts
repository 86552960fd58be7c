import { expect, test } from 'vitest'
import { explainedRun } from '../../../testing/experiments/experiments.ts'
import { programLoad } from '../scenarios/program-load/document.ts'

async function itemsOf(parameters, fault) {
  const { model } = await explainedRun(programLoad, {
    parameters: { transferKB: 8, network: 'eth10', ...parameters },
    interventions: [fault],
  })
  return model.unfolded.all
}

test('a transfer times out at its sender, and not at the crashed client', async () => {
  const items = await itemsOf({}, { time: 10e6, action: 'crash', target: 'W' })
  const timeouts = items.filter(({ label }) => label === 'timeout')
  expect(new Set(timeouts.map(({ node }) => node.name))).toEqual(new Set(['F']))
})

test('only a selective acknowledgement lists the packets after the gap', async () => {
  const loss = { time: 0, action: 'lose', target: 'W.loader/send1/DATA.5' }
  const firstAck = async (onError) =>
    (await itemsOf({ onError }, loss)).find(({ label }) => label.startsWith('ACK')).label
  expect(await firstAck('go-back-n')).toBe('ACK 5')
  expect(await firstAck('selective')).toBe('ACK 5, has 6–8')
})
