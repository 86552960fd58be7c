/** The library's client, which calls a service, retries, and records a history for `linearizable`. */
import { compile, Interpreter } from '../python/interpreter.ts'
import { parse } from '../python/parse.ts'
import type { Probe } from '../python/probe.ts'
import { type Module, walk } from '../python/syntax.ts'
import type { Value } from '../python/values.ts'

export const CLIENT = 'RecordingClient'
export const CLIENT_HISTORY = 'operations'
export const CLIENT_VARIABLES: readonly string[] = ['number', 'call', 'server']

const SOURCE = `
class ${CLIENT}(Node):
    durable = ["number"]
    calls = 5
    timeout = 20
    think = 20

    def start(self):
        self.number = getattr(self, "number", 0)
        self.call = None
        self.server = self.random(len(self.servers()))
        self.set_timer("next_call", self.random(self.think + 1))

    def servers(self):
        raise NotImplementedError("Define servers(self), which returns a list such as nodes(Server).")

    def operation(self):
        if self.random(2):
            return "read", None
        return "write", f"{self.id}.{self.number}"

    def on_next_call(self):
        if self.number < self.calls:
            self.number += 1
            self.call = self.operation()
            assert isinstance(self.call, tuple) and len(self.call) == 2, "operation() must return (op, argument)."
            record("${CLIENT_HISTORY}", (self.id, "call", *self.call))
            self.send_request()

    def send_request(self):
        op, argument = self.call
        servers = self.servers()
        self.send(servers[self.server % len(servers)], "request", number=self.number, op=op, argument=argument)
        self.set_timer("no_reply", self.timeout)

    def on_no_reply(self):
        self.server = (self.server + 1) % len(self.servers())
        self.send_request()

    def on_reply(self, sender, number, result):
        if self.call and number == self.number:
            record("${CLIENT_HISTORY}", (self.id, "return", self.call[0], result))
            self.call = None
            self.cancel_timer("no_reply")
            self.set_timer("next_call", self.random(self.think + 1))

    def is_done(self):
        return self.number == self.calls and not self.call
`

/** Only a file that names the class gets it. Its code counts as the line that first names it. */
export function clientFor(
  protocol: Module,
  names: ReadonlyMap<string, Value>,
  probe: Probe | null,
): [string, Value][] {
  let line = 0
  walk(protocol, (node) => {
    if (node.kind === 'name' && node.name === CLIENT) line ||= node.line
  })
  if (line === 0) return []
  const module = parse(SOURCE)
  walk(module, (node) => void Object.assign(node, { line, endLine: line }))
  const interpreter = new Interpreter(compile(module, [...names.keys()], probe), names)
  interpreter.load()
  return [...interpreter.globals]
}
