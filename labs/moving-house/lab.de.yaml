language: de
made_by: model
texts:
  - en: Move an Alertmanager to a new address
    de: Einen Alertmanager an eine neue Adresse umziehen
  - en: Replace an Alertmanager by one at another address, without a false notification
    de: Einen Alertmanager durch einen an einer anderen Adresse ersetzen, ohne eine falsche Benachrichtigung
  - en: Name the three places that must know the new address
    de: Die drei Stellen nennen, die die neue Adresse kennen müssen
  - en: the two Alertmanagers see each other and are ready
    de: die zwei Alertmanager sehen einander und sind bereit
  - en: the webhook was notified that the app is down
    de: der Webhook wurde benachrichtigt, dass die App ausgefallen ist
  - en: alertmanager-3 joined the cluster. It received the silences and the notification log from its peers.
    de: alertmanager-3 ist im Cluster. Von seinen Peers bekam er die Silences und das Benachrichtigungsprotokoll.
  - en: The first alert arrives at alertmanager-3. Now it could notify, too.
    de: Der erste Alarm kommt bei alertmanager-3 an. Jetzt könnte auch er benachrichtigen.
  - en: alertmanager-2 left the cluster properly, so its peers know at once.
    de: alertmanager-2 hat sich vom Cluster abgemeldet. Deshalb wissen es seine Peers sofort.
  - en: Create a silence first
    de: Zuerst eine Silence anlegen
  - en: '**alertmanager-2** has to move to a new machine with another address. There it will be called **alertmanager-3**. Nothing may get lost. To test this, create a silence for `alertname="Backup"`: {{do silence alertmanager-2 alertname=Backup}}.'
    de: '**alertmanager-2** muss auf eine neue Maschine mit anderer Adresse umziehen. Dort heißt er **alertmanager-3**. Nichts darf verloren gehen. Um das zu prüfen, lege eine Silence für `alertname="Backup"` an: {{do silence alertmanager-2 alertname=Backup}}.'
  - en: Silences are state that a move must not lose.
    de: Silences sind Zustand, der beim Umzug nicht verloren gehen darf.
  - en: alertmanager-2 has the silence
    de: alertmanager-2 hat die Silence
  - en: An alert is firing, too. Watch whether the silence and the alert both reach the new machine.
    de: Außerdem feuert ein Alarm. Achte darauf, ob die Silence und der Alarm beide auf der neuen Maschine ankommen.
  - en: A silence hides the alert AppDown, and this exercise needs its notifications. Expire that silence.
    de: Eine Silence verbirgt den Alarm AppDown, und diese Übung braucht seine Benachrichtigungen. Beende diese Silence.
  - en: There is a silence, but not for alertname="Backup". Compare its matcher letter by letter.
    de: Es gibt eine Silence, aber nicht für alertname="Backup". Vergleiche ihren Matcher Buchstabe für Buchstabe.
  - en: There is no active silence for the alertname Backup, with a capital B.
    de: Es gibt keine aktive Silence für den alertname Backup, mit großem B.
  - en: Start the new Alertmanager
    de: Den neuen Alertmanager starten
  - en: "{{do start alertmanager-3}}. Its flag `--cluster.peer` has the address of **alertmanager-1**."
    de: "{{do start alertmanager-3}}. Sein Flag `--cluster.peer` hat die Adresse von **alertmanager-1**."
  - en: A new Alertmanager gets the silences from its peers when it joins.
    de: Ein neuer Alertmanager bekommt beim Beitritt die Silences von seinen Peers.
  - en: The cluster has 3 members
    de: Das Cluster hat 3 Mitglieder
  - en: All three Alertmanagers see each other.
    de: Alle drei Alertmanager sehen einander.
  - en: Not all three Alertmanagers see each other. Leave the old ones running until the move is complete.
    de: Nicht alle drei Alertmanager sehen einander. Lass die alten laufen, bis der Umzug fertig ist.
  - en: alertmanager-3 has the silence
    de: alertmanager-3 hat die Silence
  - en: It was there {{elapsed}} after the start. You did not have to copy any files.
    de: Sie war {{elapsed}} nach dem Start da. Du musstest keine Dateien kopieren.
  - en: The silence is no longer active. Create it again.
    de: Die Silence ist nicht mehr aktiv. Lege sie noch einmal an.
  - en: alertmanager-3 does not have the silence yet.
    de: alertmanager-3 hat die Silence noch nicht.
  - en: Where are the alerts?
    de: Wo sind die Alarme?
  - en: |-
      An alert has been firing all the time, but the new Alertmanager does not have it. Compare:

      1. {{do alerts alertmanager-1}}.
      2. {{do alerts alertmanager-3}}.
    de: |-
      Die ganze Zeit feuert ein Alarm, aber der neue Alertmanager hat ihn nicht. Vergleiche:

      1. {{do alerts alertmanager-1}}.
      2. {{do alerts alertmanager-3}}.
  - en: Alertmanagers do not share alerts. Prometheus must send them to each one.
    de: Alertmanager teilen keine Alarme. Prometheus muss sie an jeden senden.
  - en: The missing alert
    de: Der fehlende Alarm
  - en: Why does alertmanager-3 have the silence, but not the alert?
    de: Warum hat alertmanager-3 die Silence, aber nicht den Alarm?
  - en: No Prometheus sends alerts to it
    de: Kein Prometheus sendet ihm Alarme
  - en: Alerts travel more slowly than silences
    de: Alarme reisen langsamer als Silences
  - en: It accepts no alerts until it settles
    de: Er nimmt Alarme erst an, wenn er bereit ist
  - en: Alertmanagers never send each other alerts. They exchange only silences and the notification log.
    de: Alertmanager senden einander nie Alarme. Sie tauschen nur Silences und das Benachrichtigungsprotokoll aus.
  - en: An Alertmanager that is not ready does not notify, but it already accepts alerts.
    de: Ein Alertmanager, der nicht bereit ist, benachrichtigt nicht. Alarme nimmt er aber schon an.
  - en: Yes. Prometheus sends alerts only to the addresses in its configuration.
    de: Ja. Prometheus sendet Alarme nur an die Adressen in seiner Konfiguration.
  - en: Add the new address
    de: Die neue Adresse eintragen
  - en: |-
      Make both Prometheus servers send their alerts to **alertmanager-3**, too. The old Alertmanagers are still running, so they must keep receiving every alert.

      Each Prometheus has its own files. To change them, {{do edit NODE prometheus.yml}}. Then {{do reload NODE}}.
    de: |-
      Sorge dafür, dass beide Prometheus-Server ihre Alarme auch an **alertmanager-3** senden. Die alten Alertmanager laufen noch und müssen weiter jeden Alarm bekommen.

      Jeder Prometheus hat eigene Dateien. So änderst du sie: {{do edit NODE prometheus.yml}}. Dann {{do reload NODE}}.
  - en: During a move, Prometheus needs both the old address and the new one.
    de: Während des Umzugs braucht Prometheus die alte und die neue Adresse.
  - en: Both send to all three Alertmanagers
    de: Beide senden an alle drei Alertmanager
  - en: alertmanager-3 receives every alert, and alertmanager-2 still does.
    de: alertmanager-3 bekommt jeden Alarm, und alertmanager-2 weiterhin auch.
  - en: A Prometheus refused its file and keeps the old configuration. Its log names the line with the mistake.
    de: Ein Prometheus hat seine Datei abgelehnt und behält die alte Konfiguration. Sein Log nennt die Zeile mit dem Fehler.
  - en: Port 9094 is for gossip between Alertmanagers. Alerts that are sent there are lost. Use port 9093.
    de: Port 9094 ist für Gossip zwischen Alertmanagern. Alarme gehen dort verloren. Nimm Port 9093.
  - en: Check the new address. alertmanager-3 receives alerts on port 9093, like the other two. Use alertmanager-3:9093.
    de: Prüfe die neue Adresse. alertmanager-3 empfängt Alarme auf Port 9093, wie die anderen beiden. Nimm alertmanager-3:9093.
  - en: Both files are right. {{do reload prometheus-1 prometheus-2}}, and wait until both have sent their alerts again.
    de: Beide Dateien sind richtig. {{do reload prometheus-1 prometheus-2}} und warte, bis beide ihre Alarme wieder gesendet haben.
  - en: Both Prometheus servers use the new file. Wait until both have sent their alerts again.
    de: Beide Prometheus-Server benutzen die neue Datei. Warte, bis beide ihre Alarme wieder gesendet haben.
  - en: Only one Prometheus has the new address. Add it to the other one, too.
    de: Nur ein Prometheus hat die neue Adresse. Ergänze sie auch beim anderen.
  - en: No Prometheus has the address of alertmanager-3 yet.
    de: Noch kein Prometheus hat die Adresse von alertmanager-3.
  - en: alertmanager-3 does not repeat the notification
    de: alertmanager-3 wiederholt die Benachrichtigung nicht
  - en: No notification arrives
    de: Es kommt keine Benachrichtigung
  - en: alertmanager-3 found the alert in the notification log, so it did not notify again.
    de: alertmanager-3 fand den Alarm im Benachrichtigungsprotokoll. Deshalb hat er nicht noch einmal benachrichtigt.
  - en: A silence hides the alert AppDown, and this exercise needs its notifications. Expire that silence. Then {{do again}}.
    de: Eine Silence verbirgt den Alarm AppDown, und diese Übung braucht seine Benachrichtigungen. Beende diese Silence. Dann {{do again}}.
  - en: Change the flag of alertmanager-1
    de: Das Flag von alertmanager-1 ändern
  - en: |-
      When **alertmanager-1** starts, it joins the cluster through **alertmanager-2**. That address will soon be gone. Make it join through **alertmanager-3** instead.

      To change its flag, {{do flag alertmanager-1 NAME=VALUE}}. Then {{do restart alertmanager-1}}.
    de: |-
      Beim Start tritt **alertmanager-1** dem Cluster über **alertmanager-2** bei. Diese Adresse gibt es bald nicht mehr. Lass ihn stattdessen über **alertmanager-3** beitreten.

      So änderst du sein Flag: {{do flag alertmanager-1 NAME=VALUE}}. Dann {{do restart alertmanager-1}}.
  - en: Peer addresses are flags, so a new one needs a restart.
    de: Peer-Adressen sind Flags. Eine neue braucht deshalb einen Neustart.
  - en: alertmanager-1 has the new address
    de: alertmanager-1 hat die neue Adresse
  - en: At its next start, it asks an Alertmanager that is still there.
    de: Beim nächsten Start fragt er einen Alertmanager, den es noch gibt.
  - en: You changed the flag, but alertmanager-1 is still running with the old one. {{do restart alertmanager-1}}.
    de: Du hast das Flag geändert, aber alertmanager-1 läuft noch mit dem alten. {{do restart alertmanager-1}}.
  - en: Port 9093 is for the web page and for alerts. Alertmanagers reach each other on port 9094.
    de: Port 9093 ist für die Webseite und für Alarme. Untereinander sprechen Alertmanager auf Port 9094.
  - en: Check the new address. alertmanager-3 listens for its peers on port 9094.
    de: Prüfe die neue Adresse. alertmanager-3 erwartet seine Peers auf Port 9094.
  - en: alertmanager-2 is stopped already, and alertmanager-1 still has its address. It may be alone after its next start. Change the flag.
    de: alertmanager-2 ist schon gestoppt, und alertmanager-1 hat noch dessen Adresse. Nach dem nächsten Start ist er vielleicht allein. Ändere das Flag.
  - en: alertmanager-1 still has the address of alertmanager-2.
    de: alertmanager-1 hat noch die Adresse von alertmanager-2.
  - en: alertmanager-1 is ready again
    de: alertmanager-1 ist wieder bereit
  - en: It is allowed to notify again.
    de: Er darf wieder benachrichtigen.
  - en: alertmanager-1 and alertmanager-3 must both be running and ready.
    de: alertmanager-1 und alertmanager-3 müssen beide laufen und bereit sein.
  - en: Stop the old Alertmanager
    de: Den alten Alertmanager stoppen
  - en: "{{do stop alertmanager-2}}. The alert is still firing. The step passes if no notification arrives for {{quiet}}."
    de: "{{do stop alertmanager-2}}. Der Alarm feuert noch, aber in den nächsten {{quiet}} darf keine Benachrichtigung kommen."
  - en: An Alertmanager can leave quietly, because its peers have the notification log.
    de: Ein Alertmanager kann still gehen, denn seine Peers haben das Benachrichtigungsprotokoll.
  - en: The cluster has 2 members
    de: Das Cluster hat 2 Mitglieder
  - en: alertmanager-2 received every alert until it stopped.
    de: alertmanager-2 bekam jeden Alarm, bis er gestoppt wurde.
  - en: A Prometheus dropped the address of alertmanager-2 too early. Put it back on both and reload them. Then start alertmanager-2 and stop it again.
    de: Ein Prometheus hat die Adresse von alertmanager-2 zu früh verloren. Schreib sie bei beiden zurück und lade neu. Dann starte alertmanager-2 und stoppe ihn wieder.
  - en: alertmanager-1 and alertmanager-3 do not see each other. Start both, then start and stop alertmanager-2 again.
    de: alertmanager-1 und alertmanager-3 sehen einander nicht. Starte beide. Dann starte und stoppe alertmanager-2 noch einmal.
  - en: The other two have the notification log, so they know that the webhook was notified.
    de: Die anderen zwei haben das Benachrichtigungsprotokoll und wissen daher, dass der Webhook benachrichtigt wurde.
  - en: The webhook received a notification. {{do again}}, and stop only alertmanager-2.
    de: Der Webhook hat eine Benachrichtigung erhalten. {{do again}}, und stoppe nur alertmanager-2.
  - en: Remove the old address
    de: Die alte Adresse entfernen
  - en: "**alertmanager-2** is stopped, but both Prometheus servers still try to send alerts to it. Make them send only to the two Alertmanagers that are left."
    de: "**alertmanager-2** ist gestoppt, aber beide Prometheus-Server versuchen noch, ihm Alarme zu senden. Sorge dafür, dass sie nur noch an die zwei übrigen Alertmanager senden."
  - en: The old address goes last, after the old Alertmanager has stopped.
    de: Die alte Adresse fällt zuletzt weg, wenn der alte Alertmanager gestoppt ist.
  - en: Both have only the two current addresses
    de: Beide haben nur die zwei aktuellen Adressen
  - en: Both Prometheus servers send alerts to alertmanager-1 and alertmanager-3. Keep the old machine on until then. Since Prometheus 3.10, such a reload first sends the waiting alerts to the old address. If that machine does not answer, new alerts wait, too.
    de: Beide Prometheus-Server senden Alarme an alertmanager-1 und alertmanager-3. Lass die alte Maschine bis dahin eingeschaltet. Seit Prometheus 3.10 sendet so ein Neuladen zuerst die wartenden Alarme an die alte Adresse. Antwortet diese Maschine nicht, warten auch neue Alarme.
  - en: A Prometheus still has the address of alertmanager-2. Each alert that it sends there fails.
    de: Ein Prometheus hat noch die Adresse von alertmanager-2. Jeder Alarm, den es dorthin sendet, schlägt fehl.
  - en: Both need the addresses of alertmanager-1 and alertmanager-3. When both files are right, {{do reload prometheus-1 prometheus-2}}.
    de: Beide brauchen die Adressen von alertmanager-1 und alertmanager-3. Wenn beide Dateien richtig sind, {{do reload prometheus-1 prometheus-2}}.
  - en: Which peer has failed?
    de: Welcher Peer ist ausgefallen?
  - en: On **alertmanager-3**, the metric `alertmanager_cluster_failed_peers` is 1 now. If you have an alert on this metric, it will fire.
    de: Bei **alertmanager-3** ist die Metrik `alertmanager_cluster_failed_peers` jetzt 1. Wenn du einen Alarm auf diese Metrik hast, feuert er.
  - en: Even a peer that left on purpose counts as failed for six hours.
    de: Auch ein absichtlich gestoppter Peer gilt sechs Stunden lang als ausgefallen.
  - en: The failed peer
    de: Der ausgefallene Peer
  - en: Why is it 1?
    de: Warum ist sie 1?
  - en: alertmanager-3 still counts alertmanager-2
    de: alertmanager-3 zählt alertmanager-2 noch mit
  - en: alertmanager-3 cannot reach alertmanager-1
    de: alertmanager-3 erreicht alertmanager-1 nicht
  - en: alertmanager-3 missed one update in the move
    de: alertmanager-3 hat beim Umzug ein Update verpasst
  - en: alertmanager-1 and alertmanager-3 see 2 members, so they reach each other.
    de: alertmanager-1 und alertmanager-3 sehen 2 Mitglieder, also erreichen sie einander.
  - en: The metric counts peers, not data. Which Alertmanager has left the cluster?
    de: Die Metrik zählt Peers, keine Daten. Welcher Alertmanager hat das Cluster verlassen?
  - en: Yes. The others keep trying to reach it for 6 hours. Silence that alert. Or remove the old address from every --cluster.peer, and restart the Alertmanagers one after the other.
    de: Ja. Die anderen versuchen 6 Stunden lang weiter, ihn zu erreichen. Schalte diesen Alarm stumm. Oder entferne die alte Adresse aus jedem --cluster.peer und starte die Alertmanager nacheinander neu.
  - en: Test alertmanager-3 alone
    de: alertmanager-3 allein testen
  - en: Can the new Alertmanager do the work alone? {{do stop alertmanager-1}}. Then {{do start app}}, and wait for the “resolved” notification.
    de: Schafft der neue Alertmanager die Arbeit allein? {{do stop alertmanager-1}}. Dann {{do start app}} und warte auf die Benachrichtigung „resolved“.
  - en: The new Alertmanager can send “resolved” for an alert from before the move.
    de: Der neue Alertmanager kann „resolved“ für einen Alarm von vor dem Umzug senden.
  - en: alertmanager-3 sends “resolved”
    de: alertmanager-3 sendet „resolved“
  - en: alertmanager-3 sent “resolved” without the help of a peer.
    de: alertmanager-3 hat „resolved“ ohne die Hilfe eines Peers gesendet.
  - en: alertmanager-1 is running, so alertmanager-3 was not alone. {{do again}}, and stop alertmanager-1 before you start app.
    de: alertmanager-1 läuft, also war alertmanager-3 nicht allein. {{do again}}, und stoppe alertmanager-1, bevor du app startest.
  - en: alertmanager-1 was still running and sent “resolved”. {{do again}}, and stop alertmanager-1 before you start app.
    de: alertmanager-1 lief noch und hat „resolved“ gesendet. {{do again}} und stoppe alertmanager-1, bevor du app startest.
  - en: alertmanager-3 sent no “resolved” in time. {{do again}}.
    de: alertmanager-3 hat nicht rechtzeitig „resolved“ gesendet. {{do again}}.
  - en: Break the app again
    de: Die App fällt wieder aus
  - en: "{{do stop app}}. Now alertmanager-3 has to report a new alert."
    de: "{{do stop app}}. Jetzt muss alertmanager-3 einen neuen Alarm melden."
  - en: A move is proven when the new Alertmanager has sent a notification itself.
    de: Ein Umzug ist bewiesen, wenn der neue Alertmanager selbst benachrichtigt hat.
  - en: One notification from alertmanager-3
    de: Eine Benachrichtigung von alertmanager-3
  - en: It came {{elapsed}} after the stop. The move is complete.
    de: Sie kam {{elapsed}} nach dem Stopp. Der Umzug ist fertig.
  - en: alertmanager-1 is running, so alertmanager-3 was not alone. {{do again}}, and stop alertmanager-1 before you stop app.
    de: alertmanager-1 läuft, also war alertmanager-3 nicht allein. {{do again}}, und stoppe alertmanager-1, bevor du app stoppst.
  - en: The webhook received {{count}} notifications from alertmanager-3. Exactly 1 is right.
    de: Der Webhook hat {{count}} Benachrichtigungen von alertmanager-3 erhalten. Richtig ist genau 1.
  - en: 'Three places must know the new address: - the cluster: the new Alertmanager joins it when it starts - every Prometheus: it needs both addresses until the old Alertmanager has stopped, or the old one sends a false “resolved” - the flag `--cluster.peer` of the other Alertmanagers A DNS name in that flag is looked up again every 15 seconds, so it can move with the machine.'
    de: |-
      Drei Stellen müssen die neue Adresse kennen:

      - das Cluster: Der neue Alertmanager tritt ihm beim Start bei
      - jedes Prometheus: Es braucht beide Adressen, bis der alte Alertmanager gestoppt ist, sonst sendet dieser ein falsches „resolved“
      - das Flag `--cluster.peer` der anderen Alertmanager

      Ein DNS-Name in diesem Flag wird alle 15 Sekunden neu nachgeschlagen und kann daher mit umziehen.
  - en: No Alertmanager is running, so nobody can notify. {{do again}}, and stop only alertmanager-2.
    de: Kein Alertmanager läuft, also kann niemand benachrichtigen. {{do again}} und stopp nur alertmanager-2.
  - en: No Alertmanager is running, so nobody can notify. {{do again}}.
    de: Kein Alertmanager läuft, also kann niemand benachrichtigen. {{do again}}.
  - en: Both Prometheus servers dropped alertmanager-2 too early. {{do again}}, and keep its address.
    de: Beide Prometheus-Server haben alertmanager-2 zu früh entfernt. {{do again}} und behalte seine Adresse.
  - en: The webhook received a notification, although nothing has changed for the app. {{do again}}.
    de: Der Webhook hat eine Benachrichtigung erhalten, obwohl sich bei der App nichts geändert hat. {{do again}}.
  - en: alertmanager-1 started without the new address. Change the flag, then restart it once more.
    de: alertmanager-1 ist ohne die neue Adresse gestartet. Ändere das Flag und starte ihn noch einmal neu.
  - en: A Prometheus no longer sends alerts to alertmanager-2, which is still running. alertmanager-2 will soon send a false “resolved” if the other Prometheus does the same. Put its address back and reload.
    de: Ein Prometheus sendet alertmanager-2 keine Alarme mehr, und der läuft noch. alertmanager-2 meldet bald ein falsches „resolved“, wenn der andere Prometheus es auch so macht. Schreib seine Adresse zurück und lade neu.
  - en: A copy of your cluster survives failures
    de: Eine Kopie deines Clusters übersteht Ausfälle
  - en: Each alert arrived once, whichever server was killed.
    de: Jeder Alarm kam einmal an, egal welcher Server abgeschossen wurde.
  - en: In `prometheus.yml` of both Prometheus servers, delete the line `- alertmanager-2:9093`. {{do reload prometheus-1 prometheus-2}}.
    de: Lösche in `prometheus.yml` beider Prometheus-Server die Zeile `- alertmanager-2:9093`. {{do reload prometheus-1 prometheus-2}}.
  - en: A Prometheus lacks alertmanager-1:9093 or alertmanager-3:9093. Put that line back, and reload.
    de: Einem Prometheus fehlt alertmanager-1:9093 oder alertmanager-3:9093. Füge die Zeile wieder ein und lade neu.
  - en: Each alert arrived, also when only alertmanager-3 was left.
    de: Jeder Alarm kam an, auch als nur alertmanager-3 übrig war.
  - en: In `prometheus.yml`, add the line `- alertmanager-3:9093` under `alerting`, indented like the other two addresses. {{do reload NODE}}, and do the same on the other Prometheus.
    de: Füge in `prometheus.yml` unter `alerting` die Zeile `- alertmanager-3:9093` ein, eingerückt wie die anderen zwei Adressen. {{do reload NODE}} und mach dasselbe beim anderen Prometheus.
  - en: The copy ran without alertmanager-2, and each alert arrived once.
    de: Die Kopie lief ohne alertmanager-2, und jeder Alarm kam einmal an.
  - en: "Change `--cluster.peer` to `alertmanager-3:9094`: {{do flag alertmanager-1 cluster.peer=alertmanager-3:9094}}. Then {{do restart alertmanager-1}}."
    de: "Ändere `--cluster.peer` in `alertmanager-3:9094`: {{do flag alertmanager-1 cluster.peer=alertmanager-3:9094}}. Dann {{do restart alertmanager-1}}."
  - en: alertmanager-3 is to replace alertmanager-2, while an alert is firing and nothing may get lost.
    de: alertmanager-3 soll alertmanager-2 ersetzen, während ein Alarm feuert und nichts verloren gehen darf.
  - en: In a safe move, the new Alertmanager joins and gets alerts before the old one leaves.
    de: Bei einem sicheren Umzug tritt der neue Alertmanager bei und erhält Alarme, bevor der alte geht.
  - en: We added alertmanager-3 to the configuration of both Prometheus servers.
    de: Wir haben alertmanager-3 in die Konfiguration beider Prometheus-Server eingetragen.
  - en: We restarted alertmanager-1 with alertmanager-3 as its peer.
    de: Wir haben alertmanager-1 mit alertmanager-3 als Peer neu gestartet.
  - en: We removed alertmanager-2 from the configuration of both Prometheus servers.
    de: Wir haben alertmanager-2 aus der Konfiguration beider Prometheus-Server entfernt.
  - en: On alertmanager-3, the metric alertmanager_cluster_failed_peers is 1 now.
    de: Auf alertmanager-3 ist die Metrik alertmanager_cluster_failed_peers jetzt 1.
  - en: These are the addresses to which prometheus-1 sends its alerts. `alertmanager-3` is missing until you add it, although it is in the cluster.
    de: An diese Adressen sendet prometheus-1 seine Alarme. `alertmanager-3` fehlt, bis du ihn einträgst, obwohl er im Cluster ist.
  - en: "A Prometheus could not deliver an alert after the last reload. Its log names the address and the error."
    de: "Ein Prometheus konnte nach dem letzten Neuladen einen Alarm nicht zustellen. Sein Log nennt die Adresse und den Fehler."
  - en: An alert has been firing all the time, but the new Alertmanager does not have it.
    de: Ein Alarm feuert die ganze Zeit, aber der neue Alertmanager hat ihn nicht.
  - en: "alertmanager-1 has not found alertmanager-3 since its start. {{do log alertmanager-1}} to see why."
    de: "alertmanager-1 hat alertmanager-3 seit seinem Start nicht gefunden. {{do log alertmanager-1}}, um den Grund zu sehen."
  - en: A silence hides other alerts, too. Expire it, and silence only alertname="Backup".
    de: Eine Silence verbirgt auch andere Alarme. Beende sie und schalte nur alertname="Backup" stumm.
  - en: This silence covers only some Backup alerts. Create one with only the matcher alertname="Backup".
    de: Diese Silence gilt nur für einige Backup-Alarme. Erstelle eine, die nur den Matcher alertname="Backup" hat.
