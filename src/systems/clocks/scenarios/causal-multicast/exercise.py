"""Finish causal multicast"""


class Member(Node):
    name = "P"
    count = 3

    def init(self):
        self.clock = [0, 0, 0]  # posts delivered from each member
        self.held = []  # posts that have arrived too early

    def on_write(self, sender, text):
        self.deliver(self.id, text)
        others = [p for p in nodes(Member) if p != self.id]
        self.send(others, "post", text=text, stamp=self.clock)

    def on_post(self, sender, text, stamp):
        # Hold each post back until it may be delivered.
        pass

    def deliver(self, sender, text):
        self.clock[sender.index - 1] += 1
        self.send(nodes(User)[self.index - 1], "display", text=text)


# Everything below is locked, except the calls of show() and lanes().

POSTS = param("workload", [3, 25, 140], label="Most posts of each user")  # Check tries all


class User(Node):
    """Sits at one member, so no fault affects its messages."""

    count = 3

    def init(self):
        self.member = nodes(Member)[self.index - 1]
        self.letters = [f"{letter}{n or ''}" for n in range(POSTS // 8 + 1) for letter in "abcdefgh"]
        self.written = []
        self.seen = []

    def start(self):
        self.set_timer("think", self.random(10))

    def on_think(self):
        text = f"{self.index}{self.letters.pop(self.random(len(self.letters)))}"
        record("written", (text, set(self.written + self.seen)))  # a post and its causes
        self.written.append(text)
        self.send(self.member, "write", text=text)
        if len(self.written) < POSTS and (len(self.written) < POSTS - 2 or self.random(4) > 0):
            self.set_timer("think", self.random(10))

    def on_display(self, sender, text):
        assert sender == self.member, "A user listens only to its own member."
        record("delivered", (self.id, text, self.seen))
        self.seen.append(text)


@always
def causal_order():
    """A post is delivered once, and after all its causes"""
    for user, text, before in history("delivered")[-1:]:
        causes = dict(history("written")).get(text)
        if causes is None:
            return violation(f"{user} sees {text}, which nobody wrote.")
        if text in before:
            return violation(f"{user} sees {text} twice.")
        for cause in causes - set(before):
            return violation(f"{user} sees {text} before its cause {cause}.")
    return True


@eventually
def all_delivered():
    """Every user sees every post"""
    for u in states(User):
        seen = set(u.seen)
        for text, causes in history("written"):
            if text not in seen:
                return violation(f"{u.id} sees {len(seen)} of the posts, and never {text}.")
    return True


@sometimes
def conversation():
    """By 100 ms, a post is written after its author has seen another user’s"""
    is_reply = any(cause[0] != text[0] for text, causes in history("written")[-1:] for cause in causes)
    return is_reply and true_time() <= 100


@sometimes
def concurrent_posts():
    """Two users see the same concurrent posts in different orders"""
    one, other = [u.seen for u in states(User)[:2]]
    return len(one) == len(other) and one != other and set(one) == set(other)


show(User, "seen")
lanes(zip(nodes(User), nodes(Member)))
latency(0.1, sender=User)
latency(0.1, receiver=User)
faults(reordering=True, reliable=[User], late=True)
run_for(max(200, 16 * POSTS))
