/** Reconstructs the servers' callback tables, and why an entry vanished without its client's knowledge. */

import type { EntityId, FoldContext, KnownLimit } from '../../../simulation/checks/api.ts'
import { groupSends, programOf } from '../../../simulation/checks/api.ts'
import { hostOf } from './limits.ts'

export class CallbackTable {
  readonly entries = new Map<string, { readonly server: EntityId; readonly client: string }>()
  readonly lost = new Map<string, KnownLimit>()
  private readonly context: FoldContext

  constructor(context: FoldContext) {
    this.context = context
    context.on('promiseGiven', ({ entity, holder, file }) => {
      const key = this.key(holder, file)
      this.entries.set(key, { server: entity, client: hostOf(context, holder) })
      this.lost.delete(key)
    })
    this.watchInvalidations()
    this.watchRestarts()
  }

  key(client: EntityId, file: number): string {
    return `${hostOf(this.context, client)} ${file}`
  }

  private watchInvalidations(): void {
    const { context } = this
    // Keyed by the sender's host, because a thread of the server may send the invalidation.
    const route = (from: EntityId, to: EntityId): string => `${hostOf(context, from)} ${to}`
    /** The route of each open Send that its destination has not answered. */
    const unanswered = new Map<EntityId, string>()
    const failed = new Set<string>()
    context.on('sendOpen', ({ entity, destination }) =>
      unanswered.set(entity, route(entity, destination)),
    )
    context.on('replied', ({ entity }) => unanswered.delete(entity))
    context.on('sendClose', ({ entity }) => {
      const its = unanswered.get(entity)
      if (its !== undefined) failed.add(its)
      unanswered.delete(entity)
    })
    context.on('promiseBroken', ({ entity, holder, file }) => {
      this.entries.delete(this.key(holder, file))
      if (!failed.delete(route(entity, holder))) return
      const [server, client] = [hostOf(context, entity), hostOf(context, holder)]
      this.lost.set(this.key(holder, file), {
        limit: 'invalidation-undelivered',
        says: `${client} did not get ${server}’s INVALIDATE in time, and ${server} presumed it dead.`,
      })
    })
  }

  /** An erased entry is an excuse unless its client handles RESTARTED before the server answers anybody again. */
  private watchRestarts(): void {
    const { context } = this
    const notices = groupSends(context)
    /** The erased entries whose server has not answered since. */
    const inTime = new Map<string, { readonly server: string; readonly client: string }>()
    context.on('processDestroyed', ({ entity }) => {
      for (const [key, { server: process, client }] of this.entries) {
        if (process !== entity) continue
        this.entries.delete(key)
        // A silent restart chosen as a parameter is the faulty variant, not a limit.
        if (context.parameters.restart === 'silent') continue
        const server = hostOf(context, entity)
        inTime.set(key, { server, client })
        const cause =
          programOf(context, entity)?.args.restart === 'announced'
            ? `${client} did not get RESTARTED in time`
            : 'it does not announce a restart'
        this.lost.set(key, {
          limit: 'callback-table-lost',
          says: `${server} lost its callback table, and ${cause}.`,
        })
      }
    })
    context.on('replied', ({ entity, replier }) => {
      if (inTime.size === 0) return
      const [asker, answerer] = [hostOf(context, entity), hostOf(context, replier)]
      for (const [key, { server, client }] of inTime) {
        const isNotified = notices.has(entity) && asker === server && answerer === client
        if (isNotified) this.lost.delete(key)
        if (isNotified || answerer === server) inTime.delete(key)
      }
    })
  }
}
