------------------------------- MODULE Roster -------------------------------
\* The roster in the log: rules 4 to 7 of ../identity/gate.ts, and the departure of members.
\*
\*     version   1         2            3            4         5
\*     node 24   no disk   disk a, #0   disk a, #1   no disk   disk b, #0
\*                         a joins      a restarts   dropped   b joins
\*
\* Node IDs are independent of each other, so the model follows one ID and the directories that compete
\* for it. A roster is reduced to its entry for that ID.
\*
\* Modeled: joiners that are given the same ID; copies of a directory, made at any time; crashes; peers
\* that cache any committed roster, however old, or gossip a wrong entry; delayed announcements; changes of
\* leader; members that are dropped although they still run.
\* Not modeled: Raft, which is an atomic log, so a record is checked and committed in one step; founding
\* (Bootstrap.tla); damage to a cached roster; a copy of a cluster's only voter, which can fork the log.
\* A directory persists every change before it sends a hello.
\*
\* Run: java -cp tla2tools.jar tlc2.TLC -deadlock -config Roster.cfg Roster
\* "Bug" removes one rule; README.md lists the values and the invariants that they break.
EXTENDS Naturals, Sequences, FiniteSets, TLC
CONSTANTS Directory, None, MaxVersion, MaxIncarnation, Bug
VARIABLES log,        \* per version: the committed entry
          state,      \* per directory: "unused", "joining", "waiting", "running", "refused" or "gone"
          own,        \* per directory: its own entry
          cached,     \* per directory: the version of its cached roster
          behind,     \* the directories that lack log entries acknowledged to the current leader
          voters,     \* the disks that have been voters under this ID
          shown,      \* history, per directory: the highest version that a peer has shown it
          overtaken,  \* history: the directories of which another copy has passed the log check
          failed,     \* history: the directories that have failed the log check
          dropped     \* history: the disks that have been dropped
history == <<shown, overtaken, failed, dropped>>
vars == <<log, state, own, cached, behind, voters, history>>

\* A disk ID or a nonce is the name of the directory that drew it. An entry keeps all of its nonces for the
\* invariants, but the rules use only their number, which is the incarnation, and the last one.
Unlisted == [disk |-> None, nonces |-> <<>>]
Incarnation(entry) == Len(entry.nonces)
Nonce(entry) == IF entry.nonces = <<>> \/ Bug = "no nonce" THEN None ELSE entry.nonces[Incarnation(entry)]
Advanced(entry, nonce) == [entry EXCEPT !.nonces = Append(@, nonce)]
Latest == log[Len(log)]
Max(x, y) == IF x > y THEN x ELSE y
IsMember(d) == state[d] \in {"waiting", "running"}

Init == /\ log = <<Unlisted>> /\ state = [d \in Directory |-> "unused"] /\ own = [d \in Directory |-> Unlisted]
        /\ cached = [d \in Directory |-> 1] /\ shown = cached
        /\ behind = {} /\ voters = {} /\ overtaken = {} /\ failed = {} /\ dropped = {}

Become(d, new) == state' = [state EXCEPT ![d] = new]
Create(d) == /\ state[d] = "unused" /\ Become(d, IF Bug = "joiner runs at once" THEN "running" ELSE "joining")
             /\ own' = [own EXCEPT ![d].disk = d] /\ UNCHANGED <<log, cached, behind, voters, history>>
Copy(d, copy) ==
    LET Same(table) == [table EXCEPT ![copy] = table[d]]
        Also(set) == IF d \in set THEN set \cup {copy} ELSE set IN
    /\ IsMember(d) /\ state[copy] = "unused" /\ Become(copy, "waiting")
    /\ own' = Same(own) /\ cached' = Same(cached) /\ shown' = Same(shown)
    /\ behind' = Also(behind) /\ overtaken' = Also(overtaken) /\ UNCHANGED <<log, voters, failed, dropped>>
Restart(d) == /\ state[d] = "running" \/ (state[d] = "refused" /\ Bug = "verdict is forgotten")
              /\ Become(d, "waiting") /\ UNCHANGED <<log, own, cached, behind, voters, history>>

\* A directory may be ahead of the roster, because it persists an incarnation before the leader records it.
Contradicts(entry, d) ==
    IF entry.disk # own[d].disk THEN entry # Unlisted /\ Bug # "reused ID is ignored"
    ELSE \/ Incarnation(entry) > Incarnation(own[d])
         \/ Incarnation(entry) = Incarnation(own[d]) /\ Nonce(entry) # Nonce(own[d])

\* Rules 4, 5 and 7. A server first adopts a newer roster, and then judges itself by its cache alone.
\* A waiting member runs only after such a hello. Version 0 is a peer's gossip. A joiner that finds another
\* disk under the ID is "gone": it starts over with another ID.
Receive(d, version, claim) ==
    LET isIgnored == \/ Bug = "no witness" /\ state[d] = "waiting"
                     \/ Bug = "running server ignores rosters" /\ state[d] = "running"
        isBelieved == Bug = IF version = 0 THEN "gossip refuses" ELSE "older roster refuses"
        newest == IF isIgnored THEN cached[d] ELSE Max(cached[d], version)
        entry == IF isBelieved THEN claim ELSE log[newest] IN
    /\ IsMember(d) \/ state[d] = "joining"
    /\ Become(d, IF IsMember(d) THEN (IF Contradicts(entry, d) THEN "refused" ELSE "running")
                 ELSE IF log[newest] = Unlisted THEN "joining"
                 ELSE IF log[newest].disk = own[d].disk THEN "running" ELSE "gone")
    /\ cached' = [cached EXCEPT ![d] = newest] /\ shown' = [shown EXCEPT ![d] = Max(@, version)]
    /\ UNCHANGED <<log, own, behind, voters, overtaken, failed, dropped>>
WrongClaim(d) == Advanced(own[d], None)

\* Rule 6. A server advances only after the log check, and only from an incarnation that is recorded.
\* A real server advances once per start; here it may do so at any check.
MayAdvance(d) ==
    /\ Incarnation(own[d]) < MaxIncarnation
    /\ log[cached[d]] = own[d] \/ Bug = "advance from an unrecorded incarnation"
    /\ d \notin behind \/ Bug = "advance before the log check"
CheckLog(d) ==
    LET copies == {e \in Directory \ {d} : own[e].disk = own[d].disk} IN
    /\ state[d] = "running" /\ Latest.disk = own[d].disk
    /\ own' = own \/ (MayAdvance(d) /\ own' = [own EXCEPT ![d] = Advanced(@, d)])
    /\ IF d \in behind THEN Become(d, "refused") /\ failed' = failed \cup {d} /\ UNCHANGED <<behind, overtaken>>
       ELSE /\ behind' = behind \cup copies /\ UNCHANGED <<state, failed>>
            /\ overtaken' = IF d \in failed THEN overtaken ELSE overtaken \cup copies
    /\ UNCHANGED <<log, cached, voters, shown, dropped>>
ChangeLeader == behind' = {} /\ UNCHANGED <<log, state, own, cached, voters, history>>

Commit(entry) == Len(log) < MaxVersion /\ log' = Append(log, entry) /\ UNCHANGED <<state, own, cached, behind, voters>>
\* Rules 5 and 6. The leader records what a server has announced about itself, even if it has stopped since.
Record(d) ==
    /\ state[d] # "unused"
    /\ IF Latest.disk = own[d].disk THEN Incarnation(own[d]) > Incarnation(Latest)
       ELSE Latest = Unlisted \/ Bug = "listed disk is replaced"
    /\ Commit(own[d]) /\ UNCHANGED history
RecordClaim(d) == Bug = "gossip is recorded" /\ IsMember(d) /\ Commit(WrongClaim(d)) /\ UNCHANGED history
\* A record about another node repeats this entry, which changes nothing unless the leader's table is outdated.
RecordOther == Bug = "table is outdated" /\ \E version \in DOMAIN log : Commit(log[version]) /\ UNCHANGED history

\* Departure. The leader cannot tell an absent server from a partitioned one.
Drop == /\ Latest # Unlisted /\ (voters = {} \/ Bug = "former voter is dropped") /\ Commit(Unlisted)
        /\ dropped' = dropped \cup {Latest.disk} /\ UNCHANGED <<shown, overtaken, failed>>
Promote == /\ Latest # Unlisted /\ voters' = voters \cup {Latest.disk}
           /\ UNCHANGED <<log, state, own, cached, behind, history>>

Next == \/ ChangeLeader \/ RecordOther \/ Drop \/ Promote
        \/ \E d \in Directory :
             \/ Create(d) \/ Restart(d) \/ CheckLog(d) \/ Record(d) \/ RecordClaim(d)
             \/ \E copy \in Directory : Copy(d, copy)
             \/ Receive(d, 0, WrongClaim(d)) \/ \E version \in DOMAIN log : Receive(d, version, log[version])
Spec == Init /\ [][Next]_vars
Interchangeable == Permutations(Directory)

Running == {d \in Directory : state[d] = "running"}
WasDropped(d) == own[d].disk \in dropped
ListsAnother(version, d) == log[version].disk \notin {None, own[d].disk}
\* Two disks run under one ID only if one was dropped and has not yet been shown its successor.
OneDiskPerId == \A d, e \in Running :
    own[d].disk = own[e].disk \/ \E x \in {d, e} : WasDropped(x) /\ ~ListsAnother(shown[x], x)
OneDiskPerVoter == Cardinality(voters) <= 1
\* A directory is refused only if another copy has passed the log check, or if it was dropped and its ID reused.
CurrentIsNotRefused == \A d \in Directory :
    state[d] = "refused" => d \in overtaken \/ (WasDropped(d) /\ ListsAnother(shown[d], d))
\* A running directory descends from the incarnation in the newest roster that it has been shown. Dropping a
\* member forgets its incarnation, and with it this guarantee.
IsPrefix(s, t) == Len(s) <= Len(t) /\ s = SubSeq(t, 1, Len(s))
OldCopyDoesNotRun == \A d \in Running :
    log[shown[d]].disk = own[d].disk /\ ~WasDropped(d) => IsPrefix(log[shown[d]].nonces, own[d].nonces)
=============================================================================
