language: de
made_by: model
texts:
  - en: "Challenge: a safe drain"
    de: "Challenge: ein sicherer Drain"
  - en: Find out why a disruption budget and a readiness probe do not protect a pair
    de: Herausfinden, warum ein Disruption Budget und eine Readiness-Probe ein Paar nicht schützen
  - en: both pods are ready
    de: beide Pods sind bereit
  - en: Upgrade both machines without an outage
    de: Aktualisiere beide Maschinen ohne Ausfall
  - en: |-
      These two pods have anti-affinity, a readiness probe and a disruption budget. Yet during the last upgrade of the machines, no Prometheus answered.

      Repair the manifests of **kubernetes** with the fewest changed lines. Then press **Apply**. During an upgrade, one Prometheus must answer queries at all times. The upgrade must end within 40 s.

      *Upgrade the machines* drains one after the other. Try it as often as you like. Change nothing but the manifests. This Kubernetes is a small model.
    de: |-
      Diese zwei Pods haben Anti-Affinität, eine Readiness-Probe und ein Disruption Budget. Trotzdem antwortete beim letzten Upgrade der Maschinen kein Prometheus.

      Repariere die Manifeste von **kubernetes** mit den wenigsten geänderten Zeilen. **Anwenden** wendet sie an. Während eines Upgrades muss jederzeit ein Prometheus Abfragen beantworten. Das Upgrade darf höchstens 40 s dauern.

      *Maschinen aktualisieren* räumt eine nach der anderen. Probier es, so oft du willst. Ändere nichts außer den Manifesten. Dieses Kubernetes ist ein kleines Modell.
  - en: Upgrade the machines
    de: Maschinen aktualisieren
  - en: One Prometheus answers all the time
    de: Ein Prometheus antwortet die ganze Zeit
  - en: There was no moment in which both pods were away or replaying their logs.
    de: Es gab keinen Moment, in dem beide Pods weg waren oder ihr Log nachspielten.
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
  - en: Both machines are upgraded
    de: Beide Maschinen sind aktualisiert
  - en: The upgrade took {{elapsed}}.
    de: Das Upgrade dauerte {{elapsed}}.
  - en: The upgrade did not end in time, because the budget kept a pod from leaving.
    de: Das Upgrade endete nicht rechtzeitig, weil das Budget einen Pod nicht gehen ließ.
  - en: The upgrade did not end in time.
    de: Das Upgrade endete nicht rechtzeitig.
  - en: A budget counts the ready pods that its selector takes. When does this probe call a Prometheus ready, and when does it answer queries?
    de: Ein Budget zählt die bereiten Pods, die sein Selektor erfasst. Wann nennt diese Probe ein Prometheus bereit, und wann beantwortet es Abfragen?
  - en: Compare the label in `budget.yaml` with that of the pods. And during the replay of its log, Prometheus answers `/-/healthy` with 200, but `/-/ready` with 503.
    de: Vergleiche das Label in `budget.yaml` mit dem der Pods. Und während Prometheus sein Log nachspielt, beantwortet es `/-/healthy` mit 200, aber `/-/ready` mit 503.
  - en: "**Your readiness probe asks `/-/ready`.** So the budget counts a pod only after its replay."
    de: "**Deine Readiness-Probe fragt `/-/ready`.** Das Budget zählt einen Pod also erst nach dem Einlesen."
  - en: "**Your startup probe asks `/-/ready`.** Kubernetes runs no readiness probe until that one has passed."
    de: "**Deine Startup-Probe fragt `/-/ready`.** Bis sie bestanden ist, führt Kubernetes keine Readiness-Probe aus."
  - en: An upgrade when the replay takes a minute
    de: Ein Upgrade, wenn das Einlesen eine Minute dauert
  - en: No Prometheus answered. A probe has to ask whether the replay is over. A fixed delay works only until the log has grown.
    de: Kein Prometheus antwortete. Eine Probe muss fragen, ob das Einlesen fertig ist. Eine feste Wartezeit hilft nur, bis das Log gewachsen ist.
  - en: "The budget selected no pod, and the probe called a pod ready while it still replayed its log.\n\nOn a real cluster, `kubectl get pdb` shows how many disruptions a budget allows."
    de: "Das Budget erfasste keinen Pod, und die Probe nannte einen Pod bereit, der noch sein Log nachspielte.\n\nIn einem echten Cluster zeigt `kubectl get pdb`, wie viele Unterbrechungen ein Budget erlaubt."
  - en: A copy of your cluster survives failures
    de: Eine Kopie deines Clusters übersteht Ausfälle
  - en: The upgrade did not end. The probes have to give the replay enough time.
    de: Das Upgrade endete nicht. Die Probes müssen dem Einlesen genug Zeit lassen.
  - en: worker-b loses power after an upgrade of worker-a
    de: Stromausfall von worker-b nach einem Upgrade von worker-a
  - en: No Prometheus answered. The anti-affinity rule has to keep the pods on different machines.
    de: Kein Prometheus antwortete. Die Anti-Affinität muss die Pods auf verschiedenen Maschinen halten.
  - en: One Prometheus answered throughout both trials.
    de: In beiden Probeläufen antwortete durchgehend ein Prometheus.
  - en: Two things have to be right. Which pods does the budget cover? And when does it count a pod as ready?
    de: Zwei Dinge müssen stimmen. Welche Pods erfasst das Budget? Und wann zählt es einen Pod als bereit?
