import {
  breaks,
  differs,
  type Effect,
  falls,
  follows,
  measured,
  opposes,
  rises,
  stays,
  whenChanged,
  whenRaised,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import {
  atLeast,
  atMost,
  is,
  isNot,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'policy',
    'none',
    [breaks('current-at-open')],
    'A workstation uses its copy without asking, and nobody tells it of a newer version.',
  ),
  whenSet(
    'policy',
    'time-out',
    [breaks('current-at-open')],
    'A workstation trusts its copy until the time to live has passed, even if the file changes meanwhile.',
  ),
  whenSet(
    'policy',
    'time-out',
    [falls('staleReads')],
    'The copy has expired by the next open, so the workstation validates it. An earlier open could still have been stale.',
  ),
  whenSet(
    'policy',
    'check-on-open',
    [rises('validationFrames'), metricIs('staleReads', '=', 0)],
    'Every open asks F for the latest version number. No read is stale, but each open costs a round trip, even if nothing has changed.',
  ),
  whenSet(
    'policy',
    'callback',
    [rises('callbacksBroken'), metricIs('staleReads', '=', 0)],
    'F records who has a copy, and invalidates it before acknowledging a store. Until then, a workstation uses its copy without asking.',
  ),
  whenSet(
    'policy',
    'callback',
    [breaks('table-covers-belief'), is('restart', 'silent')],
    'The workstations now rely on F’s callbacks, which its reboot erases. They take its silence to mean that nothing has changed.',
  ),
  whenSet(
    'restart',
    'silent',
    [measured('staleReads'), breaks('table-covers-belief'), is('policy', 'callback')],
    'The reboot erases F’s callback table, so it sends no invalidation. The workstations take that silence to mean that nothing has changed.',
  ),
  whenSet(
    'restart',
    'announced',
    [rises('validationFrames'), is('policy', 'callback')],
    'F announces that it has lost its callbacks, so each workstation validates its copy before using it again.',
  ),
  whenSet(
    'restart',
    'none',
    [rises('callbacksBroken'), is('policy', 'callback')],
    'F keeps its callback table, so it can invalidate every copy at each store.',
  ),
  whenRaised(
    'timeoutSeconds',
    [breaks('current-at-open'), is('policy', 'time-out')],
    'The copy has not yet expired at the next open, so the workstation uses it although the file has changed.',
  ),
  whenChanged(
    'timeoutSeconds',
    [follows('staleReads'), opposes('validationFrames'), is('policy', 'time-out')],
    'A copy is used unchecked until it expires. The longer it lives, the fewer validations it needs, and the longer it can be stale.',
  ),
  whenChanged(
    'timeoutSeconds',
    [stays('staleReads'), isNot('policy', 'time-out')],
    'Only the time-to-live policy lets a copy expire after this time, and this run uses another policy.',
  ),
  whenChanged(
    'workstations',
    [follows('staleReads')],
    'Each workstation has a copy of its own, and every one that misses a store goes on reading the old version.',
  ),
  whenChanged(
    'workstations',
    [follows('callbacksBroken'), metricIs('staleReads', '=', 0)],
    'F must invalidate the copy of every workstation that holds a callback before it acknowledges a store.',
  ),
  whenChanged(
    'workstations',
    [follows('validationFrames'), is('policy', 'check-on-open')],
    'Each workstation asks F at every open of a cached file, so the validations grow with the workstations.',
  ),
  whenChanged(
    'opens',
    [follows('validationFrames'), is('policy', 'check-on-open')],
    'Every open of a cached file asks F for the latest version number, so the validations grow with the opens.',
  ),
  whenChanged(
    'opens',
    [opposes('openMs'), is('policy', 'callback')],
    'Once a file is cached under a callback, opening it needs no message. The more opens there are, the more of them are free.',
  ),
  whenChanged(
    'opens',
    [follows('staleReads'), is('policy', 'none')],
    'Nothing ever refreshes an outdated copy, so every further open of it is another stale read.',
  ),
  whenChanged(
    'sharedPercent',
    [follows('callbacksBroken'), is('policy', 'callback')],
    'A user’s own files are cached nowhere else. Only a save of the shared file makes F invalidate other copies.',
  ),
  whenChanged(
    'sharedPercent',
    [stays('callbacksBroken'), is('opens', 0)],
    'This run has only the opens of the lesson’s story, and no further ones to which the share could apply.',
  ),
  whenChanged(
    'savePercent',
    [follows('callbacksBroken'), is('policy', 'callback')],
    'Every save of the shared file invalidates the other copies, which must then be fetched again.',
  ),
  whenChanged(
    'savePercent',
    [stays('callbacksBroken'), is('opens', 0)],
    'This run has only the opens of the lesson’s story, and no further ones to which the share could apply.',
  ),
  whenChanged(
    'fanOut',
    [differs('storeMs'), is('policy', 'callback'), atLeast('workstations', 6)],
    'F acknowledges a store only when every workstation with a callback has answered. If F calls them in parallel, the round trips overlap. If it calls them in turn, they add up.',
  ),
  whenChanged(
    'fanOut',
    [stays('storeMs'), is('policy', 'callback'), atMost('workstations', 3)],
    'F has at most two other copies to invalidate, so it hardly matters whether those round trips overlap.',
  ),
]
