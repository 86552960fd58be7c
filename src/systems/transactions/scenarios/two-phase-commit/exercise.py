"""Recover a two-phase commit participant"""

LIMIT = 85  # a participant must refuse a larger amount


class Participant(Node):
    count = 2
    durable = []

    def init(self):
        self.state = "working"  # then "prepared", and at last "commit" or "abort"
        self.amount = None

    def start(self):
        self.set_timer("timeout", 50)

    def on_prepare(self, sender, amount):
        if self.state == "working" and amount <= LIMIT:
            self.state = "prepared"
            self.amount = amount
        elif self.state == "working":
            self.finish("abort")
        self.send(sender, "vote", yes=self.state != "abort")

    def on_decision(self, sender, outcome):
        self.finish(outcome)

    def on_timeout(self):
        if self.state in ("working", "prepared"):
            self.finish("abort")

    def finish(self, outcome):
        self.state = outcome
        self.send(nodes(Database)[self.index - 1], "finish", outcome=outcome, amount=self.amount)


# Everything below is locked, except the calls of show() and lanes().


class Coordinator(Node):
    """Announces its decision once, and repeats it to a participant that asks."""

    durable = ["has_begun", "decision"]

    def init(self):
        self.has_begun = False
        self.decision = None
        self.votes = set()

    def start(self):
        self.set_timer("give_up" if self.has_begun else "begin", self.random(40))

    def on_begin(self):
        self.has_begun = True
        for participant in nodes(Participant):
            amount = 1 + self.random(100)
            record("amounts", amount)
            self.send(participant, "prepare", amount=amount)
        self.set_timer("give_up", 30 + self.random(150))

    def on_vote(self, sender, yes):
        if not yes:
            self.decide("abort")
        elif self.has_begun:
            self.votes.add(sender)
            if len(self.votes) == len(nodes(Participant)):
                self.decide("commit")

    def on_give_up(self):
        self.decide("abort")

    def decide(self, outcome):
        if self.decision is None:
            self.decision = outcome
            record("decision", outcome)
            self.send(nodes(Participant), "decision", outcome=outcome)

    def on_ask(self, sender):
        record("asked", (sender, true_time()))
        if self.decision is not None:
            self.send(sender, "decision", outcome=self.decision)


class Database(Node):
    """A participant's disk. It holds locks until it is told the outcome; a repetition is harmless."""

    count = 2

    def init(self):
        self.outcome = None

    def on_finish(self, sender, outcome, amount=None):
        assert sender.index == self.index, "A database listens only to its own participant."
        assert outcome in ("commit", "abort"), "The outcome is commit or abort."
        record("outcomes", (self.id, outcome, amount))
        self.outcome = outcome


@always
def atomicity():
    """The coordinator and the databases reach the same outcome"""
    decision = history("decision")
    for database, outcome, amount in history("outcomes"):
        if outcome == "commit" and decision != ["commit"]:
            return violation(f"{database} commits, but the coordinator has not decided to commit.")
        if outcome == "abort" and decision == ["commit"]:
            return violation(f"{database} aborts, but the coordinator decides to commit.")
    return True


@always
def validity():
    """A database commits the amount that was prepared, and none above the limit"""
    for database, outcome, amount in history("outcomes")[-1:]:
        if outcome == "commit" and [amount] != history("amounts")[database.index - 1 :][:1]:
            return violation(f"{database} commits {amount}, which is not the amount that was prepared.")
        if outcome == "commit" and amount > LIMIT:
            return violation(f"{database} commits {amount}, which is above the limit.")
    return True


@eventually
def termination():
    """Every database learns the outcome"""
    for d in states(Database):
        if d.outcome is None:
            return violation(f"{d.id} still holds its locks when the run ends.")
    return True


@sometimes
def down_in_doubt():
    """A participant is down when the decision to commit is on its way"""
    if history("decision") != ["commit"]:
        return False
    running = [p.index for p in states(Participant)]
    return any(d.outcome is None and d.index not in running for d in states(Database))


@sometimes
def asks_again():
    """A participant asks, and asks again by 1,000 ms"""
    asked = history("asked")
    return any(p == q and t + 1 < u for p, t in asked for q, u in asked[-1:]) and true_time() <= 1000


@sometimes
def large_amount():
    """A database commits an amount near the limit"""
    return any(each[1] == "commit" and each[2] > LIMIT - 10 for each in history("outcomes")[-1:])


show(Coordinator, "votes", "decision")
lanes(Coordinator, zip(nodes(Participant), nodes(Database)))
clock(nodes(Participant)[0], drift=0.1)  # equal timeouts do not expire together
latency(0.1, receiver=Database)
faults(loss=True, duplication=True, reordering=True, late=True)
faults(reboot=[Participant, Coordinator], reliable=[Database])
run_for(1000)
