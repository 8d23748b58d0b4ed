------------------------------- MODULE Commit -------------------------------
\* Commit requests and the coordinators' log: validation, the floor, sessions and reported outcomes.
\*
\*     client   begin: R = 4      read at 4         commit {session, request, R, ranges read, writes}
\*     log      ... 4 | 5 another | 6 another | 7 this commit, if 5 and 6 wrote nothing that it read
\*
\* The log is a single sequence, which Raft guarantees. A read at R returns the result of replaying the
\* log up to R, as Storage.tla shows.
\* Modeled: requests that are delayed, duplicated, reordered or lost; lost responses; clients that time
\* out and continue; sessions that expire and a floor that rises at any time; scans over absent keys;
\* blind writes.
\* Not modeled: Raft itself; retries of the caller's code; versionstamps.
\*
\* Run: java -cp tla2tools.jar tlc2.TLC -deadlock -config Commit.cfg Commit
\* "Bug" removes one rule; each of these breaks an invariant (README.md): "deposed leader gives
\* versions", "only keys that were found are checked", "no floor check", "floor before session",
\* "session begins by itself", "no session".
EXTENDS Naturals, Sequences, FiniteSets
CONSTANTS Client, Requests, Programs, Bug
VARIABLES log,      \* committed transactions in order: [c, n, R, p]; a version is an index
          floor,    \* validation has discarded the writes up to this version
          session,  \* per client: the last request decided and its decision, or Gone
          net,      \* commit requests sent: any may arrive late, twice, or never
          replies,
          n, phase, R, p,    \* per client: request number, phase, read version and program
          told,     \* per client and request: the outcome reported to the caller
          fresh     \* no read version so far was older than a version already observed
vars == <<log, floor, session, net, replies, n, phase, R, p, told, fresh>>
client == <<n, phase, R, p, told, fresh>>
Now == Len(log)
Gone == [n |-> 0, a |-> "gone"]
New == [n |-> 0, a |-> "new"]
\* The keys that a program reads (a range, including its absent keys) and writes.
Reads(q) == IF q \in {"scan, put 1", "scan, put 2"} THEN {1, 2} ELSE {}
Writes(q) == IF q = "scan, put 2" THEN {2} ELSE {1}

Init == /\ log = <<>> /\ floor = 0 /\ session = [c \in Client |-> New] /\ net = {} /\ replies = {}
        /\ n = [c \in Client |-> 1] /\ phase = [c \in Client |-> "idle"] /\ R = [c \in Client |-> 0]
        /\ p = [c \in Client |-> "none"] /\ told = [c \in Client |-> [i \in 1..Requests |-> "nothing"]] /\ fresh = TRUE

\* The versions that clients have observed: acknowledged commits and read versions.
Known == {R[d] : d \in Client} \cup {v \in 1..Now : told[log[v].c][log[v].n] = "committed"}
Begin(c) == /\ phase[c] = "idle" /\ n[c] <= Requests /\ phase' = [phase EXCEPT ![c] = "open"]
            /\ \E q \in Programs : p' = [p EXCEPT ![c] = q]
            /\ \E r \in (IF Bug = "deposed leader gives versions" THEN 0..Now ELSE {Now}) :
                  R' = [R EXCEPT ![c] = r] /\ fresh' = (fresh /\ \A v \in Known : v <= r)
            /\ UNCHANGED <<log, floor, session, net, replies, n, told>>
Send(c) == /\ phase[c] = "open" /\ phase' = [phase EXCEPT ![c] = "sent"]
           /\ net' = net \cup {[c |-> c, n |-> n[c], R |-> R[c], p |-> p[c]]}
           /\ UNCHANGED <<log, floor, session, replies, n, R, p, told, fresh>>

Found(m) == {k \in Reads(m.p) : \E i \in 1..m.R : k \in Writes(log[i].p)}
Checked(m) == IF Bug = "only keys that were found are checked" THEN Found(m) ELSE Reads(m.p)
Conflict(m) == \E i \in 1..Now : i > m.R /\ i > floor /\ Writes(log[i].p) \cap Checked(m) # {}
TooOld(m) == Reads(m.p) # {} /\ m.R < floor /\ Bug # "no floor check"   \* a blind write is never too old
Reply(m, a) == replies' = replies \cup {[c |-> m.c, n |-> m.n, a |-> a]}
\* Applies a commit request from the log. The order of the cases matters.
Apply(m) ==
    LET s == session[m.c] IN
    /\ CASE Bug = "floor before session" /\ TooOld(m) -> Reply(m, "too old") /\ UNCHANGED <<log, session>>
         [] s.a = "gone" /\ Bug # "session begins by itself" -> Reply(m, "unknown") /\ UNCHANGED <<log, session>>
         [] m.n < s.n /\ Bug # "no session" -> UNCHANGED <<log, session, replies>>
         [] m.n = s.n /\ Bug # "no session" -> Reply(m, s.a) /\ UNCHANGED <<log, session>>
         [] OTHER ->
              LET a == IF TooOld(m) THEN "too old" ELSE IF Conflict(m) THEN "conflict" ELSE "committed" IN
              /\ log' = IF a = "committed" THEN Append(log, m) ELSE log
              /\ session' = [session EXCEPT ![m.c] = [n |-> m.n, a |-> a]]
              /\ Reply(m, a)
    /\ UNCHANGED <<floor, net, client>>
\* The floor only rises, so a delayed proposal of an older floor has no effect.
Floor == floor < Now /\ floor' \in floor + 1 .. Now /\ UNCHANGED <<log, session, net, replies, client>>
\* A session may expire at any time, and its ID is never reused. The implementation expires only idle
\* sessions, and only when the floor rises, which is a subset of these steps.
Expire(c) == session[c] # Gone /\ session' = [session EXCEPT ![c] = Gone] /\ UNCHANGED <<log, floor, net, replies, client>>

Hear(c) == /\ phase[c] = "sent" /\ phase' = [phase EXCEPT ![c] = "idle"] /\ n' = [n EXCEPT ![c] = @ + 1]
           /\ \E r \in replies : /\ r.c = c /\ r.n = n[c] /\ told' = [told EXCEPT ![c][n[c]] = r.a]
           /\ UNCHANGED <<log, floor, session, net, replies, R, p, fresh>>
GiveUp(c) == /\ phase[c] = "sent" /\ phase' = [phase EXCEPT ![c] = "idle"] /\ n' = [n EXCEPT ![c] = @ + 1]
             /\ told' = [told EXCEPT ![c][n[c]] = "unknown"]
             /\ UNCHANGED <<log, floor, session, net, replies, R, p, fresh>>

Next == \/ Floor \/ \E c \in Client : Begin(c) \/ Send(c) \/ Hear(c) \/ GiveUp(c) \/ Expire(c)
        \/ \E m \in net : Apply(m)
Spec == Init /\ [][Next]_vars

Serializable == \A i \in 1..Now : ~\E j \in log[i].R + 1 .. i - 1 : Writes(log[j].p) \cap Reads(log[i].p) # {}
Once == \A i, j \in 1..Now : log[i].c = log[j].c /\ log[i].n = log[j].n => i = j
IsIn(c, i) == \E v \in 1..Now : log[v].c = c /\ log[v].n = i
ToldTheTruth == \A c \in Client, i \in 1..Requests :
    /\ told[c][i] = "committed" => IsIn(c, i)
    /\ told[c][i] \in {"conflict", "too old"} => ~IsIn(c, i)
RealTime == fresh
=============================================================================
