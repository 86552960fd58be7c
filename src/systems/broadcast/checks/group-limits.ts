/** Evidence for the cases in which an ordered group does not promise that its members agree. */

import { joinWithAnd } from '../../../base/words.ts'
import {
  type EntityId,
  type FoldContext,
  type KnownLimit,
  programOf,
} from '../../../simulation/checks/api.ts'
import { type MemberLogs, memberLogs } from './member-logs.ts'

export function resilienceOf(context: FoldContext, member: EntityId): number {
  const setup = programOf(context, member)
  return Number(setup?.args.resilience ?? (setup?.program === 'token-site' ? 1 : 0))
}

/** The word of a member's lesson for the set of members that work together. */
export const viewNoun = (context: FoldContext, member: EntityId): string =>
  programOf(context, member)?.program === 'token-site' ? 'ring' : 'view'

interface View {
  readonly founder: EntityId
  readonly size: number
  readonly installed: Set<EntityId>
}

/** Create it before any other observer of deliveries that consults it. */
export class GroupLimits {
  private readonly context: FoldContext
  private readonly members: MemberLogs
  private readonly views = new Map<number, View>()
  private readonly viewOf = new Map<EntityId, number>()
  private readonly departed = new Set<EntityId>()
  /** By position and message: the lowest view in which it was delivered, and who held it then. */
  private readonly deliveries = new Map<string, { view: number; holders: EntityId[] }>()

  constructor(context: FoldContext) {
    this.context = context
    const { views, viewOf, deliveries } = this
    const held = new Map<string, Map<EntityId, number>>()
    context.on('held', ({ entity, sequence, message }) =>
      held.set(message, (held.get(message) ?? new Map()).set(entity, sequence)),
    )
    context.on('installed', ({ entity, view, members }) => {
      viewOf.set(entity, view)
      if (!views.has(view))
        views.set(view, { founder: entity, size: members, installed: new Set() })
      views.get(view)?.installed.add(entity)
    })
    context.on('memberStopped', ({ entity }) => void this.departed.add(entity))
    this.members = memberLogs(context, (member, position, text) => {
      const view = this.currentView(member)
      const earlier = deliveries.get(`${position} ${text}`)
      if (earlier && earlier.view <= view) return
      const numbers = held.get(text) ?? new Map<EntityId, number>()
      const holders = [...numbers.keys()].filter(
        (each) => numbers.get(each) === numbers.get(member),
      )
      deliveries.set(`${position} ${text}`, { view, holders })
    })
  }

  hostName(member: EntityId): string {
    return this.context.nameOf(this.context.parentOf(member))
  }

  currentView(member: EntityId): number {
    return this.viewOf.get(member) ?? 0
  }

  /** The latest process of each machine, whether or not it is running. */
  currentMembers(): readonly EntityId[] {
    const all = [...this.members.logs.keys()]
    return [...new Map(all.map((each) => [this.context.parentOf(each), each])).values()]
  }

  /** A clause that says how a member has ended, or null if it is running. */
  endOf(member: EntityId): string | null {
    if (this.departed.has(member)) return `${this.hostName(member)} has left`
    return this.members.ended.has(member) ? `${this.hostName(member)} has failed` : null
  }

  /** More holders of a delivered message than the resilience degree covers have crashed, or a later view lacks them. */
  lostWithHolders(member: EntityId, position: number, text: string | undefined): KnownLimit | null {
    const delivery = this.deliveries.get(`${position} ${text}`)
    if (!delivery || text === undefined) return null
    const resilience = resilienceOf(this.context, member)
    const all = this.currentMembers().length
    const majority = Math.floor(all / 2) + 1
    // A small view makes do with fewer copies, but one without a majority should not exist.
    const available = Math.max(majority, this.views.get(delivery.view)?.size ?? all)
    const copies = Math.min(resilience + 1, available)
    const exceeded = (event: string): KnownLimit => ({
      limit: 'resilience-exceeded',
      says: `${event}. With resilience degree ${resilience}, the delivered message ${text} need not survive that.`,
    })
    const crashed = delivery.holders.filter(
      (each) => this.members.ended.has(each) && !this.departed.has(each),
    )
    if (crashed.length >= copies) return exceeded(`${this.named(crashed)} held ${text}, and failed`)
    for (const [view, { founder, size, installed }] of this.views) {
      if (view <= delivery.view || size < majority) continue
      const absent = delivery.holders.filter((each) => !installed.has(each))
      // A restarted member counts towards a view's size, but has lost its history.
      const restarted = crashed.filter((each) => !this.currentMembers().includes(each))
      if (all - size + restarted.length < copies || absent.length < copies) continue
      const formed = `${this.hostName(founder)} formed a ${viewNoun(this.context, founder)} with ${size} of the ${all} members`
      return exceeded(
        restarted.length > 0 ? `${this.named(restarted)} restarted, and ${formed}` : formed,
      )
    }
    return null
  }

  /** The same for any message that this member has delivered. */
  lostDeliveryOf(member: EntityId): KnownLimit | null {
    const log = this.members.logs.get(member) ?? []
    for (let position = log.length; position > 0; position--) {
      const limit = this.lostWithHolders(member, position, log[position - 1])
      if (limit) return limit
    }
    return null
  }

  /** A view's record only counts its members, so all running ones that have not entered it must fit outside it. */
  excluded(member: EntityId): KnownLimit | null {
    const latest = this.views.get(Math.max(0, ...this.views.keys()))
    if (!latest || latest.installed.has(member)) return null
    const members = this.currentMembers()
    const outside = members.filter((each) => !latest.installed.has(each) && !this.endOf(each))
    if (outside.length > members.length - latest.size) return null
    return {
      limit: 'excluded-from-view',
      says: `${this.hostName(latest.founder)} formed a ${viewNoun(this.context, member)} without ${this.hostName(member)}, which has not rejoined.`,
    }
  }

  majorityGone(): KnownLimit | null {
    const members = this.currentMembers()
    const ends = members.flatMap((each) => this.endOf(each) ?? [])
    if (2 * ends.length < members.length) return null
    return { limit: 'no-majority', says: `No majority remains: ${joinWithAnd(ends)}.` }
  }

  named(members: readonly EntityId[]): string {
    return joinWithAnd(members.map((each) => this.hostName(each)))
  }
}
