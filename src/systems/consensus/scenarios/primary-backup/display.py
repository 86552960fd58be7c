PLACES = {
    "V": (0.45, -0.5),
    "S3": (2, -0.35),
    "S1": (0, 1),
    "S2": (2, 1),
    "C2": (0, 2.25),
    "C1": (1.1, 2.25),
}
RECENT_MS = 9
WRITE_STEPS = {"request": "1. WRITE", "forward": "2. FORWARD", "ack": "3. ACK", "reply": "4. OK"}
if ASYNCHRONOUS:
    WRITE_STEPS.update({"reply": "3. OK", "ack": "4. ACK"})


def role(s):
    """What the server believes itself to be"""
    if s.view[1] == s.id:
        return ("primary", "strong")
    return ("backup", "group") if s.view[2] == s.id else ("idle", "muted")


def acknowledged(v):
    return ("acknowledged", "plain") if v.acked == v.view[0] else ("not acknowledged", "pending")


def view_bar(v):
    """A view that a crashed primary has left unacknowledged says so, because V must wait in it"""
    number, primary, backup = v.view
    if v.acked < number and primary not in [s.id for s in states(Server)]:
        return (f"view {number}: still not acknowledged", "pending")
    return (f"view {number}: {primary}, {backup or 'no backup'}", "timer")


def forward_label(number, op):
    """A user's writes may overlap, so each FORWARD says which one it carries"""
    value = f" / x = {op[3]}" if BY_HAND and op[2] == "write" else ""
    return f"FORWARD(view {number}){value}"


message("ping", lambda ready: f"PING({ready})" if ready else "GET VIEW", tone="request")
message("view", lambda view: f"VIEW {view[0]}", tone="timer")
message("state", lambda view, data: f"STATE(x = {data[0]})", tone="group")
message("installed", "INSTALLED", tone="reply")
message("request", lambda op: f"WRITE x = {op[3]}" if op[2] == "write" else "READ", tone="request")
message("forward", forward_label, tone="group")
message("ack", "ACK", tone="reply")
message("reject", lambda view: f"REJECT(view {view[0]})", tone="loss")
message("reply", lambda op, result: "OK" if op[2] == "write" else f"x = {result}", tone="reply")
crash_words(ViewServer, view="the current view", alive="its list of recent pings")
crash_words(Server, x="x = {}", view="its view")
crash_words(Client, view="its view", serial="its request counter")
lanes(Client, "S1", ViewServer, "S2", "S3")
show(ViewServer, status=acknowledged, view=lambda v: v.view[0], bar=view_bar)
show(Server, "x", status=role, view=lambda s: s.view[0],
     bar=lambda s: (f"primary of view {s.view[0]}", "plain") if s.view[1] == s.id else None)
show(
    Client,
    status=lambda c: (f"waiting to {c.op[2]}", "pending") if c.op else None,
    view=lambda c: c.view[0],
)


def stale_returns():
    """The positions of the reads whose value was seen to be overwritten before their call"""
    writes, seen, overwritten, at_call, stale = {-1: (0, set())}, {-1}, set(), {}, []
    for i, (client, event, kind, value) in enumerate(history("calls")):
        if event == "call":
            at_call[client] = (i, set(overwritten))
            if kind == "write":
                writes[i] = (value, set(seen))
            continue
        call, old = at_call[client]
        sources = [
            w
            for w in writes
            if writes[w][0] == value and w not in old and (kind == "read" or w == call)
        ]
        if len(sources) == 1:
            seen.add(sources[0])
            overwritten |= writes[sources[0]][1]
        elif not sources and kind == "read":
            stale.append(i)
    return stale


def operations():
    """Each client's latest operation"""
    events, latest = history("calls"), {}
    for i in {event[0]: i for i, event in enumerate(events)}.values():
        client, event, kind, value = events[i]
        if event == "call":
            latest[client] = (f"waiting to {kind}", "pending")
        elif kind == "write":
            latest[client] = (f"wrote x = {value}", "request")
        # This runs after every handler, so the slow search is left for reads of an older value.
        elif value != newest_write(events, i) and i in stale_returns():
            latest[client] = (f"read x = {value}: stale", "loss")
        else:
            latest[client] = (f"read x = {value}", "reply")
    return latest


def newest_write(events, end):
    return next((e[3] for e in reversed(events[:end]) if e[1:3] == ("call", "write")), 0)


def servers_at(names, places, side, width):
    return {"names": names, "at": places, "side": side, "shape": "server",
            "width": 104 if BY_HAND else 86,  # A user may write a long number.
            "inside": [{"state": "x", "label": "x =", "large": True}],
            "outside": [{"state": "status", "large": True, "width": width},
                        {"state": "view", "label": "view", "width": width}]}


def client_at(name, place):
    return {"names": [name], "at": [place], "shape": "workstation", "width": 150,
            "colour": "call", "inside": [{"state": "call"}]}


on_stage(Client, call=lambda c: operations().get(c.id, "client"))
on_stage(ViewServer, primary=lambda v: v.view[1], backup=lambda v: v.view[2] or "none")
stage("graph", history="right", share=0.6, machines=[
    {"names": ["V"], "at": [[0.45, 0]], "shape": "server", "side": "left", "colour": "view",
     "inside": [{"state": "view", "label": "view", "large": True}],
     "outside": [{"state": "primary", "label": "primary", "width": 155},
                 {"state": "backup", "label": "backup", "width": 155},
                 {"state": "status", "width": 155}]},
    servers_at(["S1"], [[0, 1]], "left", 90),
    servers_at(["S2", "S3"], [[2, 1], [2, 0]], "right", 122),
    client_at("C2", [0, 2]),
    client_at("C1", [1.5, 2]),
])


def box(node, label, note, tone):
    return {"id": node.id, "label": label, "note": note, "tone": tone, "at": PLACES[str(node.id)]}


def recent_messages():
    """The last message in each direction, except for pings and a finished state transfer"""
    log = messages(last=40, without=["ping", "view"])
    recent = {
        (m["sender"], m["receiver"]): m for m in log if m["sent"] > log[-1]["sent"] - RECENT_MS
    }
    hidden = ("state", "installed") if any(m["name"] == "forward" for m in recent.values()) else ()
    return sorted([m for m in recent.values() if m["name"] not in hidden], key=lambda m: m["sent"])


@figure
def roles():
    """What each machine believes"""
    v, shown, latest = states(ViewServer, crashed=True)[0], recent_messages(), operations()
    state, tone = acknowledged(v)
    # The first view needs no acknowledgement.
    label = f"V: view {v.view[0]}, {state}" if v.view[0] > 1 else "The view server V: view 1"
    boxes = [box(v, label, f"primary {v.view[1]}, backup {v.view[2] or 'none'}", tone)]
    boxes += [box(s, f"{s.id}: {role(s)[0]}", f"view {s.view[0]}, x = {s.x}", role(s)[1])
              for s in states(Server, crashed=True)]
    boxes += [
        box(c, c.id, *latest.get(c.id, ("no call yet", "plain")))
        for c in states(Client, crashed=True)
    ]
    writes = [
        m["fields"]["op"] for m in shown if m["name"] == "ack" and m["fields"]["op"][2] == "write"
    ]
    edges = [
        {"message": m, "label": WRITE_STEPS[m["name"]]}
        if m["fields"].get("op") in writes
        else {"message": m, "label": "FORWARD"}
        if (m["name"], m["state"]) == ("forward", "lost")
        else m
        for m in shown
    ]
    title = None if FENCING else "No fencing: a FORWARD’s view number is not checked"
    title = title if FORWARD_READS else "Local reads: the primary does not ask its backup"
    # Only these two stand where one border can enclose them and nobody else.
    apart = sorted(str(each["id"]) for each in boxes if not connected(each["id"], v.id))
    sides = [{"label": "partition", "members": apart}] if apart == ["C2", "S1"] else []
    return {"type": "graph", "title": title, "nodes": boxes, "edges": edges, "outlines": sides}


@metric
def calls_returned():
    """Calls that returned"""
    return sum(event[1] == "return" for event in history("calls"))


@metric
def waiting():
    """Clients left waiting"""
    return sum(c.op is not None for c in states(Client))


@metric
def stale_reads():
    return len(stale_returns())


@metric
def last_view():
    return states(ViewServer, crashed=True)[0].view[0]


@metric
def running_primaries():
    """Running primaries in the last view"""
    view = states(ViewServer, crashed=True)[0].view
    return sum(s.id == view[1] for s in states(Server))


@metric
def first_read():
    """Result of the first read"""
    results = [event[3] for event in history("calls") if event[1:3] == ("return", "read")]
    return results[0] if results else None


def await_reply(c, cause):
    if not c.op or not c.is_running():
        return
    headline = f"{c.id}’s {c.op[2]} is not answered"
    if not any(connected(c.id, s.id) for s in states(Server)):
        headline += ", because it can reach no server"
    c.awaits("a reply", headline, cause=cause)


@observer(ViewServer, "on_tick")
def view_blocked(v, event):
    number, *members = event.before.view
    silent = [s for s in members if s and s not in event.before.alive]
    v.waits_for(silent)
    if v.view[0] == number and silent:
        for c in states(Client):
            await_reply(c, ("view", number))


@observer(Server, "start")
def server_restarted(s, event):
    if true_time() > 0:
        s.because(f"sends no ping for {20 + s.index} ms", "the restart has reset its timer")


@observer(Server, "on_request")
def forwarded(s, event):
    if [m["name"] for m in event.sent] == ["forward"]:
        await_reply(states(Client, crashed=True)[event.sender.index - 1], (s.id, s.view[0]))


@observer(Client, "start")
def client_restarted(c, event):
    if true_time() > 0:
        c.because("assumes that S1 is the primary", "it restarts with the first view")


@observer(Client, "write", "read", "on_call")
def called(c, event):
    if "calls" in event.recorded:
        _, _, kind, value = c.op
        c.begins("read" if kind == "read" else f"write of x = {value}", key=(c.id, event.asked))
        await_reply(c, "call")
    elif event.asked:
        c.fails("busy", f"{c.id} is still busy with its last call")


def breaks_order():
    """Whether the history was linearizable until the latest return"""
    calls = history("calls")
    return not linearizable(calls, initial=0) and linearizable(calls[:-1], initial=0)


@observer(Client, "on_reply")
def returned(c, event):
    if "calls" not in event.recorded:
        return
    (_, _, kind, written), x = event.before.op, event.fields["result"]
    if kind == "write" and x != written:
        headline = f"{c.id}’s write is acknowledged, but not executed"
        c.completes(x if BY_HAND else "skipped", headline, wrong="not executed",
                    words="acknowledged")
    elif kind == "write" and BY_HAND:
        c.completes(x, f"{c.id} writes x = {x} at {event.sender}",
                    words=f"written at {event.sender}")
    elif kind == "write":
        c.completes("written", f"{c.id} writes x = {x}")
    elif len(history("calls")) - 1 in stale_returns():
        headline = f"{c.id} reads the stale x = {x} from {event.sender}"
        c.completes(x if BY_HAND else "a stale value", headline, wrong="stale", words=f"x = {x}")
    elif BY_HAND and breaks_order():
        headline = f"{c.id} reads x = {x}, which no order of the operations allows"
        c.completes(x, headline, wrong="out of order", words=f"x = {x}")
    else:  # Which value the workload reads is a matter of timing, so two runs do not compare it.
        c.completes(x, f"{c.id} reads x = {x} from {event.sender}", (c.id, True),
                    words=f"x = {x}")
        c.completes("a current value", f"{c.id} reads the current value of x")
