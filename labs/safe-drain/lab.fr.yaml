language: fr
made_by: model
texts:
  - en: "Challenge: a safe drain"
    fr: "Défi : un drainage sûr"
  - en: Find out why a disruption budget and a readiness probe do not protect a pair
    fr: Découvrir pourquoi un budget de perturbation et une sonde de disponibilité ne protègent pas une paire
  - en: both pods are ready
    fr: les deux pods sont prêts
  - en: Upgrade both nodes without an outage
    fr: Mettre les deux nœuds à niveau sans panne
  - en: |-
      These two pods have anti-affinity, a readiness probe and a disruption budget. Yet during the last node upgrade, no Prometheus answered.

      Your goal: one Prometheus answers queries throughout an upgrade, which ends within 40 s.

      1. {{do edit kubernetes FILE}}. Repair the manifests of this model of the control plane. Change as few lines as possible, and nothing else.
      2. {{do apply}}.
      3. {{do play goal}}. It drains one node after the other. Try as often as you like.
    fr: |-
      Ces deux pods ont une anti-affinité, une sonde de disponibilité et un budget de perturbation. Pourtant, à la dernière mise à niveau des nœuds, aucun Prometheus ne répondait.

      Votre but : un Prometheus répond aux requêtes pendant toute une mise à niveau, qui dure au plus 40 s.

      1. {{do edit kubernetes FILE}}. Réparez les manifestes de ce modèle du plan de contrôle. Modifiez le moins de lignes possible, et rien d'autre.
      2. {{do apply}}.
      3. {{do play goal}}. Cela draine les nœuds l'un après l'autre. Essayez autant que vous voulez.
  - en: Upgrade the nodes
    fr: Mettre les nœuds à niveau
  - en: One Prometheus answers all the time
    fr: Un Prometheus répond en permanence
  - en: At every moment, at least one pod was running and had finished its WAL replay.
    fr: À chaque instant, au moins un pod tournait et avait fini la relecture du WAL.
  - en: You applied the manifests during the upgrade. They have to work without your help, so upgrade again.
    fr: "Vous avez appliqué les manifestes pendant la mise à niveau. Ils doivent agir sans votre aide : recommencez-la."
  - en: No Prometheus answered. Kubernetes replaced a pod for your new manifest, and no budget limits that. Wait until both answer, and upgrade again.
    fr: Aucun Prometheus ne répondait. Kubernetes a remplacé un pod pour votre nouveau manifeste, ce qu'aucun budget ne limite. Attendez que les deux répondent, puis recommencez.
  - en: No Prometheus answered, because one pod was not back from its last restart. Wait until both answer, and upgrade again.
    fr: Aucun Prometheus ne répondait, car un pod n'était pas revenu de son dernier redémarrage. Attendez que les deux répondent, puis recommencez.
  - en: No Prometheus answered. Kubernetes evicted the second pod although it knew that the first one was not ready.
    fr: Aucun Prometheus ne répondait. Kubernetes a évincé le second pod en sachant que le premier n'était pas prêt.
  - en: No Prometheus answered. Kubernetes evicted the second pod while it took the first one for ready.
    fr: Aucun Prometheus ne répondait. Kubernetes a évincé le second pod alors qu'il croyait le premier prêt.
  - en: Both nodes are upgraded
    fr: Les deux nœuds sont à niveau
  - en: The upgrade took {{elapsed}}.
    fr: La mise à niveau a duré {{elapsed}}.
  - en: The upgrade did not end in time, because the budget kept a pod from leaving.
    fr: La mise à niveau n'a pas fini à temps, car le budget a retenu un pod.
  - en: The upgrade did not end in time.
    fr: La mise à niveau n'a pas fini à temps.
  - en: A budget counts the ready pods that its selector takes. When does this probe call a Prometheus ready, and when does it answer queries?
    fr: Un budget compte les pods prêts que retient son sélecteur. Quand cette sonde dit-elle un Prometheus prêt, et quand répond-il aux requêtes ?
  - en: Compare the label in `budget.yaml` with that of the pods. And during the WAL replay, Prometheus answers `/-/healthy` with 200, but `/-/ready` with 503.
    fr: Comparez le label de `budget.yaml` à celui des pods. Et pendant la relecture du WAL, Prometheus répond 200 à `/-/healthy`, mais 503 à `/-/ready`.
  - en: "**Your readiness probe asks `/-/ready`.** So the budget counts a pod only after its WAL replay."
    fr: "**Votre sonde de disponibilité interroge `/-/ready`.** Le budget ne compte donc un pod qu'après sa relecture du WAL."
  - en: "**Your startup probe asks `/-/ready`.** Kubernetes runs no readiness probe until that one has passed."
    fr: "**Votre sonde de démarrage interroge `/-/ready`.** Kubernetes ne lance aucune sonde de disponibilité avant sa réussite."
  - en: An upgrade when the WAL replay takes a minute
    fr: Une mise à niveau quand la relecture du WAL dure une minute
  - en: No Prometheus answered. A probe has to ask whether the WAL replay is over. A fixed delay works only until the WAL has grown.
    fr: Aucun Prometheus ne répondait. Une sonde doit demander si la relecture du WAL est finie. Un délai fixe ne suffit plus quand le WAL grossit.
  - en: |-
      A budget protects only the pods that it selects, and it trusts their readiness probe. This budget selected no pod, and the probe passed during the WAL replay.

      On a real cluster, `kubectl get pdb` shows how many disruptions a budget allows.
    fr: |-
      Un budget ne protège que les pods qu'il sélectionne, et il se fie à leur sonde de disponibilité. Ce budget ne sélectionnait aucun pod, et la sonde réussissait pendant la relecture du WAL.

      Sur un vrai cluster, `kubectl get pdb` montre combien de perturbations un budget autorise.
  - en: A copy of your cluster survives failures
    fr: Une copie de votre cluster résiste aux pannes
  - en: The upgrade did not end. The probes have to give the WAL replay enough time.
    fr: La mise à niveau n'a pas fini. Les sondes doivent laisser assez de temps à la relecture du WAL.
  - en: worker-b loses power after an upgrade of worker-a
    fr: Panne de courant de worker-b après une mise à niveau de worker-a
  - en: No Prometheus answered. The anti-affinity rule has to keep the pods on different nodes.
    fr: Aucun Prometheus ne répondait. L'anti-affinité doit garder les pods sur des nœuds différents.
  - en: One Prometheus answered throughout both drills.
    fr: Un Prometheus a répondu en permanence pendant les deux tests de pannes.
  - en: Two things have to be right. Which pods does the budget cover? And when does it count a pod as ready?
    fr: Deux choses doivent être justes. Quels pods le budget couvre-t-il ? Et quand compte-t-il un pod comme prêt ?
