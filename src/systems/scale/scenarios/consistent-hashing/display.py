COLOURS = {"A": "request", "B": "reply", "C": "group", "D": "timer"}
GONE = "offline" if SAVED else "lost"  # the keys of a crashed server
MESSAGES = ["find_successor", "found", "join", "leave", "done", "store", "stored"]

message("find_successor", lambda key, **rest: f"FIND K{key}", tone="request")
message("found", lambda node, **rest: f"FOUND {node}", tone="reply")
message("store", lambda key, **rest: f"STORE K{key}")
message("stored", "ACK", tone="reply")
message("done", tone="reply")
show(Server, keys=lambda s: [f"K{key}" for key in sorted(s.keys)],
     status=lambda s: None if s.id in s.members else ("not in the ring", "muted"),
     offered_operations=lambda s: ["lookup", "leave"] if s.id in s.members else ["join"])
crash_words(
    Server,
    keys="its current keys",
    members="its current list of members",
    asked="its pending lookup",
)
lanes(sorted(nodes(Server), key=lambda node: identifier(node) if SCHEME == "chord" else 0))


def colour(node):
    return COLOURS.get(str(node), "plain")


def holders():
    """A key that has been copied counts at its new server."""
    held = {}
    for s in states(Server):
        for key in s.keys:
            if key not in held or BEFORE[key] != s.id and key not in s.handing:
                held[key] = s.id
    return held


def lost_keys():
    return set(KEYS) - set(holders())


def moved():
    return [key for key, node in holders().items() if node != BEFORE[key]]


def joined_members():
    return current_members(sent("join") and not BY_HAND)


def members():
    """The newcomer is drawn once it has joined, or if its planned join has failed."""
    if BY_HAND:
        return OLD + [NEW] * (NEW in dict(history("changes")))
    has_failed = NEW not in [s.id for s in states(Server)] or not any(
        connected(NEW, node) for node in OLD
    )
    return OLD + [NEW] if sent("join") or has_failed else OLD


def departed():
    return [node for node, change in dict(history("changes")).items() if change == "leave"]


def points(members):
    return sorted((n, node) for node in members for n in IDS[str(node)])


def counted(n, noun):
    return f"{n} {noun}{'s' * (n != 1)}"


def absence(node):
    return f"{node} has {'left' if node in dict(history('changes')) else 'not joined'}"


def circle(title, members, tone, **rest):
    boxes = [{"id": n, "at": n, "label": node, "tone": tone(node)} for n, node in points(members)]
    return {"type": "ring", "title": title, "size": 2**M, "nodes": boxes, **rest}


def key_ring(members, title):
    held, joined = holders(), joined_members()
    owners, notes = points(joined), []
    for node in members if SCHEME != "chord" else []:
        name = f"{node} at {identifier(node)}" if SCHEME == "ring" else node
        load = counted(list(held.values()).count(node), "key")
        notes.append((f"{name}: {load}", colour(node)) if node in joined else absence(node))
    gone = departed() if SCHEME == "chord" else []
    notes += [absence(node) for node in members if node in gone]
    if lost_keys():
        notes.append((counted(len(lost_keys()), "key") + f" {GONE}", "loss"))
    keys = [
        {"at": key, "text": f"K{key}", "tone": colour(held[key]) if key in held else "loss"}
        for key in KEYS
    ]
    arcs = [
        {"from": owners[i - 1][0], "to": n, "tone": colour(node)}
        for i, (n, node) in enumerate(owners)
    ]
    return circle(title, members, lambda node: colour(node) if node in joined else "pending",
                  keys=keys, arcs=arcs if SCHEME in ("ring", "virtual") else [], notes=notes)


@figure
def ring():
    titles = {"virtual": "Each server has 3 identifiers", "modulo": "Hash mod n ignores the ring"}
    return key_ring(members(), titles.get(SCHEME, "A key belongs to the next server clockwise"))


@figure
def joining():
    if BY_HAND or history("changes"):
        return ring()
    result = f": {len(moved())} of {len(KEYS)} keys move" if moved() else ""
    return key_ring(OLD + [NEW], f"{NEW} joins at {', '.join(map(str, IDS[str(NEW)]))}{result}")


@figure
def placement():
    held, changed = holders(), moved()
    rows = [
        {"label": "Key", "cells": [(key, "muted") for key in KEYS]},
        {"label": "Before", "cells": [(BEFORE[key], colour(BEFORE[key])) for key in KEYS]},
    ]
    if sent("join") or sent("leave"):
        cells = [(held[key], colour(held[key])) if key in held else ("×", "loss") for key in KEYS]
        arrows = [("↓", "strong") if key in changed else None for key in KEYS]
        rows += [
            {"label": "Moves", "cells": arrows},
            {"label": "Now" if history("changes") else f"With {NEW}", "cells": cells},
        ]
    count = len(joined_members()) if history("changes") else len(OLD) + 1
    rule = f"Key mod {len(OLD)}, then mod {count}" if SCHEME == "modulo" else "Ring"
    title = f"{rule}: {len(changed)} of {len(KEYS)} keys move"
    return {"type": "slots", "title": title, "rows": rows}


def question():
    """The asker, key and time of the latest lookup"""
    return ([(ASKER, KEY, 0)] + history("asked"))[-1]


def answer():
    asker, key, since = question()
    if history("asked"):
        found = None
        for each in reversed(history("found")):
            if each[4] < since:
                break
            if each[:2] == (asker, key):
                found = each[2:4]
        return found
    return next((s.found for s in askers()), None)


def askers():
    asker = question()[0]
    return [s for s in states(Server, crashed=True) if s.id == asker]


def chord(title, edges):
    key = question()[1]
    lost = [
        {"at": each, "text": f"K{each}" if BY_HAND else f"K{each} {GONE}", "tone": "loss"}
        for each in sorted(lost_keys() - {key})
    ]
    # A longer tag would shrink the ring, whose machines must stay where the user clicks them.
    if BY_HAND and lost:
        title += f" ({counted(len(lost_keys()), 'key')} {GONE})"
    tones = {s.id: "request" for s in askers()}
    if BY_HAND or history("changes"):
        joined = joined_members()
        tones.update({node: "pending" for node in members() if node not in joined})
    tones.update({answer()[0]: "strong"} if answer() else {})
    return circle(
        title if askers() else "Only Chord has lookups",
        members(),
        lambda node: tones.get(node, "plain"),
        keys=[{"at": key, "text": f"K{key}", "tone": "group"}] + lost,
        edges=edges,
        notes=[absence(node) for node in departed()],
    )


def known_fingers(servers):
    return [(2**i, s.finger(i + 1)) for s in servers for i in range(M if FINGERS else 1)]


@figure
def fingers():
    steps = {}
    for step, node in known_fingers(askers()):
        steps.setdefault(identifier(node), []).append(f"+{step}")
    edges = [
        {"from": askers()[0].n, "to": n, "label": ", ".join(its), "tone": "request"}
        for n, its in steps.items()
    ]
    return chord(f"The fingers of {question()[0]}", edges)


@figure
def finger_table():
    """Its finger table"""
    rows = [
        {"label": f"{askers()[0].n} + {step}", "cells": [(node, "request")]}
        for step, node in known_fingers(askers())
    ]
    return {"type": "slots", "columns": ["Successor"], "rows": rows}


@figure
def tables():
    """The finger tables of the servers on the latest lookup's route, or of the latest to join"""
    if SCHEME != "chord":
        return placement()
    asker, key, since = question()
    route = [asker] + [
        m["receiver"]
        for m in recent("find_successor")
        if m["sent"] >= since
        and (m["fields"]["origin"], m["fields"]["key"]) == (asker, key)
    ]
    if is_about_members():
        route = [node for node, change in history("changes")[-1:] if change == "join"] or route[:1]
    route, servers = list(dict.fromkeys(route)), {s.id: s for s in states(Server, crashed=True)}
    rows = []
    for node, following in list(zip(route, route[1:] + [None]))[:7]:
        fingers = [finger for _, finger in known_fingers([servers[node]])]
        used = max([-1] + [i for i, finger in enumerate(fingers) if finger == following])
        rows.append(
            {
                "label": node,
                "cells": [
                    (each, "strong" if i == used else "plain") for i, each in enumerate(fingers)
                ],
            }
        )
    return {
        "type": "slots",
        "title": "Finger tables",
        "columns": [f"+{step}" for step, _ in known_fingers(askers())],
        "rows": rows,
    }


def recent(*names):
    """The latest messages with these names. A Sandbox goes on, and older ones are not drawn."""
    return messages(last=40, without=[name for name in MESSAGES if name not in names])


def is_about_members():
    """Whether a join or a departure is newer than the latest lookup"""
    is_newer = history("changes") and history("changed at")[-1] > question()[2]
    return is_newer or BY_HAND and not history("asked")


def handover():
    """Chord's ring has no colours, so it names the keys that the latest change has moved."""
    (node, change), since, moves = history("changes")[-1], history("changed at")[-1], {}
    stores = [m for m in recent("store") if m["sent"] >= since]
    for m in stores:
        if m["state"] == "delivered":
            moves.setdefault((m["sender"], m["receiver"]), set()).add(m["fields"]["key"])
    drawn = key_ring(members(), f"{node} {change}s the ring")
    for key in drawn["keys"]:
        if key["tone"] != "loss" and any(key["at"] in keys for keys in moves.values()):
            key["tone"] = "group"
    links = {(identifier(m["sender"]), identifier(m["receiver"])): m for m in stores}
    edges = [{"from": a, "to": b, "message": m, "label": None, "tone": "group"}
             for (a, b), m in links.items()]
    notes = [(f"{key_list(keys)}: {a} → {b}", "group") for (a, b), keys in moves.items()]
    return {**drawn, "edges": edges, "notes": notes + drawn["notes"]}


@figure
def lookup():
    """The latest message on each link, and an earlier one that was lost"""
    asker, key, since = question()
    if is_about_members():
        return handover() if SCHEME == "chord" and history("changes") else ring()
    log = {
        (m["sender"], m["receiver"], m["state"] == "lost"): m
        for m in recent("find_successor", "found")
        if m["sender"] != m["receiver"]
        and m["sent"] >= since
        and (m["fields"].get("origin", m["receiver"]), m["fields"].get("key", KEY)) == (asker, key)
    }
    edges = []
    for (a, b, is_lost), m in log.items():
        start, end = identifier(a), identifier(b)
        edges.append({"from": start, "to": end, "message": m})
        if is_lost and (a, b, False) in log:
            # The user may also have cut the link, or crashed the receiver.
            edges[-1].update(label="undelivered" if BY_HAND else "lost", bend=1)
        elif m["name"] != "found":
            step = max(2**i for i in range(M) if 2**i <= distance(start, end))
            edges[-1]["label"] = f"{start} + {step}" if FINGERS else m["fields"]["hops"]
    result = "" if lookup_hops() is None else f": {counted(lookup_hops(), 'hop')}"
    return chord(f"{asker} looks up K{key}{result}", edges)


@metric
def keys_moved():
    return len(moved())


@metric
def keys_lost():
    """Keys on no running server"""
    return len(lost_keys())


@metric
def largest_share():
    """Most keys on one server"""
    return max([0] + [len(s.keys) for s in states(Server)])


@metric
def lookup_hops():
    """Hops of the lookup"""
    return answer()[1] if answer() else None


def key_list(keys):
    return (
        f"{len(keys)} keys"
        if len(keys) > 5
        else listed([f"K{key}" for key in sorted(keys)]) or "no keys"
    )


def refuse_outsider(s):
    s.fails("refused", f"{s.id} is not in the ring, and must join it first")


@observer(Server, "lookup", "on_lookup")
def looked_up(s, event):
    key = event.fields.get("key", KEY)
    if event.sent:
        s.begins(f"lookup of K{key}", key=f"lookup {key}")
        s.awaits("an answer", f"{s.id}’s lookup of K{key} gets no answer", f"lookup {key}")
    elif s.id in s.members:
        s.completes(owner(key, s.members), f"K{key} belongs to {owner(key, s.members)}")
    else:
        refuse_outsider(s)


@observer(Server, "on_found")
def found(s, event):
    key, node, route = event.fields.get("key", KEY), event.fields["node"], event.fields.get("route")
    headline = f"{s.id} finds K{key} at {node} in {counted(event.fields['hops'], 'hop')}"
    if route and key in event.before.asked:
        s.completes(f"{node}, by {' → '.join(map(str, route))}", headline, f"lookup {key}")
    elif not route and not event.before.found:
        s.completes(f"finds {node}", headline, f"lookup {key}")


@observer(Server, "crash")
def crashed(s, event):
    lost = s.keys & lost_keys()
    if lost:
        s.because(f"takes {key_list(lost)} down with it", "no other server has a copy")


@observer(Server, "start")
def restarted(s, event):
    if true_time() and not SAVED and any(owner(key, joined_members()) != s.id for key in s.keys):
        s.because(f"starts again with {key_list(s.keys)}",
                  "it has forgotten that the members have changed")


def aim(s):
    return "join" if s.id in s.members else "leave"


def awaited(s):
    """A server hears its own announcement too, and confirms it once its keys are handed over."""
    peers = s.waiting - {s.id}
    if not peers:
        return "its own handover"
    return listed(peers) if len(peers) <= 3 else f"{len(peers)} servers"


def handed_over(s):
    """The keys that other servers have taken from it since its latest departure began"""
    since = [at for (node, _), at in zip(history("changes"), history("changed at")) if node == s.id]
    taken = {}
    for m in recent("stored"):
        if m["receiver"] == s.id and m["sent"] >= since[-1]:
            taken.setdefault(m["sender"], set()).add(m["fields"]["key"])
    return "; ".join(f"{key_list(keys)} to {node}" for node, keys in taken.items())


def recent_donors():
    """The servers that have handed a key over since the previous announcement, 20 ms ago"""
    return {m["receiver"] for m in recent("stored")
            if m["state"] == "delivered" and m["sent"] > true_time() - 20}


@observer(Server, "join")
def join_refused(s, event):
    if not event.sent:
        s.fails("refused", f"{s.id} is already a member")


@observer(Server, "leave")
def departure_refused(s, event):
    if s.id in s.members:
        s.fails("refused", f"{s.id} is the last member")
    elif not event.sent:
        refuse_outsider(s)


@observer(Server, "join", "leave", "on_announce")
def announced(s, event):
    if not event.sent:
        return
    s.begins("join" if s.id in s.members else "departure", key=(s.id, aim(s)))
    if event.asked or sent(aim(s)) == len(event.sent):
        s.because("waits for every server to confirm", "any of them may have keys to hand over")
    elif s.waiting == {s.id}:
        s.because("checks its own handover", "it may finish only with no key left to hand over")
    elif BY_HAND and s.waiting <= recent_donors():
        s.because(f"asks {awaited(s)} again",
                  "a server confirms only when it is asked after handing its keys over")
    else:
        s.because(f"resends {aim(s).upper()}", f"it has no confirmation from {awaited(s)}")
        s.waits_for(s.waiting)
    if event.asked:
        earlier = aim(event.before)
        s.fails("reversed", f"{s.id} changes its mind before it can {earlier}", (s.id, earlier))


@observer(Server, "join", "leave", "on_announce", "on_done")
def confirmations(s, event):
    if event.asked and not event.sent:
        return
    label = (s.id, aim(s))
    if s.waiting:
        doing = "joining" if s.id in s.members else "leaving"
        need = "a check of" if s.waiting == {s.id} else "a confirmation from"
        headline = f"{s.id} cannot finish {doing} without {need} {awaited(s)}"
        if lost_keys():
            headline = (f"No running server has {key_list(lost_keys())}, "
                        f"and {s.id} cannot finish {doing}")
        return s.awaits(awaited(s), headline, label, (awaited(s), event.handler))
    lost, held = lost_keys(), key_list(s.keys)
    lacking = {key for key in KEYS if owner(key, s.members) == s.id} - s.keys
    result = held if BY_HAND else f"holds {held}"
    if lost:
        headline = f"{s.id} {aim(s)}s, but no running server has {key_list(lost)}"
        s.completes(f"{key_list(lost)} {GONE}", headline, label, wrong=True)
    elif lacking and not s.versions:
        headline = f"{s.id} joins without {key_list(lacking)}, which it owns"
        s.completes(result, headline, label, wrong=True)
    elif aim(s) == "leave" and not s.keys and handed_over(s):
        s.completes(result, f"{s.id} leaves the ring, and hands {handed_over(s)}", label,
                    words=f"hands {handed_over(s)}")
    else:
        s.completes(result, f"{s.id} {aim(s)}s the ring, and now holds {held}", label,
                    words=f"now holds {held}")
