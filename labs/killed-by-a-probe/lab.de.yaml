language: de
made_by: model
texts:
  - en: A Prometheus and its probes
    de: Ein Prometheus und seine Probes
  - en: Find out why a Prometheus pod does not come back after a crash
    de: Herausfinden, warum ein Prometheus-Pod nach einem Absturz nicht zurückkommt
  - en: Write probes that wait for a long start and still notice a hang
    de: Probes schreiben, die auf einen langen Start warten und trotzdem ein Hängen bemerken
  - en: both Prometheus pods are ready
    de: beide Prometheus-Pods sind bereit
  - en: The container has ended again. Kubernetes now waits longer before each start, up to 5 minutes.
    de: Der Container hat schon wieder geendet. Kubernetes wartet jetzt vor jedem Start länger, bis zu 5 Minuten.
  - en: Kubernetes replaces prometheus-1 first. prometheus-0 follows when the new pod is ready.
    de: Kubernetes ersetzt zuerst prometheus-1. prometheus-0 folgt, wenn der neue Pod bereit ist.
  - en: Predict
    de: Vorhersagen
  - en: |-
      **kubernetes** is the control plane, here a small model of the real one. It runs two Prometheus pods, and tests them with probes: requests that it repeats every few seconds.

      After each start, Prometheus replays its write-ahead log (WAL) to get its recent samples back. This is the WAL replay. Both pods have a large WAL.
    de: |-
      **kubernetes** ist die Control Plane, hier ein kleines Modell der echten. Sie betreibt zwei Prometheus-Pods und prüft sie mit Probes: Anfragen, die es alle paar Sekunden wiederholt.

      Nach jedem Start liest Prometheus sein Write-Ahead-Log (WAL) ein, um seine jüngsten Samples zurückzubekommen. Das ist das WAL-Replay. Beide Pods haben ein großes WAL.
  - en: Your prediction
    de: Deine Vorhersage
  - en: prometheus-1 crashes once. What happens next?
    de: prometheus-1 stürzt einmal ab. Was passiert dann?
  - en: It is started once, and works again after the WAL replay
    de: Er wird einmal gestartet und arbeitet nach dem WAL-Replay wieder
  - en: It moves to the other node
    de: Er zieht auf den anderen Knoten um
  - en: It is started again and again, and never gets ready
    de: Er wird immer wieder gestartet und wird nie bereit
  - en: Saved. Now try it.
    de: Gespeichert. Probier es jetzt aus.
  - en: Crash a Prometheus
    de: Einen Prometheus abstürzen lassen
  - en: "{{do kill prometheus-1}}. Then leave it alone for 10 seconds. {{do status}} to see its state."
    de: "{{do kill prometheus-1}}. Lass ihn dann 10 Sekunden lang in Ruhe. {{do status}}, um seinen Zustand zu sehen."
  - en: Kubernetes reacts to the crash
    de: Kubernetes reagiert auf den Absturz
  - en: Kubernetes started it, and stopped it again before it was ready. Each further start ends the same way. This is a crash loop.
    de: Kubernetes hat ihn gestartet und wieder gestoppt, bevor er bereit war. Jeder weitere Start endet genauso. Das ist eine Absturzschleife.
  - en: You have changed the manifest already. This step needs the original one, so {{do again}}.
    de: Du hast das Manifest schon geändert. Dieser Schritt braucht das ursprüngliche. {{do again}}.
  - en: prometheus-1 has started again. Keep watching it.
    de: prometheus-1 ist wieder gestartet. Beobachte weiter den Pod.
  - en: Kill prometheus-1.
    de: Schieße prometheus-1 ab.
  - en: Find the cause
    de: Die Ursache finden
  - en: |-
      Collect the evidence from two places:

      - {{do log kubernetes}}. It has each decision and its reason.
      - {{do log prometheus-1}}. What was it doing when it was stopped, and how far had it got?
    de: |-
      Sammle die Belege an zwei Stellen:

      - {{do log kubernetes}}. Dort steht jede Entscheidung mit ihrem Grund.
      - {{do log prometheus-1}}. Was tat er, als er gestoppt wurde, und wie weit war er?
  - en: The reason for the stop
    de: Der Grund für den Stopp
  - en: Why does Kubernetes stop the container?
    de: Warum stoppt Kubernetes den Container?
  - en: The livenessProbe fails
    de: Die livenessProbe schlägt fehl
  - en: The readinessProbe fails
    de: Die readinessProbe schlägt fehl
  - en: The grace period ends
    de: Die Grace Period endet
  - en: That one fails, too, but it never stops a container. It only keeps the traffic of a Service away.
    de: Die schlägt auch fehl, aber sie stoppt nie einen Container. Sie hält nur den Verkehr eines Service fern.
  - en: That time begins when Kubernetes has decided to stop the container. Look for the decision in its log.
    de: Diese Zeit beginnt, wenn Kubernetes entschieden hat, den Container zu stoppen. Suche die Entscheidung in seinem Log.
  - en: Right. It asks /-/ready, which answers 503 during the WAL replay. After 3 failures, 3 seconds apart, Kubernetes gives up.
    de: Richtig. Sie fragt /-/ready, das während des WAL-Replays mit 503 antwortet. Nach 3 Fehlschlägen im Abstand von 3 Sekunden gibt Kubernetes auf.
  - en: The length of the WAL replay
    de: Die Dauer des WAL-Replays
  - en: How long would the whole WAL replay take?
    de: Wie lange würde das ganze WAL-Replay dauern?
  - en: About 9 seconds
    de: Etwa 9 Sekunden
  - en: About 12 seconds
    de: Etwa 12 Sekunden
  - en: About 24 seconds
    de: Etwa 24 Sekunden
  - en: About 2 minutes
    de: Etwa 2 Minuten
  - en: After that time it is stopped. Compare the last segment in its log with maxSegment.
    de: Nach dieser Zeit wird er gestoppt. Vergleiche das letzte Segment in seinem Log mit maxSegment.
  - en: There are 12 segments. Look at the times in the log to see how long each one takes.
    de: Es sind 12 Segmente. An den Zeiten im Log siehst du, wie lange jedes dauert.
  - en: It is not that slow. Multiply the time for one segment by maxSegment.
    de: So langsam ist es nicht. Multipliziere die Zeit für ein Segment mit maxSegment.
  - en: 'Right: 12 segments of 2 seconds each. Every start begins with the first segment again, so waiting does not help.'
    de: 'Richtig: 12 Segmente zu je 2 Sekunden. Jeder Start beginnt wieder mit dem ersten Segment, Warten hilft also nicht.'
  - en: "{{do log kubernetes}}. Look for the line that ends with “will be restarted”."
    de: "{{do log kubernetes}}. Suche die Zeile, die mit „will be restarted“ endet."
  - en: Let it finish
    de: Ihn fertig werden lassen
  - en: Both pods run with your probes
    de: Beide Pods laufen mit deinen Probes
  - en: Both pods have finished their WAL replay and are ready.
    de: Beide Pods haben ihr WAL-Replay beendet und sind bereit.
  - en: Kubernetes has not applied your changes. Correct any errors, and {{do apply}}.
    de: Kubernetes hat deine Änderungen nicht angewendet. Behebe etwaige Fehler und {{do apply}}.
  - en: Keep a livenessProbe with httpGet. Without it, Kubernetes does not notice a Prometheus that hangs.
    de: Behalte eine livenessProbe mit httpGet. Ohne sie bemerkt Kubernetes keinen Prometheus, der hängt.
  - en: Keep the readinessProbe on /-/ready. Without it, a pod counts as ready during its WAL replay, and an update takes both at once.
    de: Lass die readinessProbe auf /-/ready. Sonst gilt ein Pod schon beim WAL-Replay als bereit, und ein Update nimmt beide zugleich.
  - en: Kubernetes is replacing the pods. If one stays unready, the log of kubernetes says why.
    de: Kubernetes ersetzt die Pods. Wenn einer nicht bereit wird, steht der Grund im Log von kubernetes.
  - en: Kubernetes has stopped a new pod, too. The log of kubernetes names the probe that failed, and why.
    de: Kubernetes hat auch einen neuen Pod gestoppt. Das Log von kubernetes nennt die fehlgeschlagene Probe und den Grund.
  - en: Kubernetes still has the old probes.
    de: Kubernetes hat noch die alten Probes.
  - en: A probe gives up after `periodSeconds` times `failureThreshold`. Either let a `startupProbe` wait more than a minute, or let the `livenessProbe` ask something that answers during the WAL replay.
    de: Eine Probe gibt nach `periodSeconds` mal `failureThreshold` auf. Lass eine `startupProbe` über eine Minute warten, oder lass die `livenessProbe` etwas fragen, das beim WAL-Replay antwortet.
  - en: In the `livenessProbe`, replace `/-/ready` with `/-/healthy`. Then {{do apply}}.
    de: Ersetze in der `livenessProbe` den Pfad `/-/ready` durch `/-/healthy`. {{do apply}}.
  - en: Test it with a hang
    de: Mit einem Hänger testen
  - en: Now watch your probes at work. {{do pause prometheus-0}} to imitate a deadlock. Do not resume it. Kubernetes has 40 seconds to end it.
    de: Sieh nun deinen Probes bei der Arbeit zu. {{do pause prometheus-0}}, um einen Deadlock nachzuahmen. Setze ihn nicht fort. Kubernetes hat 40 Sekunden, um ihn zu beenden.
  - en: Kubernetes ends the hanging container
    de: Kubernetes beendet den hängenden Container
  - en: Your probe noticed the hang. The frozen program ignored SIGTERM, so Kubernetes killed it after the grace period.
    de: Deine Probe hat das Hängen bemerkt. Das eingefrorene Programm hat SIGTERM ignoriert, also hat Kubernetes es nach der Frist abgeschossen.
  - en: The hang ended before Kubernetes killed the container. Pause prometheus-0 again, and leave it alone.
    de: Das Hängen war vorbei, bevor Kubernetes den Container abgeschossen hat. Halte prometheus-0 noch einmal an und lass ihn in Ruhe.
  - en: Pause prometheus-0.
    de: Halte prometheus-0 an.
  - en: If this takes long, your `livenessProbe` is too patient. A `startupProbe` can wait for the start without slowing it down.
    de: Wenn das lange dauert, ist deine `livenessProbe` zu geduldig. Eine `startupProbe` kann auf den Start warten, ohne sie zu bremsen.
  - en: With the operator
    de: Mit dem Operator
  - en: prometheus-operator writes the probes for you. Its `livenessProbe` asks `/-/healthy`. Its `startupProbe` asks `/-/ready` and waits 15 minutes.
    de: prometheus-operator schreibt die Probes für dich. Seine `livenessProbe` fragt `/-/healthy`. Seine `startupProbe` fragt `/-/ready` und wartet 15 Minuten.
  - en: A very large WAL
    de: Ein sehr großes WAL
  - en: One day the WAL replay takes 20 minutes. What happens?
    de: Eines Tages dauert das WAL-Replay 20 Minuten. Was passiert?
  - en: It is restarted every 15 minutes, and never gets ready
    de: Er wird alle 15 Minuten neu gestartet und nie bereit
  - en: It is never restarted, and gets ready after 20 minutes
    de: Er wird nie neu gestartet und ist nach 20 Minuten bereit
  - en: It is restarted once, and gets ready 5 minutes later
    de: Er wird einmal neu gestartet und ist 5 Minuten später bereit
  - en: The livenessProbe does not even run before the startupProbe has passed. And a failed startupProbe restarts the container.
    de: Die livenessProbe läuft gar nicht, bevor die startupProbe bestanden ist. Und eine fehlgeschlagene startupProbe startet den Container neu.
  - en: You saw in the log of prometheus-1 where each start begins.
    de: Im Log von prometheus-1 hast du gesehen, wo jeder Start beginnt.
  - en: Right. Raise maximumStartupDurationSeconds before the WAL grows that large.
    de: Richtig. Erhöhe maximumStartupDurationSeconds, bevor das WAL so groß wird.
  - en: |-
      - A failed `livenessProbe` or `startupProbe` restarts the container, and the WAL replay begins again.
      - Let the `livenessProbe` ask `/-/healthy`, and the `readinessProbe` ask `/-/ready`.
      - The second replica is little help: its WAL is as large, so its next restart ends the same way.

      In a real cluster, `kubectl describe pod` shows these decisions. `halab check` finds such probes in your manifests.
    de: |-
      - Eine fehlgeschlagene `livenessProbe` oder `startupProbe` startet den Container neu, und das WAL-Replay beginnt von vorn.
      - Lass die `livenessProbe` nach `/-/healthy` fragen und die `readinessProbe` nach `/-/ready`.
      - Das zweite Replikat hilft wenig: Sein WAL ist genauso groß, sein nächster Neustart endet also genauso.

      In einem echten Cluster zeigt `kubectl describe pod` diese Entscheidungen. `halab check` findet solche Probes in deinen Manifesten.
  - en: That was prometheus-0. {{do again}}, and kill prometheus-1.
    de: Das war prometheus-0. {{do again}} und schieße prometheus-1 ab.
  - en: |-
      Your goal: the WAL replay can finish, even if it grows to a minute. Kubernetes must still end a hanging Prometheus within 40 seconds.

      Prometheus answers `/-/ready` only after the replay, but `/-/healthy` from its start. A container can also have a `startupProbe`, written like the others. The other probes wait until it has passed.

      1. {{do edit kubernetes}}.
      2. Change the probes.
      3. {{do apply}}. Replacing both pods takes about a minute.
    de: |-
      Dein Ziel: Das WAL-Replay wird fertig, auch wenn es eine Minute dauert. Kubernetes muss einen hängenden Prometheus weiterhin binnen 40 Sekunden beenden.

      Prometheus beantwortet `/-/ready` erst nach dem Replay, `/-/healthy` aber vom Start an. Ein Container kann auch eine `startupProbe` haben, geschrieben wie die anderen. Die anderen Probes warten, bis sie bestanden ist.

      1. {{do edit kubernetes}}.
      2. Ändere die Probes.
      3. {{do apply}}. Beide Pods zu ersetzen dauert etwa eine Minute.
  - en: prometheus-0 still hangs. Kubernetes ends it after periodSeconds times failureThreshold, plus the grace period. If that is over 40 seconds, resume the pod and shorten the livenessProbe. Pause it again when both pods are ready.
    de: prometheus-0 hängt noch. Kubernetes wartet periodSeconds mal failureThreshold, plus die Frist. Ist das mehr als 40 Sekunden, setze den Pod fort und verkürze die livenessProbe. Halte ihn wieder an, wenn beide Pods bereit sind.
  - en: A copy of your cluster survives failures
    de: Eine Kopie deines Clusters übersteht Ausfälle
  - en: A crash when the WAL replay takes a minute
    de: Ein Absturz, wenn das WAL-Replay eine Minute dauert
  - en: The pod was not ready after 2 minutes. A probe that asks /-/ready has to outlast the WAL replay, or must not restart the container.
    de: Der Pod war nach 2 Minuten nicht bereit. Eine Probe auf /-/ready muss das WAL-Replay abwarten oder darf den Container nicht neu starten.
  - en: A Prometheus hangs
    de: Ein Prometheus hängt
  - en: Kubernetes did not end the hang within 40 seconds. The livenessProbe is too patient, or starts too late.
    de: Kubernetes hat das Hängen nicht binnen 40 Sekunden beendet. Die livenessProbe ist zu geduldig oder beginnt zu spät.
  - en: Your probes waited for the longer WAL replay, and noticed the hang.
    de: Deine Probes haben das längere WAL-Replay abgewartet und das Hängen bemerkt.
  - en: A single crash can turn into a crash loop.
    de: Aus einem einzigen Absturz kann eine Absturzschleife werden.
  - en: If the liveness probe gives up during the WAL replay, Prometheus never gets ready.
    de: Gibt die Liveness-Probe während des WAL-Replays auf, wird Prometheus nie bereit.
  - en: Good probes allow a slow start and still catch a hang.
    de: Gute Probes erlauben einen langsamen Start und erkennen trotzdem ein Hängen.
  - en: The job of a liveness probe is to restart a container that hangs.
    de: Eine Liveness-Probe ist dazu da, einen hängenden Container neu zu starten.
  - en: A startup probe has a limit, too. It must outlast the WAL replay.
    de: Auch eine Startup-Probe hat eine Frist. Sie muss länger sein als das WAL-Replay.
  - en: Kubernetes tests two Prometheus pods with probes. After each start, Prometheus first replays its write-ahead log.
    de: Kubernetes prüft zwei Prometheus-Pods mit Probes. Nach jedem Start spielt Prometheus zuerst sein Write-Ahead-Log ein.
  - en: A liveness probe must not give up during the WAL replay, or one crash becomes a crash loop.
    de: Eine Liveness-Probe darf beim WAL-Replay nicht aufgeben, sonst wird ein Absturz zur Absturzschleife.
  - en: Kubernetes stops the container each time, because its livenessProbe fails.
    de: Kubernetes stoppt den Container jedes Mal, weil seine livenessProbe fehlschlägt.
  - en: We changed the probes, so that they allow for the WAL replay.
    de: Wir haben die Probes so geändert, dass sie das WAL-Replay abwarten.
  - en: The startupProbe of prometheus-operator waits 15 minutes.
    de: Die startupProbe von prometheus-operator wartet 15 Minuten.
  - en: "The command waits for the next start of prometheus-1. It is `Healthy` at once, but its second answer is `Service Unavailable`: it is not ready."
    de: "Der Befehl wartet auf den nächsten Start von prometheus-1. Er ist sofort `Healthy`, aber seine zweite Antwort ist `Service Unavailable`: Er ist nicht bereit."
  - en: The line is the `httpGet` of the `livenessProbe`, near the end of `statefulset.yaml`.
    de: Die Zeile ist das `httpGet` der `livenessProbe`, gegen Ende von `statefulset.yaml`.
  - en: Both pods have a large WAL, so its replay takes a while.
    de: Beide Pods haben ein großes WAL, daher dauert das Einspielen eine Weile.
  - en: The liveness probe gives up after 3 failures, 3 seconds apart. Many overlook that `/-/ready` fails during the replay.
    de: Die Liveness-Probe gibt nach 3 Fehlschlägen im Abstand von 3 Sekunden auf. Viele übersehen, dass `/-/ready` beim Einspielen fehlschlägt.
  - en: We froze prometheus-0. Its liveness probe has failed three times, so a restart follows.
    de: Wir haben prometheus-0 eingefroren. Seine Liveness-Probe ist dreimal gescheitert, also folgt ein Neustart.
  - en: "You paused the other pod. This step watches prometheus-0. Wait until both pods are ready, and pause that one."
    de: "Du hast den anderen Pod pausiert. Dieser Schritt beobachtet prometheus-0. Warte, bis beide Pods bereit sind, und pausiere dann diesen."
