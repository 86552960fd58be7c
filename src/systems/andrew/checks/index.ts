import type { Checker, EntityId } from '../../../simulation/checks/api.ts'
import { checkPerInstance, livenessCheck } from '../../../simulation/checks/api.ts'
import { closeToOpen, wholeContents } from './reads.ts'

const sameTree: Checker = {
  id: 'same-tree',
  label: 'the server has every output',
  says: 'When a benchmark ends, the server has stored exactly what it wrote, whatever the design.',
  start(context, verdict) {
    const stored = new Map<string, number>()
    const written = new Map<EntityId, Map<string, number>>()
    context.on('vnodeStored', ({ digest, path }) => stored.set(path, digest))
    context.on('contentsWritten', ({ entity, digest, path }) =>
      written.set(entity, (written.get(entity) ?? new Map()).set(path, digest)),
    )
    context.on('benchmarkPhase', ({ entity, phase, index }) => {
      if (phase !== 'done') return
      verdict.exercised()
      for (const [path, digest] of written.get(entity) ?? [])
        if (stored.get(path) !== digest)
          verdict.broken(`The server’s ${path} differs from what was written.`, index)
    })
  },
}

const fileCallsFinish = livenessCheck({
  id: 'file-calls-finish',
  label: 'every file call finishes',
  says: 'Every file call and every benchmark of a surviving client completes or reports an error.',
  deadlineMs: 300_000,
  track(context, operations) {
    context.on('fileCallBegun', (at) => {
      operations.begin([at.entity], at, { what: `a call on ${at.path}` })
      operations.progress([at.entity, 'benchmark'], at)
    })
    context.on('fileCallAsked', (at) => operations.begin([at.entity], at, { what: at.request }))
    context.on('fileCallEnded', ({ entity }) => operations.finish([entity]))
    context.on(['benchmarkPhase', 'note'], (at) => {
      if (at.type === 'note' || at.phase === 'done') operations.finish([at.entity, 'benchmark'])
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
    context.on('callbackDelayed', (at) => {
      const { client, path } = at
      if (client >= 0)
        operations.begin([client, path], at, {
          what: `the callback break for ${path}`,
          needs: () => [client],
        })
    })
    context.on(['callbackBroken', 'callbackExpired', 'callbackGranted'], ({ client, path }) =>
      operations.finish([client, path]),
    )
  },
})

const BY_GROUP = { 'volume-server': 'group', 'file-sharer': 'group', 'andrew-benchmark': 'group' }

export const checkers: readonly Checker[] = [
  ...[closeToOpen, wholeContents, sameTree].map((each) => checkPerInstance(BY_GROUP, each)),
  fileCallsFinish,
  breaksRetried,
]
