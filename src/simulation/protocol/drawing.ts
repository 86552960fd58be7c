/**
 * Evaluates what a protocol draws: cards, message labels and figures. The results are reports, which are not part of
 * the run's fingerprint, and an error in one of these functions is drawn in its place.
 */
import * as v from 'valibot'
import { LruCache } from '../../base/lru-cache.ts'
import { PythonError } from '../python/errors.ts'
import { iterate, repr, str, toPlain } from '../python/operations.ts'
import { Dict, List, PySet, Tuple, type Value } from '../python/values.ts'
import { Kind } from '../trace/kinds.ts'
import { type EntityId, NONE } from '../trace/record.ts'
import { TONES } from '../trace/tones.ts'
import { withoutQuotes } from '../trace/value-text.ts'
import type { Cluster, Machine } from './cluster.ts'
import { FIGURE_WATCHER, FigureReads } from './figure-reads.ts'
import { type ArrowStyle, figureSchema, withMessages } from './figure-schema.ts'
import { describeError } from './load.ts'
import { type Display, PROTOCOL_LIMITS, type Reader, type Rows } from './model.ts'
import { type Message, messageId } from './network.ts'

const CHIP_MAX = 60
const CHIPS_MAX = 64
const LABEL_MAX = 48
/** For each run. */
const FIGURE_CHARACTERS_MAX = 16_000_000
const FIGURE_STEPS_PER_OPERATION = 500_000
const SAMPLES_MAX = 2000
const VALIDATED_MAX = 32

type Chip = string | { readonly text: string; readonly tone: string }

export const shortenText = (text: string, most: number): string =>
  text.length > most ? `${text.slice(0, most - 1)}…` : text

/** Showing a value must not change the run, even if it contains itself or is too large. */
export function safeRepr(value: Value): string {
  try {
    return repr(value)
  } catch (error) {
    if (error instanceof PythonError) return '…'
    throw error
  }
}

/** Without quotation marks, and a tuple without its parentheses. */
function brief(value: Value): string {
  if (typeof value === 'number') return `${value}`
  const text = typeof value === 'string' ? value : withoutQuotes(safeRepr(value))
  return shortenText(value instanceof Tuple ? text.slice(1, -1) : text, CHIP_MAX)
}

/** On a default card, `1, 2` could be one tuple or two numbers. */
const asWritten = (value: Value): string =>
  value instanceof Tuple ? shortenText(safeRepr(value), CHIP_MAX) : brief(value)

/** `(text, tone)` is a chip with a tone. */
function chipOf(value: Value): Chip {
  const [text = null, tone] = value instanceof Tuple && value.items.length === 2 ? value.items : []
  return TONES.some((each) => each === tone)
    ? { text: brief(text), tone: String(tone) }
    : brief(value)
}

function chipsOf(value: Value, chip: (value: Value) => Chip): Chip[] {
  if (value instanceof Dict)
    return [...value.entries()]
      .slice(-CHIPS_MAX)
      .map(([key, its]) => `${brief(key)}: ${brief(its)}`)
  const isMany = value instanceof List || value instanceof PySet
  return (isMany ? iterate(value).slice(-CHIPS_MAX) : [value]).map(chip)
}

type WatchedFigure = Display['figures'][number] & {
  readonly reads: FigureReads
  /** The steps that its last evaluation took. */
  steps: number
}

export class Drawing {
  private readonly cluster: Cluster
  private readonly display: Display
  private readonly run: EntityId
  /** What was last reported, by host or by figure. */
  private readonly last = new Map<EntityId | string, string>()
  /** The nodes whose cards and rows on the stage have read only their own variables, and not the time, for example. */
  private readonly lasting = new Map<Machine, { rows: string | undefined; steps: number }>()
  private readonly styles = new Map<string, ArrowStyle>()
  private readonly validated = new LruCache<string, { title: string; text: string }>(VALIDATED_MAX)
  private readonly figures: readonly WatchedFigure[]
  private readonly everyNs: number
  private nextSampleNs: number
  private characters = 0
  private lastStep: number

  constructor(cluster: Cluster, run: EntityId, figures: Display['figures']) {
    const { display, runNs } = cluster.protocol
    this.cluster = cluster
    this.display = display
    this.run = run
    this.lastStep = display.steps + PROTOCOL_LIMITS.steps
    this.figures = figures.map((figure) => ({
      ...figure,
      reads: new FigureReads(cluster),
      steps: 0,
    }))
    const periods = figures.map(({ everyNs }) => everyNs ?? Number.POSITIVE_INFINITY)
    this.everyNs = Math.max(Math.ceil(runNs / SAMPLES_MAX), Math.min(...periods))
    this.nextSampleNs = this.everyNs
  }

  /** The state is constant between two events, so a figure that depends on time is sampled afterwards. */
  sampleUntilNow(): void {
    const { sim } = this.cluster
    const { now, cause } = sim
    // A sample precedes the event that is beginning, so it cannot share that event's cause.
    sim.cause = NONE
    for (; this.nextSampleNs < now; this.nextSampleNs += this.everyNs) {
      sim.now = this.nextSampleNs
      this.drawOutdatedFigures(true)
    }
    sim.now = now
    sim.cause = cause
  }

  /** Draws a node's card, and gives its rows on the stage. */
  drawNode(machine: Machine, host: EntityId, hasChanged: boolean): string | undefined {
    const { cluster, display } = this
    const known = hasChanged ? undefined : this.lasting.get(machine)
    if (known) {
      // As with a figure, a skipped evaluation is charged too.
      display.steps += known.steps
      return known.rows
    }
    const { steps } = display
    cluster.read = 0
    const rows = cluster.sim.work ? this.stageRowsOf(machine) : undefined
    this.drawCard(machine, host)
    if (cluster.read === 0) this.lasting.set(machine, { rows, steps: display.steps - steps })
    else this.lasting.delete(machine)
    return rows
  }

  private drawCard(machine: Machine, host: EntityId): void {
    const { id, state } = machine
    const variables = [...state.fields.keys()].filter((name) => name !== 'id' && name !== 'index')
    const rows = this.display.cards.get(id.kind) ?? variables.map((name) => [name, name] as const)
    const plain = this.display.cards.has(id.kind) ? brief : asWritten
    this.report(host, Kind.cardDrawn, host, this.textOfRows(machine, rows, plain))
  }

  private stageRowsOf(machine: Machine): string | undefined {
    const rows = this.display.stageRows.get(machine.id.kind)
    return rows && this.textOfRows(machine, rows, brief)
  }

  private textOfRows({ id, state }: Machine, rows: Rows, plain: (value: Value) => Chip): string {
    const card = rows.map(([label, source, isDurable]) => {
      const isVariable = typeof source === 'string'
      const value = isVariable
        ? (state.fields.get(source) ?? null)
        : this.attempt(() => source.call([state]), 'error')
      const isBlank = value === null && (!isVariable || label === 'status' || label === 'bar')
      const durable =
        isDurable || id.kind.durable.includes(isVariable ? source : label.replaceAll('__', '_'))
      return { label, durable, chips: isBlank ? [] : chipsOf(value, isVariable ? plain : chipOf) }
    })
    return JSON.stringify(card)
  }

  forgetCard(host: EntityId): void {
    this.last.delete(host)
  }

  styleOf({ name, fields }: Message): { label: string; tone: (typeof TONES)[number] } {
    const { label = null, tone = null } = this.display.messages.get(name) ?? {}
    const values = (fields?.names ?? []).map((key, i) => {
      const value = fields?.values[i] ?? null
      return `${key}=${value instanceof Tuple ? `(${brief(value)})` : brief(value)}`
    })
    const usual = `${name.toUpperCase()}${values.length > 0 ? `(${values.join(', ')})` : ''}`
    const chosen = ({ call }: Reader): string => this.attempt(() => str(call([], fields)), usual)
    const text = label === null ? usual : typeof label === 'string' ? label : chosen(label)
    const wanted = tone === null || typeof tone === 'string' ? tone : chosen(tone)
    return {
      label: shortenText(text, LABEL_MAX),
      tone: TONES.find((each) => each === wanted) ?? 'request',
    }
  }

  labelMessage(message: Message): void {
    const { sim } = this.cluster
    const { name } = message
    const { label = null } = this.display.messages.get(name) ?? {}
    const style = this.styleOf(message)
    // A figure has no room for the fields, unless the file has chosen them.
    const inFigure = label === null ? { ...style, label: name.toUpperCase() } : style
    if (this.figures.length > 0) this.styles.set(messageId(message), inFigure)
    const itsTone = sim.string(style.tone)
    sim.report(Kind.messageDrawn, message.entity, sim.string(style.label), NONE, itsTone)
  }

  /** An operation by hand adds work to the run, and so it adds to the steps that the figures may take. */
  allowForOperation(): void {
    this.lastStep += FIGURE_STEPS_PER_OPERATION
  }

  /** Evaluates every figure. */
  drawFigures(): void {
    for (const { reads } of this.figures) reads.outdate()
    this.drawOutdatedFigures()
  }

  /** Most handlers, such as a heartbeat's, change no variable that a figure reads. */
  drawFiguresAfterHandler({ watchers }: Machine): void {
    if (watchers.end() & FIGURE_WATCHER) this.drawFigures()
    else this.drawOutdatedFigures()
  }

  private drawOutdatedFigures(isSample = false): void {
    if (this.cluster.machines.some(({ state }) => !state.host)) return
    for (const figure of this.figures)
      if (!isSample || figure.everyNs !== null) this.drawFigure(figure)
  }

  private drawFigure(figure: WatchedFigure): void {
    const { name, title, call, reads } = figure
    const { steps } = this.display
    const isTooLarge = this.characters > FIGURE_CHARACTERS_MAX || steps > this.lastStep
    if (!isTooLarge && reads.areUnchanged) {
      // A skipped evaluation is charged too, so that the records do not depend on what is skipped.
      this.display.steps += figure.steps
      return
    }
    const failure = (problem: string): string =>
      JSON.stringify({
        type: 'code',
        title: `${title}: error`,
        lines: problem.match(/.{1,44}(\s|$)|\S+/g),
      })
    const evaluate = (): string => this.textOf(withMessages(toPlain(call([])), this.styles), title)
    const text = isTooLarge
      ? failure('The figures of this run are too large. Draw less, or shorten the run.')
      : this.attempt(() => reads.during(evaluate), failure)
    figure.steps = this.display.steps - steps
    if (this.report(name, Kind.figureDrawn, this.run, text, name)) this.characters += text.length
  }

  /** Most events leave a figure as it was, or as at the last heartbeat, and validating it costs more than comparing it. */
  private textOf(value: unknown, title: string): string {
    const source = JSON.stringify(value)
    const known = this.validated.get(source)
    const text = known?.title === title ? known.text : figureText(value, title)
    this.validated.set(source, { title, text })
    return text
  }

  private report(
    key: EntityId | string,
    kind: number,
    entity: EntityId,
    text: string,
    name = '',
  ): boolean {
    if (this.last.get(key) === text) return false
    this.last.set(key, text)
    const { sim } = this.cluster
    sim.report(kind, entity, sim.string(text), NONE, name === '' ? 0 : sim.string(name))
    return true
  }

  private attempt<T>(work: () => T, otherwise: string | ((problem: string) => string)): T | string {
    const { interpreter } = this.cluster.protocol
    const { onLine } = interpreter
    interpreter.onLine = null
    try {
      return this.cluster.observe(work)
    } catch (error) {
      if (!(error instanceof PythonError)) throw error
      return typeof otherwise === 'string' ? otherwise : otherwise(describeError(error))
    } finally {
      interpreter.onLine = onLine
    }
  }
}

function figureText(value: unknown, title: string): string {
  const result = v.safeParse(figureSchema, value)
  if (result.success) {
    const figure: { type: string; title?: unknown } = result.output
    return JSON.stringify({ ...figure, title: figure.title ?? title })
  }
  const [issue] = result.issues
  throw new PythonError(`The figure’s ${v.getDotPath(issue) ?? 'dict'} is wrong. ${issue.message}.`)
}
