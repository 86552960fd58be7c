// @slow
import { expect, test } from 'vitest'
import { stepCursors } from '../../analysis/story/story-steps.ts'
import { trial } from '../../testing/runs/trial.ts'
import type { ScenarioDocument } from '../document/document.ts'
import { activeSteps } from '../document/story/active-steps.ts'
import { libraryDocument } from '../registry/catalogue.ts'
import { watchSteps } from './missing-steps.ts'

test.each([
  ['lost-reply', {}],
  ['lost-reply', { requests: 1 }],
  ['slow-or-dead', {}],
  ['two-phase-commit', { happens: 'participant-crashes' }],
  ['page-read', {}],
  ['parallel-make', {}],
  ['process-migration', { happens: 'old-dies' }],
  ['process-migration', { happens: 'old-dies', oldCopy: 'kept' }],
  ['job-as-a-group', {}],
])('%s with %j: the steps that the page does not find', (id, parameters) => {
  const document = libraryDocument(id) as ScenarioDocument
  const told = activeSteps(document, parameters)
  const never = { ...(told[0] as (typeof told)[number]), id: 'never' }
  const story = [
    ...told,
    { ...never, id: 'after-the-end', at: { ms: 1e9 } },
    { ...never, at: { kind: 'sendClose', nth: 1_000_000 } },
    { ...never, id: 'last', at: { kind: 'sendClose', where: { a: 'repl*' }, nth: -1 } },
    { ...never, id: 'later', at: { kind: 'sendClose', after: { kind: 'sendOpen' } } },
    { ...never, id: 'too-late', at: { kind: 'sendClose', after: { kind: 'runEnd' } } },
    { ...never, id: 'stopped', at: { kind: 'change:state', where: { b: 'on-disk' } } },
  ]
  let missing: ReturnType<typeof watchSteps> = () => []
  const { trace, summary } = trial(document, { parameters }, 'everything', {
    observer: (context) => {
      missing = watchSteps(context, story)
    },
  })
  const cursors = stepCursors(trace, story)
  const absent = story.filter((_, i) => cursors[i] === null).map((step) => step.id)
  expect(absent).toEqual(expect.arrayContaining(['never', 'after-the-end']))
  expect(missing(summary)).toEqual(absent)
})
