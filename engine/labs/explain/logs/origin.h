#pragma once

// Identifies the pod, container or host of a log line from the metadata that log tools add to it.

#include <array>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace halab::explain {

/// Names that identify the source of a line, most specific first, e.g. {"alertmanager-main-0", "monitoring"}. Empty if
/// unknown.
using LogOrigin = std::vector<std::string>;

/// Collects the labels, columns or fields attached to a log line and derives its LogOrigin.
class OriginLabels {
public:
    /// Adds a label. Accepts the key spellings of various tools, such as pod, podName, kubernetes.pod_name and
    /// _HOSTNAME.
    void add(std::string_view key, std::string_view value);
    /// Adds a label that describes where a log line came from, unless `key` is a field of the line itself. Log tools
    /// may mix parsed fields into the labels. For example, the field `node` names a gossip peer, not the host that
    /// wrote the line.
    void addUnlessLogField(std::string_view key, std::string_view value);
    /// Copies each log source label that this object lacks, such as the pod or host, from `outer`.
    void fillMissingFrom(const OriginLabels& outer);
    LogOrigin origin() const;

private:
    /// The part of a log line's origin that a metadata label names. `kindCount` is the number of kinds, and also stands
    /// for an unrecognized label.
    enum Kind : std::size_t { Pod, Namespace, Container, Host, Unit, Program, Instance, File, Job, kindCount };
    static Kind kindOf(std::string_view key);

    std::array<std::string, kindCount> m_values;
};

/// Parses labels such as {app="alertmanager", pod="alertmanager-main-0"}.
LogOrigin originFromLokiLabels(std::string_view labels);

/// Parses the line prefix added by docker compose, kubectl, kubetail, stern, kail, journalctl, logcli or grep.
LogOrigin originFromPrefix(std::string_view prefix);

} // namespace halab::explain
