/** Judges each read against the clients' history of writes. */

import type {
  Checker,
  EntityId,
  FoldContext,
  KnownLimit,
  RecordOf,
} from '../../../simulation/checks/api.ts'
import { programOf } from '../../../simulation/checks/api.ts'
import { hostOf, report, serverOf } from '../../files/checks/limits.ts'
import { volumeDamage } from './volume-damage.ts'

interface Write {
  readonly writer: EntityId
  readonly digest: number
  readonly begun: number
  /** Infinite while in progress, and after a failure. */
  ended: number
  /** When the server, having stored it, first granted or broke each client's callback. Even a failed write then counts for that client. */
  readonly announced: Map<EntityId, number>
}

function observeReads(
  context: FoldContext,
  judge: (read: RecordOf<'contentsRead'>, begun: number, writes: readonly Write[]) => void,
): void {
  const history = new Map<string, Write[]>()
  const begun = new Map<EntityId, number>()
  context.on('fileCallBegun', ({ entity, time }) => begun.set(entity, time))
  context.on('contentsWriting', ({ entity, digest, path, time }) =>
    history.set(path, [
      ...(history.get(path) ?? []),
      {
        writer: entity,
        digest,
        begun: time,
        ended: Number.POSITIVE_INFINITY,
        announced: new Map(),
      },
    ]),
  )
  context.on('contentsWritten', ({ digest, path, time }) => {
    const write = history.get(path)?.findLast((each) => each.digest === digest)
    if (write) write.ended = time
  })
  const stored = new Map<string, Write | undefined>()
  context.on('vnodeStored', ({ digest, path }) =>
    stored.set(
      path,
      history.get(path)?.findLast((each) => each.digest === digest),
    ),
  )
  context.on(['callbackGranted', 'callbackBroken'], ({ client, path, time }) => {
    const announced = stored.get(path)?.announced
    announced?.set(client, announced.get(client) ?? time)
  })
  context.on('contentsRead', (read) =>
    judge(read, begun.get(read.entity) ?? 0, history.get(read.path) ?? []),
  )
}

/** Why a client could not know, when its call began, that its callback was void. */
function voidCallbacks(context: FoldContext): ReadonlyMap<EntityId, KnownLimit> {
  const delayed = new Set<string>()
  const epochs = new Map<string, number>()
  const limits = new Map<EntityId, KnownLimit>()
  context.on('callbackDelayed', ({ client, path }) => delayed.add(`${client} ${path}`))
  context.on(['callbackBroken', 'callbackGranted'], ({ client, path }) =>
    delayed.delete(`${client} ${path}`),
  )
  context.on('restartNoticed', ({ entity, bootTimeMs }) =>
    epochs.set(hostOf(context, entity), bootTimeMs),
  )
  context.on('reboot', ({ entity, time }) =>
    epochs.set(hostOf(context, entity), Math.floor(time / 1e6)),
  )
  context.on('fileCallBegun', ({ entity, path }) => {
    limits.delete(entity)
    const [client, server] = [
      hostOf(context, entity),
      serverOf(context, entity).replace(/\..*/, ''),
    ]
    if (delayed.has(`${entity} ${path}`))
      limits.set(entity, {
        limit: 'callback-break-delayed',
        says: `${server} could not reach ${client}, whose callback had not yet expired.`,
      })
    else if ((epochs.get(client) ?? 0) < (epochs.get(server) ?? 0))
      limits.set(entity, {
        limit: 'callback-table-lost',
        says: `${server} had rebooted, and its notice had not reached ${client}.`,
      })
  })
  return limits
}

export const closeToOpen: Checker = {
  id: 'close-to-open',
  label: 'an open sees the last close',
  says: 'An open returns the contents of the last completed close, or of a concurrent one.',
  start(context, verdict) {
    const limits = voidCallbacks(context)
    const damage = volumeDamage(context)
    observeReads(context, ({ entity, digest, path, index }, begun, writes) => {
      const source = writes.findLast((each) => each.digest === digest)
      if (!source) return
      verdict.exercised()
      const newer = writes.find(
        (write) =>
          write.begun > source.ended &&
          Math.min(write.ended, write.announced.get(entity) ?? begun) < begun,
      )
      if (!newer) return
      const args = context.setup.programs?.[serverOf(context, entity)]?.args
      const isUnexpired =
        args?.design === 'afs-2' && begun - newer.ended < Number(args.callbackSeconds) * 1e9
      report(
        verdict,
        (isUnexpired ? limits.get(entity) : null) ?? damage(serverOf(context, entity), path),
        `${context.nameOf(entity)} read a stale copy of ${path}.`,
        index,
      )
    })
  },
}

export const wholeContents: Checker = {
  id: 'whole-contents',
  label: 'contents come from one close',
  says: 'A read never returns a partly written file or a mixture of several writes.',
  start(context, verdict) {
    const damage = volumeDamage(context)
    observeReads(context, ({ entity, digest, path, index }, begun, writes) => {
      verdict.exercised()
      if (writes.some((each) => each.digest === digest)) return
      const inPlace =
        programOf(context, entity)?.args.design === 'nfs' &&
        writes.findLast(({ ended }, i) => ended >= Math.min(begun, writes[i + 1]?.begun ?? begun))
      const known = inPlace
        ? {
            limit: 'write-in-place',
            says: `NFS writes block by block, and ${hostOf(context, inPlace.writer)}’s write ${inPlace.ended >= begun ? 'had not completed' : 'had overlapped another'}.`,
          }
        : damage(serverOf(context, entity), path)
      report(
        verdict,
        known,
        `${context.nameOf(entity)} read contents of ${path} that no close wrote.`,
        index,
      )
    })
  },
}
