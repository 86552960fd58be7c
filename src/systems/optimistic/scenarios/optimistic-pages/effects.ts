import {
  before,
  breaks,
  type Effect,
  falls,
  follows,
  measured,
  repairs,
  rises,
  whenChanged,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'validation',
    'off',
    [breaks('serializable-versions')],
    'F commits a version without checking whether the pages that it read have changed since, so a clerk can act on an outdated value.',
  ),
  whenSet(
    'validation',
    'writes',
    [breaks('serializable-versions'), is('workload', 'write-skew')],
    'Each clerk has read the page that the other wrote. Their writes do not overlap, so F lets both commit: write skew.',
  ),
  whenSet(
    'validation',
    'reads-and-writes',
    [rises('aborts')],
    'F finds that a page which one clerk read has since been written by another. It aborts that clerk, who starts again from the newest version.',
  ),
  whenSet(
    'validation',
    'writes',
    [rises('aborts'), before(is('validation', 'off'))],
    'Both clerks have written the same page, so F aborts the second, who starts again from the newest version.',
  ),
  whenSet(
    'testAndSet',
    'split',
    [measured('lostUpdates'), breaks('one-chain')],
    'Both commits pass the test before either is set. Each becomes the successor of the same version, and neither is validated against the other.',
  ),
  whenSet(
    'testAndSet',
    'atomic',
    [repairs('one-chain')],
    'The test and the set are one step, so only one commit can follow a version. The other finds its place taken.',
  ),
  whenSet(
    'workload',
    'same-page',
    [rises('aborts')],
    'Each clerk reads a page that the other writes, so the second to commit has used an outdated value, and must start again.',
  ),
  whenSet(
    'workload',
    'write-skew',
    [rises('aborts'), is('validation', 'reads-and-writes')],
    'The clerks write different pages, but each has read the other’s. Validation compares reads with writes, so it aborts the second.',
  ),
  whenSet(
    'workload',
    'remove',
    [rises('aborts')],
    'C1 removes pages that the other clerk has used, so only the first of them to commit passes validation.',
  ),
  whenSet(
    'workload',
    ['alternating', 'random'],
    [falls('lostUpdates'), metricIs('lostUpdates', '=', 0), is('validation', 'off')],
    'In this run the clerks use different pages, so neither overwrites the other’s booking, even without validation.',
  ),
  whenSet(
    'workload',
    ['alternating', 'random'],
    [falls('aborts'), metricIs('aborts', '=', 0)],
    'In this run the clerks use different pages, so validation finds no conflict, and F merges their versions.',
  ),
  whenChanged(
    'pagesTouched',
    [follows('conflictPercent'), is('workload', 'random')],
    'The more pages each transaction uses, the more likely it is that another has written one of them.',
  ),
  whenChanged(
    'pagesTouched',
    [follows('pagesCopied'), metricIs('lostUpdates', '=', 0)],
    'A version copies only the pages that it touches and the index above them, and shares the rest.',
  ),
  whenChanged(
    'rounds',
    [follows('lostUpdates'), is('validation', 'off')],
    'Without validation, each round in which the clerks update the same page loses another booking.',
  ),
  whenChanged(
    'rounds',
    [follows('aborts')],
    'Each round is another chance for the clerks to use the same page, and each such conflict aborts one of them.',
  ),
]
