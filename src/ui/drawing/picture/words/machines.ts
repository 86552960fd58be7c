/** The machines in words. A stage's machine has only the state that is drawn on it, which may be less than its card has. */
import type { Tone } from '../../../../analysis/lesson/figure.ts'
import { groupBy } from '../../../../base/group-by.ts'
import { count, joinWithAnd } from '../../../../base/words.ts'
import { rangeName } from '../alike.ts'
import type { DrawnLink, DrawnMachine } from '../drawn.ts'
import { type Shape, Sketch, type Target } from '../sketch.ts'
import { type Drawing, drawThing } from '../stage/kit.ts'
import { roughShare, timerWords } from '../stage/share-words.ts'
import { type Block, joined, list, named, tokensOf, withDetails } from './blocks.ts'
import { looksAmong } from './looks.ts'

/** On a machine's cell, these colours only repeat its text, as blue does for the update A1. */
const OF_NAMES: readonly Tone[] = ['request', 'group', 'timer']
/** More machines in one state are only counted. */
const MOST_NAMED = 8

/** A thing is drawn once more by itself, so the words have just the values that found room. */
function textsOf(drawing: Drawing): string[] {
  const sketch = new Sketch(drawing.sketch.width, drawing.sketch.height)
  drawThing({ ...drawing, sketch })
  const isDashed = (shape: Shape | undefined): boolean => shape?.type === 'rect' && !!shape.dashed
  return sketch.shapes.flatMap((shape, i, all) =>
    shape.type === 'text' ? withDetails(shape.full, isDashed(all[i - 1]) && 'dashed') : [],
  )
}

function thingWords(drawing: Drawing): string {
  const { thing, state, peers } = drawing
  const { as = 'value', label, room } = thing
  const { total, part, values } = state
  const name = (label || thing.state).replaceAll('_', ' ').replace(/\s*[:=]$/, '')
  const texts = textsOf(drawing)
  const cells = label ? texts.slice(1) : texts
  switch (as) {
    case 'value':
      return texts.join(' ')
    case 'cells':
    case 'list': {
      const look = looksAmong(values.map(({ tone }) => tone))
      const offset = values.length - cells.length
      const coloured = cells.map((text, i) => {
        const value = values[offset + i]
        return withDetails(
          text,
          value?.text === text && !OF_NAMES.includes(value.tone) && look(value.tone),
        )
      })
      return `${name}: ${coloured.join(', ') || 'empty'}`
    }
    case 'queue':
      return `${name}: ${cells.join(', ') || (total > 0 ? `${total} waiting` : 'empty')}`
    case 'lock': {
      const isHeld = values.some(({ text, tone }) => text !== '' && tone !== 'muted')
      return total > 0 ? withDetails(texts.join(' '), isHeld ? 'closed lock' : 'open lock') : ''
    }
    case 'token':
      return texts.length > 0 ? withDetails(texts.join(' '), 'token') : ''
    case 'votes':
      return total > 0 ? `${name}: ${total} of ${Math.max(room ?? peers, total)}` : ''
    case 'progress':
      return part === undefined ? '' : `${name} ${roughShare(part)} full`
    case 'timer':
      return part === undefined ? '' : timerWords(part, name)
    case 'processes':
      return ''
  }
}

const hueOf = ({ isDown, colour }: DrawnMachine): string =>
  isDown ? 'crashed' : colour && colour.tone !== 'plain' ? colour.text : ''

function machineWords(machine: DrawnMachine): string {
  const { name, ring, things } = machine
  const state = [...things.map(thingWords), ring && timerWords(ring.part)]
  const hue = hueOf(machine)
  const isSaid = hue && tokensOf(joined(state)).includes(tokensOf(hue))
  return joined([name, joined([!isSaid && hue, ...state], '; ')], ': ')
}

/** The members are told by their states, and what stands beside their box belongs to none of them. */
function crowdWords(members: readonly DrawnMachine[]): string {
  const states = [...groupBy(members, hueOf)].map(([hue, same]) =>
    withDetails(
      joined([same.length > 1 && `${same.length}`, hue || 'uncoloured'], ' '),
      ...(same.length > MOST_NAMED ? [] : same.map(({ name }) => name)),
    ),
  )
  const beside = members.flatMap(({ things }) => things.map(thingWords)).filter(Boolean)
  const group = `A group of ${count(members.length, 'machine')}, ${rangeName(members)}`
  return [...named(group, states, '; '), ...named('Beside the group', beside, '; ')].join(' ')
}

function linkWords(links: readonly DrawnLink[]): string[] {
  const arrows = links.filter(({ isDirected }) => isDirected)
  const lines = links.filter(({ isDirected }) => !isDirected)
  return [
    ...named(
      'Grey routes',
      [...groupBy(arrows, ({ from }) => from)].map(
        ([from, own]) => `from ${from} to ${joinWithAnd([...new Set(own.map(({ to }) => to))])}`,
      ),
      '; ',
    ),
    ...named(
      'Lines',
      lines.map(({ from, to }) => `between ${from} and ${to}`),
      '; ',
    ),
  ]
}

/** A card draws what its button says. */
function targetWords({ type, description }: Target, isStage: boolean): string[] {
  if (type === 'partition')
    return [description.replace(/^Heal the partition/, 'A partition has cut off the traffic')]
  if (isStage) return []
  return ['machine', 'network', 'message', 'event'].includes(type) ||
    description.startsWith('Group')
    ? [description]
    : []
}

export function machinesWords({ drawn, targets }: Sketch): Block[] {
  const all = drawn.filter((each) => each.type === 'machine')
  const machines = [...groupBy(all, (each) => each.crowd ?? each).values()].flatMap((members) =>
    members.length > 1 ? crowdWords(members) : members.map(machineWords),
  )
  const others = targets
    .toSorted((a, b) => (a.record ?? -1) - (b.record ?? -1))
    .flatMap((target) => targetWords(target, machines.length > 0))
  return [
    ...list([...machines, ...new Set(others)]),
    ...linkWords(drawn.filter((each) => each.type === 'link')),
  ]
}
