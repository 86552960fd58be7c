// @slow
// The views of a run's details call a transaction what its lesson calls it, and not by its id.
import { expect, test } from 'vitest'
import { detailsOf } from '../../../analysis/lesson/details.ts'
import { recordsOf } from '../../../analysis/lesson/records.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { pageUser } from '../../../testing/page/page-user.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { sceneOf } from '../../drawing/picture/scene.ts'
import { Disks } from '../disks/disks.tsx'
import { EventList } from './event-list.tsx'
import { Inspector } from './inspector.tsx'
import { RunPane } from './run-pane.tsx'

const { store, state, act, open, text } = pageUser()

function cards() {
  const { run, cursor } = state()
  const step = { to: cursor, figures: ['topology'] }
  const runs = [{ model: detailsOf(lessonModelOf(run)), cursor, step }]
  return sceneOf(runs, undefined, { width: 1006, height: 630 }).flatMap(({ sketch }) => [
    ...sketch.shapes.map(({ full }) => full),
    ...sketch.targets.map(({ description }) => description),
  ])
}

/** The inspector's text for one entity of each type, among those of the latest records. */
function inspections(record) {
  const { trace } = state().run
  const entities = Array.from({ length: record + 1 }, (_, i) => trace.entity(i))
  const byType = new Map(
    entities.filter((id) => id < trace.entityCount).map((id) => [trace.typeOf(id), id]),
  )
  return [...byType.values()].map((id) => {
    store.setState({ selection: { entity: trace.nameOf(id) } })
    return text(Inspector)
  })
}

test.each([
  'two-phase-commit',
  'coordinator-in-doubt',
  'commit-bill',
  'nested-transactions',
  'sweep-after-crash',
])('the cards, the inspector, the disks and the events of %s say T1', async (id) => {
  await open(libraryDocument(id))
  const { trace } = state().run
  const changes = recordsOf(trace, ['change:branchState'])
  const texts = []
  for (const { index } of [changes[0], changes[changes.length >> 1], changes.at(-1)]) {
    await act((s) => s.seek(trace.cursorAfter(index)))
    texts.push(
      ...cards(),
      ...inspections(index),
      ...[RunPane, Disks, EventList].map((each) => text(each)),
    )
  }
  const lines = texts.join('\n').split('\n')
  const ids = new RegExp(`\\b(${changes.map(({ name }) => name).join('|')})\\b`)
  expect(lines.some((line) => /\bT1\b/.test(line))).toBe(true)
  expect([...new Set(lines.filter((line) => ids.test(line)))]).toEqual([])
})
