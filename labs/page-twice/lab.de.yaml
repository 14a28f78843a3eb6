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
  - en: |-
      This pair is healthy: one outage gives one notification. Make **both** Alertmanagers notify the webhook about the same outage.

      You have **one action**, on any node or link except **app** and its links. Right-click a node or a link to see what you can do.

      *Play an outage* tests your idea. The button and looking around cost no action.
    de: |-
      Dieses Paar ist gesund: Ein Ausfall ergibt eine Benachrichtigung. Bring **beide** Alertmanager dazu, den Webhook über denselben Ausfall zu benachrichtigen.

      Du hast **eine Aktion**, an einem beliebigen Knoten oder einer Verbindung, außer an **app** und ihren Verbindungen. Ein Rechtsklick auf Knoten oder Verbindung zeigt, was du tun kannst.

      *Ausfall abspielen* prüft deine Idee. Der Knopf und das Umschauen kosten keine Aktion.
  - en: Play an outage
    de: Ausfall abspielen
  - en: Both Alertmanagers notify the webhook
    de: Beide Alertmanager benachrichtigen den Webhook
  - en: Each Alertmanager sent its own notification about the same outage.
    de: Jeder Alertmanager hat über denselben Ausfall eine eigene Benachrichtigung gesendet.
  - en: One Alertmanager is not running, so at most one can notify. You need both.
    de: Ein Alertmanager läuft nicht, also kann höchstens einer benachrichtigen. Du brauchst beide.
  - en: One Prometheus is not running. That changes nothing, because the other one sends the same alert to both Alertmanagers.
    de: Ein Prometheus läuft nicht. Das ändert nichts, denn das andere sendet denselben Alarm an beide Alertmanager.
  - en: The webhook is not running, so it receives nothing.
    de: Der Webhook läuft nicht, also bekommt er nichts.
  - en: The webhook did not receive a notification from each Alertmanager. Click the one that sent none, and look for its reason.
    de: Der Webhook hat nicht von jedem Alertmanager eine Benachrichtigung bekommen. Klick auf den, der keine gesendet hat, und such seinen Grund.
  - en: Play an outage, and watch the Alertmanager that sends nothing. It has the alert. What does it look at before it decides?
    de: Spiel einen Ausfall ab, und beobachte den Alertmanager, der nichts sendet. Er hat den Alarm. Wo sieht er nach, bevor er entscheidet?
  - en: It finds the other one's entry in its notification log. How did that entry get there?
    de: Er findet den Eintrag des anderen in seinem Benachrichtigungsprotokoll. Wie ist dieser Eintrag dorthin gekommen?
  - en: The entry travels by gossip. Right-click the link between the two Alertmanagers.
    de: Der Eintrag reist per Gossip. Klick mit rechts auf die Verbindung zwischen den beiden Alertmanagern.
  - en: "**You disturbed the gossip.** The entry of the notification log did not reach the second Alertmanager in time."
    de: "**Du hast den Gossip gestört.** Der Eintrag des Benachrichtigungsprotokolls erreichte den zweiten Alertmanager nicht rechtzeitig."
  - en: "**You held back the answer of the webhook.** The first Alertmanager writes its log entry only after that answer. By then, the second one had stopped waiting."
    de: "**Du hast die Antwort des Webhooks aufgehalten.** Der erste Alertmanager schreibt seinen Eintrag erst nach dieser Antwort. Da wartete der zweite schon nicht mehr."
  - en: An Alertmanager stays quiet only if it learns in time that its peer has notified. Otherwise it notifies, too, because a duplicate does less harm than a lost notification.
    de: Ein Alertmanager bleibt nur still, wenn er rechtzeitig erfährt, dass sein Peer benachrichtigt hat. Sonst benachrichtigt er selbst, denn ein Duplikat schadet weniger als eine verlorene Benachrichtigung.
