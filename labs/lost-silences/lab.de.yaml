language: de
made_by: model
texts:
  - en: Where Alertmanager keeps its silences
    de: Wo Alertmanager seine Silences aufbewahrt
  - en: Say which failures lose silences, and which do not
    de: Sagen, bei welchen Ausfällen Silences verloren gehen und bei welchen nicht
  - en: Save silences to a file, and import them again
    de: Silences in eine Datei speichern und wieder importieren
  - en: both Alertmanagers see each other and are ready
    de: beide Alertmanager sehen einander und sind bereit
  - en: the webhook was notified that app-old is down
    de: der Webhook wurde benachrichtigt, dass app-old ausgefallen ist
  - en: The disk of alertmanager-2 is empty now. alertmanager-1 still has the silence in memory.
    de: Die Platte von alertmanager-2 ist jetzt leer. alertmanager-1 hat die Silence noch im Speicher.
  - en: alertmanager-2 starts with an empty disk, and gets all silences from alertmanager-1.
    de: alertmanager-2 startet mit einer leeren Platte und bekommt alle Silences von alertmanager-1.
  - en: A kill is a crash. It does not damage the disk.
    de: Ein Kill ist ein Absturz. Er beschädigt die Platte nicht.
  - en: Silence an old alert
    de: Einen alten Alarm stummschalten
  - en: Both Alertmanagers have the silence
    de: Beide Alertmanager haben die Silence
  - en: The old alert is silenced on both.
    de: Der alte Alarm ist auf beiden stummgeschaltet.
  - en: A silence hides AppDown of other machines, too. Expire it, and silence only instance="app-old:8080".
    de: Eine Silence verbirgt AppDown auch für andere Maschinen. Beende sie und schalte nur instance="app-old:8080" stumm.
  - en: The instance label includes the port. Create a silence for app-old:8080.
    de: Zum Label instance gehört der Port. Lege eine Silence für app-old:8080 an.
  - en: This silence does not match the alert about app-old. Create one for instance="app-old:8080".
    de: Diese Silence passt nicht zum Alarm über app-old. Leg eine für instance="app-old:8080" an.
  - en: No Alertmanager has an active silence for the instance app-old:8080.
    de: Kein Alertmanager hat eine aktive Silence für die Instanz app-old:8080.
  - en: Which failure loses the silence?
    de: Bei welchem Ausfall geht die Silence verloren?
  - en: Your prediction
    de: Deine Vorhersage
  - en: After which of these is the silence lost?
    de: Wonach ist die Silence verloren?
  - en: One Alertmanager loses its disk
    de: Ein Alertmanager verliert seine Platte
  - en: Both are stopped and started again
    de: Beide werden gestoppt und wieder gestartet
  - en: Both crash at the same time
    de: Beide stürzen gleichzeitig ab
  - en: Noted. Let's try it.
    de: Notiert. Probieren wir es aus.
  - en: Lose a disk
    de: Eine Platte geht verloren
  - en: The disk of alertmanager-2 is empty
    de: Die Platte von alertmanager-2 ist leer
  - en: It is like a new machine now.
    de: Er ist jetzt wie eine neue Maschine.
  - en: You wiped the disk of alertmanager-1. {{do again}}, and use alertmanager-2.
    de: Du hast die Platte von alertmanager-1 gelöscht. {{do again}}, und nimm alertmanager-2.
  - en: alertmanager-2 is running again already. Stop it and wipe its disk once more.
    de: alertmanager-2 läuft schon wieder. Stoppe ihn und lösche seine Platte noch einmal.
  - en: You can wipe a disk only while the node is stopped.
    de: Eine Platte lässt sich nur löschen, solange der Knoten gestoppt ist.
  - en: Start it with an empty disk
    de: Mit leerer Platte starten
  - en: "{{do start alertmanager-2}}. Then {{do silences alertmanager-2}}."
    de: "{{do start alertmanager-2}}. Dann {{do silences alertmanager-2}}."
  - en: The silences of alertmanager-2
    de: Die Silences von alertmanager-2
  - en: The silence is back. alertmanager-2 got it from alertmanager-1 right after the start.
    de: Die Silence ist wieder da. alertmanager-2 hat sie gleich nach dem Start von alertmanager-1 bekommen.
  - en: alertmanager-1 is stopped, so alertmanager-2 had nobody to ask. {{do again}}, and leave alertmanager-1 running.
    de: alertmanager-1 ist gestoppt, also konnte alertmanager-2 niemanden fragen. {{do again}} und lass alertmanager-1 laufen.
  - en: alertmanager-2 did not get the silence in time. {{do again}}.
    de: alertmanager-2 hat die Silence nicht rechtzeitig bekommen. {{do again}}.
  - en: What the webhook receives
    de: Was der Webhook bekommt
  - en: Nothing came. Losing one disk has no effect on your silences.
    de: Es kam nichts. Der Verlust einer Platte ändert nichts an deinen Silences.
  - en: Save the silences to a file
    de: Die Silences in eine Datei speichern
  - en: You have a copy
    de: Du hast eine Kopie
  - en: No crash of an Alertmanager can delete this copy.
    de: Kein Absturz eines Alertmanagers kann diese Kopie löschen.
  - en: There is no copy yet. This guide cannot see one that you made with amtool. {{do silences.save alertmanager-1}}.
    de: Es gibt noch keine Kopie. Eine Kopie mit amtool sieht diese Anleitung nicht. {{do silences.save alertmanager-1}}.
  - en: Both Alertmanagers have the same silences, so one copy is enough.
    de: Beide Alertmanager haben dieselben Silences, also reicht eine Kopie.
  - en: Crash both Alertmanagers
    de: Beide Alertmanager stürzen ab
  - en: 'Simulate a power failure: {{do kill alertmanager-1 alertmanager-2}}. Both must be down before you start one of them again. Leave their disks as they are.'
    de: "Simuliere einen Stromausfall: {{do kill alertmanager-1 alertmanager-2}}. Beide müssen aus sein, bevor du einen wieder startest. Lass ihre Platten, wie sie sind."
  - en: One Alertmanager is still running. Kill it as well.
    de: Ein Alertmanager läuft noch. Schieß auch ihn ab.
  - en: Both Alertmanagers are still running.
    de: Beide Alertmanager laufen noch.
  - en: Start both again
    de: Beide wieder starten
  - en: "{{do start alertmanager-1 alertmanager-2}}. Check the silences of each: {{do silences NODE}}. Then watch the webhook."
    de: "{{do start alertmanager-1 alertmanager-2}}. Prüfe bei jedem die Silences: {{do silences NODE}}. Dann beobachte den Webhook."
  - en: The silences of both Alertmanagers
    de: Die Silences beider Alertmanager
  - en: Neither has the silence. Both lost their memory at the same time, so neither could get it from its peer.
    de: Keiner hat die Silence. Beide haben gleichzeitig ihren Speicher verloren, also konnte keiner sie von seinem Peer bekommen.
  - en: Start both Alertmanagers.
    de: Starte beide Alertmanager.
  - en: Somebody was notified about a machine that has been off for weeks. The crash had lost the notification log, too.
    de: Jemand wurde wegen einer Maschine benachrichtigt, die seit Wochen aus ist. Beim Absturz ging auch das Benachrichtigungsprotokoll verloren.
  - en: prometheus-1 is stopped, so nobody sends the alert. Start it.
    de: prometheus-1 ist gestoppt, also sendet niemand den Alarm. Starte es.
  - en: The webhook has not received a notification yet.
    de: Der Webhook hat noch keine Benachrichtigung erhalten.
  - en: Import your copy
    de: Deine Kopie importieren
  - en: "Import your file into only **one** Alertmanager: {{do silences.import alertmanager-1}}."
    de: "Importiere deine Datei in nur **einen** Alertmanager: {{do silences.import alertmanager-1}}."
  - en: Both have the silence exactly once
    de: Beide haben die Silence genau einmal
  - en: The silence has a new id, so old links to it no longer work.
    de: Die Silence hat eine neue ID. Alte Links zu ihr führen nirgendwohin.
  - en: "There are several copies now, because each import creates new silences. Expire all but one: {{do expire alertmanager-1}}."
    de: "Jetzt gibt es sie mehrmals, denn jeder Import legt neue Silences an. Beende alle bis auf eine: {{do expire alertmanager-1}}."
  - en: The silence has expired, and an expired silence cannot be imported. Create a new one.
    de: Die Silence ist abgelaufen, und abgelaufene Silences lassen sich nicht importieren. Lege eine neue an.
  - en: There is no silence for app-old:8080 yet. If you saved the file after the crash, it is empty. Create the silence again instead.
    de: Es gibt noch keine Silence für app-old:8080. Wenn du die Datei nach dem Absturz gespeichert hast, ist sie leer. Lege die Silence dann neu an.
  - en: The alert is silenced
    de: Der Alarm ist stummgeschaltet
  - en: The alert is still firing, but nobody is notified.
    de: Der Alarm feuert noch, aber niemand wird benachrichtigt.
  - en: The alert is not silenced on both Alertmanagers yet.
    de: Der Alarm ist noch nicht auf beiden Alertmanagern stummgeschaltet.
  - en: The two disks
    de: Die beiden Platten
  - en: The missing silence
    de: Die fehlende Silence
  - en: Why was the silence on neither disk?
    de: Warum war die Silence auf keiner der zwei Platten?
  - en: It had not been saved yet
    de: Sie war noch nicht gespeichert
  - en: It was deleted at the start
    de: Sie wurde beim Start gelöscht
  - en: Silences are never saved
    de: Silences werden nie gespeichert
  - en: Alertmanager does save silences to disk, but not at once.
    de: Alertmanager speichert Silences auf der Platte, aber nicht sofort.
  - en: No Alertmanager is running, so nobody can notify. {{do again}}.
    de: Kein Alertmanager läuft, also kann niemand benachrichtigen. {{do again}}.
  - en: The webhook received a notification. {{do again}}.
    de: Der Webhook hat eine Benachrichtigung bekommen. {{do again}}.
  - en: Now start the other Alertmanager, too.
    de: Starte jetzt auch den anderen Alertmanager.
  - en: You stopped or restarted an Alertmanager, in this step or an earlier one. So it wrote a snapshot of its silences. {{do again}}, and only kill both.
    de: Du hast in diesem oder einem früheren Schritt einen Alertmanager gestoppt oder neu gestartet. Also hat er einen Snapshot seiner Silences geschrieben. {{do again}} und schieß beide nur ab.
  - en: Both crash without a proper stop
    de: Beide stürzen ohne sauberen Stopp ab
  - en: Both lost what they had in memory. A kill does not damage a disk.
    de: Beide haben verloren, was sie im Speicher hatten. Das Abschießen beschädigt keine Platte.
  - en: An Alertmanager has the silence, so this run does not show what a crash of both does. {{do again}}.
    de: Ein Alertmanager hat die Silence, also zeigt dieser Lauf nicht, was ein Absturz beider bewirkt. {{do again}}.
  - en: The crash damaged neither disk, and the silence was still lost.
    de: Der Absturz hat keine der Platten beschädigt, und die Silence war trotzdem weg.
  - en: "**app-old** was switched off weeks ago, and its alert has been firing ever since. {{do alerts alertmanager-1}} to see its labels. Silence this alert, but let the same alert about any other app through. {{do silence alertmanager-1 MATCHER}}."
    de: "**app-old** wurde vor Wochen abgeschaltet, und seitdem feuert ihr Alarm. {{do alerts alertmanager-1}}, um seine Labels zu sehen. Schalte diesen Alarm stumm, aber lass denselben Alarm über jede andere App durch. {{do silence alertmanager-1 MATCHER}}."
  - en: 'Use the matcher `instance="app-old:8080"`: {{do silence alertmanager-1 instance=app-old:8080}}.'
    de: 'Nimm den Matcher `instance="app-old:8080"`: {{do silence alertmanager-1 instance=app-old:8080}}.'
  - en: Each Alertmanager has the silence in memory, and writes a snapshot of its silences to disk from time to time. The two also exchange their silences by gossip.
    de: Jeder Alertmanager hat die Silence im Speicher und schreibt von Zeit zu Zeit einen Snapshot seiner Silences auf die Platte. Außerdem tauschen die zwei ihre Silences per Gossip aus.
  - en: |-
      Let **alertmanager-2** lose its disk.

      1. {{do stop alertmanager-2}}.
      2. {{do wipe alertmanager-2}}.
    de: |-
      Lass **alertmanager-2** seine Platte verlieren.

      1. {{do stop alertmanager-2}}.
      2. {{do wipe alertmanager-2}}.
  - en: Before something worse happens, save the silences to a file of your own. {{do silences.save alertmanager-1}}.
    de: Bevor Schlimmeres passiert, speichere die Silences in einer eigenen Datei. {{do silences.save alertmanager-1}}.
  - en: Get the silence back from your file. Both Alertmanagers must have it, and each of them exactly once. To import the file into an Alertmanager, {{do silences.import NODE}}.
    de: "Hol die Silence aus deiner Datei zurück. Beide Alertmanager müssen sie haben, und jeder genau einmal. So importierst du die Datei in einen Alertmanager: {{do silences.import NODE}}."
  - en: A starting Alertmanager loads every silence of its snapshot. When is that snapshot written?
    de: Ein startender Alertmanager lädt jede Silence seines Snapshots. Wann wird dieser Snapshot geschrieben?
  - en: Yes. Alertmanager writes a snapshot when it is stopped properly, and once per --data.maintenance-interval. The default is 15 minutes, and this lab sets 4 hours.
    de: Ja. Alertmanager schreibt einen Snapshot, wenn er richtig gestoppt wird, und einmal je --data.maintenance-interval. Der Standard ist 15 Minuten, dieses Lab setzt 4 Stunden.
  - en: A silence created on one Alertmanager reaches the other by gossip.
    de: Eine Silence von einem Alertmanager erreicht den anderen per Gossip.
  - en: Without its disk, a stopped Alertmanager has no silences of its own.
    de: Ohne seine Platte hat ein gestoppter Alertmanager keine eigenen Silences.
  - en: An Alertmanager with an empty disk gets the silences from a running peer.
    de: Ein Alertmanager mit leerer Platte bekommt die Silences von einem laufenden Peer.
  - en: An exported file keeps your silences outside the cluster.
    de: Eine exportierte Datei bewahrt deine Silences außerhalb des Clusters auf.
  - en: After a crash of both, the cluster has only what is on its disks.
    de: Nach einem Absturz beider hat das Cluster nur noch, was auf seinen Platten liegt.
  - en: If all Alertmanagers crash together, silences newer than their snapshots are lost.
    de: Stürzen alle Alertmanager zugleich ab, sind Silences verloren, die neuer als ihre Snapshots sind.
  - en: One import restores a silence. Gossip brings it to the other Alertmanager.
    de: Ein Import stellt eine Silence wieder her. Gossip bringt sie zum anderen Alertmanager.
  - en: A new silence reaches the disk only with the next snapshot.
    de: Eine neue Silence kommt erst mit dem nächsten Snapshot auf die Platte.
  - en: |-
      A silence survives as long as a running Alertmanager or a snapshot has it.

      - One lost disk, one lost Alertmanager, or a proper restart of all: you lose nothing.
      - All Alertmanagers crash at once: you can lose the silences since the last snapshot. `--data.maintenance-interval` sets how often one is written, by default every 15 minutes.
      - All Alertmanagers are lost together with their disks: you lose every silence.

      Run your Alertmanagers in different places, and keep a copy of long silences in a file.
    de: |-
      Eine Silence überlebt, solange ein laufender Alertmanager oder ein Snapshot sie hat.

      - Eine Platte oder ein Alertmanager geht verloren, oder alle werden richtig neu gestartet: Du verlierst nichts.
      - Alle Alertmanager stürzen gleichzeitig ab: Du kannst die Silences seit dem letzten Snapshot verlieren. `--data.maintenance-interval` legt fest, wie oft einer geschrieben wird, standardmäßig alle 15 Minuten.
      - Alle Alertmanager gehen samt ihren Platten verloren: Du verlierst jede Silence.

      Betreibe deine Alertmanager an verschiedenen Orten, und bewahre lange Silences auch in einer Datei auf.
  - en: A new silence survives a lost disk, but not a crash of all Alertmanagers before their next snapshot.
    de: Eine neue Silence übersteht eine verlorene Platte, aber keinen Absturz aller Alertmanager vor ihrem nächsten Snapshot.
  - en: We imported the file on alertmanager-1.
    de: Wir haben die Datei auf alertmanager-1 importiert.
  - en: Each line counts the active silences of one Alertmanager. `{state="active"} 0` means that it found none on its disk, and got none from its peer.
    de: Jede Zeile zählt die aktiven Silences eines Alertmanagers. `{state="active"} 0` heißt, dass er keine auf seiner Platte fand und keine von seinem Peer bekam.
  - en: app-old was switched off on purpose, but its alert is firing and has reached the webhook.
    de: app-old wurde absichtlich abgeschaltet, aber sein Alarm feuert und hat den Webhook erreicht.
  - en: The silence is on neither disk. We will export it from alertmanager-1 to a file.
    de: Die Silence liegt auf keiner Platte. Wir werden sie von alertmanager-1 in eine Datei exportieren.
  - en: The command is `amtool silence query -o json`. Many rely on a backup of the disk, which would lack this silence.
    de: Der Befehl ist `amtool silence query -o json`. Viele verlassen sich auf ein Backup der Platte, in dem diese Silence fehlen würde.
  - en: We will start both Alertmanagers again.
    de: Wir werden beide Alertmanager wieder starten.
  - en: Ask where the silence could come from now. Many say gossip, but no peer has a copy.
    de: Frag, woher die Silence jetzt kommen könnte. Viele sagen Gossip, aber kein Peer hat eine Kopie.
  - en: The silence is lost on both, and the webhook is notified again.
    de: Die Silence ist auf beiden verloren, und der Webhook wird erneut benachrichtigt.
  - en: People assume that a silence is saved at once. By default, Alertmanager writes a snapshot every 15 minutes, and at a normal stop.
    de: Viele nehmen an, dass eine Silence sofort gespeichert wird. Standardmäßig schreibt Alertmanager alle 15 Minuten und beim normalen Stopp einen Snapshot.
  - en: The crash damaged neither disk, but we had to import the silence again.
    de: Der Absturz hat keine Platte beschädigt, aber wir mussten die Silence neu importieren.
  - en: We will start alertmanager-2 with its empty disk.
    de: Wir werden alertmanager-2 mit seiner leeren Platte starten.
  - en: Ask whether it will notify. Many expect that, because it has lost its silence.
    de: Frag, ob er benachrichtigen wird. Viele erwarten das, weil er seine Silence verloren hat.
  - en: Peers exchange their whole state when one joins. No shared disk is needed.
    de: Beim Beitritt tauschen die Peers ihren ganzen Zustand aus. Eine gemeinsame Platte ist nicht nötig.
