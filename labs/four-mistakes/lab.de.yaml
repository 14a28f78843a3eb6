language: de
made_by: model
texts:
  - en: Four mistakes in valid files
    de: Vier Fehler in gültigen Dateien
  - en: Know where each of them can be seen before something fails
    de: Wissen, wo man jeden davon sieht, bevor etwas ausfällt
  - en: both Alertmanagers are ready
    de: beide Alertmanager sind bereit
  - en: both Prometheus servers scrape the app
    de: beide Prometheus-Server scrapen die App
  - en: the webhook has its first notification
    de: der Webhook hat seine erste Benachrichtigung
  - en: The two Alertmanagers are one cluster now. Each learns which notifications the other has sent.
    de: Die zwei Alertmanager sind jetzt ein Cluster. Jeder erfährt, welche Benachrichtigungen der andere gesendet hat.
  - en: Does this pair survive a failure?
    de: Übersteht dieses Paar einen Ausfall?
  - en: Two Prometheus servers and two Alertmanagers are running. No program refused its files, and each Prometheus lists two active Alertmanagers. In a moment you stop **alertmanager-1**, and then **app**.
    de: Zwei Prometheus-Server und zwei Alertmanager laufen. Kein Programm hat seine Dateien abgelehnt, und jedes Prometheus nennt zwei aktive Alertmanager. Gleich stoppst du **alertmanager-1** und danach **app**.
  - en: Notifications about the app
    de: Benachrichtigungen über die App
  - en: How many notifications about the app will arrive?
    de: Wie viele Benachrichtigungen über die App kommen an?
  - en: Noted. Let's try it.
    de: Notiert. Probieren wir es aus.
  - en: Test the pair
    de: Das Paar testen
  - en: "{{do stop alertmanager-1}}. After that, {{do stop app}}. Watch the webhook."
    de: "{{do stop alertmanager-1}}. {{do stop app}}. Beobachte den Webhook."
  - en: Two running Alertmanagers do not prove that a pair survives a failure.
    de: Zwei laufende Alertmanager beweisen nicht, dass ein Paar einen Ausfall übersteht.
  - en: How often the webhook is notified about the app
    de: Wie oft der Webhook über die App benachrichtigt wird
  - en: The app is down, and nobody was notified, although alertmanager-2 is running. The notification at the webhook is an older one.
    de: Die App ist ausgefallen, und niemand wurde benachrichtigt, obwohl alertmanager-2 läuft. Die Benachrichtigung beim Webhook ist eine ältere.
  - en: alertmanager-1 is running, so it notified. {{do again}}, and stop alertmanager-1 before you stop app.
    de: alertmanager-1 läuft, also hat er benachrichtigt. {{do again}}, und stoppe alertmanager-1, bevor du app stoppst.
  - en: An Alertmanager had the alert. {{do again}}, and stop alertmanager-1 before you stop app.
    de: Ein Alertmanager hatte den Alarm. {{do again}}, und stoppe alertmanager-1, bevor du app stoppst.
  - en: You stopped app first, so alertmanager-1 was still running. {{do again}}, and stop alertmanager-1 first.
    de: Du hast app zuerst gestoppt, also lief alertmanager-1 noch. {{do again}}, und stoppe alertmanager-1 zuerst.
  - en: Everything else is running
    de: Alles andere läuft
  - en: A pair should survive the loss of one Alertmanager.
    de: Ein Paar sollte den Ausfall eines Alertmanagers überstehen.
  - en: This test needs all programs except alertmanager-1. {{do again}}, and stop only alertmanager-1 and app.
    de: Dieser Test braucht alle Programme außer alertmanager-1. {{do again}}, und stoppe nur alertmanager-1 und app.
  - en: Start everything again
    de: Alles wieder starten
  - en: "{{do start app}}. {{do start alertmanager-1}}. After that, you look for the mistakes."
    de: "{{do start app}}. {{do start alertmanager-1}}. Danach suchst du die Fehler."
  - en: Every node can be up and ready while the pair is still broken.
    de: Jeder Knoten kann laufen und bereit sein, und das Paar ist trotzdem kaputt.
  - en: Everything is running
    de: Alles läuft
  - en: app is still stopped. Start it.
    de: app ist noch gestoppt. Starte sie.
  - en: Not all programs are running and ready yet.
    de: Noch nicht alle Programme laufen und sind bereit.
  - en: Find the four mistakes
    de: Die vier Fehler finden
  - en: |-
      Four of the nine parts below have a mistake. **app** is healthy, and alone on its machine. The Prometheus servers share a machine and its disk.

      Collect evidence, also from the second server of each pair:

      - {{do targets prometheus-1}}.
      - {{do log prometheus-1}}.
      - {{do flag prometheus-1}}.
      - {{do alerts alertmanager-1}}.
      - {{do peers alertmanager-1}}.

      Each wrong choice costs points.
    de: |-
      Vier der neun Teile unten haben einen Fehler. **app** ist gesund und allein auf ihrer Maschine. Die Prometheus-Server teilen sich eine Maschine und deren Festplatte.

      Sammle Belege, auch beim zweiten Server jedes Paars:

      - {{do targets prometheus-1}}.
      - {{do log prometheus-1}}.
      - {{do flag prometheus-1}}.
      - {{do alerts alertmanager-1}}.
      - {{do peers alertmanager-1}}.

      Jede falsche Wahl kostet Punkte.
  - en: A setting can be valid and still be wrong for your cluster.
    de: Eine Einstellung kann gültig und für dein Cluster trotzdem falsch sein.
  - en: The four mistakes
    de: Die vier Fehler
  - en: Which parts have a mistake?
    de: Welche Teile haben einen Fehler?
  - en: How alerts reach alertmanager-1
    de: Wie Alarme zu alertmanager-1 kommen
  - en: How alerts reach alertmanager-2
    de: Wie Alarme zu alertmanager-2 kommen
  - en: Which rules Prometheus loads
    de: Welche Regeln Prometheus lädt
  - en: Which targets Prometheus scrapes
    de: Welche Targets Prometheus scrapt
  - en: Where Prometheus stores its data
    de: Wo Prometheus seine Daten speichert
  - en: How Alertmanager groups alerts
    de: Wie Alertmanager Alarme gruppiert
  - en: How often Alertmanager sends reminders
    de: Wie oft Alertmanager erinnert
  - en: How notifications reach the webhook
    de: Wie Benachrichtigungen zum Webhook kommen
  - en: How the Alertmanagers find each other
    de: Wie die Alertmanager einander finden
  - en: alertmanager-1 has the firing alert, so alerts do reach it.
    de: alertmanager-1 hat den feuernden Alarm, also erreichen ihn die Alarme.
  - en: Both Prometheus servers should have the same rules. Alertmanager makes one notification of their two alerts.
    de: Beide Prometheus-Server sollen dieselben Regeln haben. Alertmanager macht aus ihren zwei Alarmen eine Benachrichtigung.
  - en: It sends one notification for each instance. That is fine, because both Alertmanagers group alike.
    de: Er sendet eine Benachrichtigung pro Instanz. Das ist in Ordnung, weil beide Alertmanager gleich gruppieren.
  - en: A reminder every 4 hours is the default, and loses no alert.
    de: Eine Erinnerung alle 4 Stunden ist der Standard und verliert keinen Alarm.
  - en: The webhook has received a notification, so that part works.
    de: Der Webhook hat eine Benachrichtigung erhalten, also funktioniert dieser Teil.
  - en: The settings behind all four are valid, so Prometheus and Alertmanager accepted them.
    de: Die Einstellungen hinter allen vieren sind gültig, also haben Prometheus und Alertmanager sie angenommen.
  - en: Which address in the log of Prometheus keeps failing, and which one was meant? And which target has never answered?
    de: Welche Adresse im Log von Prometheus scheitert immer wieder, und welche war gemeint? Und welches Target hat nie geantwortet?
  - en: Both Prometheus servers have the same flags. Which flag must be different on one machine? And how does **alertmanager-2** find its peer?
    de: Beide Prometheus-Server haben dieselben Flags. Welches muss auf einer Maschine verschieden sein? Und wie findet **alertmanager-2** seinen Peer?
  - en: Where can you see them?
    de: Wo sieht man sie?
  - en: |-
      You can see each mistake before something fails. Which sign would you show a colleague?

      Prometheus normally locks its data directory, so that a second one cannot use it. These two behave like the package of Debian 12, which takes no lock.
    de: |-
      Du kannst jeden Fehler sehen, bevor etwas ausfällt. Welches Anzeichen würdest du einem Kollegen zeigen?

      Normalerweise sperrt Prometheus sein Datenverzeichnis, damit kein zweites es benutzen kann. Diese beiden verhalten sich wie das Paket von Debian 12, das keine Sperre setzt.
  - en: Each of these mistakes is visible before an outage, if you look.
    de: Jeder dieser Fehler ist vor einem Ausfall zu sehen, wenn du hinschaust.
  - en: The path of alerts
    de: Der Weg der Alarme
  - en: One address for alerts is wrong. Where do you see it?
    de: Eine Adresse für Alarme ist falsch. Wo siehst du das?
  - en: alertmanager-2 has an empty list of alerts
    de: alertmanager-2 hat eine leere Alarmliste
  - en: Prometheus lists an Alertmanager as inactive
    de: Prometheus nennt einen Alertmanager inaktiv
  - en: promtool reports an error for the file
    de: promtool meldet einen Fehler für die Datei
  - en: Prometheus lists both as active. Active means only that the address is in the list.
    de: Prometheus nennt beide aktiv. Aktiv heißt nur, dass die Adresse in der Liste steht.
  - en: For promtool, this is an address like any other. It does not check who answers there.
    de: Für promtool ist das eine Adresse wie jede andere. Es prüft nicht, wer dort antwortet.
  - en: Yes. An alert is firing right now, and alertmanager-2 does not have it.
    de: Ja. Gerade feuert ein Alarm, und alertmanager-2 hat ihn nicht.
  - en: The data
    de: Die Daten
  - en: Two Prometheus servers write to the same directory. Where do you see it?
    de: Zwei Prometheus-Server schreiben in dasselbe Verzeichnis. Wo siehst du das?
  - en: In the flags of the two servers
    de: In den Flags der beiden Server
  - en: In a start error of the second one
    de: In einem Startfehler des zweiten
  - en: In the target list of one server
    de: In der Zielliste eines Servers
  - en: That would happen with a lock on the directory. These two take none, and both are running.
    de: Das würde mit einer Sperre auf dem Verzeichnis passieren. Diese beiden setzen keine, und beide laufen.
  - en: Both scrape their targets. They damage each other's data on the disk.
    de: Beide scrapen ihre Targets. Auf der Platte beschädigen sie einander die Daten.
  - en: Yes. You see the damage only after a restart, when each one reads what the other has written.
    de: Ja. Den Schaden siehst du erst nach einem Neustart, wenn jeder liest, was der andere geschrieben hat.
  - en: The peers
    de: Die Peers
  - en: The Alertmanagers do not know each other. Where do you see it?
    de: Die Alertmanager kennen einander nicht. Wo siehst du das?
  - en: Each one sees only 1 member
    de: Jeder sieht nur 1 Mitglied
  - en: One of them never gets ready
    de: Einer von ihnen wird nie bereit
  - en: They refuse new silences
    de: Sie lehnen neue Silences ab
  - en: An Alertmanager without peers gets ready, too.
    de: Auch ein Alertmanager ohne Peers wird bereit.
  - en: They accept silences, but do not share them.
    de: Sie nehmen Silences an, teilen sie aber nicht.
  - en: Yes. The metric alertmanager_cluster_members is 1 on both.
    de: Ja. Die Metrik alertmanager_cluster_members ist bei beiden 1.
  - en: The targets
    de: Die Targets
  - en: Prometheus scrapes a program that nobody has installed. Where do you see it?
    de: Prometheus scrapt ein Programm, das niemand installiert hat. Wo siehst du das?
  - en: An alert is firing all the time
    de: Ein Alarm feuert die ganze Zeit
  - en: The rule is marked as broken
    de: Die Regel ist als kaputt markiert
  - en: Prometheus scrapes nothing
    de: Prometheus scrapt nichts
  - en: The rule works. Its expression is true for port 9100, where nothing answers.
    de: Die Regel funktioniert. Ihr Ausdruck ist wahr für Port 9100, wo niemand antwortet.
  - en: Prometheus scrapes two targets. Only one of them answers.
    de: Prometheus scrapt zwei Targets. Nur eines davon antwortet.
  - en: Yes. People who get used to one useless alert soon overlook a real one.
    de: Ja. Wer sich an einen nutzlosen Alarm gewöhnt, übersieht bald einen echten.
  - en: Repair the files
    de: Die Dateien reparieren
  - en: |-
      Two mistakes are in `prometheus.yml`. Repair them:

      - Alerts must reach both Alertmanagers. The log names the address that fails.
      - Prometheus must stop scraping the target where nothing is installed. Remove only the target, and keep its job. If you delete the whole job, its alert fires for five more minutes.

      {{do edit prometheus-1 prometheus.yml}}. After your change, {{do reload prometheus-1}}. Repeat both for **prometheus-2**.
    de: |-
      Zwei Fehler stehen in `prometheus.yml`. Repariere sie:

      - Alarme müssen beide Alertmanager erreichen. Das Log nennt die Adresse, die scheitert.
      - Prometheus darf das Target, auf dem nichts installiert ist, nicht mehr scrapen. Entferne nur das Target und behalte seinen Job. Löschst du den ganzen Job, feuert sein Alarm noch fünf Minuten.

      {{do edit prometheus-1 prometheus.yml}}. {{do reload prometheus-1}}, wenn du die Datei geändert hast. Wiederhole beides für **prometheus-2**.
  - en: A useless alert is best repaired at its cause, not hidden by the rule.
    de: Einen nutzlosen Alarm behebst du an der Ursache, statt ihn in der Regel zu verstecken.
  - en: Both send alerts to both Alertmanagers
    de: Beide senden Alarme an beide Alertmanager
  - en: Both Prometheus servers have the web ports of both Alertmanagers.
    de: Beide Prometheus-Server haben die Web-Ports beider Alertmanager.
  - en: A Prometheus refused its files and keeps the old configuration. Its log names the line with the mistake.
    de: Ein Prometheus hat seine Dateien abgelehnt und behält die alte Konfiguration. Sein Log nennt die Zeile mit dem Fehler.
  - en: Port 9094 is for gossip between Alertmanagers. Alerts go to port 9093.
    de: Port 9094 ist für Gossip zwischen Alertmanagern. Alarme gehen an Port 9093.
  - en: Both files have the new address. Keep the address of alertmanager-1 as well, and {{do reload prometheus-1 prometheus-2}}.
    de: Beide Dateien haben die neue Adresse. Behalte auch die Adresse von alertmanager-1 und {{do reload prometheus-1 prometheus-2}}.
  - en: Only one Prometheus has the right address. Repair the file of the other one, too.
    de: Nur ein Prometheus hat die richtige Adresse. Repariere auch die Datei des anderen.
  - en: No Prometheus sends alerts to alertmanager-2 yet.
    de: Noch kein Prometheus sendet Alarme an alertmanager-2.
  - en: The dead target and its alert are gone
    de: Das tote Target und sein Alarm sind weg
  - en: No alert is firing. Without the dead target, no rule has to ignore it.
    de: Kein Alarm feuert. Ohne das tote Target muss keine Regel es ausblenden.
  - en: Without the rule, nobody notices when the app is down. Put the rule back, and remove the target instead.
    de: Ohne die Regel merkt niemand, wenn die App ausfällt. Stell sie wieder her und entferne stattdessen das Target.
  - en: No Prometheus has the right address of alertmanager-2 yet. Compare it with the address that works.
    de: Noch kein Prometheus hat die richtige Adresse von alertmanager-2. Vergleiche sie mit der Adresse, die funktioniert.
  - en: app is stopped, so its alert is right. Start it.
    de: app ist gestoppt, also ist ihr Alarm berechtigt. Starte sie.
  - en: A Prometheus still has the target app:9100. Remove it on both. The rule is right, so leave it as it is.
    de: Ein Prometheus hat noch das Target app:9100. Entferne es bei beiden. Die Regel ist richtig, lass sie also unverändert.
  - en: The whole job is gone, so Prometheus still finds its last sample of “up” for five minutes. Wait, or {{do again}} and remove only the target.
    de: Der ganze Job ist weg, also findet Prometheus seinen letzten Messwert von „up“ noch fünf Minuten lang. Warte, oder {{do again}} und entferne nur das Target.
  - en: The target is gone. Its alert ends when Prometheus marks its series as stale, after a few scrape intervals.
    de: Das Target ist weg. Sein Alarm endet, wenn Prometheus seine Zeitreihen nach einigen Scrape-Intervallen als veraltet markiert.
  - en: A Prometheus still has an alert, or has not loaded its changed files yet.
    de: Ein Prometheus hat noch einen Alarm oder hat seine geänderten Dateien noch nicht geladen.
  - en: Repair the flags
    de: Die Flags reparieren
  - en: |-
      The other two mistakes are in the flags. Repair them:

      - Each Prometheus needs its own data directory.
      - The two Alertmanagers must form one cluster.

      Choose the node to change. {{do flag NODE NAME=VALUE}}. After your change, {{do restart NODE}}.
    de: |-
      Die anderen zwei Fehler stehen in den Flags. Repariere sie:

      - Jedes Prometheus braucht sein eigenes Datenverzeichnis.
      - Die zwei Alertmanager müssen ein Cluster bilden.

      Wähle den Knoten, den du ändern willst. {{do flag NODE NAME=VALUE}}. {{do restart NODE}}, wenn du die Flags geändert hast.
  - en: Prometheus servers must share no data directory. Alertmanagers must know each other.
    de: Prometheus-Server dürfen kein Datenverzeichnis teilen. Alertmanager müssen einander kennen.
  - en: Each Prometheus has its own directory
    de: Jedes Prometheus hat sein eigenes Verzeichnis
  - en: A Prometheus with a new directory starts without the old data.
    de: Ein Prometheus mit einem neuen Verzeichnis beginnt ohne die alten Daten.
  - en: The flags are right, but a Prometheus is still running with the old one. {{do restart NODE}}.
    de: Die Flags sind richtig, aber ein Prometheus läuft noch mit dem alten. {{do restart NODE}}.
  - en: That is still the directory of prometheus-1.
    de: Das ist noch das Verzeichnis von prometheus-1.
  - en: Both still write to the same directory.
    de: Beide schreiben noch in dasselbe Verzeichnis.
  - en: The cluster has 2 members
    de: Das Cluster hat 2 Mitglieder
  - en: They are one cluster. In production, each Alertmanager should have the addresses of all its peers.
    de: Sie sind ein Cluster. Im echten Betrieb sollte jeder Alertmanager die Adressen aller seiner Peers haben.
  - en: Port 9093 is for the web page and for alerts. Alertmanagers reach each other on port 9094.
    de: Port 9093 ist für die Webseite und für Alarme. Untereinander sprechen Alertmanager auf Port 9094.
  - en: The flag is right. Restart this Alertmanager, and wait until it is ready.
    de: Das Flag ist richtig. Starte diesen Alertmanager neu und warte, bis er bereit ist.
  - en: Each Alertmanager still sees only 1 member.
    de: Jeder Alertmanager sieht noch nur 1 Mitglied.
  - en: Repeat the test
    de: Den Test wiederholen
  - en: Repeat the first test. {{do stop alertmanager-1}}. After that, {{do stop app}}.
    de: "Wiederhole den ersten Test. {{do stop alertmanager-1}}. {{do stop app}}."
  - en: The test that revealed the problem also proves the repair.
    de: Der Test, der das Problem gezeigt hat, beweist auch die Reparatur.
  - en: One notification from alertmanager-2
    de: Eine Benachrichtigung von alertmanager-2
  - en: alertmanager-2 sent one notification, {{elapsed}} after the stop. Now the pair survives the loss of one Alertmanager.
    de: alertmanager-2 sendete eine Benachrichtigung, {{elapsed}} nach dem Stopp. Jetzt übersteht das Paar den Verlust eines Alertmanagers.
  - en: alertmanager-1 is running, so it may notify first. {{do again}}, and stop alertmanager-1 before you stop app.
    de: alertmanager-1 läuft und benachrichtigt vielleicht zuerst. {{do again}}, und stoppe alertmanager-1, bevor du app stoppst.
  - en: alertmanager-2 sent {{count}} notifications. {{do again}}.
    de: alertmanager-2 hat {{count}} Benachrichtigungen gesendet. {{do again}}.
  - en: |-
      Valid files can still make a broken pair, so test yours with a real failure.

      `promtool check config` and `amtool check-config` read one file at a time. They find none of the four mistakes, because each file is valid.

      `halab check` reads all files together and finds three of them. No program can know that nobody has installed a node_exporter.
    de: |-
      Auch gültige Dateien können ein kaputtes Paar ergeben. Teste deines deshalb mit einem echten Ausfall.

      `promtool check config` und `amtool check-config` lesen immer nur eine Datei. Sie finden keinen der vier Fehler, denn jede Datei ist gültig.

      `halab check` liest alle Dateien zusammen und findet drei davon. Dass niemand einen node_exporter installiert hat, kann kein Programm wissen.
  - en: The new flag is in use. Wait until both Alertmanagers are ready.
    de: Das neue Flag wird benutzt. Warte, bis beide Alertmanager bereit sind.
  - en: Your rules report failures in a copy of the cluster
    de: Deine Regeln melden Ausfälle in einer Kopie des Clusters
  - en: Each Prometheus still reports a failed app.
    de: Jeder Prometheus meldet weiterhin eine ausgefallene App.
  - en: Under `alerting`, change `alertmanager-1:9094` to `alertmanager-2:9093`. Delete the line `- app:9100`. Do this on both Prometheus servers, then {{do reload prometheus-1 prometheus-2}}.
    de: Ändere unter `alerting` `alertmanager-1:9094` in `alertmanager-2:9093`. Lösche die Zeile `- app:9100`. Mach das bei beiden Prometheus-Servern und {{do reload prometheus-1 prometheus-2}}.
  - en: A copy of your cluster survives failures
    de: Eine Kopie deines Clusters übersteht Ausfälle
  - en: Each alert arrived once, whichever server was killed.
    de: Jeder Alarm kam einmal an, egal welcher Server abgeschossen wurde.
  - en: On **prometheus-2**, set `--storage.tsdb.path=/data-2`. On **alertmanager-2**, add `--cluster.peer=alertmanager-1:9094`. {{do restart prometheus-2 alertmanager-2}}.
    de: Setze bei **prometheus-2** `--storage.tsdb.path=/data-2`. Füge bei **alertmanager-2** `--cluster.peer=alertmanager-1:9094` hinzu. {{do restart prometheus-2 alertmanager-2}}.
  - en: All programs are running again. The mistakes are still there.
    de: Alle Programme laufen wieder. Die Fehler sind noch da.
  - en: Valid files do not make a working pair. Only a test with a real failure shows that it works.
    de: Gültige Dateien machen noch kein funktionierendes Paar. Erst ein Test mit einem echten Ausfall zeigt, dass es funktioniert.
  - en: alertmanager-1 will stop, and then the app will fail.
    de: alertmanager-1 wird gestoppt, und dann fällt die App aus.
  - en: Each `errors_total` line is an address to which prometheus-1 failed to send alerts. Are these the addresses that you expect?
    de: Jede Zeile mit `errors_total` ist eine Adresse, an die prometheus-1 Alarme nicht senden konnte. Sind das die Adressen, die du erwartest?
  - en: In `prometheus.yml`, the lines are the second target under `alerting`, and the target of the job `node`.
    de: In `prometheus.yml` sind es das zweite Target unter `alerting` und das Target des Jobs `node`.
  - en: The flags are `--storage.tsdb.path` of **prometheus-2**, and `--cluster.peer`, which **alertmanager-2** lacks.
    de: Die Flags sind `--storage.tsdb.path` von **prometheus-2** und `--cluster.peer`, das **alertmanager-2** fehlt.
  - en: "A Prometheus could not deliver an alert after the last reload. Its log names the address and the error."
    de: "Ein Prometheus konnte nach dem letzten Neuladen einen Alarm nicht zustellen. Sein Log nennt die Adresse und den Fehler."
  - en: "Both Prometheus servers use the new file. Wait until both have sent their alerts again."
    de: "Beide Prometheus-Server nutzen die neue Datei. Warte, bis beide ihre Alarme erneut geschickt haben."
  - en: "Every file is valid.\nEvery server is running."
    de: "Jede Datei ist gültig.\nJeder Server läuft."
  - en: Does that mean that your phone will ring?
    de: Heißt das, dass dein Telefon klingeln wird?
  - en: Ask who runs `promtool check config` in CI. People take that for a test of the cluster, but it checks one server's files.
    de: Frag, wer `promtool check config` in der CI ausführt. Viele halten das für einen Test des Clusters, aber es prüft die Dateien eines Servers.
  - en: We have two servers of each kind, and one notification has already arrived.
    de: Wir haben zwei Server jeder Art, und eine Benachrichtigung ist schon angekommen.
  - en: We will return to this alert. It seems to prove that alerting works, but it proves only one path.
    de: Auf diesen Alarm kommen wir zurück. Er scheint zu beweisen, dass die Alarmierung funktioniert, beweist aber nur einen Weg.
  - en: Alerts must go to port 9093 of every Alertmanager.
    de: Alarme müssen an Port 9093 jedes Alertmanagers gehen.
  - en: "`promtool check config` finds none of the four. `halab check` reads all files together and finds three, but no linter replaces the test."
    de: "`promtool check config` findet keinen der vier. `halab check` liest alle Dateien zusammen und findet drei, aber kein Linter ersetzt den Test."
  - en: Take a show of hands for 0, 1 and 2. Most people say 1, because one Alertmanager is left.
    de: Lass für 0, 1 und 2 abstimmen. Die meisten sagen 1, weil ein Alertmanager übrig bleibt.
  - en: We will stop alertmanager-1, and then the app.
    de: Wir werden alertmanager-1 stoppen und dann die App.
  - en: Many tests only stop a server. Without a new alert, that proves nothing.
    de: Viele Tests stoppen nur einen Server. Ohne neuen Alarm beweist das nichts.
  - en: The alert fires, but it never reaches alertmanager-2. Nobody is notified of it.
    de: Der Alarm feuert, erreicht alertmanager-2 aber nie. Niemand erfährt davon.
  - en: Each Prometheus lists two active Alertmanagers. People read that as reachable, but it means only that the address is known.
    de: Jeder Prometheus listet zwei aktive Alertmanager. Viele lesen das als erreichbar, aber es heißt nur, dass die Adresse bekannt ist.
  - en: We will start both again, and look for four mistakes.
    de: Wir werden beide wieder starten und vier Fehler suchen.
  - en: Collect guesses. People suspect alertmanager-2, but it never got an alert to send.
    de: Sammle Vermutungen. Viele verdächtigen alertmanager-2, aber er hat nie einen Alarm bekommen.
  - en: Mistake 1
    de: Fehler 1
  - en: Both addresses name alertmanager-1. alertmanager-2 is missing.
    de: Beide Adressen nennen alertmanager-1. alertmanager-2 fehlt.
  - en: This mistake lost our alert. Port 9094 looks like a second Alertmanager, but it is the gossip port of the first.
    de: Dieser Fehler hat unseren Alarm gekostet. Port 9094 sieht aus wie ein zweiter Alertmanager, ist aber der Gossip-Port des ersten.
  - en: "“up” of each target"
    de: "„up“ jedes Targets"
  - en: Mistake 2
    de: Fehler 2
  - en: The target app:9100 has never answered. Its line stays at 0.
    de: Das Target app:9100 hat nie geantwortet. Seine Linie bleibt bei 0.
  - en: Nobody installed node_exporter, which explains the first notification. Such an alert seems harmless, but teaches people to ignore alerts.
    de: Niemand hat node_exporter installiert, daher die erste Benachrichtigung. So ein Alarm wirkt harmlos, gewöhnt aber daran, Alarme zu ignorieren.
  - en: Mistake 3, on a shared disk
    de: Fehler 3, auf einer gemeinsamen Platte
  - en: That gives damaged data, and not a shared history. A lock normally prevents it, but Debian 12's package takes none.
    de: Das ergibt beschädigte Daten, keinen gemeinsamen Verlauf. Normalerweise verhindert das eine Sperre, aber das Paket von Debian 12 setzt keine.
  - en: Mistake 4
    de: Fehler 4
  - en: Each Alertmanager sees only itself. There is no gossip between them.
    de: Jeder Alertmanager sieht nur sich selbst. Zwischen ihnen gibt es keinen Gossip.
  - en: They do not find each other without `--cluster.peer`. If we repaired only the address, every notification would come twice.
    de: Ohne `--cluster.peer` finden sie einander nicht. Würden wir nur die Adresse reparieren, käme jede Benachrichtigung doppelt.
  - en: The repair of mistakes 1 and 2
    de: Die Reparatur der Fehler 1 und 2
  - en: We will reload both servers with the right address, and without the dead target.
    de: Wir werden beide Server neu laden, mit der richtigen Adresse und ohne das tote Target.
  - en: Alerts go to port 9093. People like to exclude a dead target in the rule, but the rule was right.
    de: Alarme gehen an Port 9093. Viele schließen ein totes Target in der Regel aus, aber die Regel war richtig.
  - en: The repair of mistakes 3 and 4
    de: Die Reparatur der Fehler 3 und 4
  - en: alertmanager-2 gets a peer, and prometheus-2 its own directory. We will restart both.
    de: alertmanager-2 bekommt einen Peer, prometheus-2 ein eigenes Verzeichnis. Wir werden beide neu starten.
  - en: Here port 9094 is right. A reload is not enough, because flags are read only at the start.
    de: Hier ist Port 9094 richtig. Neu laden genügt nicht, denn Flags werden nur beim Start gelesen.
  - en: Now the Alertmanagers see each other. We will stop alertmanager-1 and the app again.
    de: Jetzt sehen sich die Alertmanager. Wir werden wieder alertmanager-1 und die App stoppen.
  - en: It is tempting to stop here. But two members do not prove that alerts reach both.
    de: Es ist verlockend, hier aufzuhören. Aber zwei Mitglieder beweisen nicht, dass Alarme beide erreichen.
  - en: This time, the alert reaches alertmanager-2.
    de: Diesmal erreicht der Alarm alertmanager-2.
  - en: The corrected address did this. People credit the new cluster, but gossip carries no alerts.
    de: Das liegt an der korrigierten Adresse. Viele schreiben es dem neuen Cluster zu, aber Gossip überträgt keine Alarme.
  - en: alertmanager-2 has notified, although alertmanager-1 is stopped.
    de: alertmanager-2 hat benachrichtigt, obwohl alertmanager-1 gestoppt ist.
  - en: The same test now passes. It covers only this server, so repeat it for the other three.
    de: Derselbe Test gelingt jetzt. Er deckt nur diesen Server ab, also wiederhole ihn für die anderen drei.
  - en: "Find mistakes in a pair that seems to work"
    de: "Fehler in einem Paar finden, das zu funktionieren scheint"
  - en: "Both write to one directory. A lock usually prevents that, but not in Debian 12 and 13."
    de: "Beide schreiben in ein Verzeichnis. Meist verhindert das eine Sperre, aber nicht in Debian 12 und 13."
