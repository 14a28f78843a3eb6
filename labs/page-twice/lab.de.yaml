language: de
made_by: model
texts:
  - en: "Challenge: page twice"
    de: "Challenge: zweimal benachrichtigen"
  - en: Find the one thing that keeps two Alertmanagers from both notifying
    de: Das Eine finden, das zwei Alertmanager davon abhält, beide zu benachrichtigen
  - en: both Alertmanagers see each other and are ready
    de: beide Alertmanager sehen einander und sind bereit
  - en: both Prometheus servers scrape the app
    de: beide Prometheus-Server scrapen die App
  - en: Cause a duplicate with one action
    de: Ein Duplikat mit einer Aktion
  - en: Play an outage
    de: Ausfall abspielen
  - en: Both Alertmanagers send “firing”
    de: Beide Alertmanager senden „firing“
  - en: Each Alertmanager sent its own notification about the same outage.
    de: Jeder Alertmanager hat über denselben Ausfall eine eigene Benachrichtigung gesendet.
  - en: One Alertmanager is not running, so at most one can notify. You need both.
    de: Ein Alertmanager läuft nicht, also kann höchstens einer benachrichtigen. Du brauchst beide.
  - en: One Prometheus is not running. That changes nothing, because the other one sends the same alert to both Alertmanagers.
    de: Ein Prometheus läuft nicht. Das ändert nichts, denn das andere sendet denselben Alarm an beide Alertmanager.
  - en: The webhook is not running, so it receives nothing.
    de: Der Webhook läuft nicht, also bekommt er nichts.
  - en: "The webhook did not receive a notification from each Alertmanager. Look for the reason of the one that sent none: {{do decisions NODE}}."
    de: Der Webhook hat nicht von jedem Alertmanager eine Benachrichtigung bekommen. Such den Grund bei dem, der keine gesendet hat. {{do decisions NODE}}.
  - en: "{{do play goal}}, and watch the Alertmanager that sends nothing. It has the alert. What does it look at before it decides? {{do decisions NODE}}."
    de: "{{do play goal}} und beobachte den Alertmanager, der nichts sendet. Er hat den Alarm. Wo sieht er nach, bevor er entscheidet? {{do decisions NODE}}."
  - en: It finds the other one's entry in its notification log. How did that entry get there?
    de: Er findet den Eintrag des anderen in seinem Benachrichtigungsprotokoll. Wie ist dieser Eintrag dorthin gekommen?
  - en: The entry travels by gossip. {{do partition alertmanager-1 alertmanager-2}}.
    de: Der Eintrag reist per Gossip. {{do partition alertmanager-1 alertmanager-2}}.
  - en: "**You disturbed the gossip.** The entry of the notification log did not reach the second Alertmanager in time."
    de: "**Du hast den Gossip gestört.** Der Eintrag des Benachrichtigungsprotokolls erreichte den zweiten Alertmanager nicht rechtzeitig."
  - en: "**You held back the answer of the webhook.** The first Alertmanager writes its log entry only after that answer. By then, the second one had stopped waiting."
    de: "**Du hast die Antwort des Webhooks aufgehalten.** Der erste Alertmanager schreibt seinen Eintrag erst nach dieser Antwort. Da wartete der zweite schon nicht mehr."
  - en: An Alertmanager stays quiet only if it learns in time that its peer has notified. Otherwise it notifies, too, because a duplicate does less harm than a lost notification.
    de: Ein Alertmanager bleibt nur still, wenn er rechtzeitig erfährt, dass sein Peer benachrichtigt hat. Sonst benachrichtigt er selbst, denn ein Duplikat schadet weniger als eine verlorene Benachrichtigung.
  - en: You acted during the outage, and only “firing” notifications count. {{do play goal}} once more when the outage is over.
    de: "Du hast während des Ausfalls gehandelt, und nur „firing“ zählt. Wenn der Ausfall vorbei ist: {{do play goal}}."
  - en: |-
      This pair is healthy: one outage gives one “firing” notification. Make **both** Alertmanagers send “firing” for the same outage.

      You have **one action**, on any node or link except **app** and its links. {{do faults}} to see what you can do.

      {{do play goal}} to test your idea. Testing and looking around cost no action.
    de: |-
      Dieses Paar ist gesund: Ein Ausfall ergibt eine Benachrichtigung „firing“. Bring **beide** Alertmanager dazu, für denselben Ausfall „firing“ zu senden.

      Du hast **eine Aktion**, an einem beliebigen Knoten oder einer Verbindung, außer an **app** und ihren Verbindungen. {{do faults}}, um zu sehen, was du tun kannst.

      {{do play goal}}, um deine Idee zu prüfen. Prüfen und Umschauen kosten keine Aktion.
  - en: "An Alertmanager stays quiet only if it learns in time that its peer has notified."
    de: "Ein Alertmanager bleibt nur still, wenn er rechtzeitig erfährt, dass sein Peer benachrichtigt hat."
  - en: "After your action"
    de: "Nach deiner Aktion"
