#include "prometheus/discovery/target_list.h"

#include "base/ascii.h"
#include "base/gotext.h"
#include "base/json.h"
#include "base/utf8.h"
#include "base/yaml.h"

#include <map>

namespace halab::prometheus {

namespace {

using LabelTexts = std::map<std::string, std::string>;

tl::unexpected<Error> listError(std::string message) { return fail(ErrorKind::InvalidInput, std::move(message)); }

bool isListLabel(const std::string& name, bool takesUtf8)
{
    return takesUtf8 ? !name.empty() && isValidUtf8(name) : model::isValidLabelName(name);
}

/// Returns the name that Go's encoding/json uses for the type of `value`.
std::string_view jsonKind(const json::Value& value)
{
    return value.object() ? "object"
        : value.array()   ? "array"
        : value.string()  ? "string"
        : value.number()  ? "number"
                          : "bool";
}

tl::unexpected<Error> wrongJson(const json::Value& value, const std::string& where)
{
    return listError("json: cannot unmarshal " + std::string(jsonKind(value)) + " into Go " + where);
}

Result<std::vector<std::string>> jsonAddresses(const json::Value& value)
{
    std::vector<std::string> out;
    if (value.isNull())
        return out;
    if (!value.array())
        return wrongJson(value, "struct field .targets of type []string");
    out.reserve(value.size());
    for (const json::Value& target : *value.array()) {
        if (!target.string() && !target.isNull())
            return wrongJson(target, "struct field .targets of type string");
        out.push_back(target.text());
    }
    return out;
}

Result<LabelTexts> jsonLabels(const json::Value& value, bool takesUtf8)
{
    LabelTexts out;
    if (value.isNull())
        return out;
    if (!value.object())
        return wrongJson(value, "struct field .labels of type map[model.LabelName]model.LabelValue");
    for (const auto& [name, text] : *value.object()) {
        if (!text.string() && !text.isNull())
            return wrongJson(text, "struct field .labels of type model.LabelValue");
        out[name] = text.text();
    }
    for (const auto& [name, text] : out)
        if (!isListLabel(name, takesUtf8))
            return listError(goQuote(name) + " is not a valid label name");
    return out;
}

Result<TargetGroup> jsonGroup(const json::Value& value, bool takesUtf8)
{
    if (value.isNull())
        return listError("nil target group item found");
    if (!value.object())
        return wrongJson(value,
            R"(value of type struct { Targets []string "json:\"targets\""; Labels model.LabelSet "json:\"labels\"" })");
    TargetGroup group;
    for (const auto& [key, member] : *value.object()) {
        if (equalIgnoringCase(key, "targets")) {
            auto addresses = jsonAddresses(member);
            HALAB_TRY(addresses);
            group.targets = std::move(*addresses);
        } else if (equalIgnoringCase(key, "labels")) {
            const auto labels = jsonLabels(member, takesUtf8);
            HALAB_TRY(labels);
            group.labels = model::Labels::from({labels->begin(), labels->end()});
        } else {
            return listError("json: unknown field " + goQuote(key));
        }
    }
    return group;
}

TargetGroup yamlGroup(const yaml::Node& node, bool takesUtf8, yaml::Complaints& complaints, std::string& refusal)
{
    TargetGroup group;
    yaml::Map map(
        node, R"(struct { Targets []string "yaml:\"targets\""; Labels model.LabelSet "yaml:\"labels\"" })", complaints);
    map.strings("targets", group.targets);
    map.read("labels", [&](const yaml::Node& texts) {
        LabelTexts labels;
        yaml::readTexts(texts, "model.LabelSet", complaints, labels, "model.LabelValue");
        for (const auto& [name, text] : labels)
            if (refusal.empty() && !isListLabel(name, takesUtf8))
                refusal = goQuote(name) + " is not a valid label name";
        group.labels = model::Labels::from({labels.begin(), labels.end()});
    });
    map.finish();
    return group;
}

Status checkCount(const std::vector<TargetGroup>& groups)
{
    std::size_t count = 0;
    for (const TargetGroup& group : groups)
        count += group.targets.size();
    if (count <= sourceTargetsMax)
        return {};
    return fail(ErrorKind::Limit,
        "too many targets: " + std::to_string(count) + ", at most " + std::to_string(sourceTargetsMax) + " are taken");
}

} // namespace

Result<std::vector<TargetGroup>> readJsonTargets(std::string_view text, bool takesUtf8)
{
    const auto list = json::parseAsGo(text);
    if (!list)
        return listError(
            list.error().message == "unexpected EOF" ? "unexpected end of JSON input" : list.error().message);
    std::vector<TargetGroup> groups;
    if (!list->isNull() && !list->array())
        return wrongJson(*list, "value of type []*targetgroup.Group");
    groups.reserve(list->size());
    for (std::size_t i = 0; i < list->size(); ++i) {
        auto group = jsonGroup(list->at(i), takesUtf8);
        HALAB_TRY(group);
        groups.push_back(std::move(*group));
    }
    HALAB_TRY(checkCount(groups));
    return groups;
}

Result<std::vector<TargetGroup>> readYamlTargets(std::string_view text, const std::string& file, bool takesUtf8)
{
    const auto root = yaml::load(text, file, yaml::Dialect::GoV2);
    HALAB_TRY(root);
    yaml::Complaints complaints(file);
    std::vector<TargetGroup> groups;
    std::string refusal;
    if (root->kind != yaml::Node::Kind::Sequence && !root->isNull())
        yaml::complainAboutType(*root, "[]*targetgroup.Group", complaints);
    groups.reserve(root->items.size());
    for (const yaml::Node& item : root->items) {
        if (item.isNull() && refusal.empty())
            refusal = "nil target group item found";
        groups.push_back(yamlGroup(item, takesUtf8, complaints, refusal));
    }
    if (!refusal.empty())
        return listError(refusal);
    if (!complaints.empty())
        return tl::unexpected(complaints.asError());
    HALAB_TRY(checkCount(groups));
    return groups;
}

void addLabel(std::vector<TargetGroup>& groups, std::string_view name, std::string_view value)
{
    for (TargetGroup& group : groups)
        group.labels.set(name, value);
}

} // namespace halab::prometheus
