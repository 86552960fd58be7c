# What a run by hand shows. This text follows display.py, whose names it uses.

PENTAGON = [[29, 0], [43.5, 8.8], [38, 23], [20, 23], [14.5, 8.8]]
TRIANGLE = [[29, 0], [41, 23], [17, 23]]
CLIENTS = [[0, 3.5], [1.5, 18.5]]  # From here, their messages pass between the servers.
LATEST_COLUMNS = 5


def role_and_votes(s):
    if s.role == "candidate":
        return (f"candidate, {len(s.votes)} vote{'s' * (len(s.votes) > 1)}", "request")
    return (s.role, ROLE_TONES[s.role])


def entry_cell(s, i):
    if not 0 < i < len(s.log):
        return ""
    term, (_, _, value) = s.log[i]
    return {"text": command(value), "note": f"term {term}",
            "tone": TERM_TONES[term % 5], "dashed": i > s.commit_index}


def earlier_cell(s, last):
    """One cell for a server's entries up to `last`, in which it can be seen to catch up"""
    i = min(last, len(s.log) - 1)
    if i < 2:
        return entry_cell(s, i)
    first, latest = s.log[1][0], s.log[i][0]
    # A longer note would make the whole table smaller.
    terms = f"term {first}" if first == latest else "mixed"
    return dict(entry_cell(s, i), text=f"1–{i}", note=terms)


def aligned_logs():
    """Logs"""
    everyone = states(Server, crashed=True)
    # The last column is empty, because a nextIndex may point there.
    last = max([LATEST_COLUMNS + 1] + [len(s.log) for s in everyone])
    earlier = last - LATEST_COLUMNS
    latest = range(earlier + 1, last + 1)
    rows = [{"label": s.id,
             "cells": [earlier_cell(s, earlier)] + [entry_cell(s, i) for i in latest]}
            for s in everyone]
    title = "Logs"
    for leader in leaders()[-1:]:
        title = f"Logs, with {leader.id}’s nextIndex (▲)"
        for peer, i in leader.next_index.items():
            rows[peer.index - 1]["cursor"] = {"at": max(0, i - earlier), "label": f"nextIndex {i}"}
    return {"type": "slots", "title": title, "rows": rows, "steady": True,
            "columns": [f"1–{earlier}" if earlier > 1 else 1] + list(latest),
            "legend": "Dashed: the server does not know whether it is committed."}


if BY_HAND:
    figure(aligned_logs)
    on_stage(Server, standing=role_and_votes, follows=lambda s: s.role != "leader" or None)
    stage("graph", share=0.58, figure="aligned-logs", machines=[
        {"names": ["C*"], "shape": "workstation", "width": 60, "at": CLIENTS,
         "outside": [{"state": "request", "width": 110}]},
        {"names": ["S*"], "width": 76, "colour": "standing",
         "at": PENTAGON if Server.count == 5 else TRIANGLE,
         # A leader's timer of this name is for its next heartbeat.
         "inside": [{"state": "timeout", "as": "timer", "while": "follows"},
                    {"state": "term", "label": "term"}],
         "outside": [{"state": "standing", "width": 160}]},
    ])

if BY_HAND and SLOW:
    # Several of these are under way at once, so their labels are short.
    message("append",
            lambda entries, **rest: command(entries[0][1][2]) if entries else "heartbeat",
            tone=lambda entries, **rest: "request" if entries else "muted")


def is_pending(c, s):
    """Whether this server leads, and has yet to commit the client's present request"""
    entry = (s.term, (c.id, c.serial, c.todo[0]))
    return s.role == "leader" and entry in s.log[s.commit_index + 1:]


def report(c, otherwise):
    has_leader = any(is_pending(c, s) for s in states(Server))
    c.reports("waits for a majority" if has_leader else otherwise, label_of(c))


def asking_clients():
    return [c for c in states(Client) if c.time_left("retry") is not None]


@observer(Client, "write", "read", "on_call", "on_retry")
def request_sent(c, event):
    if event.sent:
        first = event.sent[0]["receiver"]
        report(c, f"asks {first}" if len(event.sent) == 1 else "looks for the leader")


@observer(Server, "on_request", "on_appended")
def request_advanced(s, event):
    answered = [(m["receiver"], m["fields"]["serial"]) for m in event.sent if m["name"] == "reply"]
    for c in asking_clients():
        if (c.id, c.serial) in answered:
            c.reports("waits for the reply", label_of(c))
        elif event.sender == c.id and is_pending(c, s):
            c.reports("waits for a majority", label_of(c))


@observer(Server, "on_request")
def request_received(s, event):
    if not (BY_HAND and SLOW):
        return
    client = event.sender
    if s.role == "leader":
        request = (client, event.fields["serial"], event.fields["value"])
        copies = [i for i, entry in enumerate(s.log) if entry[1] == request]
        if len(s.log) > len(event.before.log) and len(copies) > 1:
            s.because(f"appends a copy of {describe(copies[0], s.log[copies[0]])}",
                      f"{client} has resent it, and Raft skips a copy only when it applies the log")
    elif was_only_receiver(s, client):
        s.because(f"ignores {client}’s request", "it is not the leader")


def was_only_receiver(s, client):
    """A request to all servers is meant for the leader, so the others' silence needs no reason."""
    requests = [m for m in messages(last=64) if (m["name"], m["sender"]) == ("request", client)]
    return [m["receiver"] for m in requests if m["sent"] == requests[-1]["sent"]] == [s.id]


@observer(Server, "crash", "on_request_vote", "on_vote", "on_append", "on_appended")
def leader_gone(s, event):
    if event.handler == "crash" or s.role != event.before.role:
        for c in asking_clients():
            if is_pending(c, event.before):
                report(c, "waits to ask again")
        if event.before.role == "leader":
            for entry in direct_writes(event.before.log[event.before.commit_index + 1:]):
                s.reports("depends on a later leader", entry)


@observer(Server, "lost")
def reply_lost(s, event):
    for c in asking_clients():
        if (c.id, c.serial) == (event.receiver, event.fields.get("serial")):
            report(c, "waits to ask again")


@observer(Server, "on_append")
def followed(s, event):
    if not BY_HAND or event.fields["term"] < s.term:
        return
    if (event.before.role, event.before.term) != ("follower", s.term):
        s.because(f"follows {event.sender}", f"{event.sender} leads term {s.term}")
    last = len(s.log) - 1
    # A follower that keeps up stores each entry before the leader has committed it.
    was_behind = s.log[-1:] != event.before.log[last:] and last == event.fields["commit"]
    if was_behind and len(s.log) == len(states(Server, crashed=True)[event.sender.index - 1].log):
        s.because(f"catches up with {event.sender}",
                  f"{event.sender} has sent it the missing entries up to entry {last}")


@observer(Server, "on_appended")
def stepped_back(s, event):
    if BY_HAND and SLOW and event.sent and not event.fields["ok"]:
        peer, i = event.sender, event.fields["index"]
        s.because(f"lowers its nextIndex for {peer} to {i}", f"{peer} has no matching entry {i}")


@observer(Server, "on_append")
def truncated(s, event):
    for i in range(len(s.log), len(event.before.log)) if BY_HAND and SLOW else []:
        s.because(f"deletes {describe(i, event.before.log[i])}",
                  "it follows an entry that was in conflict")


# A write that the user makes at a server has no client, so its entry stands for it.

def direct_writes(entries):
    return [entry for entry in entries if entry[1][0] in nodes(Server)]


def write_of(entry):
    server, _, value = entry[1]
    return f"{server}’s write of x={value}"


@observer(Server, "write")
def written_directly(s, event):
    if not event.sent:
        return s.fails("refused", f"{s.id} cannot append a write as a {s.role}")
    entry = s.log[-1]
    s.begins(f"write of x={event.fields['value']}", durable=True, key=entry)
    s.awaits("a majority", f"{write_of(entry)} is not committed", entry)


@observer(Server, "on_appended")
def direct_write_committed(s, event):
    for entry in direct_writes([entry for _, _, entry in event.recorded.get("committed", [])]):
        s.completes("committed", f"{write_of(entry)} is committed", entry)


@observer(Server, "on_append")
def direct_write_deleted(s, event):
    for entry in direct_writes(event.before.log[event.fields["i"]:]):
        i = entry[1][1]
        if all(each.log[i:i + 1] != [entry] for each in states(Server, crashed=True)):
            s.fails("deleted", f"{write_of(entry)} is deleted without being committed", entry)
