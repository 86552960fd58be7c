/** The files that `sim run` writes. */
import { DISSECTOR } from '../sharing/export/dissector.ts'
import { pcapng } from '../sharing/export/pcapng.ts'
import { traceEvents } from '../sharing/export/trace-events.ts'
import type { RunSetup } from '../simulation/trace/setup.ts'
import type { Trace } from '../simulation/trace/trace.ts'
import { writeParts } from './file-access.ts'

export function writeExports(
  files: Partial<Record<'pcap' | 'dissector' | 'trace', string>>,
  trace: Trace,
  setup: RunSetup,
): void {
  if (files.pcap !== undefined) writeParts(files.pcap, pcapng(trace, setup))
  if (files.dissector !== undefined) writeParts(files.dissector, [DISSECTOR])
  if (files.trace !== undefined) writeParts(files.trace, traceEvents(trace, setup))
}
