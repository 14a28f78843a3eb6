#include "cluster/design/forms/job_references.h"

#include "alertmanager/config/matcher_parser.h"
#include "alertmanager/notify/message_data.h"
#include "base/gotext.h"
#include "base/i18n.h"
#include "base/text.h"
#include "base/yaml_access.h"
#include "cluster/design/forms/yaml_settings.h"
#include "cluster/design/link_settings.h"
#include "cluster/design/receiver_route.h"
#include "promql/ast.h"
#include "promql/engine.h"
#include "promql/lexer.h"

namespace halab::lab {

namespace {

class JobRenamer {
public:
    JobRenamer(std::string name, std::string newName)
        : m_name(std::move(name))
        , m_newName(std::move(newName))
    {
    }

    Status editRoutes(edit::YamlEditor& file)
    {
        const auto root = readRootRoute(file);
        for (const deploy::DeployedRoute* route : root.flattened())
            HALAB_TRY(
                editMatchers(file, route->path, "", formatText(I18n::tr("the route to %1"), {route->receiver.value})));
        for (std::size_t i = 0; i < itemsOf(&file.root(), "inhibit_rules").size(); ++i)
            for (const char* side : {"source_", "target_"})
                HALAB_TRY(editMatchers(file, edit::YamlPath{"inhibit_rules"} / i, side, "inhibit_rules"));
        return {};
    }

    Status editRules(edit::YamlEditor& file)
    {
        const auto groups = itemsOf(&file.root(), "groups");
        for (std::size_t i = 0; i < groups.size(); ++i) {
            const auto& rules = itemsOf(&groups[i], "rules");
            for (std::size_t k = 0; k < rules.size(); ++k) {
                const auto path = edit::YamlPath{"groups"} / i / "rules" / k;
                const std::string owner = memberText(&rules[k], "alert") + memberText(&rules[k], "record");
                HALAB_TRY(editText(
                    file, path / "expr", owner, [this](const auto& text) { return renameInExpression(text); }));
                HALAB_TRY(editText(file, path / "labels" / "job", owner,
                    [this](const auto& text) { return renameInValue(text, false); }));
            }
        }
        return {};
    }

    const std::set<std::string>& changedOwners() const { return m_changedOwners; }

private:
    template <class Rename>
    Status editText(edit::YamlEditor& file, const edit::YamlPath& path, const std::string& owner, const Rename& rename)
    {
        const yaml::Node* node = file.at(path);
        const std::string text = node ? rename(node->scalar) : std::string();
        if (!node || text == node->scalar)
            return {};
        m_changedOwners.insert(owner);
        return file.replace(path, text, {});
    }

    /// Edits the keys `match`, `match_re` and `matchers` of `map`, whose names may start with `prefix`.
    Status editMatchers(
        edit::YamlEditor& file, const edit::YamlPath& map, const std::string& prefix, const std::string& owner)
    {
        for (const bool isRegex : {false, true})
            HALAB_TRY(editText(file, map / (prefix + (isRegex ? "match_re" : "match")) / "job", owner,
                [&](const auto& text) { return renameInValue(text, isRegex); }));
        const auto list = map / (prefix + "matchers");
        for (std::size_t i = 0; i < itemsOf(file.at(list)).size(); ++i)
            HALAB_TRY(editText(file, list / i, owner, [this](const auto& text) { return renameInMatchers(text); }));
        return {};
    }

    std::string renameInValue(const std::string& value, bool isRegex) const
    {
        if (!isRegex)
            return value == m_name ? m_newName : value;
        return joined(splitAt(value, '|'), "|", [&](std::string alternative) {
            const std::string word(trimmed(alternative, "^$()"));
            if (word == m_name || word == alertmanager::quoteMeta(m_name))
                replaceAll(alternative, word, alertmanager::quoteMeta(m_newName));
            return alternative;
        });
    }

    std::string renameInMatchers(const std::string& text) const
    {
        const auto before = alertmanager::parseMatchers(text).value_or(std::vector<model::Matcher>());
        auto after = before;
        for (model::Matcher& matcher : after)
            if (matcher.name() == "job")
                matcher = model::Matcher::make(matcher.type(), "job", renameInValue(matcher.value(), matcher.isRegex()))
                              .value_or(matcher);
        return after == before ? text : joined(after, ", ", &model::Matcher::toString);
    }

    /// Replaces only the string literals, so that the expression keeps its layout and its comments.
    std::string renameInExpression(const std::string& text) const
    {
        const promql::Semantics semantics = promql::Semantics::newest();
        promql::Lexer lexer(text, promql::Lexer::Language::Expression, semantics);
        std::string out;
        std::size_t copied = 0;
        std::string_view label, sign;
        for (auto item = lexer.next(); item.token != promql::Token::EndOfInput; item = lexer.next()) {
            const bool isMatcher = label == "job" && (sign == "=" || sign == "!=" || sign.ends_with('~'));
            const auto parsed = isMatcher ? promql::parseOfAnyRelease(std::string(item.text)) : nullptr;
            const auto* literal = parsed ? parsed->as<promql::StringLiteral>() : nullptr;
            if (const auto value = literal ? renameInValue(literal->value, sign.ends_with('~')) : "";
                literal && value != literal->value) {
                out += text.substr(copied, item.position - copied) + goQuote(value);
                copied = item.end();
            }
            label = std::exchange(sign, item.text);
        }
        return out + text.substr(copied);
    }

    std::string m_name, m_newName;
    std::set<std::string> m_changedOwners;
};

} // namespace

Result<std::set<std::string>> renameJobReferences(
    ClusterDesign& design, const std::string& name, const std::string& newName)
{
    JobRenamer renamer(name, newName);
    for (NodeSpec& node : design.nodes)
        for (const auto& [path, text] : node.files)
            if (yaml::load(text, path, yaml::Dialect::GoV2))
                HALAB_TRY(editNodeFile(node, path, [&](edit::YamlEditor& file) {
                    return node.kind == NodeKind::Alertmanager ? renamer.editRoutes(file) : renamer.editRules(file);
                }));
    return renamer.changedOwners();
}

} // namespace halab::lab
