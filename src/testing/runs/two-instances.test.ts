import { expect, test } from 'vitest'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { records } from './trial.ts'
import { trialDoubled } from './two-instances.ts'

test.each(['lost-reply', 'two-phase-commit', 'name-lookup'])(
  'both instances of %s run, and neither receives from the other',
  (id) => {
    const { trace } = trialDoubled(libraryDocument(id), {}, { offsetMs: 1 })
    const instance = (entity) => (trace.nameOf(entity).startsWith('X') ? 2 : 1)
    const routes = records(trace, Kind.received).map(
      (i) => `${instance(trace.entity(i))} to ${instance(trace.a(i))}`,
    )
    expect(new Set(routes)).toEqual(new Set(['1 to 1', '2 to 2']))
  },
)
