import { expect, test } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { cachedBeginning } from '../../../testing/library/cached-runs.ts'
import { loadLessonModel } from '../../../ui/drawing/picture/load-model.ts'

test('the client waits once for a job that a restarted server begins again', async () => {
  const interventions = [{ time: 150e6, action: 'reboot', target: 'S' }]
  const run = cachedBeginning(libraryDocument('slow-or-dead'), { interventions }, 1500)
  const { unfolded } = await loadLessonModel(run)
  const labels = unfolded.all.map(({ label }) => label)
  expect(labels.filter((label) => ['waiting', 'job'].includes(label))).toEqual([
    'waiting',
    'job',
    'job',
  ])
})
