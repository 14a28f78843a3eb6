#include "prometheus/config/rule_file.h"

#include "base/gotext.h"
#include "prometheus/config/reading.h"
#include "prometheus/config/rule_validator.h"

#include <algorithm>
#include <map>
#include <set>
#include <unordered_map>

namespace halab::prometheus {

namespace {

/// This file's YAML library reports a key that is given twice before anything else. `isDeep`: also within the groups.
bool refuseDuplicates(const yaml::Node& node, Reading& reading, bool isDeep)
{
    std::unordered_map<std::string_view, int> lines; // of the keys so far
    for (const auto& member : node.members) {
        const auto& key = member.key;
        if (const auto [first, isNew] = lines.emplace(key.scalar, key.line); !isNew) {
            reading.complaints().add(key,
                "mapping key " + goQuote(key.scalar) + " already defined at line " + std::to_string(first->second));
            return true;
        }
        if (isDeep && refuseDuplicates(member.value, reading, isDeep))
            return true;
    }
    return std::any_of(node.items.begin(), node.items.end(),
        [&](const yaml::Node& item) { return refuseDuplicates(item, reading, isDeep); });
}

void readTexts(yaml::Map& map, std::string_view key, Texts& out, Reading& reading)
{
    map.read(key, [&](const yaml::Node& node) {
        std::map<std::string, std::string> texts;
        yaml::readTexts(node, "map[string]string", reading.complaints(), texts);
        out.assign(texts.begin(), texts.end());
    });
}

/// A group as its file has it.
struct ReadGroup {
    RuleGroupConfig config;
    Texts labels;
    const yaml::Node* node = nullptr;
    std::vector<const yaml::Node*> ruleNodes;
};

/// The original reads a file twice: for its values, and for their places. The second time it takes any key, but still
/// complains about types; before 3.x it does not look into groups then.
class RuleFileReader {
public:
    enum class Pass { Values, Places };

    RuleFileReader(std::string_view file, const Traits& traits, Pass pass, bool ignoresUnknownFields = false)
        : m_reading(file, traits)
        , m_traits(traits)
        , m_isForPlaces(pass == Pass::Places)
        , m_takesAnyKey(m_isForPlaces || ignoresUnknownFields)
        , m_isDeep(pass == Pass::Values || traits.isAtLeast(v3_0))
    {
    }

    std::vector<ReadGroup> read(const yaml::Node& root)
    {
        std::vector<ReadGroup> groups;
        if (refuseDuplicates(root, m_reading, m_isDeep))
            return groups;
        yaml::Map map(root, m_isForPlaces ? "rulefmt.ruleGroups" : "rulefmt.RuleGroups", m_reading.complaints());
        map.read("groups", [&](const yaml::Node& list) {
            const auto type = m_isDeep ? groupType() : std::string("yaml.Node");
            m_reading.each(list, "[]" + type, [&](const yaml::Node& item) {
                if (!item.isNull() && m_isDeep)
                    groups.push_back(group(item));
            });
        });
        map.finish();
        return groups;
    }

    const std::vector<UnknownKey>& unknownKeys() { return m_reading.complaints().unknownKeys(); }

    /// What was wrong, with the file's name before it.
    std::optional<Error> error()
    {
        auto outcome = m_reading.outcome();
        if (outcome)
            return std::nullopt;
        auto error = std::move(outcome).error();
        if (m_takesAnyKey && !m_reading.isRefused()) {
            yaml::Complaints kept(m_reading.complaints().file());
            for (const auto& one : m_reading.complaints().all())
                if (!one.message.starts_with("field "))
                    kept.add(one.line, one.column, one.message);
            if (kept.empty())
                return std::nullopt;
            error = kept.asError();
        }
        error.message = m_reading.complaints().file() + ": " + error.message;
        return error;
    }

private:
    std::string groupType() const { return m_isForPlaces ? "rulefmt.RuleGroupNode" : "rulefmt.RuleGroup"; }
    std::string ruleType() const { return m_isForPlaces || !m_traits.isAtLeast(v3_0) ? "rulefmt.RuleNode" : "rulefmt.Rule"; }

    ReadGroup group(const yaml::Node& node)
    {
        ReadGroup out;
        out.node = &node;
        out.config.file = m_reading.complaints().file();
        yaml::Map map(node, groupType(), m_reading.complaints());
        map.string("name", out.config.name);
        m_reading.duration(map, "interval", out.config.interval);
        later(map, "query_offset", 253,
            [&] { m_reading.duration(map, "query_offset", out.config.queryOffset.emplace()); });
        map.integer("limit", out.config.limit);
        later(map, "labels", 300, [&] { readTexts(map, "labels", out.labels, m_reading); });
        map.read("rules", [&](const yaml::Node& list) {
            m_reading.each(list, "[]" + ruleType(), [&](const yaml::Node& item) {
                if (item.isNull())
                    return;
                out.config.rules.push_back(rule(item));
                out.ruleNodes.push_back(&item);
            });
        });
        map.finish();
        if (node.find("query_offset") == nullptr)
            out.config.queryOffset.reset();
        return out;
    }

    RuleConfig rule(const yaml::Node& node)
    {
        RuleConfig out;
        yaml::Map map(node, ruleType(), m_reading.complaints());
        for (auto [key, text] : {std::pair{"record", &out.record}, {"alert", &out.alert}, {"expr", &out.expr}}) {
            if (m_isForPlaces)
                map.read(key, [](const yaml::Node&) {}); // a place has no type
            else
                map.string(key, *text);
        }
        m_reading.duration(map, "for", out.holdDuration);
        m_reading.duration(map, "keep_firing_for", out.keepFiringFor);
        readTexts(map, "labels", out.labelTexts, m_reading);
        readTexts(map, "annotations", out.annotations, m_reading);
        map.finish();
        return out;
    }

    /// A key of a group that came with a version: read since then, and before it refused with a word on where it is
    /// known.
    template <class Read> void later(yaml::Map& map, std::string_view key, int since, Read read)
    {
        if (m_traits.isAtLeast(since))
            return read();
        map.read(key, [this, key, since](const yaml::Node& value) {
            m_reading.complaints().add(value,
                "field " + std::string(key) + " not found in type " + groupType() + ": " + knownSinceText(since));
        });
    }

    Reading m_reading;
    const Traits& m_traits;
    bool m_isForPlaces, m_takesAnyKey, m_isDeep;
};

Error inOneError(const std::vector<Error>& errors)
{
    Error all = errors.front();
    for (std::size_t i = 1; i < errors.size(); ++i)
        all.message += "\n" + errors[i].message;
    return all;
}

/// The labels of the group behind those of the rule, which win.
void addLabels(RuleConfig& rule, const Texts& ofGroup)
{
    std::map<std::string, std::string> texts(rule.labelTexts.begin(), rule.labelTexts.end());
    texts.insert(ofGroup.begin(), ofGroup.end());
    rule.labelTexts.assign(texts.begin(), texts.end());
    rule.labels = model::Labels::from(rule.labelTexts);
}

} // namespace

Result<std::vector<RuleGroupConfig>> readRuleFile(std::string_view text, std::string_view file, const Traits& traits,
    const promql::Semantics& semantics, bool ignoresUnknownFields, std::vector<UnknownKey>* unknownKeys)
{
    auto root = yaml::load(text, file, yaml::Dialect::GoV3);
    if (!root) {
        Error error = std::move(root).error();
        error.message = std::string(file) + ": " + error.message;
        return std::unexpected(inOneError({error, error}));
    }
    RuleFileReader values(file, traits, RuleFileReader::Pass::Values, ignoresUnknownFields);
    auto read = values.read(*root);
    std::vector<Error> errors;
    if (auto error = values.error()) {
        errors.push_back(std::move(*error));
        RuleFileReader places(file, traits, RuleFileReader::Pass::Places);
        places.read(*root);
        if (auto repeated = places.error())
            errors.push_back(std::move(*repeated));
        return std::unexpected(inOneError(errors));
    }
    if (unknownKeys != nullptr)
        unknownKeys->insert(unknownKeys->end(), values.unknownKeys().begin(), values.unknownKeys().end());

    RuleValidator checks{std::string(file), traits, semantics, errors};
    std::set<std::string> names;
    std::vector<RuleGroupConfig> groups;
    groups.reserve(read.size());
    for (auto& [group, labels, node, ruleNodes] : read) {
        checks.checkGroup(*node, group, labels, !names.insert(group.name).second);
        for (std::size_t i = 0; i < group.rules.size(); ++i) {
            checks.checkRule(*ruleNodes[i], group, i);
            addLabels(group.rules[i], labels);
        }
        groups.push_back(std::move(group));
    }
    if (!errors.empty())
        return std::unexpected(inOneError(errors));
    return groups;
}

} // namespace halab::prometheus
