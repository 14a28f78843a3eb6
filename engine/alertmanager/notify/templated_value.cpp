#include "alertmanager/notify/templated_value.h"

#include "alertmanager/config/free_value.h"
#include "base/yaml.h"

#include <map>
#include <string>
#include <utility>

namespace halab::alertmanager {

namespace templated_value {

/// Recursion limit: a template can expand to a list of templates that expand to lists. Upstream has no limit.
constexpr int depthMax = 100;
/// Maximum number of templates rendered for one value. An alert's text can be a template that contains itself twice.
constexpr int templatesMax = 500;

json::Value rendered(const json::Value& value, Rendering& rendering, int depth, int& left);

json::Value renderedText(const std::string& source, Rendering& rendering, int depth, int& left)
{
    if (source.find("{{") != std::string::npos && left-- <= 0) {
        left = 0;
        return json::Value(source);
    }
    auto text = rendering.text(source);
    const auto read = yaml::load(text, "", yaml::Dialect::GoV2);
    if (!read)
        return json::Value(std::move(text));
    const auto value = freeValueOf(*read);
    return value.string() ? json::Value(std::move(text)) : rendered(value, rendering, depth + 1, left);
}

json::Value rendered(const json::Value& value, Rendering& rendering, int depth, int& left)
{
    if (rendering.error() || depth > depthMax)
        return {};
    if (const auto* text = value.string())
        return renderedText(*text, rendering, depth, left);
    if (const auto* list = value.array()) {
        json::Value::Array items;
        for (const auto& item : *list)
            items.push_back(rendered(item, rendering, depth + 1, left));
        return json::Value(std::move(items));
    }
    const auto* object = value.object();
    if (!object)
        return value;
    std::map<std::string, json::Value> members;
    for (const auto& [name, member] : *object)
        members.insert_or_assign(rendering.text(name), rendered(member, rendering, depth + 1, left));
    return json::Value(json::Value::Object(members.begin(), members.end()));
}

} // namespace templated_value

json::Value renderValue(const json::Value& value, Rendering& rendering)
{
    int left = templated_value::templatesMax;
    return templated_value::rendered(value, rendering, 0, left);
}

} // namespace halab::alertmanager
