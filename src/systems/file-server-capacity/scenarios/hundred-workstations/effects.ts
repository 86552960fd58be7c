import {
  before,
  differs,
  type Effect,
  falls,
  follows,
  measured,
  opposes,
  rises,
  stays,
  whenChanged,
  whenLowered,
  whenRaised,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenRaised(
    'workstations',
    [rises('responseMs'), metricIs('serverCpuPercent', '>', 95)],
    'The throughput can rise only until the server’s processor is saturated. From there on, further workstations only lengthen its queue.',
  ),
  whenChanged(
    'workstations',
    [follows('requestsPerSecond')],
    'Each workstation adds about one request a second until the server is saturated. The busier the server is, the longer a request queues.',
  ),
  whenLowered(
    'workstations',
    [falls('responseMs'), metricIs('serverCpuPercent', '>', 95)],
    'The server’s processor is still saturated, so the throughput stays. Fewer workstations only shorten its queue.',
  ),
  whenChanged(
    'servers',
    [measured('responseMs'), opposes('serverCpuPercent')],
    'The workstations are divided among the servers. The more servers there are, the fewer requests queue at each processor.',
  ),
  whenLowered(
    'threads',
    [rises('responseMs'), is('threads', 1)],
    'The only thread waits while the disk works, so the processor and the disk take turns instead of serving different requests at once.',
  ),
  whenRaised(
    'threads',
    [falls('responseMs'), before(is('threads', 1))],
    'While one thread waits for the disk, another uses the processor, so the two serve different requests at once.',
  ),
  whenChanged(
    'serverSpeedup',
    [opposes('responseMs')],
    'The server’s processor does much of the work for a request, so its speed changes both the service time and the wait in its queue.',
  ),
  whenChanged(
    'clientSpeedup',
    [stays('responseMs')],
    'A request spends most of its time at the server. The workstation’s speed changes neither that work nor the queue for it.',
  ),
  whenChanged(
    'diskMs',
    [stays('responseMs'), follows('diskBusyPercent'), metricIs('serverCpuPercent', '>', 95)],
    'The server’s processor is the bottleneck. The disk works while requests queue for the processor anyway, so its speed hardly matters.',
  ),
  whenChanged(
    'diskMs',
    [follows('responseMs')],
    'Each read waits for one disk access, and for any that are queued before it.',
  ),
  whenChanged(
    'seconds',
    [differs('requestsPerSecond')],
    'The load is the same, but the think times are random. The shorter the measurement, the further its average can stray.',
  ),
  whenChanged(
    'seconds',
    [stays('requestsPerSecond'), stays('responseMs')],
    'The system soon reaches a steady state, so measuring for another length of time gives almost the same averages.',
  ),
]
