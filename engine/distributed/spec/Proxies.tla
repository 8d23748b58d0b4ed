------------------------------- MODULE Proxies -------------------------------
\* A commit proxy that batches commits and shares read versions.
\*
\*     c1, c2 -> proxy -> log   5 batch <<c1, c2>>    versionstamps <<5, 0>> and <<5, 1>>
\*     c2 --------------> log   6 c2 again            writes nothing, and is told <<5, 1>>
\*
\* Each client commits once. A direct commit is decided like a batch of one.
\* Modeled: conflicts within a batch; a request that arrives both through the proxy and directly;
\* proposals that are delayed, refused, resent or lost; a proxy that abandons its batch at any time.
\* Not modeled: the floor and session expiry (Commit.tla); validation of a commit's format and size.
\*
\* Run: java -cp tla2tools.jar tlc2.TLC -deadlock -config Proxies.cfg Proxies
\* "Bug" removes one rule; each of these breaks an invariant (README.md): "batch is checked at once",
\* "no position", "position is not kept", "duplicate writes", "proxy decides", "timeout is busy",
\* "busy after a resend", "late begin shares".
EXTENDS Naturals, Sequences, FiniteSets, TLC
CONSTANTS Client, Bug
VARIABLES log,      \* committed transactions in order: [c, stamp], where a stamp is <<version, position>>
          session,  \* per client: its decision, or New
          logged,   \* the clients whose requests have reached the log through the proxy
          net,      \* the proxy's proposals in flight: <<batch, attempt>>
          waiting, batch, attempt,   \* the proxy's next batch, its pending one, and how often that was sent
          shared,   \* the proxy's own `begin`: IDLE, SENT, or the version in the leader's response
          phase, R, \* per client: its phase, and its read version or BLIND
          least,    \* per client: the newest commit when it began
          told      \* per client: every response sent to it
vars == <<log, session, logged, net, waiting, batch, attempt, shared, phase, R, least, told>>
coordinator == <<log, session, logged>>
proxy == <<waiting, batch, attempt>>
begins == <<shared, phase, R, least>>
IDLE == 97
SENT == 98
BLIND == 99
Now == IF log = <<>> THEN 0 ELSE log[Len(log)].stamp[1]
Range(q) == {q[i] : i \in DOMAIN q}
Outcome(a) == [a |-> a, stamp |-> <<>>]
New == Outcome("new")

Init == /\ log = <<>> /\ session = [c \in Client |-> New] /\ logged = {} /\ net = {}
        /\ waiting = <<>> /\ batch = <<>> /\ attempt = 0 /\ shared = IDLE
        /\ phase = [c \in Client |-> "idle"] /\ R = [c \in Client |-> BLIND]
        /\ least = [c \in Client |-> 0] /\ told = [c \in Client |-> {}]

\* Read versions. The proxy may send `begin` at any time, on behalf of clients outside the model.
Advance(old, new) == phase' = [c \in Client |-> IF phase[c] = old THEN new ELSE phase[c]]
Begin(c) == /\ phase[c] = "idle" /\ least' = [least EXCEPT ![c] = Now]
            /\ phase' = [phase EXCEPT ![c] = IF Bug = "late begin shares" /\ shared # IDLE THEN "asked" ELSE "queued"]
            /\ UNCHANGED <<coordinator, net, proxy, shared, R, told>>
Ask == /\ shared = IDLE /\ \E c \in Client : phase[c] \in {"idle", "queued"}
       /\ shared' = SENT /\ Advance("queued", "asked") /\ UNCHANGED <<coordinator, net, proxy, R, least, told>>
Confirm == shared = SENT /\ shared' = Now /\ UNCHANGED <<coordinator, net, proxy, phase, R, least, told>>
Share == /\ shared \notin {IDLE, SENT} /\ shared' = IDLE /\ Advance("asked", "open")
         /\ R' = [c \in Client |-> IF phase[c] = "asked" THEN shared ELSE R[c]]
         /\ UNCHANGED <<coordinator, net, proxy, least, told>>

\* Every transaction writes the same key, and has read that key unless it is blind.
Conflict(c, commits) == \E e \in Range(commits) : e.stamp[1] > R[c]
\* Decides the commits of batch q from position i on. The record s holds the log, sessions and responses.
RECURSIVE Decide(_, _, _)
Decide(q, i, s) ==
    IF i > Len(q) THEN s ELSE
    LET c == q[i]
        first == s.session[c]
        stamp == <<Now + 1, IF Bug = "no position" THEN 0 ELSE i - 1>>
        d == IF first # New
             THEN IF Bug = "position is not kept" /\ first.a = "committed"
                  THEN [first EXCEPT !.stamp[2] = i - 1] ELSE first
             ELSE IF Conflict(c, IF Bug = "batch is checked at once" THEN log ELSE s.log)
                  THEN Outcome("conflict") ELSE [a |-> "committed", stamp |-> stamp]
        writes == d.a = "committed" /\ (first = New \/ Bug = "duplicate writes")
    IN Decide(q, i + 1, [s EXCEPT !.log = IF writes THEN Append(@, [c |-> c, stamp |-> stamp]) ELSE @,
                                  !.session[c] = d, !.told[c] = @ \cup {d}])
Apply(q) == LET s == Decide(q, 1, [log |-> log, session |-> session, told |-> told]) IN
            log' = s.log /\ session' = s.session /\ told' = s.told

Send(c) == /\ phase[c] \in {"idle", "open"} /\ phase' = [phase EXCEPT ![c] = "sent"]
           /\ waiting' = Append(waiting, c) /\ UNCHANGED <<coordinator, net, batch, attempt, shared, R, least, told>>
\* A client may time out at any moment, and then sends the same bytes to the leader any number of times.
Direct(c) == phase[c] = "sent" /\ Apply(<<c>>) /\ UNCHANGED <<logged, net, proxy, begins>>
Propose == /\ batch = <<>> /\ waiting # <<>> /\ batch' = waiting /\ waiting' = <<>> /\ attempt' = 1
           /\ net' = net \cup {<<waiting, 1>>} /\ UNCHANGED <<coordinator, begins, told>>
Resend == /\ attempt = 1 /\ attempt' = 2 /\ net' = net \cup {<<batch, 2>>}
          /\ UNCHANGED <<coordinator, waiting, batch, begins, told>>
Order(m) == net' = net \ {m} /\ Apply(m[1]) /\ logged' = logged \cup Range(m[1]) /\ UNCHANGED <<proxy, begins>>

\* The proxy ends its batch with these responses. Refusals that say nothing about the outcome are omitted.
End(responses) == /\ batch # <<>> /\ batch' = <<>> /\ attempt' = 0
                  /\ told' = [c \in Client |-> IF c \in Range(batch) THEN told[c] \cup responses ELSE told[c]]
                  /\ UNCHANGED <<coordinator, waiting, begins>>
\* The leader's `busy` covers one attempt, so the proxy relays it only if there was no other.
Busy == /\ <<batch, attempt>> \in net /\ net' = net \ {<<batch, attempt>>}
        /\ End(IF attempt = 1 \/ Bug = "busy after a resend" THEN {Outcome("busy")} ELSE {})
Abandon == End(IF Bug = "timeout is busy" THEN {Outcome("busy")} ELSE {}) /\ UNCHANGED net
\* Even a proxy that knows the whole log cannot abort, because the conflict may be the request's own copy.
Abort(c) == /\ Bug = "proxy decides" /\ c \in Range(waiting) /\ Conflict(c, log)
            /\ told' = [told EXCEPT ![c] = @ \cup {Outcome("conflict")}] /\ UNCHANGED <<coordinator, net, proxy, begins>>

Next == \/ Ask \/ Confirm \/ Share \/ Propose \/ Resend \/ Busy \/ Abandon \/ \E m \in net : Order(m)
        \/ \E c \in Client : Begin(c) \/ Send(c) \/ Direct(c) \/ Abort(c)
Interchangeable == Permutations(Client)
Spec == Init /\ [][Next]_vars

Once == \A i, j \in DOMAIN log : log[i].c = log[j].c => i = j
Serializable == \A i \in DOMAIN log : \A j \in 1 .. i - 1 : log[j].stamp[1] <= R[log[i].c]
StampsIncrease == \A i \in 2..Len(log) : LET x == log[i - 1].stamp  y == log[i].stamp IN
                                         x[1] < y[1] \/ (x[1] = y[1] /\ x[2] < y[2])
ToldTheTruth == \A c \in Client : \A d \in told[c] :
    /\ d.a = "committed" => [c |-> c, stamp |-> d.stamp] \in Range(log)
    /\ d.a = "conflict" => \A e \in Range(log) : e.c # c
    /\ d.a = "busy" => c \notin logged
RealTime == \A c \in Client : R[c] >= least[c]
=============================================================================
