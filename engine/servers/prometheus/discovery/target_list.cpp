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

std::unexpected<Error> targetListError(std::string message)
{
    return fail(ErrorKind::InvalidInput, std::move(message));
}

bool isValidTargetLabelName(const std::string& name, bool allowsUtf8)
{
    return allowsUtf8 ? !name.empty() && isValidUtf8(name) : model::isValidLabelName(name);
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

std::unexpected<Error> jsonTypeError(const json::Value& value, const std::string& destination)
{
    return targetListError("json: cannot unmarshal " + std::string(jsonKind(value)) + " into Go " + destination);
}

Result<std::vector<std::string>> parseJsonAddresses(const json::Value& value)
{
    std::vector<std::string> out;
    if (value.isNull())
        return out;
    if (!value.array())
        return jsonTypeError(value, "struct field .targets of type []string");
    out.reserve(value.size());
    for (const json::Value& target : *value.array()) {
        if (!target.string() && !target.isNull())
            return jsonTypeError(target, "struct field .targets of type string");
        out.push_back(target.text());
    }
    return out;
}

Result<LabelTexts> parseJsonLabels(const json::Value& value, bool allowsUtf8)
{
    LabelTexts out;
    if (value.isNull())
        return out;
    if (!value.object())
        return jsonTypeError(value, "struct field .labels of type map[model.LabelName]model.LabelValue");
    for (const auto& [name, text] : *value.object()) {
        if (!text.string() && !text.isNull())
            return jsonTypeError(text, "struct field .labels of type model.LabelValue");
        out[name] = text.text();
    }
    for (const auto& [name, text] : out)
        if (!isValidTargetLabelName(name, allowsUtf8))
            return targetListError(goQuote(name) + " is not a valid label name");
    return out;
}

Result<TargetGroup> parseJsonGroup(const json::Value& value, bool allowsUtf8)
{
    if (value.isNull())
        return targetListError("nil target group item found");
    if (!value.object())
        return jsonTypeError(value,
            R"(value of type struct { Targets []string "json:\"targets\""; Labels model.LabelSet "json:\"labels\"" })");
    TargetGroup group;
    for (const auto& [key, member] : *value.object()) {
        if (equalIgnoringCase(key, "targets")) {
            auto addresses = parseJsonAddresses(member);
            HALAB_TRY(addresses);
            group.targets = std::move(*addresses);
        } else if (equalIgnoringCase(key, "labels")) {
            const auto labels = parseJsonLabels(member, allowsUtf8);
            HALAB_TRY(labels);
            group.labels = model::Labels::from({labels->begin(), labels->end()});
        } else {
            return targetListError("json: unknown field " + goQuote(key));
        }
    }
    return group;
}

TargetGroup parseYamlGroup(
    const yaml::Node& node, bool allowsUtf8, yaml::Complaints& errors, std::string& validationError)
{
    TargetGroup group;
    yaml::Map map(
        node, R"(struct { Targets []string "yaml:\"targets\""; Labels model.LabelSet "yaml:\"labels\"" })", errors);
    map.strings("targets", group.targets);
    map.read("labels", [&](const yaml::Node& texts) {
        LabelTexts labels;
        yaml::readTexts(texts, "model.LabelSet", errors, labels, "model.LabelValue");
        for (const auto& [name, text] : labels)
            if (validationError.empty() && !isValidTargetLabelName(name, allowsUtf8))
                validationError = goQuote(name) + " is not a valid label name";
        group.labels = model::Labels::from({labels.begin(), labels.end()});
    });
    map.finish();
    return group;
}

Status checkTargetLimit(const std::vector<TargetGroup>& groups)
{
    const std::size_t count = countTargets(groups);
    if (count <= sourceTargetsMax)
        return {};
    return fail(ErrorKind::Limit,
        "too many targets: " + std::to_string(count) + ", at most " + std::to_string(sourceTargetsMax) + " are taken");
}

} // namespace

Result<std::vector<TargetGroup>> readJsonTargets(std::string_view text, bool allowsUtf8)
{
    const auto list = json::parseAsGo(text);
    if (!list)
        return targetListError(
            list.error().message == "unexpected EOF" ? "unexpected end of JSON input" : list.error().message);
    std::vector<TargetGroup> groups;
    if (!list->isNull() && !list->array())
        return jsonTypeError(*list, "value of type []*targetgroup.Group");
    groups.reserve(list->size());
    for (std::size_t i = 0; i < list->size(); ++i) {
        auto group = parseJsonGroup(list->at(i), allowsUtf8);
        HALAB_TRY(group);
        groups.push_back(std::move(*group));
    }
    HALAB_TRY(checkTargetLimit(groups));
    return groups;
}

Result<std::vector<TargetGroup>> readYamlTargets(std::string_view text, const std::string& file, bool allowsUtf8)
{
    const auto root = yaml::load(text, file, yaml::Dialect::GoV2);
    HALAB_TRY(root);
    yaml::Complaints errors(file);
    std::vector<TargetGroup> groups;
    std::string validationError;
    if (root->kind != yaml::Node::Kind::Sequence && !root->isNull())
        yaml::complainAboutType(*root, "[]*targetgroup.Group", errors);
    groups.reserve(root->items.size());
    for (const yaml::Node& item : root->items) {
        if (item.isNull() && validationError.empty())
            validationError = "nil target group item found";
        groups.push_back(parseYamlGroup(item, allowsUtf8, errors, validationError));
    }
    if (!validationError.empty())
        return targetListError(validationError);
    if (!errors.empty())
        return std::unexpected(errors.asError());
    HALAB_TRY(checkTargetLimit(groups));
    return groups;
}

std::size_t countTargets(const std::vector<TargetGroup>& groups)
{
    std::size_t count = 0;
    for (const TargetGroup& group : groups)
        count += group.targets.size();
    return count;
}

void setLabelOnGroups(std::vector<TargetGroup>& groups, std::string_view name, std::string_view value)
{
    for (TargetGroup& group : groups)
        group.labels.set(name, value);
}

} // namespace halab::prometheus
