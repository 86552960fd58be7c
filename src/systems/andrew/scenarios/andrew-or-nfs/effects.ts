import {
  before,
  breaks,
  type Effect,
  falls,
  follows,
  measured,
  opposes,
  rises,
  stays,
  whenChanged,
  whenLowered,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is, isNot } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'design',
    'nfs',
    [measured('benchmarkSeconds'), rises('serverCalls'), before(is('design', 'afs-2'))],
    'An NFS client works inside the kernel, which is faster while the server has time to spare. But it must keep validating its copies, so it calls the server far more often.',
  ),
  whenSet(
    'design',
    'afs-1',
    [rises('validationPercent')],
    'AFS-1 caches whole files but has no callbacks, so it must ask the server at every open.',
  ),
  whenSet(
    'design',
    'afs-2',
    [breaks('close-to-open'), is('happens', 'partition')],
    'R trusts its callback, but the partition keeps the server’s break from reaching it, so it reads its old copy.',
  ),
  whenSet(
    'design',
    'afs-2',
    [falls('serverCalls')],
    'With callbacks, a client opens its cached files without calling the server. The AFS client itself is slower, as it runs outside the kernel, so AFS-2 wins only when the server is busy.',
  ),
  whenChanged(
    'loadUnits',
    [measured('benchmarkSeconds'), follows('serverCalls'), is('design', 'nfs')],
    'Every NFS client keeps validating its copies, so each adds much load. The workstations queue for the server’s processor.',
  ),
  whenChanged(
    'loadUnits',
    [follows('serverCalls'), is('design', 'afs-2')],
    'The workstations share one server. Callbacks spare it only validations, so each workstation’s fetches and stores still add to its load.',
  ),
  whenSet(
    'happens',
    'partition',
    [breaks('close-to-open'), is('design', 'afs-2')],
    'The partition keeps the server’s callback break from reaching R. R takes the silence to mean that its copy is current.',
  ),
  whenSet(
    'happens',
    'nothing',
    [falls('staleReads')],
    'The server’s callback break reaches R, so its next open fetches the new version.',
  ),
  whenLowered(
    'callbackSeconds',
    [falls('staleReads')],
    'R’s callback expires during the partition, so it must ask the server, and no longer trusts its old copy.',
  ),
  whenChanged(
    'callbackSeconds',
    [opposes('validationPercent')],
    'A client must validate its copy whenever the callback has expired. The shorter the lifetime, the more AFS-2 behaves like a system without callbacks.',
  ),
  whenChanged(
    'callbackSeconds',
    [stays('staleReads'), isNot('design', 'afs-2')],
    'Only AFS-2 has callbacks, and this run uses another design.',
  ),
  whenChanged(
    'serverSpeedup',
    [measured('benchmarkSeconds'), opposes('serverCpuPercent')],
    'The server gets the same work to do, so the faster its processor, the smaller the share of the time for which it is busy.',
  ),
]
