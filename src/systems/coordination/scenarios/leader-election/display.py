# A pentagon, clockwise from its lower left corner.
PLACES = [(-0.81, 0.62), (-0.81, -0.55), (0.31, -0.95), (1, 0), (0.31, 0.95)]
if N != 5:
    OCTAGON = [
        (-1, 0.41),
        (-1, -0.41),
        (-0.41, -1),
        (0.41, -1),
        (1, -0.41),
        (1, 0.41),
        (0.41, 1),
        (-0.41, 1),
    ]
    PLACES = [OCTAGON[8 * i // N] for i in range(N)]


def role(p):
    if p.leader == p.id:
        return ("leader", "strong")
    if p.electing:
        is_out = ALGORITHM == "bully" and p.time_left("no_answer") is None
        return ("waiting", "muted") if is_out else ("electing", "pending")
    return ("no leader", "plain") if p.leader is None else (f"follows {p.leader}", "plain")


for kind in (Process, Member):
    show(kind, status=role, bar=lambda p: role(p) if role(p)[0] in ("leader", "waiting") else None)
    crash_words(kind, leader="its record of who leads", electing="its part in the election")
message(
    "election", lambda best=None: f"ELECTION {best.index}" if best else "ELECTION", tone="request"
)
message("ok", tone="reply")
message("elected", lambda leader: f"ELECTED {leader.index}", tone="group")
message("coordinator", tone="group")
message("heartbeat", tone="muted")

IS_RING = ALGORITHM == "ring"
MOST_DRAWN = 80  # messages; in a Sandbox, elections may follow one another without a pause
TIMERS = [{"state": "silence", "as": "timer"}, {"state": "no_answer", "as": "timer", "width": 60}]
stage("graph", history="right", share=0.56, machines=[{
    "names": [f"P{i}" for i in (RING if IS_RING else sorted(RING))],
    "at": [[x + 1, y + 1] for x, y in PLACES], "width": 104, "colour": "status",
    "inside": [{"state": "status"}] + ([] if IS_RING else TIMERS),
}], links=[[f"P{i}", f"P{NEXT[i]}"] for i in RING if IS_RING])


def last_election(most=1_000_000):
    """Its messages. A process starts a new election only after 20 ms of silence."""
    log = messages(last=most, without=["heartbeat"])
    starts = [i for i in range(1, len(log)) if log[i]["sent"] - log[i - 1]["sent"] >= 20]
    return log[max([0] + starts):]


def graph(title, log, links=()):
    """Draws the last message of the log on each link, and the other links as they are given."""
    everyone = states(Process, crashed=True) + states(Member, crashed=True)
    placed = [everyone[i - 1] for i in (NEXT if ALGORITHM == "ring" else sorted(NEXT))]
    boxes = [
        {"id": p.id, "note": role(p)[0], "tone": role(p)[1], "at": at}
        for p, at in zip(placed, PLACES)
    ]
    edges = {(link["from"], link["to"]): link for link in links}
    fans = {}
    for m in log:
        fans.setdefault(m["id"], []).append(m)
    for m in {(m["sender"], m["receiver"]): m for m in log}.values():
        fan = fans[m["id"]]
        is_crowded = m["name"] == "coordinator" or not all(
            connected(m["sender"], each["receiver"]) for each in fan
        )
        edges[m["sender"], m["receiver"]] = {"message": m, "bend": 0}
        if is_crowded and m != fan[len(fan) // 2]:  # A crowded fan has one label.
            edges[m["sender"], m["receiver"]]["label"] = None
    # Only the two on the left stand where one border can enclose them and nobody else.
    side = [p.id for p in everyone if p is everyone[0] or connected(p.id, everyone[0].id)]
    outlines = (
        [{"label": "partition", "members": side}] if [p.index for p in side] == [1, 2] else None
    )
    return {
        "type": "graph",
        "title": title,
        "nodes": boxes,
        "outlines": outlines,
        "edges": list(edges.values()),
    }


def calls_at(log, time):
    """The ELECTION messages that were sent at this time, and the answers to them."""
    calls = [m for m in log if m["name"] == "election" and m["sent"] == time]
    answers = [(m["receiver"], m["sender"], m["ended"]) for m in calls]
    return calls + [
        m for m in log if m["name"] == "ok" and (m["sender"], m["receiver"], m["sent"]) in answers
    ]


@figure
def processes():
    if ALGORITHM == "ring":
        links = [
            {"from": p.id, "to": p.next, "tone": "muted"} for p in states(Member, crashed=True)
        ]
        return graph("Ring election", messages(last=30), links)
    log = last_election(MOST_DRAWN)
    if log and log[-1]["name"] == "coordinator":
        if true_time() < log[-1]["sent"] + 10:
            winner = log[-1]["sender"]
            own = [m for m in log if m["sender"] == winner and m["name"] != "ok"]
            reason = (
                "has no higher process to ask"
                if winner.index == len(NEXT)
                else f"gets no OK in {TIMEOUT} ms"
            )
            return graph(f"Bully election: {winner} {reason}", own)
    elif log and any(p.electing for p in running()):
        time = max([0] + [m["sent"] for m in log if m["name"] == "election"])
        return graph(
            "Bully election", calls_at(log, time) + [m for m in log if m["state"] == "in transit"]
        )
    # These lines are not messages, so they have no arrowheads.
    links = [
        {
            "from": p.id,
            "to": p.leader,
            "tone": "pending",
            "undirected": True,
            "cut": not connected(p.id, p.leader),
        }
        for p in running()
        if p.leader not in (None, p.id) and not p.electing
    ]
    return graph("A dashed line joins a process to its leader", [], links)


@figure
def first_call():
    log = last_election(MOST_DRAWN)
    if ALGORITHM == "ring" or not log or not any(p.electing for p in running()):
        return processes()
    return graph("Bully election", calls_at(log, log[0]["sent"]))


@metric
def leaders():
    """Leaders at the end"""
    return sum(p.leader == p.id for p in running())


@metric
def winner():
    """The leader that all follow"""
    return next(
        (str(p.id) for p in running() if all(other.leader == p.id for other in running())), None
    )


@metric
def cost():
    """Messages in the last election"""
    return len(last_election())


@metric
def last_call():
    """What made the winning bully send its last ELECTION"""
    calls = [m for m in last_election() if m["name"] == "election"]
    own = [m["sent"] for m in calls if str(m["sender"]) == winner()]
    if IS_RING or not own:
        return None
    is_called = any(str(m["receiver"]) == winner() and m["ended"] == own[-1] for m in calls)
    return "an ELECTION" if is_called else "a timeout"


@observer(Process, Member, "start", "elect", "on_silence")
def new_election(p, event):
    if p.electing:
        p.begins("election", shared=True)


def is_decided(p, event):
    if not (p.is_running() and p.leader):
        return False
    if event.before.electing and not p.electing:
        # A higher process that waits for answers may still win too.
        return all(q.id <= p.leader or q.time_left("no_answer") is None for q in running())
    is_heartbeat = event.handler == "on_tick" and p.leader == p.id
    return is_heartbeat and not any(q.electing for q in running())


@observer(Process, Member)
def own_result(p, event):
    """A process that is cut off from the first winner finishes its election separately."""
    if event.before.electing and not p.electing and p.leader:
        fate = "wins its own election" if p.leader == p.id else f"follows {p.leader}"
        p.completes(p.leader, f"{p.id} {fate}", p.id, words=f"{p.id} {fate}")


@observer(Process, Member)
def result(p, event):
    if p.leader == p.id and event.before.leader != p.id:
        winners = [q.id for q in running() if q.leader == q.id]
        if len(winners) <= 2:  # Further winners make no further election.
            p.begins("election", shared=True)
        if len(winners) > 1:
            names = listed(winners)
            return p.completes(f"{names} win", f"{names} are leaders at the same time", wrong=True)
    if is_decided(p, event):
        for q in running():
            if q.electing and not connected(p.leader, q.id):
                q.detaches("election", q.id)
        fate = "wins the election" if p.leader == p.id else "remains the leader"
        p.completes(p.leader if BY_HAND else f"{p.leader} wins", f"{p.leader} {fate}",
                    words=f"{p.leader} was elected")
    elif not IS_RING:
        p.awaits("a winner", "No process announces that it has won the election")


@observer(Process, "on_coordinator", "on_heartbeat")
def deposed(p, event):
    if event.before.leader == p.id:
        p.because("steps down", f"it hears that the higher process {event.sender} leads too")


@observer(Member, "start", "on_silence", "lost")
def undecided_ring(p, event):
    p.awaits("a winner", "The ring elects no leader", cause=event.fields)


@observer(Member, "lost")
def broken_ring(p, event):
    if event.receiver in running():
        p.because("does not resend the message", "the algorithm assumes that no message is lost")
    else:
        p.because(f"cannot get past {event.receiver}", "it knows only its successor in the ring")
