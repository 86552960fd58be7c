/** Shows how the events of a figure are related to one that the user has chosen. */
import { chipText } from '../../../../analysis/lesson/chip.ts'
import type { Events } from '../../../../analysis/lesson/figure.ts'
import { joinWithAnd } from '../../../../base/words.ts'

type Event = Events['events'][number]
type Link = readonly [from: string, to: string]

/** Happened-before is made of these: from each event to the next on its lane, and from a sending to its receipt. */
function linksOf({ lanes, events, messages }: Events): Link[] {
  const alongLanes = lanes.flatMap((lane) => {
    const own = events.filter((each) => each.lane === lane).sort((a, b) => a.at - b.at)
    return own.slice(1).map(({ id }, i): Link => [own[i]?.id ?? '', id])
  })
  return [...alongLanes, ...messages.map(({ from, to }): Link => [from, to])]
}

function reachedFrom(id: string, links: readonly Link[]): Set<string> {
  const reached = new Set([id])
  for (const each of reached) for (const [from, to] of links) if (from === each) reached.add(to)
  return reached
}

const nameOf = ({ id, text }: Event): string => text ?? id

function whyConcurrent({ lanes }: Events, one: Event, other: Event): string {
  const ahead = ({ vector = [] }: Event, { vector: its = [] }: Event): string | undefined =>
    lanes[vector.findIndex((entry, i) => entry > (its[i] ?? entry))]
  const [own, others] = [ahead(one, other), ahead(other, one)]
  return own && others
    ? `because ${nameOf(one)} is higher in ${own}’s entry, but ${nameOf(other)} in ${others}’s`
    : `because no path leads from ${nameOf(one)} to ${nameOf(other)}, or back`
}

/** The hint takes a line that the figure has left empty, so that nothing moves. */
export function withHint<Figure extends Events>(figure: Figure): Figure {
  const { selectable, events, notes = [] } = figure
  if (!selectable || events.length < 2 || notes.length !== 1 || notes.some(chipText)) return figure
  const text = 'Choose an event to see those concurrent with it'
  return { ...figure, notes: [{ text, tone: 'muted' }] }
}

/** The figure's own cuts and notes may be about another event, so they give way. */
export function withChosenEvent<Figure extends Events>(figure: Figure, id?: string): Figure {
  const chosen = figure.selectable && figure.events.find((each) => each.id === id)
  if (!chosen) return figure
  const links = linksOf(figure)
  const backwards = links.map(([from, to]): Link => [to, from])
  const ordered = new Set([...reachedFrom(chosen.id, links), ...reachedFrom(chosen.id, backwards)])
  const others = figure.events.filter((each) => !ordered.has(each.id))
  const events = figure.events.map((each) => ({
    ...each,
    tone: each === chosen ? 'strong' : ordered.has(each.id) ? 'muted' : 'timer',
  }))
  const text = `concurrent with ${nameOf(chosen)}: ${joinWithAnd(others.map(nameOf)) || 'no event'}`
  const reason = others.slice(0, 1).map((each) => whyConcurrent(figure, chosen, each))
  return { ...figure, events, cuts: [], notes: [{ text, tone: 'timer' }, ...reason] }
}
