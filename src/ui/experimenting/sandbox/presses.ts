/** What the buttons of a sandbox ask for at an instant. */
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { LIMITS } from '../../../scenario/document/limits.ts'
import { isCall, type Offers, usualCall } from '../../../simulation/trace/calls.ts'
import type { Intervention } from '../../../simulation/trace/run-inputs.ts'

export type SandboxButton = NonNullable<NonNullable<ScenarioDocument['byHand']>['buttons']>[number]

export interface Request {
  readonly machine: string
  readonly text: string
}

export interface Press {
  readonly label: string
  readonly requests: readonly Request[]
}

const NEW_NUMBER = '{n}'

/** A parameter may remove machines. If a button has none left, its calls go to the machines that offer them. */
function onMachinesOf(offers: Offers, button: SandboxButton): SandboxButton {
  const kept = button.calls.filter((turn) =>
    requestsOf(turn).every(({ machine }) => machine in offers),
  )
  if (kept.length > 0) return { ...button, calls: kept }
  const moved = button.calls.map(requestsOf).flatMap(([request, next], i) => {
    const able = Object.keys(offers).filter((machine) =>
      offers[machine]?.some(({ name }) => name === wordsOf(request?.text)[0]),
    )
    return request && !next && able[i] ? `${able[i]}:${request.text}` : []
  })
  return moved.length > 0 ? { ...button, calls: moved } : button
}

/** Without the author's choice, the first machine that offers each of the first operations is asked. */
export function buttonsOf(
  document: ScenarioDocument,
  offers: Offers = {},
): readonly SandboxButton[] {
  const all = Object.entries(offers).flatMap(([machine, own]) =>
    own.map((offer) => ({ machine, offer })),
  )
  const distinct = all.filter(
    (each) => each === all.find(({ offer }) => offer.name === each.offer.name),
  )
  // An older link may lack the parameter that brings the operations of the author's buttons.
  const chosen = document.byHand?.buttons
  const names = (chosen ?? [])
    .flatMap(({ calls }) => calls.flatMap(requestsOf))
    .map(({ text }) => wordsOf(text)[0])
  const applies = all.length === 0 || all.some(({ offer }) => names.includes(offer.name))
  return (
    (applies ? chosen?.map((button) => onMachinesOf(offers, button)) : undefined) ??
    distinct.slice(0, LIMITS.sandboxButtons).map(({ machine, offer }) => {
      // A default that is not one word cannot be written, and is then left out.
      const isWritable = offer.args.every(({ usual }) => /^[^\s;]+$/.test(usual))
      const call = isWritable ? usualCall(offer) : offer.name
      return { label: `{machine}: ${offer.label}`, calls: [`${machine}:${call}`] }
    })
  )
}

export const requestsOf = (turn: string): Request[] =>
  turn.split(';').map((call) => {
    const [machine = '', ...text] = call.split(':')
    return { machine: machine.trim(), text: text.join(':').trim() }
  })

const wordsOf = (text = ''): string[] => text.split(/\s+/)

const isLike = ({ machine, text }: Request, entry: Intervention): boolean =>
  entry.target === machine &&
  wordsOf(text).every((word, i) => word.includes(NEW_NUMBER) || word === wordsOf(entry.text)[i])

/** The label that a button has when it asks for this call and no other. */
export function labelFor(
  { label, calls }: SandboxButton,
  call: Intervention,
  machine: string,
): string | undefined {
  const [request] =
    calls.map(requestsOf).find(([first, next]) => first && !next && isLike(first, call)) ?? []
  if (!request) return undefined
  const place = wordsOf(request.text).findIndex((word) => word.includes(NEW_NUMBER))
  const number = wordsOf(call.text)[place]?.match(/\d+/)?.[0] ?? ''
  return label.replaceAll(NEW_NUMBER, number).replaceAll('{machine}', () => machine)
}

/** The press of a button with several calls that has asked for the first of these calls, and how many it has asked for. */
export function jointPress(
  buttons: readonly SandboxButton[],
  calls: readonly Intervention[],
  nameOf: (machine: string) => string,
): { label: string; size: number; result: string | undefined } | undefined {
  for (const { label, result, calls: turns } of calls.length > 1 ? buttons : []) {
    const requests = turns
      .map(requestsOf)
      .find(
        (turn) => turn.length > 1 && turn.every((each, i) => calls[i] && isLike(each, calls[i])),
      )
    if (!requests) continue
    const size = requests.length
    const number = `${newNumber(requests, calls.slice(0, size)) - 1}`
    return { label: filledLabel(label, requests, number, nameOf), size, result }
  }
  return undefined
}

function filledLabel(
  label: string,
  [first]: readonly Request[],
  number: string,
  nameOf: (machine: string) => string,
): string {
  const [operation = '', argument = ''] = wordsOf(first?.text)
  return label
    .replaceAll('{operation}', () => operation)
    .replaceAll('{argument}', () => argument)
    .replaceAll(NEW_NUMBER, number)
    .replaceAll('{machine}', () => nameOf(first?.machine ?? ''))
}

/** One more than the highest number that a call of the same operation has had in that place. */
function newNumber(requests: readonly Request[], calls: readonly Intervention[]): number {
  const used = requests.flatMap(({ text }) => {
    const words = wordsOf(text)
    const place = words.findIndex((word) => word.includes(NEW_NUMBER))
    return calls
      .map((call) => wordsOf(call.text))
      .filter(([name]) => place > 0 && name === words[0])
      .map((given) => Number(given[place]?.match(/\d+/)?.[0] ?? 0))
  })
  return Math.max(0, ...used) + 1
}

/** The next turn that can be asked for. If none can, it is the one that is due, so that its refusal names the cause. */
export function nextPress(
  { label, calls }: SandboxButton,
  entries: readonly Intervention[],
  canAsk: (request: Request) => boolean,
  nameOf: (machine: string) => string,
): Press {
  const turns = calls.map(requestsOf)
  const asked = entries.filter(isCall)
  const turnOf = (entry: Intervention): number =>
    turns.findIndex(([first]) => first && isLike(first, entry))
  const due = (asked.map(turnOf).findLast((turn) => turn >= 0) ?? -1) + 1
  const inOrder = [...turns.slice(due), ...turns.slice(0, due)]
  const requests = inOrder.find((turn) => turn.every(canAsk)) ?? inOrder[0] ?? []
  const number = `${newNumber(requests, asked)}`
  return {
    label: filledLabel(label, requests, number, nameOf),
    requests: requests.map((each) => ({ ...each, text: each.text.replaceAll(NEW_NUMBER, number) })),
  }
}
