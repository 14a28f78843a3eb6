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
  - en: No node fits this pod. It stays Pending until one does.
    de: Kein Knoten passt zu diesem Pod. Er bleibt Pending, bis einer passt.
  - en: The budget forbids this eviction for now. The drain tries again every 5 seconds.
    de: Das Budget verbietet diese Räumung vorerst. Der Drain versucht es alle 5 Sekunden wieder.
  - en: Drain a node
    de: Einen Knoten räumen
  - en: |-
      **kubernetes** is the control plane, here a small model of the real one. It runs two Prometheus pods on two nodes, the machines **worker-a** and **worker-b**. Both nodes need an upgrade.

      A drain cordons a node, so that it takes no new pods. Then it evicts the node's pods.

      1. {{do machine.drain worker-a}}.
      2. Wait until the node is empty.
      3. {{do machine.uncordon worker-a}}.
    de: |-
      **kubernetes** ist die Control Plane, hier ein kleines Modell der echten. Sie betreibt zwei Prometheus-Pods auf zwei Knoten, den Maschinen **worker-a** und **worker-b**. Beide Knoten brauchen ein Upgrade.

      Ein Drain sperrt einen Knoten für neue Pods. Dann räumt er dessen Pods.

      1. {{do machine.drain worker-a}}.
      2. Warte, bis der Knoten leer ist.
      3. {{do machine.uncordon worker-a}}.
  - en: worker-a is empty
    de: worker-a ist leer
  - en: Kubernetes has evicted its pod.
    de: Kubernetes hat seinen Pod geräumt.
  - en: You drained worker-b. {{do again}}, and begin with worker-a.
    de: Du hast worker-b geräumt. {{do again}} und beginne mit worker-a.
  - en: Drain worker-a.
    de: Räume worker-a.
  - en: worker-a is uncordoned, and both pods are ready
    de: worker-a ist freigegeben, und beide Pods sind bereit
  - en: Both pods are ready. Kubernetes does not move a running pod back.
    de: Beide Pods sind bereit. Einen laufenden Pod holt Kubernetes nicht zurück.
  - en: The pods are still on different nodes. {{do again}}, and only drain and uncordon worker-a.
    de: Die Pods sind noch auf verschiedenen Knoten. {{do again}}, räume nur worker-a und gib ihn wieder frei.
  - en: Wait until both pods are ready.
    de: Warte, bis beide Pods bereit sind.
  - en: Now {{do machine.uncordon worker-a}}.
    de: worker-a ist leer. {{do machine.uncordon worker-a}}.
  - en: Drain worker-a first.
    de: Räume zuerst worker-a.
  - en: Drain the other node
    de: Den anderen Knoten räumen
  - en: |-
      Now drain the second node.

      1. {{do machine.drain worker-b}}.
      2. {{do status}}, and watch both pods.
      3. When the node is empty, {{do machine.uncordon worker-b}}.
    de: |-
      Räume jetzt den zweiten Knoten.

      1. {{do machine.drain worker-b}}.
      2. {{do status}} und beobachte beide Pods.
      3. Wenn der Knoten leer ist, {{do machine.uncordon worker-b}}.
  - en: The drain evicts the pods of worker-b
    de: Der Drain räumt die Pods von worker-b
  - en: The drain evicted both replicas at once. Until one has finished its WAL replay, nothing is scraped and no rule is evaluated.
    de: Der Drain hat beide Replikate zugleich geräumt. Bis eines sein WAL-Replay beendet hat, wird nichts gescrapt und keine Regel ausgewertet.
  - en: The drain has not taken both pods. {{do again}}, and leave the manifests as they are.
    de: Der Drain hat nicht beide Pods genommen. {{do again}} und lass die Manifeste, wie sie sind.
  - en: Drain worker-b.
    de: Räume worker-b.
  - en: worker-b is uncordoned, and both pods are ready
    de: worker-b ist freigegeben, und beide Pods sind bereit
  - en: Both are back, and both have a gap in their samples at the same time.
    de: Beide sind zurück, und beide haben zur selben Zeit eine Lücke in ihren Samples.
  - en: When worker-b is empty, {{do machine.uncordon worker-b}}.
    de: Wenn worker-b leer ist, {{do machine.uncordon worker-b}}.
  - en: Give each pod its own node
    de: Jedem Pod seinen eigenen Knoten geben
  - en: The pods cannot share a node
    de: Die Pods können sich keinen Knoten teilen
  - en: A preferred rule gives way when only one node is schedulable. Your rule does not.
    de: Eine bevorzugte Regel gibt nach, wenn nur ein Knoten Pods annimmt. Deine Regel nicht.
  - en: Kubernetes has not applied your changes. Correct any errors, and {{do apply}}.
    de: Kubernetes hat deine Änderungen nicht angewendet. Behebe etwaige Fehler und {{do apply}}.
  - en: A pod is Pending. If it stays so, uncordon the node that you drained.
    de: Ein Pod ist Pending. Wenn das so bleibt, gib den gesperrten Knoten frei.
  - en: Kubernetes may still put both pods on one node. You need a required rule whose labelSelector matches the labels of the pods.
    de: Kubernetes darf noch immer beide Pods auf einen Knoten legen. Du brauchst eine verpflichtende Regel, deren labelSelector zu den Labels der Pods passt.
  - en: Kubernetes replaces the pods one by one, and waits until each is ready.
    de: Kubernetes ersetzt die Pods einzeln und wartet, bis jeder bereit ist.
  - en: "`topologyKey` and `labelSelector` keep their values. They become the keys of the list item, so align them with each other."
    de: "`topologyKey` und `labelSelector` behalten ihre Werte. Sie werden die Schlüssel des Listeneintrags, rücke sie also gleich weit ein."
  - en: 'Replace `preferred` with `required`. Delete the line with `podAffinityTerm`. Then delete `weight: 100`, but keep its dash.'
    de: 'Ersetze `preferred` durch `required`. Lösche die Zeile mit `podAffinityTerm`. Lösche dann `weight: 100`, aber behalte den Strich davor.'
  - en: Predict
    de: Vorhersagen
  - en: Upgrades are usually automatic. A tool drains worker-a, upgrades it in 5 seconds and uncordons it. Then it goes on to worker-b at once. A Prometheus needs 10 seconds to get ready.
    de: Upgrades laufen meist automatisch. Ein Werkzeug räumt worker-a, aktualisiert ihn in 5 Sekunden und gibt ihn frei. Dann macht es sofort mit worker-b weiter. Ein Prometheus braucht 10 Sekunden, bis er bereit ist.
  - en: Your prediction
    de: Deine Vorhersage
  - en: Each pod has its own node now. Is one Prometheus working at every moment of the upgrade?
    de: Jeder Pod hat jetzt seinen eigenen Knoten. Arbeitet in jedem Moment des Upgrades ein Prometheus?
  - en: Yes, the drain takes only one pod at a time
    de: Ja, der Drain nimmt immer nur einen Pod
  - en: No, both are down for a while
    de: Nein, beide fallen eine Weile aus
  - en: Yes, but the upgrade never ends
    de: Ja, aber das Upgrade endet nie
  - en: Saved. Now try it.
    de: Gespeichert. Probier es jetzt aus.
  - en: Upgrade both nodes
    de: Beide Knoten aktualisieren
  - en: "{{do play upgrade}}, and watch the two pods."
    de: "{{do play upgrade}} und beobachte die zwei Pods."
  - en: The upgrade ends, and both pods are ready
    de: Das Upgrade endet, und beide Pods sind bereit
  - en: Both pods were down. The second drain began while the first pod was still in its WAL replay. Anti-affinity says where a pod runs, not when it may go.
    de: Beide Pods waren ausgefallen. Der zweite Drain begann, als der erste Pod noch im WAL-Replay war. Anti-Affinität sagt, wo ein Pod läuft, nicht, wann er gehen darf.
  - en: Your budget is at work already. This step needs the original budget.yaml, so {{do again}}.
    de: Dein Budget wirkt schon. Dieser Schritt braucht die ursprüngliche budget.yaml. {{do again}}.
  - en: Wait until both nodes are upgraded and both pods are ready.
    de: Warte, bis beide Knoten aktualisiert und beide Pods bereit sind.
  - en: Make the drain wait
    de: Den Drain warten lassen
  - en: |-
      A PodDisruptionBudget refuses an eviction that would leave too few ready pods. This cluster has one, but it has refused nothing so far.

      1. {{do edit kubernetes budget.yaml}}.
      2. Find out why `budget.yaml` allows every eviction, and repair it.
      3. {{do apply}}.
      4. {{do play budget}} for a second upgrade.

      One Prometheus must work at every moment, and the upgrade must finish.
    de: |-
      Ein PodDisruptionBudget verweigert eine Räumung, nach der zu wenige Pods bereit wären. Dieser Cluster hat eines, aber es hat bisher nichts verweigert.

      1. {{do edit kubernetes budget.yaml}}.
      2. Finde heraus, warum `budget.yaml` jede Räumung erlaubt, und repariere die Datei.
      3. {{do apply}}.
      4. {{do play budget}} für ein zweites Upgrade.

      In jedem Moment muss ein Prometheus arbeiten, und das Upgrade muss fertig werden.
  - en: An upgrade with one Prometheus working throughout
    de: Ein Upgrade, bei dem durchgehend ein Prometheus arbeitet
  - en: Your budget held the eviction back until the other pod was ready.
    de: Dein Budget hat die Räumung zurückgehalten, bis der andere Pod bereit war.
  - en: Both pods are ready, and your budget still refuses the eviction. This drain would never end. Let one pod go, and {{do apply}}.
    de: Beide Pods sind bereit, und dein Budget verweigert die Räumung trotzdem. Dieser Drain würde nie enden. Lass einen Pod gehen und {{do apply}}.
  - en: Both pods were down. Compare the selector of the budget with the labels of the pods. Then upgrade again.
    de: Beide Pods waren ausgefallen. Vergleiche den Selektor des Budgets mit den Labels der Pods. Aktualisiere dann noch einmal.
  - en: Both pods were down. Check how many ready pods the budget demands. When both are ready, upgrade again.
    de: Beide Pods waren ausgefallen. Prüfe, wie viele bereite Pods das Budget verlangt. Aktualisiere noch einmal, wenn beide bereit sind.
  - en: "{{do play budget}} to test your budget."
    de: "{{do play budget}}, um dein Budget zu testen."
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
  - en: What could then take both replicas down at once?
    de: Was könnte dann beide Replikate zugleich ausfallen lassen?
  - en: A reboot of a node that has both pods
    de: Ein Neustart eines Knotens, der beide Pods hat
  - en: A drain of a node that has both pods
    de: Ein Drain eines Knotens, der beide Pods hat
  - en: A rolling update of the StatefulSet
    de: Ein Rolling Update des StatefulSet
  - en: The budget lets one pod go, and keeps the other until the first is ready again.
    de: Das Budget lässt einen Pod gehen und behält den anderen, bis der erste wieder bereit ist.
  - en: You saw one when you changed the rule. It replaces a pod only when the one before it is ready.
    de: Du hast eines gesehen, als du die Regel geändert hast. Es ersetzt einen Pod erst, wenn der vorige bereit ist.
  - en: Right. A budget limits only evictions. After a drain both pods would share a node again, and fail with it.
    de: Richtig. Ein Budget begrenzt nur Räumungen. Nach einem Drain würden sich beide Pods wieder einen Knoten teilen und mit ihm ausfallen.
  - en: |-
      - Required anti-affinity keeps the replicas on different nodes. A preferred rule gives way during a drain.
      - A disruption budget makes a drain wait until the other replica is ready. It needs a selector that matches, and a `readinessProbe`.
      - A budget that lets no pod go blocks every drain.

      In a real cluster, `kubectl get pdb` shows how many evictions a budget allows now. `halab check` finds both gaps in your manifests.
    de: |-
      - Verpflichtende Anti-Affinität hält die Replikate auf verschiedenen Knoten. Eine bevorzugte Regel gibt bei einem Drain nach.
      - Ein Disruption Budget lässt einen Drain warten, bis das andere Replikat bereit ist. Es braucht einen passenden Selektor und eine `readinessProbe`.
      - Ein Budget, das keinen Pod gehen lässt, blockiert jeden Drain.

      In einem echten Cluster zeigt `kubectl get pdb`, wie viele Räumungen ein Budget gerade erlaubt. `halab check` findet beide Lücken in deinen Manifesten.
  - en: |-
      Both pods ended up on one node, because their anti-affinity rule is only preferred. Make it required.

      1. {{do edit kubernetes statefulset.yaml}}. Find `podAntiAffinity` in `statefulset.yaml`.
      2. In the long key below it, replace `preferred` with `required`. Keep the rest of that key.
      3. A required rule has no `weight` and no `podAffinityTerm`. Remove both keys, so that this remains:
         ```
         - topologyKey: …
           labelSelector:
             matchLabels: …
         ```
      4. {{do apply}}.
    de: |-
      Beide Pods sind auf einem Knoten gelandet, weil ihre Anti-Affinität nur bevorzugt ist. Mache sie verpflichtend.

      1. {{do edit kubernetes statefulset.yaml}}. Suche `podAntiAffinity` in `statefulset.yaml`.
      2. Ersetze im langen Schlüssel darunter `preferred` durch `required`. Der Rest des Schlüssels bleibt.
      3. Eine verpflichtende Regel hat weder `weight` noch `podAffinityTerm`. Entferne beide Schlüssel, sodass dies bleibt:
         ```
         - topologyKey: …
           labelSelector:
             matchLabels: …
         ```
      4. {{do apply}}.
  - en: A copy of your cluster survives failures
    de: Eine Kopie deines Clusters übersteht Ausfälle
  - en: worker-b loses power after an upgrade of worker-a
    de: Stromausfall von worker-b nach einem Upgrade von worker-a
  - en: No Prometheus answered. The anti-affinity rule has to keep the pods on different nodes.
    de: Kein Prometheus antwortete. Die Anti-Affinität muss die Pods auf verschiedenen Knoten halten.
  - en: The pod on worker-a kept answering.
    de: Der Pod auf worker-a antwortete weiter.
  - en: An upgrade when the WAL replay takes a minute
    de: Ein Upgrade, wenn das WAL-Replay eine Minute dauert
  - en: No Prometheus answered. A probe has to ask whether the WAL replay is over. A fixed delay works only until the WAL has grown.
    de: Kein Prometheus antwortete. Eine Probe muss fragen, ob das WAL-Replay fertig ist. Eine feste Wartezeit hilft nur, bis das WAL gewachsen ist.
  - en: The upgrade did not end. The probes have to give the WAL replay enough time.
    de: Das Upgrade endete nicht. Die Probes müssen dem WAL-Replay genug Zeit lassen.
  - en: One Prometheus answered throughout both drills.
    de: In beiden Ausfalltests antwortete durchgehend ein Prometheus.
  - en: After a drain, both replicas can end up on the same node.
    de: Nach einem Drain können beide Replikate auf demselben Knoten landen.
  - en: If both replicas share a node, one drain can cause an outage.
    de: Teilen sich beide Replikate einen Knoten, kann ein Drain einen Ausfall auslösen.
  - en: Only a strict rule guarantees that the replicas run on different nodes.
    de: Nur eine strenge Regel garantiert, dass die Replikate auf verschiedenen Knoten laufen.
  - en: Separate nodes alone do not keep a pair available during an upgrade.
    de: Getrennte Knoten allein halten ein Paar während eines Upgrades nicht verfügbar.
  - en: A correct disruption budget keeps one replica ready throughout a node upgrade.
    de: Ein richtiges Disruption Budget hält beim Upgrade der Knoten immer ein Replikat bereit.
  - en: "You need both: a budget for drains, and anti-affinity for node failures."
    de: "Du brauchst beides: ein Budget für Drains und Anti-Affinität für Knotenausfälle."
  - en: Two Prometheus pods run on two Kubernetes nodes. The nodes have to be drained for an upgrade.
    de: Zwei Prometheus-Pods laufen auf zwei Kubernetes-Nodes. Für ein Upgrade müssen die Nodes geleert werden.
  - en: A pair survives node upgrades only with strict anti-affinity and a disruption budget.
    de: Ein Paar übersteht Node-Upgrades nur mit strikter Anti-Affinität und einem Disruption Budget.
  - en: We drained worker-a, and then uncordoned it.
    de: Wir haben worker-a geleert und danach wieder freigegeben.
  - en: We drained worker-b, and then uncordoned it.
    de: Wir haben worker-b geleert und danach wieder freigegeben.
  - en: We added a strict anti-affinity rule to the StatefulSet.
    de: Wir haben dem StatefulSet eine strikte Anti-Affinitäts-Regel hinzugefügt.
  - en: A tool will upgrade both nodes, 5 seconds each. A Prometheus needs 10 seconds to get ready.
    de: Ein Werkzeug aktualisiert beide Nodes, je 5 Sekunden lang. Ein Prometheus braucht 10 Sekunden, bis er bereit ist.
  - en: We began the upgrade of both nodes.
    de: Wir haben das Upgrade beider Nodes begonnen.
  - en: We set a disruption budget for the pair, and began a second upgrade.
    de: Wir haben ein Disruption Budget für das Paar gesetzt und ein zweites Upgrade begonnen.
  - en: A colleague wants to remove the anti-affinity rule, and keep only the budget.
    de: Jemand aus dem Team will die Anti-Affinitäts-Regel entfernen und nur das Budget behalten.
  - en: Each line has the `startTime` of one pod. They started together, so neither covered for the other.
    de: Jede Zeile nennt die `startTime` eines Pods. Beide starteten zusammen. Keiner hat also den anderen vertreten.
  - en: Recall that the first drain left both pods on one node. Many expect a budget to prevent that, too.
    de: Erinnere daran, dass nach dem ersten Drain beide Pods auf einem Knoten lagen. Viele erwarten, dass ein Budget auch das verhindert.
  - en: A budget is often taken for a guarantee. It only limits evictions, and cannot prevent a reboot.
    de: Ein Budget gilt oft als Garantie. Es begrenzt nur Räumungen und kann keinen Neustart verhindern.
  - en: worker-b is cordoned, but prometheus-1 keeps running there while prometheus-0 starts.
    de: worker-b ist gesperrt, aber prometheus-1 läuft dort weiter, während prometheus-0 startet.
  - en: We will require different nodes, instead of preferring them.
    de: Wir werden verschiedene Nodes verlangen, statt sie nur zu bevorzugen.
  - en: A preference looks like a guarantee, but the scheduler ignores it when only one node is free.
    de: Eine Präferenz sieht aus wie eine Garantie, aber der Scheduler übergeht sie, wenn nur ein Node frei ist.
  - en: The replicas run on different nodes again.
    de: Die Replikate laufen wieder auf verschiedenen Nodes.
