"""Repair a replicated counter"""


class Replica(Node):
    count = 3

    def init(self):
        self.total = 0

    def start(self):
        self.set_timer("gossip", 20)

    def on_add(self, sender, amount):
        self.total += amount

    def on_read(self, sender, number):
        self.send(sender, "total", number=number, total=self.total)

    def on_gossip(self):
        others = [r for r in nodes(Replica) if r != self.id]
        self.send(others, "state", total=self.total)
        self.set_timer("gossip", 40)

    def on_state(self, sender, total):
        self.total = max(self.total, total)


# Everything below is locked, except the calls of show() and lanes().

EXTRA = param("workload", [0, 30, 350], label="Further additions of each user")  # Check tries all


class User(Node):
    """Sits at one replica, so no fault affects its messages."""

    count = 3

    def init(self):
        self.replica = nodes(Replica)[self.index - 1]
        self.extra = EXTRA
        self.number = 0
        self.is_waiting = False
        self.seen = 0
        self.least = 0  # what it has seen, and has added since

    def start(self):
        self.set_timer("act", self.random(30))

    def on_act(self):
        if self.is_waiting:
            record("unanswered", self.id)
        percent = 67 if self.now() < 130 else 8 if self.now() < 500 else 0
        if self.extra > 0 or self.random(100) < percent:
            amount = 1 + self.random(5)
            self.least += amount
            record("added", amount)
            self.send(self.replica, "add", amount=amount)
        self.number += 1
        self.is_waiting = True
        self.send(self.replica, "read", number=self.number)
        gap = 5 + self.random(50 if self.now() < 200 else 150)
        if self.extra > 0:
            self.extra -= 1
            self.set_timer("act", 5 + self.random(10))
        elif self.now() < 990:
            self.set_timer("act", min(gap, 990 - self.now()))
        else:
            self.set_timer("act", min(max(500, self.now() / 100), 10_000))  # slower in a long outage

    def on_total(self, sender, number, total):
        assert sender == self.replica, "A user listens only to its own replica."
        if number == self.number:
            record("read", (self.id, total, self.least))
            self.is_waiting = False
            self.seen = self.least = total


@always
def nothing_invented():
    """No user reads more than has been added"""
    for user, total, least in history("read")[-1:]:
        added = sum(history("added"))
        if total > added:
            return violation(f"{user} reads {total}, but only {added} has been added.")
    return True


@always
def never_decreases():
    """A user reads at least its last total and its own additions since"""
    for user, total, least in history("read")[-1:]:
        if not total >= least:
            return violation(f"{user} reads {total}, but knows that the total is at least {least}.")
    return True


@always
def available():
    """A replica answers each read before the next"""
    return not history("unanswered")


@eventually
def nothing_lost():
    """Every user reads the sum of all additions"""
    added = sum(history("added"))
    for u in states(User):
        if u.seen != added:
            return violation(f"{u.id} reads {u.seen} at the end, but {added} has been added.")
    return True


@sometimes
def spreads_early():
    """Every user has read of another’s addition by 200 ms"""
    if true_time() > 200:
        return False
    return len({user for user, total, least in history("read") if total > least}) == User.count


show(User, "seen")
lanes(zip(nodes(User), nodes(Replica)))
latency(0.1, sender=User)
latency(0.1, receiver=User)
faults(loss=True, duplication=True, reordering=True, reliable=[User], late=True)
run_for(1000 + 30 * EXTRA)
