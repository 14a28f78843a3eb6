language: de
made_by: model
texts:
  - en: Two pods and a drain
    de: Zwei Pods und ein Drain
  - en: Keep two replicas on different machines with anti-affinity
    de: Zwei Replikate mit Anti-Affinität auf verschiedenen Maschinen halten
  - en: Make a drain wait for the other replica with a disruption budget
    de: Einen Drain mit einem Disruption Budget auf das andere Replikat warten lassen
  - en: both Prometheus pods are ready
    de: beide Prometheus-Pods sind bereit
  - en: No machine fits this pod. It stays Pending until one does.
    de: Keine Maschine passt zu diesem Pod. Er bleibt Pending, bis eine passt.
  - en: The budget forbids this eviction for now. The drain tries again every 5 seconds.
    de: Das Budget verbietet diese Räumung vorerst. Der Drain versucht es alle 5 Sekunden wieder.
  - en: Drain a machine
    de: Eine Maschine räumen
  - en: |-
      The node **kubernetes** is a small model of Kubernetes, not the real one. It runs two Prometheus pods on two machines, which both need an upgrade. A drain closes a machine for new pods, and evicts the pods that it has.

      Right-click the frame of **worker-a** and choose *Drain*. When it is empty, choose *Uncordon* there to open it again.
    de: |-
      Der Knoten **kubernetes** ist ein kleines Modell von Kubernetes, nicht das echte. Es betreibt zwei Prometheus-Pods auf zwei Maschinen, die beide ein Upgrade brauchen. Ein Drain sperrt eine Maschine für neue Pods und räumt die Pods, die sie hat.

      Klicke mit der rechten Maustaste auf den Rahmen von **worker-a** und wähle *Räumen*. Wenn sie leer ist, wähle dort *Freigeben*, um sie wieder zu öffnen.
  - en: worker-a is empty
    de: worker-a ist leer
  - en: Kubernetes has evicted its pod.
    de: Kubernetes hat ihren Pod geräumt.
  - en: You drained worker-b. Press “Try this step again”, and begin with worker-a.
    de: Du hast worker-b geräumt. Drücke „Schritt wiederholen“ und beginne mit worker-a.
  - en: Drain worker-a.
    de: Räume worker-a.
  - en: worker-a is open again, and both pods are ready
    de: worker-a ist wieder offen, und beide Pods sind bereit
  - en: Both pods are ready. Kubernetes does not move a running pod back.
    de: Beide Pods sind bereit. Einen laufenden Pod holt Kubernetes nicht zurück.
  - en: The pods are still on different machines. Press “Try this step again”, and only drain and uncordon worker-a.
    de: Die Pods sind noch auf verschiedenen Maschinen. Drücke „Schritt wiederholen“, räume nur worker-a und gib sie wieder frei.
  - en: Wait until both pods are ready.
    de: Warte, bis beide Pods bereit sind.
  - en: Now right-click worker-a and choose “Uncordon”.
    de: Klicke jetzt mit der rechten Maustaste auf worker-a und wähle „Freigeben“.
  - en: Drain worker-a first.
    de: Räume zuerst worker-a.
  - en: Drain the other machine
    de: Die andere Maschine räumen
  - en: Now *Drain* **worker-b**, and watch the samples of both pods. When worker-b is empty, *Uncordon* it.
    de: Wähle jetzt *Räumen* bei **worker-b** und beobachte die Samples beider Pods. Wenn worker-b leer ist, wähle *Freigeben*.
  - en: What the drain does to the pods
    de: Was der Drain mit den Pods macht
  - en: It took both replicas at once. Until a replay is over, nothing is scraped and no rule is evaluated.
    de: Er hat beide Replikate zugleich genommen. Bis eines sein Log eingelesen hat, wird nichts gescrapt und keine Regel ausgewertet.
  - en: The drain has not taken both pods. Press “Try this step again”, and leave the manifests as they are.
    de: Der Drain hat nicht beide Pods genommen. Drücke „Schritt wiederholen“ und lass die Manifeste, wie sie sind.
  - en: Drain worker-b.
    de: Räume worker-b.
  - en: worker-b is open again, and both pods are ready
    de: worker-b ist wieder offen, und beide Pods sind bereit
  - en: Both are back, and both have a gap in their samples at the same time.
    de: Beide sind zurück, und beide haben zur selben Zeit eine Lücke in ihren Samples.
  - en: When worker-b is empty, right-click it and choose “Uncordon”.
    de: Wenn worker-b leer ist, klicke mit der rechten Maustaste darauf und wähle „Freigeben“.
  - en: Give each pod its own machine
    de: Jedem Pod seine eigene Maschine geben
  - en: The pods cannot share a machine
    de: Die Pods können sich keine Maschine teilen
  - en: A preferred rule gives way when only one machine is open. Your rule does not.
    de: Eine bevorzugte Regel gibt nach, wenn nur eine Maschine offen ist. Deine Regel nicht.
  - en: Kubernetes has not applied your changes. Correct any errors, and press “Apply”.
    de: Kubernetes hat deine Änderungen nicht angewendet. Behebe etwaige Fehler und drücke „Anwenden“.
  - en: A pod is Pending. If it stays so, uncordon the machine that is closed.
    de: Ein Pod ist Pending. Wenn das so bleibt, gib die gesperrte Maschine frei.
  - en: Kubernetes may still put both pods on one machine. You need a required rule whose labelSelector matches the labels of the pods.
    de: Kubernetes darf noch immer beide Pods auf eine Maschine legen. Du brauchst eine verpflichtende Regel, deren labelSelector zu den Labels der Pods passt.
  - en: Kubernetes replaces the pods one by one, and waits until each is ready.
    de: Kubernetes ersetzt die Pods einzeln und wartet, bis jeder bereit ist.
  - en: A preferred rule is only a wish. During the first drain, worker-b was the only open machine.
    de: Eine bevorzugte Regel ist nur ein Wunsch. Beim ersten Drain war worker-b die einzige offene Maschine.
  - en: 'Replace `preferred` with `required`. Delete the line with `podAffinityTerm`. Then delete `weight: 100`, but keep its dash.'
    de: 'Ersetze `preferred` durch `required`. Lösche die Zeile mit `podAffinityTerm`. Lösche dann `weight: 100`, aber behalte den Strich davor.'
  - en: Predict
    de: Vorhersagen
  - en: Upgrades are usually automatic. A tool drains worker-a, upgrades it in 5 seconds and uncordons it. Then it goes on to worker-b at once. A Prometheus needs 10 seconds to get ready.
    de: Upgrades laufen meist automatisch. Ein Werkzeug räumt worker-a, aktualisiert sie in 5 Sekunden und gibt sie frei. Dann macht es sofort mit worker-b weiter. Ein Prometheus braucht 10 Sekunden, bis er bereit ist.
  - en: Your prediction
    de: Deine Vorhersage
  - en: Each pod has its own machine now. Is one Prometheus working at every moment of the upgrade?
    de: Jeder Pod hat jetzt seine eigene Maschine. Arbeitet in jedem Moment des Upgrades ein Prometheus?
  - en: Yes, the drain takes only one pod at a time
    de: Ja, der Drain nimmt immer nur einen Pod
  - en: No, both are away for a while
    de: Nein, beide sind eine Weile weg
  - en: Yes, but the upgrade never ends
    de: Ja, aber das Upgrade endet nie
  - en: Saved. Now try it.
    de: Gespeichert. Probier es jetzt aus.
  - en: Upgrade both machines
    de: Beide Maschinen aktualisieren
  - en: Press *Upgrade both machines*, and watch the two pods.
    de: Drücke *Beide Maschinen aktualisieren* und beobachte die zwei Pods.
  - en: What the upgrade does to the pods
    de: Was das Upgrade mit den Pods macht
  - en: Both were away. The second drain began while the first pod was still replaying its log. Anti-affinity says where a pod runs, not when it may go.
    de: Beide waren weg. Der zweite Drain begann, als der erste Pod noch sein Log einlas. Anti-Affinität sagt, wo ein Pod läuft, nicht, wann er gehen darf.
  - en: Your budget is at work already. This step needs the original budget.yaml, so press “Try this step again”.
    de: Dein Budget wirkt schon. Dieser Schritt braucht die ursprüngliche budget.yaml, drücke also „Schritt wiederholen“.
  - en: Wait until both machines are upgraded and both pods are ready.
    de: Warte, bis beide Maschinen aktualisiert und beide Pods bereit sind.
  - en: Make the drain wait
    de: Den Drain warten lassen
  - en: |-
      A PodDisruptionBudget refuses an eviction that would leave too few ready pods. `budget.yaml` on **kubernetes** has one, but it has refused nothing so far.

      Find out why, repair it, and press *Apply*. Then press *Upgrade both machines* again. One Prometheus must work at every moment, and the upgrade must finish.
    de: |-
      Ein PodDisruptionBudget verweigert eine Räumung, nach der zu wenige Pods bereit wären. In `budget.yaml` auf **kubernetes** steht eines, aber es hat bisher nichts verweigert.

      Finde heraus, warum, repariere es und drücke *Anwenden*. Drücke dann noch einmal *Beide Maschinen aktualisieren*. In jedem Moment muss ein Prometheus arbeiten, und das Upgrade muss fertig werden.
  - en: An upgrade with one Prometheus working throughout
    de: Ein Upgrade, bei dem durchgehend ein Prometheus arbeitet
  - en: Your budget held the eviction back until the other pod was ready.
    de: Dein Budget hat die Räumung zurückgehalten, bis der andere Pod bereit war.
  - en: Both pods are ready, and your budget still refuses the eviction. This drain would never end. Let one pod go, and press “Apply”.
    de: Beide Pods sind bereit, und dein Budget verweigert die Räumung trotzdem. Dieser Drain würde nie enden. Lass einen Pod gehen und drücke „Anwenden“.
  - en: Both pods were away. Compare the selector of the budget with the labels of the pods. Then upgrade again.
    de: Beide Pods waren weg. Vergleiche den Selektor des Budgets mit den Labels der Pods. Aktualisiere dann noch einmal.
  - en: Both pods were away. Check how many ready pods the budget demands. When both are ready, upgrade again.
    de: Beide Pods waren weg. Prüfe, wie viele bereite Pods das Budget verlangt. Aktualisiere noch einmal, wenn beide bereit sind.
  - en: Press “Upgrade both machines” to test your budget.
    de: Drücke „Beide Maschinen aktualisieren“, um dein Budget zu testen.
  - en: The budget has two mistakes. Which pods does it select, and how many of them does it keep?
    de: Das Budget hat zwei Fehler. Welche Pods wählt es aus, und wie viele davon behält es?
  - en: 'Select `app: prometheus`, and set `minAvailable: 1`.'
    de: 'Wähle `app: prometheus` aus und setze `minAvailable: 1`.'
  - en: Do you need both?
    de: Brauchst du beides?
  - en: A colleague wants to remove the anti-affinity rule, because the budget alone gets the pair through an upgrade.
    de: Ein Kollege will die Regel zur Anti-Affinität entfernen, weil das Budget allein das Paar durch ein Upgrade bringt.
  - en: The budget alone
    de: Das Budget allein
  - en: What could then take both replicas at once?
    de: Was könnte dann beide Replikate zugleich nehmen?
  - en: A power failure of one machine
    de: Ein Stromausfall einer Maschine
  - en: A drain of a machine that has both pods
    de: Ein Drain einer Maschine, die beide Pods hat
  - en: A rolling update of the StatefulSet
    de: Ein Rolling Update des StatefulSet
  - en: The budget lets one pod go, and keeps the other until the first is ready again.
    de: Das Budget lässt einen Pod gehen und behält den anderen, bis der erste wieder bereit ist.
  - en: You saw one when you changed the rule. It replaces a pod only when the one before it is ready.
    de: Du hast eines gesehen, als du die Regel geändert hast. Es ersetzt einen Pod erst, wenn der vorige bereit ist.
  - en: Right. A budget limits only evictions. After a drain both pods would share a machine again, and fail with it.
    de: Richtig. Ein Budget begrenzt nur Räumungen. Nach einem Drain würden sich beide Pods wieder eine Maschine teilen und mit ihr ausfallen.
  - en: |-
      - Required anti-affinity keeps the replicas on different machines. A preferred rule gives way during a drain.
      - A disruption budget makes a drain wait until the other replica is ready. It needs a selector that matches, and a `readinessProbe`.
      - A budget that lets no pod go blocks every drain.

      In a real cluster, `kubectl get pdb` shows how many evictions a budget allows now. `halab check` finds both gaps in your manifests.
    de: |-
      - Verpflichtende Anti-Affinität hält die Replikate auf verschiedenen Maschinen. Eine bevorzugte Regel gibt bei einem Drain nach.
      - Ein Disruption Budget lässt einen Drain warten, bis das andere Replikat bereit ist. Es braucht einen passenden Selektor und eine `readinessProbe`.
      - Ein Budget, das keinen Pod gehen lässt, blockiert jeden Drain.

      In einem echten Cluster zeigt `kubectl get pdb`, wie viele Räumungen ein Budget gerade erlaubt. `halab check` findet beide Lücken in deinen Manifesten.
  - en: |-
      Open *Configuration* of **kubernetes**. `statefulset.yaml` has an anti-affinity rule already, and yet both pods share a machine. Find out why, and make that impossible. Press *Apply*.

      The strict rule is named `requiredDuringSchedulingIgnoredDuringExecution`. Its items have neither `weight` nor `podAffinityTerm`:

      ```
      - topologyKey: …
        labelSelector: …
      ```
    de: |-
      Öffne die *Konfiguration* von **kubernetes**. `statefulset.yaml` hat schon eine Regel zur Anti-Affinität, und doch teilen sich beide Pods eine Maschine. Finde heraus, warum, und mache das unmöglich. Drücke *Anwenden*, um das Manifest anzuwenden.

      Die strenge Regel heißt `requiredDuringSchedulingIgnoredDuringExecution`. Ihre Einträge haben weder `weight` noch `podAffinityTerm`:

      ```
      - topologyKey: …
        labelSelector: …
      ```
  - en: A copy of your cluster survives failures
    de: Eine Kopie deines Clusters übersteht Ausfälle
  - en: worker-b loses power after an upgrade of worker-a
    de: Stromausfall von worker-b nach einem Upgrade von worker-a
  - en: No Prometheus answered. The anti-affinity rule has to keep the pods on different machines.
    de: Kein Prometheus antwortete. Die Anti-Affinität muss die Pods auf verschiedenen Maschinen halten.
  - en: The pod on worker-a kept answering.
    de: Der Pod auf worker-a antwortete weiter.
  - en: An upgrade when the replay takes a minute
    de: Ein Upgrade, wenn das Einlesen eine Minute dauert
  - en: No Prometheus answered. A probe has to ask whether the replay is over. A fixed delay works only until the log has grown.
    de: Kein Prometheus antwortete. Eine Probe muss fragen, ob das Einlesen fertig ist. Eine feste Wartezeit hilft nur, bis das Log gewachsen ist.
  - en: The upgrade did not end. The probes have to give the replay enough time.
    de: Das Upgrade endete nicht. Die Probes müssen dem Einlesen genug Zeit lassen.
  - en: One Prometheus answered throughout both trials.
    de: In beiden Probeläufen antwortete durchgehend ein Prometheus.
