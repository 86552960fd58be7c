/** What happens to a transaction's messages, in sentences: the changes that arrive, the losses and the resends. */
import type { LessonModel } from '../../../../analysis/api.ts'
import { groupBy } from '../../../../analysis/api.ts'
import { type Clause, wordsOf } from '../../../../analysis/inside/clauses.ts'
import { decisionsAt } from '../../../../analysis/lesson/work.ts'
import { stagedBy } from '../deletions.ts'
import { isRefusal } from '../message-names.ts'
import { nameIn } from '../request-names.ts'
import { inDoubt, type Transaction } from '../transactions.ts'
import { listOrCount } from '../work.ts'
import { isLost, type Message } from './messages.ts'

/** All the copies of a request and of its reply, in order. */
type Exchange = readonly Message[]

const receiverOf = ({ arrivals }: Message): string | undefined =>
  arrivals.find(({ lost }) => !lost)?.to.name

function ofLoss(transaction: Transaction, message: Message, exchange: Exchange): Clause {
  const { end: at, node, label, arrivals, isReply, packet } = message
  const receiver = arrivals[0]?.to.name
  const hasArrived = exchange.some(
    (each) => each.node === node && each.at < message.at && !isLost(each),
  )
  const isUnreachable = ['host down', 'cut off'].includes(arrivals[0]?.lost ?? '')
  const isBlocked =
    isUnreachable &&
    packet.code === 'decision request' &&
    inDoubt(transaction, at).includes(node.id)
  const files = listOrCount(transaction.writes, 'files') || 'the files'
  const say: Clause['say'] = (who, form) => {
    if (isBlocked)
      return `${who} cannot reach ${receiver} to ask for the decision. Having voted YES, ${form('it', 'they')} must keep ${files} locked.`
    const kind = hasArrived ? 'A repeated ' : isReply ? 'The reply ' : ''
    return `${kind}${label} from ${who} does not reach ${receiver}.`
  }
  return { at, host: node.name, say }
}

/** The first copy of the request that gets through after a loss. */
function ofResend(model: LessonModel, exchange: Exchange): Clause[] {
  const loss = exchange.find(isLost)
  const copy = loss && exchange.find((each) => each.at > loss.at && !each.isReply && !isLost(each))
  if (!copy) return []
  return decisionsAt(model, copy.at).map(({ at, act, reason }) => ({
    at,
    host: receiverOf(copy) ?? '',
    say: (who) => `${copy.node.name} ${act} to ${who}, because ${reason}.`,
  }))
}

/** A change that the server refuses has that sentence instead. */
function ofChange(
  model: LessonModel,
  { writes }: Transaction,
  exchange: Exchange,
  data: readonly Message[],
): Clause[] {
  const request = exchange.find((each) => each.packet.code === 'stage' && receiverOf(each))
  if (!request || exchange.some(({ packet }) => isRefusal(packet))) return []
  const { node, packet } = request
  // The packet names only the first of the files that one site keeps.
  const { others } = stagedBy(model, packet)
  const first = nameIn(model, packet)
  const named = others > 0 ? `${first} and ${others} more` : first
  const files = others + 1 === writes.length ? listOrCount(writes, 'files') : named
  const rest = data.filter(
    (each) => each.packet.exchange === packet.exchange && each.node === node && !each.dashed,
  )
  const say: Clause['say'] = (who, form) => {
    if (!named)
      return `${node.name} sends ${who} no change, only the versions that it has read there.`
    const size = rest.length > 0 ? `, in ${rest.length + 1} frames${form('', ' each')}` : ''
    return `${node.name} sends its change of ${files} to ${who}${size}.`
  }
  return [{ at: (rest.at(-1) ?? request).end, host: receiverOf(request) ?? '', say }]
}

/** `data` has the further frames of the large messages. */
export function messageClauses(
  model: LessonModel,
  transaction: Transaction,
  messages: readonly Message[],
  data: readonly Message[],
): Clause[] {
  const exchanges = [...groupBy(messages, ({ packet }) => packet.exchange).values()]
  const losses = exchanges.flatMap((copies) =>
    copies.filter(isLost).map((each) => ofLoss(transaction, each, copies)),
  )
  const alike = groupBy(losses, (each) => `${each.host} ${wordsOf(each)}`).values()
  return [
    ...exchanges.flatMap((copies) => ofChange(model, transaction, copies, data)),
    ...[...alike].flatMap((each) => each.slice(0, 1)),
    ...exchanges.flatMap((copies) => ofResend(model, copies)),
  ]
}
