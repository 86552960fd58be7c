import { expect, test } from 'vitest'
import { trial } from '../../testing/runs/trial.ts'
import { libraryDocument } from './catalogue.ts'
import { lessonsExpectedFor } from './expected-lessons.ts'
import { lessonsFor } from './lessons.ts'

test.each(['lost-reply', 'andrew-or-nfs', 'paxos'])(
  'the descriptions that are loaded early for %s are those that its run needs',
  (id) => {
    const document = libraryDocument(id)
    expect(lessonsExpectedFor(document)).toEqual(lessonsFor(trial(document)))
  },
)
