/** Amoeba's ports. A server listens with a secret get-port G; clients address the put-port F(G). */
import { type Outcome, SystemCall } from '../../../../simulation/engine/program.ts'
import { logicalHostOf, type Pid } from '../../../../simulation/kernel/api.ts'
import { handle, type SystemCallEntry } from '../../../../simulation/kernel/extension.ts'
import type { Kernel } from '../../../../simulation/kernel/kernel.ts'
import { pidOf } from '../../../../simulation/kernel/process/pid.ts'
import type { Process } from '../../../../simulation/kernel/process/process.ts'
import { GetPidCall, SetPidCall } from '../../../../simulation/kernel/process/system-calls.ts'
import { getPid, setPid } from '../../../../simulation/kernel/v/naming.ts'
import { hex48, oneWay } from '../../../../simulation/trace/one-way.ts'

/** No machine has this logical host, so a Send to a handle reaches the transport. */
const HANDLE_HOST = 0xffff

interface PortTable {
  readonly listeners: Map<number, Process>
  readonly handles: number[]
}
const portTable = (): PortTable => ({ listeners: new Map(), handles: [] })

class ListenOnPortCall extends SystemCall<void, { port: number; skipsF: boolean }> {}
/** Receives requests for F(port). Without an F-box, software applies F, and a dishonest host can skip it. */
export function ListenOnPort(port: number, skipsF = false): SystemCall<void> {
  return new ListenOnPortCall({ port, skipsF })
}

class PortHandleCall extends SystemCall<Pid, { port: number }> {}
/** A destination for Send that stands for the process that listens on the put-port. */
export function PortHandle(port: number): SystemCall<Pid> {
  return new PortHandleCall({ port })
}

export function listenerOn(kernel: Kernel, port: number): Process | undefined {
  const process = kernel.volatile(portTable).listeners.get(port)
  return process?.dead ? undefined : process
}

/** 0 for an ordinary process identifier. */
export function portOf(kernel: Kernel, pid: Pid): number {
  return logicalHostOf(pid) === HANDLE_HOST
    ? (kernel.volatile(portTable).handles[pid % 0x10000] ?? 0)
    : 0
}

function listen(kernel: Kernel, process: Process, port: number, skipsF: boolean): Outcome {
  const admitted = skipsF && kernel.config.transportOptions.fBox === 'off' ? port : oneWay(port)
  kernel.volatile(portTable).listeners.set(admitted, process)
  kernel.sim.record('portListening', process.entity, { ports: `${hex48(port)} ${hex48(admitted)}` })
  return { result: undefined }
}

function handleFor(kernel: Kernel, port: number): Outcome {
  const { handles } = kernel.volatile(portTable)
  if (!handles.includes(port)) handles.push(port)
  return { result: listenerOn(kernel, port)?.pid ?? pidOf(HANDLE_HOST, handles.indexOf(port)) }
}

/** A logical id serves as a get-port, so programs written for V run unchanged. */
export const PORT_CALLS: readonly SystemCallEntry[] = [
  handle(ListenOnPortCall, (kernel, process, { port, skipsF }) =>
    listen(kernel, process, port, skipsF),
  ),
  handle(PortHandleCall, (kernel, _process, { port }) => handleFor(kernel, port)),
  handle(SetPidCall, (kernel, process, call) => {
    if (call.scope !== 'local') listen(kernel, process, call.logicalId, false)
    return setPid(kernel, process, call)
  }),
  handle(GetPidCall, (kernel, process, call) => {
    const isLocal =
      call.scope === 'local' || (call.scope === 'both' && kernel.names.has(call.logicalId))
    return isLocal ? getPid(kernel, process, call) : handleFor(kernel, oneWay(call.logicalId))
  }),
]
