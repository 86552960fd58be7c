import {
  before,
  breaks,
  differs,
  type Effect,
  falls,
  follows,
  measured,
  repairs,
  stays,
  whenChanged,
  whenRaised,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'files',
    'in-place',
    [breaks('one-version-a-read')],
    'W overwrites the file between two of R1’s requests, so R1 gets some parts of the old contents and some of the new.',
  ),
  whenSet(
    'files',
    'immutable',
    [falls('versionsMixed')],
    'A save makes a new version, and leaves the old one untouched. R1 asks for every part by its version, so all parts belong together.',
  ),
  whenSet(
    'replyAfterDisk',
    'off',
    [measured('recoveredState'), breaks('saved-survives')],
    'The name refers to a version that is only in F1’s memory, and the crash erases it.',
  ),
  whenSet(
    'replyAfterDisk',
    'on',
    [repairs('saved-survives')],
    'F1 writes the version to its disk before the name refers to it, and so finds both after its restart.',
  ),
  whenSet(
    'replyAfterDisk',
    'off',
    [measured('transferMs'), differs('memoryAloneSeconds')],
    'F1 answers before the version is on its disk. Until it is written, it exists only in memory, where a crash could erase it.',
  ),
  whenRaised(
    'replicas',
    [
      differs('recoveredState'),
      metricIs('recoveredState', '=', 'new'),
      before(metricIs('recoveredState', '=', 'lost')),
    ],
    'Another server has a copy of the new version, so it survives the loss of F1’s memory.',
  ),
  whenChanged(
    'replicas',
    [follows('consistencyFrames'), is('files', 'in-place')],
    'A file that is overwritten must be changed on every server that has a copy.',
  ),
  whenChanged(
    'replicas',
    [stays('consistencyFrames'), metricIs('consistencyFrames', '=', 0), is('files', 'immutable')],
    'A version never changes, so its copies need no updates and no validation, however many servers have one.',
  ),
]
