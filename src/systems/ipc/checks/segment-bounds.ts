import type {
  Checker,
  EntityId,
  FoldContext,
  RecordOf,
  Verdict,
} from '../../../simulation/checks/api.ts'
import { EntityType } from '../../../simulation/checks/api.ts'

interface Segment {
  readonly start: number
  readonly end: number
  readonly rights: string
}

export const segmentBounds: Checker = {
  id: 'segment-bounds',
  label: 'only granted memory is used',
  says: 'Data is moved only between Receive and Reply, inside the segment that was granted, and in a direction that was granted.',
  start(context, verdict) {
    new SegmentBounds(context, verdict)
  },
}

class SegmentBounds {
  private readonly context: FoldContext
  private readonly verdict: Verdict
  private readonly granted = new Map<EntityId, Segment>()
  /** Transactions that have been received and not answered. */
  private readonly pending = new Set<EntityId>()

  constructor(context: FoldContext, verdict: Verdict) {
    this.context = context
    this.verdict = verdict
    context.on('granted', ({ entity, start, bytes, rights }) => {
      this.granted.set(entity, { start, end: start + bytes, rights })
    })
    context.on('received', ({ entity }) => void this.pending.add(entity))
    context.on(['replied', 'forwarded'], ({ entity }) => this.pending.delete(entity))
    context.on('moveRefused', () => verdict.exercised())
    context.on('moveRange', (record) => this.range(record))
    context.on('segmentWritten', ({ entity, start, bytes, index }) =>
      this.inside({ entity, start, bytes, right: 'write', index }),
    )
    context.on('segmentRead', ({ entity, start, bytes, index }) =>
      this.inside({ entity, start, bytes, right: 'read', index }),
    )
  }

  private range({ entity, start, bytes, isWrite, index }: RecordOf<'moveRange'>): void {
    const { context, verdict } = this
    verdict.exercised()
    const isMove = context.typeOf(entity) === EntityType.move
    const exchange = isMove ? context.parentOf(entity) : entity
    if (!this.pending.has(exchange))
      verdict.broken(
        'The server accesses a client’s memory after it has answered the request.',
        index,
      )
    this.inside({ entity: exchange, start, bytes, right: isWrite ? 'write' : 'read', index })
  }

  private inside(what: {
    readonly entity: EntityId
    readonly start: number
    readonly bytes: number
    readonly right: 'read' | 'write'
    readonly index: number
  }): void {
    const { entity, start, bytes, right, index } = what
    const segment = this.granted.get(entity)
    const verb = right === 'write' ? 'written' : 'read'
    if (!segment || (segment.rights !== right && segment.rights !== 'both'))
      return this.verdict.broken(`The client’s memory was ${verb} without permission.`, index)
    if (start >= segment.start && start + bytes <= segment.end) return
    this.verdict.broken(
      `${bytes} bytes at address ${start} were ${verb}, but the client granted only ${segment.start} to ${segment.end}.`,
      index,
    )
  }
}
