#pragma once

// What tools write beside the lines that they save, as far as it says whose lines they are: a pod, a container, a host.

#include <array>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace halab::explain {

/// From the most telling to the least: {"alertmanager-main-0", "monitoring"}. Empty = nothing is said.
using Origin = std::vector<std::string>;

/// Labels, columns or fields beside a line.
class OriginLabels {
public:
    /// `key` as any tool spells it: pod, podName, kubernetes.pod_name, _HOSTNAME …
    void add(std::string_view key, std::string_view value);
    /// The same for labels among which a parser has put the fields of the line itself, such as `node` of a peer.
    void addBesideFields(std::string_view key, std::string_view value);
    /// What is missing here and known there.
    void fill(const OriginLabels& outer);
    Origin origin() const;

private:
    enum Kind : std::size_t { Pod, Namespace, Container, Host, Unit, Program, Instance, File, Job, kinds };
    static Kind kindOf(std::string_view key);

    std::array<std::string, kinds> m_values;
};

/// Of labels as Loki writes them: {app="alertmanager", pod="alertmanager-main-0"}
Origin originOfLabels(std::string_view labels);

/// Of what stands before a line: docker compose, kubectl, kubetail, stern, kail, journalctl, logcli and grep.
Origin originBefore(std::string_view before);

} // namespace halab::explain
