language: de
made_by: model
texts:
  - en: Four mistakes in valid files
    de: Vier Fehler in gültigen Dateien
  - en: Find mistakes that no program complains about
    de: Fehler finden, über die sich kein Programm beschwert
  - en: Know where each of them can be seen before something fails
    de: Wissen, wo man jeden davon sieht, bevor etwas ausfällt
  - en: both Alertmanagers are ready
    de: beide Alertmanager sind bereit
  - en: both Prometheus servers scrape the app
    de: beide Prometheus-Server scrapen die App
  - en: the webhook has a notification about app:9100
    de: der Webhook hat eine Benachrichtigung über app:9100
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
  - en: Stop **alertmanager-1**. Then stop **app**, and watch the webhook.
    de: Stoppe **alertmanager-1**. Dann stoppe **app** und beobachte den Webhook.
  - en: What the webhook receives
    de: Was der Webhook bekommt
  - en: The app is down, and nobody was notified. alertmanager-2 is running, but it never received an alert. The notification on the phone is an older one.
    de: Die App ist ausgefallen, und niemand wurde benachrichtigt. alertmanager-2 läuft, hat aber nie einen Alarm bekommen. Die Benachrichtigung auf dem Telefon ist eine ältere.
  - en: alertmanager-1 is running, so it notified. Try this step again, and stop alertmanager-1 before you stop app.
    de: alertmanager-1 läuft, also hat er benachrichtigt. Drücke „Schritt wiederholen“, und stoppe alertmanager-1, bevor du app stoppst.
  - en: An Alertmanager had the alert. Try this step again, and stop alertmanager-1 before you stop app.
    de: Ein Alertmanager hatte den Alarm. Drücke „Schritt wiederholen“, und stoppe alertmanager-1, bevor du app stoppst.
  - en: You stopped app first, so alertmanager-1 was still running. Try this step again, and stop alertmanager-1 first.
    de: Du hast app zuerst gestoppt, also lief alertmanager-1 noch. Drücke „Schritt wiederholen“, und stoppe alertmanager-1 zuerst.
  - en: Everything else is running
    de: Alles andere läuft
  - en: A pair should survive the loss of one Alertmanager.
    de: Ein Paar sollte den Ausfall eines Alertmanagers überstehen.
  - en: This test needs all programs except alertmanager-1. Try this step again, and stop only alertmanager-1 and app.
    de: Dieser Test braucht alle Programme außer alertmanager-1. Drücke „Schritt wiederholen“, und stoppe nur alertmanager-1 und app.
  - en: Start everything again
    de: Alles wieder starten
  - en: Start **app** and **alertmanager-1**. Then you look for the mistakes.
    de: Starte **app** und **alertmanager-1**. Danach suchst du die Fehler.
  - en: Everything is running
    de: Alles läuft
  - en: app is still stopped. Start it.
    de: app ist noch gestoppt. Starte sie.
  - en: Not all programs are running and ready yet.
    de: Noch nicht alle Programme laufen und sind bereit.
  - en: Find the four mistakes
    de: Die vier Fehler finden
  - en: Four wrong lines
    de: Vier falsche Zeilen
  - en: Which lines are wrong?
    de: Welche Zeilen sind falsch?
  - en: '- alertmanager-1:9093'
    de: '- alertmanager-1:9093'
  - en: '- alertmanager-1:9094'
    de: '- alertmanager-1:9094'
  - en: '- rules.yml'
    de: '- rules.yml'
  - en: "- app:9100"
    de: "- app:9100"
  - en: '--storage.tsdb.path=/data'
    de: '--storage.tsdb.path=/data'
  - en: 'group_by: [alertname, instance]'
    de: 'group_by: [alertname, instance]'
  - en: 'repeat_interval: 4h'
    de: 'repeat_interval: 4h'
  - en: 'url: http://webhook:8080/'
    de: 'url: http://webhook:8080/'
  - en: no --cluster.peer
    de: kein --cluster.peer
  - en: This is the web port of alertmanager-1. Alerts belong there.
    de: Das ist der Web-Port von alertmanager-1. Dorthin gehören Alarme.
  - en: Both Prometheus servers should have the same rules. Alertmanager makes one notification of their two alerts.
    de: Beide Prometheus-Server sollen dieselben Regeln haben. Alertmanager macht aus ihren zwei Alarmen eine Benachrichtigung.
  - en: This gives one notification for each instance. That is fine as long as both Alertmanagers have the same list.
    de: So gibt es für jede Instanz eine Benachrichtigung. Das ist in Ordnung, solange beide Alertmanager dieselbe Liste haben.
  - en: This only sets how often Alertmanager sends a reminder.
    de: Das sagt nur, wie oft Alertmanager erinnert.
  - en: Both Alertmanagers should notify the same webhook. In a cluster, only one of them does.
    de: Beide Alertmanager sollen denselben Webhook benachrichtigen. In einem Cluster tut es nur einer von ihnen.
  - en: All four lines are valid, so Prometheus and Alertmanager did not complain.
    de: Alle vier Zeilen sind gültig, also haben sich Prometheus und Alertmanager nicht beschwert.
  - en: Compare the port numbers. Which port is for alerts, and which one for gossip between Alertmanagers?
    de: Vergleiche die Portnummern. Welcher Port ist für Alarme, und welcher für Gossip zwischen Alertmanagern?
  - en: Both Prometheus servers have the same flags. Which flag must be different on one machine? And how does **alertmanager-2** find its peer?
    de: Beide Prometheus-Server haben dieselben Flags. Welches muss auf einer Maschine verschieden sein? Und wie findet **alertmanager-2** seinen Peer?
  - en: Where can you see them?
    de: Wo sieht man sie?
  - en: |-
      You can see each mistake before something fails. Click the nodes, open their pages, and answer.

      Prometheus normally locks its data folder, so that a second one cannot use it. These two behave like the package of Debian 12, which takes no lock.
    de: |-
      Du kannst jeden Fehler sehen, bevor etwas ausfällt. Klicke auf die Knoten, öffne ihre Seiten und antworte.

      Normalerweise sperrt Prometheus seinen Datenordner, damit kein zweiter ihn benutzen kann. Diese beiden verhalten sich wie das Paket von Debian 12, das keine Sperre setzt.
  - en: The wrong port
    de: Der falsche Port
  - en: Prometheus sends alerts to the gossip port. Where do you see it?
    de: Prometheus sendet Alarme an den Gossip-Port. Wo siehst du das?
  - en: alertmanager-2 has no alerts
    de: alertmanager-2 hat keine Alarme
  - en: Prometheus lists an Alertmanager as inactive
    de: Prometheus nennt einen Alertmanager inaktiv
  - en: promtool refuses the file
    de: promtool lehnt die Datei ab
  - en: Prometheus lists both as active. Active means only that the address is in the list.
    de: Prometheus nennt beide aktiv. Aktiv heißt nur, dass die Adresse in der Liste steht.
  - en: For promtool, this is an address like any other. It does not check who answers there.
    de: Für promtool ist das eine Adresse wie jede andere. Es prüft nicht, wer dort antwortet.
  - en: Yes. An alert is firing right now, and alertmanager-2 does not have it.
    de: Ja. Gerade feuert ein Alarm, und alertmanager-2 hat ihn nicht.
  - en: The shared folder
    de: Der gemeinsame Ordner
  - en: Two Prometheus servers write to the same folder. Where do you see it?
    de: Zwei Prometheus-Server schreiben in denselben Ordner. Wo siehst du das?
  - en: Both have the same folder in their flags
    de: Beide haben denselben Ordner in ihren Flags
  - en: The second one does not start
    de: Der zweite startet nicht
  - en: One of them has no targets
    de: Einer von ihnen hat keine Targets
  - en: That would happen with a lock on the folder. These two take none, and both are running.
    de: Das würde mit einer Sperre auf dem Ordner passieren. Diese beiden setzen keine, und beide laufen.
  - en: Both scrape their targets. They damage each other's data on the disk.
    de: Beide scrapen ihre Targets. Auf der Platte beschädigen sie einander die Daten.
  - en: Yes. You see the damage only after a restart, when each one reads what the other has written.
    de: Ja. Den Schaden siehst du erst nach einem Neustart, wenn jeder liest, was der andere geschrieben hat.
  - en: The missing peer
    de: Der fehlende Peer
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
  - en: The dead target
    de: Das tote Target
  - en: Prometheus scrapes a program that nobody has installed. Where do you see it?
    de: Prometheus scrapt ein Programm, das niemand installiert hat. Wo siehst du das?
  - en: An alert is firing although everything works
    de: Ein Alarm feuert, obwohl alles funktioniert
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
      Open *Configuration* of **prometheus-1**. Change the second address under `alerting` to `alertmanager-2:9093`.

      Then end the useless alert. Deleting the job `node` would take five minutes to end it, so limit the rule in `rules.yml`:

      ```yaml
      expr: up{job="app"} == 0
      ```

      Press **Reload**. Then do the same on **prometheus-2**.
    de: |-
      Öffne *Konfiguration* von **prometheus-1**. Ändere die zweite Adresse unter `alerting` in `alertmanager-2:9093`.

      Beende dann den nutzlosen Alarm. Nach dem Löschen des Jobs `node` bliebe er noch fünf Minuten. Schränke deshalb die Regel in `rules.yml` ein:

      ```yaml
      expr: up{job="app"} == 0
      ```

      Drücke **Neu laden**. Dann mach dasselbe bei **prometheus-2**.
  - en: Both send alerts to both Alertmanagers
    de: Beide senden Alarme an beide Alertmanager
  - en: Both Prometheus servers have the web ports of both Alertmanagers.
    de: Beide Prometheus-Server haben die Web-Ports beider Alertmanager.
  - en: A Prometheus refused its files and keeps the old configuration. Its log names the line with the mistake.
    de: Ein Prometheus hat seine Dateien abgelehnt und behält die alte Konfiguration. Sein Log nennt die Zeile mit dem Fehler.
  - en: Port 9094 is for gossip between Alertmanagers. Alerts go to port 9093.
    de: Port 9094 ist für Gossip zwischen Alertmanagern. Alarme gehen an Port 9093.
  - en: Both files have the new address. Keep the address of alertmanager-1 as well, and press “Reload” on both.
    de: Beide Dateien haben die neue Adresse. Behalte auch die Adresse von alertmanager-1 und drücke bei beiden „Neu laden“.
  - en: Only one Prometheus has the right address. Repair the file of the other one, too.
    de: Nur ein Prometheus hat die richtige Adresse. Repariere auch die Datei des anderen.
  - en: No Prometheus sends alerts to alertmanager-2 yet.
    de: Noch kein Prometheus sendet Alarme an alertmanager-2.
  - en: No Prometheus has the address alertmanager-2:9093 yet.
    de: Noch kein Prometheus hat die Adresse alertmanager-2:9093.
  - en: No alert while everything works
    de: Kein Alarm, solange alles funktioniert
  - en: Everything works, and no alert says otherwise.
    de: Alles funktioniert, und kein Alarm behauptet etwas anderes.
  - en: Without the rule, nobody notices when the app is down. Keep the rule, and limit it to the job app.
    de: Ohne die Regel merkt niemand, wenn die App ausfällt. Behalte sie, und beschränke sie auf den Job app.
  - en: app is stopped, so its alert is right. Start it.
    de: app ist gestoppt, also ist ihr Alarm berechtigt. Starte sie.
  - en: The target is gone, but its alert lingers. Prometheus finds the last sample of “up” for five more minutes, and that sample is 0. Wait, or limit the rule as well.
    de: Das Target ist weg, aber sein Alarm bleibt noch. Prometheus findet den letzten Messwert von „up“ noch fünf Minuten lang, und der ist 0. Warte, oder schränke auch die Regel ein.
  - en: A Prometheus still has an alert for port 9100. Limit the rule or delete the job on both, and press “Reload” on both.
    de: Ein Prometheus hat noch einen Alarm für Port 9100. Schränke bei beiden die Regel ein oder lösche den Job, und drücke bei beiden „Neu laden“.
  - en: A Prometheus still has an alert, or has not read its rules yet.
    de: Ein Prometheus hat noch einen Alarm oder hat seine Regeln noch nicht gelesen.
  - en: '*Configuration* has a list of files at the top. The address is in `prometheus.yml`, the rule is in `rules.yml`.'
    de: Oben in *Konfiguration* ist eine Liste der Dateien. Die Adresse steht in `prometheus.yml`, die Regel in `rules.yml`.
  - en: Repair the flags
    de: Die Flags reparieren
  - en: 'Open *Configuration* and change two flags: - **prometheus-2**: `--storage.tsdb.path=/data-2` - **alertmanager-2**: add `--cluster.peer=alertmanager-1:9094` Press **Restart** on both, because flags are read only at the start.'
    de: |-
      Öffne *Konfiguration* und ändere zwei Flags:

      - **prometheus-2**: `--storage.tsdb.path=/data-2`
      - **alertmanager-2**: neu dazu `--cluster.peer=alertmanager-1:9094`

      Drücke bei beiden **Neu starten**, denn Flags werden nur beim Start gelesen.
  - en: Each Prometheus has its own folder
    de: Jedes Prometheus hat seinen eigenen Ordner
  - en: One keeps the old data. The other one starts with an empty folder and collects new data.
    de: Eines behält die alten Daten. Das andere beginnt mit einem leeren Ordner und sammelt neue.
  - en: The flags are right, but a Prometheus is still running with the old one. Press “Restart”.
    de: Die Flags sind richtig, aber ein Prometheus läuft noch mit dem alten. Drücke „Neu starten“.
  - en: Both still write to the same folder.
    de: Beide schreiben noch in denselben Ordner.
  - en: The cluster has 2 members
    de: Das Cluster hat 2 Mitglieder
  - en: They are one cluster. In production, give alertmanager-1 the address of alertmanager-2 as well.
    de: Sie sind ein Cluster. Gib im echten Betrieb auch alertmanager-1 die Adresse von alertmanager-2.
  - en: Port 9093 is for the web page and for alerts. Alertmanagers reach each other on port 9094.
    de: Port 9093 ist für die Webseite und für Alarme. Untereinander sprechen Alertmanager auf Port 9094.
  - en: The flag is right. Restart this Alertmanager, and wait until it is ready.
    de: Das Flag ist richtig. Starte diesen Alertmanager neu und warte, bis er bereit ist.
  - en: Each Alertmanager still sees only 1 member.
    de: Jeder Alertmanager sieht noch nur 1 Mitglied.
  - en: Repeat the test
    de: Den Test wiederholen
  - en: Stop **alertmanager-1**, then stop **app**, as you did at the beginning.
    de: Stoppe **alertmanager-1** und dann **app**, wie am Anfang.
  - en: alertmanager-2 sent one notification, {{elapsed}} after the stop. Now the pair survives the loss of one Alertmanager.
    de: alertmanager-2 sendete eine Benachrichtigung, {{elapsed}} nach dem Stopp. Jetzt übersteht das Paar den Verlust eines Alertmanagers.
  - en: alertmanager-1 is running, so it may notify first. Try this step again, and stop alertmanager-1 before you stop app.
    de: alertmanager-1 läuft und benachrichtigt vielleicht zuerst. Drücke „Schritt wiederholen“, und stoppe alertmanager-1, bevor du app stoppst.
  - en: alertmanager-2 sent {{count}} notifications. Press “Try this step again”.
    de: alertmanager-2 hat {{count}} Benachrichtigungen gesendet. Klick auf „Schritt wiederholen“.
  - en: '`promtool check config` and `amtool check-config` read one file at a time. They find none of the four mistakes, because each file is valid. `halab check` reads all files together and finds three of them. No program can know that nobody has installed a node_exporter.'
    de: |-
      `promtool check config` und `amtool check-config` lesen immer nur eine Datei. Sie finden keinen der vier Fehler, denn jede Datei ist gültig.

      `halab check` liest alle Dateien zusammen und findet drei davon. Dass niemand einen node_exporter installiert hat, kann kein Programm wissen.
  - en: The new flag is in use. Wait until both Alertmanagers are ready.
    de: Das neue Flag wird benutzt. Warte, bis beide Alertmanager bereit sind.
  - en: "Four of these nine lines are wrong. You need to know two things: both Prometheus servers run on the same machine, and nobody has installed a node_exporter at port 9100. The link below each line shows where it is. Choose the four wrong lines. You lose points if you choose a line without a mistake."
    de: "Vier dieser neun Zeilen sind falsch. Zwei Dinge musst du wissen: Beide Prometheus-Server laufen auf derselben Maschine, und niemand hat auf Port 9100 einen node_exporter installiert. Der Link unter jeder Zeile zeigt, wo sie steht. Wähle die vier falschen Zeilen. Wenn du eine Zeile ohne Fehler wählst, verlierst du Punkte."
  - en: Your rules report failures in a copy of the cluster
    de: Deine Regeln melden Ausfälle in einer Kopie des Clusters
  - en: Each Prometheus still reports a failed app.
    de: Jeder Prometheus meldet weiterhin eine ausgefallene App.
  - en: That is still the folder of prometheus-1.
    de: Das ist noch der Ordner von prometheus-1.
  - en: A copy of your cluster survives failures
    de: Eine Kopie deines Clusters übersteht Ausfälle
  - en: Each alert arrived once, whichever server was killed.
    de: Jeder Alarm kam einmal an, egal welcher Server abgeschossen wurde.
  - en: All programs are running again. The mistakes are still there.
    de: Alle Programme laufen wieder. Die Fehler sind noch da.
