#include "base/edit/yaml_stream.h"

#include "base/edit/annotated_line.h"
#include "base/edit/yaml_nodes.h"
#include "base/gotext.h"
#include "base/text.h"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

namespace halab::edit {

namespace {

constexpr std::string_view documentIndent = "  ";

/// Returns a name such as "Secret/alertmanager", or an empty string for a document that is no Kubernetes object.
std::string nameDocument(const std::string& text)
{
    const yaml::Node root = text.contains("apiVersion") ? yaml::parseResolvedYaml(text) : yaml::Node();
    const std::string kind = yaml::memberText(&root, "kind");
    return kind.empty() ? kind : kind + '/' + yaml::memberText(yaml::memberOf(&root, "metadata"), "name");
}

/// Returns the length of `line` up to its colon if it starts a text block with a YAML file. Returns 0 otherwise.
std::size_t findEmbeddedFileKey(std::string_view line)
{
    for (const std::string_view ending : {".yaml: |", ".yml: |", ".yaml: |-", ".yml: |-"})
        if (line.ends_with(ending) && !isComment(line))
            return line.rfind(':') + 1;
    return 0;
}

} // namespace

YamlStream::YamlStream(std::string_view text)
{
    std::vector<std::vector<std::string>> documents(1);
    for (std::string& line : splitLines(text)) {
        if (trimSpace(line) != "---" || indentOf(line) > 0)
            documents.back().push_back(std::move(line));
        else
            documents.emplace_back();
    }
    const auto isBlank = [](const std::string& line) { return line.empty() || isComment(line); };
    if (documents.size() > 1 && std::ranges::all_of(documents.front(), isBlank)) {
        documents.front().emplace_back("---\n");
        m_preamble = joined(documents.front(), "\n");
        m_lineOffset += int(documents.front().size());
        documents.erase(documents.begin());
    }
    std::map<std::string, int> countByName;
    for (const std::vector<std::string>& lines : documents) {
        const std::string name = nameDocument(joined(lines, "\n"));
        const int earlierCount = countByName[name]++;
        m_unfolded += goQuote(name + (earlierCount > 0 ? ' ' + std::to_string(earlierCount) : "")) + ":\n";
        for (std::string_view line : lines) {
            if (const std::size_t keyEnd = findEmbeddedFileKey(line); keyEnd > 0) {
                line = line.substr(0, keyEnd);
                m_blockKeys.emplace(trimmed(line));
            }
            m_unfolded.append(line.empty() ? "" : documentIndent).append(line).append("\n");
        }
    }
}

std::string YamlStream::fold(std::string_view edited, const YamlStream& donor) const
{
    std::string out = m_preamble;
    bool isFirstDocument = true;
    for (const std::string& line : splitLines(edited)) {
        if (!line.empty() && indentOf(line) == 0) {
            out += std::exchange(isFirstDocument, false) ? "" : "---\n";
            continue;
        }
        const bool startsBlock = m_blockKeys.contains(trimmed(line)) || donor.m_blockKeys.contains(trimmed(line));
        out += line.substr(std::min(indentOf(line), documentIndent.size())) + (startsBlock ? " |\n" : "\n");
    }
    return out;
}

} // namespace halab::edit
