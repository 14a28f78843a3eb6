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
  - en: No node fits this pod. It stays Pending until one does.
    fr: Aucun nœud ne convient à ce pod. Il reste Pending jusqu'à ce qu'un nœud convienne.
  - en: The budget forbids this eviction for now. The drain tries again every 5 seconds.
    fr: Le budget interdit cette éviction pour l'instant. Le drainage réessaie toutes les 5 secondes.
  - en: Drain a node
    fr: Drainer un nœud
  - en: |-
      **kubernetes** is the control plane, here a small model of the real one. It runs two Prometheus pods on two nodes, the machines **worker-a** and **worker-b**. Both nodes need an upgrade.

      A drain cordons a node, so that it takes no new pods. Then it evicts the node's pods.

      1. {{do machine.drain worker-a}}.
      2. Wait until the node is empty.
      3. {{do machine.uncordon worker-a}}.
    fr: |-
      **kubernetes** est le plan de contrôle, ici un petit modèle du vrai. Il fait tourner deux pods Prometheus sur deux nœuds, les machines **worker-a** et **worker-b**. Les deux nœuds doivent être mis à niveau.

      Un drainage ferme un nœud aux nouveaux pods. Puis il évince les pods de ce nœud.

      1. {{do machine.drain worker-a}}.
      2. Attendez que le nœud soit vide.
      3. {{do machine.uncordon worker-a}}.
  - en: worker-a is empty
    fr: worker-a est vide
  - en: Kubernetes has evicted its pod.
    fr: Kubernetes a évincé son pod.
  - en: You drained worker-b. {{do again}}, and begin with worker-a.
    fr: Vous avez drainé worker-b. {{do again}} et commencez par worker-a.
  - en: Drain worker-a.
    fr: Drainez worker-a.
  - en: worker-a is uncordoned, and both pods are ready
    fr: worker-a est rouvert, et les deux pods sont prêts
  - en: Both pods are ready. Kubernetes does not move a running pod back.
    fr: Les deux pods sont prêts. Kubernetes ne ramène pas un pod qui tourne.
  - en: The pods are still on different nodes. {{do again}}, and only drain and uncordon worker-a.
    fr: Les pods sont encore sur des nœuds différents. {{do again}}, puis drainez et rouvrez seulement worker-a.
  - en: Wait until both pods are ready.
    fr: Attendez que les deux pods soient prêts.
  - en: Now {{do machine.uncordon worker-a}}.
    fr: Maintenant, {{do machine.uncordon worker-a}}.
  - en: Drain worker-a first.
    fr: Drainez d'abord worker-a.
  - en: Drain the other node
    fr: Drainer l'autre nœud
  - en: |-
      Now drain the second node.

      1. {{do machine.drain worker-b}}.
      2. {{do status}}, and watch both pods.
      3. When the node is empty, {{do machine.uncordon worker-b}}.
    fr: |-
      Drainez maintenant le second nœud.

      1. {{do machine.drain worker-b}}.
      2. {{do status}}, et observez les deux pods.
      3. Quand le nœud est vide, {{do machine.uncordon worker-b}}.
  - en: The drain evicts the pods of worker-b
    fr: Le drainage évince les pods de worker-b
  - en: The drain evicted both replicas at once. Until one has finished its WAL replay, nothing is scraped and no rule is evaluated.
    fr: Le drainage a évincé les deux répliques à la fois. Tant qu'aucune n'a fini la relecture du WAL, rien n'est collecté et aucune règle n'est évaluée.
  - en: The drain has not taken both pods. {{do again}}, and leave the manifests as they are.
    fr: Le drainage n'a pas retiré les deux pods. {{do again}} et laissez les manifestes tels quels.
  - en: Drain worker-b.
    fr: Drainez worker-b.
  - en: worker-b is uncordoned, and both pods are ready
    fr: worker-b est rouvert, et les deux pods sont prêts
  - en: Both are back, and both have a gap in their samples at the same time.
    fr: Les deux sont de retour, et tous deux ont un trou dans leurs échantillons au même moment.
  - en: When worker-b is empty, {{do machine.uncordon worker-b}}.
    fr: Quand worker-b est vide, {{do machine.uncordon worker-b}}.
  - en: Give each pod its own node
    fr: Donner à chaque pod son propre nœud
  - en: The pods cannot share a node
    fr: Les pods ne peuvent pas partager un nœud
  - en: A preferred rule gives way when only one node is schedulable. Your rule does not.
    fr: Une règle préférée cède quand un seul nœud accepte des pods. Votre règle, non.
  - en: Kubernetes has not applied your changes. Correct any errors, and {{do apply}}.
    fr: Kubernetes n'a pas appliqué vos modifications. Corrigez les erreurs éventuelles et {{do apply}}.
  - en: A pod is Pending. If it stays so, uncordon the node that you drained.
    fr: Un pod est Pending. S'il le reste, rouvrez le nœud fermé.
  - en: Kubernetes may still put both pods on one node. You need a required rule whose labelSelector matches the labels of the pods.
    fr: Kubernetes peut encore mettre les deux pods sur un même nœud. Il vous faut une règle obligatoire dont le labelSelector correspond aux labels des pods.
  - en: Kubernetes replaces the pods one by one, and waits until each is ready.
    fr: Kubernetes remplace les pods un par un, et attend que chacun soit prêt.
  - en: "`topologyKey` and `labelSelector` keep their values. They become the keys of the list item, so align them with each other."
    fr: "`topologyKey` et `labelSelector` gardent leurs valeurs. Elles deviennent les clés de l'élément de liste : alignez-les."
  - en: 'Replace `preferred` with `required`. Delete the line with `podAffinityTerm`. Then delete `weight: 100`, but keep its dash.'
    fr: 'Remplacez `preferred` par `required`. Supprimez la ligne de `podAffinityTerm`. Supprimez ensuite `weight: 100`, mais gardez son tiret.'
  - en: Predict
    fr: Prédire
  - en: Upgrades are usually automatic. A tool drains worker-a, upgrades it in 5 seconds and uncordons it. Then it goes on to worker-b at once. A Prometheus needs 10 seconds to get ready.
    fr: Les mises à niveau sont souvent automatiques. Un outil draine worker-a, le met à niveau en 5 secondes et le rouvre. Puis il passe aussitôt à worker-b. Un Prometheus a besoin de 10 secondes pour être prêt.
  - en: Your prediction
    fr: Votre prédiction
  - en: Each pod has its own node now. Is one Prometheus working at every moment of the upgrade?
    fr: Chaque pod a maintenant son propre nœud. Un Prometheus fonctionne-t-il à chaque instant de la mise à niveau ?
  - en: Yes, the drain takes only one pod at a time
    fr: Oui, le drainage ne retire qu'un pod à la fois
  - en: No, both are down for a while
    fr: Non, les deux sont à l'arrêt un moment
  - en: Yes, but the upgrade never ends
    fr: Oui, mais la mise à niveau ne finit jamais
  - en: Saved. Now try it.
    fr: Enregistré. Essayez maintenant.
  - en: Upgrade both nodes
    fr: Mettre à niveau les deux nœuds
  - en: "{{do play upgrade}}, and watch the two pods."
    fr: "{{do play upgrade}} et observez les deux pods."
  - en: The upgrade ends, and both pods are ready
    fr: La mise à niveau finit, et les deux pods sont prêts
  - en: Both pods were down. The second drain began while the first pod was still in its WAL replay. Anti-affinity says where a pod runs, not when it may go.
    fr: Les deux pods étaient à l'arrêt. Le deuxième drainage a commencé quand le premier pod relisait encore son WAL. L'anti-affinité dit où un pod tourne, pas quand il peut partir.
  - en: Your budget is at work already. This step needs the original budget.yaml, so {{do again}}.
    fr: "Votre budget agit déjà. Cette étape a besoin du budget.yaml d'origine : {{do again}}."
  - en: Wait until both nodes are upgraded and both pods are ready.
    fr: Attendez que les deux nœuds soient à niveau et que les deux pods soient prêts.
  - en: Make the drain wait
    fr: Faire attendre le drainage
  - en: |-
      A PodDisruptionBudget refuses an eviction that would leave too few ready pods. This cluster has one, but it has refused nothing so far.

      1. {{do edit kubernetes budget.yaml}}.
      2. Find out why `budget.yaml` allows every eviction, and repair it.
      3. {{do apply}}.
      4. {{do play budget}} for a second upgrade.

      One Prometheus must work at every moment, and the upgrade must finish.
    fr: |-
      Un PodDisruptionBudget refuse une éviction qui laisserait trop peu de pods prêts. Ce cluster en a un, mais il n'a encore rien refusé.

      1. {{do edit kubernetes budget.yaml}}.
      2. Trouvez pourquoi `budget.yaml` autorise toute éviction, et réparez-le.
      3. {{do apply}}.
      4. {{do play budget}} pour une seconde mise à niveau.

      Un Prometheus doit fonctionner à chaque instant, et la mise à niveau doit finir.
  - en: An upgrade with one Prometheus working throughout
    fr: Une mise à niveau avec toujours un Prometheus en service
  - en: Your budget held the eviction back until the other pod was ready.
    fr: Votre budget a retenu l'éviction jusqu'à ce que l'autre pod soit prêt.
  - en: Both pods are ready, and your budget still refuses the eviction. This drain would never end. Let one pod go, and {{do apply}}.
    fr: Les deux pods sont prêts, et votre budget refuse quand même l'éviction. Ce drainage ne finirait jamais. Laissez partir un pod et {{do apply}}.
  - en: Both pods were down. Compare the selector of the budget with the labels of the pods. Then upgrade again.
    fr: Les deux pods étaient à l'arrêt. Comparez le sélecteur du budget avec les labels des pods. Relancez ensuite la mise à niveau.
  - en: Both pods were down. Check how many ready pods the budget demands. When both are ready, upgrade again.
    fr: Les deux pods étaient à l'arrêt. Vérifiez combien de pods prêts le budget exige. Quand les deux sont prêts, relancez la mise à niveau.
  - en: "{{do play budget}} to test your budget."
    fr: "{{do play budget}} pour tester votre budget."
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
  - en: What could then take both replicas down at once?
    fr: Qu'est-ce qui pourrait alors faire tomber les deux répliques à la fois ?
  - en: A reboot of a node that has both pods
    fr: Le redémarrage d'un nœud qui a les deux pods
  - en: A drain of a node that has both pods
    fr: Le drainage d'un nœud qui a les deux pods
  - en: A rolling update of the StatefulSet
    fr: Une mise à jour progressive du StatefulSet
  - en: The budget lets one pod go, and keeps the other until the first is ready again.
    fr: Le budget laisse partir un pod, et garde l'autre jusqu'à ce que le premier soit de nouveau prêt.
  - en: You saw one when you changed the rule. It replaces a pod only when the one before it is ready.
    fr: Vous en avez vu une en modifiant la règle. Elle ne remplace un pod que lorsque le précédent est prêt.
  - en: Right. A budget limits only evictions. After a drain both pods would share a node again, and fail with it.
    fr: Exact. Un budget ne limite que les évictions. Après un drainage, les deux pods partageraient de nouveau un nœud, et tomberaient avec lui.
  - en: |-
      - Required anti-affinity keeps the replicas on different nodes. A preferred rule gives way during a drain.
      - A disruption budget makes a drain wait until the other replica is ready. It needs a selector that matches, and a `readinessProbe`.
      - A budget that lets no pod go blocks every drain.

      In a real cluster, `kubectl get pdb` shows how many evictions a budget allows now. `halab check` finds both gaps in your manifests.
    fr: |-
      - L'anti-affinité obligatoire garde les répliques sur des nœuds différents. Une règle préférée cède pendant un drainage.
      - Un budget d'interruption fait attendre un drainage jusqu'à ce que l'autre réplique soit prête. Il lui faut un sélecteur qui correspond, et une `readinessProbe`.
      - Un budget qui ne laisse partir aucun pod bloque tout drainage.

      Dans un vrai cluster, `kubectl get pdb` montre combien d'évictions un budget permet. `halab check` trouve ces deux lacunes dans vos manifestes.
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
    fr: |-
      Les deux pods ont fini sur un même nœud, car leur règle d'anti-affinité n'est que préférée. Rendez-la obligatoire.

      1. {{do edit kubernetes statefulset.yaml}}. Cherchez `podAntiAffinity` dans `statefulset.yaml`.
      2. Dans la longue clé en dessous, remplacez `preferred` par `required`. Gardez le reste de la clé.
      3. Une règle obligatoire n'a ni `weight` ni `podAffinityTerm`. Retirez ces deux clés, pour qu'il reste ceci :
         ```
         - topologyKey: …
           labelSelector:
             matchLabels: …
         ```
      4. {{do apply}}.
  - en: A copy of your cluster survives failures
    fr: Une copie de votre cluster résiste aux pannes
  - en: worker-b loses power after an upgrade of worker-a
    fr: Panne de courant de worker-b après une mise à niveau de worker-a
  - en: No Prometheus answered. The anti-affinity rule has to keep the pods on different nodes.
    fr: Aucun Prometheus ne répondait. L'anti-affinité doit garder les pods sur des nœuds différents.
  - en: The pod on worker-a kept answering.
    fr: Le pod sur worker-a a continué à répondre.
  - en: An upgrade when the WAL replay takes a minute
    fr: Une mise à niveau quand la relecture du WAL dure une minute
  - en: No Prometheus answered. A probe has to ask whether the WAL replay is over. A fixed delay works only until the WAL has grown.
    fr: Aucun Prometheus ne répondait. Une sonde doit demander si la relecture du WAL est finie. Un délai fixe ne suffit plus quand le WAL grossit.
  - en: The upgrade did not end. The probes have to give the WAL replay enough time.
    fr: La mise à niveau n'a pas fini. Les sondes doivent laisser assez de temps à la relecture du WAL.
  - en: One Prometheus answered throughout both drills.
    fr: Un Prometheus a répondu en permanence pendant les deux tests de pannes.
  - en: After a drain, both replicas can end up on the same node.
    fr: Après un drainage, les deux répliques peuvent finir sur le même nœud.
  - en: If both replicas share a node, one drain can cause an outage.
    fr: Si les deux répliques partagent un nœud, un drainage peut causer une panne.
  - en: Only a strict rule guarantees that the replicas run on different nodes.
    fr: Seule une règle stricte garantit que les répliques tournent sur des nœuds différents.
  - en: Separate nodes alone do not keep a pair available during an upgrade.
    fr: Des nœuds séparés ne suffisent pas à garder une paire disponible pendant une mise à niveau.
  - en: A correct disruption budget keeps one replica ready throughout a node upgrade.
    fr: Un bon budget d'interruption garde une réplique prête pendant toute la mise à niveau des nœuds.
  - en: "You need both: a budget for drains, and anti-affinity for node failures."
    fr: "Il faut les deux : un budget pour les drainages, l'anti-affinité pour les pannes de nœud."
  - en: Two Prometheus pods run on two Kubernetes nodes. The nodes have to be drained for an upgrade.
    fr: Deux pods Prometheus tournent sur deux nœuds Kubernetes. Les nœuds doivent être vidés pour une mise à niveau.
  - en: A pair survives node upgrades only with strict anti-affinity and a disruption budget.
    fr: Une paire ne survit aux mises à niveau des nœuds qu'avec une anti-affinité stricte et un budget d'interruption.
  - en: We drained worker-a, and then uncordoned it.
    fr: Nous avons vidé worker-a, puis l'avons remis en service.
  - en: We drained worker-b, and then uncordoned it.
    fr: Nous avons vidé worker-b, puis l'avons remis en service.
  - en: We added a strict anti-affinity rule to the StatefulSet.
    fr: Nous avons ajouté une règle d'anti-affinité stricte au StatefulSet.
  - en: A tool will upgrade both nodes, 5 seconds each. A Prometheus needs 10 seconds to get ready.
    fr: Un outil va mettre à niveau les deux nœuds, 5 secondes chacun. Un Prometheus met 10 secondes à être prêt.
  - en: We began the upgrade of both nodes.
    fr: Nous avons lancé la mise à niveau des deux nœuds.
  - en: We set a disruption budget for the pair, and began a second upgrade.
    fr: Nous avons fixé un budget d'interruption pour la paire et lancé une seconde mise à niveau.
  - en: A colleague wants to remove the anti-affinity rule, and keep only the budget.
    fr: Un collègue veut retirer la règle d'anti-affinité et ne garder que le budget.
  - en: Each line has the `startTime` of one pod. They started together, so neither covered for the other.
    fr: "Chaque ligne donne le `startTime` d'un pod. Ils ont démarré ensemble : aucun n'a remplacé l'autre."
  - en: Recall that the first drain left both pods on one node. Many expect a budget to prevent that, too.
    fr: Rappelez que le premier drainage a laissé les deux pods sur un seul nœud. Beaucoup pensent qu’un budget l’empêche aussi.
  - en: A budget is often taken for a guarantee. It only limits evictions, and cannot prevent a reboot.
    fr: On prend souvent un budget pour une garantie. Il ne limite que les évictions, et n’empêche aucun redémarrage.
  - en: worker-b is cordoned, but prometheus-1 keeps running there while prometheus-0 starts.
    fr: worker-b est fermé, mais prometheus-1 continue d’y tourner pendant que prometheus-0 démarre.
  - en: We will require different nodes, instead of preferring them.
    fr: Nous allons exiger des nœuds différents, au lieu de les préférer.
  - en: A preference looks like a guarantee, but the scheduler ignores it when only one node is free.
    fr: Une préférence ressemble à une garantie, mais l’ordonnanceur l’ignore quand un seul nœud est libre.
  - en: The replicas run on different nodes again.
    fr: Les réplicas tournent de nouveau sur des nœuds différents.
