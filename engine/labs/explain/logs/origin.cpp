#include "explain/logs/origin.h"

#include "base/ascii.h"
#include "base/text.h"
#include "explain/history/group_history.h"
#include "explain/logs/file_names.h"
#include "tracking/group_key.h"

#include <algorithm>
#include <utility>

namespace halab::explain {

namespace {

constexpr std::string_view decimalDigits = "0123456789";

/// Lowercases `key` and removes everything but ASCII letters and digits: "kubernetes.pod_name" becomes
/// "kubernetespodname".
std::string normalizeLabelKey(std::string_view key)
{
    std::string out;
    for (const char c : key)
        if ((c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9'))
            out += lowerAscii(c);
    return out;
}

std::vector<std::string_view> splitPrefixWords(std::string_view text)
{
    std::vector<std::string_view> out;
    for (auto rest = trimmed(text, asciiSpace); !rest.empty(); rest = trimmed(rest, asciiSpace)) {
        const auto end = std::min(rest.find_first_of(asciiSpace), rest.size());
        out.push_back(rest.substr(0, end));
        rest.remove_prefix(end);
    }
    return out;
}

LogOrigin originFromName(std::string_view name) { return name.empty() ? LogOrigin() : LogOrigin{std::string(name)}; }

/// Parses "pod/am-0/alertmanager" (kubectl) or "am-0 alertmanager" (kubetail). A timestamp such as "123.456" gives an
/// empty origin.
LogOrigin parseBracketPrefix(std::string_view inside)
{
    if (inside.starts_with("pod/"))
        inside.remove_prefix(4);
    const auto name = inside.substr(0, inside.find_first_of(" /"));
    return name.find_first_not_of("0123456789.:") == std::string_view::npos ? LogOrigin() : originFromName(name);
}

/// Extracts the source of a log line from a prefix that ends with a colon. Supports the prefixes of these tools:
/// - journalctl: "host alertmanager[12]:"
/// - kail: "monitoring/am-0[alertmanager]:"
/// - grep: "am-1.log:12:"
LogOrigin parseColonPrefix(const std::vector<std::string_view>& words)
{
    const auto last = trimmed(words.back(), ":");
    const auto bracket = last.find('[');
    const auto program = last.substr(0, bracket);
    if (const auto slash = program.find('/'); bracket != std::string_view::npos && slash != std::string_view::npos)
        return {std::string(program.substr(slash + 1)), std::string(program.substr(0, slash))};
    if (words.size() > 1) {
        OriginLabels labels;
        labels.add("host", words[words.size() - 2]);
        labels.add("unit", program);
        return labels.origin();
    }
    const auto file = last.substr(0, last.find(':'));
    const bool isNumber = file.find_first_not_of(decimalDigits) == std::string_view::npos;
    return isNumber || file == "data" ? LogOrigin() : originFromName(memberNameFromPath(std::string(file)));
}

/// Returns true for a name such as "am-0", but not for a timestamp or stream name.
bool isPodOrContainerName(std::string_view word)
{
    static constexpr std::string_view allowed = "abcdefghijklmnopqrstuvwxyz0123456789.-";
    return word.find_first_not_of(allowed) == std::string_view::npos &&
        word.find_first_not_of("0123456789.-") != std::string_view::npos && word != "stdout" && word != "stderr";
}

/// Parses the prefix that the Kubernetes log viewer `stern` adds to each line. The prefix names the pod and container,
/// as in "am-0 alertmanager". If stern reads all namespaces, the namespace comes first: "monitoring am-0 alertmanager".
LogOrigin parseSternPrefix(const std::vector<std::string_view>& words)
{
    std::vector<std::string_view> names;
    std::ranges::copy_if(words, std::back_inserter(names), isPodOrContainerName);
    if (names.empty() || names.size() > 3)
        return {};
    return names.size() < 3 ? originFromName(names.front()) : LogOrigin{std::string(names[1]), std::string(names[0])};
}

} // namespace

OriginLabels::Kind OriginLabels::kindOf(std::string_view key)
{
    static constexpr std::array<std::pair<std::string_view, Kind>, 21> suffixes{
        {{"podname", Pod}, {"pod", Pod}, {"namespacename", Namespace}, {"namespace", Namespace},
            {"composeservice", Container}, {"containername", Container}, {"container", Container}, {"hostname", Host},
            {"nodename", Host}, {"host", Host}, {"node", Host}, {"unit", Unit}, {"syslogidentifier", Program},
            {"instance", Instance}, {"logstreamname", Instance}, {"replica", Instance}, {"filename", File},
            {"file", File}, {"filepath", File}, {"servicename", Job}, {"job", Job}}};
    const auto normalized = normalizeLabelKey(key);
    const auto* found =
        std::ranges::find_if(suffixes, [&](const auto& suffix) { return normalized.ends_with(suffix.first); });
    return found == suffixes.end() ? kindCount : found->second;
}

void OriginLabels::add(std::string_view key, std::string_view value)
{
    static constexpr std::size_t valueLengthMax = 200;
    const auto kind = kindOf(key);
    if (kind == kindCount || value.size() > valueLengthMax || !m_values.at(kind).empty())
        return;
    value = trimmed(value, asciiSpace);
    while (value.starts_with('/') && kind != File)
        value.remove_prefix(1); // Docker container names start with a slash
    if (value.ends_with(".service"))
        value.remove_suffix(std::string_view(".service").size());
    m_values.at(kind) = kind == File ? memberNameFromPath(std::string(value)) : std::string(value);
}

void OriginLabels::addUnlessLogField(std::string_view key, std::string_view value)
{
    static constexpr std::array<std::string_view, 5> fieldPrefixes{"alert_", "entry_", "peer_", "node_N", "silence_"};
    const bool isField = key == "node" || key == "file" ||
        std::ranges::any_of(fieldPrefixes, [key](std::string_view prefix) { return key.starts_with(prefix); });
    if (!isField)
        add(key, value);
}

void OriginLabels::fillMissingFrom(const OriginLabels& outer)
{
    for (std::size_t kind = 0; kind < kindCount; ++kind)
        if (m_values.at(kind).empty())
            m_values.at(kind) = outer.m_values.at(kind);
}

/// Returns the names that identify the line's source. A pod is identified by name and namespace alone, because its node
/// and log files can change.
LogOrigin OriginLabels::origin() const
{
    LogOrigin out;
    if (!m_values[Pod].empty()) {
        out = {m_values[Pod]};
        if (!m_values[Namespace].empty())
            out.push_back(m_values[Namespace]);
        return out;
    }
    for (std::size_t kind = Container; kind < kindCount; ++kind) {
        const auto& value = m_values.at(kind);
        if (!value.empty() && !isGenericName(value) && !std::ranges::contains(out, value))
            out.push_back(value);
    }
    return out;
}

LogOrigin originFromLokiLabels(std::string_view labels)
{
    OriginLabels out;
    const auto values = tracking::parseGroupKey("{}:" + std::string(labels)).values;
    const bool hasFields = values.contains("msg") || values.contains("received");
    for (const auto& [name, value] : values)
        hasFields ? out.addUnlessLogField(name, value) : out.add(name, value);
    return out.origin();
}

LogOrigin originFromPrefix(std::string_view prefix)
{
    prefix = trimmed(prefix, asciiSpace);
    if (prefix.empty())
        return {};
    const auto brace = prefix.find('{');
    if (const auto bar = prefix.find('|'); bar < brace)
        return originFromName(trimmed(prefix.substr(0, bar)));
    if (brace != std::string_view::npos && prefix.ends_with('}'))
        return originFromLokiLabels(prefix.substr(brace));
    if (prefix.starts_with('[') && !prefix.ends_with(':'))
        return parseBracketPrefix(prefix.substr(1, prefix.find(']') - 1));
    const auto words = splitPrefixWords(prefix);
    return words.back().ends_with(':') ? parseColonPrefix(words) : parseSternPrefix(words);
}

} // namespace halab::explain
