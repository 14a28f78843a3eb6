language: fr
made_by: model
texts:
  - en: "Challenge: a safe drain"
    fr: "Défi : un drainage sûr"
  - en: Find out why a disruption budget and a readiness probe do not protect a pair
    fr: Découvrir pourquoi un budget de perturbation et une sonde de disponibilité ne protègent pas une paire
  - en: both pods are ready
    fr: les deux pods sont prêts
  - en: Upgrade both machines without an outage
    fr: Mettre les deux machines à niveau sans panne
  - en: |-
      These two pods have anti-affinity, a readiness probe and a disruption budget. Yet during the last upgrade of the machines, no Prometheus answered.

      Repair the manifests of **kubernetes** with the fewest changed lines. Then press **Apply**. During an upgrade, one Prometheus must answer queries at all times. The upgrade must end within 40 s.

      *Upgrade the machines* drains one after the other. Try it as often as you like. Change nothing but the manifests. This Kubernetes is a small model.
    fr: |-
      Ces deux pods ont une anti-affinité, une sonde de disponibilité et un budget de perturbation. Pourtant, à la dernière mise à niveau des machines, aucun Prometheus ne répondait.

      Réparez les manifestes de **kubernetes** en modifiant le moins de lignes. **Appliquer** les applique. Pendant une mise à niveau, un Prometheus doit toujours répondre aux requêtes. Elle doit durer au plus 40 s.

      *Mettre les machines à niveau* les draine l'une après l'autre. Essayez autant que vous voulez. Ne changez que les manifestes. Ce Kubernetes est un petit modèle.
  - en: Upgrade the machines
    fr: Mettre les machines à niveau
  - en: One Prometheus answers all the time
    fr: Un Prometheus répond en permanence
  - en: There was no moment in which both pods were away or replaying their logs.
    fr: À aucun moment les deux pods n'étaient absents ou en train de rejouer leur journal.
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
  - en: Both machines are upgraded
    fr: Les deux machines sont à niveau
  - en: The upgrade took {{elapsed}}.
    fr: La mise à niveau a duré {{elapsed}}.
  - en: The upgrade did not end in time, because the budget kept a pod from leaving.
    fr: La mise à niveau n'a pas fini à temps, car le budget a retenu un pod.
  - en: The upgrade did not end in time.
    fr: La mise à niveau n'a pas fini à temps.
  - en: A budget counts the ready pods that its selector takes. When does this probe call a Prometheus ready, and when does it answer queries?
    fr: Un budget compte les pods prêts que retient son sélecteur. Quand cette sonde dit-elle un Prometheus prêt, et quand répond-il aux requêtes ?
  - en: Compare the label in `budget.yaml` with that of the pods. And during the replay of its log, Prometheus answers `/-/healthy` with 200, but `/-/ready` with 503.
    fr: Comparez le label de `budget.yaml` à celui des pods. Et pendant qu'il rejoue son journal, Prometheus répond 200 à `/-/healthy`, mais 503 à `/-/ready`.
  - en: "**Your readiness probe asks `/-/ready`.** So the budget counts a pod only after its replay."
    fr: "**Votre sonde de disponibilité interroge `/-/ready`.** Le budget ne compte donc un pod qu'après sa relecture."
  - en: "**Your startup probe asks `/-/ready`.** Kubernetes runs no readiness probe until that one has passed."
    fr: "**Votre sonde de démarrage interroge `/-/ready`.** Kubernetes ne lance aucune sonde de disponibilité avant sa réussite."
  - en: An upgrade when the replay takes a minute
    fr: Une mise à niveau quand la relecture dure une minute
  - en: No Prometheus answered. A probe has to ask whether the replay is over. A fixed delay works only until the log has grown.
    fr: Aucun Prometheus ne répondait. Une sonde doit demander si la relecture est finie. Un délai fixe ne suffit plus quand le journal grossit.
  - en: "The budget selected no pod, and the probe called a pod ready while it still replayed its log.\n\nOn a real cluster, `kubectl get pdb` shows how many disruptions a budget allows."
    fr: "Le budget ne retenait aucun pod, et la sonde disait prêt un pod qui rejouait encore son journal.\n\nSur un vrai cluster, `kubectl get pdb` montre combien de perturbations un budget autorise."
  - en: A copy of your cluster survives failures
    fr: Une copie de votre cluster résiste aux pannes
  - en: The upgrade did not end. The probes have to give the replay enough time.
    fr: La mise à niveau n'a pas fini. Les sondes doivent laisser assez de temps à la relecture.
  - en: worker-b loses power after an upgrade of worker-a
    fr: Panne de courant de worker-b après une mise à niveau de worker-a
  - en: No Prometheus answered. The anti-affinity rule has to keep the pods on different machines.
    fr: Aucun Prometheus ne répondait. L'anti-affinité doit garder les pods sur des machines différentes.
  - en: One Prometheus answered throughout both trials.
    fr: Un Prometheus a répondu en permanence pendant les deux essais.
  - en: Two things have to be right. Which pods does the budget cover? And when does it count a pod as ready?
    fr: Deux choses doivent être justes. Quels pods le budget couvre-t-il ? Et quand compte-t-il un pod comme prêt ?
