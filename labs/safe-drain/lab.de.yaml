language: de
made_by: model
texts:
  - en: "Challenge: a safe drain"
    de: "Challenge: ein sicherer Drain"
  - en: Find out why a disruption budget and a readiness probe do not protect a pair
    de: Herausfinden, warum ein Disruption Budget und eine Readiness-Probe ein Paar nicht schützen
  - en: both pods are ready
    de: beide Pods sind bereit
  - en: Upgrade both nodes without an outage
    de: Aktualisiere beide Knoten ohne Ausfall
  - en: |-
      These two pods have anti-affinity, a readiness probe and a disruption budget. Yet during the last node upgrade, no Prometheus answered.

      Your goal: one Prometheus answers queries throughout an upgrade, which ends within 40 s.

      1. {{do edit kubernetes FILE}}. Repair the manifests of this model of the control plane. Change as few lines as possible, and nothing else.
      2. {{do apply}}.
      3. {{do play goal}}. It drains one node after the other. Try as often as you like.
    de: |-
      Diese zwei Pods haben Anti-Affinität, eine Readiness-Probe und ein Disruption Budget. Trotzdem antwortete beim letzten Upgrade der Knoten kein Prometheus.

      Dein Ziel: Während eines Upgrades beantwortet jederzeit ein Prometheus Abfragen, und es dauert höchstens 40 s.

      1. {{do edit kubernetes FILE}}. Repariere die Manifeste dieses Modells der Control Plane. Ändere möglichst wenige Zeilen und sonst nichts.
      2. {{do apply}}.
      3. {{do play goal}}. Das räumt einen Knoten nach dem anderen. Probier es, so oft du willst.
  - en: Upgrade the nodes
    de: Knoten aktualisieren
  - en: One Prometheus answers all the time
    de: Ein Prometheus antwortet die ganze Zeit
  - en: At every moment, at least one pod was running and had finished its WAL replay.
    de: In jedem Moment lief mindestens ein Pod, der sein WAL-Replay beendet hatte.
  - en: You applied the manifests during the upgrade. They have to work without your help, so upgrade again.
    de: Du hast die Manifeste während des Upgrades angewendet. Sie müssen ohne deine Hilfe wirken, also aktualisiere noch einmal.
  - en: No Prometheus answered. Kubernetes replaced a pod for your new manifest, and no budget limits that. Wait until both answer, and upgrade again.
    de: Kein Prometheus antwortete. Kubernetes hat für dein neues Manifest einen Pod ersetzt, und das begrenzt kein Budget. Warte, bis beide antworten, und aktualisiere noch einmal.
  - en: No Prometheus answered, because one pod was not back from its last restart. Wait until both answer, and upgrade again.
    de: Kein Prometheus antwortete, weil ein Pod von seinem letzten Neustart noch nicht zurück war. Warte, bis beide antworten, und aktualisiere noch einmal.
  - en: No Prometheus answered. Kubernetes evicted the second pod although it knew that the first one was not ready.
    de: Kein Prometheus antwortete. Kubernetes hat den zweiten Pod geräumt, obwohl es wusste, dass der erste nicht bereit war.
  - en: No Prometheus answered. Kubernetes evicted the second pod while it took the first one for ready.
    de: Kein Prometheus antwortete. Kubernetes hat den zweiten Pod geräumt, während es den ersten für bereit hielt.
  - en: Both nodes are upgraded
    de: Beide Knoten sind aktualisiert
  - en: The upgrade took {{elapsed}}.
    de: Das Upgrade dauerte {{elapsed}}.
  - en: The upgrade did not end in time, because the budget kept a pod from leaving.
    de: Das Upgrade endete nicht rechtzeitig, weil das Budget einen Pod nicht gehen ließ.
  - en: The upgrade did not end in time.
    de: Das Upgrade endete nicht rechtzeitig.
  - en: A budget counts the ready pods that its selector takes. When does this probe call a Prometheus ready, and when does it answer queries?
    de: Ein Budget zählt die bereiten Pods, die sein Selektor erfasst. Wann nennt diese Probe ein Prometheus bereit, und wann beantwortet es Abfragen?
  - en: Compare the label in `budget.yaml` with that of the pods. And during the WAL replay, Prometheus answers `/-/healthy` with 200, but `/-/ready` with 503.
    de: Vergleiche das Label in `budget.yaml` mit dem der Pods. Und während des WAL-Replays beantwortet Prometheus `/-/healthy` mit 200, aber `/-/ready` mit 503.
  - en: "**Your readiness probe asks `/-/ready`.** So the budget counts a pod only after its WAL replay."
    de: "**Deine Readiness-Probe fragt `/-/ready`.** Das Budget zählt einen Pod also erst nach dem WAL-Replay."
  - en: "**Your startup probe asks `/-/ready`.** Kubernetes runs no readiness probe until that one has passed."
    de: "**Deine Startup-Probe fragt `/-/ready`.** Bis sie bestanden ist, führt Kubernetes keine Readiness-Probe aus."
  - en: An upgrade when the WAL replay takes a minute
    de: Ein Upgrade, wenn das WAL-Replay eine Minute dauert
  - en: No Prometheus answered. A probe has to ask whether the WAL replay is over. A fixed delay works only until the WAL has grown.
    de: Kein Prometheus antwortete. Eine Probe muss fragen, ob das WAL-Replay fertig ist. Eine feste Wartezeit hilft nur, bis das WAL gewachsen ist.
  - en: |-
      A budget protects only the pods that it selects, and it trusts their readiness probe. This budget selected no pod, and the probe passed during the WAL replay.

      On a real cluster, `kubectl get pdb` shows how many disruptions a budget allows.
    de: |-
      Ein Budget schützt nur die Pods, die es erfasst, und es vertraut ihrer Readiness-Probe. Dieses Budget erfasste keinen Pod, und die Probe war schon während des WAL-Replays erfolgreich.

      In einem echten Cluster zeigt `kubectl get pdb`, wie viele Unterbrechungen ein Budget erlaubt.
  - en: A copy of your cluster survives failures
    de: Eine Kopie deines Clusters übersteht Ausfälle
  - en: The upgrade did not end. The probes have to give the WAL replay enough time.
    de: Das Upgrade endete nicht. Die Probes müssen dem WAL-Replay genug Zeit lassen.
  - en: worker-b loses power after an upgrade of worker-a
    de: Stromausfall von worker-b nach einem Upgrade von worker-a
  - en: No Prometheus answered. The anti-affinity rule has to keep the pods on different nodes.
    de: Kein Prometheus antwortete. Die Anti-Affinität muss die Pods auf verschiedenen Knoten halten.
  - en: One Prometheus answered throughout both drills.
    de: In beiden Ausfalltests antwortete durchgehend ein Prometheus.
  - en: Two things have to be right. Which pods does the budget cover? And when does it count a pod as ready?
    de: Zwei Dinge müssen stimmen. Welche Pods erfasst das Budget? Und wann zählt es einen Pod als bereit?
