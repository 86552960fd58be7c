/** The faults that only a Python protocol has: of links, of clocks, and between a decision and its message. */

import type { ActionName } from '../../simulation/trace/kinds.ts'
import type { EntityId } from '../../simulation/trace/record.ts'
import { linkOf, PPM } from '../../simulation/trace/run-inputs.ts'
import { linkWords } from '../wording/describe-intervention.ts'
import { directionsOf, failedLinksAt } from './failed-links.ts'
import type { ChosenAmount, FaultChoice, Place } from './fault-menu.ts'

function withAmount(choice: FaultChoice, joined: string, usual: number, unit = 'ms'): FaultChoice {
  const amount: ChosenAmount = { unit, usual, joined, counts: unit === 'ms' ? 1000 : PPM / 100 }
  const intervention = { ...choice.intervention, amount: usual * amount.counts }
  return { ...choice, intervention, amount }
}

export function disconnectChoice({ trace, prefix, time }: Place, target: string): FaultChoice {
  const down = failedLinksAt(trace, prefix).flatMap(directionsOf)
  const { from, to } = linkOf(target)
  const isDown = directionsOf(target).every((each) => down.includes(each))
  return {
    label: `Break ${linkWords(target)}`,
    vain: from === to ? 'a link needs two machines' : isDown ? 'it is down already' : null,
    intervention: { time, action: 'disconnect', target },
  }
}

/** One for each link that is down. */
const reconnectChoices = ({ trace, prefix, time }: Place): FaultChoice[] =>
  failedLinksAt(trace, prefix).map((target) => ({
    label: `Repair ${linkWords(target)}`,
    vain: null,
    intervention: { time, action: 'reconnect', target },
  }))

export function nodeChoices(place: Place, name: string, off: string | null): FaultChoice[] {
  const choice = (
    label: string,
    action: ActionName,
    target = name,
    vain: string | null = null,
  ): FaultChoice => ({
    label,
    vain,
    intervention: { time: place.time, action, target },
  })
  return [
    withAmount(choice('Pause it before it sends', 'stall', `${name}/*`, off), 'for', 10),
    withAmount(choice('Make its clock drift', 'drift'), 'by', -10, '%'),
    withAmount(choice('Make its clock jump', 'jump'), 'by', 50),
    ...reconnectChoices(place).filter(({ intervention }) =>
      intervention.target.split(/[,@]/).includes(name),
    ),
  ]
}

/** `vain` says why no fault can affect the message any more. */
export function messageChoices(place: Place, frame: EntityId, vain: string | null): FaultChoice[] {
  const { trace, time } = place
  const target = trace.nameOf(frame)
  const sender = trace.localName(trace.parentOf(frame))
  const records = trace.recordsOf(frame).map((index) => trace.read(index))
  const hasLeft = records.some((each) => each.type === 'messageSent' && each.time < time)
  const [receiver = sender, another] = records.flatMap((each) =>
    each.type === 'messageAddressed' ? each.receivers.split(',') : [],
  )
  const hold: FaultChoice = {
    label: 'Hold it back, even through a partition',
    vain,
    intervention: { time, action: 'hold', target },
  }
  const stall: FaultChoice = {
    label: `Pause ${sender} before it sends this`,
    vain: hasLeft ? 'it has already left; step back first' : null,
    intervention: { time, action: 'stall', target },
  }
  return [
    withAmount(hold, 'for', 50),
    withAmount(stall, 'for', 10),
    ...(another || receiver === sender ? [] : [disconnectChoice(place, `${sender}@${receiver}`)]),
  ]
}
