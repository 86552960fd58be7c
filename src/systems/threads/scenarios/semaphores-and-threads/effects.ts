import {
  before,
  breaks,
  differs,
  type Effect,
  falls,
  follows,
  measured,
  opposes,
  repairs,
  stays,
  whenChanged,
  whenLowered,
  whenRaised,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { atLeast, atMost, is, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'semaphores',
    'off',
    [breaks('mutual-exclusion')],
    'A thread is preempted between picking a cache slot and filling it. Another picks the same slot, and one entry overwrites the other.',
  ),
  whenSet(
    'semaphores',
    'on',
    [falls('lostUpdates')],
    'A second thread blocks in P until the first has finished its update, so they never pick the same slot.',
  ),
  whenLowered(
    'threads',
    [measured('requestsPerSecond'), falls('lostUpdates'), is('threads', 1)],
    'A single thread cannot overlap with another, so the race disappears. But the processor is idle during every disk read.',
  ),
  whenChanged(
    'threads',
    [follows('requestsPerSecond')],
    'A disk read blocks only the thread that has asked for it. The more threads there are, the more requests can use the processor and the disks meanwhile, until every client has one.',
  ),
  whenChanged(
    'threads',
    [
      stays('requestsPerSecond'),
      atMost('clients', 2),
      atLeast('threads', 2),
      before(atLeast('threads', 2)),
    ],
    'Each client has only one request at a time, and there is a thread for every client. Further threads have nothing to do.',
  ),
  whenChanged(
    'cpuMs',
    [measured('requestsPerSecond'), differs('lostUpdates'), is('semaphores', 'off')],
    'An update is lost only if a thread is preempted in the middle of it. The computing time changes where the preemptions fall, but the race is still in the code.',
  ),
  whenChanged(
    'cpuMs',
    [opposes('requestsPerSecond')],
    'Threads can overlap their disk waits, but they share one processor, so the computing time of the requests adds up.',
  ),
  whenLowered(
    'clients',
    [falls('lostUpdates'), is('clients', 1)],
    'A single client has only one request at a time, so no two threads update the cache together.',
  ),
  whenChanged(
    'clients',
    [follows('queueMs'), metricIs('lostUpdates', '=', 0)],
    'A request waits until a thread is free. The more clients there are for the same threads, the longer that queue.',
  ),
  whenChanged(
    'requests',
    [follows('lostUpdates'), is('semaphores', 'off')],
    'Each further block is another unguarded update of the cache, and so another chance for two threads to pick the same slot.',
  ),
  whenChanged(
    'requests',
    [follows('queueMs'), is('threads', 1)],
    'The first requests find the thread free or the queue short. A client’s later requests queue behind those of all the other clients.',
  ),
  whenRaised(
    'timeSliceMs',
    [falls('lostUpdates'), is('semaphores', 'off')],
    'With the longer slice, a thread happens to finish its update before it is preempted. The race is still in the code.',
  ),
  whenLowered(
    'timeSliceMs',
    [breaks('mutual-exclusion'), is('semaphores', 'off')],
    'The shorter slice ends in the middle of an update, and the next thread picks the same cache slot.',
  ),
  whenChanged(
    'timeSliceMs',
    [stays('lostUpdates'), is('semaphores', 'on')],
    'A preempted thread keeps the semaphore, so no other thread can disturb its update, wherever the slice ends.',
  ),
  whenChanged(
    'forgetAt',
    [breaks('workers-respond')],
    'One thread never calls V, so the semaphore stays 0. Every later P blocks, and no thread is left to release it.',
  ),
  whenChanged(
    'forgetAt',
    [repairs('workers-respond')],
    'Either every P is now followed by its V, or no thread needs the semaphore after the omitted V. No thread blocks for ever.',
  ),
]
