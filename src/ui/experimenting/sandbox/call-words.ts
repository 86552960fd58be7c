/** Names a call in the words of the button or the menu item that asks for it. */
import { type Offers, offersOf, withArguments } from '../../../simulation/trace/calls.ts'
import type { Intervention } from '../../../simulation/trace/run-inputs.ts'
import { labelFor, type SandboxButton } from './presses.ts'

/** `machine` is the name that the picture gives to the call's target. */
export function callWords(
  call: Intervention,
  machine: string,
  offers: Offers | undefined,
  buttons: readonly SandboxButton[] = [],
): string {
  const [name, ...args] = (call.text ?? '').split(/\s+/)
  const offer = offersOf(offers, call.target).find((each) => each.name === name)
  const item = offer?.label ?? name
  if (args.length === 0) return `${machine}: ${item}`
  // A button's label serves only if it shows all the arguments.
  const label = buttons
    .flatMap((button) => labelFor(button, call, machine) ?? [])
    .find((text) => args.every((word) => text.split(/[\s=$]+/).includes(word)))
  const withUnits = args.map((word, i) =>
    offer?.args[i]?.name.endsWith(' ms') ? `${word} ms` : word,
  )
  const summary = offer?.summary ?? offer?.entry
  if (!label && offer && summary) return `${machine}: ${withArguments(summary, offer, args)}`
  if (!label) return `${machine}: ${item} (${withUnits.join(', ')})`
  return label.startsWith(`${machine} `) || label.startsWith(`${machine}:`)
    ? label
    : `${machine}: ${label}`
}
