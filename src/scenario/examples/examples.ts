/** The texts that New scenario offers, by the name of their file. The whole system's come first. */
import answerBeforeQuestion from './answer-before-question.txt?raw'
import coordinatorCrashes from './coordinator-crashes.txt?raw'
import crashBeforeReply from './crash-before-reply.txt?raw'
import deadlock from './deadlock.txt?raw'
import isolatedLeader from './isolated-leader.txt?raw'
import lostReply from './lost-reply.txt?raw'
import lostUpdateOnAFile from './lost-update-on-a-file.txt?raw'
import migration from './migration.txt?raw'
import missedMulticast from './missed-multicast.txt?raw'
import staleRead from './stale-read.txt?raw'
import twoOrders from './two-orders.txt?raw'
import updatesInTransactions from './updates-in-transactions.txt?raw'

export const EXAMPLES: Readonly<Record<string, string>> = {
  'missed-multicast': missedMulticast,
  'lost-update-on-a-file': lostUpdateOnAFile,
  'updates-in-transactions': updatesInTransactions,
  'lost-reply': lostReply,
  'crash-before-reply': crashBeforeReply,
  'answer-before-question': answerBeforeQuestion,
  'two-orders': twoOrders,
  'stale-read': staleRead,
  'coordinator-crashes': coordinatorCrashes,
  deadlock,
  'isolated-leader': isolatedLeader,
  migration,
}
