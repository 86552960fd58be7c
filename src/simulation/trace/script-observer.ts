/** Follows the variables of all scripts in a run, for the document's own assertions and metrics. */
import { describeValue, evaluate, type Scope } from './expression/evaluate.ts'
import { type Expression, ExpressionError, readValue, type Value } from './expression/syntax.ts'
import { CHANGE, Field } from './fields.ts'
import type { FoldContext } from './fold.ts'
import { DestroyReason, Kind } from './kinds.ts'
import type { EntityId, RecordIndex } from './record.ts'
import type { ScriptNames } from './script.ts'

interface Script {
  readonly identity: string
  readonly variables: Map<string, Value>
  isUp: boolean
}

export class ScriptObserver {
  /** The variables that the last evaluation read, by process. */
  readonly read = new Map<string, Map<string, Value>>()
  /** The processes that were destroyed, and have not started again. They keep their last values. */
  readonly destroyed = new Set<string>()
  /** The variables that each process has lost in its latest restart. */
  readonly erased = new Map<string, ReadonlyMap<string, Value>>()
  private readonly scripts: readonly Script[]
  private readonly constants: ReadonlyMap<string, Value>
  private readonly listener: (record: RecordIndex) => void
  private unsettled: { process: EntityId; time: number; index: RecordIndex } | null = null
  private nowNs = 0
  private hasEnded = false

  /**
   * `listener` is called after each step that changes something. A step is what one process does before it next
   * waits or sends, so a listener never sees half of a `let`.
   */
  constructor(context: FoldContext, names: ScriptNames, listener: (record: RecordIndex) => void) {
    this.listener = listener
    this.constants = new Map(names.constants)
    this.scripts = names.scripts.map((identity) => ({
      identity,
      variables: new Map(),
      isUp: false,
    }))
    const byEntity = new Map<EntityId, Script>()
    context.observe([Kind.processCreated], ({ entity }) => {
      const name = context.nameOf(entity).replace(/#\d+/g, '')
      const script = this.scripts.find(({ identity }) => identity === name)
      if (!script) return
      this.settle()
      byEntity.set(entity, script)
      if (this.destroyed.delete(script.identity))
        this.erased.set(script.identity, new Map(script.variables))
      script.variables.clear()
      script.isUp = true
    })
    context.observe([Kind.processDestroyed], ({ entity, a, time, index }) => {
      const script = byEntity.get(entity)
      this.settle()
      if (!script || a === DestroyReason.exit) return
      script.isUp = false
      this.destroyed.add(script.identity)
      this.unsettled = { process: entity, time, index }
      this.settle()
    })
    context.observe([CHANGE + Field.value, CHANGE + Field.text], (change) => {
      const { entity, kind, b, time, index } = change
      const process = context.parentOf(entity)
      const script = byEntity.get(process)
      if (!script) return
      if (this.unsettled?.process !== process || this.unsettled.time !== time) this.settle()
      const value = kind === CHANGE + Field.value ? b : readValue(context.stringOf(b))
      script.variables.set(context.localName(entity), value)
      this.unsettled = { process, time, index }
    })
    context.observe([CHANGE + Field.state, Kind.burstOpen, Kind.messagePosted], () => this.settle())
  }

  /** Call before evaluating anything about the end of the run. */
  end(endNs: number): void {
    this.settle()
    this.nowNs = endNs
    this.hasEnded = true
  }

  /** Throws an ExpressionError if it cannot be evaluated. */
  evaluate(expression: Expression): Value {
    this.read.clear()
    const scope: Scope = {
      steps: 0,
      name: (name) => (name === 'now' ? this.nowNs / 1e6 : (this.constants.get(name) ?? 0)),
      member: (of, name, at) => this.variable(of, name, at),
      isLive: (process) => {
        const script = this.scriptOf(process)
        // A script that is still starting has no state to judge.
        return script?.isUp === true && (script.variables.size > 0 || this.hasEnded)
      },
    }
    return evaluate(expression, scope)
  }

  private scriptOf(process: Value): Script | undefined {
    return typeof process === 'number' ? this.scripts[process - 1] : undefined
  }

  private variable(process: Value, name: string, at: number): Value {
    const script = this.scriptOf(process)
    if (!script)
      throw new ExpressionError(`expected one process, found ${describeValue(process)}`, at)
    const value = script.variables.get(name) ?? 0
    this.read.set(script.identity, (this.read.get(script.identity) ?? new Map()).set(name, value))
    return value
  }

  private settle(): void {
    if (!this.unsettled) return
    const { time, index } = this.unsettled
    this.unsettled = null
    this.nowNs = time
    this.listener(index)
  }
}
