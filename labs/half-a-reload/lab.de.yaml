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
  - en: This exercise needs both Alertmanagers and the link between them. Start any that is stopped, and restore the link if it is cut.
    de: Diese Übung braucht beide Alertmanager und die Verbindung zwischen ihnen. Starte jeden, der gestoppt ist, und stelle die Verbindung wieder her, falls sie getrennt ist.
  - en: alertmanager-2 uses the new file. alertmanager-1 does not know about it, because configuration is not gossiped.
    de: alertmanager-2 benutzt die neue Datei. alertmanager-1 weiß davon nichts, denn Konfigurationen reisen nicht per Gossip.
  - en: alertmanager-1 uses the new file.
    de: alertmanager-1 benutzt die neue Datei.
  - en: alertmanager-1 refused the new file and keeps the configuration that it had.
    de: alertmanager-1 hat die neue Datei abgelehnt und behält seine bisherige Konfiguration.
  - en: Change only one of the two
    de: Nur einen der zwei ändern
  - en: Only alertmanager-2 groups by job, too
    de: Nur alertmanager-2 gruppiert auch nach job
  - en: prometheus-1 sees two values of alertmanager_config_hash. Neither Alertmanager notices the difference.
    de: prometheus-1 sieht zwei Werte von alertmanager_config_hash. Keiner der beiden Alertmanager bemerkt den Unterschied.
  - en: alertmanager-2 refused the file and keeps its old configuration. Its log names the line with the mistake.
    de: alertmanager-2 hat die Datei abgelehnt und behält seine alte Konfiguration. Sein Log nennt die Zeile mit dem Fehler.
  - en: You changed alertmanager-1. Put its old line back and reload it. Then change alertmanager-2.
    de: Du hast alertmanager-1 geändert. Schreib dort die alte Zeile zurück und lade neu. Dann ändere alertmanager-2.
  - en: 'The list has only one label. Write two with a comma between them: [alertname, job].'
    de: 'Die Liste hat nur ein Label. Schreib zwei, mit einem Komma dazwischen: [alertname, job].'
  - en: "The list has to name exactly two labels: alertname and job. Compare it letter by letter, then {{do reload alertmanager-2}}."
    de: "Die Liste muss genau zwei Labels nennen: alertname und job. Vergleiche sie Buchstabe für Buchstabe und {{do reload alertmanager-2}}."
  - en: A restart reads the file, too, but the alerts are lost until Prometheus sends them again. {{do reload alertmanager-2}} this time.
    de: "Auch ein Neustart liest die Datei. Aber die Alarme sind weg, bis Prometheus sie wieder sendet. Lade diesmal nur neu: {{do reload alertmanager-2}}."
  - en: alertmanager-2 uses the new file. prometheus-1 sees it at the next scrape.
    de: alertmanager-2 benutzt die neue Datei. prometheus-1 sieht das beim nächsten Scrape.
  - en: You changed the file, but alertmanager-2 has not read it yet. {{do reload alertmanager-2}}.
    de: Du hast die Datei geändert, aber alertmanager-2 hat sie noch nicht gelesen. {{do reload alertmanager-2}}.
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
  - en: What the webhook receives
    de: Was der Webhook bekommt
  - en: Two notifications came, {{apart}} apart. The second Alertmanager waited {{turn}} for position 0, found no entry for its own group, and notified.
    de: Zwei Benachrichtigungen kamen, im Abstand von {{apart}}. Der zweite Alertmanager wartete {{turn}} auf Position 0, fand keinen Eintrag für seine eigene Gruppe und benachrichtigte.
  - en: The webhook was stopped, so it missed the notifications. {{do again}}, and stop only app.
    de: Der Webhook war gestoppt und hat die Benachrichtigungen verpasst. {{do again}} und stoppe nur app.
  - en: No Alertmanager could send a notification while the webhook was stopped.
    de: Solange der Webhook gestoppt war, konnte kein Alertmanager benachrichtigen.
  - en: alertmanager-2 does not group by job. {{do again}}. Correct the file and reload it before you stop app.
    de: alertmanager-2 gruppiert nicht nach job. {{do again}}. Korrigiere die Datei und lade sie neu, bevor du app stoppst.
  - en: Both Alertmanagers have the new file already. {{do again}}, and leave alertmanager-1 as it is.
    de: Beide Alertmanager haben schon die neue Datei. {{do again}}, und lass alertmanager-1, wie er ist.
  - en: "Notifications about the app: {{count}}, instead of 2. {{do again}}."
    de: "Benachrichtigungen über die App: {{count}} statt 2. {{do again}}."
  - en: The two Alertmanagers did not both notify, each for a group of its own. {{do again}}.
    de: Die beiden Alertmanager haben nicht beide benachrichtigt, jeder für eine eigene Gruppe. {{do again}}.
  - en: Finish the change
    de: Die Änderung abschließen
  - en: Both use the same configuration
    de: Beide benutzen dieselbe Konfiguration
  - en: prometheus-1 sees one value of alertmanager_config_hash. That is your proof.
    de: prometheus-1 sieht einen Wert von alertmanager_config_hash. Das ist dein Beweis.
  - en: alertmanager-1 refused the file and keeps its old configuration. Its log names the line with the mistake.
    de: alertmanager-1 hat die Datei abgelehnt und behält seine alte Konfiguration. Sein Log nennt die Zeile mit dem Fehler.
  - en: Both group by job. If the hashes still differ after the next scrape, compare the files. Even a space or a comment counts.
    de: Beide gruppieren nach job. Sind die Hashes nach dem nächsten Scrape noch verschieden, vergleiche die Dateien. Auch ein Leerzeichen oder ein Kommentar zählt.
  - en: You changed the file, but alertmanager-1 has not read it yet. {{do reload alertmanager-1}}.
    de: Du hast die Datei geändert, aber alertmanager-1 hat sie noch nicht gelesen. {{do reload alertmanager-1}}.
  - en: You took job out of alertmanager-2. Put it back, and add it to alertmanager-1, too.
    de: Du hast job bei alertmanager-2 entfernt. Schreib es zurück, und ergänze es auch bei alertmanager-1.
  - en: The configurations still differ. Change alertmanager-1 and reload it.
    de: Die Konfigurationen sind noch verschieden. Ändere alertmanager-1 und lade neu.
  - en: No notification arrives
    de: Es kommt keine Benachrichtigung
  - en: Make a mistake in the file
    de: Ein Fehler in der Datei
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
  - en: The app is running again, so there is no alert. Stop app, wait for the alert, and {{do reload alertmanager-1}} again.
    de: Die App läuft wieder, also gibt es keinen Alarm. Stoppe app, warte auf den Alarm und {{do reload alertmanager-1}}.
  - en: alertmanager-1 has no alert. {{do again}}.
    de: alertmanager-1 hat keinen Alarm. {{do again}}.
  - en: What will alertmanager-1 do after the restart?
    de: Was tut alertmanager-1 nach dem Neustart?
  - en: It will exit with an error about its configuration
    de: Er beendet sich mit einem Fehler zu seiner Konfiguration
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
  - en: A longer time for group_wait
    de: Eine längere Zeit für group_wait
  - en: A new name for the receiver
    de: Ein neuer Name für den Empfänger
  - en: One more label in group_by
    de: Ein weiteres Label in group_by
  - en: Two Alertmanagers with different routes or receivers look healthy, but can send a notification twice. Check a new file with `amtool check-config`, copy it to all Alertmanagers, and reload all of them. Then compare `alertmanager_config_hash`.
    de: |-
      Zwei Alertmanager mit verschiedenen Routen oder Empfängern sehen gesund aus, können aber doppelt benachrichtigen.

      Prüfe eine neue Datei mit `amtool check-config`, kopiere sie zu allen Alertmanagern und lade alle neu. Dann vergleiche `alertmanager_config_hash`.
  - en: No Alertmanager is running, so nobody can notify. {{do again}}.
    de: Kein Alertmanager läuft, also kann niemand benachrichtigen. {{do again}}.
  - en: The file of alertmanager-1 does not group by job. Write [alertname, job] there, and reload it.
    de: Die Datei von alertmanager-1 gruppiert nicht nach job. Schreib dort [alertname, job] und lade sie neu.
  - en: The webhook was notified again. {{do again}}, and only change the file and reload.
    de: Der Webhook wurde noch einmal benachrichtigt. {{do again}}, ändere nur die Datei und lade neu.
  - en: Both files group by job, but an Alertmanager has not read its file yet. {{do reload NODE}}.
    de: Beide Dateien gruppieren nach job, aber ein Alertmanager hat seine noch nicht gelesen. {{do reload NODE}}.
  - en: A copy of your cluster survives failures
    de: Eine Kopie deines Clusters übersteht Ausfälle
  - en: Each alert arrived once, whichever Alertmanager was killed.
    de: Jeder Alarm kam einmal an, egal welcher Alertmanager abgeschossen wurde.
  - en: alertmanager-1 accepted the file, so it has no mistake yet. Change only the receiver under route.
    de: alertmanager-1 hat die Datei angenommen, sie hat also noch keinen Fehler. Ändere nur den Empfänger unter route.
  - en: |-
      Alerts should be grouped by job as well.

      1. {{do edit alertmanager-2}}.
      2. Change the second line as shown below.
      3. {{do reload alertmanager-2}}.

      ```yaml
      route:
        group_by: [alertname, job]
      ```

      Then imagine that somebody interrupts you: leave **alertmanager-1** as it is.
    de: |-
      Die Alarme sollen auch nach job gruppiert werden.

      1. {{do edit alertmanager-2}}.
      2. Ändere die zweite Zeile wie unten gezeigt.
      3. {{do reload alertmanager-2}}.

      ```yaml
      route:
        group_by: [alertname, job]
      ```

      Dann stell dir vor, dass dich jemand unterbricht: Lass **alertmanager-1**, wie er ist.
  - en: The group keys
    de: Die Gruppenschlüssel
  - en: The notification log has one entry for each group key. Only the key of alertmanager-2 contains job="app", so neither could use the entry of the other.
    de: Das Benachrichtigungsprotokoll hat einen Eintrag je Gruppenschlüssel. Nur der Schlüssel von alertmanager-2 enthält job="app", also konnte keiner den Eintrag des anderen nutzen.
  - en: Both Alertmanagers use the same group key, because alertmanager-2 does not group by job.
    de: Beide Alertmanager haben denselben Gruppenschlüssel, weil alertmanager-2 nicht nach job gruppiert.
  - en: |-
      Give both Alertmanagers the same file.

      1. {{do edit alertmanager-1}}.
      2. Make the same change to `group_by`.
      3. {{do reload alertmanager-1}}.

      The two files must be identical, and no notification may arrive for {{quiet}}.
    de: |-
      Gib beiden Alertmanagern dieselbe Datei.

      1. {{do edit alertmanager-1}}.
      2. Ändere `group_by` ebenso.
      3. {{do reload alertmanager-1}}.

      Die beiden Dateien müssen identisch sein. In den nächsten {{quiet}} darf keine Benachrichtigung kommen.
  - en: alertmanager-1 uses the new group key now. In the notification log it found the entry of alertmanager-2.
    de: alertmanager-1 benutzt jetzt den neuen Gruppenschlüssel. Im Benachrichtigungsprotokoll fand er den Eintrag von alertmanager-2.
  - en: |-
      Name a receiver that does not exist.

      1. {{do edit alertmanager-1}}.
      2. Change `receiver: webhook` to `receiver: pager`.
      3. {{do reload alertmanager-1}}.
    de: |-
      Nenne einen Empfänger, den es nicht gibt.

      1. {{do edit alertmanager-1}}.
      2. Ändere `receiver: webhook` in `receiver: pager`.
      3. {{do reload alertmanager-1}}.
  - en: Two questions about changes
    de: Zwei Fragen zu Änderungen
  - en: |-
      The first question is about the broken file. Suppose that it stays on the disk of **alertmanager-1**, and the machine restarts tonight.

      The second is about the duplicate. It came because alertmanager-2 did not find its peer's entry in the notification log. Not every change has this effect.
    de: |-
      Die erste Frage betrifft die kaputte Datei. Nimm an, sie bleibt auf der Platte von **alertmanager-1**, und die Maschine startet heute Nacht neu.

      Die zweite betrifft das Duplikat. Es kam, weil alertmanager-2 den Eintrag seines Peers im Benachrichtigungsprotokoll nicht fand. Nicht jede Änderung wirkt so.
  - en: The broken file
    de: Die kaputte Datei
  - en: The duplicate
    de: Das Duplikat
  - en: You change only one Alertmanager. After which change does it still find its peer's entries?
    de: Du änderst nur einen Alertmanager. Nach welcher Änderung findet er die Einträge seines Peers noch?
  - en: The notification log stores entries by group key and receiver. It has none for the new receiver name.
    de: Das Benachrichtigungsprotokoll speichert Einträge nach Gruppenschlüssel und Empfänger. Für den neuen Namen hat es keinen.
  - en: You have just seen this one. The group key changes, and the log has no entry for the new key.
    de: Das hast du gerade gesehen. Der Gruppenschlüssel ändert sich, und für den neuen gibt es keinen Eintrag im Protokoll.
  - en: Yes. group_wait changes neither the group key nor the receiver. It can still cause a duplicate, if it makes both send at the same moment.
    de: Ja. group_wait ändert weder den Gruppenschlüssel noch den Empfänger. Ein Duplikat ist trotzdem möglich, wenn dadurch beide im selben Moment senden.
  - en: A reload changes one Alertmanager, not the whole cluster.
    de: Ein Neuladen ändert einen Alertmanager, nicht das ganze Cluster.
  - en: With different group keys, each Alertmanager sends its own notification.
    de: Bei verschiedenen Gruppenschlüsseln sendet jeder Alertmanager seine eigene Benachrichtigung.
  - en: A change is finished when all Alertmanagers report the same configuration hash.
    de: Eine Änderung ist fertig, wenn alle Alertmanager denselben Konfigurations-Hash melden.
  - en: A refused reload does not stop a running Alertmanager.
    de: Ein abgelehntes Neuladen stoppt einen laufenden Alertmanager nicht.
  - en: A broken file prevents the next start. Different group keys cause duplicates.
    de: Eine kaputte Datei verhindert den nächsten Start. Verschiedene Gruppenschlüssel führen zu Duplikaten.
  - en: Compare the decisions of the two Alertmanagers. The labels in braces are part of the group key.
    de: Vergleiche die Entscheidungen der beiden Alertmanager. Die Labels in Klammern gehören zum Gruppenschlüssel.
  - en: Each Alertmanager of a pair has its own configuration file. What if only one of them is changed?
    de: Jeder Alertmanager eines Paars hat seine eigene Konfigurationsdatei. Was, wenn nur eine geändert wird?
  - en: Gossip does not carry configuration, so a change must be loaded and checked on every Alertmanager.
    de: Gossip überträgt keine Konfiguration, darum muss eine Änderung auf jedem Alertmanager geladen und geprüft werden.
  - en: We changed group_by on alertmanager-2 only, and reloaded it.
    de: Wir haben group_by nur auf alertmanager-2 geändert und ihn neu geladen.
  - en: The app is about to fail. The two Alertmanagers differ only in group_by.
    de: Gleich fällt die App aus. Die beiden Alertmanager unterscheiden sich nur in group_by.
  - en: We made the same change on alertmanager-1.
    de: Wir haben dieselbe Änderung auf alertmanager-1 gemacht.
  - en: We named a receiver that does not exist in the file of alertmanager-1, and reloaded it.
    de: Wir haben in der Datei von alertmanager-1 einen Empfänger genannt, den es nicht gibt, und neu geladen.
  - en: The broken file is still on the disk of alertmanager-1.
    de: Die kaputte Datei liegt noch auf der Platte von alertmanager-1.
  - en: This compares the configurations that the two have loaded. `> - job` is a line that only alertmanager-2 has.
    de: Das vergleicht die Konfigurationen, die beide geladen haben. `> - job` ist eine Zeile, die nur alertmanager-2 hat.
  - en: '`last_reload_successful 0` means that alertmanager-1 has refused the file on its disk.'
    de: '`last_reload_successful 0` heißt, dass alertmanager-1 die Datei auf seiner Platte abgelehnt hat.'
  - en: Both use the same file. prometheus-1 sees it at the next scrape.
    de: Beide nutzen dieselbe Datei. prometheus-1 sieht das beim nächsten Scrape.
  - en: |-
      Alertmanager identifies a group by its group key: the route, and the values of the `group_by` labels.

      {{do stop app}}. Watch the webhook, and the group keys of the two Alertmanagers. For details, {{do decisions NODE}}.
    de: |-
      Alertmanager erkennt eine Gruppe an ihrem Gruppenschlüssel: der Route und den Werten der Labels aus `group_by`.

      {{do stop app}}. Beobachte den Webhook und die Gruppenschlüssel der beiden Alertmanager. Für Einzelheiten: {{do decisions NODE}}.
  - en: Number of different configuration hashes
    de: Anzahl verschiedener Konfigurations-Hashes
  - en: Its route names a receiver that does not exist, so the next start would fail.
    de: Ihre Route nennt einen Empfänger, den es nicht gibt. Der nächste Start würde also scheitern.
  - en: Many expect a start with the last good configuration, but that exists only in memory. Alert on `alertmanager_config_last_reload_successful`.
    de: Viele erwarten einen Start mit der letzten guten Konfiguration, aber die liegt nur im Arbeitsspeicher. Alarmiere auf `alertmanager_config_last_reload_successful`.
