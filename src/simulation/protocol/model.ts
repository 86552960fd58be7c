/** What a loaded protocol file declares. It is the same for every run with the same parameters. */

import { NS_PER_MS } from '../../base/time-units.ts'
import type { Interpreter } from '../python/interpreter.ts'
import type { Module } from '../python/syntax.ts'
import {
  HostObject,
  type Keywords,
  type PyClass,
  type PyFunction,
  type Value,
} from '../python/values.ts'
import type { Offer } from '../trace/calls.ts'
import type { CheckKind } from '../trace/setup.ts'
import type { Cluster } from './cluster.ts'
import type { ReadProbe } from './dependencies/probe.ts'

export const PROTOCOL_LIMITS = {
  classes: 16,
  nodes: 64,
  invariants: 16,
  parameters: 24,
  /** For each run. */
  handlers: 100_000,
  messages: 100_000,
  recorded: 100_000,
  marks: 100_000,
  steps: 30_000_000,
  handlersAtOneInstant: 50_000,
  bytes: 128_000_000,
  runMs: 3_600_000,
} as const

/** The latest time for a user's action. */
export const LATEST_NS = PROTOCOL_LIMITS.runMs * NS_PER_MS

/** A method under `@operation`. */
export interface Service {
  readonly offer: Offer
  readonly method: PyFunction
  readonly fieldsOf: (words: readonly string[]) => Keywords | null
}

/** A node as a Python value. */
export class NodeId extends HostObject {
  readonly typeName = 'node'
  readonly name: string
  readonly kind: NodeClass
  readonly index: number
  /** Its position among all nodes. */
  place = 0
  services: readonly Service[] = []

  constructor(kind: NodeClass, index: number, name: string) {
    super()
    this.kind = kind
    this.index = index
    this.name = name
  }

  repr(): string {
    return this.name
  }
  hashKey(): string {
    return this.name
  }
  override classOf(): PyClass {
    return this.kind.cls
  }
  override attribute(name: string): Value | undefined {
    return name === 'index' ? this.index : name === 'id' ? this : undefined
  }
  override remedy(name: string): string {
    return name === 'name'
      ? ' Its name is str(node).'
      : ` It has only id and index. An invariant reads variables from states(${this.kind.cls.name}); a handler learns them from messages.`
  }
  override compare(other: HostObject): number | undefined {
    if (!(other instanceof NodeId)) return undefined
    return this.kind.cls.line - other.kind.cls.line || this.index - other.index
  }
}

export interface NodeClass {
  readonly cls: PyClass
  /** The common beginning of its nodes' names, or null if they are not numbered. */
  readonly prefix: string | null
  readonly nodes: NodeId[]
  readonly durable: readonly string[]
  /** By the name of the message or timer. */
  readonly handlers: ReadonlyMap<string, PyFunction>
  /** Stands for the class in a set of dependencies. */
  readonly bit: number
}

/** A function under `@observer`. */
export interface Observer extends Reader {
  readonly name: string
  /** The handlers after which it is called. An empty list stands for all of them. */
  readonly handlers: readonly string[]
}

export interface Invariant {
  readonly id: string
  readonly label: string
  readonly kind: CheckKind
  readonly test: PyFunction
  /** The file that defines it, if that is an exercise's marking and not the protocol. */
  readonly marking?: Module
}

/** A function under `@sometimes`, which should be true after some handler of some run. */
export type Goal = Omit<Invariant, 'kind'>

export interface ProtocolParameter {
  readonly key: string
  readonly label: string
  readonly description: string | undefined
  /** `word` is how links and the command line write the value. */
  readonly choices: readonly { word: string; label: string; value: Value }[]
  /** The user may instead list whole numbers from this range. With `length`, each has its own place in the list. */
  readonly numbers?: { readonly min: number; readonly max: number; readonly length?: number }
}

/** What the protocol claims to tolerate. */
export interface Claims {
  loss: boolean
  duplication: boolean
  reordering: boolean
  /** The longest extra delay of a message, ns. */
  delayNs: number
  reboot: readonly NodeClass[]
  pause: readonly NodeClass[]
  crash: ReadonlyMap<NodeClass, number>
  /** No fault of Check's, and no partition, affects the messages to and from these nodes. */
  reliable: readonly NodeClass[]
  /** In some runs the faults go on to the end. */
  late: boolean
  /** No crash of Check's falls between the sends of one handler. */
  atomicHandlers: boolean
  /** Single links fail and heal. */
  partialPartitions: boolean
  /** So many pairs of machines may lose their link for good. */
  links: number
  /** The most by which a clock runs fast or slow, as a fraction. */
  drift: number
  /** The longest jump of a clock, ns. */
  jumpNs: number
}

/** Null stands for any node. */
export interface Latency {
  readonly senders: readonly NodeId[] | null
  readonly receivers: readonly NodeId[] | null
  readonly leastNs: number
  readonly mostNs: number
}

export interface Clock {
  readonly offsetMs: number
  /** Clock time for each unit of true time. */
  readonly rate: number
}

/** The methods with which a node states its operations and reasons. */
export const REMARKS = [
  'because',
  'waits_for',
  'begins',
  'detaches',
  'awaits',
  'reports',
  'completes',
  'fails',
] as const
export type RemarkName = (typeof REMARKS)[number]

/** The run of the handler or invariant that is being executed; null while a file is loaded. */
export interface Binding {
  world: Cluster | null
}

/** What an exercise fixes. */
export interface Locks {
  /** The code that the student starts from. */
  readonly starter: string
  /** Classes that are locked as well, such as the clients. */
  readonly locked?: readonly string[] | undefined
  /** Further invariants and goals, outside the student's text. */
  readonly marking?: string | undefined
  /** Without it, Check leaves out these two kinds of fault. */
  readonly holdsAndStalls?: boolean | undefined
  /** Without it, Check takes handlers to be atomic. */
  readonly crashesBetweenSends?: boolean | undefined
  /** With it, some of Check's runs have an outage that lasts until this time. */
  readonly longOutageMs?: number | undefined
  /** With it, Check also delivers the copy of a message long after its original. */
  readonly lateCopies?: boolean | undefined
}

export interface Protocol {
  readonly module: Module
  /** From the file's docstring. */
  readonly title: string | null
  readonly interpreter: Interpreter
  /** Present if the code was compiled to note what it reads. */
  readonly probe: ReadProbe | null
  readonly binding: Binding
  readonly classes: readonly NodeClass[]
  readonly nodes: readonly NodeId[]
  readonly invariants: readonly Invariant[]
  readonly goals: readonly Goal[]
  /** In an exercise: the histories that only some classes may record, with the names of those classes. */
  readonly reserved: ReadonlyMap<string, readonly string[]>
  /** The names that the file is given, besides Python's own. */
  readonly givenNames: readonly string[]
  readonly parameters: readonly ProtocolParameter[]
  readonly claims: Readonly<Claims>
  /** Later rules override earlier ones. */
  readonly latencies: readonly Latency[]
  readonly clocks: ReadonlyMap<NodeId, Clock>
  readonly runNs: number
  /** In an exercise: the latest end of an outage that extends the run. Otherwise 0. */
  readonly longOutageNs: number
  readonly display: Display
}

/** A function that only reads a run, with the interpreter of the file that defines it. */
export interface Reader {
  readonly call: (args: Value[], keywords?: Keywords | null) => Value
}

export type Rows = readonly (readonly [
  label: string,
  source: string | Reader,
  isDurable?: boolean,
])[]

export type ProtocolFile = 'protocol' | 'protocolDisplay'

/** How a protocol is drawn and measured. None of it affects a run. */
export interface Display {
  /** For each class that chooses them: its rows, each a variable's name or a function of the node. */
  readonly cards: Map<NodeClass, Rows>
  /** Further rows, which only the stage draws. */
  readonly stageRows: Map<NodeClass, Rows>
  readonly messages: Map<string, { label: Reader | string | null; tone: Reader | string | null }>
  readonly figures: (Reader & { name: string; title: string; everyNs: number | null })[]
  readonly metrics: (Reader & { name: string; label: string; unit: string })[]
  /** For each class that chooses them: what a crash calls its variables. */
  readonly crashWords: Map<NodeClass, readonly (readonly [variable: string, words: string])[]>
  readonly observers: Map<NodeClass, Observer[]>
  /** Nodes in the order of their lanes; the others follow. */
  lanes: readonly NodeId[]
  /** The call of `stage`, or null. The document's schema validates its arguments, which are plain data. */
  stage: { readonly plan: object; readonly file: ProtocolFile; readonly line: number } | null
  /** The steps that its functions have taken, in all runs. */
  steps: number
  /** Why the separate display file could not be loaded. */
  problem: string | null
}
