#include "prometheus/config/reading.h"

#include "base/duration_units.h"
#include "base/gotext.h"

namespace halab::prometheus {

void Reading::refuse(const yaml::Node& where, std::string message)
{
    if (!m_refusal)
        m_refusal = Error{.kind = ErrorKind::InvalidInput, .message = std::move(message), .file = m_complaints.file(),
            .line = where.line, .column = where.column};
}

Status Reading::outcome() const
{
    if (m_refusal)
        return std::unexpected(*m_refusal);
    if (!m_complaints.empty())
        return std::unexpected(m_complaints.asError());
    return {};
}

void Reading::wrongType(const yaml::Node& node, std::string_view goType)
{
    yaml::complainAboutType(node, goType, m_complaints);
}

void Reading::duration(yaml::Map& map, std::string_view key, Duration& out)
{
    map.read(key, [this, &out](const yaml::Node& node) { duration(node, out); });
}

void Reading::duration(const yaml::Node& node, Duration& out)
{
    if (node.isNull())
        out = {};
    const auto text = yaml::toString(node, m_complaints);
    if (!text)
        return;
    if (auto parsed = m_traits.reportsUnknownDurationUnit ? parseDurationWithUnitErrors(*text) : parseDuration(*text))
        out = *parsed;
    else
        refuse(node, parsed.error().message);
}

void Reading::unsignedInteger(const yaml::Node& node, std::string_view goType, std::uint64_t& out)
{
    const auto value = node.isNull() ? 0 : yaml::toInteger(node, m_complaints, goType);
    if (value && *value < 0)
        wrongType(node, goType);
    else if (value)
        out = static_cast<std::uint64_t>(*value);
}

bool Reading::isLabelName(std::string_view name) const
{
    return m_traits.allowsUtf8Names ? !name.empty() && isValidUtf8(name) : model::isValidLabelName(name);
}

void Reading::labels(const yaml::Node& node, std::string_view goType, std::map<std::string, std::string>& out)
{
    // A LabelSet looks at each name as it comes, other maps once all is known to be text.
    const bool isLabelSet = goType == "model.LabelSet";
    const yaml::Node* invalid = nullptr;
    const auto complaintsBefore = m_complaints.all().size();
    yaml::readPairs(node, goType, m_complaints, [&](const yaml::Node& key, const yaml::Node& valueNode) {
        const std::string name(key.text());
        if (!isLabelName(name)) {
            if (isLabelSet)
                refuse(key, goQuote(name) + " is not a valid label name");
            else if (invalid == nullptr)
                invalid = &key;
        }
        auto value = yaml::toString(valueNode, m_complaints);
        if (!value && !valueNode.isNull())
            return true;
        if (value && !isValidUtf8(*value))
            refuse(valueNode, goQuote(*value) + " is not a valid label value");
        return out.emplace(name, std::move(value).value_or(std::string())).second;
    });
    if (invalid != nullptr && m_complaints.all().size() == complaintsBefore)
        refuse(*invalid, goQuote(invalid->text()) + " is not a valid label name");
}

void Reading::tellWithoutEffect(const yaml::Node& where, std::string_view key)
{
    constexpr std::size_t toldMax = 100;
    if (m_withoutEffect.size() < toldMax)
        m_withoutEffect.push_back(m_complaints.file() + ":" + std::to_string(where.line) + ": " + std::string(key));
}

std::vector<std::string> Reading::withoutEffect() const
{
    auto places = m_withoutEffect;
    for (const UnknownKey& key : m_complaints.unknownKeys())
        places.push_back(key.toString());
    return places;
}

RelabelConfig Reading::relabelConfig(const yaml::Node& node)
{
    RelabelConfig config;
    if (m_traits.allowsUtf8Names) {
        config.isModern = true;
        (void)config.setRegex(defaultRelabelRegex);
    }
    yaml::Map map(node, "relabel.plain", m_complaints);
    const std::size_t complaintsBefore = m_complaints.all().size();
    list(map, "source_labels", "model.LabelNames", config.sourceLabels, [&](const yaml::Node& item) {
        const auto name = yaml::toString(item, m_complaints);
        if (name && !isLabelName(*name))
            refuse(item, goQuote(*name) + " is not a valid label name");
        else if (name)
            config.sourceLabels.push_back(*name);
    });
    map.string("separator", config.separator);
    map.read("regex", [&](const yaml::Node& value) {
        const auto text = value.isNull() ? std::optional<std::string>("") : yaml::toString(value, m_complaints);
        if (!text)
            return;
        if (const auto compiled = config.setRegex(*text); !compiled)
            refuse(value, compiled.error().message);
    });
    map.read("modulus", [&](const yaml::Node& value) { unsignedInteger(value, "uint64", config.modulus); });
    map.string("target_label", config.targetLabel);
    map.string("replacement", config.replacement);
    map.read("action", [&](const yaml::Node& value) {
        const auto text = value.isNull() ? std::optional<std::string>("") : yaml::toString(value, m_complaints);
        const auto action = text ? relabelActionFrom(*text) : std::nullopt;
        if (action)
            config.action = *action;
        else if (text)
            refuse(value, "unknown relabel action " + goQuote(*text));
    });
    map.finish();
    if (m_complaints.all().size() == complaintsBefore)
        if (const std::string complaint = checkRelabelConfig(config); !complaint.empty())
            refuse(node, complaint);
    return config;
}

void Reading::relabelConfigs(const yaml::Node& node, std::string_view emptyMessage, RelabelConfigs& out)
{
    out.clear();
    each(node, "[]*relabel.Config", [this, emptyMessage, &out](const yaml::Node& item) {
        if (item.isNull())
            refuse(item, std::string(emptyMessage));
        else
            out.push_back(relabelConfig(item));
    });
}

} // namespace halab::prometheus
