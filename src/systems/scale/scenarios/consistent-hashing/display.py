COLOURS = {"A": "request", "B": "reply", "C": "group", "D": "timer"}
RULE = "a key belongs to the server numbered key mod n" if SCHEME == "modulo" else "a key belongs to the next server clockwise"

message("find_successor", lambda key, **rest: f"FIND K{key}", tone="request")
message("found", lambda node, **rest: f"FOUND {node}", tone="reply")
message("store", lambda key, **rest: f"STORE K{key}")
message("stored", "ACK")
show(Server, keys=lambda s: [f"K{key}" for key in sorted(s.keys)],
     status=lambda s: None if s.id in s.members else ("not in the ring", "muted"),
     offered_operations=lambda s: ["lookup", "leave"] if s.id in s.members else ["join"])
crash_words(Server, keys="its current keys", members="its current list of members", asked="its pending lookup")
lanes(sorted(nodes(Server), key=lambda node: IDS[str(node)][0] if SCHEME == "chord" else 0))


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
    has_failed = NEW not in [s.id for s in states(Server)] or not any(connected(NEW, node) for node in OLD)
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
        name = f"{node} at {IDS[str(node)][0]}" if SCHEME == "ring" else node
        load = counted(list(held.values()).count(node), "key")
        notes.append((f"{name}: {load}", colour(node)) if node in joined else absence(node))
    notes += [absence(node) for node in members if SCHEME == "chord" and node in departed()]
    if lost_keys():
        notes.append((counted(len(lost_keys()), "key") + " lost", "loss"))
    keys = [{"at": key, "text": f"K{key}", "tone": colour(held[key]) if key in held else "loss"} for key in KEYS]
    arcs = [{"from": owners[i - 1][0], "to": n, "tone": colour(node)} for i, (n, node) in enumerate(owners)]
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
        rows += [{"label": "Moves", "cells": arrows}, {"label": "Now" if history("changes") else f"With {NEW}", "cells": cells}]
    rule = f"Key mod {len(OLD)}, then mod {len(joined_members()) if history('changes') else len(OLD) + 1}" if SCHEME == "modulo" else "Ring"
    title = f"{rule}: {len(changed)} of {len(KEYS)} keys move"
    return {"type": "slots", "title": title, "rows": rows}


def question():
    """The asker, key and time of the latest lookup"""
    return ([(ASKER, KEY, 0)] + history("asked"))[-1]


def answer():
    asker, key, since = question()
    if history("asked"):
        return next((each[2:4] for each in history("found") if each[:2] == (asker, key) and each[4] >= since), None)
    return next((s.found for s in askers()), None)


def askers():
    return [s for s in states(Server, crashed=True) if s.id == question()[0]]


def chord(title, edges):
    key = question()[1]
    lost = [{"at": each, "text": f"K{each} lost", "tone": "loss"} for each in sorted(lost_keys() - {key})]
    tones = {s.id: "request" for s in askers()}
    tones.update({node: "pending" for node in members() if (BY_HAND or history("changes")) and node not in joined_members()})
    tones.update({answer()[0]: "strong"} if answer() else {})
    return circle(title if askers() else "Only Chord has lookups", members(), lambda node: tones.get(node, "plain"),
                  keys=[{"at": key, "text": f"K{key}", "tone": "group"}] + lost, edges=edges,
                  notes=[absence(node) for node in departed()])


def known_fingers(servers):
    return [(2**i, s.finger(i + 1)) for s in servers for i in range(M if FINGERS else 1)]


@figure
def fingers():
    steps = {}
    for step, node in known_fingers(askers()):
        steps.setdefault(IDS[str(node)][0], []).append(f"+{step}")
    edges = [{"from": askers()[0].n, "to": n, "label": ", ".join(its), "tone": "request"} for n, its in steps.items()]
    return chord(f"The fingers of {question()[0]}", edges)


@figure
def finger_table():
    """Its finger table"""
    rows = [{"label": f"{askers()[0].n} + {step}", "cells": [(node, "request")]} for step, node in known_fingers(askers())]
    return {"type": "slots", "columns": ["Successor"], "rows": rows}


@figure
def tables():
    """The finger tables of the servers on the latest lookup's route, or of the latest to join"""
    if SCHEME != "chord":
        return placement()
    asker, key, since = question()
    route = [asker] + [m["receiver"] for m in messages() if m["name"] == "find_successor" and m["sent"] >= since
                       and (m["fields"]["origin"], m["fields"]["key"]) == (asker, key)]
    if is_about_members():
        route = [node for node, change in history("changes")[-1:] if change == "join"] or route[:1]
    route, servers = list(dict.fromkeys(route)), {s.id: s for s in states(Server, crashed=True)}
    rows = []
    for node, following in list(zip(route, route[1:] + [None]))[:7]:
        fingers = [finger for _, finger in known_fingers([servers[node]])]
        used = max([-1] + [i for i, finger in enumerate(fingers) if finger == following])
        rows.append({"label": node, "cells": [(each, "strong" if i == used else "plain") for i, each in enumerate(fingers)]})
    return {"type": "slots", "title": "Finger tables", "columns": [f"+{step}" for step, _ in known_fingers(askers())], "rows": rows}


def is_about_members():
    """Whether a join or a departure is newer than the latest lookup"""
    since = question()[2]
    return BY_HAND and not history("asked") or any(m["name"] in ("join", "leave") and m["sent"] > since and m["fields"] for m in messages())


@figure
def lookup():
    """The latest message on each link, and an earlier one that was lost. A hop is named by its finger or its number."""
    asker, key, since = question()
    if is_about_members():
        return ring()
    log = {(m["sender"], m["receiver"], m["state"] == "lost"): m for m in messages()
           if m["name"] in ("find_successor", "found") and m["sender"] != m["receiver"] and m["sent"] >= since
           and (m["fields"].get("origin", m["receiver"]), m["fields"].get("key", KEY)) == (asker, key)}
    edges = []
    for (a, b, is_lost), m in log.items():
        start, end = IDS[str(a)][0], IDS[str(b)][0]
        edges.append({"from": start, "to": end, "message": m})
        if is_lost and (a, b, False) in log:
            edges[-1].update(label="lost", bend=1)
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
    return f"{len(keys)} keys" if len(keys) > 5 else listed([f"K{key}" for key in sorted(keys)]) or "no keys"


def refuse(s, why):
    s.because("refuses the request", f"it {why}")
    s.fails("refused", f"{s.id} {why}")


def aim(s):
    return "join" if s.id in s.members else "leave"


@observer(Server)
def lookup_results(s, event):
    key = event.fields.get("key", KEY)
    if event.handler == "lookup" and s.id not in s.members:
        refuse(s, "is not in the ring, and must join it first")
    elif event.handler == "lookup" and SCHEME != "chord":
        s.because("asks nobody", f"it knows all members, and {RULE}")
        s.completes(owner(key, s.members), f"K{key} belongs to {owner(key, s.members)}")
    elif event.handler in ("lookup", "on_lookup"):
        s.begins(f"lookup of K{key}", key=f"lookup {key}")
        s.awaits("an answer", f"{s.id}’s lookup of K{key} gets no answer", f"lookup {key}")
    elif event.handler == "on_found":
        node, route = event.fields["node"], event.fields.get("route")
        if key in event.before.asked if route else not event.before.found:
            s.completes(f"{node}, by {' → '.join(map(str, route))}" if route else f"finds {node}",
                        f"{s.id} finds K{key} at {node} in {counted(event.fields['hops'], 'hop')}", f"lookup {key}")


@observer(Server)
def moves(s, event):
    for m in [m for m in event.sent if m["name"] == "store"]:
        s.because(f"hands K{m['fields']['key']} to {m['receiver']}", RULE)
    if event.handler == "on_stored" and s.keys != event.before.keys:
        s.because(f"deletes {key_list(event.before.keys - s.keys)}", f"{event.sender} has confirmed storing it")
    elif event.handler == "crash" and s.keys & lost_keys():
        s.because(f"makes {key_list(s.keys & lost_keys())} unavailable", "no other server has a copy")
    elif event.handler == "start" and true_time() and any(owner(key, joined_members()) != s.id for key in s.keys):
        s.because(f"starts again with {key_list(s.keys)}", "it has forgotten that the members have changed")
    elif event.handler in ("on_join", "on_leave") and not HANDOVER and misplaced(s):
        s.because(f"keeps {key_list(misplaced(s))}", "handing over is off")


def awaited(s):
    peers = s.waiting - {s.id} or s.waiting
    return listed(peers) if len(peers) <= 3 else f"{len(peers)} servers"


def misplaced(s):
    return [key for key in s.keys if owner(key, s.members) != s.id]


@observer(Server)
def changes(s, event):
    label = (s.id, aim(s))
    if event.handler in ("join", "leave") and not event.sent:
        refuse(s, "is already a member" if event.handler == "join" else "is the last member" if s.id in s.members else "is not in the ring, and must join it first")
    elif event.handler in ("join", "leave", "on_announce") and event.sent:
        s.begins("join" if s.id in s.members else "departure", key=label)
        if event.asked or sent(aim(s)) == len(event.sent):
            s.because("waits for every server to confirm", "any of them may have keys to hand over")
        else:
            s.because(f"resends {aim(s).upper()}", f"it has no confirmation from {awaited(s)}")
        if event.asked:
            s.fails("reversed", f"{s.id} changes its mind before it can {aim(event.before)}", (s.id, aim(event.before)))
    if event.handler not in ("join", "leave", "on_announce", "on_done") or event.asked and not event.sent:
        return
    if s.waiting:
        s.awaits(awaited(s), f"{s.id} cannot finish {aim(s).rstrip('e')}ing without a confirmation from {awaited(s)}", label, (awaited(s), event.handler))
    elif lost_keys():
        s.completes(f"{key_list(lost_keys())} lost", f"{s.id} {aim(s)}s, but no running server has {key_list(lost_keys())}", label, True)
    else:
        lacking = [key for key in KEYS if owner(key, s.members) == s.id and key not in s.keys and not s.versions]
        s.completes("holds " * (not BY_HAND) + key_list(s.keys), f"{s.id} joins without {key_list(lacking)}, which it owns" if lacking
                    else f"{s.id} {aim(s)}s the ring, and now holds {key_list(s.keys)}", label, lacking)
