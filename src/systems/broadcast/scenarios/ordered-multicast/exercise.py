"""Finish ordered multicast"""


class Member(Node):
    name = "P"
    count = 3

    def init(self):
        self.pending = []  # this user's posts that have not been delivered yet

    def on_write(self, sender, text):
        self.pending.append(text)
        self.on_resubmit()

    def on_resubmit(self):
        for text in self.pending:
            self.send(nodes(Sequencer), "submit", text=text)
            self.set_timer("resubmit", 50)

    def on_ordered(self, sender, number, text):
        self.deliver(text)

    def on_latest(self, sender, number):
        # The sequencer has ordered so many posts. It repeats one if you send it "missing".
        pass

    def deliver(self, text):
        if text in self.pending:
            self.pending.remove(text)
        self.send(nodes(User)[self.index - 1], "display", text=text)


# Everything below is locked, except the calls of show() and lanes().

POSTS = param("workload", [2, 25, 90], label="Most posts of each user")  # Check tries all


class Sequencer(Node):
    """Numbers the posts from 1, and multicasts each to the group."""

    def init(self):
        self.log = []
        self.repeated_at = 0

    def start(self):
        self.set_timer("announce", 50)

    def on_submit(self, sender, text):
        if text not in self.log:
            self.log.append(text)
            self.send(nodes(Member), "ordered", number=len(self.log), text=text)

    def on_missing(self, sender, number):
        if 1 <= number <= len(self.log):
            self.repeated_at = self.now()
            self.send(sender, "ordered", number=number, text=self.log[number - 1])

    def on_announce(self):
        self.send(nodes(Member), "latest", number=len(self.log))
        silence = self.now() - self.repeated_at
        self.set_timer("announce", min(max(50, silence / 100), 10_000))  # slower in a long outage


class User(Node):
    """Sits at one member, so no fault affects its messages."""

    count = 3

    def init(self):
        self.member = nodes(Member)[self.index - 1]
        self.letters = [f"{letter}{n or ''}" for n in range(POSTS // 8 + 1) for letter in "abcdefgh"]
        self.left = POSTS - 2 + self.random(3)  # posts still to write
        self.seen = []

    def start(self):
        self.set_timer("think", self.random(15))

    def on_think(self):
        if self.left > 0:
            self.left -= 1
            text = f"{self.index}{self.letters.pop(self.random(len(self.letters)))}"
            record("written", text)
            self.send(self.member, "write", text=text)
            self.set_timer("think", self.random(15))

    def on_display(self, sender, text):
        assert sender == self.member, "A user listens only to its own member."
        self.seen.append(text)
        record("delivered", (self.id, self.seen))


@always
def integrity():
    """Only posts that were written are delivered, and none twice"""
    for user, seen in history("delivered")[-1:]:
        if seen[-1] not in history("written"):
            return violation(f"{user} sees {seen[-1]}, which nobody wrote.")
        if seen[-1] in seen[:-1]:
            return violation(f"{user} sees {seen[-1]} twice.")
    return True


@always
def total_order():
    """All users see the posts in the sequencer’s order"""
    for user, seen in history("delivered")[-1:]:
        if seen != states(Sequencer)[0].log[: len(seen)]:
            return violation(f"Post {len(seen)} is {seen[-1]} for {user}, but not for the sequencer.")
    return True


@eventually
def all_delivered():
    """Every user sees every post"""
    for u in states(User):
        seen = set(u.seen)
        for text in history("written"):
            if text not in seen:
                return violation(f"{u.id} sees {len(seen)} of the posts, and never {text}.")
    return True


@sometimes
def repaired_early():
    """The sequencer repeats a post, and every user has seen four posts by 300 ms"""
    if any(len(u.seen) < 4 for u in states(User)) or not states(Sequencer)[0].repeated_at:
        return False
    return true_time() <= 300


show(User, "seen")
lanes(Sequencer, zip(nodes(Member), nodes(User)))
latency(0.1, sender=User)
latency(0.1, receiver=User)
faults(loss=True, duplication=True, reordering=True, reliable=[User], late=True)
run_for(max(1400, 25 * POSTS))
