language: de
made_by: model
texts:
  - en: Build a highly available pair
    de: Ein hochverfügbares Paar bauen
  - en: Turn two separate machines into a pair that survives the loss of any one program
    de: Aus zwei getrennten Maschinen ein Paar machen, das den Ausfall jedes einzelnen Programms übersteht
  - en: Prove it with a drill, and say what is still a single point of failure
    de: Es mit einem Ausfalltest beweisen und sagen, welche Stelle noch allein alles lahmlegen kann
  - en: 25 minutes
    de: 25 Minuten
  - en: 3 minutes
    de: 3 Minuten
  - en: both Alertmanagers are ready
    de: beide Alertmanager sind bereit
  - en: both Prometheus servers scrape the app
    de: beide Prometheus-Server scrapen die App
  - en: The two Alertmanagers are one cluster now. They share silences and the notification log.
    de: Die zwei Alertmanager sind jetzt ein Cluster. Sie teilen Silences und das Benachrichtigungsprotokoll.
  - en: This is the last round. All four programs are running, but no packet gets from one machine to the other.
    de: Das ist die letzte Runde. Alle vier Programme laufen, aber kein Paket kommt von einer Maschine zur anderen.
  - en: Two machines, not a pair yet
    de: Zwei Maschinen, noch kein Paar
  - en: '- Machine **a** has prometheus-1 and alertmanager-1. - Machine **b** has prometheus-2 and alertmanager-2. Each Prometheus scrapes the app and sends alerts to the Alertmanager on its own machine. Both Alertmanagers notify the same webhook. In a moment the app fails.'
    de: |-
      - Maschine **a** hat prometheus-1 und alertmanager-1.
      - Maschine **b** hat prometheus-2 und alertmanager-2.

      Jedes Prometheus scrapt die App und sendet Alarme an den Alertmanager auf seiner eigenen Maschine. Beide Alertmanager benachrichtigen denselben Webhook. Gleich fällt die App aus.
  - en: Firing notifications
    de: Benachrichtigungen „firing“
  - en: Noted. Let's try it.
    de: Notiert. Probieren wir es aus.
  - en: See what happens today
    de: Was heute passiert
  - en: "{{do play today}}. It stops **app** and starts it again. Watch the webhook."
    de: "{{do play today}}. Das stoppt **app** und startet sie wieder. Beobachte den Webhook."
  - en: Two separate copies are not a pair. They notify you twice.
    de: Zwei getrennte Kopien sind kein Paar. Sie benachrichtigen dich zweimal.
  - en: Play an outage
    de: Ausfall abspielen
  - en: How often “firing” arrives
    de: Wie oft „firing“ kommt
  - en: Two notifications came, {{apart}} apart. The Alertmanagers do not know each other, so each sent its own.
    de: Zwei Benachrichtigungen kamen, im Abstand von {{apart}}. Die Alertmanager kennen einander nicht, also sendete jeder seine eigene.
  - en: You have already changed the configuration. {{do again}}, and only watch this time.
    de: Du hast die Konfiguration schon geändert. {{do again}}, und sieh diesmal nur zu.
  - en: "Notifications that arrived: {{count}}, instead of 2. Wait for “resolved”, and play the outage again."
    de: "Angekommene Benachrichtigungen: {{count}} statt 2. Warte auf „resolved“ und spiel den Ausfall noch einmal ab."
  - en: The webhook receives “resolved”
    de: Der Webhook bekommt „resolved“
  - en: Each Alertmanager that notified also sends “resolved”.
    de: Jeder Alertmanager, der benachrichtigt hat, sendet auch „resolved“.
  - en: The app is still stopped.
    de: Die App ist noch gestoppt.
  - en: No “resolved” has arrived yet.
    de: Es ist noch kein „resolved“ angekommen.
  - en: Make it a pair
    de: Ein Paar daraus machen
  - en: |-
      Any one of the four programs may fail. Change the configuration so that two things are true even then:

      - The webhook receives exactly one notification about the app.
      - Another alert reports the program that is down.

      To change a node's file, {{do edit NODE FILE}}. Then {{do reload NODE}}. For a flag, {{do flag NODE NAME=VALUE}}. Then {{do restart NODE}}.

      The linter shows what is still missing. There is more than one good solution.
    de: |-
      Jedes einzelne der vier Programme darf ausfallen. Ändere die Konfiguration so, dass auch dann beides stimmt:

      - Der Webhook bekommt genau eine Benachrichtigung über die App.
      - Ein anderer Alarm meldet das ausgefallene Programm.

      So änderst du die Datei eines Knotens: {{do edit NODE FILE}}. Dann {{do reload NODE}}. Für ein Flag: {{do flag NODE NAME=VALUE}}. Dann {{do restart NODE}}.

      Der Linter zeigt, was noch fehlt. Es gibt mehr als eine gute Lösung.
  - en: A pair receives the same alerts, shares its notification log and monitors itself.
    de: Ein Paar bekommt dieselben Alarme, teilt sein Benachrichtigungsprotokoll und überwacht sich selbst.
  - en: The linter finds nothing
    de: Der Linter findet nichts
  - en: Port 9094 is for gossip between Alertmanagers. Alerts that are sent there are lost.
    de: Port 9094 ist für Gossip zwischen Alertmanagern. Alarme gehen dort verloren.
  - en: Each Prometheus needs the addresses of both Alertmanagers. Otherwise one failure on each machine can leave two programs that do not know each other.
    de: Jedes Prometheus braucht die Adressen beider Alertmanager. Fällt sonst auf jeder Maschine ein Programm aus, kennen die zwei übrigen einander vielleicht nicht.
  - en: The cluster has 2 members
    de: Das Cluster hat 2 Mitglieder
  - en: The Alertmanagers see each other and are ready.
    de: Die Alertmanager sehen einander und sind bereit.
  - en: Port 9093 is for the web page and for alerts. Alertmanagers reach each other on port 9094.
    de: Port 9093 ist für die Webseite und für Alarme. Untereinander sprechen Alertmanager auf Port 9094.
  - en: You changed the flag, but the Alertmanager is still running with the old ones. Restart it.
    de: Du hast das Flag geändert, aber der Alertmanager läuft noch mit den alten. Starte ihn neu.
  - en: Each finding of the linter names a node and a place. For the Alertmanagers, ask which address and port each one needs to reach the other.
    de: Jeder Befund des Linters nennt einen Knoten und eine Stelle. Welche Adresse und welchen Port braucht jeder Alertmanager, um den anderen zu erreichen?
  - en: Which Alertmanagers do the Prometheus servers send alerts to? And which label makes two different alerts out of one?
    de: An welche Alertmanager senden die Prometheus-Server Alarme? Und welches Label macht aus einem Alarm zwei verschiedene?
  - en: 'Both Alertmanagers need `--cluster.peer`. Both Prometheus servers need both addresses under `alerting`, and `alert_relabel_configs` with `action: labeldrop`. They also need a job that scrapes all four programs, and an alert on its `up`.'
    de: 'Beide Alertmanager brauchen `--cluster.peer`. Beide Prometheus-Server brauchen beide Adressen unter `alerting` und `alert_relabel_configs` mit `action: labeldrop`. Außerdem brauchen sie einen Job, der alle vier Programme scrapt, und einen Alarm auf dessen `up`.'
  - en: Test the pair
    de: Das Paar testen
  - en: Start the drill
    de: Ausfalltest starten
  - en: network between the machines cut
    de: Netz zwischen den Maschinen getrennt
  - en: one notification
    de: eine Benachrichtigung
  - en: '{{from}} sent it {{elapsed}} after the failure.'
    de: '{{from}} hat sie {{elapsed}} nach dem Ausfall gesendet.'
  - en: You changed the configuration after the linter had found nothing. Repair what it finds now, and start the drill again.
    de: Du hast die Konfiguration geändert, nachdem der Linter nichts mehr gefunden hatte. Repariere, was er jetzt findet, und starte den Ausfalltest noch einmal.
  - en: The webhook received {{count}} notifications in this round instead of 1. Which Alertmanagers had the alert?
    de: Der Webhook hat in dieser Runde {{count}} Benachrichtigungen erhalten statt 1. Welche Alertmanager hatten den Alarm?
  - en: “resolved” arrives
    de: „resolved“ kommt an
  - en: The webhook also received “resolved”.
    de: Der Webhook hat auch „resolved“ erhalten.
  - en: No “resolved” arrived in this round.
    de: In dieser Runde kam kein „resolved“ an.
  - en: at least one notification
    de: mindestens eine Benachrichtigung
  - en: Each machine sent its own notification. A duplicate is annoying, but a lost notification would be dangerous.
    de: Jede Maschine hat selbst benachrichtigt. Ein Duplikat ist lästig, aber eine verlorene Benachrichtigung wäre gefährlich.
  - en: While the machines could not reach each other, nobody was notified. Each machine must be able to notify alone.
    de: Solange die Maschinen einander nicht erreichten, wurde niemand benachrichtigt. Jede Maschine muss das allein können.
  - en: "{{do events}}, and go back to a failed round. Which Alertmanager had the alert, and why did it not notify?"
    de: "{{do events}} und geh zurück zu einer misslungenen Runde. Welcher Alertmanager hatte den Alarm, und warum hat er nicht benachrichtigt?"
  - en: What is left?
    de: Was bleibt übrig?
  - en: Now any one of the four programs may fail. But some things still exist only once.
    de: Jetzt darf jedes einzelne der vier Programme ausfallen. Manches gibt es aber noch nur einmal.
  - en: Even a perfect pair depends on its receiver and the network to it.
    de: Auch ein perfektes Paar hängt von seinem Empfänger und dem Netz dorthin ab.
  - en: The single point of failure
    de: Die letzte Schwachstelle
  - en: Which failure still means that nobody is notified?
    de: Nach welchem Ausfall wird noch immer niemand benachrichtigt?
  - en: The network to the webhook
    de: Das Netz zum Webhook
  - en: The power of machine a
    de: Der Strom von Maschine a
  - en: The network between the machines
    de: Das Netz zwischen den Maschinen
  - en: This was the first round. alertmanager-2 sent the notification.
    de: Das war die erste Runde. alertmanager-2 hat benachrichtigt.
  - en: Then prometheus-2 and alertmanager-2 are left, and they know each other. Stop both programs of machine a to try it.
    de: Dann sind prometheus-2 und alertmanager-2 übrig, und die kennen einander. Stoppe beide Programme von Maschine a, um es zu probieren.
  - en: This was the last round. Each machine sent its own notification.
    de: Das war die letzte Runde. Jede Maschine hat selbst benachrichtigt.
  - en: Yes. Your pair cannot report this failure through the same webhook. A heartbeat reveals it only if the heartbeat takes that way, too. Otherwise you need a second receiver.
    de: Ja. Diesen Ausfall kann dein Paar nicht über denselben Webhook melden. Ein Heartbeat zeigt ihn nur, wenn er auch diesen Weg nimmt. Sonst brauchst du einen zweiten Empfänger.
  - en: |-
      A pair survives a failure when every alert reaches both Alertmanagers with the same labels, and these form one cluster.

      {{do export TARGET FOLDER}} to get your pair as files for compose, systemd or Kubernetes. Read what the export adds or changes, and why.

      Then repeat the drill on your own machines: stop each program once while something is down, and count the notifications. Send a heartbeat to an outside service, over the same path as your notifications.
    de: |-
      Ein Paar übersteht einen Ausfall, wenn jeder Alarm mit denselben Labels beide Alertmanager erreicht und diese ein Cluster bilden.

      {{do export TARGET FOLDER}}, um dein Paar als Dateien für Compose, systemd oder Kubernetes zu bekommen. Lies, was der Export ergänzt oder ändert, und warum.

      Wiederhole den Ausfalltest dann auf deinen eigenen Maschinen: Stoppe jedes Programm einmal, während etwas ausgefallen ist, und zähle die Benachrichtigungen. Sende einen Heartbeat an einen Dienst außerhalb, auf demselben Weg wie deine Benachrichtigungen.
  - en: The webhook received {{count}} notifications about the app in this round. Another alert is in the same group, so each change of the group notifies again. Give the alert about the four programs a name of its own.
    de: Der Webhook hat in dieser Runde {{count}} Benachrichtigungen über die App erhalten. In derselben Gruppe ist noch ein Alarm, also benachrichtigt jede Änderung der Gruppe erneut. Gib dem Alarm über die vier Programme einen eigenen Namen.
  - en: How many “firing” notifications about the app will arrive?
    de: Wie viele „firing“-Benachrichtigungen über die App kommen an?
  - en: The nodes use your files and flags, and the linter finds no mistake in them.
    de: Die Knoten nutzen deine Dateien und Flags, und der Linter findet darin keinen Fehler.
  - en: The linter finds nothing, but not all changes are in use. A changed file needs a reload. A changed flag needs a restart.
    de: Der Linter findet nichts, aber nicht alle Änderungen sind in Gebrauch. Eine geänderte Datei muss neu geladen werden. Ein geändertes Flag braucht einen Neustart.
  - en: A copy of your cluster survives failures
    de: Eine Kopie deines Clusters übersteht Ausfälle
  - en: Each alert arrived once, and another alert reported each failure.
    de: Jeder Alarm kam einmal an, und ein weiterer Alarm meldete jeden Ausfall.
  - en: |-
      The drill restarts both Prometheus servers, and has five rounds. In each one, **app** fails and comes back while something else is missing.

      - In four rounds one program is missing. Exactly one notification must arrive.
      - In the last round the network between the machines is cut. The Alertmanagers cannot share their logs then, so two notifications are fine.

      {{do play trial}}, and just watch. At normal speed, it takes {{trial}}.
    de: |-
      Der Ausfalltest startet beide Prometheus-Server neu und hat fünf Runden. In jeder fällt **app** aus und kommt wieder, während etwas anderes fehlt.

      - In vier Runden fehlt ein Programm. Genau eine Benachrichtigung muss ankommen.
      - In der letzten Runde ist das Netz zwischen den Maschinen getrennt. Die Alertmanager können ihre Protokolle dann nicht teilen, also sind zwei Benachrichtigungen in Ordnung.

      {{do play trial}} und sieh nur zu. Bei normaler Geschwindigkeit dauert er {{trial}}.
  - en: You know that a pair works only after you have tested each failure.
    de: Dass ein Paar funktioniert, weißt du erst, wenn du jeden Ausfall getestet hast.
  - en: Two machines each run a Prometheus and an Alertmanager. The two copies know nothing of each other.
    de: Auf zwei Maschinen laufen je ein Prometheus und ein Alertmanager. Die beiden Kopien wissen nichts voneinander.
  - en: Two copies become a pair when they share alerts and gossip, and have been tested with each failure.
    de: Zwei Kopien werden zum Paar, wenn sie Alarme und Gossip teilen und mit jedem Ausfall getestet sind.
  - en: Any one of the four programs may fail now. But some things still exist only once.
    de: Jetzt darf jedes der vier Programme ausfallen. Manches gibt es aber weiter nur einmal.
  - en: Each line comes from one Alertmanager. `alertmanager_cluster_members 1` means that it does not know the other one.
    de: Jede Zeile kommt von einem Alertmanager. `alertmanager_cluster_members 1` heißt, dass er den anderen nicht kennt.
  - en: The first of the Alertmanagers
    de: Der erste der Alertmanager
  - en: "You copied your monitoring\nto a second machine."
    de: "Du hast dein Monitoring\nauf eine zweite Maschine kopiert."
  - en: Is it highly available now?
    de: Ist es jetzt hochverfügbar?
  - en: Our goal is one notification, whichever program fails. Many believe that two of everything is enough.
    de: Unser Ziel ist eine Benachrichtigung, egal welches Programm ausfällt. Viele glauben, alles doppelt zu haben genüge.
  - en: Follow each path from the app to the webhook. Alertmanagers do not find each other, even in the same network.
    de: Folge jedem Weg von der App zum Webhook. Alertmanager finden einander nicht von selbst, auch nicht im selben Netz.
  - en: Ask everybody to repeat these five rounds on their own machines. Once is not enough, because configurations change.
    de: Bitte alle, diese fünf Runden auf ihren eigenen Maschinen zu wiederholen. Einmal genügt nicht, denn Konfigurationen ändern sich.
  - en: We will stop the app.
    de: Wir werden die App stoppen.
  - en: Take a show of hands. Some say 1, because they expect Alertmanager to remove every duplicate.
    de: Lass abstimmen. Tour sagen 1, weil sie erwarten, dass Alertmanager jedes Duplikat entfernt.
  - en: Each machine has sent its own notification. We will start the app again.
    de: Jede Maschine hat selbst benachrichtigt. Wir werden die App wieder starten.
  - en: Neither knows what the other has sent. Duplicates are not the only cost, because you also need every silence twice.
    de: Keine weiß, was die andere gesendet hat. Duplikate sind nicht der einzige Preis, denn du brauchst auch jede Silence doppelt.
  - en: "“Firing” came twice, and so did “resolved”."
    de: "„Firing“ kam zweimal, und „resolved“ auch."
  - en: Ask what has to change. Most people name gossip, which is only one of four changes.
    de: Frag, was sich ändern muss. Die meisten nennen Gossip, aber das ist nur eine von vier Änderungen.
  - en: Change 1 of 4
    de: Änderung 1 von 4
  - en: We will restart each Alertmanager with the address of its peer.
    de: Wir werden jeden Alertmanager mit der Adresse seines Peers neu starten.
  - en: They will share silences and the notification log. People often open port 9094 only for TCP, but gossip needs UDP, too.
    de: Sie teilen dann Silences und das Benachrichtigungsprotokoll. Port 9094 wird oft nur für TCP geöffnet, aber Gossip braucht auch UDP.
  - en: Change 2 of 4
    de: Änderung 2 von 4
  - en: Each Prometheus will send its alerts to both Alertmanagers.
    de: Jeder Prometheus wird seine Alarme an beide Alertmanager senden.
  - en: Somebody will suggest a load balancer. But gossip carries no alerts, so each Alertmanager needs its own copy.
    de: Jemand wird einen Load Balancer vorschlagen. Aber Gossip überträgt keine Alarme, also braucht jeder Alertmanager seine eigene Kopie.
  - en: Change 3 of 4
    de: Änderung 3 von 4
  - en: Both will drop the label “machine” from their alerts.
    de: Beide werden das Label „machine“ aus ihren Alarmen entfernen.
  - en: This external label is a on one server, and b on the other. The same name is not enough, because all labels identify an alert.
    de: Dieses externe Label ist a auf dem einen Server und b auf dem anderen. Derselbe Name genügt nicht, denn alle Labels bestimmen einen Alarm.
  - en: Change 4 of 4
    de: Änderung 4 von 4
  - en: A new job and a rule report a program that is down. We will reload both servers.
    de: Ein neuer Job und eine Regel melden ein ausgefallenes Programm. Wir werden beide Server neu laden.
  - en: The job scrapes all four programs. It seems optional, but without it a pair hides its first failure.
    de: Der Job scrapt alle vier Programme. Er wirkt optional, aber ohne ihn verbirgt ein Paar seinen ersten Ausfall.
  - en: The pair is connected.
    de: Das Paar ist verbunden.
  - en: We will stop each program in turn, and the app each time. alertmanager-1 is first.
    de: Wir werden reihum jedes Programm stoppen, und jedes Mal die App. Zuerst kommt alertmanager-1.
  - en: Everything starts again between the rounds. People stop at a clean linter run, but only a failure tests the pair.
    de: Zwischen den Runden startet alles wieder. Vielen genügt ein zufriedener Linter, aber erst ein Ausfall testet das Paar.
  - en: Round 1 of 5
    de: Runde 1 von 5
  - en: Without alertmanager-1, its peer sends the notification.
    de: Ohne alertmanager-1 sendet sein Peer die Benachrichtigung.
  - en: Nothing was handed over. alertmanager-2 got the alert directly from Prometheus.
    de: Nichts wurde übergeben. alertmanager-2 bekam den Alarm direkt von Prometheus.
  - en: Round 2 of 5
    de: Runde 2 von 5
  - en: Without prometheus-1, both Alertmanagers still get the alert. Only one notifies.
    de: Ohne prometheus-1 bekommen beide Alertmanager den Alarm trotzdem. Nur einer benachrichtigt.
  - en: The alert crosses from machine b to machine a. prometheus-2 is no standby, because it evaluates the rules all the time.
    de: Der Alarm wechselt von Maschine b zu Maschine a. prometheus-2 ist kein Standby, denn er wertet die Regeln ständig aus.
  - en: Round 3 of 5
    de: Runde 3 von 5
  - en: Without alertmanager-2, there is one notification, too.
    de: Auch ohne alertmanager-2 kommt eine Benachrichtigung.
  - en: People skip this round, because it mirrors the first. But a wrong address often affects only one side.
    de: Viele lassen diese Runde aus, weil sie die erste spiegelt. Aber eine falsche Adresse betrifft oft nur eine Seite.
  - en: Round 4 of 5
    de: Runde 4 von 5
  - en: Without prometheus-2, again one notification. Next, we will cut the network between the machines.
    de: Ohne prometheus-2 wieder eine Benachrichtigung. Als Nächstes trennen wir das Netz zwischen den Maschinen.
  - en: Ask how many notifications the cut will cause. After four rounds, many expect exactly one.
    de: Frag, wie viele Benachrichtigungen bei der Trennung kommen. Nach vier Runden erwarten viele genau eine.
  - en: Round 5 of 5
    de: Runde 5 von 5
  - en: With the network cut, each machine notifies on its own.
    de: Bei getrenntem Netz benachrichtigt jede Maschine für sich.
  - en: This is no failed test. Alertmanager prefers a duplicate to a lost notification.
    de: Das ist kein gescheiterter Test. Alertmanager zieht ein Duplikat einer verlorenen Benachrichtigung vor.
  - en: Let the room vote. Many choose the power of machine a, but machine b has a complete path.
    de: Lass abstimmen. Viele wählen den Strom von Maschine a, aber Maschine b hat einen vollständigen Weg.
  - en: Both paths end at the same webhook.
    de: Beide Wege enden beim selben Webhook.
  - en: A third Alertmanager would not help. You need a second receiver, or a heartbeat over the same path.
    de: Ein dritter Alertmanager würde nicht helfen. Du brauchst einen zweiten Empfänger oder einen Heartbeat über denselben Weg.
  - en: "alertmanager-1 stopped"
    de: "alertmanager-1 gestoppt"
  - en: "Any one of the four programs may fail. Even then, the webhook must receive exactly one notification about the app, and another alert must report the failed program.\n\nTo change a file, {{do edit NODE FILE}}. Then {{do reload NODE}}. For a flag, {{do flag NODE NAME=VALUE}}. Then {{do restart NODE}}.\n\nThe linter shows what is still missing. {{do play goal}} when it finds nothing."
    de: "Jedes einzelne der vier Programme darf ausfallen. Auch dann muss der Webhook genau eine Benachrichtigung zur App bekommen, und ein anderer Alarm muss das ausgefallene Programm melden.\n\nUm eine Datei zu ändern, {{do edit NODE FILE}}. Dann {{do reload NODE}}. Für ein Flag: {{do flag NODE NAME=VALUE}}. Dann {{do restart NODE}}.\n\nDer Linter zeigt, was noch fehlt. {{do play goal}}, wenn er nichts mehr findet."
  - en: "Play the test"
    de: "Test abspielen"
  - en: "What the webhook receives"
    de: "Was der Webhook bekommt"
  - en: "One notification arrived, {{elapsed}} after the failure."
    de: "Eine Benachrichtigung kam an, {{elapsed}} nach dem Ausfall."
  - en: "The webhook received {{count}} notifications about the app. Repair what the linter finds, and test again."
    de: "Der Webhook hat {{count}} Benachrichtigungen zur App bekommen. Repariere, was der Linter findet, und teste noch einmal."
  - en: "Before"
    de: "Vorher"
  - en: "After your repair"
    de: "Nach deiner Reparatur"
