/** Completes the protocol API, the file's own names and the members of `self`. */
import type { Completion, CompletionContext, CompletionResult } from '@codemirror/autocomplete'
import { BUILTINS } from '../../../simulation/python/builtins.ts'

/** Each line is a signature and what it means. */
const described = (lines: readonly (readonly [string, string])[]): Completion[] =>
  lines.map(([signature, info]) => {
    const label = signature.split('(')[0] as string
    return { label, detail: signature.slice(label.length), info, boost: 1 }
  })

export const MEMBERS = described([
  [
    'send(to, "name", field=value)',
    'Sends a message to a node or a list of nodes. It calls on_name(self, sender, field).',
  ],
  [
    'set_timer("name", ms, field=value)',
    'Calls on_name(self, field) once. Setting it again with the same fields replaces it.',
  ],
  ['cancel_timer("name")', 'Cancels a timer, if it is set.'],
  ['time_left("name")', 'The milliseconds until a timer fires, or None.'],
  ['random(n)', 'An integer below n, from the run’s seed. random(low, high) excludes high.'],
  ['now()', 'This machine’s clock, in milliseconds.'],
  ['mark(text, tone)', 'Writes on this node’s lane in the diagram.'],
  ['because(act, reason)', 'States a decision and its reason, for explanations.'],
  ['waits_for(nodes)', 'Names the nodes whose silence has led to this timeout’s decisions.'],
  ['begins(label)', 'In observers: begins an operation, whose fate an experiment tells.'],
  ['awaits(what, headline)', 'In observers: says what the open operation waits for.'],
  ['detaches(label, key)', 'In observers: takes this node’s calls out of a shared operation.'],
  ['reports(words)', 'In observers: tells the Sandbox how far the open operation has come.'],
  ['completes(result, headline)', 'In observers: ends the open operation as done.'],
  ['fails(result, headline)', 'In observers: ends the open operation as failed.'],
  ['is_running()', 'False while the node is crashed.'],
  ['id', 'This node.'],
  ['index', 'This node’s number in its class, from 1.'],
])

export const FUNCTIONS = described([
  ['Node', 'The base class of every machine.'],
  [
    'RecordingClient',
    'A base class for clients that call, retry and record the history "operations".',
  ],
  ['nodes(Class)', 'The list of that class’s nodes.'],
  ['others(self)', 'The other nodes of this node’s class.'],
  ['states(Class)', 'In invariants: the running nodes of a class, with their variables.'],
  ['record("name", value)', 'Appends to a history, which only invariants may read.'],
  ['history("name")', 'In invariants: the recorded values, in order.'],
  ['sent("message")', 'In invariants and metrics: the number of messages sent.'],
  ['messages()', 'In figures: every message so far, with its sender, receiver and state.'],
  ['connected(a, b)', 'In figures: whether no partition separates two nodes.'],
  ['listed(items)', 'The items in words, as in “A, B and C”.'],
  ['true_time()', 'The simulation’s time, in milliseconds.'],
  ['violation("text")', 'In invariants: a false value that says what is wrong.'],
  [
    'linearizable(events, initial, model)',
    'Whether a history fits model(state, op, argument), which returns (state, result).',
  ],
  ['param("name", [values])', 'A parameter of the scenario. The first value is the default.'],
  [
    'faults(loss=, duplication=, reordering=, reboot=, crash=, pause=, partial_partitions=, links=, drift=, clock_jump=)',
    'The faults that the protocol claims to tolerate.',
  ],
  ['run_for(ms)', 'The length of a run.'],
  ['latency(least, most)', 'How many milliseconds a message takes.'],
  ['clock(node, offset, drift)', 'Makes a node’s clock wrong.'],
  ['show(Class, "variable")', 'Chooses the variables on a class’s cards.'],
  ['message("name", label, tone)', 'Chooses how a message is drawn.'],
  ['stage(layout, machines)', 'Gives the machines places and shapes, and draws their state.'],
  ['on_stage(Class)', 'Like show, for state that only the stage draws.'],
  ['lanes(Class)', 'Orders the lanes of the diagram.'],
])

export const DECORATORS = described([
  ['always', 'The function must be true after every handler.'],
  ['eventually', 'The function must be true at the end of the run.'],
  ['sometimes', 'The function should be true after some handler of some run of Check.'],
  ['operation', 'A user can ask the node for this method.'],
  ['observer', 'The function says what has become of the operations of a class.'],
  ['property', 'The method is read like a variable.'],
  ['figure', 'The function draws a figure.'],
  ['metric', 'The function measures the run.'],
])

const KEYWORDS =
  'and as assert break class continue def del elif else except False finally for from if import in is lambda None not or pass raise return True try while count durable'

const plain = (names: Iterable<string>): Completion[] =>
  [...new Set(names)].map((label) => ({ label }))
const found = (text: string, pattern: RegExp): string[] =>
  [...text.matchAll(pattern)].map((match) => match[1] as string)

/** The code of the class around a position. */
function classAt(text: string, position: number): string {
  const starts = [...text.matchAll(/^[^\s#]/gm)].map(({ index }) => index)
  return text.slice(
    starts.findLast((at) => at <= position) ?? 0,
    starts.find((at) => at > position),
  )
}

/** `text` is without the word that is being typed, which began at `from`. Patterns also work on unfinished code. */
export function optionsAt(text: string, from: number): Completion[] {
  const line = text.slice(text.lastIndexOf('\n', from - 1) + 1, from)
  const own = classAt(text, from)
  if (/\.send\(.*,\s*["']$/.test(line)) return plain(found(text, /def on_(\w+)\(self,/g))
  if (/_timer\(["']$/.test(line)) return plain(found(own, /def on_(\w+)\(self(?!, *sender\b)/g))
  if (/durable\s*=.*[[,]\s*["']$/.test(line)) return plain(found(own, /self\.(\w+)\s*=/g))
  if (/#|["']/.test(line.replace(/"[^"]*"|'[^']*'/g, ''))) return []
  if (/^\s*@$/.test(line)) return DECORATORS
  if (/\bdef $/.test(line)) {
    const sent = found(text, /(?:\.send\(.*?,|set_timer\()\s*["'](\w+)/g).map(
      (name) => `on_${name}`,
    )
    return plain(['init', 'start', ...sent].filter((name) => !own.includes(`def ${name}(`)))
  }
  if (/\bself\.$/.test(line)) {
    const names = [...found(own, /self\.(\w+)/g), ...found(own, /^\s+def (\w+)/gm), 'count']
    return [
      ...MEMBERS,
      ...plain(names.filter((name) => !MEMBERS.some(({ label }) => label === name))),
    ]
  }
  if (line.endsWith('.')) return plain(found(text, /\.([A-Za-z_]\w*)/g))
  const code = text.replace(/"""[\s\S]*?"""|"[^"\n]*"|'[^'\n]*'|#.*/g, '')
  const names = [
    ...found(code, /(?<![.\w@])([A-Za-z_]\w*)/g),
    ...KEYWORDS.split(' '),
    ...BUILTINS.keys(),
  ]
  return [
    ...FUNCTIONS,
    ...plain(names.filter((name) => !FUNCTIONS.some(({ label }) => label === name))),
  ]
}

export function complete(context: CompletionContext): CompletionResult | null {
  const { state, pos, explicit } = context
  const from = context.matchBefore(/\w*/)?.from ?? pos
  const isPrompted = /(?:self\.|@)$/.test(state.sliceDoc(Math.max(0, from - 5), from))
  if (/^\d/.test(state.sliceDoc(from, pos)) || (from === pos && !explicit && !isPrompted))
    return null
  const options = optionsAt(state.sliceDoc(0, from) + state.sliceDoc(pos), from)
  return { from, options, validFor: /^\w*$/ }
}
