language: de
made_by: model
texts:
  - en: "Challenge: lose an alert"
    de: "Challenge: einen Alarm verlieren"
  - en: Follow an alert through the files, and find the way that has no spare
    de: Einem Alarm durch die Dateien folgen und den Weg finden, der keinen Ersatz hat
  - en: both Alertmanagers see each other and are ready
    de: beide Alertmanager sehen einander und sind bereit
  - en: both Prometheus servers scrape the app
    de: beide Prometheus-Server scrapen die App
  - en: Make this pair lose an alert
    de: Lass dieses Paar einen Alarm verlieren
  - en: Play an outage
    de: Ausfall abspielen
  - en: The webhook is not notified about the outage
    de: Der Webhook wird nicht über den Ausfall benachrichtigt
  - en: The app was down and came back, and no notification arrived.
    de: Die App war weg und kam zurück, und keine Benachrichtigung kam an.
  - en: "{{from}} notified the webhook. Which ways could this alert have taken, and which of them work?"
    de: "{{from}} hat den Webhook benachrichtigt. Welche Wege hätte dieser Alarm nehmen können, und welche davon funktionieren?"
  - en: "{{from}} notified the webhook all the same. The alert took a way that still works."
    de: "{{from}} hat den Webhook trotzdem benachrichtigt. Der Alarm nahm einen Weg, der noch funktioniert."
  - en: "There are four ways from a Prometheus through an Alertmanager to the webhook. Check every way in the files of each server: {{do show NODE FILE}}."
    de: Es gibt vier Wege von einem Prometheus über einen Alertmanager zum Webhook. Prüfe jeden Weg in den Dateien jedes Servers. {{do show NODE FILE}}.
  - en: Look at the label `replica` and at the routes. Then compare the receivers of the two Alertmanagers, digit by digit.
    de: Sieh dir das Label `replica` und die Routen an. Vergleiche dann die Empfänger der beiden Alertmanager, Ziffer für Ziffer.
  - en: |-
      An outage of the app gives exactly one “firing” notification here. But somebody has edited the servers' files. Make an outage pass without any notification.

      You have **one action**: set the clock of one server, or block one port between two servers (Prometheus or Alertmanager). {{do faults}} to find these faults. Programs and files stay as they are.

      To read a server's files, {{do show NODE}}. {{do play goal}} to test your idea. Neither costs an action.
    de: |-
      Ein Ausfall der App ergibt hier genau eine Benachrichtigung „firing“. Aber jemand hat die Dateien der Server bearbeitet. Lass einen Ausfall ohne jede Benachrichtigung vergehen.

      Du hast **eine Aktion**: Verstell die Uhr eines Servers, oder sperre einen Port zwischen zwei Servern (Prometheus oder Alertmanager). {{do faults}}, um diese Störungen zu finden. Programme und Dateien bleiben, wie sie sind.

      Um die Dateien eines Servers zu lesen, {{do show NODE}}. {{do play goal}}, um deine Idee zu prüfen. Beides kostet keine Aktion.
  - en: "**The clock of alertmanager-1 is ahead.** Each alert carries an end time, so it seemed to be over when it arrived."
    de: "**Die Uhr von alertmanager-1 geht vor.** Jeder Alarm trägt eine Endzeit, also schien er schon bei seiner Ankunft beendet."
  - en: "**The clock of prometheus-2 is behind.** A Prometheus with such a clock cannot deliver an alert that is still valid."
    de: "**Die Uhr von prometheus-2 geht nach.** Mit so einer Uhr kann ein Prometheus keinen Alarm liefern, der noch gilt."
  - en: The webhook was notified. An alert carries an end time, a few minutes ahead. Which clock writes that time, and which one reads it?
    de: Der Webhook wurde benachrichtigt. Ein Alarm trägt eine Endzeit, einige Minuten in der Zukunft. Welche Uhr schreibt diese Zeit, und welche liest sie?
  - en: The webhook was notified, so the alert took a way that still works. What happens to the alerts of prometheus-1?
    de: Der Webhook wurde benachrichtigt, also nahm der Alarm einen Weg, der noch funktioniert. Was passiert mit den Alarmen von prometheus-1?
  - en: The alerts of prometheus-1 go to nobody, and alertmanager-2 cannot reach the webhook. On the last path, block port 9093.
    de: Die Alarme von prometheus-1 gehen an niemanden, und alertmanager-2 erreicht den Webhook nicht. Sperre auf dem letzten Weg den Port 9093.
  - en: |-
      A pair can look healthy and have no redundancy. Here only one of the four paths worked. A route discards the alerts of prometheus-1, and alertmanager-2 has a wrong port for the webhook.

      Never hide duplicates with a route. Drop the label `replica` with `alert_relabel_configs`, and test each Alertmanager alone.
    de: |-
      Ein Paar kann gesund aussehen und keine Redundanz haben. Hier funktionierte nur einer der vier Wege. Eine Route verwirft die Alarme von prometheus-1, und alertmanager-2 hat einen falschen Port für den Webhook.

      Versteck Duplikate nie mit einer Route. Entferne das Label `replica` mit `alert_relabel_configs`, und teste jeden Alertmanager allein.
  - en: '**Your firewall closed the only path.** prometheus-2 could still reach alertmanager-2, but that one cannot notify.'
    de: '**Deine Firewall hat den einzigen Weg versperrt.** prometheus-2 erreichte noch alertmanager-2, aber der kann nicht benachrichtigen.'
  - en: The webhook was notified. Which link does the only working path use, and which port do alerts go to?
    de: Der Webhook wurde benachrichtigt. Welche Verbindung nutzt der einzige funktionierende Weg, und an welchen Port gehen Alarme?
  - en: "Two of everything is no protection if each alert has only one way to the phone."
    de: "Alles doppelt zu haben schützt nicht, wenn jeder Alarm nur einen Weg zum Telefon hat."
  - en: "After your action"
    de: "Nach deiner Aktion"
