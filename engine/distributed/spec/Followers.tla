------------------------------ MODULE Followers ------------------------------
\* A storage server that follows any coordinator, while it reports to the leader with pulls.
\*
\*     leader   1 | 2 | 3 trim to 2      responds to the delayed pull with `trimmed`
\*     server   pull after 0 ... follows to 2 ... ignores that `trimmed`
\*
\* The log is reduced to the term of each version. A feeder may have applied any prefix of it, trims
\* included, so the model does not depend on which feeder was assigned. No log is lost, so any verdict
\* of divergence is wrong.
\* Modeled: elections; outdated assignments; delayed pulls and responses; a server that is trimmed past
\* while the map does not list it.
\* Not modeled: data and crashes (Storage.tla).
\*
\* Run: java -cp tla2tools.jar tlc2.TLC -deadlock -config Followers.cfg Followers
\* "Bug" removes one rule; each of these breaks an invariant (README.md): "any term",
\* "lagging feeder responds", "late trimmed", "follow outlives trimmed".
EXTENDS Naturals, Sequences
CONSTANTS MaxLog, MaxTerm, Bug
VARIABLES log,       \* the term of each committed version
          trim, path,
          checked,   \* the newest term whose leader has received a pull
          suspected, \* a first pull in a term was past the start of that term
          applied,
          assigned,  \* the term of the server's assignment, or 0
          pull,      \* the latest pull or its response: [type, after, value]
          feed,      \* the response to the latest `follow`: <<after, upTo>>
          ordered    \* every response so far has continued from the applied version, and moved forward
vars == <<log, trim, path, checked, suspected, applied, assigned, pull, feed, ordered>>
leader == <<log, trim, path, checked, suspected>>
server == <<applied, assigned, ordered>>
Now == Len(log)
Term == log[Now]
None == [type |-> "none", after |-> 0, value |-> 0]

Init == /\ log = <<1>> /\ trim = 0 /\ path = "direct" /\ checked = 0 /\ suspected = FALSE
        /\ applied = 0 /\ assigned = 0 /\ pull = None /\ feed = <<>> /\ ordered = TRUE

SetPath == path' = "followers" /\ UNCHANGED <<log, trim, checked, suspected, server, pull, feed>>
Commit == /\ Now < MaxLog /\ \E t \in Term..MaxTerm : log' = Append(log, t)
          /\ UNCHANGED <<trim, path, checked, suspected, server, pull, feed>>
Trim == trim' \in trim + 1 .. Now /\ UNCHANGED <<log, path, checked, suspected, server, pull, feed>>

Pull == path = "followers" /\ pull' = [None EXCEPT !.type = "pull", !.after = applied] /\ UNCHANGED <<leader, server, feed>>
Respond == /\ pull.type = "pull" /\ checked' = Term
           /\ suspected' = (suspected \/ (checked < Term /\ pull.after > 0 /\ log[pull.after] = Term))
           /\ pull' = IF pull.after < trim THEN [pull EXCEPT !.type = "trimmed", !.value = trim]
                      ELSE [pull EXCEPT !.type = "assigned", !.value = Term]
           /\ UNCHANGED <<log, trim, path, server, feed>>
Assign == /\ pull.type = "assigned" /\ assigned' = pull.value /\ pull' = None
          /\ UNCHANGED <<leader, applied, ordered, feed>>
\* The server restarts empty at the trimmed version, and cancels its pending `follow`.
CanReset == pull.type = "trimmed" /\ (pull.after = applied \/ Bug = "late trimmed")
Reset == /\ CanReset /\ applied' = pull.value /\ pull' = None
         /\ feed' = IF Bug = "follow outlives trimmed" THEN feed ELSE <<>>
         /\ UNCHANGED <<leader, assigned, ordered>>

\* A coordinator that has applied v and is in term t responds. Its term is compared when it responds,
\* because the term may change while the request is held.
Feed == /\ assigned > 0 /\ \E v \in 1..Now : \E t \in log[v]..MaxTerm :
              /\ t = assigned \/ Bug = "any term"
              /\ v >= applied \/ Bug = "lagging feeder responds"
              /\ feed' = <<applied, v>>
        /\ UNCHANGED <<leader, server, pull>>
Follow == /\ feed # <<>> /\ applied' = feed[2] /\ feed' = <<>>
          /\ ordered' = (ordered /\ feed[1] = applied /\ feed[2] >= applied)
          /\ UNCHANGED <<leader, assigned, pull>>

Next == SetPath \/ Commit \/ Trim \/ Pull \/ Respond \/ Assign \/ Reset \/ Feed \/ Follow
Spec == Init /\ [][Next]_vars

NoFalseDivergence == ~suspected
InOrder == ordered
\* A server discards its replicas only if its next version is gone.
NoNeedlessReset == CanReset => applied < trim
=============================================================================
