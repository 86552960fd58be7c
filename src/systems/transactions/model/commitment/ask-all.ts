/** Sends a request to several participants, by unicast or multicast. Those that miss a multicast get a unicast. */
import type { FanOut, Ground, Message, Pid, Step } from '../../../../simulation/kernel/api.ts'
import {
  GetReply,
  GetTime,
  Here,
  inParallel,
  NO_PROCESS,
  Send,
} from '../../../../simulation/kernel/api.ts'
import { except, hasSite, NO_SITES, type Sites, withSite } from './transaction.ts'

export interface Recipients {
  readonly participants: readonly Pid[]
  /** NO_PROCESS for unicast. */
  readonly group: Pid
  /** Time for the replies to one Send to the group, ns. */
  readonly repliesNs: number
  /** How unicasts are sent; sequential by default. */
  readonly fanOut?: FanOut
}

export class Answers {
  /** Sites that have not replied. */
  missing: Sites
  refused: Sites = 0
  /** Where each reply has arrived. */
  readonly grounds: Ground[] = []
  private readonly byCode = new Map<number, Sites>()

  constructor(sites: Sites) {
    this.missing = sites
  }
  get areAllAccepted(): boolean {
    return this.missing === NO_SITES && this.refused === NO_SITES
  }
  of(code: number): Sites {
    return this.byCode.get(code) ?? 0
  }
  add(place: number, code: number, accepted: readonly number[] | null): void {
    if (!hasSite(this.missing, place)) return
    this.missing = except(this.missing, withSite(NO_SITES, place))
    this.byCode.set(code, withSite(this.of(code), place))
    if (accepted && !accepted.includes(code)) this.refused = withSite(this.refused, place)
  }
}

/** Sequential calls stop at a timeout or a reply outside `accepted`. With null, every site is asked. */
export function* askAll(
  recipients: Recipients,
  question: Message,
  sites: Sites,
  accepted: readonly number[] | null,
): Step<Answers> {
  const answers = new Answers(sites)
  if (recipients.group !== NO_PROCESS) yield* askGroup(recipients, question, answers, accepted)
  const unanswered = [...recipients.participants.entries()].filter(([place]) =>
    hasSite(answers.missing, place),
  )
  function* ask([place, participant]: [number, Pid]): Step {
    const { message } = yield* Send(participant, question)
    if (message) answers.add(place, message.code, accepted)
    answers.grounds.push(yield* Here())
  }
  if (answers.refused !== NO_SITES) return answers
  if (recipients.fanOut === 'parallel') yield* inParallel(unanswered, ask)
  else
    for (const site of unanswered) {
      yield* ask(site)
      if (accepted && hasSite(answers.missing | answers.refused, site[0])) break
    }
  return answers
}

function* askGroup(
  { participants, group, repliesNs }: Recipients,
  question: Message,
  answers: Answers,
  accepted: readonly number[] | null,
): Step {
  const deadline = (yield* GetTime()) + repliesNs
  const first = yield* Send(group, question)
  let reply: { readonly from: Pid; readonly message: Message | null } | null = first
  while (reply?.message) {
    answers.add(participants.indexOf(reply.from), reply.message.code, accepted)
    answers.grounds.push(yield* Here())
    const left = deadline - (yield* GetTime())
    const isDone = answers.missing === 0 || answers.refused !== 0
    reply = isDone || left <= 0 ? null : yield* GetReply(left)
  }
}
