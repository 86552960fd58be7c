import { expect, test } from 'vitest'
import { sandbox } from '../../../testing/library/sandbox-tests.ts'
import { viewDiagram } from '../../store/pictures/diagram-view.ts'
import { press } from './pressing.ts'

test('the Diagram keeps its zoom while the clock runs, and a drag pauses the clock', async () => {
  const { store, state, act } = await sandbox('paxos')
  viewDiagram(store, { zoom: 1.25, pan: 0 })
  await act(() => press(store, 0))
  expect(state().diagramZoom).toEqual({ zoom: 1.25, pan: 0 })
  await act(() => viewDiagram(store, { zoom: 1.25, pan: 200 }))
  expect(state()).toMatchObject({ mode: { isPaused: true }, diagramZoom: { pan: 200 } })
  await act((s) => s.seek({ time: 1, ordinal: -1 }))
  expect(state().diagramZoom).toEqual({ zoom: 1.25, pan: 0 })
})
