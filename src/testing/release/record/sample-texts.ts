/** The texts that a release records. Together they have every kind of line. */

/** These are recorded in every form, so reading their lines again must give the same run in every later release. */
export const TEXTS: readonly string[] = [
  `# Week 7, before the break.
title A lost update in the café ＃ 2
system whole-system
set pool=1 printers=0 fileServers=1 names=W1:alice,W2:bob,F1:bank
hide PREPARE, YES, COMMIT
caption Press **Next**.
caption Why is <b>savings</b> not {140}? 🙂

setup alice echo 100 > savings
alice cat savings # Ask the class first.
meanwhile bob cat savings
caption Both users have read 100.
alice echo 90 > savings
bob echo 150 > savings
caption Bob overwrites the withdrawal. # Most students miss this.
alice cat savings`,

  `title A crash during a commit
system whole-system
set pool=2 printers=0 fanOut=sequential
compare fanOut=parallel # The default differs.
hide P2, YES

setup W1 begin; echo 1 > a
W1 commit
drop COMMIT
caption One COMMIT is lost.
2 s crash F2 # A timed fault takes a comment.
2500 ms W2 cat a
caption The others are a majority.
restart F2`,

  `title A lost reply
system lost-reply
set duplicateTable=off seed=7
compare duplicateTable=kept
caption What is the balance at the end?

setup A set 10
A add 5 # Ask first.
drop REPLY from S to A
caption S adds 5 twice.
A add 1
wait until S executes
restart S
A get`,

  `title The coordinator crashes after the votes
system two-phase-commit
set participants=2
hide OK

setup C run 1
C run 2
delay the first PREPARE from C to P2 by 10 ms
caption Both participants vote YES.
# Stop here, and ask who may decide.
wait until C receives the second YES
crash C
D run 3
caption P1 and P2 stay in doubt.`,

  `title An answer before its question
system causal-multicast
set causes=off
compare causes=on

P1 multicast question
hold question to P3 # Only this copy is late.
caption The question reaches P2, but not yet P3.
P2 multicast answer
release question
caption Now P3 has both.`,

  `title An isolated leader
system raft-log
set servers=3
hide C2

setup C1 write 7
isolate S2
meanwhile S2 write 1 # It never commits.
caption The leader is cut off.
C1 write 2
heal
caption S2 steps down.`,

  `title Μια παλιά τιμή
system price-of-consistency
set replicas=3 w=2 r=1
compare r=2

setup A write old S1 S3
A write new S1 S2
caption 書き込みは S1 と S2 に届く。
B read S3 # R + W is only 3.`,

  `title Two proposers
system paxos
hide PROMISE
caption Which value is chosen?

setup P1 propose X
crash A1 # A majority remains.
P2 propose Y
duplicate ACCEPT from P2 to A2
caption P2 must propose X too.
1s:reboot:A1`,

  `system lamport-clocks
set clock=physical
compare clock=vector
# It has no title.

jump P1 by 50 ms
drift P2 by 10 %
P1 send P2
caption The message seems to arrive before it was sent.
pause P3 for 10 ms
P2 send P3
wait 20 ms`,

  `title Two multicasts in different orders
system ordered-multicast
set replicas=3 ordering=off
compare ordering=pb

setup R1 send
R2 send
meanwhile R3 send # At the same instant.
caption Each delivers its own message first.`,

  `title A stale cache
system stale-cache
set workstations=3
hide W3

setup W1 open
setup W1 close
W2 open
W2 write b
W2 close # The server learns of it here.
caption What does W1 read now?
W1 open
W1 read`,

  `title A write that the backup never gets
system primary-backup
set replication=asynchronous

C1 write 1
hold FORWARD # It is never released.
crash S1
caption The primary has already replied.
C2 read`,

  `title Two requests at once
system mutual-exclusion
compare seed=2

P1 request
meanwhile P2 request # Their timestamps are equal.
caption Only one of them enters.`,

  `title Lines without an effect
system lost-reply
set duplicateTable=off duplicateTable=kept lossPercent=30
hide NOSUCH

A add 5
setup A add 7
crash A
A get
caption A is down.`,
]

/**
 * These are recorded only as links and in storage, which hold the run. 1.11.0 reads one of their lines wrongly, or gives
 * students what it should not, so a later release may read or share them in another way.
 */
export const STORED_TEXTS: readonly string[] = [
  `title One of two is healed
system paxos
isolate A1
isolate A2
heal A1 # This also heals A2.
P1 propose X
caption Which acceptors answer?`,

  `title A crash after a migration
system process-migration
Old migrate New
crash Old
caption Does the program survive?
C call`,

  `title A comment on a timed line
system whole-system
W1 echo 1 > a
500 ms W1 cat a # This remark is private.
caption W1 reads 1.
900ms:type:W1:cat a # So is this one.`,

  `title Exercise # 3
system lost-reply
A add 5
caption Request # 1 is executed.`,

  `title A mistyped fault
system lost-reply
set duplicateTable=off
A add 5
drop REPLYY
caption The reply is lost.`,

  `title A long caption
system lost-reply
A add 5
${'caption S adds 5 to the balance, and then it tells A what the balance has become.\n'.repeat(14)}A get`,
]

/** Its author has typed the last lines after its run, and has left one of them unfinished. */
export const UNFINISHED = {
  text: `title An unfinished line
system leader-election
set processes=3
crash P3 # The leader.
P1 elect
caption P2 takes over.`,
  added: '\n# Bring it back.\nresta',
}
