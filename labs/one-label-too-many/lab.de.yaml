language: de
made_by: model
texts:
  - en: Keep a replica label on stored samples, but not on alerts
    de: Ein Replica-Label bei gespeicherten Samples behalten, aber nicht bei Alarmen
  - en: Know when two alerts are the same for Alertmanager
    de: Wissen, wann zwei Alarme für Alertmanager derselbe sind
  - en: both Alertmanagers are ready
    de: beide Alertmanager sind bereit
  - en: both Prometheus servers have scraped the app
    de: beide Prometheus-Server haben die App gescrapt
  - en: This exercise compares two Prometheus servers. Start the one that is not running.
    de: Diese Übung vergleicht zwei Prometheus-Server. Starte den, der nicht läuft.
  - en: alertmanager-1 has received an alert from prometheus-1.
    de: alertmanager-1 hat einen Alarm von prometheus-1 bekommen.
  - en: alertmanager-1 has received an alert from prometheus-2.
    de: alertmanager-1 hat einen Alarm von prometheus-2 bekommen.
  - en: Predict
    de: Vorhersagen
  - en: Alerts
    de: Alarme
  - en: How many alerts will an Alertmanager have?
    de: Wie viele Alarme hat dann ein Alertmanager?
  - en: One alert
    de: Einen Alarm
  - en: Two alerts
    de: Zwei Alarme
  - en: Four alerts
    de: Vier Alarme
  - en: Noted.
    de: Notiert.
  - en: Notifications
    de: Benachrichtigungen
  - en: How many notifications will the webhook receive?
    de: Wie viele Benachrichtigungen bekommt der Webhook?
  - en: Stop the app
    de: Die App stoppen
  - en: What the webhook receives
    de: Was der Webhook bekommt
  - en: replica
    de: replica
  - en: instance
    de: instance
  - en: severity
    de: severity
  - en: Both alerts name the same app. Compare their labels one by one.
    de: Beide Alarme nennen dieselbe App. Vergleiche ihre Labels eins nach dem anderen.
  - en: The rule sets it, and both servers have the same rule. Compare the labels one by one.
    de: Die Regel setzt es, und beide Server haben dieselbe Regel. Vergleiche die Labels eins nach dem anderen.
  - en: Yes. For Alertmanager two alerts are the same only if all their labels are equal.
    de: Ja. Für Alertmanager sind zwei Alarme nur dann derselbe, wenn alle ihre Labels gleich sind.
  - en: After relabeling, the alerts of both servers have the same labels.
    de: Nach dem Relabeling haben die Alarme beider Server dieselben Labels.
  - en: prometheus-1 could not read the file and still uses the old one. {{do log prometheus-1}} to find the line.
    de: prometheus-1 konnte die Datei nicht lesen und benutzt noch die alte. {{do log prometheus-1}}, um die Zeile zu finden.
  - en: prometheus-2 could not read the file and still uses the old one. {{do log prometheus-2}} to find the line.
    de: prometheus-2 konnte die Datei nicht lesen und benutzt noch die alte. {{do log prometheus-2}}, um die Zeile zu finden.
  - en: A rule below “scrape_configs” is too early, because Prometheus adds this label only when it sends. Put it below “alerting”.
    de: Eine Regel unter „scrape_configs“ kommt zu früh, denn Prometheus fügt dieses Label erst beim Senden hinzu. Schreib sie unter „alerting“.
  - en: Both files have a rule, but the servers have not read it. {{do reload prometheus-1 prometheus-2}}.
    de: Beide Dateien haben eine Regel, aber die Server haben sie nicht gelesen. {{do reload prometheus-1 prometheus-2}}.
  - en: Both files need “alert_relabel_configs” below “alerting”.
    de: Beide Dateien brauchen „alert_relabel_configs“ unter „alerting“.
  - en: Samples keep the label
    de: Samples behalten das Label
  - en: The app is back, and its alerts are resolved
    de: Die App läuft wieder, und ihre Alarme sind resolved
  - en: No Alertmanager has an alert about the app any more.
    de: Kein Alertmanager hat noch einen Alarm über die App.
  - en: The app is still stopped. Start it, because the next step stops it again.
    de: Die App ist noch gestoppt. Starte sie, denn der nächste Schritt stoppt sie wieder.
  - en: 'One line is enough: `alert_relabel_configs: [{action: labeldrop, regex: replica}]`. Write it below `alerting`, indented like `alertmanagers`.'
    de: 'Eine Zeile genügt: `alert_relabel_configs: [{action: labeldrop, regex: replica}]`. Schreib sie unter `alerting`, so weit eingerückt wie `alertmanagers`.'
  - en: The alerts in the Alertmanagers
    de: Die Alarme in den Alertmanagern
  - en: Both servers reported the failure, and it stayed one alert.
    de: Beide Server haben den Ausfall gemeldet, und es blieb ein Alarm.
  - en: A single Prometheus sends a single alert, so this proves nothing. {{do again}} and leave both running.
    de: Ein einzelner Prometheus schickt einen einzelnen Alarm, das beweist also nichts. {{do again}} und lass beide laufen.
  - en: The alert of prometheus-1 still carries the label. Check the rule below “alerting”, {{do reload prometheus-1}}, and stop the app once more.
    de: Der Alarm von prometheus-1 trägt noch das Label. Prüfe die Regel unter „alerting“, {{do reload prometheus-1}} und stopp die App noch einmal.
  - en: The alert of prometheus-2 still carries the label. Check the rule below “alerting”, {{do reload prometheus-2}}, and stop the app once more.
    de: Der Alarm von prometheus-2 trägt noch das Label. Prüfe die Regel unter „alerting“, {{do reload prometheus-2}} und stopp die App noch einmal.
  - en: An Alertmanager had two alerts about the app. {{do again}}.
    de: Ein Alertmanager hatte zwei Alarme über die App. {{do again}}.
  - en: No Alertmanager is running, so nobody can notify. {{do again}}.
    de: Kein Alertmanager läuft, also kann niemand benachrichtigen. {{do again}}.
  - en: Two servers report one failure
    de: Zwei Server melden einen Ausfall
  - en: The server has read its configuration again.
    de: Der Server hat seine Konfiguration neu gelesen.
  - en: |-
      Two Prometheus servers watch the same app with the same rule. Both send their alerts to both Alertmanagers. Here each alert gets a notification of its own.

      Yesterday a colleague changed the files of both servers, so that they send their samples to **store**. You may read them first: {{do show prometheus-1 prometheus.yml}}.

      Soon the app fails. What will happen?
    de: |-
      Zwei Prometheus-Server überwachen dieselbe App mit derselben Regel. Beide schicken ihre Alarme an beide Alertmanager. Hier bekommt jeder Alarm eine eigene Benachrichtigung.

      Gestern hat ein Kollege die Dateien beider Server geändert, damit sie ihre Messwerte an **store** schicken. Du darfst sie zuerst lesen. {{do show prometheus-1 prometheus.yml}}.

      Gleich fällt die App aus. Was wird passieren?
  - en: "{{do stop app}}. Watch **webhook**, which stands for the person on call."
    de: "{{do stop app}}. Beobachte **webhook**, der für die Bereitschaft steht."
  - en: Two Prometheus servers can turn one failure into two notifications.
    de: Zwei Prometheus-Server können aus einem Ausfall zwei Benachrichtigungen machen.
  - en: One app has failed, and each Alertmanager has two alerts about it.
    de: Eine App ist ausgefallen, und jeder Alertmanager hat zwei Alarme dazu.
  - en: You have already changed the alerts of a server. That comes later. {{do again}}.
    de: Du hast die Alarme eines Servers schon geändert. Das kommt später. {{do again}}.
  - en: The Alertmanagers do not have an alert from each server. {{do again}}, and stop only the app.
    de: Die Alertmanager haben nicht von jedem Server einen Alarm. {{do again}} und stopp nur die App.
  - en: The webhook received two notifications for one failure. Alertmanager treated the alerts of the two servers as different alerts.
    de: Der Webhook bekam für einen Ausfall zwei Benachrichtigungen. Alertmanager hielt die Alarme der beiden Server für verschiedene Alarme.
  - en: "Notifications about the app: {{count}}. {{do again}}, and stop only the app."
    de: "Benachrichtigungen über die App: {{count}}. {{do again}} und stopp nur die App."
  - en: Find the cause
    de: Die Ursache finden
  - en: |-
      Both servers have the same rule and watch the same app. Still, Alertmanager does not take their alerts for the same. Find out why.

      - To compare the alerts, {{do alerts alertmanager-1}}.
      - To read the file of a Prometheus, {{do show NODE prometheus.yml}}.
    de: |-
      Beide Server haben dieselbe Regel und überwachen dieselbe App. Trotzdem hält Alertmanager ihre Alarme nicht für denselben. Finde heraus, warum.

      - Um die Alarme zu vergleichen, {{do alerts alertmanager-1}}.
      - Um die Datei eines Prometheus zu lesen, {{do show NODE prometheus.yml}}.
  - en: One external label that differs turns one alert into two.
    de: Ein einziges abweichendes externes Label macht aus einem Alarm zwei.
  - en: The difference
    de: Der Unterschied
  - en: In which label do the two alerts differ?
    de: In welchem Label unterscheiden sich die beiden Alarme?
  - en: Where it comes from
    de: Woher es kommt
  - en: Where is that label set?
    de: Wo wird dieses Label gesetzt?
  - en: In prometheus.yml, below global
    de: In prometheus.yml, unter global
  - en: In prometheus.yml, below scrape_configs
    de: In prometheus.yml, unter scrape_configs
  - en: In prometheus.yml, below alerting
    de: In prometheus.yml, unter alerting
  - en: That part is the same on both servers. Look for a line in which their files differ.
    de: Dieser Teil ist auf beiden Servern gleich. Such eine Zeile, in der sich ihre Dateien unterscheiden.
  - en: Yes. Prometheus adds its external labels to everything that it sends, so also to alerts.
    de: Ja. Prometheus hängt seine externen Labels an alles, was er sendet, also auch an Alarme.
  - en: "{{do alerts alertmanager-1}}, and compare the labels of the two alerts. Then read the first lines of `prometheus.yml` on both servers."
    de: "{{do alerts alertmanager-1}}. Vergleiche die Labels der beiden Alarme. Lies dann die ersten Zeilen von `prometheus.yml` auf beiden Servern."
  - en: Make the alerts equal
    de: Die Alarme gleich machen
  - en: |-
      Your goal: both servers send equal alerts. **store** still needs the external label on samples, to tell the servers apart.

      1. {{do start app}}, so that its alerts end.
      2. Decide which servers need the rule below, which changes outgoing alerts. For each, {{do edit NODE prometheus.yml}}.
      3. The file has `alerting` already. Add the rule there, with that label's name for `LABEL`.
      4. On each server that you changed, {{do reload NODE}}.

      ```yaml
      alerting:
        alert_relabel_configs:
        - action: labeldrop
          regex: LABEL
      ```
    de: |-
      Dein Ziel: Beide Server schicken gleiche Alarme. **store** braucht das externe Label weiter an den Messwerten, um die Server zu unterscheiden.

      1. {{do start app}}, damit ihre Alarme enden.
      2. Entscheide, welche Server die folgende Regel brauchen. Sie ändert Alarme beim Senden. Für jeden davon: {{do edit NODE prometheus.yml}}.
      3. Die Datei hat `alerting` schon. Füge die Regel dort ein, mit dem Namen dieses Labels für `LABEL`.
      4. Für jeden geänderten Server: {{do reload NODE}}.

      ```yaml
      alerting:
        alert_relabel_configs:
        - action: labeldrop
          regex: LABEL
      ```
  - en: The replica label belongs on samples, but not on alerts.
    de: Das Replikat-Label gehört an Messwerte, aber nicht an Alarme.
  - en: The servers will send equal alerts
    de: Die Server werden gleiche Alarme schicken
  - en: Only prometheus-1 uses a new rule. The alerts of prometheus-2 still have the label, so the two still differ.
    de: Nur prometheus-1 nutzt eine neue Regel. Die Alarme von prometheus-2 haben das Label noch, also sind beide noch verschieden.
  - en: Only prometheus-2 uses a new rule. The alerts of prometheus-1 still have the label, so the two still differ.
    de: Nur prometheus-2 nutzt eine neue Regel. Die Alarme von prometheus-1 haben das Label noch, also sind beide noch verschieden.
  - en: Both servers use a rule, but at least one of the rules does not drop the label “replica”.
    de: Beide Server nutzen eine Regel, aber mindestens eine davon entfernt das Label „replica“ nicht.
  - en: The external labels are still there, and the store has a series from each server. To see both, {{do query store up}}.
    de: Die externen Labels sind noch da, und der Speicher hat von jedem Server eine Zeitreihe. Um beide zu sehen, {{do query store up}}.
  - en: Without “external_labels” a long-term store cannot tell the two servers apart. Put the label back, and drop it from alerts only.
    de: Ohne „external_labels“ kann ein Langzeitspeicher die beiden Server nicht unterscheiden. Setz das Label wieder ein und entferne es nur von Alarmen.
  - en: Test your repair
    de: Die Reparatur testen
  - en: "{{do stop app}}. How many notifications arrive this time?"
    de: "{{do stop app}}. Wie viele Benachrichtigungen kommen diesmal an?"
  - en: Alerts with equal labels are one alert, whichever server sends them.
    de: Alarme mit gleichen Labels sind ein Alarm, egal welcher Server sie schickt.
  - en: One app has failed, and one notification arrived.
    de: Eine App ist ausgefallen, und eine Benachrichtigung kam an.
  - en: |-
      Alertmanager merges the alerts of a pair only if all their labels are equal. So keep a replica label on samples, and drop it from alerts.

      On Kubernetes, the Prometheus operator drops its label `prometheus_replica` from alerts automatically. In your own files you have to do it yourself.
    de: |-
      Alertmanager führt die Alarme eines Paars nur zusammen, wenn alle ihre Labels gleich sind. Lass ein Replikat-Label also an den Messwerten und entferne es von Alarmen.

      Auf Kubernetes entfernt der Prometheus-Operator sein Label `prometheus_replica` automatisch von Alarmen. In deinen eigenen Dateien musst du das selbst tun.
  - en: The label stays, and the Alertmanagers group by alert name
    de: Das Label bleibt, und die Alertmanager gruppieren nach Alarmnamen
  - en: How many notifications arrive, and how many alerts do they list?
    de: Wie viele Benachrichtigungen kommen an, und wie viele Alarme nennen sie?
  - en: A copy of your cluster survives failures
    de: Eine Kopie deines Clusters übersteht Ausfälle
  - en: Each alert arrived once, whichever server was killed.
    de: Jeder Alarm kam einmal an, egal welcher Server abgeschossen wurde.
  - en: The alert keeps its other labels
    de: Der Alarm behält seine anderen Labels
  - en: Routes and silences can still use job and severity.
    de: Routen und Silences können job und severity weiter nutzen.
  - en: Both servers have the same external labels, so the store mixes up their samples. Give each its own value again.
    de: Beide Server haben dieselben externen Labels, also vermischt der Speicher ihre Messwerte. Gib jedem wieder seinen eigenen Wert.
  - en: The alert no longer names the app, because your rule also drops instance. Drop only replica, and reload both servers. Then start the app, and stop it once its alerts have ended.
    de: Der Alarm nennt die App nicht mehr, weil deine Regel auch instance entfernt. Entferne nur replica, und lade beide Server neu. Starte dann die App und stoppe sie, sobald ihre Alarme beendet sind.
  - en: Alertmanager merges the alerts of two servers only if all their labels are equal.
    de: Alertmanager führt die Alarme zweier Server nur zusammen, wenn alle ihre Labels gleich sind.
  - en: The external label “replica” is “a” on one server and “b” on the other.
    de: Das externe Label „replica“ ist auf einem Server „a“ und auf dem anderen „b“.
  - en: One failure has two rows with `alertname="AppDown"`. Compare their labels.
    de: Ein Ausfall hat zwei Zeilen mit `alertname="AppDown"`. Vergleiche ihre Labels.
  - en: "Yesterday, you added a store.\nTonight, an app fails."
    de: "Gestern kam ein Store dazu.\nHeute Nacht fällt eine App aus."
  - en: Can long-term storage change how often you are paged?
    de: Kann ein Langzeitspeicher ändern, wie oft du alarmiert wirst?
  - en: Ask who uses Thanos or Mimir. Most people assume that a change for storage cannot affect alerts.
    de: Frag, wer Thanos oder Mimir nutzt. Die meisten nehmen an, dass eine Änderung für den Speicher keine Alarme betrifft.
  - en: Two Prometheus servers watch one app. Both send to the Alertmanagers and to a store.
    de: Zwei Prometheus-Server überwachen eine App. Beide senden an die Alertmanager und an einen Store.
  - en: Both have the same rule. People think that the two agree on who alerts, but each sends its own alert.
    de: Beide haben dieselbe Regel. Viele glauben, dass sie sich absprechen, aber jeder sendet seinen eigenen Alarm.
  - en: The Prometheus operator drops `prometheus_replica` from alerts for you. Many take that for a feature of Prometheus, but your own files need the rule.
    de: Der Prometheus-Operator entfernt `prometheus_replica` selbst aus Alarmen. Viele halten das für eine Funktion von Prometheus, aber deine eigenen Dateien brauchen die Regel.
  - en: We will stop the app. Here each alert gets a notification of its own.
    de: Wir werden die App stoppen. Hier bekommt jeder Alarm eine eigene Benachrichtigung.
  - en: Take a show of hands for 1, 2 and 4. Most say 1, because Alertmanager removes duplicates.
    de: Lass für 1, 2 und 4 abstimmen. Die meisten sagen 1, weil Alertmanager Duplikate entfernt.
  - en: Both servers fire, and each Alertmanager has two alerts.
    de: Beide Server feuern, und jeder Alertmanager hat zwei Alarme.
  - en: The two should have become one. People think that the name identifies an alert, but all its labels do.
    de: Aus den beiden hätte einer werden sollen. Viele glauben, dass der Name einen Alarm bestimmt, aber es zählen alle Labels.
  - en: One app has failed, and two notifications have arrived.
    de: Eine App ist ausgefallen, und zwei Benachrichtigungen sind angekommen.
  - en: Ask where the room would look first. Most suspect the gossip between the Alertmanagers.
    de: Frag, wo die Gruppe zuerst suchen würde. Die meisten verdächtigen den Gossip zwischen den Alertmanagern.
  - en: alertmanager-1 sent both notifications. Its peer sent none.
    de: alertmanager-1 hat beide Benachrichtigungen gesendet, sein Peer keine.
  - en: So gossip is not to blame. In a split cluster, the duplicate would come from the other Alertmanager.
    de: Am Gossip liegt es also nicht. In einem getrennten Cluster käme das Duplikat vom anderen Alertmanager.
  - en: The store needs this label to tell the servers apart. Many overlook that Prometheus adds external labels to alerts, too.
    de: Der Store braucht dieses Label, um die Server zu unterscheiden. Viele übersehen, dass Prometheus externe Labels auch an Alarme hängt.
  - en: We will start the app, and then change the files of both servers.
    de: Wir werden die App starten und dann die Dateien beider Server ändern.
  - en: Ask for a repair. Somebody will suggest grouping by alert name. That only puts two alerts into one notification.
    de: Frag nach einer Reparatur. Jemand wird vorschlagen, nach Alarmnamen zu gruppieren. Das packt nur zwei Alarme in eine Benachrichtigung.
  - en: We started the app and changed both files.
    de: Wir haben die App gestartet und beide Dateien geändert.
  - en: Three lines drop the label from alerts. We will reload both servers.
    de: Drei Zeilen entfernen das Label aus Alarmen. Wir werden beide Server neu laden.
  - en: Both servers need the rule. People put it below `scrape_configs`, but the external label does not exist there yet.
    de: Beide Server brauchen die Regel. Viele schreiben sie unter `scrape_configs`, aber dort gibt es das externe Label noch nicht.
  - en: We will stop the app again. How many notifications will arrive now?
    de: Wir werden die App wieder stoppen. Wie viele Benachrichtigungen kommen jetzt?
  - en: The old alerts have resolved. Some still expect two, because both servers still send.
    de: Die alten Alarme sind beendet. Manche erwarten weiter zwei, weil immer noch beide Server senden.
  - en: Both servers fire, but it is one alert, with one “firing” notification.
    de: Beide Server feuern, aber es ist ein Alarm mit einer „firing“-Benachrichtigung.
  - en: Equal labels make one alert. People think that Alertmanager picks a server, but each copy updates the same alert.
    de: Gleiche Labels ergeben einen Alarm. Viele glauben, dass Alertmanager einen Server auswählt, aber jede Kopie aktualisiert denselben Alarm.
  - en: "“up” of the app, in the store"
    de: "„up“ der App, im Store"
  - en: The store still has one series for each replica.
    de: Der Store hat weiterhin eine Serie für jedes Replikat.
  - en: The rule changes only alerts. Deleting the external label looks simpler, but both servers would then write into the same series.
    de: Die Regel ändert nur Alarme. Das externe Label zu löschen wirkt einfacher, aber dann schrieben beide Server in dieselbe Serie.
  - en: "Your rule also drops instance, job or severity. Drop only replica, and reload both servers."
    de: "Deine Regel entfernt auch instance, job oder severity. Entferne nur replica und lade beide Server neu."
  - en: "Get one notification"
    de: "Nur eine Benachrichtigung bekommen"
  - en: "Make one failure cause one notification. Both servers must keep alerting, and **store** must still tell their samples apart.\n\nFirst find out how the two alerts differ: {{do alerts alertmanager-1}}. This rule removes a label from outgoing alerts:\n\n```yaml\nalerting:\n  alert_relabel_configs:\n  - action: labeldrop\n    regex: LABEL\n```\n\nTo change a file, {{do edit NODE prometheus.yml}}. Then {{do reload NODE}}. {{do play goal}} when you are ready."
    de: "Sorge dafür, dass ein Ausfall eine Benachrichtigung erzeugt. Beide Server müssen weiter alarmieren, und **store** muss ihre Samples weiter unterscheiden können.\n\nFinde zuerst heraus, worin sich die beiden Alarme unterscheiden: {{do alerts alertmanager-1}}. Diese Regel entfernt ein Label aus ausgehenden Alarmen:\n\n```yaml\nalerting:\n  alert_relabel_configs:\n  - action: labeldrop\n    regex: LABEL\n```\n\nUm eine Datei zu ändern, {{do edit NODE prometheus.yml}}. Dann {{do reload NODE}}. {{do play goal}}, wenn du so weit bist."
  - en: "Play the test"
    de: "Test abspielen"
  - en: "A server has not read its changed file yet. {{do reload NODE}}."
    de: "Ein Server hat seine geänderte Datei noch nicht gelesen. {{do reload NODE}}."
  - en: "The webhook received {{count}} notifications about the app. Compare the labels of the alerts from both servers."
    de: "Der Webhook hat {{count}} Benachrichtigungen zur App bekommen. Vergleiche die Labels der Alarme beider Server."
  - en: "The store can still tell the two servers apart."
    de: "Der Speicher kann die beiden Server weiter unterscheiden."
  - en: "The store needs an external label that differs between the servers. Keep it, and remove it only from alerts."
    de: "Der Speicher braucht ein externes Label, in dem sich die Server unterscheiden. Behalte es und entferne es nur aus Alarmen."
  - en: "The file already has the key `alerting`. Add the rule below it, on both servers."
    de: "Die Datei hat den Schlüssel `alerting` schon. Füge die Regel darunter ein, auf beiden Servern."
  - en: "The alerts differ in the label `replica`."
    de: "Die Alarme unterscheiden sich im Label `replica`."
  - en: "Before"
    de: "Vorher"
  - en: "After your repair"
    de: "Nach deiner Reparatur"
