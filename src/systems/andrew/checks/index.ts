import { livenessCheck } from '../../../checks/liveness.ts'
import type { Checker } from '../../../trace/fold.ts'
import { Kind } from '../../../trace/kinds.ts'
import { checkPerInstance } from '../../../trace/per-instance.ts'
import type { EntityId } from '../../../trace/record.ts'
import { BENCHMARK_PHASES } from '../records.ts'
import { closeToOpen, wholeContents } from './reads.ts'

const DONE = BENCHMARK_PHASES.indexOf('done')

const sameTree: Checker = {
  id: 'same-tree',
  label: 'the server has every output',
  says: 'When a benchmark ends, the server has stored exactly what it wrote, whatever the design.',
  start(context, verdict) {
    const stored = new Map<number, number>()
    const written = new Map<EntityId, Map<number, number>>()
    context.observe([Kind.vnodeStored], ({ a, b }) => stored.set(b, a))
    context.observe([Kind.contentsWritten], ({ entity, a, b }) =>
      written.set(entity, (written.get(entity) ?? new Map()).set(b, a)),
    )
    context.observe([Kind.benchmarkPhase], ({ entity, a, index }) => {
      if (a !== DONE) return
      verdict.exercised()
      for (const [path, digest] of written.get(entity) ?? [])
        if (stored.get(path) !== digest)
          verdict.broken(
            `The server’s ${context.stringOf(path)} differs from what was written.`,
            index,
          )
    })
    return {}
  },
}

const fileCallsFinish = livenessCheck({
  id: 'file-calls-finish',
  label: 'every file call finishes',
  says: 'Every file call and every benchmark of a surviving client completes or reports an error.',
  deadlineMs: 300_000,
  track(context, operations) {
    context.observe([Kind.fileCallBegun], (at) => {
      operations.begin([at.entity], at, { what: `a call on ${context.stringOf(at.b)}` })
      operations.progress([at.entity, 'benchmark'], at)
    })
    context.observe([Kind.fileCallEnded], ({ entity }) => operations.finish([entity]))
    context.observe([Kind.benchmarkPhase, Kind.note], (at) => {
      if (at.kind === Kind.note || at.a === DONE) operations.finish([at.entity, 'benchmark'])
      else operations.begin([at.entity, 'benchmark'], at, { what: 'the benchmark' })
    })
  },
})

const breaksRetried = livenessCheck({
  id: 'breaks-retried',
  label: 'delayed breaks are retried',
  says: 'A callback break that times out is retried until it is delivered or the callback expires.',
  deadlineMs: 60_000,
  track(context, operations) {
    context.observe([Kind.callbackDelayed], (at) => {
      const { a, b } = at
      if (a >= 0)
        operations.begin([a, b], at, {
          what: `the callback break for ${context.stringOf(b)}`,
          needs: () => [a],
        })
    })
    context.observe([Kind.callbackBroken, Kind.callbackExpired, Kind.callbackGranted], ({ a, b }) =>
      operations.finish([a, b]),
    )
  },
})

const BY_GROUP = { 'volume-server': 'group', 'file-sharer': 'group', 'andrew-benchmark': 'group' }

export const checkers: readonly Checker[] = [
  ...[closeToOpen, wholeContents, sameTree].map((each) => checkPerInstance(BY_GROUP, each)),
  fileCallsFinish,
  breaksRetried,
]
