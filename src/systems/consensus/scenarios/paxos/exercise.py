"""Repair Paxos"""


class Proposer(Node):
    count = 2

    def init(self):
        self.client = nodes(Client)[self.index - 1]
        self.wanted = None  # the client's value
        self.ballot = self.index
        self.value = None  # the value proposed in this ballot
        self.decided = None
        self.promises = set()
        self.votes = set()

    def on_request(self, sender, value):
        self.wanted = value
        self.on_propose()

    def on_propose(self):
        # Ballots follow the clock, so that a proposer that retries less often is not left behind.
        self.ballot = max(self.ballot + 10, 10 * int(self.now()) + self.index)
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
            self.value = accepted[1] if accepted else self.wanted
            self.send(nodes(Acceptor), "accept", ballot=ballot, value=self.value)

    def on_accepted(self, sender, ballot):
        if ballot == self.ballot and self.decided is None:
            self.votes.add(sender)
            if len(self.votes) > Acceptor.count / 2:
                self.decided = self.value
                self.cancel_timer("propose")
                self.send(self.client, "decision", value=self.decided)


# Everything below is locked, except the calls of show() and lanes().


class Acceptor(Node):
    count = 3
    durable = ["promised", "accepted"]

    def init(self):
        self.promised = 0
        self.accepted = None  # or (ballot, value)

    def on_prepare(self, sender, ballot):
        if ballot > self.promised:
            self.promised = ballot
            self.send(sender, "promise", ballot=ballot, accepted=self.accepted)

    def on_accept(self, sender, ballot, value):
        if ballot >= self.promised:
            self.promised = ballot
            self.accepted = (ballot, value)
            record("accepted", (self.id, ballot, value))
            self.send(sender, "accepted", ballot=ballot)


class Client(Node):
    """Sits at one proposer, so no fault affects its messages."""

    count = 2

    def init(self):
        self.value = self.random(1000) * 2 + self.index
        self.decision = None

    def start(self):
        self.set_timer("ask", self.random(10))

    def on_ask(self):
        record("requested", self.value)
        self.send(nodes(Proposer)[self.index - 1], "request", value=self.value)

    def on_decision(self, sender, value):
        assert sender.index == self.index, "A client listens only to its own proposer."
        self.decision = value
        record("decided", value)


def chosen():
    """The values that a majority has accepted in one ballot"""
    voters = {}
    for acceptor, ballot, value in history("accepted"):
        voters.setdefault((ballot, value), set()).add(acceptor)
    return {key[1] for key, them in voters.items() if len(them) > Acceptor.count / 2}


@always
def agreement():
    """At most one value is chosen"""
    values = chosen()
    return len(values) <= 1 or violation(f"Majorities have accepted both of {values}.")


@always
def validity():
    """A client hears only a value that was requested and chosen"""
    for value in history("decided")[-1:]:
        if value not in history("requested"):
            return violation(f"A client is told {value}, which no client requested.")
        if value not in chosen():
            return violation(f"A client is told {value}, which no majority has accepted.")
    return True


@eventually
def termination():
    """Every client whose proposer is running hears the decision"""
    clients = states(Client)
    return all(clients[p.index - 1].decision is not None for p in states(Proposer))


@sometimes
def contest():
    """Both values are accepted somewhere, and both clients hear a decision by 150 ms"""
    if not all(c.decision is not None for c in states(Client)):
        return False
    return len({each[2] for each in history("accepted")}) == 2 and true_time() <= 150


show(Proposer, "ballot", "value", "decided")
show(Client, "value", "decision")
lanes("C1", "P1", Acceptor, "P2", "C2")
latency(0.1, sender=Client)
latency(0.1, receiver=Client)
faults(loss=True, duplication=True, reordering=True, reliable=[Client], late=True)
faults(reboot=[Acceptor], crash={Acceptor: 1, Proposer: 1})
run_for(800)
