language: de
made_by: model
texts:
  - en: Who watches the watchers?
    de: Wer überwacht die Überwachung?
  - en: Write four rules that notice a broken pair
    de: Vier Regeln schreiben, die ein kaputtes Paar bemerken
  - en: Know which metric reveals which fault
    de: Wissen, welche Metrik welchen Fehler verrät
  - en: both Alertmanagers see each other and are ready
    de: beide Alertmanager sehen einander und sind bereit
  - en: both Prometheus servers can scrape all four programs
    de: beide Prometheus-Server können alle vier Programme scrapen
  - en: All four programs still answer. Only the two Alertmanagers cannot reach each other.
    de: Alle vier Programme antworten noch. Nur die beiden Alertmanager erreichen einander nicht.
  - en: Each Alertmanager publishes how many members it sees. The alert fired because this number was too small.
    de: Jeder Alertmanager veröffentlicht, wie viele Mitglieder er sieht. Der Alarm hat gefeuert, weil diese Zahl zu klein war.
  - en: Write four rules
    de: Vier Regeln schreiben
  - en: Four expressions
    de: Vier Ausdrücke
  - en: prometheus-1 uses your four expressions.
    de: prometheus-1 benutzt deine vier Ausdrücke.
  - en: prometheus-1 rejected the file and still uses the old one. Its log names the line with the mistake.
    de: prometheus-1 hat die Datei abgelehnt und benutzt weiter die alte. Sein Log nennt die Zeile mit dem Fehler.
  - en: This number stays above 0 for six hours after you remove a member properly. Look for the number of members instead.
    de: Diese Zahl bleibt sechs Stunden lang über 0, nachdem du ein Mitglied ordentlich entfernt hast. Suche stattdessen die Zahl der Mitglieder.
  - en: absent(up) is true only if there is no “up” series at all. For a stopped program there is one, and its value is 0.
    de: absent(up) ist nur wahr, wenn es gar keine Zeitreihe „up“ gibt. Für ein gestopptes Programm gibt es eine, und ihr Wert ist 0.
  - en: A rule names a metric or a label for which there is no series. Query each metric with its labels to find the typing error.
    de: Eine Regel nennt eine Metrik oder ein Label, zu dem es keine Zeitreihe gibt. Frag jede Metrik mit ihren Labels ab, um den Tippfehler zu finden.
  - en: At least one rule still has the old expression.
    de: Mindestens eine Regel hat noch den alten Ausdruck.
  - en: prometheus-1 has not read the new rules yet. {{do reload prometheus-1}}.
    de: prometheus-1 hat die neuen Regeln noch nicht gelesen. {{do reload prometheus-1}}.
  - en: prometheus-1 read the rules when it started. {{do reload prometheus-1}}, so that they are checked.
    de: prometheus-1 hat die Regeln beim Start gelesen. {{do reload prometheus-1}}, damit sie geprüft werden.
  - en: Wait until prometheus-1 has evaluated the new rules.
    de: Warte, bis prometheus-1 die neuen Regeln ausgewertet hat.
  - en: No alert is firing
    de: Kein Alarm feuert
  - en: No rule has started to fire since the reload.
    de: Seit dem Neuladen hat keine Regel angefangen zu feuern.
  - en: An alert is firing for app, which is not part of the monitoring. It ends soon after you reload a rule that is limited to job="ha".
    de: Ein Alarm feuert wegen app, die nicht zur Überwachung gehört. Er endet bald, nachdem du eine auf job="ha" beschränkte Regel geladen hast.
  - en: A rule fires although nothing is broken. {{do alerts prometheus-1}} to see which one. Check its comparison, and reload.
    de: Eine Regel feuert, obwohl nichts kaputt ist. {{do alerts prometheus-1}}, um zu sehen, welche. Prüfe ihren Vergleich und lade neu.
  - en: At least one rule still has the old expression. Complete it, and reload.
    de: Mindestens eine Regel hat noch den alten Ausdruck. Ersetze ihn und lade neu.
  - en: A rule fired although nothing is broken. Check its expression, and reload.
    de: Eine Regel hat gefeuert, obwohl nichts kaputt ist. Prüfe ihren Ausdruck und lade neu.
  - en: Every program describes its state on `/metrics`. For an Alertmanager, look for `cluster` and `config`. For a Prometheus, look for `notifications`. The query `group by (__name__) ({__name__=~"alertmanager_cluster.*"})` lists such names.
    de: Jedes Programm beschreibt seinen Zustand unter `/metrics`. Suche bei einem Alertmanager nach `cluster` und `config`, bei einem Prometheus nach `notifications`. Die Abfrage `group by (__name__) ({__name__=~"alertmanager_cluster.*"})` listet solche Namen auf.
  - en: "Try your expressions first: {{do query prometheus-1 EXPR}}. `alertmanager_cluster_members` returns one number for each Alertmanager."
    de: "Probiere deine Ausdrücke zuerst aus: {{do query prometheus-1 EXPR}}. `alertmanager_cluster_members` liefert für jeden Alertmanager eine Zahl."
  - en: Copy them to the other server
    de: Auf den anderen Server kopieren
  - en: |-
      1. {{do show prometheus-1 rules.yml}}. Copy all of `rules.yml`.
      2. {{do edit prometheus-2 rules.yml}}. Replace its `rules.yml` with your copy.
      3. {{do reload prometheus-2}}.
    de: |-
      1. {{do show prometheus-1 rules.yml}}. Kopiere die ganze `rules.yml`.
      2. {{do edit prometheus-2 rules.yml}}. Ersetze seine `rules.yml` durch deine Kopie.
      3. {{do reload prometheus-2}}.
  - en: prometheus-2 has the rules
    de: prometheus-2 hat die Regeln
  - en: prometheus-2 uses your four expressions.
    de: prometheus-2 benutzt deine vier Ausdrücke.
  - en: prometheus-2 rejected the file and still uses the old one. Its log names the line with the mistake.
    de: prometheus-2 hat die Datei abgelehnt und benutzt weiter die alte. Sein Log nennt die Zeile mit dem Fehler.
  - en: At least one rule of prometheus-2 still has the old expression.
    de: Mindestens eine Regel von prometheus-2 hat noch den alten Ausdruck.
  - en: prometheus-2 read the rules when it started. {{do reload prometheus-2}}, so that they are checked.
    de: prometheus-2 hat die Regeln beim Start gelesen. {{do reload prometheus-2}}, damit sie geprüft werden.
  - en: prometheus-2 has not read the new rules yet. {{do reload prometheus-2}}.
    de: prometheus-2 hat die neuen Regeln noch nicht gelesen. {{do reload prometheus-2}}.
  - en: A program crashes
    de: Ein Programm stürzt ab
  - en: Start with the simplest fault. {{do kill alertmanager-2}}.
    de: Beginne mit dem einfachsten Fehler. {{do kill alertmanager-2}}.
  - en: ProgramDown is firing
    de: ProgramDown feuert
  - en: The alert is firing on both servers after {{elapsed}}.
    de: Der Alarm feuert nach {{elapsed}} auf beiden Servern.
  - en: A “for” is good practice, but it makes you wait here. Remove it, reload both servers, start the Alertmanager, and kill it again.
    de: Ein „for“ ist sinnvoll, aber hier musst du darauf warten. Entferne es, lade beide Server neu, starte den Alertmanager und schieße ihn noch einmal ab.
  - en: A Prometheus is not running. Start it, and kill alertmanager-2 instead.
    de: Ein Prometheus läuft nicht. Starte ihn und schieße stattdessen alertmanager-2 ab.
  - en: ProgramDown is not firing on both servers. Correct the rule on both, start the Alertmanager, and kill it again.
    de: ProgramDown feuert nicht auf beiden Servern. Korrigiere die Regel auf beiden, starte den Alertmanager und schieße ihn noch einmal ab.
  - en: '`up` is 0 when a program does not answer a scrape.'
    de: '`up` ist 0, wenn ein Programm auf einen Scrape nicht antwortet.'
  - en: Repair it
    de: Den Fehler beheben
  - en: "Start the Alertmanager that you stopped: {{do start NODE}}. Wait until no alert is firing."
    de: "Starte den Alertmanager, den du gestoppt hast: {{do start NODE}}. Warte, bis kein Alarm mehr feuert."
  - en: All four programs are running, and no rule fires.
    de: Alle vier Programme laufen, und keine Regel feuert.
  - en: An alert is still firing, or the Alertmanagers do not see each other.
    de: Ein Alarm feuert noch, oder die Alertmanager sehen einander nicht.
  - en: Predict
    de: Vorhersage
  - en: Next, you cut the link between the two Alertmanagers. All four programs keep running, and both Prometheus servers can still scrape them.
    de: Als Nächstes trennst du die Verbindung zwischen den beiden Alertmanagern. Alle vier Programme laufen weiter, und beide Prometheus-Server können sie noch scrapen.
  - en: Which rule fires?
    de: Welche Regel feuert?
  - en: Which of your rules will fire?
    de: Welche deiner Regeln wird feuern?
  - en: ProgramDown
    de: ProgramDown
  - en: ClusterTooSmall
    de: ClusterTooSmall
  - en: Both of them
    de: Beide
  - en: Neither of them
    de: Keine von beiden
  - en: Saved. Now try it.
    de: Gespeichert. Jetzt probiere es aus.
  - en: The cluster is split
    de: Der Cluster ist getrennt
  - en: "{{do partition alertmanager-1 alertmanager-2}}. Watch the alerts of both Prometheus servers: {{do alerts NODE}}."
    de: "{{do partition alertmanager-1 alertmanager-2}}. Beobachte die Alarme beider Prometheus-Server: {{do alerts NODE}}."
  - en: What ProgramDown does
    de: Was ProgramDown tut
  - en: It does not fire. All four programs answer, so their “up” is 1 and cannot reveal a split cluster.
    de: Sie feuert nicht. Alle vier Programme antworten, also ist ihr „up“ 1 und kann einen geteilten Cluster nicht zeigen.
  - en: ProgramDown is firing. Start all programs and restore all links. Then cut only the link between the Alertmanagers.
    de: ProgramDown feuert. Starte alle Programme und stelle alle Verbindungen wieder her. Trenne dann nur die Verbindung zwischen den Alertmanagern.
  - en: What ClusterTooSmall does
    de: Was ClusterTooSmall tut
  - en: ClusterTooSmall is firing on both servers, {{elapsed}} after the cut. Each Alertmanager still answers, but no longer sees its peer.
    de: ClusterTooSmall feuert auf beiden Servern, {{elapsed}} nach der Trennung. Jeder Alertmanager antwortet noch, sieht aber seinen Peer nicht mehr.
  - en: You cut another link. Restore it, and cut the one between the two Alertmanagers.
    de: Du hast eine andere Verbindung getrennt. Stelle sie wieder her und trenne die zwischen den beiden Alertmanagern.
  - en: ClusterTooSmall is not firing on both servers. Correct the rule on both, restore the link, and cut it again.
    de: ClusterTooSmall feuert nicht auf beiden Servern. Korrigiere die Regel auf beiden, stelle die Verbindung wieder her und trenne sie noch einmal.
  - en: '`alertmanager_cluster_members` is the number of members that an Alertmanager sees, including itself.'
    de: '`alertmanager_cluster_members` ist die Zahl der Mitglieder, die ein Alertmanager sieht, ihn selbst eingeschlossen.'
  - en: Different configurations
    de: Verschiedene Konfigurationen
  - en: |-
      First {{do heal alertmanager-1 alertmanager-2}}.

      Now play a colleague who updates **alertmanager-2** and forgets the other Alertmanager. Your goal: `ConfigsDiffer` fires on both Prometheus servers.
    de: |-
      Stelle zuerst die Verbindung wieder her: {{do heal alertmanager-1 alertmanager-2}}.

      Spiele jetzt einen Kollegen, der **alertmanager-2** ändert und den anderen Alertmanager vergisst. Dein Ziel: `ConfigsDiffer` feuert auf beiden Prometheus-Servern.
  - en: ConfigsDiffer is firing
    de: ConfigsDiffer feuert
  - en: The alert is firing on both servers, {{elapsed}} after the reload. Neither Alertmanager notices this by itself.
    de: Der Alarm feuert auf beiden Servern, {{elapsed}} nach dem Neuladen. Von selbst bemerkt das kein Alertmanager.
  - en: You changed the file of alertmanager-1. Undo this, reload, and change the file of alertmanager-2.
    de: Du hast die Datei von alertmanager-1 geändert. Mach das rückgängig, lade neu und ändere die Datei von alertmanager-2.
  - en: alertmanager-2 rejected the file and still uses the old one. Its log names the line with the mistake.
    de: alertmanager-2 hat die Datei abgelehnt und benutzt weiter die alte. Sein Log nennt die Zeile mit dem Fehler.
  - en: alertmanager-2 has read the same file as before. Change a value, and reload it again.
    de: alertmanager-2 hat dieselbe Datei wie vorher gelesen. Ändere einen Wert und lade noch einmal neu.
  - en: alertmanager-2 read its file when it started. {{do reload alertmanager-2}}, so that the alert is checked.
    de: alertmanager-2 hat seine Datei beim Start gelesen. {{do reload alertmanager-2}}, damit der Alarm geprüft wird.
  - en: ConfigsDiffer is not firing on both servers. Correct the rule on both, and reload alertmanager-2 again.
    de: ConfigsDiffer feuert nicht auf beiden Servern. Korrigiere die Regel auf beiden und lade alertmanager-2 noch einmal neu.
  - en: The cluster is complete
    de: Der Cluster ist vollständig
  - en: Both Alertmanagers see each other again.
    de: Beide Alertmanager sehen einander wieder.
  - en: The Alertmanagers do not see each other yet. If their link is still cut, {{do heal alertmanager-1 alertmanager-2}}.
    de: Die Alertmanager sehen einander noch nicht. Ist ihre Verbindung noch getrennt, {{do heal alertmanager-1 alertmanager-2}}.
  - en: The Alertmanagers do not see each other.
    de: Die Alertmanager sehen einander nicht.
  - en: '`count_values("hash", alertmanager_config_hash)` returns one element for each different configuration. Count them.'
    de: '`count_values("hash", alertmanager_config_hash)` liefert für jede verschiedene Konfiguration ein Element. Zähle sie.'
  - en: A missing address
    de: Eine fehlende Adresse
  - en: |-
      The last fault is a missing address. Your goal: **prometheus-1** sends its alerts to only one Alertmanager, but still scrapes both. Does `TooFewAddresses` fire?

      You can leave the file of alertmanager-2 as it is.
    de: |-
      Der letzte Fehler ist eine fehlende Adresse. Dein Ziel: **prometheus-1** sendet seine Alarme nur an einen Alertmanager, scrapt aber weiter beide. Feuert `TooFewAddresses`?

      Die Datei von alertmanager-2 kannst du lassen, wie sie ist.
  - en: TooFewAddresses is firing
    de: TooFewAddresses feuert
  - en: The alert is firing on both servers. If its only Alertmanager failed now, the alerts of prometheus-1 would reach nobody.
    de: Der Alarm feuert auf beiden Servern. Fiele jetzt sein einziger Alertmanager aus, erreichten die Alarme von prometheus-1 niemanden.
  - en: prometheus-1 still has both addresses. Delete one below alerting, not those below scrape_configs, and reload.
    de: prometheus-1 hat noch beide Adressen. Lösche eine unter alerting, nicht die unter scrape_configs, und lade neu.
  - en: prometheus-1 read its file when it started. {{do reload prometheus-1}}, so that the alert is checked.
    de: prometheus-1 hat seine Datei beim Start gelesen. {{do reload prometheus-1}}, damit der Alarm geprüft wird.
  - en: TooFewAddresses is not firing on both servers. Correct the rule on both, and reload prometheus-1 again.
    de: TooFewAddresses feuert nicht auf beiden Servern. Korrigiere die Regel auf beiden und lade prometheus-1 noch einmal neu.
  - en: '`prometheus_notifications_alertmanagers_discovered` is the number of Alertmanagers that a Prometheus sends its alerts to.'
    de: '`prometheus_notifications_alertmanagers_discovered` ist die Zahl der Alertmanager, an die ein Prometheus seine Alarme sendet.'
  - en: The rules on both servers
    de: Die Regeln auf beiden Servern
  - en: Both servers have the same four rules. Alertmanager combines their alerts, so you are notified only once.
    de: Beide Server haben dieselben vier Regeln. Der Alertmanager fasst ihre Alarme zusammen, du wirst also nur einmal benachrichtigt.
  - en: Why both need them
    de: Warum beide sie brauchen
  - en: Why is it not enough to have these rules on one server?
    de: Warum reicht es nicht, diese Regeln auf einem Server zu haben?
  - en: A server cannot report its own failure
    de: Ein Server kann seinen eigenen Ausfall nicht melden
  - en: A server cannot scrape its own metrics
    de: Ein Server kann seine eigenen Metriken nicht abfragen
  - en: An alert only counts when two servers send it
    de: Ein Alarm zählt nur, wenn ihn zwei Server senden
  - en: It can, as long as it runs. What happens to these rules when this server stops?
    de: Doch, solange er läuft. Was wird aus diesen Regeln, wenn dieser Server stoppt?
  - en: One server is enough. Alertmanager does not ask for a second opinion.
    de: Ein Server reicht. Der Alertmanager fragt nicht nach einer zweiten Meinung.
  - en: Right. If both servers fail, nobody can send an alert any more. A heartbeat to an outside service reveals this.
    de: Richtig. Wenn beide Server ausfallen, kann niemand mehr einen Alarm senden. Ein Heartbeat an einen Dienst außerhalb deckt das auf.
  - en: |-
      `up` shows that a program does not answer. A split cluster, different configurations, and a missing address each have a metric of their own.

      In production, add `for: 5m` to each rule, so that a restart does not cause a notification.
    de: |-
      `up` zeigt, dass ein Programm nicht antwortet. Ein getrennter Cluster, verschiedene Konfigurationen und eine fehlende Adresse haben jeweils eine eigene Metrik.

      Füge im Betrieb jeder Regel ein `for: 5m` hinzu, damit ein Neustart keine Benachrichtigung auslöst.
  - en: prometheus-1 is stopped, so no rule is evaluated. Start it, and {{do again}}.
    de: prometheus-1 ist gestoppt, also wertet niemand die Regeln aus. Starte ihn und {{do again}}.
  - en: You restored the link before the Alertmanagers had noticed the cut. Cut it again, and leave it cut.
    de: Du hast die Verbindung wiederhergestellt, bevor die Alertmanager die Trennung bemerkt haben. Trenne sie noch einmal und lass sie getrennt.
  - en: No new alert fires
    de: Kein neuer Alarm feuert
  - en: |-
      When one half of a pair fails, the other keeps working, so nobody notices. Four rules can detect that.

      1. {{do edit prometheus-1 rules.yml}}.
      2. In `rules.yml`, replace each `vector(0) == 1` with an expression that matches the rule's summary.
      3. {{do reload prometheus-1}}. The lab then tests your rules by simulating faults.

      Useful metrics start with `up`, `alertmanager_cluster`, `alertmanager_config` or `prometheus_notifications`. To explore them, {{do query prometheus-1 EXPR}}.

      **app** is stopped on purpose. Your rules must not fire for it.
    de: |-
      Fällt eine Hälfte eines Paars aus, arbeitet die andere weiter, deshalb bemerkt es niemand. Vier Regeln können das erkennen.

      1. {{do edit prometheus-1 rules.yml}}.
      2. Ersetze in `rules.yml` jedes `vector(0) == 1` durch einen Ausdruck, der zur Zusammenfassung der Regel passt.
      3. {{do reload prometheus-1}}. Das Labor testet deine Regeln dann mit simulierten Störungen.

      Nützliche Metriken beginnen mit `up`, `alertmanager_cluster`, `alertmanager_config` oder `prometheus_notifications`. So erkundest du sie: {{do query prometheus-1 EXPR}}.

      **app** ist absichtlich gestoppt. Für sie dürfen deine Regeln nicht feuern.
  - en: A rule has fired although nothing is broken. {{do alerts prometheus-1}}. If it is still firing, correct it and reload.
    de: Eine Regel hat gefeuert, obwohl nichts kaputt ist. {{do alerts prometheus-1}}. Feuert sie noch, korrigiere sie und lade neu.
  - en: Your rules report failures in a copy of the cluster
    de: Deine Regeln melden Ausfälle in einer Kopie des Clusters
  - en: Your rules reported each fault, and ignored the correct update.
    de: Deine Regeln haben jede Störung gemeldet und die korrekte Änderung ignoriert.
  - en: prometheus-2 reported the loss of its peer.
    de: prometheus-2 hat den Verlust seines Peers gemeldet.
  - en: TooFewAddresses must also fire when a Prometheus knows no Alertmanager at all.
    de: TooFewAddresses muss auch feuern, wenn ein Prometheus gar keinen Alertmanager kennt.
  - en: alertmanager-2 alone loads a new file
    de: Nur alertmanager-2 lädt eine neue Datei
  - en: ConfigsDiffer did not fire.
    de: ConfigsDiffer hat nicht gefeuert.
  - en: Both Alertmanagers load the same new file
    de: Beide Alertmanager laden dieselbe neue Datei
  - en: ConfigsDiffer was active although both files were equal. Count the different hashes, not their changes.
    de: ConfigsDiffer war aktiv, obwohl beide Dateien gleich waren. Zähle die verschiedenen Hashes, nicht ihre Änderungen.
  - en: A Prometheus loses one address
    de: Ein Prometheus verliert eine Adresse
  - en: TooFewAddresses must keep firing while a Prometheus knows only one Alertmanager.
    de: TooFewAddresses muss feuern, solange ein Prometheus nur einen Alertmanager kennt.
  - en: Prometheus and Alertmanager publish metrics about themselves. You can alert on them.
    de: Prometheus und Alertmanager liefern Metriken über sich selbst. Darauf kannst du alarmieren.
  - en: Prometheus servers do not share their rules. Each loads its own file.
    de: Prometheus-Server teilen ihre Regeln nicht. Jeder lädt seine eigene Datei.
  - en: When a program is down, its scrape fails and “up” becomes 0.
    de: Ist ein Programm ausgefallen, schlägt sein Scrape fehl, und „up“ wird 0.
  - en: Once you repair the cause, the alerts resolve by themselves.
    de: Sobald du die Ursache behebst, enden die Alarme von selbst.
  - en: The number of members that each Alertmanager sees reveals a split cluster.
    de: Die Zahl der Mitglieder, die jeder Alertmanager sieht, verrät einen gespaltenen Cluster.
  - en: Alertmanagers do not compare their configurations. Your rule has to do that.
    de: Alertmanager vergleichen ihre Konfigurationen nicht. Das muss deine Regel tun.
  - en: A Prometheus can look healthy while it knows only one Alertmanager.
    de: Ein Prometheus kann gesund aussehen, obwohl er nur einen Alertmanager kennt.
  - en: A Prometheus that is down evaluates no rules. The other must report it.
    de: Ein ausgefallener Prometheus wertet keine Regeln aus. Der andere muss ihn melden.
  - en: alertmanager-1 is killed
    de: alertmanager-1 wird abgeschossen
  - en: alertmanager-2 is killed
    de: alertmanager-2 wird abgeschossen
  - en: ProgramDown fired, but did not name the program that is down. Keep the label “instance”.
    de: ProgramDown hat gefeuert, aber das ausgefallene Programm nicht genannt. Behalte das Label „instance“.
  - en: ProgramDown did not fire. It has to cover the Alertmanagers, too.
    de: ProgramDown hat nicht gefeuert. Die Regel muss auch die Alertmanager abdecken.
  - en: "{{do edit alertmanager-2}}. Set `repeat_interval` to `3h`, then {{do reload alertmanager-2}}."
    de: "{{do edit alertmanager-2}}. Setze `repeat_interval` auf `3h` und {{do reload alertmanager-2}}."
  - en: "{{do edit prometheus-1 prometheus.yml}}. In `prometheus.yml`, delete the line with `alertmanager-2:9093` below `alerting`. Then {{do reload prometheus-1}}."
    de: "{{do edit prometheus-1 prometheus.yml}}. Lösche in `prometheus.yml` die Zeile mit `alertmanager-2:9093` unter `alerting`. Dann {{do reload prometheus-1}}."
  - en: The file of prometheus-1 has no Alertmanager left. Keep one address below alerting, and reload.
    de: Die Datei von prometheus-1 nennt keinen Alertmanager mehr. Behalte eine Adresse unter alerting und lade neu.
  - en: Half of a pair can fail without anybody noticing. Four rules make the pair watch itself.
    de: Die Hälfte eines Paars kann ausfallen, ohne dass es jemand merkt. Vier Regeln lassen das Paar sich selbst überwachen.
  - en: A pair stays redundant only if rules on both servers report each failure of its parts.
    de: Ein Paar bleibt nur redundant, wenn Regeln auf beiden Servern jeden Ausfall seiner Teile melden.
  - en: The link between the Alertmanagers will be cut. All four programs keep running.
    de: Die Verbindung der Alertmanager wird getrennt. Alle vier Programme laufen weiter.
  - en: We restored the link, and changed repeat_interval on alertmanager-2 only.
    de: Wir haben die Verbindung wiederhergestellt und repeat_interval nur auf alertmanager-2 geändert.
  - en: We removed one Alertmanager from the configuration of prometheus-1.
    de: Wir haben einen Alertmanager aus der Konfiguration von prometheus-1 entfernt.
  - en: Each line comes from one Alertmanager. `alertmanager_cluster_members 1` means that it answers, but sees only itself.
    de: Jede Zeile kommt von einem Alertmanager. `alertmanager_cluster_members 1` heißt, dass er antwortet, aber nur sich selbst sieht.
  - en: Each line comes from one Prometheus. `discovered 1` means that it sends its alerts to only one Alertmanager.
    de: Jede Zeile kommt von einem Prometheus. `discovered 1` heißt, dass er seine Alarme nur an einen Alertmanager sendet.
  - en: We will copy the four rules to prometheus-2.
    de: Wir werden die vier Regeln auf prometheus-2 kopieren.
  - en: Many expect a pair to synchronize its files. The two servers only scrape each other.
    de: Viele erwarten, dass ein Paar seine Dateien abgleicht. Die beiden Server scrapen einander nur.
  - en: We gave prometheus-1 four rules, and tested them in a copy of the cluster.
    de: Wir haben prometheus-1 vier Regeln gegeben und sie in einer Kopie des Clusters getestet.
  - en: Alertmanagers that each server knows
    de: Alertmanager, die jeder Server kennt
  - en: Both servers have the same four rules.
    de: Beide Server haben dieselben vier Regeln.
  - en: "ClusterTooSmall did not fire. It has to watch both Alertmanagers."
    de: "ClusterTooSmall hat nicht gefeuert. Die Regel muss beide Alertmanager beobachten."
  - en: "prometheus-1 loses both addresses"
    de: "prometheus-1 verliert beide Adressen"
