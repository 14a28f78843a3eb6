#include "pairing/kubernetes/kubernetes_pod_rules.h"

#include "base/regex.h"
#include "base/text.h"
#include "deploy/setups.h"
#include "deploy/sources/shell/script.h"
#include "settings/yaml_values.h"

#include <algorithm>

namespace halab::pairing {

namespace {

using yaml::itemsOf, yaml::memberAt, yaml::memberOf, yaml::memberText;

/// Returns true if the program can change only the files and processes of its own container.
bool isLocalProgram(std::string_view path)
{
    static const auto names = splitAt(
        "[ cat chgrp chmod chown cp echo envsubst exit id ln ls mkdir mv printf rm sed set sleep test touch true", ' ');
    return std::ranges::contains(names, fileNameOf(path));
}

/// Returns true if the command is a local program, or a shell that runs only such programs.
bool runsOnlyLocalPrograms(const std::vector<yaml::Node>& words)
{
    if (words.empty())
        return false;
    const std::string_view program = fileNameOf(words.front().scalar);
    if (program != "sh" && program != "bash" && program != "ash")
        return isLocalProgram(program);
    static const Regex scriptOption = *Regex::compileAnchored("-[eux]*c[eux]*");
    static const Regex hiddenEffect = *Regex::compile(R"(`|[$<>]\(|/dev/(tcp|udp)/)");
    if (words.size() != 3 || !scriptOption.matches(words[1].scalar) || hiddenEffect.matches(words[2].scalar))
        return false;
    bool isLocal = true;
    const auto gaps = deploy::shell::readScript(
        {{"script.sh", words[2].scalar}}, "script.sh", [&](const deploy::shell::ShellCommand& command) {
            isLocal = isLocal && (command.words.empty() || isLocalProgram(command.words.front().value));
        });
    return isLocal && gaps.empty();
}

/// Returns true for an image that only reloads the server, fetches its files, or stands in front of it.
bool isKnownSidecarImage(const std::string& image)
{
    static const Regex known = *Regex::compileAnchored(
        "(.*/)?(configmap-reload|prometheus-config-reloader|k8s-sidecar|git-sync|oauth2-proxy|(origin-|ose-)?oauth-"
        "proxy|kube-rbac-proxy|prom-label-proxy|nginx|nginx-unprivileged|envoy)([:@].*)?");
    return known.matches(image);
}

class SecondPodCheck {
public:
    SecondPodCheck(const PairDraft& draft, const PairMember& first)
        : m_draft(draft)
        , m_first(first)
        , m_workload(originalWorkloadOf(draft, first))
        , m_pod(m_workload.pod.get())
        , m_file(first->location.file)
    {
    }

    Status run() const
    {
        if (m_pod == nullptr)
            return refuseToChange(m_file);
        if (!isManaged(m_first)) { // the other fields of a chart or the operator are made for replicas
            HALAB_TRY(workloadCopyRules().checkKeys(m_workload.name, *m_workload.spec, m_file));
            HALAB_TRY(podCopyRules().checkKeys(m_workload.name, *m_pod, m_file));
        }
        if (const yaml::Node* paused = memberOf(m_workload.spec.get(), "paused");
            paused != nullptr && paused->scalar == "true")
            return refuseAtNode(
                *paused, I18n::tr("%1 is paused, so no change reaches its pod. Remove “%2” first."), "paused");
        for (const yaml::Node& volume : itemsOf(m_pod, "volumes"))
            HALAB_TRY(checkVolume(volume));
        for (const yaml::Node& container : itemsOf(m_pod, "containers")) {
            HALAB_TRY(checkContainer(container));
            HALAB_TRY(checkSidecar(container));
        }
        for (const yaml::Node& container : itemsOf(m_pod, "initContainers")) {
            HALAB_TRY(checkContainer(container));
            HALAB_TRY(checkInitContainer(container));
        }
        if (m_workload.hasHostPorts && !m_first->machine.empty())
            return refuseAtNode(*m_pod,
                I18n::tr("%1 is tied to the node %2 and uses its ports, so a second pod cannot start. Allow a second "
                         "node first."),
                m_first->machine);
        return {};
    }

private:
    /// `pattern` gets the name of the workload, and `value`.
    std::unexpected<Error> refuseAtNode(
        const yaml::Node& node, const std::string& pattern, const std::string& value) const
    {
        return refuseAt(deploy::locationOf(node, m_file), pattern, {m_workload.name, value});
    }

    bool isMountedForWriting(const std::string& volume) const
    {
        for (const char* list : {"containers", "initContainers"})
            for (const yaml::Node& container : itemsOf(m_pod, list))
                if (mountsForWriting(container, volume))
                    return true;
        return mountsForWriting(*m_pod, volume); // an operator resource lists the server's mounts itself
    }

    static bool mountsForWriting(const yaml::Node& container, const std::string& volume)
    {
        return std::ranges::any_of(itemsOf(&container, "volumeMounts"), [&](const yaml::Node& mount) {
            return memberText(&mount, "name") == volume && memberText(&mount, "readOnly") != "true";
        });
    }

    Status checkVolume(const yaml::Node& volume) const
    {
        HALAB_TRY(volumeCopyRules().checkKeys(m_workload.name, volume, m_file));
        const std::string name = memberText(&volume, "name");
        const bool isData = name == m_workload.dataVolume;
        for (const auto& [key, source] : volume.members) {
            if (volumeCopyRules().find("", key.scalar) != CopyRule::Adapt)
                continue;
            const bool isClaim = key.scalar == "persistentVolumeClaim";
            if (isData && !isClaim)
                return refuseAtNode(key,
                    I18n::tr("%1 keeps its data in a volume of the type %2, which a second pod could share. Move the "
                             "data to a PersistentVolumeClaim first."),
                    key.scalar);
            const bool isReadOnly = !isMountedForWriting(name) || memberText(&source, "readOnly") == "true" ||
                memberText(&source, "path") == "/etc/localtime";
            if (!isData && (isClaim || !isReadOnly))
                return refuseAtNode(key,
                    I18n::tr("Both pods of %1 would use the volume %2. Replace it with a ConfigMap, a Secret or an "
                             "emptyDir."),
                    name);
        }
        return {};
    }

    Status checkContainer(const yaml::Node& container) const
    {
        HALAB_TRY(containerCopyRules().checkKeys(m_workload.name, container, m_file));
        for (const yaml::Node& port : itemsOf(&container, "ports"))
            if (const std::string address = memberText(&port, "hostIP");
                !address.empty() && address != "0.0.0.0" && address != "::" && !lint::isLoopback(address))
                return refuseAtNode(port,
                    I18n::tr("Only one node has the address %2, so a second pod of %1 cannot use it. Remove hostIP."),
                    address);
        for (const char* name : {"postStart", "preStop"}) {
            const yaml::Node* hook = memberOf(memberOf(&container, "lifecycle"), name);
            const yaml::Node* request = memberOf(hook, "httpGet");
            if (hook != nullptr && memberOf(hook, "sleep") == nullptr &&
                (request == nullptr || memberOf(request, "host") != nullptr) &&
                !runsOnlyLocalPrograms(itemsOf(memberAt(hook, "exec.command"))))
                return refuseAtNode(*hook,
                    I18n::tr("A second pod of %1 would run this %2 hook too, which may act on the first server. "
                             "Comment it out, make the pair, and add it again if it is safe."),
                    name);
        }
        return {};
    }

    /// Returns true if the server's configuration names a port of `container` on localhost, as for a chat bridge.
    bool isUsedByServer(const yaml::Node& container) const
    {
        const deploy::ServerFile* file = deploy::configurationFile(*m_first.server);
        return file != nullptr && std::ranges::any_of(itemsOf(&container, "ports"), [&](const yaml::Node& port) {
            const auto address =
                Regex::compile(R"((localhost|127\.0\.0\.1):)" + memberText(&port, "containerPort") + R"(\b)");
            return address && address->matches(file->document.text);
        });
    }

    /// Fails if a flag or variable of `container` has a URL of the first server's Service.
    Status checkUrls(const yaml::Node& container) const
    {
        std::vector<yaml::Node> words = commandOf(container);
        for (const yaml::Node& variable : itemsOf(&container, "env"))
            if (const yaml::Node* value = memberOf(&variable, "value"))
                words.push_back(*value);
        for (const yaml::Node& word : words) {
            const auto scheme = word.scalar.find("://");
            if (scheme == std::string::npos)
                continue;
            const std::string address = splitAt(std::string_view(word.scalar).substr(scheme + 3), '/').front();
            if (!lint::isLoopback(lint::parseHostAndPort(address).host) &&
                m_draft.resolve(m_first, address).includes(*m_first.server))
                return refuseAtNode(word,
                    I18n::tr("In a second pod of %1, %2 would lead to the first server. Use localhost here."), address);
        }
        return {};
    }

    Status checkSidecar(const yaml::Node& container) const
    {
        const std::string name = memberText(&container, "name");
        const std::string image = memberText(&container, "image");
        if (name == m_workload.container || image.empty()) // without an image, it patches one of the operator's
            return {};
        if (isKnownSidecarImage(image) || isUsedByServer(container))
            return checkUrls(container);
        if (m_first->kind == ServerKind::Prometheus)
            return refuseAtNode(container,
                I18n::tr("A second pod of %1 would run the container %2 too, which may upload or send everything "
                         "twice. To double only Alertmanager, use --only=alertmanager."),
                name);
        return refuseUnknownContainer(container);
    }

    Status checkInitContainer(const yaml::Node& container) const
    {
        if (memberText(&container, "restartPolicy") == "Always" ||
            isKnownSidecarImage(memberText(&container, "image")) || memberOf(&container, "image") == nullptr)
            return checkSidecar(container);
        return runsOnlyLocalPrograms(commandOf(container)) ? Status() : refuseUnknownContainer(container);
    }

    std::unexpected<Error> refuseUnknownContainer(const yaml::Node& container) const
    {
        return refuseAtNode(container,
            I18n::tr("HA Lab cannot tell what the container %2 would do in a second pod of %1. Comment it out, make "
                     "the pair, and add it again if it is safe."),
            memberText(&container, "name"));
    }

    static std::vector<yaml::Node> commandOf(const yaml::Node& container)
    {
        auto out = itemsOf(&container, "command");
        const auto& arguments = itemsOf(&container, "args");
        out.append_range(arguments);
        return out;
    }

    const PairDraft& m_draft;
    const PairMember& m_first;
    const KubernetesWorkload& m_workload;
    const yaml::Node* m_pod;
    std::string m_file;
};

} // namespace

const CopyTable& workloadCopyRules()
{
    static const CopyTable table{
        {"", CopyRule::Copy,
            "minReadySeconds ordinals persistentVolumeClaimRetentionPolicy podManagementPolicy "
            "progressDeadlineSeconds revisionHistoryLimit"},
        {"", CopyRule::Adapt,
            "paused replicas selector serviceName strategy template updateStrategy volumeClaimTemplates"},
        {"template", CopyRule::Adapt, "metadata spec"},
        {"template.metadata", CopyRule::Copy, "annotations creationTimestamp name namespace"},
        {"template.metadata", CopyRule::Adapt, "labels"},
    };
    return table;
}

const CopyTable& podCopyRules()
{
    static const CopyTable table{
        {"", CopyRule::Copy,
            "activeDeadlineSeconds automountServiceAccountToken dnsConfig enableServiceLinks hostAliases hostIPC "
            "hostUsers "
            "imagePullSecrets os overhead preemptionPolicy priority priorityClassName readinessGates resources "
            "restartPolicy runtimeClassName schedulerName securityContext serviceAccount serviceAccountName "
            "setHostnameAsFQDN subdomain terminationGracePeriodSeconds tolerations topologySpreadConstraints"},
        {"", CopyRule::Adapt,
            "affinity containers dnsPolicy hostNetwork hostPID hostname initContainers nodeName nodeSelector "
            "shareProcessNamespace volumes"},
        {"", CopyRule::Refuse, "ephemeralContainers hostnameOverride resourceClaims schedulingGates schedulingGroup"},
    };
    return table;
}

const CopyTable& containerCopyRules()
{
    static const CopyTable table{
        {"", CopyRule::Copy,
            "envFrom imagePullPolicy livenessProbe name readinessProbe resizePolicy resources restartPolicyRules "
            "securityContext startupProbe stdin stdinOnce terminationMessagePath terminationMessagePolicy tty "
            "workingDir"},
        {"", CopyRule::Adapt, "args command env image lifecycle ports restartPolicy volumeMounts"},
        {"", CopyRule::Refuse, "volumeDevices"},
        {"lifecycle", CopyRule::Copy, "stopSignal"},
        {"lifecycle", CopyRule::Adapt, "postStart preStop"},
        {"ports", CopyRule::Copy, "containerPort name protocol"},
        {"ports", CopyRule::Adapt, "hostIP hostPort"},
    };
    return table;
}

const CopyTable& volumeCopyRules()
{
    static const CopyTable table{
        {"", CopyRule::Copy, "configMap downwardAPI emptyDir ephemeral image name projected secret"},
        // Both pods would get the same storage.
        {"", CopyRule::Adapt, "azureFile cephfs csi flexVolume glusterfs hostPath nfs persistentVolumeClaim"},
        // Only one node can attach these.
        {"", CopyRule::Refuse,
            "awsElasticBlockStore azureDisk cinder fc gcePersistentDisk iscsi portworxVolume rbd vsphereVolume"},
    };
    return table;
}

Status checkSecondPod(const PairDraft& draft, const PairMember& first) { return SecondPodCheck(draft, first).run(); }

} // namespace halab::pairing
