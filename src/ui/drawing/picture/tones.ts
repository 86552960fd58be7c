/** The theme's colour tokens for each tone. */
import type { Tone } from '../../../analysis/lesson/figure.ts'

interface Colours {
  readonly fill: string
  readonly stroke: string
  readonly ink: string
  readonly dashed?: boolean
}

const hue = (name: string): Colours => ({ fill: `${name}-tint`, stroke: name, ink: `${name}-ink` })

export const TONES: Readonly<Record<Tone, Colours>> = {
  plain: { fill: 'surface', stroke: 'edge', ink: 'ink' },
  strong: { fill: 'busy', stroke: 'busy', ink: 'on-ink' },
  pending: { fill: 'sunken', stroke: 'ink-2', ink: 'ink', dashed: true },
  muted: { fill: 'sunken', stroke: 'line-strong', ink: 'ink-2' },
  request: hue('request'),
  reply: hue('reply'),
  group: hue('group'),
  loss: hue('loss'),
  timer: hue('timer'),
  owner2: hue('owner2'),
  owner3: hue('owner3'),
  owner4: hue('owner4'),
}

/** For text directly on the background. */
export const inkOf = (tone: Tone): string => (tone === 'strong' ? 'ink' : TONES[tone].ink)

const SERIES: readonly Tone[] = ['request', 'reply', 'group', 'timer', 'strong', 'muted']
export const seriesTone = (index: number): Tone => SERIES[index % SERIES.length] as Tone
