language: de
made_by: model
texts:
  - en: Change the configuration of a pair
    de: Die Konfiguration eines Paars ändern
  - en: Change the configuration of two running Alertmanagers, and prove that both use it
    de: Die Konfiguration zweier laufender Alertmanager ändern und beweisen, dass beide sie benutzen
  - en: Know what a refused configuration does now, and what it does later at the next restart
    de: Wissen, was eine abgelehnte Konfiguration jetzt bewirkt und was später beim nächsten Neustart
  - en: both Alertmanagers see each other and are ready
    de: beide Alertmanager sehen einander und sind bereit
  - en: prometheus-1 scrapes the app and both Alertmanagers
    de: prometheus-1 scrapt die App und beide Alertmanager
  - en: This exercise needs both Alertmanagers and the link between them. Start them, and restore the link.
    de: Diese Übung braucht beide Alertmanager und die Verbindung zwischen ihnen. Starte sie und stelle die Verbindung wieder her.
  - en: alertmanager-2 uses the new file. alertmanager-1 does not know about it, because configuration is not gossiped.
    de: alertmanager-2 benutzt die neue Datei. alertmanager-1 weiß davon nichts, denn Konfigurationen reisen nicht per Gossip.
  - en: alertmanager-1 uses the new file.
    de: alertmanager-1 benutzt die neue Datei.
  - en: alertmanager-1 refused the new file and keeps the configuration that it had.
    de: alertmanager-1 hat die neue Datei abgelehnt und behält seine bisherige Konfiguration.
  - en: Change only one of the two
    de: Nur einen der zwei ändern
  - en: |-
      Alerts should be grouped by job as well. Open *Configuration* of **alertmanager-2**, and change the second line:

      ```yaml
      route:
        group_by: [alertname, job]
      ```

      Press **Reload**. Then imagine that somebody interrupts you: leave **alertmanager-1** as it is.
    de: |-
      Alarme sollen auch nach dem Job gruppiert werden. Öffne *Konfiguration* von **alertmanager-2** und ändere die zweite Zeile:

      ```yaml
      route:
        group_by: [alertname, job]
      ```

      Drücke **Neu laden**. Dann stell dir vor, dass dich jemand unterbricht: Lass **alertmanager-1**, wie er ist.
  - en: The two configurations differ
    de: Die zwei Konfigurationen sind verschieden
  - en: prometheus-1 sees two values of alertmanager_config_hash. Neither Alertmanager notices the difference.
    de: prometheus-1 sieht zwei Werte von alertmanager_config_hash. Keiner der beiden Alertmanager bemerkt den Unterschied.
  - en: alertmanager-2 refused the file and keeps its old configuration. Its log names the line with the mistake.
    de: alertmanager-2 hat die Datei abgelehnt und behält seine alte Konfiguration. Sein Log nennt die Zeile mit dem Fehler.
  - en: You changed alertmanager-1. Put its old line back and reload it. Then change alertmanager-2.
    de: Du hast alertmanager-1 geändert. Schreib dort die alte Zeile zurück und lade neu. Dann ändere alertmanager-2.
  - en: 'The list has only one label. Write two with a comma between them: [alertname, job].'
    de: 'Die Liste hat nur ein Label. Schreib zwei, mit einem Komma dazwischen: [alertname, job].'
  - en: "The list has to name exactly two labels: alertname and job. Compare it letter by letter, then press “Reload”."
    de: "Die Liste muss genau zwei Labels nennen: alertname und job. Vergleiche sie Buchstabe für Buchstabe und klick dann auf „Neu laden“."
  - en: A restart reads the file, too, but the alerts are lost until Prometheus sends them again. Press “Reload” this time.
    de: Auch ein Neustart liest die Datei. Aber die Alarme sind weg, bis Prometheus sie wieder sendet. Drücke diesmal „Neu laden“.
  - en: alertmanager-2 uses the new file. prometheus-1 sees it at the next scrape.
    de: alertmanager-2 benutzt die neue Datei. prometheus-1 sieht das beim nächsten Scrape.
  - en: You changed the file, but alertmanager-2 has not read it yet. Press “Reload”.
    de: Du hast die Datei geändert, aber alertmanager-2 hat sie noch nicht gelesen. Drücke „Neu laden“.
  - en: Both Alertmanagers have the same configuration. Add job to group_by of alertmanager-2.
    de: Beide Alertmanager haben dieselbe Konfiguration. Ergänze job in group_by von alertmanager-2.
  - en: 'The whole line is `group_by: [alertname, job]`, with two spaces before it.'
    de: 'Die ganze Zeile ist `group_by: [alertname, job]`, mit zwei Leerzeichen davor.'
  - en: What will the webhook receive?
    de: Was bekommt der Webhook?
  - en: Both Alertmanagers are running and see each other, and both notify the same webhook. Only `group_by` differs. In a moment the app fails.
    de: Beide Alertmanager laufen, sehen einander und benachrichtigen denselben Webhook. Nur `group_by` ist verschieden. Gleich fällt die App aus.
  - en: Number of notifications
    de: Zahl der Benachrichtigungen
  - en: How many notifications about this one alert will arrive?
    de: Wie viele Benachrichtigungen über diesen einen Alarm kommen an?
  - en: Noted. Let's try it.
    de: Notiert. Probieren wir es aus.
  - en: Break the app
    de: Die App fällt aus
  - en: Stop **app**, and watch the webhook. Then open *Decisions* of both Alertmanagers and compare the names of their groups.
    de: Stoppe **app** und beobachte den Webhook. Öffne dann *Entscheidungen* beider Alertmanager und vergleiche die Namen ihrer Gruppen.
  - en: What the webhook receives
    de: Was der Webhook bekommt
  - en: Two notifications came, {{apart}} apart. The second Alertmanager waited {{turn}} for position 0, found no entry for its own group, and notified.
    de: Zwei Benachrichtigungen kamen, im Abstand von {{apart}}. Der zweite Alertmanager wartete {{turn}} auf Position 0, fand keinen Eintrag für seine eigene Gruppe und benachrichtigte.
  - en: The webhook was stopped, so it missed the notifications. Try this step again, and stop only app.
    de: Der Webhook war gestoppt und hat die Benachrichtigungen verpasst. Drücke „Schritt wiederholen“ und stoppe nur app.
  - en: No Alertmanager could send a notification while the webhook was stopped.
    de: Solange der Webhook gestoppt war, konnte kein Alertmanager benachrichtigen.
  - en: alertmanager-2 does not group by job. Try this step again. Correct the file and reload it before you stop app.
    de: alertmanager-2 gruppiert nicht nach job. Drücke „Schritt wiederholen“. Korrigiere die Datei und lade sie neu, bevor du app stoppst.
  - en: Both Alertmanagers have the new file already. Try this step again, and leave alertmanager-1 as it is.
    de: Beide Alertmanager haben schon die neue Datei. Drücke „Schritt wiederholen“, und lass alertmanager-1, wie er ist.
  - en: "Notifications about the app: {{count}}, instead of 2. Press “Try this step again”."
    de: "Benachrichtigungen über die App: {{count}} statt 2. Klick auf „Schritt wiederholen“."
  - en: The names of the groups
    de: Die Namen der Gruppen
  - en: The notification log has an entry for each group name. alertmanager-2 looked for a group with job="app", and found no such entry.
    de: Das Benachrichtigungsprotokoll hat einen Eintrag für jeden Gruppennamen. alertmanager-2 suchte nach einer Gruppe mit job="app" und fand keinen solchen Eintrag.
  - en: Both Alertmanagers use the same group name, because alertmanager-2 does not group by job.
    de: Beide Alertmanager haben denselben Gruppennamen, weil alertmanager-2 nicht nach job gruppiert.
  - en: The two Alertmanagers did not both notify, each for a group of its own. Press “Try this step again”.
    de: Die beiden Alertmanager haben nicht beide benachrichtigt, jeder für eine eigene Gruppe. Klick auf „Schritt wiederholen“.
  - en: Click one Alertmanager, then the other. The name of a group is the list of labels in braces.
    de: Klicke erst den einen Alertmanager an, dann den anderen. Der Name einer Gruppe ist die Liste der Labels in Klammern.
  - en: Finish the change
    de: Die Änderung abschließen
  - en: Give both Alertmanagers the same file. Open *Configuration* of **alertmanager-1**, make the same change, and press **Reload**. The step passes if no notification arrives for {{quiet}}.
    de: Gib beiden Alertmanagern dieselbe Datei. Öffne *Konfiguration* von **alertmanager-1**, ändere sie ebenso und drücke **Neu laden**. In den nächsten {{quiet}} darf keine Benachrichtigung kommen.
  - en: Both use the same configuration
    de: Beide benutzen dieselbe Konfiguration
  - en: prometheus-1 sees one value of alertmanager_config_hash. That is your proof.
    de: prometheus-1 sieht einen Wert von alertmanager_config_hash. Das ist dein Beweis.
  - en: alertmanager-1 refused the file and keeps its old configuration. Its log names the line with the mistake.
    de: alertmanager-1 hat die Datei abgelehnt und behält seine alte Konfiguration. Sein Log nennt die Zeile mit dem Fehler.
  - en: Both group by job. If the hashes still differ after the next scrape, compare the files. Even a space or a comment counts.
    de: Beide gruppieren nach job. Sind die Hashes nach dem nächsten Scrape noch verschieden, vergleiche die Dateien. Auch ein Leerzeichen oder ein Kommentar zählt.
  - en: You changed the file, but alertmanager-1 has not read it yet. Press “Reload”.
    de: Du hast die Datei geändert, aber alertmanager-1 hat sie noch nicht gelesen. Drücke „Neu laden“.
  - en: You took job out of alertmanager-2. Put it back, and add it to alertmanager-1, too.
    de: Du hast job bei alertmanager-2 entfernt. Schreib es zurück, und ergänze es auch bei alertmanager-1.
  - en: The configurations still differ. Change alertmanager-1 and reload it.
    de: Die Konfigurationen sind noch verschieden. Ändere alertmanager-1 und lade neu.
  - en: No notification arrives
    de: Es kommt keine Benachrichtigung
  - en: alertmanager-1 has a group with the new name now. In the notification log it found the entry of alertmanager-2.
    de: alertmanager-1 hat jetzt eine Gruppe mit dem neuen Namen. Im Benachrichtigungsprotokoll fand er den Eintrag von alertmanager-2.
  - en: Make a mistake in the file
    de: Ein Fehler in der Datei
  - en: 'In the file of **alertmanager-1**, change the line `receiver: webhook` to `receiver: pager`. There is no receiver with this name. Press **Reload**.'
    de: 'Ändere in der Datei von **alertmanager-1** die Zeile `receiver: webhook` in `receiver: pager`. Einen Empfänger mit diesem Namen gibt es nicht. Drücke **Neu laden**.'
  - en: The reload is refused
    de: Das Neuladen wird abgelehnt
  - en: The metric alertmanager_config_last_reload_successful is 0. Alert on it in production.
    de: Die Metrik alertmanager_config_last_reload_successful ist 0. Überwache sie in deinem Betrieb mit einem Alarm.
  - en: The last reload of alertmanager-1 was successful.
    de: Das letzte Neuladen von alertmanager-1 war erfolgreich.
  - en: alertmanager-1 still has its alerts
    de: alertmanager-1 hat seine Alarme noch
  - en: It keeps running with the configuration from before.
    de: Er läuft mit der Konfiguration von vorher weiter.
  - en: The app is running again, so there is no alert. Stop app, wait for the alert, and press “Reload” again.
    de: Die App läuft wieder, also gibt es keinen Alarm. Stoppe app, warte auf den Alarm und drücke wieder „Neu laden“.
  - en: alertmanager-1 has no alert. Press “Try this step again”.
    de: alertmanager-1 hat keinen Alarm. Klick auf „Schritt wiederholen“.
  - en: What happens at the next restart?
    de: Was passiert beim nächsten Neustart?
  - en: "**alertmanager-1** is running well, but the broken file is on its disk. Tonight its machine restarts for an update."
    de: "**alertmanager-1** läuft gut, aber auf seiner Platte liegt die kaputte Datei. Heute Nacht startet seine Maschine für ein Update neu."
  - en: After the restart
    de: Nach dem Neustart
  - en: What will alertmanager-1 do after the restart?
    de: Was tut alertmanager-1 nach dem Neustart?
  - en: It will not start
    de: Er startet nicht
  - en: It will start with the last good configuration
    de: Er startet mit der letzten guten Konfiguration
  - en: It will get the configuration from its peer
    de: Er holt sich die Konfiguration von seinem Peer
  - en: The last good configuration was only in its memory. The disk has the broken file.
    de: Die letzte gute Konfiguration war nur in seinem Speicher. Auf der Platte liegt die kaputte Datei.
  - en: Alertmanagers gossip silences and sent notifications, but not their configuration.
    de: Per Gossip teilen Alertmanager Silences und gesendete Benachrichtigungen, aber nicht ihre Konfiguration.
  - en: Yes. A refused reload becomes an outage at the next restart.
    de: Ja. Aus einem abgelehnten Neuladen wird beim nächsten Neustart ein Ausfall.
  - en: A harmless difference
    de: Ein harmloser Unterschied
  - en: Suppose that only one Alertmanager gets a change. After which change do both still use the same entries of the notification log?
    de: Angenommen, nur ein Alertmanager bekommt eine Änderung. Nach welcher Änderung benutzen beide noch dieselben Einträge im Benachrichtigungsprotokoll?
  - en: A longer group_wait
    de: Ein längeres group_wait
  - en: A new name for the receiver
    de: Ein neuer Name für den Empfänger
  - en: One more label in group_by
    de: Ein weiteres Label in group_by
  - en: The notification log has entries by group and receiver. For the new receiver name, there is no entry.
    de: Das Benachrichtigungsprotokoll hat Einträge nach Gruppe und Empfänger. Für den neuen Namen gibt es keinen.
  - en: You have just seen this one. The group gets a new name, and the log has no entry for it.
    de: Das hast du gerade gesehen. Die Gruppe bekommt einen neuen Namen, und dafür gibt es keinen Eintrag im Protokoll.
  - en: "Yes. The entries of the log do not depend on group_wait. A duplicate is still possible: if position 0 now waits one peer timeout longer, both send at the same moment."
    de: "Ja. Die Einträge im Protokoll hängen nicht von group_wait ab. Ein Duplikat ist trotzdem möglich: Wartet Position 0 jetzt einen Peer-Timeout länger, senden beide im selben Moment."
  - en: Two Alertmanagers with different routes or receivers look healthy, but can send a notification twice. Check a new file with `amtool check-config`, copy it to all Alertmanagers, and reload all of them. Then compare `alertmanager_config_hash`.
    de: |-
      Zwei Alertmanager mit verschiedenen Routen oder Empfängern sehen gesund aus, können aber doppelt benachrichtigen.

      Prüfe eine neue Datei mit `amtool check-config`, kopiere sie zu allen Alertmanagern und lade alle neu. Dann vergleiche `alertmanager_config_hash`.
  - en: No Alertmanager is running, so nobody can notify. Press “Try this step again”.
    de: Kein Alertmanager läuft, also kann niemand benachrichtigen. Klick auf „Schritt wiederholen“.
  - en: The file of alertmanager-1 does not group by job. Write [alertname, job] there, and reload it.
    de: Die Datei von alertmanager-1 gruppiert nicht nach job. Schreib dort [alertname, job] und lade sie neu.
  - en: The webhook was notified again. Press “Try this step again”, and only change the file and reload.
    de: Der Webhook wurde noch einmal benachrichtigt. Klick auf „Schritt wiederholen“, ändere nur die Datei und lade neu.
  - en: Both files group by job, but an Alertmanager has not read its file yet. Press “Reload”.
    de: Beide Dateien gruppieren nach job, aber ein Alertmanager hat seine noch nicht gelesen. Drücke „Neu laden“.
  - en: A copy of your cluster survives failures
    de: Eine Kopie deines Clusters übersteht Ausfälle
  - en: Each alert arrived once, whichever Alertmanager was killed.
    de: Jeder Alarm kam einmal an, egal welcher Alertmanager abgeschossen wurde.
  - en: alertmanager-1 accepted the file, so it has no mistake yet. Change only the receiver under route.
    de: alertmanager-1 hat die Datei angenommen, sie hat also noch keinen Fehler. Ändere nur den Empfänger unter route.
