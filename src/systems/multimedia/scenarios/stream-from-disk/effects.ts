import {
  breaks,
  type Effect,
  falls,
  follows,
  opposes,
  stays,
  whenChanged,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is, isNot, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'admission',
    'off',
    [breaks('admitted-never-starves')],
    'F accepts every viewer, and their reads together take longer than a period. Each late read delays the next, so no order of reads can help.',
  ),
  whenSet(
    'admission',
    'on',
    [falls('streamsAdmitted')],
    'F reserves a worst-case read for each stream, and refuses any that would not fit into the period. The admitted ones keep their deadlines.',
  ),
  whenSet(
    'scheduler',
    'edf',
    [falls('glitches')],
    'The disk serves the most urgent read first, so the viewers’ reads overtake the bulk reads, which have no deadline.',
  ),
  whenSet(
    'scheduler',
    'fifo',
    [breaks('admitted-never-starves')],
    'A viewer’s read waits behind all the bulk reads that arrived before it, however urgent it is.',
  ),
  whenSet(
    'scheduler',
    'elevator',
    [breaks('admitted-never-starves')],
    'The elevator chooses the next read by its place on the disk, not by its deadline, so urgent reads wait behind bulk reads.',
  ),
  whenSet(
    'scheduler',
    'elevator',
    [falls('seekMs')],
    'The elevator orders the reads so as to shorten the seeks, but it ignores their deadlines.',
  ),
  whenChanged(
    'streams',
    [follows('glitches'), is('admission', 'off')],
    'Every viewer needs one read in each period. Once these no longer fit, each further viewer makes more of them late.',
  ),
  whenChanged(
    'streams',
    [follows('streamsAdmitted'), is('admission', 'on')],
    'F admits a viewer, and gives it buffers, as long as admission control finds room for one more read in each period.',
  ),
  whenChanged(
    'streams',
    [stays('streamsAdmitted'), is('admission', 'on'), metricIs('streamsAdmitted', '<', 19)],
    'The disk has no room for another read in each period, so F refuses the further viewers.',
  ),
  whenChanged(
    'streamKbps',
    [opposes('streamsAdmitted'), is('admission', 'on')],
    'The faster a film plays, the sooner a block runs out. The period is shorter, so fewer worst-case reads fit into it.',
  ),
  whenChanged(
    'streamKbps',
    [follows('glitches'), stays('streamsAdmitted')],
    'The faster a film plays, the sooner a block runs out, and the less time the disk has to read the next.',
  ),
  whenChanged(
    'blockKB',
    [follows('streamsAdmitted'), is('admission', 'on')],
    'The period grows with the block, but a read still needs only one seek. Larger blocks therefore admit more viewers, at the price of larger buffers.',
  ),
  whenChanged(
    'blockKB',
    [opposes('glitches'), stays('streamsAdmitted'), is('admission', 'off')],
    'A larger block plays for longer, but still needs only one seek, so more reads fit before their deadlines.',
  ),
  whenChanged(
    'blockKB',
    [follows('bufferKB')],
    'Each viewer has one block playing and the next being read, so the buffers grow with the block.',
  ),
  whenSet(
    'bulk',
    'on',
    [falls('streamsAdmitted'), is('admission', 'on')],
    'A bulk read that has begun cannot be interrupted, so admission control must reserve time for one, which leaves room for fewer viewers.',
  ),
  whenSet(
    'bulk',
    'off',
    [falls('glitches')],
    'The viewers’ reads no longer wait behind bulk reads.',
  ),
  whenSet(
    'bulk',
    'on',
    [breaks('admitted-never-starves'), isNot('scheduler', 'edf')],
    'The scheduler ignores deadlines, so the viewers’ reads wait behind the bulk reads.',
  ),
  whenChanged(
    'blocks',
    [follows('glitches')],
    'The disk misses deadlines for as long as the films play, so the longer they are, the more blocks are late.',
  ),
  whenChanged(
    'blocks',
    [follows('seekMs'), metricIs('glitches', '=', 0)],
    'Each block needs a seek of its own. Every period is like the one before, so the film’s length does not affect the deadlines.',
  ),
]
