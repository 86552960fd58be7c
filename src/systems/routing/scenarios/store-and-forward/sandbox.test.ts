// @slow
import { expect, test } from 'vitest'
import { inspect } from '../../../../analysis/inspector/inspect.ts'
import { columnAfter } from '../../../../testing/sandbox/sandbox-column.ts'
import { sandboxRun } from '../../../../testing/sandbox/sandbox-run.ts'
import { storeAndForward } from './document.ts'

const [SHORT, LONG] = ['delivered via GA, G1 and GB', 'delivered via GA, D1, D2 and GB']

test('a new circuit avoids a cut line, and keeps its path after the repair, unlike a datagram', async () => {
  const column = await columnAfter(storeAndForward, [
    'A:circuit',
    'cut:line-2=0',
    'A:circuit',
    'heal:line-2',
    'A:datagram',
    'A:circuit',
  ])
  expect(column.slice(0, 8).map((line) => line.replace(/, because.*/, ''))).toEqual([
    `A: Send on a circuit: ${SHORT}`,
    '↳ A sets up a circuit',
    `A: Send on a circuit: ${LONG}`,
    '↳ A sets up a new circuit',
    `A: Send a datagram: ${SHORT}`,
    '↳ GA forwards the datagram to G1',
    `A: Send on a circuit: ${LONG}`,
    '↳ A uses its circuit again',
  ])
})

test('a lost datagram is no gap in the open circuit', async () => {
  const { operations, violations } = await sandboxRun(storeAndForward, [
    '3s:call:A:circuit',
    '4s:call:A:datagram',
    '4s:lose:*/DATA.2',
    '5s:call:A:circuit',
  ])
  expect(operations().slice(1)).toEqual(['datagram: lost on the way to G1', `circuit: ${SHORT}`])
  expect(violations).toEqual([])
})

test.each([2250, 2283, 2283.5, 2284, 2320])(
  'a crash of G1 at %d ms ends the datagram that it handles',
  async (ms) => {
    const { operations } = await sandboxRun(storeAndForward, [
      '2200ms:call:A:datagram',
      `${ms}ms:crash:G1`,
    ])
    expect(operations()).toEqual([expect.stringMatching(/^datagram: lost/)])
  },
)

test('a restarted sender is served after the lesson’s own run would have ended', async () => {
  const { operations } = await sandboxRun(storeAndForward, [
    '3s:call:A:circuit',
    '4s:reboot:A',
    '40s:call:A:circuit',
  ])
  expect(operations()).toEqual([`circuit: ${SHORT}`, `circuit: ${SHORT}`])
})

test('a timeout names the silent line, and the change of route claims no new update', async () => {
  const column = (await columnAfter(storeAndForward, ['A:circuit', 'crash:G1'])).join()
  expect(column).toContain('GB stops using its line to G1, because G1 has been silent')
  expect(column).toContain('GA now routes via D1, because that is the shortest route that it knows')
})

test('the gateway that ends a circuit says why', async () => {
  expect(await columnAfter(storeAndForward, ['A:circuit', 'crash:G1', 'A:circuit'])).toContain(
    'GA sends RESET towards the caller, because the circuit leaves by the silent line.',
  )
})

test('a line is named by its ends', async () => {
  expect(await columnAfter(storeAndForward, ['cut:line-2=0'])).toContain(
    'You cut the line between G1 and GB.',
  )
})

test('Details call a line by its ends', async () => {
  const { trace, setup } = (await sandboxRun(storeAndForward, [])).model
  const { title } = inspect({ trace, setup, prefix: trace.length, time: 0 }, 'line-2')
  expect(title).toBe('The line between G1 and GB')
})
