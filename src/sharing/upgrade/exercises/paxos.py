"""Repair Paxos"""


class Acceptor(Node):
    count = 3
    durable = ["promised", "accepted"]

    def init(self):
        self.promised = 0
        self.accepted = None

    def on_prepare(self, sender, ballot):
        if ballot > self.promised:
            self.promised = ballot
            self.send(sender, "promise", ballot=ballot, accepted=self.accepted)

    def on_accept(self, sender, ballot, value):
        if ballot >= self.promised:
            self.promised = ballot
            self.accepted = (ballot, value)
            self.send(sender, "accepted", ballot=ballot)


class Proposer(Node):
    count = 2

    def init(self):
        self.ballot = self.index
        self.value = None
        self.decided = None
        self.promises = set()
        self.votes = set()

    def start(self):
        self.set_timer("propose", self.random(10))

    def on_propose(self):
        self.ballot += 10
        self.value = None
        self.promises = set()
        self.votes = set()
        self.send(nodes(Acceptor), "prepare", ballot=self.ballot)
        self.set_timer("propose", 20 + self.random(20))

    def on_promise(self, sender, ballot, accepted):
        if ballot != self.ballot or self.value is not None:
            return
        self.promises.add(sender)
        if len(self.promises) > Acceptor.count / 2:
            self.value = accepted[1] if accepted else "XY"[self.index - 1]
            self.send(nodes(Acceptor), "accept", ballot=ballot, value=self.value)

    def on_accepted(self, sender, ballot):
        if ballot == self.ballot:
            self.votes.add(sender)
            if len(self.votes) > Acceptor.count / 2:
                self.decided = self.value
                self.cancel_timer("propose")


@always
def agreement():
    """No two proposers decide differently"""
    return len({p.decided for p in states(Proposer) if p.decided}) <= 1


@eventually
def termination():
    """Every proposer decides"""
    return all(p.decided for p in states(Proposer))


show(Proposer, "ballot", "value", "decided")
lanes("P1", Acceptor, "P2")
faults(loss=True, duplication=True, reordering=True, reboot=[Acceptor])
run_for(600)
