// Classifies the fields of Kubernetes workloads and Compose services. Declared in tables.h.

#include "deploy/fields/tables.h"

namespace halab::deploy::fields {

using enum AlertingImpact;

const FieldTable& workloadSpec()
{
    static const FieldTable table{
        {"", modelled, "ordinals replicas serviceName template volumeClaimTemplates"},
        {"", irrelevant,
            "minReadySeconds persistentVolumeClaimRetentionPolicy podManagementPolicy progressDeadlineSeconds "
            "revisionHistoryLimit strategy updateStrategy"},
        {"selector", modelled, "matchLabels"},
        {"selector", Delivery, "matchExpressions"},
        {"", Delivery, "paused"},
    };
    return table;
}

const FieldTable& podSpec()
{
    static const FieldTable table{
        {"", modelled,
            "affinity containers hostNetwork hostname nodeName nodeSelector subdomain topologySpreadConstraints "
            "volumes"},
        {"", irrelevant,
            "automountServiceAccountToken enableServiceLinks ephemeralContainers hostIPC hostPID hostUsers "
            "imagePullSecrets initContainers os overhead preemptionPolicy priority priorityClassName "
            "resourceClaims resources runtimeClassName securityContext serviceAccount serviceAccountName "
            "shareProcessNamespace terminationGracePeriodSeconds tolerations"},
        {"", Clustering, "hostnameOverride setHostnameAsFQDN"},
        {"", Delivery,
            "activeDeadlineSeconds dnsConfig dnsPolicy=ClusterFirst|ClusterFirstWithHostNet hostAliases "
            "readinessGates restartPolicy=Always schedulerName=default-scheduler schedulingGates schedulingGroup"},
    };
    return table;
}

const FieldTable& serverContainer()
{
    static const FieldTable table{
        {"", modelled,
            "args command env envFrom image livenessProbe name ports readinessProbe startupProbe volumeMounts"},
        {"", irrelevant,
            "imagePullPolicy lifecycle resizePolicy resources securityContext stdin stdinOnce "
            "terminationMessagePath terminationMessagePolicy tty volumeDevices"},
        {"", Delivery, "restartPolicy=Always restartPolicyRules workingDir"},
    };
    return table;
}

const FieldTable& composeService()
{
    static const FieldTable table{
        {"", modelled,
            "build command configs container_name dns dns_opt dns_search entrypoint env_file environment extends "
            "extra_hosts hostname image labels links networks ports profiles scale secrets tmpfs user "
            "volumes volumes_from"},
        {"", irrelevant,
            "annotations attach blkio_config cap_add cap_drop cgroup cgroup_parent cpu_count cpu_percent "
            "cpu_period cpu_quota cpu_rt_period cpu_rt_runtime cpu_shares cpus cpuset credential_spec depends_on "
            "develop device_cgroup_rules devices expose gpus group_add healthcheck init ipc isolation label_file "
            "logging mac_address mem_limit mem_reservation mem_swappiness memswap_limit models oom_kill_disable "
            "oom_score_adj pid pids_limit platform privileged pull_policy pull_refresh_after read_only restart "
            "runtime security_opt shm_size stdin_open stop_grace_period storage_opt sysctls tty ulimits "
            "use_api_socket userns_mode uts"},
        {"", Clustering, "stop_signal=SIGTERM"},
        {"", Delivery, "domainname external_links network_mode=host post_start pre_stop provider working_dir"},
        {"deploy", modelled, "mode placement replicas"},
        {"deploy", irrelevant, "labels resources restart_policy rollback_config update_config"},
        {"deploy", Delivery, "endpoint_mode=vip"},
    };
    return table;
}

} // namespace halab::deploy::fields
