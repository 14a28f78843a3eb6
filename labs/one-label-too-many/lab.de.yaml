language: de
made_by: model
texts:
  - en: One label too many
    de: Ein Label zu viel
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
  - en: Prometheus has read its configuration. Its next alert follows the new rules.
    de: Prometheus hat seine Konfiguration gelesen. Sein nächster Alarm folgt den neuen Regeln.
  - en: Predict
    de: Vorhersagen
  - en: |-
      Two Prometheus servers watch the same app with the same rule. Each adds a label to everything that it sends: prometheus-1 adds `replica: a`, prometheus-2 adds `replica: b`. A long-term store needs this to tell their samples apart. That store is not part of this lab.

      Both send their alerts to both Alertmanagers, which put alerts with the same name into one group. Soon the app fails. What will arrive?
    de: |-
      Zwei Prometheus-Server überwachen dieselbe App mit derselben Regel. Jeder fügt allem, was er schickt, ein Label hinzu: prometheus-1 `replica: a`, prometheus-2 `replica: b`. Ein Langzeitspeicher braucht das, um ihre Samples zu unterscheiden. Dieser Speicher gehört nicht zu diesem Lab.

      Beide schicken ihre Alarme an beide Alertmanager, und die legen Alarme mit demselben Namen in eine Gruppe. Gleich fällt die App aus. Was kommt an?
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
  - en: Click **app**, then **Stop**. Then click **webhook**, and read what arrives. How many alerts are in it?
    de: Klick auf **app** und dann auf **Stoppen**. Klick dann auf **webhook** und lies, was ankommt. Wie viele Alarme stehen darin?
  - en: What the webhook receives
    de: Was der Webhook bekommt
  - en: One notification arrived, {{elapsed}} after the stop. Alertmanager sends one notification for a whole group.
    de: Eine Benachrichtigung kam an, {{elapsed}} nach dem Stopp. Alertmanager schickt eine Benachrichtigung für eine ganze Gruppe.
  - en: The webhook received {{count}} notifications. There should be exactly one.
    de: Der Webhook bekam {{count}} Benachrichtigungen. Es sollte genau eine sein.
  - en: The alerts that it is notified about
    de: Die Alarme, die ihm gemeldet werden
  - en: One app has failed, and there are two alerts about it. Alertmanager keeps the alert of each server, because the two are not equal.
    de: Eine App ist ausgefallen, und es gibt zwei Alarme dazu. Alertmanager behält den Alarm jedes Servers, weil die beiden nicht gleich sind.
  - en: A server already removes the label from its alerts. That comes later. Press “Try this step again”.
    de: Ein Server entfernt das Label schon aus seinen Alarmen. Das kommt erst später. Klick auf „Schritt wiederholen“.
  - en: No notification with two alerts has arrived. Press “Try this step again”.
    de: Keine Benachrichtigung mit zwei Alarmen ist angekommen. Klick auf „Schritt wiederholen“.
  - en: Compare the labels
    de: Die Labels vergleichen
  - en: |-
      Click **alertmanager-1** and open *Alerts*. Both alerts come from the same rule and are about the same app.

      Compare their labels. Why does Alertmanager keep both?
    de: |-
      Klick auf **alertmanager-1** und öffne *Alarme*. Beide Alarme kommen von derselben Regel und betreffen dieselbe App.

      Vergleiche ihre Labels. Warum behält Alertmanager beide?
  - en: The label that differs
    de: Das Label, das sich unterscheidet
  - en: Which label differs?
    de: Welches Label unterscheidet sich?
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
  - en: Remove the label from alerts
    de: Das Label aus Alarmen entfernen
  - en: |-
      The store needs the label, but Alertmanager does not. So remove it only from alerts.

      Start **app**. Then open *Configuration* of **prometheus-1**. Add three lines below `alerting`, with these spaces and this dash:

      ```yaml
      alerting:
        alert_relabel_configs:
        - action: labeldrop
          regex: replica
      ```

      Click *Reload*, and do the same on **prometheus-2**. Do not change `external_labels`.
    de: |-
      Der Speicher braucht das Label, Alertmanager aber nicht. Entferne es also nur aus den Alarmen.

      Starte **app**. Öffne dann *Konfiguration* von **prometheus-1**. Füge unter `alerting` drei Zeilen ein, mit diesen Leerzeichen und diesem Strich:

      ```yaml
      alerting:
        alert_relabel_configs:
        - action: labeldrop
          regex: replica
      ```

      Klick auf *Neu laden* und mach dasselbe auf **prometheus-2**. Ändere `external_labels` nicht.
  - en: Both servers drop the label from alerts
    de: Beide Server entfernen das Label aus Alarmen
  - en: Both servers use the new rule.
    de: Beide Server benutzen die neue Regel.
  - en: prometheus-1 could not read the file and still uses the old one. Its page “Log” names the line.
    de: prometheus-1 konnte die Datei nicht lesen und benutzt noch die alte. Auf seiner Seite „Log“ steht die Zeile.
  - en: prometheus-2 could not read the file and still uses the old one. Its page “Log” names the line.
    de: prometheus-2 konnte die Datei nicht lesen und benutzt noch die alte. Auf seiner Seite „Log“ steht die Zeile.
  - en: A rule below “scrape_configs” is too early, because Prometheus adds this label only when it sends. Put it below “alerting”.
    de: Eine Regel unter „scrape_configs“ kommt zu früh, denn Prometheus fügt dieses Label erst beim Senden hinzu. Schreib sie unter „alerting“.
  - en: prometheus-1 uses a new rule. Do the same on prometheus-2, or there will still be two alerts.
    de: prometheus-1 benutzt eine neue Regel. Mach dasselbe auf prometheus-2, sonst sind es weiter zwei Alarme.
  - en: prometheus-2 uses a new rule. Do the same on prometheus-1, or there will still be two alerts.
    de: prometheus-2 benutzt eine neue Regel. Mach dasselbe auf prometheus-1, sonst sind es weiter zwei Alarme.
  - en: Both files have a rule, but the servers have not read it. Press “Reload” on both.
    de: Beide Dateien haben eine Regel, aber die Server haben sie nicht gelesen. Klick bei beiden auf „Neu laden“.
  - en: Both servers use a rule, but it does not drop the label “replica”.
    de: Beide Server benutzen eine Regel, aber sie entfernt das Label „replica“ nicht.
  - en: Both files need “alert_relabel_configs” below “alerting”.
    de: Beide Dateien brauchen „alert_relabel_configs“ unter „alerting“.
  - en: Samples keep the label
    de: Samples behalten das Label
  - en: The store still knows where each sample comes from.
    de: Der Speicher weiß weiterhin, woher jedes Sample kommt.
  - en: Without “external_labels” the common store cannot tell the two servers apart. Put the label back, and drop it from alerts only.
    de: Ohne „external_labels“ kann der gemeinsame Speicher die beiden Server nicht unterscheiden. Schreib das Label wieder hinein und entferne es nur aus Alarmen.
  - en: The app is back, and its alerts are resolved
    de: Die App läuft wieder, und ihre Alarme sind resolved
  - en: No Alertmanager has an alert about the app any more.
    de: Kein Alertmanager hat noch einen Alarm über die App.
  - en: The app is still stopped. Start it, because the next step stops it again.
    de: Die App ist noch gestoppt. Starte sie, denn der nächste Schritt stoppt sie wieder.
  - en: 'One line is enough: `alert_relabel_configs: [{action: labeldrop, regex: replica}]`. Write it below `alerting`, indented like `alertmanagers`.'
    de: 'Eine Zeile genügt: `alert_relabel_configs: [{action: labeldrop, regex: replica}]`. Schreib sie unter `alerting`, so weit eingerückt wie `alertmanagers`.'
  - en: Stop the app again
    de: Die App noch einmal stoppen
  - en: Click **app**, then **Stop**. How many alerts do the Alertmanagers have this time?
    de: Klick auf **app** und dann auf **Stoppen**. Wie viele Alarme haben die Alertmanager diesmal?
  - en: The alerts in the Alertmanagers
    de: Die Alarme in den Alertmanagern
  - en: Both servers reported the failure, and it stayed one alert.
    de: Beide Server haben den Ausfall gemeldet, und es blieb ein Alarm.
  - en: A single Prometheus sends a single alert, so this proves nothing. Press “Try this step again” and leave both running.
    de: Ein einzelner Prometheus schickt einen einzelnen Alarm, das beweist also nichts. Klick auf „Schritt wiederholen“ und lass beide laufen.
  - en: The alert of prometheus-1 still carries the label. Check the rule below “alerting”, press “Reload”, and stop the app once more.
    de: Der Alarm von prometheus-1 trägt noch das Label. Prüfe die Regel unter „alerting“, klick auf „Neu laden“ und stopp die App noch einmal.
  - en: The alert of prometheus-2 still carries the label. Check the rule below “alerting”, press “Reload”, and stop the app once more.
    de: Der Alarm von prometheus-2 trägt noch das Label. Prüfe die Regel unter „alerting“, klick auf „Neu laden“ und stopp die App noch einmal.
  - en: An Alertmanager had two alerts about the app. Press “Try this step again”.
    de: Ein Alertmanager hatte zwei Alarme über die App. Klick auf „Schritt wiederholen“.
  - en: One app has failed, and there is one alert about it.
    de: Eine App ist ausgefallen, und es gibt einen Alarm darüber.
  - en: No notification with a single alert has arrived. Press “Try this step again”.
    de: Keine Benachrichtigung mit einem einzigen Alarm ist angekommen. Klick auf „Schritt wiederholen“.
  - en: |-
      Here both alerts shared one notification, because of `group_by: [alertname]`. That hides the duplicate, but only as long as nobody groups by the label.

      On Kubernetes, the Prometheus operator drops its label `prometheus_replica` from alerts automatically. In your own files you have to do it yourself.
    de: |-
      Hier teilten sich beide Alarme eine Benachrichtigung, wegen `group_by: [alertname]`. Das verbirgt das Duplikat, aber nur, solange niemand nach dem Label gruppiert.

      In Kubernetes entfernt der Prometheus-Operator sein Label `prometheus_replica` von selbst aus den Alarmen. In deinen eigenen Dateien musst du das selbst tun.
  - en: The Alertmanagers group by all labels
    de: Die Alertmanager gruppieren nach allen Labels
  - en: How many notifications does the webhook receive this time?
    de: Wie viele Benachrichtigungen bekommt der Webhook diesmal?
  - en: No Alertmanager is running, so nobody can notify. Press “Try this step again”.
    de: Kein Alertmanager läuft, also kann niemand benachrichtigen. Klick auf „Schritt wiederholen“.
