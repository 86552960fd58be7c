"""Repair Ricart–Agrawala"""


class Process(Node):
    count = 3

    def init(self):
        self.clock = 0
        self.state = "released"
        self.stamp = None
        self.replies = set()
        self.deferred = []

    def on_acquire(self, sender):
        self.clock += 1
        self.state = "wanted"
        self.stamp = self.clock
        self.replies = set()
        others = [p for p in nodes(Process) if p != self.id]
        self.send(others, "request", stamp=self.stamp)

    def on_request(self, sender, stamp):
        self.clock = max(self.clock, stamp)
        is_first = self.state == "wanted" and self.stamp < stamp
        if self.state == "held" or is_first:
            self.deferred.append(sender)
        else:
            self.send(sender, "reply")

    def on_reply(self, sender):
        self.replies.add(sender)
        if len(self.replies) == Process.count - 1:
            self.state = "held"
            self.send(nodes(User)[self.index - 1], "granted")

    def on_release(self, sender):
        self.state = "released"
        self.send(self.deferred, "reply")
        self.deferred = []


# Everything below is locked, except the calls of show() and lanes().

ENTRIES = param("workload", [3, 30, 400], label="Most entries of each user")  # Check tries all


class User(Node):
    """Sits at one process, so no fault affects its messages."""

    count = 3

    def init(self):
        self.process = nodes(Process)[self.index - 1]
        self.state = "outside"
        self.left = ENTRIES - 3 + self.random(4)  # entries still to make

    def start(self):
        self.think()

    def think(self):
        if self.left > 0:
            self.set_timer("want", self.random(12))

    def on_want(self):
        self.state = "waiting"
        self.send(self.process, "acquire")

    def on_granted(self, sender):
        assert sender == self.process, "A user listens only to its own process."
        if self.state == "waiting":
            self.state = "inside"
            record("entered", self.id)
            self.set_timer("leave", 1 + self.random(6))

    def on_leave(self):
        self.state = "outside"
        self.left -= 1
        self.send(self.process, "release")
        self.think()


def users(state):
    return [u.id for u in states(User) if u.state == state]


@always
def mutual_exclusion():
    """At most one user is in the critical section"""
    them = users("inside")
    return len(them) <= 1 or violation(f"{them[0]} and {them[1]} are both in the critical section.")


@eventually
def everyone_enters():
    """Every user that wants to enter does"""
    for user in users("waiting"):
        return violation(f"{user} is still waiting when the run ends. Entries so far: {len(history('entered'))}.")
    return True


@sometimes
def contention():
    """By 100 ms every user has entered, and one waits while another is inside"""
    if len(set(history("entered"))) < User.count:
        return False
    return len(users("waiting")) > 0 and len(users("inside")) > 0 and true_time() <= 100


show(Process, "clock", "deferred", status="state")
show(User, "left", status="state")
lanes(zip(nodes(User), nodes(Process)))
clock(nodes(Process)[0], offset=25, drift=0.1)  # the machines' clocks differ
clock(nodes(Process)[2], offset=10, drift=-0.1)
latency(0.1, sender=User)
latency(0.1, receiver=User)
faults(pause=[User], reliable=[User], late=True)
run_for(max(400, 50 * ENTRIES))
