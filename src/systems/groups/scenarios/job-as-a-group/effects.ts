import {
  before,
  breaks,
  differs,
  type Effect,
  falls,
  follows,
  repairs,
  rises,
  stays,
  whenChanged,
  whenLowered,
  whenRaised,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { atLeast, is, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenChanged(
    'workers',
    [stays('processesAlive'), metricIs('processesAlive', '>', 0), is('destroy', '1-reliable')],
    'The first ACK completes the call, however many machines there are. So the members on a machine that has missed DESTROY still run on as orphans.',
  ),
  whenLowered(
    'workers',
    [repairs('job-gone'), is('workers', 1)],
    'With only one machine, no other kernel’s ACK can complete the call. O’s kernel repeats the lost DESTROY until W1 answers.',
  ),
  whenChanged(
    'workers',
    [
      follows('nodesExpanded'),
      metricIs('processesAlive', '=', 0),
      before(metricIs('processesAlive', '=', 0)),
    ],
    'The workers search in parallel, so more of them take more steps. O addresses the same group identifier, however many there are.',
  ),
  whenSet(
    'destroy',
    'all-reliable',
    [falls('processesAlive')],
    'O checks the ACKs against its list of processes, and sends DESTROY again to each one that is unconfirmed.',
  ),
  whenSet(
    'destroy',
    '1-reliable',
    [breaks('job-gone')],
    'The first ACK completes the call, so O never learns that another kernel has missed DESTROY. The processes there live on as orphans.',
  ),
  whenChanged(
    'destroyAtMs',
    [
      differs('searchMs'),
      metricIs('searchMs', '>', 0),
      before(metricIs('searchMs', '=', 'none')),
      metricIs('processesAlive', '=', 0),
    ],
    'The search now ends before O sends DESTROY, so it has time to find its result.',
  ),
  whenChanged(
    'destroyAtMs',
    [follows('nodesExpanded'), atLeast('destroyAtMs', 1), before(atLeast('destroyAtMs', 1))],
    'The workers search until DESTROY reaches their kernels, so the later it is sent, the further they get.',
  ),
  whenRaised(
    'destroyAtMs',
    [falls('nodesExpanded'), before(is('destroyAtMs', 0))],
    'DESTROY now arrives during the search, and each kernel terminates its members wherever they are.',
  ),
  whenSet(
    'share',
    'never',
    [rises('searchMs')],
    'A worker no longer hears of the others’ shorter tours, so it searches routes that it could have skipped.',
  ),
  whenSet(
    'share',
    'on-improvement',
    [falls('searchMs')],
    'Each worker hears of the others’ shorter tours, and skips the routes that cannot beat them.',
  ),
  whenSet(
    'suspendAtMs',
    0,
    [rises('nodesExpanded'), metricIs('searchMs', '=', 'none')],
    'O no longer suspends the job, so the workers search without a pause, and get further before it is destroyed.',
  ),
  whenRaised(
    'suspendAtMs',
    [falls('nodesExpanded'), metricIs('searchMs', '=', 'none'), before(is('suspendAtMs', 0))],
    'O now suspends the job for a while, and a suspended worker does not search. So the job has done less when it is destroyed.',
  ),
  whenChanged(
    'suspendAtMs',
    [stays('nodesExpanded'), stays('searchMs')],
    'A suspended worker keeps its state, and goes on where it has stopped, so a pause costs the search no work.',
  ),
]
