language: fr
made_by: model
texts:
  - en: Two pods and a drain
    fr: Deux pods et un drainage
  - en: Keep two replicas on different machines with anti-affinity
    fr: Garder deux répliques sur des machines différentes grâce à l'anti-affinité
  - en: Make a drain wait for the other replica with a disruption budget
    fr: Faire attendre l'autre réplique à un drainage grâce à un budget d'interruption
  - en: both Prometheus pods are ready
    fr: les deux pods Prometheus sont prêts
  - en: No machine fits this pod. It stays Pending until one does.
    fr: Aucune machine ne convient à ce pod. Il reste Pending jusqu'à ce qu'une convienne.
  - en: The budget forbids this eviction for now. The drain tries again every 5 seconds.
    fr: Le budget interdit cette éviction pour l'instant. Le drainage réessaie toutes les 5 secondes.
  - en: Drain a machine
    fr: Drainer une machine
  - en: |-
      The node **kubernetes** is a small model of Kubernetes, not the real one. It runs two Prometheus pods on two machines, which both need an upgrade. A drain closes a machine for new pods, and evicts the pods that it has.

      Right-click the frame of **worker-a** and choose *Drain*. When it is empty, choose *Uncordon* there to open it again.
    fr: |-
      Le nœud **kubernetes** est un petit modèle de Kubernetes, pas le vrai. Il fait tourner deux pods Prometheus sur deux machines, qui doivent être mises à niveau. Un drainage ferme une machine aux nouveaux pods et évince ceux qu'elle a.

      Faites un clic droit sur le cadre de **worker-a** et choisissez *Drainer*. Quand elle est vide, choisissez-y *Rouvrir*.
  - en: worker-a is empty
    fr: worker-a est vide
  - en: Kubernetes has evicted its pod.
    fr: Kubernetes a évincé son pod.
  - en: You drained worker-b. Press “Try this step again”, and begin with worker-a.
    fr: Vous avez drainé worker-b. Cliquez sur « Recommencer cette étape » et commencez par worker-a.
  - en: Drain worker-a.
    fr: Drainez worker-a.
  - en: worker-a is open again, and both pods are ready
    fr: worker-a est rouverte, et les deux pods sont prêts
  - en: Both pods are ready. Kubernetes does not move a running pod back.
    fr: Les deux pods sont prêts. Kubernetes ne ramène pas un pod qui tourne.
  - en: The pods are still on different machines. Press “Try this step again”, and only drain and uncordon worker-a.
    fr: Les pods sont encore sur des machines différentes. Cliquez sur « Recommencer cette étape », puis drainez et rouvrez seulement worker-a.
  - en: Wait until both pods are ready.
    fr: Attendez que les deux pods soient prêts.
  - en: Now right-click worker-a and choose “Uncordon”.
    fr: Faites maintenant un clic droit sur worker-a et choisissez « Rouvrir ».
  - en: Drain worker-a first.
    fr: Drainez d'abord worker-a.
  - en: Drain the other machine
    fr: Drainer l'autre machine
  - en: Now *Drain* **worker-b**, and watch the samples of both pods. When worker-b is empty, *Uncordon* it.
    fr: Choisissez maintenant *Drainer* sur **worker-b** et observez les échantillons des deux pods. Quand worker-b est vide, choisissez *Rouvrir*.
  - en: What the drain does to the pods
    fr: Ce que le drainage fait aux pods
  - en: It took both replicas at once. Until a replay is over, nothing is scraped and no rule is evaluated.
    fr: Il a retiré les deux répliques à la fois. Jusqu'à la fin d'une relecture, rien n'est collecté et aucune règle n'est évaluée.
  - en: The drain has not taken both pods. Press “Try this step again”, and leave the manifests as they are.
    fr: Le drainage n'a pas retiré les deux pods. Cliquez sur « Recommencer cette étape » et laissez les manifestes tels quels.
  - en: Drain worker-b.
    fr: Drainez worker-b.
  - en: worker-b is open again, and both pods are ready
    fr: worker-b est rouverte, et les deux pods sont prêts
  - en: Both are back, and both have a gap in their samples at the same time.
    fr: Les deux sont de retour, et tous deux ont un trou dans leurs échantillons au même moment.
  - en: When worker-b is empty, right-click it and choose “Uncordon”.
    fr: Quand worker-b est vide, faites un clic droit dessus et choisissez « Rouvrir ».
  - en: Give each pod its own machine
    fr: Donner à chaque pod sa propre machine
  - en: The pods cannot share a machine
    fr: Les pods ne peuvent pas partager une machine
  - en: A preferred rule gives way when only one machine is open. Your rule does not.
    fr: Une règle préférée cède quand une seule machine est ouverte. Votre règle, non.
  - en: Kubernetes has not applied your changes. Correct any errors, and press “Apply”.
    fr: Kubernetes n'a pas appliqué vos modifications. Corrigez les erreurs éventuelles et cliquez sur « Appliquer ».
  - en: A pod is Pending. If it stays so, uncordon the machine that is closed.
    fr: Un pod est Pending. S'il le reste, rouvrez la machine qui est fermée.
  - en: Kubernetes may still put both pods on one machine. You need a required rule whose labelSelector matches the labels of the pods.
    fr: Kubernetes peut encore mettre les deux pods sur une machine. Il vous faut une règle obligatoire dont le labelSelector correspond aux labels des pods.
  - en: Kubernetes replaces the pods one by one, and waits until each is ready.
    fr: Kubernetes remplace les pods un par un, et attend que chacun soit prêt.
  - en: A preferred rule is only a wish. During the first drain, worker-b was the only open machine.
    fr: Une règle préférée n'est qu'un souhait. Lors du premier drainage, worker-b était la seule machine ouverte.
  - en: 'Replace `preferred` with `required`. Delete the line with `podAffinityTerm`. Then delete `weight: 100`, but keep its dash.'
    fr: 'Remplacez `preferred` par `required`. Supprimez la ligne de `podAffinityTerm`. Supprimez ensuite `weight: 100`, mais gardez son tiret.'
  - en: Predict
    fr: Prédire
  - en: Upgrades are usually automatic. A tool drains worker-a, upgrades it in 5 seconds and uncordons it. Then it goes on to worker-b at once. A Prometheus needs 10 seconds to get ready.
    fr: Les mises à niveau sont souvent automatiques. Un outil draine worker-a, la met à niveau en 5 secondes et la rouvre. Puis il passe aussitôt à worker-b. Un Prometheus a besoin de 10 secondes pour être prêt.
  - en: Your prediction
    fr: Votre prédiction
  - en: Each pod has its own machine now. Is one Prometheus working at every moment of the upgrade?
    fr: Chaque pod a maintenant sa propre machine. Un Prometheus fonctionne-t-il à chaque instant de la mise à niveau ?
  - en: Yes, the drain takes only one pod at a time
    fr: Oui, le drainage ne retire qu'un pod à la fois
  - en: No, both are away for a while
    fr: Non, les deux sont absents un moment
  - en: Yes, but the upgrade never ends
    fr: Oui, mais la mise à niveau ne finit jamais
  - en: Saved. Now try it.
    fr: Enregistré. Essayez maintenant.
  - en: Upgrade both machines
    fr: Mettre à niveau les deux machines
  - en: Press *Upgrade both machines*, and watch the two pods.
    fr: Cliquez sur *Mettre à niveau les deux machines* et observez les deux pods.
  - en: What the upgrade does to the pods
    fr: Ce que la mise à niveau fait aux pods
  - en: Both were away. The second drain began while the first pod was still replaying its log. Anti-affinity says where a pod runs, not when it may go.
    fr: Les deux étaient absents. Le deuxième drainage a commencé quand le premier pod relisait encore son journal. L'anti-affinité dit où un pod tourne, pas quand il peut partir.
  - en: Your budget is at work already. This step needs the original budget.yaml, so press “Try this step again”.
    fr: 'Votre budget agit déjà. Cette étape a besoin du budget.yaml d''origine : cliquez sur « Recommencer cette étape ».'
  - en: Wait until both machines are upgraded and both pods are ready.
    fr: Attendez que les deux machines soient à niveau et que les deux pods soient prêts.
  - en: Make the drain wait
    fr: Faire attendre le drainage
  - en: |-
      A PodDisruptionBudget refuses an eviction that would leave too few ready pods. `budget.yaml` on **kubernetes** has one, but it has refused nothing so far.

      Find out why, repair it, and press *Apply*. Then press *Upgrade both machines* again. One Prometheus must work at every moment, and the upgrade must finish.
    fr: |-
      Un PodDisruptionBudget refuse une éviction qui laisserait trop peu de pods prêts. `budget.yaml` sur **kubernetes** en contient un, mais il n'a encore rien refusé.

      Trouvez pourquoi, réparez-le et cliquez sur *Appliquer*. Cliquez ensuite de nouveau sur *Mettre à niveau les deux machines*. Un Prometheus doit fonctionner à chaque instant, et la mise à niveau doit finir.
  - en: An upgrade with one Prometheus working throughout
    fr: Une mise à niveau avec toujours un Prometheus en service
  - en: Your budget held the eviction back until the other pod was ready.
    fr: Votre budget a retenu l'éviction jusqu'à ce que l'autre pod soit prêt.
  - en: Both pods are ready, and your budget still refuses the eviction. This drain would never end. Let one pod go, and press “Apply”.
    fr: Les deux pods sont prêts, et votre budget refuse quand même l'éviction. Ce drainage ne finirait jamais. Laissez partir un pod et cliquez sur « Appliquer ».
  - en: Both pods were away. Compare the selector of the budget with the labels of the pods. Then upgrade again.
    fr: Les deux pods étaient absents. Comparez le sélecteur du budget avec les labels des pods. Relancez ensuite la mise à niveau.
  - en: Both pods were away. Check how many ready pods the budget demands. When both are ready, upgrade again.
    fr: Les deux pods étaient absents. Vérifiez combien de pods prêts le budget exige. Quand les deux sont prêts, relancez la mise à niveau.
  - en: Press “Upgrade both machines” to test your budget.
    fr: Cliquez sur « Mettre à niveau les deux machines » pour tester votre budget.
  - en: The budget has two mistakes. Which pods does it select, and how many of them does it keep?
    fr: Le budget a deux erreurs. Quels pods sélectionne-t-il, et combien en garde-t-il ?
  - en: 'Select `app: prometheus`, and set `minAvailable: 1`.'
    fr: 'Sélectionnez `app: prometheus` et mettez `minAvailable: 1`.'
  - en: Do you need both?
    fr: Faut-il les deux ?
  - en: A colleague wants to remove the anti-affinity rule, because the budget alone gets the pair through an upgrade.
    fr: Un collègue veut supprimer la règle d'anti-affinité, car le budget seul suffit à la paire pour passer une mise à niveau.
  - en: The budget alone
    fr: Le budget seul
  - en: What could then take both replicas at once?
    fr: Qu'est-ce qui pourrait alors retirer les deux répliques à la fois ?
  - en: A power failure of one machine
    fr: Une panne de courant d'une machine
  - en: A drain of a machine that has both pods
    fr: Le drainage d'une machine qui a les deux pods
  - en: A rolling update of the StatefulSet
    fr: Une mise à jour progressive du StatefulSet
  - en: The budget lets one pod go, and keeps the other until the first is ready again.
    fr: Le budget laisse partir un pod, et garde l'autre jusqu'à ce que le premier soit de nouveau prêt.
  - en: You saw one when you changed the rule. It replaces a pod only when the one before it is ready.
    fr: Vous en avez vu une en modifiant la règle. Elle ne remplace un pod que lorsque le précédent est prêt.
  - en: Right. A budget limits only evictions. After a drain both pods would share a machine again, and fail with it.
    fr: Exact. Un budget ne limite que les évictions. Après un drainage, les deux pods partageraient de nouveau une machine, et tomberaient avec elle.
  - en: |-
      - Required anti-affinity keeps the replicas on different machines. A preferred rule gives way during a drain.
      - A disruption budget makes a drain wait until the other replica is ready. It needs a selector that matches, and a `readinessProbe`.
      - A budget that lets no pod go blocks every drain.

      In a real cluster, `kubectl get pdb` shows how many evictions a budget allows now. `halab check` finds both gaps in your manifests.
    fr: |-
      - L'anti-affinité obligatoire garde les répliques sur des machines différentes. Une règle préférée cède pendant un drainage.
      - Un budget d'interruption fait attendre un drainage jusqu'à ce que l'autre réplique soit prête. Il lui faut un sélecteur qui correspond, et une `readinessProbe`.
      - Un budget qui ne laisse partir aucun pod bloque tout drainage.

      Dans un vrai cluster, `kubectl get pdb` montre combien d'évictions un budget permet. `halab check` trouve ces deux lacunes dans vos manifestes.
  - en: |-
      Open *Configuration* of **kubernetes**. `statefulset.yaml` has an anti-affinity rule already, and yet both pods share a machine. Find out why, and make that impossible. Press *Apply*.

      The strict rule is named `requiredDuringSchedulingIgnoredDuringExecution`. Its items have neither `weight` nor `podAffinityTerm`:

      ```
      - topologyKey: …
        labelSelector: …
      ```
    fr: |-
      Ouvrez la *Configuration* de **kubernetes**. `statefulset.yaml` a déjà une règle d'anti-affinité, et pourtant les deux pods partagent une machine. Trouvez pourquoi, et rendez cela impossible. Cliquez sur *Appliquer* pour appliquer le manifeste.

      La règle stricte s'appelle `requiredDuringSchedulingIgnoredDuringExecution`. Ses éléments n'ont ni `weight` ni `podAffinityTerm` :

      ```
      - topologyKey: …
        labelSelector: …
      ```
  - en: A copy of your cluster survives failures
    fr: Une copie de votre cluster résiste aux pannes
  - en: worker-b loses power after an upgrade of worker-a
    fr: Panne de courant de worker-b après une mise à niveau de worker-a
  - en: No Prometheus answered. The anti-affinity rule has to keep the pods on different machines.
    fr: Aucun Prometheus ne répondait. L'anti-affinité doit garder les pods sur des machines différentes.
  - en: The pod on worker-a kept answering.
    fr: Le pod sur worker-a a continué à répondre.
  - en: An upgrade when the replay takes a minute
    fr: Une mise à niveau quand la relecture dure une minute
  - en: No Prometheus answered. A probe has to ask whether the replay is over. A fixed delay works only until the log has grown.
    fr: Aucun Prometheus ne répondait. Une sonde doit demander si la relecture est finie. Un délai fixe ne suffit plus quand le journal grossit.
  - en: The upgrade did not end. The probes have to give the replay enough time.
    fr: La mise à niveau n'a pas fini. Les sondes doivent laisser assez de temps à la relecture.
  - en: One Prometheus answered throughout both trials.
    fr: Un Prometheus a répondu en permanence pendant les deux essais.
